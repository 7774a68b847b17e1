//! Lays a message out in MIME. `mail-builder` encodes and folds; here it gets nothing to take from a clock or from chance.

use std::borrow::Cow;

use mail_builder::headers::address::Address as Mailboxes;
use mail_builder::headers::content_type::ContentType;
use mail_builder::headers::date::Date;
use mail_builder::headers::raw::Raw;
use mail_builder::headers::text::Text;
use mail_builder::headers::{Header as _, HeaderType};
use mail_builder::mime::MimePart;
use sha2::{Digest as _, Sha256};

use super::Part;
use crate::mail::message::address::{self, Address};
use crate::mail::message::attachment::{Attachment, FileContent};
use crate::mail::message::recipients::Role;
use crate::provider::file_types::type_of;
use crate::render::Message;

/// Bytes of the longest word in a header that stays as it is. With the header's name it fits a line of 998.
const WORD_BYTES_MAX: usize = 930;

/// The message as texts, with each file's base64 between them.
pub(super) fn parts(message: &Message<'_>) -> Vec<Part> {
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
    // No text can contain its own hash, so none ends a part or stands for a file.
    let texts = [html.as_deref(), text.as_deref(), Some(*outbox_id)];
    let hash = texts.into_iter().flatten().fold(Sha256::new(), Sha256::chain_update);
    let mark = hex::encode(hash.finalize().first_chunk::<16>().unwrap_or(&[0; 16]));
    let placeholder = format!("\0{mark}");
    let joined = |kind: &str, mut parts: Vec<_>| match parts.pop() {
        Some(only) if parts.is_empty() => only,
        last => {
            parts.extend(last);
            let content_type = ContentType::new(format!("multipart/{kind}"));
            MimePart::new(content_type.attribute("boundary", format!("{kind}_{mark}")), parts)
        }
    };
    let (inline, attached): (Vec<_>, Vec<_>) = attachments
        .iter()
        .partition(|file| file.content_id.is_some() && html.is_some());
    let with = |first, files: &[&Attachment]| {
        let files = files.iter().map(|file| file_part(file, &placeholder));
        core::iter::once(first).chain(files).collect()
    };
    let plain = text.as_deref().map(|text| text_part("text/plain", text));
    let rich = html
        .as_deref()
        .map(|html| joined("related", with(text_part("text/html", html), &inline)));
    let content = joined("alternative", plain.into_iter().chain(rich).collect());
    let mut root = joined("mixed", with(content, &attached));

    let of_role = |role| recipients.of(role).cloned().collect();
    let lists = [
        ("From", vec![mailbox(from)]),
        ("To", of_role(Role::To)),
        ("Cc", of_role(Role::Cc)),
        ("Reply-To", reply_to.iter().map(|text| mailbox(text)).collect()),
    ];
    let mut head: Vec<(&str, HeaderType<'_>)> = vec![("Date", Date::new(date.get() / 1_000).into())];
    for (name, list) in lists.into_iter().filter(|(_, list)| !list.is_empty()) {
        let list = list.into_iter().map(|one| Mailboxes::new_address(one.name, one.email));
        head.push((name, Mailboxes::new_list(list.collect()).into()));
    }
    head.push(("Subject", value("", subject)));
    head.extend(message_id.as_deref().map(|id| ("Message-ID", Raw::new(id).into())));
    head.extend(headers.iter().map(|(name, text)| (*name, value(name, text))));
    head.push(("MIME-Version", Raw::new("1.0").into()));
    root.headers
        .splice(..0, head.into_iter().map(|(name, value)| (name.into(), value)));

    let mut bytes = Vec::new();
    root.write_part(&mut bytes);
    let mut files = inline.iter().chain(&attached);
    let whole = String::from_utf8_lossy(&bytes);
    let parts = whole.split(&placeholder).flat_map(|text| {
        let file = files.next().map(|file| file.content.base64().unwrap_or_default());
        core::iter::once(Part::Text(text.to_owned())).chain(file.map(Part::File))
    });
    parts.collect()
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
    let Address { email, name } = mailbox(text);
    if name.is_none() {
        return email;
    }
    let mut bytes = Vec::new();
    Mailboxes::new_address(name, email).write_header(&mut bytes, 0);
    String::from_utf8_lossy(&bytes).replace("\r\n", "")
}

/// A header's value. ASCII stays as it is wherever it can be folded, because ids and links must not become encoded words.
fn value<'a>(name: &str, text: &'a str) -> HeaderType<'a> {
    if text.is_ascii() && text.split(' ').all(|word| word.len() <= WORD_BYTES_MAX) {
        Raw::new(text).into()
    } else if text.is_ascii() && name.to_ascii_lowercase().starts_with("list-") {
        // Readers ignore spaces within a link (RFC 2369, section 2).
        let words = text.as_bytes().chunks(WORD_BYTES_MAX).map(String::from_utf8_lossy);
        Raw::new(Vec::from_iter(words).join(" ")).into()
    } else {
        Text::new(text).into()
    }
}

/// A carriage return by itself becomes a line break, because servers refuse it or take it for one.
fn text_part<'a>(content_type: &'static str, text: &'a str) -> MimePart<'a> {
    let text = if text.contains('\r') {
        Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"))
    } else {
        Cow::Borrowed(text)
    };
    MimePart::new(content_type, text)
}

fn file_part<'a>(file: &Attachment, placeholder: &str) -> MimePart<'a> {
    let given = type_of(file);
    let lower = given.to_ascii_lowercase();
    // A part in base64 cannot have parts.
    let media_type = if lower.starts_with("multipart/") {
        "application/octet-stream"
    } else {
        given
    };
    let mut content_type = ContentType::new(media_type.to_owned());
    if lower.starts_with("text/calendar") {
        // Mail programs offer to accept an invitation only if its type names the method.
        let further = [("charset", Some("utf-8".to_owned())), ("method", calendar_method(file))];
        for (name, value) in further.into_iter().filter(|(name, _)| !lower.contains(name)) {
            content_type
                .attributes
                .extend(value.map(|value| (name.into(), value.into())));
        }
    }
    let disposition = if file.content_id.is_some() {
        "inline"
    } else {
        "attachment"
    };
    let disposition = ContentType::new(disposition).attribute("filename", file.file_name.clone());
    let part = MimePart::new(content_type, placeholder.as_bytes().to_vec())
        .header("Content-Disposition", disposition)
        .transfer_encoding("base64");
    file.content_id.iter().fold(part, |part, id| part.cid(id.clone()))
}

/// The `METHOD` of a calendar whose bytes are at hand.
fn calendar_method(file: &Attachment) -> Option<String> {
    let FileContent::Bytes(bytes) = &file.content else {
        return None;
    };
    let start = String::from_utf8_lossy(bytes.pieces().next()?).to_ascii_uppercase();
    let method = start.lines().find_map(|line| line.strip_prefix("METHOD:"))?.trim();
    let is_word =
        (1..=WORD_BYTES_MAX / 10).contains(&method.len()) && method.bytes().all(|byte| byte.is_ascii_alphabetic());
    is_word.then(|| method.to_owned())
}
