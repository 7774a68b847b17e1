//! Runs an operation of the catalogue: for its own route, for the dashboard and `/mcp`, or for a producer.

use serde::Deserialize;
use serde_json::{Map, Value};

use crate::config::Config;
use crate::db::intake::origin::origin;
use crate::http::auth::Operator;
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::json;
use crate::operate::cancel;
use crate::operate::catalogue::{Call, Effect, Method, Operation, handle};
use crate::operate::dry_run::{OperationWorld, dry_run_answer, options};
use crate::operate::failure::{database_failed, operation_failed};
use crate::operate::handler::{Context, Failure};
use crate::operate::story::{no_such_intent, story};
use crate::ports::World;

/// Runs an operation for a producer, who may read a mail's history and cancel a mail.
pub(crate) async fn for_producer<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    operation: &Operation,
    id: &str,
) -> Result<Response, Failure> {
    if let Some(names) = &config.owner()
        && origin(world.database(), id, names).await?.is_none()
    {
        return Ok(no_such_intent());
    }
    match operation.name {
        "intent" => Ok(story(world, id).await?),
        "cancel" => cancel_for_producer(world, request, id).await,
        _ => Ok(Response::no_such_endpoint()),
    }
}

/// The body of a producer's cancel, which has no arguments.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NoArguments {}

/// Cancels a mail for its producer, who may ask for a dry run as an operator may.
async fn cancel_for_producer<W: World>(world: &W, request: &Request<'_>, id: &str) -> Result<Response, Failure> {
    let mut options = options(request)?;
    // The prefix keeps the operation ids of producers and operators from colliding.
    options.id = options.id.map(|id| format!("producer {id}"));
    let rest = Request {
        body: options.body.as_deref().or(request.body),
        ..request.clone()
    };
    // An unreadable body is refused, because it may have asked for a dry run.
    if rest.body != Some(&[]) {
        rest.json_body::<NoArguments>()?;
        // A body with a repeated name was not parsed by `options`, so it is refused here.
        if rest.body.and_then(|body| json::read(body).ok()) != Some(Value::Object(Map::new())) {
            return Ok(Response::problem(
                RefusalCode::OrderInvalid,
                "Send nothing, or an object with dryRun alone.",
            ));
        }
    }
    let operation_world = OperationWorld::new(world, &options, true);
    let done = cancel::cancel(&operation_world, id, None).await;
    let answer = done.unwrap_or_else(|error| operation_failed(&operation_world, &options, &error));
    Ok(if options.dry { dry_run_answer(answer) } else { answer })
}

/// Runs an operation for the dashboard or `/mcp`.
pub(crate) async fn run_call<W: World>(world: &W, config: &Config, operator: &Operator, call: &Call) -> Response {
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

/// Runs an operator's request, or its dry run if the body has `dryRun`.
pub(crate) async fn operate<W: World>(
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
        // Revealed data cannot be rolled back, so its line in the operator log must not be either.
        return Response::problem(RefusalCode::OrderInvalid, "To reveal has no dry run.");
    }
    let operation_world = OperationWorld::new(world, &options, operation.is_one_write);
    let context = Context {
        world: &operation_world,
        config,
        request: &Request {
            body: options.body.as_deref().or(request.body),
            ..request.clone()
        },
        operator,
        value,
        order_id: options.id.as_deref(),
    };
    let answer = match handle(operation, context).await {
        Ok(answer) | Err(Failure::Refused(answer)) => answer.with_header("cache-control", "no-store"),
        Err(Failure::Database(error)) if operation.method == Method::Post => {
            operation_failed(&operation_world, &options, &error)
        }
        Err(Failure::Database(error)) => database_failed(world, &error),
    };
    if options.dry { dry_run_answer(answer) } else { answer }
}
