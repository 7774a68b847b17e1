//! Builds the response for a request that an injected fault hits, and decides whether the client receives it.

use super::call::WireResponse;
use super::fault::{Fault, FaultKind};
use super::rate::rate_limit_exceeded;
use super::response::{ErrorName, Refusal, Reply};

/// How the network delivers a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wire {
    /// The response arrives completely.
    Whole,
    /// The connection closes and nothing arrives.
    Cut,
    /// Nothing arrives, and the connection stays open.
    Stall,
    /// The status and the headers arrive, half of the body at most, and the connection stays open.
    StallBody,
    /// The response arrives after the test releases it (`POST /_/release`).
    AfterRelease,
}

/// The requests per second that an injected 429 names if the model has no rate limit.
const DEFAULT_LIMIT: u32 = 10;
/// The default `Retry-After` of an injected 429, in seconds. It is the length of Resend's rate limit window.
const DEFAULT_RETRY_AFTER_S: u64 = 1;

/// Returns the response to a request that `fault` hits.
///
/// `normal` is the response without the fault, which the kinds that accept the mail need. `to` and `per_second` are
/// quoted in error messages.
pub fn respond(fault: &Fault, normal: Option<Reply>, to: &[String], per_second: u32) -> WireResponse {
    // The fallback is never used: callers pass a normal response for every kind that reads it.
    let normal = normal.unwrap_or_else(|| Reply::empty(200));
    let error = |status, name, message: &str| Refusal::new(status, name, message).reply();
    let mut wire = Wire::Whole;
    let reply = match fault.kind {
        FaultKind::Slow | FaultKind::Hold => normal,
        FaultKind::HoldAccepted => {
            wire = Wire::AfterRelease;
            normal
        }
        FaultKind::AcceptThenDrop | FaultKind::RefuseConnection => {
            wire = Wire::Cut;
            Reply::empty(200)
        }
        FaultKind::AcceptThenStall | FaultKind::Stall => {
            wire = Wire::Stall;
            Reply::empty(200)
        }
        FaultKind::StallBodyAccepted => {
            wire = Wire::StallBody;
            normal
        }
        FaultKind::StallAfterHeaders => {
            wire = Wire::StallBody;
            Reply::json(200, "")
        }
        FaultKind::TruncatedJson => Reply {
            body: half(&normal.body),
            ..normal
        },
        FaultKind::OkWithoutId => Reply::json(200, "{}"),
        FaultKind::OkNullId => Reply::json(200, r#"{"id":null}"#),
        FaultKind::OkHtml => Reply::html(200, "Welcome"),
        FaultKind::NoContent => Reply::empty(204),
        FaultKind::InternalError => error(500, ErrorName::InternalServerError, "An unexpected error occurred."),
        FaultKind::ServiceUnavailable => error(
            503,
            ErrorName::ServiceUnavailable,
            "The service is temporarily unavailable.",
        ),
        FaultKind::BadGatewayHtml => Reply::html(502, "502 Bad Gateway"),
        FaultKind::ConflictHtml => Reply::html(409, "409 Conflict"),
        FaultKind::RateLimit => rate_limit_exceeded(if per_second == 0 { DEFAULT_LIMIT } else { per_second }).reply(),
        FaultKind::DailyQuota => error(
            429,
            ErrorName::DailyQuotaExceeded,
            "You have reached your daily email quota.",
        ),
        FaultKind::MonthlyQuota => error(
            429,
            ErrorName::MonthlyQuotaExceeded,
            "You have reached your monthly email quota.",
        ),
        FaultKind::InProgress => concurrent().reply(),
        FaultKind::Conflict => payload_mismatch().reply(),
        FaultKind::UnverifiedDomain => error(
            403,
            ErrorName::ValidationError,
            "The domain is not verified. Please, add and verify your domain on the provider's page.",
        ),
        FaultKind::InvalidKey => error(401, ErrorName::ValidationError, "API key is invalid"),
        FaultKind::InvalidKeyOld => error(403, ErrorName::InvalidApiKey, "API key is invalid"),
        FaultKind::TestingAddress => error(
            403,
            ErrorName::ValidationError,
            "You can only send testing emails to your own email address. To send emails to other recipients, \
             please verify a domain, and change the `from` address to an email using this domain.",
        ),
        FaultKind::SecurityError => error(
            451,
            ErrorName::SecurityError,
            "We may have found a security issue with the request.",
        ),
        FaultKind::Refuse => {
            let recipient = to.first().map_or("", String::as_str);
            Refusal::field(format!("Invalid `to` field: {recipient}")).reply()
        }
    };
    let reply = match &fault.retry_after {
        Some(value) => reply.with_header("retry-after", value.header()),
        None if fault.kind == FaultKind::RateLimit => reply.with_header("retry-after", DEFAULT_RETRY_AFTER_S),
        None => reply,
    };
    WireResponse { reply, wire }
}

/// The 409 for an idempotency key whose first request is still in progress.
pub fn concurrent() -> Refusal {
    Refusal::new(
        409,
        ErrorName::ConcurrentIdempotentRequests,
        "There is another request in progress with the same idempotency key. Please retry this request later.",
    )
}

/// The 409 for an idempotency key that was already used with a different body.
pub fn payload_mismatch() -> Refusal {
    Refusal::new(
        409,
        ErrorName::InvalidIdempotentRequest,
        "This idempotency key has already been used on a request that had a different payload. Retrying this request is \
         useless without changing the idempotency key or payload.",
    )
}

/// The first half of a text, by characters.
pub fn half(text: &str) -> String {
    text.chars().take(text.chars().count() / 2).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fault::RetryAfter;

    #[test]
    fn each_refusal_has_the_status_and_name_of_the_real_one() {
        let cases = [
            (FaultKind::RateLimit, 429, "rate_limit_exceeded"),
            (FaultKind::DailyQuota, 429, "daily_quota_exceeded"),
            (FaultKind::MonthlyQuota, 429, "monthly_quota_exceeded"),
            (FaultKind::InProgress, 409, "concurrent_idempotent_requests"),
            (FaultKind::Conflict, 409, "invalid_idempotent_request"),
            (FaultKind::UnverifiedDomain, 403, "validation_error"),
            (FaultKind::TestingAddress, 403, "validation_error"),
            (FaultKind::InvalidKey, 401, "validation_error"),
            (FaultKind::InvalidKeyOld, 403, "invalid_api_key"),
            (FaultKind::SecurityError, 451, "security_error"),
            (FaultKind::Refuse, 422, "validation_error"),
            (FaultKind::InternalError, 500, "internal_server_error"),
            (FaultKind::ServiceUnavailable, 503, "service_unavailable"),
        ];
        for (kind, status, name) in cases {
            let WireResponse { reply, wire } = respond(&Fault::once(kind), None, &["ada@example.com".into()], 0);
            let body: serde_json::Value = serde_json::from_str(&reply.body).unwrap();
            assert_eq!((reply.status, wire), (status, Wire::Whole), "{kind:?}");
            assert_eq!(body["name"], name, "{kind:?}");
            assert_eq!(body["statusCode"], status, "{kind:?}");
        }
    }

    #[test]
    fn a_refusal_of_a_recipient_repeats_the_recipient() {
        let WireResponse { reply, .. } = respond(&Fault::once(FaultKind::Refuse), None, &["ada@example.com".into()], 0);
        assert!(reply.body.contains("ada@example.com"));
    }

    #[test]
    fn retry_after_comes_from_the_rule_and_has_a_default_only_for_rate_limits() {
        let mut fault = Fault::once(FaultKind::RateLimit);
        assert_eq!(respond(&fault, None, &[], 0).reply.header("retry-after"), Some("1"));
        fault.retry_after = Some(RetryAfter::Text("Wed, 21 Oct 2026 07:28:00 GMT".into()));
        assert_eq!(
            respond(&fault, None, &[], 0).reply.header("retry-after"),
            Some("Wed, 21 Oct 2026 07:28:00 GMT")
        );
        assert_eq!(
            respond(&Fault::once(FaultKind::DailyQuota), None, &[], 0)
                .reply
                .header("retry-after"),
            None
        );
    }

    #[test]
    fn a_truncated_response_is_no_json() {
        let WireResponse { reply, .. } = respond(
            &Fault::once(FaultKind::TruncatedJson),
            Some(Reply::accepted("abc-123")),
            &[],
            0,
        );
        assert!(!reply.body.is_empty());
        assert!(serde_json::from_str::<serde_json::Value>(&reply.body).is_err());
    }
}
