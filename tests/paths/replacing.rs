//! Tests the rows and requests that replace or cancel the mails of a key.

use std::time::Duration;

use sealpost::ports::World as _;
use serde_json::{Value as Json, json};

use sealpost_testkit::{APP, MINUTE, TestWorld, config_with, config_without_family, list_items, notice_to, ok};

const HOUR: Duration = Duration::from_secs(3_600);

/// A plain mail under `key` that is due now.
fn plain(key: &str, subject: &str) -> Json {
    let mut intent = notice_to(key, "ada@example.com");
    intent["content"]["subject"] = json!(subject);
    intent
}

fn with(mut intent: Json, more: Json) -> Json {
    (intent.as_object_mut().unwrap()).extend(more.as_object().unwrap().clone());
    intent
}

fn replace(key: &str, subject: &str) -> Json {
    with(plain(key, subject), json!({ "replace": true }))
}

fn cancel(key: &str) -> Json {
    json!({ "family": "notice", "idempotencyKey": key, "cancel": true })
}

/// An app's table, whose rows are committed a millisecond apart.
struct App {
    world: TestWorld,
}

impl App {
    async fn new() -> Self {
        Self {
            world: TestWorld::new().await,
        }
    }

    fn commit(&self, intent: Json) -> Json {
        self.world.clock.advance(Duration::from_millis(1));
        json!({ "committedAt": self.world.now().get(), "intent": intent.to_string() })
    }

    /// Returns `ok` or the code of its refusal for each row.
    async fn post(&self, rows: &[&Json]) -> Vec<String> {
        let response = ok(self.world.post("/v1/outbox", APP, &json!({ "rows": rows })).await);
        Vec::from_iter(response["rows"].as_array().unwrap().iter().map(|row| {
            let code = row["refusal"]["errors"][0]["code"].as_str();
            assert_ne!(code.is_some(), row["id"].is_string(), "{row}");
            code.unwrap_or("ok").to_owned()
        }))
    }

    async fn store(&self, intent: Json) {
        assert_eq!(self.post(&[&self.commit(intent)]).await, ["ok"]);
    }

    /// Lets what is due go out.
    async fn run(&self) {
        self.world.run_without_redelivery_for(3 * MINUTE, MINUTE).await;
    }

    /// The subjects of the mails that have gone out, after what is due has.
    async fn sent(&self) -> Vec<String> {
        self.run().await;
        self.subjects("o.status = 'sent'").await
    }

    async fn waiting(&self) -> Vec<String> {
        self.subjects("o.relay_at IS NOT NULL").await
    }

    async fn subjects(&self, condition: &str) -> Vec<String> {
        let sql = format!(
            "SELECT json_extract(l.body, '$.content.subject') FROM outbox o JOIN letters l ON l.outbox_id = o.id
             WHERE {condition} ORDER BY o.seq"
        );
        let rows = self.world.sql(sql.leak(), vec![]).await;
        Vec::from_iter(rows.iter().map(|row| row[0].as_text().unwrap().clone()))
    }

    async fn alarms(&self) -> Vec<Json> {
        self.world.run_without_redelivery_for(15 * MINUTE, MINUTE).await;
        let alarms = list_items(&self.world, "/v1/alarms").await;
        Vec::from_iter(alarms.into_iter().map(|mut alarm| alarm["alarm"].take()))
    }
}

/// A small generator, so that a failure names its seed.
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        usize::try_from(self.0 >> 33).unwrap() % bound
    }
}

#[tokio::test]
async fn the_last_row_wins_in_any_order_and_however_often_rows_come() {
    let app = App::new().await;
    let mut expected = Vec::new();
    for seed in 0..150 {
        let (mut dice, key) = (Dice(seed), format!("booking-{seed}"));
        let (mut rows, mut last) = (Vec::new(), None);
        let at = app.world.now().get();
        for seq in 0..2 + dice.below(5) {
            let subject = format!("{key} on day {}", dice.below(3));
            let (intent, wanted) = match dice.below(if seq == 0 { 6 } else { 4 }) {
                0 => (cancel(&key), None),
                1 => (with(replace(&key, &subject), json!({ "to": "nobody" })), None),
                2 | 3 => (replace(&key, &subject), Some(subject)),
                _ => (
                    with(plain(&key, &subject), json!({ "revision": dice.below(3) })),
                    Some(subject),
                ),
            };
            // Two rows share each millisecond.
            let committed_at = at - 10 + i64::try_from(seq / 2).unwrap();
            rows.push(json!({ "committedAt": committed_at, "seq": seq, "intent": intent.to_string() }));
            last = wanted;
        }
        expected.extend(last);
        let mut offers = Vec::from_iter(rows.iter().chain(rows.iter().filter(|_| dice.below(2) == 0)));
        while !offers.is_empty() {
            let count = (1 + dice.below(3)).min(offers.len());
            let page = Vec::from_iter((0..count).map(|_| offers.remove(dice.below(offers.len()))));
            for verdict in app.post(&page).await {
                assert!(["ok", "address_at_missing"].contains(&&*verdict), "{seed}: {verdict}");
            }
        }
        assert_eq!(app.waiting().await, expected, "seed {seed}");
    }
}

