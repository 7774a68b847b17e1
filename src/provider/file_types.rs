//! The media type of a file, for the providers that have to name one.

use crate::mail::message::attachment::Attachment;

/// The media type of a file for which neither the caller nor its name gives one.
const TYPE_DEFAULT: &str = "application/octet-stream";
/// The types of common files by their endings. Mail programs show a file by it.
const TYPES: [(&str, &str); 17] = [
    ("csv", "text/csv"),
    (
        "docx",
        "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    ),
    ("gif", "image/gif"),
    ("html", "text/html"),
    ("ics", "text/calendar"),
    ("jpeg", "image/jpeg"),
    ("jpg", "image/jpeg"),
    ("json", "application/json"),
    ("pdf", "application/pdf"),
    ("png", "image/png"),
    (
        "pptx",
        "application/vnd.openxmlformats-officedocument.presentationml.presentation",
    ),
    ("svg", "image/svg+xml"),
    ("txt", "text/plain"),
    ("webp", "image/webp"),
    (
        "xlsx",
        "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    ),
    ("xml", "application/xml"),
    ("zip", "application/zip"),
];

/// The type that the caller gave, or else the one that the file's name suggests.
pub(super) fn type_of(file: &Attachment) -> &str {
    file.content_type
        .as_deref()
        .unwrap_or_else(|| suggested_by(&file.file_name))
}

fn suggested_by(file_name: &str) -> &'static str {
    let (_, ending) = file_name.rsplit_once('.').unwrap_or_default();
    let known = TYPES.iter().find(|(known, _)| known.eq_ignore_ascii_case(ending));
    known.map_or(TYPE_DEFAULT, |(_, content_type)| content_type)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_without_a_type_gets_that_of_its_ending() {
        assert_eq!(
            ["Invoice.2026.PDF", "pdf", "a.unknown"].map(suggested_by),
            ["application/pdf", TYPE_DEFAULT, TYPE_DEFAULT]
        );
    }
}
