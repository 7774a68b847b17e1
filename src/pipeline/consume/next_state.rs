//! Decides a mail's next state from the provider's answer, or from the reason why no call was made. It does no IO.

use core::time::Duration;

use super::ack_or_retry::queue_holds_message;
use super::pauses::{UNAVAILABLE_PAUSE, pause_of};
use super::request::ClaimedMail;
use crate::config::Timing;
use crate::db::consume::change::{Change, GivesUp};
use crate::mail::attempt::Outcome;
use crate::mail::codes::Cause;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::time::backoff::{BACKOFF_CAP, backoff, spread};
use crate::mail::time::window::Repetition;
use crate::provider::answer::{Answer, ThrottleKind};
use crate::provider::code::ProviderCode;

/// The longest back-off of a throttled mail: rate limits last seconds, and their end should be noticed soon.
const SLOW_DOWN_CAP: Duration = Duration::from_secs(120);
/// The longest wait for room in the pace, so that a raised pace takes effect within this time.
const PACED_WAIT_MAX: Duration = Duration::from_secs(900);
/// The wait of a mail that the next claim may take.
pub(super) const SHORT_WAIT: Duration = Duration::from_secs(1);

/// How often a mail that waits for a probe is looked at. The queue keeps its message for so short a wait, so the mail
/// goes out or becomes the next probe without a tick of the relay.
pub(super) const PROBE_POLL: Duration = Duration::from_secs(2);
/// The largest back-off base of a mail whose probe failed: if no other mail waits, it is the next probe. This is twice
/// [`PROBE_POLL`], so that any other mail probes first, since the error may be this mail's own.
const PROBE_BACKOFF_BASE: Duration = Duration::from_secs(4);

/// Why no call is made for a claimed mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NotCalled {
    /// It ends in this state, or in one that a person has to decide about.
    Ends(Status, Cause),
    /// It waits for this cause until this time.
    Waits(Cause, Millis),
    /// Its frozen request no longer fits and is dropped. The next claim freezes a new one.
    RequestOutdated,
    /// Its batch request cannot go out because of another mail. It goes on without that one.
    BatchStopped,
    /// The pace has no room for it before this time.
    Paced(Millis),
    /// The claim could end before the answer comes.
    LeaseTooShort,
    /// The invocation has no subrequests left for it.
    InvocationFull,
    /// Its provider has just been paused, and there is a fallback.
    ProviderDown,
    /// The answer to another call told us to stop.
    CoolingDown {
        /// When calls may be made again.
        until: Millis,
        /// Whether a pause is stored for it.
        paused: bool,
    },
}

/// What the decision about one mail depends on: the mail, the history of its request, the time and the jitter.
#[derive(Clone, Copy, Debug)]
pub(super) struct MailContext<'a> {
    pub(super) claimed: &'a ClaimedMail,
    /// The tries that were counted before this one.
    pub(super) attempt_count: u32,
    /// Earlier claims that counted no try, because of a rate limit, a cooldown or the pace.
    pub(super) idle_claims: u32,
    /// Earlier attempts that the provider may have accepted.
    pub(super) ambiguous_attempts: u32,
    /// Whether an earlier answer or an event suggests that the provider has accepted the request.
    pub(super) shows_acceptance: bool,
    /// When the provider may first have seen the idempotency key, this attempt included.
    pub(super) key_first_seen_at: Millis,
    /// When the first mail of its request expires.
    pub(super) not_after: Option<Millis>,
    /// Whether it shares a batch request with other mails.
    pub(super) is_in_a_batch: bool,
    pub(super) now: Millis,
    pub(super) random: u64,
}

/// The reason for a mail that waits while another one is the probe.
pub(super) fn behind_a_probe(now: Millis) -> NotCalled {
    NotCalled::Waits(Cause::Paused, now.plus(PROBE_POLL))
}

