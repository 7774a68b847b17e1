//! Tests of customer support's tasks: reading why a mail was refused or bounced, downloading its attachments, sending
//! it to a corrected address, and erasing a person's data.

use sealpost_testkit::{
    APP, DAY, MINUTE, Request, SECOND, TestWorld, config_with, file, forget_address, list_items, message_ids,
    notice_to, ok, operator_get, operator_post, policy_with, post_provider_event, readable_policy, report_intent,
    state, status_and_code, world_with_sent_mail,
};
use serde_json::{Value as Json, json};

use crate::browser::Browser;
use crate::roles::give_roles;

/// Returns the provider's stored texts about a mail, each as a pair of its source (such as `attempt`) and the text.
async fn provider_texts(world: &TestWorld, id: &str) -> Json {
    let message = ok(operator_post(world, &format!("/v1/intents/{id}/message"), &json!({})).await);
    let reports = message["reports"].as_array().unwrap().iter();
    reports.map(|report| json!([report["about"], report["text"]])).collect()
}

#[tokio::test]
async fn support_finds_a_mail_by_half_a_name_reads_its_bounce_and_file_and_sends_it_to_the_right_address() {
    let mut world = TestWorld::new().await;
    give_roles(&mut world);
    world.config.operators.see_personal_data = true;
    let mut intent = report_intent(
        "1",
        json!([{ "filename": "invoice \u{e4}.html", "content": "PGI+NDcxMTwvYj4=" }]),
    );
    intent["to"] = json!("Ada Lovelace <ada@exmaple.com>");
    intent["tags"] = json!({ "order": "4711" });
    let id = world.record_one(intent).await;
    world.consume_all_once().await;
    let bounce = json!({ "bounce": { "type": "Permanent", "message": "Refused.", "diagnosticCode": ["550 5.7.26 <b>DMARC</b> failed"] } });
    post_provider_event(&world, "e1", &message_ids(&world)[0], "email.bounced", bounce).await;
    assert_eq!(
        provider_texts(&world, &id).await,
        json!([["bounced", "550 5.7.26 <b>DMARC</b> failed\nRefused."]])
    );

    let mut browser = Browser::with_token(&world, "support").await;
    assert!(
        browser
            .submit("Search", &[("q", "lovel")])
            .await
            .contains("ada@exmaple.com")
    );
    let first = browser.url.clone();
    world.clock.advance(SECOND);
    assert!(
        browser
            .submit("Search", &[("q", "turing")])
            .await
            .contains("No email has all these words")
    );
    assert!(
        !first.contains("lovel") && browser.open(&first).await.contains("Ada Lovelace"),
        "the first search's URL still works, and does not contain its words"
    );
    let page = browser.open(&format!("/dashboard/mail/{id}")).await;
    assert!(
        page.contains("5.7.26 &lt;b&gt;DMARC&lt;/b&gt; failed") && page.contains("<bdi>order</bdi>"),
        "{page}"
    );
    assert!(page.contains("the address may be right") && !page.contains("takes no email"));
    assert_eq!(browser.click("<bdi>invoice \u{e4}.html</bdi>").await, "<b>4711</b>");
    browser.open(&format!("/dashboard/mail/{id}")).await;
    browser.click("Send to another address").await;
    browser
        .submit("Preview", &[("to", "ada@example.com"), ("whose", "1")])
        .await;
    browser.submit("Send the email to another address", &[]).await;
    world.run_with_redelivery_for(MINUTE, MINUTE).await;
    assert_eq!(
        world.mailer.accepted_json()[1]["to"],
        json!(["\"Ada Lovelace\" <ada@example.com>"])
    );
    let log = list_items(&world, "/v1/audit").await;
    for action in ["mails_searched", "file_revealed", "mail_sent_again"] {
        assert!(
            log.iter()
                .any(|line| line["action"] == action && line["operator"] == "support"),
            "{action}"
        );
    }
}

