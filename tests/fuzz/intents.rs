//! Fuzzes the parsing of `POST /v1/intents`, in which an app submits mails as `{"intents": [...]}`.
//!
//! An accepted request must be within all limits, storable and sendable. An error must not echo the request's values,
//! which the tests detect with the marker `MARK`.

use base64::Engine as _;
use proptest::prelude::*;
use sealpost::mail::intent::{DELAY_MS_MAX, FamilyShape, INTENTS_MAX, Intent, parse_intents};
use sealpost::mail::json::{self, DATA_DEPTH_MAX, VALUES_MAX};
use sealpost::mail::message::attachment::{ATTACHMENT_BYTES_MAX, ATTACHMENTS_MAX, Attachment, FILE_NAME_CHARS_MAX};
use sealpost::mail::message::content::{Body, CONTENT_BYTES_MAX, MailContent, STORED_BYTES_MAX};
use sealpost::mail::message::tags::USER_TAGS_MAX;
use sealpost::mail::problem::{FIELD_ERRORS_MAX, Problem};
use sealpost::mail::proof::canonical::canonical;
use sealpost::mail::proof::identity::{Identity, KEY_TEXT_BYTES_MAX, KeyValue};
use sealpost::mail::proof::keys::{KeyRing, business_key, fingerprint};
use sealpost::mail::time::quiet::is_zone_name;
use sealpost::provider::build_request;
use sealpost::provider::resend::Resend;
use sealpost::render::{Draft, Sender};
use serde_json::{Value, json};

use crate::document::{apply_mutations, mutations};
use crate::hostile::{self, MARK};

/// The member names that mutations may insert.
pub const NAMES: &[&str] = &[
    "intents",
    "family",
    "key",
    "idempotencyKey",
    "revision",
    "to",
    "data",
    "content",
    "tags",
    "notBefore",
    "notAfter",
    "businessAt",
    "delay",
    "timeZone",
    "locale",
    "email",
    "name",
    "subject",
    "html",
    "text",
    "from",
    "replyTo",
    "headers",
    "companyId",
    "inviteeId",
    "attachments",
    "filename",
    "contentType",
    "contentId",
    "cc",
    "bcc",
];

/// The longest path of an invalid field: five segments, each a slash and 64 bytes that escaping can double.
const PATH_BYTES_MAX: usize = 5 * (2 * 64 + 1);

/// Two families. `invitation` has a template, and is sent 72 to 24 hours before its `businessAt`.
/// `notice` takes finished content and attachments.
pub fn families() -> Vec<FamilyShape> {
    let family = |name: &str, key_fields: &[&str], has_template| FamilyShape {
        name: name.to_owned(),
        prefix: name.chars().take(3).collect(),
        key_fields: key_fields.iter().map(|field| (*field).to_owned()).collect(),
        has_template,
        window_hours: (name == "invitation").then_some((-72, -24)),
        attachments: !has_template,
        ..FamilyShape::default()
    };
    vec![
        family("invitation", &["companyId", "inviteeId"], true),
        family("notice", &["noticeId"], false),
    ]
}

pub fn request() -> Value {
    json!({ "intents": [
        {
            "family": "invitation", "key": { "inviteeId": "u9", "companyId": 7 }, "revision": 1,
            "to": { "email": "Reader@b\u{fc}cher.example", "name": "Ada, VP" },
            "data": { "name": "Ada", "list": [1, 0.1, -2, { "x": null }], "deep": { "a": { "b": { "c": "d" } } } },
            "tags": { "plan": "pro", "user": "a@b" }, "notBefore": "-PT71H",
            "businessAt": "2026-02-01T00:00:00Z", "delay": 60000, "timeZone": "UTC", "locale": "de-AT",
        },
        {
            "family": "notice", "idempotencyKey": "order 7", "to": "Ada <a@b.example>",
            "cc": ["c@b.example", { "email": "d@b.example" }], "bcc": "e@b.example",
            "content": {
                "subject": "Hello", "text": "Hi", "html": "<p>Hi</p>", "from": "Team <t@b.example>",
                "replyTo": { "email": "r@b.example" }, "headers": { "X-A": "1", "References": "<1@b.example>" },
            },
            "notAfter": "2026-03-01T00:00:00+01:00",
            "attachments": [
                { "filename": "a.pdf", "contentType": "application/pdf", "content": "QUJD" },
                { "filename": "b \u{e9}.csv", "content": "QQ==", "contentId": "b" },
            ],
        },
    ]})
}

