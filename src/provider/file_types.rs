//! Determines an attachment's media type and charset, for providers that do not detect them.

use crate::mail::message::attachment::{Attachment, Bytes, FileContent};

/// The media type of a file for which neither the caller nor its name gives one.
pub(super) const TYPE_DEFAULT: &str = "application/octet-stream";

/// The type that the caller gave, or else the one that the file's name suggests.
pub(super) fn type_of(file: &Attachment) -> &str {
    file.content_type
        .as_deref()
        .unwrap_or_else(|| type_by_extension(&file.file_name))
}

/// Like `type_of`, but adds the detected charset to a text type that lacks one, if the file's bytes are in memory.
pub(super) fn type_with_charset(file: &Attachment) -> String {
    let given = type_of(file);
    let lower = given.to_ascii_lowercase();
    if lower.starts_with("text/")
        && !lower.contains("charset")
        && let FileContent::Bytes(bytes) = &file.content
        && let Some(charset) = charset_of(bytes)
    {
        return format!("{}; charset={charset}", given.trim_end_matches([';', ' ']));
    }
    given.to_owned()
}

/// Detects a text file's charset, but only if it is certain. Without a charset mail clients guess, which is better than
/// a wrong one.
pub(super) fn charset_of(bytes: &Bytes) -> Option<&'static str> {
    // The bytes are held in chunks (pieces). Look for a byte order mark at the start of the first.
    match bytes.pieces().next()? {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => return Some("utf-32"),
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => return Some("utf-16"),
        // A NUL suggests UTF-16 without a byte order mark, and `ESC $` suggests ISO 2022. Both could pass as UTF-8.
        start if start.windows(2).any(|pair| matches!(pair, [0, _] | [0x1b, b'$'])) => return None,
        _ => {}
    }
    // Validate as UTF-8. A character may span two chunks, so an incomplete one is carried over.
    let mut unchecked = Vec::new();
    for piece in bytes.pieces() {
        unchecked.extend_from_slice(piece);
        let valid = match str::from_utf8(&unchecked) {
            Ok(text) => text.len(),
            // An error without a length means that the chunk ends within a character. Any other rules out UTF-8.
            Err(error) if error.error_len().is_none() => error.valid_up_to(),
            Err(_) => return None,
        };
        unchecked.drain(..valid);
    }
    unchecked.is_empty().then_some("utf-8")
}

/// Mail clients use the media type to decide how to show a file.
fn type_by_extension(file_name: &str) -> &'static str {
    let (_, extension) = file_name.rsplit_once('.').unwrap_or_default();
    match extension.to_ascii_lowercase().as_str() {
        "csv" => "text/csv",
        "docx" => "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        "gif" => "image/gif",
        "htm" | "html" => "text/html",
        "ics" => "text/calendar",
        "jpeg" | "jpg" => "image/jpeg",
        "json" => "application/json",
        "log" | "txt" => "text/plain",
        "md" => "text/markdown",
        "pdf" => "application/pdf",
        "png" => "image/png",
        "pptx" => "application/vnd.openxmlformats-officedocument.presentationml.presentation",
        "svg" => "image/svg+xml",
        "tsv" => "text/tab-separated-values",
        "vcf" => "text/vcard",
        "webp" => "image/webp",
        "xlsx" => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "xml" => "application/xml",
        "zip" => "application/zip",
        _ => TYPE_DEFAULT,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_media_type_defaults_to_that_of_the_extension() {
        assert_eq!(
            ["Invoice.2026.PDF", "pdf", "a.unknown"].map(type_by_extension),
            ["application/pdf", TYPE_DEFAULT, TYPE_DEFAULT]
        );
    }
}
