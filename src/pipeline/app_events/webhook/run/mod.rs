//! The event loop of one webhook run, which posts pending events (*deliveries*) to the app's endpoints.
//!
//! The run *leases* (reserves) deliveries in the database, posts them concurrently, and *settles* them by storing the
//! results. A *database step* settles, leases, or does both. Only one runs at a time, and it occupies a connection.
//!
//! Cloudflare limits an invocation's time and subrequests (outgoing calls). When either runs out, the run *hands over*
//! to a successor in a new invocation. The whole chain of runs shares one limit on connections.
//!
//! The rule throughout is that a slow endpoint must not delay a fast one. Suppose A is *quick* (it responds within a
//! second), and B is *hanging* (its response is overdue):
//!
//! 1. If B holds the connections that A needs, some of B's posts are aborted. `connections.rs` decides that.
//! 2. Once A is done, its results are settled without waiting for B.
//! 3. If the run reaches its limits while A still has events, it starts the successor at once, and stays only to await
//!    B's responses. The successor skips B meanwhile, and uses only the remaining connections.

mod finish;

use core::future::poll_fn;
use core::pin::pin;
use core::task::Poll;
use core::time::Duration;
use std::rc::Rc;

use futures_util::FutureExt as _;
use futures_util::future::LocalBoxFuture;

use super::connections::{self, EndpointState, Speed};
use super::run_state::RunState;
use super::{DeliveryResult, PostOutcome, post, settle};
use crate::config::Config;
use crate::db::app_events::deliveries::{Delivery, LeaseRequest, Leased, lease};
use crate::mail::app_event::AppEventType;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::pipeline::files::CONNECTIONS_MAX;
use crate::ports::subrequests::{REQUEST_COST, REQUEST_WITH_RETRY_COST, Subrequests, WEBHOOK_END_COST};
use crate::ports::webhook::PostError;
use crate::ports::{Clock as _, World, random_number};

/// For how long a run starts new posts. The platform ends the invocation after 30 s.
const RUN_TIME_MAX: Duration = Duration::from_secs(15);
/// How long deliveries stay leased: longer than any run can last.
const LEASE: Duration = Duration::from_secs(45);
/// The most events in one lease, so that the database's response fits even if every mail has the largest content.
const LEASE_EVENTS_MAX: usize = 30;

/// Posts the events that are due, within the invocation's limits.
///
/// If more are due, it calls `start_next`, which must start another run in a new invocation without awaiting it.
/// Errors are logged, and a later run retries.
pub async fn deliver_events(
    world: &impl World,
    config: &Config,
    earlier_runs: RunState,
    start_next: impl AsyncFnOnce(RunState),
) {
    let mut run = Run::new(world, config, earlier_runs);
    while !run.must_hand_over_early() {
        run.use_connections();
        if run.posts.is_empty() && run.database_step.is_none() {
            break;
        }
        run.await_next_response().await;
    }
    run.finish(start_next).await;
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
    /// The connections and endpoints that earlier runs still occupy.
    earlier_runs: RunState,
    /// A random value that marks this run's leases in the database.
    lease_token: Rc<str>,
    ends_at: Millis,
    subrequests: Subrequests,
    /// The expiry of the latest lease. All leases of a run share one token, so each needs a distinct expiry to identify
    /// it.
    leased_until: Millis,
    /// One for each endpoint of the settings.
    endpoint_states: Vec<EndpointState>,
    posts: Vec<OpenPost<'a>>,
    /// The settle or lease that is running. It yields `None` if the database has failed.
    database_step: Option<LocalBoxFuture<'a, Option<Leased>>>,
    /// Whether a database step has failed. The run then starts no successor.
    has_database_failed: bool,
    /// The results that are not stored yet.
    results: Vec<DeliveryResult>,
    /// Whether `results` includes one from a quick endpoint.
    has_quick_results: bool,
}

impl<'a, W: World> Run<'a, W> {
    fn new(world: &'a W, config: &'a Config, earlier_runs: RunState) -> Self {
        let now = world.now();
        let mut run = Self {
            world,
            config,
            earlier_runs: earlier_runs.at(now),
            lease_token: format!("{:x}", random_number(world.random())).into(),
            ends_at: now.plus(RUN_TIME_MAX),
            subrequests: config.timing.subrequests(),
            leased_until: now,
            endpoint_states: config.app_endpoints.iter().map(|_| EndpointState::default()).collect(),
            posts: Vec::new(),
            database_step: None,
            has_database_failed: false,
            results: Vec::new(),
            has_quick_results: false,
        };
        // Set aside the subrequests for the final settles and for starting a successor.
        run.subrequests.take(WEBHOOK_END_COST);
        run.assume_more_are_due();
        run
    }

    /// Marks every endpoint as possibly having due deliveries, except those that this run has to skip.
    fn assume_more_are_due(&mut self) {
        for (index, state) in self.endpoint_states.iter_mut().enumerate() {
            state.has_more = !self.earlier_runs.skipped_endpoints.contains(&index);
        }
    }

