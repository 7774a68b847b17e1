//! Tests that protective limits stop the mails that they should, let wanted mails through, and are reported to
//! operators. The limits are pauses, the provider's quota, and an app's own daily quota (`per_day`).
//!
//! The family `notice` is urgent here, and stands for sign-in codes. A mailing is a large number of bulk mails. A tick
//! is one run of the cron job, which queues due mails and raises alarms.
//!
//! Short strings such as "a" and "junk" are arbitrary idempotency keys, or prefixes of them.

use sealpost::config::Config;
use sealpost_testkit::{
    DAY, HOUR, MINUTE, SECOND, TestWorld, config_with, integer, list_items, notice_with_key, operator_get, policy_with,
    record_bulk_mails, report_intent, state, tokens_of,
};
use serde_json::{Value as Json, json};

use crate::smtp::{self, script_acceptance, script_unexplained_refusals};

const CLOUDFLARE: &[(&str, &str)] = &[
    ("PROVIDER", "cloudflare"),
    ("EMAIL", "a binding"),
    ("EVENTS_QUEUE_NAME", "events"),
];

/// Returns a world with these settings, urgent notices, and no quiet hours.
async fn world_with_urgent_notices(settings: &[(&str, &str)]) -> TestWorld {
    let policy = policy_with(|family| {
        family.urgent = family.name == "notice";
        family.quiet_hours = None;
    });
    let mut config = Config {
        policy,
        ..config_with(&[settings, &[("ALARM_URL", "https://chat.example/hook")]].concat())
    };
    config
        .daily_limits
        .iter_mut()
        .for_each(|limit| limit.urgent = vec!["notice"]);
    TestWorld::with(config).await
}

/// Submits an urgent mail, whose first attempt is made at once. Returns its id.
async fn send_code(world: &TestWorld, key: &str) -> String {
    world.record_one(notice_with_key(key)).await
}

/// Sends a code to each of `people` addresses, all of which the SMTP server refuses at each of four quick attempts.
async fn send_undeliverable_codes(world: &TestWorld, people: usize) {
    for number in 0..people {
        script_unexplained_refusals(world, 4);
        send_code(world, &format!("junk{number}")).await;
    }
}

async fn explain(world: &TestWorld, id: &str) -> Json {
    operator_get(world, &format!("/v1/explain/{id}")).await.body
}

#[tokio::test]
async fn a_deliverable_code_is_sent_at_once_and_ends_the_pause_that_refusals_caused() {
    let world = world_with_urgent_notices(smtp::SETTINGS).await;
    send_undeliverable_codes(&world, 15).await;
    assert_eq!(list_items(&world, "/v1/pauses").await.len(), 1);
    script_acceptance(&world);
    assert_eq!(world.status(&send_code(&world, "good").await).await, "sent");
    assert!(list_items(&world, "/v1/pauses").await.is_empty() && list_items(&world, "/v1/alarms").await.is_empty());
}

#[tokio::test]
async fn an_operators_pause_holds_even_urgent_mails_until_it_is_lifted() {
    for scope in ["notice", "*"] {
        let world = world_with_urgent_notices(smtp::SETTINGS).await;
        send_undeliverable_codes(&world, 3).await;
        world.pause(scope, 20 * SECOND).await;
        let id = send_code(&world, "good").await;
        assert_eq!(world.state(&id).await, state("retry", "paused"));
        world.lift_pause(scope).await;
        script_acceptance(&world);
        world.deliver_ids(&[&id]).await;
        assert_eq!(world.status(&id).await, "sent");
    }
}

#[tokio::test]
async fn failed_deliveries_at_cloudflare_pause_bulk_mail_but_not_sign_in_codes() {
    let world = world_with_urgent_notices(CLOUDFLARE).await;
    // This error does not show whether the mail went out, so each mail that gets it becomes `unknown`.
    for number in 0..10 {
        world.mailer.fail_binding_once("E_DELIVERY_FAILED");
        let id = send_code(&world, &format!("junk{number}")).await;
        assert_eq!(world.state(&id).await, state("unknown", "unclear_delivery"));
    }
    assert_eq!(world.status(&send_code(&world, "good").await).await, "sent");
    record_bulk_mails(&world, "announcement", "a", 30).await;
    for _ in 0..30 {
        world.mailer.fail_binding_once("E_DELIVERY_FAILED");
    }
    world.tick().await;
    world.run_without_ticks(30 * SECOND).await;
    assert!(
        world.count_in_state("unknown").await <= 10 + 5,
        "the ten codes, and at most one round of five calls"
    );
}

