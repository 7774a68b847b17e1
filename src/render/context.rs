//! What a template is rendered with beside its data: the reader's language and time zone, and what the family and the settings add.

use crate::mail::family::Family;
use crate::mail::message::content::MailContent;

/// Stands in for the unsubscribe link wherever a mail is rendered and not sent.
const UNSUBSCRIBE_URL_STAND_IN: &str = "https://unsubscribe.invalid/";

/// Everything is optional.
#[derive(Clone, Copy, Debug, Default)]
pub struct Context<'a> {
    /// The mail's family.
    pub family: Option<&'a Family>,
    /// The intent's `locale`.
    pub locale: Option<&'a str>,
    /// The intent's `timeZone`.
    pub time_zone: Option<&'a str>,
    /// The default for `company`.
    pub company: Option<&'a str>,
    /// The mail's unsubscribe link.
    pub unsubscribe_url: Option<&'a str>,
    /// What is rendered.
    pub parts: Parts,
}

/// How much of a mail is rendered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Parts {
    /// The subject, the HTML and the text.
    #[default]
    All,
    /// The subject alone.
    Subject,
}

impl<'a> Context<'a> {
    /// The context of a letter, with a stand-in for its unsubscribe link.
    pub fn of(content: &'a MailContent, family: Option<&'a Family>, company: &'a str) -> Self {
        Self {
            locale: content.locale.as_deref(),
            time_zone: content.time_zone.as_deref(),
            ..Self::of_family(family, company)
        }
    }

    /// The same for a letter without a language and a time zone.
    pub fn of_family(family: Option<&'a Family>, company: &'a str) -> Self {
        Self {
            family,
            company: Some(company),
            unsubscribe_url: family
                .filter(|family| family.unsubscribe)
                .map(|_| UNSUBSCRIBE_URL_STAND_IN),
            ..Self::default()
        }
    }
}
