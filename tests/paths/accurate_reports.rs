//! Tests that the dashboard and the API report three things accurately: which recipients get a mail that is sent again,
//! which data remains after a person is erased (`forget`), and whether a mail may already have gone out.

use sealpost_testkit::{
    HOUR, TestWorld, config_with, forget_address, notice_with_key, operator_get, operator_post, policy_with,
    status_and_code,
};
use serde_json::{Value as Json, json};

use crate::browser::Browser;
use crate::message::{message, send};
use crate::recipients::{mail_to_four_recipients, recipient_initials};
use crate::send_again::{request_copy, send_copy_and_deliver};

#[tokio::test]
async fn sending_again_shows_who_is_left_out_and_can_target_one_recipient() {
    let mut world = TestWorld::with(config_with(&[("PERSONAL_DATA", "shown")])).await;
    // The mail has `a` and `b` in `to`, `c` in `cc`, and `d` in `bcc`.
    let id = send(&world, mail_to_four_recipients("k")).await;
    world.suppress("a@one.example.com").await;
    let mut browser = Browser::sign_in(&world).await;
    let url = format!("/dashboard/send_again?id={id}");
    let page = browser.open(&url).await;
    assert!(page.contains("3 of its 4 recipients") && page.contains("is suppressed, and left out"));
    browser.submit("Send the email again", &[]).await;
    world.consume_all_once().await;
    browser.open(&url).await;
    browser.click("Lift the suppression").await;
    browser.submit("Lift the suppression", &[("note", "mended")]).await;
    browser.open(&url).await;
    assert_eq!(
        browser
            .click("Send to them alone")
            .await
            .matches("does not get it")
            .count(),
        3
    );
    browser.submit("Send the email again", &[]).await;
    world.consume_all_once().await;
    // Each entry has the initials of one mail's recipients, as `to/cc/bcc`.
    assert_eq!(recipient_initials(&world), ["ab/c/d", "b/c/d", "a//"]);

    let log = operator_get(&world, "/v1/audit?which=changes&limit=3").await.body;
    let actions = [0, 1, 2].map(|at| log["items"][at]["action"].as_str().unwrap());
    assert_eq!(actions, ["mail_sent_again", "suppression_lifted", "mail_sent_again"]);

    // A hash that belongs to none of the mail's recipients is refused.
    let stranger = request_copy(&world, &id, json!({ "recipientHash": "0" })).await;
    assert_eq!(status_and_code(&stranger).1, "order_invalid");
    // Each row has the only allowed address, and whether a, b, c and d are left out. Without a `to`, nobody gets it.
    for (allowed, left_out) in [
        ("b@one.example.com", [true, false, true, true]),
        ("c@two.example.com", [true; 4]),
    ] {
        world.config = config_with(&[("ALLOWED_RECIPIENTS", allowed)]);
        let copy = request_copy(&world, &id, json!({ "dryRun": true })).await.body;
        assert_eq!(
            [0, 1, 2, 3].map(|at| copy["recipients"][at]["leftOut"] == true),
            left_out
        );
    }
}

/// A sensitive family carries secrets such as sign-in codes, so an operator must not redirect it.
#[tokio::test]
async fn a_sensitive_mail_goes_only_to_an_address_as_its_app_wrote_it() {
    let mut world = TestWorld::new().await;
    let id = send(&world, mail_to_four_recipients("k")).await;
    world.config.policy = policy_with(|family| family.sensitive = Some(true));
    assert_eq!(message(&world, &id).await["sendAgain"]["toAnotherAddress"], false);
    for to in ["eve@example.com", "a+x@one.example.com"] {
        let refused = request_copy(&world, &id, json!({ "to": to })).await;
        assert_eq!(status_and_code(&refused), (409, "secret_for_other_recipient"));
    }
    send_copy_and_deliver(&world, &id, json!({ "to": "Eve <A@one.example.com>" })).await;
    assert_eq!(recipient_initials(&world), ["ab/c/d", "a//"]);
}

