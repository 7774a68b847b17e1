//! The transaction behind `sealpost try-now`. It makes mails that wait for a retry due at once, so that they need not
//! sit out their backoff after an outage.

use super::operator_log::Attribution;
use super::pauses::WAKE_ROWS_MAX;
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::wait::{Entry, Wait};
use crate::ports::database::{Database, DatabaseError};

/// The result of [`try_now`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Woken {
    /// Mails that are due now.
    pub woken: usize,
    /// Mails that still wait for a retry, counted up to [`WAKE_ROWS_MAX`].
    pub remaining: i64,
}

/// Makes waiting mails due now: those of this family (kind of mail), those with these ids, or all.
///
/// Mails that share a batch request become due together. Pauses, sending periods and rate limits still apply, and no
/// mail loses an attempt.
pub async fn try_now(
    database: &impl Database,
    family: Option<&str>,
    ids: Option<&[String]>,
    by: &Attribution<'_>,
) -> Result<Woken, DatabaseError> {
    let ids = ids.map(|ids| json(&ids));
    let mut transaction = TransactionBuilder::write();
    let woken = transaction.fetch(query!(
        "operate/try_now",
        now = by.now,
        rows_max = WAKE_ROWS_MAX,
        family = family,
        ids = ids.as_ref(),
        // The reasons for waiting that are skipped, because an immediate attempt would only have to wait again.
        kept_back = json(&Wait::causes(Entry::ignores_try_now))
    ));
    // Record the operation in the operator log.
    transaction.add(query!(
        "operate/try_now_line",
        now = by.now,
        operator = by.operator,
        subject = family.unwrap_or("*"),
        note = by.note,
        selection = by.selection
    ));
    let remaining = transaction.fetch(query!(
        "operate/still_waiting",
        now = by.now,
        rows_max = WAKE_ROWS_MAX,
        family = family,
        ids = ids.as_ref(),
        kept_back = json(&Wait::causes(Entry::ignores_try_now))
    ));
    let results = transaction.run(database).await?;
    Ok(Woken {
        woken: results.count(&woken)?,
        remaining: results.first(&remaining)?.unwrap_or(0),
    })
}
