//! Tests of when a mail may go out: its window (`notBefore` to `notAfter`), delays, default deadlines, and quiet hours
//! in the recipient's time zone. The test clock starts at 2026-01-01T00:00Z.
//!
//! A mail in doubt becomes `unknown` if it cannot be retried. A dead letter is a mail that could not go out and waits
//! for an operator.

use std::time::Duration;

use serde_json::{Value as Json, json};

use sealpost_testkit::{
    APP, AckOrRetry, Config, DAY, Family, HOUR, MINUTE, Millis, SECOND, TestWorld, config_with, config_without_family,
    id_of, notice_with_key, operator_post, policy_with, queue_message_for, state, status_and_code,
};

/// Quiet hours from 21:00 to 07:00, in minutes after midnight.
const NIGHT: (u16, u16) = (21 * 60, 7 * 60);

/// Returns these settings, with `change` applied to the family `notice`.
fn with_notices(settings: &[(&str, &str)], change: impl Fn(&mut Family)) -> Config {
    let policy = policy_with(|family| {
        if family.name == "notice" {
            change(family);
        }
    });
    Config {
        policy,
        ..config_with(settings)
    }
}

/// Returns a world whose clock shows `at`, and whose notices have quiet hours at night.
async fn world_with_quiet_nights(at: &str, settings: &[(&str, &str)]) -> TestWorld {
    let world = TestWorld::with(with_notices(settings, |family| family.quiet_hours = Some(NIGHT))).await;
    advance_to(&world, at);
    world
}

/// Advances the clock to an RFC 3339 time.
fn advance_to(world: &TestWorld, text: &str) {
    let at = Millis::parse_rfc3339(text).expect("a time");
    let now = world.clock.now();
    assert!(at >= now, "{text} is over");
    world.clock.advance(at.since(now));
}

/// Returns `intent`, an app's request for a mail, with these JSON `members` added.
fn with_members(mut intent: Json, members: &Json) -> Json {
    for (name, value) in members.as_object().expect("members") {
        intent[name] = value.clone();
    }
    intent
}

/// Records a notice with these extra members, and returns its id.
async fn record(world: &TestWorld, key: &str, members: Json) -> String {
    world.record_one(with_members(notice_with_key(key), &members)).await
}

fn renewal(members: &Json) -> Json {
    let intent = json!({
        "family": "renewal_notice",
        "key": { "subscriptionId": "s1", "periodStart": "2026-03-01", "kind": "first" },
        "to": "ada@example.com",
        "data": { "company": "Example", "customerName": "Ada", "plan": "Pro", "renewsOn": "1 March", "amount": "9 EUR",
            "manageUrl": "https://example.com/manage" },
    });
    with_members(intent, members)
}

/// The period in which a mail may go out. An open end is null.
#[derive(Debug, PartialEq)]
struct Window {
    not_before: Json,
    not_after: Json,
}

async fn window(world: &TestWorld, id: &str) -> Window {
    let mail = world.mail_details(id).await;
    Window {
        not_before: mail["notBefore"].clone(),
        not_after: mail["notAfter"].clone(),
    }
}

fn between(not_before: &str, not_after: &str) -> Window {
    Window {
        not_before: json!(not_before),
        not_after: json!(not_after),
    }
}

#[derive(Debug, PartialEq)]
struct Counts {
    attempts: usize,
    /// The attempts that count towards the mail's limit.
    counted_attempts: u64,
    /// How often a consumer has picked the mail up.
    claims: u64,
}

async fn attempt_and_claim_counts(world: &TestWorld, id: &str) -> Counts {
    let mail = world.mail_details(id).await;
    Counts {
        attempts: mail["attempts"].as_array().expect("a list").len(),
        counted_attempts: mail["attemptCount"].as_u64().expect("a number"),
        claims: mail["claimCount"].as_u64().expect("a number"),
    }
}

