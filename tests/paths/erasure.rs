//! Tests that erasing a person's data (`forget`) harms nobody else. Erika is erased. She is taken out of the mails that
//! have her in `cc` or `bcc`, and those that have her in `to` lose their content, also under a mistyped address.

use sealpost::pipeline::consume::ReceivedMessage;
use sealpost::pipeline::provider_events::consume_events;
use sealpost::provider::cloudflare::Cloudflare;
use sealpost_provider_model::binding::to_cloudflare_event;
use sealpost_testkit::{
    APP, HOUR, MINUTE, TestWorld, config_with, file, forget_address, id_of, message_ids, notice_to, ok, operator_post,
    post_provider_event, report_intent, resolve, with_provider,
};
use serde_json::{Map, Value as Json, json};

use crate::browser::Browser;
use crate::message::{message, send};
use crate::recipients::recipient_initials;
use crate::send_again::{request_copy, send_copy_and_deliver};

pub const ERIKA: &str = "erika@example.org";
const NAMED_ERIKA: &str = "Erika Muster <Erika@example.org>";
pub const OLAF: &str = "olaf@example.com";

/// A mail to Olaf, with Erika in `cc`.
pub fn olafs_mail(key: &str) -> Json {
    let mut mail = notice_to(key, OLAF);
    mail["cc"] = json!(NAMED_ERIKA);
    mail
}

async fn failed_mail(world: &TestWorld) -> String {
    let id = world.record_one(olafs_mail("failed")).await;
    world.mailer.fault_once("refuse");
    world.consume_all_once().await;
    assert_eq!(world.status(&id).await, "failed");
    id
}

/// Erases Erika, and returns these counts: erased contents, mails that she is taken out of, mails that others lose, and
/// `open`.
async fn forget(world: &TestWorld, mut options: Json) -> Json {
    options["address"] = json!(ERIKA);
    let done = ok(operator_post(world, "/v1/recipients/forget", &options).await);
    json!([
        done["removed"]["letters"],
        done["takenOut"],
        done["othersLose"],
        done["open"]
    ])
}

pub async fn assert_erika_is_gone(world: &TestWorld) {
    let rows = world.dump_database().await;
    let has_her = |row: &&String| ["erika", "muster"].iter().any(|word| row.to_lowercase().contains(word));
    assert_eq!(rows.iter().find(has_her), None);
}

async fn has_content(world: &TestWorld, id: &str) -> bool {
    message(world, id).await["text"].is_string()
}

async fn find(world: &TestWorld, query: &str) -> usize {
    let found = ok(operator_post(world, "/v1/mails/find", &json!({ "q": query })).await);
    found["items"].as_array().unwrap().len()
}

/// Has Resend report a permanent bounce of the last mail. Its event repeats `to`, whoever was affected.
async fn bounce(world: &TestWorld, text: &str) {
    let id = message_ids(world).pop().unwrap();
    let bounce = json!({ "bounce": { "type": "Permanent", "subType": "General", "message": text } });
    post_provider_event(world, &id, &id, "email.bounced", bounce).await;
}

