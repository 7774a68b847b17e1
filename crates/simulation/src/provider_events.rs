//! Simulates provider events, such as deliveries and bounces, for the mails that a provider has accepted.
//!
//! Events reach the Worker in any order, twice, immediately, days late or never. The oracle, the simulation's invariant
//! checker, records each event when it is created and when the Worker accepts it. A valid event that is refused
//! violates `NothingLost`.

use std::cell::Cell;
use std::rc::Rc;

use sealpost::mail::time::Millis;
use sealpost_provider_model::binding::to_cloudflare_event;
use sealpost_provider_model::webhook::sign;
use serde_json::{Map, Value as Json, json};

use super::choices::{Choices, RandomStream};
use super::endpoints::{EVENTS_QUEUE, SimRequest, send_request};
use super::faults::{EventFault, PROVIDER_EVENTS};
use super::invariant::Invariant;
use super::oracle::{ReportedEvent, Role};
use super::plan::{Fact, WorkerVersion, hash_of};
use super::sim::Sim;

/// The webhook signing secret in the test settings.
const SECRET: &str = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
/// The provider's wait before each delivery attempt of an event, in ms.
const RETRY_WAITS_MS: [i64; 8] = [
    0, 5_000, 300_000, 1_800_000, 7_200_000, 18_000_000, 36_000_000, 36_000_000,
];
/// The maximum age of a signature, minus a margin for clock skew, in ms.
const TOLERANCE_MS: i64 = 295_000;
const HOUR_MS: i64 = 3_600_000;
/// Identifies Cloudflare's events, which arrive through a queue and not by HTTP.
const CLOUDFLARE_EVENT_PREFIX: &str = "cf.email.sending.message.";

/// Stands for the type of an event: a permanent bounce with this reply, which suppresses nobody.
pub const BOUNCED_FOR_SENDER: &str = "bounced for the sender";
const DMARC_REPLY: &str = "smtp; 550 5.7.26 Unauthenticated email is not accepted due to the domain's DMARC policy";

/// How the provider's events behave in one run.
pub struct Webhooks {
    /// Whether newly accepted mails get random events.
    active: Cell<bool>,
    enabled_faults: Vec<EventFault>,
    /// The number of event ids issued so far.
    ids: Cell<u64>,
}

/// An event to send: its type, additional payload fields, and whether it should suppress the recipient.
#[derive(Clone)]
struct PlannedEvent {
    event_type: &'static str,
    extra: Json,
    suppresses: bool,
}

impl PlannedEvent {
    fn is_soft_bounce(&self) -> bool {
        self.event_type == "bounced" && self.extra["bounce"]["type"] != "Permanent"
    }

    fn resembles_out_of_office(&self) -> bool {
        self.extra["bounce"]["type"] == "Transient" && self.extra["bounce"]["subType"] == "General"
    }
}

/// Whether an event has the tags and headers that name Sealpost's id of its mail.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum MailId {
    Included,
    Omitted,
}

impl Webhooks {
    /// Draws the behaviour for a run. 600 runs in 1,000 have random events, and each fault is enabled in 400 of 1,000
    /// such runs.
    pub fn draw(choices: &Choices) -> Self {
        let active = choices.chance(RandomStream::EventsAndPeople, 600);
        Self {
            active: Cell::new(active),
            enabled_faults: PROVIDER_EVENTS
                .into_iter()
                .filter(|_| active && choices.chance(RandomStream::EventsAndPeople, 400))
                .collect(),
            ids: Cell::new(0),
        }
    }

    /// Stops random events for new mails, so that a scripted scenario controls all their events.
    pub fn stop_random_events(&self) {
        self.active.set(false);
    }

    fn fresh_id(&self) -> String {
        self.ids.set(self.ids.get() + 1);
        format!("msg_{}", self.ids.get())
    }
}

/// Draws whether to inject a fault, if the run has it enabled and its fault phase is not over.
fn draws_fault(sim: &Sim, fault: EventFault, permille: u32) -> bool {
    let is_injected = !sim.faults_are_over.get()
        && sim.webhooks.enabled_faults.contains(&fault)
        && sim.choices.chance(RandomStream::EventsAndPeople, permille);
    if is_injected {
        sim.count_fault(fault.name());
    }
    is_injected
}

fn plain(event_type: &'static str) -> PlannedEvent {
    let suppresses = event_type == "complained";
    PlannedEvent {
        event_type,
        extra: json!({}),
        suppresses,
    }
}

