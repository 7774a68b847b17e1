//! The provider's webhooks: what becomes of a mail after it was accepted, and how the events of it reach the program: in
//! any order, twice, at once, hours or days late, or never.

use std::cell::Cell;
use std::rc::Rc;

use sealpost::mail::time::Millis;
use sealpost_provider_model::binding::event_of;
use sealpost_provider_model::webhook::sign;
use serde_json::{Map, Value as Json, json};

use super::choices::{Choices, Subject};
use super::endpoints::{Ask, EVENTS_QUEUE, ask};
use super::faults::WEBHOOKS;
use super::oracle::{Role, Told};
use super::report::Invariant;
use super::setting::{Program, hash_of};
use super::sim::Sim;

/// The secret in the settings of the tests.
const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
/// When the provider sends an event again that was not taken, each time after the try before, in ms.
const REPEATS_MS: [i64; 8] = [
    0, 5_000, 300_000, 1_800_000, 7_200_000, 18_000_000, 36_000_000, 36_000_000,
];
/// How old a signature may be, less what two clocks differ, in ms.
const TOLERANCE_MS: i64 = 295_000;
const HOUR_MS: i64 = 3_600_000;
/// What stands in every event that comes through a queue.
const BINDINGS_EVENT: &str = "cf.email.sending.message.";

/// How the provider's events behave in one run.
pub struct Webhooks {
    active: Cell<bool>,
    faults: [bool; WEBHOOKS.len()],
    ids: Cell<u64>,
}

/// One kind of news, with what belongs to it.
#[derive(Clone)]
struct Item {
    event_type: &'static str,
    extra: Json,
    suppresses: bool,
}

impl Webhooks {
    pub fn draw(choices: &Choices) -> Self {
        let active = choices.chance(Subject::EventKind, 600);
        Self {
            active: Cell::new(active),
            faults: std::array::from_fn(|_| active && choices.chance(Subject::EventKind, 400)),
            ids: Cell::new(0),
        }
    }

    /// From now on the provider reports on new mails only what a scene makes it report.
    pub fn fall_silent(&self) {
        self.active.set(false);
    }

    fn fresh_id(&self) -> String {
        self.ids.set(self.ids.get() + 1);
        format!("msg_{}", self.ids.get())
    }
}

/// Whether this event meets a fault of the run.
fn meets(sim: &Sim, fault: usize, permille: u32) -> bool {
    let met = !sim.quiet.get() && sim.webhooks.faults[fault] && sim.choices.chance(Subject::EventKind, permille);
    if met {
        sim.counted(WEBHOOKS[fault]);
    }
    met
}

fn item(event_type: &'static str) -> Item {
    let suppresses = event_type == "complained";
    Item {
        event_type,
        extra: json!({}),
        suppresses,
    }
}

fn bounce(kind: &str) -> Item {
    Item {
        event_type: "bounced",
        extra: json!({ "bounce": { "type": kind, "subType": "General", "message": "no", "diagnosticCode": [] } }),
        suppresses: kind == "Permanent",
    }
}

fn full_mailbox() -> Item {
    let mut item = bounce("Transient");
    item.extra["bounce"]["subType"] = json!("MailboxFull");
    item
}

/// What becomes of a mail.
fn story(sim: &Sim) -> Vec<Item> {
    match sim.choices.below(Subject::EventKind, 11) {
        0 => vec![item("sent"), item("delivered")],
        1 => vec![item("delivered"), full_mailbox()],
        // An absence note comes back.
        2 => vec![item("delivered"), bounce("Transient"), item("opened"), item("clicked")],
        3 => vec![item("sent"), item("delivery_delayed"), item("delivered")],
        4 => vec![item("sent"), bounce("Permanent")],
        5 => vec![item("sent"), bounce("Transient"), item("delivered")],
        6 => vec![item("sent"), bounce("Undetermined"), item("delivered")],
        7 => vec![item("sent"), item("delivered"), item("complained")],
        8 => vec![item("sent"), item("suppressed")],
        9 => vec![item("scheduled"), item("sent"), item("failed")],
        _ => vec![item("delivered"), bounce("Permanent"), item("complained")],
    }
}

