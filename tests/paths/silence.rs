//! Tests that late and lost mails are posted, and that the same waits and losses with an excuse wake nobody.

use std::time::Duration;

use sealpost::mail::family::{Family, Mode};
use sealpost_testkit::{
    DAY, HOUR, MINUTE, SECOND, TestWorld, config_with, list_items, notice_to, operator_get, operator_post, policy_with,
    report_intent,
};
use serde_json::{Value as Json, json};

use crate::app_outbox::hand_over;
use crate::browser::Browser;
use crate::smtp::{SETTINGS, script_acceptance};
use crate::stalls::{NO_DOMAIN, attempt, script};

pub(crate) const ALARM_URL: (&str, &str) = ("ALARM_URL", "https://pager.example/hook");

pub(crate) async fn world_with(change: impl Fn(&mut Family)) -> TestWorld {
    let mut world = TestWorld::with(config_with(&[ALARM_URL])).await;
    world.config.policy = policy_with(change);
    world
}

pub(crate) fn like_a_code(family: &mut Family) {
    (family.urgent, family.expires_after_s) = (true, Some(600));
}

fn like_a_slow_mailing(family: &mut Family) {
    (family.bulk, family.batch, family.rate_per_minute) = (true, false, 1);
}

/// A notice to a person of its own, with these members changed.
pub(crate) fn mail(person: usize, changes: &Json) -> Json {
    let mut mail = notice_to(&format!("k{person}"), format!("p{person}@example.com"));
    mail.as_object_mut()
        .unwrap()
        .extend(changes.as_object().unwrap().clone());
    mail
}

/// The text of all posts in this time.
pub(crate) async fn posts_within(world: &TestWorld, time: Duration) -> String {
    world.run_with_redelivery_for(time, MINUTE).await;
    let posts = world.logs.posted_alarms.take().into_iter();
    posts
        .map(|post| serde_json::from_str::<Json>(&post.body).unwrap()["text"].to_string())
        .collect()
}

#[track_caller]
pub(crate) fn assert_says(posts: &str, parts: &[&str]) {
    assert_eq!(posts.is_empty(), parts.is_empty(), "{parts:?}: {posts}");
    assert!(parts.iter().all(|part| posts.contains(part)), "{parts:?}: {posts}");
}

#[tokio::test]
async fn a_link_that_a_late_sweep_has_cost_its_time_is_in_every_view_but_health_until_it_is_dismissed() {
    let world = world_with(like_a_code).await;
    hand_over(&world, HOUR, &[mail(0, &json!({}))]).await;
    assert_says(
        &posts_within(&world, 4 * MINUTE).await,
        &["1 email expired without going out", "notice (expired on arrival)"],
    );
    assert_eq!(operator_get(&world, "/health").await.status, 200);
    assert_eq!(
        operator_get(&world, "/v1/causes").await.body["troubles"][0]["trouble"],
        "mails_expired"
    );
    assert!(
        Browser::sign_in(&world)
            .await
            .page
            .contains("dismiss?alarm=mails_expired")
    );

    operator_post(&world, "/v1/alarms/mails_expired/dismiss", &json!({})).await;
    assert_says(
        &posts_within(&world, 2 * MINUTE).await,
        &["mails_expired is over", "dismissed"],
    );
    hand_over(&world, HOUR, &[mail(1, &json!({}))]).await;
    assert_says(&posts_within(&world, 4 * MINUTE).await, &["1 email expired"]);
    world.clock.advance(DAY);
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["mails_expired is over"]);
}

