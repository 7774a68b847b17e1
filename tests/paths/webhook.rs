//! Tests of the webhook that posts events to the app: signatures, an endpoint for each app, retries, and how failures
//! are shown to operators.

use sealpost::config::Config;
use sealpost::ports::webhook::PostError;
use sealpost_provider_model::webhook::sign;
use sealpost_testkit::{
    APP, HOUR, MINUTE, Posted, TestWorld, config_with, list_items, operator_post, status_and_code, tokens_of,
};
use serde_json::{Value as Json, json};

const SECRET: &str = "whsec_c2VjcmV0IG9mIHRoZSBjb21tb24gZW5kcG9pbnQ=";
const SECOND_SECRET: &str = "whsec_YW5vdGhlciBzZWNyZXQgb2YgdGhlIHRlc3Rz";

pub fn config() -> Config {
    config_with(&[
        ("APP_WEBHOOK_URL", "https://app.example/hook/"),
        ("APP_WEBHOOK_SECRETS", &format!("{SECRET}, {SECOND_SECRET}")),
    ])
}

async fn world_with_sent_mails(count: usize) -> (TestWorld, Vec<String>) {
    let world = TestWorld::with(config()).await;
    let ids = world.record_notices(count).await;
    world.consume_all_once().await;
    (world, ids)
}

fn mail_ids(posted: &[Posted]) -> Vec<&str> {
    posted
        .iter()
        .map(|post| post.event["data"]["email_id"].as_str().unwrap())
        .collect()
}

#[tokio::test]
async fn each_event_is_posted_once_as_the_feed_has_it_and_signed_with_each_secret() {
    // Seventy events are more than the webhook loads at once. The feed is the list of events that an app can poll.
    let (world, ids) = world_with_sent_mails(70).await;
    let posted = world.run_webhook().await;
    assert_eq!(posted.len(), ids.len());
    let feed = world.get("/v1/events?limit=100", APP).await.body;
    let now_s = world.clock.now().get() / 1_000;
    for (post, event) in posted.iter().zip(feed["items"].as_array().unwrap()) {
        assert_eq!((post.url.as_str(), &post.event), ("https://app.example/hook/", event));
        let id = event["id"].as_str().unwrap();
        let signatures = [SECRET, SECOND_SECRET].map(|secret| sign(secret, id, now_s, &post.body).unwrap());
        let headers = [
            ("svix-id", id.to_owned()),
            ("svix-timestamp", now_s.to_string()),
            ("svix-signature", signatures.join(" ")),
            ("webhook-id", id.to_owned()),
            ("webhook-timestamp", now_s.to_string()),
            ("webhook-signature", signatures.join(" ")),
        ];
        assert_eq!(post.headers, headers);
    }
    world.clock.advance(HOUR);
    assert!(world.run_webhook().await.is_empty());
}

#[tokio::test]
async fn a_refused_event_blocks_no_other_is_retried_for_a_day_and_then_waits_for_an_operator() {
    let (world, ids) = world_with_sent_mails(3).await;
    let refused = ids[0].clone();
    world.app.responds(move |post| {
        Ok(if post.event["data"]["email_id"] == refused {
            500
        } else {
            204
        })
    });
    assert_eq!(world.run_webhook().await.len(), 3);
    let began = world.clock.now();
    let mut attempt_hours = Vec::new();
    // Run for 28 hours, and note the hour of each attempt.
    for _ in 0..28 * 6 {
        world.clock.advance(10 * MINUTE);
        let posted = world.run_webhook().await;
        assert!(mail_ids(&posted).iter().all(|id| *id == ids[0]));
        attempt_hours.extend(posted.first().map(|_| world.clock.now().since(began).as_secs() / 3_600));
    }
    // The retries back off to roughly one an hour, and go on for at least 26 hours.
    assert!(
        (26..=60).contains(&attempt_hours.len()) && attempt_hours.last() >= Some(&26),
        "{attempt_hours:?}"
    );
    world.tick().await;
    assert_eq!(list_items(&world, "/v1/alarms").await[0]["alarm"], "webhook_fails");
    let cause = list_items(&world, "/v1/causes").await.remove(0);
    assert_eq!(
        json!([cause["cause"], cause["example"], cause["may"]]),
        json!(["webhook_fails", ids[0], ["retry_events"]])
    );
    let listed = list_items(&world, "/v1/webhook/undelivered").await;
    let fields = ["id", "type", "lastError", "nextTryAt"].map(|member| &listed[0][member]);
    assert_eq!(
        json!([listed.len(), fields]),
        json!([1, [ids[0], "email.sent", "http_500", null]])
    );

    world.app.responds(|_| Ok(200));
    let retry = async |event: &Json| operator_post(&world, "/v1/webhook/retry", &json!({ "event": event })).await;
    // A retry needs the event's id, not the mail's.
    assert_eq!(
        status_and_code(&retry(&json!(ids[0])).await),
        (422, "selection_invalid")
    );
    assert_eq!(retry(&listed[0]["event"]).await.body["retried"], 1);
    assert_eq!(world.run_webhook().await[0].event["id"], listed[0]["event"]);
    world.clock.advance(MINUTE);
    world.tick().await;
    for path in ["/v1/alarms", "/v1/causes", "/v1/webhook/undelivered"] {
        assert!(list_items(&world, path).await.is_empty(), "{path}");
    }
}