/// Like [`after_answer`], for a probe. Its mail is retried soon, however often the pause has delayed it.
pub(super) fn after_probe(
    context: &MailContext<'_>,
    answer: &Answer,
    http_status: Option<u16>,
    timing: &Timing,
) -> Change {
    let timing = Timing {
        backoff_base: timing.backoff_base.min(PROBE_BACKOFF_BASE),
        ..*timing
    };
    let context = MailContext {
        idle_claims: 0,
        ..*context
    };
    after_answer(&context, answer, http_status, &timing)
}

/// The next state of a mail for which no call is made. It does not count as a try.
pub(super) fn not_called(context: &MailContext<'_>, reason: NotCalled, timing: &Timing) -> Change {
    let base = |cause: Cause| Change {
        outcome: Some(Outcome::NotSent),
        ..blank_change(context, cause.as_str())
    };
    match reason {
        NotCalled::Ends(status, code) => Change {
            status,
            dead_class: Some("pipeline"),
            error: Some(code.as_str()),
            template_version: context.claimed.template_version,
            ..base(code)
        },
        NotCalled::Waits(code, until) => retry(base(code), context, until.since(context.now), timing),
        NotCalled::RequestOutdated => retry(base(Cause::FrozenAnew), context, SHORT_WAIT, timing),
        NotCalled::BatchStopped => retry(base(Cause::BatchStopped), context, SHORT_WAIT, timing),
        NotCalled::Paced(at) => {
            let wait = throttled_wait(context, at.since(context.now), timing).min(PACED_WAIT_MAX);
            retry(base(Cause::Paced), context, wait, timing)
        }
        NotCalled::LeaseTooShort => {
            let wait = spread(SHORT_WAIT, timing.backoff_base, context.random);
            retry(with_error(base(Cause::LeaseTooShort)), context, wait, timing)
        }
        NotCalled::InvocationFull => retry(with_error(base(Cause::InvocationFull)), context, SHORT_WAIT, timing),
        NotCalled::ProviderDown if context.ambiguous_attempts > 0 => {
            retry(base(Cause::ProviderDown), context, timing.backoff_base, timing)
        }
        NotCalled::ProviderDown => choose_anew(base(Cause::ProviderDown), context, timing),
        NotCalled::CoolingDown { until, paused } => {
            let wait = throttled_wait(context, until.since(context.now), timing);
            let mut change = with_error(base(Cause::ProviderBraked));
            if paused {
                change.cause = Cause::Paused.as_str();
            }
            retry(change, context, wait, timing)
        }
    }
}

