//! Tests of the suppression list: addresses that get no mail because an operator added them, or because their owner
//! complained or unsubscribed.
//!
//! A suppression applies to all mail or to one family. Announcements have an unsubscribe link, and notices do not.

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    APP, DatabaseFault, MINUTE, Request, TestWorld, config_with, notice_to, notice_with_key, operator_get,
    operator_post, post_provider_event, state, world_with_sent_mail,
};

fn announcement(key: &str, to: &str) -> Json {
    let mut intent = notice_with_key(key);
    intent["family"] = json!("announcement");
    intent["to"] = json!(format!("{to}@example.com"));
    intent
}

fn suppressed_with(cause: &str) -> (String, String) {
    state("suppressed", cause)
}

/// Returns the path of the unsubscribe link in the last mail sent.
fn link(world: &TestWorld) -> String {
    let model = world.mailer.model.borrow();
    let headers = &model.ledger().sent().back().expect("an email went out").mail.headers;
    let link = headers["List-Unsubscribe"].strip_prefix("<https://mail.example.com");
    link.and_then(|path| Some(path.split_once('?')?.0))
        .expect("one address of ours")
        .to_owned()
}

/// Confirms the unsubscribe link at `path`.
async fn click_unsubscribe_link(world: &TestWorld, path: &str) {
    let request = Request {
        method: "POST",
        path,
        ..Request::default()
    };
    assert_eq!(world.handle(&request).await.status, 200);
}

#[tokio::test]
async fn every_spelling_of_a_suppressed_address_is_blocked_but_not_a_plus_alias() {
    let world = TestWorld::new().await;
    world.suppress("Reader@Example.com").await;
    world.suppress("reader@b\u{fc}cher.example").await;
    let ids = world
        .record(&[
            notice_to("a", "READER@EXAMPLE.COM"),
            notice_to("b", " reader@example.com "),
            notice_to("c", json!({ "email": "Reader@example.COM", "name": "R" })),
            notice_to("d", "R <reader@xn--bcher-kva.example>"),
            notice_to("e", "reader@B\u{dc}CHER.example"),
            notice_to("f", "reader+x@example.com"),
            notice_to("g", "other@example.com"),
        ])
        .await;
    world.consume_all_once().await;
    for id in &ids[..5] {
        assert_eq!(world.state(id).await, suppressed_with("recipient_suppressed"));
    }
    assert_eq!((world.count_in_state("sent").await, world.mailer.call_count()), (2, 2));
}

#[tokio::test]
async fn a_suppression_also_stops_scheduled_and_retried_mails() {
    let (world, _, message_id) = world_with_sent_mail().await;
    let [mut soon, mut later] = ["soon", "later"].map(|key| notice_to(key, "N0@Example.COM"));
    soon["notBefore"] = json!("2026-01-01T00:00:30Z");
    later["notBefore"] = json!("2026-01-01T00:30:00Z");
    let ids = world.record(&[soon, later, notice_to("retry", "n0@example.com")]).await;
    world.mailer.fault_once("rate_limit");
    world.deliver_due().await;
    assert_eq!(
        (world.status(&ids[2]).await.as_str(), world.mailer.call_count()),
        ("retry", 2)
    );
    post_provider_event(&world, "evt_1", &message_id, "email.complained", json!({})).await;
    world.run_with_redelivery_for(40 * MINUTE, 10 * MINUTE).await;
    for id in &ids {
        assert_eq!(world.state(id).await, suppressed_with("recipient_suppressed"));
    }
    assert_eq!(world.mailer.call_count(), 2, "no further provider call");
}

#[tokio::test]
async fn a_suppression_holds_for_its_family_until_its_end_or_until_it_is_lifted() {
    let world = TestWorld::new().await;
    let suppress = async |body: Json| assert_eq!(operator_post(&world, "/v1/suppressions", &body).await.status, 200);
    suppress(json!({ "address": "n0@example.com", "family": "invitation" })).await;
    suppress(json!({ "address": "n1@example.com", "until": "2026-01-01T00:10:00Z" })).await;
    suppress(json!({ "address": "n2@example.com" })).await;
    suppress(json!({ "address": "n3@example.com" })).await;
    world.clock.advance(10 * MINUTE);
    let lift = json!({ "address": "N2@example.com" });
    assert_eq!(operator_post(&world, "/v1/suppressions/lift", &lift).await.status, 200);
    // Send notices to `n0` to `n3`. The first three suppressions are for another family, expired, and lifted.
    let ids = world.record_notices(4).await;
    world.consume_all_once().await;
    for (id, status) in ids.iter().zip(["sent", "sent", "sent", "suppressed"]) {
        assert_eq!(world.status(id).await, status);
    }
}

