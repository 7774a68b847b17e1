//! Cancels a mail.

use super::operator_log::Attribution;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The cause of a mail that its producer has canceled.
pub(in crate::db) const BY_PRODUCER: &str = "canceled_by_producer";
/// The cause of a mail that an operator has canceled.
pub(super) const BY_OPERATOR: &str = "canceled_by_operator";

/// Whether this cause means that a producer or an operator has canceled the mail.
pub fn is_called_off(cause: &str) -> bool {
    cause == BY_PRODUCER || cause == BY_OPERATOR
}

/// A mail's state after a request to cancel it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Canceled {
    /// The row.
    pub id: String,
    /// Its state now.
    pub status: Status,
    /// Why; a code of ours.
    pub cause: String,
    /// True if this request moved it.
    pub moved: bool,
    /// True if it is frozen in a batch request. It goes out with the other mails of that request, or not at all.
    pub together: bool,
    /// The state of the id that was named.
    pub id_status: Status,
    /// Its cause.
    pub id_cause: String,
}

/// Cancels a mail and its resends. Returns them all, or none if there is no such mail. The last is one that is still open,
/// or else one that was canceled this way, or else the newest.
///
/// An operator's cancellation (`by`) is logged, and not repeated after a lost response. A producer's is repeatable: a
/// second run finds the mails as the first one left them.
///
/// # Errors
/// [`DatabaseError`]; the caller repeats its request.
pub async fn cancel(
    database: &impl Database,
    id: &str,
    now: Millis,
    by: Option<&Attribution<'_>>,
) -> Result<Vec<Canceled>, DatabaseError> {
    let cause = if by.is_some() { BY_OPERATOR } else { BY_PRODUCER };
    let mut transaction = if by.is_some() {
        TransactionBuilder::write()
    } else {
        TransactionBuilder::repeatable_write()
    };
    transaction.add_all(statements(id, now, cause, false));
    let canceled = transaction.fetch(query!("operate/canceled", id = id, now = now, cause = cause));
    if let Some(by) = by {
        transaction.add(query!(
            "operate/cancel_line",
            id = id,
            now = now,
            cause = cause,
            operator = by.operator,
            note = by.note
        ));
    }
    transaction.run(database).await?.all(&canceled)
}

/// Adds the statements of a producer's [`cancel`] to a transaction that records another mail instead. A mail under a
/// live claim is marked to be canceled later, because no caller will ask again.
pub(in crate::db) fn call_off(transaction: &mut TransactionBuilder, id: &str, now: Millis) {
    transaction.add_all(statements(id, now, BY_PRODUCER, true));
}

fn statements(id: &str, now: Millis, cause: &'static str, also_claimed: bool) -> Vec<Statement> {
    vec![
        query!("operate/cancel", id = id, now = now, cause = cause),
        query!(
            "operate/call_off_held",
            id = id,
            now = now,
            cause = cause,
            also_claimed = also_claimed
        ),
    ]
}
