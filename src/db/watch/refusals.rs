//! Counts what Resend's API has refused. There is one row for each app and code, so the table stays small.

use core::time::Duration;

use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// How long a count is shown after its last refusal: longer than a weekend.
const SHOWN_FOR: Duration = Duration::from_secs(3 * 86_400);

/// The refusals of one app with one code.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are columns, documented in the migrations")]
#[derive_with(row)]
pub struct Refused {
    pub app: String,
    pub code: String,
    pub count: i64,
    pub first_at: i64,
    pub last_at: i64,
}

/// Counts one refusal for each of `codes`. Not repeatable: after a lost answer they may be missing.
pub async fn count(database: &impl Database, app: &str, codes: &[&str], now: Millis) -> Result<(), DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!(
        "watch/count_refusals",
        app = app,
        codes = json(&codes),
        now = now,
        shown_since = now.minus(SHOWN_FOR)
    ));
    transaction.run(database).await.map(drop)
}

/// Lists the counts that are shown.
pub async fn lately(database: &impl Database, now: Millis) -> Result<Vec<Refused>, DatabaseError> {
    read_all(database, query!("watch/refusals", shown_since = now.minus(SHOWN_FOR))).await
}
