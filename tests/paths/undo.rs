//! Tests of `retry-dead` with the scopes `purged` and `failed`, which undoes a purge or retries failed mails. Each mail
//! is sent once, and not at all if it was canceled or replaced meanwhile.
//!
//! A purge is an operator's bulk cancellation of waiting mails.

use serde_json::{Value as Json, json};

use crate::send_again::{request_copy, run_half_an_hour};
use sealpost_testkit::{
    APP, DAY, DatabaseFault, SECOND, TestWorld, forget_address, id_of, notice_to, notice_with_key, ok, operator_post,
    record_bulk_mails, resolve, status_and_code, unknown_mail, world_without_quiet_hours,
};

const RETRY: &str = "/v1/queues/main/retry-dead";

/// Purges up to `limit` mails. The clock advances first, because an undo selects a purge by its time.
async fn purge(world: &TestWorld, limit: usize) -> Json {
    world.clock.advance(SECOND);
    ok(operator_post(
        world,
        "/v1/queues/main/purge",
        &json!({ "note": "wrong", "limit": limit }),
    )
    .await)
}

/// Reads the values from `npx sealpost retry-dead --scope S --ended-from T --ended-until T`.
fn selection_of_undo_command(command: &str) -> Json {
    let words = Vec::from_iter(command.split(' '));
    json!({ "scope": words[4], "endedFrom": words[6], "endedUntil": words[8] })
}

/// Calls `retry-dead`, and returns the `why` of each selected mail.
async fn undo(world: &TestWorld, selection: Json) -> Vec<Json> {
    let items = ok(operator_post(world, RETRY, &selection).await)["items"].take();
    items
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["why"].clone())
        .collect()
}

#[tokio::test]
async fn the_undo_command_of_a_purge_restores_only_its_mails_and_keeps_their_schedule() {
    let world = TestWorld::new().await;
    world.record(&[notice_with_key("earlier")]).await;
    purge(&world, 2).await;
    let mut mails = ["a", "b", "c"].map(notice_with_key);
    mails[0]["notBefore"] = json!(world.clock.now().plus(DAY).to_string());
    let ids = world.record(&mails).await;
    let first_page = json!({ "note": "wrong", "limit": 1, "dryRun": true });
    assert_eq!(
        ok(operator_post(&world, "/v1/queues/main/purge", &first_page).await)["scheduled"],
        1
    );
    let middle_purge = purge(&world, 3).await;
    assert_eq!(middle_purge["scheduled"], 1);
    world.record(&[notice_with_key("later")]).await;
    purge(&world, 2).await;
    let selection = selection_of_undo_command(middle_purge["undo"].as_str().unwrap());

    let mut dry_run = selection.clone();
    dry_run["dryRun"] = json!(true);
    assert_eq!(undo(&world, dry_run).await, ["retried_by_operator"; 3]);
    assert_eq!(world.count_in_state("canceled").await, 5);
    // Lose the response to the undo's write, which follows three reads.
    for _ in 0..3 {
        world.transport.fault_next(DatabaseFault::Pass);
    }
    world.transport.fault_next(DatabaseFault::LoseResponse);
    assert_eq!(operator_post(&world, RETRY, &selection).await.status, 503);
    run_half_an_hour(&world).await;
    assert_eq!(world.statuses(&ids).await, ["retry", "sent", "sent"]);
    assert!(undo(&world, selection).await.is_empty());
    world.clock.advance(DAY);
    run_half_an_hour(&world).await;
    assert_eq!(
        (world.mailer.accepted_count(), world.count_in_state("canceled").await),
        (3, 2)
    );
}

#[tokio::test]
async fn a_mail_that_was_stopped_or_replaced_after_the_purge_is_not_restored() {
    let world = TestWorld::new().await;
    let ids = world.record_notices(6).await;
    purge(&world, 6).await;
    // After the purge, the app cancels the first mail. The second one's recipient is suppressed, and the third one's is
    // erased. The fourth is copied, and the fifth is reported as sent by another system. Only the sixth is restored.
    assert_eq!(world.cancel(&ids[0]).await.body["canceled"], true);
    world.suppress("n1@example.com").await;
    forget_address(&world, "n2@example.com").await;
    request_copy(&world, &ids[3], json!({})).await;
    let backfill = json!({ "batch": "b", "mode": "backfill", "intents": [notice_with_key("n4")] });
    world.post("/v1/replays", APP, &backfill).await;
    assert_eq!(
        undo(&world, json!({ "scope": "purged" })).await,
        [
            "called_off",
            "recipient_suppressed",
            "letter_gone",
            "already_sent_again",
            "called_off",
            "retried_by_operator"
        ]
    );
    run_half_an_hour(&world).await;
    // The copy and the sixth mail went out.
    assert_eq!(
        (world.mailer.accepted_count(), world.count_in_state("canceled").await),
        (2, 5)
    );
}

