//! Tests the repository's built-in templates with minimal and full data, and checks that missing values, injected
//! markup, unsafe links and oversized content never reach a mail.

mod direction;

use std::collections::BTreeSet;

use serde_json::json;

use super::installed::BUILT_IN;
use super::*;
use crate::mail::family::families;
use crate::render::filters::LINK_BYTES_MAX;

/// Returns (template name, required data, optional data) for each template.
pub(super) fn samples() -> Vec<(&'static str, Json, Json)> {
    vec![
        (
            "invitation",
            json!({"company": "Northwind", "inviterName": "Grace Hopper", "programme": "Mentoring 2027",
                "acceptUrl": "https://app.example.com/i?t=1&u=2"}),
            json!({"recipientName": "Ada", "note": "See you there.\nGrace", "expiresOn": "30 November 2026"}),
        ),
        (
            "application_decision",
            json!({"company": "Northwind", "applicantName": "Ada Lovelace", "programme": "Mentoring 2027",
                "decision": "accepted"}),
            json!({"message": "Well done.", "nextStepUrl": "https://app.example.com/next"}),
        ),
        (
            "demo_request_visitor",
            json!({"company": "Northwind", "name": "Ada", "replyWithin": "one working day"}),
            json!({"message": "Does it do graphs?"}),
        ),
        (
            "demo_request_team",
            json!({"company": "Northwind", "name": "Ada", "email": "ada@example.com",
                "submittedAt": "21 October 2026, 12:00 UTC"}),
            json!({"organisation": "Analytical Engines", "phone": "+44 20 7946 0000", "message": "Graphs?",
                "leadUrl": "https://crm.example.com/7"}),
        ),
        (
            "pledge_receipt",
            json!({"company": "Northwind", "donorName": "Ada Lovelace", "amount": "EUR 50.00",
                "beneficiary": "the Library Fund", "reference": "P-1001", "pledgedOn": "21 October 2026"}),
            json!({"matchedBy": "Analytical Engines"}),
        ),
        (
            "renewal_notice",
            json!({"company": "Northwind", "customerName": "Ada", "plan": "Tea Box Monthly", "amount": "EUR 19.00",
                "renewsOn": "1 November 2026", "manageUrl": "https://shop.example.com/subscription"}),
            json!({"cancelBy": "31 October 2026", "paymentMethod": "card ending in 4242"}),
        ),
    ]
}

pub(super) fn merge(base: &Json, more: &Json) -> Json {
    let mut merged = base.clone();
    for (name, value) in more.as_object().unwrap() {
        merged[name] = value.clone();
    }
    merged
}

/// Renders the invitation (the first sample) with its required data, overridden by `more`.
pub(super) fn invitation(more: Json) -> Result<Rendered, RenderError> {
    render("invitation", &merge(&samples()[0].1, &more))
}

#[test]
fn every_family_with_a_template_has_a_sample_and_a_version() {
    let wanted: BTreeSet<&str> = families().iter().filter_map(|family| family.template).collect();
    let sampled: BTreeSet<&str> = samples().iter().map(|(name, ..)| *name).collect();
    assert_eq!(wanted, sampled);
    let versions: BTreeSet<&str> = wanted.iter().map(|name| version_of(name).unwrap()).collect();
    assert_eq!(versions.len(), wanted.len());
    assert!(
        versions
            .iter()
            .all(|version| version.len() == 16 && version.bytes().all(|b| b.is_ascii_hexdigit()))
    );
    // `notice` is a family without a template.
    assert_eq!(version_of("notice"), None);
}

#[test]
fn every_value_of_every_template_reaches_the_content() {
    for (name, needed, optional) in samples() {
        let data = merge(
            &needed,
            &merge(&optional, &json!({"companyAddress": "1 Quay Street, Bergen"})),
        );
        let content = render(name, &data).unwrap();
        for (field, value) in data.as_object().unwrap() {
            // `decision` selects a text, and is not printed itself.
            if field == "decision" {
                continue;
            }
            let value = value.as_str().unwrap().lines().next().unwrap();
            let in_html = value.replace('&', "&amp;");
            assert!(
                content.text.contains(value),
                "{name}.{field} in text:\n{}",
                content.text
            );
            assert!(
                content.html.contains(&in_html),
                "{name}.{field} in html:\n{}",
                content.html
            );
        }
        for part in [&content.subject, &content.html, &content.text] {
            assert!(!part.contains("{{") && !part.contains("{%"), "{part}");
        }
        assert!(
            !content.text.contains("\n\n\n"),
            "{name}: a hole in the text:\n{}",
            content.text
        );
    }
}

