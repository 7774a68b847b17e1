//! The app's endpoint for events.

use std::cell::RefCell;

use sealpost::pipeline::app_events::webhook::deliver_events;
use sealpost::ports::webhook::{Post, PostError, WebhookSender};
use serde_json::Value as Json;

use super::clock::HandClock;
use super::world::TestWorld;

/// A request that the app got.
pub struct Posted {
    pub url: String,
    pub binding: Option<String>,
    pub headers: Vec<(&'static str, String)>,
    pub body: String,
    pub event: Json,
}

type Answer = Box<dyn Fn(&Posted) -> Result<u16, PostError>>;

/// It accepts everything, unless a test says otherwise. A timeout takes its time.
pub struct TestApp {
    clock: HandClock,
    answer: RefCell<Answer>,
    posted: RefCell<Vec<Posted>>,
}

impl TestApp {
    pub fn new(clock: HandClock) -> Self {
        Self {
            clock,
            answer: RefCell::new(Box::new(|_| Ok(200))),
            posted: RefCell::default(),
        }
    }

    pub fn answers(&self, answer: impl Fn(&Posted) -> Result<u16, PostError> + 'static) {
        *self.answer.borrow_mut() = Box::new(answer);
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
        };
        let answer = self.answer.borrow()(&posted);
        self.posted.borrow_mut().push(posted);
        if answer == Err(PostError::TimedOut) {
            self.clock.sleep(post.timeout).await;
        }
        answer
    }
}

impl TestWorld {
    /// One run of the webhook. Returns what the app got.
    pub async fn run_webhook(&self) -> Vec<Posted> {
        deliver_events(self, &self.config).await;
        self.app.posted.take()
    }
}
