//! Tests of sending a dead letter (a mail that could not go out and waits for an operator) again, which creates a copy.
//!
//! The app has only the original's id, so the status and events of that id must reflect all copies. For example, if the
//! copy to Ada is sent and the copy to Bo fails, the app gets `email.sent` and no failure.
//!
//! Making a copy cancels the original. But a database may hold an *open original*, which is still a dead letter or
//! waits, and which a migration ends. `reopen_as_dead_letter` recreates such data.
//!
//! The original goes to `n0@example.com`. Sending it again with `{}` keeps its recipients, and `only_to(..)` replaces
//! them.

use serde_json::{Value as Json, json};

use crate::migrations::run_part_again;
use crate::send_again::{request_copy, retry_dead_letter, run_half_an_hour, send_copy_and_deliver, sent_mails_contain};
use sealpost_testkit::{
    APP, SECOND, TestWorld, config_without_family, notice_with_key, operator_post, pipeline_dead_letters,
    status_and_code,
};

/// Returns the arguments that send the copy to `name` only.
fn only_to(name: &str) -> Json {
    json!({ "to": format!("{name}@example.com"), "whose": "1" })
}

fn to_somebody_else(name: &str) -> Json {
    json!({ "to": format!("{name}@example.com"), "whose": "nobody" })
}

fn same_recipients() -> Json {
    json!({})
}

async fn world_with_dead_letter() -> (TestWorld, String) {
    let mut world = TestWorld::new().await;
    let id = pipeline_dead_letters(&mut world, 1).await.remove(0);
    (world, id)
}

async fn world_with_dead_letter_for_two() -> (TestWorld, String) {
    let mut world = TestWorld::new().await;
    let mut intent = notice_with_key("n0");
    intent["to"] = json!(["ada@example.com", "bo@example.com"]);
    let id = world.record_one(intent).await;
    dead_letter_queued_notices(&mut world).await;
    (world, id)
}

/// Turns the queued notices into dead letters, by consuming them with settings that lack their family.
pub async fn dead_letter_queued_notices(world: &mut TestWorld) {
    let original_config = world.config.clone();
    world.config = config_without_family("notice", &original_config);
    world.consume_all_once().await;
    world.config = original_config;
}

/// Sends the mail again and makes the copy a dead letter. Returns the copy's id.
async fn dead_copy(world: &mut TestWorld, id: &str, arguments: Json) -> String {
    let copy = request_copy(world, id, arguments).await.body["id"].take();
    dead_letter_queued_notices(world).await;
    let copy = copy.as_str().unwrap();
    assert_eq!(world.status(copy).await, "dead_letter");
    copy.to_owned()
}

/// Sends the mail again and has the provider refuse the copy. Returns the copy's id.
async fn failed_copy(world: &TestWorld, id: &str, arguments: Json) -> String {
    world.mailer.fault_once("refuse");
    let copy = send_copy_and_deliver(world, id, arguments).await;
    assert_eq!(world.status(&copy).await, "failed");
    copy
}

/// Resets every original to `dead_letter`.
pub async fn reopen_as_dead_letter(world: &TestWorld) {
    let reopen = "UPDATE outbox SET status = 'dead_letter', cause = 'outbox_id_unclaimed', dead_class = 'pipeline',
      settled_at = NULL, relay_at = NULL, next_attempt_at = NULL WHERE copy_of IS NULL";
    world.sql(reopen, vec![]).await;
    world.clock.advance(SECOND);
}

/// Has a dead letter wait again, as after a retry that did not look for copies.
async fn requeue(world: &TestWorld, id: &str) {
    let requeue = "UPDATE outbox SET status = 'retry', cause = 'retried_by_operator', dead_class = NULL,
      next_attempt_at = updated_at, relay_at = updated_at WHERE id = ?1";
    world.sql(requeue, vec![id.into()]).await;
}

async fn end_open_originals(world: &TestWorld) {
    run_part_again(world, 36, "WITH RECURSIVE", "DROP TRIGGER").await;
}

async fn own_state(world: &TestWorld, id: &str) -> String {
    let (status, cause) = world.state(id).await;
    format!("{status} {cause}")
}

