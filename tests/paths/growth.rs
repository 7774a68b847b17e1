//! Tests that a standing alarm hides nothing that comes after it, and is not repeated without news.

use sealpost_testkit::{DAY, HOUR, MINUTE, TestWorld, config_with, message_ids, notice_to, operator_get};
use serde_json::json;

use crate::app_outbox::hand_over;
use crate::arrival::{DEAD, report, send_to_people};
use crate::silence::{ALARM_URL, assert_says, like_a_code, mail, posts_within, world_with};
use crate::smtp::{SETTINGS, script_acceptance};
use crate::stalls::{attempt, script};

#[tokio::test]
async fn late_rows_are_posted_again_when_they_have_grown_but_not_within_ten_minutes() {
    let world = world_with(|_| {}).await;
    let rows = |people: std::ops::Range<usize>| Vec::from_iter(people.map(|person| mail(person, &json!({}))));
    hand_over(&world, HOUR, &rows(0..1)).await;
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["1 email waited"]);
    hand_over(&world, HOUR, &rows(1..30)).await;
    assert_says(&posts_within(&world, 7 * MINUTE).await, &[]);
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["At least 30 emails waited"]);
    hand_over(&world, HOUR, &rows(30..60)).await;
    assert_says(&posts_within(&world, HOUR).await, &[]);
}

#[tokio::test]
async fn a_quotas_pause_is_posted_again_with_the_codes_that_it_has_cost() {
    let world = world_with(like_a_code).await;
    world.mailer.fault_always("daily_quota");
    let mut posts = Vec::new();
    for person in 0..32 {
        attempt(&world, mail(person, &json!({}))).await;
        posts.push(posts_within(&world, 2 * MINUTE).await);
    }
    posts.retain(|post| !post.is_empty());
    assert_eq!(posts.len(), 2, "{posts:?}");
    assert_says(&posts[0], &["1 email cannot go out"]);
    assert_says(&posts[1], &["At least 30 emails cannot go out", "emails expired"]);
}

#[tokio::test]
async fn dropped_mails_have_a_second_post_at_30_and_a_link_to_the_reason() {
    let world = world_with(|_| {}).await;
    let mut posts = String::new();
    for _ in 0..31 {
        send_to_people(&world, 1, None, "failed").await;
        send_to_people(&world, 2, None, "delivered").await;
        posts += &posts_within(&world, MINUTE).await;
    }
    assert_says(&posts, &["accepted 1 email", "accepted 30 emails", "/dashboard/mail/"]);
    assert_eq!(posts.matches("Alarm ").count(), 2, "{posts}");
}

#[tokio::test]
async fn refused_sign_ups_do_not_hide_an_outage() {
    for reply in [
        ("Recipient", 550, "5.1.1 User unknown"),
        ("End", 450, "4.7.0 Try later"),
    ] {
        let world = TestWorld::with(config_with(&[SETTINGS, &[ALARM_URL]].concat())).await;
        (0..60).for_each(|_| script(&world, reply));
        for bot in 0..7 {
            attempt(&world, mail(bot, &json!({}))).await;
        }
        assert_says(&posts_within(&world, 5 * MINUTE).await, &["Alarm "]);

        world.mailer.responses.take();
        (0..200).for_each(|_| script(&world, ("Greeting", 421, "4.3.2 Service not available")));
        attempt(&world, notice_to("real", "ada@elsewhere.example")).await;
        assert_says(&posts_within(&world, 3 * MINUTE).await, &["Alarm provider_fails"]);

        world.mailer.responses.take();
        (0..30).for_each(|_| script_acceptance(&world));
        assert_says(&posts_within(&world, 30 * MINUTE).await, &["provider_fails is over"]);
        assert_eq!(operator_get(&world, "/health").await.status, 200);
    }
}

/// Sends a day's mails, and returns what is posted about them.
async fn day(world: &TestWorld, delivered: usize, bounced: usize) -> String {
    let first = message_ids(world).len();
    let people = (first..first + delivered + bounced).map(|person| mail(person, &json!({})));
    world.record(&Vec::from_iter(people)).await;
    world.deliver_all_due().await;
    for message_id in message_ids(world)[first..].iter().step_by(4).take(bounced) {
        report(world, message_id, DEAD).await;
    }
    let posts = posts_within(world, 2 * MINUTE).await;
    world.clock.advance(DAY);
    posts
}

#[tokio::test]
async fn a_rate_is_posted_once_while_it_hovers_and_again_when_it_has_doubled() {
    let world = world_with(|_| {}).await;
    assert_says(&day(&world, 97, 3).await, &["3 emails have bounced, which is 3% of"]);
    for bounced in [1, 5, 0, 4] {
        assert_says(&day(&world, 100 - bounced, bounced).await, &[]);
    }
    assert_says(&day(&world, 90, 10).await, &["14 emails have bounced, which is 7% of"]);
    world.clock.advance(7 * DAY);
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["bounces_high is over"]);
}

#[tokio::test]
async fn a_high_rate_of_last_week_does_not_hide_a_new_one() {
    let world = world_with(|_| {}).await;
    assert_says(&day(&world, 42, 8).await, &["which is 16% of"]);
    for _ in 0..8 {
        assert_says(&day(&world, 49, 1).await, &[]);
    }
    assert_says(&day(&world, 43, 7).await, &["which is 8% of"]);
}
