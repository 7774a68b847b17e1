//! Tests how the fake provider handles sends: idempotency keys, the rate limit and injected faults.
//!
//! A *replay* is a request that repeats an earlier idempotency key and body. A *held* request waits until the test
//! releases it. An outcome's `wire` is how the network delivers the response: completely (`Whole`), never (`Cut` closes
//! the connection, `Stall` leaves it open), in part (`StallBody`) or after the release (`AfterRelease`).

use super::*;
use crate::keys::KEY_LIFE_MS;

const BODY: &str = r#"{"from":"a@acme.test","to":["b@acme.test"],"subject":"s","text":"x"}"#;
const OTHER_BODY: &str = r#"{"from":"a@acme.test","to":["b@acme.test"],"subject":"s","text":"y"}"#;

/// A model without a rate limit.
fn model() -> Model {
    Model::new(Settings {
        per_second: 0,
        ..Settings::default()
    })
}

fn call<'a>(key: &'a str, body: &'a str) -> Call<'a> {
    Call {
        is_binding: false,
        authorization: Some("Bearer re_live"),
        user_agent: Some("test/1"),
        idempotency_key: Some(key),
        body: body.as_bytes(),
        batch: None,
    }
}

/// Runs both steps of a send: `arrive` responds at once or returns a ticket, with which `finish` completes the send. If
/// a mail is accepted, it gets `id`.
fn send_at(model: &mut Model, now_ms: i64, key: &str, body: &str, id: &str) -> WireResponse {
    let now = Millis::new(now_ms);
    match model.arrive(now, &call(key, body)).next {
        Next::Responded(outcome) => outcome,
        Next::Running { ticket, .. } => model.finish(now, ticket, id),
    }
}

fn send(model: &mut Model, key: &str, body: &str, id: &str) -> WireResponse {
    send_at(model, 0, key, body, id)
}

/// Runs only the first step of a send. Returns its ticket, and whether the fault `hold` has suspended it.
fn start_send(model: &mut Model, key: &str, body: &str) -> (Ticket, bool) {
    match model.arrive(Millis::new(0), &call(key, body)).next {
        Next::Running { ticket, held } => (ticket, held),
        Next::Responded(outcome) => panic!("answered at once: {outcome:?}"),
    }
}

fn error_name(outcome: &WireResponse) -> String {
    let body: Value = serde_json::from_str(&outcome.reply.body).unwrap();
    body["name"].as_str().unwrap().to_owned()
}

fn inject(model: &mut Model, kind: FaultKind) {
    model.faults().add(vec![Fault::once(kind)]).unwrap();
}

/// Counts the accepted mails in the ledger, the model's record of requests and mails.
fn accepted(model: &Model) -> usize {
    model.ledger().sent().len()
}

/// Returns each recorded request's outcome, and the status that reached the client, if any.
fn request_outcomes(model: &Model) -> Vec<(RequestOutcome, Option<u16>)> {
    model
        .ledger()
        .requests()
        .iter()
        .map(|seen| (seen.outcome, seen.status))
        .collect()
}

#[test]
fn the_same_bytes_under_a_key_give_the_first_id_and_send_nothing() {
    let mut model = model();
    let first = send(&mut model, "k", BODY, "id-1");
    let second = send(&mut model, "k", BODY, "id-2");
    assert_eq!(first.reply, second.reply);
    assert_eq!(first.reply, Reply::accepted("id-1"));
    assert_eq!(accepted(&model), 1);
    assert_eq!(
        request_outcomes(&model),
        [
            (RequestOutcome::Accepted, Some(200)),
            (RequestOutcome::Replayed, Some(200))
        ]
    );
    let seen = model.ledger().requests();
    assert_eq!(seen[0].body_sha256, seen[1].body_sha256);
}

#[test]
fn other_bytes_under_a_key_are_refused_even_when_they_mean_the_same() {
    let mut model = model();
    send(&mut model, "k", BODY, "id-1");
    let spaced = format!("{BODY} ");
    for body in [OTHER_BODY, &spaced] {
        let outcome = send(&mut model, "k", body, "id-2");
        assert_eq!(
            (outcome.reply.status, error_name(&outcome).as_str()),
            (409, "invalid_idempotent_request")
        );
    }
    assert_eq!(accepted(&model), 1);
}

#[test]
fn a_key_is_forgotten_after_24_hours_and_the_same_bytes_are_a_second_mail() {
    let mut model = model();
    send_at(&mut model, 0, "k", BODY, "id-1");
    assert_eq!(
        send_at(&mut model, KEY_LIFE_MS - 1, "k", BODY, "id-2").reply,
        Reply::accepted("id-1")
    );
    assert_eq!(
        send_at(&mut model, KEY_LIFE_MS, "k", BODY, "id-3").reply,
        Reply::accepted("id-3")
    );
    assert_eq!(accepted(&model), 2);
}

