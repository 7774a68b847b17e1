//! Runs in which the invocations of an instance share their transactions. In all others, each is alone in its isolate.
//!
//! A *rush* is a dozen requests to one instance at once, and later their mails' events at once. One comes amid all faults. Another
//! comes when all is quiet, and only its own callers make trouble: no other may notice that (G1).

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::future::poll_fn;
use std::rc::Rc;
use std::task::Poll;

use sealpost::mail::time::Millis;
use sealpost::ports::groups::{Call, Groups, Member, Signal};
use serde_json::{Value as Json, json};

use super::choices::{Choices, Subject};
use super::endpoints::{Ask, Responded, ask_instance};
use super::kernel::Kernel;
use super::oracle::Role;
use super::report::Invariant::{G1, I2, I3};
use super::run::settle;
use super::setting::{Fact, PLAIN_FAMILY, Program, fact_of};
use super::sim::{Instance, Sim};
use super::{recovery, scenes, webhooks};

const ABOUT: Subject = Subject::Rush;
/// How many of a thousand runs share transactions, and how many of those with limits.
const RUNS_PERMILLE: u32 = 200;
const LIMITED_RUNS_PERMILLE: u32 = 500;
/// The facts of a rush, and the keys of those that come through Resend's API.
const FACTS: u32 = 7;
const KEYS: [[&str; 2]; 2] = [["rush 1", "rush 2"], ["rush 3", "rush 4"]];
/// The number of the first fact.
const FACTS_FROM: u32 = 3_000;
/// The requests of a rush come within this time, in ms.
const WITHIN_MS: u32 = 40;
/// Awaits of a request at which it may die: its way in, two waits, and a round trip.
const AWAITS: u32 = 5;
/// How long a response may take when all is quiet, in ms: two dead leaders in a row, and a transaction of its own.
const RESPONSE_MS: i64 = 3_000;
/// When the events come, in ms after the requests: while the calls run, or after them.
const EVENTS_AFTER_MS: [i64; 3] = [20_000, 1_200, 300];

/// The groups of each life of an instance; `None` in a run that has none.
pub struct Sharing(Option<RefCell<BTreeMap<u64, Groups>>>);

impl Sharing {
    pub fn draw(choices: &Choices, has_limits: bool) -> Self {
        let permille = if has_limits {
            LIMITED_RUNS_PERMILLE
        } else {
            RUNS_PERMILLE
        };
        Self(choices.chance(ABOUT, permille).then(RefCell::default))
    }
}

