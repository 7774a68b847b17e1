//! Simulated apps ("callers") that submit intents to the Worker's intake. They repeat requests, race each other and
//! give up waiting.
//!
//! A *fact* is a business event that must lead to at most one mail. Sometimes a caller *contradicts* a fact: it submits
//! the same key with different data, which must be reported as a conflict. Each submission and response is passed to
//! the oracle, the simulation's invariant checker.
//!
//! Both sides of a request are here: `call` is the caller, and `handle` is the Worker's handler. They run as separate
//! tasks, so that a handler carries on after its caller has given up. All chances are out of 1,000.

use std::cell::RefCell;
use std::rc::Rc;

use sealpost::config::Config;
use sealpost::pipeline::after_intake::are_all_left_to_queue;
use sealpost::pipeline::intake::{Accepted, IntakeError, record_intents};
use serde_json::{Value as Json, json};

use super::after_response::send_or_queue;
use super::apps;
use super::choices::RandomStream;
use super::deduplication::{self, Replayed};
use super::faults::{CALLER_TIMEOUT, CONFLICTING_REQUEST, INVOCATION_CRASH};
use super::invariant::Invariant;
use super::oracle::Role;
use super::plan::{Fact, WorkerVersion};
use super::ports::Worker;
use super::sim::Sim;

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

/// Where a handler leaves its response, and the caller polls for it.
type ResponseSlot = RefCell<Option<CallerResponse>>;

/// One entry of a request.
struct Submission {
    fact: Fact,
    contradicts: bool,
}

impl Submission {
    fn plain(fact: Fact) -> Self {
        Self {
            fact,
            contradicts: false,
        }
    }

    fn intent(&self) -> &Json {
        if self.contradicts {
            &self.fact.conflicting_intent
        } else {
            &self.fact.intent
        }
    }
}

/// Schedules one to three requests for each fact of the run.
pub fn start(sim: &Rc<Sim>) {
    submit_held_backlog(sim);
    for fact in &sim.plan.facts {
        for _ in 0..=sim.choices.below(RandomStream::Callers, 3) {
            let request = draw_request(sim, fact.clone());
            sim.spawn_after(draw_delay_ms(sim, fact), async move |sim| call(&sim, &request).await);
        }
    }
}

/// Draws a request for a fact: 6% contradict it, and 30% carry a second fact.
fn draw_request(sim: &Sim, fact: Fact) -> Vec<Submission> {
    let (choices, facts) = (&sim.choices, &sim.plan.facts);
    let contradicts = choices.chance(RandomStream::Callers, 60);
    let mut request = vec![Submission { fact, contradicts }];
    if choices.chance(RandomStream::Callers, 300) {
        let second = choices.below(RandomStream::Callers, u32::try_from(facts.len()).expect("few"));
        request.push(Submission::plain(facts[second as usize].clone()));
    }
    request
}

/// Draws how long a caller waits before it submits a fact. Usually that is a random time early in the run.
///
/// Some mails have a deadline (`last_moment`), at which their send window closes or the recipient's quiet hours begin.
/// These are often submitted just before it, so that sending races the deadline.
fn draw_delay_ms(sim: &Sim, fact: &Fact) -> i64 {
    let spread_ms = u32::try_from(sim.plan.fault_phase_ms.min(240_000)).expect("short");
    let usual_delay_ms = i64::from(sim.choices.below(RandomStream::Callers, spread_ms));
    let (last_minute_permille, lead_ms) = if fact.times.quiet.is_some() {
        (800, BEFORE_QUIET_HOURS_MS)
    } else {
        (300, LAST_MOMENT_MS)
    };
    if let Some(deadline) = fact.last_moment
        && sim.choices.chance(RandomStream::Callers, last_minute_permille)
    {
        return (deadline - sim.now() - i64::from(sim.choices.below(RandomStream::Callers, lead_ms))).max(0);
    }
    usual_delay_ms
}

