//! Decodes a JSON string that is a file's base64 or, as Resend's SDKs allow, its plain text.
//!
//! Which of the two it is may show only at its end, and a large file must not be held in memory twice. So the string
//! is split without loss. Its *start* has only base64 digits and line breaks: the digits are decoded, and the places of
//! the breaks are noted. The *rest* is kept as it came. In base64 that is only the padding. For text, the start is
//! encoded again.

use std::sync::LazyLock;

use super::Upload;
use super::lines::Lines;
use crate::mail::message::attachment::bytes::{Base64Decoder, Bytes};
use crate::mail::message::attachment::text_or_base64::is_meant_as_base64;

/// The maximum JSON size of a string that is accepted as plain text (4 MiB).
pub(super) const TEXT_BYTES_MAX: usize = 4 * 1024 * 1024;

/// The most `=` that end base64.
const PADDING_BYTES_MAX: usize = 2;

/// The number of base64 digits with which `bytes` begins.
fn leading_digits(bytes: &[u8]) -> usize {
    // A table, because a processor cannot predict comparisons with the random digits of a file.
    static IS_DIGIT: LazyLock<Vec<bool>> = LazyLock::new(|| {
        Vec::from_iter((0..=u8::MAX).map(|byte| byte.is_ascii_alphanumeric() || b"+/".contains(&byte)))
    });
    let table = IS_DIGIT.as_slice();
    let is_digit = |byte: &&u8| table.get(usize::from(**byte)) == Some(&true);
    bytes.iter().take_while(is_digit).count()
}

/// Reads a complete escape that base64 may have. Some serialisers escape `/` and `+`, and some encoders wrap lines.
fn unescape(escape: &[u8]) -> Option<u8> {
    match escape {
        br"\/" => Some(b'/'),
        br"\n" => Some(b'\n'),
        br"\r" => Some(b'\r'),
        _ => {
            let [byte]: [u8; 1] = hex::FromHex::from_hex(escape.strip_prefix(br"\u00")?).ok()?;
            Some(byte)
        }
    }
}

/// The decoder for what stands between a string's quotation marks.
#[derive(Debug, Default)]
pub(super) struct StringDecoder {
    base64: Base64Decoder,
    lines: Lines,
    /// The raw JSON after the start. An escape waits here until it is complete.
    rest: Vec<u8>,
    json_bytes: usize,
}

impl StringDecoder {
    /// The number of bytes held beside the decoded ones.
    pub(super) fn held_bytes(&self) -> usize {
        self.rest.len().saturating_add(self.lines.held_bytes())
    }

    /// Reads more of the string, and adds what it decodes to `decoded`. `None` if it can be neither base64 nor text.
    pub(super) fn push(&mut self, mut json: &[u8], decoded: &mut Bytes) -> Option<()> {
        self.json_bytes = self.json_bytes.saturating_add(json.len());
        if self.json_bytes > TEXT_BYTES_MAX {
            self.lines.forget_places();
        }
        let mut digits = Vec::new();
        loop {
            if self.rest.is_empty() {
                let (run, after) = json.split_at(leading_digits(json));
                self.lines.add_digits(run.len());
                digits.extend_from_slice(run);
                json = after;
            }
            let Some((&byte, after)) = json.split_first() else {
                return self.base64.push(&digits, decoded);
            };
            if self.rest.len() >= TEXT_BYTES_MAX {
                return None;
            }
            json = after;
            self.rest.push(byte);
            match unescape(&self.rest) {
                Some(line_break @ (b'\n' | b'\r')) => self.lines.add_break(line_break),
                Some(digit) if leading_digits(&[digit]) == 1 => {
                    self.lines.add_digits(1);
                    digits.push(digit);
                }
                _ => continue,
            }
            self.rest.clear();
        }
    }

    /// Decides what the complete string is. `None` if it is malformed, or too long a text.
    pub(super) fn finish(self, mut decoded: Bytes) -> Option<Upload> {
        let mut json = self.rest;
        json.reserve_exact(2);
        json.insert(0, b'"');
        json.push(b'"');
        let rest: String = serde_json::from_slice(&json).ok()?;
        drop(json);
        // One byte more than any padding is enough to tell that the rest is none.
        let unwrapped = rest.bytes().filter(|byte| !b"\r\n".contains(byte));
        let padding = Vec::from_iter(unwrapped.take(PADDING_BYTES_MAX + 1));
        if let Some(last) = self.base64.last_bytes(&padding) {
            let could_be_literal = padding.is_empty() && self.lines.could_be_a_list();
            // Applying the rule would hold a large file twice.
            if could_be_literal && self.json_bytes > TEXT_BYTES_MAX {
                return None;
            }
            if is_meant_as_base64(could_be_literal, decoded.pieces().chain([last.as_slice()])) {
                decoded.push(&last);
                return Some(Upload::Read(decoded));
            }
        }
        let digits = decoded.base64_pieces().flat_map(String::into_bytes);
        let mut text = self
            .lines
            .restore(digits.chain(self.base64.pending().iter().copied()))?;
        text.push(rest.as_bytes());
        Some(Upload::Text(text))
    }
}
