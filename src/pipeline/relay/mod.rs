//! The relay: the job that runs every minute and *publishes* (puts into the queue) every mail that is due and has no
//! queue message. One run is a *tick*.
//!
//! It publishes page after page until nothing is due, within bounds on pages and time. The IO steps, and what a crash
//! right after each leaves behind:
//!
//! 0. *Adopt* the rows of the letterbox, a table into which apps can insert requests, by recording them as mails (see
//!    [`crate::pipeline::letterbox`]). This optional step runs between steps 1 and 2, if step 1 reports such rows.
//! 1. *Page* (one transaction): retry the dead letters (mails that were set aside) that this version can render, and
//!    reserve the next due mails. After a crash the reservations expire, and the next tick finds the mails again.
//!    `admission.rs` adds bulk mails. The first page also releases mails that waited for an app's daily limit. The
//!    queue's consumer decides later whether each mail may still be sent.
//! 2. *Send* the mails' ids to the queue.
//! 3. *Mark* the mails as queued (see [`crate::pipeline::publish`]).
//! 4. *Record the tick* (one transaction): write the health record, prune expired content, wake waiting mails and raise
//!    alarms. Then post the alarms (see [`crate::pipeline::alarms`]), and link new lines of the operator log into its
//!    hash chain. The first tick of a day instead reconciles the previous day's counts, and links the lines only if
//!    that fails. After a crash, `/health` shows the previous tick, and the next tick catches up.
//! 5. *Look up* one `unknown` mail at the provider, if an API key with read access is configured (see
//!    [`crate::pipeline::look_up`]). After a crash the look-up is repeated ten minutes later.
//! 6. *Prune* the content that step 4 left and *delete* old mails, in a series of transactions. After a crash the next
//!    tick continues, but a deletion whose first page did not run waits an hour, or a day the first time.
//!
//! During steps 0 to 3 it also checks whether paused providers have recovered (`consume/health_check.rs`). Between 4
//! and 5 it deletes unreferenced attachments (`files.rs`).
//!
//! Two ticks may overlap, since a reserved mail is in no other page.

mod maintenance;

use core::pin::pin;
use core::time::Duration;

use futures_util::future::{Either, join, select};
use serde_json::json;

use crate::config::Config;
use crate::config::timing::BATCH_MAX;
use crate::db::backup;
use crate::db::daily::Release;
use crate::db::monitoring::alarms::AlarmSettings;
use crate::db::operate::operator_log::link_lines;
use crate::db::provider_events::reconciliations::reconcile;
use crate::db::publish::{PageRequest, reserve_page};
use crate::db::relay::release::Sender;
use crate::db::relay::tick::{Cleanup, TickRecord, record_tick};
use crate::mail::alarm::LATE_MAX;
use crate::mail::codes::LogCode;
use crate::mail::sorting::StableSort;
use crate::mail::time::{Millis, whole_ms};
use crate::pipeline::admission::{admit, bulk_page_size};
use crate::pipeline::consume::check_paused_providers;
use crate::pipeline::letterbox::{RowSelection, adopt_letterbox_rows};
use crate::pipeline::publish::publish_page;
use crate::pipeline::{alarms, files};
use crate::ports::subrequests::{ADOPTION, HEALTH_CHECKS, PAGE, RECONCILIATION, REQUEST, Subrequests, TICK_END};
use crate::ports::{Broker, BrokerError, Clock as _, Field, Level, Log as _, World};

/// The most pages of one tick. 100 pages of 100 mails exceed what usual rate limits allow in two ticks. Any remainder
/// is reported.
const PAGES_MAX: usize = 100;
/// A tick starts no new page after this long, so that it overlaps at most the next tick.
const TICK_TIME_MAX: Duration = Duration::from_secs(57);
/// The corresponding limit for `sweep`, which the platform ends 30 s after the HTTP response.
const SWEEP_TIME_MAX: Duration = Duration::from_secs(20);
/// How long a tick sleeps when there is no *capacity*: the maximum of 10,000 bulk mails (mass mailings) is in flight.
///
/// At the highest known rate, a thousand mails a second, a fifth of that maximum is sent during the sleep.
const CAPACITY_WAIT: Duration = Duration::from_secs(2);
/// A tick stops waiting for capacity after this long. Even at that rate the queued mails last until the next tick, and
/// some time remains for look-ups.
const CAPACITY_TIME_MAX: Duration = Duration::from_secs(52);
/// The stop reason of a tick that left bulk mails for lack of capacity. This is normal, and the next tick continues.
const BULK_WAITS: &str = "bulk_mails_wait";
/// The most mails in a page that includes bulk mails. Each page reads all bulk mails in flight, so pages should be few.
/// A thousand queue messages are 100 kB.
const BULK_ROWS_MAX: usize = 1_000;
/// The first wait before a row is published again; it doubles with each publication.
const REPUBLISH_BASE_MS: i64 = 30_000;
/// The longest such wait: an outage's end is noticed within a quarter of an hour.
const REPUBLISH_CAP_MS: i64 = 900_000;
/// The timeout for reading the queue's backlog.
const BACKLOG_TIME_MAX: Duration = Duration::from_secs(5);

