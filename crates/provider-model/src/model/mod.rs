//! The core of the fake provider: Resend's handling of a send, as a pure state machine.
//!
//! It has no clock, randomness or IO, so the caller supplies the time and the new mail's id. A send has two steps,
//! because a real one takes time and other requests can arrive meanwhile. [`Model::arrive`] validates the request and
//! locks its idempotency key, and [`Model::finish`] accepts the mail. The caller waits between them.
//!
//! For example, three requests have the same key and body:
//!
//! 1. A arrives, and locks the key.
//! 2. B arrives, and gets 409 because A is in progress.
//! 3. A finishes. Its *result* (the mail's id, or the response body of a batch) is stored under the key.
//! 4. C arrives and finishes as a *replay*: it gets that result, and sends nothing.
//!
//! A test can inject a fault. A refused connection, for example, ends the request in `arrive`. With a lost response,
//! `finish` still accepts the mail, and its response's `wire` instructs the server to close the connection. Two faults
//! wait until the test calls `POST /_/release`: `Hold` before the mail is accepted, and `HoldAccepted` after.

use std::collections::BTreeMap;

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::access::{Purpose, admit};
pub use super::call::{Arrival, Call, Next, Settings, Ticket, WireResponse};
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

/// A send that has passed validation.
struct ValidSend {
    /// The request's number in the ledger.
    number: u64,
    idempotency_key: Option<String>,
    body_hash: BodyHash,
    fault: Option<Fault>,
    rate_decision: RateDecision,
    is_batch: bool,
    /// Whether the request came through Cloudflare's email binding instead of Resend's API.
    is_binding: bool,
}

/// What [`Model::finish`] has to do for a send.
enum Work {
    /// Accept these mails: one, unless the request is a batch.
    Accept(MailList),
    /// Return this result of the earlier request.
    Replay(String),
}

/// A send whose work is done.
struct FinishedSend {
    send: ValidSend,
    /// Either `Accepted` or `Replayed`.
    outcome: RequestOutcome,
    result: String,
    status: u16,
    at: Millis,
}

/// The whole state of the fake provider.
pub struct Model {
    settings: Settings,
    pub(super) rate: Rate,
    /// The record of requests and accepted mails.
    pub(super) ledger: Ledger,
    /// Schedules the events, such as "delivered", that follow an accepted mail.
    pub(super) courier: Courier,
    keys: Keys,
    faults: Faults,
    /// The sends between their two steps.
    running: BTreeMap<Ticket, (ValidSend, Work)>,
    /// The sends whose response waits for a release.
    awaiting_release: BTreeMap<Ticket, FinishedSend>,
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
            awaiting_release: BTreeMap::new(),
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
        let body: Value = serde_json::from_slice(call.body).unwrap_or_default();
        let body_hash = hash(call.body);
        let is_batch = call.batch.is_some();
        let to = if is_batch {
            list::recipients(&body)
        } else {
            mail::recipients(&body)
        };
        let fault = self.faults.take(call.idempotency_key, &to);
        let request = RecordedRequest {
            body_sha256: Some(body_hash.clone()),
            to,
            fault: fault.as_ref().map(|fault| fault.kind),
            ..RecordedRequest::new(now, call, "POST", call.send_path())
        };

        // A fault that prevents acceptance, such as a refused connection, applies before any validation.
        if let Some(fault) = &fault
            && !fault.lets_through()
        {
            let key_state = call.idempotency_key.map(|key| self.keys.look_up(now, key, &body_hash));
            let response = match (fault.kind, key_state) {
                // `Refuse` normally reports an invalid recipient. A request with this key has already passed
                // validation, so a real provider would not do that. Blame the content instead.
                (FaultKind::Refuse, Some(KeyState::Running | KeyState::Same(_))) => {
                    WireResponse::whole(Refusal::field("The content cannot be processed.").reply())
                }
                _ => effect::respond(fault, None, &request.to, self.settings.per_second),
            };
            return self.end_unaccepted(request, response, fault.ms);
        }
        let (rate_decision, work) = match self.validate(now, call, &body, &body_hash) {
            Ok(validated) => validated,
            Err(reply) => return self.refuse_invalid(request, reply, fault),
        };

