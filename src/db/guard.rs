//! The schema guard: the first statement of every writing path. It aborts the transaction if program and schema do not fit.

use crate::ports::database::{DatabaseError, Guard, Statement};

/// The oldest schema that this program works with. A newer one is fine as long as its `serves_from` includes this version.
pub const SCHEMA_VERSION: i64 = 23;

/// The name of the schema guard. The first statement of a read has it too: if that statement cannot run, the tables are missing,
/// because nobody has migrated the database.
pub const SCHEMA: Guard = Guard("schema");

/// Aborts the transaction unless the schema is at least ours and still serves this program. It costs no extra round trip.
pub(super) fn schema_guard() -> Statement {
    query!("schema_guard", version = SCHEMA_VERSION).named(SCHEMA)
}

/// Turns any failure of the statement named [`SCHEMA`] into `SchemaMismatch`.
pub(super) fn guarded(error: DatabaseError) -> DatabaseError {
    let guard = Some(SCHEMA);
    if error == (DatabaseError::Constraint { guard }) || error == (DatabaseError::Failed { guard }) {
        return DatabaseError::SchemaMismatch;
    }
    error
}
