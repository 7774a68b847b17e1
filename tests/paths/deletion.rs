//! Tests of `DELETE_AFTER_DAYS`: which finished mails the relay deletes, how many in one run, and that unsubscribe
//! links and complaints still work afterwards. Pruning is the earlier step, which removes only a mail's personal data.
//!
//! The relay does the cleaning up.

use sealpost_testkit::{
    APP, AckOrRetry, DAY, HOUR, MINUTE, Request, TestWorld, config_with, integer, list_items, message_ids, notice_to,
    notice_with_key, ok, operator_get, operator_post, post_provider_event, queue_provider_event, resolve, try_config,
    unknown_mails,
};
use serde_json::{Value as Json, json};

const DELETE_AFTER_TEN_DAYS: (&str, &str) = ("DELETE_AFTER_DAYS", "10");
pub const SETTINGS: &[(&str, &str)] = &[DELETE_AFTER_TEN_DAYS];

async fn world_with_deletion() -> TestWorld {
    TestWorld::with(config_with(SETTINGS)).await
}

async fn query_integer(world: &TestWorld, sql: &'static str) -> i64 {
    integer(&world.sql(sql, vec![]).await[0][0])
}

async fn mail_count(world: &TestWorld) -> i64 {
    query_integer(world, "SELECT count(*) FROM outbox").await
}

/// Advances the clock by `days`, runs the relay once, and asserts that its clean-up succeeded.
async fn advance_days_and_tick(world: &TestWorld, days: u32) {
    world.run_without_redelivery_for(days * DAY, days * DAY).await;
    assert_eq!(world.logs.count("prune_failed"), 0);
}

fn announcement(key: &str, to: &str) -> Json {
    let mut intent = notice_to(key, to);
    intent["family"] = json!("announcement");
    intent["locale"] = json!("en");
    intent
}

/// Sends a mail, and returns its state.
async fn send(world: &TestWorld, intent: Json) -> String {
    let id = world.record_one(intent).await;
    world.run_without_redelivery_for(MINUTE, MINUTE).await;
    world.status(&id).await
}

#[tokio::test]
async fn the_database_does_not_grow_over_200_days_of_steady_traffic() {
    let mut world = TestWorld::with(crate::webhook::config()).await;
    world.config.timing = config_with(SETTINGS).timing;
    let mut row_counts = Vec::new();
    let mut page_counts = Vec::new();
    // Each day sends five mails, by the API, the letterbox table and a replay.
    for day in 0..200 {
        let key = |kind: &str| format!("{kind}-{day:03}");
        let several = notice_to(&key("several"), json!(["ada@example.com", "bo@example.com"]));
        let newsletter = announcement(&key("news"), &format!("reader{day}@example.com"));
        world
            .record(&[notice_with_key(&key("plain")), several, newsletter])
            .await;
        world
            .put_in_letterbox(&key("letter"), &notice_with_key(&key("letter")).to_string())
            .await;
        let replay = json!({ "batch": "nightly", "intents": [notice_with_key(&key("replay"))] });
        assert_eq!(world.post("/v1/replays", APP, &replay).await.status, 202);
        world.tick().await;
        world.consume_all_once().await;
        let last = message_ids(&world).pop().unwrap();
        post_provider_event(&world, &key("event"), &last, "email.delivered", json!({})).await;
        // The app gets five `email.sent` events and one `email.delivered`.
        assert_eq!(world.run_webhook().await.len(), 6);
        world.clock.advance(DAY);
        // Measure rows and pages on the 40th and the last day. Two tables of daily statistics are meant to grow.
        if [39, 199].contains(&day) {
            let is_daily = |row: &String| row.starts_with("outbox_rates:") || row.starts_with("reconciliations:");
            let rows = world
                .dump_database()
                .await
                .into_iter()
                .filter(|row| !is_daily(row))
                .count();
            row_counts.push(rows);
            page_counts.push(query_integer(&world, "SELECT * FROM pragma_page_count").await);
        }
    }
    assert_eq!(row_counts[0], row_counts[1], "rows, but for the daily counts");
    assert!(
        page_counts[1] <= page_counts[0] + 12,
        "the daily counts take a few pages: {page_counts:?}"
    );
    // The statistics still count all 1,000 mails (the day -1 holds totals, and is skipped). The daily check for lost
    // rows, the reconciliation, has never found a difference.
    world.tick().await;
    assert_eq!(
        query_integer(&world, "SELECT sum(sent) FROM outbox_rates WHERE day >= 0").await,
        1_000
    );
    assert_eq!(
        query_integer(&world, "SELECT max(abs(recorded - counted)) FROM reconciliations").await,
        0
    );
    assert_eq!(
        (world.mailer.accepted_count(), world.logs.count("prune_failed")),
        (1_000, 0)
    );
}

