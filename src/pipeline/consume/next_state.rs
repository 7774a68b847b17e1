//! Computes the new state and retry time (a `Change`) of each mail that the queue consumer has claimed, that is,
//! leased. It does no IO.
//!
//! `after_response` handles a mail for which the provider was called, and `not_called` any other. For example, if our
//! rate limit allows no call for a minute, the mail becomes `Retry`, and no attempt is counted.
//!
//! A retry normally resends the frozen bytes of the provider request. They can be discarded to render the mail again,
//! but that risks a duplicate if the request is in doubt.

use core::time::Duration;
use std::collections::BTreeMap;

use super::breaker::{Breaker, Signal};
use super::comeback::queue_holds_message;
use super::decide::{Decision, History, Next, Recipients, Role, SHORT_WAIT, decide};
use super::gather_case::gather_case;
use super::refused_recipients::with_refused;
use super::request::{ClaimedMail, ProviderRequest};
use crate::config::{Config, Timing};
use crate::db::consume::change::{Change, Reply};
use crate::mail::attempt::{DiscardReason, Outcome, Refusal};
use crate::mail::codes::Cause;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::time::backoff::spread;
use crate::mail::wait::Wait;
use crate::ports::CallResult;
use crate::provider::quota::quota_period;
use crate::provider::{Provider, blame};

/// The longest wait for a rate-limit slot, so that a raised limit takes effect within this time.
const RATE_LIMITED_WAIT_MAX: Duration = Duration::from_secs(900);
/// Its back-off is at most this many times the wait for its slot, so that it does not wait long at an idle provider.
const SLOT_WAITS_MAX: u32 = 4;

/// Why no call is made for a claimed mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NotCalled {
    /// The mail stops in this state, which is final or needs an operator's decision.
    Ends(Status, Cause),
    /// The mail waits for this cause until this time.
    Waits(Wait, Millis),
    /// Like `Waits`, but for a pause that another call of this claim has just triggered.
    JustPaused(Wait, Millis),
    /// The frozen request is out of date and is discarded. The next claim renders a new one.
    ///
    /// A stored request becomes unusable if its batch is refused, one of its mails or recipients must be left out, or
    /// its sender, provider or account changes. When the mails get new requests, their history shows
    /// `request_given_up`.
    RequestOutdated,
    /// The request is in doubt, but the family's `at_least_once` allows discarding it and sending a second copy.
    SecondCopy,
    /// Another mail blocks the batch request. This mail is retried without the other.
    BatchStopped,
    /// The rate limit has no free slot before this time.
    RateLimited(Millis),
    /// The provider has responded to another call with a short rate limit, which lasts `until` this time.
    CoolingDown { provider: &'static str, until: Millis },
    /// The claim could end before the response comes.
    LeaseTooShort,
    /// The invocation has no subrequests left for it.
    InvocationFull,
}

/// Applies `not_called` to all mails of a request. `history` has its earlier attempts, and the current time.
pub(super) fn release(request: &ProviderRequest, reason: NotCalled, history: &History, config: &Config) -> Vec<Change> {
    let timing = config.timing_of(request.provider);
    Vec::from_iter(
        request
            .mails
            .iter()
            .map(|claimed| not_called(claimed, reason, history, &timing)),
    )
}

/// The next state of a mail for which no call is made. This does not count towards the retry limit.
pub(super) fn not_called(claimed: &ClaimedMail, reason: NotCalled, history: &History, timing: &Timing) -> Change {
    let waits = |cause: Cause, wait| Decision::new(Next::Waits(wait), Outcome::NotSent, cause.as_str());
    let decision = match reason {
        NotCalled::Ends(status, cause) => {
            let decision = Decision::new(Next::Ends(status), Outcome::NotSent, cause.as_str());
            return Change {
                // If the mail becomes a dead letter, the fault is on our side, since no provider was called.
                dead_class: Some("pipeline"),
                template_version: claimed.template_version,
                ..to_change(claimed, &decision, history, timing)
            };
        }
        // The frozen request is tied to the provider that is down. A new one can go to the fallback provider.
        NotCalled::JustPaused(Wait::ProviderDown, _) if !history.is_in_doubt => {
            render_again(Cause::ProviderDown, DiscardReason::Outdated)
        }
        NotCalled::RequestOutdated => render_again(Cause::FrozenAnew, DiscardReason::Outdated),
        NotCalled::SecondCopy => render_again(Cause::SecondCopy, DiscardReason::FirstCopy),
        NotCalled::Waits(wait, until) | NotCalled::JustPaused(wait, until) => {
            waits(wait.entry().cause, until.since(history.now)).without_error()
        }
        NotCalled::BatchStopped => waits(Cause::BatchStopped, SHORT_WAIT).without_error(),
        NotCalled::RateLimited(until) => {
            let until_slot = until.since(history.now);
            let longest = until_slot.max(timing.backoff_base).saturating_mul(SLOT_WAITS_MAX);
            let wait = history
                .throttled_wait(until_slot, history.uncounted_attempts, timing)
                .min(longest);
            waits(Cause::RateLimited, wait.min(RATE_LIMITED_WAIT_MAX)).without_error()
        }
        NotCalled::CoolingDown { provider, until } => {
            let wait = history.wait_after_rate_limit(until.since(history.now), timing);
            return Change {
                // The rate limit counts for this mail too. Otherwise a mail that never gets a turn at a throttling
                // provider would never reach its fallback.
                refusals: Some(claimed.mail.refusals_with(Refusal::RateLimit, provider, history.now)),
                ..to_change(claimed, &waits(Cause::ProviderCooldown, wait), history, timing)
            };
        }
        // The random spread keeps these mails from all returning at once.
        NotCalled::LeaseTooShort => waits(
            Cause::LeaseTooShort,
            spread(SHORT_WAIT, timing.backoff_base, history.random),
        ),
        NotCalled::InvocationFull => waits(Cause::InvocationFull, SHORT_WAIT),
    };
    to_change(claimed, &decision, history, timing)
}

