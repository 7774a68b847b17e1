//! Tests that secrets in mails, such as one-time codes, are hidden from operators, events and the API. A `sensitive`
//! family hides its mails' whole content, and a mail's `secret` is masked wherever it occurs. Several tests use the
//! word "otter" as the secret.
//!
//! The quarantine (`/v1/parking`) keeps input that Sealpost could not read.

use sealpost::config::policy::Policy;
use sealpost_testkit::{
    APP, TestWorld, config_with, event, file, forget_address, message_ids, notice_with_key, ok, operator_get,
    operator_post, policy_with, post_event, post_provider_event, readable_policy, resolve, status_and_code,
    unknown_mail,
};
use serde_json::{Value as Json, json};

use crate::emails::email;
use crate::find::found_ids;
use crate::message::{mail_with_secret_link, message, send};
use crate::send_again::{request_copy, send_copy_and_deliver, sent_mails_contain};

async fn send_email(world: &TestWorld, email: &Json) -> String {
    let response = world.post("/emails", APP, email).await;
    world.run_background_work(&response).await;
    world.consume_all_once().await;
    ok(response)["id"].as_str().unwrap().to_owned()
}

async fn report_bounce(world: &TestWorld, reply: &str) {
    let bounce = json!({ "bounce": { "type": "Transient", "message": reply } });
    post_provider_event(world, "b", &message_ids(world)[0], "email.bounced", bounce).await;
}

/// Asserts that an operator cannot send the mail to another address.
async fn assert_no_redirect(world: &TestWorld, id: &str) {
    let refused = request_copy(world, id, json!({ "to": "eve@example.com" })).await;
    assert_eq!(status_and_code(&refused), (409, "secret_for_other_recipient"));
}

/// Returns the responses of the endpoints that show parts of the mail or of quarantined input.
async fn all_views(world: &TestWorld, id: &str) -> Vec<String> {
    [operator_views(world, id).await, app_views(world, id).await].concat()
}

async fn app_views(world: &TestWorld, id: &str) -> Vec<String> {
    let mut all = Vec::new();
    for path in ["/v1/events", "/emails", &format!("/emails/{id}")] {
        all.push(world.get(path, APP).await.body.to_string());
    }
    all
}

async fn operator_views(world: &TestWorld, id: &str) -> Vec<String> {
    let mut all = vec![
        message(world, id).await,
        ok(operator_post(world, "/v1/mails/reveal", &json!({ "ids": [id] })).await),
        operator_post(world, &format!("/v1/intents/{id}/file"), &json!({ "position": 0 }))
            .await
            .body,
    ];
    for entry in operator_get(world, "/v1/parking").await.body["items"]
        .as_array()
        .unwrap()
    {
        all.push(ok(operator_get(
            world,
            &format!("/v1/parking/{}", entry["hash"].as_str().unwrap()),
        )
        .await));
    }
    all.iter().map(Json::to_string).collect()
}

/// Asserts that an operator can neither read the word "otter" in the mail, nor find it by that word, nor redirect it.
async fn assert_closed(world: &TestWorld, id: &str) {
    let all = operator_views(world, id).await.concat();
    assert!(!all.to_lowercase().contains("otter"), "{all}");
    assert_eq!(found_ids(world, "otter").await, [""; 0]);
    assert!(found_ids(world, "ada").await.iter().any(|found| found == id));
    assert_no_redirect(world, id).await;
}

/// Sends a mail through `/emails` that has "otter" in every part, as have its events. Returns its id.
async fn send_otter_everywhere(world: &TestWorld) -> String {
    let mail = json!({
        "to": "ada@example.com", "reply_to": "otter@example.com", "subject": "Say otter", "text": "Or otterly",
        "headers": { "X-Otter": "otter", "Message-ID": "<otter@example.com>" },
        "tags": [{ "name": "otter", "value": "otter" }], "attachments": [file("otter.pdf", 4)],
    });
    let id = send_email(world, &mail).await;
    let sent = message_ids(world).remove(0);
    post_provider_event(
        world,
        "c",
        &sent,
        "email.clicked",
        json!({ "click": { "link": "https://t.example/otter" } }),
    )
    .await;
    report_bounce(world, "554 5.7.1 <ada@example.com>: otterly looks suspicious").await;
    // Put two entries into the quarantine: an event of an unknown type, and an invalid mail request from the app.
    post_event(
        world,
        "t",
        &event(world, &sent, "email.opened", &Json::Null).replace("opened", "teleported"),
    )
    .await;
    world
        .put_in_letterbox(
            "letter-bad",
            r#"{"family":"emails","to":"nobody","content":{"text":"otter"}}"#,
        )
        .await;
    world.tick().await;
    id
}

