//! Tests of `FALLBACK_PROVIDER`, which sends mails while their own provider is paused because of errors.
//!
//! A mail moves only if its own provider cannot have accepted it, unless its family is `at_least_once` and so allows a
//! second copy. The pause ends after a successful health check or probe (a single mail that is sent as a test).
//!
//! A lost response (`accept_then_drop`), a 503 or a timeout (`stall`) leaves a mail in doubt. The relay makes the
//! health checks. `run_with_redelivery_for(time, step)` lets `time` pass, with a tick and the due queue messages after
//! each `step`.

use std::collections::BTreeSet;

use sealpost_testkit::{
    Config, Lifted, MINUTE, ONE_CALL_AT_A_TIME, SECOND, TestWorld, config_with, integer, list_items, notice_to,
    notice_with_key, operator_get, policy_with, report_intent, state,
};
use serde_json::{Value as Json, json};

pub const SETTINGS: &[(&str, &str)] = &[
    ("FALLBACK_PROVIDER", "cloudflare"),
    ("EMAIL", "a binding"),
    ("EVENTS_QUEUE_NAME", "events"),
];

/// Returns a world that falls back from Resend to Cloudflare. Notices are urgent in it, and reports are not.
async fn world_with_fallback(settings: &[(&str, &str)]) -> TestWorld {
    build_world(settings, false).await
}

/// Like `world_with_fallback`, but every family allows a second copy.
async fn world_with_at_least_once(settings: &[(&str, &str)]) -> TestWorld {
    build_world(settings, true).await
}

async fn build_world(settings: &[(&str, &str)], at_least_once: bool) -> TestWorld {
    let config = config_with(&[settings, SETTINGS, &[("ALARM_URL", "https://chat.example/hook")]].concat());
    let policy = policy_with(|family| {
        family.urgent = family.name == "notice";
        family.at_least_once = at_least_once;
    });
    let timing = config.timing.for_families(policy);
    TestWorld::with(Config {
        policy,
        timing,
        ..config
    })
    .await
}

/// Makes every call to `provider` fail, until `end_outages`.
fn start_outage(world: &TestWorld, provider: &'static str, fault: &'static str) {
    world.mailer.outages.borrow_mut().insert(provider, fault);
}

fn end_outages(world: &TestWorld) {
    world.mailer.outages.borrow_mut().clear();
}

/// Submits an urgent mail, such as a sign-in code, whose first attempt is made at once. Returns its id.
async fn send_urgent(world: &TestWorld, key: &str) -> String {
    world.record_one(notice_with_key(key)).await
}

fn ordinary_mail(key: &str) -> Json {
    report_intent(key, Json::Null)
}

async fn status_and_provider(world: &TestWorld, id: &str) -> (Json, Json) {
    let mail = world.mail_details(id).await;
    (mail["status"].clone(), mail["provider"].clone())
}

fn sent_by(provider: &str) -> (Json, Json) {
    (json!("sent"), json!(provider))
}

/// Returns the field `name` of each item in the list at `path`.
pub async fn listed_field(world: &TestWorld, path: &str, name: &str) -> Vec<Json> {
    list_items(world, path)
        .await
        .iter()
        .map(|item| item[name].clone())
        .collect()
}

#[tokio::test]
async fn a_declined_mail_goes_through_the_fallback_within_seconds() {
    for fault in ["invalid_key", "daily_quota", "unverified_domain"] {
        let world = world_with_fallback(&[]).await;
        start_outage(&world, "resend", fault);
        let id = send_urgent(&world, "a").await;
        assert_eq!(urgent_mail_delays(&world).await, [1_040], "{fault}");
        assert_eq!(status_and_provider(&world, &id).await, sent_by("cloudflare"), "{fault}");
        assert_eq!(listed_field(&world, "/v1/pauses", "scope").await, ["provider:resend"]);
        // The alarm is raised once the pause has lasted 30 s.
        world.run_with_redelivery_for(40 * SECOND, 40 * SECOND).await;
        assert_eq!(listed_field(&world, "/v1/alarms", "alarm").await, ["provider_down"]);
        assert_eq!(
            listed_field(&world, "/v1/causes", "pausedFor").await,
            ["provider:resend"]
        );
        assert_eq!(operator_get(&world, "/health").await.status, 200, "email goes out");
    }
}

