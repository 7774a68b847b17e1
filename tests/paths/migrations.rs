//! Tests of schema migrations: a failed migration is rolled back, each is applied once, and the Worker refuses to work
//! on an incompatible schema.

use sealpost_testkit::{
    APP, AckOrRetry, DatabaseFault, EngineTransport, OPERATOR, TestClock, TestWorld,
    internals::{
        Database as _, Hrana, MIGRATIONS, MigrateError, Migration, SCHEMA_VERSION, Statement, Transaction, check_names,
        migrate,
    },
    one_intent, operator_get, queue_message_for, status_and_code, text,
};

type Database = Hrana<EngineTransport, TestClock>;

async fn empty_database() -> (Database, EngineTransport, TestClock) {
    let clock = TestClock::new();
    let transport = EngineTransport::new();
    (Hrana::new(transport.clone(), clock.clone()), transport, clock)
}

async fn column(database: &Database, sql: &'static str) -> Vec<String> {
    let read = Transaction::read(vec![Statement::new(sql, vec![])]);
    let results = database.run(read).await.expect("read");
    results[0].rows.iter().map(|row| text(&row[0])).collect()
}

/// The names of everything in the schema.
async fn schema(database: &Database) -> Vec<String> {
    let names = "SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite!_%' ESCAPE '!' ORDER BY 1";
    column(database, names).await
}

/// Returns the number of migrations recorded as applied.
async fn applied_count(database: &Database) -> usize {
    column(database, "SELECT version FROM schema_migrations").await.len()
}

/// Runs the part of a migration's script from the text `from` up to the text `until`, on the world's rows.
pub async fn run_part_again(world: &TestWorld, version: usize, from: &str, until: &str) {
    let script = MIGRATIONS[version - 1].script;
    let part = &script[script.find(from).unwrap()..script.find(until).unwrap()];
    let database = Hrana::new(world.transport.clone(), world.clock.clone());
    let kind = sealpost::ports::database::TransactionKind::Migration;
    database.run_script(part, kind).await.unwrap();
}

/// The statements of a script: a trigger ends with its END, everything else with a semicolon at a line's end.
fn statements(script: &str) -> Vec<String> {
    let mut list = Vec::new();
    let mut current = String::new();
    for line in script.lines() {
        current.push_str(line);
        current.push('\n');
        let code = current.lines().filter(|line| !line.trim_start().starts_with("--"));
        let code: String = code.collect::<Vec<_>>().join("\n");
        let end = if code.contains("CREATE TRIGGER") { "END;" } else { ";" };
        if code.trim_end().ends_with(end) {
            list.push(std::mem::take(&mut current));
        }
    }
    assert!(current.trim().is_empty(), "an unterminated statement: {current}");
    list
}

#[tokio::test]
async fn a_migration_that_fails_half_way_leaves_nothing_and_a_second_run_converges() {
    let first = statements(MIGRATIONS[0].script);
    assert!(first.len() > 2, "a script is split into its statements");
    for (at, migration) in MIGRATIONS.iter().enumerate() {
        let list = statements(migration.script);
        let (database, _, clock) = empty_database().await;
        let earlier = migrate(&database, &MIGRATIONS[..at], clock.now()).await;
        earlier.expect("what came before");
        let before = (schema(&database).await, applied_count(&database).await);
        // Insert a failing statement near the start, in the middle, and at the end.
        for after in [1, list.len() / 2, list.len()] {
            let (leading, rest) = list.split_at(after);
            let script = format!("{}SELECT broken FROM nowhere;\n{}", leading.concat(), rest.concat()).leak();
            let broken_migration = Migration { script, ..*migration };
            let result = migrate(&database, &[broken_migration], clock.now()).await;
            assert!(matches!(result, Err(MigrateError::Failed { .. })), "{result:?}");
            let after_failure = (schema(&database).await, applied_count(&database).await);
            assert_eq!(after_failure, before, "{} after {after}", migration.name);
        }
        let result = migrate(&database, MIGRATIONS, clock.now())
            .await
            .expect("the second run");
        assert_eq!(
            (result.applied[0], result.version as usize),
            (migration.name, MIGRATIONS.len())
        );
    }
}

