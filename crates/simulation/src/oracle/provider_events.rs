//! The part of the simulation's oracle (its checker of invariants) that checks how the Worker applies provider events,
//! such as `delivered` or `bounced`. Events can arrive late, twice or out of order.
//!
//! - I3: An acknowledged event with Sealpost's id proves that the mail went out, so its row must be `sent`.
//! - I7: A hard bounce or a complaint suppresses the recipient, and no event suppresses anybody without such a reason.
//! - I1: No acknowledged event is lost: the mail's final delivery status reflects all of them.
//! - I10: Sealpost's own event log (`EventRow`) is consistent with the rows.
//!
//! A *row* is a mail's database record. A *message id* is the provider's id for an accepted mail. Reports and SQL
//! call provider events "news".

use super::{Oracle, State};
use crate::full_messages::REQUESTED_FAMILY;
use crate::report::Invariant;
use crate::store::{EventRow, OutboxRow, Store};

/// An event that the simulated provider reports about a mail.
#[derive(Clone, Debug)]
pub struct ReportedEvent {
    pub message_id: String,
    /// The provider's name for the event, such as `delivered`.
    pub event_type: &'static str,
    pub at: i64,
    /// Whether the event carries Sealpost's id of the mail.
    pub tagged: bool,
    /// The hash of the recipient whom this event must suppress, if any.
    pub suppresses: Option<String>,
    /// When the Worker acknowledged the event.
    pub acknowledged_at: i64,
    /// Whether this is a bounce that may be an out-of-office reply, which is ignored for a delivered mail.
    pub may_be_out_of_office: bool,
    /// Whether this is a soft bounce, which is ignored for a mail that was opened.
    pub is_soft: bool,
}

/// How long the Worker keeps provider events: the default of `RETENTION_MS`.
const RETENTION_MS: i64 = 604_800_000;

/// The sort key by which one event decides the delivery status: the worst wins, then the latest, then the furthest
/// stage of delivery.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Weight {
    severity: u8,
    at: i64,
    stage: u8,
}

fn is_delivery(reported: &ReportedEvent) -> bool {
    delivery_status(reported.event_type) == "delivered"
}

fn is_dropped(reported: &ReportedEvent) -> bool {
    ["failed", "suppressed"].contains(&reported.event_type)
}

fn weight(reported: &ReportedEvent) -> Weight {
    // All harmless events have severity 0, so that time decides among them.
    let (severity, stage) = match reported.event_type {
        "scheduled" => (0, 0),
        "sent" => (0, 1),
        "delivery_delayed" => (0, 2),
        "delivered" | "opened" | "clicked" => (0, 3),
        "failed" => (4, 4),
        "suppressed" => (5, 5),
        "bounced" => (6, 6),
        "complained" => (7, 7),
        other => panic!("no news: {other}"),
    };
    Weight {
        severity,
        at: reported.at,
        stage,
    }
}

/// Returns the delivery status that a row stores for this event type.
fn delivery_status(event_type: &'static str) -> &'static str {
    match event_type {
        "delivery_delayed" => "delayed",
        "opened" | "clicked" => "delivered",
        other => other,
    }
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
            state.report.checked(Invariant::I3);
            // The row cannot become `sent` if another row already has this message id.
            let is_id_taken = state
                .rows
                .values()
                .any(|other| other.id != row.id && other.message_id.as_ref() == Some(&reported.message_id));
            let is_proof_recorded = row.status == "sent" || (row.cause == "message_id_conflict" && is_id_taken);
            if !is_proof_recorded {
                let what = format!(
                    "{} was proved by an event and is {} ({})",
                    row.id, row.status, row.cause
                );
                state.add_violation(Invariant::I3, what);
            }
            if let Some(hash) = &reported.suppresses {
                state.report.checked(Invariant::I7);
                let lifted_at = store.one_number(LIFTED_AT, hash);
                let stops = |family: &str| state.suppressed.contains_key(&(hash.clone(), family.to_owned()));
                // A suppression of all families (`*`) is required. Mail that the recipient asked for must be stopped
                // too, unless the event is a complaint about another kind of mail.
                let is_suppressed =
                    stops("*") && (stops(REQUESTED_FAMILY) || !state.suppresses_requested_mail(&reported));
                // A suppression that was lifted after the event stays lifted. The comparison allows for clock skew.
                if !is_suppressed && lifted_at + state.settings.skew_ms < reported.at {
                    let what = format!("{} said {}, and may be written to", row.id, reported.event_type);
                    state.add_violation(Invariant::I7, what);
                }
            }
        }
        state
            .acknowledged_events
            .entry(reported.message_id.clone())
            .or_default()
            .push(reported);
    }
}

