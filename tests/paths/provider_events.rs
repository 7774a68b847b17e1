//! Tests of provider events (delivered, bounced, complained and so on). An event proves that its mail was sent, sets
//! the delivery status and may suppress the recipient, however late and in whatever order it arrives.
//!
//! A mail is `unknown` if its response was lost and it cannot be retried; an operator then gives a verdict. In codes,
//! "receipt" means a provider event. The endpoint's result is `heard` if the event matched a mail, and `waits` if not
//! yet.

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    DAY, HOUR, MINUTE, TestWorld, crash_when, event, lift_suppression, message_ids, notice_to, notice_with_key,
    operator_get, operator_post, post_event, post_provider_event, resolve, state, status_and_code, unknown_mail,
    unknown_mails, world_with_sent_mail,
};

/// Returns event data without the tags and headers that carry Sealpost's id, so only the provider's id identifies the
/// mail.
fn untagged() -> Json {
    json!({ "tags": null, "headers": null })
}

/// Gives an operator's verdict on an unknown mail. Returns the response's status and error code.
async fn give_verdict(world: &TestWorld, id: &str, verdict: Json) -> (u16, String) {
    let response = resolve(world, id, &verdict).await;
    let (status, code) = status_and_code(&response);
    (status, code.to_owned())
}

/// Sends another mail to the first mail's recipient, and returns its state.
async fn send_another(world: &TestWorld, key: &str) -> String {
    let intent = notice_to(key, "n0@example.com");
    let id = world.record_one(intent).await;
    world.deliver_ids(&[&id]).await;
    world.status(&id).await
}

#[tokio::test]
async fn an_event_marks_a_retrying_unknown_or_judged_mail_as_sent() {
    for case in ["about to be repeated", "unknown", "judged not to have gone out"] {
        let world = TestWorld::new().await;
        let id = if case == "about to be repeated" {
            let id = world.record_notice().await;
            world.mailer.fault_once("accept_then_drop");
            world.consume_all_once().await;
            id
        } else {
            unknown_mail(&world).await
        };
        if case == "judged not to have gone out" {
            let verdict = json!({ "verdict": "not_sent", "note": "it is not in their list" });
            assert_eq!(give_verdict(&world, &id, verdict).await.0, 200);
        }
        assert_ne!(world.status(&id).await, "sent");
        post_provider_event(&world, "evt_1", &message_ids(&world)[0], "email.sent", json!({})).await;
        assert_eq!(world.state(&id).await, state("sent", "proved_by_receipt"), "{case}");
        world.deliver_ids(&[&id]).await;
        world.run_without_redelivery_for(10 * MINUTE, 5 * MINUTE).await;
        assert_eq!(world.mailer.accepted_count(), 1, "{case}");
    }
}

#[tokio::test]
async fn an_event_that_overtakes_the_response_counts_as_an_ordinary_acceptance() {
    let world = TestWorld::new().await;
    let id = world.record_notice().await;
    world.mailer.hold_next_response.set(true);
    let early_event = async {
        while world.mailer.accepted_count() == 0 {
            tokio::task::yield_now().await;
        }
        post_provider_event(&world, "evt_1", &message_ids(&world)[0], "email.sent", json!({})).await;
        assert_eq!(world.status(&id).await, "sent");
        world.mailer.release_held_response.set(true);
    };
    tokio::join!(world.consume_all_once(), early_event);
    let intent = world.mail_details(&id).await;
    assert_eq!(
        (&intent["cause"], &intent["attemptCount"]),
        (&json!("accepted"), &json!(1))
    );
    assert_eq!(intent["attempts"][0]["outcome"], "accepted");
    assert_eq!(
        ["sent_by_receipt", "claim_lost"].map(|code| world.logs.count(code)),
        [0, 0]
    );
}

#[tokio::test]
async fn an_event_marks_a_crashed_consumers_mail_as_sent() {
    for is_a_repetition in [false, true] {
        let world = TestWorld::new().await;
        let id = world.record_notice().await;
        if is_a_repetition {
            world.mailer.fault_once("accept_then_drop");
            world.consume_all_once().await;
            world.clock.advance(MINUTE);
        }
        // The consumer crashes during its call. Either its claim then expires, or the call was a retry.
        let calls = world.mailer.call_count();
        world.mailer.hold_next_response.set(true);
        crash_when(|| world.mailer.call_count() > calls, world.deliver_ids(&[&id])).await;
        if !is_a_repetition {
            world.clock.advance(HOUR);
        }
        assert_eq!(world.status(&id).await, "processing");
        post_provider_event(&world, "evt_1", &message_ids(&world)[0], "email.sent", json!({})).await;
        assert_eq!(world.cause(&id).await, "proved_by_receipt");
        assert_eq!(world.logs.count("sent_by_receipt"), 1);
    }
}

