//! What the consumer of the dead-letter queue does to the mails of exhausted queue messages.

use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Kind};

/// Handles mails whose queue messages ran out of deliveries. That alone never ends a mail: a waiting one goes back to
/// `retry`, a claimed one keeps its claim until the relay finds it expired, and a settled one stays as it is.
///
/// Returns the ids that have a row. Repeatable: a second run only moves the time.
pub async fn return_to_retry(
    database: &impl Database,
    ids: &[&str],
    now: Millis,
    next_attempt_at: Millis,
) -> Result<Vec<String>, DatabaseError> {
    let ids = json(&ids);
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.set_kind(Kind::PreparesSending);
    transaction.add(query!(
        "consume/return_to_retry",
        ids = &ids,
        now = now,
        next_attempt_at = next_attempt_at
    ));
    let known = transaction.fetch(query!("consume/known_ids", ids = ids));
    transaction.run(database).await?.all(&known)
}