#[tokio::test]
async fn a_window_counts_from_the_business_time_and_is_never_wider_than_the_familys() {
    let world = TestWorld::new().await;
    // `businessAt` is the time that the mail is about. ISO 8601 durations count from it.
    let members = json!({ "businessAt": "2026-03-01T09:00:00+01:00", "notBefore": "-P1DT12H", "notAfter": "PT90M" });
    let id = record(&world, "n1", members).await;
    let expected = between("2026-02-27T20:00:00.000Z", "2026-03-01T09:30:00.000Z");
    assert_eq!(window(&world, &id).await, expected);
    // The same window in absolute times is a duplicate, not a conflict.
    let absolute = json!({ "notBefore": "2026-02-27T20:00:00Z", "notAfter": "2026-03-01T10:30:00+01:00" });
    assert_eq!(record(&world, "n1", absolute).await, id);

    // The family of renewal notices has its own window, from 72 to 24 hours before `businessAt`: here 7 March 9:00 to 9
    // March 9:00. A request can narrow it at either end, but cannot widen it.
    let mut ids = Vec::new();
    for (number, (mut members, opens, closes)) in [
        (json!({}), "2026-03-07T09:00:00.000Z", "2026-03-09T09:00:00.000Z"),
        (
            json!({ "notBefore": "-PT48H", "notAfter": "PT0S" }),
            "2026-03-08T09:00:00.000Z",
            "2026-03-09T09:00:00.000Z",
        ),
        (
            json!({ "notBefore": "-P9D", "notAfter": "-PT71H" }),
            "2026-03-07T09:00:00.000Z",
            "2026-03-07T10:00:00.000Z",
        ),
    ]
    .into_iter()
    .enumerate()
    {
        members["businessAt"] = json!("2026-03-10T09:00:00Z");
        members["key"] = json!({ "subscriptionId": number, "periodStart": "p", "kind": "k" });
        ids.extend(world.record(&[renewal(&members)]).await);
        assert_eq!(window(&world, &ids[number]).await, between(opens, closes), "{members}");
    }
    // By 6 March, no renewal's window has opened. The clock then jumps over the whole window of the third.
    world.run_without_redelivery_for(64 * DAY, 8 * HOUR).await;
    assert_eq!(world.mailer.call_count(), 1, "the notice alone");
    advance_to(&world, "2026-03-08T10:00:00Z");
    world.tick().await;
    world.consume_all_once().await;
    assert_eq!(world.statuses(&ids).await, ["sent", "sent", "expired"]);
}

#[tokio::test]
async fn a_mail_for_later_waits_in_the_database_and_leaves_when_it_is_due() {
    for (members, wait) in [
        (json!({ "notBefore": "2026-01-02T11:30:00+05:30" }), 30 * HOUR),
        (json!({ "notBefore": "2027-02-01T00:00:00Z" }), 396 * DAY),
        (json!({ "delay": 90_000 }), 90 * SECOND),
    ] {
        let world = TestWorld::new().await;
        let id = record(&world, "n1", members.clone()).await;
        assert_eq!(world.broker.len(), 0, "{members}: nothing is handed to the queue");
        // An early queue message is acknowledged without sending, because the relay queues the mail when it is due.
        assert_eq!(world.deliver_ids(&[&id]).await, [AckOrRetry::Acknowledge], "{members}");
        world.clock.advance(wait - 76 * SECOND);
        assert_eq!(world.tick().await.published, 0, "{members}");
        world.clock.advance(SECOND);
        assert_eq!(world.tick().await.published, 1, "{members}");
        world.run_with_redelivery_for(74 * SECOND, 37 * SECOND).await;
        assert_eq!((world.mailer.call_count(), world.broker.len()), (0, 1), "{members}");
        world.run_without_ticks(SECOND).await;
        assert_eq!(world.status(&id).await, "sent", "{members}");
        // `delay` is ignored when a repeated request is compared with the first, so changing it is no conflict.
        let mut again = members;
        again["delay"] = json!(5);
        assert_eq!(record(&world, "n1", again).await, id);
    }
}

#[tokio::test]
async fn the_queue_is_used_only_for_short_delays() {
    // A mail due before the next tick gets a delayed queue message. A long `Retry-After` causes no long queue delay.
    let world = TestWorld::new().await;
    let id = record(&world, "n1", json!({ "notBefore": "2026-01-01T00:00:40Z" })).await;
    assert_eq!(world.broker.take()[0].due_at.since(world.clock.now()), 40 * SECOND);
    world.clock.advance(40 * SECOND);
    world
        .mailer
        .add_fault_rule(&json!({ "kind": "rate_limit", "retryAfter": "200000" }));
    let decisions = world.deliver_ids(&[&id]).await;
    let is_short = |decision: &AckOrRetry| match decision {
        AckOrRetry::Acknowledge => true,
        AckOrRetry::Retry { delay_seconds } => *delay_seconds <= 3_600,
    };
    assert!(decisions.iter().all(is_short), "{decisions:?}");
    world.run_with_redelivery_for(80 * HOUR, HOUR).await;
    assert_eq!(
        (world.status(&id).await.as_str(), world.mailer.accepted_count()),
        ("sent", 1)
    );
}

