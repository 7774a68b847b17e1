//! `POST /v1/receipts/{provider}`: the webhook for a provider's events.

use crate::config::Config;
use crate::http::answers::answers;
use crate::http::message::{Request, Response};
use crate::mail::codes::{LogCode, RefusalCode};
use crate::operate::failure::database_failed;
use crate::pipeline::app_events::forward::forward;
use crate::pipeline::receipts::receive;
use crate::ports::{Clock as _, Field, Level, Log as _, World};
use crate::provider::Provider;
use crate::provider::webhook::Webhook;

/// Bytes of an event that are read; a real one has a few thousand.
const EVENT_BYTES_MAX: usize = 256 * 1024;

/// Answers a webhook. The provider checks headers and raw bytes before anything is parsed. A refused sender is told
/// why, and nothing is written.
pub(crate) async fn answer<W: World>(
    world: &W,
    config: &Config,
    provider: &dyn Provider,
    request: &Request<'_>,
) -> Response {
    let Some(body) = request.body.filter(|body| body.len() <= EVENT_BYTES_MAX) else {
        return Response::problem(RefusalCode::BodyTooLarge, "An event holds 256 KiB.");
    };
    let webhook = Webhook {
        headers: request.headers,
        body,
    };
    let event = match provider.verify_webhook(&config.webhooks, webhook, world.clock().now()) {
        Ok(event) => event,
        Err(refusal) => {
            let fields = [("error", Field::Code(refusal.code.as_str()))];
            world.log().write(Level::Warn, LogCode::ReceiptRefused, &fields);
            return Response::problem(refusal.code, refusal.detail);
        }
    };
    let outcome = match receive(world, config, provider, &event, body).await {
        Ok(outcome) => outcome,
        Err(error) => return database_failed(world, &error),
    };
    if outcome.is_without_mail() {
        match forward(world, config, provider, event.event_id(), body).await {
            Ok(true) => {}
            Ok(false) => return Response::problem(RefusalCode::EventNotForwarded, "Send the event again later."),
            Err(error) => return database_failed(world, &error),
        }
    }
    Response::json(200, Received { result: outcome.code() })
}

answers! {
    /// What became of a provider's event.
    struct Received {
        result: &'static str,
    }
}
