//! A scene after some simulated runs: mails go to several people, of whom some bounce and are then left out. Operators
//! send a copy to themselves, correct addresses, lift the blocks and retry. It checks `EachPersonOnce`:
//!
//! - Nobody gets a mail twice, and no retry follows a bounce that leaves unclear who is meant.
//! - After each step, whoever lacks a wanted mail is in the list of the mails that did not arrive.
//! - The retry reaches everybody who is known to lack a mail, and once all have theirs, the list is empty.
//!
//! The scene has a world of its own, and draws only from `STREAM`, so it and the run before it do not shift each other.

mod mailboxes;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use sealpost::mail::time::Millis;
use serde_json::{Value as Json, json};

use self::mailboxes::{Has, Mailbox, Person};
use super::apps::{self, Apps};
use super::choices::{Choices, RandomStream};
use super::endpoints::{SimRequest, request_instance};
use super::invariant::Invariant::EachPersonOnce;
use super::oracle::Role;
use super::people::{OPERATOR, post_operation};
use super::plan::{Fact, MARKER, PLAIN_FAMILY, Profile, RunPlan, WorkerVersion, hash_of};
use super::run::{Outcome, finish};
use super::sim::Sim;
use super::store::OutboxRow;
use super::{callers, scenes, schedule};

const STREAM: RandomStream = RandomStream::Recipients;
/// How many runs in 1,000 have the scene, of those without that of `replacing.rs`.
const RUNS_PERMILLE: u32 = 200;
const PEOPLE: usize = 4;
/// By the number of a mail, how it spells a word in its addresses. The oracle tells facts apart by that.
const SPELLINGS: [&str; 3] = ["Person", "pErson", "peRson"];
/// The mailboxes that are drawn. The last person may be `Blocked` instead, and is then never in `to`.
const MAILBOXES: [Mailbox; 4] = [Mailbox::Works, Mailbox::Works, Mailbox::Denies, Mailbox::Mistyped];
/// Only Resend's model says why a mail has bounced.
const MAILBOXES_AT_RESEND: [Mailbox; 2] = [Mailbox::RefusesSender, Mailbox::Relents];
/// A retry that dies does so within this many awaits.
const RETRY_AWAITS: u32 = 16;
/// When the second operator retries, in ms: together with the first, a round trip later, or after the copies have left.
const SECOND_RETRY_AFTER_MS: [i64; 3] = [0, 30, 5_000];
/// Longer than any request takes, in ms.
const REQUEST_MS: i64 = 25_000;

struct Scene {
    sim: Rc<Sim>,
    /// The recipients of all mails. Somebody who is to get two mails is here twice.
    people: Vec<Person>,
    /// Whether the servers have stopped refusing by mistake.
    is_mended: bool,
    /// The provider's ids of the messages that have got their events.
    answered: BTreeSet<String>,
}

/// Whether the run has the scene. This is the first decision of `STREAM`.
pub fn is_drawn(choices: &Choices) -> bool {
    choices.chance(STREAM, RUNS_PERMILLE)
}

/// Plays the scene after the run `before` has ended. It continues that run's clock and trace.
pub fn play(before: &Sim) -> Outcome {
    let choices = before.choices.all_from(STREAM);
    let plan = RunPlan {
        start_ms: before.now(),
        fault_phase_ms: schedule::TICK_MS,
        ..RunPlan::calm(choices.one(STREAM, &[Profile::Resend, Profile::Cloudflare]), Vec::new())
    };
    before.store.clear();
    let (store, trace, apps) = (Rc::clone(&before.store), before.trace.clone(), Apps::listening());
    let sim = Sim::as_planned(choices, plan, apps, store, before.planted, trace);
    sim.note(|| "in a new project, mails go to several people".to_owned());
    sim.faults_are_over.set(true);
    sim.recovery.without_slow_round_trips.set(true);
    sim.webhooks.stop_random_events();
    apps::start(&sim);
    let mut scene = Scene {
        sim: Rc::clone(&sim),
        people: Vec::new(),
        is_mended: false,
        answered: BTreeSet::new(),
    };
    scene.send_mails();
    // A run stops once its planted bug is caught, so a mail may be missing.
    if scene.people.iter().all(|one| sim.oracle.row_of(&one.mail).is_some()) {
        scene.repair();
    }
    apps::end(&sim);
    let outcome = finish(&sim);
    sim.kernel.end();
    outcome
}

