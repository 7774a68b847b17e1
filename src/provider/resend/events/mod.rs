//! Parses the body of a Resend webhook event, after its signature has been verified.
//!
//! Resend adds, omits and changes members without versioning, so parsing is lenient: unknown members are ignored, and a
//! member of an unexpected type counts as missing. The event's time and recipient are never guessed.
//!
//! This uses plain `serde_json`. The strict parser for apps' requests ([`crate::mail::json`]) would reject duplicate
//! names, deep nesting or long numbers even in ignored members. Size is bounded by [`BODY_BYTES_MAX`], and depth by
//! `serde_json`'s limit of 128 levels.

use serde_json::{Map, Value as Json};

use super::event_recipient::named;
use crate::mail::delivery::{BounceKind, DeliveryEvent, EventKind, Reading};
use crate::mail::id::{has_our_shape, is_message_id, is_outbox_id, parse_message_id};
use crate::mail::message::address;
use crate::mail::message::tags::{self, ENVIRONMENT_TAG, OUTBOX_ID_TAG};
use crate::mail::time::Millis;
use crate::provider::webhook::{ForeignEvent, UnlabelledMail};

/// The maximum body size. A real event has a few kilobytes, and parsed JSON can need many times its size in memory.
pub(super) const BODY_BYTES_MAX: usize = 512 * 1024;
/// Tags of one event that are looked at; a mail has at most 75.
const TAGS_LOOKED_AT_MAX: usize = 100;
/// Headers of one event that are looked at; a mail of ours has few.
const HEADERS_LOOKED_AT_MAX: usize = 100;

/// The prefix of event types that concern a mail.
const MAIL_PREFIX: &str = "email.";
/// The prefixes of event types that do not concern a mail.
const OTHER_PREFIXES: [&str; 3] = ["contact.", "domain.", "suppression."];
/// The event type for an inbound mail.
const RECEIVED: &str = "email.received";
/// The header with a mail's unique id (RFC 5322, section 3.6.4). Ours contains the mail's id and environment.
const MESSAGE_ID_HEADER: &str = "message-id";

// The results for unusable events, each with the error code under which the event is stored for an operator.
const UNREADABLE: Reading = Reading::NotUnderstood("receipt_unreadable");
const TYPE_UNKNOWN: Reading = Reading::NotUnderstood("receipt_type_unknown");
const TIME_INVALID: Reading = Reading::NotUnderstood("receipt_time_invalid");
const WITHOUT_MAIL: Reading = Reading::NotUnderstood("receipt_without_mail");

/// Parses an event. `environment` is this deployment's; it is needed because deployments that share a Resend account
/// receive each other's events.
pub(super) fn read(body: &[u8], environment: &str) -> Reading {
    if body.len() > BODY_BYTES_MAX {
        return UNREADABLE;
    }
    let Ok(Json::Object(event)) = serde_json::from_slice(body) else {
        return UNREADABLE;
    };
    let Some(kind) = event.get("type").and_then(Json::as_str) else {
        return UNREADABLE;
    };
    if kind == RECEIVED || OTHER_PREFIXES.iter().any(|prefix| kind.starts_with(prefix)) {
        return Reading::NotAboutAMail;
    }
    let empty_data = Map::new();
    let data = event.get("data").and_then(Json::as_object).unwrap_or(&empty_data);
    let header = header(data, MESSAGE_ID_HEADER).and_then(parse_message_id);
    // Sealpost labels each mail with its id and environment twice: in tags (escaped, hence `restore`), and in the
    // `Message-ID` as a fallback. The environment is checked first, so that a faulty event is reported only by the
    // deployment that sent the mail.
    let is_other_environment = match tag(data, ENVIRONMENT_TAG) {
        Some(value) => tags::restore(value).as_deref() != Some(environment),
        None => header.is_some_and(|(_, other)| other != environment),
    };
    if is_other_environment {
        return Reading::OtherEnvironment;
    }
    let tagged_id = tag(data, OUTBOX_ID_TAG)
        .and_then(tags::restore)
        .filter(|id| is_outbox_id(id))
        .or_else(|| header.map(|(id, _)| id.to_owned()));
    let is_ours = tagged_id.is_some() || tag(data, ENVIRONMENT_TAG).is_some();
    let Some(event_type) = kind.strip_prefix(MAIL_PREFIX).and_then(event_type_of) else {
        // Ignore an unknown event type about another program's mail, instead of storing it for an operator.
        return if is_ours { TYPE_UNKNOWN } else { Reading::NotAboutAMail };
    };
    let Some(at) = event.get("created_at").and_then(Json::as_str).and_then(event_time) else {
        return TIME_INVALID;
    };
    let message_id = data
        .get("email_id")
        .and_then(Json::as_str)
        .filter(|id| is_message_id(id))
        .map(str::to_owned);
    // Our tag alone identifies the mail but proves no acceptance; that needs the provider's id.
    let Some(message_id) = message_id else {
        return WITHOUT_MAIL;
    };
    Reading::About(DeliveryEvent {
        event_type,
        bounce: match event_type {
            EventKind::Bounced => Some(bounce_kind(data)),
            EventKind::Scheduled
            | EventKind::Sent
            | EventKind::Delayed
            | EventKind::Delivered
            | EventKind::Opened
            | EventKind::Clicked
            | EventKind::Failed
            | EventKind::Suppressed
            | EventKind::Complained => None,
        },
        is_refusal: event_type == EventKind::Bounced && data.get("bounce").is_some_and(is_refusal),
        at,
        message_id,
        tagged_id,
        // The recipient whom the event is about, if that can be determined.
        named: named(data, event_type),
        // Only providers without tags need the subject to find the mail. The event's id is in the webhook's headers.
        subject: None,
        event_id: None,
    })
}

