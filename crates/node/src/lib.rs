//! The Rust code that the Node.js tools use, compiled to Wasm. It is the same code that the Worker runs, without the Worker.
#![cfg(target_arch = "wasm32")]

mod command;
mod memory;
mod provider;
mod settings;

use js_sys::{Function, Uint8Array};
use serde_json::json;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast as _, JsValue};

use sealpost::render::template::types_of;
use sealpost_templates::compile;

/// Compiles a project's `families.toml` and `templates/`. `read(path)` gives the bytes of a file below its folder, or a text
/// that says why not. Returns JSON: `families` and `templates`, which a Worker takes, and `types`, the members of the interface
/// `Families`.
///
/// # Errors
/// A text for the person who edits the files: which one, where in it, and what is wrong.
#[wasm_bindgen(js_name = compileProject)]
#[allow(unreachable_pub, reason = "JavaScript reaches it")]
pub fn compile_project(read: &Function) -> Result<String, JsValue> {
    let bytes = |path: &str| {
        let answer = read.call1(&JsValue::NULL, &path.into()).unwrap_or_default();
        let bytes = answer.dyn_ref::<Uint8Array>().map(Uint8Array::to_vec);
        bytes.ok_or_else(|| answer.as_string().unwrap_or_default())
    };
    let compiled = compile(&bytes)?;
    sealpost::mail::family::parse(&compiled.families)?;
    let types = types_of(&compiled.families, &compiled.templates)?;
    let part = |text: &str| serde_json::from_str::<serde_json::Value>(text).unwrap_or_default();
    Ok(json!({
        "families": part(&compiled.families),
        "templates": part(&compiled.templates),
        "types": types,
    })
    .to_string())
}
