//! Rate-limits the requests that Sealpost does not handle itself and forwards to Resend, such as those for contacts.

use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Reserves the next slot (the time at which one request may be sent) of the rate limit named `bucket`, and sets the
/// following slot `interval_ms` later.
///
/// Returns the slot's time, or `None` if that would be after `latest`.
///
/// Not repeatable: after a lost response, the slot may be wasted.
pub async fn take_slot(
    database: &impl Database,
    bucket: &str,
    interval_ms: i64,
    now: Millis,
    latest: Millis,
) -> Result<Option<Millis>, DatabaseError> {
    let statement = query!("emails/take_slot", bucket, ms = interval_ms, now, latest);
    TransactionBuilder::write().query(database, statement).await?.first()
}
