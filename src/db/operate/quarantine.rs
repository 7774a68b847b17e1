//! The quarantine (table `parking`): it stores input that Sealpost could not read, such as a malformed queue message or
//! provider event. An entry is *open* until an operator replays it (has it processed again) or discards it.
//!
//! An entry may also stand for a stored mail that could not be read (a dead letter). Discarding it cancels that mail.

use serde::Serialize;

use super::operator_log::Attribution;
use crate::db::query::json;
use crate::db::row::{FromRow, Row, derive_with, row, words};
use crate::db::transaction::{Handle, TransactionBuilder, read_all, read_first};
use crate::mail::string_enum::string_enum;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// Input that the program could not read.
#[derive(Clone, Debug, Serialize)]
pub struct UnreadableInput {
    /// SHA-256 of source, reason and whole body, in hex: the same input twice is one entry.
    pub hash: String,
    /// The kind of input, such as `queue`.
    pub source: &'static str,
    /// The code of the reason why it could not be read.
    pub reason: &'static str,
    /// The id of the row or event that it came from, if known.
    pub origin: Option<String>,
    /// The raw body, cut to a limit. May hold personal data.
    pub body: String,
    /// The length of the whole body in bytes.
    pub body_bytes: usize,
}

/// Quarantines these inputs in one statement. An entry that was closed is reopened.
///
/// Safe to retry: an occurrence may then be counted twice, but nothing depends on that count.
///
/// # Errors
/// [`DatabaseError`]; the input must not be acknowledged then. That includes `SchemaMismatch`, because a Worker that
/// matches the database's schema may be able to read the input.
pub async fn quarantine(
    database: &impl Database,
    quarantined: &[UnreadableInput],
    now: Millis,
) -> Result<(), DatabaseError> {
    TransactionBuilder::repeatable_write()
        .execute(
            database,
            query!("operate/quarantine", quarantined = json(&quarantined), now),
        )
        .await
}

string_enum! {
    /// The state of a quarantined input.
    #[derive(Serialize)]
    #[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(rename = "ParkingState"))]
    #[serde(rename_all = "snake_case")]
    pub enum State {
        /// It waits for an operator.
        #[serde(rename = "parked")]
        Quarantined = "parked",
        /// It was processed again, successfully.
        Replayed = "replayed",
        /// A person has decided that it is not needed.
        Discarded = "discarded",
    }
}

// Lets a database column be read as a `State`, through `of`.
words!(State);

/// An entry without its body.
#[derive_with(row)]
pub struct Entry {
    /// The entry's id: the SHA-256 of its source, reason and whole body, in hex. For a stored mail it is `row-` and the
    /// mail's id instead, and for a letterbox row `box-` and the row's id.
    pub hash: String,
    /// The kind of input, such as `queue`.
    pub source: String,
    /// The code of the reason why it could not be read.
    pub reason: String,
    /// The id of the row or event that it came from, if known.
    pub origin: Option<String>,
    /// The length of the whole body in bytes.
    pub body_bytes: usize,
    /// True if there was a body that is no longer kept.
    pub body_gone: bool,
    /// How often this input has arrived.
    pub times: i64,
    /// When it first arrived (Unix ms).
    pub first_seen_at: i64,
    /// When it last arrived (Unix ms).
    pub last_seen_at: i64,
    /// Whether it is open, replayed or discarded.
    pub state: State,
    /// When it was replayed or discarded (Unix ms).
    pub closed_at: Option<i64>,
}

/// An entry with its body. No `Debug`: the body may hold personal data.
pub struct EntryWithBody {
    /// The entry.
    pub entry: Entry,
    /// The stored input, which may be truncated.
    pub body: String,
}

impl FromRow for EntryWithBody {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        Ok(Self {
            entry: Entry::from_row(row)?,
            // The body is read as bytes, because it may be invalid UTF-8.
            body: String::from_utf8_lossy(&row.get::<Vec<u8>>("body")?).into_owned(),
        })
    }
}

/// Lists entries after the cursor, a (time, hash) pair. Open entries are sorted by their first occurrence, and closed
/// ones by when they were closed.
pub async fn list(
    database: &impl Database,
    state: State,
    (after, hash): (i64, &str),
    rows_max: i64,
) -> Result<Vec<Entry>, DatabaseError> {
    let statement = match state {
        State::Quarantined => query!("operate/quarantined", after, hash, rows_max),
        State::Replayed | State::Discarded => {
            query!(
                "operate/closed_quarantine",
                after,
                hash,
                rows_max,
                state = state.as_str()
            )
        }
    };
    read_all(database, statement).await
}

