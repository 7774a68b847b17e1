//! Tests the rule that looks at the result alone: many of the latest mails have not arrived, whatever the cause.

use sealpost_testkit::{
    DAY, HOUR, MINUTE, SECOND, TestWorld, click_unsubscribe_link, config_with, copy_rows, message_ids, notice_to, ok,
    operator_get, operator_post, report_intent,
};
use serde_json::{Value as Json, json};

use crate::arrival::{DEAD, DMARC, report, send, send_and_report, send_to_people, world_with_a_delivery};
use crate::browser::Browser;
use crate::silence::{ALARM_URL, assert_says, posts_within, world_with};
use crate::smtp::{SETTINGS, script_acceptance};
use crate::stalls::{NO_DOMAIN, attempt, script};

const TEAM: &str = "sales@example.com";
const IN_TIME: std::time::Duration = MINUTE.saturating_mul(15);

async fn other_family_arrives(world: &TestWorld) {
    other_family_meets(world, "delivered").await;
}

/// Sends a mail of another family to a stranger, and reports this event.
async fn other_family_meets(world: &TestWorld, event: &str) {
    let number = message_ids(world).len();
    let mut intent = report_intent(&format!("r{number}"), Json::Null);
    intent["to"] = json!({ "email": format!("p{number}@d{number}.example") });
    attempt(world, intent).await;
    report(world, &message_ids(world)[number], event).await;
}

/// So many people at this domain meet this event, each beside three mails that arrive.
async fn among_deliveries(world: &TestWorld, domain: &str, people: usize, event: &str) {
    for _ in 0..people {
        send_to_people(world, 1, Some(domain), event).await;
        send_to_people(world, 3, None, "delivered").await;
    }
}

