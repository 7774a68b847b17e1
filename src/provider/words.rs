//! What the words of a refusal prove. A mail fails only for a phrase that is listed here or by its provider, so a missing phrase
//! keeps a mail, and never loses one.

use core::net::Ipv4Addr;

/// Words of a limit on sending.
pub(super) const LIMIT: &str = "limit|quota|exceed|too many|rate |hour|daily|day |month|credit";
/// Words about us, who send.
const US: &str =
    "account|sender|sending|ip |client|auth|api key|plan |suspend|verif|reputation|listed|blacklist|blocklist";
const SIZE: &str = "too large|too big|message size|mail size|message length|message too long|message is too long";
const CONTENT: &str = "virus|malware|infected|phishing|content |attachment|field|header|tag |tags |line too long|\
    illegal address|illegal char|missing final|invalid email address|invalid domain name|address contains|domain contains";

/// Fixed phrases whose words would mislead, and what they stand for. Postfix rejects "the recipient address" for any reason.
const IDIOMS: [(&str, &str); 7] = [
    (" your account ", " client "),
    (" mailbox size limit exceeded ", " mailbox full "),
    (" account you tried to reach ", " mailbox "),
    (" recipient address rejected ", " "),
    (" relay recipient table ", " "),
    (" account that you tried to reach ", " mailbox "),
    (" your message ", " message "),
];

/// A text in lower case, with one space around each word. It has no `Debug`, because it may be personal data.
pub(super) struct Words(String);

impl Words {
    /// Quoted addresses, hosts and links say nothing, whatever their names. An IP address counts as the word "ip".
    pub(super) fn of(text: &str) -> Self {
        let mut words = String::from(" ");
        for token in text.split_whitespace() {
            let mut token = token.trim_matches(|found: char| !found.is_alphanumeric());
            if token.parse::<Ipv4Addr>().is_ok() {
                token = "ip";
            }
            let is_host = token.contains('.') && !token.contains(char::is_uppercase);
            if !is_host && !token.contains('@') && !token.contains("://") {
                let parts = token.split(|found: char| !found.is_alphanumeric());
                words.extend(parts.filter(|word| !word.is_empty()).flat_map(|word| [word, " "]));
            }
        }
        let plain = |words: String, (idiom, classification): (&str, &str)| words.replace(idiom, classification);
        Self(IDIOMS.into_iter().fold(words.to_ascii_lowercase(), plain))
    }

    /// Whether a word begins one of these phrases, which `|` separates. A phrase that ends with a space ends with a whole word.
    pub(super) fn say(&self, phrases: &str) -> bool {
        phrases.split('|').any(|phrase| self.0.contains(&format!(" {phrase}")))
    }

    /// The text without the words that begin so.
    pub(super) fn without(&self, beginnings: &str) -> Self {
        let stays = |word: &&str| !beginnings.split('|').any(|beginning| word.starts_with(beginning));
        Self(self.0.split_inclusive(' ').filter(stays).collect())
    }

    /// Whether they speak of our account, sender, address or limits. They then prove nothing about a mail.
    pub(super) fn may_be_about_us(&self) -> bool {
        self.say(US) || self.say(LIMIT)
    }

    /// Whether they prove that the mail is too large.
    pub(super) fn blame_the_size(&self) -> bool {
        self.say(SIZE) && !self.without("limit|exceed").may_be_about_us()
    }

    /// Whether they prove a fault in the mail's size, content or fields.
    pub(super) fn blame_the_mail(&self) -> bool {
        // An account is closed for spam too, and in any language.
        let is_spam = self.0 == " spam " || (self.say("spam ") && self.say("message|mail |email |score|reject|like"));
        self.blame_the_size() || ((is_spam || self.say(CONTENT)) && !self.may_be_about_us())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn no_text_blames_a_mail_beside_a_word_about_us(before in ".{0,40}", after in ".{0,40}", fault in "virus|spam|too large", us in "Account|sender's|IP|quota") {
            let text = format!("{before} {fault} ({us}) {after}");
            prop_assert!(Words::of(&fault).blame_the_mail() && !Words::of(&text).blame_the_mail());
        }

        #[test]
        fn a_quoted_name_says_nothing(name in "(<(spam|quota)@[a-zA-Z]{1,9}>:|https://[a-zA-Z]{1,9}/virus|spam\\.[a-z]{2,9}\\.?)") {
            prop_assert_eq!(Words::of(&format!("No, {name} thanks")).0, " no thanks ");
        }
    }
}
