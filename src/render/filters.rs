//! Sealpost's own template filters: `link`, `paragraph`, `isolate` and `refuse` for template authors, and the internal
//! checks that the template compiler inserts to reject missing or mistyped data.

use std::borrow::Cow;

use minijinja::{AutoEscape, Environment, Error, State, Value};
use url::Url;

use crate::mail::message::invisible::{is_direction_control, is_direction_mark, is_right_to_left};
use crate::render::engine::FilterContext;
use crate::render::error::RenderError;
use crate::render::marks::{CLOSE, OPEN};
use crate::render::refusal::{invalid, refuse, rejected_by_template};

/// The maximum length of a link in a template's data, which every browser and mail client supports.
pub const LINK_BYTES_MAX: usize = 2048;

/// The schemes that are always allowed besides `http` and `https`. `link_schemes` in `families.toml` adds more.
const LINK_SCHEMES: [&str; 2] = ["mailto", "tel"];

type Check = fn(&Value, &str) -> Result<Value, Error>;

/// The checks that the template compiler inserts after values. Their `site` argument identifies the value in errors.
///
/// `_seen` rejects nothing; it only lets the error report trace an optional value.
pub(super) const CHECKS: [(&str, Check); 4] = [
    ("_needed", require_present),
    ("_looped", require_iterable),
    ("_number", reject_numeric_string),
    ("_seen", |value, _| Ok(value.clone())),
];

pub(super) fn add_to(engine: &mut Environment<'static>) {
    for (name, check) in CHECKS {
        engine.add_filter(name, check);
    }
    engine.add_filter("link", link);
    engine.add_filter("paragraph", paragraph);
    engine.add_filter("unless_link", unless_link);
    engine.add_filter("isolate", isolate);
    // A template uses `value|refuse` to reject the mail, typically in the `else` for an unexpected value.
    engine.add_filter("refuse", |value: &Value, advice: Option<&str>| {
        Err::<Value, _>(rejected_by_template(value, advice))
    });
}

/// Rejects a missing or null value that would go into the mail.
pub(super) fn require_present(value: &Value, site: &str) -> Result<Value, Error> {
    if value.is_undefined() || value.is_none() {
        return Err(refuse(RenderError::DataIncomplete, value, site));
    }
    Ok(value.clone())
}

/// Requires a loop's input to be a list or map. A string would be iterated character by character.
fn require_iterable(value: &Value, site: &str) -> Result<Value, Error> {
    let list = value.as_object().map(|_| value.clone());
    list.ok_or_else(|| refuse(RenderError::DataInvalid, value, site))
}

/// Rejects a missing operand or a numeric string in arithmetic, where `"105" * 2` would give `105105`.
fn reject_numeric_string(value: &Value, site: &str) -> Result<Value, Error> {
    if value.as_str().is_some_and(|text| text.trim().parse::<f64>().is_ok()) {
        return Err(refuse(RenderError::DataInvalid, value, site));
    }
    require_present(value, site)
}

pub(super) fn is_html(state: &State<'_, '_>) -> bool {
    !matches!(state.auto_escape(), AutoEscape::None)
}

/// Returns a URL that is safe in `href`, and rejects anything else, such as `javascript:` or a relative path.
fn link(state: &State<'_, '_>, value: &Value) -> Result<String, Error> {
    let text = value.as_str().unwrap_or_default().trim();
    let non_web_url = || {
        if text.contains(char::is_control) {
            return None;
        }
        let url = Url::parse(text).ok()?;
        let is_allowed =
            LINK_SCHEMES.contains(&url.scheme()) || FilterContext::of(state).ok()?.link_schemes.contains(&url.scheme());
        // A phone number is written with spaces, and dialled without.
        let space = if url.scheme() == "tel" { "" } else { "%20" };
        // Something must follow the scheme and its colon.
        let has_target = url.as_str().len() > url.scheme().len() + 1;
        let url = url.as_str().replace(' ', space).replace('\'', "%27");
        (is_allowed && has_target && url.len() <= LINK_BYTES_MAX && url.bytes().all(is_legal_in_link)).then_some(url)
    };
    let url = normalise_web_url(text).map(Cow::into_owned).or_else(non_web_url);
    url.ok_or_else(|| invalid(value))
}

