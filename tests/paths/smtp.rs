//! Tests of how an SMTP server's replies affect mails and pauses, and that nothing waits for delivery events, which
//! SMTP lacks. Here the outcome of each SMTP dialogue is scripted; the protocol itself is tested beside the client's
//! code.

use sealpost::ports::CallResult;
use sealpost_testkit::{
    DAY, HOUR, MINUTE, SECOND, TestWorld, config_with, list_items, notice_to, notice_with_key, ok, operator_get,
    operator_post, state,
};
use serde_json::{Value as Json, json};

/// Stands for the reply code when the server sends no reply.
pub const NO_REPLY: u16 = 0;

pub const SMTP_PROVIDER: (&str, &str) = ("PROVIDER", "smtp");
pub const SMTP_URL: (&str, &str) = ("SMTP_URL", "smtp://127.0.0.1:2525");
pub const SETTINGS: &[(&str, &str)] = &[SMTP_PROVIDER, SMTP_URL, ("WEBHOOK_SECRETS", "")];

const ONE_AT_A_TIME: &[(&str, &str)] = &[("CALLS_AT_ONCE", "1"), ("SUBREQUEST_BUDGET", "50")];

/// Scripts the next SMTP dialogue to end at `step` with the reply `code`. `End` is the step after the content.
///
/// `refused` lists the recipients that the server refused on the way, each with the reply's text.
pub fn script_dialogue(world: &TestWorld, step: &str, code: u16, refused: &[(&str, &str)]) {
    let refused = Vec::from_iter(
        refused
            .iter()
            .map(|(email, text)| json!([email, { "code": 550, "text": text }])),
    );
    let id = format!("m{}", world.mailer.call_count() + world.mailer.responses.borrow().len());
    let report = json!({ "id": id, "step": step, "reply": { "code": code, "text": "" }, "refused": refused });
    world.mailer.script_response(code, &report);
}

/// Scripts the next SMTP dialogue to accept the mail.
pub fn script_acceptance(world: &TestWorld) {
    script_dialogue(world, "End", 250, &[]);
}

/// Sends a mail that the server accepts for only one of its three recipients. Returns its id.
pub async fn send_partly_refused_mail(world: &TestWorld) -> String {
    let mail = notice_to(
        "several",
        json!(["nobody@example.com", "ada@example.com", "full@example.com"]),
    );
    let id = world.record_one(mail).await;
    script_dialogue(
        world,
        "End",
        250,
        &[
            ("nobody@example.com", "5.1.1 User unknown"),
            ("full@example.com", "5.2.2 Mailbox full"),
        ],
    );
    world.deliver_ids(&[&id]).await;
    id
}

#[tokio::test]
async fn refused_recipients_are_left_out_and_only_one_who_does_not_exist_is_suppressed() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let id = send_partly_refused_mail(&world).await;
    let timeline = operator_get(&world, &format!("/v1/intents/{id}/timeline")).await.body;
    let states = Vec::from_iter(
        timeline["recipients"]
            .as_array()
            .unwrap()
            .iter()
            .map(|recipient| (&recipient["state"], &recipient["leftOut"])),
    );
    assert_eq!(
        json!(states),
        json!([["bounced", true], ["sent", false], ["bounced", true]])
    );
    // Only nobody@ was suppressed, so a new mail to full@ reaches the server. This time it is refused as nonexistent.
    let ids = world
        .record(&[notice_to("a", "nobody@example.com"), notice_to("b", "full@example.com")])
        .await;
    script_dialogue(&world, "Recipient", 550, &[("full@example.com", "No such user")]);
    world.consume_all_once().await;
    assert_eq!(world.status(&ids[0]).await, "suppressed");
    assert_eq!(world.state(&ids[1]).await, state("failed", "recipient_unknown"));
    assert_eq!(list_items(&world, "/v1/suppressions").await.len(), 2);
}

/// Scripts the next `times` dialogues to end with a 554 that gives no reason.
pub fn script_unexplained_refusals(world: &TestWorld, times: usize) {
    for _ in 0..times {
        script_dialogue(world, "End", 554, &[]);
    }
}

