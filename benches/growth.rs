//! What a mail costs with a thousand, a hundred thousand and a million mails in the database, and in a backlog:
//! `npm run bench -- --only growth`. Fails where the rows that it reads grow by more than a tenth.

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
    reason = "the world of the path tests, of which this uses a part, and a native clock"
)]

use std::time::{Duration, Instant};

use sealpost_testkit::{ONE_BY_ONE, TestWorld, config_with, copy_rows, notice_with_key, policy_with, release, text};
use serde_json::{Value as Json, json};

/// Mails that are in the database already.
const STORED: [usize; 3] = [1_000, 100_000, 1_000_000];
/// Mails of one request, and how many such requests are measured.
const REQUEST_MAILS: usize = 100;
const REQUESTS: usize = 50;
/// Mails that wait at once.
const BACKLOGS: [usize; 2] = [10_000, 100_000];

/// What a mail takes from its request to its end.
#[derive(Debug)]
struct Cost {
    /// Rows that the engine visits.
    rows: u64,
    time: Duration,
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    beside_stored_mails().await;
    in_a_backlog().await;
}

/// Backlogs that leave at a pace, by a simulated clock.
async fn in_a_backlog() {
    let mut most = Vec::new();
    for waiting in BACKLOGS {
        println!("draining {waiting} mails at a pace");
        let drained = release(waiting).await;
        assert_eq!((drained.unsent, drained.twice), (0, 0));
        let tenths = drained.parts.iter();
        let rows: Vec<u64> = tenths.map(|part| part.visited / part.rows as u64).collect();
        let percent = 100.0 * drained.share();
        println!("{percent:.1} % of the pace used; rows for a mail in each tenth: {rows:?}");
        most.push(rows.into_iter().max().expect("tenths"));
    }
    assert!(most[1] * 10 <= most[0] * 11, "{most:?}");
}

async fn beside_stored_mails() {
    let mut worlds = Vec::new();
    for stored in STORED {
        println!("storing {stored} mails");
        worlds.push(filled(stored).await);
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

/// A database with so many mails that were sent more than a week ago: each is a copy of one that went the whole way.
async fn filled(stored: usize) -> TestWorld {
    let mut settings = vec![("PACE_PER_SECOND", "0"), ("PACE_PER_DOMAIN_PER_MINUTE", "0")];
    settings.extend(ONE_BY_ONE);
    let mut world = TestWorld::with(config_with(&settings)).await;
    world.config.policy = policy_with(|family| family.quiet_hours = None);
    for request in 0..STORED[0] / REQUEST_MAILS {
        send(&world, &format!("old{request}"), "notice").await;
    }
    world
        .run_for(Duration::from_secs(8 * 86_400), Duration::from_secs(86_400))
        .await;
    let copies = stored / STORED[0] - 1;
    // Of mails that are so old, the database has no events any more.
    let recorded = world
        .sql("SELECT sql FROM sqlite_schema WHERE name = 'outbox_recorded'", vec![])
        .await;
    world.sql("DROP TRIGGER outbox_recorded", vec![]).await;
    let differ = "'id', 'idempotency_key', 'provider_message_id', 'recipient_hash'";
    copy_rows(&world, "outbox", differ, copies).await;
    copy_rows(&world, "intent_keys", "'key', 'outbox_id'", copies).await;
    world.sql(text(&recorded[0][0]).leak(), vec![]).await;
    world
}

/// What a mail costs in each. They take turns: a slow moment of the machine hits all.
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

/// Records and sends the mails of one request. The relay admits those of some families.
async fn send(world: &TestWorld, name: &str, family: &str) {
    let mail = |number| {
        let mut mail = notice_with_key(&format!("{name}-{number}"));
        mail["family"] = json!(family);
        mail
    };
    let mails: Vec<Json> = (0..REQUEST_MAILS).map(mail).collect();
    world.intake(&mails).await.expect("recorded");
    world.tick().await;
    let decisions = world.deliver().await;
    assert_eq!(decisions.len(), REQUEST_MAILS);
}

fn median(mut times: Vec<Duration>) -> Duration {
    times.sort_unstable();
    times[times.len() / 2]
}
