//! Parses the body of a Resend webhook event, after its signature has been verified.
//!
//! Resend adds, omits and changes members without versioning, so parsing is lenient: unknown members are ignored, and a
//! member of an unexpected type counts as missing. The event's time and recipient are never guessed.
//!
//! This uses plain `serde_json`. The strict parser for apps' requests ([`crate::mail::json`]) would reject duplicate
//! names, deep nesting or long numbers even in ignored members. Size is bounded by [`BODY_BYTES_MAX`], and depth by
//! `serde_json`'s limit of 128 levels.

use serde_json::Value as Json;

use super::event_recipient::recipients;
use crate::mail::delivery::{BounceKind, DeliveryEvent, EventKind, ParsedEvent};
use crate::mail::id::{could_be_generated_here, is_outbox_id, is_provider_message_id, parse_message_id_header};
use crate::mail::message::address;
use crate::mail::message::headers::MESSAGE_ID;
use crate::mail::message::tags::{self, ENVIRONMENT_TAG, OUTBOX_ID_TAG};
use crate::mail::time::Millis;
use crate::provider::json::{array_at, as_list, text_at, value_at};
use crate::provider::webhook::{ForeignEvent, TIME_INVALID, TYPE_UNKNOWN, UNREADABLE, UnlabelledMail, WITHOUT_MAIL};

/// The maximum body size. A real event has a few kilobytes, and parsed JSON can need many times its size in memory.
pub(super) const BODY_BYTES_MAX: usize = 512 * 1024;
/// How many of an event's tags, or of its headers, are searched. Our mails have at most 75 tags, and few headers.
const ENTRIES_MAX: usize = 100;

/// The prefix of event types that concern a mail.
const MAIL_PREFIX: &str = "email.";
/// The prefixes of event types that do not concern a mail.
const OTHER_PREFIXES: [&str; 3] = ["contact.", "domain.", "suppression."];
/// The event type for an inbound mail.
const RECEIVED: &str = "email.received";