fn bounce(kind: &str) -> PlannedEvent {
    PlannedEvent {
        event_type: "bounced",
        extra: json!({ "bounce": { "type": kind, "subType": "General", "message": "no", "diagnosticCode": [] } }),
        suppresses: kind == "Permanent",
    }
}

fn bounce_for_sender() -> PlannedEvent {
    let mut planned = bounce("Permanent");
    planned.extra["bounce"]["diagnosticCode"] = json!([DMARC_REPLY]);
    planned.suppresses = false;
    planned
}

fn full_mailbox() -> PlannedEvent {
    let mut planned = bounce("Transient");
    planned.extra["bounce"]["subType"] = json!("MailboxFull");
    planned
}

/// Draws the sequence of events for one mail.
fn draw_events(sim: &Sim) -> Vec<PlannedEvent> {
    match sim.choices.below(RandomStream::EventsAndPeople, 11) {
        0 => vec![plain("sent"), plain("delivered")],
        1 => vec![plain("delivered"), full_mailbox()],
        // An out-of-office reply is reported as a transient bounce.
        2 => vec![
            plain("delivered"),
            bounce("Transient"),
            plain("opened"),
            plain("clicked"),
        ],
        3 => vec![plain("sent"), plain("delivery_delayed"), plain("delivered")],
        4 => vec![plain("sent"), bounce("Permanent")],
        5 => vec![plain("sent"), bounce("Transient"), plain("delivered")],
        6 => vec![plain("sent"), bounce("Undetermined"), plain("delivered")],
        7 => vec![plain("sent"), plain("delivered"), plain("complained")],
        8 => vec![plain("sent"), plain("suppressed")],
        9 => vec![plain("scheduled"), plain("sent"), plain("failed")],
        _ => vec![plain("delivered"), bounce("Permanent"), plain("complained")],
    }
}

/// Schedules random events for a mail that the provider account `scope` has just accepted.
pub fn schedule_events(sim: &Rc<Sim>, scope: &str, message_id: &str, to: &[String]) {
    if !sim.webhooks.active.get() {
        return;
    }
    // All the events concern one of the recipients.
    let to = &to[sim
        .choices
        .below(RandomStream::FullMessages, u32::try_from(to.len()).expect("few")) as usize];
    let mut after = 0;
    for planned in draw_events(sim) {
        after += match sim.choices.below(RandomStream::EventsAndPeople, 4) {
            // Two events with the same timestamp.
            0 => 0,
            1 => i64::from(sim.choices.below(RandomStream::EventsAndPeople, 1_000)),
            _ => i64::from(sim.choices.below(RandomStream::EventsAndPeople, 120_000)),
        };
        let (world, scope, id, to) = (Rc::clone(sim), scope.to_owned(), message_id.to_owned(), to.clone());
        sim.kernel.spawn(async move {
            world.kernel.sleep(after).await;
            deliver_with_faults(&world, &scope, &id, planned, &to).await;
        });
    }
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
    if gets_provider_events(sim, fact) {
        send_events_about(sim, &row.id, &fact.to, draw_types);
    }
}

