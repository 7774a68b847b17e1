//! The phases of one simulated run.
//!
//! 1. In the fault phase, apps and operators use the Worker while faults are injected.
//! 2. In the quiet phase, faults stop, the last version is deployed, and every mail must reach a final state.
//! 3. Some runs then play scripted scenarios, or skip ahead past the retention period.
//!
//! Throughout, the *oracle* checks invariants, whose ids such as `I12` are explained in `report.rs`. The *relay* is the
//! Worker's cron job, and a *tick* is one run of it. A *row* is a mail's row in `outbox`. Its `relay_at` is when the
//! relay must next look at it, and is unset once the mail is finished.

use std::rc::Rc;

use sealpost::mail::envelope::Envelope;
use sealpost::mail::family::Mode;
use sealpost::mail::providers::pause_scope;

use super::apps;
use super::bystander;
use super::callers;
use super::campaign;
use super::choices::{Choices, Tapes};
use super::deploys;
use super::full_messages;
use super::group_commit;
use super::ledger;
use super::letterbox;
use super::limits;
use super::oracle::{DAY_MS, Violation};
use super::outage;
use super::pausing;
use super::people;
use super::planted::Planted;
use super::rate_limited;
use super::recovery;
use super::report::{Invariant, Report};
use super::scenes;
use super::schedule;
use super::setting::{HELD_FAMILY, Program, Setting};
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
/// In the quiet phase, the relay must handle a due mail within this many ticks.
const LATE_TICKS_MAX: i64 = 4;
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

/// Executes one run. `planted` is a bug that is inserted on purpose to test the simulation, or `NOTHING`.
pub fn run(choices: Choices, store: &Rc<Store>, planted: &'static Planted, keep_trace: bool) -> Outcome {
    store.clear();
    // One run in ten instead follows its own script, which checks that problematic mail does not delay other mail.
    let setting = bystander::setting(&choices).unwrap_or_else(|| Setting::draw(&choices));
    let sim = Sim::new(choices, setting, Rc::clone(store), planted, keep_trace);
    match &sim.setting.bystander {
        Some(run) => bystander::play(&sim, run),
        None => play(&sim),
    }
    let outcome = finish(&sim);
    sim.kernel.end();
    outcome
}

fn play(sim: &Rc<Sim>) {
    // Each module schedules its actors for the fault phase, if this run uses its feature.
    callers::start(sim);
    ledger::start(sim);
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
    group_commit::start(sim);
    limits::start(sim);
    let end = sim.now() + sim.setting.fault_phase_ms;
    run_until(sim, end);
    run_until_finished(sim);
    if people::resolve_leftovers(sim) {
        run_until(sim, sim.now() + TIDY_MS);
        run_until_finished(sim);
    }
    // A scenario returns whether it ran, so at most one of these two does.
    if !is_caught(sim) && (outage::play(sim) || recovery::play(sim)) {
        run_until_finished(sim);
    }
    if !is_caught(sim) {
        scenes::play(sim);
        group_commit::play(sim);
        limits::bounces::play(sim);
    }
    if sim.setting.after_retention {
        after_retention(sim);
    }
    deploys::end(sim);
    full_messages::end(sim);
    apps::end(sim);
}

/// Runs everything that happens before a time.
pub fn run_until(sim: &Rc<Sim>, end: i64) {
    while sim.kernel.next_at().is_some_and(|at| at <= end) && !exceeds_step_limit(sim) && !is_caught(sim) {
        sim.kernel.step();
    }
    sim.kernel.skip_to(end);
}

/// Whether the planted bug has been detected, so that the run can stop early.
fn is_caught(sim: &Sim) -> bool {
    sim.planted.is_planted() && sim.oracle.has_broken(sim.planted.breaks)
}

fn exceeds_step_limit(sim: &Rc<Sim>) -> bool {
    let is_exceeded = sim.kernel.steps() > STEPS_MAX;
    if is_exceeded {
        sim.oracle.report_violation(Invariant::I1, NEVER_ENDS.to_owned());
    }
    is_exceeded
}

/// Runs the quiet phase: stops faults, deploys the last version, and ticks until every mail is finished.
pub fn run_until_finished(sim: &Rc<Sim>) {
    run_until_finished_except(sim, |_| false);
}

