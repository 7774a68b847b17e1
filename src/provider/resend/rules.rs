//! The table of answers that are not 2xx. The first matching line decides, so specific lines stand above general ones.
//!
//! The provider's pages disagree on the status of a bad key (400, 401 or 403), hence the lines that look at the
//! message. The sentences are compared in lower case.

use crate::mail::codes::provider::ProviderCode;
use crate::provider::response::ThrottleKind;

/// What a line of the table decides; waits are filled in when it is applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Classification {
    /// The status or the name blames this mail. It is refused for good, unless the message speaks of our account.
    Refuse(ProviderCode),
    /// Not taken. This mail is refused for good only if the message blames it.
    NotTaken(ProviderCode),
    /// This mail is refused, perhaps not for good.
    Decline(ProviderCode),
    /// Our set-up is wrong, and a person must act.
    Misconfigured(ProviderCode),
    /// A limit.
    Throttle(ThrottleKind),
    /// The first request with this key still runs.
    InProgress,
    /// The key was used with other bytes.
    PayloadConflict,
    /// The mail may have been accepted.
    Ambiguous(ProviderCode),
}

/// One line of the table.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rule {
    /// The first status of the line.
    pub(crate) from: u16,
    /// The last status of the line.
    pub(crate) to: u16,
    /// The error's `name`, where the line asks for one.
    pub(crate) name: Option<&'static str>,
    /// Words in the error's `message`, in lower case, where the line asks for some.
    pub(crate) says: Option<&'static str>,
    /// The line asks for a body that is a JSON object.
    pub(crate) readable: bool,
    /// What it decides.
    pub(crate) classification: Classification,
}

/// A line for one status, whatever the body.
const fn any(status: u16, classification: Classification) -> Rule {
    range(status, status, classification)
}

/// A line for a range of statuses, whatever the body.
const fn range(from: u16, to: u16, classification: Classification) -> Rule {
    Rule {
        from,
        to,
        name: None,
        says: None,
        readable: false,
        classification,
    }
}

/// A line for a status with a name.
const fn named(status: u16, name: &'static str, classification: Classification) -> Rule {
    Rule {
        name: Some(name),
        ..any(status, classification)
    }
}

/// A line for a status with words in the message, whatever the name.
const fn says(status: u16, words: &'static str, classification: Classification) -> Rule {
    Rule {
        says: Some(words),
        ..any(status, classification)
    }
}

/// A line for a range of statuses with a body that the provider's application wrote.
const fn readable(from: u16, to: u16, classification: Classification) -> Rule {
    Rule {
        readable: true,
        ..range(from, to, classification)
    }
}

/// The words with which the provider refuses a recipient of an account that may only send tests. They come under the
/// same status and name as an unverified domain, and even mention verifying one, but some recipients are taken.
const TESTING_WORDS: &str = "only send testing emails to your own email address";

/// The words of a refusal that follows from the request's bytes alone: an address that Resend takes from nobody, or a
/// missing field. Only these say something about earlier calls. The error's name does not: `validation_error` is also
/// about keys and domains, and `invalid_attachment` about a URL that may have worked before.
pub(crate) const MALFORMED_WORDS: [&str; 9] = [
    "invalid `to` field",
    "invalid `cc` field",
    "invalid `bcc` field",
    "invalid `reply_to` field",
    // A sender can also be invalid for this account only, so here the reason counts.
    "invalid `from` field. the email address needs to follow",
    "missing `from` field",
    "missing `to` field",
    "missing `subject` field",
    "missing `html` or `text` field",
];

use Classification::{Ambiguous, Decline, InProgress, Misconfigured, NotTaken, PayloadConflict, Refuse, Throttle};
use ProviderCode as Code;

