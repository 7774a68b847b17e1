//! Tests that lists, their filters and their files say why a mail did not arrive, and where the cure lies.

use sealpost::mail::delivery::EventKind;
use sealpost_testkit::{
    APP, DAY, SECOND, TestWorld, config_with, id_of, lift_suppression, list_items, message_ids, notice_to, ok,
    operator_get, operator_post, post_provider_event, world_with_sent_mail,
};
use serde_json::{Value as Json, json};

use crate::browser::Browser;
use crate::dashboard_leads_on::revealed_list;
use crate::smtp::SETTINGS;

/// Returns the types whose filter finds a mail, on which the list and the search must agree.
async fn types_found(world: &TestWorld) -> String {
    let mut types = String::new();
    for wanted in ["permanent", "mailbox_full", "transient", "undetermined"] {
        let listed = json!(list_items(world, &format!("/v1/mails?which=unreached&bounceType={wanted}")).await);
        let found = search(world, json!({ "bounceType": wanted })).await;
        assert_eq!(listed[0]["id"], found[0]["id"]);
        assert_eq!(listed[0]["bounceType"], found[0]["bounceType"]);
        types += found[0]["bounceType"].as_str().unwrap_or_default();
    }
    types
}

async fn search(world: &TestWorld, filter: Json) -> Json {
    ok(operator_post(world, "/v1/mails/search", &filter).await)["items"].take()
}

#[tokio::test]
async fn each_providers_stored_bounce_shows_a_full_mailbox() {
    let (world, _, message_id) = world_with_sent_mail().await;
    assert_eq!(types_found(&world).await, "");
    post_provider_event(
        &world,
        "e",
        &message_id,
        "email.bounced",
        json!({ "bounce": { "type": "Transient" } }),
    )
    .await;
    let ses = |bounce: Json| json!({ "TopicArn": "topic", "Message": json!({ "bounce": bounce }).to_string() });
    let cloudflare = |reason: &str| json!({ "payload": { "bounce": { "reason": reason } } });
    for (provider, event, expected) in [
        (
            "resend",
            json!({ "data": { "bounce": { "subType": "MailboxFull" } } }),
            "mailbox_full",
        ),
        ("ses", ses(json!({ "bounceSubType": "MailboxFull" })), "mailbox_full"),
        ("ses", ses(json!({ "bounceSubType": "ContentRejected" })), "transient"),
        ("cloudflare", cloudflare("452-4.2.2 Postfach voll"), "mailbox_full"),
        (
            "cloudflare",
            json!({ "payload": { "delivery": { "smtpResponse": "552 Mailbox full" } } }),
            "mailbox_full",
        ),
        ("cloudflare", cloudflare("552 User is Over Quota"), "mailbox_full"),
        (
            "cloudflare",
            cloudflare("450 4.2.22 from 4.2.2.1 to 10.5.2.2"),
            "transient",
        ),
    ] {
        let provider = sealpost::provider::named(provider).unwrap();
        let details = provider.event_details(event.to_string().as_bytes(), EventKind::Bounced, None);
        let fault = sealpost::provider::blame::of_bounce(&details).as_str();
        world.sql("UPDATE outbox SET fault = ?1", vec![fault.into()]).await;
        assert_eq!(types_found(&world).await, expected, "{event}");
    }
    post_provider_event(
        &world,
        "f",
        &message_id,
        "email.bounced",
        json!({ "bounce": { "type": "Permanent" } }),
    )
    .await;
    world.clock.advance(100 * DAY);
    world.tick().await;
    assert_eq!(types_found(&world).await, "permanent");
    assert_eq!(list_items(&world, "/v1/mails?bounceType=permanent").await.len(), 1);
    for query in [
        "bounceType=soft",
        "which=sent&fault=address",
        "which=unreached&fault=ours",
    ] {
        assert_eq!(operator_get(&world, &format!("/v1/mails?{query}")).await.status, 422);
    }
}

