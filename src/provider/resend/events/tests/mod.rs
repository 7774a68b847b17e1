//! Tests the parsing of Resend's webhook events: every event type, the accepted variations in format, and invalid or
//! unrelated events.

use serde_json::{Value, json};

use super::*;
use crate::mail::delivery::EventRecipients;

mod recipients;

/// Sealpost's id of the test mail.
const OUTBOX_ID: &str = "inv_0123456789";
/// Resend's id of the test mail.
const RESEND_ID: &str = "49a3999c-0ce1-4ea6-ab68-afcd6dc2e794";
/// 2026-01-01T00:00:00Z.
const AT: Millis = Millis::new(1_767_225_600_000);

/// Builds a typical event. `changes` overrides members of its `data`, and a null removes one.
fn event(kind: &str, changes: &Value) -> Value {
    let mut data = json!({
        "email_id": RESEND_ID,
        "created_at": "2025-12-31T23:00:00.000Z",
        "from": "Sealpost <mail@example.com>",
        "to": ["a@example.com"],
        "subject": "Hello",
        "tags": { "sealpost_env": "production", "sealpost_id": OUTBOX_ID },
    });
    for (name, value) in changes.as_object().unwrap() {
        if value.is_null() {
            data.as_object_mut().unwrap().remove(name);
        } else {
            data[name] = value.clone();
        }
    }
    json!({ "type": kind, "created_at": "2026-01-01T00:00:00.000Z", "data": data })
}

fn read_value(event: &Value) -> ParsedEvent {
    read(event.to_string().as_bytes(), "production")
}

/// Builds and parses an event, and panics unless it is about a mail.
fn parse_mail_event(kind: &str, changes: &Value) -> DeliveryEvent {
    match read_value(&event(kind, changes)) {
        ParsedEvent::Delivery(provider_event) => provider_event,
        other @ (ParsedEvent::OtherEnvironment | ParsedEvent::NotAboutAMail | ParsedEvent::NotUnderstood(_)) => {
            panic!("{kind} with {changes} is {other:?}")
        }
    }
}

fn not_understood(code: &'static str) -> ParsedEvent {
    ParsedEvent::NotUnderstood(code)
}

#[test]
fn every_type_about_a_mail_is_read() {
    for (kind, event_type) in [
        ("email.scheduled", EventKind::Scheduled),
        ("email.sent", EventKind::Sent),
        ("email.delivery_delayed", EventKind::Delayed),
        ("email.delivered", EventKind::Delivered),
        ("email.opened", EventKind::Opened),
        ("email.clicked", EventKind::Clicked),
        ("email.failed", EventKind::Failed),
        ("email.suppressed", EventKind::Suppressed),
        ("email.bounced", EventKind::Bounced),
        ("email.complained", EventKind::Complained),
    ] {
        let expected = DeliveryEvent {
            subject: None,
            event_id: None,
            event_type,
            bounce: (event_type == EventKind::Bounced).then_some(BounceKind::Undetermined),
            is_refusal: false,
            at: AT,
            message_id: RESEND_ID.to_owned(),
            tagged_id: Some(OUTBOX_ID.to_owned()),
            recipients: EventRecipients::One(crate::mail::message::address::parse("a@example.com").unwrap()),
        };
        assert_eq!(parse_mail_event(kind, &json!({})), expected);
    }
}

