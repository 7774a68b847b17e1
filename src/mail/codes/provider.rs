//! The codes under which a provider's error responses are stored, counted and shown. Every provider maps its own errors
//! to this one list.
//!
//! The `///` comment of each row is printed in `docs/states.md`, and the `//` comments explain single codes.

use super::{Cause, codes};

codes! {
    /// The kind of error in a provider's response. The list is closed, so that no text from outside gets into the
    /// database, the log or a metric label.
    pub enum ProviderCode {
        /// Something is wrong with the provider account or the [set-up](providers.md#mistakes-in-the-set-up). Sending is paused, and no retry is used up. `sealpost status` says what to do.
        // The API key is absent.
        MissingApiKey = "missing_api_key",
        // The API key is not known.
        InvalidApiKey = "invalid_api_key",
        // The API key may not send.
        RestrictedApiKey = "restricted_api_key",
        // The API key or its account is suspended.
        SuspendedApiKey = "suspended_api_key",
        // The sender's domain is not verified.
        DomainNotVerified = "domain_not_verified",
        // The sender's domain is still being set up for sending.
        SendingNotReady = "sending_not_ready",
        // The account may not send any more.
        AccountSuspended = "account_suspended",
        // Status 401 for another reason.
        Unauthorized = "unauthorized",
        // Status 402: the account's bill.
        PaymentRequired = "payment_required",
        // Status 403 for another reason, such as a request without a user agent.
        Forbidden = "forbidden",
        // The mail server offers no TLS, or its certificate is not trusted.
        TlsFailed = "tls_failed",
        // There is nothing at the configured address: 3xx, 404, 405, 407 or 410.
        EndpointWrong = "endpoint_wrong";

        /// The provider accepts email only for certain recipients, and this is not one of them. The email [waits](providers.md#mistakes-in-the-set-up), and no retry is used up.
        TestingRecipient = "testing_recipient";

        /// The provider refused the email, which ends as `failed`. The emails of a batch are first retried separately.
        // Our idempotency key was not accepted: a defect of ours.
        InvalidIdempotencyKey = "invalid_idempotency_key",
        // A field was refused, and the provider gave no more specific error.
        ValidationError = "validation_error",
        // A required field was absent.
        MissingRequiredField = "missing_required_field",
        // A parameter was refused.
        InvalidParameter = "invalid_parameter",
        // The sender's address was refused.
        InvalidFromAddress = "invalid_from_address",
        // An attachment was refused.
        InvalidAttachment = "invalid_attachment",
        // The access asked for does not exist.
        InvalidAccess = "invalid_access",
        // The region asked for does not exist.
        InvalidRegion = "invalid_region",
        // The request was larger than the provider takes.
        RequestTooLarge = "request_too_large",
        // Status 400 with an error that has no known name.
        BadRequest = "bad_request",
        // Status 422 with an error that has no known name.
        Unprocessable = "unprocessable",
        // Another 4xx status with an error of the provider.
        RequestRefused = "request_refused",
        // A mail server replied with a 5xx.
        RefusedByServer = "refused_by_server",
        // A mail server knows none of the recipients.
        RecipientUnknown = "recipient_unknown",
        // The recipient is on the provider's own suppression list.
        SuppressedByProvider = "suppressed_by_provider";

        /// The provider's refusal does not show whose fault it is. The email's page quotes it. The email is kept and [retried](providers.md#when-a-provider-refuses).
        RefusalUnexplained = "refusal_unexplained";

        /// The provider sees a security problem in this email. It is retried, and becomes a dead letter when its retries are used up.
        // Status 451, which may be temporary.
        SecurityError = "security_error";

        /// The mail server has returned a 4xx about the email or one of its recipients, so nobody got it. It is retried, and becomes a dead letter when its retries are used up.
        DeferredByServer = "deferred_by_server";

        /// The mail server could not be reached, or the connection broke before it had the whole email. Nothing went out, and the email is retried.
        Unreachable = "unreachable";

        /// Cloudflare could not deliver the email, and does not say whether anything went out. The email becomes `unknown`.
        UnclearDelivery = "unclear_delivery";

        /// The call got an [unclear response](states.md#unclear-responses), so the provider may have accepted the mail. Resend's call is repeated while that is safe; otherwise the mail becomes `unknown`. From a mail server, `service_unavailable` means that nothing went out.
        // A 2xx response without a usable message id.
        ResponseWithoutId = "answer_without_id",
        // A 4xx response that is truncated or not in the provider's error format, so it may come from a proxy.
        ResponseUnreadable = "answer_unreadable",
        // An HTTP status for which Sealpost has no rule.
        StatusUnexpected = "status_unexpected",
        // The provider gave up waiting (408), will not take early data (425), or a proxy broke off (421, 499).
        RequestInterrupted = "request_interrupted",
        // Status 409 with an error that the provider does not document.
        ConflictUnknown = "conflict_unknown",
        // The provider reported an internal error with this name.
        ApplicationError = "application_error",
        // The provider reported an internal error with this name.
        InternalServerError = "internal_server_error",
        // The provider reported an error with this name, or returned status 503.
        ServiceUnavailable = "service_unavailable",
        // Status 502 or 504, or one that a proxy makes for a server it cannot reach.
        GatewayError = "gateway_error",
        // Another 5xx status.
        ServerError = "server_error",
        // No status within the time limit.
        TimedOut = "timed_out",
        // The connection failed or was reset.
        Disconnected = "disconnected";
    }
}

