//! Simulated runs with the limits `max_per_recipient` and `per_day`.
//!
//! Such a run has three *stages*: successive deployments that add, change or remove the limits, while two apps send
//! mail to the same few people. The run's other faults apply as well.

pub mod bounces;
pub mod flood;

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Mutex;

use sealpost::config::Config;
use sealpost::config::policy::{FamilyVersion, Policy};
use sealpost::mail::family::RecipientLimit;
use sealpost_testkit::{config_with, scramble};
use sha2::{Digest, Sha256};

use super::choices::{Choices, RandomStream};
use super::deduplication::TWIN;
use super::oracle::DAY_MS;
use super::plan::RunPlan;
use super::sim::Sim;

const STREAM: RandomStream = RandomStream::Limits;
/// Salts the hash that selects one run in five. Any value would do, but this one selects none of the seeds that
/// `planted/seen.txt` relies on to expose other deliberately planted bugs.
const SALT: u64 = 2_315_015;
/// The families that get `max_per_recipient`.
const FAMILIES: [&str; 2] = ["notice", "emails"];
/// The number of stages, and the time between two of them in ms.
const STAGES: u32 = 3;
const STAGE_MS: u32 = 40_000;

/// The names of each limit's changes in the coverage report: added, removed, raised and lowered, in this order.
pub const CHANGES: [[&str; 4]; 2] = [
    [
        "max_per_recipient: added",
        "max_per_recipient: removed",
        "max_per_recipient: raised",
        "max_per_recipient: lowered",
    ],
    [
        "per_day: added",
        "per_day: removed",
        "per_day: raised",
        "per_day: lowered",
    ],
];

/// The limits of one deployment.
#[derive(Clone, Debug)]
pub struct DeployedLimits {
    pub number: u32,
    /// `max_per_recipient`, as a number of mails and a period in seconds.
    pub per_recipient: Option<(u32, u32)>,
    /// The daily limit of the app `metered`.
    pub per_day: Option<u32>,
    /// The `expires_after` of the families that may have `max_per_recipient`.
    pub expires_after_s: Option<u32>,
    /// The tokens and app rules, parsed by the Worker's own code.
    parsed: Rc<Config>,
}

impl RunPlan {
    /// Randomly adds limits, unless the run already tests a conflicting feature.
    pub fn perhaps_limited(mut self, choices: &Choices) -> Self {
        let has_other_feature = self.full_messages.is_on || self.held_backlog_size > 0 || self.deploys.is_on();
        let is_selected = scramble(u64::from(choices.below(STREAM, 1_000_000)) * SALT) % 5 == 4;
        if !is_selected || has_other_feature {
            return self;
        }
        // The oracle counts only the floods' mails against a limit, so no other recipient may get two.
        self.facts.retain(|fact| !fact.name.ends_with(TWIN));
        self.successive_limits = (0..STAGES)
            .map(|number| DeployedLimits::draw(choices, number))
            .collect();
        if self.start_ms % DAY_MS == 0 {
            // Start just before midnight, so that the daily count resets during the fault phase.
            self.start_ms -= i64::from(choices.below(STREAM, STAGES * STAGE_MS));
        }
        self
    }

    /// The stage that is active at `now`. An invocation keeps the one that it started with, and the last stage never
    /// ends.
    pub fn limits_at(&self, now: i64) -> Option<&DeployedLimits> {
        let number = (now - self.start_ms) / i64::from(STAGE_MS);
        self.successive_limits
            .get(number as usize)
            .or(self.successive_limits.last())
    }
}

impl DeployedLimits {
    /// Draws a stage in which each of the two limits is set with a chance of 750 in 1,000.
    fn draw(choices: &Choices, number: u32) -> Self {
        // The last limit must be high enough for all mails to be sent within a few days.
        let lowest = if number + 1 == STAGES { 5 } else { 0 };
        let per_day = choices.chance(STREAM, 750).then(|| lowest + choices.below(STREAM, 5));
        let per_recipient = choices
            .chance(STREAM, 750)
            .then(|| (1 + choices.below(STREAM, 3), choices.one(STREAM, &[3_600, 60])));
        Self::new(number, per_recipient, per_day)
    }

