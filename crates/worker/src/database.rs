//! Carries the core's database requests to Turso over HTTP, or to the Durable Object in `object/` over RPC.
//!
//! Both speak Turso's protocol, so the object's results are presented as HTTP responses. If the object's schema is too
//! old, this module migrates it and repeats the request.

use core::cell::{Cell, RefCell};
use core::time::Duration;
use std::rc::Rc;

use az::SaturatingAs as _;
use js_sys::{Reflect, Uint8Array};
use wasm_bindgen::{JsCast as _, JsValue};

use super::clock::EdgeClock;
use super::log::EdgeLog;
use super::net::DatabaseServer;
use super::script;
use sealpost::db::backup::BACKUP_SCHEMA_MIN;
use sealpost::db::guard::SCHEMA_VERSION;
use sealpost::db::hrana::{Hrana, Reply, Transport, TransportError};
use sealpost::db::migrations::{MIGRATIONS, MigrateError, migrate};
use sealpost::mail::codes::LogCode;
use sealpost::ports::database::{DatabaseError, DatabaseObject, Kind, SpaceReport};
use sealpost::ports::{Clock as _, Field, Level, Log as _};

/// The status for a request of which nothing ran, and that may be sent again.
const TRY_AGAIN: u16 = 429;
/// The status for a database that this release must not use, because its recorded migrations differ from ours.
const REFUSED: u16 = 409;
/// The response of a full database, in Turso's protocol.
const FULL: &str = r#"{"results":[{"type":"error","error":{"code":"SQLITE_FULL"}}]}"#;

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
    /// The Worker's bindings. When this code runs inside the Durable Object, it is the object itself.
    target: JsValue,
    timeout: Duration,
    limit_bytes: u64,
    /// A mail that the next transaction records, as `(id, is_urgent)`. The Worker offers it to the object, which may
    /// send it itself right after the commit.
    offered: RefCell<Option<(String, bool)>>,
    /// Whether the object has accepted that offer, so that the Worker need not send the mail.
    has_accepted_offer: Cell<bool>,
    /// How full the object was at its last response.
    space: Cell<SpaceReport>,
}

impl Transport for DatabaseTransport {
    async fn post(&self, base_url: Option<&str>, path: &str, body: String) -> Result<Reply, TransportError> {
        match self {
            Self::Server(server) => server.post(base_url, path, body).await,
            Self::Object(_) | Self::Unmigrated(_) => self.post_transaction(body, Kind::Other).await,
        }
    }

    /// `kind` determines how much space must still be free after the transaction; `Kind::Other` requires none.
    async fn post_transaction(&self, body: String, kind: Kind) -> Result<Reply, TransportError> {
        let response_body = match self {
            Self::Server(server) => return server.post_transaction(body, kind).await,
            // Version 0 accepts any schema, and no mail is offered.
            Self::Unmigrated(object) => object.call(&body, kind, 0, None).await?,
            Self::Object(object) => {
                let offered = object.offered.borrow().clone();
                let version = if kind == Kind::Backup {
                    BACKUP_SCHEMA_MIN
                } else {
                    SCHEMA_VERSION
                };
                let mut response_body = object.call(&body, kind, version, offered.as_ref()).await?;
                // No response means that the schema is too old: migrate, and call again.
                if response_body.is_none() {
                    let migrated = Box::pin(bring_up_to_date(Rc::clone(object))).await;
                    // Call even after a failure, because a backup needs only the earlier migrations.
                    response_body = object.call(&body, kind, version, offered.as_ref()).await?;
                    if let (None, Err(reply)) = (&response_body, migrated) {
                        return Ok(reply);
                    }
                }
                // An offer applies to one transaction only, so clear it.
                object.offered.take();
                response_body
            }
        };
        let status = if response_body.is_some() { 200 } else { TRY_AGAIN };
        Ok(Reply {
            status,
            body: response_body.unwrap_or_default(),
        })
    }
}