#[tokio::test]
async fn nothing_is_deleted_or_indexed_without_the_setting() {
    let world = TestWorld::new().await;
    let ids = world.record_notices(1).await;
    world.consume_all_once().await;
    advance_days_and_tick(&world, 4_000).await;
    // The same request still finds the same mail.
    assert_eq!(world.record_notices(1).await, ids);
    // The schema has only the table itself, without the index that deletion needs.
    assert_eq!(
        query_integer(
            &world,
            "SELECT count(*) FROM sqlite_schema WHERE tbl_name = 'intent_keys'"
        )
        .await,
        1
    );
    // The setting's own limits: it must be at least 8 days, and no mail is deleted before it is due for pruning
    // (`RETENTION_MS`, 30 days here).
    assert!(try_config(&[("DELETE_AFTER_DAYS", "7")]).is_err());
    let longer = config_with(&[DELETE_AFTER_TEN_DAYS, ("RETENTION_MS", "2592000000")]);
    assert_eq!(longer.timing.delete_after, Some(30 * DAY));
}

#[tokio::test]
async fn a_request_repeated_after_deletion_is_a_new_mail_and_reuses_no_sequence_number() {
    let world = world_with_deletion().await;
    let first = world.record_notices(1).await;
    world.consume_all_once().await;
    advance_days_and_tick(&world, 9).await;
    assert_eq!(world.record_notices(1).await, first);
    let last_event = query_integer(&world, "SELECT max(seq) FROM events").await;
    advance_days_and_tick(&world, 1).await;
    assert!(!world.dump_database().await.iter().any(|row| row.contains(&first[0])));
    assert_eq!(world.deliver_ids(&[&first[0]]).await, [AckOrRetry::Acknowledge]);
    // The app's event feed starts after the deleted events.
    ok(world.get("/v1/events", APP).await);
    assert_eq!(
        query_integer(&world, "SELECT kept_after FROM outbox_feed").await,
        last_event
    );
    assert_eq!(send(&world, notice_with_key("n0")).await, "sent");
    assert_eq!(
        (
            query_integer(&world, "SELECT seq FROM outbox").await,
            world.mailer.accepted_count()
        ),
        (2, 2)
    );
    assert_eq!(
        query_integer(&world, "SELECT min(seq) FROM events").await,
        last_event + 1
    );
}

#[tokio::test]
async fn the_reconciliation_distinguishes_a_lost_row_from_a_deleted_one() {
    let world = world_with_deletion().await;
    world.record_notices(3).await;
    world.consume_all_once().await;
    advance_days_and_tick(&world, 10).await;
    // Three mails have been deleted. Record two more, and remove the first of them as if by accident.
    world.lose_row(&world.record_notices(2).await[0]).await;
    advance_days_and_tick(&world, 2).await;
    let day = list_items(&world, "/v1/reconciliation").await.remove(0);
    assert_eq!(json!([day["recorded"], day["missing"]]), json!([5, 1]));
    let found = ok(operator_get(&world, &format!("/v1/reconciliation/{}", day["day"].as_str().unwrap())).await);
    assert_eq!(found["missing"], json!([{ "firstSeq": 4, "lastSeq": 4 }]));
}

#[tokio::test]
async fn old_and_new_unsubscribe_links_work_after_the_mail_is_deleted() {
    struct Case {
        link_has_query: bool,
        stored_links: i64,
    }
    // A link whose query identifies the recipient (`link_has_query`) needs no stored row. An older link has no query,
    // so one row is kept for it in `outbox_links`.
    let cases = [
        Case {
            link_has_query: true,
            stored_links: 0,
        },
        Case {
            link_has_query: false,
            stored_links: 1,
        },
    ];
    for Case {
        link_has_query,
        stored_links,
    } in cases
    {
        let mut world = TestWorld::new().await;
        let newsletter = |key| announcement(key, "ada@example.com");
        send(&world, newsletter("first")).await;
        let header = world.mailer.accepted_json()[0]["headers"]["List-Unsubscribe"].clone();
        let link = header.as_str().unwrap().trim_matches(['<', '>']);
        let (path, query) = link
            .trim_start_matches("https://mail.example.com")
            .split_once('?')
            .unwrap();
        if !link_has_query {
            // Make the mail one whose unsubscribe link may lack `for=`.
            world.sql("UPDATE outbox SET standalone_request = NULL", vec![]).await;
        }
        world.config = config_with(SETTINGS);
        advance_days_and_tick(&world, 400).await;
        assert_eq!(
            (
                mail_count(&world).await,
                query_integer(&world, "SELECT count(*) FROM outbox_links").await
            ),
            (0, stored_links)
        );
        let waiting = world.record_one(newsletter("waits")).await;
        // Unsubscribe, and then resubscribe. Columns: the form's body, and the key and state of the next newsletter.
        for (body, key, status) in [("", "unwanted", "suppressed"), ("again=yes", "wanted", "sent")] {
            let request = Request {
                method: "POST",
                path,
                query: link_has_query.then_some(query),
                body: Some(body.as_bytes()),
                ..Request::default()
            };
            assert_eq!(world.handle(&request).await.status, 200);
            assert_eq!(world.cause(&waiting).await, "unsubscribed");
            assert_eq!(send(&world, newsletter(key)).await, status);
        }
    }
}

