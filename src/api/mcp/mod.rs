//! `POST /mcp`: offers the operators' operations, such as `stats` and `cancel`, as tools of the Model Context Protocol,
//! over streamable HTTP and without a session.
//!
//! It serves two generations of clients: *modern* ones, which name their protocol revision in each request
//! (2026-07-28), and those that begin with a handshake (2025-11-25 and before). A tool that changes something responds
//! to its first call with a dry run and a confirmation token (`proof`), and runs on a second call with that token.
//! Operations that could show personal data are not offered.
//!
//! Source: <https://modelcontextprotocol.io/specification/2026-07-28/basic/transports/streamable-http>.

mod revision;

use serde_json::{Value, json};

use revision::{
    INVALID_PARAMS, INVALID_REQUEST, METHOD_NOT_FOUND, PARSE_ERROR, Refusal, SUPPORTED, WITH_HANDSHAKE, is_modern,
    refusal,
};

use crate::config::Config;
use crate::http::auth::Operator;
use crate::http::message::{Request, Response, is_json};
use crate::mail::codes::RefusalCode;
use crate::mail::json::without_nulls;
use crate::operate::catalogue::{DRY_RUN, Effect, OPERATIONS, ORDER_ID, Operation};
use crate::operate::confirm::{CONFIRM, Step, step};
use crate::operate::run::{run_call, to_response};
use crate::ports::World;

/// The longest message: an operation's body and the protocol's envelope.
const MESSAGE_BYTES_MAX: usize = 96 * 1024;
/// How long a client may cache the list of tools, in ms. Only a deployment changes it.
const LIST_TTL_MS: u32 = 300_000;

const SERVER_KEY: &str = "io.modelcontextprotocol/serverInfo";

const INSTRUCTIONS: &str = "Sealpost is an email outbox. Begin with stats, unknown and dead_letters; explain gives the reason for one email's state. A tool that changes something first does a dry run, and returns a token: show a person the dry run's result, and call it again with confirm only when they agree. Nothing here names a recipient.";

/// Handles one JSON-RPC message.
pub(crate) async fn respond(
    world: &impl World,
    config: &Config,
    request: &Request<'_>,
    operator: &Operator,
) -> Response {
    // This guards against DNS rebinding: a browser would send its origin, and no page has a reason to call this endpoint.
    if request.origin.is_some() {
        return error_response(None, refusal(403, INVALID_REQUEST, "No page may call this endpoint."));
    }
    let body = request
        .body
        .filter(|body| body.len() <= MESSAGE_BYTES_MAX && is_json(request.content_type));
    let message = body.and_then(|body| crate::mail::json::read(body).ok());
    let Some(Value::Object(message)) = message else {
        return error_response(
            None,
            refusal(400, PARSE_ERROR, "Send one JSON-RPC message as application/json."),
        );
    };
    let id = message.get("id");
    let method = message.get("method").and_then(Value::as_str);
    let (Some(method), Some("2.0")) = (method, message.get("jsonrpc").and_then(Value::as_str)) else {
        return error_response(id, refusal(400, INVALID_REQUEST, "Send a JSON-RPC 2.0 request."));
    };
    // A message without an id is a notification, which gets no result.
    let Some(id) = id else {
        return Response::json(202, Value::Null).without_body();
    };
    if !id.is_string() && !id.is_i64() && !id.is_u64() {
        return error_response(
            None,
            refusal(400, INVALID_REQUEST, "Send an id that is a string or an integer."),
        );
    }
    let params = message.get("params").unwrap_or_default();
    match run_method(world, config, request, operator, method, params).await {
        Ok(mut response) => {
            response.body = json!({ "jsonrpc": "2.0", "id": id, "result": response.body });
            response
        }
        Err(error) => error_response(Some(id), error),
    }
}

/// Runs a JSON-RPC method, and returns a response whose body is the result.
async fn run_method(
    world: &impl World,
    config: &Config,
    request: &Request<'_>,
    operator: &Operator,
    method: &str,
    params: &Value,
) -> Result<Response, Refusal> {
    let modern = is_modern(request, method, params)?;
    let name = own_name(config);
    let mut response = match method {
        "initialize" if !modern => Response::json(200, initialize_result(params, &name)),
        "server/discover" if modern => Response::json(200, discover_result(&name)),
        "ping" if !modern => Response::json(200, json!({})),
        "tools/list" => Response::json(200, tools(operator)),
        "tools/call" => {
            let tool = params.get("name").and_then(Value::as_str);
            let operation = offered_operations().find(|operation| Some(operation.name) == tool);
            let operation = operation.ok_or(refusal(200, INVALID_PARAMS, "There is no such tool."))?;
            // A refused operation is still a tool's result, marked by `isError`, and not an error of the protocol.
            let (Ok(response) | Err(response)) = call(world, config, operator, operation, params).await;
            tool_result(response, &name)
        }
        _ => {
            return Err(refusal(
                if modern { 404 } else { 200 },
                METHOD_NOT_FOUND,
                "There is no such method.",
            ));
        }
    };
    if modern && let Value::Object(result) = &mut response.body {
        result.insert("resultType".to_owned(), "complete".into());
        result.insert("_meta".to_owned(), json!({ SERVER_KEY: server(&name) }));
    }
    Ok(response)
}

fn error_response(id: Option<&Value>, refusal: Refusal) -> Response {
    let error = without_nulls(json!({ "code": refusal.code, "message": refusal.message, "data": refusal.data }));
    Response::json(
        refusal.status,
        without_nulls(json!({ "jsonrpc": "2.0", "error": error, "id": id })),
    )
}

