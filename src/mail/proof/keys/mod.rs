//! Computes the keyed hashes that are stored for an intent:
//!
//! - The *business key* identifies the mail, so that a repeated request sends nothing new.
//! - The *fingerprint* covers the content. A known key with a different fingerprint is a conflict.
//! - The *recipient hash* finds a person's mails and suppressions without storing the address.
//!
//! Further hashes find all revisions of one mail, a waiting mail by the `id` that its app gave it, and an invitation.
//!
//! Each is an HMAC-SHA256 over a label and a sequence of values, which `Parts` encodes.

mod secrets;

pub use secrets::{KeyRing, SECRET_BYTES_MAX, SECRET_BYTES_MIN, SECRET_ID_BYTES_MAX, SECRETS_MAX, Secret, SecretError};

use super::canonical::canonical;
use super::identity::Identity;
use super::parts::Parts;
use crate::mail::intent::Intent;
use crate::mail::message::address::Address;
use crate::mail::message::attachment::{Attachment, DATABASE_BYTES_MAX, FileContent};
use crate::mail::message::content::{Body, MailContent};
use crate::mail::time::Millis;

/// The version of the fingerprint's encoding. A stored mail of version 1 has [`fingerprint_without_codes`].
pub const FINGERPRINT_VERSION: u32 = 2;

const TUPLE_LABEL: &str = "sealpost/key/tuple/1";
const CALLER_LABEL: &str = "sealpost/key/caller/1";
const FINGERPRINT_LABEL: &str = "sealpost/fingerprint/1";
const RECIPIENT_LABEL: &str = "sealpost/recipient/1";
const DOMAIN_LABEL: &str = "sealpost/domain/1";
const REVISIONLESS_TUPLE_LABEL: &str = "sealpost/fact/tuple/1";
const REVISIONLESS_CALLER_LABEL: &str = "sealpost/fact/caller/1";
const CODES_LABEL: &str = "sealpost/fingerprint/2";
const SEND_ID_LABEL: &str = "sealpost/send-id/1";
const INVITATION_LABEL: &str = "sealpost/invitation/1";
const REQUEST_LABEL: &str = "sealpost/change/1";
const TIMING_LABEL: &str = "sealpost/timing/1";
const SEALPOST_ID_LABEL: &str = "sealpost/table-mark/1";

/// The length of an invitation's id in hexadecimal digits: 128 bits, unguessable yet short enough for a link.
const INVITATION_DIGITS: usize = 32;

/// The length of a hash that is only compared with those of the same key.
const COMPARED_DIGITS: usize = 16;

/// Returns the business key of each of a key's spellings.
///
/// `family` is the namespace of the keys: the name of the kind of mail, or one that is private to an app.
pub fn business_keys(secret: &Secret, family: &str, spellings: &[Identity], revision: u32) -> Vec<String> {
    Vec::from_iter(
        spellings
            .iter()
            .map(|identity| business_key(secret, family, identity, revision)),
    )
}

/// Hashes one spelling of a mail's key to 64 hexadecimal digits.
///
/// An app raises `revision` to send another mail with the same identity. The identity is a tuple of fields such as
/// `orderId`, or the caller's free-form key. The two have different labels, so they never collide.
pub fn business_key(secret: &Secret, family: &str, identity: &Identity, revision: u32) -> String {
    let label = match identity {
        Identity::Tuple(_) => TUPLE_LABEL,
        Identity::Caller(_) => CALLER_LABEL,
    };
    let mut parts = Parts::new(secret, label, &[family]);
    parts.integer(i64::from(revision));
    parts.identity(identity);
    parts.finish()
}

/// Hashes an intent's recipients, content, one-time codes, tags, sending window and attachments to 64 hexadecimal
/// digits.
///
/// Two intents with the same key and different fingerprints conflict. The address is hashed in lower case.
pub fn fingerprint(secret: &Secret, intent: &Intent) -> String {
    with_codes(secret, intent, &fingerprint_without_codes(secret, intent))
}