#[tokio::test]
async fn a_mail_servers_refusal_has_a_type_unless_it_is_about_the_content() {
    for (step, code, text, expected) in [
        ("Recipient", 550, "5.1.1 User unknown", "permanent"),
        ("Recipient", 552, "5.2.2 Mailbox full", "mailbox_full"),
        ("Recipient", 452, "4.2.2 Mailbox full", "mailbox_full"),
        ("Recipient", 450, "4.2.0 Greylisted", "transient"),
        ("Recipient", 550, "Mailbox disabled", "undetermined"),
        ("End", 554, "5.7.1 Message rejected as spam", ""),
    ] {
        let world = TestWorld::with(config_with(SETTINGS)).await;
        let reply = json!({ "code": code, "text": text });
        let refused = Vec::from_iter((step == "Recipient").then(|| json!(["ada@example.com", reply])));
        world.mailer.script_response(
            code,
            &json!({ "id": "m", "step": step, "reply": reply, "refused": refused }),
        );
        world.record_one(notice_to("k", "ada@example.com")).await;
        world.consume_all_once().await;
        assert_eq!(types_found(&world).await, expected, "{text}");
        let ours = list_items(&world, "/v1/mails?which=unreached&fault=set_up").await;
        assert_eq!(ours.len(), usize::from(step == "End"), "{text}");
    }
}

#[tokio::test]
async fn each_recipient_has_their_own_type_and_the_file_names_only_the_suppressed() {
    let world = TestWorld::new().await;
    let mut mail = notice_to("k", "ada@example.com");
    mail["cc"] = json!(["bo@example.com", "cy@example.com"]);
    world.record_one(mail).await;
    world.consume_all_once().await;
    for (name, kind, subtype) in [("bo", "Permanent", "General"), ("cy", "Transient", "MailboxFull")] {
        let data = json!({ "to": [format!("{name}@example.com")], "bounce": { "type": kind, "subType": subtype } });
        post_provider_event(&world, name, &message_ids(&world)[0], "email.bounced", data).await;
    }
    for (name, mails) in [("ada", 0), ("bo", 0), ("cy", 1)] {
        let found = search(
            &world,
            json!({ "q": format!("{name}@example.com"), "bounceType": "mailbox_full" }),
        )
        .await;
        assert_eq!(found.as_array().unwrap().len(), mails, "{name}");
    }
    let mut browser = revealed_list(&world).await;
    let page = browser.open("/dashboard/search?bounceType=permanent").await;
    assert!(
        page.contains("<small>Dead address<")
            && page.contains("cy@example.com</bdi></span><small>Bounced: Mailbox full"),
        "{page}"
    );
    let file = browser.click("Save as CSV").await;
    assert!(file.replace('"', "").contains(
        "id,created_at,family,state,cause,to,cc,bcc,left_out,subject,recipient_states,bounce_type,recipient_bounce_types,suppressions\r"
    ));
    let end = r#""permanent","bo@example.com: permanent, cy@example.com: mailbox_full","bounced: bo@example.com""#;
    assert!(file.trim_end().ends_with(end), "{file}");
    world.clock.advance(SECOND);
    ok(lift_suppression(&world, "bo@example.com").await);
    assert!(
        browser
            .open("/dashboard/export?list=search")
            .await
            .ends_with("mailbox_full\",\"\"\r\n")
    );
    let mut browser = Browser::sign_in(&world).await;
    assert!(
        browser
            .open("/dashboard/export?list=search")
            .await
            .ends_with(",\"permanent\"\r\n")
    );
}

#[tokio::test]
async fn an_unverified_sender_is_not_blamed_on_the_address() {
    let world = TestWorld::new().await;
    let domain = world
        .config
        .sender
        .from
        .rsplit('@')
        .next()
        .unwrap()
        .trim_end_matches('>');
    let mail = json!({ "from": format!("a@billing.{domain}"), "to": "ada@example.com", "subject": "Hi", "text": "Hi" });
    world.mailer.fault_once("unverified_domain");
    let id = id_of(&world.post("/emails", APP, &mail).await);
    world.consume_all_once().await;
    assert_eq!(
        list_items(&world, "/v1/mails?which=unreached").await[0]["cause"],
        "domain_not_verified"
    );
    let mut browser = Browser::sign_in(&world).await;
    let attention = browser.open("/dashboard/attention").await.to_owned();
    for (fault, count) in [("address", 0), ("set_up", 1)] {
        let (_, tile) = attention.rsplit_once(&format!("fault={fault}")).unwrap();
        assert!(
            tile.split("</li>").next().unwrap().contains(&format!(">{count}</b>")),
            "{tile}"
        );
        let list = browser
            .open(&format!("/dashboard/mails?which=unreached&fault={fault}"))
            .await;
        assert_eq!(
            [list.contains(&id), list.contains("verify it at the provider")],
            [count == 1; 2]
        );
    }
}
