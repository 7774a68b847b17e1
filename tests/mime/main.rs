//! Tests the MIME messages that Sealpost builds for SMTP and SES, and the equivalent fields for other providers.
//!
//! The tests freeze a mail, and inspect the frozen body or the message that is assembled from it.

#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::panic,
    reason = "a test fails by panicking"
)]

use std::io::Write as _;
use std::process::{Command, Stdio};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use proptest::prelude::*;
use sealpost::mail::message::address;
use sealpost::mail::message::attachment::{Attachment, Bytes, FileContent, StoredFile};
use sealpost::mail::message::content::MailContent;
use sealpost::mail::proof::frozen::{Assembled, freeze};
use sealpost::mail::time::Millis;
use sealpost::ports::MailRequest;
use sealpost::provider::cloudflare::Cloudflare;
use sealpost::provider::ses::Ses;
use sealpost::provider::{ALL, Call, Provider, ProviderSettings, build_request};
use sealpost::render::{Draft, Sender};
use serde_json::{Value as Json, json};

/// Freezes a mail. Returns the body, and the files that it references in the file store.
///
/// `mail` has `content`, an optional display `name`, and `files`, each with the attachment under `given`. With
/// `stored`, the files go to the file store instead of into the body.
fn frozen(provider: &dyn Provider, mail: &Json) -> (String, Vec<Bytes>) {
    let ada = address::from_parts("ada@example.com", mail["name"].as_str()).unwrap();
    let sender = Sender {
        from: ada.mailbox(),
        reply_to: Some(ada.mailbox()),
        environment: "test".to_owned(),
        message_id: true,
        company: String::new(),
    };
    let to = json!({ "email": ada.email, "name": ada.name.as_deref().unwrap_or("Ada") });
    let content = json!({ "v": 1, "to": to, "content": mail["content"] });
    let entries = mail["files"].as_array().into_iter().flatten();
    let given = Json::from_iter(entries.map(|entry| entry["given"].clone()));
    let mut files = Attachment::list_from_json(&given.to_string()).unwrap();
    let mut store = Vec::new();
    for file in &mut files {
        if mail["stored"] == true
            && let FileContent::Bytes(bytes) = file.content.clone()
        {
            file.content = FileContent::Stored(StoredFile {
                key: store.len().to_string(),
                bytes: bytes.len(),
                sha256: bytes.sha256_hex(),
            });
            store.push(bytes);
        }
    }
    let draft = Draft {
        content: &MailContent::from_json(&content.to_string()).unwrap(),
        family: None,
        template: None,
        outbox_id: "ntc_01",
        unsubscribe: None,
        attachments: &files,
        date: Millis::new(0),
    };
    let body = freeze(build_request(provider, &sender, &draft).unwrap());
    let stored = body
        .files()
        .iter()
        .map(|file| store[file.key.parse::<usize>().unwrap()].clone());
    (body.body().to_owned(), stored.collect())
}

/// Returns the MIME message that SES would receive for a frozen body. No call is made.
fn assemble_mime((body, files): (String, Vec<Bytes>)) -> String {
    let mut access = ProviderSettings {
        url: "https://ses.example".to_owned(),
        ..ProviderSettings::default()
    };
    access
        .others
        .extend(["SES_REGION", "AWS_ACCESS_KEY_ID"].map(|name| (name, "a".to_owned())));
    let request = MailRequest {
        provider: "ses",
        body: Assembled::new(&body, &files),
        idempotency_key: "key",
        batch: false,
        extra_time: core::time::Duration::ZERO,
    };
    let Some(Call::Post { pieces, .. }) = Ses.send_call(&access, &request, Millis::new(0)) else {
        panic!("the body cannot be sent")
    };
    let call: Json = serde_json::from_str(&String::from_iter(pieces)).unwrap();
    String::from_utf8(
        STANDARD
            .decode(call["Content"]["Raw"]["Data"].as_str().unwrap())
            .unwrap(),
    )
    .unwrap()
}

/// Runs a script of this folder and returns its output, or `None` if Python is not installed.
fn python(script: &str, input: &str) -> Option<String> {
    let script = format!("{}/tests/mime/{script}", env!("CARGO_MANIFEST_DIR"));
    let mut child = Command::new("python3")
        .arg(script)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .ok()?;
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success());
    Some(String::from_utf8(output.stdout).unwrap())
}

