//! A scene after some simulated runs: an app replaces and cancels the mails of a few keys through its outbox, and hands
//! the rows over late, twice and out of order, while the usual faults strike. It checks `LastRowWins`:
//!
//! - Once a change is answered, an earlier mail of its key gets a call only under the claim that held it then.
//! - In the end, the person has got the mail of the key's last row, or its state says why not.
//! - Two equal mails do not both go out, unless a different one may have left between them.
//!
//! The scene has a world of its own, and draws only from `STREAM`, so it and the run before it do not shift each other.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::apps::Apps;
use super::choices::{Choices, RandomStream};
use super::endpoints::{SimRequest, send_request};
use super::faults::EnabledFaults;
use super::invariant::Invariant::{LastRowWins, NothingLost};
use super::oracle::Role;
use super::plan::{Fact, MARKER, PLAIN_FAMILY, Profile, RunPlan, WorkerVersion};
use super::run::{Outcome, finish, run_until_finished};
use super::scenes;
use super::schedule::{self, TICK_MS};
use super::sim::Sim;
use super::store::OutboxRow;

const STREAM: RandomStream = RandomStream::Changes;
/// How many runs in 1,000 have the scene.
const RUNS_PERMILLE: u32 = 200;
const KEYS: u32 = 3;
const ROWS_PER_KEY_MAX: u32 = 6;
const PROFILES: [Profile; 5] = [
    Profile::Resend,
    Profile::Short,
    Profile::NoIdempotencyKeys,
    Profile::Cloudflare,
    Profile::Smtp,
];
/// The time between two commits under one key, in ms. Those of one millisecond are ordered by their place in the table.
const COMMITS_APART_MS: [i64; 6] = [0, 40, 600, 3_000, 20_000, TICK_MS];
/// The time from a commit to a hand-over of its row, in ms.
const HANDED_OVER_AFTER_MS: [i64; 6] = [0, 0, 0, 100, 5_000, 2 * TICK_MS];
/// When a mail is due, in ms after the start: at once, among the commits, or after them.
const DUE_AFTER_MS: [Option<i64>; 4] = [None, None, Some(TICK_MS), Some(8 * TICK_MS)];
const RETRY_MS: i64 = 5_000;
const FAULT_PHASE_MS: i64 = 10 * TICK_MS;
/// Longer than any Worker stays suspended.
const SETTLED_AFTER_MS: i64 = 8 * TICK_MS;
/// How far the app's clock is ahead. No row then seems to have waited, which would add a note to its mail's history
/// that the oracle's replay of the event log does not know.
const APP_AHEAD_MS: i64 = FAULT_PHASE_MS + SETTLED_AFTER_MS;
/// The states that tell the app why a mail may not have gone out. The oracle checks that they are true.
const EXPLAINED: [&str; 4] = ["unknown", "failed", "dead_letter", "suppressed"];

/// What a mail says, and when it is due. Two mails of a key are equal if their versions are.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Version {
    content: u32,
    due_at: Option<i64>,
}

/// A row of the app's outbox.
struct Row {
    /// The name of its fact, if it has a mail.
    name: String,
    key: u32,
    /// `None` for a cancellation.
    version: Option<Version>,
    /// Whether it replaces or cancels.
    is_change: bool,
    /// As it is posted.
    json: Json,
    /// When its first hand-over began.
    posted_at: Cell<Option<i64>>,
    answer: OnceCell<Answer>,
}

/// The first answer about a row.
struct Answer {
    at: i64,
    /// The tokens of the claims that Workers held then.
    claims: Vec<String>,
}

/// The app's rows, in the order of their commits.
type Table = Rc<RefCell<Vec<Row>>>;

/// Whether the run has the scene. This is the first decision of `STREAM`.
pub fn is_drawn(choices: &Choices) -> bool {
    choices.chance(STREAM, RUNS_PERMILLE)
}

