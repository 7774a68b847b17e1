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
    /// Returns the provider's `text` with our own credentials masked. What else is hidden depends on the mail:
    ///
    /// - If its whole content is withheld as sensitive, every word that may be quoted from it is hidden.
    /// - Otherwise only its secrets, the values derived from them, and its unsubscribe token are hidden.
    pub(crate) fn hide_in_report(&self, text: &str) -> String {
        let hidden = if self.is_withheld() {
            let present = self.specified_recipients().filter(|(_, address)| !address.is_erased());
            let recipients = Vec::from_iter(present.map(|(_, address)| address.email.as_str()));
            without_quotes(text, self.full_text().as_deref(), &recipients)
        } else {
            self.quoted_secrets(text).hide(text)
        };
        self.config.credentials.secrets.hide(&hidden)
    }

    /// The mail's entire text. `None` if it was not loaded or cannot be rendered, in which case `without_quotes`
    /// assumes that the mail contains every word.
    fn full_text(&self) -> Option<String> {
        let content = self.unmasked_content();
        // A body is either `Ready` (the app's own HTML and text) or `Data` for a template.
        match &content.body {
            Body::Ready(ready) if ready.html.is_none() && ready.text.is_none() => None,
            Body::Ready(_) => Some(content.to_json()),
            Body::Data(_) => Some(join_parts(self.render(content, Parts::All)?) + &content.to_json()),
        }
    }

    /// Collects the values to mask in the provider's `text`.
    ///
    /// A template may transform a secret, for example by encoding it into a link, and masking the original would miss
    /// that. So the mail is rendered with its real secrets and with placeholders, and whatever differs is masked too.
    fn quoted_secrets(&self, text: &str) -> Secrets {
        let token = unsubscribe::token(&self.config.recipient_secret, &self.mail.id);
        let values = self.content.secrets();
        // The token begins with the mail's id, which is no secret, so only the part after the last dot is masked.
        let mut secrets = Secrets::of(values.iter().map(String::as_str).chain(token.rsplit('.').next()));
        if !values.is_empty() && matches!(self.content.body, Body::Data(_)) {
            let real = self.render(&self.content, Parts::All).map(join_parts);
            let masked = self.render_masked(Parts::All).map(join_parts);
            if let (Some(real), Some(masked)) = (&real, &masked) {
                secrets.add_difference(real, masked);
            }
            let is_reproducible = !self.has_template_changed() && real.is_some() && masked.is_some();
            if !is_reproducible {
                // We cannot tell which links the sent mail had, so mask all but those of the rendering without secrets.
                secrets.add_other_links(text, &masked.unwrap_or_default());
            }
        }
        secrets
    }
}

fn join_parts(mail: Rendered) -> String {
    [mail.subject, mail.html, mail.text].join("\n")
}
