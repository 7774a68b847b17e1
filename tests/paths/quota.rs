//! Tests of the backlog after a provider has refused for its quota: what operators see and can do, and the wanted mail
//! that must not wait. The simulation's days `quota-…` test its pace.

use sealpost_testkit::{DAY, HOUR, MINUTE, OPERATOR, TestWorld, config_with, notice_with_key, policy_with, text};

use crate::browser::Browser;

/// The provider takes 24 mails, refuses a batch of the next five and each of them, and then has room again. Returns a
/// mail that still waits.
async fn backlog(deadline_in: Option<std::time::Duration>) -> (TestWorld, String) {
    let mut world = TestWorld::new().await;
    world.config.policy = policy_with(|family| family.batch = true);
    world.record_notices(24).await;
    world.consume_all_once().await;
    world.mailer.fault_always("daily_quota");
    let mails = ["a", "b", "c", "d", "e"].map(|key| {
        let mut mail = notice_with_key(key);
        mail["notAfter"] = deadline_in.map(|time| world.clock.now().plus(time).to_string()).into();
        mail
    });
    world.record(&mails).await;
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    world.mailer.clear_faults();
    world.run_with_redelivery_for(15 * MINUTE, MINUTE).await;
    // The next probe has gone out, and has put off the first turn by its hour.
    let waiting = world
        .sql("SELECT id FROM outbox WHERE cause = 'quota_backlog'", vec![])
        .await;
    assert_eq!((world.mailer.accepted_count(), waiting.len()), (25, 4));
    (world, text(&waiting[0][0]))
}

#[tokio::test]
async fn new_mail_passes_the_backlog_which_is_explained_and_leaves_with_a_lift() {
    let (world, id) = backlog(None).await;
    let new = world.record_one(notice_with_key("new")).await;
    world.run_with_redelivery_for(30 * MINUTE, 5 * MINUTE).await;
    assert_eq!(world.statuses(&[new, id]).await, ["sent", "retry"]);
    assert!(
        world
            .sql("SELECT 1 FROM alarms WHERE code = 'rows_late'", vec![])
            .await
            .is_empty()
    );
    let cause = &world.get("/v1/causes", OPERATOR).await.body["items"][0];
    assert_eq!((&cause["mails"], &cause["pausedFor"]), (&4.into(), &().into()));
    assert!(cause["text"].as_str().unwrap().contains("sealpost lift-pause '*'"));
    let mut browser = Browser::sign_in(&world).await;
    let (before_button, _) = browser.page.split_once("Release the backlog").unwrap();
    let (_, link) = before_button.rsplit_once("href=\"").unwrap();
    let url = link.split('"').next().unwrap().to_owned();
    let page = browser.open(&url).await;
    assert!(
        page.contains("4 waiting mails") && !page.contains("The pause for"),
        "{page}"
    );

    world.pause("*", HOUR).await;
    let lifted = world.lift_pause("*").await;
    assert_eq!(
        (lifted.woken, lifted.remaining),
        (0, 0),
        "an operator's own pause says nothing about the quota"
    );
    assert_eq!(world.lift_pause("*").await.woken, 4);
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 30);
}

#[tokio::test]
async fn a_lift_counts_the_backlog_that_it_leaves_to_the_next_tick() {
    let (world, _) = backlog(None).await;
    for request in 0..10 {
        let mails = Vec::from_iter((0..100).map(|number| notice_with_key(&format!("m{request}-{number}"))));
        world.record(&mails).await;
    }
    let join_backlog = "UPDATE outbox SET status = 'retry', cause = 'quota_backlog', next_attempt_at = created_at
        WHERE status NOT IN ('sent', 'retry')";
    world.sql(join_backlog, vec![]).await;
    let lifted = world.lift_pause("*").await;
    assert_eq!((lifted.woken, lifted.remaining), (1_000, 4));
}

#[tokio::test]
async fn no_mail_expires_in_the_backlog_or_outlasts_what_is_known_of_the_quota() {
    for (deadline_in, later) in [(Some(2 * HOUR), HOUR), (None, 7 * DAY)] {
        let (world, _) = backlog(deadline_in).await;
        world.clock.advance(later);
        world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
        assert_eq!(world.mailer.accepted_count(), 29);
    }
}

#[tokio::test]
async fn a_deployment_with_another_provider_or_a_fallback_releases_the_backlog() {
    for setting in ["PROVIDER", "FALLBACK_PROVIDER"] {
        let (mut world, _) = backlog(None).await;
        world.config = config_with(&[(setting, "cloudflare"), ("EMAIL", "a binding")]);
        world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
        assert_eq!(world.count_in_state("sent").await, 29, "{setting}");
    }
}
