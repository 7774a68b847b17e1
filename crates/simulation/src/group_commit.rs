//! Simulates group commit, where concurrent invocations of one Worker instance share a database transaction. Only some
//! runs enable it.
//!
//! A *rush* is about a dozen simultaneous requests to one instance, followed by their mails' provider events. Each
//! request submits a *fact*, a business event that must lead to at most one mail. A run has two rushes:
//!
//! 1. `start` schedules one for the fault phase, in which the database and the provider fail at random.
//! 2. `play` runs one after that phase (`is_fault_free`). Some of its requests still crash or conflict on purpose, and
//!    all others must succeed promptly (invariant G1; see `report.rs`).
//!
//! Violations go to the oracle, the invariant checker.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::future::poll_fn;
use std::rc::Rc;
use std::task::Poll;

use sealpost::mail::time::Millis;
use sealpost::ports::groups::{Call, Groups, Member, Signal};
use serde_json::{Value as Json, json};

use super::choices::{Choices, Subject};
use super::endpoints::{Responded, SimRequest, request_instance};
use super::kernel::Kernel;
use super::oracle::Role;
use super::report::Invariant::{G1, I2, I3};
use super::run::run_until_finished;
use super::setting::{Fact, PLAIN_FAMILY, Program};
use super::sim::{Instance, Sim};
use super::{provider_events, recovery, scenes};

/// The stream of random numbers that this file draws from. It is separate, so that these draws do not shift others.
const SUBJECT: Subject = Subject::Rush;
/// How many runs in 1,000 share transactions: in general, and among runs that limit the mails per day or per recipient.
const RUNS_PERMILLE: u32 = 200;
const LIMITED_RUNS_PERMILLE: u32 = 500;
/// The number of facts in a rush, and for each rush the idempotency keys of the two that use Resend's API.
const FACTS: u32 = 7;
const KEYS: [[&str; 2]; 2] = [["rush 1", "rush 2"], ["rush 3", "rush 4"]];
/// The number of the first fact.
const FACTS_FROM: u32 = 3_000;
/// The requests of a rush come within this time, in ms.
const WITHIN_MS: u32 = 40;
/// An injected crash happens within this many awaits: the arrival, two waits, and a round trip.
const AWAITS: u32 = 5;
/// The time allowed for a response without faults, in ms. It covers two crashes of a group's leader (the request that
/// runs the shared transaction), and then a separate transaction.
const RESPONSE_MS: i64 = 3_000;
/// The possible delays from the requests to the provider events, in ms. Short ones let the events race with the
/// sending.
const EVENTS_AFTER_MS: [i64; 3] = [EVENTS_AFTER_MS_MAX, 1_200, 300];
const EVENTS_AFTER_MS_MAX: i64 = 20_000;

/// The group commit state of each isolate, by the isolate's id. `None` if the run shares no transactions.
pub struct Sharing(Option<RefCell<BTreeMap<u64, Groups>>>);

impl Sharing {
    pub fn draw(choices: &Choices, has_limits: bool) -> Self {
        let permille = if has_limits {
            LIMITED_RUNS_PERMILLE
        } else {
            RUNS_PERMILLE
        };
        Self(choices.chance(SUBJECT, permille).then(RefCell::default))
    }
}

/// Adds a call to a group of its isolate, and counts the case for the report. `None` means that it runs alone.
pub fn join(sim: &Sim, isolate: u64, mut call: Call, now: Millis) -> Option<Member> {
    let (mut all, kernel) = (sim.sharing.0.as_ref()?.borrow_mut(), Rc::clone(&sim.kernel));
    // A hook for bugs that are planted to test the simulation. Normally it does nothing.
    (sim.planted.call)(&mut call);
    let groups = all
        .entry(isolate)
        .or_insert_with(|| Groups::new(move || signal(&kernel)));
    let (lane, member) = (call.lane.clone(), groups.join(call, now));
    match &member {
        None => sim.oracle.report().event("group: a call ran alone"),
        // Any place after the first means that the call shares a transaction. The lane is its kind of work.
        Some(member) if member.place() > 0 => sim.oracle.report().event(match lane.as_str() {
            "publications" => "group: of publications",
            "ordinary events" => "group: of ordinary events",
            "events" => "group: of other events",
            _ => "group: of intakes",
        }),
        Some(_) => {}
    }
    member
}

