//! Tests of `per_day`, the rule that limits how many recipients an app may send to each day, and of purging (canceling
//! in bulk) the mails that a leaked token submitted. Mails over the limit are *held*: they have the status `retry` and
//! the cause `app_limit`, until there is quota to *release* them.
//!
//! The app "shop" has a limit, and "blog" has none. The clock starts at midnight UTC, when a day's count begins.

use std::ops::Range;
use std::time::Duration;

use sealpost::config::Config;
use sealpost_testkit::{
    DAY, DatabaseFault, HOUR, MINUTE, SECOND, TestWorld, config_with, list_items, notice_to, notice_with_key, ok,
    operator_get, operator_post, policy_with, state, status_and_code, tokens_of,
};
use serde_json::{Value as Json, json};

/// The number of mails that the blog sends beside the shop's. The provider's totals include them.
const BLOG_MAILS: usize = 1;

pub fn config(rules: &str) -> Config {
    with_tokens(&tokens_of(&["shop", "blog"]), rules)
}

fn with_tokens(tokens: &str, rules: &str) -> Config {
    config_with(&[("PRODUCER_TOKENS", tokens), ("PRODUCER_RULES", rules)])
}

async fn submit_mails(world: &TestWorld, app: &str, intents: &[Json]) -> Vec<String> {
    let response = world.submit(&format!("Bearer {app}"), intents).await.body;
    let mails = response["intents"].as_array().unwrap_or_else(|| panic!("{response}"));
    Vec::from_iter(mails.iter().map(|entry| entry["id"].as_str().unwrap().to_owned()))
}

/// Submits one notice as `app` for each number in `keys`. Returns the mails' ids.
pub async fn submit(world: &TestWorld, app: &str, keys: Range<u32>) -> Vec<String> {
    submit_mails(
        world,
        app,
        &Vec::from_iter(keys.map(|key| notice_with_key(&format!("{app}{key}")))),
    )
    .await
}

/// Submits a mail of the shop whose `field` (`notBefore` or `notAfter`) is `time` from now.
async fn submit_with_time(world: &TestWorld, field: &str, time: Duration) -> String {
    let mut mail = notice_with_key(field);
    mail[field] = json!(world.clock.now().plus(time).to_string());
    submit_mails(world, "shop", &[mail]).await.remove(0)
}

/// Advances the clock, runs the relay and the queue once, and returns the total that the provider has accepted.
async fn total_sent_after(world: &TestWorld, time: Duration) -> usize {
    world.run_with_redelivery_for(time, time).await;
    world.mailer.accepted_count()
}

#[tokio::test]
async fn mails_over_the_limit_wait_outside_the_queue_and_are_reported() {
    let mut world = TestWorld::with(config("shop: per_day=5")).await;
    four_mails_raise_a_warning(&world).await;
    // The first of these eleven mails uses up the quota, and ten are held.
    let ids = submit(&world, "shop", 4..15).await;
    submit(&world, "blog", 0..1).await;
    assert_eq!(total_sent_after(&world, MINUTE).await, 5 + BLOG_MAILS);
    mails_over_the_limit_stay_held(&world, &ids).await;
    held_mails_are_reported(&world).await;
    a_higher_limit_releases_held_mails(&mut world, &ids).await;
    // Held mails wait on purpose, so they must not raise the alarm for overdue mails.
    assert!(!world.logs.text().contains("rows_late"));
}

async fn four_mails_raise_a_warning(world: &TestWorld) {
    // The warning comes at 80% of the limit of five.
    submit(world, "shop", 0..4).await;
    // The transaction that counts the mails is repeated, and must not count them twice.
    world
        .transport
        .fault_next_containing("INSERT INTO attempts", DatabaseFault::LoseResponse);
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(list_items(world, "/v1/alarms").await[0]["alarm"], "app_limit_near");
}

/// Of `ids`, all but the first are held. Submits two more mails, of which one stays held and one expires.
async fn mails_over_the_limit_stay_held(world: &TestWorld, ids: &[String]) {
    let late_entry = &world.submit("Bearer shop", &[notice_with_key("late")]).await.body["intents"][0];
    assert_eq!([&late_entry["status"], &late_entry["cause"]], ["retry", "app_limit"]);
    let expiring = submit_with_time(world, "notAfter", HOUR).await;
    let explained = ok(operator_get(world, &format!("/v1/explain/{}", ids[1])).await);
    assert_eq!(
        json!([explained["why"], explained["may"]]),
        json!(["app_limit", ["cancel"]])
    );
    // Neither `try-now`, nor waking the mails, nor the end of a pause releases them.
    assert_eq!(
        ok(operator_post(world, "/v1/queues/main/try-now", &json!({})).await)["woken"],
        0
    );
    world.post("/v1/wake", "Bearer shop", &json!({ "ids": ids })).await;
    world.pause("*", HOUR).await;
    world.lift_pause("*").await;
    assert_eq!((world.tick().await.published, world.broker.len()), (0, 0));
    assert_eq!(total_sent_after(world, 2 * HOUR).await, 5 + BLOG_MAILS);
    assert_eq!(world.status(&expiring).await, "expired");
}

