//! Finds the placeholders for the unsubscribe link in content that an app has written itself.
//!
//! The usual one is `{{{UNSUBSCRIBE_URL}}}`, and Resend's has `RESEND_` before the name. People also write two braces
//! or small letters, or add spaces, and tools that rewrite links percent-encode both.

use core::ops::Range;
use std::borrow::Cow;

use crate::mail::message::content::{Body, MailContent};
use crate::mail::message::headers::UNSUBSCRIBE_HEADERS;
use crate::mail::problem::Pointer;

const BEFORE: &str = "UNSUBSCRIBE";
const AFTER: &str = "_URL";
const SPACES: [&str; 2] = [" ", "%20"];
const OPENING: [&str; 3] = ["{", "%7B", "%7b"];
const CLOSING: [&str; 3] = ["}", "%7D", "%7d"];

/// Puts the link in the place of each placeholder.
pub(super) fn fill<'a>(part: &'a str, link: &str) -> Cow<'a, str> {
    let (mut filled, mut end) = (String::new(), 0);
    for place in places(part) {
        filled.extend([part.get(end..place.start).unwrap_or_default(), link]);
        end = place.end;
    }
    match part.get(end..) {
        Some(rest) if end > 0 => (filled + rest).into(),
        _ => part.into(),
    }
}

/// Returns the path of a field whose placeholder would go out as it is.
pub(crate) fn unfilled(content: &MailContent, has_link: bool) -> Option<Pointer> {
    let Body::Ready(ready) = &content.body else { return None };
    let has_placeholder = |text: &str| places(text).next().is_some();
    let parts = [("html", &ready.html), ("text", &ready.text)];
    let in_part = parts
        .into_iter()
        .find(|(_, part)| !has_link && part.as_deref().is_some_and(has_placeholder));
    let in_subject = has_placeholder(&ready.subject).then_some("subject");
    if let Some(field) = in_part.map(|(field, _)| field).or(in_subject) {
        return Some(Pointer::default().field("content").field(field));
    }
    let is_replaced = |name: &str| has_link && UNSUBSCRIBE_HEADERS.iter().any(|ours| ours.eq_ignore_ascii_case(name));
    let mut headers = content.head.headers.iter();
    let is_in_header = headers.any(|(name, value)| has_placeholder(value) && !is_replaced(name));
    is_in_header.then(|| Pointer::default().field("headers"))
}

fn places(text: &str) -> impl Iterator<Item = Range<usize>> {
    text.match_indices('_').filter_map(|(at, _)| {
        let (name, after) = text.get(at..)?.split_at_checked(AFTER.len())?;
        let before = without_word(text.get(..at)?, BEFORE).filter(|_| name.eq_ignore_ascii_case(AFTER))?;
        let before = without_word(before, "RESEND_").unwrap_or(before);
        let before = without_braces(before, &OPENING, |text, piece| text.strip_suffix(piece))?;
        let after = without_braces(after, &CLOSING, |text, piece| text.strip_prefix(piece))?;
        Some(before.len()..text.len() - after.len())
    })
}

/// Strips a word from the end, in either case.
fn without_word<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    let (rest, end) = text.split_at_checked(text.len().checked_sub(word.len())?)?;
    end.eq_ignore_ascii_case(word).then_some(rest)
}

/// Strips a space, and then two or three braces. `None` if there are fewer.
fn without_braces<'a>(text: &'a str, braces: &[&str], strip: fn(&'a str, &str) -> Option<&'a str>) -> Option<&'a str> {
    let without = |text: &'a str, pieces: &[&str]| pieces.iter().find_map(|piece| strip(text, piece));
    let text = without(without(without(text, &SPACES).unwrap_or(text), braces)?, braces)?;
    Some(without(text, braces).unwrap_or(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_spelling_is_filled_and_the_bare_name_is_not() {
        for placeholder in [
            "{{{UNSUBSCRIBE_URL}}}",
            "{{{RESEND_UNSUBSCRIBE_URL}}}",
            "{{{ UNSUBSCRIBE_URL }}}",
            "{{ unsubscribe_url }}",
            "%7B%7B%7BUNSUBSCRIBE_URL%7D%7D%7D",
            "%7b%7b%20RESEND_UNSUBSCRIBE_URL%20%7d%7d",
        ] {
            assert_eq!(
                fill(&format!("{placeholder}é {placeholder}{placeholder}."), "L"),
                "Lé LL."
            );
        }
        for text in [
            "UNSUBSCRIBE_URL",
            "${UNSUBSCRIBE_URL}",
            "{{MY_UNSUBSCRIBE_URL}}",
            "{{{UNSUBSCRIBE_URL",
        ] {
            assert_eq!(fill(text, "L"), text);
        }
    }
}
