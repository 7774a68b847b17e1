//! Parses an SMTP server's replies, including multi-line replies, EHLO extensions and enhanced status codes.

use serde::{Deserialize, Serialize};

use crate::provider::blame::Said;
use crate::provider::keywords::Words;

/// The maximum size of one reply. Real replies have less than a thousand bytes.
pub(super) const REPLY_BYTES_MAX: usize = 32 * 1024;

/// One reply. It has no `Debug`, because its text may quote an address.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Reply {
    /// The three-digit reply code, or 0 if no reply arrived.
    pub(super) code: u16,
    /// Its lines without their codes.
    pub(super) text: String,
}

/// The result of parsing the start of the received bytes.
pub(super) enum Read {
    /// A complete reply, and its length in bytes.
    Whole(Reply, usize),
    /// More bytes are needed.
    Partial,
    /// The bytes are not an SMTP reply.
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
        // `250-text` continues the reply, and `250 text` or a bare `250` ends it. All lines must have the same code.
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
    pub(super) fn is_permanent(&self) -> bool {
        self.code / 100 == 5
    }

    /// Looks up an extension in a reply to EHLO. Returns its parameters in upper case, or `None` if it is not offered.
    pub(super) fn extension(&self, name: &str) -> Option<String> {
        // The first line is the server's greeting. Old servers write `AUTH=LOGIN` instead of `AUTH LOGIN`.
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

    /// Returns the text, normalised for keyword searches.
    pub(super) fn words(&self) -> Words {
        Words::of(&self.text)
    }

    /// Returns it in the form from which the blame is read.
    pub(super) fn said(&self) -> Said<'_> {
        Said {
            code: self.code,
            status: self.status(),
            words: self.words(),
        }
    }
}