async fn events(world: &TestWorld, kind: &str) -> Vec<Json> {
    let feed = world.get("/v1/events", APP).await.body;
    let of_kind = feed["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|event| event["type"] == kind);
    of_kind.map(|event| event["data"].clone()).collect()
}

#[tokio::test]
async fn others_keep_their_mails_and_get_them_again_without_her() {
    let world = TestWorld::new().await.with_file_store();
    let mut invoice = report_intent("olaf", json!([file("invoice.pdf", 70_000)]));
    invoice["to"] = json!(OLAF);
    invoice["cc"] = json!([NAMED_ERIKA, "alan@example.com"]);
    let olafs = send(&world, invoice).await;
    let mut bounced = notice_to("paul", "paul@example.com");
    bounced["bcc"] = json!(NAMED_ERIKA);
    let pauls = send(&world, bounced).await;
    bounce(&world, "550 5.1.1 paul@example.com is unknown").await;

    let before = world.dump_database().await;
    assert_eq!(forget(&world, json!({ "dryRun": true })).await, json!([0, 2, 0, 0]));
    assert_eq!(world.dump_database().await, before);
    assert_eq!(forget(&world, json!({})).await, json!([0, 2, 0, 0]));
    assert_eq!(
        forget(&world, json!({ "eraseElsewhere": true })).await,
        json!([0, 0, 0, 0])
    );

    let shown = message(&world, &olafs).await;
    assert_eq!(
        json!([shown["to"], shown["cc"], shown["leftOut"], shown["text"]]),
        json!([[OLAF], ["alan@example.com"], [], "See the attachments."])
    );
    assert!(
        message(&world, &pauls).await["reports"]
            .to_string()
            .contains("paul@example.com is unknown")
    );
    assert_eq!(
        [
            find(&world, "alan").await,
            find(&world, "muster").await,
            find(&world, ERIKA).await
        ],
        [1, 0, 0]
    );

    let order = json!({ "orderId": "ticket-0001" });
    let copy = send_copy_and_deliver(&world, &olafs, order.clone()).await;
    assert_eq!(id_of(&request_copy(&world, &olafs, order).await), copy);
    let order = json!({ "orderId": "ticket-0002" });
    let copy = send_copy_and_deliver(&world, &pauls, order.clone()).await;
    assert_eq!(id_of(&request_copy(&world, &pauls, order).await), copy);
    assert_eq!(recipient_initials(&world)[2..], ["o/a/", "p//"]);
    let mails = world.mailer.accepted_json();
    assert_eq!(mails[2]["attachments"], mails[0]["attachments"]);
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn the_others_keep_their_places_wherever_she_is_listed() {
    let world = TestWorld::new().await;
    world.suppress("dora@example.com").await;
    let mut mail = notice_to("all", json!([OLAF, "paul@example.com"]));
    mail["cc"] = json!(["alan@example.com", ERIKA, "dora@example.com"]);
    mail["bcc"] = json!(["bo@example.com", NAMED_ERIKA, "cy@example.com"]);
    let id = send(&world, mail).await;
    assert_eq!(forget(&world, json!({})).await, json!([0, 1, 0, 0]));
    assert_erika_is_gone(&world).await;
    assert_eq!(message(&world, &id).await["leftOut"], json!(["dora@example.com"]));
    ok(forget_address(&world, "bo@example.com").await);
    let shown = message(&world, &id).await;
    assert_eq!(
        json!([shown["cc"], shown["bcc"]]),
        json!([["alan@example.com"], ["cy@example.com"]])
    );
}

#[tokio::test]
async fn the_preview_counts_apart_what_others_lose() {
    let world = TestWorld::new().await;
    send(&world, notice_to("hers", ERIKA)).await;
    let shared = send(&world, notice_to("shared", json!([OLAF, ERIKA]))).await;
    // This copy goes to Olaf alone, but has the same content.
    let copy = send_copy_and_deliver(&world, &shared, json!({ "to": OLAF })).await;
    let mut mention = olafs_mail("mention");
    mention["headers"] = json!({ "X-Contact": ERIKA });
    let mention = send(&world, mention).await;
    for (id, row) in [
        ("row-hers", json!({ "to": ERIKA })),
        ("row-olafs", json!({ "to": OLAF, "cc": ERIKA })),
    ] {
        world.put_in_letterbox(id, &row.to_string()).await;
    }
    world
        .post("/v1/wake", APP, &json!({ "ids": ["row-hers", "row-olafs"] }))
        .await;

    let all = json!({ "dryRun": true, "eraseElsewhere": true });
    assert_eq!(forget(&world, all).await, json!([4, 0, 4, 0]));
    let mut browser = Browser::sign_in(&world).await;
    browser.open("/dashboard/forget").await;
    let preview = browser.submit("Preview", &[("address", ERIKA)]).await;
    for sentence in [
        "will be taken out of cc and bcc in 1 email to other people",
        "Other people will lose 3 emails",
    ] {
        assert!(preview.contains(sentence), "{preview}");
    }

    assert_eq!(forget(&world, json!({})).await, json!([3, 1, 3, 0]));
    assert!(has_content(&world, &mention).await);
    assert_eq!(ok(forget_address(&world, ERIKA).await)["elsewhere"], 1);
    assert_eq!(
        forget(&world, json!({ "eraseElsewhere": true })).await,
        json!([1, 0, 1, 0])
    );
    assert!(!has_content(&world, &copy).await);
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn a_mail_to_the_team_stays_if_she_is_only_in_its_cc() {
    let world = TestWorld::new().await;
    let mut mail = olafs_mail("team");
    mail["to"] = json!(world.config.forms.team);
    send(&world, mail).await;
    assert_eq!(forget(&world, json!({})).await, json!([0, 1, 0, 0]));
}

#[tokio::test]
async fn a_copy_for_her_does_not_take_the_original_with_it() {
    let world = TestWorld::new().await;
    let id = failed_mail(&world).await;
    send_copy_and_deliver(&world, &id, json!({ "to": ERIKA, "whose": "1" })).await;
    assert_eq!(forget(&world, json!({})).await, json!([1, 1, 0, 0]));
    assert!(has_content(&world, &id).await);
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn her_mails_to_mistyped_addresses_go_too() {
    // The last correction is made from the original, or from the first correction.
    for corrects_the_copy in [false, true] {
        for address in [ERIKA, "erika@exmaple.org"] {
            let world = TestWorld::new().await;
            let other = send(&world, notice_to("other", "e@example.og")).await;
            let id = send(&world, notice_to("typo", "Erika Muster <erika@exmaple.org>")).await;
            bounce(&world, "550 erika@exmaple.org").await;
            let first = send_copy_and_deliver(&world, &id, json!({ "to": "e@example.og", "whose": "1" })).await;
            bounce(&world, "550").await;
            let source = if corrects_the_copy { &first } else { &id };
            send_copy_and_deliver(&world, source, json!({ "to": ERIKA, "whose": "1" })).await;
            let done = ok(forget_address(&world, address).await);
            assert_eq!(json!([done["removed"]["letters"], done["othersLose"]]), json!([3, 0]));
            assert_erika_is_gone(&world).await;
            // A mistyped address may be somebody else's.
            assert!(has_content(&world, &other).await);
        }
    }
}

#[tokio::test]
async fn a_waiting_mail_goes_out_first() {
    let world = TestWorld::new().await;
    world.record_one(olafs_mail("waits")).await;
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    assert_eq!(
        forget(&world, json!({ "cancelWaiting": true })).await,
        json!([0, 0, 0, 1])
    );
    world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(recipient_initials(&world), ["o/\"/"]);
    assert_eq!(forget(&world, json!({})).await, json!([0, 1, 0, 0]));
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn a_failed_mail_is_retried_without_her() {
    let staging = [
        ("ALLOWED_RECIPIENTS", "@example.com"),
        ("REDIRECT_TO", "tester@example.com"),
    ];
    for settings in [&[][..], &staging] {
        let world = TestWorld::with(config_with(settings)).await;
        let id = failed_mail(&world).await;
        assert_eq!(forget(&world, json!({})).await, json!([0, 1, 0, 0]));
        ok(operator_post(&world, "/v1/queues/main/retry-dead", &json!({ "scope": "failed" })).await);
        assert_eq!(forget(&world, json!({})).await, json!([0, 0, 0, 0]));
        world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
        assert_eq!(world.status(&id).await, "sent");
        assert_eq!(recipient_initials(&world), ["o//"]);
        assert!(!world.mailer.accepted_json()[0].to_string().contains("X-Original"));
        assert_erika_is_gone(&world).await;
    }
}

#[tokio::test]
async fn an_unknown_mail_keeps_her_until_it_is_decided() {
    let world = TestWorld::new().await;
    let id = world.record_one(olafs_mail("unknown")).await;
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    world.clock.advance(25 * HOUR);
    world.deliver_ids(&[&id]).await;
    assert_eq!(world.status(&id).await, "unknown");
    assert_eq!(forget(&world, json!({})).await, json!([0, 0, 0, 1]));
    let resend = id_of(&resolve(&world, &id, &json!({ "verdict": "send_again", "note": "asked" })).await);
    world.deliver_ids(&[&resend]).await;
    assert_eq!(forget(&world, json!({})).await, json!([0, 2, 0, 0]));
    assert!(has_content(&world, &id).await);
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn her_bounce_is_not_taken_for_somebody_elses_and_does_not_bring_her_back() {
    for is_late in [false, true] {
        let world = TestWorld::new().await;
        send(&world, olafs_mail("bounces")).await;
        if is_late {
            forget(&world, json!({})).await;
        }
        bounce(&world, "550 5.1.1 <ERIKA@example.org> is unknown").await;
        if !is_late {
            forget(&world, json!({})).await;
        }
        assert_erika_is_gone(&world).await;
        assert_eq!(
            events(&world, "email.bounced").await[0]["sealpost"]["recipientUnclear"],
            true
        );
        let next = send(&world, notice_to("next", OLAF)).await;
        assert_eq!(world.status(&next).await, "sent");
    }
}

#[tokio::test]
async fn an_event_that_names_her_names_nobody_afterwards() {
    let world = with_provider("cloudflare").await;
    let mut mail = olafs_mail("events");
    mail["cc"] = json!([ERIKA, "alan@example.com"]);
    send(&world, mail).await;
    let message_id = message_ids(&world).remove(0);
    for address in [ERIKA, "alan@example.com"] {
        world.clock.advance(MINUTE);
        let (now, model) = (world.clock.now(), &world.mailer.model);
        let event = model
            .borrow_mut()
            .event_about(now, &message_id, "email.bounced", address, Map::new());
        let body = to_cloudflare_event(&event.unwrap(), &address.len().to_string());
        let body = body.map(|body| body.replace(r#""bounce":{"#, r#""bounce":{"reason":"550 User unknown","#));
        consume_events(
            &world,
            &world.config,
            &Cloudflare,
            &[ReceivedMessage { body, attempts: 1 }],
        )
        .await;
    }
    forget(&world, json!({})).await;
    let bounces = events(&world, "email.bounced").await;
    assert_eq!(
        json!([bounces[0]["to"], bounces[1]["to"]]),
        json!([[], ["alan@example.com"]])
    );
    assert_eq!([0, 1].map(|at| bounces[at]["bounce"]["message"] == ""), [true, false]);
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn a_reply_that_names_her_and_a_click_that_may_be_hers_go() {
    let world = TestWorld::new().await;
    events(&world, "email.clicked").await;
    send(&world, olafs_mail("texts")).await;
    let click = json!({ "click": { "link": "https://shop.example", "ipAddress": "192.0.2.1" } });
    post_provider_event(&world, "click", &message_ids(&world)[0], "email.clicked", click).await;
    assert_eq!(
        events(&world, "email.clicked").await[0]["click"]["ipAddress"],
        "192.0.2.1"
    );
    world
        .sql("UPDATE attempts SET reply = 'Erika Muster is away'", vec![])
        .await;
    forget(&world, json!({})).await;
    assert_eq!(events(&world, "email.clicked").await[0]["click"]["ipAddress"], "");
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn a_search_that_began_before_the_erasure_does_not_store_her_again() {
    let world = TestWorld::new().await;
    send(&world, olafs_mail("searched")).await;
    world.sql("UPDATE outbox SET search_text = NULL", vec![]).await;
    world.transport.reset_round_trips();
    find(&world, "olaf").await;
    let mut bodies = world.transport.bodies().into_iter();
    let write = bodies.find(|body| body.contains("SET search_text")).unwrap();
    forget(&world, json!({})).await;
    world.transport.execute_delayed(&write);
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn a_mail_that_only_its_search_text_marks_as_sensitive_stays_hidden() {
    let world = TestWorld::new().await;
    let id = send(&world, olafs_mail("old")).await;
    world
        .sql("UPDATE outbox SET search_text = char(30) || 'erika'", vec![])
        .await;
    assert_eq!(forget(&world, json!({})).await, json!([0, 1, 0, 0]));
    assert!(!has_content(&world, &id).await);
    assert_erika_is_gone(&world).await;
}

#[tokio::test]
async fn unreadable_content_is_reported_as_a_mention() {
    let world = TestWorld::new().await;
    send(&world, olafs_mail("broken")).await;
    world.sql("UPDATE letters SET body = body || '}'", vec![]).await;
    assert_eq!(ok(forget_address(&world, ERIKA).await)["elsewhere"], 1);
    assert_eq!(
        forget(&world, json!({ "eraseElsewhere": true })).await,
        json!([1, 0, 1, 0])
    );
}
