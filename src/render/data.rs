//! Converts a mail's JSON data into values for the template engine.

use std::collections::BTreeMap;
use std::sync::Arc;

use minijinja::Value;
use serde_json::Value as Json;

use crate::mail::sorting::Gather;
use crate::render::marks::without_marks;
use crate::render::trace::Tracer;

/// Converts the JSON value at `path`. With a tracer, lists and maps record every look-up in them.
///
/// `without_marks` replaces the characters that rendering reserves as internal markers.
pub(super) fn value_of(json: &Json, tracer: Option<&Tracer>, path: &[String]) -> Value {
    let convert_child = |step: &dyn ToString, json| match tracer {
        Some(_) => value_of(json, tracer, &[path, &[step.to_string()]].concat()),
        None => value_of(json, None, path),
    };
    let value = match json {
        Json::Null => return Value::from(()),
        Json::Bool(truth) => return Value::from(*truth),
        Json::Number(number) => {
            let whole = number.as_i64().map(Value::from).or(number.as_u64().map(Value::from));
            return whole.unwrap_or_else(|| Value::from(number.as_f64()));
        }
        // `blame` tells equal strings apart by their memory address. Without the `Arc`, the engine would store a
        // short string inline, and every copy would have another address.
        Json::String(text) if tracer.is_some() => return Value::from(Arc::<str>::from(without_marks(text))),
        Json::String(text) => return Value::from(&*without_marks(text)),
        Json::Array(items) => items
            .iter()
            .enumerate()
            .map(|(index, item)| convert_child(&index, item))
            .collect(),
        Json::Object(members) => {
            let members = members
                .iter()
                .map(|(name, member)| (without_marks(name).into_owned(), convert_child(name, member)));
            // `gather` is this project's `collect` for maps.
            Value::from_object(members.gather::<BTreeMap<_, _>>())
        }
    };
    tracer.map_or(value.clone(), |tracer| tracer.traced(value, path))
}
