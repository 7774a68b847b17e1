//! A scenario at the end of some simulated runs: recovery from a pause.
//!
//! A wrong API key makes the Worker pause sending, so some new mails (*facts*) wait. The key is fixed, and an operator
//! lifts the pause. The next probes, the calls that test whether the pause can end, may still fail. The oracle, the
//! invariant checker, then verifies `PromptAfterPause`: every mail that met no fault itself is sent within seconds of
//! the lift, without the cron job, whose next run may be a minute away. A failed probe is a new outage, after which the
//! backlog may wait for that run.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;

use sealpost_provider_model::fault::{Fault, FaultKind};

use super::choices::RandomStream;
use super::faults::provider_name;
use super::invariant::Invariant;
use super::plan::{Fact, WorkerVersion};
use super::ports::ms;
use super::rate_limited::RateLimitPreset;
use super::run::run_until;
use super::schedule::{TICK_MS, start_tick};
use super::sim::Sim;
use super::{callers, pausing};

/// How many runs in 1,000 have this scenario.
const RECOVERY_PERMILLE: u32 = 400;
/// The numbers of the scenario's mails, unused elsewhere. There are more mails than faults, so one is always
/// unaffected.
const FACTS: std::ops::Range<u32> = 900..904;
/// How long the key is wrong, in ms. The two values cover mails with and without a message left in the queue.
const WRONG_KEY_MS: [i64; 2] = [90_000, 15_000];

/// The time allowed from the lift, or from the tick after a fault, until the last mail is sent, in ms.
const SOON_MS: i64 = 20_000;
/// The longest time until a crashed consumer's batch is redelivered, in ms. The batch's other mails must wait for that.
const REDELIVERY_MS: i64 = 70_000;

/// A way in which a probe fails.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ProbeFailure {
    Provider(FaultKind),
    /// The Worker crashes after recording the attempt.
    Crash,
}

/// Failures that leave open whether the key works.
const INCONCLUSIVE_FAILURES: [ProbeFailure; 6] = [
    ProbeFailure::Provider(FaultKind::ServiceUnavailable),
    ProbeFailure::Provider(FaultKind::RateLimit),
    ProbeFailure::Provider(FaultKind::Stall),
    ProbeFailure::Provider(FaultKind::RefuseConnection),
    ProbeFailure::Provider(FaultKind::AcceptThenDrop),
    ProbeFailure::Crash,
];

/// The state of the scenario: the faults that it injects, and the deadline for its mails.
#[derive(Default)]
pub struct Recovery {
    /// Set while any scenario measures latency. It disables slow round trips, which would be a further fault.
    pub without_slow_round_trips: Cell<bool>,
    key_is_wrong: Cell<bool>,
    /// The failures for the next calls, in order.
    planned_failures: RefCell<VecDeque<ProbeFailure>>,
    /// The bodies of the calls that got one of these failures.
    failed_bodies: RefCell<Vec<String>>,
    /// When all other mails must be sent.
    deadline: Cell<i64>,
}

impl Recovery {
    /// Whether the Worker that is about to send this body must crash.
    pub fn kills(&self, sim: &Sim, body: &str) -> bool {
        let crashes = self.planned_failures.borrow().front() == Some(&ProbeFailure::Crash);
        crashes && self.take_failure(sim, body).is_some()
    }

    /// Returns the fault for the call with this body, if any, and its name.
    pub fn fault_of(&self, sim: &Sim, body: &str) -> Option<(Fault, &'static str)> {
        let kind = if self.key_is_wrong.get() {
            FaultKind::InvalidKey
        } else if let ProbeFailure::Provider(kind) = self.take_failure(sim, body)? {
            kind
        } else {
            unreachable!("a worker that dies makes no call")
        };
        Some((Fault::once(kind), provider_name(kind)))
    }

