//! The part of the simulation's oracle (its checker of invariants) that runs after each write transaction. It takes a
//! new snapshot of the mails (rows of `outbox`) and their attempts to send, and passes the old and new ones to each
//! topic's checks.

use std::rc::Rc;

use super::{Commit, Invocation, Oracle, State};
use crate::invariant::Invariant;
use crate::store::Store;

impl Oracle {
    /// Notes that a consumer has read the states of its mails in place of a claim.
    pub fn record_states_read(&self, who: Invocation, now: i64) {
        self.inner.borrow_mut().record_unclaimed_rows(who, now);
    }

    /// Runs all checks that follow a committed write transaction.
    pub fn check_commit(&self, who: Invocation, now: i64, store: &Store) {
        let after = store.outbox();
        let attempts = store.attempts();
        let mut state = self.inner.borrow_mut();
        let state = &mut *state;
        state.transactions += 1;
        let before = std::mem::replace(&mut state.rows, Rc::clone(&after));
        state.record_unclaimed_rows(who, now);
        let attempts_before = std::mem::replace(&mut state.attempts, attempts);
        let commit = Commit {
            who,
            now,
            before: &before,
            after: &after,
            attempts_before: &attempts_before,
            store,
        };
        state.check_new_suppressions(store);
        // The store returns the same `Rc` until a table is written.
        let is_outbox_written = !Rc::ptr_eq(&before, &after);
        if is_outbox_written {
            state.check_row_changes(commit);
        }
        if !Rc::ptr_eq(&attempts_before, &state.attempts) {
            state.check_attempt_owners(who, &attempts_before);
        }
        state.check_left_out(commit);
        state.check_limits_after_commit(commit);
        state.check_bulk_admission(commit);
        state.check_pauses_after_commit(commit);
        state.check_new_events(commit, is_outbox_written);
    }
}

impl State {
    /// Checks the transaction's entries in the event log, and notes which of them apps must receive.
    fn check_new_events(&mut self, commit: Commit<'_>, is_outbox_written: bool) {
        let Commit {
            who, now, after, store, ..
        } = commit;
        self.report.checked(Invariant::EventLogReplays);
        let mut events = if is_outbox_written {
            self.new_derived_events(store)
        } else {
            Vec::new()
        };
        events.extend(store.events(self.last_event_seq));
        self.expect_app_events(who, now, &events, store);
        if is_outbox_written || !events.is_empty() {
            self.check_event_log(events, after);
        }
    }
}
