//! Tests of mails that *sleep*: a pause or a setting holds them, and they have no queue message until they are woken.

use sealpost_testkit::{
    HOUR, MINUTE, Mode, SECOND, TestWorld, config_with, config_without_family, crash_when, list_items, notice_with_key,
    ok, operator_get, operator_post, policy_with, record_bulk_mails, state, with_provider, world_without_quiet_hours,
};
use serde_json::{Value as Json, json};

use crate::pauses::{dashboard, sign_in};

/// With the free plan's subrequests, 32 mails are woken at a time.
const FREE_PLAN: &[(&str, &str)] = &[("SUBREQUEST_BUDGET", "50")];

/// Records notices that sleep under a pause of one hour.
async fn sleeping_notices(world: &TestWorld, count: usize) -> Vec<String> {
    world.pause("*", HOUR).await;
    let ids = world.record_notices(count).await;
    world.run_without_ticks(10 * SECOND).await;
    assert_eq!((world.broker.len(), world.mailer.call_count()), (0, 0));
    ids
}

/// Records a notice that sleeps because its family is on hold.
async fn notice_on_hold(world: &mut TestWorld) -> String {
    let id = world.record_notice().await;
    world.config.policy = policy_with(|family| family.mode = Mode::Hold);
    world.deliver_all_due().await;
    assert_eq!(
        (world.state(&id).await, world.broker.len()),
        (state("retry", "held"), 0)
    );
    id
}

#[tokio::test]
async fn a_backlog_drains_with_one_message_for_each_claim() {
    let world = TestWorld::with(config_with(FREE_PLAN)).await;
    sleeping_notices(&world, 100).await;
    world.clock.advance(HOUR);
    world.tick().await;
    for sent in [1, 33, 65, 97] {
        assert_eq!(world.mailer.accepted_count(), sent);
        assert_eq!(world.deliver_due().await, 1);
    }
    assert_eq!((world.count_in_state("sent").await, world.broker.len()), (100, 0));
}

#[tokio::test]
async fn frozen_batches_that_are_larger_than_a_claim_are_woken_whole() {
    let world = world_without_quiet_hours(FREE_PLAN).await;
    world.mailer.fault_times("accept_then_drop", 3);
    for prefix in ["a", "b", "c"] {
        record_bulk_mails(&world, "campaign", prefix, 60).await;
        world.tick().await;
        world.deliver_all_due().await;
    }
    world.pause("*", HOUR).await;
    world.run_without_ticks(20 * SECOND).await;
    assert_eq!((world.count_in_state("retry").await, world.broker.len()), (180, 0));

    world.run_with_redelivery_for(HOUR, HOUR).await;
    assert_eq!(
        (world.count_in_state("sent").await, world.mailer.accepted_count()),
        (180, 180)
    );
    assert_eq!(world.mailer.paths(), ["/emails/batch"; 6]);
}

#[tokio::test]
async fn the_next_tick_resumes_a_backlog_after_a_crash_around_the_waking() {
    // A consumer's third transaction settles, and its fourth wakes.
    for (transactions, cause) in [(3, "paused"), (4, "pause_lifted")] {
        let world = TestWorld::with(config_with(FREE_PLAN)).await;
        let ids = sleeping_notices(&world, 50).await;
        world.clock.advance(HOUR);
        world.record_one(notice_with_key("probe")).await;
        let last = world.transport.executed() + transactions;
        let consumed = crash_when(|| world.transport.executed() == last, world.consume_all_once()).await;
        assert_eq!(
            (consumed, world.count_in_state("sent").await, world.broker.len()),
            (None, 1, 0)
        );
        assert_eq!(world.cause(&ids[0]).await, cause);

        world.run_with_redelivery_for(MINUTE, MINUTE).await;
        world.run_without_ticks(2 * SECOND).await;
        assert_eq!(
            (world.count_in_state("sent").await, world.mailer.call_count()),
            (51, 51),
            "{cause}"
        );
    }
}

/// The next attempt of such a mail may be hours after the end of its pause.
#[tokio::test]
async fn held_mails_that_name_no_pause_are_woken_when_the_pause_ends() {
    for cause in ["paused", "provider_down", "provider_refuses"] {
        let world = TestWorld::new().await;
        let ids = sleeping_notices(&world, 3).await;
        let without_pauses = "UPDATE outbox SET held_by = NULL, cause = ?1, next_attempt_at = ?2, relay_at = ?2";
        let due_at = world.clock.now().plus(5 * HOUR).get();
        world.sql(without_pauses, vec![cause.into(), due_at.into()]).await;
        world.run_with_redelivery_for(MINUTE, MINUTE).await;
        assert_eq!(world.state(&ids[0]).await, state("retry", cause));
        world.run_with_redelivery_for(HOUR, HOUR).await;
        assert_eq!(world.statuses(&ids).await, ["sent"; 3], "{cause}");
    }
}

