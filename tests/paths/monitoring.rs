//! Tests of alarms, which are logged and posted to `ALARM_URL`, and of the daily reconciliation, which detects lost
//! rows.
//!
//! A tick is one run of the cron job, which raises and clears alarms. Several tests cause an alarm with an `unknown`
//! mail: one that may or may not have gone out. `world.logs.refuses_alarm_posts` makes `ALARM_URL` reject posts.
//! `broker` is the fake queue and `mailer` the fake provider.

use std::time::Duration;

use serde_json::json;

use crate::pauses::{dashboard, sign_in};
use sealpost_testkit::{
    DAY, HOUR, MINUTE, TestWorld, config_with, list_items, notice_with_key, operator_get, operator_post, policy_with,
    post_provider_event, unknown_mail, world_with_sent_mail,
};

/// How often an alarm has been written to the log, and posted to `ALARM_URL`.
#[derive(Debug, PartialEq)]
struct Reports {
    logged: usize,
    posted: usize,
}

fn reports(world: &TestWorld) -> Reports {
    Reports {
        logged: world.logs.count("alarm_raised"),
        posted: world.logs.posted_alarms.borrow().len(),
    }
}

async fn alarms(world: &TestWorld) -> Vec<String> {
    let items = list_items(world, "/v1/alarms").await;
    items
        .iter()
        .map(|item| item["alarm"].as_str().unwrap_or_default().to_owned())
        .collect()
}

#[tokio::test]
async fn an_alarm_is_posted_until_accepted_repeated_daily_for_new_mails_and_cleared_with_its_cause() {
    let world = TestWorld::with(config_with(&[("ALARM_URL", "https://pager.example/hook")])).await;
    let id = unknown_mail(&world).await;
    let tick_after = async |time: Duration| {
        world.clock.advance(time);
        world.tick().await;
        reports(&world)
    };
    world.logs.refuses_alarm_posts.set(true);
    assert_eq!(tick_after(MINUTE).await, Reports { logged: 1, posted: 1 });
    world.logs.refuses_alarm_posts.set(false);
    assert_eq!(
        tick_after(HOUR).await,
        Reports { logged: 1, posted: 2 },
        "the refused post is repeated"
    );
    assert_eq!(
        tick_after(HOUR).await,
        Reports { logged: 1, posted: 2 },
        "an accepted post is not repeated"
    );
    assert_eq!(
        tick_after(DAY).await,
        Reports { logged: 1, posted: 2 },
        "a reminder needs news"
    );
    let another = "UPDATE outbox SET updated_at = ?1";
    world.sql(another, vec![world.clock.now().get().into()]).await;
    assert_eq!(tick_after(MINUTE).await, Reports { logged: 2, posted: 3 });
    assert_eq!(alarms(&world).await, ["outcomes_unknown"]);
    // No post may contain the recipient's address.
    let posts = format!("{:?}", world.logs.posted_alarms.borrow());
    let own_address = world.config.public_url.as_deref().unwrap();
    assert!(!posts.replace(own_address, "").contains("example.com"), "{posts}");
    let verdict = json!({ "verdict": "not_sent", "note": "the provider's support says so" });
    assert_eq!(
        operator_post(&world, &format!("/v1/unknown/{id}/resolve"), &verdict)
            .await
            .status,
        200
    );
    tick_after(HOUR).await;
    assert_eq!((alarms(&world).await.len(), world.logs.count("alarm_over")), (0, 1));
}

#[tokio::test]
async fn an_alarm_that_could_not_be_posted_is_reported_until_a_post_succeeds() {
    let mut world = TestWorld::new().await;
    unknown_mail(&world).await;
    let after_a_tick = async |world: &TestWorld| {
        world.clock.advance(MINUTE);
        world.tick().await;
        let alarm = list_items(world, "/v1/alarms").await.remove(0);
        let causes = list_items(world, "/v1/causes").await;
        let in_overview = causes.iter().any(|cause| cause["cause"] == "alarms_unheard");
        let troubles = operator_get(world, "/health").await.body["troubles"].clone();
        json!({ "reportedAt": alarm["toldAt"], "postFailed": alarm["unheard"], "inOverview": in_overview, "troubles": troubles })
    };
    let reported = |world: &TestWorld| json!({ "reportedAt": world.clock.now().to_string(), "postFailed": false, "inOverview": false, "troubles": [] });
    let first = after_a_tick(&world).await;
    let mut told_by_health = reported(&world);
    told_by_health["troubles"] = json!(["outcomes_unknown"]);
    assert_eq!(
        first, told_by_health,
        "without ALARM_URL, logging the alarm counts as reporting it"
    );
    world.config = config_with(&[("ALARM_URL", "https://pager.example/hook")]);
    world.logs.refuses_alarm_posts.set(true);
    for _ in 0..2 {
        assert_eq!(
            after_a_tick(&world).await,
            json!({ "reportedAt": null, "postFailed": true, "inOverview": true, "troubles": ["alarms_unheard"] })
        );
    }
    let overview = dashboard(&world, &sign_in(&world).await, "/dashboard", None).await;
    assert_eq!(overview.matches("An alarm has reached nobody").count(), 1);
    world.logs.refuses_alarm_posts.set(false);
    assert_eq!(after_a_tick(&world).await, reported(&world));
    assert_eq!(reports(&world), Reports { logged: 1, posted: 3 });
}

