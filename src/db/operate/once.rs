//! Things that happen once: operations with an id chosen by their caller, and the end of a dashboard session.

use crate::db::guard::SCHEMA;
use crate::db::transaction::{TransactionBuilder, read_first};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard, Repeat, Rows, Transaction};

/// Refuses an operation whose id is known.
pub const OPERATION_ID: Guard = Guard("operation_id");

/// Runs an operation's transaction at most once under this id, and returns the results of the operation's own statements. If the
/// operation changes nothing, its id is forgotten, so that a repetition is evaluated anew and is not told that it was carried out.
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
    // The schema guard stays first: an older schema may not have the table of ids.
    let after_schema_guard = statements.iter().take_while(|one| one.guard == Some(SCHEMA)).count();
    statements.insert(
        after_schema_guard,
        query!("operate/operation_once", id = id, now = now).named(OPERATION_ID),
    );
    statements.push(query!("operate/forget_operation", id = id));
    // A second run would find the id that the first one wrote.
    transaction.repeat = Repeat::Never;
    let mut results = database.run(transaction).await?;
    results.pop();
    if after_schema_guard < results.len() {
        results.remove(after_schema_guard);
    }
    Ok(results)
}

/// Records that this id is over. Repeatable.
pub async fn end(database: &impl Database, id: &str, now: Millis) -> Result<(), DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!("operate/end_once", id = id, now = now));
    transaction.run(database).await?;
    Ok(())
}

/// Whether [`end`] has recorded this id.
pub async fn is_over(database: &impl Database, id: &str) -> Result<bool, DatabaseError> {
    Ok(read_first::<()>(database, query!("operate/is_over", id = id))
        .await?
        .is_some())
}
