//! The part of the simulation's oracle (its checker of invariants) that compares the rows of `outbox` before and after
//! each transaction, and starts the other per-transaction checks.
//!
//! A fact is a business event that should cause one mail, and a claim is a consumer's lease on a row. An attempt is the
//! stored record of one provider call for a row. The main invariants are:
//!
//! - I1, I2: No row disappears, and a fact has only one, apart from an operator's resends and copies.
//! - I3: No state means "not sent" for a mail that may have gone out.
//! - I4: A `sent` row has its own message id, and stays `sent`.
//! - I5: A request's bytes and idempotency key do not change while the provider may have accepted it.
//! - I9: Only a claim's holder changes the row, except to record proof that it was sent.
//! - I12: Mails that cannot be sent do not hold back others.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Claim, Commit, Oracle, Role, State, Who};
use crate::report::Invariant;
use crate::setting::{HELD_FAMILY, SWITCHED_FAMILY};
use crate::store::{AttemptRow, OutboxRow, Store};

/// States that assert that Sealpost did not send the mail.
pub(super) const NOTHING_WENT_OUT: [&str; 7] = [
    "failed",
    "expired",
    "canceled",
    "suppressed",
    "external",
    "shadowed",
    "dead_letter",
];

impl Oracle {
    /// Runs all checks that follow a committed write transaction.
    pub fn check_commit(&self, who: Who, now: i64, store: &Store) {
        let after = store.outbox();
        let attempts = store.attempts();
        let mut state = self.inner.borrow_mut();
        let state = &mut *state;
        state.transactions += 1;
        let before = std::mem::replace(&mut state.rows, Rc::clone(&after));
        if matches!(who.role, Role::Consumer | Role::DeadLetters) {
            let unclaimed = after.values().filter(|row| !is_claimed(row, now + who.skew));
            let seen_unclaimed = state.seen_unclaimed.entry(who.invocation).or_default();
            seen_unclaimed.extend(unclaimed.map(|row| row.id.clone()));
        }
        let attempts_before = std::mem::replace(&mut state.attempts, attempts);
        let commit = Commit {
            who,
            now,
            before: &before,
            after: &after,
            attempts_before: &attempts_before,
            store,
        };
        state.report.checked(Invariant::I10);
        state.check_new_suppressions(store);
        // The store returns the same `Rc` until a table is written.
        let is_written = !Rc::ptr_eq(&before, &after);
        if is_written {
            state.check_row_changes(commit);
        }
        if !Rc::ptr_eq(&attempts_before, &state.attempts) {
            state.check_attempt_owners(who, &attempts_before);
        }
        state.check_limits_after_commit(commit);
        state.check_bulk_admission(who, now, &before, &after);
        state.check_pauses_after_commit(commit);
        let mut events = if is_written {
            state.unseen_first_events(store)
        } else {
            Vec::new()
        };
        events.extend(store.events(state.last_event_seq));
        state.expect_app_events(who, now, &events, store);
        if is_written || !events.is_empty() {
            state.check_event_log(events, &after);
        }
    }
}

/// Whether the row has a claim that has not expired at `now`.
fn is_claimed(row: &OutboxRow, now: i64) -> bool {
    row.status == "processing" && row.expires_at.is_some_and(|end| now < end)
}

impl State {
    fn check_row_changes(&mut self, commit: Commit<'_>) {
        let Commit {
            who,
            now,
            before,
            after,
            store,
            ..
        } = commit;
        for (id, row) in after {
            match before.get(id) {
                Some(old) if old == row => continue,
                Some(old) => {
                    self.check_changed_row(who, now, old, row);
                    self.check_deferral(old, row, store);
                    // `sha256` is the hash of the frozen request: the bytes that are stored for all calls of this mail.
                    if old.sha256 != row.sha256 {
                        self.record_frozen_request(row, store);
                    }
                    if row.status == "suppressed" && old.status != row.status {
                        self.check_suppression_justified(row);
                    }
                }
                None => self.check_new_row(row, before, store),
            }
            self.changed_at.insert(id.clone(), now);
        }
        self.check_links(before, after, store);
        for id in before.keys().filter(|id| !after.contains_key(*id)) {
            self.add_violation(Invariant::I1, format!("the row {id} is gone"));
        }
    }