/// Runs the quiet phase, but does not wait for the mails that `is_stuck` selects because no provider can send them.
pub fn run_until_finished_except(sim: &Rc<Sim>, is_stuck: impl Fn(&OutboxRow) -> bool) {
    sim.faults_are_over.set(true);
    sim.note(|| "all is quiet".to_owned());
    // Record which mails wait for a pause, so that they do not count as overdue as soon as it ends.
    for row in sim.oracle.rows().values() {
        had_reason_to_wait(sim, row);
        // A bulk mail's row does not show that the queue has refused it, so measure its delay from now.
        if row.bulk && ["pending", "retry"].contains(&row.status.as_str()) {
            sim.last_excused_at.borrow_mut().insert(row.id.clone(), sim.now());
        }
    }
    if sim.setting.quiet_before_the_last {
        // Keep the old versions for a while. Mails that they hold back unsent must not delay any others.
        for _ in 0..2 * LATE_TICKS_MAX {
            schedule::start_tick(sim);
            run_until(sim, sim.now() + schedule::TICK_MS);
        }
        check_none_overdue(sim);
    }
    deploy_last(sim);
    for _ in 0..ROUNDS_MAX {
        schedule::start_tick(sim);
        run_until(sim, sim.now() + schedule::TICK_MS);
        let rows = sim.oracle.rows();
        let unfinished_rows: Vec<_> = rows
            .values()
            .filter(|row| row.relay_at.is_some() && !is_stuck(row))
            .collect();
        // `main` is the queue of mails to send, and `dead` is its dead-letter queue.
        let idle = sim.main.is_idle() && sim.dead.is_idle();
        if unfinished_rows.is_empty() && idle && letterbox::all_rows_processed(sim) {
            break;
        }
        check_none_overdue(sim);
        // Skip ahead to the next due mail, because the ticks until then would find nothing.
        let due = unfinished_rows.iter().filter_map(|row| waits_until(sim, row)).min();
        if let Some(due) = due.filter(|due| *due > sim.now() + 2 * schedule::TICK_MS && idle) {
            run_until(sim, due);
            // No tick ran during the skip, so measure every mail's delay from now.
            let waits = |row: &OutboxRow| (row.id.clone(), sim.now());
            sim.last_excused_at
                .borrow_mut()
                .extend(sim.oracle.rows().values().map(waits));
        }
        if sim.kernel.steps() > STEPS_MAX || is_caught(sim) {
            break;
        }
    }
    letterbox::end(sim);
    sim.oracle.check_end_of_run(is_stuck);
}

/// Checks I12: in the quiet phase, a due mail is handled within a few ticks, whatever other mails do.
fn check_none_overdue(sim: &Rc<Sim>) {
    let allowed = LATE_TICKS_MAX * schedule::TICK_MS;
    for row in sim.oracle.rows().values() {
        sim.oracle.report().checked(Invariant::I12);
        // Held and paused mails are expected to wait.
        if ["held", "paused"].contains(&row.cause.as_str()) || had_reason_to_wait(sim, row) {
            continue;
        }
        if sim.oracle.due_since(row).is_some_and(|at| at + allowed < sim.now()) {
            let what = format!("{} is {} ({}), and nobody looks at it", row.id, row.status, row.cause);
            sim.oracle.report_violation(Invariant::I12, what);
        }
    }
}

/// Whether a bulk mail waits for a pause. The relay skips such a mail without writing a cause into its row.
fn waits_for_a_pause(sim: &Rc<Sim>, row: &OutboxRow) -> bool {
    ["pending", "retry"].contains(&row.status.as_str()) && row.bulk && paused_until(sim, row) > 0
}

/// Whether a bulk mail waits because some running version has sending turned off for its family (mail type).
fn waits_for_its_family(sim: &Rc<Sim>, row: &OutboxRow) -> bool {
    let holds = |program| {
        sim.config(program)
            .policy
            .family(&row.family)
            .is_some_and(|family| family.mode != Mode::Live)
    };
    sim.instances.borrow().iter().any(|one| holds(one.program))
        && row.bulk
        && ["pending", "retry"].contains(&row.status.as_str())
}

