//! Builds the errors with which filters reject a value of a mail's data. Each is an error of the template engine with
//! a `Refusal` as its source, so that `blame` can find the value's path.

use minijinja::{Error, ErrorKind, Value};

use crate::render::error::RenderError;

/// A value that a check or filter refuses.
#[derive(Debug, thiserror::Error)]
#[error("{error}")]
pub(super) struct Refusal {
    pub(super) error: RenderError,
    pub(super) value: Value,
    /// The value's name and position in the template, from a check that the template compiler has inserted. `sum` and
    /// `join` give an item's name, and other filters leave this empty.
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
pub(super) fn rejected_by_template(value: &Value) -> Error {
    if !value.is_none() {
        return invalid(value);
    }
    attach_invalid_value(ErrorKind::InvalidOperation.into(), value)
}

/// Attaches the invalid value to an engine error.
pub(super) fn attach_invalid_value(error: Error, value: &Value) -> Error {
    error.with_source(Refusal {
        error: RenderError::DataInvalid,
        value: value.clone(),
        site: String::new(),
    })
}
