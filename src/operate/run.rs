//! Runs an *operation*, one of the operator actions listed in `catalogue`: checks the role, calls the handler and
//! converts errors.
//!
//! A request may have two *options*. `dryRun` (`options.dry`) rolls its changes back. `orderId` (`options.id`, and
//! `operation_id` to a handler) is an idempotency key. Both are removed from the body, and applied by `OperationWorld`,
//! a wrapper around the handler's database and log.
//!
//! The HTTP API, the dashboard and `/mcp` all come through here. So do apps, which may use two of the operations.

use serde::Deserialize;
use serde_json::{Map, Value};

use super::cancel;
use super::catalogue::{Call, DRY_RUN, Effect, Method, Operation, OperationResponse, handle};
use super::dry_run::{OperationWorld, options};
use super::failure::database_failed;
use super::file::{BYTES, download};
use super::handler::{Context, Done, Failure, no_such_intent};
use super::mail_record::mail_record;
use crate::config::Config;
use crate::db::intake::origin::origin;
use crate::http::auth::Operator;
use crate::http::message::{Request, Response};
use crate::mail::codes::RefusalCode;
use crate::mail::json;
use crate::pipeline::advice::{aim_commands, target};
use crate::ports::World;

/// An operation's result, or its error response.
pub(crate) type Outcome = Result<Done<OperationResponse>, Response>;

/// Runs an operator's request, or its dry run if the body has `dryRun`. `path_parameter` is the variable part of the
/// URL's path, such as a mail's id.
pub(crate) async fn operate(
    world: &impl World,
    config: &Config,
    request: &Request<'_>,
    operator: &Operator,
    operation: &Operation,
    path_parameter: &str,
) -> Outcome {
    operator.require(operation.role)?;
    let options = options(request)?;
    if options.dry && operation.effect == Effect::Reveals {
        // A dry run would show personal data and then roll back the log line that records the access.
        return Err(Response::problem(
            RefusalCode::OperationInvalid,
            "An operation that shows personal data has no dry run.",
        ));
    }
    let operation_world = OperationWorld::new(world, &options, operation);
    let context = Context {
        world: &operation_world,
        config,
        request: &options.remove_from(request),
        operator,
        path_parameter,
        operation_id: options.id.as_deref(),
        is_dry_run: options.dry,
    };
    let done = handle(operation, context).await.map_err(|failure| match failure {
        Failure::Refused(refusal) => refusal.uncached(),
        Failure::Database(error) if operation.method == Method::Post => operation_world.failed(&error),
        Failure::Database(error) => database_failed(world, &error),
    })?;
    Ok(options.finish(done))
}

/// Runs an operation for the dashboard or `/mcp`.
pub(crate) async fn run_call(world: &impl World, config: &Config, operator: &Operator, call: &Call) -> Outcome {
    let request = Request {
        method: call.method.as_str(),
        path: &call.path,
        query: Some(&call.query),
        content_type: Some("application/json"),
        body: call.body.as_deref().map(str::as_bytes),
        ..Request::default()
    };
    match Operation::at(request.method, request.path) {
        Some((operation, value)) => operate(world, config, &request, operator, operation, value)
            .await
            .map_err(|refusal| aimed_refusal(refusal, config)),
        None => Err(Response::no_such_endpoint()),
    }
}

/// Makes the commands in a refusal's `detail` reach this Sealpost.
pub(crate) fn aimed_refusal(response: Response, config: &Config) -> Response {
    let aimed = response.problem.as_ref().and_then(|problem| {
        Some(aim_commands(&problem.detail, target(config))).filter(|aimed| *aimed != problem.detail)
    });
    match aimed {
        Some(detail) => response.with_detail(detail),
        None => response,
    }
}

impl Done<OperationResponse> {
    /// Serialises the result as a JSON response.
    pub(crate) fn response(&self) -> Response {
        let mut response = Response::json(self.status, &self.response);
        if self.is_dry_run
            && let Value::Object(members) = &mut response.body
        {
            members.insert(DRY_RUN.to_owned(), true.into());
        }
        // Pass on the follow-up work: queueing specific mails (`to_publish`) or all due mails (`publishes_due`).
        Response {
            to_publish: self.to_publish.clone(),
            publishes_due: self.publishes_due,
            ..response
        }
    }
}

/// Builds the HTTP response for an operator. It is JSON, unless `accept` requests an attachment's raw bytes.
pub(crate) fn to_response(outcome: Outcome, accept: Option<&str>) -> Response {
    match outcome {
        Ok(Done {
            response: OperationResponse::File(file),
            ..
        }) if accept == Some(BYTES) => download(file),
        Ok(done) => done.response().uncached(),
        Err(refusal) => refusal,
    }
}

/// Runs an operation for an app, which may only read a mail's history or cancel a mail.
pub(crate) async fn run_for_app(
    world: &impl World,
    config: &Config,
    request: &Request<'_>,
    operation: &Operation,
    id: &str,
) -> Result<Response, Failure> {
    // To an app that is restricted to its own mails, any other mail does not exist.
    if let Some(app_names) = &config.isolated_caller()
        && origin(world.database(), id, app_names).await?.is_none()
    {
        return Ok(no_such_intent());
    }
    match operation.name {
        // The API calls a mail an *intent*, and `mail_record` is its state and history.
        "intent" => Ok(Response::json(200, mail_record(world, id).await?)),
        "cancel" => cancel_for_app(world, request, operation, id).await,
        _ => Ok(Response::no_such_endpoint()),
    }
}

/// The body of an operation without arguments, which refuses any instead of ignoring them.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct NoArguments {}

/// Cancels a mail for an app. Like an operator, the app may request a dry run.
async fn cancel_for_app(
    world: &impl World,
    request: &Request<'_>,
    operation: &Operation,
    id: &str,
) -> Result<Response, Failure> {
    let mut options = options(request)?;
    // The prefix keeps the idempotency keys of apps ("producers") and operators from colliding.
    options.id = options.id.map(|id| format!("producer {id}"));
    let without_options = options.remove_from(request);
    // Once the options are removed, the body must be empty or `{}`. Ignoring anything else, such as a misspelt
    // `dryRun`, would really cancel a mail when the app only wanted a dry run.
    if without_options.body != Some(&[]) {
        without_options.json_body::<NoArguments>()?;
        // `options` uses the stricter parser `json::read`, and finds no options in a body that it rejects, such as one
        // with a duplicate field. So that parser must accept the body too.
        let strictly_parsed = without_options.body.and_then(|body| json::read(body).ok());
        if strictly_parsed != Some(Value::Object(Map::new())) {
            return Ok(Response::problem(
                RefusalCode::OperationInvalid,
                "Send nothing, or an object with dryRun alone.",
            ));
        }
    }
    let operation_world = OperationWorld::new(world, &options, operation);
    // `None`: there is no operator to record in the operator log.
    match cancel::cancel(&operation_world, id, None).await {
        Ok(canceled) => Ok(options.finish(OperationResponse::Cancel(canceled).into()).response()),
        Err(Failure::Database(error)) => Ok(operation_world.failed(&error)),
        Err(refusal) => Err(refusal),
    }
}
