//! Catches misspelt JSON members in SQL. SQLite reports no error for `value ->> 'mesage_id'`, and just returns NULL.
//!
//! The `Tour` has exercised the Worker's routes, and collected the JSON that was passed to each statement or stored in
//! each column. Every member that SQL reads must occur in at least one of those samples.

use std::collections::{BTreeMap, BTreeSet};

use sealpost_testkit::{internals::statements, text};

use super::Tour;
use crate::json_reads::{has_path, json_paths_read};

/// The one read that is exempt: a GLOB pattern that recognises compressed mail content by its start, `{"bytes":`. Only
/// the Durable Object writes that member, so the tour has no sample of it.
const UNCHECKED_READ: &str = r#"'?"bytes":*'"#;

/// Asserts that the tour has seen each member that a statement reads in that statement's parameter, or in that column.
pub async fn assert_every_member_read_exists(tour: &Tour) {
    let mut unmatched = BTreeSet::new();
    let mut count = 0;
    for (sql, name) in &names_by_sql(tour).await {
        let paths = json_paths_read(&sql.replace(UNCHECKED_READ, "''"));
        for path in paths.unwrap_or_else(|read| panic!("{name}: json_reads cannot trace `{read}`")) {
            // A path names the column or parameter that holds the JSON, and then the members that lead into it.
            let steps = Vec::from_iter(path.split('/'));
            let (source, members) = (steps[0], &steps[1..]);
            let samples = tour
                .stored_json
                .get(source)
                .or_else(|| tour.arguments_by_statement.get(sql)?.get(source));
            let mut values = samples.into_iter().flatten().filter_map(|text| text.parse().ok());
            if !values.any(|json| has_path(&json, members)) {
                unmatched.insert(format!("{name} {path}"));
            }
            count += 1;
        }
    }
    println!("{count} reads of JSON");
    assert!(
        unmatched.is_empty(),
        "SQL reads members that were never sent or stored. Correct the name, or have the tour send an optional one: \
         {unmatched:#?}"
    );
}

/// Maps all SQL whose JSON reads are checked, including the schema's, to a name for failure messages.
async fn names_by_sql(tour: &Tour) -> BTreeMap<String, String> {
    // A statement that Rust builds has no file, so its text serves as its name.
    let mut names = BTreeMap::from_iter(tour.arguments_by_statement.keys().map(|sql| (sql.clone(), sql.clone())));
    for (file, sql) in statements() {
        names.insert(sql.trim_end().into(), file.rsplit("queries/").next().unwrap().into());
    }
    let schema = "SELECT sql, name FROM sqlite_schema WHERE sql IS NOT NULL";
    for row in tour.world.sql(schema, vec![]).await {
        names.insert(text(&row[0]), text(&row[1]));
    }
    // The deploy command has one statement with a JSON read too, in a template literal.
    let mut deploy_source_parts = include_str!("../../../npm/deploy/database.ts").split('`');
    names.insert(
        deploy_source_parts.find(|sql| sql.contains("->>")).unwrap().into(),
        "deploy".into(),
    );
    names
}