/// The next state of a mail whose call was made. `http_status` is only recorded.
///
/// If a change ends a mail that may have been accepted, the statement that writes it stores `unknown` instead. Here
/// ambiguous attempts only decide whether the mail goes on.
pub(super) fn after_answer(
    context: &MailContext<'_>,
    answer: &Answer,
    http_status: Option<u16>,
    timing: &Timing,
) -> Change {
    let base = |outcome, code| Change {
        outcome: Some(outcome),
        http_status,
        ..with_error(blank_change(context, code))
    };
    let counted = |change| Change {
        counts_as_try: true,
        ..change
    };
    // If the answer starts a pause, this mail gets the cause `paused` too, so that the pause's end wakes it.
    let held = |outcome, code| Change {
        cause: pause_of(answer, timing).map_or(code, |_| Cause::Paused.as_str()),
        ..base(outcome, code)
    };
    match answer {
        Answer::Accepted { message_id } => Change {
            message_id: Some(message_id.clone()),
            status: Status::Sent,
            ..counted(base(Outcome::Accepted, Cause::Accepted.as_str()))
        },
        // Earlier calls had the same bytes, so they were refused too, unless the provider has shown otherwise.
        Answer::Malformed { code } => {
            let rules_out = context.ambiguous_attempts > 0 && !context.shows_acceptance;
            let context = MailContext {
                ambiguous_attempts: if rules_out { 0 } else { context.ambiguous_attempts },
                ..*context
            };
            Change {
                rules_out,
                ..after_answer(&context, &Answer::Refused { code: *code }, http_status, timing)
            }
        }
        // The request was frozen with a `MAIL_FROM` that has changed since. That is not the mail's fault.
        Answer::Refused {
            code: ProviderCode::DomainNotVerified,
        }
        | Answer::Declined {
            code: ProviderCode::DomainNotVerified,
        } if !context.claimed.own_sender && context.ambiguous_attempts == 0 => {
            let gives_up = Some(GivesUp::Outdated);
            let base = base(Outcome::NotSent, Cause::SenderChanged.as_str());
            retry(Change { gives_up, ..base }, context, SHORT_WAIT, timing)
        }
        // The provider refuses a whole batch for one mail's fault, so each mail is tried by itself.
        Answer::Refused { code } | Answer::Declined { code }
            if context.is_in_a_batch && context.ambiguous_attempts == 0 =>
        {
            let gives_up = Some(GivesUp::Refused);
            let base = base(Outcome::Refused, code.as_str());
            retry(Change { gives_up, ..base }, context, SHORT_WAIT, timing)
        }
        Answer::Refused { code } => Change {
            status: Status::Failed,
            ..counted(base(Outcome::Refused, code.as_str()))
        },
        // The fault may be in our set-up or at the provider, so no try is counted. The request is frozen anew, since the
        // remedy may be another `MAIL_FROM`.
        Answer::Declined { code } if code.is_of_the_set_up() || code.is_outage() => {
            let first = if code.is_outage() {
                timing.backoff_base
            } else {
                timing.pause
            };
            let gives_up = (context.ambiguous_attempts == 0).then_some(GivesUp::Outdated);
            let wait = backoff(first, context.idle_claims.saturating_add(1), context.random);
            let base = base(Outcome::Refused, code.as_str());
            retry(Change { gives_up, ..base }, context, wait, timing)
        }
        Answer::Declined { code } | Answer::Unexplained { code } => {
            retry_declined(counted(base(Outcome::Refused, code.as_str())), context, timing)
        }
        Answer::Throttled { kind, wait } => {
            let code = match kind {
                ThrottleKind::Rate => Cause::ProviderRateLimited,
                ThrottleKind::Day => Cause::ProviderDayQuota,
                ThrottleKind::Month => Cause::ProviderMonthQuota,
            };
            let wait = throttled_wait(context, *wait, timing);
            retry(held(Outcome::Throttled, code.as_str()), context, wait, timing)
        }
        Answer::Misconfigured { code } => {
            let wait = spread(timing.pause, timing.backoff_base, context.random);
            retry(held(Outcome::NotSent, code.as_str()), context, wait, timing)
        }
        Answer::Unavailable { code } => retry(
            held(Outcome::NotSent, code.as_str()),
            context,
            UNAVAILABLE_PAUSE,
            timing,
        ),
        Answer::InProgress { wait } => {
            let base = base(Outcome::InProgress, Cause::ProviderInProgress.as_str());
            repeat_ambiguous(base, context, Some(*wait), timing)
        }
        Answer::PayloadConflict => counted(base(Outcome::PayloadConflict, Cause::PayloadConflict.as_str())),
        Answer::Ambiguous { code, wait } => {
            repeat_ambiguous(counted(base(Outcome::Ambiguous, code.as_str())), context, *wait, timing)
        }
    }
}

/// Retries a declined mail as often as its family allows, and then makes it a dead letter of the class `recipient`. If
/// an earlier attempt was ambiguous, [`repeat_ambiguous`] decides instead.
fn retry_declined(base: Change, context: &MailContext<'_>, timing: &Timing) -> Change {
    let tries = context.attempt_count.saturating_add(1);
    if context.ambiguous_attempts > 0 {
        repeat_ambiguous(base, context, None, timing)
    } else if tries >= context.claimed.retry_limit() {
        Change {
            status: Status::DeadLetter,
            dead_class: Some("recipient"),
            ..base
        }
    } else {
        let wait = backoff(timing.backoff_base, tries, context.random);
        retry(base, context, wait, timing)
    }
}

