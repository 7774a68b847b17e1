//! Builds the errors with which a template's filters reject a value of a mail's data, such as a text where a number is
//! needed. Each is an error of the template engine with a `Refusal` as its source, from which the module `blame` later
//! finds the field at fault. A refusal reports one of these:
//!
//! - `DataIncomplete`: the value is missing, which means undefined or null (the engine's `none`).
//! - `DataInvalid`: the value is there, but cannot be used.
//! - `TemplateFailed`: no value is at fault.

use std::borrow::Cow;

use minijinja::{Error, ErrorKind, Value};

use crate::render::error::RenderError;

/// A value that a check or filter refuses.
#[derive(Debug, thiserror::Error)]
#[error("{error}")]
pub(super) struct Refusal {
    pub(super) error: RenderError,
    pub(super) value: Value,
    /// The value's name and position in the template, as far as they are known. Most filters leave it empty.
    pub(super) site: String,
    /// A filter's own advice, which is borrowed, or the argument of the filter `refuse`.
    pub(super) advice: Option<Cow<'static, str>>,
}

impl Refusal {
    fn of_invalid(value: &Value) -> Self {
        Self {
            error: RenderError::DataInvalid,
            value: value.clone(),
            site: String::new(),
            advice: None,
        }
    }
}

/// Builds the error that rejects a value. If the value is missing, `DataIncomplete` replaces `error`, so that no filter
/// has to test for that itself. `TemplateFailed` is never replaced, because its value is only a placeholder.
pub(super) fn refuse(error: RenderError, value: &Value, site: &str) -> Error {
    let is_missing = value.is_undefined() || value.is_none();
    let error = if is_missing && error != RenderError::TemplateFailed {
        RenderError::DataIncomplete
    } else {
        error
    };
    // Reading any attribute of an undefined value fails. That is done on purpose here, to get the engine's own error,
    // which names the undefined expression.
    let engine_error = if value.is_undefined()
        && let Err(undefined_error) = value.get_attr("")
    {
        undefined_error
    } else {
        ErrorKind::InvalidOperation.into()
    };
    engine_error.with_source(Refusal {
        error,
        value: value.clone(),
        site: site.to_owned(),
        advice: None,
    })
}

/// Builds the error for a value that a filter cannot use, or that cannot be printed.
pub(super) fn invalid(value: &Value) -> Error {
    refuse(RenderError::DataInvalid, value, "")
}

/// Builds the error for a value that a filter would print wrongly, with what to send instead.
pub(super) fn invalid_because(value: &Value, advice: &'static str) -> Error {
    Error::from(ErrorKind::InvalidOperation).with_source(Refusal {
        advice: Some(advice.into()),
        ..Refusal::of_invalid(value)
    })
}

/// Builds the error for a failure in which no value is at fault.
pub(super) fn template_failed() -> Error {
    refuse(RenderError::TemplateFailed, &Value::from(()), "")
}

/// Builds the error for `value|refuse`, which a template's author writes to reject a value, typically in the `else`
/// after the expected ones. Here null counts as invalid, so it bypasses [`invalid`], which would report it as missing.
pub(super) fn rejected_by_template(value: &Value, advice: Option<&str>) -> Error {
    if value.is_undefined() {
        return invalid(value);
    }
    Error::from(ErrorKind::InvalidOperation).with_source(Refusal {
        advice: advice.map(|advice| advice.to_owned().into()),
        ..Refusal::of_invalid(value)
    })
}

/// Attaches the invalid value to an engine error.
pub(super) fn attach_invalid_value(error: Error, value: &Value) -> Error {
    error.with_source(Refusal::of_invalid(value))
}
