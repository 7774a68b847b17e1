//! Sends a mail through a Worker binding instead of HTTP, as Cloudflare's email service requires.

use core::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use js_sys::{Array, JSON, Promise, Reflect, Uint8Array};
use serde_json::{Value, json};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use worker::Env;

use super::clock::within;
use super::script::{member, start_method};
use sealpost::ports::CallResult;
use sealpost::provider::BINDING_MISSING;

/// A binding has no HTTP status, but the core expects one. So a returned value is reported as 200, and a thrown error
/// as 400.
const RETURNED: u16 = 200;
const THROWN: u16 = 400;
/// The class of a queue's binding. It has a `send`, too, which would put the mail into that queue.
const QUEUE_CLASS: &str = "WorkerQueue";

/// Parses the JSON `body`, and passes it once to the method `send` of the binding `name`.
pub(super) async fn send(env: &Env, name: &str, body: &str, timeout: Duration) -> CallResult {
    // If the call never begins, the mail has certainly not gone out, so the failure is reported as a clear refusal.
    let Some(message) = message(body) else {
        return response(THROWN, &json!({ "code": "E_VALIDATION_ERROR" }));
    };
    let sending = match start_send(&member(env, name), message) {
        Ok(promise) => JsFuture::from(promise),
        Err(thrown) => {
            // An error without a code means that the binding is missing or of the wrong kind.
            let code = string_member(&thrown, "code").unwrap_or_else(|| BINDING_MISSING.to_owned());
            return response(THROWN, &json!({ "code": code }));
        }
    };
    match within(timeout, sending).await {
        Some(Ok(returned)) => response(RETURNED, &json!({ "messageId": string_member(&returned, "messageId") })),
        Some(Err(thrown)) => {
            let error = json!({ "code": string_member(&thrown, "code"), "message": string_member(&thrown, "message") });
            response(THROWN, &error)
        }
        None => CallResult::TimedOut,
    }
}

/// Parses the stored request, and decodes its attachments from base64. The binding would send a string undecoded.
fn message(body: &str) -> Option<JsValue> {
    let message = JSON::parse(body).ok()?;
    let files = Reflect::get(&message, &"attachments".into()).ok()?;
    for file in files.dyn_into::<Array>().unwrap_or_default() {
        let bytes = STANDARD.decode(string_member(&file, "content")?).ok()?;
        Reflect::set(&file, &"content".into(), &Uint8Array::from(bytes.as_slice())).ok()?;
    }
    Some(message)
}

/// Begins the call. Fails where there is no such binding, or one of another kind.
fn start_send(binding: &JsValue, message: JsValue) -> Result<Promise, JsValue> {
    if member(&member(binding, "constructor"), "name") == QUEUE_CLASS {
        return Err(JsValue::UNDEFINED);
    }
    start_method(binding, "send", &[message])
}

fn string_member(object: &JsValue, name: &str) -> Option<String> {
    member(object, name).as_string()
}

fn response(status: u16, body: &Value) -> CallResult {
    CallResult::Response {
        status,
        headers: Vec::new(),
        body: Some(body.to_string().into_bytes()),
    }
}
