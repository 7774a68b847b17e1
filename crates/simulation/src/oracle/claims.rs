//! The part of the simulation's oracle (its checker of invariants) that checks claims. A claim is one invocation's
//! lease on a mail (a row of `outbox`), identified by the random `token` that the row stores. An attempt is the stored
//! record of one provider call for a row.
//!
//! Invariant `OnlyClaimHolderWrites` requires that only a claim's holder changes the row and its attempts, except to
//! record proof that the mail was sent.

use std::collections::BTreeMap;

use super::{Claim, Invocation, Oracle, Role, State};
use crate::invariant::Invariant;
use crate::store::{AttemptRow, OutboxRow};

impl Oracle {
    /// Whether a Worker has ever claimed this row.
    pub fn was_claimed(&self, row_id: &str) -> bool {
        self.inner.borrow().provider_at_claim.contains_key(row_id)
    }
}

impl State {
    /// Checks a row's new claim, if any, and that no invocation changed the row under another's live claim.
    pub(super) fn check_claims(&mut self, who: Invocation, now: i64, old: &OutboxRow, row: &OutboxRow) {
        self.record_claim(who, old.claim_token.as_ref(), row);
        let Some(token) = &old.claim_token else {
            self.check_unclaimed_change(who, old, row);
            return;
        };
        self.report.checked(Invariant::OnlyClaimHolderWrites);
        let is_holder = self.made_claim(who, token);
        let is_claim_live = old.expires_at.is_some_and(|end| who.clock_at(now) < end);
        // `message_id_conflict` records an acceptance too, but with a message id that another row already has.
        let records_acceptance = row.status == "sent" || row.cause == "message_id_conflict";
        let untouched = old.status == row.status
            && old.claim_token == row.claim_token
            && old.next_attempt_at == row.next_attempt_at;
        if !is_holder && is_claim_live && !records_acceptance && !untouched {
            let what = format!(
                "{:?} moved {} from {} to {} ({}) while another's claim was alive",
                who.role, row.id, old.status, row.status, row.cause
            );
            self.add_violation(Invariant::OnlyClaimHolderWrites, what);
        }
    }

    /// Records the row's claim, if it is new.
    fn record_claim(&mut self, who: Invocation, old_token: Option<&String>, row: &OutboxRow) {
        let Some(token) = &row.claim_token else { return };
        self.provider_at_claim.insert(row.id.clone(), row.provider.clone());
        if old_token != Some(token) {
            self.check_new_claim(who, row, token);
            // What the consumer saw before its claim no longer allows an acknowledgement.
            if let Some(unclaimed) = self.unclaimed_after_writes.get_mut(&who.invocation) {
                unclaimed.remove(&row.id);
            }
        }
    }

    /// Records a new claim, and checks that no other invocation has used its token.
    fn check_new_claim(&mut self, who: Invocation, row: &OutboxRow, token: &str) {
        // Later checks must know whether the claim found attempts that the provider may have accepted.
        if self.unclear_attempts(row) > 0 {
            self.claimed_in_doubt.insert((token.to_owned(), row.id.clone()));
        }
        for attempt in self.attempts.values() {
            if attempt.outbox_id == row.id && attempt.is_unclear() && !attempt.is_ruled_out {
                self.claimed_with_unclear_request
                    .insert((token.to_owned(), row.id.clone(), attempt.request.clone()));
            }
        }
        if let Some(end) = row.expires_at {
            self.claim_ends.insert(token.to_owned(), end);
        }
        let claim = Claim {
            invocation: who.invocation,
            transaction: self.transactions,
        };
        if let Some(earlier) = self.claims.insert(token.to_owned(), claim)
            && earlier.invocation != who.invocation
        {
            self.add_violation(
                Invariant::OnlyClaimHolderWrites,
                format!("{} is claimed with another's token", row.id),
            );
        }
    }

    /// Checks a consumer's change to an unclaimed row. It may only claim the row, wake it after a pause, or record the
    /// provider's acceptance.
    fn check_unclaimed_change(&mut self, who: Invocation, old: &OutboxRow, row: &OutboxRow) {
        const CAUSES: [&str; 4] = ["claimed", "pause_lifted", "pause_ran_out", "message_id_conflict"];
        if who.role != Role::Consumer || row.status == "sent" {
            return;
        }
        self.report.checked(Invariant::OnlyClaimHolderWrites);
        let has_changed = old.status != row.status || old.next_attempt_at != row.next_attempt_at;
        if has_changed && !CAUSES.contains(&row.cause.as_str()) {
            let what = format!(
                "a consumer without a claim moved {} from {} to {} ({})",
                row.id, old.status, row.status, row.cause
            );
            self.add_violation(Invariant::OnlyClaimHolderWrites, what);
        }
    }

    /// Checks that attempts are opened and closed only by the invocation that made their claim.
    pub(super) fn check_attempt_owners(&mut self, who: Invocation, before: &BTreeMap<String, AttemptRow>) {
        if who.role == Role::DirectSql {
            return;
        }
        let mut problems = Vec::new();
        for (id, attempt) in self.attempts.iter() {
            let changed = before.get(id).is_none_or(|old| old.outcome != attempt.outcome);
            if changed && !self.made_claim(who, &attempt.claim_token) {
                problems.push(format!(
                    "{:?} closed another's attempt of {}",
                    who.role, attempt.outbox_id
                ));
            }
        }
        for what in problems {
            self.add_violation(Invariant::OnlyClaimHolderWrites, what);
        }
    }

    /// Whether this invocation made the claim that has this token.
    pub(super) fn made_claim(&self, who: Invocation, token: &str) -> bool {
        self.claims
            .get(token)
            .is_some_and(|claim| claim.invocation == who.invocation)
    }

    /// Whether this claim found an attempt of the row that the provider may have accepted.
    pub(super) fn was_claimed_in_doubt(&self, token: &str, row: &OutboxRow) -> bool {
        self.claimed_in_doubt.contains(&(token.to_owned(), row.id.clone()))
    }

    /// Records the rows that have no live claim after a queue handler's transaction. It may acknowledge their messages.
    pub(super) fn record_unclaimed_rows(&mut self, who: Invocation, now: i64) {
        if matches!(who.role, Role::Consumer | Role::DeadLetters) {
            let unclaimed = self.rows.values().filter(|row| !is_claimed(row, who.clock_at(now)));
            let seen_unclaimed = self.unclaimed_after_writes.entry(who.invocation).or_default();
            seen_unclaimed.extend(unclaimed.map(|row| row.id.clone()));
        }
    }
}

/// Whether the row has a claim that has not expired at `now`.
fn is_claimed(row: &OutboxRow, now: i64) -> bool {
    row.status == "processing" && row.expires_at.is_some_and(|end| now < end)
}
