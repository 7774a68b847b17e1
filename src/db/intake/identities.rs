//! Summarises the intents of one API request as a JSON list for SQL statements.
//!
//! Only the statement that inserts the mails needs them in full. Those that find duplicates, update counters or reuse
//! one-time codes need little more than what identifies each mail. They get this summary, because SQLite parses a whole
//! list item for each member that it reads.

use libsql::Value;
use serde::Serialize;

use super::changes::Commit;
use super::record::{NewIntent, NewKey};
use crate::db::query::json;
use crate::mail::status::Status;

/// Some members of a [`NewIntent`]. The groups at the end are written only for the mails that need them, and
/// otherwise read as NULL in SQL.
#[derive(Serialize)]
struct IntentSummary<'a> {
    id: &'a str,
    /// The hashes of the app's idempotency key. If one is already stored, the mail exists.
    keys: &'a [NewKey],
    spellings: &'a [String],
    /// Its family.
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
    commit: Option<&'a Commit>,
    #[serde(flatten)]
    send: Option<WithSendId<'a>>,
    #[serde(flatten)]
    secret: Option<WithSecret<'a>>,
    #[serde(flatten)]
    shadowed: Option<SuppressionInputs<'a>>,
}

/// Present if the mail is in shadow mode: recorded but never sent. The counters still show whether it would have been
/// suppressed, that is, withheld because its recipients are blocked.
#[derive(Serialize)]
struct SuppressionInputs<'a> {
    to_hashes: &'a [String],
    /// Whether recipients request this kind of mail themselves, as with a password reset. Some blocks let that through.
    requested: bool,
    with_link: &'a [&'static str],
}

/// Present if the app gave the intent an `id` of its own. While a mail with that `id` waits, no second one is created.
#[derive(Serialize)]
struct WithSendId<'a> {
    /// The hash of that `id`.
    send_id: &'a str,
    /// When the job that runs every minute will queue the mail, should it still be waiting then (Unix ms).
    relay_at: Option<i64>,
    /// It is stored with the key if the intent is merged.
    fingerprint: &'a str,
    skips_insert: bool,
}

/// Present if the mail can contain a one-time code or link.
#[derive(Serialize)]
struct WithSecret<'a> {
    /// The hashes by which a corrected version of the mail finds this code or link, in order to repeat it.
    secret_lookup_keys: &'a [String],
    /// The hashes by which this mail finds an earlier version's, if it has none of its own.
    inherits_from: &'a [String],
    recipient_hash: &'a str,
    /// The mail's one-time codes and links, as JSON.
    secret: Option<&'a str>,
}

/// Returns the list of summaries, which the statements receive as `:intents`.
pub(super) fn identities(intents: &[NewIntent]) -> Value {
    let list = intents.iter().map(|intent| IntentSummary {
        id: &intent.id,
        keys: &intent.keys,
        spellings: &intent.spellings,
        family: &intent.family,
        app: intent.app.as_deref(),
        status: intent.status,
        fingerprint_version: intent.compared_version(),
        copies: intent.copies,
        contradicts: intent.contradicts,
        commit: intent.commit.as_ref(),
        send: intent.send_id.as_deref().map(|send_id| WithSendId {
            send_id,
            relay_at: intent.relay_at,
            fingerprint: &intent.fingerprint,
            skips_insert: intent.skips_insert,
        }),
        secret: (!intent.secret_lookup_keys.is_empty()).then(|| WithSecret {
            secret_lookup_keys: &intent.secret_lookup_keys,
            inherits_from: &intent.inherits_from,
            recipient_hash: &intent.recipient_hash,
            secret: intent.secret_content.as_deref(),
        }),
        shadowed: (intent.status == Status::Shadowed).then(|| SuppressionInputs {
            to_hashes: &intent.to_hashes,
            requested: intent.requested,
            with_link: &intent.with_link,
        }),
    });
    json(&list.collect::<Vec<_>>())
}
