//! Replays: what a backlog comes to, item by item, before it is recorded, while it is, and afterwards.

use libsql::Value;

use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::row::row;
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::intent::ReplayMode;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Where rows come from that no ordinary producer brings.
#[derive(Clone, Copy, Debug)]
pub struct Replay<'a> {
    /// The name of the replay.
    pub batch: &'a str,
    /// What it does with new facts.
    pub mode: ReplayMode,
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
    let is_backfill = replay.mode == ReplayMode::Backfill;
    let options = Options {
        replay_batch: Some(replay.batch),
        // Facts that another system has sent are no mails that were held back, so they are not counted.
        skips_tallies: is_backfill,
        ..Options::default()
    };
    let recording = Recording::new(intents, now, options);
    let mut transaction = TransactionBuilder::repeatable_write();
    recording.insert(&mut transaction);
    if is_backfill {
        transaction.add(query!(
            "extras/ended_elsewhere",
            intents = recording.identities(),
            now = now
        ));
    }
    transaction.add(query!(
        "extras/replay_line",
        intents = recording.identities(),
        batch = replay.batch,
        mode = replay.mode.as_str(),
        now = now
    ));
    let (recorded, _) = recording.commit(transaction, database).await?;
    Ok(recorded)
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
    read_all(database, query!("extras/foresee", intents = list, now = now)).await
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
    read_all(database, query!("extras/replay_totals", batch = batch)).await
}

/// "Which replays were there?" The newest first, an entry for each mode; of the last so many requests alone.
///
/// # Errors
/// [`DatabaseError`].
pub async fn latest(database: &impl Database) -> Result<Vec<Totals>, DatabaseError> {
    let statement = query!("extras/latest_replays", requests_max = REQUESTS_MAX);
    read_all(database, statement).await
}

/// Requests that the list of replays looks back over: a backlog of half a million facts.
const REQUESTS_MAX: i64 = 1_000;
