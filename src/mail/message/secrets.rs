//! Redacts a mail's one-time codes and links from text that operators or apps see, such as a subject or a bounce
//! message.
//!
//! A secret is compared by its letters and digits alone, after escapes are decoded. So it is found in another case,
//! with other separators, percent-encoded, escaped for HTML or JSON, and inside a longer link.

use core::ops::Range;
use std::collections::BTreeSet;

use serde_json::Value;
use url::Url;

use crate::mail::sorting::{Gather, StableSort};

/// The placeholder for a secret link. It is a valid URL, so that a template's link checks accept it.
pub const HIDDEN_LINK: &str = "https://hidden.invalid/";
/// The placeholder for any other secret.
pub const HIDDEN_CODE: &str = "******";

/// The minimum length for matching a secret inside a word. Shorter secrets would match by chance.
const IN_WORD_BYTES_MIN: usize = 4;
/// The minimum length for a match that both spans separators and begins or ends inside a word.
const ACROSS_WORDS_BYTES_MIN: usize = 8;
/// The minimum length of a *token*, the random part of a link that grants access. A part without a digit needs twice
/// this length.
const TOKEN_BYTES_MIN: usize = 6;
/// Up to this length, a part of a link may be a harmless id, such as an order number, that should stay readable in
/// subjects and tags.
const ID_BYTES_MAX: usize = 19;
/// Query parameters whose values are treated as tokens, never as harmless ids.
const TOKEN_NAMES: [&str; 4] = ["code", "token", "otp", "pin"];
/// The longest character reference of HTML, without its semicolon.
const REFERENCE_BYTES_MAX: usize = 32;

/// The texts to hide. It has no `Debug`, so that they cannot be logged.
#[derive(Clone, Default)]
pub struct Secrets(Vec<String>);

