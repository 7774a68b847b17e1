//! The simulated `Mailer`, through which the Worker calls all four providers.
//!
//! It picks each call's fault, from a script, a scenario or at random. Resend and Cloudflare are then served by the
//! shared provider model, and the others by `ses.rs` and `smtp.rs`. Every call and acceptance is reported to the
//! oracle, the invariant checker, which thus has the truth about what was sent.

use std::rc::Rc;

use sealpost::config::policy::Policy;
use sealpost::mail::time::Millis;
use sealpost::ports::handover::Handover;
use sealpost::ports::{CallResult, HEALTH_CHECK_PREFIX, LookUp, MailRequest, Mailer};
use sealpost_provider_model::effect::Wire;
use sealpost_provider_model::fault::{Fault, FaultKind, RetryAfter};
use sealpost_provider_model::model::{Next, Ticket};
use sealpost_provider_model::response::Reply;
use sealpost_testkit::provider;

use super::ses;
use super::smtp::{self, NoHandover};
use crate::bystander::refusals::{MALFORMED, Refusal, USER_UNKNOWN};
use crate::choices::Subject;
use crate::faults::{PROVIDER_OUTAGE, provider_name};
use crate::oracle::{CallId, Who};
use crate::report::Invariant;
use crate::script::{Io, Scripted};
use crate::setting::Profile;
use crate::sim::Sim;

