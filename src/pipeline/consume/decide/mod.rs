//! Decides what a provider's response means for its mail and for the circuit breaker. It does no IO, and nothing changes its result
//! afterwards. `docs/reference.md` has the same rules as a table.

mod case;

use core::time::Duration;

pub(super) use self::case::{Case, History, Recipients, Role, Sender};
use super::breaker::{Failure, Signal};
use crate::config::Timing;
use crate::mail::attempt::RATE_LIMITS_PER_REFUSAL;
use crate::mail::attempt::{GivesUp, Outcome, Refusal};
use crate::mail::codes::Cause;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::status::Status;
use crate::mail::time::backoff::{BACKOFF_CAP, backoff, spread};
use crate::mail::time::window::Repetition;
use crate::provider::response::{ProviderResponse, ThrottleKind};

/// The wait of a mail that the next claim may take.
pub(super) const SHORT_WAIT: Duration = Duration::from_secs(1);
/// The longest back-off of a throttled mail: rate limits last seconds, and their end should be noticed soon.
const THROTTLED_WAIT_MAX: Duration = Duration::from_secs(120);
/// A rate limit at least this long pauses all Workers. Shorter ones are over before a pause could be noticed.
const RATE_PAUSE_MIN: Duration = Duration::from_secs(10);
/// The first pause in an outage.
const OUTAGE_PAUSE: Duration = Duration::from_secs(5);
/// The longest wait for the end of an outage.
const OUTAGE_WAIT_MAX: Duration = Duration::from_secs(300);
/// The longest pause that a person may end by mending something, or whose probes leave unknown mails.
const PAUSE_MAX: Duration = Duration::from_secs(900);
/// The first wait after a probe that met an error for which nothing would be paused.
const PROBE_PAUSE: Duration = Duration::from_secs(2);
/// The longest such wait. The queue still keeps the messages of the mails that wait for it.
const PROBE_PAUSE_MAX: Duration = Duration::from_secs(45);
/// The largest back-off base of a probe's mail. It is the next probe only if no other mail waits, since the error may be its own.
const PROBE_BACKOFF_BASE: Duration = Duration::from_secs(4);
/// For how many times `PAUSE_MS` after an unclear answer no mail that has another provider risks the same.
const UNCLEAR_PAUSES: u32 = 30;

/// A mail's next state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// If the mail may have been accepted, the database stores `unknown` for every state but `sent`.
    Ends(Status),
    /// It is tried again after this time.
    Waits(Duration),
}

/// What becomes of a mail and of its attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Decision {
    pub(super) next: Next,
    pub(super) outcome: Outcome,
    pub(super) cause: &'static str,
    pub(super) error: Option<&'static str>,
    pub(super) counts_as_try: bool,
    pub(super) gives_up: Option<GivesUp>,
    /// What routing remembers against this provider.
    pub(super) refusal: Option<Refusal>,
    /// Whether the response proves that no earlier call with this request was accepted.
    pub(super) rules_out: bool,
}

impl Decision {
    /// A decision with this code as its cause and its error, which counts no try and keeps the request.
    pub(super) const fn new(next: Next, outcome: Outcome, code: &'static str) -> Self {
        Self {
            next,
            outcome,
            cause: code,
            error: Some(code),
            counts_as_try: false,
            gives_up: None,
            refusal: None,
            rules_out: false,
        }
    }

    /// The request is given up, and the next claim chooses a provider and freezes a new one.
    const fn anew(gives_up: GivesUp, outcome: Outcome, code: &'static str) -> Self {
        let mut decision = Self::new(Next::Waits(SHORT_WAIT), outcome, code);
        decision.gives_up = Some(gives_up);
        decision
    }

    const fn counted(mut self) -> Self {
        self.counts_as_try = true;
        self
    }

    const fn because(mut self, cause: Cause) -> Self {
        self.cause = cause.as_str();
        self
    }

    const fn remembering(mut self, refusal: Refusal) -> Self {
        self.refusal = Some(refusal);
        self
    }
}

