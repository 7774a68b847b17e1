//! The form in which a search by parts compares texts.

use icu_normalizer::DecomposingNormalizerBorrowed;

use super::message::address::Address;
use super::message::invisible::is_direction_control;

/// The longest search text that is stored with a mail, in bytes: some thirty recipients. A longer one is made anew for each search.
const STORED_BYTES_MAX: usize = 2_048;

/// Removes what a person would not type the same way: case, accents, and the width of letters.
fn fold(text: &str) -> String {
    let letters = DecomposingNormalizerBorrowed::new_nfkd().normalize_iter(text.chars());
    // Other scripts need their marks: Japanese and Hindi words differ by them.
    let letters = letters.filter(|letter| !matches!(letter, '\u{300}'..='\u{36f}') && !is_direction_control(*letter));
    // By way of upper case, ß is ss and a final sigma is like any other.
    let letters = letters
        .flat_map(char::to_lowercase)
        .flat_map(char::to_uppercase)
        .flat_map(char::to_lowercase);
    letters
        .map(|letter| if letter == '\u{2019}' { '\'' } else { letter })
        .collect()
}

/// What a search looks through of one mail. It has no `Debug`, because it is personal data.
#[derive(Default)]
pub(crate) struct SearchText {
    text: String,
    has_subject: bool,
}

impl SearchText {
    /// `subject` is `None` if it cannot be rendered now.
    pub(crate) fn of<'a>(recipients: impl Iterator<Item = &'a Address>, subject: Option<&str>) -> Self {
        let mut parts = Vec::new();
        for Address { email, name } in recipients {
            parts.extend(name.clone());
            parts.push(email.clone());
            if let Some((local, domain)) = email.rsplit_once('@').filter(|(_, domain)| domain.contains("xn--")) {
                parts.push(format!("{local}@{}", idna::domain_to_unicode(domain).0));
            }
        }
        parts.extend(subject.map(str::to_owned));
        Self {
            text: fold(&parts.join(" ")),
            has_subject: subject.is_some(),
        }
    }

    pub(crate) fn has_all(&self, words: &[String]) -> bool {
        words.iter().all(|word| self.text.contains(word))
    }

    /// The text to store with the mail, if it is whole and short enough.
    pub(crate) fn into_stored(self) -> Option<String> {
        (self.has_subject && self.text.len() <= STORED_BYTES_MAX).then_some(self.text)
    }
}

/// The words that a mail's search text must all contain. Marks around a word are left out, as in `"Lovelace, Ada" <ada@…>`.
pub fn words_of(query: &str) -> Vec<String> {
    let folded = fold(query);
    let words = folded
        .split_whitespace()
        .map(|word| word.trim_matches(['"', ',', ';', '<', '>', '*']));
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}
