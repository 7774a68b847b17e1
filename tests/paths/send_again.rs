//! Tests of the operation `send-again`, by which an operator sends a copy of a finished mail.
//!
//! The copy is a new mail that obeys the original's rules. A request with an `orderId` (its idempotency key) makes only
//! one copy. The copy of a dead letter replaces the original, so that only one of them goes out.
//!
//! A dead letter is a mail that could not go out and waits for an operator. Most here lacked their family for a while,
//! so the relay would retry them. The test mail goes to `n0@example.com`.

use sealpost::http::Response;
use serde_json::{Value as Json, json};

use crate::erasure::{ERIKA, OLAF, olafs_mail};
use crate::message::{mail_with_secret_link, message, send};
use sealpost_testkit::{
    APP, DAY, DatabaseFault, MINUTE, TestWorld, config_with, config_without_family, file, forget_address, message_ids,
    notice_with_key, operator_get, operator_post, pipeline_dead_letters, post_provider_event, report_intent, state,
    status_and_code, tokens_of, unknown_mail, world_with_sent_mail,
};

/// Calls `send-again` for a mail, without running the consumer.
pub async fn request_copy(world: &TestWorld, id: &str, arguments: Json) -> Response {
    operator_post(world, &format!("/v1/intents/{id}/send-again"), &arguments).await
}

/// Calls `send-again`, runs the consumer, and returns the copy's id.
pub async fn send_copy_and_deliver(world: &TestWorld, id: &str, arguments: Json) -> String {
    let response = request_copy(world, id, arguments).await;
    assert_eq!(response.status, 202, "{}", response.body);
    world.consume_all_once().await;
    response.body["id"].as_str().unwrap().to_owned()
}

/// For each mail that went out, whether its addresses or headers have this text.
pub fn sent_mails_contain(world: &TestWorld, text: &str) -> Vec<bool> {
    let mails = world.mailer.accepted_json();
    mails.iter().map(|mail| mail.to_string().contains(text)).collect()
}

#[tokio::test]
async fn each_operation_id_makes_one_copy_even_if_its_response_is_lost() {
    let (world, id, _) = world_with_sent_mail().await;
    let path = format!("/v1/intents/{id}/send-again");
    assert_eq!(world.post(&path, APP, &json!({})).await.status, 401);
    let with_order_id = json!({ "orderId": "ticket-0001" });
    // The operation reads and then writes. Lose the response to the write.
    world.transport.fault_next(DatabaseFault::Pass);
    world.transport.fault_next(DatabaseFault::LoseResponse);
    assert_eq!(
        status_and_code(&request_copy(&world, &id, with_order_id.clone()).await),
        (503, "database_ambiguous")
    );
    world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
    // The ids of other operations are forgotten within three days, but this one must be kept.
    world.clock.advance(3 * DAY);
    world.tick().await;
    let repeated = request_copy(&world, &id, with_order_id).await;
    assert_eq!((repeated.status, &repeated.body["duplicate"]), (200, &json!(true)));
    let second = repeated.body["id"].as_str().unwrap();
    // The same id cannot be reused for another address or another mail.
    let elsewhere = json!({ "orderId": "ticket-0001", "to": "eve@example.com" });
    assert_eq!(
        status_and_code(&request_copy(&world, &id, elsewhere).await),
        (409, "order_known")
    );
    let third = send_copy_and_deliver(&world, &id, json!({ "orderId": "ticket-0002" })).await;
    let for_another_mail = request_copy(&world, second, json!({ "orderId": "ticket-0002" })).await;
    assert_eq!(status_and_code(&for_another_mail), (409, "order_known"));

    let mails = world.mailer.accepted_texts();
    assert_eq!(mails, [mails[0].as_str(); 3]);
    assert_eq!(world.mail_details(second).await["resendOf"], id);
    // `message` shows a mail to an operator, which the audit log records as `message_revealed`.
    assert_eq!(message(&world, &id).await["sentAgainAs"], json!([second, third]));
    let log = operator_get(&world, "/v1/audit?first=oldest").await.body["items"].clone();
    let actions = [0, 1, 2].map(|at| log[at]["action"].as_str().unwrap());
    assert_eq!(actions, ["mail_sent_again", "mail_sent_again", "message_revealed"]);
    assert_eq!(
        world.record(&[notice_with_key("n0")]).await,
        [id],
        "the key stays with the first"
    );
}

