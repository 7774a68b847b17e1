//! The HTTP server of the fake provider. It passes requests for Resend's endpoints and Cloudflare's binding to the
//! model, and carries out the delays, stalls and closed connections that injected faults require.

use std::convert::Infallible;
use std::io;
use std::sync::Arc;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Extension, Path, Query, Request, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use futures_util::stream::{self, StreamExt};
use serde_json::json;

use super::binding::{request_of, result_of};
use super::cut::Cut;
use super::effect::{Wire, half};
use super::feed::Feed;
use super::list::{MAILS_MAX, VALIDATION_HEADER, Validation, id_at};
use super::model::{Call, Next, WireResponse};
use super::read::PageQuery;
use super::response::{ErrorName, Refusal, Reply};
use super::shared::{Options, Shared, SharedState};
use super::{control, event_loop, platform};

/// Resend's limit on a mail with its attachments in base64, in bytes.
const BODY_BYTES_MAX: usize = 40 * 1024 * 1024;
/// The `Content-Length` that a stalling response declares if its body is empty, so that the client waits for more.
const PROMISED_BYTES: usize = 64;

/// Returns the router, the feed of accepted mails, and a future that posts provider events while it is polled.
///
/// The caller must put a [`Cut`] into the extensions of each request. A handler sets that flag to close the connection
/// without responding.
pub fn server(options: Options) -> (Router, Feed, impl Future<Output = Infallible>) {
    let shared = Shared::new(options);
    let app = Router::new()
        .route("/emails", post(send).get(list))
        .route("/emails/batch", post(send_batch))
        .route("/binding", post(send_by_binding))
        .route("/emails/{id}", get(read))
        .nest("/_", control::routes())
        .fallback(unknown_endpoint)
        .method_not_allowed_fallback(wrong_method)
        .with_state(Arc::clone(&shared));
    (app, Feed(Arc::clone(&shared)), event_loop::post_events(shared))
}

/// The headers that the model reads, and which endpoint was called.
#[derive(Debug)]
struct RequestHead {
    authorization: Option<String>,
    user_agent: Option<String>,
    idempotency_key: Option<String>,
    /// For a batch, how invalid mails are handled. `None` for a single mail.
    batch: Option<Validation>,
    is_binding: bool,
}

impl RequestHead {
    fn new(headers: &HeaderMap) -> Self {
        Self {
            authorization: header_text(headers, "authorization"),
            user_agent: header_text(headers, "user-agent"),
            idempotency_key: header_text(headers, "idempotency-key"),
            batch: None,
            is_binding: false,
        }
    }

    fn call<'a>(&'a self, body: &'a [u8]) -> Call<'a> {
        Call {
            authorization: self.authorization.as_deref(),
            user_agent: self.user_agent.as_deref(),
            idempotency_key: self.idempotency_key.as_deref(),
            body,
            batch: self.batch,
            is_binding: self.is_binding,
        }
    }
}

/// Reads a header. Invalid UTF-8 becomes replacement characters.
pub(super) fn header_text(headers: &HeaderMap, name: &str) -> Option<String> {
    Some(String::from_utf8_lossy(headers.get(name)?.as_bytes()).into_owned())
}

async fn send(State(shared): SharedState, Extension(cut): Extension<Cut>, request: Request) -> Response {
    let head = RequestHead::new(request.headers());
    read_body_and_send(shared, cut, head, request).await
}

async fn send_batch(State(shared): SharedState, Extension(cut): Extension<Cut>, request: Request) -> Response {
    let head = RequestHead {
        batch: Some(Validation::of(
            header_text(request.headers(), VALIDATION_HEADER).as_deref(),
        )),
        ..RequestHead::new(request.headers())
    };
    read_body_and_send(shared, cut, head, request).await
}

/// `POST /binding`: stands in for Cloudflare's email binding when the Worker runs locally.
async fn send_by_binding(State(shared): SharedState, Extension(cut): Extension<Cut>, request: Request) -> Response {
    // The binding has no API key or user agent, but the model requires both, so supply dummies.
    let head = RequestHead {
        authorization: Some("Bearer re_binding".to_owned()),
        user_agent: Some("binding".to_owned()),
        is_binding: true,
        ..RequestHead::new(request.headers())
    };
    let message = whole_body(request).await.ok_or("E_CONTENT_TOO_LARGE");
    match message.and_then(|message| request_of(&message)) {
        Ok(body) => send_and_respond(shared, cut, head, body.into()).await,
        Err(code) => Reply::json(400, json!({ "code": code })).into_response(),
    }
}

async fn read_body_and_send(shared: Arc<Shared>, cut: Cut, head: RequestHead, request: Request) -> Response {
    let Some(body) = whole_body(request).await else {
        let refusal = Refusal::new(
            413,
            ErrorName::PayloadTooLarge,
            "The request body is too large or was cut off.",
        );
        let call = head.call(b"");
        return shared
            .model()
            .respond(shared.now(), &call, "POST", call.send_path(), Err(refusal))
            .into_response();
    };
    send_and_respond(shared, cut, head, body).await
}

/// Runs a send, and then responds, stalls or closes the connection, as its outcome specifies.
async fn send_and_respond(shared: Arc<Shared>, cut: Cut, head: RequestHead, body: Bytes) -> Response {
    let is_binding = head.is_binding;
    // A separate task, because a real provider finishes the send even if the client disconnects.
    let Some(WireResponse { reply, wire }) =
        platform::run_detached(run_in_model(Arc::clone(&shared), head, body)).await
    else {
        return close_connection(&cut);
    };
    let reply = if is_binding { result_of(&reply) } else { reply };
    match wire {
        Wire::Whole | Wire::AfterRelease => reply.into_response(),
        Wire::Cut => close_connection(&cut),
        Wire::Stall => {
            shared.stall().await;
            close_connection(&cut)
        }
        Wire::StallBody => stalled_response(&shared, reply),
    }
}

