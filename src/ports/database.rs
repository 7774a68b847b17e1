//! The interface through which the core uses its database, be it Turso or a Durable Object. A transaction is a fixed
//! list of statements, sent in one round trip.

use std::borrow::Cow;

use az::SaturatingAs;
use libsql::Value;

use crate::mail::codes::RefusalCode;
use crate::mail::plan_limit::PlanLimit;
use crate::mail::row_budget::{DayRows, Need, OVER_BUDGET};
use crate::mail::time::Millis;

/// One SQL statement with its arguments.
#[derive(Clone, Debug)]
pub struct Statement {
    /// The SQL. It is constant, so that a server may cache its plan; only backups make theirs, from the names of tables.
    pub sql: Cow<'static, str>,
    /// The names of the arguments (`:ids` is `ids`); none where they are positional (`?1`, `?2`, ...).
    pub names: &'static [&'static str],
    /// The arguments, in the order of their names.
    pub args: Vec<Value>,
    /// The name under which its failure is reported, if the caller has to tell that failure from others.
    pub guard: Option<Guard>,
}

/// A label for a statement that violates a constraint on purpose when a precondition fails. That rolls the transaction
/// back, and the label in the error identifies the precondition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Guard(pub &'static str);

/// A type that can be bound to a statement's parameter.
pub trait Argument {
    /// The value that is sent.
    fn to_value(self) -> Value;
}

impl Argument for Value {
    fn to_value(self) -> Value {
        self
    }
}

impl<A: Argument + Clone> Argument for &A {
    fn to_value(self) -> Value {
        self.clone().to_value()
    }
}

impl Argument for &str {
    fn to_value(self) -> Value {
        Value::Text(self.to_owned())
    }
}

impl Argument for String {
    fn to_value(self) -> Value {
        Value::Text(self)
    }
}

impl Argument for i64 {
    fn to_value(self) -> Value {
        Value::Integer(self)
    }
}

impl Argument for u32 {
    fn to_value(self) -> Value {
        Value::Integer(i64::from(self))
    }
}

impl Argument for bool {
    fn to_value(self) -> Value {
        Value::Integer(i64::from(self))
    }
}

impl Argument for usize {
    fn to_value(self) -> Value {
        Value::Integer(self.saturating_as::<i64>())
    }
}

impl Argument for Millis {
    fn to_value(self) -> Value {
        Value::Integer(self.get())
    }
}

impl<A: Argument> Argument for Option<A> {
    fn to_value(self) -> Value {
        self.map_or(Value::Null, A::to_value)
    }
}

/// Whether a transaction whose response was lost may be sent again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repeat {
    /// Running it twice has the same effect as running it once. The caller's comment explains why.
    Safe,
    /// Like `Safe`, and retried even if the database is overloaded. It stores providers' responses, which would
    /// otherwise be lost.
    EvenIfOverloaded,
    /// A lost response is reported as [`DatabaseError::Ambiguous`].
    Never,
}

/// The lock a transaction asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// `BEGIN IMMEDIATE`: the write lock first, so that a busy database is noticed before anything ran.
    Write,
    /// `BEGIN DEFERRED`: reads only. Always safe to repeat.
    Read,
    /// As [`Mode::Write`], but rolled back at the end. Always safe to repeat.
    DryRun,
}

/// The part that a transaction plays in sending mail. A nearly full Durable Object refuses the steps that lead to a
/// provider call, so that no mail is sent whose outcome cannot be stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransactionKind {
    /// Queues mails, or leases them to a queue consumer. If it is refused, the mails keep waiting.
    PreparesSending,
    /// Opens attempts for this many mails, which permits their provider calls.
    OpensAttempts(usize),
    /// Changes a schema from which a backup is possible. It must leave enough space for a backup.
    Migration,
    /// Prepares or takes a backup, or retires or reopens the database. It also runs in a Durable Object that is too full
    /// to be migrated, and may use the last free page.
    Backup,
    /// Gives way when the free plan's rows for the day are short. Its space is that of `Other`.
    CanWait(Need),
    /// Any other transaction, such as storing an outcome. It may use the last free page.
    Other,
}

impl TransactionKind {
    /// How many bytes must still be free after the transaction. With fewer, the Durable Object rolls it back.
    pub const fn free_bytes_min(self) -> usize {
        /// Enough for a running backup's change tracking, and for other consumers to store their results.
        const SPARE_BYTES: usize = 400_000;
        /// What one mail's outcome may add, mostly the provider's reply.
        const OUTCOME_BYTES: usize = 2_500;
        /// Enough for a backup's triggers alone.
        const BACKUP_BYTES: usize = 100_000;
        match self {
            Self::PreparesSending => SPARE_BYTES,
            Self::OpensAttempts(mails) => SPARE_BYTES + mails * OUTCOME_BYTES,
            // If an upgrade's migrations do not fit, `/health` says `schema_mismatch`.
            Self::Migration => BACKUP_BYTES,
            Self::Backup | Self::CanWait(_) | Self::Other => 0,
        }
    }
}

