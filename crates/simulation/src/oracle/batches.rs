//! Checks that a mail changes its idempotency key only when that is safe. This is part of the simulation's oracle, its
//! checker of invariants. Here a *row* is a mail in `outbox`, and a *fact* is the business event that caused it.
//!
//! A provider recognises a retry by its key. A mail that is sent alone has its own key, and a *batch*, which is one
//! call with several mails, has one key for all. So a mail's key changes when it joins or leaves a batch. It also
//! changes when the mail's stored request is *discarded* to build a new one.
//!
//! Suppose that a batch is accepted but the response is lost, and one of its mails is then sent alone. The provider
//! sees a new key, and the mail goes out twice. The invariant `SameBytesOnRetry` therefore allows a new key only if the
//! provider certainly accepted nothing under the old one.
//!
//! The exception is a mail with the option `at_least_once`, which prefers a duplicate to a loss. It may give up a call
//! whose outcome is unknown, for example to try another provider. That call's key is then *abandoned*.

use super::{Oracle, State};
use crate::invariant::Invariant;
use crate::store::OutboxRow;

impl Oracle {
    /// Every key under which a row was or may be sent: its own, those of its batches, and any abandoned one.
    pub fn keys_of(&self, row: &OutboxRow) -> Vec<String> {
        self.inner.borrow().keys(row)
    }
}

impl State {
    /// Every key under which a row was or may be sent: its own, those of its batches, and any abandoned one.
    pub(super) fn keys(&self, row: &OutboxRow) -> Vec<String> {
        let of_batches = self.batches.iter().filter(|(_, rows)| rows.contains(&row.id));
        of_batches
            .map(|(key, _)| key.clone())
            .chain([row.key.clone()])
            .chain(self.responses.abandoned_keys.get(&row.id).cloned())
            .collect()
    }

    /// Returns the rows that a call under this key carries: the batch's members, or a single mail.
    pub(super) fn rows_for_key(&self, key: &str) -> Vec<OutboxRow> {
        let of_batch = self.rows.values().filter(|row| row.batch.as_deref() == Some(key));
        let of_key = self.row_by_key.get(key).and_then(|id| self.rows.get(id));
        of_batch.chain(of_key).cloned().collect()
    }

    /// Returns the id of this fact's row among those sent under this key.
    pub(super) fn row_of_fact_under_key(&self, key: &str, fact: &str) -> Option<String> {
        if let Some(id) = self.row_by_key.get(key) {
            return Some(id.clone());
        }
        let rows = self.batches.get(key)?;
        let of_fact = |id: &&String| self.fact_of.get(*id).is_some_and(|known| known == fact);
        // A batch may hold two operator-made copies of one fact. The provider accepts mails in order, so choose the
        // first that has not been accepted yet: `false` sorts before `true`, and then the position in the batch
        // decides.
        let is_accepted = |id: &String| self.row_by_message_id.values().any(|row| row == id);
        let acceptance_order = |id: &&String| (is_accepted(id), self.rows.get(*id).and_then(|row| row.position));
        rows.iter().filter(of_fact).min_by_key(acceptance_order).cloned()
    }

    /// Records that a row joined or left a batch. It may leave only if the provider certainly did not accept the batch.
    pub(super) fn check_batch_change(&mut self, old: &OutboxRow, row: &OutboxRow) {
        if let Some(key) = row.batch.clone().filter(|key| Some(key) != old.batch.as_ref()) {
            self.report.count_situation("batch: frozen");
            self.batches.entry(key).or_default().insert(row.id.clone());
        }
        if let Some(key) = old.batch.clone().filter(|key| Some(key) != row.batch.as_ref()) {
            self.report.count_situation("batch: given up");
            self.report.checked(Invariant::SameBytesOnRetry);
            if self.may_have_been_accepted(&key) {
                let what = format!("{} has left its batch, which may have been accepted", row.id);
                self.add_violation(Invariant::SameBytesOnRetry, what);
            }
        }
    }

    /// Checks a call that sends a fact under `key`. Each other key that the fact was sent under must meet two
    /// conditions:
    ///
    /// 1. There was a reason to change it: the mail joined or left a batch, or its request was discarded.
    /// 2. The provider certainly accepted nothing under it, or it was abandoned.
    ///
    /// A mail that an operator sends again is a deliberate duplicate, and exempt.
    pub(super) fn check_single_key(&mut self, fact: &str, key: &str) {
        let row = self.row_of_fact_under_key(key, fact).and_then(|id| self.rows.get(&id));
        if row.is_some_and(OutboxRow::is_sent_again) {
            return;
        }
        self.keys_by_fact
            .entry(fact.to_owned())
            .or_default()
            .insert(key.to_owned());
        let keys = &self.keys_by_fact[fact];
        let involves_batch = keys.iter().any(|used| self.batches.contains_key(used));
        let may_be_replaced = |old_key: &String| {
            let has_reason_to_change = involves_batch || self.discarded_keys.contains(old_key);
            let is_certainly_unsent = !self.may_have_been_accepted(old_key);
            has_reason_to_change && (is_certainly_unsent || self.is_abandoned_key(old_key))
        };
        if !keys.iter().filter(|other| *other != key).all(may_be_replaced) {
            self.add_violation(
                Invariant::SameBytesOnRetry,
                format!("{fact} was requested under two keys"),
            );
        }
    }
}
