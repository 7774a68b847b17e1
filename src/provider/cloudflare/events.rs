//! Parses the delivery events of Cloudflare Email Service.
//!
//! An event identifies its mail only by Cloudflare's message id. If we never received that id, the recipient and
//! subject are used to match the mail, and are not stored.
//!
//! Source: <https://developers.cloudflare.com/email-service/reference/event-subscriptions/>.

use serde_json::Value as Json;

use crate::mail::delivery::{BounceKind, DeliveryEvent, EventKind, EventRecipients, ParsedEvent};
use crate::mail::id::stored_message_id;
use crate::mail::message::address;
use crate::mail::time::Millis;
use crate::provider::webhook::{TIME_INVALID, TYPE_UNKNOWN, UNREADABLE, WITHOUT_MAIL};

/// The prefix of all event types that concern a mail.
const PREFIX: &str = "cf.email.sending.message.";
/// Longest body that is read, in bytes. A real one has about a thousand.
const BODY_BYTES_MAX: usize = 128 * 1024;

/// Parses one event.
pub(super) fn read(body: &[u8]) -> ParsedEvent {
    if body.len() > BODY_BYTES_MAX {
        return UNREADABLE;
    }
    let event: Json = serde_json::from_slice(body).unwrap_or_default();
    let text = |pointer| event.pointer(pointer)?.as_str();
    let Some(kind) = text("/type") else {
        return UNREADABLE;
    };
    let Some(kind) = kind.strip_prefix(PREFIX) else {
        return ParsedEvent::NotAboutAMail;
    };
    let event_type = match kind {
        "delivered" => EventKind::Delivered,
        "deferred" => EventKind::Delayed,
        "bounced" => EventKind::Bounced,
        "failed" => EventKind::Failed,
        "rejected" if text("/payload/rejection/reason") == Some("suppressed") => EventKind::Suppressed,
        "rejected" => EventKind::Failed,
        "complained" => EventKind::Complained,
        _ => return TYPE_UNKNOWN,
    };
    let Some(at) = text("/metadata/eventTimestamp").and_then(|time| Millis::parse_rfc3339(time).ok()) else {
        return TIME_INVALID;
    };
    // Normalise the id as it was when the mail was sent: `<a@b.example>` becomes `a_b.example`.
    let Some(message_id) = text("/payload/messageId").and_then(stored_message_id) else {
        return WITHOUT_MAIL;
    };
    ParsedEvent::Delivery(DeliveryEvent {
        event_type,
        bounce: (event_type == EventKind::Bounced).then(|| match text("/payload/bounce/type") {
            Some("hard") => BounceKind::Permanent,
            Some("soft") => BounceKind::Transient,
            _ => BounceKind::Undetermined,
        }),
        // Even a soft bounce is final, because Cloudflare reports it only after it has stopped retrying.
        is_refusal: event_type == EventKind::Bounced,
        at,
        message_id,
        // Cloudflare has no tags that could carry Sealpost's mail id.
        tagged_id: None,
        recipients: text("/payload/recipient")
            .and_then(|to| address::parse(to).ok())
            .map_or(EventRecipients::Nobody, EventRecipients::One),
        subject: text("/payload/subject").map(str::to_owned),
        event_id: text("/payload/eventId").and_then(stored_message_id),
    })
}

/// Returns (detail name, JSON pointer) pairs for an event type. A reason can be in either of two places, of which the
/// second counts if both are there.
pub(super) const fn detail_pointers(event_type: EventKind) -> &'static [(&'static str, &'static str)] {
    match event_type {
        EventKind::Bounced | EventKind::Delayed => &[
            ("message", "/payload/delivery/smtpResponse"),
            ("message", "/payload/bounce/reason"),
        ],
        EventKind::Failed => &[
            ("reason", "/payload/failure/reason"),
            ("reason", "/payload/rejection/reason"),
        ],
        EventKind::Suppressed => &[("message", "/payload/rejection/detail")],
        EventKind::Scheduled
        | EventKind::Sent
        | EventKind::Delivered
        | EventKind::Opened
        | EventKind::Clicked
        | EventKind::Complained => &[],
    }
}
