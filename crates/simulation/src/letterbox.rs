//! Simulated apps that use the letterbox, a table into which an app writes intents in its own transaction.
//!
//! They write some of the run's *facts* (business events that must each lead to at most one mail), which other callers
//! also submit by HTTP. Some then call `/v1/wake` to have the row processed at once; most leave it to the cron job. At
//! the end, a lost row is reported to the oracle, the invariant checker.

use std::rc::Rc;

use serde_json::json;

use super::choices::RandomStream;
use super::deduplication;
use super::endpoints::{SimRequest, send_request};
use super::invariant::Invariant;
use super::oracle::Role;
use super::plan::{Fact, WorkerVersion};
use super::sim::Sim;

/// How many runs in 1,000 use the letterbox.
const RUNS_PERMILLE: u32 = 300;
/// How many facts in 1,000 such a run writes into the letterbox.
const FACTS_PERMILLE: u32 = 400;
/// Some mails have a secret link, made unique by a number for the caller that submits them. Letterbox rows take their
/// numbers from here upwards, so that their links differ from those of HTTP callers.
const CALLER_NUMBERS_FROM: u64 = 1_000_000;

/// Starts the apps of a run.
pub fn start(sim: &Rc<Sim>) {
    if !sim.choices.chance(RandomStream::Letterbox, RUNS_PERMILLE) {
        return;
    }
    // Rows are written at random times while faults are being injected, within the first four minutes at most.
    let spread = u32::try_from(sim.plan.fault_phase_ms.min(240_000)).expect("short");
    for (number, fact) in sim.plan.facts.iter().enumerate() {
        if !sim.choices.chance(RandomStream::Letterbox, FACTS_PERMILLE) {
            continue;
        }
        let times = 1 + sim.choices.below(RandomStream::Letterbox, 2);
        for time in 0..times {
            let id = format!("letter-{number}-{time}");
            let at = i64::from(sim.choices.below(RandomStream::Letterbox, spread));
            let conflicts = sim.choices.chance(RandomStream::Letterbox, 60);
            let (world, fact) = (Rc::clone(sim), fact.clone());
            sim.kernel.spawn(async move {
                world.kernel.sleep(at).await;
                put(&world, &fact, &id, conflicts).await;
            });
        }
    }
}

/// Writes a fact into the letterbox as the row `id`, which the coverage report calls a "letter". A conflicting
/// intent has the same deduplication key with different data.
pub async fn put(sim: &Rc<Sim>, fact: &Fact, id: &str, is_conflicting: bool) {
    sim.oracle.record_submission(&fact.name, is_conflicting);
    let intent = if is_conflicting {
        &fact.conflicting_intent
    } else {
        &fact.intent
    };
    // A deployment may remove the family, and with it the name of the key field for which an `idempotencyKey` stands.
    let intent = match sim.plan.deploys.is_on() {
        true => intent.clone(),
        false => deduplication::respelt(intent, caller_number(id)),
    };
    sim.store.put_in_letterbox(id, &intent.to_string(), sim.now());
    sim.letterbox_rows.borrow_mut().insert(id.to_owned(), fact.name.clone());
    sim.note(|| format!("an app puts {} into the letterbox as {id}", fact.name));
    sim.oracle.report().count_situation("letter: put into the letterbox");
    // An app that lost the response to its commit repeats the insert.
    if sim.choices.chance(RandomStream::Letterbox, 200) {
        sim.store.put_in_letterbox(id, &intent.to_string(), sim.now());
    }
    if sim.choices.chance(RandomStream::Letterbox, 300) {
        let request = SimRequest {
            method: "POST",
            path: "/v1/wake".to_owned(),
            body: json!({ "ids": [id] }).to_string(),
            authorization: Some("Bearer producer"),
            ..SimRequest::default()
        };
        if send_request(sim, Role::Intake, &request)
            .await
            .is_some_and(|(status, _)| status == 200)
        {
            sim.oracle.report().count_situation("letter: woken");
        }
    }
}

/// Hashes a row's id into a caller number, which chooses the spelling of its key.
fn caller_number(id: &str) -> u64 {
    let hash = id
        .bytes()
        .fold(1_000_000, |hash, byte| hash * 7 % 1_000_003 + u64::from(byte));
    CALLER_NUMBERS_FROM + hash
}

/// Whether every letterbox row has either a mail id or a refusal code.
pub fn all_rows_processed(sim: &Rc<Sim>) -> bool {
    sim.letterbox_rows
        .borrow()
        .keys()
        .all(|id| sim.store.letterbox_row(id) != (None, None))
}

/// The final check: each letterbox row became its fact's mail, or was refused for a valid reason and quarantined.
pub fn end(sim: &Rc<Sim>) {
    for (id, fact) in sim.letterbox_rows.borrow().iter() {
        sim.oracle.report().checked(Invariant::NothingLost);
        match sim.store.letterbox_row(id) {
            (Some(mail_id), None) => {
                sim.oracle.report().count_situation("letter: adopted");
                sim.oracle.check_letterbox_mail(fact, &mail_id);
            }
            (None, Some(code)) => {
                sim.oracle.report().count_situation("letter: refused");
                check_refusal(sim, id, fact, &code);
            }
            (mail_id, code) => {
                let what = format!("{id} ({fact}) still lies in the letterbox ({mail_id:?}, {code:?})");
                sim.oracle.report_violation(Invariant::NothingLost, what);
            }
        }
    }
}

fn check_refusal(sim: &Sim, id: &str, fact: &str, code: &str) {
    // A refusal is valid for a real conflict, for a mail type that a rolled-back version lacks, or for a
    // new mail in a run whose deployments change the settings.
    let contradicted =
        code == "key_known_with_other_meaning" && sim.oracle.has_conflicting_submissions([fact].into_iter());
    let is_rolled_back = code == "family_unknown" && sim.plan.versions.contains(&WorkerVersion::RolledBack);
    if !contradicted && !is_rolled_back && !sim.earlier_responses.is_new_letterbox_row(id) {
        let what = format!("{id} ({fact}) was refused as {code}");
        sim.oracle.report_violation(Invariant::NothingLost, what);
    }
    if sim.store.one_number(QUARANTINED, id) == 0 && !was_forgotten(sim, id) {
        let what = format!("{id} ({fact}) was refused, and nobody is told");
        sim.oracle.report_violation(Invariant::NothingLost, what);
    }
}

/// Whether an operator has had the row's person forgotten. That discards the row's entry, which then leaves the
/// quarantine after the retention. Nothing but discarding its entry empties a refused row, so that entry did exist.
fn was_forgotten(sim: &Sim, id: &str) -> bool {
    const EMPTIED: &str = "SELECT count(*) FROM letterbox WHERE id = ?1 AND intent = ''";
    sim.oracle.has_erasures() && sim.store.one_number(EMPTIED, id) == 1
}

/// Counts a letterbox row's entries in the quarantine (`parking`), where operators see refused input.
const QUARANTINED: &str = "SELECT count(*) FROM parking WHERE hash = 'box-' || ?1";
