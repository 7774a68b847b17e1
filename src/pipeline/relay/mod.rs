//! The relay: the job that runs every minute and puts due mails into the queue (*publishes* them). Without it, a mail
//! that is scheduled for tomorrow, or whose queue message was lost, would never be sent. One run is a *tick*.
//!
//! Bulk mails (mass mailings) are published gradually, so that other mails do not wait behind them. The *letterbox* is
//! a table into which apps can insert their requests instead of calling the API.
//!
//! A tick has these steps:
//!
//! 1. *Publish* page after page until nothing is due, within bounds on pages and time. One transaction reserves a page
//!    of due mails, `admission.rs` adds bulk mails, and [`crate::pipeline::publish`] queues them. Letterbox rows
//!    are *adopted*, that is, recorded as mails and published too. Then the pauses that have run out are tested
//!    (`consume/wake.rs`), and if one has ended, the bulk mails behind it are published.
//! 2. *Record* the tick for `/health`, in a transaction that also prunes old content, wakes waiting mails and measures
//!    the troubles.
//! 3. *Follow up* on what that transaction found: judge the troubles, and post the alarms (`follow_up.rs`).
//! 4. *Maintain*: delete unreferenced attachments, ask the provider about one mail whose outcome is unknown, and remove
//!    more old data (`maintenance.rs`).
//!
//! After a crash the reservations expire, and a later tick catches up. Two ticks may overlap, since a reserved mail is
//! in no other page.
//!
//! Cloudflare limits an invocation's subrequests (outgoing calls). `budget.rs` divides them among the steps.

mod budget;
mod follow_up;
mod maintenance;
mod troubles;

use core::pin::pin;
use core::time::Duration;

use futures_util::future::{Either, select};

use crate::config::Config;
use crate::db::consume::wake::Woken;
use crate::db::publish::{MailToPublish, Probes, reserve_page};
use crate::db::quota::{give_turns, requests_for_turns};
use crate::db::relay::tick::{Cleanup, TickRecord, record_tick};
use crate::mail::codes::LogCode;
use crate::mail::facts::Pause;
use crate::mail::providers::PAUSE_PREFIX;
use crate::mail::sorting::StableSort;
use crate::mail::time::Millis;
use crate::mail::trouble::LATE_MAX;
use crate::pipeline::admission::{admit, bulk_page_size};
use crate::pipeline::consume::test_pauses;
use crate::pipeline::files;
use crate::pipeline::letterbox::{RowSelection, adopt_letterbox_rows};
use crate::pipeline::publish::{Published, Publisher, publish};
use crate::ports::database::DatabaseError;
use crate::ports::subrequests::{ADOPTION_COST, PAGE_COST, REQUEST_COST, Subrequests};
use crate::ports::{Broker, Clock as _, Field, Level, Log as _, Tick, World};

/// The most pages of one tick. 100 pages of 100 mails exceed what usual rate limits allow in two ticks. Any remainder
/// is reported.
const PAGES_MAX: usize = 100;
/// A tick starts no new page after this long, so that it overlaps at most the next tick.
const TICK_TIME_MAX: Duration = Duration::from_secs(57);
/// The corresponding limit for `publish_due`, which the platform ends 30 s after the HTTP response.
const PUBLISH_DUE_TIME_MAX: Duration = Duration::from_secs(20);
/// How long a tick sleeps when there is no *capacity*: the maximum of 10,000 bulk mails is in flight.
///
/// At the highest known rate, a thousand mails a second, a fifth of that maximum is sent during the sleep.
const CAPACITY_WAIT: Duration = Duration::from_secs(2);
/// A tick stops waiting for capacity after this long. Even at that rate the queued mails last until the next tick, and
/// some time remains for step 4.
const CAPACITY_TIME_MAX: Duration = Duration::from_secs(52);
/// The stop reason of a tick that left bulk mails for lack of capacity. This is normal, and the next tick continues.
const BULK_WAITS: &str = "bulk_mails_wait";
/// The most mails in a page that includes bulk mails. Each page reads all bulk mails in flight, so pages should be few.
/// A thousand queue messages are 100 kB.
const BULK_ROWS_MAX: usize = 1_000;
/// The timeout for reading the queue's backlog.
const BACKLOG_TIME_MAX: Duration = Duration::from_secs(5);

/// The code of why publishing ended before everything was done: an error, or a limit that was reached.
type StopReason = &'static str;

/// How publishing continues after a page.
enum AfterPage {
    Done,
    NextPage,
    /// More bulk mails are due, but some of those in flight must be sent first.
    NoCapacity,
}

