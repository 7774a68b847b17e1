//! Tests of the dashboard through a simulated browser without JavaScript. `tests/browser/` uses a real browser.

use std::collections::BTreeSet;

use sealpost::operate::catalogue::OPERATIONS;
use sealpost_testkit::{
    HOUR, MINUTE, TestWorld, config_without_family, file, message_ids, notice_with_key, operator_get, post_event,
    post_provider_event, readable_policy, unknown_mail, world_with_sent_mail,
};
use serde_json::{Value as Json, json};

use crate::browser::{Browser, attributes};

/// The action and the note of each entry of the operator log, oldest first.
pub async fn audit_entries(world: &TestWorld) -> Vec<Json> {
    let log = operator_get(world, "/v1/audit?first=oldest").await.body;
    let entries = log["items"].as_array().unwrap().iter();
    entries.map(|entry| json!([entry["action"], entry["note"]])).collect()
}

/// Returns a world with many kinds of problem, so that every page of the dashboard has something to show.
pub async fn world_with_problems() -> TestWorld {
    let mut world = TestWorld::with(crate::webhook::config()).await;
    world.run_webhook().await;
    // A mail whose outcome is unknown, and three sent ones: without any event, delivered, and bounced.
    unknown_mail(&world).await;
    let notices_with_keys = |keys: &[&str]| keys.iter().map(|key| notice_with_key(key)).collect::<Vec<_>>();
    world
        .record(&notices_with_keys(&["silent", "delivered", "bounced"]))
        .await;
    world.consume_all_once().await;
    let mut messages = message_ids(&world);
    let bounce = json!({ "bounce": { "type": "Permanent" } });
    post_provider_event(&world, "e1", &messages.pop().unwrap(), "email.bounced", bounce).await;
    post_provider_event(&world, "e2", &messages.pop().unwrap(), "email.delivered", Json::Null).await;
    // Requests for a family that is not deployed.
    let missing = json!({ "family": "missing", "to": "ada@example.com" });
    world
        .post(
            "/v1/intents",
            sealpost_testkit::APP,
            &json!({ "intents": [missing, missing] }),
        )
        .await;
    // An unreadable provider event, and a vanished row that the next day's check finds.
    post_event(&world, "e3", "not an event").await;
    world.skip_sequence_numbers(1).await;
    world.clock.advance(25 * HOUR);
    world.tick().await;
    // A mail that cannot be sent because its family is not configured.
    let original_config = world.config.clone();
    world.record(&notices_with_keys(&["dead"])).await;
    world.config = config_without_family("notice", &original_config);
    world.consume_all_once().await;
    world.config = original_config;
    // A provider outage, a queued mail, a pause, and a failing webhook.
    world.record(&notices_with_keys(&["failing"])).await;
    world.mailer.fault_once("service_unavailable");
    world.consume_all_once().await;
    world.record(&notices_with_keys(&["due"])).await;
    world.pause("campaign", HOUR).await;
    world.app.responds(|_| Ok(500));
    world.run_webhook().await;
    world
}

#[tokio::test]
async fn each_operation_has_a_page_under_its_name() {
    let (world, id, _) = world_with_sent_mail().await;
    let mut browser = Browser::sign_in(&world).await;
    for operation in OPERATIONS {
        for query in [String::new(), format!("?id={id}")] {
            browser.open(&format!("/dashboard/{}{query}", operation.name)).await;
            assert_eq!(browser.status, 200, "give {} a list or an action", operation.name);
        }
    }
}

#[tokio::test]
async fn every_link_leads_to_a_page_and_every_button_to_something_that_can_be_done() {
    let world = world_with_problems().await;
    // The relay has stopped too.
    world.clock.advance(HOUR / 10);
    let mut browser = Browser::sign_in(&world).await;
    browser.open("/dashboard/mails").await;
    browser.submit("Show recipients and subjects", &[]).await;
    // Crawl the whole dashboard. `offered` collects the operations whose confirmation form was reached.
    let mut visited = BTreeSet::new();
    let mut offered = BTreeSet::new();
    let mut to_visit = vec!["/dashboard".to_owned()];
    while let Some(url) = to_visit.pop() {
        if !url.starts_with("/dashboard") || url.ends_with(".css") || !visited.insert(url.clone()) {
            continue;
        }
        let page = browser.open(&url).await.to_owned();
        assert_eq!(browser.status, 200, "{url}");
        // No link may contain an email address (`%40` is `@`).
        assert!(!url.contains("%40"), "{url}");
        // A "sheet" is an operation's confirmation form. It must have a button, and show no error.
        if let Some((_, sheet)) = page.split_once("class=\"card sheet\"") {
            assert!(
                sheet.contains("</button>") && !sheet.contains("role=\"alert\""),
                "{url}: {sheet}"
            );
            offered.insert(url["/dashboard/".len()..].split('?').next().unwrap().to_owned());
        }
        // Skip links to a list's next page (`after=`). Each view adds to the operator log, so its pages would never
        // end.
        to_visit.extend(
            attributes(&page, " href")
                .into_iter()
                .filter(|url| !url.contains("after=")),
        );
    }
    // The operations that change something are those with a `dryRun` argument.
    let changing = OPERATIONS
        .iter()
        .filter(|operation| operation.schema()["properties"]["dryRun"].is_object());
    let missing: Vec<_> = changing
        .map(|operation| operation.name)
        .filter(|name| !offered.contains(*name))
        .collect();
    assert_eq!(
        missing,
        ["replay_parked"],
        "the quarantined event is still unreadable, so no replay is offered"
    );
}

