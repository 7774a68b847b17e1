//! Handles one batch of the main queue, whose messages each hold a mail's id. It sends the mails, and decides for each
//! message whether to acknowledge or retry it.

use super::ack_or_retry::AckOrRetry;
use super::run::{MessageOutcome, Run};
use crate::config::Config;
use crate::pipeline::unreadable::Batch;
use crate::ports::World;

/// A message that a queue has handed to the Worker.
#[derive(Clone, Debug)]
pub struct ReceivedMessage {
    /// Its body; `None` if it could not be read.
    pub body: Option<String>,
    /// How often the queue has handed it over, this time included.
    pub attempts: u32,
}

/// Handles a queue batch and returns one decision for each message, in their order. It never fails: a message whose
/// work cannot be done is retried.
pub async fn consume(world: &impl World, config: &Config, messages: &[ReceivedMessage]) -> Vec<AckOrRetry> {
    let mut batch = Batch::new("queue", messages);
    let by_id = batch.read(world).await;
    let ids: Vec<&str> = by_id.keys().map(String::as_str).collect();
    let mut run = Run::new(world, config, config.timing.subrequests());
    if !ids.is_empty() {
        run.process(&ids).await;
    }
    let mut orphans = Vec::new();
    for (id, indexes) in by_id {
        match run.outcomes.get(&id) {
            Some(MessageOutcome::Decided(decision)) => batch.decide(&indexes, *decision),
            Some(MessageOutcome::MailMissing) => orphans.extend(indexes),
            // Without an outcome, the message keeps the batch's default, a retry.
            None => {}
        }
    }
    // Messages whose mail does not exist are stored for an operator to inspect, and then acknowledged.
    batch.quarantine_orphans(world, &orphans).await;
    batch.decisions
}