/// Plays the scene after the run `before` has ended. It continues that run's clock and trace.
pub fn play(before: &Sim) -> Outcome {
    let choices = before.choices.all_from(STREAM);
    let plan = RunPlan {
        start_ms: before.now(),
        // `Changed` hashes keys with two secrets. Beside `First` it would skip the first step of a rotation.
        versions: vec![choices.one(STREAM, &[WorkerVersion::First, WorkerVersion::Changed])],
        instances: 2,
        skews: vec![0, choices.one(STREAM, &[0, 0, -900, 900])],
        faults: EnabledFaults::draw(&choices),
        fault_phase_ms: FAULT_PHASE_MS,
        ..RunPlan::calm(choices.one(STREAM, &PROFILES), Vec::new())
    };
    before.store.clear();
    let (store, trace) = (Rc::clone(&before.store), before.trace.clone());
    let sim = Sim::as_planned(choices, plan, Apps::default(), store, before.planted, trace);
    sim.note(|| "in a new project, an app replaces and cancels its mails".to_owned());
    schedule::start(&sim);
    let table = Table::default();
    for key in 0..KEYS {
        sim.kernel.spawn(commit_rows(Rc::clone(&sim), Rc::clone(&table), key));
    }
    scenes::wait(&sim, FAULT_PHASE_MS);
    sim.faults_are_over.set(true);
    scenes::wait(&sim, SETTLED_AFTER_MS);
    run_until_finished(&sim);
    for key in 0..KEYS {
        let table = table.borrow();
        let rows = Vec::from_iter(table.iter().filter(|row| row.key == key));
        check_ended_mails(&sim, &rows);
        check_last_row(&sim, &rows);
        check_equal_mails(&sim, &rows);
    }
    let outcome = finish(&sim);
    sim.kernel.end();
    outcome
}

/// Commits the rows of one key, and has each handed over once or twice. Only the first may be plain.
async fn commit_rows(sim: Rc<Sim>, table: Table, key: u32) {
    let choices = &sim.choices;
    // With so few versions, a replacement often equals an earlier mail.
    let versions = [0, 1, 1].map(|content| Version {
        content,
        due_at: choices.one(STREAM, &DUE_AFTER_MS).map(|ms| sim.plan.start_ms + ms),
    });
    for number in 0..2 + choices.below(STREAM, ROWS_PER_KEY_MAX - 1) as usize {
        sim.kernel.sleep(choices.one(STREAM, &COMMITS_APART_MS)).await;
        let is_change = number > 0 || choices.chance(STREAM, 500);
        let cancels = is_change && choices.chance(STREAM, 250);
        let version = (!cancels).then(|| choices.one(STREAM, &versions));
        let (name, seq) = (format!("row {number} of key {key}"), table.borrow().len());
        let mut intent = match version {
            Some(version) => expect_mail(&sim, &name, key, number, version),
            None => json!({ "family": PLAIN_FAMILY, "cancel": true }),
        };
        intent["key"] = json!({ "reportId": "7", "testId": format!("key {key}") });
        if is_change && !cancels {
            intent["replace"] = json!(true);
        }
        sim.note(|| format!("the app commits {name}: {intent}"));
        table.borrow_mut().push(Row {
            name,
            key,
            version,
            is_change,
            json: json!({ "committedAt": sim.now() + APP_AHEAD_MS, "seq": seq, "intent": intent.to_string() }),
            posted_at: Cell::default(),
            answer: OnceCell::new(),
        });
        for _ in 0..=choices.below(STREAM, 2) {
            let (table, after_ms) = (Rc::clone(&table), choices.one(STREAM, &HANDED_OVER_AFTER_MS));
            sim.spawn_after(after_ms, async move |sim| hand_over(&sim, &table, seq).await);
        }
    }
}

/// Makes a row's mail a fact, and returns its intent. The oracle tells facts apart by their addresses, so each row of a
/// key capitalises another letter. Sealpost ignores that when it compares two mails.
fn expect_mail(sim: &Sim, name: &str, key: u32, number: usize, version: Version) -> Json {
    let mut letters = "x".repeat(ROWS_PER_KEY_MAX as usize);
    letters.replace_range(number..=number, "X");
    let mut fact = Fact::with_window(version.content, PLAIN_FAMILY, version.due_at, None);
    fact.to = format!("{MARKER}.{key}.{letters}@example.org");
    fact.intent["to"]["email"] = json!(fact.to);
    sim.oracle
        .record_fact(name, fact.expected_mail(sim.config(WorkerVersion::First)));
    fact.intent
}

