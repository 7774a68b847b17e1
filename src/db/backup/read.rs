//! Reads a consistent backup while the database is in use. The `backup` command on an operator's machine drives it:
//!
//! 1. `begin` installs triggers, which list every row that changes from then on in `outbox_changes`.
//! 2. `page` copies each table, a page at a time.
//! 3. `changes` reads the listed rows again. Once it has returned the last, the copy equals the database at that
//!    moment.
//! 4. `end` removes the triggers.
//!
//! With `backup --close`, as before a move to another database, `close` also stops this one from taking new work.
//!
//! If the command crashes, the triggers stay until the next backup, or until the relay finds the backup abandoned.
//!
//! `while_running` begins a transaction that aborts unless this backup is still being taken.
//! `while_unchanged` begins one that aborts if another backup, restore or move has intervened.

use core::time::Duration;

use libsql::Value;

use super::{
    Job, REPLACED, State, TABLES, Table, allow_reopening, close_database, read_as_stored, while_running,
    while_unchanged,
};
use crate::db::operate::operator_log::{Attribution, log_entry};
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Rows, Statement, TransactionKind};

/// A page ends with the row that takes its long texts beyond this many bytes (1 MiB).
const PAGE_BYTES_MAX: usize = 1024 * 1024;
/// How long a backup may go unread before the relay ends it.
const ABANDONED_AFTER: Duration = Duration::from_secs(3_600);

/// The operations that get a trigger, each with the row versions whose keys it records.
const EVENTS: [(&str, &[&str]); 3] = [
    ("INSERT", &["NEW."]),
    ("UPDATE", &["NEW.", "OLD."]),
    ("DELETE", &["OLD."]),
];

/// Begins a backup, which supersedes any that is running, and writes a line to the operator log.
///
/// `leave_mails_id` is stored so that the Worker may reopen the database after `close`; `src/api/backup/phase.rs`
/// explains that id.
pub async fn begin(
    database: &impl Database,
    state: &State,
    backup: &str,
    leave_mails_id: Option<&String>,
    by: &Attribution<'_>,
) -> Result<(), DatabaseError> {
    let mut transaction = while_unchanged(state, TransactionKind::Backup);
    allow_reopening(&mut transaction, state, leave_mails_id);
    drop_change_triggers(&mut transaction);
    transaction.add(query!("backup/set_running_backup", backup, now = by.now));
    transaction.add(log_entry(by, "backed_up", backup, "begun"));
    for table in Table::of_schema(state.version) {
        for (event, row_prefixes) in EVENTS {
            transaction.add(change_trigger(table, event, row_prefixes));
        }
    }
    transaction.run(database).await.map(drop)
}

/// Builds the trigger that records the key and size of each changed row in `outbox_changes`.
fn change_trigger(table: &Table, event: &str, row_prefixes: &[&str]) -> Statement {
    let name = table.name;
    // `size_sql` measures a row `t`. In a trigger, that row is called `NEW` or `OLD`.
    let size_sql = table
        .size_sql
        .unwrap_or("0")
        .replace("t.", row_prefixes.first().unwrap_or(&""));
    let select_key = |prefix: &&str| format!("SELECT json_array({}) AS key", table.prefixed_key(prefix));
    let keys = Vec::from_iter(row_prefixes.iter().map(select_key)).join(" UNION ");
    let sql = format!(
        "CREATE TRIGGER outbox_backup_{name}_{event} AFTER {event} ON {name} BEGIN \
         INSERT INTO outbox_changes (name, key, bytes) SELECT '{name}', key, coalesce({size_sql}, 0) FROM ({keys}); END"
    );
    Statement::new(sql, Vec::new())
}

/// Adds the statements that drop a backup's triggers and the changes that they have recorded.
pub(super) fn drop_change_triggers(transaction: &mut TransactionBuilder) {
    for table in TABLES {
        for (event, _) in EVENTS {
            let sql = format!("DROP TRIGGER IF EXISTS outbox_backup_{}_{event}", table.name);
            transaction.add(Statement::new(sql, Vec::new()));
        }
    }
    transaction.add(query!("backup/forget_changes"));
}

/// The parameters of one read.
pub struct Reading<'a> {
    /// The backup's id.
    pub backup: &'a str,
    /// The most rows to return.
    pub rows_max: usize,
    /// The current time, which is stored to show that the backup is not abandoned.
    pub now: Millis,
}

/// Reads the rows that follow the key `after`, or the first rows if it is empty. Repeatable: it writes only the time.
pub async fn page(
    database: &impl Database,
    reading: Reading<'_>,
    table: &Table,
    after: Vec<Value>,
) -> Result<Rows, DatabaseError> {
    #[derive_with(row)]
    struct Sizes {
        bytes: Vec<usize>,
    }
    let mut count = reading.rows_max;
    // A running total in SQL would read each row five times, so long texts are measured in a transaction of their own.
    if let Some(size_sql) = table.size_sql {
        let sizes = select_page(table, &format!("coalesce({size_sql}, 0) AS bytes"), &after, count);
        let list = Statement::new(
            format!("SELECT json_group_array(bytes) AS bytes FROM ({sizes})"),
            after.clone(),
        );
        let sizes: Option<Sizes> = read_as_stored(database, list).await?;
        count = rows_in_page(&sizes.ok_or(DatabaseError::Shape)?.bytes);
    }
    let mut transaction = while_running(Job::Backup, reading.backup);
    transaction.add(query!("backup/touch", now = reading.now));
    let rows = transaction.fetch(Statement::new(select_page(table, table.columns, &after, count), after));
    transaction.run(database).await?.take(&rows)
}

