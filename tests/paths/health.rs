//! Tests of `GET /health`: which problems (`troubles`) it reports, and that each disappears after recovery.
//!
//! `tick` runs the relay once. `broker` is the fake queue, `transport` the connection to the database, and `mailer` the
//! fake provider.

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    DatabaseFault, MINUTE, SECOND, TestWorld, config_with, notice_with_key, operator_get, operator_post,
    pipeline_dead_letters,
};

async fn troubles(world: &TestWorld) -> (u16, Vec<Json>) {
    let response = world.get("/health", None).await;
    (
        response.status,
        response.body["troubles"].as_array().expect("a list").clone(),
    )
}

fn unhealthy(trouble: &str) -> (u16, Vec<Json>) {
    (503, vec![json!(trouble)])
}

const HEALTHY: (u16, Vec<Json>) = (200, Vec::new());

#[tokio::test]
async fn health_reports_the_version_of_the_package() {
    let package: Json = serde_json::from_str(include_str!("../../package.json")).unwrap();
    let response = TestWorld::new().await.get("/health", None).await;
    assert_eq!(response.body["version"], package["version"]);
}

#[tokio::test]
async fn the_first_tick_is_overdue_once_a_new_cron_trigger_has_had_its_time() {
    let world = TestWorld::new().await;
    let is_overdue = async || operator_get(&world, "/health").await.body["isFirstTickOverdue"].as_bool();
    world.clock.advance(21 * MINUTE);
    assert_eq!(is_overdue().await, Some(false));
    world.clock.advance(SECOND);
    assert_eq!(is_overdue().await, Some(true));
    world.tick().await;
    assert_eq!(is_overdue().await, Some(false));
}

#[tokio::test]
async fn health_reports_each_failure_until_it_is_over() {
    let world = TestWorld::new().await;
    assert_eq!(troubles(&world).await, unhealthy("relay_never_ran"));
    world.tick().await;
    assert_eq!(troubles(&world).await, HEALTHY);
    world.clock.advance(5 * MINUTE + SECOND);
    assert_eq!(troubles(&world).await, unhealthy("relay_stopped"));

    world.broker.start_refusing();
    world.record_notices(1).await;
    world.clock.advance(MINUTE);
    world.tick().await;
    assert_eq!(troubles(&world).await, unhealthy("queue_refuses"));
    // This run of the relay has no mail due and does not use the queue, so the problem stays reported.
    world.clock.advance(SECOND);
    world.tick().await;
    assert_eq!(troubles(&world).await, unhealthy("queue_refuses"));
    world.broker.stop_refusing();
    world.record(&[notice_with_key("n9")]).await;
    assert_eq!(troubles(&world).await, HEALTHY);

    world.transport.fault_always(DatabaseFault::Refuse);
    assert_eq!(troubles(&world).await, unhealthy("database_ambiguous"));
    world.transport.clear_lasting_fault();
    world.mailer.fault_once("invalid_key");
    world.consume_all_once().await;
    assert_eq!(troubles(&world).await, unhealthy("sending_paused"));
}

#[tokio::test]
async fn mails_are_late_ten_minutes_after_they_could_have_been_sent() {
    let world = TestWorld::new().await;
    // Neither a paused mail nor a scheduled one is late, however long it waits.
    world.pause("notice", 180 * MINUTE).await;
    let mut later = notice_with_key("later");
    later["notBefore"] = json!(world.clock.now().plus(130 * MINUTE).to_string());
    world.record(&[later]).await;
    world.record_notices(2).await;
    world.consume_all_once().await;
    world.run_without_redelivery_for(120 * MINUTE, 4 * MINUTE).await;
    assert_eq!(troubles(&world).await, HEALTHY);
    world.lift_pause("notice").await;
    for minute in 0..13 {
        // The mails are in the queue, but the test runs no consumer.
        world.tick().await;
        let late = troubles(&world).await == unhealthy("rows_late");
        assert_eq!(late, minute > 10, "after {minute} minutes");
        world.clock.advance(MINUTE);
    }
    world.run_with_redelivery_for(MINUTE, 10 * SECOND).await;
    assert_eq!(world.count_in_state("sent").await, 3);
    assert_eq!(troubles(&world).await, HEALTHY);
}

/// Sends sixteen mails, of which the provider refuses four for good, and runs the relay until it has raised its alarm.
async fn lose_four_of_sixteen(alarm_url: &str) -> TestWorld {
    let world = TestWorld::with(config_with(&[("ALARM_URL", alarm_url)])).await;
    let refusal = json!({ "name": "validation_error", "message": "The `subject` field is too long." });
    for number in 0..16 {
        if number % 4 == 0 {
            world.mailer.script_response(422, &refusal);
        }
        world.record_one(notice_with_key(&format!("n{number}"))).await;
        world.consume_all_once().await;
        world.clock.advance(SECOND);
    }
    assert_eq!(world.count_in_state("failed").await, 4);
    world.clock.advance(2 * MINUTE);
    world.tick().await;
    world
}

#[tokio::test]
async fn a_new_alarm_fails_health_for_15_minutes_only_without_an_alarm_url() {
    assert_eq!(
        troubles(&lose_four_of_sixteen("https://chat.example/hook").await).await,
        HEALTHY
    );
    let world = lose_four_of_sixteen("").await;
    for _ in 0..15 {
        assert_eq!(troubles(&world).await, unhealthy("mails_failing"));
        world.clock.advance(MINUTE);
        world.tick().await;
    }
    assert_eq!(troubles(&world).await, HEALTHY);
    assert_eq!(
        operator_get(&world, "/v1/alarms").await.body["items"][0]["alarm"],
        "mails_failing"
    );
}

#[tokio::test]
async fn dismissing_a_new_alarm_ends_its_failure_of_health() {
    let world = lose_four_of_sixteen("").await;
    let dismissed = operator_post(&world, "/v1/alarms/mails_failing/dismiss", &json!({})).await;
    assert_eq!(dismissed.status, 200);
    assert_eq!(troubles(&world).await, HEALTHY);
}

#[tokio::test]
async fn a_new_alarm_fails_health_even_if_a_monitor_does_not_otherwise_read_its_figure() {
    let mut world = TestWorld::new().await;
    pipeline_dead_letters(&mut world, 1).await;
    world.tick().await;
    assert!(troubles(&world).await.1.contains(&json!("dead_letters")));
}