impl Scene {
    /// Sends the mails one after the other, so that one mail's bounce leaves its person out of the next.
    fn send_mails(&mut self) {
        let sim = Rc::clone(&self.sim);
        let mut kinds = MAILBOXES.to_vec();
        if sim.plan.profile == Profile::Resend {
            kinds.extend(MAILBOXES_AT_RESEND);
        }
        let mut mailboxes = [(); PEOPLE].map(|()| sim.choices.one(STREAM, &kinds));
        let address = |person: usize, spelling: &str| format!("{MARKER}.{spelling}.{person}@example.org");
        if sim.choices.chance(STREAM, 300) {
            mailboxes[PEOPLE - 1] = Mailbox::Blocked;
            let hash = hash_of(sim.config(WorkerVersion::First), &address(PEOPLE - 1, "person"));
            sim.oracle.record_manual_suppression(&hash);
            let block = json!({ "recipientHash": hash, "family": "*" });
            self.operate("operator: suppresses", "/v1/suppressions".to_owned(), block);
        }
        for (number, spelling) in (0..).zip(SPELLINGS) {
            let first = sim.choices.below(STREAM, PEOPLE as u32 - 1) as usize;
            let fields = [(); PEOPLE].map(|()| sim.choices.one(STREAM, &["cc", "to", "bcc", "none"]));
            let field_of = |person: usize| match fields[person] {
                "to" if mailboxes[person] == Mailbox::Blocked => "cc",
                field => field,
            };
            let mut fact = Fact::new(number, PLAIN_FAMILY);
            fact.to = address(first, spelling);
            let mut recipients = Vec::new();
            for field in ["to", "cc", "bcc"] {
                let others = (0..PEOPLE).filter(|person| *person != first && field_of(*person) == field);
                let people = Vec::from_iter((field == "to").then_some(first).into_iter().chain(others));
                fact.intent[field] = people.iter().map(|person| address(*person, spelling)).collect();
                recipients.extend(people);
            }
            self.people.extend((1..).zip(recipients).map(|(number, person)| Person {
                mail: fact.name.clone(),
                number,
                addresses: vec![(address(person, spelling), mailboxes[person])],
                has: Has::Nothing,
                is_chosen: false,
                has_explained_bounce: false,
            }));
            sim.note(|| format!("the app sends {}", fact.intent));
            callers::submit_new(&sim, &[fact]);
            self.end_step();
        }
    }

    /// Operators work until everybody has their mail.
    fn repair(&mut self) {
        self.copy_for_nobody();
        self.is_mended = true;
        let retries_first = self.sim.choices.chance(STREAM, 500);
        if retries_first {
            self.lift_and_retry();
        }
        self.correct_addresses();
        if !retries_first {
            self.lift_and_retry();
        }
        self.send_by_hand();
        self.check_all_is_settled();
    }

    /// An operator sends a mail to their own address, which settles nothing.
    fn copy_for_nobody(&mut self) {
        let person = &self.people[self.sim.choices.below(STREAM, self.people.len() as u32) as usize];
        let (id, to) = (self.original_of(person).id, format!("{MARKER}.operator@example.org"));
        self.expect_address(&to);
        self.send_again(&id, json!({ "to": to, "whose": "nobody" }));
        self.end_step();
    }

