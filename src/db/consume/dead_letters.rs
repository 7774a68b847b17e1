//! The dead-letter queue's question: what does the row say that the exhausted message pointed to?

use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// "These messages ran out of deliveries." The queue's exhaustion alone never ends a row: one that waits goes back to
/// `retry`; a claimed one keeps its claim, and the relay looks at its end; a settled one stays.
///
/// Returns the ids that have a row. Repeatable: a second run only moves the time.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn return_to_retry(
    database: &impl Database,
    ids: &[&str],
    now: Millis,
    next_attempt_at: Millis,
) -> Result<Vec<String>, DatabaseError> {
    let ids = json(&ids);
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!(
        "consume/return_to_retry",
        ids = &ids,
        now = now,
        next_attempt_at = next_attempt_at
    ));
    let known = transaction.fetch(query!("consume/known_ids", ids = ids));
    transaction.run(database).await?.all(&known)
}
