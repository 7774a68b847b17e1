//! The HTTP server of the fake provider. It passes requests for Resend's endpoints and Cloudflare's binding to the
//! model, and carries out the delays, stalls and closed connections that injected faults require.

use std::convert::Infallible;
use std::io;
use std::sync::Arc;

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Extension, Path, Query, Request, State};
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use futures_util::stream::{self, StreamExt};
use serde::Deserialize;
use serde_json::json;

use super::binding::{request_of, result_of};
use super::cut::Cut;
use super::effect::{Wire, half};
use super::feed::Feed;
use super::list::{MAILS_MAX, VALIDATION_HEADER, Validation, id_at};
use super::model::{Call, Next, Outcome};
use super::read::PageQuery;
use super::response::{ErrorName, Refusal, Reply};
use super::shared::{Options, Shared};
use super::{control, event_loop, platform};

/// Resend's limit on a mail with its attachments in base64, in bytes.
const BODY_BYTES_MAX: usize = 40 * 1024 * 1024;
/// The `Content-Length` that a stalling response declares if its body is empty, so that the client waits for more.
const PROMISED_BYTES: usize = 64;

/// Runs the provider model on a listener until the future is dropped.
///
/// # Errors
/// The listener's error, if it cannot accept connections.
#[cfg(not(target_arch = "wasm32"))]
pub async fn serve(listener: tokio::net::TcpListener, options: Options) -> io::Result<()> {
    use axum::extract::ConnectInfo;
    use axum::middleware::{self, Next as Handler};

    use super::wire::CutListener;

    let (app, _, post_events) = server(options);
    let with_cut = async |ConnectInfo(cut): ConnectInfo<Cut>, mut request: Request, handler: Handler| {
        request.extensions_mut().insert(cut);
        handler.run(request).await
    };
    let app = app.layer(middleware::from_fn(with_cut));
    let server = axum::serve(CutListener(listener), app.into_make_service_with_connect_info::<Cut>());
    tokio::select! {
        ended = server.into_future() => ended,
        // The event loop never returns: its output type has no values.
        never = post_events => match never {},
    }
}

/// Returns the router, the feed of accepted mails, and a future that posts provider events while it is polled.
///
/// The caller must put a [`Cut`] into the extensions of each request. A handler sets that flag to close the connection
/// without responding.
pub fn server(options: Options) -> (Router, Feed, impl Future<Output = Infallible>) {
    let shared = Shared::new(options);
    let app = Router::new()
        .route("/emails", post(send).get(list))
        .route("/emails/batch", post(send_list))
        .route("/binding", post(send_by_binding))
        .route("/emails/{id}", get(read))
        .nest("/_", control::routes())
        .fallback(unknown_endpoint)
        .method_not_allowed_fallback(wrong_method)
        .with_state(Arc::clone(&shared));
    (app, Feed(Arc::clone(&shared)), event_loop::post_events(shared))
}

/// The headers that the model reads, and which endpoint was called. Invalid UTF-8 becomes replacement characters.
#[derive(Debug)]
struct RequestHead {
    authorization: Option<String>,
    user_agent: Option<String>,
    idempotency_key: Option<String>,
    /// The header that selects how a batch's invalid mails are handled.
    validation: Option<String>,
    /// Whether the request is for `/emails/batch`, whose body is a list of mails.
    is_list: bool,
    is_binding: bool,
}

impl RequestHead {
    fn of(headers: &HeaderMap) -> Self {
        let text = |name: HeaderName| {
            headers
                .get(name)
                .map(|value| String::from_utf8_lossy(value.as_bytes()).into_owned())
        };
        Self {
            authorization: text(header::AUTHORIZATION),
            user_agent: text(header::USER_AGENT),
            idempotency_key: text(HeaderName::from_static("idempotency-key")),
            validation: text(HeaderName::from_static(VALIDATION_HEADER)),
            is_list: false,
            is_binding: false,
        }
    }

    fn call<'a>(&'a self, body: &'a [u8]) -> Call<'a> {
        Call {
            authorization: self.authorization.as_deref(),
            user_agent: self.user_agent.as_deref(),
            idempotency_key: self.idempotency_key.as_deref(),
            body,
            list: self.is_list.then(|| Validation::of(self.validation.as_deref())),
            is_binding: self.is_binding,
        }
    }
}

