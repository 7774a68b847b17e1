//! Tests of batches: several mails that go to the provider in one call, under one idempotency key.
//!
//! If the response is lost, the batch is in doubt, so it can only be repeated whole and unchanged. A batch that was
//! certainly not accepted may be split up.
//!
//! Of the provider faults used here, `accept_then_drop` loses the response to an accepted call. `rate_limit`, `refuse`
//! and the others accept nothing. `unknown` is the state of a mail in doubt that cannot be retried.

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    AckOrRetry, HOUR, MINUTE, Millis, SECOND, TestWorld, click_unsubscribe_link, config_with, notice_with_key,
    post_provider_event, state, status_and_code, world_without_quiet_hours,
};

/// A mail of a campaign to one person.
fn mail(contact: &str) -> Json {
    json!({
        "family": "campaign",
        "key": { "campaignId": "spring", "contactId": contact },
        "to": { "email": format!("{contact}@example.com"), "name": "Ada" },
        "content": { "subject": format!("Spring for {contact}"), "text": "It is here." },
    })
}

/// Records these mails, and runs the relay, which queues them. Returns their ids.
async fn record_and_queue(world: &TestWorld, mails: &[Json]) -> Vec<String> {
    let ids = world.record(mails).await;
    world.tick().await;
    ids
}

/// Queues a campaign to `count` recipients, named `c0`, `c1` and so on. Returns the mails' ids.
pub async fn campaign(world: &TestWorld, count: usize) -> Vec<String> {
    let mails: Vec<Json> = (0..count).map(|number| mail(&format!("c{number}"))).collect();
    record_and_queue(world, &mails).await
}

/// Runs the queue's consumer on the queue messages of these mails.
async fn deliver(world: &TestWorld, ids: &[String]) -> Vec<AckOrRetry> {
    let list: Vec<&str> = ids.iter().map(String::as_str).collect();
    world.deliver_ids(&list).await
}

/// The parts of a provider call that must be identical in a retry.
#[derive(Debug, PartialEq)]
struct Call {
    path: String,
    idempotency_key: Option<String>,
    body_sha256: Option<String>,
}

fn calls(world: &TestWorld) -> Vec<Call> {
    let sends = world.mailer.send_requests().into_iter();
    sends
        .map(|request| Call {
            path: request.path,
            idempotency_key: request.idempotency_key,
            body_sha256: request.body_sha256,
        })
        .collect()
}

/// Asserts that the provider accepted `accepted` mails, and that each sent mail has stored the right message id. The
/// provider's copy is recognised by its tag.
async fn assert_message_ids_match(world: &TestWorld, ids: &[String], accepted: usize) {
    assert_eq!(world.mailer.accepted_count(), accepted);
    for id in ids {
        let intent = world.mail_details(id).await;
        if intent["status"] == "sent" {
            let model = world.mailer.model.borrow();
            let message = intent["providerMessageId"].as_str().expect("an id");
            let tags = &model.ledger().find(message).expect("the provider knows it").mail.tags;
            assert!(tags.iter().any(|tag| tag.value == *id), "{id}: {message}");
        }
    }
}

#[tokio::test]
async fn a_hundred_mails_are_one_call_and_three_round_trips() {
    // This holds even with the free plan's 50 subrequests, and with five unbatched mails in the same delivery.
    let world = world_without_quiet_hours(&[("SUBREQUEST_BUDGET", "50")]).await;
    let mut mails: Vec<Json> = (0..95).map(|number| mail(&format!("c{number}"))).collect();
    mails.extend((0..5).map(|number| notice_with_key(&format!("n{number}"))));
    let ids = record_and_queue(&world, &mails).await;
    // Count the database round trips of the delivery alone.
    world.transport.reset_round_trips();
    assert_eq!(world.consume_all_once().await, [AckOrRetry::Acknowledge; 100]);
    assert_eq!(world.transport.take_round_trips(), 3);
    assert_eq!(world.statuses(&ids).await, ["sent"; 100]);
    let mut paths = world.mailer.paths();
    paths.sort();
    assert_eq!(
        paths,
        ["/emails", "/emails", "/emails", "/emails", "/emails", "/emails/batch"]
    );
    assert_message_ids_match(&world, &ids, 100).await;
}

