//! The core of the fake provider: Resend's handling of a send, as a pure state machine.
//!
//! It has no clock, randomness or IO, so the caller supplies the time and the new mail's id. A send has two steps,
//! because a real one takes time and other requests can arrive meanwhile. [`Model::arrive`] validates the request and
//! locks its idempotency key, and [`Model::finish`] accepts the mail. The caller waits between them.
//!
//! A *replay* repeats an earlier idempotency key and body. It gets the first response, and sends nothing.
//!
//! A *fault* is a failure that a test injects. `Wire` describes how a response reaches the client: whole, stalled, or
//! not at all. A *release* is the test's signal that a request suspended by the fault `hold` or `hold_accepted` may
//! continue.

use std::collections::BTreeMap;

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::access::{Purpose, admit};
pub use super::call::{Arrival, Call, Next, Outcome, Settings, Ticket};
use super::courier::Courier;
use super::effect::{self, Wire};
use super::fault::{Fault, FaultKind, Faults};
use super::keys::{BodyHash, KEY_CHARS_MAX, KEYS_MAX, KeyState, Keys};
use super::ledger::{Ledger, RecordedRequest, RequestOutcome, Sent};
use super::list::{self, MailList};
use super::mail;
use super::rate::{Rate, RateDecision};
use super::response::{ErrorName, Refusal, Reply};
use sealpost::mail::time::Millis;

/// A send between its two steps.
#[derive(Debug)]
struct Running {
    /// The request's number in the ledger.
    n: u64,
    /// Its idempotency key.
    key: Option<String>,
    body: BodyHash,
    fault: Option<Fault>,
    rate_decision: RateDecision,
    work: Work,
    /// Whether the request is a batch.
    is_list: bool,
    /// Whether the request came through Cloudflare's email binding instead of Resend's API.
    is_binding: bool,
}

/// The work that remains for a send in progress.
#[derive(Debug)]
enum Work {
    /// Accept these mails: one, unless the request is a batch.
    Accept(MailList),
    /// Return the earlier result: the mail's id, or the whole response body of a batch.
    Replay(String),
    /// The send is finished, and only its response waits for a release.
    AwaitRelease(Waiting),
}

/// A response that waits for a release.
#[derive(Debug)]
struct Waiting {
    /// The mail's id, or the whole response body of a batch.
    id: String,
    status: u16,
    /// When the mail went out; `None` for a replay, which sends nothing and leaves its key alone.
    accepted: Option<Millis>,
}

/// The whole state of the fake provider.
#[derive(Debug)]
pub struct Model {
    pub(super) settings: Settings,
    pub(super) rate: Rate,
    /// The record of requests and accepted mails.
    pub(super) ledger: Ledger,
    /// Schedules the events, such as "delivered", that follow an accepted mail.
    pub(super) courier: Courier,
    keys: Keys,
    faults: Faults,
    running: BTreeMap<Ticket, Running>,
    /// How many tickets were issued. A ticket identifies a send between its two steps.
    tickets: u64,
}

impl Model {
    /// Creates a provider without mails, keys or faults.
    pub fn new(settings: Settings) -> Self {
        Self {
            settings,
            rate: Rate::new(settings.per_second),
            ledger: Ledger::default(),
            courier: Courier::default(),
            keys: Keys::default(),
            faults: Faults::default(),
            running: BTreeMap::new(),
            tickets: 0,
        }
    }

    /// Clears everything except the settings. Sends in progress end with a closed connection.
    pub fn reset(&mut self) {
        *self = Self {
            tickets: self.tickets,
            courier: self.courier.after_reset(),
            ..Self::new(self.settings)
        };
    }

    /// Sets the rate limit in requests per second (0 for none), and starts a new window.
    pub fn set_rate_limit(&mut self, per_second: u32) {
        self.settings.per_second = per_second;
        self.rate = Rate::new(per_second);
    }

    /// The fault rules.
    pub fn faults(&mut self) -> &mut Faults {
        &mut self.faults
    }

