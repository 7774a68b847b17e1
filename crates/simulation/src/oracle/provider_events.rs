//! The part of the simulation's oracle (its checker of invariants) that checks how the Worker applies provider events,
//! such as `delivered` or `bounced`. Events can arrive late, twice or out of order.
//!
//! - An acknowledged event with Sealpost's id proves that the mail went out, so its row must be `sent`.
//! - A hard bounce or a complaint suppresses the recipient.
//!
//! A *row* is a mail's database record. A *message id* is the provider's id for an accepted mail.

use super::{Oracle, State};
use crate::invariant::Invariant;
use crate::store::{OutboxRow, Store};

/// An event that the simulated provider reports about a mail.
#[derive(Clone, Debug)]
pub struct ReportedEvent {
    pub message_id: String,
    /// The provider's name for the event, such as `delivered`.
    pub event_type: &'static str,
    pub at: i64,
    /// Whether the event carries Sealpost's id of the mail.
    pub tagged: bool,
    /// The hash of the recipient whom it is about, unless it leaves that unclear.
    pub person: Option<String>,
    /// The hash of the recipient whom this event must suppress, if any.
    pub suppresses: Option<String>,
    /// When the Worker acknowledged the event.
    pub acknowledged_at: i64,
    /// Whether this is a bounce that may be an out-of-office reply, which is ignored for a delivered mail.
    pub may_be_out_of_office: bool,
    /// Whether this is a soft bounce, which is ignored for a mail that was opened.
    pub is_soft: bool,
}

impl Oracle {
    /// Records an event at the provider, before it is delivered to the Worker.
    pub fn record_provider_event(&self, reported: &ReportedEvent) {
        let mut state = self.inner.borrow_mut();
        state.occurred_events.push(reported.clone());
    }

    /// Records that the Worker acknowledged an event, and checks that the event has taken effect.
    pub fn check_acknowledged_event(&self, reported: ReportedEvent, store: &Store) {
        let mut state = self.inner.borrow_mut();
        let state = &mut *state;
        let row = state
            .row_by_message_id
            .get(&reported.message_id)
            .and_then(|id| state.rows.get(id))
            .cloned();
        if reported.tagged
            && let Some(row) = row
        {
            state.check_proof_is_recorded(&reported, &row);
            if let Some(hash) = &reported.suppresses {
                state.check_event_has_suppressed(&reported, hash, &row, store);
            }
        }
        state
            .acknowledged_events
            .entry(reported.message_id.clone())
            .or_default()
            .push(reported);
    }
}

impl State {
    fn check_proof_is_recorded(&mut self, reported: &ReportedEvent, row: &OutboxRow) {
        self.report.checked(Invariant::NoFalseFailure);
        // The row cannot become `sent` if another row already has this message id.
        let is_id_taken = self
            .rows
            .values()
            .any(|other| other.id != row.id && other.message_id.as_ref() == Some(&reported.message_id));
        let is_proof_recorded = row.status == "sent" || (row.cause == "message_id_conflict" && is_id_taken);
        if !is_proof_recorded {
            let what = format!(
                "{} was proved by an event and is {} ({})",
                row.id, row.status, row.cause
            );
            self.add_violation(Invariant::NoFalseFailure, what);
        }
    }
}