/// Makes the provider send these events about what it has accepted of one row.
pub fn send_events_about<const N: usize>(
    sim: &Rc<Sim>,
    row_id: &str,
    to: &str,
    draw_types: impl Fn() -> [&'static str; N],
) {
    // Look up each accepted message in all provider accounts.
    let scopes = Vec::from_iter(sim.providers.borrow().keys().cloned());
    for id in sim.oracle.accepted_message_ids(row_id) {
        for scope in scopes
            .iter()
            .filter(|scope| sim.with_provider(scope, |model| model.ledger().find(&id).is_some()))
        {
            for event_type in draw_types() {
                send_event(sim, scope, &id, to, event_type, MailId::Included);
            }
        }
    }
}

/// Sends one event immediately.
pub fn send_event(sim: &Rc<Sim>, scope: &str, message_id: &str, to: &str, event_type: &'static str, mail_id: MailId) {
    let planned = match event_type {
        "bounced" => bounce("Permanent"),
        BOUNCED_FOR_SENDER => bounce_for_sender(),
        _ => plain(event_type),
    };
    let Some((body, reported)) = build_event(sim, scope, message_id, &planned, to, mail_id) else {
        panic!("the provider knows {message_id}");
    };
    let (world, event_id) = (Rc::clone(sim), sim.webhooks.fresh_id());
    sim.kernel.spawn(async move {
        post_with_retries(&world, &event_id, &body, Some(reported)).await;
    });
}

/// Builds an event's body and the oracle's record of it. Returns `None` if the provider has no such mail or event.
fn build_event(
    sim: &Sim,
    scope: &str,
    message_id: &str,
    planned: &PlannedEvent,
    to: &str,
    mail_id: MailId,
) -> Option<(String, ReportedEvent)> {
    let mut extra: Map<String, Json> = planned.extra.as_object().cloned().unwrap_or_default();
    if mail_id == MailId::Omitted {
        extra.insert("tags".to_owned(), Json::Null);
        extra.insert("headers".to_owned(), Json::Null);
    }
    let at = sim.now();
    let kind = format!("email.{}", planned.event_type);
    let via_cloudflare = sim.with_provider(scope, |model| {
        model.ledger().find(message_id).is_some_and(|sent| sent.is_binding)
    });
    let mut body = sim.with_provider(scope, |model| {
        model.event_about(Millis::new(at), message_id, &kind, to, extra).ok()
    })?;
    let hash = hash_of(sim.config(WorkerVersion::First), to);
    if via_cloudflare {
        body = to_cloudflare_event(&body, &format!("{message_id}-{}-{at}-{hash:.8}", planned.event_type))?;
    }
    // Cloudflare's events never have tags.
    let tagged = mail_id == MailId::Included && !via_cloudflare;
    let person = names_recipient(sim, scope, message_id, to).then_some(hash);
    let reported = ReportedEvent {
        message_id: message_id.to_owned(),
        event_type: planned.event_type,
        at,
        tagged,
        suppresses: person.clone().filter(|_| planned.suppresses),
        person,
        acknowledged_at: 0,
        is_soft: planned.is_soft_bounce(),
        may_be_out_of_office: !via_cloudflare && planned.resembles_out_of_office(),
    };
    sim.oracle.record_provider_event(&reported);
    Some((body, reported))
}

/// Whether an event about this recipient makes clear who is meant. Cloudflare's always does.
///
/// Resend's event about a cc or bcc recipient lists the mail's To addresses instead. The Worker can therefore be sure
/// who is meant only if that person is the mail's sole recipient, or one of several To addresses.
pub fn names_recipient(sim: &Sim, scope: &str, message_id: &str, to: &str) -> bool {
    sim.with_provider(scope, |model| {
        model.ledger().find(message_id).is_some_and(|sent| {
            let mail = &sent.mail;
            let is_one_of_several = mail.to.len() > 1 && mail.to.iter().any(|one| one.contains(to));
            sent.is_binding || mail.recipients().count() == 1 || is_one_of_several
        })
    })
}

/// Creates an event and delivers it. It may lose its tags, get lost or arrive twice.
async fn deliver_with_faults(sim: &Rc<Sim>, scope: &str, message_id: &str, planned: PlannedEvent, to: &str) {
    let mail_id = if draws_fault(sim, EventFault::Untagged, 200) {
        MailId::Omitted
    } else {
        MailId::Included
    };
    let Some((body, reported)) = build_event(sim, scope, message_id, &planned, to, mail_id) else {
        return;
    };
    // Count the event for the coverage report, which calls provider events "news".
    sim.oracle.report().count_situation(match planned.event_type {
        "complained" => "news: complained",
        "bounced" => "news: bounced",
        "delivered" => "news: delivered",
        _ => "news: other",
    });
    send_foreign_events(sim);
    if draws_fault(sim, EventFault::Lost, 150) {
        return;
    }
    let event_id = sim.webhooks.fresh_id();
    let wait = draw_delay_ms(sim);
    if draws_fault(sim, EventFault::Duplicated, 250) {
        // If two webhooks point at the Worker, the same event arrives under two ids.
        let second = if sim.choices.chance(RandomStream::EventsAndPeople, 300) {
            sim.webhooks.fresh_id()
        } else {
            event_id.clone()
        };
        let (world, event_id, body, reported) = (Rc::clone(sim), second, body.clone(), reported.clone());
        let again = wait + draw_delay_ms(sim);
        sim.kernel.spawn(async move {
            world.kernel.sleep(again).await;
            post_with_retries(&world, &event_id, &body, Some(reported)).await;
        });
    }
    sim.kernel.sleep(wait).await;
    post_with_retries(sim, &event_id, &body, Some(reported)).await;
}

/// Draws an event's delivery delay: none, hours, days, or normally up to 3 s.
fn draw_delay_ms(sim: &Sim) -> i64 {
    if draws_fault(sim, EventFault::Immediate, 400) {
        0
    } else if draws_fault(sim, EventFault::HoursLate, 100) {
        HOUR_MS + i64::from(sim.choices.below(RandomStream::EventsAndPeople, 20_000_000))
    } else if draws_fault(sim, EventFault::DaysLate, 60) {
        24 * HOUR_MS + i64::from(sim.choices.below(RandomStream::EventsAndPeople, 400_000_000))
    } else {
        i64::from(sim.choices.below(RandomStream::EventsAndPeople, 3_000))
    }
}

/// Sometimes sends foreign or malformed events. The Worker must accept them without changing any mail.
fn send_foreign_events(sim: &Rc<Sim>) {
    let time = Millis::new(sim.now()).to_string();
    let mut bodies = Vec::new();
    // An event from another environment that names one of our mails.
    if draws_fault(sim, EventFault::OtherEnvironment, 100) {
        let rows = sim.oracle.rows();
        let id = rows.keys().next().cloned().unwrap_or_default();
        bodies.push(json!({ "type": "email.complained", "created_at": time, "data": {
            "email_id": "of-staging", "to": ["a@example.org"],
            "tags": { "sealpost_env": "staging", "sealpost_id": id } } }));
    }
    if draws_fault(sim, EventFault::UnknownMail, 100) {
        bodies.push(json!({ "type": "email.bounced", "created_at": time, "data": {
            "email_id": format!("unknown-{}", sim.now()), "to": ["b@example.org"], "bounce": { "type": "Permanent" } } }));
    }
    // An unknown event type, and a body that is no event.
    if draws_fault(sim, EventFault::Malformed, 100) {
        bodies.push(json!({ "type": "email.teleported", "created_at": time, "data": null }));
        bodies.push(json!(["what?"]));
    }
    for body in bodies {
        let (world, event_id) = (Rc::clone(sim), sim.webhooks.fresh_id());
        sim.kernel.spawn(async move {
            post_with_retries(&world, &event_id, &body.to_string(), None).await;
        });
    }
}

/// Sends an event until the Worker accepts it or the retries are used up.
async fn post_with_retries(sim: &Rc<Sim>, event_id: &str, body: &str, reported: Option<ReportedEvent>) {
    for wait in RETRY_WAITS_MS {
        sim.kernel.sleep(wait).await;
        let (faults_were_over, signed_at) = (sim.faults_are_over.get(), sim.now());
        match post(sim, event_id, body).await {
            Some(200..=299) => {
                if let Some(reported) = reported {
                    let acknowledged_at = sim.now();
                    sim.oracle.check_acknowledged_event(
                        ReportedEvent {
                            acknowledged_at,
                            ..reported
                        },
                        &sim.store,
                    );
                }
                return;
            }
            // The signature expired on the way. The retry is signed again.
            Some(401) if sim.now() - signed_at > TOLERANCE_MS => {}
            // Too early: the provider call that will identify the event's mail is still running.
            Some(425) => {}
            Some(status @ 400..=499) => {
                let what = format!("a right event was refused with {status}");
                sim.oracle.report_violation(Invariant::NothingLost, what);
                return;
            }
            // The request began during the fault phase, so a 5xx is legitimate.
            Some(_) if !faults_were_over => {}
            Some(status) => {
                let what = format!("an event was answered {status} although nothing is wrong");
                sim.oracle.report_violation(Invariant::NothingLost, what);
            }
            None => {}
        }
    }
    sim.oracle.report().count_situation("news: the provider gave up");
}

/// Makes one delivery attempt. Returns the status, or `None` if no response came.
async fn post(sim: &Rc<Sim>, event_id: &str, body: &str) -> Option<u16> {
    if body.contains(CLOUDFLARE_EVENT_PREFIX) {
        let request = SimRequest {
            path: EVENTS_QUEUE.to_owned(),
            body: body.to_owned(),
            ..SimRequest::default()
        };
        return send_request(sim, Role::ProviderEvents, &request)
            .await
            .map(|(status, _)| status);
    }
    let now_s = sim.now().div_euclid(1_000);
    let signature = sign(SECRET, event_id, now_s, body).expect("the secret signs");
    let request = SimRequest {
        method: "POST",
        path: "/v1/receipts/resend".to_owned(),
        body: body.to_owned(),
        signature: Some([event_id.to_owned(), now_s.to_string(), signature]),
        ..SimRequest::default()
    };
    send_request(sim, Role::ProviderEvents, &request)
        .await
        .map(|(status, _)| status)
}
