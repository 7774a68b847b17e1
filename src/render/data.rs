//! Hands a mail's data to the engine, and finds the value that is at fault where rendering fails.
//!
//! The engine's errors name no place in the data. So a part that fails is rendered once more, with data that note each look-up.

#![allow(
    clippy::disallowed_types,
    reason = "the engine wants values that are Sync; a trail lives for one rendering"
)]

use std::collections::BTreeMap;
use std::error::Error as _;
use std::sync::{Arc, Mutex};

use minijinja::value::{Enumerator, Object, ObjectRepr};
use minijinja::{Error, ErrorKind, Value};
use serde_json::Value as Json;

use crate::render::error::{InvalidData, RenderError};
use crate::render::marks::without_marks;

/// Converts data. With a trail, they note their look-ups.
pub(super) fn value_of(json: &Json, trail: Option<&Trail>, path: &[String]) -> Value {
    let below = |step: &dyn ToString, json| match trail {
        Some(_) => value_of(json, trail, &[path, &[step.to_string()]].concat()),
        None => value_of(json, None, path),
    };
    let value = match json {
        Json::Null => return Value::from(()),
        Json::Bool(truth) => return Value::from(*truth),
        Json::Number(number) => {
            let whole = number.as_i64().map(Value::from).or(number.as_u64().map(Value::from));
            return whole.unwrap_or_else(|| Value::from(number.as_f64()));
        }
        Json::String(text) => return Value::from(&*without_marks(text)),
        Json::Array(items) => items
            .iter()
            .enumerate()
            .map(|(index, item)| below(&index, item))
            .collect(),
        Json::Object(members) => {
            let members = members
                .iter()
                .map(|(name, member)| (without_marks(name).into_owned(), below(name, member)));
            Value::from_object(members.collect::<BTreeMap<_, _>>())
        }
    };
    trail.map_or(value.clone(), |trail| trail.watch(value, path))
}

/// A value that a check or filter refuses.
#[derive(Debug, thiserror::Error)]
#[error("{error}")]
struct Refusal {
    error: RenderError,
    value: Value,
    /// Its names in the template, such as `offer.name`.
    written: String,
}

/// The error for a value that cannot stand where the template puts it. A missing one is always incomplete.
pub(super) fn refuse(error: RenderError, value: &Value, written: &str) -> Error {
    let is_missing = (value.is_undefined() || value.is_none()) && error != RenderError::TemplateFailed;
    // The engine's own error for a missing value says which expression it came from.
    let cause = value
        .get_attr("")
        .err()
        .unwrap_or_else(|| ErrorKind::InvalidOperation.into());
    cause.with_source(Refusal {
        error: if is_missing { RenderError::DataIncomplete } else { error },
        value: value.clone(),
        written: written.to_owned(),
    })
}

/// The error for a value that the template has no text for, null included.
pub(super) fn refuse_any(value: &Value) -> Error {
    if !value.is_none() {
        return refuse(RenderError::DataInvalid, value, "");
    }
    let refusal = Refusal {
        error: RenderError::DataInvalid,
        value: value.clone(),
        written: String::new(),
    };
    Error::from(ErrorKind::InvalidOperation).with_source(refusal)
}

/// The look-ups of one rendering, in their order.
#[derive(Clone, Debug, Default)]
pub(super) struct Trail(Arc<Mutex<Vec<LookUp>>>);

#[derive(Debug)]
struct LookUp {
    parent: Arc<[String]>,
    key: Value,
    found: Value,
}

/// A list or map that notes its look-ups.
#[derive(Debug)]
struct Watched {
    value: Value,
    path: Arc<[String]>,
    trail: Trail,
}

impl Object for Watched {
    fn repr(self: &Arc<Self>) -> ObjectRepr {
        self.value.as_object().map_or(ObjectRepr::Map, |object| object.repr())
    }

    fn enumerate(self: &Arc<Self>) -> Enumerator {
        self.value
            .as_object()
            .map_or(Enumerator::Empty, |object| match object.repr() {
                ObjectRepr::Seq => Enumerator::Seq(object.enumerator_len().unwrap_or_default()),
                ObjectRepr::Map | ObjectRepr::Plain | ObjectRepr::Iterable | _ => {
                    Enumerator::Values(object.try_iter().into_iter().flatten().collect())
                }
            })
    }

