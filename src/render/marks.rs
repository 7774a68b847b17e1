//! Post-processes a rendered subject or body, mainly by replacing marker characters.
//!
//! The template compiler and the `isolate` filter emit a marker where the right output depends on the surrounding text.
//! For example, right-to-left text is wrapped in a `<span>` in HTML content, but in Unicode isolates inside an
//! attribute. The markers are Unicode noncharacters, which do not occur in normal text.

use std::borrow::Cow;

use crate::mail::message::invisible::is_right_to_left;

use super::engine::Part;

/// A line break, unless the line is empty so far.
const SOFT_BREAK: char = '\u{fdd0}';
/// Keeps the `{#` of CSS from opening a comment.
const SEPARATOR: char = '\u{fdd1}';
/// The start and end of a right-to-left value.
pub(super) const OPEN: char = '\u{fdd2}';
pub(super) const CLOSE: char = '\u{fdd3}';

const MARKS: [char; 4] = [SOFT_BREAK, SEPARATOR, OPEN, CLOSE];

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

/// Replaces the marks of a rendered part.
pub(super) fn resolve(part: String, kind: Part) -> String {
    if !has_marks(&part) {
        return part;
    }
    let (mut text, mut rest, mut closing) = (String::with_capacity(part.len()), part.as_str(), "");
    while let Some((before, after)) = rest.split_once(MARKS) {
        text.push_str(before);
        match rest.get(before.len()..).and_then(|marked| marked.chars().next()) {
            Some(SOFT_BREAK) if !text.is_empty() && !text.ends_with('\n') => text.push('\n'),
            // Some mail clients do not support Unicode's isolates, and `dir` is supported more widely than `<bdi>`.
            Some(OPEN) if kind == Part::Html && allows_element(&text) => {
                text.push_str("<span dir=\"auto\">");
                closing = "</span>";
            }
            Some(OPEN) => {
                // The text that follows the value's `CLOSE` marker.
                let next = after.split(MARKS).nth(1).unwrap_or_default();
                // U+200E is the left-to-right mark. U+2068 and U+2069 open and close an isolate.
                if starts_left_to_right_line(&text, next) {
                    text.push('\u{200e}');
                }
                text.push('\u{2068}');
                closing = "\u{2069}";
            }
            Some(CLOSE) => text.push_str(core::mem::take(&mut closing)),
            _ => {}
        }
        rest = after;
    }
    text + rest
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

/// Whether a value begins a line whose following text runs from left to right. Browsers give such a line the direction of its
/// first letter, even one within an isolate.
fn starts_left_to_right_line(before: &str, next: &str) -> bool {
    let is_start = |c: &char| c.is_alphabetic() || *c == '\n';
    let runs_to_the_right = next
        .chars()
        .find(is_start)
        .is_some_and(|c| c != '\n' && !is_right_to_left(c));
    runs_to_the_right && before.chars().rfind(is_start).is_none_or(|c| c == '\n')
}

/// Sets `lang` and `dir` on the `<html>` element, replacing the values that an HTML builder wrote.
pub(super) fn with_language(html: String, lang: &str, dir: &str) -> String {
    let tag = html
        .split_once("<html")
        .and_then(|(before, rest)| Some((before, rest.split_once('>')?)));
    let Some((before, (attributes, after))) = tag else {
        return html;
    };
    let is_kept = |attribute: &&str| !["lang=", "dir="].iter().any(|name| attribute.starts_with(name));
    let kept: String = attributes
        .split_whitespace()
        .filter(is_kept)
        .flat_map(|one| [" ", one])
        .collect();
    format!("{before}<html lang=\"{lang}\" dir=\"{dir}\"{kept}>{after}")
}
