//! Steps 2 to 4 for the mails of one claim: decide, render, open attempts, call the provider, settle.

use core::time::Duration;
use std::collections::BTreeMap;

use super::batch_requests::merge_into_batches;
use super::calls::{CallResults, call_all};
use super::fallback::Router;
use super::files::load_files;
use super::next_state::{NotCalled, behind_a_probe, not_called};
use super::render::render_all;
use super::request::{ProviderRequest, group_by_request};
use super::rounds::{self, RoundPlan};
use super::run::{Claim, ClaimKind, Run};
use super::send_or_wait::{is_probe, select_requests};
use super::slots::{Pace, Slot};
use crate::db::consume::change::Change;
use crate::db::consume::claim::Claimed;
use crate::db::consume::open::{OpenRequest, Opened, Take, open};
use crate::db::consume::providers::ProviderState;
use crate::mail::codes::LogCode;
use crate::mail::order::Order;
use crate::mail::time::Millis;
use crate::mail::time::pace::Lane;
use crate::ports::database::DatabaseError;
use crate::ports::memory::holding;
use crate::ports::subrequests::REQUEST;
use crate::ports::{Clock as _, Log as _, World, random_number};

impl<W: World> Run<'_, W> {
    /// Sends the claimed mails in at most `calls_max` calls, and writes what became of each. Returns how many calls it may have made.
    pub(super) async fn send(&mut self, claimed: Claimed<'_>, claim: &Claim, calls_max: usize) -> usize {
        let (world, config) = (self.world, self.config);
        let now = world.clock().now();
        let requests = group_by_request(
            claimed.mails,
            claimed.letters,
            claimed.requests,
            config,
            now,
            world.random(),
        );
        let mut selected = select_requests(requests, &claimed.surroundings, world, config, now);
        let is_alone = selected.requests.len() == 1;
        let mut router = Router::new(&config.providers, &claimed.surroundings.pauses, is_alone, now);
        let mut ready = render_all(
            selected.requests,
            &mut selected.changes,
            &mut router,
            &claimed.surroundings,
            config,
            now,
        );
        if claim.kind != ClaimKind::Isolated {
            ready = merge_into_batches(ready, world, config, now);
        }
        let share = load_files(world, config, &mut ready, &mut selected.changes).await;
        if ready.is_empty() && selected.changes.is_empty() {
            return 0;
        }
        let calls = ready.len().min(calls_max);
        // Calls to a paused provider may hang until their timeout, so no other mail waits behind them.
        let (last, first): (Vec<_>, Vec<_>) = ready
            .into_iter()
            .partition(|request| router.is_paused(request.provider));
        let plan = rounds::plan_in_turn(first, last, calls_max, now, self);
        let dispatch = Dispatch {
            run: self,
            claim,
            probed_pauses: &selected.probed_pauses,
            probed_providers: router.probed,
            pace: Pace(claimed.free_at),
            unwritten: CallResults {
                changes: selected.changes,
                ..CallResults::default()
            },
        };
        let unwritten = holding(share.as_ref(), world.clock(), dispatch.run_rounds(plan)).await;
        drop(share);
        if !unwritten.changes.is_empty() || !unwritten.providers.is_empty() {
            self.settle_halving(claim, unwritten, &selected.probed_pauses).await;
        }
        calls
    }
}

/// The state that the rounds of one claim share.
struct Dispatch<'a, 'run, W> {
    run: &'a mut Run<'run, W>,
    claim: &'a Claim,
    /// The scopes of the pauses that this claim probes.
    probed_pauses: &'a [String],
    /// The providers whose own pause it probes, until the first round has extended that.
    probed_providers: BTreeMap<&'static str, Millis>,
    pace: Pace,
    /// What is decided and not written yet. The next round's transaction writes the changes, or else the settle does.
    unwritten: CallResults,
}

