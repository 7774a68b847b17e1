//! Daily counts of sent, delivered, bounced and complained-about mails for each family, from which bounce and complaint
//! rates are computed.
//!
//! Sending a mail does not update the counts, which saves a write. Instead each tick adds the new rows of `events`, and
//! a read adds the rows since the last tick. Results are therefore exact and current.

use crate::db::operate::pauses::UNTIL_LIFTED;
use crate::db::query::json;
use crate::db::row::{Column, derive_with, parts, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::rates::{Counts, WAIT_BOUNDS_MS, pause_rules};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// How many rows of `events` one statement counts, about 15,000 mails. A larger burst is counted over several ticks.
const WINDOW_ROWS: i64 = 100_000;
/// The decision to pause a family looks at no more than this many of a period's newest mails.
const JUDGED_MAILS_MAX: i64 = 100_000;
/// A bounce or complaint up to this many ms before the last tick still counts as new, because it may have been stored
/// or matched to its mail only after that tick.
const OVERLAP_MS: i64 = 60_000;
/// The special value of `day` for the rows that hold all-time totals.
const ALL_DAYS: i64 = -1;

/// Counts for one family and day. A read can return two such rows, which the caller adds up: the stored counts, and
/// those since the last tick.
#[derive_with(row)]
pub struct RateRow {
    /// In days since 1970.
    pub day: i64,
    /// The family.
    pub family: String,
    /// The counts.
    pub counts: Counts,
}

// `timed`, `waited_ms` and `within` are the count, sum and buckets of a histogram of the time until the provider
// accepted a mail.
row!(Counts {
    sent,
    recipients,
    delivered,
    bounced,
    complained,
    timed,
    waited_ms,
    within
});
// Lets `Counts` be nested in the struct of another row.
parts!(Counts);

/// The buckets are a JSON list with one count for each bound.
impl Column for [i64; WAIT_BOUNDS_MS.len()] {
    fn read(value: &libsql::Value) -> Option<Self> {
        serde_json::from_str(value.as_text()?).ok()
    }
}

/// Adds the statements that count new events. Safe to retry: the counts and the position in `events` are updated
/// together.
pub(in crate::db) fn count(transaction: &mut TransactionBuilder) {
    transaction.add(query!("monitoring/count_rates", window = WINDOW_ROWS));
    transaction.add(query!("monitoring/move_rates", window = WINDOW_ROWS));
}

/// Adds the statements that pause any of `families` whose bounce or complaint rate is too high.
///
/// They must run after [`count`], and before the time of the last tick is overwritten, because that time shows which
/// bounces are new. Safe to retry: a family already paused this way is skipped.
pub(in crate::db) fn pause_bouncing(transaction: &mut TransactionBuilder, families: &[&str], now: Millis) {
    if families.is_empty() {
        return;
    }
    let families = &json(&families);
    // An operator may have paused the family already, say until Friday. The new pause overwrites that one, so save a
    // copy, which applies again if the new pause is lifted before Friday.
    transaction.add(query!("monitoring/copy_pauses", families, now));
    transaction.add(query!(
        "monitoring/pause_bouncing",
        families,
        overlap = OVERLAP_MS,
        rules = json(&pause_rules(now)),
        until = now.plus(UNTIL_LIFTED),
        now,
        mails_max = JUDGED_MAILS_MAX
    ));
    // Drop the copies of the pauses that were not overwritten.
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
    query!("monitoring/rates", first_day, last_day, window = WINDOW_ROWS)
}
