//! Plans when each call may be made. The pace is a rate limit with one bucket for the provider, one for each family and
//! one for each recipient domain; a slot is a time at which all buckets of a call have room.

use std::collections::BTreeMap;

use super::request::ProviderRequest;
use crate::config::Config;
use crate::db::consume::open::Take;
use crate::mail::time::Millis;
use crate::mail::time::pace::{Buckets, Takes};

/// When a request may be called.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Slot {
    /// At this time, and it takes this much from its buckets.
    At(Millis, Vec<Take>),
    /// Not under this claim: its buckets only have room at this time.
    Later(Millis),
}

/// The time from which each bucket has room (Unix ms). A bucket that is not listed always has room.
#[derive(Debug)]
pub(super) struct Pace(pub(super) BTreeMap<String, i64>);

impl Pace {
    /// Gives a slot to each request, in their order of urgency, and charges it to the buckets. No call is planned after
    /// `latest`.
    pub(super) fn plan(
        &mut self,
        requests: &[ProviderRequest],
        config: &Config,
        now: Millis,
        latest: Millis,
    ) -> Vec<Slot> {
        let mut buckets = Buckets::default();
        let begins_at = |free_at: &BTreeMap<String, i64>, bucket: &str| {
            free_at.get(bucket).map_or(now.get(), |at| now.get().max(*at))
        };
        let wants: Vec<Vec<Take>> = requests
            .iter()
            .map(|request| {
                let takes = bucket_costs(request, config).into_iter().filter(|(_, ms)| *ms > 0);
                let takes = takes.map(|(bucket, ms)| Take {
                    begins_at: begins_at(&self.0, &bucket),
                    bucket,
                    ms,
                });
                takes.collect()
            })
            .collect();
        let calls = wants.iter().map(|takes| {
            let takes = takes
                .iter()
                .map(|take| (buckets.named(take.bucket.clone(), take.begins_at), take.ms));
            takes.collect()
        });
        let calls: Vec<Takes> = calls.collect();
        let moments = buckets.moments(&calls);
        let slots = wants.into_iter().zip(moments).map(|(takes, at)| {
            let at = Millis::new(at).max(now);
            if at > latest {
                return Slot::Later(at);
            }
            for take in &takes {
                let free_at = self.0.entry(take.bucket.clone()).or_default();
                *free_at = (*free_at).max(at.get().saturating_add(take.ms));
            }
            Slot::At(at, takes)
        });
        slots.collect()
    }
}

/// For how many ms a request fills each of its buckets.
fn bucket_costs(request: &ProviderRequest, config: &Config) -> BTreeMap<String, i64> {
    let mut takes = BTreeMap::from([(request.provider.to_owned(), config.timing.pace_interval_ms())]);
    let mut take = |bucket: String, ms: i64| {
        let taken = takes.entry(bucket).or_default();
        *taken = taken.saturating_add(ms);
    };
    for claimed in &request.mails {
        take(
            format!("family:{}", claimed.mail.family),
            config.policy.interval_ms(&claimed.mail.family),
        );
        for domain in claimed.mail.domain_hashes() {
            take(format!("domain:{domain}"), config.timing.domain_interval_ms());
        }
    }
    takes
}
