//! Checks that sending a mail does not get more expensive as the database or the backlog grows, up to a million stored
//! mails. Fails if the rows read per mail grow by more than a tenth. Run it with `npm run bench -- --only growth`.
//!
//! A `TestWorld` is a whole Sealpost in this process, with its own database, queue, provider and simulated clock.

#![allow(
    dead_code,
    unused_imports,
    unreachable_pub,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    clippy::disallowed_methods,
    reason = "a benchmark may panic like a test, and needs the real clock"
)]

use std::time::{Duration, Instant};

use sealpost_testkit::{
    DAY, ONE_CALL_AT_A_TIME, TestWorld, config_with, copy_rows, notice_with_key, policy_with, run_campaign, text,
};
use serde_json::{Value as Json, json};

/// Mails that are in the database already.
const STORED: [usize; 3] = [1_000, 100_000, 1_000_000];
/// Mails of one request, and how many such requests are measured.
const REQUEST_MAILS: usize = 100;
const REQUESTS: usize = 50;
/// Mails that wait at once.
const BACKLOGS: [usize; 2] = [10_000, 100_000];

/// The cost of one mail, from its request until it is sent.
#[derive(Debug)]
struct Cost {
    /// Rows that the engine visits.
    rows: u64,
    time: Duration,
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    compare_database_sizes().await;
    compare_backlog_sizes().await;
}

/// Drains each backlog under a rate limit on a simulated clock, and compares the rows read per mail.
async fn compare_backlog_sizes() {
    let mut peak_rows = Vec::new();
    for waiting in BACKLOGS {
        println!("draining {waiting} mails under a rate limit");
        let drained = run_campaign(waiting).await;
        assert_eq!((drained.unsent, drained.duplicated_recipients), (0, 0));
        let tenths = drained.tenths.iter();
        let rows: Vec<u64> = tenths.map(|tenth| tenth.rows_read / tenth.mails as u64).collect();
        let percent = 100.0 * drained.rate_limit_usage();
        println!("{percent:.1} % of the rate limit used; rows for a mail in each tenth: {rows:?}");
        peak_rows.push(rows.into_iter().max().expect("tenths"));
    }
    // The larger backlog may cost at most 10 % more per mail than the smaller one.
    assert!(peak_rows[1] * 10 <= peak_rows[0] * 11, "{peak_rows:?}");
}

/// Compares the cost of a mail in databases of each size: for mails sent singly, and in batches ("in lists").
async fn compare_database_sizes() {
    let mut worlds = Vec::new();
    for stored in STORED {
        println!("storing {stored} mails");
        worlds.push(world_with_old_mails(stored).await);
    }
    for (family, sent) in [("notice", "alone"), ("campaign", "in lists")] {
        let costs = measure(&worlds, family).await;
        for (stored, Cost { rows, time }) in STORED.iter().zip(&costs) {
            let ms = time.as_secs_f64() * 1_000.0;
            println!("sent {sent} where {stored} are stored: {rows} rows and {ms:.2} ms a mail");
        }
        let [first, .., last] = costs.as_slice() else {
            panic!("too few sizes");
        };
        assert!(last.rows * 10 <= first.rows * 11, "{last:?} after {first:?}");
    }
}

/// Creates a database with `stored` mails that were sent over a week ago. The first thousand are really sent, and the
/// rest are copies of their rows.
async fn world_with_old_mails(stored: usize) -> TestWorld {
    // No rate limits or quiet hours, and one provider call at a time.
    let mut settings = vec![("PACE_PER_SECOND", "0"), ("PACE_PER_DOMAIN_PER_MINUTE", "0")];
    settings.extend(ONE_CALL_AT_A_TIME);
    let mut world = TestWorld::with(config_with(&settings)).await;
    world.config.policy = policy_with(|family| family.quiet_hours = None);
    for request in 0..STORED[0] / REQUEST_MAILS {
        send(&world, &format!("old{request}"), "notice").await;
    }
    // Let eight days pass, one day at a time.
    world.run_without_redelivery_for(8 * DAY, DAY).await;
    let copies = stored / STORED[0] - 1;
    // The events of such old mails have been deleted, so drop the trigger that would create events for the copies.
    let trigger_sql = world
        .sql("SELECT sql FROM sqlite_schema WHERE name = 'outbox_recorded'", vec![])
        .await;
    world.sql("DROP TRIGGER outbox_recorded", vec![]).await;
    // `copy_rows` appends a suffix to the listed columns, to keep them unique.
    let unique_columns = "'id', 'idempotency_key', 'provider_message_id', 'recipient_hash'";
    copy_rows(&world, "outbox", unique_columns, copies).await;
    copy_rows(&world, "intent_keys", "'key', 'outbox_id'", copies).await;
    // Create the trigger again.
    world.sql(text(&trigger_sql[0][0]).leak(), vec![]).await;
    world
}

/// Measures a mail's cost in each database. They take turns, so that a slowdown of the machine affects all alike.
async fn measure(worlds: &[TestWorld], family: &str) -> Vec<Cost> {
    let before: Vec<u64> = worlds.iter().map(|world| world.transport.rows_read()).collect();
    let mut times = vec![Vec::new(); worlds.len()];
    for request in 0..REQUESTS {
        for (world, times) in worlds.iter().zip(&mut times) {
            let began = Instant::now();
            send(world, &format!("new{request}"), family).await;
            times.push(began.elapsed());
        }
    }
    let cost = |((world, before), times): ((&TestWorld, u64), Vec<Duration>)| Cost {
        rows: (world.transport.rows_read() - before) / (REQUESTS * REQUEST_MAILS) as u64,
        time: median(times) / REQUEST_MAILS as u32,
    };
    worlds.iter().zip(before).zip(times).map(cost).collect()
}

/// Records and sends the mails of one request. The tick is needed because only the cron job queues campaign mails.
async fn send(world: &TestWorld, name: &str, family: &str) {
    let mail = |number| {
        let mut mail = notice_with_key(&format!("{name}-{number}"));
        mail["family"] = json!(family);
        mail
    };
    let mails: Vec<Json> = (0..REQUEST_MAILS).map(mail).collect();
    world.intake(&mails).await.expect("recorded");
    world.tick().await;
    let decisions = world.consume_all_once().await;
    assert_eq!(decisions.len(), REQUEST_MAILS);
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort_unstable();
    times[times.len() / 2]
}
