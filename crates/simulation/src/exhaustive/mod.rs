//! The simulation's `exhaustive` command, which injects every fault at every step of some short scenarios.
//!
//! A scenario is called a path, for example "a consumer gets one mail". A step is one IO operation of the Worker. Each
//! path first runs without faults, to list its steps. It then runs once for each step and each fault that is possible
//! there, such as a crash or a lost response. After the fault the system may recover undisturbed, and the oracle (the
//! simulation's checker of invariants) must find no violation.

mod paths;
mod self_check;

use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Instant;

use super::faults::DatabaseFault;
use super::oracle::{Role, Violation};
use super::planted::{NOTHING, Planted};
use super::runner::parallel_map;
use super::script::{Injection, Io, Step, Taken};
use super::setting::{Fact, Profile};
use super::stage::{LOST_RESPONSE, REFUSED, Stage, UNAVAILABLE, database_injections, provider_injections};
use super::store::Store;

/// How many steps after the first fault a second one may be injected. This covers the rest of the invocation and the
/// first steps of the recovery.
const PAIR_REACH: usize = 8;
/// How long the machine stalls in a standstill fault. Every lease that a Worker holds on a mail expires in this time.
const STANDSTILL_MS: i64 = 310_000;
/// The most violations that are printed for one path. Further ones rarely add information.
const SHOWN_MAX: usize = 3;

/// A scenario into whose steps faults are injected.
pub struct Path {
    pub name: &'static str,
    /// The preset of settings and provider that the Worker runs with.
    pub profile: Profile,
    /// The business events of the scenario, each of which should cause one mail.
    pub facts: fn() -> Vec<Fact>,
    /// Brings the mails into the state in which the scenario begins.
    pub prepare: fn(&Stage),
    /// Starts the invocations under test.
    pub start: fn(&Stage),
    /// The handler under test. The steps of its first `invocations` invocations make up the path.
    pub role: Role,
    pub invocations: usize,
    /// The minimum number of steps of each kind, so that a path cannot pass by doing nothing.
    pub at_least: &'static [(Io, usize)],
    /// Whether to inject combinations of two faults as well.
    pub pairs: bool,
}

/// The result of running a path once.
struct Run {
    violations: Vec<Violation>,
    /// The steps that the run took.
    taken: Vec<Taken>,
    /// How many of the planned faults were injected.
    injected: usize,
    trace: Vec<String>,
}

/// Runs a path once. `plan` lists step numbers with the fault to inject at each. `planted` is a deliberate bug, or
/// `NOTHING`.
fn run(path: &Path, store: &Rc<Store>, planted: &'static Planted, plan: &[(usize, Injection)], trace: bool) -> Run {
    let stage = Stage::new(path.profile, (path.facts)(), store, planted, trace);
    (path.prepare)(&stage);
    stage.begin(
        plan.iter()
            .map(|(step, injection)| (Step::Nth(*step), *injection))
            .collect(),
    );
    (path.start)(&stage);
    let (outcome, taken, injected) = stage.end();
    Run {
        violations: outcome.violations,
        taken,
        injected,
        trace: outcome.trace,
    }
}

/// Returns the numbers of the steps that the invocations under test took.
fn steps_under_test(path: &Path, taken: &[Taken]) -> Vec<usize> {
    let mut invocations: Vec<u64> = Vec::new();
    let is_under_test = |invocations: &mut Vec<u64>, step: &Taken| {
        if step.role != path.role {
            return false;
        }
        if !invocations.contains(&step.invocation) && invocations.len() < path.invocations {
            invocations.push(step.invocation);
        }
        invocations.contains(&step.invocation)
    };
    (0..taken.len())
        .filter(|at| is_under_test(&mut invocations, &taken[*at]))
        .collect()
}

/// Returns every fault that can be injected at this kind of step.
fn all_faults(io: Io) -> Vec<Injection> {
    let crashes_and_stalls = [
        Injection::DieBefore,
        Injection::DieAfter,
        Injection::StandstillBefore(STANDSTILL_MS),
        Injection::StandstillAfter(STANDSTILL_MS),
    ];
    match io {
        Io::Database => crashes_and_stalls.into_iter().chain(database_injections()).collect(),
        Io::Provider => crashes_and_stalls.into_iter().chain(provider_injections()).collect(),
        Io::Queue => crashes_and_stalls
            .into_iter()
            .chain([Injection::QueueRefuses, Injection::QueueStoresAndRefuses])
            .collect(),
        Io::Sleep => crashes_and_stalls.to_vec(),
        // The acknowledgement is an invocation's last step, so a crash after it would change nothing.
        Io::Acknowledge => vec![Injection::DieBefore, Injection::StandstillBefore(STANDSTILL_MS)],
    }
}

