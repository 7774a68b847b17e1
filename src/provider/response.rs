//! What a response of a provider means, independent of its format.
//!
//! Three questions are kept apart: may the provider have taken the mail, is it this mail's fault, and would the same bytes do
//! better later. A refusal for good needs proof that the provider judged this mail; only a message id is an acceptance.

use core::time::Duration;

use crate::mail::codes::Cause;
use crate::mail::codes::provider::ProviderCode;
use crate::mail::message::address::Address;

/// The wait after any quota. Nobody knows when it has room again: it may count the last 24 hours, or be raised, and a `Retry-After`
/// beside it may be that of a rate limit. A code that is valid for ten minutes still gets an attempt.
pub const QUOTA_WAIT: Duration = Duration::from_secs(5 * 60);
/// The longest wait that a provider can ask for: an absurd value must not silence a mail for good.
pub const WAIT_CAP: Duration = Duration::from_secs(24 * 60 * 60);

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
    /// The code under which it is recorded.
    pub const fn cause(self) -> Cause {
        match self {
            Self::Rate => Cause::ProviderRateLimited,
            Self::Day => Cause::ProviderDayQuota,
            Self::Month => Cause::ProviderMonthQuota,
        }
    }
}

/// What a response means for the mail it answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProviderResponse {
    /// The provider has the mail.
    Accepted {
        /// The provider's id of it: 1 to [`MESSAGE_ID_CHARS_MAX`](crate::mail::id::MESSAGE_ID_CHARS_MAX) letters, digits, `.`, `_` and `-`.
        message_id: String,
    },
    /// This mail is refused for good; it was not taken, and the same bytes will not be.
    Refused {
        /// Why.
        code: ProviderCode,
    },
    /// Refused for good, for a fault that lies in the request's bytes alone. So no earlier call with these bytes was taken
    /// either, and none that still runs will be.
    Malformed {
        /// Why.
        code: ProviderCode,
    },
    /// Not taken, for a reason of this mail or of a recipient that may pass. It affects no other mail, and counts as a try.
    Declined {
        /// Why.
        code: ProviderCode,
    },
    /// Not taken, and nothing shows whose fault that is. Every refusal without such a proof belongs here: the mail is kept, and
    /// the responses to other mails tell.
    Unexplained {
        /// The best guess.
        code: ProviderCode,
    },
    /// Not taken, and not the mail's fault: wait. No try is used up.
    Throttled {
        /// Which limit.
        kind: ThrottleKind,
        /// How long, at most a day.
        wait: Duration,
    },
    /// Not taken, because our side is set up wrongly: pause and call a person. No try is used up.
    Misconfigured {
        /// What is wrong.
        code: ProviderCode,
    },
    /// Certainly not taken, because the provider cannot be reached or takes nothing now: pause briefly. No try is used up.
    Unavailable {
        /// What happened.
        code: ProviderCode,
    },
    /// The first request with this key still runs: ask again with the same bytes.
    InProgress {
        /// How long to wait first.
        wait: Duration,
    },
    /// The key was used with other bytes: what was frozen is not what went out first. Nobody may send again.
    PayloadConflict,
    /// Nobody can know whether the mail was taken.
    Ambiguous {
        /// What happened.
        code: ProviderCode,
        /// The wait that the provider asked for, if it did.
        wait: Option<Duration>,
    },
}

impl ProviderResponse {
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
    /// Who.
    pub address: Address,
    /// Whether the provider says that the address does not exist.
    pub is_unknown: bool,
    /// Personal data: the reply that refused them.
    pub reply: String,
}
