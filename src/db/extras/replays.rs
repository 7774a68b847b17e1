//! Replays: what a backlog comes to, item by item, before it is recorded, while it is, and afterwards.

use libsql::Value;

use crate::db::guard::guarded;
use crate::db::intake::record::{Beside, NewIntent, Recorded, RecordedIntent, record_with};
use crate::db::row::{row, rows_at};
use crate::mail::intent::ReplayMode;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement, Transaction};

/// Where rows come from that no ordinary producer brings.
#[derive(Clone, Copy, Debug)]
pub struct Replay<'a> {
    /// The name of the replay.
    pub batch: &'a str,
    /// What it does with new facts.
    pub mode: ReplayMode,
}

impl Replay<'_> {
    /// The line of the request in the list of replays.
    pub(in crate::db) fn line(&self, list: &Value, now: Millis) -> Statement {
        query!(
            "extras/replay_line",
            intents = &list,
            batch = self.batch,
            mode = self.mode.as_str(),
            now = now
        )
    }

    /// What ends because another system has sent it; nothing where these are to be sent here.
    pub(in crate::db) fn ended_elsewhere(&self, list: &Value, now: Millis) -> Option<Statement> {
        match self.mode {
            ReplayMode::Backfill => Some(query!("extras/ended_elsewhere", intents = &list, now = now)),
            ReplayMode::Send => None,
        }
    }
}

/// "Record what is new of these, and say of each what it is." The transaction of the intake, but for a known key with
/// another meaning, which keeps back its own intent alone.
///
/// Repeatable, as the intake is.
///
/// # Errors
/// [`DatabaseError`], as for the intake.
pub async fn record_replay(
    database: &impl Database,
    intents: &[NewIntent],
    now: Millis,
    replay: &Replay<'_>,
) -> Result<Vec<RecordedIntent>, DatabaseError> {
    match record_with(database, intents, now, Beside::Replay(replay)).await? {
        (Recorded::Committed(recorded), _) => Ok(recorded),
        // Nothing in this transaction refuses it.
        (Recorded::MeaningConflict | Recorded::Refused(_), _) => Err(DatabaseError::Shape),
    }
}

/// What one intent of a replay would come to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Foreseen {
    /// Its position in the list.
    pub position: usize,
    /// The row that its key, or its send's name, finds.
    pub id: Option<String>,
    /// Where that row stands.
    pub status: Option<Status>,
    /// 1: the key is known with another meaning.
    pub changed: bool,
    /// 1: a suppression of its recipient is in force.
    pub suppressed: bool,
}

row!(Foreseen {
    position,
    id,
    status,
    changed,
    suppressed,
});

/// "What would these come to?" It writes nothing.
///
/// # Errors
/// [`DatabaseError`].
pub async fn foresee(
    database: &impl Database,
    intents: &[NewIntent],
    now: Millis,
) -> Result<Vec<Foreseen>, DatabaseError> {
    let list = Value::Text(serde_json::json!(intents).to_string());
    let results = database
        .run(Transaction::read(vec![query!(
            "extras/foresee",
            intents = list,
            now = now
        )]))
        .await
        .map_err(guarded)?;
    rows_at(&results, 0)
}

/// What the requests of one replay came to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Totals {
    /// The name of the replay.
    pub batch: String,
    /// `send` or `backfill`.
    pub mode: String,
    /// Requests.
    pub requests: i64,
    /// Facts that were new.
    pub fresh: i64,
    /// Facts that were known.
    pub known: i64,
    /// Facts that were known with another meaning.
    pub changed: i64,
    /// The first request (Unix ms).
    pub first_at: i64,
    /// The last one (Unix ms).
    pub last_at: i64,
}

row!(Totals {
    batch,
    mode,
    requests,
    fresh,
    known,
    changed,
    first_at,
    last_at,
});

/// "What did this replay come to?" One entry for each mode that it was run in.
///
/// # Errors
/// [`DatabaseError`].
pub async fn totals(database: &impl Database, batch: &str) -> Result<Vec<Totals>, DatabaseError> {
    let results = database
        .run(Transaction::read(vec![query!("extras/replay_totals", batch = batch)]))
        .await
        .map_err(guarded)?;
    rows_at(&results, 0)
}

/// "Which replays were there?" The newest first, an entry for each mode; of the last so many requests alone.
///
/// # Errors
/// [`DatabaseError`].
pub async fn latest(database: &impl Database) -> Result<Vec<Totals>, DatabaseError> {
    let statement = query!("extras/latest_replays", requests_max = REQUESTS_MAX);
    let results = database
        .run(Transaction::read(vec![statement]))
        .await
        .map_err(guarded)?;
    rows_at(&results, 0)
}

/// Requests that the list of replays looks back over: a backlog of half a million facts.
const REQUESTS_MAX: i64 = 1_000;
