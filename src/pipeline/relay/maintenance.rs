//! The housekeeping at the end of each run of the scheduled job (a *tick*). It has three tasks:
//!
//! - *Look up* an `unknown` mail, whose call had no clear result, in the provider's list of sent mails.
//! - *Prune* the mails that are past their retention, which erases their content and history.
//! - *Delete* old mails entirely.
//!
//! Cloudflare allows a tick only so many *subrequests*, such as transactions and provider calls. The tasks get the time
//! and subrequests that are left after queueing mails.

use core::time::Duration;

use crate::config::Config;
use crate::db::provider_events::look_up::due;
use crate::db::relay::allowance::Allowance;
use crate::db::relay::delete::delete_page;
use crate::db::relay::prune::{FEW_MAILS, prune, prune_early};
use crate::db::relay::tick::Cleanup;
use crate::mail::codes::LogCode;
use crate::mail::row_budget::Rank;
use crate::mail::time::Millis;
use crate::pipeline::look_up::{self, LookUpRequest};
use crate::ports::database::SpaceReport;
use crate::ports::subrequests::{LOOK_UP_COST, REQUEST_COST, Subrequests};
use crate::ports::{Clock as _, Field, Level, Log as _, World};

/// The most provider calls of a tick's look-up: enough for five list pages and one mail.
///
/// These calls share the provider's rate limit with sending. A tick runs once a minute, so even with a limit of one
/// call a second they use only a tenth. An operator's look-up may make more.
const LOOK_UP_CALLS_MAX: usize = 6;
/// A look-up needs at least one call to list mails and one to fetch a match.
const LOOK_UP_CALLS_MIN: usize = 2;
/// How many mails a tick should be able to prune. With 50 subrequests, for example, each transaction may cover 500.
const MAILS_PER_TICK: i64 = 25_000;
/// After each transaction the clean-up sleeps this many times as long as the transaction took. Otherwise every write
/// for an urgent mail would wait behind a clean-up transaction.
const REST_FACTOR: u32 = 2;
/// How long content is kept when space is short. It equals the minimum `RETENTION_MS`: most events arrive within this
/// time, and need the content.
const SHORT_RETENTION: Duration = Duration::from_secs(3_600);
/// Above this share of its size limit, the Durable Object is about to refuse new mails, so finished mails are pruned at
/// once.
const PRESSING_PERCENT: u64 = 85;

/// What housekeeping may use now. On the free plan, that is nothing until a transaction has reported the day's rows.
pub(super) fn allowance(world: &impl World, config: &Config) -> Allowance {
    let space = world.database_object().map(|object| object.space());
    Allowance {
        day: space
            .filter(|_| config.is_free_plan)
            .map(|space| space.day_rows.unwrap_or_default()),
        needs_space: space.is_some_and(|space| space.is_short || space.is_full),
    }
}

/// Looks up the next unknown mail at the provider. One in each tick is enough, and leaves most of the rate limit for
/// sending.
pub(super) async fn look_up_unknown_mail(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    ends_at: Millis,
) {
    let now = world.now();
    // `LOOK_UP_COST` pays for the look-up's transactions, and the rest is available for provider calls.
    let calls_max = subrequests.left_after(LOOK_UP_COST).min(LOOK_UP_CALLS_MAX);
    // The providers for which we have an API key with read access.
    let readable = config.credentials.readable();
    if readable.is_empty() || calls_max < LOOK_UP_CALLS_MIN || now >= ends_at {
        return;
    }
    let look_up_request = LookUpRequest {
        // No operator has asked for this look-up.
        attribution: None,
        calls_max: az::saturating_cast(calls_max),
        ends_at,
    };

    // A mail that `LOOK_UPS_MAX` look-ups have not found is no longer due.
    let looked_up = match due(world.database(), now, look_up::LOOK_UPS_MAX, &readable).await {
        Ok(None) => {
            // Only the query above has used a subrequest.
            subrequests.take(REQUEST_COST);
            return;
        }
        Ok(Some(id)) => look_up::look_up(world, config, &[&id], &look_up_request)
            .await
            .map(drop),
        Err(error) => Err(error),
    };
    subrequests.take(LOOK_UP_COST + calls_max);
    world.ok_or_warn(LogCode::LookUpFailed, looked_up);
}

