//! Fuzzes the rendering of the built-in templates. No template data may inject markup, headers or unsafe links, or
//! exceed the size limits.

use proptest::prelude::*;
use sealpost::mail::family::families;
use sealpost::mail::json;
use sealpost::mail::message::content::{Body, MailContent};
use sealpost::provider::build_request;
use sealpost::provider::resend::Resend;
use sealpost::render::filters::LINK_BYTES_MAX;
use sealpost::render::message::REQUEST_BYTES_MAX;
use sealpost::render::template::render;
use sealpost::render::template::{CONTENT_BYTES_MAX, SUBJECT_BYTES_MAX};
use sealpost::render::{Draft, RenderError, Sender};
use serde_json::{Value, json};

use crate::document::{apply_mutations, mutations};
use crate::hostile;

/// The fields of all built-in templates.
pub const NAMES: &[&str] = &[
    "company",
    "companyAddress",
    "inviterName",
    "programme",
    "acceptUrl",
    "recipientName",
    "note",
    "expiresOn",
    "applicantName",
    "decision",
    "message",
    "nextStepUrl",
    "name",
    "email",
    "submittedAt",
    "organisation",
    "phone",
    "leadUrl",
    "replyWithin",
    "donorName",
    "amount",
    "beneficiary",
    "reference",
    "pledgedOn",
    "matchedBy",
    "customerName",
    "plan",
    "renewsOn",
    "manageUrl",
    "cancelBy",
    "paymentMethod",
];

/// Data that fills every template.
pub fn complete_data() -> Value {
    let mut data = serde_json::Map::new();
    for name in NAMES {
        let value = match *name {
            "decision" => "accepted".to_owned(),
            url if url.ends_with("Url") => format!("https://b.example/{url}?a=1&b=2"),
            other => format!("The {other}"),
        };
        data.insert((*name).to_owned(), Value::from(value));
    }
    Value::Object(data)
}

pub fn template() -> impl Strategy<Value = &'static str> {
    let names: Vec<&str> = families().iter().filter_map(|family| family.template).collect();
    prop::sample::select(names)
}

/// Whether the text has the signs of an unfilled template.
fn looks_unrendered(text: &str) -> bool {
    text.contains("{{") || text.contains("undefined")
}

/// Returns the invitation's `acceptUrl` as rendered: the link whose URL occurs more than once.
fn accept_link(html: &str) -> String {
    let mut urls = html.split("href=\"").filter_map(|rest| rest.split('"').next());
    let repeated = urls.find(|url| html.matches(url).count() > 1);
    repeated.unwrap_or_default().replace("&amp;", "&")
}

/// Whether rendering may percent-encode the URL or lower the case of its scheme.
fn needs_normalising(url: &str) -> bool {
    !url.bytes().all(|byte| byte.is_ascii_graphic()) || url.contains(['\'', '"', '<', '>']) || url.starts_with("HTTP")
}

/// Counts the angle brackets. Only the template may produce them, so the counts must not depend on a value.
fn count_angle_brackets(html: &str) -> (usize, usize) {
    (html.matches('<').count(), html.matches('>').count())
}