/// A complaint about a deleted mail must block its recipient, and must not count as proof that a similar mail was sent.
#[tokio::test]
async fn a_late_complaint_suppresses_and_proves_no_other_mail() {
    for provider in ["resend", "cloudflare"] {
        let world = TestWorld::with(config_with(&[
            DELETE_AFTER_TEN_DAYS,
            ("PROVIDER", provider),
            ("EMAIL", "a binding"),
        ]))
        .await;
        send(&world, notice_with_key("n0")).await;
        advance_days_and_tick(&world, 10).await;
        // This mail's outcome is unknown, and it has the deleted mail's recipient and subject.
        let similar_mail = unknown_mails(&world, 1).await.remove(0);
        let deleted = message_ids(&world).remove(0);
        if provider == "resend" {
            post_provider_event(&world, "late", &deleted, "email.complained", json!({})).await;
        } else {
            queue_provider_event(&world, &deleted, "email.complained").await;
        }
        advance_days_and_tick(&world, 400).await;
        assert_eq!(world.status(&similar_mail).await, "unknown", "{provider}");
        assert_eq!(
            send(&world, notice_to("next", "n0@example.com")).await,
            "suppressed",
            "{provider}"
        );
    }
}

#[tokio::test]
async fn mails_that_are_still_needed_stay_and_hold_up_no_other() {
    let world = world_with_deletion().await;
    // Two mails may or may not have been sent. An operator sends one of them again. Both stay, and so does the copy.
    let unknown = unknown_mails(&world, 2).await;
    assert!(
        resolve(
            &world,
            &unknown[0],
            &json!({ "verdict": "send_again", "note": "a test" })
        )
        .await
        .status
            < 300
    );
    let mut later = notice_with_key("later");
    later["notBefore"] = json!(world.clock.now().plus(25 * DAY).to_string());
    let ids = world
        .record(&[
            later,
            notice_with_key("dead"),
            notice_with_key("copied"),
            notice_with_key("deadline"),
        ])
        .await;
    let (scheduled, unsendable, copied, with_deadline) = (&ids[0], &ids[1], &ids[2], &ids[3]);
    // A canceled mail stays until the time for which it was scheduled, on day 25.
    ok(world.cancel(scheduled).await);
    // A mail that cannot be sent stays for an operator.
    world.lose_content(unsendable).await;
    // A mail stays until its deadline. 9e12 is a time far in the future.
    let deadline = "UPDATE outbox SET not_after = 9e12 WHERE id = ?1";
    world.sql(deadline, vec![with_deadline.as_str().into()]).await;
    // A mail stays while an invitation, pledge or application refers to it.
    for (flow, body) in [
        ("invitations", crate::deployments::invitation(0)),
        ("pledges", crate::deployments::pledge()),
        (
            "applications",
            json!({ "id": "app-0001", "name": "Ada", "email": "ada@example.com", "programme": "Art" }),
        ),
        ("applications/app-0001/decision", json!({ "decision": "accepted" })),
    ] {
        assert_eq!(world.post(&format!("/v1/flows/{flow}"), APP, &body).await.status, 202);
    }
    world.run_without_redelivery_for(MINUTE, MINUTE).await;
    // A sent mail of which a copy was requested stays, and so does the copy.
    assert_eq!(
        crate::send_again::request_copy(&world, copied, json!({})).await.status,
        202
    );
    let needed_count = mail_count(&world).await;
    // Nothing needs this newest mail, so it alone is gone on day 20.
    send(&world, notice_with_key("plain")).await;
    advance_days_and_tick(&world, 20).await;
    assert_eq!(mail_count(&world).await, needed_count);
    advance_days_and_tick(&world, 20).await;
    assert_eq!(
        mail_count(&world).await,
        needed_count - 1,
        "the canceled mail's time has passed"
    );
}

