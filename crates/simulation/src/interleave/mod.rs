//! Interleavings: two invocations that touch the same row, stepped one await at a time, in every order there is up to
//! a bound on how often the one gives way to the other. The search keeps no state: each order is a fresh run that
//! follows a list of decisions and then always goes on with whom it has.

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
use super::runner::side_by_side;
use super::script::{Injection, Io, Step};
use super::setting::{Fact, Profile, Program};
use super::sim::Sim;
use super::stage::{LOST_RESPONSE, REFUSED, Stage, UNAVAILABLE};
use super::store::Store;

/// How often one may give way to another, where only the order of effects is looked at: with two consumers of one row
/// that is nearly every order.
const SWITCHES_MAX: usize = 4;
/// The same where each response's way back is a step of its own, and the machine may stand still at each switch.
const SWITCHES_FINE_MAX: usize = 2;
/// How often the machine stands still in one run.
const STANDSTILLS_MAX: usize = 1;
/// Past the end of every claim and reservation that was made before, in ms.
const STANDSTILL_MARGIN_MS: i64 = 2_000;
/// Steps of one run at the most; more means that somebody runs in circles.
const STEPS_MAX: usize = 300;
/// Violations that are printed for one pair.
const SHOWN_MAX: usize = 3;

/// Two invocations.
pub struct Pair {
    pub name: &'static str,
    pub profile: Profile,
    pub facts: fn() -> Vec<Fact>,
    pub prepare: fn(&Stage),
    /// Starts both.
    pub go: fn(&Stage),
    /// Whether what the provider answers makes a difference.
    pub calls: bool,
    /// As many orders of effects there are at the least, so that nobody runs alone unnoticed.
    pub at_least: usize,
}

/// How finely a run is cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grain {
    /// One step for each effect.
    Effects,
    /// Two steps for each effect, and the machine may stand still when the one gives way to the other.
    Responses,
}

/// One order of a pair's steps.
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
    (pair.go)(&stage);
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
    let (inside, world, all) = (Rc::clone(&decider), Rc::clone(&sim), participants.clone());
    let standstill = standstill_ms(&sim);
    sim.kernel.schedule_by(Some(Box::new(move |tasks| {
        let mut waiting: Vec<TaskId> = tasks.iter().copied().filter(|task| all.contains(task)).collect();
        waiting.sort_unstable();
        if waiting.is_empty() {
            return 0;
        }
        let (task, stands_still) = inside.borrow_mut().decide(&waiting);
        if stands_still {
            world.note(|| format!("everything stands still for {} s", standstill / 1_000));
            world.kernel.stand_still(standstill);
        }
        tasks.iter().position(|other| *other == task).unwrap_or(0)
    })));
    for _ in 0..STEPS_MAX {
        if sim.kernel.mortals().iter().all(|task| !participants.contains(task)) {
            break;
        }
        sim.kernel.step();
    }
    let (outcome, _, _) = stage.end();
    (decider.take(), outcome.violations, outcome.trace)
}

/// The pair's tasks, each at its first await.
fn participants(sim: &Rc<Sim>) -> Vec<TaskId> {
    // Two that are there already, or a caller or a queue that is about to start them.
    for _ in 0..STEPS_MAX {
        if sim.kernel.mortals().len() >= 2 {
            break;
        }
        sim.kernel.step();
    }
    let tasks = sim.kernel.mortals();
    assert_eq!(tasks.len(), 2, "a pair is two");
    tasks
}

fn standstill_ms(sim: &Sim) -> i64 {
    let timing = &sim.config(Program::First).timing;
    ms(timing.lease) + ms(timing.skew) + STANDSTILL_MARGIN_MS
}

/// What the provider does to the pair's first call.
const RESPONSES: [(&str, Option<Injection>); 4] = [
    ("accepted", None),
    ("accepted, answer lost", Some(LOST_RESPONSE)),
    ("503", Some(UNAVAILABLE)),
    ("422", Some(REFUSED)),
];

/// How many of them are tried where the machine may stand still.
const RESPONDS_FINE: usize = 2;

/// A run that broke a promise.
struct Broken {
    grain: Grain,
    response: usize,
    prefix: Vec<usize>,
    violation: Violation,
}

impl Broken {
    fn told(&self, pair: &str) -> String {
        let grain = match self.grain {
            Grain::Effects => "effects",
            Grain::Responses => "answers",
        };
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

/// What came of all orders of a pair.
#[derive(Default)]
struct Totals {
    effects: usize,
    responses: usize,
    broken: Vec<Broken>,
}

/// All orders of a pair; the first violation alone where that is enough.
fn interleave(pair: &Pair, store: &Rc<Store>, planted: &'static Planted, until_broken: bool) -> Totals {
    let mut totals = Totals::default();
    for grain in [Grain::Effects, Grain::Responses] {
        let variants = match grain {
            _ if !pair.calls => 1,
            Grain::Effects => RESPONSES.len(),
            Grain::Responses => RESPONDS_FINE,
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
                    totals.broken.push(Broken {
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

/// One order again, with its trace: `effects` or `answers`, the number of the provider's response, and the decisions with
/// commas between them.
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

/// All pairs, or those whose name contains a text; the exit code.
#[allow(
    clippy::disallowed_methods,
    reason = "how fast it was is said aside, and decides nothing"
)]
pub fn main(only: Option<&str>) -> i32 {
    let began = Instant::now();
    let (mut runs, mut violations, mut faults) = (0, 0, 0);
    println!(
        "orders of effects with up to {SWITCHES_MAX} switches; of answers with up to {SWITCHES_FINE_MAX} switches and {STANDSTILLS_MAX} standstill"
    );
    let wanted = |pair: &&Pair| only.is_none_or(|text| pair.name.contains(text));
    let pairs: Vec<&Pair> = pairs::ALL.iter().filter(wanted).collect();
    let counters = side_by_side(
        pairs.len(),
        || Rc::new(Store::open(&[], &[])),
        |store, at| interleave(pairs[at], store, &NOTHING, false),
    );
    for (pair, totals) in pairs.into_iter().zip(counters) {
        println!(
            "{:<56} {:>5} orders of effects, {:>5} of answers, {} violations",
            pair.name,
            totals.effects,
            totals.responses,
            totals.broken.len()
        );
        for broken in totals.broken.iter().take(SHOWN_MAX) {
            println!("  {:?}: {}", broken.violation.invariant, broken.violation.what);
            println!("  {}", broken.told(pair.name));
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
