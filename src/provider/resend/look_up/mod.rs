//! Parses Resend's responses to `GET /emails/{id}` and `GET /emails`. Sealpost makes these look-ups when it is unknown
//! whether Resend accepted a mail.

use serde_json::Value as Json;

use super::classify::classify;
use crate::mail::id::is_provider_message_id;
use crate::mail::message::recipients::RECIPIENTS_MAX;
use crate::mail::message::tags::{ENVIRONMENT_TAG, OUTBOX_ID_TAG};
use crate::mail::time::Millis;
use crate::ports::CallResult;
use crate::provider::json::{as_list, response_json, text_at, value_at};
use crate::provider::look_up::{LookUpResult, Page, ProviderRecord};
use crate::provider::response::ProviderResponse;

/// The page size, which is Resend's maximum.
pub(super) const PAGE_MAILS: usize = 100;

/// Parses the response to `GET /emails/{id}`.
pub(super) fn mail(response: &CallResult, now: Millis) -> LookUpResult<ProviderRecord> {
    parse_response(response, now, parse_record)
}

/// Parses the response to `GET /emails`.
pub(super) fn page(response: &CallResult, now: Millis) -> LookUpResult<Page> {
    parse_response(response, now, |json| {
        let items = json.get("data")?.as_array()?;
        let mut page = Page {
            has_more: value_at(json, "/has_more").as_bool() == Some(true),
            ..Page::default()
        };
        for item in items.iter().take(PAGE_MAILS) {
            let record = parse_record(item);
            // An entry without an id or a time could be the mail that is being searched for. Count it, so that the
            // search does not claim to have checked every record. An entry that has an id is still returned.
            if record.as_ref().is_none_or(|mail| mail.created_at.is_none()) {
                page.unreadable += 1;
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
    let status = response.status();
    if matches!(status, Some(200..=299)) {
        return parse_json(&response_json(response)).map_or(LookUpResult::NotNow, LookUpResult::Found);
    }
    if status == Some(404) {
        return LookUpResult::NotFound;
    }
    match classify(response, now) {
        ProviderResponse::Throttled { wait, .. } => LookUpResult::Throttled(wait),
        // Resend's documentation gives each of these statuses for a bad API key.
        ProviderResponse::Misconfigured { .. } if matches!(status, Some(400 | 401 | 403)) => LookUpResult::Restricted,
        ProviderResponse::Accepted { .. }
        | ProviderResponse::Refused { .. }
        | ProviderResponse::Malformed { .. }
        | ProviderResponse::Declined { .. }
        | ProviderResponse::Unexplained { .. }
        | ProviderResponse::Unavailable { .. }
        | ProviderResponse::Misconfigured { .. }
        | ProviderResponse::InProgress { .. }
        | ProviderResponse::Ambiguous { .. }
        | ProviderResponse::PayloadConflict => LookUpResult::NotNow,
    }
}

/// Parses the record of one mail. Returns `None` if it has no valid id.
fn parse_record(json: &Json) -> Option<ProviderRecord> {
    let text = |pointer| text_at(json, pointer).map(str::to_owned);
    let recipients = as_list(value_at(json, "/to")).iter().take(RECIPIENTS_MAX);
    let tags = value_at(json, "/tags");
    Some(ProviderRecord {
        id: text("/id").filter(|id| is_provider_message_id(id))?,
        to: recipients.filter_map(Json::as_str).map(str::to_owned).collect(),
        subject: text("/subject"),
        created_at: text_at(json, "/created_at").and_then(read_time),
        outbox_id: read_tag(tags, OUTBOX_ID_TAG),
        environment: read_tag(tags, ENVIRONMENT_TAG),
        message_id: text("/message_id"),
        has_tags: tags.as_array().is_some_and(|list| !list.is_empty())
            || tags.as_object().is_some_and(|members| !members.is_empty()),
    })
}

/// Tags are sent as a list of names and values, and come back as that or as one object.
fn read_tag(tags: &Json, name: &str) -> Option<String> {
    let value = match tags.as_array() {
        Some(list) => list.iter().find(|tag| value_at(tag, "/name") == name)?.get("value")?,
        None => tags.get(name)?,
    };
    value.as_str().map(str::to_owned)
}

/// The provider writes `2023-04-03 22:13:42.674981+00`; RFC 3339 is read as well.
fn read_time(text: &str) -> Option<Millis> {
    Millis::parse_rfc3339(&text.trim().replacen(' ', "T", 1)).ok()
}

#[cfg(test)]
mod tests;
