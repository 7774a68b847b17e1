//! The changes of state that the program allows itself, held against what it does.

use std::collections::BTreeSet;

use sealpost::mail::codes::Cause;
use sealpost::mail::state_changes::{ALL, Causes, StateChange};
use sealpost::mail::status::Status;

/// Changes that are right and so rare that a short run may miss them, by their ends.
const RARE: [(&str, &str); 27] = [
    ("canceled", "sent"),
    ("canceled", "unknown"),
    ("dead_letter", "canceled"),
    ("dead_letter", "expired"),
    ("dead_letter", "external"),
    ("dead_letter", "sent"),
    ("dead_letter", "suppressed"),
    ("dead_letter", "unknown"),
    ("enqueued", "sent"),
    ("enqueued", "unknown"),
    ("expired", "sent"),
    ("expired", "unknown"),
    ("external", "sent"),
    ("external", "unknown"),
    ("failed", "sent"),
    ("failed", "unknown"),
    ("pending", "retry"),
    ("pending", "sent"),
    ("pending", "unknown"),
    ("processing", "canceled"),
    ("processing", "external"),
    ("retry", "canceled"),
    ("retry", "external"),
    ("retry", "unknown"),
    ("sent", "unknown"),
    ("suppressed", "sent"),
    ("suppressed", "unknown"),
];

/// A change as reports call it.
pub fn name(from: &str, to: &str) -> String {
    let from = if from.is_empty() { "(new)" } else { from };
    format!("{from} -> {to}")
}

/// The states in which a change begins, as the log of events names them.
fn begins(change: &StateChange) -> impl Iterator<Item = &'static str> {
    let new = change.from.is_empty().then_some("");
    new.into_iter().chain(change.from.iter().map(|status| status.as_str()))
}

/// Every change that the simulation must have seen.
pub fn expected() -> BTreeSet<String> {
    let ends = ALL
        .iter()
        .flat_map(|change| begins(change).map(|from| (from, change.to.as_str())));
    ends.filter(|ends| !RARE.contains(ends))
        .map(|(from, to)| name(from, to))
        .collect()
}

/// Whether a mail may go this way for this cause.
pub fn is_legal(from: &str, to: &str, cause: &str) -> bool {
    let has_cause = |named: &[Cause]| named.iter().any(|named| *named == cause);
    let is_named = |change: &StateChange| matches!(change.causes, Causes::Of(named) if has_cause(named));
    let is_code = !ALL.iter().any(is_named);
    ALL.iter()
        .filter(|change| Status::of(to) == Some(change.to) && begins(change).any(|begin| begin == from))
        .any(|change| match change.causes {
            Causes::Of(named) => has_cause(named),
            Causes::Attempt(named) | Causes::Unreadable(named) | Causes::Code(named) => is_code || has_cause(named),
        })
}
