//! Searches a provider's error text for keywords, to decide whether the mail is at fault ("message too large") or our
//! account is ("sending quota exceeded").
//!
//! An error text can fail a mail permanently only through a phrase listed here or in the provider's module. If a phrase
//! is missing from the lists, the mail is retried instead of lost.
//!
//! A list of keywords is one string, separated by `|`. A keyword matches the start of a word: `verif` finds "verify"
//! and "verified". With a trailing space it matches only a whole word: `plan ` does not find "planned".

use core::net::Ipv4Addr;

/// Keywords for a rate limit or quota.
pub(super) const LIMIT: &str = "limit|quota|exceed|too many|rate |hour|daily|day |month|credit";
/// Keywords for a problem on our side: the account, sender or IP address.
const ACCOUNT: &str =
    "account|sender|sending|ip |client|auth|api key|plan |suspend|verif|reputation|listed|blacklist|blocklist";
/// Keywords for a mail that is too large.
const SIZE: &str = "too large|too big|message size|mail size|message length|message too long|message is too long";
/// Keywords for a fault in the mail's content, headers or addresses.
const CONTENT: &str = "virus|malware|infected|phishing|content |attachment|field|header|tag |tags |line too long|\
    illegal address|illegal char|missing final|invalid email address|invalid domain name|address contains|domain contains";

/// Stock phrases whose words would blame the wrong party, and their replacements. For example, "the account you tried
/// to reach" and "mailbox size limit exceeded" are about the recipient's account and limit, not ours. And Postfix
/// writes "recipient address rejected" whatever the reason is. A name server's answer is "authoritative", and Microsoft
/// 365 calls all mail from outside "received as unauthenticated": neither objects to our authentication.
const IDIOMS: [(&str, &str); 9] = [
    (" authoritative ", " "),
    (" received as unauthenticated ", " received "),
    (" your account ", " client "),
    (" mailbox size limit exceeded ", " mailbox full "),
    (" account you tried to reach ", " mailbox "),
    (" recipient address rejected ", " "),
    (" relay recipient table ", " "),
    (" account that you tried to reach ", " mailbox "),
    (" your message ", " message "),
];

/// A text in lower case, with one space around each word. It has no `Debug`, because it may be personal data.
#[derive(Clone)]
pub(super) struct Words {
    text: String,
    /// The [`initials`] of all words. An import reads up to a million replies, and most keywords fail this quick test.
    initials: u128,
}

/// A bit that stands for the first two bytes of a word.
fn initials(word: &[u8]) -> Option<u128> {
    let [first, second] = *word.first_chunk::<2>()?;
    Some(1 << (first.wrapping_mul(27).wrapping_add(second) % 128))
}

impl Words {
    fn new(text: String) -> Self {
        let starts = text.as_bytes().windows(3).filter_map(|bytes| bytes.strip_prefix(b" "));
        let initials = starts.filter_map(initials).fold(0, |all, bit| all | bit);
        Self { text, initials }
    }

    /// False if no word begins as the phrase does.
    fn may_contain(&self, phrase: &[u8]) -> bool {
        initials(phrase).is_none_or(|bit| self.initials & bit != 0)
    }

