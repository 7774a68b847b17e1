//! What may be done once: orders by the ids that their givers chose, and sessions that were ended.

use libsql::Value;

use crate::db::guard::{guarded, schema_guard};
use crate::db::row::{row, rows_at};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement, Transaction};

/// "This only once." Two statements around what an order does, in its own transaction: the second time, the first of them
/// refuses all of it. The last one forgets the id of an order that changed nothing, so that its repetition is judged anew
/// and is not told that it was carried out.
pub fn only_once(id: &str, now: Millis) -> [Statement; 2] {
    let id = Value::Text(id.to_owned());
    [
        query!("operate/order_once", id = &id, now = now),
        // The id itself was one.
        query!("operate/forget_order", id = id),
    ]
}

/// "This is over." Repeatable.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn end(database: &impl Database, id: &str, now: Millis) -> Result<(), DatabaseError> {
    let statements = vec![schema_guard(), query!("operate/end_order", id = id, now = now)];
    database
        .run(Transaction::repeatable_write(statements))
        .await
        .map_err(guarded)?;
    Ok(())
}

/// "Is this over?"
///
/// # Errors
/// [`DatabaseError`].
pub async fn is_over(database: &impl Database, id: &str) -> Result<bool, DatabaseError> {
    struct Known {}
    row!(Known {});
    let results = database
        .run(Transaction::read(vec![query!("operate/known_order", id = id)]))
        .await
        .map_err(guarded)?;
    Ok(!rows_at::<Known>(&results, 0)?.is_empty())
}
