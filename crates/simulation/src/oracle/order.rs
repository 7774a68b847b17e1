//! The part of the simulation's oracle (its checker of invariants) that checks the order of sending.
//!
//! Invariant `PrioritiesRespected` requires that the provider calls which a Worker prepared in one transaction are made
//! in order of priority, with bulk mail last. This is not checked if a family or domain has a rate limit, which may
//! change the order.

use std::collections::BTreeMap;

use sealpost::mail::family::find;

use super::{Invocation, State};
use crate::invariant::Invariant;

/// The oracle's state for these checks.
#[derive(Default)]
pub(super) struct Tracker {
    /// The last single-mail call of each sequence.
    last_calls: BTreeMap<Sequence, OrderedCall>,
}

/// Identifies the calls that are ordered among themselves.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Sequence {
    invocation: u64,
    /// Set if providers have a rate limit. Each has its own, so calls are then ordered only within a provider.
    provider: Option<&'static str>,
}

struct OrderedCall {
    /// When the Worker requested the transaction that prepared the call.
    requested_at: i64,
    /// Whether the mail is bulk, and its priority.
    rank: (bool, u8),
}

impl State {
    /// Checks that a single-mail call does not follow a less urgent one from the same transaction. A lower priority
    /// number is more urgent.
    pub(super) fn check_priority_order(&mut self, who: Invocation, key: &str, provider: &'static str) {
        let row = self.row_by_key.get(key).and_then(|id| self.rows.get(id));
        let Some(row) = row.filter(|row| row.batch.is_none()) else {
            return;
        };
        let intervals = self.rate_limits();
        if intervals.domain > 0 || !intervals.families.is_empty() {
            return;
        }
        let is_urgent = intervals.is_urgent(row);
        // If part of the rate limit is reserved for urgent calls, they are not ordered relative to the others.
        if is_urgent && intervals.urgent > 0 {
            return;
        }
        let Some(priority) = find(&row.family).map(|family| {
            if intervals.urgent_families.contains(&family.name) {
                0
            } else {
                family.priority
            }
        }) else {
            return;
        };
        let (id, rank) = (row.id.clone(), (row.bulk, priority));
        let requested_at = self.slots_requested_at(who);
        let sequence = Sequence {
            invocation: who.invocation,
            provider: (intervals.provider > 0).then_some(provider),
        };
        let call = OrderedCall { requested_at, rank };
        let Some(last) = self.order.last_calls.insert(sequence, call) else {
            return;
        };
        // Equal request times mean that one transaction opened both calls.
        if last.requested_at != requested_at {
            return;
        }
        self.report.checked(Invariant::PrioritiesRespected);
        if last.rank < rank {
            self.report.count_situation("priority: the urgent one went first");
        }
        if last.rank > rank {
            let what = format!(
                "{id} with (bulk, priority) = {rank:?} goes out after one with {:?}",
                last.rank
            );
            self.add_violation(Invariant::PrioritiesRespected, what);
        }
    }
}