#[tokio::test]
async fn a_block_of_the_teams_own_address_is_posted_shown_and_ends_when_its_mail_arrives_again() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, TEAM, "complained").await;
    for (requests, parts) in [
        (5, &[][..]),
        (
            1,
            &[
                "6 of the last 6 emails to example.com",
                "a spam report has blocked",
                "Blocked recipients",
                "not_arriving",
            ],
        ),
    ] {
        for _ in 0..requests {
            send(&world, TEAM).await;
            other_family_arrives(&world).await;
            other_family_arrives(&world).await;
        }
        assert_says(&posts_within(&world, IN_TIME).await, parts);
    }
    let page = Browser::sign_in(&world).await.page;
    assert!(!page.contains("note good") && page.contains("6 of the last 6 emails"));
    assert!(page.contains(">100%<") && page.contains(">Not sent<") && page.contains("<b>6</b>"));
    let rates = operator_get(&world, "/v1/rates").await.body;
    assert_eq!(
        (&rates["total"]["sent"], &rates["total"]["delivered"]),
        (&json!(13), &json!(13))
    );
    assert_eq!(operator_get(&world, "/health").await.status, 200);

    ok(sealpost_testkit::lift_suppression(&world, TEAM).await);
    for (arrivals, parts) in [(9, &[][..]), (1, &["not_arriving is over"])] {
        for _ in 0..arrivals {
            send_and_report(&world, TEAM, "delivered").await;
        }
        assert_says(&posts_within(&world, 20 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn the_commonest_outcome_at_a_domain_chooses_the_advice() {
    for (domain, event, parts) in [
        (
            "gmail.com",
            DEAD,
            ["6 of the last 6 emails to Gmail", "good addresses", "not_arriving"],
        ),
        (
            "customer.example",
            DEAD,
            ["to one domain", "All of them bounced for the address", "not_arriving"],
        ),
        (
            "gmail.com",
            "listed",
            ["to Gmail", "own suppression list", "not_arriving"],
        ),
        (
            "gmail.com",
            "suppressed",
            ["to Gmail", "own suppression list", "not_arriving"],
        ),
        (
            "gmail.com",
            "delivery_delayed",
            ["to Gmail", "try again later", "not_arriving"],
        ),
        ("gmail.com", "sent", ["to Gmail", "no result", "not_arriving"]),
    ] {
        let world = world_with(|_| {}).await;
        send_to_people(&world, 1, Some(domain), "delivered").await;
        among_deliveries(&world, domain, 5, event).await;
        assert_says(&posts_within(&world, IN_TIME).await, &[]);
        among_deliveries(&world, domain, 1, event).await;
        let posts = posts_within(&world, IN_TIME).await;
        assert_says(&posts, &parts);
        assert_eq!(posts.matches("Alarm ").count(), 1, "{posts}");
        assert!(!posts.contains("customer"), "{posts}");
    }
}

#[tokio::test]
async fn a_mailbox_providers_domains_count_together_and_a_domain_that_never_took_mail_does_not() {
    for (domains, parts) in [
        (["hotmail.com", "live.com"], &["to Outlook"][..]),
        (["gmial.com"; 2], &[]),
    ] {
        let world = world_with(|_| {}).await;
        for domain in domains {
            among_deliveries(&world, domain, 3, DEAD).await;
        }
        assert_says(&posts_within(&world, IN_TIME).await, parts);
    }
}

#[tokio::test]
async fn it_takes_half_of_twelve_or_of_five_minutes_worth() {
    for (arrivals, parts) in [(7, &[][..]), (6, &["6 of the last 12 emails"])] {
        let world = world_with(|_| {}).await;
        send_to_people(&world, 1, None, DEAD).await;
        send_to_people(&world, arrivals, None, "delivered").await;
        send_to_people(&world, 5, None, DEAD).await;
        assert_says(&posts_within(&world, IN_TIME).await, parts);
    }
    // A burst of bots among flowing mail
    let world = world_with(|_| {}).await;
    for minute in 0..15 {
        send_to_people(&world, 3, None, "delivered").await;
        send_to_people(&world, if minute == 5 { 7 } else { 0 }, None, "suppressed").await;
        assert_says(&posts_within(&world, MINUTE).await, &[]);
    }
    assert_says(&posts_within(&world, IN_TIME).await, &[]);
}

#[tokio::test]
async fn half_is_found_when_older_arrivals_leave_the_five_minutes() {
    let world = world_with(|_| {}).await;
    for (people, event, minutes) in [(12, "delivered", 3), (6, "listed", 1), (6, "delivered", 0)] {
        send_to_people(&world, people, None, event).await;
        assert_says(&posts_within(&world, minutes * MINUTE).await, &[]);
    }
    // The missing mails are 12 minutes old by the end of this.
    assert_says(
        &posts_within(&world, 11 * MINUTE + 30 * SECOND).await,
        &["6 of the last 12"],
    );
}

#[tokio::test]
async fn one_persons_codes_count_once_and_a_persons_order_not_at_all() {
    let world = world_with_a_delivery().await;
    send_and_report(&world, "ada@gmial.com", DEAD).await;
    for _ in 0..8 {
        send(&world, "ada@gmial.com").await;
    }
    assert_says(&posts_within(&world, IN_TIME).await, &[]);

    for order in ["block", "unsubscription", "setting"] {
        let allowed = if order == "setting" { "@elsewhere.example" } else { "" };
        let mut world = TestWorld::with(config_with(&[ALARM_URL, ("ALLOWED_RECIPIENTS", allowed)])).await;
        world.config.policy = sealpost_testkit::policy_with(|family| family.unsubscribe = true);
        let (id, _) = send(&world, TEAM).await;
        match order {
            "block" => world.suppress(TEAM).await,
            "unsubscription" => click_unsubscribe_link(&world, &id).await,
            _ => {}
        }
        for _ in 0..8 {
            assert_eq!(send(&world, TEAM).await.1, None, "{order}");
        }
        assert_says(&posts_within(&world, IN_TIME).await, &[]);
        assert!(!Browser::sign_in(&world).await.page.contains("Not sent"), "{order}");
    }
}

#[tokio::test]
async fn a_mail_servers_refusals_of_addresses_count_and_its_acceptances_are_arrivals() {
    for (reply, parts) in [
        (NO_DOMAIN, ["to Gmail", "try again later"]),
        (
            ("Recipient", 550, "5.1.1 User unknown"),
            ["to Gmail", "refused the address"],
        ),
    ] {
        let world = TestWorld::with(config_with(&[SETTINGS, &[ALARM_URL]].concat())).await;
        for person in 0..6 {
            script(&world, reply);
            attempt(&world, notice_to(&format!("g{person}"), format!("p{person}@gmail.com"))).await;
            for other in 0..3 {
                script_acceptance(&world);
                attempt(
                    &world,
                    notice_to(&format!("o{person}{other}"), format!("p@d{other}.example")),
                )
                .await;
            }
        }
        (0..60).for_each(|_| script(&world, reply));
        assert_says(&posts_within(&world, IN_TIME).await, &parts);
    }
}

#[tokio::test]
async fn it_is_silent_about_what_another_post_has_told_and_not_about_what_came_after() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 10, None, DMARC).await;
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["10 emails bounced"]);
    for _ in 0..13 {
        send_to_people(&world, 1, None, DMARC).await;
        assert_says(&posts_within(&world, MINUTE).await, &[]);
    }
    send_to_people(&world, 12, None, "delivered").await;
    assert_says(&posts_within(&world, 30 * MINUTE).await, &[]);

    // The alarm goes on, and is still less than three times as large.
    among_deliveries(&world, "gmail.com", 6, DMARC).await;
    let posts = posts_within(&world, IN_TIME).await;
    assert_says(&posts, &["6 of the last 6 emails to Gmail"]);
}