/// Tells this Sealpost from the others that an assistant may be connected to, whose tools have the same names.
fn own_name(config: &Config) -> String {
    let address = config.public_url.as_ref().map(|url| format!(" at {url}"));
    format!(
        "Sealpost ({}){}",
        config.sender.environment,
        address.unwrap_or_default()
    )
}

fn instructions(name: &str) -> String {
    format!("These tools act on {name}. Name that environment when you ask for a person's agreement. {INSTRUCTIONS}")
}

fn server(name: &str) -> Value {
    json!({ "name": "sealpost", "title": name, "version": env!("CARGO_PKG_VERSION") })
}

fn initialize_result(params: &Value, name: &str) -> Value {
    let wanted = params.get("protocolVersion").and_then(Value::as_str);
    let [newest, ..] = WITH_HANDSHAKE;
    let version = wanted
        .filter(|version| WITH_HANDSHAKE.contains(version))
        .unwrap_or(newest);
    json!({
        "protocolVersion": version,
        "capabilities": { "tools": {} },
        "serverInfo": server(name),
        "instructions": instructions(name),
    })
}

fn discover_result(name: &str) -> Value {
    json!({
        "supportedVersions": SUPPORTED,
        "capabilities": { "tools": {} },
        "instructions": instructions(name),
        "ttlMs": LIST_TTL_MS,
        "cacheScope": "private",
    })
}

/// The operations offered as tools: all but those that could show personal data.
fn offered_operations() -> impl Iterator<Item = &'static Operation> {
    OPERATIONS
        .iter()
        .filter(|operation| operation.effect != Effect::Reveals)
}

/// The tools that this operator's role allows.
fn tools(operator: &Operator) -> Value {
    let tools: Vec<Value> = offered_operations()
        .filter(|operation| operation.role <= operator.role)
        .map(|operation| {
            let changes = operation.effect == Effect::Changes;
            let mut schema = operation.schema();
            if let Some(Value::Object(properties)) = schema.get_mut("properties")
                && changes
            {
                // The confirmation token replaces the API's dry-run flag and its idempotency key (`ORDER_ID`).
                properties.remove(DRY_RUN);
                properties.remove(ORDER_ID);
                let about = "The token from the dry run of the same operation. Without it, the call is only a dry run.";
                properties.insert(CONFIRM.to_owned(), json!({ "type": "string", "description": about }));
            }
            json!({
                "name": operation.name,
                "description": operation.about,
                "inputSchema": schema,
                "annotations": { "readOnlyHint": !changes, "destructiveHint": changes, "openWorldHint": false },
            })
        })
        .collect();
    json!({ "tools": tools, "ttlMs": LIST_TTL_MS, "cacheScope": "private" })
}

/// Calls a tool through the endpoint of its operation.
async fn call(
    world: &impl World,
    config: &Config,
    operator: &Operator,
    operation: &'static Operation,
    params: &Value,
) -> Result<Response, Response> {
    operator.require(operation.role)?;
    let mut arguments = params
        .get("arguments")
        .and_then(Value::as_object)
        .cloned()
        .unwrap_or_default();
    let confirm_argument = arguments.remove(CONFIRM);
    // The confirmation step sets these two arguments itself, so a client may not send them.
    let reserved_arguments = [DRY_RUN, ORDER_ID].map(|name| arguments.remove(name));
    let invalid_arguments = || {
        Response::problem(
            RefusalCode::OperationInvalid,
            "Send the arguments that the tool's schema names, and no others.",
        )
    };
    if reserved_arguments != [None, None] {
        return Err(invalid_arguments());
    }
    if operation.effect != Effect::Changes {
        let call = operation.call(&arguments).map_err(|_| invalid_arguments())?;
        return Ok(to_response(run_call(world, config, operator, &call).await, None));
    }
    let proof = confirm_argument
        .as_ref()
        .map(|proof| proof.as_str().unwrap_or_default());
    // Without a token, this does a dry run. With one, it runs the operation, unless the token no longer fits
    // (`Changed`).
    let outcome = step(world, config, operator, operation, &arguments, proof, None).await;
    match outcome.map_err(|_| invalid_arguments())? {
        Step::Refused(refusal) => Err(refusal),
        Step::Done(done) => Ok(done.response()),
        Step::DryRun(dry_run, proof) => {
            let mut response = dry_run.response();
            if let Value::Object(members) = &mut response.body {
                members.insert(CONFIRM.to_owned(), proof.into());
            }
            Ok(response)
        }
        Step::Changed(_, _) => Err(Response::problem(
            RefusalCode::ConfirmationInvalid,
            "The token in confirm has expired, is for another operation, or the result would now differ. Call the tool without it for a new dry run.",
        )),
    }
}

/// Wraps an operation's response as a tool's result. Work that is to run after the response, such as queueing mails, is
/// carried over.
fn tool_result(response: Response, name: &str) -> Response {
    let result = json!({
        "content": [
            { "type": "text", "text": response.body.to_string() },
            { "type": "text", "text": format!("This result is from {name}.") },
        ],
        "structuredContent": response.body,
        "isError": response.status >= 400,
    });
    Response {
        to_publish: response.to_publish,
        publishes_due: response.publishes_due,
        ..Response::json(200, result)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_handshake_agrees_on_a_revision_that_both_know() {
        let agreed = |wanted: &str| {
            let params = json!({ "protocolVersion": wanted });
            initialize_result(&params, "Sealpost")["protocolVersion"].clone()
        };
        assert_eq!(agreed("2025-06-18"), "2025-06-18");
        assert_eq!(agreed("2099-01-01"), "2025-11-25");
    }
}
