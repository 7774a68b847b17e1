//! Writes an attachment's MIME headers and content. For text files and attached mails, the headers depend on the bytes
//! (charset, calendar method, transfer encoding).
//!
//! A large file's bytes are loaded only at send time, so this code runs then too. Changing it therefore also changes
//! the mails whose requests are already stored.

use std::borrow::Cow;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};

use super::header::{LINE_BYTES_MAX, fold_header, parameter};
use crate::mail::id::is_ascii_word;
use crate::mail::message::address::unquote;
use crate::mail::message::attachment::{Attachment, Bytes};
use crate::provider::file_types::{TYPE_DEFAULT, charset_of, type_of};

/// Digits in a line of base64 (RFC 2045, section 6.8).
const LINE_DIGITS: usize = 76;
/// The maximum length of an iCalendar `METHOD`. The longest standard one has 14 bytes.
const METHOD_BYTES_MAX: usize = 32;

/// The metadata from which an attachment's headers are written. It has no `Debug`, because it is personal data.
#[derive(Serialize, Deserialize)]
pub(super) struct FileMetadata {
    /// In lower case, as are the parameters' keys.
    media_type: String,
    parameters: Vec<(String, String)>,
    name: String,
    is_inline: bool,
}

/// A section of the outgoing message: finished text, or a file that is encoded while it is sent.
#[derive(Clone)]
pub(super) enum Segment<'a> {
    Text(String),
    Base64(Cow<'a, Bytes>),
    /// An attached mail, with the empty line before it.
    Mail(Cow<'a, Bytes>),
}

impl FileMetadata {
    /// Parses an attachment's content type.
    pub(super) fn new(file: &Attachment, is_inline: bool) -> Self {
        // `.eml` is recognised here and not in `type_of`, which also serves providers that build the MIME themselves.
        // They might base64-encode a `message/rfc822` part, which MIME forbids.
        let is_mail = file.content_type.is_none() && file.file_name.to_ascii_lowercase().ends_with(".eml");
        let given = if is_mail { "message/rfc822" } else { type_of(file) };
        let (media_type, parameters) = given.split_once(';').unwrap_or((given, ""));
        Self {
            media_type: media_type.trim().to_ascii_lowercase(),
            parameters: parse_parameters(parameters),
            name: file.file_name.clone(),
            is_inline,
        }
    }

    /// Whether the file's headers depend on its bytes.
    pub(super) fn needs_bytes(&self) -> bool {
        self.type_starts_with("text/") || self.type_starts_with("message/")
    }

    /// Writes the headers of a base64 attachment and the empty line after them. `detected` has parameters derived from
    /// the bytes, such as the charset.
    pub(super) fn base64_headers(&self, detected: &[(&str, Option<&str>)]) -> String {
        // Composite types must not be base64-encoded (RFC 2045, section 6.4), so they are sent as a generic binary
        // file.
        let is_composite = self.type_starts_with("multipart/") || self.type_starts_with("message/");
        let media_type = if is_composite { TYPE_DEFAULT } else { &self.media_type };
        // Without its type, an attached mail is recognised only by the extension `.eml`, so add that. A name that the
        // app has already encoded (`=?utf-8?B?…?=`) is left alone, because its extension is hidden in the encoding.
        let has_extension = [".eml", "?="]
            .iter()
            .any(|end| self.name.to_ascii_lowercase().ends_with(end));
        let extension = if self.type_starts_with("message/rfc822") && !has_extension {
            ".eml"
        } else {
            ""
        };
        self.headers(&format!("{}{extension}", self.name), media_type, detected)
            + "Content-Transfer-Encoding: base64\r\n\r\n"
    }

    /// Returns the headers and content of a file for which [`Self::needs_bytes`] is true:
    ///
    /// - An attached mail that begins with headers and is 7bit data keeps its type, and is not encoded.
    /// - Any other attached mail, such as one with raw UTF-8, is sent in base64 as a generic binary file.
    /// - A text file is sent in base64, and its type names the charset if that can be detected.
    pub(super) fn to_segments<'a>(&self, bytes: Cow<'a, Bytes>) -> [Segment<'a>; 2] {
        if self.type_starts_with("message/") && begins_with_headers(&bytes) && is_7bit(&bytes) {
            let head = self.headers(&self.name, &self.media_type, &[]) + "Content-Transfer-Encoding: 7bit\r\n";
            return [Segment::Text(head), Segment::Mail(bytes)];
        }
        let charset = if self.type_starts_with("text/") {
            charset_of(&bytes)
        } else {
            None
        };
        // Mail programs offer to accept an invitation only if its type names the method.
        let method = if self.type_starts_with("text/calendar") {
            calendar_method(&bytes)
        } else {
            None
        };
        let head = self.base64_headers(&[("charset", charset), ("method", method.as_deref())]);
        [Segment::Text(head), Segment::Base64(bytes)]
    }

    fn type_starts_with(&self, kind: &str) -> bool {
        self.media_type.starts_with(kind)
    }

    /// Writes `Content-Disposition` and `Content-Type`. The app's parameters take precedence over detected ones.
    fn headers(&self, name: &str, media_type: &str, detected: &[(&str, Option<&str>)]) -> String {
        let mut content_type = media_type.to_owned();
        content_type.extend(self.parameters.iter().map(|(key, value)| parameter(key, value)));
        for (key, value) in detected {
            if let Some(value) = value
                && self.parameters.iter().all(|(given, _)| given != key)
            {
                content_type += &parameter(key, value);
            }
        }
        content_type += &parameter("name", name);
        let disposition = if self.is_inline { "inline" } else { "attachment" };
        fold_header(
            "Content-Disposition",
            &format!("{disposition}{}", parameter("filename", name)),
        ) + &fold_header("Content-Type", &content_type)
    }
}

