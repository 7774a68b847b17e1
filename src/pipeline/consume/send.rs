//! Sends the mails that the queue consumer has claimed. A *request* holds one mail or a batch, and a *call* sends it to
//! the provider. The Worker can crash at any moment, so every attempt is recorded before its call. The steps are:
//!
//! 1. *Claim*: the caller has done that, and passes it as a `Lease`. A `DeferredClaim` is instead made with step 2.
//! 2. *Open*: record the attempts, and reserve for each call a start time within the rate limits (a slot).
//! 3. Call the provider.
//! 4. *Settle*: store the results.
//!
//! Steps 2 and 3 are repeated for one group of requests (a round) after another. If the first round reveals a wrong API
//! key, for example, the later rounds' mails are *released*: rescheduled without counting an attempt.
//!
//! After such a fault, the circuit breaker pauses sending. A *probe* is a call that tests whether a pause can end.

use super::batch_requests::merge_into_batches;
use super::breaker::Breaker;
use super::daily_limit::DailyQuota;
use super::files::load_files;
use super::hold::hold;
use super::render::route_and_render;
use super::request::group_by_request;
use super::round_runner::RoundRunner;
use super::run::{ClaimKind, Lease, Run};
use super::send_or_wait::{Withheld, check_backlog, check_may_send};
use super::slots::RateLimits;
use crate::db::consume::claim::Claimed;
use crate::mail::providers::pause_scope;
use crate::ports::World;
use crate::ports::memory::holding;

impl<W: World> Run<'_, W> {
    /// Sends the claimed mails in at most `calls_max` calls, and stores each result. Returns an upper bound on the
    /// calls made.
    pub(super) async fn send(&mut self, mut claimed: Claimed<'_>, lease: &Lease, calls_max: usize) -> usize {
        let (world, config) = (self.world, self.config);
        let subrequests_before = self.subrequests.left;
        let has_checked = self.check_for_claimed(&mut claimed).await;
        let checks_cost = subrequests_before - self.subrequests.left;
        let calls_max = calls_max.saturating_sub(checks_cost).max(1);
        let now = world.now();
        self.waking.note_claim(&claimed, now);
        let requests = group_by_request(&mut claimed, world, config);
        let conditions = &claimed.conditions;
        let mut breaker = Breaker::new(config, conditions, claimed.streaks);
        breaker.has_checked = has_checked;
        let mut daily_quota = DailyQuota::new(claimed.allowances);
        // Each request becomes `ready` for a call, or is withheld, and then its mails' new states go into `changes`.
        let (mut ready, mut changes) = (Vec::new(), Vec::new());
        for mut request in requests {
            let prepared = check_may_send(&request, conditions, world, config)
                .and_then(|()| check_backlog(&request, &claimed.quotas, &breaker, now))
                .and_then(|()| daily_quota.assign_positions(&mut request, now))
                .and_then(|()| route_and_render(&mut request, &breaker, config, now).map_err(Withheld::All));
            if let Err(withheld) = prepared {
                let withheld = withheld.into_changes(&request, world, config);
                changes.extend(hold(withheld, &request, &mut breaker, world, config));
            } else if let Some(first) = request.mails.first() {
                breaker.register_call(&first.mail, request.provider);
                daily_quota.charge(&request);
                ready.push(request);
            }
        }
        // A mail that is suspected of crashing the Worker is claimed in isolation, and joins no batch.
        if lease.kind != ClaimKind::Isolated {
            ready = merge_into_batches(ready, world, config, now);
        }
        // The attachments' memory stays reserved until the calls have ended.
        let memory_reservation = load_files(world, config, &mut ready, &mut changes).await;
        if ready.is_empty() && changes.is_empty() {
            return 0;
        }
        let calls = ready.len().min(calls_max);
        // Probes of a paused provider go last, because they may hang until their timeout and would delay other mails.
        let (probes, others): (Vec<_>, Vec<_>) = ready
            .into_iter()
            .partition(|request| request.probed_scopes(&breaker).contains(&pause_scope(request.provider)));
        let mut runner = RoundRunner::new(self, lease, breaker, RateLimits(claimed.free_at), changes, calls_max);
        holding(
            memory_reservation.as_ref(),
            world.clock(),
            runner.run_all(others, probes),
        )
        .await;
        drop(memory_reservation);
        let RoundRunner { breaker, changes, .. } = runner;
        if self.deferred_claim.is_some() {
            // Without a claim there is nothing to settle.
            return 0;
        }
        self.waking.has_probed |= breaker.has_probed();
        self.waking.has_paused |= breaker.has_paused();
        // Step 4. If the database refuses the changes, they are stored in halves, to isolate the faulty one.
        self.settle_halving(lease, changes, breaker.pause_changes).await;
        calls
    }
}
