//! A second thought: this mail is no longer owed.

use super::operator_log::Attribution;
use crate::db::row::row;
use crate::db::transaction::TransactionBuilder;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The cause of every row that its producer called off.
pub(in crate::db) const BY_PRODUCER: &str = "canceled_by_producer";
/// The cause of every row that an operator called off.
const BY_OPERATOR: &str = "canceled_by_operator";

/// Whether a row stands where it stands because somebody called it off.
pub fn is_called_off(cause: &str) -> bool {
    cause == BY_PRODUCER || cause == BY_OPERATOR
}

/// Where a row stands after somebody wanted its mail canceled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Canceled {
    /// The row.
    pub id: String,
    /// Its state now.
    pub status: Status,
    /// Why; a code of ours.
    pub cause: String,
    /// True where this request moved it.
    pub moved: bool,
    /// True where it is frozen together with others: it goes out with them, or not at all.
    pub together: bool,
}

row!(Canceled {
    id,
    status,
    cause,
    moved,
    together
});

/// "This mail is no longer owed." The row, and what people had sent again in its place, the newest last; none where there
/// is no such row. Only the newest can be open: nothing but an unknown row is sent again, and it stays unknown.
///
/// An operator's `order` is written down, and not repeated by itself. A producer's is repeatable: a second run finds the
/// rows as the first one left them.
///
/// # Errors
/// [`DatabaseError`]; whoever asked asks again.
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
    transaction.add(statement(id, now, cause));
    let canceled = transaction.fetch(query!("operate/canceled", id = id, now = now, cause = cause));
    if let Some(by) = by {
        transaction.add(query!(
            "operate/cancel_line",
            id = id,
            now = now,
            operator = by.operator,
            note = by.note
        ));
    }
    transaction.run(database).await?.all(&canceled)
}

/// The statements of a producer's [`cancel`], for a transaction that owes another mail instead. What a living claim holds is
/// remembered: nobody is there to ask again.
pub(in crate::db) fn call_off(transaction: &mut TransactionBuilder, id: &str, now: Millis) {
    transaction.add(statement(id, now, BY_PRODUCER));
    transaction.add(query!("operate/call_off_held", id = id, now = now));
}

fn statement(id: &str, now: Millis, cause: &'static str) -> Statement {
    query!("operate/cancel", id = id, now = now, cause = cause)
}