#[tokio::test]
async fn a_health_check_that_is_itself_broken_does_not_stop_mail() {
    // Checks that fail with the error of the outage are believed for 15 minutes, and others not at all.
    for (check_error, minutes) in [("E_SENDER_NOT_VERIFIED", 1), ("E_INTERNAL_SERVER_ERROR", 15)] {
        let world = with_provider("cloudflare").await;
        world.mailer.fail_binding_once("E_INTERNAL_SERVER_ERROR");
        world.record_one(notice_with_key("first")).await;
        world.deliver_all_due().await;
        world.mailer.break_health_checks(400, &json!({ "code": check_error }));
        let ids = world.record_notices(3).await;
        world.deliver_all_due().await;
        for minute in 0..minutes {
            assert_eq!(world.mailer.accepted_count(), 0, "{check_error} {minute}");
            world.run_with_redelivery_for(MINUTE, MINUTE).await;
        }
        assert_eq!(world.statuses(&ids).await, ["sent"; 3], "{check_error}");
    }
}

/// Returns why and until when `explain` says that the mail waits, and its time in the list of mails. Asserts that no
/// response or page shows the due time that is stored for it.
async fn shown_wait(world: &TestWorld, id: &str) -> Json {
    let explained = ok(operator_get(world, &format!("/v1/explain/{id}")).await);
    let mut texts = vec![explained.to_string()];
    for path in [
        &format!("/v1/intents/{id}"),
        &format!("/v1/intents/{id}/timeline"),
        "/v1/mails",
        "/v1/causes",
        "/v1/queues",
        "/v1/queues/main/stats",
    ] {
        texts.push(ok(operator_get(world, path).await).to_string());
    }
    texts.push(operator_get(world, "/health").await.body.to_string());
    texts.push(dashboard(world, &sign_in(world).await, "/dashboard", None).await);
    for text in texts {
        assert!(!text.contains("9999-") && !text.contains("9998-"), "{text}");
    }
    json!([
        explained["why"],
        explained["until"],
        list_items(world, "/v1/mails").await[0]["waitsUntil"]
    ])
}

#[tokio::test]
async fn a_paused_mail_is_shown_with_the_end_of_its_pause() {
    let world = TestWorld::new().await;
    let [start, end] = [world.clock.now(), world.clock.now().plus(HOUR)].map(|at| at.to_string());
    let id = sleeping_notices(&world, 1).await.remove(0);
    assert_eq!(shown_wait(&world, &id).await, json!(["paused", end, end]));
    world.clock.advance(HOUR);
    assert_eq!(shown_wait(&world, &id).await, json!(["paused", null, end]));
    // The pause has ended, and the mail is not woken yet.
    world.sql("DELETE FROM pauses", vec![]).await;
    assert_eq!(shown_wait(&world, &id).await, json!(["to_be_published", null, start]));
}

#[tokio::test]
async fn a_mail_on_hold_is_shown_without_a_time() {
    let mut world = TestWorld::new().await;
    let id = notice_on_hold(&mut world).await;
    assert_eq!(shown_wait(&world, &id).await, json!(["on_hold", null, null]));
    world.config = config_with(&[]);
    assert_eq!(shown_wait(&world, &id).await, json!(["to_be_published", null, null]));
}

#[tokio::test]
async fn a_mail_on_hold_whose_family_is_removed_becomes_a_dead_letter() {
    let mut world = TestWorld::new().await;
    let id = notice_on_hold(&mut world).await;
    world.config = config_without_family("notice", &world.config);
    world.run_with_redelivery_for(2 * HOUR, HOUR).await;
    assert_eq!(world.status(&id).await, "dead_letter");
}

#[tokio::test]
async fn try_now_reaches_a_mail_that_an_outage_holds_but_not_one_that_an_operator_does() {
    for (is_paused_by_hand, expected) in [(false, "tried_now"), (true, "paused")] {
        let world = TestWorld::new().await;
        world.mailer.fault_always("service_unavailable");
        let id = world.record_notice().await;
        world.run_without_ticks(3 * MINUTE).await;
        assert_eq!(
            (world.state(&id).await, world.broker.len()),
            (state("retry", "paused"), 0)
        );
        if is_paused_by_hand {
            world.pause("notice", HOUR).await;
        }
        // The mail then keeps the cause that `try-now` has given it.
        world.broker.start_refusing();
        ok(operator_post(&world, "/v1/queues/main/try-now", &json!({})).await);
        assert_eq!(world.cause(&id).await, expected);
    }
}

#[tokio::test]
async fn a_mailing_goes_on_after_one_error_although_no_mail_is_held() {
    let world = with_provider("cloudflare").await;
    world.mailer.fail_binding_once("E_INTERNAL_SERVER_ERROR");
    world.record_notice().await;
    world.deliver_all_due().await;
    let ids = record_bulk_mails(&world, "announcement", "a", 3).await;
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 3]);
}

#[tokio::test]
async fn a_claim_of_a_mailing_also_takes_the_ordinary_mail_whose_message_waits_behind_it() {
    let world = world_without_quiet_hours(FREE_PLAN).await;
    let mailing = record_bulk_mails(&world, "campaign", "a", 60).await;
    world.tick().await;
    let id = world.record_notice().await;
    world
        .deliver_ids(&Vec::from_iter(mailing.iter().map(String::as_str)))
        .await;
    assert_eq!(world.status(&id).await, "sent");
}
