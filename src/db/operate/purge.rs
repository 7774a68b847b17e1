//! The queries behind `sealpost purge`, with which an operator cancels all unsent mails that match a filter.

use az::SaturatingAs;
use serde::{Deserialize, Serialize};

use super::dead_letters::DeadClass;
use super::operator_log::Attribution;
use crate::db::monitoring::figures::COUNT_MAX;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::row_budget::{Rank, RowCount};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

const PURGED_MAIL: RowCount = RowCount::new(15, 80);

/// The states of the mails to cancel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// Mails that wait to be sent, whether or not they are already queued.
    #[default]
    Pending,
    /// Dead letters: mails that were given up until an operator acts.
    Dead,
    /// Both.
    All,
}

/// Selects the mails to cancel. `purge_chosen.sql` never selects a mail that may be in flight, or may have gone out.
pub struct Purge<'a> {
    /// In these states.
    pub scope: Scope,
    /// Only mails of this family.
    pub family: Option<&'a str>,
    /// Only mails of one app, given by all the names under which its mails are stored.
    pub app: Option<&'a [String]>,
    /// Only dead letters of this class.
    pub class: Option<DeadClass>,
    /// Only mails recorded at or after this time.
    pub recorded_from: Option<Millis>,
    /// Only mails recorded at or before this time.
    pub recorded_until: Option<Millis>,
    /// The maximum number of mails. Waiting mails are chosen by due time, and dead letters by age.
    pub rows_max: i64,
}

/// The canceled mails of one family and former state.
#[derive(Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(rename = "PurgedKind"))]
#[derive_with(row)]
pub struct PurgedGroup {
    pub(crate) family: String,
    // `waiting` or `dead_letter`.
    pub(crate) was: String,
    pub(crate) count: i64,
}

/// The result of a purge.
pub struct Purged {
    /// The ids of the canceled mails.
    pub ids: Vec<String>,
    /// Their numbers by family and previous state.
    pub kinds: Vec<PurgedGroup>,
    /// Matching mails that are left for another purge, counted up to [`COUNT_MAX`].
    pub remaining: i64,
    /// How many of the canceled and remaining mails were scheduled for later.
    pub scheduled: i64,
    /// Matching mails that were skipped because they may be in flight or sent, counted up to [`COUNT_MAX`].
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
        is_forecast: bool,
        /// This and `scheduled` are totals over all matching mails, repeated in every row.
        matching: i64,
        scheduled: i64,
    }

    let waiting = purge.scope != Scope::Dead;
    let dead = purge.scope != Scope::Pending;
    let recorded_from = purge.recorded_from.map_or(i64::MIN, Millis::get);
    let recorded_until = purge.recorded_until.map_or(i64::MAX, Millis::get);
    let app = &purge.app.map_or(libsql::Value::Null, |names| json(&names));
    let mut transaction = TransactionBuilder::read();
    let found = transaction.fetch::<Found>(query!(
        "operate/purge_chosen",
        now = by.now,
        waiting,
        dead,
        family = purge.family,
        app,
        recorded_until,
        rows_max = purge.rows_max,
        class = purge.class.map(DeadClass::as_str),
        counted_max = COUNT_MAX + purge.rows_max,
        recorded_from
    ));
    let passed_over = transaction.fetch(query!(
        "operate/purge_skipped",
        waiting,
        family = purge.family,
        app,
        recorded_until,
        counted_max = COUNT_MAX,
        recorded_from
    ));
    let results = transaction.run(database).await?;
    let found = results.all(&found)?;
    let passed_over = results.one(&passed_over)?;
    let (matching, scheduled) = found.first().map_or((0, 0), |found| (found.matching, found.scheduled));
    let ids: Vec<&str> = found.iter().map(|found| found.id.as_str()).collect();
    let ids = &json(&ids);
    let mut transaction = TransactionBuilder::write();
    // The day's forecast has the sending of the other mails, so canceling those saves rows.
    let unforeseen = found.iter().filter(|found| !found.is_forecast).count();
    if unforeseen > 0 {
        transaction.can_wait(Rank::Ordinary, PURGED_MAIL.times(unforeseen));
    }
    // Count the mails and write the operator log first, while the mails still have their previous states.
    let kinds = transaction.fetch(query!("operate/purge_kinds", ids, waiting, dead));
    transaction.add(log_query!(
        "operate/log_purge",
        by,
        ids,
        waiting,
        dead,
        selection = by.selection
    ));
    let canceled_ids = transaction.fetch::<String>(query!("operate/purge", ids, waiting, dead, now = by.now));
    let results = transaction.run(database).await?;
    let ids = results.all(&canceled_ids)?;
    Ok(Purged {
        scheduled,
        remaining: matching.saturating_sub(ids.len().saturating_as()),
        ids,
        kinds: results.all(&kinds)?,
        passed_over,
    })
}