async fn status_for_app(world: &TestWorld, id: &str) -> Json {
    world.get(&format!("/v1/intents?ids={id}"), APP).await.body["intents"][0]["status"].take()
}

/// The types of the app's events after the first, which is that of the dead letter.
async fn later_event_types(world: &TestWorld) -> Vec<Json> {
    let events = world.get("/v1/events", APP).await.body["items"].take();
    let later = events.as_array().unwrap().iter().skip(1);
    later.map(|event| event["type"].clone()).collect()
}

#[tokio::test]
async fn the_app_stops_the_waiting_copy_of_an_open_original() {
    for operator_canceled_original in [false, true] {
        let (world, id) = world_with_dead_letter().await;
        let copy = request_copy(&world, &id, same_recipients()).await.body["id"].take();
        reopen_as_dead_letter(&world).await;
        if operator_canceled_original {
            operator_post(&world, &format!("/v1/intents/{id}/cancel"), &json!({})).await;
        }
        assert_eq!(world.cancel(&id).await.body["canceled"], true);
        run_half_an_hour(&world).await;
        assert_eq!(world.status(copy.as_str().unwrap()).await, "canceled");
        assert_eq!(world.mailer.accepted_count(), 0);
    }
}

#[tokio::test]
async fn a_cancel_reports_the_sent_copy_of_an_open_original() {
    let (world, id) = world_with_dead_letter().await;
    send_copy_and_deliver(&world, &id, same_recipients()).await;
    reopen_as_dead_letter(&world).await;
    for _ in ["at first", "repeated"] {
        let response = world.cancel(&id).await.body;
        assert_eq!(response, json!({ "id": id, "canceled": false, "status": "sent" }));
        assert_eq!(status_for_app(&world, &id).await, "sent");
    }
}

#[tokio::test]
async fn the_failure_of_a_copy_of_an_open_original_stays_in_the_feed() {
    for is_canceled in [false, true] {
        let (world, id) = world_with_dead_letter().await;
        failed_copy(&world, &id, same_recipients()).await;
        reopen_as_dead_letter(&world).await;
        if is_canceled {
            assert_eq!(world.cancel(&id).await.body["canceled"], true);
            assert_eq!(status_for_app(&world, &id).await, "canceled");
        } else {
            send_copy_and_deliver(&world, &id, same_recipients()).await;
        }
        assert!(later_event_types(&world).await.contains(&json!("email.failed")));
    }
}

#[tokio::test]
async fn the_migration_cancels_an_open_original_whose_recipients_all_have_a_copy() {
    for (waits, is_copy_sent) in [(false, false), (false, true), (true, false), (true, true)] {
        let (world, id) = world_with_dead_letter_for_two().await;
        request_copy(&world, &id, same_recipients()).await;
        if is_copy_sent {
            run_half_an_hour(&world).await;
        }
        reopen_as_dead_letter(&world).await;
        if waits {
            requeue(&world, &id).await;
        }
        end_open_originals(&world).await;
        assert_eq!(own_state(&world, &id).await, "canceled replaced_by_copy");
        run_half_an_hour(&world).await;
        assert_eq!(world.mailer.accepted_count(), 1);
        assert_eq!(status_for_app(&world, &id).await, "sent");
    }
}