/// Returns the few faults whose consequences differ most. Only these are combined into pairs.
fn faults_for_pairs(io: Io) -> Vec<Injection> {
    match io {
        Io::Database => vec![
            Injection::DieBefore,
            Injection::DieAfter,
            Injection::Database(DatabaseFault::ResponseLost),
            // The request takes effect 20 s after the client has given up.
            Injection::DatabaseLate(20_000),
            Injection::DatabaseOutage,
        ],
        Io::Provider => vec![
            Injection::DieBefore,
            Injection::DieAfter,
            LOST_RESPONSE,
            UNAVAILABLE,
            REFUSED,
        ],
        Io::Queue => vec![
            Injection::DieBefore,
            Injection::DieAfter,
            Injection::QueueRefuses,
            Injection::QueueStoresAndRefuses,
        ],
        Io::Sleep | Io::Acknowledge => vec![Injection::DieBefore],
    }
}

/// The results of all runs of a path.
#[derive(Default)]
pub struct Totals {
    pub steps: usize,
    pub kinds: BTreeMap<Io, usize>,
    /// The number of runs with one fault.
    pub singles: usize,
    /// The number of runs with two faults.
    pub pairs: usize,
    /// For each run that broke an invariant: the injected faults and the first violation.
    pub broken: Vec<(Vec<(usize, Injection)>, Violation)>,
    /// Errors of the test harness itself, such as a planned injection that never happened. These are not the injected
    /// faults.
    pub faults: Vec<String>,
}

/// Runs a path without faults, with each single fault, and optionally with pairs of faults.
pub fn exhaust(path: &Path, store: &Rc<Store>, planted: &'static Planted, with_pairs: bool) -> Totals {
    let mut totals = Totals::default();
    let fault_free = run(path, store, planted, &[], false);
    totals.record_run(&[], &fault_free);
    let steps = steps_under_test(path, &fault_free.taken);
    totals.steps = steps.len();
    for step in &steps {
        *totals.kinds.entry(fault_free.taken[*step].io).or_default() += 1;
    }
    for (io, minimum) in path.at_least {
        let found = totals.kinds.get(io).copied().unwrap_or(0);
        if found < *minimum {
            let what = format!(
                "{} has {found} steps of kind {}, and {minimum} are documented",
                path.name,
                io.name()
            );
            totals.faults.push(what);
        }
    }
    for step in &steps {
        for injection in all_faults(fault_free.taken[*step].io) {
            let plan = [(*step, injection)];
            let single = run(path, store, planted, &plan, false);
            totals.singles += 1;
            totals.record_run(&plan, &single);
        }
        if !(path.pairs && with_pairs) {
            continue;
        }
        for first in faults_for_pairs(fault_free.taken[*step].io) {
            // The first fault changes the steps that follow it, so run it alone to list them.
            let single = run(path, store, planted, &[(*step, first)], false);
            for (second_step, taken) in single.taken.iter().enumerate().skip(*step + 1).take(PAIR_REACH) {
                for second in faults_for_pairs(taken.io) {
                    let plan = [(*step, first), (second_step, second)];
                    let pair = run(path, store, planted, &plan, false);
                    totals.pairs += 1;
                    totals.record_run(&plan, &pair);
                }
            }
        }
    }
    totals
}

impl Totals {
    fn record_run(&mut self, plan: &[(usize, Injection)], run: &Run) {
        if run.injected < plan.len() {
            self.faults.push(format!(
                "{} of {} faults found their step: {plan:?}",
                run.injected,
                plan.len()
            ));
        }
        self.broken.extend(
            run.violations
                .first()
                .map(|violation| (plan.to_vec(), violation.clone())),
        );
    }

    fn line(&self, name: &str) -> String {
        let kinds: Vec<String> = self
            .kinds
            .iter()
            .map(|(io, count)| format!("{} {count}", io.name()))
            .collect();
        format!(
            "{name:<52} {:>2} steps ({}), {} single faults, {} pairs, {} violations",
            self.steps,
            kinds.join(", "),
            self.singles,
            self.pairs,
            self.broken.len()
        )
    }
}

