//! Tests that a mail's id has one consistent state after an operator sends the mail again.
//!
//! Sending again creates a new row: a "resend" of an `unknown` mail, or a "copy" of any other. The app has only the
//! original id, so every endpoint and event must report the combined state under that id.
//!
//! A mail is `unknown` if the provider may have accepted it. A later provider event "proves" that it was sent.

use serde_json::{Value as Json, json};

use crate::send_again::{request_copy, run_half_an_hour, send_copy_and_deliver};
use sealpost_testkit::{
    APP, TestWorld, forget_address, id_of, message_ids, notice_with_key, ok, operator_get, operator_post,
    post_provider_event, resolve, unknown_mail,
};

/// Returns the state of `id`, after asserting that all four endpoints agree on it.
async fn agreed_status(world: &TestWorld, id: &str) -> Json {
    let status = world.get(&format!("/v1/intents?ids={id}"), APP).await.body["intents"][0]["status"].take();
    assert_eq!(world.mail_details(id).await["status"], status);
    assert_eq!(
        ok(operator_get(world, &format!("/v1/explain/{id}")).await)["status"],
        status
    );
    let found = ok(operator_post(world, "/v1/mails/search", &json!({ "q": id })).await);
    assert_eq!(found["items"][0]["status"], status);
    status
}

/// The types of all events, which must be about this id.
async fn event_types(world: &TestWorld, id: &str) -> Vec<Json> {
    let events = world.get("/v1/events", APP).await.body["items"].take();
    let events = events.as_array().unwrap().iter();
    let events = events.inspect(|event| assert_eq!(event["data"]["email_id"], id));
    events.map(|event| event["type"].clone()).collect()
}

/// Returns a world, the id of an unknown mail, and the id of its resend, which is still queued.
async fn world_with_resend() -> (TestWorld, String, String) {
    let world = TestWorld::new().await;
    let id = unknown_mail(&world).await;
    assert_eq!(event_types(&world, &id).await, ["sealpost.unknown"]);
    let resend = id_of(&resolve(&world, &id, &json!({ "verdict": "send_again", "note": "it matters" })).await);
    assert_eq!(agreed_status(&world, &id).await, "unknown");
    (world, id, resend)
}

#[tokio::test]
async fn an_unknown_mail_is_sent_once_its_resend_is() {
    let (world, id, resend) = world_with_resend().await;
    run_half_an_hour(&world).await;
    assert_eq!(agreed_status(&world, &id).await, "sent");
    assert_eq!(world.mail_details(&id).await["stateOf"], resend);
    // An event about the original arrives too. It must not cause a second `email.sent`.
    post_provider_event(&world, "evt_1", &message_ids(&world)[0], "email.delivered", json!({})).await;
    assert_eq!(
        event_types(&world, &id).await,
        ["sealpost.unknown", "email.sent", "email.delivered"]
    );
    assert_eq!(world.mail_details(&id).await["delivery"], "delivered");
}

#[tokio::test]
async fn an_unknown_mail_stays_unknown_if_its_resend_does_not_go_out() {
    for end in ["failed", "suppressed", "expired", "canceled"] {
        let (world, id, resend) = world_with_resend().await;
        match end {
            "failed" => world.mailer.fault_once("refuse"),
            "suppressed" => world.suppress("n0@example.com").await,
            "expired" => drop(world.sql("UPDATE outbox SET not_after = 1", vec![]).await),
            _ => assert_eq!(
                world.cancel(&id).await.body,
                json!({ "id": id, "canceled": false, "status": "unknown" })
            ),
        }
        world.consume_all_once().await;
        assert_eq!(world.status(&resend).await, end);
        assert_eq!(agreed_status(&world, &id).await, "unknown");
        assert_eq!(event_types(&world, &id).await, ["sealpost.unknown"]);
    }
}

#[tokio::test]
async fn an_event_about_the_original_cancels_its_resend_but_allows_a_deliberate_copy() {
    let (world, id, resend) = world_with_resend().await;
    post_provider_event(&world, "evt_1", &message_ids(&world)[0], "email.delivered", json!({})).await;
    run_half_an_hour(&world).await;
    assert_eq!(world.status(&resend).await, "canceled");
    assert_eq!(agreed_status(&world, &id).await, "sent");
    assert_eq!(
        event_types(&world, &id).await,
        ["sealpost.unknown", "email.sent", "email.delivered"]
    );
    send_copy_and_deliver(&world, &resend, json!({})).await;
    assert_eq!(world.mailer.accepted_count(), 2);
}

#[tokio::test]
async fn an_event_about_the_original_is_reported_although_another_system_has_sent_the_mail_too() {
    for (event, details) in [
        ("email.delivered", json!({})),
        ("email.bounced", json!({ "bounce": { "type": "Permanent" } })),
    ] {
        let (world, id, _) = world_with_resend().await;
        // `n0` is the key of the unknown mail.
        let backfill = json!({ "batch": "legacy", "mode": "backfill", "intents": [notice_with_key("n0")] });
        world.post("/v1/replays", APP, &backfill).await;
        assert_eq!(agreed_status(&world, &id).await, "external");
        post_provider_event(&world, "evt_1", &message_ids(&world)[0], event, details).await;
        assert_eq!(agreed_status(&world, &id).await, "sent", "{event}");
        assert_eq!(
            event_types(&world, &id).await,
            ["sealpost.unknown", "email.sent", event]
        );
    }
}

#[tokio::test]
async fn a_cancel_stops_the_copy_of_a_mail_that_had_ended() {
    for is_by_app in [true, false] {
        let world = TestWorld::new().await;
        let id = world.record_notice().await;
        // A purge cancels all waiting mails.
        ok(operator_post(&world, "/v1/queues/main/purge", &json!({ "note": "wrong" })).await);
        request_copy(&world, &id, json!({})).await;
        assert_eq!(agreed_status(&world, &id).await, "enqueued");
        let response = match is_by_app {
            true => world.cancel(&id).await,
            false => operator_post(&world, &format!("/v1/intents/{id}/cancel"), &json!({})).await,
        };
        assert_eq!(response.body["canceled"], true);
        run_half_an_hour(&world).await;
        assert_eq!(
            (agreed_status(&world, &id).await, world.mailer.accepted_count()),
            (json!("canceled"), 0)
        );
    }
}

#[tokio::test]
async fn a_copy_to_a_corrected_address_reports_under_the_original_id_and_both_are_forgotten() {
    let world = TestWorld::new().await;
    let id = world.record_notice().await;
    world.mailer.fault_once("refuse");
    world.consume_all_once().await;
    send_copy_and_deliver(&world, &id, json!({ "to": "right@example.com", "whose": "1" })).await;
    assert_eq!(
        event_types(&world, &id).await,
        ["email.failed", "email.delivery_delayed", "email.sent"]
    );
    let found = ok(operator_post(&world, "/v1/mails/search", &json!({ "q": "n0@example.com" })).await);
    assert_eq!(found["items"][0]["state"], "failed", "nothing went to that address");
    let forgotten = forget_address(&world, "right@example.com").await;
    // Erasing the corrected address removes the content (`letters`) of both mails.
    assert_eq!(forgotten.body["removed"]["letters"], 2);
}
