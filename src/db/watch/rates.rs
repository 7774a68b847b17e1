//! The rates. Each tick adds the new rows of `events` to them, and a read adds what has come since. So they are exact and up to
//! date, and a mail writes no row for them.

use crate::db::row::{FromRow, Row, json_lists};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::rates::Counts;
use crate::ports::database::{Database, DatabaseError, Statement};

/// Rows of `events` that one statement counts: those of some 15,000 mails. After a greater burst the rates catch up tick by tick.
const WINDOW_ROWS: i64 = 100_000;
/// The day whose rows have the sums of all days.
const ALL_DAYS: i64 = -1;

/// A part of the counts of one family on one day.
#[derive(Clone, Debug)]
pub struct RateRow {
    /// In days since 1970.
    pub day: i64,
    /// The family.
    pub family: String,
    /// The counts.
    pub counts: Counts,
}

json_lists!(i64);

impl FromRow for RateRow {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        let within: Vec<i64> = row.get("within")?;
        Ok(Self {
            day: row.get("day")?,
            family: row.get("family")?,
            counts: Counts {
                sent: row.get("sent")?,
                delivered: row.get("delivered")?,
                bounced: row.get("bounced")?,
                complained: row.get("complained")?,
                timed: row.get("timed")?,
                waited_ms: row.get("waited_ms")?,
                within: within.try_into().map_err(|_| DatabaseError::Shape)?,
            },
        })
    }
}

/// Adds a tick's statements. Repeatable: the counts and the position change together.
pub(in crate::db) fn count(transaction: &mut TransactionBuilder) {
    transaction.add(query!("watch/count_rates", window = WINDOW_ROWS));
    transaction.add(query!("watch/move_rates", window = WINDOW_ROWS));
}

/// Reads the rates of these days, both included.
pub async fn of_days(database: &impl Database, first_day: i64, last_day: i64) -> Result<Vec<RateRow>, DatabaseError> {
    read_all(database, between(first_day, last_day)).await
}

/// The statement that reads each family's sums since the beginning.
pub(super) fn of_all_days() -> Statement {
    between(ALL_DAYS, ALL_DAYS)
}

fn between(first_day: i64, last_day: i64) -> Statement {
    query!(
        "watch/rates",
        first_day = first_day,
        last_day = last_day,
        window = WINDOW_ROWS
    )
}
