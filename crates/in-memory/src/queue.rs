//! An in-memory replacement for Cloudflare Queues. A message is delivered once its delay has passed, and is redelivered
//! unless the consumer acknowledges it.

use core::cell::RefCell;
use core::time::Duration;

use sealpost::config::Config;
use sealpost::config::timing::BATCH_MAX;
use sealpost::mail::time::Millis;
use sealpost::pipeline::consume::{AckOrRetry, ReceivedMessage, consume};
use sealpost::ports::{Broker, Clock as _, QueueMessage, World};

/// A message in the queue.
#[derive(Clone, Debug)]
pub struct Message {
    /// Its text.
    pub body: String,
    /// When it may be delivered.
    pub due_at: Millis,
    /// How often it was delivered before.
    pub deliveries: u32,
}

impl Message {
    /// A message that was never delivered.
    pub const fn new(body: String, due_at: Millis) -> Self {
        Self {
            body,
            due_at,
            deliveries: 0,
        }
    }
}

/// Converts a batch into the form that the consumer receives.
pub fn received(batch: &[Message]) -> Vec<ReceivedMessage> {
    let received = |message: &Message| ReceivedMessage {
        body: Some(message.body.clone()),
        attempts: message.deliveries + 1,
    };
    batch.iter().map(received).collect()
}

/// The messages that wait, oldest first.
#[derive(Debug, Default)]
pub struct Queue(pub RefCell<Vec<Message>>);

impl Queue {
    /// Adds messages to the queue, each due after its own delay.
    pub fn publish(&self, messages: Vec<QueueMessage>, now: Millis) {
        let to_queued = |message: QueueMessage| Message::new(message.body, after(now, message.delay_seconds));
        self.0.borrow_mut().extend(messages.into_iter().map(to_queued));
    }

    /// Takes the next batch.
    pub fn take_due(&self, now: Millis) -> Vec<Message> {
        let mut messages = self.0.borrow_mut();
        let due = messages.extract_if(.., |message| message.due_at <= now);
        due.take(BATCH_MAX).collect()
    }

    /// Requeues the messages of a batch that the consumer wants to retry.
    pub fn put_back(&self, batch: Vec<Message>, decisions: &[AckOrRetry], now: Millis) {
        for (mut message, decision) in batch.into_iter().zip(decisions) {
            if let AckOrRetry::Retry { delay_seconds } = *decision {
                // Without a delay, a loop over all that is due might never end.
                message.due_at = after(now, delay_seconds.max(1));
                message.deliveries += 1;
                self.0.borrow_mut().push(message);
            }
        }
    }

    /// Passes the next batch to the Worker's queue consumer, and requeues the retries. Returns the batch size, and the
    /// consumer's decision for each message.
    pub async fn deliver(&self, world: &impl World, broker: &impl Broker, config: &Config) -> (usize, Vec<AckOrRetry>) {
        let batch = self.take_due(world.clock().now());
        let messages = batch.len();
        if messages == 0 {
            return (0, Vec::new());
        }
        let decisions = consume(world, broker, config, &received(&batch)).await;
        self.put_back(batch, &decisions, world.clock().now());
        (messages, decisions)
    }
}

fn after(now: Millis, seconds: u32) -> Millis {
    now.plus(Duration::from_secs(seconds.into()))
}
