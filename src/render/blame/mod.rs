//! Finds the value in a mail's data that made rendering fail, so that the error can give its path.
//!
//! Suppose a loop prints `{{ item.price - discount }}`, and the third price is `"free"`. The template engine reports
//! only that the subtraction failed. The template is therefore rendered a second time, with a *trace* of two things:
//!
//! - Every *look-up* in the data, such as that `price` in `items.2` gave `"free"`.
//! - Every *operand* that passes a check. Checks are filters that the template compiler has inserted, as in
//!   `item.price|_number("item.price #120")`. The argument, the *site*, has the value's name, a sign for its expected
//!   type (`#` is a number), and its offset in the file.
//!
//! Of the failed expression's operands, only `"free"` contradicts its site. The look-up that gave this very string has
//! the path `items.2.price`. If several values may be at fault, their common parent is reported.

mod operands;

use std::error::Error as _;

use std::borrow::Cow;

use minijinja::value::ValueKind;
use minijinja::{Error, ErrorKind, Value};

use crate::render::error::{InvalidData, RenderError};
use crate::render::refusal::Refusal;
use crate::render::trace::{LookUp, Trace, path_of_object};
use operands::{Verdict, checked_operands, name_in_site, suspects_among, type_verdict};

/// A value's path in the data.
type Path = Vec<String>;

/// The name that the template compiler uses for any item of a list.
pub(super) const ITEM: &str = "[]";

/// Determines the error code and the path of the faulty value. `error` comes from the first rendering; `trace` and
/// `traced_error` come from the second.
pub(super) fn blame(trace: &Trace, error: &Error, traced_error: Option<&Error>) -> InvalidData {
    let error = innermost(error);
    // Sealpost's checks and filters attach a `Refusal` with the rejected value. The engine's own errors have none.
    let refusal = traced_error.map_or(error, innermost).source();
    let refusal = refusal.and_then(|cause| cause.downcast_ref::<Refusal>());
    let missing_name = undefined_name(error);
    let code = refusal.map_or_else(|| code_of(error.kind(), missing_name), |refusal| refusal.error);
    let search = Search {
        trace,
        expression: expression_of(error).unwrap_or_default(),
    };
    let path = if matches!(code, RenderError::ContentTooLarge | RenderError::TemplateFailed) {
        // No single value causes these errors.
        None
    } else if let Some(refusal) = refusal {
        search.rejected_value(refusal, missing_name)
    } else if error.kind() == ErrorKind::CannotUnpack {
        // `{% for a, b in list %}` failed on the item that was read last.
        trace.look_ups.last().map(LookUp::path)
    } else if let Some(name) = missing_name {
        search.missing_value(name)
    } else {
        // The engine failed on an operation, such as `"a" - 1`.
        search.faulty_operands()
    };
    InvalidData {
        error: code,
        path: path.unwrap_or_default(),
        source: error
            .name()
            .zip(error.line())
            .map(|(file, line)| (file.to_owned(), line)),
        // Errors are logged and stored, so a text that the template has built, perhaps from the mail's data, is dropped.
        advice: refusal.and_then(|refusal| match refusal.advice.as_ref()? {
            Cow::Borrowed(advice) => Some((*advice).to_owned()),
            Cow::Owned(advice) => {
                let is_literal = error.template_source().is_some_and(|source| source.contains(advice));
                (is_literal && !advice.is_empty()).then(|| advice.clone())
            }
        }),
    }
}

fn innermost(error: &Error) -> &Error {
    let inner = error.source().and_then(|cause| cause.downcast_ref::<Error>());
    inner.map_or(error, innermost)
}

/// Extracts `offer.name` from the engine's message "`offer.name` is undefined".
fn undefined_name(error: &Error) -> Option<&str> {
    let detail = error.detail().filter(|detail| detail.contains("` is undefined"))?;
    detail.split('`').nth(1)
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

/// The evidence about one failure. Each method looks for a path in it, and returns `None` if it finds none.
struct Search<'a> {
    trace: &'a Trace,
    /// The text of the failed expression, including its checks.
    expression: &'a str,
}

