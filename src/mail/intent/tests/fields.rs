//! Tests which recipients, deduplication keys, sending times, tags and revisions a mail request may have.
//!
//! `invitation()` is a valid request whose `key` has the fields `companyId` and `inviteeId`; `notice()` uses an
//! `idempotencyKey` instead. `with_fields` sets fields, or removes them for `None`. `errors` and `one_error` return
//! errors as `(path, code)`.

use super::*;

#[test]
fn a_mail_has_up_to_fifty_recipients() {
    let people = |count: usize| Some((0..count).map(|n| json!(format!("p{n}@b.example"))).collect());
    let mail = |to, cc, bcc| {
        with_fields(
            invitation(),
            &[("to", people(to)), ("cc", people(cc)), ("bcc", people(bcc))],
        )
    };
    assert_eq!(
        parse(&[mail(20, 20, 10)]).unwrap()[0].content.recipients.iter().count(),
        50
    );
    assert_eq!(one_error(mail(51, 0, 0)), ("/to".to_owned(), "recipients_too_many"));
    assert_eq!(one_error(mail(20, 20, 11)), ("/bcc".to_owned(), "recipients_too_many"));
    let one_more = with_fields(mail(50, 0, 0), &[("cc", Some(json!("z@b.example")))]);
    assert_eq!(one_error(one_more), ("/cc".to_owned(), "recipients_too_many"));
    let wrong = with_fields(invitation(), &[("cc", Some(json!(["Z (home) <z@b.example>", "z"])))]);
    assert_eq!(one_error(wrong), ("/cc/1".to_owned(), "address_at_missing"));
}

#[test]
fn each_address_names_one_person() {
    for (to, code) in [
        (json!([]), "address_expected"),
        (json!("A <a>, C <c@d.example>"), "address_several"),
        (json!(null), "address_expected"),
        (json!(7), "address_expected"),
        (json!(""), "address_empty"),
        (json!({"email": ""}), "address_empty"),
        (json!({"email": "Ada <a@b.example>"}), "address_malformed"),
        (json!("a@b.example\r\nBcc: z@example.com"), "address_control_character"),
    ] {
        assert_eq!(
            one_error(with_fields(invitation(), &[("to", Some(to))])),
            ("/to".to_owned(), code)
        );
    }
    assert_eq!(
        one_error(with_fields(invitation(), &[("to", None)])),
        ("/to".to_owned(), "required")
    );
    let with_cc = json!({"email": "a@b.example", "cc": "z@example.com"});
    assert_eq!(
        one_error(with_fields(invitation(), &[("to", Some(with_cc))])),
        ("/to/cc".to_owned(), "field_unknown")
    );
    let wrong_types = json!({"email": 1, "name": 2});
    assert_eq!(
        errors(with_fields(invitation(), &[("to", Some(wrong_types))])),
        [
            ("/to/email".to_owned(), "string_expected"),
            ("/to/name".to_owned(), "string_expected")
        ]
    );
}

#[test]
fn the_key_has_exactly_the_declared_fields() {
    let key = |key: Value| with_fields(invitation(), &[("key", Some(key))]);
    assert_eq!(
        errors(key(json!({"companyId": "c1", "extra": 1}))),
        [
            ("/key/extra".to_owned(), "field_unknown"),
            ("/key/inviteeId".to_owned(), "required")
        ]
    );
    // Both declared fields are missing.
    assert_eq!(errors(key(json!({}))).len(), 2);
    for value in [
        json!(null),
        json!(true),
        json!(1.5),
        json!(u64::MAX),
        json!([1]),
        json!({}),
    ] {
        assert_eq!(
            one_error(key(json!({"companyId": "c1", "inviteeId": value}))),
            ("/key/inviteeId".to_owned(), "key_part_expected")
        );
    }
    // A key's field may have up to 2,048 bytes.
    for value in [String::new(), "a\nb".to_owned(), "a".repeat(2_049)] {
        assert_eq!(
            one_error(key(json!({"companyId": "c1", "inviteeId": value}))),
            ("/key/inviteeId".to_owned(), "key_part_invalid")
        );
    }
    assert_eq!(one_error(key(json!("c1"))), ("/key".to_owned(), "object_expected"));
}

#[test]
fn exactly_one_of_key_and_idempotency_key_is_required() {
    let both = with_fields(invitation(), &[("idempotencyKey", Some(json!("k")))]);
    assert_eq!(one_error(both), ("/key".to_owned(), "identity_required"));
    assert_eq!(
        one_error(with_fields(invitation(), &[("key", None)])),
        ("/key".to_owned(), "identity_required")
    );
    // The kind of mail `keyless` declares no key fields.
    let keyless = with_fields(
        invitation(),
        &[("family", Some(json!("keyless"))), ("key", Some(json!({})))],
    );
    assert_eq!(one_error(keyless), ("/key".to_owned(), "key_not_declared"));
    for value in ["", " ", "a\nb", &"k".repeat(2_049)] {
        assert_eq!(
            one_error(with_fields(notice(), &[("idempotencyKey", Some(json!(value)))])),
            ("/idempotencyKey".to_owned(), "idempotency_key_invalid")
        );
    }
    assert!(
        parse(&[with_fields(
            notice(),
            &[("idempotencyKey", Some(json!("k".repeat(256))))]
        )])
        .is_ok()
    );
}