impl<'a> Segment<'a> {
    /// Generates the encoded text lazily, in chunks.
    pub(super) fn pieces(self) -> Box<dyn Iterator<Item = String> + 'a> {
        match self {
            Self::Text(text) => Box::new(core::iter::once(text)),
            Self::Base64(bytes) => {
                Box::new((0..).map_while(move |at| Some(wrap_base64(&STANDARD.encode(bytes.pieces().nth(at)?)))))
            }
            Self::Mail(bytes) => Box::new(attached_mail_chunks(bytes)),
        }
    }
}

/// Yields an empty line and then an attached mail, with CRLF line endings.
///
/// The SMTP client escapes dots by searching each chunk for `\n.`, so a line must stay in one chunk with the line break
/// before it. Each chunk therefore ends before its last line break, and the rest is held back for the next.
fn attached_mail_chunks(bytes: Cow<'_, Bytes>) -> impl Iterator<Item = String> {
    let mut held_back = "\n".to_owned();
    (0..=bytes.pieces().count()).map(move |index| {
        let Some(piece) = bytes.pieces().nth(index) else {
            // After the last piece, flush the rest.
            return held_back.replace('\n', "\r\n");
        };
        held_back += &String::from_utf8_lossy(piece).replace('\r', "");
        let end = held_back.rfind('\n').unwrap_or(held_back.len());
        held_back.drain(..end).as_str().replace('\n', "\r\n")
    })
}

/// Parses the parameters of a content type. Malformed and repeated ones are dropped, as is `name`, which would compete
/// with the file name.
fn parse_parameters(mut rest: &str) -> Vec<(String, String)> {
    let mut parameters: Vec<(String, String)> = Vec::new();
    // Each iteration consumes one `key=value` or `key="value"`. A quoted value may contain a semicolon.
    while let Some((before, after)) = rest.split_once('=') {
        let key = before
            .rsplit(';')
            .next()
            .unwrap_or_default()
            .trim()
            .to_ascii_lowercase();
        let quoted = after.trim_start().strip_prefix('"').and_then(unquote);
        let (bare, after_bare) = after.split_once(';').unwrap_or((after, ""));
        let (value, after_value) = quoted.unwrap_or((bare.trim_matches([' ', '"']).to_owned(), after_bare));
        rest = after_value;
        if is_ascii_word(&key, b"-_.")
            && !value.is_empty()
            && key != "name"
            && parameters.iter().all(|(other, _)| *other != key)
        {
            parameters.push((key, value));
        }
    }
    parameters
}

/// Breaks base64 into lines that end with CRLF.
pub(super) fn wrap_base64(base64: &str) -> String {
    let lines = base64.as_bytes().chunks(LINE_DIGITS);
    let lines = lines.map(|line| str::from_utf8(line).unwrap_or_default());
    lines.flat_map(|line| [line, "\r\n"]).collect()
}

/// Whether a file begins with the headers of a mail.
fn begins_with_headers(bytes: &Bytes) -> bool {
    let start = String::from_utf8_lossy(bytes.pieces().next().unwrap_or_default());
    let is_name = |name: &str| !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_graphic());
    let is_header = |line: &str| line.split_once(':').is_some_and(|(name, _)| is_name(name));
    let mut head = start.lines().take_while(|line| !line.is_empty());
    head.next().is_some_and(is_header) && head.all(|line| line.starts_with([' ', '\t']) || is_header(line))
}

/// Whether a file is 7bit data (RFC 2045, section 2.7): ASCII without a NUL, a bare CR or an overlong line.
fn is_7bit(bytes: &Bytes) -> bool {
    let mut line_length = 0;
    let mut is_after_cr = false;
    for &byte in bytes.pieces().flatten() {
        match byte {
            b'\n' => line_length = 0,
            _ if is_after_cr => return false,
            b'\r' => {}
            1..=127 if line_length < LINE_BYTES_MAX => line_length += 1,
            _ => return false,
        }
        is_after_cr = byte == b'\r';
    }
    !is_after_cr
}

/// Reads an iCalendar file's `METHOD:` line, such as `REQUEST` for an invitation.
fn calendar_method(bytes: &Bytes) -> Option<String> {
    let start = String::from_utf8_lossy(bytes.pieces().next()?).to_ascii_uppercase();
    let method = start.lines().find_map(|line| line.strip_prefix("METHOD:"))?.trim();
    let is_word =
        (1..=METHOD_BYTES_MAX).contains(&method.len()) && method.bytes().all(|byte| byte.is_ascii_alphabetic());
    is_word.then(|| method.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_piece_of_an_attached_mail_begins_with_a_line_break() {
        let bytes = Bytes::from(".\r\n".repeat(100_000).as_bytes());
        let pieces = Vec::from_iter(Segment::Mail(Cow::Owned(bytes)).pieces());
        assert!(pieces.len() > 2 && pieces.iter().all(|piece| piece.starts_with("\r\n")));
    }
}
