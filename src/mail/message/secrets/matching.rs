//! Finds a secret (a code or link) in a text however it is written: `482913` matches `482 913` and `482&nbsp;913`.
//!
//! Both are reduced to their letters and digits, after escapes are decoded. Each remaining byte of the text remembers
//! where it came from, so that a match can be replaced in the original.

use core::ops::Range;

/// The minimum length for matching a secret inside a word. Shorter secrets would match by chance.
const IN_WORD_BYTES_MIN: usize = 4;
/// The minimum length for a match that both spans separators and begins or ends inside a word.
const ACROSS_WORDS_BYTES_MIN: usize = 8;
/// The longest character reference of HTML, without its semicolon.
const REFERENCE_BYTES_MAX: usize = 32;

/// One byte of a decoded letter or digit, with ASCII in lower case.
pub(super) struct Letter {
    byte: u8,
    /// Its byte range in the original text.
    source: Range<usize>,
    begins_word: bool,
}

/// Returns the byte ranges of `text` that match `secret`, literally or after decoding. `letters` are those of `text`.
///
/// The looser a match is, the longer the secret must be, or ordinary text would match by chance:
///
/// | The match is | Example | Shortest secret |
/// |---|---|---|
/// | one or more whole words | `482` in `4 82` | any |
/// | part of one word | `4829` in `x4829y` | `IN_WORD_BYTES_MIN` |
/// | across words, and cuts into one | `48291375` in `x4829 1375` | `ACROSS_WORDS_BYTES_MIN` |
pub(super) fn find_occurrences(secret: &str, text: &str, letters: &[Letter]) -> Vec<Range<usize>> {
    let mut ranges = Vec::new();
    if secret.len() >= IN_WORD_BYTES_MIN {
        ranges.extend(text.match_indices(secret).map(|(at, _)| at..at + secret.len()));
    }
    let secret_bytes = normalised(secret);
    for (at, window) in letters.windows(secret_bytes.len().max(1)).enumerate() {
        if window.iter().map(|letter| &letter.byte).eq(&secret_bytes)
            && let (Some(first), Some(last)) = (window.first(), window.last())
        {
            let is_whole_words =
                first.begins_word && letters.get(at + window.len()).is_none_or(|next| next.begins_word);
            let spans_words = window.iter().skip(1).any(|letter| letter.begins_word);
            let bytes_min = if spans_words {
                ACROSS_WORDS_BYTES_MIN
            } else {
                IN_WORD_BYTES_MIN
            };
            if is_whole_words || window.len() >= bytes_min {
                ranges.push(first.source.start..last.source.end);
            }
        }
    }
    ranges
}

/// Returns the bytes by which a text is compared.
pub(super) fn normalised(text: &str) -> Vec<u8> {
    letters(text).iter().map(|letter| letter.byte).collect()
}

/// Decodes the escapes in a text, and returns only its letters and digits.
pub(super) fn letters(text: &str) -> Vec<Letter> {
    let (bytes, starts) = decode(text);
    let ends = starts.iter().skip(1).copied().chain([text.len()]);
    let is_letter = |byte: u8| byte.is_ascii_alphanumeric() || !byte.is_ascii();
    let mut letters = Vec::new();
    let mut previous = b' ';
    for ((byte, start), end) in bytes.into_iter().zip(&starts).zip(ends) {
        if is_letter(byte) {
            // A change between ASCII and other text also begins a word, because Chinese has no spaces around a code.
            let begins_word = !is_letter(previous) || byte.is_ascii() != previous.is_ascii();
            letters.push(Letter {
                byte: byte.to_ascii_lowercase(),
                source: *start..end,
                begins_word,
            });
        }
        previous = byte;
    }
    letters
}

/// Decodes all escapes. Returns the decoded bytes, and for each of them the offset in `text` at which it begins. For
/// `a%2Fb`, these are `a/b` and `[0, 1, 4]`.
fn decode(text: &str) -> (Vec<u8>, Vec<usize>) {
    let (mut bytes, mut starts) = (Vec::new(), Vec::new());
    for (at, byte) in text.bytes().enumerate() {
        bytes.push(byte);
        starts.push(at);
        // Decoding can complete another escape, as in the doubly encoded `%252F`.
        while let Some((length, decoded)) = escape_or_symbol_at_end(&bytes) {
            let kept = bytes.len().saturating_sub(length);
            let escape_start = starts.get(kept).copied().unwrap_or(at);
            bytes.truncate(kept);
            starts.truncate(kept);
            bytes.extend(decoded);
            starts.resize(bytes.len(), escape_start);
        }
    }
    (bytes, starts)
}

/// If `bytes` end in one of the following, returns how many bytes to remove, and the bytes that replace them:
///
/// - A non-ASCII symbol, such as a dash, becomes a space. `letters` would otherwise take its bytes for letters.
/// - `&#x2F;`, `&#47;`, `%2F` and `\u002F` become what they encode.
/// - `&amp;` becomes `&`, which may begin another reference.
/// - Any other named reference, such as `&nbsp;`, becomes a space.
fn escape_or_symbol_at_end(bytes: &[u8]) -> Option<(usize, Vec<u8>)> {
    let number = |digits: &[u8], radix| u32::from_str_radix(core::str::from_utf8(digits).ok()?, radix).ok();
    let character = |code| char::from_u32(code).unwrap_or(' ').to_string().into_bytes();
    match bytes {
        // A UTF-8 continuation byte, which may complete a character: the shortest valid ending of 2 to 4 bytes.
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