    /// Finds a new row's fact by the recipients in its content, and checks that the row is no duplicate.
    fn check_new_row(&mut self, row: &OutboxRow, before: &BTreeMap<String, OutboxRow>, store: &Store) {
        let content = store
            .one_text("SELECT body FROM letters WHERE outbox_id = ?1", &row.id)
            .unwrap_or_default();
        let fact = self
            .facts
            .iter()
            .find(|(_, expected_mail)| expected_mail.has_recipient_in(&content))
            .map(|(name, _)| name.clone())
            .or_else(|| self.fact_without_content(row));
        self.report.checked(Invariant::I2);
        let Some(fact) = fact else {
            self.add_violation(
                Invariant::I1,
                format!("the row {} has a letter that nobody wrote", row.id),
            );
            return;
        };
        if let Some(original_id) = &row.resend_of {
            self.check_resend(row, original_id);
        } else if let Some(original) = row.copy_of.as_ref().and_then(|id| before.get(id)) {
            self.record_copy(row, original);
        } else if let Some(first) = self.row_by_fact.insert(fact.clone(), row.id.clone()) {
            self.add_violation(Invariant::I2, format!("{fact} has two rows, {first} and {}", row.id));
        }
        self.fact_of.insert(row.id.clone(), fact);
        self.row_by_key.insert(row.key.clone(), row.id.clone());
    }

    fn check_changed_row(&mut self, who: Who, now: i64, old: &OutboxRow, row: &OutboxRow) {
        self.check_claims(who, now, old, row);
        self.check_fallback_outcome(old, row);
        self.check_against_responses(who, old, row);
        self.check_status_is_true(old, row);
        if old.key != row.key {
            self.check_key_change(who, old, row);
        }
        self.check_batch_change(old, row);
        // A frozen request may change only by being discarded, which shows as a new key or as leaving a batch.
        let given_up = old.key != row.key || (old.batch.is_some() && row.batch.is_none());
        if old.sha256.is_some() && old.sha256 != row.sha256 && !given_up {
            self.add_violation(Invariant::I5, format!("{} was frozen again", row.id));
        }
    }

    /// Checks that a changed row claims neither a false "sent" nor a false "not sent".
    fn check_status_is_true(&mut self, old: &OutboxRow, row: &OutboxRow) {
        self.report.checked(Invariant::I4);
        if row.status == "sent" && old.status != "sent" {
            self.sent_at.insert(row.id.clone(), self.transactions);
            self.check_message_id(row);
        }
        // `sent` may be revoked only if it rested on an operator's verdict that was then disproved.
        let disproved = old.cause == "verdict_sent" && row.cause == "verdict_disproved";
        if old.status == "sent" && row.status != "sent" && !disproved {
            self.add_violation(Invariant::I4, format!("{} was sent and is {} now", row.id, row.status));
        }
        if NOTHING_WENT_OUT.contains(&row.status.as_str()) {
            self.report.checked(Invariant::I3);
            if self.keys(row).iter().any(|key| self.may_have_been_accepted(key)) {
                let what = format!("{} is {} ({}), and it may have gone out", row.id, row.status, row.cause);
                self.add_violation(Invariant::I3, what);
            }
        }
    }

    /// Checks a change of idempotency key. The frozen request must be discarded with it, and must certainly not have
    /// been accepted, unless `at_least_once` applies.
    fn check_key_change(&mut self, who: Who, old: &OutboxRow, row: &OutboxRow) {
        self.report.event("request: of one mail given up");
        if old.sha256.is_none()
            || row.sha256.is_some()
            || (self.may_have_been_accepted(&old.key) && !self.check_second_copy(who, old))
        {
            self.add_violation(Invariant::I5, format!("{} has another key now", row.id));
        }
        // If an attempt may have been accepted, the next may be a duplicate.
        if self.unclear_attempts(row) > 0 && self.settings.at_least_once_families.contains(&row.family.as_str()) {
            self.pauses.fallback.second_copies.insert(row.id.clone());
        }
        self.discarded_keys.insert(old.key.clone());
        self.row_by_key.insert(row.key.clone(), row.id.clone());
    }