#[tokio::test]
async fn failed_mails_get_a_new_request_unless_a_verdict_has_ended_them() {
    let world = TestWorld::new().await;
    // Nobody knows whether this mail went out. An operator's verdict `not_sent` then makes it `failed`.
    let resolved_id = unknown_mail(&world).await;
    ok(resolve(
        &world,
        &resolved_id,
        &json!({ "verdict": "not_sent", "note": "drop it" }),
    )
    .await);
    let ids = world.record(&["a", "b"].map(notice_with_key)).await;
    world.mailer.fault_times("refuse", 2);
    world.consume_all_once().await;
    let page = ok(operator_post(&world, RETRY, &json!({ "scope": "failed", "limit": 1 })).await);
    assert_eq!(page["items"][0]["why"], "was_unknown");
    let rest = json!({ "scope": "failed", "after": page["next"] });
    assert_eq!(undo(&world, rest).await, ["retried_by_operator"; 2]);
    run_half_an_hour(&world).await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 2]);
    // A scope cannot be combined with `ids`, and the filter `app` is refused without a scope.
    for invalid_selection in [
        json!({ "scope": "failed", "ids": ids }),
        json!({ "app": "shop", "limit": 1 }),
    ] {
        assert_eq!(
            status_and_code(&operator_post(&world, RETRY, &invalid_selection).await),
            (422, "selection_invalid")
        );
    }
}

#[tokio::test]
async fn a_full_or_partial_purge_of_a_paused_batch_can_be_undone() {
    for (purged, is_undone_at_once) in [(4, false), (4, true), (1, false), (1, true)] {
        let world = world_without_quiet_hours(&[]).await;
        record_bulk_mails(&world, "campaign", "a", 4).await;
        world.mailer.fault_once("monthly_quota");
        world.tick().await;
        world.run_without_ticks(30 * SECOND).await;
        // The four mails share one stored provider request.
        assert_eq!(
            world
                .sql("SELECT 1 FROM provider_requests WHERE mails = 4", vec![])
                .await
                .len(),
            1
        );
        assert_eq!(purge(&world, purged).await["purged"], purged);
        if !is_undone_at_once {
            world.run_without_redelivery_for(DAY, DAY / 8).await;
            assert_eq!(world.mailer.accepted_count(), 4 - purged);
        }
        undo(&world, json!({ "scope": "purged" })).await;
        world.run_without_redelivery_for(DAY, DAY / 8).await;
        assert_eq!(
            (world.mailer.accepted_count(), world.count_in_state("sent").await),
            (4, 4)
        );
    }
}

#[tokio::test]
async fn a_mail_that_the_app_has_submitted_anew_stays_purged() {
    let world = TestWorld::new().await;
    let mut mails = ["revised", "merged"].map(notice_with_key);
    mails[1]["id"] = json!("digest");
    world.record(&mails).await;
    purge(&world, 2).await;
    // The app replaces one mail by a higher revision of its key, and the other by a new key with the same `id`.
    mails[0]["revision"] = json!(1);
    mails[1]["idempotencyKey"] = json!("another");
    world.record(&mails).await;
    run_half_an_hour(&world).await;
    assert_eq!(undo(&world, json!({ "scope": "purged" })).await, ["maybe_replaced"; 2]);
    assert_eq!(world.mailer.accepted_count(), 2);
}

#[tokio::test]
async fn mails_that_were_purged_together_come_back_whatever_their_revisions() {
    let world = TestWorld::new().await;
    let mut mails = ["a", "b"].map(|key| notice_to(key, "ada@example.com"));
    mails[1]["revision"] = json!(5);
    world.record(&mails).await;
    purge(&world, 2).await;
    undo(&world, json!({ "scope": "purged" })).await;
    run_half_an_hour(&world).await;
    assert_eq!(world.mailer.accepted_count(), 2);
}

#[tokio::test]
async fn a_mail_that_the_app_has_tried_to_postpone_or_readdress_stays_purged() {
    let world = TestWorld::new().await;
    let email = json!({ "from": "a@example.com", "to": "b@example.com", "subject": "s", "text": "t", "scheduled_at": "in 5 minutes" });
    let path = format!("/emails/{}", id_of(&world.post("/emails", APP, &email).await));
    let mut mails = ["postponed", "readdressed", "revised", "labelled", "repeated"].map(notice_with_key);
    mails[3]["id"] = json!("digest");
    world.record(&mails).await;
    purge(&world, 6).await;

    let tomorrow = json!(world.clock.now().plus(DAY).to_string());
    world
        .call("PATCH", &path, APP, &[], &json!({ "scheduled_at": tomorrow }))
        .await;
    mails[0]["notBefore"] = tomorrow;
    mails[1] = notice_to("readdressed", "new@example.com");
    assert!(world.intake(&mails).await.is_err());
    let mut with_new_deadline = mails[4].clone();
    with_new_deadline["notAfter"] = mails[0]["notBefore"].clone();
    assert!(world.intake(&[with_new_deadline]).await.is_err());
    mails[2] = notice_to("revised", "new@example.com");
    mails[2]["revision"] = json!(40);
    mails[3] = notice_to("another", "new@example.com");
    mails[3]["id"] = json!("digest");
    world.record(&mails[2..]).await;
    run_half_an_hour(&world).await;

    let reasons = undo(&world, json!({ "scope": "purged" })).await;
    // The same `id` for another person is another mail.
    assert_eq!(reasons[..4], ["called_off"; 4]);
    assert_eq!(reasons[4..], ["retried_by_operator"; 2]);
}