#[tokio::test]
async fn a_file_is_served_only_as_a_download_and_never_from_a_mail_with_a_secret() {
    let world = TestWorld::new().await.with_file_store();
    let files = json!([
        file("a\u{e4} b.html", 4),
        file("stored.pdf", 100_000),
        file("large.pdf", 3_000_000)
    ]);
    let id = world.record_one(report_intent("1", files)).await;
    let fetch_file = async |id: &str, position: u8| {
        operator_post(
            &world,
            &format!("/v1/intents/{id}/file"),
            &json!({ "position": position }),
        )
        .await
    };
    assert_eq!(ok(fetch_file(&id, 1).await)["content"], file("", 100_000)["content"]);
    // The third file is too large to download, and there is no fourth.
    assert_eq!(ok(fetch_file(&id, 2).await)["content"], Json::Null);
    assert_eq!(status_and_code(&fetch_file(&id, 3).await), (404, "no_such_letter"));

    let mut world = world;
    world.config.operators.see_personal_data = true;
    let signed_in = crate::access::send(&world, "/dashboard/sign-in", None, Some("token=operator")).await;
    let (_, cookie) = signed_in
        .headers
        .iter()
        .find(|(name, _)| *name == "set-cookie")
        .unwrap();
    let query = format!("id={id}&position=0");
    let download = world
        .handle(&Request {
            method: "GET",
            path: "/dashboard/file",
            query: Some(&query),
            cookie: Some(cookie),
            ..Request::default()
        })
        .await;
    assert_eq!(download.content_type, "application/octet-stream");
    let disposition = (
        "content-disposition",
        "attachment; filename*=UTF-8''a%C3%A4%20b%2Ehtml".to_owned(),
    );
    assert!(download.headers.contains(&disposition), "{:?}", download.headers);

    // Add a one-time code (`secret`) to the stored content (table `letters`). Operators then cannot download its files.
    world
        .sql(
            "UPDATE letters SET body = json_set(body, '$.secret', json_object('code', '493817'))",
            vec![],
        )
        .await;
    let withheld = operator_post(&world, &format!("/v1/intents/{id}/file"), &json!({ "position": 0 })).await;
    assert_eq!(status_and_code(&withheld), (403, "file_withheld"));
}

#[tokio::test]
async fn the_text_of_a_refusal_is_kept_as_long_as_the_content() {
    let world = TestWorld::new().await;
    world.mailer.fault_once("refuse");
    let id = world.record_notice().await;
    world.consume_all_once().await;
    let texts = provider_texts(&world, &id).await;
    assert!(
        texts[0][0] == "attempt" && texts[0][1].as_str().unwrap().len() > 10,
        "{texts}"
    );
    ok(forget_address(&world, "n0@example.com").await);
    assert!(
        world
            .sql("SELECT 1 FROM attempts WHERE reply IS NOT NULL", vec![])
            .await
            .is_empty()
    );
}

#[tokio::test]
async fn the_retention_removes_an_smtp_servers_refusals() {
    // An SMTP server refuses two of three recipients, and the retention removes its replies.
    let world = TestWorld::with(config_with(crate::smtp::SETTINGS)).await;
    let id = crate::smtp::send_partly_refused_mail(&world).await;
    let lines = "nobody@example.com: 550 5.1.1 User unknown\nfull@example.com: 550 5.2.2 Mailbox full";
    assert_eq!(provider_texts(&world, &id).await, json!([["attempt", lines]]));
    let mut browser = Browser::sign_in(&world).await;
    browser.open(&format!("/dashboard/mail/{id}")).await;
    let page = browser.submit("Show the email", &[]).await;
    assert!(
        page.contains("Mailbox full") && !page.contains("does not exist"),
        "the two refusals differ, so the page must not give one reason"
    );
    world.clock.advance(400 * DAY);
    world.tick().await;
    assert!(
        !world
            .dump_database()
            .await
            .iter()
            .any(|text| text.contains("Mailbox full"))
    );
}

