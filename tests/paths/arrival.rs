//! Tests what follows a provider's acceptance: who is blocked for a bounce, and what is posted and shown when mail does
//! not arrive. The simulated days have the situations that must stay quiet.

use std::time::Duration;

use sealpost_testkit::{
    APP, DAY, HOUR, MINUTE, TestWorld, list_items, message_ids, notice_to, ok, operator_get, operator_post,
    policy_with, post_provider_event, record_bulk_mails,
};
use serde_json::{Value as Json, json};

use crate::browser::Browser;
use crate::retry_bounced::retry_bounced;
use crate::silence::{assert_says, like_a_code, posts_within, world_with};

pub(crate) const DMARC: &str = "550 5.7.26 Unauthenticated email is not accepted due to the domain's DMARC policy";
pub(crate) const FULL: &str = "552 5.2.2 Mailbox full";
pub(crate) const DEAD: &str = "550 5.1.1 User unknown";

/// Sends a mail, and returns its id and, if it went out, the provider's.
pub(crate) async fn send(world: &TestWorld, to: impl Into<Json>) -> (String, Option<String>) {
    world.clock.advance(Duration::from_secs(1));
    let before = message_ids(world).len();
    let id = world
        .record_one(notice_to(&world.clock.now().get().to_string(), to))
        .await;
    world.consume_all_once().await;
    (id, message_ids(world).get(before).cloned())
}

/// Reports an event. Any `report` that begins with a digit is the server's reply in a permanent bounce.
pub(crate) async fn report(world: &TestWorld, message_id: &str, report: &str) {
    let (kind, data) = match report {
        "" => return,
        "bare" => (
            "bounced",
            json!({ "bounce": { "type": "Permanent", "subType": "General" } }),
        ),
        "listed" => (
            "bounced",
            json!({ "bounce": { "type": "Permanent", "subType": "Suppressed" } }),
        ),
        reply if reply.starts_with(char::is_numeric) => {
            let bounce =
                json!({ "type": "Permanent", "subType": "General", "diagnosticCode": [format!("smtp; {reply}")] });
            ("bounced", json!({ "bounce": bounce }))
        }
        kind => (kind, Json::Null),
    };
    let event_id = format!("{message_id}-{kind}");
    post_provider_event(world, &event_id, message_id, &format!("email.{kind}"), data).await;
}

pub(crate) async fn send_and_report(world: &TestWorld, to: &str, event: &str) -> String {
    let (id, message_id) = send(world, to).await;
    report(world, &message_id.expect("it goes out"), event).await;
    id
}

/// Sends to so many people, at this domain or each at their own.
pub(crate) async fn send_to_people(world: &TestWorld, people: usize, domain: Option<&str>, event: &str) {
    for _ in 0..people {
        let person = message_ids(world).len();
        let domain = domain.map_or(format!("d{person}.example"), str::to_owned);
        send_and_report(world, &format!("p{person}@{domain}"), event).await;
    }
}

pub(crate) async fn world_with_a_delivery() -> TestWorld {
    let world = world_with(like_a_code).await;
    send_to_people(&world, 1, None, "delivered").await;
    world.tick().await;
    world
}

async fn is_blocked_after(world: &TestWorld, time: Duration) -> bool {
    world.clock.advance(time);
    send(world, "ada@example.com").await.1.is_none()
}

