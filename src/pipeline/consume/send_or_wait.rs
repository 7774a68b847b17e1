//! Decides whether a provider request goes out now, waits or ends. The consumer checks this before rendering, and again
//! just before the call.
//!
//! One request can carry a batch of mails, so this module combines the results of `next_step` for each. Suppose that A
//! and B share a request that was stored for retries (*frozen*), and that A has since expired:
//!
//! - Normally the batch is split up. A ends, and B is retried shortly in a new request (`BatchStopped`).
//! - If the provider may have accepted an earlier call, the request is *in doubt*, and both mails end as `unknown`.
//!
//! In the second case, repeating the request could send the expired A, and a new request could send B twice.

use super::decide::{History, SHORT_WAIT};
use super::next_state::{NotCalled, due_after, not_called, release};
use super::request::{ClaimedMail, ProviderRequest, RequestBody};
use crate::config::Config;
use crate::db::consume::change::Change;
use crate::mail::attempt::DiscardReason;
use crate::mail::codes::Cause;
use crate::mail::daily::day_of;
use crate::mail::facts::Conditions;
use crate::mail::next_step::{NextStep, Payload, next_step};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::wait::Wait;
use crate::ports::World;
use crate::provider;

/// The next states of mails that each have a reason of their own. A batch is split up unless it is in doubt.
pub(super) fn release_each(
    request: &ProviderRequest,
    reasons: impl IntoIterator<Item = NotCalled>,
    world: &impl World,
    config: &Config,
) -> Vec<Change> {
    let history = request.history(world);
    let change = |(claimed, reason): (&ClaimedMail, _)| {
        // Use the mail's own expiry instead of the earliest in the batch.
        let history = History {
            not_after: claimed.mail.not_after.map(Millis::new),
            ..history
        };
        Change {
            // Discarding the stored batch request is what splits it up.
            discards_request: (history.is_a_batch && !history.is_in_doubt).then_some(DiscardReason::Outdated),
            ..not_called(claimed, reason, &history, &config.timing_of(request.provider))
        }
    };
    request.mails.iter().zip(reasons).map(change).collect()
}

/// Returns `None` if the request goes out now, and otherwise the next states of all its mails.
///
/// The first check that applies decides:
///
/// 1. A deliberate second copy. It gets a new request, so the old one's problems do not matter.
/// 2. An expired idempotency key, or a mail that must not go out. Waiting would help with neither.
/// 3. A wait, such as for a pause.
/// 4. A request that is forbidden, outdated or unusable.
/// 5. Quiet hours.
pub(super) fn changes_if_withheld(
    request: &ProviderRequest,
    conditions: &Conditions<'_>,
    world: &impl World,
    config: &Config,
) -> Option<Vec<Change>> {
    let now = world.now();
    let release_all = |reason| Some(release(request, reason, &request.history(world), config));
    let steps = Vec::from_iter(
        request
            .mails
            .iter()
            .map(|claimed| next_step(&claimed.mail, conditions, now)),
    );
    // A single mail in doubt whose settings (`at_least_once`) prefer a duplicate to a loss gets a new request.
    if steps == [NextStep::Send(Payload::SecondCopy)] {
        return release_all(NotCalled::SecondCopy);
    }
    let stops: Vec<_> = steps
        .iter()
        .map(|step| match step {
            NextStep::Stop(status, cause) => Some((*status, *cause)),
            NextStep::Send(_) | NextStep::NotDue(..) | NextStep::Wait(_) | NextStep::Nothing => None,
        })
        .collect();
    // The idempotency key has expired, so a retry could send the mails a second time. The second `now` is the time of
    // that retry. The first would start the lifetime of an unused key, and has no effect here.
    if request.is_in_doubt() && request.key_first_seen_at().is_some() && !request.can_be_repeated(config, now, now) {
        return Some(stop_request(
            request,
            &stops,
            Cause::ProviderWindowClosed,
            world,
            config,
        ));
    }
    // A mail must not go out: either one of these, or another mail of the stored batch that has already ended unsent
    // (`has_ended_mails`).
    if stops.iter().any(Option::is_some) || request.earlier.has_ended_mails {
        return Some(stop_request(request, &stops, Cause::BatchStopped, world, config));
    }
    let waits = steps.iter().filter_map(|step| match step {
        NextStep::Wait(waiting) => Some((waiting.wait, due_after(waiting, request, now))),
        // The consumer leases only mails that are due, so this happens only if the clock has gone back.
        NextStep::NotDue(_, until) => Some((Wait::RateLimited, until.unwrap_or(now))),
        NextStep::Send(_) | NextStep::Stop(_, _) | NextStep::Nothing => None,
    });
    if let Some((wait, until)) = waits.max_by_key(|(_, until)| *until) {
        return release_all(NotCalled::Waits(wait, until));
    }
    // A mail's `quota_position` is its position in one day's quota of its app. If the day has changed since that was
    // assigned, retry shortly against the new day's quota.
    let mut places = request.mails.iter().filter_map(|claimed| claimed.quota_position);
    if places.any(|place| place.day != day_of(now)) {
        return release_all(NotCalled::Waits(Wait::RateLimited, now.plus(SHORT_WAIT)));
    }
    let is_forbidden = request.is_frozen() && has_forbidden_recipient(request, config);
    // `Payload::New` means that a mail has to be rendered again.
    let is_outdated = is_forbidden || (request.is_frozen() && steps.contains(&NextStep::Send(Payload::New)));
    let reason = if is_forbidden && request.is_in_doubt() {
        // The request must not be retried, and may already have been accepted.
        NotCalled::Ends(Status::Unknown, Cause::RecipientNotAllowed)
    } else if is_outdated && !request.is_in_doubt() {
        // Only a request that is certainly unsent is rebuilt. One in doubt is sent unchanged even if it is outdated,
        // because the provider deduplicates only identical requests.
        NotCalled::RequestOutdated
    } else if let RequestBody::Unusable(cause) = request.body {
        NotCalled::Ends(Status::DeadLetter, cause)
    } else {
        return wait_for_quiet_hours(request, world, config, now);
    };
    release_all(reason)
}

