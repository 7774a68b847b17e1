//! `POST /v1/receipts/{provider}`: what a provider has to say about mails it took.

use serde_json::json;

use crate::config::Config;
use crate::http::message::{Request, Response};
use crate::mail::codes::{LogCode, RefusalCode};
use crate::operate::failure::database_failed;
use crate::pipeline::receipts::{HEADER_NAMES, SignatureError, SignatureHeaders, receive, verify};
use crate::ports::{Clock as _, Field, Level, Log as _, World};
use crate::provider::Provider;

/// Bytes of an event that are read; a real one has a few thousand.
const EVENT_BYTES_MAX: usize = 256 * 1024;

/// Answers the provider. The signature is checked over the bytes as they came, before anything of them is read.
pub(crate) async fn answer<W: World>(
    world: &W,
    config: &Config,
    provider: &dyn Provider,
    request: &Request<'_>,
) -> Response {
    let Some(body) = request.body.filter(|body| body.len() <= EVENT_BYTES_MAX) else {
        return Response::problem(RefusalCode::BodyTooLarge, "An event holds 256 KiB.");
    };
    let event = match verify(&config.webhooks, signature(request), body, world.clock().now()) {
        Ok(event) => event,
        Err(error) => return refused(world, error),
    };
    match receive(world, config, provider, &event, body).await {
        Ok(reception) => Response::json(200, json!({ "result": reception.code() })),
        Err(error) => database_failed(world, &error),
    }
}

/// The headers of the signature, under the first names under which all of them are there.
fn signature<'a>(request: &Request<'a>) -> SignatureHeaders<'a> {
    let named = HEADER_NAMES.map(|names| names.map(|name| request.header(name)));
    let whole = named.iter().find(|headers| headers.iter().all(Option::is_some));
    let [id, timestamp, signature] = whole.or(named.first()).copied().unwrap_or_default();
    SignatureHeaders {
        id,
        timestamp,
        signature,
    }
}

/// Who cannot show that they are the provider learns why, and nothing is written.
fn refused<W: World>(world: &W, error: SignatureError) -> Response {
    let code = error.refusal();
    world.log().note(
        Level::Warn,
        LogCode::ReceiptRefused,
        &[("error", Field::Code(code.as_str()))],
    );
    match error {
        SignatureError::DoorClosed => Response::problem(code, "No secret is configured for this endpoint."),
        SignatureError::SecretInvalid => Response::problem(code, "The secret of this endpoint cannot be read."),
        SignatureError::Missing => Response::problem(code, "Send the id, the timestamp and the signature as headers."),
        SignatureError::Malformed => Response::problem(code, "The headers of the signature cannot be read."),
        SignatureError::Expired => Response::problem(code, "The event was signed more than five minutes from now."),
        SignatureError::Invalid => Response::problem(code, "No signature fits this body."),
    }
}
