//! Parses an operator's search query. Queries are often pasted from a mail program or a ticket, so *labels* such as
//! `Re:` or `To:` and surrounding punctuation are removed. Each public function reads the query in one way:
//!
//! - [`ids_in`] finds mail ids, as in a dashboard link.
//! - [`bare`] gives a key: `4711` for `Re: #4711.`
//! - [`recipient_in`] gives an address: `ada@example.org` for `To: Ada <ada@example.org>`.
//! - [`words_of`] gives search terms: `ada` and `invoice` for `Fwd: Ada's invoice`.

use percent_encoding::percent_decode_str;

use super::fold;
use crate::mail::id::{is_outbox_id, normalise_id};
use crate::mail::message::address::{self, Address};
use crate::mail::message::invisible::is_hidden;

/// The maximum number of words in a search. Further words would not narrow it, and are ignored.
const WORDS_MAX: usize = 64;
/// Any word up to this length is a label if a colon follows it, as Re, Fwd, AW, Odp, 回复 and To are.
const SHORT_LABEL_CHARS_MAX: usize = 3;
/// The longer labels that mail programs, filters and tickets put before a subject, an address or an id.
const LABELS: &str = "subject|betreff|objet|asunto|oggetto|assunto|onderwerp|emne|amne|temat|тема|from|mailto|email|e-mail|\
    reply-to|recipient|message-id|antw|antwort|doorst|svar|σχετ|external|extern|external email|spam|undeliverable|unzustellbar|\
    automatic reply|automatische antwort|out of office|final-recipient|original-recipient";
/// Characters that end a word even without a space.
const SEPARATORS: &str = "\"<>()[]{},;|“”„«»‹›「」『』【】、。…—";
/// The minimum length of an alternative spelling. Otherwise `joe` would also search for `jo`, and find every John.
const RESPELLED_CHARS_MIN: usize = 4;

/// The text without invisible characters, and with one plain space between its words.
fn visible_text(text: &str) -> String {
    let text = text.replace(is_hidden, "");
    let words = text.split(|character: char| character.is_whitespace() || character.is_control());
    Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ")
}

/// Trims punctuation from both ends. An @ is kept, because it marks the word as part of an address.
fn trimmed(text: &str) -> &str {
    text.trim_matches(|character: char| !character.is_alphanumeric() && character != '@')
}

fn is_label(text: &str) -> bool {
    // `fold` removes case and accents.
    let name = fold(text.trim_matches(|character: char| !character.is_alphabetic()));
    let is_short = (1..=SHORT_LABEL_CHARS_MAX).contains(&name.chars().count());
    // Some programs count replies, as in `Re[2]`. Otherwise a label has no digits.
    let digits_max = usize::from(text.ends_with([']', ')']));
    text.matches(char::is_numeric).count() <= digits_max && (is_short || LABELS.split('|').any(|label| label == name))
}

/// Strips one leading label or bracketed tag, and returns the rest. An unknown tag is stripped only if a label follows
/// it, as in `[Ticket 7] Re:`.
fn after_label(text: &str) -> Option<&str> {
    let text = text.trim_start_matches(|character: char| !character.is_alphanumeric() && character != '[');
    match text.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((tag, rest)) if is_label(tag) => Some(rest),
        Some((_, rest)) => after_colon(rest),
        None => after_colon(text),
    }
}

/// If the text begins with a label and a colon, returns the rest.
fn after_colon(text: &str) -> Option<&str> {
    let (label, rest) = text.split_once([':', '：'])?;
    // A label needs a space after its colon, because `inv:4711` may be an idempotency key. A full-width colon
    // includes the space.
    let has_space = rest.starts_with(' ') || text.strip_suffix(rest)?.ends_with('：');
    (has_space && is_label(label)).then_some(rest)
}

/// Strips all leading labels, as long as something is left to search for.
fn without_labels(text: &str) -> String {
    let text = visible_text(text);
    let mut rest = text.as_str();
    while let Some(after) = after_label(rest).filter(|after| !trimmed(after).is_empty()) {
        rest = after;
    }
    rest.to_owned()
}

