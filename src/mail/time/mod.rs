//! The timestamp type `Millis`, with RFC 3339 parsing and formatting. The submodules hold the other rules about time.

pub mod backoff;
mod calendar;
pub mod duration;
pub mod quiet;
pub mod rate_limit;
pub mod window;

use core::fmt;
use core::time::Duration;

use az::SaturatingAs;

/// One minute in milliseconds.
const MINUTE_MS: i64 = 60_000;
/// One hour in milliseconds.
pub const HOUR_MS: i64 = 3_600_000;
/// One day in milliseconds, without leap seconds or a change of the clock.
pub const DAY_MS: i64 = 86_400_000;

/// A point in time, in Unix milliseconds: the one format of every time column, query and comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Millis(i64);

/// Why a time from outside was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeError {
    /// Not RFC 3339, or a date that does not exist.
    Invalid,
    /// A local time without an offset: nobody can say which instant it means.
    WithoutOffset,
    /// Before 1970, or too near to the end of the year 9999 for every offset to write it.
    OutOfRange,
}

impl Millis {
    /// A point in time from Unix milliseconds.
    pub const fn new(unix_ms: i64) -> Self {
        Self(unix_ms)
    }

    /// Unix milliseconds.
    pub const fn get(self) -> i64 {
        self.0
    }

    /// This instant moved forward; it stops at the largest value instead of wrapping.
    pub fn plus(self, duration: Duration) -> Self {
        Self(self.0.saturating_add(whole_ms(duration)))
    }

    /// This instant moved back; it stops at the smallest value instead of wrapping.
    pub fn minus(self, duration: Duration) -> Self {
        Self(self.0.saturating_sub(whole_ms(duration)))
    }

    /// How long it is from `earlier` to this instant; zero where `earlier` is not earlier.
    pub fn since(self, earlier: Self) -> Duration {
        Duration::from_millis(self.0.saturating_sub(earlier.0).saturating_as())
    }

    /// Moves this instant by so many milliseconds; `None` if the result is outside the range of accepted times.
    pub fn shifted(self, ms: i64) -> Option<Self> {
        let at = self.0.saturating_add(ms);
        (0..=LAST_MS).contains(&at).then_some(Self(at))
    }

    /// Such as `2026-12-24 18:05 UTC`.
    pub fn to_minute(self) -> String {
        self.to_string()
            .rsplit_once(':')
            .unwrap_or_default()
            .0
            .replace('T', " ")
            + " UTC"
    }

    /// Its year, month and day in UTC.
    pub(crate) const fn date(self) -> (i64, i64, i64) {
        calendar::date(self.0.div_euclid(DAY_MS))
    }

    /// Reads an RFC 3339 time with an offset (RFC 3339, section 5.6), also with a space for the T and without the colon
    /// in the offset, as many programs print it.
    ///
    /// # Errors
    /// [`TimeError`] names what is wrong; a time without an offset is refused, never guessed.
    pub fn parse_rfc3339(text: &str) -> Result<Self, TimeError> {
        let (local_ms, offset_ms) = parse_written(text).ok_or(TimeError::Invalid)?;
        let offset_ms = offset_ms.ok_or(TimeError::WithoutOffset)?;
        Self(local_ms).shifted(-offset_ms).ok_or(TimeError::OutOfRange)
    }
}

/// Reads a time like [`Millis::parse_rfc3339`], of any year and with or without an offset. Returns what its clock
/// shows, as if that were UTC, and its offset, both in ms.
pub fn parse_written(text: &str) -> Option<(i64, Option<i64>)> {
    let (local, offset) = split_offset(text)?;
    let offset_ms = if offset.is_empty() {
        None
    } else {
        Some(parse_offset(offset)?)
    };
    Some((calendar::parse(local)?, offset_ms))
}

/// Returns the UTC offset of an RFC 3339 time in ms; `None` if it has none.
pub fn written_offset_ms(text: &str) -> Option<i64> {
    let (_, offset) = split_offset(text)?;
    parse_offset(offset)
}

/// The last instant whose year has four digits under every UTC offset below 26 hours (Unix ms).
const LAST_MS: i64 = 253_402_207_200_999;
/// The first instant with a year that is not negative (Unix ms).
const FIRST_MS: i64 = -62_167_219_200_000;

/// The pattern of an RFC 3339 date and time, in which `0` matches any digit.
const LOCAL_SHAPE: &[u8] = b"0000-00-00T00:00:00";

/// Splits a time into its local date and time, fraction included, and its offset; `None` if it has another shape.
fn split_offset(text: &str) -> Option<(&str, &str)> {
    let fits = |(byte, shape): (u8, &u8)| match shape {
        b'0' => byte.is_ascii_digit(),
        b'T' => matches!(byte, b'T' | b't' | b' '),
        _ => byte == *shape,
    };
    let (up_to_seconds, mut rest) = text.split_at_checked(LOCAL_SHAPE.len())?;
    if !up_to_seconds.bytes().zip(LOCAL_SHAPE).all(fits) {
        return None;
    }
    if let Some(fraction) = rest.strip_prefix('.') {
        rest = fraction.trim_start_matches(|digit: char| digit.is_ascii_digit());
        // A decimal point needs at least one digit.
        if rest == fraction {
            return None;
        }
    }
    Some((text.strip_suffix(rest)?, rest.trim_start_matches(' ')))
}

