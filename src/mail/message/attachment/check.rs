//! Validates the `attachments` of a mail request: names, types, content and total size.
//!
//! To save memory, files are usually decoded while the request streams in. Their `content` in the JSON is then only a
//! placeholder for an `Upload`, which holds the bytes or says why there are none.
//!
//! The methods `required` and `optional` run a validator on a field. If it fails, they add the error to `problems` and
//! return `None`.

use std::borrow::Cow;

use serde_json::Value;

use super::bytes::from_base64;
use super::file_types::{is_refused, is_text};
use super::text_or_base64::from_text;
use super::{ATTACHMENT_BYTES_MAX, ATTACHMENTS_MAX, Attachment, DATABASE_BYTES_MAX, FileContent, Upload, total_bytes};
use crate::mail::codes::FieldCode;
use crate::mail::id::is_ascii_word;
use crate::mail::message::address::breaks_a_header;
use crate::mail::message::fields::{self, Member, request};
use crate::mail::message::invisible::{has_needless, is_hidden, is_right_to_left};
use crate::mail::problem::{Fault, Problems};

/// The maximum length of a file name. File systems allow 255 bytes, and the name has to fit a header.
pub const FILE_NAME_CHARS_MAX: usize = 200;

/// The maximum length of a content type with its parameters. The longest registered ones have about 80 bytes.
pub const CONTENT_TYPE_BYTES_MAX: usize = 200;

/// The maximum length of a content id, which is Resend's limit.
const CONTENT_ID_BYTES_MAX: usize = 127;

/// The maximum length of a file's URL. Signed URLs are long.
const PATH_BYTES_MAX: usize = 4_096;

const LIST_EXPECTED: Fault = Fault::new(
    FieldCode::AttachmentsExpected,
    "Send a list of 1 to 20 attachments, or leave it out.",
);
const CONTENT_ID_INVALID: Fault = Fault::new(
    FieldCode::ContentIdInvalid,
    "Send what follows cid: in the HTML, 1 to 127 printable ASCII characters without spaces.",
);
const PATH_INVALID: Fault = Fault::new(
    FieldCode::FilePathInvalid,
    "Send a whole web address of at most 4096 bytes, or send the file itself as content.",
);
const CONTENT_AND_PATH: Fault = Fault::new(FieldCode::FieldTwice, "Send content or path, not both.");
const UNEXPECTED: Fault = Fault::new(
    FieldCode::AttachmentsUnexpected,
    "Give this family attachments = true in families.toml, or remove the attachments.",
);
pub(crate) const TOO_LARGE: Fault = Fault::new(
    FieldCode::AttachmentsTooLarge,
    "Send files of at most 20 MiB for an email and for a request, or a link to them.",
);
pub(crate) const NEEDS_STORE: Fault = Fault::new(
    FieldCode::AttachmentsTooLarge,
    "Send files of at most 2 MiB for an email and 3 MiB for a request. With the R2 binding FILES, requests over HTTP may have 20 MiB.",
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
    "Send the file as base64, as a Buffer, or as a list of bytes. Only a text file of up to 4 MiB may be sent as its text.",
);
const EMPTY: Fault = Fault::new(FieldCode::AttachmentEmpty, "Send a file with at least one byte.");

// Declares the OpenAPI schema, and a struct of `Member`s: unvalidated JSON fields, each with its path.
request! {
    /// A file, with either `content` or `path`.
    #[schemars(rename = "Attachment")]
    struct AttachmentRequest<'a> {
        /// A slash becomes `_`, and an overlong name is cut. The default is the end of `path`, or `attachment`.
        filename: Option<String>,
        /// If it is missing or invalid, the type follows from `filename`.
        content_type: Option<String>,
        /// The name by which `html` shows it, after `cid:`.
        content_id: Option<String>,
        /// Its bytes, as base64 with padding.
        content: Option<String>,
        /// An address from which the provider fetches it.
        path: Option<String>,
    }
}

/// The context for validating attachments.
#[derive(Clone, Copy)]
pub(crate) struct Rules<'a> {
    /// Whether the mail's family may have attachments. It is true for an unknown family, which has its own error.
    pub(crate) are_allowed: bool,
    /// Whether there is a store for large files.
    pub(crate) has_store: bool,
    /// The files that were decoded while the body arrived. The JSON has placeholders that refer to them.
    pub(crate) uploads: &'a [Upload],
}

