//! The database of a simulated run: an in-memory engine with the real schema and the real statements.
//!
//! The row types here are read by the oracle, the simulation's invariant checker. The store can also apply a *planted
//! bug*: a text replacement that removes a safeguard from the SQL, to prove that the oracle detects the result.

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::hash_map::Entry;
use std::collections::{BTreeSet, HashMap};

use rusqlite::{Connection, ErrorCode};
use sealpost::db::hrana::{WireError, read_response, transaction_request};
use sealpost::db::migrations::MIGRATIONS;
use sealpost::ports::database::{Mode, Rows, Statement, Transaction};

use cache::{Cache, Targets};
use sealpost_testkit::engine;

mod cache;
mod reads;

/// A planted bug's replacements in SQL, as pairs of old and new text.
pub type Rewrites = &'static [(&'static str, &'static str)];

/// The columns of a mail's `outbox` row that the oracle checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutboxRow {
    pub id: String,
    /// The idempotency key for the provider.
    pub key: String,
    /// The kind of mail, such as `invitation`.
    pub family: String,
    pub status: String,
    pub cause: String,
    /// The token and expiry of the claim, a consumer's temporary lock on the mail.
    pub token: Option<String>,
    pub expires_at: Option<i64>,
    /// When the relay (the cron job) must next look at the mail. `None` once the mail is finished.
    pub relay_at: Option<i64>,
    pub next_attempt_at: Option<i64>,
    pub not_before: Option<i64>,
    pub not_after: Option<i64>,
    /// The hash of the mail's stored provider request.
    pub sha256: Option<String>,
    /// The provider account of that request.
    pub scope: Option<String>,
    /// The provider of that request.
    pub provider: Option<String>,
    /// The id of that request, if it is a batch.
    pub batch: Option<String>,
    /// Its place in that request.
    pub position: Option<i64>,
    pub message_id: Option<String>,
    pub recipient_hash: String,
    pub updated_at: i64,
    /// The delivery status that the provider reported, such as `bounced`.
    pub delivery: Option<String>,
    /// The id of the original, if an operator sent it again because its outcome was unknown.
    pub resend_of: Option<String>,
    /// The id of the original, if this mail is an operator's copy.
    pub copy_of: Option<String>,
    /// When an operator resolved its unknown outcome.
    pub resolved_at: Option<i64>,
    pub seq: i64,
    /// How often the mail was put into the queue.
    pub publish_count: i64,
    /// The number of attempts that the provider may have accepted.
    pub doubts: i64,
    pub revision: i64,
    /// Whether this is bulk mail, which only the relay publishes.
    pub bulk: bool,
    pub priority: u8,
    pub created_at: i64,
}

/// A row of `pauses`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PauseRow {
    pub reason: String,
    pub until: i64,
    /// The token of the invocation that is testing whether the pause can end.
    pub probe: Option<String>,
    /// How often in a row the pause was renewed. Each renewal makes the next one longer.
    pub strikes: i64,
    /// From when a real mail may be used for that test.
    pub mail_probes_at: Option<i64>,
    pub created_at: i64,
    /// When a mail last failed for the pause's reason.
    pub mail_failed_at: i64,
}

impl PauseRow {
    /// Whether the pause lets most mail through. It then holds only bulk mail, and non-urgent mail that was refused
    /// before.
    pub fn is_partial(&self) -> bool {
        ["refusal_unexplained", "testing_recipient", "provider_refuses"].contains(&self.reason.as_str())
    }
}

/// The columns of an `attempts` row that the oracle checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AttemptRow {
    pub outbox_id: String,
    /// The token of the claim under which the attempt was made.
    pub token: String,
    /// `None` until the result of the provider call is stored.
    pub outcome: Option<String>,
    /// Whether acceptance is ruled out: by an operator, by a later refusal, or because SMTP has not reached the final
    /// dot.
    pub is_ruled_out: bool,
    /// The idempotency key of the attempt's provider request.
    pub request: String,
}

impl AttemptRow {
    /// Whether the outcome is anything but a clear refusal, so that the mail may have been accepted.
    pub fn is_unclear(&self) -> bool {
        !matches!(self.outcome.as_deref(), Some("throttled" | "not_sent" | "refused"))
    }
}

/// A mail's change of status, as the database's triggers logged it.
pub struct EventRow {
    pub seq: i64,
    pub outbox_id: String,
    pub from: Option<String>,
    pub to: String,
    pub cause: String,
    pub at: i64,
}

/// A provider event that was matched to a mail, or an unsubscription.
pub struct ProviderEventRow {
    pub unique_name: String,
    pub outbox_id: String,
    pub event_type: String,
    pub at: i64,
    pub recorded_at: i64,
}

