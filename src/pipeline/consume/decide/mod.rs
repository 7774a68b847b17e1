//! Turns a provider's response into a `Decision` (the mail's next state) and a `Signal` for the circuit breaker, which
//! pauses sending. It does no IO, and its result is final. The manual's reference has the same rules as a table.
//!
//! The main rule concerns a request that is *in doubt*, meaning that the provider may have accepted an earlier call. It
//! may only be retried unchanged at the same provider, or the mail could arrive twice. Any other request can be
//! discarded, so that the mail is rendered again, possibly for the fallback provider. A mail in doubt that cannot be
//! retried safely ends as `unknown` (possibly sent).
//!
//! For example, the primary provider is unreachable. On a first attempt nothing can have been sent, so the request is
//! discarded and the mail goes to the fallback a second later. But if an earlier attempt timed out, the mail keeps its
//! request and waits for the primary provider.
//!
//! The mail and the provider are judged separately. An invalid address fails the mail, but signals that the provider
//! `MailRefused`. A wrong API key keeps the mail waiting, and signals `Fails`, which starts a pause. When the pause's time is
//! up, one mail is sent as a test (a *probe*). `StillFails`, as after a timeout, only renews a probed pause and never
//! starts one.

mod case;

use core::time::Duration;

pub(super) use self::case::{Case, History, Recipients, Role, Sender};
use super::breaker::{PausePlan, Signal, UnexplainedRefusal};
use crate::config::Timing;
use crate::mail::attempt::{DiscardReason, Outcome, RATE_LIMITS_PER_REFUSAL, Refusal};
use crate::mail::codes::Cause;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::status::Status;
use crate::mail::time::backoff::{BACKOFF_CAP, backoff, spread};
use crate::mail::time::window::Repetition;
use crate::provider::response::{ProviderResponse, ThrottleKind};

/// The wait of a mail that should be retried as soon as possible.
pub(super) const SHORT_WAIT: Duration = Duration::from_secs(1);
/// The longest back-off of a throttled mail: rate limits last seconds, and their end should be noticed soon.
const THROTTLED_WAIT_MAX: Duration = Duration::from_secs(120);
/// A rate limit at least this long pauses all Workers. Shorter ones are over before a pause could be noticed.
const RATE_PAUSE_MIN: Duration = Duration::from_secs(10);
/// The first pause in an outage.
const OUTAGE_PAUSE: Duration = Duration::from_secs(5);
/// The longest wait for the end of an outage.
const OUTAGE_WAIT_MAX: Duration = Duration::from_secs(300);
/// The longest pause for a fault that an operator can fix, or for one whose failed probes leave mails `unknown`.
const PAUSE_MAX: Duration = Duration::from_secs(900);
/// The initial extension of a pause whose probe failed with an error that would not start a pause by itself.
const PROBE_PAUSE: Duration = Duration::from_secs(2);
/// The longest such extension. It is short enough for the waiting mails to keep their queue messages.
const PROBE_PAUSE_MAX: Duration = Duration::from_secs(45);
/// The cap on the back-off base of a mail that failed as a probe. It exceeds `PROBE_PAUSE`, so that another waiting
/// mail probes next: this one may have caused the error.
const PROBE_BACKOFF_BASE: Duration = Duration::from_secs(4);
/// After an ambiguous response, mails that can use another provider avoid this one for this many times `PAUSE_MS`.
const UNCLEAR_PAUSES: u32 = 30;

/// A mail's next state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// If the mail may have been accepted, the database stores `unknown` for every state but `sent`.
    Ends(Status),
    /// It is tried again after this time.
    Waits(Duration),
}

/// A mail's next state, and the result to record for its attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Decision {
    pub(super) next: Next,
    pub(super) outcome: Outcome,
    pub(super) cause: &'static str,
    pub(super) error: Option<&'static str>,
    /// Whether the attempt counts towards the family's retry limit.
    pub(super) counts_as_attempt: bool,
    /// Set if the stored request is discarded, with the reason.
    pub(super) discards_request: Option<DiscardReason>,
    /// The refusal to store with the mail, which affects the choice of provider for its next attempt.
    pub(super) refusal: Option<Refusal>,
    /// Whether the response proves that no earlier call with this request was accepted.
    pub(super) proves_unsent: bool,
}

