//! The pipeline's timeouts, rate limits and retention periods: their defaults, bounds and consistency checks.
//!
//! Several settings depend on each other, because of three rules:
//!
//! A Worker claims a mail while it sends it, and the claim must outlast the work. By default that is up to 30 s until
//! the rate limit allows the call (its *slot*), 10 s for the call, 10 s to store the result, and 3 s spare.
//! The claim grows with `PACE_WAIT_MS`, `CLOCK_SKEW_MS` and the two timeouts, of which `PROVIDER_TIMEOUT_MS` counts
//! four times with SMTP, and can be 20 seconds with SES or Cloudflare.
//!
//! A repeated call sends no second mail only while the provider remembers its idempotency key: the *provider window*.
//! By default the window is 24 hours, of which the last hour (the *margin*) is not relied on.
//!
//! After a crash, the provider's records may be searched for the mail. `LEASE_MS` tells that search how long the
//! crashed attempt may have gone on. It does not set the length of a claim, but must not be shorter than one.

use core::time::Duration;

use az::SaturatingAs;

use super::policy::Policy;
use super::read::{Lookup, SettingError};
use crate::mail::time::rate_limit::{BOOKS_AT_ONCE, Lane};
use crate::mail::time::window::ProviderWindow;
use crate::ports::subrequests::{CONSUMER_COST, Subrequests};

/// Cloudflare's limit on messages in a queue batch. It also limits how many mails are claimed or queued at once.
pub const BATCH_MAX: usize = 100;
/// The maximum of `LEASE_MS`. Cloudflare ends a queue consumer after 15 minutes, so no attempt goes on longer.
const LEASE_MS_MAX: u64 = 14 * 60 * 1_000;
/// The minimum of `LEASE_MS`, which is the shortest possible claim: one call and two database requests of 100 ms each,
/// and `CLAIM_SPARE_TIME`.
const LEASE_MS_MIN: u64 = 1_300;
/// The default of `LEASE_MS`, unless a claim lasts longer.
const LEASE_MS_DEFAULT: u64 = 300_000;
/// The platform's limit of requests in one invocation that wait for their response headers at the same time.
const CONNECTIONS_MAX: usize = 6;
/// Slots are spaced 1/50 further apart than the rate limit requires. Timers fire a little late, and a late call must
/// not come too close to the next Worker's first.
const SLOT_PADDING_DIVISOR: i64 = 50;
/// A mail server's last reply may take this many times `PROVIDER_TIMEOUT_MS`.
const LAST_REPLY_TIMEOUTS: u32 = 3;
/// The time that a claim allows for scheduling and rendering, on top of its waits and timeouts.
pub const CLAIM_SPARE_TIME: Duration = Duration::from_secs(1);

/// The highest configurable rate limit, in calls a second.
pub(super) const CALLS_PER_SECOND_MAX: u64 = 10_000;
/// Half of the rate limit is reserved for urgent mails. By default that is four calls a second, so a sign-in code waits
/// a quarter of a second.
const URGENT_RATE_DIVISOR: u32 = 2;

/// A provider window that is shorter than the configured one gets 1/24 of its length as a safety margin.
const WINDOW_MARGIN_DIVISOR: u32 = 24;

/// The minimum of `DELETE_AFTER_DAYS`.
///
/// A request that is repeated after its mail's deletion reuses the provider's idempotency key, which must have expired
/// by then. So this exceeds the longest `PROVIDER_WINDOW_MS`, and also the week within which deliveries and bounces are
/// reported.
const DELETE_AFTER_DAYS_MIN: u64 = 8;

const HOUR_MS: u64 = 3_600_000;
const DAY_MS: u64 = 24 * HOUR_MS;
const DAY: Duration = Duration::from_millis(DAY_MS);

