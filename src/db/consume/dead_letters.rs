//! The dead-letter queue's question: what does the row say that the exhausted message pointed to?

use libsql::Value;

use crate::db::guard::{guarded, schema_guard};
use crate::db::row::{row, rows_at};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Transaction};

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
    struct Known {
        id: String,
    }
    row!(Known { id });
    let ids = Value::Text(serde_json::json!(ids).to_string());
    let results = database
        .run(Transaction::repeatable_write(vec![
            schema_guard(),
            query!(
                "consume/return_to_retry",
                ids = &ids,
                now = now,
                next_attempt_at = next_attempt_at
            ),
            query!("consume/known_ids", ids = ids),
        ]))
        .await
        .map_err(guarded)?;
    Ok(rows_at::<Known>(&results, 2)?
        .into_iter()
        .map(|known| known.id)
        .collect())
}
