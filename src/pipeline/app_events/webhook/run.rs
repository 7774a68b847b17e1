//! The event loop of one webhook run, which posts pending events (*deliveries*) to the app's endpoints.
//!
//! The run leases (reserves) deliveries in the database, posts them concurrently, and *settles* them by storing the
//! results. Cloudflare limits an invocation's time, subrequests and connections. When time or subrequests run out, the
//! run *hands over* to a successor in a new invocation. The whole chain of runs shares one connection limit.
//!
//! `connections.rs` decides which endpoint gets each connection. An endpoint is *quick* if it responds within a second,
//! *slow* if it takes longer, and *hanging* while its response is overdue.

use core::future::poll_fn;
use core::pin::pin;
use core::task::Poll;
use core::time::Duration;
use std::rc::Rc;

use futures_util::FutureExt as _;
use futures_util::future::{LocalBoxFuture, join};

use super::connections::{self, EndpointState, Speed};
use super::run_state::RunState;
use super::{DeliveryResult, POST_TIME_MAX, lease, post, settle};
use crate::config::Config;
use crate::db::app_events::deliveries::{Delivery, Leased};
use crate::mail::app_event::AppEventType;
use crate::mail::time::Millis;
use crate::pipeline::files::CONNECTIONS_MAX;
use crate::ports::subrequests::{REQUEST, REQUEST_WITH_RETRY, Subrequests, WEBHOOK_END};
use crate::ports::webhook::PostError;
use crate::ports::{Clock as _, World, random_number};

/// For how long a run starts new posts. The platform ends the invocation after 30 s.
const RUN_TIME_MAX: Duration = Duration::from_secs(15);
/// The most successors in one chain of runs, since the platform allows 32 invocations for each request. Any remaining
/// events wait for the run that is scheduled every minute.
const RUNS_MAX: usize = 16;
/// The most connections that earlier runs keep when they start the next.
const KEPT_CONNECTIONS_MAX: usize = CONNECTIONS_MAX / 2;
/// How long deliveries stay leased: longer than any run can last.
const LEASE: Duration = Duration::from_secs(45);
/// The most events in one lease, so that the database's response fits even if every mail has the largest content.
const LEASE_EVENTS_MAX: usize = 30;

/// Posts the events that are due, within the invocation's limits.
///
/// If more are due, it calls `start_next`, which must start another run in a new invocation without awaiting it.
/// `before` is the state from the previous run. Errors are logged, and a later run retries.
pub async fn deliver_events<W: World>(
    world: &W,
    config: &Config,
    before: RunState,
    start_next: impl AsyncFnOnce(RunState),
) {
    let clock = world.clock();
    let mut run = Run::new(world, config, before);
    // Post until nothing is left. Once the limits are reached, stop early if only slow endpoints are being awaited
    // while a faster one has events for the successor.
    while !run.is_out_of_budget() || run.database.is_some() || !connections::must_hand_over(&run.states, clock.now()) {
        run.use_connections();
        if run.posts.is_empty() && run.database.is_none() {
            break;
        }
        run.await_next_response().await;
    }
    let (has_more, mut next) = (
        run.states.iter().any(EndpointState::has_unposted_events),
        run.hand_over(),
    );
    // The result `None` marks a delivery that was leased but not posted.
    let not_tried = run.states.iter_mut().flat_map(|state| state.leased.drain(..));
    run.results.extend(not_tried.map(|delivery| (delivery, None)));
    let (token, results, has_failed) = (run.token.clone(), core::mem::take(&mut run.results), run.has_failed);
    // This runs while the last responses are awaited. Settling first frees the unposted deliveries for the successor.
    let hand_over = async {
        let is_settled = settle(world, &token, results).await;
        if is_settled && !has_failed && next.runs_before <= RUNS_MAX && (has_more || !next.slow.is_empty()) {
            if !has_more {
                // Only the endpoints in `next.slow` may have more events. The successor would skip them until
                // `next.until`, when their open posts have ended. So wait until then, and clear that restriction.
                clock.sleep(Millis::new(next.until).since(clock.now())).await;
                next.until = 0;
            }
            start_next(next).await;
        }
    };
    let last_responses = async {
        while !run.posts.is_empty() {
            run.await_next_response().await;
        }
    };
    join(hand_over, last_responses).await;
    // Store the results that arrived during the handover.
    settle(world, &token, run.results).await;
}

/// A post that awaits its response. Dropping the value aborts the post.
struct OpenPost<'a> {
    endpoint: usize,
    delivery: Rc<Delivery>,
    began: Millis,
    response: LocalBoxFuture<'a, Result<(), PostError>>,
}

