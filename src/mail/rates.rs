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

/// From so many of 10,000 mails on, a provider acts against an account.
#[derive(Clone, Copy, Debug)]
pub struct Tolerance {
    /// The provider's name, for a person.
    pub provider: &'static str,
    /// Bounces.
    pub bounces: i64,
    /// Complaints.
    pub complaints: i64,
}

impl Tolerance {
    /// The sentence that follows the text of an alarm about a rate.
    pub fn warning(self, alarm: Alarm) -> Option<String> {
        let limits = [(BOUNCES.alarm, self.bounces), (COMPLAINTS.alarm, self.complaints)];
        let (_, limit) = limits.into_iter().find(|(of, _)| *of == alarm)?;
        Some(format!(" {}'s limit is {}%.", self.provider, as_percent(limit)))
    }
}

/// So many of 10,000, in percent.
pub fn as_percent(per_10000: i64) -> f64 {
    f64::from(u32::try_from(per_10000).unwrap_or_default()) / 100.0
}

/// A limit on a share of the sent mails, and our alarm before it.
#[derive(Clone, Copy, Debug)]
pub struct Limit {
    /// The alarm.
    pub alarm: Alarm,
    /// So many of 10,000 mails are too many, where no provider's [`Tolerance`] is known.
    pub per_10000: i64,
    /// The alarm comes from so many of 10,000 mails on.
    pub alarm_per_10000: i64,
    /// Fewer such mails raise no alarm: they may be chance.
    mails_min: i64,
    /// Fewer in a week pause no family. A needless pause costs more than a needless alarm.
    pause_mails_min: i64,
}

/// The limit on bounces.
pub const BOUNCES: Limit = Limit {
    alarm: Alarm::BouncesHigh,
    per_10000: 400,
    alarm_per_10000: 300,
    mails_min: 3,
    pause_mails_min: 5,
};

/// The limit on complaints.
pub const COMPLAINTS: Limit = Limit {
    alarm: Alarm::ComplaintsHigh,
    per_10000: 8,
    alarm_per_10000: 6,
    mails_min: 2,
    pause_mails_min: 3,
};

/// A period with fewer sent mails raises no alarm.
const SENT_MIN: i64 = 50;
/// The periods that alarms look at, in days with today. The short one sees a bad campaign that a good week would hide, and the
/// long one has enough mails of a small sender.
const PERIODS_DAYS: [i64; 2] = [2, 7];

/// The shortest period that can pause a family, in ms. A good day does not hide a bad hour.
const HOUR_MS: i64 = 3_600_000;

/// What to do about a family that `pause_on_bounces` has paused.
pub const PAUSED_FOR_RATE: &str = "Too many of the family's recent mails have bounced or were marked as spam, so it is paused until an admin lifts the pause. Find out where the addresses came from, purge the waiting mails that should not go out, and then lift the family's pause.";

/// Whether a pause with this reason was begun by `pause_on_bounces`.
pub fn is_rate_reason(reason: &str) -> bool {
    [BOUNCES, COMPLAINTS].iter().any(|limit| limit.alarm.as_str() == reason)
}

/// When the mails since some time raise one alarm, or pause their family.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct RateRule {
    code: Alarm,
    since: i64,
    sent_min: i64,
    mails_min: i64,
    per_10000: i64,
}

/// The rules of all alarms about rates.
pub fn alarm_rules(now: Millis) -> Vec<RateRule> {
    let of_limit = |limit: Limit| {
        PERIODS_DAYS.map(|days| RateRule {
            code: limit.alarm,
            since: first_day(now, days).saturating_mul(DAY_MS),
            sent_min: SENT_MIN,
            mails_min: limit.mails_min,
            per_10000: limit.alarm_per_10000,
        })
    };
    [BOUNCES, COMPLAINTS].map(of_limit).concat()
}

/// The rules of `pause_on_bounces`. Short periods are many, so chance fills one sooner, and each needs more bad mails.
pub fn pause_rules(now: Millis) -> Vec<RateRule> {
    let [days, week] = PERIODS_DAYS.map(|days| first_day(now, days).saturating_mul(DAY_MS));
    let periods = [(week, 1), (days, 2), (now.get().saturating_sub(HOUR_MS), 4)];
    let of_limit = |limit: Limit| {
        periods.map(|(since, times)| RateRule {
            code: limit.alarm,
            since,
            sent_min: SENT_MIN,
            mails_min: limit.pause_mails_min.saturating_mul(times),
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
