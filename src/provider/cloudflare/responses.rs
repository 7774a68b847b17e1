//! Classifies the result or exception of Cloudflare's sending binding as accepted, refused, throttled, misconfigured,
//! or ambiguous (the mail may have been sent).

use core::time::Duration;

use crate::mail::codes::provider::ProviderCode as Code;
use crate::mail::id::stored_message_id;
use crate::ports::CallResult;
use crate::provider::BINDING_MISSING;
use crate::provider::json::response_json;
use crate::provider::keywords::Words;
use crate::provider::response::{
    OVER_DAILY_QUOTA, ProviderResponse, ThrottleKind, UNEXPLAINED, ambiguous, misconfigured, refused,
};

/// The wait after a rate limit error, for which Cloudflare gives no retry time. An urgent mail waits this long too.
const RATE_WAIT: Duration = Duration::from_secs(3);

/// Classifies one call. The Worker passes a result as JSON with `messageId`, and an exception as JSON with `code` and
/// `message`.
pub(super) fn classify(response: &CallResult) -> ProviderResponse {
    let json = match response {
        CallResult::TimedOut => return ambiguous(Code::TimedOut),
        CallResult::Disconnected => return ambiguous(Code::Disconnected),
        CallResult::Response { .. } => response_json(response),
    };
    let text = |name: &str| json.get(name)?.as_str();
    let code = text("code").or_else(|| text("message").and_then(code_from_message));
    let words = Words::of(text("message").unwrap_or_default());
    match (text("messageId").and_then(stored_message_id), code) {
        (Some(message_id), _) => ProviderResponse::Accepted { message_id },
        // This code is generic. If its message has keywords such as "account" or "quota", the mail may not be at fault,
        // so it is kept for a retry (`Unexplained`) instead of failed.
        (None, Some("E_VALIDATION_ERROR")) if words.may_blame_our_account() && !words.blames_size() => UNEXPLAINED,
        (None, Some(code)) => classify_error_code(code),
        // An exception without a code, such as "Network connection lost".
        (None, None) if text("message").is_some() => ambiguous(Code::Disconnected),
        (None, None) => ambiguous(Code::ResponseWithoutId),
    }
}

/// Derives a code for an error without one, if its message proves that nothing was sent.
///
/// Miniflare, the local runtime, throws "… not allowed" for addresses outside the binding's allow lists. "Does not
/// implement the method" means that `EMAIL` is a service binding instead of a mail binding.
fn code_from_message(message: &str) -> Option<&'static str> {
    let is_not_allowed = |beginning| message.starts_with(beginning) && message.ends_with(" not allowed");
    if is_not_allowed("email to ") {
        Some("E_RECIPIENT_NOT_ALLOWED")
    } else if is_not_allowed("email from ") {
        Some("E_SENDER_NOT_VERIFIED")
    } else {
        message
            .contains("does not implement the method \"send\"")
            .then_some(BINDING_MISSING)
    }
}

/// Classifies an error code. The codes come from Cloudflare's Workers API documentation, except for five that older
/// copies of it lack, which were seen in public projects.
fn classify_error_code(code: &str) -> ProviderResponse {
    match code {
        "E_VALIDATION_ERROR" => refused(Code::ValidationError),
        "E_FIELD_MISSING" => refused(Code::MissingRequiredField),
        "E_TOO_MANY_RECIPIENTS" => refused(Code::InvalidParameter),
        "E_CONTENT_TOO_LARGE" => refused(Code::RequestTooLarge),
        "E_RECIPIENT_SUPPRESSED" => refused(Code::SuppressedByProvider),
        "E_TOO_MANY_ATTACHMENTS" => refused(Code::InvalidAttachment),
        // Until a domain is onboarded, and on the free plan, every recipient that is not verified gets one of these.
        "E_RECIPIENT_NOT_ALLOWED" | "E_RECIPIENT_PLAN_RESTRICTED" => misconfigured(Code::TestingRecipient),
        "E_EMAIL_SENDING_NOT_READY" => misconfigured(Code::SendingNotReady),
        "E_ACCOUNT_SUSPENDED" => misconfigured(Code::AccountSuspended),
        BINDING_MISSING => misconfigured(Code::EndpointWrong),
        "E_SENDER_NOT_VERIFIED" | "E_SENDER_DOMAIN_NOT_AVAILABLE" | "E_SENDER_DOMAIN_NOT_CONFIGURED" => {
            misconfigured(Code::DomainNotVerified)
        }
        "E_RATE_LIMIT_EXCEEDED" => ProviderResponse::Throttled {
            kind: ThrottleKind::Rate,
            wait: RATE_WAIT,
        },
        "E_DAILY_LIMIT_EXCEEDED" => OVER_DAILY_QUOTA,
        "E_INTERNAL_SERVER_ERROR" => ambiguous(Code::InternalServerError),
        // Delivery to a recipient failed, but the error does not show whether the mail was accepted first.
        "E_DELIVERY_FAILED" => ambiguous(Code::UnclearDelivery),
        _ if code.starts_with("E_HEADER") => refused(Code::InvalidParameter),
        _ => ambiguous(Code::StatusUnexpected),
    }
}
