//! The simulation's `interleavings` command, which searches for races between two invocations that work on the same
//! mail.
//!
//! The two invocations (a pair) advance one `await` at a time, in every possible order up to a limit on context
//! switches. In each order, the oracle (the simulation's checker of invariants) must find no violation. The search
//! takes no snapshots: each order is a fresh run that replays a list of scheduling decisions, and after that list keeps
//! running the current invocation.

mod decider;
mod pairs;
mod self_check;

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Instant;

use decider::Decider;

use super::kernel::TaskId;
use super::oracle::Violation;
use super::planted::{NOTHING, Planted};
use super::ports::ms;
use super::runner::parallel_map;
use super::script::{Injection, Io, Step};
use super::setting::{Fact, Profile, Program};
use super::sim::Sim;
use super::stage::{LOST_RESPONSE, REFUSED, Stage, UNAVAILABLE};
use super::store::Store;

/// The most context switches in a run with `Grain::Effects`. For two consumers of one mail, this covers nearly every
/// order.
const SWITCHES_MAX: usize = 4;
/// The most context switches in a run with `Grain::Responses`, which has more steps to order.
const SWITCHES_FINE_MAX: usize = 2;
/// The most standstills in one run. In a standstill, the clock jumps ahead while no invocation makes progress.
const STANDSTILLS_MAX: usize = 1;
/// Added to a standstill, so that it outlasts every lease that an invocation holds on a mail.
const STANDSTILL_MARGIN_MS: i64 = 2_000;
/// The most steps of one run. More would mean an endless loop.
const STEPS_MAX: usize = 300;
/// The most violations that are printed for one pair.
const SHOWN_MAX: usize = 3;

/// A scenario in which two invocations race.
pub struct Pair {
    pub name: &'static str,
    /// The preset of settings and provider that the Worker runs with.
    pub profile: Profile,
    /// The business events of the scenario, each of which should cause one mail.
    pub facts: fn() -> Vec<Fact>,
    /// Brings the mails into the state in which the race begins.
    pub prepare: fn(&Stage),
    /// Starts both invocations.
    pub start: fn(&Stage),
    /// Whether the provider's response matters. If so, the search is repeated with the other `RESPONSES`.
    pub varies_response: bool,
    /// The minimum number of orders with `Grain::Effects`. Fewer would suggest that the invocations do not overlap.
    pub at_least: usize,
}

/// How finely a run is divided into steps. The command line and the output call the two `effects` and `answers`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grain {
    /// Each IO operation is one step.
    Effects,
    /// Each IO operation is two steps: it takes effect, and its response arrives. A standstill may accompany a context
    /// switch.
    Responses,
}

/// Runs a pair in the order that begins with the decisions in `prefix`. Returns the decisions made, the violations and
/// the trace.
///
/// `response` is the fault of the first provider call, if any. `planted` is a deliberate bug, or `NOTHING`.
fn run(
    pair: &Pair,
    store: &Rc<Store>,
    planted: &'static Planted,
    (grain, response, prefix): (Grain, Option<Injection>, Vec<usize>),
    trace: bool,
) -> (Decider, Vec<Violation>, Vec<String>) {
    let stage = Stage::new(pair.profile, (pair.facts)(), store, planted, trace);
    (pair.prepare)(&stage);
    let sim = Rc::clone(&stage.sim);
    sim.script.coarse.set(grain == Grain::Effects);
    stage.begin(
        response
            .map(|response| (Step::NthOf(Io::Provider, 0), response))
            .into_iter()
            .collect(),
    );
    (pair.start)(&stage);
    let decider = Rc::new(RefCell::new(Decider {
        prefix,
        switches_left: if grain == Grain::Effects {
            SWITCHES_MAX
        } else {
            SWITCHES_FINE_MAX
        },
        standstills_left: if grain == Grain::Effects { 0 } else { STANDSTILLS_MAX },
        ..Decider::default()
    }));
    let participants = participants(&sim);
    let (shared_decider, world, pair_tasks) = (Rc::clone(&decider), Rc::clone(&sim), participants.clone());
    let standstill = standstill_ms(&sim);
    // The kernel is the simulation's executor. It calls this closure with the suspended tasks, and resumes the one
    // whose index is returned.
    sim.kernel.schedule_by(Some(Box::new(move |tasks| {
        let mut waiting: Vec<TaskId> = tasks.iter().copied().filter(|task| pair_tasks.contains(task)).collect();
        waiting.sort_unstable();
        if waiting.is_empty() {
            return 0;
        }
        let (task, stands_still) = shared_decider.borrow_mut().decide(&waiting);
        if stands_still {
            world.note(|| format!("everything stands still for {} s", standstill / 1_000));
            world.kernel.stand_still(standstill);
        }
        tasks.iter().position(|other| *other == task).unwrap_or(0)
    })));
    for _ in 0..STEPS_MAX {
        if sim
            .kernel
            .worker_tasks()
            .iter()
            .all(|task| !participants.contains(task))
        {
            break;
        }
        sim.kernel.step();
    }
    let (outcome, _, _) = stage.end();
    (decider.take(), outcome.violations, outcome.trace)
}

