//! Tests that the overview and `causes` say what is true now, and that they agree.

use std::collections::BTreeSet;

use sealpost_testkit::{
    HOUR, MINUTE, SECOND, TestWorld, config_without_family, list_items, notice_to, notice_with_key, operator_get,
    policy_with,
};
use serde_json::json;

use crate::app_outbox::hand_over;
use crate::arrival::send_to_people;
use crate::browser::{Browser, attributes};
use crate::offered_steps::run;
use crate::overview::card;
use crate::stalls::attempt;

/// A world whose overview is green.
async fn green_world() -> TestWorld {
    let world = TestWorld::new().await;
    send_to_people(&world, 1, None, "delivered").await;
    world.tick().await;
    world.clock.advance(SECOND);
    assert!(is_green(&world).await);
    world
}

async fn printed(world: &TestWorld) -> String {
    run(world, "status", &[]).await.1
}

/// Also checks that the command agrees, and that no card leads to an empty list.
async fn is_green(world: &TestWorld) -> bool {
    let mut browser = Browser::sign_in(world).await;
    let page = browser.page.clone();
    for card in page.split("<section class=\"trouble").skip(1) {
        for url in attributes(card.split("</section>").next().unwrap(), " href") {
            let is_list = url.starts_with("/dashboard/mails");
            assert!(!is_list || browser.open(&url).await.contains("<tbody"), "{url}: {card}");
        }
    }
    let is_green = page.contains("note good");
    assert_eq!(printed(world).await.contains("Email is arriving"), is_green);
    is_green
}

/// The titles of the entries of `causes`.
async fn titles(world: &TestWorld) -> BTreeSet<String> {
    let items = list_items(world, "/v1/causes").await;
    BTreeSet::from_iter(items.iter().map(|item| item["title"].as_str().unwrap().to_owned()))
}

#[tokio::test]
async fn the_overview_is_not_green_while_attempts_fail_and_none_succeeds() {
    for fault in [
        "rate_limit",
        "service_unavailable",
        "security_error",
        "refuse",
        "in_progress",
    ] {
        for is_bulk in [false, true] {
            let mut world = green_world().await;
            if is_bulk {
                world.config.policy = policy_with(|family| family.bulk = true);
            }
            if fault == "refuse" {
                let refusal = json!({ "name": "invalid_attachment", "message": "The attachment is not allowed." });
                world.mailer.script_response(422, &refusal);
            } else {
                world.mailer.fault_always(fault);
            }
            world.record_notice().await;
            world.tick().await;
            world.deliver_all_due().await;
            assert!(!is_green(&world).await, "{fault} {is_bulk}");

            world.mailer.clear_faults();
            world.config.policy = policy_with(|_| {});
            world.run_without_ticks(5 * SECOND).await;
            send_to_people(&world, 1, None, "delivered").await;
            let page = Browser::sign_in(&world).await.page;
            assert!(!page.contains("not going out"), "{fault} {is_bulk}: {page}");
        }
    }
}

/// While three mails meet this fault for twelve minutes, collects the titles both after each tick and after the calls.
async fn titles_during(world: &TestWorld, fault: &str) -> BTreeSet<String> {
    world.mailer.fault_always(fault);
    world.record_notices(3).await;
    world.deliver_all_due().await;
    // This one is held without a call, until it tests the provider.
    world.run_without_ticks(10 * SECOND).await;
    attempt(world, notice_with_key("held")).await;
    let mut seen = BTreeSet::new();
    for _ in 0..12 {
        world.run_without_ticks(MINUTE).await;
        seen.extend(titles(world).await);
        assert!(!is_green(world).await);
        world.tick().await;
        seen.extend(titles(world).await);
    }
    seen
}

#[tokio::test]
async fn a_provider_that_throttles_every_call_has_one_card_which_does_not_advise_a_higher_rate() {
    let world = green_world().await;
    let seen = titles_during(&world, "rate_limit").await;
    assert_eq!(Vec::from_iter(seen), ["The provider refuses emails for its rate limit"]);
    let page = Browser::sign_in(&world).await.page;
    assert!(page.contains("lower PACE_PER_SECOND") && !page.contains("raise PACE_PER_SECOND"));
}

#[tokio::test]
async fn a_provider_that_hangs_has_one_card() {
    let world = green_world().await;
    assert_eq!(
        Vec::from_iter(titles_during(&world, "stall").await),
        ["The provider fails"]
    );
}

#[tokio::test]
async fn a_cured_outage_is_called_over_although_its_alarm_is_still_watched() {
    let world = TestWorld::new().await;
    for outage in 0..2 {
        world.mailer.fault_always("service_unavailable");
        for person in 0..4 {
            let to = format!("p{person}@example.com");
            attempt(&world, notice_to(&format!("k{outage}-{person}"), to)).await;
        }
        world.run_with_redelivery_for(4 * MINUTE, MINUTE).await;
        assert!(printed(&world).await.contains("1 trouble needs you"));
        world.mailer.clear_faults();
        world.run_with_redelivery_for(11 * MINUTE, MINUTE).await;
    }
    assert_eq!(world.count_in_state("sent").await, 8);
    let listed = operator_get(&world, "/v1/causes").await.body["troubles"].take();
    let outage = listed.as_array().unwrap().last().unwrap();
    assert_eq!(
        [
            &outage["trouble"],
            &outage["isPosted"],
            &outage["isOver"],
            &outage["size"]
        ],
        [&json!("provider_fails"), &json!(true), &json!(true), &json!(null)]
    );
    is_green(&world).await;
    for text in [card(&world, "provider_fails").await, printed(&world).await] {
        assert!(
            text.contains("is over") && !text.contains("The provider fails"),
            "{text}"
        );
        assert!(
            !text.contains("which=waiting") && !text.contains("--which waiting"),
            "{text}"
        );
    }
    world.mailer.fault_always("service_unavailable");
    attempt(&world, notice_to("anew", "ada@example.com")).await;
    let listed = operator_get(&world, "/v1/causes").await.body["troubles"].take();
    assert_eq!(listed.as_array().unwrap().last().unwrap()["isOver"], false);
}

#[tokio::test]
async fn a_pause_links_to_its_emails_only_if_some_wait() {
    let mut world = green_world().await;
    world.config.policy = policy_with(|family| family.bulk = true);
    world.pause("notice", HOUR).await;
    assert!(is_green(&world).await);
    let id = world.record_notice().await;
    let mut browser = Browser::sign_in(&world).await;
    assert!(browser.click("Waiting emails").await.contains(&id));
}

#[tokio::test]
async fn a_refused_row_is_listed_until_it_has_been_recorded() {
    let mut world = TestWorld::new().await;
    let deployed = world.config.policy;
    world.config = config_without_family("notice", &world.config);
    let rows = ["ada", "bob"].map(|name| notice_to(name, format!("{name}@example.com")));
    hand_over(&world, MINUTE, &rows).await;
    world.clock.advance(MINUTE);
    world.config.policy = deployed;
    for (row, entries) in rows.into_iter().zip([1, 0]) {
        hand_over(&world, 2 * MINUTE, &[row]).await;
        assert_eq!(titles(&world).await.len(), entries);
    }
}
