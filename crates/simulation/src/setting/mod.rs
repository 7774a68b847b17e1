//! `Setting` is the plan of one simulated run, drawn from its seed: the Worker's versions and instances, the enabled
//! faults, and the *facts*, the business events for which apps request one mail each.

mod facts;
mod versions;

use facts::fact;
pub use facts::{Fact, crowd, hash_of};
use sealpost::config::Config;
pub use sealpost_testkit::START_MS;
pub use versions::{ConfigKey, Profile, Program, SMTP_URL};
use versions::{PROFILES, SECOND_PROGRAMS};

use super::bystander::Bystander;
use super::choices::{Choices, Subject};
use super::deploys::Deploys;
use super::fallback::Fallback;
use super::faults::Mix;
use super::full_messages::Whole;
use super::ledger::Ledger;
use super::limits::Stage;
use super::rate_limited::Buckets;
use super::times::Start;
use super::urgent::Urgency;

/// Part of all simulated personal data, so that a leak can be found by searching for this text.
pub const MARKER: &str = "zq7pd";
/// A family (mail type) that is on hold: its mails wait until the last version is deployed.
pub const HELD_FAMILY: &str = "demo_request_team";
/// A family that is in shadow mode in `Program::Changed`, and live in the other versions.
pub const SWITCHED_FAMILY: &str = "report";
/// A family that is always in shadow mode: its mails are recorded but not sent.
pub const SHADOW_FAMILY: &str = "demo_request_visitor";

/// A bulk family whose mails are sent in batched calls.
pub const BATCH_FAMILY: &str = "campaign";
/// A family that is never urgent, and whose mails share no call.
pub const PLAIN_FAMILY: &str = "report_test";

/// Scales the draw that gives one run in five SMTP or SES. Any value would do, but with this one the rare seeds in
/// `planted/seen.txt` keep exposing their deliberately planted bugs.
const DRAW_SCALE: u32 = 655;

/// The size of a backlog of held mails: more than the cron job reads in one page.
const CROWD: u32 = 120;

const MINUTE: i64 = 60_000;
const HOUR: i64 = 60 * MINUTE;

/// The plan of one run.
#[derive(Clone, Debug)]
pub struct Setting {
    /// When the run begins.
    pub start_ms: i64,
    /// The provider and timing settings that all versions share.
    pub profile: Profile,
    pub facts: Vec<Fact>,
    /// The Worker versions that run during the fault phase.
    pub programs: Vec<Program>,
    pub instances: usize,
    /// Each instance's clock offset, in ms.
    pub skews: Vec<i64>,
    pub mix: Mix,
    /// The queue's retry limit for one message.
    pub max_retries: u32,
    /// How long faults last, in ms.
    pub fault_phase_ms: i64,
    /// Whether the run ends by skipping past retention and repeating all requests.
    pub after_retention: bool,
    /// How many addresses an operator suppresses, and how many pauses they set, during the fault phase.
    pub suppressions: u32,
    pub pauses: u32,
    /// The number of extra mails of a family on hold, which must not delay other mails. Usually 0.
    pub crowd: u32,
    /// Whether the old versions keep running for a while after the faults stop, before the last version is deployed.
    pub quiet_before_the_last: bool,
    pub poison: Option<Poison>,
    /// App-chosen ids, replays, backfills and revisions.
    pub ledger: Ledger,
    /// Rate limits on top of the profile's.
    pub rate_limit: Buckets,
    /// Options for full-featured messages: the store for attachments, the Resend-compatible API and
    /// `ALLOWED_RECIPIENTS`.
    pub whole: Whole,
    /// Urgent families, and those that share calls.
    pub urgency: Urgency,
    /// Deployments that change the Worker's settings during the run, and the requests that are repeated across them.
    pub deploys: Deploys,
    /// The versions that have a fallback, and the outages of single providers.
    pub fallback: Fallback,
    /// Successive values of `max_per_recipient` and `per_day`. Empty in most runs.
    pub stages: Vec<Stage>,
    /// Set in the runs of `bystander/`, which check that problematic mail does not delay legitimate mail.
    pub bystander: Option<Bystander>,
}

