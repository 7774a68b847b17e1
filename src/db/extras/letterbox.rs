//! The letterbox: raw intents that an app wrote in its own transaction, until they are rows of the outbox.

use serde::Serialize;

use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::query::json;
use crate::db::row::row;
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard, Statement};

/// Bytes of letters that one question brings back, unless a single one is longer: an answer escapes them, and a Worker
/// has 128 MB.
const LETTERS_BYTES_MAX: i64 = 2 * 1024 * 1024;

/// A letter as the app wrote it. No `Debug`: it is personal data.
#[derive(Clone)]
pub struct Letter {
    /// The app's id.
    pub id: String,
    /// One intent as JSON, byte by byte: an app may write what is no text, and one such letter would make an answer with
    /// a hundred others unreadable.
    pub intent: Vec<u8>,
    /// Its place in the letterbox.
    pub seq: i64,
    /// How often the app has written it anew.
    pub edits: i64,
}

row!(Letter { id, intent, seq, edits });

/// Letters that were refused because their family was unknown wait again where this version knows it. They had their time
/// since: another version may still be refusing them. `known`: as the relay has it.
pub(in crate::db) fn reopened(known: &str, now: Millis) -> Statement {
    let since = now.get().saturating_sub(REOPENED_AFTER_MS);
    query!("extras/reopen_letters", known_templates = known, refused_until = since)
}

/// How long a refused letter rests before another version may look at it, in ms: as for rows of unknown families.
const REOPENED_AFTER_MS: i64 = 600_000;

/// A row where letters wait.
pub(in crate::db) fn any() -> Statement {
    query!("extras/any_letter")
}

/// "What has been put into the letterbox?" The oldest first.
///
/// # Errors
/// [`DatabaseError`].
pub async fn waiting(database: &impl Database, rows_max: i64) -> Result<Vec<Letter>, DatabaseError> {
    read_all(
        database,
        query!(
            "extras/waiting_letters",
            rows_max = rows_max,
            bytes_max = LETTERS_BYTES_MAX
        ),
    )
    .await
}

/// "These letters, where they are not adopted yet." Refused ones too: another version may understand them.
///
/// # Errors
/// [`DatabaseError`].
pub async fn named(database: &impl Database, ids: &[&str]) -> Result<Vec<Letter>, DatabaseError> {
    read_all(
        database,
        query!("extras/named_letters", ids = json(&ids), bytes_max = LETTERS_BYTES_MAX),
    )
    .await
}

/// A letter that became an intent.
#[derive(Clone, Debug, Serialize)]
pub struct Understood<'a> {
    /// The letter.
    pub letter: &'a str,
    /// The position of its intent in the list.
    pub position: usize,
}

/// A letter that cannot be one.
#[derive(Clone, Debug, Serialize)]
pub struct Refused<'a> {
    /// The letter.
    pub letter: &'a str,
    /// Why: a code.
    pub code: &'static str,
}

/// "Adopt these, and park those." The transaction of the intake, but for a known key with another meaning, which refuses its own
/// letter alone. Returns the rows of the intents, in their order, and the letters that became one; `None` where one of the
/// letters is no longer as it was `seen`, because the app wrote it anew or took it out, or an operator discarded it, and nothing
/// was written.
///
/// Repeatable, as the intake is: a letter that was adopted or refused meanwhile stays as it is. Two who adopt one letter
/// at once record one fact under one key.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn adopt(
    database: &impl Database,
    seen: &[Letter],
    intents: &[NewIntent],
    understood: &[Understood<'_>],
    refused: &[Refused<'_>],
    now: Millis,
) -> Result<Option<(Vec<RecordedIntent>, Vec<String>)>, DatabaseError> {
    let (list, letters) = (json(&intents), json(&understood));
    let seen: Vec<_> = seen
        .iter()
        .map(|letter| serde_json::json!([letter.id, letter.seq, letter.edits]))
        .collect();
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.guard(NOT_AS_SEEN, query!("extras/letters_not_as_seen", seen = json(&seen)));
    let recording = Recording::new(intents, now, Options::default());
    recording.insert(&mut transaction);
    transaction.add(query!(
        "extras/contradicted_letters",
        intents = &list,
        letters = &letters,
        now = now
    ));
    let adopted = transaction.fetch(query!(
        "extras/adopt_letters",
        intents = list,
        letters = letters,
        now = now
    ));
    transaction.add(query!("extras/refuse_letters", refused = json(&refused), now = now));
    match recording.commit(transaction, database).await {
        Ok((recorded, results)) => Ok(Some((recorded, results.all(&adopted)?))),
        Err(error) if error.refused_by() == Some(NOT_AS_SEEN) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Refuses the adoption if a letter has changed since it was read.
const NOT_AS_SEEN: Guard = Guard("letters_not_as_seen");
