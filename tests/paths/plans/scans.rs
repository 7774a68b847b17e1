//! Checks SQLite's query plan of each collected statement for scans of tables that grow.

use libsql::Value;
use sealpost_testkit::{TestWorld, text};

use super::Tour;

/// The tables that may be scanned, because they stay small.
///
/// `parking` (the quarantine) is only counted, up to a limit. `tallies` (the counters) has a few rows for each family,
/// and `outbox_refusals` for each app.
const SMALL_TABLES: &[&str] = &[
    "alarms",
    "outbox_feed",
    "outbox_refusals",
    "outbox_quotas",
    "outbox_stalls",
    "outbox_streaks",
    "parking",
    "pauses",
    "pauses_behind",
    "reconciliations",
    "relay_health",
    "sqlite_sequence",
    "tallies",
];

pub async fn assert_no_growing_table_is_scanned(tour: &Tour) {
    for (sql, parameter_count) in &tour.seen_statements {
        let scans = growing_table_scans(&tour.world, sql, *parameter_count).await;
        assert!(scans.is_empty(), "{scans:?}\nin {sql}");
    }
}

/// Tests the check itself, also with scans behind an alias.
pub async fn assert_scans_are_detected(tour: &Tour) {
    for sql in [
        "SELECT count(*) FROM outbox WHERE status = ?1",
        "SELECT o.id FROM outbox o WHERE o.family = ?1",
        "SELECT p.id FROM outbox p WHERE p.family = ?1",
        "SELECT pauses.id FROM outbox AS pauses WHERE pauses.family = ?1",
    ] {
        assert_eq!(growing_table_scans(&tour.world, sql, 1).await.len(), 1, "{sql}");
    }
}

/// The lines of the plan that scan a table that grows.
async fn growing_table_scans(world: &TestWorld, sql: &str, parameter_count: usize) -> Vec<String> {
    let explain: &'static str = format!("EXPLAIN QUERY PLAN {sql}").leak();
    let plan = world.sql(explain, vec![Value::Null; parameter_count]).await;
    assert!(!plan.is_empty() || sql.contains("VALUES"), "a plan for {sql}");
    let details: Vec<String> = plan.iter().map(|row| text(row.last().unwrap())).collect();
    let tables = "SELECT name FROM sqlite_schema WHERE type IN ('table', 'view')";
    let tables: Vec<String> = world
        .sql(tables, vec![])
        .await
        .iter()
        .map(|row| text(&row[0]))
        .collect();
    details
        .into_iter()
        .filter(|detail| detail.starts_with("SCAN") && !detail.contains("VIRTUAL TABLE"))
        .filter(|detail| !is_harmless_scan(sql, detail))
        .filter(|detail| {
            let name = detail.split_whitespace().nth(1).unwrap_or_default();
            tables_named(name, sql, &tables)
                .iter()
                .any(|table| !SMALL_TABLES.contains(table))
        })
        .collect()
}

/// Returns the tables and views that `name` in a query plan may refer to, directly or as an alias anywhere in `sql`.
///
/// The result is empty for a subquery or `WITH` table, whose sources have their own lines in the plan.
fn tables_named<'a>(name: &str, sql: &str, tables: &'a [String]) -> Vec<&'a str> {
    let words = sql.split(|character: char| !character.is_alphanumeric() && character != '_');
    let words: Vec<&str> = words.filter(|word| !word.is_empty() && *word != "AS").collect();
    let is_meant = |table: &&str| *table == name || words.windows(2).any(|pair| pair == [*table, name]);
    tables.iter().map(String::as_str).filter(is_meant).collect()
}

/// Whether this line of the plan for `sql` is one of the known scans that read few rows or run rarely.
fn is_harmless_scan(sql: &str, line: &str) -> bool {
    // SQLite runs these only while a foreign key is violated. `rows_read.rs` confirms that they read nothing.
    let checks_foreign_keys =
        sql.starts_with("INSERT INTO outbox") && matches!(line, "SCAN intent_keys" | "SCAN letter_secrets");
    let reads_only_new_log_entries = line.ends_with(" operator_log_unlinked");
    let counts_mails_once_a_day =
        sql.starts_with("SELECT :day AS day, :now AS at") && line.starts_with("SCAN outbox USING COVERING INDEX");
    let counts_suppressions_up_to_a_limit = sql.starts_with("SELECT open.*, dead.*") && line == "SCAN s";
    checks_foreign_keys || reads_only_new_log_entries || counts_mails_once_a_day || counts_suppressions_up_to_a_limit
}
