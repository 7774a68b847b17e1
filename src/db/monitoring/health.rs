//! Reads the figures that `/health` shows an operator beside the troubles.

use crate::config::policy::Policy;
use crate::db::operate::pauses::{self, Pause};
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Those figures.
#[derive_with(row)]
pub struct HealthData {
    /// When the database had its first migration (Unix ms).
    pub created_at: Option<i64>,
    /// When the longest-waiting mail became due (Unix ms).
    pub oldest_due_at: Option<i64>,
    /// When the oldest bulk mail that is not yet queued became due (Unix ms). Bulk mails are queued gradually.
    pub bulk_due_at: Option<i64>,
    /// Bulk mails that wait to be queued, counted up to 1000.
    pub bulk_waiting: i64,
    /// Unresolved mails with an unknown outcome, counted up to 1000.
    pub unknown: i64,
}

/// Reads them, and all pauses.
pub async fn health_data(
    database: &impl Database,
    policy: &Policy,
    now: Millis,
) -> Result<(HealthData, Vec<Pause>), DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let health = transaction.fetch(query!("operate/health", now, urgent_families = policy.urgent_names()));
    let pauses = transaction.fetch(pauses::all());
    let results = transaction.run(database).await?;
    Ok((results.one(&health)?, results.all(&pauses)?))
}
