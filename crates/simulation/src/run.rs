//! The phases of one simulated run.
//!
//! 1. In the fault phase, apps and operators use one or more versions of the Worker while faults are injected.
//! 2. In the quiet phase, faults stop, the last version is deployed, and every mail must reach a final state.
//! 3. Some runs then play scripted scenarios, or skip ahead past the retention period.
//! 4. Some runs that have broken nothing end with the scene of `replacing.rs` or `recipients/`, in a world of its own.
//!
//! Throughout, the *oracle* checks invariants, which are listed in `invariant.rs`. A *row* is a mail's row in `outbox`.
//! Its `relay_at` is when the relay must next look at it, and is unset once the mail is finished.

use std::rc::Rc;

use sealpost::mail::envelope::Envelope;

use super::apps;
use super::bounced_mails;
use super::bystander;
use super::callers;
use super::campaign;
use super::choices::{Choices, Tapes};
use super::deduplication;
use super::deploys;
use super::full_messages;
use super::invariant::Invariant;
use super::letterbox;
use super::limits;
use super::oracle::Violation;
use super::outage;
use super::overdue;
use super::pausing;
use super::people;
use super::plan::{HELD_FAMILY, RunPlan, WorkerVersion};
use super::planted::Planted;
use super::rate_limited;
use super::recipients;
use super::recovery;
use super::replacing;
use super::report::Report;
use super::rush;
use super::scenes;
use super::schedule;
use super::sim::Sim;
use super::store::OutboxRow;
use super::store::Store;
use super::urgent;

/// The violation message for a run that exceeds `STEPS_MAX`.
pub const NEVER_ENDS: &str = "the run never ends";
/// A run with more steps is considered an endless loop. A valid run can take 864,000 steps, if its queue waits three
/// hours for a free consumer.
const STEPS_MAX: u64 = 2_000_000;
/// The most rounds of the quiet phase. Each runs one tick and may skip ahead to the next due mail.
const ROUNDS_MAX: usize = 120;
/// The time that operators get to resolve unknown mails and dead letters, including retries, in ms.
const TIDY_MS: i64 = 180_000;
/// Longer than the retention period, in ms.
const WEEK_AND_MORE_MS: i64 = 9 * 86_400_000;

/// The result of a run.
pub struct Outcome {
    pub violations: Vec<Violation>,
    pub report: Report,
    pub trace: Vec<String>,
    /// The number of lines that the run traced.
    pub lines: usize,
    /// The recorded random decisions, from which the run can be replayed.
    pub tapes: Tapes,
}

/// One run in ten follows its own script, which checks that problematic mail does not delay other mail.
pub fn draw_plan(choices: &Choices) -> RunPlan {
    bystander::draw_plan(choices).unwrap_or_else(|| RunPlan::draw(choices))
}

/// Executes one run. `planted` is a bug that is inserted on purpose to test the simulation, or `NO_BUG`.
pub fn run(choices: Choices, store: &Rc<Store>, planted: &'static Planted, keep_trace: bool) -> Outcome {
    store.clear();
    let plan = draw_plan(&choices);
    let sim = Sim::new(choices, plan, Rc::clone(store), planted, keep_trace);
    match &sim.plan.bystander {
        Some(run) => bystander::play(&sim, run),
        None => play(&sim),
    }
    let outcome = finish(&sim);
    sim.kernel.end();
    if !outcome.violations.is_empty() {
        return outcome;
    }
    // The scene's trace and tapes include those of the run.
    let mut whole = if replacing::is_drawn(&sim.choices) {
        replacing::play(&sim)
    } else if recipients::is_drawn(&sim.choices) {
        recipients::play(&sim)
    } else {
        return outcome;
    };
    whole.report.add(&outcome.report);
    whole.report.seeds = 1;
    whole
}

