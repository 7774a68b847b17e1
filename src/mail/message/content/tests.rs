//! Tests the JSON in which a mail's content is stored. Mails outlive a deployment, so the format must stay fixed.

use serde_json::json;

use super::*;
use crate::mail::message::address::parse;

fn with_data(data: Value) -> MailContent {
    let stored = r#"{"v":1,"to":{"email":"ada@b.example","name":"Ada"},"data":{},"tags":{"plan":"pro"}}"#;
    MailContent {
        body: Body::Data(data.as_object().unwrap().clone()),
        ..MailContent::from_json(stored).unwrap()
    }
}

fn with_content() -> MailContent {
    MailContent {
        recipients: parse("ada@b.example").unwrap().into(),
        head: Head {
            reply_to: vec![parse("r@b.example").unwrap()],
            headers: [("X-A".to_owned(), "1".to_owned())].into(),
            ..Head::default()
        },
        body: Body::Ready(ReadyContent::from_stored(&json!({ "subject": "Hi", "text": "t" })).into()),
        tags: BTreeMap::new(),
        attachments: 2,
        ..with_data(json!({}))
    }
}

fn with_zone() -> MailContent {
    MailContent {
        time_zone: Some("Europe/Kiev".to_owned()),
        ..with_data(json!({}))
    }
}

fn with_secret() -> MailContent {
    MailContent {
        secret: [("code".to_owned(), "81 \"27\"".to_owned())].into(),
        ..with_data(json!({ "a": 1 }))
    }
}

#[test]
fn the_reply_address_survives_a_round_trip() {
    let content = MailContent {
        head: Head {
            reply_to: vec![parse("Eve <eve@b.example>").unwrap()],
            ..Head::default()
        },
        ..with_data(json!({}))
    };
    let text = content.to_json();
    assert!(text.contains(r#""replyTo":{"email":"eve@b.example","name":"Eve"}"#));
    assert!(MailContent::from_json(&text) == Ok(content));
}

#[test]
fn secrets_are_stored_separately_and_merged_into_the_template_data() {
    let content = with_secret();
    assert!(content.to_json().contains(r#""secret":{"code":"81 \"27\""}"#));
    assert_eq!(content.secret_json().unwrap(), r#"{"code":"81 \"27\""}"#);
    assert_eq!(with_content().secret_json(), None);
    let data = json!({ "a": 1 });
    assert_eq!(
        content.template_data(data.as_object().unwrap()),
        json!({ "a": 1, "secret": { "code": "81 \"27\"" } })
    );
}

#[test]
fn the_stored_form_is_fixed() {
    assert_eq!(
        with_data(json!({"b": 1, "a": null})).to_json(),
        r#"{"data":{"a":null,"b":1},"tags":{"plan":"pro"},"to":{"email":"ada@b.example","name":"Ada"},"v":1}"#
    );
    assert_eq!(
        with_content().to_json(),
        r#"{"attachments":2,"content":{"headers":{"X-A":"1"},"replyTo":{"email":"r@b.example"},"subject":"Hi","text":"t"},"to":{"email":"ada@b.example"},"v":1}"#
    );
}

#[test]
fn the_stored_form_of_a_whole_message_is_fixed() {
    let text = r#"{"bcc":[{"email":"d@b.example"}],"cc":[{"email":"c@b.example"}],"data":{},"from":{"email":"f@b.example"},"headers":{"X-A":"1"},"moreTo":[{"email":"b@b.example"}],"plainTags":true,"replyTo":[{"email":"r@b.example"},{"email":"s@b.example"}],"subject":"s","to":{"email":"a@b.example"},"v":1}"#;
    let content = MailContent::from_json(text).unwrap();
    let recipients: Vec<_> = content
        .recipients
        .iter()
        .map(|(role, one)| (role, one.email.get(..1).unwrap()))
        .collect();
    assert_eq!(
        recipients,
        [(Role::To, "a"), (Role::To, "b"), (Role::Cc, "c"), (Role::Bcc, "d")]
    );
    assert_eq!((content.head.reply_to.len(), content.to_json().as_str()), (2, text));
}

#[test]
fn a_time_zone_is_stored_as_it_was_sent() {
    assert_eq!(
        with_zone().to_json(),
        r#"{"data":{},"tags":{"plan":"pro"},"timeZone":"Europe/Kiev","to":{"email":"ada@b.example","name":"Ada"},"v":1}"#
    );
}

#[test]
fn reads_back_what_was_written() {
    for content in [
        with_data(json!({})),
        with_data(json!({"n": [1, 0.5, "\u{0}"]})),
        // `serde_json` treats this name specially if another crate of the build enables a feature.
        with_data(json!({"n": {"$serde_json::private::RawValue": "[1]"}})),
        // Numbers whose last digit an inexact float parser gets wrong.
        with_data(json!({"n": [-0.9737921478692171, 0.30000000000000004, -2.764583629991671e-292]})),
        with_content(),
        with_zone(),
        with_secret(),
    ] {
        assert!(MailContent::from_json(&content.to_json()) == Ok(content));
    }
}

#[test]
fn invalid_content_and_a_newer_version_have_different_errors() {
    for text in [
        "",
        "null",
        "{}",
        r#"{"v":1}"#,
        r#"{"v":1,"to":{"email":"a@b.example"}}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{},"content":{"subject":"s"}}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{},"cc":[]}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"content":{"subject":"s","bcc":"x"}}"#,
        // A list in place of an object, a repeated name, and texts that would not be written back the same.
        r#"{"v":1,"to":["a@b.example"],"data":{}}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"content":["s"]}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{"a":1,"a":2}}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{},"tags":{"a":"1","a":"2"}}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{},"content":null}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{},"timeZone":null}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{},"timeZone":7}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{},"attachments":0}"#,
        r#"{"v":1,"to":{"email":"a@b.example"},"data":{},"attachments":-1}"#,
        r#"[2]"#,
    ] {
        assert!(MailContent::from_json(text) == Err(ContentError::Unreadable), "{text}");
    }
    assert!(MailContent::from_json(r#"{"v":2,"pages":[]}"#) == Err(ContentError::VersionUnknown));
}

#[test]
fn debug_shows_nothing_of_the_content() {
    assert_eq!(
        format!("{:?} {:?}", with_data(json!({})), with_content()),
        "MailContent(Data(..)) MailContent(Content(..))"
    );
}
