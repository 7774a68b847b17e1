//! The faults that a test can inject into the fake provider, and whether the mail is accepted despite each.

use serde::{Deserialize, Serialize};

/// The ways in which a send can go wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FaultKind {
    /// Nothing goes wrong, but the response is delayed by the `ms` field of the test's fault rule.
    Slow,
    /// The mail is accepted, the connection closes without a response.
    AcceptThenDrop,
    /// The mail is accepted, no response ever comes.
    AcceptThenStall,
    /// The mail is accepted, the response stops in the middle of its body.
    StallBodyAccepted,
    /// The mail is accepted, the response is 200 with half of its JSON.
    TruncatedJson,
    /// The request waits until the test releases it (`POST /_/release`), and is then handled normally.
    Hold,
    /// The mail is accepted at once. The response waits for the release, and the idempotency key stays locked until
    /// then.
    HoldAccepted,
    /// 200 with `{}`.
    OkWithoutId,
    /// 200 with `{"id":null}`.
    OkNullId,
    /// 200 with an HTML page.
    OkHtml,
    /// 204 and nothing else.
    NoContent,
    /// 500 `internal_server_error`.
    InternalError,
    /// 503 `service_unavailable`.
    ServiceUnavailable,
    /// 502 with an HTML page.
    BadGatewayHtml,
    /// 409 with an HTML page.
    ConflictHtml,
    /// Not accepted, no response ever comes.
    Stall,
    /// Not accepted, the response stops after its headers.
    StallAfterHeaders,
    /// Not accepted, the connection closes at once.
    RefuseConnection,
    /// 429 `rate_limit_exceeded`.
    RateLimit,
    /// 429 `daily_quota_exceeded`.
    DailyQuota,
    /// 429 `monthly_quota_exceeded`.
    MonthlyQuota,
    /// 409 `concurrent_idempotent_requests`.
    InProgress,
    /// 409 `invalid_idempotent_request`.
    Conflict,
    /// 403 `validation_error`: the domain of the sender is not verified.
    UnverifiedDomain,
    /// 401 `validation_error`: the API key is wrong.
    InvalidKey,
    /// 403 `invalid_api_key`: the API key is wrong, in the provider's older wording.
    InvalidKeyOld,
    /// 403 `validation_error`: this recipient is not allowed in testing.
    TestingAddress,
    /// 451 `security_error`: this mail looks wrong.
    SecurityError,
    /// 422 `validation_error` that quotes the recipient as invalid. If the same request passed validation before, the
    /// error blames the content instead.
    Refuse,
}

impl FaultKind {
    /// Whether the mail is accepted under this kind. Some kinds allow both, and follow the fault rule's `choice` if it
    /// makes one.
    pub fn accepts(self, choice: Option<bool>) -> bool {
        match self {
            Self::Slow
            | Self::AcceptThenDrop
            | Self::AcceptThenStall
            | Self::StallBodyAccepted
            | Self::TruncatedJson
            | Self::Hold
            | Self::HoldAccepted => true,
            // A 200 with JSON comes from the provider itself, which accepted the mail but omitted its id.
            Self::OkWithoutId | Self::OkNullId => choice.unwrap_or(true),
            // These responses usually come from a proxy, or from the provider before it accepted the mail.
            Self::OkHtml
            | Self::NoContent
            | Self::InternalError
            | Self::ServiceUnavailable
            | Self::BadGatewayHtml
            | Self::ConflictHtml => choice.unwrap_or(false),
            Self::Stall
            | Self::StallAfterHeaders
            | Self::RefuseConnection
            | Self::RateLimit
            | Self::DailyQuota
            | Self::MonthlyQuota
            | Self::InProgress
            | Self::Conflict
            | Self::UnverifiedDomain
            | Self::InvalidKey
            | Self::InvalidKeyOld
            | Self::TestingAddress
            | Self::SecurityError
            | Self::Refuse => false,
        }
    }
}
