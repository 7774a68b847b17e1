//! Parses and validates `families.toml`. Error messages name the file, the family and the broken rule.
//!
//! A family's *key* lists the fields, such as `orderId`, by which a repeated request for the same mail is recognised.

mod times;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value as Json, json};
use sha2::{Digest, Sha256};

use self::times::{Lifetime, QuietHours, RecipientLimit};

/// How the file is called in messages.
pub const FILE: &str = "families.toml";
/// The maximum number of families. It is small because the Worker searches them linearly.
const FAMILIES_MAX: usize = 64;
/// The maximum length of a family name, which is stored with every mail and used as a metric label.
const NAME_CHARS_MAX: usize = 40;
/// The maximum length of a template's folder path, which is stored with every mail.
const FOLDER_CHARS_MAX: usize = 80;
/// The minimum length of an id prefix. Shorter ones are easily confused.
const PREFIX_CHARS_MIN: usize = 3;
/// The maximum length of an id prefix. A mail's id is sent to the provider as a tag, whose length is limited.
const PREFIX_CHARS_MAX: usize = 8;
/// The maximum number of fields in a key. A key that needs more is probably modelled wrongly.
const KEY_FIELDS_MAX: usize = 8;
/// Longest name of a key field, in characters.
const KEY_FIELD_CHARS_MAX: usize = 40;
/// The maximum number of reply addresses, which is the same as in a request.
const REPLY_TO_MAX: usize = 10;
/// The maximum number of attempts for one mail. The queue itself gives up at a hundred.
const RETRY_LIMIT_MAX: u32 = 100;
/// The lowest priority. One digit is enough to order families.
const PRIORITY_MAX: u8 = 9;
/// The maximum offset in `window_hours`: a year and a day.
const WINDOW_HOURS_MAX: i32 = 366 * 24;
/// The highest rate limit of a family, in mails a minute. Anything higher is in effect no limit.
const RATE_PER_MINUTE_MAX: u32 = 60_000;

/// What a family does with a mail that is due.
#[derive(Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum FileMode {
    /// The mail is sent.
    #[default]
    Live,
    /// The mail is recorded, but never sent.
    Shadow,
    /// The mail waits until the family's mode is `live`.
    Hold,
}

/// The settings of one family: a `[family.NAME]` table of the file.
#[derive(Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct FileFamily {
    /// First part of the ids of this family's mails. Left out, it is made from the name.
    #[serde(default)]
    pub prefix: String,
    /// The folder under `templates/`, or `None` if apps supply the finished content.
    pub template: Option<String>,
    /// The names of the key's fields, in order. Their values, such as an order's id, identify a repeated request.
    #[serde(rename(serialize = "key_fields"))]
    pub key: Vec<String>,
    /// The number of attempts before a mail is given up and becomes a dead letter.
    #[serde(default = "default_retry_limit")]
    pub retry_limit: u32,
    /// Lower numbers are sent first.
    #[serde(default = "default_priority")]
    pub priority: u8,
    /// Mails are queued gradually, only as fast as the rate limit allows them to be sent.
    #[serde(default)]
    pub bulk: bool,
    /// What happens to a mail that is due.
    #[serde(default)]
    pub mode: FileMode,
    /// Carries `List-Unsubscribe` headers.
    #[serde(default)]
    pub unsubscribe: bool,
    /// When nothing is sent, `"HH:MM-HH:MM"` in the recipient's time zone; may run over midnight.
    pub quiet_hours: Option<QuietHours>,
    /// The IANA name of the zone for recipients whose own is unknown.
    pub time_zone: Option<String>,
    /// The start and end of the period in which a mail may be sent, in hours from a time that the app gives (such as a
    /// renewal date). Negative is before that time.
    pub window_hours: Option<[i32; 2]>,
    /// How long a mail without a deadline of its own may still go out once it is due.
    #[serde(rename(serialize = "expires_after_s"))]
    pub expires_after: Option<Lifetime>,
    /// The family's rate limit in mails a minute. Without it, only the provider's rate limit applies.
    #[serde(rename = "pace_per_minute")]
    pub rate_per_minute: Option<u32>,
    /// The maximum number of mails that one recipient gets in a period.
    pub max_per_recipient: Option<RecipientLimit>,
    /// The family is paused when too many of its mails bounce or cause complaints.
    #[serde(default)]
    pub pause_on_bounces: bool,
    /// Up to a hundred mails may go out in one batch call.
    #[serde(default)]
    pub batch: bool,
    /// Mails may carry attachments.
    #[serde(default)]
    pub attachments: bool,
    /// The sender of mails that name none.
    pub from: Option<String>,
    /// The reply addresses of mails that name none.
    reply_to: Option<Addresses>,
    /// Recipients request these mails, so a spam complaint about another family does not block them.
    #[serde(default)]
    pub requested: bool,
    /// Mails are sent at once and ahead of all others, regardless of `priority`.
    #[serde(default)]
    pub urgent: bool,
    /// If it is unclear whether the provider accepted a mail, it is also sent once through the fallback provider.
    #[serde(default)]
    pub at_least_once: bool,
    /// The whole content of the mails is hidden. For the family `emails`, leaving it out is not the same as `false`.
    pub sensitive: Option<bool>,
    /// The language used if a request names none, or one that the template lacks.
    pub locale: Option<String>,
    /// The name of these mails on the unsubscribe page.
    pub title: Option<String>,
    /// The schemes that its links may have beside `http`, `https`, `mailto` and `tel`.
    #[serde(default)]
    pub link_schemes: Vec<String>,
}