#[tokio::test]
async fn a_wrong_api_key_is_posted_to_each_kind_of_chat_by_the_next_tick() {
    for url in [
        "https://slack.example/services/T0/B0/x",
        "https://discord.example/api/webhooks/1/x",
        "https://google-chat.example/v1/spaces/AAAA/messages?key=k&token=t",
        "https://teams.example/workflows/1/triggers/manual/paths/invoke?api-version=1&sig=s",
    ] {
        let world = TestWorld::with(config_with(&[("ALARM_URL", url)])).await;
        world.record_notices(2).await;
        world.mailer.fault_always("invalid_key");
        world.consume_all_once().await;
        world.tick().await;
        let alarm = list_items(&world, "/v1/alarms").await.remove(0);
        assert_eq!(alarm["alarm"], "sending_paused");
        assert!(alarm["toldAt"].is_string(), "{url}");
        world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
        let posted = world.logs.posted_alarms.take();
        assert_eq!((posted.len(), world.logs.count("alarm_raised")), (1, 1), "{url}");
        assert!(posted[0].body.contains("invalid_api_key"), "{}", posted[0].body);
    }
}

#[tokio::test]
async fn a_missing_queue_raises_an_alarm_at_once_and_a_short_pause_raises_none() {
    let world = TestWorld::new().await;
    world.record_notices(1).await;
    world
        .mailer
        .add_fault_rule(&json!({ "kind": "rate_limit", "retryAfter": 300 }));
    world.consume_all_once().await;
    world.broker.is_missing.set(true);
    world.record(&[notice_with_key("next")]).await;
    world.clock.advance(MINUTE);
    world.tick().await;
    assert_eq!(alarms(&world).await, ["queue_refuses"]);
    assert_eq!(world.logs.count("alarm_raised"), 1);
}

#[tokio::test]
async fn an_alarm_is_raised_again_when_its_count_has_tripled_and_reached_30() {
    let world = TestWorld::new().await;
    // Delivers unreadable queue messages, which are quarantined. Returns how often an alarm has been raised.
    let deliver_unreadable = async |from: usize, to: usize| {
        let bodies: Vec<String> = (from..to).map(|n| format!("what {n}?")).collect();
        world.deliver_bodies(&bodies).await;
        world.clock.advance(10 * MINUTE);
        world.tick().await;
        world.logs.count("alarm_raised")
    };
    assert_eq!(deliver_unreadable(0, 10).await, 1);
    assert_eq!(deliver_unreadable(10, 29).await, 1, "more of the same");
    assert_eq!(deliver_unreadable(29, 30).await, 2, "three times as many");
    // Discarding 24 of the 30 lowers the baseline to twice the rest.
    let selection = json!({ "source": "queue", "limit": 24, "note": "a test" });
    assert_eq!(
        operator_post(&world, "/v1/parking/discard", &selection).await.status,
        200
    );
    assert_eq!(deliver_unreadable(30, 30).await, 2);
    assert_eq!(deliver_unreadable(30, 59).await, 2);
    assert_eq!(deliver_unreadable(59, 60).await, 3);
}

#[tokio::test]
async fn a_wrong_key_is_an_alarm_while_every_mail_waits() {
    let world = TestWorld::new().await;
    world.record_notices(3).await;
    world.mailer.fault_always("invalid_key");
    world.deliver_all_due().await;
    world.run_with_redelivery_for(2 * HOUR, 10 * MINUTE).await;
    assert_eq!(alarms(&world).await, ["sending_paused"]);
    world.mailer.clear_faults();
    world.run_with_redelivery_for(2 * HOUR, 10 * MINUTE).await;
    assert_eq!((world.count_in_state("sent").await, alarms(&world).await.len()), (3, 0));
}

