//! Splits a consumer's provider requests into *rounds*. A round is one transaction that records attempts as open,
//! followed by their calls.
//!
//! Usually one round is enough. But after a crash, an open attempt can only be retried while the provider honours its
//! idempotency key; otherwise the mail becomes `unknown` (possibly sent, and not retried). Requests without that
//! protection go in small rounds, so that a crash affects few mails. Each call and each round costs one of the
//! invocation's limited subrequests, of which `calls_max` are available.

use super::request::ProviderRequest;
use super::run::Run;
use crate::mail::sorting::StableSort;
use crate::mail::time::Millis;

/// The limit on the total size of the request bodies in one plan. The first request is always allowed.
///
/// Templates can render far more than was read. A call to the Durable Object is limited to 32 MiB, and a byte in it may
/// be escaped twice.
const BODIES_BYTES_MAX: usize = 6 * 1024 * 1024;

/// The rounds in order, and the requests that exceed the invocation's subrequests or `BODIES_BYTES_MAX`.
#[derive(Default)]
pub(super) struct RoundPlan {
    pub(super) rounds: Vec<Vec<ProviderRequest>>,
    pub(super) left_over: Vec<ProviderRequest>,
}

/// Plans the rounds for `first`, followed by separate rounds for `last`: the calls to a paused provider, which may
/// hang.
pub(super) fn plan_in_turn<W>(
    first: Vec<ProviderRequest>,
    last: Vec<ProviderRequest>,
    calls_max: usize,
    now: Millis,
    run: &Run<'_, W>,
) -> RoundPlan {
    // Subrequests reserved for `last`: one transaction and one call.
    const RESERVED_FOR_LAST: usize = 2;
    if first.is_empty() || last.is_empty() || calls_max <= RESERVED_FOR_LAST {
        return plan(first.into_iter().chain(last).collect(), calls_max, now, run);
    }
    let mut all = plan(first, calls_max.saturating_sub(RESERVED_FOR_LAST), now, run);
    // A round costs its calls plus one transaction.
    let used: usize = all.rounds.iter().map(|round| round.len().saturating_add(1)).sum();
    let last_plan = plan(last, calls_max.saturating_sub(used), now, run);
    all.rounds.extend(last_plan.rounds);
    all.left_over.extend(last_plan.left_over);
    all
}

/// Puts all requests that are safe to retry into one round, and the risky ones into small rounds.
///
/// After a crash, a retry must wait until this consumer's lease (its lock on the mails) expires. A request is risky if
/// its idempotency key would have expired by then. SMTP requests (`has_dialogue`) have no such key but count as safe,
/// because their attempts are stored as "certainly not sent" until just before the last step.
///
/// A small round has as many requests as are called concurrently, and its transaction is deducted from `calls_max`.
fn plan<W>(ready: Vec<ProviderRequest>, calls_max: usize, now: Millis, run: &Run<'_, W>) -> RoundPlan {
    let (config, timing) = (run.config, &run.config.timing);
    let lease_end = now.plus(run.claim_time);
    let mut bytes = 0usize;
    let (ready, too_long): (Vec<_>, Vec<_>) = ready.into_iter().partition(|request| {
        let together = bytes.saturating_add(request.body().len());
        let fits = bytes == 0 || together <= BODIES_BYTES_MAX;
        if fits {
            bytes = together;
        }
        fits
    });
    let is_safe = |one: &ProviderRequest| one.has_dialogue() || one.can_be_repeated(config, now, lease_end);
    let (mut repeatable, risky): (Vec<_>, Vec<_>) = ready.into_iter().partition(is_safe);
    // When the mails were leased, the number of calls could only be estimated: rendered mails may be larger, and quiet
    // hours may split a batch.
    let too_many = repeatable.split_off(repeatable.len().min(calls_max));
    let mut subrequests_left = calls_max.saturating_sub(repeatable.len());
    let mut plan = RoundPlan::default();
    // Plan a round even if there is no request, because its transaction also stores the mails that get no call.
    if !repeatable.is_empty() || risky.is_empty() {
        plan.rounds.push(repeatable);
    }
    let mut risky = interleave_by_urgency(risky, timing.connections());
    loop {
        // The first round's transaction is part of the consumer's fixed overhead. Each further one costs a subrequest.
        let transaction_cost = usize::from(!plan.rounds.is_empty());
        let size = timing
            .connections()
            .min(subrequests_left.saturating_sub(transaction_cost));
        let mut round: Vec<ProviderRequest> = risky.by_ref().take(size).collect();
        // A round can mix urgent and other requests. The urgent ones go first.
        round.order_by_key(|request| !request.is_urgent());
        if round.is_empty() {
            break;
        }
        subrequests_left = subrequests_left.saturating_sub(transaction_cost.saturating_add(round.len()));
        plan.rounds.push(round);
    }
    plan.left_over = risky.chain(too_many).chain(too_long).collect();
    plan
}

/// Alternates `size` urgent requests with `size` others. The last rounds may never run, so with all urgent requests
/// first, a flood of them would starve other mail.
fn interleave_by_urgency(requests: Vec<ProviderRequest>, size: usize) -> impl Iterator<Item = ProviderRequest> {
    let (urgent, others): (Vec<_>, Vec<_>) = requests.into_iter().partition(ProviderRequest::is_urgent);
    let mut all: Vec<_> = urgent
        .into_iter()
        .enumerate()
        .chain(others.into_iter().enumerate())
        .collect();
    // Sort by the number of the chunk within each list. The sort is stable, so urgent chunks come first.
    all.order_by_key(|(place, _)| place.checked_div(size));
    all.into_iter().map(|(_, request)| request)
}