/// A request that got a slot of the pace.
struct PlannedCall<'a> {
    request: &'a ProviderRequest,
    at: Millis,
    lane: Lane,
    /// What the call takes from each bucket of the pace.
    takes: Vec<Take>,
}

impl<W: World> Dispatch<'_, '_, W> {
    /// Runs the rounds until one cannot be opened. Returns what is left for the settle.
    async fn run_rounds(mut self, plan: RoundPlan) -> CallResults {
        let mut rounds = plan.rounds.into_iter();
        for round in rounds.by_ref() {
            if let Err(error) = self.run_round(round).await {
                self.run.world.log().warn(LogCode::OpenFailed, error.code());
                break;
            }
        }
        // The requests that no round reached are released: a claim that nobody settles looks like a crash.
        self.release_uncalled(rounds.flatten().chain(plan.left_over));
        self.unwritten
    }

    /// Steps 2 and 3 for one round.
    async fn run_round(&mut self, round: Vec<ProviderRequest>) -> Result<(), DatabaseError> {
        let is_stopped = |request: &ProviderRequest| self.unwritten.stopped.contains_key(request.provider);
        let (stopped, round): (Vec<_>, Vec<_>) = round.into_iter().partition(is_stopped);
        let are_all_stopped = round.is_empty() && !stopped.is_empty();
        self.release_uncalled(stopped);
        if are_all_stopped {
            return Ok(());
        }
        let now = self.run.world.clock().now();
        let planned = self.plan_slots(&round, now);
        self.run.subrequests.take(REQUEST);
        let opened = self.open_attempts(&planned, now).await?;
        self.run.report_changes(&opened.changed, &self.unwritten.changes, now);
        self.run.report_lost_claims(&opened.standings);
        self.call_provider(&planned, &opened, now).await;
        Ok(())
    }

    /// The last slot that a round may take. Its call must end within the claim, of which earlier rounds have used a part: an attempt
    /// that is open when the claim ends counts as ambiguous, even if it only waits for its slot.
    fn latest_slot(&self, now: Millis) -> Millis {
        let timing = &self.run.config.timing;
        let last_call = self.claim.ends.minus(timing.provider_timeout).minus(timing.skew);
        now.plus(timing.pace_wait).min(last_call)
    }

