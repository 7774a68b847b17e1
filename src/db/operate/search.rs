//! The queries behind an operator's searches for mails.
//!
//! - `sealpost find --exact` finds mails by an exact address, id or deduplication key (`find`), or lists the `newest`.
//! - `sealpost find` also searches by part of an address, name or subject (`candidates`). SQL matches the words against
//!   each mail's *search text*, a normalised copy of those fields. A mail without one is returned with its content, so
//!   that the caller can build the text, match it and store it.
//!
//! Where no index helps, one page scans a bounded range of sequence numbers (`seq`), newest first.

use serde_json::Map;

use super::message::LISTED_DATA_BYTES_MAX;
use super::operator_log::{Attribution, log_entry};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::{TransactionBuilder, read_all, read_if_spare};
use crate::mail::recipient_results::RecipientResults;
use crate::mail::row_budget::{Rank, RowCount};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};
use crate::provider;

/// How many mails one page scans at most. The filters have no indexes, because each index would add a write to every
/// mail.
const WINDOW_ROWS: i64 = 100_000;
/// What a scan takes for each mail, and the storing of a search text.
const SCANNED_MAIL: RowCount = RowCount::new(0, 3);
const STORED_TEXT: RowCount = RowCount::new(1, 5);

/// One mail.
#[derive_with(row)]
pub struct FoundRow {
    /// The mail's id.
    pub id: String,
    /// Its sequence number, which is also the page cursor.
    pub seq: i64,
    /// Its family.
    pub family: String,
    /// The reason code for its current state.
    pub cause: String,
    /// When it was recorded (Unix ms).
    pub created_at: i64,
    /// When it reached a final state (Unix ms).
    pub settled_at: Option<i64>,
    /// The id of the original, if an operator sent this mail in its place.
    pub resend_of: Option<String>,
    /// The outcome for each recipient. `newest` fills in only the overall status and delivery.
    pub outcomes: RecipientResults,
}

/// The filters and the position of one page.
#[derive(Clone, Copy, Debug)]
pub struct Filter<'a> {
    /// Only this family.
    pub family: Option<&'a str>,
    /// Only mails of one app, given by all the names under which its mails are stored.
    pub apps: Option<&'a [String]>,
    /// Only mails in this state, such as `delivered` or `bounced`.
    pub state: Option<&'a str>,
    /// Only mails with this bounce type, such as `mailbox_full`.
    pub bounce_type: Option<&'a str>,
    /// Recorded at or after this time.
    pub from: Millis,
    /// Recorded at or before this time.
    pub until: Millis,
    /// With a lower `seq` than this.
    pub before: i64,
    /// The maximum number of mails.
    pub rows_max: i64,
}

impl Filter<'_> {
    const fn skips_mails(&self) -> bool {
        let has_period = self.from.get() > 0 || self.until.get() < i64::MAX;
        has_period || self.family.is_some() || self.apps.is_some() || self.state.is_some() || self.bounce_type.is_some()
    }
}

/// The mails that one page of a text search covers.
#[derive(Clone, Copy, Debug)]
pub struct ScanRange {
    /// The oldest of them.
    pub lowest_seq: i64,
    /// Up to this `seq`, only mails with content are read.
    pruned_until: i64,
    /// About how many are read.
    mails: i64,
}

/// Like `query!`, for a statement that lists a page of mails. The fields of a [`Filter`] become further parameters.
macro_rules! filtered_query {
    ($file:literal, $filter:ident, $($arguments:tt)*) => {
        query!(
            $file,
            $($arguments)*,
            family = $filter.family,
            apps = $filter.apps.map(|names| json(&names)),
            state = $filter.state,
            bounce_type = $filter.bounce_type,
            from = $filter.from,
            until = $filter.until,
            before = $filter.before,
            rows_max = $filter.rows_max
        )
    };
}

/// Every interpretation of the operator's search text. A mail is found if it matches any of them.
pub struct SearchTerms<'a> {
    /// The Sealpost mail ids in the text.
    pub ids: &'a [String],
    /// The text in each form in which it may be the provider's id.
    pub provider_ids: &'a [String],
    /// The families that operators may read, as a JSON array. `keys` find only their mails, because a key may be derived
    /// from a one-time code, and a match would confirm a guess.
    pub readable: &'a str,
    /// The recipient's hash, if the text is an address or such a hash.
    pub recipient_hash: Option<&'a str>,
    /// The hashed deduplication keys that the text could stand for.
    pub keys: Vec<String>,
}

