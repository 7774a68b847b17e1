//! The control endpoints for provider events, such as "delivered" or "bounced".
//!
//! `POST /_/webhook` sets where the fake provider posts its events. `POST /_/deliver` posts one event immediately.

use std::sync::Arc;

use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::StatusCode;
use axum::response::Response;
use axum::routing::post;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::binding::to_cloudflare_event;
use super::control::{bad_request, error_response, json_response, parse_body};
use super::event_loop::{event_url, fresh_event_id, signing_time_s};
use super::platform::{SignedEvent, post as post_event};
use super::shared::{Shared, Webhook};
use super::webhook::{WebhookError, sign};

pub(super) fn routes() -> Router<Arc<Shared>> {
    Router::new()
        .route("/webhook", post(webhook))
        .route("/deliver", post(deliver))
}

async fn webhook(State(shared): State<Arc<Shared>>, body: Bytes) -> Response {
    let webhook = match parse_body::<Webhook>(&body) {
        Ok(webhook) => webhook,
        Err(reason) => return bad_request(&reason),
    };
    // Report an invalid secret here, rather than when the first event is signed.
    if let Err(error) = sign(&webhook.secret, "check", 0, "") {
        return bad_request(&error.to_string());
    }
    let response = json_response(&json!({ "url": webhook.url }));
    shared.set_webhook(Some(webhook));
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
async fn deliver(State(shared): State<Arc<Shared>>, body: Bytes) -> Response {
    let request = match parse_body::<DeliverRequest>(&body) {
        Ok(request) => request,
        Err(reason) => return bad_request(&reason),
    };
    let Some(target) = shared.webhook() else {
        return error_response(
            StatusCode::CONFLICT,
            "no webhook is configured: POST /_/webhook {url, secret} first",
        );
    };
    let Some(svix_id) = request.svix_id.or_else(fresh_event_id) else {
        return error_response(
            StatusCode::INTERNAL_SERVER_ERROR,
            "the machine has no randomness to give",
        );
    };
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
    let event = event.and_then(|event| match is_binding {
        true => to_cloudflare_event(&event, &svix_id).ok_or(WebhookError::UnknownType),
        false => Ok(event),
    });
    let signed = event.and_then(|body| Ok((sign(&secret, &svix_id, timestamp_s, &body)?, body)));
    let (signature, body) = match signed {
        Ok(signed) => signed,
        Err(error) => return bad_request(&error.to_string()),
    };
    let provider_event = SignedEvent {
        url: event_url(target.url, is_binding),
        svix_id: svix_id.clone(),
        timestamp_s,
        signature: signature.clone(),
        body: body.clone(),
    };
    match post_event(provider_event).await {
        Ok(status) => json_response(&json!({
            "status": status, "svixId": svix_id, "timestampS": timestamp_s, "signature": signature, "body": body,
        })),
        Err(text) => error_response(StatusCode::BAD_GATEWAY, &text),
    }
}
