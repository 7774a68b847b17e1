//! Splits the requests of a claim into rounds. A round is one transaction that opens attempts, followed by their calls.

use super::request::ProviderRequest;
use super::run::Run;
use crate::mail::sorting::StableSort;
use crate::mail::time::Millis;

/// The most bytes of the requests of one claim, beyond the first. Templates can render far more than the claim has read, and a call
/// to the Durable Object takes 32 MiB, in which a byte may be escaped twice.
const BODIES_BYTES_MAX: usize = 6 * 1024 * 1024;

/// The rounds in their order, and the requests for which the invocation has no subrequests or no room left.
#[derive(Debug, Default)]
pub(super) struct RoundPlan {
    pub(super) rounds: Vec<Vec<ProviderRequest>>,
    pub(super) left_over: Vec<ProviderRequest>,
}

/// Plans the rounds of `first`, and behind them those of `last`, for whose first round a subrequest and a call are kept.
pub(super) fn plan_in_turn<W>(
    first: Vec<ProviderRequest>,
    last: Vec<ProviderRequest>,
    calls_max: usize,
    now: Millis,
    run: &Run<'_, W>,
) -> RoundPlan {
    const KEPT: usize = 2;
    if first.is_empty() || last.is_empty() || calls_max <= KEPT {
        return plan(first.into_iter().chain(last).collect(), calls_max, now, run);
    }
    let mut all = plan(first, calls_max.saturating_sub(KEPT), now, run);
    let used: usize = all.rounds.iter().map(|round| round.len().saturating_add(1)).sum();
    let behind = plan(last, calls_max.saturating_sub(used), now, run);
    all.rounds.extend(behind.rounds);
    all.left_over.extend(behind.left_over);
    all
}

/// Puts all requests into one round, except those that could not be repeated after a crash, because the provider's
/// window closes within the lease. A crash would make all their open attempts `unknown`, so they go in small rounds of
/// as many as are called concurrently. Each further round costs a subrequest, which is taken from `calls_max`. A dialogue
/// needs none, because its attempt counts only from its last step on.
fn plan<W>(ready: Vec<ProviderRequest>, calls_max: usize, now: Millis, run: &Run<'_, W>) -> RoundPlan {
    let (config, timing) = (run.config, &run.config.timing);
    let lease_end = now.plus(run.claim_time);
    let mut bytes = 0usize;
    let (ready, too_long): (Vec<_>, Vec<_>) = ready.into_iter().partition(|request| {
        let together = bytes.saturating_add(request.body().len());
        let fits = bytes == 0 || together <= BODIES_BYTES_MAX;
        bytes = if fits { together } else { bytes };
        fits
    });
    let is_safe = |one: &ProviderRequest| one.has_dialogue() || one.can_be_repeated(config, now, lease_end);
    let (mut repeatable, risky): (Vec<_>, Vec<_>) = ready.into_iter().partition(is_safe);
    // The claim could only estimate the number of batch calls: letters may render longer, and quiet hours may split a
    // batch.
    let too_many = repeatable.split_off(repeatable.len().min(calls_max));
    let mut requests_left = calls_max.saturating_sub(repeatable.len());
    let mut plan = RoundPlan::default();
    if !repeatable.is_empty() || risky.is_empty() {
        plan.rounds.push(repeatable);
    }
    let mut risky = in_turns(risky, timing.connections());
    loop {
        let own_request = usize::from(!plan.rounds.is_empty());
        let size = timing.connections().min(requests_left.saturating_sub(own_request));
        let mut round: Vec<ProviderRequest> = risky.by_ref().take(size).collect();
        // Where a turn ends within a round, the urgent requests of the next turn still go first.
        round.order_by_key(|request| !request.is_urgent());
        if round.is_empty() {
            break;
        }
        requests_left = requests_left.saturating_sub(own_request.saturating_add(round.len()));
        plan.rounds.push(round);
    }
    plan.left_over = risky.chain(too_many).chain(too_long).collect();
    plan
}

/// A round's worth of urgent requests, then one of the others, and so on. The last rounds may never be reached, and in a flood of
/// urgent mails they would always be those of the others.
fn in_turns(requests: Vec<ProviderRequest>, size: usize) -> impl Iterator<Item = ProviderRequest> {
    let (urgent, others): (Vec<_>, Vec<_>) = requests.into_iter().partition(ProviderRequest::is_urgent);
    let mut all: Vec<_> = urgent
        .into_iter()
        .enumerate()
        .chain(others.into_iter().enumerate())
        .collect();
    all.order_by_key(|(place, _)| place.checked_div(size));
    all.into_iter().map(|(_, request)| request)
}
