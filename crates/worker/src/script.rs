//! Reads JavaScript properties and calls JavaScript functions by name. The code that `wasm_bindgen` generates for an
//! import switches off lints against panics, which this crate forbids.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Returns `object[name]`, or `undefined` if that throws.
pub(super) fn member(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Starts an asynchronous method. Fails if there is no such method, or if it throws before it returns a promise.
pub(super) fn start_method(object: &JsValue, name: &str, arguments: &[JsValue]) -> Result<Promise, JsValue> {
    let method: Function = Reflect::get(object, &name.into())?.dyn_into()?;
    // The object may be an RPC stub, where `method.apply` would be the name of another remote method.
    let result = Reflect::apply(&method, object, &Array::from_iter(arguments))?;
    Ok(Promise::resolve(&result))
}

/// Calls one of the asynchronous functions that `entry.ts` puts on the global object.
pub(super) async fn call(name: &str, arguments: &[JsValue]) -> Result<JsValue, JsValue> {
    JsFuture::from(start_method(&js_sys::global(), name, arguments)?).await
}
