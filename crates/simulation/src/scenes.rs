//! Scripted scenarios at the end of simulated runs that have urgent families (mail types). Random faults are off by
//! then.
//!
//! Each scenario submits new mails (*facts*), and has the oracle, the invariant checker, verify one of these:
//!
//! - P5: An urgent mail is sent at once despite a backlog, and a flood of urgent mails does not starve others.
//! - P6: If one mail of a shared (batched) provider call is refused, canceled or suppressed, the others are sent.
//! - I2: Operators who race to resend a dead letter cause no second mail.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use sealpost_provider_model::fault::{Fault, FaultKind, RetryAfter};

use super::faults::provider_name;
use super::rate_limited::Buckets;
use super::report::Invariant;
use super::run::{run_until, run_until_finished};
use super::setting::{Fact, PLAIN_FAMILY, Profile, Program};
use super::sim::Sim;
use super::urgent::{STOPS, SUBJECT, Urgency, facts};
use super::{callers, people, recovery};

/// The time allowed until an urgent mail is accepted, in ms: four round trips of up to 60 ms, doubled in case a queue
/// consumer claims it first.
const AT_ONCE_MS: i64 = 500;
/// The interval between two urgent mails, in ms. It frees a slot of the strictest rate limit, even with 2 s of clock
/// skew.
const URGENT_APART_MS: i64 = 3_100;
/// A flood has up to this many requests, one a second, each with twice the mails that the rate limit allows.
const FLOOD_SECONDS: u32 = 16;
const FLOOD_MAILS_A_SECOND: u32 = 6;
/// The time allowed for an ordinary mail during a flood, in ms:
///
/// - Twice 3 s, the longest wait for the rate limit here: until a consumer is free, and until its last slot.
/// - 2 s of clock skew.
/// - 2 s for one more queue delivery and the round trips.
const THROUGH_A_FLOOD_MS: i64 = 10_000;
/// How long after its request a scenario interferes with a mail, for example by canceling it, in ms. This falls between
/// the first provider call and its retry.
const STOPPED_AFTER_MS: i64 = 400;
/// When operators act on a dead letter, in ms: together, a round trip apart, or after the first one's mail has left.
const OPERATORS_AFTER_MS: [i64; 4] = [0, 0, 30, OPERATORS_AFTER_MS_MAX];
const OPERATORS_AFTER_MS_MAX: i64 = 90_000;

/// The provider faults that a scenario has arranged.
#[derive(Default)]
pub struct Scenes {
    /// The fault for the next call.
    next: Cell<Option<FaultKind>>,
    /// The provider refuses every call that names this address.
    pub refused: RefCell<Option<String>>,
}

impl Scenes {
    /// Returns the fault for the call with this body, if any, and its name.
    pub fn fault_of(&self, body: &str) -> Option<(Fault, &'static str)> {
        let is_refused = self.refused.borrow().as_ref().is_some_and(|to| body.contains(to));
        let kind = self.next.take().or(is_refused.then_some(FaultKind::Refuse))?;
        let mut fault = Fault::once(kind);
        fault.retry_after = (kind == FaultKind::RateLimit).then_some(RetryAfter::Seconds(30));
        Some((fault, provider_name(kind)))
    }
}

/// Runs one random scenario among those whose invariant applies under the run's settings.
pub fn play(sim: &Rc<Sim>) {
    let setting = &sim.setting;
    if setting.urgency == Urgency::None || recovery::has_other_delays(sim) {
        return;
    }
    // These profiles allow too few subrequests to send a mail right after the response.
    let sends_at_once = ![Profile::Short, Profile::WindowZero].contains(&setting.profile);
    // One call a second leaves no share for urgent mails, and a family's rate limit applies to urgent mails too.
    let has_a_slot = ![Buckets::Provider, Buckets::Family, Buckets::Each].contains(&setting.rate_limit);
    // Even a pause that has run out makes all mails wait for one trial call.
    let has_no_pause = sim.store.pauses().is_empty();
    // Disable slow round trips, because the scenarios check deadlines.
    sim.recovery.is_timed.set(true);
    match sim.choices.below(SUBJECT, 4) {
        0 if has_no_pause && sends_at_once && has_a_slot => check_urgent_passes_backlog(sim),
        1 if has_no_pause && setting.rate_limit == Buckets::Tight => check_flood_starves_nobody(sim),
        // Skip the batch scenario if there is a pause and the final Worker version has a fallback provider. A paused
        // provider's mails would not share a call, and the arranged fault could hit a call that is never retried.
        _ if !has_no_pause && setting.fallback.is_set_in(Program::Last) => {}
        _ => check_batch_survives_one_mail(sim),
    }
    sim.recovery.is_timed.set(false);
    run_until_finished(sim);
    if sim.choices.chance(SUBJECT, 300) {
        race_for_dead_letter(sim);
    }
}

