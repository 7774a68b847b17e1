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
            list.has_unparsed_entry |= entries.len() > RECIPIENTS_MAX;
        }
        Some(entry) => list.add(entry),
        None => {}
    }
    let Recipients {
        addresses,
        has_unparsed_entry,
    } = list;
    if let ([recipient], false) = (addresses.as_slice(), has_unparsed_entry) {
        return Named::One(recipient.clone());
    }
    if addresses.is_empty() {
        return Named::Nobody;
    }
    let Some(detail) = detail_of(event_type).and_then(|name| data.get(name)) else {
        return Named::Several;
    };
    let texts = texts(detail);
    let mut mentioned = addresses
        .into_iter()
        .filter(|address| texts.iter().any(|text| address.is_in(text)));
    match (mentioned.next(), mentioned.next()) {
        (Some(recipient), None) => Named::One(recipient),
        (Some(_), Some(_)) | (None, _) => Named::Several,
    }
}

/// The parsed entries of an event's `to`.
#[derive(Default)]
struct Recipients {
    /// The valid addresses, without duplicates.
    addresses: Vec<Address>,
    /// Whether some entry was unreadable, or beyond the limit.
    has_unparsed_entry: bool,
}

impl Recipients {
    fn add(&mut self, entry: &Json) {
        match entry {
            Json::String(text) => match address::parse(text) {
                Ok(address) => {
                    // Compare the addresses in lower case, without display names.
                    let person = address.hash_input();
                    if self.addresses.iter().all(|other| other.hash_input() != person) {
                        self.addresses.push(address);
                    }
                }
                Err(_) => self.has_unparsed_entry = true,
            },
            // `null` is ignored, but any other value may represent a recipient.
            Json::Null => {}
            Json::Bool(_) | Json::Number(_) | Json::Array(_) | Json::Object(_) => self.has_unparsed_entry = true,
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
    let mut strings = Vec::new();
    let mut pending = vec![value];
    while let Some(value) = pending.pop() {
        match value {
            Json::String(text) => strings.push(text.as_str()),
            Json::Array(elements) => pending.extend(elements),
            Json::Object(members) => {
                strings.extend(members.keys().map(String::as_str));
                pending.extend(members.values());
            }
            Json::Null | Json::Bool(_) | Json::Number(_) => {}
        }
    }
    strings
}
