//! Carries the core's database requests to Turso over HTTP, or to the Durable Object in `object/` over RPC.
//!
//! The core has one database client, for Turso's protocol (Hrana), so the object's results are presented as HTTP
//! responses.
//!
//! The object is migrated on demand. Each request names the schema version that it needs. If the object is behind, it
//! runs nothing, and this module applies the migrations and repeats the request.

use core::cell::Cell;
use core::time::Duration;
use std::rc::Rc;

use az::SaturatingAs as _;
use js_sys::Uint8Array;
use wasm_bindgen::{JsCast as _, JsValue};

use super::clock::EdgeClock;
use super::log::EdgeLog;
use super::net::DatabaseServer;
use super::{day_rows, script};
use sealpost::db::backup::BACKUP_SCHEMA_MIN;
use sealpost::db::guard::SCHEMA_VERSION;
use sealpost::db::hrana::{Hrana, Reply, Transport, TransportError};
use sealpost::db::migrations::{MIGRATIONS, MigrateError, migrate};
use sealpost::mail::codes::LogCode;
use sealpost::mail::plan_limit::PlanLimit;
use sealpost::ports::database::{DatabaseError, DatabaseObject, SpaceReport, TransactionKind};
use sealpost::ports::{Clock as _, Field, Level, Log as _};

/// The status for a request of which nothing ran, and that may be sent again.
const TRY_AGAIN: u16 = 429;
/// The status for a database that this Worker must not use, because its recorded migrations differ from ours.
const REFUSED: u16 = 409;
/// The schema version to require if any schema will do.
const ANY_VERSION: i64 = 0;
/// The response of a full database, in Turso's protocol, which reports SQL errors with the status 200.
const DATABASE_FULL_BODY: &str = r#"{"results":[{"type":"error","error":{"code":"SQLITE_FULL"}}]}"#;

pub(super) enum DatabaseTransport {
    /// A Turso server.
    Server(DatabaseServer),
    /// The object, which is migrated when its schema is behind.
    Object(Rc<Object>),
    /// The object as it is, for the migrations themselves.
    Unmigrated(Rc<Object>),
}

/// The connection to the Durable Object for one invocation, with the state that its responses have reported.
pub(super) struct Object {
    env: JsValue,
    /// The invocation's context, which leads to the database directly if this code runs inside the object.
    context: JsValue,
    timeout: Duration,
    limit_bytes: u64,
    /// How full the object was at its last response.
    space: Cell<SpaceReport>,
}

enum CallOutcome {
    /// The object ran the transaction, and this is the body of its response.
    Ran(Vec<u8>),
    /// Nothing ran, because the object's schema is behind the required version.
    SchemaBehind,
}

impl CallOutcome {
    fn into_reply(self) -> Reply {
        match self {
            Self::Ran(body) => reply(200, body),
            Self::SchemaBehind => reply(TRY_AGAIN, ""),
        }
    }
}

fn reply(status: u16, body: impl Into<Vec<u8>>) -> Reply {
    Reply {
        status,
        body: body.into(),
    }
}

impl Transport for DatabaseTransport {
    async fn post(&self, base_url: Option<&str>, path: &str, body: String) -> Result<Reply, TransportError> {
        match self {
            Self::Server(server) => server.post(base_url, path, body).await,
            Self::Object(_) | Self::Unmigrated(_) => self.post_transaction(body, TransactionKind::Other).await,
        }
    }

    /// `kind` determines how much space must still be free after the transaction; `Other` requires none.
    async fn post_transaction(&self, body: String, kind: TransactionKind) -> Result<Reply, TransportError> {
        match self {
            Self::Server(server) => server.post_transaction(body, kind).await,
            Self::Object(object) => call_migrating(object, &body, kind).await,
            Self::Unmigrated(object) => object.call(&body, kind, ANY_VERSION).await.map(CallOutcome::into_reply),
        }
    }
}

/// Runs a transaction in the object. After a deployment with new migrations, the first call finds the schema behind,
/// and the object is migrated:
///
/// - If that succeeds, the call is repeated.
/// - If it fails, the reply describes that failure.
/// - A backup's call is repeated even after a failure. It needs only the migrations up to `BACKUP_SCHEMA_MIN`, so an
///   object that is too full for the later ones can still be backed up.
async fn call_migrating(object: &Rc<Object>, body: &str, kind: TransactionKind) -> Result<Reply, TransportError> {
    let version = if kind == TransactionKind::Backup {
        BACKUP_SCHEMA_MIN
    } else {
        SCHEMA_VERSION
    };
    let call = || object.call(body, kind, version);
    let mut outcome = call().await?;
    if let CallOutcome::SchemaBehind = outcome {
        let migrated = Box::pin(bring_up_to_date(Rc::clone(object))).await;
        if migrated.is_ok() || kind == TransactionKind::Backup {
            outcome = call().await?;
        }
        if let (CallOutcome::SchemaBehind, Err(error)) = (&outcome, migrated) {
            return reply_for_failed_migration(&error);
        }
    }
    Ok(outcome.into_reply())
}