/// What a tick did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tick {
    /// The number of mails that were queued.
    pub published: usize,
    /// The number of dead letters that were retried, plus letterbox rows that were processed.
    pub moved: usize,
    /// The number of mails that are still due (counted up to 1000); `None` if the query failed.
    pub remaining: Option<i64>,
    /// Why it stopped early, if it did.
    pub stopped_by: Option<&'static str>,
}

/// Runs one tick. It never fails: errors go into the log and the health record, and the next tick makes up for them.
pub async fn tick<W: World>(world: &W, broker: &impl Broker, config: &Config) -> Tick {
    let began = world.clock().now();
    let subrequests = &mut subrequests_for_pages(config);
    let pages = publish_pages(world, broker, config, subrequests, TICK_TIME_MAX, CAPACITY_TIME_MAX);
    let ((), (mut tick, refused)) = join(check_paused_providers(world, config), pages).await;
    let cleanup = finish_tick(world, broker, config, subrequests, &mut tick, refused).await;
    log_tick(world, &tick);
    files::sweep(world, config, subrequests).await;
    let ends_at = began.plus(TICK_TIME_MAX);
    maintenance::look_up_unknown_mail(world, config, subrequests, ends_at).await;
    maintenance::clean_up(world, config, subrequests, cleanup, ends_at).await;
    tick
}

/// Publishes due mails without the rest of a tick. It runs after an operation that has made mails due, and leaves any
/// remainder to the next tick.
pub async fn sweep<W: World>(world: &W, broker: &impl Broker, config: &Config) {
    let subrequests = &mut subrequests_for_pages(config);
    publish_pages(world, broker, config, subrequests, SWEEP_TIME_MAX, Duration::ZERO).await;
}

/// The subrequests available for publishing, after reserving those for step 4 and for provider health checks.
///
/// Cloudflare limits an invocation's subrequests (outgoing calls). `PAGE`, `ADOPTION`, `TICK_END` (step 4) and
/// `HEALTH_CHECKS` are the numbers that those steps need. Even the smallest budget gets one page.
fn subrequests_for_pages(config: &Config) -> Subrequests {
    let checks = config.providers.fallback.map_or(0, |_| HEALTH_CHECKS);
    let all = config.timing.subrequests().beyond(TICK_END).max(PAGE);
    // Health checks are rare, so their reserve never cuts into the cost of one page and one adoption.
    let left = all.saturating_sub(checks).max(all.min(PAGE + ADOPTION));
    Subrequests { left }
}

