//! Posts events to the app's endpoints, each at least once.
//!
//! A *delivery* is one event that still has to reach one endpoint. A *run* posts deliveries in a Worker invocation of
//! its own, so that a slow endpoint delays no mail. A run starts after any work that may have written an event, and
//! once a minute. `run/` takes each endpoint through these steps independently, and this file has steps 2 and 3:
//!
//! 1. *Lease* (one transaction): create deliveries for new events, and lease those that are due. After a crash the
//!    lease expires, and a later run picks them up.
//! 2. *Post* each event. After a crash the app receives it again, with the same id.
//! 3. *Settle* (one transaction): delete the deliveries that were accepted or filtered out, and schedule retries for
//!    the rest.
//! 4. *Start the next run*, if this one has used up its time or its subrequests. After a crash one starts within a
//!    minute anyway.

mod connections;
mod run;
mod run_state;

use core::time::Duration;
use std::rc::Rc;

pub use run::deliver_events;
pub use run_state::RunState;

use super::app_event;
use crate::config::{AppEndpoint, Config};
use crate::db::app_events::deliveries::{self, Delivery, PostponedDelivery};
use crate::mail::app_event::next_try;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::ports::webhook::{Post, PostError, WebhookSender as _};
use crate::ports::{Field, Level, Log as _, World, random_number};
use crate::provider::resend::signature::sign;

/// How long an endpoint may take to respond.
const POST_TIME_MAX: Duration = Duration::from_secs(10);

/// A delivery that is ready to be settled.
struct DeliveryResult {
    delivery: Rc<Delivery>,
    outcome: PostOutcome,
}

enum PostOutcome {
    Delivered,
    Failed(PostError),
    NotPosted,
}

/// Step 2: builds a delivery's event and posts it.
async fn post(
    world: &impl World,
    config: &Config,
    endpoint: &AppEndpoint,
    delivery: Rc<Delivery>,
) -> Result<(), PostError> {
    let event = app_event(&delivery.event, config).ok_or(PostError::TypeUnknown)?;
    post_once(world, endpoint, &event.id, &event.body()).await
}

/// Posts a body once, signed so that the app can tell that it comes from Sealpost. Only a *handler* needs no signature:
/// it is a method of the app's Worker that is called through a service binding, not over the internet.
pub(super) async fn post_once(
    world: &impl World,
    endpoint: &AppEndpoint,
    event_id: &str,
    body: &str,
) -> Result<(), PostError> {
    let headers = match &endpoint.keys {
        Some(keys) => sign(keys, event_id, body, world.now()),
        None if endpoint.is_handler => Vec::new(),
        None => return Err(PostError::SecretMissing),
    };
    let post = Post {
        url: &endpoint.url,
        binding: endpoint.binding.as_deref(),
        is_for_handler: endpoint.is_handler,
        event_id,
        headers: &headers,
        body,
        timeout: POST_TIME_MAX,
    };
    match world.webhook_sender().post(post).await? {
        200..=299 => Ok(()),
        status => Err(PostError::Status(status)),
    }
}

/// Step 3: stores the results of the deliveries that were leased with `token`. Returns false if the write failed.
async fn settle(world: &impl World, token: &str, results: Vec<DeliveryResult>) -> bool {
    if results.is_empty() {
        return true;
    }
    let now = world.now();
    let (mut delivered, mut postponed) = (Vec::new(), Vec::new());
    for DeliveryResult { delivery, outcome } in results {
        let event = &delivery.event;
        let (next_try_at, error) = match outcome {
            PostOutcome::Delivered => {
                delivered.push(event.seq);
                continue;
            }
            PostOutcome::Failed(error) => {
                // The next retry, with back-off; `None` gives the delivery up.
                let at = next_try(
                    delivery.since,
                    delivery.tries.saturating_add(1),
                    now,
                    random_number(world.random()),
                );
                log_failure(world, &event.outbox_id, error, at);
                (at.map(Millis::get), Some(error.to_string()))
            }
            // The delivery has not failed, so it is due again at once. A new one gets back its due time of 0, which
            // keeps it ahead of all retries.
            PostOutcome::NotPosted => (Some(if delivery.tries == 0 { 0 } else { now.get() }), None),
        };
        postponed.push(PostponedDelivery {
            seq: event.seq,
            next_try_at,
            error,
        });
    }
    let settled = deliveries::settle(world.database(), token, &delivered, &postponed).await;
    world.ok_or_warn(LogCode::DatabaseFailed, settled).is_some()
}

fn log_failure(world: &impl World, outbox_id: &str, error: PostError, next_try: Option<Millis>) {
    let (level, code) = match next_try {
        None => (Level::Alarm, LogCode::EventGivenUp),
        Some(_) => (Level::Warn, LogCode::EventNotDelivered),
    };
    let error = error.to_string();
    let fields = [("outboxId", Field::Id(outbox_id)), ("error", Field::Id(&error))];
    world.log().write(level, code, &fields);
}
