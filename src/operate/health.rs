//! `GET /health`: reports whether mail is actually being sent, not just whether the Worker responds. Each problem
//! found, such as late mails, a long pause or a missing secret, is listed as a *trouble* and makes the status 503.

use core::time::Duration;

use crate::config::Config;
use crate::db::backup::CLOSED;
use crate::db::guard::SCHEMA_VERSION;
use crate::db::operate::inspect;
use crate::db::operate::pauses::Pause;
use crate::http::auth::bearer;
use crate::http::message::{Request, Response};
use crate::http::responses::{Time, responses};
use crate::mail::alarm::LATE_MAX;
use crate::mail::codes::provider::alarms_at_once;
use crate::mail::codes::{Cause, Trouble};
use crate::mail::providers::{PAUSE_PREFIX, pause_scope};
use crate::mail::time::Millis;
use crate::operate::pauses::{ShownPause, listed};
use crate::operate::story::time;
use crate::ports::database::{DatabaseError, DatabaseObject};
use crate::ports::{Clock as _, World};
use crate::provider::webhook_secrets::WebhookSecrets;

/// How many ticks (runs of the relay, which queues due mails every minute) may be missed before it counts as stopped.
const TICKS_MISSED_MAX: u32 = 5;
/// After a pause expires, a trial call (the *probe*) follows within this many ticks, if any mail is waiting.
const PROBE_TICKS: u32 = 3;
/// How long a request or a mail may wait for memory before that is reported.
const MEMORY_WAIT_MAX: Duration = Duration::from_secs(10);
/// For how long it is reported that a request was refused for lack of memory.
const REFUSAL_SHOWN_FOR: Duration = Duration::from_secs(60);

/// Whether a pause of sending is serious enough to report. Its `scope` is `*` (all mail), a family (kind of mail), or
/// `provider:NAME`.
///
/// All of these must hold:
///
/// - It is wide: it stops all mail, or it stops a family and no operator chose that. A provider's pause counts only if
///   some family has no working provider left.
/// - Its reason needs an operator (`alarms_at_once`), or it has lasted more than ten minutes (`LATE_MAX`).
/// - It is still active. `strikes` counts its renewals, and is 0 once it has been lifted.
fn stops_sending(pause: &Pause, all_pauses: &[Pause], config: &Config, now: Millis) -> bool {
    let is_paused = |provider| {
        all_pauses
            .iter()
            .any(|other| other.scope == pause_scope(provider) && other.strikes > 0)
    };
    let is_wide = if let Some(paused_provider) = pause.scope.strip_prefix(PAUSE_PREFIX) {
        let providers_of = |family| config.providers.candidates_for(family);
        let mut families = config.policy.families();
        // Providers are paused individually only if a fallback is configured. Without one, ignore such a pause.
        config.providers.fallback.is_some()
            && families.any(|family| {
                providers_of(family.name).any(|candidate| candidate == paused_provider)
                    && providers_of(family.name).all(is_paused)
            })
    } else {
        // No operator chose a family's pause if it is automatic (`system`), or was caused by restoring a backup.
        pause.scope == "*" || pause.set_by == "system" || Cause::Restored == pause.reason.as_str()
    };
    let is_serious = alarms_at_once(&pause.reason) || now.since(Millis::new(pause.created_at)) > LATE_MAX;
    // A provider's pause is active until a probe succeeds. Other automatic pauses count as active a little past their
    // end, because the next probe may renew them.
    let probe_time = if pause.set_by == "system" {
        config.timing.tick.saturating_mul(PROBE_TICKS)
    } else {
        Duration::ZERO
    };
    let is_active = Millis::new(pause.until).plus(probe_time) > now || pause.scope.starts_with(PAUSE_PREFIX);
    is_wide && is_serious && pause.strikes > 0 && is_active
}

const fn trouble_of(error: &DatabaseError) -> Trouble {
    match error {
        DatabaseError::Busy => Trouble::DatabaseBusy,
        DatabaseError::Refused { .. } => Trouble::DatabaseRefused,
        DatabaseError::Full => Trouble::DatabaseFull,
        DatabaseError::Closed => Trouble::DatabaseClosed,
        DatabaseError::SchemaMismatch => Trouble::SchemaMismatch,
        DatabaseError::Constraint { .. } => Trouble::DatabaseConstraint,
        DatabaseError::Failed { .. } => Trouble::DatabaseStatementFailed,
        DatabaseError::Ambiguous => Trouble::DatabaseAmbiguous,
        DatabaseError::Shape => Trouble::DatabaseRowShape,
    }
}

