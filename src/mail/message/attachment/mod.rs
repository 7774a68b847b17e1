//! Checks attachments at the intake, and encodes them for storage apart from the letter.

use core::fmt;

use serde_json::{Map, Value};

mod file_types;

use self::file_types::is_refused;
use super::address::breaks_a_header;
use super::fields::{self, Fields};
use super::invisible::{has_needless, is_hidden, is_right_to_left};
use crate::mail::codes::FieldCode;
use crate::mail::json;
use crate::mail::problem::{Fault, Problems};
use crate::mail::proof::canonical::canonical;

/// Files of one mail. A caller with more packs them into an archive.
pub const ATTACHMENTS_MAX: usize = 5;

/// Bytes of all files of one mail, decoded (2 MiB). In base64 they must fit a request of 4 MiB, a frozen request within the
/// database's 5 MB for a value, and several times a Worker's 128 MB.
pub const ATTACHMENT_BYTES_MAX: usize = 2 * 1024 * 1024;

/// Characters of a file's name. File systems allow 255 bytes, and the name has to fit a header.
pub const FILE_NAME_CHARS_MAX: usize = 200;

/// Bytes of a content type with its parameters; the longest registered ones have about 80.
pub const CONTENT_TYPE_BYTES_MAX: usize = 200;

const LIST_EXPECTED: Fault = Fault::new(
    FieldCode::AttachmentsExpected,
    "Send a list of 1 to 5 attachments, or leave it out.",
);
const UNEXPECTED: Fault = Fault::new(
    FieldCode::AttachmentsUnexpected,
    "Remove the attachments; this family has none.",
);
const TOO_LARGE: Fault = Fault::new(
    FieldCode::AttachmentsTooLarge,
    "Send files of at most 2 MiB together, or a link to them.",
);
const NAME_INVALID: Fault = Fault::new(
    FieldCode::FileNameInvalid,
    "Send a name of 1 to 200 characters without slashes, control characters and invisible ones that its script does not need, and no dot or space at its end.",
);
const TYPE_REFUSED: Fault = Fault::new(
    FieldCode::FileTypeRefused,
    "Send another kind of file, or a link to it: the provider refuses files whose names end like this.",
);
const CONTENT_TYPE_INVALID: Fault = Fault::new(
    FieldCode::ContentTypeInvalid,
    "Send a content type such as application/pdf, or leave it out.",
);
const BASE64_INVALID: Fault = Fault::new(
    FieldCode::Base64Invalid,
    "Send the file in base64 with the standard alphabet and padding, without line breaks.",
);
const EMPTY: Fault = Fault::new(FieldCode::AttachmentEmpty, "Send a file with at least one byte.");

/// One file of a mail. Its `Debug` shows nothing of it.
#[derive(Clone, PartialEq, Eq)]
pub struct Attachment {
    /// The name that the recipient sees, without a path.
    pub file_name: String,
    /// The media type; `None` leaves it to the provider.
    pub content_type: Option<String>,
    /// The bytes in canonical base64, as they were sent.
    pub content: String,
}

/// A stored list that is not what [`Attachment::to_json`] wrote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("attachments_unreadable")]
pub struct Unreadable;

impl Attachment {
    /// The file as it is stored: canonical JSON.
    pub fn to_json(&self) -> String {
        let mut members = Map::new();
        members.insert("filename".to_owned(), Value::from(self.file_name.as_str()));
        members.insert("content".to_owned(), Value::from(self.content.as_str()));
        if let Some(content_type) = &self.content_type {
            members.insert("contentType".to_owned(), Value::from(content_type.as_str()));
        }
        canonical(&Value::Object(members))
    }

    /// Reads a JSON list of what [`Attachment::to_json`] wrote.
    ///
    /// # Errors
    /// [`Unreadable`] where a member is missing or unknown to this version.
    pub fn list_from_json(text: &str) -> Result<Vec<Self>, Unreadable> {
        match json::read(text.as_bytes()) {
            Ok(Value::Array(list)) => list
                .into_iter()
                .map(|value| Self::of(value).ok_or(Unreadable))
                .collect(),
            Ok(_) | Err(_) => Err(Unreadable),
        }
    }

    fn of(value: Value) -> Option<Self> {
        let Value::Object(mut members) = value else {
            return None;
        };
        let mut text = |name: &str| match members.remove(name) {
            Some(Value::String(text)) => Some(Some(text)),
            Some(_) => None,
            None => Some(None),
        };
        let attachment = Self {
            file_name: text("filename")??,
            content_type: text("contentType")?,
            content: text("content")??,
        };
        members.is_empty().then_some(attachment)
    }
}

impl fmt::Debug for Attachment {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Attachment({} characters)", self.content.len())
    }
}

