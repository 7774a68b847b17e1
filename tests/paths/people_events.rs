//! Follows a mail to several people through SES's and Cloudflare's own events, in the shapes that their manuals give.
//! `people.rs` has Resend's, and `refused_recipients.rs` a mail server's replies.

use sealpost::pipeline::consume::ReceivedMessage;
use sealpost::pipeline::provider_events::{consume_events, record_event};
use sealpost::provider::{cloudflare::Cloudflare, named};
use sealpost_testkit::{SECOND, TestWorld, config_with, text, with_provider};
use serde_json::{Value as Json, json};

use crate::lift_bounces::lift;
use crate::people::{ADA, ALAN, GRACE, listed, record, states};
use crate::retry_bounced::retry_bounced;
use crate::ses_events::SETTINGS;

const REPLY: &str = "550 5.1.1 User unknown";

fn ses_event(kind: &str, to: &str, message_id: &str, at: &str) -> Json {
    let bounce = |subtype: &str| {
        let entry = json!({ "emailAddress": to, "action": "failed", "status": "5.1.1", "diagnosticCode": REPLY });
        json!({ "bounceType": "Permanent", "bounceSubType": subtype, "bouncedRecipients": [entry] })
    };
    let (event_type, name, mut details) = match kind {
        "delivered" => ("Delivery", "delivery", json!({ "recipients": [to] })),
        "deferred" => (
            "DeliveryDelay",
            "deliveryDelay",
            json!({ "delayType": "TransientCommunicationFailure", "delayedRecipients": [{ "emailAddress": to }] }),
        ),
        "bounced" => ("Bounce", "bounce", bounce("General")),
        _ => ("Bounce", "bounce", bounce("OnAccountSuppressionList")),
    };
    details["timestamp"] = json!(at);
    let event = json!({ "eventType": event_type, "mail": { "messageId": message_id, "timestamp": at }, name: details });
    json!({ "TopicArn": "ours", "Message": event.to_string() })
}

fn cloudflare_event(kind: &str, to: &str, message_id: &str, at: &str) -> Json {
    let mut payload = json!({ "eventId": at, "messageId": message_id, "recipient": to });
    match kind {
        "bounced" => payload["bounce"] = json!({ "type": "hard", "reason": REPLY }),
        "rejected" => payload["rejection"] = json!({ "reason": "suppressed" }),
        _ => {}
    }
    json!({
        "type": format!("cf.email.sending.message.{kind}"), "payload": payload, "metadata": { "eventTimestamp": at },
    })
}

/// Reports what became of the newest mail for one person. `kind` is Cloudflare's word for it.
async fn report(world: &TestWorld, is_ses: bool, to: &str, kind: &str) {
    world.clock.advance(SECOND);
    let newest = "SELECT provider_message_id FROM outbox ORDER BY seq DESC LIMIT 1";
    let message_id = text(&world.sql(newest, vec![]).await[0][0]);
    let at = world.clock.now().to_string();
    if is_ses {
        let body = ses_event(kind, to, &message_id, &at).to_string();
        let outcome = record_event(world, &world.config, named("ses").unwrap(), &at, body.as_bytes());
        outcome.await.unwrap();
    } else {
        let body = Some(cloudflare_event(kind, to, &message_id, &at).to_string());
        let messages = [ReceivedMessage { body, attempts: 1 }];
        consume_events(world, &world.config, &Cloudflare, &messages).await;
    }
}

#[tokio::test]
async fn a_person_in_cc_stays_owed_until_the_providers_own_list_lets_her_copy_through() {
    for is_ses in [true, false] {
        let world = if is_ses {
            TestWorld::with(config_with(SETTINGS)).await
        } else {
            with_provider("cloudflare").await
        };
        for id in ["first", "dropped", "last"].into_iter().filter(|_| is_ses) {
            world.mailer.script_response(200, &json!({ "MessageId": id }));
        }
        let id = record(&world, json!([ADA]), json!([ALAN, GRACE])).await;
        world.consume_all_once().await;
        for (to, kind) in [(ALAN, "bounced"), (ADA, "delivered"), (GRACE, "deferred")] {
            report(&world, is_ses, to, kind).await;
        }
        assert_eq!(states(&world, &id).await, ["delivered", "bounced", "delayed"]);
        assert_eq!(lift(&world, json!({})).await, (1, 0));

        for result in ["rejected", "delivered"] {
            assert!(listed(&world).await.contains(&id), "{is_ses} {result}");
            assert_eq!(retry_bounced(&world, false).await, ["sent_again"], "{is_ses} {result}");
            report(&world, is_ses, ALAN, result).await;
        }
        assert_eq!(listed(&world).await, [""; 0]);
        let to_several = "SELECT DISTINCT outbox_id FROM outbox_recipients";
        assert_eq!(world.sql(to_several, vec![]).await.len(), 1);
        assert_eq!(world.mailer.call_count(), 3);
    }
}
