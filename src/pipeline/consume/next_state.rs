//! Where a mail goes after its call, or instead of it: a pure function of the mail, the answer and the time.

use core::time::Duration;

use super::ack_or_retry::queue_holds_message;
use super::request::ClaimedMail;
use crate::config::Timing;
use crate::db::consume::change::{Change, GivesUp};
use crate::db::consume::settle::NewPause;
use crate::mail::attempt::Outcome;
use crate::mail::codes::Cause;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::time::backoff::{BACKOFF_CAP, backoff, spread};
use crate::mail::time::window::Repetition;
use crate::provider::answer::{Answer, ThrottleKind};
use crate::provider::code::ProviderCode;

/// The longest pause after a broken configuration: somebody mends it, and nobody wants to wait long afterwards.
const PAUSE_CAP_MS: i64 = 15 * 60 * 1_000;
/// The first pause after an answer that leaves open whether a mail was accepted, where it cannot be repeated. It doubles while the
/// mails that try whether it is over fare no better.
const AMBIGUOUS_PAUSE_MS: i64 = 5_000;
/// No pause is longer, whatever the provider says: quotas are renewed daily, and a try costs one call.
const REQUESTED_PAUSE_MS_MAX: i64 = 24 * 60 * 60 * 1_000;

/// A rate limit that names so long a wait is everybody's: whoever calls before its end is refused as well, and makes it
/// longer. Shorter ones, a second as a rule, are over before a pause could be noticed.
const RATE_PAUSE_MIN: Duration = Duration::from_secs(10);

/// The longest wait of a mail that is only throttled: the limit is one of seconds, and its end should be noticed soon.
const SLOW_DOWN_CAP: Duration = Duration::from_secs(120);
/// The longest that a mail waits for room in the pace: one that was raised is noticed within it.
const PACED_WAIT_MAX: Duration = Duration::from_secs(900);
/// The wait of a mail that the next claim may take.
const SHORT_WAIT: Duration = Duration::from_secs(1);

/// How long a mail waits behind a probe before it asks again. The queue keeps its message for so short a wait: whatever becomes
/// of the probe, the mail goes on or makes the next one without a tick of the relay.
pub(super) const PROBE_POLL: Duration = Duration::from_secs(2);
/// The back-off base of a probe's own mail at most: where no other mail waits, it makes the next probe. Twice the wait of the
/// pause, so that another mail comes first where there is one: the error may be this mail's own.
const PROBE_BACKOFF_BASE: Duration = Duration::from_secs(4);

/// Why a claimed mail is not called now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NotCalled {
    /// It ends, or a person has to decide.
    Ends(Status, Cause),
    /// It waits until then, for this reason.
    Waits(Cause, Millis),
    /// Its frozen request would not do any more, and is given up: the next claim freezes another one.
    RequestOutdated,
    /// Another mail of its request must not be sent any more.
    BatchStopped,
    /// The pace has room for it then.
    Paced(Millis),
    /// The claim would not outlast the call.
    LeaseTooShort,
    /// The invocation has no requests left for it.
    InvocationFull,
    /// An answer to another call told us to stop until then.
    CoolingDown {
        /// When calls may be made again.
        until: Millis,
        /// Whether everything is paused for it.
        paused: bool,
    },
}

/// What is known of a mail when something is decided about it.
#[derive(Clone, Copy, Debug)]
pub(super) struct MailContext<'a> {
    pub(super) claimed: &'a ClaimedMail,
    /// Tries counted before this one.
    pub(super) attempt_count: u32,
    /// Claims before this one that counted no try: throttled, braked, without a slot.
    pub(super) idle_claims: u32,
    /// Attempts before this one that may have been accepted.
    pub(super) ambiguous_attempts: u32,
    /// When the provider may first have seen the key, this attempt included.
    pub(super) key_first_seen_at: Millis,
    /// When it is too late for it, or for another mail of its request: they are due together.
    pub(super) not_after: Option<Millis>,
    /// Whether it goes out with others.
    pub(super) is_in_a_batch: bool,
    pub(super) now: Millis,
    pub(super) random: u64,
}

