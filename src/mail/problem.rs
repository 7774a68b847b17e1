//! Collects the validation errors of a request, field by field. Errors never repeat the submitted values, which may be
//! personal data.

use std::borrow::Cow;

use serde::Serialize;

use super::codes::{FieldCode, RefusalCode};

/// The maximum number of field errors in one response. It also bounds the work that an invalid request can cause.
pub const FIELD_ERRORS_MAX: usize = 20;

/// Field names in an error's path are truncated to this length, which is enough to find the field.
const PATH_NAME_CHARS_MAX: usize = 64;

/// A refused request, ready to be rendered as RFC 9457 problem details.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[error("{code}")]
pub struct Problem {
    /// The stable code.
    pub code: RefusalCode,
    /// At most [`FIELD_ERRORS_MAX`] errors, in the order in which they were found.
    pub errors: Vec<FieldError>,
}

impl Problem {
    /// A problem with the request as a whole, with no field to point at.
    pub const fn new(code: RefusalCode) -> Self {
        Self {
            code,
            errors: Vec::new(),
        }
    }

    /// Creates a problem from field errors. If the app used a kind of mail or a sender that its token forbids,
    /// `not_allowed` replaces `code`.
    pub(crate) fn of_fields(code: RefusalCode, errors: Vec<FieldError>) -> Self {
        let is_forbidden = errors
            .iter()
            .any(|error| matches!(error.code, FieldCode::FamilyNotAllowed | FieldCode::SenderNotAllowed));
        Self {
            code: if is_forbidden { RefusalCode::NotAllowed } else { code },
            errors,
        }
    }
}

/// One field that was refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct FieldError {
    /// JSON pointer (RFC 6901) to the field; the names in it are cut to 64 printable ASCII characters.
    pub path: String,
    /// The stable code.
    pub code: FieldCode,
    /// A sentence for a person: what to do next.
    pub detail: Cow<'static, str>,
}

/// Why one value was refused, without its path.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{code}")]
pub struct Fault {
    /// The stable code.
    pub(crate) code: FieldCode,
    /// A sentence for a person: what to do next.
    pub(crate) detail: &'static str,
}

impl Fault {
    pub(crate) const fn new(code: FieldCode, detail: &'static str) -> Self {
        Self { code, detail }
    }

    /// Adds the field's path.
    pub(crate) fn at(self, place: &Pointer) -> FieldError {
        FieldError {
            path: place.0.clone(),
            code: self.code,
            detail: self.detail.into(),
        }
    }
}

/// A place in a JSON document; the empty pointer is the whole document.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pointer(String);

impl Pointer {
    /// The member `name` of the object at this place.
    pub(crate) fn field(&self, name: &str) -> Self {
        let mut path = self.0.clone();
        path.push('/');
        for character in name.chars().take(PATH_NAME_CHARS_MAX) {
            match character {
                '~' => path.push_str("~0"),
                '/' => path.push_str("~1"),
                ' '..='~' => path.push(character),
                _ => path.push('?'),
            }
        }
        Self(path)
    }

    /// The pointer as text (RFC 6901).
    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    /// The element `index` of the array at this place.
    pub(crate) fn index(&self, index: usize) -> Self {
        Self(format!("{}/{index}", self.0))
    }
}

/// Collects errors, so that a caller can fix all of them at once.
#[derive(Debug, Default)]
pub(crate) struct Problems {
    errors: Vec<FieldError>,
    /// The number of errors that refuse the request, including those for which `errors` had no room.
    found: usize,
}

impl Problems {
    /// Adds one refused field. Only the first [`FIELD_ERRORS_MAX`] are kept, but all are counted.
    pub(crate) fn refuse(&mut self, place: &Pointer, fault: Fault) {
        self.add(fault.at(place));
    }

    /// Adds an error whose message was built at run time, which a `Fault` cannot hold.
    pub(crate) fn add(&mut self, error: FieldError) {
        self.found = self.found.saturating_add(1);
        self.list_without_failing(error);
    }

    /// Lists an error without refusing the request. This is for a mail whose refusal is decided later: if another mail
    /// of the request is invalid anyway, the app learns about both in one response.
    pub(crate) fn list_without_failing(&mut self, error: FieldError) {
        if self.errors.len() < FIELD_ERRORS_MAX {
            self.errors.push(error);
        }
    }

    /// Merges the errors of another collector.
    pub(crate) fn append(&mut self, other: Self) {
        self.found = self.found.saturating_add(other.found);
        other
            .errors
            .into_iter()
            .for_each(|error| self.list_without_failing(error));
    }

    /// Returns the value, or adds its error and returns `None`.
    pub(crate) fn ok_or_record<T>(&mut self, place: &Pointer, result: Result<T, Fault>) -> Option<T> {
        result.map_err(|fault| self.refuse(place, fault)).ok()
    }

    /// The number of errors so far, including those beyond the reporting limit.
    pub(crate) const fn found(&self) -> usize {
        self.found
    }

    /// Whether another error would not be kept, so that looking for more is wasted work.
    pub(crate) const fn is_full(&self) -> bool {
        self.found >= FIELD_ERRORS_MAX
    }

    /// Returns the collected errors as a problem with this code, or `Ok` if there are none.
    pub(crate) fn into_result(self, code: RefusalCode) -> Result<(), Problem> {
        if self.found == 0 {
            return Ok(());
        }
        Err(Problem::of_fields(code, self.errors))
    }

    /// Returns the validated value, or the collected errors. `value` should be `None` only if an error was added.
    pub(crate) fn into_value<T>(self, value: Option<T>, code: RefusalCode) -> Result<T, Problem> {
        self.into_result(code)?;
        value.ok_or_else(|| Problem::new(code))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FAULT: Fault = Fault::new(FieldCode::Required, "Fix it.");

    #[test]
    fn a_path_escapes_and_cuts_names_from_outside() {
        let place = Pointer::default().field("intents").index(3);
        assert_eq!(FAULT.at(&place.field("a/b~c")).path, "/intents/3/a~1b~0c");
        assert_eq!(FAULT.at(&place.field("b\u{e4}r\r\n")).path, "/intents/3/b?r??");
        // The slash and 64 characters.
        assert_eq!(FAULT.at(&Pointer::default().field(&"x".repeat(70))).path.len(), 65);
    }

    #[test]
    fn keeps_twenty_errors_and_counts_all() {
        let mut problems = Problems::default();
        for index in 0..25 {
            assert_eq!(problems.is_full(), index >= 20);
            problems.refuse(&Pointer::default().index(index), FAULT);
        }
        assert_eq!(problems.found(), 25);
        let problem = problems.into_result(RefusalCode::IntentsInvalid).unwrap_err();
        assert_eq!(problem.errors.len(), FIELD_ERRORS_MAX);
        assert_eq!(problem.errors[19].path, "/19");
    }

    #[test]
    fn nothing_refused_is_no_problem() {
        assert_eq!(Problems::default().into_result(RefusalCode::IntentsInvalid), Ok(()));
    }
}
