//! Explains how the mails move between databases, and decides which phase of a move or restore a database is in.
//!
//! A database is either *open* (it accepts and sends mail) or *closed*. A *move* takes the mails from one database to
//! another. The two must never be open at once, because both would send the waiting mails.
//!
//! Each upload of the Worker is a *version*, which uses one database. `sealpost deploy` gives a version two settings:
//!
//! - Its *epoch* (`DATABASE_EPOCH`) is a number that grows with every change of database.
//! - Its *start condition* (`AWAITED_BACKUP`), if any, is an id that says what to restore before it accepts mail.
//!
//! # Example: a move from A to B
//!
//! Version 1 has epoch 0 and uses database A, whose phase is `InUse`. The operator runs three commands:
//!
//! 1. `backup --close` closes A and saves it as the backup `bkp_1`. A stores that id in `closed_by`, and is `Closed`.
//!    The operator could still call the move off with `restore --reopen`.
//! 2. `deploy`, with B in wrangler.toml, picks a higher epoch, say 5. It first *retires* A, by adding "to B, epoch 5,
//!    awaits `bkp_1`" to A's `moves`. A is now `Moved`. It then uploads version 2 with B, epoch 5 and the start
//!    condition `bkp_1`. B is `AwaitsMove`.
//! 3. `restore` loads `bkp_1` into B (`Restoring`), and opens B (`InUse`). Nothing has happened since `bkp_1` was
//!    taken, so the restore is *lossless*, and the waiting mails go out.
//!
//! If the upload has certainly failed, `deploy` removes the entry from A's `moves`. If `deploy` is interrupted, its
//! next run repeats the upload from that entry. If the Worker is rolled back, version 1 finds an epoch above its own in
//! the entry, and refuses to open A.
//!
//! # The three start conditions
//!
//! - `bkp_…` follows a move. The version waits for the backup with this id.
//! - `any_…` follows the loss of a database, which no backup has closed. The version waits for any backup. That restore
//!   is not lossless, so it marks the mails that were due as possibly sent, and pauses sending.
//! - `none_…`, the *leave-mails id*, follows `deploy --leave-mails`, which gives up the old mails, or a move from an
//!   empty database. The version waits for nothing.
//!
//! # What a database remembers in `open_since_ids`
//!
//! An id in this list means "this database has been open since that id was made". That answers three questions:
//!
//! - Is the wait over? Version 2 keeps its start condition after step 3. Opening B lists that id (`bkp_…` or `any_…`),
//!   and a listed id is no longer awaited.
//! - Is a backup outdated? Opening a database lists the backup that was restored, and the one that had closed it. So
//!   restoring `bkp_1` again a week later does not count as lossless.
//! - May a version with a leave-mails id reopen a closed database? Suppose `deploy --leave-mails` returns from B to A.
//!   A must stay closed, because B has sent the mails that still wait in A. But if that command switches to a new
//!   database C, and `backup --close` later closes C, reopening C is safe. To tell the two apart, an open database
//!   lists the leave-mails id before a backup or move can close it. So C has the id, and A lacks it.

use serde::Serialize;

use crate::config::Config;
use crate::db::backup::State;
use crate::db::backup::moves::{CLOSED_BY_MOVE, Move};

/// The prefix of the awaited id when the database was lost, so that any backup may be restored.
const ANY_BACKUP: &str = "any_";

/// The Worker accepts mail only in the first two phases. `npm/backup/state.ts` has the same list.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Phase {
    /// Open, without any data.
    Empty,
    /// Open, with data.
    InUse,
    /// Closed and up to date, so it may be reopened as it is.
    Closed,
    /// A restore has begun and not finished.
    Restoring,
    /// The new database of a move, which needs the backup that closed the old one.
    AwaitsMove,
    /// It replaces a lost database, or another has been in use since it was closed. Any backup may be restored.
    NeedsBackup,
    /// The Worker waits for a backup, but the database is open and has data that a restore would destroy.
    Conflict,
    /// A later version of the Worker uses another database. This version is being replaced, or is a rollback.
    Moved,
}

