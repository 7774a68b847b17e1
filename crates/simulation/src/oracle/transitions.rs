//! Gives the simulation's oracle (its checker of invariants) access to the table of allowed state changes.
//!
//! An arrow is a transition between two states of a mail, such as `pending -> enqueued`. Every observed arrow must be
//! in the table. Conversely, the simulation must exercise every arrow of the table, except the rare ones.

use std::collections::BTreeSet;

use sealpost::mail::codes::Cause;
use sealpost::mail::status::Status;
use sealpost::mail::wait::Wait;
use sealpost_testkit::state_changes::{ALL, Causes, StateChange};

/// Legal transitions, as (from, to), that are so rare that a short simulation may miss them.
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

/// Formats a transition for reports.
pub fn name(from: &str, to: &str) -> String {
    let from = if from.is_empty() { "(new)" } else { from };
    format!("{from} -> {to}")
}

/// Returns the states from which a change can start. The empty string stands for a new mail.
fn source_states(change: &StateChange) -> impl Iterator<Item = &'static str> {
    let new = change.from.is_empty().then_some("");
    new.into_iter().chain(change.from.iter().map(|status| status.as_str()))
}

/// No simulated app marks a row of its outbox as `canceled`, and so no mail may begin as canceled.
fn simulated() -> impl Iterator<Item = &'static StateChange> {
    ALL.iter()
        .filter(|change| !(change.from.is_empty() && change.to == Status::Canceled))
}

/// Returns the names of the transitions that the simulation must exercise.
pub fn expected() -> BTreeSet<String> {
    let transitions = simulated().flat_map(|change| source_states(change).map(|from| (from, change.to.as_str())));
    transitions
        .filter(|transition| !RARE.contains(transition))
        .map(|(from, to)| name(from, to))
        .collect()
}

/// Whether the table allows this transition with this cause, the stored code for why the state changed.
pub fn is_legal(from: &str, to: &str, cause: &str) -> bool {
    // A consumer may postpone its mail for any cause in the Worker's separate table of waits.
    if (from, to) == ("processing", "retry") && Wait::entry_of(cause).is_some() {
        return true;
    }
    simulated()
        .filter(|change| Status::of(to) == Some(change.to) && source_states(change).any(|source| source == from))
        .any(|change| match change.causes {
            Causes::Only(listed) => contains(listed, cause),
            Causes::OrProviderError(listed) | Causes::OrReadError(listed) | Causes::OrAnyCode(listed) => {
                contains(listed, cause) || is_error_code(cause)
            }
        })
}

/// Whether a cause counts as an error code, which is assumed of every cause that no `Causes::Only` entry lists.
fn is_error_code(cause: &str) -> bool {
    !ALL.iter()
        .any(|change| matches!(change.causes, Causes::Only(listed) if contains(listed, cause)))
}

fn contains(causes: &[Cause], cause: &str) -> bool {
    causes.iter().any(|listed| *listed == cause)
}
