//! The queries behind `sealpost search`: they find mails by an exact address, id or deduplication key, or list the
//! newest mails.

use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::recipient_results::RecipientResults;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};
use crate::provider;

/// How many mails one page scans at most. The filters have no indexes, because each index would add a write to every
/// mail.
pub(super) const WINDOW_ROWS: i64 = 100_000;

/// One mail.
#[allow(missing_docs, reason = "the fields are the columns of the fragment found_mail")]
#[derive_with(row)]
pub struct FoundRow {
    pub id: String,
    /// Its sequence number, which is also the page cursor.
    pub seq: i64,
    pub family: String,
    /// The reason code for its current state.
    pub cause: String,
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
    /// Only this family (kind of mail).
    pub family: Option<&'a str>,
    /// Only mails of one app, given by all the names under which its mails are stored.
    pub apps: Option<&'a [String]>,
    /// Only mails in this state, such as `delivered` or `bounced`.
    pub state: Option<&'a str>,
    /// Recorded at or after this time.
    pub from: Millis,
    /// Recorded at or before this time.
    pub until: Millis,
    /// With a lower `seq` than this.
    pub before: i64,
    /// The maximum number of mails.
    pub rows_max: i64,
}

/// Every interpretation of the operator's search text. A mail is found if it matches any of them.
pub struct SearchTerms<'a> {
    /// The Sealpost mail ids in the text.
    pub ids: &'a [String],
    /// The text in each form in which it may be the provider's id.
    pub provider_ids: &'a [String],
    /// The families that are not sensitive, as a JSON array. `keys` find only their mails, because a key may be derived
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
    let statement = query!(
        "operate/find_mails",
        ids = json(&terms.ids),
        texts = json(&terms.provider_ids),
        readable = terms.readable,
        providers = json(&provider::ALL.map(|provider| provider.name())),
        recipient_hash = terms.recipient_hash,
        keys = json(&terms.keys),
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

/// Returns the newest matching mails, and the cursor at the end of the scanned range. The cursor is `None` if there are
/// no older mails.
pub async fn newest(
    database: &impl Database,
    filter: Filter<'_>,
) -> Result<(Vec<FoundRow>, Option<i64>), DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let mails = transaction.fetch(query!(
        "operate/newest_mails",
        window = WINDOW_ROWS,
        recipient_hash = None::<&str>,
        family = filter.family,
        apps = filter.apps.map(|names| json(&names)),
        state = filter.state,
        from = filter.from,
        until = filter.until,
        before = filter.before,
        rows_max = filter.rows_max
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
