//! Decides about the mails of a claim before anything is done for them: which requests go out, and where the other mails go.

use super::request::{Bytes, Held, Request};
use super::verdict::{Case, NotCalled, PROBE_POLL, behind_a_probe, not_called};
use crate::config::Config;
use crate::db::consume::change::{Change, GivesUp};
use crate::mail::next_step::{self, NextStep, Reason, Surroundings, next_step};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::time::window::Repetition;
use crate::ports::{World, random_number};

/// How long a mail waits at most that this version or this account must not send now: somebody has to act, and the relay's tick
/// wakes it when they have (`db::relay::kept_back`).
const KEPT_BACK: core::time::Duration = core::time::Duration::from_secs(3_600);

/// The code of a mail whose time zone cannot be read.
const ZONE_UNKNOWN: &str = "time_zone_unknown";

/// What was decided about a claim.
#[derive(Debug, Default)]
pub(super) struct Judged {
    /// These go out, as far as the pace and the invocation allow.
    pub(super) requests: Vec<Request>,
    /// Where the mails of the others go.
    pub(super) changes: Vec<Change>,
    /// Pauses that have run out: the first of the requests tries whether they are over.
    pub(super) tries_pauses: Vec<String>,
}

/// Whether this request is the probe of one of the pauses that its claim tries.
pub(super) fn is_probe(request: &Request, tries_pauses: &[String]) -> bool {
    let is_of = |scope: &String| scope == "*" || request.mails.iter().any(|held| held.mail.family == *scope);
    tries_pauses.iter().any(is_of)
}

/// Decides about each request. The mails of one go out, wait and end together.
pub(super) fn judge<W: World>(
    requests: Vec<Request>,
    around: &Surroundings<'_>,
    world: &W,
    config: &Config,
    now: Millis,
) -> Judged {
    let mut judged = Judged::default();
    for request in requests {
        let cases = request.cases(now, random_number(world.random()));
        let timing = config.timing_of(request.provider);
        let mut kept = why_not_called(&request, &cases, around, world, now);
        if kept.is_none() && !tries_its_pauses(&request, around, now, &mut judged.tries_pauses) {
            kept = Some(Kept::all(&cases, behind_a_probe(now)));
        }
        let Some(kept) = kept else {
            judged.requests.push(request);
            continue;
        };
        let gives_up = kept.gives_up.then_some(GivesUp::Outdated);
        let changes = cases.iter().zip(kept.reasons).map(|(case, reason)| Change {
            gives_up,
            ..not_called(case, reason, &timing)
        });
        judged.changes.extend(changes);
    }
    judged
}

/// Why the mails of a request are not called.
struct Kept {
    /// One for each mail.
    reasons: Vec<NotCalled>,
    /// Whether its frozen request is worth nothing any more, since it was certainly not accepted and must not go out as it is.
    gives_up: bool,
}