impl Secrets {
    /// Collects these secrets. For a link, it adds the normalised URL and the tokens in it, which may be quoted alone.
    ///
    /// For `https://a.example/ORD-4711?sig=Zx81kQpp0Zx8`, the link and `Zx81kQpp0Zx8` are hidden, but `ORD-4711` stays
    /// readable.
    pub fn of<'a>(values: impl IntoIterator<Item = &'a str>) -> Self {
        let mut all = Vec::new();
        for value in values.into_iter().map(str::trim) {
            all.push(value.to_owned());
            if let Ok(url) = Url::parse(value) {
                let [in_path, mut in_query] = tokens(&url);
                in_query.retain(|value| !is_url_or_path(value) && !is_name(value));
                // The token is most likely the longest query value, or else the last path segment. Other parts count
                // too if they are too long for an id, or look random and are at least as long as that token.
                let likeliest_token = in_query.iter().max_by_key(|token| token.len()).or(in_path.last());
                let bytes_min = likeliest_token.map_or(0, |token| token.len());
                let is_token =
                    |part: &&&str| part.len() > ID_BYTES_MAX || (looks_random(part) && part.len() >= bytes_min);
                let link_tokens = in_path.iter().chain(&in_query).filter(is_token).chain(likeliest_token);
                all.extend(link_tokens.copied().chain([url.as_str()]).map(str::to_owned));
                // Also search the decoded parameters, including those in a fragment such as `#/verify?code=482913`.
                let fragment = url
                    .fragment()
                    .and_then(|text| text.rsplit('?').next())
                    .unwrap_or_default();
                for (name, value) in url.query_pairs().chain(form_urlencoded::parse(fragment.as_bytes())) {
                    let has_token_name = TOKEN_NAMES.iter().any(|known| name.eq_ignore_ascii_case(known));
                    // A return URL in a parameter may contain a token of its own. Parts with a dot are taken for host
                    // or file names, unless the parameter's name marks a token.
                    let parts = value.split(['/', '?', '&', '=']).filter(|part| may_be_token(part));
                    let link_tokens =
                        parts.filter(|part| has_token_name || (part.len() > ID_BYTES_MAX && !part.contains('.')));
                    all.extend(link_tokens.map(str::to_owned));
                }
            }
        }
        Self(all)
    }

    /// Adds the forms into which a template transformed the secrets. `real` is the mail rendered with the secrets, and
    /// `harmless` with placeholders, so words and tokens that only `real` has derive from a secret.
    pub fn add_difference(&mut self, real: &str, harmless: &str) {
        // `gather` is this project's `collect` for sets and maps.
        let harmless_words: BTreeSet<&str> = words(harmless).gather();
        let derived_words: BTreeSet<&str> = words(real).filter(|word| !harmless_words.contains(word)).gather();
        for word in derived_words
            .into_iter()
            .filter(|word| word.contains(char::is_alphanumeric))
        {
            self.0.push(word.to_owned());
            if let Ok(url) = Url::parse(word) {
                let link_tokens = tokens(&url).into_iter().flatten();
                self.0
                    .extend(link_tokens.filter(|token| !harmless.contains(token)).map(str::to_owned));
            }
        }
    }

    /// Adds each link in `text` that does not occur in `harmless`, the mail rendered with placeholders.
    pub fn add_other_links(&mut self, text: &str, harmless: &str) {
        let is_link = |word: &&str| word.contains("://");
        let spelling = |word| bytes_of(&letters(word));
        let harmless_links: BTreeSet<Vec<u8>> = words(harmless).filter(is_link).map(spelling).gather();
        let other_links = words(text).filter(|word| is_link(word) && !harmless_links.contains(&spelling(word)));
        self.0.extend(other_links.map(str::to_owned));
    }

    /// Adds each word of `text` that has a digit and the length of a secret, and so may be another code of its kind.
    pub fn add_alike(&mut self, text: &str) {
        let is_alike =
            |word: &&str| word.contains(char::is_numeric) && self.0.iter().any(|one| one.len() == word.len());
        let alike = text.split(|c: char| !c.is_alphanumeric()).chain(words(text));
        let alike: Vec<String> = alike.filter(is_alike).map(str::to_owned).collect();
        self.0.extend(alike);
    }

    /// Returns the text with every secret replaced by a placeholder.
    pub fn hide(&self, text: &str) -> String {
        if self.0.is_empty() {
            return text.to_owned();
        }
        let letters = letters(text);
        let mut occurrences = Vec::new();
        for secret in &self.0 {
            occurrences.extend(find_occurrences(secret, text, &letters).map(|place| (place, stand_in(secret))));
        }
        // Matches can overlap, as when a link contains a code. Sort them by start, longest first, so that overlapping
        // ones share the first one's placeholder.
        occurrences.order_by_key(|(place, _)| (place.start, core::cmp::Reverse(place.end)));
        let (mut hidden, mut copied_up_to) = (String::new(), 0);
        for (place, stand_in) in occurrences {
            if place.start >= copied_up_to {
                hidden.push_str(text.get(copied_up_to..place.start).unwrap_or_default());
                hidden.push_str(stand_in);
            }
            copied_up_to = copied_up_to.max(place.end);
        }
        hidden + text.get(copied_up_to..).unwrap_or_default()
    }
}

/// Returns all strings and numbers in a JSON value. The recursion is safe, because `json::read` limits the nesting
/// depth.
pub fn values_in(secret: &Value) -> Vec<String> {
    match secret {
        Value::Object(members) => members.values().flat_map(values_in).collect(),
        Value::Array(items) => items.iter().flat_map(values_in).collect(),
        Value::String(text) => vec![text.clone()],
        Value::Number(number) => vec![number.to_string()],
        Value::Null | Value::Bool(_) => Vec::new(),
    }
}

