//! Where a mail goes after its call, or instead of it: a pure function of the mail, the answer and the time.

use core::time::Duration;

use super::decision::queue_keeps;
use super::request::Held;
use crate::config::Timing;
use crate::db::consume::change::{Change, GivesUp};
use crate::db::consume::settle::NewPause;
use crate::mail::attempt::Outcome;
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
const DOUBT_PAUSE_MS: i64 = 5_000;
/// No pause is longer, whatever the provider says: quotas are renewed daily, and a try costs one call.
const PAUSE_NAMED_MS_MAX: i64 = 24 * 60 * 60 * 1_000;

/// Why a mail waits whose answer, or whose neighbour's, pauses everything: the end of the pause wakes it like all others.
const PAUSED: &str = "paused";
/// A rate limit that names so long a wait is everybody's: whoever calls before its end is refused as well, and makes it
/// longer. Shorter ones, a second as a rule, are over before a pause could be noticed.
const RATE_PAUSE_MIN: Duration = Duration::from_secs(10);

/// The longest wait of a mail that is only throttled: the limit is one of seconds, and its end should be noticed soon.
const SLOW_DOWN_CAP: Duration = Duration::from_secs(120);
/// The longest that a mail waits for room in the pace: one that was raised is noticed within it.
const PACED_WAIT_MAX: Duration = Duration::from_secs(900);
/// The wait of a mail that the next claim may take.
const SOON: Duration = Duration::from_secs(1);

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
    Ends(Status, &'static str),
    /// It waits until then, for this reason.
    Waits(&'static str, Millis),
    /// Its frozen request would not do any more, and is given up: the next claim freezes another one.
    Outdated,
    /// Another mail of its request must not be sent any more.
    Stopped,
    /// The pace has room for it then.
    Paced(Millis),
    /// The claim would not outlast the call.
    LeaseTooShort,
    /// The invocation has no requests left for it.
    NoRoom,
    /// An answer to another call told us to stop until then.
    Braked {
        /// When calls may be made again.
        until: Millis,
        /// Whether everything is paused for it.
        paused: bool,
    },
}

/// What is known of a mail when something is decided about it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Case<'a> {
    pub(super) held: &'a Held,
    /// Tries counted before this one.
    pub(super) attempt_count: u32,
    /// Claims before this one that counted no try: throttled, braked, without a slot.
    pub(super) idle_claims: u32,
    /// Attempts before this one that may have been accepted.
    pub(super) doubts: u32,
    /// When the provider may first have seen the key, this attempt included.
    pub(super) anchor: Millis,
    /// When it is too late for it, or for another mail of its request: they are due together.
    pub(super) not_after: Option<Millis>,
    /// Whether it goes out with others.
    pub(super) is_in_a_list: bool,
    pub(super) now: Millis,
    pub(super) random: u64,
}

/// Another mail makes the probe.
pub(super) fn behind_a_probe(now: Millis) -> NotCalled {
    NotCalled::Waits(PAUSED, now.plus(PROBE_POLL))
}

/// The same as [`answered`] for a probe. It comes back soon, however often the pause has put it aside.
pub(super) fn probed(case: &Case<'_>, answer: &Answer, http_status: Option<u16>, timing: &Timing) -> Change {
    let timing = Timing {
        backoff_base: timing.backoff_base.min(PROBE_BACKOFF_BASE),
        ..*timing
    };
    let case = Case {
        idle_claims: 0,
        ..*case
    };
    answered(&case, answer, http_status, &timing)
}

/// Where a mail goes that is not called. Burns no try.
pub(super) fn not_called(case: &Case<'_>, reason: NotCalled, timing: &Timing) -> Change {
    let base = |code| Change {
        outcome: Some(Outcome::NotSent),
        ..change(case, code)
    };
    match reason {
        NotCalled::Ends(status, code) => Change {
            status,
            dead_class: Some("pipeline"),
            error: Some(code),
            template_version: case.held.template_version,
            ..base(code)
        },
        NotCalled::Waits(code, until) => retry(base(code), case, until.since(case.now), timing),
        NotCalled::Outdated => retry(base("frozen_anew"), case, SOON, timing),
        NotCalled::Stopped => retry(base("batch_stopped"), case, SOON, timing),
        NotCalled::Paced(at) => {
            let wait = slow_down(case, at.since(case.now), timing).min(PACED_WAIT_MAX);
            retry(base("paced"), case, wait, timing)
        }
        NotCalled::LeaseTooShort => {
            let wait = spread(SOON, timing.backoff_base, case.random);
            retry(failed(base("lease_too_short")), case, wait, timing)
        }
        NotCalled::NoRoom => retry(failed(base("invocation_full")), case, SOON, timing),
        NotCalled::Braked { until, paused } => {
            let wait = slow_down(case, until.since(case.now), timing);
            retry(paused_if(paused, failed(base("provider_braked"))), case, wait, timing)
        }
    }
}

