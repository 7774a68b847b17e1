//! Decides which phase of a move or restore the database is in, as this version of the Worker sees it.
//!
//! A move takes the mails from an old database to a new one. Only one of the two may ever be *open* (accept and send
//! mail), because otherwise both would send the waiting mails:
//!
//! | After | Old database | New database |
//! |---|---|---|
//! | (the start) | `InUse` | |
//! | `backup --close` | `Closed` | |
//! | `deploy` | `Moved` | `AwaitsMove` |
//! | `restore` | `Moved` | `Restoring`, then `InUse` |
//!
//! When the database changes, `deploy` gives the new version of the Worker an id that says how to start:
//!
//! - After a move, `Config::awaited_backup` is a backup's id. Exactly that backup must be restored first.
//! - After the old database was lost, `Config::awaited_backup` is `any_…`. Some backup must be restored first.
//! - After `deploy --leave-mails`, which gives up the old mails, `Config::leave_mails_marker` is `none_…`.
//!
//! The version keeps its id after the restore. So that it does not wait for ever, opening the database stores the id in
//! `State::open_since_ids`, and an id in that list has no further effect.
//!
//! Each version also has an *epoch*, a number that grows with every change of database. The old database records the
//! epoch of each move away from it.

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

    /// Whether the database has been open since this backup was taken, or this id was deployed.
    pub(super) fn was_open_since(&self, id: &String) -> bool {
        self.state.open_since_ids.contains(id)
    }

    /// The backup that must still be restored before this version accepts mail.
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
        // Suppose the move away from here had epoch 5. A version with epoch 4 dates from before that move, whereas one
        // with epoch 6 has returned from the other database.
        let has_moved_back = self
            .state
            .moves
            .iter()
            .any(|away| away.epoch <= self.config.database_epoch);
        // `deploy --leave-mails` may also have returned to a database that was closed long ago. Had this version closed
        // the database itself, it would have stored its `none_…` id.
        let was_closed_before_deployment = self.unrecorded_leave_mails_id().is_some();
        has_moved_back || was_closed_before_deployment
    }

    /// The latest move away from this database, if it is newer than this version of the Worker.
    pub(super) fn newer_move(&self) -> Option<&Move> {
        let latest = self.state.moves.iter().max_by_key(|away| away.epoch);
        latest.filter(|away| away.epoch > self.config.database_epoch)
    }

    /// The `none_…` id that `deploy --leave-mails` gave this version, as long as the database lacks it.
    pub(super) fn unrecorded_leave_mails_id(&self) -> Option<&String> {
        self.config
            .leave_mails_marker
            .as_ref()
            .filter(|id| !self.was_open_since(id))
    }
}
