//! Parses Resend's responses to `GET /emails/{id}` and `GET /emails`. Sealpost makes these look-ups when it is unknown
//! whether Resend accepted a mail.

use serde_json::Value as Json;

use super::classify::classify;
use crate::mail::id::is_message_id;
use crate::mail::message::recipients::RECIPIENTS_MAX;
use crate::mail::message::tags::{ENVIRONMENT_TAG, OUTBOX_ID_TAG};
use crate::mail::time::Millis;
use crate::ports::CallResult;
use crate::provider::look_up::{LookUpResult, Page, ProviderRecord};
use crate::provider::response::ProviderResponse;

/// The page size, which is Resend's maximum.
pub(super) const PAGE_MAILS: usize = 100;

/// Parses the response to `GET /emails/{id}`.
pub(super) fn mail(response: &CallResult, now: Millis) -> LookUpResult<ProviderRecord> {
    parse_response(response, now, |json| {
        parse_record(json).filter(|mail| !mail.id.is_empty())
    })
}

/// Parses the response to `GET /emails`.
pub(super) fn page(response: &CallResult, now: Millis) -> LookUpResult<Page> {
    parse_response(response, now, |json| {
        let items = json.get("data")?.as_array()?;
        let mut page = Page {
            has_more: json.get("has_more").and_then(Json::as_bool).unwrap_or(false),
            ..Page::default()
        };
        for item in items.iter().take(PAGE_MAILS) {
            let record = parse_record(item).filter(|mail| !mail.id.is_empty());
            // An entry without an id is dropped. One without a time is kept, but also counts as unreadable.
            if record.as_ref().is_none_or(|mail| mail.created_at.is_none()) {
                page.unreadable = page.unreadable.saturating_add(1);
            }
            page.mails.extend(record);
        }
        Some(page)
    })
}

/// Parses a successful response's JSON with the given function, or classifies the error. `NotNow` means that the
/// look-up failed and may be retried; `Restricted` that the API key may not read mails.
fn parse_response<T>(
    response: &CallResult,
    now: Millis,
    parse_json: impl FnOnce(&Json) -> Option<T>,
) -> LookUpResult<T> {
    let (status, body) = match response {
        CallResult::Response { status, body, .. } => (*status, body.as_deref()),
        CallResult::TimedOut | CallResult::Disconnected => return LookUpResult::NotNow,
    };
    if (200..=299).contains(&status) {
        return body
            .and_then(|bytes| serde_json::from_slice::<Json>(bytes).ok())
            .as_ref()
            .and_then(parse_json)
            .map_or(LookUpResult::NotNow, LookUpResult::Found);
    }
    if status == 404 {
        return LookUpResult::NotFound;
    }
    match classify(response, now) {
        ProviderResponse::Throttled { wait, .. } => LookUpResult::Throttled(wait),
        // Resend's documentation gives each of these statuses for a bad API key.
        ProviderResponse::Misconfigured { .. } if matches!(status, 400 | 401 | 403) => LookUpResult::Restricted,
        ProviderResponse::Accepted { .. }
        | ProviderResponse::Refused { .. }
        | ProviderResponse::Malformed { .. }
        | ProviderResponse::Declined { .. }
        | ProviderResponse::Unexplained { .. }
        | ProviderResponse::Unavailable { .. }
        | ProviderResponse::Misconfigured { .. }
        | ProviderResponse::InProgress { .. }
        | ProviderResponse::PayloadConflict
        | ProviderResponse::Ambiguous { .. } => LookUpResult::NotNow,
    }
}

fn parse_record(json: &Json) -> Option<ProviderRecord> {
    let members = json.as_object()?;
    let text = |name: &str| members.get(name).and_then(Json::as_str).map(str::to_owned);
    let tag = |name: &str| members.get("tags").and_then(|tags| read_tag(tags, name));
    Some(ProviderRecord {
        id: text("id").filter(|id| is_message_id(id)).unwrap_or_default(),
        to: match members.get("to") {
            Some(Json::String(one)) => vec![one.clone()],
            Some(Json::Array(many)) => many
                .iter()
                .take(RECIPIENTS_MAX)
                .filter_map(Json::as_str)
                .map(str::to_owned)
                .collect(),
            Some(Json::Null | Json::Bool(_) | Json::Number(_) | Json::Object(_)) | None => Vec::new(),
        },
        subject: text("subject"),
        created_at: text("created_at").and_then(|time| read_time(&time)),
        outbox_id: tag(OUTBOX_ID_TAG),
        environment: tag(ENVIRONMENT_TAG),
        message_id: text("message_id"),
        has_tags: match members.get("tags") {
            Some(Json::Array(tags)) => !tags.is_empty(),
            Some(Json::Object(tags)) => !tags.is_empty(),
            Some(Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_)) | None => false,
        },
    })
}

/// Tags are sent as a list of names and values, and come back as that or as one object.
fn read_tag(tags: &Json, name: &str) -> Option<String> {
    match tags {
        Json::Object(members) => members.get(name)?.as_str().map(str::to_owned),
        Json::Array(list) => list
            .iter()
            .find(|tag| tag.get("name").and_then(Json::as_str) == Some(name))?
            .get("value")?
            .as_str()
            .map(str::to_owned),
        Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => None,
    }
}

/// The provider writes `2023-04-03 22:13:42.674981+00`; RFC 3339 is read as well.
fn read_time(text: &str) -> Option<Millis> {
    let text = text.trim().replacen(' ', "T", 1);
    if let Ok(at) = Millis::parse_rfc3339(&text) {
        return Some(at);
    }
    // An offset of whole hours, without its minutes.
    let hours = text.rsplit(['+', '-']).next()?;
    (hours.len() == 2)
        .then(|| Millis::parse_rfc3339(&format!("{text}:00")).ok())
        .flatten()
}

#[cfg(test)]
mod tests;