async fn send(State(shared): State<Arc<Shared>>, Extension(cut): Extension<Cut>, request: Request) -> Response {
    let head = RequestHead::of(request.headers());
    handle_send(shared, cut, head, request).await
}

async fn send_list(State(shared): State<Arc<Shared>>, Extension(cut): Extension<Cut>, request: Request) -> Response {
    let head = RequestHead {
        is_list: true,
        ..RequestHead::of(request.headers())
    };
    handle_send(shared, cut, head, request).await
}

/// `POST /binding`: stands in for Cloudflare's email binding when the Worker runs locally.
async fn send_by_binding(
    State(shared): State<Arc<Shared>>,
    Extension(cut): Extension<Cut>,
    request: Request,
) -> Response {
    // The binding has no API key or user agent, but the model requires both, so supply dummies.
    let head = RequestHead {
        authorization: Some("Bearer re_binding".to_owned()),
        user_agent: Some("binding".to_owned()),
        is_binding: true,
        ..RequestHead::of(request.headers())
    };
    let body = match whole_body(request)
        .await
        .ok_or("E_CONTENT_TOO_LARGE")
        .and_then(|body| request_of(&body))
    {
        Ok(body) => Bytes::from(body),
        Err(code) => return to_response(Reply::json(400, json!({ "code": code }).to_string())),
    };
    match platform::run_detached(run_send(Arc::clone(&shared), head, body)).await {
        Some(outcome) => {
            let reply = result_of(&outcome.reply);
            let wire = outcome.wire;
            deliver(&shared, &cut, Outcome { reply, wire }).await
        }
        None => close_connection(&cut),
    }
}

async fn handle_send(shared: Arc<Shared>, cut: Cut, head: RequestHead, request: Request) -> Response {
    let endpoint = if head.is_list { "/emails/batch" } else { "/emails" };
    let Some(body) = whole_body(request).await else {
        let text = "The request body is too large or was cut off.";
        let refusal = Refusal::new(413, ErrorName::PayloadTooLarge, text);
        let call = head.call(b"");
        return to_response(
            shared
                .model()
                .refuse_request(shared.now(), &call, "POST", endpoint, &refusal),
        );
    };
    // A separate task, because a real provider finishes the send even if the client disconnects.
    match platform::run_detached(run_send(Arc::clone(&shared), head, body)).await {
        Some(outcome) => deliver(&shared, &cut, outcome).await,
        // The task ended without a result, so there is no response to send.
        None => close_connection(&cut),
    }
}

/// Reads the body. Returns `None` if it breaks off or is too large, which `Content-Length` may show without reading.
async fn whole_body(request: Request) -> Option<Bytes> {
    let declared = request
        .headers()
        .get(header::CONTENT_LENGTH)
        .and_then(|value| value.to_str().ok());
    if declared
        .and_then(|value| value.parse::<usize>().ok())
        .is_some_and(|bytes| bytes > BODY_BYTES_MAX)
    {
        return None;
    }
    axum::body::to_bytes(request.into_body(), BODY_BYTES_MAX).await.ok()
}

