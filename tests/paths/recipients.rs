//! Tests of mails with several recipients and other header fields: which addresses the provider gets, which recipient a
//! bounce suppresses, and that erasing a person's data (`forget`) covers `bcc`.

use sealpost::pipeline::consume::ReceivedMessage;
use sealpost::pipeline::provider_events::consume_events;
use sealpost::provider::cloudflare::Cloudflare;
use sealpost_provider_model::binding::to_cloudflare_event;
use sealpost_testkit::{
    APP, MINUTE, TestWorld, config_with, message_ids, notice_with_key, operator_post, policy_with, post_provider_event,
    state, status_and_code, with_provider,
};
use serde_json::{Value as Json, json};

/// Returns an intent with `a` and `b` in `to`, `c` in `cc`, and `d` in `bcc`.
pub fn mail_to_four_recipients(key: &str) -> Json {
    let mut intent = notice_with_key(key);
    intent["to"] = json!(["a@one.example.com", "b@one.example.com"]);
    intent["cc"] = json!("c@two.example.com");
    intent["bcc"] = json!(["d@three.example.com"]);
    intent
}

/// Returns the initials of each sent mail's recipients as `to/cc/bcc`, such as `ab/c/d`.
pub fn recipient_initials(world: &TestWorld) -> Vec<String> {
    let initials = |list: &Json| -> String {
        list.as_array()
            .unwrap()
            .iter()
            .map(|address| &address.as_str().unwrap()[..1])
            .collect()
    };
    let fields = |mail: &Json| ["to", "cc", "bcc"].map(|name| initials(&mail[name])).join("/");
    world.mailer.accepted_json().iter().map(fields).collect()
}

/// Returns the initials of those of the four recipients who are suppressed.
async fn suppressed(world: &TestWorld) -> String {
    let mut initials = String::new();
    for address in ["a@one", "b@one", "c@two", "d@three"] {
        let found = operator_post(
            world,
            "/v1/suppressions/look-up",
            &json!({ "address": format!("{address}.example.com") }),
        )
        .await;
        if !found.body["entries"].as_array().unwrap().is_empty() {
            initials.push_str(&address[..1]);
        }
    }
    initials
}

#[tokio::test]
async fn the_whole_message_goes_through_both_providers_and_no_bcc_shows() {
    for provider in ["resend", "cloudflare"] {
        let world = with_provider(provider).await;
        let mut intent = mail_to_four_recipients("k");
        intent["family"] = json!("report");
        intent["from"] = json!("billing@example.com");
        intent["replyTo"] = json!(["help@example.com"]);
        intent["headers"] = json!({ "List-Unsubscribe": "<https://example.com/u>", "In-Reply-To": "<1@example.com>" });
        intent["content"]["html"] = json!("<img src=cid:logo>");
        intent["attachments"] = json!([{ "filename": "logo.png", "content": "QUJD", "contentId": "logo" }]);
        let id = world.record_one(intent).await;
        world.transport.reset_round_trips();
        world.consume_all_once().await;
        assert_eq!(
            (world.transport.take_round_trips(), recipient_initials(&world)),
            // A delivery takes three database round trips, however many recipients it has.
            (3, vec!["ab/c/d".to_owned()]),
            "{provider}"
        );
        let mut mail = world.mailer.accepted_json().remove(0);
        assert_eq!(
            (&mail["from"], &mail["replyTo"]),
            (&json!("billing@example.com"), &json!(["help@example.com"]))
        );
        assert_eq!(mail["headers"]["List-Unsubscribe"], "<https://example.com/u>");
        assert_eq!(mail["attachments"][0]["contentId"], "logo");
        // Apart from `bcc` itself, no field may contain that recipient's domain.
        mail["bcc"].take();
        assert!(!mail.to_string().contains("three"));
        let details = world.mail_details(&id).await;
        assert_eq!(
            (&details["recipients"], &details["recipientsLeftOut"]),
            (&json!(4), &json!(0))
        );
    }
}

