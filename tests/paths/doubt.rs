//! Tests of mails in doubt, which the provider may have accepted although no response confirmed it.
//!
//! Such a mail can only end as `sent`, or as `unknown`, which leaves the decision to an operator. It is retried only
//! within the provider's window: the 24 hours for which the provider remembers an idempotency key, less a margin of one
//! hour.
//!
//! The test mails go to `n0@example.com`, `n1@example.com` and so on.

use sealpost_testkit::{
    AckOrRetry, HOUR, MINUTE, SECOND, TestWorld, config_with, crash_when, notice_with_key, queue_message_for, state,
};

fn window_closed() -> (String, String) {
    state("unknown", "provider_window_closed")
}

/// Creates `count` mails that the provider accepted but whose responses were lost.
async fn create_mails_in_doubt(world: &TestWorld, count: usize) -> Vec<String> {
    let ids = world.record_notices(count).await;
    world
        .mailer
        .fault_times("accept_then_drop", i64::try_from(count).unwrap());
    world.consume_all_once().await;
    assert_eq!(world.statuses(&ids).await, vec!["retry"; count]);
    ids
}

#[tokio::test]
async fn a_mail_in_doubt_is_not_retried_after_its_idempotency_key_expires() {
    let world = TestWorld::new().await;
    let ids = create_mails_in_doubt(&world, 3).await;
    world.clock.advance(25 * HOUR);
    // The first mail comes back through the queue, the second through the dead-letter queue, the third through the
    // relay.
    assert_eq!(world.deliver_ids(&[&ids[0]]).await, [AckOrRetry::Acknowledge]);
    assert_eq!(
        world
            .deliver_from_dead_letter_queue(&[queue_message_for(&ids[1])])
            .await,
        [AckOrRetry::Acknowledge]
    );
    world.run_without_redelivery_for(48 * HOUR, 8 * HOUR).await;
    for id in &ids {
        assert_eq!(world.state(id).await, window_closed());
        assert_eq!(world.attempts(id).await.len(), 1);
    }
    assert_eq!(world.mailer.mail_requests().len(), 3);
}

#[tokio::test]
async fn a_mail_in_doubt_is_retried_without_an_attempt_limit_until_the_window_closes() {
    let world = TestWorld::new().await;
    let id = world.record_notice().await;
    // Every call gets a 503, which does not prove that nothing was sent.
    world.mailer.fault_always("service_unavailable");
    let began = world.clock.now();
    world.deliver_all_due().await;
    world.run_with_redelivery_for(26 * HOUR, 10 * MINUTE).await;
    assert_eq!(world.state(&id).await, window_closed());
    let calls = world.mailer.mail_requests();
    assert!(calls.len() > 12, "more than any limit on attempts");
    let last = calls.last().expect("calls").at.since(began);
    assert!(
        (21 * HOUR..23 * HOUR).contains(&last),
        "the window has a margin: {last:?}"
    );
}

#[tokio::test]
async fn the_window_starts_at_the_first_attempt_and_is_checked_just_before_the_call() {
    let world = TestWorld::with(config_with(&[("PACE_PER_SECOND", "1")])).await;
    let ids = create_mails_in_doubt(&world, 2).await;
    // A consumer crashes after two database requests, which claim the mail and record an attempt, and before the
    // provider call. That attempt must not extend the window.
    world.clock.advance(22 * HOUR);
    let before = world.transport.executed();
    let result = crash_when(
        || world.transport.executed() == before + 2,
        world.deliver_ids(&[&ids[0]]),
    )
    .await;
    assert_eq!(result, None);
    // The second mail is claimed 20 s before the window closes, but the rate limit delays its call by 25 s.
    world.clock.advance(HOUR - 20 * SECOND);
    world.exhaust_rate_limit_for(25 * SECOND).await;
    assert_eq!(world.deliver_ids(&[&ids[1]]).await, [AckOrRetry::Acknowledge]);
    world.clock.advance(HOUR);
    assert_eq!(world.deliver_ids(&[&ids[0]]).await, [AckOrRetry::Acknowledge]);
    for id in &ids {
        assert_eq!(world.state(id).await, window_closed());
    }
    // The second attempt was closed without a call, so only the two original calls were made.
    assert_eq!(world.attempts(&ids[1]).await[1].0, "not_sent");
    assert_eq!(world.mailer.call_count(), 2);
}

#[tokio::test]
async fn without_idempotency_keys_a_mail_in_doubt_is_not_retried() {
    let world = TestWorld::with(config_with(&[("PROVIDER_WINDOW_MS", "0")])).await;
    let lost = world.record_notice().await;
    world.mailer.fault_once("accept_then_drop");
    assert_eq!(world.consume_all_once().await, [AckOrRetry::Acknowledge]);
    assert_eq!(world.status(&lost).await, "unknown");
    assert_eq!(world.logs.count("outcome_unknown"), 1);
    // The lost response paused sending. After three health checks, one mail may test the provider.
    world.clock.advance(10 * SECOND);
    let crashed = world.record_one(notice_with_key("dead")).await;
    assert_eq!(
        crash_when(|| world.mailer.accepted_count() == 2, world.consume_all_once()).await,
        None
    );
    world.run_without_redelivery_for(HOUR, MINUTE).await;
    assert_eq!(world.state(&crashed).await, window_closed());
    let recipients = Vec::from_iter(world.mailer.send_requests().iter().map(|call| call.to.len()));
    // No mail is known to have succeeded since, so two ticks check whether the error was an outage.
    assert_eq!(recipients, [1, 0, 0, 0, 1, 0, 0]);
}

#[tokio::test]
async fn a_refused_retry_of_a_mail_in_doubt_makes_it_unknown_instead_of_failed() {
    let world = TestWorld::new().await;
    let ids = create_mails_in_doubt(&world, 3).await;
    for (kind, to) in [("refuse", "n0@"), ("refuse", "n1@"), ("conflict", "n2@")] {
        world.mailer.fault_once_for(to, kind);
    }
    world.run_without_redelivery_for(HOUR, 5 * MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["unknown"; 3]);
    assert_eq!(world.mailer.mail_requests().len(), 6);
}

#[tokio::test]
async fn whatever_stops_a_mail_in_doubt_makes_it_unknown() {
    for by_relay in [false, true] {
        let world = TestWorld::new().await;
        let mut intents: Vec<_> = (0..4).map(|number| notice_with_key(&format!("n{number}"))).collect();
        intents[1]["notAfter"] = "2026-01-01T00:01:00Z".into();
        let ids = world.record(&intents).await;
        world.mailer.fault_times("accept_then_drop", 4);
        world.consume_all_once().await;
        // Each mail meets one obstacle: a suppression, the `notAfter` above (`window_missed`), or the loss or
        // corruption of its frozen request. That is the provider request stored for retries, which the causes call a
        // `seal`.
        world.suppress("n0@example.com").await;
        world.lose_frozen_request(&ids[2]).await;
        world.corrupt_frozen_request(&ids[3]).await;
        world.clock.advance(2 * MINUTE);
        if by_relay {
            world.tick().await;
            world.consume_all_once().await;
        } else {
            let list: Vec<&str> = ids.iter().map(String::as_str).collect();
            assert_eq!(world.deliver_ids(&list).await, [AckOrRetry::Acknowledge; 4]);
        }
        for (id, cause) in ids
            .iter()
            .zip(["recipient_suppressed", "window_missed", "seal_missing", "seal_corrupt"])
        {
            let unknown = state("unknown", cause);
            assert_eq!(world.state(id).await, unknown, "by the relay: {by_relay}");
        }
        assert_eq!(world.mailer.call_count(), 4);
    }
}
