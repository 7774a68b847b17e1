//! Intake's one round trip: the intents, their keys, their letters and their first events, or nothing of them.

use std::sync::Arc;

use libsql::Value;
use serde::Serialize;

use super::identities::identities;
use super::revisions::{self, RevisionKey};
use super::{send_secrets, tallies};
use crate::db::extras::replays::Replay;
use crate::db::guard::{guarded, schema_guard};
use crate::db::lists::lists;
use crate::db::query::json;
use crate::db::row::{row, rows_at};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat, Rows, Statement, Transaction};

/// A row to insert, with the keys that any accepted secret makes of it.
#[derive(Clone, Debug, Serialize)]
pub struct NewIntent {
    /// The id it gets if it is new.
    pub id: String,
    /// Its family.
    pub family: String,
    /// Its template, unless its content is ready.
    pub template: Option<&'static str>,
    /// The producer's revision.
    pub revision: u32,
    /// Of its meaning, by the first secret.
    pub fingerprint: String,
    /// The encoding of the fingerprint.
    pub fingerprint_version: u32,
    /// The secret of the fingerprint.
    pub fingerprint_secret_id: String,
    /// By a secret of its own.
    pub recipient_hash: String,
    /// By the same secret: which domain it goes to.
    pub domain_hash: String,
    /// The family's, 0 to 9; 0 goes first.
    pub priority: u8,
    /// True where the relay admits it to the queue.
    pub bulk: bool,
    /// Goes to the provider.
    pub idempotency_key: String,
    /// `pending`, `shadowed` for a family in shadow mode, or `expired` where its window lets it go out never.
    pub status: Status,
    /// Why it is in that state.
    pub cause: &'static str,
    /// Its first reservation: when the relay may look (Unix ms). Absent for a row that is settled.
    pub relay_at: Option<i64>,
    /// True where the intake itself publishes it.
    pub publish_count: u8,
    /// Not before (Unix ms).
    pub not_before: Option<i64>,
    /// Not at or after (Unix ms).
    pub not_after: Option<i64>,
    /// The letter as JSON. It travels in a list of its own.
    #[serde(skip)]
    pub letter: Arc<str>,
    /// Its length, with that of its attachments.
    pub letter_bytes: usize,
    /// The attachments as JSON, in their order. They travel in lists of their own.
    #[serde(skip)]
    pub attachments: Arc<[String]>,
    /// One per accepted secret.
    pub keys: Vec<NewKey>,
    /// Hash of the caller's name of this send.
    pub send_id: Option<String>,
    /// The fact without its revision, one per accepted secret; empty where its mail can have no secret.
    pub facts: Vec<String>,
    /// The codes and links of its letter as canonical JSON.
    pub secret: Option<String>,
    /// How often the request says the very same once more.
    pub copies: u32,
    /// 1: the request states the fact before. It is answered, and never recorded.
    pub again: bool,
    /// 1: it gives that fact another meaning there.
    pub contradicts: bool,
}

/// One secret's view of an intent.
#[derive(Clone, Debug, Serialize)]
pub struct NewKey {
    /// The business key.
    pub key: String,
    /// The secret that made it.
    pub secret_id: String,
    /// The fingerprint by the same secret.
    pub fingerprint: String,
}

/// Where an intent ended up: in a new row, or in the one that was there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedIntent {
    /// Its position in the request.
    pub position: usize,
    /// The row.
    pub id: String,
    /// Its place in the order of publication.
    pub seq: i64,
    /// Its state now.
    pub status: Status,
    /// 1: its key is known; 0: only the name of its send is, and the fact itself has no row.
    pub by_key: bool,
    /// 1: its key is known with another meaning. Seen in replays alone; an intake writes nothing then.
    pub changed: bool,
    /// Whose codes and links its letter has: `stored` for the request's own, `reused` for those of an earlier one.
    pub secret: Option<String>,
}

row!(RecordedIntent {
    position,
    id,
    seq,
    status,
    by_key,
    changed,
    secret,
});

/// What became of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Recorded {
    /// Every intent has its row.
    Committed(Vec<RecordedIntent>),
    /// A known key came with another meaning; nothing was written.
    MeaningConflict,
    /// This guard of the business rows refused it; nothing was written.
    Refused(usize),
}

/// The position of the statement that refuses another meaning under a known key, and of the first guard of business rows.
const MEANING_AT: usize = 1;

/// "Record these." One batch of set statements; a fixed number, whatever the number of intents, and one more for
/// every two megabytes of letters, and of attachments.
///
/// Repeatable: the ids are chosen before, rows and keys are inserted only where no key is known, and the answer is read
/// back by key, so that a second run finds the rows of the first under the same ids.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn record(
    database: &impl Database,
    intents: &[NewIntent],
    revisions: &[RevisionKey],
    now: Millis,
) -> Result<Recorded, DatabaseError> {
    let (recorded, _) = record_with(database, intents, now, Beside::Revisions(revisions)).await?;
    Ok(recorded)
}

