//! Builds a transaction statement by statement. A statement whose rows are needed returns a typed [`Handle`], and one
//! that may abort the transaction gets a [`Guard`] name, so callers never refer to statements by position.
//!
//! Most writes begin with the schema guard, a statement named `SCHEMA` that fails if this Worker does not fit the
//! database's schema. A read has no such statement. Its own first statement gets that name instead, so that the missing
//! tables of a database that was never migrated are also reported as a schema mismatch.

use core::marker::PhantomData;

use super::guard::{SCHEMA, classify_schema_error, schema_guard};
use super::row::FromRow;
use crate::mail::row_budget::{Need, Rank, RowCount};
use crate::ports::database::{
    Database, DatabaseError, Guard, Mode, Repeat, Rows, Statement, Transaction, TransactionKind,
};

/// A transaction that has not been sent yet.
pub(super) struct TransactionBuilder {
    transaction: Transaction,
    /// True only for a read that has no statement yet.
    names_next_statement_schema: bool,
}

/// Finds the rows of one statement, as values of `T`, in the [`Results`] of the transaction that it was added to.
pub(super) struct Handle<T> {
    position: usize,
    row: PhantomData<fn() -> T>,
}

/// What the statements of a transaction returned. Every method fails with [`DatabaseError::Shape`] if the statement has
/// no result or a row does not fit.
pub(super) struct Results(Vec<Rows>);

impl TransactionBuilder {
    /// A read. It is sent again after a lost response.
    pub(super) fn read() -> Self {
        Self {
            names_next_statement_schema: true,
            ..Self::without_schema_guard(Mode::Read, Repeat::Safe)
        }
    }

    /// A write that begins with the schema guard. It is not sent again after a lost response.
    pub(super) fn write() -> Self {
        Self::with_schema_guard(Mode::Write, Repeat::Never)
    }

    /// A write that begins with the schema guard and is sent again after a lost response. It may therefore run twice,
    /// and the caller's comment says why that is safe.
    pub(super) fn repeatable_write() -> Self {
        Self::with_schema_guard(Mode::Write, Repeat::Safe)
    }

    /// A transaction that begins with the schema guard.
    pub(super) fn with_schema_guard(mode: Mode, repeat: Repeat) -> Self {
        let mut builder = Self::without_schema_guard(mode, repeat);
        builder.add(schema_guard());
        builder
    }

    /// A transaction that does not check the schema, usually because an earlier one of the same invocation has.
    pub(super) const fn without_schema_guard(mode: Mode, repeat: Repeat) -> Self {
        Self {
            transaction: Transaction::new(mode, repeat, Vec::new()),
            names_next_statement_schema: false,
        }
    }

    /// Sets what the transaction is for; the default is `Other`. A nearly full database in a Durable Object refuses the
    /// kinds that lead to a provider call, so that no mail is sent whose outcome cannot be stored.
    pub(super) const fn set_kind(&mut self, kind: TransactionKind) {
        self.transaction.kind = kind;
    }

    /// On the free plan, has it refused with [`DatabaseError::OverBudget`] unless its `rank` can spare these `rows`.
    pub(super) const fn can_wait(&mut self, rank: Rank, rows: RowCount) {
        self.set_kind(TransactionKind::CanWait(Need {
            rank,
            rows,
            mails: 0,
            due_at: 0,
        }));
    }

    /// Adds a statement whose rows are not needed.
    #[inline(never)]
    pub(super) fn add(&mut self, mut statement: Statement) {
        if core::mem::take(&mut self.names_next_statement_schema) {
            statement.guard = Some(SCHEMA);
        }
        self.transaction.statements.push(statement);
    }

    /// Adds statements whose rows are not needed.
    pub(super) fn add_all(&mut self, statements: impl IntoIterator<Item = Statement>) {
        for statement in statements {
            self.add(statement);
        }
    }

    /// Adds a statement whose rows are read as `T`. Use `()` for rows that are only counted.
    pub(super) fn fetch<T>(&mut self, statement: Statement) -> Handle<T> {
        let position = self.transaction.statements.len();
        self.add(statement);
        Handle {
            position,
            row: PhantomData,
        }
    }

