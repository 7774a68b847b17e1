//! Finds the value in a mail's data that made rendering fail, so that the error can give its path (its *place*).
//!
//! Suppose a loop prints `{{ item.price - discount }}`, and the third price is `"free"`. The engine reports only that
//! the subtraction failed. The part is therefore rendered a second time, with a *trace* of two things:
//!
//! - Every *look-up* in the data, such as that `price` in `items.2` gave `"free"`.
//! - Every *operand* that passes a check. Checks are filters that the template compiler has inserted, as in
//!   `item.price|_number("item.price #120")`. The argument, the *site*, has the value's name, a sign for its expected
//!   type (`#` is a number), and its offset in the file.
//!
//! Of the failed expression's operands, only `"free"` contradicts its site. The look-up that gave this very string has
//! the place `items.2.price`. If several values may be at fault, their common parent is reported.

use std::error::Error as _;

use minijinja::value::ValueKind;
use minijinja::{Error, ErrorKind, Value};

use crate::mail::message::address::breaks_a_header;
use crate::render::data::{LookUp, Operand, Refusal, Trace, place_of_object};
use crate::render::error::{InvalidData, RenderError};

/// A value's path in the data.
type Place = Vec<String>;

/// The name that the template compiler uses for any item of a list.
pub(super) const ITEM: &str = "[]";

/// Determines the error code and the path of the faulty value. `error` comes from the first rendering; `trace` and
/// `traced_error` come from the second.
pub(super) fn blame(trace: &Trace, error: &Error, traced_error: Option<&Error>) -> InvalidData {
    let error = innermost(error);
    // Sealpost's checks and filters attach a `Refusal` with the rejected value. The engine's own errors have none.
    let refusal = traced_error.map_or(error, innermost).source();
    let refusal = refusal.and_then(|source| source.downcast_ref::<Refusal>());
    // The engine writes "`offer.name` is undefined".
    let detail = error.detail().filter(|detail| detail.contains("` is undefined"));
    let missing_name = detail.and_then(|detail| detail.split('`').nth(1));
    let code = refusal.map_or_else(|| code_of(error.kind(), missing_name), |refusal| refusal.error);
    let search = Search {
        trace,
        code,
        expression: expression_of(error).unwrap_or_default(),
    };
    let place = match (refusal, missing_name) {
        // No single value causes these errors.
        _ if matches!(code, RenderError::ContentTooLarge | RenderError::TemplateFailed) => None,
        (Some(refusal), _) if !refusal.value.is_undefined() => search.rejected_value(refusal),
        // A check found a value missing. Its site names the value, unless the engine names a different one.
        (Some(refusal), _) => {
            let checked_name = refusal.site.split(' ').next().unwrap_or_default();
            let different_name = missing_name.filter(|name| !checked_name.contains(name));
            search.missing_value(different_name.unwrap_or(checked_name))
        }
        // `{% for a, b in list %}` failed on the item that was read last.
        (None, _) if error.kind() == ErrorKind::CannotUnpack => trace.look_ups.last().map(LookUp::path),
        (None, Some(name)) => search.missing_value(name),
        // The engine failed on an operation, such as `"a" - 1`.
        (None, None) => search.faulty_operands(),
    };
    InvalidData {
        error: code,
        path: place.unwrap_or_default(),
        source: error
            .name()
            .zip(error.line())
            .map(|(file, line)| (file.to_owned(), line)),
    }
}

fn innermost(error: &Error) -> &Error {
    let inner = error.source().and_then(|source| source.downcast_ref::<Error>());
    inner.map_or(error, innermost)
}