/// Returns the attachments that are valid, and adds the errors of the others to `problems`.
pub(crate) fn check(
    list: &Member<'_, Vec<AttachmentRequest<'_>>>,
    rules: Rules<'_>,
    problems: &mut Problems,
) -> Vec<Attachment> {
    let mut attachments = Vec::new();
    if !list.is_sent() {
        return attachments;
    }
    if !rules.are_allowed {
        problems.refuse(&list.path, UNEXPECTED);
        return attachments;
    }
    let mut has_oversized_file = false;
    for (index, entry) in list.entries::<()>(ATTACHMENTS_MAX, LIST_EXPECTED, problems).enumerate() {
        let file = match &list.ready {
            // The Resend-compatible API has already parsed each entry's fields.
            Some(files) => files.get(index).map(Cow::Borrowed),
            None => entry.open(problems, AttachmentRequest::take).map(Cow::Owned),
        };
        let Some(file) = file else { continue };
        let file_name = file.filename.required(problems, file_name);
        let content_type = file.content_type.optional(problems, content_type);
        let content_id = file.content_id.optional(problems, content_id);
        let upload = file
            .content
            .get()
            .and_then(|value| Upload::named_by(value.as_str()?, rules.uploads));
        let content = if file.path.is_sent() && file.content.is_sent() {
            file.path.optional(problems, |_| Err(CONTENT_AND_PATH))
        } else if file.path.is_sent() {
            file.path.optional(problems, url_content)
        } else if upload == Some(&Upload::TooLarge) {
            // This is reported below, once for the whole list.
            has_oversized_file = true;
            None
        } else {
            let is_text_file = is_text(file_name.as_deref().unwrap_or_default(), content_type.as_deref());
            file.content
                .required(problems, |value| decoded_content(value, upload, is_text_file))
        };
        if let (Some(file_name), Some(content)) = (file_name, content) {
            attachments.push(Attachment {
                file_name,
                content_type,
                content_id,
                content,
            });
        }
    }
    let (bytes_max, fault) = match rules.has_store {
        true => (ATTACHMENT_BYTES_MAX, TOO_LARGE),
        false => (DATABASE_BYTES_MAX, NEEDS_STORE),
    };
    if has_oversized_file || total_bytes(&attachments) > bytes_max {
        problems.refuse(&list.path, fault);
    }
    attachments
}

/// Returns a file's bytes, from its upload if it has one, and otherwise from the base64 in `value`.
fn decoded_content(value: &Value, upload: Option<&Upload>, is_text_file: bool) -> Result<FileContent, Fault> {
    let decoded = match upload {
        Some(Upload::Read(bytes)) => Some(bytes.clone()),
        // The string was not standard base64, but may be another variant of it, or a text file's literal content.
        Some(Upload::Text(text)) => from_text(text, is_text_file),
        Some(Upload::Invalid | Upload::TooLarge) => None,
        None => from_base64(fields::text(value)?),
    };
    let bytes = decoded.ok_or(BASE64_INVALID)?;
    if bytes.is_empty() {
        Err(EMPTY)
    } else {
        Ok(FileContent::Bytes(bytes))
    }
}

fn url_content(value: &Value) -> Result<FileContent, Fault> {
    let url = fields::valid_text(value, PATH_INVALID, |url| {
        let is_web = url.starts_with("https://") || url.starts_with("http://");
        is_web && url.len() <= PATH_BYTES_MAX && !url.contains(breaks_a_header)
    });
    url.map(FileContent::Url)
}

pub(crate) fn content_id(value: &Value) -> Result<String, Fault> {
    fields::valid_text(value, CONTENT_ID_INVALID, |id| {
        fields::is_printable(id, CONTENT_ID_BYTES_MAX) && !id.contains(' ')
    })
}

/// Validates a file name. It rejects paths, file types that the provider refuses, and invisible characters that could
/// deceive the recipient.
pub(super) fn file_name(value: &Value) -> Result<String, Fault> {
    let name = fields::text(value)?;
    let is_forbidden = |character: char| breaks_a_header(character) || matches!(character, '/' | '\\');
    let visible_name = name.replace(is_hidden, "");
    // Some systems strip trailing dots and spaces, so the extension is checked without them.
    let trimmed_name = visible_name.trim_end_matches(|character: char| character == '.' || character.is_whitespace());
    let is_too_long = name.chars().count() > FILE_NAME_CHARS_MAX;
    if trimmed_name.is_empty() || is_too_long || name.contains(is_forbidden) || has_needless(name) || is_reordered(name)
    {
        return Err(NAME_INVALID);
    }
    match trimmed_name.rsplit_once('.') {
        Some((_, ending)) if is_refused(ending) => Err(TYPE_REFUSED),
        // The name ends in a dot or a space.
        _ if trimmed_name.len() < visible_name.len() => Err(NAME_INVALID),
        // The visible name ends in an extension such as `.pdf`, but the real one has an invisible character there.
        Some((_, ending)) if is_ascii_word(ending, &[]) && !name.ends_with(&format!(".{ending}")) => Err(NAME_INVALID),
        _ => Ok(name.to_owned()),
    }
}

/// Whether direction marks alone reorder the parts of a name: with a right-to-left mark before and after `pdf`,
/// `pdf.html` shows as `html.pdf`.
fn is_reordered(name: &str) -> bool {
    // Split at the two right-to-left marks. The order flips if a mark precedes the first letter and another separates
    // two words. Names in a right-to-left script are exempt.
    let mut parts = name.split(['\u{200f}', '\u{61c}']);
    let has_letters = |part: &str| part.contains(char::is_alphabetic);
    let starts_right_to_left = !parts.next().is_some_and(has_letters);
    starts_right_to_left && parts.filter(|part| has_letters(part)).count() > 1 && !name.contains(is_right_to_left)
}

/// Validates a content type: `type/subtype`, each a token (RFC 9110, section 5.6.2), with optional parameters in
/// printable ASCII.
pub(crate) fn content_type(value: &Value) -> Result<String, Fault> {
    let is_token = |part: &str| is_ascii_word(part, b"!#$&^_.+-");
    fields::valid_text(value, CONTENT_TYPE_INVALID, |text| {
        let media_type = text
            .split_once(';')
            .map_or(text, |(media_type, _)| media_type.trim_end());
        let (kind, subtype) = media_type.split_once('/').unwrap_or_default();
        is_token(kind) && is_token(subtype) && fields::is_printable(text, CONTENT_TYPE_BYTES_MAX)
    })
}
