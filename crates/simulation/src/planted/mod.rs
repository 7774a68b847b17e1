//! Planted bugs: defects that are introduced on purpose, to prove that the deterministic simulation detects them.
//!
//! The Worker's source is not changed. A bug replaces text in its SQL, or alters data at a port (the traits for the
//! database, queue and provider). If a second safeguard would hide the bug, the bug removes that one too. The
//! submodules define the bugs by topic, and `hunt.rs` searches for a seed at which each one violates its invariant.
//!
//! Replacements apply to statements as they are sent: on one line, without comments, and with the files of
//! `src/db/fragments` spliced in.

mod batches;
mod bystander;
mod changes;
mod claims;
mod copies;
mod days;
mod deduplication;
mod deploys;
mod designs;
mod doubt;
mod events;
mod fallback;
mod full_messages;
mod groups;
mod hunt;
mod keys;
mod letterbox;
mod limits;
mod ports;
mod provider_events;
mod publish;
mod rate_limit;
mod recipients;
mod records;
mod times;
mod urgent;
mod waking;

use sealpost::config::Config;
use sealpost::mail::time::Millis;
use sealpost::pipeline::consume::AckOrRetry;
use sealpost::pipeline::intake::{Accepted, IntakeError};
use sealpost::ports::database::{DatabaseError, Rows, Transaction};
use sealpost::ports::groups::Call;
use sealpost::ports::{Broker as _, BrokerError, CallResult, QueueMessage};

pub use hunt::{SEEN_FILE, check_pieces, run_all};

use super::invariant::Invariant;
use super::oracle::Invocation;
use super::ports::{SimBroker, Worker};
use super::sim::Sim;
use super::store::Rewrites;

/// A replacement for the intake, the code that records an app's mails. The bugs in `designs.rs` use it.
pub type Intake = for<'a> fn(
    &'a Worker,
    &'a Config,
    &'a [u8],
) -> std::pin::Pin<Box<dyn Future<Output = Result<Accepted, IntakeError>> + 'a>>;

/// How to split a transaction: the indexes of the statements in each resulting transaction.
pub type Parts = Vec<Vec<usize>>;

/// The result of a transaction.
pub type TransactionResult = Result<Vec<Rows>, DatabaseError>;

/// One planted bug. The fields after `breaks` are hooks, which change nothing by default.
pub struct Planted {
    pub name: &'static str,
    /// The invariant that the bug must violate.
    pub breaks: Invariant,
    /// The (old, new) text replacements in SQL statements. Each old text must occur.
    pub sql: Rewrites,
    /// The (old, new) text replacements in the schema. Each old text must occur.
    pub schema: Rewrites,
    /// Changes the Worker's configuration, while the simulation still expects the original.
    pub config: fn(&mut Config),
    /// Rewrites the idempotency key and body of a provider call. The third argument identifies the invocation.
    pub request: fn(&str, &str, u64) -> (String, String),
    /// Rewrites the provider's response.
    pub response: fn(CallResult) -> CallResult,
    /// Whether the HTTP client silently retries a call that got no response.
    pub calls_again: bool,
    /// Rewrites the messages that are sent to the queue.
    pub publish: fn(&Sim, Vec<QueueMessage>) -> Vec<QueueMessage>,
    /// Rewrites the queue's response.
    pub broker: fn(Result<(), BrokerError>) -> Result<(), BrokerError>,
    /// Rewrites the decisions to acknowledge or retry the messages of a queue batch.
    pub decisions: fn(Vec<AckOrRetry>) -> Vec<AckOrRetry>,
    /// Whether a queue batch is acknowledged on delivery, before it is handled.
    pub acknowledges_first: bool,
    /// Rewrites the database's response. The second argument is the number of statements.
    pub database: fn(TransactionResult, usize) -> TransactionResult,
    /// Cuts a transaction into several.
    pub parts: fn(&Transaction) -> Option<Parts>,
    /// Whether new mails are published to the queue before they are recorded.
    pub publishes_first: bool,
    /// A seed that every invocation's random source gets.
    pub randomness: Option<u64>,
    /// Rewrites a time zone's UTC offset at an instant, in seconds.
    pub zones: fn(&Sim, Invocation, Millis, Option<i32>) -> Option<i32>,
    pub intake: Option<Intake>,
    /// Changes the description by which concurrent database calls are grouped into one transaction.
    pub call: fn(&mut Call),
    /// Rewrites the length of a sleep in the intake, in ms.
    pub intake_sleep: fn(i64) -> i64,
    /// Rewrites a mail request that an app submits again in a replay. The first argument is the replay's name.
    pub replayed: fn(&str, &mut serde_json::Value),
}

