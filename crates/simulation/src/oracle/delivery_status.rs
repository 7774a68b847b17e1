//! The part of the simulation's oracle (its checker of invariants) that checks a mail's delivery status, such as
//! `delivered` or `bounced`. It follows from provider events, which can arrive late, twice or out of order.
//!
//! - No event that the Worker acknowledged is lost. Each person's event of the highest `Weight` is their *result*, and
//!   the worst result is the mail's status. The events that leave unclear who is meant have a result of their own.
//! - Each acknowledged event that calls for a suppression has caused one.
//! - In Sealpost's own event log, a delivery undoes no complaint, and a bounce only if it disproves that.
//!
//! A *row* is a mail's database record. A mail that went out through two providers has two *copies*, each with its
//! provider's message id. A copy is *dropped* if its provider accepted it, and then reported `failed` or `suppressed`.
//! A *miss* is that or a bounce.
//!
//! `occurred_events` has all that happened at the providers, and `acknowledged_events` those whose receipt the Worker
//! confirmed. The texts of violations call provider events "news".

use std::collections::{BTreeMap, BTreeSet};

use super::{ReportedEvent, State};
use crate::invariant::Invariant;
use crate::store::{EventRow, OutboxRow};

/// How long the Worker keeps provider events: the default of `RETENTION_MS`.
const RETENTION_MS: i64 = 604_800_000;

/// The sort key by which one event decides a person's result: the worst wins, then the latest, then the furthest stage
/// of delivery.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Weight {
    severity: Severity,
    /// Whether the event says more than that the provider has the mail.
    is_result: bool,
    at: i64,
    stage: u8,
}

/// How bad an event is, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Severity {
    Harmless,
    Failed,
    Suppressed,
    Bounced,
    Complained,
}

impl State {
    /// Checks at the end of a run that suppressions and delivery statuses follow from the acknowledged events, in
    /// whatever order they arrived.
    pub(super) fn check_final_deliveries(&mut self) {
        let mut problems = Vec::new();
        for (message_id, acknowledged) in &self.acknowledged_events {
            let row = self
                .rows
                .values()
                .find(|row| row.message_id.as_deref() == Some(message_id));
            let Some(row) = row else { continue };
            // A `tagged` event carries Sealpost's id of the mail. Any other can be matched only once the row has the
            // message id. If that takes longer than events are kept, the Worker has rightly deleted it.
            let has_expired = |event: &ReportedEvent| row.updated_at - event.acknowledged_at > RETENTION_MS;
            let retained = Vec::from_iter(acknowledged.iter().filter(|event| event.tagged || !has_expired(event)));
            if retained.is_empty() {
                continue;
            }

            // First check: each address that an event blocks was suppressed for all kinds of mail (`*`).
            let mut hashes_to_suppress = retained.iter().filter_map(|event| event.suppresses.clone());
            if hashes_to_suppress.any(|hash| !self.ever_suppressed.contains(&(hash, "*".to_owned()))) {
                problems.push((
                    Invariant::SuppressionsRespected,
                    format!("the news of {} suppressed nobody", row.id),
                ));
            }

            // Second check: the row has the status that those events give.
            self.report.checked(Invariant::NothingLost);
            let allowed = self.possible_statuses(row, message_id, retained);
            if !row.delivery.as_deref().is_some_and(|status| allowed.contains(status)) {
                let what = format!(
                    "{} is {:?} at its recipient, and the provider said {allowed:?}",
                    row.id, row.delivery
                );
                problems.push((Invariant::NothingLost, what));
            }
        }
        for (invariant, what) in problems {
            self.add_violation(invariant, what);
        }
    }

