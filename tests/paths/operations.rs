//! Tests of operators' actions such as purge, pause and try-now. A dry run changes nothing, an operation with an
//! `orderId` (its idempotency key) runs once, and a purge spares mails that the provider may have accepted.
//!
//! A purge cancels waiting mails in bulk, and try-now ends their retry delay.

use serde_json::json;

use sealpost_testkit::{
    DatabaseFault, HOUR, MINUTE, SECOND, TestWorld, notice_with_key, operator_get, operator_post,
    pipeline_dead_letters, status_and_code, unknown_mail,
};

const PURGE: &str = "/v1/queues/main/purge";

fn in_an_hour(world: &TestWorld) -> String {
    world.clock.now().plus(HOUR).to_string()
}

#[tokio::test]
async fn a_dry_run_changes_nothing() {
    // First create something for each operation to act on.
    let mut world = TestWorld::new().await;
    // A mail whose response was lost becomes `unknown` after a day.
    let unknown = world.record_one(notice_with_key("unknown")).await;
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    world.clock.advance(25 * HOUR);
    world.deliver_ids(&[&unknown]).await;
    // A vanished row appears in that day's reconciliation report.
    world.skip_sequence_numbers(1).await;
    world.clock.advance(27 * HOUR);
    world.tick().await;
    let day = operator_get(&world, "/v1/reconciliation").await.body["items"][0]["day"].clone();
    let day = day.as_str().expect("a day that is over");
    // An unsendable mail, a waiting one, and an unreadable queue message, which goes to the quarantine (`/v1/parking`).
    let dead = pipeline_dead_letters(&mut world, 1).await.remove(0);
    let waiting = world.record_one(notice_with_key("waits")).await;
    world.broker.take();
    world.deliver_bodies(&["what?".to_owned()]).await;
    let entries = operator_get(&world, "/v1/parking").await.body["items"].clone();
    let quarantined = entries
        .as_array()
        .expect("a list")
        .iter()
        .find(|entry| entry["source"] == "queue");
    let quarantined = quarantined.expect("an entry")["hash"].as_str().expect("a hash");
    world.suppress("gone@example.com").await;
    let pause = json!({ "scope": "report", "until": in_an_hour(&world), "reason": "manual" });
    assert_eq!(operator_post(&world, "/v1/pauses", &pause).await.status, 200);
    let canceled = world.record_one(notice_with_key("canceled")).await;
    world.cancel(&canceled).await;
    world.broker.take();
    let before = world.dump_database().await;
    for (path, body) in [
        ("/v1/queues/main/retry-dead".to_owned(), json!({ "limit": 100 })),
        (PURGE.to_owned(), json!({ "scope": "all" })),
        (format!("/v1/intents/{waiting}/cancel"), json!({})),
        (
            format!("/v1/unknown/{unknown}/resolve"),
            json!({ "verdict": "send_again" }),
        ),
        (format!("/v1/unknown/{unknown}/look-up"), json!({})),
        (
            format!("/v1/intents/{canceled}/send-again"),
            json!({ "to": "new@example.com", "whose": "1" }),
        ),
        ("/v1/suppressions".to_owned(), json!({ "address": "new@example.com" })),
        (
            "/v1/recipients/forget".to_owned(),
            json!({ "address": "n0@example.com" }),
        ),
        ("/v1/queues/main/try-now".to_owned(), json!({})),
        (
            "/v1/suppressions/lift".to_owned(),
            json!({ "address": "gone@example.com" }),
        ),
        (format!("/v1/parking/row-{dead}/replay"), json!({})),
        (format!("/v1/parking/{quarantined}/discard"), json!({})),
        (
            "/v1/suppressions/import".to_owned(),
            json!({ "addresses": ["old@example.com"], "reason": "bounced" }),
        ),
        ("/v1/parking/discard".to_owned(), json!({ "source": "queue" })),
        (
            "/v1/pauses".to_owned(),
            json!({ "scope": "*", "until": in_an_hour(&world), "reason": "manual" }),
        ),
        ("/v1/pauses/report/lift".to_owned(), json!({})),
        (format!("/v1/reconciliation/{day}/accept"), json!({})),
    ] {
        let mut dry_run = body;
        dry_run["dryRun"] = json!(true);
        if !path.ends_with("look-up") {
            dry_run["note"] = json!("a try");
        }
        let response = operator_post(&world, &path, &dry_run).await;
        assert_eq!(
            (response.status, &response.body["dryRun"]),
            (200, &json!(true)),
            "{path}: {}",
            response.body
        );
        let after = world.dump_database().await;
        let differences: Vec<&String> = after.symmetric_difference(&before).collect();
        assert!(
            differences.is_empty() && world.broker.len() == 0,
            "{path} left {differences:?}"
        );
    }
}

