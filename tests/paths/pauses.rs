//! Tests of pauses, which stop a family or all mail on an operator's request or after a provider error.
//!
//! When a pause runs out or an operator lifts it, one mail (the probe) is sent first. The others wait for its result.
//!
//! The scope `*` means all mail. A listed pause is `in_force`, `probing`, or `behind` another pause of the same scope,
//! which it replaces when that one is lifted.

use std::time::Duration;

use serde_json::{Value as Json, json};

use crate::access::send;
use sealpost_testkit::{
    HOUR, Lifted, MINUTE, SECOND, TestWorld, config_with, notice_with_key, ok, operator_get, operator_post,
    record_bulk_mails,
};

async fn pause(world: &TestWorld, reason: &str, time: Duration) {
    let until = world.clock.now().plus(time).to_string();
    let body = json!({ "scope": "notice", "until": until, "reason": reason });
    ok(operator_post(world, "/v1/pauses", &body).await);
}

async fn lift(world: &TestWorld) -> Json {
    ok(operator_post(world, "/v1/pauses/notice/lift", &json!({})).await)
}

/// Reason and state of each pause.
async fn pauses(world: &TestWorld) -> Vec<String> {
    let list = operator_get(world, "/v1/pauses").await.body;
    let items = list["items"].as_array().expect("a list").iter();
    let text = |pause: &Json, name: &str| pause[name].as_str().unwrap_or_default().to_owned();
    items
        .map(|pause| format!("{} {}", text(pause, "reason"), text(pause, "state")))
        .collect()
}

#[tokio::test]
async fn a_pause_holds_only_its_family_and_one_probe_goes_first_after_the_lift() {
    let world = TestWorld::new().await;
    pause(&world, "wrong_content", HOUR).await;
    let ids = world.record_notices(5).await;
    let reports: Vec<Json> = (0..5)
        .map(|number| {
            let mut report = notice_with_key(&format!("r{number}"));
            report["family"] = json!("report");
            report
        })
        .collect();
    world.record(&reports).await;
    world.deliver_all_due().await;
    assert_eq!(
        (world.count_in_state("sent").await, world.mailer.call_count()),
        (5, 5),
        "the reports alone"
    );
    assert_eq!(lift(&world).await["woken"], 5);
    world.tick().await;
    // Hold back the response to the probe, the sixth call, while another consumer receives all five notices.
    world.mailer.hold_next_response.set(true);
    let second_consumer = async {
        while world.mailer.call_count() < 6 {
            tokio::task::yield_now().await;
        }
        let batch: Vec<&str> = ids.iter().map(String::as_str).collect();
        world.deliver_ids(&batch).await;
        assert_eq!(pauses(&world).await, ["wrong_content probing"]);
        assert_eq!(world.mailer.call_count(), 6, "the others wait for the probe's response");
        world.mailer.release_held_response.set(true);
    };
    tokio::join!(world.deliver_due(), second_consumer);
    assert_eq!(pauses(&world).await, Vec::<String>::new());
    world.run_with_redelivery_for(5 * MINUTE, MINUTE).await;
    assert_eq!(
        (world.count_in_state("sent").await, world.mailer.call_count()),
        (10, 10)
    );
}

#[tokio::test]
async fn each_reason_to_pause_holds_until_it_is_lifted_itself() {
    let world = TestWorld::new().await;
    pause(&world, "maintenance", 5 * HOUR).await;
    pause(&world, "wrong_recipients", 3 * HOUR).await;
    pause(&world, "reputation", 6 * HOUR).await;
    let all = ["reputation in_force", "maintenance behind", "wrong_recipients behind"];
    assert_eq!(pauses(&world).await, all);
    world.record_notices(2).await;
    world.consume_all_once().await;
    for next in ["maintenance", "wrong_recipients"] {
        let lifted = lift(&world).await;
        assert_eq!(
            (&lifted["pause"]["reason"], &lifted["woken"]),
            (&json!(next), &json!(0))
        );
        world.tick().await;
        world.consume_all_once().await;
        assert_eq!(world.mailer.call_count(), 0, "{next}");
    }
    assert_eq!(lift(&world).await["woken"], 2);
    world.run_without_redelivery_for(15 * MINUTE, 5 * MINUTE).await;
    assert_eq!(world.count_in_state("sent").await, 2);
}