/// Returns the pair's two tasks, each suspended at its first `await`.
fn participants(sim: &Rc<Sim>) -> Vec<TaskId> {
    // A simulated caller or queue may need some steps to start the invocations.
    for _ in 0..STEPS_MAX {
        if sim.kernel.worker_tasks().len() >= 2 {
            break;
        }
        sim.kernel.step();
    }
    let tasks = sim.kernel.worker_tasks();
    assert_eq!(tasks.len(), 2, "a pair is two");
    tasks
}

fn standstill_ms(sim: &Sim) -> i64 {
    let timing = &sim.config(Program::First).timing;
    ms(timing.lease) + ms(timing.skew) + STANDSTILL_MARGIN_MS
}

/// The outcomes that are tried for the pair's first provider call.
const RESPONSES: [(&str, Option<Injection>); 4] = [
    ("accepted", None),
    ("accepted, answer lost", Some(LOST_RESPONSE)),
    ("503", Some(UNAVAILABLE)),
    ("422", Some(REFUSED)),
];

/// How many of `RESPONSES` are tried with `Grain::Responses`.
const FINE_RESPONSE_COUNT: usize = 2;

/// A run that broke an invariant, with everything needed to repeat it.
struct FailedRun {
    grain: Grain,
    /// An index into `RESPONSES`.
    response: usize,
    /// The scheduling decisions that lead to the violation.
    prefix: Vec<usize>,
    violation: Violation,
}

impl FailedRun {
    fn describe(&self, pair: &str) -> String {
        let grain = match self.grain {
            Grain::Effects => "effects",
            Grain::Responses => "answers",
        };
        // Trailing zeros are omitted, because 0 is the default decision.
        let last = self
            .prefix
            .iter()
            .rposition(|chosen| *chosen > 0)
            .map_or(0, |at| at + 1);
        let decisions: Vec<String> = self.prefix[..last].iter().map(usize::to_string).collect();
        format!(
            "{}; again: interleavings {pair:?} {grain} {} {},",
            RESPONSES[self.response].0,
            self.response,
            decisions.join(",")
        )
    }
}

/// The results of a pair: the number of runs at each grain, and the runs that failed.
#[derive(Default)]
struct Totals {
    effects: usize,
    responses: usize,
    broken: Vec<FailedRun>,
}

/// Runs a pair in all orders. With `until_broken`, stops at the first violation.
fn interleave(pair: &Pair, store: &Rc<Store>, planted: &'static Planted, until_broken: bool) -> Totals {
    let mut totals = Totals::default();
    for grain in [Grain::Effects, Grain::Responses] {
        let variants = match grain {
            _ if !pair.varies_response => 1,
            Grain::Effects => RESPONSES.len(),
            Grain::Responses => FINE_RESPONSE_COUNT,
        };
        for (number, (_, response)) in RESPONSES.iter().enumerate().take(variants) {
            let mut prefix = Some(Vec::new());
            while let Some(decisions) = prefix {
                let (decider, violations, _) = run(pair, store, planted, (grain, *response, decisions), false);
                match grain {
                    Grain::Effects => totals.effects += 1,
                    Grain::Responses => totals.responses += 1,
                }
                if let Some(violation) = violations.into_iter().next() {
                    let prefix = decider.taken.iter().map(|(chosen, _)| *chosen).collect();
                    totals.broken.push(FailedRun {
                        grain,
                        response: number,
                        prefix,
                        violation,
                    });
                    if until_broken {
                        return totals;
                    }
                }
                prefix = decider.next();
            }
        }
    }
    totals
}

