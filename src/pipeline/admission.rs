//! Admission control: decides which bulk mails the relay (the job that runs every minute) puts into the queue now.
//!
//! The queue has no priorities, so a password reset would wait behind a whole newsletter. Bulk mails therefore wait in
//! the database, and each run of the relay (a *tick*) admits only as many as can be sent in two ticks. At 10 mails a
//! second that is 1,200, minus those still *in flight* (admitted, but not sent yet).
//!
//! A provider, a family (a kind of mail) and a recipient domain can each have a rate limit, called a *bucket*. A mail
//! occupies a bucket for some time, 100 ms in the example. Its *slot* is the time at which all its buckets are free.
//! Mails with nearby slots are timed to reach the queue's consumer together, as a *burst*.

use std::collections::BTreeMap;

use az::SaturatingAs;

use crate::config::{Config, Timing};
use crate::db::publish::InlineSend;
use crate::db::publish::{Page, Reservation, Waiting};
use crate::mail::facts::{Conditions, Mail};
use crate::mail::route::route;
use crate::mail::sorting::{Gather, StableSort};
use crate::mail::time::rate_limit::{Buckets, CallCost};
use crate::mail::time::{Millis, whole_ms};

/// The most bulk mails in flight, whatever the rate limit.
///
/// A queued mail cannot be held back or overtaken. A tick that reaches this limit waits for earlier mails to finish.
const ADMITTED_MAX: i64 = 10_000;
/// Mails are admitted for this many ticks. With one, the queue would run empty before each tick; with more, an urgent
/// mail would wait behind them.
const ADMITTED_TICKS: u32 = 2;
/// A burst lasts at most half as long as a consumer may wait for a slot (`rate_limit_wait`), because urgent mails use
/// some of its slots too.
const BURSTS_PER_RATE_LIMIT_WAIT: i64 = 2;
/// The number of mails in one batch call. A batched mail costs a hundredth of a call. To stay with integers, all bucket
/// times are multiplied by this, and so are in hundredths of a millisecond.
const BATCH_MAILS: i64 = 100;

/// The longest burst of batched mails, in ms. Longer bursts would delay urgent mails, and shorter ones would split the
/// batches of a domain with a low rate limit.
const BATCH_BURST_MS_MAX: i64 = 5_000;

/// The bulk mails that are admitted now.
#[derive(Debug, Default)]
pub(super) struct Admission {
    pub(super) mails: Vec<Reservation>,
    /// Whether `ADMITTED_MAX` held mails back, so that more can be admitted once earlier ones are finished.
    pub(super) waits_for_capacity: bool,
}

