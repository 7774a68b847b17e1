//! Runs an operation of the catalogue: for its own route, for the dashboard and `/mcp`, or for a producer.

use serde::Deserialize;
use serde_json::{Map, Value};

use crate::config::Config;
use crate::http::auth::Operator;
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::json;
use crate::operate::cancel;
use crate::operate::catalogue::{Call, Effect, Method, Operation, handle};
use crate::operate::dry_run::{OperationWorld, dry_run_answer, options};
use crate::operate::failure::{database_failed, operation_failed};
use crate::operate::handler::{Context, Failure};
use crate::operate::story::story;
use crate::ports::World;

/// What a producer may ask for of the operations: to look at a mail, and to call it off in their own way.
pub(super) async fn for_producer<W: World>(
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
pub(super) async fn carry_out<W: World>(world: &W, config: &Config, operator: &Operator, call: &Call) -> Response {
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
pub(super) async fn operate<W: World>(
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