proptest! {
    #[test]
    fn rendered_content_is_complete_and_within_the_limits(template in template(), mutations in mutations(NAMES)) {
        let Ok(data) = json::read(&apply_mutations(&complete_data(), &mutations)) else { return Ok(()) };
        match render(template, &data) {
            Ok(content) => {
                prop_assert!(content.subject.len() + content.html.len() + content.text.len() <= CONTENT_BYTES_MAX);
                prop_assert!(content.subject.len() <= SUBJECT_BYTES_MAX && !content.subject.trim().is_empty());
                prop_assert!(hostile::is_one_line(&content.subject));
                // The output has no template syntax and no "undefined", unless the data itself contains them.
                for part in [&content.html, &content.text] {
                    prop_assert!(!looks_unrendered(part) || looks_unrendered(&data.to_string()));
                }
                prop_assert!(render(template, &data) == Ok(content), "rendered twice, it is the same");
            }
            Err(error) => {
                prop_assert!(hostile::hides_input(&error));
                // Bad data must never be reported as a fault of the template.
                prop_assert!(error != RenderError::TemplateFailed && error != RenderError::TemplateMissing, "{error}");
            }
        }
    }

    #[test]
    fn a_value_is_text_and_never_markup(template in template(), name in prop::sample::select(NAMES), value in hostile::text()) {
        let mut plain = complete_data();
        let mut data = complete_data();
        // The baseline is the same value without HTML's special characters, so that both have the same line breaks.
        plain[name] = json!(value.replace(['<', '>', '&', '"', '\''], "x"));
        data[name] = json!(value);
        if let (Ok(plain), Ok(content)) = (render(template, &plain), render(template, &data)) {
            prop_assert_eq!(count_angle_brackets(&content.html), count_angle_brackets(&plain.html));
            prop_assert_eq!(content.html.matches('"').count(), plain.html.matches('"').count());
        }
    }

    #[test]
    fn only_a_web_address_becomes_a_link(value in prop_oneof![
        hostile::text(),
        "(https?|HTTPS|javascript|data|ftp|//)://[a-z0-9 \"'<>`\\\\@:%\u{e9}.]{0,30}",
        "https://[a-z]{1,5}[ -~]{0,30}",
        (2_000_usize..2_100).prop_map(|length| format!("https://{}", "a".repeat(length))),
    ]) {
        let mut data = complete_data();
        data["acceptUrl"] = json!(value);
        match render("invitation", &data) {
            Ok(content) => {
                let link = accept_link(&content.html);
                prop_assert!(link.len() <= LINK_BYTES_MAX && (link.starts_with("https://") || link.starts_with("http://")));
                prop_assert!(link.bytes().all(|byte| byte.is_ascii_graphic() && !b"\"'<>\\`".contains(&byte)));
                prop_assert!(content.text.contains(&link));
                prop_assert!(link == value || needs_normalising(&value));
            }
            Err(error) => prop_assert_eq!(error, RenderError::DataInvalid),
        }
    }

    #[test]
    fn a_request_is_bounded_and_holds_one_recipient(
        template in template(), mutations in mutations(NAMES), to in hostile::text(), subject in hostile::text(),
        headers in prop::collection::btree_map(hostile::text(), hostile::text(), 0..3),
        tags in prop::collection::btree_map(hostile::text(), hostile::text(), 0..3),
        has_finished_body in any::<bool>(),
    ) {
        let Ok(Value::Object(data)) = json::read(&apply_mutations(&complete_data(), &mutations)) else { return Ok(()) };
        let sender = Sender { from: "Us <us@b.example>".to_owned(), reply_to: None, environment: "test".to_owned(), message_id: true, company: "Us".to_owned() };
        let stored = json!({ "v": 1, "to": { "email": to }, "content": { "subject": subject, "text": "Hi" } });
        let mut content = MailContent::from_json(&stored.to_string()).unwrap();
        (content.head.headers, content.tags) = (headers.clone(), tags);
        // Test both kinds of body: the finished subject and text above, or data for a template.
        if !has_finished_body {
            content.body = Body::Data(data);
        }
        let draft = Draft { date: sealpost::mail::time::Millis::new(0), content: &content, family: None, template: Some(template), outbox_id: "ntc_01234567", unsubscribe: None, attachments: &[] };
        match build_request(&Resend, &sender, &draft) {
            Ok(request) => {
                prop_assert!(request.len() <= REQUEST_BYTES_MAX);
                let request: Value = serde_json::from_str(&request).unwrap();
                prop_assert_eq!(request["to"].as_str(), Some(to.as_str()));
                let lines = [request["to"].as_str(), request["subject"].as_str()];
                let header_texts = headers.iter().flat_map(|(name, value)| [name.as_str(), value.as_str()]);
                for line in lines.into_iter().flatten().chain(header_texts) {
                    prop_assert!(hostile::is_one_line(line));
                }
            }
            Err(error) => prop_assert!(hostile::hides_input(&error)),
        }
    }
}

#[test]
fn every_template_is_filled_by_the_full_data() {
    for family in families() {
        let Some(template) = family.template else { continue };
        assert!(render(template, &complete_data()).is_ok(), "{template}");
    }
}
