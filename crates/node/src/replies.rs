//! Lets `sealpost suppress --file` judge the replies in a list of bounces with the Worker's own reader. It runs on the
//! user's machine, so the replies are sent nowhere.

use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

use sealpost::provider::blame::of_listed;

/// Returns the result of [`of_listed`] as JSON.
#[wasm_bindgen(js_name = readReply)]
pub fn read_reply(text: &str) -> Result<String, JsError> {
    Ok(serde_json::to_string(&of_listed(text))?)
}
