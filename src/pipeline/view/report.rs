//! What a provider says of a mail, as it may be shown.

use super::MailView;
use crate::mail::message::content::{Body, MailContent};
use crate::mail::message::reason::without_quotes;
use crate::mail::message::secrets::Secrets;
use crate::mail::message::unsubscribe;
use crate::render::Parts;
use crate::render::template::Rendered;

impl MailView<'_> {
    /// Hides the secrets in a text of the provider. That may quote the mail as it went out: with its unsubscribe link, and with
    /// whatever its template made of a secret. It may also quote our key or password.
    pub(crate) fn hide_in_report(&self, text: &str) -> String {
        let hidden = match &self.withheld {
            Some(content) => {
                let recipients = Vec::from_iter(self.named().map(|(_, address)| address.email.as_str()));
                without_quotes(text, self.all_words(content).as_deref(), &recipients)
            }
            None => self.quoted_secrets(text).hide(text),
        };
        self.config.credentials.secrets.hide(&hidden)
    }

    /// All that a mail says; `None` if its text was not read or cannot be rendered.
    fn all_words(&self, content: &MailContent) -> Option<String> {
        let rendered = match &content.body {
            Body::Ready(ready) => ready.html.as_ref().or(ready.text.as_ref()).map(|_| String::new()),
            Body::Data(_) => self.render(content, Parts::All).map(whole),
        };
        Some(rendered? + &content.to_json())
    }

    fn quoted_secrets(&self, text: &str) -> Secrets {
        let token = unsubscribe::token(&self.config.recipient_secret, &self.mail.id);
        // The token begins with the mail's id, which is no secret.
        let values = self.content.secrets();
        let mut secrets = Secrets::of(values.iter().map(String::as_str).chain(token.rsplit('.').next()));
        if !values.is_empty() && matches!(self.content.body, Body::Data(_)) {
            let (real, harmless) = (
                self.render(&self.content, Parts::All).map(whole),
                self.harmless(Parts::All).map(whole),
            );
            if let Some((real, harmless)) = real.as_ref().zip(harmless.as_ref()) {
                secrets.add_difference(real, harmless);
            }
            if self.has_template_changed() || real.is_none() || harmless.is_none() {
                // Nobody can tell any more which links were made of a secret.
                secrets.add_other_links(text, &harmless.unwrap_or_default());
            }
        }
        secrets
    }
}

fn whole(mail: Rendered) -> String {
    [mail.subject, mail.html, mail.text].join("\n")
}