/// Decides about one mail whose call was made.
pub(super) fn decide(response: &ProviderResponse, mut case: Case, mut timing: Timing) -> (Decision, Signal) {
    if case.is_probe {
        timing.backoff_base = timing.backoff_base.min(PROBE_BACKOFF_BASE);
    }
    // Earlier calls had the same bytes, so they were refused too, unless the provider has shown otherwise.
    let rules_out = matches!(response, ProviderResponse::Malformed { .. })
        && case.history.is_in_doubt
        && !case.history.shows_acceptance;
    case.history.is_in_doubt &= !rules_out;
    let (case, history, timing) = (&case, &case.history, &timing);
    let ends = |status, outcome, cause: Cause| Decision::new(Next::Ends(status), outcome, cause.as_str()).counted();
    let paused = |outcome, failure: Failure| (held(outcome, &failure, case, timing), Signal::Fails(failure));
    let (decision, signal) = match *response {
        ProviderResponse::Accepted { .. } => (ends(Status::Sent, Outcome::Accepted, Cause::Accepted), Signal::Accepted),
        ProviderResponse::Refused { code } | ProviderResponse::Malformed { code } => {
            (refused(code, case), Signal::Works)
        }
        ProviderResponse::Declined { code } => (kept(code, true, case, timing), Signal::Works),
        ProviderResponse::Unexplained { code }
        | ProviderResponse::Misconfigured {
            code: code @ Code::TestingRecipient,
        } => (
            kept(code, case.was_overtaken, case, timing),
            unexplained(code, None, case, timing),
        ),
        ProviderResponse::Misconfigured { code } => match (code, case.sender) {
            (Code::DomainNotVerified, Sender::Former) if !history.is_in_doubt => {
                let cause = Cause::SenderChanged.as_str();
                (
                    Decision::anew(GivesUp::Outdated, Outcome::NotSent, cause),
                    Signal::Nothing,
                )
            }
            (Code::DomainNotVerified, Sender::Foreign) if !case.may_fall_back => (refused(code, case), Signal::Works),
            (Code::DomainNotVerified, Sender::Own | Sender::Foreign | Sender::Former) => {
                (kept(code, false, case, timing), Signal::Nothing)
            }
            _ => paused(
                Outcome::NotSent,
                Failure::of_account(code.as_str(), timing.pause, PAUSE_MAX, timing),
            ),
        },
        ProviderResponse::Unavailable { code } => paused(Outcome::NotSent, outage(code.as_str(), OUTAGE_PAUSE)),
        ProviderResponse::Throttled {
            kind: ThrottleKind::Rate,
            wait,
        } if wait < RATE_PAUSE_MIN => {
            let code = Cause::ProviderRateLimited.as_str();
            // A mail that moves after a few of these needs no back-off.
            let own = if case.can_move() && history.idle_claims < RATE_LIMITS_PER_REFUSAL {
                wait.max(SHORT_WAIT)
            } else {
                history.throttled_wait(wait, timing)
            };
            let decision = Decision::new(Next::Waits(own), Outcome::Throttled, code);
            (
                decision.remembering(Refusal::RateLimit),
                Signal::SlowDown(outage(code, wait)),
            )
        }
        ProviderResponse::Throttled { kind, wait } => {
            // Beside a fallback a probe delays nobody, and the limit may be raised at any time.
            let wait = if case.role.has_fallback() {
                wait.min(PAUSE_MAX)
            } else {
                wait
            };
            paused(
                Outcome::Throttled,
                Failure::of_account(kind.cause().as_str(), wait, wait, timing),
            )
        }
        ProviderResponse::InProgress { wait } => {
            let next = history.repeat(wait, timing);
            (
                Decision::new(next, Outcome::InProgress, Cause::ProviderInProgress.as_str()),
                Signal::Nothing,
            )
        }
        ProviderResponse::PayloadConflict => (
            ends(Status::Unknown, Outcome::PayloadConflict, Cause::PayloadConflict),
            Signal::Works,
        ),
        ProviderResponse::Ambiguous { code, wait } => unclear(code.as_str(), wait.unwrap_or_default(), case, timing),
    };
    let signal = if case.role == Role::Former {
        Signal::Nothing
    } else {
        signal
    };
    (Decision { rules_out, ..decision }, signal)
}

