//! The control endpoints for provider events, such as "delivered" or "bounced".
//!
//! `POST /_/webhook` sets where the fake provider posts its events. `POST /_/deliver` posts one event immediately.

use axum::body::Bytes;
use axum::extract::State;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::binding::to_cloudflare_event;
use super::control::{ControlResult, bad_request, error_response, json_response, parse_body};
use super::event_loop::{event_url, fresh_event_id, signing_time_s};
use super::platform::{SignedEvent, post};
use super::shared::{SharedState, Webhook};
use super::webhook::{WebhookError, sign};

pub(super) async fn webhook(State(shared): SharedState, body: Bytes) -> ControlResult {
    let webhook: Webhook = parse_body(&body)?;
    // Report an invalid secret here, rather than when the first event is signed.
    sign(&webhook.secret, "check", 0, "").map_err(bad_request)?;
    let response = json_response(&json!({ "url": webhook.url }));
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
pub(super) async fn deliver(State(shared): SharedState, body: Bytes) -> ControlResult {
    let request: DeliverRequest = parse_body(&body)?;
    let target = shared
        .webhook()
        .ok_or_else(|| error_response(409, "no webhook is configured: POST /_/webhook {url, secret} first"))?;
    let svix_id = request
        .svix_id
        .or_else(fresh_event_id)
        .ok_or_else(|| error_response(500, "the machine has no randomness to give"))?;
    let timestamp_s = request.timestamp_s.unwrap_or_else(signing_time_s);
    let secret = request.secret.unwrap_or(target.secret);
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
    let signature = sign(&secret, &svix_id, timestamp_s, &body).map_err(bad_request)?;
    let provider_event = SignedEvent {
        url: event_url(target.url, is_binding),
        svix_id: svix_id.clone(),
        timestamp_s,
        signature: signature.clone(),
        body: body.clone(),
    };
    let status = post(provider_event)
        .await
        .map_err(|reason| error_response(502, reason))?;
    json_response(&json!({
        "status": status, "svixId": svix_id, "timestampS": timestamp_s, "signature": signature, "body": body,
    }))
}