async fn held_mails_are_reported(world: &TestWorld) {
    assert_eq!(list_items(world, "/v1/alarms").await[1]["alarm"], "app_limit");
    assert_eq!(world.logs.alarms().len(), 2);
    for alarm in list_items(world, "/v1/alarms").await {
        assert!(
            alarm["text"].as_str().unwrap().contains("This concerns: shop."),
            "{alarm}"
        );
    }
    // Ten mails were held at first, and the mail "late" has joined them.
    assert_eq!(list_items(world, "/v1/causes").await[0]["mails"], 11);
}

async fn a_higher_limit_releases_held_mails(world: &mut TestWorld, ids: &[String]) {
    // Five mails were sent today, and eleven are held. A limit of seven releases two of them today and seven tomorrow.
    // Removing the limit releases the last two.
    world.config = config("shop: per_day=7");
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(world.statuses(&ids[..4]).await, ["sent", "sent", "sent", "retry"]);
    assert_eq!(total_sent_after(world, DAY).await, 7 + 7 + BLOG_MAILS);
    world.config = config("");
    assert_eq!(total_sent_after(world, MINUTE).await, 7 + 7 + 2 + BLOG_MAILS);
}

#[tokio::test]
async fn quota_reserved_by_a_claimed_or_released_mail_is_not_granted_twice() {
    let mut world = TestWorld::with(config("shop: per_day=2")).await;
    let ids = submit(&world, "shop", 0..9).await;
    // Another consumer claims a mail, which reserves one of the day's two places until that claim expires.
    world.claim(&[&ids[8]], "another").await;
    assert_eq!(total_sent_after(&world, SECOND).await, 1);
    assert_eq!(total_sent_after(&world, HOUR).await, 2);

    // The next mail has the highest priority. Tomorrow's first tick queues it and one other, which reserves the quota.
    world.config.policy = policy_with(|family| family.priority = 0);
    let top_priority = submit(&world, "shop", 9..10).await.remove(0);
    world.clock.advance(DAY);
    assert_eq!(world.tick().await.published, 2);
    world.clock.advance(MINUTE);
    assert_eq!(world.tick().await.published, 0);
    assert_eq!(world.status(&top_priority).await, "enqueued");
}

#[tokio::test]
async fn each_recipient_counts_on_the_day_of_sending_and_a_suppressed_one_never() {
    let world = TestWorld::with(config("shop: per_day=3")).await;
    let scheduled = submit_with_time(&world, "notBefore", DAY + HOUR).await;
    world.clock.advance(DAY);
    world.suppress("x@example.com").await;
    let mails = [
        notice_to("none", "x@example.com"),
        notice_to("two", json!(["a@example.com", "b@example.com", "x@example.com"])),
        notice_to("last", json!(["a@example.com", "b@example.com"])),
        notice_to("over", "a@example.com"),
    ];
    let ids = submit_mails(&world, "shop", &mails).await;
    world.run_with_redelivery_for(2 * HOUR, 30 * MINUTE).await;
    // The third mail starts below the limit, so it is sent whole although it exceeds it.
    assert_eq!(world.statuses(&ids).await, ["suppressed", "sent", "sent", "retry"]);
    assert_eq!(world.state(&scheduled).await, state("retry", "app_limit"));
}

