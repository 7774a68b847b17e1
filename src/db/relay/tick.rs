//! The last transaction of a *tick*, one run of the relay, which queues due mails every minute. It records that the
//! tick ran, for `/health`, and does a bounded amount of each housekeeping task in the same round trip.

use super::allowance::Allowance;
use super::{counts, delete, prune};
use crate::config::Config;
use crate::db::backup;
use crate::db::monitoring::ended_alarms::{self, EndedAlarm};
use crate::db::monitoring::troubles::{Measured, Measuring, News, Reader};
use crate::db::monitoring::{rates, samples};
use crate::db::operate::operator_log::{self, Linked};
use crate::db::operate::pauses;
use crate::db::provider_events::{events, reconciliations};
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::{Millis, whole_ms};
use crate::ports::database::{Database, DatabaseError};

/// How long a rate limit's row (*bucket*) must be idle before it is deleted, in ms. It exceeds any clock skew, so a
/// Worker with a slow clock cannot reuse a time slot.
const BUCKET_IDLE_MS: i64 = 3_600_000;
/// How many buckets one tick deletes at most. Recipient domains have a bucket each, and a tick's mails have fewer
/// domains.
const BUCKETS_MAX: i64 = 1_000;

/// What the tick has done and observed.
pub struct TickRecord {
    /// The number of mails that were queued.
    pub published: usize,
    /// The number of mails whose state the tick changed without queueing them.
    pub moved: usize,
    /// The error code, if the queue rejected a message.
    pub queue_error: Option<&'static str>,
    /// Whether an earlier call of this tick has not reached the database, or got no response.
    pub has_database_failed: bool,
    /// The number of messages in the queue if the oldest of them is overdue, and otherwise 0.
    pub stuck_messages: i64,
    /// What the housekeeping may use. The tick itself is always recorded.
    pub allowance: Allowance,
}

/// The removal of old data that is left for further transactions. *Pruning* removes a mail's content and history, and
/// *deletion* removes the mail itself.
#[derive(Default)]
pub struct Cleanup {
    /// How many mails the next transaction may prune; `None` if nothing is past its retention.
    pub mails_to_prune: Option<i64>,
    /// Set if this tick should run the deletion of old mails.
    pub deletion: Option<delete::Turn>,
}

/// The follow-up work that the transaction found for its caller.
pub struct TickFollowUp {
    /// Mails that are still due, counted up to 1000. Bulk mails that wait for their turn are excluded.
    pub remaining: i64,
    /// What is left to remove.
    pub cleanup: Cleanup,
    /// Whether the daily consistency check (reconciliation) is due, and fits into today's rows.
    pub is_reconciliation_due: bool,
    /// The figures for the list of troubles, unless the day's rows are too short to read them.
    pub measured: Option<Measured>,
    /// The ends of alarms that are still to be posted.
    pub ends_to_post: Vec<EndedAlarm>,
    /// Lines of the operator log that have yet to be linked into the hash chain that makes tampering evident.
    pub unlinked: Vec<Linked>,
    /// The id of a backup that was started and then abandoned. Its change tracking still slows every write.
    pub abandoned_backup: Option<String>,
}

/// Updates the relay's health row, and does the housekeeping.
///
/// Safe to retry: a second run writes the same health row, and prunes the next mails.
///
/// # Errors
/// [`DatabaseError`]; the next tick writes it again.
pub async fn record_tick(
    database: &impl Database,
    config: &Config,
    now: Millis,
    tick: &TickRecord,
) -> Result<TickFollowUp, DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    // Match provider events that arrived before their mail was known, and update the delivery statistics.
    transaction.add_all(events::match_late_events(&config.policy.with_unsubscribe(), now));
    rates::count(&mut transaction);
    // Pause the families that have `pause_on_bounces` and too many bounces or complaints.
    let guarded = config.policy.families().filter(|family| family.pause_on_bounces);
    let guarded_families = Vec::from_iter(guarded.map(|family| family.name));
    rates::pause_bouncing(&mut transaction, &guarded_families, now);

    // This read needs the time of the last judgement, which the next statement renews.
    let checks_alarms = tick.allowance.checks_alarms(now);
    let reader = Reader::Tick {
        stuck_messages: tick.stuck_messages,
    };
    let news = checks_alarms.then(|| News::add(&mut transaction, config, reader, now));

    // Record this run for `/health`, and count the mails that are still due.
    let remaining = transaction.fetch(query!(
        "relay/tick",
        now,
        tick_ms = whole_ms(config.timing.tick),
        published = tick.published,
        moved = tick.moved,
        broker_error = tick.queue_error,
        has_failed = tick.has_database_failed,
        judged_at = checks_alarms.then_some(now)
    ));

    // Delete the rows of idle rate limits.
    transaction.add(query!(
        "relay/prune_buckets",
        full_since = now.get().saturating_sub(BUCKET_IDLE_MS),
        rows_max = BUCKETS_MAX
    ));
    // Events are kept until they are posted to the apps. If no app has a webhook any more, they would pile up.
    if config.app_endpoints.is_empty() {
        transaction.add(query!("app_events/stop_webhook"));
    }
    // Remove the content and history of mails whose retention period is over.
    let allowance = &tick.allowance;
    let pruned = allowance.pruning_page(prune::FEW_MAILS).map(|page| {
        counts::prune_page(&mut transaction, config.policy, now, allowance.counts_max());
        prune::prune_page(
            &mut transaction,
            config.policy,
            now,
            now.minus(config.timing.retention),
            page,
        )
    });
    // This statement returns a row if a round of deletion is due, and reserves that round for this tick.
    let deletion = allowance
        .deletion(config)
        .map(|deletion| transaction.fetch(delete::reserve_pass(now, deletion)));

    // Delete the pauses of providers that are no longer in use, and those that were lifted. Without a fallback
    // provider, `scopes` is empty, so every provider's pause is deleted.
    transaction.add(query!(
        "relay/forget_provider_pauses",
        scopes = json(&config.providers.pause_scopes()),
        now
    ));
    // Wake the mails whose family was switched off or whose provider account was missing, if a deployment has changed
    // that.
    transaction.add(query!(
        "relay/release",
        is_held_by_family = config.policy.is_held_by_family(),
        providers = json(&Vec::from_iter(config.providers.configured())),
        provider_scope = config.provider_scope.as_str(),
        now,
        rows_max = pauses::WAKE_ROWS_MAX
    ));
    let reconciliation_due = transaction.fetch(reconciliations::due(now));

    // Update the dashboard's chart, and measure the troubles.
    samples::record_sample(&mut transaction, now);
    let measuring = news.map(|news| Measuring::add(&mut transaction, news, config, now));
    transaction.add_all(ended_alarms::prune(now));
    let ends_to_post = transaction.fetch(ended_alarms::to_post(now));
    let unlinked = transaction.fetch(operator_log::unlinked());
    let abandoned = transaction.fetch(backup::read::abandoned(now));

    let results = transaction.run(database).await?;
    Ok(TickFollowUp {
        remaining: results.one(&remaining)?,
        cleanup: Cleanup {
            mails_to_prune: pruned.map_or(Ok(None), |pruned| pruned.next_mails_max(&results))?,
            deletion: results.all_or_empty(deletion)?.pop(),
        },
        is_reconciliation_due: results
            .first(&reconciliation_due)?
            .is_some_and(|rows| allowance.may_read(rows)),
        measured: measuring
            .map(|measuring| measuring.read(&results, config))
            .transpose()?,
        ends_to_post: results.all(&ends_to_post)?,
        unlinked: results.all(&unlinked)?,
        abandoned_backup: results.first(&abandoned)?,
    })
}
