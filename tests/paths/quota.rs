//! Tests of the backlog after a provider has refused for its quota: what operators see and can do, and the wanted mail
//! that must not wait. The simulation's days `quota-…` test its pace.

use sealpost_testkit::{
    DAY, HOUR, MINUTE, OPERATOR, SECOND, TestWorld, config_with, list_items, notice_with_key, ok, operator_post,
    policy_with, record_bulk_mails, text, with_provider, world_without_quiet_hours,
};
use serde_json::json;

use crate::browser::Browser;

/// Resend takes 24 mails, refuses a batch of the next 21 and then a single one, and has room again at midnight. Returns
/// at 00:13, with one of the 20 mails that still wait.
async fn backlog(deadline_in: Option<std::time::Duration>) -> (TestWorld, String) {
    let mut world = TestWorld::new().await;
    world.clock.advance(23 * HOUR + 56 * MINUTE);
    world.config.policy = policy_with(|family| family.batch = true);
    world.record_notices(24).await;
    world.consume_all_once().await;
    world.mailer.fault_always("daily_quota");
    let mails = Vec::from_iter((0..21).map(|number| {
        let mut mail = notice_with_key(&format!("late{number}"));
        mail["notAfter"] = deadline_in.map(|time| world.clock.now().plus(time).to_string()).into();
        mail
    }));
    world.record(&mails).await;
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    world.mailer.clear_faults();
    world.run_with_redelivery_for(15 * MINUTE, MINUTE).await;
    // The next probe has gone out, and has put off the first turn by its hour.
    let waiting = world
        .sql("SELECT id FROM outbox WHERE cause = 'quota_backlog'", vec![])
        .await;
    assert_eq!((world.mailer.accepted_count(), waiting.len()), (25, 20));
    (world, text(&waiting[0][0]))
}

#[tokio::test]
async fn new_mail_passes_the_backlog_which_is_explained_and_leaves_with_a_lift() {
    let (world, id) = backlog(None).await;
    let new = world.record_one(notice_with_key("new")).await;
    world.run_with_redelivery_for(30 * MINUTE, 5 * MINUTE).await;
    assert_eq!(world.statuses(&[new, id]).await, ["sent", "retry"]);
    let alarm = &world.get("/v1/alarms", OPERATOR).await.body["items"][0];
    assert!(alarm["text"].as_str().unwrap().contains("notice (quota_backlog)"));
    world.tick().await;
    assert_eq!(world.get("/health", None).await.status, 200);
    let cause = &world.get("/v1/causes", OPERATOR).await.body["items"][0];
    assert_eq!((&cause["mails"], &cause["pausedFor"]), (&20.into(), &().into()));
    assert!(cause["text"].as_str().unwrap().contains("sealpost lift-pause '*'"));
    let mut browser = Browser::sign_in(&world).await;
    let (before_button, _) = browser.page.split_once("Release the backlog").unwrap();
    let (_, link) = before_button.rsplit_once("href=\"").unwrap();
    let url = link.split('"').next().unwrap().to_owned();
    let page = browser.open(&url).await;
    assert!(
        page.contains("20 waiting emails") && !page.contains("The pause for"),
        "{page}"
    );

    world.pause("*", HOUR).await;
    let lifted = world.lift_pause("*").await;
    assert_eq!(
        (lifted.woken, lifted.remaining),
        (0, 0),
        "an operator's own pause says nothing about the quota"
    );
    assert_eq!(world.lift_pause("*").await.woken, 20);
    world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 46);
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
    assert_eq!((lifted.woken, lifted.remaining), (1_000, 20));
}

#[tokio::test]
async fn no_mail_expires_in_the_backlog_or_outlasts_what_is_known_of_the_quota() {
    for (deadline_in, later) in [(Some(2 * HOUR), HOUR), (None, 7 * DAY)] {
        let (world, _) = backlog(deadline_in).await;
        world.clock.advance(later);
        world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
        assert_eq!(world.mailer.accepted_count(), 45);
    }
}

#[tokio::test]
async fn a_deployment_with_another_provider_or_a_fallback_releases_the_backlog() {
    for setting in ["PROVIDER", "FALLBACK_PROVIDER"] {
        let (mut world, _) = backlog(None).await;
        world.config = config_with(&[(setting, "cloudflare"), ("EMAIL", "a binding")]);
        world.run_with_redelivery_for(2 * MINUTE, MINUTE).await;
        assert_eq!(world.count_in_state("sent").await, 45, "{setting}");
    }
}