/// Submits the run's backlog, if it has one: many mails of a family on hold, which must not delay others.
fn submit_held_backlog(sim: &Rc<Sim>) {
    for chunk in crate::plan::held_backlog(sim.plan.held_backlog_size).chunks(60) {
        submit(sim, chunk.to_vec());
    }
}

/// Submits these facts in one request, in the background.
pub fn submit(sim: &Rc<Sim>, facts: Vec<Fact>) {
    let request = Vec::from_iter(facts.into_iter().map(Submission::plain));
    let caller = Rc::clone(sim);
    sim.kernel.spawn(async move { call(&caller, &request).await });
}

/// Submits facts that were not planned at the start of the run, after giving the oracle the mail to expect for each.
pub fn submit_new(sim: &Rc<Sim>, facts: &[Fact]) {
    for fact in facts {
        sim.oracle
            .record_fact(&fact.name, fact.expected_mail(sim.config(WorkerVersion::First)));
    }
    submit(sim, facts.to_vec());
}

/// Submits every fact again. Used after retention has ended, when duplicates must still be recognised.
pub fn repeat_everything(sim: &Rc<Sim>) {
    for fact in &sim.plan.facts {
        submit(sim, vec![fact.clone()]);
    }
}

/// Sends a request, retries it with back-off, and passes the result to the oracle.
async fn call(sim: &Rc<Sim>, request: &[Submission]) {
    for attempt in 0..ATTEMPTS_MAX {
        // While faults are injected, one caller in ten waits only 40 ms, and probably times out.
        let impatient = sim.active_faults().is_some() && sim.choices.chance(RandomStream::Callers, 100);
        let wait = if impatient { 40 } else { WAIT_MAX_MS };
        let asked_at = sim.now();
        let (invocation, slot) = spawn_handler(sim, request);
        match await_response(sim, invocation, &slot, wait).await {
            Some(CallerResponse::Accepted(ids)) => {
                for (Submission { fact, .. }, id) in request.iter().zip(&ids) {
                    sim.oracle.check_returned_id(&fact.name, id, asked_at, sim.now());
                }
                return;
            }
            Some(CallerResponse::Replayed(items)) => {
                for (submission, item) in request.iter().zip(&items) {
                    // A replay reports a conflict for the single item, instead of refusing the request with 409.
                    if item.changed {
                        check_conflict(sim, std::slice::from_ref(submission));
                    } else {
                        sim.oracle
                            .check_returned_id(&submission.fact.name, &item.id, asked_at, sim.now());
                    }
                }
                return;
            }
            Some(CallerResponse::Conflict) => {
                check_conflict(sim, request);
                return;
            }
            // A rolled-back version lacks a family, so this refusal is correct and the caller retries.
            Some(CallerResponse::Refused(422)) if sim.plan.versions.contains(&WorkerVersion::RolledBack) => {
                sim.oracle
                    .report()
                    .count_situation("caller: refused by a version without the family");
            }
            Some(CallerResponse::Refused(status)) => {
                sim.oracle.report_violation(
                    Invariant::NothingLost,
                    format!("a right request was refused with {status}"),
                );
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
fn check_conflict(sim: &Rc<Sim>, request: &[Submission]) {
    sim.count_fault(CONFLICTING_REQUEST);
    sim.oracle.report().checked(Invariant::OneMailPerFact);
    let was_contradicted = sim
        .oracle
        .has_conflicting_submissions(request.iter().map(|one| one.fact.name.as_str()));
    if !was_contradicted {
        let what = "a request was refused as a contradiction, and nobody contradicted it".to_owned();
        sim.oracle.report_violation(Invariant::OneMailPerFact, what);
    }
}

/// Hands a request to a random instance, which may crash. Returns the invocation's number and its response slot.
fn spawn_handler(sim: &Rc<Sim>, request: &[Submission]) -> (u64, Rc<ResponseSlot>) {
    // Some requests are sent as replays, but not while a scenario measures latency: replayed mails wait for the cron
    // job, which may not run then.
    let is_measuring_latency = sim.recovery.without_slow_round_trips.get();
    let as_replay = !is_measuring_latency && deduplication::is_replayed(sim);
    for Submission { fact, contradicts } in request {
        sim.oracle.record_submission(&fact.name, *contradicts);
    }
    let (_, instance) = sim.any_instance();
    let worker = Worker::new(sim, Role::Intake, instance);
    let invocation = worker.who.invocation;
    let intents: Vec<_> = request
        .iter()
        .map(|one| deduplication::respelt(one.intent(), invocation))
        .collect();
    let names: Vec<_> = request.iter().take(3).map(|one| one.fact.name.clone()).collect();
    sim.note(|| {
        format!(
            "a caller states {} to #{invocation} ({})",
            names.join(" and "),
            instance.version.name()
        )
    });
    let slot = Rc::new(ResponseSlot::default());
    // The await, from the first to the ninth, at which the handler crashes, if it does.
    let crashes_in = sim.draw_crash(RandomStream::Crashes, 9);
    let on_crash: Box<dyn FnOnce()> = {
        let (sim, slot) = (Rc::clone(sim), Rc::clone(&slot));
        Box::new(move || {
            sim.count_fault(INVOCATION_CRASH);
            sim.note(|| format!("#{invocation} dies"));
            slot.borrow_mut().get_or_insert(CallerResponse::Crashed);
        })
    };
    let handler = handle(worker, intents, as_replay, Rc::clone(&slot));
    sim.kernel
        .spawn_crashable(instance.task_group, crashes_in, Some(on_crash), handler);
    (invocation, slot)
}

/// Returns `None` if no response comes within `wait_ms`.
async fn await_response(sim: &Sim, invocation: u64, slot: &ResponseSlot, wait_ms: i64) -> Option<CallerResponse> {
    let until = sim.now() + wait_ms;
    loop {
        sim.kernel.sleep(POLL_MS.min(wait_ms)).await;
        if let Some(response) = slot.borrow().clone() {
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

/// Imitates the Worker's handler: records the intents, responds, and then sends or queues the mails.
async fn handle(worker: Worker, intents: Vec<Json>, as_replay: bool, slot: Rc<ResponseSlot>) {
    // This first await allows a crash before the handler has done anything.
    worker.sim.kernel.sleep(1).await;
    let config = apps::config_of_caller(&worker);
    match record(&worker, &config, &intents, as_replay).await {
        Ok((response, accepted)) => {
            slot.replace(Some(response));
            send_or_queue(&worker, &config, &accepted.to_publish).await;
            // Start the job that posts events to the apps. If all mails were queued, the queue's consumer does that.
            if !are_all_left_to_queue(&accepted.to_publish) {
                apps::start_webhook(&worker.sim);
            }
        }
        Err(error) => {
            slot.replace(Some(error_response(&error)));
        }
    }
}

async fn record(
    worker: &Worker,
    config: &Config,
    intents: &[Json],
    as_replay: bool,
) -> Result<(CallerResponse, Accepted), IntakeError> {
    let body = json!({ "intents": intents }).to_string();
    // `planted.intake` is a deliberately faulty replacement for the intake, used to test the simulation itself.
    let accepted = match worker.sim.planted.intake {
        Some(faulty_intake) => faulty_intake(worker, config, body.as_bytes()).await?,
        None if as_replay => {
            let batch_name = format!("b{}", worker.who.invocation);
            let (items, accepted) = deduplication::submit_replay(worker, config, intents, &batch_name).await?;
            return Ok((CallerResponse::Replayed(items), accepted));
        }
        None => record_intents(worker, config, body.as_bytes(), &[]).await?,
    };
    let ids = accepted.mails.iter().map(|receipt| receipt.id.clone()).collect();
    Ok((CallerResponse::Accepted(ids), accepted))
}

fn error_response(error: &IntakeError) -> CallerResponse {
    match error {
        IntakeError::Request(problem) => match problem.code.status() {
            409 => CallerResponse::Conflict,
            status @ ..500 => CallerResponse::Refused(status),
            _ => CallerResponse::Failed,
        },
        IntakeError::Database(_) => CallerResponse::Failed,
    }
}