#[tokio::test]
async fn erasing_cancels_mails_to_the_person_alone_and_makes_a_mail_in_doubt_unknown() {
    let world = TestWorld::new().await;
    let in_doubt = world.record_one(notice_to("doubtful", "ada@example.com")).await;
    // The provider accepts the mail but its response is lost, which leaves it in doubt.
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    let mails = [
        notice_to("alone", "Ada <ada@example.com>"),
        notice_to("shared", json!(["ada@example.com", "bo@example.com"])),
        notice_to("other", "bo@example.com"),
    ];
    let ids = world.record(&mails).await;
    let forget = async |arguments: Json| ok(operator_post(&world, "/v1/recipients/forget", &arguments).await);
    // By default nothing is canceled, and Ada's three unfinished (`open`) mails keep their content.
    let default_result = forget(json!({ "address": "ada@example.com" })).await;
    assert_eq!(
        (&default_result["canceled"], &default_result["open"]),
        (&json!(0), &json!(3))
    );
    let canceling_result =
        forget(json!({ "recipientHash": default_result["recipientHash"], "cancelWaiting": true })).await;
    // The mail to Ada alone is canceled, and its content (`letters`) is erased. The shared mail and the one in doubt
    // keep theirs. The latter is not retried, so its outcome stays `unknown`.
    assert_eq!(
        json!([
            canceling_result["canceled"],
            canceling_result["removed"]["letters"],
            canceling_result["open"]
        ]),
        json!([1, 1, 2])
    );
    world.run_with_redelivery_for(DAY, DAY / 4).await;
    assert_eq!(world.statuses(&ids).await, ["canceled", "sent", "sent"]);
    assert_eq!(world.state(&in_doubt).await, state("unknown", "canceled_by_operator"));
    assert_eq!(world.mailer.accepted_count(), 3);
}

#[tokio::test]
async fn erasing_by_hash_can_be_repeated_after_a_lost_response() {
    let (world, id, _) = world_with_sent_mail().await;
    let hash = &operator_get(&world, &format!("/v1/explain/{id}")).await.body["recipientHash"];
    let arguments = json!({ "recipientHash": hash, "orderId": "ticket-4711" });
    ok(operator_post(&world, "/v1/recipients/forget", &arguments).await);
    // The repetition is recognised by its `orderId`, the operation's idempotency key.
    assert_eq!(
        status_and_code(&operator_post(&world, "/v1/recipients/forget", &arguments).await),
        (409, "order_known")
    );
}

#[tokio::test]
async fn erasing_is_one_step_from_the_persons_page() {
    let world = TestWorld::new().await;
    let id = world.record_one(notice_to("waits", "ada@example.com")).await;
    let mut browser = Browser::sign_in(&world).await;
    browser.submit("Search", &[("q", "ada@example.com")]).await;
    let review = browser.click("Erase this person's data").await;
    assert!(review.contains("1 waiting email will be canceled"), "{review}");
    assert!(!review.contains("pledges"));
    browser.submit("Erase the person's data", &[]).await;
    assert_eq!(world.status(&id).await, "canceled");
    assert!(!world.dump_database().await.iter().any(|text| text.contains("ada@")));
}

/// A pledge is the stored record of a promised donation, which an operator may choose to keep.
#[tokio::test]
async fn erasing_asks_about_pledges_where_there_are_some() {
    let world = TestWorld::new().await;
    assert_eq!(
        world
            .post("/v1/flows/pledges", APP, &crate::deployments::pledge())
            .await
            .status,
        202
    );
    let mut browser = Browser::sign_in(&world).await;
    browser.submit("Search", &[("q", "ada@example.com")]).await;
    browser.click("Erase this person's data").await;
    assert!(
        browser
            .submit("Keep the pledges", &[])
            .await
            .contains("Their pledges stay.")
    );
    browser.submit("Erase the person's data", &[]).await;
    assert_eq!(world.sql("SELECT 1 FROM pledges", vec![]).await.len(), 1);
    assert_eq!(world.count_in_state("canceled").await, 1);
}

