//! One call to the provider, as it is recorded.

use serde::{Deserialize, Serialize};

/// How a closed attempt ended. The words are those of the database column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(
    feature = "schemas",
    derive(schemars::JsonSchema),
    schemars(rename = "AttemptOutcome")
)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The provider gave a message id.
    Accepted,
    /// The provider refused this mail for good.
    Refused,
    /// The provider asked us to slow down.
    Throttled,
    /// The call was not made, or the provider refused our set-up (key, domain).
    NotSent,
    /// Nobody can know: timeout, reset, 5xx, a success without a usable id.
    Ambiguous,
    /// The provider says that another request under the key is still running.
    InProgress,
    /// The provider knows the key with other bytes.
    PayloadConflict,
}

impl Outcome {
    /// Every outcome.
    pub const ALL: [Self; 7] = [
        Self::Accepted,
        Self::Refused,
        Self::Throttled,
        Self::NotSent,
        Self::Ambiguous,
        Self::InProgress,
        Self::PayloadConflict,
    ];

    /// The outcome of this name.
    pub fn of(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|outcome| outcome.as_str() == text)
    }

    /// The word in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Accepted => "accepted",
            Self::Refused => "refused",
            Self::Throttled => "throttled",
            Self::NotSent => "not_sent",
            Self::Ambiguous => "ambiguous",
            Self::InProgress => "in_progress",
            Self::PayloadConflict => "payload_conflict",
        }
    }

    /// Whether a mail may have gone out through this attempt (or, for the last two, through
    /// another request under its key). The triggers on `attempts` keep the same list.
    pub const fn is_ambiguous(self) -> bool {
        match self {
            Self::Ambiguous | Self::InProgress | Self::PayloadConflict => true,
            Self::Accepted | Self::Refused | Self::Throttled | Self::NotSent => false,
        }
    }
}

/// Why a frozen request is given up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum GivesUp {
    /// Its provider, its account, its sender, its recipients or one of its mails may be another next time.
    Outdated,
    /// The provider refused a batch request because of some mail in it, so each mail goes out by itself.
    Refused,
    /// The next request leaves out those in `cc` and `bcc`.
    Copies,
    /// It may have been accepted, unlike the others, and its family prefers a second copy to none.
    FirstCopy,
}

/// So many short rate limits weigh as much as one refusal.
pub const RATE_LIMITS_PER_REFUSAL: u32 = 3;

/// How a provider has refused a mail that goes on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// By a short rate limit.
    RateLimit,
    /// It may take the mail later.
    ForNow,
    /// The same, for the sake of a recipient.
    Deferral,
    /// It never will.
    ForGood,
}

/// The refusals of one mail by one provider, as `outbox.refusals` lists them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusals {
    /// Its name.
    pub provider: String,
    /// How many short rate limits there were.
    pub rate_limits: u32,
    /// How many others.
    pub count: u32,
    /// When the last of those came (Unix ms).
    pub last_at: Option<i64>,
    /// Whether that one was for good.
    pub for_good: bool,
    /// How many of the last in a row were deferrals, and when the first of them came (Unix ms).
    pub deferrals: Option<(u32, i64)>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_triggers_keep_the_same_list_of_doubts() {
        let schema = include_str!("../../migrations/0002_hearing_back.sql");
        let doubts: Vec<String> = Outcome::ALL
            .iter()
            .filter(|outcome| outcome.is_ambiguous())
            .map(|outcome| format!("'{}'", outcome.as_str()))
            .collect();
        let clause = format!("a.outcome IS NULL OR a.outcome IN ({})", doubts.join(", "));
        assert_eq!(schema.matches(&clause).count(), 2, "{clause}");
    }
}
