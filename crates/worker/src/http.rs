//! The fetch handler. It converts the platform's request into the core's plain `Request`, and the response back.
//!
//! Three kinds of request leave that path: the Worker's call to itself to deliver events, a backup's file transfer, and
//! the download of an attachment. The last two are streamed to or from R2, without passing through Wasm memory.

use core::time::Duration;

use wasm_bindgen::{JsCast as _, JsValue};
use worker::worker_sys::Context as JsContext;
use worker::{Context, Env, Headers, Response as HttpResponse};

use super::broker::QueueBroker;
use super::clock::EdgeClock;
use super::stream::{Chunks, RequestBody};
use super::world::EdgeWorld;
use super::{forwarded, script, settings, webhook};
use sealpost::api::{Body, authorise_file_transfer, in_doubt, not_configured, respond, with_body};
use sealpost::db::publish::InlineSend;
use sealpost::http::{RawBody, Request, Response};
use sealpost::mail::message::attachment::FileContent;
use sealpost::pipeline::after_intake::publish_and_send;
use sealpost::pipeline::relay::publish_due;
use sealpost::ports::Clock as _;

/// Responds to a request. New mails are queued or sent in the background, after the response. `bound_app` is the app's
/// name if the request came through a service binding.
pub(super) async fn handle(
    request: worker::Request,
    bound_app: Option<&str>,
    env: Env,
    context: Context,
) -> worker::Result<HttpResponse> {
    // The platform gives the names in lower case.
    let headers: Vec<(String, String)> = request.headers().entries().collect();
    let headers: Vec<(&str, &str)> = headers.iter().map(|(name, value)| (&**name, &**value)).collect();
    // Read the raw method, because the `worker` crate turns every unknown method into GET.
    let (method, path) = (request.inner().method(), request.path());
    let url = request.inner().url();
    // The body is read later. Until then it is empty, because `None` would mean that it is too large.
    let core_request = with_common_headers(Request {
        method: &method,
        path: &path,
        query: query(&url),
        bound_app,
        headers: &headers,
        body: Some(&[]),
        ..Request::default()
    });
    // A second handle to the context, which the background tasks below can own.
    let context_handle: JsContext = JsValue::from(AsRef::<JsContext>::as_ref(&context)).unchecked_into();
    let config = match settings::config(&env, &context_handle).await {
        Ok(config) => config,
        Err(error) => return to_platform(&not_configured(&error, &settings::Bindings(&env), &core_request)),
    };

    // The Worker delivers events to the app's webhook by calling itself at an internal URL, so that a slow app cannot
    // use up the time of an invocation that sends mail. A request through a service binding is never such a call.
    if bound_app.is_none()
        && let Some(run_state) = webhook::run_state(&url)
    {
        context.wait_until(async move { webhook::run(&config, &env, &context_handle, run_state).await });
        return Ok(HttpResponse::empty()?.with_status(202));
    }

    // The world bundles the database, providers and clock for the core.
    let world = EdgeWorld::new(&config, &env, &context_handle).with_group_commit(&env, &context_handle);
    // Backups and restores transfer their files as streams, so those requests are handled before the body is read.
    match authorise_file_transfer(&world, &config, &core_request).await {
        Some(Ok(key)) => return Ok(transfer(&env, &key, &request).await?.into()),
        Some(Err(refusal)) => return to_platform(&refusal),
        None => {} // Not a file transfer.
    }

    // An ordinary request: `with_body` reads the body, extracts its attachments into `uploads`, and passes the result
    // to `respond_to_body`.
    let body_chunks = RequestBody(request.inner().body().map(|body| Chunks::new(&body)));
    let respond_to_body = async |Body { text, uploads }| {
        let request_with_body = Request {
            body: text.as_deref(),
            uploads: &uploads,
            ..core_request.clone()
        };
        respond(&world, &config, &request_with_body).await
    };
    let mut response = with_body(&world, &config, &core_request, body_chunks, respond_to_body).await;
    // A failure before the database, as of R2, would say that nothing was written.
    if response.status >= 500 && forwarded::is_in_doubt(&context_handle) {
        response = in_doubt(&world, &core_request);
    }

    // The response is the download of an attachment in R2: stream it from there.
    if let Some(RawBody::File(file)) = response.content.as_deref()
        && let FileContent::Stored(file) = &file.content
    {
        let download = transfer(&env, &file.key, &request).await?;
        if download.ok() {
            for (name, value) in &response.headers {
                download.headers().set(name, value)?;
            }
        }
        return Ok(download.into());
    }

    // The work after the response. To publish a mail is to put it on the queue.
    // - `new_mails` are published, or sent at once.
    // - `starts_webhook`: events are delivered to the app.
    // - `publishes_due`: this request has made existing mails due, so they are published too.
    let (starts_webhook, publishes_due) = (response.starts_webhook(&method), response.publishes_due);
    let new_mails = core::mem::take(&mut response.to_publish);
    if publishes_due || starts_webhook || !new_mails.is_empty() {
        context.wait_until(async move {
            // The response leaves only when this task first waits. Only an urgent mail may delay it.
            if new_mails.iter().all(|mail| mail.inline_send != InlineSend::Urgent) {
                EdgeClock.sleep(Duration::ZERO).await;
            }
            let broker = QueueBroker::new(&env);
            publish_and_send(&world, &broker, &config, &new_mails).await;
            if starts_webhook {
                webhook::start(&config, &env, &context_handle).await;
            }
            if publishes_due {
                publish_due(&world, &broker, &config).await;
            }
        });
    }
    to_platform(&response)
}

/// Fills the fields that the core has for single headers.
fn with_common_headers(request: Request<'_>) -> Request<'_> {
    Request {
        authorization: request.header("authorization"),
        content_type: request.header("content-type"),
        origin: request.header("origin"),
        client_ip: request.header("cf-connecting-ip"),
        cookie: request.header("cookie"),
        ..request
    }
}

/// The platform has already normalised the URL, so splitting it is enough. A URL parser would add 10 kB.
fn query(url: &str) -> Option<&str> {
    let (_, query) = url.split('#').next()?.split_once('?')?;
    Some(query)
}

/// Streams a file between R2 and the caller, without copying it into Wasm memory.
async fn transfer(env: &Env, key: &str, request: &worker::Request) -> worker::Result<web_sys::Response> {
    let arguments = [JsValue::clone(env), key.into(), request.inner().into()];
    Ok(script::call("transferFile", &arguments).await?.unchecked_into())
}

fn to_platform(response: &Response) -> worker::Result<HttpResponse> {
    let headers = Headers::new();
    headers.set("content-type", response.content_type)?;
    headers.set("x-content-type-options", "nosniff")?;
    for (name, value) in &response.headers {
        if *name == "set-cookie" {
            headers.append(name, value)?
        } else {
            headers.set(name, value)?
        }
    }
    // The platform refuses a body with these statuses. They occur when a response of Resend is passed through.
    let converted = match response.status {
        204 | 205 | 304 => HttpResponse::empty()?,
        _ => HttpResponse::from_bytes(response.bytes())?,
    };
    Ok(converted.with_status(response.status).with_headers(headers))
}