        // A replay needs no lock, because its key's result is final.
        if let (Some(key), Work::Accept(_)) = (call.idempotency_key, &work) {
            self.keys.lock(key);
        }
        self.tickets += 1;
        let ticket = Ticket(self.tickets);
        let held = request.fault == Some(FaultKind::Hold);
        let wait_ms = fault.as_ref().map_or(0, |fault| fault.ms);
        let send = ValidSend {
            idempotency_key: request.idempotency_key.clone(),
            number: self.ledger.log_request(request),
            body_hash,
            fault,
            rate_decision,
            is_batch,
            is_binding: call.is_binding,
        };
        self.running.insert(ticket, (send, work));
        Arrival {
            wait_ms,
            next: Next::Running { ticket, held },
        }
    }

    /// Ends a send that failed validation with the error `reply`.
    fn refuse_invalid(&mut self, mut request: RecordedRequest, reply: Reply, fault: Option<Fault>) -> Arrival {
        if let Some(fault) = fault {
            // Sealpost's health check is a request without recipients, which always fails validation. A permanent
            // fault simulates an outage, so it must hit the health check as it would hit a mail.
            if fault.is_permanent() && request.to.is_empty() {
                let response = if matches!(fault.kind, FaultKind::Hold | FaultKind::HoldAccepted) {
                    WireResponse {
                        reply,
                        wire: Wire::Stall,
                    }
                } else {
                    effect::respond(&fault, Some(reply), &[], self.settings.per_second)
                };
                return self.end_unaccepted(request, response, fault.ms);
            }
            // This fault acts only on an accepted request, so keep it for the next one.
            self.faults.undo_hit(&fault);
            request.fault = None;
        }
        self.end_unaccepted(request, WireResponse::whole(reply), 0)
    }

    /// Records a send that ends on arrival, because of a fault or a refusal.
    fn end_unaccepted(&mut self, request: RecordedRequest, response: WireResponse, wait_ms: u64) -> Arrival {
        self.ledger.log_request(RecordedRequest {
            outcome: if request.fault.is_some() {
                RequestOutcome::Faulted
            } else {
                RequestOutcome::Refused
            },
            status: response.received_status(),
            ..request
        });
        Arrival {
            wait_ms,
            next: Next::Responded(response),
        }
    }

    /// The second step of a send: accepts the mail as `id`, unless the request is a replay.
    ///
    /// The mails of a batch get their ids from [`list::id_at`]. If the response is [`Wire::AfterRelease`], the
    /// idempotency key stays locked until [`Model::complete_after_release`].
    pub fn finish(&mut self, now: Millis, ticket: Ticket, id: &str) -> WireResponse {
        let Some((send, work)) = self.running.remove(&ticket) else {
            // A reset has discarded this send. Close the connection; the 503 is never sent.
            return WireResponse {
                reply: Reply::empty(503),
                wire: Wire::Cut,
            };
        };
        let (outcome, result) = match work {
            Work::Accept(list) => (RequestOutcome::Accepted, self.accept(now, &send, list, id)),
            Work::Replay(result) => (RequestOutcome::Replayed, result),
        };
        let reply = if send.is_batch {
            Reply::json(200, &result)
        } else {
            Reply::accepted(&result)
        };
        let reply = send.rate_decision.add_rate_headers(reply);
        let response = match &send.fault {
            Some(fault) => effect::respond(fault, Some(reply), &[], self.settings.per_second),
            None => WireResponse::whole(reply),
        };
        self.ledger
            .log_outcome(send.number, outcome, response.received_status(), Some(&result));

        let finished = FinishedSend {
            send,
            outcome,
            result,
            status: response.reply.status,
            at: now,
        };
        if response.wire == Wire::AfterRelease {
            self.awaiting_release.insert(ticket, finished);
        } else {
            self.unlock_key(&finished);
        }
        response
    }

    /// Records a send's mails as accepted, and returns its result.
    fn accept(&mut self, now: Millis, send: &ValidSend, list: MailList, first_id: &str) -> String {
        let ids: Vec<_> = (0..list.mails.len())
            .map(|index| list::id_at(first_id, index))
            .collect();
        let result = if send.is_batch {
            list.respond(&ids)
        } else {
            first_id.to_owned()
        };
        for (id, mail) in ids.into_iter().zip(list.mails) {
            let last_event = if mail.scheduled_at.is_some() {
                "scheduled"
            } else {
                "sent"
            };
            self.ledger.accept(Sent {
                id,
                idempotency_key: send.idempotency_key.clone(),
                body_sha256: send.body_hash.clone(),
                mail,
                accepted_at: now,
                last_event: last_event.to_owned(),
                is_binding: send.is_binding,
            });
        }
        result
    }

    /// Stores a send's result under its idempotency key. A replay leaves the key alone.
    fn unlock_key(&mut self, finished: &FinishedSend) {
        if let Some(key) = &finished.send.idempotency_key
            && finished.outcome == RequestOutcome::Accepted
        {
            self.keys
                .complete(finished.at, key, &finished.send.body_hash, &finished.result);
        }
    }

    /// Completes a send whose response waited for a release. Returns `false` if there is none, as after a reset.
    pub fn complete_after_release(&mut self, ticket: Ticket) -> bool {
        let Some(finished) = self.awaiting_release.remove(&ticket) else {
            return false;
        };
        self.unlock_key(&finished);
        self.ledger.log_outcome(
            finished.send.number,
            finished.outcome,
            Some(finished.status),
            Some(&finished.result),
        );
        true
    }

    /// Checks the API key, the rate limit, the idempotency key and the body, in that order.
    fn validate(
        &mut self,
        now: Millis,
        call: &Call<'_>,
        body: &Value,
        body_hash: &str,
    ) -> Result<(RateDecision, Work), Reply> {
        let rate_decision = admit(&mut self.rate, now, call, Purpose::Send)?;
        let to_reply = |refusal: Refusal| rate_decision.add_rate_headers(refusal.reply());
        if let Some(result) = self
            .validate_key(now, call.idempotency_key, body_hash)
            .map_err(to_reply)?
        {
            return Ok((rate_decision, Work::Replay(result)));
        }
        let mails = match call.batch {
            None => mail::check(body, self.settings.example_domains_allowed).map(|mail| MailList {
                mails: vec![mail],
                errors: None,
            }),
            Some(validation) => list::check(body, validation, self.settings.example_domains_allowed),
        };
        Ok((rate_decision, Work::Accept(mails.map_err(to_reply)?)))
    }

    /// Checks the idempotency key. Returns the earlier result if the request is a replay.
    fn validate_key(&self, now: Millis, key: Option<&str>, body_hash: &str) -> Result<Option<String>, Refusal> {
        let Some(key) = key else { return Ok(None) };
        if !(1..=KEY_CHARS_MAX).contains(&key.chars().count()) {
            let text = "The idempotency key must be between 1 and 256 characters.";
            return Err(Refusal::new(400, ErrorName::InvalidIdempotencyKey, text));
        }
        match self.keys.look_up(now, key, body_hash) {
            KeyState::Free if self.keys.is_full() => Err(Refusal::new(
                503,
                ErrorName::ServiceUnavailable,
                format!("The provider model is full: it keeps {KEYS_MAX} keys. POST /_/reset makes it forget them."),
            )),
            KeyState::Free => Ok(None),
            KeyState::Same(result) => Ok(Some(result)),
            KeyState::Running => Err(effect::concurrent()),
            KeyState::Other => Err(effect::payload_mismatch()),
        }
    }
}

/// SHA-256 in lower-case hexadecimal.
pub(super) fn hash(bytes: &[u8]) -> BodyHash {
    hex::encode(Sha256::digest(bytes))
}

#[cfg(test)]
mod tests;