/// A problem with the account or the provider pauses all mail. A problem with one mail does not.
#[tokio::test]
async fn only_an_account_or_provider_error_pauses_all_mail() {
    struct Case {
        fault: Json,
        has_custom_sender: bool,
        pause_reason: Option<&'static str>,
        final_status: &'static str,
    }
    let cases = [
        Case {
            fault: json!({ "kind": "rate_limit", "retryAfter": 60 }),
            has_custom_sender: false,
            pause_reason: Some("provider_rate_limited"),
            final_status: "sent",
        },
        Case {
            fault: json!({ "kind": "invalid_key" }),
            has_custom_sender: false,
            pause_reason: Some("invalid_api_key"),
            final_status: "sent",
        },
        Case {
            fault: json!({ "kind": "unverified_domain" }),
            has_custom_sender: false,
            pause_reason: Some("domain_not_verified"),
            final_status: "sent",
        },
        Case {
            fault: json!({ "kind": "unverified_domain" }),
            has_custom_sender: true,
            pause_reason: None,
            final_status: "failed",
        },
        Case {
            fault: json!({ "kind": "security_error" }),
            has_custom_sender: false,
            pause_reason: None,
            final_status: "sent",
        },
        Case {
            fault: json!({ "kind": "refuse" }),
            has_custom_sender: false,
            pause_reason: None,
            final_status: "failed",
        },
    ];
    for Case {
        fault,
        has_custom_sender,
        pause_reason,
        final_status,
    } in cases
    {
        let world = TestWorld::new().await;
        let mut first = notice_with_key("first");
        if has_custom_sender {
            first["content"]["from"] = json!("Stranger <mail@stranger.example>");
        }
        let first = world.record_one(first).await;
        world.mailer.add_fault_rule(&fault);
        world.deliver_due().await;
        world.record_notices(3).await;
        world.deliver_due().await;
        let expected: Vec<String> = pause_reason
            .iter()
            .map(|pause_reason| format!("{pause_reason} in_force"))
            .collect();
        assert_eq!(pauses(&world).await, expected, "{fault}");
        let calls = if pause_reason.is_some() { 1 } else { 4 };
        assert_eq!(world.mailer.call_count(), calls, "{fault}");
        world.run_with_redelivery_for(2 * HOUR, 20 * MINUTE).await;
        assert_eq!(world.status(&first).await, final_status, "{fault}");
        let sent = if final_status == "sent" { 4 } else { 3 };
        assert_eq!(
            (world.count_in_state("sent").await, world.mailer.accepted_count()),
            (sent, sent as usize),
            "{fault}"
        );
        assert_eq!(pauses(&world).await, Vec::<String>::new(), "{fault}");
    }
}

/// The domain of the sender lost its verification while the mail waited, and another sender is set.
#[tokio::test]
async fn a_request_stored_with_an_old_sender_is_rebuilt_with_the_new_one() {
    let mut world = TestWorld::new().await;
    let id = world.record_notice().await;
    world.mailer.fault_times("unverified_domain", 2);
    world.deliver_due().await;
    world.config = config_with(&[("MAIL_FROM", "Sealpost <mail@new.example>")]);
    world.run_with_redelivery_for(2 * HOUR, 10 * MINUTE).await;
    assert_eq!(world.status(&id).await, "sent");
    let model = world.mailer.model.borrow();
    let senders: Vec<&str> = model
        .ledger()
        .sent()
        .iter()
        .map(|sent| sent.mail.from.as_str())
        .collect();
    assert_eq!(senders, ["\"Sealpost\" <mail@new.example>"]);
}

/// A claim is retried with the same token after a lost response. It must not add further mails.
#[tokio::test]
async fn a_repeated_claim_returns_only_the_mails_of_its_first_run() {
    let world = TestWorld::new().await;
    let ids = world.record_notices(2).await;
    assert_eq!(world.claim(&[&ids[0]], "a token").await, [ids[0].as_str()]);
    assert_eq!(world.claim(&[&ids[0], &ids[1]], "a token").await, [ids[0].as_str()]);
}

