//! Searches arbitrary text, such as broken JSON or a bounce message, for a mail address. This is used to erase a
//! person's data, and to find which recipient a bounce concerns.

use super::{Address, check_email, half_width};

/// The characters other than letters and digits that can occur before the `@`.
const LOCAL_MARKS: &str = ".!#$%&'*+-/=?^_`{|}~\u{2019}";

impl Address {
    /// Whether the text contains this address, in any spelling that normalises to it, including JSON escapes. Part of a
    /// longer address does not count: `ann@` is not found in `joann@` or `o'ann@`, nor with a longer domain.
    pub fn is_in(&self, text: &str) -> bool {
        let text = half_width(&unescaped(text));
        let (wanted_local, _) = self.email.split_once('@').unwrap_or_default();
        let mut candidates = text.match_indices('@').filter_map(|(at, _)| address_around(&text, at));
        candidates.any(|(local, domain)| {
            local.eq_ignore_ascii_case(wanted_local)
                && check_email(&format!("{local}@{domain}")).is_ok_and(|email| email.eq_ignore_ascii_case(&self.email))
        })
    }

    /// The addresses that `is_in` finds in the text.
    pub fn all_in(text: &str) -> Vec<Self> {
        let text = half_width(&unescaped(text));
        let candidates = text.match_indices('@').filter_map(|(at, _)| address_around(&text, at));
        let emails = candidates.filter_map(|(local, domain)| check_email(&format!("{local}@{domain}")).ok());
        emails.map(|email| Self { email, name: None }).collect()
    }

    /// Returns two lower-case substrings with which SQL can preselect texts for `is_in`: a word of the local part and a
    /// label of the domain. Either may be empty. Every spelling contains both, unless its letters are escaped or
    /// full-width.
    pub fn literal_parts(&self) -> [String; 2] {
        let email = self.lowercase();
        let (local, domain) = email.split_once('@').unwrap_or_default();
        let word = local
            .split(|character: char| !character.is_ascii_alphanumeric())
            .max_by_key(|word| word.len());
        // A label with a hyphen may be punycode (`xn--`), which the text could spell in Unicode.
        let labels = domain.split('.').filter(|label| !label.contains('-'));
        [word, labels.max_by_key(|label| label.len())].map(|part| part.unwrap_or_default().to_owned())
    }
}

/// Returns the local part and the domain of the longest possible address whose `@` is at the offset `at`.
fn address_around(text: &str, at: usize) -> Option<(&str, &str)> {
    let (left, right) = (text.get(..at)?, text.get(at + 1..)?);
    let before = left.trim_end_matches(|character| is_letter(character) || LOCAL_MARKS.contains(character));
    let after = right.trim_start_matches(|character| is_letter(character) || ".-_".contains(character));
    // With a second `@` attached, as in `jo@ann@example.org`, it is no address.
    if before.ends_with('@') || after.starts_with('@') {
        return None;
    }
    let mut local = left.get(before.len()..)?;
    let domain = right.get(..right.len() - after.len())?;
    // A leading apostrophe is part of the address, unless a second one follows it, as in `'ann@example.org'`.
    if after.starts_with('\'') {
        local = local.strip_prefix('\'').unwrap_or(local);
    }
    // A trailing dot ends the sentence, and is not part of the domain.
    Some((local, domain.trim_end_matches('.')))
}

/// Combining marks, letters of other scripts and joiners count too, since they may extend the text into somebody else's
/// address.
fn is_letter(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '\u{300}'..='\u{1fff}' | '\u{200c}' | '\u{200d}')
}

/// Decodes JSON escapes anywhere in the text, including doubly escaped ones. Surrogates and escapes such as `\n` become
/// spaces.
fn unescaped(text: &str) -> String {
    let mut pieces = text.split('\\');
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        // Each piece followed a backslash, so it may begin with `u` and four hex digits.
        if let Some((digits, rest)) = piece.strip_prefix('u').and_then(|rest| rest.split_at_checked(4))
            && let Ok(unit) = u32::from_str_radix(digits, 16)
        {
            plain.push(char::from_u32(unit).unwrap_or(' '));
            plain.push_str(rest);
        } else if let Some(rest) = piece.strip_prefix(['b', 'f', 'n', 'r', 't']) {
            plain.push(' ');
            plain.push_str(rest);
        } else {
            plain.push_str(piece);
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use crate::mail::message::address::parse;

    #[test]
    fn an_address_is_found_in_every_spelling() {
        for (address, text) in [
            ("ann@example.org", "ann@example.org"),
            ("Ann@example.org", r#"{"to":"Ann <ANN@Example.ORG>"}"#),
            ("ann@example.org", r#"{"to":"Ann \u003cann\u0040example.org\u003e"#),
            ("ann@example.org", r#""Write to\nann@example.org.\n""#),
            ("ann@example.org", r#""{\"to\":\"\\u003cann@example.org\\u003e\"}""#),
            ("ann@example.org", "{'to': 'ann@example.org'}"),
            ("ann@example.org", "joann@example.org,ann@example.org"),
            ("ann@example.org", "\u{201c}\u{ff41}nn\u{ff20}example.org\u{201d}"),
            ("o'ann/x@example.org", r"o\u0027ann\/x@example.org"),
            ("ann@b\u{fc}cher.example", "ann@xn--bcher-kva.example"),
            ("ann@xn--bcher-kva.example", "ann@B\u{dc}CHER.example"),
            ("ann@xn--bcher-kva.example", r"ann@bu\u0308cher.example"),
        ] {
            assert!(parse(address).unwrap().is_in(text), "{text}");
        }
    }

    #[test]
    fn a_longer_address_is_somebody_elses() {
        let ann = parse("ann@example.org").unwrap();
        for text in [
            "joann@example.org",
            "x.ann@example.org",
            "x+ann@example.org",
            "ann+x@example.org",
            "o'ann@example.org",
            "'o'ann@example.org'",
            "'ann@example.org",
            r"o\u0027ann@example.org",
            r"j\u00f6ann@example.org",
            "o\u{2019}ann@example.org",
            "ann@example.org.uk",
            "ann@example.organic",
            "ann@example.org-x.example",
            r"ann@example.org\u002euk",
            "jo@ann@example.org",
            "ann@",
            r"\u",
        ] {
            assert!(!ann.is_in(text), "{text}");
        }
    }
}