async fn send(world: &TestWorld, prefix: &str, count: usize) {
    let mails = Vec::from_iter((0..count).map(|number| notice_with_key(&format!("{prefix}{number}"))));
    world.record(&mails).await;
    world.run_without_ticks(30 * SECOND).await;
}

#[tokio::test]
async fn the_backlog_leaves_with_the_first_mail_beyond_the_learnt_size() {
    // A stored guess may have been extended so often that the next turn is up to two days away.
    let extended_guess =
        "UPDATE outbox_quotas SET known_until = refused_at + 700000000, next_turn_at = refused_at + 170000000";
    for stored in [None, Some(extended_guess)] {
        let (world, _) = backlog(None).await;
        if let Some(statement) = stored {
            world.sql(statement, vec![]).await;
        }
        for (prefix, count, waiting) in [("within", 23, 20), ("beyond", 1, 0)] {
            send(&world, prefix, count).await;
            world.run_with_redelivery_for(6 * MINUTE, MINUTE).await;
            assert_eq!(world.count_in_state("retry").await, waiting, "{prefix}");
        }
    }
}

#[tokio::test]
async fn a_backlog_without_turns_tests_the_quota_before_midnight() {
    for (is_true, waiting) in [(false, 0), (true, 19)] {
        let (world, _) = backlog(None).await;
        send(&world, "new", 23).await;
        world.tick().await;
        if is_true {
            world.mailer.fault_always("daily_quota");
        }
        world.clock.advance(23 * HOUR + 40 * MINUTE);
        world.run_with_redelivery_for(6 * MINUTE, MINUTE).await;
        world.mailer.clear_faults();
        world.run_with_redelivery_for(15 * MINUTE, MINUTE).await;
        assert_eq!(world.count_in_state("retry").await, waiting);
    }
}

#[tokio::test]
async fn a_success_after_the_pause_frees_the_backlog_unless_a_new_day_may_explain_it() {
    for (provider, fault, refuses_for, mails, waiting) in [
        ("resend", "daily_quota", 20 * MINUTE, 30, 0),
        ("resend", "monthly_quota", 20 * MINUTE, 30, 0),
        ("cloudflare", "daily_quota", MINUTE, 30, 0),
        ("cloudflare", "daily_quota", 20 * MINUTE, 30, 29),
        // So few need no turns.
        ("cloudflare", "daily_quota", 20 * MINUTE, 15, 0),
    ] {
        let world = with_provider(provider).await;
        send(&world, "early", 25).await;
        world.mailer.fault_always(fault);
        send(&world, "late", mails).await;
        world.run_with_redelivery_for(refuses_for, MINUTE).await;
        world.mailer.clear_faults();
        world.run_with_redelivery_for(12 * MINUTE, MINUTE).await;
        assert_eq!(
            world.count_in_state("retry").await,
            waiting,
            "{provider} {fault} {refuses_for:?}"
        );
    }
}

#[tokio::test]
async fn a_mailing_whose_batch_meets_a_used_up_quota_is_paused_and_can_be_purged() {
    let world = world_without_quiet_hours(&[("PACE_PER_SECOND", "8"), ("PACE_PER_DOMAIN_PER_MINUTE", "300")]).await;
    record_bulk_mails(&world, "campaign", "a", 100).await;
    world.mailer.fault_always("daily_quota");
    world.tick().await;
    // The refused batch has booked its domain for 200 ms a mail, and only a single mail's refusal begins the pause.
    world.run_without_ticks(21 * SECOND).await;
    assert_eq!(list_items(&world, "/v1/pauses").await.len(), 1);
    let order = json!({ "note": "wrong", "limit": 100 });
    assert_eq!(
        ok(operator_post(&world, "/v1/queues/main/purge", &order).await)["purged"],
        100
    );
    world.mailer.clear_faults();
    world.run_with_redelivery_for(10 * MINUTE, MINUTE).await;
    assert_eq!(
        (world.count_in_state("canceled").await, world.mailer.accepted_count()),
        (100, 0)
    );
}