#[test]
fn pythons_strict_parser_finds_no_defect_and_reads_what_was_given() {
    let Some(corpus) = python("corpus.py", "") else {
        // `npm test` shows this line in its report. The test harness would capture `eprintln!`.
        return std::io::stderr()
            .write_all(b"NOT CHECKED: the strict MIME parser needs Python 3\n")
            .unwrap();
    };
    let mails = Vec::from_iter(corpus.lines().map(|line| {
        let mut mail: Json = serde_json::from_str(line).unwrap();
        mail["mime"] = assemble_mime(frozen(&Ses, &mail)).into();
        mail.to_string()
    }));
    let faults = python("strict.py", &mails.join("\n")).unwrap();
    assert!(
        faults.is_empty() && !mails.is_empty(),
        "of {} mails:\n{faults}",
        mails.len()
    );
}

#[test]
fn html_gets_a_text_part_unless_the_provider_adds_one_or_the_mail_is_too_large() {
    for provider in ALL {
        // "Hello" occurs only in a generated text part, because a tag splits the word in the HTML.
        let has_text = |html: &str, files: Json| {
            let (body, _) = frozen(
                provider,
                &json!({ "content": { "subject": "s", "html": html }, "files": files }),
            );
            body.contains("Hello")
        };
        assert_eq!(has_text("<b>H</b>ello", json!([])), provider.name() != "resend");
        // Together with the long HTML, this file leaves no space for a text part.
        let file = json!({ "given": { "filename": "a.pdf", "content": "A".repeat(2_700_000) } });
        assert!(!has_text(
            &format!("<b>H</b>ello {}", "a".repeat(1_300_000)),
            json!([file])
        ));
    }
}