#[tokio::test]
async fn a_post_about_one_mailbox_provider_does_not_stand_for_the_mail_to_others() {
    let world = world_with_a_delivery().await;
    send_to_people(&world, 3, Some("gmail.com"), "delivery_delayed").await;
    world.clock.advance(3 * MINUTE);
    send_to_people(&world, 4, None, "delivery_delayed").await;
    assert_says(
        &posts_within(&world, 9 * MINUTE).await,
        &["put off 3 emails", "email to Gmail"],
    );
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["7 of the last 7 emails"]);
}

#[tokio::test]
async fn a_fault_of_all_mail_has_one_post_and_one_end_and_a_second_domain_has_its_own() {
    let world = world_with(|_| {}).await;
    for event in ["suppressed", "delivered"] {
        for _ in 0..15 {
            send_to_people(&world, 1, Some("gmail.com"), event).await;
            send_to_people(&world, 1, None, event).await;
        }
        let posts = posts_within(&world, 30 * MINUTE).await;
        assert_eq!(posts.matches("Sealpost (test)").count(), 1, "{posts}");
    }
    for domain in ["one.example", "other.example"] {
        send_to_people(&world, 1, Some(domain), "delivered").await;
        among_deliveries(&world, domain, 6, "listed").await;
        assert_says(&posts_within(&world, IN_TIME).await, &["to one domain"]);
    }
}

#[tokio::test]
async fn a_subject_that_fails_again_is_posted_again_while_another_keeps_the_alarm_standing() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 1, Some("one.example"), "delivered").await;
    among_deliveries(&world, "one.example", 6, "suppressed").await;
    assert_says(&posts_within(&world, IN_TIME).await, &["to one domain"]);
    for _ in 0..2 {
        among_deliveries(&world, "gmail.com", 6, "suppressed").await;
        assert_says(
            &posts_within(&world, IN_TIME).await,
            &["6 of the last 6 emails to Gmail"],
        );
        send_to_people(&world, 12, Some("gmail.com"), "delivered").await;
        assert_says(&posts_within(&world, 30 * MINUTE).await, &[]);
    }
}

#[tokio::test]
async fn an_alarm_that_cannot_grow_is_posted_again_for_six_mails_with_another_outcome() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 33, None, DEAD).await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["32 of the last 32"]);
    for (people, parts) in [(5, &[][..]), (1, &["6 of them did not go out", "own suppression list"])] {
        send_to_people(&world, people, None, "suppressed").await;
        assert_says(&posts_within(&world, 20 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn an_outcome_that_was_posted_for_all_mail_is_no_news_of_the_app_when_another_becomes_the_commonest() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 1, None, "delivered").await;
    let (put_off, listed) = ("delivery_delayed", "suppressed");
    for (events, parts) in [
        (&[put_off; 17][..], &["32 of the last 32 emails have not"][..]),
        (&[listed; 4], &["own suppression list"]),
        (&[put_off, put_off, put_off, listed, listed, listed, listed], &[]),
    ] {
        for event in events {
            send_to_people(&world, 1, None, event).await;
            other_family_meets(&world, event).await;
        }
        world.sql("UPDATE outbox SET app = 'shop'", vec![]).await;
        assert_says(&posts_within(&world, 20 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn a_family_that_misses_only_a_posted_domains_mails_is_no_news() {
    let world = world_with(|_| {}).await;
    for _ in 0..6 {
        among_deliveries(&world, "gmail.com", 1, "suppressed").await;
        for _ in 0..8 {
            other_family_arrives(&world).await;
        }
    }
    assert_says(&posts_within(&world, IN_TIME).await, &["to Gmail"]);
    for _ in 0..7 {
        send_to_people(&world, 1, Some("gmail.com"), "suppressed").await;
        other_family_arrives(&world).await;
    }
    assert_says(&posts_within(&world, 30 * MINUTE).await, &[]);
    let page = Browser::sign_in(&world).await.page;
    assert!(
        page.contains("to Gmail have not") && page.contains("of the family notice") && page.contains("which=unreached"),
        "{page}"
    );
}

#[tokio::test]
async fn a_mail_of_two_subjects_counts_once_for_their_alarm() {
    let world = world_with(|_| {}).await;
    among_deliveries(&world, "gmail.com", 6, "suppressed").await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["to Gmail"]);
    among_deliveries(&world, "gmail.com", 9, "suppressed").await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &[]);
    for _ in 0..7 {
        send_to_people(&world, 1, Some("gmail.com"), "suppressed").await;
        send_to_people(&world, 1, None, "suppressed").await;
    }
    let posts = posts_within(&world, 20 * MINUTE).await;
    assert_says(
        &posts,
        &[
            "notice (on_providers_list)",
            "to Gmail",
            "In all, this affects 22 emails.",
        ],
    );
    let causes = operator_get(&world, "/v1/causes").await.body;
    assert_eq!(causes["troubles"][0]["size"], "12 of the last 12 emails");
}

#[tokio::test]
async fn a_mailbox_provider_that_goes_on_bouncing_after_the_bots_have_stopped_is_posted() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 33, None, "suppressed").await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["32 of the last 32"]);
    send_to_people(&world, 6, Some("gmail.com"), "suppressed").await;
    send_to_people(&world, 3, None, "delivered").await;
    assert_says(
        &posts_within(&world, IN_TIME).await,
        &["6 of the last 6 emails to Gmail"],
    );
}