#[tokio::test]
async fn a_templated_mail_can_override_its_familys_sender_reply_to_and_subject() {
    let mut world = TestWorld::new().await;
    world.config.policy = policy_with(|family| {
        family.from = Some("Sales <sales@example.com>");
        family.reply_to = &["one@example.com", "two@example.com"];
    });
    let default_mail = json!({ "family": "demo_request_visitor", "idempotencyKey": "1", "to": "a@example.com", "data": { "name": "Ada", "replyWithin": "a day" } });
    let mut overriding_mail = default_mail.clone();
    for (name, value) in [
        ("idempotencyKey", "2"),
        ("from", "own@example.com"),
        ("replyTo", "desk@example.com"),
        ("subject", "Own"),
    ] {
        overriding_mail[name] = json!(value);
    }
    world.record(&[default_mail, overriding_mail]).await;
    world.consume_all_once().await;
    let header_fields: Vec<Json> = world
        .mailer
        .accepted_json()
        .iter()
        .map(|mail| json!([mail["from"], mail["replyTo"], mail["subject"] == "Own"]))
        .collect();
    assert_eq!(
        json!(header_fields),
        json!([
            [
                "\"Sales\" <sales@example.com>",
                ["one@example.com", "two@example.com"],
                false
            ],
            ["own@example.com", ["desk@example.com"], true]
        ])
    );
}

#[tokio::test]
async fn an_unsendable_mail_is_refused_with_the_path_of_the_field() {
    struct Case {
        family: &'static str,
        field: &'static str,
        value: Json,
        error_path: &'static str,
        error_code: &'static str,
    }
    let world = with_provider("cloudflare").await;
    // `not_carried` and `header_not_taken` mean that the provider does not support the value.
    let cases = [
        Case {
            family: "announcement",
            field: "cc",
            value: json!("c@example.com"),
            error_path: "/cc",
            error_code: "address_several",
        },
        Case {
            family: "announcement",
            field: "headers",
            value: json!({ "Bcc": "c@example.com" }),
            error_path: "/headers/Bcc",
            error_code: "header_reserved",
        },
        Case {
            family: "report",
            field: "replyTo",
            value: json!(["a@example.com", "b@example.com"]),
            error_path: "/replyTo",
            error_code: "not_carried",
        },
        Case {
            family: "report",
            field: "attachments",
            value: json!([{ "filename": "a", "path": "https://example.com/a" }]),
            error_path: "/attachments/0/path",
            error_code: "not_carried",
        },
        Case {
            family: "report",
            field: "headers",
            value: json!({ "References": "a".repeat(2_049) }),
            error_path: "/headers/References",
            error_code: "header_not_taken",
        },
        Case {
            family: "report",
            field: "content",
            value: json!({ "subject": "s", "html": "=".repeat(1_800_000) }),
            error_path: "/content",
            error_code: "not_carried",
        },
    ];
    for Case {
        family,
        field,
        value,
        error_path,
        error_code,
    } in cases
    {
        let mut intent = notice_with_key("k");
        intent["family"] = json!(family);
        intent[field] = value;
        let response = world.submit(APP, &[intent]).await;
        assert_eq!(status_and_code(&response), (422, "intents_invalid"));
        let error = &response.body["errors"][0];
        assert_eq!(
            (&error["path"], &error["code"]),
            (&json!(format!("/intents/0{error_path}")), &json!(error_code))
        );
    }
}

#[tokio::test]
async fn a_mail_that_its_new_provider_cannot_send_whole_becomes_a_dead_letter() {
    let mut world = TestWorld::new().await;
    let mut intent = notice_with_key("k");
    intent["replyTo"] = json!(["a@example.com", "b@example.com"]);
    let id = world.record_one(intent).await;
    world.config = with_provider("cloudflare").await.config;
    world.consume_all_once().await;
    assert_eq!(world.state(&id).await, state("dead_letter", "not_carried"));
}

#[tokio::test]
async fn suppressed_recipients_are_left_out_and_without_a_to_the_mail_is_suppressed() {
    let world = TestWorld::new().await;
    world.suppress("a@one.example.com").await;
    world.suppress("d@three.example.com").await;
    let first = world.record_one(mail_to_four_recipients("1")).await;
    world.consume_all_once().await;
    assert_eq!(world.mail_details(&first).await["recipientsLeftOut"], 2);
    world.suppress("b@one.example.com").await;
    let second = world.record_one(mail_to_four_recipients("2")).await;
    world.consume_all_once().await;
    assert_eq!(world.state(&second).await, state("suppressed", "recipient_suppressed"));
    assert_eq!(recipient_initials(&world), ["b/c/"]);
}

#[tokio::test]
async fn a_frozen_request_never_goes_to_somebody_who_was_suppressed_since() {
    // The first attempt freezes the provider request. After a rate limit it can be rebuilt without `c`. After a 502 it
    // may have been accepted, so it can be neither changed nor repeated.
    for (fault, status, mails) in [
        ("rate_limit", "sent", vec!["ab//d"]),
        ("bad_gateway_html", "unknown", vec![]),
    ] {
        let world = TestWorld::new().await;
        let id = world.record_one(mail_to_four_recipients("1")).await;
        world.mailer.fault_once(fault);
        world.consume_all_once().await;
        world.suppress("c@two.example.com").await;
        world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
        assert_eq!(world.status(&id).await, status);
        assert_eq!(recipient_initials(&world), mails);
    }
}

