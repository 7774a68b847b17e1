//! The part of the simulation's oracle (its checker of invariants) that compares the rows of `outbox` before and after
//! each transaction.
//!
//! A fact is a business event that should cause one mail. Once a row's request is frozen, `request_hash` is the hash of
//! its bytes. The invariants are:
//!
//! - No row disappears, and a fact has only one, unless an operator sends its mail again (`resend_of`, `copy_of`).
//! - No state means "not sent" for a mail that may have gone out.
//! - A `sent` row has its own message id, and stays `sent`.
//! - A request's bytes and idempotency key do not change while the provider may have accepted it, unless the mail's
//!   family has the option `at_least_once`, which prefers a duplicate to a lost mail.
//! - Mails that cannot be sent do not hold back others.

use std::collections::BTreeMap;

use super::{Commit, Invocation, State};
use crate::invariant::Invariant;
use crate::plan::{HELD_FAMILY, SWITCHED_FAMILY};
use crate::store::{OutboxRow, Store};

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

impl State {
    pub(super) fn check_row_changes(&mut self, commit: Commit<'_>) {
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
                    self.check_not_queued_early(old, row);
                    self.check_deferral(old, row, store);
                    if old.request_hash != row.request_hash {
                        self.record_frozen_request(row, store);
                    }
                    if row.status == "suppressed" && old.status != row.status {
                        self.check_suppression_justified(row);
                    }
                }
                None => self.check_new_row(row, before, store),
            }
            if row.is_held_by_a_pause() {
                self.admission.once_held.insert(id.clone());
            }
            if let Some(old) = before
                .get(id)
                .filter(|old| old.relay_at.is_none() && row.relay_at.is_some())
            {
                self.narrow_recipients(row, old, store);
            }
            self.changed_at.insert(id.clone(), now);
        }
        self.check_links(before, after, store);
        for id in before.keys().filter(|id| !after.contains_key(*id)) {
            self.add_violation(Invariant::NothingLost, format!("the row {id} is gone"));
        }
    }

    /// Finds a new row's fact by the recipients in its content (its "letter"), and checks that the row is no duplicate.
    fn check_new_row(&mut self, row: &OutboxRow, before: &BTreeMap<String, OutboxRow>, store: &Store) {
        let content = store
            .one_text("SELECT body FROM letters WHERE outbox_id = ?1", &row.id)
            .unwrap_or_default();
        let fact = self
            .facts_in(&content)
            .into_iter()
            .next()
            .or_else(|| self.fact_without_content(row));
        self.report.checked(Invariant::OneMailPerFact);
        let Some(fact) = fact else {
            self.add_violation(
                Invariant::NothingLost,
                format!("the row {} has a letter that nobody wrote", row.id),
            );
            return;
        };
        if let Some(original_id) = &row.resend_of {
            self.check_resend(row, original_id);
        } else if let Some(original) = row.copy_of.as_ref().and_then(|id| before.get(id)) {
            self.record_copy(row, original);
        } else if let Some(first) = self.row_by_fact.insert(fact.clone(), row.id.clone()) {
            self.add_violation(
                Invariant::OneMailPerFact,
                format!("{fact} has two rows, {first} and {}", row.id),
            );
        }
        self.fact_of.insert(row.id.clone(), fact);
        if let Some(source) = row
            .copy_of
            .as_ref()
            .or(row.resend_of.as_ref())
            .and_then(|id| before.get(id))
        {
            self.narrow_recipients(row, source, store);
        }
        self.row_by_key.insert(row.key.clone(), row.id.clone());
    }

    fn check_changed_row(&mut self, who: Invocation, now: i64, old: &OutboxRow, row: &OutboxRow) {
        self.check_claims(who, now, old, row);
        self.check_fallback_outcome(old, row);
        self.check_against_responses(who, old, row);
        self.check_status_is_true(old, row);
        if old.key != row.key {
            self.check_key_change(old, row);
        }
        self.check_batch_change(old, row);
        // A frozen request may change only by being discarded. A single mail then gets a new idempotency key, and a
        // mail of a batch (one request for several mails) leaves that batch.
        let is_discarded = old.key != row.key || (old.batch.is_some() && row.batch.is_none());
        if old.request_hash.is_some() && old.request_hash != row.request_hash && !is_discarded {
            self.add_violation(Invariant::SameBytesOnRetry, format!("{} was frozen again", row.id));
        }
    }

    /// Checks that a changed row claims neither a false "sent" nor a false "not sent".
    fn check_status_is_true(&mut self, old: &OutboxRow, row: &OutboxRow) {
        self.report.checked(Invariant::SentHasItsMessageId);
        if row.status == "sent" && old.status != "sent" {
            self.sent_in_transaction.insert(row.id.clone(), self.transactions);
            self.check_message_id(row);
        }
        // `sent` may be revoked only if it rested on an operator's verdict that was then disproved.
        let disproved = old.cause == "verdict_sent" && row.cause == "verdict_disproved";
        if old.status == "sent" && row.status != "sent" && !disproved {
            self.add_violation(
                Invariant::SentHasItsMessageId,
                format!("{} was sent and is {} now", row.id, row.status),
            );
        }
        if NOTHING_WENT_OUT.contains(&row.status.as_str()) {
            self.report.checked(Invariant::NoFalseFailure);
            if self.keys(row).iter().any(|key| self.may_have_been_accepted(key)) {
                let what = format!("{} is {} ({}), and it may have gone out", row.id, row.status, row.cause);
                self.add_violation(Invariant::NoFalseFailure, what);
            }
        }
    }

    /// Checks and records a change of idempotency key. To a provider, a new key means a new mail, so only two cases
    /// are allowed, and both must discard the frozen request:
    ///
    /// - The request was certainly not accepted.
    /// - It is in doubt. A mail with `at_least_once` may *abandon* such a request, once.
    fn check_key_change(&mut self, old: &OutboxRow, row: &OutboxRow) {
        self.report.count_situation("request: of one mail given up");
        let is_discarded = old.request_hash.is_some() && row.request_hash.is_none();
        let is_in_doubt = self.may_have_been_accepted(&old.key);
        let is_allowed = is_discarded && (!is_in_doubt || self.may_abandon_request(old));
        if !is_allowed {
            self.add_violation(Invariant::SameBytesOnRetry, format!("{} has another key now", row.id));
        } else if is_in_doubt {
            self.check_abandons_only_once(old);
        }
        // Remember the mails that `at_least_once` now allows to arrive twice.
        if self.unclear_attempts(row) > 0 && self.settings.at_least_once_families.contains(&row.family.as_str()) {
            self.fallback.second_copies.insert(row.id.clone());
        }
        self.discarded_keys.insert(old.key.clone());
        self.row_by_key.insert(row.key.clone(), row.id.clone());
    }

    /// Checks that the relay skips a paused or held row until it is nearly due. A pause is an entry in the database,
    /// while a hold comes from the Worker's configuration.
    fn check_not_queued_early(&mut self, old: &OutboxRow, row: &OutboxRow) {
        const NEARLY_DUE_MS: i64 = 5 * 60_000;
        let is_early = row.next_attempt_at > Some(row.updated_at + NEARLY_DUE_MS);
        if is_early && row.publish_count > old.publish_count && ["held", "paused"].contains(&row.cause.as_str()) {
            self.add_violation(
                Invariant::NoMailOverdue,
                format!("{} is {}, and the relay takes it", row.id, row.cause),
            );
        }
    }

    /// Checks that a row is deferred only by a pause or hold of its own family or of all mail.
    fn check_deferral(&mut self, old: &OutboxRow, row: &OutboxRow, store: &Store) {
        if row.status != "retry" || (old.cause == row.cause && old.next_attempt_at == row.next_attempt_at) {
            return;
        }
        let is_justified = match row.cause.as_str() {
            // The pause may have ended since the claim read it. `overdue.rs` checks that the mail then leaves.
            "paused" if self.was_paused_since_claim(old) => true,
            "paused" => store.one_number("SELECT count(*) FROM pauses WHERE scope IN ('*', ?1)", &row.family) > 0,
            "held" if self.settings.removed_families.contains(&row.family.as_str()) => true,
            // The simulation deploys several versions of the Worker. Some are configured not to send `HELD_FAMILY` or
            // `SWITCHED_FAMILY`, and a rolled-back one does not know "invitation".
            "held" => [HELD_FAMILY, SWITCHED_FAMILY, "invitation"].contains(&row.family.as_str()),
            _ => return,
        };
        self.report.checked(Invariant::NoMailOverdue);
        if !is_justified {
            // "For others": the row waits because of a pause or hold that does not cover its family.
            self.add_violation(
                Invariant::NoMailOverdue,
                format!("{} is {} for others", row.id, row.cause),
            );
        }
    }

    /// Checks that a newly `sent` row has a message id that the provider gave to this mail.
    fn check_message_id(&mut self, row: &OutboxRow) {
        let Some(id) = &row.message_id else {
            self.add_violation(
                Invariant::SentHasItsMessageId,
                format!("{} is sent without a message id", row.id),
            );
            return;
        };
        // Accepted mails are listed by *obligation*: a fact, or an operator's request to send its mail again.
        let obligation_name = self.obligation(row);
        let accepted = self.accepted.get(&obligation_name).is_some_and(|ids| ids.contains(id));
        if !accepted {
            let what = format!(
                "{} is sent with {id}, and the provider gave that id to no such mail",
                row.id
            );
            self.add_violation(Invariant::SentHasItsMessageId, what);
        }
    }
}
