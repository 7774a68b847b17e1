//! Parses `scheduled_at` of the Resend-compatible API: an ISO 8601 time, or a relative time such as `in 5 minutes`.

use serde_json::Value;

use crate::mail::codes::FieldCode;
use crate::mail::message::fields;
use crate::mail::problem::Fault;
use crate::mail::time::{Millis, TimeError};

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
        ["in", count, unit] => relative_time(count, unit, now),
        _ => absolute_time(text),
    };
    at.ok_or(TIME_INVALID)
}

fn relative_time(count: &str, unit: &str, now: Millis) -> Option<Millis> {
    let count: u32 = match count {
        "a" | "an" => 1,
        digits => digits.parse().ok()?,
    };
    let unit_ms = match unit.strip_suffix('s').unwrap_or(unit) {
        "sec" | "second" => 1_000,
        "min" | "minute" => 60_000,
        "hr" | "hour" => 3_600_000,
        "day" => 86_400_000,
        "week" => 604_800_000,
        _ => return None,
    };
    now.shifted(i64::from(count).saturating_mul(unit_ms))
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