const fn default_retry_limit() -> u32 {
    12
}

const fn default_priority() -> u8 {
    5
}

/// One address or a list of them.
#[derive(Debug, Deserialize, Serialize)]
#[serde(
    untagged,
    expecting = "reply_to must be an address in quotation marks, or a list of them"
)]
enum Addresses {
    One(String),
    Several(Vec<String>),
}

impl FileFamily {
    /// Converts the settings to the JSON that the Worker reads. Each field is written as it is, except those below.
    pub(crate) fn to_json(&self, name: &str) -> Json {
        let mut members = json!(self).as_object().cloned().unwrap_or_default();
        for (member, value) in [
            ("name", json!(name)),
            ("priority", json!(if self.urgent { 0 } else { self.priority })),
            ("pace_per_minute", json!(self.rate_per_minute.unwrap_or(0))),
            ("reply_to", json!(self.reply_addresses())),
        ] {
            members.insert(member.to_owned(), value);
        }
        members.into()
    }

    fn reply_addresses(&self) -> &[String] {
        match &self.reply_to {
            None => &[],
            Some(Addresses::One(address)) => core::slice::from_ref(address),
            Some(Addresses::Several(addresses)) => addresses,
        }
    }
}

/// The file's outer shape; each family is read on its own so that a mistake can name it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    family: BTreeMap<String, toml::Value>,
}

/// Reads and checks the file's text. The families come back ordered by name.
///
/// # Errors
/// A sentence for each wrong family, naming the file, the family and the rule that is broken.
pub fn read(text: &str) -> Result<Vec<(String, FileFamily)>, String> {
    let file: File =
        toml::from_str(text).map_err(|error| format!("{FILE}: {}", crate::mistake::of_toml(text, &error)))?;
    if file.family.is_empty() || file.family.len() > FAMILIES_MAX {
        return Err(format!("{FILE}: there must be 1 to {FAMILIES_MAX} families"));
    }
    let mut families = Vec::new();
    let mut mistakes = Vec::new();
    for (name, table) in file.family {
        match read_family(&name, table, &families) {
            Ok(family) => families.push((name, family)),
            Err(rule) => mistakes.push(format!("{FILE}: family {name:?}: {}", rule.trim_end())),
        }
    }
    if mistakes.is_empty() {
        Ok(families)
    } else {
        Err(mistakes.join("\n"))
    }
}

fn read_family(name: &str, mut table: toml::Value, others: &[(String, FileFamily)]) -> Result<FileFamily, String> {
    let has_prefix = table.get("prefix").is_some();
    // The Resend-compatible API (`/emails`) has a built-in family, whose settings `[family.emails]` without a `key`
    // overrides. That family has no key fields, and allows batches and attachments by default.
    let is_built_in = name == "emails" && table.get("key").is_none();
    if is_built_in && let Some(table) = table.as_table_mut() {
        table.insert("key".to_owned(), toml::Value::Array(Vec::new()));
        for setting in ["batch", "attachments"] {
            table.entry(setting).or_insert(true.into());
        }
    }
    let mut family: FileFamily = table.try_into().map_err(|error| error.to_string())?;
    if !is_snake_case(name) {
        return Err(format!(
            "the name must be snake_case: a lower-case letter, then lower-case letters, digits and single \
             underscores, at most {NAME_CHARS_MAX} characters"
        ));
    }
    if !has_prefix {
        family.prefix = if is_built_in { "em".to_owned() } else { prefix_of(name) };
    } else if !is_prefix(&family.prefix) {
        return Err(format!(
            "prefix must be {PREFIX_CHARS_MIN} to {PREFIX_CHARS_MAX} lower-case letters"
        ));
    }
    check_template_settings(&family)?;
    if !is_built_in {
        check_key(&family.key)?;
    }
    check_sending_rules(&family)?;
    match others.iter().find(|(_, known)| known.prefix == family.prefix) {
        Some((other, _)) => Err(format!(
            "prefix {:?} is already taken by family {other:?}",
            family.prefix
        )),
        None => Ok(family),
    }
}

