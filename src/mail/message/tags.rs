//! Validates a mail's tags, which are name-value pairs for the provider, and escapes (*cleans*) them reversibly to fit
//! the provider's character set.
//!
//! Resend takes ASCII letters, digits, `_` and `-` in tag names and values. Replacing other characters by `_` would let
//! two values collide, and an event finds its mail by a tag. So each other byte of the UTF-8 text becomes `--` and two
//! lower-case hex digits. A hyphen stays as it is unless another hyphen would follow it in the output; then it is
//! escaped itself. Hence `--` in a cleaned text always opens an escape, ordinary names (`user-id`, `inv_01h2x`) do not
//! change, and no two texts have the same cleaned form.

use std::collections::BTreeMap;

use serde::Serialize;

use super::fields::{self, Member};
use crate::mail::codes::FieldCode;
use crate::mail::id::is_ascii_word;
use crate::mail::problem::{Fault, Problems};
use crate::mail::sorting::StableSort;

/// Longest tag name or value, in characters (Resend's limit).
pub const TAG_CHARS_MAX: usize = 256;
/// Most tags on one mail, ours included (Resend's limit).
pub const TAGS_MAX: usize = 75;
/// The tag that names the sending environment, which separates staging's provider events from production's.
pub const ENVIRONMENT_TAG: &str = "sealpost_env";
/// The tag that carries the mail's id, so that a provider event can be matched without the provider's message id.
pub const OUTBOX_ID_TAG: &str = "sealpost_id";
/// Most tags that a caller may bring: the two above are always there.
pub const USER_TAGS_MAX: usize = TAGS_MAX - 2;

const TAGS_TOO_MANY: Fault = Fault::new(FieldCode::TagsTooMany, "Send at most 73 tags.");
const TAG_INVALID: Fault = Fault::new(FieldCode::TagInvalid, "Send tag names and values of 1 to 256 bytes.");
const TAG_RESERVED: Fault = Fault::new(FieldCode::TagReserved, "Choose another tag name; it is reserved.");
const TAG_TOO_LONG: Fault = Fault::new(
    FieldCode::TagTooLong,
    "Send a shorter tag: each byte other than a letter, digit, hyphen or underscore counts as four.",
);

/// How to treat a tag that already fits the provider's character set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spelling {
    /// Two hyphens in a row are escaped, so that [`restore`] recovers the original.
    Escaped,
    /// The tag is sent unchanged, as the Resend-compatible API requires, although [`restore`] may then misread it.
    Plain,
}

/// One tag as it goes out, name and value cleaned.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Tag {
    /// The cleaned name.
    pub name: String,
    /// The cleaned value.
    pub value: String,
}

/// Escapes a text into the provider's character set; [`restore`] is the inverse.
///
/// # Errors
/// If the text is empty, or too long once escaped. Request validation checks both, so that no mail fails later for its
/// tags.
pub fn clean(text: &str) -> Result<String, Fault> {
    if text.is_empty() {
        return Err(TAG_INVALID);
    }
    // Cleaning never shortens: a text that is too long already need not be walked.
    if text.len() > TAG_CHARS_MAX {
        return Err(TAG_TOO_LONG);
    }
    let mut cleaned = String::with_capacity(text.len());
    let mut bytes = text.bytes().peekable();
    while let Some(byte) = bytes.next() {
        let plain = match byte {
            // Any following byte other than a word character would put a second hyphen into the output.
            b'-' => bytes.peek().is_none_or(|&next| is_word(next)),
            other => is_word(other),
        };
        if plain {
            cleaned.push(char::from(byte));
        } else {
            cleaned.push_str("--");
            cleaned.push_str(&hex::encode([byte]));
        }
    }
    if cleaned.len() > TAG_CHARS_MAX {
        return Err(TAG_TOO_LONG);
    }
    Ok(cleaned)
}

/// Reverses the escaping; `None` if [`clean`] cannot have produced this text.
pub fn restore(cleaned: &str) -> Option<String> {
    let mut bytes = Vec::with_capacity(cleaned.len());
    let mut rest = cleaned.bytes().peekable();
    while let Some(byte) = rest.next() {
        if byte == b'-' && rest.next_if_eq(&b'-').is_some() {
            bytes.extend(hex::decode([rest.next()?, rest.next()?]).ok()?);
        } else {
            bytes.push(byte);
        }
    }
    let text = String::from_utf8(bytes).ok()?;
    // A text has other encodings (an escaped letter, upper-case hex). Only the one that we write is accepted.
    (clean(&text).ok()? == cleaned).then_some(text)
}

