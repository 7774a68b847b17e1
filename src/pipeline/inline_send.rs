//! Decides whether a new mail is sent at once, by the invocation that recorded it, or waits for its queue message.

use core::time::Duration;

use crate::config::Config;
use crate::db::intake::record::NewIntent;
use crate::db::publish::{InlineSend, Reservation};
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::subrequests::{CONSUMER, INTAKE, REQUEST};

/// The largest mail that leaves at once, in bytes with its files (1 MiB). The work after a response has little time.
const BYTES_MAX: usize = 1024 * 1024;
/// The largest mail that is offered to the database's object, in bytes with its files (128 KiB). All mails share its one thread.
const OFFERED_BYTES_MAX: usize = 128 * 1024;
/// The longest claim: the platform ends the invocation 30 s after its response. No call begins that could end after the claim, and a
/// mail whose slot is too late for that goes through the queue.
pub(super) const CLAIM_TIME_MAX: Duration = Duration::from_secs(25);
/// The least of that time that must be left for the database and the pace, beside one call.
const SPARE_TIME_MIN: Duration = Duration::from_secs(3);
/// The most requests in one transaction whose mails still try to leave at once. Each try is a claim of its own, and the pace
/// seldom has room for more.
const REQUESTS_MAX: usize = 4;

/// Whether its family is urgent.
pub(super) fn is_urgent(intent: &NewIntent, config: &Config) -> bool {
    config.policy.family(&intent.family).is_some_and(|family| family.urgent)
}

/// Takes the haste from mails that were recorded together with too many `requests`. Urgent ones never are.
pub(super) fn leave_to_queue(mails: &mut [Reservation], requests: usize) {
    if requests > REQUESTS_MAX {
        mails.iter_mut().for_each(|mail| mail.inline_send = InlineSend::None);
    }
}

/// Decides for one of a request's `mails`. An urgent one leaves at once, and so may the only mail of a request to Resend's API.
pub(super) fn inline_send(intent: &NewIntent, mails: usize, config: &Config, now: Millis) -> InlineSend {
    let timing = &config.timing;
    let is_urgent = is_urgent(intent, config);
    let is_single = intent.via_emails && mails == 1;
    let is_due = intent.not_before.is_none_or(|at| at <= now.get());
    let has_time = timing.provider_timeout.saturating_add(timing.skew) <= CLAIM_TIME_MAX.saturating_sub(SPARE_TIME_MIN);
    let has_a_call = timing.subrequests().has(INTAKE + CONSUMER + REQUEST);
    if !(is_urgent || is_single) || !is_due || intent.content_bytes > BYTES_MAX {
        InlineSend::None
    } else if !has_time || !has_a_call {
        InlineSend::OverLimits
    } else if is_urgent {
        InlineSend::Urgent
    } else {
        InlineSend::IfSlotFree
    }
}

/// Offers a request's only mail to the database's object, if it leaves at once. There its claim and its frozen request cost no
/// round trip. The object cannot tell whether its file store is the Worker's, so it gets no mail with a file in there.
pub(super) fn offer<W: World>(world: &W, intents: &[NewIntent], config: &Config, now: Millis) {
    if let (Some(object), [intent]) = (world.database_object(), intents) {
        let inline_send = inline_send(intent, 1, config, now);
        let is_small =
            intent.content_bytes <= OFFERED_BYTES_MAX && intent.attachments.iter().all(|file| file.object.is_none());
        if inline_send >= InlineSend::IfSlotFree && intent.publish_count == 1 && is_small {
            object.offer(&intent.id, inline_send == InlineSend::Urgent);
        }
    }
}