#[tokio::test]
async fn a_mail_whose_window_closes_before_it_could_leave_expires_at_intake() {
    let world = world_with_quiet_nights("2026-01-05T22:00:00Z", &[]).await;
    let mut ids = Vec::new();
    // It is 22:00, so nothing can leave before 07:00. The delay of ten hours ends exactly at its mail's deadline.
    for (members, status) in [
        (json!({ "notAfter": "2026-01-05T21:59:59Z" }), "expired"),
        (json!({ "notAfter": "2026-01-06T07:00:00Z" }), "expired"),
        (
            json!({ "notAfter": "2026-01-06T08:00:00Z", "delay": 36_000_000 }),
            "expired",
        ),
        (json!({ "notAfter": "2026-01-06T07:00:00.500Z" }), "pending"),
    ] {
        let id = record(&world, &format!("n{}", ids.len()), members.clone()).await;
        assert_eq!(world.status(&id).await, status, "{members}");
        ids.push(id);
    }
    assert_eq!(world.broker.len(), 0);
    let list: Vec<&str> = ids.iter().map(String::as_str).collect();
    world.deliver_ids(&list).await;
    advance_to(&world, "2026-01-06T07:00:00Z");
    world.tick().await;
    world.consume_all_once().await;
    assert_eq!(world.statuses(&ids).await, ["expired", "expired", "expired", "sent"]);
}

/// An end-to-end test runs the same vectors in workerd, with the platform's own time zone data.
#[tokio::test]
async fn quiet_hours_follow_the_recipients_time_zone() {
    let vectors: Vec<Json> = serde_json::from_str(include_str!("../e2e/quiet-hours.json")).unwrap();
    assert!(vectors.len() > 20);
    let world = world_with_quiet_nights("2026-01-01T12:00:00Z", &[]).await;
    for (number, vector) in vectors.iter().enumerate() {
        let members = json!({ "timeZone": vector["zone"], "notBefore": vector["notBefore"] });
        let id = record(&world, &format!("n{number}"), members).await;
        assert_eq!(window(&world, &id).await.not_before, vector["opens"], "{vector}");
    }
}

#[tokio::test]
async fn quiet_hours_default_to_the_familys_time_zone() {
    // Where the recipient's zone is not known, the family's counts. It is seven in the evening in New York.
    let config = with_notices(&[], |family| {
        family.quiet_hours = Some(NIGHT);
        family.time_zone = Some("America/New_York");
    });
    let world = TestWorld::with(config).await;
    for (key, members, opens) in [
        ("n1", json!({}), Json::Null),
        ("n2", json!({ "timeZone": "Asia/Tokyo" }), Json::Null),
        (
            "n3",
            json!({ "timeZone": "Europe/Berlin" }),
            json!("2026-01-01T06:00:00.000Z"),
        ),
        (
            "n4",
            json!({ "notBefore": "2026-01-01T02:00:00Z" }),
            json!("2026-01-01T12:00:00.000Z"),
        ),
    ] {
        let id = record(&world, key, members.clone()).await;
        assert_eq!(window(&world, &id).await.not_before, opens, "{members}");
    }
}

