//! Tests of what SES's bounces do to each of their recipients, and to the bounce rate.

use sealpost::pipeline::provider_events::{EventOutcome, record_event};
use sealpost::provider::named;
use sealpost_testkit::{MINUTE, TestWorld, config_with, list_items, notice_to, ok, operator_get, operator_post};
use serde_json::{Value as Json, json};

pub(crate) const SETTINGS: &[(&str, &str)] = &[
    ("PROVIDER", "ses"),
    ("SES_REGION", "eu-west-1"),
    ("AWS_ACCESS_KEY_ID", "AKIDEXAMPLE"),
    ("AWS_SECRET_ACCESS_KEY", "a secret"),
];

/// Sends a mail to `to`, and records its permanent bounce for the `entries`.
async fn bounced(to: Json, subtype: &str, entries: Json) -> TestWorld {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    world.mailer.script_response(200, &json!({ "MessageId": "0102-ab" }));
    world.record_one(notice_to("k", to)).await;
    world.consume_all_once().await;
    let event = json!({
        "eventType": "Bounce",
        "mail": { "messageId": "0102-ab", "timestamp": world.clock.now().to_string() },
        "bounce": { "bounceType": "Permanent", "bounceSubType": subtype, "bouncedRecipients": entries },
    });
    let body = json!({ "TopicArn": "ours", "Message": event.to_string() }).to_string();
    let outcome = record_event(&world, &world.config, named("ses").unwrap(), "e", body.as_bytes()).await;
    assert_eq!(outcome.unwrap(), EventOutcome::Recorded);
    world
}

async fn is_suppressed(world: &TestWorld, address: &str) -> bool {
    let person = ok(operator_post(world, "/v1/suppressions/look-up", &json!({ "address": address })).await);
    person["entries"] != json!([])
}

#[tokio::test]
async fn each_recipient_gets_the_blame_of_their_own_reply_in_any_order() {
    let to = ["dead@example.com", "good@example.com", "terse@example.com"];
    let mut entries = [
        json!({ "emailAddress": "no address", "diagnosticCode": "smtp; 550 5.1.3 Bad syntax" }),
        json!({ "emailAddress": "Dee <dead@example.com>", "diagnosticCode": "smtp; 550 5.1.1 User unknown" }),
        json!({ "emailAddress": to[1], "status": "5.1.1", "diagnosticCode": "smtp; 550 5.7.26 No DKIM" }),
        json!({ "emailAddress": to[2], "status": "5.7.26" }),
    ];
    for _ in 0..2 {
        let world = bounced(json!(to), "General", json!(entries)).await;
        for (address, is_dead) in to.into_iter().zip([true, false, false]) {
            assert_eq!(is_suppressed(&world, address).await, is_dead, "{address}");
            let search = json!({ "q": address, "bounceType": "permanent" });
            let found = ok(operator_post(&world, "/v1/mails/search", &search).await);
            assert_eq!(found["items"] != json!([]), is_dead, "{address}");
        }
        let ours = list_items(&world, "/v1/mails?which=unreached&fault=set_up").await;
        assert_eq!(ours.len(), 1);
        entries.reverse();
    }
}

#[tokio::test]
async fn only_the_global_list_counts_as_a_bounce_and_no_list_blocks_anybody() {
    for (subtype, bounces) in [
        ("Suppressed", 1),
        ("OnAccountSuppressionList", 0),
        ("OnTenantSuppressionList", 0),
        ("EmailValidationSuppressed", 0),
    ] {
        let entries = json!([{ "emailAddress": "ada@example.com", "status": "5.1.1" }]);
        let world = bounced(json!("ada@example.com"), subtype, entries).await;
        world.clock.advance(MINUTE);
        world.tick().await;
        let rates = ok(operator_get(&world, "/v1/rates").await);
        assert_eq!(rates["total"]["bounced"], bounces, "{subtype} {rates}");
        assert!(!is_suppressed(&world, "ada@example.com").await, "{subtype}");
        let id = list_items(&world, "/v1/mails?which=sent").await[0]["id"].take();
        let timeline = ok(operator_get(&world, &format!("/v1/intents/{}/timeline", id.as_str().unwrap())).await);
        assert!(timeline.to_string().contains("is on its own list"), "{subtype}");
    }
}
