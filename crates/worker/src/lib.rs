//! The Cloudflare Worker: its event handlers, and the platform's side of the core's ports (database, queue, clock, HTTP
//! and so on). This is the only crate that imports `worker`. The rules about mail are in the core crate.
//!
//! `entry.ts` runs first, and passes small work to the Durable Object. It calls the three handlers for the rest:
//! `fetch` and `scheduled` here, and `queue` in `queue.rs`.
#![cfg(target_arch = "wasm32")]
// A panic breaks the Wasm instance for all concurrent requests, so no module may allow one.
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
mod clock;
mod database;
mod day_rows;
mod files;
mod forwarded;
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
use sealpost::ports::{Field, Level, Log as _, World as _};

#[event(start)]
fn start() {
    console_error_panic_hook::set_once();
    if let Err(reason) = project::load() {
        // The platform refuses to deploy a Worker that does not start, and shows the reason.
        wasm_bindgen::throw_val(js_sys::Error::new(&reason).into());
    }
    warm_up::run();
}

#[event(fetch)]
async fn fetch(request: worker::Request, env: Env, context: Context) -> worker::Result<worker::Response> {
    // `None`: this is a public request, so no service binding identifies the app.
    http::handle(request, None, env, context).await
}

/// Handles a request that arrives through an app's service binding. The app's name comes from the binding's
/// configuration and is passed as an argument, so a request cannot forge it.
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

/// Once a minute, runs the relay, and starts posting events to the apps' webhooks.
///
/// The platform ignores the result, so errors go into the log and the health record. The handler does not use
/// `#[event]`, because that macro hides `context.exports`, through which `webhook::start` calls this Worker.
#[wasm_bindgen]
pub async fn scheduled(_event: JsValue, env: Env, context: worker::worker_sys::Context) {
    match settings::config(&env, &context).await {
        Ok(config) => {
            world::EdgeWorld::new(&config, &env, &context).run_relay().await;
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

/// Delivers the apps' events from within the Durable Object.
#[wasm_bindgen(js_name = deliverEvents)]
pub async fn deliver_events(env: Env, context: worker::worker_sys::Context) {
    if let Ok(config) = settings::config(&env, &context).await {
        webhook::run_in_object(&config, &env, &context).await;
    }
}

/// The schema version that the handlers need.
#[wasm_bindgen(js_name = schemaVersion)]
#[allow(clippy::missing_const_for_fn, reason = "an export to JavaScript cannot be const")]
pub fn schema_version() -> u32 {
    az::saturating_cast(sealpost::db::guard::SCHEMA_VERSION)
}
