//! Sends new mails *inline*: in the invocation that recorded them, right after its HTTP response, to avoid the queue's
//! latency. It runs the same code as the queue's consumer.
//!
//! Each mail is also queued, in case this invocation crashes. A sender first *claims* a mail (locks it for a limited
//! time), so only one of the two sends it.

use core::time::Duration;

use super::ack_or_retry::AckOrRetry;
use super::run::{ClaimKind, Run};
use crate::config::Config;
use crate::db::publish::{InlineSend, MailToPublish};
use crate::pipeline::inline_send::CLAIM_TIME_MAX;
use crate::pipeline::unreadable::MessageOutcome;
use crate::ports::World;
use crate::ports::subrequests::INTAKE_COST;

/// A mail that is not urgent is sent inline only if the rate limit allows a call within this time.
const SLOT_FREE_WITHIN: Duration = Duration::from_millis(250);

/// Sends the mails that are marked for an inline send. Returns the id and delay in seconds of each that needs a retry
/// soon.
///
/// The caller must queue those mails again. Their original queue message may have arrived while we held the claim. It
/// is then postponed until the claim would have expired, which may be later than the retry is due.
pub(in crate::pipeline) async fn send_inline(
    world: &impl World,
    config: &Config,
    mails: &[MailToPublish],
) -> Vec<(String, u32)> {
    let inline_mails = mails
        .iter()
        .filter(|mail| matches!(mail.inline_send, InlineSend::Urgent | InlineSend::IfSlotFree));
    let ids: Vec<&str> = inline_mails.map(|mail| mail.id.as_str()).collect();
    if ids.is_empty() {
        return Vec::new();
    }
    let kind = if mails.iter().any(|mail| mail.inline_send == InlineSend::Urgent) {
        ClaimKind::AllDue
    } else {
        ClaimKind::IfSlotFreeBy(world.now().plus(SLOT_FREE_WITHIN))
    };
    let mut subrequests = config.timing.subrequests();
    // Cloudflare limits an invocation's outgoing requests. Deduct those that recording the mails has used.
    subrequests.take(INTAKE_COST);
    let mut run = Run::new(world, config, subrequests);
    // The platform ends the invocation soon, so the claim is short and has no extra time for an SMTP server's reply.
    run.claim_time = run.claim_time.min(CLAIM_TIME_MAX);
    run.last_reply_time = Duration::ZERO;
    let Some((claimed, lease)) = run.claim(&ids, kind).await else {
        return Vec::new();
    };
    let claimed_ids: Vec<String> = claimed.mails.iter().map(|mail| mail.id.clone()).collect();
    run.send(claimed, &lease, run.calls_max).await;
    let retried = claimed_ids.into_iter().filter_map(|id| match run.outcomes.get(&id) {
        Some(MessageOutcome::Decided(AckOrRetry::Retry { delay_seconds })) => Some((id, *delay_seconds)),
        _ => None,
    });
    retried.collect()
}
