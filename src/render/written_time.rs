//! Reads a value of a mail's data as a time: ISO 8601 text, or a Unix time in seconds or milliseconds.

use core::ops::Range;

use minijinja::{Error, Value};

use crate::mail::time::parse_written;
use crate::render::refusal::{invalid, invalid_because};

/// A Unix time below this is in seconds: as milliseconds it would lie before 1974.
const SECONDS_MAX: f64 = 1e11;
/// The years 1900 to 2099, in Unix ms. A number outside them has been read in the wrong unit.
const PLAUSIBLE_MS: Range<f64> = -2_208_988_800_000.0..4_102_444_800_000.0;
const ABSURD_YEAR: &str = "Send this time as text, such as 1972-03-28 or 2027-01-08T18:30:00-08:00. As a number it gives a year before 1900 or after 2099, since one with up to 11 digits counts as seconds.";

/// The length of `2027-01-08T18:30`.
const UP_TO_MINUTES: usize = 16;

pub(super) struct WrittenTime {
    /// A value without an offset is read as UTC.
    pub(super) unix_ms: f64,
    pub(super) kind: Kind,
}

/// How much a value says.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// A plain date.
    Day,
    /// A date and a time of day, without an offset.
    Clock,
    /// A point in time. A number has the offset 0.
    Instant { offset_minutes: i64 },
}

impl WrittenTime {
    pub(super) fn of(value: &Value) -> Result<Self, Error> {
        if !value.is_number() {
            return value.as_str().and_then(Self::of_text).ok_or_else(|| invalid(value));
        }
        let number = f64::try_from(value.clone()).map_err(|_| invalid(value))?;
        let unix_ms = number * if number.abs() < SECONDS_MAX { 1_000.0 } else { 1.0 };
        let kind = Kind::Instant { offset_minutes: 0 };
        let time = PLAUSIBLE_MS.contains(&unix_ms).then_some(Self { unix_ms, kind });
        time.ok_or_else(|| invalid_because(value, ABSURD_YEAR))
    }

    fn of_text(text: &str) -> Option<Self> {
        if let Some((unix_ms, _)) = parse_written(&format!("{text}T00:00:00")) {
            let (unix_ms, kind) = (unix_ms as f64, Kind::Day);
            return Some(Self { unix_ms, kind });
        }
        let (local_ms, offset_ms) = parse_written(text).or_else(|| {
            let (minutes, offset) = text.split_at_checked(UP_TO_MINUTES)?;
            parse_written(&format!("{minutes}:00{offset}"))
        })?;
        Some(Self {
            unix_ms: (local_ms - offset_ms.unwrap_or(0)) as f64,
            kind: offset_ms.map_or(Kind::Clock, |ms| Kind::Instant {
                offset_minutes: ms / 60_000,
            }),
        })
    }
}
