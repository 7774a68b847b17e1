//! Types for `per_day`, the quota of mails that an app may send on one UTC day. Each recipient counts as one mail.
//! Mails over the quota wait; the counting itself happens in SQL.

use serde::Serialize;

use super::time::{DAY_MS, Millis};

/// The limit of one app.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DailyLimit {
    /// Identifies the app's mails, each of which is stored under one of these: the app's name (first), or the id of one
    /// of its API tokens.
    pub names: Vec<String>,
    /// The quota. A mail is sent only while the day's count of recipients is below it.
    pub per_day: u32,
    /// The urgent kinds of mail, such as sign-in codes, that the app may send. `daily_ceiling.sql` reserves part of the
    /// quota for them.
    pub urgent: Vec<&'static str>,
}

/// The share of an app's quota that a queue consumer has reserved for a mail that it is about to send.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct QuotaPosition {
    /// The app's index in the list of limits.
    pub app: usize,
    /// The day whose quota is used. The provider call must begin on that day.
    pub day: i64,
    /// How much of the quota was used before this mail.
    pub used_before: i64,
}

/// The day of an instant in UTC, counted from 1970.
pub const fn day_of(at: Millis) -> i64 {
    at.get().div_euclid(DAY_MS)
}