#[tokio::test]
async fn the_outcome_of_bots_is_still_news_of_a_mailbox_provider() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 1, None, "delivered").await;
    send_to_people(&world, 33, None, "suppressed").await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["32 of the last 32"]);
    for (people, event, parts) in [
        (33, "delivery_delayed", "try again later"),
        (7, "suppressed", "to Gmail (on_providers_list)"),
    ] {
        for _ in 0..people {
            send_to_people(&world, 1, Some("gmail.com"), event).await;
            send_to_people(&world, 2, None, "suppressed").await;
        }
        assert_says(&posts_within(&world, 20 * MINUTE).await, &[parts]);
    }
}

#[tokio::test]
async fn an_alarm_about_missing_results_does_not_hide_a_blocked_address() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, TEAM, "delivered").await;
    report(&world, &message_ids(&world)[0], "complained").await;
    send_to_people(&world, 12, None, "").await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["results_missing"]);
    for _ in 0..6 {
        send(&world, TEAM).await;
    }
    assert_says(&posts_within(&world, IN_TIME).await, &["has blocked the recipient"]);
}

/// The team's address is blocked, and its alarm has been posted for its domain.
async fn world_with_a_blocked_team() -> TestWorld {
    let world = world_with(|_| {}).await;
    send_and_report(&world, TEAM, DEAD).await;
    for _ in 0..7 {
        send(&world, TEAM).await;
        other_family_arrives(&world).await;
        other_family_arrives(&world).await;
    }
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["to example.com"]);
    world
}

#[tokio::test]
async fn an_alarm_about_a_blocked_address_does_not_hide_a_mail_that_the_provider_has_dropped() {
    let world = world_with_a_blocked_team().await;
    send_to_people(&world, 1, None, "failed").await;
    assert_says(
        &posts_within(&world, 2 * MINUTE).await,
        &["1 email within the last day that it then did not send"],
    );
}

#[tokio::test]
async fn the_family_keeps_the_alarm_standing_when_other_mail_reaches_the_domain() {
    let world = world_with_a_blocked_team().await;
    for colleague in 0..12 {
        let mut intent = report_intent(&format!("c{colleague}"), Json::Null);
        intent["to"] = json!({ "email": format!("c{colleague}@example.com") });
        attempt(&world, intent).await;
        report(&world, message_ids(&world).last().unwrap(), "delivered").await;
    }
    assert_says(&posts_within(&world, HOUR).await, &[]);
    let page = Browser::sign_in(&world).await.page;
    assert!(page.contains("8 of the last 8 emails of the family notice"), "{page}");
}

#[tokio::test]
async fn a_mailing_to_blocked_people_does_not_end_the_alarm() {
    let world = world_with_a_blocked_team().await;
    copy_rows(&world, "outbox", "'id', 'idempotency_key', 'provider_message_id'", 260).await;
    let as_mailing = "UPDATE outbox SET bulk = 1, settled_at = settled_at + 600000 WHERE seq > 22";
    world.sql(as_mailing, vec![]).await;
    other_family_arrives(&world).await;
    assert_says(&posts_within(&world, HOUR).await, &[]);
}

