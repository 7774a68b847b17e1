//! In runs with full-featured messages, simulates an app that uses the Resend-compatible API, and operators who
//! suppress or erase people. A *fact* stands for one mail, and violations go to the oracle, the invariant checker.

use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::{PEOPLE, STREAM, address};
use crate::endpoints::{SimRequest, send_request};
use crate::invariant::Invariant;
use crate::oracle::Role;
use crate::people::post_operation;
use crate::run::{run_one_tick, run_until};
use crate::schedule::TICK_MS;
use crate::sim::Sim;

/// The most attempts that an app makes for one request.
const ATTEMPTS_MAX: u32 = 5;
/// The hour after which the cron job deletes an unused file, plus a minute, in ms.
const GRACE_MS: i64 = 3_660_000;

/// Starts the app that uses Resend's API, and the operators who suppress and forget people. If the file store has
/// faults, also simulates other invocations that use up the memory for files.
pub fn start(sim: &Rc<Sim>) {
    let full_messages = &sim.plan.full_messages;
    if !full_messages.is_on {
        return;
    }
    crate::ports::start_memory_pressure(sim);
    let repetitions = sim.choices.below(STREAM, 2);
    if !full_messages.emails.is_empty() {
        for _ in 0..=repetitions {
            sim.spawn_after(random_delay_ms(sim), async |sim| send_emails(&sim).await);
        }
    }
    if sim.choices.chance(STREAM, 400) {
        let (delay_ms, to) = (random_delay_ms(sim), random_address(sim));
        sim.spawn_after(delay_ms, async move |sim| sim.suppress(&to));
    }
    if sim.choices.chance(STREAM, 400) {
        let (delay_ms, to) = (random_delay_ms(sim), random_address(sim));
        sim.spawn_after(delay_ms, async move |sim| {
            // Skipped if apps write requests directly into the database (the letterbox): forgetting would delete the
            // records of refused ones, which are checked later.
            if sim.letterbox_rows.borrow().is_empty() {
                forget(&sim, &to).await;
            }
        });
    }
}

/// A time within either the first 20 s or the whole phase in which faults are injected.
fn random_delay_ms(sim: &Sim) -> i64 {
    let fault_phase_ms = u32::try_from(sim.plan.fault_phase_ms).expect("hours");
    let within_ms = sim.choices.one(STREAM, &[20_000, fault_phase_ms]);
    i64::from(sim.choices.below(STREAM, within_ms))
}

fn random_address(sim: &Sim) -> String {
    address(sim.choices.below(STREAM, PEOPLE.len() as u32) as usize, 0)
}

/// Posts one mail or a batch to the Resend-compatible API, always with the same idempotency key.
async fn send_emails(sim: &Rc<Sim>) {
    let facts = &sim.plan.full_messages.emails;
    let (path, body, event) = match &facts[..] {
        [one] => ("/emails", one.intent.clone(), "emails: a mail was accepted"),
        _ => {
            let mails: Json = facts.iter().map(|fact| fact.intent.clone()).collect();
            ("/emails/batch", mails, "emails: a batch was accepted")
        }
    };
    let request = SimRequest {
        method: "POST",
        path: path.to_owned(),
        body: body.to_string(),
        authorization: Some("Bearer producer"),
        idempotency_key: Some("the key"),
        ..SimRequest::default()
    };
    for attempt in 0..ATTEMPTS_MAX {
        let asked_at = sim.now();
        match send_request(sim, Role::Intake, &request).await {
            Some((200, response)) => {
                sim.oracle.report().count_situation(event);
                for (position, fact) in facts.iter().enumerate() {
                    // A batch's response lists the ids under `data`, while a single mail's has its id at the top.
                    let id = &response["data"].get(position).unwrap_or(&response)["id"];
                    let id = id.as_str().unwrap_or_default();
                    sim.oracle.check_returned_id(&fact.name, id, asked_at, sim.now());
                }
                return;
            }
            Some((status @ ..500, response)) => {
                let what = format!(
                    "a right request to {path} was refused with {status} {}",
                    response["code"]
                );
                return sim.oracle.report_violation(Invariant::NothingLost, what);
            }
            _ => sim.kernel.sleep(1_000 << attempt).await,
        }
    }
}

