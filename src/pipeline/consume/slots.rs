//! Schedules a consumer's provider calls within the rate limits.
//!
//! The provider, each family (kind of mail) and each recipient domain can have a limit. For each limit, a *bucket*
//! stores when it is next free. A call gets a start time (its *slot*) at which all its buckets are free. If the
//! provider allows ten calls a second and a domain two, then two mails to that domain start 500 ms apart, and mails to
//! other domains fit in between.
//!
//! The provider's limit is split into an urgent and an ordinary *lane*, so that a login code need not wait behind a
//! newsletter.

use std::collections::BTreeMap;

use super::request::{ClaimedMail, ProviderRequest};
use crate::config::Config;
use crate::db::consume::open::SlotReservation;
use crate::mail::time::Millis;
use crate::mail::time::rate_limit::{Buckets, Lane};

/// An urgent call borrows an ordinary slot only if that is at most this many ms away. Otherwise a flood of urgent mails
/// could book every slot for which ordinary mails can wait.
const BORROWED_SLOT_MS_MAX: i64 = 1_000;

/// A request with its slot.
pub(super) struct PlannedCall<'a> {
    pub(super) request: &'a ProviderRequest,
    pub(super) at: Millis,
    pub(super) lane: Lane,
    /// How long the call occupies each bucket.
    pub(super) slots: Vec<SlotReservation>,
}

/// The time from which each bucket is free (Unix ms). A bucket that is not listed is free now.
pub(super) struct RateLimits(pub(super) BTreeMap<String, i64>);

impl RateLimits {
    /// Gives a slot to each of the `requests`, which are ordered by urgency.
    ///
    /// All calls are returned, but only a call whose slot is no later than `latest` advances its buckets' times in
    /// `self`.
    pub(super) fn plan<'a>(
        &mut self,
        requests: &'a [ProviderRequest],
        config: &Config,
        now: Millis,
        latest: Millis,
    ) -> Vec<PlannedCall<'a>> {
        let (mut buckets, mut planned, mut demands) = (Buckets::default(), Vec::new(), Vec::new());
        for (request, lane) in requests.iter().zip(self.lanes(requests, config, now)) {
            let costs = bucket_costs(request, lane, config).into_iter();
            let slots = Vec::from_iter(costs.filter(|(_, ms)| *ms > 0).map(|(bucket, ms)| SlotReservation {
                begins_at: self.free_at(&bucket, now),
                bucket,
                ms,
            }));
            // The scheduler, `Buckets`, needs each call as a list of `(bucket index, ms)`.
            let to_demand =
                |slot: &SlotReservation| (buckets.find_or_add(slot.bucket.clone(), slot.begins_at), slot.ms);
            demands.push(slots.iter().map(to_demand).collect());
            planned.push(PlannedCall {
                request,
                at: now,
                lane,
                slots,
            });
        }
        // The scheduler returns one slot for each call.
        for (call, at) in planned.iter_mut().zip(buckets.start_times(&demands)) {
            call.at = Millis::new(at).max(now);
            if call.at > latest {
                continue;
            }
            for slot in &call.slots {
                let free_at = self.0.entry(slot.bucket.clone()).or_default();
                *free_at = (*free_at).max(call.at.get().saturating_add(slot.ms));
            }
        }
        planned
    }

    fn free_at(&self, bucket: &str, now: Millis) -> i64 {
        self.0.get(bucket).map_or(now.get(), |at| now.get().max(*at))
    }

    /// Chooses each request's lane. An urgent request uses the urgent lane, unless an ordinary slot is near and comes
    /// sooner.
    ///
    /// A family with its own rate limit stays in one lane. If other Workers have booked slots meanwhile, the database
    /// postpones each lane by a different amount, which would break the spacing of that family's calls.
    fn lanes(&self, requests: &[ProviderRequest], config: &Config, now: Millis) -> Vec<Lane> {
        let mut free_at = BTreeMap::new();
        let lane_of = |request: &ProviderRequest| {
            let timing = config.timing_of(request.provider);
            // Even without a provider limit, a separate lane keeps urgent calls from being postponed along with calls
            // that wait for a domain.
            let has_two_lanes = timing.urgent_per_second > 0 || timing.calls_per_second == 0;
            if !has_two_lanes || !request.is_urgent() {
                return Lane::Ordinary;
            }
            let stored = |lane: Lane| self.free_at(&lane.bucket(request.provider), now);
            let (ordinary, urgent) = free_at
                .entry(request.provider)
                .or_insert_with(|| (stored(Lane::Ordinary), stored(Lane::Urgent)));
            let is_near = *ordinary <= now.get().saturating_add(BORROWED_SLOT_MS_MAX);
            let is_rate_limited = |claimed: &ClaimedMail| config.policy.interval_ms(&claimed.mail.family) > 0;
            let (lane, next) = if *ordinary < *urgent && is_near && !request.mails.iter().any(is_rate_limited) {
                (Lane::Ordinary, ordinary)
            } else {
                (Lane::Urgent, urgent)
            };
            *next = next.saturating_add(timing.slot_interval_ms(lane));
            lane
        };
        requests.iter().map(lane_of).collect()
    }
}

/// For how many ms a request occupies each bucket. Urgent mails skip the domain's bucket, which a backlog can occupy
/// for minutes.
fn bucket_costs(request: &ProviderRequest, lane: Lane, config: &Config) -> BTreeMap<String, i64> {
    let mut ms_by_bucket = BTreeMap::from([(
        lane.bucket(request.provider),
        config.timing_of(request.provider).slot_interval_ms(lane),
    )]);
    let mut occupy = |bucket: String, ms: i64| {
        let total = ms_by_bucket.entry(bucket).or_default();
        *total = total.saturating_add(ms);
    };
    for ClaimedMail { mail, .. } in &request.mails {
        let family = &mail.family;
        occupy(format!("family:{family}"), config.policy.interval_ms(family));
        if request.is_urgent() {
            continue;
        }
        for domain in mail.domain_hashes() {
            occupy(format!("domain:{domain}"), config.timing.domain_interval_ms());
        }
    }
    ms_by_bucket
}