/// Selects when a recipient's suppression was last lifted, or 0. It reads the history, because a later event clears
/// `lifted_at`.
const LIFTED_AT: &str = "SELECT coalesce(max(at), 0) FROM suppression_history
  WHERE recipient_hash = ?1 AND family = '*' AND change = 'lifted'";

/// Selects when an event (in table `receipts`) was matched with its mail: 0 if it has been deleted, `i64::MAX` if it is
/// unmatched. The parameter is the message id, a space and the event type.
const APPLIED_AT: &str = "SELECT iif(count(*) = 0, 0, coalesce(min(processed_at), 9223372036854775807))
  FROM receipts WHERE message_id || ' ' || news = ?1";

impl State {
    /// Records the transaction in which each suppression began, so that calls can be checked against it. Also checks
    /// that each new suppression by an event is justified.
    pub(super) fn check_new_suppressions(&mut self, store: &Store) {
        let transaction = self.transactions;
        let active = store.suppressed();
        self.suppressed.retain(|suppression, _| active.contains(suppression));
        // Each suppression is a recipient's hash and a family (kind of mail).
        for suppression in active.iter() {
            if self.suppressed.contains_key(suppression) {
                continue;
            }
            let (hash, family) = suppression;
            // Count the recipient's active suppressions for a bounce or a complaint. `fact_at` is when that happened.
            let by_event = store.one_number(
                "SELECT count(*) FROM suppressions WHERE recipient_hash = ?1 AND fact_at IS NOT NULL
                   AND reason IN ('bounced', 'complained') AND lifted_at IS NULL",
                hash,
            );
            // An address that the provider refused as nonexistent is suppressed without any event.
            let by_event = by_event > 0 && !self.responses.unknown_users.contains(hash);
            if by_event && !self.has_new_suppressing_event(hash, store) {
                let what = "a recipient is suppressed of whom nobody said anything, or nothing new".to_owned();
                self.add_violation(Invariant::I7, what);
            }
            if by_event && family == REQUESTED_FAMILY {
                self.check_requested_suppression(hash);
            }
            self.ever_suppressed.insert(suppression.clone());
            self.suppressed.insert(suppression.clone(), transaction);
        }
    }

    /// Whether an event calls for this recipient's suppression. To restore a lifted suppression, it must be later than
    /// all events that had been received and matched before the lift.
    fn has_new_suppressing_event(&self, hash: &str, store: &Store) -> bool {
        let suppresses_recipient = |reported: &&ReportedEvent| reported.suppresses.as_deref() == Some(hash);
        let occurred_events = self.occurred_events.iter().filter(suppresses_recipient);
        let Some(latest_event_at) = occurred_events.map(|reported| reported.at).max() else {
            return false;
        };
        let lifted_at = store.one_number(LIFTED_AT, hash);
        let received_events = self.acknowledged_events.values().flatten().filter(suppresses_recipient);
        let mut before_lift = received_events.filter(|reported| {
            let id_and_type = format!("{} {}", reported.message_id, reported.event_type);
            reported.acknowledged_at + self.settings.skew_ms < lifted_at
                && store.one_number(APPLIED_AT, &id_and_type) < lifted_at
        });
        before_lift.all(|reported| reported.at < latest_event_at)
    }