/// Makes a dead letter (a mail that was given up). One operator then retries it, while two request a new copy.
fn race_for_dead_letter(sim: &Rc<Sim>) {
    sim.note(|| "a dead letter, and three operators".to_owned());
    // Throttle the first call, so that the mail is still unfinished below.
    sim.scenes.next.set(Some(FaultKind::RateLimit));
    let fact = submit(sim, 1_400..1_401, PLAIN_FAMILY).remove(0);
    wait(sim, STOPPED_AFTER_MS);
    let Some(row) = sim.oracle.row_of(&fact.name) else {
        return run_until_finished(sim);
    };
    // `lone_deaths` counts the consumers that crashed while handling only this mail. A high count makes it a dead
    // letter. Only an unfinished mail has a `relay_at`.
    let fake_crashes = "UPDATE outbox SET lone_deaths = 99 WHERE id = ?1 AND relay_at IS NOT NULL";
    sim.operator(fake_crashes, vec![row.id.clone().into()]);
    run_until_finished(sim);
    for retries in [false, true, false] {
        let (world, id) = (Rc::clone(sim), row.id.clone());
        let after = sim.choices.one(SUBJECT, &OPERATORS_AFTER_MS);
        sim.kernel.spawn(async move {
            world.kernel.sleep(after).await;
            match retries {
                true => people::retry_dead(&world).await,
                false => people::send_again(&world, &id).await,
            }
        });
    }
    wait(sim, 2 * OPERATORS_AFTER_MS_MAX);
    run_until_finished(sim);
}

/// Submits one new mail for each number, in one request, and returns their facts. The numbers only identify the mails.
pub fn submit(sim: &Rc<Sim>, numbers: std::ops::Range<u32>, family: &'static str) -> Vec<Fact> {
    let facts = facts(numbers, family);
    callers::submit_new(sim, &facts);
    facts
}

pub fn wait(sim: &Rc<Sim>, ms: i64) {
    run_until(sim, sim.now() + ms);
}

/// Checks that two urgent mails each go out at once, although 30 ordinary mails were submitted too.
fn check_urgent_passes_backlog(sim: &Rc<Sim>) {
    sim.note(|| "a backlog, and urgent mails".to_owned());
    // Enough requests to keep every consumer busy.
    submit(sim, 1_000..1_015, PLAIN_FAMILY);
    for (number, others) in [(1_100, 1_015..1_030), (1_101, 0..0)] {
        // The first urgent mail shares its request with ordinary ones, so that one consumer may get them together.
        let mut urgent = facts(number..number + 1, sim.setting.urgency.urgent()[0]);
        urgent.extend(facts(others, PLAIN_FAMILY));
        callers::submit_new(sim, &urgent);
        wait(sim, AT_ONCE_MS);
        sim.oracle.check_sent(&urgent[0].name, Invariant::P5, "and is urgent");
        // For the coverage report: some mail is still unfinished (has a `relay_at`), so there was a backlog.
        if sim.oracle.rows().values().any(|row| row.relay_at.is_some()) {
            sim.oracle.report().event("urgent: went past a backlog");
        }
        wait(sim, URGENT_APART_MS);
    }
}

