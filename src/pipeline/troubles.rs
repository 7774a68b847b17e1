//! Makes the list of troubles (`mail::trouble`) from the database's facts, the settings and the Worker's own state.

use core::time::Duration;

use az::SaturatingAs as _;

use crate::config::Config;
use crate::mail::row_budget::{ONE_MAIL, Rank};
use crate::mail::time::{Millis, whole_ms};
use crate::mail::trouble::{Facts, Finding, Rules, Trouble, judge};
use crate::ports::World;
use crate::ports::database::DatabaseObject;
use crate::provider::webhook_secrets::WebhookSecrets;

/// The `ENVIRONMENT` that the local stack sets.
const LOCAL_ENVIRONMENT: &str = "local";

/// How long a request or a mail may wait for memory before that is reported.
const MEMORY_WAIT_MAX: Duration = Duration::from_secs(10);
/// For how long it is reported that a request was refused for lack of memory.
const REFUSAL_SHOWN_FOR: Duration = Duration::from_secs(60);

/// Adds what the database cannot measure, and judges all of it.
pub(crate) fn list(world: &impl World, config: &Config, facts: &mut Facts, now: Millis) -> Vec<Finding> {
    let counts = own_counts(world, config, now).map(|(trouble, figure)| Finding::new(trouble, figure, now.get()));
    facts.counts.extend(counts);
    judge(facts, &rules(config), now.get())
}

/// The settings by which facts are judged.
pub(crate) fn rules(config: &Config) -> Rules<'_> {
    Rules {
        providers: &config.providers,
        families: config.policy.families().collect(),
        tick_ms: whole_ms(config.timing.tick),
        quarantined_alarm_at: config.quarantined_alarm_at.into(),
        has_alarm_url: config.alarm_url.is_some(),
        watches_sweeps: config.sender.environment != LOCAL_ENVIRONMENT,
    }
}

/// Only a Durable Object reports its size and its rows.
fn own_counts(world: &impl World, config: &Config, now: Millis) -> [(Trouble, i64); 10] {
    let is_secret_malformed = matches!(config.webhooks, WebhookSecrets::Malformed);
    let lacks_operator = config.operators.roles_of_missing_tokens().next().is_some();
    let gets_no_events = !is_secret_malformed && !config.gets_events();
    let (space, rows) = (world.database_object().map(DatabaseObject::space), world.day_rows());
    let large_mb = space
        .map(|space| space.bytes / 1_000_000)
        .filter(|size| *size >= config.database_alarm_mb);
    let are_rows_used_up = rows.is_some_and(|rows| rows.spare(Rank::Ordinary).holds(ONE_MAIL) == 0);
    let memory = world.memory().map(|memory| memory.usage(now)).unwrap_or_default();
    let is_memory_short = memory.waiting_since.is_some_and(|at| now.since(at) > MEMORY_WAIT_MAX)
        || memory.refused_at.is_some_and(|at| now.since(at) <= REFUSAL_SHOWN_FOR);
    [
        (
            Trouble::AppEndpointClosed,
            config.app_tokens.names().next().is_none().into(),
        ),
        (Trouble::AppWithoutToken, config.names_an_app_without_token().into()),
        (Trouble::OperatorRuleWithoutToken, lacks_operator.into()),
        (Trouble::ProviderEventSecretInvalid, is_secret_malformed.into()),
        (Trouble::ProviderEventEndpointClosed, gets_no_events.into()),
        (Trouble::DatabaseFull, space.is_some_and(|space| space.is_full).into()),
        (Trouble::DatabaseLarge, large_mb.unwrap_or(0).saturating_as()),
        (Trouble::DayRowsUsedUp, are_rows_used_up.into()),
        (Trouble::DayRowsLow, rows.is_some_and(|rows| rows.is_low).into()),
        (Trouble::MemoryShort, is_memory_short.into()),
    ]
}