#[tokio::test]
async fn twenty_failed_deliveries_in_a_row_are_an_outage() {
    let world = TestWorld::with(config_with(CLOUDFLARE)).await;
    for number in 0..25 {
        world.mailer.fail_binding_once("E_DELIVERY_FAILED");
        world.record_one(notice_with_key(&format!("k{number}"))).await;
        world.deliver_all_due().await;
    }
    assert_eq!(
        [
            world.count_in_state("unknown").await,
            world.count_in_state("retry").await
        ],
        [20, 5]
    );
    let paused = world
        .sql(
            "SELECT 1 FROM pauses WHERE scope NOT IN (SELECT family FROM outbox)",
            vec![],
        )
        .await;
    assert!(paused.is_empty(), "other families go on");
}

#[tokio::test]
async fn a_code_is_lost_from_its_deadline_on_although_no_consumer_has_expired_it() {
    let world = world_with_urgent_notices(smtp::SETTINGS).await;
    let mut mail = notice_with_key("junk");
    mail["notAfter"] = json!(world.clock.now().plus(10 * MINUTE).to_string());
    script_unexplained_refusals(&world, 4);
    world.record(&[mail]).await;
    for (wait, expected) in [(11 * MINUTE, json!([])), (2 * MINUTE, json!(["mails_expired"]))] {
        world.clock.advance(wait);
        world.tick().await;
        let alarms = list_items(&world, "/v1/alarms").await;
        assert_eq!(
            Json::from_iter(alarms.iter().map(|alarm| alarm["alarm"].clone())),
            expected
        );
        assert_eq!(operator_get(&world, "/health").await.status, 200);
    }
}

#[tokio::test]
async fn a_refused_sender_pauses_only_the_family_that_uses_it() {
    let mut world = world_with_urgent_notices(&[]).await;
    // Only reports have a sender of their own, whose domain the provider refuses.
    world.config.policy = policy_with(|family| family.from = (family.name == "report").then_some("a@new.example"));
    world.record(&[report_intent("a", Json::Null)]).await;
    world.mailer.fault_once("unverified_domain");
    world.consume_all_once().await;
    assert_eq!(list_items(&world, "/v1/pauses").await[0]["scope"], "report");
}

#[tokio::test]
async fn an_exhausted_quota_is_probed_within_15_minutes_without_waking_the_whole_backlog() {
    let world = TestWorld::with(config_with(CLOUDFLARE)).await;
    let ids = world.record_notices(30).await;
    world.mailer.fault_always("daily_quota");
    world.run_with_redelivery_for(3 * HOUR, 2 * MINUTE).await;
    // Each time the pause expires, only the first few mails are woken to test (probe) the quota. So the later half of
    // the 30 (`seq > 15`) is rarely claimed by a consumer.
    let claims = world
        .sql("SELECT max(claim_count) FROM outbox WHERE seq > 15", vec![])
        .await;
    assert!(integer(&claims[0][0]) <= 9, "{claims:?}");
    world.mailer.clear_faults();
    world.run_with_redelivery_for(13 * MINUTE, MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 30]);
}

async fn submit(world: &TestWorld, mails: &[Json]) -> String {
    let response = world.submit("Bearer shop", mails).await.body;
    response["intents"][0]["id"].as_str().unwrap().to_owned()
}

async fn world_with_shop_rules(rules: &str) -> TestWorld {
    world_with_urgent_notices(&[("PRODUCER_TOKENS", &tokens_of(&["shop"])), ("PRODUCER_RULES", rules)]).await
}

