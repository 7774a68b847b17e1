//! The ports: the traits through which the core reaches the outside. The Worker, the tests and the simulation each
//! implement them.
//!
//! The futures are not `Send`: a Worker runs on one thread, and the native tests drive theirs on one.
#![allow(
    async_fn_in_trait,
    reason = "every implementation is single-threaded; no caller needs a Send bound"
)]

pub mod database;
pub mod file_store;
pub mod groups;
pub mod handover;
pub mod intl;
pub mod key_cache;
mod mailer;
pub mod memory;
pub mod proxy;
pub mod socket;
pub(crate) mod subrequests;
pub mod webhook;

use core::time::Duration;

use serde_json::{Map, Value};

use crate::mail::codes::LogCode;
pub use crate::mail::id::Random;
use crate::mail::row_budget::DayRows;
use crate::mail::string_enum::string_enum;
use crate::mail::time::Millis;
use file_store::{FileStore, NoStore};
pub use mailer::{CallResult, HEALTH_CHECK_PREFIX, LookUp, MailRequest, Mailer};
use memory::Memory;
use proxy::{NoProxy, Proxy};
use webhook::{NoSender, WebhookSender};

/// The wall clock and the only way to wait.
pub trait Clock {
    /// The time now. Workers freeze it between IO, so two reads without an await in between are equal.
    fn now(&self) -> Millis;
    /// Waits at least this long.
    async fn sleep(&self, duration: Duration);
}

/// The connection broke before a request's body had ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BrokeOff;

/// A request's body as it arrives. Dropping it ends the reading.
pub trait BodyParts {
    /// Waits for the next part, however long that takes; `None` at the end.
    async fn next(&mut self) -> Result<Option<Vec<u8>>, BrokeOff>;
}

/// The platform's time zone database.
pub trait Zones {
    /// How many seconds the clocks of a zone are ahead of UTC at an instant; `None` where there is no such zone. Names
    /// are those of [`crate::mail::time::quiet::is_zone_name`].
    fn offset(&self, zone: &str, at: Millis) -> Option<i32>;
}

/// One message for the queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueMessage {
    /// The body, sent as text.
    pub body: String,
    /// How long the queue holds it back, in seconds; at most the platform's limit of a day.
    pub delay_seconds: u32,
}

/// Why sending a batch to the queue failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerError {
    /// The queue refused, or did not respond. It may have taken the batch all the same.
    Refused,
    /// There is no such queue binding.
    NotConfigured,
}

impl BrokerError {
    /// The stable code, for logs and the health record.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Refused => "broker_refused",
            Self::NotConfigured => "broker_not_configured",
        }
    }
}

/// The sending side of the queue. Only `pipeline::publish` sends through it.
pub trait Broker {
    /// Sends up to 100 messages in one batch, which the queue accepts or refuses as a whole.
    ///
    /// # Errors
    /// [`BrokerError`]; after an error the messages may still arrive.
    async fn send_batch(&self, messages: Vec<QueueMessage>) -> Result<(), BrokerError>;

    /// The queue's backlog; `None` if the platform does not report it.
    async fn backlog(&self) -> Option<Backlog> {
        None
    }
}

/// The platform's estimate of the messages that wait in the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backlog {
    /// The number of messages.
    pub messages: i64,
    /// When the oldest message was queued.
    pub oldest_at: Option<Millis>,
}

string_enum! {
    /// The severity of a log line.
    pub enum Level {
        /// Normal operation.
        Info = "info",
        /// A failure or delay from which the pipeline recovers by itself.
        Warn = "warn",
        /// A problem that needs an operator's attention.
        Alarm = "alarm",
    }
}

/// A value in a log line. There is no variant for free text: a log holds only codes, numbers and our own ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field<'a> {
    /// A stable code.
    Code(&'static str),
    /// A count or a duration.
    Number(i64),
    /// An outbox id, an attempt id; never anything about a person.
    Id(&'a str),
}

impl Field<'_> {
    /// A number of things.
    pub fn count(count: usize) -> Self {
        Self::Number(az::saturating_cast(count))
    }
}

