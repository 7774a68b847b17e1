//! Classifies Resend's response to a send, using the table in `rules.rs`. The principles are:
//!
//! - A mail is refused permanently only if the error's name or message blames it, or the status is 413. Any other JSON
//!   error, and the statuses 422 and 451, prove only that the mail was not accepted.
//! - An unlisted 4xx with a proxy's page or an incomplete body proves nothing. The request is retried with the same
//!   idempotency key, which is safe and reveals the reason.
//! - A mail is accepted only if the response has a message id. A 2xx without one is retried with the same key, and
//!   Resend then returns the original id.
//!
//! The result contains only a [`ProviderCode`], never Resend's own error name or message.

use core::time::Duration;

use serde_json::Value as Json;

use super::rules::{Classification, MALFORMED_WORDS, RULES, Rule};
use crate::mail::codes::provider::ProviderCode;
use crate::mail::time::Millis;
use crate::ports::CallResult;
use crate::provider::json::{response_json, text_at};
use crate::provider::keywords::Words;
use crate::provider::response::{
    ProviderResponse, QUOTA_WAIT, ThrottleKind, UNEXPLAINED, ambiguous, misconfigured, refused,
};
use crate::provider::retry_after;

/// The wait after a rate limit error without `Retry-After`. Resend's limit is per second.
const RATE_WAIT_DEFAULT: Duration = Duration::from_secs(1);
/// The default wait while an earlier request with the same key is still running. Most calls finish within it.
const IN_PROGRESS_WAIT_DEFAULT: Duration = Duration::from_secs(5);
/// How many bytes of an error's message are examined. All known messages are shorter.
const MESSAGE_BYTES_MAX: usize = 1024;

/// Classifies one response. `now` converts a date in `Retry-After` into a wait.
pub fn classify(response: &CallResult, now: Millis) -> ProviderResponse {
    let status = match response {
        CallResult::TimedOut => return ambiguous(ProviderCode::TimedOut),
        CallResult::Disconnected => return ambiguous(ProviderCode::Disconnected),
        CallResult::Response { status, .. } => *status,
    };
    let json = response_json(response);
    if (200..=299).contains(&status) {
        return ProviderResponse::from_message_id(text_at(&json, "/id"));
    }
    let error = ErrorBody::read(&json);
    let Some(rule) = RULES.iter().find(|rule| rule_matches(rule, status, &error)) else {
        return ambiguous(ProviderCode::StatusUnexpected);
    };
    // Suppose that a call timed out, and its retry is now refused. Usually the first call may still have sent the mail.
    // But an error such as a missing `subject` depends only on the request's bytes, so the first call cannot have been
    // accepted either. `Malformed` reports that certainty.
    if let Classification::MailAtFault(code) | Classification::FaultUnclear(code) = rule.classification
        && is_malformed(status, &error)
    {
        return ProviderResponse::Malformed { code };
    }
    let requested_wait = response
        .header(retry_after::HEADER)
        .and_then(|header| retry_after::parse(header, now));
    apply(rule.classification, &Words::of(&error.message), requested_wait)
}

/// The parts of an error body that the rules match on.
struct ErrorBody<'a> {
    /// The body is a JSON object: the provider's application wrote it.
    is_object: bool,
    name: &'a str,
    /// Lower case and cut to [`MESSAGE_BYTES_MAX`].
    message: String,
}

impl<'a> ErrorBody<'a> {
    fn read(json: &'a Json) -> Self {
        let text = |pointer| text_at(json, pointer).unwrap_or_default();
        // The cut may split a character, which is harmless because the rules match only ASCII text.
        let message = text("/message").bytes().take(MESSAGE_BYTES_MAX).collect::<Vec<u8>>();
        Self {
            is_object: json.is_object(),
            name: text("/name"),
            message: String::from_utf8_lossy(&message).to_ascii_lowercase(),
        }
    }
}

fn rule_matches(rule: &Rule, status: u16, body: &ErrorBody<'_>) -> bool {
    (rule.from..=rule.to).contains(&status)
        && rule.name.is_none_or(|name| name == body.name)
        && rule.message_contains.is_none_or(|words| body.message.contains(words))
        && (!rule.needs_json_body || body.is_object)
}

