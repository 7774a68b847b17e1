//! Steps 5 and 6 of the relay: look-ups and pruning, with the time and subrequests that a tick has left. No mail waits
//! for them.

use crate::config::Config;
use crate::db::receipts::look_up::due;
use crate::db::relay::prune::prune;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::pipeline::look_up::{self, LookUpRequest};
use crate::ports::subrequests::{LOOK_UP, REQUEST, Subrequests};
use crate::ports::{Clock as _, Log as _, World};

/// The most calls of a tick's look-up. Each minute it takes that many slots from sending, a tenth of them at one call a
/// second. Five pages and one candidate fit; an operator's look-up can go further.
const LOOK_UP_CALLS_MAX: usize = 6;
/// With fewer calls than a page and a mail, a look-up can find nothing.
const LOOK_UP_CALLS_MIN: usize = 2;

/// Asks the provider about the next unknown mail. One a tick is enough: they wait for days anyway, and sending needs the pace.
pub(super) async fn look_up_unknown_mail<W: World>(
    world: &W,
    config: &Config,
    subrequests: &mut Subrequests,
    ends_at: Millis,
) {
    let now = world.clock().now();
    let calls_max = subrequests.beyond(LOOK_UP).min(LOOK_UP_CALLS_MAX);
    // Pruning leaves these alone, whether they are used or not.
    subrequests.take(LOOK_UP + LOOK_UP_CALLS_MAX);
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
        Ok([]) => return,
        Ok([id, ..]) => look_up::look_up(world, config, &[id], &look_up_request).await.map(drop),
        Err(error) => Err(error.clone()),
    };
    if let Err(error) = looked_up {
        world.log().warn(LogCode::LookUpFailed, error.code());
    }
}

/// Prunes until nothing is past its retention.
pub(super) async fn prune_rest<W: World>(world: &W, config: &Config, subrequests: &mut Subrequests, ends_at: Millis) {
    while subrequests.try_take(REQUEST) {
        let now = world.clock().now();
        if now >= ends_at {
            return;
        }
        match prune(world.database(), now, now.minus(config.timing.retention)).await {
            Ok(true) => {}
            Ok(false) => return,
            Err(error) => {
                return world.log().warn(LogCode::PruneFailed, error.code());
            }
        }
    }
}