#[tokio::test]
async fn markup_in_every_field_of_a_mail_stays_text() {
    let mut world = TestWorld::new().await;
    world.config.policy = readable_policy();
    // Each field gets a tag with its own name, such as `<x-subject>`, which must appear only escaped.
    let with_markup = |field: &str| format!("'><x-{field}>&amp;");
    let mailbox = |field: &str| json!({ "email": format!("o'{field}&amp@example.com"), "name": with_markup(field) });
    let mail = json!({
        "family": "report",
        "key": { "reportId": with_markup("key"), "period": "1", "readerId": "1" },
        "to": mailbox("to"), "cc": [mailbox("cc")], "bcc": [mailbox("bcc")],
        "content": {
            "subject": format!("\"{}", with_markup("subject")), "text": format!("</pre>{}", with_markup("text")),
            "html": format!("\"></iframe>{}", with_markup("html")), "from": mailbox("from"), "replyTo": mailbox("reply"),
        },
        "attachments": [file(&format!("{}.pdf", with_markup("file")), 10)],
    });
    let id = world.record_one(mail).await;
    world.consume_all_once().await;
    post_event(&world, "e1", &with_markup("event")).await;
    let mut browser = Browser::sign_in(&world).await;
    browser.open(&format!("/dashboard/mail/{id}")).await;
    let mut pages = browser
        .submit("Show the email", &[("note", &with_markup("note"))])
        .await
        .to_owned();
    for link in [
        "Send again",
        "Emails",
        "Logs",
        "Attention",
        "Check the set-up",
        "Unreadable input",
        "Event of the provider",
    ] {
        pages += browser.click(link).await;
    }
    let query: String = form_urlencoded::byte_serialize(format!("\"{}", with_markup("query")).as_bytes()).collect();
    pages += browser
        .open(&format!("/dashboard/mails?q={query}&family={query}"))
        .await;
    assert!(!pages.contains("<x-"));
    let fields = [
        "to", "cc", "bcc", "from", "reply", "subject", "text", "html", "file", "note", "event", "query",
    ];
    for field in fields {
        assert!(
            pages.contains(&format!("&lt;x-{field}&gt;&amp;amp;")),
            "{field} is not shown"
        );
    }
}

#[tokio::test]
async fn personal_data_shows_after_a_deliberate_step_and_each_view_is_logged() {
    let (world, id, message_id) = world_with_sent_mail().await;
    let is_personal = |page: &str| {
        ["n0@", "Subject of", "Good news"]
            .iter()
            .any(|text| page.contains(text))
    };
    let mut browser = Browser::sign_in(&world).await;
    // Searching by id, message id, key or address finds the mail without revealing anything.
    for text in [&id, &message_id, "n0", " n0@example.com"] {
        let page = browser.submit("Search", &[("q", text)]).await;
        assert!(page.contains(&id) && !is_personal(page), "{text}");
    }
    assert!(audit_entries(&world).await.is_empty());

    let list = browser.url.clone();
    let page = browser
        .submit("Show recipients and subjects", &[("note", "ticket 7")])
        .await;
    assert!(page.contains("Emails to <bdi>n0@example.com"));
    assert_eq!(browser.url, list);
    assert!(browser.click("<bdi>Subject of n0</bdi>").await.contains("Good news."));
    let views = ["mails_revealed", "message_revealed"].map(|action| json!([action, "ticket 7"]));
    assert_eq!(audit_entries(&world).await, views);

    // A second session opens the same URL and copies the cookie that reveals personal data. The cookie must not work
    // there.
    world.clock.advance(MINUTE);
    let mut other = Browser::sign_in(&world).await;
    other.cookies.clear();
    other.open(&list).await;
    other.submit("Sign in", &[("token", "operator")]).await;
    assert_eq!(other.url, list, "a colleague's link leads to its page");
    other
        .cookies
        .insert("sealpost_reveal".to_owned(), browser.cookies["sealpost_reveal"].clone());
    assert!(
        !is_personal(other.open(&list).await),
        "revealing applies to one session only"
    );
    assert!(is_personal(
        other.submit("Search", &[("q", &id), ("reveal", "true")]).await
    ));
    assert!(!is_personal(other.submit("Hide", &[]).await));
    world.clock.advance(14 * MINUTE);
    assert!(
        !is_personal(browser.open(&list).await),
        "revealing ends after 15 minutes"
    );
}