#[tokio::test]
async fn an_operation_with_an_id_runs_once_even_if_a_response_is_lost() {
    let world = TestWorld::new().await;
    world.record_notices(5).await;
    let purge = |id: &str| json!({ "limit": 2, "note": "over", "orderId": id });
    // A purge reads and then writes. Lose the response to the write.
    world.transport.fault_next(DatabaseFault::Pass);
    world.transport.fault_next(DatabaseFault::LoseResponse);
    assert_eq!(
        status_and_code(&operator_post(&world, PURGE, &purge("tuesday-1")).await),
        (503, "database_ambiguous")
    );
    for _ in 0..2 {
        assert_eq!(
            status_and_code(&operator_post(&world, PURGE, &purge("tuesday-1")).await),
            (409, "order_known")
        );
    }
    assert_eq!(world.count_in_state("canceled").await, 2);
    assert_eq!(
        operator_post(&world, PURGE, &purge("tuesday-2")).await.body["purged"],
        2
    );

    // Repeating a lift with the same id must not end a newer pause.
    let lift = json!({ "orderId": "lift-it-once" });
    let pause = json!({ "scope": "notice", "until": in_an_hour(&world), "reason": "manual" });
    assert_eq!(operator_post(&world, "/v1/pauses", &pause).await.status, 200);
    assert_eq!(operator_post(&world, "/v1/pauses/notice/lift", &lift).await.status, 200);
    world.clock.advance(SECOND);
    assert_eq!(operator_post(&world, "/v1/pauses", &pause).await.status, 200);
    assert_eq!(
        status_and_code(&operator_post(&world, "/v1/pauses/notice/lift", &lift).await),
        (409, "order_known")
    );
    assert_eq!(
        operator_get(&world, "/v1/pauses").await.body["items"][0]["state"],
        "in_force"
    );
}

#[tokio::test]
async fn a_misspelt_family_is_refused_instead_of_matching_nothing() {
    let world = TestWorld::new().await;
    let id = world.record_one(notice_with_key("old")).await;
    let misspelt = json!({ "family": "notices", "note": "over" });
    assert_eq!(
        status_and_code(&operator_post(&world, PURGE, &misspelt).await),
        (422, "family_unknown")
    );
    for list in ["/v1/mails", "/v1/queues/main/dead-letters"] {
        let response = operator_get(&world, &format!("{list}?family=notices")).await;
        assert_eq!(status_and_code(&response), (422, "family_unknown"), "{list}");
        assert_eq!(
            operator_get(&world, &format!("{list}?family=campaign")).await.status,
            200,
            "{list}"
        );
    }
    // A family that is not configured is accepted if it still has mails.
    let retired = "UPDATE outbox SET family = 'notices' WHERE id = ?1";
    world.sql(retired, vec![id.as_str().into()]).await;
    assert_eq!(operator_get(&world, "/v1/mails?family=notices").await.status, 200);
    assert_eq!(operator_post(&world, PURGE, &misspelt).await.body["purged"], 1);
}

#[tokio::test]
async fn try_now_skips_the_backoff_of_declined_mails() {
    let world = TestWorld::new().await;
    world.mailer.fault_always("security_error");
    let ids = world.record_notices(2).await;
    let mut scheduled = notice_with_key("late");
    scheduled["notBefore"] = json!(in_an_hour(&world));
    let scheduled = world.record_one(scheduled).await;
    world.run_with_redelivery_for(2 * HOUR / 3, MINUTE).await;
    world.mailer.clear_faults();
    let explained = operator_get(&world, &format!("/v1/explain/{}", ids[0])).await.body;
    assert_eq!(
        (&explained["why"], &explained["may"][0]),
        (&json!("waits_for_try"), &json!("try_now")),
        "{explained}"
    );
    let try_now = async |body: &serde_json::Value| {
        let response = operator_post(&world, "/v1/queues/main/try-now", body).await.body;
        [response["woken"].as_i64(), response["remaining"].as_i64()]
    };
    assert_eq!(try_now(&json!({ "family": "campaign" })).await, [Some(0), Some(0)]);
    // The scheduled mail is never woken, so this call and the next wake one failing mail each.
    assert_eq!(
        try_now(&json!({ "ids": [ids[0], scheduled] })).await,
        [Some(1), Some(0)]
    );
    assert_eq!(try_now(&json!({})).await, [Some(1), Some(0)]);
    world.tick().await;
    world.consume_all_once().await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 2]);
    assert_eq!(world.status(&scheduled).await, "pending", "its time has not come");
}

