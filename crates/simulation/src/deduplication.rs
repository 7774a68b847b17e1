//! Adds features to a simulated run that stress duplicate detection.
//!
//! - App-chosen `id`s that several intents share.
//! - Revisions: further versions of one mail, with a secret link or without.
//! - Other spellings of a key.
//! - Replays: intents that are submitted through the bulk replay API.
//! - Backfills, which record a mail as sent by another system, while apps submit the same mail.
//!
//! A *fact* is a business event that must lead to at most one mail. The oracle, the invariant checker, verifies that.

use std::rc::Rc;

use sealpost::config::Config;
use sealpost::mail::status::Status;
use sealpost::mail::time::Millis;
use sealpost::pipeline::intake::{Accepted, IntakeError};
use sealpost::pipeline::replay::replay;
use sealpost::pipeline::replay::{Outcome, ReplayResult};
use serde_json::{Value as Json, json};

use super::choices::{Choices, RandomStream};
use super::oracle::Role;
use super::plan::{Fact, MARKER};
use super::ports::Worker;
use super::sim::Sim;
use super::times::Times;

const DAY: i64 = 86_400_000;

/// The family whose mails carry a secret link.
pub const SECRET_FAMILY: &str = "renewal_notice";
/// The prefix of that link.
pub const LINK: &str = "https://example.org/cancel?t=";

/// How the name of the first fact's twin ends.
pub const TWIN: &str = " twin";

/// How much one run uses each of the four features.
#[derive(Clone, Copy, Debug, Default)]
pub struct DeduplicationOptions {
    /// The number of distinct `id`s that the intents share; 0 for no `id`.
    shared_ids: u32,
    /// How many requests in 1,000 are sent as a replay.
    replay_permille: u32,
    /// The number of backfills, each for a random fact at a random time.
    backfills: u32,
    /// The number of revisions of the mail with the secret link.
    pub revisions: u32,
}

/// The result for one intent of a replay.
#[derive(Clone, Debug)]
pub struct Replayed {
    /// The mail's id.
    pub id: String,
    /// Whether the key was already recorded with different data.
    pub changed: bool,
}

impl DeduplicationOptions {
    pub fn draw(choices: &Choices) -> Self {
        let stream = RandomStream::Deduplication;
        Self {
            shared_ids: choices.one(stream, &[0, 0, 0, 1, 2]),
            replay_permille: choices.one(stream, &[0, 300, 900]),
            backfills: choices.one(stream, &[0, 0, 1, 2]),
            revisions: choices.one(stream, &[0, 0, 2, 3]),
        }
    }

    /// Appends the revisions to the facts of a run that begins at `start`.
    pub fn add_revisions(&self, facts: &mut Vec<Fact>, start: i64) {
        let number = facts.len();
        // Of two revisions, each has its own link. Of three, only the first has one.
        let has_link = |revision| revision == 0 || self.revisions == 2;
        facts.extend((0..self.revisions).map(|revision| revision_fact(number, revision, has_link(revision), start)));
    }

    /// Gives the facts their `id`s. Only mails to the same person merge, so the first fact gets a twin with another
    /// key.
    pub fn assign_shared_ids(&self, facts: &mut Vec<Fact>) {
        if self.shared_ids == 0 {
            return;
        }
        for (number, fact) in facts.iter_mut().enumerate() {
            let name = format!("send {}", number % self.shared_ids as usize);
            for intent in [&mut fact.intent, &mut fact.conflicting_intent] {
                intent["id"] = json!(name);
            }
        }
        let mut twin = facts[0].clone();
        // The spelling differs so that the oracle can distinguish the mails.
        (twin.name, twin.to) = (
            format!("{}{TWIN}", twin.name),
            twin.to.replacen(MARKER, &MARKER.to_uppercase(), 1),
        );
        for intent in [&mut twin.intent, &mut twin.conflicting_intent] {
            intent["to"]["email"] = json!(twin.to);
            let field = if intent["key"].is_null() {
                "idempotencyKey"
            } else {
                "key"
            };
            let key = intent[field].to_string().replace(&facts[0].name, &twin.name);
            intent[field] = serde_json::from_str(&key).expect("JSON");
        }
        facts.push(twin);
    }
}

