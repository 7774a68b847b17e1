//! Tests that each recipient of a mail has a result of their own, and is owed the mail until a copy stands for them.

use sealpost_testkit::{
    APP, DAY, MINUTE, SECOND, TestWorld, click_unsubscribe_link, config_with, lift_suppression, list_items,
    message_ids, notice_to, ok, operator_get, operator_post, policy_with, post_provider_event, status_and_code,
};
use serde_json::{Value as Json, json};

use crate::arrival::{DEAD, DMARC, FULL, send, send_and_report};
use crate::copies::dead_letter_queued_notices;
use crate::lift_bounces::lift;
use crate::migrations::run_part_again;
use crate::retry_bounced::retry_bounced;
use crate::send_again::{request_copy, send_copy_and_deliver};
use crate::silence::{assert_says, posts_within, world_with};

pub(crate) const ADA: &str = "ada@example.com";
pub(crate) const ALAN: &str = "alan@example.net";
pub(crate) const GRACE: &str = "grace@example.com";

pub(crate) async fn record(world: &TestWorld, to: Json, cc: Json) -> String {
    world.clock.advance(SECOND);
    let mut intent = notice_to(&world.clock.now().get().to_string(), to);
    intent["cc"] = cc;
    world.record_one(intent).await
}

/// Reports an event of the newest mail that names `to`. An `event` that begins with a digit is a bounce's reply.
async fn report(world: &TestWorld, to: &str, event: &str) {
    world.clock.advance(SECOND);
    let mut data = json!({ "to": [to] });
    let is_bounce = event.starts_with(char::is_numeric);
    if is_bounce {
        data["bounce"] = json!({ "type": "Permanent", "diagnosticCode": [event] });
    }
    let kind = format!("email.{}", if is_bounce { "bounced" } else { event });
    let event_id = world.clock.now().get().to_string();
    post_provider_event(world, &event_id, &message_ids(world).pop().unwrap(), &kind, data).await;
}

pub(crate) async fn states(world: &TestWorld, id: &str) -> Vec<String> {
    let timeline = ok(operator_get(world, &format!("/v1/intents/{id}/timeline")).await);
    let recipients = timeline["recipients"].as_array().unwrap().iter();
    Vec::from_iter(recipients.map(|one| one["state"].as_str().unwrap().to_owned()))
}

/// The ids of the mails that have not arrived, the newest first.
pub(crate) async fn listed(world: &TestWorld) -> Vec<String> {
    let mails = list_items(world, "/v1/mails?which=unreached").await;
    Vec::from_iter(mails.iter().map(|mail| mail["id"].as_str().unwrap().to_owned()))
}

/// `to` and `cc` of each mail that went out, after the first `skipped`.
fn sent_after(world: &TestWorld, skipped: usize) -> Json {
    let mails = world.mailer.accepted_json().into_iter().skip(skipped);
    json!(Vec::from_iter(mails.map(|mail| json!([mail["to"], mail["cc"]]))))
}

async fn not_owed(world: &TestWorld, id: &str, mut arguments: Json) -> Json {
    arguments["dryRun"] = json!(true);
    let mut preview = request_copy(world, id, arguments).await;
    assert!(preview.status < 300, "{}", preview.body);
    preview.body["notOwed"].take()
}

async fn app_events(world: &TestWorld) -> Vec<Json> {
    let mut feed = ok(world.get("/v1/events", APP).await);
    core::mem::take(feed["items"].as_array_mut().unwrap())
}

#[tokio::test]
async fn a_blocked_colleague_is_listed_posted_and_gets_her_mails_alone_after_the_lift() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ALAN, DEAD).await;
    app_events(&world).await;
    let mut leads = Vec::new();
    for _ in 0..12 {
        leads.push(record(&world, json!([ADA]), json!([ALAN])).await);
        world.consume_all_once().await;
        report(&world, ADA, "delivered").await;
    }
    assert_eq!(states(&world, &leads[0]).await, ["delivered", "suppressed"]);
    assert_eq!(world.mail_details(&leads[0]).await["delivery"], "suppressed");
    assert_eq!(listed(&world).await.len(), 13);
    let events = app_events(&world).await;
    let left_out = Vec::from_iter(events.iter().filter(|event| event["type"] == "email.suppressed"));
    assert_eq!(
        Vec::from_iter(left_out.iter().map(|event| &event["data"]["to"])),
        [&json!([ALAN]); 12]
    );
    let posts = format!("{:?}", posts_within(&world, 15 * MINUTE).await);
    assert!(
        posts.contains("has blocked the recipient") && !posts.contains("own suppression list"),
        "{posts}"
    );

    lift(&world, json!({})).await;
    for _ in 0..2 {
        retry_bounced(&world, false).await;
        assert_eq!(sent_after(&world, 13), json!(vec![json!([[ALAN], []]); 13]));
    }
    assert_eq!(listed(&world).await, [""; 0]);
}