/// Validates a request's `tags`. Returns the valid ones, and adds an error to `problems` for each of the others.
/// `spelling` selects how tags are escaped for the provider, which affects their length.
pub(crate) fn check(sent: &Member<'_>, spelling: Spelling, problems: &mut Problems) -> BTreeMap<String, String> {
    let Some(members) = sent.optional(problems, fields::object) else {
        return BTreeMap::new();
    };
    if members.len() > USER_TAGS_MAX {
        problems.refuse(&sent.path, TAGS_TOO_MANY);
        return BTreeMap::new();
    }
    let fits = |text: &str| (1..=TAG_CHARS_MAX).contains(&text.len());
    let mut tags = BTreeMap::new();
    for (name, value) in members {
        let checked = fields::valid_text(value, TAG_INVALID, |value| fits(name) && fits(value));
        if let Some(value) = problems.ok_or_record(&sent.path.field(name), checked) {
            tags.insert(name.clone(), value);
        }
    }
    // Escape the tags as a trial and discard the result, so that a reserved or overlong tag fails here and not when the
    // mail is sent.
    problems.ok_or_record(&sent.path, clean_user(&tags, spelling));
    tags
}

/// Checks and cleans a caller's tags, ordered by cleaned name.
pub fn clean_user(tags: &BTreeMap<String, String>, spelling: Spelling) -> Result<Vec<Tag>, Fault> {
    let clean = |text: &str| {
        let is_legal = text.len() <= TAG_CHARS_MAX && is_ascii_word(text, b"_-");
        if spelling == Spelling::Plain && is_legal {
            Ok(text.to_owned())
        } else {
            clean(text)
        }
    };
    if tags.len() > USER_TAGS_MAX {
        return Err(TAGS_TOO_MANY);
    }
    let mut cleaned = Vec::with_capacity(tags.len());
    for (name, value) in tags {
        // The comparison ignores case, because the provider does not document whether it tells cases apart.
        if [ENVIRONMENT_TAG, OUTBOX_ID_TAG]
            .iter()
            .any(|reserved_name| reserved_name.eq_ignore_ascii_case(name))
        {
            return Err(TAG_RESERVED);
        }
        cleaned.push(Tag {
            name: clean(name)?,
            value: clean(value)?,
        });
    }
    cleaned.order_by(Ord::cmp);
    Ok(cleaned)
}

/// All tags of one mail: ours first, then the caller's by name.
///
/// # Errors
/// If a tag is refused. For the environment or the id, this means that the configuration is invalid.
pub fn assemble(
    environment: &str,
    outbox_id: &str,
    user: &BTreeMap<String, String>,
    spelling: Spelling,
) -> Result<Vec<Tag>, Fault> {
    let mut tags = vec![
        Tag {
            name: ENVIRONMENT_TAG.to_owned(),
            value: clean(environment)?,
        },
        Tag {
            name: OUTBOX_ID_TAG.to_owned(),
            value: clean(outbox_id)?,
        },
    ];
    tags.extend(clean_user(user, spelling)?);
    Ok(tags)
}

