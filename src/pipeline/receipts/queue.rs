//! Events that come through a queue, as those of Cloudflare Email Service do. Nobody else writes into it, so they are not signed.

use sha2::{Digest as _, Sha256};

use super::{Reception, understand};
use crate::config::Config;
use crate::mail::envelope::NOT_TEXT_MARK;
use crate::pipeline::consume::{AckOrRetry, ReceivedMessage, redelivery_delay};
use crate::pipeline::unreadable::park_receipt;
use crate::ports::World;
use crate::provider::Provider;

/// Requests that an event needs: whose it is, hear, and to keep what nobody understands.
const EVENT_SUBREQUESTS: u32 = 3;
/// What the rest of a batch waits that the invocation has no requests left for, in seconds.
const NEXT_S: u32 = 1;
/// What an event waits whose mail may still be in a call, in seconds: longer than most calls.
const CALL_RUNS_S: u32 = 60;

/// Handles a batch; one decision for each delivery, in their order. Never fails: what cannot be done is a retry.
pub async fn consume_events<W: World>(
    world: &W,
    config: &Config,
    provider: &dyn Provider,
    deliveries: &[ReceivedMessage],
) -> Vec<AckOrRetry> {
    let events_max = usize::try_from(config.timing.subrequest_budget / EVENT_SUBREQUESTS).unwrap_or(usize::MAX);
    let mut decisions = Vec::with_capacity(deliveries.len());
    for (place, delivery) in deliveries.iter().enumerate() {
        decisions.push(if place < events_max {
            take(world, config, provider, delivery).await
        } else {
            AckOrRetry::Retry { delay_seconds: NEXT_S }
        });
    }
    decisions
}

async fn take<W: World>(world: &W, config: &Config, provider: &dyn Provider, delivery: &ReceivedMessage) -> AckOrRetry {
    let text = delivery.body.as_deref().unwrap_or_default();
    // Events are objects, which the platform hands over as such.
    let body = text.strip_prefix(NOT_TEXT_MARK).unwrap_or(text).as_bytes();
    let id: String = Sha256::digest(body).iter().map(|byte| format!("{byte:02x}")).collect();
    let heard = match understand(world, config, provider, &id, body).await {
        Ok(Reception::Unreadable(reason)) => park_receipt(world, reason, &id, body)
            .await
            .map(|()| Reception::Skipped),
        heard => heard,
    };
    match heard {
        Ok(Reception::TooEarly) => AckOrRetry::Retry {
            delay_seconds: CALL_RUNS_S,
        },
        Ok(_) => AckOrRetry::Acknowledge,
        Err(_) => redelivery_delay(delivery.attempts),
    }
}