impl Decision {
    /// A decision with this code as cause and error. It keeps the stored request, and does not count towards the retry
    /// limit.
    pub(super) const fn new(next: Next, outcome: Outcome, code: &'static str) -> Self {
        Self {
            next,
            outcome,
            cause: code,
            error: Some(code),
            counts_as_attempt: false,
            discards_request: None,
            refusal: None,
            proves_unsent: false,
        }
    }

    /// A decision to discard the request and retry shortly, with a new choice of provider and a new rendering.
    const fn with_new_request(discards_request: DiscardReason, outcome: Outcome, code: &'static str) -> Self {
        let mut decision = Self::new(Next::Waits(SHORT_WAIT), outcome, code);
        decision.discards_request = Some(discards_request);
        decision
    }

    const fn counting_as_attempt(mut self) -> Self {
        self.counts_as_attempt = true;
        self
    }

    const fn with_cause(mut self, cause: Cause) -> Self {
        self.cause = cause.as_str();
        self
    }

    const fn with_refusal(mut self, refusal: Refusal) -> Self {
        self.refusal = Some(refusal);
        self
    }
}

/// Decides about one mail whose call was made.
pub(super) fn decide(response: &ProviderResponse, mut case: Case, mut timing: Timing) -> (Decision, Signal) {
    if case.is_probe {
        timing.backoff_base = timing.backoff_base.min(PROBE_BACKOFF_BASE);
    }
    // Earlier calls sent the same malformed bytes, so they were refused too, unless there is evidence of an acceptance.
    let proves_unsent = matches!(response, ProviderResponse::Malformed { .. })
        && case.history.is_in_doubt
        && !case.history.shows_acceptance;
    case.history.is_in_doubt &= !proves_unsent;
    let (mut decision, mut signal) = after_response(response, &case, &timing);
    decision.proves_unsent = proves_unsent;
    // A provider that is no longer configured for this mail must not start or end pauses.
    if case.role == Role::Former {
        signal = Signal::NoEvidence;
    }
    (decision, signal)
}

fn after_response(response: &ProviderResponse, case: &Case, timing: &Timing) -> (Decision, Signal) {
    let ends = |status, outcome, cause: Cause| {
        Decision::new(Next::Ends(status), outcome, cause.as_str()).counting_as_attempt()
    };
    match *response {
        ProviderResponse::Accepted { .. } => (ends(Status::Sent, Outcome::Accepted, Cause::Accepted), Signal::Accepted),
        ProviderResponse::Refused { code } | ProviderResponse::Malformed { code } => {
            (after_permanent_refusal(code, case), Signal::MailRefused)
        }
        // The provider objects to this particular mail, but may accept it later.
        ProviderResponse::Declined { code } => {
            let is_mail_at_fault = true;
            (
                after_temporary_refusal(code, is_mail_at_fault, case, timing),
                Signal::MailRefused,
            )
        }
        // The fault may be the mail's or the account's. Blame the mail only if others were accepted since its last
        // refusal.
        ProviderResponse::Unexplained { code }
        | ProviderResponse::Misconfigured {
            code: code @ Code::TestingRecipient,
        } => (
            after_temporary_refusal(code, case.others_accepted_since, case, timing),
            unexplained_signal(code, None, case, timing),
        ),
        ProviderResponse::Misconfigured { code } if code == Code::DomainNotVerified && case.sender != Sender::Usual => {
            after_unverified_sender(code, case, timing)
        }
        ProviderResponse::Misconfigured { code } => {
            let plan = PausePlan::of_account(code.as_str(), timing.pause, PAUSE_MAX, timing);
            after_provider_failure(Outcome::NotSent, plan, case, timing)
        }
        ProviderResponse::Unavailable { code } => {
            after_provider_failure(Outcome::NotSent, outage_plan(code.as_str(), OUTAGE_PAUSE), case, timing)
        }
        ProviderResponse::Throttled { kind, wait } => after_throttling(kind, wait, case, timing),
        ProviderResponse::InProgress { wait } => {
            let next = case.history.retry_while_key_is_valid(wait, timing);
            (
                Decision::new(next, Outcome::InProgress, Cause::ProviderInProgress.as_str()),
                Signal::NoEvidence,
            )
        }
        // The provider has already seen this idempotency key with another body, and may have sent that.
        ProviderResponse::PayloadConflict => (
            ends(Status::Unknown, Outcome::PayloadConflict, Cause::PayloadConflict),
            Signal::MailRefused,
        ),
        ProviderResponse::Ambiguous { code, wait } => {
            after_ambiguous_result(code.as_str(), wait.unwrap_or_default(), case, timing)
        }
    }
}

