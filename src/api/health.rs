//! `GET /health`: whether the pipeline behind the endpoints moves, not only whether the endpoints answer.

use serde_json::json;

use crate::config::Config;
use crate::db::guard::SCHEMA_VERSION;
use crate::db::operate::inspect;
use crate::db::operate::pauses::Pause;
use crate::http::auth::bearer;
use crate::http::message::{Request, Response};
use crate::mail::alarm::LATE_MAX;
use crate::mail::codes::Trouble;
use crate::mail::time::Millis;
use crate::operate::pauses::listed;
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, World};
use crate::provider::code::ends_by_itself;
use crate::provider::webhook_secrets::WebhookSecrets;

/// Ticks that may be missed before the relay counts as stopped.
const TICKS_MISSED_MAX: u32 = 5;

/// Whether a pause stops all mail, or all mail of a provider, until somebody acts. A pause without strikes was lifted.
fn stops_sending(pause: &Pause, now: Millis) -> bool {
    let is_wide = pause.scope == "*" || pause.set_by == "system";
    is_wide && pause.strikes > 0 && pause.until > now.get() && !ends_by_itself(&pause.reason)
}

const fn trouble_of(error: &DatabaseError) -> Trouble {
    match error {
        DatabaseError::Busy => Trouble::DatabaseBusy,
        DatabaseError::Refused { .. } => Trouble::DatabaseRefused,
        DatabaseError::SchemaMismatch => Trouble::SchemaMismatch,
        DatabaseError::Constraint { .. } => Trouble::DatabaseConstraint,
        DatabaseError::Failed { .. } => Trouble::DatabaseStatementFailed,
        DatabaseError::Ambiguous => Trouble::DatabaseAmbiguous,
        DatabaseError::Shape => Trouble::DatabaseRowShape,
    }
}

/// 200 where intake and pipeline work, 503 otherwise; details for operators only.
pub(crate) async fn health<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Response {
    let now = world.clock().now();
    let mut troubles: Vec<Trouble> = Vec::new();
    let mut pauses = Vec::new();
    let health = match inspect::health(world.database(), now).await {
        Ok((health, list)) => {
            pauses = list;
            Some(health)
        }
        Err(error) => {
            troubles.push(trouble_of(&error));
            None
        }
    };
    if let Some(health) = &health {
        let too_old = health.schema_version.is_none_or(|version| version < SCHEMA_VERSION);
        let too_new = health.schema_serves_from.is_none_or(|oldest| oldest > SCHEMA_VERSION);
        if too_old || too_new {
            troubles.push(Trouble::SchemaMismatch);
        }
        let silence = config.timing.tick.saturating_mul(TICKS_MISSED_MAX);
        match health.last_tick_at {
            Some(at) if now.since(Millis::new(at)) <= silence => {}
            Some(_) => troubles.push(Trouble::RelayStopped),
            None => troubles.push(Trouble::RelayNeverRan),
        }
        if health
            .oldest_due_at
            .is_some_and(|at| now.since(Millis::new(at)) > LATE_MAX)
        {
            troubles.push(Trouble::RowsLate);
        }
        if health.letter_at.is_some_and(|at| now.since(Millis::new(at)) > LATE_MAX) {
            troubles.push(Trouble::LettersLate);
        }
        if health.broker_error.is_some() {
            troubles.push(Trouble::QueueRefuses);
        }
        if pauses.iter().any(|pause| stops_sending(pause, now)) {
            troubles.push(Trouble::SendingPaused);
        }
        if config.parked_alarm_at > 0 && health.parked >= i64::from(config.parked_alarm_at) {
            troubles.push(Trouble::InputParked);
        }
        // Without `ALARM_URL`, alarms go only to the log and cannot fail to be posted.
        if config.alarm_url.is_some() && health.alarms_unheard > 0 {
            troubles.push(Trouble::AlarmsUnheard);
        }
        if config.producers.is_closed() {
            troubles.push(Trouble::ProducerDoorClosed);
        }
        match &config.webhooks {
            WebhookSecrets::Malformed => troubles.push(Trouble::ReceiptSecretInvalid),
            WebhookSecrets::Closed | WebhookSecrets::Open(_) if config.gets_events() => {}
            WebhookSecrets::Closed | WebhookSecrets::Open(_) => troubles.push(Trouble::ReceiptDoorClosed),
        }
    }
    let status = if troubles.is_empty() { "ok" } else { "troubled" };
    let mut body = json!({ "status": status, "troubles": troubles });
    if bearer(request).is_some_and(|token| config.operators.admits(token))
        && let (Some(health), Some(members)) = (&health, body.as_object_mut())
    {
        let time = |at: Option<i64>| at.map(|at| Millis::new(at).to_string());
        members.insert("schemaVersion".to_owned(), json!(health.schema_version));
        members.insert("lastTickAt".to_owned(), json!(time(health.last_tick_at)));
        members.insert("oldestDueAt".to_owned(), json!(time(health.oldest_due_at)));
        members.insert(
            "pause".to_owned(),
            json!({ "reason": health.pause_reason, "until": time(health.pause_until) }),
        );
        members.insert("pauses".to_owned(), listed(&pauses, now).into());
        members.insert(
            "bulk".to_owned(),
            json!({ "waiting": health.bulk_waiting, "oldestDueAt": time(health.bulk_due_at) }),
        );
        members.insert("queueError".to_owned(), json!(health.broker_error));
        members.insert("parked".to_owned(), json!(health.parked));
        members.insert("unknown".to_owned(), json!(health.unknown));
    }
    Response::json(if troubles.is_empty() { 200 } else { 503 }, body).with_header("cache-control", "no-store")
}