const BASE: Planted = Planted {
    name: "nothing",
    breaks: Invariant::NothingLost,
    sql: &[],
    schema: &[],
    config: |_| {},
    request: |key, body, _| (key.to_owned(), body.to_owned()),
    response: |response| response,
    calls_again: false,
    publish: |_, messages| messages,
    broker: |response| response,
    decisions: |decisions| decisions,
    acknowledges_first: false,
    database: |result, _| result,
    parts: |_| None,
    publishes_first: false,
    randomness: None,
    zones: |_, _, _, offset| offset,
    intake: None,
    call: |_| {},
    intake_sleep: |ms| ms,
    replayed: |_, _| {},
};

/// Builds a bug that only replaces text in SQL statements.
const fn in_sql(name: &'static str, breaks: Invariant, sql: Rewrites) -> Planted {
    Planted {
        name,
        breaks,
        sql,
        ..BASE
    }
}

/// Returns the index of the statement that closes attempts, if the transaction has one.
fn close_attempts_index(transaction: &Transaction) -> Option<usize> {
    transaction
        .statements
        .iter()
        .position(|statement| statement.sql.starts_with("UPDATE attempts SET"))
}

/// No bug: the Worker runs unchanged.
pub static NO_BUG: Planted = BASE;

/// Every bug that a seed shows. `days.rs` has the others.
pub fn all() -> Vec<&'static Planted> {
    let mut all: Vec<&'static Planted> = Vec::new();
    all.extend(designs::ALL);
    all.extend(publish::ALL);
    all.extend(keys::ALL);
    all.extend(batches::ALL);
    all.extend(claims::ALL);
    all.extend(&copies::ALL);
    all.extend(doubt::ALL);
    all.extend(ports::ALL);
    all.extend(records::ALL);
    all.extend(provider_events::ALL);
    all.extend(times::ALL);
    all.extend(deduplication::ALL);
    all.extend(letterbox::ALL);
    all.extend(rate_limit::ALL);
    all.extend(&full_messages::ALL);
    all.extend(&deploys::ALL);
    all.extend(&events::ALL);
    all.extend(&urgent::ALL);
    all.extend(&fallback::ALL);
    all.extend(&groups::ALL);
    all.extend(&limits::MAX_PER_RECIPIENT);
    all.extend(&limits::PER_DAY);
    all.extend(&limits::PAUSE_ON_BOUNCES);
    all.extend(&bystander::ALL);
    all.extend(&waking::ALL);
    all.extend(&changes::ALL);
    all.extend(&recipients::ALL);
    all
}

impl std::fmt::Debug for Planted {
    fn fmt(&self, text: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(text, "Planted({})", self.name)
    }
}

impl Planted {
    /// Whether this is a bug, and not `NO_BUG`.
    pub fn is_planted(&self) -> bool {
        !std::ptr::eq(self, &raw const NO_BUG)
    }
}

/// Wraps the Worker's database, and applies a planted bug to its transactions and their results.
pub struct Database<D> {
    inner: D,
    planted: &'static Planted,
    broker: SimBroker,
}

impl<D: sealpost::ports::database::Database> Database<D> {
    pub fn new(inner: D, planted: &'static Planted, broker: SimBroker) -> Self {
        Self { inner, planted, broker }
    }

    async fn run_in_parts(&self, transaction: Transaction, parts: Parts) -> Result<Vec<Rows>, DatabaseError> {
        let mut results = vec![Rows::default(); transaction.statements.len()];
        for part in parts {
            let statements = part.iter().map(|at| transaction.statements[*at].clone()).collect();
            let found = self
                .inner
                .run(Transaction {
                    statements,
                    ..transaction.clone()
                })
                .await?;
            for (at, rows) in part.into_iter().zip(found) {
                results[at] = rows;
            }
        }
        Ok(results)
    }
}

impl<D: sealpost::ports::database::Database> sealpost::ports::database::Database for Database<D> {
    async fn run(&self, transaction: Transaction) -> Result<Vec<Rows>, DatabaseError> {
        if self.planted.publishes_first {
            let messages = designs::messages_of_new_rows(&transaction, self.broker.now());
            if !messages.is_empty() {
                // The queue's result is ignored, because the response to the caller must not depend on it.
                let _ = self.broker.send_batch(messages).await;
            }
        }
        let statements = transaction.statements.len();
        let result = match (self.planted.parts)(&transaction) {
            Some(parts) => self.run_in_parts(transaction, parts).await,
            None => self.inner.run(transaction).await,
        };
        (self.planted.database)(result, statements)
    }
}
