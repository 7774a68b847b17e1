//! Simulated apps ("callers") that submit intents (requests for a mail) to the Worker's intake. They repeat requests,
//! race each other and give up waiting.
//!
//! A *fact* is a business event that must lead to at most one mail. Sometimes a caller *contradicts* a fact: it submits
//! `fact.other`, the same key with different data, which must be reported as a conflict. Each submission and response
//! is passed to the oracle, the simulation's invariant checker, for I1 (nothing is lost) and I2 (one fact, one mail).

use std::cell::RefCell;
use std::rc::Rc;

use sealpost::pipeline::intake::{IntakeError, record_intents};
use serde_json::{Value as Json, json};

use super::apps;
use super::choices::Subject;
use super::faults::{CALLER_TIMEOUT, CONFLICTING_REQUEST, INVOCATION_CRASH};
use super::ledger::{self, Replayed};
use super::oracle::Role;
use super::ports::Worker;
use super::report::Invariant;
use super::setting::{Fact, Program};
use super::sim::Sim;
use super::urgent::after_the_response;

/// The most attempts that a caller makes for one request.
const ATTEMPTS_MAX: u32 = 5;
/// The longest that a caller waits for a response, in ms.
const WAIT_MAX_MS: i64 = 30_000;
/// A last-minute request comes at most this long before its mail's send window closes, in ms.
const LAST_MOMENT_MS: u32 = 15_000;
/// A last-minute request comes at most this long before quiet hours begin, in ms. Sending takes about as long.
const BEFORE_QUIET_HOURS_MS: u32 = 2_000;
/// How often a caller polls for its response, in ms.
const POLL_MS: i64 = 200;

/// The result of a request, as the caller sees it.
#[derive(Clone, Debug)]
enum CallerResponse {
    /// 202 with the ids in the order of the request.
    Accepted(Vec<String>),
    /// The response to a replay (a bulk resubmission of intents), with one entry for each fact.
    Replayed(Vec<Replayed>),
    /// 409: the key is already recorded with different data.
    Conflict,
    /// Any other 4xx status.
    Refused(u16),
    /// 5xx.
    Failed,
    /// The handler crashed before it responded.
    Crashed,
}

/// The facts of one request. The flag is true if the request carries the fact's conflicting intent.
#[derive(Clone)]
struct Request {
    facts: Vec<(Fact, bool)>,
}

/// Schedules one to three requests for each fact of the run.
pub fn start(sim: &Rc<Sim>) {
    crowd(sim);
    let setting = &sim.setting;
    let spread = u32::try_from(setting.fault_phase_ms.min(240_000)).expect("short");
    for fact in &setting.facts {
        let times = 1 + sim.choices.below(Subject::Callers, 3);
        for _ in 0..times {
            // Chances are out of 1,000: 6% of the requests conflict, and 30% carry a second fact.
            let contradicts = sim.choices.chance(Subject::Callers, 60);
            let mut facts = vec![(fact.clone(), contradicts)];
            if sim.choices.chance(Subject::Callers, 300) {
                let other = sim
                    .choices
                    .below(Subject::Callers, u32::try_from(setting.facts.len()).expect("few"));
                facts.push((setting.facts[other as usize].clone(), false));
            }
            let mut at = i64::from(sim.choices.below(Subject::Callers, spread));
            let (permille, lead_ms) = if fact.times.quiet.is_some() {
                (800, BEFORE_QUIET_HOURS_MS)
            } else {
                (300, LAST_MOMENT_MS)
            };
            if let Some(end) = fact.last_moment
                && sim.choices.chance(Subject::Callers, permille)
            {
                // Submit just before the window closes or quiet hours begin, so that sending races that deadline.
                at = (end - sim.now() - i64::from(sim.choices.below(Subject::Callers, lead_ms))).max(0);
            }
            sim.spawn_after(at, async move |caller| {
                call(&caller, Request { facts }).await;
            });
        }
    }
}

/// Submits the run's backlog, if it has one: many mails of a family (mail type) on hold, which must not delay others.
fn crowd(sim: &Rc<Sim>) {
    for chunk in crate::setting::crowd(sim.setting.crowd).chunks(60) {
        submit(sim, chunk.to_vec());
    }
}

