//! The table that classifies Resend's error responses by status, error name and message. The first matching rule
//! applies, so specific rules come before general ones.
//!
//! Resend's documentation disagrees with itself on the status for a bad API key (400, 401 or 403), so some rules match
//! on the message. Messages are compared in lower case.

use self::Classification::{
    Ambiguous, FaultUnclear, InProgress, MailAtFault, Misconfigured, PayloadConflict, RefusedForNow, Throttle,
};
use crate::mail::codes::provider::ProviderCode as Code;
use crate::provider::response::ThrottleKind;

/// The result of a rule. `classify` turns it into a `ProviderResponse` and adds the wait.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Classification {
    /// The status or error name blames this mail. It is refused permanently, unless the message mentions our account.
    MailAtFault(Code),
    /// The mail was not accepted. It is refused permanently only if the message blames it.
    FaultUnclear(Code),
    /// This mail is refused, but a retry may succeed.
    RefusedForNow(Code),
    /// Our set-up is wrong, and a person must act.
    Misconfigured(Code),
    /// A rate limit or quota was exceeded.
    Throttle(ThrottleKind),
    /// An earlier request with this idempotency key is still running.
    InProgress,
    /// The idempotency key was already used with a different body.
    PayloadConflict,
    /// The mail may have been accepted.
    Ambiguous(Code),
}

/// One rule of the table. All its conditions must match.
#[derive(Debug)]
pub(crate) struct Rule {
    /// The lowest matching status.
    pub(crate) from: u16,
    /// The highest matching status.
    pub(crate) to: u16,
    /// The `name` that the error must have, if any.
    pub(crate) name: Option<&'static str>,
    /// Lower-case text that the error's `message` must contain, if any.
    pub(crate) message_contains: Option<&'static str>,
    /// Whether the body must be a JSON object.
    pub(crate) needs_json_body: bool,
    /// The result if the rule matches.
    pub(crate) classification: Classification,
}

/// Matches one status, with any body.
const fn by_status(status: u16, classification: Classification) -> Rule {
    by_status_range(status, status, classification)
}

/// Matches a range of statuses, with any body.
const fn by_status_range(from: u16, to: u16, classification: Classification) -> Rule {
    Rule {
        from,
        to,
        name: None,
        message_contains: None,
        needs_json_body: false,
        classification,
    }
}

/// Matches a status and an error name.
const fn by_error_name(status: u16, name: &'static str, classification: Classification) -> Rule {
    Rule {
        name: Some(name),
        ..by_status(status, classification)
    }
}

/// Matches a status and a part of the message.
const fn message_contains(status: u16, words: &'static str, classification: Classification) -> Rule {
    Rule {
        message_contains: Some(words),
        ..by_status(status, classification)
    }
}

/// Matches a range of statuses if the body is a JSON object, which shows that Resend wrote it rather than a proxy.
const fn needs_json_body(from: u16, to: u16, classification: Classification) -> Rule {
    Rule {
        needs_json_body: true,
        ..by_status_range(from, to, classification)
    }
}

/// The message for a recipient that a test-only account may not mail. The error has the same status and name as for an
/// unverified domain, but here some recipients are still accepted.
const TESTING_WORDS: &str = "only send testing emails to your own email address";

/// Messages which show that the request itself is invalid, so that earlier calls with the same bytes cannot have been
/// accepted either.
///
/// The error's name cannot show this: `validation_error` also covers keys and domains, and `invalid_attachment` covers
/// a URL that may have worked before.
pub(crate) const MALFORMED_WORDS: [&str; 9] = [
    "invalid `to` field",
    "invalid `cc` field",
    "invalid `bcc` field",
    "invalid `reply_to` field",
    // A sender can also be invalid for this account only, so match the reason too.
    "invalid `from` field. the email address needs to follow",
    "missing `from` field",
    "missing `to` field",
    "missing `subject` field",
    "missing `html` or `text` field",
];

