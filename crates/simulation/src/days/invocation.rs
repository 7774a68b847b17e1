//! The ports of one invocation of the Worker on an ordinary day. They take time, but only the provider ever fails.

use std::rc::Rc;

use sealpost::db::hrana::{Exchange, Repeating, WireError};
use sealpost::mail::codes::LogCode;
use sealpost::ports::database::{DatabaseError, Rows, Transaction};
use sealpost::ports::handover::Handover;
use sealpost::ports::random_number;
use sealpost::ports::{AlarmSink, CallResult, Field, Level, Log, LookUp, MailRequest, Mailer, World, line};
use sealpost::provider::smtp::{Client, Smtp};
use sealpost::provider::{Call, Provider as _};
use sealpost_testkit::{BundledZones, Seeded, TestGate};
use serde_json::Value as Json;

use super::clock::DayClock;
use super::day::number_in;
use super::outbox::Outbox;
use super::smtp::MailServer;
use super::{events, http};
use crate::ports::ms;

/// Half of a round trip to the database.
const DATABASE_ONE_WAY_MS: i64 = 12;

pub struct Invocation {
    pub outbox: Rc<Outbox>,
    database: Repeating<Connection, DayClock>,
    smtp: Client<MailServer>,
    own_random: Option<Seeded>,
}

impl Invocation {
    pub fn new(outbox: &Rc<Outbox>) -> Self {
        Self {
            outbox: Rc::clone(outbox),
            database: Repeating::over(Connection(Rc::clone(outbox), DATABASE_ONE_WAY_MS), outbox.clock.clone()),
            smtp: Client::new(MailServer(Rc::clone(outbox.account(Smtp.name())))),
            own_random: None,
        }
    }

    /// Its requests take no time and none of the day's random numbers, so they see one moment and change nothing.
    pub fn observing(outbox: &Rc<Outbox>) -> Self {
        Self {
            database: Repeating::over(Connection(Rc::clone(outbox), 0), outbox.clock.clone()),
            own_random: Some(Seeded::new(0)),
            ..Self::new(outbox)
        }
    }

    fn smtp_call<'a>(&self, request: &MailRequest<'a>) -> Option<Call<'a>> {
        let access = &self.outbox.config().credentials.providers[request.provider];
        (request.provider == Smtp.name()).then(|| Smtp.send_call(access, request, self.now()))?
    }
}

impl World for Invocation {
    type Database = Repeating<Connection, DayClock>;
    type Mailer = Self;
    type Clock = DayClock;
    type Random = Seeded;
    type Log = Self;
    type Zones = BundledZones;
    type Gate = TestGate;

    fn database(&self) -> &Self::Database {
        &self.database
    }
    fn mailer(&self) -> &Self {
        self
    }
    fn clock(&self) -> &DayClock {
        &self.outbox.clock
    }
    fn random(&self) -> &Seeded {
        self.own_random.as_ref().unwrap_or(&self.outbox.random)
    }
    fn log(&self) -> &Self {
        self
    }
    fn zones(&self) -> &BundledZones {
        &BundledZones
    }
    fn gate(&self) -> &TestGate {
        &TestGate
    }
    fn alarm_sink(&self) -> &impl AlarmSink {
        self
    }
}

impl Mailer for Invocation {
    async fn send(&self, request: MailRequest<'_>) -> CallResult {
        let timeout = self.outbox.config().timing.provider_timeout;
        if let Some(Call::Smtp(server, mail)) = self.smtp_call(&request) {
            return self.smtp.send(&server, &mail, self.clock(), timeout).await;
        }
        let body: Json = serde_json::from_str(&request.body.whole()).expect("a frozen request is JSON");
        let bodies = body.as_array().map_or(std::slice::from_ref(&body), Vec::as_slice);
        let people = bodies.iter().filter_map(|mail| number_in(&mail["to"].to_string()));
        let mails = Vec::from_iter(people.map(|person| self.outbox.day.mail_to(person, self.clock().kernel.now())));
        let account = self.outbox.account(request.provider);
        let result = http::call(
            account,
            &mails,
            request.idempotency_key,
            request.batch,
            ms(timeout + request.extra_time),
        )
        .await;
        // On a day with events no response is lost, so each mail has just one that is good.
        if self.outbox.day.has_events() && result.status() == Some(200) {
            for (number, sent) in mails.iter().zip(bodies) {
                events::schedule(&self.outbox, *number, sent);
            }
        }
        result
    }

    async fn send_in_dialogue(&self, request: MailRequest<'_>, handover: &impl Handover) -> CallResult {
        let Some(Call::Smtp(server, mail)) = self.smtp_call(&request) else {
            panic!("only SMTP has a dialogue");
        };
        let timeout = self.outbox.config().timing.provider_timeout;
        self.smtp
            .send_in_dialogue(&server, &mail, self.clock(), timeout, handover)
            .await
    }

    fn close_idle_connections(&self) -> usize {
        self.smtp.close_idle()
    }

    async fn look_up(&self, _provider: &'static str, _query: LookUp<'_>) -> CallResult {
        panic!("the project has no key for look-ups");
    }
}

impl Log for Invocation {
    fn write(&self, level: Level, code: LogCode, fields: &[(&'static str, Field<'_>)]) {
        self.clock().note(|| format!("log {}", line(level, code, fields)));
    }
}

impl AlarmSink for Invocation {
    async fn post(&self, _url: &str, body: &str) -> bool {
        self.clock().note(|| format!("post {body}"));
        let body = serde_json::from_str(body).expect("a post is JSON");
        self.outbox.reports.borrow_mut().receive(self.clock(), &body);
        true
    }
}

/// With the time of each way, in ms.
pub struct Connection(Rc<Outbox>, i64);

impl Exchange for Connection {
    async fn once(&self, transaction: &Transaction) -> Result<Vec<Rows>, WireError> {
        if self.1 == 0 {
            return self.0.store.execute(transaction);
        }
        let kernel = &self.0.clock.kernel;
        kernel.sleep(self.1).await;
        // Of twenty calls to a failing database, nine are lost on the way there and nine on the way back.
        let is_failing = self.0.day.database_fails.contains(&kernel.now());
        let twentieth = is_failing.then(|| random_number(&self.0.random) % 20);
        let lost = Err(WireError::Database(DatabaseError::Ambiguous));
        if matches!(twentieth, Some(0..9)) {
            return lost;
        }
        let result = self.0.store.execute(transaction);
        self.0.trace_changes();
        kernel.sleep(self.1).await;
        if matches!(twentieth, Some(9..18)) { lost } else { result }
    }
}
