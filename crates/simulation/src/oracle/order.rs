//! The part of the simulation's oracle (its checker of invariants) that checks the order of sending. Invariant P2 keeps
//! a large mailing from delaying more urgent mail:
//!
//! - Bulk mails are admitted (put into the queue) only by the relay, the job that runs every minute, or singly by an
//!   operator.
//! - The relay admits no more than the rate limits of the provider and the family (kind of mail) can send within its
//!   next two runs. If that is 120 mails, and 50 admitted ones are unfinished, it may admit 70.
//! - Attempts that a Worker opened in one transaction are sent in order of priority. This is not checked if a family or
//!   domain has a rate limit, which may change the order.

use std::collections::{BTreeMap, BTreeSet};

use sealpost::mail::envelope::Envelope;
use sealpost::mail::family::find;

use super::{Oracle, Role, State, Who};
use crate::report::Invariant;
use crate::store::OutboxRow;

/// The oracle's state for these checks.
#[derive(Default)]
pub(super) struct Tracker {
    /// Each invocation's last single-mail call: when it requested its rate limit slot, and its priority. With a rate
    /// limit, there is an entry for each provider.
    last: BTreeMap<(u64, Option<&'static str>), (i64, u8)>,
    /// For each run of the relay, the bulk mails that were admitted and unfinished at each of its transactions so far.
    /// The relay counts such mails before it admits more. Other mails changed while it ran, so it may have missed them.
    still_admitted: BTreeMap<u64, BTreeSet<String>>,
}

impl Tracker {
    /// Narrows a relay run's `still_admitted` to the mails that are admitted `after` a transaction, and returns it.
    fn update_still_admitted(&mut self, who: Who, after: &BTreeMap<String, OutboxRow>) -> BTreeSet<String> {
        let admitted = after.values().filter(|row| is_admitted(row));
        let mut ids: BTreeSet<String> = admitted.map(|row| row.id.clone()).collect();
        if let Some(earlier) = self.still_admitted.get(&who.invocation) {
            ids.retain(|id| earlier.contains(id));
        }
        self.still_admitted.insert(who.invocation, ids.clone());
        ids
    }
}

/// Whether a bulk mail needs admission. One that the provider may have accepted (`doubts`) is retried without it.
fn awaits_admission(row: &OutboxRow) -> bool {
    row.bulk && row.doubts == 0 && ["pending", "retry"].contains(&row.status.as_str())
}

fn is_admitted(row: &OutboxRow) -> bool {
    row.bulk && ["enqueued", "processing"].contains(&row.status.as_str())
}

impl Oracle {
    /// Checks that only the relay or an operator puts a bulk mail's message into the queue.
    pub fn check_bulk_publisher(&self, who: Who, body: &str) {
        let mut state = self.inner.borrow_mut();
        let row = Envelope::read(Some(body))
            .ok()
            .and_then(|envelope| state.rows.get(&envelope.outbox_id).cloned());
        let Some(row) = row.filter(|row| row.bulk) else { return };
        state.report.checked(Invariant::P2);
        // A single mail that an operator sends again is queued at once.
        if ![Role::Relay, Role::People].contains(&who.role) {
            let what = format!("{:?} hands {} over, a bulk mail", who.role, row.id);
            state.add_violation(Invariant::P2, what);
        }
    }
}

impl State {
    /// Checks how many bulk mails a transaction of the relay admitted. Mails past their deadline do not count, because
    /// they expire without a call.
    pub(super) fn check_bulk_admission(
        &mut self,
        who: Who,
        now: i64,
        before: &BTreeMap<String, OutboxRow>,
        after: &BTreeMap<String, OutboxRow>,
    ) {
        if who.role != Role::Relay {
            return;
        }
        let still_admitted = self.order.update_still_admitted(who, after);
        let is_newly_admitted = |row: &OutboxRow| {
            let old = before.get(&row.id);
            let is_over = row.not_after.is_some_and(|end| end <= now + who.skew);
            old.is_some_and(|old| awaits_admission(old) && row.status == "enqueued" && !is_over)
        };
        let mut newly_admitted: BTreeMap<&str, i64> = BTreeMap::new();
        let mut waiting = false;
        for row in after.values() {
            if is_newly_admitted(row) {
                *newly_admitted.entry(row.family.as_str()).or_default() += 1;
            } else if awaits_admission(row) && row.relay_at.is_some_and(|at| at <= now + who.skew) {
                waiting = true;
            }
        }
        if newly_admitted.is_empty() {
            if waiting {
                self.report.event("bulk: a mail waited for its admission");
            }
            return;
        }
        self.report.event("bulk: a mail was admitted");
        // The relay counts again before it admits more mails.
        self.order.still_admitted.remove(&who.invocation);
        let already_admitted = |family: &str| {
            let count = |rows: &BTreeMap<String, OutboxRow>| {
                let admitted_ids = rows
                    .values()
                    .filter(|row| is_admitted(row) && still_admitted.contains(&row.id));
                admitted_ids.filter(|row| family == "*" || row.family == family).count()
            };
            i64::try_from(count(before).min(count(after))).expect("few")
        };
        let intervals = self.intervals().clone();
        let total: i64 = newly_admitted.values().sum();
        // A deployed version cannot apply the limit of a family that it does not have.
        newly_admitted.retain(|name, _| {
            !self
                .rate_limit
                .missing_families
                .contains(&(who.invocation, (*name).to_owned()))
        });
        // Each limit is the family (`*` for all), the newly admitted mails, and the ms between two mails (0 for no
        // limit).
        let limits = newly_admitted
            .iter()
            .map(|(name, count)| (*name, *count, intervals.families.get(*name).copied().unwrap_or(0)))
            .chain([("*", total, intervals.provider)]);
        for (name, count, interval_ms) in limits
            .filter(|(_, _, interval_ms)| *interval_ms > 0)
            .collect::<Vec<_>>()
        {
            self.report.checked(Invariant::P2);
            // `drain` is twice the time between two runs of the relay, in ms.
            let capacity = (intervals.drain / interval_ms - already_admitted(name)).max(0);
            if count > capacity {
                let what = format!(
                    "{count} bulk mails of {name} are admitted, and {capacity} drain before the next two ticks"
                );
                self.add_violation(Invariant::P2, what);
            }
        }
    }