/// A statement of the program, ready to run.
struct Prepared {
    statement: rusqlite::Statement<'static>,
    columns: Vec<String>,
    /// The names of its arguments, and where each is bound.
    names: &'static [&'static str],
    places: Vec<usize>,
    /// The tables that it may write.
    targets: BTreeSet<String>,
}

pub struct Store {
    /// It lives as long as the process, so that its statements can be kept beside it.
    connection: &'static Connection,
    /// Whether transactions go through the protocol's bytes and not straight to the engine.
    protocol: bool,
    /// The SQL that empties every table.
    clear_sql: String,
    rewrites: Rewrites,
    /// The compiled statements, keyed by the address and length of their constant SQL text. That avoids hashing texts
    /// of thousands of characters.
    prepared: RefCell<HashMap<(usize, usize), Prepared>>,
    /// Which rewrites found their text at least once.
    pub hits: RefCell<Vec<bool>>,
    cache: Cache,
    /// Collects the tables that a statement may write while it is compiled, for invalidating `cache`.
    targets: Targets,
}

/// A mail with this `programme` loses that field when its content is stored. That imitates a template which has come to
/// need more data since the mail was recorded.
pub const SOON_GONE: &str = "soon gone";

/// Removes the `SOON_GONE` field from any content that the transaction inserts.
fn without_soon_gone(transaction: &Transaction) -> Cow<'_, Transaction> {
    // The content is JSON inside a JSON string, hence the escaped quotes. Its table is `letters`.
    let member = format!(r#",\"programme\":\"{SOON_GONE}\""#);
    let inserts_content = |statement: &Statement| statement.sql.starts_with("INSERT INTO letters ");
    let has = |arg: &libsql::Value| matches!(arg, libsql::Value::Text(text) if text.contains(&member));
    let mut transaction = Cow::Borrowed(transaction);
    if transaction
        .statements
        .iter()
        .any(|one| inserts_content(one) && one.args.iter().any(has))
    {
        for statement in transaction
            .to_mut()
            .statements
            .iter_mut()
            .filter(|one| inserts_content(one))
        {
            for arg in &mut statement.args {
                if let libsql::Value::Text(text) = arg {
                    *text = text.replace(&member, "");
                }
            }
        }
    }
    transaction
}

impl Store {
    /// A fresh database with all migrations. `schema` is applied to the migrations, and `rewrites` to the Worker's SQL.
    pub fn open(schema: Rewrites, rewrites: Rewrites) -> Self {
        let connection = engine::open();
        // Each written page is copied twice to allow a rollback, so small pages are faster.
        connection
            .execute_batch("PRAGMA page_size = 1024; PRAGMA foreign_keys = OFF; PRAGMA temp_store = MEMORY")
            .expect("a setting of the engine");
        Self::with(connection, false, schema, rewrites)
    }

    /// A fresh database that sends every transaction through the wire protocol, and checks foreign keys.
    pub fn open_with_protocol() -> Self {
        Self::with(engine::open(), true, &[], &[])
    }

    fn with(connection: Connection, protocol: bool, schema: Rewrites, rewrites: Rewrites) -> Self {
        // The migrator normally creates this table. The Worker's schema version check reads it.
        connection
            .execute_batch(
                "CREATE TABLE schema_migrations (version INTEGER NOT NULL PRIMARY KEY, serves_from INTEGER NOT NULL)",
            )
            .expect("the ledger of migrations");
        for (find, _) in schema {
            let known = MIGRATIONS.iter().any(|migration| migration.script.contains(find));
            assert!(known, "the schema has no {find}");
        }
        for migration in MIGRATIONS {
            let mut sql = migration.script.to_owned();
            for (find, replace) in schema {
                sql = sql.replace(find, replace);
            }
            connection.execute_batch(&sql).expect("the migrations apply");
            let applied = (migration.version, migration.serves_from);
            connection
                .execute("INSERT INTO schema_migrations VALUES (?1, ?2)", applied)
                .expect("the ledger of migrations");
        }
        // Empty the newest tables first, because they may refer to older ones.
        let tables = "SELECT group_concat('DELETE FROM ' || name, ';' ORDER BY rowid DESC) FROM sqlite_schema
            WHERE type = 'table' AND name <> 'schema_migrations'";
        let deletes: String = connection
            .query_row(tables, [], |row| row.get(0))
            .expect("the schema has tables");
        Self {
            targets: Targets::of(&connection),
            connection: Box::leak(Box::new(connection)),
            protocol,
            clear_sql: format!("BEGIN; {deletes}; COMMIT"),
            rewrites,
            prepared: RefCell::default(),
            hits: RefCell::new(vec![false; rewrites.len()]),
            cache: Cache::default(),
        }
    }

