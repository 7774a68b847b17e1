//! Everything that touches Cloudflare. The only module that may import `worker`; it decides nothing.

mod alarms;
mod binding;
mod broker;
mod charset;
mod clock;
mod files;
mod gate;
mod http;
mod log;
mod memory;
mod net;
mod project;
mod queue;
mod settings;
mod stream;
mod warm_up;
mod webhook;
mod world;
mod zones;

use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use worker::{Context, Env, event};

use crate::mail::codes::LogCode;
use crate::pipeline::relay;
use crate::ports::{Field, Level, Log as _};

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
    http::handle(request, env, context).await
}

/// The platform ignores the handler's result, so errors go into the log and the health record.
/// It is exported by hand, because the crate's macro hides the context's `exports`.
#[wasm_bindgen]
#[allow(unreachable_pub, reason = "an export to JavaScript has to be public")]
pub async fn scheduled(_event: JsValue, env: Env, context: worker::worker_sys::Context) {
    match settings::config(&env) {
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
