//! Time, tasks and HTTP posts for the fake provider when it runs as Wasm under Node.js.
//!
//! The server's futures must be `Send`, and JavaScript promises are not. So each promise is awaited in a local task,
//! which returns its result through a channel.

use futures_util::FutureExt as _;
use js_sys::{Function, JSON, Promise, Reflect};
use serde_json::json;
use tokio::sync::oneshot;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::{Duration, SignedEvent, WEBHOOK_MS_MAX};

// Globals of Node.js.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = setTimeout)]
    fn set_timeout(callback: &Function, ms: u32);
    #[wasm_bindgen(js_namespace = AbortSignal, js_name = timeout)]
    fn timeout_signal(ms: u32) -> JsValue;
    #[wasm_bindgen(catch)]
    async fn fetch(url: &str, options: &JsValue) -> Result<JsValue, JsValue>;
}

/// The machine's time in Unix milliseconds.
pub fn wall_ms() -> i64 {
    js_sys::Date::now() as i64
}

/// Waits on a timer of Node.
pub async fn sleep(duration: Duration) {
    let ms = u32::try_from(duration.as_millis()).unwrap_or(u32::MAX);
    run_detached(async move {
        let timer = Promise::new(&mut |resolve, _| set_timeout(&resolve, ms));
        let _ = JsFuture::from(timer).await;
    })
    .await;
}

/// Starts a task that continues even if the caller is dropped. The returned future gives `None` if the task ends
/// without a result. It is `Send` even if the task is not.
pub(crate) fn run_detached<T: 'static>(task: impl Future<Output = T> + 'static) -> impl Future<Output = Option<T>> {
    let (done, result) = oneshot::channel();
    spawn_local(async move {
        let _ = done.send(task.await);
    });
    result.map(Result::ok)
}

/// Posts an event once, and returns the receiver's status.
pub(crate) async fn post(event: SignedEvent) -> Result<u16, String> {
    let status = run_detached(async move {
        let options = json!({ "method": "POST", "redirect": "manual", "headers": event.headers(), "body": event.body });
        let options = JSON::parse(&options.to_string()).ok()?;
        Reflect::set(&options, &"signal".into(), &timeout_signal(WEBHOOK_MS_MAX)).ok()?;
        let response = fetch(&event.url, &options).await.ok()?;
        Some(Reflect::get(&response, &"status".into()).ok()?.as_f64()? as u16)
    });
    status
        .await
        .flatten()
        .ok_or_else(|| "the receiver did not respond".to_owned())
}
