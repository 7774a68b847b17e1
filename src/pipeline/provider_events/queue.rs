//! Consumes provider events (deliveries, bounces and so on) that come through a queue, as those of Cloudflare Email
//! Service do. Only the provider writes to that queue, so they are not signed.

use sha2::{Digest as _, Sha256};

use super::{EventOutcome, record_event};
use crate::config::Config;
use crate::mail::envelope::NOT_TEXT_MARK;
use crate::pipeline::consume::{AckOrRetry, ReceivedMessage, redelivery_delay};
use crate::pipeline::unreadable::quarantine_provider_event;
use crate::ports::World;
use crate::ports::subrequests::EVENT_COST;
use crate::provider::Provider;

/// The retry delay of the events that remain once the invocation has used up Cloudflare's limit on subrequests.
const NEXT_INVOCATION_DELAY_S: u32 = 1;
/// The retry delay of an event that may have arrived before the provider call that sends its mail has returned
/// (`TooEarly`). It is longer than most calls.
const CALL_RUNNING_DELAY_S: u32 = 60;

/// Handles a queue batch and returns one decision for each message, in their order. It never fails: an event that
/// cannot be recorded is retried.
pub async fn consume_events(
    world: &impl World,
    config: &Config,
    provider: &dyn Provider,
    messages: &[ReceivedMessage],
) -> Vec<AckOrRetry> {
    let mut subrequests = config.timing.subrequests();
    let mut decisions = Vec::with_capacity(messages.len());
    for message in messages {
        decisions.push(if subrequests.try_take(EVENT_COST) {
            record_message(world, config, provider, message).await
        } else {
            AckOrRetry::Retry {
                delay_seconds: NEXT_INVOCATION_DELAY_S,
            }
        });
    }
    decisions
}

async fn record_message(
    world: &impl World,
    config: &Config,
    provider: &dyn Provider,
    message: &ReceivedMessage,
) -> AckOrRetry {
    let text = message.body.as_deref().unwrap_or_default();
    // Events arrive as objects, which the Worker has serialised to JSON and prefixed with this mark.
    let body = text.strip_prefix(NOT_TEXT_MARK).unwrap_or(text).as_bytes();
    // The hash serves as the event's id unless it has its own, so that a redelivery is recognised.
    let id = hex::encode(Sha256::digest(body));
    let recorded = match record_event(world, config, provider, &id, body).await {
        // Store an unreadable event for an operator, and then acknowledge it.
        Ok(EventOutcome::Unreadable(reason)) => quarantine_provider_event(world, reason, &id, body)
            .await
            .map(|()| EventOutcome::Skipped),
        recorded => recorded,
    };
    match recorded {
        Ok(EventOutcome::TooEarly) => AckOrRetry::Retry {
            delay_seconds: CALL_RUNNING_DELAY_S,
        },
        Ok(_) => AckOrRetry::Acknowledge,
        Err(_) => redelivery_delay(message.attempts),
    }
}
