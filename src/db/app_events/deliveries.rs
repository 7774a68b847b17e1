//! The work queue of the webhook, which posts events about mails to the apps' endpoints.
//!
//! A *delivery* is one event that an endpoint has not accepted yet. A run of the webhook leases the due deliveries so
//! that other runs skip them, posts them, and then deletes or reschedules them (`settle`).

use core::time::Duration;

use serde::Serialize;

use super::{EARLIER_ROWS_MAX, EventRow, WINDOW_ROWS, date_events, start_feed};
use crate::config::Config;
use crate::db::operate::operator_log::Attribution;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::row_budget::{Rank, RowCount};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// The most deliveries that one operation retries.
pub const RETRY_ROWS_MAX: u32 = 10_000;
/// How far back a newly configured webhook starts, because its first events are written before its first run.
const FIRST_RUN_LOOKBACK: Duration = Duration::from_secs(300);
/// What one attempt at an event takes.
const ATTEMPT: RowCount = RowCount::new(5, 20);
/// About how many events have failed when an operator retries all of them.
const FAILED_EVENTS: usize = 500;

/// The parameters of `lease`.
pub struct LeaseRequest<'a> {
    /// The endpoints to lease deliveries for, as indexes into `Config::app_endpoints`.
    pub endpoints: &'a [usize],
    /// The maximum number of deliveries to lease for each endpoint.
    pub rows_max: usize,
    /// A unique id for this lease.
    pub token: &'a str,
    /// When the lease ends.
    pub until: Millis,
    /// A time shortly before `until`, which serves to detect slow endpoints. All leases are equally long, so one that
    /// ends before this time was taken a while ago. If another run still holds such a lease, its endpoint is slow.
    pub recent_lease_ends_from: Millis,
}

/// A leased delivery.
#[derive_with(row)]
pub struct Delivery {
    /// Its event.
    pub event: EventRow,
    /// The number of failed attempts.
    pub tries: u32,
    /// When the attempts began.
    pub since: Millis,
    /// Whether its endpoint is slow or has failed deliveries. When endpoints compete for a connection and are otherwise
    /// equal, such a one comes last.
    pub is_behind: bool,
}

/// The result of a lease.
#[derive(Default)]
pub struct Leased {
    /// One entry for each requested endpoint.
    pub shares: Vec<Share>,
    /// Whether some events have yet to be turned into deliveries.
    pub has_more_events: bool,
}

/// The deliveries leased for one endpoint.
pub struct Share {
    /// The endpoint's index in `Config::app_endpoints`.
    pub endpoint: usize,
    /// Its leased deliveries.
    pub deliveries: Vec<Delivery>,
    /// Whether more may be due.
    pub has_more: bool,
}

/// Turns new events into deliveries, and leases those that are due. If the day's rows are short, retries wait.
///
/// The transaction is not retried. If the database's response is lost, the lease simply expires.
pub async fn lease(
    database: &impl Database,
    config: &Config,
    request: &LeaseRequest<'_>,
    now: Millis,
) -> Result<Leased, DatabaseError> {
    match lease_due(database, config, request, now, true).await {
        Err(DatabaseError::OverBudget) => lease_due(database, config, request, now, false).await,
        leased => leased,
    }
}

async fn lease_due(
    database: &impl Database,
    config: &Config,
    request: &LeaseRequest<'_>,
    now: Millis,
    with_retries: bool,
) -> Result<Leased, DatabaseError> {
    let LeaseRequest {
        endpoints,
        rows_max,
        token,
        until,
        recent_lease_ends_from,
    } = *request;
    let endpoint_names = Vec::from_iter(config.app_endpoints.iter().map(|endpoint| &endpoint.name));
    let mut transaction = TransactionBuilder::write();
    if with_retries {
        transaction.can_wait(Rank::Optional, ATTEMPT.times(rows_max));
    }
    let due_by = if with_retries { now.get() } else { 0 };
    // On first use only: initialise the feed (the log of events for apps), and the webhook's cursor in it.
    start_feed(&mut transaction, now.minus(config.timing.retention));
    transaction.add(query!(
        "app_events/start_webhook",
        since = now.minus(FIRST_RUN_LOOKBACK),
        rows_max = EARLIER_ROWS_MAX
    ));
    date_events(&mut transaction, None, now);
    // Create deliveries for the `WINDOW_ROWS` events after the cursor, and then advance the cursor past them.
    transaction.add(query!(
        "app_events/create_deliveries",
        now,
        window = WINDOW_ROWS,
        endpoints = json(&endpoint_names),
        // An isolated app's mails are kept apart from those of other apps, so its events never go to a shared endpoint.
        isolated_apps = json(&config.isolated_app_names()),
        apps = json(&Vec::from_iter(config.app_tokens.names()))
    ));
    let has_more_events = transaction.fetch(query!("app_events/advance_webhook", window = WINDOW_ROWS));
    let mut handles = Vec::new();
    for &endpoint in endpoints.iter().filter_map(|index| endpoint_names.get(*index)) {
        transaction.add(query!("app_events/lease", endpoint, due_by, until, token, rows_max));
        handles.push(transaction.fetch(query!(
            "app_events/leased",
            endpoint,
            now,
            recent_lease_ends_from,
            until,
            token
        )));
    }
    let results = transaction.run(database).await?;
    let mut shares = Vec::new();
    for (&endpoint, handle) in endpoints.iter().zip(&handles) {
        let deliveries = results.all(handle)?;
        shares.push(Share {
            endpoint,
            has_more: deliveries.len() >= rows_max,
            deliveries,
        });
    }
    Ok(Leased {
        shares,
        has_more_events: results.first(&has_more_events)? == Some(true),
    })
}

