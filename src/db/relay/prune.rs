//! What goes when a row has been settled for long enough: letter, attachments, attempts, and all events but the last. The row and
//! its keys stay as a tombstone without personal data, so that a replay in a year is still a duplicate. Rows that are open, or
//! that ask for a person, are never touched. Receipts go by their own age: what they said stands in the rows and in the
//! suppressions, which stay; those of a mail that somebody has to decide about are evidence, and wait for that. Unreadable input
//! goes once it has been decided about for as long; what waits for a person stays, but an event of the provider, which names
//! people, loses its body after the same time.

use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Rows that one transaction prunes at most: other writers wait for it, and each row may have megabytes of attachments.
const ROWS_MAX: i64 = 100;
/// Receipts that one transaction prunes at most: a mail has several.
const RECEIPTS_MAX: i64 = 1_000;
/// Closed entries of the unreadable input that one transaction prunes at most: ten orders that discard as many as one may.
const CLOSED_ENTRIES_MAX: i64 = 1_000;
/// Unreadable events that lose their bodies in one transaction at most: a body has up to 64 KiB.
const PARKED_BODIES_MAX: i64 = 200;
/// How long an order's id is known, in ms: whoever repeats an order does so at once, and a session ends after eight hours.
const ORDER_KNOWN_MS: i64 = 2 * 86_400_000;
/// How long a complaint or a permanent bounce waits for its mail, in ms: a person may say weeks later which mail it was.
const GRAVE_NEWS_MS: i64 = 90 * 86_400_000;

/// "Prune the next rows." Returns whether more may be due.
///
/// # Errors
/// [`DatabaseError`]; the next tick goes on.
pub async fn prune(database: &impl Database, now: Millis, settled_until: Millis) -> Result<bool, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    let pruned = add(&mut transaction, now, settled_until);
    pruned.has_more(&transaction.run(database).await?)
}

/// The handles of the two statements that tell whether more is due.
pub(super) struct Pruned {
    mails: Handle<()>,
    receipts: Handle<()>,
}

impl Pruned {
    /// Whether either statement reached its limit.
    pub(super) fn has_more(&self, results: &Results) -> Result<bool, DatabaseError> {
        Ok(results.affected(&self.mails)? >= ROWS_MAX.unsigned_abs()
            || results.affected(&self.receipts)? >= RECEIPTS_MAX.unsigned_abs())
    }
}

/// The statements that prune the next rows which were settled at or before `settled_until`. They belong into one
/// transaction, in this order: the last one takes the rows out of the page of all.
///
/// Repeatable: a second run prunes the next rows.
pub(super) fn add(transaction: &mut TransactionBuilder, now: Millis, settled_until: Millis) -> Pruned {
    transaction.add(query!(
        "relay/prune_letters",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    transaction.add(query!(
        "relay/prune_facts",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    transaction.add(query!(
        "relay/prune_attachments",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    transaction.add(query!(
        "relay/prune_attempts",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    transaction.add(query!(
        "relay/prune_events",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    let mails = transaction.fetch(query!(
        "relay/mark_pruned",
        settled_until = settled_until,
        rows_max = ROWS_MAX,
        now = now
    ));
    let receipts = transaction.fetch(query!(
        "relay/prune_receipts",
        received_until = settled_until,
        rows_max = RECEIPTS_MAX,
        grave_until = now.get().saturating_sub(GRAVE_NEWS_MS)
    ));
    transaction.add(query!(
        "relay/prune_resolved_letters",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    transaction.add(query!(
        "relay/prune_resolved_attachments",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    transaction.add(query!(
        "relay/prune_resolved_facts",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    transaction.add(query!(
        "relay/mark_letters_gone",
        settled_until = settled_until,
        rows_max = ROWS_MAX
    ));
    transaction.add(query!(
        "relay/prune_parking",
        closed_until = settled_until,
        rows_max = CLOSED_ENTRIES_MAX
    ));
    transaction.add(query!(
        "relay/prune_parked_bodies",
        seen_until = settled_until,
        rows_max = PARKED_BODIES_MAX
    ));
    transaction.add(query!(
        "relay/prune_operations",
        given_until = now.get().saturating_sub(ORDER_KNOWN_MS),
        rows_max = CLOSED_ENTRIES_MAX
    ));
    Pruned { mails, receipts }
}