/// Parses a UTC offset of at most 23:59 (RFC 3339, section 5.6) into ms. The colon and the minutes are optional,
/// because databases omit them.
fn parse_offset(text: &str) -> Option<i64> {
    let (sign, digits) = match text.as_bytes() {
        [b'Z' | b'z'] => return Some(0),
        [b'+', digits @ ..] => (1, digits),
        [b'-', digits @ ..] => (-1, digits),
        _ => return None,
    };
    let digit = |byte: u8| char::from(byte).to_digit(10).map(i64::from);
    let number = |tens, ones| Some(10 * digit(tens)? + digit(ones)?);
    let (hours, minutes) = match *digits {
        [h1, h2] => (number(h1, h2)?, 0),
        [h1, h2, b':', m1, m2] | [h1, h2, m1, m2] => (number(h1, h2)?, number(m1, m2)?),
        _ => return None,
    };
    (hours < 24 && minutes < 60).then_some(sign * (hours * HOUR_MS + minutes * MINUTE_MS))
}

/// A duration in whole milliseconds, capped instead of wrapped.
pub fn whole_ms(duration: Duration) -> i64 {
    duration.as_millis().saturating_as()
}

impl fmt::Display for Millis {
    /// Formats as RFC 3339 in UTC with milliseconds, the format of all JSON responses.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            FIRST_MS..=LAST_MS => out.write_str(&calendar::format(self.0)),
            _ => write!(out, "{}ms", self.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_and_writes_rfc3339() {
        let at = Millis::parse_rfc3339("2026-11-30T12:00:00.5+05:30").unwrap();
        assert_eq!(at.to_string(), "2026-11-30T06:30:00.500Z");
    }

    #[test]
    fn the_utc_offset_is_read_from_the_text() {
        assert_eq!(written_offset_ms("2026-07-01T00:00:00.5+05:30"), Some(19_800_000));
        assert_eq!(written_offset_ms("2026-07-01T00:00:00-01:00"), Some(-3_600_000));
        assert_eq!(written_offset_ms("2026-07-01T00:00:00Z"), Some(0));
        assert_eq!(written_offset_ms("2026-07-01T00:00:00"), None);
    }

    #[test]
    fn invalid_and_ambiguous_times_are_refused() {
        assert_eq!(Millis::parse_rfc3339("2026-02-30T10:00:00Z"), Err(TimeError::Invalid));
        assert_eq!(
            Millis::parse_rfc3339("2026-02-20T10:00:00"),
            Err(TimeError::WithoutOffset)
        );
        assert_eq!(
            Millis::parse_rfc3339("1969-12-31T23:59:59Z"),
            Err(TimeError::OutOfRange)
        );
        assert_eq!(Millis::parse_rfc3339("soon"), Err(TimeError::Invalid));
    }

    #[test]
    fn only_rfc3339_and_its_common_variants_are_accepted() {
        for text in [
            "2026-01-31T09:00:00Z[Europe/Berlin]",
            "2026-01-31T09:00:00+1",
            "2026-01-31T09:00:00+1:00",
            "2026-01-31T09:00:00+2400",
            "2026-01-31T09:00:00+24:00",
            "2026-01-31T09:00:00+01:60",
            "2026-01-31T09:00Z",
            "2026-01-31T09Z",
            "2026-01-31_09:00:00Z",
            "2026-01-31T09:00:00,5Z",
            "2026-01-31T09:00:00.Z",
            "20260131T090000Z",
            "2026-W05-3T09:00:00Z",
            "+002026-01-31T09:00:00Z",
            "2026-01-31",
            "2026-01-31T09:00:00 UTC",
            "2026-01-31T09:00:0\u{660}Z",
        ] {
            assert_eq!(Millis::parse_rfc3339(text), Err(TimeError::Invalid), "{text}");
        }
        for text in [
            "2026-01-31t09:00:00z",
            "2026-01-31T09:00:00.000000000Z",
            "2026-01-31T10:30:00+01:30",
            "2026-01-31 10:30:00+0130",
            "2026-01-31 09:00:00.000 -0000",
            "2026-01-31 10:00:00+01",
        ] {
            assert_eq!(Millis::parse_rfc3339(text).unwrap().get(), 1_769_850_000_000, "{text}");
        }
    }

    #[test]
    fn a_time_outside_the_range_is_reported_as_out_of_range() {
        for text in [
            "9999-12-31T23:59:59+00:00",
            "9999-12-31T23:59:59Z",
            "0000-01-01T00:00:00+00:00",
            "1969-12-31T23:59:59.9999Z",
        ] {
            assert_eq!(Millis::parse_rfc3339(text), Err(TimeError::OutOfRange), "{text}");
        }
    }

    #[test]
    fn formatting_and_parsing_stop_exactly_at_the_range_limits() {
        assert_eq!(Millis::new(LAST_MS).to_string(), "9999-12-30T22:00:00.999Z");
        assert_eq!(Millis::new(LAST_MS + 1).to_string(), "253402207201000ms");
        assert_eq!(Millis::new(FIRST_MS).to_string(), "0000-01-01T00:00:00.000Z");
        assert_eq!(Millis::new(i64::MIN).to_string(), "-9223372036854775808ms");
        assert_eq!(
            Millis::parse_rfc3339("9999-12-30T22:00:00.999Z"),
            Ok(Millis::new(LAST_MS))
        );
        assert_eq!(
            Millis::parse_rfc3339("9999-12-31T21:59:00.999+23:59"),
            Ok(Millis::new(LAST_MS))
        );
        assert_eq!(
            Millis::parse_rfc3339("9999-12-30T22:00:01Z"),
            Err(TimeError::OutOfRange)
        );
        assert_eq!(Millis::parse_rfc3339("1969-12-31T12:00:00-12:00"), Ok(Millis::new(0)));
    }

    #[test]
    fn never_wraps() {
        assert_eq!(Millis::new(i64::MAX).plus(Duration::MAX), Millis::new(i64::MAX));
        assert_eq!(Millis::new(5).since(Millis::new(9)), Duration::ZERO);
    }
}
