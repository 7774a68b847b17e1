//! The letterbox: raw intents that an app wrote in its own transaction, until they are rows of the outbox.

use serde::Serialize;

use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard, Statement};

/// The most bytes of letters that one read returns, unless a single letter is longer. The response escapes them, and a
/// Worker has 128 MB.
const LETTERBOX_BYTES_MAX: i64 = 2 * 1024 * 1024;

/// A letter as the app wrote it. It has no `Debug`, because it is personal data.
#[derive(Clone)]
#[derive_with(row)]
pub struct LetterboxRow {
    /// The app's id.
    pub id: String,
    /// One intent as JSON. It is read as bytes, because an app may write invalid text, and one such letter would make
    /// the whole response unreadable.
    pub intent: Vec<u8>,
    /// Its place in the letterbox.
    pub seq: i64,
    /// How often the app has written it anew.
    pub edits: i64,
    /// When the app wrote it, by the app's clock (Unix ms).
    pub created_at: i64,
}

/// Reopens letters that were refused because their family was unknown, if this version knows it. They rest first,
/// because another version may still be refusing them. `known` is the relay's `known_templates`.
pub(in crate::db) fn reopened(known: &str, now: Millis) -> Statement {
    let since = now.get().saturating_sub(REOPENED_AFTER_MS);
    query!("letterbox/reopen_rows", known_templates = known, refused_until = since)
}

/// How long a refused letter rests before another version may look at it, in ms. Dead letters of unknown families rest
/// as long.
const REOPENED_AFTER_MS: i64 = 600_000;

/// The statement that returns a row if letters wait.
pub(in crate::db) fn any() -> Statement {
    query!("letterbox/any_row")
}

/// Reads the waiting letters, the oldest first.
pub async fn waiting(database: &impl Database, rows_max: i64) -> Result<Vec<LetterboxRow>, DatabaseError> {
    read_all(
        database,
        query!(
            "letterbox/waiting_rows",
            rows_max = rows_max,
            bytes_max = LETTERBOX_BYTES_MAX
        ),
    )
    .await
}

/// Reads those of these letters that are not adopted yet. Refused ones are included, because this version may
/// understand them.
pub async fn named(database: &impl Database, ids: &[&str]) -> Result<Vec<LetterboxRow>, DatabaseError> {
    read_all(
        database,
        query!(
            "letterbox/named_rows",
            ids = json(&ids),
            bytes_max = LETTERBOX_BYTES_MAX
        ),
    )
    .await
}

/// A letter that became an intent.
#[derive(Clone, Debug, Serialize)]
pub struct Understood<'a> {
    /// The letter.
    #[serde(rename = "letter")]
    pub letterbox_row: &'a str,
    /// The position of its intent in the list.
    pub position: usize,
}

/// A letter that cannot become an intent.
#[derive(Clone, Debug, Serialize)]
pub struct Refused<'a> {
    /// The letter.
    #[serde(rename = "letter")]
    pub letterbox_row: &'a str,
    /// Why: a code.
    pub code: &'static str,
}

/// Records the understood letters as mails, and parks the refused ones. Unlike in a plain intake, a known key with
/// another meaning refuses only its own letter. Returns the mails in the order of the intents, and the ids of the
/// adopted letters. Returns `None` and writes nothing if a letter is not as it was `seen`: the app has rewritten or
/// removed it, or an operator has discarded it.
///
/// Repeatable, as the intake is: a letter that was adopted or refused meanwhile stays as it is. Two Workers that adopt
/// one letter at once record one mail under one key.
pub async fn adopt(
    database: &impl Database,
    seen: &[LetterboxRow],
    intents: &[NewIntent],
    understood: &[Understood<'_>],
    refused: &[Refused<'_>],
    now: Millis,
) -> Result<Option<(Vec<RecordedIntent>, Vec<String>)>, DatabaseError> {
    let (list, letterbox_rows) = (json(&intents), json(&understood));
    let seen: Vec<_> = seen
        .iter()
        .map(|letterbox_row| serde_json::json!([letterbox_row.id, letterbox_row.seq, letterbox_row.edits]))
        .collect();
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.guard(NOT_AS_SEEN, query!("letterbox/rows_not_as_seen", seen = json(&seen)));
    let recording = Recording::new(intents, now, Options::default());
    recording.insert(&mut transaction);
    transaction.add(query!(
        "letterbox/contradicted_rows",
        intents = &list,
        letters = &letterbox_rows,
        now = now
    ));
    let adopted = transaction.fetch(query!(
        "letterbox/adopt_rows",
        intents = list,
        letters = letterbox_rows,
        now = now
    ));
    transaction.add(query!("letterbox/refuse_rows", refused = json(&refused), now = now));
    match recording.commit(transaction, database).await {
        Ok((recorded, results)) => Ok(Some((recorded, results.all(&adopted)?))),
        Err(error) if error.refused_by() == Some(NOT_AS_SEEN) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Refuses the adoption if a letter has changed since it was read.
const NOT_AS_SEEN: Guard = Guard("letters_not_as_seen");
