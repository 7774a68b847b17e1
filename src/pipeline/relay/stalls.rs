//! A tick's work on stalls: judge them, test a failing provider, and store what has changed.
//!
//! After a crash before the write, the next tick judges the same evidence. After one behind it, that tick posts the
//! alarms.

use crate::config::Config;
use crate::db::monitoring::alarms::{AlarmNews, AlarmSettings};
use crate::db::monitoring::stalls::{Flow, Judgement, store};
use crate::mail::codes::LogCode;
use crate::mail::flow::Stall;
use crate::mail::time::Millis;
use crate::pipeline::consume::check_provider;
use crate::ports::World;
use crate::ports::subrequests::{ALARMS_COST, HEALTH_CHECK_COST, REQUEST_COST, Subrequests};

/// Returns the alarms as they are afterwards; `None` if nothing has changed, or the database has failed.
pub(super) async fn update(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    flow: &Flow,
    settings: AlarmSettings,
    now: Millis,
) -> Option<AlarmNews> {
    subrequests.take(REQUEST_COST);
    let judged = flow.judge(world.database(), config, now).await;
    let Judgement {
        mut stalls,
        mut unconfirmed,
        failures,
        pauses,
    } = world.ok_or_warn(LogCode::DatabaseFailed, judged)?;
    // A check may hang, so a tick that has a stall to report leaves it to the next.
    let is_stored = |stall: &Stall| {
        flow.stalls
            .iter()
            .any(|stored| stored.is_open() && stored.subject == stall.subject)
    };
    if stalls.iter().filter(|stall| stall.is_open()).all(is_stored) {
        for stall in stalls.iter_mut().chain(&mut unconfirmed) {
            let has_stalled = is_stored(stall);
            if let Some(pause) = stall.pause_to_check(&failures, &pauses, now.get())
                && subrequests.has(HEALTH_CHECK_COST + REQUEST_COST + ALARMS_COST)
                && let Some(checked) = check_provider(world, config, subrequests, pause, has_stalled).await
            {
                stall.note_check(checked, now.get());
            }
        }
    }
    stalls.retain(|stall| !flow.stalls.contains(stall));
    stalls.extend(
        unconfirmed
            .into_iter()
            .filter(|stall| stall.is_seen_by_checks == Some(true)),
    );
    if stalls.is_empty() {
        return None;
    }
    subrequests.take(REQUEST_COST);
    let stored = store(world.database(), config, &stalls, settings, now).await;
    world.ok_or_warn(LogCode::DatabaseFailed, stored)
}
