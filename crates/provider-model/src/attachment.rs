//! Validates and decodes the attachments of a send request, in every encoding that Resend's SDKs use.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Serialize;
use serde_json::Value;

use super::json::{at, present};
use super::model::hash;
use super::response::{ErrorName, Refusal};

/// A sample of the many file extensions that Resend refuses.
const FILE_TYPES_REFUSED: [&str; 8] = ["bat", "cmd", "com", "exe", "js", "msi", "scr", "vbs"];

/// A decoded attachment of an accepted mail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Attached {
    /// The file's name.
    pub filename: String,
    /// The media type that the request gave.
    pub content_type: Option<String>,
    /// For an inline file, the id that follows `cid:` in the HTML.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub content_id: Option<String>,
    /// The URL from which the real provider would fetch the file. The model never fetches it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// The file's size, or `None` if the request gave only a `path`.
    pub bytes: Option<usize>,
    /// The SHA-256 of the content, in hexadecimal.
    pub sha256: Option<String>,
    /// The decoded content.
    #[serde(skip)]
    pub content: Option<Vec<u8>>,
}

/// Checks the `attachments` of a send.
pub(super) fn check(list: &Value) -> Result<Vec<Attached>, Refusal> {
    list.as_array().ok_or_else(no_content)?.iter().map(check_one).collect()
}

fn no_content() -> Refusal {
    let text = "Attachment must have either a `content` or `path`.";
    Refusal::new(422, ErrorName::InvalidAttachment, text)
}

fn check_one(item: &Value) -> Result<Attached, Refusal> {
    let text = |name: &str| {
        let text = item.get(name).and_then(Value::as_str);
        text.filter(|text| !text.is_empty()).map(str::to_owned)
    };
    let content = match present(item, "content") {
        Some(content) => Some(bytes_of(content).ok_or_else(no_content)?).filter(|bytes| !bytes.is_empty()),
        None => None,
    };
    let path = text("path");
    // Exactly one of `content` and `path` must be given.
    if content.is_some() == path.is_some() {
        return Err(no_content());
    }
    let filename = text("filename").unwrap_or_else(|| "attachment".to_owned());
    if let Some((_, extension)) = filename.to_ascii_lowercase().rsplit_once('.')
        && FILE_TYPES_REFUSED.contains(&extension)
    {
        let text = "This file type is not supported as an attachment.";
        return Err(Refusal::new(422, ErrorName::InvalidAttachment, text));
    }
    Ok(Attached {
        filename,
        content_type: text("content_type"),
        content_id: text("content_id"),
        path,
        bytes: content.as_ref().map(Vec::len),
        sha256: content.as_deref().map(hash),
        content,
    })
}

/// Decodes base64, a list of bytes (Python's SDK), or Node's `Buffer` as JSON (older versions of Node's SDK).
fn bytes_of(content: &Value) -> Option<Vec<u8>> {
    if let Some(text) = content.as_str() {
        return STANDARD.decode(text).ok();
    }
    let is_buffer = at(content, "/type") == "Buffer";
    let list = if is_buffer { content.get("data")? } else { content };
    let byte = |number: &Value| u8::try_from(number.as_u64()?).ok();
    list.as_array()?.iter().map(byte).collect()
}