#[tokio::test]
async fn deletion_waits_for_the_webhook_the_last_provider_event_and_a_running_backup() {
    let mut world = TestWorld::with(crate::webhook::config()).await;
    world.config.timing = config_with(SETTINGS).timing;
    // Start the webhook before the mail exists. Its event is then left unposted for 20 days.
    world.run_webhook().await;
    send(&world, notice_with_key("one")).await;
    advance_days_and_tick(&world, 20).await;
    assert_eq!(world.run_webhook().await.len(), 1);
    post_provider_event(&world, "late", &message_ids(&world)[0], "email.opened", json!({})).await;
    assert_eq!(world.run_webhook().await.len(), 1);
    // The provider event is stored for seven days, and keeps its mail that long. After that, only the backup does.
    advance_days_and_tick(&world, 6).await;
    // Pretend that a backup is reading the database. 9e12 is a time far in the future.
    world
        .sql("UPDATE outbox_backup SET reading = 'b', read_at = 9e12", vec![])
        .await;
    advance_days_and_tick(&world, 2).await;
    assert_eq!(mail_count(&world).await, 1);
    world.sql("UPDATE outbox_backup SET reading = NULL", vec![]).await;
    world.run_without_redelivery_for(HOUR, HOUR).await;
    assert_eq!(mail_count(&world).await, 0);
}

/// The test inserts 24,000 old sent mails, whose unsubscribe links may lack `for=`.
#[tokio::test]
async fn a_tick_with_the_default_budget_prunes_21000_mails_or_deletes_11000() {
    struct Case {
        delete_after_days: &'static str,
        unpruned_mails: i64,
        remaining_mails: i64,
    }
    let mut world = TestWorld::new().await;
    let insert_mails = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 24000)
      INSERT INTO outbox (id, family, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash,
        idempotency_key, status, cause, provider_message_id, letter_bytes, created_at, updated_at, settled_at)
      SELECT 'ntc_years' || i, 'notice', 'f', 1, 'k1', 'h' || i, 'key' || i, 'sent', 'x', 'm' || i, 30000, 1, 1, 1 FROM n";
    world.sql(insert_mails, vec![]).await;
    world
        .sql(
            "INSERT INTO intent_keys (key, secret_id, outbox_id) SELECT 'k' || seq, 'k1', id FROM outbox",
            vec![],
        )
        .await;
    // The cases are successive runs of the relay.
    let cases = [
        Case {
            delete_after_days: "",
            unpruned_mails: 2_900,
            remaining_mails: 24_000,
        },
        Case {
            delete_after_days: "",
            unpruned_mails: 0,
            remaining_mails: 24_000,
        },
        Case {
            delete_after_days: "10",
            unpruned_mails: 0,
            remaining_mails: 12_750,
        },
        Case {
            delete_after_days: "10",
            unpruned_mails: 0,
            remaining_mails: 1_500,
        },
        Case {
            delete_after_days: "10",
            unpruned_mails: 0,
            remaining_mails: 0,
        },
    ];
    for Case {
        delete_after_days,
        unpruned_mails,
        remaining_mails,
    } in cases
    {
        world.config = config_with(&[("SUBREQUEST_BUDGET", ""), ("DELETE_AFTER_DAYS", delete_after_days)]);
        world.tick().await;
        assert!(world.transport.take_round_trips() < 50);
        let found = query_integer(&world, "SELECT count(*) FROM outbox WHERE pruned_at IS NULL").await;
        assert_eq!((found, mail_count(&world).await), (unpruned_mails, remaining_mails));
    }
    // All mails are deleted now, and their unsubscribe links must still work.
    sealpost_testkit::click_unsubscribe_link(&world, "ntc_years1").await;
    // Deletion leaves a gap in the sequence numbers. Even a gap of a million must not give a search empty pages.
    world.skip_sequence_numbers(1_000_000).await;
    world.record_notices(1).await;
    let found = ok(operator_post(&world, "/v1/mails/search", &json!({})).await);
    assert_eq!(found["next"], Json::Null, "a search does not page through the gap");
}

/// Deletion needs an index on `intent_keys`. A restore creates it before it inserts rows, because one transaction could
/// not build it on a large table.
#[tokio::test]
async fn a_restore_creates_the_deletion_index_before_inserting_keys() {
    let world = world_with_deletion().await;
    let keys = json!({ "backup": "bkp_large", "table": "intent_keys", "columns": ["key"], "rows": [] });
    for step in ["begin-restore", "insert"] {
        ok(operator_post(&world, &format!("/v1/backup/{step}"), &keys).await);
    }
    assert_eq!(
        query_integer(
            &world,
            "SELECT count(*) FROM sqlite_schema WHERE name = 'outbox_deletion_intent_keys'"
        )
        .await,
        1
    );
}
