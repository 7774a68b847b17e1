//! Tests of `unknown` mails, which may or may not have gone out. They are never retried automatically. An operator
//! gives one verdict (`sent`, `not_sent` or `send_again`), and later proof from the provider overrides it.

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    DatabaseFault, HOUR, MINUTE, TestWorld, notice_with_key, resolve, state, status_and_code, unknown_mail,
};

fn not_sent_verdict() -> Json {
    json!({ "verdict": "not_sent", "note": "the provider's support says so" })
}

fn send_again_verdict() -> Json {
    json!({ "verdict": "send_again", "note": "the recipient has nothing" })
}

/// Has the mail sent again, and returns the id of the new one.
async fn resend(world: &TestWorld, id: &str) -> String {
    let response = resolve(world, id, &send_again_verdict()).await;
    assert_eq!(response.status, 202, "{}", response.body);
    response.body["id"].as_str().expect("a new mail").to_owned()
}

#[tokio::test]
async fn a_verdict_is_carried_out_once_however_often_it_is_given() {
    let sent = json!({ "verdict": "sent", "messageId": "m1", "note": "seen in the provider's list" });
    // Columns: the verdict, the original's state afterwards, and how many mails the provider has in the end.
    let verdicts = [
        (sent, "sent", 1),
        (not_sent_verdict(), "failed", 1),
        (send_again_verdict(), "unknown", 2),
    ];
    for (verdict, status, mails) in &verdicts {
        let world = TestWorld::new().await;
        let id = unknown_mail(&world).await;
        // The verdict is stored, but the database's response is lost.
        world.transport.fault_next(DatabaseFault::LoseResponse);
        let lost = resolve(&world, &id, verdict).await;
        assert_eq!(status_and_code(&lost), (503, "database_ambiguous"), "{verdict}");
        assert_eq!(world.status(&id).await, *status);
        for _ in 0..2 {
            let again = resolve(&world, &id, verdict).await;
            assert_eq!(
                (again.status, &again.body["duplicate"]),
                (200, &json!(true)),
                "{verdict}"
            );
        }
        for (other, ..) in verdicts.iter().filter(|(other, ..)| other != verdict) {
            let refused = resolve(&world, &id, other).await;
            assert_eq!(
                status_and_code(&refused),
                (409, "not_unknown"),
                "{verdict}, then {other}"
            );
        }
        world.run_without_redelivery_for(48 * HOUR, 8 * HOUR).await;
        assert_eq!(
            world.record_notices(1).await,
            [id],
            "a repeated request finds the first mail"
        );
        let sent_mails = world.mailer.accepted_texts();
        assert_eq!(sent_mails.len(), *mails, "{verdict}");
        assert!(sent_mails.iter().all(|mail| *mail == sent_mails[0]), "the same content");
        assert_eq!(
            world.mailer.body_hashes_by_key().len(),
            *mails,
            "each under a key of its own"
        );
    }
}

#[tokio::test]
async fn a_response_that_comes_after_a_verdict_is_still_proof() {
    for verdict in [not_sent_verdict(), send_again_verdict()] {
        let world = TestWorld::new().await;
        let id = world.record_notice().await;
        // Hold back the provider's response until the mail has become unknown and has a verdict.
        world.mailer.hold_next_response.set(true);
        let meanwhile = async {
            while world.mailer.call_count() == 0 {
                tokio::task::yield_now().await;
            }
            world.clock.advance(25 * HOUR);
            world.deliver_ids(&[&id]).await;
            assert_eq!(world.status(&id).await, "unknown");
            assert!(resolve(&world, &id, &verdict).await.status < 300);
            world.mailer.release_held_response.set(true);
        };
        tokio::join!(world.consume_all_once(), meanwhile);
        assert_eq!(world.state(&id).await, state("sent", "accepted"), "{verdict}");
        // The first mail is proved sent, so a waiting resend is canceled.
        world.run_without_redelivery_for(10 * MINUTE, 5 * MINUTE).await;
        let canceled = i64::from(verdict == send_again_verdict());
        assert_eq!(
            (world.count_in_state("canceled").await, world.mailer.accepted_count()),
            (canceled, 1),
            "{verdict}"
        );
    }
}

#[tokio::test]
async fn a_resend_obeys_suppressions_and_deadlines() {
    for status in ["suppressed", "expired"] {
        let world = TestWorld::new().await;
        let mut intent = notice_with_key("n0");
        // The deadline is after 26 hours, one hour after the mail becomes unknown.
        intent["notAfter"] = json!("2026-01-02T02:00:00Z");
        let id = world.record_one(intent).await;
        // The response is lost, and after a day the provider has forgotten the idempotency key.
        world.mailer.fault_once("accept_then_drop");
        world.consume_all_once().await;
        world.clock.advance(25 * HOUR);
        world.deliver_ids(&[&id]).await;
        assert_eq!(world.status(&id).await, "unknown");
        match status {
            "suppressed" => world.suppress("n0@example.com").await,
            _ => world.clock.advance(HOUR),
        }
        let again = resend(&world, &id).await;
        world.run_without_redelivery_for(5 * MINUTE, 5 * MINUTE).await;
        assert_eq!(
            (world.status(&again).await.as_str(), world.mailer.accepted_count()),
            (status, 1)
        );
    }
}

#[tokio::test]
async fn a_mail_can_be_sent_again_many_times_each_under_another_key() {
    let world = TestWorld::new().await;
    let mut id = unknown_mail(&world).await;
    // Each resend becomes unknown in turn.
    for times in 1..=11 {
        id = resend(&world, &id).await;
        world.mailer.fault_once("accept_then_drop");
        world.consume_all_once().await;
        world.clock.advance(25 * HOUR);
        world.deliver_ids(&[&id]).await;
        assert_eq!(
            (world.status(&id).await.as_str(), world.mailer.accepted_count()),
            ("unknown", times + 1)
        );
    }
    assert_eq!(world.mailer.body_hashes_by_key().len(), 12);
}
