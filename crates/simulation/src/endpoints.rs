//! Sends requests to the Worker's real router on behalf of simulated apps, providers, operators and recipients.
//!
//! Each request runs as its own task on a simulated Worker instance, and may crash at an `await`. The oracle, the
//! simulation's invariant checker, searches every response for personal data.

use std::cell::RefCell;
use std::rc::Rc;

use sealpost::http::Request;
use sealpost::pipeline::consume::{AckOrRetry, ReceivedMessage};
use sealpost::pipeline::provider_events::consume_events;
use sealpost::pipeline::relay::publish_due;
use sealpost::provider::cloudflare::Cloudflare;
use sealpost_in_memory::respond_whole;
use serde_json::Value as Json;

use super::after_response::send_or_queue;
use super::apps;
use super::choices::RandomStream;
use super::faults::INVOCATION_CRASH;
use super::oracle::Role;
use super::ports::Worker;
use super::sim::{Instance, Sim};

/// The client's timeout, in ms.
const WAIT_MS: i64 = 15_000;
/// How often the client polls for the response, in ms.
const POLL_MS: i64 = 500;
/// An injected crash happens within this many awaits of the handler.
const AWAITS: u32 = 5;

/// A pseudo path: the body is delivered as a message of Cloudflare's provider event queue, not by HTTP.
pub const EVENTS_QUEUE: &str = "the queue of events";

/// One request.
#[derive(Clone, Debug, Default)]
pub struct SimRequest {
    pub method: &'static str,
    /// With any query.
    pub path: String,
    pub body: String,
    pub authorization: Option<&'static str>,
    pub idempotency_key: Option<&'static str>,
    /// Whether to send `x-batch-validation: permissive`, with which a batch may be accepted in part.
    pub is_permissive: bool,
    /// The `Origin` header, for a form that a web page posts.
    pub origin: Option<&'static str>,
    /// The id, timestamp and signature headers of a provider's webhook request.
    pub signature: Option<[String; 3]>,
}

impl SimRequest {
    fn headers(&self) -> Vec<(&str, &str)> {
        let signature = self.signature.iter().flatten().map(String::as_str);
        ["svix-id", "svix-timestamp", "svix-signature"]
            .into_iter()
            .zip(signature)
            .chain(self.idempotency_key.map(|key| ("idempotency-key", key)))
            .chain(self.is_permissive.then_some(("x-batch-validation", "permissive")))
            .collect()
    }
}

/// A response's status and body, or `None` after a crash or timeout.
pub type Responded = Option<(u16, Json)>;

enum Handler {
    Running,
    Crashed,
    Responded(u16, Json),
}

/// Sends a request to a random instance, and waits for its response. While faults are on, the handler may crash.
pub async fn send_request(sim: &Rc<Sim>, role: Role, sim_request: &SimRequest) -> Responded {
    let (_, instance) = sim.any_instance();
    let crashes_in = sim.draw_crash(RandomStream::EventsAndPeople, AWAITS);
    request_instance(sim, role, sim_request, instance, crashes_in).await
}

/// Sends a request to the given instance. With `Some(n)`, the handler crashes at its n-th await.
pub async fn request_instance(
    sim: &Rc<Sim>,
    role: Role,
    sim_request: &SimRequest,
    instance: Instance,
    crashes_in: Option<u32>,
) -> Responded {
    let worker = Worker::new(sim, role, instance);
    let invocation = worker.who.invocation;
    sim.note(|| format!("{} to #{invocation} ({})", sim_request.path, instance.version.name()));
    let state = Rc::new(RefCell::new(Handler::Running));
    let (state_on_crash, world) = (Rc::clone(&state), Rc::clone(sim));
    let on_crash: Box<dyn FnOnce()> = Box::new(move || {
        world.count_fault(INVOCATION_CRASH);
        world.note(|| format!("#{invocation} dies"));
        if matches!(*state_on_crash.borrow(), Handler::Running) {
            state_on_crash.replace(Handler::Crashed);
        }
    });
    let (sim_request, handler_state) = (sim_request.clone(), Rc::clone(&state));
    let handler = async move {
        // This first await allows a crash before the handler has done anything.
        worker.sim.kernel.sleep(1).await;
        if sim_request.path == EVENTS_QUEUE {
            let status = handle_queue_event(&worker, sim_request.body).await;
            handler_state.replace(Handler::Responded(status, Json::Null));
        } else {
            handle_http(&worker, instance, &sim_request, &handler_state).await;
        }
    };
    sim.kernel
        .spawn_crashable(instance.task_group, crashes_in, Some(on_crash), handler);
    let until = sim.now() + WAIT_MS;
    loop {
        sim.kernel.sleep(POLL_MS).await;
        match &*state.borrow() {
            Handler::Responded(status, body) => return Some((*status, body.clone())),
            Handler::Running if sim.now() < until => {}
            Handler::Running | Handler::Crashed => return None,
        }
    }
}

/// Expresses the consumer's decision as an HTTP status, so that callers treat both transports alike.
async fn handle_queue_event(worker: &Worker, body: String) -> u16 {
    let event = ReceivedMessage {
        body: Some(body),
        attempts: 1,
    };
    let decisions = consume_events(worker, &worker.config(), &Cloudflare, &[event]).await;
    apps::start_webhook(&worker.sim);
    match decisions[..] {
        [AckOrRetry::Acknowledge] => 200,
        // Too early: a provider call is still running whose response may identify the event's mail.
        [AckOrRetry::Retry { delay_seconds: 60 }] => 425,
        _ => 503,
    }
}

/// Imitates the Worker's handler: responds, and then does the background work, such as publishing mails.
async fn handle_http(worker: &Worker, instance: Instance, sim_request: &SimRequest, handler_state: &RefCell<Handler>) {
    let config = worker.config();
    let headers = sim_request.headers();
    let (path, query) = sim_request.path.split_once('?').unzip();
    let request = Request {
        method: sim_request.method,
        path: path.unwrap_or(&sim_request.path),
        query,
        authorization: sim_request.authorization,
        origin: sim_request.origin,
        content_type: Some("application/json"),
        headers: &headers,
        body: Some(sim_request.body.as_bytes()),
        ..Request::default()
    };
    let response = respond_whole(worker, &config, &request).await;
    let invocation = worker.who.invocation;
    let result_code = response.body["result"]
        .as_str()
        .or(response.body["code"].as_str())
        .unwrap_or_default();
    worker
        .sim
        .note(|| format!("#{invocation} answers {} {result_code}", response.status));
    worker
        .sim
        .oracle
        .check_no_personal_data("an answer", &response.body.to_string());
    let starts_webhook = response.starts_webhook(sim_request.method);
    handler_state.replace(Handler::Responded(response.status, response.body));
    send_or_queue(worker, &config, &response.to_publish).await;
    if starts_webhook {
        apps::start_webhook(&worker.sim);
    }
    if response.publishes_due {
        // A sweep queues the mails that are due. That is normally done by the relay, so it runs in that role and the
        // relay's invariants apply.
        let relay = Worker::new(&worker.sim, Role::Relay, instance);
        publish_due(&relay, &relay.broker(), &relay.config()).await;
    }
}
