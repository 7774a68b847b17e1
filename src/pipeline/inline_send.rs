//! Decides whether a new mail is sent inline: by the invocation that recorded it, right after the response. That saves
//! the queue's delay for mails such as sign-in codes. The mail is queued as well, in case the invocation crashes.

use core::time::Duration;

use crate::config::Config;
use crate::db::intake::record::NewIntent;
use crate::db::publish::{InlineSend, MailToPublish};
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::subrequests::{CONSUMER_COST, INTAKE_COST, REQUEST_COST};

/// The largest mail to send inline, with its files (1 MiB), because work after a response has little time.
const BYTES_MAX: usize = 1024 * 1024;
/// The largest mail that the Durable Object may send itself (128 KiB), because its one thread also runs the database.
const OFFERED_BYTES_MAX: usize = 128 * 1024;
/// A sender *claims* a mail for a limited time, in which nobody else may send it. This is the longest claim for an
/// inline send, because the platform ends the invocation 30 s after its response.
pub(super) const CLAIM_TIME_MAX: Duration = Duration::from_secs(25);
/// How much of the claim must remain for the database and the rate limit, besides the provider call.
const SPARE_TIME_MIN: Duration = Duration::from_secs(3);
/// Under load, concurrent API requests record their mails in one shared transaction. If more than this many do, none is
/// sent inline: each mail would need its own claim, and the provider's rate limit rarely allows so many calls at once.
const REQUESTS_MAX: usize = 4;

/// Whether the family (the kind of mail) of this intent (a requested mail) is configured as urgent.
pub(super) fn is_urgent(intent: &NewIntent, config: &Config) -> bool {
    config.policy.family(&intent.family).is_some_and(|family| family.urgent)
}

/// Turns inline sending off if too many concurrent API `requests` shared the transaction that recorded these mails.
/// Urgent mails are not affected, because `db::intake::request` never shares their transaction.
pub(super) fn disable_inline_send_if_busy(mails: &mut [MailToPublish], requests: usize) {
    if requests > REQUESTS_MAX {
        mails.iter_mut().for_each(|mail| mail.inline_send = InlineSend::None);
    }
}

/// Decides for one mail of a request with `mails` mails. A mail qualifies if it is urgent, or is the only mail of a
/// request to `/emails`, the Resend-compatible API. The first case that applies wins:
///
/// - `None`: it does not qualify, is scheduled for later, or is too large. It goes through the queue.
/// - `OverLimits`: the settings leave no time or no subrequests for a provider call. It goes through the queue too.
/// - `Urgent`: it is sent inline.
/// - `IfSlotFree`: it is not urgent, so it is sent inline only if the rate limit allows a call right away.
pub(super) fn inline_send(intent: &NewIntent, mails: usize, config: &Config, now: Millis) -> InlineSend {
    let timing = &config.timing;
    let is_urgent = is_urgent(intent, config);
    let is_single = intent.via_emails && mails == 1;
    let is_due = intent.not_before.is_none_or(|at| at <= now.get());
    // The slowest provider call must end within the claim, even by another machine's clock, which may differ by `skew`.
    let has_time = timing.provider_timeout.saturating_add(timing.skew) <= CLAIM_TIME_MAX.saturating_sub(SPARE_TIME_MIN);
    // Cloudflare's limit on subrequests must cover recording the mail, running the consumer, and one provider call.
    let has_subrequests = timing.subrequests().has(INTAKE_COST + CONSUMER_COST + REQUEST_COST);
    if !(is_urgent || is_single) || !is_due || intent.content_bytes > BYTES_MAX {
        InlineSend::None
    } else if !has_time || !has_subrequests {
        InlineSend::OverLimits
    } else if is_urgent {
        InlineSend::Urgent
    } else {
        InlineSend::IfSlotFree
    }
}

/// If the database is a Durable Object, invites it to do the inline send of a request's only mail, which saves database
/// round trips.
///
/// Mails with files in R2 are excluded, because the object cannot check that it has the same bucket as the Worker.
pub(super) fn offer_to_durable_object(world: &impl World, intents: &[NewIntent], config: &Config, now: Millis) {
    let (Some(durable_object), [intent]) = (world.database_object(), intents) else {
        return;
    };
    let decision = inline_send(intent, 1, config, now);
    let has_files_in_r2 = intent.attachments.iter().any(|file| file.object.is_some());
    if matches!(decision, InlineSend::IfSlotFree | InlineSend::Urgent)
        && intent.is_queued_by_request()
        && intent.content_bytes <= OFFERED_BYTES_MAX
        && !has_files_in_r2
    {
        durable_object.offer(&intent.id, decision == InlineSend::Urgent);
    }
}
