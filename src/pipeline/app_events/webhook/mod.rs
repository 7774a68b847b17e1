//! Posts events to the app's endpoints, each at least once.
//!
//! A run has an invocation of its own, so that no mail waits for an endpoint. One starts after everything that may have written an
//! event, and after each tick. Each endpoint goes through these IO steps at its own speed (`webhook/run.rs`):
//!
//! 1. *Lease* (one transaction): make deliveries of the new events, and lease those that are due. After a crash the lease runs
//!    out, and the run after the next tick takes them.
//! 2. *Post* each event. After a crash the app gets it again, under the same id.
//! 3. *Settle* (one transaction): delete the deliveries that were accepted or are not wanted, and give the others their next time.
//! 4. *Start the next run*, if this one has used up its time or its subrequests. After a crash the next tick starts one.

mod connections;
mod run;
mod run_state;

use core::time::Duration;
use std::rc::Rc;

pub use run::deliver_events;
pub use run_state::RunState;

use super::app_event;
use crate::config::{AppEndpoint, Config};
use crate::db::app_events::deliveries::{self, Delivery, LeaseRequest, Leased, PutOff};
use crate::mail::app_event::next_try;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::ports::webhook::{Post, PostError, WebhookSender as _};
use crate::ports::{Clock as _, Field, Level, Log as _, World, random_number};
use crate::provider::resend::signature::sign;

/// How long an endpoint may take to respond.
const POST_TIME_MAX: Duration = Duration::from_secs(10);
/// A new webhook begins with the events of this long ago. Its first run comes after its first events.
const FIRST_RUN_REACH: Duration = Duration::from_secs(300);

/// A delivery with the result of its post; `None` if it was not tried.
type Tried = (Rc<Delivery>, Option<Result<(), PostError>>);

/// Step 1, for the endpoints at these positions. `None` if the database failed.
async fn lease<W: World>(
    world: &W,
    config: &Config,
    token: &str,
    until: Millis,
    asked: &[usize],
    rows_max: usize,
) -> Option<Leased> {
    let now = world.clock().now();
    let names: Vec<&str> = config.app_endpoints.iter().map(|one| one.name.as_str()).collect();
    let request = LeaseRequest {
        endpoints: &names,
        asked,
        kept_apart: &config.apps_kept_apart(),
        apps: &Vec::from_iter(config.producers.names()),
        rows_max,
        token,
        now,
        until,
        fresh_from: until.minus(connections::QUICK_TIME_MAX),
        first_since: now.minus(FIRST_RUN_REACH),
        kept_since: now.minus(config.timing.retention),
    };
    let leased = deliveries::lease(world.database(), &request).await;
    leased
        .inspect_err(|error| world.log().warn(LogCode::DatabaseFailed, error.code()))
        .ok()
}

/// Step 2.
async fn post<W: World>(
    world: &W,
    config: &Config,
    endpoint: &AppEndpoint,
    delivery: Rc<Delivery>,
) -> Result<(), PostError> {
    let event = app_event(&delivery.event, config).ok_or(PostError::TypeUnknown)?;
    post_once(world, endpoint, &event.id, &event.body()).await
}

/// Posts a body once, and signs it unless it is for a handler.
pub(super) async fn post_once<W: World>(
    world: &W,
    endpoint: &AppEndpoint,
    event_id: &str,
    body: &str,
) -> Result<(), PostError> {
    let headers = match &endpoint.keys {
        Some(keys) => sign(keys, event_id, body, world.clock().now()),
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

/// Step 3. A delivery that was not tried is due at once. Returns whether all is written.
async fn settle<W: World>(world: &W, token: &str, results: Vec<Tried>) -> bool {
    if results.is_empty() {
        return true;
    }
    let now = world.clock().now();
    let (mut delivered, mut put_off) = (Vec::new(), Vec::new());
    for (delivery, result) in results {
        let Delivery {
            event, tries, since, ..
        } = &*delivery;
        let (next_try_at, error) = match result {
            Some(Ok(())) => {
                delivered.push(event.seq);
                continue;
            }
            Some(Err(error)) => {
                let at = next_try(*since, tries.saturating_add(1), now, random_number(world.random()));
                log_failure(world, &event.outbox_id, error, at);
                (at.map(Millis::get), Some(error.to_string()))
            }
            None => (Some(if *tries == 0 { 0 } else { now.get() }), None),
        };
        put_off.push(PutOff {
            seq: event.seq,
            next_try_at,
            error,
        });
    }
    let settled = deliveries::settle(world.database(), token, &delivered, &put_off).await;
    settled
        .inspect_err(|error| world.log().warn(LogCode::DatabaseFailed, error.code()))
        .is_ok()
}

fn log_failure<W: World>(world: &W, outbox_id: &str, error: PostError, next_try: Option<Millis>) {
    let (level, code) = match next_try {
        None => (Level::Alarm, LogCode::EventGivenUp),
        Some(_) => (Level::Warn, LogCode::EventNotDelivered),
    };
    let error = error.to_string();
    let fields = [("outboxId", Field::Id(outbox_id)), ("error", Field::Id(&error))];
    world.log().write(level, code, &fields);
}
