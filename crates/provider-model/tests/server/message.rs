//! Tests that the fake provider stores the same message for Resend's API and Cloudflare's binding, and that the binding
//! enforces Cloudflare's limits.

use serde_json::{Value, json};

use crate::client::{ModelResponse, Provider, mail};

/// Posts the default mail with these fields overridden.
fn post(provider: &Provider, path: &str, fields: &Value) -> ModelResponse {
    let mut body = mail();
    body.as_object_mut()
        .unwrap()
        .extend(fields.as_object().unwrap().clone());
    let headers = "authorization: Bearer re_test\r\nuser-agent: test/1\r\n";
    provider.fetch("POST", path, headers, &body.to_string()).unwrap()
}

fn people(count: usize) -> Vec<String> {
    (0..count).map(|n| format!("p{n}@acme.test")).collect()
}

#[test]
fn both_providers_keep_the_whole_message_in_one_form() {
    let provider = Provider::start();
    let headers =
        json!({ "List-Unsubscribe": "<https://acme.test/u>", "In-Reply-To": "<1@a>", "References": "<0@a> <1@a>" });
    let resend = json!({
        "to": "ada@example.com", "cc": "bob@acme.test", "bcc": people(48), "reply_to": ["help@acme.test"], "headers": headers,
        "attachments": vec![json!({ "filename": "a.png", "content": [65, 66, 67], "content_type": "image/png", "content_id": "a" }); 20],
    });
    let cloudflare = json!({
        "cc": [{ "email": "bob@acme.test" }], "bcc": people(48), "replyTo": "help@acme.test", "headers": headers,
        "attachments": vec![json!({ "filename": "a.png", "content": "QUJD", "type": "image/png", "disposition": "inline", "contentId": "a" }); 20],
    });
    assert_eq!(post(&provider, "/emails", &resend).status, 200);
    assert_eq!(post(&provider, "/binding", &cloudflare).status, 200);
    let sha256 = "b5d4045c3f466fa91fe2cc6abe79232a1a57cdf104f7a26e716e0a1e2789df78";
    let wanted = json!({
        "from": "Shop <shop@acme.test>", "to": ["ada@example.com"], "cc": ["bob@acme.test"], "bcc": people(48),
        "replyTo": ["help@acme.test"], "headers": headers, "tags": [],
        "attachments": vec![json!({ "filename": "a.png", "contentType": "image/png", "contentId": "a", "bytes": 3, "sha256": sha256 }); 20],
    });
    let accepted = provider.control("GET", "/_/accepted", &Value::Null);
    for (name, value) in wanted.as_object().unwrap() {
        assert_eq!([&accepted[0][name], &accepted[1][name]], [value, value], "{name}");
    }
}

#[test]
fn the_binding_refuses_what_cloudflare_cannot_carry() {
    let provider = Provider::start();
    let file = |file: Value| json!({ "attachments": [file] });
    // The file and the HTML leave 2 bytes of the 5 MiB limit for the subject.
    let sized = |subject: &str| {
        let content = "A".repeat(5 * 1024 * 1024 - 4);
        json!({ "subject": subject, "html": "hi", "attachments": [{ "content": content, "disposition": "attachment" }] })
    };
    let wrong = Some("E_VALIDATION_ERROR");
    let cases = [
        (json!({ "replyTo": people(2) }), wrong),
        (
            file(json!({ "path": "https://files.example/a", "disposition": "attachment" })),
            wrong,
        ),
        (file(json!({ "content": "QUJD", "disposition": "inline" })), wrong),
        (
            file(json!({ "content": "QUJD", "disposition": "attachment", "contentId": "a" })),
            wrong,
        ),
        (
            json!({ "cc": people(25), "bcc": people(25) }),
            Some("E_TOO_MANY_RECIPIENTS"),
        ),
        (sized("Hi!"), Some("E_CONTENT_TOO_LARGE")),
        (sized("Hi"), None),
    ];
    for (place, (fields, code)) in cases.iter().enumerate() {
        assert_eq!(
            post(&provider, "/binding", fields).json()["code"].as_str(),
            *code,
            "case {place}"
        );
    }
}