    /// Checks that a row is deferred only by a pause or hold of its own family (kind of mail) or of all mail. The
    /// relay, the periodic job that queues mails, must then skip it until it is nearly due.
    fn check_deferral(&mut self, old: &OutboxRow, row: &OutboxRow, store: &Store) {
        const NEARLY_DUE_MS: i64 = 5 * 60_000;
        let is_early = row.next_attempt_at > Some(row.updated_at + NEARLY_DUE_MS);
        if is_early && row.publish_count > old.publish_count && ["held", "paused"].contains(&row.cause.as_str()) {
            self.add_violation(
                Invariant::I12,
                format!("{} is {}, and the relay takes it", row.id, row.cause),
            );
        }
        if row.status != "retry" || (old.cause == row.cause && old.next_attempt_at == row.next_attempt_at) {
            return;
        }
        let is_justified = match row.cause.as_str() {
            "paused" => store.one_number("SELECT count(*) FROM pauses WHERE scope IN ('*', ?1)", &row.family) > 0,
            "held" if self.settings.removed_families.contains(&row.family.as_str()) => true,
            // The simulation configures the first two families not to send in some versions. A rolled-back version
            // lacks the third.
            "held" => [HELD_FAMILY, SWITCHED_FAMILY, "invitation"].contains(&row.family.as_str()),
            _ => return,
        };
        self.report.checked(Invariant::I12);
        if !is_justified {
            // "For others": the row waits because of a pause or hold that does not cover its family.
            self.add_violation(Invariant::I12, format!("{} is {} for others", row.id, row.cause));
        }
    }

    /// Records a new claim, and checks that no other invocation has used its token.
    fn check_new_claim(&mut self, who: Who, row: &OutboxRow, token: &str) {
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
            self.add_violation(Invariant::I9, format!("{} is claimed with another's token", row.id));
        }
    }

    /// Checks a row's new claim, if any, and that no invocation changed the row under another's live claim.
    fn check_claims(&mut self, who: Who, now: i64, old: &OutboxRow, row: &OutboxRow) {
        if let Some(token) = &row.token {
            self.responses.frozen_for.insert(row.id.clone(), row.provider.clone());
            if row.token != old.token {
                self.check_new_claim(who, row, token);
            }
        }
        let Some(token) = &old.token else {
            self.check_unclaimed_change(who, old, row);
            return;
        };
        self.report.checked(Invariant::I9);
        let is_holder = self.made_claim(who, token);
        let is_claim_live = old.expires_at.is_some_and(|end| now + who.skew < end);
        // `message_id_conflict` records an acceptance too, but with a message id that another row already has.
        let records_acceptance = row.status == "sent" || row.cause == "message_id_conflict";
        let untouched =
            old.status == row.status && old.token == row.token && old.next_attempt_at == row.next_attempt_at;
        if !is_holder && is_claim_live && !records_acceptance && !untouched {
            let what = format!(
                "{:?} moved {} from {} to {} ({}) while another's claim was alive",
                who.role, row.id, old.status, row.status, row.cause
            );
            self.add_violation(Invariant::I9, what);
        }
    }

    /// Checks a consumer's change to an unclaimed row. It may only claim the row, wake it after a pause, or record the
    /// provider's acceptance.
    fn check_unclaimed_change(&mut self, who: Who, old: &OutboxRow, row: &OutboxRow) {
        const CAUSES: [&str; 4] = ["claimed", "pause_lifted", "pause_ran_out", "message_id_conflict"];
        if who.role != Role::Consumer || row.status == "sent" {
            return;
        }
        self.report.checked(Invariant::I9);
        let has_changed = old.status != row.status || old.next_attempt_at != row.next_attempt_at;
        if has_changed && !CAUSES.contains(&row.cause.as_str()) {
            let what = format!(
                "a consumer without a claim moved {} from {} to {} ({})",
                row.id, old.status, row.status, row.cause
            );
            self.add_violation(Invariant::I9, what);
        }
    }

    /// Checks that a newly `sent` row has a message id that the provider gave to this mail.
    fn check_message_id(&mut self, row: &OutboxRow) {
        let Some(id) = &row.message_id else {
            self.add_violation(Invariant::I4, format!("{} is sent without a message id", row.id));
            return;
        };
        let obligation_name = self.obligation(row);
        let accepted = self.accepted.get(&obligation_name).is_some_and(|ids| ids.contains(id));
        if !accepted {
            let what = format!(
                "{} is sent with {id}, and the provider gave that id to no such mail",
                row.id
            );
            self.add_violation(Invariant::I4, what);
        }
    }

    /// Checks that attempts are opened and closed only by the invocation that made their claim.
    fn check_attempt_owners(&mut self, who: Who, before: &BTreeMap<String, AttemptRow>) {
        if who.role == Role::Operator {
            return;
        }
        let mut problems = Vec::new();
        for (id, attempt) in self.attempts.iter() {
            let changed = before.get(id).is_none_or(|old| old.outcome != attempt.outcome);
            if changed && !self.made_claim(who, &attempt.token) {
                problems.push(format!(
                    "{:?} closed another's attempt of {}",
                    who.role, attempt.outbox_id
                ));
            }
        }
        for what in problems {
            self.add_violation(Invariant::I9, what);
        }
    }
}
