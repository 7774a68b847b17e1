//! Tells which objects of the file store no row names, and how far the sweep has come.

use crate::db::query::json;
use crate::db::transaction::{TransactionBuilder, read_first};
use crate::ports::database::{Database, DatabaseError};

/// Returns those of the keys that no attachment names. With `sweep_after`, it also keeps where the next sweep goes on.
///
/// Repeatable: a second run writes the same. It is a write even without `sweep_after`, so that it has the schema guard and waits
/// for an intake that is being committed.
pub async fn unnamed(
    database: &impl Database,
    keys: &[String],
    sweep_after: Option<&str>,
) -> Result<Vec<String>, DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    if let Some(after_key) = sweep_after {
        transaction.add(query!("relay/move_sweep", after_key = after_key));
    }
    let unnamed = transaction.fetch(query!("relay/unnamed_objects", keys = json(&keys)));
    transaction.run(database).await?.all(&unnamed)
}

/// The key after which the sweep goes on; empty for the start.
pub async fn sweep_position(database: &impl Database) -> Result<String, DatabaseError> {
    Ok(read_first(database, query!("relay/sweep_position"))
        .await?
        .unwrap_or_default())
}