/// Builds an event. `kind` is an event type such as `delivered`, or, if capitalised, a kind of bounce.
fn event_or_bounce(world: &TestWorld, message_id: &str, kind: &str) -> String {
    if kind.starts_with(char::is_uppercase) {
        let bounce = match kind {
            "MailboxFull" => json!({ "type": "Transient", "subType": kind }),
            "Smtp" => json!({ "type": "Transient", "subType": "General", "diagnosticCode": ["smtp; 452"] }),
            _ => json!({ "type": kind }),
        };
        event(world, message_id, "email.bounced", &json!({ "bounce": bounce }))
    } else {
        event(world, message_id, &format!("email.{kind}"), &json!({}))
    }
}

#[tokio::test]
async fn a_bounce_that_is_not_permanent_gives_way_to_proof_of_delivery_in_every_order() {
    // Each row has three events in the order in which they happened, and the final delivery status. Six mails get
    // them, one for each order of arrival.
    // - A `Transient` bounce may be an auto-reply, so a delivery, an open or a click overrides it.
    // - `Undetermined`, `MailboxFull` and `Smtp` bounces are overridden by an open or a click.
    // - Any failure is overridden by a later delivery.
    for (kinds, expected) in [
        (["delivered", "Transient", "opened"], "delivered"),
        (["sent", "delivered", "Transient"], "delivered"),
        (["sent", "Transient", "clicked"], "delivered"),
        (["delivered", "Undetermined", "opened"], "delivered"),
        (["sent", "delivered", "Undetermined"], "bounced"),
        (["sent", "Transient", "delivery_delayed"], "bounced"),
        (["Permanent", "Transient", "opened"], "bounced"),
        (["failed", "Transient", "delivered"], "delivered"),
        (["sent", "delivered", "MailboxFull"], "bounced"),
        (["delivered", "Smtp", "Transient"], "bounced"),
        (["delivered", "MailboxFull", "opened"], "delivered"),
    ] {
        let orders = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];
        let world = TestWorld::new().await;
        let ids = world.record_notices(orders.len()).await;
        world.consume_all_once().await;
        for (arrival, id) in orders.into_iter().zip(&ids) {
            let intent = world.mail_details(id).await;
            let message_id = intent["providerMessageId"].as_str().expect("an id");
            let events = kinds.map(|kind| {
                world.clock.advance(MINUTE);
                event_or_bounce(&world, message_id, kind)
            });
            for at in arrival {
                post_event(&world, &format!("evt_{id}_{at}"), &events[at]).await;
            }
            assert_eq!(
                world.mail_details(id).await["delivery"],
                expected,
                "{kinds:?} as {arrival:?}"
            );
        }
        let why = if expected == "delivered" {
            "delivered"
        } else {
            "not_delivered"
        };
        let unreached = if expected == "delivered" { 0 } else { ids.len() };
        assert_eq!(
            operator_get(&world, &format!("/v1/explain/{}", ids[0])).await.body["why"],
            why
        );
        let list = operator_get(&world, "/v1/mails?which=unreached").await.body;
        assert_eq!(list["items"].as_array().expect("a list").len(), unreached, "{kinds:?}");
    }
}

#[tokio::test]
async fn an_event_without_our_id_finds_the_mail_of_a_former_account() {
    for kind in ["email.complained", "email.bounced"] {
        let (mut world, _, message_id) = world_with_sent_mail().await;
        // Also send through an account whose name sorts first, so that the search must look past it.
        "another".clone_into(&mut world.config.provider_scope);
        assert_eq!(send_another(&world, "between").await, "sent");
        "third".clone_into(&mut world.config.provider_scope);
        assert_eq!(
            post_provider_event(&world, "evt_1", &message_id, kind, untagged()).await,
            "heard"
        );
        assert_eq!(send_another(&world, "after it").await, "suppressed", "{kind}");
    }
}