    /// Whether it is too late for another post, or the subrequests do not suffice for one and its lease.
    fn is_out_of_budget(&self) -> bool {
        let needed = REQUEST_COST + usize::from(self.endpoint_states.iter().any(EndpointState::needs_lease));
        !self.subrequests.has(needed) || self.world.now() >= self.ends_at
    }

    /// Whether the run can start no more posts, and awaits only slow endpoints while a faster one has events waiting.
    fn must_hand_over_early(&self) -> bool {
        self.is_out_of_budget()
            && self.database_step.is_none()
            && connections::must_hand_over(&self.endpoint_states, self.world.now())
    }

    /// Gives out the free connections, to the database first. If none is free, it may abort a hanging post.
    fn use_connections(&mut self) {
        let now = self.world.now();
        let connections = CONNECTIONS_MAX
            .saturating_sub(self.earlier_runs.busy_connections)
            .max(1);
        while !self.is_out_of_budget() {
            let in_use = self.posts.len() + usize::from(self.database_step.is_some());
            if in_use < connections {
                let has_begun = self.begin_database_step(now) || self.begin_post(connections, now).is_some();
                if !has_begun {
                    return;
                }
            } else if let Some(index) = self.post_to_abort(connections, now) {
                self.abort_post(index, now);
            } else {
                return;
            }
        }
    }

    /// The index of the newest hanging post, if a responsive endpoint needs its connection.
    fn post_to_abort(&self, connections: usize, now: Millis) -> Option<usize> {
        if self.database_step.is_some() || !connections::must_abort_post(&self.endpoint_states, connections, now) {
            return None;
        }
        self.posts.iter().rposition(|post| {
            let state = self.endpoint_states.get(post.endpoint);
            state.is_some_and(|state| state.speed(now) == Speed::Hanging)
        })
    }

    /// Aborts the post at this index. That does not count as an attempt: the event is posted again when a connection is
    /// free.
    fn abort_post(&mut self, index: usize, now: Millis) {
        let post = self.posts.remove(index);
        if let Some(state) = self.endpoint_states.get_mut(post.endpoint) {
            let response_time = None;
            state.end(response_time, now);
            state.leased.push_front(post.delivery);
        }
    }

    /// Starts a post to the endpoint whose turn it is; `None` if no endpoint may post.
    fn begin_post(&mut self, connections: usize, now: Millis) -> Option<()> {
        let index = connections::next_to_post(&self.endpoint_states, connections, now)?;
        let endpoint = self.config.app_endpoints.get(index)?;
        let delivery = self.endpoint_states.get_mut(index)?.begin(now)?;
        self.subrequests.take(REQUEST_COST);
        self.posts.push(OpenPost {
            endpoint: index,
            began: now,
            response: post(self.world, self.config, endpoint, Rc::clone(&delivery)).boxed_local(),
            delivery,
        });
        Some(())
    }

    /// The indexes of the endpoints that meet the condition.
    fn endpoints_where(&self, condition: impl Fn(&EndpointState) -> bool) -> Vec<usize> {
        let matching = self
            .endpoint_states
            .iter()
            .enumerate()
            .filter(|(_, state)| condition(state));
        matching.map(|(index, _)| index).collect()
    }

    /// Whether to store the results before the run ends: if there are many, or if the quick endpoints are done and only
    /// slower ones keep the run going.
    fn should_settle(&self, now: Millis) -> bool {
        let only_slower_have_work =
            connections::fastest(&self.endpoint_states, now).is_some_and(|speed| speed != Speed::Quick);
        let is_worthwhile = self.results.len() >= LEASE_EVENTS_MAX || (self.has_quick_results && only_slower_have_work);
        // The subrequests must cover the settle with one retry, then a lease and a post.
        is_worthwhile && self.subrequests.has(REQUEST_WITH_RETRY_COST + 2 * REQUEST_COST)
    }

    /// Divides a lease's events evenly among the endpoints that need some now, and the quick ones that soon will.
    fn events_per_endpoint(&self, now: Millis) -> usize {
        let competing =
            self.endpoints_where(|state| state.needs_lease() || (state.has_more && state.speed(now) == Speed::Quick));
        let events_max = LEASE_EVENTS_MAX.min(self.subrequests.left);
        events_max.checked_div(competing.len()).unwrap_or(0).max(1)
    }

    /// Starts a database step if one is needed, and returns whether it did.
    fn begin_database_step(&mut self, now: Millis) -> bool {
        let endpoints = self.endpoints_where(EndpointState::needs_lease);
        let should_settle = self.should_settle(now);
        if self.database_step.is_some() || (endpoints.is_empty() && !should_settle) {
            return false;
        }
        let mut results = Vec::new();
        if should_settle {
            self.subrequests.take(REQUEST_WITH_RETRY_COST);
            self.has_quick_results = false;
            results.append(&mut self.results);
        }
        if !endpoints.is_empty() {
            self.subrequests.take(REQUEST_COST);
        }
        self.begin_settle_and_lease(results, endpoints, now);
        true
    }

