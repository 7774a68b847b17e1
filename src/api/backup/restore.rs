//! The Worker's side of `sealpost restore`. The command calls `begin`, which closes the database to new mail, then
//! `clear` and `insert` for each table, and `finish`, which opens it again.
//!
//! A `Step` is one such request, and `step.by` has its operator and time. `Step::unmoved_state` reads the database's
//! `State`, but fails if the mails have moved to another database.
//!
//! In the state, `loading` is the id of the backup that is being restored. `restored` lists the backups after which the
//! database has been open again, and which may therefore lack its latest changes.

use serde_json::{Value as Json, json};

use super::{Phase, Step, invalid};
use crate::db::backup::moves::NO_BACKUP;
use crate::db::backup::{REPLACED, State, load};
use crate::mail::codes::RefusalCode;
use crate::operate::handler::Failure;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The result in the operator log of a restore that has paused sending, because its backup may be outdated.
const PAUSED: &str = "paused";

pub(super) async fn begin<W: World>(step: &Step<'_, W>) -> Result<Json, Failure> {
    load::begin(
        step.world.database(),
        &step.unmoved_state().await?,
        &step.arguments.backup,
    )
    .await?;
    Ok(json!({}))
}

/// Whether this is the backup that closed the last database in use, so that nothing has happened since.
fn is_up_to_date_backup<W: World>(step: &Step<'_, W>, state: &State) -> bool {
    let id = &step.arguments.backup;
    step.expected_backup(state) == Some(id) && !state.restored.contains(id)
}

/// Deletes a batch of a table's rows. The command repeats this step until nothing is deleted.
pub(super) async fn clear<W: World>(step: &Step<'_, W>) -> Result<Json, Failure> {
    let table = step.table()?;
    // This applies to the tables of suppressions (recipients who must get no mail). An outdated backup lacks the latest
    // ones, so the present rows are kept.
    if table.outlasts_restore() && !is_up_to_date_backup(step, &step.state().await?) {
        return Ok(json!({ "deleted": 0 }));
    }
    let deleted = load::clear(step.world.database(), &step.arguments.backup, table).await?;
    Ok(json!({ "deleted": deleted }))
}

pub(super) async fn insert<W: World>(step: &mut Step<'_, W>) -> Result<Json, Failure> {
    let (table, arguments) = (step.table()?, core::mem::take(&mut step.arguments));
    // The column names are interpolated into SQL.
    let is_plain = |name: &String| {
        name.bytes()
            .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'))
    };
    if !arguments.columns.iter().all(is_plain) {
        return Err(invalid());
    }
    // Deleting old mails needs an index, which `load::insert` creates before the table grows large.
    let (database, deletes_old_mails) = (step.world.database(), step.config.timing.delete_after.is_some());
    load::insert(
        database,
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
pub(super) async fn finish<W: World>(step: &Step<'_, W>) -> Result<Json, Failure> {
    let (state, arguments, database) = (step.unmoved_state().await?, &step.arguments, step.world.database());
    let id = &arguments.backup;
    if state.loading.is_none() && !state.is_closed && state.restored.last() == Some(id) {
        // The restore has already finished. The command repeats the step because the response was lost.
        return Ok(json!({ "isOpen": true, "isPaused": state.is_paused }));
    }
    if state.loading.as_ref() != Some(id) {
        // Another command has taken over. Report it with the error that the database's own check would give.
        return Err(DatabaseError::Constraint { guard: Some(REPLACED) }.into());
    }
    // Verify the row counts, and restore the triggers and `AUTOINCREMENT` counters.
    load::complete(database, &state, id, &arguments.counts, &arguments.sequences).await?;
    // A final backup was read to its end after its database had stopped accepting mail.
    let loses_nothing = arguments.is_final && is_up_to_date_backup(step, &state);
    if !loses_nothing {
        // Mark one batch of waiting mails as `unknown`.
        let unknown = load::mark_unknown(database, id, step.by.now, step.config.timing.skew).await?;
        if unknown > 0 {
            return Ok(json!({ "unknown": unknown }));
        }
        // Urgent kinds of mail, such as sign-in codes, are not paused.
        let families_to_pause = step.config.policy.families().filter(|family| !family.urgent);
        load::pause(
            database,
            id,
            &Vec::from_iter(families_to_pause.map(|family| family.name)),
            step.by.now,
        )
        .await?;
    }
    open(step, &state, id, if loses_nothing { "complete" } else { PAUSED }).await
}

/// Opens a closed database without restoring anything, which is allowed only if its data is still up to date.
pub(super) async fn reopen<W: World>(step: &Step<'_, W>) -> Result<Json, Failure> {
    let state = step.unmoved_state().await?;
    match step.phase(&state) {
        Phase::Closed => {
            let id = state.closed_by.clone().unwrap_or_else(|| NO_BACKUP.to_owned());
            open(step, &state, &id, "reopened").await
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
/// The backup that closed the database, the awaited one, and any marker of `deploy --leave-mails` (`left_behind`) are
/// added to `restored`, so that they do not count as current again. `id` goes last, which is how `finish` recognises a
/// repeated request.
async fn open<W: World>(step: &Step<'_, W>, state: &State, id: &String, result: &str) -> Result<Json, Failure> {
    let obsolete_ids = [step.awaited(state), step.left_behind(state), state.closed_by.as_ref()];
    let obsolete_ids = obsolete_ids.into_iter().flatten();
    let earlier = state.restored.iter().chain(obsolete_ids).filter(|other| *other != id);
    let restored = Vec::from_iter(earlier.chain([id]).cloned());
    load::open(step.world.database(), state, &restored, (id, result), &step.by).await?;
    Ok(json!({ "isOpen": true, "isPaused": state.is_paused || result == PAUSED }))
}
