//! Steps 5 and 6 of the relay: look-ups, pruning and deletion, with the time and subrequests that a tick has left. No
//! mail waits for them.

use core::time::Duration;

use crate::config::Config;
use crate::db::provider_events::look_up::due;
use crate::db::relay::delete::delete_page;
use crate::db::relay::prune::{FEW_MAILS, prune, prune_early};
use crate::db::relay::tick::Cleanup;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::pipeline::look_up::{self, LookUpRequest};
use crate::ports::database::{DatabaseError, SpaceReport};
use crate::ports::subrequests::{LOOK_UP, REQUEST, Subrequests};
use crate::ports::{Clock as _, Field, Level, Log as _, World};

/// The most calls of a tick's look-up. Each minute it takes that many slots from sending, a tenth of them at one call a
/// second. Five pages and one candidate fit; an operator's look-up can go further.
const LOOK_UP_CALLS_MAX: usize = 6;
/// With fewer calls than a page and a mail, a look-up can find nothing.
const LOOK_UP_CALLS_MIN: usize = 2;
/// The mails that a tick should be able to prune. Its transactions are no longer than its subrequests make necessary for that.
const TICK_MAILS: i64 = 25_000;
/// After each transaction, other writers have the database this many times as long. Otherwise each step of a sign-in code
/// would wait for another portion.
const REST_FACTOR: u32 = 2;
/// The shortest `RETENTION_MS`. Most events about a mail come within it, and need its letter.
const EARLY_AGE: Duration = Duration::from_secs(3_600);
/// Beyond this share of its limit, the object is about to refuse ordinary mails, which is worse.
const PRESSING_PERCENT: u64 = 85;

/// Asks the provider about the next unknown mail. One a tick is enough: they wait for days anyway, and sending needs the pace.
pub(super) async fn look_up_unknown_mail<W: World>(
    world: &W,
    config: &Config,
    subrequests: &mut Subrequests,
    ends_at: Millis,
) {
    let now = world.clock().now();
    let calls_max = subrequests.beyond(LOOK_UP).min(LOOK_UP_CALLS_MAX);
    let readable = config.credentials.readable();
    if readable.is_empty() || calls_max < LOOK_UP_CALLS_MIN || now >= ends_at {
        return;
    }
    let look_up_request = LookUpRequest {
        attribution: None,
        calls_max: az::saturating_cast(calls_max),
        ends_at,
    };
    let looked_up = match due(world.database(), now, 1, look_up::LOOK_UPS_MAX, &readable)
        .await
        .as_deref()
    {
        Ok([]) => return subrequests.take(REQUEST),
        Ok([id, ..]) => look_up::look_up(world, config, &[id], &look_up_request).await.map(drop),
        Err(error) => Err(error.clone()),
    };
    subrequests.take(LOOK_UP.saturating_add(calls_max));
    if let Err(error) = looked_up {
        world.log().warn(LogCode::LookUpFailed, error.code());
    }
}

/// Deletes and prunes in turn, until nothing is due. If one of the two fails, the other goes on. Then it prunes early
/// while the Durable Object is short of room, also after a tick that found none for its record.
pub(super) async fn clean_up<W: World>(
    world: &W,
    config: &Config,
    subrequests: &mut Subrequests,
    mut left: Cleanup,
    ends_at: Millis,
) {
    // For the start of the webhook, which follows the tick.
    subrequests.take(usize::from(!config.app_endpoints.is_empty()));
    let budget = i64::from(config.timing.subrequest_budget);
    let portion = TICK_MAILS.checked_div(budget).unwrap_or(0).max(FEW_MAILS);
    let clock = world.clock();
    let mut began = clock.now();
    let mut turn = async || {
        let rest = clock.now().since(began).saturating_mul(REST_FACTOR);
        if clock.now().plus(rest) >= ends_at || !subrequests.try_take(REQUEST) {
            return None;
        }
        if !rest.is_zero() {
            clock.sleep(rest).await;
        }
        began = clock.now();
        Some(began)
    };
    let warn = |error: &DatabaseError| world.log().warn(LogCode::PruneFailed, error.code());
    let mut delete_after = config.timing.delete_after.filter(|_| left.deletes);
    while delete_after.is_some() || left.prunes.is_some() {
        if let Some(age) = delete_after {
            let Some(now) = turn().await else { return };
            let has_more = delete_page(world.database(), now, age, portion).await.inspect_err(warn);
            delete_after = (has_more == Ok(true)).then_some(age);
        }
        if let Some(mails_max) = left.prunes.map(|fitting| fitting.min(portion)) {
            let Some(now) = turn().await else { return };
            let next = prune(world.database(), now, now.minus(config.timing.retention), mails_max).await;
            left.prunes = next.inspect_err(warn).unwrap_or(None);
        }
    }
    while let Some(age) = world.database_object().and_then(|object| early_age(object.space())) {
        let Some(now) = turn().await else { return };
        let Ok(mails @ 1..) = prune_early(world.database(), now, now.minus(age))
            .await
            .inspect_err(warn)
        else {
            return;
        };
        let fields = [("mails", Field::Number(az::saturating_cast(mails)))];
        world.log().write(Level::Warn, LogCode::PrunedEarly, &fields);
    }
}

/// How long a finished mail keeps its content in an object that is short of room.
fn early_age(space: SpaceReport) -> Option<Duration> {
    let is_pressing = space.bytes.saturating_mul(100) > space.limit_bytes.saturating_mul(PRESSING_PERCENT);
    space
        .is_short
        .then_some(if is_pressing { Duration::ZERO } else { EARLY_AGE })
}
