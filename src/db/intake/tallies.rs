//! Counts that the rows cannot give afterwards: what was told twice and owed once, and what a family in shadow mode would
//! have been kept from sending. Mails that ended too late or suppressed are counted in the same table by triggers.

use libsql::Value;

use crate::db::extras::replays::Replay;
use crate::mail::intent::ReplayMode;
use crate::mail::time::Millis;
use crate::ports::database::Statement;

/// Counts what an intake found, after its rows are in; it writes nothing where there is nothing to count. Facts that
/// another system sent are no mails that were kept back, and are not counted.
///
/// Repeatable: a tally remembers the request that it counted last.
pub(in crate::db) fn count(list: &Value, now: Millis, replay: Option<&Replay<'_>>) -> Option<Statement> {
    match replay.map(|replay| replay.mode) {
        Some(ReplayMode::Backfill) => None,
        Some(ReplayMode::Send) | None => Some(query!("intake/count_duplicates", intents = &list, now = now)),
    }
}
