//! What calls have shown about the providers. The circuit breaker gathers it, and the next transaction writes it.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::codes::provider::alarms_at_once;

/// The findings of one round of calls.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Findings {
    /// The scopes that it has probed. A pause that is neither ended nor renewed is left to the next probe.
    pub probed: Vec<String>,
    /// The scopes whose pause is over.
    pub ended: BTreeSet<String>,
    /// The pauses to begin or renew.
    pub pauses: Vec<NewPause>,
    /// The streaks that have changed or ended, by provider.
    pub streaks: BTreeMap<&'static str, Option<Streak>>,
}

/// A reason not to send for a while.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewPause {
    /// Families, a provider's scope, or `*` for everything.
    pub scopes: Vec<String>,
    /// A code of ours.
    pub reason: &'static str,
    /// Its first length, which doubles with each strike.
    pub first: Duration,
    /// No pause is longer.
    pub max: Duration,
    /// The mail that got the response.
    pub mail: Option<String>,
    /// See [`Pause::mail_probes_at`](super::facts::Pause::mail_probes_at).
    pub mail_probes_at: Option<i64>,
}

impl NewPause {
    /// Whether it is an alarm at once.
    pub fn needs_a_person(&self) -> bool {
        alarms_at_once(self.reason)
    }
}

/// A provider's unexplained refusals since it last accepted a mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Streak {
    /// Its name.
    pub provider: String,
    /// When the first came (Unix ms).
    pub since: i64,
    /// How many different mails it has refused.
    pub mails: u32,
    /// The hashes of the first few people to whom it has refused a new mail.
    pub recipients: Vec<String>,
}
