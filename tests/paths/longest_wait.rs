//! Tests what the figures and pages say while a pause holds mail.

use sealpost_testkit::{
    HOUR, MINUTE, SECOND, TestWorld, integer, notice_with_key, ok, operator_get, record_bulk_mails,
};
use serde_json::json;

use crate::browser::Browser;

/// Lets ticks and consumers run, and returns the longest wait in minutes: in all, of `notice`, and in the chart.
async fn waits_after(world: &TestWorld, minutes: u32) -> [i64; 3] {
    for _ in 0..minutes {
        world.deliver_all_due().await;
        world.clock.advance(MINUTE);
        world.tick().await;
    }
    let stats = ok(operator_get(world, "/v1/queues/main/stats").await);
    let family = stats["families"]
        .as_array()
        .unwrap()
        .iter()
        .find(|entry| entry["family"] == "notice");
    [
        stats["pendingAgeMs"].as_i64(),
        family.and_then(|entry| entry["pendingAgeMs"].as_i64()),
        Some(integer(
            &world.sql("SELECT max(late_ms) FROM samples", vec![]).await[0][0],
        )),
    ]
    .map(|ms| ms.unwrap_or(0) / 60_000)
}

#[tokio::test]
async fn the_wait_grows_through_the_probes_of_a_pause_whose_end_is_not_promised() {
    for fault in ["monthly_quota", "daily_quota", "invalid_key", "internal_error"] {
        let world = TestWorld::new().await;
        world.mailer.fault_always(fault);
        let id = world.record_notice().await;
        for minute in 1..=7 {
            assert_eq!(waits_after(&world, 1).await, [minute; 3], "{fault}");
        }
        if fault.ends_with("quota") {
            let mut browser = Browser::sign_in(&world).await;
            for path in ["", "/pauses", &format!("/mail/{id}")] {
                let page = browser.open(&format!("/dashboard{path}")).await.to_lowercase();
                assert!(page.contains("next test") && !page.contains("· ends"), "{fault} {path}");
            }
        }
    }
}

#[tokio::test]
async fn intended_waits_stay_out_also_beside_an_automatic_pause() {
    let world = TestWorld::new().await;
    let mut later = notice_with_key("later");
    later["notBefore"] = json!(world.clock.now().plus(HOUR).to_string());
    world.record_one(later).await;
    world.mailer.fault_always("invalid_key");
    record_bulk_mails(&world, "announcement", "b", 2).await;
    assert_eq!(waits_after(&world, 3).await, [0; 3]);
    assert!(world.mailer.call_count() > 0);
    world.pause("notice", HOUR).await;
    world.record_notice().await;
    world.run_without_ticks(10 * SECOND).await;
    assert_eq!(waits_after(&world, 3).await, [0; 3]);
}
