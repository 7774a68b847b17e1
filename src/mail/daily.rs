//! `per_day`: how many mails an app may send on one day.

use serde::Serialize;

use super::rates::DAY_MS;
use super::time::Millis;

/// When a held mail without a deadline is due: in the year 9999. Only the relay's release brings it back before, so neither a stray
/// queue message nor a version without the limit sends it.
pub const NEVER: Millis = Millis::new(253_370_764_800_000);

/// The limit of one app.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DailyLimit {
    /// The app's name, and then the ids of its tokens.
    pub names: Vec<String>,
    /// A mail goes out only while fewer recipients are counted.
    pub per_day: u32,
    /// The urgent families that the app may send. Other mail leaves room for them (`daily_ceiling.sql`).
    pub urgent: Vec<&'static str>,
}

/// A claimed mail's place in its app's count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Place {
    /// The position of its app among the limits.
    pub app: usize,
    /// The day of the count. No call begins on another.
    pub day: i64,
    /// How much was used before it.
    pub used_before: i64,
}

/// The day of an instant in UTC, counted from 1970.
pub const fn day_of(at: Millis) -> i64 {
    at.get().div_euclid(DAY_MS)
}
