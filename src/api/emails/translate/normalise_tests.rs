//! Tests the normalisation of mails through both APIs. A malformed mail with one safe interpretation must give the same
//! result as its correct form, and an ambiguous mail must be refused.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::api::emails::translate::intent_of;
use crate::mail::family::EMAILS;
use crate::mail::intent::{Checks, FamilyShape, Intent, parse_intents};
use crate::mail::message::address::{Address, breaks_a_header, parse};
use crate::mail::message::attachment::{Extractor, Upload};
use crate::mail::message::tags::Spelling;
use crate::mail::problem::Problem;
use crate::mail::time::Millis;

/// Adds `overrides` to a minimal mail. As in a real request, the attachments are then extracted from the JSON.
fn request(overrides: &Value) -> (Value, Vec<Upload>) {
    let mut mail = json!({ "from": "shop@example.com", "to": "ada@example.org", "subject": "s", "html": "h" });
    mail.as_object_mut()
        .unwrap()
        .extend(overrides.as_object().unwrap().clone());
    let (mut extractor, mut text) = (Extractor::new(1), Vec::new());
    extractor.push(mail.to_string().as_bytes(), &mut text);
    (serde_json::from_slice(&text).unwrap(), extractor.finish())
}

/// Writes a mail as an intent. Returns `None` if it has something that exists only in Resend's format.
fn as_intent(mail: &Value) -> Option<Value> {
    let mut intent = json!({ "family": EMAILS.name, "idempotencyKey": "-" });
    for (name, value) in mail.as_object()?.clone() {
        match name.as_str() {
            "tags" if value == json!({ "name": "n", "value": "9" }) => return None,
            "subject" | "html" | "text" | "headers" => intent["content"][name] = value,
            "from" | "to" | "cc" | "bcc" | "tags" => intent[name] = value,
            "reply_to" => intent["replyTo"] = value,
            "attachments" => {
                let files = value.to_string().replace("content_id", "contentId");
                intent[name] = files.replace("content_type", "contentType").parse().unwrap();
            }
            _ => return None,
        }
    }
    Some(intent)
}

/// Returns what `/emails` makes of a mail, or the code of the first error. Asserts that `/v1/intents` makes the same
/// mail of it, or refuses it too.
fn intent(overrides: &Value) -> Result<Intent, &'static str> {
    let (mail, uploads) = request(overrides);
    let families = vec![FamilyShape {
        name: EMAILS.name.to_owned(),
        attachments: true,
        ..FamilyShape::default()
    }];
    let checks = Checks {
        families: &families,
        uploads: &uploads,
        emails_request_hash: Some(""),
        may_replace: false,
    };
    let judged = |intent: Result<Intent, Problem>| {
        let intent = intent.and_then(|intent| intent.refusal.clone().map_or(Ok(intent), Err));
        intent.map_err(|problem| problem.errors[0].code.as_str())
    };
    let translated = judged(intent_of(&mail, Millis::new(0), checks));
    if let Some(intent) = as_intent(&mail) {
        let body = json!({ "intents": [intent] }).to_string();
        let direct = judged(parse_intents(body.as_bytes(), &uploads, &families).map(|mut all| all.remove(0)));
        // Only `/emails` reads one string as several recipients.
        if mail["to"].is_string()
            && translated
                .as_ref()
                .is_ok_and(|intent| intent.content.recipients.are_several())
            && mail["to"].to_string().contains([',', ';'])
        {
            assert!(direct.is_err(), "{overrides}");
            return translated;
        }
        let comparable = |mut intent: Intent| {
            intent.content.tag_spelling = Spelling::Escaped;
            // Only an intent keeps its key.
            intent.content.key = None;
            (intent.content.to_json(), intent.attachments)
        };
        assert_eq!(
            direct.ok().map(comparable),
            translated.clone().ok().map(comparable),
            "{overrides}"
        );
    }
    translated
}

fn file(name: &str, content: &str) -> Value {
    json!({ "attachments": [{ "filename": name, "content": content }] })
}