/// A database request that timed out can still run after its consumer has retried it and finished.
#[tokio::test]
async fn a_delayed_database_request_of_a_finished_claim_does_not_restore_a_pause() {
    let world = TestWorld::new().await;
    world.record_notices(1).await;
    world.mailer.fault_once("invalid_key");
    world.deliver_due().await;
    let mut requests = world.transport.bodies();
    while world.count_in_state("sent").await == 0 {
        world.run_with_redelivery_for(MINUTE, MINUTE).await;
        requests.extend(world.transport.bodies());
    }
    assert_eq!(pauses(&world).await, Vec::<String>::new());
    // Run the requests that created the pause and started its probe once more.
    for late in ["INSERT INTO pauses ", "UPDATE pauses SET probe_token = :token"] {
        let request = requests.iter().find(|request| request.contains(late)).expect(late);
        world.transport.execute_delayed(request);
    }
    let second = world.record_one(notice_with_key("second")).await;
    world.deliver_due().await;
    assert_eq!(world.status(&second).await, "sent");
}

/// Creates mails that an invalid API key has paused for an hour, and then fixes the key. The pause is still in force,
/// and the queue is empty.
async fn pause_by_wrong_key(world: &TestWorld, mails: usize) -> Vec<String> {
    let ids = world.record_notices(mails).await;
    world.mailer.fault_always("invalid_key");
    world.deliver_all_due().await;
    world.run_with_redelivery_for(HOUR, 10 * MINUTE).await;
    world.run_without_ticks(5 * SECOND).await;
    assert_eq!(world.broker.len(), 0);
    assert_eq!(pauses(world).await, ["invalid_api_key in_force"]);
    world.mailer.clear_faults();
    ids
}

/// Whether the causes, the alarms or `/health` mention the API key or report `sending_paused`.
async fn reports_api_key_problem(world: &TestWorld) -> bool {
    let mut causes = operator_get(world, "/v1/causes").await.body;
    // The list goes on saying what has made its mails late.
    let troubles = causes["troubles"].as_array_mut().unwrap();
    troubles.retain(|entry| entry["trouble"] != "rows_late" || entry["isPosted"] == true);
    let alarms = operator_get(world, "/v1/alarms").await.body;
    let health = operator_get(world, "/health").await.body;
    let text = json!([causes, alarms, health["troubles"]]).to_string();
    text.contains("api_key") || text.contains("sending_paused")
}

#[tokio::test]
async fn after_a_lift_mails_go_within_seconds_whatever_becomes_of_the_first_probe() {
    struct Case {
        probe_fault: Option<&'static str>,
        waiting_mails: usize,
        seconds_allowed: u32,
        sent: i64,
    }
    let cases = [
        Case {
            probe_fault: None,
            waiting_mails: 5,
            seconds_allowed: 2,
            sent: 5,
        },
        Case {
            probe_fault: Some("service_unavailable"),
            waiting_mails: 5,
            seconds_allowed: 8,
            sent: 5,
        },
        Case {
            probe_fault: Some("service_unavailable"),
            waiting_mails: 1,
            seconds_allowed: 5,
            sent: 1,
        },
        Case {
            probe_fault: Some("rate_limit"),
            waiting_mails: 5,
            seconds_allowed: 10,
            sent: 5,
        },
        Case {
            probe_fault: Some("rate_limit"),
            waiting_mails: 1,
            seconds_allowed: 6,
            sent: 1,
        },
        Case {
            probe_fault: Some("stall"),
            waiting_mails: 5,
            seconds_allowed: 18,
            sent: 5,
        },
        Case {
            probe_fault: Some("refuse_connection"),
            waiting_mails: 5,
            seconds_allowed: 8,
            sent: 5,
        },
        Case {
            probe_fault: Some("refuse"),
            waiting_mails: 5,
            seconds_allowed: 2,
            sent: 4,
        },
    ];
    for Case {
        probe_fault,
        waiting_mails,
        seconds_allowed,
        sent,
    } in cases
    {
        let world = TestWorld::new().await;
        pause_by_wrong_key(&world, waiting_mails).await;
        assert!(reports_api_key_problem(&world).await);
        if let Some(probe_fault) = probe_fault {
            world.mailer.fault_once(probe_fault);
        }
        let began = world.clock.now();
        world.lift_pause("*").await;
        assert!(!reports_api_key_problem(&world).await, "lifted");
        world.deliver_due().await;
        assert!(!reports_api_key_problem(&world).await, "{probe_fault:?}");
        let remaining = (seconds_allowed * SECOND).saturating_sub(world.clock.now().since(began));
        world.run_without_ticks(remaining).await;
        assert_eq!(
            world.count_in_state("sent").await,
            sent,
            "{probe_fault:?} with {waiting_mails}"
        );
        assert_eq!(pauses(&world).await, Vec::<String>::new(), "{probe_fault:?}");
    }
}

