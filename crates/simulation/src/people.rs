//! Simulated people who call the API while mails are being sent.
//!
//! Operators resolve `unknown` mails (which may or may not have been sent), retry dead letters (mails that were given
//! up), purge the queue (cancel in bulk), suppress addresses and replay quarantined input. Apps cancel mails, and
//! recipients unsubscribe.
//!
//! The oracle, the simulation's invariant checker, supplies the mails' rows and what the provider really accepted. A
//! valid request that is refused violates `NothingLost`, unless its status is listed as tolerated, as in `&[409]`.

use std::rc::Rc;

use sealpost::mail::message::unsubscribe::token;
use serde_json::{Value as Json, json};

use super::choices::{Choices, RandomStream};
use super::endpoints::{SimRequest, send_request};
use super::invariant::Invariant;
use super::oracle::Role;
use super::plan::Fact;
use super::plan::WorkerVersion;
use super::sim::Sim;
use super::store::OutboxRow;

pub const OPERATOR: &str = "Bearer operator";
const APP: &str = "Bearer producer";
/// The most attempts for one request, and the wait between two attempts in ms.
const ATTEMPTS_MAX: u32 = 4;
const RETRY_MS: i64 = 20_000;
/// If the provider has no mail this long after the last call, in ms, none was sent: every running call has ended by
/// then.
const KNOWN_AFTER_MS: i64 = 300_000;

/// How busy people are in one run.
pub struct People {
    /// The number of random operations during the fault phase.
    operations: u32,
    /// Whether operators resolve unknown mails and dead letters after the fault phase.
    resolve_leftovers: bool,
}

impl People {
    pub fn draw(choices: &Choices) -> Self {
        let active = choices.chance(RandomStream::EventsAndPeople, 500);
        Self {
            operations: if active {
                1 + choices.below(RandomStream::EventsAndPeople, 8)
            } else {
                0
            },
            resolve_leftovers: choices.chance(RandomStream::EventsAndPeople, 500),
        }
    }
}

/// Schedules random operations for the fault phase, the first part of a run, in which faults are injected.
pub fn start(sim: &Rc<Sim>) {
    let fault_phase_ms = u32::try_from(sim.plan.fault_phase_ms).expect("hours");
    for _ in 0..sim.people.operations {
        let at = i64::from(sim.choices.below(RandomStream::EventsAndPeople, fault_phase_ms));
        sim.spawn_after(at, async move |world| {
            perform_random_operation(&world).await;
        });
    }
}

/// In some runs, resolves all unknown mails and retries the dead letters. Returns whether this run does.
pub fn resolve_leftovers(sim: &Rc<Sim>) -> bool {
    if !sim.people.resolve_leftovers {
        return false;
    }
    sim.note(|| "people tidy up".to_owned());
    let rows = sim.oracle.rows();
    for row in rows.values().filter(|row| needs_verdict(row)) {
        let (world, row) = (Rc::clone(sim), row.clone());
        sim.kernel.spawn(async move { judge(&world, &row).await });
    }
    let world = Rc::clone(sim);
    sim.kernel.spawn(async move {
        recover_dead_letters(&world).await;
    });
    true
}

fn needs_verdict(row: &OutboxRow) -> bool {
    row.status == "unknown" && row.resolved_at.is_none()
}

async fn perform_random_operation(sim: &Rc<Sim>) {
    match sim.choices.below(RandomStream::EventsAndPeople, 9) {
        0 | 1 => {
            let rows = sim.oracle.rows();
            if let Some(row) = rows.values().find(|row| needs_verdict(row)) {
                judge(sim, row).await;
            }
        }
        2 => recover_dead_letters(sim).await,
        3 => lift_suppression(sim).await,
        4 => suppress_recipient(sim).await,
        5 => {
            if let Some(row) = random_row(sim) {
                unsubscribe_recipient(sim, &row).await;
            }
        }
        6 => {
            if let Some(row) = random_row(sim) {
                cancel(sim, &row).await;
            }
        }
        7 => replay_quarantined(sim).await,
        _ => purge(sim).await,
    }
}

fn random_row(sim: &Sim) -> Option<OutboxRow> {
    let rows = sim.oracle.rows();
    let count = u32::try_from(rows.len()).expect("few");
    let index = sim.choices.below(RandomStream::EventsAndPeople, count) as usize;
    rows.values().nth(index).cloned()
}

