//! Decides about the mails of a claim before anything is done for them: which requests go out, and where the other mails go.

use super::next_state::{MailContext, NotCalled, PROBE_POLL, behind_a_probe, not_called};
use super::request::{ClaimedMail, ProviderRequest, RequestBody};
use crate::config::Config;
use crate::db::consume::change::{Change, GivesUp};
use crate::mail::codes::Cause;
use crate::mail::next_step::{NextStep, Payload, Reason, Surroundings, next_step};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::time::window::Repetition;
use crate::ports::{World, random_number};

/// How long a mail waits at most that this version or this account must not send now: somebody has to act, and the relay's tick
/// wakes it when they have (`db::relay::kept_back`).
const BLOCKED_WAIT_MAX: core::time::Duration = core::time::Duration::from_secs(3_600);

/// What was decided about a claim.
#[derive(Debug, Default)]
pub(super) struct Selection {
    /// These go out, as far as the pace and the invocation allow.
    pub(super) requests: Vec<ProviderRequest>,
    /// Where the mails of the others go.
    pub(super) changes: Vec<Change>,
    /// Pauses that have run out: the first of the requests tries whether they are over.
    pub(super) probed_pauses: Vec<String>,
}

/// Whether this request is the probe of one of the pauses that its claim tries.
pub(super) fn is_probe(request: &ProviderRequest, probed_pauses: &[String]) -> bool {
    let is_of = |scope: &String| scope == "*" || request.mails.iter().any(|claimed| claimed.mail.family == *scope);
    probed_pauses.iter().any(is_of)
}

/// Decides about each request. The mails of one go out, wait and end together.
pub(super) fn select_requests<W: World>(
    requests: Vec<ProviderRequest>,
    surroundings: &Surroundings<'_>,
    world: &W,
    config: &Config,
    now: Millis,
) -> Selection {
    let mut selection = Selection::default();
    for request in requests {
        let contexts = request.contexts(now, random_number(world.random()));
        let timing = config.timing_of(request.provider);
        let mut withheld = why_not_called(&request, &contexts, surroundings, world, now);
        if withheld.is_none() && !pass_or_probe(&request, surroundings, now, &mut selection.probed_pauses) {
            withheld = Some(Withheld::all(&contexts, behind_a_probe(now)));
        }
        let Some(withheld) = withheld else {
            selection.requests.push(request);
            continue;
        };
        let gives_up = withheld.gives_up.then_some(GivesUp::Outdated);
        let changes = contexts.iter().zip(withheld.reasons).map(|(context, reason)| Change {
            gives_up,
            ..not_called(context, reason, &timing)
        });
        selection.changes.extend(changes);
    }
    selection
}

/// Why the mails of a request are not called.
struct Withheld {
    /// One for each mail.
    reasons: Vec<NotCalled>,
    /// Whether its frozen request is worth nothing any more, since it was certainly not accepted and must not go out as it is.
    gives_up: bool,
}

