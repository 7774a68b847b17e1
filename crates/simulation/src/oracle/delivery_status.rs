//! The part of the simulation's oracle (its checker of invariants) that checks a mail's delivery status, such as
//! `delivered` or `bounced`. It follows from provider events, which can arrive late, twice or out of order.
//!
//! - No event that the Worker acknowledged is lost. The one of the highest `Weight` is the *deciding event*.
//! - Each such event that calls for a suppression has caused one.
//! - In Sealpost's own event log, a delivery never undoes a complaint or a real bounce.
//!
//! A *row* is a mail's database record. A mail that went out through two providers has two *copies*, each with its
//! provider's message id. Reports call provider events "news".

use super::{ReportedEvent, State};
use crate::invariant::Invariant;
use crate::store::EventRow;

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

impl State {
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
                problems.push((
                    Invariant::SuppressionsRespected,
                    format!("the news of {} suppressed nobody", row.id),
                ));
            }
            let has_arrived = retained_events.clone().any(is_delivery);
            let relevant_events = retained_events.filter(|reported| !is_ignored_reply(reported, has_arrived));
            let Some(deciding_event) = relevant_events.max_by_key(|reported| weight(reported)) else {
                continue;
            };
            self.report.checked(Invariant::NothingLost);
            let mut allowed = self.statuses_from_same_copy(deciding_event, has_arrived);
            allowed.extend(self.statuses_from_other_copy(deciding_event, &row.id));
            if !row.delivery.as_deref().is_some_and(|status| allowed.contains(&status)) {
                let what = format!(
                    "{} is {:?} at its recipient, and the provider said {}",
                    row.id, row.delivery, deciding_event.event_type
                );
                problems.push((Invariant::NothingLost, what));
            }
        }
        for (invariant, what) in problems {
            self.add_violation(invariant, what);
        }
    }

    /// Returns the statuses of the deciding event and of the events about its copy that may override it.
    fn statuses_from_same_copy(&self, deciding_event: &ReportedEvent, has_arrived: bool) -> Vec<&'static str> {
        let events = Vec::from_iter(
            self.occurred_events
                .iter()
                .filter(|event| event.message_id == deciding_event.message_id),
        );
        let mut lowest_weight = weight(deciding_event);
        // An unacknowledged delivery may have canceled an out-of-office reply.
        if deciding_event.may_be_out_of_office {
            for delivery in events.iter().filter(|event| is_delivery(event)) {
                lowest_weight = lowest_weight.min(weight(delivery));
            }
        }
        events
            .iter()
            .filter(|event| !is_ignored_reply(event, has_arrived) && weight(event) >= lowest_weight)
            .map(|event| delivery_status(event.event_type))
            .collect()
    }

    /// Returns the statuses with which the mail's other copy, if it has one, may override the deciding event.
    fn statuses_from_other_copy(&self, deciding_event: &ReportedEvent, row_id: &String) -> Vec<&'static str> {
        let is_other_copy = |message_id: &String| {
            *message_id != deciding_event.message_id && self.row_by_message_id.get(message_id) == Some(row_id)
        };
        let mut statuses: Vec<_> = self
            .occurred_events
            .iter()
            .filter(|event| is_other_copy(&event.message_id) && self.other_copy_wins(event, deciding_event, row_id))
            .map(|event| delivery_status(event.event_type))
            .collect();
        // An accepted copy without further events also outweighs a dropped one.
        if is_dropped(deciding_event) && self.row_by_message_id.keys().any(is_other_copy) {
            statuses.push("sent");
        }
        statuses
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

    /// Replays and checks an entry of the event log that sets a mail's delivery status.
    pub(super) fn check_delivery_entry(&mut self, event: &EventRow, delivery: &str) {
        self.report.checked(Invariant::EventLogReplays);
        // The entry must repeat the state that the earlier entries led to (`replayed`).
        if self.replayed.get(&event.outbox_id) != Some(&event.to) {
            let what = format!("news of {} was written beside another state", event.outbox_id);
            self.add_violation(Invariant::EventLogReplays, what);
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
            self.add_violation(Invariant::EventLogReplays, what);
        }
    }
}

/// Whether this bounce counts as an out-of-office reply to a delivered mail.
const fn is_ignored_reply(reported: &ReportedEvent, has_arrived: bool) -> bool {
    reported.may_be_out_of_office && has_arrived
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
