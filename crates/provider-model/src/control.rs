//! The control endpoints under `/_/`, which the real provider does not have. Tests use them to inject faults, move the
//! clock, and inspect the requests and mails that the fake provider received.

use std::sync::Arc;

use axum::Router;
use axum::body::Bytes;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::Response;
use axum::routing::{get, post};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::deliver;
use super::fault::{DELAY_MS_MAX, Fault, Rule};
use super::http::to_response;
use super::ledger::RecordedRequest;
use super::response::Reply;
use super::shared::{Shared, Waiting};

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
        .merge(deliver::routes())
        .layer(middleware::from_fn(same_origin_only))
}

/// Refuses cross-origin requests. Otherwise any site open in the developer's browser could control this server.
async fn same_origin_only(request: Request, next: Next) -> Response {
    if is_cross_origin(request.headers()) {
        return error_response(
            StatusCode::FORBIDDEN,
            "a page of another origin may not drive the provider model",
        );
    }
    next.run(request).await
}

fn is_cross_origin(headers: &HeaderMap) -> bool {
    let text = |name| headers.get(name).map(|value| String::from_utf8_lossy(value.as_bytes()));
    // `Host` must be a loopback name, because a foreign domain can also resolve to this machine (DNS rebinding).
    let is_loopback = text(header::HOST).is_none_or(|host| {
        ["127.0.0.1", "localhost", "[::1]"].iter().any(|name| {
            host.strip_prefix(name)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with(':'))
        })
    });
    match (text(header::ORIGIN), text(header::HOST)) {
        _ if !is_loopback => true,
        (None, _) => false,
        (Some(origin), Some(host)) => origin.strip_prefix("http://") != Some(&*host),
        (Some(_), None) => true,
    }
}

pub(super) fn error_response(status: StatusCode, text: &str) -> Response {
    to_response(Reply::json(status.as_u16(), json!({ "error": text }).to_string()))
}

pub(super) fn json_response(value: &impl Serialize) -> Response {
    match serde_json::to_string(value) {
        Ok(body) => to_response(Reply::json(200, body)),
        Err(_) => error_response(StatusCode::INTERNAL_SERVER_ERROR, "the answer could not be written"),
    }
}

/// Parses a JSON body regardless of its content type, so that a plain `curl -d` works.
pub(super) fn parse_body<T: DeserializeOwned>(body: &[u8]) -> Result<T, String> {
    serde_json::from_slice(body).map_err(|error| error.to_string())
}

/// Responds with 400 and the reason.
pub(super) fn bad_request(reason: &str) -> Response {
    error_response(StatusCode::BAD_REQUEST, reason)
}

#[derive(Serialize)]
struct FaultsNow<'a> {
    rules: &'a [Rule],
    #[serde(flatten)]
    waiting: Waiting,
}

async fn faults(State(shared): State<Arc<Shared>>) -> Response {
    let waiting = shared.waiting();
    json_response(&FaultsNow {
        rules: shared.model().faults().rules(),
        waiting,
    })
}

async fn add_faults(State(shared): State<Arc<Shared>>, body: Bytes) -> Response {
    let is_list = body.iter().find(|byte| !byte.is_ascii_whitespace()) == Some(&b'[');
    let parsed = if is_list {
        parse_body::<Vec<Fault>>(&body)
    } else {
        parse_body::<Fault>(&body).map(|fault| vec![fault])
    };
    let faults = match parsed {
        Ok(faults) => faults,
        Err(reason) => return bad_request(&reason),
    };
    let mut model = shared.model();
    match model.faults().add(faults) {
        Ok(()) => json_response(&json!({ "rules": model.faults().rules().len() })),
        Err(error) => bad_request(&error.to_string()),
    }
}

async fn clear_faults(State(shared): State<Arc<Shared>>) -> Response {
    shared.model().faults().clear();
    json_response(&json!({ "rules": 0 }))
}

/// Resumes the requests that the faults `hold` and `hold_accepted` have suspended.
async fn release(State(shared): State<Arc<Shared>>) -> Response {
    json_response(&json!({ "released": shared.release() }))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LatencyRequest {
    ms: u64,
}

async fn latency(State(shared): State<Arc<Shared>>, body: Bytes) -> Response {
    match parse_body::<LatencyRequest>(&body) {
        Ok(LatencyRequest { ms }) if ms <= DELAY_MS_MAX => {
            shared.set_latency(ms);
            json_response(&json!({ "ms": ms }))
        }
        Ok(LatencyRequest { .. }) => bad_request("ms is at most 600000"),
        Err(reason) => bad_request(&reason),
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct RateRequest {
    per_second: u32,
}

async fn rate(State(shared): State<Arc<Shared>>, body: Bytes) -> Response {
    match parse_body::<RateRequest>(&body) {
        Ok(RateRequest { per_second }) => {
            shared.model().set_rate_limit(per_second);
            json_response(&json!({ "perSecond": per_second }))
        }
        Err(reason) => bad_request(&reason),
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct ClockRequest {
    advance_ms: Option<i64>,
    now_ms: Option<i64>,
}

async fn clock(State(shared): State<Arc<Shared>>, body: Bytes) -> Response {
    match parse_body::<ClockRequest>(&body) {
        Ok(ClockRequest {
            advance_ms: Some(by_ms),
            now_ms: None,
        }) => shared.advance_clock(by_ms),
        Ok(ClockRequest {
            advance_ms: None,
            now_ms: Some(now_ms),
        }) => shared.set_clock(now_ms),
        Ok(ClockRequest { .. }) => return bad_request("give one of advanceMs and nowMs"),
        Err(reason) => return bad_request(&reason),
    }
    json_response(&json!({ "nowMs": shared.now().get() }))
}

async fn reset(State(shared): State<Arc<Shared>>) -> Response {
    shared.reset();
    json_response(&json!({ "reset": true }))
}

async fn state(State(shared): State<Arc<Shared>>) -> Response {
    let waiting = shared.waiting();
    let model = shared.model();
    let (counts, event_counts) = (model.ledger().counts(), model.event_counts());
    drop(model);
    json_response(&json!({
        "nowMs": shared.now().get(),
        "latencyMs": shared.latency_ms(),
        "counts": counts,
        // The counters of provider events, such as "delivered".
        "news": event_counts,
        // The numbers of requests that injected faults are keeping unanswered.
        "held": waiting.held,
        "stalled": waiting.stalled,
    }))
}

/// Lists the accepted mails. The header `sealpost-dropped` counts the old ones that were evicted to save memory.
async fn accepted(State(shared): State<Arc<Shared>>) -> Response {
    let model = shared.model();
    let dropped = model.ledger().counts().accepted_dropped;
    to_response(Reply::json(200, model.ledger().accepted_json()).with_header("sealpost-dropped", dropped.to_string()))
}

async fn requests(State(shared): State<Arc<Shared>>) -> Response {
    let model = shared.model();
    let dropped = model.ledger().counts().requests_dropped;
    let list: Vec<&RecordedRequest> = model.ledger().requests().iter().collect();
    match serde_json::to_string(&list) {
        Ok(body) => to_response(Reply::json(200, body).with_header("sealpost-dropped", dropped.to_string())),
        Err(_) => error_response(StatusCode::INTERNAL_SERVER_ERROR, "the answer could not be written"),
    }
}