/// Responds with 200 if there are no troubles, and with 503 otherwise. Only operators get the details.
pub(crate) async fn respond<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Response {
    let mut health = health(world, config).await;
    let is_operator = bearer(request).is_some_and(|token| config.operators.tokens.admits(token));
    health.details = health.details.filter(|_| is_operator);
    Response::json(if health.troubles.is_empty() { 200 } else { 503 }, health).with_header("cache-control", "no-store")
}

/// Runs all checks, and returns the full report.
pub(crate) async fn health<W: World>(world: &W, config: &Config) -> Health {
    let now = world.clock().now();
    let mut troubles: Vec<Trouble> = Vec::new();
    let mut pauses = Vec::new();
    let urgent = Vec::from_iter(config.policy.urgent_families());
    let health = match inspect::health(world.database(), &urgent, now).await {
        Ok((health, list)) => {
            pauses = list;
            Some(health)
        }
        Err(error) => {
            troubles.push(trouble_of(&error));
            // A read fails for lack of space only if the Durable Object's migrations do not fit.
            troubles.extend((error == DatabaseError::Full).then_some(Trouble::SchemaMismatch));
            None
        }
    };
    if let Some(health) = &health {
        // `schema_serves_from` is the oldest schema version that a Worker may expect and still use this database. The
        // special value `CLOSED` blocks all writes during a move or a restore.
        let too_old = health.schema_version.is_none_or(|version| version < SCHEMA_VERSION);
        let too_new = health.schema_serves_from.is_none_or(|oldest| oldest > SCHEMA_VERSION);
        if health.schema_serves_from == Some(CLOSED) || config.awaited_backup.is_some() {
            troubles.push(Trouble::DatabaseClosed);
        } else if too_old || too_new {
            troubles.push(Trouble::SchemaMismatch);
        }
        let tick_gap_max = config.timing.tick.saturating_mul(TICKS_MISSED_MAX);
        match health.last_tick_at {
            Some(at) if now.since(Millis::new(at)) <= tick_gap_max => {}
            Some(_) => troubles.push(Trouble::RelayStopped),
            None => troubles.push(Trouble::RelayNeverRan),
        }
        if health
            .oldest_due_at
            .is_some_and(|at| now.since(Millis::new(at)) > LATE_MAX)
        {
            troubles.push(Trouble::RowsLate);
        }
        // The letterbox is a table in which apps insert mail requests. This is the time of its oldest waiting row.
        if health
            .letterbox_at
            .is_some_and(|at| now.since(Millis::new(at)) > LATE_MAX)
        {
            troubles.push(Trouble::LetterboxLate);
        }
        // Cloudflare Queues has rejected a mail that is still waiting to be queued.
        if health.broker_error.is_some() {
            troubles.push(Trouble::QueueRefuses);
        }
        if pauses.iter().any(|pause| stops_sending(pause, &pauses, config, now)) {
            troubles.push(Trouble::SendingPaused);
        }
        troubles.extend(health.holds_urgent_mail.then_some(Trouble::UrgentMailHeld));
        // The quarantine holds input that could not be parsed. A threshold of 0 disables this check.
        if config.quarantined_alarm_at > 0 && health.quarantined >= i64::from(config.quarantined_alarm_at) {
            troubles.push(Trouble::InputQuarantined);
        }
        // Without `ALARM_URL`, alarms go only to the log and cannot fail to be posted.
        if config.alarm_url.is_some() && health.alarms_unheard > 0 {
            troubles.push(Trouble::AlarmsNotDelivered);
        }
        // No app is configured, so nobody can submit mail.
        if config.producers.names().next().is_none() {
            troubles.push(Trouble::AppEndpointClosed);
        }
        if config.names_an_app_without_token() {
            troubles.push(Trouble::AppWithoutToken);
        }
        if config.operators.roles_of_missing_tokens().next().is_some() {
            troubles.push(Trouble::OperatorRuleWithoutToken);
        }
        // These secrets verify the provider's webhook, and `Closed` means that none is set. That is fine if events can
        // still arrive from every provider in use (`gets_events`).
        match &config.webhooks {
            WebhookSecrets::Malformed => troubles.push(Trouble::ProviderEventSecretInvalid),
            WebhookSecrets::Closed | WebhookSecrets::Open(_) if config.gets_events() => {}
            WebhookSecrets::Closed | WebhookSecrets::Open(_) => troubles.push(Trouble::ProviderEventEndpointClosed),
        }
    }
    // Only a Durable Object reports its size; on Turso this is `None`.
    let space = world.database_object().map(DatabaseObject::space);
    if space.is_some_and(|space| space.is_full) && !troubles.contains(&Trouble::DatabaseFull) {
        troubles.push(Trouble::DatabaseFull);
    }
    let memory = world.memory().map(|memory| memory.usage(now)).unwrap_or_default();
    if memory.waiting_since.is_some_and(|at| now.since(at) > MEMORY_WAIT_MAX)
        || memory.refused_at.is_some_and(|at| now.since(at) <= REFUSAL_SHOWN_FOR)
    {
        troubles.push(Trouble::MemoryShort);
    }
    let status = if troubles.is_empty() { "ok" } else { "troubled" };
    let details = health.as_ref().map(|health| HealthDetails {
        schema_version: health.schema_version,
        last_tick_at: health.last_tick_at.map(time),
        oldest_due_at: health.oldest_due_at.map(time),
        pause: WidePause {
            reason: health.pause_reason.clone(),
            until: health.pause_until.map(time),
        },
        pauses: listed(&pauses, now),
        bulk: BulkBacklog {
            waiting: health.bulk_waiting,
            oldest_due_at: health.bulk_due_at.map(time),
        },
        memory: InstanceMemory {
            reserved_bytes: memory.reserved_bytes,
            waiting: memory.waiting,
            stalled_uploads: memory.stalled,
        },
        database: space.map(|space| DatabaseSpace {
            bytes: space.bytes,
            limit_bytes: space.limit_bytes,
            days_left: space.days_left,
        }),
        queue_error: health.broker_error.clone(),
        quarantined: health.quarantined,
        unknown: health.unknown,
    });
    Health {
        status,
        troubles,
        version: env!("CARGO_PKG_VERSION"),
        deployment: config.deployment.clone(),
        details,
    }
}