/// Three mails of the shop and one of the blog share one provider call, which fails. After `rate_limit` it was
/// certainly not accepted, so a new limit can take mails out of it. After `accept_then_drop` it is in doubt, so it must
/// be repeated unchanged.
#[tokio::test]
async fn a_retry_counts_once_and_a_new_limit_splits_a_shared_call_unless_that_is_in_doubt() {
    struct Case {
        first_call_fault: &'static str,
        rules_before: &'static str,
        rules_after: &'static str,
        sent_by_both_apps: i64,
    }
    let cases = [
        Case {
            first_call_fault: "rate_limit",
            rules_before: "shop: per_day=3",
            rules_after: "shop: per_day=3",
            sent_by_both_apps: 4,
        },
        Case {
            first_call_fault: "rate_limit",
            rules_before: "shop: per_day=3",
            rules_after: "shop: per_day=1",
            sent_by_both_apps: 2,
        },
        Case {
            first_call_fault: "rate_limit",
            rules_before: "",
            rules_after: "shop: per_day=2",
            sent_by_both_apps: 3,
        },
        Case {
            first_call_fault: "accept_then_drop",
            rules_before: "shop: per_day=3",
            rules_after: "shop: per_day=0",
            sent_by_both_apps: 4,
        },
    ];
    for Case {
        first_call_fault,
        rules_before,
        rules_after,
        sent_by_both_apps,
    } in cases
    {
        let policy = policy_with(|family| family.batch = true);
        let mut world = TestWorld::with(Config {
            policy,
            ..config(rules_before)
        })
        .await;
        submit(&world, "shop", 0..3).await;
        let blog_mail = submit(&world, "blog", 0..1).await.remove(0);
        world.mailer.fault_once(first_call_fault);
        world.deliver_due().await;
        assert_eq!((world.mailer.call_count(), world.count_in_state("retry").await), (1, 4));
        world.config = Config {
            policy,
            ..config(rules_after)
        };
        world.run_with_redelivery_for(10 * MINUTE, MINUTE).await;
        assert_eq!(
            world.count_in_state("sent").await,
            sent_by_both_apps,
            "{first_call_fault}, {rules_before}, {rules_after}"
        );
        assert_eq!(world.status(&blog_mail).await, "sent");
    }
}

#[tokio::test]
async fn held_mails_that_were_already_counted_use_no_more_quota() {
    let mut world = TestWorld::with(config("shop: per_day=1")).await;
    submit(&world, "shop", 0..1).await;
    // The first mail is counted, but the provider declines it. Its retry must leave the second place to another mail.
    world.mailer.fault_once("rate_limit");
    world.deliver_due().await;
    world.config = config("shop: per_day=0");
    submit(&world, "shop", 1..3).await;
    world.run_with_redelivery_for(10 * MINUTE, MINUTE).await;
    assert_eq!(world.count_in_state("retry").await, 3);
    world.config = config("shop: per_day=2");
    assert_eq!(total_sent_after(&world, MINUTE).await, 2);
}

#[tokio::test]
async fn a_call_delayed_past_midnight_uses_the_new_days_quota() {
    let mut world = TestWorld::with(config("shop: per_day=2")).await;
    world.config.timing.calls_per_second = 1;
    world.config.policy = policy_with(|family| family.batch = false);
    // Half a second before midnight, only one call still fits into the day. The next day allows two more.
    world.clock.advance(DAY - SECOND / 2);
    for key in 0..5 {
        submit(&world, "shop", key..key + 1).await;
    }
    world.deliver_due().await;
    assert_eq!(world.mailer.accepted_count(), 1);
    world.run_with_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 3);
}

#[tokio::test]
async fn the_count_and_the_held_mails_follow_a_new_name_and_a_new_token() {
    let renamed = tokens_of(&["shop"]).replace("shop:", "store:");
    let rotated = tokens_of(&["next"]).replace("next:", "shop:");
    for (tokens, app) in [(renamed, "store"), (rotated, "shop")] {
        let mut world = TestWorld::with(config("shop: per_day=2")).await;
        submit(&world, "shop", 0..5).await;
        assert_eq!(total_sent_after(&world, MINUTE).await, 2);
        world.config = with_tokens(&tokens, &format!("{app}: per_day=3"));
        assert_eq!(total_sent_after(&world, MINUTE).await, 3);
        assert_eq!(purge(&world, app).await["purged"], 2);
    }
}

/// Returns the placeholder that `sealpost token remove` leaves of an app's token. No token has its made-up hash.
fn withdrawn_token(app: &str) -> String {
    let entry = tokens_of(&[app]);
    let (_, hash) = entry.split_once(':').unwrap();
    let token_id = &hash[..8];
    let placeholder_mark = "0".repeat(32);
    let padding = "a".repeat(24);
    format!("{app}:{token_id}{placeholder_mark}{padding}")
}

async fn purge(world: &TestWorld, app: &str) -> Json {
    operator_post(world, "/v1/queues/main/purge", &json!({ "app": app, "note": "a leak" }))
        .await
        .body
}

#[tokio::test]
async fn the_mails_of_a_removed_token_stay_until_they_are_purged() {
    let mut world = TestWorld::with(config("shop: per_day=1")).await;
    submit(&world, "shop", 0..3).await;
    submit_with_time(&world, "notBefore", DAY).await;
    assert_eq!(total_sent_after(&world, MINUTE).await, 1);
    let blog = tokens_of(&["blog"]);
    let withdrawn = withdrawn_token("shop");
    let next = tokens_of(&["next"]).replace("next:", "shop:");
    // The held mails stay held whether the token is withdrawn, replaced by another, or removed with its app.
    for (tokens, rules) in [
        (&withdrawn, "shop: per_day=1"),
        (&withdrawn, ""),
        (&next, ""),
        (&blog, ""),
    ] {
        world.config = with_tokens(tokens, rules);
        assert_eq!(total_sent_after(&world, DAY).await, 1, "{tokens} {rules}");
    }
    submit(&world, "blog", 0..1).await;
    assert_eq!(purge(&world, "").await["code"], "selection_invalid");
    assert!(purge(&world, "shp").await["warning"].is_string());
    assert_eq!(purge(&world, "shop").await["purged"], 3);
    assert_eq!(total_sent_after(&world, MINUTE).await, 2);
    assert!(list_items(&world, "/v1/alarms").await.is_empty());
}