/// The members of every log line. A field with one of these names would be overwritten.
pub const LINE_MEMBERS: [&str; 2] = ["code", "level"];

/// Formats a log line as JSON. The common members are written last, so that no field can overwrite them.
pub fn line(level: Level, code: LogCode, fields: &[(&'static str, Field<'_>)]) -> String {
    let mut line = Map::new();
    for &(name, field) in fields {
        let value = match field {
            Field::Code(text) | Field::Id(text) => text.into(),
            Field::Number(number) => number.into(),
        };
        line.insert(name.to_owned(), value);
    }
    for (name, value) in LINE_MEMBERS.into_iter().zip([code.as_str(), level.as_str()]) {
        line.insert(name.to_owned(), value.into());
    }
    Value::Object(line).to_string()
}

/// The structured log. It holds no personal data.
pub trait Log {
    /// Writes one log line under a stable code.
    fn write(&self, level: Level, code: LogCode, fields: &[(&'static str, Field<'_>)]);

    /// Writes the warning that a step has failed with this error.
    fn warn(&self, code: LogCode, error: &'static str) {
        self.write(Level::Warn, code, &[("error", Field::Code(error))]);
    }

    /// Writes a line whose only field is the id of a mail.
    fn about_mail(&self, level: Level, code: LogCode, id: &str) {
        self.write(level, code, &[("outboxId", Field::Id(id))]);
    }
}

/// Posts alarms to the system behind `ALARM_URL`, such as a chat.
pub trait AlarmSink {
    /// Posts `body`, which is JSON, in one request that is bounded in time. Returns whether the system accepted it.
    async fn post(&self, url: &str, body: &str) -> bool;
}

/// The default sink, which accepts every alarm and drops it.
struct NoAlarmSink;

impl AlarmSink for NoAlarmSink {
    async fn post(&self, _url: &str, _body: &str) -> bool {
        true
    }
}

/// Protects public forms: a rate limit for each visitor, and a check that the visitor is a person.
pub trait Gate {
    /// Counts a form against this visitor's rate limit.
    async fn rate_limit(&self, visitor: &str) -> RateLimit;

    /// Verifies a Turnstile (captcha) token; `None` if the service could not be reached.
    async fn is_person(&self, proof: Proof<'_>) -> Option<bool>;
}

/// What the rate limiter says about a form.
#[derive(Clone, Copy, Debug)]
pub enum RateLimit {
    /// The visitor may send it.
    Within,
    /// The visitor has sent too many.
    Exceeded,
    /// The limiter gave no verdict.
    Failed,
    /// The Worker has no limiter.
    Missing,
}

/// The arguments for verifying a Turnstile token.
#[derive(Clone, Copy)]
pub struct Proof<'a> {
    /// The verification endpoint.
    pub url: &'a str,
    /// Our Turnstile secret.
    pub secret: &'a str,
    /// The token that the page submitted.
    pub token: &'a str,
    /// The visitor's IP address, if known.
    pub visitor: Option<&'a str>,
    /// A UUID of the form, so that a token may be checked again for the same form.
    pub key: &'a str,
}

/// All ports except the queue's, which only the publisher gets.
pub trait World {
    /// The database.
    type Database: database::Database;
    /// The provider.
    type Mailer: Mailer;
    /// Time.
    type Clock: Clock;
    /// Randomness.
    type Random: Random;
    /// The log.
    type Log: Log;
    /// Time zones.
    type Zones: Zones;
    /// The protection of forms.
    type Gate: Gate;

