//! Tests the Cloudflare provider, which sends through the Worker's `send_email` binding: request encoding, header
//! limits, classification of responses, and event parsing.

use serde_json::{Value as Json, json};

use super::*;
use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::delivery::{BounceKind, EventKind, EventRecipients};
use crate::mail::message::content::MailContent;
use crate::mail::message::head::Head;
use crate::provider::response::ThrottleKind;
use crate::provider::{BINDING_MISSING, build_request};
use crate::render::{Draft, Sender};

#[test]
fn a_request_has_the_fields_of_the_binding() {
    let sender = Sender {
        from: "Northwind <post@example.com>".to_owned(),
        reply_to: Some("help@example.com".to_owned()),
        environment: "test".to_owned(),
        message_id: true,
        company: "Northwind".to_owned(),
    };
    let stored = json!({
        "v": 1, "to": { "name": "Ada", "email": "ada@example.net" }, "tags": { "internal": "b" },
        "content": { "subject": "Hello", "text": "Hi", "headers": { "X-Topic": "a" } },
    });
    let draft = Draft {
        date: crate::mail::time::Millis::new(0),
        content: &MailContent::from_json(&stored.to_string()).unwrap(),
        family: None,
        template: None,
        outbox_id: "ntc_01",
        unsubscribe: None,
        attachments: &[],
    };
    let body = build_request(&Cloudflare, &sender, &draft).unwrap();
    // Tags are omitted, because they could only be sent as headers that the recipient can read.
    assert_eq!(
        serde_json::from_str::<Json>(&body).unwrap(),
        json!({
            "from": { "email": "post@example.com", "name": "Northwind" },
            "to": "ada@example.net",
            "replyTo": "help@example.com",
            "subject": "Hello",
            "text": "Hi",
            "headers": { "X-Topic": "a", "X-Sealpost-Id": "ntc_01.test" },
        })
    );
}

/// The path of the first header that is refused.
fn refused_header_path(headers: &BTreeMap<String, String>, has_unsubscribe_link: bool) -> Option<String> {
    let head = &Head {
        headers: headers.clone(),
        ..Head::default()
    };
    let mail = Outline {
        head,
        has_unsubscribe_link,
        reply_addresses: 0,
        parts: None,
        attachments: &[],
    };
    Some(Cloudflare.cannot_carry(&mail)?.path)
}

#[test]
fn unsupported_headers_and_values_are_refused() {
    for (name, value, is_accepted) in [
        ("X-Any_1", "a", true),
        ("In-Reply-To", "<1@example.com>", true),
        ("x-", "a", false),
        ("X-a.b", "a", false),
        ("Received-By", "a", false),
        ("Importance", "High", true),
        ("Importance", "highest", false),
        ("precedence", "first-class", false),
        ("Auto-Submitted", "no", false),
    ] {
        let headers = BTreeMap::from([(name.to_owned(), value.to_owned())]);
        assert_eq!(
            refused_header_path(&headers, false).is_none(),
            is_accepted,
            "{name}: {value}"
        );
    }
}

#[test]
fn the_header_size_limit_includes_our_own_headers() {
    // Sixteen header lines of 1,000 bytes, one of 238, and the 146 reserved for `X-Sealpost-Id` make exactly 16 KB.
    let mut headers: BTreeMap<_, _> = (10..26)
        .map(|number| (format!("X-{number}"), "a".repeat(992)))
        .collect();
    headers.insert("X-26".to_owned(), "a".repeat(230));
    assert_eq!(refused_header_path(&headers, false), None);
    // An unsubscribe link reserves 700 more bytes, so the sixteenth header already exceeds the limit.
    assert_eq!(refused_header_path(&headers, true).as_deref(), Some("/headers/X-25"));
    headers.insert("X-26".to_owned(), "a".repeat(231));
    assert_eq!(refused_header_path(&headers, false).as_deref(), Some("/headers/X-26"));
}

/// Classifies a result (`messageId`) or an exception (`code`, `message`) of the binding. `Ambiguous` means that the
/// mail may have been sent.
fn classify_body(body: &Json) -> ProviderResponse {
    let response = CallResult::Response {
        status: 200,
        headers: Vec::new(),
        body: Some(body.to_string().into_bytes()),
    };
    Cloudflare.classify(&response, "", None, Millis::new(0)).remove(0)
}

#[test]
fn a_response_is_an_acceptance_only_with_an_id() {
    let accepted = |id: &str| ProviderResponse::Accepted {
        message_id: id.to_owned(),
    };
    assert_eq!(classify_body(&json!({ "messageId": "0101-msg" })), accepted("0101-msg"));
    // The id is normalised to the characters that the database stores.
    assert_eq!(
        classify_body(&json!({ "messageId": "<a+b@x.example>" })),
        accepted("a_b_x.example")
    );
    for body in [
        json!({}),
        json!({ "messageId": "" }),
        json!({ "messageId": 7 }),
        json!(null),
    ] {
        let code = Code::ResponseWithoutId;
        assert_eq!(
            classify_body(&body),
            ProviderResponse::Ambiguous { code, wait: None },
            "{body}"
        );
    }
}

