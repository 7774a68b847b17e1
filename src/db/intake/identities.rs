//! Builds a short JSON form of the requested mails (intents), for the statements that find and count duplicates
//! and that reuse one-time codes.
//!
//! SQLite parses a whole list item for each member that it reads, so only the inserting statement gets the full form.

use libsql::Value;
use serde::Serialize;

use super::record::{NewIntent, NewKey};
use crate::db::query::json;
use crate::mail::status::Status;

/// Members of [`NewIntent`]. One that is left out reads as NULL.
#[derive(Serialize)]
struct IntentSummary<'a> {
    id: &'a str,
    /// The hashes of the app's idempotency key. If one is already stored, the mail exists.
    keys: &'a [NewKey],
    family: &'a str,
    app: Option<&'a str>,
    status: Status,
    /// The version of the encoding with which recipient and content were hashed.
    fingerprint_version: u32,
    /// How many exact copies of this intent follow in the request.
    copies: u32,
    /// Whether an earlier intent of the request has the same key, but another recipient or content.
    contradicts: bool,
    #[serde(flatten)]
    send: Option<WithSendId<'a>>,
    #[serde(flatten)]
    secret: Option<WithSecret<'a>>,
    #[serde(flatten)]
    shadowed: Option<SuppressionInputs<'a>>,
}

/// Lets the counters show whether a mail in shadow mode (recorded but never sent) would have been suppressed.
#[derive(Serialize)]
struct SuppressionInputs<'a> {
    to_hashes: &'a [String],
    /// Whether recipients request this kind of mail themselves, as with a password reset.
    requested: bool,
}

/// Present if the app gave the intent an `id`, which merges it with a waiting mail that has the same one.
#[derive(Serialize)]
struct WithSendId<'a> {
    /// The hash of that `id`.
    send_id: &'a str,
    /// When the job that runs every minute will queue the mail, should it still be waiting then (Unix ms).
    relay_at: Option<i64>,
}

/// Present if the mail can contain a one-time code or link.
#[derive(Serialize)]
struct WithSecret<'a> {
    /// The hashes by which a corrected version of the mail finds this code or link, in order to repeat it.
    secret_lookup_keys: &'a [String],
    recipient_hash: &'a str,
    /// The mail's one-time codes and links, as JSON.
    secret: Option<&'a str>,
}

/// The argument `:intents` of an intake's statements.
pub(super) fn identities(intents: &[NewIntent]) -> Value {
    let list = intents.iter().map(|intent| IntentSummary {
        id: &intent.id,
        keys: &intent.keys,
        family: &intent.family,
        app: intent.app.as_deref(),
        status: intent.status,
        fingerprint_version: intent.fingerprint_version,
        copies: intent.copies,
        contradicts: intent.contradicts,
        send: intent.send_id.as_deref().map(|send_id| WithSendId {
            send_id,
            relay_at: intent.relay_at,
        }),
        secret: (!intent.secret_lookup_keys.is_empty()).then(|| WithSecret {
            secret_lookup_keys: &intent.secret_lookup_keys,
            recipient_hash: &intent.recipient_hash,
            secret: intent.secret_content.as_deref(),
        }),
        shadowed: (intent.status == Status::Shadowed).then(|| SuppressionInputs {
            to_hashes: &intent.to_hashes,
            requested: intent.requested,
        }),
    });
    json(&list.collect::<Vec<_>>())
}
