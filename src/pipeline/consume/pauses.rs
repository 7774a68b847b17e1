//! Decides which answers of a provider pause sending for all Workers, and for how long.

use core::time::Duration;

use crate::config::Timing;
use crate::db::consume::settle::NewPause;
use crate::mail::codes::Cause;
use crate::mail::time::whole_ms;
use crate::provider::answer::{Answer, ThrottleKind};

/// The longest pause after a mistake in the set-up: once somebody has mended it, sending should resume soon.
const PAUSE_CAP_MS: i64 = 15 * 60 * 1_000;
/// The first pause after an ambiguous answer of a provider without idempotency keys. It doubles while probes get the
/// same answer.
const AMBIGUOUS_PAUSE_MS: i64 = 5_000;
/// The first pause of a provider that cannot be reached. It doubles.
pub(super) const UNAVAILABLE_PAUSE: Duration = Duration::from_secs(5);
/// The first pause of a provider that fails while there is a fallback.
const OUTAGE_PAUSE_MS: i64 = 10_000;
/// The longest pause in an outage.
const OUTAGE_PAUSE_CAP_MS: i64 = 5 * 60 * 1_000;
/// The longest pause that a provider can ask for: quotas are renewed daily, and a probe costs only one call.
const REQUESTED_PAUSE_MS_MAX: i64 = 24 * 60 * 60 * 1_000;

/// A rate limit at least this long pauses all Workers, because every call before its end is refused and extends it.
/// Shorter ones, usually a second, are over before a pause could be noticed.
const RATE_PAUSE_MIN: Duration = Duration::from_secs(10);

/// The pause that an answer asks for, if any. The caller fills in its scopes.
pub(super) fn pause_of(answer: &Answer, timing: &Timing) -> Option<NewPause> {
    match answer {
        Answer::Throttled {
            kind: ThrottleKind::Day,
            wait,
        } => Some(requested_pause(Cause::ProviderDayQuota, whole_ms(*wait))),
        Answer::Throttled {
            kind: ThrottleKind::Month,
            wait,
        } => Some(requested_pause(Cause::ProviderMonthQuota, whole_ms(*wait))),
        Answer::Throttled {
            kind: ThrottleKind::Rate,
            wait,
        } if *wait >= RATE_PAUSE_MIN => Some(requested_pause(Cause::ProviderRateLimited, whole_ms(*wait))),
        Answer::Misconfigured { code } => Some(NewPause {
            scopes: Vec::new(),
            reason: code.as_str(),
            base_ms: whole_ms(timing.pause),
            cap_ms: PAUSE_CAP_MS,
        }),
        Answer::Unavailable { code } => Some(NewPause {
            scopes: Vec::new(),
            reason: code.as_str(),
            base_ms: whole_ms(UNAVAILABLE_PAUSE),
            cap_ms: OUTAGE_PAUSE_CAP_MS,
        }),
        // Without idempotency keys, every ambiguous answer leaves an `unknown` mail that a person has to decide about.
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
        | Answer::Malformed { .. }
        | Answer::Declined { .. }
        | Answer::Unexplained { .. }
        | Answer::InProgress { .. }
        | Answer::PayloadConflict
        | Answer::Ambiguous { .. } => None,
    }
}

/// The pause of its provider alone that an answer asks for where there is a fallback. Any sign of an outage is enough: each further
/// mail that meets it may have been accepted, and could not move any more.
pub(super) fn provider_pause_of(answer: &Answer, timing: &Timing) -> Option<NewPause> {
    if let Answer::Ambiguous { code, .. } | Answer::Unavailable { code } | Answer::Declined { code } = answer
        && (code.is_outage() || !matches!(answer, Answer::Declined { .. }))
    {
        return Some(NewPause {
            scopes: Vec::new(),
            reason: code.as_str(),
            base_ms: OUTAGE_PAUSE_MS,
            cap_ms: OUTAGE_PAUSE_CAP_MS,
        });
    }
    pause_of(answer, timing).map(|pause| NewPause {
        base_ms: pause.base_ms.min(PAUSE_CAP_MS),
        cap_ms: pause.cap_ms.min(PAUSE_CAP_MS),
        ..pause
    })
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