#[tokio::test]
async fn unsubscribing_stops_only_that_persons_waiting_mails_of_that_family() {
    let world = TestWorld::new().await;
    let send = async |key: &str| {
        let id = world.record_one(announcement(key, "a")).await;
        world.run_with_redelivery_for(MINUTE, MINUTE).await;
        id
    };
    let sent = send("sent").await;
    let path = link(&world);
    world.mailer.fault_once("accept_then_drop");
    let may_have_gone_out = send("lost answer").await;
    let others = [
        announcement("waits", "A"),
        announcement("another person", "b"),
        notice_to("another family", "a@example.com"),
    ];
    let ids = world.record(&others).await;
    let calls = world.mailer.call_count();
    // Neither a retried transaction nor a second click changes the result.
    world.transport.fault_next(DatabaseFault::LoseResponse);
    for _ in 0..2 {
        click_unsubscribe_link(&world, &path).await;
    }
    let unknown = state("unknown", "unsubscribed");
    assert_eq!(world.state(&may_have_gone_out).await, unknown);
    assert_eq!(
        (world.status(&sent).await.as_str(), world.state(&ids[0]).await),
        ("sent", suppressed_with("unsubscribed"))
    );
    world.run_with_redelivery_for(10 * MINUTE, 5 * MINUTE).await;
    assert_eq!([world.status(&ids[1]).await, world.status(&ids[2]).await], ["sent"; 2]);
    assert_eq!(world.mailer.call_count(), calls + 2);

    let lift = json!({ "address": "a@example.com", "family": "announcement" });
    assert_eq!(operator_post(&world, "/v1/suppressions/lift", &lift).await.status, 200);
    let wanted = send("after the lift").await;
    assert_eq!(world.status(&wanted).await, "sent");
    click_unsubscribe_link(&world, &path).await;
    let unwanted = send("after another click").await;
    assert_eq!(world.state(&unwanted).await, suppressed_with("recipient_suppressed"));
}

#[tokio::test]
async fn the_others_get_a_waiting_mail_whose_first_recipient_unsubscribes() {
    let world = TestWorld::new().await;
    let ids = world
        .record(&[notice_to("both", json!(["a@example.com", "b@example.com"]))])
        .await;
    // Build the link that an older mail would have had, when this family still had unsubscribe links.
    let token = sealpost::mail::message::unsubscribe::token(&world.config.recipient_secret, &ids[0]);
    click_unsubscribe_link(&world, &format!("/v1/unsubscribe/{token}")).await;
    world.consume_all_once().await;
    assert_eq!(world.status(&ids[0]).await, "sent");
    assert_eq!(world.mailer.accepted_json()[0]["to"], json!(["b@example.com"]));
}

#[tokio::test]
async fn a_recipient_can_resubscribe_on_the_page_or_through_the_app() {
    let world = TestWorld::new().await;
    let send = async |key: &str| {
        let id = world.record_one(announcement(key, "a")).await;
        world.run_with_redelivery_for(MINUTE, MINUTE).await;
        world.status(&id).await
    };
    assert_eq!(send("first").await, "sent");
    let path = link(&world);
    let post = async |body: &[u8]| {
        let request = Request {
            method: "POST",
            path: &path,
            body: Some(body),
            ..Request::default()
        };
        String::from_utf8(world.handle(&request).await.bytes()).expect("a page")
    };
    let button = r#"name="again" value="yes""#;
    assert!(post(b"").await.contains(button));
    assert_eq!(send("unwanted").await, "suppressed");
    assert!(post(b"again=yes").await.contains("You will get these emails again."));
    assert_eq!(send("wanted again").await, "sent");

    post(b"List-Unsubscribe=One-Click").await;
    let resubscription = json!({ "to": "A@example.com", "family": "announcement" });
    let again = world.post("/v1/resubscribe", APP, &resubscription).await.body;
    assert_eq!(
        again,
        json!({ "family": "announcement", "subscribed": true, "suppressedFor": null })
    );
    assert_eq!(send("wanted in the app").await, "sent");

    // Resubscribing undoes only an unsubscription, never a complaint.
    let complaint = json!({ "address": "a@example.com", "family": "announcement", "reason": "complained" });
    assert_eq!(operator_post(&world, "/v1/suppressions", &complaint).await.status, 200);
    let again = world.post("/v1/resubscribe", APP, &resubscription).await.body;
    assert_eq!(
        (&again["subscribed"], &again["suppressedFor"]),
        (&json!(false), &json!("complained"))
    );
    assert_eq!(send("after a complaint").await, "suppressed");
    assert!(post(b"again=yes").await.contains("Something else"));
}