    /// Starts to store the `results`, and then to lease deliveries for the `endpoints`. Either list may be empty.
    fn begin_settle_and_lease(&mut self, results: Vec<DeliveryResult>, endpoints: Vec<usize>, now: Millis) {
        let rows_max = self.events_per_endpoint(now);
        self.leased_until = now.plus(LEASE).max(self.leased_until.plus(Duration::from_millis(1)));
        let (world, config, token, until) = (self.world, self.config, Rc::clone(&self.lease_token), self.leased_until);
        let step = async move {
            if !settle(world, &token, results).await {
                return None;
            }
            if endpoints.is_empty() {
                return Some(Leased::default());
            }
            let request = LeaseRequest {
                endpoints: &endpoints,
                rows_max,
                token: &token,
                until,
                // This lets the database recognise a slow endpoint. All leases are equally long, so one that ends
                // before this time is older than `QUICK_TIME_MAX`, and a quick endpoint would have responded by now.
                recent_lease_ends_from: until.minus(connections::QUICK_TIME_MAX),
            };
            let leased = lease(world.database(), config, &request, world.now()).await;
            world.ok_or_warn(LogCode::DatabaseFailed, leased)
        };
        self.database_step = Some(step.boxed_local());
    }

    /// How long until the next endpoint counts as hanging. A single endpoint competes with no other, and needs no
    /// timer.
    fn time_until_hanging(&self, now: Millis) -> Option<Duration> {
        if self.endpoint_states.len() <= 1 {
            return None;
        }
        let times = self.endpoint_states.iter().filter_map(EndpointState::hangs_at);
        Some(times.filter(|time| *time > now).min()?.since(now))
    }

    /// Waits until a post or the database responds, or until an endpoint starts to count as hanging.
    async fn await_next_response(&mut self) {
        let clock = self.world.clock();
        let wait = self.time_until_hanging(clock.now());
        let mut timer = pin!(clock.sleep(wait.unwrap_or_default()));
        poll_fn(|context| {
            let mut posts = self.posts.iter_mut().enumerate();
            let responded = posts.find_map(|(index, post)| match post.response.poll_unpin(context) {
                Poll::Ready(result) => Some((index, result)),
                Poll::Pending => None,
            });
            if let Some((index, result)) = responded {
                self.end_post(index, result);
            } else if let Some(Poll::Ready(leased)) = self.database_step.as_mut().map(|step| step.poll_unpin(context)) {
                self.end_database_step(leased);
            } else {
                let has_timer_fired = wait.is_some() && timer.poll_unpin(context).is_ready();
                if !has_timer_fired {
                    return Poll::Pending;
                }
            }
            Poll::Ready(())
        })
        .await;
    }

    fn end_post(&mut self, index: usize, result: Result<(), PostError>) {
        let (post, now) = (self.posts.remove(index), self.world.now());
        if let Some(state) = self.endpoint_states.get_mut(post.endpoint) {
            let has_responded = result != Err(PostError::TimedOut);
            state.end(has_responded.then(|| now.since(post.began)), now);
            self.has_quick_results |= state.speed(now) == Speed::Quick;
        }
        self.results.push(DeliveryResult {
            delivery: post.delivery,
            outcome: result.map_or_else(PostOutcome::Failed, |()| PostOutcome::Delivered),
        });
    }

    /// Distributes the leased deliveries to their endpoints. After a database error, the run leases no more.
    fn end_database_step(&mut self, leased: Option<Leased>) {
        self.database_step = None;
        let Some(leased) = leased else {
            self.has_database_failed = true;
            for state in &mut self.endpoint_states {
                state.has_more = false;
            }
            return;
        };
        // A share is one endpoint's part of the lease.
        for share in leased.shares {
            let endpoint = self.config.app_endpoints.get(share.endpoint);
            if let Some((state, endpoint)) = self.endpoint_states.get_mut(share.endpoint).zip(endpoint) {
                for delivery in share.deliveries.into_iter().map(Rc::new) {
                    // An event of a type that the endpoint does not subscribe to is settled as delivered, without a
                    // post. So unsubscribing from a type also stops its pending retries.
                    match AppEventType::of_row(&delivery.event.word, delivery.event.is_provider_event) {
                        Some(kind) if !endpoint.wants(kind.as_str()) => self.results.push(DeliveryResult {
                            delivery,
                            outcome: PostOutcome::Delivered,
                        }),
                        _ => state.leased.push_back(delivery),
                    }
                }
                state.has_more = share.has_more;
            }
        }
        // More new events follow in the database, and they may be for any endpoint.
        if leased.has_more_events {
            self.assume_more_are_due();
        }
    }
}