/// Makes the [`fingerprint`] from [`fingerprint_without_codes`]. They are equal for an intent without any.
pub fn with_codes(secret: &Secret, intent: &Intent, without_codes: &str) -> String {
    match intent.content.secret_json() {
        Some(codes) if intent.emails_request_hash.is_none() => {
            Parts::new(secret, CODES_LABEL, &[without_codes, &codes]).finish()
        }
        _ => without_codes.to_owned(),
    }
}

/// The [`fingerprint`] that the intent would have without its field `secret`.
pub fn fingerprint_without_codes(secret: &Secret, intent: &Intent) -> String {
    if let Some(request) = &intent.emails_request_hash {
        return emails_fingerprint(secret, request);
    }
    // Every field is named, so that a new one fails to compile until it is hashed or ignored here.
    let MailContent {
        recipients,
        // The sender, reply addresses and headers.
        head,
        // The subject is hashed at the end, as part of `optional_members_json`.
        subject: _hashed_later,
        body,
        tags,
        // This is only their number. The files are hashed below.
        attachments: _,
        // A repeated request may differ in the following fields.
        tag_spelling: _,
        time_zone: _,
        locale: _,
        key: _,
        // The mail's one-time codes and links, not the HMAC secret. `fingerprint` adds them.
        secret: _,
    } = &intent.content;
    let first = recipients.first();
    let mut parts = Parts::new(secret, FINGERPRINT_LABEL, &[&first.lowercase()]);
    parts.optional_text(first.name.as_deref());
    // If the body has values that depend on the recipient, such as a local date, a substitute without them is hashed.
    let body = intent.fingerprint_body.as_ref().unwrap_or(body);
    parts.text(body.kind());
    let mut body = body.to_value(head);
    // A stored fingerprint may be of the same data without this list.
    if let Some(members) = body.as_object_mut() {
        members.remove(Body::UNREADABLE);
    }
    parts.text(&canonical(&body));
    parts.count(tags.len());
    for (name, value) in tags {
        parts.text(name);
        parts.text(value);
    }
    for time in [intent.not_before, intent.not_after] {
        match time {
            Some(time) => parts.integer(time.get()),
            None => parts.absent(),
        }
    }
    // The remaining parts are hashed only if present, so that stored fingerprints without them stay valid.
    if !intent.attachments.is_empty() {
        parts.text("attachments");
        parts.count(intent.attachments.len());
        for attachment in &intent.attachments {
            add_attachment(&mut parts, attachment);
        }
    }
    // The optional members, such as `cc` and `subject`, as canonical JSON. `absent` separates them from the parts
    // above.
    if let Some(optional_members_json) = &intent.optional_members_json {
        parts.absent();
        parts.text(optional_members_json);
    }
    parts.finish()
}

fn add_attachment(parts: &mut Parts, attachment: &Attachment) {
    let Attachment {
        file_name,
        content_type,
        content_id,
        content,
    } = attachment;
    parts.text(file_name);
    parts.optional_text(content_type.as_deref());
    match content {
        // A large file is represented by its SHA-256, which avoids encoding it as base64.
        FileContent::Bytes(bytes) if bytes.len() > DATABASE_BYTES_MAX => {
            parts.text(&format!("sha256 {}", bytes.sha256_hex()))
        }
        FileContent::Url(url) => parts.text(url),
        FileContent::Bytes(_) | FileContent::Stored(_) => parts.text(&content.base64().unwrap_or_default()),
    }
    if let Some(id) = content_id {
        // A count marks the id, so that it cannot be mistaken for the next file's name.
        parts.count(1);
        parts.text(id);
    }
}

/// The fingerprint of a mail submitted through the Resend-compatible API. `request` is the hash of the whole request.
pub fn emails_fingerprint(secret: &Secret, request: &str) -> String {
    Parts::new(secret, FINGERPRINT_LABEL, &[request]).finish()
}

/// Hashes a recipient to 64 hexadecimal digits. Suppressions are found by it, so its secret never changes.
pub fn recipient_hash(secret: &Secret, address: &Address) -> String {
    Parts::new(secret, RECIPIENT_LABEL, &[&address.lowercase()]).finish()
}