/// Decides after the refusal of a sender other than the configured one. That one may still work, so nothing is paused.
fn after_unverified_sender(code: Code, case: &Case, timing: &Timing) -> (Decision, Signal) {
    if case.sender == Sender::Former && !case.history.is_in_doubt {
        // The configured sender has changed since the request was stored, so render the mail with the new one.
        let cause = Cause::SenderChanged.as_str();
        (
            Decision::with_new_request(DiscardReason::Outdated, Outcome::NotSent, cause),
            Signal::NoEvidence,
        )
    } else if case.sender == Sender::CustomDomain && !case.may_fall_back {
        // The app chose a sender in an unverified domain, and no other provider can send the mail.
        (after_permanent_refusal(code, case), Signal::MailRefused)
    } else {
        // An operator can still verify the sender.
        let is_mail_at_fault = false;
        (
            after_temporary_refusal(code, is_mail_at_fault, case, timing),
            Signal::NoEvidence,
        )
    }
}

/// Decides after the provider has asked for a `wait`. A quota or a long rate limit pauses sending.
fn after_throttling(kind: ThrottleKind, mut wait: Duration, case: &Case, timing: &Timing) -> (Decision, Signal) {
    if kind != ThrottleKind::Rate || wait >= RATE_PAUSE_MIN {
        // With a fallback, frequent probes delay no mail, and they notice sooner if the limit has been raised.
        if case.role.has_fallback() {
            wait = wait.min(PAUSE_MAX);
        }
        let plan = PausePlan::of_account(kind.cause().as_str(), wait, wait, timing);
        return after_provider_failure(Outcome::Throttled, plan, case, timing);
    }
    let code = Cause::ProviderRateLimited.as_str();
    // A mail that will switch to its other provider after a few rate limits needs no back-off.
    let retry_wait = if case.can_switch_provider() && case.history.uncounted_attempts < RATE_LIMITS_PER_REFUSAL {
        wait.max(SHORT_WAIT)
    } else {
        case.history.throttled_wait(wait, timing)
    };
    let decision = Decision::new(Next::Waits(retry_wait), Outcome::Throttled, code).with_refusal(Refusal::RateLimit);
    (decision, Signal::SlowDown(outage_plan(code, wait)))
}

/// The signal for a refusal that may be caused by the recipient or by our account. The breaker distinguishes the two by
/// the responses to other mails.
///
/// A long series of such refusals starts a *partial* pause, which blocks only bulk mail and retries of refused mails.
/// If the mail may have been delivered despite the error, `outage` is the full pause to start instead.
fn unexplained_signal(code: Code, outage: Option<PausePlan>, case: &Case, timing: &Timing) -> Signal {
    // A pause's reason determines whether it is partial, so replace a code that would make it a full pause.
    let reason = if Code::is_partial_pause(code.as_str()) {
        code
    } else {
        Code::RefusalUnexplained
    };
    let mut plan = PausePlan::of_account(reason.as_str(), timing.pause, timing.pause, timing);
    plan.mail_probes_after = outage.map_or(plan.mail_probes_after, |outage| outage.mail_probes_after);
    Signal::Unexplained(UnexplainedRefusal {
        plan,
        outage,
        is_first_refusal: !case.was_refused && !case.history.is_a_batch,
    })
}

