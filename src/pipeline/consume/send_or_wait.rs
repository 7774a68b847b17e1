//! Decides for each request of a claim, before anything is rendered or sent, whether it goes out now, waits or ends.

use super::breaker::PROBE_POLL;
use super::next_state::{NotCalled, not_called};
use super::request::{ClaimedMail, ProviderRequest, RequestBody};
use crate::config::Config;
use crate::db::consume::change::Change;
use crate::mail::attempt::GivesUp;
use crate::mail::codes::Cause;
use crate::mail::facts::Surroundings;
use crate::mail::next_step::{NextStep, Payload, Reason, next_step};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::time::window::Repetition;
use crate::ports::{World, random_number};
use crate::provider;

/// The longest wait of a mail that is blocked by its family's mode or by a change of account. A person has to act, and
/// the relay wakes the mail once they have (`db::relay::kept_back`).
const BLOCKED_WAIT_MAX: core::time::Duration = core::time::Duration::from_secs(3_600);

/// The requests that go out now, and what happens to the others.
#[derive(Debug, Default)]
pub(super) struct Selection {
    /// These go out, as far as the pace and the invocation's subrequests allow.
    pub(super) requests: Vec<ProviderRequest>,
    /// The new states of the other requests' mails.
    pub(super) changes: Vec<Change>,
}

/// Decides about each request. The mails of one request go out, wait and end together.
pub(super) fn select_requests<W: World>(
    requests: Vec<ProviderRequest>,
    surroundings: &Surroundings<'_>,
    world: &W,
    config: &Config,
    now: Millis,
) -> Selection {
    let mut selection = Selection::default();
    for request in requests {
        let history = request.history(now, random_number(world.random()));
        let Some(withheld) = why_not_called(&request, surroundings, world, config, now) else {
            selection.requests.push(request);
            continue;
        };
        for (claimed, reason) in request.mails.iter().zip(withheld.reasons) {
            let change = not_called(claimed, reason, &history, &config.timing_of(request.provider));
            let gives_up = change.gives_up.or(withheld.gives_up.then_some(GivesUp::Outdated));
            selection.changes.push(Change { gives_up, ..change });
        }
    }
    selection
}

/// Why a request does not go out now.
struct Withheld {
    /// One reason for each of its mails.
    reasons: Vec<NotCalled>,
    /// Whether the frozen request is dropped, because it was certainly not accepted and must not go out as it is.
    gives_up: bool,
}

impl Withheld {
    fn all(request: &ProviderRequest, reason: NotCalled) -> Self {
        Self {
            reasons: vec![reason; request.mails.len()],
            gives_up: false,
        }
    }
}

/// Why a request does not go out now; `None` if it does.
fn why_not_called(
    request: &ProviderRequest,
    surroundings: &Surroundings<'_>,
    world: &impl World,
    config: &Config,
    now: Millis,
) -> Option<Withheld> {
    let steps = Vec::from_iter(
        request
            .mails
            .iter()
            .map(|claimed| next_step(&claimed.mail, surroundings, now)),
    );
    if steps == [NextStep::Send(Payload::SecondCopy)] {
        return Some(Withheld::all(request, NotCalled::SecondCopy));
    }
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
            .repetition(key_first_seen_at, now)
            == Repetition::Closed
    };
    let is_key_expired = request.is_in_doubt() && request.key_first_seen_at().is_some_and(is_closed);
    if stops.iter().any(Option::is_some) || request.has_ended_mails || is_key_expired {
        let cause = if is_key_expired {
            Cause::ProviderWindowClosed
        } else {
            Cause::BatchStopped
        };
        return Some(stop_request(request, &stops, cause));
    }
    let waits = steps.iter().filter_map(|step| match step {
        NextStep::Wait(reason @ Reason::Paused(pause), _) if pause.probing => {
            Some((cause_of(reason), now.plus(PROBE_POLL)))
        }
        NextStep::Wait(reason, until) => Some((cause_of(reason), until.unwrap_or(now.plus(BLOCKED_WAIT_MAX)))),
        NextStep::Send(_) | NextStep::Stop(_, _) | NextStep::Nothing => None,
    });
    if let Some((cause, until)) = waits.max_by_key(|(_, until)| *until) {
        return Some(Withheld::all(request, NotCalled::Waits(cause, until)));
    }
    let wants_a_new_one = |step: &NextStep<'_>| *step == NextStep::Send(Payload::New);
    let is_forbidden = names_somebody_not_allowed(request, config);
    if is_forbidden && request.is_in_doubt() {
        return Some(Withheld::all(
            request,
            NotCalled::Ends(Status::Unknown, Cause::RecipientNotAllowed),
        ));
    }
    if request.is_frozen() && !request.is_in_doubt() && (is_forbidden || steps.iter().any(wants_a_new_one)) {
        return Some(Withheld::all(request, NotCalled::RequestOutdated));
    }
    if let RequestBody::Unusable(code) = request.body {
        return Some(Withheld::all(request, NotCalled::Ends(Status::DeadLetter, code)));
    }
    wait_for_quiet_hours(request, world, now)
}

