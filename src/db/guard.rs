//! The schema guard: the first statement of every writing path. It aborts the transaction if program and schema do not fit.

use super::backup::CLOSED;
use crate::ports::database::{Database, DatabaseError, Guard, Statement, Transaction};

/// The oldest schema that this program works with. A newer one is fine as long as its `serves_from` includes this version.
pub const SCHEMA_VERSION: i64 = 26;

/// The name of the schema guard. The first statement of a read has it too: if that statement cannot run, the tables are missing,
/// because nobody has migrated the database.
pub const SCHEMA: Guard = Guard("schema");

/// Aborts the transaction unless the schema is at least ours and still serves this program. It costs no extra round trip.
pub(super) fn schema_guard() -> Statement {
    query!("schema_guard", version = SCHEMA_VERSION).named(SCHEMA)
}

/// Turns any failure of the statement named [`SCHEMA`] into `SchemaMismatch` or `Closed`. The guard does not tell which, so its
/// refusal costs a second round trip.
pub(super) async fn guarded(database: &impl Database, error: DatabaseError) -> DatabaseError {
    let guard = Some(SCHEMA);
    if error == (DatabaseError::Constraint { guard }) {
        let question = Transaction::read(vec![query!("backup/is_closed", closed = CLOSED)]);
        let response = database.run(question).await.unwrap_or_default();
        if response.iter().any(|found| !found.rows.is_empty()) {
            return DatabaseError::Closed;
        }
    } else if error != (DatabaseError::Failed { guard }) {
        return error;
    }
    DatabaseError::SchemaMismatch
}