/// One invocation's access to the providers.
pub struct SimMailer {
    pub(super) sim: Rc<Sim>,
    pub(super) who: Who,
    /// The provider account (`PROVIDER_SCOPE`).
    pub(super) scope: String,
    /// The primary provider and the fallback, if this version has a fallback.
    pub(super) primary_and_fallback: Option<[&'static str; 2]>,
    /// This version's families (mail types).
    pub(super) policy: &'static Policy,
    /// Whether this version has `ALLOWED_RECIPIENTS`.
    pub(super) is_restricted: bool,
    pub(super) timeout: i64,
    /// Its `MAIL_FROM`.
    pub(super) sender: &'static str,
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
    /// Completes the send, reports the newly accepted mails, and schedules their events. Returns the reply and how the
    /// connection delivers it (`Wire`), or `None` if the send was already finished.
    fn finish(&mut self) -> Option<(Reply, Wire)> {
        let ticket = self.ticket.take()?;
        let sim = &self.sim;
        sim.mails.set(sim.mails.get() + 1);
        let id = provider::message_id(sim.mails.get());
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
            let wait = self.timeout + i64::from(sim.choices.below(Subject::Provider, 60_000));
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

impl SimMailer {
    /// Draws a random fault for a call, with its name in the coverage report.
    ///
    /// The `spared` provider gets no random faults.
    fn fault(&self, provider: &str) -> Option<(Fault, &'static str)> {
        if self.sim.setting.fallback.spared == Some(provider) {
            return None;
        }
        let mix = self.sim.active_faults()?;
        let choices = &self.sim.choices;
        if let Some((outage, (kind, name))) = mix.provider_outage
            && outage.covers(self.sim.now() - self.sim.setting.start_ms)
        {
            self.sim.count_fault(PROVIDER_OUTAGE);
            return Some((Fault::once(kind), name));
        }
        if mix.provider.is_empty() || !choices.chance(Subject::Provider, mix.provider_permille) {
            return None;
        }
        let (kind, name) = choices.one(Subject::Provider, &mix.provider);
        let mut fault = Fault::once(kind);
        if mix.short_limits || choices.chance(Subject::Provider, 300) {
            let seconds = if mix.short_limits { [1, 2, 2] } else { [5, 90, 4_000] };
            fault.retry_after = Some(RetryAfter::Seconds(choices.one(Subject::Provider, &seconds)));
        }
        Some((fault, name))
    }

    /// Whether the mail has its own sender (always `app@…` here) in a different domain from `MAIL_FROM`.
    fn has_foreign_sender(&self, body: &str) -> bool {
        let domain = self.sender.trim_end_matches('>').rsplit('@').next().unwrap_or_default();
        body.split("app@").skip(1).any(|rest| !rest.starts_with(domain))
    }

    /// Records an injected fault in the coverage report and the trace.
    pub(super) fn record_fault(&self, fault: &'static str) {
        self.sim.count_fault(fault);
        self.sim.note(|| format!("#{} {fault}", self.who.invocation));
    }

    /// In a run of `bystander/`, returns the provider's refusal of this body or address, if any.
    pub(super) fn refusal(&self, provider: &str, text: &str) -> Option<Refusal> {
        self.sim.setting.bystander.as_ref()?.refusals.of(provider, text)
    }

    /// Reports such a refusal to the oracle, which then allows the mail to fail or the address to be suppressed.
    pub(super) fn record_refusal(&self, call: CallId, refusal: &Refusal) {
        let sim = &self.sim;
        // `junk` is the refused address, or `None` if the account's quota is exhausted.
        let whom = refusal.junk.as_deref().unwrap_or("everybody");
        sim.note(|| format!("#{} is refused for {whom}", self.who.invocation));
        if let Some(junk) = &refusal.junk {
            sim.oracle
                .record_address_refusal(call, junk, refusal.words() == USER_UNKNOWN);
        }
        if refusal.words() == MALFORMED {
            sim.oracle.record_malformed(call);
        }
    }

    /// Handles a health check, a request without a recipient. It gets the same faults as a mail, unless validation
    /// hides them.
    async fn check_health(&self, request: &MailRequest<'_>) -> CallResult {
        let (sim, body) = (&self.sim, request.body.whole());
        sim.note(|| format!("#{} checks the health of {}", self.who.invocation, request.provider));
        sim.oracle.check_no_personal_data("a health check", &body);
        sim.oracle.check_health_probe(self.who, request.provider);
        let scripted = sim.script.next(self.who, Io::Provider);
        let fault = scripted
            .provider()
            .or_else(|| sim.setting.fallback.fault_of(sim, request.provider))
            .or_else(|| self.fault(request.provider));
        // An HTTP provider that validates first rejects the missing recipient, which hides any fault. Only a wrong API
        // key or a refused connection fails earlier than that.
        let is_blind = sim.setting.fallback.validates_first && request.provider != "smtp";
        let is_visible =
            |fault: &Fault| !is_blind || [FaultKind::InvalidKey, FaultKind::RefuseConnection].contains(&fault.kind);
        let fault = fault.map(|(fault, _)| fault).filter(is_visible);
        let kind = fault.as_ref().map(|fault| fault.kind);
        match request.provider {
            "smtp" => return smtp::converse(self, None, request, kind, scripted, None::<&NoHandover>).await,
            "ses" => return ses::exchange(self, None, &body, kind, scripted).await,
            _ => scripted.before(sim).await,
        }
        // The model must respond at once. Otherwise it has started to send a mail.
        let Next::Responded(outcome) = self.pass_to_model(fault, request.idempotency_key, &body, request) else {
            sim.oracle
                .report_violation(Invariant::I2, "a health check is taken for a mail".to_owned());
            return CallResult::Disconnected;
        };
        scripted.after(sim).await;
        let (response, stalls) = provider::respond(request, outcome.reply, outcome.wire);
        sim.kernel
            .sleep(if stalls { self.timeout } else { sim.latency() })
            .await;
        response
    }

    /// Makes one provider call, and reports its start and end to the oracle. `handover` is the Worker's database write
    /// just before an SMTP message's final dot.
    async fn call(
        &self,
        key: &str,
        body: &str,
        request: &MailRequest<'_>,
        handover: Option<&impl Handover>,
    ) -> CallResult {
        let sim = &self.sim;
        sim.oracle.check_families_live(self.policy, key);
        if self.is_restricted {
            sim.oracle.check_allowed_recipients(body);
        }
        if let Some(primary_and_fallback) = self.primary_and_fallback {
            sim.oracle
                .check_provider_choice(self.who, sim.now(), key, body, request.provider, primary_and_fallback);
            sim.note(|| format!("#{} chooses {}", self.who.invocation, request.provider));
        }
        let call = sim
            .oracle
            .check_call_start(self.who, sim.now(), key, body, request.provider, &self.scope);
        sim.note(|| format!("#{} calls with {} bytes", self.who.invocation, body.len()));
        let scripted = sim.script.next(self.who, Io::Provider);
        let fault = scripted
            .provider()
            .or_else(|| sim.recovery.fault_of(sim, body))
            .or_else(|| sim.scenes.fault_of(body))
            .or_else(|| sim.setting.fallback.fault_of(sim, request.provider))
            .or_else(|| self.fault(request.provider));
        let kind = fault.as_ref().map(|(fault, _)| fault.kind);
        // These two providers name the unverified domain, so the Worker can see that only this mail's sender is at
        // fault.
        let judges_domains = ["resend", "cloudflare"].contains(&request.provider);
        let has_a_bad_sender =
            kind == Some(FaultKind::UnverifiedDomain) && judges_domains && self.has_foreign_sender(body);
        if kind == Some(FaultKind::Refuse) || has_a_bad_sender {
            sim.oracle.record_content_refusal(call);
        }
        let response = match (request.provider, self.refusal(request.provider, body)) {
            ("smtp", _) => smtp::converse(self, Some(call), request, kind, scripted, handover).await,
            (_, Some(refusal)) => {
                self.record_refusal(call, &refusal);
                sim.kernel.sleep(sim.latency()).await;
                refusal.respond()
            }
            ("ses", _) => ses::exchange(self, Some(call), body, kind, scripted).await,
            _ => self.exchange(call, key, body, request, fault, scripted).await,
        };
        sim.note(|| match &response {
            CallResult::Response { status, .. } => format!("#{} is answered {status}", self.who.invocation),
            CallResult::TimedOut => format!("#{} waits in vain", self.who.invocation),
            CallResult::Disconnected => format!("#{} is cut off", self.who.invocation),
        });
        sim.oracle.record_call_end(call, &response);
        response
    }

    /// Passes a request to the provider model, with `fault` applied to this request only.
    fn pass_to_model(&self, fault: Option<Fault>, key: &str, body: &str, request: &MailRequest<'_>) -> Next {
        let sim = &self.sim;
        sim.with_provider(&self.scope, |model| {
            if let Some(fault) = fault {
                model.faults().add(vec![fault]).expect("a rule fits");
            }
            // This profile simulates a provider without idempotency keys, which treats every request as a new mail.
            let key = (sim.setting.profile != Profile::WindowZero).then_some(key);
            let arrival = provider::arrive(model, Millis::new(sim.now()), request, key, body);
            model.faults().clear();
            arrival
        })
    }

    /// A call to Resend or Cloudflare.
    async fn exchange(
        &self,
        call: CallId,
        key: &str,
        body: &str,
        request: &MailRequest<'_>,
        fault: Option<(Fault, &'static str)>,
        scripted: Scripted,
    ) -> CallResult {
        let sim = &self.sim;
        let began = sim.now();

        let slow = fault.as_ref().is_some_and(|(fault, _)| fault.kind == FaultKind::Slow);
        let (request_ms, response_ms) = (sim.latency(), sim.latency());
        // After a crash at this await, the request never reaches the provider.
        sim.kernel.sleep(request_ms).await;
        scripted.before(sim).await;
        // A request that the provider once refused as malformed must never succeed later.
        let would_pass = fault.as_ref().is_none_or(|(fault, _)| fault.lets_through());
        let fault = if would_pass && sim.oracle.is_malformed(call) {
            Some((Fault::once(FaultKind::Refuse), provider_name(FaultKind::Refuse)))
        } else {
            fault
        };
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
                    // The provider finishes the send after the client has timed out.
                    let drawn = || i64::from(sim.choices.below(Subject::Provider, 30_000));
                    let wait = self.timeout + scripted.late_by().unwrap_or_else(drawn);
                    let later = Rc::clone(sim);
                    sim.kernel.spawn(async move {
                        later.kernel.sleep(wait).await;
                        drop(pending_send);
                    });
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
        let (response, stalls) = provider::respond(request, reply, wire);
        if stalls {
            sim.kernel.sleep_until(began + self.timeout).await;
        } else {
            // After a crash at this await, the response is never read.
            sim.response_delay(response_ms).await;
        }
        response
    }

    /// Makes a call, after applying any planned crash and any bug that is planted to test the simulation.
    async fn call_with_hooks(&self, request: MailRequest<'_>, handover: Option<&impl Handover>) -> CallResult {
        let sim = &self.sim;
        let (key, body) = (sim.planted.request)(request.idempotency_key, &request.body.whole(), self.who.invocation);
        // A poison mail crashes every invocation that sends it. The recovery scenario can plan such a crash too.
        let poison = sim.setting.poison.as_ref();
        if poison.is_some_and(|poison| poison.by_call && body.contains(&poison.to)) {
            sim.crash_on_poison(self.who).await;
        }
        if sim.recovery.kills(sim, &body) {
            sim.crash_on_poison(self.who).await;
        }
        let mut response = self.call(&key, &body, &request, handover).await;
        if sim.planted.calls_again && matches!(response, CallResult::Disconnected | CallResult::TimedOut) {
            response = self.call(&key, &body, &request, handover).await;
        }
        (sim.planted.response)(response)
    }
}

impl Mailer for SimMailer {
    async fn send(&self, request: MailRequest<'_>) -> CallResult {
        if request.idempotency_key.starts_with(HEALTH_CHECK_PREFIX) {
            return self.check_health(&request).await;
        }
        self.call_with_hooks(request, None::<&NoHandover>).await
    }

    async fn send_in_dialogue(&self, request: MailRequest<'_>, handover: &impl Handover) -> CallResult {
        self.call_with_hooks(request, Some(handover)).await
    }

    async fn look_up(&self, provider: &'static str, query: LookUp<'_>) -> CallResult {
        let sim = &self.sim;
        let began = sim.now();
        let (request_ms, response_ms) = (sim.latency(), sim.latency());
        // After a crash at this await, the request never reaches the provider.
        sim.kernel.sleep(request_ms).await;
        sim.note(|| format!("#{} looks up {query:?}", self.who.invocation));
        sim.oracle.check_lookup_rate(self.who, began, provider);
        let now = Millis::new(sim.now());
        let reply = sim.with_provider(&self.scope, |model| provider::look_up(model, now, query));
        // After a crash at this await, the response is never read.
        sim.response_delay(response_ms).await;
        provider::response(&reply, Some(reply.body.clone()))
    }
}
