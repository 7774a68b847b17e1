//! Decides whether an attachment's string is base64 or the file's own text. Resend's SDKs send both in one field.
//!
//! The rule: **a string that could be either is base64 if it decodes to UTF-8.** It is applied at two moments.
//!
//! 1. While the request arrives, the file's type is not known yet. Canonical base64 is decoded, with or without line
//!    breaks. Only a [list](could_be_a_list) could be either. The stored hash of a request includes this outcome.
//! 2. Any other string waits for the file's type, and goes to [`from_text`].

use super::bytes::{Bytes, from_base64};
use crate::mail::id::is_ascii_word;

/// The minimum line length of wrapped base64. Encoders wrap after 60, 64 or 76 characters.
const LINE_DIGITS_MIN: usize = 60;
/// The lines of a list of numbers or voucher codes are shorter than this.
const LIST_LINE_DIGITS_BELOW: usize = 40;
/// A single word with fewer characters, such as `Yes` or a code, is more likely text than base64.
const WORD_BYTES_MAX: usize = 12;

/// The rule, for a string that decodes to these pieces.
pub(super) fn is_meant_as_base64<'a>(could_be_literal: bool, decoded: impl Iterator<Item = &'a [u8]>) -> bool {
    !could_be_literal || utf8(decoded).is_some()
}

/// Whether canonical base64 without padding could as well be a list, with an entry on each line.
pub(super) const fn could_be_a_list(filled_lines: usize, longest_line_digits: usize) -> bool {
    filled_lines > 1 && longest_line_digits < LIST_LINE_DIGITS_BELOW
}

/// Interprets a string that was not decoded while it arrived. Returns `None` if its meaning is uncertain, because a
/// wrong guess would send a corrupt file.
///
/// Other forms of base64 are decoded: unpadded (`aGk`), URL-safe, wrapped, or in a `data:` URL. For a text file, a
/// string that is not such a URL could also be the literal content:
///
/// - `Hello, Ada` does not look like base64, so it is literal.
/// - `aGk` decodes to UTF-8 (`hi`), so it is base64.
/// - `Yes` looks like base64 but does not decode to UTF-8. It is short, so it is literal.
/// - A long or padded string of that sort may be damaged base64, and is rejected.
pub(super) fn from_text(bytes: &Bytes, is_text_file: bool) -> Option<Bytes> {
    let text = utf8(bytes.pieces())?;
    let data_url = text.strip_prefix("data:").and_then(|rest| rest.split_once(";base64,"));
    let could_be_literal = is_text_file && data_url.is_none();
    let text = data_url.map_or(text.as_str(), |(_, digits)| digits).trim();
    let unwrapped = || text.replace(['\r', '\n'], "");
    if !looks_like_base64(text) {
        let decoded = || from_base64(&unwrapped()).filter(|file| !file.is_empty());
        return could_be_literal.then(|| bytes.clone()).or_else(decoded);
    }
    // Convert it to the standard alphabet, with padding.
    let mut digits = unwrapped().replace('-', "+").replace('_', "/");
    digits.push_str(&"=".repeat(digits.len().next_multiple_of(4) - digits.len()));
    let is_short_word = text.len() < WORD_BYTES_MAX && !text.contains('=');
    from_base64(&digits)
        .filter(|decoded| is_meant_as_base64(could_be_literal, decoded.pieces()))
        .or_else(|| (is_text_file && is_short_word).then(|| bytes.clone()))
}

/// Whether a trimmed text has only base64 characters, and all its lines but the last are long.
fn looks_like_base64(text: &str) -> bool {
    let is_base64 = |line| is_ascii_word(line, b"+/-_=");
    let mut lines = text.lines();
    lines.next_back().is_some_and(is_base64) && lines.all(|line| line.len() >= LINE_DIGITS_MIN && is_base64(line))
}

fn utf8<'a>(pieces: impl Iterator<Item = &'a [u8]>) -> Option<String> {
    String::from_utf8(pieces.flatten().copied().collect()).ok()
}