/// Runs one tick. It never fails: errors go into the log and the health record, and the next tick makes up for them.
pub async fn tick(world: &impl World, broker: &impl Broker, config: &Config) -> Tick {
    let ends_at = world.now().plus(TICK_TIME_MAX);
    let mut relay = Relay::new(world, broker, config);
    relay.wakes_held_mails = true;
    let mut published = relay.publish_pages(TICK_TIME_MAX, CAPACITY_TIME_MAX).await;
    if let Some((pauses, woken, mut subrequests)) = relay.pauses_to_test.take() {
        let has_pause_ended = test_pauses(world, broker, config, pauses, &woken, &mut subrequests).await;
        relay.subrequests.give_back(subrequests.left);
        if has_pause_ended && published.is_ok() {
            published = relay.publish_pages(ends_at.since(world.now()), Duration::ZERO).await;
        }
    }
    relay.tick.stopped_by = published.err();
    let cleanup = relay.record().await;
    log_tick(world, &relay.tick);
    let subrequests = &mut relay.subrequests;
    files::sweep(world, config, subrequests).await;
    maintenance::look_up_unknown_mail(world, config, subrequests, ends_at).await;
    maintenance::clean_up(world, config, subrequests, cleanup, ends_at).await;
    relay.tick
}

/// Publishes due mails without the rest of a tick. It runs after an operation that has made mails due, and leaves any
/// remainder to the next tick.
pub async fn publish_due(world: &impl World, broker: &impl Broker, config: &Config) {
    let _ = Relay::new(world, broker, config)
        .publish_pages(PUBLISH_DUE_TIME_MAX, Duration::ZERO)
        .await;
}

/// The state of one run.
struct Relay<'a, W, B> {
    world: &'a W,
    broker: &'a B,
    config: &'a Config,
    subrequests: Subrequests,
    tick: Tick,
    /// The error code, if the queue has refused a page.
    queue_error: Option<&'static str>,
    has_database_failed: bool,
    /// Whether an adoption has failed or made no progress. The next tick then retries the letterbox rows.
    is_letterbox_stuck: bool,
    /// Whether the next page wakes held mails. Only a tick's first does.
    wakes_held_mails: bool,
    /// The pauses that this page has read, the mails that it has woken, and the subrequests that are kept for them.
    pauses_to_test: Option<(Vec<Pause>, Vec<Woken>, Subrequests)>,
}

impl<'a, W: World, B: Broker> Relay<'a, W, B> {
    fn new(world: &'a W, broker: &'a B, config: &'a Config) -> Self {
        Self {
            world,
            broker,
            config,
            subrequests: budget::for_publishing(config),
            tick: Tick::default(),
            queue_error: None,
            has_database_failed: false,
            is_letterbox_stuck: false,
            wakes_held_mails: false,
            pauses_to_test: None,
        }
    }

    /// Step 1: publishes pages until one finds nothing to do. It stops early, and leaves the rest to the next tick, if:
    ///
    /// - The subrequests or `PAGES_MAX` are used up.
    /// - `time_max` has passed.
    /// - Bulk mails still lack capacity after `capacity_time_max`.
    /// - Only letterbox rows remain, and this run cannot adopt them.
    /// - The database or the queue fails.
    async fn publish_pages(&mut self, time_max: Duration, capacity_time_max: Duration) -> Result<(), StopReason> {
        let clock = self.world.clock();
        let began = clock.now();
        for number in 0..PAGES_MAX {
            if !self.subrequests.has(PAGE_COST) {
                break;
            }
            let now = clock.now();
            if now.since(began) >= time_max {
                return Err("tick_time_over");
            }
            let is_first_page = number == 0;
            match self.publish_page(now, is_first_page).await? {
                AfterPage::Done => return Ok(()),
                AfterPage::NextPage => {}
                AfterPage::NoCapacity if clock.now().since(began) >= capacity_time_max => return Err(BULK_WAITS),
                AfterPage::NoCapacity => clock.sleep(CAPACITY_WAIT).await,
            }
        }
        Err("pages_used_up")
    }