/// Decides after a permanent refusal: the provider will never accept this request.
fn after_permanent_refusal(code: Code, case: &Case) -> Decision {
    let with_new_request =
        |discards_request, cause: Cause| Decision::with_new_request(discards_request, Outcome::Refused, cause.as_str());
    let failed = Decision::new(Next::Ends(Status::Failed), Outcome::Refused, code.as_str()).counting_as_attempt();
    match (code, case.recipients) {
        // The database stores this as `unknown` (see `Next::Ends`).
        _ if case.history.is_in_doubt => failed,
        // Any mail of the batch may be the cause, so each is retried alone.
        _ if case.history.is_a_batch => {
            Decision::with_new_request(DiscardReason::Refused, Outcome::Refused, code.as_str())
        }
        (Code::RecipientUnknown, _) => failed,
        // The primary provider may still accept the mail.
        _ if case.role == Role::Fallback => {
            with_new_request(DiscardReason::Outdated, Cause::FallbackRefused).with_refusal(Refusal::ForGood)
        }
        // The family's current provider may accept the mail. `FrozenAnew` means that a new request is stored for it.
        _ if case.role == Role::Former => with_new_request(DiscardReason::Outdated, Cause::FrozenAnew),
        // The provider does not report which recipient it suppresses. Retry without `cc` and `bcc`; if several `to`
        // recipients remain, an operator has to find out.
        (Code::SuppressedByProvider, Recipients::WithCopies) => {
            with_new_request(DiscardReason::Copies, Cause::CopiesLeftOut)
        }
        (Code::SuppressedByProvider, Recipients::Several) => Decision {
            next: Next::Ends(Status::DeadLetter),
            ..with_new_request(DiscardReason::Outdated, Cause::SuppressedRecipientUnclear).counting_as_attempt()
        },
        _ => failed,
    }
}

/// Decides after a refusal that may be temporary, or specific to this provider. It counts towards the retry limit only
/// if the mail itself is at fault.
fn after_temporary_refusal(code: Code, is_mail_at_fault: bool, case: &Case, timing: &Timing) -> Decision {
    let history = &case.history;
    if history.is_in_doubt {
        return Decision::new(
            history.retry_while_key_is_valid(Duration::ZERO, timing),
            Outcome::Refused,
            code.as_str(),
        )
        .counting_as_attempt();
    }
    if history.is_a_batch {
        return Decision::with_new_request(DiscardReason::Refused, Outcome::Refused, code.as_str());
    }
    let counts_as_attempt = is_mail_at_fault && !code.is_account_fault() && case.role != Role::Fallback;
    let wait = if counts_as_attempt {
        history.backoff(timing.backoff_base, history.attempt_count)
    } else if code.is_account_fault() && !case.role.has_fallback() {
        // A configuration error gets a long wait, unless a second provider may become available much sooner.
        history.backoff(timing.pause, history.uncounted_attempts).min(PAUSE_MAX)
    } else {
        history
            .backoff(timing.backoff_base, history.uncounted_attempts)
            .min(OUTAGE_WAIT_MAX)
    };
    let next = match case.other_provider_in {
        // Retry as soon as the other provider is available. But if this is a repeated refusal although the other
        // provider is available already, that provider does not support the mail, and the usual wait applies.
        Some(available_in) if !case.was_refused || !available_in.is_zero() => {
            Next::Waits(wait.min(available_in).max(SHORT_WAIT))
        }
        _ if counts_as_attempt && case.is_last_attempt => Next::Ends(Status::DeadLetter),
        _ => Next::Waits(wait),
    };
    let refusal = if code == Code::DeferredByServer {
        Refusal::Deferral
    } else {
        Refusal::ForNow
    };
    // Retries that were brought forward for the other provider do not count, or they would exhaust the limit within
    // minutes.
    let is_early_retry = case.was_refused && matches!(next, Next::Waits(actual_wait) if actual_wait < wait);
    Decision {
        counts_as_attempt: counts_as_attempt && !is_early_retry,
        // Render the mail again if its next attempt may use another provider, or if the fix may be to configure another
        // sender.
        discards_request: (case.role.has_fallback() || !counts_as_attempt).then_some(DiscardReason::Outdated),
        ..Decision::new(next, Outcome::Refused, code.as_str()).with_refusal(refusal)
    }
}

/// Decides about a mail whose provider accepts nothing at present and is being paused.
fn after_provider_failure(outcome: Outcome, plan: PausePlan, case: &Case, timing: &Timing) -> (Decision, Signal) {
    let waits = |wait| Decision::new(Next::Waits(wait), outcome, plan.reason);
    let decision = match case.role {
        Role::Only => waits(plan.initial_length).with_cause(Cause::Paused),
        Role::Former => waits(case.history.throttled_wait(plan.initial_length, timing)),
        Role::Primary | Role::Fallback if case.history.is_in_doubt => {
            waits(plan.initial_length).with_cause(Cause::ProviderDown)
        }
        Role::Primary | Role::Fallback => {
            Decision::with_new_request(DiscardReason::Outdated, outcome, plan.reason).with_cause(Cause::ProviderDown)
        }
    };
    (decision, Signal::Fails(plan))
}

