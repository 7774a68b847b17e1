//! Tests the Worker's backup and restore steps (`/v1/backup/…`), and which suppressions and pauses apply after a
//! restore. `tests/object/backup.test.mjs` tests the commands that call these steps.
//!
//! Before a restore the database is "closed": it refuses new mails. Afterwards all mail (the scope `*`) is paused until
//! an operator lifts the pause, because the backup's waiting mails may have been sent meanwhile.

mod kept;
mod kept_changes;

use std::time::Duration;

use sealpost::db::backup::TABLES;
use sealpost_testkit::{
    APP, Config, DAY, MINUTE, Request, TestWorld, config_with, integer,
    internals::{Database as _, Statement, Transaction},
    list_items, message_ids, notice_to, ok, operator_get, operator_post, policy_with, post_provider_event,
    status_and_code, text,
};
use serde_json::{Value, json};

/// Runs the step `name` for the backup with this id, and returns the response's body.
async fn run_step(world: &TestWorld, name: &str, backup: &str) -> Value {
    let response = operator_post(
        world,
        &format!("/v1/backup/{name}"),
        &json!({ "backup": backup, "limit": 100 }),
    )
    .await;
    response.body
}

#[tokio::test]
async fn the_backup_lists_every_table_with_its_primary_key_after_its_parent_tables() {
    let world = TestWorld::new().await;
    // For each table: its name, primary key, parent tables, and how many columns are neither text nor integer.
    let all = "SELECT s.name, (SELECT group_concat(name) FROM (SELECT name FROM pragma_table_info(s.name) WHERE pk ORDER BY pk)),
        (SELECT coalesce(group_concat(\"table\"), '') FROM pragma_foreign_key_list(s.name)),
        (SELECT count(*) || '' FROM pragma_table_info(s.name) WHERE type NOT IN ('TEXT', 'INTEGER'))
      FROM sqlite_schema s WHERE type = 'table'
        AND name NOT IN ('guards', 'outbox_backup', 'outbox_changes', 'schema_migrations', 'sqlite_sequence')";
    let rows = world.sql(all, vec![]).await;
    assert_eq!(rows.len(), TABLES.len(), "add the table to src/db/backup/tables.rs");
    let position_of = |name: &str| TABLES.iter().position(|table| table.name == name).unwrap();
    for row in rows {
        let [name, key, parents, other_types] = [0, 1, 2, 3].map(|at| text(&row[at]));
        assert_eq!(
            (TABLES[position_of(&name)].key, other_types.as_str()),
            (key.as_str(), "0"),
            "{name}"
        );
        assert!(
            parents
                .split_terminator(',')
                .all(|parent| position_of(parent) < position_of(&name)),
            "{name}"
        );
    }
}

#[tokio::test]
async fn a_backup_ends_when_another_begins_or_nobody_reads_it() {
    let world = TestWorld::new().await;
    for backup in ["bkp_first", "bkp_second"] {
        run_step(&world, "begin", backup).await;
    }
    assert_eq!(
        run_step(&world, "changes", "bkp_first").await["code"],
        "backup_replaced"
    );
    // The cron job ends a backup that nobody has read for an hour. Each read restarts the hour.
    for (minutes, is_running) in [(59, true), (59, true), (61, false)] {
        world.clock.advance(Duration::from_secs(minutes * 60));
        world.tick().await;
        assert_eq!(
            run_step(&world, "changes", "bkp_second").await["code"].is_null(),
            is_running
        );
    }
    // With no backup running, a new mail is not tracked as a change.
    world.record_notices(1).await;
    assert!(world.sql("SELECT 1 FROM outbox_changes", vec![]).await.is_empty());
}

/// The letterbox is the table into which apps write mail requests directly.
#[tokio::test]
async fn a_closed_database_refuses_requests_and_letterbox_rows() {
    let world = TestWorld::new().await;
    let write = async |id: &str| {
        let letterbox_row = Statement::new(
            "INSERT INTO letterbox (id, intent, created_at) VALUES (?1, '{}', 1)",
            vec![id.into()],
        );
        world
            .database()
            .run(Transaction::write(vec![letterbox_row]))
            .await
            .is_ok()
    };
    for name in ["begin", "close"] {
        run_step(&world, name, "bkp_closing").await;
    }
    assert!(!write("while-closed").await);
    let intents = json!({ "intents": [intent_for("notice", "ada")] });
    let refused = world.post("/v1/intents", APP, &intents).await;
    assert_eq!(status_and_code(&refused), (503, "schema_mismatch"));
    assert!(refused.body["detail"].to_string().contains("is closed"));
    assert_eq!(world.tick().await.stopped_by, Some("database_closed"));
    run_step(&world, "reopen", "").await;
    assert!(write("once-reopened").await);
}

#[tokio::test]
async fn a_letterbox_row_with_invalid_utf8_is_backed_up_whole() {
    let world = TestWorld::new().await;
    let letterbox_row =
        "INSERT INTO letterbox (id, intent, created_at) VALUES ('not-utf8', CAST(x'7bff7d' AS TEXT), 1)";
    let statement = Statement::new(letterbox_row, vec![]);
    world.database().run(Transaction::write(vec![statement])).await.unwrap();
    run_step(&world, "begin", "bkp_letters").await;
    let page = json!({ "backup": "bkp_letters", "table": "letterbox", "limit": 10 });
    let page = operator_post(&world, "/v1/backup/page", &page).await.body;
    let columns = "SELECT json_group_array(name) FROM pragma_table_info('letterbox')";
    // A page is the column names followed by the rows. The invalid byte becomes U+FFFD.
    assert_eq!(page[0].to_string(), text(&world.sql(columns, vec![]).await[0][0]));
    assert_eq!(page[1][2], "{\u{fffd}}");
}

#[tokio::test]
async fn the_last_backup_time_changes_only_when_a_backup_is_saved() {
    let world = TestWorld::new().await;
    for is_saved in [false, true] {
        run_step(&world, "begin", "bkp_nightly").await;
        ok(operator_post(
            &world,
            "/v1/backup/end",
            &json!({ "backup": "bkp_nightly", "isSaved": is_saved }),
        )
        .await);
        let at = is_saved.then(|| world.clock.now().get());
        assert_eq!(run_step(&world, "state", "").await["lastBackupAt"], json!(at));
    }
}

#[tokio::test]
async fn a_schema_of_a_newer_release_is_neither_backed_up_nor_replaced() {
    let world = TestWorld::new().await;
    // This Worker fits the new schema, whose `serves_from` is low enough.
    let migration = "INSERT INTO schema_migrations SELECT max(version) + 1, 'next', 'x', 7, 1 FROM schema_migrations";
    let statement = Statement::new(migration, vec![]);
    world.database().run(Transaction::write(vec![statement])).await.unwrap();
    for name in ["begin", "begin-restore"] {
        let refusal = run_step(&world, name, "bkp_nightly").await;
        assert_eq!(refusal["code"], "order_invalid");
        assert!(refusal["detail"].to_string().contains("deploy that release again"));
    }
    assert_eq!(send_and_get_status(&world, intent_for("notice", "ada")).await, "sent");
}

fn intent_for(family: &str, name: &str) -> Value {
    let mut intent = notice_to(name, format!("{name}@example.com"));
    intent["family"] = json!(family);
    intent
}

async fn send_and_get_status(world: &TestWorld, intent: Value) -> String {
    let id = world.record_one(intent).await;
    // The arguments are how long to run, and the interval of the cron job.
    world.run_without_redelivery_for(MINUTE, MINUTE).await;
    world.status(&id).await
}

/// Takes a backup, and returns for each table the request that inserts its rows again.
pub async fn snapshot(world: &TestWorld) -> Vec<Value> {
    run_step(world, "begin", "bkp_nightly").await;
    let mut tables = Vec::new();
    for table in TABLES {
        let mut request = json!({ "backup": "bkp_nightly", "table": table.name, "limit": 100 });
        let page = ok(operator_post(world, "/v1/backup/page", &request).await);
        request["columns"] = page[0].clone();
        request["rows"] = page.as_array().unwrap()[1..].into();
        tables.push(request);
    }
    run_step(world, "end", "bkp_nightly").await;
    tables
}

async fn close(world: &TestWorld) {
    for name in ["begin", "close"] {
        run_step(world, name, "bkp_present").await;
    }
}

/// Closes the database and loads the snapshot into it. Returns the body for the last step, `finish`.
async fn load(world: &TestWorld, tables: &[Value]) -> Value {
    close(world).await;
    run_step(world, "begin-restore", "bkp_nightly").await;
    // Clear child tables before their parents, and collect the row counts that `finish` verifies.
    let mut finish_body = json!({ "backup": "bkp_nightly", "counts": {}, "sequences": {} });
    for table in tables.iter().rev() {
        ok(operator_post(world, "/v1/backup/clear", table).await);
        finish_body["counts"][table["table"].as_str().unwrap()] = table["rows"].as_array().unwrap().len().into();
    }
    for table in tables.iter().filter(|table| table["rows"] != json!([])) {
        ok(operator_post(world, "/v1/backup/insert", table).await);
    }
    finish_body
}

/// Restores the snapshot over the database. The snapshot counts as outdated, so sending is paused.
pub async fn restore(world: &TestWorld, tables: &[Value]) {
    let finish_body = load(world, tables).await;
    // `finish` works in portions, and returns `isOpen` after the last.
    while ok(operator_post(world, "/v1/backup/finish", &finish_body).await)["isOpen"].is_null() {}
}

async fn pause(world: &TestWorld, scope: &str) {
    let until = world.clock.now().plus(DAY).to_string();
    ok(operator_post(
        world,
        "/v1/pauses",
        &json!({ "scope": scope, "until": until, "reason": "manual" }),
    )
    .await);
}

async fn lift_pause_and_run(world: &TestWorld) {
    ok(operator_post(world, "/v1/pauses/*/lift", &json!({})).await);
    world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
}

#[tokio::test]
async fn a_restore_keeps_the_newer_of_two_suppressions() {
    // The backup suppresses (blocks) back@example.com. The database `older_world` lifted that address a day before the
    // backup's suppression was made, so the suppression wins. `world` lifts it afterwards, so the lift wins.
    let world = TestWorld::new().await;
    let older_world = TestWorld::new().await;
    let lifted = json!({ "address": "back@example.com" });
    older_world.suppress("back@example.com").await;
    ok(operator_post(&older_world, "/v1/suppressions/lift", &lifted).await);
    world.clock.advance(DAY);
    world.suppress("back@example.com").await;
    let backup = snapshot(&world).await;
    world.suppress("since@example.com").await;
    ok(operator_post(&world, "/v1/suppressions/lift", &lifted).await);
    // Restore the same backup over both databases. The strings are the expected states of a new mail to each address.
    for (world, back_status, since_status) in [(&world, "sent", "suppressed"), (&older_world, "suppressed", "sent")] {
        restore(world, &backup).await;
        lift_pause_and_run(world).await;
        assert_eq!(
            send_and_get_status(world, intent_for("notice", "back")).await,
            back_status
        );
        assert_eq!(
            send_and_get_status(world, intent_for("notice", "since")).await,
            since_status
        );
    }
    // The history of `world` keeps both suppressions and the lift.
    assert_eq!(
        integer(&world.sql("SELECT count(*) FROM suppression_history", vec![]).await[0][0]),
        3
    );
}

/// Imports a list with these people, or takes that import back.
async fn import(world: &TestWorld, id: &str, names: &[&str], undo: bool) {
    let addresses = Vec::from_iter(names.iter().map(|name| format!("{name}@example.com")));
    let list = json!({ "addresses": addresses, "reason": "bounced", "importId": id, "undo": undo });
    ok(operator_post(world, "/v1/suppressions/import", &list).await);
}

#[tokio::test]
async fn a_newer_backup_brings_its_suppressions_although_an_older_import_was_taken_back() {
    let lost_world = with_urgent_notices().await;
    import(&lost_world, "wrong-list", &["ada"], false).await;
    let older_backup = snapshot(&lost_world).await;
    import(&lost_world, "right-list", &["ada"], false).await;
    let newer_backup = snapshot(&lost_world).await;

    let world = with_urgent_notices().await;
    restore(&world, &older_backup).await;
    import(&world, "wrong-list", &["ada"], true).await;
    restore(&world, &newer_backup).await;
    assert_eq!(
        send_and_get_status(&world, intent_for("notice", "ada")).await,
        "suppressed"
    );
}

#[tokio::test]
async fn a_restore_does_not_finish_if_suppressions_may_be_missing() {
    let world = TestWorld::new().await;
    world.suppress("one@example.com").await;
    let mut finish_body = load(&world, &snapshot(&world).await).await;
    for count in [Value::Null, json!(2)] {
        finish_body["counts"]["suppressions"] = count;
        let refused = operator_post(&world, "/v1/backup/finish", &finish_body).await;
        assert_eq!(refused.body["code"], "restore_incomplete");
    }
}

#[tokio::test]
async fn unsubscribes_and_complaints_work_for_a_mail_that_a_restore_removed() {
    let world = TestWorld::new().await;
    let backup = snapshot(&world).await;
    let mails = [intent_for("announcement", "leaves"), intent_for("notice", "complains")];
    for intent in &mails {
        assert_eq!(send_and_get_status(&world, intent.clone()).await, "sent");
    }
    // A new database replaces the one that has sent them.
    let (lost_world, world) = (world, TestWorld::new().await);
    world.mailer.model.swap(&lost_world.mailer.model);
    restore(&world, &backup).await;
    lift_pause_and_run(&world).await;
    // Click the announcement's unsubscribe link, although the restore has removed that mail.
    let header = world.mailer.accepted_json()[0]["headers"]["List-Unsubscribe"].clone();
    let link = header.as_str().unwrap().trim_matches(['<', '>']);
    let (path, query) = link
        .trim_start_matches("https://mail.example.com")
        .split_once('?')
        .unwrap();
    let click = Request {
        method: "POST",
        path,
        query: Some(query),
        ..Request::default()
    };
    assert_eq!(world.handle(&click).await.status, 200);
    post_provider_event(&world, "late", &message_ids(&world)[1], "email.complained", json!({})).await;
    // This bounce must suppress nobody: without the mail's row, it could be about a `cc`.
    let bounce = json!({ "bounce": { "type": "Permanent" } });
    post_provider_event(&world, "unclear", &message_ids(&world)[0], "email.bounced", bounce).await;
    for intent in mails {
        assert_eq!(send_and_get_status(&world, intent).await, "suppressed");
    }
    assert_eq!(
        send_and_get_status(&world, intent_for("notice", "leaves")).await,
        "sent"
    );
}

async fn with_urgent_notices() -> TestWorld {
    let policy = policy_with(|family| family.urgent = family.name == "notice");
    TestWorld::with(Config {
        policy,
        ..config_with(&[])
    })
    .await
}

#[tokio::test]
async fn new_urgent_mail_flows_after_a_restore_and_every_other_pause_still_works() {
    let world = with_urgent_notices().await;
    pause(&world, "report").await;
    restore(&world, &snapshot(&world).await).await;
    let held = world.record_one(intent_for("announcement", "held")).await;
    assert_eq!(send_and_get_status(&world, intent_for("notice", "code")).await, "sent");
    assert!(
        operator_get(&world, "/health").await.body["troubles"]
            .to_string()
            .contains("sending_paused")
    );

    // An operator's own pause of all mail stops urgent mail too. It and the restore's pause need one lift each.
    pause(&world, "*").await;
    assert_eq!(
        send_and_get_status(&world, intent_for("notice", "stopped")).await,
        "retry"
    );
    lift_pause_and_run(&world).await;
    assert_eq!(world.mailer.accepted_count(), 2, "that lift was for the later pause");
    lift_pause_and_run(&world).await;
    assert_eq!(world.status(&held).await, "sent");
    let remaining_pauses = list_items(&world, "/v1/pauses").await;
    assert_eq!(
        json!([
            remaining_pauses.len(),
            remaining_pauses[0]["scope"],
            remaining_pauses[0]["reason"]
        ]),
        json!([1, "report", "manual"])
    );
}

#[tokio::test]
async fn a_scheduled_urgent_mail_of_the_backup_waits_for_the_lift() {
    let world = with_urgent_notices().await;
    let mut reminder = intent_for("notice", "reminded");
    reminder["notBefore"] = world.clock.now().plus(10 * MINUTE).to_string().into();
    world.record(&[reminder]).await;
    restore(&world, &snapshot(&world).await).await;
    world.run_with_redelivery_for(12 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 0);
    lift_pause_and_run(&world).await;
    assert_eq!(world.mailer.accepted_count(), 1);
}
