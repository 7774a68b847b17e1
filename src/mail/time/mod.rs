//! The timestamp type `Millis`, with RFC 3339 parsing and formatting. The submodules hold the other rules about time.

pub mod backoff;
pub mod duration;
pub mod quiet;
pub mod rate_limit;
pub mod window;

use core::fmt;
use core::time::Duration;

use az::SaturatingAs;
use jiff::civil::Date;
use jiff::fmt::temporal::{DateTimePrinter, Pieces};
use jiff::tz::Offset;
use jiff::{SignedDuration, Timestamp};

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

    /// Its date in UTC, or the nearest date in the years 0 to 9999.
    pub(crate) fn date(self) -> Date {
        Offset::UTC.to_datetime(self.nearest_timestamp()).date()
    }

    fn nearest_timestamp(self) -> Timestamp {
        // `Timestamp::from_millisecond` would refuse the fractions of the last second.
        let since_epoch = SignedDuration::from_millis(self.0.clamp(FIRST_MS, LAST_MS));
        Timestamp::from_duration(since_epoch).unwrap_or(Timestamp::MAX)
    }

    /// Reads an RFC 3339 time with an offset (RFC 3339, section 5.6), also with a space for the T and without the colon
    /// in the offset, as many programs print it. Digits below a millisecond are cut off, and a leap second counts as
    /// the second before it.
    ///
    /// # Errors
    /// [`TimeError`] names what is wrong; a time without an offset is refused, never guessed.
    pub fn parse_rfc3339(text: &str) -> Result<Self, TimeError> {
        let pieces = read_pieces(text).ok_or(TimeError::Invalid)?;
        let offset = pieces.to_numeric_offset().ok_or(TimeError::WithoutOffset)?;
        let local = pieces.date().to_datetime(pieces.time().unwrap_or_default());
        match offset.to_timestamp(local) {
            Ok(at) if at >= Timestamp::UNIX_EPOCH => Ok(Self(at.as_millisecond())),
            _ => Err(TimeError::OutOfRange),
        }
    }
}

/// Returns the UTC offset of an RFC 3339 time in ms; `None` if it has none.
pub fn written_offset_ms(text: &str) -> Option<i64> {
    read_pieces(text)?.to_numeric_offset().map(offset_ms)
}

fn offset_ms(offset: Offset) -> i64 {
    i64::from(offset.seconds()) * 1_000
}

/// The last instant whose year has four digits under every UTC offset below 26 hours (Unix ms). It is `jiff`'s last too.
const LAST_MS: i64 = 253_402_207_200_999;
/// The first instant with a year that is not negative (Unix ms).
const FIRST_MS: i64 = -62_167_219_200_000;

/// The shape of an RFC 3339 date and time, for [`has_shape`].
const LOCAL_SHAPE: &str = "0000-00-00T00:00:00";
/// The shapes of its offset. Databases omit the colon or the minutes.
const OFFSET_SHAPES: [&str; 5] = ["", "Z", "+00:00", "+0000", "+00"];

/// Parses a time with or without an offset; `None` if it has another shape, or does not exist.
///
/// The library reads much more of ISO 8601. It would, for example, ignore a zone in brackets that contradicts the offset.
fn read_pieces(text: &str) -> Option<Pieces<'static>> {
    let (local, rest) = text.split_at_checked(LOCAL_SHAPE.len())?;
    let after_fraction = rest.strip_prefix('.').map_or(rest, |digits| {
        digits.trim_start_matches(|digit: char| digit.is_ascii_digit())
    });
    let offset = after_fraction.trim_start_matches(' ');
    if !has_shape(local, LOCAL_SHAPE) || !OFFSET_SHAPES.iter().any(|shape| has_shape(offset, shape)) {
        return None;
    }
    let text = [text.strip_suffix(after_fraction)?, offset].concat();
    let pieces = Pieces::parse(&text).ok()?.into_owned();
    // An offset is at most 23:59 (RFC 3339, section 5.6).
    let is_within_a_day = |offset| offset_ms(offset).abs() < DAY_MS;
    pieces.to_numeric_offset().is_none_or(is_within_a_day).then_some(pieces)
}

/// Whether a text matches a shape, in which `0` is any digit, `+` either sign, and `T` may be a space.
fn has_shape(text: &str, shape: &str) -> bool {
    let fits = |(byte, wanted): (u8, u8)| match (byte, wanted) {
        (b'0'..=b'9', b'0') | (b'-', b'+') | (b' ', b'T') => true,
        _ => byte.eq_ignore_ascii_case(&wanted),
    };
    text.len() == shape.len() && text.bytes().zip(shape.bytes()).all(fits)
}

/// A duration in whole milliseconds, capped instead of wrapped.
pub fn whole_ms(duration: Duration) -> i64 {
    duration.as_millis().saturating_as()
}

impl fmt::Display for Millis {
    /// Formats as RFC 3339 in UTC with milliseconds, the format of all JSON responses.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        const PRINTER: DateTimePrinter = DateTimePrinter::new().precision(Some(3));
        match self.0 {
            FIRST_MS..=LAST_MS => out.write_str(&PRINTER.timestamp_to_string(&self.nearest_timestamp())),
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
    fn instants_have_fixed_texts() {
        for (unix_ms, text) in [
            (0, "1970-01-01T00:00:00.000Z"),
            (951_782_400_007, "2000-02-29T00:00:00.007Z"),
            (1_769_850_000_120, "2026-01-31T09:00:00.120Z"),
            (4_107_542_399_999, "2100-02-28T23:59:59.999Z"),
            (4_107_542_400_000, "2100-03-01T00:00:00.000Z"),
        ] {
            assert_eq!(Millis::new(unix_ms).to_string(), text);
            assert_eq!(Millis::parse_rfc3339(text), Ok(Millis::new(unix_ms)));
        }
        assert_eq!(Millis::new(-1).to_string(), "1969-12-31T23:59:59.999Z");
        let dates = [i64::MIN, -1, i64::MAX].map(|unix_ms| Millis::new(unix_ms).date().to_string());
        assert_eq!(dates, ["0000-01-01", "1969-12-31", "9999-12-30"]);
    }

    #[test]
    fn a_leap_second_and_digits_below_a_millisecond_are_cut_off() {
        let at = Millis::parse_rfc3339("2016-12-31T23:59:60.999999999Z").unwrap();
        assert_eq!(at.to_string(), "2016-12-31T23:59:59.999Z");
    }

    #[test]
    fn dates_and_times_that_do_not_exist_are_refused() {
        for text in [
            "2026-02-29T00:00:00Z",
            "2100-02-29T00:00:00Z",
            "2026-04-31T00:00:00Z",
            "2026-00-10T00:00:00Z",
            "2026-13-10T00:00:00Z",
            "2026-01-00T00:00:00Z",
            "2026-01-32T00:00:00Z",
            "2026-01-01T24:00:00Z",
            "2026-01-01T00:60:00Z",
            "2026-01-01T00:00:61Z",
            "2026-01-01T00:00:00.0123456789Z",
        ] {
            assert_eq!(Millis::parse_rfc3339(text), Err(TimeError::Invalid), "{text}");
        }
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
            "2026-01-31T09:00:00+01:00:30",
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
