//! Tests of how events, `GET /emails` and the operators' API present a mail. Its secrets must be masked everywhere, and
//! each of several recipients must have their own delivery state.
//!
//! Two test mails recur. One has a secret link that contains "s3cr3t". The other has four recipients: `a` and `b` in
//! `to`, `c` in `cc`, and `d` in `bcc`.
//!
//! A revision is a corrected mail under the same deduplication key. It reuses the secret link of the mail that was sent
//! before, but the link that the app submitted with the revision must be masked too.

use sealpost::mail::message::unsubscribe;
use sealpost_testkit::{
    APP, DAY, TestWorld, config_with, event, file, message_ids, notice_with_key, operator_get, operator_post,
    policy_with, post_event, post_provider_event, queue_provider_event,
};
use serde_json::{Value as Json, json};

use crate::message::{mail_with_secret_link, message, send};
use crate::recipients::mail_to_four_recipients;

/// The placeholder for a secret link.
const HIDDEN: &str = "https://hidden.invalid/";

/// Returns the `data` of each event in the app's feed.
async fn feed(world: &TestWorld) -> Vec<Json> {
    let page = world.get("/v1/events?limit=100", APP).await.body;
    let events = page["items"].as_array().unwrap().iter();
    events.map(|event| event["data"].clone()).collect()
}

/// Reports a click on `link` in the newest mail, and returns the link as the app's event shows it.
async fn report_click(world: &TestWorld, link: &str) -> Json {
    let id = feed(world).await.len();
    let mail = message_ids(world).pop().unwrap();
    let click = json!({ "click": { "link": link } });
    post_provider_event(world, &format!("e{id}"), &mail, "email.clicked", click).await;
    feed(world).await.pop().unwrap()["click"]["link"].clone()
}

/// Returns the state of the newest mail for each recipient of `mail_to_four_recipients`. A `?` marks that an event's
/// recipient was unclear.
async fn recipient_states(world: &TestWorld) -> String {
    let mut recipient_states = Vec::new();
    for address in ["a@one", "b@one", "c@two", "d@three"] {
        let q = format!("{address}.example.com");
        let found = operator_post(world, "/v1/mails/search", &json!({ "q": q })).await.body;
        let Some(mail) = found["items"].get(0) else { continue };
        let person = operator_post(world, "/v1/suppressions/look-up", &json!({ "address": q })).await;
        for name in ["status", "delivery"] {
            assert_eq!(person.body["mails"][0][name], mail[name]);
        }
        let mark = if mail["unclear"] == true { "?" } else { "" };
        recipient_states.push(format!("{}{mark}", mail["state"].as_str().unwrap()));
    }
    recipient_states.join(" ")
}

/// Posts a provider event about one recipient of the newest mail.
async fn post_event_for(world: &TestWorld, address: &str, kind: &str, mut extra: Json) {
    extra["to"] = json!([format!("{address}.example.com")]);
    let mail = message_ids(world).pop().unwrap();
    let id = format!("{mail}-{address}-{kind}").replace('.', "-");
    post_provider_event(world, &id, &mail, kind, extra).await;
}

#[tokio::test]
async fn a_secret_is_hidden_wherever_the_app_or_the_provider_repeats_it() {
    let mut world = TestWorld::with(crate::webhook::config()).await;
    world.config.policy = policy_with(|family| family.attachments = true);
    world.run_webhook().await;
    let mut intent = mail_with_secret_link();
    let link = intent["secret"]["cancelUrl"].as_str().unwrap().to_owned();
    intent["subject"] = json!("Your code is S3CR3T");
    intent["tags"] = json!({ "link": link, "order": "7" });
    intent["attachments"] = json!([file("s3cr3t.pdf", 4)]);
    let id = send(&world, intent).await;
    // A click tracker may wrap and percent-encode the link.
    let wrapped = "https://t.example/?u=https%3A%2F%2Fexample.com%2Fcancel%3Fa%3D1%26token%3D%73%33cr3t";
    let token = unsubscribe::token(&world.config.recipient_secret, &id);
    for secret in [&link, wrapped, &format!("https://mail.example/v1/unsubscribe/{token}")] {
        assert_eq!(report_click(&world, secret).await, HIDDEN);
    }
    assert_eq!(
        report_click(&world, "https://example.com/help").await,
        "https://example.com/help"
    );
    let mail = message_ids(&world).remove(0);
    let quote = link.replace('&', "&amp;");
    let bounce = json!({ "bounce": { "type": "Transient", "message": format!("Blocked: {quote}") } });
    post_provider_event(&world, "b", &mail, "email.bounced", bounce).await;
    post_provider_event(
        &world,
        "f",
        &mail,
        "email.failed",
        json!({ "failed": { "reason": link } }),
    )
    .await;
    let events = feed(&world).await;
    assert_eq!(events[0]["subject"], "Your code is ***");
    assert_eq!(events[0]["tags"], json!({ "link": HIDDEN, "order": "7" }));
    // The bounce follows `email.sent` and the four clicks.
    assert_eq!(events[5]["bounce"]["message"], format!("Blocked: {HIDDEN}"));

    // An event of an unknown type goes to the quarantine (`/v1/parking`), where operators can read it.
    let unreadable_event = event(&world, &mail, "email.opened", &Json::Null).replace("opened", "teleported");
    post_event(&world, "t", &unreadable_event).await;
    let entry = operator_get(&world, "/v1/parking").await.body["items"][0]["hash"].clone();
    let quarantined = operator_get(&world, &format!("/v1/parking/{}", entry.as_str().unwrap())).await;
    assert!(
        quarantined.body["body"]
            .as_str()
            .unwrap()
            .contains("Your code is ******")
    );
    let posts: Vec<_> = world.run_webhook().await.into_iter().map(|post| post.body).collect();
    assert_eq!(posts.len(), events.len());
    let shown = message(&world, &id).await;
    assert_eq!(shown["files"][0]["name"], "******.pdf");
    let all = json!([events, posts, shown]).to_string();
    assert!(!all.to_lowercase().contains("s3cr3t"), "{all}");
}

