//! The simulated connection to the database.
//!
//! It runs transactions in a real in-memory engine, and injects latency, faults and crashes around them. After each
//! committed write, the oracle (the simulation's invariant checker) inspects the database.

use std::rc::Rc;

use sealpost::db::hrana::{Exchange, WireError};
use sealpost::ports::database::{DatabaseError, Mode, Rows, Transaction};

use super::ms;
use crate::choices::RandomStream;
use crate::faults::{DATABASE_OUTAGE, DatabaseFault, WORKER_SUSPENSION};
use crate::oracle::{Invocation, Role};
use crate::plan::{Poison, WorkerVersion};
use crate::script::Io;
use crate::sim::Sim;

/// One invocation's connection.
pub struct SimDatabase {
    pub(super) sim: Rc<Sim>,
    pub(super) who: Invocation,
    /// How long the client waits for a response, in ms.
    pub(super) timeout: i64,
}

/// A time in ms for which the platform does not run the Worker.
enum Suspension {
    BeforeRequest(i64),
    AfterRequest(i64),
}

impl SimDatabase {
    /// The sequence of random decisions from which this connection's faults are drawn.
    const fn stream(&self) -> RandomStream {
        if self.who.role.is_for_apps() {
            RandomStream::Apps
        } else {
            RandomStream::Database
        }
    }

    fn fault(&self) -> Option<DatabaseFault> {
        let faults = self.sim.active_faults_for(self.who.role)?;
        if faults
            .database_outage
            .is_some_and(|outage| outage.covers(self.sim.now() - self.sim.plan.start_ms))
        {
            self.sim.count_fault(DATABASE_OUTAGE);
            return Some(DatabaseFault::Refused);
        }
        if faults.database.is_empty() || !self.sim.choices.chance(self.stream(), faults.database_permille) {
            return None;
        }
        let fault = self.sim.choices.one(self.stream(), &faults.database);
        self.sim.count_fault(fault.name());
        Some(fault)
    }

    /// Draws whether the Worker is suspended around this request.
    ///
    /// Provider calls are never stretched like this, because the length of a claim relies on their timeout.
    fn suspension(&self) -> Option<Suspension> {
        let faults = self.sim.active_faults_for(self.who.role)?;
        let choices = &self.sim.choices;
        if faults.freeze_permille == 0 || !choices.chance(self.stream(), faults.freeze_permille) {
            return None;
        }
        self.sim.count_fault(WORKER_SUSPENSION);
        // Each length is a minimum and a random extra. The last two outlast the claim, so another consumer may take
        // over.
        let lease = self.sim.config(WorkerVersion::First).timing.claim_time;
        let lease = ms(lease);
        let lengths = [(0, 20_000), (0, 120_000), (lease, 10_000), (lease, 70_000)];
        let (least, extra) = choices.one(self.stream(), &lengths);
        let ms = least + i64::from(choices.below(self.stream(), extra));
        self.sim
            .note(|| format!("#{} is not run for {ms} ms", self.who.invocation));
        Some(if choices.chance(self.stream(), 500) {
            Suspension::BeforeRequest(ms)
        } else {
            Suspension::AfterRequest(ms)
        })
    }

    fn execute(&self, transaction: &Transaction) -> Result<Vec<Rows>, WireError> {
        execute(&self.sim, self.who, transaction)
    }
}

/// Runs a transaction in the engine, adds it to the trace, and has the oracle check a committed write.
fn execute(sim: &Rc<Sim>, who: Invocation, transaction: &Transaction) -> Result<Vec<Rows>, WireError> {
    let result = sim.store.execute(transaction);
    sim.note(|| {
        format!(
            "#{} {:?} runs {}: {}",
            who.invocation,
            who.role,
            summarise(transaction),
            outcome(&result)
        )
    });
    if result.is_ok() && transaction.mode == Mode::Write {
        sim.oracle.check_commit(who, sim.now(), &sim.store);
        // Only some runs deploy limits such as an app's daily quota.
        if !sim.plan.successive_limits.is_empty() && releases_held_mails(transaction) {
            sim.oracle.check_daily_release(who, sim.now());
        }
    } else if result.is_ok()
        && transaction
            .statements
            .iter()
            .any(|read| read.sql.contains(" AS is_ours"))
    {
        sim.oracle.record_states_read(who, sim.now());
    }
    result
}

/// The first words of a transaction's statements, for the trace. Guards, which only assert a condition, are omitted.
fn summarise(transaction: &Transaction) -> String {
    let words = |sql: &str| {
        let words: Vec<&str> = sql.split_whitespace().take(3).collect();
        words.join(" ")
    };
    let mut shapes: Vec<String> = transaction
        .statements
        .iter()
        .map(|statement| words(&statement.sql))
        .filter(|words| words != "INSERT INTO guards")
        .collect();
    shapes.dedup();
    shapes.truncate(4);
    shapes.join(", ")
}

fn outcome(result: &Result<Vec<Rows>, WireError>) -> String {
    match result {
        Ok(rows) => format!("{} rows", rows.iter().map(|rows| rows.rows.len()).sum::<usize>()),
        Err(WireError::Database(error)) => error.code().to_owned(),
        Err(WireError::Constraint(_)) => DatabaseError::Constraint { guard: None }.code().to_owned(),
        Err(WireError::Failed(_)) => DatabaseError::Failed { guard: None }.code().to_owned(),
        Err(error) => format!("{error:?}"),
    }
}

