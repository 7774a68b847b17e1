//! Tests which provider events follow an accepted mail, and how they are retried. The tests supply the time and the
//! receiver's responses.

use serde_json::{Value, json};

use super::*;
use crate::model::{Call, Next, Settings};

/// A model that has accepted one mail per recipient, as `id-0`, `id-1` and so on, and has scheduled their events.
fn model(recipients: &[&str]) -> Model {
    let mut model = Model::new(Settings {
        per_second: 0,
        ..Settings::default()
    });
    for (n, to) in recipients.iter().enumerate() {
        accept(&mut model, to, &format!("id-{n}"));
    }
    model
}

fn accept(model: &mut Model, to: &str, id: &str) {
    accept_as(model, json!({ "to": to }), id, false);
}

/// Accepts a mail and schedules its events. `is_binding` sends it through Cloudflare's binding instead of Resend's API.
fn accept_as(model: &mut Model, mut mail: Value, id: &str, is_binding: bool) {
    for (name, value) in [("from", "a@acme.test"), ("subject", "s"), ("text", "t")] {
        mail[name] = json!(value);
    }
    let body = mail.to_string();
    let call = Call {
        is_binding,
        authorization: Some("Bearer re_a"),
        user_agent: Some("t/1"),
        idempotency_key: None,
        body: body.as_bytes(),
        batch: None,
    };
    let Next::Running { ticket, .. } = model.arrive(Millis::new(0), &call).next else {
        panic!("a good mail was refused")
    };
    model.finish(Millis::new(0), ticket, id);
    let mut n = 0;
    // Backdate the call, so that the first attempt is due at time 0.
    model.schedule_events(Millis::new(-FIRST_WAIT_MS), id, || {
        n += 1;
        Some(format!("msg_{id}_{n}"))
    });
}

/// Returns the event's type and its mail's id.
fn type_and_mail_id(due_event: &DueEvent) -> (String, String) {
    let event: Value = serde_json::from_str(&due_event.body).unwrap();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    (text(&event["type"]), text(&event["data"]["email_id"]))
}

/// Responds to every due event with `status`, and returns the event types in order.
fn post_all(model: &mut Model, now: i64, status: Option<u16>) -> Vec<String> {
    let mut types = Vec::new();
    while let Some(due_event) = model.next_event(Millis::new(now)) {
        types.push(type_and_mail_id(&due_event).0);
        model.event_responded(Millis::new(now), due_event.number, status);
    }
    types
}

#[test]
fn test_addresses_trigger_their_events_and_other_addresses_are_delivered() {
    let delivered = ["email.sent", "email.delivered"];
    let cases: [(&str, &[&str]); 10] = [
        ("ada@example.com", &delivered),
        ("bounced@example.com", &delivered),
        ("delivered@resend.dev", &delivered),
        ("delivered+one@resend.dev", &delivered),
        ("bounced@resend.dev", &["email.sent", "email.bounced"]),
        ("Bo <Bounced+a.b+c@Resend.dev>", &["email.sent", "email.bounced"]),
        (
            "complained+x@resend.dev",
            &["email.sent", "email.delivered", "email.complained"],
        ),
        ("suppressed@resend.dev", &["email.suppressed"]),
        ("suppressed+a@resend.dev", &delivered),
        ("nobody", &delivered),
    ];
    for (address, events) in cases {
        assert_eq!(events_for(address), events, "{address}");
    }
}

#[test]
fn events_are_posted_in_order_and_update_last_event() {
    let mut model = model(&["complained@resend.dev"]);
    let mut last = Vec::new();
    while let Some(due_event) = model.next_event(Millis::new(5)) {
        assert_eq!(model.next_event(Millis::new(5)), None, "one at a time");
        last.push(model.ledger().find("id-0").unwrap().last_event.clone());
        model.event_responded(Millis::new(5), due_event.number, Some(204));
    }
    assert_eq!(last, ["sent", "delivered", "complained"]);
    let counts = EventCounts {
        sent: 3,
        ..EventCounts::default()
    };
    assert_eq!(model.event_counts(), counts);
}

#[test]
fn the_first_event_leaves_time_for_the_response() {
    let mut model = model(&[]);
    accept(&mut model, "a@acme.test", "id-1");
    assert_eq!(model.next_event_at(), Some(Millis::new(0)));
    assert_eq!(model.next_event(Millis::new(-1)), None);
    assert!(model.next_event(Millis::new(0)).is_some());
}

#[test]
fn a_bounce_says_that_it_is_permanent() {
    let mut model = model(&["bounced@resend.dev"]);
    let first = model.next_event(Millis::new(0)).unwrap();
    model.event_responded(Millis::new(0), first.number, Some(200));
    let second = model.next_event(Millis::new(0)).unwrap();
    let event: Value = serde_json::from_str(&second.body).unwrap();
    assert_eq!(event["data"]["bounce"]["type"], "Permanent");
}

