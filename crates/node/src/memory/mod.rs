//! The Worker's core in the memory of a test, for `sealpost/testing`: the same routes, relay and consumer over other ports.

mod world;

use serde_json::json;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use sealpost::config::Config;
use sealpost::db::migrations::{MIGRATIONS, migrate};
use sealpost::http::Request;
use sealpost::intl::RuntimeIntl;
use sealpost::mail::family;
use sealpost::pipeline::after_intake::publish_and_send;
use sealpost::pipeline::relay::sweep;
use sealpost::ports::{Clock as _, World as _};
use sealpost::render::template;
use sealpost_in_memory::respond_whole;

use world::{Host, MemoryWorld};

/// Takes a project's `families` and `templates` (JSON, as `compileProject` gives them), once in a process.
///
/// # Errors
/// What is wrong with them.
#[wasm_bindgen(js_name = installProject)]
#[allow(unreachable_pub, reason = "JavaScript reaches it")]
pub fn install_project(families: &str, templates: &str) -> Result<(), JsValue> {
    family::install(families)?;
    Ok(template::install(templates, &RuntimeIntl)?)
}

/// One Sealpost. Its methods must be called one after the other.
#[wasm_bindgen]
#[allow(unreachable_pub, missing_debug_implementations, reason = "JavaScript reaches it")]
pub struct Memory {
    world: MemoryWorld,
    /// The project's settings: its provider decides what the intake refuses.
    config: Config,
    /// The same with Resend as the provider, so that all mails arrive in one form.
    sending: Config,
}

#[wasm_bindgen]
#[allow(unreachable_pub, reason = "JavaScript reaches it")]
impl Memory {
    /// Reads the settings, and migrates the host's database.
    ///
    /// # Errors
    /// The first setting that is missing or wrong, and its rule.
    pub async fn open(host: Host) -> Result<Memory, JsValue> {
        let setting = |name: &str| host.setting(name);
        let without_provider =
            |name: &str| setting(name).filter(|_| !["PROVIDER", "FALLBACK_PROVIDER"].contains(&name));
        let config = Config::read(&setting).map_err(|error| error.to_string())?;
        let sending = Config::read(&without_provider).map_err(|error| error.to_string())?;
        let world = MemoryWorld::new(&host);
        let migrated = migrate(world.database(), MIGRATIONS, world.clock().now()).await;
        migrated.map_err(|error| error.to_string())?;
        Ok(Self { world, config, sending })
    }

    /// Answers a request. `headers` alternates names, in lower case, and values. Returns JSON: `status`, `headers` and `body`.
    pub async fn respond(
        &self,
        method: String,
        path: String,
        query: Option<String>,
        headers: Vec<String>,
        body: Vec<u8>,
        bound_app: Option<String>,
    ) -> String {
        let (pairs, _) = headers.as_chunks();
        let headers: Vec<(&str, &str)> = pairs.iter().map(|[name, value]| (&**name, &**value)).collect();
        let header = |name: &str| headers.iter().find(|pair| pair.0 == name).map(|pair| pair.1);
        let request = Request {
            method: &method,
            path: &path,
            query: query.as_deref(),
            authorization: header("authorization"),
            bound_app: bound_app.as_deref(),
            content_type: header("content-type"),
            origin: header("origin"),
            headers: &headers,
            body: Some(&body),
            ..Request::default()
        };
        let mut response = respond_whole(&self.world, &self.config, &request).await;
        publish_and_send(&self.world, &self.world, &self.sending, &response.to_publish).await;
        response
            .headers
            .push(("content-type", response.content_type.to_owned()));
        let body = response.bytes();
        json!({ "status": response.status, "headers": response.headers, "body": String::from_utf8_lossy(&body) })
            .to_string()
    }

    /// Runs the relay's sweep and the consumer until nothing more is due.
    pub async fn deliver(&self) {
        loop {
            sweep(&self.world, &self.world, &self.sending).await;
            let (messages, _) = self.world.queue.deliver(&self.world, &self.sending).await;
            if messages == 0 {
                return;
            }
        }
    }
}