/// Creates a signal with which another member of the group can wake the current task.
fn signal(kernel: &Rc<Kernel>) -> Signal {
    let (kernel, task, is_raised) = (Rc::clone(kernel), kernel.current(), Rc::new(Cell::new(false)));
    let seen = Rc::clone(&is_raised);
    Signal {
        raise: Box::new(move || {
            is_raised.set(true);
            kernel.wake_at(kernel.now(), task);
        }),
        raised: Box::pin(poll_fn(
            move |_| if seen.get() { Poll::Ready(()) } else { Poll::Pending },
        )),
    }
}

/// Runs with deployments get no rushes, because their tokens and families differ.
fn has_rushes(sim: &Sim) -> bool {
    sim.sharing.0.is_some() && !sim.setting.deploys.any(|_| true)
}

/// Schedules the first rush for a random time in the next 20 s, and returns at once.
pub fn start(sim: &Rc<Sim>) {
    if has_rushes(sim) {
        let (world, at) = (Rc::clone(sim), sim.choices.below(SUBJECT, 20_000));
        sim.kernel.spawn(async move {
            world.kernel.sleep(at.into()).await;
            rush(world, false).await;
        });
    }
}

/// Runs the second rush to its end. It is skipped if something else, such as a pause, would distort its timing.
pub fn play(sim: &Rc<Sim>) {
    if has_rushes(sim) && !recovery::has_other_delays(sim) {
        // Disable slow round trips, because response times are checked.
        sim.recovery.is_timed.set(true);
        sim.kernel.spawn(rush(Rc::clone(sim), true));
        scenes::wait(sim, 2 * EVENTS_AFTER_MS_MAX);
        sim.recovery.is_timed.set(false);
        run_until_finished(sim);
    }
}

/// One request of a rush.
struct Caller {
    fact: Fact,
    /// The idempotency key, if the request uses Resend's API.
    key: Option<&'static str>,
    /// Whether the request has the fact's key with conflicting data.
    contradicts: bool,
    /// Whether no other request has its fact.
    is_sole_request: bool,
    /// The await, counted from 1, at which the request's invocation crashes. `None` for no crash.
    crashes_in: Option<u32>,
    /// Whether the fault phase is over. The request must then succeed promptly, unless it crashes or has a conflict.
    is_fault_free: bool,
}

/// Sends one rush to the first instance. `is_fault_free` selects the second rush, which has its own facts and keys.
async fn rush(sim: Rc<Sim>, is_fault_free: bool) {
    sim.note(|| "a rush".to_owned());
    let choices = &sim.choices;
    let instance = sim.instances.borrow()[0];
    let mut facts = Vec::new();
    let crash_permille = choices.one(SUBJECT, &[0, 200, 500]);
    for number in 0..FACTS {
        let key = KEYS[usize::from(is_fault_free)].get(number as usize).copied();
        let mut fact = Fact::new(FACTS_FROM + u32::from(is_fault_free) * FACTS + number, PLAIN_FAMILY);
        if key.is_some() {
            fact.family = "emails";
        }
        // Record the mail to expect, using the settings of the Worker's baseline version (`Program::First`).
        sim.oracle
            .record_fact(&fact.name, fact.expected_mail(sim.config(Program::First)));
        // One entry for each request of this fact; true makes the request a conflicting one.
        let conflict_flags: &[bool] = choices.one(SUBJECT, &[&[false][..], &[false], &[false, false], &[false, true]]);
        for contradicts in conflict_flags {
            sim.oracle.record_submission(&fact.name, *contradicts);
            let caller = Caller {
                fact: fact.clone(),
                key,
                contradicts: *contradicts,
                is_sole_request: conflict_flags.len() == 1,
                crashes_in: choices
                    .chance(SUBJECT, crash_permille)
                    .then(|| 1 + choices.below(SUBJECT, AWAITS)),
                is_fault_free,
            };
            sim.kernel.spawn(caller.call(Rc::clone(&sim), instance));
        }
        facts.push(fact);
    }
    sim.kernel.sleep(choices.one(SUBJECT, &EVENTS_AFTER_MS)).await;
    // Each mail gets two events: `delivered`, and a random other one.
    let event_types = || {
        [
            "delivered",
            choices.one(SUBJECT, &["delivery_delayed", "bounced", "complained"]),
        ]
    };
    facts
        .iter()
        .for_each(|fact| send_provider_events(&sim, fact, event_types));
}