/// Parses an event that has no Sealpost tag or `Message-ID`, so that it can be forwarded to an app. Returns `None` for
/// any other event.
///
/// An inbound mail's headers are not checked, because its sender controls them.
pub(super) fn foreign(body: &[u8]) -> Option<ForeignEvent> {
    let event: Json = serde_json::from_slice(body).ok()?;
    let event_type = event.get("type")?.as_str()?;
    let is_sent_mail = event_type.starts_with(MAIL_PREFIX) && event_type != RECEIVED;
    let data = event.get("data").and_then(Json::as_object).filter(|_| is_sent_mail);
    if data.is_some_and(has_label) {
        return None;
    }
    // Keep the fields that could still match the event to one of our mails. A Resend broadcast is never one of ours.
    let mail = data
        .filter(|data| data.get("broadcast_id").is_none_or(Json::is_null))
        .and_then(|data| {
            let text = |name: &str| Some(data.get(name)?.as_str()?.to_owned());
            let to = data.get("to").map(|to| to.get(0).unwrap_or(to))?.as_str()?;
            Some(UnlabelledMail {
                message_id: text("email_id")?,
                to: address::parse(to).ok()?,
                subject: text("subject")?,
                created_at: text("created_at").as_deref().and_then(event_time),
            })
        });
    Some(ForeignEvent {
        event_type: event_type.to_owned(),
        mail,
    })
}

/// Whether a mail has a tag or `Message-ID` from any Sealpost deployment. Other programs write similar headers, so the
/// id's format is checked too.
fn has_label(data: &Map<String, Json>) -> bool {
    let names = header(data, MESSAGE_ID_HEADER).and_then(parse_message_id);
    tag(data, OUTBOX_ID_TAG).or(tag(data, ENVIRONMENT_TAG)).is_some() || names.is_some_and(|(id, _)| has_our_shape(id))
}

/// Returns (detail name, JSON pointer) pairs for an event type.
pub(super) const fn detail_pointers(event_type: EventKind) -> &'static [(&'static str, &'static str)] {
    match event_type {
        EventKind::Bounced => &[
            ("subType", "/data/bounce/subType"),
            ("message", "/data/bounce/message"),
            ("diagnosticCode", "/data/bounce/diagnosticCode/0"),
        ],
        EventKind::Opened => &[
            ("timestamp", "/data/open/timestamp"),
            ("ipAddress", "/data/open/ipAddress"),
            ("userAgent", "/data/open/userAgent"),
        ],
        EventKind::Clicked => &[
            ("link", "/data/click/link"),
            ("timestamp", "/data/click/timestamp"),
            ("ipAddress", "/data/click/ipAddress"),
            ("userAgent", "/data/click/userAgent"),
        ],
        EventKind::Failed => &[("reason", "/data/failed/reason")],
        EventKind::Suppressed => &[
            ("type", "/data/suppressed/type"),
            ("message", "/data/suppressed/message"),
            ("diagnosticCode", "/data/suppressed/diagnosticCode/0"),
        ],
        EventKind::Scheduled | EventKind::Sent | EventKind::Delayed | EventKind::Delivered | EventKind::Complained => {
            &[]
        }
    }
}

