//! Tests that the database rows which common operations read do not grow with the number of stored mails.
//!
//! The operations are an intake (recording an app's mail), a batch (sending the queued mails), a tick, and a click on
//! an unsubscribe link. A tick is one run of the cron job, which publishes due mails to the queue and prunes the
//! content of old ones.

use sealpost_testkit::{MINUTE, SECOND, TestWorld, click_unsubscribe_link, config_with, copy_rows, notice_with_key};

/// Returns the rows that each operation reads in a database with `stored_mails` other mails.
async fn rows_read_by_operation(stored_mails: i64) -> [(&'static str, u64); 4] {
    // Half of the stored mails are due for pruning. A small budget of requests makes the tick prune equally many for
    // any `stored_mails`. Otherwise it would rightly read more rows in the larger database.
    let world = TestWorld::with(config_with(&[("SUBREQUEST_BUDGET", "13")])).await;
    let id = world.record_notice().await;
    world.consume_all_once().await;
    insert_history(&world, &id, stored_mails).await;
    let mut before = world.transport.rows_read();
    let mut take_rows_read = || {
        let now = world.transport.rows_read();
        now - std::mem::replace(&mut before, now)
    };
    world.record(&[notice_with_key("one")]).await;
    let intake = take_rows_read();
    world.consume_all_once().await;
    let batch = take_rows_read();
    // The queue refuses this mail's message. The tick publishes such a mail once it is 30 seconds old.
    world.broker.start_refusing();
    world.record(&[notice_with_key("two")]).await;
    world.broker.stop_refusing();
    world.clock.advance(31 * SECOND);
    // Discard the cost of this set-up.
    take_rows_read();
    assert_eq!(world.tick().await.published, 1);
    let tick = take_rows_read();
    click_unsubscribe_link(&world, &id).await;
    [
        ("intake", intake),
        ("batch", batch),
        ("tick", tick),
        ("click", take_rows_read()),
    ]
}

/// Inserts mails modelled on the mail `id`. Half were sent to its recipient, and half are due far in the future.
async fn insert_history(world: &TestWorld, id: &str, stored_mails: i64) {
    // Each `iif(i % 2, a, b)` gives `a` for a sent mail and `b` for a waiting one. The time 1 is long ago, and 9e12 is
    // far in the future. Every mail claims to have 1e6 bytes of content.
    let insert_mails = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1)
      INSERT INTO outbox (id, family, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash,
        idempotency_key, status, cause, provider, provider_scope, provider_message_id, letter_bytes, next_attempt_at,
        relay_at, created_at, updated_at, settled_at)
      SELECT 'ntc_bulk' || i, o.family, 'f', 1, 'k1', iif(i % 2, o.recipient_hash, 'other'), 'key' || i,
        iif(i % 2, 'sent', 'retry'), 'x', 'resend', 'main', iif(i % 2, 'm' || i, NULL), 1e6, iif(i % 2, NULL, 9e12),
        iif(i % 2, NULL, 9e12), 1, 1, iif(i % 2, 1, NULL) FROM n, outbox o WHERE o.id = ?2";
    world.sql(insert_mails, vec![stored_mails.into(), id.into()]).await;
    let attempts = "INSERT INTO attempts (id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome)
      SELECT 'att' || seq, id, 'clm', 1, 1, 1, 'accepted' FROM outbox WHERE id LIKE 'ntc_bulk%' AND status = 'sent'";
    world.sql(attempts, vec![]).await;
    let keys = "INSERT INTO intent_keys (key, secret_id, outbox_id)
      SELECT 'k' || seq, 'k1', id FROM outbox WHERE id LIKE 'ntc_bulk%'";
    world.sql(keys, vec![]).await;
    // The statistics of bounces and complaints read each new event once. Skip the events of the inserted mails, so that
    // this one-time cost is not measured.
    let counted = "UPDATE outbox_rates_position SET counted = (SELECT max(seq) FROM events)";
    world.sql(counted, vec![]).await;
}

#[tokio::test]
async fn the_rows_read_do_not_grow_with_the_number_of_stored_mails() {
    let few = rows_read_by_operation(2_000).await;
    let many = rows_read_by_operation(20_000).await;
    for ((label, few), (_, many)) in few.into_iter().zip(many) {
        // Ten times the mails may cost at most 10% more.
        assert!(few > 0 && many * 10 <= few * 11, "{label}: {few} became {many}");
    }
}

/// Returns the rows that each step reads while a pause holds this many mails, and after it has ended.
async fn rows_read_beside_sleeping_mails(mails: usize) -> Vec<(&'static str, u64)> {
    let world = TestWorld::with(config_with(&[("SUBREQUEST_BUDGET", "50")])).await;
    world.pause("*", 2 * MINUTE).await;
    world.record_notices(100).await;
    world.run_without_ticks(10 * SECOND).await;
    // The copies have no content, so they stand behind the real mails.
    copy_rows(&world, "outbox", "'id', 'idempotency_key'", mails / 100 - 1).await;
    world
        .sql(
            "UPDATE outbox SET updated_at = updated_at + 10000 WHERE seq > 100",
            vec![],
        )
        .await;
    world
        .sql(
            "UPDATE outbox_rates_position SET counted = (SELECT max(seq) FROM events)",
            vec![],
        )
        .await;
    world.tick().await;

    let (mut steps, mut before) = (Vec::new(), world.transport.rows_read());
    let mut note = |step| {
        let now = world.transport.rows_read();
        steps.push((step, now - std::mem::replace(&mut before, now)));
    };
    world.record_one(notice_with_key("new")).await;
    world.deliver_due().await;
    note("a claim that holds its mail");
    world.tick().await;
    note("a tick under the pause");
    world.clock.advance(2 * MINUTE);
    world.mailer.fault_once("invalid_key");
    world.tick().await;
    note("a tick whose probe fails");
    world.clock.advance(2 * MINUTE);
    world.tick().await;
    note("a tick that ends the pause");
    world.deliver_due().await;
    note("a claim of woken mails, and the next waking");
    assert_eq!(world.mailer.accepted_count(), 1 + 32);
    steps
}

#[tokio::test]
async fn the_rows_read_do_not_grow_with_the_number_of_sleeping_mails() {
    let few = rows_read_beside_sleeping_mails(2_000).await;
    let many = rows_read_beside_sleeping_mails(8_000).await;
    assert_eq!(few, many);
}
