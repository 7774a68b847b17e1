//! Gives some simulated runs full-featured messages: several recipients, large attachments, the
//! Resend-compatible API, an allow list, and requests to erase a person's data.
//!
//! A *fact* is a business event that must lead to at most one mail. All mails here go to the same few people, so each
//! fact capitalises their addresses differently. That lets the oracle, the invariant checker, match a sent mail to its
//! fact.

use std::rc::Rc;

use sealpost::mail::message::attachment::{Bytes, SMALL_FILE_BYTES_MAX};
use serde_json::{Value as Json, json};

use super::choices::{Choices, Subject};
use super::endpoints::{SimRequest, send_request};
use super::oracle::Role;
use super::people::post_operation;
use super::report::Invariant;
use super::run::run_until;
use super::schedule::{self, TICK_MS};
use super::setting::{Fact, MARKER, Program, Setting};
use super::sim::Sim;

/// The family (mail type) with the option `requested`, whose mails are sent despite a complaint about another family.
pub const REQUESTED_FAMILY: &str = "notice";
/// `ALLOWED_RECIPIENTS`, where it is set.
pub const ALLOWED: &str = "@example.org";
/// The domain of each person.
const PEOPLE: [&str; 4] = [ALLOWED, ALLOWED, "@example.net", ALLOWED];
/// By the number of a fact, how it spells a word in its addresses, and which of `PEOPLE` is its first recipient. Two
/// facts share that person, so that a complaint about one concerns the other.
const SPELLINGS: [&str; 6] = ["Person", "pErson", "peRson", "perSon", "persOn", "persoN"];
const FIRST_RECIPIENTS: [usize; 6] = [0, 0, 1, 1, 2, 2];
/// How often in 1,000 a report's first and second attachment are large.
const LARGE_FILE_PERMILLE: [u32; 2] = [600, 150];

const SUBJECT: Subject = Subject::Whole;
/// How many of a thousand runs have these features.
const RUNS_PERMILLE: u32 = 200;
/// The number of the first of their facts.
const FACTS_FROM: u32 = 500;
/// The delay of some `requested` mails, in ms, so that a complaint about another mail can arrive first.
const LATER_MS: i64 = 300_000;
/// The most attempts that an app makes for one request.
const ATTEMPTS_MAX: u32 = 5;
/// The hour after which the cron job deletes an unused file, plus a minute, in ms.
const GRACE_MS: i64 = 3_660_000;

/// One run's options for these features.
#[derive(Clone, Debug, Default)]
pub struct Whole {
    pub is_on: bool,
    /// Whether the Worker has a file store (R2) for large attachments.
    pub has_store: bool,
    /// How many requests in 1,000 to the file store fail.
    pub store_permille: u32,
    /// The mails of one request to Resend's API.
    pub emails: Vec<Fact>,
    pub allow_list: AllowList,
}

/// Which versions of the Worker have `ALLOWED_RECIPIENTS`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AllowList {
    #[default]
    Never,
    AfterFirstVersion,
    Always,
}

impl Whole {
    pub fn restricts(&self, program: Program) -> bool {
        match self.allow_list {
            AllowList::Never => false,
            AllowList::AfterFirstVersion => program != Program::First,
            AllowList::Always => true,
        }
    }
}

impl Setting {
    /// Randomly enables these features, and replaces all facts but the first with ones that use them.
    pub fn perhaps_whole(mut self, choices: &Choices) -> Self {
        if !choices.chance(SUBJECT, RUNS_PERMILLE) || self.crowd > 0 {
            return self;
        }
        self.facts.truncate(1);
        for number in 0..2 + choices.below(SUBJECT, 2) {
            let family = if number == 1 { REQUESTED_FAMILY } else { "report" };
            let waits = family == REQUESTED_FAMILY && choices.chance(SUBJECT, 700);
            let not_before = waits.then_some(self.start_ms + LATER_MS);
            self.facts.push(draw_fact(choices, number, family, not_before));
        }
        // The facts above use the numbers 0 to 2. Up to three more go through Resend's API.
        let emails = 3..3 + choices.below(SUBJECT, 4);
        let is_restricted = choices.chance(SUBJECT, 250);
        self.whole = Whole {
            is_on: true,
            has_store: choices.chance(SUBJECT, 800),
            store_permille: choices.one(SUBJECT, &[0, 100, 400]),
            emails: emails.map(|number| draw_email(choices, number)).collect(),
            allow_list: if !is_restricted {
                AllowList::Never
            } else if choices.chance(SUBJECT, 500) {
                AllowList::Always
            } else {
                AllowList::AfterFirstVersion
            },
        };
        self
    }
}

fn address(person: usize, fact_number: u32) -> String {
    format!(
        "{MARKER}.{}.{person}{}",
        SPELLINGS[fact_number as usize], PEOPLE[person]
    )
}

/// Draws a fact that may have further recipients and, if it is a `report`, large attachments.
fn draw_fact(choices: &Choices, number: u32, family: &'static str, not_before: Option<i64>) -> Fact {
    let mut fact = Fact::with_window(FACTS_FROM + number, family, not_before, None);
    fact.to = address(FIRST_RECIPIENTS[number as usize], number);
    fact.intent["to"] = json!([fact.to]);
    if choices.chance(SUBJECT, 600) {
        add_recipients(choices, &mut fact.intent, number);
    }
    enlarge_attachments(choices, &mut fact.intent, number);
    fact.other = fact.intent.clone();
    fact.other["content"]["text"] = json!("Other news.");
    fact
}