/// Checks that two ordinary mails get through while urgent mails arrive faster than the rate limit allows.
fn check_flood_starves_nobody(sim: &Rc<Sim>) {
    sim.note(|| "a flood of urgent mails".to_owned());
    // The second in which the ordinary mails arrive. The flood continues until their deadline.
    let arrival_second = sim
        .choices
        .below(SUBJECT, FLOOD_SECONDS - THROUGH_A_FLOOD_MS as u32 / 1_000 + 1);
    let mut others = Vec::new();
    for second in 0..arrival_second + THROUGH_A_FLOOD_MS as u32 / 1_000 {
        let from = 1_200 + second * FLOOD_MAILS_A_SECOND;
        submit(sim, from..from + FLOOD_MAILS_A_SECOND, sim.setting.urgency.urgent()[0]);
        if second == arrival_second {
            others = submit(sim, 1_000..1_002, PLAIN_FAMILY);
        }
        wait(sim, 1_000);
    }
    for fact in others {
        sim.oracle.check_sent(&fact.name, Invariant::P5, "behind urgent mails");
    }
    if sim.oracle.rows().values().any(|row| row.relay_at.is_some()) {
        sim.oracle.report().event("urgent: others got through a flood");
    }
}

/// Submits four mails for one batched call, and checks that three are sent whatever happens to the fourth.
///
/// With a `stop`, the first call fails, and the fourth mail is canceled, suppressed or unsubscribed before the retry.
/// Without one, the provider refuses that mail.
fn check_batch_survives_one_mail(sim: &Rc<Sim>) {
    sim.note(|| "a shared call, and one of its mails is stopped".to_owned());
    let scene = &sim.scenes;
    let stop = sim
        .choices
        .chance(SUBJECT, 750)
        .then(|| sim.choices.one(SUBJECT, &STOPS));
    // A call that may have been accepted is retried only while the provider remembers its idempotency key. In the other
    // profiles it has no keys, or may forget one while the rate limit delays the retry.
    let keeps_keys = [Profile::Usual, Profile::Short, Profile::RateLimited].contains(&sim.setting.profile);
    let first_fault = [
        FaultKind::RateLimit,
        FaultKind::AcceptThenDrop,
        FaultKind::InternalError,
    ];
    let first_fault = sim.choices.one(SUBJECT, &first_fault[..if keeps_keys { 3 } else { 1 }]);
    let mut others = submit(sim, 1_000..1_004, sim.setting.urgency.shared()[0]);
    let target = others.remove(sim.choices.below(SUBJECT, 4) as usize);
    match stop {
        Some(_) => scene.next.set(Some(first_fault)),
        None => {
            // In some cases the first call fails with 500, so that only the retry is refused.
            scene
                .next
                .set((first_fault != FaultKind::RateLimit).then_some(FaultKind::InternalError));
            *scene.refused.borrow_mut() = Some(target.to.clone());
        }
    }
    wait(sim, STOPPED_AFTER_MS);
    let batch_retry_row = sim.oracle.row_of(&target.name);
    let batch_retry_row = batch_retry_row.filter(|row| row.batch.is_some() && row.status == "retry");
    if let Some(stop) = stop {
        let (world, target) = (Rc::clone(sim), target.clone());
        sim.kernel.spawn(async move { stop.apply_to(&world, &target).await });
    }
    run_until_finished(sim);
    for fact in others {
        sim.oracle.check_final_state(&fact.name, &["sent"]);
    }
    let (expected_states, event): (&[&str], _) = match (stop, batch_retry_row) {
        // A family with `at_least_once` sends a second copy after an unclear response. That copy was refused, but the
        // first may have been accepted, so the mail's outcome is `unknown`.
        (None, _) if sim.oracle.has_a_first_copy(&target.name) => (&["unknown"], "shared: a second copy was refused"),
        (None, None) => (&["failed"], "shared: one mail was refused"),
        (None, Some(_)) => (&["failed"], "shared: one was refused in a repetition"),
        // The mail was not waiting for a batch's retry, so either outcome is valid.
        (Some(_), None) => return,
        // A throttled call was certainly not accepted, so the mail can still be removed. After the other faults, the
        // batch may have been accepted and must be repeated unchanged.
        (Some(_), Some(_)) if first_fault == FaultKind::RateLimit => {
            (&["canceled", "suppressed"], "shared: one was stopped")
        }
        (Some(_), Some(_)) => (&["sent"], "shared: too late to stop one"),
    };
    sim.oracle.report().event(event);
    sim.oracle.check_final_state(&target.name, expected_states);
}
