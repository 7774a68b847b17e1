//! Runs the rounds of one claim (`rounds.rs`): it opens attempts and makes their calls, steps 2 and 3 of `send.rs`.

use core::time::Duration;

use super::breaker::{Breaker, wait_under};
use super::calls::{NextCallAt, call_all};
use super::decide::SHORT_WAIT;
use super::health_check::HARMLESS_TEST_TIME;
use super::hold::hold;
use super::next_state::NotCalled;
use super::request::{ClaimedMail, ProviderRequest};
use super::rounds::{NextRound, in_order, next_round, take_over_size};
use super::run::{Lease, Run};
use super::send_or_wait::Withheld;
use super::slots::{PlannedCall, RateLimits};
use crate::db::consume::change::Change;
use crate::db::consume::claim::shared_buckets;
use crate::db::consume::open::{OpenArgs, Opened, open};
use crate::mail::codes::LogCode;
use crate::mail::pause_changes::PauseChanges;
use crate::mail::sorting::StableSort;
use crate::mail::time::Millis;
use crate::mail::time::rate_limit::{BOOKS_AHEAD, LONE_BOOKS_AHEAD};
use crate::mail::wait::Wait;
use crate::ports::database::DatabaseError;
use crate::ports::subrequests::{AFTER_CALLS_COST, REQUEST_COST};
use crate::ports::{Clock as _, World};

/// How long mails wait when the database is too full to send them. The cleanup job runs once in that time.
const FULL_DATABASE_WAIT: Duration = Duration::from_secs(60);
/// The subrequests of a round with one call.
const SMALLEST_ROUND_COST: usize = 2;

/// The state that the rounds share.
pub(super) struct RoundRunner<'a, 'run, 'claim, W> {
    run: &'a mut Run<'run, W>,
    lease: &'claim Lease,
    pub(super) breaker: Breaker<'claim>,
    rate_limit: RateLimits,
    /// The changes that are not stored yet. The next round's transaction writes them, or else the final settle does.
    pub(super) changes: Vec<Change>,
    /// The subrequests that are left for the rounds: one for each call and each transaction.
    budget: usize,
    /// How many SMTP connections earlier rounds have paid for.
    smtp_connections: usize,
    next_call_at: NextCallAt,
}

impl<'a, 'run, 'claim, W: World> RoundRunner<'a, 'run, 'claim, W> {
    pub(super) const fn new(
        run: &'a mut Run<'run, W>,
        lease: &'claim Lease,
        breaker: Breaker<'claim>,
        rate_limit: RateLimits,
        changes: Vec<Change>,
        calls_max: usize,
    ) -> Self {
        Self {
            run,
            lease,
            breaker,
            rate_limit,
            changes,
            // The first transaction is part of the consumer's overhead.
            budget: calls_max + REQUEST_COST,
            smtp_connections: 0,
            next_call_at: NextCallAt::new(),
        }
    }

    /// Runs the rounds for `others`, and then those for `probes`. If the budget is too small for that, they share them.
    pub(super) async fn run_all(&mut self, mut others: Vec<ProviderRequest>, mut probes: Vec<ProviderRequest>) {
        if self.budget < 2 * SMALLEST_ROUND_COST {
            others.append(&mut probes);
        }
        let kept_for_probes = if probes.is_empty() { 0 } else { SMALLEST_ROUND_COST };
        let mut result = Ok(());
        for (mut waiting, kept) in [(others, kept_for_probes), (probes, 0)] {
            self.release_uncalled(take_over_size(&mut waiting));
            waiting = in_order(waiting, self.run.world.now(), self.run);
            if result.is_ok() {
                result = self.run_rounds(&mut waiting, kept).await;
            }
            // The requests that no round reached are released: a claim that nobody settles looks like a crash.
            self.release_uncalled(waiting);
        }
        self.run.has_database_failed |= result.as_ref().is_err_and(|error| !error.is_statement_failure());
        self.run.world.ok_or_warn(LogCode::OpenFailed, result);
    }