    /// Those of the `|`-separated phrases that the text may contain. Splitting bytes is faster than splitting a string.
    fn candidates<'a>(&self, phrases: &'a str) -> impl Iterator<Item = &'a str> {
        let phrases = phrases.as_bytes().split(|byte| *byte == b'|');
        phrases
            .filter(|phrase| self.may_contain(phrase))
            .filter_map(|phrase| str::from_utf8(phrase).ok())
    }

    /// Normalises a text. Addresses, host names and links are dropped, because they may contain keywords by chance. An
    /// IP address becomes the word "ip".
    pub(super) fn of(text: &str) -> Self {
        let mut words = String::from(" ");
        for token in text.split_whitespace() {
            let mut token = token.trim_matches(|character: char| !character.is_alphanumeric());
            if token.parse::<Ipv4Addr>().is_ok() {
                token = "ip";
            }
            // A dotted token with capitals is probably an error name, such as `RESOLVER.RST.AuthRequired`, so it is
            // kept.
            let is_host = token.contains('.') && !token.contains(char::is_uppercase);
            if !is_host && !token.contains('@') && !token.contains("://") {
                let parts = token.split(|character: char| !character.is_alphanumeric());
                words.extend(parts.filter(|word| !word.is_empty()).flat_map(|word| [word, " "]));
            }
        }
        Self::new(words.to_ascii_lowercase()).replacing(&IDIOMS)
    }

    /// Replaces phrases, in their order. Each phrase and its replacement have a space at both ends.
    pub(super) fn replacing(self, idioms: &[(&str, &str)]) -> Self {
        idioms.iter().fold(self, |words, (idiom, replacement)| {
            if words.may_contain(idiom.trim_start().as_bytes()) && words.text.contains(idiom) {
                Self::new(words.text.replace(idiom, replacement))
            } else {
                words
            }
        })
    }

    /// Whether the text contains one of the `|`-separated keywords.
    pub(super) fn contains_any(&self, phrases: &str) -> bool {
        let mut candidates = self.candidates(phrases);
        candidates.any(|phrase| self.text.contains(&[" ", phrase].concat()))
    }

    /// Whether one of the `subjects` stands next to one of the `claims`, as in "user unknown" or "unknown user". Both
    /// are lists of whole words.
    pub(super) fn says_of(&self, subjects: &str, claims: &str) -> bool {
        let are_adjacent = |first: &str, second: &str| self.text.contains(&format!(" {first} {second} "));
        let mut subjects = self.candidates(subjects).filter(|subject| self.contains_any(subject));
        subjects.any(|subject| {
            let mut claims = self.candidates(claims);
            claims.any(|claim| are_adjacent(subject, claim) || are_adjacent(claim, subject))
        })
    }

    /// Removes the words that start with one of the `|`-separated prefixes.
    pub(super) fn without(&self, prefixes: &str) -> Self {
        let prefixes = Vec::from_iter(self.candidates(prefixes));
        let stays = |word: &&str| !prefixes.iter().any(|prefix| word.starts_with(prefix));
        Self::new(self.text.split_inclusive(' ').filter(stays).collect())
    }

    /// Whether the text mentions our account, sender, IP address or limits. If so, it is no evidence against the mail.
    pub(super) fn may_blame_our_account(&self) -> bool {
        self.contains_any(ACCOUNT) || self.contains_any(LIMIT)
    }

    /// Whether the text shows that the mail is too large.
    pub(super) fn blames_size(&self) -> bool {
        // "Message size limit exceeded" must not be mistaken for an exceeded account limit.
        self.contains_any(SIZE) && !self.without("limit|exceed").may_blame_our_account()
    }

    /// Whether the text shows a fault in the mail's size, content or fields.
    pub(super) fn blames_mail(&self) -> bool {
        // "Spam" also appears when an account is suspended, in any language. So it counts only alone, or beside a word
        // about the message.
        let is_spam = self.text == " spam "
            || (self.contains_any("spam ") && self.contains_any("message|mail |email |score|reject|like"));
        self.blames_size() || ((is_spam || self.contains_any(CONTENT)) && !self.may_blame_our_account())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_text_that_mentions_our_account_never_blames_the_mail(before in ".{0,40}", after in ".{0,40}", fault in "virus|spam|too large", account_word in "Account|sender's|IP|quota") {
            let text = format!("{before} {fault} ({account_word}) {after}");
            prop_assert!(Words::of(&fault).blames_mail() && !Words::of(&text).blames_mail());
        }

        #[test]
        fn the_quick_test_hides_no_keyword(text in "[a-dé ]{0,30}", keyword in "[a-dé][a-dé ]{0,3}") {
            let words = Words::of(&text);
            prop_assert_eq!(words.contains_any(&keyword), words.text.contains(&format!(" {keyword}")));
        }

        #[test]
        fn addresses_links_and_hosts_are_ignored(name in "(<(spam|quota)@[a-zA-Z]{1,9}>:|https://[a-zA-Z]{1,9}/virus|spam\\.[a-z]{2,9}\\.?)") {
            prop_assert_eq!(Words::of(&format!("No, {name} thanks")).text, " no thanks ");
        }
    }
}
