//! Delivery statistics, and the bounce and complaint rates at which Sealpost raises an alarm. A family with the option
//! `pause_on_bounces` is also paused at those rates. Providers suspend accounts with high rates, so these thresholds
//! lie below theirs. Rates are per 10,000 recipients, as the providers count them.

use core::ops::RangeInclusive;

use serde::Serialize;

use super::daily::day_of;
use super::time::{DAY_MS, HOUR_MS, Millis};
use super::trouble::Trouble;

/// The histogram buckets for the time until the provider accepts a mail, as upper bounds in ms. `outbox_rates` has a
/// column for each.
pub const WAIT_BOUNDS_MS: [i64; 10] = [
    250, 500, 1_000, 2_000, 5_000, 15_000, 60_000, 300_000, 3_600_000, DAY_MS,
];

/// The rates at which a provider takes action against an account.
#[derive(Clone, Copy, Debug)]
pub struct Tolerance {
    /// The provider's display name.
    pub provider: &'static str,
    /// Bounces per 10,000 mails.
    pub bounces: i64,
    /// Spam complaints per 10,000 mails.
    pub complaints: i64,
}

impl Tolerance {
    /// Returns a sentence with the provider's limit, to append to a bounce or complaint alarm; `None` for other alarms.
    pub fn warning(self, alarm: Trouble) -> Option<String> {
        let limit = if alarm == BOUNCES.alarm {
            self.bounces
        } else if alarm == COMPLAINTS.alarm {
            self.complaints
        } else {
            return None;
        };
        Some(format!(" {}'s limit is {}%.", self.provider, as_percent(limit)))
    }
}

/// Converts a rate per 10,000 to percent.
pub fn as_percent(per_10000: i64) -> f64 {
    f64::from(u32::try_from(per_10000).unwrap_or_default()) / 100.0
}

/// The share of these mails among those that were sent.
pub fn per_million(mails: i64, sent: i64) -> i64 {
    mails.saturating_mul(1_000_000).checked_div(sent).unwrap_or_default()
}

/// The thresholds for either bounces or complaints.
#[derive(Clone, Copy, Debug)]
pub struct Limit {
    /// The alarm.
    pub alarm: Trouble,
    /// The assumed limit of a provider whose [`Tolerance`] is unknown.
    pub per_10000: i64,
    /// The rate at which the alarm is raised.
    pub alarm_per_10000: i64,
    /// The minimum number of affected mails for an alarm, because fewer may be chance.
    mails_min: i64,
    /// The minimum number in a week for pausing a family. It is higher, because a needless pause costs more than a
    /// needless alarm.
    pause_mails_min: i64,
}

/// The limit on bounces.
pub const BOUNCES: Limit = Limit {
    alarm: Trouble::BouncesHigh,
    per_10000: 400,
    alarm_per_10000: 300,
    mails_min: 3,
    pause_mails_min: 5,
};

/// The limit on complaints.
pub const COMPLAINTS: Limit = Limit {
    alarm: Trouble::ComplaintsHigh,
    per_10000: 8,
    alarm_per_10000: 6,
    mails_min: 2,
    pause_mails_min: 3,
};

/// A period with fewer sent mails raises no alarm.
const SENT_MIN: i64 = 50;
/// A rate is near its limit while it reaches so many thirds of each threshold.
const NEAR_THIRDS: i64 = 2;
/// The periods that alarms cover, in days including today. The short one catches a bad campaign that a good week would
/// hide, and the long one collects enough mails from a small sender.
const PERIODS_DAYS: [i64; 2] = [2, 7];

/// What to do about a family that `pause_on_bounces` has paused.
pub const PAUSED_FOR_RATE: &str = "Too many of the family's recent emails have bounced or were marked as spam, so it is paused until an admin lifts the pause. Find out where the addresses came from, purge the waiting emails that should not go out, and then lift the family's pause.";

/// Whether a pause with this reason was begun by `pause_on_bounces`.
pub fn is_bounce_or_complaint_reason(reason: &str) -> bool {
    [BOUNCES, COMPLAINTS].iter().any(|limit| limit.alarm.as_str() == reason)
}

/// A threshold that SQL evaluates. It is met if, since `since`, at least `sent_min` mails were sent, at least
/// `mails_min` were affected, and their rate reaches `per_10000`.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct RateRule {
    code: Trouble,
    since: i64,
    sent_min: i64,
    mails_min: i64,
    per_10000: i64,
}

/// The mails of a period whose rate is high.
pub struct HighRate {
    /// How many were sent.
    pub sent: i64,
    /// How many have bounced, or were marked as spam.
    pub mails: i64,
    /// Whether that raises the alarm. Otherwise it only keeps the alarm standing.
    pub is_over: bool,
}