    /// For a mail that went out twice, whether an event about the `other` copy may override `deciding_event`.
    fn other_copy_wins(&self, other: &ReportedEvent, deciding_event: &ReportedEvent, id: &String) -> bool {
        let severity = weight(deciding_event).severity;
        if is_delivery(other) {
            // A delivery wins, unless this copy had a real bounce or a complaint.
            severity == 0 || is_dropped(deciding_event) || self.allows_delivered(deciding_event, id)
        } else {
            // A worse failure wins, but a copy that the provider dropped never outweighs a delivered one.
            weight(other).severity > severity && !(is_dropped(other) && is_delivery(deciding_event))
        }
    }

    /// Whether the mail `id` may still count as delivered despite this bounce.
    fn allows_delivered(&self, bounce: &ReportedEvent, id: &String) -> bool {
        let opens_it = |reported: &ReportedEvent| {
            ["opened", "clicked"].contains(&reported.event_type)
                && self.row_by_message_id.get(&reported.message_id) == Some(id)
        };
        bounce.may_be_out_of_office || (bounce.is_soft && self.occurred_events.iter().any(opens_it))
    }

    /// Returns whether an entry of the event log leaves the mail's state unchanged, and checks entries about delivery
    /// and acceptance.
    pub(super) fn check_if_state_is_kept(&mut self, event: &EventRow) -> bool {
        // The next two causes only add a note to the mail's history.
        if event.cause == "request_given_up" {
            self.report.event("event: request_given_up");
            return true;
        }
        if event.cause == "duplicate_seen" {
            self.report.event("event: duplicate_seen");
            return true;
        }
        if let Some(delivery) = event.cause.strip_prefix("delivery_") {
            self.report.checked(Invariant::I10);
            // The entry must repeat the state that the earlier entries led to (`replayed`).
            if self.replayed.get(&event.outbox_id) != Some(&event.to) {
                let what = format!("news of {} was written beside another state", event.outbox_id);
                self.add_violation(Invariant::I10, what);
            }
            let id = event.outbox_id.clone();
            let before = self.delivery_of.insert(id, delivery.to_owned());
            // `delivered` may never replace a complaint, and may replace only a bounce that `allows_delivered`.
            let undone = |worse: &str| before.as_deref() == Some(worse) && delivery == "delivered";
            let message_id = self.rows.get(&event.outbox_id).and_then(|row| row.message_id.as_ref());
            let allows_delivered = |reported: &ReportedEvent| {
                self.allows_delivered(reported, &event.outbox_id) && Some(&reported.message_id) == message_id
            };
            if (undone("bounced") && !self.occurred_events.iter().any(allows_delivered)) || undone("complained") {
                let what = format!("{} was {before:?} and is {delivery} now", event.outbox_id);
                self.add_violation(Invariant::I10, what);
            }
            return true;
        }
        if event.cause == "accepted" {
            self.check_never_in_doubt(&event.outbox_id);
        }
        false
    }

    /// Checks that the cause `accepted` is justified: by a response, or by an event that overtook the response of the
    /// only call that could have succeeded.
    fn check_never_in_doubt(&mut self, id: &str) {
        let attempts = self.attempts.values().filter(|attempt| attempt.outbox_id == id);
        let outcomes: Vec<Option<&str>> = attempts
            .filter(|attempt| !attempt.is_ruled_out)
            .map(|attempt| attempt.outcome.as_deref())
            .filter(|outcome| !matches!(outcome, Some("refused" | "throttled" | "not_sent")))
            .collect();
        if outcomes.contains(&Some("accepted")) {
            return;
        }
        self.report.event("news: before the answer");
        // No response reported acceptance, so exactly one attempt must remain, and it must have no outcome yet.
        if outcomes != [None] {
            let what = format!("{id} was in doubt ({outcomes:?}), and its cause does not say so");
            self.add_violation(Invariant::I10, what);
        }
    }