#[tokio::test]
async fn a_throttled_mail_takes_the_fallback_within_seconds_although_it_has_waited_before() {
    let world = world_with_fallback(&[("PACE_PER_SECOND", "8"), ("PACE_WAIT_MS", "0")]).await;
    start_outage(&world, "resend", "rate_limit");
    world.exhaust_rate_limit_for(5 * SECOND).await;
    let id = world.record_one(ordinary_mail("a")).await;
    world.deliver_all_due().await;
    assert_eq!(world.state(&id).await, state("retry", "paced"));
    world.run_without_ticks(20 * SECOND).await;
    assert_eq!(status_and_provider(&world, &id).await, sent_by("cloudflare"));
    // Resend has responded with three rate limits.
    assert_eq!((world.mailer.call_count(), world.mailer.accepted_count()), (4, 1));
}

#[tokio::test]
async fn a_rate_limit_counts_towards_the_fallback_for_every_mail_that_it_holds_back() {
    let world = world_with_fallback(ONE_CALL_AT_A_TIME).await;
    // The first call of each round gets a rate limit of five seconds, so the other mails get no call.
    let three_rate_limits = json!({ "kind": "rate_limit", "count": 3, "retryAfter": 5 });
    world.mailer.add_fault_rule(&three_rate_limits);
    let ids = world.record(&["a", "b", "c", "d"].map(ordinary_mail)).await;
    world.run_without_ticks(20 * SECOND).await;
    for id in &ids {
        assert_eq!(status_and_provider(&world, id).await, sent_by("cloudflare"));
    }
    assert_eq!((world.mailer.call_count(), world.mailer.accepted_count()), (3 + 4, 4));
}

#[tokio::test]
async fn a_mail_in_doubt_stays_with_its_provider_and_its_retry_ends_the_pause() {
    let world = world_with_fallback(&[]).await;
    start_outage(&world, "resend", "accept_then_drop");
    let first = send_urgent(&world, "a").await;
    let second = send_urgent(&world, "b").await;
    assert_eq!(status_and_provider(&world, &second).await, sent_by("cloudflare"));
    world.run_with_redelivery_for(2 * MINUTE, 10 * SECOND).await;
    assert_eq!(
        status_and_provider(&world, &first).await,
        (json!("retry"), json!("resend"))
    );
    end_outages(&world);
    world.run_with_redelivery_for(5 * MINUTE, 10 * SECOND).await;
    assert_eq!(status_and_provider(&world, &first).await, sent_by("resend"));
    assert_eq!(
        status_and_provider(&world, &send_urgent(&world, "c").await).await,
        sent_by("resend")
    );
    assert_eq!(world.mailer.accepted_count(), 3);
    assert!(list_items(&world, "/v1/alarms").await.is_empty());
}

/// Health checks fail on an invalid key. They thus detect this fault, and can end the pause without a probe.
#[tokio::test]
async fn a_pause_stays_until_a_health_check_that_has_failed_passes() {
    let world = world_with_fallback(&[]).await;
    start_outage(&world, "resend", "invalid_key");
    send_urgent(&world, "a").await;
    world.run_with_redelivery_for(40 * MINUTE, MINUTE).await;
    let id = send_urgent(&world, "b").await;
    assert_eq!(status_and_provider(&world, &id).await, sent_by("cloudflare"));
    end_outages(&world);
    // The interval between health checks has grown to its maximum of 15 minutes.
    world.run_with_redelivery_for(16 * MINUTE, 4 * MINUTE).await;
    assert!(list_items(&world, "/v1/pauses").await.is_empty());
    assert_eq!(world.mailer.accepted_count(), 2);
}