#[tokio::test]
async fn an_unmatched_event_is_matched_later_although_the_provider_account_changed() {
    let mut world = TestWorld::new().await;
    let id = unknown_mail(&world).await;
    let message_id = message_ids(&world).remove(0);
    "second".clone_into(&mut world.config.provider_scope);
    assert_eq!(
        post_provider_event(&world, "evt_1", &message_id, "email.complained", untagged()).await,
        "waits"
    );
    let verdict = json!({ "verdict": "sent", "messageId": message_id, "note": "seen there" });
    assert_eq!(give_verdict(&world, &id, verdict).await.0, 200);
    assert_eq!(send_another(&world, "after it").await, "suppressed");
}

#[tokio::test]
async fn the_latest_event_wins_but_a_bounce_or_complaint_stays_in_any_arrival_order() {
    // Each row has events in the order in which they happened, and the final delivery status.
    let cases: [(&[&str], &str); 5] = [
        (
            &["email.sent", "email.delivery_delayed", "email.delivered"],
            "delivered",
        ),
        (&["email.delivered", "email.bounced", "email.opened"], "bounced"),
        (&["email.complained", "email.delivered", "email.opened"], "complained"),
        (&["email.bounced", "email.complained", "email.bounced"], "complained"),
        (&["email.delivered", "email.delivery_delayed"], "delayed"),
    ];
    for backwards in [false, true] {
        let world = TestWorld::new().await;
        let ids = world.record_notices(cases.len()).await;
        world.consume_all_once().await;
        for (number, ((kinds, expected), id)) in cases.iter().zip(&ids).enumerate() {
            let message_id = world.mail_details(id).await["providerMessageId"]
                .as_str()
                .expect("an id")
                .to_owned();
            let mut events = Vec::new();
            for kind in *kinds {
                world.clock.advance(MINUTE);
                events.push(event(&world, &message_id, kind, &json!({})));
            }
            if backwards {
                events.reverse();
            }
            for (part, body) in events.iter().enumerate() {
                post_event(&world, &format!("evt_{number}_{part}"), body).await;
            }
            assert_eq!(
                world.mail_details(id).await["delivery"],
                *expected,
                "{kinds:?}, backwards: {backwards}"
            );
        }
    }
}

#[tokio::test]
async fn a_complaint_that_arrives_late_overrides_an_earlier_lift_or_temporary_suppression() {
    // The operator's request falls between the time of the complaint and its arrival.
    for (path, body) in [
        (
            "/v1/suppressions",
            json!({ "address": "n0@example.com", "until": "2026-01-01T01:00:00Z" }),
        ),
        ("/v1/suppressions/lift", json!({ "address": "n0@example.com" })),
    ] {
        let (world, _, message_id) = world_with_sent_mail().await;
        post_provider_event(&world, "evt_1", &message_id, "email.bounced", json!({})).await;
        // Lift the bounce's permanent suppression first, so that only the temporary one applies.
        if path == "/v1/suppressions" {
            assert_eq!(lift_suppression(&world, "n0@example.com").await.status, 200);
        }
        world.clock.advance(MINUTE);
        let complaint = event(&world, &message_id, "email.complained", &json!({}));
        world.clock.advance(MINUTE);
        assert_eq!(operator_post(&world, path, &body).await.status, 200);
        world.clock.advance(MINUTE);
        post_event(&world, "evt_2", &complaint).await;
        world.clock.advance(2 * HOUR);
        assert_eq!(send_another(&world, "after it").await, "suppressed", "{path}");
        // After another lift, a repetition of the same complaint must not suppress again.
        assert_eq!(lift_suppression(&world, "n0@example.com").await.status, 200);
        post_event(&world, "evt_3", &complaint).await;
        assert_eq!(send_another(&world, "after the lift").await, "sent", "{path}");
    }
}

