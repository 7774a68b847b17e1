//! The rules with which a test makes the fake provider fail: which requests fail, how often, and in which way.
//!
//! For example, `{"kind":"internal_error","skip":1,"count":2}` fails the second and third request with a 500.

use serde::{Deserialize, Serialize};

pub use super::kind::FaultKind;

/// The maximum number of rules. A test needs only a handful.
pub const RULES_MAX: usize = 1_000;
/// The longest delay a rule may ask for, in milliseconds: longer than any client waits.
pub const DELAY_MS_MAX: u64 = 600_000;

/// Selects the requests to which a rule applies. An absent field matches every request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Match {
    /// A substring of the idempotency key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<String>,
    /// A substring of any address in `to`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// The value of a `Retry-After` header: seconds, or text sent as it is (a date, or nonsense).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum RetryAfter {
    /// Seconds.
    Seconds(u64),
    /// Sent as it is.
    Text(String),
}

impl RetryAfter {
    /// Returns the header's value.
    pub fn header(&self) -> String {
        match self {
            Self::Seconds(seconds) => seconds.to_string(),
            Self::Text(text) => text.clone(),
        }
    }
}

/// A fault rule, in the form that `POST /_/faults` accepts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Fault {
    /// The way in which the request fails.
    pub kind: FaultKind,
    /// The number of requests that fail, or -1 for all until the rules are cleared.
    #[serde(default = "once")]
    pub count: i64,
    /// The number of matching requests to skip first.
    #[serde(default)]
    pub skip: u64,
    /// The requests to which the rule applies.
    #[serde(default, rename = "match")]
    pub matches: Match,
    /// An additional delay of the request, in milliseconds.
    #[serde(default)]
    pub ms: u64,
    /// A `Retry-After` header for the response.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retry_after: Option<RetryAfter>,
    /// Whether the mail is accepted despite the fault, for the kinds that allow both.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accepts: Option<bool>,
}

const fn once() -> i64 {
    1
}

/// The reason why a rule is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FaultError {
    /// `count` is neither positive nor -1.
    #[error("fault_count_invalid")]
    Count,
    /// `ms` is longer than [`DELAY_MS_MAX`].
    #[error("fault_delay_too_long")]
    Delay,
    /// `accepts` contradicts the kind.
    #[error("fault_accepts_contradicts_kind")]
    Accepts,
    /// `retryAfter` is not a valid header value.
    #[error("fault_retry_after_invalid")]
    RetryAfter,
    /// More than [`RULES_MAX`] rules.
    #[error("fault_rules_too_many")]
    TooMany,
}

impl Fault {
    /// A rule that hits one request and has no condition.
    pub fn once(kind: FaultKind) -> Self {
        Self {
            kind,
            count: 1,
            skip: 0,
            matches: Match::default(),
            ms: 0,
            retry_after: None,
            accepts: None,
        }
    }

    /// Whether the mail goes out under this rule.
    pub fn lets_through(&self) -> bool {
        self.kind.accepts(self.accepts)
    }

    /// Whether the fault hits any number of requests.
    pub(super) fn is_permanent(&self) -> bool {
        self.count == -1
    }

    fn check(&self) -> Result<(), FaultError> {
        if self.count == 0 || self.count < -1 {
            return Err(FaultError::Count);
        }
        if self.ms > DELAY_MS_MAX {
            return Err(FaultError::Delay);
        }
        let header = self.retry_after.as_ref().map(RetryAfter::header).unwrap_or_default();
        if !header.bytes().all(|byte| byte == b' ' || byte.is_ascii_graphic()) {
            return Err(FaultError::RetryAfter);
        }
        if self.accepts.is_some_and(|accepts| accepts != self.lets_through()) {
            return Err(FaultError::Accepts);
        }
        Ok(())
    }

    fn applies_to(&self, key: Option<&str>, to: &[String]) -> bool {
        let key_fits = self
            .matches
            .key
            .as_ref()
            .is_none_or(|part| key.is_some_and(|key| key.contains(part)));
        let to_fits = self
            .matches
            .to
            .as_ref()
            .is_none_or(|part| to.iter().any(|one| one.contains(part)));
        key_fits && to_fits
    }
}

/// An active rule with its counters.
#[derive(Debug, Serialize)]
pub struct Rule {
    /// The rule as it was submitted.
    #[serde(flatten)]
    pub fault: Fault,
    /// The number of matching requests that were skipped.
    pub skipped: u64,
    /// The number of requests that the fault hit.
    pub hits: u64,
}

impl Rule {
    /// Whether the rule has hit `count` requests. With a `count` of -1, it never has.
    fn is_used_up(&self) -> bool {
        u64::try_from(self.fault.count).is_ok_and(|count| self.hits >= count)
    }
}

/// The rules in force, in the order in which they were given.
#[derive(Default)]
pub struct Faults {
    rules: Vec<Rule>,
}

impl Faults {
    /// Adds all of these rules, or none of them.
    ///
    /// # Errors
    /// The [`FaultError`] of the first invalid rule.
    pub fn add(&mut self, faults: Vec<Fault>) -> Result<(), FaultError> {
        faults.iter().try_for_each(Fault::check)?;
        if self.rules.len().saturating_add(faults.len()) > RULES_MAX {
            return Err(FaultError::TooMany);
        }
        self.rules.extend(faults.into_iter().map(|fault| Rule {
            fault,
            skipped: 0,
            hits: 0,
        }));
        Ok(())
    }

    /// Returns the fault for this request and counts the hit. The first matching rule wins, unless it still skips or is
    /// used up.
    pub fn take(&mut self, key: Option<&str>, to: &[String]) -> Option<Fault> {
        for rule in &mut self.rules {
            if rule.is_used_up() || !rule.fault.applies_to(key, to) {
                continue;
            }
            if rule.skipped < rule.fault.skip {
                rule.skipped += 1;
                continue;
            }
            rule.hits += 1;
            return Some(rule.fault.clone());
        }
        None
    }

    /// Undoes `take` for a request that was refused before the fault had any effect, so that the next matching request
    /// gets the fault.
    pub fn undo_hit(&mut self, fault: &Fault) {
        if let Some(rule) = self.rules.iter_mut().find(|rule| rule.hits > 0 && rule.fault == *fault) {
            rule.hits -= 1;
        }
    }

    /// The rules with their counts.
    pub fn rules(&self) -> &[Rule] {
        &self.rules
    }

    /// Forgets every rule.
    pub fn clear(&mut self) {
        self.rules.clear();
    }
}

#[cfg(test)]
mod tests;
