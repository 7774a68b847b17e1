//! Tests of the less common ways in which a second mail, or a contradicting one, is prevented:
//!
//! - a revised mail reuses the one-time link of the first;
//! - an intent's `id` blocks other mails with that `id` while it waits;
//! - replays skip known keys, and backfills record what another system has sent;
//! - families in shadow or hold mode send nothing.
//!
//! An intent with a higher `revision` asks for a corrected version. A replay resubmits many intents, for example after
//! an outage.

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    APP, DatabaseFault, HOUR, MINUTE, Mode, TestWorld, config_with, notice_to, notice_with_key, operator_get,
    operator_post, policy_with, state, unknown_mail,
};

fn link(number: u32) -> String {
    format!("https://shop.example.com/cancel?t={number}")
}

/// A renewal notice with a link that works without signing in.
fn renewal(revision: u32, to: &str) -> Json {
    json!({
        "family": "renewal_notice",
        "key": { "subscriptionId": "s1", "periodStart": "2026-01-03", "kind": "t72" },
        "revision": revision,
        "businessAt": "2026-01-03T12:00:00Z",
        "to": to,
        "data": { "company": "Northwind", "customerName": "Ada", "plan": "Tea", "renewsOn": "soon",
            "amount": "EUR 19.00", "manageUrl": "https://shop.example.com" },
        "secret": { "cancelUrl": link(revision) },
    })
}

/// Records one mail and returns its entry in the response.
async fn send(world: &TestWorld, intent: &Json) -> Json {
    let response = world.submit(APP, std::slice::from_ref(intent)).await;
    assert_eq!(response.status, 202, "{}", response.body);
    response.body["intents"][0].clone()
}

async fn replay(world: &TestWorld, body: &Json) -> Json {
    let response = world.post("/v1/replays", APP, body).await;
    assert!(response.status < 300, "{}", response.body);
    response.body
}

/// Switches the family `notice` to `mode`.
fn set_notice_mode(world: &mut TestWorld, mode: Mode) {
    world.config.policy = policy_with(|family| {
        if family.name == "notice" {
            family.mode = mode;
        }
    });
}

#[tokio::test]
async fn a_revision_carries_its_own_secret_or_else_the_latest_of_its_recipient() {
    let without_link = |revision, to| {
        let mut intent = renewal(revision, to);
        intent["secret"].take();
        intent
    };
    for first_mail in ["sent", "failed", "canceled"] {
        let world = TestWorld::new().await;
        let first = send(&world, &renewal(0, "ada@example.com")).await;
        let id = first["id"].as_str().expect("an id");
        match first_mail {
            "failed" => world.mailer.fault_once("refuse"),
            "canceled" => assert_eq!(world.cancel(id).await.status, 200),
            _ => {}
        }
        world.deliver_ids(&[id]).await;
        assert_eq!(world.status(id).await, first_mail);
        // Columns: the revision, whose secret the response says that it has, and the link in its mail.
        for (intent, origin, link_revision) in [
            (without_link(1, "ada@example.com"), json!("reused"), Some(0)),
            (renewal(2, "ada@example.com"), json!("stored"), Some(2)),
            (without_link(3, "ada@example.com"), json!("reused"), Some(2)),
            (without_link(4, "bob@example.com"), Json::Null, None),
        ] {
            // The transaction is retried after a lost response, which must not change the result.
            world.transport.fault_next(DatabaseFault::LoseResponse);
            let mail = send(&world, &intent).await;
            assert_eq!(mail["secret"], origin, "{first_mail} {intent}");
            world.deliver_ids(&[mail["id"].as_str().expect("an id")]).await;
            let text = world.mailer.accepted_texts().pop().unwrap();
            assert_eq!(
                (0..5).find(|number| text.contains(&link(*number))),
                link_revision,
                "{first_mail} {intent}"
            );
        }
    }
}

#[tokio::test]
async fn a_revision_finds_the_secret_under_another_spelling_of_its_key_and_in_its_own_request() {
    let world = TestWorld::new().await;
    let (mut first, mut second) = (renewal(0, "ada@example.com"), renewal(1, "ada@example.com"));
    (first["key"]["subscriptionId"], second["key"]["subscriptionId"]) = (json!(7), json!("7"));
    second["secret"].take();
    let response = world.submit(APP, &[second, first]).await;
    assert_eq!(response.body["intents"][0]["secret"], "reused");
}

/// Two intents have different keys but the same `id`. The second is merged into the first, for good.
#[tokio::test]
async fn a_response_reports_whether_the_key_or_the_id_made_an_intent_a_duplicate() {
    let world = TestWorld::new().await;
    let intents = ["n0", "n1"].map(|key| {
        let mut intent = notice_to(key, "ada@example.com");
        intent["id"] = json!("welcome");
        intent
    });
    // Returns for each intent what made it a duplicate: its `key`, its `id`, or nothing (`new`).
    let submit_both = async || {
        let response = world.submit(APP, &intents).await;
        [0, 1].map(|at| {
            response.body["intents"][at]["duplicateOf"]
                .as_str()
                .unwrap_or("new")
                .to_owned()
        })
    };
    world.transport.fault_next(DatabaseFault::LoseResponse);
    assert_eq!(submit_both().await, ["new", "id"]);
    assert_eq!(submit_both().await, ["key", "id"]);
    world.consume_all_once().await;
    assert_eq!(submit_both().await, ["key", "id"]);
    let mut later = intents[0].clone();
    later["idempotencyKey"] = json!("n2");
    assert_eq!(
        send(&world, &later).await["duplicate"],
        false,
        "the first email is sent, so its id blocks nothing"
    );
}

