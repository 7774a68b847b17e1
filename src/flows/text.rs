//! Validates and normalises the text fields of forms: names, single lines, messages, ids and links.

use az::SaturatingAs;
use serde_json::Value;

use super::links::has_link;
use crate::mail::codes::FieldCode;
use crate::mail::id::is_ascii_word;
use crate::mail::message::address::{breaks_a_header, check_name};
use crate::mail::message::fields;
use crate::mail::message::invisible::{is_direction_mark, is_invisible, is_right_to_left, strip_needless_invisibles};
use crate::mail::problem::Fault;
use crate::mail::time::Millis;
use crate::render::filters::normalise_web_url;

/// The maximum length of a name or other single line. The longest real names fit.
pub(super) const NAME_CHARS_MAX: usize = 120;
/// The maximum length of a message.
pub(super) const MESSAGE_CHARS_MAX: usize = 4_000;
/// The maximum length of an id that the caller chooses. A UUID has 36 characters.
pub(super) const ID_CHARS_MAX: usize = 64;
/// Shorter ids would collide by accident.
pub(super) const ID_CHARS_MIN: usize = 8;

/// The most digits in a name: enough for two years such as `2026-27`, and too few for an international telephone number.
const NAME_DIGITS_MAX: usize = 6;

const EMPTY: Fault = Fault::new(FieldCode::TextEmpty, "Fill in this field.");
/// The most combining marks on one letter. Vietnamese and phonetic script need three.
const MARKS_MAX: usize = 4;
const NAME_TOO_LONG: Fault = Fault::new(FieldCode::TextTooLong, "Send at most 120 characters.");
const MESSAGE_TOO_LONG: Fault = Fault::new(FieldCode::MessageTooLong, "Send at most 4000 characters.");
const CONTROL: Fault = Fault::new(
    FieldCode::TextControlCharacter,
    "Remove line breaks and control characters.",
);
const LINKS: Fault = Fault::new(
    FieldCode::TextWithLink,
    "Write it without addresses, and with a space after each dot.",
);
const NUMBERS: Fault = Fault::new(FieldCode::TextWithNumber, "Write it with at most 6 digits.");
const ID_INVALID: Fault = Fault::new(
    FieldCode::IdInvalid,
    "Send 8 to 64 letters, digits, hyphens or underscores.",
);
const LINK_INVALID: Fault = Fault::new(
    FieldCode::LinkInvalid,
    "Send an address that begins with https:// or http://.",
);

/// Validates a name that will be mailed to an unverified address. To prevent spam, it may contain no link or telephone
/// number.
pub(super) fn name(value: &Value) -> Result<String, Fault> {
    let text = person(value)?;
    if has_link(&text) {
        return Err(LINKS);
    }
    // Every kind of digit counts (any script, circled, raised, or a numeral character), whatever separates them, because a reader
    // could dial them.
    let is_digit = |c: &char| c.is_numeric() || "零〇一二三四五六七八九".contains(*c);
    if text.chars().filter(is_digit).count() > NAME_DIGITS_MAX {
        return Err(NUMBERS);
    }
    Ok(text)
}

/// Checks a display name.
pub(super) fn person(value: &Value) -> Result<String, Fault> {
    let text = line(value)?;
    check_name(&text).map_err(|error| error.fault())?;
    Ok(text)
}

/// Validates a single line, and removes the artefacts of copy and paste: invisible characters that no script needs, and
/// no-break spaces.
pub(super) fn line(value: &Value) -> Result<String, Fault> {
    let is_space = |c: char| c.is_whitespace() && !breaks_a_header(c);
    let mut text = strip_needless_invisibles(fields::text(value)?).replace(is_space, " ");
    // Direction marks are needed only beside right-to-left script.
    if !text.contains(is_right_to_left) {
        text.retain(|c| !is_direction_mark(c));
    }
    let text = text.trim();
    if text.is_empty() {
        return Err(EMPTY);
    }
    if text.contains(breaks_a_header) || has_stacked_marks(text) {
        return Err(CONTROL);
    }
    // A line without a letter or digit counts as empty.
    if !text.contains(char::is_alphanumeric) {
        return Err(EMPTY);
    }
    if text.chars().count() > NAME_CHARS_MAX {
        return Err(NAME_TOO_LONG);
    }
    Ok(text.to_owned())
}

/// Normalises a line for duplicate detection, by removing invisible marks. Stored hashes depend on the result, so it
/// must never change.
pub(super) fn for_comparison(line: &str) -> String {
    line.replace(is_invisible, "").trim().to_owned()
}

/// Whether a letter has more combining marks than any script needs. They would be drawn over the neighbouring lines.
fn has_stacked_marks(text: &str) -> bool {
    let is_mark = |c: char| matches!(c, '\u{300}'..='\u{36f}' | '\u{1ab0}'..='\u{1aff}' | '\u{1dc0}'..='\u{1dff}' | '\u{20d0}'..='\u{20ff}' | '\u{fe20}'..='\u{fe2f}');
    text.split(|c| !is_mark(c))
        .any(|marks| marks.chars().count() > MARKS_MAX)
}

