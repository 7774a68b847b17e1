//! Reads what restoring an older backup would lose, so that the command can warn the operator first.

use crate::db::transaction::read_rows;
use crate::ports::database::{Database, DatabaseError, Rows};

/// Lists the mails before this sequence number, newest first, so that a restore can count those that its backup lacks.
pub async fn newest_mails(database: &impl Database, before: i64, rows_max: usize) -> Result<Rows, DatabaseError> {
    read_rows(database, query!("backup/newest_mails", before, rows_max)).await
}