#[tokio::test]
async fn a_copy_goes_only_to_the_corrected_address_and_its_files_outlast_the_original() {
    let world = TestWorld::new().await.with_file_store();
    let mut intent = report_intent("w1", json!([file("small.pdf", 4), file("large.pdf", 70_000)]));
    intent["cc"] = json!("eve@example.com");
    let id = send(&world, intent).await;
    // A pause holds the copy while the original's data is erased and the seven-day retention passes.
    world.pause("report", 9 * DAY).await;
    let new = send_copy_and_deliver(&world, &id, json!({ "to": "ada@example.org", "whose": "1" })).await;
    let forget = async |address: &str| forget_address(&world, address).await;
    assert_eq!(forget("ada@example.com").await.body["removed"]["attachments"], 2);
    world.clock.advance(8 * DAY);
    world.tick().await;
    world.lift_pause("report").await;
    world.consume_all_once().await;
    assert_eq!(world.status(&new).await, "sent");
    let mails = world.mailer.accepted_json();
    assert_eq!(mails[1]["to"], json!(["\"Ada\" <ada@example.org>"]));
    assert_eq!(mails[1]["attachments"].as_array().unwrap().len(), 2);
    assert_eq!(mails[1]["attachments"], mails[0]["attachments"]);
    assert_eq!(sent_mails_contain(&world, "eve@example.com"), [true, false]);
    assert_eq!(forget("ada@example.org").await.body["removed"]["letters"], 1);
    assert_eq!(world.files().keys(), [] as [&str; 0]);
}