#[tokio::test]
async fn one_good_response_among_errors_ends_no_pause() {
    let world = world_with_at_least_once(&[]).await;
    start_outage(&world, "resend", "service_unavailable");
    send_urgent(&world, "a").await;
    world.run_without_ticks(MINUTE).await;
    // This tick's health check fails.
    world.tick().await;
    world.clock.advance(MINUTE);
    // The next tick gets one healthy response. That is a 422, because a health check sends an invalid request.
    world
        .mailer
        .responses
        .borrow_mut()
        .push_back(sealpost::ports::CallResult::Response {
            status: 422,
            headers: Vec::new(),
            body: None,
        });
    world.tick().await;
    assert!(world.mailer.responses.borrow().is_empty());
    assert_eq!(listed_field(&world, "/v1/pauses", "scope").await, ["provider:resend"]);
}

/// A health check has no recipient, so it can pass while real mails fail. Unless it has failed during this pause, its
/// success does not show that the fault is over.
#[tokio::test]
async fn only_a_probe_ends_a_pause_during_which_no_health_check_failed() {
    // An urgent mail may be the probe after roughly 7 minutes for the first fault, and 30 for the second.
    for (fault, until_shortly_before_probe) in [("daily_quota", 5 * MINUTE), ("accept_then_drop", 28 * MINUTE)] {
        let world = world_with_at_least_once(&[]).await;
        world.mailer.fault_once(fault);
        send_urgent(&world, "a").await;
        if fault == "accept_then_drop" {
            // After a single error, checks let a mail return early. That one fails too.
            world.run_with_redelivery_for(MINUTE, MINUTE).await;
            world.mailer.fault_once(fault);
            send_urgent(&world, "early").await;
        }
        world.run_with_redelivery_for(until_shortly_before_probe, MINUTE).await;
        assert_eq!(
            status_and_provider(&world, &send_urgent(&world, "b").await).await,
            sent_by("cloudflare"),
            "{fault}"
        );
        // The probe becomes due, but the pause stays until there is a mail to send.
        world.run_with_redelivery_for(3 * MINUTE, MINUTE).await;
        assert_eq!(listed_field(&world, "/v1/pauses", "scope").await, ["provider:resend"]);
        assert_eq!(
            status_and_provider(&world, &send_urgent(&world, "c").await).await,
            sent_by("resend"),
            "{fault}"
        );
        assert!(list_items(&world, "/v1/pauses").await.is_empty());
    }
}

#[tokio::test]
async fn the_pause_of_the_fallback_ends_although_no_mail_goes_there() {
    let world = world_with_fallback(&[]).await;
    // The fault hits two calls: one to each provider.
    world.mailer.fault_times("unverified_domain", 2);
    let id = send_urgent(&world, "a").await;
    world.run_without_ticks(2 * SECOND).await;
    assert_eq!(list_items(&world, "/v1/pauses").await.len(), 2);
    world.run_with_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(status_and_provider(&world, &id).await, sent_by("resend"));
    assert!(list_items(&world, "/v1/pauses").await.is_empty());
}

/// Both providers are paused, and an operator lifts Resend's pause. Only one of the waiting mails may then test Resend.
#[tokio::test]
async fn a_lift_wakes_the_mails_that_have_no_provider_and_three_consumers_make_one_probe() {
    let world = world_with_fallback(&[]).await;
    start_outage(&world, "resend", "daily_quota");
    start_outage(&world, "cloudflare", "daily_quota");
    let ids = world.record(&["a", "b", "c"].map(ordinary_mail)).await;
    world.run_without_ticks(5 * SECOND).await;
    let before = world.mailer.call_count();
    assert_eq!(
        world.lift_pause("provider%3Aresend").await,
        Lifted { woken: 3, remaining: 0 }
    );
    let [a, b, c] = [0, 1, 2].map(|at| [ids[at].as_str()]);
    tokio::join!(world.deliver_ids(&a), world.deliver_ids(&b), world.deliver_ids(&c));
    assert_eq!(world.mailer.call_count(), before + 1);
    for id in &ids[1..] {
        assert_eq!(world.state(id).await, state("retry", "provider_down"));
    }
}

