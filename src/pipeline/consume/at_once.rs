//! Runs the consumer right after the answer to a request, for mails that must not wait for the queue.
//!
//! Their messages are published as for any mail, and usually find them settled. After a crash those messages take over, as they do
//! after the crash of any consumer.

use core::time::Duration;
use std::collections::BTreeMap;

use super::ack_or_retry::AckOrRetry;
use super::run::{MessageOutcome, Run};
use crate::config::timing::DATABASE_SUBREQUESTS;
use crate::config::{Config, Timing};
use crate::db::publish::{Haste, Reservation};
use crate::ports::{Clock as _, World};

/// The longest claim: the platform ends the invocation 30 s after its answer. No call begins that could end after the claim, and a
/// mail whose slot is too late for that goes through the queue.
const CLAIM_TIME_MAX: Duration = Duration::from_secs(25);
/// The least of that time that must be left for the database and the pace, beside one call.
const SPARE_TIME_MIN: Duration = Duration::from_secs(3);
/// A mail that is not urgent is claimed only if the pace has a slot this soon.
const ROOM_WITHIN: Duration = Duration::from_millis(250);
/// The subrequests that the invocation needs for other things: the intake, two publications, and the start of the webhook.
const OTHER_SUBREQUESTS: u32 = 12;

/// Sends those of these new mails that go at once. Returns the mails that it has claimed and that need another try soon, each with
/// its delay in seconds. They need a new message: the first may have found them claimed, and waits for the claim's end.
pub(in crate::pipeline) async fn send_at_once<W: World>(
    world: &W,
    config: &Config,
    mails: &[Reservation],
) -> Vec<(String, u32)> {
    let at_once = || mails.iter().filter(|mail| mail.haste != Haste::None);
    let ids: Vec<&str> = at_once().map(|mail| mail.id.as_str()).collect();
    let Some(timing) = after_an_answer(&config.timing).filter(|_| !ids.is_empty()) else {
        return Vec::new();
    };
    let config = &Config {
        timing,
        ..config.clone()
    };
    let is_urgent = at_once().any(|mail| mail.haste == Haste::Urgent);
    let room_by = (!is_urgent).then(|| world.clock().now().plus(ROOM_WITHIN));
    let (run, calls_max) = (Run { world, config }, timing.calls_per_invocation());
    let Some((claimed, claim)) = run.claim(&ids, calls_max, false, room_by).await else {
        return Vec::new();
    };
    let held: Vec<String> = claimed.mails.iter().map(|mail| mail.id.clone()).collect();
    let mut outcomes = BTreeMap::new();
    run.send(claimed, false, calls_max, &claim, &mut outcomes).await;
    let retried = held.into_iter().filter_map(|id| match outcomes.get(&id)? {
        MessageOutcome::Decided(AckOrRetry::Retry { delay_seconds }) => Some((id, *delay_seconds)),
        MessageOutcome::Decided(AckOrRetry::Acknowledge) | MessageOutcome::Unfinished | MessageOutcome::MailMissing => {
            None
        }
    });
    retried.collect()
}

/// The limits for work after an answer; `None` if the settings leave no room for a call there.
fn after_an_answer(timing: &Timing) -> Option<Timing> {
    let subrequest_budget = timing.subrequest_budget.saturating_sub(OTHER_SUBREQUESTS);
    let needed = SPARE_TIME_MIN
        .saturating_add(timing.provider_timeout)
        .saturating_add(timing.skew);
    (needed <= CLAIM_TIME_MAX && subrequest_budget > DATABASE_SUBREQUESTS).then_some(Timing {
        lease: timing.lease.min(CLAIM_TIME_MAX),
        subrequest_budget,
        ..*timing
    })
}