/// A delivery to reschedule, because it failed or was not attempted.
#[derive(Serialize)]
pub struct PostponedDelivery {
    /// The sequence number of its event.
    pub seq: i64,
    /// When it is due (Unix ms); `None` to give it up.
    pub next_try_at: Option<i64>,
    /// Why it failed; `None` if it was not tried.
    pub error: Option<String>,
}

/// Deletes the accepted deliveries (`delivered` has their sequence numbers), and reschedules the others.
///
/// Safe to retry: the first run ends the lease, so a second changes nothing.
///
/// # Errors
/// [`DatabaseError`]; the lease runs out, and the events are posted again.
pub async fn settle(
    database: &impl Database,
    token: &str,
    delivered: &[i64],
    postponed: &[PostponedDelivery],
) -> Result<(), DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!("app_events/delivered", seqs = json(&delivered)));
    if !postponed.is_empty() {
        transaction.add(query!("app_events/reschedule", deliveries = json(&postponed), token));
    }
    transaction.run(database).await.map(drop)
}

/// A delivery that has failed.
#[derive_with(row)]
pub struct Undelivered {
    /// The event's sequence number.
    pub seq: i64,
    /// The id of the event's mail.
    pub outbox_id: String,
    /// The type of the provider event if `is_provider_event` is set, and otherwise the mail's new state.
    pub word: String,
    /// Whether the provider reported the event.
    pub is_provider_event: bool,
    /// When the event happened (Unix ms).
    pub at: i64,
    /// The name of the app that owns the endpoint; empty for the endpoint that apps share.
    pub endpoint: String,
    /// The number of failed attempts.
    pub tries: u32,
    /// Why the last attempt failed.
    pub last_error: String,
    /// When the next attempt is due (Unix ms); `None` if the delivery was given up.
    pub next_try_at: Option<i64>,
}

/// Lists the deliveries that have failed.
pub async fn undelivered(
    database: &impl Database,
    after_seq: i64,
    rows_max: i64,
) -> Result<Vec<Undelivered>, DatabaseError> {
    let statement = query!("app_events/undelivered", after_seq, rows_max);
    read_all(database, statement).await
}

/// Makes failed deliveries due and resets their attempt count. Returns how many were changed.
///
/// `event` selects one delivery by (mail id, sequence number). Without it, the next [`RETRY_ROWS_MAX`] are retried.
pub async fn retry(
    database: &impl Database,
    event: Option<(&str, i64)>,
    by: &Attribution<'_>,
) -> Result<u64, DatabaseError> {
    let (outbox_id, seq) = event.unzip();
    let mut transaction = TransactionBuilder::write();
    transaction.can_wait(
        Rank::Optional,
        ATTEMPT.times(if event.is_some() { 1 } else { FAILED_EVENTS }),
    );
    let retried = transaction.fetch(query!(
        "app_events/retry",
        now = by.now,
        first = seq.unwrap_or(0),
        last = seq.unwrap_or(i64::MAX),
        outbox_id,
        rows_max = RETRY_ROWS_MAX
    ));
    // Record the operation in the operator log.
    transaction.add(log_query!(
        "app_events/log_retry",
        by,
        subject = outbox_id.unwrap_or("*")
    ));
    transaction.run(database).await?.affected(&retried)
}
