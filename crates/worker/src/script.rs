//! Calls the JavaScript functions that `entry.ts` puts on the global object. They are looked up by name, because
//! `wasm_bindgen` imports would switch off the lints against panics.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Calls an asynchronous function by its name.
pub(super) async fn call(name: &str, arguments: &[JsValue]) -> Result<JsValue, JsValue> {
    let function: Function = Reflect::get(&js_sys::global(), &name.into())?.dyn_into()?;
    let promise = function.apply(&JsValue::UNDEFINED, &Array::from_iter(arguments))?;
    JsFuture::from(promise.unchecked_into::<Promise>()).await
}
