//! Tests the validation of a mail request's content: template data or ready text, header injection, size limits, and
//! which fields change the fingerprint (the hash that detects a conflicting repeat).
//!
//! `invitation()` is a valid intent with template data, and `notice()` one with ready text. `with_fields` sets fields,
//! or removes them for `None`. `errors` and `one_error` return errors as `(path, code)`.

use super::*;
use crate::mail::message::content::CONTENT_BYTES_MAX;
use crate::mail::message::ready_content::PART_BYTES_MAX;

#[test]
fn an_intent_for_a_template_is_normalised_once() {
    let intent = with_fields(
        invitation(),
        &[
            ("revision", Some(json!(4_294_967_295_u32))),
            ("tags", Some(json!({"plan": "pro \u{e4}"}))),
            ("notBefore", Some(json!("2026-02-01T09:00:00+01:00"))),
            ("notAfter", Some(json!("2026-02-01T08:00:00.001Z"))),
        ],
    );
    let intents = parse(&[intent]).unwrap();
    let [intent] = intents.as_slice() else {
        panic!("{intents:?}");
    };
    assert_eq!((intent.family.as_str(), intent.prefix.as_str()), ("invitation", "inv"));
    assert!(
        intent.identity
            == Identity::Tuple(vec![
                ("companyId".to_owned(), KeyValue::Integer(7)),
                ("inviteeId".to_owned(), KeyValue::Text("u9".to_owned())),
            ])
    );
    assert_eq!(intent.revision, u32::MAX);
    assert_eq!(intent.content.recipients.first().email, "Reader@xn--bcher-kva.example");
    assert_eq!(
        intent.content.to_json(),
        concat!(
            r#"{"data":{"name":"Ada"},"key":{"key":{"companyId":7,"inviteeId":"u9"},"revision":4294967295},"#,
            r#""tags":{"plan":"pro ä"},"to":{"email":"Reader@xn--bcher-kva.example"},"v":1}"#
        )
    );
    assert_eq!(intent.content.tags["plan"], "pro \u{e4}");
    // 2026-02-01T08:00:00Z, and one millisecond later.
    assert_eq!(intent.not_before, Some(Millis::new(1_769_932_800_000)));
    assert_eq!(intent.not_after, Some(Millis::new(1_769_932_800_001)));
}

#[test]
fn an_intent_with_ready_content_keeps_all_of_it() {
    let content = json!({
        "subject": "Hello", "html": "<p>Hi</p>", "text": "Hi\r\n\tthere", "from": "\"Ops\" <ops@b.example>",
        "replyTo": {"email": " r@b.example "}, "headers": {"X-Entity-Ref-ID": "7"}
    });
    let intent = parse(&[with_fields(notice(), &[("content", Some(content))])])
        .unwrap()
        .remove(0);
    assert!(intent.identity == Identity::Caller("order 7".to_owned()));
    assert_eq!((intent.revision, intent.content.tags.len()), (0, 0));
    assert_eq!(
        intent.content.to_json(),
        concat!(
            r#"{"content":{"from":{"email":"ops@b.example","name":"Ops"},"headers":{"X-Entity-Ref-ID":"7"},"#,
            r#""html":"<p>Hi</p>","replyTo":{"email":"r@b.example"},"subject":"Hello","text":"Hi\r\n\tthere"},"#,
            r#""key":{"idempotencyKey":"order 7","revision":0},"to":{"email":"a@b.example","name":"Ada, VP"},"v":1}"#
        )
    );
    assert!(MailContent::from_json(&intent.content.to_json()) == Ok(intent.content));
}

