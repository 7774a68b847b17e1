//! Converts an HTML form's body to UTF-8. A browser submits a form in its page's character set, and the core reads only
//! UTF-8.

use web_sys::TextDecoder;

/// The field in which a browser names the page's character set, where the form has it.
const CHARSET_FIELD: &[u8] = b"_charset_";
/// The character set to assume if a form is not valid UTF-8 and names no other.
const FALLBACK_CHARSET: &str = "windows-1252";

/// Returns a URL-encoded form in UTF-8, and any other body unchanged.
pub(super) fn in_utf8(content_type: Option<&str>, body: Vec<u8>) -> Vec<u8> {
    let mut parts = content_type.unwrap_or_default().split(';').map(str::trim);
    let is_form = parts
        .next()
        .is_some_and(|media| media.eq_ignore_ascii_case("application/x-www-form-urlencoded"));
    if !is_form {
        return body;
    }
    let from_header = parts.find_map(|part| {
        let (name, value) = part.split_once('=')?;
        let is_charset = name.trim().eq_ignore_ascii_case("charset");
        is_charset.then(|| value.trim().trim_matches('"').to_owned())
    });
    let fields = Vec::from_iter(body.split(|byte| *byte == b'&').map(name_and_value));
    let from_field = fields.iter().find(|[name, _]| name == CHARSET_FIELD);
    let from_field = from_field.and_then(|[_, value]| String::from_utf8(value.clone()).ok());
    let is_utf8 = || fields.iter().flatten().all(|text| core::str::from_utf8(text).is_ok());
    let label = match from_header.or(from_field).filter(|label| !label.is_empty()) {
        Some(label) => label,
        None if is_utf8() => return body,
        None => FALLBACK_CHARSET.to_owned(),
    };
    let Ok(decoder) = TextDecoder::new_with_label(&label) else {
        return body;
    };
    if decoder.encoding() == "utf-8" {
        return body;
    }
    let text = |bytes: &[u8]| decoder.decode_with_u8_array(bytes).unwrap_or_default();
    let mut form = form_urlencoded::Serializer::new(String::with_capacity(body.len()));
    for [name, value] in &fields {
        form.append_pair(&text(name), &text(value));
    }
    form.finish().into_bytes()
}

/// Splits `name=value`. Both stay raw bytes, since their character set is still unknown.
fn name_and_value(field: &[u8]) -> [Vec<u8>; 2] {
    let mut parts = field.splitn(2, |byte| *byte == b'=').map(url_decode);
    [parts.next().unwrap_or_default(), parts.next().unwrap_or_default()]
}

/// Decodes `+` and percent escapes into raw bytes.
fn url_decode(text: &[u8]) -> Vec<u8> {
    let spaced: Vec<u8> = text
        .iter()
        .map(|byte| if *byte == b'+' { b' ' } else { *byte })
        .collect();
    percent_encoding::percent_decode(&spaced).collect()
}
