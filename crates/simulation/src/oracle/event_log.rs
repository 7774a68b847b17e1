//! The part of the simulation's oracle (its checker of invariants) that replays the event log, in which the database
//! records each change of a mail's state.
//!
//! Invariant I10 requires that every change is legal, and that the replay ends at the state of the mail's row in
//! `outbox`.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Oracle, State, arrows};
use crate::report::Invariant;
use crate::store::{EventRow, OutboxRow, Store};

impl Oracle {
    /// Checks that each row's last event still matches its state after retention has pruned the log.
    pub fn check_last_events(&self, store: &Store) {
        let mut last = BTreeMap::new();
        let mails = store.outbox();
        let first = mails.keys().flat_map(|id| store.first_events(id));
        // `duplicate_seen` only notes that the provider reported a second message id, and is no change of state.
        for event in first
            .chain(store.events(0))
            .filter(|event| event.cause != "duplicate_seen")
        {
            last.insert(event.outbox_id, event.to);
        }
        let mut state = self.inner.borrow_mut();
        let rows = Rc::clone(&state.rows);
        for (id, row) in rows.iter() {
            state.report.checked(Invariant::I10);
            if last.get(id) != Some(&row.status) {
                let what = format!(
                    "{id} is {}, and the log that is kept ends at {:?}",
                    row.status,
                    last.get(id)
                );
                state.add_violation(Invariant::I10, what);
            }
        }
    }
}

impl State {
    /// Returns the mails' first events that have not been replayed yet. They are derived from a mail's own row, and
    /// not stored in the table `events`.
    pub(super) fn unseen_first_events(&self, store: &Store) -> Vec<EventRow> {
        let mut events = Vec::new();
        for id in self.rows.keys() {
            match self.replayed.get(id).map(String::as_str) {
                None => events.extend(store.first_events(id)),
                // The mail's creation has already been replayed.
                Some("pending") => events.extend(store.first_events(id).into_iter().skip(1)),
                Some(_) => {}
            }
        }
        events
    }

    /// Checks that a dead letter is not retried too often. Two versions that both cannot read a row could otherwise
    /// pass it back and forth every minute.
    fn check_retry_interval(&mut self, id: &str, at: i64) {
        const INTERVAL_MIN_MS: i64 = 5 * 60_000;
        self.report.checked(Invariant::I12);
        if let Some(before) = self.retried_at.insert(id.to_owned(), at)
            && at - before < INTERVAL_MIN_MS
        {
            self.add_violation(Invariant::I12, format!("{id} runs in circles between two versions"));
        }
    }

    /// Replays new entries of the event log. Each must be a legal transition from the previous state, and the last must
    /// match the row. One transaction may make several transitions.
    pub(super) fn check_event_log(&mut self, events: Vec<EventRow>, rows: &BTreeMap<String, OutboxRow>) {
        for event in events {
            self.last_event_seq = self.last_event_seq.max(event.seq);
            // Some entries, such as delivery reports, are no transitions and have their own checks.
            if self.check_if_state_is_kept(&event) {
                continue;
            }
            self.check_transition(&event);
            self.replayed.insert(event.outbox_id, event.to);
        }
        self.check_replay_matches(rows);
    }

    fn check_transition(&mut self, event: &EventRow) {
        let from = event.from.as_deref().unwrap_or_default();
        self.report.arrow(arrows::name(from, &event.to));
        if event.cause == "readable_again" {
            self.check_retry_interval(&event.outbox_id, event.at);
        }
        if event.to == "suppressed" {
            // For coverage: a suppression has prevented a call, so invariant I7 was exercised.
            self.report.checked(Invariant::I7);
        }
        if !arrows::is_legal(from, &event.to, &event.cause) {
            let what = format!(
                "{} went from {from:?} to {} ({})",
                event.outbox_id, event.to, event.cause
            );
            self.add_violation(Invariant::I10, what);
        }
        let previous_state = self.replayed.get(&event.outbox_id).cloned();
        if previous_state != event.from {
            let what = format!(
                "an event of {} begins at {:?} and not at {previous_state:?}",
                event.outbox_id, event.from
            );
            self.add_violation(Invariant::I10, what);
        }
    }

    fn check_replay_matches(&mut self, rows: &BTreeMap<String, OutboxRow>) {
        let mut problems = Vec::new();
        for (id, row) in rows {
            if self.delivery_of.get(id) != row.delivery.as_ref() {
                let replayed = self.delivery_of.get(id);
                problems.push(format!(
                    "{id} is {:?} at its recipient, and its events end at {replayed:?}",
                    row.delivery
                ));
            }
            if self.replayed.get(id) != Some(&row.status) {
                let replayed = self.replayed.get(id);
                problems.push(format!("{id} is {}, and its events end at {replayed:?}", row.status));
            }
        }
        for what in problems {
            self.add_violation(Invariant::I10, what);
        }
    }
}