#[tokio::test]
async fn each_migration_is_applied_once_despite_lost_responses_and_concurrent_runs() {
    let busy =
        r#"{"baton":null,"results":[{"type":"error","error":{"message":"database is locked","code":"SQLITE_BUSY"}}]}"#;
    for fault in [
        DatabaseFault::LoseResponse,
        DatabaseFault::GatewayAfterCommit,
        DatabaseFault::Truncate,
        DatabaseFault::RespondWith(200, busy.to_owned()),
    ] {
        let (database, transport, clock) = empty_database().await;
        // The fault hits the first script, which the database protocol calls a `sequence`.
        transport.fault_next_containing("\"sequence\"", fault);
        migrate(&database, MIGRATIONS, clock.now()).await.expect("applied");
        assert_eq!(applied_count(&database).await, MIGRATIONS.len());
        let again = migrate(&database, MIGRATIONS, clock.now()).await.expect("again");
        assert_eq!(again.applied.len(), 0);
    }
    // Two clients migrate the same database concurrently.
    let (one, transport, clock) = empty_database().await;
    let other = Hrana::new(transport, clock.clone());
    let (first, second) = tokio::join!(
        migrate(&one, MIGRATIONS, clock.now()),
        migrate(&other, MIGRATIONS, clock.now())
    );
    let applied = first.expect("one runner").applied.len() + second.expect("the other runner").applied.len();
    assert_eq!(
        (applied, applied_count(&one).await),
        (MIGRATIONS.len(), MIGRATIONS.len())
    );
    // A migration whose script differs from the applied one is refused.
    let other_history = Migration {
        script: "CREATE TABLE other (a);",
        ..MIGRATIONS[0]
    };
    let refused = migrate(&one, &[other_history], clock.now()).await;
    assert!(matches!(refused, Err(MigrateError::OtherHistory { .. })), "{refused:?}");
}

/// Puts each column on its own line. SQLite appends the columns of `ALTER TABLE` to a single line.
fn one_column_per_line(statement: &str) -> String {
    let is_column = |part: &&str| matches!(part.split_whitespace().nth(1), Some("INTEGER" | "TEXT"));
    let mut parts = statement.split(", ");
    let mut lines = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        lines.push_str(if is_column(&part) { ",\n  " } else { ", " });
        lines.push_str(part);
    }
    lines
}

/// Checks that `migrations/schema.sql` matches the migrated database. `SEALPOST_RENEW=1` rewrites the file.
#[tokio::test]
async fn the_documented_schema_is_up_to_date() {
    let world = TestWorld::new().await;
    let sql = "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL AND tbl_name NOT LIKE 'sqlite!_%' ESCAPE '!'
      ORDER BY (SELECT t.rowid FROM sqlite_schema t WHERE t.name = sqlite_schema.tbl_name), type <> 'table', name";
    let rows = world.sql(sql, vec![]).await;
    let statements: Vec<String> = rows.iter().map(|row| one_column_per_line(&text(&row[0]))).collect();
    let heading = "-- Today's schema, as all migrations together make it. Written by a test:\n\
                   -- SEALPOST_RENEW=1 cargo test --test paths schema_is_up_to_date\n\n";
    let generated = format!("{heading}{};\n", statements.join(";\n\n"));
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/migrations/schema.sql");
    if std::env::var_os("SEALPOST_RENEW").is_some() {
        std::fs::write(path, &generated).expect("the page is written");
    }
    assert!(
        std::fs::read_to_string(path).is_ok_and(|page| page == generated),
        "migrations/schema.sql is not what the migrations make: its first lines say how to renew it"
    );
}