#[test]
fn an_empty_window_or_an_invalid_time_is_refused() {
    let window = |from: &str, to: &str| {
        with_fields(
            invitation(),
            &[("notBefore", Some(json!(from))), ("notAfter", Some(json!(to)))],
        )
    };
    for (intent, path, code) in [
        (
            window("2026-02-01T00:00:00Z", "2026-02-01T00:00:00Z"),
            "/notAfter",
            "window_empty",
        ),
        (
            window("2026-02-01T00:00:00", "2026-03-01T00:00:00Z"),
            "/notBefore",
            "time_without_offset",
        ),
        (window("tomorrow", "2026-03-01T00:00:00Z"), "/notBefore", "time_invalid"),
        (
            window("1969-01-01T00:00:00Z", "2026-03-01T00:00:00Z"),
            "/notBefore",
            "time_out_of_range",
        ),
        (
            with_fields(invitation(), &[("notAfter", Some(json!(1_800_000_000)))]),
            "/notAfter",
            "string_expected",
        ),
    ] {
        assert_eq!(one_error(intent), (path.to_owned(), code));
    }
    // A window in the past is valid, because a repeat of an old request must still be recognised as a duplicate.
    assert!(parse(&[window("2025-01-01T00:00:00Z", "2025-02-01T00:00:00Z")]).is_ok());
}

#[test]
fn tags_and_revision_are_bounded() {
    let tags = |tags: Value| with_fields(invitation(), &[("tags", Some(tags))]);
    let numbered = |count: usize| {
        (0..count)
            .map(|index| (format!("t{index}"), json!("v")))
            .collect::<serde_json::Map<_, _>>()
    };
    // The provider allows 75 tags, and Sealpost adds two of its own.
    assert!(parse(&[tags(json!(numbered(73)))]).is_ok());
    assert_eq!(
        one_error(tags(json!(numbered(74)))),
        ("/tags".to_owned(), "tags_too_many")
    );
    assert!(parse(&[tags(json!({"t": "v".repeat(256)}))]).is_ok());
    assert_eq!(
        one_error(tags(json!({"t": "v".repeat(257)}))),
        ("/tags/t".to_owned(), "tag_invalid")
    );
    assert_eq!(one_error(tags(json!({"": "v"}))), ("/tags/".to_owned(), "tag_invalid"));
    assert_eq!(
        one_error(tags(json!({"t": ["v"]}))),
        ("/tags/t".to_owned(), "string_expected")
    );
    for revision in [json!(-1), json!(1.0), json!("1"), json!(4_294_967_296_u64)] {
        assert_eq!(
            one_error(with_fields(invitation(), &[("revision", Some(revision))])),
            ("/revision".to_owned(), "revision_invalid")
        );
    }
}

#[test]
fn a_mail_goes_to_several_people_only_if_the_app_lists_them() {
    let code = |field, to| with_fields(notice(), &[(field, Some(to))]);
    for field in ["to", "cc", "bcc"] {
        for typed in ["kim@b.example, eve@b.example", "eve@b.example; Kim <kim@b.example>"] {
            assert_eq!(one_error(code(field, json!(typed))).1, "address_several");
            assert_eq!(one_error(code(field, json!([typed]))).1, "address_several");
        }
        assert!(
            parse(&[code(
                field,
                json!(["Lee, Kim (Finance) <kim@b.example>", "bo@b.example,"])
            )])
            .is_ok()
        );
    }
}

#[test]
fn a_valid_intent_is_not_normalised() {
    // `/emails` would trim this name, and read these tags as one.
    let (to, tags) = (json!("\u{a0}Kim <kim@b.example>"), json!({"name": "a", "value": "b"}));
    let intent = with_fields(notice(), &[("to", Some(to)), ("tags", Some(tags))]);
    let content = parse(&[intent]).unwrap().remove(0).content;
    assert_eq!(content.recipients.first().name.as_deref(), Some("\u{a0}Kim"));
    assert_eq!(content.tags.len(), 2);
}

#[test]
fn a_backfill_takes_the_same_recipients() {
    let backfill = |to: &str| {
        let intent = with_fields(notice(), &[("to", Some(json!(to)))]);
        let body = json!({"batch": "b", "mode": "backfill", "intents": [intent]});
        parse_replay(body.to_string().as_bytes(), &[], &families()).unwrap()
    };
    assert!(backfill("Kim (Finance) <kim@b.example>") == backfill("\"Kim (Finance)\" <kim@b.example>"));
}

#[test]
fn a_language_or_zone_that_cannot_be_read_is_left_out() {
    let with = |value: &Value| {
        let fields = ["locale", "timeZone"].map(|name| (name, Some(value.clone())));
        parse(&[with_fields(invitation(), &fields)]).unwrap().remove(0)
    };
    let plain = with(&Value::Null);
    assert!(plain.notes.is_empty());
    let expected = Intent {
        notes: vec![Cause::LocaleLeftOut, Cause::TimeZoneLeftOut],
        ..plain
    };
    let values = json!([
        "", " ", "*", "C", "undefined", "null", "en-US,en;q=0.9", "en-US@posix", "de_DE.UTF-8", "German", "de\u{0}",
        "Etc/Unknown", "+02:00", "GMT+5", "x".repeat(1_000_000), -120, true, ["de", "en"], { "id": "UTC" },
    ]);
    for (index, value) in values.as_array().unwrap().iter().enumerate() {
        assert_eq!(with(value), expected, "{index}");
    }
    // Each field is judged by itself.
    let mixed = with(&json!("en_US"));
    assert_eq!(mixed.content.locale.as_deref(), Some("en-US"));
    assert_eq!(mixed.notes, [Cause::TimeZoneLeftOut]);
}