async fn lift_suppression(sim: &Rc<Sim>) {
    const LATEST_NEWS: &str = "SELECT coalesce(max(received_at), 0) FROM receipts
        WHERE at IN (SELECT news_at FROM suppressions WHERE recipient_hash = ?1)";
    // Prefer a recipient who is suppressed, so that there is something to lift.
    let suppressed = sim.store.suppressed();
    let is_suppressed = |row: &&OutboxRow| suppressed.contains(&(row.recipient_hash.clone(), "*".to_owned()));
    let row = sim.oracle.rows().values().find(is_suppressed).cloned();
    if let Some(row) = row.or_else(|| random_row(sim)) {
        let operation = json!({ "recipientHash": row.recipient_hash, "note": "somebody called" });
        let path = "/v1/suppressions/lift".to_owned();
        // The lift may be refused only if a bounce or a complaint of this recipient has overtaken it.
        let news = || sim.store.one_number(LATEST_NEWS, &row.recipient_hash);
        let (asked_at, news_before) = (sim.now(), news());
        let response = post_operation(sim, "operator: lifts", path, &operation, &[404, 409]).await;
        // An event that came just before has done so too, if its instance's clock then showed a later time than the
        // slowest clock does now. The lift may be served by that one, which cannot tell which came first.
        let slowest_skew_ms = sim.plan.skews.iter().min().expect("an instance");
        let is_overtaken = news() != news_before || news_before > asked_at + slowest_skew_ms;
        if response.is_some_and(|body| body["status"] == 409) && !is_overtaken {
            let what = format!("the lift of {asked_at} was refused, although no event has overtaken it");
            sim.oracle.report_violation(Invariant::NothingLost, what);
        }
    }
}

async fn suppress_recipient(sim: &Rc<Sim>) {
    let Some(row) = random_row(sim) else { return };
    sim.oracle.record_manual_suppression(&row.recipient_hash);
    let operation = json!({ "recipientHash": row.recipient_hash, "family": "*" });
    let path = "/v1/suppressions".to_owned();
    post_operation(sim, "operator: suppresses", path, &operation, &[]).await;
}

async fn replay_quarantined(sim: &Rc<Sim>) {
    // `parking` is the quarantine. `?1` is there only because `one_text` always binds an argument.
    const QUARANTINED: &str = "SELECT hash FROM parking WHERE state = 'parked' AND ?1 = '' LIMIT 1";
    if let Some(hash) = sim.store.one_text(QUARANTINED, "") {
        let path = format!("/v1/parking/{hash}/replay");
        post_operation(sim, "operator: replays", path, &json!({}), &[409]).await;
    }
}

async fn purge(sim: &Rc<Sim>) {
    let scope = sim
        .choices
        .one(RandomStream::EventsAndPeople, &["pending", "dead", "all"]);
    let limit = 1 + sim.choices.below(RandomStream::EventsAndPeople, 3);
    let operation = json!({ "scope": scope, "limit": limit, "note": "over" });
    let path = "/v1/queues/main/purge".to_owned();
    post_operation(sim, "operator: purges", path, &operation, &[]).await;
    // Undo some of the purges. The condition is only a way to select them.
    if scope == "pending" || limit == 1 {
        undo_purge(sim).await;
    }
}

/// After a short wait, sends one purged or failed mail again, and then retries all of them in bulk.
async fn undo_purge(sim: &Rc<Sim>) {
    sim.kernel.sleep(RETRY_MS).await;
    let rows = sim.oracle.rows();
    // An even `seq` selects about half of the mails.
    let has_ended = |row: &&OutboxRow| (row.cause == "purged" || row.status == "failed") && row.seq % 2 == 0;
    if let Some(row) = rows.values().find(has_ended) {
        send_again(sim, &row.id).await;
    }
    for scope in ["purged", "failed"] {
        let path = "/v1/queues/main/retry-dead".to_owned();
        post_operation(sim, "operator: brings back", path, &json!({ "scope": scope }), &[]).await;
    }
}

/// Cancels a mail as its app. 409 means that it is too late.
pub async fn cancel(sim: &Rc<Sim>, row: &OutboxRow) {
    let path = format!("/v1/intents/{}/cancel", row.id);
    post_operation_as(sim, APP, "producer: cancels", path, &json!({}), &[409]).await;
}

/// Sends every second dead letter again, and then retries them all.
async fn recover_dead_letters(sim: &Rc<Sim>) {
    let rows = sim.oracle.rows();
    for row in rows
        .values()
        .filter(|row| row.status == "dead_letter" && row.seq % 2 == 0)
    {
        send_again(sim, &row.id).await;
    }
    retry_dead(sim).await;
}

pub async fn send_again(sim: &Rc<Sim>, id: &str) {
    let path = format!("/v1/intents/{id}/send-again");
    post_operation(sim, "operator: sends again", path, &json!({}), &[409]).await;
}

pub async fn retry_dead(sim: &Rc<Sim>) {
    let path = "/v1/queues/outbox/retry-dead".to_owned();
    post_operation(sim, "operator: retries", path, &json!({ "limit": 100 }), &[]).await;
}