#[test]
fn the_text_part_is_laid_out_in_paragraphs() {
    assert_eq!(
        invitation(json!({})).unwrap().text,
        "Hello,\n\n\
         Grace Hopper from Northwind invites you to take part in Mentoring 2027.\n\n\
         To accept the invitation, open this address:\n\
         https://app.example.com/i?t=1&u=2\n\n\
         -- \n\
         You received this mail because Grace Hopper entered your address. If you do not know them, you can ignore it.\n\
         Northwind"
    );
    let (_, needed, optional) = &samples()[3];
    assert_eq!(
        render("demo_request_team", &merge(needed, optional)).unwrap().text,
        "New demo request\n\n\
         Name: Ada\n\
         Organisation: Analytical Engines\n\
         Email: ada@example.com\n\
         Phone: +44 20 7946 0000\n\
         Received: 21 October 2026, 12:00 UTC\n\n\
         Message:\n\n\
         Graphs?\n\n\
         Open the request:\n\
         https://crm.example.com/7\n\n\
         -- \n\
         You received this mail because you handle demo requests at Northwind.\n\
         Northwind"
    );
    for (name, needed, optional) in samples() {
        for data in [needed.clone(), merge(&needed, &optional)] {
            let text = render(name, &data).unwrap().text;
            let (content, foot) = text.split_once("\n\n-- \n").unwrap();
            assert!(
                !content.ends_with('\n') && !content.starts_with('\n'),
                "{name}:\n{text}"
            );
            let foot: Vec<&str> = foot.lines().collect();
            assert!(
                foot[0].starts_with("You received this mail because ") && foot[1..] == ["Northwind"],
                "{name}:\n{text}"
            );
            // Each of these phrases must start a line. Otherwise a template tag has swallowed a line break.
            for word in [
                "Kind regards,",
                "Manage your subscription:",
                "Paid with:",
                "See your next steps:",
                "You wrote:",
            ] {
                let glued = content
                    .lines()
                    .any(|line| line.contains(word) && !line.starts_with(word));
                assert!(!glued, "{name}: {word}\n{text}");
            }
        }
    }
}

#[test]
fn required_data_is_sufficient_and_every_required_value_is_enforced() {
    for (name, needed, _) in samples() {
        let content = render(name, &needed).unwrap();
        assert!(
            !content.text.contains("\n\n\n"),
            "{name}: a hole in the text:\n{}",
            content.text
        );
        for field in needed.as_object().unwrap().keys() {
            let mut lacking = needed.clone();
            lacking.as_object_mut().unwrap().remove(field);
            assert_eq!(
                render(name, &lacking).err(),
                Some(RenderError::DataIncomplete),
                "{name}.{field}"
            );
            let null = merge(&needed, &json!({ field: null }));
            let refused = render(name, &null).err();
            // The template has no text for a decision of null.
            let code = if field == "decision" {
                RenderError::DataInvalid
            } else {
                RenderError::DataIncomplete
            };
            assert_eq!(refused, Some(code), "{name}.{field} null");
        }
    }
}

#[test]
fn an_optional_null_is_as_good_as_absent() {
    assert!(
        invitation(json!({"note": null, "recipientName": null, "expiresOn": null})).unwrap()
            == invitation(json!({})).unwrap()
    );
}

#[test]
fn the_html_is_plain_and_self_contained() {
    for (name, needed, optional) in samples() {
        let html = render(name, &merge(&needed, &optional)).unwrap().html;
        assert!(
            html.starts_with("<!DOCTYPE html>\n<html lang=\"en\">"),
            "{name}: {html}"
        );
        assert_eq!(html.matches("<h1").count(), 1, "{name}");
        let title = html.split("<title>").nth(1).unwrap().split("</title>").next().unwrap();
        assert!(!title.trim().is_empty(), "{name} has an empty title");
        for asset in ["<img", "<script", "<link", "<style", "url(", "src=", "@import"] {
            assert!(!html.contains(asset), "{name} has {asset}");
        }
        for tag in ["table", "tr", "td", "th", "p", "h1", "a", "blockquote", "div"] {
            let opened = html.matches(&format!("<{tag}>")).count() + html.matches(&format!("<{tag} ")).count();
            assert_eq!(opened, html.matches(&format!("</{tag}>")).count(), "{name}: <{tag}>");
        }
    }
}

#[test]
fn markup_in_data_is_escaped() {
    let attack = "<script>alert('x')</script><a href=\"//evil.example\">&";
    for (name, needed, optional) in samples() {
        for field in merge(&needed, &optional).as_object().unwrap().keys() {
            if field.ends_with("Url") || field == "decision" {
                continue;
            }
            let data = merge(&merge(&needed, &optional), &json!({ field: attack }));
            let content = render(name, &data).unwrap();
            assert!(!content.html.contains("<script"), "{name}.{field}");
            assert!(!content.html.contains("<a href=\"//evil"), "{name}.{field}");
            assert!(content.html.contains("&lt;script&gt;"), "{name}.{field}");
            assert!(
                content.text.contains(attack) || content.subject.contains(attack),
                "{name}.{field}"
            );
        }
    }
}

#[test]
fn data_is_never_read_as_a_template() {
    let content = invitation(json!({"programme": "{{ company }}{% if %}"})).unwrap();
    assert_eq!(content.subject, "Grace Hopper invites you to {{ company }}{% if %}");
}

#[test]
fn typed_lines_keep_their_breaks() {
    let content = invitation(json!({"note": "One\r\nTwo & <b>"})).unwrap();
    assert!(
        content.html.contains("One<br>\nTwo &amp; &lt;b&gt;"),
        "{}",
        content.html
    );
    assert!(content.text.contains("One\nTwo & <b>"), "{}", content.text);
}

