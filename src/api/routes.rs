//! What answers at which endpoint, and who may ask there.

use serde::Deserialize;
use serde_json::{Map, Value};

use super::endpoints::{Endpoint, endpoint, methods};
use super::health::health;
use super::{dashboard, flows, forms, letters, mcp, receipts, replays, resubscribe, unsubscribe};
use crate::config::{Config, Forms, Lookup, SettingError};
use crate::http::auth::{self, Operator};
use crate::http::message::{Request, Response, is_json};
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::json;
use crate::operate::catalogue::{Call, Effect, Method, Operation, handle};
use crate::operate::dry_run::{OperationWorld, dry_run_answer, options};
use crate::operate::failure::{database_failed, operation_failed};
use crate::operate::handler::{Context, Failure};
use crate::operate::story::{no_such_intent, story};
use crate::operate::{cancel, metrics};
use crate::pipeline::intake::{IntakeError, record_intents};
use crate::ports::World;

/// The longest body that is read at any endpoint.
pub use crate::mail::intent::BODY_BYTES_MAX;

/// Taken by every endpoint that takes GET.
const HEAD: &str = "HEAD";

/// Answers a request. Never fails: whatever happens is an answer.
pub async fn answer<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Response {
    let is_head = request.method == HEAD;
    let asked = Request {
        method: if is_head { "GET" } else { request.method },
        ..request.clone()
    };
    let answer = enter(world, config, &asked).await;
    let answer = answer.unwrap_or_else(|failure| failure.answer(world));
    // RFC 9110, section 9.3.2: HEAD as GET, without the body.
    let answer = if is_head { answer.without_body() } else { answer };
    forms::for_page(&config.forms.origins, request, answer)
}

async fn enter<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Result<Response, Failure> {
    let Some(endpoint) = endpoint(request.method, request.path) else {
        let allowed = methods(request.path).join(", ").replace("GET", "GET, HEAD");
        if allowed.is_empty() {
            return Ok(Response::no_such_endpoint());
        }
        let refusal = Response::problem(
            RefusalCode::MethodNotAllowed,
            "Use the method that the Allow header names.",
        );
        return Ok(refusal.with_header("allow", allowed));
    };
    let producer = || auth::require(&config.producers, request);
    let operator = || auth::operator(&config.operators, request);
    Ok(match endpoint {
        Endpoint::Operation(operation, id) if operation.for_producers => match (producer(), operator()) {
            (Err(refusal), Err(_)) => refusal,
            _ if !is_outbox_id(id) => no_such_intent(),
            (Ok(()), _) => for_producer(world, request, operation, id).await?,
            (Err(_), Ok(operator)) => operate(world, config, request, &operator, operation, id).await,
        },
        Endpoint::Operation(operation, value) => operate(world, config, request, &operator()?, operation, value).await,
        Endpoint::Dashboard(rest) => dashboard::answer(world, config, request, &rest).await,
        Endpoint::Flow(endpoint) => flows::answer(world, config, request, endpoint).await,
        Endpoint::Health => health(world, config, request).await,
        Endpoint::Mcp => mcp::answer(world, config, request, &operator()?).await,
        Endpoint::Metrics => {
            operator()?;
            metrics::show(world, config).await?
        }
        Endpoint::Receipts(provider) => receipts::answer(world, config, provider, request).await,
        Endpoint::RecordIntents => {
            producer()?;
            intents(world, config, request).await
        }
        Endpoint::RecordReplay => {
            producer()?;
            replays::answer(world, config, request).await
        }
        Endpoint::Resubscribe => {
            producer()?;
            resubscribe::answer(world, config, request).await?
        }
        Endpoint::Statuses => {
            producer()?;
            letters::list(world, request).await?
        }
        Endpoint::Unsubscribe(token) => unsubscribe::answer(world, config, request, token).await,
        Endpoint::Wake => {
            producer()?;
            letters::wake(world, config, request).await?
        }
    })
}

/// What a producer may ask for of the operations: to look at a mail, and to call it off in their own way.
async fn for_producer<W: World>(
    world: &W,
    request: &Request<'_>,
    operation: &Operation,
    id: &str,
) -> Result<Response, Failure> {
    match operation.name {
        "intent" => Ok(story(world, id).await?),
        "cancel" => call_off(world, request, id).await,
        _ => Ok(Response::no_such_endpoint()),
    }
}

/// What a producer says beside the id: nothing.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Nothing {}