/// What stands or falls with the intents of a transaction.
pub(in crate::db) enum Beside<'a> {
    /// The end of revisions that are replaced, if any; a known key with another meaning refuses the whole.
    Revisions(&'a [RevisionKey]),
    /// A line in the list of replays; a known key with another meaning keeps back its own intent alone.
    Replay(&'a Replay<'a>),
    /// Business rows.
    Business(Business),
}

/// Business rows, and what has to be true of them. A key that is known is known, whatever its letter says: the guard
/// compares what was asked for.
pub(in crate::db) struct Business {
    /// Each breaks the transaction where something is not as it has to be.
    pub(in crate::db) guards: Vec<Statement>,
    /// Run once the intents have their rows and keys; each writes once, however often it runs.
    pub(in crate::db) rows: Vec<Statement>,
    /// Whether a lost answer is asked again.
    pub(in crate::db) repeat: Repeat,
}

/// The transaction of every recording. A replay keeps back what is known with another meaning, item by item; everything
/// else is refused as a whole. Returns what the statements of business rows returned, too.
pub(in crate::db) async fn record_with(
    database: &impl Database,
    intents: &[NewIntent],
    now: Millis,
    beside: Beside<'_>,
) -> Result<(Recorded, Vec<Rows>), DatabaseError> {
    #[derive(Serialize)]
    struct Letter<'a> {
        id: &'a str,
        letter: &'a str,
    }
    #[derive(Serialize)]
    struct Attached<'a> {
        id: &'a str,
        position: usize,
        body: &'a str,
    }
    let list = identities(intents);
    let recorded = || intents.iter().filter(|intent| !intent.again);
    let letters = lists(
        recorded()
            .filter(|intent| !intent.letter.is_empty())
            .map(|intent| Letter {
                id: &intent.id,
                letter: &intent.letter,
            }),
    );
    let attached = recorded().flat_map(|intent| {
        let bodies = intent.attachments.iter().enumerate();
        bodies.map(|(position, body)| Attached {
            id: &intent.id,
            position,
            body,
        })
    });
    let mut statements = vec![schema_guard()];
    let mut replaced = Vec::new();
    let (replay, business, repeat) = match beside {
        Beside::Revisions(keys) => {
            replaced = revisions::statements(keys, now);
            statements.push(query!("intake/refuse_other_meaning", intents = &list));
            (None, None, Repeat::Safe)
        }
        Beside::Replay(replay) => (Some(replay), None, Repeat::Safe),
        Beside::Business(business) => {
            statements.extend(business.guards);
            (None, Some(business.rows), business.repeat)
        }
    };
    let (guards_end, has_business) = (statements.len(), business.is_some());
    let batch = replay.map_or(Value::Null, |replay| Value::Text(replay.batch.to_owned()));
    statements.extend([
        query!(
            "intake/record_mails",
            intents = json(&intents),
            now = now,
            replay = &batch
        ),
        query!("intake/record_keys", intents = &list),
    ]);
    statements.extend(
        letters
            .into_iter()
            .map(|letters| query!("intake/record_letters", letters = letters)),
    );
    statements.extend(
        lists(attached)
            .into_iter()
            .map(|attached| query!("intake/record_attachments", attachments = attached)),
    );
    // Before the secrets: a correction need not repeat the link of a mail that never goes out.
    statements.extend(replaced);
    statements.extend(send_secrets::statements(intents, &list));
    statements.extend(tallies::count(&list, now, replay));
    statements.extend(replay.and_then(|replay| replay.ended_elsewhere(&list, now)));
    statements.extend(replay.map(|replay| replay.line(&list, now)));
    let business_at = statements.len();
    statements.extend(business.into_iter().flatten());
    let read_back_at = statements.len();
    statements.push(query!("intake/recorded", intents = list, replay = batch));
    let transaction = Transaction {
        mode: Mode::Write,
        repeat,
        statements,
    };
    match database.run(transaction).await {
        Ok(results) => {
            let business = results.get(business_at..read_back_at).unwrap_or_default().to_vec();
            Ok((Recorded::Committed(rows_at(&results, read_back_at)?), business))
        }
        Err(DatabaseError::Constraint { statement })
            if has_business && (MEANING_AT..guards_end).contains(&statement) =>
        {
            Ok((Recorded::Refused(statement.saturating_sub(MEANING_AT)), Vec::new()))
        }
        Err(DatabaseError::Constraint { statement: MEANING_AT }) if replay.is_none() && !has_business => {
            Ok((Recorded::MeaningConflict, Vec::new()))
        }
        Err(error) => Err(guarded(error)),
    }
}