#[tokio::test]
async fn a_mailing_leaves_part_of_each_days_quota_for_urgent_mails() {
    // Of the 20 mails a day, bulk mails may use 16 and ordinary mails 18. Urgent mails may use the rest.
    for (is_bulk, mailing_quota) in [(true, 16), (false, 18)] {
        let mut world = world_with_shop_rules("shop: per_day=20").await;
        world.config.policy = policy_with(|family| {
            (family.urgent, family.bulk) = (family.name == "notice", is_bulk && family.name == "report")
        });
        submit(
            &world,
            &Vec::from_iter((0..50).map(|key| report_intent(&format!("r{key}"), Json::Null))),
        )
        .await;
        for day in 0..2 {
            // The mailing takes its share of today's quota, on top of the 20 mails of any earlier day.
            world.run_with_redelivery_for(4 * MINUTE, MINUTE).await;
            assert_eq!(world.mailer.accepted_count(), day * 20 + mailing_quota);
            // Urgent mails use up the rest.
            for number in mailing_quota..20 {
                let id = submit(&world, &[notice_with_key(&format!("c{day}{number}"))]).await;
                assert_eq!(world.status(&id).await, "sent");
            }
            assert_eq!(operator_get(&world, "/health").await.status, 200);
            // One more urgent mail exceeds the quota, and expires while it is held.
            let mut over_quota = notice_with_key(&format!("over{day}"));
            over_quota["notAfter"] = json!(world.clock.now().plus(10 * MINUTE).to_string());
            let id = submit(&world, &[over_quota]).await;
            assert_eq!(
                operator_get(&world, "/health").await.body["troubles"],
                json!(["urgent_mail_held"])
            );
            world.run_with_redelivery_for(HOUR, HOUR).await;
            let explanation = explain(&world, &id).await;
            assert_eq!([&explanation["why"], &explanation["heldBy"]], ["expired", "app_limit"]);
            assert!(explanation["advice"].as_str().unwrap().contains("daily limit"));
            world.clock.advance(DAY);
        }
    }
}

#[tokio::test]
async fn a_held_receipt_does_not_wait_behind_a_newsletter() {
    let mut world = world_with_shop_rules("shop: per_day=0").await;
    world.config.policy = policy_with(|family| {
        family.priority = 5;
        family.bulk = family.name == "report";
    });
    submit(
        &world,
        &Vec::from_iter((0..9).map(|key| report_intent(&format!("r{key}"), Json::Null))),
    )
    .await;
    let id = submit(&world, &[notice_with_key("receipt")]).await;
    world.config.daily_limits[0].per_day = 5;
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    // The receipt goes first. Three bulk mails follow, and stop because 80% of the quota (4 of 5) is then used.
    assert_eq!(
        (world.status(&id).await.as_str(), world.mailer.accepted_count()),
        ("sent", 4)
    );
}

#[tokio::test]
async fn yesterdays_urgent_mails_leave_quota_for_todays() {
    let world = world_with_shop_rules("shop: per_day=10").await;
    submit(
        &world,
        &Vec::from_iter((0..30).map(|key| notice_with_key(&format!("c{key}")))),
    )
    .await;
    world.run_with_redelivery_for(DAY + HOUR, 5 * HOUR).await;
    // Ten went out on the first day and nine on the second, which keeps a tenth of its quota for new mails.
    assert_eq!(world.mailer.accepted_count(), 19);
    assert_eq!(
        world.status(&submit(&world, &[notice_with_key("new")]).await).await,
        "sent"
    );
}

#[tokio::test]
async fn a_code_does_not_wait_for_a_tick_when_another_claim_has_reserved_the_quota() {
    let world = world_with_shop_rules("shop: per_day=1").await;
    // Another consumer claims a report, which reserves the day's only place.
    world
        .claim(&[&submit(&world, &[report_intent("a", Json::Null)]).await], "another")
        .await;
    let id = submit(&world, &[notice_with_key("code")]).await;
    // This is a short wait. A mail held with `app_limit` would wait for a tick.
    assert_eq!(world.state(&id).await, state("retry", "quota_recounted"));
}

/// Admission is the step in which a tick queues bulk mails. Here both providers are paused for their daily quota.
#[tokio::test]
async fn explain_and_admission_see_the_pauses_of_providers() {
    let world = world_with_urgent_notices(&[&[("PACE_PER_SECOND", "1")], crate::fallback::SETTINGS].concat()).await;
    world
        .mailer
        .outages
        .borrow_mut()
        .extend([("resend", "daily_quota"), ("cloudflare", "daily_quota")]);
    let id = send_code(&world, "a").await;
    world.run_without_ticks(10 * SECOND).await;
    let mailing = record_bulk_mails(&world, "campaign", "c", 200).await;
    assert_eq!(world.tick().await.published, 0);
    for id in [&id, &mailing[0]] {
        let explanation = explain(&world, id).await;
        assert_eq!(
            json!([explanation["why"], explanation["pausedFor"], explanation["may"]]),
            json!(["paused", "provider:resend", ["lift_pause", "cancel"]])
        );
    }
    // A tick queues what can be sent in about two minutes. The fallback, Cloudflare, has no batches and takes one mail
    // a second. So only 118 of the 200 bulk mails are queued, plus the waiting code.
    world.lift_pause("provider:cloudflare").await;
    world.tick().await;
    assert_eq!(world.count_in_state("enqueued").await, 1 + 118);
}
