//! Calls the JavaScript functions that `entry.ts` puts on the global object. They are looked up by name, because the
//! code that `wasm_bindgen` generates for an import switches off lints against panics, which this crate forbids.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Calls an asynchronous function by its name.
pub(super) async fn call(name: &str, arguments: &[JsValue]) -> Result<JsValue, JsValue> {
    let function: Function = Reflect::get(&js_sys::global(), &name.into())?.dyn_into()?;
    let promise = function.apply(&JsValue::UNDEFINED, &Array::from_iter(arguments))?;
    JsFuture::from(promise.unchecked_into::<Promise>()).await
}
