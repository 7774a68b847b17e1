//! Tests of `retry-dead --scope bounced`, and of the rule that says whether a mail is still owed.

use sealpost_testkit::{
    HOUR, MINUTE, SECOND, TestWorld, list_items, message_ids, notice_to, ok, operator_get, operator_post, text,
};
use serde_json::{Value as Json, json};

use crate::arrival::{DMARC, FULL, report, send, send_and_report, send_to_people};
use crate::browser::Browser;
use crate::send_again::request_copy;
use crate::silence::{assert_says, like_a_code, posts_within, world_with};

const ADA: &str = "ada@example.com";

/// Runs `retry-dead --scope bounced` over all pages, and returns each mail's `why`.
pub(crate) async fn retry_bounced(world: &TestWorld, is_dry_run: bool) -> Vec<String> {
    let mut body = json!({ "scope": "bounced", "dryRun": is_dry_run });
    let mut reasons = Vec::new();
    loop {
        let page = ok(operator_post(world, "/v1/queues/main/retry-dead", &body).await);
        let items = page["items"].as_array().unwrap().iter();
        reasons.extend(items.map(|item| item["why"].as_str().unwrap().to_owned()));
        posts_within(world, MINUTE).await;
        if page["next"].is_null() {
            return reasons;
        }
        body["after"] = page["next"].clone();
    }
}

#[tokio::test]
async fn mails_that_bounced_for_the_set_up_are_sent_again_once_which_ends_their_alarm() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 25, None, DMARC).await;
    send_to_people(&world, 1, None, FULL).await;
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["25 emails bounced"]);
    for (is_dry_run, why, sent) in [
        (true, "sent_again", 26),
        (false, "sent_again", 51),
        (false, "already_sent_again", 51),
    ] {
        assert_eq!(retry_bounced(&world, is_dry_run).await, [why; 25]);
        assert_eq!(message_ids(&world).len(), sent);
        let alarms = list_items(&world, "/v1/alarms").await;
        assert_eq!(alarms.iter().any(|alarm| alarm["alarm"] == "mails_bounced"), is_dry_run);
    }
    // One copy bounces too, and the provider's own list drops two, of which it calls one a bounce.
    let copies = message_ids(&world);
    report(&world, &copies[30], DMARC).await;
    report(&world, &copies[31], "suppressed").await;
    report(&world, &copies[32], "listed").await;
    retry_bounced(&world, false).await;
    assert_eq!(message_ids(&world).len(), 54);
}

#[tokio::test]
async fn a_mail_is_not_sent_again_after_any_of_its_copies_has_been() {
    for (copy_event, is_original_sent) in [("listed", false), (DMARC, true)] {
        let world = world_with(|_| {}).await;
        let original = send_and_report(&world, "ada@example.com", DMARC).await;
        retry_bounced(&world, false).await;
        report(&world, &message_ids(&world)[1], copy_event).await;
        let copy = text(
            &world
                .sql("SELECT id FROM outbox WHERE copy_of IS NOT NULL", vec![])
                .await[0][0],
        );
        let by_hand = if is_original_sent { original } else { copy };
        let sent = operator_post(&world, &format!("/v1/intents/{by_hand}/send-again"), &json!({})).await;
        assert!(sent.status < 300, "{}", sent.body);
        posts_within(&world, MINUTE).await;
        retry_bounced(&world, false).await;
        assert_eq!(message_ids(&world).len(), 3, "{copy_event}");
    }
}

#[tokio::test]
async fn mails_that_the_providers_list_has_dropped_after_the_senders_bounce_are_sent_again() {
    for (urgent, expected) in [
        (false, ["sent_again"; 3]),
        (true, ["sent_again", "maybe_replaced", "maybe_replaced"]),
    ] {
        let world = world_with(|family| family.urgent = urgent).await;
        send_and_report(&world, "gone@example.com", "listed").await;
        for event in [DMARC, "listed", "suppressed"] {
            send_and_report(&world, "ada@example.com", event).await;
        }
        assert_eq!(retry_bounced(&world, false).await, expected);
        let sent = message_ids(&world).len();
        retry_bounced(&world, false).await;
        assert_eq!(message_ids(&world).len(), sent);
    }
}

