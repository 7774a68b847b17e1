//! Finds which recipient a Resend event is about. A bounce or complaint can put that address on the suppression list,
//! so the recipient is never guessed.

use serde_json::Value as Json;

use crate::mail::delivery::{EventKind, EventRecipients};
use crate::mail::message::address::{self, Address};
use crate::mail::message::recipients::RECIPIENTS_MAX;
use crate::provider::json::{as_list, value_at};

/// Finds the recipient in an event's `data`. Its `to` may list several, even if only one of them bounced.
///
/// - `to` has one address and nothing else: the result is that `One`.
/// - `to` has no valid address: `Nobody`.
/// - `to` has several addresses, or one beside an unparsed entry that could be another person: the event's details
///   decide. If they mention exactly one of the addresses, as in "550 ann@example.com: no such user", the result is
///   that `One`. Otherwise it is `Unclear`.
pub(super) fn recipients(data: &Json, event_type: EventKind) -> EventRecipients {
    let entries = as_list(value_at(data, "/to"));
    let mut has_unparsed_entry = entries.len() > RECIPIENTS_MAX;
    let mut addresses: Vec<Address> = Vec::new();
    for entry in entries.iter().take(RECIPIENTS_MAX) {
        let Some(Ok(address)) = entry.as_str().map(address::parse) else {
            // `null` is ignored, but any other value may represent a recipient.
            has_unparsed_entry |= !entry.is_null();
            continue;
        };
        // Skip duplicates, comparing the addresses in lower case and without display names.
        if addresses.iter().all(|other| other.lowercase() != address.lowercase()) {
            addresses.push(address);
        }
    }
    if let [recipient] = addresses.as_slice()
        && !has_unparsed_entry
    {
        return EventRecipients::One(recipient.clone());
    }
    if addresses.is_empty() {
        return EventRecipients::Nobody;
    }
    let Some(detail) = detail_of(event_type).and_then(|name| data.get(name)) else {
        return EventRecipients::Unclear;
    };
    let mut mentioned = addresses.into_iter().filter(|address| mentions(detail, address));
    match (mentioned.next(), mentioned.next()) {
        (Some(recipient), None) => EventRecipients::One(recipient),
        (Some(_), Some(_)) | (None, _) => EventRecipients::Unclear,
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

/// Whether any string or object key in a JSON value contains the address. The parser has limited the value's depth.
fn mentions(value: &Json, address: &Address) -> bool {
    match value {
        Json::String(text) => address.is_in(text),
        Json::Array(elements) => elements.iter().any(|element| mentions(element, address)),
        Json::Object(members) => members
            .iter()
            .any(|(name, member)| address.is_in(name) || mentions(member, address)),
        Json::Null | Json::Bool(_) | Json::Number(_) => false,
    }
}