impl Kept {
    fn all(cases: &[Case<'_>], reason: NotCalled) -> Self {
        Self {
            reasons: vec![reason; cases.len()],
            gives_up: false,
        }
    }
}

/// Why a request does not go out; `None` where it does.
fn why_not_called(
    request: &Request,
    cases: &[Case<'_>],
    around: &Surroundings<'_>,
    world: &impl World,
    now: Millis,
) -> Option<Kept> {
    let steps: Vec<NextStep<'_>> = cases
        .iter()
        .map(|case| next_step(&case.held.mail, around, now))
        .collect();
    let stops = steps.iter().map(|step| match step {
        NextStep::Stop(status, cause) => Some((*status, cause.as_str())),
        NextStep::Send(_) | NextStep::Wait(_, _) | NextStep::Nothing => None,
    });
    let stops: Vec<_> = stops.collect();
    let is_closed = |anchor| around.program.providers.window(request.provider).judge(anchor, now) == Repetition::Closed;
    let is_forgotten = request.doubts() > 0 && request.anchor().is_some_and(is_closed);
    if stops.iter().any(Option::is_some) || request.has_ended_mails || is_forgotten {
        return Some(ends(request, &stops, is_forgotten));
    }
    let waits = steps.iter().filter_map(|step| match step {
        NextStep::Wait(reason @ Reason::Paused(pause), _) if pause.probing => {
            Some((cause_of(reason), now.plus(PROBE_POLL)))
        }
        NextStep::Wait(reason, until) => Some((cause_of(reason), until.unwrap_or(now.plus(KEPT_BACK)))),
        NextStep::Send(_) | NextStep::Stop(_, _) | NextStep::Nothing => None,
    });
    if let Some((cause, until)) = waits.max_by_key(|(_, until)| *until) {
        return Some(Kept::all(cases, NotCalled::Waits(cause, until)));
    }
    let wants_a_new_one = |step: &NextStep<'_>| *step == NextStep::Send(next_step::Request::New);
    if request.is_frozen() && request.doubts() == 0 && steps.iter().any(wants_a_new_one) {
        return Some(Kept {
            gives_up: true,
            ..Kept::all(cases, NotCalled::Outdated)
        });
    }
    if let Bytes::Unusable(code) = request.bytes {
        return Some(Kept::all(cases, NotCalled::Ends(Status::DeadLetter, code)));
    }
    quiet(request, cases, world, now)
}

/// Some mail of the request must not be sent any more. Where the provider may have accepted the request, nobody can know what
/// became of any of them; otherwise the others go on without it.
fn ends(request: &Request, stops: &[Option<(Status, &'static str)>], is_forgotten: bool) -> Kept {
    let others = if request.doubts() == 0 {
        NotCalled::Stopped
    } else if is_forgotten {
        NotCalled::Ends(Status::Unknown, "provider_window_closed")
    } else {
        NotCalled::Ends(Status::Unknown, "batch_stopped")
    };
    let of_one = |stop: &Option<(Status, &'static str)>| match stop {
        Some((_, cause)) if request.doubts() > 0 => NotCalled::Ends(Status::Unknown, cause),
        Some((status, cause)) => NotCalled::Ends(*status, cause),
        None => others,
    };
    Kept {
        reasons: stops.iter().map(of_one).collect(),
        gives_up: request.doubts() == 0 && request.list_of.is_some(),
    }
}

/// Why a mail waits, as it stands in the database.
const fn cause_of(reason: &Reason<'_>) -> &'static str {
    match reason {
        Reason::Paused(_) => "paused",
        Reason::OnHold => "held",
        Reason::OtherAccount => "provider_scope_changed",
        Reason::OutsideHours => "outside_hours",
        // A claim takes what is due, and nobody else has it.
        Reason::Claimed | Reason::TooEarly | Reason::NextTry | Reason::Admission => "paced",
    }
}

/// Quiet hours. The mails of one request wait for each other; but where they sleep at different times, which may leave no hour
/// for all of them, and it was certainly not accepted, it is given up and each waits for its own hours alone.
fn quiet(request: &Request, cases: &[Case<'_>], world: &impl World, now: Millis) -> Option<Kept> {
    let permitted = |held: &Held| match &held.hours {
        Some(hours) => hours.permitted(world.zones(), now),
        None => Some(now),
    };
    let permitted: Vec<Option<Millis>> = request.mails.iter().map(permitted).collect();
    if permitted.contains(&None) {
        let unknown = |at: &Option<Millis>| at.is_none().then_some((Status::DeadLetter, ZONE_UNKNOWN));
        return Some(ends(request, &permitted.iter().map(unknown).collect::<Vec<_>>(), false));
    }
    let times: Vec<Millis> = permitted.into_iter().flatten().collect();
    let last = times.iter().max().copied().filter(|last| *last > now)?;
    if times.iter().all(|at| *at == last) || request.doubts() > 0 {
        return Some(Kept::all(cases, NotCalled::Waits("outside_hours", last)));
    }
    let own = |at: &Millis| match *at > now {
        true => NotCalled::Waits("outside_hours", *at),
        false => NotCalled::Stopped,
    };
    Some(Kept {
        reasons: times.iter().map(own).collect(),
        gives_up: true,
    })
}

/// Whether the request may go out although pauses have run out: a single mail tries first whether they are over. Adds them to
/// those that are tried.
fn tries_its_pauses(request: &Request, around: &Surroundings<'_>, now: Millis, tried: &mut Vec<String>) -> bool {
    let Some(held) = request.mails.first() else {
        return true;
    };
    let scopes: Vec<&String> = around
        .pauses_to_try(&held.mail.family, now)
        .map(|pause| &pause.scope)
        .collect();
    if scopes.iter().any(|scope| tried.contains(scope)) || tried.iter().any(|scope| scope == "*") {
        return false;
    }
    tried.extend(scopes.into_iter().cloned());
    true
}