#[tokio::test]
async fn the_migration_leaves_an_open_original_whose_copy_has_failed() {
    let (world, id) = world_with_dead_letter().await;
    failed_copy(&world, &id, same_recipients()).await;
    reopen_as_dead_letter(&world).await;
    end_open_originals(&world).await;
    run_half_an_hour(&world).await;
    assert_eq!(world.status(&id).await, "sent");
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn no_retry_sends_a_dead_letter_whose_copy_has_gone_out() {
    let (world, id) = world_with_dead_letter().await;
    send_copy_and_deliver(&world, &id, same_recipients()).await;
    reopen_as_dead_letter(&world).await;
    assert_eq!(retry_dead_letter(&world, &id).await, "stays");
    run_half_an_hour(&world).await;
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn a_mended_dead_copy_goes_out_unless_its_recipient_has_another() {
    for (second_to, to_first) in [("eve", vec![false, true]), ("n0", vec![true])] {
        let mut world = TestWorld::new().await;
        let failed = world.record_one(notice_with_key("n0")).await;
        world.mailer.fault_once("refuse");
        world.deliver_all_due().await;
        dead_copy(&mut world, &failed, same_recipients()).await;
        send_copy_and_deliver(&world, &failed, to_somebody_else(second_to)).await;
        run_half_an_hour(&world).await;
        assert_eq!(sent_mails_contain(&world, "n0@example.com"), to_first, "{second_to}");
    }
}

#[tokio::test]
async fn an_open_original_whose_copy_went_to_somebody_else_still_goes_out() {
    let (world, id) = world_with_dead_letter().await;
    send_copy_and_deliver(&world, &id, to_somebody_else("eve")).await;
    reopen_as_dead_letter(&world).await;
    end_open_originals(&world).await;
    run_half_an_hour(&world).await;
    assert_eq!(sent_mails_contain(&world, "n0@example.com"), [false, true]);
}

#[tokio::test]
async fn the_migration_leaves_one_of_two_copies_to_the_same_recipient() {
    for (first_waits, is_second_sent) in [(false, false), (false, true), (true, false), (true, true)] {
        let (mut world, id) = world_with_dead_letter().await;
        let first = dead_copy(&mut world, &id, same_recipients()).await;
        // Hide the first copy from the check that would refuse the second.
        let link = "UPDATE outbox SET copy_of = nullif(?2, '') WHERE id = ?1";
        world.sql(link, vec![first.clone().into(), "".into()]).await;
        assert_eq!(request_copy(&world, &id, same_recipients()).await.status, 202);
        if is_second_sent {
            world.deliver_all_due().await;
        }
        world.sql(link, vec![first.clone().into(), id.clone().into()]).await;
        reopen_as_dead_letter(&world).await;
        if first_waits {
            requeue(&world, &first).await;
        }
        end_open_originals(&world).await;
        assert_eq!(own_state(&world, &first).await, "canceled replaced_by_copy");
        run_half_an_hour(&world).await;
        assert_eq!(world.mailer.accepted_count(), 1);
    }
}

#[tokio::test]
async fn a_failed_copy_is_not_retried_once_its_second_recipient_has_another() {
    for is_other_sent in [false, true] {
        let (world, id) = world_with_dead_letter_for_two().await;
        let for_both = failed_copy(&world, &id, same_recipients()).await;
        if is_other_sent {
            send_copy_and_deliver(&world, &id, only_to("bo")).await;
        } else {
            failed_copy(&world, &id, only_to("bo")).await;
        }
        let retry = json!({ "scope": "failed", "note": "The template is mended." });
        let response = operator_post(&world, "/v1/queues/main/retry-dead", &retry).await;
        assert_eq!(response.status, 200, "{}", response.body);
        run_half_an_hour(&world).await;
        assert_eq!(world.status(&for_both).await, "failed");
        assert_eq!(sent_mails_contain(&world, "bo@example.com"), [true]);
    }
}

#[tokio::test]
async fn a_mail_that_went_to_one_of_its_recipients_stays_sent() {
    let (world, id) = world_with_dead_letter_for_two().await;
    send_copy_and_deliver(&world, &id, only_to("ada")).await;
    let for_bo = failed_copy(&world, &id, only_to("bo")).await;
    failed_copy(&world, &id, only_to("eve")).await;
    // Bo's copy has an id of its own.
    assert_eq!(
        later_event_types(&world).await,
        ["email.delivery_delayed", "email.sent", "email.failed"]
    );
    assert_eq!(
        [status_for_app(&world, &id).await, status_for_app(&world, &for_bo).await],
        ["sent", "failed"]
    );
}

#[tokio::test]
async fn after_the_migration_an_open_original_with_a_copy_for_some_recipients_waits_for_a_person() {
    let (world, id) = world_with_dead_letter_for_two().await;
    send_copy_and_deliver(&world, &id, only_to("ada")).await;
    reopen_as_dead_letter(&world).await;
    requeue(&world, &id).await;
    end_open_originals(&world).await;
    // Only Ada got a copy. A retry would mail her twice and a cancel would leave Bo out, so an operator must decide.
    assert_eq!(retry_dead_letter(&world, &id).await, "stays");
    run_half_an_hour(&world).await;
    let events = world.mail_details(&id).await["events"].take();
    run_half_an_hour(&world).await;
    assert_eq!(world.mail_details(&id).await["events"], events, "it is left alone");
    assert_eq!(status_for_app(&world, &id).await, "sent");
    assert_eq!(world.cause(&id).await, "partly_sent_again");
    send_copy_and_deliver(&world, &id, only_to("bo")).await;
    // Each array has an entry for each sent mail: the first went to Ada only, and the second to Bo only.
    assert_eq!(sent_mails_contain(&world, "ada@example.com"), [true, false]);
    assert_eq!(sent_mails_contain(&world, "bo@example.com"), [false, true]);
}

#[tokio::test]
async fn the_app_gets_no_failure_event_if_another_copy_was_sent() {
    let (mut world, id) = world_with_dead_letter().await;
    send_copy_and_deliver(&world, &id, same_recipients()).await;
    failed_copy(&world, &id, only_to("eve")).await;
    let dead = dead_copy(&mut world, &id, only_to("typo")).await;
    failed_copy(&world, &dead, only_to("bob")).await;
    assert_eq!(
        later_event_types(&world).await,
        ["email.delivery_delayed", "email.sent"]
    );
}

#[tokio::test]
async fn the_app_gets_a_lasting_failure_event_once_every_copy_has_failed() {
    let (mut world, id) = world_with_dead_letter().await;
    let dead = dead_copy(&mut world, &id, same_recipients()).await;
    failed_copy(&world, &id, only_to("eve")).await;
    // The first copy is a dead letter and may still go out, so the second copy's failure is not reported.
    assert_eq!(
        later_event_types(&world).await,
        ["email.delivery_delayed", "sealpost.dead_letter"]
    );
    failed_copy(&world, &dead, same_recipients()).await;
    assert_eq!(
        later_event_types(&world).await,
        [
            "email.delivery_delayed",
            "sealpost.dead_letter",
            "email.delivery_delayed",
            "email.failed"
        ]
    );
    send_copy_and_deliver(&world, &id, same_recipients()).await;
    assert_eq!(
        later_event_types(&world).await[3..],
        ["email.failed", "email.delivery_delayed", "email.sent"]
    );
}

#[tokio::test]
async fn canceling_an_open_copy_succeeds_although_a_later_copy_failed() {
    let (mut world, id) = world_with_dead_letter().await;
    let first = dead_copy(&mut world, &id, same_recipients()).await;
    failed_copy(&world, &id, only_to("eve")).await;
    for _ in ["at first", "repeated"] {
        assert_eq!(world.cancel(&id).await.body["canceled"], true);
        world.clock.advance(SECOND);
    }
    assert_eq!(world.status(&first).await, "canceled");
}

#[tokio::test]
async fn a_failed_copy_cannot_be_redirected_to_a_recipient_who_already_got_a_copy() {
    for is_dead in [true, false] {
        let (mut world, id) = world_with_dead_letter().await;
        let mistyped = match is_dead {
            true => dead_copy(&mut world, &id, only_to("typo")).await,
            false => failed_copy(&world, &id, only_to("typo")).await,
        };
        let sent = send_copy_and_deliver(&world, &id, same_recipients()).await;
        // The original recipient has just been sent a copy, so the mistyped one cannot be redirected to them.
        let second = request_copy(&world, &mistyped, only_to("n0")).await;
        assert_eq!(status_and_code(&second), (409, "already_sent_again"));
        // A deliberate second mail is still possible, by copying the copy that was sent.
        let second_copy = dead_copy(&mut world, &sent, same_recipients()).await;
        send_copy_and_deliver(&world, &second_copy, same_recipients()).await;
        assert_eq!(sent_mails_contain(&world, "n0@example.com"), [true, true]);
    }
}
