//! Records a *move*, a `sealpost deploy` that switches the Worker to another database, in the old database.
//!
//! `src/api/backup/phase.rs` explains moves, with their epochs and leave-mails ids.

use serde::{Deserialize, Serialize};

use super::load::IN_USE;
use super::{CLOSED, State, allow_reopening, close_database, while_unchanged};
use crate::db::operate::operator_log::Attribution;
use crate::db::query::json;
use crate::db::row::json_lists;
use crate::ports::database::{Database, DatabaseError, TransactionKind};

/// A database records which backup closed it or is being restored. This value replaces the backup's id when a move has
/// closed the database, or has aborted the restore.
pub const CLOSED_BY_MOVE: &str = "move";

/// A change of the database, as `sealpost deploy` announces it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Move {
    /// The new version's `DATABASE_EPOCH`, a number that grows with each change of database.
    pub epoch: i64,
    /// The name of the new database.
    pub to: String,
    /// The new version's `AWAITED_BACKUP`: the backup that must be restored before it accepts mail.
    pub awaited: Option<String>,
}

// Lets a list of moves be read from a JSON column.
json_lists!(Move);

/// Closes the database to writes, records the move, and aborts any restore into this database.
///
/// It fails if another backup, restore or move has changed `state` since the caller read it.
///
/// `needs_empty` is for a move without a backup, which would leave behind a mail that has just arrived. The call then
/// also fails if the database is open and has data.
///
/// `leave_mails_id` is stored so that the Worker may reopen the database if the move fails.
pub async fn retire(
    database: &impl Database,
    state: &State,
    new_move: &Move,
    needs_empty: bool,
    leave_mails_id: Option<&String>,
    by: &Attribution<'_>,
) -> Result<(), DatabaseError> {
    let mut transaction = while_unchanged(state, TransactionKind::Backup);
    if needs_empty {
        transaction.guard(IN_USE, query!("backup/may_be_replaced", closed = CLOSED));
    }
    allow_reopening(&mut transaction, state, leave_mails_id);
    if !state.is_closed {
        close_database(&mut transaction, CLOSED_BY_MOVE, by);
    }
    let moves = Vec::from_iter(state.moves.iter().chain([new_move]));
    transaction.add(query!(
        "backup/store_moves_and_abort_restore",
        moves = json(&moves),
        closed_by_move = CLOSED_BY_MOVE
    ));
    transaction.run(database).await.map(drop)
}

/// Removes the record of the move with this epoch, after the upload of the new Worker has failed. The database stays
/// closed, and any restore into it is aborted.
pub async fn unretire(database: &impl Database, state: &State, epoch: i64) -> Result<(), DatabaseError> {
    let moves = Vec::from_iter(state.moves.iter().filter(|other| other.epoch != epoch));
    if moves.len() == state.moves.len() {
        return Ok(());
    }
    let mut transaction = while_unchanged(state, TransactionKind::Backup);
    transaction.add(query!(
        "backup/store_moves_and_abort_restore",
        moves = json(&moves),
        closed_by_move = CLOSED_BY_MOVE
    ));
    transaction.run(database).await.map(drop)
}