#[tokio::test]
async fn a_replay_matches_the_forecast_of_its_dry_run() {
    let world = TestWorld::new().await;
    world.record_notices(2).await;
    world.suppress("gone@example.com").await;
    let mut changed = notice_with_key("n1");
    changed["content"]["text"] = json!("Other words.");
    let mut unsendable = notice_with_key("gone");
    unsendable["notAfter"] = json!("2025-01-01T00:00:00Z");
    // In order: known, changed, new (but never sendable), new, and known from this same request.
    let intents = [
        notice_with_key("n0"),
        changed,
        unsendable,
        notice_with_key("new"),
        notice_with_key("new"),
    ];
    let mut body = json!({ "batch": "outage", "intents": intents, "dryRun": true });
    let before = world.dump_database().await;
    let forecast = replay(&world, &body).await["forecast"].clone();
    assert!(world.dump_database().await == before, "nothing is written");
    body["dryRun"] = json!(false);
    world.transport.fault_next(DatabaseFault::LoseResponse);
    let result = replay(&world, &body).await;
    let stored_counts = operator_get(&world, "/v1/replays/outage").await.body["modes"][0].clone();
    for (name, count) in [("new", 2), ("known", 2), ("changed", 1)] {
        let counts = [&forecast[name]["count"], &result[name], &stored_counts[name]];
        assert_eq!(
            counts,
            [&json!(count); 3],
            "{name}: forecast, response and stored count"
        );
    }
    world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
    // The two first notices and the mail "new".
    assert_eq!(world.mailer.accepted_count(), 3);
}

#[tokio::test]
async fn a_backfill_stops_mails_that_another_system_has_sent() {
    let world = TestWorld::new().await;
    let unknown = unknown_mail(&world).await;
    let verdict = json!({ "verdict": "send_again", "note": "nobody knows" });
    let resend = operator_post(&world, &format!("/v1/unknown/{unknown}/resolve"), &verdict).await;
    let resend = resend.body["id"].as_str().expect("a new email").to_owned();
    let [waiting, in_doubt, never_seen] = ["waits", "may_have_gone", "never-seen"].map(notice_with_key);
    let ids = world.record(&[waiting.clone(), in_doubt.clone()]).await;
    world.mailer.fault_once("accept_then_drop");
    world.deliver_ids(&[&ids[1]]).await;
    // `n0` is the key of the unknown mail.
    let intents = json!([notice_with_key("n0"), waiting, in_doubt, never_seen]);
    let result = replay(
        &world,
        &json!({ "batch": "legacy", "mode": "backfill", "intents": intents }),
    )
    .await;
    assert_eq!((&result["known"], &result["new"]), (&json!(3), &json!(1)));
    // Only mails that certainly have not gone out become `external` (sent by another system).
    for (id, status) in [
        (&unknown, "unknown"),
        (&resend, "external"),
        (&ids[0], "external"),
        (&ids[1], "retry"),
    ] {
        assert_eq!(world.status(id).await, status);
    }
    let later = send(&world, &never_seen).await;
    assert_eq!(
        (&later["duplicate"], &later["status"]),
        (&json!(true), &json!("external"))
    );
    world.run_without_redelivery_for(HOUR, 20 * MINUTE).await;
    assert_eq!(
        (world.status(&ids[1]).await.as_str(), world.mailer.accepted_count()),
        ("sent", 2),
        "nothing went out anew"
    );
}

#[tokio::test]
async fn a_family_in_shadow_or_on_hold_sends_nothing_until_it_is_live_again() {
    // A mail recorded in shadow mode is never sent. One recorded on hold is sent once its family is back in the normal
    // mode, `Live`.
    for (mode, recorded_meanwhile) in [(Mode::Shadow, "shadowed"), (Mode::Hold, "sent")] {
        let mut world = TestWorld::new().await;
        let ids = world.record_notices(2).await;
        world.mailer.fault_once("service_unavailable");
        world.deliver_ids(&[&ids[0]]).await;
        set_notice_mode(&mut world, mode);
        let meanwhile = world.record_one(notice_with_key("meanwhile")).await;
        world.run_without_redelivery_for(24 * HOUR, 2 * HOUR).await;
        assert_eq!(world.mailer.call_count(), 1, "{mode:?}");
        assert_eq!(
            world.status(&ids[0]).await,
            "unknown",
            "it may have gone out, and the provider has forgotten its idempotency key"
        );
        set_notice_mode(&mut world, Mode::Live);
        world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
        assert_eq!(world.status(&ids[1]).await, "sent", "{mode:?}");
        assert_eq!(world.status(&meanwhile).await, recorded_meanwhile);
    }
}

#[tokio::test]
async fn a_mail_in_doubt_is_retried_only_with_the_same_provider_account() {
    let mut world = TestWorld::new().await;
    let original_config = world.config.clone();
    let id = world.record_notice().await;
    // The provider accepts the mail but the response is lost, so the mail is in doubt. Another account would not
    // recognise its key.
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    world.config = config_with(&[("PROVIDER_SCOPE", "other")]);
    world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(world.state(&id).await, state("retry", "provider_scope_changed"));
    assert_eq!(world.mailer.call_count(), 1);
    world.config = original_config;
    world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(
        (world.status(&id).await.as_str(), world.mailer.accepted_count()),
        ("sent", 1)
    );
}
