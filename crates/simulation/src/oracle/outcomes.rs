//! The part of the simulation's oracle (its checker of invariants) that checks what becomes of an app's request: the id
//! in the response, and the mail's final state.
//!
//! A fact is a business event that should cause one mail, and a row is that mail in `outbox`. The main invariants are
//! `NothingLost` and `OneMailPerFact`.

use super::{Oracle, ReturnedId};
use crate::invariant::Invariant;
use crate::store::OutboxRow;

impl Oracle {
    /// Records that a request made at `asked_at` got the mail id `id` for this fact. The row must exist, and the fact
    /// must always get the same id.
    pub fn check_returned_id(&self, fact: &str, id: &str, asked_at: i64, now: i64) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::NothingLost);
        if !state.rows.contains_key(id) {
            state.add_violation(
                Invariant::NothingLost,
                format!("{fact} was accepted as {id}, and there is no such row"),
            );
        }
        // Facts with the same `ExpectedMail::name` may share one mail, so another fact's id is checked separately.
        if state.check_if_absorbed(fact, id, asked_at) {
            return;
        }
        state.report.checked(Invariant::OneMailPerFact);
        match state.returned_ids.get(fact).cloned() {
            Some(ReturnedId { id: first, .. }) if first != id => {
                state.add_violation(
                    Invariant::OneMailPerFact,
                    format!("{fact} was accepted as {first} and as {id}"),
                );
            }
            Some(_) => {}
            None => {
                state.returned_ids.insert(
                    fact.to_owned(),
                    ReturnedId {
                        id: id.to_owned(),
                        at: now,
                    },
                );
            }
        }
    }

    /// Records that a caller submits a fact. `is_conflicting` marks the variant that has conflicting content.
    pub fn record_submission(&self, fact: &str, is_conflicting: bool) {
        let mut state = self.inner.borrow_mut();
        if is_conflicting {
            state.submitted_with_conflict.insert(fact.to_owned());
        } else {
            state.submitted.insert(fact.to_owned());
        }
    }

    /// Whether any of these facts was submitted in both variants, which justifies a conflict response.
    pub fn has_conflicting_submissions<'a>(&self, mut facts: impl Iterator<Item = &'a str>) -> bool {
        let state = self.inner.borrow();
        facts.any(|fact| state.submitted.contains(fact) && state.submitted_with_conflict.contains(fact))
    }

    /// Reports a violation of `promise` unless a provider has accepted this fact's mail. `when` ends the message.
    pub fn check_sent(&self, fact: &str, promise: Invariant, when: &str) {
        let row = self.row_of(fact);
        self.report().checked(promise);
        if row
            .as_ref()
            .is_none_or(|row| self.accepted_message_ids(&row.id).is_empty())
        {
            let state_and_cause = row.map(|row| format!("{} ({})", row.status, row.cause));
            self.report_violation(
                promise,
                format!("{fact} is still {} {when}", state_and_cause.unwrap_or_default()),
            );
        }
    }

    /// Checks that a mail of a batch call ended in one of `states`, whatever happened to the others. Other checks
    /// compare the state with what the provider accepted.
    pub fn check_final_state(&self, fact: &str, states: &[&str]) {
        self.report().checked(Invariant::BatchSurvivesOneMail);
        let state_and_cause = self.row_of(fact).map(|row| (row.status, row.cause));
        let (status, cause) = state_and_cause.unwrap_or_default();
        if !states.contains(&status.as_str()) {
            let what = format!("{fact} is {status} ({cause}), and not {}", states.join(" or "));
            self.report_violation(Invariant::BatchSurvivesOneMail, what);
        }
    }

    /// Runs the final checks, long after the last fault. Every accepted mail must still exist, and be finished unless
    /// `is_stuck` excuses it.
    pub fn check_end_of_run(&self, is_stuck: impl Fn(&OutboxRow) -> bool) {
        let mut state = self.inner.borrow_mut();
        let rows: Vec<OutboxRow> = state.rows.values().cloned().collect();
        for row in rows {
            state.report.checked(Invariant::NothingLost);
            let is_unfinished = ["pending", "enqueued", "processing", "retry"].contains(&row.status.as_str());
            if is_unfinished && !is_stuck(&row) {
                let what = format!(
                    "{} is still {} ({}) when all has been quiet for days",
                    row.id, row.status, row.cause
                );
                state.add_violation(Invariant::NothingLost, what);
            }
        }
        let lost: Vec<String> = state
            .returned_ids
            .iter()
            .filter(|(_, returned)| !state.rows.contains_key(&returned.id))
            .map(|(fact, ReturnedId { id, .. })| format!("{fact} was accepted as {id}, and the row is gone"))
            .collect();
        for what in lost {
            state.add_violation(Invariant::NothingLost, what);
        }
        state.check_final_deliveries();
    }
}
