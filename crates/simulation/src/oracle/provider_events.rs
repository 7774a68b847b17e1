//! What the provider says about mails: it proves them, it says where they are, and whom not to write to any more.

use super::{Oracle, State};
use crate::report::Invariant;
use crate::store::{EventRow, Store};
use crate::whole::REQUESTED_FAMILY;

/// An event that the program took.
#[derive(Clone, Debug)]
pub struct Told {
    pub message_id: String,
    /// `delivered` and the like, as the provider calls it.
    pub event_type: &'static str,
    pub at: i64,
    /// It carries our id.
    pub tagged: bool,
    /// Nobody may write to this recipient any more, by hash.
    pub suppresses: Option<String>,
    /// When the program answered it well.
    pub heard_at: i64,
    /// It is a bounce that may be an out-of-office reply, and so does not count for a mail that was delivered.
    pub may_be_absence: bool,
    /// It is a bounce that is not permanent, and so does not count for a mail that was opened.
    pub is_soft: bool,
}

/// How long the program keeps what it has heard: the default of `RETENTION_MS`.
const RETENTION_MS: i64 = 604_800_000;

/// What is worse stays; otherwise what is later counts, and at the same time what says more.
fn weight(told: &Told) -> (u8, i64, u8) {
    let (worse, rank) = match told.event_type {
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
    (worse, told.at, rank)
}

/// The word in the row.
fn word(event_type: &'static str) -> &'static str {
    match event_type {
        "delivery_delayed" => "delayed",
        "opened" | "clicked" => "delivered",
        other => other,
    }
}

impl Oracle {
    /// Something happened to a mail, and the provider will say so.
    pub fn said(&self, told: &Told) {
        let mut state = self.inner.borrow_mut();
        state.happened.push(told.clone());
    }

    /// The program answered an event well: what it says must be known from now on.
    pub fn heard(&self, told: Told, store: &Store) {
        let mut state = self.inner.borrow_mut();
        let state = &mut *state;
        let row = state
            .mail_of
            .get(&told.message_id)
            .and_then(|id| state.rows.get(id))
            .cloned();
        if let Some(row) = row.filter(|_| told.tagged) {
            state.report.checked(Invariant::I3);
            // Unless another row has its id.
            let taken = state
                .rows
                .values()
                .any(|other| other.id != row.id && other.message_id.as_ref() == Some(&told.message_id));
            let known = row.status == "sent" || (row.cause == "message_id_conflict" && taken);
            if !known {
                let what = format!(
                    "{} was proved by an event and is {} ({})",
                    row.id, row.status, row.cause
                );
                state.broken(Invariant::I3, what);
            }
            if let Some(hash) = &told.suppresses {
                state.report.checked(Invariant::I7);
                let lifted = store.one_number(
                    "SELECT coalesce(max(lifted_at), 0) FROM suppressions WHERE recipient_hash = ?1 AND family = '*'",
                    hash,
                );
                let stops = |family: &str| state.suppressed.contains_key(&(hash.clone(), family.to_owned()));
                let stands = stops("*") && (stops(REQUESTED_FAMILY) || !state.spares_nothing(&told));
                // What somebody lifted after the fact stays lifted; the clocks of the two may differ.
                if !stands && lifted + state.skew_ms < told.at {
                    let what = format!("{} said {}, and may be written to", row.id, told.event_type);
                    state.broken(Invariant::I7, what);
                }
            }
        }
        state.told_of.entry(told.message_id.clone()).or_default().push(told);
    }
}

/// When one kind of news of a mail (`ID NEWS`) found its row; 0 where nothing is kept of it any more.
const APPLIED_AT: &str = "SELECT iif(count(*) = 0, 0, coalesce(min(processed_at), 9223372036854775807))
  FROM receipts WHERE message_id || ' ' || news = ?1";

impl State {
    /// Suppressions come and go; a call is judged by those that stood before its claim.
    pub(super) fn suppressions_changed(&mut self, store: &Store) {
        let now = self.transactions;
        let active = store.suppressed();
        self.suppressed.retain(|of, _| active.contains(of));
        for of in active.iter() {
            if self.suppressed.contains_key(of) {
                continue;
            }
            let by_event = store.one_number(
                "SELECT count(*) FROM suppressions WHERE recipient_hash = ?1 AND fact_at IS NOT NULL
                   AND reason IN ('bounced', 'complained') AND lifted_at IS NULL",
                &of.0,
            );
            let by_event = by_event > 0 && !self.responses.unknown_users.contains(&of.0);
            let said = |told: &&Told| told.suppresses.as_ref() == Some(&of.0);
            let last = self.happened.iter().filter(said).map(|told| told.at).max();
            // What somebody lifted comes back for news alone: for what had not been heard when it was lifted, or belonged to
            // no row yet, and is newer than what had.
            let lifted = store.one_number(
                "SELECT coalesce(max(at), 0) FROM suppression_history
                 WHERE recipient_hash = ?1 AND family = '*' AND change = 'lifted'",
                &of.0,
            );
            let heard = self.told_of.values().flatten().filter(said);
            let before = heard.filter(|told| {
                let event_type = format!("{} {}", told.message_id, told.event_type);
                told.heard_at + self.skew_ms < lifted && store.one_number(APPLIED_AT, &event_type) < lifted
            });
            let known = before.map(|told| told.at).max();
            if by_event && last.is_none_or(|last| known.is_some_and(|known| last <= known)) {
                let what = "a recipient is suppressed of whom nobody said anything, or nothing new".to_owned();
                self.broken(Invariant::I7, what);
            }
            if by_event && of.1 == REQUESTED_FAMILY {
                self.stops_requested(&of.0);
            }
            self.ever_suppressed.insert(of.clone());
            self.suppressed.insert(of.clone(), now);
        }
    }

    /// Whether it is a bounce after which this row may still count as delivered.
    fn gives_way(&self, bounce: &Told, id: &String) -> bool {
        let opens_it = |told: &Told| {
            ["opened", "clicked"].contains(&told.event_type) && self.mail_of.get(&told.message_id) == Some(id)
        };
        bounce.may_be_absence || (bounce.is_soft && self.happened.iter().any(opens_it))
    }

    /// Events that say something and move nothing.
    pub(super) fn moves_nothing(&mut self, event: &EventRow) -> bool {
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
            let gives_way =
                |told: &Told| self.gives_way(told, &event.outbox_id) && Some(&told.message_id) == message_id;
            if (undone("bounced") && !self.happened.iter().any(gives_way)) || undone("complained") {
                let what = format!("{} was {before:?} and is {delivery} now", event.outbox_id);
                self.broken(Invariant::I10, what);
            }
            return true;
        }
        if event.cause == "accepted" {
            self.was_never_in_doubt(&event.outbox_id);
        }
        false
    }

    /// A mail is `accepted` by a response, or by an event that came before the response of the only call that may have been accepted.
    fn was_never_in_doubt(&mut self, id: &str) {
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

    /// In the end, where each mail is said to be is what the events that were taken say, whatever their order; or more,
    /// where an event was taken and its response never came back.
    pub(super) fn event_arrived(&mut self) {
        let mut broken = Vec::new();
        for (message_id, told) in &self.told_of {
            let row = self
                .rows
                .values()
                .find(|row| row.message_id.as_deref() == Some(message_id));
            let Some(row) = row else { continue };
            // An event without our id waits for its mail, and not for ever.
            let waited = |told: &Told| row.updated_at - told.heard_at > RETENTION_MS;
            let known = told.iter().filter(|told| told.tagged || !waited(told));
            let mut suppressed = known.clone().filter_map(|told| told.suppresses.clone());
            if suppressed.any(|hash| !self.ever_suppressed.contains(&(hash, "*".to_owned()))) {
                broken.push((Invariant::I7, format!("the news of {} suppressed nobody", row.id)));
            }
            let is_delivery = |told: &Told| word(told.event_type) == "delivered";
            let has_arrived = known.clone().any(is_delivery);
            let counts = |told: &&Told| !(told.may_be_absence && has_arrived);
            let Some(last) = known.filter(counts).max_by_key(|told| weight(told)) else {
                continue;
            };
            self.report.checked(Invariant::I1);
            // A delivery whose event was stored but not acknowledged voids an out-of-office reply, and a later event outweighs both.
            let arrivals = self
                .happened
                .iter()
                .filter(|told| last.may_be_absence && told.message_id == *message_id && is_delivery(told));
            let least = arrivals.map(weight).fold(weight(last), Ord::min);
            let possible = self
                .happened
                .iter()
                .filter(|told| told.message_id == *message_id && counts(told))
                .filter(|told| weight(told) >= least);
            // Of a mail with two copies, the one that arrives makes up for one that was dropped.
            let is_dropped = |told: &Told| ["failed", "suppressed"].contains(&told.event_type);
            let of_the_other = self
                .happened
                .iter()
                .filter(|told| told.message_id != *message_id && self.mail_of.get(&told.message_id) == Some(&row.id))
                .filter(|told| match is_delivery(told) {
                    true => weight(last).0 == 0 || is_dropped(last) || self.gives_way(last, &row.id),
                    false => weight(told).0 > weight(last).0 && !(is_dropped(told) && is_delivery(last)),
                });
            // So does one that was accepted, and of which nothing more is heard.
            let has_other = self
                .mail_of
                .iter()
                .any(|(other, of)| other != message_id && *of == row.id);
            if is_dropped(last) && has_other && row.delivery.as_deref() == Some("sent") {
                continue;
            }
            if !possible
                .chain(of_the_other)
                .any(|told| row.delivery.as_deref() == Some(word(told.event_type)))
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