#[tokio::test]
async fn whoever_is_left_out_on_purpose_is_not_owed() {
    for is_staging in [false, true] {
        let allowed = [("ALLOWED_RECIPIENTS", ADA)];
        let world = TestWorld::with(config_with(if is_staging { &allowed } else { &[] })).await;
        if !is_staging {
            world.suppress(ALAN).await;
        }
        let id = record(&world, json!([ADA]), json!([ALAN])).await;
        let to_nobody = record(&world, json!([ALAN]), json!([ADA])).await;
        send(&world, ALAN).await;
        report(&world, ADA, "delivered").await;
        assert_eq!(states(&world, &id).await, ["delivered", "suppressed"]);
        assert_eq!(world.mail_details(&id).await["delivery"], "delivered");
        // His block is no order about Ada, who misses the mail that went to nobody.
        if !is_staging {
            assert_eq!(listed(&world).await, [to_nobody]);
            retry_bounced(&world, false).await;
            assert_eq!(sent_after(&world, 1), json!([[[ADA], []]]));
        }
        assert_eq!(listed(&world).await, [""; 0]);
    }
}

#[tokio::test]
async fn what_is_owed_depends_on_the_block_that_has_stopped_the_mail() {
    let mut world = world_with(|_| {}).await;
    world.config.policy = policy_with(|family| family.unsubscribe = true);
    let (first, _) = send(&world, ADA).await;
    world.suppress(ADA).await;
    send(&world, ADA).await;
    ok(lift_suppression(&world, ADA).await);
    let bounced = send_and_report(&world, ADA, DEAD).await;
    let (stopped, _) = send(&world, ADA).await;
    assert_eq!(listed(&world).await, [&*stopped, &*bounced]);
    lift(&world, json!({})).await;
    click_unsubscribe_link(&world, &first).await;
    assert_eq!(send(&world, ADA).await.1, None);
    assert_eq!(listed(&world).await, [bounced]);
}

#[tokio::test]
async fn the_retry_finds_a_person_whose_block_has_ended_in_any_way() {
    for event in [FULL, "complained"] {
        let world = world_with(|_| {}).await;
        send_and_report(&world, ALAN, event).await;
        record(&world, json!([ADA]), json!([ALAN])).await;
        world.consume_all_once().await;
        assert_eq!(retry_bounced(&world, false).await, [""; 0]);
        match event {
            FULL => world.clock.advance(7 * DAY),
            _ => drop(ok(lift_suppression(&world, ALAN).await)),
        }
        retry_bounced(&world, false).await;
        assert_eq!(sent_after(&world, 2), json!([[[ALAN], []]]), "{event}");
    }
}

#[tokio::test]
async fn a_person_in_cc_gets_only_the_correction_of_a_mail_that_they_have_missed() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ALAN, DEAD).await;
    for revision in [0, 1] {
        let mut intent = notice_to("invoice", ADA);
        (intent["cc"], intent["revision"]) = (json!([ALAN]), json!(revision));
        world.clock.advance(SECOND);
        world.record_one(intent).await;
        world.consume_all_once().await;
    }
    lift(&world, json!({})).await;
    assert_eq!(
        retry_bounced(&world, false).await[..2],
        ["sent_again", "maybe_replaced"]
    );
}

#[tokio::test]
async fn a_correction_also_stops_the_retry_of_a_copys_copy() {
    let world = world_with(|_| {}).await;
    let mut intent = notice_to("invoice", json!([ADA, ALAN]));
    world.record_one(intent.clone()).await;
    world.consume_all_once().await;
    for _ in 0..2 {
        report(&world, ALAN, DMARC).await;
        retry_bounced(&world, false).await;
    }
    report(&world, ALAN, DMARC).await;
    intent["revision"] = json!(1);
    world.record_one(intent).await;
    world.consume_all_once().await;
    assert_eq!(retry_bounced(&world, false).await[0], "maybe_replaced");
    assert_eq!(message_ids(&world).len(), 4);
}

