//! A whole message in MIME, frozen with its envelope, for the providers that take one.
//!
//! The frozen body is JSON. Its `parts` alternate between MIME text and the base64 of a file, so that a stored file can be a reference
//! as in any other request. The files are broken into lines only when the message is sent.

mod write;

use serde::{Deserialize, Serialize};

use super::outline::Outline;
use super::summary::{MailSummary, leading_members, of_members};
use crate::mail::codes::FieldCode;
use crate::mail::message::attachment::{Bytes, DATABASE_BYTES_MAX, base64_len, total_bytes};
use crate::mail::message::recipients::Role;
use crate::mail::problem::{Fault, FieldError, Pointer};
use crate::mail::proof::frozen::Assembled;
use crate::ports::MailAnswer;
use crate::render::Message;
use crate::render::message::REQUEST_BYTES_MAX;

/// Digits in a line of base64 (RFC 2045, section 6.8).
const LINE_DIGITS: usize = 76;
/// Bytes of a frozen body beside its parts and files, as a rule: envelope and headers.
const FRAME_BYTES: usize = 64 * 1024;

const TOO_LARGE: Fault = Fault::new(
    FieldCode::NotCarried,
    "Send less text: the provider of this family takes 4.7 MB for the encoded parts and the files up to 2 MiB together.",
);

/// The frozen body, in the order in which its members are written. It has no `Debug`, because it is personal data.
#[derive(Serialize, Deserialize)]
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
    parts: Vec<Part>,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Part {
    Text(String),
    /// Base64, or the reference to a stored file.
    File(String),
}

/// A frozen message with its stored files, ready to be sent.
#[allow(missing_debug_implementations, reason = "it is personal data")]
pub struct Mime<'a> {
    pub(super) frozen: Frozen,
    files: &'a [Bytes],
}

/// The body that is frozen for a message.
pub(super) fn encode(message: &Message<'_>) -> serde_json::Result<String> {
    let emails = |role| message.recipients.of(role).map(|one| one.email.clone()).collect();
    serde_json::to_string(&Frozen {
        from: write::mailbox(&message.from).email,
        to: emails(Role::To),
        cc: emails(Role::Cc),
        bcc: emails(Role::Bcc),
        subject: message.subject.to_string(),
        id: message.outbox_id.to_owned(),
        environment: message.environment.to_owned(),
        sender: write::sender(&message.from),
        parts: write::parts(message),
    })
}

/// The first field with which a mail could not be frozen or sent.
pub(super) fn cannot_carry(mail: &Outline<'_>) -> Option<FieldError> {
    // The shorter of base64 and quoted-printable, with line breaks and the escapes of JSON.
    let encoded = |text: &str| {
        let escaped = text
            .bytes()
            .filter(|byte| !byte.is_ascii() || b"=\n\"\\".contains(byte))
            .count();
        let bytes = text
            .len()
            .saturating_add(escaped.saturating_mul(2))
            .min(base64_len(text.len()));
        bytes.saturating_add(bytes / 14)
    };
    // Larger files are in the store.
    let files = Some(total_bytes(mail.attachments)).filter(|bytes| *bytes <= DATABASE_BYTES_MAX);
    let bytes: usize = mail
        .parts
        .into_iter()
        .flatten()
        .map(encoded)
        .chain(files.map(base64_len))
        .sum();
    let is_too_large = bytes > REQUEST_BYTES_MAX - FRAME_BYTES;
    mail.file_to_fetch()
        .or_else(|| is_too_large.then(|| TOO_LARGE.at(&Pointer::default().field("content"))))
}

/// Whether an answer quotes the sender of this frozen body. SES has one error for a sender and for recipients that are not verified.
pub(super) fn names_sender(answer: &MailAnswer, body: &str) -> bool {
    let (MailAnswer::Response { body: Some(said), .. }, Some(from)) = (answer, of_members(&leading_members(body)).from)
    else {
        return false;
    };
    let said = String::from_utf8_lossy(said)
        .replace("\\u003c", " ")
        .replace("\\u003e", " ");
    said.split([' ', ',', '<', '>', '"'])
        .any(|word| word.eq_ignore_ascii_case(&from))
}

/// Reads a frozen body back, which may be cut off.
pub(super) fn summarize(body: &str) -> Vec<MailSummary> {
    vec![of_members(&leading_members(body))]
}

impl<'a> Mime<'a> {
    /// `None` unless [`encode`] has written the body.
    pub(super) fn of(body: Assembled<'a>) -> Option<Self> {
        let (text, files) = body.apart();
        let frozen = serde_json::from_str(text).ok()?;
        Some(Self { frozen, files })
    }

    /// The message in pieces, each made when it is asked for. Each begins at the start of a line, or with a line break.
    pub(super) fn pieces(&self) -> impl Iterator<Item = String> + use<'a> {
        let mut files = self.files.iter();
        let each = self
            .frozen
            .parts
            .iter()
            .map(|part| -> Box<dyn Iterator<Item = String> + 'a> {
                match part {
                    Part::Text(text) => Box::new(core::iter::once(text.clone())),
                    Part::File(reference) if reference.starts_with('\0') => {
                        let base64 = files.next().into_iter().flat_map(Bytes::base64_pieces);
                        Box::new(base64.map(|piece| in_lines(&piece)))
                    }
                    Part::File(base64) => Box::new(core::iter::once(in_lines(base64))),
                }
            });
        Vec::from_iter(each).into_iter().flatten()
    }
}

fn in_lines(base64: &str) -> String {
    let lines = base64.as_bytes().chunks(LINE_DIGITS);
    let lines = lines.map(|line| str::from_utf8(line).unwrap_or_default());
    lines.flat_map(|line| [line, "\r\n"]).collect()
}