/// Hashes the recipient's domain to 64 hexadecimal digits, for the rate limit per domain. It uses the same secret as
/// the recipient hash.
pub fn domain_hash(secret: &Secret, address: &Address) -> String {
    // The domain of a parsed address is lower-case ASCII already; the last @ is the one before it.
    let domain = address.email.rsplit('@').next().unwrap_or_default();
    Parts::new(secret, DOMAIN_LABEL, &[&domain.to_ascii_lowercase()]).finish()
}

/// Hashes the text of a request to replace or cancel. `secret` is `RECIPIENT_SECRET`, which never changes.
pub fn request_hash(secret: &Secret, text: &str) -> String {
    let mut hash = Parts::new(secret, REQUEST_LABEL, &[text]).finish();
    hash.truncate(COMPARED_DIGITS);
    hash
}

/// Hashes what the [`fingerprint`] leaves out and a replacement must equal too: the language, the time zone, the end of
/// a delay, and the family's window. It is empty if the intent has none of them. `secret` is `RECIPIENT_SECRET`.
pub fn timing_hash(secret: &Secret, intent: &Intent, requested_at: Millis) -> String {
    let texts = [&intent.content.locale, &intent.content.time_zone];
    let times = [
        intent.delay.map(|delay| requested_at.plus(delay)),
        intent.window.opens.filter(|&at| Some(at) != intent.not_before),
        intent.window.closes.filter(|&at| Some(at) != intent.not_after),
    ];
    if texts.iter().all(|text| text.is_none()) && times.iter().all(Option::is_none) {
        return String::new();
    }
    let mut parts = Parts::new(secret, TIMING_LABEL, &[]);
    for text in texts {
        parts.optional_text(text.as_deref());
    }
    for time in times {
        parts.integer(time.unwrap_or_default().get());
    }
    let mut hash = parts.finish();
    hash.truncate(COMPARED_DIGITS);
    hash
}

/// Identifies this Sealpost in the mark of an app's outbox. `secret` is `RECIPIENT_SECRET`, which never changes.
pub fn sealpost_id(secret: &Secret) -> String {
    Parts::new(secret, SEALPOST_ID_LABEL, &[]).finish()
}

/// Returns the [`revisionless_key`] of each of a key's spellings, under every active secret.
pub fn revisionless_keys(ring: &KeyRing, family: &str, spellings: &[Identity]) -> Vec<String> {
    ring.accepted()
        .flat_map(|secret| {
            spellings
                .iter()
                .map(|identity| revisionless_key(secret, family, identity))
        })
        .collect()
}

/// Hashes a mail's deduplication key (`identity`) without its revision, to 64 hexadecimal digits.
///
/// An app raises the *revision* to send a mail again under the same key. All revisions share this hash, so a later one
/// can find and reuse the one-time codes of an earlier one.
pub fn revisionless_key(secret: &Secret, family: &str, identity: &Identity) -> String {
    let label = match identity {
        Identity::Tuple(_) => REVISIONLESS_TUPLE_LABEL,
        Identity::Caller(_) => REVISIONLESS_CALLER_LABEL,
    };
    let mut parts = Parts::new(secret, label, &[family]);
    parts.identity(identity);
    parts.finish()
}

/// Hashes a request's `id`, which merges several requests into one waiting mail, to 64 hexadecimal digits.
///
/// `people` are the sorted hashes of its recipients, so only mails to the same people merge. A stored hash may cover no
/// people. `secret` is the setting `RECIPIENT_SECRET`, which is never rotated, so every deployed version computes the
/// same value.
pub fn send_id_hash(secret: &Secret, family: &str, id: &str, people: &[String]) -> String {
    let mut parts = Parts::new(secret, SEND_ID_LABEL, &[family, id]);
    for person in people {
        parts.text(person);
    }
    parts.finish()
}

/// Derives the id of one person's invitation to one programme, so that a repeated invitation has the same id. The id in
/// the link grants access, so it depends on the secret.
pub fn invitation_id(secret: &Secret, programme_id: &str, address: &Address) -> String {
    let mut id = Parts::new(secret, INVITATION_LABEL, &[programme_id, &address.lowercase()]).finish();
    id.truncate(INVITATION_DIGITS);
    id
}

#[cfg(test)]
mod tests;