#[tokio::test]
async fn the_providers_return_wakes_a_mail_that_the_fallback_keeps_refusing() {
    let world = world_with_fallback(&[("PROVIDER", "cloudflare"), ("FALLBACK_PROVIDER", "resend")]).await;
    start_outage(&world, "cloudflare", "daily_quota");
    start_outage(&world, "resend", "testing_address");
    let id = world.record_one(ordinary_mail("a")).await;
    world.run_with_redelivery_for(10 * MINUTE, MINUTE).await;
    assert_eq!(world.state(&id).await, state("retry", "provider_down"));
    world.mailer.outages.borrow_mut().remove("cloudflare");
    world.lift_pause("provider%3Acloudflare").await;
    world.run_without_ticks(2 * SECOND).await;
    assert_eq!(status_and_provider(&world, &id).await, sent_by("cloudflare"));
}

/// The first copy may have arrived, so the mail ends as `unknown` even if the fallback refuses the second.
#[tokio::test]
async fn a_failed_second_copy_leaves_the_mail_unknown_and_causes_no_third() {
    // Columns: the fault of the fallback's call, and how many copies the providers accept in total.
    for (fault, copies) in [("accept_then_drop", 2), ("refuse", 1)] {
        let world = world_with_at_least_once(&[]).await;
        world.mailer.fault_once("accept_then_drop");
        world.mailer.fault_always(fault);
        let id = send_urgent(&world, "a").await;
        world.run_with_redelivery_for(2 * MINUTE, 10 * SECOND).await;
        assert_eq!(
            (world.status(&id).await.as_str(), world.mailer.accepted_count()),
            ("unknown", copies)
        );
    }
}

/// An app with little traffic sends an urgent mail every three minutes. `--nocapture` prints each mail's delay.
#[tokio::test]
async fn only_the_first_urgent_mail_is_delayed_in_a_half_hour_outage() {
    for [primary, fallback] in [["resend", "cloudflare"], ["cloudflare", "resend"]] {
        for (fault, responded_after_ms) in [("unverified_domain", 0), ("service_unavailable", 0), ("stall", 10_000)] {
            let world = world_with_at_least_once(&[("PROVIDER", primary), ("FALLBACK_PROVIDER", fallback)]).await;
            start_outage(&world, primary, fault);
            for number in 0..10 {
                let id = send_urgent(&world, &format!("code{number}")).await;
                world.run_without_ticks(5 * SECOND).await;
                assert_eq!(
                    status_and_provider(&world, &id).await,
                    sent_by(fallback),
                    "{primary} {fault} {number}"
                );
                world.run_with_redelivery_for(3 * MINUTE, MINUTE).await;
            }
            let waits = urgent_mail_delays(&world).await;
            println!("{primary}, {fault}: {waits:?} ms");
            // The other nine take only the 20 ms of the fake provider's call.
            assert!(
                waits[0] < responded_after_ms + 5_000 && waits[1..] == [20; 9],
                "{primary} {fault} {waits:?}"
            );
        }
    }
}

/// Returns the milliseconds from recording each urgent mail to its outcome.
async fn urgent_mail_delays(world: &TestWorld) -> Vec<i64> {
    let waits = "SELECT settled_at - created_at FROM outbox WHERE family = 'notice' ORDER BY seq";
    let rows = world.sql(waits, vec![]).await;
    rows.iter().map(|row| integer(&row[0])).collect()
}

