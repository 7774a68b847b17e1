//! A mail's content and the JSON in which it is stored. It is personal data, so it has its own table, `letters`, and is
//! deleted earlier than the mail's row.
//!
//! There are two layouts: one for template data, and one for *ready* content, which the app wrote itself. They differ
//! in where the *head* (`from`, `replyTo` and `headers`) goes:
//!
//! ```text
//! {"v": 1, "to": {…}, "from": {…}, "data": {"name": "Ada"}}
//! {"v": 1, "to": {…}, "content": {"from": {…}, "subject": "Hi", "text": "Hello"}}
//! ```
//!
//! `to` is the first recipient, and any others are in `moreTo`, `cc` and `bcc`. Unused members are omitted.
//!
//! Parts of this JSON are also hashed into the mail's *fingerprint*, by which a repeated request is compared with the
//! original. That comparison ignores some fields, such as the language.

use core::fmt;
use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::given_key::GivenKey;
use super::head::Head;
use super::ready_content::ReadyContent;
use super::recipients::{Recipients, Role};
use super::tags::Spelling;
use super::{locale, secrets, stored};
use crate::mail::json;
use crate::mail::proof::canonical::canonical;
use crate::mail::sorting::Gather;

/// The maximum stored size of content with template data (256 KiB). Each such mail is rendered once when it is
/// submitted.
pub const CONTENT_BYTES_MAX: usize = 256 * 1024;

/// The maximum size of stored content plus the base64 of its files in the database. The stored provider request holds
/// both, and the database allows 5 MB for a value.
pub const STORED_BYTES_MAX: usize = 4_500_000;

/// The version of the stored format. Content of any other version is refused.
pub const CONTENT_VERSION: u32 = 1;

/// The JSON member that holds one-time codes and links. Templates use the same name.
pub const SECRET: &str = "secret";

/// A mail's recipients and content. Its `Debug` shows neither.
#[derive(Clone, PartialEq, Eq)]
pub struct MailContent {
    /// The addresses in `to`, `cc` and `bcc`.
    pub recipients: Recipients,
    /// Sender, reply addresses and headers.
    pub head: Head,
    /// The subject that takes the place of the template's.
    pub subject: Option<String>,
    /// Template data or ready content.
    pub body: Body,
    /// The caller's tags, unchanged. They are escaped when the provider request is built.
    pub tags: BTreeMap<String, String>,
    /// Whether a tag that the provider would accept as it is goes out unchanged (`Plain`), as the Resend-compatible API
    /// requires. Otherwise two hyphens in a row are escaped too, so that the escaping can be reversed.
    pub tag_spelling: Spelling,
    /// The recipient's time zone, as the caller named it. It is not part of the fingerprint.
    pub time_zone: Option<String>,
    /// The recipient's language, in its usual spelling. It is not part of the fingerprint.
    pub locale: Option<String>,
    /// One-time codes and links, which the template sees as `secret`.
    pub secret: BTreeMap<String, String>,
    /// How many attachments it has. They are stored apart, and the mail is incomplete unless all of them are there.
    pub attachments: usize,
    /// The app's key, for the mail's events. It is not part of the fingerprint.
    pub key: Option<Box<GivenKey>>,
}

/// The source of a mail's text.
#[derive(Clone, PartialEq, Eq)]
pub enum Body {
    /// The data for the mail's template.
    Data(Map<String, Value>),
    /// Subject, HTML and text as the app wrote them.
    Ready(Box<ReadyContent>),
}

/// Why stored content could not be parsed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ContentError {
    /// The text is not in the stored format.
    #[error("letter_unreadable")]
    Unreadable,
    /// The format has another version, so a newer release wrote it.
    #[error("letter_version_unknown")]
    VersionUnknown,
}

impl MailContent {
    /// Serialises the content as canonical JSON, so that equal content gives equal text.
    pub fn to_json(&self) -> String {
        let Self {
            recipients,
            head,
            subject: _in_optional_members,
            body,
            tags,
            tag_spelling,
            time_zone,
            locale,
            secret,
            attachments,
            key,
        } = self;
        let mut members = self.optional_members();
        members.extend(stored::object([
            ("v", json!(CONTENT_VERSION)),
            ("to", stored::address(recipients.first())),
            (body.kind(), body.to_value(head)),
            ("tags", stored::texts(tags).into()),
            ("plainTags", (*tag_spelling == Spelling::Plain).then_some(true).into()),
            ("timeZone", json!(time_zone)),
            ("locale", json!(locale)),
            (SECRET, stored::texts(secret).into()),
            ("attachments", (*attachments > 0).then_some(*attachments).into()),
            ("key", json!(key)),
        ]));
        canonical(&Value::Object(members))
    }

    /// Returns the top-level members for further recipients, and for a template's head and subject. They are built
    /// separately because the fingerprint hashes them as one group.
    pub(crate) fn optional_members(&self) -> Map<String, Value> {
        let mut members = match self.body {
            Body::Data(_) => self.head.to_members(),
            // Ready content stores these fields inside `content`; see `Body::to_value`.
            Body::Ready(_) => Map::new(),
        };
        if let Some(subject) = self.subject.as_deref() {
            members.insert("subject".to_owned(), subject.into());
        }
        // The first `to` address is stored as `to`, so `moreTo` skips one.
        for (name, role, skipped) in [("moreTo", Role::To, 1), ("cc", Role::Cc, 0), ("bcc", Role::Bcc, 0)] {
            let list: Vec<Value> = self.recipients.of(role).skip(skipped).map(stored::address).collect();
            if !list.is_empty() {
                members.insert(name.to_owned(), list.into());
            }
        }
        members
    }