/// Whether a mail has a valid reason to wait, or had one within the last few ticks. Records the time if it has one now.
fn had_reason_to_wait(sim: &Rc<Sim>, row: &OutboxRow) -> bool {
    if waits_for_a_pause(sim, row) || waits_for_its_family(sim, row) || rate_limited::waits_for_others(sim, row) {
        sim.last_excused_at.borrow_mut().insert(row.id.clone(), sim.now());
    }
    let allowed = LATE_TICKS_MAX * schedule::TICK_MS;
    let last_excused_at = sim.last_excused_at.borrow();
    last_excused_at.get(&row.id).is_some_and(|at| at + allowed >= sim.now())
}

/// The earliest time at which an unfinished mail can make progress. A mail over `per_day` waits for the next day.
fn waits_until(sim: &Rc<Sim>, row: &OutboxRow) -> Option<i64> {
    let relay_at = row.relay_at?;
    Some(if waits_for_a_pause(sim, row) {
        relay_at.max(paused_until(sim, row))
    } else if row.is_over_limit() {
        relay_at.min((sim.now() / DAY_MS + 1) * DAY_MS + schedule::TICK_MS)
    } else {
        relay_at
    })
}

/// The end of the pauses that block a mail: global, of its family, or of all its providers. 0 if there is none.
fn paused_until(sim: &Rc<Sim>, row: &OutboxRow) -> i64 {
    const PAUSED_UNTIL: &str = "SELECT coalesce(max(until), 0) FROM pauses WHERE scope IN ('*', ?1)";
    let (pauses, instances) = (sim.store.pauses(), sim.instances.borrow());
    let end_of = |provider| pauses.get(&pause_scope(provider)).map_or(0, |pause| pause.until);
    // A mail can go as soon as one of its providers is free. Take the latest such time over all instances.
    let of_providers = instances.iter().filter_map(|one| {
        sim.config(one.program)
            .providers
            .candidates_for(&row.family)
            .map(end_of)
            .min()
    });
    of_providers.fold(sim.store.one_number(PAUSED_UNTIL, &row.family), i64::max)
}

/// Deploys the last version. If the run used two provider accounts, each keeps an instance, because a mail whose
/// request was prepared for one account must be sent through it.
fn deploy_last(sim: &Rc<Sim>) {
    let has_two_accounts = sim.setting.programs.contains(&Program::OtherAccount);
    let mut instances = sim.instances.borrow_mut();
    if has_two_accounts && instances.len() == 1 {
        let one = instances[0];
        instances.push(one);
    }
    for (number, instance) in instances.iter_mut().enumerate() {
        // An unused task group, which makes this a new isolate.
        instance.group += 500;
        instance.program = if has_two_accounts && number % 2 == 1 {
            Program::LastOtherAccount
        } else {
            Program::Last
        };
    }
}

/// Skips past retention, which deletes the content, and repeats all queue messages and requests. No mail may go out
/// twice.
fn after_retention(sim: &Rc<Sim>) {
    run_until(sim, sim.now() + WEEK_AND_MORE_MS);
    sim.oracle.report().event("a week later");
    sim.note(|| "a week later".to_owned());
    schedule::start_tick(sim);
    run_until(sim, sim.now() + schedule::TICK_MS);
    for id in sim.oracle.rows().keys() {
        // No delay, and no earlier deliveries.
        sim.main.put(sim, Envelope::to_row(id).to_body(), 0, 0);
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
    for body in sim.main.bodies().into_iter().chain(sim.dead.bodies()) {
        sim.oracle.check_no_personal_data("a message", &body);
    }
    sim.oracle.check_last_events(&sim.store);
    let violations = sim.oracle.violations();
    let mut report = sim.oracle.report().clone();
    report.seeds = 1;
    report.steps = sim.kernel.steps();
    report.violations = violations.len() as u64;
    // For the coverage report: `arrows` are the state transitions seen, and a held mail makes this one.
    let held = report.arrows.keys().any(|arrow| arrow == "pending -> retry");
    if held && sim.setting.facts.iter().any(|fact| fact.family == HELD_FAMILY) {
        report.event("a held family was put aside");
    }
    Outcome {
        violations,
        report,
        trace: sim.trace.lines(),
        lines: sim.trace.count(),
        tapes: sim.choices.tapes(),
    }
}
