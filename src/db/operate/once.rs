//! Stores single-use ids. They make an operator's request idempotent: a second request with the same id (`orderId`) is
//! refused. The same table marks dashboard sessions as signed out.

use crate::db::guard::SCHEMA;
use crate::db::transaction::{TransactionBuilder, read_first};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard, Repeat, Rows, Transaction};

/// Aborts the transaction if its operation id has been used before.
pub const OPERATION_ID: Guard = Guard("operation_id");

/// Runs an operation's transaction at most once under this id, and returns the results of the operation's own
/// statements.
///
/// Two statements are added. The first inserts the id. The last deletes it again if the operation changed nothing, so
/// that a repetition is evaluated afresh instead of being reported as already done.
///
/// # Errors
/// [`DatabaseError`]. The second time, the guard [`OPERATION_ID`] refuses the whole transaction.
pub async fn run_once(
    database: &impl Database,
    mut transaction: Transaction,
    id: &str,
    now: Millis,
) -> Result<Vec<Rows>, DatabaseError> {
    let statements = &mut transaction.statements;
    // The statement that checks the schema's version stays first, because an older schema may not have the table of
    // ids.
    let after_schema_guard = statements
        .iter()
        .take_while(|statement| statement.guard == Some(SCHEMA))
        .count();
    statements.insert(
        after_schema_guard,
        query!("operate/operation_once", id, now).named(OPERATION_ID),
    );
    statements.push(query!("operate/release_unused_operation_id", id));
    // An automatic retry would be refused because of the id that its own first attempt wrote.
    transaction.repeat = Repeat::Never;
    let mut results = database.run(transaction).await?;
    // Remove the results of the two added statements.
    results.pop();
    if after_schema_guard < results.len() {
        results.remove(after_schema_guard);
    }
    Ok(results)
}

/// Marks an id as used. Safe to retry.
pub async fn mark_used(database: &impl Database, id: &str, now: Millis) -> Result<(), DatabaseError> {
    TransactionBuilder::repeatable_write()
        .execute(database, query!("operate/mark_id_used", id, now))
        .await
}

/// Whether this id has been marked as used.
pub async fn is_used(database: &impl Database, id: &str) -> Result<bool, DatabaseError> {
    Ok(read_first::<()>(database, query!("operate/is_id_used", id))
        .await?
        .is_some())
}