    /// Gives each mistyped address another wrong one, and then the right one.
    fn correct_addresses(&mut self) {
        for mailbox in [Mailbox::Mistyped, Mailbox::Works] {
            for at in 0..self.people.len() {
                let person = &self.people[at];
                if person.last_address().1 != Mailbox::Mistyped {
                    continue;
                }
                // The second correction may be made on the copy that has bounced.
                let from_copy = person.addresses.len() > 1 && self.sim.choices.chance(STREAM, 500);
                let (id, whose) = match self.rows_of(person).pop().filter(|_| from_copy) {
                    Some(copy) => (copy.id, "1".to_owned()),
                    None if self.sim.choices.chance(STREAM, 500) => {
                        (self.original_of(person).id, person.number.to_string())
                    }
                    None => (self.original_of(person).id, person.addresses[0].0.clone()),
                };
                let to = format!("{MARKER}.corrected.{at}.{}@example.org", person.addresses.len());
                self.expect_address(&to);
                self.people[at].addresses.push((to.clone(), mailbox));
                self.people[at].is_chosen = true;
                self.send_again(&id, json!({ "to": to, "whose": whose }));
            }
            self.end_step();
        }
    }

    /// Lifts the blocks. Two operators then retry, whose requests may die, and a third does so after them.
    fn lift_and_retry(&mut self) {
        let sim = Rc::clone(&self.sim);
        let since = Millis::new(sim.plan.start_ms).to_string();
        let (path, span) = ("/v1/suppressions/lift-bounces", json!({ "bouncedFrom": since }));
        self.operate("operator: lifts bounces", path.to_owned(), span);
        self.check_listed();
        let path = "/v1/queues/main/retry-dead";
        let (earlier, rows) = (
            |ms| Millis::new(sim.plan.start_ms - ms).to_string(),
            sim.oracle.rows().len(),
        );
        for other_incident in [
            json!({ "scope": "bounced", "bouncedFrom": since, "domain": "elsewhere.example" }),
            json!({ "scope": "bounced", "bouncedFrom": earlier(120_000), "bouncedUntil": earlier(60_000) }),
        ] {
            self.operate("operator: undoes another incident", path.to_owned(), other_incident);
        }
        if sim.oracle.rows().len() > rows {
            report(&sim, "the undo of another span or domain has made a copy".to_owned());
        }
        let selection = json!({ "scope": "bounced", "endedFrom": since });
        for after_ms in [0, sim.choices.one(STREAM, &SECOND_RETRY_AFTER_MS)] {
            let dies = sim.choices.chance(STREAM, 500);
            let crashes_in = dies.then(|| 1 + sim.choices.below(STREAM, RETRY_AWAITS));
            let request = operator_request("POST", path, selection.to_string());
            sim.spawn_after(after_ms, async move |sim| {
                let (_, instance) = sim.any_instance();
                request_instance(&sim, Role::OperatorOrRecipient, &request, instance, crashes_in).await;
            });
        }
        scenes::wait(&sim, REQUEST_MS);
        self.operate("operator: sends bounced mails again", path.to_owned(), selection);
        self.end_step();
        for person in self.lacking() {
            if person.has == Has::Nothing && person.last_address().1 != Mailbox::Mistyped {
                report(&sim, format!("the retry has passed over {}", person.name()));
            }
        }
    }

    /// Support sends a copy to each who still lacks a mail, as after an unclear bounce.
    fn send_by_hand(&mut self) {
        for at in 0..self.people.len() {
            let person = &self.people[at];
            if person.lacks_mail() && !self.is_in_doubt(person) {
                let (id, (to, _)) = (self.original_of(person).id, person.last_address());
                self.send_again(&id, json!({ "to": to, "whose": person.number.to_string() }));
                self.people[at].is_chosen = true;
            }
        }
        self.settle();
    }

    fn end_step(&mut self) {
        self.settle();
        self.check_listed();
    }

