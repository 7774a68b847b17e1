//! The families, with their templates and sending rules. They are declared in a project's `families.toml`, compiled to
//! JSON, and installed here once at start-up. Without that, the built-in families apply.

use core::time::Duration;
use std::sync::OnceLock;

use serde::{Deserialize, Deserializer};

use crate::mail::message::{address, locale};
use crate::mail::string_enum::string_enum;
use crate::mail::time::Millis;

string_enum! {
    /// What a family does with a mail that is due.
    #[derive(Deserialize)]
    #[serde(rename_all = "lowercase")]
    pub enum Mode {
        /// Sends it.
        Live = "live",
        /// Records it and never sends it, not even later.
        Shadow = "shadow",
        /// Keeps it until the family is live again.
        Hold = "hold",
    }
}

string_enum! {
    /// From whom a mail's whole content is hidden. The greater value hides more, and `None` nothing.
    #[derive(PartialOrd, Ord)]
    pub enum HiddenFrom {
        /// Operators can neither read nor redirect it. The app gets it in events and from `GET /emails`.
        Operators = "operators",
        /// Nor does the app get it back: the mail is *sensitive*.
        Everybody = "everybody",
    }
}

/// A family's `max_per_recipient`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub struct RecipientLimit {
    /// The maximum number of mails to one person that may be due within the sliding window.
    pub mails: u32,
    /// The length of the sliding window, in seconds.
    pub window_s: u32,
}

/// One kind of mail with its policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub struct Family {
    /// The name callers use, in snake_case.
    #[serde(deserialize_with = "static_text")]
    pub name: &'static str,
    /// The start of its mails' ids (outbox ids), before `_` and random characters. A project's prefixes have 3 to 8
    /// lower-case letters.
    #[serde(deserialize_with = "static_text")]
    pub prefix: &'static str,
    /// The template's folder; `None` if apps supply the finished text or HTML.
    #[serde(deserialize_with = "static_optional_text")]
    pub template: Option<&'static str>,
    /// The fields, such as `orderId`, by which a repeated request is recognised, in the order in which they are hashed.
    #[serde(deserialize_with = "static_texts")]
    pub key_fields: &'static [&'static str],
    /// How many attempts a mail gets before it becomes a dead letter, 1 to 100.
    pub retry_limit: u32,
    /// 0 (first) to 9 (last).
    pub priority: u8,
    /// Whether its mails enter the queue only as fast as the rate limit lets them out.
    pub bulk: bool,
    /// What happens to a mail that is due.
    pub mode: Mode,
    /// Whether the mail carries `List-Unsubscribe` headers.
    pub unsubscribe: bool,
    /// The start (inclusive) and end (exclusive) of the time in which nothing is sent, in minutes since midnight in the
    /// recipient's time zone. A start after the end spans midnight. The two are never equal.
    pub quiet_hours: Option<(u16, u16)>,
    /// The IANA name of the zone for recipients whose own is unknown.
    #[serde(default, deserialize_with = "static_optional_text")]
    pub time_zone: Option<&'static str>,
    /// The start and end of the period in which a mail may be sent, in hours relative to the request's `businessAt`
    /// (the time of the event that the mail is about).
    pub window_hours: Option<(i32, i32)>,
    /// For how many seconds a mail without a deadline of its own may still go out once it is due.
    pub expires_after_s: Option<u32>,
    /// The family's rate limit in mails per minute; 0 for none.
    #[serde(rename = "pace_per_minute")]
    pub rate_per_minute: u32,
    /// The limit on mails to one person within a period.
    pub max_per_recipient: Option<RecipientLimit>,
    /// Whether it is paused when too many of its mails bounce or are complained about.
    #[serde(default)]
    pub pause_on_bounces: bool,
    /// Whether up to a hundred mails that wait together may go out in one batch call. A mail with files goes alone.
    pub batch: bool,
    /// Whether mails may carry attachments.
    pub attachments: bool,
    /// The sender of mails that name none, in place of `MAIL_FROM`.
    #[serde(default, deserialize_with = "static_optional_text")]
    pub from: Option<&'static str>,
    /// The reply addresses of mails that name none, in place of `MAIL_REPLY_TO`.
    #[serde(default, deserialize_with = "static_texts")]
    pub reply_to: &'static [&'static str],
    /// Whether people ask for its mails, as for a password reset. A complaint about another family does not stop them.
    #[serde(default)]
    pub requested: bool,
    /// Whether its mails are sent at once, using a reserved share of the rate limit.
    #[serde(default)]
    pub urgent: bool,
    /// Whether a mail that the provider may have accepted, as after a timeout, is also sent through the fallback
    /// provider, once, at the risk of a duplicate.
    #[serde(default)]
    pub at_least_once: bool,
    /// Whether the whole content is hidden, if the project has said so. Use `Policy::hidden_from`, which also covers the
    /// default, removed families and stored mails.
    pub sensitive: Option<bool>,
    /// The language to use if a request names none, or one that the template lacks.
    #[serde(default, deserialize_with = "static_optional_text")]
    pub locale: Option<&'static str>,
    /// The name of these mails on the unsubscribe page.
    #[serde(default, deserialize_with = "static_optional_text")]
    pub title: Option<&'static str>,
    /// The schemes that its links may have beside `http`, `https`, `mailto` and `tel`.
    #[serde(default, deserialize_with = "static_texts")]
    pub link_schemes: &'static [&'static str],
}