responses! {
    /// Whether mail is being sent. Only an operator gets more than `status`, `troubles`, `version` and `deployment`.
    struct Health {
        /// `ok` or `troubled`.
        status: &'static str,
        troubles: Vec<Trouble>,
        /// The running release of Sealpost.
        version: &'static str,
        /// The id that `sealpost deploy` gave this upload; null for one that was made otherwise.
        deployment: Option<String>,
        #[serde(flatten)]
        details: Option<HealthDetails>,
    }

    /// The pause of all mail; both fields are null if there is none.
    struct WidePause {
        reason: Option<String>,
        until: Option<Time>,
    }

    /// The bulk mails that wait.
    struct BulkBacklog {
        waiting: i64,
        oldest_due_at: Option<Time>,
    }

    /// The memory for large requests and files in the instance that responds.
    struct InstanceMemory {
        reserved_bytes: usize,
        /// Requests and mails that wait for it.
        waiting: usize,
        /// Uploads that were refused with `upload_too_slow` since the instance started.
        stalled_uploads: usize,
    }

    /// How full the Durable Object is.
    #[serde(rename = "DatabaseRoom")]
    struct DatabaseSpace {
        bytes: u64,
        /// `DATABASE_LIMIT_MB`, or the lower limit that the object has found.
        limit_bytes: u64,
        /// Whole days until it refuses bulk mails; null if it does not grow.
        days_left: Option<u32>,
    }

    /// What only an operator sees.
    struct HealthDetails {
        schema_version: Option<i64>,
        last_tick_at: Option<Time>,
        oldest_due_at: Option<Time>,
        pause: WidePause,
        pauses: Vec<ShownPause>,
        bulk: BulkBacklog,
        memory: InstanceMemory,
        /// Null on Turso.
        database: Option<DatabaseSpace>,
        queue_error: Option<String>,
        #[serde(rename = "parked")]
        quarantined: i64,
        unknown: i64,
    }
}
