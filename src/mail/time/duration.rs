//! Parses signed ISO 8601 durations of days, hours, minutes and seconds. Apps use them to schedule a mail relative to
//! an event: `-PT72H` is three days before the event's time, the request's `businessAt`.

use jiff::fmt::temporal::SpanParser;

use super::{DAY_MS, HOUR_MS, MINUTE_MS};
use crate::mail::codes::FieldCode;
use crate::mail::problem::Fault;

/// The longest duration, in days: about ten years.
pub const DURATION_DAYS_MAX: i64 = 3_660;

const DURATION_INVALID: Fault = Fault::new(
    FieldCode::DurationInvalid,
    "Send an ISO 8601 duration of days, hours, minutes and seconds, such as -PT72H or P1DT12H.",
);
const DURATION_TOO_LONG: Fault = Fault::new(FieldCode::DurationTooLong, "Send a duration of at most 3660 days.");

/// Whether a text begins like a duration rather than a time.
pub fn looks_like_duration(text: &str) -> bool {
    text.trim_start_matches(['+', '-']).starts_with(['P', 'p'])
}

/// Parses a duration such as `-PT72H` or `P1DT12H` into milliseconds. The parts are optional whole numbers in a fixed
/// order: days, a `T`, hours, minutes, seconds.
pub fn parse_duration(text: &str) -> Result<i64, Fault> {
    // The library also reads fractions, weeks, and months and years, whose length depends on the date.
    let (date, time) = text.split_once('T').unwrap_or((text, ""));
    let has_only = |part: &str, signs: &str| part.chars().all(|c| c.is_ascii_digit() || signs.contains(c));
    if !has_only(date, "+-PD") || !has_only(time, "HMS") {
        return Err(DURATION_INVALID);
    }
    let span = SpanParser::new().parse_span(text).map_err(|_| DURATION_INVALID)?;
    // Each part is at most 20,000 years, so the sum cannot overflow.
    let ms = i64::from(span.get_days()) * DAY_MS
        + i64::from(span.get_hours()) * HOUR_MS
        + span.get_minutes() * MINUTE_MS
        + span.get_seconds() * 1_000;
    if ms.abs() > DURATION_DAYS_MAX * DAY_MS {
        return Err(DURATION_TOO_LONG);
    }
    Ok(ms)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn reads_days_hours_minutes_and_seconds_with_a_sign() {
        const HOUR: i64 = 3_600_000;
        for (text, ms) in [
            ("PT0S", 0),
            ("-PT72H", -72 * HOUR),
            ("-P1DT12H", -36 * HOUR),
            ("+P2D", 48 * HOUR),
            ("PT90M", 90 * 60_000),
            ("P1DT2H3M4S", 26 * HOUR + 3 * 60_000 + 4_000),
            ("P3660D", 3_660 * 24 * HOUR),
        ] {
            assert_eq!(parse_duration(text), Ok(ms), "{text}");
            assert!(looks_like_duration(text), "{text}");
        }
    }

    #[test]
    fn malformed_and_calendar_dependent_durations_are_refused() {
        for text in [
            "",
            "P",
            "-P",
            "PT",
            "P1DT",
            "T1H",
            "1H",
            "P1H",
            "PT1D",
            "P1Y",
            "P1M",
            "P1W",
            "PT1.5H",
            "PT1,5S",
            "P-1D",
            "PT1M1H",
            "PT1H1H",
            "--PT1H",
            "pt1h",
            "PT1h",
            " PT1H",
            "PT1H ",
            "PT\u{661}H",
            "P1D2D",
            "P0M",
            "P99999999999999999999D",
        ] {
            assert_eq!(parse_duration(text), Err(DURATION_INVALID), "{text:?}");
        }
        for text in ["P3661D", "-PT87841H", "PT9999999999S", "P7304484DT175307616H"] {
            assert_eq!(parse_duration(text), Err(DURATION_TOO_LONG), "{text}");
        }
        assert!(!looks_like_duration("2026-01-31T09:00:00Z"));
    }

    proptest! {
        #[test]
        fn no_parsed_duration_exceeds_the_maximum(text in "[+-]?P?[0-9DTHMS]{0,30}") {
            if let Ok(ms) = parse_duration(&text) {
                prop_assert!(ms.abs() <= DURATION_DAYS_MAX * DAY_MS);
            }
        }
    }
}
