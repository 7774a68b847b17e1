//! The background loop of the fake provider, which signs the provider events that are due and posts them to the
//! configured webhook.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;

use super::courier::DueEvent;
use super::http::fresh_id;
use super::platform::{SignedEvent, post, sleep, wall_ms};
use super::shared::{Shared, Webhook};
use super::webhook::{WebhookError, sign};

/// The maximum number of concurrent posts. One slow post should not block the others, but the receiving Worker runs on
/// the same machine and must not be overloaded.
const POSTS_AT_ONCE_MAX: usize = 4;
/// The path at which the local Worker receives the events that Cloudflare would put into a queue.
const EVENTS_PATH: &str = "/_/events";
/// The longest sleep of the loop. A new event or a change of the clock wakes it earlier.
const SLEEP_MAX: Duration = Duration::from_secs(60);

impl Webhook {
    /// Signs an event, and addresses it: to this URL for Resend, or to `EVENTS_PATH` on the same origin for Cloudflare's
    /// binding.
    pub(super) fn signed_event(
        self,
        is_binding: bool,
        svix_id: String,
        timestamp_s: i64,
        body: String,
    ) -> Result<SignedEvent, WebhookError> {
        let url = if is_binding {
            // The first three pieces of `http://host/path` are `http:`, an empty string and the host.
            Vec::from_iter(self.url.split('/').take(3)).join("/") + EVENTS_PATH
        } else {
            self.url
        };
        Ok(SignedEvent {
            url,
            signature: sign(&self.secret, &svix_id, timestamp_s, &body)?,
            svix_id,
            timestamp_s,
            body,
        })
    }
}

/// The id of a new event.
pub(super) fn fresh_event_id() -> Option<String> {
    Some(format!("msg_{}", fresh_id()?.replace('-', "")))
}

/// The real time in Unix seconds. The model's movable clock would fail the receiver's check of the timestamp.
pub(super) fn signing_time_s() -> i64 {
    wall_ms().div_euclid(1_000)
}

/// Posts events as they become due, until the future is dropped.
pub(super) async fn post_events(shared: Arc<Shared>) -> Infallible {
    // The posts are not spawned, so dropping this future cancels them.
    let mut posts = FuturesUnordered::new();
    loop {
        while posts.len() < POSTS_AT_ONCE_MAX {
            let Some(due_event) = shared.model().next_event(shared.now()) else {
                break;
            };
            posts.push(post_once(&shared, due_event));
        }
        let is_full = posts.len() >= POSTS_AT_ONCE_MAX;
        let next_due_at = shared.model().next_event_at();
        let idle_time = next_due_at.map_or(SLEEP_MAX, |at| at.since(shared.now()).min(SLEEP_MAX));
        tokio::select! {
            Some(()) = posts.next() => {}
            () = shared.events_changed() => {}
            () = sleep(idle_time), if !is_full => {}
        }
    }
}

/// Makes one attempt to post an event. A missing webhook or an invalid secret counts as an attempt without a response.
async fn post_once(shared: &Shared, due: DueEvent) {
    let signed = shared
        .webhook()
        .map(|webhook| webhook.signed_event(due.is_binding, due.svix_id, signing_time_s(), due.body));
    let status = match signed {
        Some(Ok(event)) => post(event).await.ok(),
        _ => None,
    };
    shared.model().event_responded(shared.now(), due.number, status);
}
