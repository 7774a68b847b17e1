//! Tests that `/health`, the alarms and the overview agree on whether mail flows. The simulation's days cover outages.

use sealpost_testkit::{
    HOUR, MINUTE, SECOND, TestWorld, config_with, list_items, notice_to, operator_get, policy_with, report_intent,
};
use serde_json::{Value as Json, json};

use crate::browser::Browser;
use crate::smtp::{SETTINGS, SMTP_PROVIDER, SMTP_URL, script_acceptance};

const SPAM: (&str, u16, &str) = ("End", 554, "5.7.1 Message rejected as spam");
pub const NO_DOMAIN: (&str, u16, &str) = ("Recipient", 450, "4.1.2 Recipient address rejected: Domain not found");
const FLOWS: [&str; 0] = [];

pub fn script(world: &TestWorld, (step, code, text): (&str, u16, &str)) {
    let report = json!({ "id": "m", "step": step, "reply": { "code": code, "text": text }, "refused": [] });
    world.mailer.script_response(code, &report);
}

/// Makes one attempt at a new mail, a second after the last.
pub async fn attempt(world: &TestWorld, intent: Json) -> String {
    world.clock.advance(SECOND);
    let id = world.record_one(intent).await;
    world.deliver_ids(&[&id]).await;
    id
}

fn notice(key: usize, person: usize) -> Json {
    notice_to(&format!("k{key}"), format!("p{person}@example.com"))
}

/// Runs a tick, and returns the codes on which `/health`, `causes` and the alarms agree.
pub async fn reported(world: &TestWorld) -> Vec<String> {
    world.tick().await;
    let alarms = list_items(world, "/v1/alarms").await;
    let codes = Vec::from_iter(alarms.iter().map(|alarm| alarm["alarm"].as_str().unwrap().to_owned()));
    assert_eq!(operator_get(world, "/health").await.body["troubles"], json!(codes));
    let listed = operator_get(world, "/v1/causes").await.body["troubles"].clone();
    let posted = listed
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["isPosted"] == true);
    assert_eq!(
        Json::from_iter(posted.map(|entry| entry["trouble"].clone())),
        json!(codes)
    );
    codes
}

/// Those on which the overview agrees too.
async fn judgement(world: &TestWorld) -> Vec<String> {
    let codes = reported(world).await;
    let mut browser = Browser::sign_in(world).await;
    assert_eq!(
        browser.open("/dashboard").await.contains("no alarm is raised"),
        codes.is_empty()
    );
    codes
}

#[tokio::test]
async fn a_family_that_is_refused_as_spam_is_trouble_until_it_is_accepted_again() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    for number in 0..3 {
        script(&world, SPAM);
        attempt(&world, notice(number, number)).await;
        script_acceptance(&world);
        attempt(&world, report_intent(&format!("r{number}"), Json::Null)).await;
    }
    world.clock.advance(90 * SECOND);
    assert_eq!(judgement(&world).await, FLOWS);
    world.clock.advance(10 * SECOND);
    assert_eq!(judgement(&world).await, ["mails_failing"]);
    let alarm = list_items(&world, "/v1/alarms").await.remove(0);
    assert!(
        alarm["text"]
            .as_str()
            .unwrap()
            .contains("This concerns: notice (refused_by_server).")
    );

    script_acceptance(&world);
    attempt(&world, notice(3, 3)).await;
    assert_eq!(operator_get(&world, "/health").await.status, 200);
    assert_eq!(judgement(&world).await, FLOWS);
}

#[tokio::test]
async fn a_stall_takes_more_people_where_their_addresses_may_be_to_blame() {
    for (reply, people, is_stall) in [
        (SPAM, 2, false),
        (SPAM, 3, true),
        (NO_DOMAIN, 5, false),
        (NO_DOMAIN, 6, true),
    ] {
        let world = TestWorld::with(config_with(
            &[SETTINGS, &[("ALARM_URL", "https://chat.example/hook")]].concat(),
        ))
        .await;
        // Ten failed mails would be posted as lost.
        for number in 0..9 {
            script(&world, reply);
            attempt(&world, notice(number, number % people)).await;
        }
        world.clock.advance(2 * MINUTE);
        assert_eq!(
            judgement(&world).await.len(),
            usize::from(is_stall),
            "{reply:?} {people}"
        );
        if reply == SPAM {
            world.clock.advance(HOUR);
            world.tick().await;
            // Silence ends no stall. Without one, half of the latest mails are missing by now.
            let code = if is_stall { "mails_failing" } else { "not_arriving" };
            let alarms = list_items(&world, "/v1/alarms").await;
            assert_eq!(Vec::from_iter(alarms.iter().map(|alarm| &alarm["alarm"])), [code]);
            let status = operator_get(&world, "/health").await.status;
            assert_eq!(status != 200, is_stall);
        }
    }
}