#[tokio::test]
async fn a_dismissal_takes_all_outcomes_of_its_subject() {
    let world = world_with_a_blocked_team().await;
    ok(operator_post(&world, "/v1/alarms/not_arriving/dismiss", &json!({})).await);
    assert_says(&posts_within(&world, MINUTE).await, &["dismissed"]);
    for (requests, parts) in [(5, &[][..]), (1, &["6 of the last 6"])] {
        for _ in 0..requests {
            send(&world, TEAM).await;
        }
        let posts = posts_within(&world, HOUR).await;
        assert_says(&posts, parts);
        assert_eq!(posts.matches("Alarm ").count(), parts.len(), "{posts}");
    }
}

#[tokio::test]
async fn an_earlier_dismissal_does_not_end_a_later_alarm() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, TEAM, DEAD).await;
    send_to_people(&world, 6, Some("gmail.com"), "suppressed").await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["not_arriving"]);
    ok(operator_post(&world, "/v1/alarms/not_arriving/dismiss", &json!({})).await);
    assert_says(&posts_within(&world, MINUTE).await, &["dismissed"]);
    for _ in 0..6 {
        send(&world, TEAM).await;
    }
    let posts = posts_within(&world, HOUR).await;
    assert!(
        posts.contains("has blocked the recipient") && !posts.contains("is over"),
        "{posts}"
    );
}

#[tokio::test]
async fn a_dismissal_silences_only_the_subjects_that_its_alarm_lists() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 3, Some("gmail.com"), "suppressed").await;
    send_to_people(&world, 6, None, "suppressed").await;
    let posts = posts_within(&world, IN_TIME).await;
    assert!(posts.contains("all email") && !posts.contains("Gmail"), "{posts}");
    ok(operator_post(&world, "/v1/alarms/not_arriving/dismiss", &json!({})).await);
    assert_says(&posts_within(&world, MINUTE).await, &["dismissed", "no result: 9."]);
    send_to_people(&world, 3, Some("gmail.com"), "suppressed").await;
    let posts = posts_within(&world, IN_TIME).await;
    assert!(
        posts.contains("6 of the last 6 emails to Gmail") && !posts.contains("all email"),
        "{posts}"
    );
}

#[tokio::test]
async fn a_quarter_of_all_mail_is_trouble_until_at_most_two_of_32_are_missing() {
    let world = world_with(|_| {}).await;
    for (people, parts) in [(7, &[][..]), (1, &["8 of the last 32 emails have not", "not_arriving"])] {
        for _ in 0..people {
            send_to_people(&world, 1, None, "suppressed").await;
            send_to_people(&world, 3, None, "delivered").await;
        }
        assert_says(&posts_within(&world, IN_TIME).await, parts);
    }
    send_to_people(&world, 20, None, "delivered").await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &[]);
    assert!(
        Browser::sign_in(&world)
            .await
            .page
            .contains("The latest 23 have arrived.")
    );
    send_to_people(&world, 1, None, "delivered").await;
    assert_says(
        &posts_within(&world, 20 * MINUTE).await,
        &["not_arriving is over", "no result: 8."],
    );
}

#[tokio::test]
async fn a_quarter_gets_no_daily_reminder() {
    let world = world_with(|_| {}).await;
    for (people, parts) in [(8, &["not_arriving"][..]), (2, &[])] {
        for _ in 0..people {
            send_to_people(&world, 1, None, "suppressed").await;
            send_to_people(&world, 3, None, "delivered").await;
        }
        assert_says(&posts_within(&world, IN_TIME).await, parts);
        world.clock.advance(DAY);
    }
}

#[tokio::test]
async fn a_dismissal_of_missing_results_leaves_no_subject_listed() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 1, Some("one.example"), "delivered").await;
    send_to_people(&world, 12, Some("one.example"), "").await;
    assert_says(&posts_within(&world, IN_TIME).await, &["results_missing"]);
    ok(operator_post(&world, "/v1/alarms/results_missing/dismiss", &json!({})).await);
    send_to_people(&world, 12, None, "delivered").await;
    assert_says(&posts_within(&world, 30 * MINUTE).await, &["dismissed"]);
    assert_eq!(operator_get(&world, "/v1/causes").await.body["troubles"], json!([]));
}

#[tokio::test]
async fn a_full_sample_of_bounces_stands_for_their_rate() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 70, None, DMARC).await;
    let posts = posts_within(&world, IN_TIME).await;
    assert!(
        posts.contains("mails_bounced") && !posts.contains("bounces_high"),
        "{posts}"
    );
}