#[test]
fn the_family_decides_whether_data_or_content_is_required() {
    let content = Some(json!({"subject": "s", "text": "t"}));
    for (intent, expected) in [
        (
            with_fields(invitation(), &[("data", None)]),
            vec![("/data", "data_required")],
        ),
        (
            with_fields(invitation(), &[("content", content.clone())]),
            vec![("/content", "content_unexpected")],
        ),
        (
            with_fields(invitation(), &[("data", None), ("content", content)]),
            vec![("/data", "data_required"), ("/content", "content_unexpected")],
        ),
        (
            with_fields(notice(), &[("content", None)]),
            vec![("/content", "content_required")],
        ),
        (
            with_fields(notice(), &[("data", Some(json!({})))]),
            vec![("/data", "data_unexpected")],
        ),
        (
            with_fields(invitation(), &[("data", Some(json!([])))]),
            vec![("/data", "object_expected")],
        ),
        (
            with_fields(invitation(), &[("data", Some(json!(null)))]),
            vec![("/data", "data_required")],
        ),
        (
            with_fields(invitation(), &[("family", Some(json!("nobody")))]),
            vec![("/family", "family_unknown")],
        ),
        (
            with_fields(invitation(), &[("family", None)]),
            vec![("/family", "required")],
        ),
    ] {
        let expected: Vec<_> = expected
            .into_iter()
            .map(|(path, code)| (path.to_owned(), code))
            .collect();
        assert_eq!(errors(intent), expected);
    }
}

#[test]
fn content_cannot_inject_a_header() {
    let content = |content: Value| with_fields(notice(), &[("content", Some(content))]);
    for (name, value, path, code) in [
        (
            "X-A\r\nBcc",
            "z@example.com",
            "/content/headers/X-A??Bcc",
            "header_name_invalid",
        ),
        ("bCC", "z@example.com", "/content/headers/bCC", "header_reserved"),
        ("From", "z@example.com", "/content/headers/From", "header_reserved"),
    ] {
        let intent = content(json!({"subject": "s", "text": "t", "headers": {name: value}}));
        assert_eq!(one_error(intent), (path.to_owned(), code));
    }
    let reply_to = "a@example.com\nBcc: z@example.com";
    assert_eq!(
        one_error(content(json!({"subject": "s", "text": "t", "replyTo": reply_to}))),
        ("/content/replyTo".to_owned(), "address_control_character")
    );
}

#[test]
fn empty_content_and_unknown_fields_are_refused() {
    let content = |content: Value| with_fields(notice(), &[("content", Some(content))]);
    for (value, path, code) in [
        (json!({"subject": "s"}), "/content", "content_required"),
        (json!({"text": "t"}), "/content/subject", "required"),
        (
            json!({"subject": "", "text": "t"}),
            "/content/subject",
            "header_value_empty",
        ),
        (json!({"subject": "s", "text": ""}), "/content/text", "content_empty"),
        (
            json!({"subject": "s", "text": "t", "html": "\0"}),
            "/content/html",
            "content_empty",
        ),
        (
            json!({"subject": "s", "text": "t", "cc": "a@b.example"}),
            "/content/cc",
            "field_unknown",
        ),
        (
            json!({"subject": "s", "text": "t", "headers": {"X-A": [{"a": 1}]}}),
            "/content/headers/X-A",
            "string_expected",
        ),
        (json!([]), "/content", "object_expected"),
    ] {
        assert_eq!(one_error(content(value)), (path.to_owned(), code));
    }
    // One more than the limit of 100 headers.
    let headers: serde_json::Map<_, _> = (0..101).map(|index| (format!("X-{index}"), json!("1"))).collect();
    assert_eq!(
        one_error(content(json!({"subject": "s", "text": "t", "headers": headers}))),
        ("/content/headers".to_owned(), "headers_too_many")
    );
}

#[test]
fn the_size_limit_applies_to_the_stored_json() {
    let overhead = r#"{"data":{"x":""},"to":{"email":"a@b.example"},"v":1}"#.len();
    let data = |bytes: usize| {
        with_fields(
            invitation(),
            &[
                ("to", Some(json!("a@b.example"))),
                ("data", Some(json!({"x": "x".repeat(bytes)}))),
            ],
        )
    };
    assert!(parse(&[data(CONTENT_BYTES_MAX - overhead)]).is_ok());
    assert_eq!(
        one_error(data(CONTENT_BYTES_MAX - overhead + 1)),
        ("/data".to_owned(), "letter_too_large")
    );
}

