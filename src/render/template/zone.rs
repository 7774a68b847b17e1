//! Finds out whether the recipient's time zone changes what a mail says, by rendering it in several zones.
//!
//! The output is compared, and not the template's source. So a time counts wherever it is formatted, as in a layout or a
//! macro. It does not count in a branch that this mail skips, or if it reads the same everywhere, like a plain date.

use super::Templates;
use crate::mail::message::content::{Body, MailContent};
use crate::render::{Context, Parts};

/// The first two are 26 hours apart, so they never agree on a day or an hour. The third has other minutes.
const PROBE_ZONES: [&str; 3] = ["Etc/GMT+12", "Etc/GMT-14", "Asia/Kathmandu"];

/// It can be printed as a code and as a link.
const SECRET_STAND_IN: &str = "https://secret.invalid/";

impl Templates {
    /// Whether this content reads differently in different zones. That is assumed if it cannot be rendered, because the
    /// deployment that mends its template may print a time.
    pub(crate) fn depends_on_zone(&self, name: &str, content: &MailContent, context: &Context<'_>) -> bool {
        self.differs_by_zone(name, content, context)
            .or_else(|| self.differs_by_zone(name, &self.with_all_secrets(name, content)?, context))
            .unwrap_or(true)
    }

    /// `None` if the content cannot be rendered in the first zone.
    fn differs_by_zone(&self, name: &str, content: &MailContent, context: &Context<'_>) -> Option<bool> {
        let Body::Data(data) = &content.body else {
            return Some(false);
        };
        let data = content.template_data(data);
        let mut renderings = PROBE_ZONES.into_iter().map(|zone| {
            let context = Context {
                time_zone: Some(zone),
                parts: Parts::Fallible,
                ..*context
            };
            let mail = self.fill(name, &data, &context).ok()?;
            // The mail's own subject replaces the template's.
            Some((content.subject.is_none().then_some(mail.subject), mail.html, mail.text))
        });
        let first = renderings.next()??;
        Some(renderings.any(|other| other.as_ref() != Some(&first)))
    }

    /// A later revision may omit its codes and links, and gets the earlier ones only when it is recorded.
    fn with_all_secrets(&self, name: &str, content: &MailContent) -> Option<MailContent> {
        let mut content = content.clone();
        for secret in self.find(name)?.secrets.as_ref()? {
            let value = content.secret.entry(secret.clone());
            value.or_insert_with(|| SECRET_STAND_IN.to_owned());
        }
        Some(content)
    }
}