    /// Parses the output of [`MailContent::to_json`]. The result must serialise to the same JSON again, so that no
    /// unknown member is silently dropped.
    ///
    /// # Errors
    /// [`ContentError`]. The caller then sets the mail aside for an operator instead of guessing.
    pub fn from_json(text: &str) -> Result<Self, ContentError> {
        let value = json::read(text.as_bytes()).map_err(|_| ContentError::Unreadable)?;
        let version = value.get("v").and_then(Value::as_u64).ok_or(ContentError::Unreadable)?;
        if version != u64::from(CONTENT_VERSION) {
            return Err(ContentError::VersionUnknown);
        }
        let stored_json = canonical(&value);
        let content = Self::from_stored(value).filter(|content| content.to_json() == stored_json);
        content.ok_or(ContentError::Unreadable)
    }

    /// Converts a value of this version leniently. The caller checks that nothing was dropped.
    fn from_stored(mut value: Value) -> Option<Self> {
        let (head, body) = match value.get_mut("data").map(Value::take) {
            Some(Value::Object(data)) => (Head::from_stored(&value), Body::Data(data)),
            _ => {
                let content = value.get("content")?;
                (
                    Head::from_stored(content),
                    Body::Ready(Box::new(ReadyContent::from_stored(content))),
                )
            }
        };
        let [to, more_to, cc, bcc] = ["to", "moreTo", "cc", "bcc"].map(|name| stored::read_addresses(&value, name));
        Some(Self {
            recipients: Recipients::new([to, more_to].concat(), cc, bcc)?,
            head,
            subject: stored::read(&value, "subject"),
            body,
            tags: stored::read(&value, "tags"),
            tag_spelling: value.get("plainTags").map_or(Spelling::Escaped, |_| Spelling::Plain),
            time_zone: stored::read(&value, "timeZone"),
            // Validated again, because the locale goes into an HTML attribute and a link without escaping.
            locale: value.get("locale").and_then(Value::as_str).and_then(locale::parse),
            secret: stored::read(&value, SECRET),
            attachments: stored::read(&value, "attachments"),
            key: stored::read(&value, "key"),
        })
    }

    /// Returns the stored JSON of the secrets; `None` if there are none.
    pub fn secret_json(&self) -> Option<String> {
        stored::texts(&self.secret).as_ref().map(canonical)
    }

    /// Returns a redacted copy with only sender and recipients, for showing a sensitive mail.
    pub(crate) fn without_content(&self) -> Self {
        Self {
            recipients: self.recipients.clone(),
            head: Head {
                from: self.head.from.clone(),
                ..Head::default()
            },
            subject: None,
            body: Body::Ready(Box::new(ReadyContent {
                subject: secrets::HIDDEN_CODE.to_owned(),
                html: None,
                text: None,
            })),
            tags: BTreeMap::new(),
            tag_spelling: self.tag_spelling,
            time_zone: None,
            locale: None,
            secret: BTreeMap::new(),
            attachments: self.attachments,
            key: None,
        }
    }

    /// Returns `data.secret`, a second place in which an app can pass secrets to a template.
    pub(crate) fn secret_in_data(&self) -> Option<&Value> {
        match &self.body {
            Body::Data(data) => data.get(SECRET),
            Body::Ready(_) => None,
        }
    }

    /// Returns all secret values, from both `secret` and `data.secret`.
    pub fn secrets(&self) -> Vec<String> {
        let in_data = self.secret_in_data().into_iter().flat_map(secrets::values_in);
        self.secret.values().cloned().chain(in_data).collect()
    }

    /// Returns what the template is filled with: the data and the secrets.
    pub fn template_data(&self, data: &Map<String, Value>) -> Value {
        let mut members = data.clone();
        // Merge the secrets into `data.secret` if that is an object, and otherwise insert them under that name.
        match (members.get_mut(SECRET), stored::texts(&self.secret)) {
            (Some(Value::Object(in_data)), Some(Value::Object(secret))) => in_data.extend(secret),
            (_, secret) => members.extend(secret.map(|secret| (SECRET.to_owned(), secret))),
        }
        Value::Object(members)
    }
}

impl Body {
    /// The member of `data` in which the client lists the values whose content JSON has lost, by paths such as
    /// `items.0.tags`. It writes a `Set` as `{}`, which a template would take for empty. The rows of an app's outbox
    /// store the list there.
    pub(crate) const UNREADABLE: &str = "sealpost:unreadable";

    /// The name of the JSON member in which this body is stored.
    pub(crate) const fn kind(&self) -> &'static str {
        match self {
            Self::Data(_) => "data",
            Self::Ready(_) => "content",
        }
    }

    /// The body as it is stored and fingerprinted. Ready content includes the head.
    pub(crate) fn to_value(&self, head: &Head) -> Value {
        match self {
            Self::Data(data) => Value::Object(data.clone()),
            Self::Ready(content) => Value::Object(content.to_members().into_iter().chain(head.to_members()).gather()),
        }
    }
}

impl fmt::Debug for MailContent {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "MailContent({:?})", self.body)
    }
}

impl fmt::Debug for Body {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::Data(_) => "Data(..)",
            Self::Ready(_) => "Content(..)",
        })
    }
}

#[cfg(test)]
mod tests;