#[tokio::test]
async fn an_oversized_batch_is_split_and_a_single_mail_is_not_batched() {
    let world = world_without_quiet_hours(&[]).await;
    let mut mails: Vec<Json> = (0..7).map(|number| mail(&format!("c{number}"))).collect();
    for mail in &mut mails[1..] {
        mail["content"]["text"] = json!("x".repeat(sealpost::provider::BATCH_BYTES_MAX / 6));
    }
    let single_ids = record_and_queue(&world, &mails[..1]).await;
    world.consume_all_once().await;
    assert_eq!(world.mailer.paths(), ["/emails"]);
    let ids = record_and_queue(&world, &mails[1..]).await;
    world.consume_all_once().await;
    world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 6]);
    // One call for the single mail, and at least two for the six large ones.
    assert!(world.mailer.call_count() >= 3, "{} calls", world.mailer.call_count());
    assert_message_ids_match(&world, &single_ids, 7).await;
}

/// A batch of five that was accepted, and whose response was lost.
async fn world_with_batch_in_doubt() -> (TestWorld, Vec<String>) {
    let world = world_without_quiet_hours(&[]).await;
    let ids = campaign(&world, 5).await;
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    assert_eq!(world.statuses(&ids).await, ["retry"; 5]);
    (world, ids)
}

/// Posts the provider event that reports the mail to `contact` as delivered.
async fn report_delivery(world: &TestWorld, contact: &str) {
    let message_id = {
        let model = world.mailer.model.borrow();
        let mut sent = model.ledger().sent().iter().rev();
        let mail = sent.find(|sent| sent.mail.to[0].contains(&format!("{contact}@")));
        mail.expect("it went out").id.clone()
    };
    post_provider_event(
        world,
        &format!("msg_{contact}"),
        &message_id,
        "email.delivered",
        json!({}),
    )
    .await;
}

#[tokio::test]
async fn one_message_repeats_a_whole_batch_in_doubt_with_the_same_bytes() {
    for one_is_sent in [false, true] {
        let (world, ids) = world_with_batch_in_doubt().await;
        if one_is_sent {
            // Suppressing a recipient who already has the mail does not stop the retry, which sends nothing new.
            report_delivery(&world, "c2").await;
            world.suppress("c2@example.com").await;
        }
        assert_eq!(
            status_and_code(&world.cancel(&ids[0]).await),
            (409, "too_late"),
            "one email of a batch in doubt cannot be canceled alone"
        );
        // The provider declines the first retry and accepts the second.
        world.mailer.fault_once("security_error");
        for _ in 0..2 {
            world.clock.advance(5 * MINUTE);
            world.deliver_ids(&[&ids[3]]).await;
        }
        assert_eq!(world.statuses(&ids).await, ["sent"; 5]);
        let requests = calls(&world);
        assert!(
            requests.len() == 3 && requests.iter().all(|call| *call == requests[0]),
            "{requests:?}"
        );
        assert_message_ids_match(&world, &ids, 5).await;
    }
}

#[tokio::test]
async fn a_batch_in_doubt_that_cannot_be_retried_is_unknown_until_provider_events_arrive() {
    // Columns: the scenario, the expected cause (empty if not checked), and the total of provider calls.
    for (label, cause, calls) in [
        ("the provider forgets", "provider_window_closed", 1),
        ("one is suppressed", "batch_stopped", 1),
        ("the repetition is refused", "", 2),
    ] {
        let (world, ids) = world_with_batch_in_doubt().await;
        match cause {
            "provider_window_closed" => world.clock.advance(25 * HOUR),
            "batch_stopped" => world.suppress("c1@example.com").await,
            _ => world.mailer.fault_once("refuse"),
        }
        world.clock.advance(MINUTE);
        world.deliver_ids(&[&ids[3]]).await;
        assert_eq!(world.statuses(&ids).await, ["unknown"; 5], "{label}");
        assert_eq!(world.logs.count("outcome_unknown"), 5, "{label}: an alarm for each");
        assert!(cause.is_empty() || world.cause(&ids[0]).await == cause, "{label}");
        world.run_without_redelivery_for(HOUR, 10 * MINUTE).await;
        assert_eq!(world.mailer.call_count(), calls, "{label}");
        for contact in ["c0", "c1", "c2", "c3", "c4"] {
            report_delivery(&world, contact).await;
        }
        assert_eq!(world.statuses(&ids).await, ["sent"; 5], "{label}");
        assert_message_ids_match(&world, &ids, 5).await;
    }
}