#[tokio::test]
async fn a_provider_that_fails_is_an_alarm_before_mails_are_late() {
    let world = TestWorld::new().await;
    world.record_notices(1).await;
    world.run_without_redelivery_for(MINUTE, MINUTE).await;
    world.mailer.fault_always("service_unavailable");
    world.record(&[notice_with_key("outage")]).await;
    world.run_without_redelivery_for(4 * MINUTE, MINUTE / 4).await;
    assert_eq!(alarms(&world).await, ["provider_fails"]);
    world.mailer.clear_faults();
    world.run_without_redelivery_for(HOUR, MINUTE).await;
    assert_eq!((world.count_in_state("sent").await, alarms(&world).await.len()), (2, 0));
}

#[tokio::test]
async fn a_queue_that_refuses_for_long_is_an_alarm_and_one_refusal_is_none() {
    let world = TestWorld::new().await;
    world.broker.start_refusing();
    world.record_notices(1).await;
    world.clock.advance(MINUTE);
    world.tick().await;
    assert_eq!(world.logs.count("alarm_raised"), 0, "one refusal may be temporary");
    world.clock.advance(HOUR);
    world.tick().await;
    assert_eq!(alarms(&world).await, ["queue_refuses"]);
    world.broker.stop_refusing();
    world.run_without_redelivery_for(2 * HOUR, HOUR).await;
    assert_eq!((world.count_in_state("sent").await, alarms(&world).await.len()), (1, 0));
}

/// The provider accepts the mail and later reports that it failed. The mail stays `sent`, so nobody would notice
/// without an alarm.
#[tokio::test]
async fn mails_that_the_provider_accepted_and_dropped_raise_an_alarm_for_a_day() {
    let (world, _, message_id) = world_with_sent_mail().await;
    post_provider_event(&world, "evt_1", &message_id, "email.failed", json!({})).await;
    world.tick().await;
    assert_eq!(alarms(&world).await, ["mails_dropped"]);
    world.clock.advance(DAY);
    world.tick().await;
    assert_eq!(alarms(&world).await.len(), 0);
}

#[tokio::test]
async fn an_urgent_mail_that_expires_after_refusals_raises_an_alarm() {
    for (code, text) in [(554, "5.7.1 not today"), (451, "service failure")] {
        let mut world = TestWorld::with(config_with(crate::smtp::SETTINGS)).await;
        world.config.policy = policy_with(|family| (family.urgent, family.expires_after_s) = (true, Some(600)));
        let report = json!({ "id": "m", "step": "End", "reply": { "code": code, "text": text }, "refused": [] });
        for _ in 0..20 {
            world.mailer.script_response(code, &report);
        }
        world.record(&[notice_with_key("refused")]).await;
        world.run_without_redelivery_for(30 * MINUTE, 2 * MINUTE).await;
        assert_eq!(world.count_in_state("expired").await, 1);
        assert_eq!(alarms(&world).await, ["mails_expired"]);
    }
}

#[tokio::test]
async fn lost_rows_raise_an_alarm_until_an_operator_accepts_the_loss() {
    let (world, _, message_id) = world_with_sent_mail().await;
    let silent = world.record_one(notice_with_key("silent")).await;
    world.consume_all_once().await;
    post_provider_event(&world, "evt_1", &message_id, "email.delivered", json!({})).await;
    world.clock.advance(3 * HOUR);
    // Makes this many rows vanish, lets a day pass, and returns whether the alarm about missing rows is raised.
    let alarms_after_losing = async |mails: i64| {
        world.skip_sequence_numbers(mails).await;
        world.clock.advance(DAY);
        world.tick().await;
        // One tick counts the day's mails, and the next raises the alarm.
        world.tick().await;
        alarms(&world).await.contains(&"rows_missing".to_owned())
    };
    assert!(!alarms_after_losing(0).await);
    let day = list_items(&world, "/v1/reconciliation").await.remove(0);
    // `notHeardOf` counts sent mails without any provider event.
    let reported = ["missing", "sent", "notHeardOf"].map(|name| day[name].as_i64());
    assert_eq!(
        (day["day"].as_str(), reported),
        (Some("2026-01-01"), [Some(0), Some(2), Some(1)])
    );
    assert_eq!(list_items(&world, "/v1/undelivered").await[0]["id"], json!(silent));

    assert!(alarms_after_losing(1).await);
    assert!(alarms_after_losing(0).await, "it does not end by itself");
    let accept = json!({ "note": "removed by hand" });
    assert_eq!(
        operator_post(&world, "/v1/reconciliation/2026-01-03/accept", &accept)
            .await
            .body["accepted"],
        1
    );
    assert!(!alarms_after_losing(0).await);
    assert!(alarms_after_losing(1).await, "a further loss raises the alarm again");
}
