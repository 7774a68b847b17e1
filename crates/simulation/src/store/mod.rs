//! The database of a simulated run: an in-memory engine with the real schema and the real statements.
//!
//! The store can apply a *planted bug*: a text replacement that removes a safeguard from the SQL, to prove that the
//! simulation detects the result.

use std::cell::RefCell;
use std::collections::hash_map::Entry;
use std::collections::{BTreeSet, HashMap};

use rusqlite::{Connection, ErrorCode};
use sealpost::db::hrana::{WireError, read_response, transaction_request};
use sealpost::db::migrations::MIGRATIONS;
use sealpost::ports::database::{Mode, Rows, Statement, Transaction};

use cache::{Cache, Targets};
pub use rows::{AttemptRow, EventRow, OutboxRow, PauseRow, ProviderEventRow};
use sealpost_testkit::engine;
pub use soon_gone::SOON_GONE;
use soon_gone::without_soon_gone;

mod cache;
mod reads;
mod rows;
mod soon_gone;

/// A planted bug's replacement in SQL: the old text and the new.
pub type Rewrite = (&'static str, &'static str);
pub type Rewrites = &'static [Rewrite];

/// A statement of the Worker, ready to run.
struct Prepared {
    statement: rusqlite::Statement<'static>,
    columns: Vec<String>,
    /// The names of its arguments, and where each is bound.
    names: &'static [&'static str],
    parameter_indexes: Vec<usize>,
    /// The tables that it may write.
    written_tables: BTreeSet<String>,
}

pub struct Store {
    /// It lives as long as the process, so that its statements can be kept beside it.
    connection: &'static Connection,
    /// Whether transactions are encoded in Hrana, the database's wire protocol, instead of going straight to the
    /// engine.
    protocol: bool,
    /// The SQL that empties every table.
    clear_sql: String,
    rewrites: Rewrites,
    /// The compiled statements, keyed by the address and length of their constant SQL text. That avoids hashing texts
    /// of thousands of characters. An optimised build merges equal texts, whose callers may order the arguments
    /// differently, so the address of the arguments' names is part of the key.
    prepared: RefCell<HashMap<(usize, usize, usize), Prepared>>,
    /// Which rewrites found their text at least once.
    applied_rewrites: RefCell<Vec<bool>>,
    /// Copies of the tables that the invariant checks read after every transaction. A write to a table drops its copy.
    cache: Cache,
    /// Collects the tables that a statement may write while it is compiled, for invalidating `cache`.
    written_tables: Targets,
}

impl Store {
    /// A fresh database with all migrations. `schema` is applied to the migrations, and `rewrites` to the Worker's SQL.
    pub fn open(schema: Rewrites, rewrites: Rewrites) -> Self {
        let connection = engine::open();
        // Each written page is copied twice to allow a rollback, so small pages are faster.
        connection
            .execute_batch("PRAGMA page_size = 1024; PRAGMA foreign_keys = OFF; PRAGMA temp_store = MEMORY")
            .expect("a setting of the engine");
        Self::migrate(connection, false, schema, rewrites)
    }

    /// A fresh database that sends every transaction through the wire protocol, and checks foreign keys.
    pub fn open_with_protocol() -> Self {
        Self::migrate(engine::open(), true, &[], &[])
    }

    fn migrate(connection: Connection, protocol: bool, schema: Rewrites, rewrites: Rewrites) -> Self {
        // The migrator normally creates this table. The schema guard and `/health` read it.
        connection
            .execute_batch(
                "CREATE TABLE schema_migrations (version INTEGER NOT NULL PRIMARY KEY, serves_from INTEGER NOT NULL, applied_at)",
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
                .execute("INSERT INTO schema_migrations VALUES (?1, ?2, 0)", applied)
                .expect("the ledger of migrations");
        }
        // Empty the newest tables first, because they may refer to older ones.
        let tables = "SELECT group_concat('DELETE FROM ' || name, ';' ORDER BY rowid DESC) FROM sqlite_schema
            WHERE type = 'table' AND name <> 'schema_migrations'";
        let deletes: String = connection
            .query_row(tables, [], |row| row.get(0))
            .expect("the schema has tables");
        Self {
            written_tables: Targets::of(&connection),
            connection: Box::leak(Box::new(connection)),
            protocol,
            clear_sql: format!("BEGIN; {deletes}; COMMIT"),
            rewrites,
            prepared: RefCell::default(),
            applied_rewrites: RefCell::new(vec![false; rewrites.len()]),
            cache: Cache::default(),
        }
    }