/// Chooses at most `mails_max` bulk mails to queue now. `page` is what the relay has read from the database: the
/// candidates (`waiting`), and counts of the mails in flight (`admitted`).
///
/// Mails that are already in flight come first in every bucket. A mail stays in the database if its slot is too far
/// ahead, or if its family is paused or held.
///
/// The queue messages are delayed so that they arrive in bursts, each as large as one consumer can send. That way the
/// mails of a slow family or domain are spread among the others and delay none, an urgent mail waits for one burst
/// only, and each queue batch is well filled.
pub(super) fn admit(page: &Page, config: &Config, now: Millis, mails_max: usize) -> Admission {
    let timing = &config.timing_of(config.providers.usual);
    let conditions = Conditions {
        pauses: page.pauses.clone(),
        suppressions: Vec::new(),
        program: config.program(),
        is_dequeued: false,
    };
    // Returns the provider that the family's mails would use now, or `None` if they have to wait.
    let route_of = |family: &str| {
        // Route a dummy mail of this family. The high `claim_count` keeps it from being chosen as the one mail that
        // tests a paused provider, since we need the route of all the others.
        let mail = Mail {
            family: family.to_owned(),
            bulk: true,
            claim_count: u32::MAX,
            ..Mail::default()
        };
        route(&mail, &conditions, now).ok()
    };
    let routes: BTreeMap<_, _> = config
        .policy
        .families()
        .map(|family| (family.name, route_of(family.name)))
        .gather();
    let cached_route = |family: &str| routes.get(family).copied().unwrap_or_else(|| route_of(family));
    let provider_of = |family: &str| cached_route(family).unwrap_or(config.providers.of_family(family));
    let interval_ms = |family: &str| config.timing_of(provider_of(family)).call_interval_ms();
    // The cost of one mail, in hundredths of a provider call. A mail that `goes_alone` may not join a batch.
    let call_cost = |family: &str, goes_alone: bool| {
        let is_batched = !goes_alone
            && config.policy.family(family).is_some_and(|family| family.batch)
            && config
                .providers
                .account(provider_of(family))
                .is_some_and(|account| account.takes_batches);
        if is_batched { 1 } else { BATCH_MAILS }
    };
    let family_cost = |family: &str| config.policy.interval_ms(family).saturating_mul(BATCH_MAILS);
    let domain_cost = timing.domain_interval_ms().saturating_mul(BATCH_MAILS);

    // First, compute for how long each bucket is occupied by the mails in flight, which come as counts per group.
    let mut buckets = Buckets::default();
    let mut occupied_for = BTreeMap::<String, i64>::new();
    for mails in &page.admitted {
        let mut occupy = |bucket: String, time: i64| {
            let until = occupied_for.entry(bucket).or_default();
            *until = until.saturating_add(mails.mails.saturating_mul(time));
        };
        occupy(
            provider_of(&mails.family).to_owned(),
            interval_ms(&mails.family).saturating_mul(call_cost(&mails.family, mails.goes_alone)),
        );
        occupy(format!("family:{}", mails.family), family_cost(&mails.family));
        if let Some(domain) = &mails.domain_hash {
            occupy(format!("domain:{domain}"), domain_cost);
        }
    }
    // Consumers may have reserved slots even further ahead. `page.full` lists the buckets that are not free now.
    for bucket in &page.full {
        let until = occupied_for.entry(bucket.name.clone()).or_default();
        *until = (*until).max(
            bucket
                .next_free_at
                .saturating_sub(now.get())
                .saturating_mul(BATCH_MAILS),
        );
    }
    // Second, list the `(bucket, time)` pairs that each waiting mail needs. A time of 0 means no rate limit.
    let waiting: Vec<&Waiting> = page
        .waiting
        .iter()
        .filter(|mail| cached_route(&mail.family).is_some())
        .collect();
    let bucket_demands = waiting.iter().map(|mail| {
        let mut bucket = |name: String| {
            let free_at = occupied_for.get(&name).copied().unwrap_or(0);
            buckets.named(name, free_at)
        };
        let provider = (
            bucket(provider_of(&mail.family).to_owned()),
            interval_ms(&mail.family).saturating_mul(call_cost(&mail.family, mail.goes_alone)),
        );
        let family = (bucket(format!("family:{}", mail.family)), family_cost(&mail.family));
        let domain = mail
            .domain_hash
            .as_ref()
            .map(|domain| (bucket(format!("domain:{domain}")), domain_cost));
        let all = [Some(provider), Some(family), domain].into_iter().flatten();
        all.filter(|(_, time)| *time > 0).collect()
    });
    let bucket_demands: Vec<CallCost> = bucket_demands.collect();
    // Third, assign the slots, convert them to ms from now, and keep those that are near enough.
    let start_times = buckets.start_times(&bucket_demands);
    let mut scheduled: Vec<(i64, &Waiting)> = start_times
        .into_iter()
        .map(|at| at.div_euclid(BATCH_MAILS))
        .zip(waiting)
        .collect();
    scheduled.retain(|(wait, _)| *wait < admission_horizon_ms(timing));
    scheduled.order_by_key(|(wait, _)| *wait);
    let in_flight: i64 = page.admitted.iter().map(|mails| mails.mails).sum();
    let capacity = ADMITTED_MAX.saturating_sub(in_flight).saturating_as::<usize>();
    let waits_for_capacity = scheduled.len() > capacity;
    let reservations = scheduled.into_iter().take(capacity.min(mails_max)).map(|(wait, mail)| {
        let at = now.get().saturating_add(wait);
        // A cost of `BATCH_MAILS` is a whole call, so that mail is not batched.
        let burst = match call_cost(&mail.family, mail.goes_alone) {
            BATCH_MAILS => burst_ms(timing),
            _ => burst_ms(timing).min(BATCH_BURST_MS_MAX),
        };
        let burst = burst.max(1);
        // The message arrives one second before the start of the burst that contains its slot.
        let arrives_at = at
            .div_euclid(burst)
            .saturating_mul(burst)
            .saturating_sub(1_000)
            .max(now.get());
        Reservation {
            id: mail.id.clone(),
            publish_count: mail.publish_count,
            claim_count: mail.claim_count,
            due_at: arrives_at.max(mail.due_at),
            admitted: true,
            inline_send: InlineSend::None,
        }
    });
    Admission {
        mails: reservations.collect(),
        waits_for_capacity,
    }
}

/// How many bulk mails the relay reads at a time: as many as the rate limit allows in two ticks, up to `mails_max`.
pub(super) fn bulk_page_size(config: &Config, mails_max: usize) -> usize {
    let timing = &config.timing_of(config.providers.usual);
    // The interval is 0 if the provider has no rate limit.
    let calls = admission_horizon_ms(timing).checked_div(timing.call_interval_ms());
    let has_batches = config
        .policy
        .families()
        .any(|family| family.bulk && family.batch && config.providers.takes_batches_of(family.name));
    let mails = calls.map_or(i64::MAX, |calls| {
        calls.saturating_mul(if has_batches { BATCH_MAILS } else { 1 })
    });
    mails.saturating_as::<usize>().min(mails_max)
}

/// The time within which the rate limits must allow all admitted mails to be sent.
fn admission_horizon_ms(timing: &Timing) -> i64 {
    whole_ms(timing.tick.saturating_mul(ADMITTED_TICKS))
}

/// The length of a burst: the time needed to send one consumer's mails at the provider's rate limit.
///
/// If the provider has no rate limit, the maximum applies, since families and domains may still have one.
fn burst_ms(timing: &Timing) -> i64 {
    let longest = whole_ms(timing.rate_limit_wait)
        .checked_div(BURSTS_PER_RATE_LIMIT_WAIT)
        .unwrap_or(0);
    let mails = timing.rows_per_invocation().saturating_as::<i64>();
    match timing.call_interval_ms() {
        0 => longest,
        interval => interval.saturating_mul(mails).min(longest),
    }
}
