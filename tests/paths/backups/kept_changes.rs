//! Tests that a restore applies the replacements and cancellations of the present database to the backup's mails.

use sealpost::db::backup::TABLES;
use sealpost::mail::time::Millis;
use sealpost::ports::World as _;
use sealpost_testkit::{APP, DAY, MINUTE, TestWorld, list_items, notice_to, ok, operator_post, resolve, text};
use serde_json::{Value, json};

use super::kept::{restore, restore_up_to};
use super::{close, lift_pause_and_run, snapshot};
use crate::flows::renewals::{notice, submit_notices};
use crate::send_again::request_copy;

/// Hands over a row with at most one flag, and returns the request.
async fn post(world: &TestWorld, key: Value, flag: &str, subject: &str, due_at: Option<Millis>) -> Value {
    world.clock.advance(MINUTE);
    let mut intent = notice_to("", "ada@example.com");
    intent["idempotencyKey"] = key;
    intent["content"]["subject"] = json!(subject);
    if !flag.is_empty() {
        intent[flag] = json!(true);
    }
    if let Some(due_at) = due_at {
        intent["notBefore"] = json!(due_at.to_string());
    }
    let rows = json!({ "rows": [{ "committedAt": world.now().get(), "intent": intent.to_string() }] });
    let response = ok(world.post("/v1/outbox", APP, &rows).await);
    assert!(response["rows"][0]["id"].is_string(), "{response}");
    rows
}

/// Puts an empty database in place of the present one. A restore keeps nothing of mails that have expired.
async fn lose_database(world: &TestWorld, empty: &[Value]) {
    let expire = "UPDATE outbox SET status = 'expired', cause = 'window_missed', settled_at = 1, relay_at = NULL,
        dead_class = NULL, delivery = NULL, delivery_rank = NULL, provider_message_id = NULL,
        called_off_at = NULL, first_id = NULL, id_status = NULL, copy_of = NULL";
    for sql in [expire, "DELETE FROM outbox_key_changes"] {
        world.sql(sql, vec![]).await;
    }
    restore(world, empty).await;
    lift_pause_and_run(world).await;
    assert_eq!(states(world).await, [""; 0]);
}

/// The subjects of the backup's mails that may still be sent, by a Worker or by an operator's verdict.
async fn wanted(world: &TestWorld) -> Vec<String> {
    let sql = "SELECT l.body ->> '$.content.subject' FROM outbox o JOIN letters l ON l.outbox_id = o.id
        WHERE o.settled_at IS NULL AND o.called_off_at IS NULL AND o.resolved_at IS NULL ORDER BY o.seq";
    Vec::from_iter(world.sql(sql, vec![]).await.iter().map(|row| text(&row[0])))
}

async fn states(world: &TestWorld) -> Vec<String> {
    let sql = "SELECT coalesce(l.body ->> '$.content.subject', 'later') || ' ' || o.status
        FROM outbox o LEFT JOIN letters l ON l.outbox_id = o.id ORDER BY o.seq";
    let rows = world.sql(sql, vec![]).await;
    Vec::from_iter(rows.iter().map(|row| text(&row[0])))
}

#[tokio::test]
async fn a_change_ends_the_mails_that_only_the_backup_has() {
    for steps_before_interruption in (TABLES.len() - 2..TABLES.len() + 24).step_by(2) {
        let world = TestWorld::new().await;
        let empty = snapshot(&world).await;
        let tomorrow = Some(world.now().plus(DAY));
        for key in ["7", "sent", "moved", "equal", "untouched"] {
            post(&world, json!(key), "replace", key, tomorrow).await;
        }
        post(&world, json!("due"), "replace", "due", None).await;
        let backup = snapshot(&world).await;
        lose_database(&world, &empty).await;

        post(&world, json!(7), "cancel", "", None).await;
        post(&world, json!("due"), "cancel", "", None).await;
        post(&world, json!("sent"), "replace", "sent again", None).await;
        world.consume_all_once().await;
        let moved = post(&world, json!("moved"), "replace", "moved again", tomorrow).await;
        let equal = post(&world, json!("equal"), "replace", "equal", tomorrow).await;
        close(&world).await;
        if !restore_up_to(&world, &backup, steps_before_interruption).await {
            assert!(restore_up_to(&world, &backup, 1_000).await);
        }

        for rows in [&moved, &equal] {
            ok(world.post("/v1/outbox", APP, rows).await);
        }
        let expected = [
            "7 canceled",
            "sent canceled",
            "moved canceled",
            "equal pending",
            "untouched pending",
            "due unknown",
            "later sent",
            "moved again pending",
        ];
        assert_eq!(states(&world).await, expected, "{steps_before_interruption}");
        let called_off = "SELECT id FROM outbox WHERE status = 'unknown' AND called_off_at IS NOT NULL";
        assert_eq!(world.sql(called_off, vec![]).await.len(), 1);
    }
}

