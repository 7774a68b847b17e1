//! A tick's work on troubles: make the list, test a failing provider, store what has changed, and post.
//!
//! After a crash before the write, the next tick judges the same evidence. After one behind it, that tick posts the
//! alarms.

use crate::config::Config;
use crate::db::monitoring::alarms::store;
use crate::db::monitoring::ended_alarms::EndedAlarm;
use crate::db::monitoring::troubles::Measured;
use crate::mail::codes::LogCode;
use crate::mail::time::Millis;
use crate::mail::trouble::alarm::plan;
use crate::mail::trouble::stall::{Stall, outages_to_check};
use crate::mail::trouble::{Facts, judge};
use crate::pipeline::consume::check_provider;
use crate::pipeline::{alarms, troubles};
use crate::ports::World;
use crate::ports::subrequests::{ALARMS_COST, HEALTH_CHECK_COST, REQUEST_COST, Subrequests};

/// `ends` are those that earlier ticks have left to be posted.
pub(super) async fn report(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    measured: Measured,
    ends: &[EndedAlarm],
    now: Millis,
) {
    let mut facts = measured.facts;
    let stored_stalls = facts.stalls.clone();
    let mut findings = troubles::list(world, config, &mut facts, now);
    // A check may hang, so a tick that has a stall to report leaves it to the next.
    let is_stored = |stall: &Stall| {
        stored_stalls
            .iter()
            .any(|stored| stored.is_open() && stored.subject == stall.subject)
    };
    if facts.stalls.iter().filter(|stall| stall.is_open()).all(is_stored)
        && check_outages(world, config, subrequests, &mut facts, now).await
    {
        findings = judge(&mut facts, &troubles::rules(config), now.get());
    }
    let plan = plan(&facts, &findings, now.get());

    let changed_stalls = Vec::from_iter(facts.stalls.iter().filter(|stall| !stored_stalls.contains(stall)));
    let changed_alarms = Vec::from_iter(plan.standing.iter().filter(|alarm| !facts.alarms.contains(alarm)));
    let mut newer_ends = None;
    if !(changed_stalls.is_empty() && changed_alarms.is_empty() && plan.ended.is_empty()) {
        subrequests.take(REQUEST_COST);
        let stored = store(world.database(), config, &changed_stalls, &changed_alarms, &plan, now).await;
        newer_ends = world.ok_or_warn(LogCode::DatabaseFailed, stored);
        // What is not stored would be posted by every tick.
        if newer_ends.is_none() {
            return;
        }
    }
    alarms::log(world, &plan, &findings);
    let ends = newer_ends.as_deref().unwrap_or(ends);
    alarms::post(
        world,
        config,
        subrequests,
        &plan.standing,
        &findings,
        ends,
        measured.service.missed_ticks,
    )
    .await;
}

/// Makes the health checks that are due, and notes their results in the stalls. Returns whether any has a result.
async fn check_outages(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    facts: &mut Facts,
    now: Millis,
) -> bool {
    let mut checked_stalls = Vec::new();
    for (mut stall, pause) in outages_to_check(facts, &troubles::rules(config), now.get()) {
        let has_stalled = facts.stalls.contains(&stall);
        if subrequests.has(HEALTH_CHECK_COST + REQUEST_COST + ALARMS_COST)
            && let Some(checked) = check_provider(world, config, subrequests, pause, has_stalled).await
        {
            stall.note_check(checked, now.get());
            checked_stalls.extend((has_stalled || stall.is_seen_by_checks == Some(true)).then_some(stall));
        }
    }
    let is_replaced = |old: &Stall| {
        checked_stalls
            .iter()
            .any(|new| (&new.subject, new.code) == (&old.subject, old.code))
    };
    facts.stalls.retain(|stall| !is_replaced(stall));
    let has_result = !checked_stalls.is_empty();
    facts.stalls.extend(checked_stalls);
    has_result
}
