//! Parses `scheduled_at` of the Resend-compatible API: an ISO 8601 time, or a relative time such as `in 5 minutes`.

use serde_json::Value;

use crate::mail::codes::FieldCode;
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
    "Send an ISO 8601 time such as 2026-01-31T09:00:00Z, or a delay such as \"in 5 minutes\".",
);

/// Reads `scheduled_at`. A time without an offset, as Python writes it, is in UTC.
///
/// # Errors
/// The value has neither form. Words such as `tomorrow` are refused, because they depend on an unknown time zone.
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
        _ => absolute_time(text),
    };
    at.ok_or(TIME_INVALID)
}

/// Parses ISO 8601, with or without seconds, and Ruby's format: `2026-01-31 09:00:00 UTC`.
fn absolute_time(text: &str) -> Option<Millis> {
    let (minutes, rest) = text.split_at_checked("2026-01-31T09:00".len())?;
    let seconds = if rest.starts_with(':') { "" } else { ":00" };
    let text = [minutes, seconds, &rest.replace(' ', "").replace("UTC", "Z")].concat();
    match Millis::parse_rfc3339(&text) {
        Err(TimeError::WithoutOffset) => Millis::parse_rfc3339(&format!("{text}Z")).ok(),
        parsed => parsed.ok(),
    }
}
