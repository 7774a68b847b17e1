//! Tests of consumers that crash while they hold a claim on mails.
//!
//! One of the mails may have caused the crash, so each is afterwards processed alone. A mail that keeps crashing its
//! consumer raises an alarm, and ends as a dead letter (left for an operator) or as `unknown` (possibly sent).

use std::cell::Cell;
use std::time::Duration;

use serde_json::json;

use sealpost_testkit::{
    DatabaseFault, HOUR, MINUTE, TestWorld, config_with, crash_when, notice_with_key, operator_get, operator_post,
    state,
};

/// Longer than a claim lasts.
const CLAIM_EXPIRY: Duration = Duration::from_secs(302);

async fn tick_until_claims_expire(world: &TestWorld) {
    for _ in 0..CLAIM_EXPIRY.as_secs().div_ceil(60) {
        world.clock.advance(MINUTE);
        world.tick().await;
    }
}

/// Delivers these mails, and crashes the consumer after `requests` database requests.
///
/// A consumer's requests are:
///
/// | Mail | Request 1 | Request 2 | Request 3 |
/// |---|---|---|---|
/// | before any crash | claims the batch | opens the attempt | |
/// | after a crash | claims the batch without this mail | claims this mail | opens the attempt |
///
/// Opening an attempt records that a provider call may follow. From then on, the mail counts as possibly sent.
async fn crash_after(world: &TestWorld, ids: &[&str], requests: usize) {
    let before = world.transport.executed();
    let should_crash = || world.transport.executed() >= before + requests;
    assert!(crash_when(should_crash, world.deliver_ids(ids)).await.is_none());
}

#[tokio::test]
async fn a_mail_that_always_crashes_its_consumer_ends_with_an_alarm() {
    struct Case {
        label: &'static str,
        requests_before_first_crash: usize,
        requests_before_later_crashes: usize,
        final_status: &'static str,
        alarm: &'static str,
    }
    let cases = [
        Case {
            label: "before its attempt",
            requests_before_first_crash: 1,
            requests_before_later_crashes: 2,
            final_status: "dead_letter",
            alarm: "dead_lettered",
        },
        Case {
            label: "after its attempt was opened",
            requests_before_first_crash: 2,
            requests_before_later_crashes: 3,
            final_status: "unknown",
            alarm: "outcome_unknown",
        },
    ];
    for Case {
        label,
        requests_before_first_crash,
        requests_before_later_crashes,
        final_status,
        alarm,
    } in cases
    {
        let world = TestWorld::new().await;
        let id = world.record_notice().await;
        crash_after(&world, &[&id], requests_before_first_crash).await;
        // The mail is given up after five crashes on its own. If an attempt was open, it may have been sent: `unknown`.
        for _ in 0..5 {
            world.clock.advance(CLAIM_EXPIRY);
            crash_after(&world, &[&id], requests_before_later_crashes).await;
            assert_eq!(world.status(&id).await, "processing", "{label}");
        }
        world.run_without_redelivery_for(HOUR, 5 * MINUTE).await;
        let final_state = state(final_status, "claims_exhausted");
        assert_eq!(world.state(&id).await, final_state, "{label}");
        assert_eq!((world.mailer.call_count(), world.logs.count(alarm)), (0, 1), "{label}");
    }
}

#[tokio::test]
async fn a_mail_that_crashes_its_consumer_affects_the_others_only_once() {
    let world = TestWorld::new().await;
    let ids = world.record_notices(11).await;
    let is_first_batch = Cell::new(true);
    // The consumer crashes once with the whole batch, and then whenever it stores the provider request of `ids[4]`.
    let crash_condition = || {
        let requests = world.transport.bodies();
        // Only the database request that stores a provider request has a `sha256` member.
        let stores_crashing_mail = |request: &String| request.contains(&ids[4]) && request.contains("sha256\\\":");
        // The first request is the batch's claim, which stores no provider request.
        let has_reached_crashing_mail = requests.iter().skip(1).any(stores_crashing_mail);
        // `replace` returns the old value, so the second condition holds only once: at the claim of the first batch.
        has_reached_crashing_mail || (!requests.is_empty() && is_first_batch.replace(false))
    };
    for _ in 0..15 {
        tick_until_claims_expire(&world).await;
        world.transport.reset_round_trips();
        world.crash_in_batch_when(crash_condition, MINUTE).await;
    }
    assert_eq!(world.cause(&ids[4]).await, "claims_exhausted");
    assert_eq!(
        (world.count_in_state("sent").await, world.mailer.call_count()),
        (10, 10)
    );
}

