//! The `Mailer` of the tests. It calls the provider model, a fake Resend and Cloudflare, in process and in virtual
//! time. Tests use it to inject provider faults, and to inspect the calls and the accepted mails.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use sealpost::ports::{CallResult, HEALTH_CHECK_PREFIX, LookUp, MailRequest, Mailer};
use sealpost_provider_model::ledger::RecordedRequest;
use sealpost_provider_model::model::{Model, Next, Ticket, WireResponse};
use serde_json::{Value as Json, json};

use super::clock::TestClock;
use super::provider;

/// The `count` of a fault rule that never runs out.
const EVERY_CALL: i64 = -1;

pub struct ModelMailer {
    pub model: RefCell<Model>,
    clock: TestClock,
    /// The number of message ids generated so far.
    message_id_count: Cell<u64>,
    /// How long a call takes.
    pub latency: Cell<Duration>,
    /// The time limit of a call.
    pub timeout: Cell<Duration>,
    /// Overrides the next mail's message id, to simulate a provider that returns a wrong one.
    pub next_id: RefCell<Option<String>>,
    /// Holds back the response of the next call until `release_held_response` is set.
    pub hold_next_response: Cell<bool>,
    /// Releases the response that `hold_next_response` held back.
    pub release_held_response: Cell<bool>,
    running: Cell<usize>,
    /// The highest number of concurrent calls so far.
    pub peak_in_flight: Cell<usize>,
    /// Overrides the responses to the next sends. The model still processes those sends.
    pub responses: RefCell<VecDeque<CallResult>>,
    /// Overrides the response to every health check.
    health_check_response: RefCell<Option<CallResult>>,
    /// Overrides the responses to the next look-ups, in which Sealpost reads sent mails back from the provider.
    pub look_up_results: RefCell<VecDeque<CallResult>>,
    /// The look-ups that were made, with their times.
    pub looked_up: RefCell<Vec<(i64, String)>>,
    /// Maps a provider's name to the fault that hits all its sends.
    pub outages: RefCell<BTreeMap<&'static str, &'static str>>,
    /// Makes every call panic, for tests in which nothing may be sent.
    pub is_forbidden: Cell<bool>,
}

impl ModelMailer {
    pub fn new(clock: TestClock) -> Self {
        Self {
            model: RefCell::new(provider::model()),
            clock,
            message_id_count: Cell::new(0),
            latency: Cell::new(Duration::from_millis(20)),
            timeout: Cell::new(Duration::from_secs(10)),
            next_id: RefCell::default(),
            hold_next_response: Cell::new(false),
            release_held_response: Cell::new(false),
            running: Cell::new(0),
            peak_in_flight: Cell::new(0),
            responses: RefCell::default(),
            health_check_response: RefCell::default(),
            look_up_results: RefCell::default(),
            looked_up: RefCell::default(),
            outages: RefCell::default(),
            is_forbidden: Cell::new(false),
        }
    }

    /// Injects a fault into the next `count` calls. `docs/local-stack.md` lists the kinds.
    pub fn fault_times(&self, kind: &str, count: i64) {
        self.add_fault_rule(&json!({ "kind": kind, "count": count }));
    }

    /// Injects a fault into the next call.
    pub fn fault_once(&self, kind: &str) {
        self.fault_times(kind, 1);
    }

    /// Injects a fault into every call, until [`Self::clear_faults`].
    pub fn fault_always(&self, kind: &str) {
        self.fault_times(kind, EVERY_CALL);
    }

    /// Injects a fault into the next call with a recipient whose address contains `recipient`.
    pub fn fault_once_for(&self, recipient: &str, kind: &str) {
        self.add_fault_rule(&json!({ "kind": kind, "match": { "to": recipient } }));
    }

    /// Injects a fault into every call with a recipient whose address contains `recipient`.
    pub fn fault_always_for(&self, recipient: &str, kind: &str) {
        self.add_fault_rule(&json!({ "kind": kind, "count": EVERY_CALL, "match": { "to": recipient } }));
    }