#[tokio::test]
async fn an_operators_block_of_a_cc_holds_for_a_mail_that_went_to_nobody() {
    let world = world_with(|_| {}).await;
    world.suppress(ADA).await;
    world.suppress(ALAN).await;
    record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    ok(lift_suppression(&world, ALAN).await);
    assert_eq!(listed(&world).await, [""; 0]);
    assert_eq!(retry_bounced(&world, false).await, [""; 0]);
}

#[tokio::test]
async fn a_cc_who_misses_the_mails_of_a_blocked_person_is_posted_although_she_gets_no_newsletter() {
    let world = world_with(|_| {}).await;
    world.suppress(ADA).await;
    let list = json!({ "addresses": [ALAN], "reason": "unsubscribed" });
    ok(operator_post(&world, "/v1/suppressions/import", &list).await);
    for _ in 0..6 {
        record(&world, json!([ADA]), json!([ALAN])).await;
        world.consume_all_once().await;
    }
    assert_eq!(listed(&world).await.len(), 6);
    assert_says(&posts_within(&world, 15 * MINUTE).await, &["6 of the last 6 emails"]);
}

#[tokio::test]
async fn a_cc_whose_block_is_lifted_while_the_mail_waits_is_owed_it() {
    let world = world_with(|_| {}).await;
    world.suppress(ADA).await;
    world.suppress(ALAN).await;
    record(&world, json!([ADA]), json!([ALAN])).await;
    ok(lift_suppression(&world, ALAN).await);
    world.clock.advance(SECOND);
    world.consume_all_once().await;
    retry_bounced(&world, false).await;
    assert_eq!(sent_after(&world, 0), json!([[[ALAN], []]]));
}

#[tokio::test]
async fn a_persons_earlier_results_count_wherever_they_stood() {
    let world = world_with(|_| {}).await;
    for event in [DMARC, "suppressed"] {
        send(&world, json!([ADA, ALAN])).await;
        report(&world, ALAN, event).await;
    }
    assert_eq!(retry_bounced(&world, false).await, ["sent_again"; 2]);

    send_and_report(&world, GRACE, FULL).await;
    ok(lift_suppression(&world, GRACE).await);
    send(&world, json!([ADA, GRACE])).await;
    report(&world, GRACE, "delivered").await;
    send_and_report(&world, GRACE, FULL).await;
    world.clock.advance(8 * DAY);
    assert!(
        send(&world, GRACE).await.1.is_some(),
        "a full mailbox blocks for a week"
    );
}

#[tokio::test]
async fn erasing_the_person_in_to_takes_the_copy_for_her_cc_along() {
    let world = world_with(|_| {}).await;
    let id = record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    assert!(request_copy(&world, &id, json!({ "to": ALAN })).await.status < 300);
    let erasure = json!({ "address": ADA, "note": "asked" });
    // The copy still waits at first.
    for open in [1, 0] {
        let erased = ok(operator_post(&world, "/v1/recipients/forget", &erasure).await);
        assert_eq!([&erased["othersLose"], &erased["open"]], [1, open], "{erased}");
        world.consume_all_once().await;
    }
    assert_eq!(world.sql("SELECT 1 FROM letters", vec![]).await.len(), 0);
}

#[tokio::test]
async fn a_mail_that_a_block_has_stopped_goes_to_everybody_after_the_lift() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ADA, DEAD).await;
    let id = record(&world, json!([ADA]), json!([ALAN, GRACE])).await;
    world.consume_all_once().await;
    assert_eq!(listed(&world).await[0], id);
    lift(&world, json!({})).await;
    retry_bounced(&world, false).await;
    assert_eq!(sent_after(&world, 1), json!([[[ADA], [ALAN, GRACE]], [[ADA], []]]));
}

#[tokio::test]
async fn a_bounce_stays_its_persons_after_the_retention_and_leaves_the_list_with_her_copy() {
    let world = world_with(|_| {}).await;
    let (id, _) = send(&world, json!([ADA, ALAN, GRACE])).await;
    for (to, event) in [(ALAN, DMARC), (GRACE, FULL), (ADA, "delivered"), (ADA, "complained")] {
        report(&world, to, event).await;
    }
    assert_eq!(world.mail_details(&id).await["delivery"], "bounced");
    assert_eq!(retry_bounced(&world, false).await, ["sent_again"]);
    assert_eq!(sent_after(&world, 1), json!([[[ALAN], []]]));
    assert_eq!(listed(&world).await, [&*id]);
    assert_eq!(not_owed(&world, &id, json!({ "to": ALAN })).await, "already_sent_again");
    let corrected = json!({ "to": "grace@example.org", "whose": GRACE });
    assert_eq!(not_owed(&world, &id, corrected.clone()).await, Json::Null);
    send_copy_and_deliver(&world, &id, corrected).await;
    assert_eq!(listed(&world).await, [""; 0]);

    world.clock.advance(30 * DAY);
    world.tick().await;
    assert_eq!(states(&world, &id).await, ["complained", "bounced", "bounced"]);
}