#[tokio::test]
async fn repeated_unexplained_refusals_pause_sending_with_an_alarm_and_lose_no_mail() {
    let world = TestWorld::with(config_with(&[SETTINGS, ONE_AT_A_TIME].concat())).await;
    let mails = (0..8).map(|number| notice_to(&format!("k{number}"), format!("p{number}@example.com")));
    let ids = world.record(&Vec::from_iter(mails)).await;
    script_unexplained_refusals(&world, 100);
    world.run_without_ticks(30 * SECOND).await;
    assert_eq!(world.mailer.call_count(), 8, "each gets its first attempt");
    world.tick().await;
    assert_eq!(list_items(&world, "/v1/alarms").await[0]["alarm"], "sending_paused");
    world.run_with_redelivery_for(HOUR / 3, 60 * SECOND).await;
    assert!(
        world.mailer.call_count() <= 8 + 20,
        "during the pause, at most one test mail a minute"
    );
    // Drop the remaining refusals: the server accepts again.
    world.mailer.responses.borrow_mut().clear();
    for _ in &ids {
        script_acceptance(&world);
    }
    // A refused mail waits five minutes at most, and then for the next tick.
    world.run_with_redelivery_for(310 * SECOND, 10 * SECOND).await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 8]);
    assert!(list_items(&world, "/v1/pauses").await.is_empty());
}

#[tokio::test]
async fn an_unexplained_refusal_uses_an_attempt_only_after_another_mail_was_accepted() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let id = world.record_notice().await;
    // Four refusals of one mail. Until the server accepts another mail, the fault may be the server's own.
    for (another_is_accepted_first, attempts_used) in [(false, 0), (false, 0), (true, 1), (false, 1)] {
        if another_is_accepted_first {
            script_acceptance(&world);
            world
                .deliver_ids(&[&world.record(&[notice_with_key("good")]).await[0]])
                .await;
        }
        script_unexplained_refusals(&world, 1);
        world.deliver_ids(&[&id]).await;
        assert_eq!(world.mail_details(&id).await["attemptCount"], attempts_used);
        world.clock.advance(HOUR);
    }
    assert!(list_items(&world, "/v1/pauses").await.is_empty());
}

/// The Worker crashes during the second mail's call. The server may have accepted that mail, so it ends as `unknown`
/// and is not retried.
#[tokio::test]
async fn a_crash_leaves_only_the_mail_unknown_that_was_handed_over() {
    let world = TestWorld::with(config_with(&[SETTINGS, ONE_AT_A_TIME].concat())).await;
    let ids = world.record_notices(6).await;
    for _ in &ids {
        script_acceptance(&world);
    }
    assert!(
        world
            .crash_in_batch_when(|| world.mailer.call_count() == 2, SECOND)
            .await
    );
    world.run_with_redelivery_for(2 * MINUTE, 10 * SECOND).await;
    assert_eq!(
        world.statuses(&ids).await,
        ["sent", "unknown", "sent", "sent", "sent", "sent"]
    );
    assert_eq!(world.mailer.call_count(), 6);
}

#[tokio::test]
async fn a_crash_during_the_next_mail_does_not_hide_whom_a_mail_has_left_out() {
    let world = TestWorld::with(config_with(&[SETTINGS, ONE_AT_A_TIME].concat())).await;
    let block = json!({ "address": "alan@example.com", "reason": "bounced" });
    ok(operator_post(&world, "/v1/suppressions", &block).await);
    let mut ids = Vec::new();
    for key in ["first", "second"] {
        let mut intent = notice_to(key, "ada@example.com");
        intent["cc"] = json!("alan@example.com");
        ids.push(world.record_one(intent).await);
        script_acceptance(&world);
    }
    let is_second_under_way = || world.mailer.call_count() == 2;
    assert!(world.crash_in_batch_when(is_second_under_way, SECOND).await);
    assert_eq!(world.mail_details(&ids[0]).await["delivery"], "suppressed");
}

#[tokio::test]
async fn an_unreachable_server_pauses_sending_briefly_and_uses_no_attempt() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let id = world.record_notice().await;
    script_dialogue(&world, "Greeting", NO_REPLY, &[]);
    world.deliver_all_due().await;
    let mail = world.mail_details(&id).await;
    assert_eq!(
        json!([mail["cause"], mail["lastError"], mail["attemptCount"]]),
        json!(["paused", "unreachable", 0])
    );
    script_acceptance(&world);
    world.run_without_ticks(6 * SECOND).await;
    assert_eq!(world.status(&id).await, "sent");
    assert!(list_items(&world, "/v1/pauses").await.is_empty());
}