/// A byte that is never escaped.
fn is_word(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_'
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn map(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
        pairs
            .iter()
            .map(|&(name, value)| (name.to_owned(), value.to_owned()))
            .collect()
    }

    fn is_legal(text: &str) -> bool {
        (1..=256).contains(&text.len())
            && text
                .bytes()
                .all(|b| b.is_ascii_alphanumeric() || b == b'_' || b == b'-')
    }

    #[test]
    fn ordinary_names_and_our_ids_do_not_change() {
        for text in [
            "user-id",
            "invitation",
            "inv_01hzy3v8q4",
            "a-",
            "-a",
            "A_B-c9",
            "sealpost_env",
        ] {
            assert_eq!(clean(text).unwrap(), text);
        }
    }

    #[test]
    fn other_characters_are_escaped() {
        let cases = [
            ("user@example.com", "user--40example--2ecom"),
            ("v1.2", "v1--2e2"),
            ("a b", "a--20b"),
            ("ä", "--c3--a4"),
            ("a--b", "a--2d-b"),
            ("a-.b", "a--2d--2eb"),
            (".-a", "--2e-a"),
            ("---", "--2d--2d-"),
        ];
        for (text, cleaned) in cases {
            assert_eq!(clean(text).unwrap(), cleaned);
            assert_eq!(restore(cleaned).unwrap(), text);
        }
    }

    #[test]
    fn empty_and_overlong_texts_are_refused() {
        assert_eq!(clean(""), Err(TAG_INVALID));
        assert_eq!(clean(&"a".repeat(256)).unwrap().len(), 256);
        assert_eq!(clean(&"a".repeat(257)), Err(TAG_TOO_LONG));
        assert_eq!(clean(&"a".repeat(252)).unwrap().len(), 252);
        // The dot becomes the four characters `--2e`.
        assert_eq!(clean(&format!("{}.", "a".repeat(252))).unwrap().len(), 256);
        assert_eq!(clean(&format!("{}.", "a".repeat(253))), Err(TAG_TOO_LONG));
    }

    #[test]
    fn only_our_own_spelling_is_restored() {
        for text in ["", "--61", "--2E", "--2", "--", "--zz", "--ff", "a.b", "a--2db", "ä"] {
            assert_eq!(restore(text), None, "{text}");
        }
    }

    #[test]
    fn reserved_empty_and_excess_tags_are_refused() {
        for name in ["sealpost_env", "sealpost_id", "Sealpost_ID"] {
            assert_eq!(clean_user(&map(&[(name, "x")]), Spelling::Escaped), Err(TAG_RESERVED));
        }
        let tags = |count: usize| -> BTreeMap<String, String> {
            (0..count).map(|n| (format!("t{n}"), "v".to_owned())).collect()
        };
        assert_eq!(
            assemble("staging", "inv_1", &tags(73), Spelling::Escaped)
                .unwrap()
                .len(),
            TAGS_MAX
        );
        assert_eq!(clean_user(&tags(74), Spelling::Escaped), Err(TAGS_TOO_MANY));
        assert_eq!(clean_user(&map(&[("a", "")]), Spelling::Plain), Err(TAG_INVALID));
        assert_eq!(clean_user(&map(&[("", "a")]), Spelling::Escaped), Err(TAG_INVALID));
    }

    #[test]
    fn ours_come_first_and_the_rest_is_ordered() {
        let tags = assemble(
            "production",
            "inv_1",
            &map(&[("b", "2"), ("a.c", "1"), ("Z", "3")]),
            Spelling::Escaped,
        )
        .unwrap();
        let names: Vec<&str> = tags.iter().map(|tag| tag.name.as_str()).collect();
        assert_eq!(names, ["sealpost_env", "sealpost_id", "Z", "a--2ec", "b"]);
        assert_eq!(tags[1].value, "inv_1");
    }

    proptest! {
        #[test]
        fn every_text_survives_a_round_trip(text in "\\PC{1,64}") {
            let cleaned = clean(&text);
            prop_assume!(cleaned.is_ok());
            let cleaned = cleaned.unwrap();
            prop_assert!(is_legal(&cleaned));
            prop_assert_eq!(restore(&cleaned), Some(text));
        }

        // Few characters, many hyphens and hex digits: where an escape could be mistaken for text.
        #[test]
        fn no_two_texts_collide(one in "[-.2de_é]{1,12}", other in "[-.2de_é]{1,12}") {
            prop_assert_eq!(one == other, clean(&one).unwrap() == clean(&other).unwrap());
            prop_assert_eq!(restore(&clean(&one).unwrap()), Some(one));
        }

        #[test]
        fn a_restored_text_escapes_to_the_same_tag(cleaned in "[-2de4aA_]{1,12}") {
            if let Some(text) = restore(&cleaned) {
                prop_assert_eq!(clean(&text).unwrap(), cleaned);
            }
        }

        #[test]
        fn restoring_never_panics(text in ".*") {
            let _ = restore(&text);
        }
    }
}