/// The provider has accepted a mail: from now on it talks about it.
pub fn follow(sim: &Rc<Sim>, scope: &str, message_id: &str, to: &[String]) {
    if !sim.webhooks.active.get() {
        return;
    }
    // The story is about one of its recipients.
    let to = &to[sim.choices.below(Subject::Whole, u32::try_from(to.len()).expect("few")) as usize];
    let mut after = 0;
    for item in story(sim) {
        after += match sim.choices.below(Subject::EventKind, 4) {
            // Two things happen in the same moment.
            0 => 0,
            1 => i64::from(sim.choices.below(Subject::EventKind, 1_000)),
            _ => i64::from(sim.choices.below(Subject::EventKind, 120_000)),
        };
        let (world, scope, id, to) = (Rc::clone(sim), scope.to_owned(), message_id.to_owned(), to.clone());
        sim.kernel.spawn(0, async move {
            world.kernel.sleep(after).await;
            happens(&world, &scope, &id, item, &to).await;
        });
    }
}

/// Something happens to a mail now, and the provider says so at once.
pub fn tell(sim: &Rc<Sim>, scope: &str, message_id: &str, to: &str, event_type: &'static str, tagged: bool) {
    let item = if event_type == "bounced" {
        bounce("Permanent")
    } else {
        item(event_type)
    };
    let Some((body, told)) = event(sim, scope, message_id, &item, to, tagged) else {
        panic!("the provider knows {message_id}");
    };
    let (world, event_id) = (Rc::clone(sim), sim.webhooks.fresh_id());
    sim.kernel.spawn(0, async move {
        send(&world, &event_id, &body, Some(told)).await;
    });
}

/// The event of something that happens now; nothing where the provider has forgotten the mail.
fn event(sim: &Sim, scope: &str, message_id: &str, item: &Item, to: &str, tagged: bool) -> Option<(String, Told)> {
    let mut extra: Map<String, Json> = item.extra.as_object().cloned().unwrap_or_default();
    if !tagged {
        extra.insert("tags".to_owned(), Json::Null);
        extra.insert("headers".to_owned(), Json::Null);
    }
    let at = sim.now();
    let kind = format!("email.{}", item.event_type);
    let (body, is_binding, is_named) = sim.with_provider(scope, |model| {
        let sent = model.ledger().find(message_id);
        let is_binding = sent.is_some_and(|sent| sent.is_binding);
        // Resend's event about a copy lists `to`, and so looks like one about the only address there.
        let is_named = sent.map(|sent| &sent.mail).is_some_and(|mail| {
            mail.recipients().count() == 1 || (mail.to.len() > 1 && mail.to.iter().any(|one| one.contains(to)))
        });
        (
            model.event_about(Millis::new(at), message_id, &kind, to, extra).ok(),
            is_binding,
            is_named,
        )
    });
    let (body, tagged) = if is_binding {
        (
            event_of(&body?, &format!("{message_id}-{}-{at}", item.event_type))?,
            false,
        )
    } else {
        (body?, tagged)
    };
    let suppresses = item.suppresses && (is_binding || is_named);
    let told = Told {
        message_id: message_id.to_owned(),
        event_type: item.event_type,
        at,
        tagged,
        suppresses: suppresses.then(|| hash_of(sim.config(Program::First), to)),
        heard_at: 0,
        is_soft: item.event_type == "bounced" && item.extra["bounce"]["type"] != "Permanent",
        may_be_absence: !is_binding
            && item.extra["bounce"]["type"] == "Transient"
            && item.extra["bounce"]["subType"] == "General",
    };
    sim.oracle.said(&told);
    Some((body, told))
}

/// Something happens to a mail, and the provider says so.
async fn happens(sim: &Rc<Sim>, scope: &str, message_id: &str, item: Item, to: &str) {
    let tagged = !meets(sim, 5, 200);
    let Some((body, told)) = event(sim, scope, message_id, &item, to, tagged) else {
        return;
    };
    sim.oracle.report().event(match item.event_type {
        "complained" => "news: complained",
        "bounced" => "news: bounced",
        "delivered" => "news: delivered",
        _ => "news: other",
    });
    strangers(sim);
    if meets(sim, 1, 150) {
        return;
    }
    let event_id = sim.webhooks.fresh_id();
    let wait = wait_ms(sim);
    if meets(sim, 0, 250) {
        // Where two endpoints lead here, the same news comes under two ids.
        let second = if sim.choices.chance(Subject::EventKind, 300) {
            sim.webhooks.fresh_id()
        } else {
            event_id.clone()
        };
        let (world, event_id, body, told) = (Rc::clone(sim), second, body.clone(), told.clone());
        let again = wait + wait_ms(sim);
        sim.kernel.spawn(0, async move {
            world.kernel.sleep(again).await;
            send(&world, &event_id, &body, Some(told)).await;
        });
    }
    sim.kernel.sleep(wait).await;
    send(sim, &event_id, &body, Some(told)).await;
}

