//! Everything that touches Cloudflare. The only crate that imports `worker`; it decides nothing.
#![cfg(target_arch = "wasm32")]
// A panic takes the whole instance with it, so no module may allow itself one.
#![forbid(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    clippy::todo,
    clippy::wildcard_enum_match_arm
)]

mod alarms;
mod binding;
mod broker;
mod charset;
mod clock;
mod database;
mod files;
mod gate;
mod groups;
mod http;
mod log;
mod memory;
mod net;
mod project;
mod queue;
mod script;
mod settings;
mod socket;
mod stream;
mod warm_up;
mod webhook;
mod world;
mod zones;

use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use worker::{Context, Env, event};

use sealpost::mail::codes::LogCode;
use sealpost::pipeline::{after_intake, relay};
use sealpost::ports::{Field, Level, Log as _};

#[event(start)]
fn start() {
    console_error_panic_hook::set_once();
    if let Err(reason) = project::take() {
        // The platform refuses to deploy a Worker that does not start, and shows the reason.
        wasm_bindgen::throw_val(js_sys::Error::new(&reason).into());
    }
    warm_up::run();
}

#[event(fetch)]
async fn fetch(request: worker::Request, env: Env, context: Context) -> worker::Result<worker::Response> {
    http::handle(request, None, env, context).await
}

/// The `fetch` of `SealpostBinding`. The app's name is an argument, so no request can claim it and nothing keeps it.
#[wasm_bindgen(js_name = fetchBound)]
pub async fn fetch_bound(
    request: web_sys::Request,
    app: String,
    env: Env,
    context: worker::worker_sys::Context,
) -> Result<web_sys::Response, JsValue> {
    Ok(http::handle(request.into(), Some(&app), env, Context::new(context))
        .await?
        .into())
}

/// The platform ignores the handler's result, so errors go into the log and the health record.
/// It is exported by hand, because the crate's macro hides the context's `exports`.
#[wasm_bindgen]
pub async fn scheduled(_event: JsValue, env: Env, context: worker::worker_sys::Context) {
    match settings::config(&env).await {
        // The sweep would take every file for one that no mail names.
        Ok(config) if config.awaited_backup.is_some() => {}
        Ok(config) => {
            let broker = broker::QueueBroker::of(&env);
            relay::tick(&world::EdgeWorld::new(&config, &env), &broker, &config).await;
            webhook::start(&config, &env, &context).await;
        }
        Err(error) => {
            log::EdgeLog.write(
                Level::Alarm,
                LogCode::ConfigurationInvalid,
                &[("error", Field::Code(error.code()))],
            );
        }
    }
}

/// Runs within the Durable Object, for a mail that it has just recorded.
#[wasm_bindgen(js_name = sendOffered)]
pub async fn send_offered(
    object: JsValue,
    id: String,
    is_urgent: bool,
    env: Env,
    context: worker::worker_sys::Context,
) {
    if let Ok(config) = settings::as_set(&env) {
        let world = world::EdgeWorld::with_object(&config, &env, &object);
        after_intake::send_offered(&world, &broker::QueueBroker::of(&env), &config, id, is_urgent).await;
        webhook::start(&config, &env, &context).await;
    }
}
