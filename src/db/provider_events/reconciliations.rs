//! The daily reconciliation, a consistency check that detects lost mails. It compares the number of mails ever recorded
//! with the number still stored, and the number sent with the number for which the provider reported an event.

use crate::config::policy::Policy;
use crate::db::operate::operator_log::Attribution;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all, read_first};
use crate::mail::time::{DAY_MS, Millis};
use crate::ports::database::{Database, DatabaseError, Statement};
use crate::provider::providers_without_events;

/// How long after its end a day is reconciled, in ms. Events about its last mails are still arriving.
const GRACE_MS: i64 = 7_200_000;

/// One day's counts.
#[derive_with(row)]
pub struct Reconciliation {
    /// The start of the UTC day (Unix ms).
    pub day: i64,
    /// When the counts were taken (Unix ms).
    pub at: i64,
    /// The number of mails ever recorded.
    pub recorded: i64,
    /// How many of the recorded mails still exist, or were deleted on purpose.
    pub counted: i64,
    /// The number of mails sent on this day.
    pub sent: i64,
    /// The sent mails that have a provider event, or whose provider sends no events.
    pub heard: i64,
    /// Provider events that match no mail.
    pub strays: i64,
    /// Mails that were due by the end of the day, and are not known to be finished.
    pub owed: i64,
}

/// The start and end of the latest UTC day that ended at least `GRACE_MS` ago.
fn last_day(now: Millis) -> [i64; 2] {
    let today = now
        .get()
        .saturating_sub(GRACE_MS)
        .div_euclid(DAY_MS)
        .saturating_mul(DAY_MS);
    [today.saturating_sub(DAY_MS), today]
}

/// The statement that returns the number of mails to count if a day is due. A day before the first mail is not.
pub(in crate::db) fn due(now: Millis) -> Statement {
    let [day, end] = last_day(now);
    query!("provider_events/reconciliation_due", day, end)
}

/// Reconciles the last day. Counting scans an index of every mail, so it runs in a read-only transaction, which does
/// not block sending. A second transaction stores the counts.
///
/// Safe to retry: a day's stored counts are never overwritten.
///
/// # Errors
/// [`DatabaseError`]; the scheduled job tries again a minute later.
pub async fn reconcile(database: &impl Database, policy: &Policy, now: Millis) -> Result<(), DatabaseError> {
    let [day, end] = last_day(now);
    let count_day = query!(
        "provider_events/count_day",
        urgent_families = policy.urgent_names(),
        providers_without_events = json(&providers_without_events()),
        day,
        end,
        now
    );
    let Reconciliation {
        day,
        at,
        recorded,
        counted,
        sent,
        heard,
        strays,
        owed,
    } = read_first(database, count_day).await?.ok_or(DatabaseError::Shape)?;
    let store_counts = query!(
        "provider_events/store_reconciliation",
        day,
        at,
        recorded,
        counted,
        sent,
        heard,
        strays,
        owed
    );
    TransactionBuilder::repeatable_write()
        .execute(database, store_counts)
        .await
}

/// Records that an operator has accounted for a day's missing mails, which ends the alarm. `name` is the date for the
/// operator log.
///
/// Returns the number of missing mails; `None` if they were all accounted for before, or the day is not reconciled.
pub async fn accept(
    database: &impl Database,
    (day, name): (Millis, &str),
    by: &Attribution<'_>,
) -> Result<Option<i64>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_query!(
        "provider_events/log_accept_missing",
        by,
        action = "missing_accepted",
        subject = name,
        result = "accepted",
        day
    ));
    let statement = query!("provider_events/accept_missing", day);
    transaction.query(database, statement).await?.first()
}

/// Lists the reconciliations, the newest day first.
pub async fn days(database: &impl Database, rows_max: i64) -> Result<Vec<Reconciliation>, DatabaseError> {
    read_all(database, query!("provider_events/reconciliations", rows_max)).await
}

/// A mail that the provider accepted, and that has no final event.
#[derive_with(row)]
pub struct Undelivered {
    /// The mail's id.
    pub id: String,
    /// Its sequence number.
    pub seq: i64,
    /// Its family.
    pub family: String,
    /// When the mail was recorded as sent (Unix ms).
    pub settled_at: i64,
    /// The progress that the provider has reported, if any: `scheduled`, `sent` or `delayed`.
    pub delivery: Option<String>,
    /// The provider's id for it.
    pub provider_message_id: Option<String>,
}

/// Lists the mails that the provider accepted by `taken_until` and that have no final event, the oldest first. The
/// cursor is the `settled_at` and `seq` of the previous page's last mail.
pub async fn undelivered(
    database: &impl Database,
    taken_until: Millis,
    (after_at, after_seq): (i64, i64),
    rows_max: i64,
) -> Result<Vec<Undelivered>, DatabaseError> {
    read_all(
        database,
        query!(
            "provider_events/undelivered",
            providers_without_events = json(&providers_without_events()),
            taken_until,
            after_at,
            after_seq,
            rows_max
        ),
    )
    .await
}