/// Prints multi-line text, such as a user's message. In HTML, each line break becomes `<br>`.
fn paragraph(state: &State<'_, '_>, value: &Value) -> Result<Value, Error> {
    let text = value.as_str().ok_or_else(|| invalid(value))?;
    if !is_html(state) {
        return Ok(text.replace("\r\n", "\n").into());
    }
    let html = if value.is_safe() { text.to_owned() } else { escape(text) };
    Ok(Value::from_safe_string(Vec::from_iter(html.lines()).join("<br>\n")))
}

/// Empties a text in which a mail program may find a link: a URL, a domain, an address or a phone number.
fn unless_link(value: &Value) -> Value {
    const DOTS: [char; 4] = ['.', '\u{3002}', '\u{ff0e}', '\u{ff61}'];
    const PHONE_DIGITS_MIN: usize = 6;
    let Some(text) = value.as_str() else {
        return value.clone();
    };
    // No top-level domain has one letter, so "J.R.R. Tolkien" is none.
    let starts_a_domain = |rest: &str| {
        rest.chars()
            .take_while(|c| !c.is_whitespace() && *c != ',')
            .nth(1)
            .is_some()
    };
    let has_link = text.contains("://")
        || text.split(DOTS).skip(1).any(starts_a_domain)
        || text.chars().filter(|c| c.is_numeric()).count() >= PHONE_DIGITS_MIN;
    if has_link { Value::from("") } else { value.clone() }
}

/// Marks right-to-left text for bidirectional isolation, so that it cannot reorder the words around it. Other text is
/// unchanged.
fn isolate(value: &Value) -> Value {
    let Some(text) = value.as_str().filter(|text| has_direction(text)) else {
        return value.clone();
    };
    // `OPEN` and `CLOSE` are markers that become a `<span>` or Unicode isolates after rendering. Direction controls in
    // the text are removed, because they could end the isolation early.
    let text = format!("{OPEN}{}{CLOSE}", text.replace(is_direction_control, ""));
    with_safety_of(value, text)
}

/// Wraps a text that was derived from `original`. It counts as escaped HTML if `original` does.
pub(super) fn with_safety_of(original: &Value, text: String) -> Value {
    if original.is_safe() {
        Value::from_safe_string(text)
    } else {
        text.into()
    }
}

fn has_direction(text: &str) -> bool {
    text.contains(|c| is_right_to_left(c) || is_direction_mark(c) || is_direction_control(c))
}

/// Returns a link's URL as written, or normalised as a browser would send it.
///
/// It accepts what people paste: outer spaces, non-ASCII letters, quotation marks and an upper-case scheme. It refuses
/// characters that could change the target.
pub(crate) fn normalise_web_url(text: &str) -> Option<Cow<'_, str>> {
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
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    url.len() <= LINK_BYTES_MAX
        && rest.is_some_and(|rest| {
            rest.starts_with(|c: char| c.is_ascii_alphanumeric()) && rest.bytes().all(is_legal_in_link)
        })
}

fn is_legal_in_link(byte: u8) -> bool {
    byte.is_ascii_graphic() && !matches!(byte, b'"' | b'\'' | b'<' | b'>' | b'\\' | b'`')
}

/// Escapes what HTML could read as markup, within an attribute, too.
pub(super) fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
        .replace('\'', "&#x27;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pasted_link_is_normalised() {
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
            assert_eq!(normalise_web_url(text).as_deref(), Some(url), "{text:?}");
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
            assert_eq!(normalise_web_url(wrong), None, "{wrong:?}");
        }
    }
}