fn play(sim: &Rc<Sim>) {
    // Each module schedules its actors for the fault phase, if this run uses its feature.
    callers::start(sim);
    deduplication::start(sim);
    letterbox::start(sim);
    campaign::start(sim);
    rate_limited::start(sim);
    schedule::start(sim);
    people::start(sim);
    pausing::start(sim);
    full_messages::start(sim);
    urgent::start(sim);
    apps::start(sim);
    deploys::start(sim);
    rush::start(sim);
    limits::start(sim);
    let end = sim.now() + sim.plan.fault_phase_ms;
    run_until(sim, end);
    run_until_finished(sim);
    // In some runs, operators now resolve the mails of unknown outcome and retry the dead letters.
    if people::resolve_leftovers(sim) {
        run_until(sim, sim.now() + TIDY_MS);
        run_until_finished(sim);
    }
    // A scenario returns whether it ran, so at most one of these two does.
    if !is_bug_caught(sim) && (outage::play(sim) || recovery::play(sim)) {
        run_until_finished(sim);
    }
    if !is_bug_caught(sim) {
        scenes::play(sim);
        rush::play(sim);
        limits::bounces::play(sim);
    }
    if sim.plan.after_retention {
        after_retention(sim);
    }
    deploys::end(sim);
    full_messages::end(sim);
    apps::end(sim);
    if !is_bug_caught(sim) {
        bounced_mails::play(sim);
    }
}

/// Runs everything that happens before a time.
pub fn run_until(sim: &Rc<Sim>, end: i64) {
    while sim.kernel.next_at().is_some_and(|at| at <= end) {
        if exceeds_step_limit(sim) {
            sim.oracle
                .report_violation(Invariant::NothingLost, NEVER_ENDS.to_owned());
            break;
        }
        if is_bug_caught(sim) {
            break;
        }
        sim.kernel.step();
    }
    sim.kernel.skip_to(end);
}

/// Starts the relay, and runs until its next tick is due.
pub fn run_one_tick(sim: &Rc<Sim>) {
    schedule::start_tick(sim);
    run_until(sim, sim.now() + schedule::TICK_MS);
}

/// Whether the planted bug has been detected, so that the run can stop early.
fn is_bug_caught(sim: &Sim) -> bool {
    sim.planted.is_planted() && sim.oracle.has_broken(sim.planted.breaks)
}

fn exceeds_step_limit(sim: &Rc<Sim>) -> bool {
    sim.kernel.steps() > STEPS_MAX
}

/// Runs the quiet phase: stops faults, deploys the last version, ticks until every mail is finished, and checks the
/// final states.
pub fn run_until_finished(sim: &Rc<Sim>) {
    run_until_finished_except(sim, |_| false);
}

/// Runs the quiet phase, but does not wait for the mails that `is_stuck` selects because no provider can send them.
pub fn run_until_finished_except(sim: &Rc<Sim>, is_stuck: impl Fn(&OutboxRow) -> bool) {
    sim.faults_are_over.set(true);
    sim.note(|| "all is quiet".to_owned());
    // From now on, a due mail that is left waiting is a violation. Waits from the fault phase must not count.
    overdue::excuse_waiting_mails(sim);
    if sim.plan.delays_last_deployment {
        // Keep the old versions for a while. Mails that they hold back unsent must not delay any others.
        for _ in 0..2 * overdue::LATE_TICKS_MAX {
            run_one_tick(sim);
            overdue::check_none(sim);
        }
    }
    deploy_last(sim);
    tick_until_finished(sim, &is_stuck);
    letterbox::end(sim);
    sim.oracle.check_end_of_run(is_stuck);
}

