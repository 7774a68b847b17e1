//! Ends a webhook run, the invocation that posts events to the app's endpoints. It *settles* its deliveries by storing
//! their results, and starts a successor in a new invocation if events may be left.
//!
//! The run may still await slow endpoints while its successor works, and both share one limit on connections.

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

impl<W: World> Run<'_, W> {
    /// Settles all deliveries, and starts a successor if events may be left.
    pub(super) async fn finish(mut self, start_next: impl AsyncFnOnce(RunState)) {
        let (world, token) = (self.world, Rc::clone(&self.lease_token));
        let has_unposted_events = self.endpoint_states.iter().any(EndpointState::has_unposted_events);
        let mut next = self.prepare_successor();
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
            if settle(world, &token, results).await && needs_successor {
                if !has_unposted_events {
                    // Only the endpoints that the successor would skip may have events.
                    wait_until_nothing_is_skipped(world, &mut next).await;
                }
                start_next(next).await;
            }
        };
        let last_responses = async {
            while !self.posts.is_empty() {
                self.await_next_response().await;
            }
        };
        join(hand_over, last_responses).await;
        // Store the results that arrived during the handover.
        settle(world, &token, self.results).await;
    }

    /// Returns the state for the next run, and aborts enough open posts to leave it half of the connections.
    ///
    /// Until the remaining posts have ended, the next run skips their endpoints and all hanging ones.
    fn prepare_successor(&mut self) -> RunState {
        let now = self.world.now();
        let mut next = self.earlier_runs.clone();
        next.runs_before = next.runs_before.saturating_add(1);
        if let Some(newest) = self.posts.last() {
            // Forget the posts of earlier runs if they have ended by now.
            next = next.at(now);
            next.busy_until = next.busy_until.max(newest.began.plus(POST_TIME_MAX).get());
            let slow = self.endpoints_where(|state| state.open_posts > 0 || state.speed(now) == Speed::Hanging);
            next.skipped_endpoints.extend(slow);
            let posts_to_keep = KEPT_CONNECTIONS_MAX.saturating_sub(next.busy_connections);
            while self.posts.len() > posts_to_keep {
                let first_surplus_index = posts_to_keep;
                self.abort_post(first_surplus_index, now);
            }
            next.busy_connections = next.busy_connections.saturating_add(self.posts.len());
        }
        next
    }
}

/// Waits until the open posts must have ended, and marks the restrictions on the `successor` as expired.
async fn wait_until_nothing_is_skipped(world: &impl World, successor: &mut RunState) {
    world
        .clock()
        .sleep(Millis::new(successor.busy_until).since(world.now()))
        .await;
    successor.busy_until = 0;
}
