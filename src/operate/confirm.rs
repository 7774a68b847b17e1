//! Makes operators confirm a change in the dashboard and in `/mcp`. The first request is only a dry run, and returns a
//! confirmation token. A second request with that token applies the change.
//!
//! The token is valid only for the result that the person saw: if the result would differ, the operation gets a new dry
//! run. The token is also the operation's idempotency key (`ORDER_ID`), so it cannot be used twice.

use serde_json::{Map, Value};

use super::catalogue::{ArgumentError, DRY_RUN, ORDER_ID, Operation, OperationResponse};
use super::dry_run::is_operation_id;
use super::failure::already_applied;
use super::handler::Done;
use super::run::run_call;
use crate::config::Config;
use crate::db::operate::once;
use crate::http::auth::Operator;
use crate::http::message::Response;
use crate::mail::proof::confirmation::{ConfirmedRequest, GOOD_FOR, confirmation, is_confirmed};
use crate::mail::sorting::Gather;
use crate::mail::time::Millis;
use crate::ports::World;

/// The name of the argument that holds the confirmation token.
pub(crate) const CONFIRM: &str = "confirm";

/// Response fields that change constantly while mail is being sent. The token ignores them, or it would rarely match.
const VOLATILE: [&str; 9] = [
    "remaining",
    "scheduled",
    "passedOver",
    "warning",
    "woken",
    "underWay",
    "since",
    "more",
    "next",
];

/// The result of one step.
pub(crate) enum Step {
    /// The response of the dry run, and the confirmation token.
    DryRun(Done<OperationResponse>, String),
    /// The token has expired or is for another result. Holds the response of a new dry run, and the new token.
    Changed(Done<OperationResponse>, String),
    /// The operation was applied. Holds its response.
    Done(Done<OperationResponse>),
    /// The operation or its dry run was refused.
    Refused(Response),
}

/// Handles either of the two requests. The result depends on `token`:
///
/// - There is none: `DryRun`.
/// - It has been used, as when a form is submitted twice: `Refused`.
/// - It is unexpired and matches a fresh dry run: the operation is applied, and the result is `Done`.
/// - Any other: `Changed`, and the person has to confirm again.
///
/// `note` is the operator's note, for callers that collect it together with the confirmation. It affects no result, so
/// the token does not cover it.
pub(crate) async fn step(
    world: &impl World,
    config: &Config,
    operator: &Operator,
    operation: &Operation,
    arguments: &Map<String, Value>,
    token: Option<&str>,
    note: Option<&str>,
) -> Result<Step, ArgumentError> {
    let call = operation.call(arguments)?;
    // Reading and marking used tokens may fail without harm. An operation of one transaction stores the token in that
    // transaction, and so cannot be applied twice. Any other operation is safe to repeat.
    if let Some(token) = token.filter(|token| is_operation_id(token))
        && once::is_used(world.database(), token).await == Ok(true)
    {
        return Ok(Step::Refused(already_applied()));
    }

    let mut dry_arguments = arguments.clone();
    dry_arguments.insert(DRY_RUN.to_owned(), true.into());
    // The dry run also runs when there is a token, to find out whether the result is still the same.
    let began = world.now();
    let dry_run = match run_call(world, config, operator, &operation.call(&dry_arguments)?).await {
        Ok(dry_run) => dry_run,
        Err(refusal) => return Ok(Step::Refused(refusal)),
    };
    let now = world.now();

    // The token signs the operator, the request and the dry run's result.
    let arguments_and_result = format!(
        "{}\n{}",
        call.body.as_deref().unwrap_or_default(),
        stable_part(&dry_run.response().body, began, now)
    );
    let signed_request = ConfirmedRequest {
        operator: &operator.name,
        path: &call.path,
        body: &arguments_and_result,
    };
    // The secret that hashes recipients' addresses also serves as the signing key.
    let secret = &config.recipient_secret;
    let new_token = || confirmation(secret, &signed_request, now.plus(GOOD_FOR));
    match token {
        None => Ok(Step::DryRun(dry_run, new_token())),
        Some(token) if is_confirmed(secret, &signed_request, token, now) => {
            let mut arguments = arguments.clone();
            arguments.insert(ORDER_ID.to_owned(), token.into());
            if let Some(note) = note {
                arguments.insert("note".to_owned(), note.into());
            }
            let done = run_call(world, config, operator, &operation.call(&arguments)?).await;
            if done.is_ok() {
                // The change has been applied, so a failure to mark the token must not be reported as a refusal.
                let _ = once::mark_used(world.database(), token, now).await;
            }
            Ok(done.map_or_else(Step::Refused, Step::Done))
        }
        Some(_) => Ok(Step::Changed(dry_run, new_token())),
    }
}

/// Returns the part of a dry run's response that a person confirms: everything but its times and volatile figures.
///
/// The `sealpost` command compares dry runs with this. Its clock is not the Worker's, so it cannot tell which times
/// merely say when the run took place, and removes them all.
pub fn confirmed_part(response: &Value) -> Value {
    stable_part(response, Millis::new(i64::MIN), Millis::new(i64::MAX))
}

/// Removes what differs between two dry runs with the same result: the `VOLATILE` fields, and any time from `began` to
/// `ended`, which merely says when the run took place.
fn stable_part(value: &Value, began: Millis, ended: Millis) -> Value {
    match value {
        Value::Object(members) => Value::Object(
            members
                .iter()
                .filter(|(name, _)| !VOLATILE.contains(&name.as_str()))
                .map(|(name, value)| (name.clone(), stable_part(value, began, ended)))
                .gather(),
        ),
        Value::Array(items) => items.iter().map(|item| stable_part(item, began, ended)).collect(),
        Value::String(text) => match Millis::parse_rfc3339(text) {
            Ok(at) if began <= at && at <= ended => Value::Null,
            _ => value.clone(),
        },
        Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn two_runs_with_the_same_result_compare_equal() {
        let stable = |at: i64, purged: i64, remaining: i64| {
            let at = Millis::new(at);
            let body = json!({ "purged": purged, "remaining": remaining, "items": [{ "since": at.to_string() }] });
            stable_part(&body, at, at)
        };
        assert_eq!(stable(1_000, 3, 10), stable(2_000, 3, 7));
        assert_ne!(stable(1_000, 3, 10), stable(2_000, 4, 10));
        // A time outside the run is part of the result.
        let entry = |created: i64| {
            stable_part(
                &json!([Millis::new(created).to_string()]),
                Millis::new(5),
                Millis::new(6),
            )
        };
        assert_ne!(entry(1), entry(2));
    }
}
