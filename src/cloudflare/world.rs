//! The Worker's ports, made afresh for every invocation: nothing that does IO outlives the event that made it.

use worker::Env;

use super::alarms::EdgeAlarmSink;
use super::clock::{EdgeClock, EdgeRandom};
use super::files::EdgeFileStore;
use super::gate::EdgeGate;
use super::log::EdgeLog;
use super::memory;
use super::net::{DatabaseTransport, ProviderMailer};
use super::webhook::EdgeWebhookSender;
use super::zones::EdgeZones;
use crate::config::Config;
use crate::db::hrana::Hrana;
use crate::ports::file_store::FileStore;
use crate::ports::memory::Memory;
use crate::ports::proxy::Proxy;
use crate::ports::webhook::WebhookSender;
use crate::ports::{AlarmSink, World};

/// Everything that a path asks of the Worker.
pub(super) struct EdgeWorld {
    database: Hrana<DatabaseTransport, EdgeClock>,
    mailer: ProviderMailer,
    zones: EdgeZones,
    gate: EdgeGate,
    file_store: Option<EdgeFileStore>,
    memory: Memory,
    webhook_sender: EdgeWebhookSender,
}

impl EdgeWorld {
    /// A world that also has the rate limiter of public forms.
    pub(super) fn with_form_users(config: &Config, env: &Env) -> Self {
        Self {
            gate: EdgeGate::of(env),
            ..Self::new(config, env)
        }
    }

    /// A world for one invocation.
    pub(super) fn new(config: &Config, env: &Env) -> Self {
        let database = DatabaseTransport {
            url: config.database_url.clone(),
            token: config.credentials.database.clone(),
            timeout: config.timing.database_timeout,
        };
        Self {
            database: Hrana::new(database, EdgeClock),
            mailer: ProviderMailer {
                access: config.credentials.providers.clone(),
                bindings: env.clone(),
                timeout: config.timing.provider_timeout,
            },
            zones: EdgeZones::default(),
            gate: EdgeGate::default(),
            file_store: EdgeFileStore::of(env),
            memory: memory::of_instance(),
            webhook_sender: EdgeWebhookSender(env.clone()),
        }
    }
}

impl World for EdgeWorld {
    type Database = Hrana<DatabaseTransport, EdgeClock>;
    type Mailer = ProviderMailer;
    type Clock = EdgeClock;
    type Random = EdgeRandom;
    type Log = EdgeLog;
    type Zones = EdgeZones;
    type Gate = EdgeGate;

    fn database(&self) -> &Self::Database {
        &self.database
    }

    fn mailer(&self) -> &Self::Mailer {
        &self.mailer
    }

    fn clock(&self) -> &Self::Clock {
        &EdgeClock
    }

    fn random(&self) -> &Self::Random {
        &EdgeRandom
    }

    fn log(&self) -> &Self::Log {
        &EdgeLog
    }

    fn zones(&self) -> &Self::Zones {
        &self.zones
    }

    fn gate(&self) -> &Self::Gate {
        &self.gate
    }

    fn file_store(&self) -> Option<&impl FileStore> {
        self.file_store.as_ref()
    }

    fn memory(&self) -> Option<&Memory> {
        Some(&self.memory)
    }

    fn webhook_sender(&self) -> &impl WebhookSender {
        &self.webhook_sender
    }

    fn proxy(&self) -> &impl Proxy {
        &self.mailer
    }

    fn alarm_sink(&self) -> &impl AlarmSink {
        &EdgeAlarmSink
    }
}
