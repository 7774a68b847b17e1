//! Tells which of a mail's files its HTML shows. Mail programs do not list an inline file, so one that is not shown would be lost.

use html5gum::Token;
use percent_encoding::percent_decode_str;

use super::plain_text::tokens;
use crate::mail::message::attachment::Attachment;

/// The attributes that load something. So does `href`, unless it is a link's.
const LOADING: [&[u8]; 7] = [
    b"src",
    b"srcset",
    b"background",
    b"poster",
    b"data",
    b"style",
    b"xlink:href",
];
const SCHEME: &str = "cid:";

/// A file's content id, without the angle brackets that some callers add.
pub fn id_of(file: &Attachment) -> Option<&str> {
    Some(file.content_id.as_deref()?.trim_matches(['<', '>'])).filter(|id| !id.is_empty())
}

/// Each file, and whether the HTML shows it. Of several with one id, it shows the first.
pub fn with_shown<'a>(
    html: Option<&str>,
    files: &'a [Attachment],
) -> impl Iterator<Item = (&'a Attachment, bool)> + use<'a> {
    let html = html.filter(|_| files.iter().any(|file| file.content_id.is_some()));
    let mut references = html.map(references).unwrap_or_default();
    files.iter().map(move |file| {
        let is_end = |next: char| next.is_ascii_whitespace() || "\"'),>#?".contains(next);
        let names_it = |text: &str| {
            let after = id_of(file).and_then(|id| text.trim_start_matches('<').strip_prefix(id));
            after.is_some_and(|after| after.chars().next().is_none_or(is_end))
        };
        let before = references.len();
        references.retain(|text| !names_it(text) && !names_it(&percent_decode_str(text).decode_utf8_lossy()));
        (file, references.len() < before)
    })
}

/// What follows each `cid:` (RFC 2392) in an attribute that loads, a style sheet, or a conditional comment for Outlook.
fn references(html: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut search = |bytes: &[u8]| {
        let text = String::from_utf8_lossy(bytes);
        let mut end = text.len();
        for (at, _) in text.to_ascii_lowercase().rmatch_indices(SCHEME) {
            found.extend(text.get(at + SCHEME.len()..end).map(str::to_owned));
            end = at;
        }
    };
    let mut is_css = false;
    for token in tokens(html) {
        match token {
            Token::StartTag(tag) => {
                is_css = *tag.name == b"style";
                for (name, value) in &tag.attributes {
                    if LOADING.contains(&name.as_slice()) || (**name == b"href" && *tag.name != b"a") {
                        search(&value.value);
                    }
                }
            }
            Token::EndTag(_) => is_css = false,
            Token::String(css) if is_css => search(&css.value),
            Token::Comment(comment) if comment.value.starts_with(b"[if") => search(&comment.value),
            Token::String(_)
            | Token::Comment(_)
            | Token::Doctype(_)
            | Token::ProcessingInstruction(_)
            | Token::Error(_) => {}
        }
    }
    found
}