/// Resolves an `unknown` mail as a truthful operator would.
///
/// If the provider has the mail, the operator may declare it sent or request a look-up. If the provider certainly lacks
/// it, they may declare it not sent. Each choice is random. If they make none of them, they send the mail again, and
/// accept the risk of a duplicate.
pub async fn judge(sim: &Rc<Sim>, row: &OutboxRow) {
    let path = format!("/v1/unknown/{}/resolve", row.id);
    let mails = sim.oracle.accepted_message_ids(&row.id);
    // The provider's list is final once the fault phase is over and no call can still be running.
    let certain = sim.faults_are_over.get() && sim.oracle.last_call(row) + KNOWN_AFTER_MS < sim.now();
    let operation = match mails.first() {
        Some(id) if sim.choices.chance(RandomStream::EventsAndPeople, 500) => {
            json!({ "verdict": "sent", "messageId": id, "note": "seen there" })
        }
        Some(_) if sim.choices.chance(RandomStream::EventsAndPeople, 500) => {
            let path = format!("/v1/unknown/{}/look-up", row.id);
            post_operation(sim, "operator: looks up", path, &json!({}), &[409]).await;
            return;
        }
        None if certain && sim.choices.chance(RandomStream::EventsAndPeople, 500) => {
            sim.oracle.record_not_sent_verdict(row);
            json!({ "verdict": "not_sent", "note": "it is not there" })
        }
        _ => json!({ "verdict": "send_again", "note": "it matters" }),
    };
    let verdict = operation["verdict"].as_str().unwrap_or_default().to_owned();
    let Some(response) = post_operation(sim, "operator: judges", path, &operation, &[409]).await else {
        return;
    };
    if verdict == "send_again" && response["id"].is_string() {
        let id = response["id"].as_str().unwrap_or_default();
        sim.oracle.check_resend_response(&row.id, id);
    }
}

/// Posts an operation, such as a verdict on an `unknown` mail, in the background, with retries. 409
/// (already decided) counts as success.
pub fn start_operation(sim: &Rc<Sim>, path: String, body: &'static str) {
    let operation: Json = serde_json::from_str(body).expect("an operation is JSON");
    let world = Rc::clone(sim);
    sim.kernel.spawn(async move {
        // The mail's id in `/v1/unknown/{id}/resolve`. If the response names a resent copy, the oracle checks it.
        let mail_id = path.split('/').nth(3).unwrap_or_default().to_owned();
        let response = post_operation(&world, "operator: judges", path, &operation, &[409]).await;
        if let Some(again) = response
            .as_ref()
            .and_then(|response| response["resendOf"].as_str().and(response["id"].as_str()))
        {
            world.oracle.check_resend_response(&mail_id, again);
        }
    });
}

/// Posts an operation as an operator, with retries, and counts it under `name` in the coverage report. Returns the body
/// of a 2xx response, or of one with a tolerated status.
pub async fn post_operation(
    sim: &Rc<Sim>,
    name: &'static str,
    path: String,
    operation: &Json,
    tolerated: &[u16],
) -> Option<Json> {
    post_operation_as(sim, OPERATOR, name, path, operation, tolerated).await
}

async fn post_operation_as(
    sim: &Rc<Sim>,
    token: &'static str,
    name: &'static str,
    path: String,
    operation: &Json,
    tolerated: &[u16],
) -> Option<Json> {
    sim.oracle.report().count_situation(name);
    let request = SimRequest {
        method: "POST",
        path,
        body: operation.to_string(),
        authorization: Some(token),
        ..SimRequest::default()
    };
    for _ in 0..ATTEMPTS_MAX {
        match send_request(sim, Role::OperatorOrRecipient, &request).await {
            Some((status, body)) if (200..300).contains(&status) || tolerated.contains(&status) => return Some(body),
            Some((status @ 400..=499, body)) => {
                let what = format!("{name}: a right order was refused with {status} {}", body["code"]);
                sim.oracle.report_violation(Invariant::NothingLost, what);
                return None;
            }
            _ => {}
        }
        sim.kernel.sleep(RETRY_MS).await;
    }
    None
}

/// The recipient follows the mail's unsubscribe link, even if the mail has not been sent yet.
pub async fn unsubscribe_recipient(sim: &Rc<Sim>, row: &OutboxRow) {
    // A mail with several recipients never has a link.
    if sim
        .store
        .one_number("SELECT count(*) FROM outbox_recipients WHERE outbox_id = ?1", &row.id)
        > 0
    {
        return;
    }
    sim.oracle.report().count_situation("recipient: unsubscribes");
    sim.oracle.record_manual_suppression(&row.recipient_hash);
    let secret = &sim.config(WorkerVersion::First).recipient_secret;
    let request = SimRequest {
        method: "POST",
        path: format!("/v1/unsubscribe/{}", token(secret, &row.id)),
        body: "List-Unsubscribe=One-Click".to_owned(),
        ..SimRequest::default()
    };
    for _ in 0..ATTEMPTS_MAX {
        if let Some((200, _)) = send_request(sim, Role::OperatorOrRecipient, &request).await {
            return;
        }
        sim.kernel.sleep(RETRY_MS).await;
    }
}

/// How somebody stops a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    Cancel,
    Suppress,
    Unsubscribe,
}

pub const STOPS: [Stop; 3] = [Stop::Cancel, Stop::Suppress, Stop::Unsubscribe];

impl Stop {
    pub async fn apply_to(self, sim: &Rc<Sim>, fact: &Fact) {
        let Some(row) = sim.oracle.row_of(&fact.name) else {
            return;
        };
        match self {
            Self::Cancel => cancel(sim, &row).await,
            Self::Suppress => sim.suppress(&fact.to),
            Self::Unsubscribe => unsubscribe_recipient(sim, &row).await,
        }
    }
}