#[test]
fn an_error_is_a_refusal_only_where_nothing_can_have_gone_out() {
    let classify_error = |code: &str| classify_body(&json!({ "code": code }));
    for code in [
        "E_VALIDATION_ERROR",
        "E_CONTENT_TOO_LARGE",
        "E_HEADERS_TOO_MANY",
        "E_RECIPIENT_SUPPRESSED",
        "E_TOO_MANY_ATTACHMENTS",
    ] {
        assert!(
            matches!(classify_error(code), ProviderResponse::Refused { .. }),
            "{code}"
        );
    }
    // This error may be our account's fault, so it must not fail the mail.
    let about_us = json!({ "code": "E_VALIDATION_ERROR", "message": "This account has no such sender" });
    assert!(matches!(classify_body(&about_us), ProviderResponse::Unexplained { .. }));
    for code in ["E_DELIVERY_FAILED", "E_INTERNAL_SERVER_ERROR", "E_NEW", ""] {
        assert!(
            matches!(classify_error(code), ProviderResponse::Ambiguous { .. }),
            "{code}"
        );
    }
    for code in [
        "E_SENDER_NOT_VERIFIED",
        "E_SENDER_DOMAIN_NOT_AVAILABLE",
        "E_SENDER_DOMAIN_NOT_CONFIGURED",
        "E_EMAIL_SENDING_NOT_READY",
        "E_ACCOUNT_SUSPENDED",
        "E_RECIPIENT_NOT_ALLOWED",
        "E_RECIPIENT_PLAN_RESTRICTED",
        BINDING_MISSING,
    ] {
        let has_remedy = |ours: Code| Cloudflare.remedy(ours.as_str()).is_some();
        assert!(
            matches!(classify_error(code), ProviderResponse::Misconfigured { code } if has_remedy(code)),
            "{code}"
        );
    }
    for (code, wanted) in [
        ("E_RATE_LIMIT_EXCEEDED", ThrottleKind::Rate),
        ("E_DAILY_LIMIT_EXCEEDED", ThrottleKind::Day),
    ] {
        assert!(
            matches!(classify_error(code), ProviderResponse::Throttled { kind, .. } if kind == wanted),
            "{code}"
        );
    }
}

#[test]
fn an_error_without_a_code_is_ambiguous_unless_its_message_is_known() {
    let classify_error = |message: &str| classify_body(&json!({ "code": null, "message": message }));
    for (message, code) in [
        ("email to ada@example.net not allowed", "E_RECIPIENT_NOT_ALLOWED"),
        ("email from post@example.com not allowed", "E_SENDER_NOT_VERIFIED"),
        (
            "The RPC receiver does not implement the method \"send\".",
            BINDING_MISSING,
        ),
    ] {
        assert_eq!(
            classify_error(message),
            classify_body(&json!({ "code": code })),
            "{message}"
        );
    }
    for message in ["Network connection lost.", "not allowed", ""] {
        assert!(
            matches!(classify_error(message), ProviderResponse::Ambiguous { .. }),
            "{message}"
        );
    }
}

#[test]
fn events_are_read() {
    let event = |kind: &str, extra_payload: &Json| {
        let mut payload =
            json!({ "eventId": "0190", "messageId": "m-1", "recipient": "Ada@Example.net", "subject": "Hello" });
        payload
            .as_object_mut()
            .unwrap()
            .extend(extra_payload.as_object().unwrap().clone());
        let body = json!({
            "type": format!("cf.email.sending.message.{kind}"),
            "payload": payload,
            "metadata": { "eventTimestamp": "2026-06-01T02:48:57.132Z" },
        });
        match Cloudflare.parse_event(body.to_string().as_bytes(), "test") {
            ParsedEvent::Delivery(event) => event,
            ParsedEvent::OtherEnvironment | ParsedEvent::NotAboutAMail | ParsedEvent::NotUnderstood(_) => {
                panic!("{kind}")
            }
        }
    };
    let plain = json!({});
    // (Cloudflare's event name, extra payload, expected event type, expected bounce kind)
    for (kind, extra_payload, event_type, bounce) in [
        ("delivered", &plain, EventKind::Delivered, None),
        ("deferred", &plain, EventKind::Delayed, None),
        ("complained", &plain, EventKind::Complained, None),
        ("failed", &plain, EventKind::Failed, None),
        ("rejected", &plain, EventKind::Failed, None),
        (
            "rejected",
            &json!({ "rejection": { "reason": "suppressed" } }),
            EventKind::Suppressed,
            None,
        ),
        (
            "bounced",
            &json!({ "bounce": { "type": "hard" } }),
            EventKind::Bounced,
            Some(BounceKind::Permanent),
        ),
        (
            "bounced",
            &json!({ "bounce": { "type": "soft" } }),
            EventKind::Bounced,
            Some(BounceKind::Transient),
        ),
    ] {
        let read = event(kind, extra_payload);
        assert_eq!((read.event_type, read.bounce), (event_type, bounce), "{kind}");
        assert_eq!(
            (read.message_id.as_str(), read.event_id.as_deref()),
            ("m-1", Some("0190"))
        );
        assert!(matches!(&read.recipients, EventRecipients::One(address) if address.lowercase() == "ada@example.net"));
    }
    for (body, wanted) in [
        (json!({ "type": "cf.r2.object.created" }), ParsedEvent::NotAboutAMail),
        (
            json!({ "type": "cf.email.sending.message.new" }),
            ParsedEvent::NotUnderstood("receipt_type_unknown"),
        ),
        (
            json!({ "type": "cf.email.sending.message.delivered" }),
            ParsedEvent::NotUnderstood("receipt_time_invalid"),
        ),
        (json!([]), ParsedEvent::NotUnderstood("receipt_unreadable")),
    ] {
        assert_eq!(
            Cloudflare.parse_event(body.to_string().as_bytes(), "test"),
            wanted,
            "{body}"
        );
    }
}