/// Without idempotency keys (a window of 0), a probe with an unclear outcome cannot be retried, and its mail ends as
/// `unknown`.
///
/// The earlier failures of the API key must not delay the next probe.
#[tokio::test]
async fn a_provider_without_keys_is_probed_again_by_the_next_tick() {
    let world = TestWorld::with(config_with(&[("PROVIDER_WINDOW_MS", "0")])).await;
    pause_by_wrong_key(&world, 5).await;
    world.mailer.fault_once("service_unavailable");
    world.lift_pause("*").await;
    world.run_without_ticks(8 * SECOND).await;
    world.run_with_redelivery_for(SECOND, SECOND).await;
    assert_eq!(
        (
            world.count_in_state("sent").await,
            world.count_in_state("unknown").await
        ),
        (4, 1)
    );
}

#[tokio::test]
async fn an_outage_after_a_lift_gets_few_probes_and_updates_the_pause_reason() {
    let world = TestWorld::new().await;
    pause_by_wrong_key(&world, 30).await;
    let before = world.mailer.call_count();
    world.mailer.fault_always("service_unavailable");
    world.lift_pause("*").await;
    world.run_without_ticks(50 * SECOND).await;
    assert_eq!(world.mailer.call_count() - before, 3, "after 0, 4 and 9 seconds");
    world.tick().await;
    assert_eq!(world.mailer.call_count() - before, 4, "the tick's probe");
    assert_eq!(pauses(&world).await, ["service_unavailable in_force"]);
    world.mailer.clear_faults();
    world.lift_pause("*").await;
    world.run_without_ticks(2 * SECOND).await;
    assert_eq!(pauses(&world).await, Vec::<String>::new());
    assert_eq!(world.count_in_state("sent").await, 30);
}

#[tokio::test]
async fn a_key_that_is_still_wrong_after_a_lift_is_blamed_again() {
    let world = TestWorld::new().await;
    pause_by_wrong_key(&world, 3).await;
    let before = world.mailer.call_count();
    world.mailer.fault_always("invalid_key");
    world.lift_pause("*").await;
    world.run_without_ticks(30 * SECOND).await;
    assert_eq!(world.mailer.call_count() - before, 1);
    assert!(reports_api_key_problem(&world).await);
}

#[tokio::test]
async fn a_probe_that_is_canceled_leaves_its_turn_to_the_next_mail() {
    let world = TestWorld::new().await;
    let ids = pause_by_wrong_key(&world, 3).await;
    world.lift_pause("*").await;
    assert_eq!(world.cancel(&ids[0]).await.status, 200);
    world.run_without_ticks(2 * SECOND).await;
    assert_eq!(world.statuses(&ids).await, ["canceled", "sent", "sent"]);
}

/// The probe's own mail waits until its claim expires, as after any crash, so only three of the four are sent.
#[tokio::test]
async fn a_crashed_probe_holds_the_others_until_a_tick_finds_it_overdue_or_an_operator_lifts() {
    for operator_lifts in [false, true] {
        let world = TestWorld::new().await;
        pause_by_wrong_key(&world, 4).await;
        let before = world.mailer.call_count();
        world.lift_pause("*").await;
        world.mailer.hold_next_response.set(true);
        let redelivery_delay = if operator_lifts { HOUR } else { SECOND };
        assert!(
            world
                .crash_in_batch_when(|| world.mailer.call_count() > before, redelivery_delay)
                .await
        );
        assert_eq!(pauses(&world).await, ["invalid_api_key probing"]);
        if operator_lifts {
            assert_eq!(world.lift_pause("*").await, Lifted { woken: 3, remaining: 0 });
        } else {
            world.run_with_redelivery_for(10 * SECOND, SECOND).await;
            assert_eq!(
                world.mailer.call_count(),
                before + 1,
                "the probe's response may still come"
            );
            world.run_with_redelivery_for(4 * SECOND, 4 * SECOND).await;
        }
        world.run_without_ticks(2 * SECOND).await;
        assert_eq!(world.count_in_state("sent").await, 3, "lifted: {operator_lifts}");
    }
}