/// Posts a row until it is answered, sometimes beside other rows, which may have been answered before.
async fn hand_over(sim: &Rc<Sim>, table: &Table, seq: usize) {
    let others = (0..table.borrow().len()).filter(|other| *other != seq && sim.choices.chance(STREAM, 60));
    let page = Vec::from_iter([seq].into_iter().chain(others));
    let rows = Vec::from_iter(page.iter().map(|seq| {
        let row = &table.borrow()[*seq];
        row.posted_at.set(row.posted_at.get().or(Some(sim.now())));
        sim.note(|| format!("the app hands over {}", row.name));
        row.json.clone()
    }));
    let request = SimRequest {
        method: "POST",
        path: "/v1/outbox".to_owned(),
        body: json!({ "rows": rows }).to_string(),
        authorization: Some("Bearer producer"),
        ..SimRequest::default()
    };
    let body = loop {
        match send_request(sim, Role::Intake, &request).await {
            Some((..500, body)) => break body,
            _ => sim.kernel.sleep(RETRY_MS).await,
        }
    };
    for (place, seq) in page.into_iter().enumerate() {
        let row = &table.borrow()[seq];
        sim.note(|| format!("{} is answered: {}", row.name, body["rows"][place]));
        if !body["rows"][place]["id"].is_string() {
            let what = format!("{} is right, and was refused: {body}", row.name);
            sim.oracle.report_violation(NothingLost, what);
        }
        row.answer.get_or_init(|| Answer {
            at: sim.now(),
            claims: Vec::from_iter(sim.oracle.rows().values().filter_map(|mail| mail.claim_token.clone())),
        });
    }
}

/// Checks the calls for each mail that a change has ended. `rows` are those of one key, as in the next two checks.
fn check_ended_mails(sim: &Sim, rows: &[&Row]) {
    for (place, change) in rows.iter().enumerate().filter(|(_, row)| row.is_change) {
        let Some(answer) = change.answer.get() else {
            return report(sim, format!("{} was never answered", change.name));
        };
        let (earlier, from_change_on) = rows.split_at(place);
        for ended in earlier {
            sim.oracle.report().checked(LastRowWins);
            let calls = sim.oracle.calls_for(&ended.name);
            for call in calls.iter().filter(|call| call.at > answer.at) {
                // An equal replacement keeps the mail, or wants it again.
                let is_wanted = from_change_on
                    .iter()
                    .any(|row| row.version == ended.version && row.posted_at.get().is_some_and(|at| at <= call.at));
                if is_wanted {
                    sim.oracle.report().count_situation("changes: an equal mail was kept");
                } else if call.claims.iter().all(|claim| answer.claims.contains(claim)) {
                    sim.oracle.report().count_situation("changes: too late for a mail");
                } else {
                    report(
                        sim,
                        format!("a call for {}, which {} has ended", ended.name, change.name),
                    );
                }
            }
        }
    }
}

/// Checks that a mail like the last row's has gone out after every different one.
fn check_last_row(sim: &Sim, rows: &[&Row]) {
    let Some(last) = rows.last().filter(|row| row.version.is_some()) else {
        return;
    };
    sim.oracle.report().checked(LastRowWins);
    let is_met = mails_of(sim, rows)
        .iter()
        .rev()
        .take_while(|(row, mail)| row.version == last.version || !is_accepted(sim, mail))
        .filter(|(row, _)| row.version == last.version)
        .any(|(_, mail)| is_accepted(sim, mail) || EXPLAINED.contains(&mail.status.as_str()));
    if !is_met {
        report(sim, format!("{} is the last, and its mail is not", last.name));
    }
}

/// Checks that no accepted mail equals the one before it. A mail that a Worker has claimed may count as having left.
fn check_equal_mails(sim: &Sim, rows: &[&Row]) {
    let mut last_accepted: Option<&Row> = None;
    for (row, mail) in mails_of(sim, rows) {
        let equal = last_accepted.filter(|earlier| earlier.version == row.version);
        if is_accepted(sim, &mail) {
            sim.oracle.report().checked(LastRowWins);
            if let Some(earlier) = equal {
                report(sim, format!("{} equals {}, and both went out", row.name, earlier.name));
            }
            last_accepted = Some(row);
        } else if equal.is_none() && sim.oracle.was_claimed(&mail.id) {
            last_accepted = None;
        }
    }
}

/// The rows that have a mail of their own, with that mail, in the order in which Sealpost recorded them.
fn mails_of<'a>(sim: &Sim, rows: &[&'a Row]) -> Vec<(&'a Row, OutboxRow)> {
    let mut mails = Vec::from_iter(
        rows.iter()
            .filter_map(|row| Some((*row, sim.oracle.row_of(&row.name)?))),
    );
    mails.sort_by_key(|(_, mail)| mail.seq);
    mails
}

fn is_accepted(sim: &Sim, mail: &OutboxRow) -> bool {
    !sim.oracle.accepted_message_ids(&mail.id).is_empty()
}

fn report(sim: &Sim, what: String) {
    sim.oracle.report_violation(LastRowWins, what);
}