/// Applies `hide` to each text of a template's data, and hides the numbers that are among the `secrets`.
pub fn hide_in_data(value: &mut Value, secrets: &[String], hide: &dyn Fn(&str) -> String) {
    match value {
        Value::String(text) => *text = hide(text),
        Value::Number(number) if secrets.contains(&number.to_string()) => *value = HIDDEN_CODE.into(),
        Value::Array(items) => items.iter_mut().for_each(|item| hide_in_data(item, secrets, hide)),
        Value::Object(members) => members
            .values_mut()
            .for_each(|member| hide_in_data(member, secrets, hide)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// Returns the placeholder for this secret.
pub fn stand_in(secret: &str) -> &'static str {
    if secret.contains(':') { HIDDEN_LINK } else { HIDDEN_CODE }
}

/// The words of a text or of markup. A link is one word.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || matches!(c, '"' | '\'' | '<' | '>'))
}

/// Whether a part of a link is long enough for a token, and is not a mail address (`%40` is an encoded `@`).
fn may_be_token(part: &str) -> bool {
    let bytes_min = TOKEN_BYTES_MIN * if part.contains(char::is_numeric) { 1 } else { 2 };
    part.len() >= bytes_min && !part.contains('@') && !part.contains("%40")
}

fn looks_random(part: &str) -> bool {
    part.contains(|c: char| c.is_numeric() || c.is_uppercase())
}

/// Whether a value is a readable name such as `password_reset`. Hiding it would also hide those words in the mail.
fn is_name(value: &str) -> bool {
    value.len() <= ID_BYTES_MAX && value.contains(['-', '_']) && !looks_random(value)
}

/// Whether a parameter's value is a URL or a path, such as a return URL.
fn is_url_or_path(value: &str) -> bool {
    let value = value.to_ascii_lowercase().replace("%2f", "/").replace("%3a", ":");
    value.starts_with('/') || value.contains("://")
}

/// The parts of a link that may be tokens: those of its path, and the values of its query and its fragment.
fn tokens(url: &Url) -> [Vec<&str>; 2] {
    let pairs = url.query().into_iter().chain(url.fragment());
    // A fragment may be a path with a query of its own.
    let route = url
        .fragment()
        .and_then(|text| text.split(['?', '=']).next())
        .filter(|text| text.contains('/'));
    let paths = [url.path()].into_iter().chain(route);
    let pairs = pairs.flat_map(|text| text.split(['&', ';']));
    let values = pairs.map(|pair| pair.split_once('=').map_or(pair, |(_, value)| value));
    [
        paths
            .flat_map(|path| path.split('/'))
            .filter(|part| may_be_token(part))
            .collect(),
        values.filter(|part| may_be_token(part)).collect(),
    ]
}

/// Returns the byte ranges of `text` that match `secret`, literally or after decoding. `letters` is the decoded `text`.
fn find_occurrences(secret: &str, text: &str, letters: &[DecodedByte]) -> impl Iterator<Item = Range<usize>> {
    let needle = bytes_of(&self::letters(secret));
    let literal_matches = (secret.len() >= IN_WORD_BYTES_MIN).then(|| text.match_indices(secret));
    let literal_matches = literal_matches.into_iter().flatten();
    // Slide a window over the decoded text. A match of whole words always counts; any other needs a minimum length.
    let decoded_matches = letters.windows(needle.len().max(1)).enumerate();
    let decoded_matches = decoded_matches.filter_map(move |(at, window)| {
        if !window.iter().map(|letter| &letter.byte).eq(&needle) {
            return None;
        }
        let (first, rest) = window.split_first()?;
        let is_whole = first.begins_word && letters.get(at + window.len()).is_none_or(|next| next.begins_word);
        let is_split = rest.iter().any(|letter| letter.begins_word);
        let bytes_min = if is_split {
            ACROSS_WORDS_BYTES_MIN
        } else {
            IN_WORD_BYTES_MIN
        };
        (is_whole || window.len() >= bytes_min).then_some(first.place.start..window.last()?.place.end)
    });
    literal_matches
        .map(|(at, found)| at..at + found.len())
        .chain(decoded_matches)
}

/// One byte of decoded text, with its range in the original text.
struct DecodedByte {
    byte: u8,
    place: Range<usize>,
    begins_word: bool,
}

fn bytes_of(letters: &[DecodedByte]) -> Vec<u8> {
    letters.iter().map(|letter| letter.byte).collect()
}

/// Decodes the escapes in a text and returns only its letters and digits, with ASCII in lower case.
fn letters(text: &str) -> Vec<DecodedByte> {
    // `starts[i]` is the offset in `text` at which the decoded `bytes[i]` begins.
    let (mut bytes, mut starts) = (Vec::new(), Vec::new());
    for (at, byte) in text.bytes().enumerate() {
        bytes.push(byte);
        starts.push(at);
        // Decoding can complete another escape, as in the doubly encoded `%252F`.
        while let Some((length, decoded)) = escape_at_end(&bytes) {
            bytes.truncate(bytes.len().saturating_sub(length));
            // Keep one more offset, that of the escape's first byte, which all its decoded bytes share.
            starts.truncate(bytes.len() + 1);
            bytes.extend(decoded);
            starts.resize(bytes.len(), starts.last().copied().unwrap_or(at));
        }
    }
    let ends = starts.iter().skip(1).copied().chain([text.len()]);
    let (mut letters, mut begins_word, mut was_ascii) = (Vec::new(), true, true);
    for ((byte, start), end) in bytes.into_iter().zip(&starts).zip(ends) {
        let is_letter = byte.is_ascii_alphanumeric() || !byte.is_ascii();
        letters.extend(is_letter.then_some(DecodedByte {
            byte: byte.to_ascii_lowercase(),
            place: *start..end,
            // A change between ASCII and other text also begins a word, because Chinese has no spaces around a code.
            begins_word: begins_word || byte.is_ascii() != was_ascii,
        }));
        was_ascii = byte.is_ascii();
        begins_word = !is_letter;
    }
    letters
}

/// If `bytes` end in an HTML, percent or JSON escape, returns its length and its decoded bytes. Non-ASCII punctuation
/// and symbols, and all named references except `&amp;`, decode to a space.
fn escape_at_end(bytes: &[u8]) -> Option<(usize, Vec<u8>)> {
    let number = |digits: &[u8], radix| u32::from_str_radix(core::str::from_utf8(digits).ok()?, radix).ok();
    let character = |code| char::from_u32(code).unwrap_or(' ').to_string().into_bytes();
    match bytes {
        // A UTF-8 continuation byte, which may complete a character of 2 to 4 bytes.
        [.., 0x80..=0xbf] => {
            let last = (2..=4).find_map(|length| core::str::from_utf8(bytes.rchunks(length).next()?).ok())?;
            (!last.contains(char::is_alphanumeric)).then(|| (last.len(), vec![b' ']))
        }
        // An HTML reference such as `&#x2F;`.
        [before @ .., b';'] => {
            let length = before
                .iter()
                .rev()
                .take(REFERENCE_BYTES_MAX)
                .position(|byte| *byte == b'&')?;
            let decoded = match before.get(before.len().saturating_sub(length)..)? {
                b"amp" => vec![b'&'],
                [b'#', b'x' | b'X', digits @ ..] => character(number(digits, 16)?),
                [b'#', digits @ ..] => character(number(digits, 10)?),
                [b'a'..=b'z' | b'A'..=b'Z', rest @ ..] if rest.iter().all(u8::is_ascii_alphanumeric) => vec![b' '],
                _ => return None,
            };
            // The 2 counts the `&` and the `;`.
            Some((length + 2, decoded))
        }
        [.., b'%', high, low] => Some((3, vec![u8::try_from(number(&[*high, *low], 16)?).ok()?])),
        [.., b'\\', b'u', _, _, _, _] => Some((6, character(number(bytes.last_chunk::<4>()?, 16)?))),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const LINK: &str = "https://App.example:443/caf\u{e9}/reset?user=7&token=Zx81kQ-pp0";

    #[test]
    fn a_secret_is_found_however_it_is_written() {
        let secrets = Secrets::of([LINK, "482913", "k7", "?!?!"]);
        let encoded = |text: &str| String::from_iter(form_urlencoded::byte_serialize(text.as_bytes()));
        for form in [
            LINK.to_owned(),
            LINK.replace('\u{e9}', "&#233;"),
            LINK.replace('&', "&amp;").replace('/', "&#x2F;"),
            LINK.replace('&', "\\u0026").replace('/', "\\/"),
            Url::parse(LINK).unwrap().into(),
            encoded(LINK),
            encoded(&encoded(LINK)),
        ] {
            assert_eq!(
                secrets.hide(&format!("u={form}&v")),
                format!("u={HIDDEN_LINK}&v"),
                "{form}"
            );
        }
        for (text, wanted) in [
            ("Code 482913.", "Code ******."),
            ("482 913, 4-8-2-9-1-3", "******, ******"),
            ("100%482913", "100%******"),
            ("https://a.example/v?c=x482913", "https://a.example/v?c=x******"),
            ("/reset?utm=a&token=3DZX81KQ-PP0", "/reset?utm=a&token=3D******"),
            // A short secret is hidden only as a whole word, and digits that merely span two numbers stay readable.
            ("K7 and ok7 ?!?!", "****** and ok7 ******"),
            (
                "1482 9130 https://app.example/reset",
                "1482 9130 https://app.example/reset",
            ),
        ] {
            assert_eq!(secrets.hide(text), wanted);
        }
    }

    #[test]
    fn an_id_beside_a_token_stays() {
        let secrets = Secrets::of(["https://a.example/ORD-4711?user=usr_123&code=482913&sig=Zx81kQpp0Zx8"]);
        assert_eq!(secrets.hide("ORD-4711 usr_123 482913"), "ORD-4711 usr_123 ******");
        let secrets = Secrets::of(["https://a.example/#/verify?code=482913&sig=Zx81kQpp0Zx8"]);
        assert_eq!(secrets.hide("482913"), "******");
    }

    #[test]
    fn a_grouped_code_and_a_nested_token_are_hidden() {
        let secrets = Secrets::of(["482913"]);
        let gaps = "\u{a0} – · 🔑 %C2%B7 \\u2009 &#xA0; &#x2009; &#x200B; &#8239; &ensp; &shy; &ZeroWidthSpace;";
        for gap in gaps.split(' ') {
            assert_eq!(secrets.hide(&format!("é 482{gap}913{gap}")), format!("é ******{gap}"));
        }
        assert_eq!(secrets.hide("是482 913请"), "是******请");
        let secrets = Secrets::of(["https://a.example/?code=CfDJ8%2Fa1&next=%2Fr%2FZx81kQpp0Zx81kQpp0Zx8"]);
        assert_eq!(secrets.hide("CfDJ8/a1 Zx81kQpp0Zx81kQpp0Zx8"), "****** ******");
    }

    #[test]
    fn a_token_is_found_wherever_its_link_has_it() {
        for token in ["Zx81kQpp0", "qwertzuiopas", "482913"] {
            // `@` marks the token's position in the link.
            for link in ["reset-password/@?", "reset-password?token=@&", "r/@/new?", "#/r/@?"] {
                let link = link.replace('@', token);
                for other in [
                    "callbackURL=https%3A%2F%2Fa.example%2Fwelcome",
                    "callbackURL=myapp%3A%2F%2Fhome",
                    "utm_campaign=password_reset",
                ] {
                    let link = format!("https://a.example/{link}{other}");
                    let shown = Secrets::of([link.as_str()]).hide(&format!("Reset password: {token}"));
                    assert_eq!(shown, "Reset password: ******", "{link}");
                }
            }
        }
    }

    #[test]
    fn a_secret_that_a_template_transformed_is_hidden() {
        let mut secrets = Secrets::of(["482913"]);
        let mail = |code| format!(r#"Order 100200: <a href="https://a.example/100200?c={code}">go</a>"#);
        // The template has printed the code backwards.
        secrets.add_difference(&mail("319284"), &mail(HIDDEN_CODE));
        assert_eq!(
            secrets.hide("https://a.example/100200?c=319284 https://a.example/100200?utm=1&c=319284"),
            "https://hidden.invalid/ https://a.example/100200?utm=1&c=******"
        );
    }

    proptest! {
        #[test]
        fn a_secret_is_hidden_whatever_surrounds_it(
            before in "[%&#;\\\\u0-9a-f\u{e9} ]{0,12}", secret in "[%&;g-z4-9\u{e9}]{4,12}", after in "[%&#;0-9a-f ]{0,12}",
        ) {
            let hidden = Secrets::of([secret.as_str()]).hide(&format!("{before}{secret}{after}"));
            prop_assert!(!hidden.contains(&secret), "{hidden}");
        }
    }
}
