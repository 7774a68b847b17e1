//! Makes health checks: requests without a recipient, which test a paused provider and risk no mail.
//!
//! A check reserves the pause so that nobody else tests it, makes its calls, and stores the result. After a crash in
//! between, the reservation expires.

use core::time::Duration;

use super::breaker::Signal;
use super::breaker::check::{Finding, judge};
use super::decide::{Case, OUTAGE_PAUSE, Role, decide};
use super::run::Run;
use super::settle::log_pauses;
use crate::config::Config;
use crate::db::consume::claim::Claimed;
use crate::db::consume::health_checks::{finish, start};
use crate::mail::codes::LogCode;
use crate::mail::codes::provider::is_outage;
use crate::mail::facts::Pause;
use crate::mail::id::claim_token;
use crate::mail::message::address;
use crate::mail::next_step::{NextStep, next_step};
use crate::mail::pause_changes::PauseChanges;
use crate::mail::proof::frozen::Assembled;
use crate::mail::route::Route;
use crate::mail::time::Millis;
use crate::mail::trouble::stall::Checked;
use crate::ports::subrequests::{HEALTH_CHECK_COST, REQUEST_COST, Subrequests};
use crate::ports::{Clock as _, HEALTH_CHECK_PREFIX, MailRequest, Mailer as _, World};
use crate::provider;

/// How many consecutive checks must pass, unless an urgent mail waits. One is too few, since a provider may fail only
/// every other call.
const PASSES: u32 = 3;
/// The interval between those checks, long enough for the lowest rate limit.
const CHECK_INTERVAL: Duration = Duration::from_millis(1_100);
/// For how long a test of an outage keeps other tests away, if it risks no mail. A call that hangs must not hide the
/// end of the outage from the next urgent mail.
pub(super) const HARMLESS_TEST_TIME: Duration = OUTAGE_PAUSE;

impl<W: World> Run<'_, W> {
    /// Makes the health check that the first claimed mail waits for, if any does, and updates the claim's pauses.
    /// Returns whether a check has left the mail waiting.
    pub(super) async fn check_for_claimed(&mut self, claimed: &mut Claimed<'_>) -> bool {
        let (conditions, now) = (&claimed.conditions, self.world.now());
        let wanted = claimed.mails.iter().find_map(|mail| {
            let waits = !conditions.pauses.is_empty() && matches!(next_step(mail, conditions, now), NextStep::Wait(_));
            let route = Route {
                mail,
                conditions,
                probes: &[],
                now,
            };
            Some((
                waits.then(|| route.pause_to_check())??,
                conditions.settings.is_urgent(mail),
            ))
        });
        let Some((pause, is_urgent)) = wanted else {
            return false;
        };
        let Some((pauses, has_failed)) = self.check(pause, if is_urgent { 1 } else { PASSES }).await else {
            return false;
        };
        claimed.conditions.pauses = pauses;
        has_failed
    }

    /// Checks a pause for which no claimed mail waits, if it has run out or is about to. Returns whether a check
    /// failed.
    pub(super) async fn check_in_background(&mut self, pause: &Pause) -> bool {
        let wait = Millis::new(pause.until).since(self.world.now());
        if wait > OUTAGE_PAUSE || !self.subrequests.has(HEALTH_CHECK_COST) {
            return false;
        }
        if !wait.is_zero() {
            self.world.clock().sleep(wait).await;
        }
        self.check(pause, PASSES)
            .await
            .is_some_and(|(_, has_failed)| has_failed)
    }

    /// Checks up to `passes` times. Returns all pauses afterwards, and whether this one was renewed; `None` if somebody
    /// else is testing it or the database failed.
    async fn check(&mut self, pause: &Pause, passes: u32) -> Option<(Vec<Pause>, bool)> {
        let Self { world, config, .. } = *self;
        let (token, now) = (claim_token(world.random()), world.now());
        let reserved_for = match pause.is_for_an_outage() {
            true => HARMLESS_TEST_TIME,
            false => (config.timing.provider_timeout + CHECK_INTERVAL) * passes + config.timing.skew,
        };
        self.subrequests.take(REQUEST_COST);
        let is_reserved = start(world.database(), pause, &token, now, now.plus(reserved_for)).await;
        world.ok_or_warn(LogCode::DatabaseFailed, is_reserved)?.then_some(())?;

        let mut finding = Finding::Nothing;
        check_while(world, config, pause, passes, &mut |signal| {
            self.subrequests.take(REQUEST_COST);
            finding = judge(signal, passes == PASSES, pause, &config.providers, now);
            !matches!(finding, Finding::Renews(_) | Finding::Nothing)
        })
        .await;

        // `probed` gives up the reservation, unless the pause is renewed or ended.
        let mut changes = PauseChanges {
            probed: vec![pause.scope.clone()],
            ..PauseChanges::default()
        };
        let to_probe = (finding == Finding::AllowsProbe).then_some(pause);
        match finding {
            Finding::Renews(renewed) => changes.pauses.push(renewed),
            Finding::Ends => changes.ended.extend([pause.scope.clone()]),
            Finding::AllowsProbe | Finding::Nothing => {}
        }
        self.subrequests.take(REQUEST_COST);
        let finished = finish(world.database(), &token, world.now(), &changes, to_probe).await;
        let (settled, pauses) = world.ok_or_warn(LogCode::DatabaseFailed, finished)?;
        log_pauses(world, &changes, &settled);
        self.waking.has_ended_pause |= !changes.ended.is_empty();
        Some((pauses, !changes.pauses.is_empty()))
    }
}

