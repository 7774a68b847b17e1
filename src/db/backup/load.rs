//! The transactions that restore a backup, in their order:
//!
//! 1. `begin` closes the database to all other writes, so a restore that crashes can simply be run again.
//! 2. `clear` and `insert` replace the rows of each table.
//! 3. `complete` checks that no row is missing.
//! 4. `open` allows writes again.
//!
//! A mail that was waiting in yesterday's backup may have been sent since. So before an outdated backup is opened,
//! `mark_unknown` marks such mails as possibly sent, and `pause` stops sending.
//!
//! What must outlast the restore is set aside meanwhile; `kept.rs` explains that.
//!
//! `while_running` begins a transaction that aborts unless this backup is still being restored.
//! `while_unchanged` begins one that aborts if another backup, restore or move has intervened.

use core::time::Duration;

use libsql::Value;
use serde::Serialize;
use serde_json::Value as Json;

use super::read::drop_change_triggers;
use super::{CLOSED, Job, State, TABLES, Table, kept, serve_from, while_running, while_unchanged};
use crate::db::lists::{CONTENT_PARAMETERS, lists};
use crate::db::operate::operator_log::{Attribution, log_entry};
use crate::db::operate::pauses::UNTIL_LIFTED;
use crate::db::query::json;
use crate::db::relay::delete::create_deletion_index;
use crate::db::row::{derive_with, row};
use crate::db::transaction::read_all;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard, Statement, TransactionKind};

/// Aborts a transaction that would replace the data of an open database.
pub const IN_USE: Guard = Guard("database_in_use");
/// Aborts the end of a restore if a table's row count does not match the backup's.
pub const INCOMPLETE: Guard = Guard("restore_incomplete");

/// The most rows that one transaction deletes or changes.
const ROWS_MAX: u32 = 2_000;
/// The same limit for tables with long bodies.
const BODIES_MAX: u32 = 200;
/// `serve_from` sets the lowest Worker version that may write. `OPEN` admits every version, and `CLOSED` none.
const OPEN: i64 = 1;

fn table_names() -> Value {
    json(&Vec::from_iter(TABLES.iter().map(|table| table.name)))
}

/// Closes the database and drops its triggers, which would treat restored rows as new ones. Their definitions are saved
/// for `complete`. Here and below, `backup` is the backup's id.
pub async fn begin(database: &impl Database, state: &State, backup: &str, now: Millis) -> Result<(), DatabaseError> {
    #[derive_with(row)]
    struct Trigger {
        name: String,
        sql: String,
    }
    let triggers: Vec<Trigger> = read_all(database, query!("backup/triggers", tables = table_names())).await?;
    let mut transaction = while_unchanged(state, TransactionKind::Other);
    transaction.guard(IN_USE, query!("backup/may_be_replaced", closed = CLOSED));
    transaction.add(serve_from(CLOSED));
    let definitions = json(&Vec::from_iter(triggers.iter().map(|trigger| trigger.sql.as_str())));
    transaction.add(query!("backup/begin_loading", backup, triggers = definitions));
    kept::begin(&mut transaction, now);
    // The temporary triggers of a backup are not among `triggers`, because they must not come back.
    drop_change_triggers(&mut transaction);
    for Trigger { name, .. } in &triggers {
        let sql = format!("DROP TRIGGER IF EXISTS \"{}\"", name.replace('"', "\"\""));
        transaction.add(Statement::new(sql, Vec::new()));
    }
    transaction.run(database).await.map(drop)
}

/// Deletes rows of a table, and returns how many. Repeatable: a second run deletes the next ones.
///
/// With `keeps_mails`, what must outlast the restore is set aside first.
pub async fn clear(
    database: &impl Database,
    backup: &str,
    table: &Table,
    keeps_mails: bool,
) -> Result<u64, DatabaseError> {
    let Table { name, key, .. } = table;
    let rows_max = if table.has_long_bodies() { BODIES_MAX } else { ROWS_MAX };
    let sql = format!("DELETE FROM {name} WHERE ({key}) IN (SELECT {key} FROM {name} ORDER BY {key} LIMIT {rows_max})");
    let mut transaction = while_running(Job::Restore, backup);
    transaction.add_all(kept::keep(table, rows_max).filter(|_| keeps_mails));
    let deleted = transaction.fetch(Statement::new(sql, Vec::new()));
    transaction.run(database).await?.affected(&deleted)
}