#[tokio::test]
async fn five_full_mailboxes_in_a_row_wake_nobody() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let texts = ["5.2.2 Mailbox full"; 3]
        .into_iter()
        .chain(["Mail quota exceeded", "Exceeded storage allocation"]);
    for (number, text) in texts.enumerate() {
        let (step, code) = ("Recipient", 552);
        let reply = json!({ "code": code, "text": text });
        let refused = json!([[format!("p{number}@example.com"), reply]]);
        world.mailer.script_response(
            code,
            &json!({ "id": "m", "step": step, "reply": reply, "refused": refused }),
        );
        attempt(&world, notice(number, number)).await;
        world.clock.advance(2 * MINUTE);
        // The last two wordings do not say whose quota it is, so their mails wait, and the overview shows that.
        let codes = if number < 3 {
            judgement(&world).await
        } else {
            reported(&world).await
        };
        assert_eq!(codes, FLOWS);
    }
    assert_eq!(world.count_in_state("failed").await, 3);
}

#[tokio::test]
async fn mails_that_have_expired_count_towards_a_stall() {
    let mut world = TestWorld::with(config_with(SETTINGS)).await;
    world.config.policy = policy_with(|family| family.expires_after_s = Some(60));
    for number in 0..6 {
        assert_eq!(judgement(&world).await, FLOWS);
        script(&world, NO_DOMAIN);
        let id = attempt(&world, notice(number, number)).await;
        world.clock.advance(3 * MINUTE);
        world.deliver_ids(&[&id]).await;
        assert_eq!(world.status(&id).await, "expired");
    }
    assert_eq!(judgement(&world).await, ["mails_failing"]);
}

#[tokio::test]
async fn errors_between_flowing_mails_are_reported_by_the_unknown_mails_that_they_leave() {
    let settings = [
        ("ALARM_URL", "https://chat.example/hook"),
        ("PROVIDER", "cloudflare"),
        ("EMAIL", "a binding"),
        ("EVENTS_QUEUE_NAME", "events"),
    ];
    let world = TestWorld::with(config_with(&settings)).await;
    for number in 0..3 {
        world.mailer.fault_once("accept_then_drop");
        let id = attempt(&world, notice(number, number)).await;
        assert_eq!(world.status(&id).await, "unknown");
        world.run_without_ticks(100 * SECOND).await;
        attempt(&world, report_intent(&format!("r{number}"), Json::Null)).await;
    }
    world.tick().await;
    assert_eq!(operator_get(&world, "/health").await.status, 200);
    assert_eq!(list_items(&world, "/v1/alarms").await[0]["alarm"], "outcomes_unknown");
}

#[tokio::test]
async fn scheduled_mails_count_from_when_they_were_due() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let mut ids = Vec::new();
    for number in 0..6 {
        let mut mail = notice(number, number);
        mail["notBefore"] = json!(world.clock.now().plus(HOUR).to_string());
        mail["notAfter"] = json!(world.clock.now().plus(HOUR + MINUTE).to_string());
        ids.push(world.record_one(mail).await);
    }
    script_acceptance(&world);
    attempt(&world, notice(6, 6)).await;
    (0..6).for_each(|_| script(&world, NO_DOMAIN));
    for wait in [HOUR, 3 * MINUTE] {
        world.clock.advance(wait);
        for id in &ids {
            world.deliver_ids(&[id]).await;
        }
    }
    assert_eq!(world.count_in_state("expired").await, 6);
    assert_eq!(judgement(&world).await, ["mails_failing"]);
}

#[tokio::test]
async fn a_pause_that_reaches_a_second_family_is_reported_again_unless_it_is_partial() {
    for (reason, reports) in [("sender_unverified", 2), ("refusal_unexplained", 1)] {
        let world = TestWorld::new().await;
        for family in ["notice", "report"] {
            let now = world.clock.now().get();
            let pause = "INSERT INTO pauses (scope, reason, set_by, strikes, until, created_at)
                         VALUES (?1, ?2, 'system', 1, ?3 + 900000, ?3)";
            world.sql(pause, vec![family.into(), reason.into(), now.into()]).await;
            world.clock.advance(MINUTE);
            world.tick().await;
        }
        assert_eq!(world.logs.count("alarm_raised"), reports, "{reason}");
    }
}

#[tokio::test]
async fn a_mistyped_domain_is_listed_for_support_and_wakes_nobody() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    (0..40).for_each(|_| script(&world, NO_DOMAIN));
    let id = attempt(&world, notice(0, 0)).await;
    for _ in 0..16 {
        assert_eq!(list_items(&world, "/v1/mails?which=unreached").await[0]["id"], id);
        world.clock.advance(HOUR);
        assert_eq!(judgement(&world).await, FLOWS);
        world.deliver_all_due().await;
    }
    assert_eq!(world.status(&id).await, "dead_letter");
}

#[tokio::test]
async fn an_old_queue_message_is_an_alarm_only_if_a_mail_waits_for_a_consumer() {
    for (is_consumed, expected) in [(true, json!([])), (false, json!(["queue_stuck"]))] {
        let world = TestWorld::with(config_with(SETTINGS)).await;
        world.broker.oldest_at.set(Some(world.clock.now()));
        world.record_notice().await;
        if is_consumed {
            script(&world, NO_DOMAIN);
            world.deliver_due().await;
        }
        world.clock.advance(11 * MINUTE);
        world.tick().await;
        let alarms = list_items(&world, "/v1/alarms").await;
        assert_eq!(
            Json::from_iter(alarms.iter().map(|alarm| alarm["alarm"].clone())),
            expected
        );
    }
}

