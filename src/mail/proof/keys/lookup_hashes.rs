//! Computes the HMACs by which three things are looked up: all revisions of one mail, a waiting mail by the `id` that
//! its app gave it, and an invitation.
//!
//! `Parts` feeds a label and length-prefixed values into an HMAC-SHA256. A *family* is a kind of mail.

use super::{KeyRing, Parts, Secret};
use crate::mail::message::address::Address;
use crate::mail::proof::identity::Identity;

const KEY_FIELDS_LABEL: &str = "sealpost/fact/tuple/1";
const IDEMPOTENCY_KEY_LABEL: &str = "sealpost/fact/caller/1";
const SEND_ID_LABEL: &str = "sealpost/send-id/1";
const INVITATION_LABEL: &str = "sealpost/invitation/1";

/// The length of an invitation's id in hexadecimal digits: 128 bits, unguessable yet short enough for a link.
const INVITATION_DIGITS: usize = 32;

/// Hashes a mail's deduplication key (`identity`) without its revision, under every active secret. Each result
/// has 64 hexadecimal digits.
///
/// An app raises the *revision* to send a mail again under the same key. All revisions share these hashes, so a later
/// one can find and reuse the one-time codes of an earlier one.
pub fn revisionless_keys(ring: &KeyRing, family: &str, identity: &Identity) -> Vec<String> {
    let label = match identity {
        Identity::Tuple(_) => KEY_FIELDS_LABEL,
        Identity::Caller(_) => IDEMPOTENCY_KEY_LABEL,
    };
    let hash = |secret, identity| {
        let mut parts = Parts::new(secret, label, &[family]);
        parts.identity(identity);
        parts.finish()
    };
    // Hash the normalised key (trimmed, Unicode NFC), and also the original spelling if it differs.
    let spellings = identity.spellings();
    ring.accepted()
        .flat_map(|secret| spellings.iter().map(move |identity| hash(secret, identity)))
        .collect()
}

/// Hashes a request's `id`, which collapses several requests into one waiting mail, to 64 hexadecimal digits.
///
/// While a mail with this hash waits, another request with the same `id` records nothing. `secret` is the setting
/// `RECIPIENT_SECRET`, which is never rotated, so every deployed version computes the same value.
pub fn send_id_hash(secret: &Secret, family: &str, id: &str) -> String {
    Parts::new(secret, SEND_ID_LABEL, &[family, id]).finish()
}

/// Derives the id of one person's invitation to one programme, so that a repeated invitation has the same id. The id in
/// the link grants access, so it depends on the secret.
pub fn invitation_id(secret: &Secret, programme_id: &str, address: &Address) -> String {
    let mut id = Parts::new(secret, INVITATION_LABEL, &[programme_id, &address.lowercase()]).finish();
    id.truncate(INVITATION_DIGITS);
    id
}