/// The table.
pub(crate) static RULES: &[Rule] = &[
    // A redirect means that our URL is wrong, and that nothing was taken.
    range(300, 399, Misconfigured(Code::EndpointWrong)),
    // 400: the message shows a bad key, and the name a bad mail. An unreadable body proves nothing.
    says(400, "api key is invalid", Misconfigured(Code::InvalidApiKey)),
    // A key for one domain, and that domain is not verified: no sender would do.
    says(
        400,
        "with your api key is not verified",
        Misconfigured(Code::RestrictedApiKey),
    ),
    named(400, "invalid_api_key", Misconfigured(Code::InvalidApiKey)),
    named(400, "missing_api_key", Misconfigured(Code::MissingApiKey)),
    named(400, "invalid_idempotency_key", Refuse(Code::InvalidIdempotencyKey)),
    named(400, "validation_error", NotTaken(Code::ValidationError)),
    readable(400, 400, NotTaken(Code::BadRequest)),
    any(400, Ambiguous(Code::ResponseUnreadable)),
    // 401: the key.
    named(401, "missing_api_key", Misconfigured(Code::MissingApiKey)),
    named(401, "restricted_api_key", Misconfigured(Code::RestrictedApiKey)),
    named(401, "invalid_api_key", Misconfigured(Code::InvalidApiKey)),
    says(401, "api key is invalid", Misconfigured(Code::InvalidApiKey)),
    any(401, Misconfigured(Code::Unauthorized)),
    any(402, Misconfigured(Code::PaymentRequired)),
    // 403: our set-up.
    says(403, TESTING_WORDS, Misconfigured(Code::TestingRecipient)),
    // A key for one domain, whatever the name: another sender is no more ours than one that is not verified.
    says(
        403,
        "not authorized to send emails from",
        Misconfigured(Code::DomainNotVerified),
    ),
    named(403, "invalid_api_key", Misconfigured(Code::InvalidApiKey)),
    says(403, "api key is invalid", Misconfigured(Code::InvalidApiKey)),
    named(403, "restricted_api_key", Misconfigured(Code::RestrictedApiKey)),
    named(403, "invalid_permission", Misconfigured(Code::RestrictedApiKey)),
    named(403, "suspended_api_key", Misconfigured(Code::SuspendedApiKey)),
    says(403, "is not verified", Misconfigured(Code::DomainNotVerified)),
    any(403, Misconfigured(Code::Forbidden)),
    range(404, 405, Misconfigured(Code::EndpointWrong)),
    any(407, Misconfigured(Code::EndpointWrong)),
    any(408, Ambiguous(Code::RequestInterrupted)),
    // 409: only the provider's own two names mean something; neither means "sent".
    named(409, "concurrent_idempotent_requests", InProgress),
    named(409, "invalid_idempotent_request", PayloadConflict),
    // Somebody else works on what the request needs: it was not taken.
    named(409, "resource_locked", Throttle(ThrottleKind::Rate)),
    any(409, Ambiguous(Code::ConflictUnknown)),
    any(410, Misconfigured(Code::EndpointWrong)),
    any(413, Refuse(Code::RequestTooLarge)),
    any(421, Ambiguous(Code::RequestInterrupted)),
    // 422: only the application reads that far.
    named(422, "invalid_attachment", Refuse(Code::InvalidAttachment)),
    named(422, "invalid_from_address", NotTaken(Code::InvalidFromAddress)),
    named(422, "invalid_access", NotTaken(Code::InvalidAccess)),
    named(422, "invalid_parameter", Refuse(Code::InvalidParameter)),
    named(422, "invalid_region", NotTaken(Code::InvalidRegion)),
    named(422, "missing_required_field", Refuse(Code::MissingRequiredField)),
    named(422, "missing_required_parameter", Refuse(Code::MissingRequiredField)),
    named(422, "validation_error", NotTaken(Code::ValidationError)),
    any(422, NotTaken(Code::Unprocessable)),
    named(423, "resource_locked", Throttle(ThrottleKind::Rate)),
    any(425, Ambiguous(Code::RequestInterrupted)),
    // 429: the two quotas by name; everything else is the rate.
    named(429, "daily_quota_exceeded", Throttle(ThrottleKind::Day)),
    named(429, "monthly_quota_exceeded", Throttle(ThrottleKind::Month)),
    any(429, Throttle(ThrottleKind::Rate)),
    // Something about this mail looked wrong: the others go on.
    named(451, "security_error", Decline(Code::SecurityError)),
    any(451, NotTaken(Code::RequestRefused)),
    any(499, Ambiguous(Code::RequestInterrupted)),
    // Any other 4xx.
    readable(400, 499, NotTaken(Code::RequestRefused)),
    range(400, 499, Ambiguous(Code::ResponseUnreadable)),
    // 5xx: the provider may have taken the mail before it failed.
    named(500, "application_error", Ambiguous(Code::ApplicationError)),
    named(500, "internal_server_error", Ambiguous(Code::InternalServerError)),
    named(500, "service_unavailable", Ambiguous(Code::ServiceUnavailable)),
    any(502, Ambiguous(Code::GatewayError)),
    any(503, Ambiguous(Code::ServiceUnavailable)),
    any(504, Ambiguous(Code::GatewayError)),
    range(520, 530, Ambiguous(Code::GatewayError)),
    range(500, 599, Ambiguous(Code::ServerError)),
];
