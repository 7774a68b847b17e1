//! Tests that an app whose sweep stops, or never runs, is posted.

use std::time::Duration;

use sealpost::ports::World as _;
use sealpost_testkit::{
    APP, DAY, HOUR, MINUTE, SECOND, TestWorld, config_with, ok, operator_get, operator_post, tokens_of,
};
use serde_json::{Value as Json, json};

use crate::app_outbox::hand_over;
use crate::browser::Browser;
use crate::silence::{ALARM_URL, assert_says, mail, posts_within, world_with};

const STOPPED: &[&str] = &["has stopped reporting", "(since 20", "cron trigger", "sweep_stopped"];
const OVER: &[&str] = &["sweep_stopped is over"];

async fn say(world: &TestWorld, token: &str, word: &str, rows: Json) {
    let (headers, body) = ([("sealpost-sweep", word)], json!({ "rows": rows }));
    ok(world.call("POST", "/v1/outbox", token, &headers, &body).await);
}

pub(crate) async fn report(world: &TestWorld) {
    say(world, APP, "done", json!([])).await;
}

pub(crate) async fn hand_over_with(world: &TestWorld, word: &str, person: usize) {
    let row = json!({ "committedAt": world.now().get(), "intent": mail(person, &json!({})).to_string() });
    say(world, APP, word, json!([row])).await;
}

/// Nothing is posted until shortly before this time is over, and these parts right after it.
async fn assert_posted_after(world: &TestWorld, time: Duration, parts: &[&str]) {
    assert_says(&posts_within(world, time.saturating_sub(MINUTE)).await, &[]);
    assert_says(&posts_within(world, 2 * MINUTE).await, parts);
}

async fn dismiss(world: &TestWorld) {
    ok(operator_post(world, "/v1/alarms/sweep_stopped/dismiss", &json!({})).await);
    assert_says(&posts_within(world, MINUTE).await, &["dismissed"]);
}

#[tokio::test]
async fn a_silence_of_15_minutes_is_posted_and_shown_until_the_next_report() {
    let world = world_with(|_| {}).await;
    for _ in 0..8 {
        assert_says(&posts_within(&world, 5 * MINUTE).await, &[]);
        report(&world).await;
    }
    let (swept_at, mut browser) = (world.now().to_string(), Browser::sign_in(&world).await);
    assert!(browser.page.contains("last swept its outbox") && !browser.page.contains("sweep_stopped"));
    assert_posted_after(&world, 15 * MINUTE, STOPPED).await;
    assert_says(&posts_within(&world, 3 * HOUR).await, &[]);

    let health = ok(operator_get(&world, "/health").await);
    let sweep = &health["sweeps"][0];
    assert_eq!(
        (&sweep["sweptAt"], &sweep["isOverdue"]),
        (&json!(swept_at), &json!(true))
    );
    assert_eq!(world.get("/health", None).await.body.get("sweeps"), None);
    assert!(browser.open("/dashboard").await.contains("sweep has stopped"));
    report(&world).await;
    assert_says(&posts_within(&world, MINUTE).await, OVER);
}

#[tokio::test]
async fn an_app_that_sweeps_seldom_has_twice_its_last_interval_even_if_it_repeats_a_report() {
    let world = world_with(|_| {}).await;
    report(&world).await;
    world.clock.advance(HOUR);
    report(&world).await;
    world.clock.advance(SECOND);
    report(&world).await;
    assert_posted_after(&world, 2 * HOUR, STOPPED).await;
}

#[tokio::test]
async fn an_app_that_hands_over_and_never_sweeps_is_posted_after_30_minutes() {
    let world = world_with(|_| {}).await;
    hand_over_with(&world, "expected", 0).await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &[]);
    hand_over_with(&world, "expected", 1).await;
    assert!(Browser::sign_in(&world).await.page.contains("has not swept its outbox"));
    assert_posted_after(
        &world,
        10 * MINUTE,
        &["has never reported a sweep", "scheduled handler"],
    )
    .await;
    assert_eq!(world.mailer.accepted_count(), 2);

    // Its wait for the first sweep is no interval, and its hand-overs are no reports.
    report(&world).await;
    assert_says(&posts_within(&world, MINUTE).await, OVER);
    hand_over_with(&world, "expected", 2).await;
    assert_posted_after(&world, 14 * MINUTE, STOPPED).await;
}

#[tokio::test]
async fn a_client_without_the_header_an_unknown_word_and_the_local_stack_raise_nothing() {
    let world = world_with(|_| {}).await;
    hand_over(&world, SECOND, &[mail(0, &json!({}))]).await;
    hand_over_with(&world, "later", 1).await;
    assert_says(&posts_within(&world, HOUR).await, &[]);

    let local = TestWorld::with(config_with(&[ALARM_URL, ("ENVIRONMENT", "local")])).await;
    report(&local).await;
    assert_says(&posts_within(&local, HOUR).await, &[]);
}

#[tokio::test]
async fn a_dismissal_lasts_until_that_apps_next_report_and_spares_no_other_app() {
    let tokens = ("PRODUCER_TOKENS", &*tokens_of(&["shop", "blog"]));
    let world = TestWorld::with(config_with(&[ALARM_URL, tokens])).await;
    let report_of = async |app: &str| say(&world, &format!("Bearer {app}"), "done", json!([])).await;
    report_of("shop").await;
    assert_posted_after(&world, 15 * MINUTE, &["the app shop"]).await;
    report_of("blog").await;
    dismiss(&world).await;
    let posts = posts_within(&world, 15 * MINUTE).await;
    assert!(posts.contains("the app blog") && !posts.contains("shop"), "{posts}");
    dismiss(&world).await;
    world.clock.advance(30 * DAY);
    assert_says(&posts_within(&world, 5 * MINUTE).await, &[]);

    report_of("shop").await;
    world.clock.advance(MINUTE);
    report_of("shop").await;
    assert_posted_after(&world, 15 * MINUTE, &["the app shop"]).await;
}

#[tokio::test]
async fn the_rows_that_have_waited_for_the_cure_do_not_keep_the_alarm_standing_but_later_ones_raise_it() {
    let world = world_with(|_| {}).await;
    report(&world).await;
    assert_posted_after(&world, 15 * MINUTE, STOPPED).await;
    hand_over(&world, 15 * MINUTE, &[mail(0, &json!({}))]).await;
    report(&world).await;
    assert_says(&posts_within(&world, MINUTE).await, OVER);
    assert_says(&posts_within(&world, 12 * MINUTE).await, &[]);
    hand_over(&world, 11 * MINUTE, &[mail(1, &json!({}))]).await;
    assert_says(&posts_within(&world, MINUTE).await, &["1 email waited"]);
}

#[tokio::test]
async fn a_gap_that_was_posted_is_not_the_apps_interval_unless_it_was_dismissed() {
    let world = world_with(|_| {}).await;
    report(&world).await;
    world.clock.advance(MINUTE);
    report(&world).await;
    for _ in 0..2 {
        assert_says(&posts_within(&world, 16 * MINUTE).await, STOPPED);
        world.clock.advance(3 * HOUR);
        report(&world).await;
        assert_says(&posts_within(&world, MINUTE).await, OVER);
    }
    assert_says(&posts_within(&world, 16 * MINUTE).await, STOPPED);
    dismiss(&world).await;
    report(&world).await;
    assert_says(&posts_within(&world, 30 * MINUTE).await, &[]);
    assert_says(&posts_within(&world, 10 * MINUTE).await, STOPPED);
}
