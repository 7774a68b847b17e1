//! Builds the text through which operators search for a mail: its recipients and its subject. The text and the query
//! are both *folded* (case and accents removed), so that `muller` finds `Müller`.

pub mod query;

use icu_normalizer::DecomposingNormalizerBorrowed;

use super::message::address::Address;
use super::message::invisible::is_hidden;

/// The longest search text that is stored with a mail, enough for about thirty recipients. A longer one is rebuilt for
/// each search.
const STORED_BYTES_MAX: usize = 2_048;

/// The first character of a stored text records whether the mail's content was hidden from operators when the text was
/// built. If that changes, the search must rebuild the text, which would otherwise reveal a hidden subject or lack a
/// visible one. U+001E is taken: see `hidden_from.sql`.
const WITHHELD_MARK: char = '\u{1d}';
const ORDINARY_MARK: char = '\u{1f}';

/// Normalises a text for comparison: removes case, accents, strokes, invisible characters and full-width forms.
fn fold(text: &str) -> String {
    let letters = DecomposingNormalizerBorrowed::new_nfkd().normalize_iter(text.chars());
    // Only this block of accents is removed. Other combining marks distinguish words, as in Japanese and Hindi.
    let letters = letters.filter(|letter| !matches!(letter, '\u{300}'..='\u{36f}') && !is_hidden(*letter));
    // The round trip through upper case turns ß into ss, and a final sigma into an ordinary one.
    let letters = letters
        .flat_map(char::to_lowercase)
        .flat_map(char::to_uppercase)
        .flat_map(char::to_lowercase);
    let mut folded = String::with_capacity(text.len());
    for letter in letters {
        // Unicode does not decompose these.
        let plain = match letter {
            'æ' => "ae",
            'œ' => "oe",
            'þ' => "th",
            'ø' => "o",
            'ł' => "l",
            'đ' | 'ð' => "d",
            'ħ' => "h",
            'ŧ' => "t",
            'ŋ' => "n",
            'ə' => "e",
            '\u{2018}' | '\u{2019}' | '\u{2bb}' | '\u{2bc}' => "'",
            '\u{2010}'..='\u{2015}' | '\u{2212}' => "-",
            other => {
                folded.push(other);
                continue;
            }
        };
        folded.push_str(plain);
    }
    folded
}

/// The searchable text of one mail. It has no `Debug`, because it is personal data.
#[derive(Default)]
pub(crate) struct SearchText {
    text: String,
    /// False if the subject is missing because it could not be rendered.
    is_whole: bool,
}

impl SearchText {
    /// `subject` is `None` if it cannot be rendered now.
    pub(crate) fn of<'a>(recipients: impl Iterator<Item = &'a Address>, subject: Option<&str>) -> Self {
        let mut parts = Vec::new();
        for Address { email, name } in recipients {
            parts.extend(name.clone());
            parts.push(email.clone());
            // An international domain is stored as Punycode, so add the Unicode spelling that people type.
            if let Some((local, domain)) = email.rsplit_once('@').filter(|(_, domain)| domain.contains("xn--")) {
                parts.push(format!("{local}@{}", idna::domain_to_unicode(domain).0));
            }
        }
        parts.extend(subject.map(str::to_owned));
        Self {
            text: format!("{ORDINARY_MARK}{}", fold(&parts.join(" "))),
            is_whole: subject.is_some(),
        }
    }

    /// Builds the text of a mail that is hidden from operators, which has only the recipients.
    pub(crate) fn of_withheld<'a>(recipients: impl Iterator<Item = &'a Address>) -> Self {
        let Self { text, .. } = Self::of(recipients, None);
        Self {
            text: format!("{WITHHELD_MARK}{}", text.trim_start_matches(ORDINARY_MARK)),
            is_whole: true,
        }
    }

    /// Whether the text contains every word. Each word has two spellings, such as `muller` and `mueller`, and either
    /// matches.
    pub(crate) fn has_all(&self, words: &[[String; 2]]) -> bool {
        words
            .iter()
            .all(|word| word.iter().any(|spelling| self.text.contains(spelling)))
    }

    /// The text to store with the mail, if it is whole and short enough.
    pub(crate) fn into_stored(self) -> Option<String> {
        (self.is_whole && self.text.len() <= STORED_BYTES_MAX).then_some(self.text)
    }
}