    /// Empties every table for the next run. A run that panicked may have left a transaction open.
    pub fn clear(&self) {
        if !self.connection.is_autocommit() {
            self.run("ROLLBACK");
        }
        self.connection
            .execute_batch(&self.clear_sql)
            .expect("the tables are emptied");
        self.cache.forget(|_| true);
    }

    /// A statement's text with the planted bug's replacements. Records which of them applied.
    fn rewritten(&self, sql: &str) -> String {
        let mut text = sql.to_owned();
        for ((find, replace), hit) in self.rewrites.iter().zip(self.hits.borrow_mut().iter_mut()) {
            if text.contains(find) {
                *hit = true;
                text = text.replace(find, replace);
            }
        }
        text
    }

    /// Puts another planted bug into the statements that are compiled from now on.
    pub fn plant(&mut self, rewrites: Rewrites) {
        (self.rewrites, self.hits) = (rewrites, RefCell::new(vec![false; rewrites.len()]));
    }

    /// Applies the planted bug to a statement without running it; fails if it does not compile then.
    pub fn try_rewrites(&self, sql: &str) -> rusqlite::Result<()> {
        let text = self.rewritten(sql);
        if text != sql {
            self.connection.prepare(&text)?;
        }
        Ok(())
    }

    /// The first piece of SQL that the planted bug has not found in any statement so far.
    pub fn missing_piece(&self) -> Option<&'static str> {
        let unused = self.hits.borrow().iter().position(|hit| !hit)?;
        Some(self.rewrites[unused].0)
    }

    /// Compiles a statement of the program, with the planted bug's replacements.
    fn prepare(&self, Statement { sql, names, args, .. }: &Statement) -> rusqlite::Result<Prepared> {
        let text = self.rewritten(sql);
        // Discard the tables that earlier statements left in the collector.
        self.targets.take();
        let statement = self.connection.prepare(&text)?;
        let columns = statement.column_names().into_iter().map(str::to_owned).collect();
        let places = engine::places(&statement, sql, names, args.len());
        Ok(Prepared {
            statement,
            columns,
            names,
            places,
            targets: self.targets.take(),
        })
    }

    /// Runs one transaction as the server does: every statement or none.
    pub fn execute(&self, transaction: &Transaction) -> Result<Vec<Rows>, WireError> {
        let transaction = &without_soon_gone(transaction);
        if self.protocol {
            // Runs with the protocol must equal runs without it. Bypassing the cache here exposes a cache that is
            // wrong.
            self.cache.forget(|_| true);
            let (response, _) = engine::respond(self.connection, &transaction_request(transaction));
            return read_response(response.as_bytes(), transaction.statements.len()).outcome;
        }
        let (begin, end) = match transaction.mode {
            Mode::Write => ("BEGIN IMMEDIATE", "COMMIT"),
            Mode::Read => ("BEGIN DEFERRED", "COMMIT"),
            Mode::DryRun => ("BEGIN IMMEDIATE", "ROLLBACK"),
        };
        self.run(begin);
        let mut results = Vec::with_capacity(transaction.statements.len());
        for (number, statement) in transaction.statements.iter().enumerate() {
            match self.statement(statement) {
                Ok(rows) => results.push(rows),
                Err(error) => {
                    self.run("ROLLBACK");
                    let constraint = error.sqlite_error_code() == Some(ErrorCode::ConstraintViolation);
                    return Err(if constraint {
                        WireError::Constraint(number)
                    } else {
                        println!("database: {error}");
                        WireError::Failed(number)
                    });
                }
            }
        }
        self.run(end);
        Ok(results)
    }

    fn run(&self, sql: &str) {
        self.connection
            .prepare_cached(sql)
            .and_then(|mut statement| statement.execute([]))
            .expect("a transaction begins and ends");
    }

    /// Runs one statement, compiling it on first use, and invalidates the cached tables that it may have changed.
    fn statement(&self, requested: &Statement) -> rusqlite::Result<Rows> {
        let Statement { sql, names, args, .. } = requested;
        let mut prepared = self.prepared.borrow_mut();
        let compiled = match prepared.entry((sql.as_ptr() as usize, sql.len())) {
            Entry::Occupied(compiled) => compiled.into_mut(),
            Entry::Vacant(free) => free.insert(self.prepare(requested)?),
        };
        assert_eq!(
            (compiled.names, compiled.places.len()),
            (*names, args.len()),
            "a statement has the same arguments each time: {sql}"
        );
        let rows = engine::rows(&mut compiled.statement, &compiled.places, args)?;
        let affected = self.connection.changes();
        if affected > 0 {
            self.cache.forget(|table| compiled.targets.contains(table));
        }
        Ok(Rows {
            columns: if rows.is_empty() {
                Vec::new()
            } else {
                compiled.columns.clone()
            },
            rows,
            affected,
        })
    }
}
