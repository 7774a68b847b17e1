//! The control endpoints under `/_/`, which the real provider does not have. Tests use them to inject faults, move the
//! clock, post provider events, and inspect the requests and mails that the fake provider received.

use std::fmt::Display;
use std::sync::Arc;

use axum::Router;
use axum::body::Bytes;
use axum::extract::{Request, State};
use axum::http::HeaderMap;
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::{get, post};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::binding::to_cloudflare_event;
use super::event_loop::{fresh_event_id, signing_time_s};
use super::fault::{DELAY_MS_MAX, Fault, Rule};
use super::http::header_text;
use super::platform;
use super::response::Reply;
use super::shared::{Shared, SharedState, Waiting, Webhook};
use super::webhook::{WebhookError, sign};

pub(super) fn routes() -> Router<Arc<Shared>> {
    Router::new()
        .route("/faults", get(faults).post(add_faults).delete(clear_faults))
        .route("/release", post(release))
        .route("/latency", post(latency))
        .route("/rate", post(rate))
        .route("/clock", post(clock))
        .route("/reset", post(reset))
        .route("/state", get(state))
        .route("/accepted", get(accepted))
        .route("/requests", get(requests))
        .route("/webhook", post(webhook))
        .route("/deliver", post(deliver))
        .layer(middleware::from_fn(same_origin_only))
}

/// Refuses cross-origin requests. Otherwise any site open in the developer's browser could control this server.
async fn same_origin_only(request: Request, next: Next) -> Result<Response, Reply> {
    if !is_same_origin(request.headers()) {
        return Err(error_response(
            403,
            "a page of another origin may not drive the provider model",
        ));
    }
    Ok(next.run(request).await)
}

fn is_same_origin(headers: &HeaderMap) -> bool {
    let origin = header_text(headers, "origin");
    let Some(host) = header_text(headers, "host") else {
        return origin.is_none();
    };
    // `Host` must be a loopback name, because a foreign domain can also resolve to this machine (DNS rebinding).
    let is_loopback = ["127.0.0.1", "localhost", "[::1]"]
        .iter()
        .any(|name| host == *name || host.starts_with(&format!("{name}:")));
    is_loopback && origin.is_none_or(|origin| origin == format!("http://{host}"))
}

/// The response of a control endpoint. An `Err` is sent too, so that handlers can use `?`.
type ControlResult = Result<Reply, Reply>;

fn error_response(status: u16, reason: impl Display) -> Reply {
    Reply::json(status, json!({ "error": reason.to_string() }))
}

fn bad_request(reason: impl Display) -> Reply {
    error_response(400, reason)
}

fn json_response(value: impl Serialize) -> ControlResult {
    // Strings and numbers always serialise.
    Ok(Reply::json(200, serde_json::to_string(&value).unwrap_or_default()))
}

/// Parses a JSON body regardless of its content type, so that a plain `curl -d` works.
fn parse_body<T: DeserializeOwned>(body: &[u8]) -> Result<T, Reply> {
    serde_json::from_slice(body).map_err(bad_request)
}

#[derive(Serialize)]
struct FaultsResponse<'a> {
    rules: &'a [Rule],
    #[serde(flatten)]
    waiting: Waiting,
}

async fn faults(State(shared): SharedState) -> ControlResult {
    json_response(FaultsResponse {
        waiting: shared.waiting(),
        rules: shared.model().faults().rules(),
    })
}

async fn add_faults(State(shared): SharedState, body: Bytes) -> ControlResult {
    let is_list = body.trim_ascii_start().starts_with(b"[");
    let faults: Vec<Fault> = if is_list {
        parse_body(&body)?
    } else {
        vec![parse_body(&body)?]
    };
    let mut model = shared.model();
    model.faults().add(faults).map_err(bad_request)?;
    json_response(json!({ "rules": model.faults().rules().len() }))
}

async fn clear_faults(State(shared): SharedState) -> ControlResult {
    shared.model().faults().clear();
    json_response(json!({ "rules": 0 }))
}

