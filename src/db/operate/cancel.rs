//! Cancels one mail at the request of its app or an operator. An operator may have sent the mail again, for example
//! after it failed. That creates a *copy* with an id of its own, which is canceled too.

use super::operator_log::Attribution;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// The `cause` stored for a mail that its app canceled.
pub(in crate::db) const BY_APP: &str = "canceled_by_producer";
/// The `cause` stored for a mail that an operator canceled.
pub(super) const BY_OPERATOR: &str = "canceled_by_operator";

/// Whether this cause means that an app or an operator canceled the mail.
pub fn is_canceled_on_request(cause: &str) -> bool {
    cause == BY_APP || cause == BY_OPERATOR
}

/// A mail's state after a request to cancel it.
#[derive_with(row)]
pub struct Canceled {
    /// The id of this mail, which is the requested one or a copy of it.
    pub id: String,
    /// Its state now.
    pub status: Status,
    /// The reason code for that state.
    pub cause: String,
    /// True if this request changed its state.
    pub was_changed: bool,
    /// True if the mail is part of a stored batch request to the provider. It cannot be canceled once the provider
    /// may have accepted that request.
    pub is_in_batch: bool,
    /// The one state that the API shows for the mail and its copies together, such as `sent` if any of them was sent.
    pub reported_status: Status,
    /// The reason code for `reported_status`.
    pub reported_cause: String,
}

/// Cancels a mail and its copies, and returns them all. The list is empty if there is no such mail.
///
/// A cancellation succeeds only if it leaves nothing to be sent. The mail that decides this comes last: one that is
/// still unfinished, or else a canceled one, or else the newest. If A failed and its copy B is being sent, the list is
/// A, B, and the caller responds that the mail cannot be canceled at the moment.
///
/// `by` is set for an operator. That transaction writes the operator log, so it is not retried if the database's
/// response is lost. An app's cancellation is safe to retry, because a second run changes nothing.
///
/// # Errors
/// [`DatabaseError`]; the caller repeats its request.
pub async fn cancel_with_copies(
    database: &impl Database,
    id: &str,
    now: Millis,
    by: Option<&Attribution<'_>>,
) -> Result<Vec<Canceled>, DatabaseError> {
    let (cause, mut transaction) = if by.is_some() {
        (BY_OPERATOR, TransactionBuilder::write())
    } else {
        (BY_APP, TransactionBuilder::repeatable_write())
    };
    transaction.add(query!("operate/cancel", id, now, cause));
    // Mark the mails that have already ended, such as failed or sent ones, so that no retry sends them. A mail that a
    // Worker is sending (has claimed) is left alone: the caller can ask again afterwards.
    transaction.add(query!(
        "operate/forbid_later_send",
        id,
        now,
        cause,
        also_claimed = false
    ));
    let canceled = transaction.fetch(query!("operate/canceled", id, now, cause));
    if let Some(by) = by {
        transaction.add(query!(
            "operate/log_cancel",
            id,
            now,
            cause,
            operator = by.operator,
            note = by.note
        ));
    }
    transaction.run(database).await?.all(&canceled)
}

/// Adds an app's cancellation to a transaction that records a replacement mail. A mail that is being sent is marked to be
/// canceled later, because no caller will repeat the request.
pub(in crate::db) fn cancel_replaced_mail(transaction: &mut TransactionBuilder, id: &str, now: Millis) {
    transaction.add(query!("operate/cancel", id, now, cause = BY_APP));
    transaction.add(query!(
        "operate/forbid_later_send",
        id,
        now,
        cause = BY_APP,
        also_claimed = true
    ));
}