impl Family {
    /// From whom the content of its mails is hidden.
    ///
    /// An app that was written for Resend sends its sign-in links and its invoices alike through [`EMAILS`]. So that
    /// family is closed to operators until the project opens it.
    pub fn hidden_from(&self) -> Option<HiddenFrom> {
        match self.sensitive {
            Some(is_sensitive) => is_sensitive.then_some(HiddenFrom::Everybody),
            None => (self.name == EMAILS.name).then_some(HiddenFrom::Operators),
        }
    }

    /// The deadline of a mail that has none of its own, and may first go out at `due`.
    pub fn default_deadline(&self, due: Millis) -> Option<Millis> {
        Some(due.plus(Duration::from_secs(self.expires_after_s?.into())))
    }
}

/// Deserializes a string and leaks it, because the families are read once at start-up and then used like constants.
fn static_text<'de, D: Deserializer<'de>>(from: D) -> Result<&'static str, D::Error> {
    Ok(String::deserialize(from)?.leak())
}

fn static_optional_text<'de, D: Deserializer<'de>>(from: D) -> Result<Option<&'static str>, D::Error> {
    Ok(Option::<String>::deserialize(from)?.map(|text| &*text.leak()))
}

fn static_texts<'de, D: Deserializer<'de>>(from: D) -> Result<&'static [&'static str], D::Error> {
    let texts = Vec::<String>::deserialize(from)?;
    Ok(Vec::from_iter(texts.into_iter().map(|text| &*text.leak())).leak())
}

/// The default family for mails from the Resend-compatible API. A project may override it by declaring one with this
/// name.
pub const EMAILS: Family = Family {
    name: "emails",
    // This cannot collide with a project's prefixes, which have at least three letters.
    prefix: "em",
    template: None,
    key_fields: &[],
    retry_limit: 12,
    priority: 5,
    bulk: false,
    mode: Mode::Live,
    unsubscribe: false,
    quiet_hours: None,
    time_zone: None,
    window_hours: None,
    expires_after_s: None,
    rate_per_minute: 0,
    max_per_recipient: None,
    pause_on_bounces: false,
    batch: true,
    attachments: true,
    from: None,
    reply_to: &[],
    requested: false,
    urgent: false,
    at_least_once: false,
    sensitive: None,
    locale: None,
    title: None,
    link_schemes: &[],
};

/// A family together with the deployed version of its template.
#[derive(Clone, Copy, Debug)]
pub struct FamilyVersion {
    /// The family.
    pub family: Family,
    /// The version of its template; `None` if the family uses no template, or this deployment lacks it.
    pub version: Option<&'static str>,
}

