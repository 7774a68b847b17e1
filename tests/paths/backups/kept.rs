//! Tests what a restore keeps of a database in use: the mails that no longer wait, and whatever stops mail.

use sealpost::ports::{Random as _, World as _};
use sealpost_testkit::internals::{Database as _, Statement, Transaction};
use sealpost_testkit::{
    APP, DAY, MINUTE, TestWorld, forget_address, integer, list_items, message_ids, notice_to, ok, operator_get,
    operator_post, post_provider_event, resolve, state, unknown_mails,
};
use serde_json::{Value, json};

use super::{
    close, intent_for, lift_pause_and_run, pause, run_step, send_and_get_status, snapshot, with_urgent_notices,
};
use crate::erasure::{ERIKA, assert_erika_is_gone, olafs_mail};
use crate::message::message;

const ADA: &str = "ada@example.com";

/// Makes the requests that `sealpost restore` makes for this snapshot, but at most `steps_max`. Returns whether the
/// database is open.
pub(super) async fn restore_up_to(world: &TestWorld, tables: &[Value], steps_max: usize) -> bool {
    let mut finish = json!({ "backup": "bkp_nightly", "counts": {}, "sequences": {}, "words": [format!("<{ADA}>")] });
    for table in tables {
        let (name, count) = (
            table["table"].as_str().unwrap(),
            table["rows"].as_array().unwrap().len(),
        );
        finish["counts"][name] = count.into();
        if ["outbox", "events", "operator_log"].contains(&name) {
            finish["sequences"][name] = table["rows"]
                .as_array()
                .unwrap()
                .last()
                .map_or(json!(0), |row| row[0].clone());
        }
    }
    let clears = tables.iter().rev().map(|table| ("clear", table));
    let filled = tables.iter().filter(|table| table["rows"] != json!([]));
    let steps = [("begin-restore", &finish)]
        .into_iter()
        .chain(clears)
        .chain(filled.map(|table| ("insert", table)))
        .chain(std::iter::repeat(("finish", &finish)));
    for (name, body) in steps.take(steps_max) {
        if ok(operator_post(world, &format!("/v1/backup/{name}"), body).await)["isOpen"] == true {
            return true;
        }
    }
    false
}

pub(super) async fn restore(world: &TestWorld, tables: &[Value]) {
    close(world).await;
    assert!(restore_up_to(world, tables, 1_000).await);
}

async fn count(world: &TestWorld, sql: &'static str) -> i64 {
    integer(&world.sql(sql, vec![]).await[0][0])
}

async fn rows_with_ada(world: &TestWorld) -> Vec<String> {
    Vec::from_iter(world.dump_database().await.into_iter().filter(|row| row.contains(ADA)))
}

/// Whether a request for this person's notice is a repeated one.
async fn is_known(world: &TestWorld, name: &str) -> bool {
    let intents = json!({ "intents": [intent_for("notice", name)] });
    world.post("/v1/intents", APP, &intents).await.body["intents"][0]["duplicate"] == true
}

#[tokio::test]
async fn a_later_mail_keeps_its_key_unless_it_surely_still_waits() {
    let world = TestWorld::new().await;
    let backup = snapshot(&world).await;
    let unknown = unknown_mails(&world, 1).await.remove(0);
    let sent = world.record_one(intent_for("notice", "sent")).await;
    world.deliver_ids(&[&sent]).await;
    let in_doubt = world.record_one(intent_for("notice", "doubt")).await;
    world.mailer.fault_always("accept_then_drop");
    world.deliver_ids(&[&in_doubt]).await;
    world.mailer.clear_faults();
    world.record_one(intent_for("notice", "waits")).await;
    // The second restore finds only what the first has kept.
    for _ in 0..2 {
        restore(&world, &backup).await;
        assert_eq!(world.status(&sent).await, "sent");
        assert_eq!(world.status(&unknown).await, "unknown");
        assert_eq!(world.state(&in_doubt).await, state("unknown", "restored"));
        // The daily check misses no mail.
        assert_eq!(
            count(&world, "SELECT seq FROM sqlite_sequence WHERE name = 'outbox'").await,
            3
        );
    }
    for (name, is_kept) in [("sent", true), ("doubt", true), ("waits", false)] {
        assert_eq!(is_known(&world, name).await, is_kept, "{name}");
    }
    assert_eq!(world.record_notice().await, unknown);
    lift_pause_and_run(&world).await;
    assert_eq!(world.mailer.accepted_count(), 4);
    ok(operator_get(&world, &format!("/v1/explain/{in_doubt}")).await);
    ok(resolve(
        &world,
        &unknown,
        &json!({ "verdict": "sent", "messageId": "seen", "note": "log" }),
    )
    .await);
    assert_eq!(
        count(
            &world,
            "SELECT count(*) FROM sqlite_schema WHERE name GLOB 'outbox_kept_[mkre]*'"
        )
        .await,
        0
    );
}