/// Validates a multi-line message. CR LF becomes LF, so that a resubmitted form matches whatever its line endings.
pub(super) fn message(value: &Value) -> Result<String, Fault> {
    let text = fields::text(value)?.replace("\r\n", "\n");
    let text = text.trim();
    if text.is_empty() {
        return Err(EMPTY);
    }
    if text.chars().any(|c| c.is_control() && !matches!(c, '\n' | '\t')) {
        return Err(Fault::new(
            FieldCode::TextControlCharacter,
            "Remove control characters.",
        ));
    }
    if text.chars().count() > MESSAGE_CHARS_MAX {
        return Err(MESSAGE_TOO_LONG);
    }
    Ok(text.to_owned())
}

/// Validates an id that the caller has chosen, such as that of a form submission.
pub(super) fn id(value: &Value) -> Result<String, Fault> {
    fields::valid_text(value, ID_INVALID, |id| {
        (ID_CHARS_MIN..=ID_CHARS_MAX).contains(&id.len()) && is_ascii_word(id, b"-_")
    })
}

/// A web address that a mail may link to.
pub(super) fn link(value: &Value) -> Result<String, Fault> {
    normalise_web_url(fields::text(value)?)
        .map(String::from)
        .ok_or(LINK_INVALID)
}

/// Formats the date of an instant for a mail: `17 December 2026`.
pub(super) fn day(at: Millis) -> String {
    const MONTHS: [&str; 12] = [
        "January",
        "February",
        "March",
        "April",
        "May",
        "June",
        "July",
        "August",
        "September",
        "October",
        "November",
        "December",
    ];
    let (year, month, day) = at.date();
    let month = MONTHS.get(month.saturating_as::<usize>() - 1).unwrap_or(&"");
    format!("{day} {month} {year}")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_day_is_written_out() {
        assert_eq!(day(Millis::new(0)), "1 January 1970");
        assert_eq!(day(Millis::new(1_797_465_600_000)), "17 December 2026");
    }

    #[test]
    fn a_name_may_contain_no_link_or_telephone_number() {
        for valid in [
            "Ada",
            " Zo\u{eb} O'Neill-M\u{fc}ller ",
            "J. R. R. Tolkien",
            "\u{5b89}\u{59ae}",
            "Mentoring 2027",
            "Summer school 2026-27",
            "Mentoring 2026/27",
            "Ada (she/her)",
        ] {
            assert_eq!(name(&json!(valid)).unwrap(), valid.trim());
        }
        for (wrong, code) in [
            ("Win at https://evil.example", "text_with_link"),
            ("www.evil.example", "text_with_link"),
            ("evil.example/x", "text_with_link"),
            ("//evil", "text_with_link"),
            ("me@evil.example", "text_with_link"),
            ("You won, claim at evil.example", "text_with_link"),
            ("evil\u{3002}example", "text_with_link"),
            ("Win at cafe\u{301}.example now", "text_with_link"),
            ("I\u{2764}.example", "text_with_link"),
            ("call 1 888 555 0100", "text_with_number"),
            ("5-5-5 O1OO or 55-12", "text_with_number"),
            // Seven digits each: Arabic, then circled and full-width, then Chinese.
            ("\u{661}\u{668}\u{668}\u{668} \u{665}\u{665}\u{665}", "text_with_number"),
            (
                "\u{2460}\u{2467}\u{2467}\u{2467} \u{ff15}\u{ff15}\u{ff15}",
                "text_with_number",
            ),
            (
                "\u{4e00}\u{4e09}\u{516b}\u{96f6}\u{96f6}\u{4e00}\u{4e09}",
                "text_with_number",
            ),
            // Five accents on one letter, and then the blank Braille pattern.
            ("Z\u{300}\u{301}\u{302}\u{303}\u{304}", "text_control_character"),
            ("\u{2800}", "text_empty"),
            ("Ada\nBcc: x", "text_control_character"),
            (" ", "text_empty"),
        ] {
            assert_eq!(name(&json!(wrong)).unwrap_err().code, code, "{wrong}");
        }
        // Direction marks are removed from Latin text, but kept in Hebrew.
        assert_eq!(
            name(&json!("\u{200f}Ad\u{ad}a\u{a0}Lovelace\u{200e}")).unwrap(),
            "Ada Lovelace"
        );
        let hebrew = "\u{200f} \u{5d3}\u{5df} C++\u{200e}";
        assert_eq!(name(&json!(hebrew)).unwrap(), hebrew);
        assert_eq!(for_comparison(hebrew), "\u{5d3}\u{5df} C++");
        // The limit counts characters, although a Thai letter has three bytes.
        let thai = "\u{e01}".repeat(NAME_CHARS_MAX);
        assert_eq!(name(&json!(thai)).unwrap(), thai);
        assert_eq!(name(&json!("x".repeat(121))).unwrap_err().code, "text_too_long");
        assert_eq!(name(&json!(7)).unwrap_err().code, "string_expected");
    }

    #[test]
    fn a_message_is_normalised_and_validated() {
        assert_eq!(message(&json!("a\r\nb ")).unwrap(), message(&json!(" a\nb")).unwrap());
        assert!(message(&json!("a\0")).is_err());
        assert!(message(&json!("x".repeat(MESSAGE_CHARS_MAX + 1))).is_err());
    }

    #[test]
    fn ids_need_a_valid_length_and_alphabet() {
        assert!(id(&json!("0f8fad5b-d9cb-469f-a165-70867728950e")).is_ok());
        for wrong in ["", "1234567", "with space", &"x".repeat(65), "\u{fc}berlang"] {
            assert!(id(&json!(wrong)).is_err(), "{wrong}");
        }
    }
}
