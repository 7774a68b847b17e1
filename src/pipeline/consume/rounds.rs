//! Splits a queue consumer's provider requests into *rounds*, to limit the harm of a crash. A round is one transaction
//! that records attempts, followed by their calls. After a crash, nobody knows which of those calls were made.
//!
//! A request is *safe* if it can then be retried without sending its mail twice. Otherwise it is *risky*, and its mail
//! would end as `unknown`. All safe requests share the first round. Risky ones follow in rounds no larger than the
//! number of concurrent connections.
//!
//! The plan must fit a `budget` of subrequests, which Cloudflare limits. Each call costs one, and so does each
//! transaction after the first. For example, 10 safe and 9 risky requests, with 6 connections and a budget of 20, give
//! rounds of 10, 6 and 2 calls. One request is left over for a later invocation.

use super::request::ProviderRequest;
use super::run::Run;
use crate::mail::sorting::StableSort;
use crate::mail::time::Millis;

/// The limit on the total size of the request bodies in one call of `plan`, and so in any round. The first request is
/// always allowed.
///
/// A round's transaction stores its bodies, which templates can make far larger than the mails' data. A call to the
/// database (a Durable Object) is limited to 32 MiB, and escaping a body twice can quadruple its size.
const BODIES_BYTES_MAX: usize = 6 * 1024 * 1024;

/// The rounds in order, and the requests that exceed the invocation's subrequests or `BODIES_BYTES_MAX`.
#[derive(Default)]
pub(super) struct RoundPlan {
    pub(super) rounds: Vec<Vec<ProviderRequest>>,
    pub(super) left_over: Vec<ProviderRequest>,
}

/// Plans the rounds for `ordinary`, followed by separate rounds for `probes`: the calls that test a paused provider,
/// and may hang. If the budget is too small for that, they share their rounds.
pub(super) fn plan_with_probes_last<W>(
    ordinary: Vec<ProviderRequest>,
    probes: Vec<ProviderRequest>,
    budget: usize,
    now: Millis,
    run: &Run<'_, W>,
) -> RoundPlan {
    // Subrequests reserved for probes: one transaction and one call.
    const PROBE_BUDGET: usize = 2;
    if ordinary.is_empty() || probes.is_empty() || budget <= PROBE_BUDGET {
        return plan(ordinary.into_iter().chain(probes).collect(), budget, now, run);
    }
    let mut all = plan(ordinary, budget - PROBE_BUDGET, now, run);
    let ordinary_calls: usize = all.rounds.iter().map(Vec::len).sum();
    // Each ordinary round is followed by a transaction: the next round's, or the probes' first. The latter is counted
    // here, because `plan` does not count its first.
    let used = ordinary_calls + all.rounds.len();
    let probe_plan = plan(probes, budget.saturating_sub(used), now, run);
    all.rounds.extend(probe_plan.rounds);
    all.left_over.extend(probe_plan.left_over);
    all
}

/// Puts the safe requests into one round, and the risky ones into small rounds. A request is left over if its body
/// exceeds what remains of `BODIES_BYTES_MAX`, or if the budget runs out. Safe requests get the budget first.
fn plan<W>(ready: Vec<ProviderRequest>, budget: usize, now: Millis, run: &Run<'_, W>) -> RoundPlan {
    let connections = run.config.timing.connections();
    let mut bytes = 0usize;
    let (mut safe, mut risky, mut over_size) = (Vec::new(), Vec::new(), Vec::new());
    for request in ready {
        let bytes_with_request = bytes + request.body().len();
        if bytes > 0 && bytes_with_request > BODIES_BYTES_MAX {
            over_size.push(request);
            continue;
        }
        bytes = bytes_with_request;
        // After a crash, the retry comes once our lease on the mails has ended (`claim_time`). An HTTP request is safe
        // if the provider still knows its idempotency key then. SMTP is safe without a key, because each call records
        // separately when it reaches the step that sends the mail.
        if request.uses_smtp() || request.can_be_repeated(run.config, now, run.claim_time) {
            safe.push(request);
        } else {
            risky.push(request);
        }
    }

    // The mails were leased by an estimate of their calls, so even the safe requests may exceed the budget.
    let over_budget = safe.split_off(safe.len().min(budget));
    let mut subrequests_left = budget - safe.len();
    let mut plan = RoundPlan::default();
    // With no request at all, plan one empty round: its transaction stores the states of the mails that get no call.
    if !safe.is_empty() || risky.is_empty() {
        plan.rounds.push(safe);
    }

    let mut risky = interleave_by_urgency(risky, connections, now);
    loop {
        let transaction_cost = usize::from(!plan.rounds.is_empty());
        let size = connections.min(subrequests_left.saturating_sub(transaction_cost));
        let mut round: Vec<ProviderRequest> = risky.by_ref().take(size).collect();
        // A round can mix urgent and other requests. The urgent ones go first.
        round.order_by_key(|request| !request.is_awaited(now));
        if round.is_empty() {
            break;
        }
        subrequests_left = subrequests_left.saturating_sub(transaction_cost + round.len());
        plan.rounds.push(round);
    }
    plan.left_over = risky.chain(over_budget).chain(over_size).collect();
    plan
}

/// Alternates `size` urgent requests with `size` others. The last rounds may never run, so with all urgent requests
/// first, a flood of them would starve other mail.
fn interleave_by_urgency(
    requests: Vec<ProviderRequest>,
    size: usize,
    now: Millis,
) -> impl Iterator<Item = ProviderRequest> {
    let (urgent, others): (Vec<_>, Vec<_>) = requests.into_iter().partition(|request| request.is_awaited(now));
    let mut all: Vec<_> = urgent
        .into_iter()
        .enumerate()
        .chain(others.into_iter().enumerate())
        .collect();
    // With a size of 2, the places 0, 1, 2, 3 of each list get the keys 0, 0, 1, 1. The sort is stable, so urgent (U)
    // and other (O) requests end up as U0 U1 O0 O1 U2 U3 O2 O3.
    all.order_by_key(|(place, _)| place.checked_div(size));
    all.into_iter().map(|(_, request)| request)
}
