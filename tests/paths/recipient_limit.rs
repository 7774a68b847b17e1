//! Tests of `max_per_recipient`, which limits how many mails of a family one person gets in a period, for example when
//! an app is stuck in a loop. Excess mails are recorded as `suppressed`. The simulation also tests the limit under
//! crashes and other faults.

use futures_util::future::join_all;
use sealpost::config::Config;
use sealpost::mail::family::{Mode, RecipientLimit};
use sealpost::ports::World as _;
use serde_json::{Value as Json, json};

use crate::emails::email;
use crate::flows::renewals::{notice, run_and_list_subjects, submit_notices};
use crate::send_again::{send_copy_and_deliver, sent_mails_contain};
use sealpost_testkit::{
    APP, DAY, DatabaseFault, HOUR, MINUTE, TestWorld, config_with, config_without_family, list_items, notice_to, ok,
    operator_get, policy_with, state,
};

const ADA: &str = "ada@example.com";

/// Returns settings in which every family allows each recipient `mails` mails an hour.
pub fn config_with_hourly_limit(mails: u32) -> Config {
    limited_with(mails, |_| ())
}

fn limited_with(mails: u32, change: impl Fn(&mut sealpost::mail::family::Family)) -> Config {
    let policy = policy_with(|family| {
        family.max_per_recipient = Some(RecipientLimit { mails, window_s: 3_600 });
        change(family);
    });
    Config {
        policy,
        ..config_with(&[])
    }
}

/// Returns one intent to Ada for each number, which makes its key unique.
fn to_ada(keys: std::ops::Range<u32>) -> Vec<Json> {
    keys.map(|key| notice_to(&format!("k{key}"), ADA)).collect()
}

/// Records the intents, and returns for each whether it is within the limit.
async fn record_and_check_limit(world: &TestWorld, intents: &[Json]) -> Vec<bool> {
    let mails = world.intake(intents).await.unwrap().mails;
    mails.iter().map(|receipt| receipt.cause.is_none()).collect()
}

