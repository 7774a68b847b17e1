//! The transaction at the end of each tick: it records the tick, and does a portion of all housekeeping.

use super::kept_back::{self, Sender};
use super::{delete, prune};
use crate::db::backup;
use crate::db::monitoring::alarms::{AlarmCheck, AlarmSettings, Raised};
use crate::db::monitoring::{rates, samples};
use crate::db::operate::operator_log::{self, Linked};
use crate::db::operate::pauses;
use crate::db::provider_events::{events, reconciliations};
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::alarm::Alarm;
use crate::mail::daily::DailyLimit;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// What a tick records.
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
    /// Whether old mails are deleted.
    pub deletes: bool,
    /// What this version may send.
    pub sender: Sender<'a>,
    /// The scopes of the providers that can have a pause of their own.
    pub pause_scopes: &'a [String],
    /// The families with `pause_on_bounces`.
    pub guarded_families: &'a [&'a str],
    /// What alarms need to know.
    pub alarm_settings: AlarmSettings,
    /// The apps that have `per_day`.
    pub daily_limits: &'a [DailyLimit],
    /// Whether the app has an endpoint for events.
    pub has_webhook: bool,
}

/// What a tick has still to remove.
#[derive(Clone, Copy, Debug, Default)]
pub struct Cleanup {
    /// How many mails the next transaction may prune; `None` if nothing is past its retention.
    pub prunes: Option<i64>,
    /// Whether a pass of the deletion is due.
    pub deletes: bool,
}

/// What a tick's end found.
#[derive(Clone, Debug)]
pub struct TickSeen {
    /// Rows that need no admission and are still due, counted up to 1000.
    pub remaining: i64,
    /// What is left to remove.
    pub cleanup: Cleanup,
    /// Whether a day is due for reconciliation.
    pub day_is_over: bool,
    /// Alarms that are new, and those that `ALARM_URL` has not accepted yet.
    pub alarms: Vec<Raised>,
    /// Alarms that are over.
    pub over: Vec<Alarm>,
    /// Lines of the operators' log that are not linked yet.
    pub unlinked: Vec<Linked>,
    /// A backup that was begun and is no longer read. Each write still pays for it.
    pub abandoned_backup: Option<String>,
}

/// Overwrites the relay's health row. It also links waiting receipts, counts the rates, prunes old mails and idle buckets,
/// wakes mails that nothing holds back any more, takes a sample and checks the alarms.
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
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add_all(events::joined_late(now));
    rates::count(&mut transaction);
    rates::pause_bouncing(&mut transaction, tick.guarded_families, now);
    let remaining = transaction.fetch(query!(
        "relay/tick",
        now = now,
        published = tick.published,
        moved = tick.moved,
        broker_error = tick.broker_error
    ));
    transaction.add(query!(
        "relay/prune_buckets",
        full_since = now.get().saturating_sub(FULL_FOR_MS),
        rows_max = BUCKETS_MAX
    ));
    if !tick.has_webhook {
        transaction.add(query!("app_events/stop_webhook"));
    }
    let pruned = prune::add(&mut transaction, now, tick.prune_settled_until, prune::FEW_MAILS);
    let deletion = tick.deletes.then(|| transaction.fetch(delete::lease(now)));
    transaction.add(query!(
        "relay/forget_provider_pauses",
        scopes = json(&tick.pause_scopes),
        now = now
    ));
    transaction.add(pauses::wake(None, now));
    transaction.add(kept_back::released(&tick.sender, now));
    let day_due = transaction.fetch(reconciliations::due(now));
    samples::take(&mut transaction, now);
    let alarms = AlarmCheck::add(&mut transaction, now, tick.alarm_settings, tick.daily_limits);
    let unlinked = transaction.fetch(operator_log::unlinked());
    let abandoned = transaction.fetch(backup::read::abandoned(now));
    let results = transaction.run(database).await?;
    let (alarms, over) = alarms.read(&results)?;
    Ok(TickSeen {
        remaining: results.one(&remaining)?,
        cleanup: Cleanup {
            prunes: pruned.next(&results)?,
            deletes: deletion.map_or(Ok(0), |leased| results.count(&leased))? > 0,
        },
        day_is_over: results.count(&day_due)? > 0,
        alarms,
        over,
        unlinked: results.all(&unlinked)?,
        abandoned_backup: results.first(&abandoned)?,
    })
}

/// How long a bucket of the pace is idle before it is deleted, in ms. It is longer than any clock is behind, so that no
/// slot is given twice.
const FULL_FOR_MS: i64 = 3_600_000;
/// Buckets that one tick removes at most: a tick's mails have fewer domains.
const BUCKETS_MAX: i64 = 1_000;