/// Publishes due mails page by page, for up to `time_max`. Returns the counts, and the queue's error if there was one.
///
/// The last argument limits how long it waits for capacity for more bulk mails.
async fn publish_pages<W: World>(
    world: &W,
    broker: &impl Broker,
    config: &Config,
    subrequests: &mut Subrequests,
    time_max: Duration,
    capacity_time_max: Duration,
) -> (Tick, Option<BrokerError>) {
    let clock = world.clock();
    let began = clock.now();
    let mut tick = Tick::default();
    let (mut may_adopt, mut has_unadopted_rows) = (true, false);
    // This reason stands unless the loop ends for another one.
    tick.stopped_by = Some("pages_used_up");
    for number in 0..PAGES_MAX {
        if !subrequests.has(PAGE) {
            break;
        }
        let now = clock.now();
        if now.since(began) >= time_max {
            tick.stopped_by = Some("tick_time_over");
            break;
        }
        subrequests.take(PAGE);
        // Each further hundred mails of the page need one more request to the queue.
        let mails_max = BULK_ROWS_MAX.min(BATCH_MAX.saturating_mul(subrequests.left.saturating_add(1)));
        let request = page_request(config, now, mails_max, number == 0);
        let (page, waits_for_capacity) = match reserve_page(world.database(), &request).await {
            Ok(mut page) => {
                let capacity = mails_max.saturating_sub(page.reserved.len());
                let admitted = admit(&page, config, now, capacity);
                page.reserved.extend(admitted.mails);
                page.reserved.order_by_key(|mail| mail.due_at.max(now.get()));
                (page, admitted.waits_for_capacity)
            }
            Err(error) => {
                tick.stopped_by = Some(error.code());
                break;
            }
        };
        tick.moved = tick.moved.saturating_add(page.moved);
        // `PAGE` covered the first hundred mails. Deduct one subrequest for each further hundred.
        subrequests.take(page.reserved.len().saturating_sub(1) / BATCH_MAX);
        let adopts_now = page.letterbox_rows && may_adopt && subrequests.try_take(ADOPTION);
        if adopts_now {
            // An adoption may need an extra read, to check whether a refused row is a duplicate. That is rare, so it is
            // counted but not required: step 4 has a subrequest to spare.
            subrequests.take(REQUEST);
            // A failed adoption does not stop the pages, and the next tick retries the rows.
            may_adopt = adopt_and_publish(world, broker, config, &mut tick).await;
            has_unadopted_rows = !may_adopt;
        }
        if page.reserved.is_empty() && page.moved == 0 && !adopts_now && !waits_for_capacity {
            // Nothing is left to do. `letters_wait` reports letterbox rows that this tick could not adopt.
            tick.stopped_by = (page.letterbox_rows || has_unadopted_rows).then_some("letters_wait");
            break;
        }
        let published = publish_page(world, broker, config, &page.reserved).await;
        tick.published = tick.published.saturating_add(published.taken);
        if let Some(error) = published.refused {
            tick.stopped_by = Some(error.code());
            return (tick, Some(error));
        }
        if published.unmarked.is_some() {
            // The mails were queued but not marked, so the next page would queue the same bulk mails again.
            tick.stopped_by = published.unmarked;
            break;
        }
        if waits_for_capacity {
            if clock.now().since(began) >= capacity_time_max {
                tick.stopped_by = Some(BULK_WAITS);
                break;
            }
            clock.sleep(CAPACITY_WAIT).await;
        }
    }
    (tick, None)
}

/// Adopts the next letterbox rows and publishes their mails. Returns whether there may be more to adopt.
async fn adopt_and_publish<W: World>(world: &W, broker: &impl Broker, config: &Config, tick: &mut Tick) -> bool {
    match adopt_letterbox_rows(world, config, RowSelection::Waiting).await {
        Ok(adopted) => {
            if !adopted.to_publish.is_empty() {
                let published = publish_page(world, broker, config, &adopted.to_publish).await;
                tick.published = tick.published.saturating_add(published.taken);
            }
            tick.moved = tick.moved.saturating_add(adopted.letterbox_rows);
            adopted.letterbox_rows > 0
        }
        Err(error) => {
            world.log().warn(LogCode::LetterboxRowsNotAdopted, error.code());
            false
        }
    }
}