#[tokio::test]
async fn each_app_has_its_endpoint_and_one_that_hangs_holds_back_no_other() {
    // The shop and the blog have their own endpoints, and the wiki uses the common one. The CRM has none, and is
    // isolated (`mails=own`), so its events are not posted.
    let apps = ["shop", "blog", "crm", "wiki"];
    let world = TestWorld::with(config_with(&[
        ("PRODUCER_TOKENS", &tokens_of(&apps)),
        ("PRODUCER_RULES", "shop: mails=own; crm: mails=own"),
        (
            "APP_WEBHOOK_URL",
            "shop:https://shop.example/a?b=c, blog: https://blog.example",
        ),
        // These two stand for service bindings. The common one has no URL, so it gets `https://app.internal/`.
        ("APP_WEBHOOK", "a binding"),
        ("APP_WEBHOOK_BLOG", "a binding"),
        (
            "APP_WEBHOOK_SECRETS",
            &format!("{SECRET},shop:{SECOND_SECRET},blog:{SECOND_SECRET}"),
        ),
    ]))
    .await;
    for (app, count) in apps.into_iter().zip([40, 1, 1, 1]) {
        let batch = json!(vec![crate::emails::email(app); count]);
        world
            .run_background_work(
                &world
                    .post("/emails/batch", format!("Bearer {app}").as_str(), &batch)
                    .await,
            )
            .await;
        world.consume_all_once().await;
    }
    world.app.responds(|post| {
        if post.url.contains("shop") {
            Err(PostError::TimedOut)
        } else {
            Ok(200)
        }
    });
    let posted = world.run_webhook().await;
    let mut routes: Vec<Json> = posted
        .iter()
        .map(|post| json!([post.event["data"]["to"][0], post.url, post.binding]))
        .collect();
    routes.sort_by_key(Json::to_string);
    routes.dedup();
    let expected = json!([
        ["blog@example.com", "https://blog.example", "APP_WEBHOOK_BLOG"],
        ["shop@example.com", "https://shop.example/a?b=c", null],
        ["wiki@example.com", "https://app.internal/", "APP_WEBHOOK"],
    ]);
    assert_eq!(json!(routes), expected);
    world.app.responds(|_| Ok(200));
    world.clock.advance(HOUR);
    assert_eq!(world.run_webhook().await.len(), 40);
}

#[tokio::test]
async fn retention_keeps_undelivered_events_and_a_new_webhook_gets_no_old_ones() {
    let (mut world, ids) = world_with_sent_mails(1).await;
    // A webhook's first run reaches back only five minutes.
    world.clock.advance(6 * MINUTE);
    assert!(world.run_webhook().await.is_empty());
    let later = world.record_notices(2).await.remove(1);
    assert_ne!(later, ids[0]);
    world.consume_all_once().await;
    world.config.timing.retention = HOUR;
    world.app.responds(|_| Err(PostError::Unreachable));
    // The clean-up runs once before the event's first attempt, and once while it waits for a retry.
    for _ in 0..2 {
        world.clock.advance(120 * MINUTE);
        world.tick().await;
        assert_eq!(mail_ids(&world.run_webhook().await), [&later]);
    }
}

#[tokio::test]
async fn without_a_secret_mail_goes_out_and_its_events_wait() {
    let mut world = TestWorld::with(config_with(&[("APP_WEBHOOK_URL", "https://app.example")])).await;
    let ids = world.record_notices(1).await;
    world.consume_all_once().await;
    assert!(world.run_webhook().await.is_empty());
    assert_eq!(
        list_items(&world, "/v1/webhook/undelivered").await[0]["lastError"],
        "secret_missing"
    );
    world.config = config();
    world.clock.advance(MINUTE);
    assert_eq!(mail_ids(&world.run_webhook().await), ids);
}