    /// Checks that a single-mail call does not follow a less urgent one from the same transaction. A lower priority
    /// number is more urgent.
    pub(super) fn check_priority_order(&mut self, who: Who, key: &str, provider: &'static str) {
        let row = self.row_by_key.get(key).and_then(|id| self.rows.get(id));
        let Some(row) = row.filter(|row| row.batch.is_none()) else {
            return;
        };
        let intervals = self.intervals();
        if intervals.domain > 0 || !intervals.families.is_empty() {
            return;
        }
        let is_urgent = intervals.is_urgent(row);
        // If part of the rate limit is reserved for urgent calls, they are not ordered relative to the others.
        if is_urgent && intervals.urgent > 0 {
            return;
        }
        let Some(priority) = find(&row.family).map(|family| if is_urgent { 0 } else { family.priority }) else {
            return;
        };
        let id = row.id.clone();
        let requested_at = self.slots_requested_at(who);
        // Each provider has its own rate limit, so calls are then ordered only within a provider.
        let is_rate_limited = intervals.provider > 0;
        let sequence = (who.invocation, is_rate_limited.then_some(provider));
        let Some((last_requested_at, before)) = self.order.last.insert(sequence, (requested_at, priority)) else {
            return;
        };
        // Equal request times mean that one transaction opened both calls.
        if last_requested_at != requested_at {
            return;
        }
        self.report.checked(Invariant::P2);
        if before < priority {
            self.report.event("priority: the urgent one went first");
        }
        if before > priority {
            let what = format!("{id} of priority {priority} goes out after one of priority {before}");
            self.add_violation(Invariant::P2, what);
        }
    }
}
