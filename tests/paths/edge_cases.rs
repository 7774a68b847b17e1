//! Tests of three edge cases: a mail whose outcome the database refuses to store, content that doubles in size when
//! escaped as JSON, and a `Retry-After` of a whole day.

use serde_json::json;

use sealpost_testkit::{AckOrRetry, HOUR, MINUTE, TestWorld, notice_with_key};

/// The database's limit on the size of a request, less a margin.
const REQUEST_BYTES: usize = 20_000_000;

#[tokio::test]
async fn failing_to_store_one_outcome_does_not_affect_the_rest_of_the_batch() {
    let world = TestWorld::new().await;
    let ids = world.record_notices(40).await;
    let refused_index = 16;
    // A trigger makes the database refuse to mark this one mail as sent.
    world.refuse_sent_update(&ids[refused_index]).await;
    let decisions = world.consume_all_once().await;
    for (number, decision) in decisions.iter().enumerate() {
        assert_eq!(
            *decision == AckOrRetry::Acknowledge,
            number != refused_index,
            "{number}: {decision:?}"
        );
    }
    assert_eq!(
        (
            world.count_in_state("sent").await,
            world.status(&ids[refused_index]).await.as_str()
        ),
        (39, "processing")
    );
    // Remove the trigger. The retry has the same idempotency key, so the provider sends no second mail.
    world.allow_sent_updates().await;
    world.run_without_redelivery_for(15 * MINUTE, 5 * MINUTE).await;
    assert_eq!(
        (
            world.status(&ids[refused_index]).await.as_str(),
            world.mailer.accepted_count()
        ),
        ("sent", 40)
    );
}

#[tokio::test]
async fn heavily_escaped_content_stays_within_the_database_request_limit() {
    let world = TestWorld::new().await;
    // Each quote is escaped, so the request has 40 times 100 kB.
    let intents: Vec<_> = (0..40)
        .map(|number| {
            let mut intent = notice_with_key(&format!("q{number}"));
            intent["content"]["text"] = json!("\"".repeat(50_000));
            intent
        })
        .collect();
    // Reset the measurement of the largest database request.
    world.transport.take_largest_round_trip_bytes();
    let ids = world.record(&intents).await;
    let batch: Vec<&str> = ids.iter().map(String::as_str).collect();
    // A consumer loads only a few megabytes at a time, so deliver the messages several times.
    for _ in 0..4 {
        world.deliver_ids(&batch).await;
        world.clock.advance(MINUTE);
    }
    assert_eq!(world.count_in_state("sent").await, 40);
    let largest = world.transport.take_largest_round_trip_bytes();
    assert!(largest < REQUEST_BYTES, "{largest} bytes");
}

/// After a 503 the provider may have accepted the mail. It forgets the idempotency key after a day, so the retry must
/// come sooner.
#[tokio::test]
async fn a_mail_in_doubt_is_retried_early_despite_a_retry_after_of_a_day() {
    let world = TestWorld::new().await;
    let id = world.record_notice().await;
    world
        .mailer
        .add_fault_rule(&json!({ "kind": "service_unavailable", "retryAfter": 86_400 }));
    world.consume_all_once().await;
    assert_eq!(world.status(&id).await, "retry");
    world.run_without_redelivery_for(2 * HOUR, 30 * MINUTE).await;
    assert_eq!(world.status(&id).await, "sent");
}