#[tokio::test]
async fn a_bounced_mail_goes_to_a_corrected_address_once() {
    let (world, id, message_id) = world_with_sent_mail().await;
    post_provider_event(
        &world,
        "e1",
        &message_id,
        "email.bounced",
        json!({ "bounce": { "type": "Permanent" } }),
    )
    .await;
    let mut browser = Browser::sign_in(&world).await;
    assert!(
        !browser
            .open(&format!("/dashboard/mail/{id}"))
            .await
            .contains(">Send again<")
    );
    browser.click("Send to another address").await;
    let page = browser.submit("Preview", &[("to", "n0.example.com")]).await;
    assert!(page.contains("Enter one email address"));
    let page = browser.submit("Preview", &[("to", "right@example.com")]).await;
    assert!(page.contains("Choose whose address it is") && page.contains(r#"<option value="" selected>"#));
    let preview = browser
        .submit("Preview", &[("to", "right@example.com"), ("whose", "1")])
        .await
        .to_owned();
    browser.submit("Send the email to another address", &[]).await;
    assert!(browser.click("Open the new email").await.contains(&id));
    // Go back and submit the same form again.
    browser.page = preview;
    assert!(
        browser
            .submit("Send the email to another address", &[])
            .await
            .contains("This was done before")
    );
    world.consume_all_once().await;
    let sent = world.mailer.accepted_json();
    assert_eq!(
        (sent.len(), &sent[1]["to"]),
        (2, &json!(["\"Ada\" <right@example.com>"]))
    );
}

#[tokio::test]
async fn only_a_posted_confirmation_with_its_reason_changes_anything() {
    let world = TestWorld::new().await;
    world.record_notices(2).await;
    let mut browser = Browser::sign_in(&world).await;
    let preview = browser.open("/dashboard/purge").await;
    assert!(preview.contains("2 emails will be canceled"));
    // A `GET` changes nothing, even with the confirmation token. Neither does a form with a missing or invalid reason.
    let confirmation = attributes(preview, "name=\"confirm\" value").remove(0);
    browser
        .open(&format!("/dashboard/purge?note=why&confirm={confirmation}"))
        .await;
    let button = "Cancel waiting emails";
    assert!(browser.submit(button, &[]).await.contains("Enter a reason"));
    assert!(
        browser
            .submit(button, &[("note", "for a@example.com")])
            .await
            .contains("Leave email addresses out")
    );
    // The selection has changed since the preview, so the form shows a new preview.
    world.record(&[notice_with_key("third")]).await;
    assert!(
        browser
            .submit(button, &[("note", "why")])
            .await
            .contains("3 emails will be canceled")
    );
    assert_eq!(world.count_in_state("canceled").await, 0);
    assert!(
        browser
            .submit(button, &[("note", "a mistake")])
            .await
            .contains("3 emails were canceled")
    );
    // The log has one entry for each of the three mails.
    assert_eq!(
        audit_entries(&world).await,
        [(); 3].map(|()| json!(["purged", "a mistake"]))
    );
    assert!(
        !browser
            .open("/dashboard/purge")
            .await
            .contains(&format!(">{button}</button>"))
    );
}

#[tokio::test]
async fn the_page_of_a_mail_shows_the_state_of_each_recipient() {
    let world = TestWorld::new().await;
    world.suppress("d@three.example.com").await;
    let id = world.record_one(crate::recipients::mail_to_four_recipients("1")).await;
    world.consume_all_once().await;
    for (name, kind) in [("a", "email.delivered"), ("b", "email.bounced")] {
        let to = json!({ "to": [format!("{name}@one.example.com")] });
        post_provider_event(&world, name, &message_ids(&world)[0], kind, to).await;
    }
    let mut browser = Browser::sign_in(&world).await;
    let page = browser.open(&format!("/dashboard/mail?id={id}")).await;
    assert!(!page.contains("did not reach") && !page.contains("example.com"));
    let page = browser.submit("Show the email", &[]).await;
    let list = page.split_once("class=\"recipients\"").unwrap().1;
    let expected = [
        ("a@one", "Delivered"),
        ("b@one", "Bounced"),
        ("c@two", "Sent"),
        ("d@three", "Left out"),
    ];
    for (item, (address, state)) in list.split("</li>").zip(expected) {
        assert!(item.contains(address) && item.contains(state), "{item}");
    }
    let page = browser.open("/dashboard/mails?q=d%40three.example.com").await;
    assert!(page.contains(">Suppressed</span>") && page.contains("This recipient is suppressed"));
}