#[tokio::test]
async fn by_default_only_the_app_reads_what_came_through_resends_api() {
    let world = TestWorld::new().await;
    let id = send_otter_everywhere(&world).await;
    // This event names no mail.
    post_event(&world, "u", r#"{"type":"email.sent","data":{"subject":"otter"}}"#).await;
    assert_closed(&world, &id).await;
    let notice = message(&world, &id).await["notice"].to_string();
    assert!(notice.contains("sensitive = false under [family.emails]"), "{notice}");

    let [events, list, get] = app_views(&world, &id).await.try_into().unwrap();
    for part in ["Say otter", "X-Otter", "otterly looks suspicious"] {
        assert!(events.contains(part), "{part}: {events}");
    }
    assert!(list.contains("Say otter") && get.contains("Or otterly"));
    assert_eq!(sent_mails_contain(&world, "X-Entity-Ref-ID"), [false]);
}

#[tokio::test]
async fn an_erasure_searches_the_text_of_what_came_through_resends_api() {
    let world = TestWorld::new().await;
    let mut mail = email("ada");
    mail["text"] = json!("Write to erika@example.com today.");
    send_email(&world, &mail).await;
    assert_eq!(forget_address(&world, "erika@example.com").await.body["elsewhere"], 1);
}

#[tokio::test]
async fn opening_resends_api_to_operators_opens_only_later_mails() {
    let mut world = TestWorld::new().await;
    let mail = json!({ "to": "ada@example.com", "subject": "Say otter", "text": "Or otterly" });
    let earlier = send_email(&world, &mail).await;
    world.config.policy = readable_policy();
    assert_closed(&world, &earlier).await;
    let copy = send_copy_and_deliver(&world, &earlier, json!({})).await;
    assert_closed(&world, &copy).await;

    let later = send_email(&world, &mail).await;
    assert_eq!(message(&world, &later).await["text"], "Or otterly");
    assert_eq!(found_ids(&world, "otter").await, [later.as_str()]);
    send_copy_and_deliver(&world, &later, json!({ "to": "eve@example.com", "whose": "nobody" })).await;
}

#[tokio::test]
async fn a_mail_that_was_stored_as_sensitive_stays_so_and_so_do_its_copies() {
    // The older shape has no `hidden_from`, and a search text that begins with U+001E.
    let to_older_shape = "UPDATE outbox SET hidden_from = NULL, search_text = char(30) || substr(search_text, 2)";
    for is_older_shape in [false, true] {
        let mut world = TestWorld::new().await;
        world.config.policy = policy_with(|family| family.sensitive = Some(true));
        let mut intent = notice_with_key("otter");
        intent["to"] = json!("ada@example.com");
        intent["content"] = json!({ "subject": "Say otter", "text": "Write to erika@example.com today." });
        let id = send(&world, intent).await;
        let unknown = unknown_mail(&world).await;
        if is_older_shape {
            world.sql(to_older_shape, vec![]).await;
        }

        world.config.policy = Policy::installed();
        let copy = send_copy_and_deliver(&world, &id, json!({})).await;
        for id in [&id, &copy] {
            assert_closed(&world, id).await;
            assert!(!app_views(&world, id).await.concat().contains("otter"));
        }
        assert_eq!(forget_address(&world, "erika@example.com").await.body["elsewhere"], 0);
        let resend = resolve(
            &world,
            &unknown,
            &json!({ "verdict": "send_again", "note": "not there" }),
        )
        .await;
        let resend = resend.body["id"].as_str().unwrap();
        assert_ne!(resend, unknown);
        assert_eq!(message(&world, resend).await["content"], "sensitive");
    }
}

#[tokio::test]
async fn a_stored_mail_is_hidden_once_its_family_is_sensitive_or_removed() {
    let mut world = TestWorld::new().await;
    world.config.policy = readable_policy();
    let id = send_otter_everywhere(&world).await;
    let unmasked_views = all_views(&world, &id).await;
    // So far, all six endpoints and both quarantine entries show the word.
    assert_eq!(
        unmasked_views.iter().filter(|view| view.contains("otter")).count(),
        8,
        "{unmasked_views:?}"
    );

    // Make the mail's family, `emails`, sensitive, and then remove it from the settings.
    let mut others = Policy::installed_families();
    others.retain(|kind| kind.family.name != "emails");
    for policy in [
        policy_with(|family| family.sensitive = Some(true)),
        Box::leak(Box::new(Policy::of(others))),
    ] {
        world.config.policy = policy;
        let all = all_views(&world, &id).await.concat() + &world.logs.text();
        assert!(!all.to_lowercase().contains("otter"), "{all}");
        let reason = "554 5.7.1 <ada@example.com>: ****** looks suspicious";
        assert_eq!(all.matches(reason).count(), 2, "on the page and in the event: {all}");
        let operator_view = message(&world, &id).await;
        assert_eq!(
            json!([operator_view["content"], operator_view["to"]]),
            json!(["sensitive", ["ada@example.com"]])
        );
    }
}

#[tokio::test]
async fn the_sender_of_a_sensitive_mail_shows_no_secret() {
    let mut world = TestWorld::new().await;
    world.config.policy = policy_with(|family| family.sensitive = Some(true));
    let mut mail = email("ada");
    mail["from"] = json!("Say otter <hello@example.com>");
    mail["secret"] = json!("otter");
    let id = send_email(&world, &mail).await;
    let all = all_views(&world, &id).await.concat();
    assert!(all.contains("Say ******") && !all.contains("otter"), "{all}");
}

#[tokio::test]
async fn quarantined_input_of_unknown_origin_is_hidden_if_any_family_is_sensitive() {
    let mut world = TestWorld::new().await;
    world.config.policy = readable_policy();
    let id = send(&world, notice_with_key("ada")).await;
    // Neither this truncated mail request nor the event can be traced to a family.
    world
        .put_in_letterbox("letter-cut", r#"{"content":{"text":"otter"#)
        .await;
    post_event(&world, "t", r#"{"type":"email.sent","data":{"subject":"otter"}}"#).await;
    world.tick().await;
    assert_eq!(all_views(&world, &id).await.concat().matches("otter").count(), 2);
    world.config.policy = policy_with(|family| family.sensitive = Some(family.name == "emails"));
    assert!(!all_views(&world, &id).await.concat().contains("otter"));
}

#[tokio::test]
async fn a_secret_beside_ready_content_is_hidden_also_where_markup_divides_it() {
    let mut world = TestWorld::new().await;
    world.config.policy = readable_policy();
    let content = json!({ "subject": "Use 4829", "text": "It is 4829.", "html": "Code<b>48</b><b>29</b>" });
    let mut intent = notice_with_key("ada");
    intent["content"] = content.clone();
    intent["secret"] = json!({ "code": "4829" });
    let mut ids = vec![send(&world, intent).await];
    for secret in [
        json!({ "the_code": 4829 }),
        json!("4829"),
        json!({ "codes": ["4829", null] }),
    ] {
        let mut mail = content.clone();
        mail["to"] = json!("ada@example.com");
        mail["secret"] = secret;
        ids.push(send_email(&world, &mail).await);
    }
    for id in ids {
        assert_no_redirect(&world, &id).await;
        let operator_view = message(&world, &id).await;
        // In the HTML, tags split the code, so all of it is hidden.
        assert_eq!(
            [
                &operator_view["subject"],
                &operator_view["text"],
                &operator_view["html"]
            ],
            ["Use ******", "It is ******.", "******"]
        );
    }
}

#[tokio::test]
async fn a_secret_inside_the_template_data_is_hidden_too() {
    let world = TestWorld::new().await;
    // This mail's secret is a link that contains "s3cr3t".
    let mut intent = mail_with_secret_link();
    intent["data"]["secret"] = intent["secret"].take();
    intent["subject"] = json!("Use s3cr3t");
    // Make the content longer than the part that lists of mails read.
    intent["data"]["unused"] = json!("x".repeat(50_000));
    let id = send(&world, intent).await;
    assert_no_redirect(&world, &id).await;
    report_bounce(&world, "Blocked: s3cr3t").await;
    let all = all_views(&world, &id).await.concat();
    assert!(all.contains("EUR 19.00") && !all.contains("s3cr3t"), "{all}");
}

/// The reply is a bounce message, which here quotes an API key from the settings.
#[tokio::test]
async fn a_reply_shows_no_secret_of_the_settings() {
    let world = TestWorld::with(config_with(&[("RESEND_READ_KEY", "re_0wn")])).await;
    let id = send_email(&world, &email("ada")).await;
    report_bounce(&world, "Bad key re_0wn").await;
    assert_eq!(message(&world, &id).await["reports"][0]["text"], "Bad key ******");
}
