//! Posts events to the app's endpoints, each at least once.
//!
//! A run has an invocation of its own, so that no mail waits for an endpoint. One starts after everything that may have written an
//! event, and after each tick. The IO steps of a round, and what a crash right after each leaves behind:
//!
//! 1. *Lease* (one transaction): make deliveries of the new events, and lease those that are due. After a crash the lease runs
//!    out, and the run after the next tick takes them.
//! 2. *Post* each event. After a crash the app gets it again, under the same id.
//! 3. *Settle* (one transaction): delete the deliveries that were accepted, and give the others their next time.

use core::time::Duration;

use futures_util::stream::{self, StreamExt as _};

use super::app_event;
use crate::config::{AppEndpoint, Config};
use crate::db::app_events::deliveries::{self, Delivery, LeaseRequest, PutOff};
use crate::mail::app_event::next_try;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::ports::database::DatabaseError;
use crate::ports::webhook::{Post, PostError, WebhookSender as _};
use crate::ports::{Clock as _, Field, Level, Log as _, World, random_number};
use crate::provider::resend::signature::sign;

/// How long an endpoint may take to answer.
const POST_TIME_MAX: Duration = Duration::from_secs(10);
/// No post begins later than this after the run began: the platform ends it after 30 s.
const RUN_TIME_MAX: Duration = Duration::from_secs(15);
/// How long a round has its deliveries: longer than any run lives.
const LEASE: Duration = Duration::from_secs(45);
/// Posts at the same time: the platform's limit for one invocation.
const POSTS_AT_ONCE: usize = 6;
/// The most events of a round: the database's answer has room for as many of the largest letters.
const ROUND_EVENTS_MAX: usize = 30;
/// Subrequests of a round beside its posts: lease, settle and one repetition, and one is kept for starting the next run.
const ROUND_SUBREQUESTS: usize = 4;
/// A new webhook begins with the events of this long ago. Its first run comes after its first events.
const FIRST_RUN_REACH: Duration = Duration::from_secs(300);

/// Delivers what is due, within bounds on time and subrequests. Returns whether more is due, for which another run should start.
/// It never fails: errors go into the log, and a later run makes up for them.
pub async fn deliver_events<W: World>(world: &W, config: &Config) -> bool {
    let ends_at = world.clock().now().plus(RUN_TIME_MAX);
    let mut requests_left = usize::try_from(config.timing.subrequest_budget).unwrap_or(usize::MAX);
    while !config.app_endpoints.is_empty() {
        let events_max = ROUND_EVENTS_MAX.min(requests_left.saturating_sub(ROUND_SUBREQUESTS));
        if events_max == 0 || world.clock().now() >= ends_at {
            return true;
        }
        match round(world, config, events_max, ends_at).await {
            Ok(Round { has_more: false, .. }) => break,
            Ok(Round { events, .. }) => {
                requests_left = requests_left.saturating_sub(events.saturating_add(ROUND_SUBREQUESTS));
            }
            Err(error) => {
                let fields = [("error", Field::Code(error.code()))];
                world.log().write(Level::Warn, LogCode::DatabaseFailed, &fields);
                break;
            }
        }
    }
    false
}

struct Round {
    events: usize,
    has_more: bool,
}

async fn round<W: World>(
    world: &W,
    config: &Config,
    events_max: usize,
    ends_at: Millis,
) -> Result<Round, DatabaseError> {
    let now = world.clock().now();
    let names: Vec<&str> = config
        .app_endpoints
        .iter()
        .map(|endpoint| endpoint.name.as_str())
        .collect();
    let token = format!("{:x}", random_number(world.random()));
    // Each endpoint has its share, so that a dead one holds back no other.
    let rows_max = events_max.checked_div(names.len()).unwrap_or(0).max(1);
    let request = LeaseRequest {
        endpoints: &names,
        kept_apart: &config.apps_kept_apart(),
        rows_max,
        token: &token,
        now,
        until: now.plus(LEASE),
        first_since: now.minus(FIRST_RUN_REACH),
        kept_since: now.minus(config.timing.retention),
    };
    let (leased, mut has_more) = deliveries::lease(world.database(), &request).await?;
    has_more |= leased.iter().any(|deliveries| deliveries.len() >= rows_max);
    let in_turns = (0..rows_max).flat_map(|turn| {
        let endpoints = config.app_endpoints.iter().zip(&leased);
        endpoints.filter_map(move |(endpoint, deliveries)| Some((endpoint, deliveries.get(turn)?)))
    });
    let posts = in_turns.enumerate().map(async |(place, (endpoint, delivery))| {
        let result = if place < events_max && world.clock().now() < ends_at {
            Some(post(world, config, endpoint, delivery).await)
        } else {
            None
        };
        (delivery, result)
    });
    let results: Vec<_> = stream::iter(posts).buffer_unordered(POSTS_AT_ONCE).collect().await;
    has_more |= results.iter().any(|(_, result)| result.is_none());
    if !results.is_empty() {
        settle(world, &token, &results).await?;
    }
    Ok(Round {
        events: results.len(),
        has_more,
    })
}

async fn post<W: World>(
    world: &W,
    config: &Config,
    endpoint: &AppEndpoint,
    delivery: &Delivery,
) -> Result<(), PostError> {
    let keys = endpoint.keys.as_ref().ok_or(PostError::SecretMissing)?;
    let event = app_event(&delivery.event, config).ok_or(PostError::TypeUnknown)?;
    let body = serde_json::to_string(&event).unwrap_or_default();
    let post = Post {
        url: &endpoint.url,
        binding: endpoint.binding.as_deref(),
        headers: &sign(keys, &event.id, &body, world.clock().now()),
        body: &body,
        timeout: POST_TIME_MAX,
    };
    match world.webhook_sender().post(post).await? {
        200..=299 => Ok(()),
        status => Err(PostError::Status(status)),
    }
}

/// Step 3. A delivery without a result was not tried, and is due at once.
async fn settle<W: World>(
    world: &W,
    token: &str,
    results: &[(&Delivery, Option<Result<(), PostError>>)],
) -> Result<(), DatabaseError> {
    let now = world.clock().now();
    let (mut delivered, mut put_off) = (Vec::new(), Vec::new());
    for (Delivery { event, tries, since }, result) in results {
        let (next_try_at, error) = match result {
            Some(Ok(())) => {
                delivered.push(event.seq);
                continue;
            }
            Some(Err(error)) => {
                let at = next_try(*since, tries.saturating_add(1), now, random_number(world.random()));
                log_failure(world, &event.outbox_id, *error, at.is_none());
                (at.map(Millis::get), Some(error.to_string()))
            }
            None => (Some(now.get()), None),
        };
        put_off.push(PutOff {
            seq: event.seq,
            next_try_at,
            error,
        });
    }
    deliveries::settle(world.database(), token, &delivered, &put_off).await
}

fn log_failure<W: World>(world: &W, outbox_id: &str, error: PostError, is_given_up: bool) {
    let (level, code) = if is_given_up {
        (Level::Alarm, LogCode::EventGivenUp)
    } else {
        (Level::Warn, LogCode::EventNotDelivered)
    };
    let error = error.to_string();
    let fields = [("outboxId", Field::Id(outbox_id)), ("error", Field::Id(&error))];
    world.log().write(level, code, &fields);
}