#[tokio::test]
async fn a_mail_keeps_its_link_when_it_is_tried_again_and_never_goes_out_without_one() {
    let mut world = TestWorld::new().await;
    world.mailer.fault_once("service_unavailable");
    world.record(&[announcement("1", "a")]).await;
    world.run_with_redelivery_for(MINUTE, MINUTE).await;
    world.config = config_with(&[
        ("PUBLIC_URL", "https://elsewhere.example"),
        ("MESSAGE_ID_HEADER", "off"),
    ]);
    world.run_with_redelivery_for(5 * MINUTE, 5 * MINUTE).await;
    assert!(
        link(&world).starts_with("/v1/unsubscribe/"),
        "the link keeps the original PUBLIC_URL"
    );
    let body_hashes: Vec<Vec<String>> = world.mailer.body_hashes_by_key().into_values().collect();
    assert!(
        body_hashes.len() == 1 && body_hashes[0].len() == 2 && body_hashes[0][0] == body_hashes[0][1],
        "the same bytes"
    );

    let id = world.record_one(announcement("2", "a")).await;
    world.config.public_url = None;
    world.run_with_redelivery_for(5 * MINUTE, 5 * MINUTE).await;
    assert_eq!(world.cause(&id).await, "public_url_missing");
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn undoing_an_import_keeps_a_later_unsubscribe() {
    let world = TestWorld::new().await;
    world.record(&[announcement("first", "a")]).await;
    world.run_with_redelivery_for(MINUTE, MINUTE).await;
    let mut list =
        json!({ "addresses": ["a@example.com", "b@example.com"], "reason": "unsubscribed", "importId": "the-list" });
    operator_post(&world, "/v1/suppressions/import", &list).await;
    click_unsubscribe_link(&world, &link(&world)).await;
    list["undo"] = json!(true);
    assert_eq!(
        operator_post(&world, "/v1/suppressions/import", &list).await.body["unchanged"],
        1
    );
    let ids = world.record(&["a", "b"].map(|to| announcement(to, to))).await;
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["suppressed", "sent"]);
    // An undo without an `importId` must be refused, and never be run as an import.
    list["importId"] = Json::Null;
    assert_eq!(
        operator_post(&world, "/v1/suppressions/import", &list).await.body["code"],
        "selection_invalid"
    );
}

#[tokio::test]
async fn the_list_is_newest_first() {
    let world = TestWorld::new().await;
    for number in 0..6 {
        world.suppress(&format!("n{number}@example.com")).await;
        // Pairs of entries share a time, so the cursor must break ties.
        world.clock.advance(number % 2 * MINUTE);
    }
    let (mut times, mut after) = (Vec::new(), json!(""));
    while let Some(cursor) = after.as_str() {
        let page = operator_get(&world, &format!("/v1/suppressions?limit=1&after={cursor}")).await;
        times.push(page.body["items"][0]["createdAt"].to_string());
        after = page.body["next"].clone();
    }
    assert_eq!(times.len(), 6);
    assert!(times.iter().rev().is_sorted());
}

#[tokio::test]
async fn each_imported_address_has_its_own_end_and_an_export_is_one_line_of_the_log() {
    let world = TestWorld::new().await;
    let addresses = [
        "a@example.com",
        "nobody",
        "b@example.com",
        "c@example.com",
        "A@example.com",
    ];
    let until = [3, 1, 0, 2, 1].map(|minutes| world.clock.now().plus(minutes * MINUTE).to_string());
    let mut list = json!({ "addresses": addresses, "reason": "bounced", "until": until[..4] });
    let refusal = operator_post(&world, "/v1/suppressions/import", &list).await;
    assert_eq!(refusal.body["code"], "until_invalid");
    list["until"] = json!(until);
    assert_eq!(
        operator_post(&world, "/v1/suppressions/import", &list).await.body,
        json!({ "families": ["*"], "suppressed": 2, "unchanged": 0, "lifted": [], "invalid": [1], "ended": [2] })
    );
    // This ends c's suppression.
    world.clock.advance(2 * MINUTE);
    let entry = |position: usize| json!({ "position": position, "reason": "bounced", "family": "*", "until": until[0], "sparesRequested": false });
    let exported = operator_post(&world, "/v1/suppressions/export", &json!({ "addresses": addresses })).await;
    assert_eq!(exported.body, json!({ "items": [entry(0), entry(4)], "invalid": [1] }));
    let log = operator_get(&world, "/v1/audit").await.body;
    let lines = log["items"].as_array().unwrap().iter();
    let lines = Vec::from_iter(lines.map(|line| json!([line["action"], line["result"]])));
    assert_eq!(
        json!(lines),
        json!([["suppressions_exported", "4"], ["suppressions_imported", "2"]])
    );
    assert!(
        !world
            .dump_database()
            .await
            .iter()
            .any(|row| row.contains("@example.com"))
    );
}

#[tokio::test]
async fn an_undo_names_the_imports_that_remain_for_its_addresses() {
    let world = TestWorld::new().await;
    let post = async |id: &str, undo: bool| {
        let addresses = ["a@example.com", "b@example.com"];
        let list = json!({ "addresses": addresses, "reason": "bounced", "importId": id, "undo": undo });
        operator_post(&world, "/v1/suppressions/import", &list).await.body["otherImports"].take()
    };
    post("the-list", false).await;
    assert_eq!(
        post("another-list", true).await,
        json!([{ "importId": "the-list", "addresses": 2 }])
    );
    assert_eq!(post("the-list", true).await, Json::Null);
}