/// Calls a mail off for its producer, who may try it first as an operator may.
async fn call_off<W: World>(world: &W, request: &Request<'_>, id: &str) -> Result<Response, Failure> {
    let mut options = options(request)?;
    // A producer's ids are no operators': neither may use up the other's.
    options.id = options.id.map(|id| format!("producer {id}"));
    let rest = Request {
        body: options.body.as_deref().or(request.body),
        ..request.clone()
    };
    // Whoever says something that cannot be read may have said that it is only a try.
    if rest.body != Some(&[]) {
        rest.order::<Nothing>()?;
        // What was said twice in one body was not understood above.
        if rest.body.and_then(|body| json::read(body).ok()) != Some(Value::Object(Map::new())) {
            return Ok(Response::problem(
                RefusalCode::OrderInvalid,
                "Send nothing, or an object with dryRun alone.",
            ));
        }
    }
    let ordered = OperationWorld::new(world, &options, true);
    let done = cancel::cancel(&ordered, id, None).await;
    let answer = done.unwrap_or_else(|error| operation_failed(&ordered, &options, &error));
    Ok(if options.dry { dry_run_answer(answer) } else { answer })
}

/// An operation that was asked for by another way than its own endpoint.
pub(crate) async fn carry_out<W: World>(world: &W, config: &Config, operator: &Operator, call: &Call) -> Response {
    let request = Request {
        method: call.method.as_str(),
        path: &call.path,
        query: Some(&call.query),
        content_type: Some("application/json"),
        body: call.body.as_deref().map(str::as_bytes),
        ..Request::default()
    };
    match Operation::at(request.method, request.path) {
        Some((operation, value)) => operate(world, config, &request, operator, operation, value).await,
        None => Response::no_such_endpoint(),
    }
}

/// Carries out an operator's request, or tries it where it says `dryRun`.
async fn operate<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    operator: &Operator,
    operation: &Operation,
    value: &str,
) -> Response {
    let options = match options(request) {
        Ok(options) => options,
        Err(refusal) => return refusal,
    };
    if options.dry && operation.effect == Effect::Reveals {
        // What was shown cannot be taken back, and neither can its line in the log.
        return Response::problem(RefusalCode::OrderInvalid, "To reveal has no dry run.");
    }
    let ordered = OperationWorld::new(world, &options, operation.is_one_write);
    let context = Context {
        world: &ordered,
        config,
        request: &Request {
            body: options.body.as_deref().or(request.body),
            ..request.clone()
        },
        operator,
        value,
    };
    let answer = match handle(operation, context).await {
        Ok(answer) | Err(Failure::Refused(answer)) => answer.with_header("cache-control", "no-store"),
        Err(Failure::Database(error)) if operation.method == Method::Post => {
            operation_failed(&ordered, &options, &error)
        }
        Err(Failure::Database(error)) => database_failed(world, &error),
    };
    if options.dry { dry_run_answer(answer) } else { answer }
}

/// The answer where the configuration cannot be read: every endpoint is closed, and says so, to pages as well.
pub fn not_configured(error: &SettingError, settings: &dyn Lookup, request: &Request<'_>) -> Response {
    let mut answer = Response::problem(
        error.refusal(),
        "The configuration is incomplete. See /health for the setting.",
    )
    .with_header("retry-after", "60");
    if request.method == HEAD {
        return answer.without_body();
    }
    if request.path == "/health"
        && let serde_json::Value::Object(members) = &mut answer.body
    {
        // Names a setting and its rule, never a value.
        members.insert("detail".to_owned(), error.to_string().into());
    }
    forms::for_page(&Forms::origins(settings).unwrap_or_default(), request, answer)
}

async fn intents<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Response {
    if !is_json(request.content_type) {
        return Response::problem(RefusalCode::JsonExpected, "Send the intents as application/json.");
    }
    let Some(body) = request.body else {
        return Response::problem(
            RefusalCode::BodyTooLarge,
            "Send fewer or smaller intents: a request holds 4 MiB.",
        );
    };
    match record_intents(world, config, body).await {
        Ok(accepted) => Response {
            to_publish: accepted.to_publish,
            ..Response::json(202, serde_json::json!({ "intents": accepted.receipts }))
        },
        Err(IntakeError::Request(problem)) => Response::refused(&problem),
        Err(IntakeError::Database(error)) => database_failed(world, &error),
    }
}