/// Resumes the requests that the faults `hold` and `hold_accepted` have suspended.
async fn release(State(shared): SharedState) -> ControlResult {
    json_response(json!({ "released": shared.release() }))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LatencyRequest {
    ms: u64,
}

async fn latency(State(shared): SharedState, body: Bytes) -> ControlResult {
    let LatencyRequest { ms } = parse_body(&body)?;
    if ms > DELAY_MS_MAX {
        return Err(bad_request("ms is at most 600000"));
    }
    shared.controls().latency_ms = ms;
    json_response(json!({ "ms": ms }))
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct RateRequest {
    per_second: u32,
}

async fn rate(State(shared): SharedState, body: Bytes) -> ControlResult {
    let RateRequest { per_second } = parse_body(&body)?;
    shared.model().set_rate_limit(per_second);
    json_response(json!({ "perSecond": per_second }))
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct ClockRequest {
    advance_ms: Option<i64>,
    now_ms: Option<i64>,
}

async fn clock(State(shared): SharedState, body: Bytes) -> ControlResult {
    let ClockRequest { advance_ms, now_ms } = parse_body(&body)?;
    match (advance_ms, now_ms) {
        (Some(by_ms), None) => shared.advance_clock(by_ms),
        (None, Some(now_ms)) => shared.set_clock(now_ms),
        _ => return Err(bad_request("give one of advanceMs and nowMs")),
    }
    json_response(json!({ "nowMs": shared.now().get() }))
}

async fn reset(State(shared): SharedState) -> ControlResult {
    shared.reset();
    json_response(json!({ "reset": true }))
}

async fn state(State(shared): SharedState) -> ControlResult {
    let waiting = shared.waiting();
    let model = shared.model();
    let latency_ms = shared.controls().latency_ms;
    json_response(json!({
        "nowMs": shared.now().get(),
        "latencyMs": latency_ms,
        "counts": model.ledger().counts(),
        // The counters of provider events, such as "delivered".
        "news": model.event_counts(),
        // The numbers of requests that injected faults have suspended.
        "held": waiting.held,
        "stalled": waiting.stalled,
    }))
}

/// Lists the accepted mails. The header `sealpost-dropped` counts the old ones that were evicted to save memory.
async fn accepted(State(shared): SharedState) -> ControlResult {
    let model = shared.model();
    let dropped = model.ledger().counts().accepted_dropped;
    Ok(Reply::json(200, model.ledger().accepted_json()).with_header("sealpost-dropped", dropped))
}

async fn requests(State(shared): SharedState) -> ControlResult {
    let model = shared.model();
    let dropped = model.ledger().counts().requests_dropped;
    Ok(json_response(model.ledger().requests())?.with_header("sealpost-dropped", dropped))
}

/// Sets where the fake provider posts its events, such as "delivered" or "bounced".
async fn webhook(State(shared): SharedState, body: Bytes) -> ControlResult {
    let webhook: Webhook = parse_body(&body)?;
    // Report an invalid secret here, rather than when the first event is signed.
    sign(&webhook.secret, "check", 0, "").map_err(bad_request)?;
    let response = json_response(json!({ "url": webhook.url }));
    shared.controls().webhook = Some(webhook);
    response
}

/// The body of `POST /_/deliver`, which describes the event to post.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct DeliverRequest {
    /// The provider's message id.
    id: String,
    /// The event type, such as `email.delivered`.
    #[serde(rename = "type")]
    kind: String,
    /// The recipient that the event is about. The default is the first.
    recipient: Option<String>,
    /// Fields that override the event's data. A null removes a field.
    #[serde(default)]
    data: Map<String, Value>,
    /// The event's id (Svix is the service that delivers Resend's webhooks). Repeat an earlier id to simulate a
    /// redelivery. The default is a new id.
    svix_id: Option<String>,
    /// The signed time in Unix seconds. The default is the real time, because the receiver compares it with its own
    /// clock.
    timestamp_s: Option<i64>,
    /// Overrides the configured secret, to test that the receiver refuses a wrong signature.
    secret: Option<String>,
}

/// Builds, signs and posts one event. Responds with the receiver's status and the event as it was posted.
async fn deliver(State(shared): SharedState, body: Bytes) -> ControlResult {
    let request: DeliverRequest = parse_body(&body)?;
    let mut target = shared
        .webhook()
        .ok_or_else(|| error_response(409, "no webhook is configured: POST /_/webhook {url, secret} first"))?;
    let svix_id = request
        .svix_id
        .or_else(fresh_event_id)
        .ok_or_else(|| error_response(500, "the machine has no randomness to give"))?;
    let timestamp_s = request.timestamp_s.unwrap_or_else(signing_time_s);
    target.secret = request.secret.unwrap_or(target.secret);
    // A mail that was sent through Cloudflare's email binding gets its events in Cloudflare's format, not Resend's.
    let is_binding = shared
        .model()
        .ledger()
        .find(&request.id)
        .is_some_and(|sent| sent.is_binding);
    let (now, id, kind) = (shared.now(), &request.id, &request.kind);
    let event = match &request.recipient {
        Some(recipient) => shared.model().event_about(now, id, kind, recipient, request.data),
        None => shared.model().event(now, id, kind, request.data),
    };
    let mut body = event.map_err(bad_request)?;
    if is_binding {
        body = to_cloudflare_event(&body, &svix_id).ok_or_else(|| bad_request(WebhookError::UnknownType))?;
    }
    let event = target
        .signed_event(is_binding, svix_id, timestamp_s, body)
        .map_err(bad_request)?;
    let status = platform::post(event.clone())
        .await
        .map_err(|reason| error_response(502, reason))?;
    json_response(json!({
        "status": status, "svixId": event.svix_id, "timestampS": timestamp_s, "signature": event.signature,
        "body": event.body,
    }))
}
