//! What the relay writes at the end of each tick: that it ran, and everything that is done a little at a time.

use libsql::Value;

use super::kept_back::Sender;
use crate::db::guard::{guarded, schema_guard};
use crate::db::operate::operator_log::Linked;
use crate::db::row::{row, rows_at};
use crate::db::watch::alarms::{Raised, Watch};
use crate::mail::alarm::Alarm;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Transaction};

/// What a tick leaves behind.
#[derive(Clone, Copy, Debug)]
pub struct TickRecord<'a> {
    /// Rows handed to the queue.
    pub published: usize,
    /// Rows that were moved otherwise.
    pub moved: usize,
    /// What the queue refused with; a code of ours.
    pub broker_error: Option<&'static str>,
    /// Rows that were settled at or before this time lose their letters, attempts and events.
    pub prune_settled_until: Millis,
    /// What this version may send.
    pub sender: Sender<'a>,
    /// What alarms need to know.
    pub watch: Watch,
}

/// What a tick's end found.
#[derive(Clone, Debug)]
pub struct TickSeen {
    /// Rows that need no admission and are still due, counted up to 1000.
    pub remaining: i64,
    /// Whether more rows may be past their retention.
    pub more_to_prune: bool,
    /// Whether a day waits to be reckoned.
    pub day_is_over: bool,
    /// Alarms that must be said now, and those that the other system has not taken yet.
    pub alarms: Vec<Raised>,
    /// Alarms that are over.
    pub over: Vec<Alarm>,
    /// Lines of the operators' log that are not linked yet.
    pub unlinked: Vec<Linked>,
}

/// "The relay ran." One row, overwritten; the next settled rows are
/// pruned, buckets that have been full for long are removed, and the next rows are woken that nothing keeps back any more.
///
/// Repeatable: it writes the same row, and prunes the next ones.
///
/// # Errors
/// [`DatabaseError`]; the next tick writes it again.
pub async fn record_tick(
    database: &impl Database,
    now: Millis,
    tick: &TickRecord<'_>,
) -> Result<TickSeen, DatabaseError> {
    struct Remaining {
        remaining: i64,
    }
    row!(Remaining { remaining });
    let count = |number: usize| Value::Integer(i64::try_from(number).unwrap_or(i64::MAX));
    let mut statements = vec![
        schema_guard(),
        query!(
            "relay/tick",
            now = now,
            published = count(tick.published),
            moved = count(tick.moved),
            broker_error = tick
                .broker_error
                .map_or(Value::Null, |code| Value::Text(code.to_owned()))
        ),
    ];
    statements.push(query!(
        "relay/prune_buckets",
        full_since = now.get().saturating_sub(FULL_FOR_MS),
        rows_max = BUCKETS_MAX
    ));
    statements.extend(crate::db::receipts::events::joined_late(now));
    let prune_at = statements.len();
    statements.extend(super::prune::statements(now, tick.prune_settled_until));
    statements.push(crate::db::operate::pauses::woken(
        Value::Null,
        Value::Integer(now.get()),
    ));
    statements.push(super::kept_back::released(&tick.sender, now));
    let day_at = statements.len();
    statements.push(crate::db::receipts::reconciliations::due(now));
    statements.extend(crate::db::watch::samples::taken(now));
    let alarms_at = statements.len();
    statements.extend(crate::db::watch::alarms::looked_at(now, tick.watch));
    let lines_at = statements.len();
    statements.push(crate::db::operate::operator_log::unlinked());
    let results = database
        .run(Transaction::repeatable_write(statements))
        .await
        .map_err(guarded)?;
    let remaining: Remaining = rows_at(&results, 1)?.into_iter().next().ok_or(DatabaseError::Shape)?;
    let (alarms, over) = crate::db::watch::alarms::told(&results, alarms_at)?;
    let day_is_over = results.get(day_at).is_some_and(|day| !day.rows.is_empty());
    Ok(TickSeen {
        more_to_prune: super::prune::has_more(&results, prune_at),
        day_is_over,
        alarms,
        over,
        unlinked: crate::db::operate::operator_log::found(&results, lines_at)?,
        remaining: remaining.remaining,
    })
}

/// How long a bucket has been full before it goes, in ms: longer than any clock is behind, so that no slot is given twice.
const FULL_FOR_MS: i64 = 3_600_000;
/// Buckets that one tick removes at most: a tick's mails have fewer domains.
const BUCKETS_MAX: i64 = 1_000;