impl FamilyVersion {
    /// Whether this deployment can render the family's mails.
    pub fn can_be_rendered(&self) -> bool {
        self.family.template.is_none() || self.version.is_some()
    }
}

/// The families compiled into the native program. A Worker installs its own.
#[cfg(feature = "built-in-project")]
const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/families.json"));
#[cfg(not(feature = "built-in-project"))]
const BUILT_IN: &str = "[]";

static FAMILIES: OnceLock<Vec<Family>> = OnceLock::new();

/// Installs a project's families. Call it before the first look-up.
///
/// # Errors
/// A message if the JSON is invalid, or if families are already installed.
pub fn install(text: &str) -> Result<(), String> {
    FAMILIES
        .set(parse(text)?)
        .map_err(|_| "the families were read before".to_owned())
}

/// Reads a project's compiled families, and adds [`EMAILS`].
///
/// # Errors
/// A message if the JSON, or an address or locale in it, is invalid.
pub fn parse(text: &str) -> Result<Vec<Family>, String> {
    // The text is leaked because a `Family` has `'static` strings.
    let mut families: Vec<Family> = serde_json::from_str(text.to_owned().leak()).map_err(|error| error.to_string())?;
    for family in &mut families {
        let invalid = |reason: &str| format!("families.toml: family {:?}: {reason}", family.name);
        if let Some(text) = family.locale {
            let tag =
                locale::parse(text).ok_or_else(|| invalid("locale must be a language tag such as de or de-AT"))?;
            family.locale = Some(tag.leak());
        }
        for (field, addresses) in [("from", family.from.as_slice()), ("reply_to", family.reply_to)] {
            for text in addresses {
                address::parse(text).map_err(|error| invalid(&format!("{field}: {}", error.fault().detail)))?;
            }
        }
    }
    if families.iter().all(|family| family.name != EMAILS.name) {
        families.insert(families.partition_point(|family| family.name < EMAILS.name), EMAILS);
    }
    Ok(families)
}

/// Every family, ordered by name.
pub fn families() -> &'static [Family] {
    FAMILIES.get_or_init(|| parse(BUILT_IN).unwrap_or_default())
}

/// The maximum length of a family's name.
const NAME_BYTES_MAX: usize = 40;

/// Whether a text has the form of a family's name. No address, link, number or sentence has.
pub(crate) fn is_name(text: &str) -> bool {
    let is_legal = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    text.len() <= NAME_BYTES_MAX
        && text.starts_with(|first: char| first.is_ascii_lowercase())
        && text
            .split('_')
            .all(|word| !word.is_empty() && word.bytes().all(is_legal))
}

/// The family of this name.
pub fn find(name: &str) -> Option<&'static Family> {
    families().iter().find(|family| family.name == name)
}

/// The family of this id prefix (without the underscore).
pub fn by_prefix(prefix: &str) -> Option<&'static Family> {
    families().iter().find(|family| family.prefix == prefix)
}

/// Finds a mail's family by the prefix of its id. The rest is not checked, because old ids may have another shape.
pub fn of_outbox_id(outbox_id: &str) -> Option<&'static Family> {
    let (prefix, _random) = outbox_id.split_once('_')?;
    by_prefix(prefix)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mail::message::tags;

    #[test]
    fn every_id_finds_its_family_and_is_a_legal_tag() {
        for family in families() {
            let id = format!("{}_01hzy3v8q4", family.prefix);
            assert_eq!(of_outbox_id(&id), Some(family));
            assert_eq!(tags::clean(&id).unwrap(), id);
        }
    }

    #[test]
    fn an_unknown_id_or_name_finds_nothing() {
        for id in ["", "_", "inv", "INV_1", "in_v_1", "invitation_1", "xyz_1", "inv-1"] {
            assert_eq!(of_outbox_id(id), None, "{id}");
        }
        assert_eq!(find("Invitation"), None);
        assert_eq!(by_prefix("inv_"), None);
    }
}
