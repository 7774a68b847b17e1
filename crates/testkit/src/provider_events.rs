//! Test helpers that deliver provider events, such as "delivered" or "bounced", to the Worker: by signed webhook for
//! Resend, and by queue for Cloudflare.

use sealpost::http::Request;
use sealpost::http::Response;
use sealpost::pipeline::consume::{AckOrRetry, ReceivedMessage};
use sealpost::pipeline::provider_events::consume_events;
use sealpost::provider::cloudflare::Cloudflare;
use sealpost_provider_model::binding::to_cloudflare_event;
use sealpost_provider_model::webhook::sign;
use serde_json::{Map, Value as Json};

use super::settings::WEBHOOK_SECRET;
use super::world::TestWorld;

/// Posts an event to the webhook endpoint for Resend, with a valid signature.
pub async fn post_event(world: &TestWorld, event_id: &str, body: &str) -> Response {
    let now_s = world.clock.now().get().div_euclid(1_000);
    let signature = sign(WEBHOOK_SECRET, event_id, now_s, body).expect("it signs");
    let timestamp = now_s.to_string();
    let request = Request {
        method: "POST",
        path: "/v1/receipts/resend",
        content_type: Some("application/json"),
        headers: &[
            ("svix-id", event_id),
            ("svix-timestamp", &timestamp),
            ("svix-signature", &signature),
        ],
        body: Some(body.as_bytes()),
        ..Request::default()
    };
    world.handle(&request).await
}

/// Builds the body of an event about an accepted mail. The fields of `extra` override its data.
pub fn event(world: &TestWorld, message_id: &str, kind: &str, extra: &Json) -> String {
    let extra: Map<String, Json> = extra.as_object().cloned().unwrap_or_default();
    let mut model = world.mailer.model.borrow_mut();
    model
        .event(world.clock.now(), message_id, kind, extra)
        .expect("the model knows the mail")
}

/// Builds and posts an event, expects 200, and returns the response's `result`.
pub async fn post_provider_event(
    world: &TestWorld,
    event_id: &str,
    message_id: &str,
    kind: &str,
    extra: Json,
) -> String {
    let body = event(world, message_id, kind, &extra);
    let response = post_event(world, event_id, &body).await;
    assert_eq!(response.status, 200, "{}", response.body);
    response.body["result"].as_str().expect("a result").to_owned()
}

/// Delivers an event of Cloudflare Email Service. `kind` is Resend's name for the event type, such as `email.bounced`.
pub async fn queue_provider_event(world: &TestWorld, message_id: &str, kind: &str) -> AckOrRetry {
    let id = format!("{message_id}-{kind}");
    let event = to_cloudflare_event(&event(world, message_id, kind, &Json::Null), &id).expect("it tells that");
    let delivery = ReceivedMessage {
        body: Some(event),
        attempts: 1,
    };
    consume_events(world, &world.config, &Cloudflare, &[delivery]).await[0]
}

/// The ids of the mails that the provider accepted, oldest first.
pub fn message_ids(world: &TestWorld) -> Vec<String> {
    let model = world.mailer.model.borrow();
    model.ledger().sent().iter().map(|sent| sent.id.clone()).collect()
}