#[tokio::test]
async fn a_replacement_sends_only_what_differs_from_the_mail_that_waits_or_has_left_last() {
    let app = App::new().await;
    app.store(plain("a", "Monday")).await;
    app.store(replace("a", "Monday")).await;
    assert_eq!(app.subjects("true").await, ["Monday"]);
    assert_eq!(app.sent().await, ["Monday"]);

    for next in [
        replace("a", "Monday"),
        cancel("a"),
        replace("a", "Tuesday"),
        replace("a", "Monday"),
    ] {
        app.store(next).await;
    }
    assert_eq!(app.sent().await, ["Monday"]);
    for subject in ["Tuesday", "Monday"] {
        app.store(replace("a", subject)).await;
        app.run().await;
    }
    assert_eq!(app.sent().await, ["Monday", "Tuesday", "Monday"]);

    let changes = [
        json!({ "locale": "de" }),
        json!({ "timeZone": "UTC" }),
        json!({ "delay": 1 }),
        json!({ "delay": 1 }),
    ];
    for (before, more) in (3..).zip(changes) {
        app.store(with(replace("a", "Monday"), more.clone())).await;
        assert_eq!(app.sent().await.len(), before + 1, "{more}");
    }
    assert_eq!(app.world.mailer.accepted_count(), 7);
}

#[tokio::test]
async fn a_cancellation_ends_only_earlier_mails_and_a_later_replacement_sends_again() {
    let app = App::new().await;
    let late = app.commit(cancel("a"));
    app.store(plain("a", "after a late cancellation")).await;
    assert_eq!(app.post(&[&late]).await, ["ok"]);
    app.store(cancel("b")).await;
    app.store(plain("b", "after a cancellation of nothing")).await;
    let first = app.commit(replace("c", "again"));
    for row in [&first, &app.commit(cancel("c")), &first] {
        assert_eq!(app.post(&[row]).await, ["ok"]);
    }
    assert_eq!(app.waiting().await.len(), 2);
    let reused = app.commit(plain("c", "again"));
    assert_eq!(app.post(&[&reused]).await, ["key_known_with_other_meaning"]);
    app.store(with(replace("c", "again"), json!({ "cancel": false }))).await;
    let sent = ["after a late cancellation", "after a cancellation of nothing", "again"];
    assert_eq!(app.sent().await, sent);
}

#[tokio::test]
async fn a_change_ends_stored_revisions_in_any_spelling_and_not_the_mail_that_it_was_merged_into() {
    let app = App::new().await;
    for revision in [0, 3, 20] {
        let intent = with(plain("7", "old"), json!({ "revision": revision }));
        app.world.record_one(intent).await;
    }
    let unstamp = "UPDATE outbox SET timing_hash = NULL";
    app.world.sql(unstamp, vec![]).await;
    for key in ["first", "merged"] {
        let intent = with(plain(key, key), json!({ "id": "digest" }));
        app.world.record_one(intent).await;
    }
    app.store(with(replace("7", "new"), json!({ "idempotencyKey": 7 })))
        .await;
    app.store(cancel("merged")).await;
    app.store(with(plain("7", "further"), json!({ "revision": 4 }))).await;
    assert_eq!(app.sent().await, ["first", "new", "further"]);
}

#[tokio::test]
async fn a_mail_that_is_being_sent_is_neither_doubled_nor_drops_its_replacement() {
    for (next, waiting) in [("Monday", &["Monday"][..]), ("Tuesday", &["Monday", "Tuesday"])] {
        let app = App::new().await;
        app.store(replace("a", "Monday")).await;
        let claim = "UPDATE outbox SET status = 'processing', claim_token = 't', claim_expires_at = updated_at + 60000";
        app.world.sql(claim, vec![]).await;
        app.store(cancel("a")).await;
        app.store(replace("a", next)).await;
        assert_eq!(app.waiting().await, waiting);
        // That Worker has died, so the next one decides.
        app.world.run_without_redelivery_for(10 * MINUTE, MINUTE).await;
        assert_eq!(app.sent().await, [next]);
    }
}