/// Builds one revision of the mail with the secret link. All its revisions share the fact number `number`.
fn revision_fact(number: usize, revision: u32, has_link: bool, start: i64) -> Fact {
    let name = format!("fact {} revision {revision}", number);
    // The first two revisions go to the same person. The spelling differs so that the oracle can distinguish the mails.
    let to = format!(
        "{MARKER}.{}@example.org",
        ["rest", "REST", "else"][revision as usize % 3]
    );
    // A renewal notice may be sent from three days to one day before the charge. So this window runs from a day before
    // the start of the run until a day after it.
    let charge = start + 2 * DAY;
    let mut intent = json!({
        "family": SECRET_FAMILY, "to": to, "revision": revision,
        "businessAt": Millis::new(charge).to_string(),
        "key": { "subscriptionId": "s1", "periodStart": "p1", "kind": "t72" },
        "data": { "company": "Example", "customerName": "Ada", "plan": "Tea", "renewsOn": "soon", "amount": "EUR 1",
            "manageUrl": "https://example.org/manage" }
    });
    // The conflicting variant: the same key with another link, or else with different data.
    let mut conflicting_intent = intent.clone();
    if has_link {
        intent["secret"] = json!({ "cancelUrl": format!("{LINK}{MARKER}.first.{revision}.") });
        conflicting_intent["secret"] = json!({ "cancelUrl": format!("{LINK}{MARKER}.other.{revision}.") });
    } else {
        conflicting_intent["data"]["plan"] = json!("Coffee");
    }
    Fact {
        name,
        to,
        family: SECRET_FAMILY,
        intent,
        conflicting_intent,
        times: Times {
            opens: Some(start - DAY),
            closes: Some(start + DAY),
            quiet: None,
        },
        last_moment: None,
    }
}

/// Returns the intent with its key in one of its spellings, which the number of the `caller` chooses.
pub fn respelt(intent: &Json, caller: u64) -> Json {
    let mut intent = intent.clone();
    let (swaps_kind, has_numbers) = (caller % 2 == 1, caller % 4 >= 2);
    let fields = intent.as_object_mut().expect("an intent");
    if swaps_kind && fields["family"] == "notice" && fields.contains_key("idempotencyKey") {
        let reference = fields.remove("idempotencyKey");
        fields.insert("key".to_owned(), json!({ "reference": reference }));
    } else if swaps_kind && fields["family"] == "invitation" && fields.contains_key("key") {
        let id = fields.remove("key").expect("a key")["invitationId"].take();
        fields.insert("idempotencyKey".to_owned(), id);
    } else if has_numbers && let Some(Json::Object(key)) = fields.get_mut("key") {
        for value in key.values_mut() {
            if let Some(number) = value.as_str().and_then(|text| text.parse::<i64>().ok()) {
                *value = json!(number);
            }
        }
    }
    intent
}

/// Whether the next request comes as a replay.
pub fn is_replayed(sim: &Sim) -> bool {
    let permille = sim.plan.deduplication.replay_permille;
    permille > 0 && sim.choices.chance(RandomStream::Deduplication, permille)
}

/// Submits the intents as a replay named `batch`. Returns their results in request order, and the mails to queue.
pub async fn submit_replay(
    worker: &Worker,
    config: &Config,
    intents: &[Json],
    batch: &str,
) -> Result<(Vec<Replayed>, Accepted), IntakeError> {
    let mut intents = intents.to_vec();
    for intent in &mut intents {
        // A hook for bugs that are planted to test the simulation. Normally it does nothing.
        (worker.sim.planted.replayed)(batch, intent);
    }
    let body = json!({ "batch": batch, "intents": intents }).to_string();
    let (_, _, responded) = replay(worker, config, body.as_bytes(), &[]).await?;
    let ReplayResult::Done(done) = responded else {
        unreachable!("nobody asked for a dry run");
    };
    let items = done.items.into_iter().map(|item| Replayed {
        id: item.id,
        changed: item.outcome == Outcome::Changed,
    });
    let accepted = Accepted {
        mails: Vec::new(),
        to_publish: done.to_publish,
    };
    Ok((items.collect(), accepted))
}

/// Schedules the run's backfills.
pub fn start(sim: &Rc<Sim>) {
    let facts = u32::try_from(sim.plan.facts.len()).expect("few");
    let spread = u32::try_from(sim.plan.fault_phase_ms.min(120_000)).expect("short");
    for _ in 0..sim.plan.deduplication.backfills {
        let number = sim.choices.below(RandomStream::Deduplication, facts);
        let at = i64::from(sim.choices.below(RandomStream::Deduplication, spread));
        let (fact, world) = (sim.plan.facts[number as usize].clone(), Rc::clone(sim));
        // A backfilled row has no content, so the oracle could not tell the twin's from the first fact's.
        if fact.name.ends_with(TWIN) {
            continue;
        }
        sim.kernel.spawn(async move {
            world.kernel.sleep(at).await;
            backfill(&world, &fact).await;
        });
    }
}

/// Records the fact's mail as sent by another system, and reports to the oracle whether that created its row.
async fn backfill(sim: &Rc<Sim>, fact: &Fact) {
    let (_, instance) = sim.any_instance();
    let worker = Worker::new(sim, Role::Intake, instance);
    let config = worker.config();
    let body = json!({ "batch": "legacy", "mode": "backfill", "intents": [fact.intent] }).to_string();
    sim.note(|| format!("{} is said to have been sent by another system", fact.name));
    // An error needs no handling here, because the oracle also inspects the database.
    if let Ok((_, _, ReplayResult::Done(done))) = replay(&worker, &config, body.as_bytes(), &[]).await {
        for item in done.items {
            let made = item.outcome == Outcome::New;
            sim.oracle
                .check_backfill(&fact.name, &item.id, made && item.status == Status::External);
        }
    }
}