/// Runs all paths, or those whose name contains `only`, and returns the exit code.
#[allow(
    clippy::disallowed_methods,
    reason = "how fast it was is said aside, and decides nothing"
)]
pub fn main(only: Option<&str>) -> i32 {
    let began = Instant::now();
    let (mut runs, mut violations, mut faults) = (0, 0, 0);
    let wanted = |path: &&Path| only.is_none_or(|text| path.name.contains(text));
    let paths: Vec<&Path> = paths::all().filter(wanted).collect();
    let results = parallel_map(
        paths.len(),
        // Each thread gets a database. The empty lists mean that no bug is planted in its schema or SQL.
        || Rc::new(Store::open(&[], &[])),
        |store, at| exhaust(paths[at], store, &NOTHING, true),
    );
    for (path, totals) in paths.into_iter().zip(results) {
        println!("{}", totals.line(path.name));
        for (plan, violation) in totals.broken.iter().take(SHOWN_MAX) {
            println!("  {:?}: {}", violation.invariant, violation.what);
            println!(
                "  after {}; again: {}",
                describe_plan(plan),
                repeat_arguments(path, plan)
            );
        }
        for fault in totals.faults.iter().take(SHOWN_MAX) {
            println!("  the harness: {fault}");
        }
        runs += 1 + totals.singles + totals.pairs;
        violations += totals.broken.len();
        faults += totals.faults.len();
    }
    eprintln!(
        "{:?}, {:.0} runs a second",
        began.elapsed(),
        runs as f64 / began.elapsed().as_secs_f64()
    );
    // Check that this search finds some deliberately planted bugs. Each miss counts as an error of the harness.
    faults += self_check::main(only.unwrap_or_default());
    println!("crash points: {runs} runs, {violations} violations, {faults} faults of the harness");
    i32::from(violations + faults > 0)
}

/// Repeats one run of the path `name`, prints its trace and returns the exit code. `plan` alternates between a step
/// number and the name of the fault to inject there.
pub fn repeat(name: &str, plan: &[&str]) -> i32 {
    let Some(path) = paths::all().find(|path| path.name == name) else {
        return unknown("path", name, paths::all().map(|path| path.name));
    };
    let kinds = [Io::Database, Io::Provider, Io::Queue, Io::Sleep, Io::Acknowledge];
    let all: Vec<Injection> = kinds.into_iter().flat_map(all_faults).collect();
    let mut steps: Vec<(usize, Injection)> = Vec::new();
    for pair in plan.chunks(2) {
        let step = pair[0].parse();
        let injection = all
            .iter()
            .find(|one| pair.get(1).is_some_and(|name| one.name() == *name));
        match (step, injection) {
            (Ok(step), Some(injection)) => steps.push((step, *injection)),
            _ => {
                return unknown("step with a fault", &pair.join(" "), all.iter().map(|one| one.name()));
            }
        }
    }
    let store = Rc::new(Store::open(&[], &[]));
    let run = run(path, &store, &NOTHING, &steps, true);
    for line in run.trace {
        println!("{line}");
    }
    for violation in &run.violations {
        println!("{:?}: {}", violation.invariant, violation.what);
    }
    i32::from(!run.violations.is_empty())
}

/// Reports an unknown command-line argument, lists the valid values, and returns the exit code.
pub fn unknown(what: &str, name: &str, valid_values: impl Iterator<Item = impl std::fmt::Display>) -> i32 {
    println!("there is no {what} {name:?}; there are:");
    for one in valid_values {
        println!("  {one}");
    }
    2
}

/// Returns the command-line arguments that repeat a run.
fn repeat_arguments(path: &Path, plan: &[(usize, Injection)]) -> String {
    let mut arguments = format!("exhaustive {:?}", path.name);
    for (step, injection) in plan {
        arguments.push_str(&format!(" {step} {:?}", injection.name()));
    }
    arguments
}

fn describe_plan(plan: &[(usize, Injection)]) -> String {
    let parts: Vec<String> = plan
        .iter()
        .map(|(step, injection)| format!("step {step}: {}", injection.name()))
        .collect();
    if parts.is_empty() {
        "nothing at all".to_owned()
    } else {
        parts.join(", then ")
    }
}
