//! Writes MIME headers, which must be ASCII in short lines, so that mail clients decode exactly the original text.
//!
//! A value is first *encoded*: non-ASCII text becomes RFC 2047 *encoded words*. How much of it depends on the header:
//!
//! ```text
//! Subject: Hi Zoë          Subject: =?utf-8?B?SGkgWm/Dqw==?=
//! X-Note: Hi Zoë           X-Note: Hi =?utf-8?B?Wm/Dqw==?=
//! To: Zoë <z@example.org>  To: =?utf-8?B?Wm/Dqw==?= <z@example.org>
//! ```
//!
//! A subject or display name is encoded as a whole, because some clients drop the spaces beside an encoded word. Other
//! text is encoded word by word, so that ids and links stay readable. In a *structured* header, which is a list of
//! addresses, ids or links, the brackets and commas must stay as they are.
//!
//! The result is then *folded*: broken into lines at its spaces.

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use percent_encoding::{AsciiSet, CONTROLS, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::mail::id::is_ascii_word;
use crate::mail::message::address::{self, Address};
use crate::mail::message::headers::{MESSAGE_ID, is_of_ids_or_links};

/// The hard limit on a line's length (RFC 5322, section 2.1.1).
pub(super) const LINE_BYTES_MAX: usize = 998;
/// The length at which lines are folded where possible (RFC 2047, section 2).
const FOLD_BYTES: usize = 76;
/// The minimum capacity of an encoded word, however long the header's name is.
const ENCODED_BYTES_MIN: usize = 12;
/// The bytes in one RFC 2231 section of a parameter. It fits a line even if every byte is percent-encoded.
const SECTION_BYTES: usize = 18;
const ESCAPED_IN_PARAMETER: &AsciiSet = &NON_ALPHANUMERIC.remove(b'.').remove(b'-').remove(b'_');

/// Writes the subject or a custom header, choosing the encoding by the header's name.
pub(super) fn encode_header(name: &str, value: &str) -> String {
    let lower = name.to_ascii_lowercase();
    // A standard header that ends in `-To`, such as `Disposition-Notification-To`, holds addresses. An `X-` header is
    // not standard, so it may hold any text.
    let has_addresses = lower.ends_with("-to") && !lower.starts_with("x-");
    let ascii = if lower == MESSAGE_ID && !value.contains('<') {
        // The app has left out the angle brackets that an id needs.
        encode_structured(name, &format!("<{}>", value.trim()))
    } else if lower == "list-id"
        && let Some((phrase, id)) = value.rsplit_once('<')
        && !phrase.is_ascii()
        && !phrase.starts_with('"')
    {
        // A `List-Id` has a single display name, so commas and brackets in it are ordinary text.
        format!(
            "{} {}",
            encode_words(name, phrase.trim()),
            encode_structured(name, &format!("<{id}"))
        )
    } else if has_addresses || is_of_ids_or_links(&lower) {
        encode_structured(name, value)
    } else {
        encode_unstructured(name, value)
    };
    fold_header(name, &ascii)
}

/// Formats `Name <address>` on one line. The header's name only determines how long an encoded word may be.
pub(super) fn mailbox(header: &str, address: &Address) -> String {
    let is_special = |character| "()<>[]:;@\\,.\"".contains(character);
    match &address.name {
        Some(name) if !needs_no_encoding(name) => format!("{} <{}>", encode_words(header, name), address.email),
        // The app has already encoded this name. Leave it unquoted, because strict clients decode nothing in quotes.
        Some(name) if name.contains("=?") && !name.contains(is_special) => format!("{name} <{}>", address.email),
        Some(_) => address.mailbox(),
        None => format!("<{}>", address.email),
    }
}

/// Formats `; key="value"`. A value that needs encoding becomes `; key*=utf-8''…`, split into numbered sections if it
/// is long (RFC 2231).
pub(super) fn parameter(key: &str, value: &str) -> String {
    if needs_no_encoding(value) {
        return format!("; {key}=\"{}\"", value.replace('\\', "\\\\").replace('"', "\\\""));
    }
    let escaped = |text| utf8_percent_encode(text, ESCAPED_IN_PARAMETER);
    let whole = format!("; {key}*=utf-8''{}", escaped(value));
    if whole.len() <= FOLD_BYTES {
        return whole;
    }
    let sections = chunks(value, SECTION_BYTES).enumerate().map(|(number, section)| {
        let charset = if number == 0 { "utf-8''" } else { "" };
        format!("; {key}*{number}*={charset}{}", escaped(section))
    });
    sections.collect()
}

/// Writes `Name: value` and CRLF, folding the ASCII value into short lines.
pub(super) fn fold_header(name: &str, value: &str) -> String {
    let (mut header, mut line_start) = (format!("{name}:"), 0);
    let mut push = |word: &str| {
        // Never fold directly after the colon, because some clients would keep the space as part of the value.
        let is_first = header.len() == name.len() + 1;
        if !is_first && header.len() - line_start + word.len() >= FOLD_BYTES {
            header.push_str("\r\n");
            line_start = header.len();
        }
        header.extend([" ", word]);
    };
    for word in words(value) {
        if word.len() <= word_bytes_max(name) {
            push(word);
        } else {
            // The word exceeds the hard line limit, so it must be split. Clients ignore spaces between ids, and within
            // a link (RFC 2369, section 2).
            let items = word.split_inclusive('>').flat_map(str::split_ascii_whitespace);
            items
                .flat_map(|item| chunks(item, word_bytes_max(name)))
                .for_each(&mut push);
        }
    }
    header + "\r\n"
}

/// Bytes of the longest word that fits a line with this name.
const fn word_bytes_max(name: &str) -> usize {
    (LINE_BYTES_MAX - ": ".len()).saturating_sub(name.len())
}

/// Splits at single spaces between words, the only places where all mail clients unfold a line in the same way.
fn words(text: &str) -> Vec<&str> {
    let (mut words, mut start) = (Vec::new(), 0);
    for (window, middle) in text.as_bytes().windows(3).zip(1..) {
        // Look for a space between two visible bytes.
        if let [b'!'..=u8::MAX, b' ', b'!'..=u8::MAX] = window {
            words.extend(text.get(start..middle));
            start = middle + 1;
        }
    }
    words.extend(text.get(start..));
    words
}

/// Pieces of whole characters, of at most this many bytes each.
fn chunks(mut text: &str, bytes: usize) -> impl Iterator<Item = &str> {
    core::iter::from_fn(move || {
        let (chunk, rest) = text.split_at_checked(text.floor_char_boundary(bytes))?;
        text = rest;
        (!chunk.is_empty()).then_some(chunk)
    })
}

/// Encodes a text as encoded words, each short enough to share a line with the header's name.
fn encode_words(header: &str, text: &str) -> String {
    let digits = (FOLD_BYTES - ": =?utf-8?B??=".len()).saturating_sub(header.len());
    // Four base64 digits hold three bytes.
    let chunks = chunks(text, (digits / 4 * 3).max(ENCODED_BYTES_MIN));
    Vec::from_iter(chunks.map(|chunk| format!("=?utf-8?B?{}?=", STANDARD.encode(chunk)))).join(" ")
}

/// Whether a text needs no encoding: it is ASCII, and each `=?` opens a valid encoded word. Many libraries pass in text
/// that is already encoded.
fn needs_no_encoding(mut text: &str) -> bool {
    let is_ascii = text.is_ascii();
    while let Some((_, opened)) = text.split_once("=?") {
        let Some(rest) = after_encoded_word(opened) else {
            return false;
        };
        text = rest;
    }
    is_ascii
}

/// Parses `charset?encoding?text?=` and returns the rest, or `None` if it is malformed.
fn after_encoded_word(opened: &str) -> Option<&str> {
    let mut parts = opened.splitn(4, '?');
    let (charset, encoding, text) = (parts.next()?, parts.next()?, parts.next()?);
    let is_escape = |after: &str| after.get(..2).is_some_and(|digits| hex::decode(digits).is_ok());
    let is_text = match encoding {
        "B" | "b" => STANDARD_NO_PAD.decode(text.trim_end_matches('=')).is_ok(),
        "Q" | "q" => !text.contains(' ') && text.split('=').skip(1).all(is_escape),
        _ => false,
    };
    let rest = parts.next()?.strip_prefix('=')?;
    (is_ascii_word(charset, b"-_*") && is_text).then_some(rest)
}

/// Encodes a free-text value. There are three cases:
///
/// 1. Plain ASCII stays as it is. So does text that the app has already encoded, except that it is trimmed.
/// 2. Any other subject or JSON object is encoded as a whole.
/// 3. In all other text, only the words that need it are encoded.
///
/// Even an ASCII word needs encoding if it is too long for a line, or carries the text's leading or trailing spaces,
/// which a client would drop.
fn encode_unstructured(name: &str, text: &str) -> String {
    let is_encoded_by_app = text.contains("=?") && needs_no_encoding(text);
    let words = words(if is_encoded_by_app { text.trim() } else { text });
    let is_plain_ascii = |word: &str| word.is_ascii() && word.len() <= word_bytes_max(name) && word.trim() == word;
    // A client would try to decode whatever lies between `=?` and `?=`, so such text must itself be encoded.
    let resembles_encoded_word = !needs_no_encoding(text) && text.contains("?=");
    if words.iter().copied().all(is_plain_ascii) && !resembles_encoded_word {
        return words.join(" ");
    }
    // Services that read JSON from a header are only known to accept it when it is encoded as a whole.
    let encodes_whole_text = name == "Subject" || text.starts_with('{');
    let stays_plain = |word: &str| !encodes_whole_text && is_plain_ascii(word) && !word.contains("=?");
    // Adjacent words are encoded together, because decoders drop the space between two encoded words.
    let runs = words.chunk_by(|one, next| !stays_plain(one) && !stays_plain(next));
    let runs = runs.map(|run| match run {
        [word] if stays_plain(word) => (*word).to_owned(),
        _ => encode_words(name, &run.join(" ")),
    });
    Vec::from_iter(runs).join(" ")
}

/// Encodes a list of ids, links or addresses, with names and comments. ASCII tokens are assumed to be valid, and are
/// left unchanged.
fn encode_structured(name: &str, text: &str) -> String {
    let (mut ascii, mut rest) = (String::new(), text);
    while !rest.is_empty() {
        let (token, after) = rest.split_at_checked(first_token_length(rest)).unwrap_or((rest, ""));
        rest = after;
        let within = |open, close| token.strip_prefix(open)?.strip_suffix(close);
        let encoded = if token.is_ascii() {
            token.to_owned()
        } else if let Some(id) = within('<', '>') {
            format!("<{}>", ascii_id(id))
        } else if let Some(comment) = within('(', ')') {
            format!("({})", encode_words(name, comment))
        } else if let Ok(bare) = address::from_parts(token, None) {
            // This is an address without angle brackets. Parsing has converted it to ASCII.
            format!(" {}", bare.email)
        } else {
            // This is a display name. Its encoded words need exactly one space on each side, so the spaces that follow
            // it in `rest` are skipped.
            let unquoted = token.strip_prefix('"').and_then(address::unquote);
            let phrase = unquoted.as_ref().map_or(token.trim_matches(' '), |(phrase, _)| phrase);
            rest = rest.trim_start_matches(' ');
            let gap = if ascii.ends_with(' ') { "" } else { " " };
            format!("{gap}{} ", encode_words(name, phrase))
        };
        ascii += &encoded;
    }
    ascii.trim().to_owned()
}

/// Returns the length of a structured value's first token. A token is a comma, `<an id>`, `(a comment)`, `"a name"`, or
/// the text up to the next of these.
fn first_token_length(text: &str) -> usize {
    let through = |close| text.find(close).map(|at| at + 1);
    let delimited_length = match text.split_at_checked(1) {
        Some((",", _)) => Some(1),
        Some(("<", _)) => through('>'),
        Some(("(", _)) => through(')'),
        Some(("\"", rest)) => address::unquote(rest).map(|(_, after)| text.len() - after.len()),
        _ => None,
    };
    let start_of_next_token = || {
        text.match_indices([',', '<', '(', '"'])
            .map(|(at, _)| at)
            .find(|at| *at > 0)
    };
    delimited_length.or_else(start_of_next_token).unwrap_or(text.len())
}

/// Converts a link, address or id to ASCII: Punycode for the domain, and percent-encoding for the rest.
fn ascii_id(id: &str) -> String {
    let link = url::Url::parse(id).map(String::from);
    link.or_else(|_| address::from_parts(id, None).map(|address| address.email))
        .or_else(|_| address::ascii_domain(id))
        .unwrap_or_else(|_| utf8_percent_encode(id, CONTROLS).to_string())
}