#[tokio::test]
async fn an_unreadable_event_shows_no_unsubscribe_link_of_a_mail_without_a_template() {
    let world = TestWorld::new().await;
    let mut intent = notice_with_key("ada");
    intent["family"] = json!("announcement");
    let id = send(&world, intent).await;
    let unreadable_event =
        event(&world, &message_ids(&world)[0], "email.opened", &Json::Null).replace("opened", "teleported");
    let token = unsubscribe::token(&world.config.recipient_secret, &id);
    post_event(&world, "t", &unreadable_event).await;
    let entry = operator_get(&world, "/v1/parking").await.body["items"][0]["hash"].clone();
    let quarantined = operator_get(&world, &format!("/v1/parking/{}", entry.as_str().unwrap())).await;
    assert!(unreadable_event.contains(&token));
    assert_eq!(
        quarantined.body["body"],
        unreadable_event.replace(&token, &format!("{id}.******"))
    );
}

/// Returns a revision of the mail whose subject and secret link contain `code`.
fn revision_with_code(revision: u32, code: &str) -> Json {
    let mut intent = mail_with_secret_link();
    intent["revision"] = json!(revision);
    intent["subject"] = json!(format!("Use {code} by 2027"));
    intent["secret"]["cancelUrl"] = json!(format!("https://example.com/c/{code}"));
    intent["data"]["manageUrl"] = json!("https://example.com/manage?a=1&b=2");
    intent
}

#[tokio::test]
async fn the_copy_of_a_revision_hides_what_the_revision_hides() {
    let world = TestWorld::new().await;
    send(&world, revision_with_code(0, "first11")).await;
    let id = send(&world, revision_with_code(1, "other22")).await;
    operator_post(&world, &format!("/v1/intents/{id}/send-again"), &json!({})).await;
    world.tick().await;
    world.consume_all_once().await;
    assert_eq!(feed(&world).await[2]["subject"], "Use *** by 2027");
}

#[tokio::test]
async fn a_revisions_own_link_is_hidden_in_its_tags_and_data_too() {
    let world = TestWorld::new().await;
    send(&world, revision_with_code(0, "first11")).await;
    let mut intent = revision_with_code(1, "other22");
    let link = "https://example.com/c/other22";
    intent["tags"] = json!({ "link": link, "order": "7" });
    intent["data"]["manageUrl"] = json!(link);
    let id = send(&world, intent).await;
    assert_eq!(feed(&world).await[1]["tags"], json!({ "link": HIDDEN, "order": "7" }));
    assert_eq!(report_click(&world, link).await, HIDDEN);
    let shown = message(&world, &id).await;
    assert!(
        shown["html"].is_string() && !shown.to_string().contains("other22"),
        "{shown}"
    );
}

#[tokio::test]
async fn a_revision_keeps_the_names_of_its_tags() {
    let world = TestWorld::new().await;
    let mut intent = revision_with_code(1, "other22");
    intent["tags"] = json!({ "order": "1042330", "order11": "a", "order22": "b", "other22": "c" });
    send(&world, intent).await;
    // A value that looks like a code is masked, but a name only if it is the secret itself.
    let shown = json!({ "order": "******", "order11": "a", "order22": "b", "******": "c" });
    assert_eq!(feed(&world).await[0]["tags"], shown);
}