impl Limit {
    /// Returns the highest rate that raises the alarm. Failing that, it is the highest that is near the limit, in any
    /// two days of the week too, so that a rate which hovers around the limit has one alarm. `sums` gives the sent and
    /// the affected mails of some days.
    pub fn high_rate(self, sums: &dyn Fn(&RangeInclusive<i64>) -> (i64, i64), now: Millis) -> Option<HighRate> {
        let ([short, week], today) = (PERIODS_DAYS, day_of(now));
        let pairs = (0..=week - short).map(|ago| today - ago - short + 1..=today - ago);
        let rates = pairs.chain([first_day(now, week)..=today]).filter_map(|days| {
            let (sent, mails) = sums(&days);
            let reaches = |thirds: i64| {
                3 * sent >= thirds * SENT_MIN
                    && 3 * mails >= thirds * self.mails_min
                    && mails.saturating_mul(30_000) >= sent.saturating_mul(thirds * self.alarm_per_10000)
            };
            let is_over = *days.end() == today && reaches(3);
            reaches(NEAR_THIRDS).then_some(HighRate { sent, mails, is_over })
        });
        rates.max_by_key(|rate| (rate.is_over, per_million(rate.mails, rate.sent)))
    }

    fn rule(self, since: i64, mails_min: i64) -> RateRule {
        RateRule {
            code: self.alarm,
            since,
            sent_min: SENT_MIN,
            mails_min,
            per_10000: self.alarm_per_10000,
        }
    }
}

/// Returns the start of each of `PERIODS_DAYS` (Unix ms).
fn period_starts(now: Millis) -> [i64; 2] {
    PERIODS_DAYS.map(|days| first_day(now, days).saturating_mul(DAY_MS))
}

/// The first day of the longest period that alarms cover.
pub fn first_alarm_day(now: Millis) -> i64 {
    first_day(now, PERIODS_DAYS[1])
}

/// The rules of `pause_on_bounces`. A short period exceeds the rate by chance more often, so two days need twice as
/// many affected mails as a week, and an hour four times as many.
pub fn pause_rules(now: Millis) -> Vec<RateRule> {
    let [two_days, week] = period_starts(now);
    // The last hour counts separately, so that a good day does not hide a bad hour.
    let periods = [(week, 1), (two_days, 2), (now.get().saturating_sub(HOUR_MS), 4)];
    [BOUNCES, COMPLAINTS]
        .map(|limit| periods.map(|(since, factor)| limit.rule(since, limit.pause_mails_min * factor)))
        .concat()
}

/// Returns the first day of a period of `days` UTC days that ends today, in days since 1970.
pub fn first_day(now: Millis, days: i64) -> i64 {
    day_of(now).saturating_sub(days.saturating_sub(1)).max(0)
}

/// The delivery statistics of the mails that the provider accepted in one period.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are the columns of outbox_rates")]
pub struct Counts {
    pub sent: i64,
    /// Those to whom the sent mails went. The next three count recipients too.
    pub recipients: i64,
    pub delivered: i64,
    pub bounced: i64,
    pub complained: i64,
    /// The number of mails whose time until acceptance was measured. `waited_ms` is the sum of those times.
    pub timed: i64,
    pub waited_ms: i64,
    /// The cumulative histogram: how many mails were accepted within each of [`WAIT_BOUNDS_MS`].
    pub within: [i64; WAIT_BOUNDS_MS.len()],
}

impl Counts {
    /// Adds other counts.
    pub fn add(&mut self, other: &Self) {
        let totals = [
            (&mut self.sent, other.sent),
            (&mut self.recipients, other.recipients),
            (&mut self.delivered, other.delivered),
            (&mut self.bounced, other.bounced),
            (&mut self.complained, other.complained),
            (&mut self.timed, other.timed),
            (&mut self.waited_ms, other.waited_ms),
        ];
        for (sum, more) in totals.into_iter().chain(self.within.iter_mut().zip(other.within)) {
            *sum = sum.saturating_add(more);
        }
    }

    /// Returns a percentile of the time until acceptance, as a bucket's upper bound; `None` without mails or above the
    /// last bucket.
    pub fn accepted_within_ms(&self, percent: i64) -> Option<i64> {
        let is_enough = |mails: i64| mails > 0 && mails.saturating_mul(100) >= self.timed.saturating_mul(percent);
        let mut bounds = WAIT_BOUNDS_MS.into_iter().zip(self.within);
        bounds.find(|(_, mails)| is_enough(*mails)).map(|(bound, _)| bound)
    }
}
