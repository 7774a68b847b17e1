//! Tests of the steps that `sealpost explain` and the dashboard offer: none must fail, and each recipient has their own.

use std::cell::RefCell;
use std::time::Duration;

use sealpost::db::hrana::Reply;
use sealpost::mail::time::Millis;
use sealpost::ports::Clock;
use sealpost_command::{Host, NoReply, Stream};
use sealpost_testkit::{
    APP, OPERATOR, Request, TestWorld, config_with, config_without_family, list_items, message_ids, notice_with_key,
    ok, operator_get, post_provider_event, unknown_mails,
};
use serde_json::{Map, Value, json};

use crate::backups::{restore, snapshot};
use crate::browser::Browser;
use crate::pauses::sign_in;
use crate::recipients::recipient_initials;
use crate::smtp::{NO_REPLY, SETTINGS, script_dialogue};

const WORKER_URL: &str = "https://mail.example.com";

/// An admin's machine without files, whose requests reach the test world.
#[derive(Clone)]
struct Machine<'a> {
    world: &'a TestWorld,
    output: &'a RefCell<String>,
    /// The lines that are typed at its terminal. Without any, it has none.
    typed: &'a RefCell<Vec<&'static str>>,
}

impl Clock for Machine<'_> {
    fn now(&self) -> Millis {
        self.world.clock.now()
    }

    async fn sleep(&self, duration: Duration) {
        self.world.clock.advance(duration);
    }
}

impl Host for Machine<'_> {
    fn variable(&self, _: &str) -> Option<String> {
        None
    }

    fn read(&self, _: &str) -> Result<Option<String>, String> {
        Ok(None)
    }

    fn save(&self, path: &str, _: &[u8]) -> Result<(), String> {
        Err(format!("cannot write {path}"))
    }

    fn write(&self, _: Stream, text: &str) -> bool {
        self.output.borrow_mut().push_str(text);
        true
    }

    fn columns(&self, _: Stream) -> Option<usize> {
        (!self.typed.borrow().is_empty()).then_some(200)
    }

    async fn prompt(&self, question: &str) -> Option<String> {
        self.columns(Stream::Errors)?;
        self.write(Stream::Errors, question);
        Some(self.typed.borrow_mut().remove(0).to_owned())
    }

    async fn exchange(&self, request: sealpost_command::Request) -> Result<Reply, NoReply> {
        let target = request.url.trim_start_matches(WORKER_URL);
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        let request = Request {
            method: request.method,
            path,
            query: Some(query),
            authorization: Some(OPERATOR),
            content_type: Some("application/json"),
            body: request.body.as_deref().map(str::as_bytes),
            ..Request::default()
        };
        let response = self.world.handle(&request).await;
        Ok(Reply {
            status: response.status,
            body: response.bytes(),
        })
    }

    async fn run(&self, _: &str, _: Map<String, Value>) -> u8 {
        1
    }
}