    /// Replaces the response to the next send. The model still processes that send.
    pub fn script_response(&self, status: u16, body: &Json) {
        self.responses.borrow_mut().push_back(json_response(status, body));
    }

    /// Gives every health check this response, however mails fare.
    pub fn break_health_checks(&self, status: u16, body: &Json) {
        self.health_check_response.replace(Some(json_response(status, body)));
    }

    /// Adds a rule for faults, as `docs/local-stack.md` describes them.
    pub fn add_fault_rule(&self, rule: &Json) {
        let rule = serde_json::from_value(rule.clone()).expect("a rule as it is documented");
        self.model.borrow_mut().faults().add(vec![rule]).expect("a rule fits");
    }

    pub fn clear_faults(&self) {
        self.model.borrow_mut().faults().clear();
    }

    /// Makes the next call to Cloudflare's binding throw this error code, without accepting the mail.
    pub fn fail_binding_once(&self, code: &str) {
        self.fault_once("refuse");
        self.script_response(400, &json!({ "code": code }));
    }

    /// The number of mails that the provider accepted.
    pub fn accepted_count(&self) -> usize {
        self.model.borrow().ledger().sent().len()
    }

    /// The mails that went out: recipient, subject and plain text.
    pub fn accepted_texts(&self) -> Vec<String> {
        let model = self.model.borrow();
        let sent = model.ledger().sent().iter();
        sent.map(|sent| {
            let mail = &sent.mail;
            format!(
                "{}\n{}\n{}",
                mail.to.join(","),
                mail.subject,
                mail.text.as_deref().unwrap_or_default()
            )
        })
        .collect()
    }

    /// The mails that went out, with their addresses, headers, tags and files, as the model lists them.
    pub fn accepted_json(&self) -> Vec<Json> {
        serde_json::from_str(&self.model.borrow().ledger().accepted_json()).expect("a list")
    }

    /// All send requests that the provider received, whether or not it accepted them.
    pub fn send_requests(&self) -> Vec<RecordedRequest> {
        let model = self.model.borrow();
        let requests = model.ledger().requests().iter();
        requests.filter(|request| request.method == "POST").cloned().collect()
    }

    /// Those that carried a mail, which a health check does not.
    pub fn mail_requests(&self) -> Vec<RecordedRequest> {
        let mut requests = self.send_requests();
        requests.retain(|request| {
            !request
                .idempotency_key
                .iter()
                .any(|key| key.starts_with(HEALTH_CHECK_PREFIX))
        });
        requests
    }

    /// The number of send requests.
    pub fn call_count(&self) -> usize {
        self.send_requests().len()
    }

    /// The path of each send request.
    pub fn paths(&self) -> Vec<String> {
        self.send_requests().into_iter().map(|request| request.path).collect()
    }

    /// Maps each idempotency key to the hashes of the request bodies that were sent with it.
    pub fn body_hashes_by_key(&self) -> BTreeMap<String, Vec<String>> {
        let mut hashes: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for request in self.model.borrow().ledger().requests() {
            let key = request.idempotency_key.clone().unwrap_or_default();
            let body = request
                .body_sha256
                .as_ref()
                .map(|hash| format!("{hash:?}"))
                .unwrap_or_default();
            hashes.entry(key).or_default().push(body);
        }
        hashes
    }

    /// Passes the request to the model, with the fault of its provider's outage if there is one.
    fn start_send(&self, request: &MailRequest<'_>) -> Next {
        if let Some(kind) = self.outages.borrow().get(request.provider) {
            self.fault_once(kind);
        }
        let (key, body) = (Some(request.idempotency_key), request.body.whole());
        let next = provider::start_send(&mut self.model.borrow_mut(), self.clock.now(), request, key, &body);
        // An outage's fault stays unused if the model refuses the request first, as it does a health check. Clear it,
        // so that it cannot hit the other provider's next call.
        if self.outages.borrow().contains_key(request.provider) {
            self.clear_faults();
        }
        next
    }