#[tokio::test]
async fn a_response_marks_only_mails_with_a_unique_message_id_as_sent() {
    // The response for three mails has too few ids, a null id, or the same id twice.
    for (response, expected_statuses) in [
        (json!([{ "id": "x1" }, { "id": "x2" }]), ["retry", "retry", "retry"]),
        (
            json!([{ "id": "x1" }, { "id": null }, { "id": "x3" }]),
            ["sent", "retry", "sent"],
        ),
        (
            json!([{ "id": "x1" }, { "id": "x1" }, { "id": "x3" }]),
            ["retry", "retry", "sent"],
        ),
    ] {
        let world = world_without_quiet_hours(&[]).await;
        let ids = campaign(&world, 3).await;
        world.mailer.script_response(200, &json!({ "data": response }));
        world.consume_all_once().await;
        assert_eq!(world.statuses(&ids).await, expected_statuses, "{response}");
        world.clock.advance(MINUTE);
        deliver(&world, &ids).await;
        assert_eq!(world.statuses(&ids).await, ["sent"; 3], "{response}");
        let requests = calls(&world);
        assert!(
            requests.len() == 2 && requests[0] == requests[1] && world.mailer.accepted_count() == 3,
            "{response}"
        );
    }
}

#[tokio::test]
async fn a_batch_member_with_an_earlier_mails_message_id_becomes_unknown() {
    // The response contains an id that already belongs to a mail of an earlier call.
    let world = world_without_quiet_hours(&[]).await;
    let first = world.record_notice().await;
    world.consume_all_once().await;
    let known = world.mail_details(&first).await["providerMessageId"].clone();
    let ids = campaign(&world, 3).await;
    let response = json!([{ "id": "y1" }, { "id": known }, { "id": "y3" }]);
    world.mailer.script_response(200, &json!({ "data": response }));
    world.consume_all_once().await;
    assert_eq!(world.statuses(&ids).await, ["sent", "unknown", "sent"]);
    assert_eq!(world.cause(&ids[1]).await, "message_id_conflict");
    report_delivery(&world, "c1").await;
    assert_eq!(world.statuses(&[first, ids[1].clone()]).await, ["sent"; 2]);
}

#[tokio::test]
async fn an_unaccepted_batch_is_rebuilt_without_its_suppressed_and_expired_mails() {
    let mut world = world_without_quiet_hours(&[]).await;
    let mut mails = ["c0", "c1", "c2", "c3", "c4"].map(mail);
    mails[2]["notAfter"] = json!(world.clock.now().plus(3 * MINUTE).to_string());
    let ids = record_and_queue(&world, &mails).await;
    world.suppress("c0@example.com").await;
    world.mailer.fault_once("rate_limit");
    world.consume_all_once().await;
    assert_eq!(
        world.statuses(&ids).await,
        ["suppressed", "retry", "retry", "retry", "retry"]
    );
    world.suppress("c1@example.com").await;
    // Switching to another provider account is harmless, because the old one accepted nothing.
    world.config.provider_scope = config_with(&[("PROVIDER_SCOPE", "other")]).provider_scope;
    world.clock.advance(5 * MINUTE);
    // The first delivery discards the stored batch, and the second builds a new one from the remaining mails.
    deliver(&world, &ids).await;
    assert_eq!(world.state(&ids[3]).await, state("retry", "batch_stopped"));
    world.clock.advance(SECOND);
    deliver(&world, &ids).await;
    assert_eq!(
        world.statuses(&ids).await,
        ["suppressed", "suppressed", "expired", "sent", "sent"]
    );
    let requests = calls(&world);
    assert!(
        requests.len() == 2 && requests[0].idempotency_key != requests[1].idempotency_key,
        "another batch has another key: {requests:?}"
    );
    assert_message_ids_match(&world, &ids[3..], 2).await;
}

#[tokio::test]
async fn a_mail_that_a_row_cancels_during_a_refused_call_leaves_its_batch() {
    let world = world_without_quiet_hours(&[]).await;
    let mut mails = ["c0", "c1", "c2"].map(mail);
    let ids = record_and_queue(&world, &mails).await;
    world.mailer.fault_once("rate_limit");
    world.consume_all_once().await;
    let being_sent = "UPDATE outbox
        SET status = 'processing', claim_token = 't', claim_expires_at = updated_at + 60000, next_attempt_at = NULL";
    world.sql(being_sent, vec![]).await;
    mails[0]["cancel"] = json!(true);
    crate::app_outbox::hand_over(&world, std::time::Duration::ZERO, &mails[..1]).await;
    let refused = "UPDATE outbox
        SET status = 'retry', claim_token = NULL, claim_expires_at = NULL, next_attempt_at = updated_at";
    world.sql(refused, vec![]).await;
    world.run_with_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["canceled", "sent", "sent"]);
}

