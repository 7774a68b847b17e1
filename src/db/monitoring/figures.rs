//! Counts mails by state (ready, in flight, delayed and so on), for `sealpost stats` and the dashboard.

use crate::config::policy::Policy;
use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Counting stops here, so that the query stays cheap however large the tables are.
pub const COUNT_MAX: i64 = 10_000;

/// The queue's statistics. A count above [`COUNT_MAX`] means that counting stopped there.
#[derive_with(row)]
pub struct Stats {
    /// How many unfinished mails were examined for `ready`, `in_flight` and `delayed`, in the order in which they are
    /// due to be queued.
    pub open: i64,
    /// Mails that are due, and that no Worker is sending yet.
    pub ready: i64,
    /// Mails that a Worker has claimed in order to send them.
    pub in_flight: i64,
    /// Mails that are not due yet, because of a backoff, a pause, a hold or `notBefore`.
    pub delayed: i64,
    /// When the longest-waiting mail became due (Unix ms).
    pub oldest_owed_at: Option<i64>,
    /// How many dead letters (mails given up until an operator acts) were examined for the next two counts, oldest
    /// first.
    pub dead: i64,
    /// Dead letters caused on our side, for example by a broken template.
    pub dead_pipeline: i64,
    /// Dead letters that the provider declined.
    pub dead_recipient: i64,
    /// Unresolved mails with an unknown outcome.
    pub unknown: i64,
    /// Unreadable inputs that wait for an operator. Quarantined dead letters are counted under `dead` instead.
    pub quarantined: i64,
    /// Mails that ended in the last day without reaching anybody.
    pub unreached: i64,
    /// Those of them that another address would not have helped.
    pub unreached_for_set_up: i64,
    /// Provider events that have not been matched to a mail.
    pub provider_events_waiting: i64,
    /// How many suppressions (blocked recipients) were examined for `suppressed`.
    pub suppressions: i64,
    /// Recipients with an active suppression.
    pub suppressed: i64,
}

/// The mails of one family that should have gone out.
#[derive_with(row)]
pub struct Waiting {
    /// The family.
    pub family: String,
    /// The number of mails.
    pub due: i64,
    /// Those of them that wait for nothing but a Worker.
    pub ready: i64,
    /// When the oldest of them became due (Unix ms).
    pub since: i64,
}

/// What [`stats`] counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    /// All of [`Stats`].
    Everything,
    /// Only the counts that the dashboard shows. Suppressions and provider events, which can be numerous, are returned
    /// as 0.
    ForDashboard,
}

/// Reads the queue's figures, and the waiting mails by family, the longest-waiting family first.
pub async fn stats(
    database: &impl Database,
    policy: &Policy,
    counted: Counted,
    now: Millis,
) -> Result<(Stats, Vec<Waiting>), DatabaseError> {
    // One extra row shows whether there are more than `COUNT_MAX`.
    let rows_max = COUNT_MAX + 1;
    let mut transaction = TransactionBuilder::read();
    let others_max = if counted == Counted::Everything { rows_max } else { 0 };
    let stats = transaction.fetch(query!(
        "monitoring/stats",
        urgent_families = policy.urgent_names(),
        now,
        rows_max,
        others_max
    ));
    let families = transaction.fetch(query!("monitoring/waiting_by_family", now, rows_max));
    let results = transaction.run(database).await?;
    Ok((results.one(&stats)?, results.all(&families)?))
}
