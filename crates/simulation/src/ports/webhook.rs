//! The simulated webhook endpoints of apps. They verify each event's signature, and then accept it, refuse it, hang,
//! lose their response or are down. Each post is reported to the oracle, the invariant checker.

use sealpost::mail::id::is_uuid;
use sealpost::ports::webhook::{Post, PostError, WebhookSender};
use sealpost_provider_model::webhook::sign;
use serde_json::Value as Json;

use super::{Worker, ms};
use crate::apps::{ENDPOINTS, STREAM};
use crate::faults::EndpointFault;
use crate::invariant::Invariant;
use crate::sim::Sim;

/// How far a signature's time may be from the true one, in seconds: the clock's skew, and rounding.
const SIGNED_WITHIN_S: i64 = 2;

impl WebhookSender for Worker {
    async fn post(&self, post: Post<'_>) -> Result<u16, PostError> {
        let sim = &self.sim;
        let endpoint = ENDPOINTS.iter().position(|(url, _)| *url == post.url);
        let endpoint = endpoint.expect("a post goes to an endpoint");
        let mut event: Json = serde_json::from_str(post.body).expect("an event is JSON");
        // If the mail's id is a UUID, the event follows Resend's format, which has the event's id only in a header.
        // Copy it into the body for the checks below.
        if event["data"]["email_id"].as_str().is_some_and(is_uuid) {
            event["id"] = header(&post, "svix-id").into();
        }
        let id = event["id"].as_str().unwrap_or_default();
        let (_, secrets) = ENDPOINTS[endpoint];
        if !is_signed(&post, secrets, id, sim.now()) {
            sim.oracle
                .report_violation(Invariant::EventsAuthentic, format!("{id} is signed wrongly"));
        }
        sim.kernel.sleep(sim.latency_for(self.who.role)).await;
        // The oracle numbers the distinct events. `is_calm` marks a run without random webhook faults.
        let number = sim
            .oracle
            .check_webhook_post(endpoint, &event, sim.now(), sim.apps.is_calm);
        let fault = pick_fault(sim, endpoint, number);
        // Whether the app processes the event, and what the Worker sees.
        let (is_processed, result) = match fault {
            None => (true, Ok(sim.choices.one(STREAM, &[200, 204]))),
            Some(EndpointFault::Refused) => (false, Ok(sim.choices.one(STREAM, &[500, 429, 404, 302]))),
            Some(EndpointFault::Stalled) => (false, Err(PostError::TimedOut)),
            Some(EndpointFault::ResponseLost) => (true, Err(PostError::TimedOut)),
            Some(EndpointFault::Outage) if sim.apps.hanging.is_some() => (false, Err(PostError::TimedOut)),
            Some(EndpointFault::Outage) if !sim.apps.is_calm && sim.choices.chance(STREAM, 500) => {
                (false, Err(PostError::TimedOut))
            }
            Some(EndpointFault::Outage) => (false, Err(PostError::Unreachable)),
            Some(EndpointFault::EventAlwaysRefused) => (false, Ok(400)),
        };
        if let Some(fault) = fault {
            sim.count_fault(fault.name());
        }
        if is_processed {
            sim.oracle.record_event_arrival(id);
        }
        let invocation = self.who.invocation;
        sim.note(|| format!("#{invocation} posts {id} {} to {}: {result:?}", event["type"], post.url));
        let response_ms = if result == Err(PostError::TimedOut) {
            ms(post.timeout)
        } else {
            sim.latency_for(self.who.role)
        };
        sim.kernel.sleep(response_ms).await;
        result
    }
}

/// Picks the fault for a post of the event `number`. Random faults stop when the fault phase ends.
fn pick_fault(sim: &Sim, endpoint: usize, number: usize) -> Option<EndpointFault> {
    let (apps, since_start) = (&sim.apps, sim.now() - sim.plan.start_ms);
    if apps
        .outage
        .is_some_and(|(affected, outage)| affected == endpoint && outage.covers(since_start))
    {
        return Some(EndpointFault::Outage);
    }
    if apps.refused_event.get() == Some(number) {
        return Some(EndpointFault::EventAlwaysRefused);
    }
    if sim.faults_are_over.get() || !sim.choices.chance(STREAM, apps.fault_permille) {
        return None;
    }
    let random_faults = [
        EndpointFault::Refused,
        EndpointFault::Stalled,
        EndpointFault::ResponseLost,
    ];
    Some(sim.choices.one(STREAM, &random_faults))
}

fn header<'a>(post: &'a Post<'_>, name: &str) -> &'a str {
    let found = post.headers.iter().find(|(other, _)| *other == name);
    found.map_or("", |(_, value)| value.as_str())
}

/// Whether the post has a fresh signature from each of the endpoint's secrets, and no other signature.
fn is_signed(post: &Post<'_>, secrets: &[&str], id: &str, now: i64) -> bool {
    let header = |name: &str| header(post, name);
    let at: i64 = header("svix-timestamp").parse().unwrap_or_default();
    let expected = secrets.iter().map(|secret| sign(secret, id, at, post.body).ok());
    let given = header("svix-signature").split(' ').map(|one| Some(one.to_owned()));
    header("svix-id") == id && (at - now / 1_000).abs() <= SIGNED_WITHIN_S && given.eq(expected)
}