#[tokio::test]
async fn a_forgotten_pause_or_hold_is_posted_only_for_urgent_mail() {
    for (mode, urgent, expires_after_s, parts) in [
        (Mode::Live, true, Some(600), &["mails_expired", "notice (paused)"][..]),
        (Mode::Hold, true, Some(600), &["mails_expired", "notice (held)"]),
        (Mode::Live, true, None, &["rows_late", "notice (paused)"]),
        (Mode::Hold, true, None, &["rows_late", "notice (held)"]),
        (Mode::Live, false, None, &[]),
        (Mode::Hold, false, None, &[]),
    ] {
        let world =
            world_with(|family| (family.mode, family.urgent, family.expires_after_s) = (mode, urgent, expires_after_s))
                .await;
        if mode == Mode::Live {
            world.pause("notice", DAY).await;
        }
        world.record_one(mail(0, &json!({}))).await;
        assert_says(&posts_within(&world, 15 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn a_deadline_that_cuts_a_mailing_off_is_posted_unless_quiet_hours_are_the_cause() {
    let quiet = world_with(|family| family.quiet_hours = Some((0, 23 * 60))).await;
    let paced = world_with(like_a_slow_mailing).await;
    let quiet_and_paced = world_with(|family| {
        like_a_slow_mailing(family);
        family.quiet_hours = Some((0, 23 * 60));
    })
    .await;
    let cut_off = ["8 emails expired without going out. Cause: Deadline before its turn."];
    for (world, parts) in [(quiet, &[][..]), (paced, &cut_off), (quiet_and_paced, &[])] {
        let deadline = json!({ "notAfter": world.clock.now().plus(2 * MINUTE).to_string() });
        world
            .record(&Vec::from_iter((0..9).map(|person| mail(person, &deadline))))
            .await;
        assert_says(&posts_within(&world, 15 * MINUTE).await, parts);
        assert!(world.count_in_state("expired").await >= 3);
    }
}

#[tokio::test]
async fn a_mailing_that_a_pause_keeps_past_its_deadline_is_posted_even_if_it_had_begun() {
    for minutes_before in [0, 3] {
        let world = world_with(like_a_slow_mailing).await;
        let deadline = json!({ "notAfter": world.clock.now().plus(20 * MINUTE).to_string() });
        if minutes_before == 0 {
            world.pause("notice", 30 * MINUTE).await;
        }
        world
            .record(&Vec::from_iter((0..12).map(|person| mail(person, &deadline))))
            .await;
        assert_says(&posts_within(&world, minutes_before * MINUTE).await, &[]);
        if minutes_before > 0 {
            world.pause("notice", 30 * MINUTE).await;
        }
        assert_says(&posts_within(&world, 15 * MINUTE).await, &[]);
        assert_says(&posts_within(&world, 25 * MINUTE).await, &["mails_expired", "notice ("]);
        assert_eq!(world.count_in_state("sent").await > 0, minutes_before > 0);
    }
}

#[tokio::test]
async fn mails_that_are_lost_just_after_a_pause_has_ended_are_posted() {
    let world = world_with(|_| ()).await;
    world.mailer.fault_always("invalid_key");
    world
        .record(&Vec::from_iter((0..4).map(|person| mail(person, &json!({})))))
        .await;
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["Alarm sending_paused"]);
    world.mailer.clear_faults();
    world.lift_pause("*").await;
    world.tick().await;
    world.clock.advance(SECOND);
    let refusal = json!({ "name": "validation_error", "message": "The `subject` field is too long." });
    (0..8).for_each(|_| world.mailer.script_response(422, &refusal));
    assert_says(
        &posts_within(&world, 4 * MINUTE).await,
        &["sending_paused is over", "Alarm mails_failing"],
    );
}

#[tokio::test]
async fn a_recipient_that_is_refused_for_our_quota_makes_the_mail_late() {
    let world = TestWorld::with(config_with(&[crate::smtp::SETTINGS, &[ALARM_URL]].concat())).await;
    let reply =
        json!({ "code": 554, "text": "5.7.1 Recipient address rejected: You have exceeded your Outmail quota" });
    let report = json!({ "id": "m", "step": "Recipient", "reply": reply, "refused": [["bo@example.com", reply]] });
    (0..100).for_each(|_| world.mailer.script_response(554, &report));
    world
        .record_one(mail(0, &json!({ "to": ["ada@example.com", "bo@example.com"] })))
        .await;
    assert_says(&posts_within(&world, 12 * MINUTE).await, &["Alarm rows_late"]);
}

#[tokio::test]
async fn a_mailing_that_is_throttled_for_good_is_posted_once() {
    for (batch, mails, code) in [
        (true, 20, "provider_fails"),
        (false, 20, "provider_fails"),
        (false, 1, "rows_late"),
    ] {
        let world = world_with(|family| (family.bulk, family.batch) = (true, batch)).await;
        world.mailer.fault_always("rate_limit");
        world
            .record(&Vec::from_iter((0..mails).map(|person| mail(person, &json!({})))))
            .await;
        assert_says(
            &posts_within(&world, 15 * MINUTE).await,
            &[code, "(provider_rate_limited)", "PACE_PER_SECOND"],
        );
        assert_says(&posts_within(&world, 30 * MINUTE).await, &[]);
        world.mailer.clear_faults();
        assert_says(&posts_within(&world, 10 * MINUTE).await, &[&format!("{code} is over")]);
    }
}

#[tokio::test]
async fn a_throttled_mailing_leaves_no_alarm_once_the_end_has_counted_its_expired_mails() {
    let world =
        world_with(|family| (family.bulk, family.batch, family.expires_after_s) = (true, true, Some(1_200))).await;
    world.mailer.fault_always("rate_limit");
    world
        .record(&Vec::from_iter((0..9).map(|person| mail(person, &json!({})))))
        .await;
    assert_says(&posts_within(&world, 30 * MINUTE).await, &["9 emails cannot go out"]);
    world.mailer.clear_faults();
    world.record_one(mail(9, &json!({}))).await;
    assert_says(
        &posts_within(&world, 5 * MINUTE).await,
        &["provider_fails is over", "9 expired"],
    );
    assert_eq!(list_items(&world, "/v1/alarms").await.len(), 0);
}

#[tokio::test]
async fn one_address_that_is_put_off_at_the_end_of_a_mailing_wakes_nobody() {
    let mut world = TestWorld::with(config_with(&[crate::smtp::SETTINGS, &[ALARM_URL]].concat())).await;
    world.config.policy = policy_with(like_a_slow_mailing);
    let reply = ("Recipient", 450, "4.2.1 The recipient has exceeded message rate limit");
    (0..100).for_each(|_| script(&world, reply));
    world.record_one(mail(0, &json!({}))).await;
    assert_says(&posts_within(&world, 20 * MINUTE).await, &[]);
    assert_eq!(world.count_in_state("sent").await, 0);
}

#[tokio::test]
async fn a_fault_that_returns_after_hours_has_its_own_alarm_and_end() {
    let world = world_with(|_| ()).await;
    let refusal = json!({ "name": "validation_error", "message": "The `subject` field is too long." });
    for first in [0, 10] {
        for person in first..first + 3 {
            world.mailer.script_response(422, &refusal);
            attempt(&world, mail(person, &json!({}))).await;
        }
        let posts = posts_within(&world, 4 * MINUTE).await;
        assert_eq!(posts.matches("has refused 3 emails").count(), 1, "{posts}");
        attempt(&world, mail(first + 3, &json!({}))).await;
        assert_says(&posts_within(&world, 2 * MINUTE).await, &["is over", "3 failed"]);
        world.clock.advance(3 * HOUR);
    }
}

#[tokio::test]
async fn a_throttled_mailing_that_moves_or_is_then_paused_or_held_wakes_nobody() {
    for then in ["moves", "paused", "held"] {
        let mut world = world_with(like_a_slow_mailing).await;
        world.mailer.fault_always("rate_limit");
        world
            .record(&Vec::from_iter((0..30).map(|person| mail(person, &json!({})))))
            .await;
        assert_says(&posts_within(&world, 3 * MINUTE).await, &[]);
        match then {
            "moves" => world.mailer.clear_faults(),
            "paused" => world.pause("notice", DAY).await,
            _ => world.config.policy = policy_with(|family| (family.bulk, family.mode) = (true, Mode::Hold)),
        }
        assert_says(&posts_within(&world, 20 * MINUTE).await, &[]);
    }
}

#[tokio::test]
async fn failures_among_flowing_mail_are_posted_unless_the_reply_is_about_the_address() {
    for (name, message, parts) in [
        (
            "validation_error",
            "The `\\n` is not allowed in the `subject` field.",
            &["mails_failing", "notice (validation_error)"][..],
        ),
        (
            "validation_error",
            "Invalid `to` field. The email address needs to follow the `email@example.com` format.",
            &[],
        ),
        (
            "validation_error",
            "Invalid `reply_to` field. The email address needs to follow the format.",
            &["has refused 3 emails for good"],
        ),
        (
            "invalid_parameter",
            "Invalid from address",
            &["has refused 3 emails for good"],
        ),
        (
            "invalid_parameter",
            "From address is not allowed",
            &["has refused 3 emails for good"],
        ),
        ("invalid_parameter", "Invalid address: fromage@example", &[]),
    ] {
        let world = world_with(|_| ()).await;
        for person in 0..12 {
            if person % 4 == 0 {
                assert_says(&posts_within(&world, 3 * MINUTE).await, &[]);
                world
                    .mailer
                    .script_response(422, &json!({ "name": name, "message": message }));
            }
            world.clock.advance(SECOND);
            world.record_one(mail(person, &json!({}))).await;
            world.deliver_all_due().await;
        }
        assert_says(&posts_within(&world, 4 * MINUTE).await, parts);
        assert_eq!(world.count_in_state("failed").await, 3);
        assert_eq!(operator_get(&world, "/health").await.status, 200);
    }
}

#[tokio::test]
async fn the_alarm_about_one_lost_code_does_not_hide_that_all_codes_fail_for_the_same_reason() {
    let world = world_with(like_a_code).await;
    let refusal = json!({ "name": "validation_error", "message": "The `subject` field is too long." });
    for (refused, title, status) in [
        (0..1, "has refused 1 email for good", 200),
        (1..4, "has accepted none like them since", 503),
    ] {
        attempt(&world, mail(10 + refused.start, &json!({}))).await;
        for person in refused.clone() {
            world.mailer.script_response(422, &refusal);
            attempt(&world, mail(person, &json!({}))).await;
        }
        assert_says(&posts_within(&world, 4 * MINUTE).await, &[title]);
        assert_eq!(operator_get(&world, "/health").await.status, status);
        assert_says(&posts_within(&world, 10 * MINUTE).await, &[]);
    }
}

#[tokio::test]
async fn the_post_about_a_lost_code_counts_those_that_were_lost_just_after_it() {
    let world = world_with(like_a_code).await;
    let refusal = json!({ "name": "validation_error", "message": "The `subject` field is too long." });
    for (person, parts) in [(0, &[][..]), (1, &["has refused 2 emails for good"])] {
        world.mailer.script_response(422, &refusal);
        attempt(&world, mail(person, &json!({}))).await;
        attempt(&world, mail(10 + person, &json!({}))).await;
        assert_says(&posts_within(&world, MINUTE).await, parts);
    }
}

#[tokio::test]
async fn mails_that_expire_among_flowing_mail_are_posted_unless_their_addresses_were_refused() {
    let block_list = (
        "Recipient",
        550,
        "5.7.1 Service unavailable; client [192.0.2.1] blocked using a list",
    );
    for (reply, fault, parts) in [
        (NO_DOMAIN, "address", &[][..]),
        (block_list, "set_up", &["mails_expired"]),
    ] {
        let mut world = TestWorld::with(config_with(&[crate::smtp::SETTINGS, &[ALARM_URL]].concat())).await;
        world.config.policy = policy_with(|family| family.expires_after_s = Some(300));
        for person in 0..3 {
            script(&world, reply);
            attempt(&world, mail(person, &json!({}))).await;
            crate::smtp::script_acceptance(&world);
            attempt(&world, mail(10 + person, &json!({}))).await;
        }
        (0..100).for_each(|_| script(&world, reply));
        assert_says(&posts_within(&world, 15 * MINUTE).await, parts);
        assert_eq!(world.count_in_state("expired").await, 3);
        assert_eq!(
            list_items(&world, &format!("/v1/mails?which=unreached&fault={fault}"))
                .await
                .len(),
            3
        );
    }
}

#[tokio::test]
async fn unclear_refusals_among_flowing_mail_are_posted_as_late_and_as_dead_letters_unless_they_are_about_addresses() {
    let policy = ("End", 550, "Administrative prohibition");
    let posted = &["Alarm rows_late", "notice (refusal_unexplained)"][..];
    for (reply, people, is_urgent, fault, parts) in [
        (policy, 3, false, "set_up", posted),
        (("End", 451, "4.7.1 Please try again later"), 3, false, "set_up", posted),
        (
            ("Recipient", 554, "5.7.1 Recipient address rejected: Access denied"),
            3,
            false,
            "set_up",
            posted,
        ),
        (
            ("End", 550, "5.2.0 <mail@example.com> From: Domain is invalid"),
            1,
            true,
            "set_up",
            posted,
        ),
        (policy, 1, false, "set_up", posted),
        (
            ("End", 550, "Request failed; Mailbox unavailable"),
            3,
            false,
            "set_up",
            posted,
        ),
        (("Recipient", 550, "Unrouteable address"), 3, true, "address", &[]),
        (
            ("Recipient", 550, "The account or domain may not exist"),
            1,
            true,
            "address",
            &[],
        ),
        (("End", 552, "5.2.2 Your mailbox is full"), 3, true, "address", &[]),
    ] {
        let mut world = TestWorld::with(config_with(&[crate::smtp::SETTINGS, &[ALARM_URL]].concat())).await;
        world.config.policy = policy_with(|family| (family.urgent, family.retry_limit) = (is_urgent, 8));
        let mut ids = Vec::new();
        for person in 0..people {
            // An urgent mail is tried again at once.
            (0..10).for_each(|_| script(&world, reply));
            ids.push(attempt(&world, mail(person, &json!({}))).await);
            world.mailer.responses.take();
            crate::smtp::script_acceptance(&world);
            attempt(&world, mail(10 + person, &json!({}))).await;
        }
        let mut later = String::new();
        for minute in 1..=60 {
            (0..100).for_each(|_| script(&world, reply));
            let posts = posts_within(&world, MINUTE).await;
            match minute {
                ..=10 => assert_says(&posts, if minute == 10 { parts } else { &[] }),
                _ => later += &posts,
            }
            world.mailer.responses.take();
            crate::smtp::script_acceptance(&world);
            attempt(&world, mail(100 + minute, &json!({}))).await;
        }
        assert_says(&later, if parts.is_empty() { &[] } else { &["Alarm dead_letters"] });
        assert_eq!(world.statuses(&ids).await, vec!["dead_letter"; people]);
        let listed = list_items(&world, &format!("/v1/mails?which=unreached&fault={fault}")).await;
        assert_eq!(listed.len(), people, "{reply:?}");
        assert_eq!(operator_get(&world, "/health").await.status, 200);
    }
}

#[tokio::test]
async fn a_typo_that_a_mail_server_refuses_after_the_content_wakes_nobody() {
    for (text, parts) in [("Illegal address", &[][..]), ("Illegal header", &["mails_failing"])] {
        let mut world = TestWorld::with(config_with(&[crate::smtp::SETTINGS, &[ALARM_URL]].concat())).await;
        world.config.policy = policy_with(like_a_code);
        script(&world, ("End", 554, &format!("Transaction failed: {text}")));
        let id = attempt(&world, mail(0, &json!({}))).await;
        assert_eq!(world.status(&id).await, "failed");
        assert_says(&posts_within(&world, 5 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn an_unverified_sender_of_a_mail_with_a_template_is_posted_while_its_family_flows() {
    let world = world_with(|_| ()).await;
    let refusal = json!({ "name": "validation_error", "message": "The billing.example.net domain is not verified." });
    world.mailer.script_response(403, &refusal);
    for (key, from) in [("a", "invoices@billing.example.net"), ("b", "shop@example.net")] {
        let receipt = json!({
            "family": "pledge_receipt", "key": { "pledgeId": key }, "from": from, "to": "bo@example.com",
            "data": { "donorName": "Bo", "amount": "5", "beneficiary": "Zoo", "reference": "r", "pledgedOn": "today" },
        });
        world.clock.advance(SECOND);
        world.record_one(receipt).await;
        world.deliver_all_due().await;
    }
    assert_says(&posts_within(&world, 4 * MINUTE).await, &["sender_refused"]);
}

#[tokio::test]
async fn refused_rows_are_posted_with_their_field_and_their_future_unless_they_are_typos_or_repetitions() {
    const STAY: &str = "do not go out by themselves";
    for (changes, parts) in [
        (
            json!({ "to": "" }),
            &["refused 3 emails", "notice from the app", "missing: to.", STAY][..],
        ),
        (
            json!({ "to": { "name": "A. Lovelace", "email": "undefined" } }),
            &["missing: to.", STAY],
        ),
        (json!({ "to": "Ada <undefined>" }), &["missing: to.", STAY]),
        (json!({ "idempotencyKey": "k0" }), &["missing: key.", STAY]),
        (
            json!({ "family": "refund" }),
            &["refund from the app", "they then go out by themselves"],
        ),
        (json!({ "from": "archive@example" }), &["missing: from.", STAY]),
        (json!({ "to": "ada@example" }), &[]),
        (json!({ "to": "Ada <ada@example>" }), &[]),
        (json!({ "to": [{ "email": "asdf" }] }), &[]),
        (
            json!({ "content": { "subject": "Paid on another day", "text": "Hi" } }),
            &[],
        ),
    ] {
        let world = world_with(|_| ()).await;
        world
            .record(&Vec::from_iter((0..=3).map(|person| mail(person, &json!({})))))
            .await;
        let rows = Vec::from_iter((1..=3).map(|person| mail(person, &changes)));
        for _overlapping_sweep in 0..2 {
            hand_over(&world, SECOND, &rows).await;
        }
        assert_says(&posts_within(&world, 4 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn the_timeline_has_a_rows_wait_in_the_apps_table_once() {
    let world = world_with(|_| ()).await;
    for (person, age, expected) in [
        (0, 7 * MINUTE, ["committed", "recorded"]),
        (1, SECOND, ["recorded", "sent"]),
    ] {
        let rows = [mail(person, &json!({}))];
        hand_over(&world, age, &rows).await;
        let response = hand_over(&world, age, &rows).await;
        world.run_with_redelivery_for(MINUTE, MINUTE).await;
        let path = format!("/v1/intents/{}/timeline", response["rows"][0]["id"].as_str().unwrap());
        let steps = operator_get(&world, &path).await.body["timeline"].clone();
        assert_eq!([&steps[0]["step"], &steps[1]["step"]], expected);
        assert_eq!(steps.to_string().contains("waited for 7 min"), person == 0);
    }
}

#[tokio::test]
async fn harmless_refusals_neither_hide_lost_rows_nor_end_their_alarm() {
    let world = world_with(|_| ()).await;
    let typos = async |first: usize| {
        for batch in 0..3 {
            let people = first + 50 * batch..first + 50 * (batch + 1);
            let rows = people.map(|person| mail(person, &json!({ "to": format!("p{person}@example") })));
            hand_over(&world, SECOND, &Vec::from_iter(rows)).await;
        }
    };
    let rows = Vec::from_iter((0..3).map(|person| mail(person, &json!({ "content": {} }))));
    hand_over(&world, SECOND, &rows).await;
    typos(100).await;
    assert_says(&posts_within(&world, 4 * MINUTE).await, &["refused 3 emails"]);
    typos(500).await;
    assert_says(&posts_within(&world, 15 * MINUTE).await, &[]);
}

#[tokio::test]
async fn a_person_who_asks_for_twelve_codes_wakes_nobody_but_a_loop_does() {
    for (requests, parts) in [(12, &[][..]), (30, &["Alarm recipient_limit"])] {
        let mut world = world_with(|_| ()).await;
        world.config.policy = crate::recipient_limit::config_with_hourly_limit(5).policy;
        for number in 0..requests {
            world
                .record_one(mail(number, &json!({ "to": "ada@example.com" })))
                .await;
        }
        assert_says(&posts_within(&world, 15 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn a_refused_request_fails_health_for_a_day_after_the_last_and_stays_in_the_list() {
    let world = crate::troubles::world_with_missing_family().await;
    for (refuses, hours, status) in [(false, 22, 503), (false, 2, 200), (true, 0, 503), (false, 24, 200)] {
        if refuses {
            hand_over(&world, SECOND, &[mail(0, &json!({}))]).await;
        }
        world.clock.advance(hours * HOUR);
        world.tick().await;
        assert_eq!(operator_get(&world, "/health").await.status, status);
        assert_eq!(list_items(&world, "/v1/alarms").await[0]["alarm"], "requests_refused");
    }
}

#[tokio::test]
async fn refused_rows_stay_trouble_beside_later_mail_to_their_people_until_they_are_corrected() {
    let world = world_with(|_| ()).await;
    let rows = |changes: &dyn Fn(usize) -> Json| Vec::from_iter((0..3).map(|person| mail(person, &changes(person))));
    hand_over(&world, SECOND, &rows(&|_| json!({ "content": {} }))).await;
    world.clock.advance(MINUTE);
    hand_over(
        &world,
        9 * SECOND,
        &rows(&|person| json!({ "idempotencyKey": format!("next{person}") })),
    )
    .await;
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["refused 3 emails"]);
    world.clock.advance(2 * DAY);
    hand_over(&world, 3 * DAY, &[mail(0, &json!({}))]).await;
    assert_says(&posts_within(&world, 2 * MINUTE).await, &[]);
    let text = list_items(&world, "/v1/alarms").await[0]["text"].to_string();
    assert_says(&text, &["refused 2 emails"]);
    hand_over(&world, 3 * DAY, &rows(&|_| json!({}))).await;
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["requests_refused is over"]);
}

#[tokio::test]
async fn the_end_counts_the_rows_that_are_still_refused() {
    let world = world_with(|_| ()).await;
    hand_over(
        &world,
        SECOND,
        &[0, 1, 2].map(|person| mail(person, &json!({ "family": "unheard" }))),
    )
    .await;
    assert_says(&posts_within(&world, 4 * MINUTE).await, &["refused 3 emails"]);
    operator_post(&world, "/v1/alarms/requests_refused/dismiss", &json!({})).await;
    assert_says(&posts_within(&world, MINUTE).await, &["is over", "still refused: 3."]);
}

#[tokio::test]
async fn rows_that_come_late_are_posted_once_with_the_likely_cause() {
    let world = world_with(|_| ()).await;
    let later = json!({ "delay": 55 * 60_000 });
    hand_over(&world, 9 * MINUTE, &[mail(0, &json!({}))]).await;
    hand_over(&world, HOUR, &[mail(1, &later)]).await;
    // A sweep that died before it deleted its rows posts them again.
    hand_over(&world, HOUR, &[mail(0, &json!({}))]).await;
    assert_says(&posts_within(&world, 3 * MINUTE).await, &[]);

    hand_over(&world, 11 * MINUTE, &[mail(2, &json!({})), mail(3, &json!({}))]).await;
    world.tick().await;
    assert_eq!(operator_get(&world, "/health").await.status, 200);
    let posts = posts_within(&world, 2 * MINUTE).await;
    assert_says(
        &posts,
        &[
            "2 emails waited in an app's outbox",
            "Likely cause",
            "handOver after the commit",
        ],
    );
    assert!(!posts.contains("rows_late"), "{posts}");
    for (person, hours, parts) in [
        (4, 1, &[][..]),
        (5, 1, &[]),
        (5, 22, &[]),
        (5, 2, &["hand_over_late is over"]),
    ] {
        hand_over(&world, HOUR, &[mail(person, &json!({}))]).await;
        assert_says(&posts_within(&world, MINUTE).await, &[]);
        world.clock.advance(hours * HOUR);
        assert_says(&posts_within(&world, MINUTE).await, parts);
    }
    hand_over(&world, 2 * HOUR, &[mail(6, &later)]).await;
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["1 email waited"]);
    operator_post(&world, "/v1/alarms/hand_over_late/dismiss", &json!({})).await;
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["hand_over_late is over"]);
}

#[tokio::test]
async fn a_row_that_has_waited_for_its_family_was_not_handed_over_late() {
    let mut world = world_with(|_| ()).await;
    let whole = world.config.clone();
    world.config = sealpost_testkit::config_without_family("notice", &whole);
    hand_over(&world, SECOND, &[mail(0, &json!({}))]).await;
    world.clock.advance(HOUR);
    world.config = whole;
    hand_over(&world, HOUR + SECOND, &[mail(0, &json!({}))]).await;
    assert_says(&posts_within(&world, 3 * MINUTE).await, &[]);
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn a_waiting_row_is_late_ten_minutes_after_its_commit() {
    let world = world_with(|_| ()).await;
    hand_over(&world, 8 * MINUTE, &[mail(0, &json!({}))]).await;
    for (minutes, status) in [(1, 200), (2, 503)] {
        world.clock.advance(minutes * MINUTE);
        world.tick().await;
        let health = operator_get(&world, "/health").await;
        assert_eq!(health.status, status, "{}", health.body);
    }
    assert_says(&posts_within(&world, MINUTE).await, &["Alarm rows_late"]);
}

#[tokio::test]
async fn rows_that_move_canceled_mails_under_their_keys_are_posted_and_repetitions_are_not() {
    let hours = |hours: u64| json!({ "delay": hours * 3_600_000 });
    let moved = &["refused 3 emails", "may have been canceled", "replace: true"][..];
    let new_text = json!({ "delay": 86_400_000, "content": { "subject": "Now on Friday", "text": "Hi" } });
    for (changes, parts) in [
        (new_text, moved),
        (hours(30), moved),
        (json!({}), moved),
        (hours(24), &[]),
        (hours(22), &[]),
    ] {
        let world = world_with(|_| ()).await;
        let rows = |changes: &Json| Vec::from_iter((0..3).map(|person| mail(person, changes)));
        let first = hand_over(&world, 3 * MINUTE, &rows(&hours(24))).await;
        world.clock.advance(117 * MINUTE);
        for row in first["rows"].as_array().unwrap() {
            let path = format!("/v1/intents/{}/cancel", row["id"].as_str().unwrap());
            sealpost_testkit::ok(world.post(&path, sealpost_testkit::APP, &json!({})).await);
        }
        hand_over(&world, SECOND, &rows(&changes)).await;
        assert_says(&posts_within(&world, 4 * MINUTE).await, parts);
    }
}

#[tokio::test]
async fn what_a_later_release_has_stored_under_a_new_code_is_skipped_and_kept() {
    let world = world_with(like_a_code).await;
    for insert in [
        "INSERT INTO alarms (code, figure, since, seen_at, reported_at, reported_size) VALUES ('later', 1, ?1, ?1, ?1, 1)",
        "INSERT INTO outbox_stalls (scope, app, code, family, reason, since, found_at, mails)
         VALUES ('notice', '', 'later', 'notice', 'later', ?1, ?1, 1)",
        // As many as one post takes.
        "INSERT INTO outbox_ended_alarms
           (until, code, since, ending, late, waiting, expired, failed, unknown, is_to_be_posted)
         SELECT ?1 - value, 'later', 0, 'cleared', 0, 0, 0, 0, 0, 1 FROM json_each('[1, 2, 3, 4]')",
    ] {
        world
            .sql(insert, vec![libsql::Value::Integer(world.clock.now().get())])
            .await;
    }
    assert_says(&posts_within(&world, 2 * MINUTE).await, &[]);
    assert_eq!(operator_get(&world, "/health").await.status, 200);
    assert!(Browser::sign_in(&world).await.page.contains("no alarm is raised"));

    hand_over(&world, HOUR, &[mail(0, &json!({}))]).await;
    assert_says(&posts_within(&world, 4 * MINUTE).await, &["1 email expired"]);
    assert_eq!(list_items(&world, "/v1/alarms").await.len(), 1);
    operator_post(&world, "/v1/alarms/mails_expired/dismiss", &json!({})).await;
    assert_says(&posts_within(&world, 2 * MINUTE).await, &["mails_expired is over"]);
    assert_eq!(
        world.sql("SELECT code FROM alarms", vec![]).await,
        [[libsql::Value::from("later")]]
    );
}

/// Three such notices are put off, which begins a pause. Another mail ends it, and all later ones are put off again.
async fn world_after_a_pause(changes: &Json) -> TestWorld {
    let world = TestWorld::with(config_with(&[SETTINGS, &[ALARM_URL]].concat())).await;
    let put_all_off = || (0..90).for_each(|_| script(&world, ("End", 451, "4.3.0 Temporary local problem")));
    put_all_off();
    for person in 0..3 {
        attempt(&world, mail(person, changes)).await;
    }
    // Long enough for a stall, which the pause keeps from being posted.
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["Alarm sending_paused"]);

    world.mailer.responses.take();
    script_acceptance(&world);
    attempt(&world, report_intent("passes", Json::Null)).await;
    put_all_off();
    world
}

#[tokio::test]
async fn a_pause_that_returns_does_not_hide_that_nothing_is_accepted() {
    let world = world_after_a_pause(&json!({})).await;
    assert_says(&posts_within(&world, 2 * MINUTE).await, &[]);
    for person in 3..6 {
        attempt(&world, mail(person, &json!({}))).await;
    }
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["cannot go out"]);
}

#[tokio::test]
async fn the_end_of_an_alarm_counts_a_mail_as_expired_before_that_is_stored() {
    let world = world_after_a_pause(&json!({ "notAfter": "2026-01-01T00:10:30Z" })).await;
    assert_says(
        &posts_within(&world, 8 * MINUTE).await,
        &["sending_paused is over", "0 still on their way, 3 expired"],
    );
}

#[tokio::test]
async fn the_alarm_about_an_expired_code_goes_on_when_its_expiry_is_stored() {
    let mut config = config_with(&[SETTINGS, &[ALARM_URL]].concat());
    config.policy = policy_with(like_a_code);
    let world = TestWorld::with(config).await;
    (0..30).for_each(|_| script(&world, ("End", 451, "4.7.1 Please try again later")));
    attempt(&world, mail(0, &json!({}))).await;
    assert_says(&posts_within(&world, 9 * MINUTE).await, &[]);
    world.clock.advance(3 * MINUTE);
    for stored in [0, 1] {
        world.tick().await;
        assert_eq!(world.count_in_state("expired").await, stored);
        assert_eq!(list_items(&world, "/v1/alarms").await[0]["alarm"], "mails_expired");
        world.deliver_all_due().await;
    }
}

#[tokio::test]
async fn mails_that_still_wait_after_the_end_of_a_pause_are_posted_as_late() {
    let world = world_after_a_pause(&json!({})).await;
    // The first alarm ends only when the second begins.
    assert_says(&posts_within(&world, 10 * MINUTE).await, &[]);
    let causes = operator_get(&world, "/v1/causes").await.body;
    assert_says(&causes["troubles"].to_string(), &["Emails still wait after a pause"]);
    assert_says(
        &posts_within(&world, MINUTE).await,
        &[
            "sending_paused is over",
            "3 emails should have gone out",
            "Alarm rows_late",
        ],
    );
    assert_eq!(world.count_in_state("sent").await, 1);
}
