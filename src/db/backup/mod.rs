//! Reads the whole database for a backup, and loads a backup into it.
//!
//! During a restore or a move to another database, the database must refuse ordinary writes: it is *closed*. Those
//! writes begin by checking that the Worker's schema version is at least the stored number `serves_from`. Closing
//! raises that number to a million, so that every Worker fails the check.
//!
//! The transactions here must run while the database is closed, so they omit the check, and their caller compares the
//! versions. Those marked `TransactionKind::Backup` also run on an older schema, so that a Durable Object that is too
//! full to be migrated can still be backed up.

pub mod kept;
pub mod kept_changes;
pub mod load;
pub mod losses;
pub mod moves;
pub mod read;
pub mod size;
mod tables;

pub use tables::{TABLES, Table};

use crate::db::operate::operator_log::{Attribution, log_entry};
use crate::db::query::json;
use crate::db::row::{FromRow, derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_first};
use crate::ports::database::{Database, DatabaseError, Guard, Mode, Repeat, Statement, TransactionKind};

/// A closed database has this `serves_from`, the lowest schema version that may write to it. No schema is that high.
pub const CLOSED: i64 = 1_000_000;
/// The oldest schema from which a backup can be taken without migrating it.
pub const BACKUP_SCHEMA_MIN: i64 = 21;
/// Refuses a step of a backup or restore that another one has superseded.
pub const REPLACED: Guard = Guard("backup_replaced");

/// What is being done with a backup.
#[derive(Clone, Copy, PartialEq)]
pub enum Job {
    /// It is being taken.
    Backup,
    /// It is being restored.
    Restore,
}

/// The state of the database with regard to backups, restores and moves.
#[derive(Clone, Debug)]
#[derive_with(row)]
pub struct State {
    /// The version of its schema.
    pub version: i64,
    /// The lowest `SCHEMA_VERSION` that its schema supports.
    pub serves_from: i64,
    /// When its first migration ran.
    pub created_at: i64,
    /// Whether it holds anything that a restore would destroy.
    pub holds_data: bool,
    /// Whether any mail has an attachment in the file store (R2).
    pub holds_files: bool,
    /// Whether it refuses every write but those of a restore.
    pub is_closed: bool,
    /// Whether a restore has paused sending.
    pub is_paused: bool,
    /// The backup that closed it.
    pub closed_by: Option<String>,
    /// The backup that is being restored.
    pub restoring_from: Option<String>,
    /// How far that restore has come, in the command's own notation.
    pub restore_position: Option<String>,
    /// The ids of the backups, and the values of the Worker's `AWAITED_BACKUP`, since whose creation the database has
    /// been open. `src/api/backup/phase.rs` explains what they decide.
    pub open_since_ids: Vec<String>,
    /// The moves away from this database since it was last open.
    pub moves: Vec<moves::Move>,
    /// The definitions of the triggers that a restore has dropped.
    triggers: Vec<String>,
}

/// Reads the database's state.
pub async fn state(database: &impl Database) -> Result<State, DatabaseError> {
    let state = read_first(database, query!("backup/state", closed = CLOSED)).await?;
    state.ok_or(DatabaseError::Shape)
}

/// Like [`state`], but does not migrate a Durable Object first, so `version` may be an older one.
pub async fn state_as_stored(database: &impl Database) -> Result<State, DatabaseError> {
    let state = read_as_stored(database, query!("backup/state", closed = CLOSED)).await?;
    state.ok_or(DatabaseError::Shape)
}

/// Reads a statement's first row, also from a Durable Object that is too full to be migrated.
async fn read_as_stored<T: FromRow>(
    database: &impl Database,
    statement: Statement,
) -> Result<Option<T>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    transaction.set_kind(TransactionKind::Backup);
    let rows = transaction.fetch(statement);
    transaction.run(database).await?.first(&rows)
}

/// Whether any mail has an attachment stored under this R2 object key. Fails unless the job is still running.
///
/// Safe to repeat: it writes only a timestamp, which shows that the backup is not abandoned.
pub async fn has_file(
    database: &impl Database,
    job: Job,
    backup: &str,
    key: &str,
    now: crate::mail::time::Millis,
) -> Result<bool, DatabaseError> {
    let mut transaction = while_running(job, backup);
    transaction.add(query!("backup/touch", now));
    let found = transaction.fetch(query!("backup/has_file", key));
    transaction.run(database).await?.one(&found)
}

/// Begins a repeatable transaction that aborts unless the job for this backup is still running.
fn while_running(job: Job, backup: &str) -> TransactionBuilder {
    let is_restore = job == Job::Restore;
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::Safe);
    transaction.set_kind(if is_restore {
        TransactionKind::Other
    } else {
        TransactionKind::Backup
    });
    transaction.guard(REPLACED, query!("backup/is_running", backup, is_restore));
    transaction
}

/// Begins a transaction that aborts if another backup, restore or move has changed `state` since it was read.
fn while_unchanged(state: &State, kind: TransactionKind) -> TransactionBuilder {
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::Never);
    transaction.set_kind(kind);
    transaction.guard(
        REPLACED,
        query!(
            "backup/is_as_read",
            closed_by = state.closed_by.as_ref(),
            restoring_from = state.restoring_from.as_ref(),
            open_since_ids = json(&state.open_since_ids),
            moves = json(&state.moves)
        ),
    );
    transaction
}

/// Adds the statements that close the database, record which backup closed it, and write that to the operator log.
fn close_database(transaction: &mut TransactionBuilder, backup: &str, by: &Attribution<'_>) {
    transaction.add(serve_from(CLOSED));
    transaction.add(query!("backup/closed_by", backup));
    transaction.add(log_entry(by, "backed_up", backup, "closed"));
}

/// The statement that opens or closes the database, by setting the lowest schema version that may write to it.
fn serve_from(version: i64) -> Statement {
    query!("backup/serve_from", serves_from = version)
}

/// Adds `leave_mails_id` to the `open_since_ids` of an open database, so that a Worker deployed with `--leave-mails`
/// may reopen the database once it is closed. `src/api/backup/phase.rs` explains why.
fn allow_reopening(transaction: &mut TransactionBuilder, state: &State, leave_mails_id: Option<&String>) {
    if let Some(leave_mails_id) = leave_mails_id
        && !state.is_closed
    {
        let open_since_ids = Vec::from_iter(state.open_since_ids.iter().chain([leave_mails_id]));
        transaction.add(query!("backup/opened", open_since_ids = json(&open_since_ids)));
    }
}