#[test]
fn html_may_have_2_mib_whatever_it_holds() {
    let content = |content: Value| {
        let intent = with_fields(notice(), &[("content", Some(content))]);
        let first = |problem: Problem| (problem.errors[0].path.clone(), problem.errors[0].code.as_str());
        parse_intent(&intent, &families()).map(drop).map_err(first)
    };
    // Quotation marks double in size as JSON. One such part fits, but two exceed the 4.5 MB for a stored mail.
    let quotes = "\"".repeat(PART_BYTES_MAX);
    assert_eq!(content(json!({"subject": "s", "html": quotes})), Ok(()));
    assert_eq!(
        content(json!({"subject": "s", "html": "a".repeat(PART_BYTES_MAX + 1)})),
        Err(("/content/html".to_owned(), "letter_too_large"))
    );
    assert_eq!(
        content(json!({"subject": "s", "html": quotes, "text": quotes})),
        Err(("/content".to_owned(), "letter_too_large"))
    );
}

#[test]
fn sender_and_headers_may_be_at_the_top_level_or_in_content() {
    let head = json!({"from": "f@b.example", "replyTo": ["r@b.example"], "headers": {"List-Unsubscribe": "<https://b.example/u>"}});
    let (mut outside, mut inside) = (notice(), notice());
    for (name, value) in head.as_object().unwrap() {
        (outside[name], inside["content"][name]) = (value.clone(), value.clone());
    }
    assert!(parse(&[outside]).unwrap() == parse(&[inside.clone()]).unwrap());
    inside["from"] = json!("f@b.example");
    assert_eq!(one_error(inside), ("/from".to_owned(), "field_twice"));
    // A top-level `subject` overrides a template's, so it is invalid for a mail with ready text.
    let subject = |intent| with_fields(intent, &[("subject", Some(json!("s")))]);
    assert_eq!(one_error(subject(notice())), ("/subject".to_owned(), "field_unknown"));
    assert!(parse(&[subject(invitation())]).is_ok());
}

#[test]
fn a_long_thread_fits_into_references() {
    let header =
        |name: &str, bytes| with_fields(invitation(), &[("headers", Some(json!({ name: "a".repeat(bytes) })))]);
    assert!(parse(&[header("References", 8_192)]).is_ok());
    assert_eq!(one_error(header("References", 8_193)).1, "header_value_too_long");
}

#[test]
fn every_optional_field_changes_the_fingerprint() {
    let secret = Secret::parse("a:YWFhYWFhYWFhYWFhYWFhYQ==").unwrap();
    let (address, attachment) = (json!("a@b.example"), json!({"filename": "a", "content": "QQ=="}));
    let mut inline = attachment.clone();
    inline["contentId"] = json!("logo");
    let added = [
        ("cc", &address),
        ("bcc", &address),
        ("from", &address),
        ("replyTo", &address),
        ("subject", &address),
    ];
    let mut intents = Vec::from(added.map(|(name, value)| with_fields(invitation(), &[(name, Some(value.clone()))])));
    intents.extend([
        invitation(),
        with_fields(invitation(), &[("to", Some(json!([invitation()["to"], address])))]),
        with_fields(invitation(), &[("headers", Some(json!({"X-A": "1"})))]),
        with_fields(notice(), &[("attachments", Some(json!([attachment])))]),
        with_fields(notice(), &[("attachments", Some(json!([inline])))]),
    ]);
    let fingerprints = |intents: &[Value]| -> std::collections::BTreeSet<String> {
        parse(intents)
            .unwrap()
            .iter()
            .map(|intent| fingerprint(&secret, intent))
            .collect()
    };
    assert_eq!(fingerprints(&intents).len(), intents.len());
    // A list of one recipient and an empty `cc` are only another spelling of the same mail.
    let as_list = with_fields(
        invitation(),
        &[("to", Some(json!([invitation()["to"]]))), ("cc", Some(json!([])))],
    );
    assert_eq!(fingerprints(&[invitation(), as_list]).len(), 1);
}
