//! Sends a mail through a Worker binding instead of HTTP, as Cloudflare's email service requires.

use core::pin::pin;
use core::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use futures_util::future::{Either, select};
use js_sys::{Array, Function, JSON, Promise, Reflect, Uint8Array};
use serde_json::json;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use worker::{Delay, Env};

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
        return response_of(THROWN, json!({ "code": "E_VALIDATION_ERROR" }).to_string());
    };
    let promise = match start_send(env, name, &message) {
        Ok(promise) => promise,
        Err(thrown) => {
            // An error without a code means that the binding is missing or of the wrong kind.
            let code = string_member(&thrown, "code").unwrap_or_else(|| BINDING_MISSING.to_owned());
            return response_of(THROWN, json!({ "code": code }).to_string());
        }
    };
    match select(pin!(JsFuture::from(promise)), pin!(Delay::from(timeout))).await {
        Either::Left((Ok(returned), _)) => response_of(
            RETURNED,
            json!({ "messageId": string_member(&returned, "messageId") }).to_string(),
        ),
        Either::Left((Err(thrown), _)) => {
            let error = json!({ "code": string_member(&thrown, "code"), "message": string_member(&thrown, "message") });
            response_of(THROWN, error.to_string())
        }
        Either::Right(_) => CallResult::TimedOut,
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
fn start_send(env: &Env, name: &str, message: &JsValue) -> Result<Promise, JsValue> {
    let binding = Reflect::get(env, &name.into())?;
    if string_member(&Reflect::get(&binding, &"constructor".into())?, "name").as_deref() == Some(QUEUE_CLASS) {
        return Err(JsValue::UNDEFINED);
    }
    let send: Function = Reflect::get(&binding, &"send".into())?.dyn_into()?;
    // The binding may be an RPC stub, where `send.call` would be the name of another remote method.
    Ok(Promise::resolve(&Reflect::apply(
        &send,
        &binding,
        &Array::of1(message),
    )?))
}

fn string_member(object: &JsValue, member: &str) -> Option<String> {
    Reflect::get(object, &member.into()).ok()?.as_string()
}

fn response_of(status: u16, body: String) -> CallResult {
    CallResult::Response {
        status,
        headers: Vec::new(),
        body: Some(body.into_bytes()),
    }
}
