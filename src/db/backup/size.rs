//! Reads how large the database is, from which the rows of a backup or restore are estimated.

use super::{Table, read_as_stored};
use crate::db::row::{derive_with, row};
use crate::ports::database::{Database, DatabaseError, Statement};

/// Upper bounds of what the database holds.
#[derive_with(row)]
pub struct Size {
    /// All mails.
    pub mails: i64,
    /// Those that still have their content and their whole history.
    pub unpruned_mails: i64,
    /// The suppressions, including lifted ones.
    pub suppressions: i64,
}

/// Reads one row for each unpruned mail, and hardly any others.
pub async fn read(database: &impl Database) -> Result<Size, DatabaseError> {
    let size = read_as_stored(database, query!("backup/size")).await?;
    size.ok_or(DatabaseError::Shape)
}

/// Counts a table's rows, up to `rows_max`.
pub async fn count(database: &impl Database, table: &Table, rows_max: usize) -> Result<i64, DatabaseError> {
    let sql = format!("SELECT count(*) FROM (SELECT 1 FROM {} LIMIT {rows_max})", table.name);
    let count = read_as_stored(database, Statement::new(sql, Vec::new())).await?;
    count.ok_or(DatabaseError::Shape)
}