/// Runs the command, and returns its exit code and all that it has printed.
pub async fn run(world: &TestWorld, line: &str, typed: &[&'static str]) -> (u8, String) {
    let (output, typed) = (&RefCell::default(), &RefCell::new(typed.to_vec()));
    let line = format!("sealpost {line} --url {WORKER_URL} --token operator");
    let words = line.split(' ').map(str::to_owned).collect();
    let code = Box::pin(sealpost_command::run(&Machine { world, output, typed }, words)).await;
    (code, output.take())
}

/// Asserts that the command and the dashboard offer just these of the steps that can fail.
async fn assert_offered(world: &TestWorld, id: &str, expected: &[&str]) {
    let (code, printed) = run(world, &format!("explain {id}"), &[]).await;
    assert_eq!(code, 0, "{printed}");
    let (cookie, path) = (sign_in(world).await, format!("/dashboard/mail/{id}"));
    let page = crate::pauses::dashboard(world, &cookie, &path, None).await;
    for label in ["Ask the provider", "Mark as not sent", "Send again", "Retry"] {
        let is_offered = expected.contains(&label);
        assert_eq!(page.contains(&format!(">{label}<")), is_offered, "dashboard: {label}");
        let is_printed = printed.lines().any(|line| line.starts_with(label));
        assert_eq!(is_printed, is_offered, "{label}: {printed}");
    }
}

#[tokio::test]
async fn an_unknown_mail_is_offered_to_be_sent_again_until_it_is_canceled() {
    let world = TestWorld::new().await;
    let id = unknown_mails(&world, 1).await.remove(0);
    assert_offered(&world, &id, &["Ask the provider", "Mark as not sent", "Send again"]).await;
    assert_eq!(world.count_in_state("pending").await, 0, "a trial leaves nothing");
    world.cancel(&id).await;
    assert_offered(&world, &id, &["Ask the provider", "Mark as not sent"]).await;
}

#[tokio::test]
async fn a_mail_that_a_restore_has_kept_without_content_is_not_offered_to_be_sent_again() {
    let world = TestWorld::new().await;
    let backup = snapshot(&world).await;
    let id = unknown_mails(&world, 1).await.remove(0);
    restore(&world, &backup).await;
    assert_offered(&world, &id, &["Ask the provider", "Mark as not sent"]).await;
}

#[tokio::test]
async fn a_dead_letter_is_offered_to_be_retried_once_that_can_work() {
    let mut world = TestWorld::new().await;
    let id = world.record_notice().await;
    let full_config = world.config.clone();
    world.config = config_without_family("notice", &full_config);
    world.deliver_ids(&[&id]).await;
    assert_eq!(world.status(&id).await, "dead_letter");
    assert_offered(&world, &id, &[]).await;
    world.config = full_config;
    assert_offered(&world, &id, &["Retry"]).await;
}

#[tokio::test]
async fn a_provider_without_a_list_of_mails_is_not_offered_to_be_asked() {
    let world = TestWorld::with(config_with(SETTINGS)).await;
    script_dialogue(&world, "End", NO_REPLY, &[]);
    let id = world.record_notice().await;
    world.deliver_ids(&[&id]).await;
    let explained = ok(operator_get(&world, &format!("/v1/explain/{id}")).await);
    assert_eq!(explained["may"], json!(["resolve"]));
    assert_offered(&world, &id, &["Mark as not sent", "Send again"]).await;
}

const ADA: &str = "ada@example.com";
const ALAN: &str = "alan@example.com";
const GRACE: &str = "grace@example.com";

async fn send_to_ada_with_two_in_cc(world: &TestWorld) -> String {
    let mut intent = notice_with_key("invoice");
    intent["to"] = json!(ADA);
    intent["cc"] = json!([ALAN, GRACE]);
    let id = world.record_one(intent).await;
    world.consume_all_once().await;
    id
}

/// Reports an event about the newest mail: a bounce with this type and reply, or else a delivery.
async fn report(world: &TestWorld, to: &[&str], bounce: Option<(&str, &str)>) {
    let mail = message_ids(world).pop().unwrap();
    let event = format!("{mail}-{}", to.concat().replace(['@', '.'], "-"));
    let (kind, data) = bounce.map_or_else(
        || ("email.delivered", json!({ "to": to })),
        |(kind, reply)| {
            (
                "email.bounced",
                json!({ "to": to, "bounce": { "type": kind, "diagnosticCode": [reply] } }),
            )
        },
    );
    Box::pin(post_provider_event(world, &event, &mail, kind, data)).await;
}

/// Asserts that `explain` and the page both have each of these texts, and offer just these copies.
async fn assert_shown(world: &TestWorld, id: &str, headline: &str, texts: &[&str], copies: &[&str]) {
    let (_, printed) = run(world, &format!("explain {id}"), &[]).await;
    let mut browser = Box::pin(Browser::sign_in(world)).await;
    let page = Box::pin(browser.open(&format!("/dashboard/mail/{id}"))).await;
    assert!(printed.contains(&format!("\n{headline}: ")), "{printed}");
    let (_, standing) = page.split_once("class=\"standing\"").unwrap();
    assert!(standing.split_once("</span>").unwrap().0.ends_with(headline), "{page}");
    for text in texts {
        assert!(printed.contains(text) && page.contains(text), "{text}: {printed}{page}");
    }
    let offered = printed.lines().filter(|line| line.starts_with("Send again"));
    assert_eq!(
        Vec::from_iter(offered.map(|line| line.split_once(':').unwrap().0)),
        copies
    );
    let buttons = page.split(">Send again").skip(1);
    let buttons = Vec::from_iter(buttons.map(|rest| format!("Send again{}", rest.split_once('<').unwrap().0)));
    // The page also lets support repeat a mail that nobody misses.
    assert_eq!(buttons, if copies.is_empty() { &["Send again"][..] } else { copies });
}

/// The status, cause and delivery that the app sees for each recipient.
async fn results_for_app(world: &TestWorld, id: &str) -> Value {
    let body = ok(world.get(&format!("/v1/intents?ids={id}"), APP).await);
    let results = body["intents"][0]["recipients"].as_array().unwrap().iter();
    results
        .map(|one| json!([one["status"], one["cause"], one["delivery"]]))
        .collect()
}

#[tokio::test]
async fn a_mail_whose_addressee_is_suppressed_says_why_and_goes_to_all_after_the_lift() {
    let world = TestWorld::new().await;
    world.suppress(ADA).await;
    let id = send_to_ada_with_two_in_cc(&world).await;
    let reasons = ["An operator has suppressed them.", "so it did not go to cc or bcc."];
    let alone = ["Send again to recipient 2 alone", "Send again to recipient 3 alone"];
    assert_shown(&world, &id, "Suppressed", &reasons, &alone).await;
    let in_cc = json!(["suppressed", "recipient_left_out", null]);
    assert_eq!(
        results_for_app(&world, &id).await,
        json!([["suppressed", "recipient_suppressed", null], in_cc, in_cc])
    );

    let mut browser = Browser::sign_in(&world).await;
    browser.open(&format!("/dashboard/mail/{id}")).await;
    browser.click("Lift the suppression of recipient 1").await;
    browser.submit("Lift the suppression", &[("note", "mended")]).await;
    assert_shown(&world, &id, "Suppressed", &["no longer are"], &["Send again"]).await;
    browser.click("Send the email to all its recipients").await;
    browser.submit("Send the email again", &[]).await;
    world.consume_all_once().await;
    assert_eq!(recipient_initials(&world), ["a/ag/"]);
    let sent = json!(["sent", "accepted", null]);
    assert_eq!(results_for_app(&world, &id).await, json!([sent, sent, sent]));
}

#[tokio::test]
async fn a_full_mailbox_among_three_is_shown_for_the_person_whom_the_reply_names() {
    let world = TestWorld::new().await;
    let id = send_to_ada_with_two_in_cc(&world).await;
    let reply = "452 4.2.2 <grace@example.com>: Mailbox full";
    report(&world, &[ADA, ALAN, GRACE], Some(("Transient", reply))).await;
    assert_shown(
        &world,
        &id,
        "Bounced",
        &["Mailbox full."],
        &["Send again to recipient 3 alone"],
    )
    .await;
    for (line, state) in [
        ("find grace@example.com", "Bounced: Mailbox full"),
        ("find unreached", "Bounced: Mailbox full"),
        ("find alan@example.com", "1 sent."),
    ] {
        let (_, printed) = run(&world, line, &[]).await;
        assert!(printed.contains(state), "{line}: {printed}");
    }
    assert_eq!(
        results_for_app(&world, &id).await[2],
        json!(["sent", "accepted", "bounced"])
    );
}

async fn correct_alans_address(world: &TestWorld, id: &str) {
    let mut browser = Browser::sign_in(world).await;
    browser.open(&format!("/dashboard/mail/{id}")).await;
    let form = browser.click("Correct the address of recipient 2").await;
    assert!(form.contains(r#"<option value="2" selected>"#), "{form}");
    browser
        .submit("Preview", &[("to", "turing@example.com"), ("whose", "2")])
        .await;
    browser.submit("Send the email to another address", &[]).await;
}

#[tokio::test]
async fn each_copy_settles_its_own_person_on_the_page_in_the_list_and_for_the_app() {
    let world = TestWorld::new().await;
    let id = send_to_ada_with_two_in_cc(&world).await;
    report(&world, &[ALAN], Some(("Permanent", "550 5.1.1 User unknown"))).await;
    report(&world, &[GRACE], Some(("Transient", "452 4.2.2 Over quota"))).await;
    let to_grace = ["Send again to recipient 3 alone"];
    assert_shown(
        &world,
        &id,
        "Bounced",
        &["because an email to them has bounced"],
        &to_grace,
    )
    .await;
    let listed = async |filter: &str| -> Value {
        let rows = list_items(&world, &format!("/v1/mails?which=unreached{filter}")).await;
        rows.iter().map(|row| row["bounceType"].clone()).collect()
    };
    assert_eq!(listed("").await, json!(["permanent"]));
    assert_eq!(listed("&bounceType=mailbox_full").await, json!(["mailbox_full"]));

    Box::pin(correct_alans_address(&world, &id)).await;
    world.consume_all_once().await;
    report(&world, &["turing@example.com"], None).await;
    assert_shown(&world, &id, "Bounced", &["Their copy"], &to_grace).await;
    assert_eq!(listed("").await, json!(["mailbox_full"]));
    assert_eq!(listed("&bounceType=permanent").await, json!([]));

    assert_eq!(
        run(&world, &format!("send-again {id} --to {GRACE} --yes"), &[]).await.0,
        0
    );
    world.consume_all_once().await;
    report(&world, &[GRACE], None).await;
    assert_shown(&world, &id, "Sent", &[], &[]).await;
    assert_eq!(listed("").await, json!([]));
    let delivered = json!(["sent", "accepted", "delivered"]);
    assert_eq!(
        results_for_app(&world, &id).await,
        json!([["sent", "accepted", null], delivered, delivered])
    );
}

#[tokio::test]
async fn the_status_of_a_mail_to_one_person_has_no_recipients() {
    let world = TestWorld::new().await;
    let id = world.record_notice().await;
    let body = ok(world.get(&format!("/v1/intents?ids={id}"), APP).await);
    assert_eq!(body["intents"][0].get("recipients"), None);
}

#[tokio::test]
async fn the_command_asks_a_person_whose_a_new_address_is_and_refuses_a_script() {
    let world = TestWorld::new().await;
    let id = send_to_ada_with_two_in_cc(&world).await;
    report(&world, &[ALAN], Some(("Permanent", "550 5.1.1 User unknown"))).await;
    let line = format!("send-again {id} --to turing@example.com");
    for (flag, typed) in [("", &[][..]), (" --yes", &["2"]), ("", &[""]), ("", &["4"])] {
        let (code, printed) = run(&world, &format!("{line}{flag}"), typed).await;
        assert!(code == 3 && printed.contains("(whose_required)"), "{printed}");
    }
    for (answer, alans_delivery) in [("nobody", json!("bounced")), ("2", Value::Null)] {
        let (code, printed) = run(&world, &line, &[answer, "y"]).await;
        assert!(
            code == 0 && printed.contains("2: Recipient 2, alan@example.com"),
            "{printed}"
        );
        world.consume_all_once().await;
        assert_eq!(results_for_app(&world, &id).await[1][2], alans_delivery);
    }
}