/// Splits a query into words, without labels, punctuation or a possessive `'s`.
fn query_words(text: &str) -> Vec<String> {
    let ends_word = |character: char| character == ' ' || SEPARATORS.contains(character);
    let text: String = visible_text(text)
        .split_inclusive(ends_word)
        .map(unwrap_address)
        .collect();
    without_labels(&text)
        .split(ends_word)
        .map(|word| trimmed(word).trim_end_matches("'s").trim_end_matches("’s"))
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

/// Turns `mailto:ada@example.org?subject=Hi` into `<ada@example.org>`, and drops the `rfc822;` that bounce reports put
/// before an address. Any other word is unchanged.
fn unwrap_address(word: &str) -> String {
    match trimmed(word).split_once(':') {
        Some((scheme, link)) if scheme.eq_ignore_ascii_case("mailto") => {
            let address = link.split('?').next().unwrap_or_default();
            format!("<{}>", percent_decode_str(address).decode_utf8_lossy())
        }
        None if word.eq_ignore_ascii_case("rfc822;") => String::new(),
        _ => word.to_owned(),
    }
}

/// Strips labels and punctuation, for looking the query up as a key or a provider's id: `Re: #4711.` becomes `4711`.
pub fn bare(query: &str) -> String {
    trimmed(&without_labels(query)).to_owned()
}

/// Returns every part of the query that could be a mail's id, for example in a dashboard link or a `Message-ID`.
pub fn ids_in(query: &str) -> Vec<String> {
    let text = visible_text(query);
    let runs = text.split(|character: char| !character.is_ascii_alphanumeric() && character != '_' && character != '-');
    runs.filter(|run| is_outbox_id(run)).map(normalise_id).collect()
}

/// Returns the address if the query is just one recipient, such as `Ada <ada@example.org>`. Words beside an address
/// without brackets are search terms, so the result is then `None`.
pub fn recipient_in(query: &str) -> Option<Address> {
    // The parser would take a closing quotation mark for a letter of an international domain.
    let ends_plainly = query.trim_end_matches('>').ends_with(char::is_alphanumeric);
    if ends_plainly && let Ok(address) = address::parse(query) {
        return Some(address);
    }
    // Otherwise look for one address among the words. If it is in brackets, the other words are its display name.
    let (addresses, others): (Vec<_>, Vec<_>) = query_words(query).into_iter().partition(|piece| piece.contains('@'));
    let first = addresses.first()?;
    let openings = ["<", "(", "[", "mailto:"];
    let is_bracketed = openings
        .iter()
        .any(|opening| visible_text(query).contains(&format!("{opening}{first}")));
    let is_only_address = addresses.iter().all(|other| other.eq_ignore_ascii_case(first));
    if is_only_address && (is_bracketed || others.is_empty()) {
        address::parse(first).ok()
    } else {
        None
    }
}

/// Returns the words that a mail must all contain. Each has two spellings, such as `muller` and `mueller`, of which
/// either may match.
pub fn words_of(query: &str) -> Vec<[String; 2]> {
    // Split `order#4711` into two words.
    let mut query_words = query_words(&query.replace('#', " #"));
    if query_words.is_empty() {
        // The query has only symbols, such as `%` or an emoji, so search for them literally.
        query_words.push(visible_text(query));
    }
    let words = query_words.iter().map(|piece| spellings(piece));
    words.filter(|[word, _]| !word.is_empty()).take(WORDS_MAX).collect()
}

/// Returns the word without case and accents, and an alternative spelling, so that `Müller` and `mueller` find each
/// other: both give `muller` and `mueller`. A word without an alternative is returned twice.
fn spellings(piece: &str) -> [String; 2] {
    let word = fold(piece);
    // `longer` spells `ü` as `ue`, and `shorter` reduces `ue` to `u`.
    let (mut longer, mut shorter) = (piece.to_lowercase(), word.clone());
    for (letter, pair) in [("ä", "ae"), ("ö", "oe"), ("ø", "oe"), ("ü", "ue"), ("å", "aa")] {
        longer = longer.replace(letter, pair);
        shorter = shorter.replace(pair, &fold(letter));
    }
    let is_other =
        |other: &String| *other != word && other.chars().count() >= RESPELLED_CHARS_MIN && !other.contains('@');
    let other = [fold(&longer), shorter].into_iter().find(is_other);
    [word.clone(), other.unwrap_or(word)]
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::SearchText;
    use super::{recipient_in, words_of};

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn any_subject_finds_itself_in_a_quoted_reply(subject in "(\\PC|[ -~]){0,60}word") {
            let text = SearchText::of([].iter(), Some(&subject));
            let words = words_of(&format!("“Re: {subject}”"));
            prop_assert!(!words.is_empty() && text.has_all(&words));
        }

        #[test]
        fn an_address_is_read_between_any_punctuation(before in "[ \"(<\\[“>\u{200b}]{0,3}", after in "[ \".,;:!?)>\\]”\u{a0}]{0,3}") {
            let found = recipient_in(&format!("{before}o'neil+a@example.com{after}"));
            prop_assert_eq!(found.map(|address| address.email), Some("o'neil+a@example.com".to_owned()));
        }
    }
}
