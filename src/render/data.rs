//! Converts a mail's JSON data into values for the template engine, and builds the errors that reject a value.
//!
//! The engine's errors do not identify the faulty value. After a failure, the template is therefore rendered again with
//! a tracer that records every value read, from which `blame.rs` finds the value's path (its *place*).
//!
//! A *check* is a filter that the template compiler inserts to validate a value where the template uses it. The check's
//! argument, its *site*, describes that spot in the template.

#![allow(
    clippy::disallowed_types,
    reason = "the engine wants values that are Sync; a trace lives for one rendering"
)]

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use minijinja::value::{Enumerator, Object, ObjectRepr};
use minijinja::{Environment, Error, ErrorKind, Value};
use serde_json::Value as Json;

use crate::mail::sorting::Gather;
use crate::render::engine::FILTER_CONTEXT;
use crate::render::error::RenderError;
use crate::render::filters::CHECKS;
use crate::render::marks::without_marks;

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
        // `blame.rs` tells equal strings apart by their memory address. Without the `Arc`, the engine would store a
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

/// A value that a check or filter refuses.
#[derive(Debug, thiserror::Error)]
#[error("{error}")]
pub(super) struct Refusal {
    pub(super) error: RenderError,
    pub(super) value: Value,
    /// The check's argument, as in [`Operand::site`]. It is empty if an ordinary filter rejected the value.
    pub(super) site: String,
}

/// Builds the error that rejects a value. A missing or null value is reported as `DataIncomplete`, unless the template
/// itself has failed.
pub(super) fn refuse(error: RenderError, value: &Value, site: &str) -> Error {
    let is_missing = (value.is_undefined() || value.is_none()) && error != RenderError::TemplateFailed;
    // Provoke the engine's own error for a missing value, because that error names the expression.
    let cause = if value.is_undefined()
        && let Err(cause) = value.get_attr("")
    {
        cause
    } else {
        ErrorKind::InvalidOperation.into()
    };
    cause.with_source(Refusal {
        error: if is_missing { RenderError::DataIncomplete } else { error },
        value: value.clone(),
        site: site.to_owned(),
    })
}

/// Builds the error for a value that a filter cannot use, or that cannot be printed.
pub(super) fn invalid(value: &Value) -> Error {
    refuse(RenderError::DataInvalid, value, "")
}

/// Builds the error for a failure in which no value is at fault.
pub(super) fn template_failed() -> Error {
    refuse(RenderError::TemplateFailed, &Value::from(()), "")
}

/// Builds the error of the filter `refuse`, with which a template itself rejects a value. Unlike in [`invalid`],
/// null counts as invalid rather than missing.
pub(super) fn refuse_any(value: &Value) -> Error {
    if !value.is_none() {
        return invalid(value);
    }
    invalid_as(ErrorKind::InvalidOperation.into(), value)
}

/// Attaches the invalid value to an engine error.
pub(super) fn invalid_as(error: Error, value: &Value) -> Error {
    error.with_source(Refusal {
        error: RenderError::DataInvalid,
        value: value.clone(),
        site: String::new(),
    })
}

/// Records the values that one rendering reads.
#[derive(Clone, Debug, Default)]
pub(super) struct Tracer(Arc<Mutex<Trace>>);

/// The look-ups and checked values of one rendering, in order.
#[derive(Debug, Default)]
pub(super) struct Trace {
    pub(super) look_ups: Vec<LookUp>,
    pub(super) operands: Vec<Operand>,
}

/// One read of `key` in the list or map at the path `parent`. `found` is undefined if there is no such entry.
#[derive(Debug)]
pub(super) struct LookUp {
    parent: Arc<[String]>,
    pub(super) key: Value,
    pub(super) found: Value,
}

impl LookUp {
    pub(super) fn path(&self) -> Vec<String> {
        self.parent.iter().cloned().chain([self.key.to_string()]).collect()
    }
}

/// A value that has passed a check.
#[derive(Debug)]
pub(super) struct Operand {
    pub(super) value: Value,
    /// The check's argument. In `price #120 cents`, the template calls the value `price`, `#` means that a number is
    /// expected, 120 is the check's offset in the file, and `cents` is another name of the value in the data.
    pub(super) site: String,
}

/// A list or map that records its look-ups.
#[derive(Debug)]
struct Traced {
    value: Value,
    path: Arc<[String]>,
    tracer: Tracer,
}

impl Object for Traced {
    fn repr(self: &Arc<Self>) -> ObjectRepr {
        self.value.as_object().map_or(ObjectRepr::Map, |object| object.repr())
    }

    fn enumerate(self: &Arc<Self>) -> Enumerator {
        match self.value.as_object() {
            Some(list) if list.repr() == ObjectRepr::Seq => Enumerator::Seq(list.enumerator_len().unwrap_or_default()),
            Some(map) => Enumerator::Values(map.try_iter().into_iter().flatten().collect()),
            None => Enumerator::Empty,
        }
    }

    fn get_value(self: &Arc<Self>, key: &Value) -> Option<Value> {
        let found = self.value.as_object()?.get_value(key);
        // This variable holds the filters' options, and is not part of the mail's data.
        if key.as_str() != Some(FILTER_CONTEXT) {
            self.tracer.0.lock().ok()?.look_ups.push(LookUp {
                parent: self.path.clone(),
                key: key.clone(),
                found: found.clone().unwrap_or_default(),
            });
        }
        found
    }
}

impl Tracer {
    pub(super) fn traced(&self, value: Value, path: &[String]) -> Value {
        Value::from_object(Traced {
            value,
            path: path.into(),
            tracer: self.clone(),
        })
    }

    /// Returns a copy of the engine whose checks also record the values that pass them.
    pub(super) fn with_traced_checks(&self, engine: &Environment<'static>) -> Environment<'static> {
        let mut engine = engine.clone();
        // In debug mode, the engine looks up variables to describe an error, which would pollute the trace.
        engine.set_debug(false);
        for (name, check) in CHECKS {
            let tracer = self.clone();
            engine.add_filter(name, move |value: &Value, site: &str| {
                let value = check(value, site)?;
                if let Ok(mut trace) = tracer.0.lock() {
                    let (value, site) = (value.clone(), site.to_owned());
                    trace.operands.push(Operand { value, site });
                }
                Ok::<_, Error>(value)
            });
        }
        engine
    }

    /// Removes and returns the trace. This also breaks a reference cycle, since the recorded values refer to the
    /// tracer.
    pub(super) fn take(&self) -> Trace {
        let trace = self.0.lock().map(|mut trace| core::mem::take(&mut *trace));
        trace.unwrap_or_default()
    }
}

/// Returns the path of a traced list or map.
pub(super) fn place_of_object(value: &Value) -> Option<Vec<String>> {
    Some(value.downcast_object_ref::<Traced>()?.path.to_vec())
}
