//! Lists the individual discrepancies of one day, for `sealpost audit reconciliation DAY`. The daily reconciliation only counts
//! them: it checks that every recorded mail still exists, and that every sent mail has a provider event.

use crate::config::policy::Policy;
use crate::db::operate::mails::ALL_MAILS;
use crate::db::operate::mails::ListedMail;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::row_budget::Rank;
use crate::mail::time::{DAY_MS, Millis};
use crate::ports::database::{Database, DatabaseError};
use crate::provider::providers_without_events;

/// A range of sequence numbers whose mails were recorded but are missing from the database.
#[derive_with(row)]
pub struct Gap {
    /// The first missing number.
    pub first: i64,
    /// The last missing number.
    pub last: i64,
}

/// A provider event that matches no mail.
#[derive_with(row)]
pub struct UnmatchedEvent {
    /// The provider's id for the mail that the event is about.
    pub message_id: Option<String>,
    /// Such as `delivered` or `bounced`.
    pub event_type: String,
    /// The event's time (Unix ms).
    pub at: i64,
}

/// One day's discrepancies. Each list is cut off at `rows_max` entries.
pub struct Differences {
    /// The gaps in the mails' sequence numbers.
    pub missing: Vec<Gap>,
    /// Mails that were due by the end of that day, and are still unsent or have an unknown outcome.
    pub overdue: Vec<ListedMail>,
    /// Mails that the provider accepted on that day, and about which no event has arrived.
    pub without_events: Vec<ListedMail>,
    /// That day's events that belong to no mail here.
    pub unmatched_events: Vec<UnmatchedEvent>,
}

/// Reads a day's discrepancies from current data, so mails that have finished since are not listed. Returns `None` if
/// the day was never reconciled.
pub async fn differences(
    database: &impl Database,
    policy: &Policy,
    day: Millis,
    now: Millis,
    rows_max: i64,
) -> Result<Option<Differences>, DatabaseError> {
    let end = day.get().saturating_add(DAY_MS);
    let mut transaction = TransactionBuilder::read();
    // The search for gaps reads each mail, and looks for the next.
    transaction.can_wait(Rank::Optional, ALL_MAILS.times(3));
    let reconciled = transaction.fetch(query!("provider_events/is_reconciled", day));
    let missing = transaction.fetch(query!("provider_events/missing", day, rows_max));
    let overdue = transaction.fetch(query!(
        "provider_events/overdue_mails",
        urgent_families = policy.urgent_names(),
        end,
        now,
        rows_max
    ));
    let without_events = transaction.fetch(query!(
        "provider_events/mails_without_events",
        // Providers that never send events are exempt.
        providers_without_events = json(&providers_without_events()),
        day,
        end,
        rows_max
    ));
    let unmatched = transaction.fetch(query!("provider_events/unmatched_events", day, end, rows_max));
    let results = transaction.run(database).await?;
    if results.count(&reconciled)? == 0 {
        return Ok(None);
    }
    Ok(Some(Differences {
        missing: results.all(&missing)?,
        overdue: results.all(&overdue)?,
        without_events: results.all(&without_events)?,
        unmatched_events: results.all(&unmatched)?,
    }))
}
