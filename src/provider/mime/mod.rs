//! Builds raw MIME messages for SES and SMTP, in two stages.
//!
//! First, `encode` freezes a message as JSON. This frozen body has the envelope, and the message as a list of parts:
//!
//! ```text
//! "parts": [{"text": "Date: …"}, …, {"text": "<the file's headers>"}, {"file": "<base64>"}, …]
//! ```
//!
//! Each attached file is a part of its own. A small one is *inline*, as base64. A large one is *stored* in R2,
//! Cloudflare's object storage, and its part is only a reference, which begins with a NUL character.
//!
//! Second, for each attempt, `Mime::of` joins the parts and inserts the files. Only now are the bytes of all files at
//! hand, so it also rewrites the headers that depend on them, such as a text file's charset.

mod file;
mod header;
mod write;

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value as Json};

use self::file::{FileMetadata, Segment};
use super::outline::Outline;
use super::summary::{MailSummary, leading_members, summarize_members};
use crate::mail::codes::FieldCode;
use crate::mail::message::attachment::{DATABASE_BYTES_MAX, base64_len, from_base64, total_bytes};
use crate::mail::message::recipients::Role;
use crate::mail::problem::{Fault, FieldError, Pointer};
use crate::mail::proof::frozen::Assembled;
use crate::render::Message;
use crate::render::message::REQUEST_BYTES_MAX;

/// The allowance for the envelope and headers in a frozen body.
const OVERHEAD_BYTES: usize = 64 * 1024;

/// The dummy mail id and environment of a health check.
pub(super) const HEALTH_CHECK_ID: &str = "health-check";

const TOO_LARGE: Fault = Fault::new(
    FieldCode::NotCarried,
    "Send less text: the provider of this family allows 4.7 MB for the encoded parts and the files up to 2 MiB together.",
);

/// The frozen body, in the order in which its members are written. It has no `Debug`, because it is personal data.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Frozen {
    /// The sender's address, without a name, as are the recipients'.
    pub(super) from: String,
    pub(super) to: Vec<String>,
    pub(super) cc: Vec<String>,
    pub(super) bcc: Vec<String>,
    subject: String,
    /// The mail's id.
    pub(super) id: String,
    pub(super) environment: String,
    /// The value of `From`, in ASCII and on one line.
    pub(super) sender: String,
    /// The custom headers before encoding, so that `summarize` can read them without parsing MIME.
    #[serde(default)]
    headers: Map<String, Json>,
    parts: Vec<Part>,
    /// One entry for each file; `Some` if its headers are to be rewritten for sending. A body without this member
    /// is sent with the headers in `parts`.
    #[serde(rename = "labels", default, skip_serializing_if = "Vec::is_empty")]
    file_metadata: Vec<Option<FileMetadata>>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Part {
    Text(String),
    /// Base64, or the reference to a stored file.
    File(String),
}

/// A frozen message with its stored files, ready to be sent. It has no `Debug`, because it is personal data.
pub struct Mime<'a> {
    pub(super) frozen: Frozen,
    segments: Vec<Segment<'a>>,
}

/// Encodes a message as a frozen body.
pub(super) fn encode(message: &Message<'_>) -> serde_json::Result<String> {
    let emails = |role| {
        message
            .recipients
            .of(role)
            .map(|recipient| recipient.email.clone())
            .collect()
    };
    let (parts, file_metadata) = write::parts(message);
    let headers = message.headers.iter();
    serde_json::to_string(&Frozen {
        from: write::mailbox(&message.from).email,
        to: emails(Role::To),
        cc: emails(Role::Cc),
        bcc: emails(Role::Bcc),
        subject: message.subject.to_string(),
        id: message.outbox_id.to_owned(),
        environment: message.environment.to_owned(),
        sender: write::sender(&message.from),
        headers: headers
            .map(|(name, value)| ((*name).to_owned(), value.as_ref().into()))
            .collect(),
        parts,
        file_metadata,
    })
}

/// Returns an error if an attachment is given as a URL, or if the frozen body would be too large.
pub(super) fn cannot_carry(mail: &Outline<'_>) -> Option<FieldError> {
    if let Some(error) = mail.reject_url_attachments() {
        return Some(error);
    }
    // `mail.parts` is the HTML and the plain text, or `None` if the template is not rendered yet.
    let mut bytes: usize = mail.parts.into_iter().flatten().map(encoded_text_bytes).sum();
    // Larger attachments are kept in R2, so they add nothing to the body.
    let file_bytes = total_bytes(mail.attachments);
    if file_bytes <= DATABASE_BYTES_MAX {
        bytes += base64_len(file_bytes);
    }
    (bytes > REQUEST_BYTES_MAX - OVERHEAD_BYTES).then(|| TOO_LARGE.at(&Pointer::default().field("content")))
}

