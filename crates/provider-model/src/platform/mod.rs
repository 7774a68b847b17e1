//! What the server asks of whatever it runs on: time, tasks, and a request to the receiver of events.

use std::time::Duration;

/// How long a receiver of delivery news may take, in milliseconds: Svix's limit.
const WEBHOOK_MS_MAX: u64 = 15_000;

/// One signed event on its way.
pub(super) struct SignedEvent {
    pub(super) url: String,
    pub(super) svix_id: String,
    pub(super) timestamp_s: i64,
    pub(super) signature: String,
    pub(super) body: String,
}

impl SignedEvent {
    fn headers(&self) -> [(&'static str, String); 5] {
        [
            ("content-type", "application/json".to_owned()),
            ("user-agent", "Svix-Webhooks/1 (provider model)".to_owned()),
            ("svix-id", self.svix_id.clone()),
            ("svix-timestamp", self.timestamp_s.to_string()),
            ("svix-signature", self.signature.clone()),
        ]
    }
}

#[cfg(not(target_arch = "wasm32"))]
mod native;
#[cfg(target_arch = "wasm32")]
mod node;

#[cfg(not(target_arch = "wasm32"))]
pub(super) use native::{apart, post, sleep, wall_ms};
#[cfg(target_arch = "wasm32")]
pub(super) use node::{apart, post};
#[cfg(target_arch = "wasm32")]
pub use node::{sleep, wall_ms};
