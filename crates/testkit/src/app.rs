//! A fake app that receives the events which Sealpost's webhook posts, and a helper that runs the webhook.

use std::cell::{Cell, RefCell};
use std::future::poll_fn;
use std::pin::Pin;
use std::rc::Rc;
use std::task::Poll;
use std::time::Duration;

use sealpost::mail::time::Millis;
use sealpost::pipeline::app_events::webhook::{RunState, deliver_events};
use sealpost::ports::webhook::{Post, PostError, WebhookSender};
use serde_json::Value as Json;

use super::clock::TestClock;
use super::world::TestWorld;

/// A request that the app received.
pub struct Posted {
    pub url: String,
    /// The name of the service binding through which the request came, if any.
    pub binding: Option<String>,
    pub headers: Vec<(&'static str, String)>,
    pub body: String,
    pub event: Json,
    pub at: Millis,
}

type Responder = Box<dyn Fn(&Posted) -> Result<u16, PostError>>;

/// Responds with 200 unless a test calls `responds`. A simulated timeout advances the clock by the post's time limit.
pub struct TestApp {
    clock: TestClock,
    response: RefCell<Responder>,
    posted: RefCell<Vec<Posted>>,
    /// Returns the response time of the endpoint at a URL.
    pub latency: Cell<fn(&str) -> Duration>,
    /// Each post in flight holds a clone, so the reference count shows how many there are.
    in_flight: Rc<()>,
    /// The most posts that were open at once.
    pub peak_in_flight: Cell<usize>,
}

impl TestApp {
    pub fn new(clock: TestClock) -> Self {
        Self {
            clock,
            response: RefCell::new(Box::new(|_| Ok(200))),
            posted: RefCell::default(),
            latency: Cell::new(|_| Duration::ZERO),
            in_flight: Rc::default(),
            peak_in_flight: Cell::new(0),
        }
    }

    /// Returns the requests received since the last call.
    pub fn take_posted(&self) -> Vec<Posted> {
        self.posted.take()
    }

    pub fn responds(&self, respond: impl Fn(&Posted) -> Result<u16, PostError> + 'static) {
        *self.response.borrow_mut() = Box::new(respond);
    }
}

impl WebhookSender for TestApp {
    async fn post(&self, post: Post<'_>) -> Result<u16, PostError> {
        let posted = Posted {
            url: post.url.to_owned(),
            binding: post.binding.map(str::to_owned),
            headers: post.headers.to_vec(),
            body: post.body.to_owned(),
            event: serde_json::from_str(post.body).unwrap(),
            at: self.clock.now(),
        };
        let response = self.response.borrow()(&posted);
        self.posted.borrow_mut().push(posted);
        let in_flight = Rc::clone(&self.in_flight);
        // The `- 1` excludes the reference that `self` holds.
        self.peak_in_flight
            .set(self.peak_in_flight.get().max(Rc::strong_count(&in_flight) - 1));
        let latency = match response {
            Err(PostError::TimedOut) => post.timeout,
            _ => self.latency.get()(post.url),
        };
        if !latency.is_zero() {
            self.clock.sleep(latency).await;
        }
        response
    }
}

impl TestWorld {
    /// Runs the webhook, including the follow-up runs that it starts, and returns the requests that the app received.
    pub async fn run_webhook(&self) -> Vec<Posted> {
        let runs_to_start = RefCell::new(vec![RunState::default()]);
        // The state passes through its text form, as it does when the Worker calls itself to start a run.
        let start = async |next: RunState| runs_to_start.borrow_mut().extend(RunState::from_text(&next.to_text()));
        let mut runs: Vec<Pin<Box<dyn Future<Output = ()>>>> = Vec::new();
        // A minimal executor: it polls all runs concurrently, adds those that they start, and ends when none is left.
        poll_fn(|context| {
            loop {
                for run_state in runs_to_start.take() {
                    runs.push(Box::pin(deliver_events(self, &self.config, run_state, start)));
                }
                runs.retain_mut(|run| run.as_mut().poll(context).is_pending());
                if runs_to_start.borrow().is_empty() {
                    return if runs.is_empty() {
                        Poll::Ready(())
                    } else {
                        Poll::Pending
                    };
                }
            }
        })
        .await;
        self.app.take_posted()
    }
}