#[test]
fn events_of_different_mails_do_not_block_each_other() {
    let mut model = model(&["a@acme.test", "b@acme.test"]);
    let taken: Vec<_> = std::iter::from_fn(|| model.next_event(Millis::new(0))).collect();
    let type_and_mail_id: Vec<_> = taken.iter().map(type_and_mail_id).collect();
    let sent = |id: &str| ("email.sent".to_owned(), id.to_owned());
    assert_eq!(type_and_mail_id, [sent("id-0"), sent("id-1")]);
}

#[test]
fn a_refused_event_is_retried_unchanged_and_finally_dropped() {
    let mut model = model(&["a@acme.test"]);
    let first = model.next_event(Millis::new(0)).unwrap();
    model.event_responded(Millis::new(0), first.number, Some(500));
    // The failed event does not block the mail's other event.
    assert_eq!(post_all(&mut model, 0, Some(200)), ["email.delivered"]);
    let mut now = 0;
    for (wait_ms, status) in RETRY_WAITS_MS
        .into_iter()
        .zip([None, Some(302), Some(404), Some(503), None])
    {
        assert_eq!(model.next_event_at(), Some(Millis::new(now + wait_ms)));
        assert_eq!(model.next_event(Millis::new(now + wait_ms - 1)), None);
        now += wait_ms;
        let again = model.next_event(Millis::new(now)).unwrap();
        assert_eq!((&again.svix_id, &again.body), (&first.svix_id, &first.body));
        model.event_responded(Millis::new(now), again.number, status);
    }
    // The retries wait 1 + 2 + 4 + 8 + 16 seconds. With the first attempt, that makes six failures.
    assert_eq!(now, 31_000);
    assert_eq!(
        (model.next_event(Millis::new(i64::MAX)), model.next_event_at()),
        (None, None)
    );
    let counts = EventCounts {
        sent: 1,
        refused: 6,
        given_up: 1,
        waiting: 0,
    };
    assert_eq!(model.event_counts(), counts);
}

#[test]
fn an_unknown_mail_or_one_from_before_a_reset_gets_no_events() {
    let mut model = model(&[]);
    model.schedule_events(Millis::new(0), "id-9", || Some("msg_1".to_owned()));
    assert_eq!(model.event_counts(), EventCounts::default());
    accept(&mut model, "a@acme.test", "id-1");
    let before = model.next_event(Millis::new(0)).unwrap();
    model.reset();
    accept(&mut model, "b@acme.test", "id-2");
    // A late response from before the reset must not affect the new mail's events.
    model.event_responded(Millis::new(0), before.number, Some(200));
    assert_eq!(model.event_counts().waiting, 2);
    assert_eq!(post_all(&mut model, 0, Some(200)).len(), 2);
}

#[test]
fn events_beyond_the_limit_are_dropped_and_counted() {
    let mut model = model(&["a@acme.test"]);
    // Each call schedules two events. The model already has two, so the last two exceed the limit.
    for _ in 0..WAITING_MAX / 2 {
        model.schedule_events(Millis::new(0), "id-0", || Some("msg_1".to_owned()));
    }
    let counts = model.event_counts();
    assert_eq!((counts.waiting, counts.given_up), (20_000, 2));
}

/// A model with one mail, `id`, to four recipients of whom one bounces.
fn model_with_four_recipients(is_binding: bool) -> Model {
    let mut model = model(&[]);
    let mail = json!({ "to": ["a@acme.test", "b@acme.test"], "cc": "bounced@resend.dev", "bcc": ["c@acme.test"] });
    accept_as(&mut model, mail, "id", is_binding);
    model
}

/// Returns each scheduled event as a pair of its type and its value at this JSON pointer.
fn posted_events(mut model: Model, pointer: &str) -> Value {
    let mut posted_events = Vec::new();
    while let Some(due_event) = model.next_event(Millis::new(0)) {
        let event: Value = serde_json::from_str(&due_event.body).unwrap();
        posted_events.push(json!([event["type"], event.pointer(pointer)]));
        model.event_responded(Millis::new(0), due_event.number, Some(200));
    }
    assert_eq!(model.event_counts().given_up, 0);
    posted_events.into()
}

#[test]
fn cloudflare_events_name_every_recipient_and_resend_events_only_the_to_addresses() {
    let each = json!([
        ["cf.email.sending.message.delivered", "a@acme.test"],
        ["cf.email.sending.message.delivered", "b@acme.test"],
        ["cf.email.sending.message.delivered", "c@acme.test"],
        ["cf.email.sending.message.bounced", "bounced@resend.dev"],
    ]);
    assert_eq!(
        posted_events(model_with_four_recipients(true), "/payload/recipient"),
        each
    );
    let in_to = json!([
        ["email.sent", ["a@acme.test"]],
        ["email.delivered", ["a@acme.test"]],
        ["email.delivered", ["b@acme.test"]],
        // The bounced address is in `cc`, so the event lists all of `to` instead.
        ["email.bounced", ["a@acme.test", "b@acme.test"]],
    ]);
    assert_eq!(posted_events(model_with_four_recipients(false), "/data/to"), in_to);
}
