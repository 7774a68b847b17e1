//! How many mails were sent, delivered, bounced and complained about, and when that is too many.

use serde::Serialize;

use super::alarm::Alarm;
use super::time::Millis;

/// Milliseconds of a day.
pub const DAY_MS: i64 = 86_400_000;

/// The upper bounds by which the times until acceptance are counted, in ms. The table `outbox_rates` has a column for each.
pub const WAIT_BOUNDS_MS: [i64; 10] = [
    250, 500, 1_000, 2_000, 5_000, 15_000, 60_000, 300_000, 3_600_000, DAY_MS,
];

/// A provider's limit on a share of the sent mails, and our alarm before it.
#[derive(Clone, Copy, Debug)]
pub struct Limit {
    /// The alarm.
    pub alarm: Alarm,
    /// Resend may stop an account from so many of 10,000 mails on.
    pub per_10000: i64,
    /// The alarm comes from so many of 10,000 mails on.
    pub alarm_per_10000: i64,
    /// Fewer such mails raise no alarm: they may be chance.
    mails_min: i64,
}

/// The limit on bounces.
pub const BOUNCES: Limit = Limit {
    alarm: Alarm::BouncesHigh,
    per_10000: 400,
    alarm_per_10000: 300,
    mails_min: 3,
};

/// The limit on complaints.
pub const COMPLAINTS: Limit = Limit {
    alarm: Alarm::ComplaintsHigh,
    per_10000: 8,
    alarm_per_10000: 6,
    mails_min: 2,
};

/// A period with fewer sent mails raises no alarm.
const SENT_MIN: i64 = 50;
/// The periods that alarms look at, in days with today. The short one sees a bad campaign that a good week would hide, and the
/// long one has enough mails of a small sender.
const PERIODS_DAYS: [i64; 2] = [2, 7];

/// When one period raises one alarm.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct AlarmRule {
    code: Alarm,
    first_day: i64,
    sent_min: i64,
    mails_min: i64,
    per_10000: i64,
}

/// The rules of all alarms about rates.
pub fn alarm_rules(now: Millis) -> Vec<AlarmRule> {
    let of_limit = |limit: Limit| {
        PERIODS_DAYS.map(|days| AlarmRule {
            code: limit.alarm,
            first_day: first_day(now, days),
            sent_min: SENT_MIN,
            mails_min: limit.mails_min,
            per_10000: limit.alarm_per_10000,
        })
    };
    [BOUNCES, COMPLAINTS].map(of_limit).concat()
}

/// The first of so many UTC days that end today, in days since 1970.
pub fn first_day(now: Millis, days: i64) -> i64 {
    let today = now.get().div_euclid(DAY_MS);
    today.saturating_sub(days.saturating_sub(1)).max(0)
}

/// What became of the mails that the provider accepted in some time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are the columns of outbox_rates")]
pub struct Counts {
    pub sent: i64,
    pub delivered: i64,
    pub bounced: i64,
    pub complained: i64,
    pub timed: i64,
    pub waited_ms: i64,
    /// How many were accepted within each of [`WAIT_BOUNDS_MS`].
    pub within: [i64; WAIT_BOUNDS_MS.len()],
}

impl Counts {
    /// Adds other counts.
    pub fn add(&mut self, other: &Self) {
        let named = [
            (&mut self.sent, other.sent),
            (&mut self.delivered, other.delivered),
            (&mut self.bounced, other.bounced),
            (&mut self.complained, other.complained),
            (&mut self.timed, other.timed),
            (&mut self.waited_ms, other.waited_ms),
        ];
        for (sum, more) in named.into_iter().chain(self.within.iter_mut().zip(other.within)) {
            *sum = sum.saturating_add(more);
        }
    }

    /// The lowest bound within which so many percent of the mails were accepted; `None` without mails, or above the last bound.
    pub fn accepted_within_ms(&self, percent: i64) -> Option<i64> {
        let is_enough = |mails: i64| mails > 0 && mails.saturating_mul(100) >= self.timed.saturating_mul(percent);
        let mut bounds = WAIT_BOUNDS_MS.into_iter().zip(self.within);
        bounds.find(|(_, mails)| is_enough(*mails)).map(|(bound, _)| bound)
    }
}