    /// Adds a statement that may refuse the transaction. [`DatabaseError::refused_by`] then returns `name`.
    pub(super) fn guard(&mut self, name: Guard, statement: Statement) {
        self.add(statement.named(name));
    }

    /// Sends the transaction, in one round trip.
    pub(super) async fn run(self, database: &impl Database) -> Result<Results, DatabaseError> {
        match database.run(self.transaction).await {
            Ok(rows) => Ok(Results(rows)),
            Err(error) => Err(Box::pin(classify_schema_error(database, error)).await),
        }
    }

    /// Adds a last statement, and sends the transaction without reading any rows.
    pub(super) async fn execute(mut self, database: &impl Database, statement: Statement) -> Result<(), DatabaseError> {
        self.add(statement);
        self.run(database).await.map(drop)
    }

    /// Adds a last statement, sends the transaction, and returns that statement's rows.
    ///
    /// The caller decodes them. That keeps the Wasm small: this code is compiled once, and not for each type of row.
    pub(super) async fn query(mut self, database: &impl Database, statement: Statement) -> Result<Rows, DatabaseError> {
        let rows = self.fetch(statement);
        self.run(database).await?.take(&rows)
    }

    /// Makes it a dry run.
    pub(super) fn rolled_back(mut self) -> Self {
        self.transaction = self.transaction.as_dry_run();
        self
    }
}

impl Results {
    /// All rows of the statement.
    pub(super) fn all<T: FromRow>(&self, handle: &Handle<T>) -> Result<Vec<T>, DatabaseError> {
        self.rows(handle.position)?.decode()
    }

    /// Like [`all`](Self::all), for a statement that may have been left out. It then has no rows.
    pub(super) fn all_or_empty<T: FromRow>(&self, handle: Option<Handle<T>>) -> Result<Vec<T>, DatabaseError> {
        handle.map_or(Ok(Vec::new()), |handle| self.all(&handle))
    }

    /// Its first row, if it has one.
    pub(super) fn first<T: FromRow>(&self, handle: &Handle<T>) -> Result<Option<T>, DatabaseError> {
        self.rows(handle.position)?.first()
    }

    /// The row of a statement that always returns one.
    pub(super) fn one<T: FromRow>(&self, handle: &Handle<T>) -> Result<T, DatabaseError> {
        self.first(handle)?.ok_or(DatabaseError::Shape)
    }

    /// How many rows it returned.
    pub(super) fn count(&self, handle: &Handle<()>) -> Result<usize, DatabaseError> {
        Ok(self.rows(handle.position)?.rows.len())
    }

    /// How many rows it changed, not counting triggers.
    pub(super) fn affected(&self, handle: &Handle<()>) -> Result<u64, DatabaseError> {
        Ok(self.rows(handle.position)?.affected)
    }

    /// Takes its rows out, with the names of their columns.
    pub(super) fn take(&mut self, handle: &Handle<()>) -> Result<Rows, DatabaseError> {
        self.0
            .get_mut(handle.position)
            .map(core::mem::take)
            .ok_or(DatabaseError::Shape)
    }

    fn rows(&self, position: usize) -> Result<&Rows, DatabaseError> {
        self.0.get(position).ok_or(DatabaseError::Shape)
    }
}

/// Runs one statement as a read, and returns all its rows.
pub(super) async fn read_all<T: FromRow>(
    database: &impl Database,
    statement: Statement,
) -> Result<Vec<T>, DatabaseError> {
    read_rows(database, statement).await?.decode()
}

/// Runs one statement as a read, and returns its first row.
pub(super) async fn read_first<T: FromRow>(
    database: &impl Database,
    statement: Statement,
) -> Result<Option<T>, DatabaseError> {
    read_rows(database, statement).await?.first()
}

/// Runs one statement as a read, and returns its rows undecoded.
pub(super) async fn read_rows(database: &impl Database, statement: Statement) -> Result<Rows, DatabaseError> {
    TransactionBuilder::read().query(database, statement).await
}

/// Like [`read_rows`], for a search or list that gives way if the free plan cannot spare these `rows`.
pub(super) async fn read_if_spare(
    database: &impl Database,
    rows: RowCount,
    statement: Statement,
) -> Result<Rows, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    transaction.can_wait(Rank::Optional, rows);
    transaction.query(database, statement).await
}
