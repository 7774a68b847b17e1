//! Turns some simulated runs into a campaign, to exercise batched provider calls. All of the run's *facts* (the
//! business events for which apps request mails) get a mail type that is sent in batches, and are submitted together.

use std::rc::Rc;

use super::choices::{Choices, RandomStream};
use super::plan::{BATCH_FAMILY, Fact, RunPlan};
use super::sim::Sim;

/// How many of a thousand runs are a campaign.
const CAMPAIGNS_PERMILLE: u32 = 200;

impl RunPlan {
    /// Randomly replaces the run's facts with as many campaign mails.
    pub fn perhaps_campaign(mut self, choices: &Choices) -> Self {
        if choices.chance(RandomStream::RunPlan, CAMPAIGNS_PERMILLE) {
            let count = u32::try_from(self.facts.len()).expect("few");
            self.facts = (0..count).map(|number| Fact::new(number, BATCH_FAMILY)).collect();
        }
        self
    }
}

/// In a campaign run, submits all facts in one request, in addition to the callers' individual requests.
pub fn start(sim: &Rc<Sim>) {
    let facts = &sim.plan.facts;
    if facts.len() > 1 && facts.iter().all(|fact| fact.family == BATCH_FAMILY) {
        super::callers::submit(sim, facts.clone());
    }
}
