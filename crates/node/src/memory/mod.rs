//! Runs Sealpost inside an app's test process, for `sealpost/testing`. The routes and the sending logic are the
//! Worker's own; the database, queue, clock and provider are replaced by the in-memory versions in `world.rs`.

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
use sealpost::pipeline::relay::publish_due;
use sealpost::ports::{Clock as _, World as _};
use sealpost::render::template;
use sealpost_in_memory::respond_whole;

use world::{Host, MemoryWorld};

/// Installs a project's `families` and `templates` (JSON from `compileProject`). Call it once per process.
///
/// # Errors
/// If the families or templates are invalid.
#[wasm_bindgen(js_name = installProject)]
pub fn install_project(families: &str, templates: &str) -> Result<(), JsValue> {
    family::install(families)?;
    Ok(template::install(templates, &RuntimeIntl)?)
}

/// One in-memory Sealpost instance. Its methods must not run concurrently.
#[wasm_bindgen]
pub struct Memory {
    world: MemoryWorld,
    /// The project's settings. Requests are validated with these, so the limits of the project's provider apply.
    config: Config,
    /// The same settings with Resend as the provider. Mails are sent with these, so the test inbox parses only one
    /// format.
    sending: Config,
}

#[wasm_bindgen]
impl Memory {
    /// Reads the settings, and migrates the host's database.
    ///
    /// # Errors
    /// The first setting that is missing or wrong, and its rule.
    pub async fn open(host: Host) -> Result<Memory, JsValue> {
        let setting = |name: &str| host.setting(name);
        // Resend is the default provider, so hiding these two settings selects it.
        let without_provider = |name: &str| match name {
            "PROVIDER" | "FALLBACK_PROVIDER" => None,
            _ => setting(name),
        };
        let config = Config::read(&setting).map_err(|error| error.to_string())?;
        let sending = Config::read(&without_provider).map_err(|error| error.to_string())?;
        let world = MemoryWorld::new(&host);
        let migrated = migrate(world.database(), MIGRATIONS, world.clock().now()).await;
        migrated.map_err(|error| error.to_string())?;
        Ok(Self { world, config, sending })
    }

    /// Handles a request, and returns JSON with `status`, `headers` and `body`.
    ///
    /// `headers` alternates lower-case names and values. `bound_app` names an app that calls through a service binding.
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
        // Queue or send the mails that this request recorded. The world is passed twice, because it is also the queue.
        publish_and_send(&self.world, &self.world, &self.sending, &response.to_publish).await;
        response
            .headers
            .push(("content-type", response.content_type.to_owned()));
        let body = response.bytes();
        json!({ "status": response.status, "headers": response.headers, "body": String::from_utf8_lossy(&body) })
            .to_string()
    }

    /// Queues and sends the due mails until none is left.
    pub async fn deliver(&self) {
        loop {
            // `publish_due` publishes the database's due mails to the queue; `deliver` sends one batch of them.
            publish_due(&self.world, &self.world, &self.sending).await;
            let (messages, _) = self.world.queue.deliver(&self.world, &self.world, &self.sending).await;
            if messages == 0 {
                return;
            }
        }
    }
}