/// Parses an event. `environment` is this deployment's; it is needed because deployments that share a Resend account
/// receive each other's events.
pub(super) fn read(body: &[u8], environment: &str) -> ParsedEvent {
    if body.len() > BODY_BYTES_MAX {
        return UNREADABLE;
    }
    let event: Json = serde_json::from_slice(body).unwrap_or_default();
    let Some(kind) = text_at(&event, "/type") else {
        return UNREADABLE;
    };
    if kind == RECEIVED || OTHER_PREFIXES.iter().any(|prefix| kind.starts_with(prefix)) {
        return ParsedEvent::NotAboutAMail;
    }
    let data = value_at(&event, "/data");
    // Sealpost *labels* each mail with its id and environment twice: in tags, and in the `Message-ID` as a fallback.
    // Resend repeats both in its events. Tag values are sent escaped, which `tags::restore` undoes.
    let (header_id, header_environment) = message_id_header(data).and_then(parse_message_id_header).unzip();
    let environment_tag = tag(data, ENVIRONMENT_TAG);
    // The environment is checked first, so that a faulty event is reported only by the deployment that sent the mail.
    let is_other_environment = match environment_tag {
        Some(value) => tags::restore(value).as_deref() != Some(environment),
        None => header_environment.is_some_and(|other| other != environment),
    };
    if is_other_environment {
        return ParsedEvent::OtherEnvironment;
    }
    let tagged_id = tag(data, OUTBOX_ID_TAG)
        .and_then(tags::restore)
        .filter(|id| is_outbox_id(id))
        .or_else(|| header_id.map(str::to_owned));
    let is_ours = tagged_id.is_some() || environment_tag.is_some();
    let Some(event_type) = kind.strip_prefix(MAIL_PREFIX).and_then(event_type_of) else {
        // Ignore an unknown event type about another program's mail, instead of storing it for an operator.
        return if is_ours {
            TYPE_UNKNOWN
        } else {
            ParsedEvent::NotAboutAMail
        };
    };
    let Some(at) = created_at(&event) else {
        return TIME_INVALID;
    };
    // Our tag alone identifies the mail but proves no acceptance; that needs the provider's id.
    let Some(message_id) = text_at(data, "/email_id").filter(|id| is_provider_message_id(id)) else {
        return WITHOUT_MAIL;
    };
    let is_bounce = event_type == EventKind::Bounced;
    ParsedEvent::Delivery(DeliveryEvent {
        event_type,
        bounce: is_bounce.then(|| bounce_kind(data)),
        is_refusal: is_bounce && is_refusal(data),
        at,
        message_id: message_id.to_owned(),
        tagged_id,
        recipients: recipients(data, event_type),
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
    let event_type = text_at(&event, "/type")?;
    let is_sent_mail = event_type.starts_with(MAIL_PREFIX) && event_type != RECEIVED;
    let data = value_at(&event, "/data");
    if is_sent_mail && has_label(data) {
        return None;
    }
    // A Resend broadcast is never one of our mails.
    let may_be_ours = is_sent_mail && value_at(data, "/broadcast_id").is_null();
    Some(ForeignEvent {
        event_type: event_type.to_owned(),
        mail: if may_be_ours { unlabelled_mail(data) } else { None },
    })
}

/// Reads the fields that could still match an event to one of our mails.
fn unlabelled_mail(data: &Json) -> Option<UnlabelledMail> {
    let to = as_list(data.get("to")?).first()?.as_str()?;
    Some(UnlabelledMail {
        message_id: text_at(data, "/email_id")?.to_owned(),
        to: address::parse(to).ok()?,
        subject: text_at(data, "/subject")?.to_owned(),
        created_at: created_at(data),
    })
}

/// Whether a mail has a tag or `Message-ID` from any Sealpost deployment. Other programs write similar headers, so the
/// id's format is checked too.
fn has_label(data: &Json) -> bool {
    let header = message_id_header(data).and_then(parse_message_id_header);
    tag(data, OUTBOX_ID_TAG).or(tag(data, ENVIRONMENT_TAG)).is_some()
        || header.is_some_and(|(id, _)| could_be_generated_here(id))
}

/// Lists the details that an event of this type may have, such as a bounce's message: each one's name, and the JSON
/// pointer to it in the event.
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
fn bounce_kind(data: &Json) -> BounceKind {
    let kind = text_at(data, "/bounce/type").unwrap_or_default();
    BounceKind::of(&kind.to_ascii_lowercase()).unwrap_or(BounceKind::Undetermined)
}

/// Whether a bounce is a real rejection. An out-of-office reply also arrives as a bounce, with the subtype `General`
/// and no SMTP diagnostic.
fn is_refusal(data: &Json) -> bool {
    let subtype = text_at(data, "/bounce/subType");
    let mut codes = array_at(data, "/bounce/diagnosticCode").iter().filter_map(Json::as_str);
    subtype.is_some_and(|subtype| !subtype.eq_ignore_ascii_case("General"))
        || codes.any(|code| code.to_ascii_lowercase().starts_with("smtp"))
}

/// Reads the time of an event or a mail. The parser also accepts Resend's older form, `2023-04-03 22:13:42.674981+00`.
fn created_at(json: &Json) -> Option<Millis> {
    Millis::parse_rfc3339(text_at(json, "/created_at")?).ok()
}

/// The value of a tag. Sent as a list of names and values, tags come back as an object; both are read.
fn tag<'a>(data: &'a Json, name: &str) -> Option<&'a str> {
    let tags = data.get("tags")?;
    match tags.as_array() {
        Some(list) => find_named_value(list, |other| other == name),
        None => tags.get(name)?.as_str(),
    }
}

/// The mail's `Message-ID`. Like tags, the headers can be a list or an object.
fn message_id_header(data: &Json) -> Option<&str> {
    let name_matches = |name: &str| name.eq_ignore_ascii_case(MESSAGE_ID);
    let headers = data.get("headers")?;
    if let Some(list) = headers.as_array() {
        return find_named_value(list, name_matches);
    }
    headers
        .as_object()?
        .iter()
        .take(ENTRIES_MAX)
        .filter(|(name, _)| name_matches(name))
        .find_map(|(_, value)| value.as_str())
}

/// The first value in a list of `{name, value}` whose name matches; entries of another form are skipped.
fn find_named_value(list: &[Json], name_matches: impl Fn(&str) -> bool) -> Option<&str> {
    list.iter()
        .take(ENTRIES_MAX)
        .filter(|entry| text_at(entry, "/name").is_some_and(&name_matches))
        .find_map(|entry| text_at(entry, "/value"))
}

#[cfg(test)]
mod tests;
