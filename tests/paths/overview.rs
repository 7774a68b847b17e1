//! Tests what the overview tells a person in a browser: where they are, how grave an alarm is, where it leads, and who
//! got the newest mails.

use sealpost_testkit::{MINUTE, TestWorld, config_with, message_ids, post_provider_event};
use serde_json::json;

use crate::arrival::{DEAD, DMARC, send, send_and_report, send_to_people};
use crate::browser::Browser;
use crate::dashboard::audit_entries;

/// The card of this trouble, from its class on.
pub async fn card(world: &TestWorld, code: &str) -> String {
    let page = Browser::sign_in(world).await.page;
    let (_, rest) = page
        .split_once(&format!("data-trouble=\"{code}\"><section"))
        .expect(&page);
    rest.split("</section>").next().unwrap().to_owned()
}

#[tokio::test]
async fn the_header_and_the_window_name_the_project_and_the_environment() {
    let settings = [("COMPANY_NAME", "Tea & <Co>"), ("ENVIRONMENT", "staging")];
    let world = TestWorld::with(config_with(&settings)).await;
    let page = Browser::sign_in(&world).await.page;
    let header = page
        .split_once("<header>")
        .unwrap()
        .1
        .split("</header>")
        .next()
        .unwrap();
    assert!(
        header.contains("<bdi>Tea &amp; &lt;Co&gt;</bdi>") && header.contains(">staging</span>"),
        "{header}"
    );
    assert!(page.contains("<title>Overview · Tea &amp; &lt;Co&gt; staging · Sealpost</title>"));
}

#[tokio::test]
async fn the_newest_mails_have_their_recipients_and_only_a_load_of_the_page_is_logged() {
    let world = TestWorld::with(config_with(&[("PERSONAL_DATA", "shown")])).await;
    send(&world, "ada@example.com").await;
    let mut browser = Browser::sign_in(&world).await;
    assert!(browser.page.contains("<bdi>ada@example.com</bdi>"));
    assert_eq!(audit_entries(&world).await.len(), 1);
    assert!(!browser.open("/dashboard?refresh=true").await.contains("ada@"));
    assert_eq!(audit_entries(&world).await.len(), 1);
}

#[tokio::test]
async fn a_bounce_rate_turns_red_at_the_providers_limit_and_leads_to_the_rates() {
    let world = TestWorld::with(config_with(&[("ALARM_URL", "https://chat.example/hook")])).await;
    send_to_people(&world, 96, None, "delivered").await;
    for (bounces, tone, size) in [(3, "warn", "3 emails, 3.03%"), (1, "bad", "4 emails, 4%")] {
        send_to_people(&world, bounces, None, DEAD).await;
        world.tick().await;
        let card = card(&world, "bounces_high").await;
        assert!(
            card.starts_with(&format!(" class=\"trouble {tone}\"")) && card.contains(size),
            "{card}"
        );
        assert!(
            card.contains("href=\"/dashboard/rates\">See which family") && !card.contains("sealpost"),
            "{card}"
        );
    }
}

#[tokio::test]
async fn the_alarm_about_bounces_for_the_sender_leads_to_sending_them_again_once() {
    let world = TestWorld::new().await;
    send_to_people(&world, 1, None, "delivered").await;
    send_and_report(&world, "gone@example.com", DEAD).await;
    send_to_people(&world, 10, Some("gmail.com"), DMARC).await;
    world.clock.advance(11 * MINUTE);
    world.tick().await;
    let card = card(&world, "mails_bounced").await;
    assert!(
        card.starts_with(" class=\"trouble bad\"") && !card.contains("runbook"),
        "{card}"
    );

    let sent = message_ids(&world).len();
    let mut browser = Browser::sign_in(&world).await;
    let preview = browser.click("After the fix, send bounced emails again").await;
    assert!(preview.contains("10 emails will be sent again."), "{preview}");
    let url = browser.url.clone();
    let result = browser.submit("Send bounced emails again", &[]).await;
    assert!(result.contains("10 emails were sent again."), "{result}");
    assert!(browser.open(&url).await.contains("There is no email to be sent again."));
    world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(message_ids(&world).len(), sent + 10);
}

#[tokio::test]
async fn the_list_of_failures_leads_to_a_retry_of_the_refused_mails() {
    let world = TestWorld::new().await;
    let refusal = json!({ "name": "invalid_attachment", "message": "The attachment is not allowed." });
    world.mailer.script_response(422, &refusal);
    let (id, _) = send(&world, "ada@example.com").await;
    let mut browser = Browser::sign_in(&world).await;
    browser.open("/dashboard/mails?which=unreached&fault=set_up").await;
    browser.click("Retry refused emails").await;
    browser.submit("Preview", &[("endedFrom", "2020-01-01T00:00")]).await;
    assert!(
        browser
            .submit("Retry refused emails", &[])
            .await
            .contains("1 email was retried.")
    );
    world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(world.status(&id).await, "sent");
}

#[tokio::test]
async fn the_timeline_does_not_blame_a_mailbox_for_a_passing_refusal_of_the_sender() {
    for (reply, said) in [
        (DMARC, "objects to the sender or the content."),
        ("452 4.2.2 Over quota", "the mailbox is full."),
    ] {
        let world = TestWorld::new().await;
        let (id, message_id) = send(&world, "ada@example.com").await;
        let bounce = json!({ "bounce": { "type": "Transient", "subType": "General", "diagnosticCode": [reply] } });
        post_provider_event(&world, "e", &message_id.unwrap(), "email.bounced", bounce).await;
        let mut browser = Browser::sign_in(&world).await;
        let page = browser.open(&format!("/dashboard/mail/{id}")).await;
        assert!(page.contains(said), "{page}");
    }
}
