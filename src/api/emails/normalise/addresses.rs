//! Mends addresses and lists of them. It never guesses who gets a mail: only names and white space change.

use serde_json::{Value, json};

use super::{cut, is_nothing, list, one_line};
use crate::mail::message::address::{self, Address, AddressError, NAME_BYTES_MAX, NAME_CHARS_MAX, breaks_a_header};
use crate::mail::message::invisible::{is_hidden, without_needless};

/// The at sign, and its full-width form, which an address may have too.
pub(super) const AT: [char; 2] = ['@', '\u{ff20}'];
/// What stands between addresses. Mail programs on Windows write semicolons.
const SEPARATORS: [char; 2] = [',', ';'];

/// A list of addresses, from one text, a text with commas or semicolons, or a list of those.
pub(in crate::api::emails) fn mailboxes(value: Value) -> Value {
    let mut found = Vec::new();
    for entry in list(value) {
        match entry.as_str().map(unfolded) {
            Some(text) if address::parse(&text).is_err() => {
                found.extend(split(&text).map(|one| mailbox(one.into(), may_hide_recipient)));
            }
            _ if is_nothing(&entry) => {}
            _ => found.push(mailbox(entry, may_hide_recipient)),
        }
    }
    found.into()
}

/// The sender. There is only one, so its name may have an address in it.
pub(in crate::api::emails) fn sender(value: Value) -> Value {
    mailbox(value, ends_a_mailbox)
}

/// Splits at the separators that follow an address. One within a name, as in `Lovelace, Ada <a@b.example>`, follows none.
fn split(text: &str) -> impl Iterator<Item = &str> {
    let (mut has_address, mut is_quoted, mut is_escaped) = (false, false, false);
    let parts = text.split(move |character| {
        is_quoted ^= character == '"' && !is_escaped;
        is_escaped = character == '\\' && is_quoted && !is_escaped;
        has_address |= AT.contains(&character) && !is_quoted;
        SEPARATORS.contains(&character) && !is_quoted && core::mem::take(&mut has_address)
    });
    parts.map(str::trim).filter(|part| !part.is_empty())
}

/// One address. Apps put names such as `Ada (via Example)` or `"Acme" status` before it, without the quoting that they need.
/// `is_no_name` tells of such a text, which has this error, whether it may be more than a name.
fn mailbox(value: Value, is_no_name: fn(&str, AddressError) -> bool) -> Value {
    match value {
        Value::String(text) => {
            let text = unfolded(&text);
            let normalised = address::parse(&text).err().and_then(|error| {
                let (before, email) = parts(&text).filter(|(before, _)| !is_no_name(before, error))?;
                Some(json!({ "name": name(unquoted(before)), "email": email }))
            });
            normalised.unwrap_or_else(|| text.into())
        }
        Value::Array(mut list) if list.len() == 1 => mailbox(list.pop().unwrap_or_default(), is_no_name),
        Value::Object(mut members) => {
            // As Nodemailer writes it.
            if !members.contains_key("email")
                && let Some(email) = members.remove("address")
            {
                members.insert("email".to_owned(), email);
            }
            if let Some(Value::String(text)) = members.get_mut("name") {
                *text = name(text);
            }
            members.into()
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) => value,
    }
}

/// A mended mailbox; `None` if it is none.
pub(in crate::api::emails) fn parsed(mailbox: &Value) -> Option<Address> {
    match mailbox.get("email") {
        Some(email) => address::from_parts(email.as_str()?, None).ok(),
        None => address::parse(mailbox.as_str()?).ok(),
    }
}

/// The name and the address of `name <address>` or of `address (name)`.
fn parts(text: &str) -> Option<(&str, &str)> {
    match text.strip_suffix('>') {
        Some(rest) => rest.trim_end_matches('>').rsplit_once('<'),
        None => text
            .strip_suffix(')')?
            .split_once(" (")
            .map(|(email, name)| (name, email)),
    }
}

/// An address alone may serve as a name, as in `ada@example.org <ada@example.org>`.
fn may_hide_recipient(name: &str, error: AddressError) -> bool {
    ends_a_mailbox(name, error) || (name.contains(AT) && (error != AddressError::NameNeedsQuotes || name.contains('<')))
}

/// Whether a text has an entry of a list in it, perhaps a mistyped one: `Ada <ada>, Bob`.
fn ends_a_mailbox(name: &str, error: AddressError) -> bool {
    let after = name.split_once('<').and_then(|(_, rest)| rest.split_once('>'));
    error != AddressError::NameNeedsQuotes && after.is_some_and(|(_, after)| after.contains(SEPARATORS))
}

fn unquoted(name: &str) -> &str {
    let quoted = name.trim().strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    quoted.filter(|inner| !inner.contains('"')).unwrap_or(name.trim())
}

fn name(text: &str) -> String {
    let name = without_needless(&one_line(text));
    cut(name.chars().take(NAME_CHARS_MAX).collect(), NAME_BYTES_MAX)
}

/// Without folds, and without what is pasted around an address. A line break that alone parts two addresses stays, and is refused.
fn unfolded(text: &str) -> String {
    let is_blank = |character: char| character.is_whitespace() || character == '\u{feff}';
    let text = text.trim_matches(is_blank);
    let text = if text.contains('<') {
        text
    } else {
        text.trim_matches(|character| is_blank(character) || is_hidden(character))
    };
    let is_list_unclear = text.matches(AT).count() > 1 && {
        let mut lines = text
            .split(breaks_a_header)
            .map(str::trim)
            .filter(|line| !line.is_empty());
        lines.next_back();
        lines.any(|line| !line.ends_with(SEPARATORS) && !line.ends_with('"'))
    };
    if is_list_unclear {
        text.to_owned()
    } else {
        one_line(text)
    }
}