/// Asserts the invariants of every accepted request.
fn assert_valid(intents: &[Intent]) -> Result<(), TestCaseError> {
    prop_assert!((1..=INTENTS_MAX).contains(&intents.len()));
    for intent in intents {
        let stored = intent.content.to_json();
        let bytes_max = if matches!(intent.content.body, Body::Data(_)) {
            CONTENT_BYTES_MAX
        } else {
            STORED_BYTES_MAX
        };
        // The key has a limit of its own.
        let mut counted = intent.content.clone();
        counted.key = None;
        prop_assert!(counted.to_json().len() <= bytes_max && intent.content.tags.len() <= USER_TAGS_MAX);
        prop_assert_eq!(intent.content.attachments, intent.attachments.len());
        assert_valid_attachments(&intent.attachments)?;
        let read = MailContent::from_json(&stored);
        prop_assert!(
            read.as_ref() == Ok(&intent.content),
            "the content changed when it was read back: {stored}"
        );
        prop_assert_eq!(canonical(&json::read(stored.as_bytes()).unwrap()), stored);
        // An app identifies a mail by one `idempotencyKey` (`Caller`), or by the fields of `key` (`Tuple`).
        match &intent.identity {
            Identity::Caller(key) => prop_assert!(!key.is_empty() && !key.contains(char::is_control)),
            Identity::Tuple(parts) => {
                for (_, value) in parts {
                    match value {
                        KeyValue::Text(text) => prop_assert!((1..=KEY_TEXT_BYTES_MAX).contains(&text.len())),
                        KeyValue::Integer(_) => {}
                    }
                }
            }
        }
        prop_assert!(
            intent
                .not_before
                .is_none_or(|start| intent.not_after.is_none_or(|end| start < end))
        );
        // The effective sending window combines the requested times with the family's.
        let (opens, closes) = (intent.window.opens, intent.window.closes);
        prop_assert!(opens.is_none_or(|start| closes.is_none_or(|end| start < end)));
        prop_assert!(
            intent.not_before <= opens,
            "the window is no wider than it was asked for"
        );
        prop_assert!(
            intent
                .not_after
                .is_none_or(|end| closes.is_some_and(|closes| closes <= end))
        );
        prop_assert!(
            intent
                .delay
                .is_none_or(|delay| delay.as_millis() <= u128::from(DELAY_MS_MAX))
        );
        prop_assert!(intent.content.time_zone.as_deref().is_none_or(is_zone_name));
        prop_assert!(hostile::debug_hides_input(&intent));
        assert_sendable(intent)?;
    }
    Ok(())
}

/// Asserts that attachments survive being stored and read, have safe file names, and are within the limits.
fn assert_valid_attachments(attachments: &[Attachment]) -> Result<(), TestCaseError> {
    prop_assert!(attachments.len() <= ATTACHMENTS_MAX);
    let stored: Vec<String> = attachments.iter().map(Attachment::to_json).collect();
    let read = Attachment::list_from_json(&format!("[{}]", stored.join(",")));
    prop_assert!(read.as_deref() == Ok(attachments));
    let mut bytes = 0;
    for attachment in attachments {
        let name = &attachment.file_name;
        prop_assert!((1..=FILE_NAME_CHARS_MAX).contains(&name.chars().count()), "{name:?}");
        prop_assert!(
            !name.contains(|one: char| one.is_control() || "/\\".contains(one)),
            "{name:?}"
        );
        let content = base64::engine::general_purpose::STANDARD.decode(attachment.content.base64().unwrap());
        prop_assert!(
            content.as_ref().is_ok_and(|content| !content.is_empty()),
            "{:?}",
            attachment
        );
        bytes += content.map_or(0, |content| content.len());
    }
    prop_assert!(bytes <= ATTACHMENT_BYTES_MAX);
    Ok(())
}