/// A poison mail: it crashes every invocation that tries to send it.
#[derive(Clone, Debug)]
pub struct Poison {
    /// The recipient, by which the mail is recognised.
    pub to: String,
    /// Whether the crash happens at the provider call. Otherwise it happens earlier, when that call's request is
    /// stored.
    pub by_call: bool,
}

impl Setting {
    /// Draws a plan. Each `chance` is out of 1,000.
    pub fn draw(choices: &Choices) -> Self {
        let subject = Subject::Setting;
        let profile = draw_profile(choices);
        let count = 1 + choices.below(subject, 5);
        let start = Start::draw(choices);
        let mut facts: Vec<Fact> = (0..count).map(|number| fact(choices, number, start.at)).collect();
        facts.extend(start.facts(choices));
        let instances = 1 + choices.below(subject, 3) as usize;
        let mut programs = vec![Program::First];
        if choices.chance(subject, 400) {
            programs.push(choices.one(subject, &SECOND_PROGRAMS));
        }
        let skewed = choices.chance(subject, 400);
        let skews = (0..instances)
            .map(|_| {
                if skewed {
                    i64::from(choices.below(subject, 2_000)) - 1_000
                } else {
                    0
                }
            })
            .collect();
        let crowd = if choices.chance(subject, 10) { CROWD } else { 0 };
        let ledger = Ledger::draw(choices);
        ledger.add_revisions(&mut facts, start.at);
        ledger.assign_shared_ids(&mut facts);
        let poison = choices.chance(subject, 60).then(|| Poison {
            to: facts[0].to.clone(),
            by_call: choices.chance(subject, 500),
        });
        Self {
            start_ms: start.at,
            poison,
            ledger,
            crowd,
            quiet_before_the_last: choices.chance(subject, 150) || crowd > 0,
            profile,
            facts,
            programs,
            instances,
            skews,
            mix: Mix::draw(choices),
            max_retries: choices.one(subject, &[100, 3, 1]),
            fault_phase_ms: choices.one(subject, &[10 * MINUTE, 30 * MINUTE, 2 * MINUTE, 3 * HOUR]),
            after_retention: choices.chance(subject, 250),
            suppressions: if choices.chance(subject, 300) {
                1 + choices.below(subject, 2)
            } else {
                0
            },
            pauses: if choices.chance(subject, 200) { 1 } else { 0 },
            rate_limit: Buckets::default(),
            whole: Whole::default(),
            urgency: Urgency::default(),
            deploys: Deploys::default(),
            stages: Vec::new(),
            bystander: None,
            fallback: Fallback::draw(choices, profile),
        }
        .perhaps_campaign(choices)
        .perhaps_rate_limited(choices)
        .perhaps_whole(choices)
        .perhaps_urgent(choices)
    }

    /// Whether the run tests `max_per_recipient`, `per_day` and `pause_on_bounces`.
    pub fn has_sending_limits(&self) -> bool {
        !self.stages.is_empty()
    }

    /// Whether a rate limit for each domain or family may delay mails beyond a scenario's deadlines.
    pub fn has_slow_rate_limit(&self) -> bool {
        [Buckets::Domain, Buckets::Family, Buckets::Each].contains(&self.rate_limit)
    }

    /// The configuration of one Worker version in this run.
    pub fn version(&self, program: Program) -> &'static Config {
        let key = ConfigKey {
            profile: self.profile,
            rate_limit: self.rate_limit,
            urgency: self.urgency,
            program,
            has_fallback: self.fallback.is_set_in(program),
            routes: self.fallback.routes,
        };
        key.config()
    }
}

/// Draws SES for one run in 20, SMTP for three, and otherwise one of `PROFILES`.
fn draw_profile(choices: &Choices) -> Profile {
    let otherwise = choices.one(Subject::Setting, &PROFILES);
    let twentieth = choices.below(Subject::Routes, 20 * DRAW_SCALE) / DRAW_SCALE;
    match twentieth {
        0..16 => otherwise,
        16 => Profile::Ses,
        17.. => Profile::Smtp,
    }
}