/// How long an event is on its way.
fn wait_ms(sim: &Sim) -> i64 {
    if meets(sim, 4, 400) {
        0
    } else if meets(sim, 2, 100) {
        HOUR_MS + i64::from(sim.choices.below(Subject::EventKind, 20_000_000))
    } else if meets(sim, 3, 60) {
        24 * HOUR_MS + i64::from(sim.choices.below(Subject::EventKind, 400_000_000))
    } else {
        i64::from(sim.choices.below(Subject::EventKind, 3_000))
    }
}

/// Events that are none of ours, or that nobody understands: each must be taken, and change no row.
fn strangers(sim: &Rc<Sim>) {
    let time = Millis::new(sim.now()).to_string();
    let mut bodies = Vec::new();
    if meets(sim, 6, 100) {
        let rows = sim.oracle.rows();
        let id = rows.keys().next().cloned().unwrap_or_default();
        bodies.push(json!({ "type": "email.complained", "created_at": time, "data": {
            "email_id": "of-staging", "to": ["a@example.org"],
            "tags": { "sealpost_env": "staging", "sealpost_id": id } } }));
    }
    if meets(sim, 7, 100) {
        bodies.push(json!({ "type": "email.bounced", "created_at": time, "data": {
            "email_id": format!("unknown-{}", sim.now()), "to": ["b@example.org"], "bounce": { "type": "Permanent" } } }));
    }
    if meets(sim, 8, 100) {
        bodies.push(json!({ "type": "email.teleported", "created_at": time, "data": null }));
        bodies.push(json!(["what?"]));
    }
    for body in bodies {
        let (world, event_id) = (Rc::clone(sim), sim.webhooks.fresh_id());
        sim.kernel.spawn(0, async move {
            send(&world, &event_id, &body.to_string(), None).await;
        });
    }
}

/// Sends an event until it is taken, or until the provider gives up.
async fn send(sim: &Rc<Sim>, event_id: &str, body: &str, told: Option<Told>) {
    for wait in REPEATS_MS {
        sim.kernel.sleep(wait).await;
        let (quiet, signed_at) = (sim.quiet.get(), sim.now());
        match post(sim, event_id, body).await {
            Some(200..=299) => {
                if let Some(told) = told {
                    let heard_at = sim.now();
                    sim.oracle.heard(Told { heard_at, ..told }, &sim.store);
                }
                return;
            }
            // It was on its way for so long that its signature is too old; the next one is fresh.
            Some(401) if sim.now() - signed_at > TOLERANCE_MS => {}
            Some(425) => {}
            Some(status @ 400..=499) => {
                let what = format!("a right event was refused with {status}");
                sim.oracle.violation(Invariant::I1, what);
                return;
            }
            // Written before the quiet, and answered in it: what went wrong then may be told now.
            Some(_) if !quiet => {}
            Some(status) => {
                let what = format!("an event was answered {status} although nothing is wrong");
                sim.oracle.violation(Invariant::I1, what);
            }
            None => {}
        }
    }
    sim.oracle.report().event("news: the provider gave up");
}

/// One request to the endpoint; `None` where no response came.
async fn post(sim: &Rc<Sim>, event_id: &str, body: &str) -> Option<u16> {
    if body.contains(BINDINGS_EVENT) {
        let what = Ask {
            path: EVENTS_QUEUE.to_owned(),
            body: body.to_owned(),
            ..Ask::default()
        };
        return ask(sim, Role::Receipts, &what).await.map(|(status, _)| status);
    }
    let now_s = sim.now().div_euclid(1_000);
    let signature = sign(SECRET, event_id, now_s, body).expect("the secret signs");
    let what = Ask {
        method: "POST",
        path: "/v1/receipts/resend".to_owned(),
        body: body.to_owned(),
        signature: Some([event_id.to_owned(), now_s.to_string(), signature]),
        ..Ask::default()
    };
    ask(sim, Role::Receipts, &what).await.map(|(status, _)| status)
}
