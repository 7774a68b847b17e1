//! The day's reckoning: what was recorded against what is there, and what was sent against what was heard.

use crate::db::operate::operator_log::Attribution;
use crate::db::row::row;
use crate::db::transaction::{TransactionBuilder, read_all, read_first};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// Milliseconds of a day.
pub(in crate::db) const DAY_MS: i64 = 86_400_000;
/// The reckoning of a day waits so long after it, in ms: news of its last mails is still on its way.
const GRACE_MS: i64 = 7_200_000;

/// One day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are the columns, documented in the migration")]
pub struct Reconciliation {
    pub day: i64,
    pub at: i64,
    pub recorded: i64,
    pub counted: i64,
    pub sent: i64,
    pub heard: i64,
    pub strays: i64,
    pub owed: i64,
}

row!(Reconciliation {
    day,
    at,
    recorded,
    counted,
    sent,
    heard,
    strays,
    owed
});

/// The last day that is over: its beginning and its end.
fn last_day(now: Millis) -> [i64; 2] {
    let today = now
        .get()
        .saturating_sub(GRACE_MS)
        .div_euclid(DAY_MS)
        .saturating_mul(DAY_MS);
    [today.saturating_sub(DAY_MS), today]
}

/// The statement that tells whether a day waits to be reckoned. One before the first row has nothing to reckon.
pub(in crate::db) fn due(now: Millis) -> Statement {
    let [day, end] = last_day(now);
    query!("receipts/reconciliation_due", day = day, end = end)
}

/// "Did the last day add up?" Once for each day. It is the one question that looks at every row, by the narrowest index, and
/// so it counts in a transaction that only reads: no claim and no settle waits for it.
///
/// Repeatable: a day that is reckoned stays as it is.
///
/// # Errors
/// [`DatabaseError`]; the next tick asks again.
pub async fn reckon(database: &impl Database, now: Millis) -> Result<(), DatabaseError> {
    let [day, end] = last_day(now);
    let counted = query!("receipts/count_day", day = day, end = end, now = now);
    let day: Reconciliation = read_first(database, counted).await?.ok_or(DatabaseError::Shape)?;
    let kept = query!(
        "receipts/keep_day",
        day = day.day,
        at = day.at,
        recorded = day.recorded,
        counted = day.counted,
        sent = day.sent,
        heard = day.heard,
        strays = day.strays,
        owed = day.owed
    );
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(kept);
    transaction.run(database).await?;
    Ok(())
}

/// "We know what became of the rows that were missing on that day." Returns how many; `None` where none was that nobody had
/// accepted before, or the day is not reckoned.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn accept(
    database: &impl Database,
    (day, name): (Millis, &str),
    by: &Attribution<'_>,
) -> Result<Option<i64>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!(
        "receipts/accept_missing_line",
        now = by.now,
        operator = by.operator,
        action = "missing_accepted",
        subject = name,
        result = "accepted",
        note = by.note,
        day = day
    ));
    let accepted = transaction.fetch(query!("receipts/accept_missing", day = day));
    transaction.run(database).await?.first(&accepted)
}

/// "Did everything add up?" The newest days first.
///
/// # Errors
/// [`DatabaseError`].
pub async fn days(database: &impl Database, rows_max: i64) -> Result<Vec<Reconciliation>, DatabaseError> {
    read_all(database, query!("receipts/days", rows_max = rows_max)).await
}

/// A mail that the provider took, and of which nothing final was heard.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are the columns, documented in the migration")]
pub struct Undelivered {
    pub id: String,
    pub seq: i64,
    pub family: String,
    pub settled_at: i64,
    pub delivery: Option<String>,
    pub provider_message_id: Option<String>,
}

row!(Undelivered {
    id,
    seq,
    family,
    settled_at,
    delivery,
    provider_message_id
});

/// "Which mails were taken before this time, and have not arrived as far as anybody knows?" The oldest first, after this
/// place in the order.
///
/// # Errors
/// [`DatabaseError`].
pub async fn undelivered(
    database: &impl Database,
    taken_until: Millis,
    (after_at, after_seq): (i64, i64),
    rows_max: i64,
) -> Result<Vec<Undelivered>, DatabaseError> {
    read_all(
        database,
        query!(
            "receipts/undelivered",
            taken_until = taken_until,
            after_at = after_at,
            after_seq = after_seq,
            rows_max = rows_max
        ),
    )
    .await
}