#[tokio::test]
async fn a_mail_of_the_backup_that_was_sent_since_stays_sent_also_if_a_resend_took_its_place() {
    let world = TestWorld::new().await;
    let resent = unknown_mails(&world, 1).await.remove(0);
    let waiting = world.record_one(intent_for("notice", "waits")).await;
    let backup = snapshot(&world).await;
    let verdict = json!({ "verdict": "send_again", "note": "asked" });
    assert_eq!(resolve(&world, &resent, &verdict).await.status, 202);
    world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
    restore(&world, &backup).await;
    for id in [&resent, &waiting] {
        assert_eq!(
            world.get(&format!("/v1/intents/{id}"), APP).await.body["status"],
            "sent"
        );
    }
    assert_eq!(ok(resolve(&world, &resent, &verdict).await)["duplicate"], true);
    assert_eq!(resolve(&world, &waiting, &verdict).await.status, 409);
    assert_eq!(count(&world, "SELECT count(*) FROM outbox").await, 3);
}

#[tokio::test]
async fn a_mail_that_came_into_doubt_after_the_backup_takes_the_verdict_not_sent() {
    let world = TestWorld::new().await;
    let earlier = world.record_one(intent_for("notice", "earlier")).await;
    let backup = snapshot(&world).await;
    let later = world.record_one(intent_for("notice", "later")).await;
    world.mailer.fault_always("accept_then_drop");
    for id in [&earlier, &later] {
        world.deliver_ids(&[id]).await;
    }
    restore(&world, &backup).await;
    for id in [&earlier, &later] {
        ok(resolve(&world, id, &json!({ "verdict": "not_sent", "note": "log" })).await);
        assert_eq!(world.state(id).await, state("failed", "verdict_not_sent"));
    }
}

#[tokio::test]
async fn a_mail_that_has_bounced_since_the_backup_stays_bounced() {
    let world = TestWorld::new().await;
    let id = world.record_one(notice_to("one", ADA)).await;
    world.deliver_ids(&[&id]).await;
    let message_id = &message_ids(&world)[0];
    post_provider_event(&world, "first", message_id, "email.delivered", json!({ "to": [ADA] })).await;
    let backup = snapshot(&world).await;
    world.clock.advance(MINUTE);
    let bounce = json!({ "to": [ADA], "bounce": { "type": "Permanent" } });
    post_provider_event(&world, "second", message_id, "email.bounced", bounce).await;
    restore(&world, &backup).await;
    let shown = world.get(&format!("/v1/intents/{id}"), APP).await;
    assert_eq!(shown.body["delivery"], "bounced");
}

#[tokio::test]
async fn a_mail_that_was_canceled_after_the_backup_never_goes_out() {
    let world = TestWorld::new().await;
    let mut scheduled = intent_for("notice", "scheduled");
    scheduled["notBefore"] = world.clock.now().plus(MINUTE * 10).to_string().into();
    let unknown = unknown_mails(&world, 1).await.remove(0);
    let scheduled = world.record_one(scheduled).await;
    let due = world.record_one(intent_for("notice", "due")).await;
    let backup = snapshot(&world).await;
    let later = world.record_one(intent_for("notice", "later")).await;
    for id in [&unknown, &scheduled, &due, &later] {
        world.cancel(id).await;
    }
    let accepted = world.mailer.accepted_count();
    restore(&world, &backup).await;
    for id in [&scheduled, &due, &later] {
        assert_eq!(world.status(id).await, "canceled");
    }
    assert!(is_known(&world, "later").await);
    let refused = resolve(&world, &unknown, &json!({ "verdict": "send_again", "note": "asked" })).await;
    assert_eq!(refused.body["code"], "called_off");
    lift_pause_and_run(&world).await;
    world.run_with_redelivery_for(12 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), accepted);
}

