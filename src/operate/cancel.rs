//! `POST /v1/intents/{id}/cancel`: the second thought of its producer, or an operator's.
//!
//! IO steps, and what a death right after each leaves behind:
//!
//! 1. *Cancel* (one transaction) the mail, and what a person had sent again in its place. Dead after it: it is
//!    canceled, and whoever asks again is told so. A message that is still in the queue finds a settled row and is
//!    acknowledged.

use serde::Deserialize;
use serde_json::{Value, json};

use super::handler::{Context, Failure};
use super::story::{intent_id, no_such_intent};
use crate::db::operate::cancel::{cancel as cancel_rows, is_called_off};
use crate::db::operate::operator_log::Attribution;
use crate::http::lists::note;
use crate::http::message::Response;
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::status::{Standing, Status};
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, Field, Level, Log as _, World};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CancelOrder {
    note: Option<String>,
}

/// Cancels for an operator, who is named in the operator log.
pub(crate) async fn answer<W: World>(context: Context<'_, W>) -> Result<Response, Failure> {
    let id = intent_id(context.value)?;
    let order: CancelOrder = context.request.order()?;
    let note = note(order.note)?;
    let order = context.operator.order(note.as_deref(), context.world.clock().now());
    Ok(cancel(context.world, id, Some(&order)).await?)
}

/// Cancels a mail that nobody is sending at the moment.
///
/// # Errors
/// [`DatabaseError`].
pub(crate) async fn cancel<W: World>(
    world: &W,
    id: &str,
    order: Option<&Attribution<'_>>,
) -> Result<Response, DatabaseError> {
    let now = order.map_or_else(|| world.clock().now(), |order| order.now);
    let rows = cancel_rows(world.database(), id, now, order).await?;
    let Some(newest) = rows.last() else {
        return Ok(no_such_intent());
    };
    for row in rows.iter().filter(|row| row.moved) {
        let fields = [("outboxId", Field::Id(&row.id))];
        if row.status == Status::Unknown {
            world.log().note(Level::Alarm, LogCode::OutcomeUnknown, &fields);
        } else {
            world.log().note(Level::Info, LogCode::IntentCanceled, &fields);
        }
    }
    // A mail that may have been accepted is not sent again by itself either. Whether it, or the one before it, went
    // out, the status says.
    if newest.status == Status::Canceled || (newest.status == Status::Unknown && is_called_off(&newest.cause)) {
        let may_be_there = [Status::Sent, Status::Unknown]
            .into_iter()
            .find(|status| rows.iter().any(|row| row.status == *status));
        return Ok(Response::json(
            200,
            json!({
                "id": id,
                "canceled": may_be_there.is_none(),
                "status": may_be_there.unwrap_or(Status::Canceled),
            }),
        ));
    }
    let mut answer = match newest.status.standing() {
        Standing::Open if !newest.together => Response::problem(
            RefusalCode::BeingSent,
            "The mail is being sent at this moment. Ask again in a few minutes: it is sent by then, or can be canceled.",
        ),
        Standing::Open | Standing::Settled | Standing::AsksForAPerson => Response::problem(
            RefusalCode::TooLate,
            "The mail has come to its end, or is frozen in one request with others; see its status. Nothing was written.",
        ),
    };
    if let Value::Object(members) = &mut answer.body {
        members.insert("intentStatus".to_owned(), json!(newest.status));
        members.insert("cause".to_owned(), json!(newest.cause));
    }
    Ok(answer)
}