#[test]
fn unsafe_links_are_encoded_or_refused() {
    let content = invitation(json!({})).unwrap();
    assert!(
        content.html.contains("href=\"https://app.example.com/i?t=1&amp;u=2\""),
        "{}",
        content.html
    );
    assert!(
        content.text.contains("\nhttps://app.example.com/i?t=1&u=2\n"),
        "{}",
        content.text
    );
    let quoted = invitation(json!({"acceptUrl": "https://a.example/\" onclick=\"x"})).unwrap();
    assert!(
        quoted.html.contains("href=\"https://a.example/%22%20onclick=%22x\""),
        "{}",
        quoted.html
    );
    let long = format!("https://example.com/{}", "a".repeat(LINK_BYTES_MAX));
    for url in [
        "javascript:alert(1)",
        "data:text/html,x",
        "//evil.example",
        "/path",
        "",
        "https://",
        "https:///x",
        "https://a.example/\r\nX",
        "HTTPS ://x",
        &long,
    ] {
        assert_eq!(
            invitation(json!({"acceptUrl": url})).err(),
            Some(RenderError::DataInvalid),
            "{url}"
        );
    }
    assert_eq!(
        invitation(json!({"acceptUrl": 7})).err(),
        Some(RenderError::DataInvalid)
    );
}

#[test]
fn lists_and_objects_are_not_text() {
    for value in [json!([1, 2]), json!({"a": 1}), json!([])] {
        assert_eq!(
            invitation(json!({"programme": value})).err(),
            Some(RenderError::DataInvalid)
        );
    }
    assert!(
        invitation(json!({"programme": 2027}))
            .unwrap()
            .subject
            .ends_with("2027")
    );
}

#[test]
fn a_decision_that_the_template_has_no_text_for_is_refused() {
    let data = &samples()[1].1;
    let decide = |decision: &str| render("application_decision", &merge(data, &json!({"decision": decision})));
    assert!(decide("accepted").unwrap().subject.contains("was accepted"));
    assert!(decide("declined").unwrap().text.contains("cannot offer"));
    assert!(decide("waitlisted").unwrap().html.contains("waiting list"));
    assert_eq!(decide("Accepted").err(), Some(RenderError::DataInvalid));
}

#[test]
fn a_subject_is_one_line() {
    let subject = |programme: &str| invitation(json!({"programme": programme})).unwrap().subject;
    for gap in ["\r\n", "\n", "\r", "\u{2028}", "\u{2029}", "\u{85}", "\0", "\t"] {
        assert_eq!(
            subject(&format!("a{gap}Bcc: z@example.com")),
            subject("a Bcc: z@example.com"),
            "{gap:?}"
        );
    }
    let long = "a".repeat(SUBJECT_BYTES_MAX);
    let cut = invitation(json!({"programme": long})).ok().unwrap();
    assert!(cut.is_subject_cut && cut.subject.len() == SUBJECT_BYTES_MAX && cut.subject.ends_with("a…"));
    assert_eq!(check_subject(""), Err(RenderError::SubjectInvalid));
    assert_eq!(check_subject(" "), Err(RenderError::SubjectInvalid));
    assert_eq!(check_subject(&long), Ok(()));
    assert_eq!(check_subject("Grüße, 山田"), Ok(()));
}

#[test]
fn oversized_content_is_refused() {
    // The note is printed in both bodies, which share a limit of 512 kB. Twice 200 kB fits, unless `&amp;` makes the
    // HTML five times as long.
    assert!(invitation(json!({"note": "a".repeat(200_000)})).is_ok());
    assert_eq!(
        invitation(json!({"note": "&".repeat(200_000)})).err(),
        Some(RenderError::ContentTooLarge)
    );
    assert_eq!(
        invitation(json!({"note": "a".repeat(300_000)})).err(),
        Some(RenderError::ContentTooLarge)
    );
}

#[test]
fn an_unknown_template_or_non_object_data_is_an_error() {
    assert_eq!(render("notice", &json!({})).err(), Some(RenderError::TemplateMissing));
    assert_eq!(
        render("../layout", &json!({})).err(),
        Some(RenderError::TemplateMissing)
    );
    for data in [json!(null), json!([]), json!("x"), json!(1)] {
        assert_eq!(render("invitation", &data).err(), Some(RenderError::DataIncomplete));
    }
}

/// The warm-up renders templates when the Worker starts, so that the first mail is fast. It returns how many.
#[test]
fn the_warm_up_of_a_large_project_is_bounded() {
    let mut compiled: Compiled = serde_json::from_str(BUILT_IN).unwrap();
    for _ in 0..WARM_UP_RENDERINGS_MAX {
        let more: Compiled = serde_json::from_str(BUILT_IN).unwrap();
        compiled.templates.extend(more.templates);
    }
    assert_eq!(Templates::of(compiled, None).warm_up(&[]), WARM_UP_RENDERINGS_MAX);
}
