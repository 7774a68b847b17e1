//! Tests the daily reconciliation report. It lists rows that have vanished, overdue mails (`owed`), sent mails without
//! a provider event (`notHeardOf`), and provider events that match no mail (`newsWithoutMail`).

use serde_json::{Value as Json, json};

use sealpost_testkit::{HOUR, TestWorld, event, message_ids, notice_with_key, operator_get, post_event, unknown_mail};

#[tokio::test]
async fn the_reconciliation_lists_each_discrepancy() {
    let world = TestWorld::new().await;
    // Creating a mail with an unknown outcome takes 25 hours, so everything else happens on 2 January.
    let unknown = unknown_mail(&world).await;
    let silent = world.record_one(notice_with_key("silent")).await;
    world.deliver_ids(&[&silent]).await;
    // Build an event in which neither the provider's id nor Sealpost's belongs to any mail.
    let known = message_ids(&world).remove(1);
    let unmatched_event = event(&world, &known, "email.delivered", &json!({}))
        .replace(&known, "somebody-else")
        .replace(&silent, "ntc_00000000000000000000000000");
    assert_eq!(post_event(&world, "evt_1", &unmatched_event).await.status, 200);
    // The third and fourth rows vanish.
    for id in world.record(&["gone", "gone-too"].map(notice_with_key)).await {
        world.lose_row(&id).await;
    }
    let waits = world.record_one(notice_with_key("waits")).await;
    // The cron job writes a day's report two hours after that day ends.
    world.clock.advance(27 * HOUR);
    world.tick().await;
    let found = operator_get(&world, "/v1/reconciliation/2026-01-02").await.body;
    assert_eq!(found["missing"], json!([{ "firstSeq": 3, "lastSeq": 4 }]), "{found}");
    let ids = |list: &str| -> Vec<Json> {
        let items = found[list].as_array().expect("a list");
        items.iter().map(|item| item["id"].clone()).collect()
    };
    assert_eq!(ids("owed"), [unknown, waits]);
    assert_eq!(ids("notHeardOf"), [silent]);
    assert_eq!(found["newsWithoutMail"][0]["messageId"], "somebody-else");
}