/// Asserts that an accepted intent without a template yields a provider request. A failure at that stage would come too
/// late for the app to fix.
fn assert_sendable(intent: &Intent) -> Result<(), TestCaseError> {
    let Body::Ready(ready) = &intent.content.body else {
        return Ok(());
    };
    let sender = Sender {
        from: "Us <us@b.example>".to_owned(),
        reply_to: None,
        environment: "test".to_owned(),
        message_id: true,
        company: "Us".to_owned(),
    };
    let draft = Draft {
        date: sealpost::mail::time::Millis::new(0),
        content: &intent.content,
        family: None,
        template: None,
        outbox_id: "ntc_0123456789",
        unsubscribe: Some("https://mail.example/v1/unsubscribe/x"),
        attachments: &intent.attachments,
    };
    let body = build_request(&Resend, &sender, &draft);
    prop_assert!(body.is_ok(), "{:?}", body);
    let sent: Value = serde_json::from_str(&body.unwrap()).unwrap();
    prop_assert_eq!(sent["subject"].as_str(), Some(ready.subject.as_str()));
    prop_assert_eq!(sent["html"].as_str(), ready.html.as_deref());
    prop_assert_eq!(sent["text"].as_str(), ready.text.as_deref());
    prop_assert_eq!(
        sent["attachments"].as_array().map_or(0, Vec::len),
        intent.attachments.len()
    );
    Ok(())
}

/// Asserts that an error echoes only field names: in its path, truncated and in ASCII.
fn assert_no_echo(problem: &Problem) -> Result<(), TestCaseError> {
    prop_assert!([400, 413, 422].contains(&problem.code.status()));
    prop_assert!(problem.errors.len() <= FIELD_ERRORS_MAX);
    prop_assert!(problem.code.status() == 413 || !problem.errors.is_empty());
    for error in &problem.errors {
        prop_assert!(!error.code.as_str().contains(MARK) && !error.detail.contains(MARK));
        prop_assert!(error.path.len() <= PATH_BYTES_MAX, "{}", error.path.len());
        prop_assert!(error.path.is_empty() || error.path.starts_with('/'));
        prop_assert!(
            error.path.bytes().all(|byte| matches!(byte, b' '..=b'~')),
            "{}",
            error.path
        );
    }
    prop_assert!(!problem.to_string().contains(MARK));
    Ok(())
}

/// Generates values near the limits on depth, count and size.
fn large() -> impl Strategy<Value = Value> {
    prop_oneof![
        (1_usize..=40).prop_map(|levels| (0..levels).fold(json!(1), |inner, _| json!([inner]))),
        (VALUES_MAX - 60..VALUES_MAX + 5).prop_map(|values| json!(vec![0; values])),
        (CONTENT_BYTES_MAX - 200..CONTENT_BYTES_MAX + 5).prop_map(|bytes| json!("a".repeat(bytes))),
        // JSON escapes this character as six bytes.
        (CONTENT_BYTES_MAX / 6 - 50..CONTENT_BYTES_MAX / 6 + 5).prop_map(|times| json!("\u{1}".repeat(times))),
    ]
}