    async fn call(&self, request: MailRequest<'_>) -> CallResult {
        // A crash at this `await` means that the request never reaches the provider.
        tokio::task::yield_now().await;
        let held = self.hold_next_response.take();
        let outcome = match self.start_send(&request) {
            Next::Responded(outcome) => {
                self.clock.sleep(self.latency.get()).await;
                outcome
            }
            Next::Running { ticket, .. } => {
                let mut pending_send = PendingSend {
                    mailer: self,
                    ticket: Some(ticket),
                };
                self.clock.sleep(self.latency.get()).await;
                pending_send.finish().expect("it is finished once")
            }
        };
        // A crash at this `await` loses the response, after the provider has processed the request.
        tokio::task::yield_now().await;
        while held && !self.release_held_response.get() {
            tokio::task::yield_now().await;
        }
        if let Some(response) = self.responses.borrow_mut().pop_front() {
            return response;
        }
        if request.idempotency_key.starts_with(HEALTH_CHECK_PREFIX)
            && let Some(response) = self.health_check_response.borrow().clone()
        {
            return response;
        }
        let end = provider::end_call(&request, outcome.reply, outcome.wire);
        if end.stalls {
            self.clock.sleep(self.timeout.get()).await;
        }
        end.result
    }
}

fn json_response(status: u16, body: &Json) -> CallResult {
    CallResult::Response {
        status,
        headers: Vec::new(),
        body: Some(body.to_string().into_bytes()),
    }
}

/// A send that the provider is processing. Dropping it finishes the send, as a provider does after its caller crashed.
struct PendingSend<'a> {
    mailer: &'a ModelMailer,
    ticket: Option<Ticket>,
}

impl PendingSend<'_> {
    fn finish(&mut self) -> Option<WireResponse> {
        let ticket = self.ticket.take()?;
        let mailer = self.mailer;
        mailer.message_id_count.set(mailer.message_id_count.get() + 1);
        let id = mailer
            .next_id
            .take()
            .unwrap_or_else(|| provider::message_id(mailer.message_id_count.get()));
        Some(mailer.model.borrow_mut().finish(mailer.clock.now(), ticket, &id))
    }
}

impl Drop for PendingSend<'_> {
    fn drop(&mut self) {
        self.finish();
    }
}

/// A guard that counts one call as in flight.
struct Running<'a>(&'a ModelMailer);

impl<'a> Running<'a> {
    fn new(mailer: &'a ModelMailer) -> Self {
        mailer.running.set(mailer.running.get() + 1);
        mailer
            .peak_in_flight
            .set(mailer.peak_in_flight.get().max(mailer.running.get()));
        Self(mailer)
    }
}

impl Drop for Running<'_> {
    fn drop(&mut self) {
        self.0.running.set(self.0.running.get() - 1);
    }
}

impl Mailer for ModelMailer {
    async fn send(&self, request: MailRequest<'_>) -> CallResult {
        assert!(!self.is_forbidden.get(), "nothing is to be sent");
        let _running = Running::new(self);
        self.call(request).await
    }

    async fn look_up(&self, _provider: &'static str, query: LookUp<'_>) -> CallResult {
        assert!(!self.is_forbidden.get(), "nothing is to be looked up");
        // The request is on its way.
        tokio::task::yield_now().await;
        let now = self.clock.now();
        self.looked_up.borrow_mut().push((now.get(), format!("{query:?}")));
        let reply = provider::look_up(&mut self.model.borrow_mut(), now, query);
        self.clock.sleep(self.latency.get()).await;
        if let Some(response) = self.look_up_results.borrow_mut().pop_front() {
            return response;
        }
        provider::to_call_result(&reply, Some(reply.body.clone()))
    }
}
