//! The platform functions that the fake provider's server needs: time, tasks, and posting a provider event.
//!
//! The server runs natively in Rust tests, and as Wasm under Node.js in the npm package.

use std::time::Duration;

/// The timeout for posting an event, in milliseconds. It is the limit of Svix, which delivers Resend's webhooks.
const WEBHOOK_MS_MAX: u32 = 15_000;

/// A signed provider event that is ready to be posted.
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
pub(super) use native::{post, run_detached, sleep, wall_ms};
#[cfg(target_arch = "wasm32")]
pub(super) use node::{post, run_detached};
#[cfg(target_arch = "wasm32")]
pub use node::{sleep, wall_ms};
