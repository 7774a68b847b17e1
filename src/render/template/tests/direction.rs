//! Tests that every built-in template isolates right-to-left values, so that they cannot reorder the text around them.
//! Plain text uses the Unicode isolates U+2068 and U+2069, and HTML uses `<span dir="auto">`.

use serde_json::json;

use super::{invitation, merge, render, samples};

const HEBREW_WORD: &str = "\u{5d3}\u{5df}!";
const ISOLATE_START: char = '\u{2068}';
const ISOLATE_END: char = '\u{2069}';
const RIGHT_TO_LEFT_OVERRIDE: char = '\u{202e}';
const LEFT_TO_RIGHT_MARK: char = '\u{200e}';

#[test]
fn right_to_left_text_is_isolated_in_every_part() {
    for (name, needed, optional) in samples() {
        let mut data = merge(&needed, &optional);
        // Add the address in the footer, so that it gets the Hebrew word too.
        data["companyAddress"] = json!("");
        for (field, value) in data.as_object_mut().unwrap() {
            // Skip links, `decision` (which is not printed) and multi-line texts (which have their own test).
            if !field.ends_with("Url") && !["decision", "message", "note"].contains(&field.as_str()) {
                // Rendering must remove both control characters.
                *value = json!(format!("{ISOLATE_END}{RIGHT_TO_LEFT_OVERRIDE}{HEBREW_WORD}"));
            }
        }
        let content = render(name, &data).unwrap();
        let (head, body) = content.html.split_once("</title>").unwrap();
        let (plain, element) = (
            format!("{ISOLATE_START}{HEBREW_WORD}{ISOLATE_END}"),
            format!("<span dir=\"auto\">{HEBREW_WORD}</span>"),
        );
        for (part, isolated) in [
            (&*content.subject, &plain),
            (&content.text, &plain),
            (head, &plain),
            (body, &element),
        ] {
            // Equal counts mean that every occurrence of the word is isolated.
            assert_eq!(
                part.matches(HEBREW_WORD).count(),
                part.matches(isolated).count(),
                "{name}: {part}"
            );
        }
        assert!(body.contains(&element), "{name}");
    }
}

#[test]
fn a_line_that_starts_with_right_to_left_text_keeps_its_direction() {
    let content = invitation(json!({"inviterName": HEBREW_WORD, "programme": HEBREW_WORD})).unwrap();
    let isolated = format!("{ISOLATE_START}{HEBREW_WORD}{ISOLATE_END}");
    assert_eq!(
        content.subject,
        format!("{LEFT_TO_RIGHT_MARK}{isolated} invites you to {isolated}")
    );
    assert!(
        content
            .text
            .contains(&format!("\n{LEFT_TO_RIGHT_MARK}{isolated} from Northwind"))
    );
}

#[test]
fn a_multi_line_text_relies_on_the_dir_of_its_element() {
    let content = invitation(json!({"note": HEBREW_WORD})).unwrap();
    let (before, _) = content.html.split_once(HEBREW_WORD).unwrap();
    assert!(before.rsplit('<').next().unwrap().contains("dir=\"auto\""), "{before}");
}
