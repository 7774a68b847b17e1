//! Simulates request bodies that arrive slowly, for tests of upload timeouts and memory limits.

use std::time::Duration;

use sealpost::api::{Body, respond, with_body};
use sealpost::http::{Request, Response};
use sealpost::ports::{BodyParts, BrokeOff};

use super::clock::TestClock;
use super::world::TestWorld;

/// A body of `POST /emails`, and how it arrives.
#[derive(Clone)]
pub struct Upload {
    /// The app's bearer token.
    pub app: &'static str,
    pub body: String,
    /// The `Content-Length` header, which may declare more bytes than `body` has.
    pub length: Option<usize>,
    /// The bytes that arrive at once.
    pub initial_bytes: usize,
    /// The bytes that arrive in each second after that.
    pub bytes_per_second: usize,
}

impl Upload {
    /// A body that arrives at once.
    pub fn at_once(app: &'static str, body: String) -> Self {
        Self {
            app,
            length: Some(body.len()),
            initial_bytes: body.len(),
            bytes_per_second: 0,
            body,
        }
    }
}

struct Parts<'a> {
    clock: &'a TestClock,
    rest: &'a [u8],
    /// The bytes of `rest` that have arrived.
    arrived: usize,
    bytes_per_second: usize,
}

impl BodyParts for Parts<'_> {
    async fn next(&mut self) -> Result<Option<Vec<u8>>, BrokeOff> {
        const PART_BYTES: usize = 64 * 1024;
        if self.rest.is_empty() {
            return Ok(None);
        }
        while self.arrived == 0 {
            self.clock.sleep(Duration::from_secs(1)).await;
            self.arrived = self.bytes_per_second;
        }
        let (part, rest) = self.rest.split_at(self.arrived.min(self.rest.len()).min(PART_BYTES));
        (self.rest, self.arrived) = (rest, self.arrived - part.len());
        Ok(Some(part.to_vec()))
    }
}

impl TestWorld {
    /// Enables the Worker's limit on the memory that concurrent requests use, and makes concurrent sleeps end in the
    /// order of their wake times.
    pub fn with_memory(mut self) -> Self {
        self.clock.wake_in_order();
        self.memory = Some(Default::default());
        self
    }

    /// Sends a body after `delay`. Returns the response, and how long it took. Its mail stays `pending`.
    pub async fn upload(&self, delay: Duration, upload: &Upload) -> (Response, Duration) {
        self.clock.sleep(delay).await;
        let (began, token) = (self.clock.now(), format!("Bearer {}", upload.app));
        let length = upload.length.map(|length| length.to_string());
        let headers: Vec<_> = length.iter().map(|length| ("content-length", &**length)).collect();
        let request = Request {
            method: "POST",
            path: "/emails",
            authorization: Some(&token),
            content_type: Some("application/json"),
            headers: &headers,
            ..Request::default()
        };
        let parts = Parts {
            clock: &self.clock,
            rest: upload.body.as_bytes(),
            arrived: upload.initial_bytes,
            bytes_per_second: upload.bytes_per_second,
        };
        // `with_body` reads the parts under the Worker's limits, and then calls this closure. `uploads` holds the
        // attachments that it took out of the text while reading.
        let handle = async |Body { text, uploads }| {
            let whole = Request {
                body: text.as_deref(),
                uploads: &uploads,
                ..request.clone()
            };
            respond(self, &self.config, &whole).await
        };
        let response = with_body(self, &self.config, &request, parts, handle).await;
        (response, self.clock.now().since(began))
    }
}