#[tokio::test]
async fn the_queue_message_of_a_finished_member_does_not_send_its_batch() {
    let world = world_without_quiet_hours(&[]).await;
    let ids = campaign(&world, 3).await;
    world.mailer.fault_once("rate_limit");
    world.consume_all_once().await;
    // One recipient unsubscribes. The batch's stored request remains until a consumer discards it.
    click_unsubscribe_link(&world, &ids[0]).await;
    assert_eq!(world.statuses(&ids).await, ["suppressed", "retry", "retry"]);
    world.clock.advance(5 * MINUTE);
    deliver(&world, &ids[..1]).await;
    assert_eq!(world.mailer.call_count(), 1, "only the rate-limited call was made");
    // The first delivery discards the stored batch, and the second sends the other two mails.
    for _ in 0..2 {
        deliver(&world, &ids[1..]).await;
        world.clock.advance(SECOND);
    }
    assert_eq!(world.statuses(&ids).await, ["suppressed", "sent", "sent"]);
    assert_message_ids_match(&world, &ids[1..], 2).await;
}

#[tokio::test]
async fn a_batch_is_retried_unchanged_after_a_rate_limit_a_bad_api_key_or_an_account_change() {
    // `scope` names the provider account at the time of the retry. A batch in doubt waits for its original account.
    for (fault, scope) in [
        ("rate_limit", "main"),
        ("invalid_key", "main"),
        ("accept_then_drop", "other"),
    ] {
        let mut world = world_without_quiet_hours(&[]).await;
        let ids = campaign(&world, 3).await;
        world.mailer.fault_once(fault);
        world.consume_all_once().await;
        let first = world.config.clone();
        world.config.provider_scope = config_with(&[("PROVIDER_SCOPE", scope)]).provider_scope;
        world.run_without_redelivery_for(5 * MINUTE, 5 * MINUTE).await;
        if scope == "other" {
            assert_eq!(world.cause(&ids[0]).await, "provider_scope_changed");
            assert_eq!(world.mailer.call_count(), 1);
            world.config = first;
            world.tick().await;
            deliver(&world, &ids).await;
        }
        assert_eq!(world.statuses(&ids).await, ["sent"; 3], "{fault}");
        let requests = calls(&world);
        assert!(
            requests.len() == 2 && requests[0] == requests[1],
            "{fault}: {requests:?}"
        );
    }
}

/// The quota pauses sending until the next month. A mail whose deadline is earlier must still expire on time.
#[tokio::test]
async fn one_mail_of_a_paused_batch_expires_without_affecting_the_others() {
    let world = world_without_quiet_hours(&[]).await;
    let mut mails = ["c0", "c1", "c2"].map(mail);
    mails[1]["notAfter"] = json!(world.clock.now().plus(10 * MINUTE).to_string());
    let ids = record_and_queue(&world, &mails).await;
    world.mailer.fault_once("monthly_quota");
    world.consume_all_once().await;
    assert_eq!(world.statuses(&ids).await, ["retry"; 3]);
    world.clock.advance(11 * MINUTE);
    deliver(&world, &ids[1..2]).await;
    assert_eq!(world.statuses(&ids).await, ["retry", "expired", "retry"]);
}

#[tokio::test]
async fn a_refused_batch_is_split_and_only_the_offending_mail_fails() {
    for refused in ["refuse", "unverified_domain"] {
        let world = world_without_quiet_hours(&[]).await;
        let mut mails = ["c0", "c1", "c2"].map(mail);
        mails[1]["content"]["from"] = json!("Other <post@other.example>");
        let ids = record_and_queue(&world, &mails).await;
        // The provider refuses every call that contains the second mail.
        world.mailer.fault_always_for("c1@", refused);
        world.consume_all_once().await;
        assert_eq!(world.statuses(&ids).await, ["retry"; 3]);
        world.clock.advance(MINUTE);
        deliver(&world, &ids).await;
        assert_eq!(world.statuses(&ids).await, ["sent", "failed", "sent"], "{refused}");
        assert_eq!(world.mailer.paths(), ["/emails/batch", "/emails", "/emails", "/emails"]);
        assert!(world.logs.alarms().is_empty(), "sending is not paused");
    }
}

/// Records a mail for each zone and has them handed to the queue.
async fn queue_mails_to_zones(world: &TestWorld, zones: &[&str]) -> Vec<String> {
    let to_zone = |(number, zone): (usize, &&str)| {
        let mut mail = mail(&format!("c{number}"));
        mail["timeZone"] = json!(zone);
        mail
    };
    let mails: Vec<Json> = zones.iter().enumerate().map(to_zone).collect();
    record_and_queue(world, &mails).await
}