#[tokio::test]
async fn no_copy_goes_to_a_suppressed_or_disallowed_address() {
    let (mut world, id, _) = world_with_sent_mail().await;
    for address in ["n0@example.com", "eve@example.com"] {
        world.suppress(address).await;
    }
    for arguments in [
        json!({}),
        json!({ "to": "Eve@example.com", "whose": "1" }),
        json!({ "dryRun": true }),
    ] {
        assert_eq!(
            status_and_code(&request_copy(&world, &id, arguments).await),
            (409, "recipient_suppressed")
        );
    }
    world.config = config_with(&[("ALLOWED_RECIPIENTS", "team@example.com")]);
    let new = send_copy_and_deliver(&world, &id, json!({ "to": "stranger@example.com", "whose": "1" })).await;
    assert_eq!(world.cause(&new).await, "recipient_not_allowed");
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn a_one_time_link_goes_to_no_other_address_and_no_mail_after_its_window() {
    let world = TestWorld::new().await;
    let id = send(&world, mail_with_secret_link()).await;
    let options = message(&world, &id).await["sendAgain"].clone();
    assert_eq!(
        options,
        json!({ "possible": true, "toAnotherAddress": false, "why": null })
    );
    let elsewhere = request_copy(&world, &id, json!({ "to": "eve@example.com", "whose": "1" })).await;
    assert_eq!(status_and_code(&elsewhere), (409, "secret_for_other_recipient"));
    send_copy_and_deliver(&world, &id, json!({ "to": "ada@example.com" })).await;
    world.tick().await;
    world.consume_all_once().await;
    let mails = world.mailer.accepted_texts();
    assert_eq!(mails, [mails[0].as_str(); 2]);
    world.clock.advance(2 * DAY);
    assert_eq!(
        status_and_code(&request_copy(&world, &id, json!({})).await),
        (409, "window_closed")
    );
}

#[tokio::test]
async fn a_mail_that_is_not_finished_or_whose_text_is_gone_is_refused() {
    let world = TestWorld::new().await;
    let unknown = unknown_mail(&world).await;
    let ids = world.record(&["waits", "forgotten", "old"].map(notice_with_key)).await;
    world.deliver_ids(&[&ids[1], &ids[2]]).await;
    forget_address(&world, "forgotten@example.com").await;
    let wrong = request_copy(&world, &ids[2], json!({ "to": "a@example.com\r\nBcc: b@example.com" })).await;
    assert_eq!(status_and_code(&wrong), (422, "address_invalid"));
    world.clock.advance(8 * DAY);
    world.tick().await;
    for (id, code) in [
        (&unknown, "not_finished"),
        (&ids[0], "not_finished"),
        (&ids[1], "letter_gone"),
        (&ids[2], "letter_gone"),
    ] {
        let response = request_copy(&world, id, json!({})).await;
        assert_eq!(status_and_code(&response), (409, code));
        assert_eq!(message(&world, id).await["sendAgain"]["why"], response.body["detail"]);
    }
}

#[tokio::test]
async fn a_person_who_is_forgotten_between_the_read_and_the_write_gets_no_copy() {
    for person in [OLAF, ERIKA] {
        let world = TestWorld::new().await;
        let id = world.record_one(olafs_mail("invoice")).await;
        world.consume_all_once().await;
        world.transport.reset_round_trips();
        // Intercept the operation's write, and let it reach the database only after the person's data is erased.
        world.transport.fault_next(DatabaseFault::Pass);
        world.transport.fault_next(DatabaseFault::Pass);
        world.transport.fault_next(DatabaseFault::Refuse);
        request_copy(&world, &id, json!({})).await;
        let write = world.transport.bodies().pop().unwrap();
        forget_address(&world, person).await;
        let before = world.dump_database().await;
        assert!(write.contains("copy_of = "));
        world.transport.execute_delayed(&write);
        assert_eq!(world.dump_database().await, before);
        assert_eq!(world.sql("SELECT 1 FROM outbox", vec![]).await.len(), 1);
    }
}

#[tokio::test]
async fn the_new_mail_belongs_to_the_app_of_the_first_and_keeps_to_its_rules() {
    let tokens = tokens_of(&["shop", "blog"]);
    let config_with_rules = |rules| config_with(&[("PRODUCER_TOKENS", &tokens), ("PRODUCER_RULES", rules)]);
    let mut world = TestWorld::with(config_with_rules("shop: mails=own; blog: mails=own")).await;
    let email = world
        .post("/emails", "Bearer shop", &crate::emails::email("ada"))
        .await
        .body;
    let id = email["id"].as_str().unwrap();
    world.consume_all_once().await;
    let new = send_copy_and_deliver(&world, id, json!({})).await;
    assert_eq!(world.status(&new).await, "sent");
    for (token, status) in [("Bearer shop", 200), ("Bearer blog", 404)] {
        assert_eq!(world.get(&format!("/v1/intents/{new}"), token).await.status, status);
    }
    world.config = config_with_rules("shop: families=notice");
    assert_eq!(
        status_and_code(&request_copy(&world, id, json!({})).await),
        (409, "not_sendable")
    );
}

#[tokio::test]
async fn the_new_mail_does_not_repeat_a_message_id_that_a_mailbox_would_drop() {
    let world = TestWorld::new().await;
    let mut email = crate::emails::email("ada");
    email["headers"] = json!({ "Message-Id": "<own@example.com>", "X-Order": "order-7" });
    let email = world.post("/emails", APP, &email).await.body;
    world.consume_all_once().await;
    send_copy_and_deliver(&world, email["id"].as_str().unwrap(), json!({})).await;
    assert_eq!(sent_mails_contain(&world, "own@example.com"), [true, false]);
    assert_eq!(sent_mails_contain(&world, "order-7"), [true, true]);
}

/// Calls `retry-dead` for one mail, and returns its result.
pub async fn retry_dead_letter(world: &TestWorld, id: &str) -> Json {
    let response = operator_post(world, "/v1/queues/main/retry-dead", &json!({ "ids": [id] })).await;
    response.body["items"][0]["result"].clone()
}

/// Runs for half an hour, which is long enough for the relay to retry the dead letters that it can read.
pub async fn run_half_an_hour(world: &TestWorld) {
    world.run_without_redelivery_for(30 * MINUTE, 10 * MINUTE).await;
}

fn replaced() -> (String, String) {
    state("canceled", "replaced_by_copy")
}

#[tokio::test]
async fn the_copy_of_a_dead_letter_takes_its_place() {
    let mut world = TestWorld::new().await;
    let id = pipeline_dead_letters(&mut world, 1).await.remove(0);
    let copy = request_copy(&world, &id, json!({})).await.body;
    assert_eq!(
        (&copy["replacesDeadLetter"], world.state(&id).await),
        (&json!(true), replaced())
    );
    assert_eq!(retry_dead_letter(&world, &id).await, "not_dead");
    // An operator who cancels the replaced original does not cancel the copy.
    operator_post(&world, &format!("/v1/intents/{id}/cancel"), &json!({})).await;
    for _ in ["while the copy waits", "after it was sent"] {
        assert_eq!(
            status_and_code(&request_copy(&world, &id, json!({})).await),
            (409, "already_sent_again")
        );
        run_half_an_hour(&world).await;
    }
    assert_eq!(sent_mails_contain(&world, "n0@example.com"), [true]);
    send_copy_and_deliver(&world, &id, json!({ "to": "eve@example.com", "whose": "1" })).await;
    assert_eq!(sent_mails_contain(&world, "n0@example.com"), [true, false]);
}

#[tokio::test]
async fn the_app_cancels_the_copy_of_its_dead_letter_and_an_operator_can_make_another() {
    let mut world = TestWorld::new().await;
    let id = pipeline_dead_letters(&mut world, 1).await.remove(0);
    request_copy(&world, &id, json!({})).await;
    assert_eq!(world.cancel(&id).await.body["canceled"], true);
    run_half_an_hour(&world).await;
    assert_eq!(world.mailer.accepted_count(), 0);
    send_copy_and_deliver(&world, &id, json!({})).await;
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn a_race_between_a_retry_and_a_copy_sends_one_mail() {
    for copy_is_late in [true, false] {
        let mut world = TestWorld::new().await;
        let id = pipeline_dead_letters(&mut world, 1).await.remove(0);
        let run_operation = async |is_copy: bool| match is_copy {
            true => drop(request_copy(&world, &id, json!({})).await),
            false => drop(retry_dead_letter(&world, &id).await),
        };
        world.transport.reset_round_trips();
        // Intercept one operation's write, and let it reach the database after the other has finished.
        world.transport.fault_next(DatabaseFault::Pass);
        world.transport.fault_next(DatabaseFault::Refuse);
        run_operation(copy_is_late).await;
        let write = world.transport.bodies().pop().unwrap();
        assert!(write.contains("UPDATE outbox"));
        run_operation(!copy_is_late).await;
        run_half_an_hour(&world).await;
        world.transport.execute_delayed(&write);
        run_half_an_hour(&world).await;
        assert_eq!(world.mailer.accepted_count(), 1);
    }
}

#[tokio::test]
async fn the_app_sees_the_copy_of_its_dead_letter_under_the_original_id() {
    let mut world = TestWorld::new().await;
    let id = pipeline_dead_letters(&mut world, 1).await.remove(0);
    send_copy_and_deliver(&world, &id, json!({})).await;
    let app_token = APP;
    let events = world.get("/v1/events", app_token).await.body["items"].take();
    let reported = events.as_array().unwrap().iter();
    let reported: Vec<_> = reported
        .map(|event| json!([event["type"], event["data"]["email_id"]]))
        .collect();
    assert_eq!(
        reported,
        [
            json!(["sealpost.dead_letter", id]),
            json!(["email.delivery_delayed", id]),
            json!(["email.sent", id])
        ]
    );
    let repeated = json!({ "intents": [notice_with_key("n0")] });
    for response in [
        world.get(&format!("/v1/intents?ids={id}"), app_token).await,
        world.post("/v1/intents", app_token, &repeated).await,
    ] {
        let mail = &response.body["intents"][0];
        assert_eq!(json!([mail["id"], mail["status"]]), json!([id, "sent"]));
    }
}

#[tokio::test]
async fn the_copy_of_a_dead_resend_ends_when_the_first_mail_proves_to_be_sent() {
    let mut world = TestWorld::new().await;
    // An operator resends a mail whose outcome is unknown. The resend becomes a dead letter and is copied. Then a
    // provider event shows that the first mail did arrive.
    let first = unknown_mail(&world).await;
    let verdict = json!({ "verdict": "send_again", "note": "it matters" });
    let resend = operator_post(&world, &format!("/v1/unknown/{first}/resolve"), &verdict)
        .await
        .body;
    let original_config = world.config.clone();
    world.config = config_without_family("notice", &original_config);
    world.consume_all_once().await;
    world.config = original_config;
    let copy = request_copy(&world, resend["id"].as_str().unwrap(), json!({}))
        .await
        .body;
    let message_id = message_ids(&world).remove(0);
    post_provider_event(&world, "evt_1", &message_id, "email.delivered", json!({})).await;
    run_half_an_hour(&world).await;
    assert_eq!(world.cause(copy["id"].as_str().unwrap()).await, "first_was_sent");
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn a_dead_letter_stays_sent_when_further_copies_fail_or_wait() {
    let mut world = TestWorld::new().await;
    let id = pipeline_dead_letters(&mut world, 1).await.remove(0);
    send_copy_and_deliver(&world, &id, json!({})).await;
    world.mailer.fault_once("refuse");
    let second_copy = send_copy_and_deliver(&world, &id, json!({ "to": "eve@example.com", "whose": "1" })).await;
    assert_eq!(world.status(&second_copy).await, "failed");
    assert_eq!(
        request_copy(&world, &id, json!({ "to": "bob@example.com", "whose": "1" }))
            .await
            .status,
        202
    );
    let reported = world.get(&format!("/v1/intents?ids={id}"), APP).await.body;
    assert_eq!(reported["intents"][0]["status"], "sent");
}

#[tokio::test]
async fn the_dry_run_of_a_replay_reports_the_state_of_a_dead_letters_copy() {
    let mut world = TestWorld::new().await;
    let id = pipeline_dead_letters(&mut world, 1).await.remove(0);
    send_copy_and_deliver(&world, &id, json!({})).await;
    let replay = json!({ "batch": "b", "dryRun": true, "intents": [notice_with_key("n0")] });
    let response = world.post("/v1/replays", APP, &replay).await.body;
    assert_eq!(response["forecast"]["known"]["samples"][0]["status"], "sent");
}

/// `/emails` is the API that imitates the provider Resend.
#[tokio::test]
async fn resends_api_names_only_those_who_got_the_copy_of_a_dead_letter() {
    for arguments in [json!({}), json!({ "to": "ada@example.com" })] {
        let world = TestWorld::with(config_with(&[("PROVIDER", "cloudflare"), ("EMAIL", "a binding")])).await;
        let mut email = crate::emails::email("ada");
        email["to"] = json!(["ada@example.com", "bo@example.com"]);
        // Cloudflare refuses the mail without saying which recipient is suppressed.
        world.mailer.fail_binding_once("E_RECIPIENT_SUPPRESSED");
        let email = world.post("/emails", APP, &email).await.body;
        let id = email["id"].as_str().unwrap();
        world.consume_all_once().await;
        assert_eq!(world.status(id).await, "dead_letter");
        world.suppress("bo@example.com").await;
        send_copy_and_deliver(&world, id, arguments).await;
        let one = world.get(&format!("/emails/{id}"), APP).await.body;
        let list = world.get("/emails", APP).await.body;
        for shown in [&one, &list["data"][0]] {
            assert_eq!(
                json!([shown["id"], shown["last_event"], shown["to"]]),
                json!([id, "sent", ["ada@example.com"]])
            );
        }
    }
}