#[tokio::test]
async fn a_bounced_mail_stays_if_it_is_expired_outdated_or_blocked() {
    let world = world_with(like_a_code).await;
    send_and_report(&world, "late@example.com", DMARC).await;
    world.clock.advance(HOUR);
    send_and_report(&world, "ada@example.com", DMARC).await;
    world.suppress("ada@example.com").await;
    for event in [DMARC, ""] {
        send_and_report(&world, "kim@example.com", event).await;
    }
    assert_eq!(
        retry_bounced(&world, false).await,
        ["maybe_replaced", "recipient_suppressed", "window_closed"]
    );
    assert_eq!(message_ids(&world).len(), 4);
}

/// What "Send again" warns of, and whether the list "Check the set-up" has the mail.
async fn warning_and_listing(world: &TestWorld, id: &str) -> (Json, bool) {
    let preview = request_copy(world, id, json!({ "dryRun": true })).await.body;
    assert_eq!(preview["warning"].is_string(), preview["notOwed"].is_string());
    let listed = list_items(world, "/v1/mails?fault=set_up").await;
    let stats = ok(operator_get(world, "/v1/queues/main/stats").await);
    assert_eq!(stats["unreachedForSetUp"], listed.len(), "{stats}");
    (preview["notOwed"].clone(), listed.iter().any(|mail| mail["id"] == id))
}

#[tokio::test]
async fn the_retry_the_warning_and_the_list_agree_on_what_is_owed() {
    for (steps, not_owed) in [
        (&["bounce"][..], None),
        (&["app cancels", "bounce"], Some("called_off")),
        (&["bounce", "app cancels"], Some("called_off")),
        (&["bounce", "operator cancels"], Some("called_off")),
        (&["bounce", "app corrects the address"], Some("called_off")),
        (&["bounce", "delivered"], Some("arrived")),
        // The server has accepted the mail, and then returned it.
        (&["delivered", "bounce"], None),
        (&["bounce", "copy"], Some("already_sent_again")),
        (&["bounce", "copy", "delivered"], Some("already_sent_again")),
        (&["bounce", "copy", "failed"], None),
        (&["bounce", "copy", "suppressed"], None),
        (&["bounce", "copy", "listed"], None),
        (&["bounce", "refused copy"], None),
        (&["bounce", "copy", "failed", "app cancels"], Some("called_off")),
    ] {
        let world = world_with(|_| {}).await;
        let id = world.record_one(notice_to("order", ADA)).await;
        for step in steps {
            posts_within(&world, MINUTE).await;
            let newest = message_ids(&world).pop().unwrap();
            match *step {
                "bounce" => report(&world, &newest, DMARC).await,
                "app cancels" => assert_eq!(world.cancel(&id).await.body["code"], "too_late"),
                "operator cancels" => {
                    drop(operator_post(&world, &format!("/v1/intents/{id}/cancel"), &json!({})).await)
                }
                "app corrects the address" => {
                    let mut corrected = notice_to("order", "ada@example.org");
                    corrected["revision"] = json!(1);
                    world.record_one(corrected).await;
                }
                "copy" | "refused copy" => {
                    if *step == "refused copy" {
                        world.mailer.fault_once("refuse");
                    }
                    assert_eq!(retry_bounced(&world, false).await, ["sent_again"]);
                }
                event => report(&world, &newest, event).await,
            }
        }
        posts_within(&world, MINUTE).await;
        let seen = warning_and_listing(&world, &id).await;
        assert_eq!(seen, (json!(not_owed), not_owed.is_none()), "{steps:?}");

        let sent = message_ids(&world).len();
        let reasons = retry_bounced(&world, false).await;
        // A mail that has arrived is no longer among the bounced ones.
        let expected = Some(not_owed.unwrap_or("sent_again")).filter(|why| *why != "arrived");
        assert_eq!(reasons, expected.as_slice(), "{steps:?}");
        // A refused copy is no longer owed once its original has another.
        ok(operator_post(&world, "/v1/queues/main/retry-dead", &json!({ "scope": "failed" })).await);
        posts_within(&world, MINUTE).await;
        assert_eq!(
            message_ids(&world).len() - sent,
            usize::from(not_owed.is_none()),
            "{steps:?}"
        );
        assert_eq!(request_copy(&world, &id, json!({})).await.status, 202, "{steps:?}");
    }
}