/// How many of the rows with these sizes begin within a page. At least one, since an empty page ends the table.
fn rows_in_page(sizes: &[usize]) -> usize {
    let mut bytes = 0_usize;
    let last = sizes.iter().position(|size| {
        bytes = bytes.saturating_add(*size);
        bytes >= PAGE_BYTES_MAX
    });
    last.map_or(sizes.len().max(1), |last| last + 1)
}

fn select_page(table: &Table, columns: &str, after: &[Value], count: usize) -> String {
    let Table { name, key, .. } = table;
    let condition = if after.is_empty() {
        "true".to_owned()
    } else {
        format!("({key}) > ({})", table.join_key_columns(&|_, _| "?".to_owned()))
    };
    format!("SELECT {columns} FROM {name} t WHERE {condition} ORDER BY {key} LIMIT {count}")
}

/// When the last backup was written to its file (Unix ms).
pub async fn last_saved_at(database: &impl Database) -> Result<Option<i64>, DatabaseError> {
    read_as_stored(database, query!("backup/last_saved")).await
}

/// Whether any backup has been written to its file.
pub async fn was_saved(database: &impl Database) -> Result<bool, DatabaseError> {
    Ok(read_as_stored(database, query!("backup/was_saved")).await? == Some(1_i64))
}

/// The command's progress through the list of changed rows.
#[derive_with(row)]
pub struct Progress {
    /// The `after` of the next read.
    pub next: i64,
    /// The number of changes left to read. At 0, the copy equals the database.
    pub remaining: i64,
    /// The number of mails that a Worker is still sending. It may record their outcomes even in a closed database.
    pub claimed: i64,
    /// Whether this backup has closed the database.
    pub has_closed: bool,
    /// Each table's `AUTOINCREMENT` counter, as a JSON object.
    pub sequences: String,
}

/// Rows that have changed.
pub struct Changes {
    /// The schema's version, by which the command notices a migration during the backup.
    pub version: i64,
    /// The position in the list of changes after this read.
    pub progress: Progress,
    /// The table and key of each changed row.
    pub keys: Rows,
    /// The changed rows that still exist, with the name of each table.
    pub rows: Vec<(&'static str, Rows)>,
}

/// Reads the current values of the rows that follow position `after` in the list of changes. Safe to repeat: it writes
/// only the time and its position.
///
/// Workers' clocks may differ by `skew`, so a mail counts as being sent for that long after its lock has expired.
pub async fn changes(
    database: &impl Database,
    reading: Reading<'_>,
    after: i64,
    skew: Duration,
) -> Result<Changes, DatabaseError> {
    let version = super::state_as_stored(database).await?.version;
    let mut transaction = while_running(Job::Backup, reading.backup);
    transaction.add(query!(
        "backup/next_changes",
        now = reading.now,
        after,
        rows_max = reading.rows_max,
        bytes_max = PAGE_BYTES_MAX
    ));
    let progress = transaction.fetch(query!("backup/progress", expired_until = reading.now.minus(skew)));
    let keys = transaction.fetch(query!("backup/changed_keys", after));
    let mut handles = Vec::new();
    for table in Table::of_schema(version) {
        handles.push((table.name, transaction.fetch(select_changed_rows(table, after))));
    }
    let mut results = transaction.run(database).await?;
    Ok(Changes {
        version,
        progress: results.one(&progress)?,
        keys: results.take(&keys)?,
        rows: handles
            .iter()
            .map(|(name, rows)| results.take(rows).map(|rows| (*name, rows)))
            .collect::<Result<_, _>>()?,
    })
}

/// Selects a table's changed rows for one read. They follow position `after` in the list of changes, up to the position
/// that the query `next_changes` has just stored in the column `read_until`.
fn select_changed_rows(table: &Table, after: i64) -> Statement {
    let Table { name, columns, .. } = table;
    let sql = format!(
        "SELECT {columns} FROM (SELECT DISTINCT key FROM outbox_changes WHERE name = '{name}' \
         AND seq > ? AND seq <= (SELECT read_until FROM outbox_backup)) AS changed CROSS JOIN {name} t ON ({}) = ({})",
        table.prefixed_key("t."),
        table.join_key_columns(&|at, _| format!("changed.key ->> {at}"))
    );
    Statement::new(sql, vec![Value::Integer(after)])
}

/// Closes the database to new work, so that the backup will have everything that happened in it.
pub async fn close(
    database: &impl Database,
    state: &State,
    backup: &str,
    by: &Attribution<'_>,
) -> Result<(), DatabaseError> {
    let mut transaction = while_unchanged(state, TransactionKind::Backup);
    // Abort with the error `REPLACED` unless this backup is still the running one.
    transaction.guard(REPLACED, query!("backup/is_running", backup, is_restore = false));
    close_database(&mut transaction, backup, by);
    transaction.run(database).await.map(drop)
}

/// Ends a backup, and logs who has saved it, if anybody has. Repeatable: a second run finds it ended.
pub async fn end(
    database: &impl Database,
    backup: &str,
    saved_by: Option<&Attribution<'_>>,
) -> Result<(), DatabaseError> {
    let mut transaction = while_running(Job::Backup, backup);
    if let Some(by) = saved_by {
        transaction.add(log_entry(by, "backed_up", backup, "saved"));
    }
    drop_change_triggers(&mut transaction);
    transaction.add(query!(
        "backup/set_running_backup",
        backup = Value::Null,
        now = Value::Null
    ));
    match transaction.run(database).await {
        Err(error) if error.refused_by() != Some(REPLACED) => Err(error),
        // `REPLACED` only means that this backup had already ended.
        _ => Ok(()),
    }
}

/// The statement that finds a running backup whose last read was at least `ABANDONED_AFTER` ago.
pub(in crate::db) fn abandoned(now: Millis) -> Statement {
    query!("backup/abandoned", read_until = now.minus(ABANDONED_AFTER))
}
