//! Normalises the `headers` field of a mail sent to `/emails`. Frameworks often copy all of a message's headers into
//! it, including reserved ones such as `To` and `Content-Type`, which validation would refuse.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::addresses::{AT, mailboxes, parsed};
use super::{is_empty_value, list, map_text, one_line, pairs};
use crate::mail::message::head::REPLY_TO_MAX;
use crate::mail::message::headers::{FOR_RESEND_API, is_reserved};
use crate::mail::sorting::Gather;

/// Headers that name the sender or recipients.
const ADDRESS_HEADERS: [&str; 4] = ["from", "to", "cc", "bcc"];
/// Headers whose values are separated by spaces.
const MESSAGE_ID_HEADERS: [&str; 2] = ["references", "in-reply-to"];

/// Converts headers into an object with one line for each name, and drops empty ones. Several values of one name are
/// joined, because providers accept each name only once.
pub(in crate::api::emails) fn headers(value: Value) -> Value {
    // The loop below takes quadratic time. Twice the limit of `/emails` allows for headers that are merged or dropped;
    // anything longer is left for validation to refuse.
    let Some(pairs) = pairs(value.clone()).filter(|pairs| pairs.len() <= 2 * FOR_RESEND_API.count_max) else {
        return value;
    };
    let mut headers = Map::new();
    for (name, value) in pairs {
        let name = name.trim().replace(' ', "-");
        // If the name has occurred before in another case, keep its first spelling.
        let name = headers
            .keys()
            .find(|existing| existing.eq_ignore_ascii_case(&name))
            .unwrap_or(&name)
            .clone();
        let values = headers.remove(&name).into_iter().chain(list(value));
        let lines = values
            .filter(|item| !is_empty_value(item))
            .map(|item| map_text(item, one_line));
        let mut lines = Vec::from_iter(lines.filter(|line| line.as_str().is_none_or(|line| !line.trim().is_empty())));
        lines.dedup();
        let separator = if MESSAGE_ID_HEADERS.contains(&name.to_ascii_lowercase().as_str()) {
            " "
        } else {
            ", "
        };
        let line = match lines.iter().map(Value::as_str).collect::<Option<Vec<_>>>() {
            Some(texts) if texts.is_empty() => continue,
            Some(texts) => texts.join(separator).into(),
            // Some value is not a string. Keep the list, so that validation refuses it.
            None => lines.into(),
        };
        headers.insert(name, line);
    }
    headers.into()
}

/// Removes the reserved headers, which the mail's fields or the mail system set, and moves the addresses of `Reply-To`
/// into `reply_to`.
///
/// `people` holds the normalised fields `from`, `to`, `cc` and `bcc`.
pub(in crate::api::emails) fn remove_reserved_headers(
    headers: &mut Map<String, Value>,
    people: [Option<&Value>; 4],
    reply_to: &mut Vec<Value>,
) {
    // `hash_input` is the canonical form of an address, which is suitable for comparing. `gather` works like `collect`.
    let email_of = |mailbox: &Value| parsed(mailbox).map(|address| address.hash_input());
    let field_addresses = people.into_iter().flatten().cloned().flat_map(list);
    let field_addresses: BTreeSet<_> = field_addresses.filter_map(|mailbox| email_of(&mailbox)).gather();
    headers.retain(|name, value| {
        let (name, addresses) = (name.to_ascii_lowercase(), || list(mailboxes(value.clone())));
        if ADDRESS_HEADERS.contains(&name.as_str()) {
            let is_in_fields =
                |mailbox: &Value| email_of(mailbox).is_some_and(|email| field_addresses.contains(&email));
            // If the header has an address that the fields lack, it is unclear who should get the mail. The header is
            // then kept, so that validation refuses it. One without an at sign (`AT`), such as
            // `undisclosed-recipients:;`, has no address and is removed.
            return value.to_string().contains(AT) && !addresses().iter().all(is_in_fields);
        }
        if name == "reply-to" {
            // Both `take` calls only bound the work on a huge list. Validation enforces the real limit.
            for mailbox in addresses().into_iter().take(2 * REPLY_TO_MAX) {
                let email = email_of(&mailbox);
                let is_duplicate = reply_to
                    .iter()
                    .take(2 * REPLY_TO_MAX)
                    .any(|existing| email_of(existing) == email);
                // An invalid address is dropped if there is already a reply address. Otherwise validation refuses it.
                if is_duplicate || (email.is_none() && !reply_to.is_empty()) {
                    continue;
                }
                reply_to.push(match parsed(&mailbox) {
                    // Drop a display name that is already encoded (RFC 2047), because the recipient would see the
                    // encoded text.
                    Some(address) if mailbox.to_string().contains("=?") => address.email.into(),
                    _ => mailbox,
                });
            }
        }
        // `exempt` lists the reserved headers that `/emails` allows anyway, such as `Message-ID`.
        !is_reserved(&name, FOR_RESEND_API.exempt)
    });
}