#[tokio::test]
async fn an_event_that_leaves_unclear_who_is_meant_counts_for_nobody() {
    let world = world_with(|_| {}).await;
    let id = record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    // Resend names `to`, whoever is affected.
    for event in [DMARC, "delivered", "clicked"] {
        report(&world, ADA, event).await;
    }
    assert_eq!(states(&world, &id).await, ["sent", "sent"]);
    assert_eq!(retry_bounced(&world, false).await, [""; 0]);
    assert_eq!(listed(&world).await, [&*id]);
    send_copy_and_deliver(&world, &id, json!({ "to": ALAN })).await;
    assert_eq!(listed(&world).await, [""; 0]);
}

#[tokio::test]
async fn only_a_persons_own_later_delivery_or_click_outranks_her_bounce() {
    for (events, expected) in [
        ([(ADA, DMARC), (ADA, "clicked")], "delivered"),
        ([(ADA, FULL), (ADA, "delivered")], "delivered"),
        ([(ADA, "clicked"), (ADA, DMARC)], "bounced"),
        ([(ADA, DMARC), (ADA, "opened")], "bounced"),
        ([(ADA, DMARC), (ALAN, "clicked")], "bounced"),
    ] {
        let world = world_with(|_| {}).await;
        let (id, _) = send(&world, json!([ADA, ALAN])).await;
        for (to, event) in events {
            report(&world, to, event).await;
        }
        assert_eq!(states(&world, &id).await[0], expected, "{events:?}");
        assert_eq!(world.mail_details(&id).await["delivery"], expected, "{events:?}");
        retry_bounced(&world, false).await;
        assert_eq!(
            message_ids(&world).len(),
            1 + usize::from(expected == "bounced"),
            "{events:?}"
        );
    }
}

#[tokio::test]
async fn a_second_correction_settles_the_first_and_keeps_the_name() {
    let world = world_with(|_| {}).await;
    let id = send_and_report(&world, "Ada Lovelace <aad@example.com>", DEAD).await;
    let correction = |to| json!({ "to": to, "whose": "1" });
    let first = send_copy_and_deliver(&world, &id, correction("daa@example.com")).await;
    report(&world, "daa@example.com", DEAD).await;
    assert_eq!(listed(&world).await, [&*first]);
    send_copy_and_deliver(&world, &id, correction(ADA)).await;
    assert_eq!(listed(&world).await, [""; 0]);
    assert_eq!(not_owed(&world, &first, correction(GRACE)).await, "already_sent_again");
    assert_eq!(sent_after(&world, 2)[0][0][0], "\"Ada Lovelace\" <ada@example.com>");
}

#[tokio::test]
async fn a_correction_that_bounces_is_listed_although_an_earlier_copy_has_no_clear_result() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ADA, DEAD).await;
    let id = record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    lift(&world, json!({})).await;
    send_copy_and_deliver(&world, &id, json!({})).await;
    report(&world, ADA, FULL).await;
    let last = send_copy_and_deliver(&world, &id, json!({ "to": ADA })).await;
    report(&world, ADA, FULL).await;
    assert_eq!(listed(&world).await[0], last);
}

#[tokio::test]
async fn a_dead_letters_copy_leaves_the_other_recipients_owed() {
    for (whose, status, other) in [("1", "sent", ALAN), (ALAN, "dead_letter", ADA)] {
        let mut world = world_with(|_| {}).await;
        let id = record(&world, json!([ADA]), json!([ALAN])).await;
        dead_letter_queued_notices(&mut world).await;
        send_copy_and_deliver(&world, &id, json!({ "to": GRACE, "whose": whose })).await;
        let for_app = ok(world.get(&format!("/v1/intents?ids={id}"), APP).await);
        assert_eq!(for_app["intents"][0]["status"], status);
        assert_eq!(not_owed(&world, &id, json!({ "to": other })).await, Json::Null);
        assert_eq!(listed(&world).await.len(), usize::from(status == "sent"));

        ok(operator_post(&world, "/v1/queues/main/retry-dead", &json!({ "ids": [id] })).await);
        retry_bounced(&world, false).await;
        if status == "dead_letter" {
            send_copy_and_deliver(&world, &id, json!({ "to": ADA })).await;
        }
        assert_eq!(sent_after(&world, 0), json!([[[GRACE], []], [[other], []]]));
        assert_eq!(listed(&world).await, [""; 0]);
    }
}

