//! The rates. Each tick adds the new rows of `events` to them, and a read adds what has come since. So they are exact and up to
//! date, and a mail writes no row for them.

use crate::db::operate::pauses::UNTIL_LIFTED;
use crate::db::query::json;
use crate::db::row::{FromRow, Row, json_lists};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::rates::{Counts, pause_rules};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// Rows of `events` that one statement counts: those of some 15,000 mails. After a greater burst the rates catch up tick by tick.
const WINDOW_ROWS: i64 = 100_000;
/// The most mails of one period by which a family is judged: its newest.
const JUDGED_MAILS_MAX: i64 = 100_000;
/// An event that came so long before the last tick is still new, in ms: it may have been stored or matched only after it.
const OVERLAP_MS: i64 = 60_000;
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
    transaction.add(query!("monitoring/count_rates", window = WINDOW_ROWS));
    transaction.add(query!("monitoring/move_rates", window = WINDOW_ROWS));
}

/// Pauses those of the families whose rates are too high. It runs after [`count`], and before the time of the last tick is
/// overwritten. Repeatable: a family that it has paused is not judged.
pub(in crate::db) fn pause_bouncing(transaction: &mut TransactionBuilder, families: &[&str], now: Millis) {
    if families.is_empty() {
        return;
    }
    let families = json(&families);
    transaction.add(query!("monitoring/copy_pauses", families = &families, now = now));
    transaction.add(query!(
        "monitoring/pause_bouncing",
        families = &families,
        overlap = OVERLAP_MS,
        rules = json(&pause_rules(now)),
        until = now.plus(UNTIL_LIFTED),
        now = now,
        mails_max = JUDGED_MAILS_MAX
    ));
    transaction.add(query!("monitoring/renew_pause_alarm"));
    transaction.add(query!("monitoring/drop_pause_copies"));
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
        "monitoring/rates",
        first_day = first_day,
        last_day = last_day,
        window = WINDOW_ROWS
    )
}
