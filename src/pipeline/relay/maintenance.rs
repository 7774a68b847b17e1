//! Steps 5 and 6 of the relay: look-ups and pruning, with the time and subrequests that a tick has left. No mail waits
//! for them.

use crate::config::Config;
use crate::db::receipts::look_up::due;
use crate::db::relay::prune::prune;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::pipeline::look_up::{self, LookUpRequest};
use crate::ports::{Clock as _, Log as _, World};

/// The most unknown mails that one tick looks up: they wait for days anyway, and sending needs the pace.
const LOOK_UP_ROWS_MAX: u32 = 1;
/// The most calls of such a look-up. Each minute it takes that many slots from sending, a tenth of them at one call a
/// second. Five pages and one candidate fit; an operator's look-up can go further.
const LOOK_UP_CALLS_MAX: u32 = 6;
/// Requests to the database that look-ups need: which are due, begin, finish, and one repetition.
const LOOK_UP_SUBREQUESTS: u32 = 4;
/// With fewer calls than a page and a mail, a look-up can find nothing.
const LOOK_UP_CALLS_MIN: u32 = 2;

/// Asks the provider about the next unknown rows, within the time and the requests that the tick has left.
pub(super) async fn look_up_unknown_mails<W: World>(world: &W, config: &Config, ends_at: Millis, requests_left: u32) {
    let now = world.clock().now();
    let calls = requests_left.saturating_sub(LOOK_UP_SUBREQUESTS) / LOOK_UP_ROWS_MAX;
    let calls_max = calls.min(LOOK_UP_CALLS_MAX);
    let readable = config.credentials.readable();
    if readable.is_empty() || calls_max < LOOK_UP_CALLS_MIN || now >= ends_at {
        return;
    }
    let look_up_request = LookUpRequest {
        attribution: None,
        calls_max,
        ends_at,
    };
    let looked_up = match due(
        world.database(),
        now,
        LOOK_UP_ROWS_MAX,
        look_up::LOOK_UPS_MAX,
        &readable,
    )
    .await
    {
        Ok(rows) if rows.is_empty() => return,
        Ok(rows) => {
            let ids: Vec<&str> = rows.iter().map(String::as_str).collect();
            look_up::look_up(world, config, &ids, &look_up_request)
                .await
                .map(|_| ())
        }
        Err(error) => Err(error),
    };
    if let Err(error) = looked_up {
        world.log().warn(LogCode::LookUpFailed, error.code());
    }
}

/// Prunes until nothing is past its retention. It leaves out the subrequests that look-ups may have used.
pub(super) async fn prune_rest<W: World>(world: &W, config: &Config, ends_at: Millis, requests_left: u32) {
    for _ in LOOK_UP_SUBREQUESTS + LOOK_UP_CALLS_MAX..requests_left {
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
