//! Counts the requests of apps that Sealpost refused, for example because of an invalid address.
//!
//! A refused mail is never stored, so these counts are its only trace in the database. They are kept by app and error
//! code for the dashboard's overview, and by recipient so that support can explain a missing mail.

use core::time::Duration;

use serde::Serialize;

use crate::db::query::json;
use crate::db::row::{derive_with, parts, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::blame::Blame;
use crate::mail::row_budget::{DAY_REFUSAL_NOTES_MAX, OVER_BUDGET};
use crate::mail::time::{DAY_MS, Millis};
use crate::ports::database::{Database, DatabaseError};

/// How long a count is shown after its last refusal: longer than a weekend.
const SHOWN_FOR: Duration = Duration::from_secs(3 * 86_400);
/// The most rows of `outbox_refused_mails`: about 2 MB, however much is refused.
const KEPT_ROWS_MAX: i64 = 10_000;
/// The maximum number of refusals listed for one recipient.
const SHOWN_ROWS_MAX: i64 = 20;
/// The most pairs of family and field that a count collects from several requests.
const PLACES_MAX: i64 = 20;

/// The refusals of one app with one code.
#[derive_with(row)]
pub struct Refused {
    /// The app's name.
    pub app: String,
    /// The error code.
    pub code: String,
    /// How many mails or requests were refused since `first_at`.
    pub count: i64,
    /// When the first was refused (Unix ms). Counting starts again after `SHOWN_FOR` without a refusal.
    pub first_at: i64,
    /// When the latest was refused (Unix ms).
    pub last_at: i64,
    /// A JSON list of the families and wrong fields.
    pub places: String,
}

/// The refusals of mails to one recipient, by app, family and code.
#[derive_with(row)]
#[derive(Clone)]
pub struct RefusedFor {
    /// The app's name.
    pub app: String,
    /// The requested family; empty unless it exists, or is a well-formed name that was refused as unknown.
    pub family: String,
    /// The error code.
    pub code: String,
    /// The wrong field of the latest such mail; empty if it is not known.
    pub field: String,
    /// How often such a mail was refused.
    pub count: i64,
    /// When that last happened (Unix ms).
    pub last_at: i64,
}

parts!(RefusedFor);

/// An entry in the list of all recipients of refused mails.
#[derive_with(row)]
pub struct RefusedRecipient {
    /// Together with the time, it forms the cursor.
    pub seq: i64,
    /// The hash of the address.
    pub recipient_hash: String,
    /// What was refused.
    pub mails: RefusedFor,
}

/// One refused mail or request.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Refusal {
    /// The error code of the first invalid field, or else of the whole request.
    pub code: &'static str,
    /// The requested family; empty unless it exists, or is a well-formed name that was refused as unknown.
    pub family: String,
    /// The wrong field, such as `data.amount`; empty if none of this mail is known to be wrong.
    pub field: String,
    /// A `RefusalKind`. It counts once, under its first recipient.
    pub kind: u8,
    /// Who is to blame.
    pub fault: Blame,
    /// The hashes of its valid recipients. An outbox's row without one has its own hash, after `row:`.
    pub hashes: Vec<String>,
}

/// Adds refusals to the counts. If the database's response is lost, the write is not retried, because it could count
/// them twice.
///
/// A request that did not fit the day's rows is counted by its recipients, each once a day, so its repeats write nothing.
pub async fn count(database: &impl Database, app: &str, refused: &[Refusal], now: Millis) -> Result<(), DatabaseError> {
    let refusals = &json(&refused);
    let mut transaction = TransactionBuilder::write();
    let add_to_counts = |counts_notes: bool, shown_since: Millis| {
        query!(
            "monitoring/count_refusals",
            app,
            refusals,
            now,
            places_max = PLACES_MAX,
            shown_since,
            counts_notes
        )
    };
    if refused.iter().all(|refusal| refusal.code == OVER_BUDGET) {
        let yesterday_end = Millis::new(now.get().div_euclid(DAY_MS).saturating_mul(DAY_MS).saturating_sub(1));
        transaction.add(query!(
            "monitoring/note_over_budget",
            app,
            refusals,
            now,
            yesterday_end,
            code = OVER_BUDGET,
            notes_max = DAY_REFUSAL_NOTES_MAX
        ));
        transaction.add(add_to_counts(true, yesterday_end));
    } else {
        transaction.add(add_to_counts(false, now.minus(SHOWN_FOR)));
        transaction.add(query!("monitoring/note_refused_mails", app, refusals, now));
    }
    transaction.add(query!("monitoring/bound_refused_mails", rows_max = KEPT_ROWS_MAX));
    transaction.run(database).await.map(drop)
}

/// Lists the counts whose last refusal was within `SHOWN_FOR`.
pub async fn list_recent(database: &impl Database, now: Millis) -> Result<Vec<Refused>, DatabaseError> {
    read_all(
        database,
        query!("monitoring/refusals", shown_since = now.minus(SHOWN_FOR)),
    )
    .await
}

/// Lists the refused mails of the recipient with this hash.
pub async fn of_recipient(database: &impl Database, recipient_hash: &str) -> Result<Vec<RefusedFor>, DatabaseError> {
    read_all(
        database,
        query!("monitoring/refused_mails", recipient_hash, rows_max = SHOWN_ROWS_MAX),
    )
    .await
}

/// Lists the recipients of refused mails after the cursor. An empty `app` or `code` matches all.
pub async fn recipients(
    database: &impl Database,
    app: &str,
    code: &str,
    (after, after_seq): (i64, i64),
    rows_max: i64,
) -> Result<Vec<RefusedRecipient>, DatabaseError> {
    read_all(
        database,
        query!("monitoring/refused_recipients", app, code, after, after_seq, rows_max),
    )
    .await
}
