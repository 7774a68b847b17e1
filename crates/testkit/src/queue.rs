//! The queue of a test, which can refuse, and the ways to have its messages delivered as the platform does it.

use std::cell::Cell;
use std::time::Duration;

use sealpost::mail::envelope::Envelope;
use sealpost::pipeline::consume::{AckOrRetry, consume};
use sealpost::ports::{Backlog, Broker, BrokerError, QueueMessage};
use sealpost_in_memory::queue::{Message, Queue, received};

use super::clock::{HandClock, SECOND};
use super::world::TestWorld;

/// The message that the queue carries for a row.
pub fn envelope(id: &str) -> String {
    Envelope::to_row(id).to_body()
}

#[derive(Default)]
pub struct TestBroker {
    clock: HandClock,
    queue: Queue,
    refuses: Cell<bool>,
    /// Batches that were handed over, refused ones included.
    pub batches: Cell<usize>,
    /// The Worker has no binding of the queue.
    pub is_missing: Cell<bool>,
}

impl TestBroker {
    pub fn new(clock: HandClock) -> Self {
        Self {
            clock,
            ..Self::default()
        }
    }

    pub fn refuse(&self, refuses: bool) {
        self.refuses.set(refuses);
    }

    /// All messages, due or not, which are gone then.
    pub fn take(&self) -> Vec<Message> {
        self.queue.0.take()
    }

    pub fn len(&self) -> usize {
        self.queue.0.borrow().len()
    }
}

impl Broker for TestBroker {
    async fn backlog(&self) -> Option<Backlog> {
        Some(Backlog {
            messages: 0,
            oldest_at: None,
        })
    }

    async fn send_batch(&self, messages: Vec<QueueMessage>) -> Result<(), BrokerError> {
        self.batches.set(self.batches.get() + 1);
        assert!((1..=100).contains(&messages.len()), "a batch of {}", messages.len());
        let bytes: usize = messages.iter().map(|message| message.body.len() + 100).sum();
        assert!(bytes < 256_000, "a batch of {bytes} bytes");
        assert!(
            messages.iter().all(|message| message.delay_seconds <= 86_400),
            "a delay beyond the platform"
        );
        if self.is_missing.get() {
            return Err(BrokerError::NotConfigured);
        }
        if self.refuses.get() {
            return Err(BrokerError::Refused);
        }
        self.queue.publish(messages, self.clock.now());
        Ok(())
    }
}

impl TestWorld {
    /// Delivers one batch of what is due, and keeps what is to come again. Returns how many messages it had.
    pub async fn deliver_due(&self) -> usize {
        let (messages, decisions) = self.broker.queue.deliver(self, &self.config).await;
        assert_eq!(decisions.len(), messages, "one decision for each message");
        for decision in decisions {
            if let AckOrRetry::Retry { delay_seconds } = decision {
                assert!((1..=86_400).contains(&delay_seconds), "{delay_seconds}");
            }
        }
        messages
    }

    /// Delivers all that is due now.
    pub async fn deliver_all_due(&self) {
        while self.deliver_due().await > 0 {}
    }

    /// Lets a Worker run one batch and die at the first await at which `marker` is true. Its messages come again after
    /// `delay`. Returns whether it died.
    pub async fn die_in_batch_when(&self, marker: impl FnMut() -> bool, delay: Duration) -> bool {
        let batch = self.broker.queue.take_due(self.clock.now());
        let decisions = super::die_when(marker, consume(self, &self.config, &received(&batch))).await;
        let (died, delay_seconds) = (decisions.is_none(), delay.as_secs().try_into().unwrap());
        let decisions = decisions.unwrap_or(vec![AckOrRetry::Retry { delay_seconds }; batch.len()]);
        self.broker.queue.put_back(batch, &decisions, self.clock.now());
        died
    }

    /// Lets time run without the relay, as between two ticks: each second, all deliveries that are due.
    pub async fn run_without_ticks(&self, time: Duration) {
        let end = self.clock.now().plus(time);
        self.deliver_all_due().await;
        while self.clock.now() < end {
            self.clock.advance(SECOND);
            self.deliver_all_due().await;
        }
    }

    /// Lets time run: after each step a tick of the relay, and all deliveries that are due.
    pub async fn run_queue_for(&self, time: Duration, step: Duration) {
        let end = self.clock.now().plus(time);
        while self.clock.now() < end {
            self.clock.advance(step);
            self.tick().await;
            self.deliver_all_due().await;
        }
    }
}