#[tokio::test]
async fn the_worker_sends_and_acknowledges_nothing_on_an_incompatible_schema() {
    // `serves_from` is the oldest Worker schema version that a migration still supports.
    for (label, sql) in [
        (
            "older than the program",
            "UPDATE schema_migrations SET version = -version",
        ),
        (
            "too new for the program",
            "UPDATE schema_migrations SET version = version + 1000, serves_from = 1000",
        ),
        ("without a history", "DELETE FROM schema_migrations"),
        ("never migrated", ""),
    ] {
        let world = TestWorld::new().await;
        let mut id = "ntc_0123456789".to_owned();
        if sql.is_empty() {
            world.transport.replace_database("");
        } else {
            id = world.record_notice().await;
            world.sql(sql, vec![]).await;
        }
        let refused = world.post("/v1/intents", APP, &one_intent()).await;
        assert_eq!(status_and_code(&refused), (503, "schema_mismatch"), "{label}");
        let health = operator_get(&world, "/health").await;
        assert!(
            health.status == 503 && health.body["troubles"].to_string().contains("schema_mismatch"),
            "{label}"
        );
        // Neither queue's consumer may drop a message, whether it is valid, for no mail, or unreadable.
        let batch = [
            queue_message_for(&id),
            queue_message_for("ntc_nobody123"),
            "what?".to_owned(),
        ];
        for decisions in [
            world.deliver_bodies(&batch).await,
            world.deliver_from_dead_letter_queue(&batch).await,
        ] {
            assert!(!decisions.contains(&AckOrRetry::Acknowledge), "{label}: {decisions:?}");
        }
        let tick = world.tick().await;
        assert_eq!(
            (tick.published, tick.stopped_by),
            (0, Some("schema_mismatch")),
            "{label}"
        );
        assert_eq!(world.mailer.call_count(), 0, "{label}");
        if sql.is_empty() {
            continue;
        }
        // Work resumes on a schema that is one version newer but declares itself compatible with this Worker.
        let compatible_history =
            "INSERT INTO schema_migrations VALUES (?1, 'x', 'x', 1, 1), (?1 + 1, 'next', 'x', 1, 1)";
        world.sql("DELETE FROM schema_migrations", vec![]).await;
        world.sql(compatible_history, vec![SCHEMA_VERSION.into()]).await;
        world.deliver_ids(&[&id]).await;
        assert_eq!(world.status(&id).await, "sent", "{label}");
    }
}

#[tokio::test]
async fn an_id_with_a_sent_and_an_external_mail_is_stored_as_sent() {
    let (database, _, clock) = empty_database().await;
    migrate(&database, &MIGRATIONS[..21], clock.now())
        .await
        .expect("schema 21");
    let mail_and_resend = "
        WITH mails (id, status, message_id, resend_of) AS (
          VALUES ('ntc_first', 'sent', 'm1', NULL), ('ntc_resend', 'external', NULL, 'ntc_first')
        )
        INSERT INTO outbox (id, idempotency_key, status, provider_message_id, resend_of, resend, family, cause,
          fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, letter_bytes,
          created_at, updated_at, settled_at)
        SELECT id, id, status, message_id, resend_of, resend_of IS NOT NULL, 'notice', 'a_test',
          'f', 1, 'k1', 'r', 1, 1, 1, 1
        FROM mails";
    let insert = Transaction::write(vec![Statement::new(mail_and_resend, vec![])]);
    database.run(insert).await.expect("two mails");
    for (schema, status) in [(26, "external"), (27, "sent")] {
        migrate(&database, &MIGRATIONS[..schema], clock.now())
            .await
            .expect("the next schema");
        let stored = column(&database, "SELECT id_status FROM outbox WHERE id = 'ntc_first'").await;
        assert_eq!(stored, [status]);
    }
}

#[tokio::test]
async fn an_outage_that_was_reported_before_the_upgrade_stays_open_and_is_no_news() {
    let (database, _, clock) = empty_database().await;
    migrate(&database, &MIGRATIONS[..31], clock.now())
        .await
        .expect("schema 31");
    let rows = [
        "INSERT INTO outbox (id, idempotency_key, status, provider, last_error, family, cause, fingerprint,
           fingerprint_version, fingerprint_secret_id, recipient_hash, letter_bytes, created_at, updated_at, settled_at)
         VALUES ('ntc_first', 'k', 'expired', 'ses', 'timed_out', 'notice', 'a_test', 'f', 1, 'k1', 'r', 1, 1, 1, 1)",
        "INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure)
         VALUES ('provider_fails', 3, 10, 20, 10, 3), ('dead_letters', 1, 10, 20, 10, 1)",
    ];
    let insert = Transaction::write(rows.map(|sql| Statement::new(sql, vec![])).into());
    database.run(insert).await.expect("an email and two alarms");
    migrate(&database, MIGRATIONS, clock.now())
        .await
        .expect("the newest schema");
    let open = "SELECT format('%s %s %s %d', scope, code, reason, mails) FROM outbox_stalls
                WHERE ended_at IS NULL AND found_at <= 10";
    assert_eq!(
        column(&database, open).await,
        ["provider:ses provider_fails timed_out 3"]
    );
}

