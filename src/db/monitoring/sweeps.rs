//! Stores and reads when each app last swept its outbox or was shut out of it, which `mail::trouble::sweeps` judges.

use core::time::Duration;

use crate::db::row::row;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::mail::trouble::sweeps::{SILENT_MS_MAX, Sweep};
use crate::ports::database::{Database, DatabaseError, Statement};

/// The most apps that are read.
const APPS_MAX: i64 = 1_000;
/// A report writes nothing so soon after the last. That keeps an app under 2,000 rows a day, and a repeated request
/// from shortening its interval.
const BETWEEN_REPORTS_MIN: Duration = Duration::from_secs(45);

#[rustfmt::skip]
row!(Sweep { app, watched_since, swept_at, interval_ms, shut_out_since, shut_out_at });

/// The statement that reads them.
pub(super) fn all() -> Statement {
    query!("monitoring/sweeps", rows_max = APPS_MAX)
}

/// Begins to watch this app. It reads first, so that only an app's first hand-over waits for the database's one writer.
pub async fn expect(database: &impl Database, app: &str, now: Millis) -> Result<(), DatabaseError> {
    let read = query!("monitoring/is_sweep_watched", app);
    if !TransactionBuilder::read().query(database, read).await?.rows.is_empty() {
        return Ok(());
    }
    TransactionBuilder::write()
        .execute(database, query!("monitoring/expect_sweeps", app, now))
        .await
}

/// Notes this app's report of a sweep.
pub async fn note(database: &impl Database, app: &str, now: Millis) -> Result<(), DatabaseError> {
    let noted_since = now.minus(BETWEEN_REPORTS_MIN);
    TransactionBuilder::write()
        .execute(database, query!("monitoring/note_sweep", app, now, noted_since))
        .await
}

/// Notes that a table's mark has shut this app out.
pub async fn note_shut_out(database: &impl Database, app: &str, now: Millis) -> Result<(), DatabaseError> {
    let (noted_since, ended_before) = (now.minus(BETWEEN_REPORTS_MIN), now.get().saturating_sub(SILENT_MS_MAX));
    let note = query!("monitoring/note_shut_out", app, now, noted_since, ended_before);
    TransactionBuilder::write().execute(database, note).await
}