/// Runs one send through the model, and waits wherever the latency or a fault requires it.
async fn run_send(shared: Arc<Shared>, head: RequestHead, body: Bytes) -> Outcome {
    let Ok(id) = fresh_id() else {
        let text = "The machine has no randomness to give.";
        let reply = Refusal::new(500, ErrorName::InternalServerError, text).reply();
        return Outcome {
            reply,
            wire: Wire::Whole,
        };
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
    let outcome = shared.model().finish(shared.now(), ticket, &id);
    // Schedule events for every id that this send may have assigned. Unused ids, as after a repeated request, are
    // ignored.
    let mails = if head.is_list { MAILS_MAX } else { 1 };
    for place in 0..mails {
        shared.schedule_events(&id_at(&id, place));
    }
    if outcome.wire != Wire::AfterRelease {
        return outcome;
    }
    // The fault `hold_accepted` suspends only the response. If the model is reset meanwhile, the connection closes.
    shared.hold().await;
    let wire = if shared.model().complete_after_release(ticket) {
        Wire::Whole
    } else {
        Wire::Cut
    };
    Outcome {
        reply: outcome.reply,
        wire,
    }
}

/// `GET /emails/{id}`. Faults apply only to sends, so reads have an extra delay of 0.
async fn read(State(shared): State<Arc<Shared>>, Path(id): Path<String>, headers: HeaderMap) -> Response {
    shared.simulate_latency(0).await;
    let reply = shared
        .model()
        .get(shared.now(), &RequestHead::of(&headers).call(b""), &id);
    to_response(reply)
}

#[derive(Deserialize)]
struct ListQuery {
    limit: Option<String>,
    after: Option<String>,
    before: Option<String>,
}

/// `GET /emails`: a page of the accepted mails.
async fn list(State(shared): State<Arc<Shared>>, Query(query): Query<ListQuery>, headers: HeaderMap) -> Response {
    shared.simulate_latency(0).await;
    let query = PageQuery {
        limit: query.limit,
        after: query.after,
        before: query.before,
    };
    let reply = shared
        .model()
        .list(shared.now(), &RequestHead::of(&headers).call(b""), &query);
    to_response(reply)
}

async fn unknown_endpoint(State(shared): State<Arc<Shared>>, method: Method, uri: Uri, headers: HeaderMap) -> Response {
    let refusal = Refusal::new(404, ErrorName::NotFound, "The requested endpoint does not exist");
    refuse_request(&shared, &method, &uri, &headers, &refusal)
}

async fn wrong_method(State(shared): State<Arc<Shared>>, method: Method, uri: Uri, headers: HeaderMap) -> Response {
    let text = "This endpoint does not support the specified HTTP method.";
    let refusal = Refusal::new(405, ErrorName::MethodNotAllowed, text);
    refuse_request(&shared, &method, &uri, &headers, &refusal)
}

fn refuse_request(shared: &Shared, method: &Method, uri: &Uri, headers: &HeaderMap, refusal: &Refusal) -> Response {
    let head = RequestHead::of(headers);
    let reply = shared
        .model()
        .refuse_request(shared.now(), &head.call(b""), method.as_str(), uri.path(), refusal);
    to_response(reply)
}

/// Sends the response, or closes or stalls the connection, as `outcome.wire` specifies.
async fn deliver(shared: &Arc<Shared>, cut: &Cut, outcome: Outcome) -> Response {
    match outcome.wire {
        Wire::Whole | Wire::AfterRelease => to_response(outcome.reply),
        Wire::Cut => close_connection(cut),
        Wire::Stall => {
            shared.stall().await;
            close_connection(cut)
        }
        Wire::StallBody => stalled_response(shared, outcome.reply),
    }
}

/// Closes the connection. The returned response only satisfies the handler's type, and is never sent.
fn close_connection(cut: &Cut) -> Response {
    cut.throw();
    StatusCode::SERVICE_UNAVAILABLE.into_response()
}

/// Converts the model's reply to an HTTP response. Invalid header values are omitted.
pub(super) fn to_response(reply: Reply) -> Response {
    let body = reply.body.clone();
    with_body(&reply, Body::from(body))
}

fn with_body(reply: &Reply, body: Body) -> Response {
    let mut response = Response::new(body);
    *response.status_mut() = StatusCode::from_u16(reply.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let content_type = reply.content_type.map(|value| ("content-type", value.to_owned()));
    for (name, value) in content_type.into_iter().chain(reply.headers.iter().cloned()) {
        if let Ok(value) = HeaderValue::from_str(&value) {
            response.headers_mut().append(HeaderName::from_static(name), value);
        }
    }
    response
}

/// Returns a response that declares its full length, sends half of its body and then stalls.
fn stalled_response(shared: &Arc<Shared>, reply: Reply) -> Response {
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
    let reply = reply.with_header("content-length", promised.to_string());
    with_body(&reply, Body::from_stream(begin.chain(never)))
}

/// A random UUID (RFC 9562, version 4), as Resend's message ids look.
pub(super) fn fresh_id() -> Result<String, getrandom::Error> {
    let mut bytes = [0_u8; 16];
    getrandom::fill(&mut bytes)?;
    // Overwrite the four version bits with 4, and the two variant bits with binary 10.
    let versioned = (u128::from_be_bytes(bytes) & !(0xf << 76) & !(0b11 << 62)) | (0x4 << 76) | (0b10 << 62);
    let part = |shift: u32, mask: u128| (versioned >> shift) & mask;
    Ok(format!(
        "{:08x}-{:04x}-{:04x}-{:04x}-{:012x}",
        part(96, 0xffff_ffff),
        part(80, 0xffff),
        part(64, 0xffff),
        part(48, 0xffff),
        part(0, 0xffff_ffff_ffff)
    ))
}
