//! Tests that a language or time zone which cannot be read costs no mail, unless the zone decides a time, and that a
//! mistyped copy or a long subject costs none after the commit.
//! `src/mail/intent/tests/` has the values, and `src/render/tests/times.rs` the templates that show a time.

use std::time::Duration;

use serde_json::{Value as Json, json};

use sealpost_testkit::{APP, MINUTE, TestWorld, id_of, notice_with_key, operator_get, policy_with, text};

use crate::app_outbox::hand_over;
use crate::emails::email;

fn from_a_browser(key: &str) -> Json {
    let mut intent = notice_with_key(key);
    intent["locale"] = json!("en-US@posix");
    intent["timeZone"] = json!("Etc/Unknown");
    intent
}

/// The steps about fields in the timeline of the only mail.
async fn notes(world: &TestWorld) -> Vec<String> {
    let ids = world.sql("SELECT id FROM outbox", vec![]).await;
    assert_eq!(ids.len(), 1);
    let timeline = operator_get(world, &format!("/v1/intents/{}/timeline", text(&ids[0][0]))).await;
    let steps = timeline.body["timeline"].as_array().unwrap().iter();
    let names = steps.map(|step| step["step"].as_str().unwrap().to_owned());
    names
        .filter(|name| name.ends_with("_left_out") || name == "subject_cut")
        .collect()
}

#[tokio::test]
async fn each_way_in_sends_the_mail_once_and_notes_what_it_left_out() {
    for way in ["request", "outbox", "letterbox", "replay"] {
        let world = TestWorld::new().await;
        let intents = [from_a_browser("a")];
        for round in ["first-round", "second-round"] {
            match way {
                "request" => drop(world.record(&intents).await),
                "outbox" => drop(hand_over(&world, MINUTE, &intents).await),
                "letterbox" => world.put_in_letterbox(round, &intents[0].to_string()).await,
                _ => drop(
                    world
                        .post("/v1/replays", APP, &json!({ "batch": round, "intents": intents }))
                        .await,
                ),
            }
            world.run_without_redelivery_for(3 * MINUTE, MINUTE).await;
        }
        // An app that has since mended its values repeats the same mail.
        world.record_one(notice_with_key("a")).await;
        assert_eq!(world.mailer.accepted_count(), 1, "{way}");
        assert_eq!(notes(&world).await, ["locale_left_out", "time_zone_left_out"], "{way}");
        let kept = format!("{:?} {}", world.dump_database().await, world.logs.text());
        assert!(!kept.contains("posix") && !kept.contains("Etc/Unknown"), "{way}");
    }
}

#[tokio::test]
async fn resends_api_leaves_out_a_language_that_no_tag_could_hold() {
    let world = TestWorld::new().await;
    let mut mail = email("ada");
    mail["tags"] = json!([{ "name": "sealpost_locale", "value": "en-US,en;q=0.9,".repeat(20) }]);
    id_of(&world.post("/emails", APP, &mail).await);
    world.consume_all_once().await;
    assert_eq!(world.mailer.accepted_count(), 1);
    assert_eq!(notes(&world).await, ["locale_left_out"]);
}

#[tokio::test]
async fn quiet_hours_need_the_zone_but_a_repeated_request_stays_a_duplicate() {
    let mut world = TestWorld::new().await;
    let id = world.record_one(from_a_browser("known")).await;
    world.config.policy = policy_with(|family| family.quiet_hours = Some((21 * 60, 7 * 60)));
    assert_eq!(world.record_one(from_a_browser("known")).await, id);

    let rows = hand_over(&world, Duration::ZERO, &[from_a_browser("new")]).await;
    let (row, error) = (&rows["rows"][0], &rows["rows"][0]["refusal"]["errors"][0]);
    assert_eq!(
        json!([error["path"], error["code"], row["dependsOnSettings"]]),
        json!(["/timeZone", "time_zone_unknown", true])
    );
    let mut with_zone = from_a_browser("new");
    with_zone["timeZone"] = json!("Europe/Kyiv");
    assert_ne!(world.record_one(with_zone).await, id);
}

#[tokio::test]
async fn a_renewal_notice_needs_the_zone_for_the_day_of_the_charge() {
    let world = TestWorld::new().await;
    let notice = json!({
        "subscriptionId": "s", "periodStart": "2026-01-11", "email": "ada@example.com", "name": "Ada", "plan": "Box",
        "chargeAt": "2026-01-10T23:00:00Z", "amount": "EUR 20.00", "manageUrl": "https://www.example.com",
        "timeZone": "Etc/Unknown",
    });
    let response = world
        .post("/v1/flows/renewal-notices", APP, &json!({ "notices": [notice] }))
        .await;
    let error = &response.body["errors"][0];
    assert_eq!(
        json!([response.status, error["path"], error["code"]]),
        json!([422, "/notices/0/timeZone", "time_zone_unknown"])
    );
}

/// Commits the intent in one of the two ways, and returns the mail that the provider gets.
async fn committed(intent: &Json, is_letterbox: bool) -> (Json, Vec<String>) {
    let world = TestWorld::new().await;
    if is_letterbox {
        world.put_in_letterbox("first-row", &intent.to_string()).await;
    }
    // As a row of an outbox it is handed over twice, and is no conflict.
    for _ in 0..2 {
        world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
        let rows = hand_over(&world, Duration::ZERO, std::slice::from_ref(intent)).await;
        assert!(rows["rows"][0]["id"].is_string(), "{rows}");
    }
    let [mail] = world.mailer.accepted_json().try_into().unwrap();
    (mail, notes(&world).await)
}

#[tokio::test]
async fn after_the_commit_only_the_invalid_copies_are_left_out() {
    let mut intent = notice_with_key("a");
    intent["cc"] = json!([
        "accounts.example.org",
        " bo@example.com",
        7,
        "x@example.com, y@example.com"
    ]);
    intent["bcc"] = json!({ "email": "archive@" });
    for is_letterbox in [false, true] {
        let (mail, notes) = committed(&intent, is_letterbox).await;
        assert_eq!((&mail["cc"], &mail["bcc"]), (&json!(["bo@example.com"]), &json!([])));
        assert_eq!(notes, ["cc_left_out", "bcc_left_out"]);
    }
    let refusal = TestWorld::new().await.submit(APP, &[intent]).await;
    assert_eq!(refusal.body["errors"][0]["path"], "/intents/0/cc/0");
}

#[tokio::test]
async fn a_long_subject_is_cut_between_characters() {
    let mut own = notice_with_key("a");
    own["content"]["subject"] = json!("é".repeat(600));
    let from_template = json!({ "family": "invitation", "idempotencyKey": "a", "to": "ada@example.com",
        "data": { "inviterName": "é".repeat(600), "programme": "Tea", "acceptUrl": "https://example.com/" } });
    for intent in [own, from_template] {
        let (mail, notes) = committed(&intent, false).await;
        assert_eq!(mail["subject"], "é".repeat(497) + "…");
        assert_eq!(notes, ["subject_cut"]);
    }
}
