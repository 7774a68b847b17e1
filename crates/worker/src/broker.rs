//! Puts messages into the main Cloudflare Queue, and reads the size of its backlog.

use js_sys::Date;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use worker::{Env, Queue, QueueContentType, RawMessageBuilder, SendMessage};

use super::script::{member, start_method};
use sealpost::mail::time::Millis;
use sealpost::ports::{Backlog, Broker, BrokerError, QueueMessage};

/// The binding of the main queue's producer.
const BINDING: &str = "OUTBOX_QUEUE";

/// The main queue, or `None` if the Worker lacks the binding.
pub(super) struct QueueBroker(Option<Queue>);

impl QueueBroker {
    /// Without the binding every send fails. The mails then stay in the database, and `/health` reports the cause.
    pub(super) fn new(env: &Env) -> Self {
        Self(env.queue(BINDING).ok())
    }
}

impl Broker for QueueBroker {
    async fn send_batch(&self, messages: Vec<QueueMessage>) -> Result<(), BrokerError> {
        let queue = self.0.as_ref().ok_or(BrokerError::NotConfigured)?;
        // Send the bodies as text, because the platform's serialisers mangle typed ones.
        let batch: Vec<SendMessage<JsValue>> = messages
            .into_iter()
            .map(|message| {
                RawMessageBuilder::new(JsValue::from_str(&message.body))
                    .delay_seconds(message.delay_seconds)
                    .build_with_content_type(QueueContentType::Text)
            })
            .collect();
        if batch.is_empty() {
            return Ok(());
        }
        queue.send_raw_batch(batch).await.map_err(|_| BrokerError::Refused)
    }

    /// Calls the queue's `metrics()`, which the `worker` crate does not wrap.
    async fn backlog(&self) -> Option<Backlog> {
        let queue = self.0.as_ref()?.as_ref();
        let metrics = JsFuture::from(start_method(queue, "metrics", &[]).ok()?).await.ok()?;
        // Accept both a `Date` and Unix milliseconds. A time of 0 counts as absent.
        let oldest = member(&metrics, "oldestMessageTimestamp");
        let oldest_ms = oldest.dyn_ref().map(Date::get_time).or(oldest.as_f64());
        Some(Backlog {
            messages: member(&metrics, "backlogCount").as_f64()? as i64,
            oldest_at: oldest_ms.filter(|ms| *ms > 0.0).map(|ms| Millis::new(ms as i64)),
        })
    }
}
