//! Masks a mail's *secrets* (one-time codes and links) in its own texts, before an app or operator sees them.

use super::MailView;
use crate::mail::message::content::{Body, MailContent, SECRET};
use crate::mail::message::secrets::{HIDDEN_CODE, hide_in_data, stand_in};
use crate::render::Parts;
use crate::render::template::Rendered;

/// In a mail with secrets, a longer HTML or text part is hidden entirely, because searching it needs twenty times its
/// size in memory.
const SEARCHED_BYTES_MAX: usize = 512 * 1024;

impl MailView<'_> {
    /// Masks the secrets in a text that the app supplied, such as a file's name. If the mail is withheld, which means
    /// that the reader may not see its content, the whole text becomes asterisks (`HIDDEN_CODE`).
    pub(crate) fn mask(&self, text: &str) -> String {
        if self.is_withheld() {
            return HIDDEN_CODE.to_owned();
        }
        let mut secrets = self.secrets.clone();
        if self.mail.revision > 0 && self.mail.template.is_some() {
            // A revision's text may have another revision's code, which is not among its own stored secrets. So
            // anything of the same shape as a secret is masked too.
            secrets.add_alike(text);
        }
        secrets.hide(text)
    }

    /// Masks only the stored secrets, and nothing that merely looks like one.
    pub(super) fn mask_exact(&self, text: &str) -> String {
        self.secrets.hide(text)
    }

    /// Masks the secrets in an HTML or text part.
    ///
    /// Markup can split a code, such as with a box for each digit, and masking then misses it. So the masked part is
    /// searched again without its tags. If a secret shows up there, the whole part is hidden.
    pub(super) fn mask_part(&self, part: &str) -> String {
        if !self.has_secrets() {
            return part.to_owned();
        }
        if part.len() <= SEARCHED_BYTES_MAX {
            let masked = self.mask(part);
            let text = without_html_tags(&masked);
            if self.mask_exact(&text) == text {
                return masked;
            }
        }
        HIDDEN_CODE.to_owned()
    }

    /// Renders the mail with placeholders for its secrets. Masking afterwards would miss a secret that a template
    /// filter has transformed.
    pub(super) fn render_masked(&self, parts: Parts) -> Option<Rendered> {
        if !self.has_secrets() {
            return self.render(&self.content, parts);
        }
        // `mask` may also mask values that merely look like a secret. That can hit a date or amount and break the
        // template, in which case only the known secrets are masked.
        self.render_with(Self::mask, parts)
            .or_else(|| self.render_with(Self::mask_exact, parts))
    }

    /// Renders a copy of the content in which secrets are replaced by placeholders, and `mask` is applied to all other
    /// template data.
    fn render_with(&self, mask: fn(&Self, &str) -> String, parts: Parts) -> Option<Rendered> {
        let mut content = MailContent::clone(&self.content);
        for secret in content.secret.values_mut() {
            *secret = stand_in(secret).to_owned();
        }
        // The template's data can hold secrets too: under the name `SECRET`, or repeated in any other value.
        // `hide_in_data` applies `replace` to every string, and hides numbers that equal one of `secrets`.
        if let Body::Data(data) = &mut content.body {
            let secrets = self.content.secrets();
            for (name, value) in data {
                let replace = |text: &str| {
                    if name == SECRET {
                        stand_in(text).to_owned()
                    } else {
                        mask(self, text)
                    }
                };
                hide_in_data(value, &secrets, &replace);
            }
        }
        self.render(&content, parts)
    }
}

/// Replaces each tag with a space.
fn without_html_tags(html: &str) -> String {
    html.split('<')
        .map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text))
        .flat_map(|text| [text, " "])
        .collect()
}
