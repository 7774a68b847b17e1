//! Decodes template files and `families.toml`, which editors save in various encodings. A file whose encoding would
//! have to be guessed is rejected, because a wrong guess would garble every mail.

const HINT: &str = "save it as UTF-8";

/// Decodes UTF-8, or UTF-16 with a byte order mark.
///
/// # Errors
/// A text that names the file, its encoding and what to do.
pub(super) fn decode(path: &str, bytes: &[u8]) -> Result<String, String> {
    let text = match bytes {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => Err("this file has the encoding UTF-32".to_owned()),
        [0xff, 0xfe, ..] => utf16(bytes, u16::from_le_bytes),
        [0xfe, 0xff, ..] => utf16(bytes, u16::from_be_bytes),
        _ if looks_like_utf16(bytes) => {
            Err("this file seems to have the encoding UTF-16, without a byte order mark at its start".to_owned())
        }
        _ => utf8(path, bytes),
    };
    text.map_err(|cause| format!("{path}: {cause}: {HINT}"))
}

/// Removes the byte order mark and unifies line ends. Control characters are refused.
pub(super) fn normalise(name: &str, text: &str) -> Result<String, String> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let is_wrong = |line: &str| line.contains(|c: char| c.is_control() && c != '\t');
    match text.lines().position(is_wrong) {
        Some(line) => Err(format!(
            "{name}: line {} has a control character, which nobody sees: remove it",
            line + 1
        )),
        None => Ok(text),
    }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, String> {
    let (pairs, rest) = bytes.as_chunks();
    match char::decode_utf16(pairs.iter().copied().map(unit)).collect() {
        Ok(text) if rest.is_empty() => Ok(text),
        _ => Err("this file begins in the encoding UTF-16, and not all of it is".to_owned()),
    }
}

/// In UTF-16, every second byte of Latin, Greek, Cyrillic, Hebrew or Arabic text is below 9 (tab). UTF-8 text has no
/// such bytes.
fn looks_like_utf16(bytes: &[u8]) -> bool {
    bytes.windows(3).any(|three| matches!(three, [0..=8, 9..=255, 0..=8]))
}

/// Decodes UTF-8. Invalid bytes are tolerated in comments, which reach no mail.
fn utf8(path: &str, bytes: &[u8]) -> Result<String, String> {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        if chunk.invalid().is_empty() {
            continue;
        }
        text.push(char::REPLACEMENT_CHARACTER);
        // The invalid byte is in a comment if one was opened after the last one ended. `None` is less than any
        // position.
        let is_comment = if path.ends_with(".toml") {
            text.rfind('#') > text.rfind(['\n', '\r'])
        } else {
            text.rfind("{#") > text.rfind("#}")
        };
        if !is_comment {
            return Err(format!(
                "line {} is not in the encoding UTF-8, but in another such as Windows-1252 (\"ANSI\") or UTF-16",
                text.lines().count()
            ));
        }
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "Gr\u{fc}\u{df}e \u{20ac} \u{1f375}\r\n";

    fn in_utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn a_file_that_names_its_encoding_is_read() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in [
            marked.clone().into_bytes(),
            in_utf16(&marked, u16::to_le_bytes),
            in_utf16(&marked, u16::to_be_bytes),
        ] {
            assert_eq!(decode("a", &bytes).as_ref(), Ok(&marked));
        }
    }

    #[test]
    fn other_encodings_are_refused_with_a_reason_and_a_hint() {
        for (bytes, cause) in [
            (b"Hello\r\nGr\xfc\xdfe".to_vec(), "line 2 is not in the encoding UTF-8"),
            (b"{# a #}\n\x80 5".to_vec(), "line 2 is not in the encoding UTF-8"),
            (b"<p style=\"color:#fff\">\x93".to_vec(), "Windows-1252"),
            (in_utf16(TEXT, u16::to_le_bytes), "UTF-16, without"),
            (in_utf16("Hi", u16::to_be_bytes), "UTF-16, without"),
            (in_utf16("\u{41f}\u{440}\u{438}", u16::to_le_bytes), "UTF-16, without"),
            (
                [b"Hello\n".to_vec(), in_utf16("more", u16::to_le_bytes)].concat(),
                "UTF-16, without",
            ),
            (b"\xff\xfeH\0i".to_vec(), "not all of it"),
            (b"\xff\xfe\0\0H\0\0\0".to_vec(), "UTF-32"),
        ] {
            let message = decode("a", &bytes).unwrap_err();
            assert!(
                message.starts_with("a: ") && message.contains(cause) && message.ends_with(HINT),
                "{message}"
            );
        }
    }

    #[test]
    fn a_comment_may_have_another_encoding() {
        assert_eq!(decode("a", b"{# \xa9 #}Hi").unwrap(), "{# \u{fffd} #}Hi");
        assert!(decode(super::super::FILE, b"# Gr\xfc\xdfe\na = 1").is_ok());
        assert!(decode(super::super::FILE, b"# Hi\na = '\xfc'").is_err());
    }
}