impl Search<'_> {
    /// Finds the path of a value that a check or filter has rejected. The cases are:
    ///
    /// 1. The value is missing, so it can only be found by its name.
    /// 2. It comes straight from the data, as in `{{ url|link }}`.
    /// 3. The failed expression computed it, so that expression's operands are blamed.
    /// 4. An earlier tag computed it from a string, as in `{% set tidy = url|trim %}`, so that string is blamed.
    fn rejected_value(&self, Refusal { value, site, .. }: &Refusal, name_from_engine: Option<&str>) -> Option<Path> {
        if value.is_undefined() {
            // Both the site and the engine may name the value. If the site's name includes the engine's, as
            // `offer.name` does `offer`, it gives the fuller path. Otherwise the engine's is used, if there is one.
            let name_from_site = name_in_site(site);
            return match name_from_engine {
                Some(name) if !name_from_site.contains(name) => self.missing_value(name),
                _ => self.missing_value(name_from_site),
            };
        }
        // Most filters leave the site empty. The value's name is then looked for in the whole expression.
        let template_text = if site.is_empty() { self.expression } else { site };
        self.locate(value, template_text)
            .or_else(|| self.faulty_operands())
            .or_else(|| self.origin_of_string(value.as_str()?))
    }

    /// Finds the missing value that the template calls `name`. For `offer.name`, the path ends in `offer.name` even if
    /// `offer` itself is missing.
    fn missing_value(&self, name: &str) -> Option<Path> {
        let mut look_ups = self.trace.look_ups.iter();
        let of_absent_key = look_ups.rfind(|look_up| look_up.found.is_undefined() && is_mentioned_in(look_up, name));
        let Some(failed) = of_absent_key.or(self.look_up_of_non_object_parent(name)) else {
            return self.faulty_operands();
        };
        let steps_after_failure = name
            .split('.')
            .skip_while(|step| Some(*step) != failed.key.as_str())
            .skip(1);
        let mut path = failed.path();
        path.extend(steps_after_failure.map(str::to_owned));
        Some(path)
    }

    /// For `offer.name`, returns the latest look-up of `offer` if it gave no object, but a string, for example.
    fn look_up_of_non_object_parent(&self, name: &str) -> Option<&LookUp> {
        let (parent_name, _) = name.rsplit_once('.')?;
        // If the parent is a loop's variable, it was looked up by its index.
        let may_be_parent = |look_up: &&LookUp| look_up.key.is_number() || is_mentioned_in(look_up, parent_name);
        let parent = self.trace.look_ups.iter().rfind(may_be_parent)?;
        (!parent_name.is_empty() && parent.found.kind() != ValueKind::Map).then_some(parent)
    }

    /// Finds a value in the data, unless the template computed it.
    ///
    /// Strings, lists and maps are matched by identity. Other values have none, so a 0 matches every look-up that gave
    /// 0. The latest match whose key occurs in `template_text` wins. Without one, the matches' common parent is
    /// returned.
    fn locate(&self, value: &Value, template_text: &str) -> Option<Path> {
        if value.as_object().is_some() {
            return path_of_object(value);
        }
        let is_same_value = |look_up: &&LookUp| match value.as_str().zip(look_up.found.as_str()) {
            Some((text, found)) => core::ptr::eq(text, found),
            None => look_up.found.kind() == value.kind() && look_up.found == *value,
        };
        let candidates = self.trace.look_ups.iter().filter(is_same_value);
        match candidates
            .clone()
            .rfind(|look_up| is_mentioned_in(look_up, template_text))
        {
            Some(look_up) => Some(look_up.path()),
            None => common_prefix(candidates.map(LookUp::path)),
        }
    }

    /// Finds the common path of the operands that may have made the expression fail.
    fn faulty_operands(&self) -> Option<Path> {
        let operands = checked_operands(self.trace, self.expression);
        if operands.is_empty() {
            // No check has recorded an operand, so the only clue is the value that was read last.
            let last_look_up = self.trace.look_ups.last()?;
            return is_mentioned_in(last_look_up, self.expression).then(|| last_look_up.path());
        }
        let suspects = suspects_among(&operands, self.expression);
        let present = suspects.iter().filter(|operand| !operand.value.is_undefined());
        common_prefix(present.filter_map(|operand| self.locate(&operand.value, &operand.site)))
    }

    /// Finds the string from which an earlier tag made `derived`, such as `url` after `{% set tidy = url|trim %}`. It
    /// recognises arithmetic, trimming and changes of case.
    fn origin_of_string(&self, derived: &str) -> Option<Path> {
        self.trace.operands.iter().rev().find_map(|operand| {
            let text = operand.value.as_str()?;
            let is_origin = if type_verdict(operand) == Verdict::Invalid {
                // A string was used as a number: `"a" * 2` contains it, and `"a" * 0` is empty.
                derived.contains(text) || derived.is_empty()
            } else {
                derived.trim().eq_ignore_ascii_case(text.trim())
            };
            if is_origin {
                self.locate(&operand.value, "")
            } else {
                None
            }
        })
    }
}

/// Whether a piece of template text mentions the key of this look-up.
fn is_mentioned_in(look_up: &LookUp, text: &str) -> bool {
    let mut names = text.split(|c: char| !c.is_alphanumeric() && c != '_');
    match look_up.key.as_str() {
        Some(key) => !key.is_empty() && names.any(|name| name == key),
        // A key that is no string is a list index.
        None => text.contains(ITEM) || text.contains(&format!("[{}]", look_up.key)),
    }
}

/// Returns the longest common prefix of the paths.
fn common_prefix(paths: impl Iterator<Item = Path>) -> Option<Path> {
    paths.reduce(|mut common, path| {
        while !path.starts_with(&common) {
            common.pop();
        }
        common
    })
}

fn code_of(kind: ErrorKind, missing_name: Option<&str>) -> RenderError {
    use ErrorKind::{CannotUnpack, InvalidOperation, OutOfFuel, UndefinedError, UnknownMethod, WriteFailure};
    if matches!(kind, OutOfFuel | WriteFailure) {
        RenderError::ContentTooLarge
    } else if kind == UndefinedError || missing_name.is_some() {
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
