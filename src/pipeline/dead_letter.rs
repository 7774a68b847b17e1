//! The consumer of the dead-letter queue, which gets the messages whose retries are used up. The mail's row decides
//! what happens, not the queue.
//!
//! Its IO steps, and what a crash right after each leaves behind:
//!
//! 0. *Park* unreadable messages, and those that name no mail.
//! 1. *Return* (one transaction): waiting mails go back to `retry`, with a time at which the relay publishes them.
//!    After a crash the messages come again, which only delays the mails a little.
//! 2. *Acknowledge or retry* each message; the caller does that.
//!
//! Nothing is ever published from here: the relay does that.

use std::collections::BTreeMap;

use crate::config::Config;
use crate::db::consume::dead_letters::return_to_retry;
use crate::mail::codes::LogCode;
use crate::mail::envelope::Envelope;
use crate::mail::time::backoff::backoff;
use crate::pipeline::consume::{AckOrRetry, ReceivedMessage, redelivery_delay};
use crate::pipeline::unreadable::{park_orphans, park_unreadable};
use crate::ports::{Clock as _, Field, Level, Log as _, World, random_number};

/// Handles a batch of the dead-letter queue, and returns one decision for each message, in their order.
pub async fn consume_dead_letters<W: World>(
    world: &W,
    config: &Config,
    messages: &[ReceivedMessage],
) -> Vec<AckOrRetry> {
    let mut by_id: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    let mut unreadable = Vec::new();
    for (index, message) in messages.iter().enumerate() {
        match Envelope::read(message.body.as_deref()) {
            Ok(envelope) => by_id.entry(envelope.outbox_id).or_default().push(index),
            Err(error) => unreadable.push((index, error)),
        }
    }
    let mut decided: BTreeMap<usize, AckOrRetry> = BTreeMap::new();
    decided.extend(park_unreadable(world, "dead_letter_queue", messages, &unreadable).await);

    if !by_id.is_empty() {
        let ids: Vec<&str> = by_id.keys().map(String::as_str).collect();
        let now = world.clock().now();
        let at = now.plus(backoff(config.timing.backoff_base, 1, random_number(world.random())));
        match return_to_retry(world.database(), &ids, now, at).await {
            Ok(known) => {
                let number = Field::count(known.len());
                world
                    .log()
                    .write(Level::Warn, LogCode::DeliveriesUsedUp, &[("rows", number)]);
                let (rows, orphans): (Vec<_>, Vec<_>) =
                    by_id.into_iter().partition(|(id, _)| known.iter().any(|row| row == id));
                for index in rows.into_iter().flat_map(|(_, indexes)| indexes) {
                    decided.insert(index, AckOrRetry::Acknowledge);
                }
                let orphans: Vec<usize> = orphans.into_iter().flat_map(|(_, indexes)| indexes).collect();
                decided.extend(park_orphans(world, "dead_letter_queue", messages, &orphans).await);
            }
            Err(error) => {
                world.log().warn(LogCode::DeadLettersFailed, error.code());
            }
        }
    }
    messages
        .iter()
        .enumerate()
        .map(|(index, message)| {
            decided
                .remove(&index)
                .unwrap_or_else(|| redelivery_delay(message.attempts))
        })
        .collect()
}