    /// Gives each request a slot of the pace, and releases those whose slot is too far ahead.
    fn plan_slots<'r>(&mut self, round: &'r [ProviderRequest], now: Millis) -> Vec<PlannedCall<'r>> {
        let config = self.run.config;
        // The first call can only start after the next round trip. If the slots began now, every call would be late, and the
        // last one would come too close to the first call of the next queue batch.
        let is_paced = |request: &ProviderRequest| config.timing_of(request.provider).pace_interval_ms() > 0;
        let lead = if round.iter().any(is_paced) {
            self.claim.took.min(config.timing.pace_wait)
        } else {
            Duration::ZERO
        };
        let slots = self.pace.plan(round, config, now.plus(lead), self.latest_slot(now));
        let mut planned = Vec::new();
        for (request, slot) in round.iter().zip(slots) {
            match slot {
                Slot::At(at, lane, takes) => planned.push(PlannedCall {
                    request,
                    at,
                    lane,
                    takes,
                }),
                Slot::Later(at) => {
                    let changes = self.release(request, NotCalled::Paced(at));
                    self.unwritten.changes.extend(changes);
                }
            }
        }
        planned
    }

    /// Step 2, in one transaction: writes the changes so far, freezes new requests, takes the slots and opens the attempts.
    async fn open_attempts(&mut self, planned: &[PlannedCall<'_>], now: Millis) -> Result<Opened, DatabaseError> {
        let config = self.run.config;
        let openings: Vec<_> = planned
            .iter()
            .filter_map(|call| call.request.opening(call.at, call.lane, &call.takes))
            .collect();
        let overdue_at = |at: Millis| at.plus(config.timing.provider_timeout).plus(config.timing.skew);
        // Others are kept from a provider from the first round on, though its probe may come in the last.
        let mut probed_providers = Vec::new();
        for (provider, ran_out_at) in core::mem::take(&mut self.probed_providers) {
            let call = planned.iter().find(|call| call.request.provider == provider);
            let probe_ends = call.map_or(self.claim.ends, |call| overdue_at(call.at));
            probed_providers.push((provider, probe_ends));
            // An answer replaces this.
            let state = ProviderState::NotProbed { ran_out_at, probe_ends };
            self.unwritten.providers.insert(provider, state);
        }
        let probes = planned.iter().filter(|call| is_probe(call.request, self.probed_pauses));
        let probe_at = probes.map(|call| call.at).max().unwrap_or(now);
        let request = OpenRequest {
            token: &self.claim.token,
            now,
            probe_ends: overdue_at(probe_at),
            provider_scope: &config.provider_scope,
            changes: &self.unwritten.changes,
            openings: &openings,
            probed_pauses: self.probed_pauses,
            probed_providers: &probed_providers,
            latest: self.latest_slot(now),
        };
        open(self.run.world.database(), &request).await
    }

    /// Step 3: makes the calls whose attempts were opened, and releases the other requests. Their changes replace those that
    /// step 2 has written.
    async fn call_provider(&mut self, planned: &[PlannedCall<'_>], opened: &Opened, now: Millis) {
        let (mut calls, mut released) = (Vec::new(), Vec::new());
        for &PlannedCall { request, lane, .. } in planned {
            match granted_slot(opened, request) {
                Some(at) => calls.push((request, at, lane)),
                // Another claim was faster and makes the probe.
                None if is_probe(request, self.probed_pauses) => {
                    released.extend(self.release(request, behind_a_probe(now)));
                }
                // Since the claim, another Worker has taken the slot or begun a pause.
                None => released.extend(self.release(request, NotCalled::Paced(now))),
            }
        }
        // Calls start in the order of their slots, so one that waits long for its family or domain delays no other.
        calls.order_by_key(|(_, planned_at, _)| *planned_at);
        let Run { world, config, .. } = *self.run;
        self.run.subrequests.take(calls.len());
        let results = call_all(world, config, self.claim.ends, self.probed_pauses, calls).await;
        self.unwritten.changes = results.changes.into_iter().chain(released).collect();
        self.unwritten.pause = results.pause.or(self.unwritten.pause.take());
        self.unwritten.providers.extend(results.providers);
        self.unwritten.stopped.extend(results.stopped);
    }

    /// Releases requests whose provider has told us to stop, or for which the invocation has no subrequests left.
    fn release_uncalled(&mut self, requests: impl IntoIterator<Item = ProviderRequest>) {
        for request in requests {
            let stop = self.unwritten.stopped.get(request.provider).copied();
            let changes = self.release(&request, stop.unwrap_or(NotCalled::InvocationFull));
            self.unwritten.changes.extend(changes);
        }
    }

    /// The changes that end the claim on a request's mails without a call.
    fn release(&self, request: &ProviderRequest, reason: NotCalled) -> Vec<Change> {
        let Run { world, config, .. } = *self.run;
        let now = world.clock().now();
        let timing = config.timing_of(request.provider);
        let contexts = request.contexts(now, random_number(world.random()));
        contexts
            .iter()
            .map(|context| not_called(context, reason, &timing))
            .collect()
    }
}

/// The slot that the database gave a request; `None` unless the attempts of all its mails were opened.
fn granted_slot(opened: &Opened, request: &ProviderRequest) -> Option<Millis> {
    let attempt_of = |id: &str| opened.attempts.iter().find(|attempt| attempt.id == id);
    let attempts: Option<Vec<_>> = request
        .mails
        .iter()
        .map(|claimed| attempt_of(&claimed.attempt))
        .collect();
    attempts?.first().map(|attempt| Millis::new(attempt.planned_at))
}
