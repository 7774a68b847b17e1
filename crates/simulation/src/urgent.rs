//! Gives some simulated runs urgent families (mail types), and families whose mails share a batched provider call.
//!
//! It also simulates the work after an intake's response, which is when urgent mails are sent. A *fact* is a business
//! event that must lead to at most one mail; the oracle is the simulation's invariant checker.

use std::rc::Rc;

use sealpost::config::Config;
use sealpost::config::policy::FamilyVersion;
use sealpost::db::publish::{InlineSend, Reservation};
use sealpost::pipeline::after_intake::{are_all_left_to_queue, publish_and_send};

use super::choices::{Choices, Subject};
use super::ports::Worker;
use super::rate_limited::Buckets;
use super::setting::{Fact, Setting};
use super::sim::Sim;
use super::{callers, people};

/// The label under which this module draws its random choices.
pub const SUBJECT: Subject = Subject::Urgent;
/// How many of a thousand runs have such families.
const RUNS_PERMILLE: u32 = 250;
/// The numbers of their urgent facts, and of those that share a call.
const URGENT_FACTS: std::ops::Range<u32> = 600..603;
const SHARED_FACTS: std::ops::Range<u32> = 610..614;
/// The platform ends an invocation this long after its response, in ms.
const AFTER_THE_RESPONSE_MS: i64 = 30_000;
/// About how long sending one mail takes, including its database writes, in ms.
const SENDING_MS: u32 = 200;
/// A family that is urgent in every run with urgent mail.
///
/// A Worker reserves part of its rate limit only if it has an urgent family. This one keeps that reserve in place after
/// a rollback to the version that lacks `invitation`.
const ALWAYS_URGENT: &str = "pledge_receipt";

/// Which families are urgent, and which are sent in batched calls without being bulk mail.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Urgency {
    #[default]
    None,
    Invitations,
    /// Covers urgent mails with attachments and with several recipients.
    NoticesAndReports,
    /// Urgent mails share calls, too.
    SharedNotices,
}

const URGENCIES: [Urgency; 3] = [Urgency::Invitations, Urgency::NoticesAndReports, Urgency::SharedNotices];

impl Urgency {
    pub const fn urgent(self) -> &'static [&'static str] {
        match self {
            Self::None => &[],
            Self::Invitations => &["invitation", ALWAYS_URGENT],
            Self::NoticesAndReports => &["notice", "report", ALWAYS_URGENT],
            Self::SharedNotices => &["notice", ALWAYS_URGENT],
        }
    }

    /// The families that get `batch`. The first of them is never urgent.
    pub const fn shared(self) -> &'static [&'static str] {
        match self {
            Self::None => &[],
            Self::Invitations => &["notice", "report"],
            Self::NoticesAndReports => &["invitation"],
            Self::SharedNotices => &["invitation", "notice"],
        }
    }

    /// Applies `urgent` and `batch` to the families, as `families.toml` would.
    pub fn kinds(self, mut kinds: Vec<FamilyVersion>) -> Vec<FamilyVersion> {
        for FamilyVersion { family, .. } in &mut kinds {
            family.batch |= self.shared().contains(&family.name);
            if self.urgent().contains(&family.name) {
                // 0 is the highest priority.
                (family.urgent, family.priority) = (true, 0);
            }
        }
        kinds
    }
}

/// Builds one fact for each number, without a send window and with complete data.
pub fn facts(numbers: std::ops::Range<u32>, family: &'static str) -> Vec<Fact> {
    numbers.map(|number| Fact::new(number, family)).collect()
}

impl Setting {
    /// Randomly adds urgent and batching families, usually with a rate limit that reserves a share for urgent mails.
    pub fn perhaps_urgent(mut self, choices: &Choices) -> Self {
        // Runs with a large backlog (`crowd`) are left as they are.
        if !choices.chance(SUBJECT, RUNS_PERMILLE) || self.crowd > 0 {
            return self;
        }
        self.urgency = choices.one(SUBJECT, &URGENCIES);
        self.rate_limit = choices.one(SUBJECT, &[self.rate_limit, Buckets::Defaults, Buckets::Tight]);
        self.facts.extend(facts(URGENT_FACTS, self.urgency.urgent()[0]));
        self.facts.extend(facts(SHARED_FACTS, self.urgency.shared()[0]));
        self
    }
}

/// Submits the batching mails and the urgent mails in one request each, and then tries to stop one mail of the batch.
pub fn start(sim: &Rc<Sim>) {
    let urgency = sim.setting.urgency;
    if urgency == Urgency::None {
        return;
    }
    let shared = facts(SHARED_FACTS, urgency.shared()[0]);
    let target = shared[sim.choices.below(SUBJECT, SHARED_FACTS.len() as u32) as usize].clone();
    let (world, stop) = (Rc::clone(sim), sim.choices.one(SUBJECT, &STOPS));
    let stop_after_ms = i64::from(sim.choices.below(SUBJECT, 20_000));
    sim.kernel.spawn(async move {
        callers::submit(&world, shared);
        world.kernel.sleep(i64::from(world.choices.below(SUBJECT, 2_000))).await;
        callers::submit(&world, facts(URGENT_FACTS, urgency.urgent()[0]));
        world.kernel.sleep(stop_after_ms).await;
        stop.apply_to(&world, &target).await;
    });
}

/// How somebody stops a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    Cancel,
    Suppress,
    Unsubscribe,
}

pub const STOPS: [Stop; 3] = [Stop::Cancel, Stop::Suppress, Stop::Unsubscribe];

impl Stop {
    pub async fn apply_to(self, sim: &Rc<Sim>, fact: &Fact) {
        let Some(row) = sim.oracle.row_of(&fact.name) else {
            return;
        };
        match self {
            Self::Cancel => people::cancel(sim, &row).await,
            Self::Suppress => sim.suppress(&fact.to),
            Self::Unsubscribe => people::unsubscribe_recipient(sim, &row).await,
        }
    }
}

/// Publishes and sends mails after the response. Returns whether all were left to the queue.
///
/// An invocation that sends may crash, and is killed at Cloudflare's time limit.
pub async fn after_the_response(worker: &Worker, config: &Config, mails: &[Reservation]) -> bool {
    let sim = &worker.sim;
    // An inline send is made by this invocation itself, without waiting for the queue.
    let sends = mails.iter().any(|mail| mail.inline_send != InlineSend::None);
    // Dropped when this function ends, so that the timer below can detect that.
    let alive = Rc::new(());
    if sends {
        let crashes = sim
            .active_faults()
            .is_some_and(|mix| sim.choices.chance(SUBJECT, mix.crash_permille));
        let (lifetime_ms, event) = if crashes {
            (
                i64::from(sim.choices.below(SUBJECT, SENDING_MS)),
                "at once: died after the answer",
            )
        } else {
            (AFTER_THE_RESPONSE_MS, "at once: ended by the platform")
        };
        let (world, task, alive) = (Rc::clone(sim), sim.kernel.current(), Rc::downgrade(&alive));
        sim.kernel.spawn(async move {
            world.kernel.sleep(lifetime_ms).await;
            if alive.strong_count() > 0 {
                world.oracle.report().event(event);
                world.kernel.kill(task);
            }
        });
    }
    publish_and_send(worker, &worker.broker(), config, mails).await;
    are_all_left_to_queue(mails)
}
