//! Decides whether a mail is sent now, waits, or is stopped for good. [`next_step`] is a pure function of the mail's
//! row and the `Conditions`: pauses of sending, suppressed recipients and the configuration. The queue consumer, dry
//! runs and `explain` all call it.
//!
//! Before its first attempt, a mail's provider request is frozen. If an attempt ends without a clear result, the
//! provider may have accepted the mail. It is then retried with exactly that request, which the provider deduplicates
//! until the request's idempotency key expires. If such a mail has to be stopped, it ends as `unknown`, never as
//! unsent.
//!
//! Mails that share one batch request are decided one by one here. The consumer (`pipeline::consume::send_or_wait`)
//! ensures that they are sent, delayed and stopped together.

use super::codes::Cause;
use super::explain::Why;
use super::facts::{Conditions, Mail};
use super::providers::pause_scope;
use super::route::route;
use super::status::{Phase, Status};
use super::time::Millis;
use super::wait::{Wait, Waiting};

/// What happens to a mail next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextStep<'a> {
    /// Call the provider.
    Send(Payload),
    /// No consumer may pick the mail up yet. Holds the reason and, if known, when that changes.
    NotDue(Why, Option<Millis>),
    /// The mail is held back, for example by a pause or a daily limit.
    Wait(Waiting<'a>),
    /// The mail must not be sent any more, and ends in this state.
    Stop(Status, Cause),
    /// The mail is finished, or waits for an operator's decision.
    Nothing,
}

/// Which request is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payload {
    /// The request that is frozen, byte for byte.
    Frozen,
    /// A request that has to be made and frozen first.
    New,
    /// A new request, although the frozen one may have been accepted. This needs `at_least_once`, an option by which a
    /// family prefers a duplicate to a lost mail.
    SecondCopy,
}

/// Decides what happens to a mail next.
pub fn next_step<'a>(mail: &Mail, conditions: &'a Conditions<'_>, now: Millis) -> NextStep<'a> {
    if mail.status.phase() != Phase::Open {
        return NextStep::Nothing;
    }
    // A consumer claims a mail while it sends it.
    if let Some(end) = if_future(mail.claim_expires_at, now) {
        return NextStep::NotDue(Why::BeingSent, Some(end));
    }
    if let Some((state_if_unsent, cause)) = reason_to_stop(mail, conditions, now) {
        // After a `SecondCopy`, the mail's first request may have been accepted even if its current one was not.
        // `first_copy_provider` records that.
        let state = if mail.may_have_been_accepted() || mail.first_copy_provider.is_some() {
            Status::Unknown
        } else {
            state_if_unsent
        };
        return NextStep::Stop(state, cause);
    }
    // Only the relay releases a mail that waits for its app's daily limit.
    if mail.cause == Cause::AppLimit.as_str() {
        return NextStep::Wait(Waiting::open_ended(Wait::AppLimit));
    }
    if mail.cause == Cause::QuotaBacklog.as_str() {
        return NextStep::Wait(Waiting::open_ended(Wait::QuotaBacklog));
    }
    if let Some(due) = if_future(mail.due_at(), now) {
        // The later time is the reason: the mail's scheduled start, or its next retry.
        let why = if mail.not_before >= mail.next_attempt_at {
            Why::TooEarly
        } else {
            Why::WaitsForTry
        };
        return NextStep::NotDue(why, Some(due));
    }
    if needs_second_copy(mail, conditions, now) {
        return NextStep::Send(Payload::SecondCopy);
    }
    // `route` fails if a pause, a hold or a changed account blocks every provider. Which provider it chooses does not
    // matter here.
    if let Err(waiting) = route(mail, conditions, now) {
        return NextStep::Wait(waiting);
    }
    // Bulk mail is admitted to the queue only as fast as the rate limit allows, so it is not due until it arrives from
    // the queue.
    if mail.needs_admission() && !conditions.is_dequeued {
        return NextStep::NotDue(Why::WaitsForRateLimit, None);
    }
    // If one of several recipients was suppressed after freezing, a new request has to leave them out.
    let may_mail_all_recipients = conditions.suppression_in_request(mail, now).is_none();
    let can_reuse_request = conditions.settings.keeps_request_of(mail) && may_mail_all_recipients;
    if can_reuse_request {
        NextStep::Send(Payload::Frozen)
    } else {
        NextStep::Send(Payload::New)
    }
}

