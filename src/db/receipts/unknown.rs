//! The quarantine of unknown outcomes, and what a person may say of a row in it.
//!
//! Each verdict is one transaction that begins by making sure that the row still asks, and that holds the operator's
//! line. None is repeated after a lost answer: the order is given again, and finds what the first one did.

use libsql::Value;

use super::events::joined_by;
use crate::db::guard::{guarded, schema_guard};
use crate::db::operate::operator_log::{Attribution, line};
use crate::db::row::{row, rows_at};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Rows, Statement, Transaction};

/// A row whose outcome nobody knows, without anything personal. Times are Unix ms.
#[derive(Clone, Debug)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of the outbox, documented in the migrations"
)]
pub struct UnknownRow {
    pub id: String,
    pub seq: i64,
    pub family: String,
    pub cause: String,
    pub updated_at: i64,
    pub attempt_count: u32,
    pub doubts: u32,
    pub window_anchor_at: Option<i64>,
    pub look_ups: u32,
    pub look_up_at: Option<i64>,
    pub resend_of: Option<String>,
}

row!(UnknownRow {
    id,
    seq,
    family,
    cause,
    updated_at,
    attempt_count,
    doubts,
    window_anchor_at,
    look_ups,
    look_up_at,
    resend_of
});

/// "Which outcomes does nobody know?" In the order of their recording, after `after`, at most `limit`.
///
/// # Errors
/// [`DatabaseError`].
pub async fn unknown(database: &impl Database, after: i64, rows_max: i64) -> Result<Vec<UnknownRow>, DatabaseError> {
    let results = database
        .run(Transaction::read(vec![query!(
            "receipts/unknown",
            after = after,
            rows_max = rows_max
        )]))
        .await
        .map_err(guarded)?;
    rows_at(&results, 0)
}

/// What became of a verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judged {
    /// It was carried out now.
    Done,
    /// The row no longer asked; it stands where [`standing`] says. Nothing was written.
    NotUnknown,
    /// The message id belongs to another row. Nothing was written.
    MessageIdConflict,
    /// There is no letter to send any more. Nothing was written.
    LetterGone,
    /// The provider has taken a mail of this row, under whatever id. Nothing was written.
    ProofExists,
    /// Somebody called the mail off while it may have been accepted. Nothing was written.
    CalledOff,
}

/// Positions of the statements that abort a verdict.
const STILL_UNKNOWN_AT: usize = 1;
const THEN_AT: usize = 2;
const CALLED_OFF_AT: usize = 3;

/// Where this program's mails go out.
#[derive(Clone, Copy, Debug)]
pub struct Account<'a> {
    /// The provider.
    pub provider: &'a str,
    /// The account there.
    pub scope: &'a str,
}

/// "The provider has it, under this id." unknown -> sent. A row that was never frozen takes `account`.
///
/// # Errors
/// [`DatabaseError`]; `Ambiguous` leaves open whether it was carried out, and the same order given again finds out.
pub async fn judge_sent(
    database: &impl Database,
    id: &str,
    message_id: &str,
    account: &Account<'_>,
    order: &Attribution<'_>,
) -> Result<Judged, DatabaseError> {
    let row = Value::Text(id.to_owned());
    let mut statements = vec![
        schema_guard(),
        still_unknown(id),
        query!(
            "receipts/verdict_sent",
            id = row,
            message_id = message_id,
            now = order.now,
            provider = account.provider,
            provider_scope = account.scope
        ),
        line(order, "unknown_resolve", id, "sent"),
    ];
    // What the provider said of this mail while nobody knew its id.
    let named = serde_json::json!([{ "id": id, "message_id": message_id }]);
    statements.extend(joined_by(&Value::Text(named.to_string()), order.now));
    judged(
        database.run(Transaction::write(statements)).await,
        Judged::MessageIdConflict,
    )
    .map(|(judged, _)| judged)
}

/// "Nothing went out." unknown -> failed. The attempts that may have been accepted are ruled out; proof that comes later still
/// lifts the row to `sent`.
///
/// # Errors
/// As for [`judge_sent`].
pub async fn judge_not_sent(
    database: &impl Database,
    id: &str,
    order: &Attribution<'_>,
) -> Result<Judged, DatabaseError> {
    let (row, now) = (Value::Text(id.to_owned()), Value::Integer(order.now.get()));
    let statements = vec![
        schema_guard(),
        still_unknown(id),
        query!("receipts/no_proof", id = &row),
        query!("receipts/rule_out", id = &row, now = &now),
        query!("receipts/verdict_not_sent", id = row, now = now),
        line(order, "unknown_resolve", id, "not_sent"),
    ];
    judged(database.run(Transaction::write(statements)).await, Judged::ProofExists).map(|(judged, _)| judged)
}

