//! The control endpoints under `/_/`, which the real provider does not have. Tests use them to inject faults, move the
//! clock, and inspect the requests and mails that the fake provider received.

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
use serde_json::json;

use super::deliver;
use super::fault::{DELAY_MS_MAX, Fault, Rule};
use super::http::header_text;
use super::response::Reply;
use super::shared::{Shared, SharedState, Waiting};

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
        .route("/webhook", post(deliver::webhook))
        .route("/deliver", post(deliver::deliver))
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
pub(super) type ControlResult = Result<Reply, Reply>;

pub(super) fn error_response(status: u16, reason: impl Display) -> Reply {
    Reply::json(status, json!({ "error": reason.to_string() }))
}

pub(super) fn bad_request(reason: impl Display) -> Reply {
    error_response(400, reason)
}

pub(super) fn json_response(value: &impl Serialize) -> ControlResult {
    let body = serde_json::to_string(value).map_err(|_| error_response(500, "the response could not be written"))?;
    Ok(Reply::json(200, body))
}

/// Parses a JSON body regardless of its content type, so that a plain `curl -d` works.
pub(super) fn parse_body<T: DeserializeOwned>(body: &[u8]) -> Result<T, Reply> {
    serde_json::from_slice(body).map_err(bad_request)
}

#[derive(Serialize)]
struct FaultsResponse<'a> {
    rules: &'a [Rule],
    #[serde(flatten)]
    waiting: Waiting,
}

async fn faults(State(shared): SharedState) -> ControlResult {
    let waiting = shared.waiting();
    json_response(&FaultsResponse {
        rules: shared.model().faults().rules(),
        waiting,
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
    json_response(&json!({ "rules": model.faults().rules().len() }))
}

async fn clear_faults(State(shared): SharedState) -> ControlResult {
    shared.model().faults().clear();
    json_response(&json!({ "rules": 0 }))
}

/// Resumes the requests that the faults `hold` and `hold_accepted` have suspended.
async fn release(State(shared): SharedState) -> ControlResult {
    json_response(&json!({ "released": shared.release() }))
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
    json_response(&json!({ "ms": ms }))
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct RateRequest {
    per_second: u32,
}

async fn rate(State(shared): SharedState, body: Bytes) -> ControlResult {
    let RateRequest { per_second } = parse_body(&body)?;
    shared.model().set_rate_limit(per_second);
    json_response(&json!({ "perSecond": per_second }))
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
    json_response(&json!({ "nowMs": shared.now().get() }))
}

async fn reset(State(shared): SharedState) -> ControlResult {
    shared.reset();
    json_response(&json!({ "reset": true }))
}

async fn state(State(shared): SharedState) -> ControlResult {
    let waiting = shared.waiting();
    let model = shared.model();
    let latency_ms = shared.controls().latency_ms;
    json_response(&json!({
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