/// The codes that mean an outage of the provider.
pub const OUTAGE_CODES: [ProviderCode; 11] = [
    ProviderCode::Unreachable,
    ProviderCode::ResponseUnreadable,
    ProviderCode::StatusUnexpected,
    ProviderCode::RequestInterrupted,
    ProviderCode::ApplicationError,
    ProviderCode::InternalServerError,
    ProviderCode::ServiceUnavailable,
    ProviderCode::GatewayError,
    ProviderCode::ServerError,
    ProviderCode::TimedOut,
    ProviderCode::Disconnected,
];

/// The codes that mean a fault of the provider account or its set-up, which a person must fix.
pub const ACCOUNT_CODES: [&str; 13] = [
    ProviderCode::TlsFailed.as_str(),
    ProviderCode::MissingApiKey.as_str(),
    ProviderCode::InvalidApiKey.as_str(),
    ProviderCode::RestrictedApiKey.as_str(),
    ProviderCode::SuspendedApiKey.as_str(),
    ProviderCode::DomainNotVerified.as_str(),
    ProviderCode::SendingNotReady.as_str(),
    ProviderCode::AccountSuspended.as_str(),
    ProviderCode::TestingRecipient.as_str(),
    ProviderCode::Unauthorized.as_str(),
    ProviderCode::PaymentRequired.as_str(),
    ProviderCode::Forbidden.as_str(),
    ProviderCode::EndpointWrong.as_str(),
];

impl ProviderCode {
    /// Whether a pause for this reason is partial: it holds only bulk mails and retries, because the fault may lie with
    /// a few recipients. The SQL fragment `is_partial` has the same rule.
    pub fn is_partial_pause(reason: &str) -> bool {
        Self::RefusalUnexplained == reason || Self::TestingRecipient == reason || Cause::ProviderRefuses == reason
    }

    /// Whether it is one of [`ACCOUNT_CODES`].
    pub fn is_account_fault(self) -> bool {
        ACCOUNT_CODES.contains(&self.as_str())
    }
}

/// Whether a pause for this reason ends without an operator's help, as after an outage or a rate limit.
pub fn ends_by_itself(reason: &str) -> bool {
    Cause::ProviderRateLimited == reason || is_outage(reason)
}

/// Whether a pause for this reason rests on errors alone, without a word of the provider on how long to wait.
pub fn is_outage(reason: &str) -> bool {
    let unclear_responses = [
        ProviderCode::ResponseWithoutId,
        ProviderCode::ConflictUnknown,
        ProviderCode::UnclearDelivery,
    ];
    OUTAGE_CODES
        .iter()
        .chain(&unclear_responses)
        .any(|code| *code == reason)
}

/// Whether a pause for this reason raises its alarm at once, rather than after it has lasted a while.
///
/// `ProviderRefuses` waits too, because the refusals behind it may only be retries to invalid addresses.
pub fn alarms_at_once(reason: &str) -> bool {
    !ends_by_itself(reason) && Cause::ProviderRefuses != reason
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_code_has_a_name_of_its_own() {
        let causes = Cause::ALL.iter().map(|cause| cause.as_str());
        let names: BTreeSet<&str> = ProviderCode::ALL
            .iter()
            .map(|code| code.as_str())
            .chain(causes)
            .collect();
        assert_eq!(names.len(), ProviderCode::ALL.len() + Cause::ALL.len());
        assert!(
            names
                .iter()
                .all(|name| name.bytes().all(|b| b.is_ascii_lowercase() || b == b'_'))
        );
    }
}
