//! Looks up whether a request's intents are already recorded under their deduplication keys.
//!
//! This is done when the request is about to be refused, because a repeated request must get its original response even
//! if the settings have changed since. By the argument `owners`, the SQL recognises the calling app's mails.

use serde::Serialize;

use super::changed::mark_contradicted;
use super::former::{lookup_json, owners};
use super::record::{EMAILS_KEY_LIFETIME, NewIntent, NewKey};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// An intent whose key belongs to a different mail.
#[derive_with(row)]
pub struct Conflicting {
    /// Its position in the request.
    pub position: usize,
    /// The first recipient of that other mail. `None` if it is an earlier intent of the request.
    pub recipient_hash: Option<String>,
    /// The cause of that mail's state, likewise.
    pub cause: Option<String>,
    /// Whether the app has replaced or canceled the key since it committed the intent's row.
    pub is_overtaken: bool,
}

/// Returns the positions of the intents that reuse a key for a different mail. It is called after recording has failed
/// for that reason, since the failed transaction does not name them. No undo sends those mails afterwards.
pub async fn conflicting_positions(
    database: &impl Database,
    intents: &[NewIntent],
    now: Millis,
) -> Result<Vec<Conflicting>, DatabaseError> {
    let statement = query!(
        "intake/fingerprint_conflicts",
        intents = lookup_json(intents),
        owners = owners(intents)
    );
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(mark_contradicted(intents, now));
    transaction.query(database, statement).await?.decode()
}

/// An intent that is recorded already.
#[derive_with(row)]
pub struct Known {
    /// Its position in the request.
    pub position: usize,
    /// Its mail's id.
    pub id: String,
    /// Whether the caller is requesting an identical mail.
    pub is_identical: bool,
    /// Whether the caller recorded the mail.
    pub is_own: bool,
}

/// Returns the intents that are recorded already. The intake asks only if the current settings refuse some.
pub async fn known(database: &impl Database, intents: &[NewIntent]) -> Result<Vec<Known>, DatabaseError> {
    let statement = query!("intake/known", intents = lookup_json(intents), owners = owners(intents));
    read_all(database, statement).await
}

/// The most hashes in one statement. Each takes under 200 bytes of an argument, which must stay below 2 MB.
const HASHES_MAX: usize = 5_000;

/// What is stored under a key.
#[derive_with(row)]
pub struct KeyRecord {
    /// The id of its newest mail.
    pub id: Option<String>,
    /// Whether its intent was merged into another's mail.
    pub is_merged: bool,
    /// When the app last replaced or canceled its mails.
    pub changed_at: Option<i64>,
    /// That change's place within its millisecond.
    pub changed_seq: Option<i64>,
    /// Whether that change may be offered again, and no mail has come after it.
    pub is_open: bool,
}

/// Returns a record for each key, in one round trip. Only the hashes of the `keys` are used.
pub async fn key_records(database: &impl Database, keys: &[NewIntent]) -> Result<Vec<KeyRecord>, DatabaseError> {
    let hashes = |key: &NewIntent| key.keys.len() + key.spellings.len() + key.former.shared_keys.len();
    let Some(hashes_per_key) = keys.iter().map(hashes).max() else {
        return Ok(Vec::new());
    };
    let mut transaction = TransactionBuilder::read();
    let parts = keys.chunks((HASHES_MAX / hashes_per_key.max(1)).max(1));
    let statements = parts.map(|part| query!("intake/key_records", intents = lookup_json(part), owners = owners(part)));
    let handles = Vec::from_iter(statements.map(|statement| transaction.fetch::<KeyRecord>(statement)));
    let (results, mut records) = (transaction.run(database).await?, Vec::new());
    for handle in &handles {
        records.extend(results.all(handle)?);
    }
    Ok(records)
}

/// A mail that was recorded under a key of Resend's API.
#[derive_with(row)]
pub struct KeyedEmail {
    /// Its id.
    pub id: String,
    /// The hash of its request.
    pub fingerprint: String,
    /// The hash of its first recipient.
    pub recipient_hash: String,
    /// The cause, if the limit on mails to one person has stopped the mail, or if it waits for its app's daily quota.
    pub cause: Option<String>,
}

/// Finds mails by their idempotency keys in Resend's API. `keys` has one list of hashes per mail, and sets the order.
pub async fn keyed_emails(
    database: &impl Database,
    keys: &[Vec<NewKey>],
    now: Millis,
) -> Result<Vec<KeyedEmail>, DatabaseError> {
    #[derive(Serialize)]
    struct Keys<'a> {
        keys: &'a [NewKey],
        /// Such a key has no other.
        spellings: [String; 0],
    }
    let list: Vec<_> = keys.iter().map(|keys| Keys { keys, spellings: [] }).collect();
    // Idempotency keys of Resend's API expire after a day, so mails recorded at or before `recorded_until` are ignored.
    let recorded_until = now.minus(EMAILS_KEY_LIFETIME);
    let statement = query!("intake/keyed_emails", intents = json(&list), recorded_until);
    read_all(database, statement).await
}
