//! The HTTP server of the fake provider. It passes requests for Resend's endpoints and Cloudflare's binding to the
//! model, and carries out the delays, stalls and closed connections that injected faults require.

use std::convert::Infallible;
use std::io;
use std::sync::Arc;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Extension, Path, Query, State};
use axum::http::request::Parts;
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
        .route("/emails/batch", post(send))
        .route("/binding", post(send))
        .route("/emails/{id}", get(read))
        .nest("/_", control::routes())
        .fallback(unknown_endpoint)
        .method_not_allowed_fallback(wrong_method)
        .with_state(Arc::clone(&shared));
    (app, Feed(Arc::clone(&shared)), event_loop::post_events(shared))
}

/// Reads a header. A value that is not UTF-8 becomes a replacement character.
pub(super) fn header_text<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    Some(str::from_utf8(headers.get(name)?.as_bytes()).unwrap_or("\u{fffd}"))
}

/// The model's view of a request without a body.
fn call_of(headers: &HeaderMap) -> Call<'_> {
    Call {
        authorization: header_text(headers, "authorization"),
        user_agent: header_text(headers, "user-agent"),
        idempotency_key: header_text(headers, "idempotency-key"),
        ..Call::default()
    }
}

/// The model's view of a request to one of the three endpoints that send.
fn send_call_of<'a>(head: &'a Parts, body: &'a [u8]) -> Call<'a> {
    let call = Call {
        body,
        ..call_of(&head.headers)
    };
    match head.uri.path() {
        "/emails/batch" => Call {
            batch: Some(Validation::of(header_text(&head.headers, VALIDATION_HEADER))),
            ..call
        },
        // This endpoint stands in for Cloudflare's email binding when the Worker runs locally. The binding has no API
        // key or user agent, but the model requires both, so supply dummies.
        "/binding" => Call {
            authorization: Some("Bearer re_binding"),
            user_agent: Some("binding"),
            is_binding: true,
            ..call
        },
        _ => call,
    }
}

/// Runs a send, and then responds, stalls or closes the connection, as its outcome specifies.
async fn send(State(shared): SharedState, Extension(cut): Extension<Cut>, head: Parts, body: Body) -> Response {
    let call = send_call_of(&head, b"");
    let is_binding = call.is_binding;
    let binding_error = |code| Reply::json(400, json!({ "code": code })).into_response();
    let body = match whole_body(&head.headers, body).await {
        Some(message) if is_binding => match request_of(&message) {
            Ok(body) => body.into(),
            Err(code) => return binding_error(code),
        },
        Some(body) => body,
        None if is_binding => return binding_error("E_CONTENT_TOO_LARGE"),
        None => {
            let text = "The request body is too large or was cut off.";
            let refusal = Refusal::new(413, ErrorName::PayloadTooLarge, text);
            return refuse_request(&shared, &head, refusal).into_response();
        }
    };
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
async fn whole_body(headers: &HeaderMap, body: Body) -> Option<Bytes> {
    let declared_bytes = header_text(headers, "content-length").and_then(|value| value.parse().ok());
    if declared_bytes > Some(BODY_BYTES_MAX) {
        return None;
    }
    axum::body::to_bytes(body, BODY_BYTES_MAX).await.ok()
}

/// Runs one send through the model, and waits wherever the latency or a fault requires it.
async fn run_in_model(shared: Arc<Shared>, head: Parts, body: Bytes) -> WireResponse {
    let Some(id) = fresh_id() else {
        let text = "The machine has no randomness to give.";
        return WireResponse::whole(Refusal::new(500, ErrorName::InternalServerError, text).reply());
    };
    let call = send_call_of(&head, &body);
    let arrival = shared.model().arrive(shared.now(), &call);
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
    let mails = if call.batch.is_some() { MAILS_MAX } else { 1 };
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
    shared.model().get(shared.now(), &call_of(&headers), &id)
}

/// `GET /emails`: a page of the accepted mails.
async fn list(State(shared): SharedState, Query(query): Query<PageQuery>, headers: HeaderMap) -> Reply {
    shared.simulate_latency(0).await;
    shared.model().list(shared.now(), &call_of(&headers), &query)
}

async fn unknown_endpoint(State(shared): SharedState, head: Parts) -> Reply {
    let refusal = Refusal::new(404, ErrorName::NotFound, "The requested endpoint does not exist");
    refuse_request(&shared, &head, refusal)
}

async fn wrong_method(State(shared): SharedState, head: Parts) -> Reply {
    let text = "This endpoint does not support the specified HTTP method.";
    refuse_request(&shared, &head, Refusal::new(405, ErrorName::MethodNotAllowed, text))
}

/// Records and refuses a request. Authentication and the rate limit come first.
fn refuse_request(shared: &Shared, head: &Parts, refusal: Refusal) -> Reply {
    let call = call_of(&head.headers);
    shared
        .model()
        .respond(shared.now(), &call, head.method.as_str(), head.uri.path(), Err(refusal))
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

/// A random UUID (RFC 9562, version 4), as Resend's message ids look. `None` if the machine has no randomness.
pub(super) fn fresh_id() -> Option<String> {
    let mut bytes = [0_u8; 16];
    getrandom::fill(&mut bytes).ok()?;
    // Overwrite the four version bits with 4, and the two variant bits with binary 10.
    bytes[6] = (bytes[6] & 0x0f) | 0x40;
    bytes[8] = (bytes[8] & 0x3f) | 0x80;
    let mut id = hex::encode(bytes);
    for hyphen_index in [8, 13, 18, 23] {
        id.insert(hyphen_index, '-');
    }
    Some(id)
}