/// New York goes from 2:00 to 3:00 on 8 March, and from 2:00 back to 1:00 on 1 November.
#[tokio::test]
async fn a_daylight_saving_change_neither_loses_nor_repeats_a_mail() {
    struct Case {
        /// The start and the end, in minutes after midnight.
        quiet_hours: (u16, u16),
        recorded_at: &'static str,
        window_opens_at: &'static str,
    }
    let cases = [
        Case {
            quiet_hours: (22 * 60, 2 * 60 + 30),
            recorded_at: "2026-03-08T05:00:00Z",
            window_opens_at: "2026-03-08T07:00:00.000Z",
        },
        Case {
            quiet_hours: (60 + 15, 60 + 45),
            recorded_at: "2026-11-01T05:30:00Z",
            window_opens_at: "2026-11-01T05:45:00.000Z",
        },
        Case {
            quiet_hours: (60 + 15, 60 + 45),
            recorded_at: "2026-11-01T06:30:00Z",
            window_opens_at: "2026-11-01T06:45:00.000Z",
        },
    ];
    for Case {
        quiet_hours,
        recorded_at,
        window_opens_at,
    } in cases
    {
        let world = TestWorld::with(with_notices(&[], |family| family.quiet_hours = Some(quiet_hours))).await;
        advance_to(&world, recorded_at);
        let id = record(&world, "n1", json!({ "timeZone": "America/New_York" })).await;
        assert_eq!(window(&world, &id).await.not_before, window_opens_at);
        world.run_without_redelivery_for(26 * HOUR, HOUR).await;
        assert_eq!(
            (world.status(&id).await.as_str(), world.mailer.call_count()),
            ("sent", 1)
        );
    }
}

#[tokio::test]
async fn a_mail_due_in_quiet_hours_waits_until_morning_without_using_an_attempt() {
    let world = world_with_quiet_nights("2026-01-05T20:50:00Z", &[]).await;
    let to_tokyo = json!({ "timeZone": "Asia/Tokyo", "notBefore": "2026-01-05T22:00:00Z" });
    let ids = [
        record(&world, "n1", json!({})).await,
        record(&world, "n2", json!({ "notAfter": "2026-01-06T01:00:00Z" })).await,
        record(&world, "n3", to_tokyo).await,
    ];
    let (waiting, expiring) = (&ids[0], &ids[1]);
    // The provider declines the first two mails just before the quiet hours begin.
    world.mailer.fault_times("security_error", 2);
    world.consume_all_once().await;
    assert_eq!(
        attempt_and_claim_counts(&world, waiting).await,
        Counts {
            attempts: 1,
            counted_attempts: 1,
            claims: 1
        }
    );
    // Their retries arrive from the queue at night, and are postponed.
    advance_to(&world, "2026-01-05T23:30:00Z");
    world.transport.reset_round_trips();
    assert_eq!(
        world.deliver_ids(&[waiting, expiring]).await,
        [AckOrRetry::Acknowledge; 2]
    );
    assert_eq!(
        world.transport.take_round_trips(),
        2,
        "without a call, the third round trip for results is not needed"
    );
    assert_eq!(world.state(waiting).await, state("retry", "outside_hours"));
    assert_eq!(
        attempt_and_claim_counts(&world, waiting).await,
        Counts {
            attempts: 1,
            counted_attempts: 1,
            claims: 2
        },
        "claimed again, but no new attempt"
    );
    // It is morning in Tokyo, so the third mail goes out. The second expires at its deadline during the night.
    world.run_without_redelivery_for(2 * HOUR, 10 * MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["retry", "expired", "sent"]);
    world.run_without_redelivery_for(5 * HOUR, 10 * MINUTE).await;
    assert_eq!(
        attempt_and_claim_counts(&world, waiting).await,
        Counts {
            attempts: 1,
            counted_attempts: 1,
            claims: 2
        },
        "it is not claimed again during the night"
    );
    // A queue message that arrives just before the quiet hours end is delayed until then.
    advance_to(&world, "2026-01-06T06:59:30Z");
    assert_eq!(
        world.deliver_ids(&[waiting]).await,
        [AckOrRetry::Retry { delay_seconds: 30 }]
    );
    world.run_without_redelivery_for(10 * MINUTE, MINUTE).await;
    assert_eq!(world.status(waiting).await, "sent");
}

#[tokio::test]
async fn quiet_hours_are_checked_again_just_before_the_call() {
    // The rate limit spaces calls a second apart, so the third would start after 21:00.
    let settings = [("PACE_PER_SECOND", "1"), ("CALLS_AT_ONCE", "2"), ("LEASE_MS", "700000")];
    let world = world_with_quiet_nights("2026-01-05T20:59:58Z", &settings).await;
    world.mailer.latency.set(Duration::ZERO);
    let ids = world.record_notices(4).await;
    world.consume_all_once().await;
    assert_eq!(world.mailer.call_count(), 2);
    for id in &ids[2..] {
        assert_eq!(world.state(id).await, state("retry", "outside_hours"));
        assert_eq!(world.attempts(id).await, [("not_sent".to_owned(), 0)]);
        assert_eq!(
            attempt_and_claim_counts(&world, id).await.counted_attempts,
            0,
            "no attempt was counted"
        );
    }
    world.run_without_redelivery_for(11 * HOUR, 20 * MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 4]);
}

