//! Converts between Sealpost's `Mailer` calls and the provider model, the fake provider that tests call in process.

use sealpost::mail::time::Millis;
use sealpost::ports::{CallResult, LookUp, MailRequest};
use sealpost_provider_model::binding::{request_of, result_of};
use sealpost_provider_model::effect::Wire;
use sealpost_provider_model::list::Validation;
use sealpost_provider_model::model::{Call, Model, Next, Settings};
use sealpost_provider_model::read::PageQuery;
use sealpost_provider_model::response::Reply;

const USER_AGENT: Option<&str> = Some("sealpost-tests");

/// A provider without a rate limit.
pub fn model() -> Model {
    Model::new(Settings {
        per_second: 0,
        example_domains_allowed: true,
    })
}

/// The id of the n-th mail that is accepted.
pub fn message_id(number: u64) -> String {
    format!("00000000-0000-4000-8000-{number:012}")
}

/// Whether the call goes to Cloudflare Email Service, which a Worker reaches through a binding instead of HTTP.
pub fn is_binding(request: &MailRequest<'_>) -> bool {
    request.provider == "cloudflare"
}

/// Starts a send in the model, with this idempotency key and body. A call to Cloudflare's binding is converted to
/// Resend's format, and has no key.
pub fn start_send(model: &mut Model, now: Millis, request: &MailRequest<'_>, key: Option<&str>, body: &str) -> Next {
    let is_binding = is_binding(request);
    let converted_body = is_binding.then(|| request_of(body.as_bytes()).expect("the binding takes it"));
    let call = Call {
        authorization: Some("Bearer re_test"),
        user_agent: USER_AGENT,
        idempotency_key: if is_binding { None } else { key },
        body: converted_body.as_deref().unwrap_or(body.as_bytes()),
        batch: request.batch.then_some(Validation::Strict),
        is_binding,
    };
    model.arrive(now, &call).next
}

pub struct CallEnd {
    pub result: CallResult,
    /// Whether the Worker gets the result only at its timeout.
    pub stalls: bool,
}

/// Converts the model's reply to the result that the Worker sees.
pub fn end_call(request: &MailRequest<'_>, reply: Reply, wire: Wire) -> CallEnd {
    let mut reply = if is_binding(request) { result_of(&reply) } else { reply };
    let body = std::mem::take(&mut reply.body);
    // `wire` is the simulated network's behaviour. `AfterRelease` holds a response until a test releases it, which this
    // adapter never does. `StallBody` delivers only the status and headers.
    match wire {
        Wire::Whole => CallEnd {
            result: to_call_result(&reply, Some(body)),
            stalls: false,
        },
        Wire::Cut => CallEnd {
            result: CallResult::Disconnected,
            stalls: false,
        },
        Wire::Stall | Wire::AfterRelease => CallEnd {
            result: CallResult::TimedOut,
            stalls: true,
        },
        Wire::StallBody => CallEnd {
            result: to_call_result(&reply, None),
            stalls: true,
        },
    }
}

/// Builds a result from the reply's status and `Retry-After`, with this body.
pub fn to_call_result(reply: &Reply, body: Option<String>) -> CallResult {
    CallResult::Response {
        status: reply.status,
        headers: sealpost::provider::retry_after::as_headers(reply.header("retry-after")),
        body: body.map(String::into_bytes),
    }
}

/// Reads one accepted mail, or a page of them, from the model.
pub fn look_up(model: &mut Model, now: Millis, query: LookUp<'_>) -> Reply {
    let call = Call {
        authorization: Some("Bearer re_full"),
        user_agent: USER_AGENT,
        ..Call::default()
    };
    match query {
        LookUp::Mail(id) => model.get(now, &call, id),
        LookUp::Page { after } => {
            let query = PageQuery {
                limit: Some("100".to_owned()),
                after: after.map(str::to_owned),
                before: None,
            };
            model.list(now, &call, &query)
        }
    }
}