#[tokio::test]
async fn the_response_to_a_probe_with_the_old_key_does_not_undo_a_lift() {
    let world = TestWorld::new().await;
    pause_by_wrong_key(&world, 4).await;
    let before = world.mailer.call_count();
    world.mailer.fault_once("invalid_key");
    world.lift_pause("*").await;
    // The operator lifts again while the failing probe's response is held back.
    world.mailer.hold_next_response.set(true);
    let operator = async {
        while world.mailer.call_count() == before {
            tokio::task::yield_now().await;
        }
        world.lift_pause("*").await;
        world.mailer.release_held_response.set(true);
    };
    tokio::join!(world.deliver_due(), operator);
    world.run_without_ticks(2 * SECOND).await;
    assert_eq!(world.count_in_state("sent").await, 4);
}

#[tokio::test]
async fn a_lift_queues_bulk_mails_but_its_dry_run_does_not() {
    let world = TestWorld::new().await;
    world.pause("*", HOUR).await;
    record_bulk_mails(&world, "announcement", "a", 3).await;
    world.tick().await;
    let preview = operator_post(&world, "/v1/pauses/*/lift", &json!({ "dryRun": true })).await;
    assert_eq!((preview.status, world.broker.len()), (200, 0));
    world.lift_pause("*").await;
    assert_eq!(world.broker.len(), 3);
}

/// The cookie of an operator's session.
pub async fn sign_in(world: &TestWorld) -> String {
    let response = send(world, "/dashboard/sign-in", None, Some("token=operator")).await;
    let (_, cookie) = response
        .headers
        .iter()
        .find(|(name, _)| *name == "set-cookie")
        .expect("a cookie");
    cookie.split(';').next().expect("its value").to_owned()
}

/// A page of the dashboard, or its response to a form.
pub async fn dashboard(world: &TestWorld, cookie: &str, path: &str, form: Option<&str>) -> String {
    String::from_utf8(send(world, path, Some(cookie), form).await.bytes()).expect("a page")
}

#[tokio::test]
async fn a_lift_through_the_dashboard_or_mcp_also_queues_the_mails() {
    let world = TestWorld::new().await;
    pause_by_wrong_key(&world, 3).await;
    let cookie = sign_in(&world).await;
    let field = |page: &str, name: &str| {
        let (_, rest) = page.split_once(&format!("name=\"{name}\" value=\"")).expect(name);
        format!("{name}={}", rest.split('"').next().expect("its value"))
    };
    let path = "/dashboard/lift_pause";
    // `formWord` is the CSRF token. The first post shows a preview, and the second confirms it. MCP does the same
    // below.
    let form = format!(
        "scope=*&{}",
        field(&dashboard(&world, &cookie, path, None).await, "formWord")
    );
    let preview = dashboard(&world, &cookie, path, Some(&form)).await;
    assert_eq!(world.broker.len(), 0);
    dashboard(
        &world,
        &cookie,
        path,
        Some(&format!("{form}&{}", field(&preview, "confirm"))),
    )
    .await;
    assert_eq!(world.broker.len(), 3);

    let world = TestWorld::new().await;
    pause_by_wrong_key(&world, 3).await;
    let call = async |arguments: Json| {
        let params = json!({ "name": "lift_pause", "arguments": arguments });
        let message = json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params });
        operator_post(&world, "/mcp", &message).await.body["result"]["structuredContent"].clone()
    };
    let preview = call(json!({ "scope": "*" })).await;
    assert_eq!(world.broker.len(), 0);
    call(json!({ "scope": "*", "confirm": preview["confirm"] })).await;
    assert_eq!(world.broker.len(), 3);
}

#[tokio::test]
async fn a_new_key_does_not_end_an_operators_shorter_pause() {
    let mut world = TestWorld::with(config_with(&[("PAUSE_MS", "600000")])).await;
    world.mailer.fault_once("invalid_key");
    world.record_notices(1).await;
    world.consume_all_once().await;
    let until = world.clock.now().plus(MINUTE).to_string();
    let body = json!({ "scope": "*", "until": until, "reason": "wrong_content" });
    ok(operator_post(&world, "/v1/pauses", &body).await);
    assert!(pauses(&world).await.contains(&"wrong_content behind".to_owned()));
    world.config = config_with(&[("RESEND_API_KEY", "re_another")]);
    for calls in [1, 2] {
        world.tick().await;
        assert_eq!(world.mailer.call_count(), calls);
        world.clock.advance(MINUTE + SECOND);
    }
}