struct Run<'a, W> {
    world: &'a W,
    config: &'a Config,
    /// The state from earlier runs: how many connections their open posts occupy, until when, and which endpoints to
    /// skip meanwhile (`slow`).
    before: RunState,
    /// A random value that marks this run's leases in the database.
    token: Rc<str>,
    ends_at: Millis,
    subrequests: Subrequests,
    /// The expiry of the latest lease. All leases of a run share one token, so each needs a distinct expiry to identify
    /// it.
    leased_until: Millis,
    /// One for each endpoint of the settings.
    states: Vec<EndpointState>,
    posts: Vec<OpenPost<'a>>,
    /// The settle or lease that is running; it gives `None` if it fails.
    database: Option<LocalBoxFuture<'a, Option<Leased>>>,
    /// Whether a database step has failed. The run then starts no successor.
    has_failed: bool,
    /// The results that are not stored yet.
    results: Vec<DeliveryResult>,
    /// Whether `results` includes one from a quick endpoint.
    has_quick_results: bool,
}

impl<'a, W: World> Run<'a, W> {
    fn new(world: &'a W, config: &'a Config, before: RunState) -> Self {
        let now = world.clock().now();
        let mut run = Self {
            world,
            config,
            before: before.at(now),
            token: format!("{:x}", random_number(world.random())).into(),
            ends_at: now.plus(RUN_TIME_MAX),
            subrequests: config.timing.subrequests(),
            leased_until: now,
            states: config.app_endpoints.iter().map(|_| EndpointState::default()).collect(),
            posts: Vec::new(),
            database: None,
            has_failed: false,
            results: Vec::new(),
            has_quick_results: false,
        };
        // Set aside the subrequests for the final settles and for starting a successor.
        run.subrequests.take(WEBHOOK_END);
        run.expect_more();
        run
    }

    /// Marks every endpoint as possibly having due deliveries, except the slow ones that the previous run told us to
    /// skip.
    fn expect_more(&mut self) {
        for (at, state) in self.states.iter_mut().enumerate() {
            state.has_more = !self.before.slow.contains(&at);
        }
    }

    /// Whether it is too late for another post, or the subrequests do not suffice for one and its lease.
    fn is_out_of_budget(&self) -> bool {
        let needed = REQUEST + usize::from(self.states.iter().any(EndpointState::needs_lease));
        !self.subrequests.has(needed) || self.world.clock().now() >= self.ends_at
    }