/// Submits these facts in one request, in the background.
pub fn submit(sim: &Rc<Sim>, facts: Vec<Fact>) {
    let request = Request {
        facts: facts.into_iter().map(|fact| (fact, false)).collect(),
    };
    let caller = Rc::clone(sim);
    sim.kernel.spawn(async move { call(&caller, request).await });
}

/// Submits facts that were not planned at the start of the run, after giving the oracle the mail to expect for each.
pub fn submit_new(sim: &Rc<Sim>, facts: &[Fact]) {
    for fact in facts {
        sim.oracle
            .record_fact(&fact.name, fact.expected_mail(sim.config(Program::First)));
    }
    submit(sim, facts.to_vec());
}

/// Submits every fact again. Used after retention has ended, when duplicates must still be recognised.
pub fn repeat_everything(sim: &Rc<Sim>) {
    for fact in &sim.setting.facts {
        submit(sim, vec![fact.clone()]);
    }
}

/// Sends a request, retries it with back-off, and passes the result to the oracle.
async fn call(sim: &Rc<Sim>, request: Request) {
    for attempt in 0..ATTEMPTS_MAX {
        // While faults are injected, one caller in ten waits only 40 ms, and probably times out.
        let impatient = sim.active_faults().is_some() && sim.choices.chance(Subject::Callers, 100);
        let wait = if impatient { 40 } else { WAIT_MAX_MS };
        let asked_at = sim.now();
        match attempt_request(sim, &request, wait).await {
            Some(CallerResponse::Accepted(ids)) => {
                for ((fact, _), id) in request.facts.iter().zip(&ids) {
                    sim.oracle.check_returned_id(&fact.name, id, asked_at, sim.now());
                }
                return;
            }
            Some(CallerResponse::Replayed(items)) => {
                for ((fact, conflicts), item) in request.facts.iter().zip(&items) {
                    if item.changed {
                        let changed_fact = vec![(fact.clone(), *conflicts)];
                        check_conflict(sim, &Request { facts: changed_fact });
                    } else {
                        sim.oracle.check_returned_id(&fact.name, &item.id, asked_at, sim.now());
                    }
                }
                return;
            }
            Some(CallerResponse::Conflict) => {
                check_conflict(sim, &request);
                return;
            }
            // A rolled-back version lacks a family, so this refusal is correct and the caller retries.
            Some(CallerResponse::Refused(422)) if sim.setting.programs.contains(&Program::RolledBack) => {
                sim.oracle
                    .report()
                    .event("caller: refused by a version without the family");
            }
            Some(CallerResponse::Refused(status)) => {
                sim.oracle
                    .report_violation(Invariant::I1, format!("a right request was refused with {status}"));
                return;
            }
            Some(CallerResponse::Failed | CallerResponse::Crashed) => {}
            // The caller gave up waiting. Count that for the coverage report, and retry.
            None => sim.count_fault(CALLER_TIMEOUT),
        }
        sim.kernel.sleep(1_000 << attempt).await;
    }
}

/// Checks a conflict response: it is correct only if both versions of one of the facts were submitted.
fn check_conflict(sim: &Rc<Sim>, request: &Request) {
    sim.count_fault(CONFLICTING_REQUEST);
    sim.oracle.report().checked(Invariant::I2);
    let was_contradicted = sim
        .oracle
        .has_conflicting_submissions(request.facts.iter().map(|(fact, _)| fact.name.as_str()));
    if !was_contradicted {
        let what = "a request was refused as a contradiction, and nobody contradicted it".to_owned();
        sim.oracle.report_violation(Invariant::I2, what);
    }
}