/// Whether the Worker must crash at this transaction. A run may have a *poison* mail, which crashes the Worker that
/// tries to send it: when its provider request is stored or, with `by_call`, only when the provider is called.
fn stores_poison_request(transaction: &Transaction, poison: &Poison) -> bool {
    !poison.by_call
        && transaction.statements.iter().any(|statement| {
            let mut texts = statement.args.iter().filter_map(|arg| match arg {
                libsql::Value::Text(text) => Some(text),
                libsql::Value::Null | libsql::Value::Integer(_) | libsql::Value::Real(_) | libsql::Value::Blob(_) => {
                    None
                }
            });
            statement.sql.starts_with("INSERT INTO provider_requests ") && texts.any(|text| text.contains(&poison.to))
        })
}

/// Whether a transaction records that mails were put into the queue.
fn marks_as_published(transaction: &Transaction) -> bool {
    let mut statements = transaction.statements.iter();
    statements.any(|statement| statement.sql.contains("cause = 'published'"))
}

fn sets_a_pause(transaction: &Transaction) -> bool {
    let mut statements = transaction.statements.iter();
    statements.any(|statement| statement.sql.contains("INTO pauses"))
}

/// Whether a transaction releases mails that waited because their app had used up its daily quota.
fn releases_held_mails(transaction: &Transaction) -> bool {
    let mut statements = transaction.statements.iter();
    statements
        .any(|statement| statement.sql.starts_with("WITH owners AS") && statement.sql.contains("cause = 'released'"))
}

/// Whether this is the write just before an SMTP message's final dot, which records that the mail may be accepted.
fn precedes_final_dot(transaction: &Transaction) -> bool {
    let mut statements = transaction.statements.iter();
    statements.any(|statement| statement.sql.starts_with("UPDATE attempts SET ruled_out_at = NULL"))
}

impl Exchange for SimDatabase {
    async fn once(&self, transaction: &Transaction) -> Result<Vec<Rows>, WireError> {
        // The oracle tracks round trips that may reserve a rate limit slot. These three run alongside a send and reserve
        // none.
        let looks_whether_to_give_way = transaction
            .statements
            .last()
            .is_some_and(|last| last.names.contains(&"buckets") && !last.names.contains(&"token"));
        if looks_whether_to_give_way
            || (matches!(self.who.role, Role::Intake | Role::OperatorOrRecipient) && marks_as_published(transaction))
            || precedes_final_dot(transaction)
        {
            return self.exchange(transaction).await;
        }
        self.sim.oracle.record_database_request(self.who, self.sim.now());
        let result = self.exchange(transaction).await;
        self.sim.oracle.record_database_response(self.who, result.is_ok());
        result
    }
}

impl SimDatabase {
    /// One round trip, with two awaits. A crash at the first means that the request never arrives; a crash at the
    /// second, that the response is never read.
    async fn exchange(&self, transaction: &Transaction) -> Result<Vec<Rows>, WireError> {
        const AMBIGUOUS: WireError = WireError::Database(DatabaseError::Ambiguous);
        let sim = &self.sim;
        // A test's script may plan a fault for this request, or a crash at `before` or `after` below.
        let scripted = sim.script.next(self.who, Io::Database);
        let fault = scripted.database().or_else(|| self.fault());
        let (mut request_ms, mut response_ms) = (sim.latency_for(self.who.role), sim.latency_for(self.who.role));
        match self.suspension() {
            Some(Suspension::BeforeRequest(ms)) => request_ms += ms,
            Some(Suspension::AfterRequest(ms)) => response_ms += ms,
            None => {}
        }
        if self.who.role.sends()
            && sim
                .plan
                .poison
                .as_ref()
                .is_some_and(|poison| stores_poison_request(transaction, poison))
        {
            sim.crash_on_poison(self.who).await;
        }
        if let Some(fault) = fault {
            sim.note(|| format!("#{} {}", self.who.invocation, fault.name()));
        }
        sim.kernel.sleep(request_ms).await;
        scripted.before(sim).await;
        let result = match fault {
            None => self.execute(transaction),
            // The client cannot distinguish a request that never arrived from a lost response.
            Some(DatabaseFault::Refused) => Err(AMBIGUOUS),
            Some(DatabaseFault::ResponseLost) => {
                let _ = self.execute(transaction);
                Err(AMBIGUOUS)
            }
            Some(DatabaseFault::Stalled) => {
                sim.kernel.sleep(self.timeout).await;
                return Err(AMBIGUOUS);
            }
            Some(DatabaseFault::StalledAfterCommit) => {
                let _ = self.execute(transaction);
                sim.kernel.sleep(self.timeout).await;
                return Err(AMBIGUOUS);
            }
            Some(DatabaseFault::Late) => {
                // The client times out, and the transaction still runs afterwards.
                let (late, who, transaction) = (Rc::clone(sim), self.who, transaction.clone());
                let drawn = || {
                    let longest = sim.choices.one(self.stream(), &[20_000, 200_000, 600_000]);
                    i64::from(sim.choices.below(self.stream(), longest))
                };
                let wait = self.timeout + scripted.late_by().unwrap_or_else(drawn);
                if who.role == Role::OperatorOrRecipient && sets_a_pause(&transaction) {
                    sim.late_pause_at.set(sim.late_pause_at.get().max(sim.now() + wait));
                }
                sim.kernel.spawn(async move {
                    late.kernel.sleep(wait).await;
                    let _ = execute(&late, who, &transaction);
                });
                sim.kernel.sleep(self.timeout).await;
                return Err(AMBIGUOUS);
            }
            Some(DatabaseFault::Busy) => Err(WireError::BeginBusy),
            Some(DatabaseFault::Aborted) => Err(WireError::Aborted),
            Some(DatabaseFault::Unauthorized) => Err(WireError::Database(DatabaseError::Refused { status: 401 })),
        };
        scripted.after(sim).await;
        sim.response_delay(response_ms).await;
        result
    }
}
