//! Tests the validation of attachments (names, content types, base64 and sizes) and their stored form.

use proptest::prelude::*;
use serde_json::json;

use super::check::{Rules, check};
use super::*;
use crate::mail::codes::RefusalCode;
use crate::mail::message::fields::Member;
use crate::mail::problem::{Pointer, Problems};

fn decoded_bytes(text: &str) -> Option<usize> {
    bytes::from_base64(text).map(|bytes| bytes.len())
}

/// Validates a list of attachments. Errors are pairs of path and code.
fn validate(attachments: &Value) -> Result<Vec<Attachment>, Vec<(String, &'static str)>> {
    let mut problems = Problems::default();
    let attachments = check(
        &Member::new(Pointer::default().field("attachments"), Some(attachments)),
        Rules {
            are_allowed: true,
            has_store: false,
            uploads: &[],
        },
        &mut problems,
    );
    match problems.into_result(RefusalCode::IntentsInvalid) {
        Ok(()) => Ok(attachments),
        Err(problem) => Err(problem
            .errors
            .into_iter()
            .map(|error| (error.path, error.code.as_str()))
            .collect()),
    }
}

/// Returns a list of one attachment whose member `name` is set to `value`.
fn attachment_with(name: &str, value: Value) -> Value {
    let mut attachment = json!({ "filename": "report.pdf", "content": "QQ==" });
    attachment[name] = value;
    json!([attachment])
}

/// Asserts that there is exactly one error, and returns its code.
fn code(attachments: &Value) -> &'static str {
    let errors = validate(attachments).unwrap_err();
    assert_eq!(errors.len(), 1, "{errors:?}");
    errors[0].1
}

/// Base64 of this many bytes.
fn base64_of_size(bytes: usize) -> String {
    let mut text = "AAAA".repeat(bytes / 3);
    text.push_str(["", "AA==", "AAA="][bytes % 3]);
    text
}

#[test]
fn valid_files_are_accepted_unchanged() {
    let list = validate(&json!([
        { "filename": "R\u{e9}sum\u{e9} (1).tar.gz", "contentType": "application/gzip", "content": "QUJD" },
        { "filename": "exe", "content": "QQ==" },
        { "filename": "a.csv", "content": "+/8=", "contentType": "text/csv; charset=\"utf-8\"" },
    ]))
    .unwrap();
    assert_eq!(list.len(), 3);
    assert_eq!(list[0].content_type.as_deref(), Some("application/gzip"));
    assert_eq!((list[1].file_name.as_str(), &list[1].content_type), ("exe", &None));
    assert!(
        validate(&json!(vec![
            attachment_with("content", json!("QQ=="))[0].clone();
            ATTACHMENTS_MAX
        ]))
        .is_ok()
    );
}

#[test]
fn each_error_has_its_code_and_path() {
    for list in [json!([]), json!({}), json!("QQ==")] {
        assert_eq!(code(&list), "attachments_expected", "{list}");
    }
    assert_eq!(
        code(&json!(vec![
            attachment_with("content", json!("QQ=="))[0].clone();
            ATTACHMENTS_MAX + 1
        ])),
        "attachments_expected"
    );
    assert_eq!(
        validate(&json!([{}, { "filename": "a", "content": "Q", "url": "https://x.example" }])).unwrap_err(),
        [
            ("/attachments/0/filename".to_owned(), "required"),
            ("/attachments/0/content".to_owned(), "required"),
            ("/attachments/1/url".to_owned(), "field_unknown"),
            ("/attachments/1/content".to_owned(), "base64_invalid"),
        ]
    );
    assert_eq!(
        code(&attachment_with("path", json!("https://x.example"))),
        "field_twice"
    );
    assert_eq!(
        code(&json!([{ "filename": "a", "path": "/etc/passwd" }])),
        "file_path_invalid"
    );
    for id in ["", "a b", "a\r\nX: 1", &"a".repeat(128)] {
        assert_eq!(code(&attachment_with("contentId", json!(id))), "content_id_invalid");
    }
    assert_eq!(code(&json!(["QQ=="])), "object_expected");
    assert_eq!(code(&attachment_with("content", json!(""))), "attachment_empty");
    assert_eq!(code(&attachment_with("content", json!([65]))), "string_expected");
}

