//! Tests that monitoring stays cheap. A dashboard that is open all day and a scrape of `/metrics` each minute must
//! together use at most a quarter of the daily quotas of Cloudflare's free plan.

use sealpost_testkit::{HOUR, MINUTE, TestWorld, copy_rows, notice_with_key, operator_get, world_with_sent_mail};
use serde_json::json;

use crate::browser::{Browser, attributes};

// The free plan's daily quotas of rows read and of requests.
const FREE_ROWS: u64 = 5_000_000;
const FREE_REQUESTS: u64 = 100_000;
const SCRAPES: u64 = 24 * 60;
/// The dashboard's budget for refreshing itself: 24 hours, plus 3 that `live.js` may spend in advance. Each refresh
/// spends the page's `data-cost-ms`.
const BUDGET_MS: u64 = 27 * 3_600_000;

#[derive(Debug)]
struct Cost {
    rows_read: u64,
    round_trips: u64,
}

/// Measures the database cost of `work`.
async fn cost(world: &TestWorld, work: impl Future) -> Cost {
    let before = world.transport.rows_read();
    world.transport.reset_round_trips();
    work.await;
    Cost {
        rows_read: world.transport.rows_read() - before,
        round_trips: world.transport.take_round_trips() as u64,
    }
}

/// Measures one load of the overview and one scrape, and extrapolates both to a day.
async fn assert_within_a_quarter(world: &TestWorld) {
    let mut browser = Browser::sign_in(world).await;
    let page = cost(world, browser.send("/dashboard", None)).await;
    let scrape = cost(world, operator_get(world, "/metrics")).await;
    // The page loads of a day: as many refreshes as the budget pays for, and two more.
    let pages = 2 + BUDGET_MS / attributes(&browser.page, "data-cost-ms")[0].parse::<u64>().unwrap();
    let rows = pages * page.rows_read + SCRAPES * scrape.rows_read;
    let requests = pages * page.round_trips + SCRAPES * scrape.round_trips;
    println!("{pages} pages of {page:?} and scrapes of {scrape:?}: {rows} rows, {requests} requests");
    assert!(rows <= FREE_ROWS / 4 && requests <= FREE_REQUESTS / 4);
}

#[tokio::test]
async fn an_open_overview_and_a_scrape_each_minute_use_at_most_a_quarter() {
    let (world, ..) = world_with_sent_mail().await;
    // Build a large database: 100,000 old mails, 5,000 suppressions, and a day with 200 new mails.
    let unique_columns = "'id', 'idempotency_key', 'provider_message_id'";
    copy_rows(&world, "outbox", unique_columns, 100_000).await;
    // The copies stand for mails whose events the ticks have counted long ago.
    world.sql("DELETE FROM events", vec![]).await;
    let suppress = "INSERT INTO suppressions (recipient_hash, family, reason, created_at) \
        SELECT id, '*', 'bounced', 1 FROM outbox LIMIT 5000";
    world.sql(suppress, vec![]).await;
    let hundred_mails = |name: &str| Vec::from_iter((0..100).map(|n| notice_with_key(&format!("{name}{n}"))));
    for name in ["a", "b"] {
        world.record(&hundred_mails(name)).await;
    }
    world.run_without_redelivery_for(24 * HOUR, 10 * MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 201);
    assert_within_a_quarter(&world).await;

    // Measure again with 300 overdue mails, and then with 1,000 scheduled ones as well.
    for name in ["c", "d", "e"] {
        world.record(&hundred_mails(name)).await;
    }
    // Drop their queue messages, so that they stay unsent.
    world.broker.take();
    world.clock.advance(5 * MINUTE);
    world.tick().await;
    assert_within_a_quarter(&world).await;

    for round in 0..10 {
        let mut scheduled = hundred_mails(&format!("s{round}-"));
        for mail in &mut scheduled {
            mail["notBefore"] = json!(world.clock.now().plus(600 * MINUTE).to_string());
        }
        world.record(&scheduled).await;
    }
    world.tick().await;
    assert_within_a_quarter(&world).await;
}
