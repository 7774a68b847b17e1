//! Normalises the fields of a mail, such as a subject with a line break, for both `/v1/intents` and `/emails`.
//!
//! Names and subjects often hold what somebody has typed or pasted, and a refused mail is lost. A malformed value is
//! therefore fixed if it has exactly one safe interpretation. All other values stay unchanged, and are validated
//! afterwards.

mod addresses;
mod files;
mod headers;

use serde_json::{Map, Value};

pub(crate) use self::addresses::{MAILBOXES_MAX, mailboxes, parsed, sender};
pub(crate) use self::files::{content_type, file_name, replacement_content_id, with_content_id};
pub(crate) use self::headers::{headers, remove_reserved_headers};
use crate::mail::message::address::breaks_a_header;
use crate::mail::message::headers::HEADER_VALUE_BYTES_MAX;
use crate::mail::message::tags::USER_TAGS_MAX;

/// Marks the place at which a text was truncated.
const ELLIPSIS: char = '…';

/// Whether a value is null, `false`, an empty text or an empty list.
pub(crate) fn is_empty_value(value: &Value) -> bool {
    value.is_null() || value == false || value == "" || value.as_array().is_some_and(Vec::is_empty)
}

/// Converts a value into a list. A single value becomes a list of one. An object with numeric keys is how PHP encodes
/// an array with gaps.
pub(crate) fn list(value: Value) -> Vec<Value> {
    match value {
        Value::Array(list) => list,
        Value::Object(members) if members.keys().all(|name| name.parse::<usize>().is_ok()) => {
            members.into_values().collect()
        }
        single @ (Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Object(_)) => {
            vec![single]
        }
    }
}

/// Puts a subject on one line, and truncates it to the maximum length of a header.
pub(crate) fn subject(value: Value) -> Value {
    map_text(value, subject_line)
}

/// The same for a subject that a template has written.
pub(crate) fn subject_line(text: &str) -> String {
    cut(one_line(text), HEADER_VALUE_BYTES_MAX)
}

/// Whether [`subject_line`] truncates it.
pub(crate) fn is_subject_too_long(text: &str) -> bool {
    text.len() > HEADER_VALUE_BYTES_MAX && one_line(text).len() > HEADER_VALUE_BYTES_MAX
}

/// Like [`named_tags`], for Resend's format, in which `{"name": "a", "value": "b"}` is one tag and not two.
pub(crate) fn tags(value: Value) -> Option<Value> {
    let is_one_tag = value
        .as_object()
        .is_some_and(|tag| tag.len() == 2 && tag.contains_key("name") && tag.contains_key("value"));
    named_tags(if is_one_tag { vec![value].into() } else { value })
}

/// Converts tags into an object, and drops tags without a value.
///
/// If a name has several values, the later ones are named `name_2`, `name_3` and so on. Returns `None` if the input is
/// not made of name-value pairs, or if one name has too many values.
pub(crate) fn named_tags(value: Value) -> Option<Value> {
    let mut pairs = pairs(value)?;
    pairs.retain(|(_, value)| !(value.is_null() || value == ""));
    let mut tags = Map::new();
    for (name, value) in pairs {
        let value = map_text(value, str::to_owned);
        let numbered_names = (2..=USER_TAGS_MAX).map(|number| format!("{name}_{number}"));
        let mut names = [name.clone()].into_iter().chain(numbered_names);
        // Use the first name that is free, or that already has this value.
        let name = names.find(|name| tags.get(name).is_none_or(|existing| *existing == value))?;
        tags.insert(name, value);
    }
    Some(tags.into())
}

/// Reads name-value pairs from an object, from a list of `{"name": "a", "value": "b"}`, or from a list of `{"a": "b"}`,
/// which is how Symfony sends tags.
fn pairs(mut value: Value) -> Option<Vec<(String, Value)>> {
    // An object that contains only objects is treated as a list, because PHP encodes some lists that way.
    if let Value::Object(members) = &mut value
        && !members.values().all(Value::is_object)
    {
        return Some(core::mem::take(members).into_iter().collect());
    }
    let pair = |entry: Value| {
        let Value::Object(members) = entry else { return None };
        let member = |wanted: &str| {
            members
                .iter()
                .find_map(|(name, value)| name.eq_ignore_ascii_case(wanted).then_some(value))
        };
        match (member("name").or(member("key")), member("value")) {
            (Some(name), value) => Some((name.as_str()?.to_owned(), value.cloned().unwrap_or_default())),
            (None, None) if members.len() == 1 => members.into_iter().next(),
            (None, _) => None,
        }
    };
    list(value).into_iter().map(pair).collect()
}

/// Applies `change` to a string, or to a number or boolean written as a string. Other values are returned unchanged.
fn map_text(value: Value, change: impl Fn(&str) -> String) -> Value {
    match &value {
        Value::String(text) => change(text).into(),
        Value::Number(_) | Value::Bool(_) => change(&value.to_string()).into(),
        Value::Null | Value::Array(_) | Value::Object(_) => value,
    }
}

/// Unfolds a text: line breaks, tabs and other control characters become one space, so that no second header can begin.
pub(crate) fn one_line(text: &str) -> String {
    if !text.contains(breaks_a_header) {
        return text.to_owned();
    }
    let lines = text.split(breaks_a_header).map(|line| line.trim_matches(' '));
    lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join(" ")
}

fn cut(mut text: String, bytes_max: usize) -> String {
    if text.len() > bytes_max {
        text.truncate(text.floor_char_boundary(bytes_max.saturating_sub(ELLIPSIS.len_utf8())));
        text.push(ELLIPSIS);
    }
    text
}