#[test]
fn paths_and_executable_file_names_are_refused() {
    for name in [
        "",
        " ",
        ".",
        "...",
        "a/b",
        "a\\b",
        "a\r\nb",
        "a\0",
        "a\u{2028}b",
        "fdp.\u{202e}exe",
    ] {
        assert_eq!(
            code(&attachment_with("filename", json!(name))),
            "file_name_invalid",
            "{name:?}"
        );
    }
    assert!(
        validate(&attachment_with(
            "filename",
            json!("\u{e4}".repeat(FILE_NAME_CHARS_MAX))
        ))
        .is_ok()
    );
    assert_eq!(
        code(&attachment_with("filename", json!("a".repeat(FILE_NAME_CHARS_MAX + 1)))),
        "file_name_invalid"
    );
    for name in [
        "a.exe",
        "A.EXE",
        "report.pdf.js",
        ".bat",
        "a.exe.",
        "a.vbs ",
        "a.exe\u{a0}",
    ] {
        assert_eq!(
            code(&attachment_with("filename", json!(name))),
            "file_type_refused",
            "{name:?}"
        );
    }
    for name in ["a.json", "a.exe.pdf", "exe", ".pdf", "a.zip"] {
        assert!(validate(&attachment_with("filename", json!(name))).is_ok(), "{name:?}");
    }
}

#[test]
fn a_file_name_may_have_joiners_and_marks_outside_its_extension() {
    // Persian with a non-joiner, names with direction marks, and an emoji with a joiner.
    for name in [
        "\u{6af}\u{632}\u{627}\u{631}\u{634}\u{200c}\u{647}\u{627}.pdf",
        "v1.2 \u{6af}\u{632}\u{627}\u{631}\u{634}\u{200c}\u{647}\u{627}",
        "\u{200f}\u{200f}\u{5d3}\u{5d5}\u{5d7} Q3\u{200f}.pdf",
        "\u{200f}\u{200f}report.pdf",
        "\u{200e}report\u{200e}.pdf",
        "\u{1f469}\u{200d}\u{1f4bb}.png",
    ] {
        assert_eq!(check::file_name(&json!(name)).as_deref(), Ok(name));
    }
    // The same marks and joiners are rejected on their own, or in or after the extension.
    for character in "\u{61c}\u{200c}\u{200d}\u{200e}\u{200f}".chars() {
        for (name, wanted) in [
            (format!("{character}"), "file_name_invalid"),
            (format!("a.p{character}df"), "file_name_invalid"),
            (format!("a.{character}pdf"), "file_name_invalid"),
            (format!("a.pdf{character}"), "file_name_invalid"),
            (format!("a.pdf.{character}"), "file_name_invalid"),
            (format!("a.e{character}xe"), "file_type_refused"),
            (format!("a.exe{character}"), "file_type_refused"),
        ] {
            assert_eq!(code(&attachment_with("filename", json!(name))), wanted, "{name:?}");
        }
    }
    // This name would be displayed as `html.pdf`.
    assert_eq!(
        code(&attachment_with("filename", json!("\u{200f}pdf\u{200f}.html"))),
        "file_name_invalid"
    );
}

/// A direction override makes `exe` look like `pdf`. Invisible or stripped characters make two names look alike.
#[test]
fn a_deceptive_file_name_is_refused() {
    let hidden = "\u{7}\u{1b}\u{85}\u{ad}\u{34f}\u{180e}\u{200b}\u{2028}\u{2029}\u{202a}\u{202b}\
        \u{202c}\u{202d}\u{202e}\u{2060}\u{2066}\u{2067}\u{2068}\u{2069}\u{3164}\u{feff}\u{fff9}\u{e0041}";
    for character in hidden.chars() {
        for name in [
            format!("a{character}b.pdf"),
            format!("{character}a.pdf"),
            format!("a.pdf{character}"),
        ] {
            assert_eq!(
                code(&attachment_with("filename", json!(name))),
                "file_name_invalid",
                "{name:?}"
            );
        }
    }
    for name in ["a.pdf.", "a.pdf ", "a.pdf. .", "a.pdf\u{a0}", "a.pdf\u{3000}"] {
        assert_eq!(
            code(&attachment_with("filename", json!(name))),
            "file_name_invalid",
            "{name:?}"
        );
    }
    // Visible Hebrew, Arabic and emoji are fine.
    for name in [
        "\u{5d3}\u{5d5}\u{5d7}.pdf",
        "\u{627}\u{644}.pdf",
        "a b.c.pdf",
        "\u{2764}\u{fe0f}.pdf",
    ] {
        assert!(validate(&attachment_with("filename", json!(name))).is_ok(), "{name:?}");
    }
}