#[test]
fn while_the_first_request_runs_a_second_one_is_told_to_wait_whatever_its_bytes() {
    let mut model = model();
    let (ticket, held) = start_send(&mut model, "k", BODY);
    assert!(!held);
    for body in [BODY, OTHER_BODY] {
        let outcome = send(&mut model, "k", body, "id-2");
        assert_eq!(
            (outcome.reply.status, error_name(&outcome).as_str()),
            (409, "concurrent_idempotent_requests")
        );
    }
    model.finish(Millis::new(0), ticket, "id-1");
    assert_eq!(send(&mut model, "k", BODY, "id-3").reply, Reply::accepted("id-1"));
    assert_eq!(accepted(&model), 1);
}

#[test]
fn without_a_key_every_request_is_a_mail() {
    let mut model = model();
    for id in ["id-1", "id-2"] {
        let call = Call {
            idempotency_key: None,
            ..call("", BODY)
        };
        let Next::Running { ticket, .. } = model.arrive(Millis::new(0), &call).next else {
            panic!("refused")
        };
        model.finish(Millis::new(0), ticket, id);
    }
    assert_eq!(accepted(&model), 2);
}

#[test]
fn a_key_has_1_to_256_characters() {
    let mut model = model();
    assert_eq!(send(&mut model, &"ä".repeat(256), BODY, "id-1").reply.status, 200);
    for wrong in [String::new(), "k".repeat(257)] {
        let outcome = send(&mut model, &wrong, BODY, "id-2");
        assert_eq!(
            (outcome.reply.status, error_name(&outcome).as_str()),
            (400, "invalid_idempotency_key")
        );
    }
}

#[test]
fn a_refused_body_leaves_its_key_free() {
    let mut model = model();
    assert_eq!(send(&mut model, "k", "{}", "id-1").reply.status, 422);
    assert_eq!(send(&mut model, "k", "not json", "id-1").reply.status, 400);
    assert_eq!(send(&mut model, "k", BODY, "id-1").reply.status, 200);
}

#[test]
fn the_rate_limit_is_kept_and_shown_on_every_response() {
    let mut model = Model::new(Settings {
        per_second: 1,
        ..Settings::default()
    });
    let first = send(&mut model, "a", BODY, "id-1");
    assert_eq!(first.reply.header("ratelimit-remaining"), Some("0"));
    let second = send(&mut model, "b", BODY, "id-2");
    assert_eq!(
        (second.reply.status, error_name(&second).as_str()),
        (429, "rate_limit_exceeded")
    );
    assert_eq!(second.reply.header("retry-after"), Some("1"));
    assert_eq!(send_at(&mut model, 1_000, "b", BODY, "id-2").reply.status, 200);
}

#[test]
fn after_a_lost_response_a_replay_returns_the_accepted_mails_id() {
    for (kind, wire) in [
        (FaultKind::AcceptThenDrop, Wire::Cut),
        (FaultKind::AcceptThenStall, Wire::Stall),
        (FaultKind::StallBodyAccepted, Wire::StallBody),
        (FaultKind::TruncatedJson, Wire::Whole),
        (FaultKind::OkWithoutId, Wire::Whole),
        (FaultKind::OkNullId, Wire::Whole),
    ] {
        let mut model = model();
        inject(&mut model, kind);
        assert_eq!(send(&mut model, "k", BODY, "id-1").wire, wire, "{kind:?}");
        assert_eq!(accepted(&model), 1, "{kind:?}");
        assert_eq!(
            send(&mut model, "k", BODY, "id-2").reply,
            Reply::accepted("id-1"),
            "{kind:?}"
        );
        assert_eq!(accepted(&model), 1, "{kind:?}");
    }
}

#[test]
fn a_fault_that_loses_the_response_of_a_replay_sends_no_second_mail() {
    let mut model = model();
    send(&mut model, "k", BODY, "id-1");
    inject(&mut model, FaultKind::AcceptThenDrop);
    assert_eq!(send(&mut model, "k", BODY, "id-2").wire, Wire::Cut);
    assert_eq!(accepted(&model), 1);
}

#[test]
fn a_fault_before_acceptance_is_logged_and_leaves_the_key_unused() {
    for kind in [
        FaultKind::Stall,
        FaultKind::RefuseConnection,
        FaultKind::InternalError,
        FaultKind::OkHtml,
    ] {
        let mut model = model();
        inject(&mut model, kind);
        send(&mut model, "k", BODY, "id-1");
        assert_eq!(accepted(&model), 0, "{kind:?}");
        assert_eq!(request_outcomes(&model)[0].0, RequestOutcome::Faulted, "{kind:?}");
        assert_eq!(
            send(&mut model, "k", OTHER_BODY, "id-2").reply,
            Reply::accepted("id-2"),
            "{kind:?}"
        );
    }
}

#[test]
fn a_500_may_hide_a_mail_that_went_out() {
    let mut model = model();
    model
        .faults()
        .add(vec![Fault {
            accepts: Some(true),
            ..Fault::once(FaultKind::InternalError)
        }])
        .unwrap();
    let outcome = send(&mut model, "k", BODY, "id-1");
    assert_eq!((outcome.reply.status, accepted(&model)), (500, 1));
    // The conflict shows that the key was used despite the 500.
    assert_eq!(send(&mut model, "k", OTHER_BODY, "id-2").reply.status, 409);
}

