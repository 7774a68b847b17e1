//! Tests of large attachments, which are kept in the file store (R2) instead of the database. They are stored before
//! their mail is recorded, sent unchanged, and deleted once no mail needs them.

use sealpost::mail::message::attachment::Bytes;
use sealpost::ports::file_store::FileStore as _;
use sealpost_testkit::{
    APP, HOUR, MINUTE, Response, TestWorld, config_with, file, operator_post, report_intent, state, status_and_code,
    text,
};
use serde_json::json;

/// The smallest size of an attachment that goes to the file store.
const LARGE: usize = 64 * 1024 + 1;

async fn world_with_file_store() -> TestWorld {
    TestWorld::new().await.with_file_store()
}

/// Submits a report with one attachment of each size. `run` is part of its idempotency key.
async fn post(world: &TestWorld, run: &str, sizes: &[usize]) -> Response {
    let files = sizes.iter().map(|bytes| file("a.pdf", *bytes)).collect();
    world.submit(APP, &[report_intent(run, files)]).await
}

async fn record(world: &TestWorld, run: &str) -> String {
    let response = post(world, run, &[LARGE]).await;
    response.body["intents"][0]["id"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn large_files_stay_out_of_the_database_and_every_attempt_sends_the_same_bytes() {
    let world = world_with_file_store().await;
    let sizes = [400_000, 10, LARGE];
    world.transport.reset_round_trips();
    let id = post(&world, "1", &sizes).await.body["intents"][0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    assert_eq!(
        world.transport.take_round_trips(),
        2,
        "recorded, and marked as published"
    );
    // A file's key in the store is the environment, the mail's id and the attachment's position. The small attachment
    // stays in the database.
    assert_eq!(world.files().keys(), [format!("test/{id}/0"), format!("test/{id}/2")]);
    // The first call gets a 502, so the mail needs two attempts.
    world.mailer.fault_once("bad_gateway_html");
    world.consume_all_once().await;
    assert!(world.transport.bodies().iter().all(|body| body.len() < LARGE));
    world.run_without_redelivery_for(MINUTE, MINUTE).await;
    let body_hashes = world.mailer.body_hashes_by_key().into_values().next().unwrap();
    assert_eq!(
        (world.status(&id).await.as_str(), body_hashes.len(), &body_hashes[0]),
        ("sent", 2, &body_hashes[1])
    );

    // The provider gets the same attachments from a world without a file store.
    let plain = TestWorld::new().await;
    post(&plain, "1", &sizes).await;
    plain.consume_all_once().await;
    assert_eq!(
        world.mailer.accepted_json()[0]["attachments"],
        plain.mailer.accepted_json()[0]["attachments"]
    );
}

#[tokio::test]
async fn a_repeated_request_is_a_duplicate_with_or_without_the_store_and_leaves_no_file() {
    let world = TestWorld::new().await;
    let id = record(&world, "1").await;
    let world = world.with_file_store();
    assert_eq!((record(&world, "1").await, world.files().keys()), (id, vec![]));
    assert_eq!(
        status_and_code(&post(&world, "1", &[LARGE + 1]).await),
        (409, "key_known_with_other_meaning")
    );
}

#[tokio::test]
async fn without_the_store_a_refusal_names_the_binding() {
    let world = TestWorld::new().await;
    let two_mails = [
        report_intent("1", json!([file("a", 1_600_000)])),
        report_intent("2", json!([file("a", 1_600_000)])),
    ];
    // One file is too large for the database, and so are two mails together.
    for (response, expected) in [
        (
            post(&world, "1", &[2 * 1024 * 1024 + 1]).await,
            (422, "intents_invalid"),
        ),
        (world.submit(APP, &two_mails).await, (413, "body_too_large")),
    ] {
        assert_eq!(status_and_code(&response), expected);
        assert!(response.body["errors"][0]["detail"].as_str().unwrap().contains("FILES"));
    }
}

#[tokio::test]
async fn a_store_that_fails_refuses_new_mails_and_keeps_those_that_are_recorded() {
    let world = world_with_file_store().await;
    let id = record(&world, "1").await;
    world.files().is_down.set(true);
    assert_eq!(
        status_and_code(&post(&world, "2", &[LARGE]).await),
        (503, "files_unavailable")
    );
    let plain = world.record_notice().await;
    world.run_without_redelivery_for(2 * HOUR, 10 * MINUTE).await;
    assert_eq!(world.state(&id).await, state("retry", "files_unavailable"));
    assert_eq!(
        (world.status(&plain).await.as_str(), world.attempts(&id).await),
        ("sent", vec![])
    );
    world.files().is_down.set(false);
    world.run_without_redelivery_for(2 * HOUR, 10 * MINUTE).await;
    assert_eq!(
        (world.status(&id).await.as_str(), world.files().keys()),
        ("sent", vec![format!("test/{id}/0")])
    );
}

#[tokio::test]
async fn a_mail_never_goes_out_with_a_file_that_is_gone_or_changed() {
    let world = world_with_file_store().await;
    let gone = record(&world, "1").await;
    let changed = record(&world, "2").await;
    world
        .files
        .as_ref()
        .unwrap()
        .delete(&[format!("test/{gone}/0")])
        .await
        .unwrap();
    world
        .files
        .as_ref()
        .unwrap()
        .put(&format!("test/{changed}/0"), &Bytes::from(&[0; LARGE][..]))
        .await
        .unwrap();
    world.consume_all_once().await;
    assert_eq!(world.state(&gone).await, state("dead_letter", "attachments_missing"));
    assert_eq!(
        world.state(&changed).await,
        state("dead_letter", "attachments_unreadable")
    );
    assert_eq!(world.mailer.call_count(), 0);
}

#[tokio::test]
async fn forget_and_retention_leave_no_file_but_one_that_a_resend_needs() {
    let world = TestWorld::with(config_with(&[("PROVIDER", "cloudflare"), ("EMAIL", "a binding")]))
        .await
        .with_file_store();
    let id = record(&world, "1").await;
    // The response is lost, and an operator sends the mail again. The new mail shares the first one's file.
    world.mailer.fault_once("accept_then_drop");
    world.consume_all_once().await;
    let resend = operator_post(
        &world,
        &format!("/v1/unknown/{id}/resolve"),
        &json!({ "verdict": "send_again", "note": "asked" }),
    )
    .await;
    assert!(resend.status < 300, "{}", resend.body);
    let forget = async |dry_run: bool| {
        operator_post(
            &world,
            "/v1/recipients/forget",
            &json!({ "address": "ada@example.com", "dryRun": dry_run }),
        )
        .await
    };
    // Erasing the recipient's data clears the first mail, but must keep the file for the waiting one.
    assert_eq!(forget(false).await.body["removed"]["attachments"], 1);
    // The lost response has paused sending for some seconds.
    world.run_without_redelivery_for(MINUTE, MINUTE).await;
    assert_eq!(
        text(&world.sql("SELECT status FROM outbox WHERE resend = 1", vec![]).await[0][0]),
        "sent"
    );
    // A dry run keeps the file, and the real run deletes it.
    forget(true).await;
    assert_eq!(world.files().keys().len(), 1);
    forget(false).await;
    assert!(world.files().keys().is_empty());

    // Without an erasure, a sent mail's file stays until the retention period ends.
    record(&world, "2").await;
    world.consume_all_once().await;
    world.run_without_redelivery_for(2 * HOUR, HOUR).await;
    assert_eq!(world.files().keys().len(), 1);
    world.clock.advance(world.config.timing.retention);
    world.tick().await;
    assert!(world.files().keys().is_empty());
}

/// The sweep is part of the cron job (`tick`). It lists the store page by page, and deletes files that no mail uses.
#[tokio::test]
async fn the_sweep_deletes_old_orphaned_files_of_its_own_environment_on_every_page() {
    let world = world_with_file_store().await;
    let put = async |key: String| {
        world
            .files
            .as_ref()
            .unwrap()
            .put(&key, &Bytes::from(&b"x"[..]))
            .await
            .unwrap()
    };
    world.transport.reset_round_trips();
    world.tick().await;
    let with_an_empty_store = world.transport.take_round_trips();
    put("production/em_1/0".to_owned()).await;
    put("test/old/0".to_owned()).await;
    world.clock.advance(HOUR);
    for number in 0..450 {
        put(format!("test/new_{number}/0")).await;
    }
    world.run_without_redelivery_for(3 * MINUTE, MINUTE).await;
    // Only the file that is an hour old has been deleted.
    assert_eq!(world.files().keys().len(), 451);
    world.run_without_redelivery_for(2 * HOUR, 20 * MINUTE).await;
    assert_eq!(world.files().keys(), ["production/em_1/0"]);

    // Sweeping an empty store costs no database request.
    let plain = TestWorld::new().await;
    plain.transport.reset_round_trips();
    plain.tick().await;
    assert_eq!(plain.transport.take_round_trips(), with_an_empty_store);
}
