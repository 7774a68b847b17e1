//! Detects text that a mail client would turn into a link. Names from public forms are mailed to unverified addresses,
//! so a link in one could be used for spam.
//!
//! Clients link a word followed by a dot and a top-level domain: `evil.shop`, but not `K.Ramesh`. Many surnames are
//! also top-level domains (`Li`, `Ford`, `Green`). They count as names if they are capitalised and follow initials or a
//! title.

use crate::mail::message::invisible::is_hidden;

/// Endings that make a link after any word: the best-known domains, and the reserved ones that IANA's list lacks.
const ALWAYS_LINKED_ENDINGS: [&str; 9] = [
    "com",
    "example",
    "info",
    "invalid",
    "localhost",
    "net",
    "onion",
    "org",
    "test",
];

/// Titles, degrees and legal forms that are commonly abbreviated with a dot.
const ABBREVIATIONS: [&str; 27] = [
    "Adv", "Bros", "Capt", "Co", "Corp", "Dipl", "Dr", "Dra", "Fr", "Inc", "Ing", "Jr", "Md", "Mohd", "Mr", "Mrs",
    "Ms", "Mt", "Ph", "Prof", "Pte", "Pty", "Pvt", "Smt", "Sr", "St", "Ste",
];

const IPV4_PARTS: usize = 4;

/// Whether the text has a web or mail address in it.
pub(super) fn has_link(text: &str) -> bool {
    // Mail clients ignore invisible characters in a domain, and accept the Chinese and Japanese full stops as dots.
    let text = text
        .replace(is_hidden, "")
        .replace(['\u{3002}', '\u{ff0e}', '\u{ff61}'], ".");
    let ends_host = |c: char| !is_word(c) && !matches!(c, '.' | '-' | '_' | '/');
    text.contains(['@', '\\'])
        || text.contains("//")
        || text
            .split(ends_host)
            .flat_map(|candidate| candidate.split_inclusive('/'))
            .any(is_host)
}

/// Whether a character can be part of a label (the text between two dots). That includes combining marks and emoji.
fn is_word(c: char) -> bool {
    c.is_alphanumeric() || (!c.is_ascii() && !c.is_whitespace())
}

/// Whether words with dots between them, and perhaps a slash at the end, name a host. They do in four cases:
///
/// - They contain an IPv4 address: `1.2.3.44`.
/// - A word follows `www.`: `www.evil`.
/// - One of `ALWAYS_LINKED_ENDINGS` follows a dot: `X.Com`.
/// - Another top-level domain follows a dot, and is not a surname: `Evil.Li` and `t.co`, but not `A.Li`.
fn is_host(candidate: &str) -> bool {
    let labels: Vec<&str> = candidate.split('.').collect();
    let is_number = |label: &&str| label.trim_end_matches('/').parse::<u8>().is_ok();
    let has_ipv4_address = labels.windows(IPV4_PARTS).any(|parts| parts.iter().all(is_number));
    if has_ipv4_address {
        return true;
    }
    // This stays true while all labels so far are initials or titles, as in `Prof.Dr.Green`. A slash, as in `T.Me/x`,
    // rules out a name.
    let mut is_name = !candidate.ends_with('/');
    for (before, after) in labels.iter().zip(labels.iter().skip(1)) {
        is_name = is_name && is_initial_or_title(before);
        let dot_joins_words = before.ends_with(is_word) && after.starts_with(is_word);
        let is_surname = is_name && after.starts_with(char::is_uppercase);
        let is_linked =
            |ending: String| ALWAYS_LINKED_ENDINGS.contains(&ending.as_str()) || (tld::exist(&ending) && !is_surname);
        if dot_joins_words && (before.eq_ignore_ascii_case("www") || endings(after).any(is_linked)) {
            return true;
        }
    }
    false
}

/// Whether a label is an initial (including the `-J` of `H.-J.`) or a capitalised abbreviation.
fn is_initial_or_title(label: &str) -> bool {
    let label = label.trim_start_matches('-');
    let is_known = ABBREVIATIONS
        .iter()
        .any(|abbreviation| abbreviation.eq_ignore_ascii_case(label));
    label.starts_with(char::is_uppercase) && (label.chars().count() == 1 || is_known)
}

/// Returns, in punycode, each prefix of a label that a mail client may read as the top-level domain: `shop-now` gives
/// `shop-now` and `shop`.
fn endings(label: &str) -> impl Iterator<Item = String> {
    // Clients differ in where a domain ends. From lenient to strict, it consists of: word characters and hyphens; word
    // characters; letters and digits; Latin letters only.
    let character_classes: [fn(char) -> bool; 4] = [
        |c| is_word(c) || c == '-',
        is_word,
        char::is_alphanumeric,
        |c| c.is_ascii_alphabetic() || matches!(c, '\u{c0}'..='\u{36f}' | '\u{1e00}'..='\u{1eff}'),
    ];
    character_classes
        .into_iter()
        .filter_map(move |is_within| idna::domain_to_ascii(label.split(|c| !is_within(c)).next()?).ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_with_dots_is_not_a_link() {
        for name in [
            "K.Ramesh",
            "k.ramesh",
            "Ravi.Kumar",
            "Mary St.John",
            "J.R.R.Tolkien",
            "Dr.M\u{fc}ller",
            "K.Se\u{e1}n",
            "A.Li",
            "A.LI",
            "H.-J.Li",
            "Prof.Dr.Green",
            "Anil Rao, M.Tech",
            "Dipl.-Ing.Weber",
            "Acme Co.Ltd",
            "Tata Pvt.Ltd.",
            "M\u{fc}ller GmbH & Co.KG",
            "Fiat S.p.A.",
            "Tierschutz e.V.",
            "St.Mary's School",
            "Node.js course 2.10",
            "\u{410}.\u{421}.\u{41f}\u{443}\u{448}\u{43a}\u{438}\u{43d}",
            "\u{62f}.\u{645}\u{62d}\u{645}\u{62f}",
            "\u{7ea6}\u{7ff0}.\u{53f2}\u{5bc6}\u{65af}",
        ] {
            assert!(!has_link(name), "{name}");
        }
    }

    #[test]
    fn text_that_mail_clients_link_is_detected() {
        for link in [
            "evil.com",
            "Evil.Shop",
            "EVIL.LI",
            "t.co",
            "X.Com",
            "T.Me/evil",
            "bit.ly/x",
            "my-X.Li",
            "Evil.A.Li",
            "A.Evil.Li",
            "Dr.Evil.Co.Uk",
            "evil.com.Ramesh",
            "Ada (evil.shop)",
            "Ada/evil.shop",
            "...evil.shop...",
            "evil.shop-now",
            "evil.shop:8080",
            "evil.shop\u{2764}",
            "evil.com\u{8bbf}\u{95ee}",
            "evil.c\u{200d}om",
            "evil\u{ff0e}\u{ff43}\u{ff4f}\u{ff4d}",
            "\u{43f}\u{440}\u{438}\u{437}.\u{440}\u{444}",
            "evil.xn--p1ai",
            "www.evil",
            "1.2.3.44",
        ] {
            assert!(has_link(link), "{link}");
        }
    }
}
