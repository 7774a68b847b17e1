//! Tests that unsubscribers and complainers get no mail with an unsubscribe link, and still get the rest.

use serde_json::{Value as Json, json};

use sealpost::mail::family::Family;
use sealpost_testkit::{
    APP, TestWorld, message_ids, notice_to, ok, operator_post, policy_with, post_provider_event, status_and_code,
};

const ADA: &str = "ada@example.com";
/// The first two have a link from the start, and `report_test` gets one later. `report` stands for a sign-in code.
const FAMILIES: [&str; 5] = ["announcement", "campaign", "report_test", "notice", "report"];

fn deploy(world: &mut TestWorld, later_has_link: bool) {
    world.config.policy = policy_with(|family: &mut Family| {
        (family.bulk, family.batch, family.quiet_hours) = (false, false, None);
        family.unsubscribe |= later_has_link && family.name == "report_test";
        family.requested = family.name == "report";
    });
}

async fn new_world() -> TestWorld {
    let mut world = TestWorld::new().await;
    deploy(&mut world, false);
    world
}

fn intent(world: &TestWorld, family: &str) -> Json {
    let mut intent = notice_to(&world.transport.executed().to_string(), ADA);
    intent["family"] = json!(family);
    intent
}

/// The families whose mail reaches Ada. The forecast in SQL must agree with the consumer.
async fn reaching(world: &TestWorld) -> Vec<&'static str> {
    let mut reached = Vec::new();
    for family in FAMILIES {
        let intent = intent(world, family);
        let dry_run = json!({ "batch": "b", "dryRun": true, "intents": [intent] });
        let forecast = ok(world.post("/v1/replays", APP, &dry_run).await);
        let id = world.record_one(intent).await;
        world.clock.advance(sealpost_testkit::MINUTE);
        world.deliver_ids(&[&id]).await;
        let is_sent = world.status(&id).await == "sent";
        assert_eq!(
            forecast["forecast"]["suppressed"]["count"],
            u8::from(!is_sent),
            "{family}"
        );
        reached.extend(is_sent.then_some(family));
    }
    reached
}

async fn import(world: &TestWorld, more: Json) -> Json {
    let mut body = json!({ "addresses": [ADA], "reason": "unsubscribed", "importId": "import-1" });
    body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    ok(operator_post(world, "/v1/suppressions/import", &body).await)
}

async fn resubscribe(world: &TestWorld, family: &str) -> Json {
    ok(world
        .post("/v1/resubscribe", APP, &json!({ "to": ADA, "family": family }))
        .await)["subscribed"]
        .take()
}

async fn complain_about(world: &TestWorld, families: &[&str]) {
    for family in families {
        let id = world.record_one(intent(world, family)).await;
        world.deliver_ids(&[&id]).await;
    }
    for (at, message_id) in message_ids(world).iter().enumerate() {
        post_provider_event(
            world,
            &format!("event-{at}"),
            message_id,
            "email.complained",
            json!({ "to": [ADA] }),
        )
        .await;
    }
}

/// Another Sealpost that has imported this one's export.
async fn moved(world: &TestWorld) -> TestWorld {
    let mut other = TestWorld::new().await;
    other.config.policy = world.config.policy;
    let export = ok(operator_post(world, "/v1/suppressions/export", &json!({ "addresses": [ADA] })).await);
    for line in export["items"].as_array().unwrap() {
        import(&other, json!({ "reason": line["reason"], "family": line["family"] })).await;
    }
    other
}

#[tokio::test]
async fn an_import_covers_later_families_and_a_lift_frees_only_its_own() {
    let mut world = new_world().await;
    import(&world, json!({})).await;
    assert_eq!(reaching(&world).await, ["report_test", "notice", "report"]);
    deploy(&mut world, true);
    assert_eq!(reaching(&world).await, ["notice", "report"]);

    assert_eq!(resubscribe(&world, "campaign").await, true);
    assert_eq!(import(&world, json!({})).await["lifted"], json!([0]));
    assert_eq!(reaching(&world).await, ["campaign", "notice", "report"]);
    assert_eq!(reaching(&moved(&world).await).await, ["campaign", "notice", "report"]);
    let lift = async |family| {
        operator_post(
            &world,
            "/v1/suppressions/lift",
            &json!({ "address": ADA, "family": family }),
        )
        .await
    };
    assert_eq!(status_and_code(&lift("notice").await).1, "no_such_suppression");
    ok(lift("announcement").await);
    assert_eq!(reaching(&world).await, ["announcement", "campaign", "notice", "report"]);

    // An operator's word is newer than those lifts.
    let unsubscribed = json!({ "address": ADA, "reason": "unsubscribed" });
    ok(operator_post(&world, "/v1/suppressions", &unsubscribed).await);
    assert_eq!(reaching(&world).await, ["notice", "report"]);
    ok(lift("with-unsubscribe").await);
    assert_eq!(reaching(&world).await, FAMILIES);
}

#[tokio::test]
async fn a_suppression_that_would_stop_nothing_is_refused() {
    let mut world = TestWorld::new().await;
    world.config.policy = policy_with(|family| family.unsubscribe = false);
    let list = json!({ "addresses": [ADA], "reason": "unsubscribed" });
    let refusal = operator_post(&world, "/v1/suppressions/import", &list).await;
    assert_eq!(refusal.body["code"], "family_unknown");
    let refusal = operator_post(&world, "/v1/suppressions", &json!({ "address": "*@example.com" })).await;
    assert_eq!(refusal.body["code"], "address_invalid");
}

