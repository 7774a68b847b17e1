//! Reads the whole database for a backup, and loads a backup into it.
//!
//! A database is closed, and refuses ordinary writes, during a restore or a move to another database. Closing works
//! through the schema guard, the version check with which other writes begin. The transactions here must run while it
//! is closed, so they omit that guard, and their caller checks the version.

pub mod load;
pub mod moves;
pub mod read;
mod tables;

pub use tables::{TABLES, Table};

use crate::db::query::json;
use crate::db::row::{FromRow, derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_first};
use crate::ports::database::{Database, DatabaseError, Guard, Kind, Mode, Repeat, Statement};

/// A closed database has this `serves_from`, the lowest schema version that may write to it. No release is that high.
pub const CLOSED: i64 = 1_000_000;
/// The oldest schema from which a backup can be taken without migrating it: that of 0.5.0.
pub const BACKUP_SCHEMA_MIN: i64 = 21;
/// Refuses a step of a backup or restore that another one has superseded.
pub const REPLACED: Guard = Guard("backup_replaced");

/// The state of the database with regard to backups, restores and moves.
#[derive(Clone, Debug)]
#[derive_with(row)]
pub struct State {
    /// The version of its schema.
    pub version: i64,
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
    pub loading: Option<String>,
    /// The ids of backups that are outdated, because the database has been open for writes since they were taken or
    /// restored.
    ///
    /// It includes former values of `AWAITED_BACKUP`, the setting that makes a deployment wait for the restore of the
    /// backup that it names.
    pub restored: Vec<String>,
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
    transaction.set_kind(Kind::Backup);
    let rows = transaction.fetch(statement);
    Ok(transaction.run(database).await?.all(&rows)?.into_iter().next())
}

/// Whether any mail has an attachment stored under this R2 object key. Fails unless `backup` is being taken or, with
/// `is_restore`, restored.
///
/// Safe to repeat: it writes only a timestamp, which shows that the backup is not abandoned.
pub async fn has_file(
    database: &impl Database,
    backup: &str,
    is_restore: bool,
    key: &str,
    now: crate::mail::time::Millis,
) -> Result<bool, DatabaseError> {
    let mut transaction = while_running(backup, is_restore);
    transaction.add(query!("backup/touch", now = now));
    let found = transaction.fetch(query!("backup/has_file", key = key));
    transaction.run(database).await?.one(&found)
}

/// Begins a repeatable transaction that aborts unless this backup is being taken or, with `is_restore`, restored.
fn while_running(backup: &str, is_restore: bool) -> TransactionBuilder {
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::Safe);
    transaction.set_kind(if is_restore { Kind::Other } else { Kind::Backup });
    transaction.guard(
        REPLACED,
        query!("backup/is_running", backup = backup, loads = is_restore),
    );
    transaction
}

/// Begins a transaction that aborts if another backup, restore or move has changed `state` since it was read.
fn while_unchanged(state: &State, kind: Kind) -> TransactionBuilder {
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::Never);
    transaction.set_kind(kind);
    let (closed_by, loading) = (state.closed_by.as_ref(), state.loading.as_ref());
    transaction.guard(
        REPLACED,
        query!(
            "backup/is_as_read",
            closed_by = closed_by,
            loading = loading,
            restored = json(&state.restored),
            moves = json(&state.moves)
        ),
    );
    transaction
}

/// Records the marker `left_behind` as if it were the id of a restored backup, unless the database is closed.
///
/// A move normally makes the deployment wait until a named backup is restored. `deploy --leave-mails` switches
/// databases without a backup, and names a marker instead. Nothing is ever restored under that name, so the marker is
/// added to `restored` here, which lets the database reopen if it is closed later.
fn record_open_since(transaction: &mut TransactionBuilder, state: &State, left_behind: Option<&String>) {
    if let Some(mark) = left_behind.filter(|_| !state.is_closed) {
        let restored = Vec::from_iter(state.restored.iter().chain([mark]));
        transaction.add(query!("backup/opened", restored = json(&restored)));
    }
}
