//! Parses and validates mail addresses. Each is normalised once, and that same value is stored, hashed, compared and
//! sent.

use core::fmt;

use idna::AsciiDenyList;
use idna::uts46::{DnsLength, Hyphens, Uts46};

mod in_text;
mod refusal;
mod request;

use super::invisible::{has_needless, is_hidden};
use crate::mail::id::is_ascii_word;
pub use refusal::AddressError;
pub(crate) use request::ADDRESS_EXPECTED;
#[cfg(feature = "schemas")]
pub(crate) use request::Addresses;

/// The maximum length of the part before the `@` (RFC 5321, section 4.5.3.1.1).
pub const LOCAL_BYTES_MAX: usize = 64;

/// The maximum length of an address: 256 bytes (RFC 5321, section 4.5.3.1.3) less the angle brackets.
pub const EMAIL_BYTES_MAX: usize = 254;

/// The maximum number of characters in a display name.
pub const NAME_CHARS_MAX: usize = 256;

/// The maximum size of a display name. It allows 160 Thai letters, and fits a header line even when fully escaped.
pub const NAME_BYTES_MAX: usize = 480;

/// The maximum length of `"Name" <address>`, with every character of the name escaped. The 8 covers quotes, brackets
/// and spaces.
const TEXT_BYTES_MAX: usize = 2 * NAME_BYTES_MAX + EMAIL_BYTES_MAX + 8;

/// One mailbox. Its `Debug` shows nothing: an address is personal data and belongs in no log.
#[derive(Clone, PartialEq, Eq)]
pub struct Address {
    /// The local part as it was given, and the domain in lower-case ASCII (punycode where it is international).
    pub email: String,
    /// The display name, unescaped; never empty.
    pub name: Option<String>,
}

impl Address {
    /// Whether this only keeps the place of somebody whom an erasure has taken out of `cc` or `bcc`.
    pub const fn is_erased(&self) -> bool {
        self.email.is_empty()
    }

    /// The address in lower case, which identifies a recipient. A tag (`a+b@`) stays part of it.
    pub fn lowercase(&self) -> String {
        self.email.to_ascii_lowercase()
    }

    /// Returns the address without its `+tag` and dots, for counting mails per person. Some hosts ignore both, so
    /// varying them would evade a limit. Use it only for limits: at other hosts, two people can share this form.
    pub fn without_tag_and_dots(&self) -> String {
        let address = self.lowercase();
        let Some((local, domain)) = address.rsplit_once('@') else {
            return address;
        };
        let owner = local.split('+').next().unwrap_or_default().replace('.', "");
        if owner.is_empty() {
            return address;
        }
        let domain = if domain == "googlemail.com" {
            "gmail.com"
        } else {
            domain
        };
        format!("{owner}@{domain}")
    }

    /// Formats the mailbox for a header (RFC 5322, section 3.4). The name is always quoted, so that exactly one mailbox
    /// results whatever it holds. Letters beyond ASCII stay UTF-8.
    pub fn mailbox(&self) -> String {
        let Some(name) = &self.name else {
            return self.email.clone();
        };
        let escaped = name.replace('\\', r"\\").replace('"', r#"\""#);
        format!("\"{escaped}\" <{}>", self.email)
    }
}

impl fmt::Debug for Address {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Address(..)")
    }
}

/// Parses `a@b.example`, `Name <a@b.example>` or `"Name" <a@b.example>`, ignoring surrounding spaces.
pub fn parse(text: &str) -> Result<Address, AddressError> {
    if text.len() > TEXT_BYTES_MAX {
        return Err(AddressError::TooLong);
    }
    refuse_control(text)?;
    let text = text.trim_matches(' ');
    if let Some(rest) = text.strip_prefix('"') {
        let (name, rest) = unquote(rest).ok_or(AddressError::Malformed)?;
        let rest = rest.trim_start_matches(' ');
        // The quoted text was not a display name but a local part, as in `"a b"@example.com`.
        if rest.starts_with('@') {
            return Err(AddressError::LocalQuoted);
        }
        return from_parts(bracketed(rest)?, Some(&name));
    }
    let Some((name, _)) = text.split_once('<') else {
        return from_parts(text, None);
    };
    // A comma may be part of a name, as in "Lovelace, Ada". After an address, it makes a list.
    if name.contains([',', ';']) && name.contains('@') {
        return Err(AddressError::Several);
    }
    if name.contains(['(', ')', '>', '[', ']', ':', '@', '\\', '"']) {
        return Err(AddressError::NameNeedsQuotes);
    }
    from_parts(bracketed(text.strip_prefix(name).unwrap_or(text))?, Some(name))
}

/// Makes a mailbox of its two parts. A blank name counts as none.
pub fn from_parts(email: &str, name: Option<&str>) -> Result<Address, AddressError> {
    let email = check_email(email.trim_matches(' '))?;
    let name = name.map(|name| name.trim_matches(' ')).filter(|name| !name.is_empty());
    if let Some(name) = name {
        check_name(name)?;
    }
    Ok(Address {
        email,
        name: name.map(str::to_owned),
    })
}

