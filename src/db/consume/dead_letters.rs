//! Reschedules mails whose queue messages have used up their deliveries and reached Cloudflare's dead-letter queue.

use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, TransactionKind};

/// Puts waiting mails back to `retry`, because a failed queue message must not end a mail. The SQL leaves finished
/// mails alone, and a mail that a Worker is sending keeps its lease.
///
/// Returns the ids of the mails that exist. Safe to repeat: a second run only updates the time.
pub async fn return_to_retry(
    database: &impl Database,
    ids: &[&str],
    now: Millis,
    next_attempt_at: Millis,
) -> Result<Vec<String>, DatabaseError> {
    let ids = json(&ids);
    let mut transaction = TransactionBuilder::repeatable_write();
    // This kind declares that the database may refuse the transaction without harm: the mails then keep waiting.
    transaction.set_kind(TransactionKind::PreparesSending);
    transaction.add(query!("consume/return_to_retry", ids = &ids, now, next_attempt_at));
    transaction
        .query(database, query!("consume/known_ids", ids))
        .await?
        .decode()
}
