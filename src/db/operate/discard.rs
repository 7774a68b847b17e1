//! Unreadable input that nobody needs: one entry, or the oldest ones of a kind. An entry that is a dead letter takes its mail
//! with it.

use super::operator_log::Attribution;
use super::unreadable::{Entry, State, Whole, whole_of};
use crate::db::guard::{guarded, schema_guard};
use crate::db::row::{row, rows_at};
use crate::ports::database::{Database, DatabaseError, Statement, Transaction};

struct Closed {
    hash: String,
}
row!(Closed { hash });

/// "This is not needed." The body goes, the rest stays. Returns the entry and whether this order closed it; `None` where
/// there is none.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn discard(
    database: &impl Database,
    hash: &str,
    order: &Attribution<'_>,
) -> Result<Option<(Entry, bool)>, DatabaseError> {
    let results = database
        .run(Transaction::write(vec![
            schema_guard(),
            query!(
                "operate/discard_line",
                hash = hash,
                now = order.now,
                operator = order.operator,
                action = "parking_discarded",
                result = State::Discarded.as_str(),
                note = order.note
            ),
            query!("operate/discard", hash = hash, now = order.now),
            whole_of(hash),
            called_off(order),
        ]))
        .await
        .map_err(guarded)?;
    let closed = !rows_at::<Closed>(&results, 2)?.is_empty();
    let whole: Option<Whole> = rows_at(&results, 3)?.into_iter().next();
    Ok(whole.map(|whole| (whole.entry, closed)))
}

/// What was put away for good must not go out with the next version that can read it, or with somebody's retry.
fn called_off(order: &Attribution<'_>) -> Statement {
    query!("operate/cancel_discarded", now = order.now)
}

/// Which open entries are meant.
#[derive(Clone, Copy, Debug)]
pub struct EntryFilter<'a> {
    /// From this source alone.
    pub source: Option<&'a str>,
    /// Unreadable for this reason alone.
    pub reason: Option<&'a str>,
}

/// What became of an order about many entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Discarded {
    /// The entries that it closed.
    pub hashes: Vec<String>,
    /// Whether entries of this kind are still open.
    pub more: bool,
}

/// "None of these are needed." The oldest open entries of this kind, each with a line of its own. An order whose answer
/// was lost is given again: it closes the next ones.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn discard_many(
    database: &impl Database,
    kind: EntryFilter<'_>,
    rows_max: i64,
    order: &Attribution<'_>,
) -> Result<Discarded, DatabaseError> {
    struct More {
        more: i64,
    }
    row!(More { more });
    let results = database
        .run(Transaction::write(vec![
            schema_guard(),
            query!(
                "operate/discard_lines",
                source = kind.source,
                reason = kind.reason,
                rows_max = rows_max,
                now = order.now,
                operator = order.operator,
                note = order.note,
                selection = order.selection
            ),
            query!(
                "operate/discard_many",
                source = kind.source,
                reason = kind.reason,
                rows_max = rows_max,
                now = order.now
            ),
            query!("operate/more_parked", source = kind.source, reason = kind.reason),
            called_off(order),
        ]))
        .await
        .map_err(guarded)?;
    Ok(Discarded {
        hashes: rows_at::<Closed>(&results, 2)?
            .into_iter()
            .map(|closed| closed.hash)
            .collect(),
        more: rows_at::<More>(&results, 3)?.first().is_some_and(|row| row.more == 1),
    })
}
