//! The part of the simulation's oracle (its checker of invariants) that tracks which sending limits apply to which
//! invocation and mail, and starts their checks. `recipient_limit.rs` checks `max_per_recipient`, and `daily_quota.rs`
//! checks an app's `per_day`.
//!
//! A fact is a business event that should cause one mail, and a row is that mail in `outbox`.

use std::collections::{BTreeMap, BTreeSet};

use super::{CallId, Commit, DAY_MS, Invocation, Oracle, State};
use crate::limits::DeployedLimits;
use crate::store::OutboxRow;

#[derive(Default)]
pub(super) struct Tracker {
    /// The invocations of a run with limits, by their number.
    pub(super) invocations: BTreeMap<u64, InvocationLimits>,
    limited_facts: BTreeSet<String>,
    /// Those of them whose app has `per_day`.
    metered_facts: BTreeSet<String>,
}

#[derive(Clone)]
pub(super) struct InvocationLimits {
    /// The limits that were deployed when it began.
    pub(super) deployed: DeployedLimits,
    pub(super) first_day: i64,
}

pub(super) const fn day(who: Invocation, now: i64) -> i64 {
    who.clock_at(now) / DAY_MS
}

impl OutboxRow {
    /// Whether the mail waits for quota under `per_day`.
    pub fn is_over_limit(&self) -> bool {
        self.status == "retry" && self.cause == "app_limit"
    }

    pub(super) const fn is_sent_again(&self) -> bool {
        self.copy_of.is_some() || self.resend_of.is_some()
    }
}

impl Oracle {
    pub fn record_limits(&self, who: Invocation, now: i64, deployed: &DeployedLimits) {
        let invocations = &mut self.inner.borrow_mut().limits.invocations;
        invocations.insert(
            who.invocation,
            InvocationLimits {
                deployed: deployed.clone(),
                first_day: day(who, now),
            },
        );
    }

    pub fn record_limited_fact(&self, fact: &str, is_metered: bool) {
        let limits = &mut self.inner.borrow_mut().limits;
        limits.limited_facts.insert(fact.to_owned());
        if is_metered {
            limits.metered_facts.insert(fact.to_owned());
        }
    }
}

impl State {
    pub(super) fn is_subject_to_limits(&self, row_id: &str) -> bool {
        self.fact_of
            .get(row_id)
            .is_some_and(|fact| self.limits.limited_facts.contains(fact))
    }

    pub(super) fn is_metered(&self, row_id: &str) -> bool {
        self.fact_of
            .get(row_id)
            .is_some_and(|fact| self.limits.metered_facts.contains(fact))
    }

    /// Records a committed transaction's new attempts, and checks the mails that it stopped or held.
    pub(super) fn check_limits_after_commit(&mut self, commit: Commit<'_>) {
        self.record_purges(commit);
        let Some(invocation) = self.limits.invocations.get(&commit.who.invocation).cloned() else {
            return;
        };
        if invocation.deployed.per_day.is_some() {
            self.record_metered_attempts(commit, invocation.first_day);
        }
        self.check_new_mails(commit, &invocation.deployed);
        self.check_held_mails(commit, &invocation.deployed);
    }

    /// Checks both limits when the provider has accepted this mail for the addresses `to`.
    pub(super) fn check_limits_on_acceptance(&mut self, call: CallId, row: &OutboxRow, to: &[String]) {
        if self.is_subject_to_limits(&row.id) {
            self.check_accepted_within_recipient_limit(row, to);
            self.check_per_day(row);
            self.count_coverage(call, row);
        }
    }

    /// Counts rare combinations, so that the report shows whether the simulation exercised them.
    fn count_coverage(&mut self, call: CallId, row: &OutboxRow) {
        let call = &self.calls[call];
        let mut recipients = self.recipients_of(row).iter();
        let was_stopped = recipients.any(|recipient| self.recipient_limit.stopped.contains(&recipient.address));
        let lacks_one = was_stopped && !row.is_sent_again();
        let held_at = self.daily_quota.held_at.get(&row.id);
        let mut earlier = self.calls.iter().filter(|other| other.rows.contains(&row.id));
        let changed_provider = earlier.any(|other| other.provider != call.provider);
        let is_shared = call.rows.len() > 1;
        let is_same_day = held_at.map(|at| at / DAY_MS == call.at / DAY_MS);
        let events = [
            (
                was_stopped && row.is_sent_again(),
                "max_per_recipient: a copy went past it",
            ),
            (lacks_one, "max_per_recipient: one was left out"),
            (lacks_one && is_shared, "max_per_recipient: out of a shared call"),
            (lacks_one && changed_provider, "max_per_recipient: out at the fallback"),
            (is_same_day == Some(true), "per_day: released on the same day"),
            (is_same_day == Some(false), "per_day: released on a later day"),
            (held_at.is_some() && is_shared, "per_day: released into a shared call"),
            (
                self.daily_quota.charges.contains_key(&row.id) && changed_provider,
                "per_day: counted, then at the fallback",
            ),
        ];
        for (_, event) in events.into_iter().filter(|(occurred, _)| *occurred) {
            self.report.count_situation(event);
        }
    }
}