/// Whether the mail went only to providers that send events in the simulation.
pub fn gets_provider_events(sim: &Sim, fact: &Fact) -> bool {
    let calls = sim.oracle.calls_for(&fact.name);
    calls
        .iter()
        .all(|call| ["resend", "cloudflare"].contains(&call.provider))
}

/// Makes the provider send these events about the fact's mail, if it accepted the mail and sends events at all.
pub fn send_provider_events<const N: usize>(sim: &Rc<Sim>, fact: &Fact, draw_types: impl Fn() -> [&'static str; N]) {
    let Some(row) = sim.oracle.row_of(&fact.name) else {
        return;
    };
    if !gets_provider_events(sim, fact) {
        return;
    }
    // Look up each accepted message in all provider accounts. The `true` below tags the event with its mail's id.
    let scopes = Vec::from_iter(sim.providers.borrow().keys().cloned());
    for id in sim.oracle.accepted_message_ids(&row.id) {
        for scope in scopes
            .iter()
            .filter(|scope| sim.with_provider(scope, |model| model.ledger().find(&id).is_some()))
        {
            for event_type in draw_types() {
                provider_events::send_event(sim, scope, &id, &fact.to, event_type, true);
            }
        }
    }
}

impl Caller {
    async fn call(self, sim: Rc<Sim>, instance: Instance) {
        sim.kernel.sleep(sim.choices.below(SUBJECT, WITHIN_MS).into()).await;
        let intent = if self.contradicts {
            &self.fact.other
        } else {
            &self.fact.intent
        };
        let (path, body) = match self.key {
            None => ("/v1/intents", json!({ "intents": [intent] })),
            // The conflicting intent differs only in the recipient's name, so use that as the text to keep the
            // conflict.
            Some(_) => (
                "/emails",
                json!({ "from": "App <app@example.com>", "to": self.fact.to,
                "subject": intent["content"]["subject"], "text": intent["to"]["name"] }),
            ),
        };
        let request = SimRequest {
            method: "POST",
            path: path.to_owned(),
            body: body.to_string(),
            authorization: Some("Bearer producer"),
            idempotency_key: self.key,
            ..SimRequest::default()
        };
        let asked_at = sim.now();
        let responded = request_instance(&sim, Role::Intake, &request, instance, self.crashes_in).await;
        self.check_response(&sim, responded, asked_at);
    }

    /// Checks G1, and that the response reports no false conflict (I2) and no false failure (I3).
    fn check_response(&self, sim: &Sim, responded: Responded, asked_at: i64) {
        let (oracle, name) = (&sim.oracle, &self.fact.name);
        // Status 0 stands for no response.
        let (status, body) = responded.unwrap_or((0, Json::Null));
        let row = oracle.row_of(name);
        let is_contested = oracle.has_conflicting_submissions([name.as_str()].into_iter());
        match status {
            200 | 202 => {
                let id = body["intents"].get(0).unwrap_or(&body)["id"]
                    .as_str()
                    .unwrap_or_default();
                oracle.check_returned_id(name, id, asked_at, sim.now());
                if row.is_none_or(|row| row.id != id) {
                    oracle.report_violation(G1, format!("{name} was accepted as {id}, which is not its mail"));
                }
            }
            409 if !is_contested => oracle.report_violation(I2, format!("{name} was refused for another's conflict")),
            // These two errors promise that nothing was recorded, and no other request can have recorded this fact.
            _ if self.is_sole_request
                && row.is_some()
                && (body["code"] == "database_busy" || body["code"] == "database_refused") =>
            {
                oracle.report_violation(
                    I3,
                    format!("{name} is recorded, and its caller was told that it is not"),
                );
            }
            _ => {}
        }
        if self.is_fault_free && self.crashes_in.is_none() && !is_contested {
            oracle.report().checked(G1);
            let ms = sim.now() - asked_at;
            if !(200..300).contains(&status) || ms > RESPONSE_MS {
                oracle.report_violation(G1, format!("{name} did nothing wrong, and got {status} after {ms} ms"));
            } else if ms > 1_000 {
                // Without faults, such a delay shows that the request waited for a crashed leader.
                oracle.report().event("group: a caller outlived its leader");
            }
        }
    }
}
