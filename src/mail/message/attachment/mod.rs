//! A mail's attachments, their size limits and their stored form. A file is kept in the database, or in the optional
//! *file store* (R2) if it is large, or is only a URL that the provider fetches.
//!
//! The *frozen request* is the provider request as it is stored for retries. It contains a file from the database as
//! base64, but only a reference to a file in the store.

use core::fmt;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

mod bytes;
pub(crate) mod check;
mod extract;
mod file_types;
mod text_or_base64;

pub(crate) use bytes::from_base64;
pub use bytes::{Bytes, base64_len};
pub use check::{CONTENT_TYPE_BYTES_MAX, FILE_NAME_CHARS_MAX};
pub use extract::{Extractor, Upload};

use crate::mail::json;
use crate::mail::proof::canonical::canonical;

/// The maximum number of attachments in one mail.
pub const ATTACHMENTS_MAX: usize = 20;

/// The maximum total size of files in a mail, or in one request from an app (20 MiB). In base64 this stays below
/// Resend's 40 MB, and fits a Worker's 128 MB.
pub const ATTACHMENT_BYTES_MAX: usize = 20 * 1024 * 1024;

/// The maximum total size of a mail's files without a file store (2 MiB). Their base64 must fit in the frozen request,
/// and the database allows 5 MB for a value.
pub const DATABASE_BYTES_MAX: usize = 2 * 1024 * 1024;

/// The maximum size of the files that one request from an app writes to the database (3 MiB, or 4 MiB in base64).
pub const REQUEST_DATABASE_BYTES_MAX: usize = 3 * 1024 * 1024;

/// The largest file that stays in the database although there is a store (64 KiB): a logo is not worth two more
/// subrequests.
pub const SMALL_FILE_BYTES_MAX: usize = 64 * 1024;

/// The prefix of a reference to a stored file. No other string in a frozen request begins with NUL.
const REFERENCE: &str = "\0file ";

/// One file of a mail. Its `Debug` shows nothing of it.
#[derive(Clone, PartialEq, Eq)]
pub struct Attachment {
    /// The name that the recipient sees, without a path.
    pub file_name: String,
    /// The media type; `None` leaves it to the provider.
    pub content_type: Option<String>,
    /// The id by which the HTML embeds the file, as in `src="cid:logo"`.
    pub content_id: Option<String>,
    /// Its bytes, or where they are.
    pub content: FileContent,
}

/// The bytes of a file, or where they are.
#[derive(Clone, PartialEq, Eq)]
pub enum FileContent {
    /// The bytes are in memory.
    Bytes(Bytes),
    /// The bytes are in the file store.
    Stored(StoredFile),
    /// The provider fetches the file from this URL.
    Url(String),
}

/// A file in the store, with the size and hash that verify it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoredFile {
    /// The key of its object: the environment, the mail's id and the file's position.
    pub key: String,
    /// Its length.
    pub bytes: usize,
    /// Its SHA-256 in hex.
    pub sha256: String,
}

impl StoredFile {
    /// Returns the placeholder for the file's base64 in a frozen request.
    fn reference(&self) -> String {
        format!("{REFERENCE}{} {} {}", self.key, self.bytes, self.sha256)
    }

    /// Splits a frozen request at its first reference, so that the file's base64 can be sent in its place.
    ///
    /// For example, `{"content":"\u0000file KEY 5 HASH"}` gives `{"content":"`, the file, and `"}`.
    pub(crate) fn first_in(body: &str) -> Option<(&str, Self, &str)> {
        // User text cannot fake this pattern, because inside a JSON string every quotation mark is escaped.
        const OPENING: &str = r#":"\u0000file "#;
        let (before, rest) = body.split_once(OPENING)?;
        let (reference, after) = rest.split_at_checked(rest.find('"')?)?;
        let mut words = reference.split(' ');
        let file = Self {
            key: words.next()?.to_owned(),
            bytes: words.next()?.parse().ok()?,
            sha256: words.next()?.to_owned(),
        };
        // The 2 keeps the colon and the opening quotation mark.
        Some((body.get(..before.len() + 2)?, file, after))
    }
}

/// The error for stored attachments that are not in the format of [`Attachment::to_json`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("attachments_unreadable")]
pub struct Unreadable;

impl FileContent {
    /// The size in bytes; 0 for a URL.
    pub fn size(&self) -> usize {
        match self {
            Self::Bytes(bytes) => bytes.len(),
            Self::Stored(file) => file.bytes,
            Self::Url(_) => 0,
        }
    }

    /// Returns the JSON string value for a provider request: the file's base64, or a reference if the file is in the
    /// store. Returns `None` for a URL.
    pub fn base64(&self) -> Option<String> {
        match self {
            Self::Bytes(bytes) => Some(bytes.base64_pieces().collect()),
            Self::Stored(file) => Some(file.reference()),
            Self::Url(_) => None,
        }
    }

    /// The URL from which the provider fetches the file.
    pub fn url(&self) -> Option<&str> {
        match self {
            Self::Url(url) => Some(url),
            Self::Bytes(_) | Self::Stored(_) => None,
        }
    }
}

/// The bytes of these files together.
pub fn total_bytes(attachments: &[Attachment]) -> usize {
    attachments.iter().map(|file| file.content.size()).sum()
}

impl Attachment {
    /// The file as it is stored: canonical JSON.
    pub fn to_json(&self) -> String {
        let (name, content) = match &self.content {
            FileContent::Bytes(_) => ("content", json!(self.content.base64())),
            FileContent::Stored(file) => ("stored", json!(file)),
            FileContent::Url(url) => ("path", json!(url)),
        };
        canonical(&Value::Object(super::stored::object([
            ("filename", json!(self.file_name)),
            ("contentType", json!(self.content_type)),
            ("contentId", json!(self.content_id)),
            (name, content),
        ])))
    }

    /// Reads a JSON list of what [`Attachment::to_json`] wrote.
    ///
    /// # Errors
    /// [`Unreadable`] where a member is missing or unknown to this version.
    pub fn list_from_json(text: &str) -> Result<Vec<Self>, Unreadable> {
        match json::read(text.as_bytes()) {
            Ok(Value::Array(list)) => list
                .into_iter()
                .map(|value| Self::from_stored(value).ok_or(Unreadable))
                .collect(),
            _ => Err(Unreadable),
        }
    }

    fn from_stored(value: Value) -> Option<Self> {
        let Value::Object(mut members) = value else {
            return None;
        };
        let stored = members.remove("stored");
        if !members.values().all(Value::is_string) {
            return None;
        }
        let mut text = |name: &str| match members.remove(name) {
            Some(Value::String(text)) => Some(text),
            _ => None,
        };
        let attachment = Self {
            file_name: text("filename")?,
            content_type: text("contentType"),
            content_id: text("contentId"),
            content: match (text("content"), stored, text("path")) {
                (Some(text), None, None) => FileContent::Bytes(from_base64(&text)?),
                (None, Some(file), None) => FileContent::Stored(serde_json::from_value(file).ok()?),
                (None, None, Some(url)) => FileContent::Url(url),
                _ => return None,
            },
        };
        members.is_empty().then_some(attachment)
    }
}

impl fmt::Debug for Attachment {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Attachment({} bytes)", self.content.size())
    }
}

#[cfg(test)]
mod tests;
