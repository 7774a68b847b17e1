//! The part of the simulation's oracle (its checker of invariants) that checks how the Worker applies provider events,
//! such as `delivered` or `bounced`. Events can arrive late, twice or out of order.
//!
//! - I3: An acknowledged event with Sealpost's id proves that the mail went out, so its row must be `sent`.
//! - I7: A hard bounce or a complaint suppresses the recipient, and no event suppresses anybody without such a reason.
//! - I1: No acknowledged event is lost: the mail's final delivery status reflects all of them.
//! - I10: Sealpost's own event log (`EventRow`) is consistent with the rows.

use super::{Oracle, State};
use crate::full_messages::REQUESTED_FAMILY;
use crate::report::Invariant;
use crate::store::{EventRow, Store};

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

/// Returns the sort key by which one event decides the delivery status: the worst wins, then the latest, then the
/// furthest stage of delivery.
fn weight(reported: &ReportedEvent) -> (u8, i64, u8) {
    // All harmless events have severity 0, so that time decides among them.
    let (worse, rank) = match reported.event_type {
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
    (worse, reported.at, rank)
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
    pub fn said(&self, reported: &ReportedEvent) {
        let mut state = self.inner.borrow_mut();
        state.occurred_events.push(reported.clone());
    }

    /// Records that the Worker acknowledged an event, and checks that the event has taken effect.
    pub fn heard(&self, reported: ReportedEvent, store: &Store) {
        let mut state = self.inner.borrow_mut();
        let state = &mut *state;
        let row = state
            .mail_of
            .get(&reported.message_id)
            .and_then(|id| state.rows.get(id))
            .cloned();
        if let Some(row) = row.filter(|_| reported.tagged) {
            state.report.checked(Invariant::I3);
            // The row cannot become `sent` if another row already has this message id.
            let taken = state
                .rows
                .values()
                .any(|other| other.id != row.id && other.message_id.as_ref() == Some(&reported.message_id));
            let known = row.status == "sent" || (row.cause == "message_id_conflict" && taken);
            if !known {
                let what = format!(
                    "{} was proved by an event and is {} ({})",
                    row.id, row.status, row.cause
                );
                state.broken(Invariant::I3, what);
            }
            if let Some(hash) = &reported.suppresses {
                state.report.checked(Invariant::I7);
                let lifted = store.one_number(
                    "SELECT coalesce(max(lifted_at), 0) FROM suppressions WHERE recipient_hash = ?1 AND family = '*'",
                    hash,
                );
                let stops = |family: &str| state.suppressed.contains_key(&(hash.clone(), family.to_owned()));
                // A suppression of all families (`*`) is required. Mail that the recipient asked for must be stopped
                // too, unless the event is a complaint about another kind of mail.
                let stands = stops("*") && (stops(REQUESTED_FAMILY) || !state.suppresses_requested_mail(&reported));
                // A suppression that was lifted after the event stays lifted. The comparison allows for clock skew.
                if !stands && lifted + state.skew_ms < reported.at {
                    let what = format!("{} said {}, and may be written to", row.id, reported.event_type);
                    state.broken(Invariant::I7, what);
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

/// Selects when an event (in table `receipts`) was matched with its mail: 0 if it has been deleted, `i64::MAX` if it is
/// unmatched. The parameter is the message id, a space and the event type.
const APPLIED_AT: &str = "SELECT iif(count(*) = 0, 0, coalesce(min(processed_at), 9223372036854775807))
  FROM receipts WHERE message_id || ' ' || news = ?1";

impl State {
    /// Records the transaction in which each suppression began, so that calls can be checked against it. Also checks
    /// that each new suppression by an event is justified.
    pub(super) fn suppressions_changed(&mut self, store: &Store) {
        let now = self.transactions;
        let active = store.suppressed();
        self.suppressed.retain(|of, _| active.contains(of));
        // Each suppression is a recipient's hash and a family (kind of mail).
        for of in active.iter() {
            if self.suppressed.contains_key(of) {
                continue;
            }
            let by_event = store.one_number(
                "SELECT count(*) FROM suppressions WHERE recipient_hash = ?1 AND fact_at IS NOT NULL
                   AND reason IN ('bounced', 'complained') AND lifted_at IS NULL",
                &of.0,
            );
            // An address that the provider refused as nonexistent is suppressed without any event.
            let by_event = by_event > 0 && !self.responses.unknown_users.contains(&of.0);
            let said = |reported: &&ReportedEvent| reported.suppresses.as_ref() == Some(&of.0);
            let last = self
                .occurred_events
                .iter()
                .filter(said)
                .map(|reported| reported.at)
                .max();
            // Only a new event may restore a lifted suppression. It must be later than all events that had been
            // received and matched before the lift.
            let lifted = store.one_number(
                "SELECT coalesce(max(at), 0) FROM suppression_history
                 WHERE recipient_hash = ?1 AND family = '*' AND change = 'lifted'",
                &of.0,
            );
            let heard = self.acknowledged_events.values().flatten().filter(said);
            let before = heard.filter(|reported| {
                let event_type = format!("{} {}", reported.message_id, reported.event_type);
                reported.acknowledged_at + self.skew_ms < lifted && store.one_number(APPLIED_AT, &event_type) < lifted
            });
            let known = before.map(|reported| reported.at).max();
            if by_event && last.is_none_or(|last| known.is_some_and(|known| last <= known)) {
                let what = "a recipient is suppressed of whom nobody said anything, or nothing new".to_owned();
                self.broken(Invariant::I7, what);
            }
            if by_event && of.1 == REQUESTED_FAMILY {
                self.check_requested_suppression(&of.0);
            }
            self.ever_suppressed.insert(of.clone());
            self.suppressed.insert(of.clone(), now);
        }
    }

    /// Whether the mail `id` may still count as delivered despite this bounce.
    fn allows_delivered(&self, bounce: &ReportedEvent, id: &String) -> bool {
        let opens_it = |reported: &ReportedEvent| {
            ["opened", "clicked"].contains(&reported.event_type) && self.mail_of.get(&reported.message_id) == Some(id)
        };
        bounce.may_be_out_of_office || (bounce.is_soft && self.occurred_events.iter().any(opens_it))
    }

    /// Returns whether an entry of the event log leaves the mail's state unchanged, and checks entries about delivery
    /// and acceptance.
    pub(super) fn keeps_state(&mut self, event: &EventRow) -> bool {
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
            if self.replayed.get(&event.outbox_id) != Some(&event.to) {
                let what = format!("news of {} was written beside another state", event.outbox_id);
                self.broken(Invariant::I10, what);
            }
            let id = event.outbox_id.clone();
            let before = self.delivery_of.insert(id, delivery.to_owned());
            let undone = |worse: &str| before.as_deref() == Some(worse) && delivery == "delivered";
            let message_id = self.rows.get(&event.outbox_id).and_then(|row| row.message_id.as_ref());
            let allows_delivered = |reported: &ReportedEvent| {
                self.allows_delivered(reported, &event.outbox_id) && Some(&reported.message_id) == message_id
            };
            if (undone("bounced") && !self.occurred_events.iter().any(allows_delivered)) || undone("complained") {
                let what = format!("{} was {before:?} and is {delivery} now", event.outbox_id);
                self.broken(Invariant::I10, what);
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
        if outcomes != [None] {
            let what = format!("{id} was in doubt ({outcomes:?}), and its cause does not say so");
            self.broken(Invariant::I10, what);
        }
    }

    /// Checks at the end of a run that each mail's delivery status follows from the acknowledged events, in whatever
    /// order they arrived.
    ///
    /// An event of higher weight is also allowed, because the Worker may have stored it although the acknowledgement
    /// was lost.
    pub(super) fn check_final_deliveries(&mut self) {
        let mut broken = Vec::new();
        for (message_id, reported) in &self.acknowledged_events {
            let row = self
                .rows
                .values()
                .find(|row| row.message_id.as_deref() == Some(message_id));
            let Some(row) = row else { continue };
            // An event without Sealpost's id waits for its mail only until retention deletes it.
            let waited = |reported: &ReportedEvent| row.updated_at - reported.acknowledged_at > RETENTION_MS;
            let known = reported.iter().filter(|reported| reported.tagged || !waited(reported));
            let mut suppressed = known.clone().filter_map(|reported| reported.suppresses.clone());
            if suppressed.any(|hash| !self.ever_suppressed.contains(&(hash, "*".to_owned()))) {
                broken.push((Invariant::I7, format!("the news of {} suppressed nobody", row.id)));
            }
            let is_delivery = |reported: &ReportedEvent| delivery_status(reported.event_type) == "delivered";
            let has_arrived = known.clone().any(is_delivery);
            let counts = |reported: &&ReportedEvent| !(reported.may_be_out_of_office && has_arrived);
            let Some(last) = known.filter(counts).max_by_key(|reported| weight(reported)) else {
                continue;
            };
            self.report.checked(Invariant::I1);
            // If the deciding bounce may be an out-of-office reply, an unacknowledged delivery may have canceled it.
            // The lowest acceptable weight is then that delivery's.
            let arrivals = self.occurred_events.iter().filter(|reported| {
                last.may_be_out_of_office && reported.message_id == *message_id && is_delivery(reported)
            });
            let least = arrivals.map(weight).fold(weight(last), Ord::min);
            let possible = self
                .occurred_events
                .iter()
                .filter(|reported| reported.message_id == *message_id && counts(reported))
                .filter(|reported| weight(reported) >= least);
            // If the mail went out through two providers, the other copy's events may decide. Its delivery wins unless
            // this copy had a real bounce or a complaint. Its failure wins if it is more severe (`.0` of the weight),
            // except that a dropped copy never outweighs a delivered one.
            let is_dropped = |reported: &ReportedEvent| ["failed", "suppressed"].contains(&reported.event_type);
            let of_the_other = self
                .occurred_events
                .iter()
                .filter(|reported| {
                    reported.message_id != *message_id && self.mail_of.get(&reported.message_id) == Some(&row.id)
                })
                .filter(|reported| match is_delivery(reported) {
                    true => weight(last).0 == 0 || is_dropped(last) || self.allows_delivered(last, &row.id),
                    false => weight(reported).0 > weight(last).0 && !(is_dropped(reported) && is_delivery(last)),
                });
            // An accepted copy without further events also outweighs a dropped one.
            let has_other = self
                .mail_of
                .iter()
                .any(|(other, of)| other != message_id && *of == row.id);
            if is_dropped(last) && has_other && row.delivery.as_deref() == Some("sent") {
                continue;
            }
            if !possible
                .chain(of_the_other)
                .any(|reported| row.delivery.as_deref() == Some(delivery_status(reported.event_type)))
            {
                broken.push((
                    Invariant::I1,
                    format!(
                        "{} is {:?} at its recipient, and the provider said {}",
                        row.id, row.delivery, last.event_type
                    ),
                ));
            }
        }
        for (invariant, what) in broken {
            self.broken(invariant, what);
        }
    }
}
