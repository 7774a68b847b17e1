//! Finds the value in a mail's data that made rendering fail, so that the error can give a path such as
//! `items.2.price`.
//!
//! The engine's errors have no such path. So the failed part is rendered a second time, with a trace of every look-up
//! in the data and of every operand that passes a check. Checks are filters inserted by the template compiler, such as
//! `|_needed("price #120")`. Their argument, the *site*, has the value's name, a sign for its expected type, and its
//! offset in the file. If several values may be at fault, their common parent is reported.

use std::error::Error as _;

use minijinja::value::ValueKind;
use minijinja::{Error, ErrorKind, Value};

use crate::render::data::{LookUp, Operand, Refusal, Trace, place_of_object};
use crate::render::error::{InvalidData, RenderError, breaks_line};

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
    let missing = error.detail().filter(|detail| detail.contains("` is undefined"));
    let missing = missing.and_then(|detail| detail.split('`').nth(1));
    let code = refusal.map_or_else(|| code_of(error.kind(), missing), |refusal| refusal.error);
    let site = refusal.map_or("", |refusal| &refusal.site);
    let expression = expression_of(error).unwrap_or_default();
    let place = match refusal.map(|refusal| &refusal.value) {
        _ if matches!(code, RenderError::ContentTooLarge | RenderError::TemplateFailed) => None,
        // A value was rejected. Find it in the data, or else the values that it was computed from.
        Some(value) if !value.is_undefined() => {
            path_of_value(trace, value, if site.is_empty() { expression } else { site })
                .or_else(|| faulty_operand_path(trace, expression, code))
                .or_else(|| source_string_path(trace, value.as_str()?))
        }
        // `{% for a, b in list %}` failed on the item that was read last.
        None if error.kind() == ErrorKind::CannotUnpack => trace.look_ups.last().map(LookUp::place),
        // The engine failed on an operation, such as `"a" - 1`.
        None if missing.is_none() => faulty_operand_path(trace, expression, code),
        // A value is missing. Use its name from the site, unless the engine names a different value.
        _ => {
            let source_name = site.split(' ').next().unwrap_or_default();
            let source_name = missing
                .filter(|missing| !source_name.contains(missing))
                .unwrap_or(source_name);
            missing_value_path(trace, source_name).or_else(|| faulty_operand_path(trace, expression, code))
        }
    };
    InvalidData {
        error: code,
        place: place.unwrap_or_default(),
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

/// Returns the source of the failed expression. The engine's range covers only the filter or call, so it is extended
/// backwards over the input.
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
fn is_named(look_up: &LookUp, text: &str) -> bool {
    let mut names = text.split(|c: char| !c.is_alphanumeric() && c != '_');
    match look_up.key.as_str() {
        Some(key) => !key.is_empty() && names.any(|name| name == key),
        // A key that is no string is a list index.
        None => text.contains(ITEM) || text.contains(&format!("[{}]", look_up.key)),
    }
}

/// Returns the path of a missing value. If the template prints `offer.name` and `offer` is missing, the path is still
/// `offer.name`.
fn missing_value_path(trace: &Trace, source_name: &str) -> Option<Place> {
    let recent = || trace.look_ups.iter().rev();
    let absent = recent().find(|look_up| look_up.found.is_undefined() && is_named(look_up, source_name));
    // Otherwise, the parent may be a string, number or null where the template expects an object.
    let (parent_names, _) = source_name.rsplit_once('.').unwrap_or_default();
    let non_object_parent = || {
        let holder = recent().find(|look_up| look_up.key.is_number() || is_named(look_up, parent_names));
        holder.filter(|look_up| !parent_names.is_empty() && look_up.found.kind() != ValueKind::Map)
    };
    let look_up = absent.or_else(non_object_parent)?;
    // Append the parts of the name that follow the failed look-up, such as `name` after `offer`.
    let key = look_up.key.as_str();
    let rest = source_name.split('.').skip_while(|name| Some(*name) != key).skip(1);
    Some(look_up.place().into_iter().chain(rest.map(str::to_owned)).collect())
}

/// Returns a value's path in the data, or `None` if the template computed it.
///
/// Strings, lists and maps are matched by identity. Other values are matched by equality, preferring the latest look-up
/// whose key occurs in `names`.
fn path_of_value(trace: &Trace, value: &Value, names: &str) -> Option<Place> {
    if value.as_object().is_some() {
        return place_of_object(value);
    }
    let is_same_value = |look_up: &&LookUp| match value.as_str().zip(look_up.found.as_str()) {
        Some((text, found)) => core::ptr::eq(text, found),
        None => look_up.found.kind() == value.kind() && look_up.found == *value,
    };
    let equal = || trace.look_ups.iter().rev().filter(is_same_value);
    let named = equal().find(|look_up| is_named(look_up, names));
    named
        .map(LookUp::place)
        .or_else(|| common_prefix(equal().map(LookUp::place)))
}

/// Returns the common path of the operands that may have made an expression fail.
fn faulty_operand_path(trace: &Trace, expression: &str, code: RenderError) -> Option<Place> {
    let mut operands: Vec<&Operand> = Vec::new();
    for operand in trace.operands.iter().rev() {
        // Older operands belong to another expression, or to an earlier iteration of a loop.
        let is_repeated = operands.iter().any(|later| later.site == operand.site);
        if is_repeated || !expression.contains(&format!("\"{}\"", operand.site)) {
            break;
        }
        operands.push(operand);
    }
    let Some(last) = operands.first().copied() else {
        // The expression has no checked operand. Use the last look-up, if the expression mentions its key.
        let last = trace.look_ups.last().filter(|look_up| is_named(look_up, expression));
        return last.map(LookUp::place);
    };
    // For an invalid subject, the faulty operand is the one with a line break.
    let has_expected_type = |operand: &Operand| match code == RenderError::SubjectInvalid {
        true => Some(!operand.value.as_str().is_some_and(|text| text.contains(breaks_line))),
        false => has_expected_type(operand),
    };
    // Blame the operands of the wrong type; failing that, those whose expected type is unknown; failing that, a zero
    // divisor.
    let has_wrong_type = operands.iter().any(|operand| has_expected_type(operand) == Some(false));
    // Keep `Some(false)` (wrong type) if there is any, and otherwise `None` (unknown).
    operands.retain(|operand| has_expected_type(operand) == has_wrong_type.then_some(false));
    if operands.is_empty() && last.value == Value::from(0) && expression.contains(['/', '%']) {
        operands.push(last);
    }
    let places = operands.iter().filter(|operand| !operand.value.is_undefined());
    common_prefix(places.filter_map(|operand| path_of_value(trace, &operand.value, &operand.site)))
}

/// Whether an operand has its expected type, or `None` if that is unknown. `#` means a number, `$` a number or numeric
/// string, and `!` a value that its own filter validates.
fn has_expected_type(operand: &Operand) -> Option<bool> {
    let is_number = operand.value.is_number();
    match operand.site.split(' ').nth(1)?.chars().next()? {
        '#' => Some(is_number),
        '$' => Some(is_number || operand.value.as_str().is_some_and(|text| text.parse::<f64>().is_ok())),
        '!' => Some(true),
        _ => None,
    }
}

/// Returns the path of the string from which an earlier tag derived `made`, by arithmetic, trimming or changing case.
fn source_string_path(trace: &Trace, made: &str) -> Option<Place> {
    let is_source = |operand: &&Operand| {
        operand
            .value
            .as_str()
            .is_some_and(|text| match has_expected_type(operand) {
                // A string was used as a number: `"a" * 2` contains it, and `"a" * 0` is empty.
                Some(false) => made.contains(text) || made.is_empty(),
                Some(true) | None => made.trim().eq_ignore_ascii_case(text.trim()),
            })
    };
    let mut sources = trace.operands.iter().rev().filter(is_source);
    sources.find_map(|operand| path_of_value(trace, &operand.value, ""))
}

/// Returns the longest common prefix of the paths.
fn common_prefix(places: impl Iterator<Item = Place>) -> Option<Place> {
    places.reduce(|mut common, place| {
        common.truncate(
            common
                .iter()
                .zip(&place)
                .take_while(|(one, other)| one == other)
                .count(),
        );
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