/// The fault may be that of one recipient or of the account, and only the responses to other mails can tell.
fn unexplained(code: Code, outage: Option<Failure>, case: &Case, timing: &Timing) -> Signal {
    let reason = if Code::pauses_in_part(code.as_str()) {
        code
    } else {
        Code::RefusalUnexplained
    };
    let mut failure = Failure::of_account(reason.as_str(), timing.pause, timing.pause, timing);
    failure.hidden_for = outage.map_or(failure.hidden_for, |outage| outage.hidden_for);
    Signal::Unexplained {
        failure,
        outage,
        is_new: !case.was_refused && !case.history.is_a_batch,
    }
}

/// The provider has shown that it will never take this request.
fn refused(code: Code, case: &Case) -> Decision {
    let anew = |gives_up, cause: Cause| Decision::anew(gives_up, Outcome::Refused, cause.as_str());
    let failed = Decision::new(Next::Ends(Status::Failed), Outcome::Refused, code.as_str()).counted();
    match (code, case.recipients) {
        _ if case.history.is_in_doubt => failed,
        _ if case.history.is_a_batch => Decision::anew(GivesUp::Refused, Outcome::Refused, code.as_str()),
        (Code::RecipientUnknown, _) => failed,
        _ if case.role == Role::Fallback => {
            anew(GivesUp::Outdated, Cause::FallbackRefused).remembering(Refusal::ForGood)
        }
        _ if case.role == Role::Former => anew(GivesUp::Outdated, Cause::FrozenAnew),
        // It does not say who is on its list. If that is nobody in `cc` or `bcc`, an operator has to find out.
        (Code::SuppressedByProvider, Recipients::WithCopies) => anew(GivesUp::Copies, Cause::CopiesLeftOut),
        (Code::SuppressedByProvider, Recipients::Several) => Decision {
            next: Next::Ends(Status::DeadLetter),
            ..anew(GivesUp::Outdated, Cause::SuppressedRecipientUnclear).counted()
        },
        _ => failed,
    }
}

/// The provider has not taken the mail, and it or another one may. Only a refusal that `is_the_mails` own uses up a try.
fn kept(code: Code, is_the_mails: bool, case: &Case, timing: &Timing) -> Decision {
    let history = &case.history;
    if history.is_in_doubt {
        return Decision::new(history.repeat(Duration::ZERO, timing), Outcome::Refused, code.as_str()).counted();
    }
    if history.is_a_batch {
        return Decision::anew(GivesUp::Refused, Outcome::Refused, code.as_str());
    }
    let counts_as_try = is_the_mails && !code.is_of_the_set_up() && case.role != Role::Fallback;
    let wait = |base, earlier: u32| backoff(base, earlier.saturating_add(1), history.random);
    let wait = match (code.is_of_the_set_up(), counts_as_try) {
        // Where there is another provider, that may be back long before this one is set up.
        (true, _) if !case.role.has_fallback() => wait(timing.pause, history.idle_claims).min(PAUSE_MAX),
        (_, true) => wait(timing.backoff_base, history.attempt_count),
        _ => wait(timing.backoff_base, history.idle_claims).min(OUTAGE_WAIT_MAX),
    };
    let next = match case.other_provider_in {
        // If the mail is back although the other provider is not paused, that one cannot carry it.
        Some(pause) if !case.was_refused || !pause.is_zero() => Next::Waits(wait.min(pause).max(SHORT_WAIT)),
        _ if counts_as_try && case.is_last_try => Next::Ends(Status::DeadLetter),
        _ => Next::Waits(wait),
    };
    let deferral = (code == Code::DeferredByServer).then_some(Refusal::Deferral);
    Decision {
        // Early tries while it waits for its other provider would use them all up within minutes.
        counts_as_try: counts_as_try && !(case.was_refused && matches!(next, Next::Waits(early) if early < wait)),
        // The next try may have another provider, and the remedy for what is not the mail's fault may be another sender.
        gives_up: (case.role.has_fallback() || !counts_as_try).then_some(GivesUp::Outdated),
        ..Decision::new(next, Outcome::Refused, code.as_str()).remembering(deferral.unwrap_or(Refusal::ForNow))
    }
}

