//! Brings delivery news to their receiver: one that was ordered, or those that follow mails by themselves.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;

use super::courier::Errand;
use super::http::fresh_id;
use super::platform::{SignedEvent, post, sleep, wall_ms};
use super::shared::Shared;
use super::webhook::sign;

/// Events on their way at once: enough that a slow one holds the others up little, few enough for a Worker on the same
/// small machine.
const POSTS_AT_ONCE_MAX: usize = 4;
/// Where the local Worker takes what Cloudflare would put into a queue.
const EVENTS_PATH: &str = "/_/events";
/// How long the round rests where nothing waits, in milliseconds. New events and a moved clock end the rest at once.
const REST_MS_MAX: i64 = 60_000;

/// Where an event goes: those of [`super::binding`] would come through a queue.
pub(super) fn place(webhook: String, is_binding: bool) -> String {
    if !is_binding {
        return webhook;
    }
    let origin: Vec<&str> = webhook.split('/').take(3).collect();
    format!("{}{EVENTS_PATH}", origin.join("/"))
}

/// The id of a new event.
pub(super) fn fresh_event_id() -> Option<String> {
    let id = fresh_id().ok()?;
    Some(format!("msg_{}", id.replace('-', "")))
}

/// The machine's time in Unix seconds, whatever the provider's own clock says: the receiver compares it with its own.
pub(super) fn signing_time_s() -> i64 {
    wall_ms().div_euclid(1_000)
}

/// Posts the events that are due, again and again, for as long as the server lives.
pub(super) async fn rounds(shared: Arc<Shared>) -> Infallible {
    // Ends with this future, and its posts with it.
    let mut posts = FuturesUnordered::new();
    loop {
        while posts.len() < POSTS_AT_ONCE_MAX {
            let Some(errand) = shared.model().next_event(shared.now()) else {
                break;
            };
            posts.push(run(Arc::clone(&shared), errand));
        }
        let is_full = posts.len() >= POSTS_AT_ONCE_MAX;
        let rest = rest(&shared);
        tokio::select! {
            Some(()) = posts.next() => {}
            () = shared.event_stirred() => {}
            () = sleep(rest), if !is_full => {}
        }
    }
}

/// How long until the next event is due.
fn rest(shared: &Shared) -> Duration {
    let due = shared.model().next_event_at();
    let ms = due.map_or(REST_MS_MAX, |at| at.get().saturating_sub(shared.now().get()));
    Duration::from_millis(u64::try_from(ms.clamp(0, REST_MS_MAX)).unwrap_or_default())
}

/// One try of one event. A secret that does not sign, or no receiver, is no response.
async fn run(shared: Arc<Shared>, errand: Errand) {
    let number = errand.number;
    let status = match event_of(&shared, errand) {
        Some(provider_event) => post(provider_event).await.ok(),
        None => None,
    };
    shared.model().event_responded(shared.now(), number, status);
}

fn event_of(shared: &Shared, errand: Errand) -> Option<SignedEvent> {
    let target = shared.webhook()?;
    let timestamp_s = signing_time_s();
    let signature = sign(&target.secret, &errand.svix_id, timestamp_s, &errand.body).ok()?;
    Some(SignedEvent {
        url: place(target.url, errand.is_binding),
        svix_id: errand.svix_id,
        timestamp_s,
        signature,
        body: errand.body,
    })
}