/// Once the fallback is removed from the settings, a tick deletes the leftover pauses of single providers. But while a
/// fallback is being added, a tick of the old deployment may still run, and must leave the new one's pauses alone.
#[tokio::test]
async fn a_tick_without_a_fallback_ends_only_the_pauses_that_are_older_than_itself() {
    let mut world = world_with_fallback(&[]).await;
    world.mailer.fault_once("daily_quota");
    send_urgent(&world, "a").await;
    // Date the pause 30 s ahead, as if a newer deployment that has a fallback had created it during the tick.
    world
        .sql("UPDATE pauses SET created_at = created_at + 30000", vec![])
        .await;
    world.config = config_with(&[]);
    for remaining_pauses in [1, 0] {
        world.tick().await;
        assert_eq!(
            world.sql("SELECT scope FROM pauses", vec![]).await.len(),
            remaining_pauses
        );
        world.clock.advance(MINUTE);
    }
}

#[tokio::test]
async fn an_operator_can_end_the_pause_of_a_provider() {
    let world = world_with_fallback(&[]).await;
    world.mailer.fault_once("daily_quota");
    send_urgent(&world, "a").await;
    world.lift_pause("provider%3Aresend").await;
    world.tick().await;
    assert_eq!(
        status_and_provider(&world, &send_urgent(&world, "b").await).await,
        sent_by("resend")
    );
}

#[tokio::test]
async fn a_mail_that_the_fallback_cannot_send_waits_for_its_own_provider() {
    let world = world_with_fallback(&[]).await;
    start_outage(&world, "resend", "invalid_key");
    start_outage(&world, "cloudflare", "refuse");
    // Cloudflare does not support this header, so only the other mail causes a call to it (`/binding`).
    let mut with_unsupported_header = notice_with_key("header");
    with_unsupported_header["content"]["headers"] = json!({ "Disposition": "b" });
    let ids = world
        .record(&[notice_with_key("refused"), with_unsupported_header])
        .await;
    world.run_without_ticks(30 * SECOND).await;
    for id in &ids {
        assert_eq!(world.state(id).await, state("retry", "provider_down"));
    }
    assert_eq!(
        world.mailer.paths().iter().filter(|path| *path == "/binding").count(),
        1
    );
    end_outages(&world);
    world.run_with_redelivery_for(3 * MINUTE, 10 * SECOND).await;
    for id in &ids {
        assert_eq!(status_and_provider(&world, id).await, sent_by("resend"));
    }
}

#[tokio::test]
async fn a_mail_that_the_fallback_does_not_take_is_reported_unless_its_address_is_the_cause() {
    let header = json!({ "headers": { "Disposition": "b" } });
    let sender = json!({ "from": "shop@other.example" });
    let not_carried = json!({ "replyTo": ["a@example.com", "b@example.com"] });
    let late = Some("rows_late");
    // A 503 leaves the mail in doubt once it has tested Resend. Only a mail can test an unverified domain.
    for (outage, refusal, fields, is_bulk, alarm) in [
        ("invalid_key", "refuse", &header, false, late),
        ("invalid_key", "refuse", &json!({}), false, None),
        ("invalid_key", "refuse", &json!({}), true, None),
        (
            "invalid_key",
            "unverified_domain",
            &sender,
            true,
            Some("sender_refused"),
        ),
        ("service_unavailable", "unverified_domain", &sender, false, late),
        ("unverified_domain", "refuse", &header, false, late),
        ("unverified_domain", "refuse", &header, true, late),
        ("unverified_domain", "refuse", &not_carried, true, late),
    ] {
        let mut world = world_with_fallback(&[]).await;
        world.config.policy = policy_with(|family| family.bulk = is_bulk);
        start_outage(&world, "resend", outage);
        world.record_one(ordinary_mail("begins the pause")).await;
        world.run_with_redelivery_for(3 * MINUTE, MINUTE).await;
        start_outage(&world, "cloudflare", refusal);
        let mut mail = ordinary_mail("a");
        mail.as_object_mut()
            .unwrap()
            .extend(fields.as_object().unwrap().clone());
        world.record_one(mail).await;
        world.run_with_redelivery_for(13 * MINUTE, MINUTE).await;
        let expected = Vec::from_iter(["provider_down"].into_iter().chain(alarm));
        for minute in 0..30 {
            let mut standing = listed_field(&world, "/v1/alarms", "alarm").await;
            standing.sort_by_key(ToString::to_string);
            assert_eq!(standing, expected, "{minute} {outage} {is_bulk} {fields}");
            world.run_with_redelivery_for(MINUTE, MINUTE).await;
        }
    }
}