#[tokio::test]
async fn a_later_mail_that_has_ended_unsent_can_be_submitted_again() {
    let world = TestWorld::new().await;
    let backup = snapshot(&world).await;
    let mut expired = intent_for("notice", "expired");
    expired["notAfter"] = world.clock.now().plus(MINUTE).to_string().into();
    let id = world.record_one(expired).await;
    world.clock.advance(MINUTE * 2);
    world.deliver_ids(&[&id]).await;
    assert_eq!(world.status(&id).await, "expired");
    let id = world.record_one(intent_for("notice", "purged")).await;
    let purge = json!({ "family": "notice", "note": "a mistake" });
    ok(operator_post(&world, "/v1/queues/main/purge", &purge).await);
    assert_eq!(world.cause(&id).await, "purged");
    let sent = world.record_one(intent_for("notice", "sent")).await;
    world.deliver_ids(&[&sent]).await;
    // The preview says of each mail, newest first, whether it would be kept.
    let preview = run_step(&world, "mails", "b").await;
    let are_kept = Vec::from_iter(preview.as_array().unwrap().iter().map(|row| row[3].clone()));
    assert_eq!(are_kept, [json!("is_kept"), json!(1), json!(0), json!(0)]);
    restore(&world, &backup).await;
    for name in ["expired", "purged", "sent"] {
        world.record_one(intent_for("notice", name)).await;
    }
    lift_pause_and_run(&world).await;
    assert_eq!(world.mailer.accepted_count(), 3);
}

#[tokio::test]
async fn a_replaced_key_sends_each_version_once_when_its_rows_are_repeated_after_a_restore() {
    let world = TestWorld::new().await;
    let backup = snapshot(&world).await;
    let row = |key: &str, flag: &str, subject: &str| {
        world.clock.advance(MINUTE);
        let mut intent = notice_to(key, ADA);
        (intent[flag], intent["content"]["subject"]) = (json!(true), json!(subject));
        json!({ "committedAt": world.now().get(), "intent": intent.to_string() })
    };
    let post = async |row: &Value| ok(world.post("/v1/outbox", APP, &json!({ "rows": [row] })).await);
    let mut plain = notice_to("moved", ADA);
    plain["content"]["subject"] = json!("Monday");
    let late = json!({ "committedAt": world.now().get(), "intent": notice_to("late", ADA).to_string() });
    let first = [row("moved", "replace", "Monday"), row("back", "replace", "Monday")];
    for row in &first {
        post(row).await;
    }
    world.consume_all_once().await;
    let tuesday = row("moved", "replace", "Tuesday");
    post(&tuesday).await;
    for (key, flag) in [("back", "replace"), ("back", "cancel"), ("late", "cancel")] {
        post(&row(key, flag, "Tuesday")).await;
    }
    restore(&world, &backup).await;

    assert_eq!(world.submit(APP, &[plain]).await.body["intents"][0]["duplicate"], true);
    for row in [&first[0], &tuesday, &tuesday, &late, &row("back", "replace", "Monday")] {
        post(row).await;
    }
    lift_pause_and_run(&world).await;
    let subjects = Vec::from_iter(world.mailer.accepted_json().iter().map(|mail| mail["subject"].clone()));
    assert_eq!(subjects, ["Monday", "Monday", "Tuesday"]);
    assert_eq!(
        count(&world, "SELECT count(*) FROM outbox WHERE status = 'canceled'").await,
        2
    );
}

#[tokio::test]
async fn the_verdict_not_sent_outlasts_a_restore() {
    let world = TestWorld::new().await;
    let id = unknown_mails(&world, 1).await.remove(0);
    let backup = snapshot(&world).await;
    ok(resolve(&world, &id, &json!({ "verdict": "not_sent", "note": "log" })).await);
    restore(&world, &backup).await;
    assert_eq!(world.state(&id).await, state("failed", "verdict_not_sent"));
}