/// Inserts rows. `columns` go into the SQL unescaped, so the caller must have validated them. Safe to repeat: an
/// existing row stays, except that a suppression (blocked recipient) may be replaced by the backup's.
///
/// `deletes_old_mails` says that the Worker is set to delete old mails, for which it needs an index. That is created
/// before the rows, because one transaction could not build it on a large table.
///
/// `position` is stored with the rows, and tells a later command where to go on.
pub async fn insert(
    database: &impl Database,
    backup: &str,
    position: Option<&String>,
    table: &Table,
    columns: &[String],
    mut rows: Vec<Vec<Json>>,
    deletes_old_mails: bool,
) -> Result<(), DatabaseError> {
    #[derive(Serialize)]
    struct Item<'a> {
        row: &'a [Json],
    }
    // `lists` packs the rows into JSON lists, one for each statement. A row becomes an item in one of three ways:
    //
    // - In a table without long bodies, the item's `row` has all its values.
    // - Otherwise the column `body` is null in `row`, and its value is the item's `text`.
    // - A very long `body` is not in the JSON at all, but in the statement's parameter `:long_text`.
    let body_index = columns
        .iter()
        .position(|column| column == "body" && table.has_long_bodies());
    let take_body = |row: &mut Vec<Json>| Some(row.get_mut(body_index?)?.take());
    let bodies = Vec::from_iter(rows.iter_mut().map(take_body));
    let body_texts = bodies
        .iter()
        .map(|body| body.as_ref().and_then(Json::as_str).unwrap_or_default());
    let items = rows.iter().map(|row| Item { row }).zip(body_texts);
    // The table `letters` holds the mails' contents. Their special parameter names make a Durable Object compress them.
    let parameter_names: &[&str] = match body_index {
        Some(_) if table.name == "letters" => CONTENT_PARAMETERS,
        Some(_) => &["items", "long_text"],
        None => &["items"],
    };
    let sql = insert_sql(table, columns, body_index, parameter_names.first().unwrap_or(&""));
    let mut transaction = while_running(Job::Restore, backup);
    if deletes_old_mails && let Some(create_index) = create_deletion_index(table.name) {
        transaction.add(create_index);
    }
    // The table `letterbox`, into which apps write mail requests, refuses all inserts while the database is closed,
    // even ours. So the database is opened and closed again within this transaction, where nobody else can see it.
    transaction.add(serve_from(OPEN));
    for list in lists(items) {
        transaction.add(list.bind(Statement::new(sql.clone(), Vec::new()), parameter_names));
    }
    transaction.add(serve_from(CLOSED));
    transaction.add_all(kept::release(table, columns, &rows));
    transaction.add(query!("backup/set_position", position));
    transaction.run(database).await.map(drop)
}

/// Builds the SQL that inserts a row for each item of the JSON list in `items_parameter`.
fn insert_sql(table: &Table, columns: &[String], body_index: Option<usize>, items_parameter: &str) -> String {
    let values = (0..columns.len()).map(|index| {
        if body_index == Some(index) {
            "coalesce(value ->> 'text', :long_text)".to_owned()
        } else {
            format!("value ->> '$.row[{index}]'")
        }
    });
    // SQLite needs `WHERE true` to parse `ON CONFLICT` after a `SELECT`.
    format!(
        "WITH item AS MATERIALIZED (SELECT value FROM json_each(:{items_parameter})) \
         INSERT INTO {} ({}) SELECT {} FROM item WHERE true ON CONFLICT DO {}",
        table.name,
        columns.join(", "),
        Vec::from_iter(values).join(", "),
        on_conflict(table, columns)
    )
}

/// The SQL action for a row of the backup (`excluded`) whose key is already stored.
///
/// A restore keeps the present suppressions, so both sides may have one for a person. If neither is lifted, a permanent
/// one (without `until`) beats a temporary one. Otherwise the later change wins, which may be the backup's.
fn on_conflict(table: &Table, columns: &[String]) -> String {
    if table.name != "suppressions" {
        return "NOTHING".to_owned();
    }
    // `news_at` is the time of the latest provider event.
    let [backup_changed_at, stored_changed_at] = ["excluded", table.name]
        .map(|row| format!("max({row}.created_at, coalesce({row}.lifted_at, 0), coalesce({row}.news_at, 0))"));
    let neither_is_lifted = "coalesce(excluded.lifted_at, suppressions.lifted_at) IS NULL";
    let only_one_is_permanent = "(excluded.until IS NULL) <> (suppressions.until IS NULL)";
    format!(
        "UPDATE SET ({}) = (excluded.{}) WHERE CASE \
           WHEN {neither_is_lifted} AND {only_one_is_permanent} THEN excluded.until IS NULL \
           ELSE {backup_changed_at} > {stored_changed_at} END",
        columns.join(", "),
        columns.join(", excluded.")
    )
}