#[tokio::test]
async fn a_replacement_that_one_restore_has_dropped_returns_with_a_later_backup() {
    let world = TestWorld::new().await;
    let tomorrow = Some(world.now().plus(DAY));
    post(&world, json!("a"), "replace", "Monday", tomorrow).await;
    let earlier = snapshot(&world).await;
    post(&world, json!("a"), "replace", "Tuesday", tomorrow).await;
    let later = snapshot(&world).await;
    restore(&world, &earlier).await;
    assert_eq!(states(&world).await, ["Monday canceled"]);
    restore(&world, &later).await;
    assert_eq!(states(&world).await, ["Monday canceled", "Tuesday pending"]);
}

#[tokio::test]
async fn a_key_that_both_databases_have_taken_keeps_one_mail() {
    let world = TestWorld::new().await;
    let empty = snapshot(&world).await;
    let tomorrow = Some(world.now().plus(DAY));
    let again = async |rows: &Value| ok(world.post("/v1/outbox", APP, rows).await);
    let plain = post(&world, json!("plain"), "", "plain", tomorrow).await;
    let twin = post(&world, json!("twin"), "replace", "twin", None).await;
    let older = post(&world, json!("newer"), "replace", "older", None).await;
    post(&world, json!("newer"), "replace", "newer", tomorrow).await;
    post(&world, json!("marked"), "replace", "marked", tomorrow).await;
    let mark = "UPDATE outbox SET called_off_at = 1 WHERE seq = (SELECT max(seq) FROM outbox)";
    world.sql(mark, vec![]).await;
    let backup = snapshot(&world).await;
    lose_database(&world, &empty).await;

    let id = again(&plain).await["rows"][0]["id"].take();
    let cancel = format!("/v1/intents/{}/cancel", id.as_str().unwrap());
    ok(world.post(&cancel, APP, &json!({})).await);
    for rows in [&twin, &older] {
        world.clock.advance(MINUTE);
        again(rows).await;
        world.consume_all_once().await;
    }
    assert_eq!(states(&world).await, ["plain canceled", "twin sent", "older sent"]);
    post(&world, json!("marked"), "replace", "marked", tomorrow).await;
    restore(&world, &backup).await;

    again(&twin).await;
    assert_eq!(wanted(&world).await, ["newer", "marked"]);
    let expected = [
        "plain canceled",
        "twin canceled",
        "older canceled",
        "newer pending",
        "marked pending",
        "later canceled",
        "later sent",
        "later sent",
    ];
    assert_eq!(states(&world).await, expected);
}

/// Hands the rows over again, and returns the id and the status of the mail with the key `a`.
async fn repeat(world: &TestWorld, rows: &Value) -> (String, Value) {
    ok(world.post("/v1/outbox", APP, rows).await);
    let key = json!({ "family": "notice", "idempotencyKey": "a" });
    let mut mail = ok(world.post("/v1/keys/status", APP, &key).await)["intents"][0].take();
    (mail["id"].as_str().unwrap().to_owned(), mail["status"].take())
}