#[test]
fn event_names_and_ranks_agree_with_the_schema() {
    let words: Vec<_> = EventKind::ALL
        .iter()
        .map(|event_type| {
            (
                event_type.as_str(),
                event_type.delivery(),
                event_type.rank(),
                event_type.is_failure(),
            )
        })
        .collect();
    // (event type, resulting delivery state, precedence among events with the same timestamp, is a failure)
    let expected = [
        ("scheduled", "scheduled", 0, false),
        ("sent", "sent", 1, false),
        ("delayed", "delayed", 2, false),
        ("delivered", "delivered", 3, false),
        ("opened", "delivered", 3, false),
        ("clicked", "delivered", 3, false),
        ("failed", "failed", 4, true),
        ("suppressed", "suppressed", 5, true),
        ("bounced", "bounced", 6, true),
        ("complained", "complained", 7, true),
    ];
    assert_eq!(words, expected);
    // The schema's CHECK constraints must list the same values. The column `news` holds the event type.
    let schema = include_str!("../../../../../migrations/0002_hearing_back.sql");
    let list = |words: &[&str]| {
        let quoted: Vec<String> = words.iter().map(|word| format!("'{word}'")).collect();
        quoted.join(", ")
    };
    let flat: String = schema.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut deliveries: Vec<&str> = EventKind::ALL.iter().map(|event_type| event_type.delivery()).collect();
    deliveries.dedup();
    assert!(flat.contains(&format!("news IN ({})", list(&EventKind::ALL.map(EventKind::as_str)))));
    assert!(flat.contains(&format!("delivery IN ( {})", list(&deliveries))));
    assert!(flat.contains(&format!(
        "detail IN ({})",
        list(&BounceKind::ALL.map(BounceKind::as_str))
    )));
}

#[test]
fn events_that_are_not_about_sent_mail_are_ignored() {
    for kind in [
        "email.received",
        "contact.created",
        "contact.deleted",
        "domain.updated",
        "suppression.added",
        "suppression.removed",
    ] {
        assert_eq!(
            read_value(&json!({ "type": kind })),
            ParsedEvent::NotAboutAMail,
            "{kind}"
        );
    }
}

#[test]
fn an_unknown_event_type_is_reported() {
    for kind in [
        "email.delayed",
        "email.read",
        "email.",
        "email",
        "Email.sent",
        "email.sent ",
        "sms.sent",
        "",
    ] {
        assert_eq!(
            read_value(&event(kind, &json!({}))),
            not_understood("receipt_type_unknown"),
            "{kind}"
        );
    }
}