fn tick_until_finished(sim: &Rc<Sim>, is_stuck: impl Fn(&OutboxRow) -> bool) {
    for _ in 0..ROUNDS_MAX {
        run_one_tick(sim);
        let rows = sim.oracle.rows();
        let unfinished = Vec::from_iter(rows.values().filter(|row| row.relay_at.is_some() && !is_stuck(row)));
        let are_queues_idle = sim.send_queue.is_idle() && sim.dead_letter_queue.is_idle();
        if unfinished.is_empty() && are_queues_idle && letterbox::all_rows_processed(sim) {
            break;
        }
        overdue::check_none(sim);
        if are_queues_idle {
            skip_to_next_due(sim, &unfinished);
        }
        if exceeds_step_limit(sim) || is_bug_caught(sim) {
            break;
        }
    }
}

/// Skips ahead to the next due mail, because the ticks until then would find nothing.
fn skip_to_next_due(sim: &Rc<Sim>, unfinished: &[&OutboxRow]) {
    let next_due = unfinished.iter().filter_map(|row| overdue::waits_until(sim, row)).min();
    if let Some(due) = next_due
        && due > sim.now() + 2 * schedule::TICK_MS
    {
        run_until(sim, due);
        // No tick ran during the skip, so measure every mail's delay from now.
        for row in sim.oracle.rows().values() {
            sim.excuses.record(row, sim.now());
        }
    }
}

/// Deploys the last version. If the run used two provider accounts, each keeps an instance, because a mail whose
/// request was prepared for one account must be sent through it.
fn deploy_last(sim: &Rc<Sim>) {
    let has_two_accounts = sim.plan.versions.contains(&WorkerVersion::OtherAccount);
    let mut instances = sim.instances.borrow_mut();
    if has_two_accounts && instances.len() == 1 {
        let one = instances[0];
        instances.push(one);
    }
    for (number, instance) in instances.iter_mut().enumerate() {
        // A deployment starts new isolates. Each is identified by its task group, and adding 500 gives an unused one.
        instance.task_group += 500;
        instance.version = if has_two_accounts && number % 2 == 1 {
            WorkerVersion::LastOtherAccount
        } else {
            WorkerVersion::Last
        };
    }
}

/// Skips past retention, which deletes the content, and repeats all queue messages and requests. No mail may go out
/// twice.
fn after_retention(sim: &Rc<Sim>) {
    run_until(sim, sim.now() + WEEK_AND_MORE_MS);
    sim.oracle.report().count_situation("a week later");
    sim.note(|| "a week later".to_owned());
    run_one_tick(sim);
    for id in sim.oracle.rows().keys() {
        // No delay, and no earlier deliveries.
        sim.send_queue.put(sim, Envelope::for_mail(id).to_body(), 0, 0);
    }
    callers::repeat_everything(sim);
    run_until(sim, sim.now() + 10 * schedule::TICK_MS);
    run_until_finished(sim);
}

/// Ends a run: searches the database and queues for leaked personal data, and collects the results.
pub fn finish(sim: &Rc<Sim>) -> Outcome {
    for (table, text) in sim.store.public_texts() {
        sim.oracle.check_no_personal_data(&table, &text);
    }
    for body in sim
        .send_queue
        .bodies()
        .into_iter()
        .chain(sim.dead_letter_queue.bodies())
    {
        sim.oracle.check_no_personal_data("a message", &body);
    }
    sim.oracle.check_last_events(&sim.store);
    let violations = sim.oracle.violations();
    let mut report = sim.oracle.report().clone();
    report.seeds = 1;
    report.steps = sim.kernel.steps();
    report.violations = violations.len() as u64;
    // The coverage report counts the runs that postponed a mail of `HELD_FAMILY`, which is on hold until the last
    // version is deployed. Such a mail leaves this transition among the run's state transitions (`arrows`).
    let held = report.arrows.keys().any(|arrow| arrow == "pending -> retry");
    if held && sim.plan.facts.iter().any(|fact| fact.family == HELD_FAMILY) {
        report.count_situation("a held family was put aside");
    }
    Outcome {
        violations,
        report,
        trace: sim.trace.lines(),
        lines: sim.trace.count(),
        tapes: sim.choices.tapes(),
    }
}
