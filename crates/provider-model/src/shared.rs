//! The state that all handlers of the fake provider's server share: the model, a movable clock, and the webhook.
//!
//! It also suspends requests for injected faults. A *held* request continues when the test calls `POST /_/release`. A
//! *stalled* request never gets a complete response.

use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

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
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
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

/// Counts releases and resets. A suspended request wakes when a counter changes.
#[derive(Clone, Copy, Debug, Default)]
struct Signals {
    releases: u64,
    resets: u64,
}

/// The numbers of currently suspended requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(super) struct Waiting {
    /// Requests that wait for a release.
    pub(super) held: u64,
    /// Requests that never get a complete response.
    pub(super) stalled: u64,
}

/// The state of a running server.
#[derive(Debug)]
pub(super) struct Shared {
    options: Options,
    model: Mutex<Model>,
    webhook: Mutex<Option<Webhook>>,
    clock_offset_ms: AtomicI64,
    latency_ms: AtomicU64,
    signals: watch::Sender<Signals>,
    /// Wakes the loop that posts events, when events are added or the clock is moved.
    event_signal: Notify,
    held: AtomicU64,
    stalled: AtomicU64,
}

/// A guard that increments a counter of suspended requests, and decrements it when dropped.
struct Counted<F: Fn(&Shared) -> &AtomicU64> {
    shared: Arc<Shared>,
    counter: F,
}

impl<F: Fn(&Shared) -> &AtomicU64> Counted<F> {
    fn new(shared: Arc<Shared>, counter: F) -> Self {
        counter(&shared).fetch_add(1, Ordering::SeqCst);
        Self { shared, counter }
    }
}

impl<F: Fn(&Shared) -> &AtomicU64> Drop for Counted<F> {
    fn drop(&mut self) {
        (self.counter)(&self.shared).fetch_sub(1, Ordering::SeqCst);
    }
}

impl Shared {
    pub(super) fn new(options: Options) -> Arc<Self> {
        Arc::new(Self {
            model: Mutex::new(Model::new(options.settings)),
            webhook: Mutex::new(options.webhook.clone()),
            clock_offset_ms: AtomicI64::new(0),
            latency_ms: AtomicU64::new(options.latency_ms),
            signals: watch::Sender::new(Signals::default()),
            event_signal: Notify::new(),
            held: AtomicU64::new(0),
            stalled: AtomicU64::new(0),
            options,
        })
    }

    /// Locks the model. A poisoned lock is ignored, because the model leaves no partial updates behind.
    pub(super) fn model(&self) -> MutexGuard<'_, Model> {
        self.model.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The provider's time.
    pub(super) fn now(&self) -> Millis {
        Millis::new(wall_ms().saturating_add(self.clock_offset_ms.load(Ordering::SeqCst)))
    }

    /// Moves the provider's clock forward, or back.
    pub(super) fn advance_clock(&self, by_ms: i64) {
        let add = |offset: i64| Some(offset.saturating_add(by_ms));
        // The closure always returns `Some`, so the update cannot fail.
        let _ = self
            .clock_offset_ms
            .fetch_update(Ordering::SeqCst, Ordering::SeqCst, add);
        self.event_signal.notify_one();
    }

    /// Sets the provider's clock; it runs on from there.
    pub(super) fn set_clock(&self, now_ms: i64) {
        self.clock_offset_ms
            .store(now_ms.saturating_sub(wall_ms()), Ordering::SeqCst);
        self.event_signal.notify_one();
    }

    pub(super) fn latency_ms(&self) -> u64 {
        self.latency_ms.load(Ordering::SeqCst)
    }

    pub(super) fn set_latency(&self, ms: u64) {
        self.latency_ms.store(ms, Ordering::SeqCst);
    }

    /// Sleeps for the configured latency plus `extra_ms`, the delay of an injected fault.
    pub(super) async fn simulate_latency(&self, extra_ms: u64) {
        let ms = self.latency_ms().saturating_add(extra_ms);
        if ms > 0 {
            sleep(Duration::from_millis(ms)).await;
        }
    }

    pub(super) fn webhook(&self) -> Option<Webhook> {
        self.webhook.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(super) fn set_webhook(&self, webhook: Option<Webhook>) {
        *self.webhook.lock().unwrap_or_else(PoisonError::into_inner) = webhook;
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
            held: self.held.load(Ordering::SeqCst),
            stalled: self.stalled.load(Ordering::SeqCst),
        }
    }

    /// Resumes all held requests, and returns their number.
    pub(super) fn release(&self) -> u64 {
        let held = self.waiting().held;
        self.signals
            .send_modify(|signals| signals.releases = signals.releases.saturating_add(1));
        held
    }

    /// Restores the initial state, and closes the connections of suspended requests.
    pub(super) fn reset(&self) {
        let mut model = self.model();
        model.set_rate_limit(self.options.settings.per_second);
        model.reset();
        drop(model);
        self.clock_offset_ms.store(0, Ordering::SeqCst);
        self.set_latency(self.options.latency_ms);
        self.set_webhook(self.options.webhook.clone());
        self.signals
            .send_modify(|signals| signals.resets = signals.resets.saturating_add(1));
    }

    /// Waits for a release or a reset, at most for `WAIT_MS_MAX`.
    pub(super) async fn hold(self: &Arc<Self>) {
        // Subscribe before counting. A test may release as soon as it sees the count, and that signal must not be
        // missed.
        let listener = self.signals.subscribe();
        let _counted = Counted::new(Arc::clone(self), |shared: &Self| &shared.held);
        let start = *listener.borrow();
        wait(listener, move |now| {
            now.releases != start.releases || now.resets != start.resets
        })
        .await;
    }

    /// Waits for a reset, at most for `WAIT_MS_MAX`. The request counts as stalled even before the future is polled.
    pub(super) fn stall(self: &Arc<Self>) -> impl Future<Output = ()> + Send + use<> {
        let listener = self.signals.subscribe();
        let counted = Counted::new(Arc::clone(self), |shared: &Self| &shared.stalled);
        let start = listener.borrow().resets;
        async move {
            let _counted = counted;
            wait(listener, move |now| now.resets != start).await;
        }
    }
}

async fn wait(mut listener: watch::Receiver<Signals>, done: impl Fn(&Signals) -> bool) {
    // The caller continues in the same way after the signal, a shutdown or the timeout.
    tokio::select! {
        _ = listener.wait_for(|now| done(now)) => {}
        () = sleep(Duration::from_millis(WAIT_MS_MAX)) => {}
    }
}