#[tokio::test]
async fn an_excess_mail_is_suppressed_and_reported_and_an_operator_can_send_a_copy() {
    // `sensitive` hides the content from operators, as for a password reset. They can send the copy even then.
    let world = TestWorld::with(limited_with(2, |family| family.sensitive = Some(true))).await;
    // The first read starts the app's event feed.
    ok(world.get("/v1/events", APP).await);
    let mut intents = to_ada(0..2);
    intents.extend([
        notice_to("loud", "Ada <ADA@Example.com>"),
        notice_to("other", "bo@example.com"),
    ]);
    // The transaction is retried after a lost response, and must not count the mails twice.
    world.transport.fault_next(DatabaseFault::LoseResponse);
    let over_limit = world.submit(APP, &intents).await.body["intents"][2].clone();
    assert_eq!(
        [&over_limit["status"], &over_limit["cause"]],
        ["suppressed", "recipient_limit"]
    );
    assert_eq!(world.broker.len(), 3);
    assert_eq!(
        record_and_check_limit(&world, &intents).await,
        [true, true, false, true]
    );

    let id = over_limit["id"].as_str().unwrap();
    let explained = ok(operator_get(&world, &format!("/v1/explain/{id}")).await);
    // `may` lists remedies for this mail, such as lifting a block on its address. There is none: it stays suppressed,
    // and the copy that the operator sends below is a new mail.
    assert_eq!(
        [&explained["why"], &explained["may"]],
        [&json!("recipient_limit"), &json!([])]
    );
    let events = ok(world.get("/v1/events", APP).await).to_string();
    assert_eq!(events.matches(r#""type":"RecipientLimit""#).count(), 1, "{events}");

    let copy = send_copy_and_deliver(&world, id, json!({})).await;
    assert_eq!(world.status(&copy).await, "sent");
    assert_eq!(world.mailer.accepted_count(), 4);
}

#[tokio::test]
async fn a_flood_raises_one_alarm_has_a_constant_cost_and_does_not_extend_the_block() {
    let world = TestWorld::with(config_with_hourly_limit(10)).await.with_groups();
    // Twenty concurrent requests, of which ten are within the limit.
    join_all(to_ada(0..20).chunks(1).map(|one| world.record(one))).await;
    world.consume_all_once().await;
    let mut rows_read = Vec::new();
    for round in 1..6 {
        world.clock.advance(10 * MINUTE);
        let before = world.transport.rows_read();
        assert_eq!(
            record_and_check_limit(&world, &to_ada(round * 50..round * 50 + 50)).await,
            [false; 50]
        );
        rows_read.push(world.transport.rows_read() - before);
        world.tick().await;
    }
    // The last round may read at most 1% more rows than the first.
    assert!(rows_read[4] * 100 <= rows_read[0] * 101, "{rows_read:?}");
    assert_eq!(world.mailer.accepted_count(), 10);
    assert_eq!(
        world.logs.text().matches("recipient_limit").count(),
        1,
        "{}",
        world.logs.text()
    );
    let is_raised = async || {
        list_items(&world, "/v1/alarms")
            .await
            .iter()
            .any(|alarm| alarm["alarm"] == "recipient_limit")
    };
    assert!(is_raised().await);
    // An hour after the ten sent mails, ten more pass, because stopped mails do not count.
    world.clock.advance(11 * MINUTE);
    assert_eq!(record_and_check_limit(&world, &to_ada(900..910)).await, [true; 10]);
    world.run_without_redelivery_for(2 * HOUR, 30 * MINUTE).await;
    assert!(!is_raised().await);
}

#[tokio::test]
async fn scheduled_mails_in_any_order_pass_exactly_if_no_hour_gets_too_many() {
    let world = TestWorld::with(config_with_hourly_limit(3)).await;
    let start = world.clock.now();
    let mut accepted_minutes = Vec::new();
    for mut intents in [to_ada(0..50), to_ada(50..100)] {
        let mut expected = Vec::new();
        for intent in &mut intents {
            let minute = 60 + 10 * u32::try_from(world.random().number() % 150).unwrap();
            intent["notBefore"] = start.plus(minute * MINUTE).to_string().into();
            // The reference model: a mail fits if every 60-minute window around it has fewer than three.
            let is_below_limit = |from| {
                accepted_minutes
                    .iter()
                    .filter(|at| (from..from + 60).contains(*at))
                    .count()
                    < 3
            };
            let fits = (minute - 59..=minute).all(is_below_limit);
            accepted_minutes.extend(fits.then_some(minute));
            expected.push(fits);
        }
        assert_eq!(record_and_check_limit(&world, &intents).await, expected);
    }
    // Make sure that the random times have produced plenty of both outcomes.
    assert!((30..80).contains(&accepted_minutes.len()));
}

#[tokio::test]
async fn delayed_letterbox_rows_count_at_the_time_when_they_were_written() {
    // The app writes a row into the letterbox table every 30 minutes. All leave together at 20:00, but count by when
    // they were written, so every second one is within the limit.
    let world = TestWorld::with(limited_with(1, |family| family.quiet_hours = Some((0, 20 * 60)))).await;
    for (number, intent) in to_ada(0..5).iter().enumerate() {
        let insert = "INSERT INTO letterbox (id, intent, created_at) VALUES (?1, ?2, ?3)";
        let id = format!("letter-{number}");
        let now = world.clock.now().get();
        world
            .sql(insert, vec![id.into(), intent.to_string().into(), now.into()])
            .await;
        world.clock.advance(30 * MINUTE);
    }
    world.run_without_redelivery_for(DAY, HOUR).await;
    assert_eq!(
        (world.mailer.accepted_count(), world.count_in_state("suppressed").await),
        (3, 2)
    );
}

#[tokio::test]
async fn only_mails_that_may_go_out_count_and_a_new_limit_holds_at_once() {
    // Mails in shadow mode are never sent, so they do not count. Mails on hold are sent later, so they do.
    let mut world = TestWorld::with(limited_with(1, |family| family.mode = Mode::Shadow)).await;
    assert_eq!(record_and_check_limit(&world, &to_ada(0..2)).await, [true; 2]);
    world.config = limited_with(1, |family| family.mode = Mode::Hold);
    let ids = world.record(&to_ada(2..4)).await;
    assert_eq!(world.statuses(&ids).await, ["pending", "suppressed"]);
    // Neither a canceled mail nor an operator's copy counts.
    world.cancel(&ids[0]).await;
    world.config = config_with_hourly_limit(1);
    send_copy_and_deliver(&world, &ids[1], json!({})).await;
    assert_eq!(record_and_check_limit(&world, &to_ada(4..6)).await, [true, false]);
    world.config = config_with_hourly_limit(3);
    assert_eq!(record_and_check_limit(&world, &to_ada(6..9)).await, [true, true, false]);
}

#[tokio::test]
async fn each_to_recipient_has_their_own_limit_and_cc_and_bcc_have_none() {
    let world = TestWorld::with(config_with_hourly_limit(1)).await;
    let mail = |to: &str, also: &str| {
        let mut mail = email(to);
        mail["to"] = json!([format!("{to}@example.com"), format!("{also}@example.com")]);
        mail["cc"] = "eve@example.com".into();
        mail["bcc"] = "archive@example.com".into();
        mail
    };
    // The first mail uses up the limits of Ada and the team. The second thus leaves out the team, and the third has
    // nobody left in `to`. The fourth passes, because Eve has only been in `cc`.
    let batch = json!([
        mail("ada", "team"),
        mail("bo", "team"),
        mail("ada", "team"),
        email("eve")
    ]);
    let response = ok(world.post("/emails/batch", APP, &batch).await);
    let ids = [0, 1, 2, 3].map(|at| response["data"][at]["id"].as_str().unwrap().to_owned());
    // The provider refuses the batch, so each mail's request is rebuilt. The limited recipients must stay left out.
    world.mailer.fault_once("refuse");
    world.run_without_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["sent", "sent", "suppressed", "sent"]);
    let mails_per_person = ["team@", "archive@", "eve@"]
        .map(|address| sent_mails_contain(&world, address).iter().filter(|has| **has).count());
    // The team gets the first mail, the archive the first two, and Eve those two and her own.
    assert_eq!(mails_per_person, [1, 2, 3]);
    assert_eq!(world.mail_details(&ids[1]).await["recipientsLeftOut"], 1);
    let explained = ok(operator_get(&world, &format!("/v1/explain/{}", ids[1])).await);
    assert!(explained["advice"].as_str().unwrap().contains("max_per_recipient"));
    let message = crate::message::message(&world, &ids[1]).await.to_string();
    assert!(message.contains("Recipient 2: It was not sent to them, because they had reached the limit"));

    // One recipient is over the limit and the other is suppressed, which leaves nobody.
    world.suppress("gone@example.com").await;
    let ids = world
        .record(&[notice_to("a", ADA), notice_to("b", json!([ADA, "gone@example.com"]))])
        .await;
    world.consume_all_once().await;
    assert_eq!(world.state(&ids[1]).await, state("suppressed", "recipient_suppressed"));
}

#[tokio::test]
async fn the_emails_api_names_the_limit_beside_the_id_also_in_a_repetition() {
    let mut world = TestWorld::with(config_with_hourly_limit(1)).await;
    let mut mail = email("ada");
    mail["tags"] = json!([{ "name": "sealpost_family", "value": "notice" }]);
    let send = async |world: &TestWorld| {
        let post = async |path, body| ok(world.call("POST", path, APP, &[("idempotency-key", path)], &body).await);
        let batch = post("/emails/batch", json!([mail, mail])).await;
        [
            batch["data"][0].clone(),
            batch["data"][1].clone(),
            post("/emails", mail.clone()).await,
        ]
    };
    let first = send(&world).await;
    let over_limit = |at: usize| json!({ "id": first[at]["id"], "cause": "recipient_limit" });
    assert_eq!(first, [json!({ "id": first[0]["id"] }), over_limit(1), over_limit(2)]);
    assert_eq!(send(&world).await, first);
    // These settings would refuse a new request.
    world.config = config_without_family("notice", &world.config);
    assert_eq!(send(&world).await, first);
}

#[tokio::test]
async fn a_rescheduled_mail_counts_at_its_new_time_unless_the_limit_refuses_the_move() {
    let world = TestWorld::with(config_with_hourly_limit(1)).await;
    // Two mails move by ten minutes, and then to the same earlier time. Only the first may.
    for refusal in [None, Some("recipient_limit")] {
        let mut mail = email("ada");
        mail["scheduled_at"] = "in 9 hours".into();
        let sent = ok(world.post("/emails", APP, &mail).await);
        let path = format!("/emails/{}", sent["id"].as_str().unwrap());
        let move_to = async |time: &str| {
            world
                .call("PATCH", &path, APP, &[], &json!({ "scheduled_at": time }))
                .await
        };
        ok(move_to("in 530 minutes").await);
        assert_eq!(move_to("in 2 hours").await.body["code"].as_str(), refusal);
    }
    for (hours, sent) in [(3, 1), (7, 2)] {
        world.run_without_redelivery_for(hours * HOUR, HOUR).await;
        assert_eq!(world.mailer.accepted_count(), sent);
    }
}

#[tokio::test]
async fn a_correction_replaces_the_waiting_mail_only_if_it_is_within_the_limit() {
    let world = TestWorld::with(config_with_hourly_limit(1)).await;
    // `notice(revision, day)` is a renewal notice to Ada for a charge on that day of January, which decides when it is
    // sent. A correction is a higher revision of it. Ada has two subscriptions, charged on the 6th and on the 10th.
    let mut other = notice(0, 10);
    other["subscriptionId"] = "another".into();
    submit_notices(&world, &[notice(0, 6), other]).await;
    // Revision 1 keeps the 6th. It is within the limit of one mail an hour, because it replaces revision 0.
    assert_eq!(submit_notices(&world, &[notice(1, 6)]).await["status"], "pending");
    // Revision 2 moves to the 10th, so it would go out in the same hour as the other subscription's notice.
    assert_eq!(
        submit_notices(&world, &[notice(2, 10)]).await["cause"],
        "recipient_limit"
    );
    assert_eq!(run_and_list_subjects(&world).await.len(), 2);
    // A notice's cancellation link ends in its revision, so revision 1 was sent.
    assert!(world.mailer.accepted_texts()[0].contains("/cancel/1"));
}

#[tokio::test]
async fn a_replay_is_limited_as_its_dry_run_says() {
    // In a replay, an app submits a backlog of mails, for example after its own queue has failed, and Sealpost records
    // those that it does not have yet. The dry run must predict that three of these five exceed the limit, and must
    // store nothing.
    let world = TestWorld::with(config_with_hourly_limit(2)).await;
    let mut body = json!({ "batch": "b", "intents": to_ada(0..5), "dryRun": true });
    let before = world.dump_database().await;
    let forecast = &ok(world.post("/v1/replays", APP, &body).await)["forecast"];
    assert_eq!(
        [&forecast["new"]["count"], &forecast["suppressed"]["count"]],
        [5, 3],
        "{forecast}"
    );
    assert_eq!(world.dump_database().await, before);
    body["dryRun"] = false.into();
    world.post("/v1/replays", APP, &body).await;
    assert_eq!(
        (
            world.count_in_state("pending").await,
            world.count_in_state("suppressed").await
        ),
        (2, 3)
    );
}

#[tokio::test]
async fn counts_go_when_their_window_has_passed() {
    let mut world = TestWorld::with(config_with_hourly_limit(1)).await;
    world.record(&to_ada(0..2)).await;
    world.record_one(notice_to("two", json!([ADA, "bo@example.com"]))).await;
    world.consume_all_once().await;
    // More than a page of them is stored.
    let old = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1500)
      INSERT INTO outbox_recipient_counts SELECT 'old' || i, 'h', 'notice', 1, NULL FROM n";
    world.sql(old, vec![]).await;
    world.config = limited_with(1, |family| {
        family.max_per_recipient.as_mut().unwrap().window_s = 86_400;
    });
    // The longer window keeps the four new rows. The one that stays for good says why Ada was left out.
    for (wait, rows) in [(23 * HOUR, 4 + (1_500 - 996)), (MINUTE, 4), (DAY, 1)] {
        world.clock.advance(wait);
        world.tick().await;
        let counts = world.sql("SELECT 1 FROM outbox_recipient_counts", vec![]).await;
        assert_eq!(counts.len(), rows);
    }
}
