//! Queries for the *sweep*, which walks through the file store (R2) and deletes orphaned objects: files that no mail's
//! attachment refers to.

use crate::db::query::json;
use crate::db::transaction::{TransactionBuilder, read_first};
use crate::ports::database::{Database, DatabaseError};

/// Returns the object keys that no attachment refers to. With `sweep_after`, it also saves where the next sweep
/// resumes.
///
/// Safe to retry. It is a write transaction even without `sweep_after`, so that it checks the schema version, and waits
/// for the commit of a new mail that may refer to one of the objects.
pub async fn unreferenced(
    database: &impl Database,
    keys: &[String],
    sweep_after: Option<&str>,
) -> Result<Vec<String>, DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    if let Some(after_key) = sweep_after {
        transaction.add(query!("relay/move_sweep", after_key));
    }
    let statement = query!("relay/unreferenced_objects", keys = json(&keys));
    transaction.query(database, statement).await?.decode()
}

/// Returns the key after which the sweep resumes; empty if it starts from the beginning.
pub async fn sweep_position(database: &impl Database) -> Result<String, DatabaseError> {
    Ok(read_first(database, query!("relay/sweep_position"))
        .await?
        .unwrap_or_default())
}