/// Returns the text between the angle brackets. Each must occur exactly once.
fn bracketed(text: &str) -> Result<&str, AddressError> {
    match text.strip_prefix('<').and_then(|rest| rest.strip_suffix('>')) {
        Some(inner) if !inner.contains(['<', '>']) => Ok(inner),
        _ if text.contains([',', ';']) => Err(AddressError::Several),
        _ => Err(AddressError::Malformed),
    }
}

/// Reads a quoted string after its opening quote. Returns its content and the text after the closing quote.
pub(crate) fn unquote(text: &str) -> Option<(String, &str)> {
    let mut content = String::new();
    let mut characters = text.chars();
    loop {
        match characters.next()? {
            '"' => return Some((content, characters.as_str())),
            '\\' => content.push(characters.next()?),
            character => content.push(character),
        }
    }
}

fn check_email(email: &str) -> Result<String, AddressError> {
    let email = &half_width(email);
    refuse_control(email)?;
    if email.is_empty() {
        return Err(AddressError::Empty);
    }
    if email.contains(is_hidden) {
        return Err(AddressError::InvisibleCharacter);
    }
    if email.contains('"') {
        return Err(AddressError::LocalQuoted);
    }
    if email.contains([',', ';']) {
        return Err(AddressError::Several);
    }
    if email.contains(['<', '>']) {
        return Err(AddressError::Malformed);
    }
    if email.contains(char::is_whitespace) {
        return Err(AddressError::Space);
    }
    let (local, domain) = email.split_once('@').ok_or(AddressError::AtMissing)?;
    if domain.contains('@') {
        return Err(AddressError::AtRepeated);
    }
    check_local(local)?;
    let domain = ascii_domain(domain)?;
    let email = format!("{local}@{domain}");
    if email.len() > EMAIL_BYTES_MAX {
        return Err(AddressError::TooLong);
    }
    Ok(email)
}

/// Converts the full-width forms of ASCII characters, as Chinese and Japanese keyboards type them, to ASCII.
fn half_width(text: &str) -> String {
    let narrow = |letter: char| match u32::from(letter) {
        // The full-width block mirrors `!` to `~` at a fixed offset.
        wide @ 0xff01..=0xff5e => char::from_u32(wide - 0xfee0).unwrap_or(letter),
        _ => letter,
    };
    text.chars().map(narrow).collect()
}

/// Validates the part before the `@` as a dot-atom (RFC 5322, section 3.2.3).
fn check_local(local: &str) -> Result<(), AddressError> {
    if local.is_empty() {
        return Err(AddressError::LocalEmpty);
    }
    if !local.is_ascii() {
        return Err(AddressError::LocalNotAscii);
    }
    if local.len() > LOCAL_BYTES_MAX {
        return Err(AddressError::LocalTooLong);
    }
    if local.split('.').any(str::is_empty) {
        return Err(AddressError::LocalDots);
    }
    if !is_ascii_word(local, b".!#$%&'*+-/=?^_`{|}~") {
        return Err(AddressError::LocalCharacter);
    }
    Ok(())
}

/// Converts a domain to lower-case ASCII. If its last label has only digits, it is an IP address and is rejected
/// (WHATWG URL, "ends in a number").
pub(crate) fn ascii_domain(domain: &str) -> Result<String, AddressError> {
    let ascii = Uts46::new()
        .to_ascii(
            domain.as_bytes(),
            AsciiDenyList::STD3,
            Hyphens::CheckFirstLast,
            DnsLength::Verify,
        )
        .map_err(|_| AddressError::DomainInvalid)?;
    let (_, last) = ascii.rsplit_once('.').ok_or(AddressError::DomainWithoutDot)?;
    if last.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(AddressError::DomainInvalid);
    }
    Ok(ascii.into_owned())
}

/// A name may hold the joiners and marks that scripts and emoji are spelled with, and no other invisible character.
pub(crate) fn check_name(name: &str) -> Result<(), AddressError> {
    refuse_control(name)?;
    if has_needless(name) {
        return Err(AddressError::InvisibleCharacter);
    }
    if name.chars().count() > NAME_CHARS_MAX || name.len() > NAME_BYTES_MAX {
        return Err(AddressError::NameTooLong);
    }
    Ok(())
}

fn refuse_control(text: &str) -> Result<(), AddressError> {
    if text.contains(breaks_a_header) {
        return Err(AddressError::ControlCharacter);
    }
    Ok(())
}

/// Whether a character could end a header line or be read as one that does: C0 and C1 controls with the delete
/// character, and Unicode's line and paragraph separators.
pub(crate) fn breaks_a_header(character: char) -> bool {
    character.is_control() || matches!(character, '\u{2028}' | '\u{2029}')
}

/// Removes the quotation marks around a mailbox's display name if it needs none, as apps usually write it.
pub fn without_needless_quotes(mailbox: String) -> String {
    let parts = mailbox.strip_prefix('"').and_then(|rest| rest.rsplit_once("\" <"));
    match parts.filter(|(name, _)| !name.contains(|character| "\"(),:;<>@[\\]".contains(character))) {
        Some((name, rest)) => format!("{name} <{rest}"),
        None => mailbox,
    }
}

#[cfg(test)]
mod tests;