    /// Reserves one page of due mails and publishes it, after any letterbox rows. The first page of a run also releases
    /// mails that were held by their app's daily quota.
    async fn publish_page(&mut self, now: Millis, is_first_page: bool) -> Result<AfterPage, StopReason> {
        let Self { world, config, .. } = *self;
        self.subrequests.take(PAGE_COST);
        let mails_max = BULK_ROWS_MAX.min(budget::affordable_mails(&self.subrequests));
        let bulk_rows_max = bulk_page_size(config, mails_max).min(self.bulk_mails_that_fit());
        let wakes = core::mem::take(&mut self.wakes_held_mails);
        let mut probes = wakes.then_some(Probes::All);
        let page = loop {
            match reserve_page(world.database(), config, now, bulk_rows_max, is_first_page, probes).await {
                Err(DatabaseError::OverBudget) if probes == Some(Probes::All) => probes = Some(Probes::Urgent),
                Err(DatabaseError::OverBudget) if probes == Some(Probes::Urgent) => probes = Some(Probes::Nobody),
                Ok(page) => break page,
                Err(error) => {
                    self.has_database_failed = matches!(
                        error,
                        DatabaseError::Busy | DatabaseError::Ambiguous | DatabaseError::Refused { .. }
                    );
                    return Err(error.code());
                }
            }
        };
        let bulk = admit(
            &page,
            config,
            now,
            mails_max
                .saturating_sub(page.reserved.len())
                .min(self.bulk_mails_that_fit()),
            is_first_page,
        );
        let mut mails = page.reserved;
        mails.extend(bulk.mails);
        // Mails that are already due count as equal and keep their order. Those due later follow, by time.
        mails.order_by_key(|mail| mail.due_at.max(now.get()));
        self.subrequests.take(budget::extra_queue_requests(mails.len()));
        self.tick.moved += page.retried_dead_letters;

        // The next page publishes the mails that get a turn here.
        let gives_turns = !page.quotas.is_empty();
        if gives_turns {
            self.subrequests
                .take(REQUEST_COST * requests_for_turns(&page.quotas, now));
            let given = give_turns(world.database(), config, &page.quotas, now).await;
            world.ok_or_warn(LogCode::DatabaseFailed, given);
        }
        let adopts = page.has_letterbox_rows && !self.is_letterbox_stuck && self.subrequests.try_take(ADOPTION_COST);
        if wakes && (!page.woken.is_empty() || page.pauses.iter().any(|pause| pause.scope.starts_with(PAUSE_PREFIX))) {
            self.pauses_to_test = Some((page.pauses, page.woken, budget::for_pauses(&mut self.subrequests)));
        }
        let has_work =
            adopts || gives_turns || !mails.is_empty() || page.retried_dead_letters > 0 || bulk.waits_for_capacity;
        if !has_work {
            let leaves_letterbox_rows = page.has_letterbox_rows || self.is_letterbox_stuck;
            return if leaves_letterbox_rows {
                Err("letters_wait")
            } else {
                Ok(AfterPage::Done)
            };
        }

        if adopts {
            self.adopt_and_publish().await;
        }
        let published = self.publish(&mails).await;
        self.queue_error = published.queue_error;
        // If the mails were queued but not marked, the next page would queue the same bulk mails again.
        if let Some(code) = self.queue_error.or(published.database_error) {
            return Err(code);
        }
        Ok(if bulk.waits_for_capacity {
            AfterPage::NoCapacity
        } else {
            AfterPage::NextPage
        })
    }

    /// How many bulk mails today's rows allow. Only a transaction tells that, so on the free plan a run's first page
    /// reads one mail of each family. Reading a whole page of waiting mails each minute would use up the day's rows.
    fn bulk_mails_that_fit(&self) -> usize {
        match self.world.day_rows() {
            Some(rows) => rows.bulk_mails,
            None if self.config.is_free_plan && self.world.database_object().is_some() => 1,
            None => usize::MAX,
        }
    }

    async fn publish(&mut self, mails: &[MailToPublish]) -> Published {
        let published = publish(self.world, self.broker, self.config, mails, Publisher::Relay).await;
        self.tick.published += published.accepted;
        published
    }

    /// Adopts the next letterbox rows and publishes their mails. A failure does not stop the pages.
    async fn adopt_and_publish(&mut self) {
        // An adoption may need an extra read, to check whether a refused row is a duplicate. That is rare, so it is
        // counted but not required: the reserve for steps 2 and 3 has a subrequest to spare.
        self.subrequests.take(REQUEST_COST);
        match adopt_letterbox_rows(self.world, self.config, RowSelection::Waiting).await {
            Ok(adopted) => {
                self.publish(&adopted.to_publish).await;
                self.tick.moved += adopted.letterbox_rows;
                self.is_letterbox_stuck = adopted.letterbox_rows == 0;
            }
            Err(error) => {
                self.world.log().warn(LogCode::LetterboxRowsNotAdopted, error.code());
                self.is_letterbox_stuck = true;
            }
        }
    }

    /// Step 2, and step 3 if it succeeds. Returns the pruning and deletion that remain for step 4.
    async fn record(&mut self) -> Cleanup {
        let Self { world, config, .. } = *self;
        // The tick is recorded even if the queue does not report its backlog in time.
        let backlog = match select(pin!(self.broker.backlog()), pin!(world.clock().sleep(BACKLOG_TIME_MAX))).await {
            Either::Left((backlog, _)) => backlog,
            Either::Right(_) => None,
        };
        let now = world.now();
        let stuck = backlog.filter(|backlog| backlog.oldest_at.is_some_and(|oldest| now.since(oldest) > LATE_MAX));
        let record = TickRecord {
            published: self.tick.published,
            moved: self.tick.moved,
            queue_error: self.queue_error,
            has_database_failed: self.has_database_failed,
            allowance: maintenance::allowance(world, config),
            stuck_messages: stuck.map_or(0, |backlog| backlog.messages),
        };
        match record_tick(world.database(), config, now, &record).await {
            Ok(mut follow_up) => {
                self.tick.remaining = Some(follow_up.remaining);
                Box::pin(follow_up::run(
                    world,
                    config,
                    &mut self.subrequests,
                    &mut follow_up,
                    now,
                ))
                .await;
                follow_up.cleanup
            }
            Err(error) => {
                self.tick.stopped_by = Some(error.code());
                Cleanup::default()
            }
        }
    }
}

/// The tick's own line in the log.
fn log_tick(world: &impl World, tick: &Tick) {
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
