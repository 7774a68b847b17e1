//! Exposes the provider model, a mock of the mail providers' APIs, to JavaScript. A Node.js HTTP server passes each
//! request to `Provider::respond` and writes the result to its socket.

use axum::Router;
use axum::body::{Body, BodyDataStream};
use axum::http::{HeaderName, HeaderValue, Request};
use futures_util::StreamExt as _;
use tower_service::Service as _;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::spawn_local;

use sealpost_provider_model::cut::Cut;
use sealpost_provider_model::model::Settings;
use sealpost_provider_model::{Feed, Options, server};

/// The mock provider. It responds like Resend, and posts its events to the URL that `POST /_/webhook` registers.
#[wasm_bindgen]
pub struct Provider {
    router: Router,
    /// Collects the accepted mails and events for the local inbox page.
    feed: Feed,
}

#[wasm_bindgen]
impl Provider {
    /// Starts a mock with a rate limit per second (0 for none) and a minimum latency for each request.
    ///
    /// With `example_domains_allowed`, it accepts recipients at `example.com` and `test.com`, which Resend refuses.
    #[wasm_bindgen(constructor)]
    pub fn new(per_second: u32, latency_ms: u32, example_domains_allowed: bool) -> Self {
        // `post_events` is a future that never ends.
        let (router, feed, post_events) = server(Options {
            settings: Settings {
                per_second,
                example_domains_allowed,
            },
            latency_ms: latency_ms.into(),
            webhook: None,
        });
        spawn_local(async move { match post_events.await {} });
        Self { router, feed }
    }

    /// Returns the next new mail or event for the local inbox page, as JSON.
    #[wasm_bindgen(js_name = takeChange)]
    pub fn take_change(&self) -> Option<String> {
        self.feed.take()
    }

    /// Handles one request. `headers` alternates names and values.
    ///
    /// # Errors
    /// If the method or the URL is invalid.
    pub async fn respond(
        &self,
        method: String,
        url: String,
        headers: Vec<String>,
        body: Vec<u8>,
    ) -> Result<ModelResponse, JsValue> {
        // A handler sets this flag to simulate a connection that closes without a response.
        let cut = Cut::default();
        let request = Request::builder()
            .method(method.as_str())
            .uri(url)
            .extension(cut.clone());
        let mut request = request
            .body(Body::from(body))
            .map_err(|_| "invalid HTTP method or URL")?;
        let (pairs, _) = headers.as_chunks();
        for [name, value] in pairs {
            if let (Ok(name), Ok(value)) = (name.parse::<HeaderName>(), HeaderValue::from_str(value)) {
                request.headers_mut().append(name, value);
            }
        }
        let Ok(response) = self.router.clone().call(request).await;
        let (head, body) = response.into_parts();
        let text = |value: &HeaderValue| String::from_utf8_lossy(value.as_bytes()).into_owned();
        Ok(ModelResponse {
            status: (!cut.is_thrown()).then_some(head.status.as_u16()),
            headers: head
                .headers
                .iter()
                .flat_map(|(name, value)| [name.to_string(), text(value)])
                .collect(),
            body: body.into_data_stream(),
        })
    }
}

/// The mock's response, whose body JavaScript reads in chunks.
#[wasm_bindgen]
pub struct ModelResponse {
    /// The HTTP status, or `None` if the server should close the connection without responding.
    pub status: Option<u16>,
    /// The headers, alternating names and values.
    #[wasm_bindgen(getter_with_clone)]
    pub headers: Vec<String>,
    body: BodyDataStream,
}

#[wasm_bindgen]
impl ModelResponse {
    /// Returns the next chunk of the body, or `None` at the end.
    ///
    /// # Errors
    /// If the server should close the connection in the middle of the body.
    pub async fn piece(&mut self) -> Result<Option<Vec<u8>>, JsValue> {
        let piece = self.body.next().await.transpose();
        Ok(piece.map_err(|_| "the connection ends here")?.map(Vec::from))
    }
}
