//! The consumer of Cloudflare's dead-letter queue, which receives messages whose retries are used up. That does not
//! fail the mail: if it is still unsent, it is scheduled for another attempt.
//!
//! Its IO steps, and what a crash right after each leaves behind:
//!
//! 0. *Quarantine* (store for an operator to inspect) unreadable messages, and those whose mail does not exist.
//! 1. *Reschedule* (one transaction): unsent mails go back to the state `retry`. After a crash the messages are
//!    redelivered, which only delays the mails a little.
//! 2. *Acknowledge or retry* each message; the caller does that.
//!
//! Nothing is queued from here. The relay, the job that runs every minute, queues the mails when they are due.

use crate::config::Config;
use crate::db::consume::dead_letters::return_to_retry;
use crate::mail::codes::LogCode;
use crate::mail::time::backoff::backoff;
use crate::pipeline::consume::{AckOrRetry, ReceivedMessage};
use crate::pipeline::unreadable::Batch;
use crate::ports::{Field, Level, Log as _, World, random_number};

/// Handles a batch of the dead-letter queue, and returns one decision for each message, in their order.
pub async fn consume_dead_letters(
    world: &impl World,
    config: &Config,
    messages: &[ReceivedMessage],
) -> Vec<AckOrRetry> {
    // Every message of the batch is retried, unless it is acknowledged below.
    let mut batch = Batch::new("dead_letter_queue", messages);
    let by_id = batch.read(world).await;
    if by_id.is_empty() {
        return batch.decisions;
    }
    let ids: Vec<&str> = by_id.keys().map(String::as_str).collect();
    let now = world.now();
    // Wait as long as after a first failed attempt.
    let retry_at = now.plus(backoff(config.timing.backoff_base, 1, random_number(world.random())));
    match return_to_retry(world.database(), &ids, now, retry_at).await {
        Ok(existing_ids) => {
            let fields = [("rows", Field::count(existing_ids.len()))];
            world.log().write(Level::Warn, LogCode::DeliveriesUsedUp, &fields);
            let mut orphans = Vec::new();
            for (id, indexes) in by_id {
                if existing_ids.contains(&id) {
                    batch.decide(&indexes, AckOrRetry::Acknowledge);
                } else {
                    orphans.extend(indexes);
                }
            }
            batch.quarantine_orphans(world, &orphans).await;
        }
        Err(error) => world.log().warn(LogCode::DeadLettersFailed, error.code()),
    }
    batch.decisions
}
