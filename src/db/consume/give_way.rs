//! Tells a consumer whether its calls are in the way of a throttled mail of a higher rank, which another Worker may be
//! sending.

use crate::db::query::json;
use crate::db::transaction::read_all;
use crate::mail::time::Millis;
use crate::mail::time::rate_limit::Rank;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The statement of [`closed_buckets`].
pub(super) fn statement(provider: &str, now: Millis) -> Statement {
    query!(
        "consume/closed_buckets",
        buckets = json(&Vec::from_iter(Rank::Urgent.buckets_below(provider))),
        now
    )
}

/// The `Rank::give_way_bucket` of each rank that has to give way at this provider.
pub async fn closed_buckets(
    database: &impl Database,
    provider: &str,
    now: Millis,
) -> Result<Vec<String>, DatabaseError> {
    read_all(database, statement(provider, now)).await
}
