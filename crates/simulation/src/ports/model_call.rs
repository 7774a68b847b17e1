//! Simulates a call to Resend or Cloudflare. The provider model decides the response. This file adds the network's
//! delays, and reports each accepted mail to the oracle, the invariant checker.

use std::rc::Rc;

use sealpost::mail::time::Millis;
use sealpost::ports::{CallResult, MailRequest};
use sealpost_provider_model::effect::Wire;
use sealpost_provider_model::fault::{Fault, FaultKind};
use sealpost_provider_model::model::{Next, Ticket};
use sealpost_provider_model::response::Reply;
use sealpost_testkit::provider;

use super::mailer::{NamedFault, SimMailer};
use crate::choices::RandomStream;
use crate::faults::provider_name;
use crate::oracle::CallId;
use crate::plan::Profile;
use crate::script::Scripted;
use crate::sim::Sim;

impl SimMailer {
    /// Makes the call. `scripted` lets a test crash the Worker just before or after it takes effect.
    pub(super) async fn call_model(
        &self,
        call: CallId,
        key: &str,
        body: &str,
        request: &MailRequest<'_>,
        fault: Option<NamedFault>,
        scripted: Scripted,
    ) -> CallResult {
        let sim = &self.sim;
        let began = sim.now();

        let slow = fault.as_ref().is_some_and(|(fault, _)| fault.kind == FaultKind::Slow);
        let (request_ms, response_ms) = (sim.latency(), sim.latency());
        // After a crash at this await, the request never reaches the provider.
        sim.kernel.sleep(request_ms).await;
        scripted.before(sim).await;
        let fault = self.keep_refusing_malformed(call, fault);
        if let Some((_, name)) = &fault {
            self.record_fault(name);
        }
        let arrival = self.pass_to_model(fault.map(|(fault, _)| fault), key, body, request);
        let (reply, wire) = match arrival {
            Next::Responded(outcome) => {
                if !provider::is_binding(request) && outcome.reply.body.contains("Invalid `to` field") {
                    sim.oracle.record_malformed(call);
                }
                (outcome.reply, outcome.wire)
            }
            Next::Running { ticket, .. } => {
                let mut pending_send = PendingSend {
                    sim: Rc::clone(sim),
                    scope: self.scope.clone(),
                    call,
                    ticket: Some(ticket),
                    timeout: self.timeout,
                };
                if slow {
                    pending_send.finish_after_timeout(scripted);
                    sim.kernel.sleep_until(began + self.timeout).await;
                    return CallResult::TimedOut;
                }
                sim.kernel.sleep(sim.latency()).await;
                match pending_send.finish() {
                    Some((reply, wire)) => (reply, wire),
                    None => return CallResult::Disconnected,
                }
            }
        };
        scripted.after(sim).await;
        let end = provider::end_call(request, reply, wire);
        if end.stalls {
            sim.kernel.sleep_until(began + self.timeout).await;
        } else {
            // After a crash at this await, the response is never read.
            sim.response_delay(response_ms).await;
        }
        end.result
    }

    /// Adds a refusal if the provider has refused this request as malformed before, since it must never succeed later.
    fn keep_refusing_malformed(&self, call: CallId, fault: Option<NamedFault>) -> Option<NamedFault> {
        let would_pass = fault.as_ref().is_none_or(|(fault, _)| fault.lets_through());
        if would_pass && self.sim.oracle.is_malformed(call) {
            Some((Fault::once(FaultKind::Refuse), provider_name(FaultKind::Refuse)))
        } else {
            fault
        }
    }

    /// Passes a request to the provider model, with `fault` applied to this request only.
    pub(super) fn pass_to_model(&self, fault: Option<Fault>, key: &str, body: &str, request: &MailRequest<'_>) -> Next {
        let sim = &self.sim;
        sim.with_provider(&self.scope, |model| {
            if let Some(fault) = fault {
                model.faults().add(vec![fault]).expect("a rule fits");
            }
            // This profile simulates a provider without idempotency keys, which treats every request as a new mail.
            let key = (sim.plan.profile != Profile::NoIdempotencyKeys).then_some(key);
            let arrival = provider::start_send(model, Millis::new(sim.now()), request, key, body);
            model.faults().clear();
            arrival
        })
    }
}

/// A send that the provider is processing. Dropping it completes the send, as a provider does after its client has
/// crashed.
struct PendingSend {
    sim: Rc<Sim>,
    scope: String,
    call: CallId,
    /// The model's handle for the send. `None` once the send is finished.
    ticket: Option<Ticket>,
    timeout: i64,
}

impl PendingSend {
    /// Completes the send in the background, some time after the client has given up.
    fn finish_after_timeout(self, scripted: Scripted) {
        let sim = Rc::clone(&self.sim);
        let drawn = || i64::from(sim.choices.below(RandomStream::Provider, 30_000));
        let delay_ms = self.timeout + scripted.late_by().unwrap_or_else(drawn);
        sim.spawn_after(delay_ms, async move |_| drop(self));
    }

    /// Completes the send, reports the newly accepted mails, and schedules their events. Returns the reply and how the
    /// connection delivers it (`Wire`), or `None` if the send was already finished.
    fn finish(&mut self) -> Option<(Reply, Wire)> {
        let ticket = self.ticket.take()?;
        let sim = &self.sim;
        sim.message_ids_issued.set(sim.message_ids_issued.get() + 1);
        let id = provider::message_id(sim.message_ids_issued.get());
        let now = Millis::new(sim.now());
        let (outcome, accepted_mails) = sim.with_provider(&self.scope, |model| {
            let before = model.ledger().sent().len();
            let outcome = model.finish(now, ticket, &id);
            let sent = model.ledger().sent();
            let accepted_mails: Vec<_> = sent
                .iter()
                .skip(before)
                .map(|sent| {
                    (
                        sent.mail.recipients().map(str::to_owned).collect::<Vec<_>>(),
                        sent.id.clone(),
                    )
                })
                .collect();
            (outcome, accepted_mails)
        });
        for (to, id) in accepted_mails {
            sim.note(|| format!("the provider accepts {id}"));
            sim.oracle.check_acceptance(self.call, &to, &id);
            crate::provider_events::schedule_events(sim, &self.scope, &id, &to);
        }
        if outcome.wire == Wire::AfterRelease {
            // The provider keeps the idempotency key locked until after the client's timeout.
            let wait = self.timeout + i64::from(sim.choices.below(RandomStream::Provider, 60_000));
            let (later, scope) = (Rc::clone(sim), self.scope.clone());
            sim.kernel.spawn(async move {
                later.kernel.sleep(wait).await;
                later.with_provider(&scope, |model| model.complete_after_release(ticket));
            });
        }
        Some((outcome.reply, outcome.wire))
    }
}

impl Drop for PendingSend {
    fn drop(&mut self) {
        self.finish();
    }
}