/// Reads the body. Returns `None` if it breaks off or is too large, which `Content-Length` may show without reading.
async fn whole_body(request: Request) -> Option<Bytes> {
    let declared = header_text(request.headers(), "content-length");
    if declared
        .and_then(|value| value.parse::<usize>().ok())
        .is_some_and(|bytes| bytes > BODY_BYTES_MAX)
    {
        return None;
    }
    axum::body::to_bytes(request.into_body(), BODY_BYTES_MAX).await.ok()
}

/// Runs one send through the model, and waits wherever the latency or a fault requires it.
async fn run_in_model(shared: Arc<Shared>, head: RequestHead, body: Bytes) -> WireResponse {
    let Ok(id) = fresh_id() else {
        let text = "The machine has no randomness to give.";
        return WireResponse::whole(Refusal::new(500, ErrorName::InternalServerError, text).reply());
    };
    let arrival = shared.model().arrive(shared.now(), &head.call(&body));
    shared.simulate_latency(arrival.wait_ms).await;
    let (ticket, held) = match arrival.next {
        Next::Responded(outcome) => return outcome,
        Next::Running { ticket, held } => (ticket, held),
    };
    // The fault `hold` suspends the request before the mail is accepted, until the test calls `POST /_/release`.
    if held {
        shared.hold().await;
    }
    let mut outcome = shared.model().finish(shared.now(), ticket, &id);
    // Schedule events for every id that this send may have assigned. Unused ids, as after a repeated request, are
    // ignored.
    let mails = if head.batch.is_some() { MAILS_MAX } else { 1 };
    for index in 0..mails {
        shared.schedule_events(&id_at(&id, index));
    }
    // The fault `hold_accepted` suspends only the response. If the model is reset meanwhile, the connection closes.
    if outcome.wire == Wire::AfterRelease {
        shared.hold().await;
        if !shared.model().complete_after_release(ticket) {
            outcome.wire = Wire::Cut;
        }
    }
    outcome
}

/// `GET /emails/{id}`. Faults apply only to sends, so reads have an extra delay of 0.
async fn read(State(shared): SharedState, Path(id): Path<String>, headers: HeaderMap) -> Reply {
    shared.simulate_latency(0).await;
    shared
        .model()
        .get(shared.now(), &RequestHead::new(&headers).call(b""), &id)
}

/// `GET /emails`: a page of the accepted mails.
async fn list(State(shared): SharedState, Query(query): Query<PageQuery>, headers: HeaderMap) -> Reply {
    shared.simulate_latency(0).await;
    shared
        .model()
        .list(shared.now(), &RequestHead::new(&headers).call(b""), &query)
}

async fn unknown_endpoint(State(shared): SharedState, request: Request) -> Reply {
    let refusal = Refusal::new(404, ErrorName::NotFound, "The requested endpoint does not exist");
    refuse_request(&shared, &request, refusal)
}

async fn wrong_method(State(shared): SharedState, request: Request) -> Reply {
    let text = "This endpoint does not support the specified HTTP method.";
    refuse_request(&shared, &request, Refusal::new(405, ErrorName::MethodNotAllowed, text))
}

/// Records and refuses a request. Authentication and the rate limit come first.
fn refuse_request(shared: &Shared, request: &Request, refusal: Refusal) -> Reply {
    shared.model().respond(
        shared.now(),
        &RequestHead::new(request.headers()).call(b""),
        request.method().as_str(),
        request.uri().path(),
        Err(refusal),
    )
}

/// Closes the connection. The returned response only satisfies the handler's type, and is never sent.
fn close_connection(cut: &Cut) -> Response {
    cut.throw();
    StatusCode::SERVICE_UNAVAILABLE.into_response()
}

impl IntoResponse for Reply {
    /// Invalid header values are omitted.
    fn into_response(self) -> Response {
        let mut response = Response::new(Body::from(self.body));
        *response.status_mut() = StatusCode::from_u16(self.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let content_type = self.content_type.map(|value| ("content-type", value.to_owned()));
        for (name, value) in content_type.into_iter().chain(self.headers) {
            if let Ok(value) = HeaderValue::from_str(&value) {
                response.headers_mut().append(name, value);
            }
        }
        response
    }
}

/// Returns a response that declares its full length, sends half of its body and then stalls.
fn stalled_response(shared: &Shared, reply: Reply) -> Response {
    let promised = if reply.body.is_empty() {
        PROMISED_BYTES
    } else {
        reply.body.len()
    };
    let first = half(&reply.body);
    let stall = shared.stall();
    let begin = stream::once(async move { Ok::<_, io::Error>(Bytes::from(first)) });
    let never = stream::once(async move {
        stall.await;
        Err(io::ErrorKind::ConnectionAborted.into())
    });
    let mut response = reply.with_header("content-length", promised).into_response();
    *response.body_mut() = Body::from_stream(begin.chain(never));
    response
}

/// A random UUID (RFC 9562, version 4), as Resend's message ids look.
pub(super) fn fresh_id() -> Result<String, getrandom::Error> {
    let mut bytes = [0_u8; 16];
    getrandom::fill(&mut bytes)?;
    // Overwrite the four version bits with 4, and the two variant bits with binary 10.
    bytes[6] = (bytes[6] & 0x0f) | 0x40;
    bytes[8] = (bytes[8] & 0x3f) | 0x80;
    let mut id = hex::encode(bytes);
    for hyphen_index in [8, 13, 18, 23] {
        id.insert(hyphen_index, '-');
    }
    Ok(id)
}