/// A mail whose response was lost is retried in the morning only if the provider still remembers its idempotency key.
/// `short_window` reduces that time from a day to four hours.
#[tokio::test]
async fn a_mail_in_doubt_is_retried_after_quiet_hours_only_within_the_providers_window() {
    struct Case<'a> {
        settings: &'a [(&'a str, &'a str)],
        after_five_hours: (String, String),
        in_the_morning: (String, String),
        calls: usize,
    }
    let short_window = [
        ("PROVIDER_WINDOW_MS", "18000000"),
        ("PROVIDER_WINDOW_MARGIN_MS", "3600000"),
    ];
    let cases = [
        Case {
            settings: &[],
            after_five_hours: state("retry", "outside_hours"),
            in_the_morning: state("sent", "accepted"),
            calls: 2,
        },
        Case {
            settings: &short_window,
            after_five_hours: state("unknown", "provider_window_closed"),
            in_the_morning: state("unknown", "provider_window_closed"),
            calls: 1,
        },
    ];
    for Case {
        settings,
        after_five_hours,
        in_the_morning,
        calls,
    } in cases
    {
        let world = world_with_quiet_nights("2026-01-05T20:59:00Z", settings).await;
        let id = record(&world, "n1", json!({})).await;
        world.mailer.fault_once("accept_then_drop");
        world.consume_all_once().await;
        world.run_without_redelivery_for(3 * HOUR, 10 * MINUTE).await;
        assert_eq!(world.state(&id).await, state("retry", "outside_hours"));
        world.run_without_redelivery_for(2 * HOUR, 10 * MINUTE).await;
        assert_eq!(world.state(&id).await, after_five_hours);
        world.run_without_redelivery_for(6 * HOUR, 10 * MINUTE).await;
        assert_eq!(world.state(&id).await, in_the_morning);
        assert_eq!((world.mailer.accepted_count(), world.mailer.call_count()), (1, calls));
    }
}

#[tokio::test]
async fn no_retry_or_replay_sends_a_mail_after_its_deadline() {
    const CLOSES: &str = "2026-01-01T02:00:00Z";
    let mut world = TestWorld::new().await;
    let original_config = world.config.clone();
    let mut ids = Vec::new();
    for key in ["retried", "replayed", "left-alone", "from-the-queue"] {
        ids.push(record(&world, key, json!({ "notAfter": CLOSES })).await);
    }
    world.broker.take();
    // A version that does not know their family makes dead letters of the first three.
    world.config = config_without_family("notice", &original_config);
    world.deliver_ids(&[&ids[0], &ids[1], &ids[2]]).await;
    world.config = original_config;
    assert_eq!(world.state(&ids[0]).await, state("dead_letter", "outbox_id_unclaimed"));
    advance_to(&world, CLOSES);
    let retried = operator_post(&world, "/v1/queues/outbox/retry-dead", &json!({ "ids": [&ids[0]] })).await;
    assert_eq!(retried.body["items"][0]["result"], "expired", "{}", retried.body);
    let replayed = operator_post(&world, &format!("/v1/parking/row-{}/replay", ids[1]), &json!({})).await;
    assert_eq!(replayed.body["row"]["result"], "expired", "{}", replayed.body);
    world
        .deliver_from_dead_letter_queue(&[queue_message_for(&ids[3])])
        .await;
    world.run_without_redelivery_for(HOUR, 10 * MINUTE).await;
    for id in &ids {
        assert_eq!(world.state(id).await, state("expired", "window_missed"));
    }
    assert_eq!(world.mailer.call_count(), 0);
}

