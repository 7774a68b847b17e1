//! Redacts a provider's text about a mail, such as a bounce message, before an app or operator sees it. Such a text can
//! quote the mail, including its secrets (one-time codes and links).

use super::MailView;
use crate::mail::message::content::Body;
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
        let hidden = if self.is_withheld() {
            let recipients = Vec::from_iter(self.specified_recipients().map(|(_, address)| address.email.as_str()));
            without_quotes(text, self.full_text().as_deref(), &recipients)
        } else {
            self.quoted_secrets(text).hide(text)
        };
        self.config.credentials.secrets.hide(&hidden)
    }

    /// The mail's entire text, for detecting quotations; `None` if it was not loaded or cannot be rendered.
    fn full_text(&self) -> Option<String> {
        let content = self.unmasked_content();
        match &content.body {
            Body::Ready(ready) if ready.html.is_none() && ready.text.is_none() => None,
            Body::Ready(_) => Some(content.to_json()),
            Body::Data(_) => Some(join_parts(self.render(content, Parts::All)?) + &content.to_json()),
        }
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
            let masked = self.render_masked(Parts::All).map(join_parts);
            if let (Some(real), Some(masked)) = (&real, &masked) {
                secrets.add_difference(real, masked);
            }
            let is_reproducible = !self.has_template_changed() && real.is_some() && masked.is_some();
            if !is_reproducible {
                // Any unrecognised link might then contain a secret.
                secrets.add_other_links(text, &masked.unwrap_or_default());
            }
        }
        secrets
    }
}

fn join_parts(mail: Rendered) -> String {
    [mail.subject, mail.html, mail.text].join("\n")
}
