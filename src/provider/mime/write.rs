//! Lays a message out in MIME, with nothing from a clock or from chance. `mail-builder` encodes its texts.

use std::borrow::Cow;

use mail_builder::headers::date::Date;
use mail_builder::mime::MimePart;
use sha2::{Digest as _, Sha256};

use super::Part;
use super::file::Label;
use super::header::{self, folded};
use crate::mail::message::address::{self, Address};
use crate::mail::message::attachment::Attachment;
use crate::mail::message::recipients::Role;
use crate::render::{Message, inline};

/// The message as texts with each file's base64 between them, and the files' labels in the same order.
pub(super) fn parts(message: &Message<'_>) -> (Vec<Part>, Vec<Option<Label>>) {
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
        // As headers, the recipient could read them.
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
    let mut head = folded("Date", &Date::new(date.get() / 1_000).to_rfc822());
    for (name, list) in lists.into_iter().filter(|(_, list)| !list.is_empty()) {
        let list = Vec::from_iter(list.iter().map(|one| header::mailbox(name, one)));
        head += &folded(name, &list.join(", "));
    }
    head += &header::given("Subject", subject);
    head.extend(message_id.as_deref().map(|id| folded("Message-ID", id)));
    head.extend(headers.iter().map(|(name, value)| header::given(name, value)));
    head += "MIME-Version: 1.0\r\n";

    // No text and no attached mail can contain its own hash, so none ends a part.
    let texts = [html.as_deref(), text.as_deref(), Some(*outbox_id)];
    let hash = texts.into_iter().flatten().fold(Sha256::new(), Sha256::chain_update);
    let label = |file, is_shown| Some(Label::of(file, is_shown)).filter(Label::needs_bytes);
    let contents = attachments
        .iter()
        .filter_map(|file| label(file, false).and_then(|_| file.content.base64()));
    let hash = contents.fold(hash, Sha256::chain_update).finalize();
    let mark = hex::encode(hash.first_chunk::<16>().unwrap_or(&[0; 16]));

    let files = inline::with_shown(html.as_deref(), attachments);
    let (shown, attached): (Vec<_>, Vec<_>) = files.partition(|(_, is_shown)| *is_shown);
    let with = |first, files: &[_]| {
        core::iter::once(first)
            .chain(files.iter().copied().map(file_part))
            .collect()
    };
    let plain = text.as_deref().map(|text| text_part("text/plain", text));
    let rich = html
        .as_deref()
        .map(|html| multipart("related", &mark, with(text_part("text/html", html), &shown)));
    let content = multipart("alternative", &mark, plain.into_iter().chain(rich).collect());
    let mut parts = vec![Part::Text(head)];
    parts.extend(multipart("mixed", &mark, with(content, &attached)));
    (
        parts,
        shown
            .iter()
            .chain(&attached)
            .map(|(file, is_shown)| label(file, *is_shown))
            .collect(),
    )
}

/// A mailbox that has been checked before.
pub(super) fn mailbox(text: &str) -> Address {
    address::parse(text).unwrap_or_else(|_| Address {
        email: text.to_owned(),
        name: None,
    })
}

/// A mailbox as its header has it, unfolded.
pub(super) fn sender(text: &str) -> String {
    match mailbox(text) {
        Address { email, name: None } => email,
        named => header::mailbox("From", &named),
    }
}

/// An only child stands for itself.
fn multipart(kind: &str, mark: &str, mut children: Vec<Vec<Part>>) -> Vec<Part> {
    if children.len() < 2 {
        return children.pop().unwrap_or_default();
    }
    // RFC 2387, section 3.1.
    let root = if kind == "related" { "; type=\"text/html\"" } else { "" };
    let content_type = format!("multipart/{kind}{root}; boundary=\"{kind}_{mark}\"");
    let mut parts = vec![Part::Text(folded("Content-Type", &content_type))];
    for child in children {
        parts.push(Part::Text(format!("\r\n--{kind}_{mark}\r\n")));
        parts.extend(child);
    }
    parts.push(Part::Text(format!("\r\n--{kind}_{mark}--\r\n")));
    parts
}

/// A carriage return by itself becomes a line break, because servers refuse it or take it for one.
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

fn file_part((file, is_shown): (&Attachment, bool)) -> Vec<Part> {
    // Outlook takes any part with an id for inline, and does not list it.
    let id = inline::id_of(file).filter(|_| is_shown);
    vec![
        Part::Text(
            id.map(|id| folded("Content-ID", &format!("<{id}>")))
                .unwrap_or_default(),
        ),
        Part::Text(Label::of(file, is_shown).head(&[])),
        Part::File(file.content.base64().unwrap_or_default()),
    ]
}
