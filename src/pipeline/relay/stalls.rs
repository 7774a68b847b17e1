//! A tick's work on stalls: judge them, test a failing provider, and store what has changed.
//!
//! After a crash before the write, the next tick judges the same evidence. After one behind it, that tick posts the
//! alarms.

use crate::config::Config;
use crate::db::monitoring::alarms::{AlarmNews, AlarmSettings};
use crate::db::monitoring::stalls::{Flow, Judgement, store};
use crate::db::operate::pauses::Pause;
use crate::mail::codes::LogCode;
use crate::mail::codes::provider::is_outage;
use crate::mail::flow::{Ending, Stall};
use crate::mail::providers::pause_scope;
use crate::mail::time::Millis;
use crate::pipeline::consume::{CHECK_PASSES, Checked, check_provider};
use crate::ports::World;
use crate::ports::subrequests::{ALARMS_COST, HEALTH_CHECK_COST, REQUEST_COST, Subrequests};

/// The pause of an outage lasts longer than this only if the provider has named a time to wait.
const NAMED_WAIT_MS_MIN: i64 = 2_000;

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
        for stall in stalls.iter_mut().filter(|stall| stall.wants_check(&failures)) {
            if subrequests.has(HEALTH_CHECK_COST + ALARMS_COST) {
                check(world, config, subrequests, stall, &pauses, now).await;
            }
        }
    }
    stalls.retain(|stall| !flow.stalls.contains(stall));
    if stalls.is_empty() {
        return None;
    }
    subrequests.take(REQUEST_COST);
    let stored = store(world.database(), config, &stalls, settings, now).await;
    world.ok_or_warn(LogCode::DatabaseFailed, stored)
}

/// Tests the stall's provider, unless an operator or the provider itself has asked for no calls.
async fn check(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    stall: &mut Stall,
    pauses: &[Pause],
    now: Millis,
) {
    let provider = config.providers.of_family(&stall.family);
    let forbids_calls = |pause: &Pause| {
        let left_ms = pause.until.saturating_sub(world.now().get());
        ["*", stall.family.as_str(), pause_scope(provider).as_str()].contains(&pause.scope.as_str())
            && left_ms > if is_outage(&pause.reason) { NAMED_WAIT_MS_MIN } else { 0 }
    };
    if pauses.iter().any(forbids_calls) {
        return;
    }
    let has_failed = stall.is_seen_by_checks == Some(true);
    let passes = if has_failed { CHECK_PASSES } else { 1 };
    match check_provider(world, config, subrequests, provider, passes).await {
        Checked::Outage => stall.is_seen_by_checks = Some(true),
        Checked::Passed if has_failed => stall.end(Ending::Check, now.get()),
        // Only a mail can show the end. Repeating a refused login could also lock the account.
        Checked::Passed | Checked::AccountRefused => stall.is_seen_by_checks = Some(false),
        Checked::Nothing => {}
    }
}
