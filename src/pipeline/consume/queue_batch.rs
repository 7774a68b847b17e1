//! Handles one batch of the main queue, and decides for each message whether to acknowledge or retry it.

use std::collections::BTreeMap;

use super::ack_or_retry::{AckOrRetry, redelivery_delay};
use super::run::{MessageOutcome, Run};
use crate::config::Config;
use crate::mail::envelope::Envelope;
use crate::pipeline::unreadable::park_unreadable;
use crate::ports::World;

/// A message that a queue has handed to the Worker.
#[derive(Clone, Debug)]
pub struct ReceivedMessage {
    /// Its body, if that is a text.
    pub body: Option<String>,
    /// How often the queue has handed it over, this time included.
    pub attempts: u32,
}

/// Handles a queue batch and returns one decision for each message, in their order. It never fails: a message whose
/// work cannot be done is retried.
pub async fn consume<W: World>(world: &W, config: &Config, messages: &[ReceivedMessage]) -> Vec<AckOrRetry> {
    let mut decisions: Vec<Option<AckOrRetry>> = vec![None; messages.len()];
    let mut by_id: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    let mut unreadable = Vec::new();
    for (index, message) in messages.iter().enumerate() {
        match Envelope::read(message.body.as_deref()) {
            Ok(envelope) => by_id.entry(envelope.outbox_id).or_default().push(index),
            Err(error) => unreadable.push((index, error)),
        }
    }
    for (index, decision) in park_unreadable(world, "queue", messages, &unreadable).await {
        set_decision(&mut decisions, &[index], decision);
    }

    let ids: Vec<&str> = by_id.keys().map(String::as_str).collect();
    let mut run = Run::new(world, config, config.timing.subrequests());
    if !ids.is_empty() {
        run.process(&ids).await;
    }
    for (id, indexes) in &by_id {
        for index in indexes {
            let attempts = messages.get(*index).map_or(1, |message| message.attempts);
            let decision = match run.outcomes.get(id.as_str()) {
                Some(MessageOutcome::Decided(decision)) => *decision,
                Some(MessageOutcome::Unfinished) => redelivery_delay(attempts),
                // The envelope names a mail that does not exist. It is parked for an operator below.
                Some(MessageOutcome::MailMissing) | None => AckOrRetry::Acknowledge,
            };
            set_decision(&mut decisions, &[*index], decision);
        }
    }
    let orphans: Vec<usize> = by_id
        .iter()
        .filter(|(id, _)| matches!(run.outcomes.get(id.as_str()), Some(MessageOutcome::MailMissing)))
        .flat_map(|(_, indexes)| indexes.iter().copied())
        .collect();
    for (index, decision) in crate::pipeline::unreadable::park_orphans(world, "queue", messages, &orphans).await {
        set_decision(&mut decisions, &[index], decision);
    }
    // Every message has a decision by now. Should one lack it, a retry is the safe answer.
    decisions
        .into_iter()
        .map(|decision| decision.unwrap_or_else(|| redelivery_delay(1)))
        .collect()
}

fn set_decision(decisions: &mut [Option<AckOrRetry>], indexes: &[usize], decision: AckOrRetry) {
    for index in indexes {
        if let Some(position) = decisions.get_mut(*index) {
            *position = Some(decision);
        }
    }
}