/// Checks the `attachments` of an intent. `allowed` says whether its family takes any; `None` for an unknown family.
pub(crate) fn check(intent: &Fields<'_>, allowed: Option<bool>, problems: &mut Problems) -> Vec<Attachment> {
    if allowed == Some(false) && intent.has("attachments") {
        problems.refuse(&intent.place("attachments"), UNEXPECTED);
        return Vec::new();
    }
    let list = intent.optional("attachments", problems, |value| match value.as_array() {
        Some(list) if (1..=ATTACHMENTS_MAX).contains(&list.len()) => Ok(list),
        Some(_) | None => Err(LIST_EXPECTED),
    });
    let place = intent.place("attachments");
    let mut bytes = 0usize;
    let mut attachments = Vec::new();
    for (index, value) in list.into_iter().flatten().enumerate() {
        let known = |name: &str| matches!(name, "filename" | "contentType" | "content");
        let Some(fields) = Fields::open(value, &place.index(index), known, problems) else {
            continue;
        };
        let file_name = fields.required("filename", problems, file_name);
        let content_type = fields.optional("contentType", problems, content_type);
        let content = fields.required("content", problems, |value| {
            let content = fields::text(value)?;
            match decoded_bytes(content).ok_or(BASE64_INVALID)? {
                0 => Err(EMPTY),
                length => {
                    bytes = bytes.saturating_add(length);
                    Ok(content)
                }
            }
        });
        if let (Some(file_name), Some(content)) = (file_name, content) {
            attachments.push(Attachment {
                file_name,
                content_type,
                content: content.to_owned(),
            });
        }
    }
    if bytes > ATTACHMENT_BYTES_MAX {
        problems.refuse(&place, TOO_LARGE);
    }
    attachments
}

fn file_name(value: &Value) -> Result<String, Fault> {
    let name = fields::text(value)?;
    let is_forbidden = |character: char| breaks_a_header(character) || matches!(character, '/' | '\\');
    let seen = name.replace(is_hidden, "");
    // Some systems strip trailing dots and spaces, so the extension is checked without them.
    let bare = seen.trim_end_matches(|character: char| character == '.' || character.is_whitespace());
    let is_too_long = name.chars().count() > FILE_NAME_CHARS_MAX;
    if bare.is_empty() || is_too_long || name.contains(is_forbidden) || has_needless(name) || is_reordered(name) {
        return Err(NAME_INVALID);
    }
    match bare.rsplit_once('.') {
        Some((_, ending)) if is_refused(ending) => Err(TYPE_REFUSED),
        Some(_) | None if bare.len() < seen.len() => Err(NAME_INVALID),
        // An invisible joiner or mark could disguise the extension.
        Some((_, ending)) if is_extension(ending) && !name.ends_with(&format!(".{ending}")) => Err(NAME_INVALID),
        Some(_) | None => Ok(name.to_owned()),
    }
}

fn is_extension(ending: &str) -> bool {
    ending.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// Whether direction marks alone reorder the parts of a name: with a right-to-left mark before and after `pdf`, `pdf.html` shows
/// as `html.pdf`.
fn is_reordered(name: &str) -> bool {
    let mut parts = name.split(['\u{200f}', '\u{61c}']);
    let has_letters = |part: &str| part.contains(char::is_alphabetic);
    let starts_right_to_left = !parts.next().is_some_and(has_letters);
    starts_right_to_left && parts.filter(|part| has_letters(part)).count() > 1 && !name.contains(is_right_to_left)
}

/// `type/subtype`, each a token (RFC 9110, section 5.6.2), and perhaps parameters in printable ASCII.
fn content_type(value: &Value) -> Result<String, Fault> {
    let text = fields::text(value)?;
    let token = |part: &str| {
        let is_token = |byte: u8| byte.is_ascii_alphanumeric() || b"!#$&^_.+-".contains(&byte);
        !part.is_empty() && part.bytes().all(is_token)
    };
    let media_type = text
        .split_once(';')
        .map_or(text, |(media_type, _)| media_type.trim_end());
    let has_shape = media_type
        .split_once('/')
        .is_some_and(|(kind, subtype)| token(kind) && token(subtype));
    let is_line = text.bytes().all(|byte| matches!(byte, b' '..=b'~'));
    if has_shape && is_line && text.len() <= CONTENT_TYPE_BYTES_MAX {
        Ok(text.to_owned())
    } else {
        Err(CONTENT_TYPE_INVALID)
    }
}

/// Returns the decoded length of a base64 text; `None` unless it is canonical (RFC 4648, section 4): the standard alphabet,
/// padded, with no bits left over.
fn decoded_bytes(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    if bytes.is_empty() {
        return Some(0);
    }
    let padding = bytes.iter().rev().take(2).take_while(|byte| **byte == b'=').count();
    let (digits, _) = bytes.split_at_checked(bytes.len().checked_sub(padding)?)?;
    let last = digit(*digits.last()?)?;
    // The last digit before the padding has bits that belong to no byte.
    let left_over = match padding {
        0 => 0,
        1 => last & 0b11,
        _ => last & 0b1111,
    };
    let fits = bytes.len().is_multiple_of(4) && left_over == 0 && digits.iter().all(|byte| digit(*byte).is_some());
    fits.then_some((bytes.len() / 4 * 3).saturating_sub(padding))
}

fn digit(byte: u8) -> Option<u8> {
    match byte {
        b'A'..=b'Z' => Some(byte - b'A'),
        b'a'..=b'z' => Some(byte - b'a' + 26),
        b'0'..=b'9' => Some(byte - b'0' + 52),
        b'+' => Some(62),
        b'/' => Some(63),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
