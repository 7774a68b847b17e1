//! The part of the simulation's oracle (its checker of invariants) that checks the conclusions that the Worker draws
//! from a provider's response.
//!
//! A fact is a business event that should cause one mail, and a row is that mail in `outbox`. A mail is "in doubt" if
//! the provider may have accepted it. The main invariants are:
//!
//! - A1: A mail fails only if the provider refused that very mail.
//! - A2: An SMTP mail is in doubt from the handover on, and not before. The handover is the moment when only the final
//!   dot of the message remains to be written.
//! - I2: No mail goes out twice, except that a family with `at_least_once` may abandon one request in doubt (the "first
//!   copy") and use the other provider.
//! - I3: No mail counts as unsent while it may have been accepted.
//! - I6: No mail is sent after its consumer's claim (its lease on the mail) has expired.

use std::collections::{BTreeMap, BTreeSet};

use super::{CallId, Learned, Oracle, State, Who};
use crate::report::Invariant::{A1, A2, I2, I3, I6};
use crate::store::OutboxRow;

#[derive(Default)]
pub(super) struct Tracker {
    /// The idempotency key of each row's first copy.
    pub(super) first_copies: BTreeMap<String, String>,
    /// The provider that each row named while it was last claimed. The row may name another by now: if its first copy
    /// turns out to have been accepted, that copy's provider is written back.
    pub(super) frozen_for: BTreeMap<String, Option<String>>,
    /// The rows that a provider refused because of their own content or recipient.
    refused_rows: BTreeSet<String>,
    /// The hashes of the recipients that were refused as nonexistent.
    pub(super) unknown_users: BTreeSet<String>,
    /// The rows whose SMTP session reached the handover.
    reached_handover: BTreeSet<String>,
}

impl Oracle {
    /// Records that the provider refuses this call because of its content.
    pub fn record_content_refusal(&self, call: CallId) {
        let state = &mut *self.inner.borrow_mut();
        state.responses.refused_rows.extend(state.calls[call].rows.clone());
    }

    /// Records that the provider refuses one address, as nonexistent if `is_nonexistent`. That may fail a mail only if it
    /// has no other recipient.
    pub fn record_address_refusal(&self, call: CallId, address: &str, is_nonexistent: bool) {
        let state = &mut *self.inner.borrow_mut();
        state.report.event("bystander: a junk address was refused");
        for id in &state.calls[call].rows {
            let all = &state.facts[&state.fact_of[id]].recipients;
            if let Some(one) = all.iter().find(|one| one.address == address) {
                if all.len() == 1 {
                    state.responses.refused_rows.insert(id.clone());
                }
                if is_nonexistent {
                    state.responses.unknown_users.insert(one.hash.clone());
                }
            }
        }
    }

    /// Records that an SMTP call lacks only the final dot.
    pub fn record_handover(&self, call: CallId) {
        let state = &mut *self.inner.borrow_mut();
        state.responses.reached_handover.extend(state.calls[call].rows.clone());
    }

    /// Checks, as the final dot is written, that the database already shows the mail in doubt and that the claim has
    /// not expired.
    pub fn check_final_dot(&self, who: Who, now: i64, call: CallId) {
        self.record_handover(call);
        let state = &mut *self.inner.borrow_mut();
        state.report.checked(A2);
        for id in state.calls[call].rows.clone() {
            let mut open = state
                .attempts
                .values()
                .filter(|one| one.outbox_id == id && one.outcome.is_none());
            // An SMTP attempt is stored as ruled out (certainly not accepted) until the handover.
            match open.find(|one| !one.is_ruled_out && state.claims[&one.token].invocation == who.invocation) {
                None => state.add_violation(A2, format!("{id} gets its final dot, and no attempt says so")),
                Some(one) if state.claim_ends[&one.token] < now + who.skew => {
                    state.add_violation(I6, format!("{id} gets its final dot after its claim"));
                }
                Some(_) => {}
            }
        }
    }

    /// Updates what the Worker can conclude from its SMTP session so far.
    pub fn record_call_outcome(&self, call: CallId, learned: Option<Learned>) {
        self.inner.borrow_mut().calls[call].learned = learned;
    }

    /// Whether the mail of this fact has given up a request in doubt.
    pub fn has_a_first_copy(&self, fact: &str) -> bool {
        let state = self.inner.borrow();
        state
            .row_by_fact
            .get(fact)
            .is_some_and(|id| state.responses.first_copies.contains_key(id))
    }

    /// The calls with the mail of this fact, under whatever key.
    pub fn calls_for(&self, fact: &str) -> Vec<Call> {
        let state = self.inner.borrow();
        let has_it = |call: &&Call| state.row_by_fact.get(fact).is_some_and(|id| call.rows.contains(id));
        state.calls.iter().filter(has_it).cloned().collect()
    }
}

/// A call to a provider, as the simulation observed it.
#[derive(Clone, Debug)]
pub struct Call {
    /// The idempotency key.
    pub key: String,
    pub provider: &'static str,
    pub at: i64,
    /// What the Worker could conclude. `None` while the call is running, or if the Worker crashed.
    pub learned: Option<Learned>,
    /// Whether the provider accepted a mail in this call.
    pub accepted: bool,
    /// The ids of its rows.
    pub rows: Vec<String>,
    /// Whether the Worker has stopped waiting for the response.
    pub has_ended: bool,
}

impl Call {
    pub fn is_unclear(&self) -> bool {
        matches!(self.learned, None | Some(Learned::Doubt))
    }
}

impl State {
    /// Checks that a changed row's failure or doubt is justified by the provider's responses.
    pub(super) fn check_against_responses(&mut self, who: Who, old: &OutboxRow, row: &OutboxRow) {
        if row.status == "failed" && old.status == "processing" {
            self.report.checked(A1);
            if !self.responses.refused_rows.contains(&row.id) {
                self.add_violation(
                    A1,
                    format!("{} has failed ({}), and no refusal was about it", row.id, row.cause),
                );
            }
        }
        // `doubts` is the row's count of attempts that may have been accepted.
        let first_copy = self.responses.first_copies.get(&row.id);
        if row.doubts == 0 && row.status == "retry" && first_copy.is_some_and(|key| self.may_have_been_accepted(key)) {
            self.add_violation(
                I3,
                format!("{} has forgotten that its first copy may have gone out", row.id),
            );
        }
        if row.doubts > old.doubts && old.status != "sent" && row.provider.as_deref() == Some("smtp") {
            self.report.checked(A2);
            if !self.responses.reached_handover.contains(&row.id) {
                self.add_violation(A2, format!("{} is in doubt before its handover", row.id));
            } else if old
                .token
                .as_ref()
                .is_none_or(|token| self.claims[token].invocation != who.invocation)
            {
                self.add_violation(A2, format!("{} is handed over without a claim", row.id));
            }
        }
    }

    /// Records that a row abandons a request in doubt. Returns whether that is allowed, which needs `at_least_once` and
    /// a fallback provider.
    pub(super) fn check_second_copy(&mut self, who: Who, old: &OutboxRow) -> bool {
        if !self.settings.at_least_once_families.contains(&old.family.as_str())
            || !self.pauses.fallback.workers.contains(&who.invocation)
        {
            return false;
        }
        self.report.event("fallback: a second copy");
        if self
            .responses
            .first_copies
            .insert(old.id.clone(), old.key.clone())
            .is_some()
        {
            self.add_violation(I2, format!("{} gives up a second request in doubt", old.id));
        }
        true
    }

    pub(super) fn is_a_first_copy(&self, key: &str) -> bool {
        self.responses.first_copies.values().any(|first| first == key)
    }
}