/// Erases a person's data. Afterwards, no finished mail may contain the address, and other people keep theirs.
async fn forget(sim: &Rc<Sim>, to: &str) {
    // The table `letters` holds each mail's content.
    const CONTENT: &str = "SELECT lower(body) FROM letters WHERE outbox_id = ?1";
    const IS_ERASED: &str = "SELECT count(*) FROM outbox WHERE id = ?1 AND pruned_at IS NULL
        AND NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = ?1)";
    let (rows, is_erased) = (sim.oracle.rows(), |id: &str| sim.store.one_number(IS_ERASED, id) == 1);
    let of_others = Vec::from_iter(
        rows.values()
            .filter(|row| sim.oracle.is_only_copied(row, to) && !is_erased(&row.id)),
    );
    sim.oracle.record_erasure(to, i64::MAX);
    let (path, operation) = ("/v1/recipients/forget".to_owned(), json!({ "address": to }));
    if post_operation(sim, "operator: forgets", path, &operation, &[])
        .await
        .is_none()
    {
        return;
    }
    let after = sim.oracle.rows();
    sim.oracle
        .record_erasure(to, after.values().map(|row| row.seq).fold(0, i64::max));
    for row in of_others.into_iter().filter(|row| is_erased(&row.id)) {
        let what = format!("{} has lost its content for somebody in its cc or bcc", row.id);
        sim.oracle.report_violation(Invariant::NothingLost, what);
    }
    // Check the mails that were finished throughout, except by an operator's verdict.
    for row in rows.values().filter(|row| {
        let has_ended =
            ["failed", "expired", "suppressed"].contains(&&*row.status) && after[&row.id].updated_at == row.updated_at;
        (row.status == "sent" || has_ended) && !row.cause.starts_with("verdict")
    }) {
        sim.oracle.report().checked(Invariant::NoPersonalDataLeak);
        let content = sim.store.one_text(CONTENT, &row.id).unwrap_or_default();
        if content.contains(&to.to_lowercase()) {
            let what = format!("the letter of {} names somebody who was forgotten", row.id);
            sim.oracle.report_violation(Invariant::NoPersonalDataLeak, what);
        }
    }
}

/// At the end of a run, may erase a person's data. Then checks that an hour later the file store (`sim.objects`) holds
/// only files of mails whose content is still stored.
pub fn end(sim: &Rc<Sim>) {
    const NEEDED: &str = "SELECT count(*) FROM attachments JOIN letters USING (outbox_id) WHERE object = ?1";
    if sim.plan.full_messages.is_on && sim.choices.chance(STREAM, 500) {
        let (world, to) = (Rc::clone(sim), random_address(sim));
        sim.kernel.spawn(async move { forget(&world, &to).await });
        run_until(sim, sim.now() + TICK_MS);
    }
    if sim.objects.borrow().is_empty() {
        return;
    }
    run_until(sim, sim.now() + GRACE_MS);
    // A late request may have stored another file meanwhile, so wait for that file's hour too.
    let newest = sim.objects.borrow().values().map(|(_, at)| at.get()).max();
    run_until(sim, newest.unwrap_or_default() + GRACE_MS);
    run_one_tick(sim);
    for key in sim.objects.borrow().keys() {
        sim.oracle.report().checked(Invariant::NoPersonalDataLeak);
        if sim.store.one_number(NEEDED, key) == 0 {
            let what = format!("the file {key} is left, and no mail needs it");
            sim.oracle.report_violation(Invariant::NoPersonalDataLeak, what);
        }
    }
}