/// Whether a stored request has a recipient outside `ALLOWED_RECIPIENTS`. The request may be older than the setting, or
/// come from a copy of the production database.
fn has_forbidden_recipient(request: &ProviderRequest, config: &Config) -> bool {
    let Some((allowed, provider)) = config
        .allowed_recipients
        .as_ref()
        .zip(provider::named(request.provider))
    else {
        return false;
    };
    let mails = provider.summarize(request.body());
    !mails.iter().all(|mail| mail.is_within(allowed))
}

/// Stops a request. `stops` has the final state and cause of each mail that must not be sent.
///
/// If the request is in doubt, all its mails become `unknown` (possibly sent), and those without a stop get `cause`.
/// Otherwise the mails without a stop are retried in a new request.
fn stop_request(
    request: &ProviderRequest,
    stops: &[Option<(Status, Cause)>],
    cause: Cause,
    world: &impl World,
    config: &Config,
) -> Vec<Change> {
    let reason_for_mail = |stop: &Option<(Status, Cause)>| match *stop {
        _ if request.is_in_doubt() => {
            NotCalled::Ends(Status::Unknown, stop.map_or(cause, |(_, mail_cause)| mail_cause))
        }
        Some((status, mail_cause)) => NotCalled::Ends(status, mail_cause),
        None => NotCalled::BatchStopped,
    };
    release_each(request, stops.iter().map(reason_for_mail), world, config)
}

/// Applies quiet hours, the times of day at which a recipient must not be mailed. Returns `None` if all mails may go
/// out now.
///
/// If the mails' quiet hours end at different times, the batch is split up, because there may be no hour that suits
/// them all. A batch in doubt cannot be split, and waits for the latest end.
fn wait_for_quiet_hours(
    request: &ProviderRequest,
    world: &impl World,
    config: &Config,
    now: Millis,
) -> Option<Vec<Change>> {
    let permitted = |claimed: &ClaimedMail| match &claimed.hours {
        Some(hours) => hours.earliest_call_at(world.zones(), now),
        None => Some(now),
    };
    let permitted: Vec<Option<Millis>> = request.mails.iter().map(permitted).collect();
    // `None` means that a mail's time zone is unknown.
    if permitted.contains(&None) {
        let unknown = |at: &Option<Millis>| at.is_none().then_some((Status::DeadLetter, Cause::TimeZoneUnknown));
        let stops = Vec::from_iter(permitted.iter().map(unknown));
        return Some(stop_request(request, &stops, Cause::BatchStopped, world, config));
    }
    let times: Vec<Millis> = permitted.into_iter().flatten().collect();
    let last = times.iter().max().copied().filter(|last| *last > now)?;
    if times.iter().all(|at| *at == last) || request.is_in_doubt() {
        return Some(release(
            request,
            NotCalled::Waits(Wait::OutsideHours, last),
            &request.history(world),
            config,
        ));
    }
    let reason_for_mail = |at: &Millis| match *at > now {
        true => NotCalled::Waits(Wait::OutsideHours, *at),
        false => NotCalled::BatchStopped,
    };
    Some(release_each(request, times.iter().map(reason_for_mail), world, config))
}
