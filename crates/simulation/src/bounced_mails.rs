//! A scenario at the end of some simulated runs: mails bounce, and two operators send them again at the same time.
//!
//! The servers refuse the sender, or deny the addresses, whose blocks are then lifted together. Meanwhile the app
//! cancels some mails, deliveries are reported late, support sends some by hand, and the provider drops some copies.
//! Afterwards the provider must have accepted exactly the copies that were owed.

use std::ops::Range;
use std::rc::Rc;

use sealpost::mail::time::Millis;
use serde_json::{Value as Json, json};

use super::choices::RandomStream;
use super::invariant::Invariant::{NothingLost, OneMailPerFact};
use super::plan::{Fact, PLAIN_FAMILY, WorkerVersion};
use super::provider_events::{BOUNCED_FOR_SENDER, send_events_about};
use super::run::run_until_finished;
use super::sim::Sim;
use super::store::OutboxRow;
use super::{people, recovery, scenes};

const STREAM: RandomStream = RandomStream::Bounces;
/// How many runs in 1,000 have the scenario, if they send through Resend alone.
const RUNS_PERMILLE: u32 = 300;
/// The numbers of the scenario's mails, unused elsewhere.
const FACTS: Range<u32> = 6_000..6_004;
/// The time between two steps, in ms. It exceeds the clocks' skew and any round trip.
const STEP_MS: i64 = 30_000;
/// When the second operator acts, in ms: together with the first, a round trip later, or after the copies have left.
const SECOND_OPERATOR_AFTER_MS: [i64; 3] = [0, 30, STEP_MS / 2];

/// What else happens to a mail that bounces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Course {
    Nothing,
    CanceledBeforeBounce,
    CanceledAfterBounce,
    DeliveredLate,
    SentByHand,
    /// The provider accepts the first copy, and then drops it.
    CopyDropped,
}

const COURSES: [Course; 6] = [
    Course::Nothing,
    Course::CanceledBeforeBounce,
    Course::CanceledAfterBounce,
    Course::DeliveredLate,
    Course::SentByHand,
    Course::CopyDropped,
];

impl Course {
    const fn copies_owed(self) -> usize {
        match self {
            Self::CanceledBeforeBounce | Self::CanceledAfterBounce | Self::DeliveredLate => 0,
            Self::Nothing | Self::SentByHand => 1,
            Self::CopyDropped => 2,
        }
    }
}

struct Mail {
    fact: Fact,
    row: OutboxRow,
    course: Course,
}

pub fn play(sim: &Rc<Sim>) {
    let is_possible = sim.plan.profile.provider() == "resend" && !sim.plan.fallback.is_set_in(WorkerVersion::Last);
    if !is_possible || recovery::has_other_delays(sim) || !sim.choices.chance(STREAM, RUNS_PERMILLE) {
        return;
    }
    sim.note(|| "mails bounce, and are sent again".to_owned());
    sim.webhooks.stop_random_events();
    sim.recovery.without_slow_round_trips.set(true);
    let since = Millis::new(sim.now() + STEP_MS / 2).to_string();
    scenes::wait(sim, STEP_MS);
    let mails = send(sim);
    let those = |course| mails.iter().filter(move |mail| mail.course == course);
    let report = |mail: &Mail, id: &str, event| send_events_about(sim, id, &mail.fact.to, || [event]);

    those(Course::CanceledBeforeBounce).for_each(|mail| cancel(sim, mail));
    scenes::wait(sim, STEP_MS);
    let bounce = sim.choices.one(STREAM, &[BOUNCED_FOR_SENDER, "bounced"]);
    mails.iter().for_each(|mail| report(mail, &mail.row.id, bounce));
    scenes::wait(sim, STEP_MS);
    those(Course::CanceledAfterBounce).for_each(|mail| cancel(sim, mail));
    those(Course::DeliveredLate).for_each(|mail| report(mail, &mail.row.id, "delivered"));
    let span = json!({ "bouncedFrom": since });
    operate(sim, 0, "operator: lifts bounces", "/v1/suppressions/lift-bounces", span);
    scenes::wait(sim, STEP_MS);
    for mail in those(Course::SentByHand) {
        let id = mail.row.id.clone();
        sim.spawn_after(0, async move |sim| people::send_again(&sim, &id).await);
    }
    scenes::wait(sim, STEP_MS);
    retry(sim, &since);
    for mail in those(Course::CopyDropped) {
        let event = sim.choices.one(STREAM, &["failed", "suppressed"]);
        accepted_copies(sim, mail).iter().for_each(|id| report(mail, id, event));
    }
    scenes::wait(sim, STEP_MS);
    retry(sim, &since);
    mails.iter().for_each(|mail| check(sim, mail));
    sim.recovery.without_slow_round_trips.set(false);
}

/// Submits the mails, and returns those that the provider has accepted.
fn send(sim: &Rc<Sim>) -> Vec<Mail> {
    let facts = scenes::submit(sim, FACTS, PLAIN_FAMILY);
    run_until_finished(sim);
    let mails = facts.into_iter().filter_map(|fact| {
        let row = sim.oracle.row_of(&fact.name).filter(|row| row.status == "sent")?;
        let course = sim.choices.one(STREAM, &COURSES);
        Some(Mail { fact, row, course })
    });
    mails.collect()
}

fn cancel(sim: &Rc<Sim>, mail: &Mail) {
    let row = mail.row.clone();
    sim.spawn_after(0, async move |sim| people::cancel(&sim, &row).await);
}

fn operate(sim: &Rc<Sim>, after_ms: i64, name: &'static str, path: &'static str, body: Json) {
    sim.spawn_after(after_ms, async move |sim| {
        people::post_operation(&sim, name, path.to_owned(), &body, &[]).await;
    });
}

fn retry(sim: &Rc<Sim>, since: &str) {
    for after_ms in [0, sim.choices.one(STREAM, &SECOND_OPERATOR_AFTER_MS)] {
        let selection = json!({ "scope": "bounced", "endedFrom": since });
        operate(
            sim,
            after_ms,
            "operator: sends bounced mails again",
            "/v1/queues/main/retry-dead",
            selection,
        );
    }
    scenes::wait(sim, STEP_MS);
    run_until_finished(sim);
}

/// The ids of the mail's copies that the provider has accepted.
fn accepted_copies(sim: &Sim, mail: &Mail) -> Vec<String> {
    let rows = sim.oracle.rows();
    let copies = rows.values().filter(|row| row.copy_of.as_ref() == Some(&mail.row.id));
    let ids = copies.map(|row| row.id.clone());
    ids.filter(|id| !sim.oracle.accepted_message_ids(id).is_empty())
        .collect()
}

fn check(sim: &Sim, mail: &Mail) {
    sim.oracle.report().count_situation("bounces: the copies were counted");
    let (copies, owed) = (accepted_copies(sim, mail).len(), mail.course.copies_owed());
    if copies != owed {
        let promise = if copies > owed { OneMailPerFact } else { NothingLost };
        let what = format!(
            "{} ({:?}) got {copies} copies, and was owed {owed}",
            mail.fact.name, mail.course
        );
        sim.oracle.report_violation(promise, what);
    }
}
