//! Checks whether the template engine has a filter, test, function or method, by evaluating a small expression. The
//! template compiler uses this to report unknown names at build time.

use std::sync::OnceLock;

use minijinja::{Environment, Value};
use serde_json::json;

use crate::render::engine;

/// Whether templates can call a filter of this name.
pub fn has_filter(name: &str) -> bool {
    passes(&format!("{} is filter", json!(name)))
}

/// Whether templates can call a test of this name.
pub fn has_test(name: &str) -> bool {
    passes(&format!("{} is test", json!(name)))
}

/// Whether templates can call a function of this name.
pub fn has_function(name: &str) -> bool {
    // Functions are registered with a leading `_`, so that they cannot be mistaken for data.
    passes(&format!("_{name} is defined"))
}

/// Whether a text, a list or a map has a method of this name.
pub fn has_method(name: &str) -> bool {
    let is_unknown = |error: minijinja::Error| error.kind() == minijinja::ErrorKind::UnknownMethod;
    !["''", "[]", "{}"]
        .iter()
        .all(|value| evaluate(&format!("{value}.{name}()")).is_err_and(is_unknown))
}

fn passes(test: &str) -> bool {
    evaluate(test).is_ok_and(|result| result.is_true())
}

fn evaluate(expression: &str) -> Result<Value, minijinja::Error> {
    static ENGINE: OnceLock<Environment<'static>> = OnceLock::new();
    ENGINE
        .get_or_init(engine::base)
        .compile_expression_owned(expression.to_owned())?
        .eval(())
}