#[tokio::test]
async fn a_validation_error_suggests_the_fix() {
    let world = TestWorld::new().await;
    for (change, advice) in [
        (json!({ "family": "notise" }), "The nearest is notice."),
        (json!({ "family": "Notices" }), "The nearest is notice."),
        (json!({ "family": "xyz" }), "Otherwise correct the name."),
        (json!({ "html": "<p>" }), "content.html, or remove it."),
        (
            json!({ "scheduledAt": "2099-01-01T00:00:00Z" }),
            "notBefore, or remove it.",
        ),
        (json!({ "reply_to": "a@example.com" }), "replyTo, or remove it."),
        (
            json!({ "subject": "Hello" }),
            "content.subject; this family has no template.",
        ),
        (json!({ "colour": 1 }), "correct its name."),
        (
            json!({ "attachments": [file("a.txt", 1)] }),
            "attachments = true in families.toml, or remove the attachments. After a change to the family or its template, run npx sealpost deploy in mail/.",
        ),
    ] {
        let mut intent = notice_to("a", "ada@example.com");
        intent
            .as_object_mut()
            .unwrap()
            .extend(change.as_object().unwrap().clone());
        let errors = world.submit(APP, &[intent]).await.body["errors"].clone();
        assert!(
            errors[0]["detail"]
                .as_str()
                .is_some_and(|detail| detail.ends_with(advice)),
            "{change}: {errors}"
        );
    }
}

#[tokio::test]
async fn a_mails_page_shows_its_inline_images() {
    const PIXEL: &str = "R0lGODlhAQABAIAAAP8AAAAAACwAAAAAAQABAAACAkQBADs=";
    let mut world = TestWorld::new().await;
    world.config.policy = readable_policy();
    world.config.operators.see_personal_data = true;
    let mut mail = crate::emails::email("ada");
    mail["html"] = json!("<img src='cid:logo' width=80><p>Hello</p><img src='cid:lost' alt=Map>");
    mail["attachments"] = json!([{ "filename": "logo.gif", "content": PIXEL, "content_id": "logo" }]);
    let id = ok(world.post("/emails", APP, &mail).await)["id"].clone();
    let mut browser = Browser::sign_in(&world).await;
    let page = browser.submit("Search", &[("q", id.as_str().unwrap())]).await;
    assert!(page.contains(PIXEL) && page.contains("hidden or not stored"));
    // A sensitive kind of mail hides all its content from operators.
    world.config.policy = policy_with(|family| family.sensitive = Some(true));
    let mut browser = Browser::sign_in(&world).await;
    assert!(
        !browser
            .submit("Search", &[("q", id.as_str().unwrap())])
            .await
            .contains(PIXEL)
    );
}

#[tokio::test]
async fn the_overview_says_what_was_wrong_with_refused_mails() {
    let world = TestWorld::new().await;
    for to in ["Ada", "ada@example"] {
        let mut mail = crate::emails::email("ada");
        mail["to"] = json!(to);
        world.post("/emails", APP, &mail).await;
    }
    let page = Browser::sign_in(&world).await.page;
    assert!(page.contains("An address has no @") && page.contains("after the @ is incomplete"));
    assert!(!page.contains("errors.md"));
}

#[tokio::test]
async fn an_operation_id_for_one_recipient_cannot_be_reused_for_all_or_the_reverse() {
    let world = TestWorld::new().await;
    let id = crate::message::send(&world, crate::recipients::mail_to_four_recipients("k")).await;
    let one_recipient = Some("a@one.example.com");
    for (order_id, first, other) in [
        ("ticket-0001", one_recipient, None),
        ("ticket-0002", None, one_recipient),
    ] {
        // The first request makes a copy, its repetition is a duplicate, and other recipients are a conflict.
        for (to, expected) in [
            (first, (202, None)),
            (first, (200, None)),
            (other, (409, Some("order_known"))),
        ] {
            let response = crate::send_again::request_copy(&world, &id, json!({ "orderId": order_id, "to": to })).await;
            assert_eq!(
                (response.status, response.body["code"].as_str()),
                expected,
                "{order_id}"
            );
        }
    }
}
