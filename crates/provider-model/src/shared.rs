//! The state that all handlers of the fake provider's server share: the model, a movable clock, and the webhook.
//!
//! It also suspends requests for injected faults. A *held* request continues when the test calls `POST /_/release`. A
//! *stalled* request never gets a complete response.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::extract::State;
use serde::{Deserialize, Serialize};
use tokio::sync::{Notify, watch};

use super::event_loop::fresh_event_id;
use super::model::{Model, Settings};
use super::platform::{sleep, wall_ms};
use sealpost::mail::time::Millis;

/// The longest time that a request is held or stalled, in milliseconds. It exceeds every client's timeout.
const WAIT_MS_MAX: u64 = 600_000;

/// The server's initial configuration, which a reset restores.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The provider's own settings.
    pub settings: Settings,
    /// How long each request takes at least, in milliseconds.
    pub latency_ms: u64,
    /// The receiver of provider events, if any.
    pub webhook: Option<Webhook>,
}

/// The URL to which provider events are posted, and the secret that signs them.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Webhook {
    /// An `http` address; under Node.js also an `https` one.
    pub url: String,
    /// As Svix writes it: `whsec_` and base64.
    pub secret: String,
    /// Whether every accepted mail gets its events automatically. Otherwise each event needs a `POST /_/deliver`.
    #[serde(default)]
    pub auto: bool,
}

/// The numbers of currently suspended requests.
#[derive(Serialize)]
pub(super) struct Waiting {
    /// Requests that wait for a release.
    pub(super) held: usize,
    /// Requests that never get a complete response.
    pub(super) stalled: usize,
}

/// The server's settings that the control endpoints can change.
#[derive(Clone)]
pub(super) struct Controls {
    pub(super) webhook: Option<Webhook>,
    pub(super) latency_ms: u64,
    clock_offset_ms: i64,
}

/// The extractor with which a handler gets the server's state.
pub(super) type SharedState = State<Arc<Shared>>;

/// The state of a running server.
pub(super) struct Shared {
    model: Mutex<Model>,
    controls: Mutex<Controls>,
    initial_controls: Controls,
    initial_rate_limit: u32,
    /// Wakes the loop that posts events, when events are added or the clock is moved.
    event_signal: Notify,
    /// Wakes the held requests. Each has one receiver, so the channel also counts them.
    held: watch::Sender<()>,
    /// Wakes and counts the stalled requests in the same way.
    stalled: watch::Sender<()>,
}

impl Shared {
    pub(super) fn new(options: Options) -> Arc<Self> {
        let controls = Controls {
            webhook: options.webhook,
            latency_ms: options.latency_ms,
            clock_offset_ms: 0,
        };
        Arc::new(Self {
            model: Mutex::new(Model::new(options.settings)),
            controls: Mutex::new(controls.clone()),
            initial_controls: controls,
            initial_rate_limit: options.settings.per_second,
            event_signal: Notify::new(),
            held: watch::Sender::new(()),
            stalled: watch::Sender::new(()),
        })
    }

    /// Locks the controls. Drop the guard before calling any other method, since most of them need this lock.
    pub(super) fn controls(&self) -> MutexGuard<'_, Controls> {
        self.controls.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Locks the model. A poisoned lock is ignored, because the model leaves no partial updates behind.
    pub(super) fn model(&self) -> MutexGuard<'_, Model> {
        self.model.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The provider's time.
    pub(super) fn now(&self) -> Millis {
        Millis::new(wall_ms().saturating_add(self.controls().clock_offset_ms))
    }

    /// Moves the provider's clock forward, or back.
    pub(super) fn advance_clock(&self, by_ms: i64) {
        let mut controls = self.controls();
        controls.clock_offset_ms = controls.clock_offset_ms.saturating_add(by_ms);
        self.event_signal.notify_one();
    }

    /// Sets the provider's clock; it runs on from there.
    pub(super) fn set_clock(&self, now_ms: i64) {
        self.controls().clock_offset_ms = now_ms.saturating_sub(wall_ms());
        self.event_signal.notify_one();
    }

    /// Sleeps for the configured latency plus `extra_ms`, the delay of an injected fault.
    pub(super) async fn simulate_latency(&self, extra_ms: u64) {
        let ms = self.controls().latency_ms.saturating_add(extra_ms);
        if ms > 0 {
            sleep(Duration::from_millis(ms)).await;
        }
    }

    pub(super) fn webhook(&self) -> Option<Webhook> {
        self.controls().webhook.clone()
    }

    /// Schedules the events of an accepted mail, if automatic events are on. An unknown id is ignored.
    pub(super) fn schedule_events(&self, id: &str) {
        if self.webhook().is_some_and(|webhook| webhook.auto) {
            self.model().schedule_events(self.now(), id, fresh_event_id);
            self.event_signal.notify_one();
        }
    }

    /// Waits until events are added or the clock is moved.
    pub(super) async fn events_changed(&self) {
        self.event_signal.notified().await;
    }

    pub(super) fn waiting(&self) -> Waiting {
        Waiting {
            held: self.held.receiver_count(),
            stalled: self.stalled.receiver_count(),
        }
    }

    /// Resumes all held requests, and returns their number.
    pub(super) fn release(&self) -> usize {
        let held = self.waiting().held;
        self.held.send_replace(());
        held
    }

    /// Restores the initial state, and closes the connections of suspended requests.
    pub(super) fn reset(&self) {
        let mut model = self.model();
        model.set_rate_limit(self.initial_rate_limit);
        model.reset();
        drop(model);
        *self.controls() = self.initial_controls.clone();
        self.held.send_replace(());
        self.stalled.send_replace(());
    }

    /// Waits for a release or a reset.
    pub(super) async fn hold(&self) {
        wait_for_signal(self.held.subscribe()).await;
    }

    /// Waits for a reset. The request counts as stalled even before the future is polled.
    pub(super) fn stall(&self) -> impl Future<Output = ()> + Send + use<> {
        wait_for_signal(self.stalled.subscribe())
    }
}

/// Returns at the next signal, at shutdown, or after `WAIT_MS_MAX`.
async fn wait_for_signal(mut receiver: watch::Receiver<()>) {
    tokio::select! {
        _ = receiver.changed() => {}
        () = sleep(Duration::from_millis(WAIT_MS_MAX)) => {}
    }
}