/// Where a mail goes whose call was made. `http_status` is for the record.
///
/// A change that ends a mail that may have been accepted is turned into `unknown` by the statement that writes it; here that only
/// decides whether a mail goes on.
pub(super) fn answered(case: &Case<'_>, answer: &Answer, http_status: Option<u16>, timing: &Timing) -> Change {
    let base = |outcome, code| Change {
        outcome: Some(outcome),
        http_status,
        ..failed(change(case, code))
    };
    let counted = |change| Change { burns: true, ..change };
    // The end of the pause wakes the mail that ran into its fault, too.
    let pauses = pause_of(answer, timing).is_some();
    match answer {
        Answer::Accepted { message_id } => Change {
            message_id: Some(message_id.clone()),
            status: Status::Sent,
            ..counted(base(Outcome::Accepted, "accepted"))
        },
        // Frozen with a sender of ours that we have changed since: no fault of the mail.
        Answer::Refused {
            code: ProviderCode::DomainNotVerified,
        } if !case.held.own_sender && case.doubts == 0 => {
            let gives_up = Some(GivesUp::Outdated);
            let base = base(Outcome::NotSent, "sender_changed");
            retry(Change { gives_up, ..base }, case, SOON, timing)
        }
        // What the provider refuses for one mail's sake it refuses for all of a list.
        Answer::Refused { code } | Answer::Declined { code } if case.is_in_a_list && case.doubts == 0 => {
            let gives_up = Some(GivesUp::Refused);
            let base = base(Outcome::Refused, code.as_str());
            retry(Change { gives_up, ..base }, case, SOON, timing)
        }
        Answer::Refused { code } => Change {
            status: Status::Failed,
            ..counted(base(Outcome::Refused, code.as_str()))
        },
        // Our set-up, so no try is used up. It is frozen anew for the next one, since the remedy may be another `MAIL_FROM`.
        Answer::Declined {
            code: code @ ProviderCode::TestingRecipient,
        } => {
            let gives_up = (case.doubts == 0).then_some(GivesUp::Outdated);
            let wait = backoff(timing.pause, case.idle_claims.saturating_add(1), case.random);
            let base = base(Outcome::Refused, code.as_str());
            retry(Change { gives_up, ..base }, case, wait, timing)
        }
        Answer::Declined { code } => decline(counted(base(Outcome::Refused, code.as_str())), case, timing),
        Answer::Throttled { kind, wait } => {
            let code = match kind {
                ThrottleKind::Rate => "provider_rate_limited",
                ThrottleKind::Day => "provider_day_quota",
                ThrottleKind::Month => "provider_month_quota",
            };
            let wait = slow_down(case, *wait, timing);
            retry(paused_if(pauses, base(Outcome::Throttled, code)), case, wait, timing)
        }
        Answer::Misconfigured { code } => {
            let wait = spread(timing.pause, timing.backoff_base, case.random);
            retry(
                paused_if(pauses, base(Outcome::NotSent, code.as_str())),
                case,
                wait,
                timing,
            )
        }
        Answer::InProgress { wait } => {
            let base = base(Outcome::InProgress, "provider_in_progress");
            repeat_in_doubt(base, case, Some(*wait), timing)
        }
        Answer::PayloadConflict => counted(base(Outcome::PayloadConflict, "payload_conflict")),
        Answer::Ambiguous { code, wait } => {
            repeat_in_doubt(counted(base(Outcome::Ambiguous, code.as_str())), case, *wait, timing)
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
        } => Some(named("provider_day_quota", ms(*wait))),
        Answer::Throttled {
            kind: ThrottleKind::Month,
            wait,
        } => Some(named("provider_month_quota", ms(*wait))),
        Answer::Throttled {
            kind: ThrottleKind::Rate,
            wait,
        } if *wait >= RATE_PAUSE_MIN => Some(named("provider_rate_limited", ms(*wait))),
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
            base_ms: DOUBT_PAUSE_MS,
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

fn named(reason: &'static str, wait_ms: i64) -> NewPause {
    let wait_ms = wait_ms.min(PAUSE_NAMED_MS_MAX);
    NewPause {
        scopes: Vec::new(),
        reason,
        base_ms: wait_ms,
        cap_ms: wait_ms,
    }
}

/// A mail that was certainly not taken this time is tried as often as its family allows; then it is the recipient's dead
/// letter. Where an earlier attempt may have been accepted, `repeat_in_doubt` decides instead.
fn decline(base: Change, case: &Case<'_>, timing: &Timing) -> Change {
    let tries = case.attempt_count.saturating_add(1);
    if case.doubts > 0 {
        repeat_in_doubt(base, case, None, timing)
    } else if tries >= case.held.retry_limit() {
        Change {
            status: Status::DeadLetter,
            dead_class: Some("recipient"),
            ..base
        }
    } else {
        let wait = backoff(timing.backoff_base, tries, case.random);
        retry(base, case, wait, timing)
    }
}

/// A mail that may have been accepted goes on for as long as the provider knows its key; its tries do not run out. After that
/// nobody may repeat it.
fn repeat_in_doubt(base: Change, case: &Case<'_>, named: Option<Duration>, timing: &Timing) -> Change {
    match timing.window.judge(case.anchor, case.now) {
        Repetition::Closed => base,
        Repetition::OpenUntil(end) => {
            let own = backoff(timing.backoff_base, case.attempt_count.saturating_add(1), case.random);
            // A wait of a day would use up the window: the mail would end as unknown without having been asked again.
            let named = named.unwrap_or(Duration::ZERO).min(BACKOFF_CAP);
            let wait = own.max(named).min(end.since(case.now));
            retry(base, case, wait, timing)
        }
    }
}

/// The wait of a mail that was told to slow down, itself or through a neighbour: what was named, and more each
/// time, but for that never more than half of the time that it has left. No try counts here, so nothing else would keep a mail
/// from coming back every second for as long as it is told to.
fn slow_down(case: &Case<'_>, named: Duration, timing: &Timing) -> Duration {
    let own = backoff(timing.backoff_base, case.idle_claims.saturating_add(1), case.random).min(SLOW_DOWN_CAP);
    let own = own.min(case.not_after.map_or(own, |end| end.since(case.now) / 2));
    spread(named, timing.backoff_base, case.random).max(own)
}

/// processing -> retry. A mail is looked at again at its time, or as soon as it must not be sent any more: a quota may ask for
/// weeks. Where the queue keeps its message, the relay looks one grace later.
fn retry(base: Change, case: &Case<'_>, wait: Duration, timing: &Timing) -> Change {
    let at = case.now.plus(wait);
    let closes = case.not_after.unwrap_or(at);
    let forgotten = case.anchor.plus(timing.window.usable());
    let at = at.min(closes).min(if case.doubts > 0 { forgotten } else { at });
    let is_kept = queue_keeps(at.since(case.now), timing);
    let relay_at = if is_kept { at.plus(timing.pending_grace) } else { at };
    Change {
        status: Status::Retry,
        next_attempt_at: Some(at.get()),
        relay_at: Some(relay_at.get()),
        ..base
    }
}

fn failed(change: Change) -> Change {
    let error = Some(change.cause);
    Change { error, ..change }
}

fn paused_if(paused: bool, change: Change) -> Change {
    let cause = if paused { PAUSED } else { change.cause };
    Change { cause, ..change }
}

/// The same for a mail that a former provider of its family may have accepted: what that one answers pauses the family not, and the
/// mail waits for its own next try.
pub(super) fn elsewhere(change: Change) -> Change {
    let cause = change.error.filter(|_| change.cause == PAUSED).unwrap_or(change.cause);
    Change {
        cause,
        went_elsewhere: true,
        ..change
    }
}

fn change(case: &Case<'_>, code: &'static str) -> Change {
    Change {
        id: case.held.mail.id.clone(),
        attempt: Some(case.held.attempt.clone()),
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