/// Returns why the mail must not be sent any more, and its final state. If several reasons apply, the first below wins.
/// The caller makes the state `Unknown` if a provider may have accepted the mail.
fn reason_to_stop(mail: &Mail, conditions: &Conditions<'_>, now: Millis) -> Option<(Status, Cause)> {
    let settings = &conditions.settings;
    let is_due = if_future(mail.due_at(), now).is_none();
    // A request has to be rendered if none is frozen, or if a deployment has changed the mail's provider or account
    // since. In the second case that happens only once the mail is due.
    let needs_a_request = mail.request_sha256.is_none() || (is_due && !settings.keeps_request_of(mail));

    // A cancellation or suppression does not stop a mail whose batch the provider may have accepted. The batch can only
    // be retried unchanged, so stopping one mail would leave all the others `unknown`, and perhaps unsent. Bulk mail is
    // stopped even at that price, because honouring an unsubscribe matters more there than delivering the rest.
    // The other reasons below apply to every mail: none may go out after its deadline, for example.
    let can_cancel_or_suppress = !mail.must_be_repeated_for_others();
    let has_key_expired = settings.deduplicated_until(mail).is_some_and(|end| end <= now);

    if has_key_expired && !settings.may_go_twice(mail) {
        // The provider may have accepted the mail and forgotten its idempotency key, so a retry could send it twice.
        Some((Status::Unknown, Cause::ProviderWindowClosed))
    } else if mail.earlier_was_sent && !mail.may_have_been_accepted() {
        // The mail is an operator's resend, and the original turned out to have been sent.
        // If a Worker is sending it, or a provider may have it, it is not canceled, and the recipient may get both.
        Some((Status::Canceled, Cause::FirstWasSent))
    } else if can_cancel_or_suppress && mail.called_off_at.is_some() {
        // The app canceled the mail while a consumer was processing it.
        Some((Status::Canceled, Cause::CanceledByProducer))
    } else if can_cancel_or_suppress && conditions.suppression_of(mail, now).is_some() {
        Some((Status::Suppressed, Cause::RecipientSuppressed))
    } else if mail.not_after.is_some_and(|end| end <= now.get()) {
        Some((Status::Expired, Cause::WindowMissed))
    } else if mail.isolated_crashes >= settings.isolated_crashes_max {
        // The Worker crashed too often while processing only this mail, so the mail is probably the cause.
        Some((Status::DeadLetter, Cause::ClaimsExhausted))
    } else if needs_a_request && !settings.can_render(mail) {
        // The deployed version lacks the mail's family or template. "Unclaimed" means that no code is there to render
        // the mail, and has nothing to do with a consumer's claim.
        Some((Status::DeadLetter, Cause::OutboxIdUnclaimed))
    } else {
        None
    }
}

/// Whether an `at_least_once` mail that may have been accepted should now be sent under a new request: either its
/// idempotency key has expired, or its provider is paused while another one is not.
///
/// A crash of the Worker during a call counts as an unclear response, unless the call can be repeated at Resend.
fn needs_second_copy(mail: &Mail, conditions: &Conditions<'_>, now: Millis) -> bool {
    let settings = &conditions.settings;
    // A partial pause does not count as an outage, because a few bad addresses may have caused it.
    let is_paused = |provider: &str| {
        conditions
            .pause(&pause_scope(provider))
            .is_some_and(|pause| !pause.is_partial())
    };
    let should_switch = || {
        mail.provider.as_deref().is_some_and(is_paused)
            && !settings.providers.candidates_for(&mail.family).all(is_paused)
    };
    let Some(key_expires_at) = settings.deduplicated_until(mail) else {
        // No provider can have accepted the current request.
        return false;
    };
    (key_expires_at <= now || should_switch()) && settings.may_go_twice(mail)
}

/// Returns `at` if it is in the future.
pub(super) fn if_future(at: Option<i64>, now: Millis) -> Option<Millis> {
    at.map(Millis::new).filter(|at| *at > now)
}

#[cfg(test)]
pub(super) mod tests;
