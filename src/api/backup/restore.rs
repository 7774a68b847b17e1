//! The Worker's side of `sealpost restore`. The command calls `begin_restore`, which closes the database to new mail,
//! then `clear` and `insert` for each table, and `finish`, which opens it again.
//!
//! A `Step` is one such request, and its `by` has its operator and time. `Step::unmoved_view` reads the database's
//! `State`, but fails if the mails have moved to another database.
//!
//! In the state, `loading` is the id of the backup that is being restored. `restored` lists the backups after which the
//! database has been open again, and which may therefore lack its latest changes.

use serde_json::{Value as Json, json};

use super::{DatabaseView, Phase, Step, invalid};
use crate::db::backup::moves::NO_BACKUP;
use crate::db::backup::{REPLACED, load};
use crate::mail::codes::RefusalCode;
use crate::operate::handler::Failure;
use crate::ports::database::{Database, DatabaseError};

/// The result in the operator log of a restore that has paused sending, because its backup may be outdated.
const PAUSED: &str = "paused";

impl<D: Database> Step<'_, D> {
    pub(super) async fn begin_restore(&self) -> Result<Json, Failure> {
        load::begin(self.database, &self.unmoved_view().await?.state, &self.arguments.backup).await?;
        Ok(json!({}))
    }

    /// Whether this is the backup that closed the last database in use, so that nothing has happened since.
    fn is_up_to_date_backup(&self, view: &DatabaseView<'_>) -> bool {
        let id = &self.arguments.backup;
        view.expected_backup() == Some(id) && !view.was_open_since(id)
    }

    /// Deletes a batch of a table's rows. The command repeats this step until nothing is deleted.
    pub(super) async fn clear(&self) -> Result<Json, Failure> {
        let table = self.table()?;
        // This applies to the tables of suppressions (recipients who must get no mail). An outdated backup lacks the
        // latest ones, so the present rows are kept.
        if table.outlasts_restore() && !self.is_up_to_date_backup(&self.view().await?) {
            return Ok(json!({ "deleted": 0 }));
        }
        let deleted = load::clear(self.database, &self.arguments.backup, table).await?;
        Ok(json!({ "deleted": deleted }))
    }

    pub(super) async fn insert(&mut self) -> Result<Json, Failure> {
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
            table,
            &arguments.columns,
            arguments.rows,
            deletes_old_mails,
        )
        .await?;
        Ok(json!({}))
    }

    /// Completes the restore and opens the database. The command repeats this step until the response has `isOpen`.
    ///
    /// If the backup may be outdated, the mails that were waiting in it may have been sent since. To avoid sending them
    /// twice, they first get the state `unknown` (possibly sent, so not retried), and sending is paused.
    pub(super) async fn finish(&self) -> Result<Json, Failure> {
        let view = self.unmoved_view().await?;
        let (arguments, database) = (&self.arguments, self.database);
        let id = &arguments.backup;
        if !view.is_restoring() && !view.state.is_closed && view.state.restored.last() == Some(id) {
            // The restore has already finished. The command repeats the step because the response was lost.
            return Ok(json!({ "isOpen": true, "isPaused": view.state.is_paused }));
        }
        if view.state.loading.as_ref() != Some(id) {
            // Another command has taken over. Report it with the error that the database's own check would give.
            return Err(DatabaseError::Constraint { guard: Some(REPLACED) }.into());
        }
        // Verify the row counts, and restore the triggers and `AUTOINCREMENT` counters.
        load::complete(database, &view.state, id, &arguments.counts, &arguments.sequences).await?;
        // A final backup was read to its end after its database had stopped accepting mail.
        let loses_nothing = arguments.is_final && self.is_up_to_date_backup(&view);
        if !loses_nothing {
            // Mark one batch of waiting mails as `unknown`.
            let unknown = load::mark_unknown(database, id, self.by.now, self.config.timing.skew).await?;
            if unknown > 0 {
                return Ok(json!({ "unknown": unknown }));
            }
            // Urgent kinds of mail, such as sign-in codes, are not paused.
            let families_to_pause = self.config.policy.families().filter(|family| !family.urgent);
            load::pause(
                database,
                id,
                &Vec::from_iter(families_to_pause.map(|family| family.name)),
                self.by.now,
            )
            .await?;
        }
        self.open(&view, id, if loses_nothing { "complete" } else { PAUSED })
            .await
    }

    /// Opens a closed database without restoring anything, which is allowed only if its data is still up to date.
    pub(super) async fn reopen(&self) -> Result<Json, Failure> {
        let view = self.unmoved_view().await?;
        match view.phase() {
            Phase::Closed => {
                let id = view.state.closed_by.clone().unwrap_or_else(|| NO_BACKUP.to_owned());
                self.open(&view, &id, "reopened").await
            }
            Phase::Empty | Phase::InUse => Ok(json!({ "isOpen": true })),
            Phase::Restoring | Phase::AwaitsMove | Phase::NeedsBackup | Phase::Conflict | Phase::Moved => {
                Err(Failure::refused(
                    RefusalCode::RestoreIncomplete,
                    "The database lacks mails, or another may have sent them since it was closed. Run sealpost restore with the newest backup.",
                ))
            }
        }
    }

    /// Opens the database, and writes `result` to the operator log.
    ///
    /// The backup that closed the database, the awaited one, and any marker of `deploy --leave-mails` are added to
    /// `restored`, so that they do not count as current again. `id` goes last, which is how `finish` recognises a
    /// repeated request.
    async fn open(&self, view: &DatabaseView<'_>, id: &String, result: &str) -> Result<Json, Failure> {
        let obsolete_ids = [
            view.awaited_backup(),
            view.unstored_marker(),
            view.state.closed_by.as_ref(),
        ];
        let obsolete_ids = obsolete_ids.into_iter().flatten();
        let earlier = view
            .state
            .restored
            .iter()
            .chain(obsolete_ids)
            .filter(|other| *other != id);
        let restored = Vec::from_iter(earlier.chain([id]).cloned());
        load::open(self.database, &view.state, &restored, id, result, &self.by).await?;
        Ok(json!({ "isOpen": true, "isPaused": view.state.is_paused || result == PAUSED }))
    }
}