/// Returns the matching mails, newest first.
pub async fn find(
    database: &impl Database,
    terms: &SearchTerms<'_>,
    filter: Filter<'_>,
) -> Result<Vec<FoundRow>, DatabaseError> {
    let statement = filtered_query!(
        "operate/find_mails",
        filter,
        ids = json(&terms.ids),
        texts = json(&terms.provider_ids),
        readable = terms.readable,
        providers = json(&provider::ALL.map(|provider| provider.name())),
        recipient_hash = terms.recipient_hash,
        keys = json(&terms.keys)
    );
    read_all(database, statement).await
}

/// Returns the newest matching mails, and the cursor at the end of the scanned range. The cursor is `None` if there are
/// no older mails.
pub async fn newest(
    database: &impl Database,
    filter: Filter<'_>,
) -> Result<(Vec<FoundRow>, Option<i64>), DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    if filter.skips_mails() {
        transaction.can_wait(Rank::Optional, SCANNED_MAIL.times(az::saturating_cast(WINDOW_ROWS)));
    }
    let mails = transaction.fetch(filtered_query!(
        "operate/newest_mails",
        filter,
        window = WINDOW_ROWS,
        recipient_hash = None::<&str>
    ));
    let end = transaction.fetch::<i64>(query!(
        "operate/window_end",
        before = filter.before,
        window = WINDOW_ROWS
    ));
    let results = transaction.run(database).await?;
    // Sequence numbers start at 1, so a range that reaches 1 has covered the oldest mail.
    Ok((results.all(&mails)?, results.first(&end)?.filter(|seq| *seq > 1)))
}

/// A mail that matches (`is_match`), or one without a search text, which the caller must check. It has no `Debug`,
/// because it is personal data.
#[derive_with(row)]
pub struct Candidate {
    /// The mail. Its content is loaded only if it has no search text.
    pub mail: StoredMail,
    /// Its sequence number.
    pub seq: i64,
    /// True if SQL has found all the words in its search text.
    pub is_match: bool,
}

/// Records the search in the operator log, without the words. Returns the range that this page may scan. The
/// page starts just below the `seq` in `before`.
pub async fn log_and_bound_scan(
    database: &impl Database,
    before: i64,
    by: &Attribution<'_>,
) -> Result<ScanRange, DatabaseError> {
    #[derive_with(row)]
    struct Contents {
        pruned_until: i64,
        newest: i64,
    }
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_entry(by, "mails_searched", "mails", "shown"));
    let end = transaction.fetch(query!("operate/window_end", before, window = WINDOW_ROWS));
    let contents = transaction.fetch(query!("operate/pruned_until"));
    let results = transaction.run(database).await?;
    let Contents { pruned_until, newest } = results.one(&contents)?;
    let end: i64 = results.one(&end)?;
    Ok(ScanRange {
        lowest_seq: if end <= pruned_until { 1 } else { end },
        pruned_until,
        mails: newest.saturating_sub(pruned_until).clamp(1, WINDOW_ROWS),
    })
}

/// Returns the newest candidates in `range`. The scan is read-only, so it does not block sending.
///
/// Each of `words` is a search word in two spellings, such as `muller` and `mueller`. `readable` lists, as JSON, the
/// families whose content operators may see.
pub async fn candidates(
    database: &impl Database,
    words: &[[String; 2]],
    readable: &str,
    filter: Filter<'_>,
    range: ScanRange,
) -> Result<Vec<Candidate>, DatabaseError> {
    // SQL tests the longest word separately, in both spellings (`longest`, `respelled`), as it is the most selective.
    let longest = words.iter().max_by_key(|[word, _]| word.len());
    let words = Map::from_iter(words.iter().map(|[word, other]| (word.clone(), other.as_str().into())));
    let statement = filtered_query!(
        "operate/search_text",
        filter,
        words = json(&words),
        longest = longest.map(|[word, _]| word.as_str()),
        respelled = longest.map(|[_, other]| other.as_str()),
        readable,
        lowest_seq = range.lowest_seq,
        pruned_until = range.pruned_until,
        data_bytes_max = LISTED_DATA_BYTES_MAX,
        recipient_hash = None::<&str>
    );
    read_if_spare(
        database,
        SCANNED_MAIL.times(az::saturating_cast(range.mails)),
        statement,
    )
    .await?
    .decode()
}

/// Stores search texts, each with the `seq` of its mail.
pub async fn store_search_texts(database: &impl Database, texts: &[(i64, String)]) -> Result<(), DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.can_wait(Rank::Optional, STORED_TEXT.times(texts.len()));
    transaction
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
