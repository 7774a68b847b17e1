//! Redacts a provider's text about a mail, such as a bounce message, before an app or operator sees it. Such a text can
//! quote the mail, including its secrets (one-time codes and links).

use super::MailView;
use crate::mail::message::content::{Body, MailContent};
use crate::mail::message::reason::without_quotes;
use crate::mail::message::secrets::Secrets;
use crate::mail::message::unsubscribe;
use crate::render::Parts;
use crate::render::template::Rendered;

impl MailView<'_> {
    /// Masks the mail's secrets, values that its template derived from them, its unsubscribe token, and our own
    /// credentials.
    ///
    /// If the mail's whole content is withheld as sensitive, all quotations from it are removed.
    pub(crate) fn hide_in_report(&self, text: &str) -> String {
        let hidden = match &self.withheld {
            Some(content) => {
                let recipients = Vec::from_iter(self.specified_recipients().map(|(_, address)| address.email.as_str()));
                without_quotes(text, self.full_text(content).as_deref(), &recipients)
            }
            None => self.quoted_secrets(text).hide(text),
        };
        self.config.credentials.secrets.hide(&hidden)
    }

    /// The mail's entire text, for detecting quotations; `None` if it was not loaded or cannot be rendered.
    fn full_text(&self, content: &MailContent) -> Option<String> {
        let rendered = match &content.body {
            // Ready-made HTML and text are part of the JSON below, so this only checks that they were loaded.
            Body::Ready(ready) => ready.html.as_ref().or(ready.text.as_ref()).map(|_| String::new()),
            Body::Data(_) => self.render(content, Parts::All).map(join_parts),
        };
        Some(rendered? + &content.to_json())
    }

    /// Collects the values to mask. Those derived from secrets are found by rendering the mail with its real secrets
    /// and with placeholders, and comparing the results.
    fn quoted_secrets(&self, text: &str) -> Secrets {
        let token = unsubscribe::token(&self.config.recipient_secret, &self.mail.id);
        // The token begins with the mail's id, which is no secret, so only the part after the last dot is masked.
        let values = self.content.secrets();
        let mut secrets = Secrets::of(values.iter().map(String::as_str).chain(token.rsplit('.').next()));
        if !values.is_empty() && matches!(self.content.body, Body::Data(_)) {
            let real = self.render(&self.content, Parts::All).map(join_parts);
            let redacted = self.redacted(Parts::All).map(join_parts);
            if let (Some(real), Some(redacted)) = (&real, &redacted) {
                secrets.add_difference(real, redacted);
            }
            if self.has_template_changed() || real.is_none() || redacted.is_none() {
                // The original rendering cannot be reproduced, so any unrecognised link might contain a secret.
                secrets.add_other_links(text, &redacted.unwrap_or_default());
            }
        }
        secrets
    }
}

fn join_parts(mail: Rendered) -> String {
    [mail.subject, mail.html, mail.text].join("\n")
}