    /// The database.
    fn database(&self) -> &Self::Database;
    /// The provider.
    fn mailer(&self) -> &Self::Mailer;
    /// Time.
    fn clock(&self) -> &Self::Clock;
    /// Randomness.
    fn random(&self) -> &Self::Random;
    /// The log.
    fn log(&self) -> &Self::Log;
    /// Time zones.
    fn zones(&self) -> &Self::Zones;
    /// The protection of forms.
    fn gate(&self) -> &Self::Gate;

    /// Reads the clock.
    fn now(&self) -> Millis {
        self.clock().now()
    }

    /// The randomness in the ids of new mails, and in the key of a request that brings none. If the same request is
    /// handled again after a lost response, it repeats, so it must not be used for a claim.
    fn id_random(&self) -> &impl Random {
        self.random()
    }

    /// The time in those ids, if it has to repeat too.
    fn id_time(&self) -> Option<Millis> {
        None
    }

    /// Returns the value of a transaction that the caller can do without. Its error is logged as a warning under
    /// `code`.
    fn ok_or_warn<T>(&self, code: LogCode, result: Result<T, database::DatabaseError>) -> Option<T> {
        result.inspect_err(|error| self.log().warn(code, error.code())).ok()
    }

    /// The additional features of the database, if it is a Durable Object.
    fn database_object(&self) -> Option<&dyn database::DatabaseObject> {
        None
    }

    /// Today's budget of rows, as of this invocation's last transaction. `None` before the first, and unless the
    /// database is a Durable Object on the free plan.
    fn day_rows(&self) -> Option<DayRows> {
        self.database_object()?.space().day_rows
    }

    /// Where alarms are posted.
    fn alarm_sink(&self) -> &impl AlarmSink {
        &NoAlarmSink
    }

    /// Posts events to the app's endpoints.
    fn webhook_sender(&self) -> &impl WebhookSender {
        &NoSender
    }

    /// Forwards an app's requests about contacts, domains and the like to Resend.
    fn proxy(&self) -> &impl Proxy {
        &NoProxy
    }

    /// The store for large files, if there is one.
    fn file_store(&self) -> Option<&impl FileStore> {
        None::<&NoStore>
    }

    /// The memory that this invocation shares with others; `None` where it has no limit.
    fn memory(&self) -> Option<&Memory> {
        None
    }

    /// Lets a call share its transaction with those of other invocations; `None` if it runs alone.
    fn join_group(&self, _call: groups::Call) -> Option<groups::Member> {
        None
    }

    /// The keys of Cloudflare Access that this instance has fetched.
    fn key_cache(&self) -> key_cache::KeyCache {
        key_cache::KeyCache::default()
    }

    /// Runs a tick, as the cron trigger does. A world without a relay does nothing.
    async fn run_relay(&self) -> Tick {
        Tick::default()
    }

    /// Whether this is a dry run, whose writes are rolled back. No outside service is called in one.
    fn is_dry_run(&self) -> bool {
        false
    }
}

/// What a tick did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tick {
    /// The number of mails that were queued.
    pub published: usize,
    /// The number of mails that had been given up as unrenderable (dead letters) and were retried, plus the letterbox
    /// rows that were processed.
    pub moved: usize,
    /// The number of mails that are still due (counted up to 1000); `None` if the query failed.
    pub remaining: Option<i64>,
    /// The code of why it stopped early, if it did.
    pub stopped_by: Option<&'static str>,
}

/// A random number, for jitter.
pub fn random_number(random: &impl Random) -> u64 {
    let mut bytes = [0; 8];
    random.fill(&mut bytes);
    u64::from_le_bytes(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_cannot_overwrite_code_and_level() {
        let fields = [
            ("code", Field::Code("letter_missing")),
            ("level", Field::Number(3)),
            ("outboxId", Field::Id("ntc_1")),
        ];
        assert_eq!(
            line(Level::Alarm, LogCode::RowUnreadable, &fields),
            r#"{"code":"row_unreadable","level":"alarm","outboxId":"ntc_1"}"#
        );
    }
}
