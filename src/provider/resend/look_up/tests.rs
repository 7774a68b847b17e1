//! Tests the parsing of Resend's records of sent mails, and how a record is matched to one of our mails.

use core::time::Duration;

use proptest::prelude::*;
use serde_json::json;

use super::*;
use crate::provider::look_up::IsOurs;

const ID: &str = "49a3999c-0ce1-4ea6-ab68-afcd6dc2e794";

/// Builds a response with `Retry-After: 7`.
fn response_of(status: u16, body: &str) -> CallResult {
    CallResult::Response {
        status,
        headers: crate::provider::retry_after::as_headers(Some("7")),
        body: Some(body.as_bytes().to_vec()),
    }
}

fn parse_found_record(body: &Json) -> ProviderRecord {
    let LookUpResult::Found(mail) = mail(&response_of(200, &body.to_string()), Millis::new(0)) else {
        panic!("no mail: {body}")
    };
    mail
}

#[test]
fn a_record_is_parsed_despite_unknown_or_missing_members() {
    let parsed = parse_found_record(&json!({
        "object": "email", "id": ID, "message_id": "<ntc_10000.test@x.example>", "to": ["a@b.example"], "from": "c@d.example",
        "created_at": "2023-04-03 22:13:42.674981+00", "subject": "S", "html": null, "bcc": null, "new": [1],
        "tags": [{ "name": "sealpost_env", "value": "test" }, { "name": "sealpost_id", "value": "ntc_10000" }, 7],
    }));
    assert_eq!(parsed.id, ID);
    assert_eq!(parsed.to, ["a@b.example"]);
    assert_eq!(parsed.subject.as_deref(), Some("S"));
    assert_eq!(parsed.created_at.unwrap().to_string(), "2023-04-03T22:13:42.674Z");
    assert_eq!(parsed.outbox_id.as_deref(), Some("ntc_10000"));
    assert_eq!(parsed.environment.as_deref(), Some("test"));
    let bare = parse_found_record(&json!({ "id": ID, "to": "a@b.example", "subject": null, "tags": null }));
    assert_eq!(bare.to, ["a@b.example"]);
    assert!(!bare.has_tags && bare.subject.is_none() && bare.created_at.is_none());
    let object =
        parse_found_record(&json!({ "id": ID, "tags": { "sealpost_id": "ntc_10000", "sealpost_env": "test" } }));
    assert_eq!(object.is_of("ntc_10000", "test"), IsOurs::Yes);
}

#[test]
fn times_come_in_two_spellings() {
    for (text, unix_ms) in [
        ("2023-04-03 22:13:42.674981+00", Some(1_680_560_022_674)),
        ("2023-04-03 22:13:42+00", Some(1_680_560_022_000)),
        ("2023-04-04 00:13:42+02", Some(1_680_560_022_000)),
        ("2023-04-03 22:13:42.674981+00:00", Some(1_680_560_022_674)),
        ("2023-04-03T22:13:42.674Z", Some(1_680_560_022_674)),
        ("2023-04-03T22:13:42", None),
        ("2023-04-03", None),
        ("yesterday", None),
        ("", None),
    ] {
        assert_eq!(read_time(text).map(Millis::get), unix_ms, "{text}");
    }
}

#[test]
fn only_our_tags_or_our_message_id_make_a_mail_ours() {
    let tagged = |id: &str, environment: &str| {
        json!({ "id": ID, "message_id": "<x@provider>",
            "tags": [{ "name": "sealpost_id", "value": id }, { "name": "sealpost_env", "value": environment }] })
    };
    let with_message_id = |header: &str| json!({ "id": ID, "message_id": header });
    let with_our_message_id =
        |tags: &Json| json!({ "id": ID, "message_id": "<ntc_10000.test@x.example>", "tags": tags });
    // We look for the mail `ntc_10000` of the environment `test`. Without tags, a Message-ID that does not match is
    // inconclusive, because Resend may have replaced ours.
    let cases = [
        (tagged("ntc_10000", "test"), IsOurs::Yes),
        (tagged("ntc_20000", "test"), IsOurs::No),
        (tagged("ntc_10000", "staging"), IsOurs::No),
        (json!({ "id": ID, "tags": { "sealpost_id": "ntc_10000" } }), IsOurs::No),
        (json!({ "id": ID, "tags": { "topic": "x" } }), IsOurs::No),
        (with_message_id("<ntc_10000.test@sealpost.example>"), IsOurs::Yes),
        (with_message_id(" ntc_10000.test@sealpost.example "), IsOurs::Yes),
        (with_message_id("<ntc_20000.test@sealpost.example>"), IsOurs::CannotSay),
        (
            with_message_id("<ntc_10000.staging@sealpost.example>"),
            IsOurs::CannotSay,
        ),
        (with_message_id("<ntc_10000@sealpost.example>"), IsOurs::CannotSay),
        (with_message_id("<ntc_10000.test@>"), IsOurs::CannotSay),
        (with_message_id("<xntc_10000.test@sealpost.example>"), IsOurs::CannotSay),
        (json!({ "id": ID }), IsOurs::CannotSay),
        (with_our_message_id(&json!({ "sealpost_env": "staging" })), IsOurs::No),
        // If only one of our two tags is present, the Message-ID does not make up for the other.
        (with_our_message_id(&json!({ "sealpost_env": "test" })), IsOurs::No),
        (with_our_message_id(&json!({ "sealpost_id": "ntc_10000" })), IsOurs::No),
        (
            with_our_message_id(&json!({ "sealpost_id": "ntc_20000", "sealpost_env": "test" })),
            IsOurs::No,
        ),
        (with_our_message_id(&json!({ "topic": "x" })), IsOurs::Yes),
        (with_our_message_id(&json!({})), IsOurs::Yes),
    ];
    for (body, ours) in cases {
        assert_eq!(parse_found_record(&body).is_of("ntc_10000", "test"), ours, "{body}");
    }
}