#[tokio::test]
async fn a_resend_bounce_with_an_unclear_recipient_suppresses_nobody_and_is_flagged() {
    let world = TestWorld::new().await;
    // The event lists only the `to` address, but a `cc` or `bcc` address may have bounced.
    let mut intent = mail_to_four_recipients("1");
    intent["to"] = json!("a@one.example.com");
    let id = world.record_one(intent).await;
    world.consume_all_once().await;
    post_provider_event(&world, "e1", &message_ids(&world)[0], "email.bounced", Json::Null).await;
    let details = world.mail_details(&id).await;
    assert_eq!(
        (&details["delivery"], &details["receipts"][0]["recipientUnclear"]),
        (&json!("bounced"), &json!(true))
    );
    assert_eq!(suppressed(&world).await, "");
    assert_eq!(unclear_events(&world).await, ["email.bounced"]);
    // The flag outlasts the stored provider event (table `receipts`).
    world.sql("DELETE FROM receipts", vec![]).await;
    assert_eq!(unclear_events(&world).await, ["email.bounced"]);
}

/// Returns the types of the app's events that have `recipientUnclear`.
async fn unclear_events(world: &TestWorld) -> Vec<Json> {
    let feed = world.call("GET", "/v1/events", APP, &[], &Json::Null).await.body;
    let events = feed["items"].as_array().unwrap().iter();
    let unclear = events.filter(|event| event["data"]["sealpost"]["recipientUnclear"] == true);
    unclear.map(|event| event["type"].clone()).collect()
}

#[tokio::test]
async fn cloudflares_bounce_suppresses_its_recipient_and_proves_a_mail_whose_response_was_lost() {
    let world = with_provider("cloudflare").await;
    let id = world.record_one(mail_to_four_recipients("1")).await;
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    assert_eq!(world.status(&id).await, "unknown");
    // Build a bounce for the `cc` recipient, and deliver it in Cloudflare's format.
    let now = world.clock.now();
    let message = message_ids(&world).remove(0);
    let event = world.mailer.model.borrow_mut().event_about(
        now,
        &message,
        "email.bounced",
        "c@two.example.com",
        Default::default(),
    );
    let body = to_cloudflare_event(&event.unwrap(), "e1");
    consume_events(
        &world,
        &world.config,
        &Cloudflare,
        &[ReceivedMessage { body, attempts: 1 }],
    )
    .await;
    let details = world.mail_details(&id).await;
    assert_eq!(
        (&details["status"], &details["receipts"][0]["recipientUnclear"]),
        (&json!("sent"), &json!(false))
    );
    assert_eq!(suppressed(&world).await, "c");
    assert!(unclear_events(&world).await.is_empty());
}

#[tokio::test]
async fn the_search_for_a_person_and_forget_see_a_blind_copy() {
    let world = TestWorld::new().await;
    let id = world.record_one(mail_to_four_recipients("1")).await;
    let person = json!({ "address": "D@three.example.com" });
    // The mail is still waiting (`open`). The person can be taken out only after it is sent.
    assert_eq!(
        operator_post(&world, "/v1/recipients/forget", &person).await.body["open"],
        1
    );
    world.consume_all_once().await;
    assert_eq!(
        operator_post(&world, "/v1/suppressions/look-up", &person).await.body["mails"][0]["id"],
        json!(id)
    );
    let revealed = operator_post(&world, &format!("/v1/intents/{id}/reveal"), &json!({}))
        .await
        .body;
    assert_eq!(
        (&revealed["to"], &revealed["bcc"]),
        (
            &json!("a@one.example.com, b@one.example.com"),
            &json!("d@three.example.com")
        )
    );
    assert_eq!(
        operator_post(&world, "/v1/recipients/forget", &person).await.body["takenOut"],
        1
    );
}

#[tokio::test]
async fn the_rate_limit_of_a_domain_counts_cc_and_bcc() {
    let world = TestWorld::with(config_with(&[("PACE_PER_DOMAIN_PER_MINUTE", "1")])).await;
    world.record(&[mail_to_four_recipients("1")]).await;
    world.consume_all_once().await;
    let mut intent = notice_with_key("2");
    intent["cc"] = json!("other@three.example.com");
    let id = world.record_one(intent).await;
    world.consume_all_once().await;
    // The first mail's `bcc` has used this minute's call for that domain. `paced` means delayed by the rate limit.
    assert_eq!(world.state(&id).await, state("retry", "paced"));
}
