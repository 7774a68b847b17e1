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
use super::shared::Shared;
use super::webhook::sign;

/// The maximum number of concurrent posts. One slow post should not block the others, but the receiving Worker runs on
/// the same machine and must not be overloaded.
const POSTS_AT_ONCE_MAX: usize = 4;
/// The path at which the local Worker receives the events that Cloudflare would put into a queue.
const EVENTS_PATH: &str = "/_/events";
/// The longest sleep of the loop. A new event or a change of the clock wakes it earlier.
const SLEEP_MAX: Duration = Duration::from_secs(60);

/// Returns the URL for an event: the webhook for Resend, or `EVENTS_PATH` on the same origin for Cloudflare's binding.
pub(super) fn event_url(webhook: String, is_binding: bool) -> String {
    if !is_binding {
        return webhook;
    }
    // The first three pieces of `http://host/path` are `http:`, an empty string and the host.
    let origin: Vec<&str> = webhook.split('/').take(3).collect();
    format!("{}{EVENTS_PATH}", origin.join("/"))
}

/// The id of a new event.
pub(super) fn fresh_event_id() -> Option<String> {
    let id = fresh_id().ok()?;
    Some(format!("msg_{}", id.replace('-', "")))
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
        let idle_time = idle_time(&shared);
        tokio::select! {
            Some(()) = posts.next() => {}
            () = shared.events_changed() => {}
            () = sleep(idle_time), if !is_full => {}
        }
    }
}

/// How long until the next event is due.
fn idle_time(shared: &Shared) -> Duration {
    let due = shared.model().next_event_at();
    due.map_or(SLEEP_MAX, |at| at.since(shared.now()).min(SLEEP_MAX))
}

/// Makes one attempt to post an event. A missing webhook or an invalid secret counts as an attempt without a response.
async fn post_once(shared: &Shared, due_event: DueEvent) {
    let number = due_event.number;
    let status = match sign_event(shared, due_event) {
        Some(provider_event) => post(provider_event).await.ok(),
        None => None,
    };
    shared.model().event_responded(shared.now(), number, status);
}

fn sign_event(shared: &Shared, due_event: DueEvent) -> Option<SignedEvent> {
    let target = shared.webhook()?;
    let timestamp_s = signing_time_s();
    let signature = sign(&target.secret, &due_event.svix_id, timestamp_s, &due_event.body).ok()?;
    Some(SignedEvent {
        url: event_url(target.url, due_event.is_binding),
        svix_id: due_event.svix_id,
        timestamp_s,
        signature,
        body: due_event.body,
    })
}