/// Checks whether an outage is over although no mail waits. It holds the pause's probe meanwhile, and leaves the pause
/// to the next mail. Returns `None` if somebody else is testing it, or nothing was learnt.
pub(in crate::pipeline) async fn check_provider(
    world: &impl World,
    config: &Config,
    subrequests: &mut Subrequests,
    pause: &Pause,
    has_stalled: bool,
) -> Option<Checked> {
    let (token, now) = (claim_token(world.random()), world.now());
    subrequests.take(HEALTH_CHECK_COST);
    let is_reserved = start(world.database(), pause, &token, now, now.plus(HARMLESS_TEST_TIME)).await;
    world.ok_or_warn(LogCode::DatabaseFailed, is_reserved)?.then_some(())?;
    let mut checked = None;
    // Without a stall, one success is enough to leave it at that.
    let passes = if has_stalled { PASSES } else { 1 };
    check_while(world, config, pause, passes, &mut |signal| {
        checked = match signal {
            Signal::Accepted | Signal::MailRefused | Signal::Unexplained(_) => Some(Checked::Passed),
            Signal::Fails(plan) if is_outage(plan.reason) => Some(Checked::Outage),
            Signal::Fails(_) => Some(Checked::AccountRefused),
            Signal::NoEvidence | Signal::StillFails(_) | Signal::SlowDown(_) => None,
        };
        matches!(checked, Some(Checked::Passed))
    })
    .await;
    let changes = PauseChanges {
        probed: vec![pause.scope.clone()],
        ..PauseChanges::default()
    };
    let released = finish(world.database(), &token, world.now(), &changes, None).await;
    world.ok_or_warn(LogCode::DatabaseFailed, released);
    checked
}

/// Checks the provider of this pause up to `passes` times, for as long as each result `has_passed`.
async fn check_while(
    world: &impl World,
    config: &Config,
    pause: &Pause,
    passes: u32,
    has_passed: &mut dyn FnMut(Signal) -> bool,
) {
    for pass in 1..=passes {
        let signal = check_once(world, config, config.providers.of_pause(pause)).await;
        if !has_passed(signal.unwrap_or(Signal::NoEvidence)) || pass == passes {
            break;
        }
        world.clock().sleep(CHECK_INTERVAL).await;
    }
}

/// Makes one call. Returns `None` if that is impossible, as with an unknown provider or an invalid sender address.
async fn check_once(world: &impl World, config: &Config, provider: &str) -> Option<Signal> {
    let key = &format!("{HEALTH_CHECK_PREFIX}{}", claim_token(world.random()));
    let provider = provider::named(provider)?;
    let body = provider.health_check(&address::parse(&config.sender.from).ok()?.email);
    let request = MailRequest {
        provider: provider.name(),
        body: Assembled::new(&body, &[]),
        idempotency_key: key,
        batch: false,
        extra_time: Duration::ZERO,
    };
    let response = world.mailer().send(request).await;
    let responses = provider.classify(&response, &body, None, world.now());
    // Interpret the response as for a single mail at its primary provider, and keep only the health signal.
    let case = Case {
        role: Role::Primary,
        ..Case::default()
    };
    let (_, signal) = decide(responses.first()?, case, config.timing_of(provider.name()));
    Some(signal)
}