/// Estimates a text's size in a frozen body: the shorter of quoted-printable and base64, with JSON escapes.
fn encoded_text_bytes(text: &str) -> usize {
    let escaped = text
        .bytes()
        .filter(|byte| !byte.is_ascii() || b"=\n\"\\".contains(byte))
        .count();
    // An escape such as `=3D` adds two bytes.
    let quoted_printable = text.len().saturating_add(escaped.saturating_mul(2));
    let bytes = quoted_printable.min(base64_len(text.len()));
    // Line breaks add about a fourteenth.
    bytes.saturating_add(bytes / 14)
}

/// The body of a health check: a message that names no recipient, in its envelope or its headers.
pub(super) fn health_check(from: &str) -> String {
    let email = write::mailbox(from).email;
    let message = format!("From: {email}\r\nSubject: Health check\r\n\r\nHealth check\r\n");
    let frozen = Frozen {
        from: email.clone(),
        id: HEALTH_CHECK_ID.to_owned(),
        environment: HEALTH_CHECK_ID.to_owned(),
        sender: email,
        parts: vec![Part::Text(message)],
        ..Frozen::default()
    };
    serde_json::to_string(&frozen).unwrap_or_default()
}

/// Extracts the sender, recipients, subject and headers from a frozen body. The body may be truncated.
pub(super) fn summarize(body: &str) -> Vec<MailSummary> {
    let members = leading_members(body);
    let mut summary = summarize_members(&members);
    if members.get("headers").is_none() {
        summary.headers = written_headers(&members).unwrap_or_default();
    }
    vec![summary]
}

/// Reads the custom headers from the MIME text, where they may be encoded. Some frozen bodies have no `headers`
/// member.
fn written_headers(members: &Json) -> Option<Vec<(String, String)>> {
    // Custom headers are written between `Subject` and `MIME-Version`. The skipped line is the subject's value.
    let start = members.pointer("/parts/0/text")?.as_str()?;
    let (head, _) = start.split_once("\r\nMIME-Version:")?;
    let unfolded = head.split_once("\r\nSubject:")?.1.replace("\r\n ", " ");
    let headers = unfolded.lines().skip(1).filter_map(|line| line.split_once(": "));
    Some(
        headers
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect(),
    )
}

impl<'a> Mime<'a> {
    /// Parses a frozen body and turns its parts into the segments to send. Returns `None` unless [`encode`] wrote it.
    ///
    /// - A text part stays as it is.
    /// - A file with metadata gets new headers, which replace the text part before it.
    /// - Any other stored file is encoded as base64 while it is sent.
    /// - Any other inline file is base64 already, and only needs line breaks.
    pub(super) fn of(body: Assembled<'a>) -> Option<Self> {
        // Both lists follow the order of the parts: `stored_files` has the bytes of each stored file, and
        // `file_metadata` has an entry for each file, stored or inline.
        let (json, stored_files) = body.apart();
        let mut frozen: Frozen = serde_json::from_str(json).ok()?;
        let mut stored_files = stored_files.iter();
        let mut file_metadata = frozen.file_metadata.iter();
        let mut segments = Vec::new();
        for part in core::mem::take(&mut frozen.parts) {
            let content = match part {
                Part::Text(text) => {
                    segments.push(Segment::Text(text));
                    continue;
                }
                Part::File(content) => content,
            };
            let is_stored = content.starts_with('\0');
            let stored_bytes = if is_stored {
                Some(Cow::Borrowed(stored_files.next()?))
            } else {
                None
            };
            if let Some(metadata) = file_metadata.next().and_then(Option::as_ref) {
                let bytes = stored_bytes.or_else(|| from_base64(&content).map(Cow::Owned))?;
                // Drop the file's frozen headers. `to_segments` writes new ones, followed by the content.
                segments.pop();
                segments.extend(metadata.to_segments(bytes));
            } else if let Some(bytes) = stored_bytes {
                segments.push(Segment::Base64(bytes));
            } else {
                segments.push(Segment::Text(file::wrap_base64(&content)));
            }
        }
        // Merge adjacent text segments, because each segment costs a write to the socket. Returning true removes
        // `next`, whose text is then in `last`.
        segments.dedup_by(|next, last| {
            let (Segment::Text(next), Segment::Text(last)) = (next, last) else {
                return false;
            };
            last.push_str(next);
            true
        });
        Some(Self { frozen, segments })
    }

    /// Generates the message lazily in chunks. Each begins at the start of a line or with a line break, and never with
    /// a dot, so SMTP can escape dots chunk by chunk.
    pub(super) fn pieces(&self) -> impl Iterator<Item = String> + use<'a> {
        self.segments.clone().into_iter().flat_map(Segment::pieces)
    }
}