/// Statements that take effect together or not at all.
#[derive(Clone, Debug)]
pub struct Transaction {
    /// Which lock it takes.
    pub mode: Mode,
    /// Whether it is retried after a lost response.
    pub repeat: Repeat,
    /// Decides how much free space it must leave.
    pub kind: TransactionKind,
    /// In the order in which they run. Each runs only if all before it succeeded.
    pub statements: Vec<Statement>,
}

/// The rows that one statement returned.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Rows {
    /// Column names, in order.
    pub columns: Vec<String>,
    /// The rows, in order; each as long as `columns`.
    pub rows: Vec<Vec<Value>>,
    /// Rows changed by INSERT, UPDATE or DELETE, not counting triggers. No decision about a mail depends on it: those
    /// use `RETURNING` and reads.
    pub affected: u64,
}

/// Why a transaction did not take effect, or may not have.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.code())]
pub enum DatabaseError {
    /// Nothing ran: the write lock could not be had, or the server refused the connection for now.
    Busy,
    /// Nothing was committed: the server refuses us (token, address, protocol), or accepts no writes at all.
    /// The operator has to fix it.
    Refused {
        /// The HTTP status; 0 if the request could not be made, and 200 if the refusal was in the response's body.
        status: u16,
    },
    /// The host has stopped the database at a limit of its plan.
    PlanUsedUp {
        /// Which limit.
        limit: PlanLimit,
        /// Whether the transaction may have been committed before the limit struck.
        is_ambiguous: bool,
    },
    /// Nothing was committed: the database is full, or keeps its remaining space for the mails that it has accepted.
    Full,
    /// Nothing ran: the rest of the free plan's rows for the day is kept for more important work.
    OverBudget,
    /// Program and schema do not fit, and nothing was written. The operator has to run the migrations, or deploy.
    SchemaMismatch,
    /// An operator has blocked writes while the data is being moved or restored. Nothing was written.
    Closed,
    /// A constraint refused a statement; everything was rolled back.
    Constraint {
        /// The statement's name, if it has one.
        guard: Option<Guard>,
    },
    /// A statement failed for another reason; everything was rolled back.
    Failed {
        /// The statement's name, if it has one.
        guard: Option<Guard>,
    },
    /// The response was lost or unreadable: the transaction may have been committed.
    Ambiguous,
    /// The response was read, but a row did not have the shape that its statement promises. The fault is on our side.
    Shape,
}

impl DatabaseError {
    /// The guard that refused the transaction, if one did.
    pub const fn refused_by(&self) -> Option<Guard> {
        if let Self::Constraint { guard } = self {
            *guard
        } else {
            None
        }
    }

    /// Whether the database rejected one of the statements. Repeating the transaction would fail again, but it might
    /// succeed without the data that caused this.
    pub const fn is_statement_failure(&self) -> bool {
        matches!(self, Self::Constraint { .. } | Self::Failed { .. })
    }

    /// Whether it is unknown if the transaction was committed.
    pub const fn is_ambiguous(&self) -> bool {
        matches!(self, Self::Ambiguous | Self::PlanUsedUp { is_ambiguous: true, .. })
    }

    /// The error to report instead if an earlier attempt may have been committed.
    pub(crate) const fn after_lost_response(&self) -> Self {
        match self.plan_limit() {
            Some(limit) => Self::PlanUsedUp {
                limit,
                is_ambiguous: true,
            },
            None => Self::Ambiguous,
        }
    }

    /// The limit of the plan that has caused this error, if one has.
    pub const fn plan_limit(&self) -> Option<PlanLimit> {
        if let Self::PlanUsedUp { limit, .. } = self {
            Some(*limit)
        } else {
            None
        }
    }

    /// The error code for an HTTP response.
    pub const fn refusal(&self) -> RefusalCode {
        match self {
            Self::Busy => RefusalCode::DatabaseBusy,
            // The code says that nothing was written, and has a sweep offer its urgent rows by themselves.
            Self::Refused { .. }
            | Self::OverBudget
            | Self::PlanUsedUp {
                is_ambiguous: false, ..
            } => RefusalCode::DatabaseRefused,
            Self::PlanUsedUp { is_ambiguous: true, .. } => RefusalCode::DatabasePlanUsedUp,
            Self::Full => RefusalCode::DatabaseFull,
            // The schema guard refuses both, and an app does the same about either.
            Self::SchemaMismatch | Self::Closed => RefusalCode::SchemaMismatch,
            Self::Constraint { .. } => RefusalCode::DatabaseConstraint,
            Self::Failed { .. } => RefusalCode::DatabaseStatementFailed,
            Self::Ambiguous => RefusalCode::DatabaseAmbiguous,
            Self::Shape => RefusalCode::DatabaseRowShape,
        }
    }

