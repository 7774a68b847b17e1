//! What the dashboard draws: a point for every ten minutes, written by the ticks.

use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Milliseconds that one point stands for.
pub const SAMPLE_MS: i64 = 600_000;
/// How long points are kept, in ms: a day is drawn, and the one before may be asked for.
const KEPT_MS: i64 = 2 * 86_400_000;

/// One point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Sample {
    /// Its beginning (Unix ms).
    pub at: i64,
    /// When the last tick of this time looked (Unix ms).
    pub seen_at: i64,
    /// The longest that a mail had been owed when a tick looked, in ms.
    pub late_ms: i64,
    /// Mails that the provider took.
    pub sent: i64,
}

/// Adds a tick's statements: they sample what happened since the last tick, and delete old samples.
pub(in crate::db) fn take(transaction: &mut TransactionBuilder, now: Millis) {
    transaction.add(query!(
        "monitoring/take_sample",
        at = now.get().div_euclid(SAMPLE_MS).saturating_mul(SAMPLE_MS),
        now = now,
        since = now.get().saturating_sub(SAMPLE_MS)
    ));
    transaction.add(query!(
        "monitoring/prune_samples",
        before = now.get().saturating_sub(KEPT_MS)
    ));
}

/// Reads the samples since this time, in order.
pub async fn since(database: &impl Database, at: Millis) -> Result<Vec<Sample>, DatabaseError> {
    read_all(database, query!("monitoring/samples", since = at)).await
}
