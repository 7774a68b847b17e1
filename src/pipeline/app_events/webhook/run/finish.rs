//! Ends a webhook run, the invocation that posts events to the app's endpoints, and starts a successor in a new
//! invocation if events may be left.
//!
//! A *delivery* is one event for one endpoint. A run *leases* deliveries from the database, so that no other run posts
//! them, and *settles* them by storing their results, which ends the lease.
//!
//! A post is *open* until its response arrives. A run may still have open posts to slow endpoints while its successor
//! works, and both share one limit on connections. So the successor gets a `RunState` that tells it to leave
//! `busy_connections` unused and to avoid the `skipped_endpoints` until `busy_until`, when those posts must have ended.

use std::rc::Rc;

use futures_util::future::join;

use super::{CONNECTIONS_MAX, DeliveryResult, EndpointState, PostOutcome, Run, RunState, Speed, settle};
use crate::mail::time::Millis;
use crate::pipeline::app_events::webhook::POST_TIME_MAX;
use crate::ports::{Clock as _, World};

/// The most successors in one chain of runs, since the platform allows 32 invocations for each request. Any remaining
/// events wait for the run that is scheduled every minute.
const RUNS_MAX: usize = 16;
/// The most connections that earlier runs keep when they start the next.
const KEPT_CONNECTIONS_MAX: usize = CONNECTIONS_MAX / 2;
/// A time in the past. A run with this `busy_until` skips no endpoint and may use all connections.
const ALREADY_OVER: i64 = 0;

impl<W: World> Run<'_, W> {
    /// Settles all deliveries, and decides on a successor. The first case that applies wins:
    ///
    /// - The database has failed, or the chain has reached `RUNS_MAX`. No successor starts.
    /// - Events are known to be unposted. The successor starts at once.
    /// - Endpoints are being skipped, and more of their events may be in the database. The successor starts at
    ///   `busy_until`, because it would have nothing to do before.
    /// - Nothing is left, and no successor starts.
    pub(super) async fn finish(mut self, start_next: impl AsyncFnOnce(RunState)) {
        let (world, token) = (self.world, Rc::clone(&self.lease_token));
        let has_unposted_events = self.endpoint_states.iter().any(EndpointState::has_unposted_events);
        let mut next = self.free_connections_for_successor();
        let may_have_more = has_unposted_events || !next.skipped_endpoints.is_empty();
        let needs_successor = may_have_more && !self.has_database_failed && next.runs_before <= RUNS_MAX;

        let mut results = core::mem::take(&mut self.results);
        let unposted = self.endpoint_states.iter_mut().flat_map(|state| state.leased.drain(..));
        results.extend(unposted.map(|delivery| DeliveryResult {
            delivery,
            outcome: PostOutcome::NotPosted,
        }));
        let hand_over = async {
            // Settling comes first, because it frees the unposted deliveries for the successor.
            let is_stored = settle(world, &token, results).await;
            if !is_stored || !needs_successor {
                return;
            }
            if !has_unposted_events {
                // Only the skipped endpoints may have events, so wait until their posts must have ended.
                let time_left = Millis::new(next.busy_until).since(world.now());
                world.clock().sleep(time_left).await;
                next.busy_until = ALREADY_OVER;
            }
            start_next(next).await;
        };
        let last_responses = async {
            while !self.posts.is_empty() {
                self.await_next_response().await;
            }
        };
        // Both run at once, so that the successor need not wait for a slow endpoint's response.
        join(hand_over, last_responses).await;
        // Store the results that arrived during the handover.
        settle(world, &token, self.results).await;
    }

    /// Aborts enough open posts to leave the successor half of the connections, and returns its state. The delivery of
    /// an aborted post counts as unposted again.
    ///
    /// - If this run has no open posts, it passes on the restrictions that it got from earlier runs.
    /// - Otherwise it adds its own: the posts that it keeps count as busy connections, and the successor skips every
    ///   endpoint that had an open post or is known to hang.
    fn free_connections_for_successor(&mut self) -> RunState {
        let now = self.world.now();
        let mut next = self.earlier_runs.clone();
        next.runs_before = next.runs_before.saturating_add(1);
        let Some(newest_post) = self.posts.last() else {
            return next;
        };
        let own_posts_end_by = newest_post.began.plus(POST_TIME_MAX);

        // `at` drops the restrictions of earlier runs if their posts have ended by now.
        next = next.at(now);
        next.busy_until = next.busy_until.max(own_posts_end_by.get());
        let slow = self.endpoints_where(|state| state.open_posts > 0 || state.speed(now) == Speed::Hanging);
        next.skipped_endpoints.extend(slow);

        // The oldest posts are kept. Aborting a post removes it from the list, so the next one moves to its index.
        let posts_to_keep = KEPT_CONNECTIONS_MAX.saturating_sub(next.busy_connections);
        while self.posts.len() > posts_to_keep {
            self.abort_post(posts_to_keep, now);
        }
        next.busy_connections = next.busy_connections.saturating_add(self.posts.len());
        next
    }
}
