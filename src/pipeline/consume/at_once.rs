//! Runs the consumer right after the response to a request, for mails that must not wait for the queue.

use core::time::Duration;

use super::ack_or_retry::AckOrRetry;
use super::run::{ClaimKind, MessageOutcome, Run};
use crate::config::Config;
use crate::db::publish::{InlineSend, Reservation};
use crate::pipeline::inline_send::CLAIM_TIME_MAX;
use crate::ports::subrequests::INTAKE;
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
    let at_once = mails.iter().filter(|mail| mail.inline_send >= InlineSend::IfSlotFree);
    let ids: Vec<&str> = at_once.map(|mail| mail.id.as_str()).collect();
    let kind = match mails.iter().map(|mail| mail.inline_send).max() {
        Some(InlineSend::Urgent) => ClaimKind::Ordinary,
        Some(InlineSend::IfSlotFree) => ClaimKind::IfSlotFreeBy(world.clock().now().plus(ROOM_WITHIN)),
        _ => return Vec::new(),
    };
    let mut subrequests = config.timing.subrequests();
    subrequests.take(INTAKE);
    let mut run = Run::new(world, config, subrequests);
    (run.claim_time, run.last_reply_time) = (run.claim_time.min(CLAIM_TIME_MAX), Duration::ZERO);
    let Some((claimed, claim)) = run.claim(&ids, kind).await else {
        return Vec::new();
    };
    let held: Vec<String> = claimed.mails.iter().map(|mail| mail.id.clone()).collect();
    run.send(claimed, &claim, run.calls_max).await;
    let retried = held.into_iter().filter_map(|id| match run.outcomes.get(&id) {
        Some(MessageOutcome::Decided(AckOrRetry::Retry { delay_seconds })) => Some((id, *delay_seconds)),
        _ => None,
    });
    retried.collect()
}