#[test]
fn a_content_type_is_one_line_of_a_media_type() {
    for text in [
        "",
        "pdf",
        "/",
        "a/",
        "/b",
        "a/b/c",
        "a b/c",
        "a/b\r\nX: 1",
        "a/\u{e9}",
        "a/b; \u{e9}",
    ] {
        assert_eq!(
            code(&attachment_with("contentType", json!(text))),
            "content_type_invalid",
            "{text:?}"
        );
    }
    let long = format!("a/{}", "b".repeat(CONTENT_TYPE_BYTES_MAX - 2));
    assert!(validate(&attachment_with("contentType", json!(long))).is_ok());
    assert_eq!(
        code(&attachment_with("contentType", json!(format!("{long}b")))),
        "content_type_invalid"
    );
}

#[test]
fn all_files_of_a_mail_together_have_a_limit() {
    let file = |bytes| json!({ "filename": "a.bin", "content": base64_of_size(bytes) });
    let half = DATABASE_BYTES_MAX / 2;
    assert!(validate(&json!([file(half), file(half)])).is_ok());
    assert_eq!(code(&json!([file(half), file(half + 1)])), "attachments_too_large");
    assert!(validate(&json!([file(DATABASE_BYTES_MAX)])).is_ok());
    assert_eq!(code(&json!([file(DATABASE_BYTES_MAX + 1)])), "attachments_too_large");
}

#[test]
fn only_canonical_base64_is_accepted() {
    for (text, bytes) in [
        ("", 0),
        ("QQ==", 1),
        ("QUI=", 2),
        ("QUJD", 3),
        ("+/+/", 3),
        ("QUJDRA==", 4),
    ] {
        assert_eq!(decoded_bytes(text), Some(bytes), "{text}");
    }
    for text in [
        "Q",
        "QQ",
        "QQ=",
        "QQ===",
        "====",
        "=",
        "QR==",
        "QUJ=",
        "Q=Q=",
        "QQ==QQ==",
        "-_-_",
        "QU JD",
        "QUJD\n",
        "Q\u{e9}==",
    ] {
        assert_eq!(decoded_bytes(text), None, "{text:?}");
    }
}

#[test]
fn stored_attachments_round_trip_and_other_json_is_refused() {
    let files = validate(&json!([
        { "filename": "\"a\".csv", "contentType": "text/csv", "content": "QUJD" }, { "filename": "b", "content": "QQ==", "contentId": "b" }, { "filename": "c", "path": "https://x.example/c" },
    ]))
    .unwrap();
    assert_eq!(
        files[0].to_json(),
        r#"{"content":"QUJD","contentType":"text/csv","filename":"\"a\".csv"}"#
    );
    let stored: Vec<String> = files.iter().map(Attachment::to_json).collect();
    assert_eq!(
        Attachment::list_from_json(&format!("[{}]", stored.join(","))),
        Ok(files)
    );
    for text in [
        "",
        "{}",
        "[1]",
        "[{}]",
        r#"[{"filename":"a"}]"#,
        r#"[{"filename":"a","content":1}]"#,
        r#"[{"filename":"a","content":"QQ==","disposition":"x"}]"#,
        r#"[{"filename":"a","content":"QQ==","contentType":null}]"#,
    ] {
        assert_eq!(Attachment::list_from_json(text), Err(Unreadable), "{text}");
    }
    assert_eq!(Attachment::list_from_json("[]"), Ok(Vec::new()));
}

#[test]
fn debug_shows_nothing_of_a_file() {
    let shown = format!(
        "{:?}",
        validate(&attachment_with("filename", json!("ada.pdf"))).unwrap()
    );
    assert_eq!(shown, "[Attachment(1 bytes)]");
}

proptest! {
    #[test]
    fn the_decoder_agrees_with_the_base64_crate(text in "[A-Za-c+/=]{0,12}") {
        use base64::Engine as _;
        let decoded = base64::engine::general_purpose::STANDARD.decode(&text).ok();
        prop_assert_eq!(decoded_bytes(&text), decoded.map(|bytes| bytes.len()));
    }
}
