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
/// The second list has an entry for each file. It is `Some` for text files and attached mails, whose headers depend on
/// their bytes and are rewritten at send time.
pub(super) fn parts(message: &Message<'_>) -> (Vec<Part>, Vec<Option<FileMetadata>>) {
    let Message {
        from,
        recipients,
        reply_to,
        subject,
        html,
        text,
        headers,
        message_id,
        outbox_id,
        attachments,
        date,
        // Tags could only be sent as headers, which the recipient can read.
        tags: _,
        environment: _,
    } = message;
    let of_role = |role| recipients.of(role).cloned().collect();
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
    head += "MIME-Version: 1.0\r\n";

    // The multipart boundary is a hash of the content. No content can contain its own hash, so it cannot end a part
    // early.
    let texts = [html.as_deref(), text.as_deref(), Some(*outbox_id)];
    let hash = texts.into_iter().flatten().fold(Sha256::new(), Sha256::chain_update);
    let send_time_metadata = |file, is_shown| Some(FileMetadata::of(file, is_shown)).filter(FileMetadata::needs_bytes);
    // An attached mail may be sent unencoded, so it is hashed too. Whether a file is inline (`false`) is irrelevant
    // here.
    let contents = attachments
        .iter()
        .filter_map(|file| send_time_metadata(file, false).and_then(|_| file.content.base64()));
    let hash = contents.fold(hash, Sha256::chain_update).finalize();
    let boundary = hex::encode(hash.first_chunk::<16>().unwrap_or(&[0; 16]));

    // A file is "shown" if the HTML embeds it through a `cid:` link.
    let files = inline::with_shown(html.as_deref(), attachments);
    let (shown, attached): (Vec<_>, Vec<_>) = files.partition(|(_, is_shown)| *is_shown);
    let followed_by_files = |first, files: &[_]| {
        core::iter::once(first)
            .chain(files.iter().copied().map(file_part))
            .collect()
    };
    let plain_part = text.as_deref().map(|text| text_part("text/plain", text));
    let html_part = html.as_deref().map(|html| {
        multipart(
            "related",
            &boundary,
            followed_by_files(text_part("text/html", html), &shown),
        )
    });
    let content = multipart(
        "alternative",
        &boundary,
        plain_part.into_iter().chain(html_part).collect(),
    );
    let mut parts = vec![Part::Text(head)];
    parts.extend(multipart("mixed", &boundary, followed_by_files(content, &attached)));
    (
        parts,
        shown
            .iter()
            .chain(&attached)
            .map(|(file, is_shown)| send_time_metadata(file, *is_shown))
            .collect(),
    )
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
    let id = inline::id_of(file).filter(|_| is_shown);
    vec![
        Part::Text(
            id.map(|id| fold_header("Content-ID", &format!("<{id}>")))
                .unwrap_or_default(),
        ),
        // The empty list means that no parameters have been detected from the file's bytes yet.
        Part::Text(FileMetadata::of(file, is_shown).head(&[])),
        Part::File(file.content.base64().unwrap_or_default()),
    ]
}