/// Another mail makes the probe.
pub(super) fn behind_a_probe(now: Millis) -> NotCalled {
    NotCalled::Waits(Cause::Paused, now.plus(PROBE_POLL))
}

/// The same as [`answered`] for a probe. It comes back soon, however often the pause has put it aside.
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

/// Where a mail goes that is not called. Burns no try.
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
        NotCalled::CoolingDown { until, paused } => {
            let wait = throttled_wait(context, until.since(context.now), timing);
            retry(
                paused_if(paused, with_error(base(Cause::ProviderBraked))),
                context,
                wait,
                timing,
            )
        }
    }
}

/// Where a mail goes whose call was made. `http_status` is for the record.
///
/// A change that ends a mail that may have been accepted is turned into `unknown` by the statement that writes it; here that only
/// decides whether a mail goes on.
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
    let counted = |change| Change { burns: true, ..change };
    // The end of the pause wakes the mail that ran into its fault, too.
    let pauses = pause_of(answer, timing).is_some();
    match answer {
        Answer::Accepted { message_id } => Change {
            message_id: Some(message_id.clone()),
            status: Status::Sent,
            ..counted(base(Outcome::Accepted, Cause::Accepted.as_str()))
        },
        // Frozen with a sender of ours that we have changed since: no fault of the mail.
        Answer::Refused {
            code: ProviderCode::DomainNotVerified,
        } if !context.claimed.own_sender && context.ambiguous_attempts == 0 => {
            let gives_up = Some(GivesUp::Outdated);
            let base = base(Outcome::NotSent, Cause::SenderChanged.as_str());
            retry(Change { gives_up, ..base }, context, SHORT_WAIT, timing)
        }
        // What the provider refuses for one mail's sake it refuses for all of a list.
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
        // Our set-up, so no try is used up. It is frozen anew for the next one, since the remedy may be another `MAIL_FROM`.
        Answer::Declined {
            code: code @ ProviderCode::TestingRecipient,
        } => {
            let gives_up = (context.ambiguous_attempts == 0).then_some(GivesUp::Outdated);
            let wait = backoff(timing.pause, context.idle_claims.saturating_add(1), context.random);
            let base = base(Outcome::Refused, code.as_str());
            retry(Change { gives_up, ..base }, context, wait, timing)
        }
        Answer::Declined { code } => retry_declined(counted(base(Outcome::Refused, code.as_str())), context, timing),
        Answer::Throttled { kind, wait } => {
            let code = match kind {
                ThrottleKind::Rate => Cause::ProviderRateLimited,
                ThrottleKind::Day => Cause::ProviderDayQuota,
                ThrottleKind::Month => Cause::ProviderMonthQuota,
            };
            let wait = throttled_wait(context, *wait, timing);
            retry(
                paused_if(pauses, base(Outcome::Throttled, code.as_str())),
                context,
                wait,
                timing,
            )
        }
        Answer::Misconfigured { code } => {
            let wait = spread(timing.pause, timing.backoff_base, context.random);
            retry(
                paused_if(pauses, base(Outcome::NotSent, code.as_str())),
                context,
                wait,
                timing,
            )
        }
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

/// What an answer means for everybody's next calls. The caller says what is paused.
pub(super) fn pause_of(answer: &Answer, timing: &Timing) -> Option<NewPause> {
    let ms = |duration: Duration| i64::try_from(duration.as_millis()).unwrap_or(i64::MAX);
    match answer {
        Answer::Throttled {
            kind: ThrottleKind::Day,
            wait,
        } => Some(requested_pause(Cause::ProviderDayQuota, ms(*wait))),
        Answer::Throttled {
            kind: ThrottleKind::Month,
            wait,
        } => Some(requested_pause(Cause::ProviderMonthQuota, ms(*wait))),
        Answer::Throttled {
            kind: ThrottleKind::Rate,
            wait,
        } if *wait >= RATE_PAUSE_MIN => Some(requested_pause(Cause::ProviderRateLimited, ms(*wait))),
        Answer::Misconfigured { code } => Some(NewPause {
            scopes: Vec::new(),
            reason: code.as_str(),
            base_ms: ms(timing.pause),
            cap_ms: PAUSE_CAP_MS,
        }),
        // Where nothing may be repeated, each such answer leaves a mail that a person has to decide about.
        Answer::Ambiguous { code, .. } if timing.window.usable().is_zero() => Some(NewPause {
            scopes: Vec::new(),
            reason: code.as_str(),
            base_ms: AMBIGUOUS_PAUSE_MS,
            cap_ms: PAUSE_CAP_MS,
        }),
        Answer::Throttled {
            kind: ThrottleKind::Rate,
            ..
        }
        | Answer::Accepted { .. }
        | Answer::Refused { .. }
        | Answer::Declined { .. }
        | Answer::InProgress { .. }
        | Answer::PayloadConflict
        | Answer::Ambiguous { .. } => None,
    }
}

fn requested_pause(cause: Cause, wait_ms: i64) -> NewPause {
    let wait_ms = wait_ms.min(REQUESTED_PAUSE_MS_MAX);
    NewPause {
        scopes: Vec::new(),
        reason: cause.as_str(),
        base_ms: wait_ms,
        cap_ms: wait_ms,
    }
}

/// A mail that was certainly not taken this time is tried as often as its family allows; then it is the recipient's dead
/// letter. Where an earlier attempt may have been accepted, `repeat_in_doubt` decides instead.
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

/// A mail that may have been accepted goes on for as long as the provider knows its key; its tries do not run out. After that
/// nobody may repeat it.
fn repeat_ambiguous(base: Change, context: &MailContext<'_>, requested: Option<Duration>, timing: &Timing) -> Change {
    match timing.window.judge(context.key_first_seen_at, context.now) {
        Repetition::Closed => base,
        Repetition::OpenUntil(end) => {
            let own = backoff(
                timing.backoff_base,
                context.attempt_count.saturating_add(1),
                context.random,
            );
            // A wait of a day would use up the window: the mail would end as unknown without having been asked again.
            let requested = requested.unwrap_or(Duration::ZERO).min(BACKOFF_CAP);
            let wait = own.max(requested).min(end.since(context.now));
            retry(base, context, wait, timing)
        }
    }
}

/// The wait of a mail that was told to slow down, itself or through a neighbour: what was named, and more each
/// time, but for that never more than half of the time that it has left. No try counts here, so nothing else would keep a mail
/// from coming back every second for as long as it is told to.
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

/// processing -> retry. A mail is looked at again at its time, or as soon as it must not be sent any more: a quota may ask for
/// weeks. Where the queue keeps its message, the relay looks one grace later.
fn retry(base: Change, context: &MailContext<'_>, wait: Duration, timing: &Timing) -> Change {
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

fn with_error(change: Change) -> Change {
    let error = Some(change.cause);
    Change { error, ..change }
}

fn paused_if(paused: bool, change: Change) -> Change {
    let cause = if paused { Cause::Paused.as_str() } else { change.cause };
    Change { cause, ..change }
}

/// The same for a mail that a former provider of its family may have accepted: what that one answers pauses the family not, and the
/// mail waits for its own next try.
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

fn blank_change(context: &MailContext<'_>, code: &'static str) -> Change {
    Change {
        id: context.claimed.mail.id.clone(),
        attempt: Some(context.claimed.attempt.clone()),
        outcome: None,
        http_status: None,
        message_id: None,
        status: Status::Unknown,
        cause: code,
        error: None,
        dead_class: None,
        next_attempt_at: None,
        relay_at: None,
        burns: false,
        template_version: None,
        gives_up: None,
        went_elsewhere: false,
    }
}