    fn get_value(self: &Arc<Self>, key: &Value) -> Option<Value> {
        let found = self.value.as_object()?.get_value(key);
        self.trail.0.lock().ok()?.push(LookUp {
            parent: self.path.clone(),
            key: key.clone(),
            found: found.clone().unwrap_or_default(),
        });
        found
    }
}

impl Trail {
    pub(super) fn watch(&self, value: Value, path: &[String]) -> Value {
        Value::from_object(Watched {
            value,
            path: path.into(),
            trail: self.clone(),
        })
    }

    /// Says what went wrong and with which value. It empties the trail, whose values refer to it.
    pub(super) fn blame(&self, error: &Error) -> InvalidData {
        let look_ups = self
            .0
            .lock()
            .map(|mut all| core::mem::take(&mut *all))
            .unwrap_or_default();
        let mut error = error;
        while let Some(inner) = error.source().and_then(|source| source.downcast_ref::<Error>()) {
            error = inner;
        }
        let refusal = error.source().and_then(|source| source.downcast_ref::<Refusal>());
        // The engine writes "`offer.name` is undefined".
        let origin = error.detail().filter(|detail| detail.contains("` is undefined"));
        let origin = origin.and_then(|detail| detail.split('`').nth(1));
        let code = refusal.map_or_else(|| code_of(error.kind(), origin.is_some()), |refusal| refusal.error);
        let written = origin
            .or(refusal.map(|refusal| refusal.written.as_str()))
            .unwrap_or_default();
        let written = refusal
            .map(|refusal| &*refusal.written)
            .filter(|all| all.contains(written))
            .unwrap_or(written);
        let names: Vec<&str> = written.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        let value = refusal
            .map(|refusal| &refusal.value)
            .or(origin.map(|_| &Value::UNDEFINED));
        let mut recent = look_ups
            .iter()
            .rev()
            .filter(|look_up| !look_up.key.as_str().is_some_and(|key| key.starts_with('\0')));
        let is_named = |look_up: &&LookUp| look_up.key.as_str().is_some_and(|key| names.contains(&key));
        let has_value = |look_up: &&LookUp| value.is_none_or(|value| look_up.found == *value);
        let culprit = recent.clone().filter(has_value).find(is_named);
        let culprit = culprit
            .or_else(|| recent.clone().find(is_named))
            .or_else(|| recent.clone().find(has_value));
        let is_about_data = !matches!(code, RenderError::LetterTooLarge | RenderError::TemplateFailed);
        let culprit = culprit
            .or_else(|| recent.find(|look_up| !look_up.found.is_undefined()))
            .filter(|_| is_about_data);
        let place = culprit.map(|look_up| {
            let key = look_up.key.to_string();
            // Where `offer` is missing, the place is that of what the template prints: `offer.name`.
            let rest = written.split('.').skip_while(|name| *name != key).skip(1);
            let rest = rest.filter(|_| code == RenderError::DataIncomplete).map(str::to_owned);
            look_up
                .parent
                .iter()
                .cloned()
                .chain([key.clone()])
                .chain(rest)
                .collect()
        });
        InvalidData {
            error: code,
            place: place.unwrap_or_default(),
            source: error
                .name()
                .zip(error.line())
                .map(|(file, line)| (file.to_owned(), line)),
        }
    }
}

fn code_of(kind: ErrorKind, is_about_missing_value: bool) -> RenderError {
    use ErrorKind::{CannotUnpack, InvalidOperation, OutOfFuel, UndefinedError, UnknownMethod, WriteFailure};
    if matches!(kind, OutOfFuel | WriteFailure) {
        RenderError::LetterTooLarge
    } else if kind == UndefinedError || is_about_missing_value {
        RenderError::DataIncomplete
    } else if matches!(
        kind,
        InvalidOperation | UnknownMethod | CannotUnpack | ErrorKind::TemplateNotFound
    ) {
        RenderError::DataInvalid
    } else {
        RenderError::TemplateFailed
    }
}
