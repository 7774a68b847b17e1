//! `GET /v1/intents/{id}`: one intent's history, without personal data.

use serde_json::{Value, json};

use super::handler::{Context, Failure};
use crate::db::operate::inspect;
use crate::http::message::Response;
use crate::mail::codes::RefusalCode;
use crate::mail::id::is_outbox_id;
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// Checks that an outside text can be an intent's id.
///
/// # Errors
/// The answer to give where it cannot.
pub(crate) fn intent_id(text: &str) -> Result<&str, Response> {
    if is_outbox_id(text) {
        Ok(text)
    } else {
        Err(no_such_intent())
    }
}

/// The answer where no intent has the id that was asked for.
pub(crate) fn no_such_intent() -> Response {
    Response::problem(RefusalCode::NoSuchIntent, "There is no intent with this id.")
}

/// Answers an operator.
pub(crate) async fn answer<W: World>(Context { world, value, .. }: Context<'_, W>) -> Result<Response, Failure> {
    Ok(story(world, intent_id(value)?).await?)
}

/// Answers with a mail's state, attempts, state changes and receipts.
///
/// # Errors
/// [`DatabaseError`].
pub(crate) async fn story<W: World>(world: &W, id: &str) -> Result<Response, DatabaseError> {
    let Some(story) = inspect::story(world.database(), id).await? else {
        return Ok(no_such_intent());
    };
    let attempts: Vec<Value> = story
        .attempts
        .iter()
        .map(|attempt| {
            json!({
                "id": attempt.id,
                "openedAt": time(attempt.opened_at),
                "closedAt": attempt.closed_at.map(time),
                "outcome": attempt.outcome,
                "httpStatus": attempt.http_status,
                "code": attempt.error,
            })
        })
        .collect();
    let events: Vec<Value> = story
        .events
        .iter()
        .map(|event| {
            let mut shown =
                json!({ "from": event.from_status, "to": event.to_status, "cause": event.cause, "at": time(event.at) });
            if let (Some(batch), Some(members)) = (&event.replay_batch, shown.as_object_mut()) {
                members.insert("replayBatch".to_owned(), batch.as_str().into());
            }
            shown
        })
        .collect();
    let receipts: Vec<Value> = story
        .receipts
        .iter()
        .map(|receipt| {
            json!({
                "news": receipt.news,
                "detail": receipt.detail,
                "at": time(receipt.at),
                "receivedAt": time(receipt.received_at),
                "recipientUnclear": receipt.recipient_unclear,
            })
        })
        .collect();
    let row = story.intent;
    Ok(Response::json(
        200,
        json!({
            "id": row.id,
            "seq": row.seq,
            "family": row.family,
            "revision": row.revision,
            "app": row.app,
            "recipients": row.recipients,
            "recipientsLeftOut": row.recipients_left_out,
            "status": row.status,
            "cause": row.cause,
            "deadLetterClass": row.dead_class,
            "delivery": row.delivery,
            "deliveryAt": row.delivery_at.map(time),
            "deliveryDetail": row.delivery_detail,
            "resend": row.resend,
            "resendOf": row.resend_of,
            "replayBatch": row.replay_batch,
            "batchId": row.batch_id,
            "resolvedAt": row.resolved_at.map(time),
            "attemptCount": row.attempt_count,
            "claimCount": row.claim_count,
            "publishCount": row.publish_count,
            "nextAttemptAt": row.next_attempt_at.map(time),
            "notBefore": row.not_before.map(time),
            "notAfter": row.not_after.map(time),
            "providerMessageId": row.provider_message_id,
            "lastError": row.last_error,
            "createdAt": time(row.created_at),
            "updatedAt": time(row.updated_at),
            "settledAt": row.settled_at.map(time),
            "attempts": attempts,
            "events": events,
            "receipts": receipts,
        }),
    ))
}

/// A moment as every answer shows it.
pub(crate) fn time(unix_ms: i64) -> String {
    Millis::new(unix_ms).to_string()
}