    /// The recorded requests and accepted mails.
    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// The first step of a send: applies faults, validates and records the request, and locks its idempotency key.
    pub fn arrive(&mut self, now: Millis, call: &Call<'_>) -> Arrival {
        let parsed = serde_json::from_slice::<Value>(call.body).ok();
        // `call.list` is set if the request is a batch.
        let to = match call.list {
            None => mail::recipients(parsed.as_ref()),
            Some(_) => list::recipients(parsed.as_ref()),
        };
        let body = hash(call.body);
        let fault = self.faults.take(call.idempotency_key, &to);
        // A fault that prevents acceptance, such as a refused connection, applies before any validation.
        if let Some(fault) = fault.as_ref().filter(|fault| !fault.lets_through()) {
            let key = call.idempotency_key.map(|key| self.keys.look_up(now, key, &body));
            let (reply, wire) = match (fault.kind, key) {
                // `Refuse` normally reports an invalid recipient. A request with this key has already passed
                // validation, so a real provider would not do that. Blame the content instead.
                (FaultKind::Refuse, Some(KeyState::Running | KeyState::Same(_))) => {
                    (Refusal::field("The content cannot be processed.").reply(), Wire::Whole)
                }
                _ => effect::respond(fault, None, &to, self.settings.per_second),
            };
            let n = self.record_request(now, call, &body, to, Some(fault.kind));
            self.ledger
                .log_outcome(n, RequestOutcome::Faulted, status_seen(&reply, wire), None);
            return Arrival {
                wait_ms: fault.ms,
                next: Next::Responded(Outcome { reply, wire }),
            };
        }
        let (rate_decision, validated) = self.validate(now, call, parsed.as_ref(), &body);
        match validated {
            Err(reply) => {
                // Sealpost's health check is a request without recipients, which always fails validation. A permanent
                // fault (`count` is -1) simulates an outage, so it must hit the health check as it would hit a mail.
                if let Some(fault) = fault.as_ref().filter(|fault| to.is_empty() && fault.count == -1) {
                    let (reply, wire) = if matches!(fault.kind, FaultKind::Hold | FaultKind::HoldAccepted) {
                        (reply, Wire::Stall)
                    } else {
                        effect::respond(fault, Some(reply), &to, self.settings.per_second)
                    };
                    let n = self.record_request(now, call, &body, to, Some(fault.kind));
                    self.ledger
                        .log_outcome(n, RequestOutcome::Faulted, status_seen(&reply, wire), None);
                    return Arrival {
                        wait_ms: fault.ms,
                        next: Next::Responded(Outcome { reply, wire }),
                    };
                }
                // This fault acts only on an accepted request, so keep it for the next one.
                if let Some(fault) = &fault {
                    self.faults.undo_hit(fault);
                }
                let n = self.record_request(now, call, &body, to, None);
                self.ledger
                    .log_outcome(n, RequestOutcome::Refused, Some(reply.status), None);
                let wire = Wire::Whole;
                Arrival {
                    wait_ms: 0,
                    next: Next::Responded(Outcome { reply, wire }),
                }
            }
            Ok(work) => {
                let kind = fault.as_ref().map(|fault| fault.kind);
                let n = self.record_request(now, call, &body, to, kind);
                let key = call.idempotency_key.map(str::to_owned);
                // A replay needs no lock, because its key's result is final.
                if let (Some(key), Work::Accept(_)) = (&key, &work) {
                    self.keys.lock(key);
                }
                self.tickets = self.tickets.saturating_add(1);
                let ticket = Ticket(self.tickets);
                let wait_ms = fault.as_ref().map_or(0, |fault| fault.ms);
                let run = Running {
                    n,
                    key,
                    body,
                    fault,
                    rate_decision,
                    work,
                    is_list: call.list.is_some(),
                    is_binding: call.is_binding,
                };
                self.running.insert(ticket, run);
                let held = kind == Some(FaultKind::Hold);
                Arrival {
                    wait_ms,
                    next: Next::Running { ticket, held },
                }
            }
        }
    }

    /// Records a send in the ledger as running, and returns its number.
    fn record_request(
        &mut self,
        now: Millis,
        call: &Call<'_>,
        body: &str,
        to: Vec<String>,
        fault: Option<FaultKind>,
    ) -> u64 {
        self.ledger.log_request(RecordedRequest {
            // The ledger assigns the real number.
            n: 0,
            at: now,
            method: "POST".to_owned(),
            path: match call.list {
                None if call.is_binding => "/binding".to_owned(),
                None => "/emails".to_owned(),
                Some(_) => "/emails/batch".to_owned(),
            },
            idempotency_key: call.idempotency_key.map(str::to_owned),
            body_sha256: Some(body.to_owned()),
            status: None,
            to,
            outcome: RequestOutcome::Running,
            fault,
            id: None,
        })
    }