proptest! {
    #[test]
    fn a_mutated_request_is_valid_or_gets_field_errors(mutations in mutations(NAMES)) {
        let body = apply_mutations(&request(), &mutations);
        match parse_intents(&body, &[], &families()) {
            Ok(intents) => assert_valid(&intents)?,
            Err(problem) => assert_no_echo(&problem)?,
        }
    }

    #[test]
    fn errors_never_echo_values(mutations in mutations(NAMES), member in prop::sample::select(NAMES), at in 0_usize..2) {
        // Errors may echo field names, so the marker must occur only in values. If a mutation uses it as a name, that
        // name is replaced or the case is skipped.
        let mut request = request();
        request["intents"][at][member] = json!(format!("a{MARK}\n"));
        let body = String::from_utf8_lossy(&apply_mutations(&request, &mutations)).replace(&format!("\"{MARK}\":"), "\"x\":");
        if let Err(problem) = parse_intents(body.as_bytes(), &[], &families())
            && !body.contains(&format!("{MARK}\\n\":")) && !body.contains(&format!("{MARK}{MARK}\":"))
        {
            prop_assert!(!serde_json::to_string(&problem).unwrap().contains(MARK));
        }
    }

    #[test]
    fn the_same_request_has_the_same_keys_and_contents(mutations in mutations(NAMES)) {
        let ring = KeyRing::parse("b:YmJiYmJiYmJiYmJiYmJiYg==,a:YWFhYWFhYWFhYWFhYWFhYQ==").unwrap();
        let body = apply_mutations(&request(), &mutations);
        if let Ok(intents) = parse_intents(&body, &[], &families()) {
            // The same request with different whitespace and member order.
            let other = serde_json::to_string_pretty(&json::read(&body).unwrap()).unwrap();
            let again = parse_intents(other.as_bytes(), &[], &families()).unwrap();
            for (one, two) in intents.iter().zip(&again) {
                // The key identifies the mail, and the fingerprint its content. Both use the ring's current secret.
                let hashes = |intent: &Intent| {
                    [
                        business_key(ring.primary(), &intent.family, &intent.identity, intent.revision),
                        fingerprint(ring.primary(), intent),
                    ]
                };
                prop_assert_eq!(hashes(one), hashes(two));
                prop_assert!(hashes(one).iter().all(|hash| hash.len() == 64));
                prop_assert!(one == two);
            }
        }
    }

    #[test]
    fn accepted_json_round_trips_through_its_canonical_form(mutations in mutations(NAMES)) {
        let body = apply_mutations(&request(), &mutations);
        if let Ok(value) = json::read(&body) {
            let text = canonical(&value);
            prop_assert_eq!(&json::read(text.as_bytes()).unwrap(), &value, "{}", text);
            prop_assert_eq!(canonical(&json::read(text.as_bytes()).unwrap()), text);
        }
    }
}

proptest! {
    // Large inputs are slow, so run an eighth of the usual cases.
    #![proptest_config(ProptestConfig { cases: ProptestConfig::default().cases / 8, ..ProptestConfig::default() })]

    #[test]
    fn large_values_are_within_the_limits_or_refused(value in large(), (at, member) in prop::sample::select(vec![(0_usize, "data"), (1, "content"), (0, "tags"), (0, "to")])) {
        let mut request = request();
        request["intents"][at][member]["name"] = value.clone();
        request["intents"][at][member]["text"] = value;
        match parse_intents(request.to_string().as_bytes(), &[], &families()) {
            Ok(intents) => {
                assert_valid(&intents)?;
                for intent in &intents {
                    let Body::Data(data) = &intent.content.body else { continue };
                    prop_assert!(depth(&Value::Object(data.clone())) <= DATA_DEPTH_MAX);
                }
            }
            Err(problem) => assert_no_echo(&problem)?,
        }
    }
}

fn depth(value: &Value) -> usize {
    match value {
        Value::Array(elements) => 1 + elements.iter().map(depth).max().unwrap_or(0),
        Value::Object(members) => 1 + members.values().map(depth).max().unwrap_or(0),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => 0,
    }
}

proptest! {
    #[test]
    fn invalid_utf8_is_refused(at in 0_usize..900, bytes in prop::collection::vec(0x80_u8..=0xff, 1..3), text in hostile::text()) {
        let mut body = request().to_string().into_bytes();
        let at = at.min(body.len());
        body.splice(at..at, text.bytes().chain(bytes));
        if std::str::from_utf8(&body).is_err() {
            prop_assert_eq!(parse_intents(&body, &[], &families()).unwrap_err().code.status() / 100, 4);
        }
    }
}
