//! Parses an SES delivery event, which arrives as a JSON string inside an SNS message. Identity notifications are
//! accepted too; they have the same format, without tags.
//!
//! Source: <https://docs.aws.amazon.com/ses/latest/dg/event-publishing-retrieving-sns-contents.html>.

use serde_json::Value as Json;

use crate::mail::delivery::{BounceKind, DeliveryEvent, Details, EventKind, EventRecipients, ParsedEvent, details_in};
use crate::mail::id::{is_outbox_id, is_provider_message_id};
use crate::mail::message::address::{self, Address};
use crate::mail::message::recipients::RECIPIENTS_MAX;
use crate::mail::message::tags::{self, ENVIRONMENT_TAG, OUTBOX_ID_TAG};
use crate::mail::time::Millis;
use crate::provider::json::{array_at, text_at};
use crate::provider::webhook::{TIME_INVALID, TYPE_UNKNOWN, WITHOUT_MAIL};

/// The subtype of a bounce for SES's global suppression list. SES counts such a bounce towards the account's bounce
/// rate, unlike one for the account's or a tenant's list, or for its validation of addresses.
///
/// Source: <https://docs.aws.amazon.com/ses/latest/dg/sending-email-global-suppression-list.html>.
const ON_GLOBAL_LIST: &str = "Suppressed";

/// The event's JSON, if the body is a message of SNS.
fn message(body: &[u8]) -> Option<String> {
    let envelope: Json = serde_json::from_slice(body).ok()?;
    envelope.get("TopicArn")?;
    envelope.get("Message")?.as_str().map(str::to_owned)
}

/// Parses an event. `environment` is this deployment's, so that events of other environments are recognised.
pub(super) fn read(body: &[u8], environment: &str) -> ParsedEvent {
    // SNS's notices about the topic itself are plain text. They become `null` here, and are ignored below.
    let event: Json = serde_json::from_str(&message(body).unwrap_or_default()).unwrap_or_default();
    let text = |pointer: &str| text_at(&event, pointer);
    // SES gives each tag as a list of values. Sealpost sends the values escaped, and `tags::restore` unescapes them.
    let tag = |name: &str| text(&format!("/mail/tags/{name}/0"));
    let Some(kind) = text("/eventType").or_else(|| text("/notificationType")) else {
        return ParsedEvent::NotAboutAMail;
    };
    if tag(ENVIRONMENT_TAG).is_some_and(|value| tags::restore(value).as_deref() != Some(environment)) {
        return ParsedEvent::OtherEnvironment;
    }
    let subtype = text("/bounce/bounceSubType").unwrap_or_default();
    // `member` names the JSON object that describes the event, and `list` names the array of recipients in it. For
    // events without such an array, `list` is empty and finds nothing.
    let (event_type, member, list) = match kind {
        "Send" => (EventKind::Sent, "mail", ""),
        "Delivery" => (EventKind::Delivered, "delivery", "recipients"),
        "DeliveryDelay" => (EventKind::Delayed, "deliveryDelay", "delayedRecipients"),
        "Bounce" if subtype.contains("Suppress") && subtype != ON_GLOBAL_LIST => {
            (EventKind::Suppressed, "bounce", "bouncedRecipients")
        }
        "Bounce" => (EventKind::Bounced, "bounce", "bouncedRecipients"),
        // The recipient marked the mail as not spam, so this is no complaint.
        "Complaint" if text("/complaint/complaintFeedbackType") == Some("not-spam") => {
            return ParsedEvent::NotAboutAMail;
        }
        // A subtype means that SES did not send the mail, because the address is on a suppression list.
        "Complaint" if text("/complaint/complaintSubType").is_some() => {
            (EventKind::Suppressed, "complaint", "complainedRecipients")
        }
        "Complaint" => (EventKind::Complained, "complaint", "complainedRecipients"),
        "Reject" | "Rendering Failure" => (EventKind::Failed, "mail", ""),
        "Open" => (EventKind::Opened, "open", ""),
        "Click" => (EventKind::Clicked, "click", ""),
        "Subscription" | "AmazonSnsSubscriptionSucceeded" | "Received" => return ParsedEvent::NotAboutAMail,
        _ => return TYPE_UNKNOWN,
    };
    let time = text(&format!("/{member}/timestamp")).or_else(|| text("/mail/timestamp"));
    let Some(at) = time.and_then(|time| Millis::parse_rfc3339(time).ok()) else {
        return TIME_INVALID;
    };
    let Some(message_id) = text("/mail/messageId").filter(|id| is_provider_message_id(id)) else {
        return WITHOUT_MAIL;
    };
    let entries = array_at(&event, &format!("/{member}/{list}"));
    let is_bounce = event_type == EventKind::Bounced;
    ParsedEvent::Delivery(DeliveryEvent {
        event_type,
        bounce: is_bounce.then(|| match text("/bounce/bounceType") {
            Some("Permanent") => BounceKind::Permanent,
            Some("Transient") => BounceKind::Transient,
            _ => BounceKind::Undetermined,
        }),
        // Whether the receiving server certainly refused the mail. Not every bounce proves that: SES also reports an
        // out-of-office reply as one, with the subtype `General` and no diagnostic code.
        is_refusal: is_bounce
            && (subtype != "General"
                || entries
                    .iter()
                    .any(|recipient| recipient.get("diagnosticCode").is_some())),
        at,
        message_id: message_id.to_owned(),
        tagged_id: tag(OUTBOX_ID_TAG).and_then(tags::restore).filter(|id| is_outbox_id(id)),
        recipients: affected_recipients(entries, event_type),
        subject: None,
        event_id: None,
    })
}