pub fn join(sim: &Sim, life: u64, mut call: Call, now: Millis) -> Option<Member> {
    let (mut all, kernel) = (sim.sharing.0.as_ref()?.borrow_mut(), Rc::clone(&sim.kernel));
    (sim.planted.call)(&mut call);
    let groups = all.entry(life).or_insert_with(|| Groups::new(move || signal(&kernel)));
    let (lane, member) = (call.lane.clone(), groups.join(call, now));
    match &member {
        None => sim.oracle.report().event("group: a call ran alone"),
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

/// Runs with deployments have other tokens and families.
fn has_rushes(sim: &Sim) -> bool {
    sim.sharing.0.is_some() && !sim.setting.deploys.any(|_| true)
}

/// The rush amid faults.
pub fn start(sim: &Rc<Sim>) {
    if has_rushes(sim) {
        let (world, at) = (Rc::clone(sim), sim.choices.below(ABOUT, 20_000));
        sim.kernel.spawn(0, async move {
            world.kernel.sleep(at.into()).await;
            rush(world, false).await;
        });
    }
}

/// The rush when all is quiet.
pub fn play(sim: &Rc<Sim>) {
    if has_rushes(sim) && !recovery::is_hindered(sim) {
        sim.recovery.is_timed.set(true);
        sim.kernel.spawn(0, rush(Rc::clone(sim), true));
        scenes::wait(sim, 2 * EVENTS_AFTER_MS[0]);
        sim.recovery.is_timed.set(false);
        settle(sim);
    }
}

/// One request of a rush.
struct Caller {
    fact: Fact,
    /// Its key, if it uses Resend's API.
    key: Option<&'static str>,
    /// Whether it states the fact's other meaning.
    contradicts: bool,
    /// Whether no other request has its fact.
    is_only: bool,
    dies_in: Option<u32>,
    is_quiet: bool,
}

async fn rush(sim: Rc<Sim>, is_quiet: bool) {
    sim.note(|| "a rush".to_owned());
    let (choices, instance, mut facts) = (&sim.choices, sim.instances.borrow()[0], Vec::new());
    let death_permille = choices.one(ABOUT, &[0, 200, 500]);
    for number in 0..FACTS {
        let key = KEYS[usize::from(is_quiet)].get(number as usize).copied();
        let mut fact = fact_of(
            FACTS_FROM + u32::from(is_quiet) * FACTS + number,
            PLAIN_FAMILY,
            (None, None),
            true,
        );
        fact.family = key.map_or(fact.family, |_| "emails");
        sim.oracle.fact(&fact.name, fact.truth(sim.config(Program::First)));
        let fingerprints: &[bool] = choices.one(ABOUT, &[&[false][..], &[false], &[false, false], &[false, true]]);
        for contradicts in fingerprints {
            sim.oracle.stated(&fact.name, *contradicts);
            let caller = Caller {
                fact: fact.clone(),
                key,
                contradicts: *contradicts,
                is_only: fingerprints.len() == 1,
                dies_in: choices
                    .chance(ABOUT, death_permille)
                    .then(|| 1 + choices.below(ABOUT, AWAITS)),
                is_quiet,
            };
            sim.kernel.spawn(0, caller.call(Rc::clone(&sim), instance));
        }
        facts.push(fact);
    }
    sim.kernel.sleep(choices.one(ABOUT, &EVENTS_AFTER_MS)).await;
    let event_type = || {
        [
            "delivered",
            choices.one(ABOUT, &["delivery_delayed", "bounced", "complained"]),
        ]
    };
    facts.iter().for_each(|fact| tell_of(&sim, fact, event_type));
}

/// Whether the mail went only to providers that tell of their mails.
pub fn is_told_of(sim: &Sim, fact: &Fact) -> bool {
    let calls = sim.oracle.calls_for(&fact.name);
    calls
        .iter()
        .all(|call| ["resend", "cloudflare"].contains(&call.provider))
}

/// The provider sends these events about the mail, if it has it and tells of its mails.
pub fn tell_of<const N: usize>(sim: &Rc<Sim>, fact: &Fact, event_type: impl Fn() -> [&'static str; N]) {
    let row = sim.oracle.row_of(&fact.name).filter(|_| is_told_of(sim, fact));
    let scopes = Vec::from_iter(sim.providers.borrow().keys().cloned());
    for id in row.iter().flat_map(|row| sim.oracle.mails_of(&row.id)) {
        for scope in scopes
            .iter()
            .filter(|scope| sim.with_provider(scope, |model| model.ledger().find(&id).is_some()))
        {
            for event_type in event_type() {
                webhooks::tell(sim, scope, &id, &fact.to, event_type, true);
            }
        }
    }
}

impl Caller {
    async fn call(self, sim: Rc<Sim>, instance: Instance) {
        sim.kernel.sleep(sim.choices.below(ABOUT, WITHIN_MS).into()).await;
        let intent = if self.contradicts {
            &self.fact.other
        } else {
            &self.fact.intent
        };
        let (path, body) = match self.key {
            None => ("/v1/intents", json!({ "intents": [intent] })),
            Some(_) => (
                "/emails",
                json!({ "from": "App <app@example.com>", "to": self.fact.to,
                "subject": intent["content"]["subject"], "text": intent["to"]["name"] }),
            ),
        };
        let what = Ask {
            method: "POST",
            path: path.to_owned(),
            body: body.to_string(),
            authorization: Some("Bearer producer"),
            idempotency_key: self.key,
            ..Ask::default()
        };
        let asked_at = sim.now();
        let responded = ask_instance(&sim, Role::Intake, &what, instance, self.dies_in).await;
        self.judge(&sim, responded, asked_at);
    }

    fn judge(&self, sim: &Sim, responded: Responded, asked_at: i64) {
        let (oracle, name) = (&sim.oracle, &self.fact.name);
        let ((status, body), row) = (responded.unwrap_or((0, Json::Null)), oracle.row_of(name));
        let is_contested = oracle.stated_both([name.as_str()].into_iter());
        match status {
            200 | 202 => {
                let id = body["intents"].get(0).unwrap_or(&body)["id"]
                    .as_str()
                    .unwrap_or_default();
                oracle.told(name, id, asked_at, sim.now());
                if row.is_none_or(|row| row.id != id) {
                    oracle.violation(G1, format!("{name} was accepted as {id}, which is not its mail"));
                }
            }
            409 if !is_contested => oracle.violation(I2, format!("{name} was refused for another's conflict")),
            _ if self.is_only
                && row.is_some()
                && (body["code"] == "database_busy" || body["code"] == "database_refused") =>
            {
                oracle.violation(
                    I3,
                    format!("{name} is recorded, and its caller was told that it is not"),
                );
            }
            _ => {}
        }
        if self.is_quiet && self.dies_in.is_none() && !is_contested {
            oracle.report().checked(G1);
            let ms = sim.now() - asked_at;
            if !(200..300).contains(&status) || ms > RESPONSE_MS {
                oracle.violation(G1, format!("{name} did nothing wrong, and got {status} after {ms} ms"));
            } else if ms > 1_000 {
                oracle.report().event("group: a caller outlived its leader");
            }
        }
    }
}