#[tokio::test]
async fn a_new_address_needs_its_owner_and_a_copy_for_nobody_changes_nothing() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ADA, DEAD).await;
    let (id, _) = send(&world, ADA).await;
    let told = app_events(&world).await;
    for whose in [Json::Null, json!("2"), json!(GRACE), json!("")] {
        let refused = request_copy(&world, &id, json!({ "to": ALAN, "whose": whose })).await;
        assert_eq!(status_and_code(&refused), (422, "whose_required"), "{whose}");
    }
    send_copy_and_deliver(&world, &id, json!({ "to": ALAN, "whose": "nobody" })).await;
    report(&world, ALAN, "delivered").await;
    let for_app = ok(world.get(&format!("/v1/intents?ids={id}"), APP).await);
    assert_eq!(for_app["intents"][0]["status"], "suppressed");
    assert_eq!(app_events(&world).await, told);
    assert_eq!(listed(&world).await[0], id);
}

#[tokio::test]
async fn the_retry_reaches_the_cc_of_a_blocked_person_once_her_address_is_corrected() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ADA, DEAD).await;
    let id = record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    send_copy_and_deliver(&world, &id, json!({ "to": "ada@example.org", "whose": "1" })).await;
    for _ in 0..2 {
        retry_bounced(&world, false).await;
        assert_eq!(sent_after(&world, 2), json!([[[ALAN], []]]));
    }
    assert!(!listed(&world).await.contains(&id));
}

#[tokio::test]
async fn an_erasure_ends_what_was_owed_to_her_and_takes_an_operators_copy_along() {
    let world = world_with(|_| {}).await;
    let id = record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    report(&world, ALAN, DEAD).await;
    send_copy_and_deliver(&world, &id, json!({ "to": GRACE, "whose": "nobody" })).await;
    assert_eq!(listed(&world).await, [&*id]);
    send(&world, ALAN).await;
    assert_eq!(listed(&world).await.len(), 2);
    for (address, contents) in [(ALAN, 2), (ADA, 0)] {
        let erasure = json!({ "address": address, "note": "asked" });
        ok(operator_post(&world, "/v1/recipients/forget", &erasure).await);
        assert_eq!(listed(&world).await, [""; 0]);
        assert_eq!(world.sql("SELECT 1 FROM letters", vec![]).await.len(), contents);
    }
}

#[tokio::test]
async fn resends_api_shows_the_result_of_the_recipients_that_it_shows() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ALAN, DEAD).await;
    let email = json!({ "from": "shop@example.com", "to": ADA, "bcc": ALAN, "subject": "Hello", "text": "Hello" });
    let id = ok(world.post("/emails", APP, &email).await)["id"].take();
    let path = format!("/emails/{}", id.as_str().unwrap());
    world.consume_all_once().await;
    assert_eq!(ok(world.get(&path, APP).await)["last_event"], "sent");
    report(&world, ADA, "delivered").await;
    assert_eq!(ok(world.get(&path, APP).await)["last_event"], "delivered");
}

#[tokio::test]
async fn an_operators_block_ends_what_is_owed_to_a_colleague_who_has_left() {
    let world = world_with(|_| {}).await;
    let bounced = send_and_report(&world, ALAN, DEAD).await;
    let lead = record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    assert_eq!(listed(&world).await, [&*lead, &*bounced]);
    let message = ok(operator_post(&world, &format!("/v1/intents/{lead}/message"), &json!({})).await);
    assert_eq!(message["reports"].as_array().map_or(0, Vec::len), 0);
    world.suppress(ALAN).await;
    assert_eq!(listed(&world).await, [&*bounced]);
}

