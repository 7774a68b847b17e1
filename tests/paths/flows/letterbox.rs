//! Tests of the letterbox, a table into which an app writes mail requests within its own transaction. The relay turns
//! each valid row into one mail, and quarantines invalid rows.
//!
//! `tick` runs the relay once. Operators see the quarantine under `/v1/parking`.

use std::cell::Cell;

use serde_json::json;

use sealpost_testkit::{
    MINUTE, TestWorld, config_without_family, notice_to, notice_with_key, operator_get, operator_post,
};

#[tokio::test]
async fn unreadable_rows_are_quarantined_and_delay_no_other() {
    let world = TestWorld::new().await;
    let noise = "\u{1}".repeat(1_500_000);
    // Compare the largest database request or response of a tick with that of an idle one.
    world.transport.take_largest_round_trip_bytes();
    world.tick().await;
    let idle_bytes = world.transport.take_largest_round_trip_bytes();
    world.put_in_letterbox("letter-noise", &noise).await;
    world.transport.take_largest_round_trip_bytes();
    world.tick().await;
    assert!(
        world.transport.take_largest_round_trip_bytes() < idle_bytes + 5_000,
        "the invalid row's text is not transferred"
    );
    world.put_in_letterbox("letter-text", "no json").await;
    for raw in [
        "SELECT 'not-utf-8', CAST(x'7b2261223a22ff227d' AS TEXT), 0",
        "SELECT 'nul-padded', CAST(CAST('{}' AS BLOB) || zeroblob(3900000) AS TEXT), 0",
    ] {
        let insert = format!("INSERT INTO letterbox (id, intent, created_at) {raw}");
        world.sql(insert.leak(), vec![]).await;
    }
    world
        .put_in_letterbox("letter-good", &notice_with_key("good").to_string())
        .await;
    world.run_without_redelivery_for(3 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 1);
    let quarantined = operator_get(&world, "/v1/parking").await.body["items"].clone();
    let quarantined = quarantined.as_array().expect("a list");
    assert_eq!(quarantined.len(), 4, "{quarantined:?}");
    for entry in quarantined {
        let path = format!("/v1/parking/{}", entry["hash"].as_str().expect("a hash"));
        assert_eq!(
            (&entry["reason"], operator_get(&world, &path).await.status),
            (&json!("json_invalid"), 200)
        );
        let discarded = operator_post(
            &world,
            &format!("{path}/discard"),
            &json!({ "note": "a defect of the app" }),
        )
        .await;
        assert_eq!(discarded.status, 200, "{}", discarded.body);
    }
}

/// Runs the `UPDATE` statement from `docs/runbook.md`.
#[tokio::test]
async fn a_row_with_a_wrong_address_can_be_fixed_as_the_runbook_describes() {
    let world = TestWorld::new().await;
    let intent = notice_to("k", "nobody");
    world.put_in_letterbox("letter-bad", &intent.to_string()).await;
    world.tick().await;
    let document = include_str!("../../../docs/runbook.md");
    let (_, rest) = document
        .split_once("UPDATE letterbox ")
        .expect("the statement is there");
    let (statement, _) = rest.split_once(';').expect("it ends");
    let fix = format!("UPDATE letterbox {}", statement.replace('…', "letter-bad"));
    world.sql(fix.leak(), vec![]).await;
    let replayed = operator_post(&world, "/v1/parking/box-letter-bad/replay", &json!({})).await;
    assert_eq!(replayed.body["state"], "replayed", "{}", replayed.body);
    world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 1);
}

/// The relay retries such a row after ten minutes.
#[tokio::test]
async fn a_row_of_an_unknown_family_is_adopted_once_that_family_is_deployed() {
    let mut world = TestWorld::new().await;
    let newer = world.config.clone();
    world.config = config_without_family("notice", &newer);
    world
        .put_in_letterbox("letter-new", &notice_with_key("k").to_string())
        .await;
    world.tick().await;
    assert_eq!(
        operator_get(&world, "/v1/parking").await.body["items"][0]["reason"],
        "family_unknown"
    );
    world.config = newer;
    world.run_without_redelivery_for(12 * MINUTE, MINUTE).await;
    assert_eq!(
        (
            world.mailer.accepted_count(),
            operator_get(&world, "/v1/parking").await.body["items"].clone()
        ),
        (1, json!([]))
    );
}

#[tokio::test]
async fn a_row_that_the_app_changes_while_it_is_read_makes_one_mail() {
    // Change the row after each of the tick's first four database requests in turn.
    for requests in 1..=4 {
        let world = TestWorld::new().await;
        world
            .put_in_letterbox("letter-1", &notice_with_key("old").to_string())
            .await;
        let before = world.transport.executed();
        let ticked = Cell::new(false);
        let tick = async {
            world.tick().await;
            ticked.set(true);
        };
        let change = async {
            while world.transport.executed() < before + requests && !ticked.get() {
                tokio::task::yield_now().await;
            }
            let change = "UPDATE letterbox SET intent = ?1 WHERE id = 'letter-1' AND outbox_id IS NULL";
            world.sql(change, vec![notice_with_key("new").to_string().into()]).await;
        };
        tokio::join!(tick, change);
        world.run_without_redelivery_for(3 * MINUTE, MINUTE).await;
        assert_eq!(world.mailer.accepted_count(), 1, "changed after {requests} requests");
    }
}
