//! Messages: one decision each, and none forgotten before its row can do without it.

use sealpost::mail::envelope::Envelope;
use sealpost::pipeline::consume::AckOrRetry;

use super::{Oracle, Role, Who};
use crate::report::Invariant;
use crate::store::Store;

/// Longest delay that the platform takes, in seconds.
const DELAY_SECONDS_MAX: u32 = 86_400;

impl Oracle {
    /// A batch came back with so many decisions.
    pub fn decisions(&self, messages: usize, decisions: &[AckOrRetry]) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::I11);
        if messages != decisions.len() {
            let what = format!("{messages} messages and {} decisions", decisions.len());
            state.broken(Invariant::I11, what);
        }
        for decision in decisions {
            if let AckOrRetry::Retry { delay_seconds } = decision
                && *delay_seconds > DELAY_SECONDS_MAX
            {
                state.broken(Invariant::I11, format!("a delay of {delay_seconds} s"));
            }
        }
    }

    /// An invocation decided to forget a message. What counts is how the row stood after one of its own writes:
    /// whatever others do to the row after that is theirs.
    pub fn acknowledged(&self, who: Who, body: &str, store: &Store) {
        let mut state = self.inner.borrow_mut();
        let state = &mut *state;
        state.report.checked(Invariant::I11);
        let Some(free) = state.seen.get(&who.invocation) else {
            state.broken(
                Invariant::I11,
                "a message is forgotten, and nothing was written".to_owned(),
            );
            return;
        };
        let row = Envelope::read(Some(body))
            .ok()
            .and_then(|envelope| state.rows.get(&envelope.outbox_id));
        match row {
            None if store.one_number("SELECT count(*) FROM parking WHERE body = ?1", body) == 0 => {
                let what = "a message that nobody understood is forgotten, and was not parked".to_owned();
                state.broken(Invariant::I11, what);
            }
            // The dead-letter queue gives a row that is being worked on to the relay, which knows the claim's end.
            Some(row) if who.role == Role::Consumer && !free.contains(&row.id) => {
                let what = format!("the message of {} is forgotten while a claim of it is alive", row.id);
                state.broken(Invariant::I11, what);
            }
            _ => {}
        }
    }
}