    /// The code for the log.
    pub const fn code(&self) -> &'static str {
        if matches!(self, Self::Closed) {
            "database_closed"
        } else if matches!(self, Self::OverBudget) {
            OVER_BUDGET
        } else if self.plan_limit().is_some() {
            RefusalCode::DatabasePlanUsedUp.as_str()
        } else {
            self.refusal().as_str()
        }
    }
}

/// Runs transactions.
pub trait Database {
    /// Runs one transaction in one round trip (more only where nothing had run yet, or where it is safe to repeat).
    ///
    /// On success there is one [`Rows`] per statement.
    ///
    /// # Errors
    /// See [`DatabaseError`]; its `is_ambiguous` says whether the effect is unknown.
    async fn run(&self, transaction: Transaction) -> Result<Vec<Rows>, DatabaseError>;
}

/// What only a database in a Durable Object can tell.
pub trait DatabaseObject {
    /// How full it is, as of its last response.
    fn space(&self) -> SpaceReport;
}

/// How full a Durable Object is. `crates/worker/src/object/capacity.ts` has the rules.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SpaceReport {
    /// Its size, without free pages.
    pub bytes: u64,
    /// `DATABASE_LIMIT_MB`, or the platform's limit if that has turned out to be lower.
    pub limit_bytes: u64,
    /// Whether it refuses new mails, at least bulk mails.
    pub is_full: bool,
    /// Whether space is so short that the content of finished mails is erased before its retention ends.
    pub is_short: bool,
    /// Whole days until it is full; `None` if it does not grow.
    pub days_left: Option<u32>,
    /// Today's budget of rows; `None` on a paid plan.
    pub day_rows: Option<DayRows>,
}

impl Statement {
    /// A statement with its positional arguments.
    pub fn new(sql: impl Into<Cow<'static, str>>, args: Vec<Value>) -> Self {
        Self {
            sql: sql.into(),
            names: &[],
            args,
            guard: None,
        }
    }

    /// The same statement, with a name under which its failure is reported.
    #[must_use]
    pub fn named(self, guard: Guard) -> Self {
        Self {
            guard: Some(guard),
            ..self
        }
    }

    /// Whether the statement would begin or end a transaction, and so break the atomicity of the one that it is in.
    /// Such a statement is never sent.
    pub(crate) fn ends_a_transaction(&self) -> bool {
        const WORDS: [&str; 6] = ["begin", "commit", "end", "release", "rollback", "savepoint"];
        let mut words = after_comments(&self.sql).split(|character: char| !character.is_ascii_alphabetic());
        let first = words.next().unwrap_or_default();
        WORDS.iter().any(|word| word.eq_ignore_ascii_case(first))
    }
}

impl Transaction {
    pub(crate) const fn new(mode: Mode, repeat: Repeat, statements: Vec<Statement>) -> Self {
        Self {
            mode,
            repeat,
            kind: TransactionKind::Other,
            statements,
        }
    }

    /// A write whose lost response is reported, never repeated.
    pub fn write(statements: Vec<Statement>) -> Self {
        Self::new(Mode::Write, Repeat::Never, statements)
    }

    /// A write that may be repeated; the caller says why in a comment.
    pub fn repeatable_write(statements: Vec<Statement>) -> Self {
        Self::new(Mode::Write, Repeat::Safe, statements)
    }

    /// The same statements with the same guards, rolled back at the end.
    pub fn as_dry_run(self) -> Self {
        let mode = match self.mode {
            Mode::Write | Mode::DryRun => Mode::DryRun,
            Mode::Read => Mode::Read,
        };
        Self { mode, ..self }
    }

    /// A read.
    pub fn read(statements: Vec<Statement>) -> Self {
        Self::new(Mode::Read, Repeat::Safe, statements)
    }
}

/// A statement's text from its first word on.
fn after_comments(sql: &str) -> &str {
    let mut text = sql;
    loop {
        text = text.trim_start_matches(|character: char| character.is_whitespace() || character == ';');
        let (comment, terminator) = match text.split_at_checked(2) {
            Some(("--", comment)) => (comment, "\n"),
            Some(("/*", comment)) => (comment, "*/"),
            _ => return text,
        };
        text = comment.split_once(terminator).map_or("", |(_, rest)| rest);
    }
}
