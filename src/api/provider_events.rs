//! `POST /v1/receipts/{provider}`: the webhook at which a provider reports events such as deliveries and bounces.

use crate::config::Config;
use crate::http::message::{Request, Response};
use crate::http::responses::responses;
use crate::mail::codes::{LogCode, RefusalCode};
use crate::operate::handler::Failure;
use crate::pipeline::app_events::forward::forward;
use crate::pipeline::provider_events::receive;
use crate::ports::{CallResult, Log as _, Mailer as _, World};
use crate::provider::webhook::{Trust, Verified, Webhook, WebhookRefusal};
use crate::provider::{self, Provider};

/// The size limit of an event. Real events have a few thousand bytes.
const EVENT_BYTES_MAX: usize = 256 * 1024;

const PROVIDER_UNREACHABLE: WebhookRefusal = WebhookRefusal {
    code: RefusalCode::ProviderNotReached,
    detail: "The provider's certificate or its address for the confirmation could not be reached. Send the event again later.",
};

/// Verifies the request's signature, and then records its event. If the verification fails, nothing is written, and the
/// response gives the reason.
pub(crate) async fn respond<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    provider_name: &str,
) -> Result<Response, Failure> {
    let provider = provider::named(provider_name).ok_or_else(Response::no_such_endpoint)?;
    let body = request.body_within(EVENT_BYTES_MAX, "Send at most 256 KiB.")?;
    let webhook = Webhook {
        headers: request.headers,
        body,
    };
    let event = match verify(world, config, provider, webhook).await {
        Ok(Some(event)) => event,
        Ok(None) => return Ok(Response::json(200, Received { result: "confirmed" })),
        Err(refusal) => {
            world.log().warn(LogCode::ProviderEventRefused, refusal.code.as_str());
            return Err(Failure::refused(refusal.code, refusal.detail));
        }
    };
    let outcome = receive(world, config, provider, &event, body).await?;
    // An event that concerns none of Sealpost's mails may still matter to the app. If forwarding it fails, the error
    // makes the provider send it again.
    if outcome.is_without_mail() && !forward(world, config, provider, event.event_id(), body).await? {
        return Err(Failure::refused(
            RefusalCode::EventNotForwarded,
            "Send the event again later.",
        ));
    }
    Ok(Response::json(200, Received { result: outcome.code() }))
}

/// Verifies a webhook request, and returns its event. If the request only asks to confirm a subscription, as Amazon SNS
/// does, this confirms it and returns `None`.
async fn verify<'a, W: World>(
    world: &W,
    config: &Config,
    provider: &dyn Provider,
    webhook: Webhook<'a>,
) -> Result<Option<Verified<'a>>, WebhookRefusal> {
    let get = async |url: String| match world.mailer().get(&url).await {
        CallResult::Response {
            status: 200,
            body: Some(body),
            ..
        } => Ok(body),
        CallResult::Response { .. } | CallResult::TimedOut | CallResult::Disconnected => Err(PROVIDER_UNREACHABLE),
    };
    // `access` holds the account's credentials. Amazon SNS signs with a certificate, which must be fetched first; the
    // other providers need none.
    let access = config.credentials.providers.get(provider.name());
    let certificate = match provider.certificate_url(access, webhook)? {
        Some(url) => get(url).await?,
        None => Vec::new(),
    };
    let trust = Trust {
        secrets: &config.webhooks,
        access,
        certificate: &certificate,
    };
    let event = provider.verify_webhook(trust, webhook, world.now())?;
    match provider.confirmation_url(webhook.body) {
        Some(url) => get(url).await.map(|_| None),
        None => Ok(Some(event)),
    }
}

responses! {
    /// The result of processing a provider's event.
    struct Received {
        result: &'static str,
    }
}