/// Whether a frozen request names somebody whom `ALLOWED_RECIPIENTS` keeps out. It may be older than the setting, or come from a
/// copy of production's database.
fn names_somebody_not_allowed(request: &ProviderRequest, config: &Config) -> bool {
    let Some((allowed, provider)) = config.allowed.as_ref().zip(provider::named(request.provider)) else {
        return false;
    };
    let mails = provider.summarize(request.body());
    !mails.iter().all(|mail| mail.is_within(allowed))
}

/// Stops a request of which some mail must not be sent any more. If the provider may have accepted the request, all its
/// mails become `unknown`, the others with `cause`. Otherwise they go on without that one.
fn stop_request(request: &ProviderRequest, stops: &[Option<(Status, Cause)>], cause: Cause) -> Withheld {
    let others = if !request.is_in_doubt() {
        NotCalled::BatchStopped
    } else {
        NotCalled::Ends(Status::Unknown, cause)
    };
    let of_one = |stop: &Option<(Status, Cause)>| match stop {
        Some((_, cause)) if request.is_in_doubt() => NotCalled::Ends(Status::Unknown, *cause),
        Some((status, cause)) => NotCalled::Ends(*status, *cause),
        None => others,
    };
    Withheld {
        reasons: stops.iter().map(of_one).collect(),
        gives_up: !request.is_in_doubt() && request.batch_size.is_some(),
    }
}

/// The cause that is stored for a mail that waits for this reason.
const fn cause_of(reason: &Reason<'_>) -> Cause {
    match reason {
        Reason::Paused(_) => Cause::Paused,
        Reason::OnHold => Cause::Held,
        Reason::OtherAccount => Cause::ProviderScopeChanged,
        Reason::OutsideHours => Cause::OutsideHours,
        // These cannot occur: a claim only takes mails that are due and that nobody else has.
        Reason::Claimed | Reason::TooEarly | Reason::NextTry | Reason::Admission => Cause::Paced,
    }
}

/// Applies quiet hours. The mails of one request wait until all of them may go out. If their quiet hours end at
/// different times, no hour may suit them all. So a request that was certainly not accepted is then dropped, and each
/// mail waits for its own hours.
fn wait_for_quiet_hours(request: &ProviderRequest, world: &impl World, now: Millis) -> Option<Withheld> {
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
            Cause::BatchStopped,
        ));
    }
    let times: Vec<Millis> = permitted.into_iter().flatten().collect();
    let last = times.iter().max().copied().filter(|last| *last > now)?;
    if times.iter().all(|at| *at == last) || request.is_in_doubt() {
        return Some(Withheld::all(request, NotCalled::Waits(Cause::OutsideHours, last)));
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