/// Repeats a mail that may have been accepted for as long as the provider knows its key, whatever its retry limit.
/// After that it is `unknown`.
fn repeat_ambiguous(base: Change, context: &MailContext<'_>, requested: Option<Duration>, timing: &Timing) -> Change {
    match timing.window.repetition(context.key_first_seen_at, context.now) {
        Repetition::Closed => base,
        Repetition::OpenUntil(end) => {
            let own = backoff(
                timing.backoff_base,
                context.attempt_count.saturating_add(1),
                context.random,
            );
            // The requested wait is capped: a day would use up the window, and the mail would be `unknown` without a
            // repetition.
            let requested = requested.unwrap_or(Duration::ZERO).min(BACKOFF_CAP);
            let wait = own.max(requested).min(end.since(context.now));
            retry(base, context, wait, timing)
        }
    }
}

/// The wait of a mail that a rate limit or the pace has delayed: the requested wait, or its own growing back-off if
/// that is longer. The back-off takes at most half of the time until the mail expires. No try is counted here, so
/// without the back-off the mail could come back every second for as long as the limit lasts.
fn throttled_wait(context: &MailContext<'_>, requested: Duration, timing: &Timing) -> Duration {
    let own = backoff(
        timing.backoff_base,
        context.idle_claims.saturating_add(1),
        context.random,
    )
    .min(SLOW_DOWN_CAP);
    let own = own.min(context.not_after.map_or(own, |end| end.since(context.now) / 2));
    spread(requested, timing.backoff_base, context.random).max(own)
}

/// Moves a mail to `retry`. It is due after `wait`, or earlier if it expires or its key does, since a quota may ask for
/// weeks. If the queue keeps its message, the relay only steps in one grace period later.
pub(super) fn retry(base: Change, context: &MailContext<'_>, wait: Duration, timing: &Timing) -> Change {
    let at = context.now.plus(wait);
    let closes = context.not_after.unwrap_or(at);
    let key_expires_at = context.key_first_seen_at.plus(timing.window.usable());
    let at = at.min(closes).min(if context.ambiguous_attempts > 0 {
        key_expires_at
    } else {
        at
    });
    let is_kept = queue_holds_message(at.since(context.now), timing);
    let relay_at = if is_kept { at.plus(timing.pending_grace) } else { at };
    Change {
        status: Status::Retry,
        next_attempt_at: Some(at.get()),
        relay_at: Some(relay_at.get()),
        ..base
    }
}

/// Gives up a request that was certainly not accepted, so that the next claim chooses a provider and freezes a new one.
pub(super) fn choose_anew(base: Change, context: &MailContext<'_>, timing: &Timing) -> Change {
    let change = Change {
        gives_up: Some(GivesUp::Outdated),
        counts_as_try: false,
        ..base
    };
    retry(change, context, SHORT_WAIT, timing)
}

/// Stores the cause as the mail's last error too.
fn with_error(change: Change) -> Change {
    let error = Some(change.cause);
    Change { error, ..change }
}

/// Adjusts the change of a mail whose call went to a former provider of its family. That provider's answers do not
/// pause the family, so the mail waits for its own next try.
pub(super) fn via_former_provider(change: Change) -> Change {
    let cause = change
        .error
        .filter(|_| Cause::Paused == change.cause)
        .unwrap_or(change.cause);
    Change {
        cause,
        went_elsewhere: true,
        ..change
    }
}

/// A change with this cause that makes the mail `unknown`, unless the caller sets another state.
fn blank_change(context: &MailContext<'_>, code: &'static str) -> Change {
    Change {
        id: context.claimed.mail.id.clone(),
        attempt: Some(context.claimed.attempt.clone()),
        outcome: None,
        http_status: None,
        reply: None,
        message_id: None,
        status: Status::Unknown,
        cause: code,
        error: None,
        dead_class: None,
        next_attempt_at: None,
        relay_at: None,
        counts_as_try: false,
        template_version: None,
        gives_up: None,
        leaves_out: Vec::new(),
        suppresses: Vec::new(),
        rules_out: false,
        went_elsewhere: false,
    }
}