#[test]
fn a_held_request_keeps_its_key_locked_and_accepts_nothing_before_the_release() {
    let mut model = model();
    inject(&mut model, FaultKind::Hold);
    let (ticket, held) = start_send(&mut model, "k", BODY);
    assert!(held);
    assert_eq!(accepted(&model), 0);
    assert_eq!(send(&mut model, "k", BODY, "id-2").reply.status, 409);
    assert_eq!(
        model.finish(Millis::new(0), ticket, "id-1").reply,
        Reply::accepted("id-1")
    );
    assert_eq!(accepted(&model), 1);
}

#[test]
fn a_mail_accepted_with_a_held_response_counts_as_running_until_the_release() {
    let mut model = model();
    inject(&mut model, FaultKind::HoldAccepted);
    let (ticket, held) = start_send(&mut model, "k", BODY);
    assert!(!held);
    assert_eq!(model.finish(Millis::new(0), ticket, "id-1").wire, Wire::AfterRelease);
    assert_eq!(accepted(&model), 1);
    assert_eq!(request_outcomes(&model), [(RequestOutcome::Accepted, None)]);
    assert_eq!(send(&mut model, "k", BODY, "id-2").reply.status, 409);
    assert!(model.complete_after_release(ticket));
    assert_eq!(request_outcomes(&model)[0], (RequestOutcome::Accepted, Some(200)));
    assert_eq!(send(&mut model, "k", BODY, "id-3").reply, Reply::accepted("id-1"));
    assert_eq!(accepted(&model), 1);
}

#[test]
fn a_held_response_of_a_replay_does_not_lengthen_the_life_of_its_key() {
    let mut model = model();
    send(&mut model, "k", BODY, "id-1");
    inject(&mut model, FaultKind::HoldAccepted);
    let late = Millis::new(KEY_LIFE_MS - 1);
    let Next::Running { ticket, .. } = model.arrive(late, &call("k", BODY)).next else {
        panic!("refused")
    };
    assert_eq!(model.finish(late, ticket, "id-2").wire, Wire::AfterRelease);
    assert!(model.complete_after_release(ticket));
    assert_eq!(
        send_at(&mut model, KEY_LIFE_MS, "k", BODY, "id-3").reply,
        Reply::accepted("id-3")
    );
}

#[test]
fn a_reset_aborts_sends_in_progress() {
    let mut model = model();
    inject(&mut model, FaultKind::Hold);
    let (before, _) = start_send(&mut model, "k", BODY);
    model.reset();
    let (after, held) = start_send(&mut model, "k", OTHER_BODY);
    assert!(!held);
    assert_eq!(model.finish(Millis::new(0), before, "id-1").wire, Wire::Cut);
    assert_eq!(accepted(&model), 0);
    assert_eq!(
        model.finish(Millis::new(0), after, "id-2").reply,
        Reply::accepted("id-2")
    );
    assert!(!model.complete_after_release(before));
}

#[test]
fn a_rules_delay_applies_to_accepted_and_refused_requests() {
    let mut model = model();
    model
        .faults()
        .add(vec![
            Fault {
                ms: 250,
                ..Fault::once(FaultKind::Slow)
            },
            Fault {
                ms: 9,
                ..Fault::once(FaultKind::Refuse)
            },
        ])
        .unwrap();
    assert_eq!(model.arrive(Millis::new(0), &call("a", BODY)).wait_ms, 250);
    let refused = model.arrive(Millis::new(0), &call("b", BODY));
    assert_eq!(refused.wait_ms, 9);
    assert!(matches!(refused.next, Next::Responded(_)));
}

#[test]
fn a_refused_request_does_not_use_up_a_fault_that_needs_an_acceptance() {
    let mut model = Model::new(Settings {
        per_second: 1,
        ..Settings::default()
    });
    // Use up this second's rate limit, so that the next request is refused.
    send(&mut model, "a", BODY, "id-1");
    inject(&mut model, FaultKind::AcceptThenDrop);
    assert_eq!(send(&mut model, "b", BODY, "id-2").reply.status, 429);
    assert_eq!(model.faults().rules()[0].hits, 0);
    assert_eq!(model.ledger().requests()[1].fault, None);
    assert_eq!(send_at(&mut model, 1_000, "b", BODY, "id-2").wire, Wire::Cut);
    assert_eq!(model.faults().rules()[0].hits, 1);
}

#[test]
fn a_permanent_fault_also_hits_a_request_without_recipients() {
    let nobody = r#"{"from":"a@acme.test","to":[],"subject":"s","text":"x"}"#;
    // Sealpost's health check sends a request without recipients. A `count` of -1 makes the fault permanent.
    for (kind, count, wire) in [
        (FaultKind::AcceptThenDrop, -1, Wire::Cut),
        (FaultKind::Hold, -1, Wire::Stall),
        (FaultKind::AcceptThenDrop, 1, Wire::Whole),
    ] {
        let mut model = model();
        model
            .faults()
            .add(vec![Fault {
                count,
                ..Fault::once(kind)
            }])
            .unwrap();
        assert_eq!(send(&mut model, "k", nobody, "e1").wire, wire, "{kind:?} {count}");
    }
}