#[test]
#[rustfmt::skip]
fn a_malformed_but_unambiguous_mail_equals_its_correct_form() {
    let base64 = |text: &str| STANDARD.encode(text);
    let calendar = "BEGIN:VCALENDAR\r\nSUMMARY:Gr\u{fc}\u{df}e\r\nEND:VCALENDAR\r\n";
    // A long text file that consists only of characters of URL-safe base64, but must still be read as text.
    let ids = "0199a1b2-3c4d-7e5f-8a6b-7c8d9e0f1a2b\n".repeat(3_000);
    // Each pair has the members as an app sends them, and their correct form.
    for (sent, correct) in [
        // Reserved and empty headers are dropped, and `Reply-To` moves into `reply_to`.
        (json!({ "headers": { "Idempotency-Key": "k1", "Return-Path": "<b@example.com>", "Content-Type": "text/html" } }), json!({})),
        (json!({ "headers": { "To": "Ada <ADA@example.org>", "from": "shop@example.com", "X-A": " ", "X-B": null } }), json!({})),
        (json!({ "reply_to": "r@example.com", "headers": { "Reply-To": "=?utf-8?Q?R?=\r\n <r@example.com>" } }), json!({ "reply_to": "r@example.com" })),
        (json!({ "reply_to": "r@example.com", "headers": { "reply-to": "r@example.com, s@example.com" } }), json!({ "reply_to": ["r@example.com", "s@example.com"] })),
        (json!({ "headers": { "Reply-To": "R <r@example.com>" } }), json!({ "reply_to": "R <r@example.com>" })),
        // Headers and subjects become single lines.
        (json!({ "headers": { "X-A": "one\r\n two", "X-B": 7, "X-C": ["c"], "x-c": "c" } }), json!({ "headers": { "X-A": "one two", "X-B": "7", "X-C": "c" } })),
        (json!({ "headers": [{ "name": "X-A", "value": "a\r\nBcc: e@example.org" }] }), json!({ "headers": { "X-A": "a Bcc: e@example.org" } })),
        (json!({ "subject": "a\tb\n", "html": "h\0" }), json!({ "subject": "a b" })),
        // 497 two-byte letters and the ellipsis are the most that fit into a header's value.
        (json!({ "subject": "\u{e4}".repeat(600) }), json!({ "subject": "\u{e4}".repeat(497) + "…" })),
        // Empty values count as omitted.
        (json!({ "text": "", "cc": "", "bcc": false, "reply_to": [""], "attachments": [], "tags": [] }), json!({})),
        (json!({ "to": "Kim Lee (Finance) <kim@example.org>" }), json!({ "to": "\"Kim Lee (Finance)\" <kim@example.org>" })),
        (json!({ "to": { "name": "Kim\tLee", "email": "kim@example.org\t" } }), json!({ "to": "Kim Lee <kim@example.org>" })),
        // Display names are quoted, and address lists are split.
        (json!({ "from": "\"Acme\" status <shop@example.com>" }), json!({ "from": r#""\"Acme\" status" <shop@example.com>"# })),
        (json!({ "from": ["I <3\nyou\u{200b} <shop@example.com>"] }), json!({ "from": "\"I <3 you\" <shop@example.com>" })),
        (json!({ "to": { "0": "\u{a0}a@example.org\n", "2": { "name": "B", "address": "b@example.org" } }, "cc": [" "] }), json!({ "to": ["a@example.org", "B <b@example.org>"] })),
        (json!({ "to": "a@example.org; b@example.org," }), json!({ "to": ["a@example.org", "b@example.org"] })),
        (json!({ "to": r#"L, A <a@example.org>, "x@y, z" <b@example.org>"# }), json!({ "to": [r#""L, A" <a@example.org>"#, r#""x@y, z" <b@example.org>"#] })),
        // Other spellings of a member's name are accepted, but Resend's own wins.
        (json!({ "replyTo": "r@example.com", "scheduled_at": null, "scheduledAt": "in 1 hour", "BCC": "b@example.org" }), json!({ "reply_to": "r@example.com", "scheduled_at": "in 1 hour", "bcc": "b@example.org" })),
        (json!({ "reply_to": "r@example.com", "replyTo": "other" }), json!({ "reply_to": "r@example.com" })),
        // A repeated tag is numbered, and an empty one is dropped.
        (json!({ "tags": [{ "X-Tag": "a" }, { "X-Tag": "b" }, { "name": "n", "value": 7 }, { "name": "e", "value": "" }] }), json!({ "tags": { "X-Tag": "a", "X-Tag_2": "b", "n": "7" } })),
        // File names lose path separators and trailing dots, and are truncated to 200 characters.
        (file("2026/001.pdf. ", "-_8"), file("2026_001.pdf", "+/8=")),
        (file(&format!("{}.pdf", "a".repeat(300)), "aGk="), file(&format!("{}…{}.pdf", "a".repeat(179), "a".repeat(16)), "aGk=")),
        // A text file may be sent as plain text, as unpadded or URL-safe base64, or as a data URL.
        (file("invite.ics", calendar), file("invite.ics", &base64(calendar))),
        (file("codes.txt", "48291377\n10293847\n"), file("codes.txt", &base64("48291377\n10293847\n"))),
        (file("a.png", "iVBO\nRw0K\n"), file("a.png", "iVBORw0K")),
        (file("phones.csv", "+4930123\n+4940123\n"), file("phones.csv", &base64("+4930123\n+4940123\n"))),
        (file("a.txt", "aGVs\nbG8h\n"), file("a.txt", &base64("hello!"))),
        (file("ids.csv", &ids), file("ids.csv", &base64(&ids))),
        (file("a.txt", "aGk"), file("a.txt", &base64("hi"))),
        (file("a.csv", "Pj4-Pz8_ "), file("a.csv", &base64(">>>???"))),
        (file("a.csv", "data:text/csv;base64,SvxyZ2Vu"), file("a.csv", "SvxyZ2Vu")),
        // Objects are accepted in place of lists.
        (json!({ "attachments": {}, "tags": {} }), json!({})),
        (json!({ "tags": { "name": "n", "value": "9" } }), json!({ "tags": { "n": "9" } })),
        (json!({ "tags": { "name": "n", "value": "9", "plan": "a" } }), json!({ "tags": [{ "name": "name", "value": "n" }, { "name": "value", "value": "9" }, { "plan": "a" }] })),
        // Unusual punctuation and line breaks in addresses and headers.
        (json!({ "from": "\"a@example.org\" @ Acme, Inc. <shop@example.com>" }), json!({ "from": { "name": "\"a@example.org\" @ Acme, Inc.", "email": "shop@example.com" } })),
        (json!({ "to": "A <a@example.org>;\r\n b@example.org (B);" }), json!({ "to": ["A <a@example.org>", "B <b@example.org>"] })),
        (json!({ "to": "A <a\u{ff20}example.org>, B <b@example.org>" }), json!({ "to": ["A <a@example.org>", "B <b@example.org>"] })),
        (json!({ "headers": { "Reply-To": r#""a@b, \"c" <r@example.com>, =?utf-8?Q?S?= <sS@example.com>, r@example.com"# } }), json!({ "reply_to": [r#""a@b, \"c" <r@example.com>"#, "sS@example.com"] })),
        (json!({ "headers": { "References": ["<1@a>", "<2@a>"], "X-A b": "a", "x-a-b": "b", "To": "undisclosed-recipients:;" } }), json!({ "headers": { "References": "<1@a> <2@a>", "X-A-b": "a, b" } })),
        (json!({ "headers": { "X-Metadata": "a\r\n ".repeat(2_000) } }), json!({ "headers": { "X-Metadata": "a ".repeat(2_000).trim_end() } })),
        (json!({ "to": "[Ops] <on call>, Ada <ada@example.org>" }), json!({ "to": "\"[Ops] <on call>, Ada\" <ada@example.org>" })),
        (json!({ "to": "\"ada@example.org\"\r\n <ada@example.org>" }), json!({ "to": "\"ada@example.org\" <ada@example.org>" })),
        // "Yes" could be unpadded base64, but would not decode to text.
        (file("a.txt", "Yes"), file("a.txt", &base64("Yes"))),
        // A content id with a space is replaced by its hash, in the HTML too. `my logo 2` is another id, and stays.
        (
            json!({ "html": "<img src='cid:my logo'><img src=\"cid:my%20logo\"><img src='cid:my logo 2'> url(cid:my logo)", "attachments": { "content": "aGk=", "contentId": "my logo", "contentType": "png" } }),
            json!({ "html": "<img src='cid:10b7ba226aafd005'><img src=\"cid:10b7ba226aafd005\"><img src='cid:my logo 2'> url(cid:10b7ba226aafd005)", "attachments": [{ "filename": "attachment", "content": "aGk=", "content_id": "10b7ba226aafd005" }] }),
        ),
        (
            json!({ "attachments": [{ "filename": "invite", "content": calendar, "content_type": "text/calendar;\r\n method=REQUEST" }] }),
            json!({ "attachments": [{ "filename": "invite", "content": base64(calendar), "content_type": "text/calendar; method=REQUEST" }] }),
        ),
    ] {
        let comparable = |overrides| intent(overrides).map(|item| (item.content.to_json(), item.not_before, item.attachments));
        assert!(comparable(&correct).is_ok(), "{correct}");
        assert_eq!(comparable(&sent), comparable(&correct), "{sent}");
    }
}

#[test]
#[rustfmt::skip]
fn an_ambiguous_or_unsafe_mail_is_refused() {
    for (sent, code) in [
        // Fixing any of these could add or lose an address.
        (json!({ "headers": { "Bcc": "eve@example.org" } }), "header_reserved"),
        (json!({ "headers": { "X-A\r\nBcc": "eve@example.org" } }), "header_name_invalid"),
        (json!({ "to": "Ada <ada.example.org>; Bob <b@example.org>" }), "address_several"),
        (json!({ "to": "a@example.org\r\n B <b@example.org>" }), "address_control_character"),
        (json!({ "from": "A <a@example.org>, B <b@example.org>" }), "address_several"),
        (json!({ "to": "a@example.org\u{2028}B <b@example.org>" }), "address_control_character"),
        (json!({ "headers": { "Bcc": "eve\u{ff20}example.org" } }), "header_reserved"),
        // These headers are too large in total.
        (json!({ "headers": Value::from_iter((0..9).map(|at| (format!("X-{at}"), "a".repeat(8_000)))) }), "headers_too_many"),
        // These are neither clean base64, nor clearly the text of a text file.
        (file("a.pdf", "File not found"), "base64_invalid"),
        (file("a.csv", "SvxyZ2VuO0v2bG4"), "base64_invalid"),
        (file("a.csv", "aGk=aGk="), "base64_invalid"),
        (json!({ "to": "ada@example.org\r\nBcc: <eve@example.org>" }), "address_control_character"),
        (json!({ "to": "(A) <a@example.org> B <b@example.org>" }), "address_name_needs_quotes"),
        (json!({ "scheduledAt": "tomorrow" }), "time_invalid"),
        (json!({ "topicId": "t" }), "field_unknown"),
        (json!({ "tags": ["welcome"] }), "tag_invalid"),
        (file("a.pdf", "%PDF-1.4 and so on"), "base64_invalid"),
        (file("setup.exe.", "aGk="), "file_type_refused"),
    ] {
        assert_eq!(intent(&sent).err(), Some(code), "{sent}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(44), ..ProptestConfig::default() })]

    #[test]
    fn special_characters_neither_refuse_a_mail_nor_change_its_addresses(
        text in r#"a[\r\n\t\x00 "<>(),;:./\\Bc\u{e4}\u{200b}\u{202e}\u{2028}]{0,24}"#,
    ) {
        // Skip names such as `a <B>,`, which look like a list with a mistyped address and are refused on purpose.
        prop_assume!(!(text.contains('<') && text.contains('>') && text.contains([',', ';'])));
        let mailbox = format!("{text} <ada@example.org>");
        let mail = json!({
            "from": mailbox, "to": mailbox, "subject": text, "headers": { "X-A": text },
            "attachments": [{ "filename": format!("{text}.pdf"), "content": "aGk=" }],
        });
        let content = intent(&mail).unwrap().content;
        let all: Vec<&Address> = content.recipients.iter().map(|(_, item)| item).chain(&content.head.from).collect();
        // The two addresses are the one recipient and the sender.
        prop_assert!(all.len() == 2 && all.iter().all(|item| item.email == "ada@example.org"));
        prop_assert!(!content.head.headers["X-A"].contains(char::is_control));
    }

    #[test]
    fn an_address_in_a_name_subject_or_header_adds_no_recipient_and_no_header(
        text in r#"a(\r\n|[\n\t "<>(),;\\\u{85}\u{2028}]|Bcc: |eve@example\.org|<eve@example\.org>){0,8}"#,
    ) {
        let mail = json!({ "to": { "name": text, "email": "ada@example.org" }, "subject": text, "headers": { "X-A": text } });
        let content = intent(&mail).unwrap().content;
        prop_assert!(!content.recipients.are_several());
        prop_assert_eq!(parse(&content.recipients.first().mailbox()).unwrap().email, "ada@example.org");
        prop_assert!(content.head.headers.keys().eq(["X-A"]));
        let stored: Value = content.to_json().parse().unwrap();
        for line in [&stored["content"]["subject"], &stored["content"]["headers"]["X-A"]] {
            prop_assert!(!line.as_str().unwrap().contains(breaks_a_header));
        }
        // Within one string, only a comma or a semicolon makes a list.
        if let Ok(intent) = intent(&json!({ "to": format!("{text} <ada@example.org>") })) {
            let recipients = intent.content.recipients;
            prop_assert_eq!(&recipients.iter().last().unwrap().1.email, "ada@example.org");
            prop_assert!(!recipients.are_several() || text.contains([',', ';']));
        }
    }
}
