//! Posts events to the app, and starts the invocations that do so.

use js_sys::Reflect;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use worker::worker_sys::{Context, Fetcher};
use worker::{Env, Headers};

use super::net::{post, request, time_limit};
use super::world::EdgeWorld;
use crate::config::Config;
use crate::pipeline::app_events::webhook::deliver_events;
use crate::ports::webhook::{Post, PostError, WebhookSender};

/// The address at which the Worker calls itself, followed by the number of runs before this one. No request from outside has this
/// host, and one that had would only start a run.
const RUN_URL: &str = "https://sealpost.internal/deliver-events/";
/// The most runs that start each other. The platform allows a request 32 invocations, and the next tick goes on.
const RUNS_MAX: u32 = 16;

/// Posts with the Worker's `fetch`, or through a service binding.
pub(super) struct EdgeWebhookSender(pub(super) Env);

impl WebhookSender for EdgeWebhookSender {
    async fn post(&self, event: Post<'_>) -> Result<u16, PostError> {
        let signal = time_limit(event.timeout);
        let status = async {
            let headers = Headers::new();
            headers.set("content-type", "application/json")?;
            for (name, value) in event.headers {
                headers.set(name, value)?;
            }
            let Some(binding) = event.binding else {
                return Ok(released(post(event.url, headers, event.body, &signal).await?.into()));
            };
            let request = request(event.url, "POST", headers, Some(event.body.into()), Some(&signal))?;
            call(&Reflect::get(&self.0, &binding.into())?, &request).await
        };
        status.await.map_err(|_: worker::Error| {
            if signal.aborted() {
                PostError::TimedOut
            } else {
                PostError::Unreachable
            }
        })
    }
}

/// Calls another Worker, or this one, and returns the status.
async fn call(worker: &JsValue, request: &web_sys::Request) -> worker::Result<u16> {
    let response = JsFuture::from(worker.unchecked_ref::<Fetcher>().fetch(request)?).await?;
    Ok(released(response.unchecked_into()))
}

/// The status. The body is not read, and would hold one of the invocation's six connections.
fn released(response: web_sys::Response) -> u16 {
    if let Some(body) = response.body() {
        drop(body.cancel());
    }
    response.status()
}

/// If the Worker has called itself with this address: the number of runs before this one.
pub(super) fn runs_before(url: &str) -> Option<u32> {
    url.strip_prefix(RUN_URL)?.parse().ok()
}

/// Runs the webhook in this invocation, and starts the next run if more is due.
pub(super) async fn run(config: &Config, env: &Env, context: &Context, runs_before: u32) {
    if deliver_events(&EdgeWorld::new(config, env), config).await && runs_before < RUNS_MAX {
        start_invocation(context, runs_before.saturating_add(1)).await;
    }
}

/// Starts a run without waiting for its end, if there is an endpoint. A project whose compatibility date has no `ctx.exports`
/// cannot call itself, and runs it after this invocation's own work.
pub(super) async fn start(config: &Config, env: &Env, context: &Context) {
    if config.app_endpoints.is_empty() || start_invocation(context, 0).await {
        return;
    }
    let (config, env) = (config.clone(), env.clone());
    let run = wasm_bindgen_futures::future_to_promise(core::panic::AssertUnwindSafe(async move {
        deliver_events(&EdgeWorld::new(&config, &env), &config).await;
        Ok(JsValue::UNDEFINED)
    }));
    // If this fails, the run may be cut off, and the next one makes up for it.
    drop(context.wait_until(&run));
}

/// Calls this Worker, which answers at once and then runs the webhook. Returns whether that worked.
async fn start_invocation(context: &Context, runs_before: u32) -> bool {
    let called = async {
        let worker = Reflect::get(&Reflect::get(context, &"exports".into())?, &"default".into())?;
        let request = request(&format!("{RUN_URL}{runs_before}"), "POST", Headers::new(), None, None)?;
        call(&worker, &request).await
    };
    called.await.is_ok()
}
