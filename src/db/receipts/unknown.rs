//! The quarantine of unknown outcomes, and what a person may say of a row in it.
//!
//! Each verdict is one transaction that begins by making sure that the row still asks, and that holds the operator's
//! line. None is repeated after a lost answer: the order is given again, and finds what the first one did.

use super::events::joined_by;
use crate::db::operate::operator_log::{Attribution, line};
use crate::db::query::json;
use crate::db::row::row;
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard, Statement};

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
    read_all(database, query!("receipts/unknown", after = after, rows_max = rows_max)).await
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

/// Refuses a verdict about a mail that is not `unknown`, or is resolved already.
const STILL_UNKNOWN: Guard = Guard("still_unknown");
/// The unique index refuses a message id that another mail has.
const MESSAGE_ID_FREE: Guard = Guard("message_id_free");
/// Refuses `not_sent` if the provider is known to have accepted the mail.
const NO_PROOF: Guard = Guard("no_proof");
/// Refuses `send_again` if the letter is gone.
const LETTER_THERE: Guard = Guard("letter_there");
/// Refuses `send_again` if somebody has canceled the mail.
const NOT_CALLED_OFF: Guard = Guard("not_called_off");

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
    by: &Attribution<'_>,
) -> Result<Judged, DatabaseError> {
    let mut transaction = while_unknown(id);
    transaction.guard(
        MESSAGE_ID_FREE,
        query!(
            "receipts/verdict_sent",
            id = id,
            message_id = message_id,
            now = by.now,
            provider = account.provider,
            provider_scope = account.scope
        ),
    );
    transaction.add(line(by, "unknown_resolve", id, "sent"));
    // Events about this mail may have arrived while its message id was not known.
    let named = serde_json::json!([{ "id": id, "message_id": message_id }]);
    transaction.add_all(joined_by(&json(&named), by.now));
    transaction
        .run(database)
        .await
        .map_or_else(refusal, |_| Ok(Judged::Done))
}

/// "Nothing went out." unknown -> failed. The attempts that may have been accepted are ruled out; proof that comes later still
/// lifts the row to `sent`.
///
/// # Errors
/// As for [`judge_sent`].
pub async fn judge_not_sent(database: &impl Database, id: &str, by: &Attribution<'_>) -> Result<Judged, DatabaseError> {
    let mut transaction = while_unknown(id);
    transaction.guard(NO_PROOF, query!("receipts/no_proof", id = id));
    transaction.add(query!("receipts/rule_out", id = id, now = by.now));
    transaction.add(query!("receipts/verdict_not_sent", id = id, now = by.now));
    transaction.add(line(by, "unknown_resolve", id, "not_sent"));
    transaction
        .run(database)
        .await
        .map_or_else(refusal, |_| Ok(Judged::Done))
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
    by: &Attribution<'_>,
) -> Result<(Judged, Option<Resend>), DatabaseError> {
    let mut transaction = while_unknown(id);
    transaction.guard(LETTER_THERE, query!("receipts/letter_there", id = id));
    transaction.guard(NOT_CALLED_OFF, query!("receipts/not_called_off", id = id));
    transaction.add(query!(
        "receipts/send_again",
        id = id,
        new_id = new_id,
        now = by.now,
        relay_at = relay_at
    ));
    transaction.add(query!("receipts/copy_letter", id = id, new_id = new_id));
    transaction.add(query!("receipts/copy_secrets", id = id, new_id = new_id));
    transaction.add(query!("receipts/copy_attachments", id = id, new_id = new_id));
    transaction.add(query!("receipts/resolve", id = id, now = by.now));
    transaction.add(line(by, "unknown_resolve", id, "send_again"));
    let resend = transaction.fetch(resend_of(id));
    match transaction.run(database).await {
        Ok(results) => Ok((Judged::Done, Some(results.one(&resend)?))),
        Err(error) => Ok((refusal(error)?, None)),
    }
}

/// Begins a verdict's transaction, which is refused unless the mail is `unknown` and unresolved.
fn while_unknown(id: &str) -> TransactionBuilder {
    let mut transaction = TransactionBuilder::write();
    transaction.guard(STILL_UNKNOWN, query!("receipts/still_unknown", id = id));
    transaction
}

/// Says why a guard refused the verdict, and passes any other error on.
fn refusal(error: DatabaseError) -> Result<Judged, DatabaseError> {
    match error.refused_by() {
        Some(STILL_UNKNOWN) => Ok(Judged::NotUnknown),
        Some(MESSAGE_ID_FREE) => Ok(Judged::MessageIdConflict),
        Some(NO_PROOF) => Ok(Judged::ProofExists),
        Some(LETTER_THERE) => Ok(Judged::LetterGone),
        Some(NOT_CALLED_OFF) => Ok(Judged::CalledOff),
        Some(_) | None => Err(error),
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
    let mut transaction = TransactionBuilder::read();
    let verdict = transaction.fetch(query!("receipts/verdict_standing", id = id));
    let resend = transaction.fetch(resend_of(id));
    let results = transaction.run(database).await?;
    let resend = results.first(&resend)?;
    Ok(results.first(&verdict)?.map(|verdict| (verdict, resend)))
}

fn resend_of(id: &str) -> Statement {
    query!("receipts/resend_of", id = id)
}