#[tokio::test]
async fn an_hour_of_bounces_takes_three_posts_whatever_they_blame() {
    for (event, code) in [(DMARC, "mails_bounced"), ("suppressed", "not_arriving")] {
        let world = world_with(|_| {}).await;
        send_to_people(&world, 50, None, "delivered").await;
        let mut posts = posts_within(&world, IN_TIME).await;
        for minute in 0..50 {
            send_to_people(&world, 1, (minute % 3 == 0).then_some("gmail.com"), event).await;
            posts += &posts_within(&world, MINUTE).await;
        }
        send_to_people(&world, 32, Some("gmail.com"), "delivered").await;
        posts += &posts_within(&world, 20 * MINUTE).await;
        world.clock.advance(2 * DAY);
        posts += &posts_within(&world, 2 * MINUTE).await;
        assert_eq!(posts.matches("Sealpost (test)").count(), 3, "{posts}");
        assert_says(
            &posts,
            &["t least 30 emails", &format!("{code} is over"), "no result: 50."],
        );
    }
}

#[tokio::test]
async fn a_second_subject_that_waits_for_its_post_gets_it_although_more_of_its_mails_go_missing() {
    let world = world_with(|_| {}).await;
    let rounds = [("gmail.com", 6, 3), ("outlook.com", 6, 2), ("outlook.com", 1, 6)];
    let mut posts = String::new();
    for (domain, people, minutes) in rounds {
        for _ in 0..people {
            send_to_people(&world, 1, Some(domain), "suppressed").await;
            send_to_people(&world, 4, None, "delivered").await;
        }
        posts += &posts_within(&world, minutes * MINUTE).await;
    }
    assert!(posts.contains("to Gmail") && !posts.contains("Outlook"), "{posts}");
    assert_says(&posts_within(&world, 12 * MINUTE).await, &["to Outlook"]);
}

#[tokio::test]
async fn what_another_alarm_has_stood_for_is_posted_if_it_goes_on_without_that() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 8, None, DMARC).await;
    let posts = posts_within(&world, IN_TIME).await;
    assert!(
        posts.contains("mails_bounced") && !posts.contains("not_arriving"),
        "{posts}"
    );
    send_to_people(&world, 8, None, DEAD).await;
    assert_says(
        &posts_within(&world, IN_TIME).await,
        &["not_arriving", "bounced for the address"],
    );
}

#[tokio::test]
async fn the_end_counts_the_mails_that_never_got_a_result() {
    let world = world_with_a_delivery().await;
    send_to_people(&world, 15, None, "").await;
    assert_says(&posts_within(&world, IN_TIME).await, &["results_missing"]);
    send_to_people(&world, 32, None, "delivered").await;
    world.clock.advance(4 * HOUR);
    assert_says(
        &posts_within(&world, 2 * MINUTE).await,
        &["results_missing is over", "no result: 15."],
    );
}

#[tokio::test]
async fn a_dismissal_ends_the_alarm_about_mails_that_the_provider_has_dropped() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 8, None, "failed").await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["mails_dropped"]);
    ok(operator_post(&world, "/v1/alarms/mails_dropped/dismiss", &json!({})).await);
    assert_says(&posts_within(&world, HOUR).await, &["mails_dropped is over"]);
    send_to_people(&world, 1, None, "failed").await;
    assert_says(&posts_within(&world, MINUTE).await, &["9 emails"]);
}