/// Whether the error comes from Resend's field validation, which depends only on the request.
fn is_malformed(status: u16, body: &ErrorBody<'_>) -> bool {
    matches!(status, 400 | 422) && MALFORMED_WORDS.iter().any(|words| body.message.contains(words))
}

/// Combines a rule's classification with the keywords in the error's message. The keywords matter in two cases:
///
/// - `MailAtFault`: the status or the error's name blames the mail. It is refused permanently, unless the message
///   points to our account.
/// - `FaultUnclear`: the mail is refused permanently only if the message blames it.
///
/// If it is not refused, the result is `UNEXPLAINED`, which keeps the mail for a retry. Otherwise one fault of our
/// account could fail every waiting mail.
fn apply(classification: Classification, words: &Words, requested_wait: Option<Duration>) -> ProviderResponse {
    // "Limit" and "exceed" usually point to our account's quota. With `MailAtFault` they refer to a limit on the mail,
    // such as its size, so they are ignored.
    let message_points_to_account = words.without("limit|exceed").may_blame_our_account();
    // An invalid `from` does not count, because our account's configuration may be the cause.
    let message_blames_mail = words.blames_mail() && !words.contains_any("from field");
    match classification {
        Classification::MailAtFault(code) if !message_points_to_account => refused(code),
        Classification::FaultUnclear(code) if message_blames_mail => refused(code),
        Classification::MailAtFault(_) | Classification::FaultUnclear(_) => UNEXPLAINED,
        Classification::RefusedForNow(code) => ProviderResponse::Declined { code },
        Classification::Misconfigured(code) => misconfigured(code),
        Classification::Throttle(kind) => ProviderResponse::Throttled {
            kind,
            wait: match kind {
                ThrottleKind::Rate => requested_wait.unwrap_or(RATE_WAIT_DEFAULT),
                // `Retry-After` is ignored for quotas, because it may refer to the rate limit.
                ThrottleKind::Day | ThrottleKind::Month => QUOTA_WAIT,
            },
        },
        Classification::InProgress => ProviderResponse::InProgress {
            wait: requested_wait.unwrap_or(IN_PROGRESS_WAIT_DEFAULT),
        },
        Classification::PayloadConflict => ProviderResponse::PayloadConflict,
        Classification::Ambiguous(code) => ProviderResponse::Ambiguous {
            code,
            wait: requested_wait,
        },
    }
}

#[cfg(test)]
mod tests;

#[cfg(test)]
mod malformed_tests {
    use super::*;

    const FORMAT: &str =
        "The email address needs to follow the `email@example.com` or `Name <email@example.com>` format.";

    #[test]
    fn only_field_validation_errors_are_malformed() {
        let (to, from) = (
            format!("Invalid `to` field. {FORMAT}"),
            format!("Invalid `from` field. {FORMAT}"),
        );
        for (status, name, message, expected) in [
            (422, "validation_error", to.as_str(), true),
            (400, "validation_error", &to, true),
            (422, "invalid_from_address", &from, true),
            (422, "missing_required_field", "Missing `subject` field.", true),
            (422, "invalid_from_address", "Invalid `from` field.", false),
            (422, "validation_error", "The domain is invalid", false),
            (422, "validation_error", "", false),
            (422, "invalid_attachment", "The attachment could not be fetched.", false),
            (400, "validation_error", "API key is invalid", false),
            (403, "validation_error", &to, false),
            (413, "", "", false),
            (451, "security_error", &to, false),
            (500, "application_error", &to, false),
        ] {
            let response = CallResult::Response {
                status,
                headers: Vec::new(),
                body: Some(
                    serde_json::json!({ "name": name, "message": message })
                        .to_string()
                        .into_bytes(),
                ),
            };
            let is_malformed = matches!(classify(&response, Millis::new(0)), ProviderResponse::Malformed { .. });
            assert_eq!(is_malformed, expected, "{status} {message}");
        }
    }
}
