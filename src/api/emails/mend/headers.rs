//! Mends the further headers of a mail. Frameworks put all of a message's headers there, also those that its fields set.

use serde_json::{Map, Value};

use super::addresses::{email_of, mailboxes};
use super::{is_nothing, list, one_line, pairs, text_changed};
use crate::mail::message::headers::{FREE_VIA_EMAILS, is_reserved};

/// Headers that name the sender or recipients. Nobody can tell whether one that names somebody new is meant.
const OF_PEOPLE: [&str; 4] = ["from", "to", "cc", "bcc"];

/// The headers as an object with one line for each, without those that have no value.
pub(in crate::api::emails) fn headers(value: Value) -> Value {
    let Some(pairs) = pairs(value.clone()) else {
        return value;
    };
    let mut headers = Map::new();
    for (name, value) in pairs.into_iter().filter(|(_, value)| !is_nothing(value)) {
        let (name, line) = (name.trim().to_owned(), line(value));
        let known = headers.iter().find(|(other, _)| other.eq_ignore_ascii_case(&name));
        let is_blank = line.as_str().is_some_and(|line| line.trim().is_empty());
        match known {
            _ if is_blank => {}
            Some((_, same)) if *same == line => {}
            // A provider takes each name once. The check refuses the list.
            Some((other, first)) if *other == name => drop(headers.insert(name, vec![first.clone(), line].into())),
            _ => drop(headers.insert(name, line)),
        }
    }
    headers.into()
}

/// A header's value. Libraries that allow several for one name send a list even of one.
fn line(value: Value) -> Value {
    match value {
        Value::Array(mut list) if list.len() == 1 => list.pop().map(line).unwrap_or_default(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) | Value::Object(_) => {
            text_changed(value, one_line)
        }
    }
}

/// Removes the headers that the fields or the mail system set, and adds the addresses of `Reply-To` to `reply_to`. `people` are the
/// mended fields `from`, `to`, `cc` and `bcc`.
pub(in crate::api::emails) fn without_fields(
    headers: &mut Map<String, Value>,
    people: [Option<&Value>; 4],
    reply_to: &mut Vec<Value>,
) {
    let named = people.into_iter().flatten().cloned().flat_map(list);
    let named: Vec<_> = named.filter_map(|one| email_of(&one)).collect();
    headers.retain(|name, value| {
        let (name, addresses) = (name.to_ascii_lowercase(), || list(mailboxes(value.clone())));
        if OF_PEOPLE.contains(&name.as_str()) {
            let is_named = |one: &Value| email_of(one).is_some_and(|email| named.contains(&email));
            return !addresses().iter().all(is_named);
        }
        if name == "reply-to" {
            let known: Vec<_> = reply_to.iter().map(email_of).collect();
            // What cannot be read is refused only if it is the one reply address.
            let is_new = |one: &Value| match email_of(one) {
                None => known.is_empty(),
                email => !known.contains(&email),
            };
            reply_to.extend(addresses().into_iter().filter(is_new));
        }
        !is_reserved(&name, &FREE_VIA_EMAILS)
    });
}
