//! Discards unreadable input: one entry, or the oldest ones of a kind. Discarding the entry of a dead letter cancels
//! its mail.

use super::operator_log::Attribution;
use super::unreadable::{Entry, State, Whole, whole_of};
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError, Statement};

/// What became of an entry that was to be discarded.
#[derive(Clone, Debug)]
pub enum Closed {
    /// This operation has closed it.
    Now(Box<Entry>),
    /// It was closed already.
    Earlier,
}

/// Discards an entry: its body is removed, and the rest stays. `None` if there is no such entry.
pub async fn discard(
    database: &impl Database,
    hash: &str,
    by: &Attribution<'_>,
) -> Result<Option<Closed>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!(
        "operate/discard_line",
        hash = hash,
        now = by.now,
        operator = by.operator,
        action = "parking_discarded",
        result = State::Discarded.as_str(),
        note = by.note
    ));
    let closed = transaction.fetch(query!("operate/discard", hash = hash, now = by.now));
    let whole = transaction.fetch::<Whole>(whole_of(hash));
    transaction.add(called_off(by));
    let results = transaction.run(database).await?;
    let closed = results.count(&closed)?;
    Ok(results.first(&whole)?.map(|whole| match closed {
        0 => Closed::Earlier,
        _ => Closed::Now(whole.entry.into()),
    }))
}

/// Cancels the mails of discarded entries, so that neither a later version nor a retry sends them.
fn called_off(by: &Attribution<'_>) -> Statement {
    query!("operate/cancel_discarded", now = by.now)
}

/// Which open entries are meant.
#[derive(Clone, Copy, Debug)]
pub struct EntryFilter<'a> {
    /// From this source alone.
    pub source: Option<&'a str>,
    /// Unreadable for this reason alone.
    pub reason: Option<&'a str>,
}

/// The result of discarding many entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Discarded {
    /// The entries that it closed.
    pub hashes: Vec<String>,
    /// Whether entries of this kind are still open.
    pub more: bool,
}

/// Discards the oldest open entries of this kind, and logs each one. If the operation is repeated after a lost response,
/// it discards the next ones.
pub async fn discard_many(
    database: &impl Database,
    kind: EntryFilter<'_>,
    rows_max: i64,
    by: &Attribution<'_>,
) -> Result<Discarded, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!(
        "operate/discard_lines",
        source = kind.source,
        reason = kind.reason,
        rows_max = rows_max,
        now = by.now,
        operator = by.operator,
        note = by.note,
        selection = by.selection
    ));
    let hashes = transaction.fetch(query!(
        "operate/discard_many",
        source = kind.source,
        reason = kind.reason,
        rows_max = rows_max,
        now = by.now
    ));
    let more = transaction.fetch(query!(
        "operate/more_quarantined",
        source = kind.source,
        reason = kind.reason
    ));
    transaction.add(called_off(by));
    let results = transaction.run(database).await?;
    Ok(Discarded {
        hashes: results.all(&hashes)?,
        more: results.first(&more)?.unwrap_or(false),
    })
}
