//! The fetch handler: the Worker's request as plain values, and the answer back.

use core::time::Duration;

use futures_util::StreamExt as _;
use wasm_bindgen::{JsCast as _, JsValue};
use worker::worker_sys::Context as JsContext;
use worker::{Context, Env, Headers, Response as HttpResponse};

use super::broker::QueueBroker;
use super::charset::in_utf8;
use super::memory::{self, Share};
use super::world::EdgeWorld;
use super::{settings, webhook};
use crate::api::{Body, BodyReader, answer, busy, not_configured};
use crate::config::Config;
use crate::http::{Request, Response};
use crate::pipeline::publish::publish_after_intake;
use crate::pipeline::relay::sweep;

/// Bytes of a body that are read before it needs a share of the memory (256 KiB).
const UNSHARED_BYTES_MAX: usize = 256 * 1024;
/// The share of a body for each of its bytes: text is copied several times on its way into the database.
const SHARE_FACTOR: usize = 5;
/// How long a large body waits for its share.
const SHARE_PATIENCE: Duration = Duration::from_secs(60);

/// Answers, and publishes after the answer.
pub(super) async fn handle(mut request: worker::Request, env: Env, context: Context) -> worker::Result<HttpResponse> {
    // The platform gives the names in lower case.
    let headers: Vec<(String, String)> = request.headers().entries().collect();
    let headers: Vec<(&str, &str)> = headers.iter().map(|(name, value)| (&**name, &**value)).collect();
    // As it was sent: the binding takes every method that it does not know for GET.
    let (method, path) = (request.inner().method(), request.path());
    // The platform has parsed and written the URL: a parser of our own would find the same, and weigh 10 kB.
    let url = request.inner().url();
    let query = url
        .split('#')
        .next()
        .and_then(|url| url.split_once('?'))
        .map(|(_, query)| query);
    let plain = Request {
        method: &method,
        path: &path,
        query,
        headers: &headers,
        body: Some(&[]),
        ..Request::default()
    };
    let plain = Request {
        authorization: plain.header("authorization"),
        content_type: plain.header("content-type"),
        origin: plain.header("origin"),
        visitor: plain.header("cf-connecting-ip"),
        cookie: plain.header("cookie"),
        ..plain
    };
    let config = match Config::read(&settings::of(&env)) {
        Ok(config) => config,
        Err(error) => return respond(&not_configured(&error, &settings::of(&env), &plain)),
    };
    let own: JsContext = JsValue::from(AsRef::<JsContext>::as_ref(&context)).unchecked_into();
    if let Some(runs_before) = webhook::runs_before(&url) {
        context.wait_until(async move { webhook::run(&config, &env, &own, runs_before).await });
        return Ok(HttpResponse::empty()?.with_status(202));
    }
    let length = plain.header("content-length").and_then(|length| length.parse().ok());
    let Some((Body { text, uploads }, _share)) = read(&mut request, BodyReader::new(&config, &plain), length).await
    else {
        return respond(&busy(&plain));
    };
    let body = text.map(|body| in_utf8(plain.content_type, body));
    let plain = Request {
        body: body.as_deref(),
        uploads: &uploads,
        ..plain
    };
    let world = EdgeWorld::with_form_users(&config, &env);
    let mut answer = answer(&world, &config, &plain).await;
    let to_publish = core::mem::take(&mut answer.to_publish);
    let sweeps = answer.sweeps;
    // Where mails are published, their consumer starts the webhook.
    let has_events =
        !config.app_endpoints.is_empty() && method == "POST" && answer.status < 400 && to_publish.is_empty();
    if sweeps || has_events || !to_publish.is_empty() {
        context.wait_until(async move {
            let broker = QueueBroker::of(&env);
            publish_after_intake(&world, &broker, &config, &to_publish).await;
            if has_events {
                webhook::start(&config, &env, &own).await;
            }
            if sweeps {
                sweep(&world, &broker, &config).await;
            }
        });
    }
    respond(&answer)
}

/// Reads the body. A large one waits for its share of the memory, which the caller keeps until it has answered; `None` if it gets
/// none in time.
async fn read(
    request: &mut worker::Request,
    mut reader: BodyReader,
    length: Option<usize>,
) -> Option<(Body, Option<Share>)> {
    let Ok(mut stream) = request.stream() else {
        return Some((reader.finish(), None));
    };
    let (mut seen, mut share) = (0usize, None);
    while let Some(part) = stream.next().await {
        let Ok(part) = part else {
            return Some((Body::default(), None));
        };
        seen = seen.saturating_add(part.len());
        if seen > UNSHARED_BYTES_MAX && share.is_none() && reader.may_grow_large() {
            let bytes = length.map_or(usize::MAX, |length| length.saturating_mul(SHARE_FACTOR));
            share = Some(memory::share(bytes, SHARE_PATIENCE).await?);
        }
        if !reader.push(&part) {
            break;
        }
    }
    Some((reader.finish(), share))
}

fn respond(answer: &Response) -> worker::Result<HttpResponse> {
    let headers = Headers::new();
    headers.set("content-type", answer.content_type)?;
    headers.set("x-content-type-options", "nosniff")?;
    for (name, value) in &answer.headers {
        headers.set(name, value)?;
    }
    Ok(HttpResponse::from_bytes(answer.bytes())?
        .with_status(answer.status)
        .with_headers(headers))
}
