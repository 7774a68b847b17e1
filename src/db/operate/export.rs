//! Reads the suppressions of a list of recipients, for an operator who takes them elsewhere.

use super::operator_log::{Attribution, log_entry};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::row_budget::{Rank, RowCount};
use crate::ports::database::{Database, DatabaseError};

/// What looking up one recipient takes. The one line of the log is too small to count.
const LOOKED_UP: RowCount = RowCount::new(0, 5);

/// A suppression that is in force.
#[allow(
    missing_docs,
    reason = "the fields are the columns of suppressions, documented in `mail::facts::Suppression`"
)]
#[derive_with(row)]
pub struct InForce {
    pub recipient_hash: String,
    pub family: String,
    pub reason: String,
    pub until: Option<i64>,
    pub spares_from: Option<i64>,
    pub freed_families: Option<String>,
    pub complained_about: Option<String>,
}

/// Writes one line to the operator log, with the number of recipients, and returns their suppressions, sorted by hash.
pub async fn suppressions_of(
    database: &impl Database,
    hashes: &[&str],
    by: &Attribution<'_>,
) -> Result<Vec<InForce>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.can_wait(Rank::Large, LOOKED_UP.times(hashes.len()));
    let count = hashes.len().to_string();
    transaction.add(log_entry(by, "suppressions_exported", "suppressions", &count));
    let found = transaction.fetch(query!(
        "operate/export_suppressions",
        hashes = json(&hashes),
        now = by.now
    ));
    transaction.run(database).await?.all(&found)
}