#[tokio::test]
async fn a_mail_that_the_fallback_s_sandbox_refuses_stays_reported_while_other_mail_passes() {
    for (outage, is_bulk) in [("service_unavailable", false), ("invalid_key", true)] {
        let mut world = world_with_fallback(&[]).await;
        world.config.policy = policy_with(|family| {
            family.urgent = family.name == "notice";
            family.bulk = is_bulk && !family.urgent;
        });
        start_outage(&world, "resend", outage);
        for minute in 0..60 {
            world.mailer.outages.borrow_mut().remove("cloudflare");
            send_urgent(&world, &minute.to_string()).await;
            if minute >= 3 {
                start_outage(&world, "cloudflare", "testing_address");
            }
            if minute == 3 {
                world.record_one(ordinary_mail("a")).await;
            }
            world.run_with_redelivery_for(MINUTE, MINUTE).await;
            let standing = listed_field(&world, "/v1/alarms", "alarm").await;
            assert!(
                minute < 15 || standing.contains(&json!("rows_late")),
                "{outage} {minute} {standing:?}"
            );
        }
    }
}

#[tokio::test]
async fn a_mailing_at_its_pace_is_late_only_while_both_providers_are_down() {
    let mut world = world_with_fallback(&[]).await;
    world.config.policy = policy_with(|family| (family.bulk, family.batch, family.rate_per_minute) = (true, false, 1));
    let mails = Vec::from_iter((0..60).map(|n| ordinary_mail(&n.to_string())));
    world.record(&mails).await;
    for down in [&["resend", "cloudflare"][..], &["resend"], &[], &["resend"]] {
        end_outages(&world);
        for provider in down {
            start_outage(&world, provider, "service_unavailable");
        }
        for minute in 0..14 {
            world.run_with_redelivery_for(MINUTE, 10 * SECOND).await;
            let standing = listed_field(&world, "/v1/alarms", "alarm").await;
            // The first minute ends the alarm.
            if minute > 0 {
                let is_late = down.len() == 2 && minute >= 10;
                assert_eq!(standing.contains(&json!("rows_late")), is_late, "{down:?} {minute}");
            }
        }
    }
    assert!((20..60).contains(&world.mailer.accepted_count()));
}

#[tokio::test]
async fn a_code_whose_address_the_fallback_refuses_expires_without_an_alarm_of_its_own() {
    let mut world = world_with_fallback(&[]).await;
    world.config.policy = policy_with(|family| (family.urgent, family.expires_after_s) = (true, Some(300)));
    start_outage(&world, "resend", "invalid_key");
    start_outage(&world, "cloudflare", "refuse");
    let id = send_urgent(&world, "a").await;
    for minute in 0..20 {
        if minute == 10 {
            end_outages(&world);
            send_urgent(&world, "b").await;
        }
        world.run_with_redelivery_for(MINUTE, MINUTE).await;
        let standing = listed_field(&world, "/v1/alarms", "alarm").await;
        assert!(
            standing.iter().all(|code| code == "provider_down"),
            "{minute} {standing:?}"
        );
        assert_eq!(
            operator_get(&world, "/health").await.body["troubles"],
            json!([]),
            "{minute}"
        );
    }
    assert_eq!(world.status(&id).await, "expired");
    assert!(list_items(&world, "/v1/alarms").await.is_empty());
}

