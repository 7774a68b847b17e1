//! The part of the simulation's oracle (its checker of invariants) that checks how queue messages are handled.
//!
//! Invariant I11 requires one decision, acknowledge or retry, for each delivered message. The queue forgets an
//! acknowledged message, so the handler must first have written to the database, and must have quarantined a message
//! that belongs to no mail.

use sealpost::mail::envelope::Envelope;
use sealpost::pipeline::consume::AckOrRetry;

use super::{Oracle, Role, Who};
use crate::report::Invariant;
use crate::store::Store;

/// The longest retry delay that Cloudflare Queues accepts.
const DELAY_SECONDS_MAX: u32 = 86_400;

impl Oracle {
    /// Checks that a handler returned one valid decision for each message of its batch.
    pub fn check_decisions(&self, messages: usize, decisions: &[AckOrRetry]) {
        let mut state = self.inner.borrow_mut();
        state.report.checked(Invariant::I11);
        if messages != decisions.len() {
            let what = format!("{messages} messages and {} decisions", decisions.len());
            state.add_violation(Invariant::I11, what);
        }
        for decision in decisions {
            if let AckOrRetry::Retry { delay_seconds } = decision
                && *delay_seconds > DELAY_SECONDS_MAX
            {
                state.add_violation(Invariant::I11, format!("a delay of {delay_seconds} s"));
            }
        }
    }

    /// Checks that an invocation may acknowledge this message.
    ///
    /// A consumer may do so only if the mail was free of any claim (lease) right after at least one of that consumer's
    /// writes. It does not matter if another consumer has claimed the mail since.
    pub fn check_acknowledgement(&self, who: Who, body: &str, store: &Store) {
        let mut state = self.inner.borrow_mut();
        let state = &mut *state;
        state.report.checked(Invariant::I11);
        let Some(unclaimed_rows) = state.seen_unclaimed.get(&who.invocation) else {
            state.add_violation(
                Invariant::I11,
                "a message is forgotten, and nothing was written".to_owned(),
            );
            return;
        };
        let row = Envelope::read(Some(body))
            .ok()
            .and_then(|envelope| state.rows.get(&envelope.outbox_id));
        match row {
            // The message names no existing mail, so it must be in the quarantine, the table `parking`.
            None if store.one_number("SELECT count(*) FROM parking WHERE body = ?1", body) == 0 => {
                let what = "a message that nobody understood is forgotten, and was not parked".to_owned();
                state.add_violation(Invariant::I11, what);
            }
            // The dead-letter queue's handler is exempt, because the periodic job queues a mail again when its claim
            // expires.
            Some(row) if who.role == Role::Consumer && !unclaimed_rows.contains(&row.id) => {
                let what = format!("the message of {} is forgotten while a claim of it is alive", row.id);
                state.add_violation(Invariant::I11, what);
            }
            _ => {}
        }
    }
}
