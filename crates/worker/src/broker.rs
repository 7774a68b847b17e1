//! Puts messages into the main Cloudflare Queue, and reads the size of its backlog.

use js_sys::{Date, Function, Promise, Reflect};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use worker::{Env, Queue, QueueContentType, RawMessageBuilder, SendMessage};

use sealpost::mail::time::Millis;
use sealpost::ports::{Backlog, Broker, BrokerError, QueueMessage};

/// The binding of the main queue's producer.
const BINDING: &str = "OUTBOX_QUEUE";

/// The main queue, or `None` if the Worker lacks the binding.
pub(super) struct QueueBroker(Option<Queue>);

impl QueueBroker {
    /// Without the binding every send fails. The mails then stay in the database, and `/health` reports the cause.
    pub(super) fn of(env: &Env) -> Self {
        Self(env.queue(BINDING).ok())
    }
}

/// Converts a count or a time of the platform, which is a whole number that a double holds exactly.
#[allow(clippy::cast_possible_truncation, reason = "casts from floats saturate")]
fn to_integer(number: f64) -> i64 {
    number as i64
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

    /// Calls the queue's `metrics()`, which the `worker` crate does not wrap and older runtimes do not have.
    async fn backlog(&self) -> Option<Backlog> {
        let queue = self.0.as_ref()?.as_ref();
        let method = Reflect::get(queue, &"metrics".into())
            .ok()?
            .dyn_into::<Function>()
            .ok()?;
        let promise = method.call0(queue).ok()?.dyn_into::<Promise>().ok()?;
        let metrics = JsFuture::from(promise).await.ok()?;
        let number = |name: &str| Reflect::get(&metrics, &name.into()).ok();
        // Accept both a `Date` and Unix milliseconds. A time of 0 counts as absent.
        let oldest = number("oldestMessageTimestamp").and_then(|value| match value.dyn_ref::<Date>() {
            Some(date) => Some(date.get_time()),
            None => value.as_f64(),
        });
        Some(Backlog {
            messages: to_integer(number("backlogCount")?.as_f64()?),
            oldest_at: oldest.filter(|at| *at > 0.0).map(|at| Millis::new(to_integer(at))),
        })
    }
}