/// Alternates between deleting and pruning until nothing is due. If one of the two fails, the other continues.
///
/// Then, if the database is a Durable Object that is short of space, it prunes content before its retention ends. That
/// part does not depend on `pending_work`, so it runs even if the database was too full to record the tick. It
/// makes room for new mail, so it may use all of the day's rows but those for urgent mail.
pub(super) async fn clean_up(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    mut pending_work: Cleanup,
    ends_at: Millis,
) {
    // After the tick, the Worker calls itself to deliver events to the apps. Keep a subrequest for that call.
    subrequests.take(usize::from(!config.app_endpoints.is_empty()));
    let budget = i64::from(config.timing.subrequest_budget);
    let mails_per_transaction = MAILS_PER_TICK.checked_div(budget).unwrap_or(0).max(FEW_MAILS);
    let mut last_turn_at = world.now();
    // Sleeps before the next transaction and returns its start time, or `None` if time or subrequests are used up.
    let mut wait_for_turn = async || {
        let rest = world.now().since(last_turn_at).saturating_mul(REST_FACTOR);
        if world.now().plus(rest) >= ends_at || !subrequests.try_take(REQUEST_COST) {
            return None;
        }
        if !rest.is_zero() {
            world.clock().sleep(rest).await;
        }
        last_turn_at = world.now();
        Some(last_turn_at)
    };

    while pending_work.deletion.is_some() || pending_work.mails_to_prune.is_some() {
        if let Some(turn) = pending_work.deletion.take()
            && let Some(deletion) = allowance(world, config).deletion(config)
        {
            let Some(now) = wait_for_turn().await else {
                return;
            };
            let has_more = delete_page(
                world.database(),
                now,
                deletion,
                mails_per_transaction,
                &turn,
                &allowance(world, config),
            )
            .await;
            pending_work.deletion = (world.ok_or_warn(LogCode::PruneFailed, has_more) == Some(true)).then_some(turn);
        }
        // `mails_to_prune` is how many mails the next transaction may prune, and `None` once none is left.
        if let Some(mails_max) = pending_work.mails_to_prune.take()
            && let Some(page) = allowance(world, config).pruning_page(mails_max.min(mails_per_transaction))
        {
            let Some(now) = wait_for_turn().await else {
                return;
            };
            let next = prune(
                world.database(),
                config.policy,
                now,
                now.minus(config.timing.retention),
                page,
            )
            .await;
            pending_work.mails_to_prune = world.ok_or_warn(LogCode::PruneFailed, next).flatten();
        }
    }

    while let Some(age) = world
        .database_object()
        .and_then(|object| shortened_retention(object.space()))
        && world
            .day_rows()
            .is_none_or(|rows| rows.spare(Rank::Ordinary).written > 0)
    {
        let Some(now) = wait_for_turn().await else {
            return;
        };
        let pruned = prune_early(world.database(), now, now.minus(age)).await;
        let mails = world.ok_or_warn(LogCode::PruneFailed, pruned).unwrap_or(0);
        if mails == 0 {
            return;
        }
        let fields = [("mails", Field::Number(az::saturating_cast(mails)))];
        world.log().write(Level::Warn, LogCode::PrunedEarly, &fields);
    }
}

/// The shortened retention for a Durable Object that is short of space; `None` if it has enough.
fn shortened_retention(space: SpaceReport) -> Option<Duration> {
    let is_pressing = space.bytes.saturating_mul(100) > space.limit_bytes.saturating_mul(PRESSING_PERCENT);
    space
        .is_short
        .then_some(if is_pressing { Duration::ZERO } else { SHORT_RETENTION })
}