#[tokio::test]
async fn it_is_posted_again_once_30_are_missing() {
    let world = world_with(|_| {}).await;
    for (people, parts) in [
        (6, &["6 of the last 6"][..]),
        (23, &[]),
        (1, &["this affects at least 30 emails"]),
        (40, &[]),
    ] {
        send_to_people(&world, people, None, "suppressed").await;
        assert_says(&posts_within(&world, 20 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn on_the_free_plan_a_mailing_to_blocked_people_takes_no_place_in_the_sample() {
    let mut world = world_with(|_| {}).await;
    world.config.is_free_plan = true;
    send_and_report(&world, TEAM, "complained").await;
    for _ in 0..5 {
        send(&world, TEAM).await;
    }
    copy_rows(&world, "outbox", "'id', 'idempotency_key', 'provider_message_id'", 60).await;
    let as_mailing = "UPDATE outbox SET bulk = 1, settled_at = settled_at + 60000 WHERE seq > 6";
    world.sql(as_mailing, vec![]).await;
    assert_says(&posts_within(&world, HOUR).await, &[]);
    send(&world, TEAM).await;
    assert_says(&posts_within(&world, IN_TIME).await, &["has blocked the recipient"]);
}

#[tokio::test]
async fn bots_in_all_mail_do_not_hide_a_blocked_address() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, TEAM, "complained").await;
    send_to_people(&world, 33, None, DEAD).await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["not_arriving"]);
    for _ in 0..6 {
        send(&world, TEAM).await;
        send_to_people(&world, 3, None, DEAD).await;
    }
    assert_says(&posts_within(&world, IN_TIME).await, &["has blocked the recipient"]);
}

#[tokio::test]
async fn bots_do_not_hide_a_mailbox_provider_that_denies_most_people_in_the_same_words() {
    let world = world_with(|_| {}).await;
    for (domain, rounds, parts) in [
        (None, 20, &["not_arriving"][..]),
        (Some("gmail.com"), 6, &["6 of the last 8 emails to Gmail"]),
    ] {
        for round in 0..rounds {
            send_to_people(&world, 1, domain, DEAD).await;
            send_to_people(&world, 2, None, DEAD).await;
            send_to_people(&world, 1, None, "delivered").await;
            if round == 1 || round == 3 {
                send_to_people(&world, 1, domain, "delivered").await;
            }
        }
        // The alarm's growth is posted first, and a second subject ten minutes later.
        assert_says(&posts_within(&world, 25 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn bots_do_not_hide_the_mailbox_provider_of_all_real_people() {
    let world = world_with(|_| {}).await;
    for (rounds, event, parts) in [
        (16, "delivered", &["32 of the last 48"][..]),
        (3, "delivered", &[]),
        (6, "suppressed", &["6 of the last 6 emails to Gmail"]),
    ] {
        for _ in 0..rounds {
            send_to_people(&world, 2, None, "suppressed").await;
            send_to_people(&world, 1, Some("gmail.com"), event).await;
        }
        assert_says(&posts_within(&world, IN_TIME).await, parts);
    }
}

#[tokio::test]
async fn a_post_about_one_objection_does_not_stand_for_a_mailbox_provider_with_another() {
    let world = world_with(|_| {}).await;
    among_deliveries(
        &world,
        "icloud.com",
        20,
        "554 5.7.1 Message rejected due to local policy",
    )
    .await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &["email to iCloud"]);
    among_deliveries(&world, "outlook.com", 6, DMARC).await;
    let posts = posts_within(&world, IN_TIME).await;
    assert_says(&posts, &["6 of the last 6 emails to Outlook"]);
}

#[tokio::test]
async fn many_mails_to_one_blocked_person_do_not_hide_the_others_at_their_mailbox_provider() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, "gone@gmail.com", DEAD).await;
    for _ in 0..5 {
        send_to_people(&world, 1, Some("gmail.com"), DEAD).await;
        for _ in 0..8 {
            send(&world, "gone@gmail.com").await;
            send_to_people(&world, 3, None, "delivered").await;
        }
    }
    // All mail is posted first, and a second subject ten minutes later.
    assert_says(
        &posts_within(&world, 25 * MINUTE).await,
        &["6 of the last 6 emails to Gmail"],
    );
}

#[tokio::test]
async fn a_dismissal_lasts_until_six_more_are_missing_and_silence_ends_it_only_after_a_week() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 6, None, "listed").await;
    assert_says(&posts_within(&world, IN_TIME).await, &["6 of the last 6"]);
    ok(operator_post(&world, "/v1/alarms/not_arriving/dismiss", &json!({})).await);
    send_to_people(&world, 5, None, "listed").await;
    assert_says(&posts_within(&world, IN_TIME).await, &["dismissed"]);
    send_to_people(&world, 1, None, "listed").await;
    assert_says(&posts_within(&world, IN_TIME).await, &["6 of the last 6"]);
    world.clock.advance(6 * DAY);
    assert_says(&posts_within(&world, 2 * MINUTE).await, &[]);
    world.clock.advance(DAY);
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["is over"]);
}

#[tokio::test]
async fn bounces_that_come_hours_late_or_while_the_relay_stands_still_are_found() {
    for is_relay_running in [true, false] {
        let world = world_with(|_| {}).await;
        send_to_people(&world, 6, None, "").await;
        assert_says(&posts_within(&world, HOUR).await, &[]);
        for message_id in message_ids(&world) {
            report(&world, &message_id, DEAD).await;
        }
        world.clock.advance(if is_relay_running { SECOND } else { 5 * HOUR });
        assert_says(&posts_within(&world, 2 * MINUTE).await, &["6 of the last 6"]);
    }
}