/// After a crash, a mail is sent last in its batch and costs extra subrequests, of which Cloudflare allows an
/// invocation only so many. It must get its turn even if the budget is tiny, if healthy mails could use it all up, or
/// if an operator has paused sending in between.
#[tokio::test]
async fn a_mail_is_sent_after_a_crash_despite_full_batches_a_small_budget_or_a_pause() {
    struct Case {
        subrequest_budget: &'static str,
        healthy_mails_per_batch: usize,
        is_paused_first: bool,
    }
    let cases = [
        Case {
            subrequest_budget: "9",
            healthy_mails_per_batch: 0,
            is_paused_first: false,
        },
        Case {
            subrequest_budget: "50",
            healthy_mails_per_batch: 99,
            is_paused_first: false,
        },
        Case {
            subrequest_budget: "1000",
            healthy_mails_per_batch: 0,
            is_paused_first: true,
        },
    ];
    for Case {
        subrequest_budget,
        healthy_mails_per_batch,
        is_paused_first,
    } in cases
    {
        let world = TestWorld::with(config_with(&[("SUBREQUEST_BUDGET", subrequest_budget)])).await;
        let id = world.record_notice().await;
        crash_after(&world, &[&id], 1).await;
        world.clock.advance(CLAIM_EXPIRY);
        if is_paused_first {
            let until = world.clock.now().plus(10 * MINUTE).to_string();
            let body = json!({ "scope": "*", "until": until, "reason": "maintenance" });
            assert_eq!(operator_post(&world, "/v1/pauses", &body).await.status, 200);
            world.deliver_ids(&[&id]).await;
            assert_eq!(world.cause(&id).await, "paused");
            world.run_without_redelivery_for(15 * MINUTE, 5 * MINUTE).await;
            assert_eq!(operator_get(&world, "/v1/pauses").await.body["items"], json!([]));
        }
        // The mail gets three chances, each beside new healthy mails. The queue is emptied, since the test builds the
        // batches itself.
        for round in 0..3 {
            let healthy: Vec<_> = (0..healthy_mails_per_batch)
                .map(|n| notice_with_key(&format!("r{round}-{n}")))
                .collect();
            let mut batch = vec![id.clone()];
            if !healthy.is_empty() {
                batch.extend(world.record(&healthy).await);
            }
            world.broker.take();
            world
                .deliver_ids(&batch.iter().map(String::as_str).collect::<Vec<_>>())
                .await;
        }
        assert_eq!(
            world.status(&id).await,
            "sent",
            "with {subrequest_budget} requests and {healthy_mails_per_batch} others"
        );
    }
}

/// Without idempotency keys, calls are made in rounds of `CALLS_AT_ONCE`, and each round costs a transaction.
#[tokio::test]
async fn retrying_crashed_mails_singly_stays_within_the_subrequest_budget() {
    let settings = [
        ("SUBREQUEST_BUDGET", "50"),
        ("PROVIDER_WINDOW_MS", "0"),
        ("CALLS_AT_ONCE", "1"),
    ];
    let world = TestWorld::with(config_with(&settings)).await;
    let ids = world.record_notices(23).await;
    let ids: Vec<&str> = ids.iter().map(String::as_str).collect();
    crash_after(&world, &ids[..4], 1).await;
    world.clock.advance(CLAIM_EXPIRY);
    world.transport.reset_round_trips();
    world.deliver_ids(&ids).await;
    let used = world.transport.take_round_trips() + world.mailer.call_count();
    // More than 19 calls means that some of the four crashed mails went out beside the 19 healthy ones.
    assert!(used <= 50 && world.mailer.call_count() > 19, "{used} requests");
}

/// The provider has no idempotency keys here, so the calls in flight during the crash cannot be retried.
#[tokio::test]
async fn without_idempotency_keys_a_crash_makes_only_the_calls_in_flight_unknown() {
    let world = TestWorld::with(config_with(&[("PROVIDER_WINDOW_MS", "0"), ("CALLS_AT_ONCE", "5")])).await;
    world.record_notices(12).await;
    // Crash during the second round of five calls. `crash_when` returns `None` if the crash happened.
    let decisions = crash_when(|| world.mailer.accepted_count() > 5, world.consume_all_once()).await;
    assert!(decisions.is_none());
    world.run_without_redelivery_for(HOUR, 10 * MINUTE).await;
    let sent = world.count_in_state("sent").await;
    let unknown = world.count_in_state("unknown").await;
    assert!(
        (1..=5).contains(&unknown) && sent + unknown == 12,
        "{sent} sent, {unknown} unknown"
    );
    assert!(world.mailer.accepted_count() <= 12, "nothing is sent twice");
}

#[tokio::test]
async fn crashes_count_only_while_the_ticks_reach_the_database() {
    for (do_ticks_arrive, status) in [(true, "dead_letter"), (false, "sent")] {
        let world = TestWorld::new().await;
        world.tick().await;
        let id = world.record_notice().await;
        crash_after(&world, &[&id], 1).await;
        for round in 0..5 {
            for minute in 0..CLAIM_EXPIRY.as_secs().div_ceil(60) {
                world.clock.advance(MINUTE);
                // A failing database lets a tick through now and then.
                if do_ticks_arrive || (round % 2 == 0 && minute == 1) {
                    world.tick().await;
                }
            }
            crash_after(&world, &[&id], 2).await;
        }
        world.run_without_redelivery_for(10 * MINUTE, MINUTE).await;
        assert_eq!(world.status(&id).await, status);
    }
}

/// Only the transaction before the call fails, so every tick arrives.
#[tokio::test]
async fn a_worker_that_outlives_a_failure_of_the_database_has_not_crashed() {
    let world = TestWorld::new().await;
    world.tick().await;
    let id = world.record_notice().await;
    crash_after(&world, &[&id], 1).await;
    for _ in 0..8 {
        tick_until_claims_expire(&world).await;
        // A transaction is tried three times.
        for fault in vec![DatabaseFault::RespondWith(502, String::new()); 3] {
            world.transport.fault_next_containing("INSERT INTO attempts", fault);
        }
        world.deliver_ids(&[&id]).await;
        assert_eq!(world.status(&id).await, "processing");
    }
    world.run_without_redelivery_for(10 * MINUTE, MINUTE).await;
    assert_eq!(world.status(&id).await, "sent");
}