#[tokio::test]
async fn a_permanent_bounce_blocks_for_good_only_with_proof_or_the_providers_bare_word() {
    for (reply, fault, blocked) in [
        (DMARC, "set_up", [false, false]),
        (FULL, "address", [true, false]),
        ("550 Go away", "unclear", [true, false]),
        (DEAD, "address", [true, true]),
        ("bare", "unclear", [true, true]),
        ("listed", "unclear", [false, false]),
    ] {
        let world = TestWorld::new().await;
        send_and_report(&world, "ada@example.com", reply).await;
        let feed = world.get("/v1/events", APP).await.body.to_string();
        assert!(feed.contains(&format!(r#""fault":"{fault}""#)), "{reply}: {feed}");
        let seen = [
            is_blocked_after(&world, 6 * DAY).await,
            is_blocked_after(&world, DAY).await,
        ];
        assert_eq!(seen, blocked, "{reply}");
    }
}

#[tokio::test]
async fn a_bounce_comes_again_only_if_its_mail_has_left_after_the_block() {
    let world = TestWorld::new().await;
    let together = [
        send(&world, "ada@example.com").await,
        send(&world, "ada@example.com").await,
    ];
    for (_, message_id) in together {
        world.clock.advance(MINUTE);
        report(&world, &message_id.unwrap(), FULL).await;
    }
    world.clock.advance(7 * DAY);
    send_and_report(&world, "ada@example.com", FULL).await;
    assert!(is_blocked_after(&world, 300 * DAY).await);
}

#[tokio::test]
async fn a_delivery_between_two_bounces_shows_that_the_address_is_not_dead() {
    let world = TestWorld::new().await;
    for event in [FULL, "delivered", FULL] {
        send_and_report(&world, "ada@example.com", event).await;
        world.clock.advance(7 * DAY);
    }
    assert!(!is_blocked_after(&world, MINUTE).await);
}

#[tokio::test]
async fn a_weeks_block_weakens_no_other_block_in_either_order() {
    for lasting in ["complained", DEAD, "manual"] {
        for is_week_first in [true, false] {
            let world = TestWorld::new().await;
            let (_, week) = send(&world, "ada@example.com").await;
            let (_, other) = send(&world, "ada@example.com").await;
            for is_week in [is_week_first, !is_week_first] {
                world.clock.advance(MINUTE);
                match (is_week, lasting) {
                    (true, _) => report(&world, week.as_ref().unwrap(), FULL).await,
                    (false, "manual") => world.suppress("ada@example.com").await,
                    (false, _) => report(&world, other.as_ref().unwrap(), lasting).await,
                }
            }
            assert!(is_blocked_after(&world, 8 * DAY).await, "{lasting} {is_week_first}");
        }
    }
}

#[tokio::test]
async fn bounces_for_the_set_up_are_posted_with_their_objection_from_the_third_person_on() {
    for (reply, domain, parts) in [
        (
            DMARC,
            "example.com",
            ["authentication", "sealpost check", "mail through resend"],
        ),
        (
            "554 5.7.1 Listed at a block list",
            "example.com",
            ["reputation", "provider's support", "3 emails bounced"],
        ),
        (
            "552 5.7.0 Message looks like spam",
            "example.com",
            ["the content", "links", "mails_bounced"],
        ),
        (
            "550 5.7.1 Refused by policy",
            "gmail.com",
            ["a policy", "bounce message", "email to Gmail"],
        ),
    ] {
        let world = world_with(|_| {}).await;
        send_to_people(&world, 2, Some(domain), reply).await;
        assert_says(&posts_within(&world, 15 * MINUTE).await, &[]);
        send_to_people(&world, 1, Some(domain), reply).await;
        assert_says(&posts_within(&world, 3 * MINUTE).await, &parts);
        assert_eq!(operator_get(&world, "/health").await.status, 200);
        assert_eq!(
            list_items(&world, "/v1/mails?fault=set_up&bounceType=undetermined")
                .await
                .len(),
            3
        );
    }
}

#[tokio::test]
async fn a_repaired_fault_has_one_post_and_no_reminder() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 3, None, DMARC).await;
    assert_says(&posts_within(&world, 5 * MINUTE).await, &["mails_bounced"]);
    send_to_people(&world, 7, None, "delivered").await;
    world.clock.advance(HOUR);
    send_to_people(&world, 3, None, DMARC).await;
    world.clock.advance(23 * HOUR);
    assert_says(&posts_within(&world, 5 * MINUTE).await, &[]);
}

#[tokio::test]
async fn mail_without_a_result_is_posted_with_what_the_events_show_and_stays_sent() {
    for (event, domain, parts) in [
        ("", None, ["results_missing", "No event about them", "WEBHOOK_SECRETS"]),
        ("sent", None, ["results_missing", "The provider is late", "status page"]),
        (
            "delivery_delayed",
            Some("gmail.com"),
            ["mails_deferred", "put off 3 emails", "email to Gmail"],
        ),
    ] {
        let world = world_with_a_delivery().await;
        send_to_people(&world, 3, domain, event).await;
        assert_says(&posts_within(&world, 9 * MINUTE).await, &[]);
        assert_says(&posts_within(&world, 3 * MINUTE).await, &parts);
        assert_eq!(operator_get(&world, "/health").await.status, 200);
        assert_eq!((world.count_in_state("sent").await, message_ids(&world).len()), (4, 4));
        for message_id in &message_ids(&world)[1..] {
            report(&world, message_id, "delivered").await;
        }
        assert_says(&posts_within(&world, 2 * MINUTE).await, &["is over"]);
    }
}

#[tokio::test]
async fn deferrals_for_the_set_up_count_for_any_mail_and_for_as_long_as_they_last() {
    for is_bulk in [false, true] {
        let mut world = world_with(|_| {}).await;
        send_to_people(&world, 1, None, "delivered").await;
        world.config.policy = policy_with(|family| (family.bulk, family.batch) = (is_bulk, false));
        world
            .record(&Vec::from_iter(
                (0..3).map(|n| notice_to(&format!("k{n}"), format!("p@d{n}.example"))),
            ))
            .await;
        posts_within(&world, 2 * MINUTE).await;
        // Resend names no reason, as the other providers do.
        let put_off = "UPDATE outbox SET delivery = 'delayed', delivery_at = settled_at, delivery_rank = 2, \
                       fault = 'set_up.reputation' WHERE seq > 1";
        world.sql(put_off, vec![]).await;
        assert_says(
            &posts_within(&world, 12 * MINUTE).await,
            &["put off 3 emails", "reputation"],
        );
        world.config.policy = policy_with(|_| {});
        send_to_people(&world, 1, None, "delivered").await;
        world.clock.advance(13 * HOUR);
        assert_says(&posts_within(&world, 2 * MINUTE).await, &[]);
    }
}

#[tokio::test]
async fn later_deliveries_do_not_end_the_alarm_about_codes_that_are_still_put_off() {
    let world = world_with_a_delivery().await;
    send_to_people(&world, 3, Some("gmail.com"), "delivery_delayed").await;
    assert_says(&posts_within(&world, 12 * MINUTE).await, &["put off 3 emails"]);
    send_to_people(&world, 1, None, "delivered").await;
    world.clock.advance(13 * HOUR);
    assert_says(&posts_within(&world, 2 * MINUTE).await, &[]);
}

#[tokio::test]
async fn a_mailings_slow_results_wake_nobody() {
    let mut world = world_with_a_delivery().await;
    world.config.policy = policy_with(|family| (family.bulk, family.batch) = (true, false));
    record_bulk_mails(&world, "notice", "reader", 20).await;
    assert_says(&posts_within(&world, 30 * MINUTE).await, &[]);
    assert_eq!(message_ids(&world).len(), 21);
}

#[tokio::test]
async fn a_provider_that_delays_every_second_mail_is_posted() {
    let world = world_with_a_delivery().await;
    for _ in 0..4 {
        send_to_people(&world, 1, None, "sent").await;
        send_to_people(&world, 1, None, "delivered").await;
    }
    assert_says(&posts_within(&world, 12 * MINUTE).await, &["accepted 4 emails"]);
}

#[tokio::test]
async fn stray_mails_without_a_result_do_not_hide_three_in_a_row() {
    let world = world_with_a_delivery().await;
    for (silent, parts) in [(1, &[][..]), (2, &[]), (3, &["accepted 3 emails"]), (1, &[])] {
        send_to_people(&world, silent, None, "sent").await;
        send_to_people(&world, 20, None, "delivered").await;
        assert_says(&posts_within(&world, 12 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn a_mailing_neither_parts_mails_without_a_result_nor_joins_them() {
    for (mailings_event, others, parts) in [
        ("delivered", 0, &["accepted 3 emails"][..]),
        ("delivery_delayed", 5, &[]),
    ] {
        let world = world_with_a_delivery().await;
        for _ in 0..3 {
            send_to_people(&world, 1, None, "sent").await;
            send_to_people(&world, 17, None, mailings_event).await;
            let as_mailing = "UPDATE outbox SET bulk = 1 WHERE seq > (SELECT max(seq) - 17 FROM outbox)";
            world.sql(as_mailing, vec![]).await;
            send_to_people(&world, others, None, "delivered").await;
        }
        send_to_people(&world, 1, None, "delivered").await;
        assert_says(&posts_within(&world, 12 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn silence_does_not_end_the_alarm_and_a_dismissal_lasts_until_a_delivery_is_reported() {
    let world = world_with_a_delivery().await;
    send_to_people(&world, 3, None, "").await;
    assert_says(&posts_within(&world, 12 * MINUTE).await, &["results_missing"]);
    world.clock.advance(12 * HOUR);
    assert_says(&posts_within(&world, 2 * MINUTE).await, &[]);

    ok(operator_post(&world, "/v1/alarms/results_missing/dismiss", &json!({})).await);
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["dismissed"]);
    send_to_people(&world, 3, None, "").await;
    assert_says(&posts_within(&world, 2 * HOUR).await, &[]);

    send_to_people(&world, 1, None, "delivered").await;
    send_to_people(&world, 3, None, "").await;
    assert_says(&posts_within(&world, 12 * MINUTE).await, &["whether 3 emails arrived"]);
}

#[tokio::test]
async fn the_overview_is_green_only_after_a_delivery() {
    for (events, sentence) in [
        (&[][..], "No email has been sent yet"),
        (&["sent"], "has not reported whether"),
        (&["delivered", DEAD], "Email is arriving"),
        (&["delivered", DMARC], "has not arrived"),
        (&["delivered", ""], "has not reported whether"),
        (&["delivered", "bare", "bare", "bare"], "has not arrived"),
        (&[DEAD], "has not arrived"),
    ] {
        let world = world_with(|_| {}).await;
        let mut ids = Vec::new();
        for (person, event) in events.iter().enumerate() {
            ids.push(send_and_report(&world, &format!("p{person}@example.com"), event).await);
        }
        posts_within(&world, 11 * MINUTE).await;
        let page = Browser::sign_in(&world).await.page;
        assert!(page.contains(sentence), "{events:?}: {page}");
        assert_eq!(
            page.contains("note good"),
            sentence == "Email is arriving",
            "{events:?}"
        );
        assert_eq!(
            page.contains("Bounced, by day"),
            events.iter().any(|event| *event != "sent")
        );
        assert!(ids.iter().all(|id| page.contains(id)) && !page.contains("p0@") && !page.contains("Retry or cancel"));
    }
}

/// Runs the statements that only an operator reaches, for the check of the query plans.
pub(crate) async fn world_after_an_incident() -> TestWorld {
    let world = world_with_a_delivery().await;
    send_to_people(&world, 1, None, DMARC).await;
    assert_eq!(retry_bounced(&world, false).await, ["sent_again"]);
    crate::lift_bounces::lift(&world, json!({})).await;
    send_to_people(&world, 3, None, "").await;
    posts_within(&world, 12 * MINUTE).await;
    ok(operator_post(&world, "/v1/alarms/results_missing/dismiss", &json!({})).await);
    world
}