#[test]
fn a_blank_text_part_is_replaced() {
    let mail = json!({ "content": { "subject": "s", "html": "<b>H</b>ello", "text": " \n" }, "files": [] });
    assert!(frozen(&Cloudflare, &mail).0.contains(r#""text":"Hello"#));
}

#[test]
fn json_in_a_header_is_encoded_as_a_whole() {
    let headers = json!({ "X-Data": r#"{"a": "ü"}"# });
    let mail = json!({ "content": { "subject": "s", "text": "t", "headers": headers }, "files": [] });
    // The base64 of the entire header value.
    assert!(assemble_mime(frozen(&Ses, &mail)).contains("?eyJhIjogIsO8In0=?=\r\n"));
}

#[test]
fn at_cloudflare_only_a_file_that_is_shown_is_inline() {
    // The HTML shows only `a`. File `b` is unused, and the third file repeats an id.
    let files =
        ["a", "b", "a"].map(|id| json!({ "given": { "filename": "a.png", "contentId": id, "content": "aGk=" } }));
    let mail = json!({ "content": { "subject": "s", "html": "<img src=cid:a>" }, "files": files });
    let body: Json = serde_json::from_str(&frozen(&Cloudflare, &mail).0).unwrap();
    let files = [0, 1, 2].map(|at| ["disposition", "contentId"].map(|name| &body["attachments"][at][name]));
    assert_eq!(
        json!(files),
        json!([["inline", "a"], ["attachment", null], ["attachment", null]])
    );
}

#[test]
fn at_cloudflare_a_text_file_names_its_charset() {
    // The contents are base64: "ü" in UTF-8, a byte that is invalid in UTF-8, and "hi".
    for (given, content, wanted) in [
        ("text/csv;", "w7w=", "text/csv; charset=utf-8"),
        ("text/csv", "/A==", "text/csv"),
        ("text/csv; Charset=latin1", "aGk=", "text/csv; Charset=latin1"),
        ("image/png", "aGk=", "image/png"),
    ] {
        let file = json!({ "given": { "filename": "a", "contentType": given, "content": content } });
        let mail = json!({ "content": { "subject": "s", "text": "t" }, "files": [file] });
        let body: Json = serde_json::from_str(&frozen(&Cloudflare, &mail).0).unwrap();
        assert_eq!(body["attachments"][0]["type"], wanted);
    }
}

/// The unfolded message that has this text as its names, subject, header and file name.
fn mime_with_text_in_all_fields(text: &str) -> String {
    let file = json!({ "given": { "filename": text, "content": "aGk=" } });
    let content = json!({ "subject": text, "text": "t", "headers": { "X-A": text } });
    assemble_mime(frozen(
        &Ses,
        &json!({ "name": text, "content": content, "files": [file] }),
    ))
    .replace("\r\n ", " ")
}

#[test]
fn already_encoded_words_pass_unchanged() {
    // Each case is a text with RFC 2047 encoded words, and the quotation mark that it needs as a display name, if any.
    for (text, quote) in [
        ("=?utf-8?q?Doe=2C_John?=", ""),
        ("=?ISO-8859-1?Q?=D6l?= and =?UTF-8?B?w7w=?= =?UTF-8?b?w7w?=", ""),
        (&format!("=?UTF-8?B?{}?=", STANDARD.encode("ü".repeat(50))), ""),
        ("=?UTF-8?B?w7w=?=.pdf", "\""),
        ("=?utf-8?q?Doe,_John?=", "\""),
    ] {
        let mime = mime_with_text_in_all_fields(text);
        for line in [
            format!("\nTo: {quote}{text}{quote} <"),
            format!("Subject: {text}\r"),
            format!("X-A: {text}\r"),
            format!("filename=\"{text}\""),
        ] {
            assert!(mime.contains(&line), "{line} in {mime}");
        }
    }
}

#[test]
fn a_subject_or_a_name_is_encoded_as_a_whole() {
    let text = "Alerte de sécurité critique";
    let (mime, word) = (mime_with_text_in_all_fields(text), STANDARD.encode(text));
    for name in ["Subject", "From"] {
        assert!(mime.contains(&format!("{name}: =?utf-8?B?{word}?=")), "{mime}");
    }
}

/// Each entry has a body that a release froze, its stored files, and the MIME message that the same release
/// sent for it.
fn released_requests() -> Vec<Json> {
    serde_json::from_str(include_str!("frozen.json")).unwrap()
}

#[test]
fn a_frozen_request_keeps_its_bytes() {
    for entry in released_requests() {
        let files = entry["files"].as_array().unwrap().iter();
        let files = files.map(|file| file.as_str().unwrap().as_bytes().into());
        assert_eq!(
            assemble_mime((entry["body"].as_str().unwrap().to_owned(), files.collect())),
            entry["mime"]
        );
    }
}

#[test]
fn the_added_headers_are_read_from_any_frozen_request() {
    // Six addresses make the header long enough to be folded. The bodies in `frozen.json` have the same header.
    let header = ("X-MC-BccAddress".to_owned(), ["eve@example.org"; 6].join(", "));
    let mail = json!({ "content": { "subject": "s", "text": "t", "headers": { &header.0: header.1 } } });
    for provider in ALL {
        assert!(
            provider.summarize(&frozen(provider, &mail).0)[0]
                .headers
                .contains(&header)
        );
    }
    for entry in released_requests() {
        let mut headers = Ses.summarize(entry["body"].as_str().unwrap()).remove(0).headers;
        headers.retain(|(name, _)| name != "Message-ID");
        assert_eq!(headers, core::slice::from_ref(&header));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    // The pattern mixes header syntax, non-ASCII text, fragments of encoded words, and runs near the line limit of 998
    // bytes.
    #[test]
    fn any_value_is_one_header_in_short_lines_of_ascii(value in r#"([<>()",\\@:. aü🎉]|[<>()", ü]|=\?|\?=|=\?a\?[qb]\?|=\?a\?q\?b\?=| {1000}|x{970}){0,12}[aü>)"]"#) {
        let headers = json!({ "List-Id": value, "Message-ID": value, "X-A": value });
        let mime = assemble_mime(frozen(&Ses, &json!({ "content": { "subject": "s", "text": "t", "headers": headers } })));
        let lines = Vec::from_iter(mime.split_once("\r\nMIME-Version").unwrap().0.split("\r\n"));
        prop_assert!(lines.iter().all(|line| line.is_ascii() && line.len() <= 998 && !line.trim().is_empty()));
        // The three headers above, plus Date, From, To, Reply-To and Subject.
        prop_assert_eq!(lines.iter().filter(|line| !line.starts_with(' ')).count(), 8);
    }
}