#[tokio::test]
async fn an_unknown_stored_time_zone_stops_only_its_own_mail_and_can_be_fixed() {
    let world = world_with_quiet_nights("2026-01-01T12:00:00Z", &[]).await;
    let mut ids = Vec::new();
    for (key, zone) in [("bad", "Africa/Lagos"), ("doubtful", "Africa/Lagos"), ("good", "UTC")] {
        ids.push(record(&world, key, json!({ "timeZone": zone })).await);
    }
    world.mailer.fault_once_for("doubtful@", "accept_then_drop");
    world.deliver_ids(&[&ids[1]]).await;
    world.change_contents("Africa/Lagos", "Mars/Olympus").await;
    world.clock.advance(10 * MINUTE);
    world.deliver_ids(&[&ids[0], &ids[1], &ids[2]]).await;
    assert_eq!(world.state(&ids[0]).await, state("dead_letter", "time_zone_unknown"));
    assert_eq!(world.state(&ids[1]).await, state("unknown", "time_zone_unknown"));
    assert_eq!(world.status(&ids[2]).await, "sent");
    world.change_contents("Mars/Olympus", "Asia/Tokyo").await;
    let retried = operator_post(&world, "/v1/queues/outbox/retry-dead", &json!({ "ids": [&ids[0]] })).await;
    assert_eq!(retried.body["items"][0]["result"], "retried", "{}", retried.body);
    // In Tokyo it is night now.
    world.tick().await;
    world.consume_all_once().await;
    assert_eq!(world.state(&ids[0]).await, state("retry", "outside_hours"));
    world.run_without_redelivery_for(11 * HOUR, 20 * MINUTE).await;
    assert_eq!(world.status(&ids[0]).await, "sent");
}

#[tokio::test]
async fn a_version_that_does_not_know_the_family_repeats_only_what_is_in_doubt() {
    let mut world = world_with_quiet_nights("2026-01-05T20:50:00Z", &[]).await;
    let original_config = world.config.clone();
    let ids = world.record_notices(2).await;
    // The first mail is declined, and a 503 leaves the second in doubt. Then a version without their family is
    // deployed. It cannot know the quiet hours, so it holds back the mail that can safely wait.
    world.mailer.fault_once_for("n0@", "security_error");
    world.mailer.fault_once_for("n1@", "service_unavailable");
    world.consume_all_once().await;
    advance_to(&world, "2026-01-05T23:30:00Z");
    world.config = config_without_family("notice", &original_config);
    world.deliver_ids(&[&ids[0], &ids[1]]).await;
    assert_eq!(world.state(&ids[0]).await, state("retry", "held"));
    assert_eq!(
        world.status(&ids[1]).await,
        "sent",
        "it must be retried before the provider forgets its key"
    );
    world.config = original_config;
    world.run_without_redelivery_for(9 * HOUR, 20 * MINUTE).await;
    assert_eq!(world.statuses(&ids).await, ["sent"; 2]);
}

/// A world at noon, in which every family keeps quiet at night and has `expires_after = "10m"`.
async fn expiring_world() -> TestWorld {
    let policy = policy_with(|family| {
        family.quiet_hours = Some(NIGHT);
        family.expires_after_s = Some(600);
    });
    let world = TestWorld::with(Config {
        policy,
        ..config_with(&[])
    })
    .await;
    advance_to(&world, &march_2030("01T12:00"));
    world
}

/// Expands a day and time such as `01T12:00` to a timestamp in March 2030.
fn march_2030(day_and_time: &str) -> String {
    format!("2030-03-{day_and_time}:00.000Z")
}

#[tokio::test]
async fn the_default_deadline_counts_from_when_a_mail_is_due_and_yields_to_its_own() {
    let world = expiring_world().await;
    for (key, members, deadline) in [
        ("now", json!({}), "01T12:10"),
        ("overdue", json!({ "notBefore": march_2030("01T08:00") }), "01T12:10"),
        ("scheduled", json!({ "notBefore": march_2030("01T15:00") }), "01T15:10"),
        ("delayed", json!({ "delay": 3_600_000 }), "01T13:10"),
        ("quiet", json!({ "timeZone": "Asia/Tokyo" }), "01T22:10"),
        ("earlier", json!({ "notAfter": march_2030("01T12:01") }), "01T12:01"),
        ("later", json!({ "notAfter": march_2030("05T12:00") }), "05T12:00"),
    ] {
        let id = record(&world, key, members).await;
        assert_eq!(window(&world, &id).await.not_after, march_2030(deadline), "{key}");
    }
}