/// Randomly adds each of the other people to `to`, `cc` or `bcc`.
fn add_recipients(choices: &Choices, intent: &mut Json, number: u32) {
    let first = FIRST_RECIPIENTS[number as usize];
    for person in (0..PEOPLE.len()).filter(|person| *person != first) {
        if let Some(field) = choices.one(SUBJECT, &[None, Some("to"), Some("cc"), Some("bcc")]) {
            let mut list = intent[field].as_array().cloned().unwrap_or_default();
            list.push(json!(address(person, number)));
            intent[field] = list.into();
        }
    }
}

/// Randomly makes each attachment just too large to count as a small file, with bytes that no other file has.
fn enlarge_attachments(choices: &Choices, intent: &mut Json, number: u32) {
    let attachments = intent.get_mut("attachments").and_then(Json::as_array_mut);
    for (position, attachment) in attachments.into_iter().flatten().enumerate() {
        if choices.chance(SUBJECT, LARGE_FILE_PERMILLE[position]) {
            let bytes = [number as u8, position as u8].repeat(SMALL_FILE_BYTES_MAX / 2 + 1);
            attachment["content"] = Bytes::from(&bytes[..]).base64_pieces().collect::<String>().into();
        }
    }
}

/// Draws a fact whose request has Resend's format. Those based on a `report` have attachments.
fn draw_email(choices: &Choices, number: u32) -> Fact {
    let base_family = if choices.chance(SUBJECT, 250) {
        "report"
    } else {
        "notice"
    };
    let mut fact = draw_fact(choices, number, base_family, None);
    let field = |name: &str| &fact.intent[name];
    fact.intent = json!({ "from": "App <app@example.com>", "to": field("to"), "cc": field("cc"), "bcc": field("bcc"),
        "subject": field("content")["subject"], "text": "Good news.", "attachments": field("attachments") });
    fact.family = "emails";
    fact
}

/// Starts the app that uses Resend's API, and the operators who suppress and forget people. If the file store has
/// faults, also simulates other invocations that use up the memory for files.
pub fn start(sim: &Rc<Sim>) {
    let whole = &sim.setting.whole;
    if !whole.is_on {
        return;
    }
    super::ports::start_memory_pressure(sim);
    let repetitions = sim.choices.below(SUBJECT, 2);
    if !whole.emails.is_empty() {
        for _ in 0..=repetitions {
            sim.spawn_after(random_delay_ms(sim), async |sim| send_emails(&sim).await);
        }
    }
    if sim.choices.chance(SUBJECT, 400) {
        let (delay_ms, to) = (random_delay_ms(sim), random_address(sim));
        sim.spawn_after(delay_ms, async move |sim| sim.suppress(&to));
    }
    if sim.choices.chance(SUBJECT, 400) {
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
    let fault_phase_ms = u32::try_from(sim.setting.fault_phase_ms).expect("hours");
    let within_ms = sim.choices.one(SUBJECT, &[20_000, fault_phase_ms]);
    i64::from(sim.choices.below(SUBJECT, within_ms))
}

fn random_address(sim: &Sim) -> String {
    address(sim.choices.below(SUBJECT, PEOPLE.len() as u32) as usize, 0)
}

/// Posts one mail or a batch to the Resend-compatible API, always with the same idempotency key.
async fn send_emails(sim: &Rc<Sim>) {
    let facts = &sim.setting.whole.emails;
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
                sim.oracle.report().event(event);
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
                return sim.oracle.report_violation(Invariant::I1, what);
            }
            _ => sim.kernel.sleep(1_000 << attempt).await,
        }
    }
}

/// Erases a person's data, and checks that the content of sent mails does not contain the address afterwards.
async fn forget(sim: &Rc<Sim>, to: &str) {
    // The table `letters` holds each mail's content.
    const CONTENT: &str = "SELECT lower(body) FROM letters WHERE outbox_id = ?1";
    let rows = sim.oracle.rows();
    let (path, operation) = ("/v1/recipients/forget".to_owned(), json!({ "address": to }));
    if post_operation(sim, "operator: forgets", path, &operation, &[])
        .await
        .is_none()
    {
        return;
    }
    // Check the mails that were sent before the erasure, except those that an operator only declared sent.
    for row in rows
        .values()
        .filter(|row| row.status == "sent" && row.cause != "verdict_sent")
    {
        sim.oracle.report().checked(Invariant::I8);
        let content = sim.store.one_text(CONTENT, &row.id).unwrap_or_default();
        if content.contains(&to.to_lowercase()) {
            let what = format!("the letter of {} names somebody who was forgotten", row.id);
            sim.oracle.report_violation(Invariant::I8, what);
        }
    }
}

/// At the end of a run, may erase a person's data. Then checks that an hour later the file store (`sim.objects`) holds
/// only files of mails whose content is still stored.
pub fn end(sim: &Rc<Sim>) {
    const NEEDED: &str = "SELECT count(*) FROM attachments JOIN letters USING (outbox_id) WHERE object = ?1";
    if sim.setting.whole.is_on && sim.choices.chance(SUBJECT, 500) {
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
    schedule::start_tick(sim);
    run_until(sim, sim.now() + TICK_MS);
    for key in sim.objects.borrow().keys() {
        sim.oracle.report().checked(Invariant::I8);
        if sim.store.one_number(NEEDED, key) == 0 {
            let what = format!("the file {key} is left, and no mail needs it");
            sim.oracle.report_violation(Invariant::I8, what);
        }
    }
}
