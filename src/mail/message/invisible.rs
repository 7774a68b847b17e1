//! Classifies invisible Unicode characters in text such as display names and file names. Some are needed to spell
//! certain scripts and emoji. The others are *needless*: they only hide or reorder text, which allows spoofing. For
//! example, a right-to-left override before `fdp.exe` displays it as `exe.pdf`.
//!
//! There are two sets, which differ only in the zero-width joiner and non-joiner. Persian, Indic scripts and emoji use
//! those anywhere in a word, so text for display must keep them. [`is_hidden`] includes them, and [`is_invisible`] does
//! not.

/// Whether a character has no glyph, joiners included. Use it to check or match text, such as an address or a search.
pub(crate) const fn is_hidden(character: char) -> bool {
    let is_joiner = matches!(character, '\u{200c}' | '\u{200d}');
    is_joiner || is_invisible(character)
}

/// Whether a character has no glyph and is not a joiner. Only these can be needless.
///
/// The list covers the soft hyphen, zero-width spaces, direction marks and controls, Hangul fillers, the byte order
/// mark and tag characters.
pub(crate) const fn is_invisible(character: char) -> bool {
    matches!(
        character,
        '\u{ad}'
            | '\u{34f}'
            | '\u{61c}'
            | '\u{115f}'
            | '\u{1160}'
            | '\u{180e}'
            | '\u{200b}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{3164}'
            | '\u{feff}'
            | '\u{ffa0}'
            | '\u{fff0}'..='\u{fffb}'
            | '\u{e0000}'..='\u{e007f}'
    )
}

/// Whether a character is a direction mark, which acts as an invisible letter of one direction. Unlike an override, it
/// reverses no word.
pub(crate) const fn is_direction_mark(character: char) -> bool {
    matches!(character, '\u{200e}' | '\u{200f}' | '\u{61c}')
}

/// Whether a character is an embedding, override or isolate. Each lasts until it is closed, so it can affect the text
/// that follows.
pub(crate) const fn is_direction_control(character: char) -> bool {
    matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Whether a character is in a block that Unicode keeps for scripts that run from right to left.
pub(crate) const fn is_right_to_left(character: char) -> bool {
    matches!(
        character,
        '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}' | '\u{10800}'..='\u{10fff}' | '\u{1e800}'..='\u{1efff}'
    ) && !is_direction_mark(character)
}

/// Removes the invisible characters that no script needs at their position.
pub(crate) fn strip_needless_invisibles(text: &str) -> String {
    let mut cleaned = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(character) = rest.chars().next() {
        // A region's flag is spelled with invisible tag characters, so it is copied whole.
        if let Some((flag, after)) = region_flag(rest) {
            cleaned.push_str(flag);
            rest = after;
            continue;
        }
        if !is_invisible(character) || is_needed(cleaned.chars().next_back(), character) {
            cleaned.push(character);
        }
        rest = rest.get(character.len_utf8()..).unwrap_or_default();
    }
    cleaned
}

/// Whether the text has an invisible character that no script needs at its position.
pub(crate) fn has_needless(text: &str) -> bool {
    strip_needless_invisibles(text).len() < text.len()
}

/// Whether a script needs this invisible character after the character `before`.
fn is_needed(before: Option<char>, character: char) -> bool {
    match (before, character) {
        // Thai, Lao, Burmese and Khmer have no spaces between words, and their keyboards type a zero-width space.
        (Some('\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}'), '\u{200b}')
        // The Mongolian vowel separator.
        | (Some('\u{1820}'..='\u{18aa}'), '\u{180e}')
        // Keeps the order of Hebrew and Arabic vowel points.
        | (Some('\u{590}'..='\u{6ff}'), '\u{34f}') => true,
        // Text that mixes both directions may need a direction mark anywhere.
        _ => is_direction_mark(character),
    }
}

/// The maximum length of the region code in a flag emoji, such as `gbsct` for Scotland (Unicode TS 51, annex C).
const REGION_CHARS_MAX: usize = 7;

/// Splits a region's flag emoji from the start of the text: a black flag, the code as tag characters, and the closing
/// tag.
fn region_flag(text: &str) -> Option<(&str, &str)> {
    let (black_flag, closing_tag) = ('\u{1f3f4}', '\u{e007f}');
    let is_digit_or_letter_tag = |tag| matches!(tag, '\u{e0030}'..='\u{e0039}' | '\u{e0061}'..='\u{e007a}');
    let tags = text.strip_prefix(black_flag)?;
    let (code, rest) = tags.split_at_checked(tags.find(|tag| !is_digit_or_letter_tag(tag))?)?;
    let after = rest.strip_prefix(closing_tag)?;
    let is_code = (1..=REGION_CHARS_MAX).contains(&code.chars().count());
    is_code.then_some((text.strip_suffix(after)?, after))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn characters_that_scripts_and_emoji_need_are_kept() {
        // In order: Persian, Sinhala, Hebrew with direction marks, Arabic digits, Khmer, Mongolian, Hebrew vowel
        // points, a kanji variant, a joined emoji and a flag.
        for text in [
            "\u{639}\u{644}\u{6cc}\u{200c}\u{631}\u{636}\u{627}",
            "\u{dc1}\u{dca}\u{200d}\u{dbb}\u{dd3}",
            "\u{200f}\u{5d3}\u{5d5}\u{5d7} C++\u{200e}",
            "\u{61c}\u{661}-\u{662}",
            "\u{1780}\u{17b6}\u{200b}\u{179a}",
            "\u{182c}\u{1820}\u{1837}\u{180e}\u{1820}",
            "\u{5dc}\u{5b7}\u{34f}\u{5b4}\u{5dd}",
            "\u{845b}\u{e0100}",
            "\u{2764}\u{fe0f}\u{200d}\u{1f525}",
            "\u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f} Scotland",
        ] {
            assert_eq!(strip_needless_invisibles(text), text);
        }
    }

    #[test]
    fn characters_that_only_hide_or_reorder_are_removed() {
        // In order: a direction override, an isolate, invisible characters between Latin letters, a doubled Khmer word
        // break, tags without a flag, an unclosed flag, and a flag whose code is too long.
        for (text, cleaned) in [
            ("a\u{202e}b\u{202c}", "ab"),
            ("\u{2067}a\u{2069}", "a"),
            ("a\u{200b}\u{180e}\u{34f}\u{ad}\u{feff}b", "ab"),
            ("\u{1780}\u{200b}\u{200b}", "\u{1780}\u{200b}"),
            ("a\u{e0067}\u{e007f}", "a"),
            ("\u{1f3f4}\u{e0067}\u{e0062}", "\u{1f3f4}"),
            (&format!("\u{1f3f4}{}\u{e007f}", "\u{e0061}".repeat(8)), "\u{1f3f4}"),
        ] {
            assert_eq!(strip_needless_invisibles(text), cleaned);
        }
    }
}
