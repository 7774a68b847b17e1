//! How much waits, and where, as an operator asks for it.

use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// No figure counts further, so that a full table costs no more than a page of it.
pub const COUNT_MAX: i64 = 10_000;

/// What waits, in figures; each at most [`COUNT_MAX`], and one more where there is more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Stats {
    /// The open mails that the next figures were counted from: those that the relay looks at first.
    pub open: i64,
    /// Rows that are due and that nobody has claimed.
    pub ready: i64,
    /// Rows that are claimed.
    pub in_flight: i64,
    /// Rows that wait for their time: back-off, pause, hold, `notBefore`.
    pub delayed: i64,
    /// Since when the longest-waiting mail has been owed (Unix ms).
    pub oldest_owed_at: Option<i64>,
    /// Dead letters that were looked at for the next two: the oldest ones.
    pub dead: i64,
    /// Dead letters whose fault is in the pipeline.
    pub dead_pipeline: i64,
    /// Dead letters whose mail was declined.
    pub dead_recipient: i64,
    /// Unresolved mails with an unknown outcome.
    pub unknown: i64,
    /// Inputs that wait for a person; dead letters, which are parked too, are counted above.
    pub quarantined: i64,
    /// Mails that ended in the last day without reaching anybody.
    pub unreached: i64,
    /// Receipts that wait for their row.
    pub provider_events_waiting: i64,
    /// Suppressions that were looked at for the next figure.
    pub suppressions: i64,
    /// Recipients of a suppression that is in force.
    pub suppressed: i64,
}

/// One family's mails that are due and not claimed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Waiting {
    /// The family.
    pub family: String,
    /// How many.
    pub ready: i64,
    /// Since when the first of them is owed (Unix ms).
    pub since: i64,
}

/// What [`stats`] counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    /// All of [`Stats`].
    Everything,
    /// What the dashboard shows. Suppressions and provider events, of which there may always be many, count as 0.
    ForDashboard,
}

/// Reads the queue's figures, and the waiting mails by family, the longest-waiting family first.
pub async fn stats(
    database: &impl Database,
    counted: Counted,
    now: Millis,
) -> Result<(Stats, Vec<Waiting>), DatabaseError> {
    let looked_at = COUNT_MAX.saturating_add(1);
    let mut transaction = TransactionBuilder::read();
    let others_max = if counted == Counted::Everything { looked_at } else { 0 };
    let stats = transaction.fetch(query!(
        "monitoring/stats",
        now = now,
        rows_max = looked_at,
        others_max = others_max
    ));
    let families = transaction.fetch(query!("monitoring/waiting_by_family", now = now, rows_max = looked_at));
    let results = transaction.run(database).await?;
    Ok((results.one(&stats)?, results.all(&families)?))
}
