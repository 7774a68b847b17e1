//! The figures that a monitoring system collects: one round trip, and a bounded number of rows.

use super::rates::{self, RateRow};
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::codes::RefusalCode;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// The most rows that one figure reads.
pub const METRIC_ROWS_MAX: i64 = 1_000;
/// The claims that the percentile is taken from. Each scrape reads them all, and Cloudflare's free plan limits the rows read.
const CLAIMS_MAX: i64 = 100;

/// The figures that stand for the whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Figures {
    /// Rows that were ever recorded.
    pub minted: i64,
    /// Unresolved mails with an unknown outcome; at most [`METRIC_ROWS_MAX`].
    pub quarantine: i64,
    /// Since when the longest-waiting mail has been owed (Unix ms). Bulk mails count from their admission, because they
    /// wait for the pace on purpose before it.
    pub waiting_since: Option<i64>,
    /// When the longest-waiting bulk mail became due for admission (Unix ms).
    pub bulk_waiting_since: Option<i64>,
}

/// One count of one family; see `tallies`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Counter {
    /// What was counted.
    pub name: String,
    /// Whose.
    pub family: String,
    /// How often, since the beginning.
    pub value: i64,
}

#[derive_with(row)]
struct Claim {
    ms: Option<i64>,
}

/// Reads the figures, the tallies, the rates of all days, and the durations of the newest claims in ms, the shortest first.
/// `held` is a JSON object of the known families, with 1 for a family that waits on purpose.
pub async fn metrics(
    database: &impl Database,
    now: Millis,
    held: &str,
) -> Result<(Figures, Vec<Counter>, Vec<RateRow>, Vec<i64>), DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let figures = transaction.fetch(query!(
        "monitoring/metrics",
        rows_max = METRIC_ROWS_MAX,
        now = now,
        held_families = held
    ));
    let counters = transaction.fetch(query!("monitoring/counters", rows_max = METRIC_ROWS_MAX));
    let rates = transaction.fetch(rates::of_all_days());
    let claims = transaction.fetch(query!("monitoring/claim_durations", rows_max = CLAIMS_MAX));
    let results = transaction.run(database).await?;
    let mut claims_ms: Vec<i64> = results
        .all(&claims)?
        .iter()
        .filter_map(|claim: &Claim| claim.ms)
        .collect();
    claims_ms.sort_unstable();
    Ok((
        results.one(&figures)?,
        results.all(&counters)?,
        results.all(&rates)?,
        claims_ms,
    ))
}

/// Counts a large request that was refused with this code.
///
/// # Errors
/// [`DatabaseError`]; the request may have been counted.
pub async fn count_refusal(database: &impl Database, code: RefusalCode) -> Result<(), DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!("monitoring/count_refusal", code = code.as_str()));
    transaction.run(database).await.map(drop)
}
