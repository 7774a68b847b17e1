//! Where input goes that nobody understood, until somebody decides.

use libsql::Value;
use serde::Serialize;

use super::operator_log::Attribution;
use crate::db::guard::{guarded, schema_guard};
use crate::db::row::{FromRow, Row, row, rows_at, words};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement, Transaction};

/// Something that nobody understood.
#[derive(Clone, Debug, Serialize)]
pub struct UnreadableInput {
    /// SHA-256 of source, reason and whole body, in hex: the same input twice is one entry.
    pub hash: String,
    /// Where it came from: a code of ours.
    pub source: &'static str,
    /// Why it was not understood: a code of ours.
    pub reason: &'static str,
    /// Where it came from more exactly, where that is known: a row's id, an event's id.
    pub origin: Option<String>,
    /// The raw body, cut to a limit. May hold personal data.
    pub body: String,
    /// The length of the whole body in bytes.
    pub body_bytes: usize,
}

/// "Keep these for a person." One statement for all. What was decided before is asked again.
///
/// Repeatable: the counter of sightings may then count one sighting twice, and nothing depends on it.
///
/// # Errors
/// [`DatabaseError`]; then the input must not be acknowledged. `SchemaMismatch` where program and schema do not fit:
/// the program that does may well understand the input.
pub async fn park(database: &impl Database, parked: &[UnreadableInput], now: Millis) -> Result<(), DatabaseError> {
    let list = Value::Text(serde_json::json!(parked).to_string());
    database
        .run(Transaction::repeatable_write(vec![
            schema_guard(),
            query!("operate/park", parked = list, now = now),
        ]))
        .await
        .map(|_| ())
        .map_err(guarded)
}

/// Where an entry stands. The words are those of the database column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// It waits for a person.
    Parked,
    /// It was understood after all.
    Replayed,
    /// A person has decided that it is not needed.
    Discarded,
}

impl State {
    /// The state of this name.
    pub fn of(text: &str) -> Option<Self> {
        match text {
            "parked" => Some(Self::Parked),
            "replayed" => Some(Self::Replayed),
            "discarded" => Some(Self::Discarded),
            _ => None,
        }
    }

    /// The word in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Parked => "parked",
            Self::Replayed => "replayed",
            Self::Discarded => "discarded",
        }
    }
}

words!(State);

/// An entry without its body.
#[derive(Clone, Debug)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of parking, documented in the migrations"
)]
pub struct Entry {
    pub hash: String,
    pub source: String,
    pub reason: String,
    pub origin: Option<String>,
    pub body_bytes: usize,
    /// True where there was a body that is no longer kept.
    pub body_gone: bool,
    pub times: i64,
    pub first_seen_at: i64,
    pub last_seen_at: i64,
    pub state: State,
    pub closed_at: Option<i64>,
}

row!(Entry {
    hash,
    source,
    reason,
    origin,
    body_bytes,
    body_gone,
    times,
    first_seen_at,
    last_seen_at,
    state,
    closed_at
});

/// An entry with its body. No `Debug`: the body may hold personal data.
#[derive(Clone)]
pub struct Whole {
    /// The entry.
    pub entry: Entry,
    /// What is kept of the input.
    pub body: String,
}

impl FromRow for Whole {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        Ok(Self {
            entry: Entry::from_row(row)?,
            body: String::from_utf8_lossy(&row.get::<Vec<u8>>("body")?).into_owned(),
        })
    }
}

/// "What waits for a person?" By first sighting and hash, after that of the page before. Or what has been decided: by
/// the time of that and hash.
///
/// # Errors
/// [`DatabaseError`].
pub async fn list(
    database: &impl Database,
    state: State,
    after: Option<(i64, &str)>,
    rows_max: i64,
) -> Result<Vec<Entry>, DatabaseError> {
    let (at, hash) = after.unwrap_or((i64::MIN, ""));
    let statement = match state {
        State::Parked => query!("operate/parked", after = at, hash = hash, rows_max = rows_max),
        State::Replayed | State::Discarded => {
            query!(
                "operate/parked_before",
                after = at,
                hash = hash,
                rows_max = rows_max,
                state = state.as_str()
            )
        }
    };
    let results = database
        .run(Transaction::read(vec![statement]))
        .await
        .map_err(guarded)?;
    rows_at(&results, 0)
}

/// "What is in this one?" The only question that brings a body back, besides a replay; it is written down.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn show(
    database: &impl Database,
    hash: &str,
    order: &Attribution<'_>,
) -> Result<Option<Whole>, DatabaseError> {
    let results = database
        .run(Transaction::write(vec![
            schema_guard(),
            query!(
                "operate/parking_line",
                hash = hash,
                now = order.now,
                operator = order.operator,
                action = "parking_shown",
                result = "shown",
                note = order.note
            ),
            whole_of(hash),
        ]))
        .await
        .map_err(guarded)?;
    Ok(rows_at(&results, 2)?.into_iter().next())
}

/// "What was it, before it is replayed?"
///
/// # Errors
/// [`DatabaseError`].
pub async fn whole(database: &impl Database, hash: &str) -> Result<Option<Whole>, DatabaseError> {
    let results = database
        .run(Transaction::read(vec![whole_of(hash)]))
        .await
        .map_err(guarded)?;
    Ok(rows_at(&results, 0)?.into_iter().next())
}

pub(in crate::db) fn whole_of(hash: &str) -> Statement {
    query!("operate/parked_whole", hash = hash)
}

/// "This is read again": written down before it is, for an entry that its own source closes.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn note_replay(database: &impl Database, hash: &str, order: &Attribution<'_>) -> Result<(), DatabaseError> {
    let line = query!(
        "operate/parking_line",
        hash = hash,
        now = order.now,
        operator = order.operator,
        action = "parking_replayed",
        result = "read_again",
        note = order.note
    );
    database
        .run(Transaction::write(vec![schema_guard(), line]))
        .await
        .map_err(guarded)?;
    Ok(())
}

/// "This was an envelope of ours after all, and it points to this row." A row that waits is due for the relay as soon as
/// its own times allow; a claimed or a settled one stays. Returns the entry where there is such a row, and where the
/// entry was still open.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn replay_envelope(
    database: &impl Database,
    hash: &str,
    outbox_id: &str,
    order: &Attribution<'_>,
) -> Result<Option<Entry>, DatabaseError> {
    let results = database
        .run(Transaction::write(vec![
            schema_guard(),
            query!(
                "operate/replayed_line",
                hash = hash,
                now = order.now,
                operator = order.operator,
                action = "parking_replayed",
                result = State::Replayed.as_str(),
                note = order.note,
                id = outbox_id
            ),
            query!("operate/bring", id = outbox_id, now = order.now, hash = hash),
            query!("operate/replayed", hash = hash, now = order.now, id = outbox_id),
        ]))
        .await
        .map_err(guarded)?;
    Ok(rows_at(&results, 3)?.into_iter().next())
}

/// "This was understood after all, and its effects are written." Returns the entry where it was still open.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn understood(
    database: &impl Database,
    hash: &str,
    order: &Attribution<'_>,
) -> Result<Option<Entry>, DatabaseError> {
    let results = database
        .run(Transaction::write(vec![
            schema_guard(),
            query!(
                "operate/understood_line",
                hash = hash,
                now = order.now,
                operator = order.operator,
                action = "parking_replayed",
                result = State::Replayed.as_str(),
                note = order.note
            ),
            query!("operate/understood", hash = hash, now = order.now),
        ]))
        .await
        .map_err(guarded)?;
    Ok(rows_at(&results, 2)?.into_iter().next())
}