#[tokio::test]
async fn forget_counts_or_erases_other_peoples_mails_that_mention_the_person() {
    let world = TestWorld::new().await;
    let mail = |key: &str, reply_to: &str, text: &str| {
        let mut intent = notice_with_key(key);
        intent["replyTo"] = json!(reply_to);
        intent["content"]["text"] = json!(text);
        intent
    };
    send(&world, mail("form", "Ann <Ann@bücher.example>", "Help")).await;
    send(&world, mail("other", "joann@bücher.example", "Help")).await;
    // These twelve mails have more text than one database round trip searches.
    let long = format!("ANN@bücher.example has joined. {}", "word ".repeat(40_000));
    for number in 0..12 {
        send(&world, mail(&format!("n{number}"), "bo@example.com", &long)).await;
    }
    world.record(&[mail("waits", "ann@bücher.example", "Help")]).await;
    let forget = async |erase_elsewhere: bool| -> Json {
        let arguments = json!({ "address": "ann@bücher.example", "eraseElsewhere": erase_elsewhere });
        let result = operator_post(&world, "/v1/recipients/forget", &arguments).await.body;
        json!({
            "erased": result["removed"]["letters"],
            "stillWaiting": result["mentions"],
            "leftAlone": result["elsewhere"],
            "warns": result["warning"].is_string(),
        })
    };
    // Fourteen mails mention Ann: the form, the twelve long ones and the waiting one. "joann@" does not count.
    assert_eq!(
        forget(false).await,
        json!({ "erased": 0, "stillWaiting": 0, "leftAlone": 14, "warns": true })
    );
    assert_eq!(
        forget(true).await,
        json!({ "erased": 13, "stillWaiting": 1, "leftAlone": 0, "warns": true })
    );
    world.consume_all_once().await;
    assert_eq!(
        forget(true).await,
        json!({ "erased": 1, "stillWaiting": 0, "leftAlone": 0, "warns": false })
    );
}

/// `elsewhere` counts other people's mails that contain the address. An operator must not be able to use that count to
/// test guesses at a sign-in link.
#[tokio::test]
async fn forgetting_confirms_no_guess_at_a_sensitive_text() {
    struct Case {
        is_sensitive: bool,
        address: &'static str,
        mentions_elsewhere: i32,
    }
    let mut world = TestWorld::new().await;
    let guess = "//app.example/in?code=481516&email=bo@example.com";
    let mut intent = notice_with_key("k");
    intent["replyTo"] = json!("ann@example.com");
    intent["content"]["text"] = json!(format!("https:{guess}"));
    send(&world, intent).await;
    let cases = [
        Case {
            is_sensitive: false,
            address: guess,
            mentions_elsewhere: 1,
        },
        Case {
            is_sensitive: true,
            address: guess,
            mentions_elsewhere: 0,
        },
        Case {
            is_sensitive: true,
            address: "ann@example.com",
            mentions_elsewhere: 1,
        },
    ];
    for Case {
        is_sensitive,
        address,
        mentions_elsewhere,
    } in cases
    {
        world.config.policy = policy_with(|family| family.sensitive = Some(is_sensitive));
        let result = forget_address(&world, address).await;
        assert_eq!(result.body["elsewhere"], mentions_elsewhere, "{is_sensitive} {address}");
    }
}

#[tokio::test]
async fn a_mail_in_doubt_is_explained_as_possibly_sent_whatever_it_waits_for() {
    let world = TestWorld::new().await;
    let id = world.record_notice().await;
    // The provider accepts the mail but its response is lost, which leaves the mail in doubt.
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    let assert_explained_as_possibly_sent = async |why: &str| {
        let explained = operator_get(&world, &format!("/v1/explain/{id}")).await.body;
        let text = explained["text"].as_str().unwrap();
        assert!(
            explained["why"] == why && text.starts_with("It may have gone out"),
            "{explained}"
        );
        let mut browser = Browser::sign_in(&world).await;
        assert!(browser.open(&format!("/dashboard/mail/{id}")).await.contains(text));
    };
    assert_explained_as_possibly_sent("waits_for_try").await;
    world.pause("notice", HOUR).await;
    assert_explained_as_possibly_sent("paused").await;
    world.clock.advance(2 * HOUR);
    world.suppress("n0@example.com").await;
    assert_explained_as_possibly_sent("stopped").await;
}