#[tokio::test]
async fn a_mail_that_ends_every_connection_keeps_no_other_back() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let bad = world.record_one(notice_with_key("bad")).await;
    for _ in 0..8 {
        world.clock.advance(HOUR);
        script_dialogue(&world, "Recipient", 421, &[]);
        world.deliver_ids(&[&bad]).await;
    }
    let good = world.record_one(notice_with_key("good")).await;
    script_acceptance(&world);
    world.deliver_ids(&[&good]).await;
    assert_eq!(world.statuses(&[bad, good]).await, ["retry", "sent"]);
}

#[tokio::test]
async fn a_connection_lost_during_the_content_uses_no_attempt_and_moves_to_the_fallback() {
    // An empty setting means no fallback provider.
    for (fallback, expected) in [
        ("", state("retry", "unreachable")),
        ("resend", state("sent", "accepted")),
    ] {
        let world = TestWorld::with(config_with(&[&[("FALLBACK_PROVIDER", fallback)], SETTINGS].concat())).await;
        let id = world.record_notice().await;
        script_dialogue(&world, "Content", NO_REPLY, &[]);
        world.deliver_all_due().await;
        assert_eq!(world.mail_details(&id).await["attemptCount"], 0);
        world.run_without_ticks(2 * SECOND).await;
        assert_eq!(world.state(&id).await, expected);
    }
}

#[tokio::test]
async fn a_sender_that_is_refused_at_each_recipient_keeps_sending_paused() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let id = world.record_notice().await;
    for _ in 0..3 {
        let reply = json!({ "code": 553, "text": "5.7.1 Sender address rejected: not owned by user" });
        let report = json!({ "id": "m", "step": "Recipient", "reply": reply, "refused": [] });
        world.mailer.script_response(553, &report);
        world.run_with_redelivery_for(HOUR, HOUR).await;
        assert_eq!(world.state(&id).await, state("retry", "paused"));
    }
    assert_eq!(world.mailer.call_count(), 3);
}

#[tokio::test]
async fn a_connection_lost_during_the_content_does_not_pause_the_fallback() {
    let settings = [("PROVIDER", "resend"), ("FALLBACK_PROVIDER", "smtp"), SMTP_URL];
    let world = TestWorld::with(config_with(&settings)).await;
    let id = world.record_notice().await;
    // Resend refuses the API key, so the mail moves to SMTP, where the connection breaks. Only Resend stays paused.
    world.mailer.responses.borrow_mut().push_back(CallResult::Response {
        status: 401,
        headers: Vec::new(),
        body: Some(br#"{"statusCode":401,"name":"missing_api_key","message":""}"#.to_vec()),
    });
    script_dialogue(&world, "Content", NO_REPLY, &[]);
    world.deliver_ids(&[&id]).await;
    world.clock.advance(2 * SECOND);
    world.deliver_ids(&[&id]).await;
    assert_eq!(world.state(&id).await, state("retry", "unreachable"));
    let pauses = list_items(&world, "/v1/pauses").await;
    assert_eq!(
        Vec::from_iter(pauses.iter().map(|pause| &pause["scope"])),
        ["provider:resend"]
    );
}

#[tokio::test]
async fn a_refused_recipient_stays_left_out_when_the_last_reply_is_lost() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let ids = world
        .record(&[notice_to("a", json!(["no@example.com", "yes@example.com"]))])
        .await;
    script_dialogue(&world, "End", NO_REPLY, &[("no@example.com", "5.1.1 User unknown")]);
    world.consume_all_once().await;
    let mail = world.mail_details(&ids[0]).await;
    assert_eq!(
        json!([mail["status"], mail["recipientsLeftOut"]]),
        json!(["unknown", 1])
    );
    assert_eq!(list_items(&world, "/v1/suppressions").await.len(), 1);
}

#[tokio::test]
async fn missing_events_are_not_reported_for_a_provider_that_has_none() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let id = world.record_one(notice_with_key("a")).await;
    script_acceptance(&world);
    world.consume_all_once().await;
    world.clock.advance(DAY + 3 * HOUR);
    world.tick().await;
    assert_eq!(operator_get(&world, "/health").await.body["troubles"], json!([]));
    assert_eq!(list_items(&world, "/v1/undelivered").await, [] as [Json; 0]);
    // `notHeardOf` counts sent mails that lack an expected event.
    assert_eq!(list_items(&world, "/v1/reconciliation").await[0]["notHeardOf"], 0);
    assert_eq!(
        operator_get(&world, &format!("/v1/explain/{id}")).await.body["why"],
        "taken_without_reports"
    );
    assert_eq!(
        list_items(&world, "/v1/rates?family=notice").await[0]["reportsDelivery"],
        false
    );
}
