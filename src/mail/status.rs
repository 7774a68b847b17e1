//! The states of a mail. [`super::state_changes`] lists the transitions between them.

use serde::Serialize;

/// A mail's state. The names are the values of the database column.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// Recorded, and not yet marked as queued.
    #[default]
    Pending,
    /// In the queue.
    Enqueued,
    /// A consumer holds a lease on it.
    Processing,
    /// Waits for its next attempt.
    Retry,
    /// The provider gave a message id.
    Sent,
    /// The provider refused it for good, and every attempt is known not to have been accepted.
    Failed,
    /// The recipient must not be mailed.
    Suppressed,
    /// Its deadline passed before it could be sent.
    Expired,
    /// Canceled by its app or an operator.
    Canceled,
    /// Another system sent it.
    External,
    /// Recorded and counted but never sent, because its family (kind of mail) was in shadow mode.
    Shadowed,
    /// Needs an operator: it cannot go on by itself, and nothing went out.
    DeadLetter,
    /// Needs an operator: it is unknown whether it went out.
    Unknown,
}

/// The states by which operators filter mails. They combine status and delivery result, and all unfinished states are
/// `waiting`.
pub const STATES: &[&str] = &[
    "waiting",
    "sent",
    "delayed",
    "delivered",
    "bounced",
    "complained",
    "failed",
    "suppressed",
    "expired",
    "canceled",
    "dead_letter",
    "unknown",
    "external",
    "shadowed",
];

/// A grouping of states by who has to act next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Sealpost is still working on the mail.
    Open,
    /// The mail is finished.
    Settled,
    /// A person has to decide.
    NeedsOperator,
}

impl Status {
    /// Every state, in the order of the documentation.
    pub const ALL: [Self; 13] = [
        Self::Pending,
        Self::Enqueued,
        Self::Processing,
        Self::Retry,
        Self::Sent,
        Self::Failed,
        Self::Suppressed,
        Self::Expired,
        Self::Canceled,
        Self::External,
        Self::Shadowed,
        Self::DeadLetter,
        Self::Unknown,
    ];

    /// The state of this name.
    pub fn of(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|status| status.as_str() == text)
    }

    /// The word in the database and in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Enqueued => "enqueued",
            Self::Processing => "processing",
            Self::Retry => "retry",
            Self::Sent => "sent",
            Self::Failed => "failed",
            Self::Suppressed => "suppressed",
            Self::Expired => "expired",
            Self::Canceled => "canceled",
            Self::External => "external",
            Self::Shadowed => "shadowed",
            Self::DeadLetter => "dead_letter",
            Self::Unknown => "unknown",
        }
    }

    /// Whether the mail is finished and certainly was not sent.
    pub const fn reached_nobody(self) -> bool {
        matches!(self, Self::Failed | Self::Suppressed | Self::Expired | Self::Canceled)
    }

    /// Whether the state is open, settled, or waits for an operator.
    pub const fn phase(self) -> Phase {
        match self {
            Self::Pending | Self::Enqueued | Self::Processing | Self::Retry => Phase::Open,
            Self::Sent
            | Self::Failed
            | Self::Suppressed
            | Self::Expired
            | Self::Canceled
            | Self::External
            | Self::Shadowed => Phase::Settled,
            Self::DeadLetter | Self::Unknown => Phase::NeedsOperator,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_words_are_those_of_the_schema() {
        let schema = include_str!("../../migrations/schema.sql");
        for status in Status::ALL {
            assert!(
                schema.contains(&format!("'{}'", status.as_str())),
                "{status:?} is unknown to the schema"
            );
            assert_eq!(serde_json::to_value(status).unwrap(), status.as_str());
        }
    }
}