/// The provider takes nothing now, and is paused for it.
fn held(outcome: Outcome, failure: &Failure, case: &Case, timing: &Timing) -> Decision {
    let waits = |wait| Decision::new(Next::Waits(wait), outcome, failure.reason);
    match case.role {
        Role::Only => waits(failure.first).because(Cause::Paused),
        Role::Former => waits(case.history.throttled_wait(failure.first, timing)),
        Role::Own | Role::Fallback if case.history.is_in_doubt => waits(failure.first).because(Cause::ProviderDown),
        Role::Own | Role::Fallback => {
            Decision::anew(GivesUp::Outdated, outcome, failure.reason).because(Cause::ProviderDown)
        }
    }
}

/// The provider may have taken the mail.
fn unclear(code: &'static str, asked: Duration, case: &Case, timing: &Timing) -> (Decision, Signal) {
    let next = case.history.repeat(asked, timing);
    let is_repeated = matches!(next, Next::Waits(_));
    let decision = if case.may_go_twice && (!is_repeated || case.can_move()) {
        let anew = Decision::anew(GivesUp::FirstCopy, Outcome::Ambiguous, code);
        anew.because(Cause::SecondCopy)
    } else {
        Decision::new(next, Outcome::Ambiguous, code)
    };
    let failure = outage(code, OUTAGE_PAUSE);
    let signal = if case.role.has_fallback() && !case.history.is_in_doubt {
        // Each further mail that meets this could not move any more, or would be unknown. A repetition may fail for its own sake.
        let hidden_for = Some(timing.pause.saturating_mul(UNCLEAR_PAUSES));
        Signal::Fails(Failure { hidden_for, ..failure })
    } else if timing.window.usable().is_zero() {
        Signal::Fails(Failure {
            max: PAUSE_MAX,
            ..failure
        })
    } else {
        Signal::StillFails(Failure {
            max: PROBE_PAUSE_MAX,
            ..outage(code, PROBE_PAUSE)
        })
    };
    if let Signal::Fails(outage) = signal
        && Code::UnclearDelivery == code
    {
        return (
            decision.counted(),
            unexplained(Code::UnclearDelivery, Some(outage), case, timing),
        );
    }
    (decision.counted(), signal)
}

const fn outage(reason: &'static str, first: Duration) -> Failure {
    Failure {
        reason,
        first,
        max: OUTAGE_WAIT_MAX,
        hidden_for: None,
    }
}

impl History {
    /// Repeats a request that may have been accepted for as long as the provider knows its key, whatever the retry limit. The wait
    /// that was `asked` for is capped: a day would use up that time without a repetition.
    fn repeat(&self, asked: Duration, timing: &Timing) -> Next {
        let Repetition::OpenUntil(end) = timing.window.repetition(self.key_first_seen_at, self.now) else {
            return Next::Ends(Status::Unknown);
        };
        let own = backoff(timing.backoff_base, self.attempt_count.saturating_add(1), self.random);
        Next::Waits(own.max(asked.min(BACKOFF_CAP)).min(end.since(self.now)))
    }

    /// The wait after a rate limit or a full pace: what was `asked` for, or a growing back-off if that is longer, so that the mail
    /// does not come back every second. The back-off takes at most half of the time until the mail expires.
    pub(super) fn throttled_wait(&self, asked: Duration, timing: &Timing) -> Duration {
        let own = backoff(timing.backoff_base, self.idle_claims.saturating_add(1), self.random).min(THROTTLED_WAIT_MAX);
        let own = own.min(self.not_after.map_or(own, |end| end.since(self.now) / 2));
        spread(asked, timing.backoff_base, self.random).max(own)
    }
}

#[cfg(test)]
mod tests;