#[tokio::test]
async fn a_large_mailing_raises_no_alarm_for_earlier_typos_and_hides_no_blocked_family() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, "team@elsewhere.example", "complained").await;
    for _ in 0..5 {
        send(&world, "team@elsewhere.example").await;
        for _ in 0..8 {
            other_family_arrives(&world).await;
        }
    }
    // Copies of the 40 reports, as bulk mail that was sent after them
    copy_rows(&world, "outbox", "'id', 'idempotency_key', 'provider_message_id'", 250).await;
    let as_mailing = "UPDATE outbox SET bulk = 1, family = 'letter', settled_at = settled_at + 60000 WHERE seq > 46";
    world.sql(as_mailing, vec![]).await;
    assert_says(&posts_within(&world, 30 * MINUTE).await, &[]);
    send(&world, "team@elsewhere.example").await;
    let posts = posts_within(&world, IN_TIME).await;
    assert_says(&posts, &["6 of the last 6 emails of the family notice"]);
    assert!(!posts.contains("all email"), "{posts}");
}

#[tokio::test]
async fn the_blocked_mails_of_a_large_request_count_although_they_end_before_the_others() {
    let world = world_with(|_| {}).await;
    let address = |person: usize| format!("p{person}@d{person}.example");
    for person in (0..100).filter(|person| person % 5 < 3) {
        let block = json!({ "address": address(person), "reason": "bounced" });
        ok(operator_post(&world, "/v1/suppressions", &block).await);
    }
    let invoices = Vec::from_iter((0..100).map(|person| notice_to(&format!("k{person}"), address(person))));
    world.record(&invoices).await;
    world.clock.advance(SECOND);
    world.deliver_all_due().await;
    let posts = posts_within(&world, HOUR).await;
    assert_says(&posts, &["32 of the last 54", "notice (blocked)"]);
    assert!(!posts.contains("is over"), "{posts}");
}

#[tokio::test]
async fn a_flood_elsewhere_does_not_end_the_alarm_and_new_mails_get_it_a_daily_reminder() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, TEAM, "complained").await;
    for _ in 0..6 {
        send(&world, TEAM).await;
    }
    assert_says(&posts_within(&world, IN_TIME).await, &["not_arriving"]);
    world.clock.advance(DAY);
    send(&world, TEAM).await;
    assert_says(&posts_within(&world, IN_TIME).await, &["7 of the last 7"]);

    send_to_people(&world, 1, Some("gmail.com"), DEAD).await;
    copy_rows(&world, "outbox", "'id', 'idempotency_key', 'provider_message_id'", 300).await;
    // Only the copies of that bounce stay in the sample.
    let others = "UPDATE outbox SET created_at = 1, settled_at = 1 WHERE seq > 9 AND delivery IS NOT 'bounced'";
    world.sql(others, vec![]).await;
    let posts = posts_within(&world, HOUR).await;
    assert!(!posts.contains("is over"), "{posts}");
}

#[tokio::test]
async fn a_tick_reads_no_sample_for_a_standing_alarm_while_nothing_happens() {
    let world = world_with(|_| {}).await;
    let rows_of_an_hour = async || {
        world.clock.advance(DAY);
        posts_within(&world, MINUTE).await;
        let before = world.transport.rows_read();
        assert_says(&posts_within(&world, HOUR).await, &[]);
        world.transport.rows_read() - before
    };
    among_deliveries(&world, "gmail.com", 5, "suppressed").await;
    let without_alarm = rows_of_an_hour().await;
    among_deliveries(&world, "gmail.com", 1, "suppressed").await;
    assert_says(&posts_within(&world, IN_TIME).await, &["to Gmail"]);
    assert!(rows_of_an_hour().await <= without_alarm + 60 * 20);
    assert!(
        Browser::sign_in(&world)
            .await
            .page
            .contains("6 of the last 6 emails to Gmail")
    );
}

#[tokio::test]
async fn an_idle_tick_reads_none_of_the_missing_mails() {
    let mut rows = Vec::new();
    for typos in [1, 20] {
        let world = world_with(|_| {}).await;
        for _ in 0..typos {
            send_to_people(&world, 1, None, "listed").await;
            send_to_people(&world, 4, None, "delivered").await;
        }
        // Another rule reads the last day's.
        world.clock.advance(DAY);
        posts_within(&world, HOUR).await;
        let before = world.transport.rows_read();
        posts_within(&world, MINUTE).await;
        rows.push(world.transport.rows_read() - before);
    }
    assert_eq!(rows[0], rows[1]);
}
