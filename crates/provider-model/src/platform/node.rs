//! Time, tasks and HTTP posts for the fake provider when it runs as Wasm under Node.js.
//!
//! The server's futures must be `Send`, and JavaScript promises are not. So each promise is awaited in a local task,
//! which returns its result through a channel.

use js_sys::{Function, Object, Promise, Reflect};
use tokio::sync::oneshot;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::{Duration, SignedEvent, WEBHOOK_MS_MAX};

/// The machine's time in Unix milliseconds.
#[allow(
    clippy::cast_possible_truncation,
    reason = "a time in ms is a whole number far below 2^53"
)]
pub fn wall_ms() -> i64 {
    js_sys::Date::now() as i64
}

/// Waits on a timer of Node.
pub async fn sleep(duration: Duration) {
    let ms = u32::try_from(duration.as_millis()).unwrap_or(u32::MAX);
    let (done, woken) = oneshot::channel();
    spawn_local(async move {
        let promise = Promise::new(&mut |resolve, _| {
            let _ = global("setTimeout").call2(&JsValue::NULL, &resolve, &ms.into());
        });
        let _ = JsFuture::from(promise).await;
        let _ = done.send(());
    });
    let _ = woken.await;
}

/// Runs a task that continues even if the caller is dropped. Returns `None` if the task ends without a result.
pub(crate) async fn run_detached<T: Send + 'static>(task: impl Future<Output = T> + Send + 'static) -> Option<T> {
    let (done, result) = oneshot::channel();
    spawn_local(async move {
        let _ = done.send(task.await);
    });
    result.await.ok()
}

/// Posts an event once, and returns the receiver's status.
pub(crate) async fn post(provider_event: SignedEvent) -> Result<u16, String> {
    let (done, received) = oneshot::channel();
    spawn_local(async move {
        let _ = done.send(fetch(&provider_event).await);
    });
    let status: Option<u16> = received.await.unwrap_or(None);
    status.ok_or_else(|| "the receiver did not answer".to_owned())
}

async fn fetch(provider_event: &SignedEvent) -> Option<u16> {
    let headers = Object::new();
    for (name, value) in provider_event.headers() {
        Reflect::set(&headers, &name.into(), &value.into()).ok()?;
    }
    // In JavaScript: `AbortSignal.timeout(WEBHOOK_MS_MAX)`.
    let abort_signal = Reflect::get(&js_sys::global(), &"AbortSignal".into()).ok()?;
    let timeout: Function = Reflect::get(&abort_signal, &"timeout".into()).ok()?.dyn_into().ok()?;
    let signal = timeout
        .call1(&abort_signal, &u32::try_from(WEBHOOK_MS_MAX).unwrap_or(u32::MAX).into())
        .ok()?;
    let init = Object::new();
    for (name, value) in [
        ("method", "POST".into()),
        ("redirect", "manual".into()),
        ("body", provider_event.body.as_str().into()),
        ("headers", headers.into()),
        ("signal", signal),
    ] {
        Reflect::set(&init, &name.into(), &value).ok()?;
    }
    let promise = global("fetch")
        .call2(&JsValue::NULL, &provider_event.url.as_str().into(), &init)
        .ok()?;
    let response = JsFuture::from(promise.dyn_into::<Promise>().ok()?).await.ok()?;
    let status = Reflect::get(&response, &"status".into()).ok()?.as_f64()?;
    // Rust has no checked conversion from `f64` to an integer, so convert through a string.
    status.to_string().parse().ok()
}

fn global(name: &str) -> Function {
    let found = Reflect::get(&js_sys::global(), &name.into()).ok();
    found.and_then(|found| found.dyn_into().ok()).unwrap_or_default()
}
