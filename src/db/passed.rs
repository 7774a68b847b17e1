//! The pace of the requests that are passed on to Resend.

use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// What one call takes from a bucket of the pace.
#[derive(Clone, Copy, Debug)]
pub struct Share<'a> {
    /// The bucket's name.
    pub bucket: &'a str,
    /// For how long the call fills it.
    pub ms: i64,
    /// If it is full beyond this time, the call is not made.
    pub latest: Millis,
}

/// Takes the next slot of the provider's bucket, and counts it in a bucket of its `own`. Returns its time; `None` if one is too full.
///
/// Not repeatable: after a lost answer, the slot may be wasted.
pub async fn take_slot(
    database: &impl Database,
    provider: Share<'_>,
    own: Share<'_>,
    now: Millis,
) -> Result<Option<Millis>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!(
        "emails/admit_passed",
        own_bucket = own.bucket,
        own_ms = own.ms,
        own_latest = own.latest,
        bucket = provider.bucket,
        latest = provider.latest,
        now = now
    ));
    let slot = query!(
        "emails/take_slot",
        bucket = provider.bucket,
        ms = provider.ms,
        now = now
    );
    let slot = transaction.fetch::<i64>(slot);
    Ok(transaction.run(database).await?.first(&slot)?.map(Millis::new))
}
