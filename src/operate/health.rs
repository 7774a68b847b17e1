//! `GET /health`: reports whether mail is actually being sent, not just whether the Worker responds. It lists the
//! troubles that fail it, and any of them makes the status 503.

use core::time::Duration;

use super::handler::time;
use super::pauses::{ShownPause, listed};
use super::plan_limit::UsedUpPlan;
use super::troubles;
use crate::config::Config;
use crate::db::monitoring::health::health_data;
use crate::db::monitoring::troubles::{Measured, Reader};
use crate::http::auth::bearer;
use crate::http::message::{Request, Response};
use crate::http::responses::{Time, responses};
use crate::mail::row_budget::FREE_DAY;
use crate::mail::sorting::distinct;
use crate::mail::time::Millis;
use crate::mail::trouble::{Finding, Trouble};
use crate::ports::World;
use crate::ports::database::DatabaseObject;
use crate::render::template::{ProjectDigests, templates};

/// Cloudflare starts a new cron trigger within 15 minutes. The rest is for the deployment that sets up the database.
const FIRST_TICK_WAIT_MAX: Duration = Duration::from_mins(20);

/// Responds with 200 if there are no troubles, and with 503 otherwise. Only operators get the details.
pub(crate) async fn respond(world: &impl World, config: &Config, request: &Request<'_>) -> Response {
    let list = troubles::read(world, config, Reader::Monitor).await;
    let failing = list.findings.iter().filter(|finding| finding.fails_health);
    let codes = distinct(failing.map(|finding| finding.trouble.as_str()));
    let is_operator = bearer(request).is_some_and(|token| config.operators.tokens.admits(token));
    let health = Health {
        status: if codes.is_empty() { "ok" } else { "troubled" },
        troubles: codes.into_iter().filter_map(Trouble::of).collect(),
        version: env!("CARGO_PKG_VERSION"),
        deployment: config.deployment.clone(),
        plan_limit: list.plan_limit,
        details: match list.measured {
            Ok(measured) if is_operator => details(world, config, measured, &list.findings).await,
            Ok(_) | Err(_) => None,
        },
    };
    Response::json(if health.troubles.is_empty() { 200 } else { 503 }, health).uncached()
}

async fn details(
    world: &impl World,
    config: &Config,
    measured: Measured,
    findings: &[Finding],
) -> Option<HealthDetails> {
    let (now, service) = (world.now(), measured.service);
    let (stored, pauses) = health_data(world.database(), config.policy, now).await.ok()?;
    // Only a Durable Object reports its size; on Turso this is `None`.
    let space = world.database_object().map(DatabaseObject::space);
    let memory = world.memory().map(|memory| memory.usage(now)).unwrap_or_default();
    Some(HealthDetails {
        schema_version: service.schema_version,
        last_tick_at: service.last_tick_at.map(time),
        is_first_tick_overdue: service.last_tick_at.is_none()
            && stored
                .created_at
                .is_some_and(|at| now.since(Millis::new(at)) > FIRST_TICK_WAIT_MAX.saturating_add(config.timing.tick)),
        oldest_due_at: stored.oldest_due_at.map(time),
        pauses: listed(pauses, &measured.facts, config, now),
        bulk: BulkBacklog {
            waiting: stored.bulk_waiting,
            oldest_due_at: stored.bulk_due_at.map(time),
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
            day_rows: space.day_rows.map(|rows| RowsOfDay {
                written: rows.used.written,
                read: rows.used.read,
                written_limit: FREE_DAY.written,
                read_limit: FREE_DAY.read,
                is_low: rows.is_low,
            }),
        }),
        queue_error: service.queue_error,
        quarantined: service.quarantined,
        unknown: stored.unknown,
        has_alarm_url: config.alarm_url.is_some(),
        project: templates().digests(),
        sweeps: Vec::from_iter(
            measured
                .facts
                .sweeps
                .into_iter()
                .filter(|sweep| sweep.watched_since.is_some())
                .map(|sweep| AppSweep {
                    is_overdue: sweep.is_overdue(findings),
                    swept_at: sweep.swept_at.map(time),
                    app: sweep.app,
                }),
        ),
    })
}

responses! {
    /// Whether mail is being sent. Only an operator gets more than `status`, `troubles`, `version`, `deployment` and `planLimit`.
    struct Health {
        /// `ok` or `troubled`.
        status: &'static str,
        troubles: Vec<Trouble>,
        /// The running release of Sealpost.
        version: &'static str,
        /// The id that `sealpost deploy` gave this upload; null for one that was made otherwise.
        deployment: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        plan_limit: Option<UsedUpPlan>,
        #[serde(flatten)]
        details: Option<HealthDetails>,
    }

    /// The bulk mails that wait.
    struct BulkBacklog {
        waiting: i64,
        oldest_due_at: Option<Time>,
    }

    /// The memory for large requests and files in the instance that responds.
    ///
    /// On the free plan, the instance that responds is the Durable Object's. The log and the metrics cover all
    /// instances.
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
        /// Only on Cloudflare's free plan.
        #[serde(skip_serializing_if = "Option::is_none")]
        day_rows: Option<RowsOfDay>,
    }

    /// About how many rows the Durable Object has used since 00:00 UTC, and what the free plan allows the account.
    struct RowsOfDay {
        written: u32,
        read: u32,
        written_limit: u32,
        read_limit: u32,
        /// Whether the alarm `day_rows_low` applies.
        is_low: bool,
    }

    /// An app whose sweeps of its outbox are watched.
    struct AppSweep {
        app: String,
        /// When it last reported one; null if it never has.
        swept_at: Option<Time>,
        /// Whether its silence is trouble, and has not been dismissed.
        is_overdue: bool,
    }

    /// What only an operator sees.
    struct HealthDetails {
        schema_version: Option<i64>,
        last_tick_at: Option<Time>,
        /// Whether the relay has never run, although the database is older than 20 minutes and one interval.
        is_first_tick_overdue: bool,
        oldest_due_at: Option<Time>,
        pauses: Vec<ShownPause>,
        bulk: BulkBacklog,
        memory: InstanceMemory,
        /// Null on Turso.
        database: Option<DatabaseSpace>,
        queue_error: Option<String>,
        #[serde(rename = "parked")]
        quarantined: i64,
        unknown: i64,
        /// Whether `ALARM_URL` is set. Without it, alarms reach only the log.
        has_alarm_url: bool,
        project: &'static ProjectDigests,
        sweeps: Vec<AppSweep>,
    }
}
