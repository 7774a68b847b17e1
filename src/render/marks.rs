//! Replaces the marker characters in a rendered subject or body.
//!
//! The template compiler and the `isolate` filter emit a marker where the right output depends on the surrounding text.
//! For example, right-to-left text is wrapped in a `<span>` in HTML content, but in Unicode isolates inside an
//! attribute. The markers are Unicode noncharacters, which do not occur in normal text.

use std::borrow::Cow;

use crate::mail::message::invisible::is_right_to_left;

use super::engine::Part;

/// Becomes a line break, unless the line is empty so far. It follows a tag such as `{% include %}`, whose output may or
/// may not end with a line break of its own.
const SOFT_BREAK: char = '\u{fdd0}';
/// Stands between `{` and `#` in CSS such as `@media print{#logo{…}}`, where Jinja would otherwise see the start of a
/// comment. It is simply removed.
const SEPARATOR: char = '\u{fdd1}';
/// The start and end of a right-to-left value, such as a Hebrew name. Unless it is isolated, such a value can reorder
/// the numbers and punctuation beside it.
pub(super) const OPEN: char = '\u{fdd2}';
pub(super) const CLOSE: char = '\u{fdd3}';

const MARKS: [char; 4] = [SOFT_BREAK, SEPARATOR, OPEN, CLOSE];

const LEFT_TO_RIGHT_MARK: &str = "\u{200e}";
const ISOLATE_START: &str = "\u{2068}";
const ISOLATE_END: &str = "\u{2069}";

/// In UTF-8 all markers begin with the byte 0xEF, which is much faster to search for than the characters.
fn has_marks(text: &str) -> bool {
    text.as_bytes().contains(&0xef) && text.contains(MARKS)
}

/// Replaces marker characters in a mail's data with U+FFFD, so that data cannot inject markers.
pub(super) fn without_marks(text: &str) -> Cow<'_, str> {
    if has_marks(text) {
        text.replace(MARKS, "\u{fffd}").into()
    } else {
        text.into()
    }
}

/// Replaces the markers in a rendered subject or body.
pub(super) fn resolve(part: String, kind: Part) -> String {
    if !has_marks(&part) {
        return part;
    }
    let mut text = String::with_capacity(part.len());
    // The markers cut the part into pieces, so there is one piece before the first marker, and one after each.
    let mut pieces = part.split(MARKS).peekable();
    text.extend(pieces.next());
    let mut replacement_for_close = "";
    for mark in part.matches(MARKS).flat_map(str::chars) {
        let piece = pieces.next();
        match mark {
            SOFT_BREAK if !text.is_empty() && !text.ends_with('\n') => text.push('\n'),
            // Some mail clients do not support Unicode's isolates, and `dir` is supported more widely than `<bdi>`.
            OPEN if kind == Part::Html && allows_element(&text) => {
                text.push_str("<span dir=\"auto\">");
                replacement_for_close = "</span>";
            }
            OPEN => {
                let text_after_close = pieces.peek().copied().unwrap_or_default();
                if starts_left_to_right_line(&text, text_after_close) {
                    text.push_str(LEFT_TO_RIGHT_MARK);
                }
                text.push_str(ISOLATE_START);
                replacement_for_close = ISOLATE_END;
            }
            CLOSE => text.push_str(core::mem::take(&mut replacement_for_close)),
            _ => {}
        }
        text.extend(piece);
    }
    text
}

/// Whether an element can be appended to this HTML, which is not so inside a tag or `<title>`. A layout may print the
/// same block in the title and in a heading.
fn allows_element(html: &str) -> bool {
    let is_title = |tag: &str| {
        tag.get(.."title".len())
            .is_some_and(|name| name.eq_ignore_ascii_case("title"))
    };
    html.rsplit_once('<')
        .is_none_or(|(_, tag)| tag.contains('>') && !is_title(tag))
}

/// Whether a right-to-left value begins a line that continues from left to right, as in "(Hebrew name) has invited
/// you". Browsers give a line the direction of its first letter, even one within an isolate, so that whole line would
/// run from right to left unless `LEFT_TO_RIGHT_MARK` comes first.
fn starts_left_to_right_line(before: &str, next: &str) -> bool {
    let is_letter_or_break = |c: &char| c.is_alphabetic() || *c == '\n';
    let continues_left_to_right = next
        .chars()
        .find(is_letter_or_break)
        .is_some_and(|c| c != '\n' && !is_right_to_left(c));
    continues_left_to_right && before.chars().rfind(is_letter_or_break).is_none_or(|c| c == '\n')
}
