//! Families with `batch` and without `bulk`: what one mail of a shared call costs the others.

use std::time::Duration;

use sealpost_testkit::{Config, TestWorld, click, config_with, file, notice_with_key, policy_with, refusal};
use serde_json::json;

async fn world() -> TestWorld {
    let policy = policy_with(|family| {
        family.batch |= family.name == "notice";
        family.attachments |= family.name == "notice";
    });
    TestWorld::with(Config {
        policy,
        ..config_with(&[])
    })
    .await
}

/// How many calls the provider got, and how many mails it sent.
fn calls_and_mails(world: &TestWorld) -> (usize, usize) {
    let model = world.mailer.model.borrow();
    (model.ledger().requests().len(), model.ledger().sent().len())
}

async fn run_to_the_end(world: &TestWorld) {
    world.run_for(Duration::from_secs(1_200), Duration::from_secs(60)).await;
}

#[tokio::test]
async fn mails_that_wait_together_share_a_call_unless_they_have_files_or_expire_apart() {
    let world = world().await;
    let mut intents = ["a", "b", "c", "file", "code"].map(notice_with_key);
    intents[3]["attachments"] = json!([file("a.pdf", 100)]);
    intents[4]["notAfter"] = json!(world.clock.now().plus(Duration::from_secs(600)).to_string());
    world.record(&intents).await;
    world.deliver().await;
    assert_eq!(calls_and_mails(&world), (3, 5));
}

#[tokio::test]
async fn a_mail_of_a_call_that_was_not_accepted_is_canceled_alone() {
    let world = world().await;
    let ids = world.notices(3).await;
    world.mailer.fault("rate_limit", 1);
    world.deliver().await;
    assert_eq!(world.cancel(&ids[1]).await.body["canceled"], true);
    run_to_the_end(&world).await;
    assert_eq!(world.statuses(&ids).await, ["sent", "canceled", "sent"]);
    assert_eq!(calls_and_mails(&world), (2, 2));
}

#[tokio::test]
async fn a_call_that_may_have_been_accepted_is_repeated_whatever_happens_to_one_of_its_mails() {
    let world = world().await;
    let ids = world.notices(4).await;
    world.mailer.fault("accept_then_drop", 1);
    world.deliver().await;
    assert_eq!(refusal(&world.cancel(&ids[0]).await), (409, "too_late"));
    world.suppress("n1@example.com").await;
    click(&world, &ids[2]).await;
    run_to_the_end(&world).await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 4]);
    assert_eq!(calls_and_mails(&world), (2, 4));
}

#[tokio::test]
async fn a_refused_mail_fails_alone() {
    let world = world().await;
    let ids = world.notices(3).await;
    // The batch, and then the first of its mails.
    world.mailer.fault("refuse", 2);
    world.deliver().await;
    run_to_the_end(&world).await;
    let mut statuses = world.statuses(&ids).await;
    statuses.sort();
    assert_eq!(statuses, ["failed", "sent", "sent"]);
}
