//! A deployment's settings, read before the upload by the code that reads them in the Worker.

use std::collections::BTreeMap;

use js_sys::Function;
use serde_json::json;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use sealpost::config::Config;
use sealpost::mail::family;
use sealpost::provider::webhook_secrets::WebhookSecrets;

/// Reads the settings of a project with these `families` (JSON, as `compileProject` gives them). `get(name)` gives the text of a
/// setting, or nothing. Returns JSON: what `sealpost deploy` and `sealpost check` need of them.
///
/// # Errors
/// The first setting that is missing or wrong, and its rule.
#[wasm_bindgen(js_name = readSettings)]
#[allow(unreachable_pub, reason = "JavaScript reaches it")]
pub fn read_settings(families: &str, get: &Function) -> Result<String, JsValue> {
    // One process serves one project, so on a second call its families are installed already.
    let _ = family::install(families);
    let lookup = |name: &str| get.call1(&JsValue::NULL, &name.into()).ok()?.as_string();
    let config = Config::read(&lookup).map_err(|error| error.to_string())?;
    if matches!(config.webhooks, WebhookSecrets::Malformed) {
        return Err("WEBHOOK_SECRETS must be the webhook's signing secret: whsec_ and base64".into());
    }
    let provider_of: BTreeMap<_, _> = config
        .policy
        .families()
        .map(|family| (family.name, config.providers.of_family(family.name)))
        .collect();
    Ok(json!({
        "databaseUrl": config.database_url,
        "publicUrl": config.public_url,
        "from": config.sender.from,
        "team": config.forms.team,
        "providerOf": provider_of,
        "fallback": config.providers.fallback,
    })
    .to_string())
}
