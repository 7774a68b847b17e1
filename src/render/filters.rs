//! Template filters: print a value, link to it, quote it, or refuse it.

use std::borrow::Cow;

use serde::Deserialize;
use serde_json::Value as Json;
use url::Url;

use crate::mail::message::invisible::{is_direction_control, is_direction_mark, is_right_to_left};
use crate::render::error::RenderError;

/// Longest link in a template's data, in bytes: what every browser and mail program takes.
pub const LINK_BYTES_MAX: usize = 2048;

/// Opens an isolate that takes its direction from its first letter.
pub(super) const ISOLATE: char = '\u{2068}';

/// How a template prints a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub(crate) enum Filter {
    /// As it is, escaped in HTML.
    Plain,
    /// A web address. Anything else (`javascript:`, a relative path) is an attack or a mistake, and an error.
    Link,
    /// Text that a person typed, with its line breaks. In HTML it is escaped and each break becomes `<br>`.
    Paragraph,
    /// As `Plain`, and [`isolated`] from the words around it.
    Isolate,
    /// Fails the rendering, for a value that the template has no text for.
    Refuse,
}

/// Formats a value for the letter. Texts, numbers and booleans can be printed. Null would leave a gap, and a list would print as code.
///
/// # Errors
/// [`RenderError::DataIncomplete`] where the value is missing or null, [`RenderError::DataInvalid`] where it cannot
/// stand here.
pub(crate) fn print(filter: Filter, value: Option<&Json>, html: bool) -> Result<Cow<'_, str>, RenderError> {
    let value = match value {
        Some(_) if filter == Filter::Refuse => return Err(RenderError::DataInvalid),
        Some(Json::Null) | None => return Err(RenderError::DataIncomplete),
        Some(value) => value,
    };
    match (filter, value) {
        (Filter::Plain, Json::String(text)) if html => Ok(escape(text, "&#x2f;").into()),
        (Filter::Plain, Json::String(text)) => Ok(text.into()),
        (Filter::Plain, Json::Bool(true)) => Ok("True".into()),
        (Filter::Plain, Json::Bool(false)) => Ok("False".into()),
        (Filter::Plain, Json::Number(number)) => Ok(match number.as_f64() {
            Some(float) if number.is_f64() => decimal(float),
            Some(_) | None => number.to_string(),
        }
        .into()),
        (Filter::Isolate, _) => print(Filter::Plain, Some(value), html),
        (Filter::Link, Json::String(url)) => link(url, html),
        (Filter::Paragraph, Json::String(text)) if html => Ok(paragraph(text).into()),
        (Filter::Paragraph, Json::String(text)) => Ok(text.replace("\r\n", "\n").into()),
        (Filter::Plain | Filter::Link | Filter::Paragraph | Filter::Refuse, _) => Err(RenderError::DataInvalid),
    }
}

/// Isolates text, so that it runs in its own direction and cannot reorder the words around it. Left-to-right text stays as it is.
///
/// With `markup` it uses an element, because some mail programs do not know Unicode's isolates. It uses `dir`, which more of them
/// know than `<bdi>`.
pub fn isolated(text: Cow<'_, str>, markup: impl FnOnce() -> bool) -> Cow<'_, str> {
    if !text.contains(|c| is_right_to_left(c) || is_direction_mark(c) || is_direction_control(c)) {
        return text;
    }
    // A control character in the text could close our isolate.
    let text = text.replace(is_direction_control, "");
    if markup() {
        format!("<span dir=\"auto\">{text}</span>").into()
    } else {
        format!("{ISOLATE}{text}\u{2069}").into()
    }
}

/// The shortest digits that read back as the same number, without an exponent and always with a point.
fn decimal(float: f64) -> String {
    let mut text = float.to_string();
    if !text.contains('.') {
        text.push_str(".0");
    }
    text
}

/// Returns a link's URL as written, or normalised as a browser would send it. It accepts what people copy: outer spaces, other
/// scripts, quotation marks and an upper-case scheme. It refuses characters that could change the target.
pub(crate) fn link_to(text: &str) -> Option<Cow<'_, str>> {
    let text = text.trim();
    if is_plain_link(text) {
        return Some(text.into());
    }
    let (scheme, rest) = text.split_once("://")?;
    let is_web = ["http", "https"].iter().any(|web| scheme.eq_ignore_ascii_case(web));
    let breaks_out = |c: char| c.is_control() || matches!(c, '\\' | '`');
    if !is_web || !rest.starts_with(char::is_alphanumeric) || rest.contains(breaks_out) {
        return None;
    }
    let url = String::from(Url::parse(text).ok()?).replace('\'', "%27");
    is_plain_link(&url).then_some(url.into())
}

fn is_plain_link(url: &str) -> bool {
    let legal = |byte: u8| byte.is_ascii_graphic() && !matches!(byte, b'"' | b'\'' | b'<' | b'>' | b'\\' | b'`');
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    url.len() <= LINK_BYTES_MAX
        && rest.is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_alphanumeric()) && rest.bytes().all(legal))
}

/// In HTML only `&` is left to escape, since quotes, angle brackets and spaces are refused.
fn link(text: &str, html: bool) -> Result<Cow<'_, str>, RenderError> {
    let url = link_to(text).ok_or(RenderError::DataInvalid)?;
    Ok(if html { url.replace('&', "&amp;").into() } else { url })
}

fn paragraph(text: &str) -> String {
    let mut html = String::with_capacity(text.len());
    for (position, line) in text.lines().enumerate() {
        if position > 0 {
            html.push_str("<br>\n");
        }
        html.push_str(&escape(line, "/"));
    }
    html
}

/// Escapes what HTML could read as markup, within an attribute, too; `slash` is what becomes of `/`.
fn escape(text: &str, slash: &str) -> String {
    let mut html = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => html.push_str("&amp;"),
            '<' => html.push_str("&lt;"),
            '>' => html.push_str("&gt;"),
            '"' => html.push_str("&quot;"),
            '\'' => html.push_str("&#x27;"),
            '/' => html.push_str(slash),
            other => html.push(other),
        }
    }
    html
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_taken_as_people_copy_it() {
        for (text, url) in [
            ("https://a.example/x?y=z#top", "https://a.example/x?y=z#top"),
            (" https://a.example/x\r\n", "https://a.example/x"),
            ("HTTPS://A.example/x", "https://a.example/x"),
            (
                "https://a.example/o'neill?q=o'neill",
                "https://a.example/o%27neill?q=o%27neill",
            ),
            (
                "https://a.example/caf\u{e9} menu.pdf",
                "https://a.example/caf%C3%A9%20menu.pdf",
            ),
            ("https://b\u{fc}cher.example/", "https://xn--bcher-kva.example/"),
            (
                "https://a.example/\"x\" onclick=<b>?q=\"y\"&r=<i>",
                "https://a.example/%22x%22%20onclick=%3Cb%3E?q=%22y%22&r=%3Ci%3E",
            ),
        ] {
            assert_eq!(link_to(text).as_deref(), Some(url), "{text:?}");
        }
        for wrong in [
            "",
            "/x",
            "a.example",
            "https://",
            "https:///a.example",
            "javascript:alert(1)",
            "mailto:a@a.example",
            "https://a.example/\n/b",
            "https:\\\\a.example",
        ] {
            assert_eq!(link_to(wrong), None, "{wrong:?}");
        }
    }
}