/// The table.
pub(crate) static RULES: &[Rule] = &[
    // A redirect means that our URL is wrong, and that nothing was accepted.
    by_status_range(300, 399, Misconfigured(Code::EndpointWrong)),
    // 400: either the API key or the mail is invalid. An unreadable body proves nothing.
    message_contains(400, "api key is invalid", Misconfigured(Code::InvalidApiKey)),
    // The API key is restricted to an unverified domain, so every sender would fail.
    message_contains(
        400,
        "with your api key is not verified",
        Misconfigured(Code::RestrictedApiKey),
    ),
    by_error_name(400, "invalid_api_key", Misconfigured(Code::InvalidApiKey)),
    by_error_name(400, "missing_api_key", Misconfigured(Code::MissingApiKey)),
    by_error_name(400, "invalid_idempotency_key", MailAtFault(Code::InvalidIdempotencyKey)),
    by_error_name(400, "validation_error", FaultUnclear(Code::ValidationError)),
    needs_json_body(400, 400, FaultUnclear(Code::BadRequest)),
    by_status(400, Ambiguous(Code::ResponseUnreadable)),
    // 401: the key.
    by_error_name(401, "missing_api_key", Misconfigured(Code::MissingApiKey)),
    by_error_name(401, "restricted_api_key", Misconfigured(Code::RestrictedApiKey)),
    by_error_name(401, "invalid_api_key", Misconfigured(Code::InvalidApiKey)),
    message_contains(401, "api key is invalid", Misconfigured(Code::InvalidApiKey)),
    by_status(401, Misconfigured(Code::Unauthorized)),
    by_status(402, Misconfigured(Code::PaymentRequired)),
    // 403: our set-up.
    message_contains(403, TESTING_WORDS, Misconfigured(Code::TestingRecipient)),
    // The API key is restricted to another domain. As with an unverified domain, other senders may still work.
    message_contains(
        403,
        "not authorized to send emails from",
        Misconfigured(Code::DomainNotVerified),
    ),
    by_error_name(403, "invalid_api_key", Misconfigured(Code::InvalidApiKey)),
    message_contains(403, "api key is invalid", Misconfigured(Code::InvalidApiKey)),
    by_error_name(403, "restricted_api_key", Misconfigured(Code::RestrictedApiKey)),
    by_error_name(403, "invalid_permission", Misconfigured(Code::RestrictedApiKey)),
    by_error_name(403, "suspended_api_key", Misconfigured(Code::SuspendedApiKey)),
    message_contains(403, "is not verified", Misconfigured(Code::DomainNotVerified)),
    by_status(403, Misconfigured(Code::Forbidden)),
    by_status_range(404, 405, Misconfigured(Code::EndpointWrong)),
    by_status(407, Misconfigured(Code::EndpointWrong)),
    by_status(408, Ambiguous(Code::RequestInterrupted)),
    // 409: two idempotency errors are known. Neither proves that the mail was sent.
    by_error_name(409, "concurrent_idempotent_requests", InProgress),
    by_error_name(409, "invalid_idempotent_request", PayloadConflict),
    // Another request holds a lock, so this mail was not accepted.
    by_error_name(409, "resource_locked", Throttle(ThrottleKind::Rate)),
    by_status(409, Ambiguous(Code::ConflictUnknown)),
    by_status(410, Misconfigured(Code::EndpointWrong)),
    by_status(413, MailAtFault(Code::RequestTooLarge)),
    by_status(421, Ambiguous(Code::RequestInterrupted)),
    // 422: only Resend itself validates the body, so the mail was not accepted even if the response is unreadable.
    by_error_name(422, "invalid_attachment", MailAtFault(Code::InvalidAttachment)),
    by_error_name(422, "invalid_from_address", FaultUnclear(Code::InvalidFromAddress)),
    by_error_name(422, "invalid_access", FaultUnclear(Code::InvalidAccess)),
    by_error_name(422, "invalid_parameter", MailAtFault(Code::InvalidParameter)),
    by_error_name(422, "invalid_region", FaultUnclear(Code::InvalidRegion)),
    by_error_name(422, "missing_required_field", MailAtFault(Code::MissingRequiredField)),
    by_error_name(
        422,
        "missing_required_parameter",
        MailAtFault(Code::MissingRequiredField),
    ),
    by_error_name(422, "validation_error", FaultUnclear(Code::ValidationError)),
    by_status(422, FaultUnclear(Code::Unprocessable)),
    by_error_name(423, "resource_locked", Throttle(ThrottleKind::Rate)),
    by_status(425, Ambiguous(Code::RequestInterrupted)),
    // 429: the two quotas have their own names; anything else is the rate limit.
    by_error_name(429, "daily_quota_exceeded", Throttle(ThrottleKind::Day)),
    by_error_name(429, "monthly_quota_exceeded", Throttle(ThrottleKind::Month)),
    by_status(429, Throttle(ThrottleKind::Rate)),
    // Resend found this mail suspicious. Other mails are unaffected.
    by_error_name(451, "security_error", RefusedForNow(Code::SecurityError)),
    by_status(451, FaultUnclear(Code::RequestRefused)),
    by_status(499, Ambiguous(Code::RequestInterrupted)),
    // Any other 4xx.
    needs_json_body(400, 499, FaultUnclear(Code::RequestRefused)),
    by_status_range(400, 499, Ambiguous(Code::ResponseUnreadable)),
    // 5xx: the provider may have taken the mail before it failed.
    by_error_name(500, "application_error", Ambiguous(Code::ApplicationError)),
    by_error_name(500, "internal_server_error", Ambiguous(Code::InternalServerError)),
    by_error_name(500, "service_unavailable", Ambiguous(Code::ServiceUnavailable)),
    by_status(502, Ambiguous(Code::GatewayError)),
    by_status(503, Ambiguous(Code::ServiceUnavailable)),
    by_status(504, Ambiguous(Code::GatewayError)),
    by_status_range(520, 530, Ambiguous(Code::GatewayError)),
    by_status_range(500, 599, Ambiguous(Code::ServerError)),
];