    pub fn new(number: u32, per_recipient: Option<(u32, u32)>, per_day: Option<u32>) -> Self {
        let tokens = ["producer", "shop", "metered"].map(|token| hex::encode(Sha256::digest(token)));
        let tokens = format!("{},shop:{},metered:{}", tokens[0], tokens[1], tokens[2]);
        let rules = per_day.map(|mails| format!("metered: per_day={mails}"));
        let mut settings = vec![("PRODUCER_TOKENS", tokens.as_str())];
        settings.extend(rules.as_deref().map(|rules| ("PRODUCER_RULES", rules)));
        Self {
            number,
            per_recipient,
            per_day,
            expires_after_s: None,
            parsed: Rc::new(config_with(&settings)),
        }
    }

    /// Applies this stage's limits to a base configuration.
    pub fn configure(&self, config: &mut Config) {
        config.app_tokens.clone_from(&self.parsed.app_tokens);
        config.apps.extend_from_slice(&self.parsed.apps);
        config.daily_limits.clone_from(&self.parsed.daily_limits);
        let base_policy = config.policy;
        for limit in &mut config.daily_limits {
            limit.urgent = base_policy.urgent_families().collect();
        }
        config.policy = self.cached_policy(base_policy);
    }

    fn cached_policy(&self, base_policy: &'static Policy) -> &'static Policy {
        // The policy (the set of families) must be `'static`, so it is leaked. This cache, keyed by the base policy's
        // address and the limits, leaks each variant only once.
        type Key = (usize, Option<(u32, u32)>, Option<u32>);
        static CACHE: Mutex<BTreeMap<Key, &Policy>> = Mutex::new(BTreeMap::new());
        let mut cache = CACHE.lock().expect("nothing panics with it");
        let key = (
            std::ptr::from_ref(base_policy).addr(),
            self.per_recipient,
            self.expires_after_s,
        );
        cache
            .entry(key)
            .or_insert_with(|| Box::leak(Box::new(self.limited_policy(base_policy))))
    }

    fn limited_policy(&self, base_policy: &Policy) -> Policy {
        let mut kinds = base_policy.versions().to_vec();
        for FamilyVersion { family, .. } in &mut kinds {
            let limit = self.per_recipient.filter(|_| FAMILIES.contains(&family.name));
            family.max_per_recipient = limit.map(|(mails, window_s)| RecipientLimit { mails, window_s });
            family.expires_after_s = self.expires_after_s.filter(|_| FAMILIES.contains(&family.name));
            // The scenario in `bounces.rs` needs these options.
            if family.name == bounces::FAMILY {
                (family.pause_on_bounces, family.batch) = (true, true);
            }
        }
        Policy::of(kinds)
    }
}

/// Picks the name for the way in which a limit changed, if it did.
fn change_name(old: Option<u32>, new: Option<u32>, names: [&'static str; 4]) -> Option<&'static str> {
    let [added, removed, raised, lowered] = names;
    match (old, new) {
        (None, Some(_)) => Some(added),
        (Some(_), None) => Some(removed),
        (Some(old), Some(new)) if old < new => Some(raised),
        (Some(old), Some(new)) if old > new => Some(lowered),
        _ => None,
    }
}

/// Records the stages in the trace and the coverage report, and schedules each stage's requests.
pub fn start(sim: &Rc<Sim>) {
    let mut previous = None;
    for stage in &sim.plan.successive_limits {
        let from = stage.number * STAGE_MS;
        sim.note(|| {
            format!(
                "from {from} ms: {:?} per recipient, {:?} per day",
                stage.per_recipient, stage.per_day
            )
        });
        if let Some(previous) = previous.replace(stage) {
            count_changes(sim, previous, stage);
        }
        flood::start(sim, stage.number);
    }
}

fn count_changes(sim: &Sim, old: &DeployedLimits, new: &DeployedLimits) {
    let [per_recipient_names, per_day_names] = CHANGES;
    let per_recipient = |stage: &DeployedLimits| stage.per_recipient.map(|(mails, _)| mails);
    let changes = [
        change_name(per_recipient(old), per_recipient(new), per_recipient_names),
        change_name(old.per_day, new.per_day, per_day_names),
    ];
    for name in changes.into_iter().flatten() {
        sim.oracle.report().count_situation(name);
    }
}