/// The row that was made to be sent again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resend {
    /// Its id.
    pub id: String,
    /// Its place in the order of publication.
    pub seq: i64,
    /// Its state.
    pub status: Status,
    /// Its publications; 0 where the relay makes the first one.
    pub publish_count: i64,
}

row!(Resend {
    id,
    seq,
    status,
    publish_count
});

/// "Send it again, although it may have arrived." (new) -> pending, for a row of its own under the next key; the old row
/// stays unknown and no longer asks. `new_id`: chosen before; `relay_at`: until when the publication is the endpoint's. That of
/// a bulk row is the relay's, which admits it as the pace drains.
///
/// # Errors
/// As for [`judge_sent`].
pub async fn judge_send_again(
    database: &impl Database,
    id: &str,
    new_id: &str,
    relay_at: Millis,
    order: &Attribution<'_>,
) -> Result<(Judged, Option<Resend>), DatabaseError> {
    let (row, new) = (Value::Text(id.to_owned()), Value::Text(new_id.to_owned()));
    let now = Value::Integer(order.now.get());
    let mut statements = vec![
        schema_guard(),
        still_unknown(id),
        query!("receipts/letter_there", id = &row),
        query!("receipts/not_called_off", id = &row),
        query!(
            "receipts/send_again",
            id = &row,
            new_id = &new,
            now = &now,
            relay_at = relay_at
        ),
        query!("receipts/copy_letter", id = &row, new_id = &new),
        query!("intake/copy_facts", id = &row, new_id = &new),
        query!("receipts/copy_attachments", id = &row, new_id = new),
        query!("receipts/resolve", id = &row, now = now),
        line(order, "unknown_resolve", id, "send_again"),
    ];
    let resend_at = statements.len();
    statements.push(resend_of(row));
    let answer = database.run(Transaction::write(statements)).await;
    if let Err(DatabaseError::Constraint {
        statement: CALLED_OFF_AT,
    }) = answer
    {
        return Ok((Judged::CalledOff, None));
    }
    let (judged, results) = judged(answer, Judged::LetterGone)?;
    let resend = match judged {
        Judged::Done => Some(
            rows_at(&results, resend_at)?
                .into_iter()
                .next()
                .ok_or(DatabaseError::Shape)?,
        ),
        Judged::NotUnknown
        | Judged::MessageIdConflict
        | Judged::LetterGone
        | Judged::ProofExists
        | Judged::CalledOff => None,
    };
    Ok((judged, resend))
}

/// Reads a verdict's answer; `then` is what it means where its second condition refuses.
fn judged(answer: Result<Vec<Rows>, DatabaseError>, then: Judged) -> Result<(Judged, Vec<Rows>), DatabaseError> {
    match answer {
        Ok(results) => Ok((Judged::Done, results)),
        Err(DatabaseError::Constraint {
            statement: STILL_UNKNOWN_AT,
        }) => Ok((Judged::NotUnknown, Vec::new())),
        Err(DatabaseError::Constraint { statement: THEN_AT }) => Ok((then, Vec::new())),
        Err(error) => Err(guarded(error)),
    }
}

/// Where a row stands that no longer asks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Its state.
    pub status: Status,
    /// Why.
    pub cause: String,
    /// The provider's id, where it has one.
    pub provider_message_id: Option<String>,
}

row!(Verdict {
    status,
    cause,
    provider_message_id
});

/// "Where does this row stand, and what was made to be sent again in its place?" `None` where there is no such row.
///
/// # Errors
/// [`DatabaseError`].
pub async fn standing(database: &impl Database, id: &str) -> Result<Option<(Verdict, Option<Resend>)>, DatabaseError> {
    let row = Value::Text(id.to_owned());
    let statements = vec![query!("receipts/verdict_standing", id = &row), resend_of(row)];
    let results = database.run(Transaction::read(statements)).await.map_err(guarded)?;
    let resend = rows_at(&results, 1)?.into_iter().next();
    Ok(rows_at(&results, 0)?
        .into_iter()
        .next()
        .map(|standing| (standing, resend)))
}

/// Aborts the transaction unless the row still asks.
fn still_unknown(id: &str) -> Statement {
    query!("receipts/still_unknown", id = id)
}

fn resend_of(row: Value) -> Statement {
    query!("receipts/resend_of", id = row)
}
