//! Runs the consumer right after the answer to a request, for mails that must not wait for the queue.

use core::time::Duration;
use std::collections::BTreeMap;

use super::ack_or_retry::AckOrRetry;
use super::run::{MessageOutcome, Run};
use crate::config::Config;
use crate::db::publish::{Haste, Reservation};
use crate::pipeline::haste::{CLAIM_TIME_MAX, OTHER_SUBREQUESTS};
use crate::ports::{Clock as _, World};

/// A mail that is not urgent is claimed only if the pace has a slot this soon.
const ROOM_WITHIN: Duration = Duration::from_millis(250);

/// Sends those of these new mails that go at once. Returns the mails that it has claimed and that need another try soon, each with
/// its delay in seconds. They need a new message: the first may have found them claimed, and waits for the claim's end.
pub(in crate::pipeline) async fn send_at_once<W: World>(
    world: &W,
    config: &Config,
    mails: &[Reservation],
) -> Vec<(String, u32)> {
    let at_once = mails.iter().filter(|mail| mail.haste >= Haste::IfRoom);
    let ids: Vec<&str> = at_once.map(|mail| mail.id.as_str()).collect();
    let room_by = match mails.iter().map(|mail| mail.haste).max() {
        Some(Haste::Urgent) => None,
        Some(Haste::IfRoom) => Some(world.clock().now().plus(ROOM_WITHIN)),
        _ => return Vec::new(),
    };
    let mut config = config.clone();
    config.timing.claim_time = config.timing.claim_time.min(CLAIM_TIME_MAX);
    config.timing.subrequest_budget = config.timing.subrequest_budget.saturating_sub(OTHER_SUBREQUESTS);
    let (timing, config) = (config.timing, &config);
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
