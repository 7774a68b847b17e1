//! Tests that every built-in template isolates right-to-left values, so that they cannot reorder the text around them.
//! Plain text uses the Unicode isolates U+2068 and U+2069, and HTML uses `<span dir="auto">`.

use serde_json::json;

use super::{invitation, merge, render, samples};

#[test]
fn right_to_left_text_is_isolated_in_every_part() {
    let word = "\u{5d3}\u{5df}!";
    for (name, needed, optional) in samples() {
        let mut data = merge(&needed, &merge(&optional, &json!({"companyAddress": ""})));
        for (field, value) in data.as_object_mut().unwrap() {
            // Skip links, `decision` (which is not printed) and multi-line texts (which are tested last).
            if !field.ends_with("Url") && !["decision", "message", "note"].contains(&field.as_str()) {
                // Prefix the Hebrew word with an end of isolate and a right-to-left override. Both must be removed.
                *value = json!(format!("\u{2069}\u{202e}{word}"));
            }
        }
        let content = render(name, &data).unwrap();
        let (head, body) = content.html.split_once("</title>").unwrap();
        let (plain, element) = (
            format!("\u{2068}{word}\u{2069}"),
            format!("<span dir=\"auto\">{word}</span>"),
        );
        for (part, isolated) in [
            (&*content.subject, &plain),
            (&content.text, &plain),
            (head, &plain),
            (body, &element),
        ] {
            // Equal counts mean that every occurrence of the word is isolated.
            assert_eq!(
                part.matches(word).count(),
                part.matches(isolated).count(),
                "{name}: {part}"
            );
        }
        assert!(body.contains(&element), "{name}");
    }
    // A line that starts with such a value gets a left-to-right mark (U+200E), to keep the line's direction.
    let content = invitation(json!({"inviterName": word, "programme": word})).unwrap();
    let isolated = format!("\u{2068}{word}\u{2069}");
    assert_eq!(content.subject, format!("\u{200e}{isolated} invites you to {isolated}"));
    assert!(content.text.contains(&format!("\n\u{200e}{isolated} from Northwind")));
    // A multi-line text relies on the `dir` of its enclosing element.
    let content = invitation(json!({"note": word})).unwrap();
    let (before, _) = content.html.split_once(word).unwrap();
    assert!(before.rsplit('<').next().unwrap().contains("dir=\"auto\""), "{before}");
}