#[tokio::test]
async fn text_that_may_be_a_secret_is_hidden_when_the_secret_is_not_known() {
    let world = TestWorld::new().await;
    send(&world, revision_with_code(0, "first11")).await;
    let id = send(&world, revision_with_code(1, "other22")).await;
    // A stored revision may have the first mail's secret in place of its own code, which must be hidden too.
    let inherit =
        "UPDATE letters SET body = json_set(body, '$.secret', json((SELECT body -> '$.secret' FROM letters LIMIT 1)))";
    world.sql(inherit, vec![]).await;
    assert_eq!(feed(&world).await[1]["subject"], "Use *** by 2027");
    assert_eq!(report_click(&world, "https://example.com/c/first11").await, HIDDEN);

    // An older template may have transformed the secret, so only links from the mail's ordinary data are shown.
    world.sql("UPDATE outbox SET template_version = 'older'", vec![]).await;
    assert_eq!(report_click(&world, "https://example.com/old/11tsrif").await, HIDDEN);
    let harmless = "https://example.com/manage?a=1&b=2";
    assert_eq!(report_click(&world, harmless).await, harmless);
    // If the content is unreadable, no link is shown.
    world.corrupt_content(&id, r#"{"v":2}"#).await;
    assert_eq!(report_click(&world, "https://example.com/c/first11").await, "");
    assert!(!json!(feed(&world).await).to_string().contains("first11"));
}

#[tokio::test]
async fn left_out_recipients_are_reported_as_of_the_time_of_sending() {
    let world = TestWorld::new().await;
    world.suppress("a@one.example.com").await;
    world.suppress("d@three.example.com").await;
    let mut email = crate::emails::email("ada");
    for field in ["to", "cc", "bcc"] {
        email[field] = mail_to_four_recipients("1")[field].clone();
    }
    let response = world.post("/emails", APP, &email).await;
    world.run_background_work(&response).await;
    world.consume_all_once().await;
    let id = response.body["id"].as_str().unwrap();
    post_event_for(&world, "b@one", "email.delivered", json!({})).await;
    // Suppressions that change after sending must not change the report.
    let lift = json!({ "address": "a@one.example.com", "note": "asked" });
    assert_eq!(operator_post(&world, "/v1/suppressions/lift", &lift).await.status, 200);
    world.suppress("b@one.example.com").await;

    let to = json!(["b@one.example.com"]);
    let left_out = json!(["a@one.example.com", "d@three.example.com"]);
    assert_eq!(feed(&world).await[0]["to"], to);
    let details = world.get(&format!("/emails/{id}"), APP).await.body;
    assert_eq!(
        json!([details["to"], details["cc"], details["bcc"]]),
        json!([to, email["cc"].as_str().map(|cc| [cc]), null])
    );
    let listed = operator_post(&world, "/v1/mails/reveal", &json!({ "ids": [id] }))
        .await
        .body;
    for shown in [&message(&world, id).await, &listed["items"][0]] {
        assert_eq!((&shown["to"], &shown["leftOut"]), (&to, &left_out));
    }
    // `b` was the only address left in `to`, so the delivery event may be about `c`, and counts for nobody.
    assert_eq!(recipient_states(&world).await, "suppressed sent sent suppressed");
}

#[tokio::test]
async fn a_redirected_mail_went_to_the_redirect_address() {
    let settings = [
        ("ALLOWED_RECIPIENTS", "b@one.example.com"),
        ("REDIRECT_TO", "r@example.com"),
    ];
    let world = TestWorld::with(config_with(&settings)).await;
    world.record(&[mail_to_four_recipients("1")]).await;
    world.consume_all_once().await;
    assert_eq!(
        feed(&world).await[0]["to"],
        json!(["r@example.com", "b@one.example.com"])
    );
    assert_eq!(recipient_states(&world).await, "suppressed sent suppressed suppressed");
}

#[tokio::test]
async fn each_recipient_has_their_own_result_also_after_the_retention() {
    let world = TestWorld::new().await;
    let id = world.record_one(mail_to_four_recipients("1")).await;
    world.consume_all_once().await;
    post_event_for(&world, "a@one", "email.delivered", json!({})).await;
    assert_eq!(recipient_states(&world).await, "delivered sent sent sent");
    post_event_for(&world, "b@one", "email.bounced", json!({})).await;
    assert_eq!(recipient_states(&world).await, "delivered bounced sent sent");
    assert_eq!(world.logs.count("receipt_recipient_unclear"), 0);
    for (state, found) in [("delivered", 1), ("bounced", 0)] {
        let search = json!({ "q": "a@one.example.com", "state": state });
        let page = operator_post(&world, "/v1/mails/search", &search).await.body;
        assert_eq!(page["items"].as_array().unwrap().len(), found, "{state}");
    }
    let explained = operator_get(&world, &format!("/v1/explain/{id}")).await.body;
    assert!(explained["text"].as_str().unwrap().contains("at least one"));
    let timeline = operator_get(&world, &format!("/v1/intents/{id}/timeline"))
        .await
        .body
        .to_string();
    assert!(
        timeline.contains("Recipient 2: It bounced") && !timeline.contains('@'),
        "{timeline}"
    );

    world.clock.advance(8 * DAY);
    world.tick().await;
    assert_eq!(recipient_states(&world).await, "delivered bounced sent sent");
    world.record(&[mail_to_four_recipients("2")]).await;
    world.consume_all_once().await;
    assert_eq!(crate::recipients::recipient_initials(&world)[1], "a/c/d");
    // With only one address in `to`, the event could also be about a `cc` or `bcc` recipient.
    post_event_for(&world, "a@one", "email.bounced", json!({})).await;
    assert_eq!(recipient_states(&world).await, "sent? suppressed sent? sent?");
    assert_eq!(world.logs.count("receipt_recipient_unclear"), 1);
}

/// A general transient bounce of a mail that was delivered is treated as an out-of-office reply.
#[tokio::test]
async fn a_bounce_counts_as_an_auto_reply_only_after_delivery_to_the_same_recipient() {
    let world = TestWorld::new().await;
    let id = world.record_one(mail_to_four_recipients("1")).await;
    world.consume_all_once().await;
    let bounce = |subtype| json!({ "bounce": { "type": "Transient", "subType": subtype } });
    post_event_for(&world, "a@one", "email.delivered", json!({})).await;
    post_event_for(&world, "b@one", "email.bounced", bounce("General")).await;
    assert_eq!(world.mail_details(&id).await["delivery"], "bounced");
    assert_eq!(recipient_states(&world).await, "delivered bounced sent sent");
    post_event_for(&world, "b@one", "email.delivered", json!({})).await;
    assert_eq!(world.mail_details(&id).await["delivery"], "delivered");
    post_event_for(&world, "a@one", "email.bounced", bounce("MailboxFull")).await;
    assert_eq!(recipient_states(&world).await, "bounced delivered sent sent");
    let rates = operator_get(&world, "/v1/rates").await.body;
    assert_eq!(
        json!([rates["total"]["delivered"], rates["total"]["bounced"]]),
        json!([1, 1])
    );
}

#[tokio::test]
async fn an_open_by_one_recipient_does_not_clear_anothers_bounce() {
    let world = TestWorld::new().await;
    let id = world.record_one(mail_to_four_recipients("1")).await;
    world.consume_all_once().await;
    post_event_for(&world, "a@one", "email.opened", json!({})).await;
    let bounce = json!({ "bounce": { "type": "Transient", "subType": "General" } });
    post_event_for(&world, "b@one", "email.bounced", bounce).await;
    assert_eq!(world.mail_details(&id).await["delivery"], "bounced");
    assert_eq!(recipient_states(&world).await, "delivered bounced sent sent");
}

#[tokio::test]
async fn a_delivery_that_lists_several_people_clears_nobodys_bounce() {
    let world = TestWorld::new().await;
    let id = world.record_one(mail_to_four_recipients("1")).await;
    world.consume_all_once().await;
    let everybody = json!({ "to": ["a@one.example.com", "b@one.example.com"] });
    post_provider_event(&world, "evt_all", &message_ids(&world)[0], "email.delivered", everybody).await;
    post_event_for(
        &world,
        "b@one",
        "email.bounced",
        json!({ "bounce": { "type": "Transient", "subType": "General" } }),
    )
    .await;
    assert_eq!(world.mail_details(&id).await["delivery"], "bounced");
    assert_eq!(recipient_states(&world).await, "sent bounced sent sent");
}

#[tokio::test]
async fn cloudflares_soft_bounce_never_counts_as_an_auto_reply() {
    let world = TestWorld::with(config_with(&[("PROVIDER", "cloudflare"), ("EMAIL", "a binding")])).await;
    let id = world.record_one(notice_with_key("ada")).await;
    world.consume_all_once().await;
    let mail = message_ids(&world).remove(0);
    queue_provider_event(&world, &mail, "email.delivered").await;
    let soft = event(
        &world,
        &mail,
        "email.bounced",
        &json!({ "bounce": { "type": "Transient" } }),
    );
    let body = sealpost_provider_model::binding::to_cloudflare_event(&soft, "soft");
    let soft = [sealpost::pipeline::consume::ReceivedMessage { body, attempts: 1 }];
    let provider = sealpost::provider::cloudflare::Cloudflare;
    sealpost::pipeline::provider_events::consume_events(&world, &world.config, &provider, &soft).await;
    assert_eq!(world.mail_details(&id).await["delivery"], "bounced");
}
