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
        // Combining marks, letters of other scripts and joiners count too, since they may extend the text into somebody
        // else's address.
        let is_letter = |character: char| {
            character.is_alphanumeric() || matches!(character, '\u{300}'..='\u{1fff}' | '\u{200c}' | '\u{200d}')
        };
        let is_local = |character: char| is_letter(character) || LOCAL_MARKS.contains(character);
        let is_domain = |character: char| is_letter(character) || matches!(character, '.' | '-' | '_');
        let (wanted_local, _) = self.email.split_once('@').unwrap_or_default();
        // Around each `@`, take the longest text that could be an address, and compare it with this one.
        text.match_indices('@').any(|(at, _)| {
            let (before, after) = (text.get(..at), text.get(at.saturating_add(1)..));
            let (before, after) = (before.unwrap_or_default(), after.unwrap_or_default());
            let local = before
                .rsplit(|character| !is_local(character))
                .next()
                .unwrap_or_default();
            let domain = after
                .split(|character| !is_domain(character))
                .next()
                .unwrap_or_default();
            let (before, after) = (before.strip_suffix(local), after.strip_prefix(domain));
            // With a second `@` attached, as in `jo@ann@example.org`, it is not this address.
            if before.is_some_and(|rest| rest.ends_with('@')) || after.is_some_and(|rest| rest.starts_with('@')) {
                return false;
            }
            // A leading apostrophe is part of the address, unless a second one follows it, as in `'ann@example.org'`.
            let is_quoted = after.is_some_and(|rest| rest.starts_with('\''));
            let local = local.strip_prefix('\'').filter(|_| is_quoted).unwrap_or(local);
            // A trailing dot ends the sentence, and is not part of the domain.
            let email = || check_email(&format!("{local}@{}", domain.trim_end_matches('.')));
            local.eq_ignore_ascii_case(wanted_local)
                && email().is_ok_and(|email| email.eq_ignore_ascii_case(&self.email))
        })
    }

    /// Returns two lower-case substrings with which SQL can preselect texts for `is_in`: a word of the local part and a
    /// label of the domain. Either may be empty. Every spelling contains both, unless its letters are escaped or
    /// full-width.
    pub fn literal_parts(&self) -> [String; 2] {
        let email = self.hash_input();
        let (local, domain) = email.split_once('@').unwrap_or_default();
        let word = local
            .split(|character: char| !character.is_ascii_alphanumeric())
            .max_by_key(|word| word.len());
        // A label with a hyphen may be punycode (`xn--`), which the text could spell in Unicode.
        let labels = domain.split('.').filter(|label| !label.contains('-'));
        [word, labels.max_by_key(|label| label.len())].map(|part| part.unwrap_or_default().to_owned())
    }
}

/// Decodes JSON escapes anywhere in the text, including doubly escaped ones. Surrogates and escapes such as `\n` become
/// spaces.
fn unescaped(text: &str) -> String {
    let mut pieces = text.split('\\');
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        // Each piece followed a backslash, so it may begin with `u` and four hex digits.
        let unit = piece.strip_prefix('u').and_then(|rest| rest.split_at_checked(4));
        let unit = unit.and_then(|(digits, rest)| Some((u32::from_str_radix(digits, 16).ok()?, rest)));
        let (first, rest) = match unit {
            Some((unit, rest)) => (Some(char::from_u32(unit).unwrap_or(' ')), rest),
            None => match piece.strip_prefix(['b', 'f', 'n', 'r', 't']) {
                Some(rest) => (Some(' '), rest),
                None => (None, piece),
            },
        };
        plain.extend(first);
        plain.push_str(rest);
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