#[test]
fn an_invalid_body_is_unreadable() {
    let deep = format!("{}{}", r#"{"type":"#, "[".repeat(100_000));
    let long = format!("{}{}", event("email.sent", &json!({})), " ".repeat(BODY_BYTES_MAX));
    for body in [
        b"".as_slice(),
        b"null",
        b"[]",
        br#""email.sent""#,
        b"{}",
        br#"{"type":null}"#,
        br#"{"type":5}"#,
        br#"{"type":"email.sent""#,
        br#"{"type":"email.sent"} x"#,
        b"{\"type\":\"email.sent\xff\"}",
        b"\xef\xbb\xbf{}",
        "\u{1f600}".as_bytes(),
        deep.as_bytes(),
        long.as_bytes(),
    ] {
        assert_eq!(read(body, "production"), not_understood("receipt_unreadable"));
    }
}

#[test]
fn a_time_is_read_in_both_forms_and_never_invented() {
    let at = |time: Value| {
        let mut event = event("email.sent", &json!({}));
        event["created_at"] = time;
        match read_value(&event) {
            ParsedEvent::Delivery(provider_event) => Some(provider_event.at.get()),
            other @ (ParsedEvent::OtherEnvironment | ParsedEvent::NotAboutAMail | ParsedEvent::NotUnderstood(_)) => {
                assert_eq!(other, not_understood("receipt_time_invalid"));
                None
            }
        }
    };
    for (time, ms) in [
        ("2023-04-03T22:13:42.674981Z", 1_680_560_022_674),
        ("2023-04-03T22:13:42+00:00", 1_680_560_022_000),
        ("2023-04-03 22:13:42.674981+00", 1_680_560_022_674),
        ("2023-04-03 22:13:42+00", 1_680_560_022_000),
        ("2023-04-03 23:13:42+01", 1_680_560_022_000),
        ("2023-04-03 19:13:42-03", 1_680_560_022_000),
        ("2023-04-04 03:43:42+05:30", 1_680_560_022_000),
    ] {
        assert_eq!(at(json!(time)), Some(ms), "{time}");
    }
    for time in [
        json!(null),
        json!(1_680_560_022),
        json!(""),
        json!("yesterday"),
        json!("2023-04-03"),
        json!("2023-04-03 22:13:42"),
        json!("2023-04-03T22:13:42"),
        json!("2023-04-31 22:13:42+00"),
        json!("2023-04-03 22:13:42+0"),
        json!("2023-04-03 22:13:42+99"),
        json!(["2023-04-03T22:13:42Z"]),
    ] {
        assert_eq!(at(time.clone()), None, "{time}");
    }
    let mut without = event("email.sent", &json!({}));
    without.as_object_mut().unwrap().remove("created_at");
    // `data.created_at` is the time of the mail, not of the event, so it is no fallback.
    assert_eq!(read_value(&without), not_understood("receipt_time_invalid"));
}

#[test]
fn equivalent_formats_give_the_same_event() {
    let usual = parse_mail_event("email.bounced", &json!({}));
    for changes in [
        json!({ "tags": [
            { "name": "sealpost_env", "value": "production" },
            { "name": "sealpost_id", "value": OUTBOX_ID },
        ] }),
        json!({ "tags": [null, 5, "x", {}, { "name": 5, "value": "x" }, { "name": "sealpost_id" },
            { "name": "sealpost_id", "value": OUTBOX_ID }] }),
        json!({ "to": "a@example.com" }),
        json!({ "to": ["a@example.com", null] }),
        json!({ "unknown": { "deep": [[[{}]]] }, "subject": 5 }),
        json!({ "bounce": "Permanent" }),
        json!({ "bounce": { "type": 5 } }),
        json!({ "bounce": { "type": "Soft" } }),
        json!({ "bounce": {} }),
        json!({ "from": null, "created_at": null, "subject": null }),
    ] {
        assert_eq!(parse_mail_event("email.bounced", &changes), usual, "{changes}");
    }
    let mut with_members = event("email.bounced", &json!({}));
    with_members["object"] = json!("event");
    with_members["nothing"] = json!(null);
    let spaced = serde_json::to_string_pretty(&with_members).unwrap();
    let read = read(format!("\r\n {spaced}\t\n").as_bytes(), "production");
    assert_eq!(read, ParsedEvent::Delivery(usual));
}

#[test]
fn the_bounce_kind_is_parsed_ignoring_case() {
    for (kind, expected) in [
        ("Permanent", BounceKind::Permanent),
        ("permanent", BounceKind::Permanent),
        ("TRANSIENT", BounceKind::Transient),
        ("Undetermined", BounceKind::Undetermined),
        ("", BounceKind::Undetermined),
    ] {
        let provider_event = parse_mail_event("email.bounced", &json!({ "bounce": { "type": kind } }));
        assert_eq!(provider_event.bounce, Some(expected), "{kind}");
    }
    let complained = parse_mail_event("email.complained", &json!({ "bounce": { "type": "Permanent" } }));
    assert_eq!(complained.bounce, None);
}

#[test]
fn events_of_another_environment_are_recognised() {
    let read = |kind: &str, tags: Value| read_value(&event(kind, &json!({ "tags": tags })));
    for tags in [
        json!({ "sealpost_env": "staging", "sealpost_id": OUTBOX_ID }),
        json!({ "sealpost_env": "" }),
        json!({ "sealpost_env": "Production" }),
        // This is `production` with a needlessly escaped `p`, which Sealpost never writes.
        json!({ "sealpost_env": "--70roduction" }),
        json!([{ "name": "sealpost_env", "value": "staging" }]),
    ] {
        assert_eq!(
            read("email.sent", tags.clone()),
            ParsedEvent::OtherEnvironment,
            "{tags}"
        );
        // Its event type is not checked either.
        assert_eq!(read("email.new_kind", tags), ParsedEvent::OtherEnvironment);
    }
    for tags in [
        json!({}),
        json!(null),
        json!("sealpost_env"),
        json!({ "sealpost_env": null }),
        json!({ "sealpost_env": 5 }),
    ] {
        assert!(matches!(read("email.sent", tags), ParsedEvent::Delivery(_)));
    }
    // An environment name that tags cannot hold literally is escaped in the tag.
    let escaped = json!({ "tags": { "sealpost_env": "a--2d-b" } });
    let body = event("email.sent", &escaped).to_string();
    assert!(matches!(super::read(body.as_bytes(), "a--b"), ParsedEvent::Delivery(_)));
    assert_eq!(super::read(body.as_bytes(), "a--2d-b"), ParsedEvent::OtherEnvironment);
}

#[test]
fn our_mail_id_is_read_from_the_tag_or_else_the_message_id() {
    // Returns (Resend's id, Sealpost's id) as parsed from the event, or two `None` if the event is rejected.
    let ids = |changes: Value| match read_value(&event("email.sent", &changes)) {
        ParsedEvent::Delivery(provider_event) => (Some(provider_event.message_id), provider_event.tagged_id),
        other @ (ParsedEvent::OtherEnvironment | ParsedEvent::NotAboutAMail | ParsedEvent::NotUnderstood(_)) => {
            assert_eq!(other, not_understood("receipt_without_mail"), "{changes}");
            (None, None)
        }
    };
    let (mail, ours) = (Some(RESEND_ID.to_owned()), Some(OUTBOX_ID.to_owned()));
    // Somebody else's mail through the same account: nothing but the provider's id.
    assert_eq!(ids(json!({ "tags": null })), (mail.clone(), None));
    // A tag without the provider's id proves nothing.
    for id in [json!(null), json!(5), json!(""), json!("a b"), json!("a".repeat(129))] {
        assert_eq!(ids(json!({ "email_id": id })), (None, None));
    }
    // A tag that is not a valid Sealpost id is ignored.
    for tag in ["short", "has--20space-and-more", "x.y.z.0123456789", ""] {
        let tags = json!({ "sealpost_id": tag });
        assert_eq!(ids(json!({ "tags": tags })), (mail.clone(), None), "{tag}");
    }
    // Without tags, our id is read from the `Message-ID` header.
    let message_id = format!("<{OUTBOX_ID}.production@mail.example.com>");
    let of_staging = format!("<{OUTBOX_ID}.staging@mail.example.com>");
    for headers in [
        json!([{ "name": "Message-ID", "value": message_id }]),
        json!([{ "name": "X-A", "value": "1" }, { "name": "message-id", "value": message_id }]),
        json!({ "MESSAGE-ID": message_id }),
        json!({ "Message-Id": format!(" {message_id} ") }),
    ] {
        let changes = json!({ "tags": null, "headers": headers });
        assert_eq!(ids(changes), (mail.clone(), ours.clone()), "{headers}");
        // The tag takes precedence over the header.
        let tags = json!({ "sealpost_id": "inv_9876543210" });
        let changes = json!({ "tags": tags, "headers": headers });
        assert_eq!(ids(changes).1.as_deref(), Some("inv_9876543210"));
        let foreign = json!({ "tags": { "sealpost_env": "staging" }, "headers": headers });
        assert_eq!(
            read_value(&event("email.sent", &foreign)),
            ParsedEvent::OtherEnvironment
        );
    }
    // Another environment may use a copy of our database, and so have the same mail ids.
    let copied = json!({ "tags": null, "headers": { "Message-ID": of_staging } });
    assert_eq!(read_value(&event("email.sent", &copied)), ParsedEvent::OtherEnvironment);
    // A header in any other format than `<id.environment@domain>` is ignored.
    for value in [
        OUTBOX_ID.to_owned(),
        format!("<{OUTBOX_ID}>"),
        format!("{OUTBOX_ID}@a"),
        format!("<{OUTBOX_ID}@mail.example.com>"),
        format!("<{OUTBOX_ID}.production@a@b>"),
        "<@a>".to_owned(),
        "<a b@c>".to_owned(),
    ] {
        let changes = json!({ "tags": null, "headers": { "Message-ID": value } });
        assert_eq!(ids(changes), (mail.clone(), None), "{value}");
    }
}

#[test]
fn unknown_event_types_about_other_programs_mails_are_ignored() {
    let others = json!({ "tags": null, "headers": null });
    assert_eq!(
        read_value(&event("email.teleported", &others)),
        ParsedEvent::NotAboutAMail
    );
    let tagged = json!({ "tags": { "plan": "pro" } });
    assert_eq!(
        read_value(&event("email.teleported", &tagged)),
        ParsedEvent::NotAboutAMail
    );
}

#[test]
fn debug_shows_no_address() {
    let shown = format!("{:?}", parse_mail_event("email.bounced", &json!({})));
    assert!(!shown.contains("example.com"), "{shown}");
}
