//! What did not add up on one day, thing by thing.

use super::reconciliations::DAY_MS;
use crate::db::operate::mails::ListedMail;
use crate::db::row::row;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Rows that were recorded and are not there: the first and the last number of a gap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the two ends of the gap")]
pub struct Gap {
    pub first: i64,
    pub last: i64,
}

row!(Gap { first, last });

/// An event that belongs to no mail.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are the columns, documented in the migration")]
pub struct Stray {
    pub message_id: Option<String>,
    pub news: String,
    pub at: i64,
}

row!(Stray { message_id, news, at });

/// All of one day; of each list the first ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Differences {
    /// Numbers without a row.
    pub missing: Vec<Gap>,
    /// Mails that were owed by the end of that day, and still are or may be.
    pub owed: Vec<ListedMail>,
    /// Mails that the provider took on that day, and of which it has said nothing.
    pub silent: Vec<ListedMail>,
    /// What it said on that day of mails that nobody here knows.
    pub strays: Vec<Stray>,
}

/// "What is it that does not add up?" As it stands now: what was settled since the day was reckoned is gone from the lists.
/// `None` where that day was never reckoned.
///
/// # Errors
/// [`DatabaseError`].
pub async fn differences(
    database: &impl Database,
    day: Millis,
    rows_max: i64,
) -> Result<Option<Differences>, DatabaseError> {
    let end = day.get().saturating_add(DAY_MS);
    let mut transaction = TransactionBuilder::read();
    let reconciled = transaction.fetch(query!("receipts/is_reconciled", day = day));
    let missing = transaction.fetch(query!("receipts/missing", day = day, rows_max = rows_max));
    let owed = transaction.fetch(query!("receipts/owed_by", end = end, rows_max = rows_max));
    let silent = transaction.fetch(query!("receipts/silent", day = day, end = end, rows_max = rows_max));
    let strays = transaction.fetch(query!("receipts/strays", day = day, end = end, rows_max = rows_max));
    let results = transaction.run(database).await?;
    if results.count(&reconciled)? == 0 {
        return Ok(None);
    }
    Ok(Some(Differences {
        missing: results.all(&missing)?,
        owed: results.all(&owed)?,
        silent: results.all(&silent)?,
        strays: results.all(&strays)?,
    }))
}