/// Migrates the object, or returns the reply that stands for the failure. The Worker supplies the scripts,
/// because the object may still run the previous release's code.
async fn bring_up_to_date(object: Rc<Object>) -> Result<(), Reply> {
    let database = Hrana::new(DatabaseTransport::Unmigrated(object), EdgeClock);
    let Err(error) = migrate(&database, MIGRATIONS, EdgeClock.now()).await else {
        return Ok(());
    };
    EdgeLog.write(
        Level::Alarm,
        LogCode::MigrationFailed,
        &[("error", Field::Id(&error.to_string()))],
    );
    let (status, body) = if matches!(error, MigrateError::OtherHistory { .. }) {
        (REFUSED, "")
    } else if matches!(
        error,
        MigrateError::Failed {
            error: DatabaseError::Full,
            ..
        }
    ) {
        (200, FULL)
    } else {
        (TRY_AGAIN, "")
    };
    Err(Reply {
        status,
        body: body.into(),
    })
}

impl Object {
    pub(super) fn new(target: JsValue, timeout: Duration, limit_mb: u64) -> Self {
        Self {
            target,
            timeout,
            limit_bytes: limit_mb.saturating_mul(1_000_000),
            offered: RefCell::default(),
            has_accepted_offer: Cell::default(),
            space: Cell::default(),
        }
    }

    /// Returns the response, or `None` if the object's schema is older than `version` and nothing ran. After an error,
    /// the transaction may have been committed.
    async fn call(
        &self,
        body: &str,
        kind: Kind,
        version: i64,
        offered: Option<&(String, bool)>,
    ) -> Result<Option<Vec<u8>>, TransportError> {
        let (id, is_urgent) = offered.map_or((None, false), |(id, is_urgent)| (Some(id.as_str()), *is_urgent));
        let timeout_ms = self.timeout.as_secs_f64() * 1_000.0;
        // The positional arguments of the JavaScript function `callObject`.
        let arguments = [
            self.target.clone(),
            body.into(),
            version.saturating_as::<u32>().into(),
            timeout_ms.into(),
            (self.limit_bytes as f64).into(),
            id.into(),
            is_urgent.into(),
            kind.free_bytes_min().into(),
        ];
        let response = script::call("callObject", &arguments).await;
        let response = response.map_err(|fault| log_and_convert_fault(&fault))?;
        let member = |name: &str| Reflect::get(&response, &name.into()).unwrap_or_default();
        self.has_accepted_offer
            .set(self.has_accepted_offer.get() || member("hasTaken").is_truthy());
        let number = |name: &str| member(name).as_f64().filter(|number| number.is_finite());
        self.space.set(SpaceReport {
            bytes: number("bytes").map_or(0, az::saturating_cast),
            limit_bytes: number("limitBytes").map_or(self.limit_bytes, az::saturating_cast),
            is_full: member("isFull").is_truthy(),
            is_short: member("isShort").is_truthy(),
            days_left: number("daysLeft").map(az::saturating_cast),
        });
        Ok(member("body").dyn_ref().map(Uint8Array::to_vec))
    }
}

/// Logs a `Fault` of `object/calls.ts`, and converts it into the transport's error.
fn log_and_convert_fault(fault: &JsValue) -> TransportError {
    let (line, error) = match fault.as_string().as_deref() {
        Some("overloaded") => (LogCode::DatabaseOverloaded, TransportError::Overloaded),
        Some("full") => (LogCode::DatabaseFull, TransportError::Disconnected),
        Some("reset") => (LogCode::DatabaseReset, TransportError::Disconnected),
        _ => return TransportError::Disconnected,
    };
    EdgeLog.write(Level::Warn, line, &[]);
    error
}

impl DatabaseObject for Object {
    fn offer(&self, id: &str, is_urgent: bool) {
        self.offered.replace(Some((id.to_owned(), is_urgent)));
    }

    fn has_accepted_offer(&self) -> bool {
        self.has_accepted_offer.get()
    }

    fn space(&self) -> SpaceReport {
        self.space.get()
    }
}
