//! Decodes template files and `families.toml`, which must be UTF-8.

/// Decodes UTF-8.
///
/// # Errors
/// A text that names the file, its first line in another encoding, and what to do.
pub(super) fn decode(path: &str, bytes: &[u8]) -> Result<String, String> {
    str::from_utf8(bytes).map(str::to_owned).map_err(|error| {
        let before = bytes.iter().take(error.valid_up_to());
        let line = before.filter(|byte| **byte == b'\n').count() + 1;
        format!(
            "{path}: line {line} is not in the encoding UTF-8, but in another such as Windows-1252 (\"ANSI\") or UTF-16: save it as UTF-8"
        )
    })
}

/// Removes the byte order mark and unifies line ends. Control characters are refused, and with them UTF-16 that
/// happens to be valid UTF-8.
pub(super) fn normalise(name: &str, text: &str) -> Result<String, String> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let is_wrong = |line: &str| line.contains(|c: char| c.is_control() && c != '\t');
    match text.lines().position(is_wrong) {
        Some(line) => Err(format!(
            "{name}: line {} has a control character, which nobody sees: remove it. If the file is not in the encoding UTF-8, save it as UTF-8",
            line + 1
        )),
        None => Ok(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> Result<String, String> {
        normalise("a.txt", &decode("a.txt", bytes)?)
    }

    fn in_utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn utf8_is_read_as_windows_saves_it() {
        let saved = "\u{feff}Gr\u{fc}\u{df}e \u{1f375}\r\n";
        assert_eq!(read(saved.as_bytes()).unwrap(), "Gr\u{fc}\u{df}e \u{1f375}\n");
    }

    #[test]
    fn another_encoding_is_refused_with_the_file_and_the_line() {
        for (bytes, line) in [
            (b"Hello\r\nGr\xfc\xdfe".to_vec(), 2),
            (b"Hello\n\n\x80 5".to_vec(), 3),
            (b"{# \xa9 #}Hi".to_vec(), 1),
            (in_utf16("\u{feff}Hi", u16::to_le_bytes), 1),
            (in_utf16("\u{feff}Hi", u16::to_be_bytes), 1),
            (in_utf16("Hi", u16::to_le_bytes), 1),
            (in_utf16("\u{41f}\u{440}\u{438}", u16::to_le_bytes), 1),
            ([b"Hello\n".to_vec(), in_utf16("more", u16::to_le_bytes)].concat(), 2),
            (b"\xff\xfe\0\0H\0\0\0".to_vec(), 1),
        ] {
            let message = read(&bytes).unwrap_err();
            assert!(message.starts_with(&format!("a.txt: line {line} ")), "{message}");
            assert!(message.contains("is not in the encoding UTF-8"), "{message}");
            assert!(message.ends_with("save it as UTF-8"), "{message}");
        }
    }
}