#[test]
fn a_recipient_is_recognised_with_or_without_a_name() {
    let parsed = parse_found_record(&json!({ "id": ID, "to": ["\"Ada L.\" <Ada@Example.com>"], "subject": " Hello " }));
    assert!(parsed.looks_like("Ada@example.com", "Hello"));
    assert!(parsed.looks_like("Somebody <Ada@EXAMPLE.com>", "Hello"));
    assert!(!parsed.looks_like("bob@example.com", "Hello"));
    assert!(!parsed.looks_like("Ada@example.com", "Hello again"));
    assert!(!parse_found_record(&json!({ "id": ID, "to": ["a@b.example"] })).looks_like("a@b.example", ""));
}

#[test]
fn a_page_counts_what_it_cannot_read() {
    let body = json!({ "object": "list", "has_more": true, "data": [
        { "id": ID, "to": ["a@b.example"], "subject": "S", "created_at": "2023-04-03 22:13:42+00" },
        { "id": ID, "created_at": "soon" },
        { "id": "..", "created_at": "2023-04-03 22:13:42+00" },
        null,
    ] });
    let LookUpResult::Found(parsed) = page(&response_of(200, &body.to_string()), Millis::new(0)) else {
        panic!("a page")
    };
    // The first two entries have valid ids and are kept. The last three lack a valid time or id.
    assert_eq!((parsed.mails.len(), parsed.unreadable, parsed.has_more), (2, 3, true));
    assert_eq!(parsed.mails[1].created_at, None, "it can still be read whole");
}

#[test]
fn errors_and_unreadable_responses_give_no_record() {
    let wait = LookUpResult::Throttled(Duration::from_secs(7));
    // `Restricted` means that the API key may not read mails, and `NotNow` that the look-up may be retried.
    let cases = [
        (404, r#"{"statusCode":404,"name":"not_found"}"#, LookUpResult::NotFound),
        (401, r#"{"name":"restricted_api_key"}"#, LookUpResult::Restricted),
        (401, "<html>", LookUpResult::Restricted),
        (403, "error code: 1010", LookUpResult::Restricted),
        (
            400,
            r#"{"name":"validation_error","message":"API key is invalid"}"#,
            LookUpResult::Restricted,
        ),
        (
            400,
            r#"{"name":"validation_error","message":"limit"}"#,
            LookUpResult::NotNow,
        ),
        (429, r#"{"name":"rate_limit_exceeded"}"#, wait),
        (500, "", LookUpResult::NotNow),
        (302, "", LookUpResult::NotNow),
        (405, "", LookUpResult::NotNow),
        (200, "", LookUpResult::NotNow),
        (200, "{", LookUpResult::NotNow),
        (200, "[]", LookUpResult::NotNow),
        (200, r#"{"id":null}"#, LookUpResult::NotNow),
        (200, r#"{"id":"a/../b"}"#, LookUpResult::NotNow),
    ];
    for (status, body, expected) in cases {
        assert_eq!(
            mail(&response_of(status, body), Millis::new(0)),
            expected,
            "{status} {body}"
        );
    }
    assert_eq!(
        page(&response_of(200, r#"{"data":{}}"#), Millis::new(0)),
        LookUpResult::NotNow
    );
    for lost in [CallResult::TimedOut, CallResult::Disconnected] {
        assert_eq!(mail(&lost, Millis::new(0)), LookUpResult::NotNow);
    }
}

proptest! {
    #[test]
    fn arbitrary_text_neither_panics_nor_matches(time in ".{0,40}", header in ".{0,40}", to in ".{0,40}", tag in ".{0,40}") {
        let body = json!({ "id": ID, "created_at": time, "message_id": header, "to": [to], "subject": tag,
            "tags": { "sealpost_id": tag, "sealpost_env": tag } });
        let parsed = parse_found_record(&body);
        prop_assert_eq!(parsed.is_of("ntc_10000", "test") == IsOurs::Yes, false);
        let _ = parsed.looks_like("a@b.example", "S");
    }
}