/// Reads an entry with its body for display, and records the access in the operator log. Only this and a replay read a
/// body.
pub async fn show(
    database: &impl Database,
    hash: &str,
    by: &Attribution<'_>,
) -> Result<Option<EntryWithBody>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_query!(
        "operate/log_quarantine",
        by,
        hash,
        action = "parking_shown",
        result = "shown"
    ));
    let entry = transaction.fetch(entry_with_body(hash));
    transaction.run(database).await?.first(&entry)
}

/// Reads an entry with its body, in order to replay it.
pub async fn read_entry(database: &impl Database, hash: &str) -> Result<Option<EntryWithBody>, DatabaseError> {
    read_first(database, entry_with_body(hash)).await
}

fn entry_with_body(hash: &str) -> Statement {
    query!("operate/quarantine_entry", hash)
}

/// Logs a replay before it runs. It is used for letterbox rows (mail requests that an app inserted by SQL), whose
/// normal processing closes the entry.
pub async fn log_replay(database: &impl Database, hash: &str, by: &Attribution<'_>) -> Result<(), DatabaseError> {
    let line = log_query!(
        "operate/log_quarantine",
        by,
        hash,
        action = "parking_replayed",
        result = "read_again"
    );
    TransactionBuilder::write().execute(database, line).await
}

/// Marks an entry as replayed, and returns it if it was still open.
///
/// `mail_id` is set if the entry has turned out to be a valid queue message for that mail. If the mail is waiting, it
/// is queued again as soon as its schedule allows. If it does not exist, the entry stays open and is not returned.
pub async fn mark_replayed(
    database: &impl Database,
    hash: &str,
    mail_id: Option<&str>,
    by: &Attribution<'_>,
) -> Result<Option<Entry>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    if let Some(id) = mail_id {
        transaction.add(query!("operate/requeue_replayed", id, now = by.now, hash));
    }
    let entry = close(&mut transaction, hash, State::Replayed, mail_id, by);
    transaction.run(database).await?.first(&entry)
}

/// The result of discarding one entry.
pub enum Closed {
    /// This operation discarded the entry.
    Now(Box<Entry>),
    /// The entry had already been discarded or replayed.
    Earlier,
}

/// Deletes an entry's body, and keeps its metadata. Returns `None` if there is no such entry.
pub async fn discard(
    database: &impl Database,
    hash: &str,
    by: &Attribution<'_>,
) -> Result<Option<Closed>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    let closed = close(&mut transaction, hash, State::Discarded, None, by);
    let entry = transaction.fetch::<Entry>(entry_with_body(hash));
    transaction.add(cancel_discarded_mails(by));

    let results = transaction.run(database).await?;
    let was_open = results.first(&closed)?.is_some();
    Ok(results.first(&entry)?.map(|entry| {
        if was_open {
            Closed::Now(Box::new(entry))
        } else {
            Closed::Earlier
        }
    }))
}

/// Cancels the mails of discarded entries, so that neither a retry nor a later release that can read them sends them.
fn cancel_discarded_mails(by: &Attribution<'_>) -> Statement {
    query!("operate/cancel_discarded", now = by.now)
}

/// Adds the statements that give an open entry this state. The handle has the entry if they closed it.
fn close(
    transaction: &mut TransactionBuilder,
    hash: &str,
    state: State,
    mail_id: Option<&str>,
    by: &Attribution<'_>,
) -> Handle<Entry> {
    let state = state.as_str();
    // Write the operator log first, while the entry is still open.
    transaction.add(log_query!("operate/log_close_entry", by, hash, state, mail_id));
    transaction.fetch(query!("operate/close_entry", hash, state, mail_id, now = by.now))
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
    rows_max: usize,
    by: &Attribution<'_>,
) -> Result<Discarded, DatabaseError> {
    let EntryFilter { source, reason } = filter;
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_query!(
        "operate/log_discard_many",
        by,
        source,
        reason,
        rows_max,
        selection = by.selection
    ));
    let hashes = transaction.fetch(query!("operate/discard_many", source, reason, rows_max, now = by.now));
    let more = transaction.fetch(query!("operate/more_quarantined", source, reason));
    transaction.add(cancel_discarded_mails(by));

    let results = transaction.run(database).await?;
    Ok(Discarded {
        hashes: results.all(&hashes)?,
        more: results.one(&more)?,
    })
}
