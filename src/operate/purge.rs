//! `POST /v1/queues/{name}/purge`: mails that nobody needs any more, many at once.
//!
//! IO steps, and what a death right after each leaves behind:
//!
//! 1. *Choose* (one transaction that only reads). Dead after it: nothing has happened.
//! 2. *Purge* (one transaction): the rows are canceled, and each has its line in the operator log. Messages of
//!    theirs that are still in the queue find settled rows and are acknowledged. Who got no answer gives the order
//!    again, which takes the next ones.

use serde::Deserialize;
use serde_json::{Value, json};

use super::handler::{Context, Failure};
use super::queues::is_main;
use super::story::time;
use crate::db::operate::operator_log::Attribution;
use crate::db::operate::purge::{Purge, PurgedGroup, Scope, purge};
use crate::db::operate::queues::DeadClass;
use crate::http::lists::{mark, misspelt, reason_why, selection};
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;
use crate::ports::{Clock as _, World};

/// Rows that one order takes at most: one transaction changes them all, and writes an event and a line for each.
const PURGES_MAX: i64 = 1_000;

/// What becomes of the mails that a purge passes over.
const GOES_ON: &str = "Those passed over are being sent, may have gone out, or are frozen with others. They go on as soon as nothing keeps them, also when a pause ends.";

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct PurgeOrder {
    #[serde(default)]
    scope: Scope,
    family: Option<String>,
    class: Option<DeadClass>,
    recorded_from: Option<String>,
    recorded_until: Option<String>,
    limit: Option<i64>,
    note: Option<String>,
}

/// Purges.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let Context { world, config, .. } = context;
    is_main(config, context.value)?;
    let asked: PurgeOrder = context.request.order()?;
    let (scope, family, class) = (asked.scope, asked.family, asked.class);
    let rows_max = asked.limit.unwrap_or(PURGES_MAX);
    let time_of = |text: Option<String>| text.as_deref().map(Millis::parse_rfc3339).transpose();
    let (Ok(recorded_from), Ok(recorded_until), true) = (
        time_of(asked.recorded_from),
        time_of(asked.recorded_until),
        (1..=PURGES_MAX).contains(&rows_max) && (class.is_none() || scope == Scope::Dead),
    ) else {
        return Ok(Response::problem(
            RefusalCode::SelectionInvalid,
            "Send limit as 1 to 1000, recordedFrom and recordedUntil as RFC 3339 times with an offset, and class with scope dead alone.",
        ));
    };
    let note = reason_why(asked.note)?;
    let chosen = Purge {
        scope,
        family: family.as_deref(),
        class,
        recorded_from,
        recorded_until,
        rows_max,
    };
    let selection = selection(json!({
        "scope": scope,
        "family": family,
        "class": class,
        "recordedFrom": recorded_from.map(|from| time(from.get())),
        "recordedUntil": recorded_until.map(|until| time(until.get())),
        "limit": rows_max,
    }));
    let order = Attribution {
        selection: Some(&selection),
        ..context.operator.order(Some(&note), world.clock().now())
    };
    let purged = purge(world.database(), &chosen, &order).await?;
    let found = !purged.ids.is_empty() || purged.passed_over > 0;
    if let Some(refusal) = misspelt(config, family.as_deref(), found) {
        return Ok(refusal);
    }
    Ok(Response::json(
        200,
        json!({
            "purged": purged.ids.len(),
            "remaining": purged.remaining,
            "passedOver": purged.passed_over,
            "warning": (purged.passed_over > 0).then_some(GOES_ON),
            "items": purged.kinds.iter().map(kind).collect::<Vec<_>>(),
            "mark": mark(purged.ids),
        }),
    ))
}

fn kind(kind: &PurgedGroup) -> Value {
    json!({ "family": kind.family, "was": kind.was, "count": kind.count })
}