#[tokio::test]
async fn a_request_that_both_databases_have_taken_reports_the_mail_that_got_further_and_goes_out_once() {
    // What the backup has, what the present database has, the operator's verdict on that, and the result.
    let cases = [
        ("waiting", "sent", "", "sent"),
        ("waiting", "canceled", "", "unknown"),
        ("sent", "canceled", "", "sent"),
        ("failed", "sent", "", "sent"),
        ("waiting", "unknown", "", "unknown"),
        ("waiting", "unknown", "sent", "sent"),
        ("failed", "unknown", "sent", "sent"),
    ];
    for (flag, case) in ["", "replace"]
        .into_iter()
        .flat_map(|flag| cases.map(|case| (flag, case)))
    {
        let (in_backup, in_present, verdict, status) = case;
        let world = TestWorld::new().await;
        let bring = async |id: &str, state: &str| {
            match state {
                "canceled" => drop(ok(world
                    .post(&format!("/v1/intents/{id}/cancel"), APP, &json!({}))
                    .await)),
                "failed" => world.mailer.fault_once("refuse"),
                "unknown" => world.mailer.fault_once("internal_error"),
                _ => {}
            }
            if state != "waiting" {
                world.consume_all_once().await;
            }
        };
        let empty = snapshot(&world).await;
        let rows = post(&world, json!("a"), flag, "Monday", None).await;
        let (first, _) = repeat(&world, &rows).await;
        bring(&first, in_backup).await;
        let backup = snapshot(&world).await;
        lose_database(&world, &empty).await;
        // The provider has forgotten the idempotency key by then.
        world.clock.advance(2 * DAY);
        let (second, _) = repeat(&world, &rows).await;
        bring(&second, in_present).await;
        restore(&world, &backup).await;

        if !verdict.is_empty() {
            let message_id = (verdict == "sent").then_some("from-the-log");
            let verdict = json!({ "verdict": verdict, "messageId": message_id, "note": "log" });
            ok(resolve(&world, &second, &verdict).await);
        }
        assert_eq!(repeat(&world, &rows).await, (first.clone(), json!(status)), "{case:?}");
        if in_present == "sent" {
            let feed = ok(world.get("/v1/events", APP).await).to_string();
            assert!(
                !feed.contains("sealpost.unknown") && !feed.contains("sealpost.canceled"),
                "{case:?}"
            );
        }
        let calls = world.mailer.call_count();
        resolve(&world, &first, &json!({ "verdict": "send_again", "note": "log" })).await;
        let retry = json!({ "scope": "failed" });
        ok(operator_post(&world, "/v1/queues/main/retry-dead", &retry).await);
        lift_pause_and_run(&world).await;
        assert_eq!(world.mailer.call_count(), calls, "{flag} {case:?}");
    }
}

#[tokio::test]
async fn the_waiting_copy_of_a_mail_gives_way_with_it() {
    let world = TestWorld::new().await;
    let empty = snapshot(&world).await;
    let rows = post(&world, json!("a"), "", "Monday", None).await;
    world.mailer.fault_once("refuse");
    world.consume_all_once().await;
    let id = text(&world.sql("SELECT id FROM outbox", vec![]).await[0][0]);
    assert_eq!(request_copy(&world, &id, json!({})).await.status, 202);
    assert_eq!(states(&world).await, ["Monday failed", "Monday enqueued"]);
    let backup = snapshot(&world).await;
    lose_database(&world, &empty).await;

    ok(world.post("/v1/outbox", APP, &rows).await);
    world.consume_all_once().await;
    restore(&world, &backup).await;
    assert_eq!(wanted(&world).await, [""; 0]);
}

#[tokio::test]
async fn a_renewal_notice_stays_with_its_highest_revision_whichever_database_has_that() {
    let waiting = "SELECT id FROM outbox WHERE relay_at IS NOT NULL";
    for (in_backup, in_present) in [(2, 1), (1, 2)] {
        let world = TestWorld::new().await;
        let empty = snapshot(&world).await;
        submit_notices(&world, &[notice(in_backup, 20)]).await;
        let backup = snapshot(&world).await;
        lose_database(&world, &empty).await;

        submit_notices(&world, &[notice(in_present, 6)]).await;
        world.run_without_redelivery_for(5 * DAY, DAY / 2).await;
        assert_eq!(states(&world).await, ["later sent"]);
        restore(&world, &backup).await;
        assert_eq!(
            world.sql(waiting, vec![]).await.len(),
            usize::from(in_backup > in_present)
        );
        submit_notices(&world, &[notice(3, 25)]).await;
        assert_eq!(world.sql(waiting, vec![]).await.len(), 1, "{in_backup}");
    }
}

