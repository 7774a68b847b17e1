//! The schema guard, which is the first statement of a write. It aborts the transaction if this Worker's version does
//! not work with the database's schema, or if the database is closed (locked against writes) for a move or a restore.

use super::backup::CLOSED;
use crate::ports::database::{Database, DatabaseError, Guard, Statement, Transaction};

/// The oldest schema version that this Worker works with. A newer schema works too, unless its `serves_from`, the
/// lowest `SCHEMA_VERSION` that it still supports, is above this number.
pub const SCHEMA_VERSION: i64 = 42;

/// Whether a program may use a database's schema. `schema_guard.sql` applies the same rule inside each write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SchemaFit {
    /// The schema lacks some of the program's migrations.
    Behind,
    /// The schema is the program's, or a newer one that still supports it.
    Fits,
    /// A newer migration has dropped support for the program.
    TooNew,
}

impl SchemaFit {
    /// Judges a schema by its newest migration. That is enough, because `serves_from` never decreases.
    pub const fn of(version: i64, serves_from: i64, program_version: i64) -> Self {
        if version < program_version {
            Self::Behind
        } else if serves_from > program_version {
            Self::TooNew
        } else {
            Self::Fits
        }
    }
}

/// The name of the schema guard. The first statement of a read has it too: if that statement cannot run, the tables are missing,
/// because nobody has migrated the database.
pub const SCHEMA: Guard = Guard("schema");

/// Aborts the transaction unless the schema is at least ours and still serves this program. It costs no extra round trip.
pub(super) fn schema_guard() -> Statement {
    query!("schema_guard", version = SCHEMA_VERSION).named(SCHEMA)
}

/// Turns a failure of the statement named [`SCHEMA`] into `SchemaMismatch` or `Closed`. Telling the two apart takes a
/// second query.
pub(super) async fn classify_schema_error(database: &impl Database, error: DatabaseError) -> DatabaseError {
    // The guard could not run at all, because the tables are missing.
    if matches!(error, DatabaseError::Failed { guard: Some(SCHEMA) }) {
        return DatabaseError::SchemaMismatch;
    }
    if error.refused_by() != Some(SCHEMA) {
        return error;
    }
    let closed_check = Transaction::read(vec![query!("backup/is_closed", closed = CLOSED)]);
    let response = database.run(closed_check).await.unwrap_or_default();
    if response.iter().any(|found| !found.rows.is_empty()) {
        DatabaseError::Closed
    } else {
        DatabaseError::SchemaMismatch
    }
}