    /// Takes requests out of `waiting`, round by round, until only `kept` subrequests are left or a transaction fails.
    async fn run_rounds(&mut self, waiting: &mut Vec<ProviderRequest>, kept: usize) -> Result<(), DatabaseError> {
        while !waiting.is_empty() && self.budget >= kept + SMALLEST_ROUND_COST {
            let now = self.run.world.now();
            let lead = self.time_to_open(waiting);
            let planned = self.plan_slots(core::mem::take(waiting), now, lead);
            let calls_max = self.budget - kept - REQUEST_COST;
            match next_round(&planned, calls_max, (now, self.horizon(now)), self.run) {
                NextRound::Calls(is_chosen) => {
                    let mut round = Vec::new();
                    for (call, is_chosen) in planned.into_iter().zip(is_chosen) {
                        match is_chosen {
                            true => round.push(call),
                            false => waiting.push(call.request),
                        }
                    }
                    // Urgent and other requests take turns from round to round, but within one the urgent go first.
                    if !round.is_sorted_by_key(|call| !call.request.is_awaited(now)) {
                        let mut requests = Vec::from_iter(round.into_iter().map(|call| call.request));
                        requests.order_by_key(|request| !request.is_awaited(now));
                        round = self.plan_slots(requests, now, lead);
                    }
                    if !round.is_empty() {
                        let overtaken = self.run_round(round, now).await?;
                        waiting.splice(..0, overtaken);
                    }
                }
                // A mail may wait only under a claim.
                NextRound::NotBefore(_) if self.run.deferred_claim.is_some() => {}
                NextRound::NotBefore(at) => {
                    waiting.extend(planned.into_iter().map(|call| call.request));
                    self.sleep_until(at.minus(lead), kept).await;
                }
            }
        }
        Ok(())
    }

    /// Waits for the next round. Before a wait of seconds it stores the results so far, which a crash would lose.
    async fn sleep_until(&mut self, at: Millis, kept: usize) {
        let world = self.run.world;
        if at.since(world.now()) > SHORT_WAIT && !self.changes.is_empty() {
            self.budget -= REQUEST_COST;
            let changes = core::mem::take(&mut self.changes);
            let pause_changes = core::mem::take(&mut self.breaker.pause_changes);
            self.run.settle_halving(self.lease, changes, pause_changes).await;
        }
        if self.budget >= kept + SMALLEST_ROUND_COST {
            world.clock().sleep(at.since(world.now())).await;
        }
    }

    /// Steps 2 and 3 for one round. Returns the requests whose slots other Workers have taken, for a later round.
    ///
    /// If the database is too full to record the attempts, the requests are released. After any other database error,
    /// the attempts may have been opened, so the requests stay claimed, without a call.
    async fn run_round(
        &mut self,
        planned: Vec<PlannedCall>,
        now: Millis,
    ) -> Result<Vec<ProviderRequest>, DatabaseError> {
        self.budget -= REQUEST_COST;
        // The transaction counts against Cloudflare's limit on an invocation's subrequests.
        self.run.subrequests.take(REQUEST_COST);
        let probed = Vec::from_iter(
            planned
                .iter()
                .flat_map(|call| call.request.probed_scopes(&self.breaker)),
        );
        let opened = self.open_attempts(&planned, &probed, now).await;
        if matches!(opened, Err(DatabaseError::Full)) {
            // No attempt was opened. Release the mails for a minute, because an expired claim counts as a crash.
            let retry_at = now.plus(FULL_DATABASE_WAIT);
            for call in &planned {
                self.release(&call.request, NotCalled::Waits(Wait::DatabaseFull, retry_at));
            }
        }
        let opened = opened?;
        if self.run.deferred_claim.is_some() && !opened.states.iter().any(|mail| mail.is_ours) {
            return Ok(Vec::new());
        }
        self.run.deferred_claim = None;
        self.run
            .log_and_note_states(&opened.settled, &self.changes, &self.breaker.pause_changes, now);
        self.run.report_lost_claims(&opened.states);
        // The transaction has stored all pending changes. It has also reserved the `probed` pauses, so that no other
        // Worker probes them. The next transaction must free any that our probe has neither ended nor renewed.
        self.changes.clear();
        self.breaker.pause_changes = PauseChanges {
            probed,
            ..Default::default()
        };
        let buckets = opened.buckets.iter();
        self.rate_limit
            .0
            .extend(buckets.map(|bucket| (bucket.name.clone(), bucket.next_free_at)));
        let (granted, overtaken) = self.sort_out(planned, &opened, now);
        self.call_provider(granted).await;
        // An inline send's claim cuts a call's extra time short, so at a slow provider the next round would time out.
        let ended_at = self.run.world.now();
        if ended_at.plus(ended_at.since(now)).plus(self.run.config.timing.skew) > self.lease.expires_at {
            self.budget = 0;
        }
        Ok(overtaken)
    }