#[tokio::test]
async fn a_lift_that_reaches_the_database_late_leaves_a_later_complaint_in_force() {
    // The complaint is dated before the lift, after it, or by a clock that is ahead.
    for dated in [MINUTE, 3 * MINUTE, HOUR] {
        let (world, _, message_id) = world_with_sent_mail().await;
        post_provider_event(&world, "evt_1", &message_id, "email.bounced", json!({})).await;
        world.clock.advance(dated);
        let complaint = event(&world, &message_id, "email.complained", &json!({}));
        world.clock.set_back(dated);
        world.clock.advance(3 * MINUTE);
        post_event(&world, "evt_2", &complaint).await;
        // The lift's Worker has read its clock before the complaint arrived.
        world.clock.set_back(MINUTE);
        let late = lift_suppression(&world, "n0@example.com").await;
        assert_eq!((late.status, &late.body["code"]), (409, &json!("suppression_changed")));
        world.clock.advance(MINUTE);
        assert_eq!(send_another(&world, "after the late lift").await, "suppressed");
        assert_eq!(lift_suppression(&world, "n0@example.com").await.status, 200);
    }
}

#[tokio::test]
async fn an_unmatched_complaint_is_kept_beyond_the_retention_until_its_mail_is_identified() {
    let world = TestWorld::new().await;
    let id = unknown_mail(&world).await;
    let message_id = message_ids(&world).remove(0);
    assert_eq!(
        post_provider_event(&world, "evt_1", &message_id, "email.complained", untagged()).await,
        "waits"
    );
    world.clock.advance(8 * DAY);
    world.tick().await;
    let verdict = json!({ "verdict": "sent", "messageId": message_id, "note": "seen there" });
    assert_eq!(give_verdict(&world, &id, verdict).await.0, 200);
    assert_eq!(world.mail_details(&id).await["delivery"], "complained");
    assert_eq!(send_another(&world, "again").await, "suppressed");
}

/// An operator marks a mail as sent, but enters another mail's message id.
#[tokio::test]
async fn a_wrong_verdict_gives_way_to_an_event() {
    let world = TestWorld::new().await;
    let ids = unknown_mails(&world, 2).await;
    let message_id = |to: &str| {
        let model = world.mailer.model.borrow();
        let sent = model.ledger().sent().iter().find(|sent| sent.mail.to[0].contains(to));
        sent.expect("it was accepted").id.clone()
    };
    let first = message_id("n0@");
    let second = message_id("n1@");
    let verdict = json!({ "verdict": "sent", "messageId": second, "note": "pasted from the wrong line" });
    assert_eq!(give_verdict(&world, &ids[0], verdict).await.0, 200);
    post_provider_event(&world, "evt_1", &second, "email.bounced", json!({})).await;
    assert_eq!(world.state(&ids[0]).await, state("unknown", "verdict_disproved"));
    assert_eq!(world.mail_details(&ids[1]).await["delivery"], "bounced");
    post_provider_event(&world, "evt_2", &first, "email.delivered", json!({})).await;
    assert_eq!(
        (world.count_in_state("sent").await, world.mailer.accepted_count()),
        (2, 2)
    );
}

/// The provider accepts a mail, but responds with a message id that another mail already has.
#[tokio::test]
async fn a_message_id_that_another_mail_has_proves_nothing() {
    let (world, first, message_id) = world_with_sent_mail().await;
    world.mailer.next_id.replace(Some(message_id));
    let id = world.record_one(notice_with_key("n1")).await;
    world.consume_all_once().await;
    world.run_without_redelivery_for(HOUR, 20 * MINUTE).await;
    assert_eq!(world.state(&id).await, state("unknown", "message_id_conflict"));
    assert!(world.logs.alarms().contains(&"message_id_conflict"));
    assert_eq!(
        (world.status(&first).await.as_str(), world.mailer.call_count()),
        ("sent", 2)
    );
    let verdict = json!({ "verdict": "not_sent", "note": "it is not there" });
    assert_eq!(
        give_verdict(&world, &id, verdict).await,
        (409, "proof_exists".to_owned())
    );
}

#[tokio::test]
async fn an_event_with_another_message_id_reports_a_duplicate_and_leaves_the_mail_unchanged() {
    let (world, id, message_id) = world_with_sent_mail().await;
    for event_id in ["evt_1", "evt_2"] {
        world.clock.advance(MINUTE);
        post_provider_event(
            &world,
            event_id,
            &message_id,
            "email.delivered",
            json!({ "email_id": "another" }),
        )
        .await;
    }
    assert_eq!(
        (world.status(&id).await.as_str(), world.logs.count("duplicate_seen")),
        ("sent", 1)
    );
    assert_eq!(
        world.mail_details(&id).await["delivery"],
        Json::Null,
        "the event is about the duplicate"
    );
}
