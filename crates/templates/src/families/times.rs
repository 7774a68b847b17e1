//! Parses the time-related settings in `families.toml`: `quiet_hours`, `expires_after` and `max_per_recipient`.

use jiff::{Span, SpanRelativeTo};
use serde::{Deserialize, Serialize};

/// The longest `expires_after`, in days.
const LIFETIME_DAYS_MAX: u32 = 366;
/// The largest count in `max_per_recipient`. It bounds the cost of the check, which reads a recipient's mails in the
/// periods before and after the new mail's sending time.
const RECIPIENT_MAILS_MAX: u32 = 1_000;

/// Quiet hours as minutes since midnight: from (included) until (excluded).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub struct QuietHours {
    /// The first quiet minute since midnight.
    pub from: u16,
    /// The first minute that is not quiet any more.
    pub until: u16,
}

impl TryFrom<String> for QuietHours {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let minutes = |part: &str| {
            let (hour, minute) = part.split_once(':')?;
            let digits = |part: &str| part.len() == 2 && part.bytes().all(|byte| byte.is_ascii_digit());
            let two_digits = |part: &str| digits(part).then(|| part.parse::<u16>().ok())?;
            let (hour, minute) = (two_digits(hour)?, two_digits(minute)?);
            (hour < 24 && minute < 60).then_some(hour * 60 + minute)
        };
        let ends = text
            .split_once('-')
            .and_then(|(from, until)| Some((minutes(from)?, minutes(until)?)));
        match ends {
            Some((from, until)) if from != until => Ok(Self { from, until }),
            Some(_) => Err(
                "quiet_hours must not begin and end at the same time: leave them out, or hold the family".to_owned(),
            ),
            None => Err("quiet_hours must be \"HH:MM-HH:MM\", from 00:00 to 23:59".to_owned()),
        }
    }
}

/// A duration in seconds, written as on the command line (`10m`) or in ISO 8601 (`PT10M`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "toml::Value")]
pub struct Lifetime(pub u32);

impl TryFrom<toml::Value> for Lifetime {
    type Error = String;

    fn try_from(value: toml::Value) -> Result<Self, String> {
        let seconds = || {
            // Reject colons: `16:00:00` parses as a duration, but may be meant as a time of day.
            let span: Span = value.as_str().filter(|text| !text.contains(':'))?.trim().parse().ok()?;
            let seconds = span.to_duration(SpanRelativeTo::days_are_24_hours()).ok()?.as_secs();
            u32::try_from(seconds).ok()
        };
        match seconds() {
            Some(seconds) if (1..=LIFETIME_DAYS_MAX * 86_400).contains(&seconds) => Ok(Self(seconds)),
            Some(_) | None => Err(format!(
                "expires_after must be a duration such as \"90s\", \"10m\", \"2h\" or \"3d\", from a second to {LIFETIME_DAYS_MAX} days"
            )),
        }
    }
}

/// The maximum number of mails to one recipient in a period, written as `10/hour` or `3/15m`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(try_from = "toml::Value")]
pub struct RecipientLimit {
    /// The maximum number of mails.
    pub mails: u32,
    /// The period, in seconds.
    pub window_s: u32,
}

impl TryFrom<toml::Value> for RecipientLimit {
    type Error = String;

    fn try_from(value: toml::Value) -> Result<Self, String> {
        let limit = || {
            let (mails, time) = value.as_str()?.split_once('/')?;
            let (mails, time) = (mails.trim().parse().ok()?, time.trim());
            // A bare unit means one of it: `10/hour` is `10/1hour`.
            let is_unit = time.chars().all(char::is_alphabetic);
            let time = if is_unit { format!("1{time}") } else { time.to_owned() };
            let Lifetime(window_s) = Lifetime::try_from(toml::Value::String(time)).ok()?;
            (1..=RECIPIENT_MAILS_MAX)
                .contains(&mails)
                .then_some(Self { mails, window_s })
        };
        limit().ok_or_else(|| format!(
            "max_per_recipient must be 1 to {RECIPIENT_MAILS_MAX} mails in up to {LIFETIME_DAYS_MAX} days, such as \"10/hour\", \"3/15m\" or \"50/30d\""
        ))
    }
}