async fn paused_scopes(world: &TestWorld) -> Vec<Value> {
    let pauses = list_items(world, "/v1/pauses").await;
    let manual = pauses.iter().filter(|pause| pause["reason"] == "manual");
    Vec::from_iter(manual.map(|pause| pause["scope"].clone()))
}

#[tokio::test]
async fn an_operators_later_pauses_hold_beside_those_of_the_backup() {
    let world = with_urgent_notices().await;
    pause(&world, "report").await;
    let backup = snapshot(&world).await;
    for scope in ["announcement", "notice"] {
        pause(&world, scope).await;
    }
    restore(&world, &backup).await;
    assert_eq!(send_and_get_status(&world, intent_for("notice", "code")).await, "retry");
    world.record_one(intent_for("announcement", "news")).await;
    lift_pause_and_run(&world).await;
    assert_eq!(world.mailer.accepted_count(), 0);
    assert_eq!(paused_scopes(&world).await, ["announcement", "notice", "report"]);
    ok(operator_post(&world, "/v1/pauses/notice/lift", &json!({})).await);
    world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
    assert_eq!(world.mailer.accepted_count(), 1);
}

#[tokio::test]
async fn a_session_that_was_signed_out_after_the_backup_stays_so() {
    let world = TestWorld::new().await;
    let backup = snapshot(&world).await;
    let signed_out = "INSERT INTO operator_orders (id, at) VALUES ('session-1', 1)";
    let statement = Statement::new(signed_out, vec![]);
    world.database().run(Transaction::write(vec![statement])).await.unwrap();
    restore(&world, &backup).await;
    assert_eq!(
        count(&world, "SELECT count(*) FROM operator_orders WHERE id = 'session-1'").await,
        1
    );
}

#[tokio::test]
async fn giving_up_the_restore_of_the_closing_backup_for_an_older_one_loses_no_suppression() {
    let world = TestWorld::new().await;
    let older = snapshot(&world).await;
    world.suppress(ADA).await;
    close(&world).await;
    run_step(&world, "begin-restore", "bkp_present").await;
    for table in older.iter().rev() {
        let body = json!({ "backup": "bkp_present", "table": table["table"] });
        ok(operator_post(&world, "/v1/backup/clear", &body).await);
    }
    restore(&world, &older).await;
    lift_pause_and_run(&world).await;
    assert_eq!(send_and_get_status(&world, notice_to("one", ADA)).await, "suppressed");
}

#[tokio::test]
async fn a_new_database_keeps_its_mails_beside_those_of_the_lost_one() {
    let lost_world = TestWorld::new().await;
    lost_world
        .record(&["n0", "n1"].map(|name| intent_for("notice", name)))
        .await;
    let backup = snapshot(&lost_world).await;
    let world = TestWorld::new().await;
    // Its sequence numbers and one of its keys are the backup's too, but its ids must differ.
    world.random().fill(&mut [0; 4_096]);
    world.clock.advance(DAY);
    for name in ["n1", "new"] {
        assert_eq!(send_and_get_status(&world, intent_for("notice", name)).await, "sent");
    }
    restore(&world, &backup).await;
    for name in ["n0", "n1", "new"] {
        assert!(is_known(&world, name).await, "{name}");
    }
    assert_eq!(world.count_in_state("sent").await, 2);
}

#[tokio::test]
async fn a_bounce_that_names_nobody_blocks_no_recipient_of_a_kept_mail_to_several() {
    let world = TestWorld::new().await;
    let backup = snapshot(&world).await;
    let to_both = notice_to("both", json!([ADA, "bo@example.com"]));
    assert_eq!(send_and_get_status(&world, to_both).await, "sent");
    restore(&world, &backup).await;
    let bounce = json!({ "to": [], "bounce": { "type": "Permanent" } });
    post_provider_event(&world, "late", &message_ids(&world)[0], "email.bounced", bounce).await;
    assert_eq!(count(&world, "SELECT count(*) FROM outbox_recipients").await, 2);
    assert_eq!(count(&world, "SELECT count(*) FROM suppressions").await, 0);
}

async fn pledge(world: &TestWorld) {
    let form = json!({ "id": "form-pledges", "name": "Ada", "email": ADA, "amount": "5", "currency": "EUR", "beneficiary": "The Needle" });
    assert_eq!(world.post("/v1/flows/pledges", APP, &form).await.status, 202);
    world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
}