#[test]
fn no_migration_supports_a_release_that_an_earlier_one_has_dropped() {
    assert!(MIGRATIONS.is_sorted_by_key(|migration| migration.serves_from));
}

#[tokio::test]
async fn a_call_that_outlasts_an_upgrade_is_recorded() {
    let world = TestWorld::new().await;
    let id = world.record_notice().await;
    world.mailer.hold_next_response.set(true);
    let upgrade = async {
        while world.mailer.call_count() == 0 {
            tokio::task::yield_now().await;
        }
        let migration = "INSERT INTO schema_migrations SELECT ?1, 'next', 'x', ?1, 1";
        world.sql(migration, vec![(SCHEMA_VERSION + 1).into()]).await;
        let refused = world.post("/v1/intents", APP, &one_intent()).await;
        assert_eq!(status_and_code(&refused), (503, "schema_mismatch"));
        world.mailer.release_held_response.set(true);
    };
    tokio::join!(world.consume_all_once(), upgrade);
    assert_eq!(world.status(&id).await, "sent");
}

#[tokio::test]
async fn the_worker_and_the_commands_agree_on_a_newer_schema() {
    for (serves_from, fits) in [(SCHEMA_VERSION, true), (SCHEMA_VERSION + 1, false)] {
        let world = TestWorld::new().await;
        let newer = "INSERT INTO schema_migrations VALUES (?1 + 1, 'next', 'x', ?2, 1)";
        world.sql(newer, vec![SCHEMA_VERSION.into(), serves_from.into()]).await;
        let clock = TestClock::new();
        let database = Hrana::new(world.transport.clone(), clock.clone());
        let migrated = migrate(&database, MIGRATIONS, clock.now()).await;
        let intake = world.post("/v1/intents", APP, &one_intent()).await;
        let health = operator_get(&world, "/health").await;
        let state = world.post("/v1/backup/state", OPERATOR, &serde_json::json!({})).await;
        let verdicts = [
            migrated.is_ok_and(|migrated| migrated.is_newer),
            intake.status == 202,
            !health.body["troubles"].to_string().contains("schema_mismatch"),
            state.status == 200,
        ];
        assert_eq!(verdicts, [fits; 4]);
    }
}

#[tokio::test]
async fn an_apps_tables_with_sealposts_names_are_found_before_and_between_migrations() {
    let taken = async |database: &Database| match check_names(database).await {
        Err(MigrateError::NamesTaken { names }) => names,
        result => result.map(|()| String::new()).expect("an answer"),
    };
    let kind = sealpost::ports::database::TransactionKind::Migration;
    for (done, tables, expected) in [
        (0, "CREATE TABLE orders (id); CREATE TABLE sealpost_outbox (id);", ""),
        (
            0,
            "CREATE TABLE Invitations (id); CREATE VIEW events AS SELECT 1;",
            "events, invitations",
        ),
        (
            0,
            "CREATE TABLE schema_migrations (version); CREATE TABLE leads (id);",
            "schema_migrations, leads",
        ),
        (3, "CREATE TABLE leads (id);", "leads"),
    ] {
        let (database, _, clock) = empty_database().await;
        if done > 0 {
            migrate(&database, &MIGRATIONS[..done], clock.now()).await.unwrap();
        }
        database.run_script(tables, kind).await.unwrap();
        assert_eq!(taken(&database).await, expected);
    }

    // Sealpost's own names are in nobody's way, and each of them is known.
    let (database, _, clock) = empty_database().await;
    for done in 1..=MIGRATIONS.len() {
        migrate(&database, &MIGRATIONS[..done], clock.now()).await.unwrap();
        assert_eq!(taken(&database).await, "", "after {done}");
    }
    database
        .run_script("DELETE FROM schema_migrations;", kind)
        .await
        .unwrap();
    let (names, mut all) = (taken(&database).await, schema(&database).await);
    all.retain(|name| !names.split(", ").any(|known| known == name));
    assert_eq!(all, ["schema_migrations"]);
}

/// SQLite reads the whole table for each new column, and Turso limits a transaction's time.
#[test]
fn a_migration_adds_at_most_one_column_to_the_outbox() {
    // The first eight are released with more.
    for migration in &MIGRATIONS[8..] {
        let columns = migration.script.matches("ALTER TABLE outbox ADD").count();
        assert!(columns <= 1, "{} adds {columns}", migration.name);
    }
}
