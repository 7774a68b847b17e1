//! Finds which recipient a Resend event is about. A bounce or complaint can put that address on the suppression list,
//! so the recipient is never guessed.

use serde_json::{Map, Value as Json};

use crate::mail::delivery::{EventKind, Named};
use crate::mail::message::address::{self, Address};
use crate::mail::message::recipients::RECIPIENTS_MAX;

/// Returns the only recipient in `to` or, if there are several, the only one that the event's details mention.
///
/// `Named::Several` means that the recipient cannot be determined, and `Named::Nobody` that `to` has no valid address.
pub(super) fn named(data: &Map<String, Json>, event_type: EventKind) -> Named {
    let mut list = Recipients::default();
    match data.get("to") {
        Some(Json::Array(entries)) => {
            for entry in entries.iter().take(RECIPIENTS_MAX) {
                list.add(entry);
            }
            list.has_unread |= entries.len() > RECIPIENTS_MAX;
        }
        Some(entry) => list.add(entry),
        None => {}
    }
    let Recipients { readable, has_unread } = list;
    if let ([one], false) = (readable.as_slice(), has_unread) {
        return Named::One(one.clone());
    }
    if readable.is_empty() {
        return Named::Nobody;
    }
    let Some(detail) = detail_of(event_type).and_then(|name| data.get(name)) else {
        return Named::Several;
    };
    let texts = texts(detail);
    let mut mentioned = readable
        .into_iter()
        .filter(|address| texts.iter().any(|text| address.is_in(text)));
    match (mentioned.next(), mentioned.next()) {
        (Some(one), None) => Named::One(one),
        (Some(_), Some(_)) | (None, _) => Named::Several,
    }
}

/// The parsed entries of an event's `to`.
#[derive(Default)]
struct Recipients {
    /// The valid addresses, without duplicates.
    readable: Vec<Address>,
    /// Whether some entry was unreadable, or beyond the limit.
    has_unread: bool,
}

impl Recipients {
    fn add(&mut self, entry: &Json) {
        match entry {
            Json::String(text) => match address::parse(text) {
                Ok(address) => {
                    // Compare the addresses in lower case, without display names.
                    let person = address.hash_input();
                    if self.readable.iter().all(|other| other.hash_input() != person) {
                        self.readable.push(address);
                    }
                }
                Err(_) => self.has_unread = true,
            },
            // `null` is ignored, but any other value may represent a recipient.
            Json::Null => {}
            Json::Bool(_) | Json::Number(_) | Json::Array(_) | Json::Object(_) => self.has_unread = true,
        }
    }
}

/// The member with the details, for the event types that concern one of several recipients.
const fn detail_of(event_type: EventKind) -> Option<&'static str> {
    match event_type {
        EventKind::Bounced => Some("bounce"),
        EventKind::Complained => Some("complaint"),
        EventKind::Suppressed => Some("suppressed"),
        EventKind::Scheduled
        | EventKind::Sent
        | EventKind::Delayed
        | EventKind::Delivered
        | EventKind::Opened
        | EventKind::Clicked
        | EventKind::Failed => None,
    }
}

/// Collects all strings in a JSON value, including object keys.
fn texts(value: &Json) -> Vec<&str> {
    let mut found = Vec::new();
    let mut left = vec![value];
    while let Some(value) = left.pop() {
        match value {
            Json::String(text) => found.push(text.as_str()),
            Json::Array(elements) => left.extend(elements),
            Json::Object(members) => {
                found.extend(members.keys().map(String::as_str));
                left.extend(members.values());
            }
            Json::Null | Json::Bool(_) | Json::Number(_) => {}
        }
    }
    found
}