/// Migrates the object. The Worker supplies the scripts, because the object may not run this deployment's code yet.
async fn bring_up_to_date(object: Rc<Object>) -> Result<(), MigrateError> {
    let database = Hrana::new(DatabaseTransport::Unmigrated(object), EdgeClock);
    let migrated = migrate(&database, MIGRATIONS, EdgeClock.now()).await;
    if let Err(error) = &migrated {
        EdgeLog.write(
            Level::Alarm,
            LogCode::MigrationFailed,
            &[("error", Field::Id(&error.to_string()))],
        );
    }
    migrated.map(drop)
}

fn reply_for_failed_migration(error: &MigrateError) -> Result<Reply, TransportError> {
    match error {
        MigrateError::OtherHistory { .. } => Ok(reply(REFUSED, "")),
        MigrateError::Failed {
            error: DatabaseError::Full,
            ..
        } => Ok(reply(200, DATABASE_FULL_BODY)),
        MigrateError::Database(DatabaseError::PlanUsedUp { limit, .. })
        | MigrateError::Failed {
            error: DatabaseError::PlanUsedUp { limit, .. },
            ..
        } => Err(TransportError::PlanUsedUp(*limit)),
        MigrateError::Database(_)
        | MigrateError::Failed { .. }
        | MigrateError::NamesTaken { .. }
        | MigrateError::Newer { .. }
        | MigrateError::OtherEngine => Ok(reply(TRY_AGAIN, "")),
    }
}

impl Object {
    pub(super) fn new(env: &JsValue, context: &JsValue, timeout: Duration, limit_mb: u64) -> Self {
        Self {
            env: env.clone(),
            context: context.clone(),
            timeout,
            limit_bytes: limit_mb.saturating_mul(1_000_000),
            space: Cell::default(),
        }
    }

    /// Runs a transaction that needs the schema `version`. After an error, it may have been committed.
    async fn call(&self, body: &str, kind: TransactionKind, version: i64) -> Result<CallOutcome, TransportError> {
        let timeout_ms = self.timeout.as_secs_f64() * 1_000.0;
        // The positional arguments of the JavaScript function `callObject`.
        let arguments = [
            self.env.clone(),
            body.into(),
            version.saturating_as::<u32>().into(),
            timeout_ms.into(),
            (self.limit_bytes as f64).into(),
            kind.free_bytes_min().into(),
            self.context.clone(),
            day_rows::need_of(kind),
        ];
        let response = script::call("callObject", &arguments).await;
        let response = response.map_err(|fault| log_and_convert_fault(&fault))?;
        let member = |name: &str| script::member(&response, name);
        let number = |name: &str| member(name).as_f64().filter(|number| number.is_finite());
        self.space.set(SpaceReport {
            bytes: number("bytes").map_or(0, az::saturating_cast),
            limit_bytes: number("limitBytes").map_or(self.limit_bytes, az::saturating_cast),
            is_full: member("isFull").is_truthy(),
            is_short: member("isShort").is_truthy(),
            days_left: number("daysLeft").map(az::saturating_cast),
            day_rows: day_rows::read(&member("dayRows")),
        });
        // The object omits the body if its schema is behind.
        let body = member("body").dyn_ref().map(Uint8Array::to_vec);
        Ok(body.map_or(CallOutcome::SchemaBehind, CallOutcome::Ran))
    }
}

/// Logs a `Fault` of `object/calls.ts`, and converts it into the transport's error.
fn log_and_convert_fault(fault: &JsValue) -> TransportError {
    let (line, error) = match fault.as_string().as_deref() {
        Some("overloaded") => (LogCode::DatabaseOverloaded, TransportError::Overloaded),
        Some("full") => (LogCode::DatabaseFull, TransportError::Disconnected),
        Some("reset") => (LogCode::DatabaseReset, TransportError::Disconnected),
        Some("used_up") => return TransportError::PlanUsedUp(PlanLimit::CloudflareDay),
        Some("spent") => return TransportError::PlanUsedUp(PlanLimit::CloudflareSpending),
        _ => return TransportError::Disconnected,
    };
    EdgeLog.write(Level::Warn, line, &[]);
    error
}

impl DatabaseObject for Object {
    fn space(&self) -> SpaceReport {
        self.space.get()
    }
}
