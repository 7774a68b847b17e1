//! In how many steps the attempts of a batch are opened.

use super::request::ProviderRequest;
use crate::config::Config;
use crate::mail::time::Millis;
use crate::mail::time::window::Repetition;

/// What is called in which order, and what this invocation has no requests left for.
#[derive(Debug, Default)]
pub(super) struct RoundPlan {
    pub(super) rounds: Vec<Vec<ProviderRequest>>,
    pub(super) left_over: Vec<ProviderRequest>,
}

/// All at once; but where a death would leave attempts open that there is hardly any time to repeat, as many as are called at
/// once. Each wave after the first costs a request, which is taken from those of the calls.
pub(super) fn plan(ready: Vec<ProviderRequest>, calls_max: usize, now: Millis, config: &Config) -> RoundPlan {
    let timing = &config.timing;
    let lease_end = now.plus(timing.lease);
    let (mut repeatable, risky): (Vec<ProviderRequest>, Vec<ProviderRequest>) =
        ready.into_iter().partition(|request| {
            let key_first_seen_at = request.key_first_seen_at().unwrap_or(now);
            let window = config.providers.window(request.provider);
            matches!(window.judge(key_first_seen_at, lease_end), Repetition::OpenUntil(_))
        });
    // A claim counts the calls of lists that are still to be put together; letters may turn out longer than it knew, and
    // recipients may sleep at different times.
    let too_many = repeatable.split_off(repeatable.len().min(calls_max));
    let mut requests_left = calls_max.saturating_sub(repeatable.len());
    let mut plan = RoundPlan::default();
    if !repeatable.is_empty() || risky.is_empty() {
        plan.rounds.push(repeatable);
    }
    let mut risky = risky.into_iter();
    loop {
        let own_request = usize::from(!plan.rounds.is_empty());
        let size = timing.connections().min(requests_left.saturating_sub(own_request));
        let round: Vec<ProviderRequest> = risky.by_ref().take(size).collect();
        if round.is_empty() {
            break;
        }
        requests_left = requests_left.saturating_sub(own_request.saturating_add(round.len()));
        plan.rounds.push(round);
    }
    plan.left_over = risky.chain(too_many).collect();
    plan
}
