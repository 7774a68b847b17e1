//! Reads the values that Resend's API takes more leniently than an intent does: times, addresses, and what stands for nothing.

use serde_json::{Value, json};

use crate::mail::codes::FieldCode;
use crate::mail::message::address::{self, AddressError};
use crate::mail::message::fields;
use crate::mail::problem::Fault;
use crate::mail::time::{Millis, TimeError};

/// Units of a time such as `in 5 minutes`, with their milliseconds.
const UNITS: [(&str, i64); 8] = [
    ("sec", 1_000),
    ("second", 1_000),
    ("min", 60_000),
    ("minute", 60_000),
    ("hr", 3_600_000),
    ("hour", 3_600_000),
    ("day", 86_400_000),
    ("week", 604_800_000),
];

const TIME_INVALID: Fault = Fault::new(
    FieldCode::TimeInvalid,
    "Send an ISO 8601 time such as 2026-01-31T09:00:00Z, or a distance such as \"in 5 minutes\".",
);

/// Reads `scheduled_at`. A time without an offset, as Python writes it, is in UTC.
///
/// # Errors
/// It is neither ISO 8601 nor a distance. Other words, such as `tomorrow`, depend on a time zone that nobody has named.
pub(super) fn time_of(value: &Value, now: Millis) -> Result<Millis, Fault> {
    let text = fields::text(value)?.trim();
    let lower = text.to_ascii_lowercase();
    let at = match lower.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["in", count, unit] => {
            let count = if matches!(*count, "a" | "an") {
                Some(1)
            } else {
                count.parse::<u32>().ok()
            };
            let unit = UNITS
                .iter()
                .find(|(name, _)| *name == unit.strip_suffix('s').unwrap_or(unit));
            count
                .zip(unit)
                .and_then(|(count, (_, ms))| now.shifted(i64::from(count).saturating_mul(*ms)))
        }
        _ => match Millis::parse_rfc3339(text) {
            Err(TimeError::WithoutOffset) => Millis::parse_rfc3339(&format!("{text}Z")).ok(),
            parsed => parsed.ok(),
        },
    };
    at.ok_or(TIME_INVALID)
}

pub(super) fn without_nothing(mut object: Value) -> Value {
    if let Value::Object(members) = &mut object {
        members.retain(|_, value| !is_nothing(value));
    }
    object
}

/// Whether a value is null, `false`, an empty text or an empty list.
pub(super) fn is_nothing(value: &Value) -> bool {
    value.is_null() || value == false || value == "" || value.as_array().is_some_and(Vec::is_empty)
}

/// A list of addresses, from one text, a text with commas, or a list of those.
pub(super) fn mailboxes(value: Value) -> Value {
    let entries = if let Value::Array(list) = value {
        list
    } else {
        vec![value]
    };
    let mut list = Vec::new();
    for entry in entries.into_iter().filter(|entry| !is_nothing(entry)) {
        match entry.as_str() {
            Some(text) if address::parse(text).is_err() && text.contains(',') => {
                list.extend(split(text).map(|one| mailbox(one.into())))
            }
            _ => list.push(mailbox(entry)),
        }
    }
    list.into()
}

/// Splits at the commas that follow an address. One within a name, as in `Lovelace, Ada <a@b.example>`, follows none.
fn split(text: &str) -> impl Iterator<Item = &str> {
    let (mut has_address, mut is_quoted) = (false, false);
    let parts = text.split(move |character| {
        is_quoted ^= character == '"';
        has_address |= character == '@' && !is_quoted;
        character == ',' && !is_quoted && core::mem::take(&mut has_address)
    });
    parts.map(str::trim).filter(|part| !part.is_empty())
}

/// One address. Apps put names such as `Ada (via Example)` before it without the quotation marks that they need.
pub(super) fn mailbox(value: Value) -> Value {
    let unquoted = value
        .as_str()
        .filter(|text| address::parse(text) == Err(AddressError::NameNeedsQuotes));
    match unquoted.and_then(|text| text.trim().strip_suffix('>')?.rsplit_once('<')) {
        Some((name, email)) => json!({ "name": name, "email": email }),
        None => value,
    }
}