#[tokio::test]
async fn under_a_used_up_quota_the_late_mail_is_listed_and_not_posted() {
    let world = TestWorld::new().await;
    world.mailer.fault_always("daily_quota");
    attempt(&world, notice(0, 0)).await;
    world.clock.advance(20 * MINUTE);
    assert_eq!(judgement(&world).await, ["sending_paused"]);
    let late = &operator_get(&world, "/v1/causes").await.body["troubles"][1];
    assert_eq!(json!([late["trouble"], late["isPosted"]]), json!(["rows_late", false]));
}

#[tokio::test]
async fn the_overview_says_when_alarms_reach_nobody() {
    for url in ["", "https://pager.example/hook"] {
        let world = TestWorld::with(config_with(&[("ALARM_URL", url)])).await;
        let mut browser = Browser::sign_in(&world).await;
        assert_eq!(
            browser.open("/dashboard").await.contains("Alarms reach nobody"),
            url.is_empty()
        );
    }
}

#[tokio::test]
async fn mail_of_another_family_refutes_a_pause_for_the_key_but_not_one_for_the_sender() {
    for (reason, troubles) in [("invalid_api_key", 0), ("domain_not_verified", 1)] {
        let world = TestWorld::new().await;
        let id = attempt(&world, notice(0, 0)).await;
        let pause =
            "INSERT INTO pauses (scope, reason, outbox_id, until, created_at) VALUES ('notice', ?1, ?2, ?3, ?3)";
        world
            .sql(pause, vec![reason.into(), id.into(), world.clock.now().get().into()])
            .await;
        world.clock.advance(HOUR);
        assert_eq!(reported(&world).await, ["sending_paused"]);
        attempt(&world, report_intent("r", Json::Null)).await;
        assert_eq!(reported(&world).await.len(), troubles, "{reason}");
    }
}

#[tokio::test]
async fn a_stall_stands_for_the_late_mails_of_its_own_provider_only() {
    for (provider, codes) in [("smtp", "provider_fails"), ("resend", "provider_fails rows_late")] {
        let mut world = TestWorld::with(config_with(SETTINGS)).await;
        world.config.providers.of_families.insert("emails".to_owned(), "resend");
        world.record_one(notice(0, 0)).await;
        let now = world.clock.now().get();
        let stall = "INSERT INTO outbox_stalls (scope, app, code, family, reason, since, found_at, mails)
                     VALUES ('provider:' || ?1, '', 'provider_fails', 'emails', 'timed_out', ?2, ?2, 1)";
        world.sql(stall, vec![provider.into(), now.into()]).await;
        world.clock.advance(11 * MINUTE);
        world.tick().await;
        let alarms = list_items(&world, "/v1/alarms").await;
        assert_eq!(
            Vec::from_iter(alarms.iter().map(|alarm| alarm["alarm"].as_str().unwrap())).join(" "),
            codes
        );
    }
}

#[tokio::test]
async fn retries_of_mails_that_others_have_overtaken_are_no_new_failures() {
    const VAGUE: (&str, u16, &str) = ("End", 550, "Rejected");
    let world = TestWorld::with(config_with(SETTINGS)).await;
    let mut ids = Vec::new();
    for number in 0..3 {
        script(&world, VAGUE);
        ids.push(attempt(&world, notice(number, number)).await);
        script_acceptance(&world);
        attempt(&world, notice(10 + number, 10)).await;
    }
    world.clock.advance(MINUTE);
    for id in &ids {
        script(&world, VAGUE);
        world.deliver_ids(&[id]).await;
        assert_eq!(world.attempts(id).await.len(), 2);
    }
    world.clock.advance(2 * MINUTE);
    assert_eq!(reported(&world).await, FLOWS);
}

#[tokio::test]
async fn with_a_fallback_a_familys_refused_sender_holds_up_no_other_family() {
    let mut world = TestWorld::with(config_with(&[SMTP_PROVIDER, SMTP_URL, ("FALLBACK_PROVIDER", "resend")])).await;
    world.config.policy =
        policy_with(|family| family.from = (family.name == "notice").then_some("a@billing.example.net"));
    script(
        &world,
        ("Sender", 553, "5.7.1 Sender address rejected: not owned by user"),
    );
    let id = attempt(&world, notice(0, 0)).await;
    world.mailer.fault_once("unverified_domain");
    world.clock.advance(2 * SECOND);
    world.deliver_ids(&[&id]).await;
    assert_eq!(world.attempts(&id).await.len(), 2);

    script_acceptance(&world);
    let other = attempt(&world, report_intent("r", Json::Null)).await;
    assert_eq!(world.status(&other).await, "sent");
    world.clock.advance(2 * MINUTE);
    assert_eq!(reported(&world).await, ["sender_refused"]);

    script_acceptance(&world);
    world.deliver_ids(&[&id]).await;
    assert_eq!(world.status(&id).await, "sent");
    world.clock.advance(MINUTE);
    assert_eq!(reported(&world).await, FLOWS);
}