/// The database's stored state, together with the settings of this version of the Worker.
pub(super) struct DatabaseView<'a> {
    pub(super) state: State,
    pub(super) config: &'a Config,
}

impl DatabaseView<'_> {
    pub(super) fn phase(&self) -> Phase {
        if self.newer_move().is_some() {
            return Phase::Moved;
        }
        if self.is_restoring() {
            return Phase::Restoring;
        }
        if self.state.is_closed {
            return if self.was_closed_with_newest_data() || self.is_empty() {
                Phase::Closed
            } else {
                self.phase_before_restore()
            };
        }
        match self.awaited_backup() {
            None if self.state.holds_data => Phase::InUse,
            None => Phase::Empty,
            Some(_) if self.state.holds_data => Phase::Conflict,
            Some(_) => self.phase_before_restore(),
        }
    }

    /// Whether no other database has newer data than this closed one, so that it may be reopened without a restore.
    /// `closed_by` is the id of the backup that closed it, or `CLOSED_BY_MOVE` if a move did so without a backup.
    fn was_closed_with_newest_data(&self) -> bool {
        match self.awaited_backup() {
            // If the awaited backup closed this very database, its data is already here.
            Some(awaited) => self.state.closed_by.as_ref() == Some(awaited),
            None => self.state.closed_by.is_some() && !self.other_database_may_have_sent(),
        }
    }

    /// The phase of a database that cannot be used until a backup is restored.
    fn phase_before_restore(&self) -> Phase {
        if self.awaited_by_move().is_some() {
            Phase::AwaitsMove
        } else {
            Phase::NeedsBackup
        }
    }

    pub(super) fn is_restoring(&self) -> bool {
        self.state.restoring_from.is_some()
    }

    /// Whether the database has no data, and no restore is running or awaited.
    pub(super) fn is_empty(&self) -> bool {
        !self.state.holds_data && !self.is_restoring() && self.awaited_backup().is_none()
    }

    /// Whether the database has been open since this backup was taken, or this start condition was deployed.
    pub(super) fn was_open_since(&self, id: &String) -> bool {
        self.state.open_since_ids.contains(id)
    }

    /// This version's start condition (`bkp_…` or `any_…`), as long as no restore or reopening has ended the wait.
    pub(super) fn awaited_backup(&self) -> Option<&String> {
        self.config
            .awaited_backup
            .as_ref()
            .filter(|id| !self.was_open_since(id))
    }

    /// The awaited backup, if it must be one particular file.
    pub(super) fn awaited_by_move(&self) -> Option<&String> {
        self.awaited_backup().filter(|id| !id.starts_with(ANY_BACKUP))
    }

    /// The only backup whose restore loses nothing. After a lost database this is an `any_…` id, which matches no
    /// backup.
    pub(super) fn lossless_backup(&self) -> Option<&String> {
        match self.awaited_backup() {
            Some(awaited) => Some(awaited),
            None if self.other_database_may_have_sent() => None,
            None => self.state.closed_by.as_ref().filter(|id| *id != CLOSED_BY_MOVE),
        }
    }

    /// Whether another database may have been in use since this one was closed. It may then have sent the mails that
    /// still wait here.
    fn other_database_may_have_sent(&self) -> bool {
        // In the example, A records a move with epoch 5. A version that uses A with epoch 6 has returned from B.
        let has_moved_back = self
            .state
            .moves
            .iter()
            .any(|away| away.epoch <= self.config.database_epoch);
        // Had this version closed the database itself, the database would list its leave-mails id, as C does above.
        let was_closed_before_deployment = self.unrecorded_leave_mails_id().is_some();
        has_moved_back || was_closed_before_deployment
    }

    /// The latest move away from this database, if it is newer than this version of the Worker.
    pub(super) fn newer_move(&self) -> Option<&Move> {
        let latest = self.state.moves.iter().max_by_key(|away| away.epoch);
        latest.filter(|away| away.epoch > self.config.database_epoch)
    }

    /// This version's leave-mails id, unless `open_since_ids` already has it.
    pub(super) fn unrecorded_leave_mails_id(&self) -> Option<&String> {
        self.config
            .leave_mails_marker
            .as_ref()
            .filter(|id| !self.was_open_since(id))
    }
}