#[tokio::test]
async fn a_refused_replacement_ends_the_earlier_mail_and_the_team_hears_of_it_until_it_is_corrected() {
    for (wrong, is_for_ada) in [(json!({ "to": "ada" }), false), (json!({ "from": "nobody" }), true)] {
        for page_rows in [1, 2] {
            let app = App::new().await;
            let rows = [replace("a", "Monday"), with(replace("a", "Tuesday"), wrong.clone())];
            let rows = rows.map(|intent| app.commit(intent));
            let mut verdicts = Vec::new();
            for page in rows.each_ref().chunks(page_rows) {
                verdicts.extend(app.post(page).await);
            }
            assert_eq!(verdicts, ["ok", "address_at_missing"]);
            assert_eq!(app.alarms().await, ["requests_refused"]);
            assert_eq!(app.world.mailer.call_count(), 0);
            if is_for_ada {
                app.store(replace("a", "Tuesday")).await;
                assert_eq!(app.alarms().await, Vec::<Json>::new());
            }
        }
    }
}

#[tokio::test]
async fn a_flag_may_be_a_number_as_sql_writes_it() {
    let app = App::new().await;
    for (key, flags) in [("a", [1, 0]), ("b", [0, 1])] {
        app.store(plain(key, "Monday")).await;
        let flags = json!({ "replace": flags[0], "cancel": flags[1] });
        app.store(with(plain(key, "Tuesday"), flags)).await;
    }
    assert_eq!(app.waiting().await, ["Tuesday"]);
}

#[tokio::test]
async fn a_deployment_cures_only_the_last_row_and_refuses_no_repetition() {
    let mut app = App::new().await;
    let recorded = app.commit(replace("recorded", "recorded"));
    app.post(&[&recorded]).await;
    app.store(plain("outlives", "outlives its family")).await;
    let usual = app.world.config.policy;
    app.world.config.policy = config_without_family("notice", &app.world.config).policy;
    let rows = [
        plain("canceled", "canceled"),
        cancel("canceled"),
        replace("moved", "Monday"),
        replace("moved", "Tuesday"),
    ];
    let rows = rows.map(|intent| app.commit(intent));
    for row in &rows {
        assert_eq!(app.post(&[row]).await, ["family_unknown"]);
    }
    assert_eq!(app.post(&[&recorded, &app.commit(cancel("outlives"))]).await, ["ok"; 2]);

    app.world.config.policy = usual;
    for row in [&rows[0], &rows[3], &rows[2], &rows[1]] {
        assert_eq!(app.post(&[row]).await, ["ok"]);
    }
    assert_eq!(app.sent().await, ["recorded", "Tuesday"]);
}

#[tokio::test]
async fn a_row_from_the_far_future_does_not_outrank_the_later_ones() {
    let app = App::new().await;
    let far = app.world.now().plus(48 * HOUR).get();
    app.post(&[&with(app.commit(cancel("a")), json!({ "committedAt": far }))])
        .await;
    app.store(replace("a", "Monday")).await;
    assert_eq!(app.sent().await, ["Monday"]);
}

#[tokio::test]
async fn a_late_retry_of_a_request_undoes_no_newer_one() {
    let app = App::new().await;
    let world = &app.world;
    // The app's clock is behind.
    let at = |ms: i64| json!({ "requestedAt": world.now().minus(HOUR).get() + ms });
    world.record_one(plain("a", "Sunday")).await;
    let monday = with(replace("a", "Monday"), at(1));
    world.record_one(monday.clone()).await;
    let tuesday = world.record_one(with(replace("a", "Tuesday"), at(2))).await;
    let retried = world.submit(APP, &[monday]).await.body["intents"][0].take();
    assert_eq!((&retried["id"], &retried["duplicate"]), (&json!(tuesday), &json!(true)));
    assert_eq!(app.waiting().await, ["Tuesday"]);
    for subject in ["Wednesday", "Thursday"] {
        world.record_one(replace("a", subject)).await;
    }
    assert_eq!(app.sent().await, ["Thursday"]);
}

