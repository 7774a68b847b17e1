//! Reads `families.toml`. Messages are for the person who edits the file, so they name the file, the family and the rule.

mod times;

use std::collections::BTreeMap;

use serde::Deserialize;
use sha2::{Digest, Sha256};

use self::times::{Lifetime, QuietHours, RecipientLimit};

/// How the file is called in messages.
pub const FILE: &str = "families.toml";
/// Most families in one file: the table is searched from front to back.
const FAMILIES_MAX: usize = 64;
/// Longest family name, in characters: it stands in every row and every metric label.
const NAME_CHARS_MAX: usize = 40;
/// Longest path of a template's folder, in characters: it stands in every row.
const FOLDER_CHARS_MAX: usize = 80;
/// Fewest letters of an id prefix: shorter ones are easily confused.
const PREFIX_CHARS_MIN: usize = 3;
/// Most letters of an id prefix: the rest of an id must fit into a provider tag.
const PREFIX_CHARS_MAX: usize = 8;
/// Most fields of one business key. A business fact that needs more is probably modelled wrongly.
const KEY_FIELDS_MAX: usize = 8;
/// Longest name of a key field, in characters.
const KEY_FIELD_CHARS_MAX: usize = 40;
/// Most reply addresses, as for one mail.
const REPLY_TO_MAX: usize = 10;
/// Most tries of one mail: the queue itself gives up at a hundred.
const RETRY_LIMIT_MAX: u32 = 100;
/// The last priority; one digit is enough to order families.
const PRIORITY_MAX: u8 = 9;
/// The farthest edge of a window from its business instant, in hours: a year and a day.
const WINDOW_HOURS_MAX: i32 = 366 * 24;
/// The fastest pace of a family, in mails a minute. Anything faster is in effect no limit.
const RATE_PER_MINUTE_MAX: u32 = 60_000;

/// What a family does with a mail that is due.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum FileMode {
    /// Sends.
    #[default]
    Live,
    /// Records, never sends.
    Shadow,
    /// Keeps until the family is live.
    Hold,
}

/// One table of the file.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FileFamily {
    /// First part of the ids of this family's mails. Left out, it is made from the name.
    #[serde(default)]
    pub prefix: String,
    /// Folder under `templates/`; absent where callers bring ready content.
    pub template: Option<String>,
    /// Names of the business key's fields, in order.
    pub key: Vec<String>,
    /// Tries before a mail becomes a dead letter.
    #[serde(default = "default_retry_limit")]
    pub retry_limit: u32,
    /// 0 is first.
    #[serde(default = "default_priority")]
    pub priority: u8,
    /// Its mails enter the queue only as fast as the pace lets them out.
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
    /// Hours from the business instant to the opening and to the closing of the family's window; negative is before.
    pub window_hours: Option<[i32; 2]>,
    /// How long a mail without a deadline of its own may still go out once it is due.
    pub expires_after: Option<Lifetime>,
    /// Mails a minute at most; absent: the provider's pace alone.
    #[serde(rename = "pace_per_minute")]
    pub rate_per_minute: Option<u32>,
    /// The most mails that one person gets in some time.
    pub max_per_recipient: Option<RecipientLimit>,
    /// It is paused when too many of its mails bounce or are complained about.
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
    #[serde(default)]
    pub reply_to: Addresses,
    /// People ask for its mails, so a complaint about another family does not stop them.
    #[serde(default)]
    pub requested: bool,
    /// Its mails leave at once and ahead of all others, whatever `priority` says.
    #[serde(default)]
    pub urgent: bool,
    /// A mail that its provider may have taken goes through the fallback too, once.
    #[serde(default)]
    pub at_least_once: bool,
    /// All that its mails say is secret.
    #[serde(default)]
    pub sensitive: bool,
    /// The language of its mails where an intent names none, or one that the template lacks.
    pub locale: Option<String>,
    /// What the unsubscribe page calls its mails.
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
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(
    untagged,
    expecting = "reply_to must be an address in quotation marks, or a list of them"
)]
pub enum Addresses {
    /// A text.
    One(String),
    /// A list of texts.
    Several(Vec<String>),
}

impl Default for Addresses {
    fn default() -> Self {
        Self::Several(Vec::new())
    }
}

