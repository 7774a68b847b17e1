//! Computes the *window* in which a mail may be sent: the app's `notBefore` and `notAfter`, narrowed to the window that
//! is configured for its family. Both can be relative to `businessAt`, the time of the event that the mail is about. A
//! reminder may, for example, be sent from 72 to 24 hours before a renewal.

use core::time::Duration;

use serde_json::Value;

use super::families::FamilyShape;
use crate::mail::codes::FieldCode;
use crate::mail::message::fields::{self, request};
use crate::mail::problem::{Fault, Problems};
use crate::mail::time::duration::{looks_like_duration, parse_duration};
use crate::mail::time::{HOUR_MS, Millis};

/// The longest delay of a send, in ms: 366 days. A later send uses `notBefore`.
pub const DELAY_MS_MAX: u64 = 366 * 86_400_000;

const WINDOW_EMPTY: Fault = Fault::new(
    FieldCode::WindowEmpty,
    "Send a notAfter that is later than notBefore, and times within the family's own window.",
);
const BUSINESS_AT_REQUIRED: Fault = Fault::new(
    FieldCode::BusinessAtRequired,
    "Add businessAt, from which the duration counts, or send an RFC 3339 time.",
);
const DELAY_INVALID: Fault = Fault::new(
    FieldCode::DelayInvalid,
    "Send a whole number of milliseconds from 0 to 31622400000, which is 366 days.",
);

// Declares the OpenAPI schema, and a struct of unvalidated fields. `=> Millis` lets the Resend-compatible API supply an
// already parsed time, in `not_before.ready`.
request! {
    struct ScheduleRequest<'a> {
        /// An RFC 3339 time, or an ISO 8601 duration from `businessAt`.
        not_before: Option<String> => Millis,
        /// An RFC 3339 time, or an ISO 8601 duration from `businessAt`.
        not_after: Option<String>,
        /// The instant that the mail is about.
        #[schemars(extend("format" = "date-time"))]
        business_at: Option<String>,
        /// The least time between the app's request or commit and sending, in ms.
        #[schemars(range(max = DELAY_MS_MAX))]
        delay: Option<u64>,
        /// The recipient's zone, by its IANA name.
        time_zone: Option<String>,
    }
}

/// The instant from which durations count.
#[derive(Clone, Copy)]
enum BusinessAt {
    Given(Millis),
    /// The field is invalid. That is already reported, so it must not also be reported as missing.
    Refused,
    Absent,
}

/// From when until when a mail may go out; either side may be open.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Window {
    /// No call to the provider before this time.
    pub opens: Option<Millis>,
    /// No call to the provider at or after this time.
    pub closes: Option<Millis>,
}

/// The validated times of a mail request.
pub(super) struct Schedule {
    /// The window that the app requested, with durations resolved. A repeated request must have the same one.
    pub(super) requested: Window,
    /// The caller's window, narrowed to the family's. The row stores it.
    pub(super) window: Window,
    pub(super) delay: Option<Duration>,
}

/// Validates the times of a mail request, and adds any errors to `problems`.
///
/// A window that has closed is not refused: a repeated old request must still find its row, and a new row is recorded
/// and counted as expired.
pub(super) fn check(times: &ScheduleRequest<'_>, family: Option<&FamilyShape>, problems: &mut Problems) -> Schedule {
    let hours = family.and_then(|family| family.window_hours);
    let business_at = if hours.is_some() {
        times.business_at.required(problems, fields::time)
    } else {
        times.business_at.optional(problems, fields::time)
    };
    let from = match business_at {
        Some(at) => BusinessAt::Given(at),
        None if times.business_at.is_sent() => BusinessAt::Refused,
        None => BusinessAt::Absent,
    };
    let parse_time_or_duration = |value| parse_time_or_duration(value, from);
    let requested = Window {
        opens: times
            .not_before
            .optional(problems, parse_time_or_duration)
            .flatten()
            .or(times.not_before.ready),
        closes: times.not_after.optional(problems, parse_time_or_duration).flatten(),
    };
    let family_window = match (hours, business_at) {
        (Some((opens, closes)), Some(at)) => Window {
            opens: Some(hours_from(at, opens)),
            closes: Some(hours_from(at, closes)),
        },
        (None, _) | (_, None) => Window::default(),
    };
    let is_empty = |opens, closes| matches!((opens, closes), (Some(opens), Some(closes)) if closes <= opens);
    if is_empty(requested.opens, requested.closes) || is_empty(family_window.opens, requested.closes) {
        problems.refuse(&times.not_after.path, WINDOW_EMPTY);
    } else if is_empty(requested.opens, family_window.closes) {
        problems.refuse(&times.not_before.path, WINDOW_EMPTY);
    }
    Schedule {
        requested,
        window: Window {
            // `None` sorts first, so `max` picks the later of the openings that are set.
            opens: requested.opens.max(family_window.opens),
            closes: requested.closes.into_iter().chain(family_window.closes).min(),
        },
        delay: times.delay.optional(problems, delay),
    }
}

/// Parses a time, or a duration relative to `businessAt`. Returns `None` for a duration if `businessAt` was invalid.
fn parse_time_or_duration(value: &Value, from: BusinessAt) -> Result<Option<Millis>, Fault> {
    let text = fields::text(value)?;
    if !looks_like_duration(text) {
        return fields::time(value).map(Some);
    }
    let ms = parse_duration(text)?;
    match from {
        BusinessAt::Given(from) => from.shifted(ms).map(Some).ok_or(fields::TIME_OUT_OF_RANGE),
        BusinessAt::Refused => Ok(None),
        BusinessAt::Absent => Err(BUSINESS_AT_REQUIRED),
    }
}

fn hours_from(at: Millis, hours: i32) -> Millis {
    Millis::new(at.get().saturating_add(i64::from(hours).saturating_mul(HOUR_MS)))
}

fn delay(value: &Value) -> Result<Duration, Fault> {
    let ms = value.as_u64().filter(|ms| *ms <= DELAY_MS_MAX);
    ms.map(Duration::from_millis).ok_or(DELAY_INVALID)
}
