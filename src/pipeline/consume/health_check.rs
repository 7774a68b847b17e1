//! Tests whether a paused provider has recovered, while its mails go through the fallback provider.
//!
//! There are two kinds of test. A *probe* is a real mail, which a broken provider might lose. A *health check*, which
//! this module makes, is a request without a recipient. It risks no mail, because nothing can be sent.
//!
//! Once a minute, the scheduled job reserves the pauses so that nobody else tests them, makes the calls, and stores the
//! results. If it crashes in between, the reservations expire. A pause is identified by its *scope*, such as
//! `provider:resend`.

use core::time::Duration;

use futures_util::future::join_all;

use super::breaker::{PausePlan, Signal};
use super::decide::{Case, Role, decide};
use super::settle::log_pauses;
use crate::config::Config;
use crate::db::consume::health_checks::{HealthCheck, start_health_checks};
use crate::db::consume::settle::settle;
use crate::mail::codes::LogCode;
use crate::mail::codes::provider::ends_by_itself;
use crate::mail::id::claim_token;
use crate::mail::message::address;
use crate::mail::pause_changes::{NewPause, PauseChanges};
use crate::mail::proof::frozen::Assembled;
use crate::mail::providers::PAUSE_PREFIX;
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, HEALTH_CHECK_PREFIX, MailRequest, Mailer as _, World};
use crate::provider;

/// How many consecutive checks must pass to end a pause. One is too few, since a provider may fail only every other
/// call.
const PASSES: u32 = 3;
/// The interval between those checks, long enough for the lowest rate limit.
const CHECK_INTERVAL: Duration = Duration::from_millis(1_100);

/// Checks each paused provider whose pause has expired. Expiry does not end a pause, but only allows the next test.
///
/// - If the check fails, the pause is renewed.
/// - If it passes, the pause ends, provided that `can_end_pause` is set. That is false if a request without a recipient
///   might miss the fault, such as an exhausted quota.
/// - Otherwise the pause stays, for a later check or probe.
///
/// Single providers are paused only if there is a fallback, so without one this does nothing.
pub(in crate::pipeline) async fn check_paused_providers(world: &impl World, config: &Config) {
    if config.providers.fallback.is_some() {
        world.ok_or_warn(LogCode::DatabaseFailed, check_all(world, config).await);
    }
}

async fn check_all(world: &impl World, config: &Config) -> Result<(), DatabaseError> {
    let (token, now) = (claim_token(world.random()), world.now());
    let check_time = config.timing.provider_timeout.saturating_add(CHECK_INTERVAL);
    let reserved_until = now.plus(check_time.saturating_mul(PASSES)).plus(config.timing.skew);
    let checks = start_health_checks(world.database(), &config.providers, &token, now, reserved_until).await?;
    if checks.is_empty() {
        return Ok(());
    }
    let signals = join_all(checks.iter().map(|check| check_repeatedly(world, config, check))).await;
    let mut pause_changes = PauseChanges::default();
    for (HealthCheck { scope, can_end_pause }, signal) in checks.into_iter().zip(signals) {
        if let Some(Signal::Fails(plan)) = signal {
            pause_changes.pauses.push(renewed_pause(scope, plan));
            continue;
        }
        if can_end_pause && passes(signal) {
            pause_changes.ended.insert(scope.clone());
        }
        // Give up the reservation, so that the pause can be probed again.
        pause_changes.probed.push(scope);
    }
    // The empty list means that no mail changes its state.
    let settled = settle(world.database(), &token, world.now(), &[], &pause_changes).await?;
    log_pauses(world, &pause_changes, &settled);
    Ok(())
}

/// The pause that follows a failed check.
fn renewed_pause(scope: String, plan: PausePlan) -> NewPause {
    // A fault that ends by itself, such as an outage, is rechecked in every run. For other faults the pause grows,
    // since repeating a wrong password could lock the account.
    let max = if ends_by_itself(plan.reason) {
        plan.initial_length
    } else {
        plan.max_length
    };
    NewPause {
        scopes: vec![scope],
        reason: plan.reason,
        first: plan.initial_length,
        max,
        mail: None,
        // Checks detect this fault, so they will also detect its end, and no probe has to be scheduled.
        mail_probes_at: None,
    }
}

/// Whether the check passed. A request without a recipient is expected to be refused, so a refusal passes unless it
/// points to a fault of the provider or account.
const fn passes(signal: Option<Signal>) -> bool {
    matches!(
        signal,
        Some(Signal::Accepted | Signal::MailRefused | Signal::Unexplained(_))
    )
}

/// Checks the provider up to `PASSES` times, stopping at the first failure, and returns the last result. A check that
/// cannot end the pause runs only once: its sole use is that a failure renews the pause.
async fn check_repeatedly(world: &impl World, config: &Config, check: &HealthCheck) -> Option<Signal> {
    let mut signal = check_once(world, config, &check.scope).await;
    for _ in 1..PASSES {
        if check.can_end_pause && passes(signal) {
            world.clock().sleep(CHECK_INTERVAL).await;
            signal = check_once(world, config, &check.scope).await;
        }
    }
    signal
}

/// Makes one call. Returns `None` if that is impossible, as with an unknown provider or an invalid sender address.
async fn check_once(world: &impl World, config: &Config, scope: &str) -> Option<Signal> {
    let key = &format!("{HEALTH_CHECK_PREFIX}{}", claim_token(world.random()));
    let provider = provider::named(scope.strip_prefix(PAUSE_PREFIX)?)?;
    let body = provider.health_check(&address::parse(&config.sender.from).ok()?.email);
    let request = MailRequest {
        provider: provider.name(),
        body: Assembled::new(&body, &[]),
        idempotency_key: key,
        batch: false,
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
