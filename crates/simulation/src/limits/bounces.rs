//! A simulated scenario for `pause_on_bounces`, which pauses a family (mail type) when too many of its mails bounce or
//! get complaints (invariant L5).
//!
//! It first stays one mail or one event below the threshold, where the family must not be paused. Then it reaches the
//! threshold, where it must be. After the pause is lifted, further events about the same mails must not pause it again.
//! A *fact* stands for one submitted mail; the oracle collects violations.

use std::ops::Range;
use std::rc::Rc;

use super::SUBJECT;
use crate::rate_limited::Buckets;
use crate::report::Invariant::L5;
use crate::run::run_until_finished;
use crate::schedule::{self, TICK_MS};
use crate::setting::{Fact, PLAIN_FAMILY};
use crate::sim::Sim;
use crate::{callers, group_commit, pausing, recovery, scenes, urgent};

/// The family that has `pause_on_bounces`. Only this scenario submits mails of it.
pub(super) const FAMILY: &str = "announcement";
/// How many runs with limits in 1,000 have the scenario, if their rate limit and provider allow it.
const RUNS_PERMILLE: u32 = 400;
/// The fewest mails and events that cause a pause (docs/families.md). With so few mails, these counts also exceed the
/// bounce rate and the complaint rate that a pause requires.
const MAILS_MIN: u32 = 50;
const EVENTS_MIN: [(&str, usize); 2] = [("bounced", 5), ("complained", 3)];

pub fn play(sim: &Rc<Sim>) {
    let (setting, choices) = (&sim.setting, &sim.choices);
    // `pause_on_bounces` is set only in runs that test sending limits, whose successive values are in `stages`. The
    // provider must send events, and the run must have none of the three slow rate limits.
    let is_possible = !setting.stages.is_empty()
        && ["resend", "cloudflare"].contains(&setting.profile.provider())
        && ![Buckets::Domain, Buckets::Family, Buckets::Each].contains(&setting.rate_limit);
    if !is_possible || recovery::has_other_delays(sim) || !choices.chance(SUBJECT, RUNS_PERMILLE) {
        return;
    }
    sim.note(|| "mails that bounce".to_owned());
    sim.webhooks.stop_random_events();
    let (event_type, events_min) = choices.one(SUBJECT, &EVENTS_MIN);
    // 49 mails of the family, and two of another. The numbers only identify mails; 5,000 is kept for the 50th.
    let (family_mails, others) = (
        submit(sim, 5_001..5_000 + MAILS_MIN),
        urgent::facts(5_100..5_102, PLAIN_FAMILY),
    );
    callers::submit_new(sim, &others);
    // Stay one mail or one event short. Another family's mails, and a duplicate event, must not count.
    let lacks_a_mail = choices.chance(SUBJECT, 500);
    if !lacks_a_mail {
        submit(sim, 5_000..5_001);
    }
    run_until_finished(sim);
    // Give up if a mail went to a provider that sends no events.
    if !family_mails
        .iter()
        .all(|fact| group_commit::gets_provider_events(sim, fact))
    {
        return;
    }
    // With 49 mails, send enough events; with 50, one too few. The first event is sent twice.
    let (first, rest) = family_mails.split_at(events_min - usize::from(!lacks_a_mail));
    send_events_and_tick(sim, &[first, &first[..1], &others].concat(), event_type);
    check_family(sim, Expected::Sending, event_type);
    // Add the 50th mail (a harmless repetition if it exists) and one more event.
    submit(sim, 5_000..5_001);
    run_until_finished(sim);
    send_events_and_tick(sim, &rest[..1], event_type);
    check_family(sim, Expected::Paused, event_type);
    sim.oracle.report().event("bounces: a family was paused");
    // Other invariants check that these mails wait during the pause (P3) and are sent eventually (I1).
    submit(sim, 5_200..5_202);
    send_events_and_tick(sim, &[], event_type);
    check_family(sim, Expected::Paused, event_type);
    // After the lift, even enough new events about the earlier mails must not pause the family again.
    let world = Rc::clone(sim);
    sim.kernel.spawn(async move { pausing::lift(&world, FAMILY).await });
    scenes::wait(sim, TICK_MS);
    send_events_and_tick(sim, &rest[1..=events_min], event_type);
    check_family(sim, Expected::Sending, event_type);
    run_until_finished(sim);
}

/// Submits one mail of `FAMILY` for each number. They are built as notices, whose requests have the same shape.
fn submit(sim: &Rc<Sim>, numbers: Range<u32>) -> Vec<Fact> {
    let mut facts = urgent::facts(numbers, "notice");
    for fact in &mut facts {
        (fact.family, fact.intent["family"]) = (FAMILY, FAMILY.into());
    }
    callers::submit_new(sim, &facts);
    facts
}

/// Sends a provider event for each mail, and runs the cron job twice.
fn send_events_and_tick(sim: &Rc<Sim>, facts: &[Fact], event_type: &'static str) {
    for fact in facts {
        group_commit::send_provider_events(sim, fact, || [event_type]);
    }
    for _ in 0..2 {
        schedule::start_tick(sim);
        scenes::wait(sim, TICK_MS);
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Expected {
    Paused,
    Sending,
}

fn check_family(sim: &Sim, expected: Expected, event_type: &str) {
    let must_pause = expected == Expected::Paused;
    sim.oracle.report().checked(L5);
    let pauses = sim.store.pauses();
    if pauses.get(FAMILY).is_some_and(|pause| pause.until > sim.now()) != must_pause {
        let what = if must_pause {
            "goes on"
        } else {
            "is paused without need"
        };
        sim.oracle
            .report_violation(L5, format!("{FAMILY} {what} after mails {event_type}"));
    }
}
