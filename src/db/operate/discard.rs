//! Discards entries of the quarantine, where input that Sealpost could not read waits for an operator.
//!
//! An operator discards one entry, or the oldest that match a filter. If an entry stands for a stored mail that could
//! not be read (a dead letter), that mail is canceled too.

use super::operator_log::Attribution;
use super::quarantine::{Entry, EntryWithBody, State, entry_with_body};
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The result of discarding one entry.
pub enum Closed {
    /// This operation discarded the entry.
    Now(Box<Entry>),
    /// The entry had already been discarded or replayed.
    Earlier,
}

/// Discards the entry with this `hash`: deletes its body and keeps its metadata. Returns `None` if there is no such
/// entry. `by` records who does it, when and why.
pub async fn discard(
    database: &impl Database,
    hash: &str,
    by: &Attribution<'_>,
) -> Result<Option<Closed>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    // Write the operator log first, while the entry is still open. `parking` is the stored name of the quarantine.
    transaction.add(log_query!(
        "operate/log_discard",
        by,
        hash,
        action = "parking_discarded",
        result = State::Discarded.as_str()
    ));
    let closed = transaction.fetch(query!("operate/discard", hash, now = by.now));
    let stored_entry = transaction.fetch::<EntryWithBody>(entry_with_body(hash));
    transaction.add(cancel_discarded_mails(by));
    let results = transaction.run(database).await?;
    let closed = results.count(&closed)?;
    Ok(results.first(&stored_entry)?.map(|stored_entry| match closed {
        0 => Closed::Earlier,
        _ => Closed::Now(stored_entry.entry.into()),
    }))
}

/// Cancels the mails of discarded entries, so that neither a retry nor a later release that can read them sends them.
fn cancel_discarded_mails(by: &Attribution<'_>) -> Statement {
    query!("operate/cancel_discarded", now = by.now)
}

/// Selects the open entries to discard.
pub struct EntryFilter<'a> {
    /// Only entries from this source, such as `queue`.
    pub source: Option<&'a str>,
    /// Only entries with this reason code.
    pub reason: Option<&'a str>,
}

/// The result of discarding many entries.
pub struct Discarded {
    /// The hashes that identify the discarded entries.
    pub hashes: Vec<String>,
    /// Whether more open entries match the filter.
    pub more: bool,
}

/// Discards the oldest open entries that match the filter, and logs each one. If the operation is repeated after a lost
/// response, it discards the next ones.
pub async fn discard_many(
    database: &impl Database,
    filter: EntryFilter<'_>,
    rows_max: i64,
    by: &Attribution<'_>,
) -> Result<Discarded, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_query!(
        "operate/log_discard_many",
        by,
        source = filter.source,
        reason = filter.reason,
        rows_max,
        selection = by.selection
    ));
    let hashes = transaction.fetch(query!(
        "operate/discard_many",
        source = filter.source,
        reason = filter.reason,
        rows_max,
        now = by.now
    ));
    let more = transaction.fetch(query!(
        "operate/more_quarantined",
        source = filter.source,
        reason = filter.reason
    ));
    transaction.add(cancel_discarded_mails(by));
    let results = transaction.run(database).await?;
    Ok(Discarded {
        hashes: results.all(&hashes)?,
        more: results.first(&more)?.unwrap_or(false),
    })
}