#[tokio::test]
async fn a_cancellation_reaches_the_copy_of_a_bounced_mail() {
    for has_copy_left in [false, true] {
        let world = world_with(|_| {}).await;
        let id = send_and_report(&world, ADA, DMARC).await;
        request_copy(&world, &id, json!({})).await;
        if has_copy_left {
            posts_within(&world, MINUTE).await;
        }
        world.cancel(&id).await;
        posts_within(&world, MINUTE).await;
        if has_copy_left {
            report(&world, &message_ids(&world)[1], DMARC).await;
        }
        assert!(retry_bounced(&world, false).await.iter().all(|why| why == "called_off"));
        assert_eq!(message_ids(&world).len(), 1 + usize::from(has_copy_left));
    }
}

#[tokio::test]
async fn a_copy_that_is_made_in_spite_of_the_warning_is_owed() {
    for event in ["delivered", DMARC] {
        let world = world_with(|_| {}).await;
        let id = send_and_report(&world, ADA, event).await;
        world.cancel(&id).await;
        world.clock.advance(SECOND);
        let mut browser = Browser::sign_in(&world).await;
        browser.open(&format!("/dashboard/send_again?id={id}")).await;
        assert!(browser.page.contains("This email was canceled"), "{}", browser.page);
        request_copy(&world, &id, json!({})).await;
        posts_within(&world, MINUTE).await;
        report(&world, &message_ids(&world)[1], DMARC).await;
        assert_eq!(retry_bounced(&world, false).await[0], "sent_again");
        assert_eq!(message_ids(&world).len(), 3);
    }
}

#[tokio::test]
async fn a_dead_copy_stays_once_its_original_has_arrived() {
    let mut world = world_with(|_| {}).await;
    let id = send_and_report(&world, ADA, DMARC).await;
    let copy = request_copy(&world, &id, json!({})).await.body["id"].take();
    crate::copies::dead_letter_queued_notices(&mut world).await;
    world.clock.advance(SECOND);
    report(&world, &message_ids(&world)[0], "delivered").await;
    let retried = ok(operator_post(&world, "/v1/queues/main/retry-dead", &json!({ "ids": [copy] })).await);
    let item = &retried["items"][0];
    assert_eq!(
        (&item["result"], &item["why"]),
        (&json!("stays"), &json!("already_sent_again"))
    );
}

#[tokio::test]
async fn a_failed_mail_and_its_failed_copy_are_retried_as_one() {
    let world = world_with(|_| {}).await;
    world.mailer.fault_times("refuse", 2);
    let (id, _) = send(&world, ADA).await;
    request_copy(&world, &id, json!({})).await;
    posts_within(&world, MINUTE).await;
    assert_eq!(world.count_in_state("failed").await, 2);
    ok(operator_post(&world, "/v1/queues/main/retry-dead", &json!({ "scope": "failed" })).await);
    posts_within(&world, MINUTE).await;
    assert_eq!(message_ids(&world).len(), 1);
}

#[tokio::test]
async fn copies_that_the_provider_refuses_do_not_end_the_alarm() {
    let world = world_with(|_| {}).await;
    send_to_people(&world, 3, None, DMARC).await;
    assert_says(&posts_within(&world, 3 * MINUTE).await, &["3 emails bounced"]);
    world.mailer.fault_times("refuse", 3);
    ok(operator_post(&world, "/v1/queues/main/retry-dead", &json!({ "scope": "bounced" })).await);
    posts_within(&world, 3 * MINUTE).await;
    assert_eq!(world.count_in_state("failed").await, 3);
    let alarms = list_items(&world, "/v1/alarms").await;
    assert!(
        alarms.iter().any(|alarm| alarm["alarm"] == "mails_bounced"),
        "{alarms:?}"
    );
}