#[tokio::test]
async fn a_request_that_cannot_replace_is_refused_and_ends_nothing() {
    let mut app = App::new().await;
    app.world.record_one(plain("a", "Monday")).await;
    let tuesday = |more| with(replace("a", "Tuesday"), more);
    for (intents, path) in [
        (vec![tuesday(json!({ "revision": 1 }))], "/intents/0/revision"),
        (vec![tuesday(json!({ "id": "digest" }))], "/intents/0/id"),
        (vec![tuesday(json!({ "replace": false, "seq": 1 }))], "/intents/0/seq"),
        (vec![tuesday(json!({ "cancel": true }))], "/intents/0/cancel"),
        (vec![replace("a", "Friday"), tuesday(json!({}))], "/intents/1"),
    ] {
        assert_eq!(app.world.submit(APP, &intents).await.body["errors"][0]["path"], path);
    }
    let replay = json!({ "batch": "b", "intents": [tuesday(json!({}))] });
    let refusal = app.world.post("/v1/replays", APP, &replay).await;
    assert_eq!(refusal.body["errors"][0]["code"], "replace_invalid");
    app.world.config.policy = config_without_family("notice", &app.world.config).policy;
    let refusal = app.world.submit(APP, &[tuesday(json!({}))]).await;
    assert_eq!(refusal.body["errors"][0]["code"], "family_unknown");
    assert_eq!(app.waiting().await, ["Monday"]);
}

#[tokio::test]
async fn a_repeated_replacement_undoes_no_cancellation_that_was_stored_under_another_secret() {
    let (old, new) = ("a:AAAAAAAAAAAAAAAAAAAAAAAA", "b:BBBBBBBBBBBBBBBBBBBBBBBB");
    let with_secrets = |secrets: &[&str]| config_with(&[("KEY_SECRETS", &secrets.join(","))]);
    let mut app = App::new().await;
    app.world.config = with_secrets(&[old, new]);
    let monday = app.commit(replace("a", "Monday"));
    app.post(&[&monday]).await;
    let claim = "UPDATE outbox SET status = 'processing', claim_token = 't', claim_expires_at = updated_at + 60000";
    app.world.sql(claim, vec![]).await;
    // A Worker from before the rotation still runs.
    app.world.config = with_secrets(&[old]);
    app.store(cancel("a")).await;
    app.world.config = with_secrets(&[new, old]);
    app.post(&[&monday]).await;
    app.world.run_without_redelivery_for(10 * MINUTE, MINUTE).await;
    assert_eq!(app.subjects("o.status = 'canceled'").await, ["Monday"]);
}

#[tokio::test]
async fn a_repeated_transaction_does_not_cancel_the_mail_that_an_equal_replacement_has_kept() {
    for first in [plain("a", "Monday"), replace("a", "Monday")] {
        let app = App::new().await;
        app.store(first).await;
        let bodies = app.world.transport.bodies();
        let write = bodies
            .iter()
            .find(|body| body.contains("INSERT INTO intent_keys"))
            .unwrap();
        app.store(replace("a", "Monday")).await;
        app.world.transport.execute_delayed(write);
        assert_eq!(app.sent().await, ["Monday"]);
    }
}

#[tokio::test]
async fn a_worker_does_not_cancel_a_mail_that_an_equal_replacement_wants_again() {
    let app = App::new().await;
    app.store(replace("a", "Monday")).await;
    // The Worker reads the mark, and the replacement arrives before it writes.
    app.world.sql("UPDATE outbox SET called_off_at = 1", vec![]).await;
    let hold_back = "CREATE TRIGGER hold_back AFTER UPDATE OF status ON outbox WHEN NEW.status = 'canceled'
        BEGIN SELECT RAISE(ABORT, 'not yet'); END";
    app.world.sql(hold_back, vec![]).await;
    app.world.consume_all_once().await;
    let bodies = app.world.transport.bodies();
    app.world.sql("DROP TRIGGER hold_back", vec![]).await;
    let write = bodies.iter().rfind(|body| body.contains("status = change.status"));
    assert_eq!(app.subjects("o.status = 'processing'").await, ["Monday"]);
    app.store(replace("a", "Monday")).await;
    app.world.transport.execute_delayed(write.unwrap());
    app.world.run_without_redelivery_for(20 * MINUTE, MINUTE).await;
    assert_eq!(app.subjects("true").await, ["Monday"]);
    assert_eq!(app.sent().await, ["Monday"]);
}