    /// The second step of a send: accepts the mail as `id`, unless the request is a replay.
    ///
    /// The mails of a batch get their ids from [`list::id_at`]. If the outcome is [`Wire::AfterRelease`], the send
    /// stays in progress until [`Model::complete_after_release`].
    pub fn finish(&mut self, now: Millis, ticket: Ticket, id: &str) -> Outcome {
        let first_id = id;
        let Some(run) = self.running.remove(&ticket) else {
            // A reset has discarded this send. Close the connection; the 503 is never sent.
            return Outcome {
                reply: Reply::empty(503),
                wire: Wire::Cut,
            };
        };
        // For a batch, `id` becomes the whole response body, because a replay must return all of it.
        let (id, request_outcome, accepted_time) = match &run.work {
            Work::Accept(list) if run.is_list => {
                let ids: Vec<String> = (0..list.mails.len()).map(|place| list::id_at(id, place)).collect();
                (list.respond(&ids), RequestOutcome::Accepted, Some(now))
            }
            Work::Accept(_) => (id.to_owned(), RequestOutcome::Accepted, Some(now)),
            Work::Replay(first_id) => (first_id.clone(), RequestOutcome::Replayed, None),
            Work::AwaitRelease(waiting) => (waiting.id.clone(), RequestOutcome::Replayed, None),
        };
        let normal = run.rate_decision.add_rate_headers(if run.is_list {
            Reply::json(200, id.clone())
        } else {
            Reply::accepted(&id)
        });
        let (reply, wire) = match &run.fault {
            Some(fault) => effect::respond(fault, Some(normal), &[], self.settings.per_second),
            None => (normal, Wire::Whole),
        };
        self.ledger
            .log_outcome(run.n, request_outcome, status_seen(&reply, wire), Some(&id));
        if let Work::Accept(list) = run.work {
            for (place, mail) in list.mails.into_iter().enumerate() {
                self.ledger.accept(Sent {
                    id: list::id_at(first_id, place),
                    idempotency_key: run.key.clone(),
                    body_sha256: run.body.clone(),
                    accepted_at: now,
                    is_binding: run.is_binding,
                    last_event: if mail.scheduled_at.is_some() {
                        "scheduled"
                    } else {
                        "sent"
                    }
                    .to_owned(),
                    mail,
                });
            }
        }
        if wire == Wire::AfterRelease {
            // The key stays locked, so other requests see this one as still in progress.
            let work = Work::AwaitRelease(Waiting {
                id,
                status: reply.status,
                accepted: accepted_time,
            });
            self.running.insert(
                ticket,
                Running {
                    n: run.n,
                    key: run.key,
                    body: run.body,
                    fault: run.fault,
                    rate_decision: run.rate_decision,
                    work,
                    is_list: run.is_list,
                    is_binding: run.is_binding,
                },
            );
        } else if let (Some(key), Some(at)) = (&run.key, accepted_time) {
            self.keys.complete(at, key, &run.body, &id);
        }
        Outcome { reply, wire }
    }

    /// Completes a send whose response waited for a release. Returns `false` if there is none, as after a reset.
    pub fn complete_after_release(&mut self, ticket: Ticket) -> bool {
        match self.running.remove(&ticket) {
            Some(Running {
                n,
                key,
                body,
                work: Work::AwaitRelease(waiting),
                ..
            }) => {
                if let (Some(key), Some(at)) = (&key, waiting.accepted) {
                    self.keys.complete(at, key, &body, &waiting.id);
                }
                let request_outcome = if waiting.accepted.is_some() {
                    RequestOutcome::Accepted
                } else {
                    RequestOutcome::Replayed
                };
                self.ledger
                    .log_outcome(n, request_outcome, Some(waiting.status), Some(&waiting.id));
                true
            }
            Some(other) => {
                // `finish` has not been called for this send, so leave it in progress.
                self.running.insert(ticket, other);
                false
            }
            None => false,
        }
    }

    /// Checks the API key, the rate limit, the idempotency key and the body, in that order.
    fn validate(
        &mut self,
        now: Millis,
        call: &Call<'_>,
        parsed: Option<&Value>,
        body: &str,
    ) -> (RateDecision, Result<Work, Reply>) {
        let rate_decision = match admit(&mut self.rate, now, call, Purpose::Send) {
            Ok(rate_decision) => rate_decision,
            Err((rate_decision, reply)) => return (rate_decision, Err(reply)),
        };
        let validated = self
            .validate_key(now, call.idempotency_key, body)
            .and_then(|replay| match replay {
                Some(first) => Ok(Work::Replay(first)),
                None => match call.list {
                    None => mail::check(parsed, self.settings.example_domains_allowed).map(|mail| MailList {
                        mails: vec![mail],
                        errors: None,
                    }),
                    Some(validation) => list::check(parsed, validation, self.settings.example_domains_allowed),
                }
                .map(Work::Accept),
            });
        (
            rate_decision,
            validated.map_err(|refusal| rate_decision.add_rate_headers(refusal.reply())),
        )
    }

    /// Checks the idempotency key. Returns the earlier result if the request is a replay.
    fn validate_key(&self, now: Millis, key: Option<&str>, body: &str) -> Result<Option<String>, Refusal> {
        let Some(key) = key else { return Ok(None) };
        if !(1..=KEY_CHARS_MAX).contains(&key.chars().count()) {
            let text = "The idempotency key must be between 1 and 256 characters.";
            return Err(Refusal::new(400, ErrorName::InvalidIdempotencyKey, text));
        }
        match self.keys.look_up(now, key, body) {
            KeyState::Free if self.keys.is_full() => Err(Refusal::new(
                503,
                ErrorName::ServiceUnavailable,
                format!("The provider model is full: it keeps {KEYS_MAX} keys. POST /_/reset makes it forget them."),
            )),
            KeyState::Free => Ok(None),
            KeyState::Same(id) => Ok(Some(id)),
            KeyState::Running => Err(effect::concurrent()),
            KeyState::Other => Err(effect::payload_mismatch()),
        }
    }
}

/// The status that reaches the client. It is `None` if the connection is closed, or the headers are withheld.
fn status_seen(reply: &Reply, wire: Wire) -> Option<u16> {
    match wire {
        Wire::Whole | Wire::StallBody => Some(reply.status),
        Wire::Cut | Wire::Stall | Wire::AfterRelease => None,
    }
}

/// SHA-256 in lower-case hexadecimal.
pub(super) fn hash(bytes: &[u8]) -> BodyHash {
    hex::encode(Sha256::digest(bytes))
}

#[cfg(test)]
mod tests;