    /// Gives out the free connections, to the database first.
    fn use_connections(&mut self) {
        let now = self.world.clock().now();
        let connections = CONNECTIONS_MAX.saturating_sub(self.before.connections).max(1);
        while !self.is_out_of_budget() {
            // A running database step occupies a connection too. If none is free, a hanging post may have to be
            // aborted.
            if self.posts.len().saturating_add(self.database.iter().len()) >= connections {
                let hangs = |post: &OpenPost<'_>| {
                    self.states.get(post.endpoint).map(|state| state.speed(now)) == Some(Speed::Hanging)
                };
                let must_abort_post =
                    self.database.is_none() && connections::must_abort_post(&self.states, connections, now);
                let Some(newest) = self.posts.iter().rposition(hangs).filter(|_| must_abort_post) else {
                    return;
                };
                self.abort_post(newest, now);
            } else if !self.begin_database_step(now) && self.begin_post(connections, now).is_none() {
                return;
            }
        }
    }

    /// Aborts the post at this index. That does not count as an attempt: the event is posted again when a connection is
    /// free.
    fn abort_post(&mut self, at: usize, now: Millis) {
        let post = self.posts.remove(at);
        if let Some(state) = self.states.get_mut(post.endpoint) {
            state.end(None, now);
            state.leased.push_front(post.delivery);
        }
    }

    /// Starts a post to the endpoint whose turn it is; `None` if no endpoint may post.
    fn begin_post(&mut self, connections: usize, now: Millis) -> Option<()> {
        let at = connections::next_to_post(&self.states, connections, now)?;
        let endpoint = self.config.app_endpoints.get(at)?;
        let delivery = self.states.get_mut(at)?.begin(now)?;
        self.subrequests.take(REQUEST);
        self.posts.push(OpenPost {
            endpoint: at,
            began: now,
            response: post(self.world, self.config, endpoint, Rc::clone(&delivery)).boxed_local(),
            delivery,
        });
        Some(())
    }

    /// Starts a database step, and returns whether it did. The step leases deliveries for the endpoints that have none
    /// left.
    ///
    /// It first settles the results so far if there are many, or if the quick endpoints are done and only slower ones
    /// keep the run going.
    fn begin_database_step(&mut self, now: Millis) -> bool {
        let states = || self.states.iter().enumerate();
        let endpoints_to_lease: Vec<usize> = states()
            .filter(|(_, state)| state.needs_lease())
            .map(|(at, _)| at)
            .collect();
        // `Speed` is ordered from fastest to slowest, so `>` means that only slower endpoints still have work.
        let are_quick_endpoints_done =
            self.has_quick_results && connections::fastest(&self.states, now) > Some(Speed::Quick);
        // The subrequests must cover the settle with one retry, then a lease and a post.
        let should_settle = (are_quick_endpoints_done || self.results.len() >= LEASE_EVENTS_MAX)
            && self.subrequests.has(REQUEST_WITH_RETRY + 2 * REQUEST);
        if self.database.is_some() || (endpoints_to_lease.is_empty() && !should_settle) {
            return false;
        }
        self.subrequests
            .take(usize::from(!endpoints_to_lease.is_empty()) + usize::from(should_settle) * REQUEST_WITH_RETRY);
        // Divide the events evenly among the endpoints that need a lease now, and the quick ones that soon will.
        let competing_endpoints =
            states().filter(|(_, state)| state.needs_lease() || (state.has_more && state.speed(now) == Speed::Quick));
        let events_max = LEASE_EVENTS_MAX.min(self.subrequests.left);
        let rows_max = events_max.checked_div(competing_endpoints.count()).unwrap_or(0).max(1);
        // A lease is identified by its expiry, so it must expire at least 1 ms after the previous one.
        self.leased_until = now.plus(LEASE).max(self.leased_until.plus(Duration::from_millis(1)));
        self.has_quick_results &= !should_settle;
        let results = if should_settle {
            core::mem::take(&mut self.results)
        } else {
            Vec::new()
        };
        let (world, config, token, until) = (self.world, self.config, Rc::clone(&self.token), self.leased_until);
        let step = async move {
            settle(world, &token, results).await.then_some(())?;
            if endpoints_to_lease.is_empty() {
                return Some(Leased::default());
            }
            lease(world, config, &token, until, &endpoints_to_lease, rows_max).await
        };
        self.database = Some(step.boxed_local());
        true
    }

    /// Waits until a post or the database responds, or until an endpoint starts to count as hanging.
    async fn await_next_response(&mut self) {
        let clock = self.world.clock();
        let now = clock.now();
        let hangs_at = self
            .states
            .iter()
            .filter_map(EndpointState::hangs_at)
            .filter(|at| *at > now)
            .min();
        // A single endpoint competes with no other, so it needs no timer.
        let wait = hangs_at.filter(|_| self.states.len() > 1).map(|at| at.since(now));
        let mut timer = pin!(clock.sleep(wait.unwrap_or_default()));
        poll_fn(|context| {
            let mut posts = self.posts.iter_mut().enumerate();
            let responded = posts.find_map(|(at, post)| match post.response.poll_unpin(context) {
                Poll::Ready(result) => Some((at, result)),
                Poll::Pending => None,
            });
            if let Some((at, result)) = responded {
                self.end_post(at, result);
            } else if let Some(Poll::Ready(leased)) = self.database.as_mut().map(|step| step.poll_unpin(context)) {
                self.end_database(leased);
            } else if wait.is_none() || timer.poll_unpin(context).is_pending() {
                return Poll::Pending;
            }
            Poll::Ready(())
        })
        .await;
    }

    fn end_post(&mut self, at: usize, result: Result<(), PostError>) {
        let (post, now) = (self.posts.remove(at), self.world.clock().now());
        if let Some(state) = self.states.get_mut(post.endpoint) {
            state.end((result != Err(PostError::TimedOut)).then(|| now.since(post.began)), now);
            self.has_quick_results |= state.speed(now) == Speed::Quick;
        }
        self.results.push((post.delivery, Some(result)));
    }

    /// Distributes the leased deliveries to their endpoints. After a database error (`None`), the run leases no more.
    fn end_database(&mut self, leased: Option<Leased>) {
        self.database = None;
        let Some(leased) = leased else {
            self.has_failed = true;
            return self.states.iter_mut().for_each(|state| state.has_more = false);
        };
        for share in leased.shares {
            let endpoint = self.config.app_endpoints.get(share.endpoint);
            if let Some((state, endpoint)) = self.states.get_mut(share.endpoint).zip(endpoint) {
                for delivery in share.deliveries.into_iter().map(Rc::new) {
                    // An event of a type that the endpoint does not subscribe to is settled as delivered, without a
                    // post. So unsubscribing from a type also stops its pending retries.
                    match AppEventType::of(&delivery.event.word, delivery.event.is_provider_event) {
                        Some(kind) if !endpoint.wants(kind.as_str()) => self.results.push((delivery, Some(Ok(())))),
                        _ => state.leased.push_back(delivery),
                    }
                }
                state.has_more = share.has_more;
            }
        }
        // More new events follow in the database, and they may be for any endpoint.
        if leased.has_more_events {
            self.expect_more();
        }
    }

    /// Returns the state for the next run, and aborts enough open posts to leave it half of the connections.
    ///
    /// Until the remaining posts have ended, the next run skips their endpoints and all hanging ones.
    fn hand_over(&mut self) -> RunState {
        let now = self.world.clock().now();
        let mut next = self.before.clone();
        next.runs_before = next.runs_before.saturating_add(1);
        if let Some(newest) = self.posts.last() {
            // Forget the posts of earlier runs if they have ended by now.
            next = next.at(now);
            next.until = next.until.max(newest.began.plus(POST_TIME_MAX).get());
            let states = self.states.iter().enumerate();
            let slow = states.filter(|(_, state)| state.open_posts > 0 || state.speed(now) == Speed::Hanging);
            next.slow.extend(slow.map(|(at, _)| at));
            let posts_to_keep = KEPT_CONNECTIONS_MAX.saturating_sub(next.connections);
            while self.posts.len() > posts_to_keep {
                self.abort_post(posts_to_keep, now);
            }
            next.connections = next.connections.saturating_add(self.posts.len());
        }
        next
    }
}
