//! The fetch handler: the Worker's request as plain values, and the answer back.

use futures_util::StreamExt as _;
use worker::{Context, Env, Headers, Response as HttpResponse};

use super::broker::QueueBroker;
use super::charset::in_utf8;
use super::settings;
use super::world::EdgeWorld;
use crate::api::{answer, body_bytes_max, not_configured};
use crate::config::Config;
use crate::http::{Request, Response};
use crate::pipeline::publish::publish_after_intake;
use crate::pipeline::relay::sweep;

/// Bytes of a body that are read at most, kept or not (16 MiB): four times what any endpoint takes.
const DROPPED_BYTES_MAX: usize = 16 * 1024 * 1024;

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
    let body = read(&mut request, body_bytes_max(&config, &plain)).await;
    let body = body.map(|body| in_utf8(plain.content_type, body));
    let plain = Request {
        body: body.as_deref(),
        ..plain
    };
    let world = EdgeWorld::with_form_users(&config, &env);
    let mut answer = answer(&world, &config, &plain).await;
    let to_publish = core::mem::take(&mut answer.to_publish);
    let sweeps = answer.sweeps;
    if sweeps || !to_publish.is_empty() {
        context.wait_until(async move {
            let broker = QueueBroker::of(&env);
            publish_after_intake(&world, &broker, &config, &to_publish).await;
            if sweeps {
                sweep(&world, &broker, &config).await;
            }
        });
    }
    respond(&answer)
}

/// The body, or `None` where it is too long or breaks off. What is too long is read on and dropped: a client that is still
/// sending only sees the answer after that.
async fn read(request: &mut worker::Request, bytes_max: usize) -> Option<Vec<u8>> {
    let Ok(mut stream) = request.stream() else {
        return Some(Vec::new());
    };
    let (mut body, mut seen) = (Vec::new(), 0usize);
    while let Some(chunk) = stream.next().await {
        let chunk = chunk.ok()?;
        seen = seen.saturating_add(chunk.len());
        if seen > DROPPED_BYTES_MAX {
            return None;
        }
        if seen <= bytes_max {
            body.extend_from_slice(&chunk);
        } else {
            body = Vec::new();
        }
    }
    // Where nobody would look at it, there is none.
    (seen <= bytes_max || bytes_max == 0).then_some(body)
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
