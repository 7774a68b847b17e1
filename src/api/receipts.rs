//! `POST /v1/receipts/{provider}`: the webhook for a provider's events.

use crate::config::Config;
use crate::http::answers::answers;
use crate::http::message::{Request, Response};
use crate::mail::codes::{LogCode, RefusalCode};
use crate::operate::failure::database_failed;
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
    match receive(world, config, provider, &event, body).await {
        Ok(reception) => Response::json(
            200,
            Received {
                result: reception.code(),
            },
        ),
        Err(error) => database_failed(world, &error),
    }
}

answers! {
    /// What became of a provider's event.
    struct Received {
        result: &'static str,
    }
}