fn render_again(cause: Cause, reason: DiscardReason) -> Decision {
    Decision::with_new_request(reason, Outcome::NotSent, cause.as_str()).without_error()
}

/// Returns the next states of a request's mails after its call, and the signal for the circuit breaker. A refusal for a
/// quota is noted in `breaker`.
pub(super) fn after_response(
    request: &ProviderRequest,
    history: History,
    provider: &dyn Provider,
    raw: &CallResult,
    breaker: &mut Breaker<'_>,
    config: &Config,
) -> (Vec<Change>, Signal) {
    let timing = config.timing_of(request.provider);
    let responses = provider.classify(raw, request.body(), request.batch_size, history.now);
    let is_accepted = responses.iter().all(|response| response.message_id().is_some());
    // The request's senders and recipients are parsed only if there is a failure to interpret.
    let sent = if is_accepted {
        Vec::new()
    } else {
        provider.summarize(request.body())
    };
    // The provider's reply is stored with the mail, except for a batch, where it may quote another person's mail.
    let reply = provider.error_text(raw).filter(|_| !history.is_a_batch);
    let by_words = provider.blame_by_words(raw).filter(|_| !history.is_a_batch);
    let refused = provider.refused_recipients(raw);
    let (mut changes, mut signals) = (Vec::new(), Vec::new());
    for claimed in &request.mails {
        let Some(response) = responses.get(claimed.position) else {
            continue;
        };
        let case = gather_case(claimed, history, provider, &sent, by_words, breaker, config);
        let was_throttled = breaker
            .probed_by(&claimed.mail, request.provider)
            .any(|pause| Cause::ProviderRateLimited == pause.reason.as_str());
        if let Some(period) = quota_period(response, reply.as_deref(), was_throttled && !provider.uses_smtp())
            && case.role == Role::Only
            && !history.is_a_batch
        {
            breaker.pause_changes.quotas.insert(request.provider, period);
        }
        let (decision, signal) = decide(response, case, timing);
        let change = Change {
            requested_wait: response.wait_after_ambiguous_result(),
            http_status: raw.status(),
            reply: reply.as_deref().map(Reply::of),
            fault: blame::of_response(response, by_words, case.recipients == Recipients::Several),
            message_id: response.message_id().map(str::to_owned),
            refusals: decision
                .refusal
                .map(|refusal| claimed.mail.refusals_with(refusal, request.provider, history.now)),
            // A dead letter that follows a call is attributed to the recipient.
            dead_class: (decision.next == Next::Ends(Status::DeadLetter)).then_some("recipient"),
            ..to_change(claimed, &decision, &history, &timing)
        };
        changes.push(with_refused(change, claimed, &refused, &config.recipient_secret));
        signals.push(signal);
    }
    // One accepted mail proves that the provider works, whatever happened to the rest of the batch.
    if signals.contains(&Signal::Accepted) {
        return (changes, Signal::Accepted);
    }
    (changes, signals.first().copied().unwrap_or(Signal::NoEvidence))
}

/// Sets the two times of a mail that waits `until` some time:
///
/// - `next_attempt_at` is the end of its wait. A pause may last for weeks, so it is cut short when the mail expires or,
///   for a request in doubt, when the provider forgets the idempotency key that makes a retry safe.
/// - `relay_at` is when the relay queues the mail anew. After a wait of under a minute the queue redelivers the mail by
///   itself, so the relay steps in only if that has not happened within a grace period.
pub(super) fn schedule(change: &mut Change, until: Millis, history: &History, timing: &Timing) {
    let stays_in_doubt = (history.is_in_doubt || change.outcome.is_ambiguous()) && change.discards_request.is_none();
    let key_expires_at = stays_in_doubt.then(|| history.key_first_seen_at.plus(timing.key_lifetime.usable()));
    let due_at = [history.not_after, key_expires_at]
        .into_iter()
        .flatten()
        .fold(until, Millis::min);
    let relay_at = match queue_holds_message(due_at.since(history.now), timing.tick) {
        true => due_at.plus(timing.pending_grace),
        false => due_at,
    };
    change.next_attempt_at = Some(due_at.get());
    change.relay_at = Some(relay_at.get());
}

/// Turns a decision into the change to store.
fn to_change(claimed: &ClaimedMail, decision: &Decision, history: &History, timing: &Timing) -> Change {
    let mut change = Change {
        id: claimed.mail.id.clone(),
        attempt: claimed.attempt.clone(),
        outcome: decision.outcome,
        http_status: None,
        reply: None,
        fault: None,
        message_id: None,
        status: Status::Retry,
        cause: decision.cause,
        error: decision.error,
        dead_class: None,
        next_attempt_at: None,
        relay_at: None,
        held_by: BTreeMap::new(),
        requested_wait: Duration::ZERO,
        counts_as_attempt: decision.counts_as_attempt,
        template_version: None,
        discards_request: decision.discards_request,
        refusals: None,
        omitted_from_retry: match decision.discards_request {
            // `Copies` means carbon copies: the retry goes only to the recipients in `to`.
            Some(DiscardReason::Copies) => claimed.cc_and_bcc_positions().collect(),
            _ => Vec::new(),
        },
        unreached_recipients: Vec::new(),
        leaves_out: false,
        bounces: Vec::new(),
        proves_unsent: decision.proves_unsent,
    };
    match decision.next {
        Next::Ends(status) => change.status = status,
        Next::Waits(wait) => schedule(&mut change, history.now.plus(wait), history, timing),
    }
    change
}
