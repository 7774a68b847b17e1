//! Runs in which other settings are deployed while callers repeat their requests, by every way in. All other faults go on.
//!
//! Each mail is a fact of the oracle, which sees a second mail (I2), an id in the wrong place (I2) and a new secret (I5).

mod requests;
mod responses;
mod settings;

use std::rc::Rc;

pub use requests::{WAYS, has_two_reply_addresses};
pub use responses::{Seen, end};
pub use settings::{CHANGED_FAMILIES, CHANGES, Deployment};

use super::choices::{Choices, Subject};
use super::setting::{PLAIN_FAMILY, Program, Setting, fact_of};
use super::sim::Sim;
use super::urgent::Urgency;
use requests::Request;

const ABOUT: Subject = Subject::Deploys;
/// How many of twenty runs deploy, of those that have no other theme.
const RUNS_OF_TWENTY: u32 = 8;
/// How many of a thousand requests are made under one deployment.
const ASKED_PERMILLE: u32 = 700;
/// All deployments come within this time, in ms.
const WITHIN_MS: i64 = 480_000;
/// What may be deployed: another provider, or another sender with the other key secret first.
const PROGRAMS: [Program; 3] = [Program::First, Program::OtherProvider, Program::Changed];

/// The deployments of a run and the requests that meet them; none in most runs.
#[derive(Clone, Debug, Default)]
pub struct Deploys {
    /// The first is there when the run begins, and the last stays.
    deployments: Vec<Deployment>,
    /// The time between two of them, in ms.
    every_ms: i64,
    requests: Vec<Request>,
}

impl Setting {
    /// Perhaps these requests take the place of all facts but one. Drawn from a tape of its own.
    pub fn perhaps_deploying(mut self, choices: &Choices, has_apps: bool) -> Self {
        let has_theme = has_apps || self.whole.is_on || self.urgency != Urgency::None || self.crowd > 0;
        if choices.below(ABOUT, 20) < 20 - RUNS_OF_TWENTY || has_theme {
            return self;
        }
        self.facts = vec![fact_of(0, PLAIN_FAMILY, (None, None), true)];
        self.programs = PROGRAMS.to_vec();
        let deployments = Deployment::draw_all(choices);
        self.deploys = Deploys {
            every_ms: self.active_ms.min(WITHIN_MS) / deployments.len() as i64,
            deployments,
            requests: requests::draw(choices, self.start_ms),
        };
        self
    }

    /// What an invocation that begins now runs with, to its end.
    pub fn deployed_at(&self, now: i64) -> Option<&Deployment> {
        let all = &self.deploys.deployments;
        let last = all.last()?;
        let number = (now - self.start_ms) / self.deploys.every_ms;
        Some(all.get(number as usize).unwrap_or(last))
    }
}

impl Deploys {
    pub fn any(&self, is: impl Fn(&Deployment) -> bool) -> bool {
        self.deployments.iter().any(is)
    }
}

/// Starts the deployments, and under each the callers.
pub fn start(sim: &Rc<Sim>) {
    let deploys = &sim.setting.deploys;
    for mail in deploys.requests.iter().flat_map(|request| &request.mails) {
        sim.oracle.fact(&mail.name, mail.truth(sim.config(Program::First)));
    }
    for number in 0..deploys.deployments.len() {
        let (world, from) = (Rc::clone(sim), number as i64 * deploys.every_ms);
        sim.kernel.spawn(0, async move {
            world.kernel.sleep(from).await;
            deploy(&world, number);
        });
        for request in 0..deploys.requests.len() {
            if !sim.choices.chance(ABOUT, ASKED_PERMILLE) {
                continue;
            }
            let at = from + i64::from(sim.choices.below(ABOUT, deploys.every_ms as u32));
            let world = Rc::clone(sim);
            sim.kernel.spawn(0, async move {
                world.kernel.sleep(at).await;
                responses::call(&world, &world.setting.deploys.requests[request]).await;
            });
        }
    }
}

fn deploy(sim: &Sim, number: usize) {
    let all = &sim.setting.deploys.deployments;
    sim.note(|| format!("deployed: {}", all[number]));
    for change in all[number].changes_from(&all[number.saturating_sub(1)]) {
        sim.counted(change);
    }
    for instance in sim.instances.borrow_mut().iter_mut() {
        instance.program = all[number].program;
    }
}