    /// Checks at the end of a run that each mail's delivery status follows from the acknowledged events, in whatever
    /// order they arrived.
    ///
    /// An event of higher weight is also allowed, because the Worker may have stored it although the acknowledgement
    /// was lost.
    pub(super) fn check_final_deliveries(&mut self) {
        let mut problems = Vec::new();
        for (message_id, reported) in &self.acknowledged_events {
            let row = self
                .rows
                .values()
                .find(|row| row.message_id.as_deref() == Some(message_id));
            let Some(row) = row else { continue };
            // An event without Sealpost's id waits for its mail only until retention deletes it.
            let has_expired = |reported: &ReportedEvent| row.updated_at - reported.acknowledged_at > RETENTION_MS;
            let retained_events = reported
                .iter()
                .filter(|reported| reported.tagged || !has_expired(reported));
            let mut suppressed = retained_events
                .clone()
                .filter_map(|reported| reported.suppresses.clone());
            if suppressed.any(|hash| !self.ever_suppressed.contains(&(hash, "*".to_owned()))) {
                problems.push((Invariant::I7, format!("the news of {} suppressed nobody", row.id)));
            }
            let has_arrived = retained_events.clone().any(is_delivery);
            let counts = |reported: &&ReportedEvent| !(reported.may_be_out_of_office && has_arrived);
            let Some(deciding_event) = retained_events.filter(counts).max_by_key(|reported| weight(reported)) else {
                continue;
            };
            self.report.checked(Invariant::I1);
            if !self.is_delivery_justified(row, deciding_event, counts) {
                let what = format!(
                    "{} is {:?} at its recipient, and the provider said {}",
                    row.id, row.delivery, deciding_event.event_type
                );
                problems.push((Invariant::I1, what));
            }
        }
        for (invariant, what) in problems {
            self.add_violation(invariant, what);
        }
    }

    /// Whether a row's delivery status comes from `deciding_event`, the weightiest acknowledged event, or from one that
    /// may override it. `counts` is false for an out-of-office reply that must be ignored.
    fn is_delivery_justified(
        &self,
        row: &OutboxRow,
        deciding_event: &ReportedEvent,
        counts: impl Fn(&&ReportedEvent) -> bool,
    ) -> bool {
        let message_id = &deciding_event.message_id;
        // If the deciding bounce may be an out-of-office reply, an unacknowledged delivery may have canceled it.
        // The lowest acceptable weight is then that delivery's.
        let arrivals = self.occurred_events.iter().filter(|reported| {
            deciding_event.may_be_out_of_office && reported.message_id == *message_id && is_delivery(reported)
        });
        let lowest_weight = arrivals.map(weight).fold(weight(deciding_event), Ord::min);
        let candidates = self
            .occurred_events
            .iter()
            .filter(|reported| reported.message_id == *message_id && counts(reported))
            .filter(|reported| weight(reported) >= lowest_weight);
        // If the mail went out through two providers, the other copy's events may decide.
        let other_copy_events = self
            .occurred_events
            .iter()
            .filter(|reported| {
                reported.message_id != *message_id && self.row_by_message_id.get(&reported.message_id) == Some(&row.id)
            })
            .filter(|reported| self.other_copy_wins(reported, deciding_event, &row.id));
        // An accepted copy without further events also outweighs a dropped one.
        let has_other = self
            .row_by_message_id
            .iter()
            .any(|(other, row_id)| other != message_id && *row_id == row.id);
        if is_dropped(deciding_event) && has_other && row.delivery.as_deref() == Some("sent") {
            return true;
        }
        candidates
            .chain(other_copy_events)
            .any(|reported| row.delivery.as_deref() == Some(delivery_status(reported.event_type)))
    }
}