    /// Creates a table that no migration has.
    pub fn create_table(&self, sql: &str) {
        self.connection.execute_batch(sql).expect("a new table");
    }

    /// Empties every table for the next run. A run that panicked may have left a transaction open.
    pub fn clear(&self) {
        if !self.connection.is_autocommit() {
            self.control_transaction("ROLLBACK");
        }
        self.connection
            .execute_batch(&self.clear_sql)
            .expect("the tables are emptied");
        self.cache.forget(|_| true);
    }

    /// A statement's text with the planted bug's replacements. Records which of them applied.
    fn rewritten(&self, sql: &str) -> String {
        let mut text = sql.to_owned();
        for ((find, replace), hit) in self.rewrites.iter().zip(self.applied_rewrites.borrow_mut().iter_mut()) {
            if text.contains(find) {
                *hit = true;
                text = text.replace(find, replace);
            }
        }
        text
    }

    /// Puts another planted bug into the statements that are compiled from now on.
    pub fn plant(&mut self, rewrites: Rewrites) {
        (self.rewrites, self.applied_rewrites) = (rewrites, RefCell::new(vec![false; rewrites.len()]));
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
        let unused = self.applied_rewrites.borrow().iter().position(|hit| !hit)?;
        Some(self.rewrites[unused].0)
    }

    /// Compiles a statement of the Worker, with the planted bug's replacements.
    fn prepare(&self, Statement { sql, names, args, .. }: &Statement) -> rusqlite::Result<Prepared> {
        let text = self.rewritten(sql);
        // Discard the tables that earlier statements left in the collector.
        self.written_tables.take();
        let statement = self.connection.prepare(&text)?;
        let columns = statement.column_names().into_iter().map(str::to_owned).collect();
        let parameter_indexes = engine::parameter_indexes(&statement, sql, names, args.len());
        Ok(Prepared {
            statement,
            columns,
            names,
            parameter_indexes,
            written_tables: self.written_tables.take(),
        })
    }

    /// Runs one transaction as the server does: every statement or none.
    pub fn execute(&self, transaction: &Transaction) -> Result<Vec<Rows>, WireError> {
        // Mails marked with `SOON_GONE` lose a field of their data as they are stored. This imitates a deployment whose
        // template needs a field that the waiting mails lack.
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
        self.control_transaction(begin);
        let mut results = Vec::with_capacity(transaction.statements.len());
        for (number, statement) in transaction.statements.iter().enumerate() {
            match self.execute_statement(statement) {
                Ok(rows) => results.push(rows),
                Err(error) => {
                    self.control_transaction("ROLLBACK");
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
        self.control_transaction(end);
        Ok(results)
    }

    fn control_transaction(&self, sql: &str) {
        self.connection
            .prepare_cached(sql)
            .and_then(|mut statement| statement.execute([]))
            .expect("a transaction begins and ends");
    }

    /// The rows written so far. Unlike a statement's own count, this includes what an insert into a view has changed.
    fn total_changes(&self) -> i64 {
        self.connection
            .prepare_cached("SELECT total_changes()")
            .and_then(|mut statement| statement.query_row([], |row| row.get(0)))
            .expect("the engine counts")
    }

    /// Runs one statement, compiling it on first use, and invalidates the cached tables that it may have changed.
    fn execute_statement(&self, requested: &Statement) -> rusqlite::Result<Rows> {
        let Statement { sql, names, args, .. } = requested;
        let mut prepared = self.prepared.borrow_mut();
        let compiled = match prepared.entry((sql.as_ptr() as usize, sql.len(), names.as_ptr() as usize)) {
            Entry::Occupied(compiled) => compiled.into_mut(),
            Entry::Vacant(free) => free.insert(self.prepare(requested)?),
        };
        assert_eq!(
            (compiled.names, compiled.parameter_indexes.len()),
            (*names, args.len()),
            "a statement has the same arguments each time: {sql}"
        );
        let changes_before = self.total_changes();
        let rows = engine::bind_and_run(&mut compiled.statement, &compiled.parameter_indexes, args)?;
        let affected = self.connection.changes();
        if self.total_changes() > changes_before {
            self.cache.forget(|table| compiled.written_tables.contains(table));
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
