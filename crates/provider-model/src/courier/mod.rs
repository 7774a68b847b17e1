//! Schedules the provider events ("sent", "delivered", "bounced") that follow an accepted mail, and their retries.
//!
//! This module has no IO: the caller supplies the time, the event ids and the receiver's responses. The events of one
//! mail are first attempted in order, one at a time. An event that waits for a retry does not block the others, so
//! events can arrive out of order, as real ones do.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Map;

use super::binding::to_cloudflare_event;
use super::ledger::Sent;
use super::mail::bare_address;
use super::model::Model;
use sealpost::mail::time::Millis;

/// The delay between a mail's acceptance and its first event, in milliseconds.
///
/// The real provider is no faster. Without a delay, nearly every event would arrive before the sender has stored the
/// response to its send.
pub const FIRST_WAIT_MS: i64 = 500;
/// The delay before each retry of an event, in milliseconds. After the last retry the event is dropped.
///
/// The real provider retries for hours, which is too slow for local development.
pub const RETRY_WAITS_MS: [i64; 5] = [1_000, 2_000, 4_000, 8_000, 16_000];
/// The maximum number of pending events. Further events are dropped, and counted in `given_up`.
///
/// An event takes a few kilobytes at most, so an unreachable receiver costs only some dozens of megabytes.
pub const WAITING_MAX: usize = 20_000;
/// The domain of Resend's test addresses, which trigger specific events. Mail to any other address is delivered.
const TEST_DOMAIN: &str = "resend.dev";
/// The order of a mail's events if its recipients have different outcomes.
const KINDS: [&str; 5] = [
    "email.sent",
    "email.delivered",
    "email.bounced",
    "email.complained",
    "email.suppressed",
];

/// Returns the event types for this recipient, in order. Resend's test addresses may have a label, as in
/// `bounced+anything@resend.dev`.
pub fn events_for(recipient: &str) -> &'static [&'static str] {
    let address = bare_address(recipient).to_ascii_lowercase();
    let name = address
        .rsplit_once('@')
        .filter(|(_, domain)| *domain == TEST_DOMAIN)
        .map(|(local, _)| local.split_once('+').map_or(local, |(name, _label)| name));
    match name {
        Some("bounced") => &["email.sent", "email.bounced"],
        Some("complained") => &["email.sent", "email.delivered", "email.complained"],
        // This is the only test address that does not support a label.
        Some("suppressed") if address.starts_with("suppressed@") => &["email.suppressed"],
        _ => &["email.sent", "email.delivered"],
    }
}

/// Counters of the automatic events since the last reset.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EventCounts {
    /// Events to which the receiver responded with 2xx.
    pub sent: u64,
    /// Attempts that got another status, or no response.
    pub refused: u64,
    /// Events that were dropped.
    pub given_up: u64,
    /// Events that are being posted, or wait for an attempt.
    pub waiting: usize,
}

/// A pending event. `mail` is the provider's message id.
#[derive(Clone, Debug)]
struct Event {
    mail: String,
    kind: &'static str,
    recipient: String,
    /// The event's id. Svix is the service that delivers Resend's webhooks.
    svix_id: String,
    /// Built at the first attempt, and reused for every retry.
    body: Option<String>,
    failed_attempts: usize,
    state: State,
}

/// The delivery state of a pending event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// The next attempt is due at this time.
    Due(Millis),
    /// The event is being posted.
    InFlight,
}

/// An event to post now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DueEvent {
    /// For [`Model::event_responded`].
    pub number: u64,
    /// The event's id, which is the same in every attempt.
    pub svix_id: String,
    /// The request body, which is the same in every attempt.
    pub body: String,
    /// Whether the mail was sent through Cloudflare's email binding instead of Resend's API.
    pub is_binding: bool,
}

/// The pending events, by number. Numbers are never reused, so a late response from before a reset matches no event.
#[derive(Debug, Default)]
pub(super) struct Courier {
    waiting: BTreeMap<u64, Event>,
    last_number: u64,
    counts: EventCounts,
}

impl Courier {
    /// Returns an empty schedule that continues the numbering.
    pub(super) fn after_reset(&self) -> Self {
        Self {
            last_number: self.last_number,
            ..Self::default()
        }
    }

    fn give_up(&mut self, number: u64) {
        self.waiting.remove(&number);
        self.counts.given_up += 1;
    }

