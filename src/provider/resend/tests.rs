//! Tests the encoding of requests to Resend: the bytes are exact and deterministic, and invalid input cannot inject
//! headers.

use proptest::prelude::*;
use serde_json::{Value as Json, json};

use super::*;
use crate::mail::message::attachment::FileContent;
use crate::mail::message::content::MailContent;
use crate::mail::message::ready_content::PART_BYTES_MAX;
use crate::mail::message::tags;
use crate::provider::build_request;
use crate::render::template;
use crate::render::{Draft, RenderError, Sender};

fn sender() -> Sender {
    Sender {
        from: "Northwind <post@example.com>".to_owned(),
        reply_to: None,
        environment: "staging".to_owned(),
        message_id: true,
        company: "Northwind".to_owned(),
    }
}

/// Builds a mail's content from stored JSON members, without validation. Adds a default recipient and, unless there is
/// template `data`, a default subject and text.
fn content(mut members: Json) -> MailContent {
    let has_data = members.get("data").is_some();
    let object = members.as_object_mut().unwrap();
    object.insert("v".to_owned(), 1.into());
    object.entry("to").or_insert(json!({ "email": "ada@example.com" }));
    if !has_data {
        object
            .entry("content")
            .or_insert(json!({ "subject": "Hi", "text": "x" }));
    }
    MailContent::from_json(&members.to_string()).unwrap()
}

fn draft(content: &MailContent) -> Draft<'_> {
    Draft {
        date: crate::mail::time::Millis::new(0),
        content,
        family: None,
        template: Some("demo_request_visitor"),
        outbox_id: "ntc_01",
        unsubscribe: None,
        attachments: &[],
    }
}

fn build(members: Json) -> Result<String, RenderError> {
    build_request(&Resend, &sender(), &draft(&content(members)))
}

#[test]
fn the_bytes_are_exactly_these() {
    let body = build(json!({
        "content": { "subject": "Hello", "text": "Hi \"Ada\"", "headers": { "X-Second": "2", "X-First": "1" } },
        "tags": { "user": "ada@example.com", "plan": "v1.2" },
    }));
    // Resend allows few characters in tags, so the others are escaped as `--` and their hex code.
    assert_eq!(
        body.unwrap(),
        r#"{"from":"Northwind <post@example.com>","to":"ada@example.com","subject":"Hello","text":"Hi \"Ada\"","headers":{"Message-ID":"<ntc_01.staging@example.com>","X-First":"1","X-Second":"2"},"tags":[{"name":"sealpost_env","value":"staging"},{"name":"sealpost_id","value":"ntc_01"},{"name":"plan","value":"v1--2e2"},{"name":"user","value":"ada--40example--2ecom"}]}"#
    );
}

#[test]
fn a_template_fills_subject_html_and_text() {
    let data = json!({"company": "Northwind", "name": "Ada", "replyWithin": "one working day"});
    let members = json!({
        "to": { "name": "Lovelace, Ada", "email": "ada@example.com" }, "from": { "name": "Sales", "email": "sales@example.com" },
        "replyTo": { "email": "help@example.com" }, "data": data,
    });
    let body = build(members.clone()).unwrap();
    let json: Json = serde_json::from_str(&body).unwrap();
    let content = template::render("demo_request_visitor", &data).unwrap();
    assert_eq!(json["from"], "\"Sales\" <sales@example.com>");
    assert_eq!(json["to"], "\"Lovelace, Ada\" <ada@example.com>");
    assert_eq!(json["reply_to"], "help@example.com");
    assert_eq!(json["subject"], content.subject);
    assert_eq!(json["html"], content.html);
    assert_eq!(json["text"], content.text);
    assert_eq!(json["headers"], json!({ "Message-ID": "<ntc_01.staging@example.com>" }));
    assert_eq!(build(members).unwrap(), body);
}

