//! Mends addresses and lists of them. It never guesses who gets a mail: only names and white space change.

use serde_json::{Value, json};

use super::{cut, is_nothing, list, one_line};
use crate::mail::message::address::{self, AddressError, NAME_BYTES_MAX, NAME_CHARS_MAX};
use crate::mail::message::invisible::{is_hidden, without_needless};

/// A list of addresses, from one text, a text with commas, or a list of those.
pub(in crate::api::emails) fn mailboxes(value: Value) -> Value {
    let mut found = Vec::new();
    for entry in list(value) {
        match entry.as_str().map(unfolded) {
            // Mail programs on Windows separate bare addresses by semicolons.
            Some(text) if !text.contains(['<', '"']) => {
                found.extend(split(&text.replace(';', ",")).map(Value::from));
            }
            Some(text) if address::parse(&text).is_err() => found.extend(split(&text).map(|one| mailbox(one.into()))),
            _ if is_nothing(&entry) => {}
            _ => found.push(mailbox(entry)),
        }
    }
    found.into()
}

/// Splits at the commas that follow an address. One within a name, as in `Lovelace, Ada <a@b.example>`, follows none.
fn split(text: &str) -> impl Iterator<Item = &str> {
    let (mut has_address, mut is_quoted) = (false, false);
    let parts = text.split(move |character| {
        is_quoted ^= character == '"';
        has_address |= character == '@' && !is_quoted;
        character == ',' && !is_quoted && core::mem::take(&mut has_address)
    });
    parts.map(str::trim).filter(|part| !part.is_empty())
}

/// One address. Apps put names such as `Ada (via Example)` or `"Acme" status` before it, without the quoting that they need.
pub(in crate::api::emails) fn mailbox(value: Value) -> Value {
    match value {
        Value::String(text) => {
            let text = unfolded(&text);
            let parts = address::parse(&text).err().and_then(|error| parts(&text, error));
            parts.unwrap_or_else(|| text.into())
        }
        Value::Array(mut list) if list.len() == 1 => list.pop().map(mailbox).unwrap_or_default(),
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

/// The address of a mended mailbox, in lower case; `None` if it is none.
pub(super) fn email_of(mailbox: &Value) -> Option<String> {
    let parsed = match mailbox.get("email") {
        Some(email) => address::from_parts(email.as_str()?, None),
        None => address::parse(mailbox.as_str()?),
    };
    Some(parsed.ok()?.hash_input())
}

/// Takes all before the last pair of angle brackets for a name, unless it may name a second recipient.
fn parts(text: &str, error: AddressError) -> Option<Value> {
    let (before, email) = text.strip_suffix('>')?.rsplit_once('<')?;
    if before.contains('@') && (error != AddressError::NameNeedsQuotes || before.contains('<')) {
        return None;
    }
    let before = before.trim();
    let quoted = before.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    let unquoted = quoted.filter(|inner| !inner.contains('"')).unwrap_or(before);
    Some(json!({ "name": name(unquoted), "email": email }))
}

fn name(text: &str) -> String {
    let name = without_needless(&one_line(text));
    cut(name.chars().take(NAME_CHARS_MAX).collect(), NAME_BYTES_MAX)
}

/// Without folds, and without what is pasted around an address. Another line break between two addresses stays, and is refused.
fn unfolded(text: &str) -> String {
    let is_blank = |character: char| character.is_whitespace() || character == '\u{feff}';
    let text = text.trim_matches(is_blank);
    let text = if text.contains('<') {
        text
    } else {
        text.trim_matches(|character| is_blank(character) || is_hidden(character))
    };
    if text.matches('@').count() < 2 {
        return one_line(text);
    }
    text.replace('\t', " ").replace("\r\n ", " ").replace("\n ", " ")
}
