//! The queries behind `sealpost find`, which searches mails by part of an address, name or subject.
//!
//! SQL matches the words against each mail's *search text*, a normalised copy of those fields. A mail without one is
//! returned with its content, so that the caller can build the text, match it and store it. One page scans a bounded
//! range of sequence numbers (`seq`), newest first.

use serde_json::Map;

use super::operator_log::{Attribution, log_entry};
use super::reveal::LISTED_DATA_BYTES_MAX;
use super::search::{Filter, FoundRow, WINDOW_ROWS};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::search::{UNFOLDED_LETTERS, UNFOLDED_MARKS};
use crate::ports::database::{Database, DatabaseError};

/// A mail that matches (`is_match`), or one without a search text, which the caller must check. It has no `Debug`,
/// because it is personal data.
#[allow(missing_docs, reason = "the fields are the columns of operate/search_text")]
#[derive_with(row)]
pub struct Candidate {
    pub mail: StoredMail,
    pub seq: i64,
    pub is_match: bool,
}

/// Records the search in the operator log, without the words. Returns the lowest `seq` that this page may scan. The
/// page starts just below the `seq` in `before`.
pub async fn log_and_bound_scan(
    database: &impl Database,
    before: i64,
    by: &Attribution<'_>,
) -> Result<i64, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_entry(by, "mails_searched", "mails", "shown"));
    let end = transaction.fetch(query!("operate/window_end", before, window = WINDOW_ROWS));
    transaction.run(database).await?.one(&end)
}

/// Returns the newest candidates down to `lowest_seq`. The scan is read-only, so it does not block sending.
///
/// Each of `words` is a search word in two spellings, such as `muller` and `mueller`. `readable` lists, as JSON, the
/// families (kinds of mail) whose content operators may see.
pub async fn candidates(
    database: &impl Database,
    words: &[[String; 2]],
    readable: &str,
    filter: Filter<'_>,
    lowest_seq: i64,
) -> Result<Vec<Candidate>, DatabaseError> {
    // SQL tests the longest word separately, in both spellings (`longest`, `respelled`), as it is the most selective.
    let longest = words.iter().max_by_key(|[word, _]| word.len());
    let words = Map::from_iter(words.iter().map(|[word, other]| (word.clone(), other.as_str().into())));
    let statement = query!(
        "operate/search_text",
        words = json(&words),
        longest = longest.map(|[word, _]| word.as_str()),
        respelled = longest.map(|[_, other]| other.as_str()),
        readable,
        // These two patterns detect search texts that release 0.4.0 normalised less thoroughly.
        unfolded_letters = UNFOLDED_LETTERS,
        unfolded_marks = UNFOLDED_MARKS,
        lowest_seq,
        data_bytes_max = LISTED_DATA_BYTES_MAX,
        recipient_hash = None::<&str>,
        family = filter.family,
        apps = filter.apps.map(|names| json(&names)),
        state = filter.state,
        from = filter.from,
        until = filter.until,
        before = filter.before,
        rows_max = filter.rows_max
    );
    read_all(database, statement).await
}

/// Stores search texts, each with the `seq` of its mail.
pub async fn store_search_texts(database: &impl Database, texts: &[(i64, String)]) -> Result<(), DatabaseError> {
    TransactionBuilder::repeatable_write()
        .execute(database, query!("operate/keep_search_texts", texts = json(&texts)))
        .await
}

/// Reads the mails in `seqs`. Also returns how far back the search went: the creation time of the first mail at or
/// after `lowest_seq`.
pub async fn read_found(
    database: &impl Database,
    seqs: &[i64],
    lowest_seq: i64,
) -> Result<(Vec<FoundRow>, Option<i64>), DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let mails = transaction.fetch(query!("operate/found_mails", seqs = json(&seqs)));
    let oldest = transaction.fetch(query!("operate/recorded_from", seq = lowest_seq));
    let results = transaction.run(database).await?;
    Ok((results.all(&mails)?, results.first(&oldest)?))
}