/// The numeric settings. Their defaults suit Resend and a paid plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timing {
    /// `PROVIDER_TIMEOUT_MS`: one call to the provider, its body included.
    pub provider_timeout: Duration,
    /// The same for a call after whose timeout nothing else could send the mail safely. Its default is longer.
    pub only_call_timeout: Duration,
    /// `DATABASE_TIMEOUT_MS`: one request to the database, its body included.
    pub database_timeout: Duration,
    /// `CALLS_AT_ONCE`: the number of concurrent provider calls.
    pub calls_at_once: usize,
    /// `PACE_PER_SECOND`: provider calls a second over all consumers; 0 for no limit of ours.
    pub calls_per_second: u32,
    /// How many of these are kept for urgent mails; see [`Timing::for_families`].
    pub urgent_per_second: u32,
    /// `PACE_PER_DOMAIN_PER_MINUTE`: mails a minute to the recipients of one domain; 0 for no limit.
    pub rate_per_domain: u32,
    /// `PACE_WAIT_MS`: the longest that a claimed mail waits for its slot.
    pub rate_limit_wait: Duration,
    /// How long a claim lasts: enough to wait for a slot, make one call and store the result. Mails that were not sent
    /// by then are rescheduled. After a crash, the Worker's mails are blocked for this long.
    pub claim_time: Duration,
    /// `LEASE_MS`: how long a crashed Worker's attempt may have gone on. It is at least `claim_time`.
    pub crashed_attempt_duration: Duration,
    /// `CLOCK_SKEW_MS`: how far two clocks may differ.
    pub skew: Duration,
    /// `BACKOFF_BASE_MS`: the wait after the first failure.
    pub backoff_base: Duration,
    /// `PROVIDER_WINDOW_MS` and `PROVIDER_WINDOW_MARGIN_MS`: the provider window and its margin.
    pub key_lifetime: ProviderWindow,
    /// `SUBREQUEST_BUDGET`: requests that one invocation may make.
    pub subrequest_budget: u32,
    /// `LONE_DEATHS_MAX`: how often a mail may crash the Worker while it is the only one being sent.
    pub isolated_crashes_max: u32,
    /// `PENDING_GRACE_MS`: how long the cron job waits before queueing a new mail that its own request should have
    /// queued.
    pub pending_grace: Duration,
    /// `ENQUEUED_PATIENCE_MS`: after how long a queue message counts as lost.
    pub enqueued_patience: Duration,
    /// `TICK_MS`: the interval between runs of the cron job. Shorter waits may use the queue's delay.
    pub tick: Duration,
    /// `RETENTION_MS`: how long a finished mail keeps its content, attempts and events.
    pub retention: Duration,
    /// `DELETE_AFTER_DAYS`: how long a finished mail's row and keys are kept; `None` while there is space.
    pub delete_after: Option<Duration>,
    /// `PAUSE_MS`: the first pause after a broken configuration; it doubles up to a quarter of an hour.
    pub pause: Duration,
}