    /// The latest slot that a round may book now.
    fn horizon(&self, now: Millis) -> Millis {
        now.plus(if self.lease.kind.is_lone() {
            LONE_BOOKS_AHEAD
        } else {
            BOOKS_AHEAD
        })
    }

    /// The latest time at which a call may start: at most `rate_limit_wait` from now, and early enough to end within
    /// the claim even if clocks differ by `skew`. An attempt that outlasts the claim would count as possibly sent.
    fn latest_slot(&self, now: Millis) -> Millis {
        let timing = &self.run.config.timing;
        let last_call = self
            .lease
            .calls_end_by
            .minus(timing.provider_timeout)
            .minus(timing.skew);
        now.plus(timing.rate_limit_wait).min(last_call)
    }

    /// No call can start until the attempts are recorded, which takes about as long as the claim did. So the slots begin
    /// that much later. Otherwise every call would miss its slot, and the last one would come too close to the next.
    fn time_to_open(&self, requests: &[ProviderRequest]) -> Duration {
        let config = self.run.config;
        let is_rate_limited = |request: &ProviderRequest| config.timing_of(request.provider).call_interval_ms() > 0;
        match requests.iter().any(is_rate_limited) {
            true => self.lease.round_trip.min(config.timing.rate_limit_wait),
            false => Duration::ZERO,
        }
    }

    /// Assigns each request a slot. It releases those that a pause from an earlier round blocks, and those whose slot is
    /// too far ahead for this claim.
    fn plan_slots(&mut self, mut requests: Vec<ProviderRequest>, now: Millis, lead: Duration) -> Vec<PlannedCall> {
        let paused = requests.extract_if(.., |request| request.blocked_by_new_pause(&self.breaker).is_some());
        self.release_uncalled(Vec::from_iter(paused));
        let latest = self.latest_slot(now);
        let mut planned = self.rate_limit.plan(requests, self.run.config, now.plus(lead));
        for late in planned.extract_if(.., |call| call.at > latest) {
            self.release(&late.request, NotCalled::RateLimited(late.at));
        }
        planned
    }

    /// Step 2, in one transaction: stores the pending changes and new request bodies, reserves the slots and opens the
    /// attempts.
    async fn open_attempts(
        &self,
        planned: &[PlannedCall],
        probed_pauses: &[String],
        now: Millis,
    ) -> Result<Opened, DatabaseError> {
        let config = self.run.config;
        let openings: Vec<_> = planned.iter().filter_map(PlannedCall::opening).collect();
        let probes = planned
            .iter()
            .filter(|call| !call.request.probed_scopes(&self.breaker).is_empty());
        // Other Workers must not probe the same pauses until the last of our probes would have timed out.
        let probe_timeouts = probes.map(|call| {
            call.at
                .plus(config.timing.provider_timeout + config.extra_reply_time(call.request.provider))
        });
        let is_harmless = probed_pauses
            .iter()
            .filter_map(|scope| self.breaker.conditions.pause(scope))
            .all(|pause| {
                let providers = &config.providers;
                let risks_fallback = providers.fallback.is_some() && providers.is_for_ambiguous_failure(pause);
                pause.is_for_an_outage() && !providers.leaves_probe_unknown(pause) && !risks_fallback
            });
        let slots = planned.iter().flat_map(|call| &call.reservations);
        let mut buckets_to_read = Vec::new();
        // No round follows that of a deferred claim.
        if self.run.deferred_claim.is_none() && slots.clone().next().is_some() {
            buckets_to_read = shared_buckets(&config.send_settings());
            buckets_to_read.extend(slots.map(|slot| slot.bucket.clone()));
        }
        let args = OpenArgs {
            token: &self.lease.token,
            claim: self.run.deferred_claim.as_ref(),
            now,
            probe_ends: match is_harmless {
                true => now.plus(HARMLESS_TEST_TIME),
                false => probe_timeouts.max().unwrap_or(now).plus(config.timing.skew),
            },
            provider_scope: &config.provider_scope,
            changes: &self.changes,
            pause_changes: &self.breaker.pause_changes,
            calls: &openings,
            daily_limits: &config.daily_limits,
            probed_pauses,
            // A probe has its turn only once, so it takes even a distant slot.
            latest: match probed_pauses.is_empty() {
                true => self.latest_slot(now).min(self.horizon(now)),
                false => self.latest_slot(now),
            },
            is_lone: self.lease.kind.is_lone(),
            domain_ms: config.timing.domain_interval_ms(),
            buckets_to_read: &buckets_to_read,
        };
        open(self.run.world.database(), &args).await
    }