#[tokio::test]
async fn a_mail_with_its_own_sender_leaves_once_the_fallback_verifies_that_and_fails_if_both_refuse_it() {
    for (is_verified, expected) in [(true, "sent"), (false, "failed")] {
        let world = world_with_fallback(&[]).await;
        start_outage(&world, "resend", "invalid_key");
        start_outage(&world, "cloudflare", "unverified_domain");
        let mut mail = ordinary_mail("a");
        mail["from"] = json!("shop@other.example");
        let id = world.record_one(mail).await;
        world.run_with_redelivery_for(3 * MINUTE, MINUTE).await;
        if is_verified {
            world.mailer.outages.borrow_mut().remove("cloudflare");
        } else {
            start_outage(&world, "resend", "unverified_domain");
            world.lift_pause("provider%3Aresend").await;
        }
        world.run_with_redelivery_for(20 * MINUTE, MINUTE).await;
        assert_eq!(status_and_provider(&world, &id).await.0, expected);
    }
}

#[tokio::test]
async fn the_post_promises_no_fallback_that_is_paused_too() {
    let world = world_with_fallback(&[("ALARM_URL", "https://pager.example/hook")]).await;
    start_outage(&world, "resend", "invalid_key");
    start_outage(&world, "cloudflare", "daily_quota");
    send_urgent(&world, "a").await;
    world.run_without_ticks(40 * SECOND).await;
    world.tick().await;
    let post = world.logs.posted_alarms.take().remove(0).body;
    assert!(
        post.contains("(test): 1 email cannot go out, because their provider and its fallback are both paused."),
        "{post}"
    );

    world
        .record(&["b", "c"].map(|name| notice_to(name, format!("{name}@example.com"))))
        .await;
    world.run_with_redelivery_for(15 * MINUTE, MINUTE).await;
    let causes = operator_get(&world, "/v1/causes").await.body;
    assert_eq!(causes["troubles"][0]["trouble"], "sending_paused", "{causes}");
    assert!(world.logs.posted_alarms.take().is_empty());
}

#[tokio::test]
async fn where_both_are_down_mails_wait_for_the_first_that_works() {
    let world = world_with_fallback(&[]).await;
    start_outage(&world, "resend", "daily_quota");
    start_outage(&world, "cloudflare", "unverified_domain");
    let id = send_urgent(&world, "a").await;
    world.run_with_redelivery_for(30 * SECOND, 5 * SECOND).await;
    assert_eq!(
        operator_get(&world, "/health").await.body["troubles"],
        json!(["sending_paused", "urgent_mail_held"])
    );
    assert_eq!(world.mailer.call_count(), 2);
    world.mailer.outages.borrow_mut().remove("cloudflare");
    world.run_with_redelivery_for(MINUTE, 5 * SECOND).await;
    assert_eq!(status_and_provider(&world, &id).await, sent_by("cloudflare"));
}

#[tokio::test]
async fn no_mail_waits_behind_a_probe_that_hangs() {
    let world = world_with_fallback(&[]).await;
    world.mailer.fault_once("invalid_key");
    send_urgent(&world, "a").await;
    world.run_without_ticks(3 * MINUTE).await;
    start_outage(&world, "resend", "stall");
    let start = world.clock.now();
    let ids = world.record(&["a", "b", "c"].map(ordinary_mail)).await;
    world.deliver_all_due().await;
    // The first mail is the probe, and times out. The others go through the fallback at once.
    assert_eq!(world.statuses(&ids).await, ["retry", "sent", "sent"]);
    assert!(
        world
            .mailer
            .send_requests()
            .iter()
            .all(|request| request.at.since(start) < SECOND)
    );
}

