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
//! The phase follows from the stored [`State`] and from two variables that `deploy` sets on each version:
//! `DATABASE_EPOCH` grows with every change of database, and `AWAITED_BACKUP` names the backup to restore first.
//!
//! The state has these fields:
//!
//! - `closed_by` is the id of the backup that closed the database.
//! - `loading` is the id of the backup that is being restored.
//! - `restored` lists backup ids and values of `AWAITED_BACKUP` after which the database has been open again.
//! - `moves` lists the moves away from this database since it was last open.
//!
//! An open database changes, so a backup in `restored` is outdated, and is not awaited any more.

use serde::Serialize;

use super::Step;
use crate::db::backup::State;
use crate::db::backup::moves::{Move, NO_BACKUP};

/// The prefix of `AWAITED_BACKUP` when the database was lost, so that any backup may be restored.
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

impl<W> Step<'_, W> {
    pub(super) fn phase(&self, state: &State) -> Phase {
        let awaited = self.awaited(state);
        let newest_backup = awaited.or(self.closing_backup(state));
        // If the newest backup is the one that closed this very database, the database already has all its data.
        let is_up_to_date = newest_backup.is_some() && newest_backup == state.closed_by.as_ref();
        match (state.is_closed, awaited) {
            _ if self.newer_move(state).is_some() => Phase::Moved,
            _ if state.loading.is_some() => Phase::Restoring,
            (false, None) if state.holds_data => Phase::InUse,
            (false, None) => Phase::Empty,
            (false, Some(_)) if state.holds_data => Phase::Conflict,
            (true, _) if is_up_to_date || self.is_empty(state) => Phase::Closed,
            _ if self.awaited_by_move(state).is_some() => Phase::AwaitsMove,
            _ => Phase::NeedsBackup,
        }
    }

    /// The backup that must still be restored before this version accepts mail.
    pub(super) fn awaited(&self, state: &State) -> Option<&String> {
        let awaited = self.config.awaited_backup.as_ref();
        awaited.filter(|id| !state.restored.contains(id))
    }

    /// The awaited backup, if it must be one particular file.
    pub(super) fn awaited_by_move(&self, state: &State) -> Option<&String> {
        self.awaited(state).filter(|id| !id.starts_with(ANY_BACKUP))
    }

    /// The only backup whose restore loses nothing. After a lost database this is an `any_…` id, which matches no
    /// backup.
    pub(super) fn expected_backup<'a>(&'a self, state: &'a State) -> Option<&'a String> {
        // `NO_BACKUP` is a placeholder, stored if a move closed the database without a backup.
        let closing = self.closing_backup(state).filter(|id| *id != NO_BACKUP);
        self.awaited(state).or(closing)
    }

    /// The backup that closed the database, unless it is outdated because another database has been in use since.
    fn closing_backup<'a>(&self, state: &'a State) -> Option<&'a String> {
        // This version is at least as new as a move away from here, so the Worker has left this database and come back.
        let has_returned = state
            .moves
            .iter()
            .any(|past_move| past_move.epoch <= self.config.database_epoch);
        let is_current = !has_returned && self.left_behind(state).is_none();
        state.closed_by.as_ref().filter(|_| is_current)
    }

    /// The latest move away from this database, if it is newer than this version of the Worker.
    pub(super) fn newer_move<'a>(&self, state: &'a State) -> Option<&'a Move> {
        let last = state.moves.iter().max_by_key(|past_move| past_move.epoch);
        last.filter(|past_move| past_move.epoch > self.config.database_epoch)
    }

    /// Whether the database has no data, and no restore is running or awaited.
    pub(super) fn is_empty(&self, state: &State) -> bool {
        !state.holds_data && state.loading.is_none() && self.awaited(state).is_none()
    }

    /// The marker (`none_…`) that `deploy --leave-mails` puts into `AWAITED_BACKUP` when it changes the database
    /// without moving the mails. `None` once this database has added it to `restored`.
    ///
    /// A database that was closed before that deployment must not reopen: another may have sent its mails meanwhile.
    pub(super) fn left_behind(&self, state: &State) -> Option<&String> {
        let marker = self.config.left_behind.as_ref();
        marker.filter(|marker| !state.restored.contains(marker))
    }
}