/// Makes one attempt on a random instance, which may crash. Returns `None` if no response came within `wait_ms`.
async fn attempt_request(sim: &Rc<Sim>, request: &Request, wait_ms: i64) -> Option<CallerResponse> {
    // Avoid replays while a scenario measures latency: replayed mails wait for the cron job, which may not run then.
    let replayed = !sim.recovery.is_timed.get() && ledger::is_replayed(sim);
    for (fact, conflicts) in &request.facts {
        sim.oracle.record_submission(&fact.name, *conflicts);
    }
    let (_, instance) = sim.any_instance();
    let worker = Worker::new(sim, Role::Intake, instance);
    let invocation = worker.who.invocation;
    // An intent that needs a secret link gets one that is unique to this invocation.
    let intents: Vec<_> = request
        .facts
        .iter()
        .map(|(fact, conflicts)| {
            ledger::with_secret_link(if *conflicts { &fact.other } else { &fact.intent }, invocation)
        })
        .collect();
    let names: Vec<_> = request
        .facts
        .iter()
        .take(3)
        .map(|(fact, _)| fact.name.clone())
        .collect();
    sim.note(|| {
        format!(
            "a caller states {} to #{invocation} ({})",
            names.join(" and "),
            instance.program.name()
        )
    });
    let response = Rc::new(RefCell::new(None));
    // The await, from the first to the ninth, at which the handler crashes, if it does.
    let crashes_in = sim.draw_crash(Subject::Crashes, 9);
    let (slot_on_crash, world) = (Rc::clone(&response), Rc::clone(sim));
    let on_crash: Box<dyn FnOnce()> = Box::new(move || {
        world.count_fault(INVOCATION_CRASH);
        world.note(|| format!("#{invocation} dies"));
        slot_on_crash.borrow_mut().get_or_insert(CallerResponse::Crashed);
    });
    let response_slot = Rc::clone(&response);
    let handler = async move {
        // This first await allows a crash before the handler has done anything.
        worker.sim.kernel.sleep(1).await;
        handle(&worker, &intents, replayed, &response_slot).await;
    };
    sim.kernel
        .spawn_crashable(instance.group, crashes_in, Some(on_crash), handler);
    let until = sim.now() + wait_ms;
    loop {
        sim.kernel.sleep(POLL_MS.min(wait_ms)).await;
        if let Some(response) = response.borrow().clone() {
            sim.note(|| format!("#{invocation} answered {}", describe(&response)));
            return Some(response);
        }
        if sim.now() >= until {
            sim.note(|| format!("the caller of #{invocation} gives up"));
            return None;
        }
    }
}

fn describe(response: &CallerResponse) -> String {
    match response {
        CallerResponse::Accepted(ids) => format!("202 {}", ids.join(" ")),
        CallerResponse::Replayed(items) => {
            let ids: Vec<&str> = items.iter().map(|item| item.id.as_str()).collect();
            format!("202 (a replay) {}", ids.join(" "))
        }
        CallerResponse::Conflict => "409".to_owned(),
        CallerResponse::Refused(status) => status.to_string(),
        CallerResponse::Failed => "503".to_owned(),
        CallerResponse::Crashed => "nothing: its instance died".to_owned(),
    }
}

/// Imitates the Worker's handler: records the intents, responds, and then publishes the mails.
async fn handle(worker: &Worker, intents: &[Json], replayed: bool, response_slot: &RefCell<Option<CallerResponse>>) {
    let config = apps::config_of_caller(worker);
    let body = json!({ "intents": intents }).to_string();
    let mut items = Vec::new();
    // `planted.intake` is a deliberately faulty replacement for the intake, used to test the simulation itself.
    let recorded = match worker.sim.planted.intake {
        None if replayed => {
            // Submit the intents as a replay, which needs a batch name.
            let batch = format!("b{}", worker.who.invocation);
            ledger::submit_replay(worker, &config, intents, &batch)
                .await
                .map(|(all, accepted)| {
                    items = all;
                    accepted
                })
        }
        None => record_intents(worker, &config, body.as_bytes(), &[]).await,
        Some(faulty_intake) => faulty_intake(worker, &config, body.as_bytes()).await,
    };
    let accepted = match recorded {
        Ok(accepted) => accepted,
        Err(error) => {
            response_slot.replace(Some(match error {
                IntakeError::Request(problem) if problem.code.status() == 409 => CallerResponse::Conflict,
                IntakeError::Request(problem) if problem.code.status() < 500 => {
                    CallerResponse::Refused(problem.code.status())
                }
                IntakeError::Request(_) | IntakeError::Database(_) => CallerResponse::Failed,
            }));
            return;
        }
    };
    let ids = accepted.mails.iter().map(|receipt| receipt.id.clone()).collect();
    response_slot.replace(Some(if replayed && worker.sim.planted.intake.is_none() {
        CallerResponse::Replayed(items)
    } else {
        CallerResponse::Accepted(ids)
    }));
    // Start the apps' webhook, unless every mail was left to the queue, whose consumer starts it.
    if !after_the_response(worker, &config, &accepted.to_publish).await {
        apps::start_webhook(&worker.sim);
    }
}
