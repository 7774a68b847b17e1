//! A server's replies: how they are read, and what their words say.

use serde::{Deserialize, Serialize};

/// Bytes of one reply. A real one has less than a thousand.
pub(super) const REPLY_BYTES_MAX: usize = 32 * 1024;

/// What the text of a reply has, in lower case, if an address does not exist.
const NO_SUCH_USER: [&str; 12] = [
    "user unknown",
    "unknown user",
    "recipient unknown",
    "unknown recipient",
    "no such",
    "not exist",
    "n't exist",
    "not found",
    "invalid recipient",
    "invalid mailbox",
    "no mailbox",
    "mailbox unavailable",
];

/// One reply. It has no `Debug`, because its text may quote an address.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Reply {
    /// Its three digits; 0 for none.
    pub(super) code: u16,
    /// Its lines without their codes.
    pub(super) text: String,
}

/// What the bytes from a server begin with.
pub(super) enum Read {
    /// A reply of this many bytes.
    Whole(Reply, usize),
    /// The start of one, perhaps.
    Partial,
    /// Something else.
    Garbled,
}

/// Reads the first reply (RFC 5321, section 4.2).
pub(super) fn read(bytes: &[u8]) -> Read {
    let (mut reply, mut length) = (Reply::default(), 0usize);
    for line in bytes
        .split_inclusive(|byte| *byte == b'\n')
        .filter(|line| line.ends_with(b"\n"))
    {
        length = length.saturating_add(line.len());
        let Some((digits @ [b'2'..=b'5', b'0'..=b'9', b'0'..=b'9'], rest)) = line.trim_ascii_end().split_first_chunk()
        else {
            return Read::Garbled;
        };
        let code = digits.iter().fold(0, |code, digit| code * 10 + u16::from(digit - b'0'));
        let (separator, text) = rest.split_first().unwrap_or((&b' ', &[]));
        if !b" -".contains(separator) || (reply.code != 0 && reply.code != code) {
            return Read::Garbled;
        }
        reply.code = code;
        reply.text.push_str(&String::from_utf8_lossy(text));
        if *separator == b' ' {
            return Read::Whole(reply, length);
        }
        reply.text.push('\n');
    }
    Read::Partial
}

impl Reply {
    /// "Too many recipients" is temporary whatever its code (RFC 5321, section 4.5.3.1.10).
    pub(super) fn is_permanent(&self) -> bool {
        self.code / 100 == 5 && !self.says(&["too many recipients"])
    }

    /// Of a reply to EHLO: the parameters of an extension, in upper case, if it is offered.
    pub(super) fn extension(&self, name: &str) -> Option<String> {
        let mut lines = self
            .text
            .lines()
            .skip(1)
            .map(|line| line.split_once([' ', '=']).unwrap_or((line, "")));
        let (_, parameters) = lines.find(|(keyword, _)| keyword.eq_ignore_ascii_case(name))?;
        Some(parameters.to_ascii_uppercase())
    }

    /// Its enhanced status code (RFC 3463), such as `5.1.1`.
    pub(super) fn status(&self) -> Option<&str> {
        let word = self.text.split_whitespace().next()?;
        let is_number = |part: &str| part.parse::<u16>().is_ok();
        (word.split('.').count() == 3 && word.split('.').all(is_number)).then_some(word)
    }

    /// Whether its text has one of these phrases. Quoted addresses and links do not count.
    pub(super) fn says(&self, phrases: &[&str]) -> bool {
        let words = self.text.split_whitespace().filter(|word| !word.contains(['@', '/']));
        let text = Vec::from_iter(words).join(" ").to_ascii_lowercase();
        phrases.iter().any(|phrase| text.contains(phrase))
    }

    /// Of a reply to RCPT: whether it says that the recipient does not exist. They are suppressed for it, so a refusal by policy
    /// must never count. Postfix refuses a client or a sender only at this step.
    pub(super) fn denies_the_recipient(&self) -> bool {
        let is_about_us = self.says(&[
            "send",
            "from address",
            "mail from",
            "client",
            "helo",
            "relay",
            "auth",
            "spam",
            "block",
            "polic",
            "ptr",
            "reverse",
        ]);
        match self.status() {
            Some("5.1.1" | "5.1.2" | "5.1.6" | "5.1.10") => {
                self.is_permanent() && !self.says(&["sender address", "sender verif"])
            }
            None | Some("5.0.0" | "5.1.0" | "5.5.0") => self.is_permanent() && !is_about_us && self.says(&NO_SUCH_USER),
            Some(_) => false,
        }
    }
}