/// Step 4: records the tick and posts alarms. Returns the pruning and deletion that remain for step 6.
async fn finish_tick<W: World>(
    world: &W,
    broker: &impl Broker,
    config: &Config,
    subrequests: &mut Subrequests,
    tick: &mut Tick,
    queue_error: Option<BrokerError>,
) -> Cleanup {
    // The tick is recorded even if the queue does not report its backlog in time.
    let backlog = match select(pin!(broker.backlog()), pin!(world.clock().sleep(BACKLOG_TIME_MAX))).await {
        Either::Left((backlog, _)) => backlog,
        Either::Right(_) => None,
    };
    let now = world.clock().now();
    let stuck = backlog.filter(|backlog| backlog.oldest_at.is_some_and(|oldest| now.since(oldest) > LATE_MAX));
    let space = world.database_object().map(|object| object.space());
    let megabytes = space.map(|space| space.bytes / 1_000_000);
    let large_mb = megabytes.filter(|size| *size >= config.database_alarm_mb);
    let guarded = config.policy.families().filter(|family| family.pause_on_bounces);
    let record = TickRecord {
        published: tick.published,
        moved: tick.moved,
        broker_error: queue_error.map(|error| error.code()),
        prune_settled_until: now.minus(config.timing.retention),
        deletes: config.timing.delete_after.is_some(),
        // The current settings, by which the transaction wakes mails that earlier settings had blocked.
        sender: Sender {
            held_families: config.policy.held_families(),
            providers: &json!(config.providers.open().collect::<Vec<_>>()).to_string(),
            provider_scope: &config.provider_scope,
        },
        pause_scopes: &config.providers.pause_scopes(),
        guarded_families: &guarded.map(|family| family.name).collect::<Vec<_>>(),
        alarm_settings: AlarmSettings {
            quarantined_alarm_at: config.quarantined_alarm_at,
            several_providers: config.providers.are_several(),
            stuck: stuck.map_or(0, |backlog| backlog.messages),
            large_mb: large_mb.map_or(0, az::saturating_cast),
            is_full: space.is_some_and(|space| space.is_full),
        },
        daily_limits: &config.daily_limits,
        has_webhook: !config.app_endpoints.is_empty(),
    };
    let follow_up = match record_tick(world.database(), now, &record).await {
        Ok(follow_up) => follow_up,
        Err(error) => {
            tick.stopped_by = Some(error.code());
            return Cleanup::default();
        }
    };
    // Return the reserve for this step, minus the two subrequests that read the backlog and recorded the tick.
    subrequests.give_back(TICK_END - 2 * REQUEST);
    tick.remaining = Some(follow_up.remaining);
    alarms::log(world, &follow_up.alarms);
    for alarm in &follow_up.over {
        let fields = [("alarm", Field::Code(alarm.as_str()))];
        world.log().write(Level::Info, LogCode::AlarmOver, &fields);
    }
    alarms::post(world, config, subrequests, &follow_up.alarms).await;
    // End a backup that was started and abandoned, because its change tracking slows every write.
    if let Some(id) = &follow_up.abandoned_backup
        && subrequests.try_take(REQUEST)
        && let Err(error) = backup::read::end(world.database(), id, None).await
    {
        world.log().warn(LogCode::DatabaseFailed, error.code());
    }
    // Reserve a subrequest for linking the operator log, which also happens if the reconciliation fails.
    subrequests.take(usize::from(
        follow_up.is_reconciliation_due || !follow_up.unlinked.is_empty(),
    ));
    if follow_up.is_reconciliation_due {
        subrequests.take(RECONCILIATION);
        match reconcile(world.database(), now).await {
            Ok(()) => return follow_up.cleanup,
            // Every tick retries the reconciliation, so a lasting failure must not keep the operator log from being
            // linked.
            Err(error) => world.log().warn(LogCode::DayNotReconciled, error.code()),
        }
    }
    if let Err(error) = link_lines(world.database(), &follow_up.unlinked).await {
        world.log().warn(LogCode::LogNotLinked, error.code());
    }
    follow_up.cleanup
}

/// The tick's own line in the log.
fn log_tick<W: World>(world: &W, tick: &Tick) {
    let level = if tick.stopped_by.is_some_and(|reason| reason != BULK_WAITS) {
        Level::Warn
    } else {
        Level::Info
    };
    world.log().write(
        level,
        LogCode::RelayTick,
        &[
            ("published", Field::count(tick.published)),
            ("moved", Field::count(tick.moved)),
            ("remaining", Field::Number(tick.remaining.unwrap_or(-1))),
            ("stoppedBy", Field::Code(tick.stopped_by.unwrap_or("nothing_due"))),
        ],
    );
}

fn page_request<'a>(config: &'a Config, now: Millis, bulk_max: usize, is_first: bool) -> PageRequest<'a> {
    let timing = &config.timing;
    PageRequest {
        now,
        rows_max: BATCH_MAX,
        bulk_rows_max: bulk_page_size(config, bulk_max),
        // The waits are capped by the configured ones, so that a profile with short times also republishes soon.
        republish_base_ms: REPUBLISH_BASE_MS.min(whole_ms(timing.pending_grace)),
        republish_cap_ms: REPUBLISH_CAP_MS.min(whole_ms(timing.enqueued_patience)),
        known_templates: config.policy.known_templates(),
        releases: is_first.then(|| Release {
            limits: &config.daily_limits,
            tokens: config.producers.usable_names(),
            held_families: config.policy.held_families(),
        }),
    }
}