impl Timing {
    /// Reads the settings and checks that they are consistent.
    pub(super) fn read(lookup: &dyn Lookup) -> Result<Self, SettingError> {
        // Both helpers take a setting's name, its default and its `(minimum, maximum)`.
        let ms = |name, default, bounds| lookup.number(name, default, bounds).map(Duration::from_millis);
        let count = |name, default, bounds| lookup.number(name, default, bounds).map(u64::saturating_as::<u32>);
        let mut timing = Self {
            provider_timeout: ms("PROVIDER_TIMEOUT_MS", 10_000, (100, 60_000))?,
            only_call_timeout: ms("PROVIDER_TIMEOUT_MS", 20_000, (100, 60_000))?,
            database_timeout: ms("DATABASE_TIMEOUT_MS", 10_000, (100, 60_000))?,
            calls_at_once: count("CALLS_AT_ONCE", 5, (1, 100))?.saturating_as(),
            calls_per_second: count("PACE_PER_SECOND", 8, (0, CALLS_PER_SECOND_MAX))?,
            // `for_families` sets this.
            urgent_per_second: 0,
            rate_per_domain: count("PACE_PER_DOMAIN_PER_MINUTE", 300, (0, 60_000))?,
            rate_limit_wait: ms("PACE_WAIT_MS", 30_000, (0, 300_000))?,
            // These two and `delete_after` depend on other settings, and are computed below.
            claim_time: Duration::ZERO,
            crashed_attempt_duration: Duration::ZERO,
            skew: ms("CLOCK_SKEW_MS", 2_000, (0, 60_000))?,
            backoff_base: ms("BACKOFF_BASE_MS", 10_000, (10, 600_000))?,
            key_lifetime: ProviderWindow {
                length: ms("PROVIDER_WINDOW_MS", DAY_MS, (0, 7 * DAY_MS))?,
                margin: ms("PROVIDER_WINDOW_MARGIN_MS", HOUR_MS, (0, DAY_MS))?,
            },
            // The minimum pays for a consumer's overhead and one provider call. With less, it could send nothing.
            subrequest_budget: count(
                "SUBREQUEST_BUDGET",
                50,
                (CONSUMER_COST.saturating_as::<u64>() + 1, 10_000),
            )?,
            isolated_crashes_max: count("LONE_DEATHS_MAX", 5, (1, 100))?,
            pending_grace: ms("PENDING_GRACE_MS", 30_000, (10, 600_000))?,
            enqueued_patience: ms("ENQUEUED_PATIENCE_MS", 600_000, (10, DAY_MS))?,
            tick: ms("TICK_MS", 60_000, (10, HOUR_MS))?,
            retention: ms("RETENTION_MS", 7 * DAY_MS, (HOUR_MS, 400 * DAY_MS))?,
            delete_after: None,
            pause: ms("PAUSE_MS", 60_000, (10, HOUR_MS))?,
        };
        timing.claim_time = timing.needed_claim_time();
        let default_ms = whole_ms(timing.claim_time).max(LEASE_MS_DEFAULT);
        timing.crashed_attempt_duration = ms("LEASE_MS", default_ms, (LEASE_MS_MIN, LEASE_MS_MAX))?;
        let days = lookup.optional_number("DELETE_AFTER_DAYS", (DELETE_AFTER_DAYS_MIN, 36_500))?;
        timing.delete_after = days.map(|days| DAY.saturating_mul(days.saturating_as()).max(timing.retention));
        timing.check()?;
        Ok(timing)
    }

    /// The longest that sending a claimed mail can take.
    fn needed_claim_time(&self) -> Duration {
        // The database request before the call overlaps with the wait for a slot.
        let before_call = self.rate_limit_wait.max(self.database_timeout);
        let storing_result = self.database_timeout;
        before_call
            .saturating_add(self.provider_timeout)
            .saturating_add(storing_result)
            .saturating_add(self.skew)
            .saturating_add(CLAIM_SPARE_TIME)
    }

    /// Reserves part of the rate limit for urgent mails, if any family is urgent and the limit is at least two calls a
    /// second.
    ///
    /// Consumers book slots some seconds ahead, so without a reserve an urgent mail could wait that long.
    #[must_use]
    pub fn for_families(self, policy: &Policy) -> Self {
        let share = self.calls_per_second / URGENT_RATE_DIVISOR;
        Self {
            urgent_per_second: if policy.has_urgent_mails() { share } else { 0 },
            ..self
        }
    }

    /// Checks that the settings do not contradict each other.
    pub fn check(&self) -> Result<(), SettingError> {
        let needed_ms = whole_ms(self.claim_time);
        if whole_ms(self.crashed_attempt_duration) < needed_ms {
            return Err(SettingError::LeaseTooShort { needed_ms });
        }
        let needed = self.window_margin_min();
        if !self.key_lifetime.length.is_zero() && self.key_lifetime.margin < needed {
            let needed_ms = whole_ms(needed);
            return Err(SettingError::MarginTooShort { needed_ms });
        }
        Ok(())
    }

    /// The least margin of a provider window, so that a call that begins within the window also ends within it.
    fn window_margin_min(&self) -> Duration {
        let call = self.provider_timeout.saturating_add(self.rate_limit_wait);
        call.saturating_add(self.skew)
    }