/// Returns the source of the failed expression. In `a ~ item.price|round`, the engine points only to `round`, and this
/// extends that range backwards to `item.price|round`.
fn expression_of(error: &Error) -> Option<&str> {
    let source = error.template_source()?;
    let Some(range) = error.range() else {
        return source.lines().nth(error.line()?.checked_sub(1)?);
    };
    if let Some(tag) = source.get(range.clone()).filter(|text| text.starts_with('{')) {
        return Some(tag);
    }
    // Walk left over names, dots, filters and bracketed groups, and stop at anything else, such as an operator.
    let (mut start, mut depth) = (range.start, 0_usize);
    for (at, character) in source.get(..range.start)?.char_indices().rev() {
        let is_beside_bar = || {
            let (before, after) = source.split_at_checked(at).unwrap_or_default();
            before.trim_end().ends_with('|') || after.trim_start().starts_with('|')
        };
        match character {
            ')' | ']' | '}' => depth += 1,
            '(' | '[' | '{' if depth > 0 => depth -= 1,
            '|' | '.' | '_' => {}
            _ if depth > 0 || character.is_alphanumeric() || (character.is_whitespace() && is_beside_bar()) => {}
            _ => break,
        }
        start = at;
    }
    source.get(start..range.end)
}

/// Whether a piece of template source mentions the key of this look-up.
fn is_mentioned_in(look_up: &LookUp, text: &str) -> bool {
    let mut names = text.split(|c: char| !c.is_alphanumeric() && c != '_');
    match look_up.key.as_str() {
        Some(key) => !key.is_empty() && names.any(|name| name == key),
        // A key that is no string is a list index.
        None => text.contains(ITEM) || text.contains(&format!("[{}]", look_up.key)),
    }
}

/// The evidence about one failure. Each method looks for a path in it, and returns `None` if it finds none.
struct Search<'a> {
    trace: &'a Trace,
    code: RenderError,
    /// The source of the failed expression, including its checks.
    expression: &'a str,
}

impl Search<'_> {
    /// Finds a rejected value in the data, or else the values that it was computed from.
    fn rejected_value(&self, Refusal { value, site, .. }: &Refusal) -> Option<Place> {
        self.locate(value, if site.is_empty() { self.expression } else { site })
            .or_else(|| self.faulty_operands())
            .or_else(|| self.source_of_string(value.as_str()?))
    }

    /// Finds the missing value that the template calls `name`. For `offer.name`, the path ends in `offer.name` even if
    /// `offer` itself is missing.
    fn missing_value(&self, name: &str) -> Option<Place> {
        let look_ups = &self.trace.look_ups;
        let absent = look_ups
            .iter()
            .rfind(|look_up| look_up.found.is_undefined() && is_mentioned_in(look_up, name));
        // Otherwise, the parent may be a string, number or null where the template expects an object.
        let (parent_name, _) = name.rsplit_once('.').unwrap_or_default();
        let non_object_parent = look_ups
            .iter()
            .rfind(|look_up| look_up.key.is_number() || is_mentioned_in(look_up, parent_name))
            .filter(|parent| !parent_name.is_empty() && parent.found.kind() != ValueKind::Map);
        let Some(failed) = absent.or(non_object_parent) else {
            return self.faulty_operands();
        };
        let steps_after_failure = name
            .split('.')
            .skip_while(|step| Some(*step) != failed.key.as_str())
            .skip(1);
        let mut place = failed.path();
        place.extend(steps_after_failure.map(str::to_owned));
        Some(place)
    }

    /// Finds a value in the data, unless the template computed it.
    ///
    /// Strings, lists and maps are matched by identity. Other values are matched by equality, preferring the latest
    /// look-up whose key occurs in `source`.
    fn locate(&self, value: &Value, source: &str) -> Option<Place> {
        if value.as_object().is_some() {
            return place_of_object(value);
        }
        let is_same_value = |look_up: &&LookUp| match value.as_str().zip(look_up.found.as_str()) {
            Some((text, found)) => core::ptr::eq(text, found),
            None => look_up.found.kind() == value.kind() && look_up.found == *value,
        };
        let candidates = self.trace.look_ups.iter().filter(is_same_value);
        match candidates.clone().rfind(|look_up| is_mentioned_in(look_up, source)) {
            Some(look_up) => Some(look_up.path()),
            None => common_prefix(candidates.map(LookUp::path)),
        }
    }

    /// Finds the common path of the operands that may have made the expression fail.
    fn faulty_operands(&self) -> Option<Place> {
        let mut suspects = checked_operands(self.trace, self.expression);
        let Some(&latest) = suspects.first() else {
            let last_look_up = self.trace.look_ups.last()?;
            return is_mentioned_in(last_look_up, self.expression).then(|| last_look_up.path());
        };
        let verdict = if self.code == RenderError::SubjectInvalid {
            subject_verdict
        } else {
            type_verdict
        };
        // Blame the invalid operands, or else those that may be invalid. Starting the fold at `Unknown` leaves no
        // suspect if all are valid, and then only a zero divisor can be at fault.
        let worst = suspects
            .iter()
            .copied()
            .map(verdict)
            .fold(Verdict::Unknown, Verdict::max);
        suspects.retain(|operand| verdict(operand) == worst);
        if suspects.is_empty() && latest.value == Value::from(0) && self.expression.contains(['/', '%']) {
            suspects.push(latest);
        }
        suspects.retain(|operand| !operand.value.is_undefined());
        common_prefix(
            suspects
                .iter()
                .filter_map(|operand| self.locate(&operand.value, &operand.site)),
        )
    }

    /// Finds the string from which an earlier tag made `derived`, such as `url` after `{% set tidy = url|trim %}`. It
    /// recognises arithmetic, trimming and changes of case.
    fn source_of_string(&self, derived: &str) -> Option<Place> {
        self.trace.operands.iter().rev().find_map(|operand| {
            let text = operand.value.as_str()?;
            let is_source = if type_verdict(operand) == Verdict::Invalid {
                // A string was used as a number: `"a" * 2` contains it, and `"a" * 0` is empty.
                derived.contains(text) || derived.is_empty()
            } else {
                derived.trim().eq_ignore_ascii_case(text.trim())
            };
            if is_source {
                self.locate(&operand.value, "")
            } else {
                None
            }
        })
    }
}