    /// Takes the next planned failure, and extends the deadline by the time that it costs.
    fn take_failure(&self, sim: &Sim, body: &str) -> Option<ProbeFailure> {
        let failure = self.planned_failures.borrow_mut().pop_front()?;
        let timeout = sim.config(WorkerVersion::Last).timing.provider_timeout;
        let (cost_ms, event) = match failure {
            ProbeFailure::Crash => (REDELIVERY_MS, "recovery: a prober died"),
            ProbeFailure::Provider(FaultKind::Refuse) => (0, "recovery: a probe was refused"),
            ProbeFailure::Provider(kind) => {
                let cost_ms = if kind == FaultKind::Stall { ms(timeout) } else { 0 };
                (cost_ms, "recovery: a probe had no result")
            }
        };
        sim.oracle.report().count_situation(event);
        self.failed_bodies.borrow_mut().push(body.to_owned());
        // Each further failure may double the time, where a probe can cost a mail.
        let ticks = if failure == ProbeFailure::Provider(FaultKind::Refuse) {
            0
        } else {
            self.failed_bodies.borrow().len() as i64
        };
        self.deadline
            .set(self.deadline.get().max(sim.now() + cost_ms + ticks * TICK_MS + SOON_MS));
        Some(failure)
    }
}

/// Runs the scenario in some runs, but never where extra rate limits or other delays would spoil the measurement.
/// Returns whether it ran.
pub fn play(sim: &Rc<Sim>) -> bool {
    let stream = RandomStream::RateLimits;
    if !sim.choices.chance(stream, RECOVERY_PERMILLE)
        || sim.plan.rate_limit != RateLimitPreset::default()
        || has_other_delays(sim)
    {
        return false;
    }
    let scene = &sim.recovery;
    sim.note(|| "the key is wrong".to_owned());
    scene.without_slow_round_trips.set(true);
    scene.key_is_wrong.set(true);
    let facts = new_mails(sim);
    run_until(sim, sim.now() + sim.choices.one(stream, &WRONG_KEY_MS));

    sim.note(|| "the key is mended".to_owned());
    scene.key_is_wrong.set(false);
    for _ in 0..sim.choices.below(stream, 3) {
        scene
            .planned_failures
            .borrow_mut()
            .push_back(sim.choices.one(stream, &INCONCLUSIVE_FAILURES));
    }
    // A refusal of the mail itself proves that the key works and ends the pause, so it must come last.
    if sim.choices.chance(stream, 200) {
        scene
            .planned_failures
            .borrow_mut()
            .push_back(ProbeFailure::Provider(FaultKind::Refuse));
    }
    let operator = Rc::clone(sim);
    sim.kernel.spawn(async move { pausing::lift(&operator, "*").await });
    scene.deadline.set(sim.now() + SOON_MS);
    // Each fault moves the deadline.
    let (mut end, mut tick_at) = (0, sim.now() + TICK_MS);
    while end < scene.deadline.get() {
        end = scene.deadline.get().min(tick_at);
        run_until(sim, end);
        if end == tick_at {
            start_tick(sim);
            tick_at += TICK_MS;
        }
    }

    let failed_bodies = scene.failed_bodies.take();
    for fact in facts
        .iter()
        .filter(|fact| !failed_bodies.iter().any(|body| body.contains(&fact.to)))
    {
        sim.oracle
            .check_sent(&fact.name, Invariant::PromptAfterPause, "after the last fault");
    }
    scene.planned_failures.take();
    scene.without_slow_round_trips.set(false);
    true
}

/// Whether latency cannot be measured: a version uses another provider account, a pause is active, just over or
/// may still be written, or `NothingLost` is already violated.
pub fn has_other_delays(sim: &Sim) -> bool {
    let pauses = sim.store.pauses();
    sim.plan.versions.contains(&WorkerVersion::OtherAccount)
        || pauses.values().any(|pause| pause.until + SOON_MS > sim.now())
        || sim.late_pause_at.get() >= sim.now()
        || sim.oracle.has_broken(Invariant::NothingLost)
}

fn new_mails(sim: &Rc<Sim>) -> Vec<Fact> {
    let facts: Vec<Fact> = FACTS.map(|number| Fact::new(number, "notice")).collect();
    callers::submit_new(sim, &facts);
    facts
}