#[tokio::test]
async fn a_probe_delayed_by_the_rate_limit_gets_the_next_slot() {
    const UNLIMITED: u32 = 0;
    let policy = policy_with(|family| family.rate_per_minute = if family.name == "report" { 1 } else { UNLIMITED });
    let config = config_with(&[SETTINGS, &[("PACE_WAIT_MS", "0")]].concat());
    let world = TestWorld::with(Config { policy, ..config }).await;
    world.mailer.fault_once("invalid_key");
    send_urgent(&world, "a").await;
    // After this fault, a mail may probe Resend in three minutes. The first report becomes that probe.
    world.run_without_ticks(185 * SECOND).await;
    let ids = world.record(&["a", "b", "c"].map(ordinary_mail)).await;
    world.run_without_ticks(2 * SECOND).await;
    // A probe is sent after the other mails, so the second report has taken this minute's only slot.
    assert_eq!(world.statuses(&ids).await, ["retry", "sent", "retry"]);
    world.run_with_redelivery_for(90 * SECOND, 10 * SECOND).await;
    assert_eq!(world.statuses(&ids).await, ["sent", "sent", "retry"]);
}

/// Resend fails for ten minutes, during which 1,000 ordinary and 100 urgent mails (sign-in codes) arrive.
#[tokio::test]
async fn every_mail_is_sent_once_despite_a_ten_minute_outage_under_load() {
    // After a 503, Resend may have accepted the first code, so that code must wait for Resend.
    for (fault, delayed_codes) in [("service_unavailable", 1), ("invalid_key", 0)] {
        let world = world_with_fallback(&[("PACE_PER_SECOND", "8")]).await;
        start_outage(&world, "resend", fault);
        let start = world.clock.now();
        for step in 0..100 {
            send_urgent(&world, &format!("code{step}")).await;
            let mails = Vec::from_iter((0..10).map(|number| ordinary_mail(&format!("r{step}-{number}"))));
            world.record(&mails).await;
            if step % 10 == 0 {
                world.tick().await;
            }
            // The steps are six seconds apart. Run the queue for all but the last second, and skip what remains.
            let next_step_at = start.plus(6 * SECOND * (step + 1));
            let time_left = || next_step_at.since(world.clock.now());
            world.run_without_ticks(time_left().saturating_sub(SECOND)).await;
            world.clock.advance(time_left());
        }
        let sent_during_outage = world.count_in_state("sent").await;
        end_outages(&world);
        world.run_with_redelivery_for(20 * MINUTE, MINUTE).await;
        let distinct_mails: BTreeSet<String> = world
            .mailer
            .accepted_json()
            .iter()
            .map(|mail| format!("{}{}", mail["subject"], mail["headers"]))
            .collect();
        assert_eq!(
            (
                world.count_in_state("sent").await,
                world.mailer.accepted_count(),
                distinct_mails.len()
            ),
            (1_100, 1_100, 1_100)
        );
        let waits = urgent_mail_delays(&world).await;
        assert_eq!(
            waits.iter().filter(|ms| **ms > 10_000).count(),
            delayed_codes,
            "{waits:?}"
        );
        // Nearly all of the 1,100 mails went out before the outage ended.
        assert!(sent_during_outage > 1_070, "{sent_during_outage}");
        let last = world.record_one(ordinary_mail("last")).await;
        world.deliver_all_due().await;
        assert_eq!(status_and_provider(&world, &last).await, sent_by("resend"));
    }
}

#[tokio::test]
async fn each_provider_can_have_a_rate_limit_of_its_own() {
    let world = world_with_fallback(&[("PACE_PER_SECOND", "8"), ("CLOUDFLARE_PACE_PER_SECOND", "2")]).await;
    world.clock.wake_in_order();
    start_outage(&world, "resend", "invalid_key");
    world.record(&["a", "b", "c", "d"].map(ordinary_mail)).await;
    world.run_without_ticks(10 * SECOND).await;
    let sends = world.mailer.send_requests();
    let times = Vec::from_iter(
        sends
            .iter()
            .filter(|request| request.path == "/binding")
            .map(|request| request.at.get()),
    );
    assert_eq!(times.len(), 4);
    // One of the two calls a second is kept for urgent mails.
    assert!(times.windows(2).all(|pair| pair[1] - pair[0] >= 1_000), "{times:?}");
}
