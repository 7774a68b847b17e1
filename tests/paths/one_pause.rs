//! Tests that one mistake at one of several providers is one pause, and what `lift-pause` ends.

use sealpost_testkit::{
    HOUR, MINUTE, SECOND, TestWorld, config_with, list_items, operator_get, operator_post, policy_with, report_intent,
};
use serde_json::{Value as Json, json};

use crate::browser::Browser;
use crate::smtp::SMTP_URL;
use crate::stalls::{attempt, reported};

/// Resend refuses with this fault. It sends every family but `emails`, and a notice and a report wait.
async fn refused_by_one_of_two(fault: &str) -> (TestWorld, [String; 2]) {
    let mut world = TestWorld::with(config_with(&[SMTP_URL])).await;
    world.config.providers.of_families.insert("emails".into(), "smtp");
    world.config.policy = policy_with(|family| family.from = (family.name == "campaign").then_some("a@news.example"));
    world.mailer.fault_always(fault);
    let notice = world.record_notice().await;
    world.deliver_all_due().await;
    let report = attempt(&world, report_intent("r", Json::Null)).await;
    (world, [notice, report])
}

async fn pauses(world: &TestWorld) -> Vec<String> {
    let words = |pause: &Json| ["scope", "reason", "state"].map(|name| pause[name].as_str().unwrap().to_owned());
    let items = list_items(world, "/v1/pauses").await;
    items.iter().map(|pause| words(pause).join(" ")).collect()
}

#[tokio::test]
async fn a_wrong_key_or_domain_is_one_pause_everywhere_and_each_lift_ends_it() {
    for (fault, reason, scope) in [
        ("invalid_key", "invalid_api_key", "*"),
        ("unverified_domain", "domain_not_verified", "provider:resend"),
    ] {
        let (world, ids) = refused_by_one_of_two(fault).await;
        assert_eq!(pauses(&world).await, [format!("provider:resend {reason} in_force")]);
        assert_eq!(reported(&world).await, ["sending_paused"]);
        let health = operator_get(&world, "/health").await.body;
        assert_eq!(health["pauses"].as_array().unwrap().len(), 1);
        let alarm = list_items(&world, "/v1/alarms").await.remove(0).to_string();
        assert!(
            alarm.contains(&format!("concerns: all email through resend ({reason}).")),
            "{alarm}"
        );
        let causes = operator_get(&world, "/v1/causes").await.body;
        let items = causes["items"].as_array().unwrap();
        assert_eq!((&causes["troubles"][0]["size"], items.len()), (&json!("1 pause"), 1));
        assert_eq!(
            (&items[0]["pausedFor"], &items[0]["mails"], &items[0]["trouble"]),
            (&json!("provider:resend"), &json!(2), &json!("sending_paused"))
        );
        let explained = operator_get(&world, &format!("/v1/explain/{}", ids[1])).await.body;
        assert_eq!(explained["pausedFor"], "provider:resend");

        let mut browser = Browser::sign_in(&world).await;
        assert!(browser.page.contains("/dashboard/lift_pause?scope=provider%3Aresend"));
        let list = browser.click("2 emails through resend").await;
        assert!(ids.iter().all(|id| list.contains(id.as_str())), "{list}");

        world.mailer.clear_faults();
        assert_eq!(world.lift_pause(scope).await.woken, 2);
        assert_eq!(operator_get(&world, "/health").await.status, 200);
        world.run_without_ticks(MINUTE).await;
        assert_eq!(world.statuses(&ids).await, ["sent", "sent"]);
        let log = list_items(&world, "/v1/audit").await;
        assert_eq!(
            (log.len(), &log[0]["subject"], &log[0]["was"]),
            (1, &json!(scope), &json!(reason))
        );
    }
}

#[tokio::test]
async fn the_pause_is_no_longer_listed_when_its_alarm_has_ended_without_a_lift() {
    let (world, ids) = refused_by_one_of_two("invalid_key").await;
    world.run_with_redelivery_for(HOUR, MINUTE).await;
    assert_eq!(pauses(&world).await.len(), 1);
    let alarms = list_items(&world, "/v1/alarms").await;
    assert!(
        alarms.len() == 1 && alarms[0]["text"].to_string().contains("2 emails cannot"),
        "{alarms:?}"
    );
    world.mailer.clear_faults();
    world.run_with_redelivery_for(20 * MINUTE, MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["sent", "sent"]);
    assert_eq!((reported(&world).await, pauses(&world).await), (vec![], vec![]));
}

#[tokio::test]
async fn a_family_that_a_person_or_its_bounces_have_paused_stays_paused() {
    for scope in ["*", "provider:resend"] {
        let (world, ids) = refused_by_one_of_two("invalid_key").await;
        // The first is shorter than the provider's pause, and so is stored behind that.
        world.pause("report", MINUTE / 2).await;
        world.pause("campaign", HOUR).await;
        let bounces = "UPDATE pauses SET reason = 'bounces_high', outbox_id = NULL WHERE scope = 'invitation'";
        world.sql(bounces, vec![]).await;
        world.mailer.clear_faults();
        world.lift_pause(scope).await;
        world.run_without_ticks(5 * SECOND).await;
        assert_eq!(world.statuses(&ids).await, ["sent", "retry"], "{scope}");
        let mut in_force = pauses(&world).await;
        in_force.retain(|pause| !pause.ends_with("run_out"));
        let stay = ["campaign maintenance", "invitation bounces_high", "report maintenance"];
        assert_eq!(in_force, stay.map(|pause| format!("{pause} in_force")));
    }
}

#[tokio::test]
async fn lifting_all_ends_a_pause_for_a_familys_sender_and_one_beside_a_fallback() {
    let world = TestWorld::new().await;
    let insert = "INSERT INTO pauses (scope, reason, until, created_at)
                  VALUES ('notice', 'domain_not_verified', ?1 + 900000, ?1), ('provider:smtp', 'timed_out', ?1 + 9, ?1)";
    world.sql(insert, vec![world.clock.now().get().into()]).await;
    let other = operator_post(&world, "/v1/pauses/provider:ses/lift", &json!({})).await;
    assert_eq!(other.status, 404);
    world.lift_pause("*").await;
    let lifted = ["notice domain_not_verified run_out", "provider:smtp timed_out run_out"];
    assert_eq!(pauses(&world).await, lifted);
}