/// Checks each table's row count against the backup's `counts`, and restores the triggers and the `AUTOINCREMENT`
/// counters (`sequences`).
///
/// Repeatable: with the same `state`, a second run fails harmlessly, because the triggers exist. With a newly read
/// `state`, it does nothing.
pub async fn complete(
    database: &impl Database,
    state: &State,
    backup: &str,
    counts: &Json,
    sequences: &Json,
) -> Result<(), DatabaseError> {
    // `begin` saved the dropped triggers here. If none are left, this step has already run.
    if state.triggers.is_empty() {
        return Ok(());
    }
    let mut transaction = while_running(Job::Restore, backup);
    for table @ Table { name, .. } in TABLES {
        // Any insert into `guards` aborts the transaction. A table that keeps its own rows through a restore may have
        // more than the backup. A missing count becomes one that no table can reach.
        let differs = if table.outlasts_restore() { "<" } else { "<>" };
        let sql = format!("INSERT INTO guards (broken) SELECT 'rows' WHERE (SELECT count(*) FROM {name}) {differs} ?");
        let count = counts.get(name).and_then(Json::as_i64).unwrap_or(i64::MAX);
        transaction.guard(INCOMPLETE, Statement::new(sql, vec![Value::Integer(count)]));
    }
    transaction.add(query!("backup/forget_sequences", tables = table_names()));
    transaction.add(query!(
        "backup/keep_sequences",
        sequences = json(sequences),
        tables = table_names()
    ));
    for definition in &state.triggers {
        transaction.add(Statement::new(definition.clone(), Vec::new()));
    }
    transaction.add(query!("backup/triggers_are_back"));
    transaction.run(database).await.map(drop)
}

/// Marks a batch of mails as `unknown` because they may have been sent since the backup, and returns how many.
///
/// Mails due within `skew` are included, because clocks differ. Safe to repeat: a second run marks the next batch.
pub async fn mark_unknown(
    database: &impl Database,
    backup: &str,
    now: Millis,
    skew: Duration,
) -> Result<u64, DatabaseError> {
    let mut transaction = while_running(Job::Restore, backup);
    // The waiting requests in `letterbox` may have been sent too, so they are set aside for an operator.
    transaction.add(query!("backup/quarantine_letterbox", now));
    let mails = query!(
        "backup/doubt_mails",
        now,
        due_until = now.plus(skew),
        rows_max = ROWS_MAX
    );
    let mails = transaction.fetch(mails);
    transaction.run(database).await?.affected(&mails)
}

/// Pauses these families, and any others that still have waiting mails. Safe to repeat: a second run renews the pauses.
pub async fn pause(
    database: &impl Database,
    backup: &str,
    families: &[&str],
    now: Millis,
) -> Result<(), DatabaseError> {
    let mut transaction = while_running(Job::Restore, backup);
    // The cause of an automatic pause in the backup is probably over.
    transaction.add(query!("backup/delete_automatic_pause"));
    // Operators' pauses may be overwritten next. Their saved copies apply again once the restore's are lifted.
    transaction.add(query!("backup/save_operator_pauses", now));
    transaction.add(query!("backup/return_pauses", now));
    transaction.add(query!(
        "backup/pause",
        families = json(&families),
        now,
        until = now.plus(UNTIL_LIFTED)
    ));
    transaction.run(database).await.map(drop)
}

/// The statements that run first when an operator resumes sending with `lift-pause '*'`. That command lifts only the
/// pause of all mail, so they merge the families' pauses from `pause` into one, and bring back the saved ones.
///
/// If everything was paused after the restore, `lift-pause '*'` first ends only that pause.
pub(in crate::db) fn merge_restore_pauses(now: Millis) -> Vec<Statement> {
    vec![
        query!("backup/merge_restore_pauses"),
        query!("backup/reinstate_saved_pauses", now),
        query!("backup/delete_restore_pauses"),
        query!("monitoring/drop_pause_copies"),
    ]
}

/// Opens the database, and writes `backup` and `result` to the operator log.
///
/// `open_since_ids` replaces the stored list of that name, which `src/api/backup/phase.rs` explains.
pub async fn open(
    database: &impl Database,
    state: &State,
    open_since_ids: &[String],
    backup: &str,
    result: &str,
    by: &Attribution<'_>,
) -> Result<(), DatabaseError> {
    let mut transaction = while_unchanged(state, TransactionKind::Backup);
    transaction.add(serve_from(OPEN));
    transaction.add(query!("backup/opened", open_since_ids = json(&open_since_ids)));
    kept::end(&mut transaction);
    transaction.add(log_entry(by, "restored", backup, result));
    transaction.run(database).await.map(drop)
}