impl Addresses {
    /// The addresses as a list.
    pub fn as_slice(&self) -> &[String] {
        match self {
            Self::One(one) => core::slice::from_ref(one),
            Self::Several(list) => list,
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
    let mut families: Vec<(String, FileFamily)> = Vec::with_capacity(file.family.len());
    let mut mistakes = Vec::new();
    for (name, table) in file.family {
        match family_of(&name, table, &families) {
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

fn family_of(name: &str, mut table: toml::Value, others: &[(String, FileFamily)]) -> Result<FileFamily, String> {
    let has_prefix = table.get("prefix").is_some();
    // Without a key of its own, it is the built-in family with some settings changed.
    let is_built_in = name == "emails" && table.get("key").is_none();
    if let Some(table) = table.as_table_mut().filter(|_| is_built_in) {
        table.insert("key".to_owned(), vec!["none"].into());
        for setting in ["batch", "attachments"] {
            table.entry(setting).or_insert(true.into());
        }
    }
    let mut family: FileFamily = table.try_into().map_err(|error| error.to_string())?;
    if !has_prefix {
        family.prefix = prefix_of(name);
    }
    check(name, &family)?;
    if is_built_in {
        family.key.clear();
        if !has_prefix {
            "em".clone_into(&mut family.prefix);
        }
    }
    match others.iter().find(|(_, known)| known.prefix == family.prefix) {
        Some((other, _)) => Err(format!(
            "prefix {:?} is already taken by family {other:?}",
            family.prefix
        )),
        None => Ok(family),
    }
}

/// The prefix of a family that gives none: its name if that is one short word, or else its first letters and four from its hash. It
/// depends on nothing but the name, so it never changes.
fn prefix_of(name: &str) -> String {
    let letters: String = name.chars().filter(char::is_ascii_lowercase).collect();
    if letters == name && (PREFIX_CHARS_MIN..=PREFIX_CHARS_MAX).contains(&name.len()) {
        return letters;
    }
    let hashed = Sha256::digest(name)
        .into_iter()
        .map(|byte| char::from(b'a' + byte % 26));
    letters.chars().take(4).chain(hashed.take(4)).collect()
}

/// The rules for one family; the error is the rule.
fn check(name: &str, family: &FileFamily) -> Result<(), String> {
    if !is_snake_case(name) {
        return Err(format!(
            "the name must be snake_case: a lower-case letter, then lower-case letters, digits and single \
             underscores, at most {NAME_CHARS_MAX} characters"
        ));
    }
    let prefix = &family.prefix;
    if !(PREFIX_CHARS_MIN..=PREFIX_CHARS_MAX).contains(&prefix.len()) || !prefix.bytes().all(|b| b.is_ascii_lowercase())
    {
        return Err(format!(
            "prefix must be {PREFIX_CHARS_MIN} to {PREFIX_CHARS_MAX} lower-case letters"
        ));
    }
    if family.template.as_deref().is_some_and(|folder| !is_folder(folder)) {
        return Err("template must be a folder below templates/, of letters, digits, _ and -".to_owned());
    }
    if !family.link_schemes.iter().all(|scheme| is_link_scheme(scheme)) {
        return Err(
            "link_schemes must be names in lower case such as \"myapp\", and none that runs code or opens files"
                .to_owned(),
        );
    }
    if family.key.is_empty() || family.key.len() > KEY_FIELDS_MAX {
        return Err(format!("key must name 1 to {KEY_FIELDS_MAX} fields"));
    }
    for (position, field) in family.key.iter().enumerate() {
        if !is_camel_case(field) {
            return Err(format!(
                "key field {field:?} must be camelCase: a lower-case letter, then letters and digits, at most \
                 {KEY_FIELD_CHARS_MAX} characters"
            ));
        }
        if family.key.iter().take(position).any(|earlier| earlier == field) {
            return Err(format!("key names the field {field:?} twice"));
        }
    }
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
    if family.reply_to.as_slice().len() > REPLY_TO_MAX {
        return Err(format!("reply_to may have up to {REPLY_TO_MAX} addresses"));
    }
    if family.requested && family.unsubscribe {
        return Err("requested and unsubscribe exclude each other: people ask for each of these mails".to_owned());
    }
    if family.expires_after.is_some() && family.window_hours.is_some() {
        return Err("expires_after and window_hours exclude each other: the window's end is the deadline".to_owned());
    }
    if family.urgent && family.bulk {
        return Err("urgent and bulk exclude each other: bulk mails wait until the relay admits them".to_owned());
    }
    if family.batch && family.bulk && family.attachments {
        return Err(
            "batch and attachments exclude each other in a bulk family: the provider's batch endpoint takes no attachments".to_owned(),
        );
    }
    Ok(())
}

/// A template's folder, such as `account/password-reset`.
fn is_folder(path: &str) -> bool {
    let is_name =
        |name: &str| !name.is_empty() && name.bytes().all(|b| b.is_ascii_alphanumeric() || b"_-".contains(&b));
    path.len() <= FOLDER_CHARS_MAX && path.split('/').all(is_name)
}

fn is_link_scheme(scheme: &str) -> bool {
    scheme.starts_with(|first: char| first.is_ascii_lowercase())
        && scheme
            .bytes()
            .all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b"+-.".contains(&b))
        && !["blob", "data", "file", "javascript", "vbscript"].contains(&scheme)
}

/// Family names: they become ids and metric labels.
fn is_snake_case(name: &str) -> bool {
    name.len() <= NAME_CHARS_MAX
        && name.starts_with(|first: char| first.is_ascii_lowercase())
        && name
            .bytes()
            .all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_')
        && !name.ends_with('_')
        && !name.contains("__")
}

/// Key fields: they are JSON field names of the intake, which writes camelCase.
fn is_camel_case(field: &str) -> bool {
    field.len() <= KEY_FIELD_CHARS_MAX
        && field.starts_with(|first: char| first.is_ascii_lowercase())
        && field.bytes().all(|b| b.is_ascii_alphanumeric())
}

#[cfg(test)]
mod tests;