/// Decides after an ambiguous result, such as a timeout. `requested_wait` is the provider's, or zero.
fn after_ambiguous_result(
    code: &'static str,
    requested_wait: Duration,
    case: &Case,
    timing: &Timing,
) -> (Decision, Signal) {
    let next = case.history.retry_while_key_is_valid(requested_wait, timing);
    let is_repeated = matches!(next, Next::Waits(_));
    // With `at_least_once`, send a second copy if a safe retry is impossible or the other provider is available.
    let decision = if case.may_go_twice && (!is_repeated || case.can_switch_provider()) {
        let with_new_request = Decision::with_new_request(DiscardReason::FirstCopy, Outcome::Ambiguous, code);
        with_new_request.with_cause(Cause::SecondCopy)
    } else {
        Decision::new(next, Outcome::Ambiguous, code)
    };
    (decision.counting_as_attempt(), ambiguous_signal(code, case, timing))
}

/// An ambiguous result starts a pause only if further mails would be harmed by the same result.
fn ambiguous_signal(code: &'static str, case: &Case, timing: &Timing) -> Signal {
    let mut plan = outage_plan(code, OUTAGE_PAUSE);
    if case.role.has_fallback() && !case.history.is_in_doubt {
        // Each further mail would be left in doubt, and so lose its fallback. Only a request's first ambiguous result
        // counts, since repeated ones may be caused by the request itself. Health checks might miss this fault, so a
        // real mail has to probe eventually.
        plan.mail_probes_after = Some(timing.pause.saturating_mul(UNCLEAR_PAUSES));
    } else if timing.key_lifetime.usable().is_zero() {
        // This provider has no idempotency keys, so each further mail would become `unknown`.
        plan.max_length = PAUSE_MAX;
    } else {
        return Signal::StillFails(PausePlan {
            initial_length: PROBE_PAUSE,
            max_length: PROBE_PAUSE_MAX,
            ..plan
        });
    }
    // `UnclearDelivery` may be caused by a single recipient, so the breaker pauses only after a series of them.
    if Code::UnclearDelivery == code {
        unexplained_signal(Code::UnclearDelivery, Some(plan), case, timing)
    } else {
        Signal::Fails(plan)
    }
}

/// Describes the pause for an outage, whose end a health check can detect. `first` is its initial length.
const fn outage_plan(reason: &'static str, initial_length: Duration) -> PausePlan {
    PausePlan {
        reason,
        initial_length,
        max_length: OUTAGE_WAIT_MAX,
        mail_probes_after: None,
    }
}

impl History {
    /// A wait that doubles with each of the `earlier` attempts.
    pub(super) fn backoff(&self, base: Duration, earlier: u32) -> Duration {
        backoff(base, earlier.saturating_add(1), self.random)
    }

    /// Schedules the retry of a request in doubt while its idempotency key is valid, whatever the retry limit.
    ///
    /// The provider's `requested_wait` is capped, since waiting a day would let the key expire without any retry.
    fn retry_while_key_is_valid(&self, requested_wait: Duration, timing: &Timing) -> Next {
        let Repetition::OpenUntil(end) = timing.key_lifetime.repetition(self.key_first_seen_at, self.now) else {
            return Next::Ends(Status::Unknown);
        };
        let backoff_wait = self.backoff(timing.backoff_base, self.attempt_count);
        Next::Waits(
            backoff_wait
                .max(requested_wait.min(BACKOFF_CAP))
                .min(end.since(self.now)),
        )
    }

    /// The wait after hitting the provider's rate limit or our own.
    ///
    /// It is `requested_wait`, or a growing back-off if that is longer, so that the mail does not return every second.
    /// The back-off is at most half of the time until the mail expires.
    pub(super) fn throttled_wait(&self, requested_wait: Duration, timing: &Timing) -> Duration {
        let backoff_wait = self
            .backoff(timing.backoff_base, self.uncounted_attempts)
            .min(THROTTLED_WAIT_MAX);
        let backoff_wait = backoff_wait.min(self.not_after.map_or(backoff_wait, |end| end.since(self.now) / 2));
        spread(requested_wait, timing.backoff_base, self.random).max(backoff_wait)
    }
}

#[cfg(test)]
mod tests;
