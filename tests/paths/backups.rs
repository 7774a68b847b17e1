//! What a backup needs of the schema and of the relay. `tests/object/backup.test.mjs` takes and restores whole ones.

use std::time::Duration;

use sealpost::db::backup::TABLES;
use sealpost_testkit::{
    TestWorld,
    inside::{Database as _, Statement, Transaction},
    order, text,
};
use serde_json::{Value, json};

async fn step(world: &TestWorld, name: &str, backup: &str) -> Value {
    let answer = order(
        world,
        &format!("/v1/backup/{name}"),
        &json!({ "backup": backup, "limit": 100 }),
    )
    .await;
    answer.body
}

#[tokio::test]
async fn a_backup_has_every_table_with_its_key_after_those_that_it_refers_to() {
    let world = TestWorld::new().await;
    let all = "SELECT s.name, (SELECT group_concat(name) FROM (SELECT name FROM pragma_table_info(s.name) WHERE pk ORDER BY pk)),
        (SELECT coalesce(group_concat(\"table\"), '') FROM pragma_foreign_key_list(s.name)),
        (SELECT count(*) || '' FROM pragma_table_info(s.name) WHERE type NOT IN ('TEXT', 'INTEGER'))
      FROM sqlite_schema s WHERE type = 'table'
        AND name NOT IN ('guards', 'outbox_backup', 'outbox_changes', 'schema_migrations', 'sqlite_sequence')";
    let rows = world.sql(all, vec![]).await;
    assert_eq!(rows.len(), TABLES.len(), "add the table to src/db/backup/tables.rs");
    let place = |name: &str| TABLES.iter().position(|table| table.name == name).unwrap();
    for row in rows {
        let [name, key, parents, other_types] = [0, 1, 2, 3].map(|at| text(&row[at]));
        assert_eq!(
            (TABLES[place(&name)].key, other_types.as_str()),
            (key.as_str(), "0"),
            "{name}"
        );
        assert!(
            parents.split_terminator(',').all(|parent| place(parent) < place(&name)),
            "{name}"
        );
    }
}

#[tokio::test]
async fn a_backup_ends_when_another_begins_or_nobody_reads_it() {
    let world = TestWorld::new().await;
    for backup in ["bkp_first", "bkp_second"] {
        step(&world, "begin", backup).await;
    }
    assert_eq!(step(&world, "changes", "bkp_first").await["code"], "backup_replaced");
    for (minutes, is_running) in [(59, true), (59, true), (61, false)] {
        world.clock.advance(Duration::from_secs(minutes * 60));
        world.tick().await;
        assert_eq!(
            step(&world, "changes", "bkp_second").await["code"].is_null(),
            is_running
        );
    }
    world.notices(1).await;
    assert!(world.sql("SELECT 1 FROM outbox_changes", vec![]).await.is_empty());
}

#[tokio::test]
async fn a_closed_database_refuses_the_letters_of_an_app() {
    let world = TestWorld::new().await;
    let write = async |id: &str| {
        let letter = Statement::new(
            "INSERT INTO letterbox (id, intent, created_at) VALUES (?1, '{}', 1)",
            vec![id.into()],
        );
        world.database().run(Transaction::write(vec![letter])).await.is_ok()
    };
    for name in ["begin", "close"] {
        step(&world, name, "bkp_closing").await;
    }
    assert!(!write("while-closed").await);
    step(&world, "reopen", "").await;
    assert!(write("once-reopened").await);
}

#[tokio::test]
async fn a_letter_that_is_no_utf8_is_read_with_all_its_columns() {
    let world = TestWorld::new().await;
    let letter = "INSERT INTO letterbox (id, intent, created_at) VALUES ('not-utf8', CAST(x'7bff7d' AS TEXT), 1)";
    let statement = Statement::new(letter, vec![]);
    world.database().run(Transaction::write(vec![statement])).await.unwrap();
    step(&world, "begin", "bkp_letters").await;
    let page = json!({ "backup": "bkp_letters", "table": "letterbox", "limit": 10 });
    let page = order(&world, "/v1/backup/page", &page).await.body;
    let columns = "SELECT json_group_array(name) FROM pragma_table_info('letterbox')";
    assert_eq!(page[0].to_string(), text(&world.sql(columns, vec![]).await[0][0]));
    assert_eq!(page[1][2], "{\u{fffd}}");
}