#[tokio::test]
async fn the_undo_leaves_what_a_person_has_missed_before_its_span() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ADA, DMARC).await;
    send_and_report(&world, ADA, DEAD).await;
    send(&world, ADA).await;
    lift(&world, json!({})).await;
    world.clock.advance(DAY);
    let from = world.clock.now().to_string();
    let missed = [send_and_report(&world, ADA, DEAD).await, send(&world, ADA).await.0];
    lift(&world, json!({ "bouncedFrom": from })).await;
    let undo = json!({ "scope": "bounced", "bouncedFrom": from, "dryRun": true });
    let preview = ok(operator_post(&world, "/v1/queues/main/retry-dead", &undo).await);
    let ids = preview["items"].as_array().unwrap().iter().rev();
    assert_eq!(Vec::from_iter(ids.map(|item| item["id"].as_str().unwrap())), missed);
}

#[tokio::test]
async fn a_copy_whose_bounce_names_nobody_is_not_shown_as_sent() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ADA, DEAD).await;
    let id = record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    lift(&world, json!({})).await;
    send_copy_and_deliver(&world, &id, json!({})).await;
    report(&world, ADA, FULL).await;
    let timeline = ok(operator_get(&world, &format!("/v1/intents/{id}/timeline")).await);
    assert_eq!(timeline["recipients"][1]["copyState"], "unknown");
}

#[tokio::test]
async fn rates_count_recipients_and_an_unclear_result_once() {
    let world = world_with(|_| {}).await;
    let counts = async || {
        world.tick().await;
        let total = ok(operator_get(&world, "/v1/rates").await)["total"].take();
        json!(["sent", "recipients", "delivered", "bounced", "bouncePercent"].map(|name| &total[name]))
    };
    world.suppress("left@example.com").await;
    send(&world, json!([ADA, ALAN, GRACE, "eda@example.com", "left@example.com"])).await;
    for (to, event) in [(ADA, FULL), (ALAN, "delivered"), (GRACE, FULL), (GRACE, FULL)] {
        report(&world, to, event).await;
    }
    assert_eq!(counts().await, json!([1, 4, 1, 2, 50.0]));
    report(&world, ADA, "delivered").await;
    assert_eq!(counts().await, json!([1, 4, 2, 1, 25.0]));

    record(
        &world,
        json!([ALAN]),
        json!(["x@example.com", "y@example.com", "z@example.com"]),
    )
    .await;
    world.consume_all_once().await;
    report(&world, ALAN, DMARC).await;
    assert_eq!(counts().await, json!([2, 8, 2, 2, 25.0]));
    record(&world, json!([ALAN]), json!(["x@example.com"])).await;
    world.consume_all_once().await;
    report(&world, ALAN, "delivered").await;
    assert_eq!(counts().await, json!([3, 10, 4, 2, 20.0]));
}

#[tokio::test]
async fn the_migration_finds_the_results_and_the_copies_that_are_stored_today() {
    let world = world_with(|_| {}).await;
    world.suppress("left@example.com").await;
    let (id, _) = send(&world, json!([ADA, ALAN, GRACE, "left@example.com"])).await;
    for (to, event) in [(ADA, FULL), (ADA, "delivered"), (ALAN, "delivered"), (GRACE, DEAD)] {
        report(&world, to, event).await;
    }
    let copy = send_copy_and_deliver(&world, &id, json!({ "to": "g@example.org", "whose": "3" })).await;
    send_copy_and_deliver(&world, &copy, json!({ "to": "g@example.net", "whose": "1" })).await;
    send_copy_and_deliver(&world, &id, json!({ "to": ALAN })).await;
    record(&world, json!([ADA]), json!([ALAN])).await;
    world.consume_all_once().await;
    report(&world, ADA, DMARC).await;
    send(&world, "late@example.com").await;
    report(&world, "late@example.com", FULL).await;
    let bounced_at = world.clock.now().get();
    report(&world, "late@example.com", "delivered").await;

    let people =
        "SELECT json_array(id, person, status, cause, delivery, delivery_at, delivery_detail, fault, is_unclear)
        FROM outbox_people ORDER BY seq, position";
    let stored = format!("{:?}", world.sql(people, vec![]).await);
    for as_before in [
        "UPDATE outbox_recipients SET delivery = NULL, delivery_at = NULL, delivery_detail = NULL, fault = NULL,
            cause = NULL, unclear = NULL",
        "UPDATE outbox SET copy_for = NULL",
        format!("UPDATE outbox SET delivery = 'bounced', delivery_at = {bounced_at} WHERE seq = 6").leak(),
    ] {
        world.sql(as_before, vec![]).await;
    }
    run_part_again(&world, 41, "-- A later delivery or click", "-- The statistics count").await;
    assert_eq!(format!("{:?}", world.sql(people, vec![]).await), stored);
}