    /// Returns the status that the `stored` events give, and those that they give with any further ones that occurred.
    ///
    /// For example, the Worker has acknowledged `sent` and `delivered`. If a complaint has occurred too, the row may be
    /// `delivered` or `complained`: the Worker may have stored the complaint, and only its acknowledgement was lost.
    /// The row may not be `sent`.
    fn possible_statuses<'a>(
        &'a self,
        row: &OutboxRow,
        message_id: &str,
        mut stored: Vec<&'a ReportedEvent>,
    ) -> BTreeSet<&'static str> {
        let is_other_copy = |id: &String| id != message_id && self.row_by_message_id.get(id) == Some(&row.id);
        let acknowledged = self.acknowledged_events.values().flatten();
        stored.extend(acknowledged.filter(|one| one.tagged && is_delivery(one) && is_other_copy(&one.message_id)));
        let uncertain = Vec::from_iter(self.occurred_events.iter().filter(|event| {
            // Of the other copy, only a delivery or a failure counts.
            let is_outcome = is_delivery(event) || weight(event).severity > Severity::Harmless;
            let counts = event.message_id == message_id || (is_outcome && is_other_copy(&event.message_id));
            counts && !stored.iter().any(|known| is_same(known, event))
        }));
        let mut statuses = BTreeSet::new();
        for subset in 0..1_u32 << uncertain.len() {
            let chosen = uncertain.iter().enumerate().filter(|(at, _)| (subset >> at) & 1 == 1);
            let events = Vec::from_iter(stored.iter().chain(chosen.map(|(_, event)| event)).copied());
            let Some(worst) = worst_result(&events, message_id) else {
                continue;
            };
            statuses.insert(delivery_status(worst.event_type));
            // An accepted copy without further events also outweighs a dropped one.
            if is_dropped(worst) && self.row_by_message_id.keys().any(is_other_copy) {
                statuses.insert("sent");
            }
        }
        if !self.has_reported_left_out(&row.id) {
            return statuses;
        }
        // Only a bounce is worse than the `suppressed` of somebody who was left out.
        let or_suppressed = |status| if status == "bounced" { status } else { "suppressed" };
        statuses.into_iter().map(or_suppressed).collect()
    }

    /// Replays and checks an entry of the event log that sets a mail's delivery status.
    pub(super) fn check_delivery_entry(&mut self, event: &EventRow, delivery: &str) {
        self.report.checked(Invariant::EventLogReplays);
        // The entry must repeat the state that the earlier entries led to (`replayed`).
        if self.replayed.get(&event.outbox_id) != Some(&event.to) {
            let what = format!("news of {} was written beside another state", event.outbox_id);
            self.add_violation(Invariant::EventLogReplays, what);
        }
        let id = &event.outbox_id;
        let before = self.delivery_of.insert(id.clone(), delivery.to_owned());
        if delivery != "delivered" {
            return;
        }
        let is_of_row = |one: &&ReportedEvent| self.row_by_message_id.get(&one.message_id) == Some(id);
        let events = Vec::from_iter(self.occurred_events.iter().filter(is_of_row));
        let is_disproved_bounce = |one: &&ReportedEvent| one.event_type == "bounced" && is_disproved(one, &events);
        let may_become_delivered = match before.as_deref() {
            Some("complained") => false,
            Some("bounced") => events.iter().any(is_disproved_bounce),
            _ => true,
        };
        if !may_become_delivered {
            let what = format!("{} was {before:?} and is {delivery} now", event.outbox_id);
            self.add_violation(Invariant::EventLogReplays, what);
        }
    }
}

/// Returns the event that decides the mail's status. `message_id` is that of the copy which the row names.
fn worst_result<'a>(events: &[&'a ReportedEvent], message_id: &str) -> Option<&'a ReportedEvent> {
    let mut by_person: BTreeMap<_, Vec<&ReportedEvent>> = BTreeMap::new();
    for event in events.iter().copied().filter(|event| !is_disproved(event, events)) {
        by_person.entry(&event.person).or_default().push(event);
    }
    // One copy's progress does not undo the other's delivery.
    let for_one_person = |event: &&ReportedEvent| {
        let is_other_delivery = is_delivery(event) && event.message_id != message_id;
        (weight(event).severity, is_other_delivery, weight(event))
    };
    // Somebody who lacks the mail comes before somebody who has complained of it, and who waits before who has it.
    let across_people = |event: &&ReportedEvent| {
        let waits = event.event_type == "delivery_delayed" && event.person.is_some();
        (is_miss(event), weight(event).severity, waits, weight(event))
    };
    by_person
        .into_values()
        .filter_map(|own| own.into_iter().max_by_key(for_one_person))
        .max_by_key(across_people)
}

/// Whether this is a miss that another of the mail's events disproves:
///
/// - Any miss, by a strictly later delivery or click of the same person.
/// - A soft (temporary) bounce, if that person has opened the mail.
/// - A bounce that may be an out-of-office reply, by a delivery at any time. Here it may be unclear whom both mean.
/// - A dropped copy, by a delivery of the other.
fn is_disproved(miss: &ReportedEvent, events: &[&ReportedEvent]) -> bool {
    let disproves = |delivery: &&ReportedEvent| {
        let is_same_person = delivery.person.is_some() && delivery.person == miss.person;
        (is_same_person && delivery.at > miss.at && delivery.event_type != "opened")
            || (is_same_person && miss.is_soft && delivery.event_type != "delivered")
            || (miss.may_be_out_of_office && delivery.person == miss.person)
            || (is_dropped(miss) && delivery.message_id != miss.message_id)
    };
    is_miss(miss) && events.iter().filter(|event| is_delivery(event)).any(disproves)
}

fn is_same(one: &ReportedEvent, other: &ReportedEvent) -> bool {
    (&one.message_id, one.event_type, one.at, &one.person)
        == (&other.message_id, other.event_type, other.at, &other.person)
}

fn is_delivery(event: &ReportedEvent) -> bool {
    delivery_status(event.event_type) == "delivered"
}

fn is_dropped(event: &ReportedEvent) -> bool {
    ["failed", "suppressed"].contains(&event.event_type)
}

fn is_miss(event: &ReportedEvent) -> bool {
    is_dropped(event) || event.event_type == "bounced"
}

fn weight(event: &ReportedEvent) -> Weight {
    let (severity, stage) = match event.event_type {
        "scheduled" => (Severity::Harmless, 0),
        "sent" => (Severity::Harmless, 1),
        "delivery_delayed" => (Severity::Harmless, 2),
        "delivered" | "opened" | "clicked" => (Severity::Harmless, 3),
        "failed" => (Severity::Failed, 4),
        "suppressed" => (Severity::Suppressed, 5),
        "bounced" => (Severity::Bounced, 6),
        "complained" => (Severity::Complained, 7),
        other => panic!("no news: {other}"),
    };
    Weight {
        severity,
        is_result: !["scheduled", "sent"].contains(&event.event_type),
        at: event.at,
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