/// Finds whom an event is about, from its list of recipients. `Each` applies the event to every address, while
/// `Unclear` means that the affected recipient is unknown.
fn affected_recipients(entries: &[Json], event_type: EventKind) -> EventRecipients {
    let addresses = entries.iter().take(RECIPIENTS_MAX).filter_map(address_of);
    let addresses = Vec::from_iter(addresses);
    match (addresses.as_slice(), entries.len()) {
        ([], 0) => EventRecipients::Nobody,
        ([recipient], 1) => EventRecipients::One(recipient.clone()),
        // Recipients are listed, but none of their addresses can be parsed.
        ([], _) => EventRecipients::Unclear,
        // If the mailbox provider hides who complained, SES lists all recipients at that provider.
        _ if event_type == EventKind::Complained => EventRecipients::Unclear,
        _ => EventRecipients::Each(addresses),
    }
}

/// The address in an entry of an event's list of recipients.
fn address_of(entry: &Json) -> Option<Address> {
    address::parse(entry.get("emailAddress").unwrap_or(entry).as_str()?).ok()
}

/// The JSON pointers to the status and the reply for `recipient` in the event's `list`, or else to its first ones.
fn reply_pointers(event: &[u8], list: &str, recipient: Option<&Address>) -> [String; 2] {
    let position = recipient.and_then(|recipient| {
        let event: Json = serde_json::from_slice(event).ok()?;
        let mut entries = array_at(&event, list).iter().take(RECIPIENTS_MAX);
        entries.position(|entry| address_of(entry).is_some_and(|listed| listed.email == recipient.email))
    });
    ["status", "diagnosticCode"].map(|member| format!("{list}/{}/{member}", position.unwrap_or(0)))
}

/// Extracts an event's details, such as the bounce message for `recipient`, for the app and for support.
pub(super) fn details(body: &[u8], event_type: EventKind, recipient: Option<&Address>) -> Details {
    let event = message(body).unwrap_or_default().into_bytes();
    let refusal = |subtype, list| {
        // Without a reply, the status alone may still show that the sender is to blame.
        let [status, reply] = reply_pointers(&event, list, recipient);
        let pointers = [
            ("subType", subtype),
            ("message", status.as_str()),
            ("message", reply.as_str()),
        ];
        details_in(&event, &pointers)
    };
    let pointers: &[_] = match event_type {
        EventKind::Bounced => return refusal("/bounce/bounceSubType", "/bounce/bouncedRecipients"),
        EventKind::Suppressed => &[
            ("type", "/bounce/bounceSubType"),
            ("type", "/complaint/complaintSubType"),
        ],
        EventKind::Failed => &[("reason", "/reject/reason"), ("reason", "/failure/errorMessage")],
        EventKind::Opened => &[
            ("timestamp", "/open/timestamp"),
            ("ipAddress", "/open/ipAddress"),
            ("userAgent", "/open/userAgent"),
        ],
        EventKind::Clicked => &[
            ("link", "/click/link"),
            ("timestamp", "/click/timestamp"),
            ("ipAddress", "/click/ipAddress"),
            ("userAgent", "/click/userAgent"),
        ],
        EventKind::Delayed => return refusal("/deliveryDelay/delayType", "/deliveryDelay/delayedRecipients"),
        EventKind::Scheduled | EventKind::Sent | EventKind::Delivered | EventKind::Complained => &[],
    };
    details_in(&event, pointers)
}