#[tokio::test]
async fn the_default_deadline_applies_to_every_endpoint_and_does_not_affect_deduplication() {
    let mut world = expiring_world().await;
    world.pause("*", HOUR).await;
    let replay = json!({ "batch": "old", "intents": [notice_with_key("replayed")] });
    let pledge = json!({ "id": "form-0001", "name": "Ada", "email": "ada@example.com", "amount": "5", "currency": "EUR",
        "beneficiary": "The library" });
    let requests = [
        ("/v1/intents", json!({ "intents": [notice_with_key("plain")] })),
        ("/emails", crate::emails::email("ada")),
        ("/v1/flows/pledges", pledge),
        ("/v1/replays", replay),
    ];
    // The fifth way in is the letterbox, a table into which apps write mail requests directly.
    world
        .put_in_letterbox("letter-1", &notice_with_key("letter").to_string())
        .await;
    // The five mails expire during the pause. Repeating their requests under other default deadlines creates no more.
    let mut responses = Vec::new();
    for lifetime in [Some(600), Some(86_400), None] {
        world.config.policy = policy_with(|family| family.expires_after_s = lifetime);
        for (path, body) in &requests {
            responses.extend(crate::deployments::submit_for_ids(&world, APP, path, body).await);
        }
        world.run_without_redelivery_for(HOUR, 20 * MINUTE).await;
    }
    assert_eq!(
        (
            crate::deployments::mail_count(&world).await,
            world.count_in_state("expired").await
        ),
        (5, 5)
    );
    let again = operator_post(&world, &format!("/v1/intents/{}/send-again", responses[0]), &json!({})).await;
    assert_eq!(status_and_code(&again).1, "window_closed");
}

/// The letterbox is a table into which apps write mail requests directly.
#[tokio::test]
async fn the_default_deadline_of_a_letterbox_row_counts_from_when_the_app_wrote_it() {
    struct Case {
        minutes_ago: i64,
        timestamp_unit_ms: i64,
        deadline: &'static str,
        status: &'static str,
    }
    // The last two rows have an implausible `created_at` (in the future, or in seconds), so the current time counts.
    let cases = [
        Case {
            minutes_ago: 4,
            timestamp_unit_ms: 1,
            deadline: "01T12:06",
            status: "sent",
        },
        Case {
            minutes_ago: 180,
            timestamp_unit_ms: 1,
            deadline: "01T09:10",
            status: "expired",
        },
        Case {
            minutes_ago: -60,
            timestamp_unit_ms: 1,
            deadline: "01T12:10",
            status: "sent",
        },
        Case {
            minutes_ago: 0,
            timestamp_unit_ms: 1_000,
            deadline: "01T12:10",
            status: "sent",
        },
    ];
    for Case {
        minutes_ago,
        timestamp_unit_ms,
        deadline,
        status,
    } in cases
    {
        let world = expiring_world().await;
        world
            .put_in_letterbox("letter-1", &notice_with_key("a").to_string())
            .await;
        let written: i64 = (world.clock.now().get() - minutes_ago * 60_000) / timestamp_unit_ms;
        world
            .sql("UPDATE letterbox SET created_at = ?1", vec![written.into()])
            .await;
        let woken = world.post("/v1/wake", APP, &json!({ "ids": ["letter-1"] })).await;
        let id = woken.body["intents"][0]["id"].as_str().unwrap();
        world.run_without_redelivery_for(MINUTE, MINUTE).await;
        assert_eq!(window(&world, id).await.not_after, march_2030(deadline));
        assert_eq!(world.status(id).await, status);
    }
}

#[tokio::test]
async fn the_default_deadline_moves_with_a_rescheduled_mail() {
    let world = expiring_world().await;
    let mail = with_members(
        crate::emails::email("ada"),
        &json!({ "scheduled_at": march_2030("01T15:00") }),
    );
    let id = id_of(&world.post("/emails", APP, &mail).await);
    for (at, deadline) in [
        ("01T18:00", "01T18:10"),
        ("01T13:00", "01T13:10"),
        ("01T23:00", "02T07:10"),
    ] {
        let body = json!({ "scheduled_at": march_2030(at) });
        world.call("PATCH", &format!("/emails/{id}"), APP, &[], &body).await;
        assert_eq!(
            window(&world, &id).await,
            between(&march_2030(at), &march_2030(deadline))
        );
    }
    for at in ["01T23:00", "02T07:00"] {
        advance_to(&world, &march_2030(at));
        world.run_without_redelivery_for(2 * MINUTE, MINUTE).await;
    }
    assert_eq!(world.status(&id).await, "sent");
}