/// Derives the default id prefix: the family's name if that is one short word, or else its first four letters and four
/// from its hash. It depends only on the name, so it never changes.
fn prefix_of(name: &str) -> String {
    if is_prefix(name) {
        return name.to_owned();
    }
    let hashed = Sha256::digest(name)
        .into_iter()
        .map(|byte| char::from(b'a' + byte % 26));
    let letters = name.chars().filter(char::is_ascii_lowercase);
    letters.take(4).chain(hashed.take(4)).collect()
}

fn check_template_settings(family: &FileFamily) -> Result<(), String> {
    if family.template.as_deref().is_some_and(|folder| !is_folder(folder)) {
        return Err("template must be a folder below templates/, of letters, digits, _ and -".to_owned());
    }
    if !family.link_schemes.iter().all(|scheme| is_link_scheme(scheme)) {
        return Err(
            "link_schemes must be names in lower case such as \"myapp\", and none that runs code or opens files"
                .to_owned(),
        );
    }
    Ok(())
}

fn check_key(key: &[String]) -> Result<(), String> {
    if key.is_empty() || key.len() > KEY_FIELDS_MAX {
        return Err(format!("key must name 1 to {KEY_FIELDS_MAX} fields"));
    }
    for (position, field) in key.iter().enumerate() {
        if !is_camel_case(field) {
            return Err(format!(
                "key field {field:?} must be camelCase: a lower-case letter, then letters and digits, at most \
                 {KEY_FIELD_CHARS_MAX} characters"
            ));
        }
        if key.iter().take(position).any(|earlier| earlier == field) {
            return Err(format!("key names the field {field:?} twice"));
        }
    }
    Ok(())
}

fn check_sending_rules(family: &FileFamily) -> Result<(), String> {
    if !(1..=RETRY_LIMIT_MAX).contains(&family.retry_limit) {
        return Err(format!("retry_limit must be 1 to {RETRY_LIMIT_MAX}"));
    }
    if family.priority > PRIORITY_MAX {
        return Err(format!("priority must be 0 to {PRIORITY_MAX}"));
    }
    if let Some([opens, closes]) = family.window_hours
        && (opens >= closes || opens < -WINDOW_HOURS_MAX || closes > WINDOW_HOURS_MAX)
    {
        return Err(format!(
            "window_hours must be [opens, closes], the first before the second, within {WINDOW_HOURS_MAX} hours"
        ));
    }
    if family
        .rate_per_minute
        .is_some_and(|rate_limit| !(1..=RATE_PER_MINUTE_MAX).contains(&rate_limit))
    {
        return Err(format!(
            "pace_per_minute must be 1 to {RATE_PER_MINUTE_MAX}; left out, the provider's rate limit counts alone"
        ));
    }
    if family.reply_addresses().len() > REPLY_TO_MAX {
        return Err(format!("reply_to may have up to {REPLY_TO_MAX} addresses"));
    }
    let conflict = if family.requested && family.unsubscribe {
        "requested and unsubscribe exclude each other: people ask for each of these emails"
    } else if family.expires_after.is_some() && family.window_hours.is_some() {
        "expires_after and window_hours exclude each other: the window's end is the deadline"
    } else if family.urgent && family.bulk {
        "urgent and bulk exclude each other: bulk emails wait until the relay admits them"
    } else if family.batch && family.bulk && family.attachments {
        "batch and attachments exclude each other in a bulk family: the provider's batch endpoint takes no attachments"
    } else {
        return Ok(());
    };
    Err(conflict.to_owned())
}

/// A template's folder, such as `account/password-reset`.
fn is_folder(path: &str) -> bool {
    let is_name =
        |name: &str| !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || b"_-".contains(&b));
    path.len() <= FOLDER_CHARS_MAX && path.split('/').all(is_name)
}

fn is_prefix(text: &str) -> bool {
    (PREFIX_CHARS_MIN..=PREFIX_CHARS_MAX).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_lowercase())
}

fn is_link_scheme(scheme: &str) -> bool {
    scheme.starts_with(|first: char| first.is_ascii_lowercase())
        && scheme
            .bytes()
            .all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b"+-.".contains(&b))
        && !["blob", "data", "file", "javascript", "vbscript"].contains(&scheme)
}

/// Validates a family name, which is used in ids and metric labels.
fn is_snake_case(name: &str) -> bool {
    name.len() <= NAME_CHARS_MAX
        && name.starts_with(|first: char| first.is_ascii_lowercase())
        && name
            .bytes()
            .all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_')
        && !name.ends_with('_')
        && !name.contains("__")
}

/// Validates a key field's name. It is a JSON member in requests, and the API uses camelCase.
fn is_camel_case(field: &str) -> bool {
    field.len() <= KEY_FIELD_CHARS_MAX
        && field.starts_with(|first: char| first.is_ascii_lowercase())
        && field.bytes().all(|b| b.is_ascii_alphanumeric())
}

#[cfg(test)]
mod tests;
