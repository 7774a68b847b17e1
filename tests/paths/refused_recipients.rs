//! Tests of an SMTP server that refuses one recipient but accepts the mail for the others. The app and operators must
//! see a bounce for that recipient only.

use sealpost_testkit::{
    APP, DAY, MINUTE, TestWorld, config_with, id_of, lift_suppression, list_items, ok, operator_get, operator_post,
    resolve,
};
use serde_json::{Value as Json, json};

use crate::smtp::{NO_REPLY, SETTINGS};

const USER_UNKNOWN: &str = "550 5.1.1 User unknown";
const MAILBOX_FULL: &str = "552 5.2.2 Mailbox full";

/// Sends a mail to Ada with an archive in `bcc`, and returns the world and the mail's id.
///
/// The server refuses `address` with `rcpt_reply`, and responds to the end of the message with `data_code`.
async fn send_with_refusal(address: &str, rcpt_reply: &str, data_code: u16) -> (TestWorld, String) {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let (rcpt_code, text) = rcpt_reply.split_once(' ').unwrap();
    let refusal = json!([address, { "code": rcpt_code.parse::<u16>().unwrap(), "text": text }]);
    let report = json!({ "id": "m", "step": "End", "reply": { "code": data_code, "text": "" }, "refused": [refusal] });
    world.mailer.script_response(data_code, &report);
    let mail = json!({ "from": world.config.sender.from, "to": "ada@example.com", "bcc": "archive@example.com", "subject": "Hi", "text": "Hi" });
    let id = id_of(&world.post("/emails", APP, &mail).await);
    world.consume_all_once().await;
    (world, id)
}

/// The app's events: type, `to` and bounce.
pub async fn feed_events(world: &TestWorld) -> Json {
    let feed = ok(world.get("/v1/events", APP).await);
    let events = feed["items"].as_array().unwrap().iter();
    events
        .map(|entry| json!([entry["type"], entry["data"]["to"], entry["data"]["bounce"]]))
        .collect()
}

/// Returns the states of Ada and of the archive. `suppressed` means that the mail was not sent to that recipient.
async fn states(world: &TestWorld, id: &str) -> Json {
    let timeline = ok(operator_get(world, &format!("/v1/intents/{id}/timeline")).await);
    timeline["recipients"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| entry["state"].clone())
        .collect()
}

#[tokio::test]
async fn the_app_gets_a_bounce_event_for_the_refused_recipient() {
    struct Case {
        refused: &'static str,
        accepted: &'static str,
        reply: &'static str,
        bounce_type: &'static str,
        suppressions: usize,
    }
    let ada = "ada@example.com";
    let archive = "archive@example.com";
    let cases = [
        Case {
            refused: ada,
            accepted: archive,
            reply: USER_UNKNOWN,
            bounce_type: "Permanent",
            suppressions: 1,
        },
        Case {
            refused: ada,
            accepted: archive,
            reply: MAILBOX_FULL,
            bounce_type: "Transient",
            suppressions: 0,
        },
        Case {
            refused: archive,
            accepted: ada,
            reply: "450 4.1.2 Domain not found",
            bounce_type: "Transient",
            suppressions: 0,
        },
    ];
    for Case {
        refused,
        accepted,
        reply,
        bounce_type,
        suppressions,
    } in cases
    {
        let (world, id) = send_with_refusal(refused, reply, 250).await;
        let bounce = json!({ "type": bounce_type, "subType": "General", "message": reply });
        assert_eq!(
            feed_events(&world).await,
            json!([["email.sent", [accepted], null], ["email.bounced", [refused], bounce]])
        );
        assert_eq!(list_items(&world, "/v1/suppressions").await.len(), suppressions);
        assert_eq!(world.mail_details(&id).await["delivery"], "bounced");
        let email = ok(world.get(&format!("/emails/{id}"), APP).await);
        assert_eq!(
            json!([email["to"], email["bcc"], email["last_event"]]),
            json!([[ada], [archive], "bounced"])
        );
        for (person, state) in [(refused, "bounced"), (accepted, "sent")] {
            let found = ok(operator_post(&world, "/v1/mails/search", &json!({ "q": person })).await);
            assert_eq!(found["items"][0]["state"], state);
        }
    }
}

#[tokio::test]
async fn writing_the_outcome_again_repeats_no_bounce_and_undoes_no_lift() {
    let (world, _) = send_with_refusal("ada@example.com", USER_UNKNOWN, 250).await;
    // Capture the database request that stored the bounce, to run it again with a later time.
    let outcome_write = world
        .transport
        .bodies()
        .into_iter()
        .rfind(|body| body.contains("INSERT INTO receipts"))
        .unwrap();
    let events = feed_events(&world).await;
    let written_at = world.clock.now().get().to_string();
    world.clock.advance(MINUTE);
    ok(lift_suppression(&world, "ada@example.com").await);
    let lifted = list_items(&world, "/v1/suppressions").await;
    assert!(outcome_write.contains(&written_at));
    world
        .transport
        .execute_delayed(&outcome_write.replace(&written_at, &world.clock.now().get().to_string()));
    assert_eq!(
        (feed_events(&world).await, list_items(&world, "/v1/suppressions").await),
        (events, lifted)
    );
}

#[tokio::test]
async fn after_the_retention_the_bounce_is_not_attributed_to_another_recipient() {
    let (world, id) = send_with_refusal("ada@example.com", MAILBOX_FULL, 250).await;
    world.clock.advance(400 * DAY);
    world.tick().await;
    // The archive must not inherit her bounce.
    assert_eq!(states(&world, &id).await, json!(["bounced", "sent"]));
}

#[tokio::test]
async fn a_bounce_before_a_lost_reply_proves_nothing_and_outlasts_the_verdict() {
    // The final reply is lost, so an operator must decide whether the mail was sent. Each row has that verdict, and the
    // recipients' states afterwards.
    for (verdict, expected) in [
        (
            json!({ "verdict": "sent", "messageId": "q1", "note": "the log" }),
            ["bounced", "sent"],
        ),
        (
            json!({ "verdict": "not_sent", "note": "the log" }),
            ["suppressed", "failed"],
        ),
    ] {
        let (world, id) = send_with_refusal("ada@example.com", MAILBOX_FULL, NO_REPLY).await;
        world.tick().await;
        assert_eq!(feed_events(&world).await[1][0], "email.bounced");
        ok(resolve(&world, &id, &verdict).await);
        assert_eq!(states(&world, &id).await, json!(expected));
        assert_eq!(
            world.mail_details(&id).await["delivery"] == "bounced",
            expected[0] == "bounced"
        );
    }
}