    /// Returns the window of a provider that honours keys for `length`. If that is shorter than the settings say, the
    /// margin shrinks too.
    pub fn window_of(&self, length: Duration) -> ProviderWindow {
        if length >= self.key_lifetime.length {
            return self.key_lifetime;
        }
        let share = length.checked_div(WINDOW_MARGIN_DIVISOR).unwrap_or_default();
        ProviderWindow {
            length,
            margin: self.key_lifetime.margin.min(share.max(self.window_margin_min())),
        }
    }

    /// How many provider calls run at once. Calls beyond the platform's connections would use up their timeout while
    /// they wait.
    pub fn connections(&self) -> usize {
        self.calls_at_once.min(CONNECTIONS_MAX)
    }

    /// The timeout for an SMTP server's reply to the end of the data. It is long because servers often scan for viruses
    /// first, and without the reply nobody knows whether the mail was sent.
    pub const fn last_reply_time(&self) -> Duration {
        self.provider_timeout.saturating_mul(LAST_REPLY_TIMEOUTS)
    }

    /// How long before its time the relay publishes a mail. It is more than a tick, because the next may come late.
    pub fn look_ahead(&self) -> Duration {
        self.tick.saturating_add(self.tick / 4)
    }

    /// A subrequest counter with the full budget, for a new invocation.
    pub(crate) fn subrequests(&self) -> Subrequests {
        let left = self.subrequest_budget.saturating_as();
        Subrequests { left }
    }

    /// The most mails that one invocation claims: one for each subrequest that is left after the consumer's overhead.
    pub fn rows_per_invocation(&self) -> usize {
        self.subrequests().left_after(CONSUMER_COST).min(BATCH_MAX)
    }

    /// How many calls these subrequests pay for, beside the transactions that book them under the rate limit.
    pub fn calls_within(&self, subrequests: usize) -> usize {
        let intervals = whole_ms(BOOKS_AT_ONCE).checked_div(self.call_interval_ms().unsigned_abs());
        // A round has one call more than intervals, and one transaction.
        let transactions = intervals.and_then(|count| subrequests.checked_div(count.saturating_as::<usize>() + 2));
        subrequests - transactions.unwrap_or(0)
    }

    /// Time between the slots of two ordinary calls to the provider, in ms; 0 for no limit.
    pub fn call_interval_ms(&self) -> i64 {
        self.slot_interval_ms(Lane::Ordinary)
    }

    /// The time between two slots for urgent or for ordinary mails, as `lane` selects, in ms; 0 for no limit.
    pub fn slot_interval_ms(&self, lane: Lane) -> i64 {
        let interval = interval_ms(1_000, self.per_second(lane));
        interval.saturating_add(interval / SLOT_PADDING_DIVISOR)
    }

    /// The minimum time between one Worker's calls in a lane. Unlike the interval of slots, it has no padding.
    pub fn min_time_between_calls(&self, lane: Lane) -> Duration {
        Duration::from_millis(interval_ms(1_000, self.per_second(lane)).unsigned_abs())
    }

    const fn per_second(&self, lane: Lane) -> u32 {
        match lane {
            Lane::Ordinary => self.calls_per_second.saturating_sub(self.urgent_per_second),
            Lane::Urgent => self.urgent_per_second,
        }
    }

    /// Time between two mails to one domain, in ms; 0 for no limit.
    pub fn domain_interval_ms(&self) -> i64 {
        interval_ms(60_000, self.rate_per_domain)
    }
}

fn whole_ms(duration: Duration) -> u64 {
    duration.as_millis().saturating_as()
}

/// Returns the interval in ms for `count` events in `within_ms`, rounded up so that the rate is never exceeded; 0 for
/// no limit.
pub(crate) fn interval_ms(within_ms: u32, count: u32) -> i64 {
    if count == 0 {
        0
    } else {
        i64::from(within_ms.div_ceil(count))
    }
}
