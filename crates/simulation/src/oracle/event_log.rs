//! The part of the simulation's oracle (its checker of invariants) that replays the event log, in which the database
//! records each change of a mail's state.
//!
//! Invariant `EventLogReplays` requires that every change is legal, and that the replay ends at the state of the mail's
//! row in `outbox`. A mail's first events, starting with its creation as `pending`, are *derived* from that row. The
//! later ones are stored in the table `events`.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Oracle, State, transitions};
use crate::invariant::Invariant;
use crate::store::{EventRow, OutboxRow, Store};

impl Oracle {
    /// Checks that each row's last event still matches its state after retention has pruned the log.
    pub fn check_last_events(&self, store: &Store) {
        let mut last = BTreeMap::new();
        let mails = store.outbox();
        let derived = mails.keys().flat_map(|id| store.derived_events(id));
        // `duplicate_seen` only notes that the provider reported a second message id, and is no change of state.
        for event in derived
            .chain(store.events(0))
            .filter(|event| event.cause != "duplicate_seen")
        {
            last.insert(event.outbox_id, event.to);
        }
        let mut state = self.inner.borrow_mut();
        let rows = Rc::clone(&state.rows);
        for (id, row) in rows.iter() {
            state.report.checked(Invariant::EventLogReplays);
            if last.get(id) != Some(&row.status) {
                let what = format!(
                    "{id} is {}, and the log that is kept ends at {:?}",
                    row.status,
                    last.get(id)
                );
                state.add_violation(Invariant::EventLogReplays, what);
            }
        }
    }
}

impl State {
    /// Returns the derived events that have not been replayed yet.
    pub(super) fn new_derived_events(&self, store: &Store) -> Vec<EventRow> {
        let mut events = Vec::new();
        for id in self.rows.keys() {
            match self.replayed.get(id).map(String::as_str) {
                None => events.extend(store.derived_events(id)),
                // The mail's creation has already been replayed.
                Some("pending") => events.extend(store.derived_events(id).into_iter().skip(1)),
                Some(_) => {}
            }
        }
        events
    }

    /// Replays new entries of the event log. Each must be a legal transition from the previous state, and the last must
    /// match the row. One transaction may make several transitions.
    pub(super) fn check_event_log(&mut self, events: Vec<EventRow>, rows: &BTreeMap<String, OutboxRow>) {
        for event in events {
            self.last_event_seq = self.last_event_seq.max(event.seq);
            match event.cause.as_str() {
                // These two only add a note to the mail's history.
                "request_given_up" => self.report.count_situation("event: request_given_up"),
                "duplicate_seen" => self.report.count_situation("event: duplicate_seen"),
                cause => match cause.strip_prefix("delivery_") {
                    Some(delivery) => self.check_delivery_entry(&event, delivery),
                    None => self.check_transition(&event),
                },
            }
        }
        self.check_replay_matches(rows);
    }

    fn check_transition(&mut self, event: &EventRow) {
        if event.cause == "accepted" {
            self.check_accepted_cause(&event.outbox_id);
        }
        let from = event.from.as_deref().unwrap_or_default();
        self.report.arrow(transitions::name(from, &event.to));
        if event.cause == "readable_again" {
            self.check_retry_interval(&event.outbox_id, event.at);
        }
        if event.to == "suppressed" {
            // For coverage: a suppression has prevented a call, so invariant `SuppressionsRespected` was exercised.
            self.report.checked(Invariant::SuppressionsRespected);
        }
        if !transitions::is_legal(from, &event.to, &event.cause) {
            let what = format!(
                "{} went from {from:?} to {} ({})",
                event.outbox_id, event.to, event.cause
            );
            self.add_violation(Invariant::EventLogReplays, what);
        }
        let previous_state = self.replayed.insert(event.outbox_id.clone(), event.to.clone());
        if previous_state != event.from {
            let what = format!(
                "an event of {} begins at {:?} and not at {previous_state:?}",
                event.outbox_id, event.from
            );
            self.add_violation(Invariant::EventLogReplays, what);
        }
    }

    /// Checks that the cause `accepted` is justified: by a response, or by an event that overtook the response of the
    /// only call that could have succeeded.
    fn check_accepted_cause(&mut self, id: &str) {
        let attempts = self.attempts.values().filter(|attempt| attempt.outbox_id == id);
        let outcomes: Vec<Option<&str>> = attempts
            .filter(|attempt| !attempt.is_ruled_out)
            .map(|attempt| attempt.outcome.as_deref())
            .filter(|outcome| !matches!(outcome, Some("refused" | "throttled" | "not_sent")))
            .collect();
        if outcomes.contains(&Some("accepted")) {
            return;
        }
        self.report.count_situation("news: before the answer");
        // No response reported acceptance, so exactly one attempt must remain, and it must have no outcome yet.
        if outcomes != [None] {
            let what = format!("{id} was in doubt ({outcomes:?}), and its cause does not say so");
            self.add_violation(Invariant::EventLogReplays, what);
        }
    }

    /// Checks that a dead letter is not retried too often. Two versions that both cannot read a row could otherwise
    /// pass it back and forth every minute.
    fn check_retry_interval(&mut self, id: &str, at: i64) {
        const INTERVAL_MIN_MS: i64 = 5 * 60_000;
        self.report.checked(Invariant::NoMailOverdue);
        if let Some(before) = self.retried_at.insert(id.to_owned(), at)
            && at - before < INTERVAL_MIN_MS
        {
            self.add_violation(
                Invariant::NoMailOverdue,
                format!("{id} runs in circles between two versions"),
            );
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
            self.add_violation(Invariant::EventLogReplays, what);
        }
    }
}
