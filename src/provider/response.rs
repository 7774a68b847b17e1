//! The provider-independent classification of a response to a send, from which the mail's next state is decided.
//!
//! It separates three questions: may the provider have accepted the mail, is this mail at fault, and could a retry
//! succeed? A mail counts as accepted only with a message id, and as permanently refused only with evidence that the
//! mail itself is at fault.

use core::time::Duration;

use crate::mail::blame::Blame;
use crate::mail::codes::Cause;
use crate::mail::codes::provider::ProviderCode;
use crate::mail::id::is_provider_message_id;
use crate::mail::message::address::Address;

/// How long to wait after a daily or monthly quota is exceeded.
///
/// The reset time is unknown: the quota may be rolling or be raised, and a `Retry-After` header may refer to the rate
/// limit instead. With five minutes, a one-time code that is valid for ten still gets another attempt.
pub const QUOTA_WAIT: Duration = Duration::from_secs(5 * 60);

/// Which limit throttled us: it decides how much is paused, and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ThrottleKind {
    /// Requests per second.
    Rate,
    /// Mails per day.
    Day,
    /// Mails per month.
    Month,
}

impl ThrottleKind {
    /// The cause that is stored with a mail that this limit has delayed.
    pub const fn cause(self) -> Cause {
        match self {
            Self::Rate => Cause::ProviderRateLimited,
            Self::Day => Cause::ProviderDayQuota,
            Self::Month => Cause::ProviderMonthQuota,
        }
    }
}

/// The outcome of a provider call for one mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProviderResponse {
    /// The provider has the mail.
    Accepted {
        /// The provider's id of it: 1 to [`MESSAGE_ID_CHARS_MAX`](crate::mail::id::MESSAGE_ID_CHARS_MAX) letters, digits, `.`, `_` and `-`.
        message_id: String,
    },
    /// Permanently rejected. A retry of the same request would be rejected too.
    Refused {
        /// Why.
        code: ProviderCode,
    },
    /// Permanently rejected because the request itself is invalid. This proves that no earlier or still running call
    /// with the same bytes can have been accepted.
    Malformed {
        /// Why.
        code: ProviderCode,
    },
    /// Rejected for a possibly temporary problem with this mail or a recipient. Other mails are unaffected. Counts
    /// towards the retry limit.
    Declined {
        /// Why.
        code: ProviderCode,
    },
    /// Rejected without evidence of whether the mail or our account is at fault. The mail is kept; whether the provider
    /// accepts other mails then shows which of the two it is.
    Unexplained {
        /// The best guess.
        code: ProviderCode,
    },
    /// Rejected by a rate limit or quota. Does not count towards the retry limit.
    Throttled {
        /// Which limit.
        kind: ThrottleKind,
        /// How long, at most a day.
        wait: Duration,
    },
    /// Rejected because of our configuration, so sending pauses and an operator must act. Does not count towards the
    /// retry limit.
    Misconfigured {
        /// What is wrong.
        code: ProviderCode,
    },
    /// Certainly not accepted, because the provider is unreachable or down, so sending pauses briefly. Does not count
    /// towards the retry limit.
    Unavailable {
        /// What happened.
        code: ProviderCode,
    },
    /// An earlier request with this idempotency key is still running. Retry with the same bytes.
    InProgress {
        /// How long to wait first.
        wait: Duration,
    },
    /// The idempotency key was already used with a different body, so the mail must not be sent again.
    PayloadConflict,
    /// The provider may or may not have accepted the mail, as after a timeout.
    Ambiguous {
        /// What happened.
        code: ProviderCode,
        /// The wait that the provider asked for, if it did.
        wait: Option<Duration>,
    },
}

/// A rejection that gives no hint of its cause.
pub(crate) const UNEXPLAINED: ProviderResponse = ProviderResponse::Unexplained {
    code: ProviderCode::RefusalUnexplained,
};
/// A rejection because the day's quota is used up.
pub(crate) const OVER_DAILY_QUOTA: ProviderResponse = ProviderResponse::Throttled {
    kind: ThrottleKind::Day,
    wait: QUOTA_WAIT,
};

/// An ambiguous outcome, for which the provider requested no wait.
pub(crate) const fn ambiguous(code: ProviderCode) -> ProviderResponse {
    ProviderResponse::Ambiguous { code, wait: None }
}

/// A permanent rejection of the mail.
pub(crate) const fn refused(code: ProviderCode) -> ProviderResponse {
    ProviderResponse::Refused { code }
}

/// A rejection because of our configuration.
pub(crate) const fn misconfigured(code: ProviderCode) -> ProviderResponse {
    ProviderResponse::Misconfigured { code }
}

impl ProviderResponse {
    /// Classifies a successful response by its message id. Without a valid one, the outcome is ambiguous.
    pub(super) fn from_message_id(id: Option<&str>) -> Self {
        match id {
            Some(id) if is_provider_message_id(id) => Self::Accepted {
                message_id: id.to_owned(),
            },
            _ => ambiguous(ProviderCode::ResponseWithoutId),
        }
    }

    /// The wait that an ambiguous response asks for, or zero.
    pub const fn wait_after_ambiguous_result(&self) -> Duration {
        let Self::Ambiguous { wait: Some(wait), .. } = self else {
            return Duration::ZERO;
        };
        *wait
    }

    /// The provider's id of the mail, if it has accepted it.
    pub fn message_id(&self) -> Option<&str> {
        let Self::Accepted { message_id } = self else {
            return None;
        };
        Some(message_id)
    }
}

/// A recipient who did not get the mail, whatever became of the others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedRecipient {
    /// The recipient's address.
    pub address: Address,
    /// Whether the provider says that the address does not exist.
    pub is_unknown: bool,
    /// Whom the reply blames.
    pub blame: Blame,
    /// Personal data: the reply that refused them.
    pub reply: String,
}
