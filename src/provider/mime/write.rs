//! Builds a message's MIME structure for SES and SMTP. It uses no clock or randomness, so the same mail always gives
//! the same bytes. The crate `mail-builder` encodes the text parts.
//!
//! The full nesting is `mixed(alternative(text, related(html, embedded files)), other files)`.

use std::borrow::Cow;

use mail_builder::headers::date::Date;
use mail_builder::mime::MimePart;
use sha2::{Digest as _, Sha256};

use super::Part;
use super::file::FileMetadata;
use super::header::{self, fold_header};
use crate::mail::message::address::{self, Address};
use crate::mail::message::attachment::Attachment;
use crate::mail::message::recipients::Role;
use crate::render::{Message, inline};

/// Returns the message as a sequence of parts, each either MIME text or a file's base64.
///
/// The second list has an entry for each file, in the order of the parts. It is `Some` for text files and attached
/// mails, whose headers depend on their bytes. These get valid default headers here, which are rewritten at send time.
pub(super) fn parts(message: &Message<'_>) -> (Vec<Part>, Vec<Option<FileMetadata>>) {
    let boundary = boundary(message);
    // A file is "shown" if the HTML embeds it through a `cid:` link.
    let files = inline::with_shown(message.html.as_deref(), message.attachments);
    let (shown, attached): (Vec<_>, Vec<_>) = files.partition(|(_, is_shown)| *is_shown);

    let mut alternatives = Vec::new();
    if let Some(text) = &message.text {
        alternatives.push(text_part("text/plain", text));
    }
    if let Some(html) = &message.html {
        let mut related = vec![text_part("text/html", html)];
        related.extend(shown.iter().copied().map(file_part));
        alternatives.push(multipart("related", &boundary, related));
    }
    let mut mixed = vec![multipart("alternative", &boundary, alternatives)];
    mixed.extend(attached.iter().copied().map(file_part));
    let mut parts = vec![Part::Text(message_headers(message))];
    parts.extend(multipart("mixed", &boundary, mixed));

    let file_metadata = shown
        .into_iter()
        .chain(attached)
        .map(|(file, is_shown)| Some(FileMetadata::new(file, is_shown)).filter(FileMetadata::needs_bytes));
    (parts, file_metadata.collect())
}

/// Writes the headers from `Date` to `MIME-Version`.
fn message_headers(message: &Message<'_>) -> String {
    let Message {
        from,
        recipients,
        reply_to,
        subject,
        headers,
        message_id,
        date,
        // These make up the body and its multipart boundary.
        html: _,
        text: _,
        outbox_id: _,
        attachments: _,
        // Tags could only be sent as headers, which the recipient can read.
        tags: _,
        environment: _,
    } = message;
    let of_role = |role| recipients.of(role).cloned().collect();
    // There is no `Bcc` header, because it would reveal those recipients to the others.
    let lists = [
        ("From", vec![mailbox(from)]),
        ("To", of_role(Role::To)),
        ("Cc", of_role(Role::Cc)),
        ("Reply-To", reply_to.iter().map(|text| mailbox(text)).collect()),
    ];
    let mut head = fold_header("Date", &Date::new(date.get() / 1_000).to_rfc822());
    for (name, list) in lists.into_iter().filter(|(_, list)| !list.is_empty()) {
        let list = Vec::from_iter(list.iter().map(|entry| header::mailbox(name, entry)));
        head += &fold_header(name, &list.join(", "));
    }
    head += &header::encode_header("Subject", subject);
    head.extend(message_id.as_deref().map(|id| fold_header("Message-ID", id)));
    head.extend(headers.iter().map(|(name, value)| header::encode_header(name, value)));
    head + "MIME-Version: 1.0\r\n"
}

/// The multipart boundary is a hash of the content. No content can contain its own hash, so it cannot end a part early.
fn boundary(message: &Message<'_>) -> String {
    let texts = [
        message.html.as_deref(),
        message.text.as_deref(),
        Some(message.outbox_id),
    ];
    let mut hash = texts.into_iter().flatten().fold(Sha256::new(), Sha256::chain_update);
    for file in message.attachments {
        // An attached mail may be sent unencoded, so it is hashed too. Whether it is inline (`false`) is irrelevant.
        if FileMetadata::new(file, false).needs_bytes() {
            hash.update(file.content.base64().unwrap_or_default());
        }
    }
    hex::encode(hash.finalize().first_chunk::<16>().unwrap_or(&[0; 16]))
}

/// Parses a mailbox that has already been validated.
pub(super) fn mailbox(text: &str) -> Address {
    address::parse(text).unwrap_or_else(|_| Address {
        email: text.to_owned(),
        name: None,
    })
}

/// Returns the encoded value of the `From` header, on one line.
pub(super) fn sender(text: &str) -> String {
    match mailbox(text) {
        Address { email, name: None } => email,
        named => header::mailbox("From", &named),
    }
}

/// Wraps the children in a `multipart/{kind}` container. A single child is returned without a container.
fn multipart(kind: &str, boundary: &str, mut children: Vec<Vec<Part>>) -> Vec<Part> {
    if children.len() < 2 {
        return children.pop().unwrap_or_default();
    }
    // `multipart/related` must name the type of its main part (RFC 2387, section 3.1).
    let root = if kind == "related" { "; type=\"text/html\"" } else { "" };
    let content_type = format!("multipart/{kind}{root}; boundary=\"{kind}_{boundary}\"");
    let mut parts = vec![Part::Text(fold_header("Content-Type", &content_type))];
    for child in children {
        parts.push(Part::Text(format!("\r\n--{kind}_{boundary}\r\n")));
        parts.extend(child);
    }
    parts.push(Part::Text(format!("\r\n--{kind}_{boundary}--\r\n")));
    parts
}

/// Encodes a text part. A bare carriage return becomes a line break, because servers reject it or treat it as one.
fn text_part(content_type: &'static str, text: &str) -> Vec<Part> {
    let text = if text.contains('\r') {
        Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"))
    } else {
        Cow::Borrowed(text)
    };
    let mut bytes = Vec::new();
    MimePart::new(content_type, text).write_part(&mut bytes);
    vec![Part::Text(String::from_utf8_lossy(&bytes).into_owned())]
}

/// Returns a file's `Content-ID` header (or an empty text), its other headers, and its content.
fn file_part((file, is_shown): (&Attachment, bool)) -> Vec<Part> {
    // Outlook treats any part with a `Content-ID` as inline, and hides it from the list of attachments.
    let id_header = match inline::id_of(file) {
        Some(id) if is_shown => fold_header("Content-ID", &format!("<{id}>")),
        _ => String::new(),
    };
    vec![
        Part::Text(id_header),
        // The empty list means that no parameters have been detected from the file's bytes yet.
        Part::Text(FileMetadata::new(file, is_shown).base64_headers(&[])),
        Part::File(file.content.base64().unwrap_or_default()),
    ]
}