    /// Returns the calls whose attempts were opened, and the requests whose slots have moved beyond the horizon. For the
    /// others, another Worker has taken the probe or the mail, or has begun a pause, so they are released.
    fn sort_out(
        &mut self,
        planned: Vec<PlannedCall>,
        opened: &Opened,
        now: Millis,
    ) -> (Vec<PlannedCall>, Vec<ProviderRequest>) {
        let plans_again =
            planned.iter().any(|call| self.rate_limit.has_moved(call)) && opened.states.iter().all(|mail| mail.is_ours);
        let (mut granted, mut overtaken) = (Vec::new(), Vec::new());
        for call in planned {
            let request = &call.request;
            let first = request.mails.first();
            let probed = first.and_then(|first| self.breaker.probed_by(&first.mail, request.provider).next());
            match granted_slot(opened, request) {
                Some(at) => granted.push(PlannedCall { at, ..call }),
                None if plans_again && probed.is_none() => overtaken.push(call.request),
                // A mail that was to probe stays held. For any other, a new claim reads the actual reason.
                None => {
                    let wait = probed.map_or(Wait::TurnTaken, |pause| wait_under(&pause.scope, pause.is_partial()));
                    self.release(request, NotCalled::Waits(wait, now.plus(SHORT_WAIT)));
                }
            }
        }
        (granted, overtaken)
    }

    /// Step 3: makes the calls in the order of their slots.
    async fn call_provider(&mut self, granted: Vec<PlannedCall>) {
        let Run { world, config, .. } = *self.run;
        let mut calls = Vec::from_iter(granted.iter().map(|call| (&call.request, call.at, call.lane)));
        calls.order_by_key(|(_, planned_at, _)| *planned_at);
        let smtp_calls = calls.iter().filter(|(request, ..)| request.uses_smtp()).count();
        let new_connections = smtp_calls
            .min(config.timing.connections())
            .saturating_sub(self.smtp_connections);
        self.smtp_connections += new_connections;
        self.run.subrequests.take(calls.len() + new_connections);
        let changes = call_all(
            world,
            config,
            self.lease,
            &mut self.breaker,
            &mut self.run.subrequests,
            &mut self.next_call_at,
            calls,
        )
        .await;
        self.changes.extend(changes);
        // Giving way may have used the subrequests that were planned for the last rounds.
        self.budget = (self.budget - granted.len()).min(self.run.subrequests.left_after(AFTER_CALLS_COST));
    }

    /// Releases requests that get no round, either because a new pause blocks them, or because this invocation of the
    /// Worker can make no more calls (`InvocationFull`).
    fn release_uncalled(&mut self, requests: impl IntoIterator<Item = ProviderRequest>) {
        for request in requests {
            self.release(
                &request,
                request
                    .blocked_by_new_pause(&self.breaker)
                    .unwrap_or(NotCalled::InvocationFull),
            );
        }
    }

    /// Ends the claim on a request's mails without a call.
    fn release(&mut self, request: &ProviderRequest, reason: NotCalled) {
        let Run { world, config, .. } = *self.run;
        let changes = Withheld::All(reason).into_changes(request, world, config);
        self.changes
            .extend(hold(changes, request, &mut self.breaker, world, config));
    }
}

/// The slot that the database gave a request; `None` unless the attempts of all its mails were opened.
fn granted_slot(opened: &Opened, request: &ProviderRequest) -> Option<Millis> {
    let attempt_of = |claimed: &ClaimedMail| opened.attempts.iter().find(|attempt| attempt.id == claimed.attempt);
    let attempts: Option<Vec<_>> = request.mails.iter().map(attempt_of).collect();
    attempts?.first().map(|attempt| attempt.planned_at)
}
