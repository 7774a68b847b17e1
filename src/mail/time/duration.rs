//! Parses signed ISO 8601 durations of days, hours, minutes and seconds. Apps use them to schedule a mail relative to
//! an event: `-PT72H` is three days before the event's time, the request's `businessAt`.

use super::{DAY_MS, HOUR_MS, MINUTE_MS};
use crate::mail::codes::FieldCode;
use crate::mail::problem::Fault;

/// The longest duration, in days: about ten years.
pub const DURATION_DAYS_MAX: i64 = 3_660;

/// The maximum number of digits in one number. Ten years in seconds have nine.
const DIGITS_MAX: usize = 9;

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
    let (sign, rest) = match text.strip_prefix('-') {
        Some(rest) => (-1, rest),
        None => (1, text.strip_prefix('+').unwrap_or(text)),
    };
    let rest = rest.strip_prefix('P').ok_or(DURATION_INVALID)?;
    let (date, time) = match rest.split_once('T') {
        Some((date, time)) if !time.is_empty() => (date, time),
        None if !rest.is_empty() => (rest, ""),
        _ => return Err(DURATION_INVALID),
    };
    let days = sum_units(date, &[('D', DAY_MS)])?;
    let of_day = sum_units(time, &[('H', HOUR_MS), ('M', MINUTE_MS), ('S', 1_000)])?;
    let ms = days.saturating_add(of_day);
    if ms > DURATION_DAYS_MAX.saturating_mul(DAY_MS) {
        return Err(DURATION_TOO_LONG);
    }
    Ok(sign * ms)
}

/// Sums a text such as `2H3M` in ms. `units` has each unit's letter and length in ms, in the required order.
fn sum_units(mut rest: &str, units: &[(char, i64)]) -> Result<i64, Fault> {
    let mut sum = 0i64;
    for (unit, ms) in units {
        let Some((number, after)) = rest.split_once(*unit) else {
            continue;
        };
        if number.is_empty() || !number.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(DURATION_INVALID);
        }
        if number.len() > DIGITS_MAX {
            return Err(DURATION_TOO_LONG);
        }
        let number: i64 = number.parse().map_err(|_| DURATION_INVALID)?;
        sum = sum.saturating_add(number.saturating_mul(*ms));
        rest = after;
    }
    if rest.is_empty() {
        Ok(sum)
    } else {
        Err(DURATION_INVALID)
    }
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
        ] {
            assert_eq!(parse_duration(text), Err(DURATION_INVALID), "{text:?}");
        }
        for text in ["P3661D", "-PT87841H", "PT9999999999S", "P99999999999999999999D"] {
            assert_eq!(parse_duration(text), Err(DURATION_TOO_LONG), "{text}");
        }
        assert!(!looks_like_duration("2026-01-31T09:00:00Z"));
    }

    proptest! {
        #[test]
        fn a_duration_is_read_as_the_library_reads_it(text in "[+-]?P([0-9]{1,3}D)?(T([0-9]{1,4}H)?([0-9]{1,5}M)?([0-9]{1,6}S)?)?") {
            let library = text.parse::<jiff::Span>().ok().and_then(|span| {
                let total = span.total((jiff::Unit::Millisecond, jiff::SpanRelativeTo::days_are_24_hours()));
                total.ok().map(|ms| ms as i64)
            });
            let ours = parse_duration(&text);
            prop_assert_eq!(ours.ok(), library, "{}", text);
        }

        #[test]
        fn no_parsed_duration_exceeds_the_maximum(text in "[+-]?P?[0-9DTHMS]{0,30}") {
            if let Ok(ms) = parse_duration(&text) {
                prop_assert!(ms.abs() <= DURATION_DAYS_MAX * DAY_MS);
            }
        }
    }
}