    /// Returns the oldest due event whose mail has no other event in flight.
    fn next(&self, now: Millis) -> Option<u64> {
        let is_in_flight = |mail: &str| {
            self.waiting
                .values()
                .any(|other| other.state == State::InFlight && other.mail == mail)
        };
        self.waiting
            .iter()
            .filter(|(_, event)| matches!(event.state, State::Due(at) if at <= now))
            .find(|(_, event)| !is_in_flight(&event.mail))
            .map(|(number, _)| *number)
    }
}

/// Lists a mail's events as (event type, recipient).
///
/// Cloudflare sends an event for each recipient. Resend sends one for each address in `to`. For `cc` and `bcc` together
/// it sends one, and only if nobody in `to` has an event of that type.
fn events_of(sent: &Sent) -> Vec<(&'static str, String)> {
    let mut events = Vec::new();
    for kind in KINDS {
        let affected = sent
            .mail
            .recipients()
            .filter(|address| events_for(address).contains(&kind));
        // `recipients` lists `to` before `cc` and `bcc`.
        for (index, address) in affected.enumerate() {
            let gets_event = if kind == "email.sent" {
                // Resend reports this once for each mail, and Cloudflare never.
                index == 0 && !sent.is_binding
            } else {
                index == 0 || sent.is_named_in_events(address)
            };
            if gets_event {
                events.push((kind, address.to_owned()));
            }
        }
    }
    events
}

impl Model {
    /// Schedules the events of the accepted mail with the id `mail`. An unknown id is ignored.
    ///
    /// `fresh_id` generates each event's id. If it returns `None`, that event is dropped.
    pub fn schedule_events(&mut self, now: Millis, mail: &str, mut fresh_id: impl FnMut() -> Option<String>) {
        let Some(events) = self.ledger.find(mail).map(events_of) else {
            return;
        };
        let due = Millis::new(now.get().saturating_add(FIRST_WAIT_MS));
        for (kind, recipient) in events {
            self.courier.last_number += 1;
            let number = self.courier.last_number;
            match fresh_id() {
                Some(svix_id) if self.courier.waiting.len() < WAITING_MAX => {
                    let event = Event {
                        mail: mail.to_owned(),
                        kind,
                        recipient,
                        svix_id,
                        body: None,
                        failed_attempts: 0,
                        state: State::Due(due),
                    };
                    self.courier.waiting.insert(number, event);
                }
                _ => self.courier.give_up(number),
            }
        }
    }

    /// Returns the next due event, which counts as in flight until [`Model::event_responded`].
    pub fn next_event(&mut self, now: Millis) -> Option<DueEvent> {
        loop {
            let number = self.courier.next(now)?;
            let event = self.courier.waiting.get(&number)?.clone();
            let is_binding = self.ledger.find(&event.mail).is_some_and(|sent| sent.is_binding);
            let body = event.body.or_else(|| {
                let body = self
                    .event_about(now, &event.mail, event.kind, &event.recipient, Map::new())
                    .ok()?;
                if is_binding {
                    to_cloudflare_event(&body, &event.svix_id)
                } else {
                    Some(body)
                }
            });
            let (Some(body), Some(event)) = (body, self.courier.waiting.get_mut(&number)) else {
                // The body cannot be built, because the mail was evicted from the model's size-limited record.
                self.courier.give_up(number);
                continue;
            };
            event.body = Some(body.clone());
            event.state = State::InFlight;
            return Some(DueEvent {
                number,
                svix_id: event.svix_id.clone(),
                body,
                is_binding,
            });
        }
    }

    /// Records the result of posting an event, and schedules a retry if needed. `status` is `None` without a response.
    pub fn event_responded(&mut self, now: Millis, number: u64, status: Option<u16>) {
        let Some(event) = self.courier.waiting.get_mut(&number) else {
            return;
        };
        if matches!(status, Some(200..300)) {
            self.courier.waiting.remove(&number);
            self.courier.counts.sent += 1;
            return;
        }
        self.courier.counts.refused += 1;
        match RETRY_WAITS_MS.get(event.failed_attempts) {
            Some(wait_ms) => {
                event.failed_attempts += 1;
                event.state = State::Due(Millis::new(now.get().saturating_add(*wait_ms)));
            }
            None => self.courier.give_up(number),
        }
    }

    /// The time at which the next waiting event is due.
    pub fn next_event_at(&self) -> Option<Millis> {
        let due = self.courier.waiting.values().filter_map(|event| match event.state {
            State::Due(at) => Some(at),
            State::InFlight => None,
        });
        due.min()
    }

    /// The counters of the automatic events.
    pub fn event_counts(&self) -> EventCounts {
        EventCounts {
            waiting: self.courier.waiting.len(),
            ..self.courier.counts
        }
    }
}

#[cfg(test)]
mod tests;
