//! Simulated runs that deploy changed settings while apps repeat their requests, through every endpoint that accepts
//! mail. The run's other faults apply as well.
//!
//! Each mail is registered as a *fact* with the oracle, the invariant checker. It detects a second mail or a wrong id
//! in a response, and a changed secret link.

mod requests;
mod responses;
mod settings;

use std::rc::Rc;

pub use requests::{WAYS, has_two_reply_addresses};
pub use responses::{EarlierResponses, end};
pub use settings::{CHANGED_FAMILIES, CHANGES, Deployment};

use super::choices::{Choices, RandomStream};
use super::plan::{Fact, PLAIN_FAMILY, RunPlan, WorkerVersion};
use super::sim::Sim;
use super::urgent::Urgency;
use requests::Request;

const STREAM: RandomStream = RandomStream::Deploys;
/// How many runs in 20 have deployments, among those that test no other special feature.
const RUNS_OF_TWENTY: u32 = 8;
/// The probability in 1,000 that a given request is sent under a given deployment.
const REQUEST_PERMILLE: u32 = 700;
/// All deployments come within this time, in ms.
const WITHIN_MS: i64 = 480_000;
/// The Worker versions to deploy: the original, one with another provider, and one with another sender and a second
/// entry in `KEY_SECRETS`, the secrets with which deduplication keys are hashed.
const VERSIONS: [WorkerVersion; 3] = [
    WorkerVersion::First,
    WorkerVersion::OtherProvider,
    WorkerVersion::Changed,
];

/// A run's deployments, and the requests that are repeated across them. Empty in most runs.
#[derive(Clone, Debug, Default)]
pub struct Deploys {
    /// The first is active when the run begins, and the last stays active to its end.
    deployments: Vec<Deployment>,
    /// The time between two of them, in ms.
    every_ms: i64,
    requests: Vec<Request>,
}

impl RunPlan {
    /// Randomly adds deployments. Their requests and one plain mail then replace the run's facts.
    pub fn perhaps_deploying(mut self, choices: &Choices, has_apps: bool) -> Self {
        // The other special features: events for apps, full-featured messages, urgent mails and a large backlog.
        let has_other_feature =
            has_apps || self.full_messages.is_on || self.urgency != Urgency::None || self.held_backlog_size > 0;
        if choices.below(STREAM, 20) < 20 - RUNS_OF_TWENTY || has_other_feature {
            return self;
        }
        self.facts = vec![Fact::new(0, PLAIN_FAMILY)];
        self.versions = VERSIONS.to_vec();
        let deployments = Deployment::draw_all(choices);
        self.deploys = Deploys {
            every_ms: self.fault_phase_ms.min(WITHIN_MS) / deployments.len() as i64,
            deployments,
            requests: requests::draw(choices, self.start_ms),
        };
        self
    }

    /// The deployment that is active at `now`. An invocation keeps the one that it started with.
    pub fn deployed_at(&self, now: i64) -> Option<&Deployment> {
        let all = &self.deploys.deployments;
        let last = all.last()?;
        let number = (now - self.start_ms) / self.deploys.every_ms;
        Some(all.get(number as usize).unwrap_or(last))
    }
}

impl Deploys {
    pub fn is_on(&self) -> bool {
        self.any(|_| true)
    }

    pub fn any(&self, is: impl Fn(&Deployment) -> bool) -> bool {
        self.deployments.iter().any(is)
    }
}

/// Schedules the deployments, and the requests under each of them.
pub fn start(sim: &Rc<Sim>) {
    let deploys = &sim.plan.deploys;
    // Give the oracle each mail's expected recipients, times and files.
    for mail in deploys.requests.iter().flat_map(|request| &request.mails) {
        sim.oracle
            .record_fact(&mail.name, mail.expected_mail(sim.config(WorkerVersion::First)));
    }
    for number in 0..deploys.deployments.len() {
        let (world, from) = (Rc::clone(sim), number as i64 * deploys.every_ms);
        sim.kernel.spawn(async move {
            world.kernel.sleep(from).await;
            deploy(&world, number);
        });
        for request in 0..deploys.requests.len() {
            if !sim.choices.chance(STREAM, REQUEST_PERMILLE) {
                continue;
            }
            let at = from + i64::from(sim.choices.below(STREAM, deploys.every_ms as u32));
            sim.spawn_after(at, async move |world| {
                responses::call(&world, &world.plan.deploys.requests[request]).await;
            });
        }
    }
}

/// Switches all instances to this deployment's version, and counts its changes for the coverage report. The first
/// deployment is compared with itself, so it has none.
fn deploy(sim: &Sim, number: usize) {
    let all = &sim.plan.deploys.deployments;
    sim.note(|| format!("deployed: {}", all[number]));
    for change in all[number].changes_from(&all[number.saturating_sub(1)]) {
        sim.count_fault(change);
    }
    for instance in sim.instances.borrow_mut().iter_mut() {
        instance.version = all[number].version;
    }
}