#[test]
fn our_headers_and_custom_headers_are_sorted_together() {
    // The display name contains `@`, but the `Message-ID` must use the domain of the sender's address.
    let without_headers = content(
        json!({ "content": { "subject": "Hi", "text": "x", "from": { "name": "a@b <c>", "email": "news@news.example.net" } } }),
    );
    let mut with_headers = without_headers.clone();
    with_headers.head.headers = [("A", "1"), ("X", "2")]
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .into();
    let draft = |content, unsubscribe| Draft {
        outbox_id: "ann_01",
        unsubscribe,
        ..draft(content)
    };
    let headers = |body: String| {
        let (_, rest) = body.split_once("\"headers\":").unwrap();
        rest.split_once(",\"tags\"").unwrap().0.to_owned()
    };
    let link = "https://mail.example.com/v1/unsubscribe/ann_01.x";
    let body = build_request(&Resend, &sender(), &draft(&with_headers, Some(link))).unwrap();
    assert_eq!(
        headers(body),
        r#"{"A":"1","List-Unsubscribe":"<https://mail.example.com/v1/unsubscribe/ann_01.x>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<ann_01.staging@news.example.net>","X":"2"}"#
    );
    let without_message_id = Sender {
        message_id: false,
        ..sender()
    };
    let body = build_request(&Resend, &without_message_id, &draft(&with_headers, None)).unwrap();
    assert_eq!(headers(body), r#"{"A":"1","X":"2"}"#);
    let body = build_request(&Resend, &without_message_id, &draft(&without_headers, None)).unwrap();
    assert!(!body.contains("\"headers\""), "{body}");
    // An unsubscribe link cannot inject a header.
    assert_eq!(
        build_request(
            &Resend,
            &sender(),
            &draft(&without_headers, Some("https://a\r\nBcc: z@example.com"))
        ),
        Err(RenderError::HeaderInvalid)
    );
}

#[test]
fn the_senders_reply_address_is_the_default() {
    let sender = Sender {
        reply_to: Some("desk@example.com".to_owned()),
        ..sender()
    };
    let content = content(json!({ "content": { "subject": "Hi", "html": "<p>Hi</p>" } }));
    assert!(
        build_request(&Resend, &sender, &draft(&content))
            .unwrap()
            .contains(r#""reply_to":"desk@example.com","subject":"Hi","html":"<p>Hi</p>","headers""#)
    );
}

#[test]
fn content_without_a_template_is_validated() {
    let long = "a".repeat(PART_BYTES_MAX + 1);
    // This is within the content limit, but JSON escapes each of these bytes as six.
    let escaped = "\u{1}".repeat(PART_BYTES_MAX / 2);
    for (content, error) in [
        (
            json!({ "subject": "a\r\nBcc: z@example.com", "text": "x" }),
            RenderError::SubjectInvalid,
        ),
        (json!({ "subject": "Hi" }), RenderError::ContentEmpty),
        (
            json!({ "subject": "Hi", "html": "", "text": "" }),
            RenderError::ContentEmpty,
        ),
        (json!({ "subject": "Hi", "html": long }), RenderError::ContentTooLarge),
        (
            json!({ "subject": "Hi", "text": escaped }),
            RenderError::ContentTooLarge,
        ),
    ] {
        assert_eq!(build(json!({ "content": content })), Err(error));
    }
    for to in ["", "a@example.com\r\nBcc: z@example.com"] {
        assert_eq!(build(json!({ "to": { "email": to } })), Err(RenderError::HeaderInvalid));
    }
}

#[test]
fn a_header_cannot_inject_another() {
    for (name, value) in [
        ("X-A\r\nBcc", "z@example.com"),
        ("X-A", "ok\r\nBcc: z@example.com"),
        ("X-A", "ok\nBcc: z@example.com"),
        ("X-A: x", "ok"),
        ("", "ok"),
    ] {
        assert_eq!(
            build(json!({ "content": { "subject": "Hi", "text": "x", "headers": { name: value } } })),
            Err(RenderError::HeaderInvalid),
            "{name:?}"
        );
    }
}

#[test]
fn a_bad_tag_is_an_error_and_not_a_changed_tag() {
    // A reserved name, an empty value, and a value over 256 characters.
    for (name, value) in [("sealpost_id", "x"), ("a", ""), ("a", &"x".repeat(257))] {
        assert_eq!(
            build(json!({ "tags": { name: value } })),
            Err(RenderError::TagsInvalid),
            "{name}"
        );
    }
}

#[test]
fn attachments_come_last() {
    let content = content(json!({}));
    let file = |file_name: &str, content_type: Option<&str>, content: &[u8]| Attachment {
        file_name: file_name.to_owned(),
        content_type: content_type.map(str::to_owned),
        content_id: None,
        content: FileContent::Bytes(content.into()),
    };
    let build = |attachments: &[Attachment]| {
        build_request(
            &Resend,
            &sender(),
            &Draft {
                attachments,
                ..draft(&content)
            },
        )
    };
    let two = [
        file("a \"1\".pdf", Some("application/pdf"), b"A"),
        file("b", None, b"AB"),
    ];
    let body = build(&two).unwrap();
    let (_, end) = body.split_once("}],\"attachments\":").unwrap();
    assert_eq!(
        end,
        r#"[{"filename":"a \"1\".pdf","content_type":"application/pdf","content":"QQ=="},{"filename":"b","content":"QUI="}]}"#
    );
    assert!(!build(&[]).unwrap().contains("attachments"));
    for (name, content_type) in [("", None), ("a\r\nb", None), ("a", Some("a/b\r\nX: 1"))] {
        let broken = [file(name, content_type, b"A")];
        assert_eq!(build(&broken), Err(RenderError::HeaderInvalid));
    }
}

proptest! {
    #[test]
    fn subject_text_and_tags_survive_encoding(
        subject in "[^\\p{C}\\p{Z}]{1,40}",
        text in ".{1,80}",
        tags in prop::collection::btree_map("[a-z.-]{1,9}", "\\PC{1,20}", 0..6),
        headers in prop::collection::btree_map("X-[A-Za-z]{1,9}", "[ -~]{0,20}", 0..6),
    ) {
        let mut content = content(json!({ "content": { "subject": subject, "text": text } }));
        (content.head.headers, content.tags) = (headers, tags.clone());
        let body = build_request(&Resend, &sender(), &draft(&content)).unwrap();
        let json: Json = serde_json::from_str(&body).unwrap();
        prop_assert_eq!(json["subject"].as_str(), Some(subject.as_str()));
        prop_assert_eq!(json["text"].as_str(), Some(text.as_str()));
        // Skip Sealpost's own two tags, and unescape the rest.
        let sent: BTreeMap<String, String> = json["tags"].as_array().unwrap().iter().skip(2)
            .map(|tag| (
                tags::restore(tag["name"].as_str().unwrap()).unwrap(),
                tags::restore(tag["value"].as_str().unwrap()).unwrap(),
            ))
            .collect();
        prop_assert_eq!(sent, tags);
    }
}