/// Maps Resend's event name, without `email.`, to our event type.
fn event_type_of(word: &str) -> Option<EventKind> {
    Some(match word {
        "scheduled" => EventKind::Scheduled,
        "sent" => EventKind::Sent,
        "delivery_delayed" => EventKind::Delayed,
        "delivered" => EventKind::Delivered,
        "opened" => EventKind::Opened,
        "clicked" => EventKind::Clicked,
        "failed" => EventKind::Failed,
        "suppressed" => EventKind::Suppressed,
        "bounced" => EventKind::Bounced,
        "complained" => EventKind::Complained,
        _ => return None,
    })
}

/// A bounce counts as permanent only if Resend states it, because a permanent bounce suppresses the recipient.
fn bounce_kind(data: &Map<String, Json>) -> BounceKind {
    let kind = data
        .get("bounce")
        .and_then(|bounce| bounce.get("type"))
        .and_then(Json::as_str);
    BounceKind::ALL
        .into_iter()
        .find(|candidate| kind.is_some_and(|kind| kind.eq_ignore_ascii_case(candidate.as_str())))
        .unwrap_or(BounceKind::Undetermined)
}

/// Whether a bounce is a real rejection. An out-of-office reply also arrives as a bounce, with the subtype `General`
/// and no SMTP diagnostic.
fn is_refusal(bounce: &Json) -> bool {
    let subtype = bounce.get("subType").and_then(Json::as_str);
    let codes = bounce.get("diagnosticCode").and_then(Json::as_array);
    let mut codes = codes.into_iter().flatten().filter_map(Json::as_str);
    subtype.is_some_and(|subtype| !subtype.eq_ignore_ascii_case("General"))
        || codes.any(|code| code.to_ascii_lowercase().starts_with("smtp"))
}

/// A time as the provider writes it: RFC 3339, and in older events the form of its database,
/// `2023-04-03 22:13:42.674981+00`.
fn event_time(text: &str) -> Option<Millis> {
    if let Ok(at) = Millis::parse_rfc3339(text) {
        return Some(at);
    }
    let (date, time) = text.split_once(' ')?;
    let offset_lacks_minutes = match time.as_bytes() {
        [.., b'+' | b'-', tens, ones] => tens.is_ascii_digit() && ones.is_ascii_digit(),
        _ => false,
    };
    let minutes = if offset_lacks_minutes { ":00" } else { "" };
    Millis::parse_rfc3339(&format!("{date}T{time}{minutes}")).ok()
}

/// The value of a tag. Sent as a list of names and values, tags come back as an object; both are read.
fn tag<'a>(data: &'a Map<String, Json>, name: &str) -> Option<&'a str> {
    match data.get("tags")? {
        Json::Object(tags) => tags.get(name)?.as_str(),
        Json::Array(tags) => find_named_value(tags, TAGS_LOOKED_AT_MAX, |other| other == name),
        Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => None,
    }
}

/// The value of a header, whatever the case of its name.
fn header<'a>(data: &'a Map<String, Json>, name: &str) -> Option<&'a str> {
    let name_matches = |other: &str| other.eq_ignore_ascii_case(name);
    match data.get("headers")? {
        Json::Object(headers) => headers
            .iter()
            .take(HEADERS_LOOKED_AT_MAX)
            .find_map(|(other, value)| value.as_str().filter(|_| name_matches(other))),
        Json::Array(headers) => find_named_value(headers, HEADERS_LOOKED_AT_MAX, name_matches),
        Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => None,
    }
}

/// The first value in a list of `{name, value}` whose name fits; entries of another form are skipped.
fn find_named_value(list: &[Json], looked_at_max: usize, name_matches: impl Fn(&str) -> bool) -> Option<&str> {
    list.iter().take(looked_at_max).find_map(|entry| {
        let name = entry.get("name")?.as_str()?;
        let value = entry.get("value")?.as_str()?;
        name_matches(name).then_some(value)
    })
}

#[cfg(test)]
mod tests;