#[tokio::test]
async fn a_lift_from_before_an_import_stays_and_the_import_can_be_taken_back() {
    let world = new_world().await;
    import(&world, json!({ "family": "campaign", "importId": "import-0" })).await;
    resubscribe(&world, "campaign").await;
    import(&world, json!({})).await;
    assert_eq!(reaching(&world).await, &FAMILIES[1..]);
    import(&world, json!({ "undo": true })).await;
    assert_eq!(reaching(&world).await, FAMILIES);
}

#[tokio::test]
async fn an_import_reports_each_lift_that_frees_a_family() {
    for (reason, lifted, reached) in [
        ("unsubscribed", json!([0]), &FAMILIES[1..]),
        ("complained", json!([]), &FAMILIES[2..]),
    ] {
        let world = new_world().await;
        let by_hand = json!({ "address": ADA, "family": "campaign" });
        ok(operator_post(&world, "/v1/suppressions", &by_hand).await);
        ok(operator_post(&world, "/v1/suppressions/lift", &by_hand).await);
        let report = import(&world, json!({ "reason": reason, "family": "with-unsubscribe" })).await;
        assert_eq!(report["lifted"], lifted, "{reason}");
        assert_eq!(reaching(&world).await, reached, "{reason}");
    }
}

#[tokio::test]
async fn a_complaint_about_a_family_with_a_link_stops_only_such_families() {
    for (about, reached, stops) in [
        (&["announcement"][..], &["notice", "report"][..], "with-unsubscribe"),
        (&["notice"], &["report"], "*"),
        (&["announcement", "notice"], &["report"], "*"),
    ] {
        let mut world = new_world().await;
        complain_about(&world, about).await;
        deploy(&mut world, true);
        assert_eq!(resubscribe(&world, "campaign").await, false);
        assert_eq!(reaching(&world).await, reached, "{about:?}");
        assert_eq!(reaching(&moved(&world).await).await, reached, "{about:?}");
        let shown = ok(operator_post(&world, "/v1/suppressions/look-up", &json!({ "address": ADA })).await);
        assert_eq!(shown["entries"][0]["stops"], stops);
        assert_eq!(shown["history"][0]["stops"], stops);
    }
}

#[tokio::test]
async fn that_holds_for_a_stored_family_name_and_after_the_family_has_lost_its_link() {
    let mut world = new_world().await;
    deploy(&mut world, true);
    complain_about(&world, &["report_test"]).await;
    deploy(&mut world, false);
    assert_eq!(reaching(&world).await, &FAMILIES[3..]);
    world
        .sql("UPDATE suppressions SET complained_about = 'campaign'", vec![])
        .await;
    assert_eq!(reaching(&world).await, &FAMILIES[2..]);
}

#[tokio::test]
async fn the_migration_widens_only_imports_that_certainly_named_no_family() {
    let script = include_str!("../../migrations/0037_scopes.sql");
    let steps = &script[script.find("INSERT INTO suppressions").unwrap()..];
    for (families, reached) in [
        (&["announcement", "campaign"][..], &["campaign", "notice", "report"][..]),
        (&["announcement"], &FAMILIES[1..]),
    ] {
        let mut world = new_world().await;
        for family in families {
            import(&world, json!({ "family": family })).await;
        }
        let log = "INSERT INTO operator_log (at, operator, action, subject, result, selection)
            SELECT min(created_at), 'a', 'suppressions_imported', 'unsubscribed', '1', ?1 FROM suppressions";
        world
            .sql(log, vec![json!({ "families": families }).to_string().into()])
            .await;
        resubscribe(&world, "campaign").await;
        for step in steps.trim_end().split_terminator(';') {
            world.sql(step, vec![]).await;
        }
        let in_force = world
            .sql("SELECT 1 FROM suppressions WHERE lifted_at IS NULL", vec![])
            .await;
        assert_eq!(in_force.len(), 1);
        deploy(&mut world, true);
        assert_eq!(reaching(&world).await, reached);
        import(&world, json!({ "undo": true })).await;
        assert_eq!(reaching(&world).await, FAMILIES);
    }
}

#[tokio::test]
async fn a_placeholder_never_goes_out_without_its_link() {
    let mut world = new_world().await;
    let with_placeholder = |family, field: &str| {
        let mut intent = intent(&world, family);
        intent["content"][field] = json!("Leave: {{{UNSUBSCRIBE_URL}}}");
        intent
    };
    for (family, field) in [("notice", "text"), ("notice", "html"), ("announcement", "subject")] {
        let error = world.submit(APP, &[with_placeholder(family, field)]).await.body["errors"][0].take();
        assert_eq!(error["code"], "unsubscribe_link_missing");
        assert_eq!(error["path"], format!("/intents/0/content/{field}"));
    }
    let waiting = with_placeholder("report_test", "text");
    deploy(&mut world, true);
    let id = world.record_one(waiting).await;
    deploy(&mut world, false);
    world.deliver_ids(&[&id]).await;
    assert_eq!(world.cause(&id).await, "unsubscribe_link_missing");
    assert_eq!(world.mailer.call_count(), 0);
}
