//! A second thought: this mail is no longer owed.

use super::operator_log::Attribution;
use crate::db::guard::{guarded, schema_guard};
use crate::db::row::{row, rows_at};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement, Transaction};

/// The cause of every row that its producer called off.
const BY_PRODUCER: &str = "canceled_by_producer";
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
    order: Option<&Attribution<'_>>,
) -> Result<Vec<Canceled>, DatabaseError> {
    let cause = if order.is_some() { BY_OPERATOR } else { BY_PRODUCER };
    let mut statements = vec![
        schema_guard(),
        statement(id, now, cause),
        query!("operate/canceled", id = id, now = now, cause = cause),
    ];
    let transaction = match order {
        None => Transaction::repeatable_write(statements),
        Some(order) => {
            statements.push(query!(
                "operate/cancel_line",
                id = id,
                now = now,
                operator = order.operator,
                note = order.note
            ));
            Transaction::write(statements)
        }
    };
    let results = database.run(transaction).await.map_err(guarded)?;
    rows_at(&results, 2)
}

/// The statements of a producer's [`cancel`], for a transaction that owes another mail instead. What a living claim holds is
/// remembered: nobody is there to ask again.
pub(in crate::db) fn call_off(id: &str, now: Millis) -> [Statement; 2] {
    [
        statement(id, now, BY_PRODUCER),
        query!("operate/call_off_held", id = id, now = now),
    ]
}

fn statement(id: &str, now: Millis, cause: &'static str) -> Statement {
    query!("operate/cancel", id = id, now = now, cause = cause)
}