#[tokio::test]
async fn a_backfill_or_other_content_under_the_same_key_stops_the_backups_mail_too() {
    for (flag, is_backfill) in [("", false), ("", true), ("replace", true)] {
        let world = TestWorld::new().await;
        let empty = snapshot(&world).await;
        let rows = post(&world, json!("a"), flag, "At 9:00", None).await;
        let backup = snapshot(&world).await;
        lose_database(&world, &empty).await;
        if is_backfill {
            let replay = json!({ "batch": "b", "mode": "backfill", "intents": [notice_to("a", "ada@example.com")] });
            ok(world.post("/v1/replays", APP, &replay).await);
        } else {
            post(&world, json!("a"), "", "At 9:05", None).await;
            world.consume_all_once().await;
        }
        restore(&world, &backup).await;
        assert_eq!(wanted(&world).await, [""; 0], "{flag} {is_backfill}");
        let status = if is_backfill { "external" } else { "sent" };
        assert_eq!(repeat(&world, &rows).await.1, status);
    }
}

#[tokio::test]
async fn the_backups_mail_takes_a_verdict_once_the_other_of_its_key_proves_unsent() {
    for (verdict, sent) in [("sent", 0), ("send_again", 1)] {
        let world = TestWorld::new().await;
        let empty = snapshot(&world).await;
        let rows = post(&world, json!("a"), "", "Monday", None).await;
        let (first, _) = repeat(&world, &rows).await;
        let backup = snapshot(&world).await;
        lose_database(&world, &empty).await;
        let (second, _) = repeat(&world, &rows).await;
        world.mailer.fault_once("internal_error");
        world.consume_all_once().await;
        restore(&world, &backup).await;

        ok(resolve(&world, &second, &json!({ "verdict": "not_sent", "note": "log" })).await);
        let listed = list_items(&world, "/v1/unknown").await;
        assert_eq!(json!([listed[0]["id"], listed[0]["cause"]]), json!([first, "restored"]));
        let message_id = (verdict == "sent").then_some("from-the-log");
        let verdict = json!({ "verdict": verdict, "messageId": message_id, "note": "log" });
        assert!(resolve(&world, &first, &verdict).await.status < 300);
        lift_pause_and_run(&world).await;
        assert_eq!(world.mailer.accepted_count(), sent);
        assert_eq!(repeat(&world, &rows).await.1, "sent");
        let feed = ok(world.get("/v1/events", APP).await).to_string();
        assert!(!feed.contains("email.failed"));
    }
}

#[tokio::test]
async fn a_resend_gets_a_key_of_its_own_even_if_the_kept_mails_id_ends_in_its_number() {
    let world = TestWorld::new().await;
    let empty = snapshot(&world).await;
    let rows = post(&world, json!("a"), "", "Monday", None).await;
    let (first, _) = repeat(&world, &rows).await;
    let backup = snapshot(&world).await;
    let second = loop {
        lose_database(&world, &empty).await;
        let (second, _) = repeat(&world, &rows).await;
        if second.ends_with('2') {
            break second;
        }
    };
    world.mailer.fault_once("internal_error");
    world.consume_all_once().await;
    restore(&world, &backup).await;

    ok(resolve(&world, &second, &json!({ "verdict": "not_sent", "note": "log" })).await);
    resolve(&world, &first, &json!({ "verdict": "send_again", "note": "log" })).await;
    lift_pause_and_run(&world).await;
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn the_backups_mail_stays_if_the_other_of_its_key_is_another_persons_or_an_earlier_version() {
    for (is_backfill, has_earlier_version) in [(false, false), (true, false), (true, true)] {
        let world = TestWorld::new().await;
        let empty = snapshot(&world).await;
        if has_earlier_version {
            post(&world, json!("a"), "replace", "Monday", None).await;
            world.consume_all_once().await;
        }
        let flag = if is_backfill { "replace" } else { "" };
        post(&world, json!("a"), flag, "Tuesday", Some(world.now().plus(DAY))).await;
        let backup = snapshot(&world).await;
        lose_database(&world, &empty).await;
        if is_backfill {
            let replay = json!({ "batch": "b", "mode": "backfill", "intents": [notice_to("a", "ada@example.com")] });
            ok(world.post("/v1/replays", APP, &replay).await);
        } else {
            world.record_one(notice_to("a", "bob@example.com")).await;
            world.consume_all_once().await;
        }
        restore(&world, &backup).await;
        assert_eq!(wanted(&world).await, ["Tuesday"], "{is_backfill}");
    }
}