#[tokio::test]
async fn mails_are_listed_by_family_and_time_and_purged_from_a_time_on() {
    let world = TestWorld::new().await;
    let mut ids = Vec::new();
    for key in ["a", "b", "c"] {
        ids.extend(world.record(&[notice_with_key(key)]).await);
        world.consume_all_once().await;
        world.clock.advance(HOUR);
    }
    let listed = async |query: String| {
        let response = operator_get(&world, &format!("/v1/mails?which=sent&{query}"))
            .await
            .body;
        let items = response["items"].as_array().expect("a list").iter();
        items
            .map(|item| item["id"].as_str().unwrap_or_default().to_owned())
            .collect::<Vec<_>>()
    };
    let minutes_ago = |minutes: u32| world.clock.now().minus(MINUTE * minutes).to_string();
    assert_eq!(
        listed("family=notice".to_owned()).await,
        [ids[2].clone(), ids[1].clone(), ids[0].clone()]
    );
    // The mails were sent 180, 120 and 60 minutes ago.
    let second = format!("settledFrom={}&settledUntil={}", minutes_ago(130), minutes_ago(110));
    assert_eq!(listed(second).await, ids[1..2]);
    assert_eq!(listed("family=campaign".to_owned()).await, Vec::<String>::new());
    // The default list has waiting mails, which cannot be filtered by the time at which they finished.
    let waiting = operator_get(&world, "/v1/mails?settledFrom=2026-01-01T00:00:00Z").await;
    assert_eq!(status_and_code(&waiting), (422, "query_invalid"));

    // Purge only the last ten minutes, so that the older mail stays queued.
    let before = world.record_notices(1).await;
    world.clock.advance(HOUR);
    let wrong = world.record(&[notice_with_key("wrong")]).await;
    let since = json!({ "recordedFrom": minutes_ago(10), "note": "wrong text" });
    assert_eq!(operator_post(&world, PURGE, &since).await.body["purged"], 1);
    assert_eq!(
        [world.status(&before[0]).await, world.status(&wrong[0]).await],
        ["enqueued", "canceled"]
    );
}

#[tokio::test]
async fn a_purge_cancels_waiting_mails_but_none_that_may_have_gone_out() {
    let world = TestWorld::new().await;
    let unknown = unknown_mail(&world).await;
    let [in_doubt, sent, waiting] = ["may_have_gone", "sent", "waits"].map(notice_with_key);
    let ids = world.record(&[in_doubt, sent, waiting.clone()]).await;
    world.broker.take();
    world.mailer.fault_once("accept_then_drop");
    world.deliver_ids(&[&ids[0]]).await;
    world.deliver_ids(&[&ids[1]]).await;
    let purged = operator_post(&world, PURGE, &json!({ "scope": "all", "note": "over" }))
        .await
        .body;
    // The mail whose response was lost is skipped (`passedOver`).
    let counts = ["purged", "remaining", "passedOver"].map(|name| purged[name].as_i64());
    assert_eq!(counts, [Some(1), Some(0), Some(1)], "{purged}");
    for (id, status) in [
        (&unknown, "unknown"),
        (&ids[0], "retry"),
        (&ids[1], "sent"),
        (&ids[2], "canceled"),
    ] {
        assert_eq!(world.status(id).await, status);
    }
    // Neither a leftover queue message nor a repeated request sends the purged mail.
    let calls = world.mailer.call_count();
    world.deliver_ids(&[&ids[2]]).await;
    assert_eq!(world.record(&[waiting]).await, [ids[2].clone()]);
    assert_eq!(world.mailer.call_count(), calls);
}

#[tokio::test]
async fn an_explanation_says_what_will_happen() {
    let world = TestWorld::new().await;
    let ids = world.record_notices(2).await;
    let explain = async |id: &str| {
        let explanation = operator_get(&world, &format!("/v1/explain/{id}")).await.body;
        ["why", "stop", "until"].map(|name| explanation[name].as_str().unwrap_or("-").to_owned())
    };
    let until = in_an_hour(&world);
    let pause = json!({ "scope": "notice", "until": until, "reason": "wrong_content" });
    assert_eq!(operator_post(&world, "/v1/pauses", &pause).await.status, 200);
    assert_eq!(explain(&ids[0]).await, ["paused", "-", &until]);
    world.suppress("n1@example.com").await;
    let prediction = explain(&ids[1]).await;
    assert_eq!(prediction[..2], ["stopped", "recipient_suppressed"]);
    assert_eq!(
        operator_post(&world, "/v1/pauses/notice/lift", &json!({})).await.status,
        200
    );
    world.consume_all_once().await;
    assert_eq!(
        (world.status(&ids[0]).await.as_str(), world.cause(&ids[1]).await),
        ("sent", prediction[1].clone())
    );
}

/// Operators normally see only hashes and ids, so each view of an address is logged.
#[tokio::test]
async fn revealing_a_recipient_is_recorded_in_the_audit_log() {
    let world = TestWorld::new().await;
    let id = world.record_one(notice_with_key("needle")).await;
    let revealed = operator_post(
        &world,
        &format!("/v1/intents/{id}/reveal"),
        &json!({ "note": "a question of hers" }),
    )
    .await;
    assert!(
        revealed.body["to"]
            .as_str()
            .expect("an address")
            .contains("needle@example.com")
    );
    let log_entry = operator_get(&world, "/v1/audit").await.body["items"][0].clone();
    assert_eq!(
        (&log_entry["action"], &log_entry["subject"]),
        (&json!("recipient_revealed"), &json!(id))
    );
}