#[tokio::test]
async fn an_erasure_is_repeated_with_its_options() {
    for (options, pledges) in [
        (json!({ "address": ADA }), 0),
        (json!({ "address": ADA, "keepPledges": true }), 1),
    ] {
        let world = TestWorld::new().await;
        pledge(&world).await;
        let backup = snapshot(&world).await;
        ok(operator_post(&world, "/v1/recipients/forget", &options).await);
        let left = rows_with_ada(&world).await;
        restore(&world, &backup).await;
        assert_eq!(rows_with_ada(&world).await, left);
        assert_eq!(count(&world, "SELECT count(*) FROM pledges").await, pledges);
    }
}

#[tokio::test]
async fn a_person_is_taken_out_of_another_persons_mail_again() {
    let world = TestWorld::new().await;
    let id = world.record_one(olafs_mail("olaf")).await;
    let backup = snapshot(&world).await;
    world.consume_all_once().await;
    ok(forget_address(&world, ERIKA).await);
    restore(&world, &backup).await;
    assert_erika_is_gone(&world).await;
    assert_eq!(message(&world, &id).await["text"], "Good news.");
}

#[tokio::test]
async fn what_a_person_has_submitted_after_their_erasure_is_restored() {
    let world = TestWorld::new().await;
    ok(forget_address(&world, ADA).await);
    pledge(&world).await;
    restore(&world, &snapshot(&world).await).await;
    assert_eq!(count(&world, "SELECT count(*) FROM pledges").await, 1);
}

/// Returns two backups. Ada's data is in both, and a sent mail only in the newer. After both, Ada is erased, a mail
/// is sent and one canceled, a person unsubscribes, and a family is paused.
async fn two_backups_and_later_changes(world: &TestWorld) -> [Vec<Value>; 2] {
    pledge(world).await;
    pause(world, "announcement").await;
    world.record_one(intent_for("announcement", "ada")).await;
    let older = snapshot(world).await;
    send_and_get_status(world, intent_for("notice", "between")).await;
    let newer = snapshot(world).await;
    ok(operator_post(
        world,
        "/v1/recipients/forget",
        &json!({ "address": ADA, "cancelWaiting": true }),
    )
    .await);
    send_and_get_status(world, intent_for("notice", "after")).await;
    let canceled = world.record_one(intent_for("notice", "canceled")).await;
    ok(world.cancel(&canceled).await);
    let leaves = json!({ "address": "leaves@example.com", "family": "announcement", "reason": "unsubscribed" });
    ok(operator_post(world, "/v1/suppressions", &leaves).await);
    pause(world, "report").await;
    [older, newer]
}

/// Stops the restore of the newer backup after each of its steps in turn, and then restores the backup `next`.
async fn interrupt_after_each_step(next: usize) {
    for steps in 1.. {
        let world = TestWorld::new().await;
        let backups = two_backups_and_later_changes(&world).await;
        close(&world).await;
        let has_ended = restore_up_to(&world, &backups[1], steps).await;
        restore(&world, &backups[next]).await;
        assert_eq!(rows_with_ada(&world).await, Vec::<String>::new(), "after {steps} steps");
        for name in ["between", "after", "canceled"] {
            assert!(is_known(&world, name).await, "{name}, after {steps} steps");
        }
        assert_eq!(world.count_in_state("canceled").await, 2, "after {steps} steps");
        assert_eq!(
            paused_scopes(&world).await,
            ["announcement", "report"],
            "after {steps} steps"
        );
        for one in [
            "SELECT count(*) FROM operator_log WHERE action = 'person_forgotten'",
            "SELECT count(*) FROM suppressions WHERE reason = 'unsubscribed'",
        ] {
            assert_eq!(count(&world, one).await, 1, "{one}, after {steps} steps");
        }
        if has_ended {
            break;
        }
    }
}

#[tokio::test]
async fn a_restore_that_dies_after_any_step_and_runs_again_loses_nothing_that_it_keeps() {
    interrupt_after_each_step(1).await;
}

#[tokio::test]
async fn a_restore_that_dies_after_any_step_loses_nothing_that_it_keeps_even_if_an_older_backup_follows() {
    interrupt_after_each_step(0).await;
}
