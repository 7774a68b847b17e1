//! The Worker's side of `sealpost restore`. The command calls `begin_restore`, which closes the database to new mail,
//! then `clear` and `insert` for each table, `settle`, and `finish`, which opens it again.
//!
//! The danger is an outdated backup: a mail that was waiting in Monday's backup may have been sent on Tuesday, and must
//! not go out again after Wednesday's restore. `settle` prevents that.
//!
//! A restore is *lossless* if nothing has happened since its backup, as in a move to another database.
//! `src/api/backup/phase.rs` explains moves, and the list `open_since_ids`.
//!
//! Each step is one request. `unmoved_view` reads the database's state, and fails if the installation has moved to
//! another database.

use serde_json::{Value as Json, json};

use super::{DatabaseView, Phase, StepContext, invalid, require_known_schema};
use crate::db::backup::moves::CLOSED_BY_MOVE;
use crate::db::backup::{REPLACED, kept, kept_changes, load};
use crate::mail::codes::RefusalCode;
use crate::operate::handler::Failure;
use crate::ports::database::{Database, DatabaseError};

/// The result in the operator log of a restore that has paused sending, because its backup may be outdated.
const PAUSED: &str = "paused";

impl<D: Database> StepContext<'_, D> {
    pub(super) async fn begin_restore(&self) -> Result<Json, Failure> {
        let view = self.unmoved_view().await?;
        require_known_schema(&view)?;
        load::begin(self.database, &view.state, &self.arguments.backup, self.by.now).await?;
        Ok(json!({}))
    }

    /// Whether the backup being restored is the one that closed the last database in use (`lossless_backup`), and this
    /// database has not been open since.
    fn is_up_to_date_backup(&self, view: &DatabaseView<'_>) -> bool {
        let id = &self.arguments.backup;
        view.lossless_backup() == Some(id) && !view.was_open_since(id)
    }

    /// Deletes a batch of a table's rows. The command repeats this step until nothing is deleted.
    pub(super) async fn clear(&self) -> Result<Json, Failure> {
        let table = self.table()?;
        // Even the restore of an up-to-date backup keeps things, since it may be given up for an older one. A move
        // accepts no other.
        let keeps = self.view().await?.awaited_by_move().is_none();
        if keeps && table.outlasts_restore() {
            return Ok(json!({ "deleted": 0 }));
        }
        self.require_below_ceiling().await?;
        let deleted = load::clear(self.database, &self.arguments.backup, table, keeps).await?;
        Ok(json!({ "deleted": deleted }))
    }

    pub(super) async fn insert(&mut self) -> Result<Json, Failure> {
        self.require_below_ceiling().await?;
        let (table, arguments) = (self.table()?, core::mem::take(&mut self.arguments));
        // The column names are interpolated into SQL.
        let is_plain = |name: &String| {
            name.bytes()
                .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'))
        };
        if !arguments.columns.iter().all(is_plain) {
            return Err(invalid());
        }
        // Deleting old mails needs an index, which `load::insert` creates before the table grows large.
        let deletes_old_mails = self.config.timing.delete_after.is_some();
        load::insert(
            self.database,
            &arguments.backup,
            arguments.position.as_ref(),
            table,
            &arguments.columns,
            arguments.rows,
            deletes_old_mails,
        )
        .await?;
        Ok(json!({}))
    }

    /// Brings the loaded rows up to date. The command repeats this step until the response has `isSettled`, and only
    /// then uploads the attachments, so that no erased one comes back.
    pub(super) async fn settle(&self) -> Result<Json, Failure> {
        let progress = self.settle_next(&self.unmoved_view().await?).await?;
        Ok(progress.unwrap_or_else(|| json!({ "isSettled": true })))
    }

    /// Does the next piece of work that must precede the opening, and reports it; `None` if none is left.
    ///
    /// It fails if another command has taken over the database. A backup that may be outdated needs these, in order:
    ///
    /// 1. The kept mails are put back, with the keys of those that have gone out.
    /// 2. The backup's other waiting mails get the state `unknown` (possibly sent, so not retried).
    /// 3. The kept changes are applied, and the other keys put back. These so cancel no mail that may have been sent.
    /// 4. The erasures are repeated. They come last, because they reach only mails that have ended.
    async fn settle_next(&self, view: &DatabaseView<'_>) -> Result<Option<Json>, Failure> {
        let (arguments, database) = (&self.arguments, self.database);
        let id = &arguments.backup;
        if view.state.restoring_from.as_ref() != Some(id) {
            // Report the error that the database's own check would give.
            return Err(DatabaseError::Constraint { guard: Some(REPLACED) }.into());
        }
        // Verify the row counts, and restore the triggers and `AUTOINCREMENT` counters.
        load::complete(database, &view.state, id, &arguments.counts, &arguments.sequences).await?;
        if self.is_lossless(view) {
            return Ok(None);
        }
        let mut kept_count = kept::put_back(database, id, false, self.by.now).await?;
        if kept_count == 0 {
            let marked_count = load::mark_unknown(database, id, self.by.now, self.config.timing.skew).await?;
            if marked_count > 0 {
                return Ok(Some(json!({ "unknown": marked_count })));
            }
            kept_count = kept_changes::apply(database, id, self.by.now).await?;
        }
        if kept_count == 0 {
            kept_count = kept::put_back(database, id, true, self.by.now).await?;
        }
        if kept_count > 0 {
            self.require_below_ceiling().await?;
            return Ok(Some(json!({ "kept": kept_count })));
        }
        self.repeat_erasure().await
    }

    /// `is_up_to_date_backup` checks only the backup's id. `is_final` comes from the backup's file, and confirms that
    /// the file has every change up to the last one in the closed database.
    fn is_lossless(&self, view: &DatabaseView<'_>) -> bool {
        self.arguments.is_final && self.is_up_to_date_backup(view)
    }

    /// Opens the database, unless something is left to settle. If the backup may be outdated, sending is paused first.
    /// If this restore has already opened the database, the response was lost, and is given again.
    pub(super) async fn finish(&self) -> Result<Json, Failure> {
        let view = self.unmoved_view().await?;
        let id = &self.arguments.backup;
        // Opening the database puts the id of the restored backup at the end of this list.
        let was_opened_by_this_restore = view.state.open_since_ids.last() == Some(id);
        if was_opened_by_this_restore && !view.is_restoring() && !view.state.is_closed {
            return Ok(json!({ "isOpen": true, "isPaused": view.state.is_paused }));
        }
        if let Some(progress) = self.settle_next(&view).await? {
            return Ok(progress);
        }
        if self.is_lossless(&view) {
            return self.open(&view, id, "complete").await;
        }
        self.pause_sending().await?;
        self.open(&view, id, PAUSED).await
    }

    /// Pauses every family except the urgent ones, such as sign-in codes.
    async fn pause_sending(&self) -> Result<(), DatabaseError> {
        let families = self.config.policy.families().filter(|family| !family.urgent);
        let names = Vec::from_iter(families.map(|family| family.name));
        load::pause(self.database, &self.arguments.backup, &names, self.by.now).await
    }

    /// Opens a closed database without restoring anything, which is allowed only if its data is still up to date.
    pub(super) async fn reopen(&self) -> Result<Json, Failure> {
        let view = self.unmoved_view().await?;
        match view.phase() {
            Phase::Closed => {
                // This is the backup that closed the database, or a placeholder if a move closed it without one.
                let id = view
                    .state
                    .closed_by
                    .clone()
                    .unwrap_or_else(|| CLOSED_BY_MOVE.to_owned());
                self.open(&view, &id, "reopened").await
            }
            Phase::Empty | Phase::InUse => Ok(json!({ "isOpen": true })),
            Phase::Restoring | Phase::AwaitsMove | Phase::NeedsBackup | Phase::Conflict | Phase::Moved => {
                Err(Failure::refused(
                    RefusalCode::RestoreIncomplete,
                    "The database lacks emails, or another may have sent them since it was closed. Run sealpost restore with the newest backup.",
                ))
            }
        }
    }

    /// Opens the database, and writes `result` to the operator log. `id` is the backup that was restored or, for
    /// `reopen`, the one that had closed the database.
    ///
    /// It also extends `open_since_ids`, where an id means "the database has been open since this id was made".
    async fn open(&self, view: &DatabaseView<'_>, id: &String, result: &str) -> Result<Json, Failure> {
        let mut open_since_ids = view.state.open_since_ids.clone();
        // Listing the awaited backup ends the Worker's wait for it.
        open_since_ids.extend(view.awaited_backup().cloned());
        // Listing the id from `deploy --leave-mails` lets the Worker reopen the database if it is closed again.
        open_since_ids.extend(view.unrecorded_leave_mails_id().cloned());
        // Listing the backup that closed the database marks that backup as outdated.
        open_since_ids.extend(view.state.closed_by.clone());
        // The backup `id` is outdated too. It goes last, which is how `finish` recognises a repeated request.
        open_since_ids.retain(|other| other != id);
        open_since_ids.push(id.clone());
        load::open(self.database, &view.state, &open_since_ids, id, result, &self.by).await?;
        // `view` was read at the start of this request, so it lacks a pause that `finish` has just begun.
        Ok(json!({ "isOpen": true, "isPaused": view.state.is_paused || result == PAUSED }))
    }
}
