//! Cancels many mails at once.

use az::SaturatingAs;
use serde::{Deserialize, Serialize};

use super::operator_log::Attribution;
use super::queues::DeadClass;
use crate::db::monitoring::figures::COUNT_MAX;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Which rows a purge may take.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// What waits, in the database or in the queue.
    #[default]
    Pending,
    /// Dead letters.
    Dead,
    /// Both.
    All,
}

/// Which rows are meant. What may be in flight, or may have gone out, is never among them.
#[derive(Clone, Copy, Debug)]
pub struct Purge<'a> {
    /// In these states.
    pub scope: Scope,
    /// Of this family alone.
    pub family: Option<&'a str>,
    /// Of the app with these names alone.
    pub app: Option<&'a [String]>,
    /// Of the dead letters those of this class alone.
    pub class: Option<DeadClass>,
    /// Recorded at or after this time alone.
    pub recorded_from: Option<Millis>,
    /// Recorded at or before this time alone.
    pub recorded_until: Option<Millis>,
    /// At most so many: of what waits those that are due first, of dead letters the oldest.
    pub rows_max: i64,
}

/// Mails of one family that were in one state.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct PurgedGroup {
    /// The family.
    pub family: String,
    /// `waiting`, or `dead_letter`.
    pub was: String,
    /// How many.
    pub count: i64,
}

/// What a purge came to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Purged {
    /// The rows that it took.
    pub ids: Vec<String>,
    /// What they were.
    pub kinds: Vec<PurgedGroup>,
    /// Rows that match and are still there, counted up to [`COUNT_MAX`].
    pub remaining: i64,
    /// How many of those and of the purged ones were scheduled for later.
    pub scheduled: i64,
    /// Open mails of the same selection that it may not cancel, counted up to [`COUNT_MAX`]. They go on.
    pub passed_over: i64,
}

/// Cancels the first mails that match, and logs each one. If the operation is repeated after a lost response, it cancels
/// the next ones.
///
/// It takes two round trips. A read finds the mails without blocking writers, and a write cancels those that still
/// qualify.
pub async fn purge(database: &impl Database, purge: &Purge<'_>, by: &Attribution<'_>) -> Result<Purged, DatabaseError> {
    #[derive_with(row)]
    struct Found {
        id: String,
        matching: i64,
        scheduled: i64,
    }

    let waiting = matches!(purge.scope, Scope::Pending | Scope::All);
    let dead = matches!(purge.scope, Scope::Dead | Scope::All);
    let from = purge.recorded_from.map_or(i64::MIN, Millis::get);
    let until = purge.recorded_until.map_or(i64::MAX, Millis::get);
    let app = purge.app.map_or(libsql::Value::Null, |names| json(&names));
    let mut transaction = TransactionBuilder::read();
    let found = transaction.fetch::<Found>(query!(
        "operate/purge_chosen",
        now = by.now,
        waiting = waiting,
        dead = dead,
        family = purge.family,
        app = &app,
        recorded_until = until,
        rows_max = purge.rows_max,
        class = purge.class.map(DeadClass::as_str),
        counted_max = COUNT_MAX.saturating_add(purge.rows_max),
        recorded_from = from
    ));
    let passed_over = transaction.fetch(query!(
        "operate/purge_passed_over",
        waiting = waiting,
        family = purge.family,
        app = &app,
        recorded_until = until,
        counted_max = COUNT_MAX,
        recorded_from = from
    ));
    let results = transaction.run(database).await?;
    let found = results.all(&found)?;
    let passed_over = results.first(&passed_over)?.unwrap_or(0);
    let matching = found.first().map_or(0, |found| found.matching);
    let ids: Vec<&str> = found.iter().map(|found| found.id.as_str()).collect();
    let ids = json(&ids);
    let mut transaction = TransactionBuilder::write();
    let kinds = transaction.fetch(query!(
        "operate/purge_kinds",
        ids = &ids,
        waiting = waiting,
        dead = dead
    ));
    transaction.add(query!(
        "operate/purge_lines",
        ids = &ids,
        waiting = waiting,
        dead = dead,
        now = by.now,
        operator = by.operator,
        note = by.note,
        selection = by.selection
    ));
    let taken = transaction.fetch::<String>(query!(
        "operate/purge",
        ids = &ids,
        waiting = waiting,
        dead = dead,
        now = by.now
    ));
    let results = transaction.run(database).await?;
    let ids = results.all(&taken)?;
    Ok(Purged {
        scheduled: found.first().map_or(0, |found| found.scheduled),
        remaining: matching.saturating_sub(ids.len().saturating_as::<i64>()),
        ids,
        kinds: results.all(&kinds)?,
        passed_over,
    })
}