#[tokio::test]
async fn a_dropped_copy_is_sent_again_if_its_original_is_not() {
    for first_result in ["delivered", FULL] {
        let world = world_with(|_| {}).await;
        let invoice = send_and_report(&world, ADA, first_result).await;
        world.clock.advance(HOUR);
        operator_post(&world, "/v1/suppressions/lift", &json!({ "address": ADA })).await;
        world.clock.advance(HOUR);
        let incident = json!({ "scope": "bounced", "endedFrom": world.clock.now().to_string() });
        send_and_report(&world, ADA, DMARC).await;
        request_copy(&world, &invoice, json!({})).await;
        posts_within(&world, MINUTE).await;
        report(&world, &message_ids(&world)[2], "suppressed").await;
        for _ in ["at first", "repeated"] {
            ok(operator_post(&world, "/v1/queues/main/retry-dead", &incident).await);
            posts_within(&world, MINUTE).await;
            assert_eq!(message_ids(&world).len(), 5, "{first_result}");
        }
    }
}

#[tokio::test]
async fn two_dropped_copies_of_a_delivered_mail_are_retried_as_one() {
    let world = world_with(|_| {}).await;
    let invoice = send_and_report(&world, ADA, "delivered").await;
    send_and_report(&world, ADA, DMARC).await;
    for position in [2, 3] {
        request_copy(&world, &invoice, json!({})).await;
        posts_within(&world, MINUTE).await;
        report(&world, &message_ids(&world)[position], "suppressed").await;
    }
    assert_eq!(
        retry_bounced(&world, false).await,
        ["sent_again", "already_sent_again", "sent_again"]
    );
    assert_eq!(retry_bounced(&world, false).await, ["already_sent_again"; 3]);
    assert_eq!(message_ids(&world).len(), 6);
}

#[tokio::test]
async fn a_dropped_copy_to_the_right_address_is_retried_instead_of_its_original() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ADA, DMARC).await;
    let mistyped = send_and_report(&world, "aad@example.com", DMARC).await;
    request_copy(&world, &mistyped, json!({ "to": ADA, "whose": "1" })).await;
    posts_within(&world, MINUTE).await;
    report(&world, &message_ids(&world)[2], "suppressed").await;
    assert_eq!(
        retry_bounced(&world, false).await,
        ["sent_again", "already_sent_again", "sent_again"]
    );
}

#[tokio::test]
async fn a_copy_to_a_corrected_address_settles_only_earlier_copies_to_the_old_one() {
    for (addresses, retried) in [([ADA, "new@example.com"], 0), (["new@example.com", ADA], 1)] {
        let world = world_with(|_| {}).await;
        let original = send_and_report(&world, ADA, DMARC).await;
        for (to, position) in addresses.into_iter().zip(1..) {
            request_copy(&world, &original, json!({ "to": to, "whose": "1" })).await;
            posts_within(&world, MINUTE).await;
            let event = if to == ADA { DMARC } else { "delivered" };
            report(&world, &message_ids(&world)[position], event).await;
        }
        retry_bounced(&world, false).await;
        assert_eq!(message_ids(&world).len(), 3 + retried, "{addresses:?}");
    }
}

#[tokio::test]
async fn an_operator_who_cancels_a_waiting_copy_calls_the_mail_off_unless_it_was_for_another_address() {
    for (to, why) in [(ADA, "called_off"), ("typo@example.com", "sent_again")] {
        let world = world_with(|_| {}).await;
        let id = send_and_report(&world, ADA, DMARC).await;
        let copy = request_copy(&world, &id, json!({ "to": to, "whose": "1" })).await.body["id"].take();
        let cancel = format!("/v1/intents/{}/cancel", copy.as_str().unwrap());
        ok(operator_post(&world, &cancel, &json!({})).await);
        assert_eq!(retry_bounced(&world, false).await, [why]);
    }
}