    fn check_listed(&self) {
        let listed = self.listed();
        // An operator who sends a copy after an unclear bounce has said whose it was. Sealpost cannot know of a second.
        let is_explained = |person: &Person| {
            let explains = |other: &Person| other.mail == person.mail && other.has_explained_bounce;
            person.has == Has::UnclearBounce && self.people.iter().any(explains)
        };
        for person in self.lacking().filter(|person| !is_explained(person)) {
            self.sim.oracle.report().checked(EachPersonOnce);
            if !self.rows_of(person).iter().any(|row| listed.contains(&row.id)) {
                report(&self.sim, format!("{} lacks it, and is not listed", person.name()));
            }
        }
    }

    fn check_all_is_settled(&self) {
        self.sim.oracle.report().count_situation("people: each was counted");
        for person in self.lacking() {
            report(&self.sim, format!("{} lacks it in the end", person.name()));
        }
        for id in self.listed() {
            report(&self.sim, format!("{id} is listed, and nobody lacks it"));
        }
    }

    fn lacking(&self) -> impl Iterator<Item = &Person> {
        let people = self.people.iter();
        people.filter(|person| person.lacks_mail() && !self.is_in_doubt(person))
    }

    /// Whether a retry has died during its call for this person. Their mail is then among the unknown ones.
    fn is_in_doubt(&self, person: &Person) -> bool {
        self.rows_of(person).iter().any(|row| row.status == "unknown")
    }

    fn original_of(&self, person: &Person) -> OutboxRow {
        self.sim.oracle.row_of(&person.mail).expect("the mail is recorded")
    }

    /// The original and the copies that are addressed to this person, oldest first.
    fn rows_of(&self, person: &Person) -> Vec<OutboxRow> {
        let addresses = person.addresses.iter();
        let mut rows = Vec::from_iter(addresses.flat_map(|(address, _)| self.sim.oracle.rows_to(address)));
        rows.sort_by_key(|row| row.seq);
        rows
    }

    /// The ids in the list of the mails that did not arrive.
    fn listed(&self) -> Vec<String> {
        let response = Rc::new(RefCell::new(None));
        let slot = Rc::clone(&response);
        self.sim.spawn_after(0, async move |sim| {
            let request = operator_request("GET", "/v1/mails?which=unreached&limit=100", String::new());
            let (_, instance) = sim.any_instance();
            slot.replace(request_instance(&sim, Role::OperatorOrRecipient, &request, instance, None).await);
        });
        scenes::wait(&self.sim, REQUEST_MS);
        let Some((200, body)) = response.take() else {
            report(&self.sim, "the list cannot be read".to_owned());
            return Vec::new();
        };
        let items = body["items"].as_array().into_iter().flatten();
        Vec::from_iter(items.filter_map(|item| item["id"].as_str().map(str::to_owned)))
    }

    /// Makes a copy to this new address a fact for the oracle.
    fn expect_address(&self, to: &str) {
        let fact = Fact {
            to: to.to_owned(),
            ..Fact::new(0, PLAIN_FAMILY)
        };
        let expected_mail = fact.expected_mail(self.sim.config(WorkerVersion::First));
        let name = to.trim_start_matches(MARKER);
        self.sim
            .oracle
            .record_fact(&format!("the copy to {name}"), expected_mail);
    }

    fn send_again(&self, id: &str, order: Json) {
        self.sim.note(|| format!("an operator sends {id} again: {order}"));
        self.operate("operator: sends again", format!("/v1/intents/{id}/send-again"), order);
    }

    fn operate(&self, name: &'static str, path: String, body: Json) {
        self.sim.spawn_after(0, async move |sim| {
            post_operation(&sim, name, path, &body, &[]).await;
        });
        scenes::wait(&self.sim, REQUEST_MS);
    }
}

fn operator_request(method: &'static str, path: &str, body: String) -> SimRequest {
    SimRequest {
        method,
        path: path.to_owned(),
        body,
        authorization: Some(OPERATOR),
        ..SimRequest::default()
    }
}

fn report(sim: &Sim, what: String) {
    sim.oracle.report_violation(EachPersonOnce, what);
}
