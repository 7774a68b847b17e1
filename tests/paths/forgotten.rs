//! Tests that erasing a person's data (`forget`) does not turn a repeated request into a second mail.
//!
//! `forget` deletes the records of flows such as invitations and pledges. Duplicates must be recognised without those
//! records, also if the app's rule `mails=own`, which isolates it from other apps, was added or removed meanwhile.
//!
//! The helpers come from `deployments.rs`. The settings have two apps, the shop and the blog, and vary the shop's token
//! name and rules. An invitation and a demo request make two mails each, and a pledge makes one.

use sealpost_testkit::{HOUR, MINUTE, Request, TestWorld, forget_address};
use serde_json::{Value as Json, json};

use crate::deployments::{BLOG, SHOP, config_with_shop, invitation, mail_count, pledge, submit_all, submit_for_ids};
use crate::flows::FORM_ORIGIN;

const INVITATIONS: &str = "/v1/flows/invitations";
const DEMO_REQUESTS: &str = "/v1/flows/demo-requests";
const PLEDGES: &str = "/v1/flows/pledges";
const ISOLATED: &str = "mails=own";

/// Lets an hour pass so that waiting mails go out, and then erases Ada's data.
async fn forget_ada(world: &TestWorld) {
    world.run_without_redelivery_for(HOUR, 30 * MINUTE).await;
    let response = forget_address(world, "ada@example.com").await;
    assert_eq!(response.status, 200, "{}", response.body);
}

fn demo_request(email: &str) -> Json {
    json!({ "id": "form-0002-0002", "name": "Ada", "email": email })
}

/// Posts a form with an app's token, or without one as a visitor's browser does.
async fn post(world: &TestWorld, authorization: Option<&str>, path: &str, form: &Json) {
    let body = form.to_string();
    let request = Request {
        method: "POST",
        path,
        authorization,
        origin: Some(FORM_ORIGIN),
        content_type: Some("application/json"),
        body: Some(body.as_bytes()),
        ..Request::default()
    };
    let response = world.handle(&request).await;
    assert!(response.status < 300, "{path}: {}", response.body);
}

#[tokio::test]
async fn a_repeated_request_gets_the_same_ids_after_isolation_is_turned_on_or_off() {
    let shop = Some("shop");
    // Each row has the token's name and rules before and after the erasure.
    for change in [
        [(shop, ""), (shop, ISOLATED)],
        [(shop, ISOLATED), (shop, "")],
        [(None, ""), (shop, ISOLATED)],
        [(None, ISOLATED), (shop, ISOLATED)],
        [(shop, ""), (Some("store"), ISOLATED)],
    ] {
        let [before, after] = change.map(|(name, rules)| config_with_shop(name, rules));
        let mut world = TestWorld::with(before).await;
        // Submit 12 mails, through every endpoint.
        let first = submit_all(&world).await;
        forget_ada(&world).await;
        world.config = after;
        assert_eq!(submit_all(&world).await, first, "{change:?}");
        assert_eq!(mail_count(&world).await, 12, "{change:?}");
    }
}

#[tokio::test]
async fn a_reminder_after_isolation_leads_to_no_second_invitation() {
    // The numbers are revisions: 0 is the invitation and 1 its reminder.
    for (first, later_revision) in [(0, 1), (1, 1)] {
        let mut world = TestWorld::with(config_with_shop(Some("shop"), "")).await;
        let ids = submit_for_ids(&world, SHOP, INVITATIONS, &invitation(first)).await;
        forget_ada(&world).await;
        world.config = config_with_shop(Some("shop"), ISOLATED);
        submit_for_ids(&world, SHOP, INVITATIONS, &invitation(later_revision)).await;
        assert_eq!(submit_for_ids(&world, SHOP, INVITATIONS, &invitation(first)).await, ids);
    }
}

#[tokio::test]
async fn a_form_is_a_duplicate_whether_a_browser_or_an_app_repeats_it() {
    for (path, form, expected_mails) in [
        (PLEDGES, pledge(), 1),
        (DEMO_REQUESTS, demo_request("ada@example.com"), 2),
    ] {
        for [first, second] in [[None, Some(SHOP)], [Some(SHOP), None]] {
            let world = TestWorld::with(config_with_shop(Some("shop"), ISOLATED)).await;
            post(&world, first, path, &form).await;
            forget_ada(&world).await;
            post(&world, second, path, &form).await;
            assert_eq!(mail_count(&world).await, expected_mails, "{path}, first {first:?}");
        }
    }
}

#[tokio::test]
async fn the_team_is_notified_of_another_persons_form_that_reuses_a_forgotten_id() {
    let world = TestWorld::with(config_with_shop(Some("shop"), ISOLATED)).await;
    post(&world, None, DEMO_REQUESTS, &demo_request("ada@example.com")).await;
    forget_ada(&world).await;
    post(&world, Some(SHOP), DEMO_REQUESTS, &demo_request("bo@example.com")).await;
    assert_eq!(mail_count(&world).await, 4);
}

#[tokio::test]
async fn an_isolated_app_shares_no_forgotten_mail_with_another() {
    for tokens in [[BLOG, SHOP], [SHOP, BLOG]] {
        let world = TestWorld::with(config_with_shop(Some("shop"), ISOLATED)).await;
        for token in tokens {
            submit_for_ids(&world, token, INVITATIONS, &invitation(0)).await;
            submit_for_ids(&world, token, PLEDGES, &pledge()).await;
            forget_ada(&world).await;
        }
        assert_eq!(mail_count(&world).await, 6, "{tokens:?}");
    }
}