#[tokio::test]
async fn a_purge_takes_an_apps_mails_out_of_a_shared_call_unless_that_is_in_doubt() {
    struct Case {
        fault: &'static str,
        purged: i32,
        sent: usize,
    }
    let cases = [
        Case {
            fault: "rate_limit",
            purged: 3,
            sent: 1,
        },
        Case {
            fault: "accept_then_drop",
            purged: 0,
            sent: 4,
        },
    ];
    for Case { fault, purged, sent } in cases {
        let mut world = TestWorld::with(config("")).await;
        world.config.policy = policy_with(|family| family.batch = true);
        submit(&world, "shop", 0..3).await;
        let blog_mail = submit(&world, "blog", 0..1).await.remove(0);
        world.mailer.fault_once(fault);
        world.deliver_due().await;
        world.pause("*", HOUR).await;
        let response = purge(&world, "shop").await;
        assert_eq!(
            json!([response["purged"], response["passedOver"]]),
            json!([purged, 3 - purged])
        );
        world.lift_pause("*").await;
        world.run_with_redelivery_for(10 * MINUTE, MINUTE).await;
        assert_eq!(world.mailer.accepted_count(), sent);
        assert_eq!(world.status(&blog_mail).await, "sent");
    }
}

#[tokio::test]
async fn released_bulk_mails_that_are_paused_leave_their_quota_to_others() {
    let mut world = TestWorld::with(config("shop: per_day=0")).await;
    world.config.policy = policy_with(|family| family.bulk = family.name == "notice");
    submit(&world, "shop", 0..2).await;
    world.pause("notice", DAY).await;
    // The two notices are released, but their family is paused.
    world.config.daily_limits = config("shop: per_day=2").daily_limits;
    assert_eq!(total_sent_after(&world, MINUTE).await, 0);
    // Hold a mail of another family too, and then release it. The paused notices must not have used the quota.
    world.config.daily_limits[0].per_day = 0;
    ok(world.post("/emails", "Bearer shop", &crate::emails::email("ada")).await);
    world.config.daily_limits[0].per_day = 2;
    assert_eq!(total_sent_after(&world, MINUTE).await, 1);
}

#[tokio::test]
async fn an_app_with_a_limit_cannot_send_broadcasts_through_resend() {
    let rules = [("PRODUCER_RULES", "shop: per_day=9 resend=broadcasts")];
    let world = TestWorld::with(crate::resend_proxy::config(&rules)).await;
    let response = world.post("/broadcasts", "Bearer shop", &json!({})).await;
    assert_eq!(status_and_code(&response).1, "resend_would_send");
}

#[tokio::test]
async fn the_rows_read_do_not_grow_with_the_number_of_held_mails() {
    let mut costs = Vec::new();
    for held in [2_000, 20_000] {
        let mut world = TestWorld::with(config("shop: per_day=1")).await;
        submit(&world, "shop", 0..2).await;
        world.consume_all_once().await;
        // Copy the one held mail `held` times.
        let insert_copies = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)
          INSERT INTO outbox (id, family, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash,
            idempotency_key, status, cause, letter_bytes, next_attempt_at, relay_at, created_at, updated_at, app, app_tokens, published_at)
          SELECT 'ntc_held' || i, family, 'f', 1, 'k1', 'r', 'key' || i, status, cause, 1, relay_at, relay_at, 1, 1, app, app_tokens, 0
          FROM n, outbox WHERE cause = 'app_limit'";
        world.sql(insert_copies, vec![held.into()]).await;
        world.tick().await;
        let before = world.transport.rows_read();
        submit(&world, "shop", 2..3).await;
        submit(&world, "blog", 0..1).await;
        assert_eq!(total_sent_after(&world, MINUTE).await, 2);
        world.config = config("shop: per_day=2");
        assert_eq!(total_sent_after(&world, MINUTE).await, 3);
        costs.push(world.transport.rows_read() - before);
    }
    // Ten times the mails may cost at most 10% more.
    assert!(costs[1] * 10 <= costs[0] * 11, "{costs:?}");
}
