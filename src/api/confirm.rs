//! Orders in two steps, for endpoints at which somebody looks at the first before they say the second: the order is tried, and
//! then given with the proof that it was.
//!
//! The proof holds for what the person saw: an order that would come to something else by now is tried anew. And it is the
//! order's id, so that no proof serves twice.

use serde_json::{Map, Value};

use super::operations::carry_out;
use crate::config::Config;
use crate::db::operate::once;
use crate::http::auth::Operator;
use crate::http::message::Response;
use crate::mail::proof::confirmation::{ConfirmedRequest, GOOD_FOR, confirmation, is_confirmed};
use crate::mail::time::Millis;
use crate::operate::catalogue::{ArgumentError, DRY_RUN, ORDER_ID, Operation};
use crate::operate::dry_run::is_operation_id;
use crate::operate::failure::operation_known;
use crate::ports::{Clock as _, World};

/// The name under which a proof comes back.
pub(crate) const CONFIRM: &str = "confirm";

/// Figures of an answer that move by themselves while mail goes out, and of which nobody makes a decision depend.
const MOVING: [&str; 8] = [
    "remaining",
    "passedOver",
    "warning",
    "woken",
    "underWay",
    "since",
    "more",
    "next",
];

/// What became of an order.
pub(crate) enum Step {
    /// It was tried; the proof is missing where it would be refused.
    Tried(Response, Option<String>),
    /// It came with a proof that is too old, or of something else. What it would come to now, and the new proof.
    Changed(Response, Option<String>),
    /// It was carried out, or refused.
    Done(Response),
}

/// Tries an order, or carries it out where the proof holds.
///
/// # Errors
/// [`ArgumentError`].
pub(crate) async fn step<W: World>(
    world: &W,
    config: &Config,
    operator: &Operator,
    operation: &Operation,
    arguments: &Map<String, Value>,
    proof: Option<&str>,
) -> Result<Step, ArgumentError> {
    let earnest = operation.call(arguments)?;
    if let Some(proof) = proof.filter(|proof| is_operation_id(proof))
        && once::is_over(world.database(), proof).await == Ok(true)
    {
        return Ok(Step::Done(operation_known()));
    }
    let with = |name: &str, value: Value| {
        let mut arguments = arguments.clone();
        arguments.insert(name.to_owned(), value);
        operation.call(&arguments)
    };
    let began = world.clock().now();
    let tried = carry_out(world, config, operator, &with(DRY_RUN, true.into())?).await;
    let now = world.clock().now();
    if tried.status >= 400 {
        return Ok(if proof.is_some() {
            Step::Done(tried)
        } else {
            Step::Tried(tried, None)
        });
    }
    let body = format!(
        "{}\n{}",
        earnest.body.as_deref().unwrap_or_default(),
        gist(&tried.body, began, now)
    );
    let proved = ConfirmedRequest {
        operator: &operator.name,
        path: &earnest.path,
        body: &body,
    };
    let secret = &config.recipient_secret;
    let renewed = || Some(confirmation(secret, &proved, now.plus(GOOD_FOR)));
    match proof {
        None => Ok(Step::Tried(tried, renewed())),
        Some(proof) if is_confirmed(secret, &proved, proof, now) => {
            let order = with(ORDER_ID, proof.into())?;
            let done = carry_out(world, config, operator, &order).await;
            if done.status < 400 {
                // An order of one transaction has written it with what it did. Any other one does no harm where this is lost.
                let _ = once::end(world.database(), proof, now).await;
            }
            Ok(Step::Done(done))
        }
        Some(_) => Ok(Step::Changed(tried, renewed())),
    }
}

/// What a person decides about in the answer to a dry run: everything but its times, and the figures that move by themselves.
/// For whoever asks from another machine, whose clock is another one.
pub fn what_counts(answer: &Value) -> Value {
    gist(answer, Millis::new(i64::MIN), Millis::new(i64::MAX))
}

/// What an answer says, without what every run says anew: the time of that run, and figures that move by themselves.
fn gist(value: &Value, began: Millis, ended: Millis) -> Value {
    match value {
        Value::Object(members) => members
            .iter()
            .filter(|(name, _)| !MOVING.contains(&name.as_str()))
            .map(|(name, value)| (name.clone(), gist(value, began, ended)))
            .collect(),
        Value::Array(items) => items.iter().map(|item| gist(item, began, ended)).collect(),
        Value::String(text) => match Millis::parse_rfc3339(text) {
            Ok(at) if began <= at && at <= ended => Value::Null,
            Ok(_) | Err(_) => value.clone(),
        },
        Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn two_runs_that_would_do_the_same_have_one_gist() {
        let said = |at: i64, purged: i64, remaining: i64| {
            let at = Millis::new(at);
            let body = json!({ "purged": purged, "remaining": remaining, "items": [{ "since": at.to_string() }] });
            gist(&body, at, at)
        };
        assert_eq!(said(1_000, 3, 10), said(2_000, 3, 7));
        assert_ne!(said(1_000, 3, 10), said(2_000, 4, 10));
        // Another time than that of the run is a fact.
        let entry = |created: i64| {
            gist(
                &json!([Millis::new(created).to_string()]),
                Millis::new(5),
                Millis::new(6),
            )
        };
        assert_ne!(entry(1), entry(2));
    }
}