impl Withheld {
    fn all(contexts: &[MailContext<'_>], reason: NotCalled) -> Self {
        Self {
            reasons: vec![reason; contexts.len()],
            gives_up: false,
        }
    }
}

/// Why a request does not go out; `None` where it does.
fn why_not_called(
    request: &ProviderRequest,
    contexts: &[MailContext<'_>],
    surroundings: &Surroundings<'_>,
    world: &impl World,
    now: Millis,
) -> Option<Withheld> {
    let steps: Vec<NextStep<'_>> = contexts
        .iter()
        .map(|context| next_step(&context.claimed.mail, surroundings, now))
        .collect();
    let stops = steps.iter().map(|step| match step {
        NextStep::Stop(status, stop) => Some((*status, stop.cause())),
        NextStep::Send(_) | NextStep::Wait(_, _) | NextStep::Nothing => None,
    });
    let stops: Vec<_> = stops.collect();
    let is_closed = |key_first_seen_at| {
        surroundings
            .program
            .providers
            .window(request.provider)
            .judge(key_first_seen_at, now)
            == Repetition::Closed
    };
    let is_key_expired = request.ambiguous_attempts() > 0 && request.key_first_seen_at().is_some_and(is_closed);
    if stops.iter().any(Option::is_some) || request.has_ended_mails || is_key_expired {
        return Some(stop_request(request, &stops, is_key_expired));
    }
    let waits = steps.iter().filter_map(|step| match step {
        NextStep::Wait(reason @ Reason::Paused(pause), _) if pause.probing => {
            Some((cause_of(reason), now.plus(PROBE_POLL)))
        }
        NextStep::Wait(reason, until) => Some((cause_of(reason), until.unwrap_or(now.plus(BLOCKED_WAIT_MAX)))),
        NextStep::Send(_) | NextStep::Stop(_, _) | NextStep::Nothing => None,
    });
    if let Some((cause, until)) = waits.max_by_key(|(_, until)| *until) {
        return Some(Withheld::all(contexts, NotCalled::Waits(cause, until)));
    }
    let wants_a_new_one = |step: &NextStep<'_>| *step == NextStep::Send(Payload::New);
    if request.is_frozen() && request.ambiguous_attempts() == 0 && steps.iter().any(wants_a_new_one) {
        return Some(Withheld {
            gives_up: true,
            ..Withheld::all(contexts, NotCalled::RequestOutdated)
        });
    }
    if let RequestBody::Unusable(code) = request.bytes {
        return Some(Withheld::all(contexts, NotCalled::Ends(Status::DeadLetter, code)));
    }
    wait_for_quiet_hours(request, contexts, world, now)
}

/// Some mail of the request must not be sent any more. Where the provider may have accepted the request, nobody can know what
/// became of any of them; otherwise the others go on without it.
fn stop_request(request: &ProviderRequest, stops: &[Option<(Status, Cause)>], is_key_expired: bool) -> Withheld {
    let others = if request.ambiguous_attempts() == 0 {
        NotCalled::BatchStopped
    } else if is_key_expired {
        NotCalled::Ends(Status::Unknown, Cause::ProviderWindowClosed)
    } else {
        NotCalled::Ends(Status::Unknown, Cause::BatchStopped)
    };
    let of_one = |stop: &Option<(Status, Cause)>| match stop {
        Some((_, cause)) if request.ambiguous_attempts() > 0 => NotCalled::Ends(Status::Unknown, *cause),
        Some((status, cause)) => NotCalled::Ends(*status, *cause),
        None => others,
    };
    Withheld {
        reasons: stops.iter().map(of_one).collect(),
        gives_up: request.ambiguous_attempts() == 0 && request.batch_size.is_some(),
    }
}

/// Why a mail waits, as it stands in the database.
const fn cause_of(reason: &Reason<'_>) -> Cause {
    match reason {
        Reason::Paused(_) => Cause::Paused,
        Reason::OnHold => Cause::Held,
        Reason::OtherAccount => Cause::ProviderScopeChanged,
        Reason::OutsideHours => Cause::OutsideHours,
        // A claim takes what is due, and nobody else has it.
        Reason::Claimed | Reason::TooEarly | Reason::NextTry | Reason::Admission => Cause::Paced,
    }
}

/// Quiet hours. The mails of one request wait for each other; but where they sleep at different times, which may leave no hour
/// for all of them, and it was certainly not accepted, it is given up and each waits for its own hours alone.
fn wait_for_quiet_hours(
    request: &ProviderRequest,
    contexts: &[MailContext<'_>],
    world: &impl World,
    now: Millis,
) -> Option<Withheld> {
    let permitted = |claimed: &ClaimedMail| match &claimed.hours {
        Some(hours) => hours.earliest_call_at(world.zones(), now),
        None => Some(now),
    };
    let permitted: Vec<Option<Millis>> = request.mails.iter().map(permitted).collect();
    if permitted.contains(&None) {
        let unknown = |at: &Option<Millis>| at.is_none().then_some((Status::DeadLetter, Cause::TimeZoneUnknown));
        return Some(stop_request(
            request,
            &permitted.iter().map(unknown).collect::<Vec<_>>(),
            false,
        ));
    }
    let times: Vec<Millis> = permitted.into_iter().flatten().collect();
    let last = times.iter().max().copied().filter(|last| *last > now)?;
    if times.iter().all(|at| *at == last) || request.ambiguous_attempts() > 0 {
        return Some(Withheld::all(contexts, NotCalled::Waits(Cause::OutsideHours, last)));
    }
    let own = |at: &Millis| match *at > now {
        true => NotCalled::Waits(Cause::OutsideHours, *at),
        false => NotCalled::BatchStopped,
    };
    Some(Withheld {
        reasons: times.iter().map(own).collect(),
        gives_up: true,
    })
}

/// Whether the request may go out although pauses have run out: a single mail tries first whether they are over. Adds them to
/// those that are tried.
fn pass_or_probe(
    request: &ProviderRequest,
    surroundings: &Surroundings<'_>,
    now: Millis,
    probed_pauses: &mut Vec<String>,
) -> bool {
    let Some(claimed) = request.mails.first() else {
        return true;
    };
    let scopes: Vec<&String> = surroundings
        .pauses_to_probe(&claimed.mail.family, now)
        .map(|pause| &pause.scope)
        .collect();
    if scopes.iter().any(|scope| probed_pauses.contains(scope)) || probed_pauses.iter().any(|scope| scope == "*") {
        return false;
    }
    probed_pauses.extend(scopes.into_iter().cloned());
    true
}
