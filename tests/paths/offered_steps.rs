//! Tests that neither `sealpost explain` nor the dashboard offers a step that must fail.

use std::cell::RefCell;
use std::time::Duration;

use sealpost::db::hrana::Reply;
use sealpost::mail::time::Millis;
use sealpost::ports::Clock;
use sealpost_command::{Host, NoReply, Stream};
use sealpost_testkit::{
    OPERATOR, Request, TestWorld, config_with, config_without_family, ok, operator_get, unknown_mails,
};
use serde_json::{Map, Value, json};

use crate::backups::{restore, snapshot};
use crate::pauses::sign_in;
use crate::smtp::{NO_REPLY, SETTINGS, script_dialogue};

const WORKER_URL: &str = "https://mail.example.com";

/// An admin's machine without files or a terminal, whose requests reach the test world.
#[derive(Clone)]
struct Machine<'a> {
    world: &'a TestWorld,
    output: &'a RefCell<String>,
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
        None
    }

    async fn prompt(&self, _: &str) -> Option<String> {
        None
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

/// Asserts that the command and the dashboard offer just these of the steps that can fail.
async fn assert_offered(world: &TestWorld, id: &str, expected: &[&str]) {
    let output = RefCell::new(String::new());
    let words = ["sealpost", "explain", id, "--url", WORKER_URL, "--token", "operator"];
    let machine = Machine { world, output: &output };
    let code = Box::pin(sealpost_command::run(&machine, words.map(str::to_owned).into())).await;
    let printed = output.take();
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