/// Quiet hours are the night hours, in the recipient's time zone, in which a campaign is not sent. The test starts at
/// midnight UTC, which is outside them: 19:00 in New York and 09:00 in Tokyo.
#[tokio::test]
async fn only_mails_with_the_same_quiet_hours_share_a_batch() {
    let world = TestWorld::new().await;
    let ids = queue_mails_to_zones(
        &world,
        &[
            "America/New_York",
            "Asia/Tokyo",
            "Asia/Seoul",
            "US/Eastern",
            "Asia/Tokyo",
        ],
    )
    .await;
    world.transport.reset_round_trips();
    world.consume_all_once().await;
    assert_eq!(world.transport.take_round_trips(), 3, "no more round trips");
    assert_eq!(world.statuses(&ids).await, ["sent"; 5]);
    // One batch is for New York and US/Eastern, and one for Tokyo and Seoul.
    assert_eq!(world.mailer.call_count(), 2);
}

#[tokio::test]
async fn time_zones_that_diverge_the_next_day_share_no_batch() {
    // London's clock is that of UTC until the next day, and then an hour ahead.
    let world = TestWorld::new().await;
    let day_before_dst = Millis::parse_rfc3339("2026-03-28T12:00:00Z").expect("a time");
    world.clock.advance(day_before_dst.since(world.clock.now()));
    queue_mails_to_zones(&world, &["UTC", "Europe/London", "UTC", "Europe/London"]).await;
    world.consume_all_once().await;
    assert_eq!((world.count_in_state("sent").await, world.mailer.call_count()), (4, 2));
}

/// Quiet hours are turned on after the first call, and at any hour they apply to one of these recipients.
///
/// An unaccepted batch is split. A batch in doubt must stay whole, so it finds no hour for its retry and becomes
/// `unknown`.
#[tokio::test]
async fn a_retried_batch_respects_the_quiet_hours_of_every_recipient() {
    struct Case {
        fault: &'static str,
        after_an_hour: [&'static str; 3],
        final_status: &'static str,
        accepted: usize,
    }
    let cases = [
        Case {
            fault: "rate_limit",
            after_an_hour: ["sent", "retry", "sent"],
            final_status: "sent",
            accepted: 3,
        },
        Case {
            fault: "accept_then_drop",
            after_an_hour: ["retry"; 3],
            final_status: "unknown",
            accepted: 3,
        },
    ];
    for Case {
        fault,
        after_an_hour,
        final_status,
        accepted,
    } in cases
    {
        let mut world = world_without_quiet_hours(&[]).await;
        let ids = queue_mails_to_zones(&world, &["America/New_York", "Europe/London", "Asia/Tokyo"]).await;
        world.mailer.fault_once(fault);
        world.consume_all_once().await;
        world.config = config_with(&[]);
        world.run_without_redelivery_for(HOUR, 5 * MINUTE).await;
        assert_eq!(world.statuses(&ids).await, after_an_hour, "{fault}");
        world.run_without_redelivery_for(24 * HOUR, 20 * MINUTE).await;
        assert_eq!(world.statuses(&ids).await, [final_status; 3], "{fault}");
        assert_message_ids_match(&world, &ids, accepted).await;
    }
}

#[tokio::test]
async fn batches_to_other_domains_do_not_wait_for_each_other() {
    const PEOPLE: usize = 200;
    let settings = [("PACE_PER_SECOND", "5"), ("PACE_PER_DOMAIN_PER_MINUTE", "60")];
    let world = TestWorld::with(config_with(&settings)).await;
    world.clock.wake_in_order();
    // Move to noon, outside the quiet hours.
    world.clock.advance(12 * HOUR);
    // Half of the recipients are in another time zone, so each hundred mails make two batches.
    let mails: Vec<Json> = (0..PEOPLE)
        .map(|number| {
            let mut mail = mail(&format!("c{number}"));
            mail["to"] = json!(format!("somebody@d{number}.example"));
            mail["timeZone"] = json!(if number % 2 == 0 { "Etc/GMT" } else { "Etc/GMT-2" });
            mail
        })
        .collect();
    for part in mails.chunks(100) {
        world.record(part).await;
    }
    let began = world.clock.now();
    world.tick().await;
    while world.mailer.accepted_count() < PEOPLE && world.clock.now().since(began) < 10 * MINUTE {
        if world.deliver_due().await == 0 {
            world.clock.advance(SECOND);
        }
    }
    let took = world.clock.now().since(began);
    assert_eq!((world.mailer.accepted_count(), world.mailer.call_count()), (PEOPLE, 4));
    assert!(took < 20 * SECOND, "{took:?}");
}