/// Repeats one order, prints its trace and returns the exit code. `grain` is `effects` or `answers`, `response` is an
/// index into `RESPONSES`, and `decisions` is a comma-separated list.
pub fn repeat(name: &str, grain: &str, response: &str, decisions: &str) -> i32 {
    let store = Rc::new(Store::open(&[], &[]));
    let Some(pair) = pairs::ALL.iter().find(|pair| pair.name == name) else {
        return crate::exhaustive::unknown("pair", name, pairs::ALL.iter().map(|pair| pair.name));
    };
    let grain = if grain == "effects" {
        Grain::Effects
    } else {
        Grain::Responses
    };
    let Some((_, response)) = response
        .parse()
        .ok()
        .and_then(|number: usize| RESPONSES.get(number))
        .copied()
    else {
        return crate::exhaustive::unknown("answer", response, 0..RESPONSES.len());
    };
    let decisions = decisions.split(',').filter_map(|one| one.parse().ok()).collect();
    let (_, violations, trace) = run(pair, &store, &NOTHING, (grain, response, decisions), true);
    for line in trace {
        println!("{line}");
    }
    for violation in &violations {
        println!("{:?}: {}", violation.invariant, violation.what);
    }
    i32::from(!violations.is_empty())
}

/// Runs all pairs, or those whose name contains `only`, and returns the exit code.
#[allow(
    clippy::disallowed_methods,
    reason = "how fast it was is said aside, and decides nothing"
)]
pub fn main(only: Option<&str>) -> i32 {
    let began = Instant::now();
    // `faults` counts defects of the search itself: too few orders, or a deliberate bug that it missed.
    let (mut runs, mut violations, mut faults) = (0, 0, 0);
    println!(
        "orders of effects with up to {SWITCHES_MAX} switches; of answers with up to {SWITCHES_FINE_MAX} switches and {STANDSTILLS_MAX} standstill"
    );
    let wanted = |pair: &&Pair| only.is_none_or(|text| pair.name.contains(text));
    let pairs: Vec<&Pair> = pairs::ALL.iter().filter(wanted).collect();
    let results = parallel_map(
        pairs.len(),
        // Each thread gets a database. The empty lists mean that no bug is planted in its schema or SQL.
        || Rc::new(Store::open(&[], &[])),
        |store, at| interleave(pairs[at], store, &NOTHING, false),
    );
    for (pair, totals) in pairs.into_iter().zip(results) {
        println!(
            "{:<56} {:>5} orders of effects, {:>5} of answers, {} violations",
            pair.name,
            totals.effects,
            totals.responses,
            totals.broken.len()
        );
        for broken in totals.broken.iter().take(SHOWN_MAX) {
            println!("  {:?}: {}", broken.violation.invariant, broken.violation.what);
            println!("  {}", broken.describe(pair.name));
        }
        if totals.effects < pair.at_least {
            println!(
                "  the harness: at least {} orders of effects are documented",
                pair.at_least
            );
            faults += 1;
        }
        runs += totals.effects + totals.responses;
        violations += totals.broken.len();
    }
    eprintln!(
        "{:?}, {:.0} runs a second",
        began.elapsed(),
        runs as f64 / began.elapsed().as_secs_f64()
    );
    faults += self_check::main(only.unwrap_or_default());
    println!("interleavings: {runs} runs, {violations} violations, {faults} faults of the harness");
    i32::from(violations + faults > 0)
}
