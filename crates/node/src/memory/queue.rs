//! The queue, in memory.

use core::cell::RefCell;
use core::time::Duration;

use sealpost::config::timing::BATCH_MAX;
use sealpost::mail::time::Millis;
use sealpost::pipeline::consume::ReceivedMessage;
use sealpost::ports::{Broker, BrokerError, Clock, QueueMessage};

use super::world::Host;

pub(super) struct Queue {
    clock: Host,
    /// Each with the time at which it is due.
    messages: RefCell<Vec<(Millis, ReceivedMessage)>>,
}

impl Queue {
    pub(super) fn new(clock: Host) -> Self {
        Self {
            clock,
            messages: RefCell::default(),
        }
    }

    pub(super) fn put(&self, mut message: ReceivedMessage, delay: Duration) {
        message.attempts += 1;
        self.messages.borrow_mut().push((self.clock.now().plus(delay), message));
    }

    /// Takes the next batch.
    pub(super) fn take_due(&self) -> Vec<ReceivedMessage> {
        let now = self.clock.now();
        let mut messages = self.messages.borrow_mut();
        let due = messages.extract_if(.., |(due_at, _)| *due_at <= now);
        due.take(BATCH_MAX).map(|(_, message)| message).collect()
    }
}

impl Broker for Queue {
    async fn send_batch(&self, messages: Vec<QueueMessage>) -> Result<(), BrokerError> {
        for QueueMessage { body, delay_seconds } in messages {
            let message = ReceivedMessage {
                body: Some(body),
                attempts: 0,
            };
            self.put(message, Duration::from_secs(delay_seconds.into()));
        }
        Ok(())
    }
}