/// Returns the operands that passed a check in the last evaluation of the expression, the latest first.
fn checked_operands<'a>(trace: &'a Trace, expression: &str) -> Vec<&'a Operand> {
    let mut operands: Vec<&Operand> = Vec::new();
    for operand in trace.operands.iter().rev() {
        let is_of_earlier_iteration = operands.iter().any(|later| later.site == operand.site);
        let is_in_expression = expression.contains(&format!("\"{}\"", operand.site));
        if is_of_earlier_iteration || !is_in_expression {
            break;
        }
        operands.push(operand);
    }
    operands
}

/// Whether an operand suits its use, from best to worst.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Verdict {
    Valid,
    Unknown,
    Invalid,
}

/// Judges an operand by the sign in its site: `#` expects a number, `$` a number or numeric string, and `!` a value
/// that its own filter validates.
fn type_verdict(Operand { value, site }: &Operand) -> Verdict {
    let (_name, rest) = site.split_once(' ').unwrap_or_default();
    match rest.chars().next() {
        Some('#' | '$') if value.is_number() => Verdict::Valid,
        Some('$') if value.as_str().is_some_and(|text| text.parse::<f64>().is_ok()) => Verdict::Valid,
        Some('#' | '$') => Verdict::Invalid,
        Some('!') => Verdict::Valid,
        _ => Verdict::Unknown,
    }
}

/// Judges an operand of a subject, which must stay on one line.
fn subject_verdict(operand: &Operand) -> Verdict {
    match operand.value.as_str() {
        Some(text) if text.contains(breaks_a_header) => Verdict::Invalid,
        _ => Verdict::Valid,
    }
}

/// Returns the longest common prefix of the paths.
fn common_prefix(places: impl Iterator<Item = Place>) -> Option<Place> {
    places.reduce(|mut common, place| {
        while !place.starts_with(&common) {
            common.pop();
        }
        common
    })
}

fn code_of(kind: ErrorKind, missing_value: Option<&str>) -> RenderError {
    use ErrorKind::{CannotUnpack, InvalidOperation, OutOfFuel, UndefinedError, UnknownMethod, WriteFailure};
    if matches!(kind, OutOfFuel | WriteFailure) {
        RenderError::ContentTooLarge
    } else if kind == UndefinedError || missing_value.is_some() {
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
