//! Keeps the alarms that have ended, for the post about their end and for the overview.

use core::time::Duration;

use crate::config::Config;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{Handle, TransactionBuilder, read_all};
use crate::mail::alarm::Alarm;
use crate::mail::flow::{Ending, SENDER_CODES};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// How long an alarm or a stall is kept after its end.
const KEPT_FOR: Duration = Duration::from_secs(7 * 86_400);
/// How long the post of an end is retried. A receiver may refuse every post without an alarm.
const POSTED_FOR: Duration = Duration::from_secs(6 * 3_600);
/// A mail counts as late if it was not accepted this long after it was due.
const LATE_MS: i64 = 60_000;
/// The most that are listed.
pub const LISTED_ALARMS_MAX: usize = 50;

/// An alarm that has ended.
#[derive_with(row)]
pub struct EndedAlarm {
    /// The kind of alarm.
    pub code: Alarm,
    /// When its trouble began (Unix ms).
    pub since: i64,
    /// When the relay found it over (Unix ms).
    pub until: i64,
    /// What ended it.
    pub ending: Ending,
    /// The families or apps that it concerned.
    pub concerned: Option<String>,
    /// The mails that were accepted late meanwhile.
    pub late: i64,
    /// Those that were late and still waited at its end.
    pub waiting: i64,
    /// Those that expired.
    pub expired: i64,
    /// Those that failed, or that Sealpost refused.
    pub failed: i64,
    /// Those of which nobody knows whether they went out.
    pub unknown: i64,
}

/// Adds the statements that keep the alarms which are ending, and forget old ones. Returns the ends to be posted.
pub(super) fn keep(transaction: &mut TransactionBuilder, config: &Config, now: Millis) -> Handle<EndedAlarm> {
    let counted = Alarm::ALL.into_iter().filter(|alarm| alarm.holds_up_mail());
    transaction.add(query!(
        "monitoring/keep_ended_alarms",
        now,
        counted = json(&Vec::from_iter(counted.map(Alarm::as_str))),
        sender_codes = json(&SENDER_CODES),
        late_ms = LATE_MS,
        has_alarm_url = config.alarm_url.is_some()
    ));
    let kept_since = now.minus(KEPT_FOR);
    transaction.add(query!("monitoring/prune_ended_alarms", kept_since));
    transaction.add(query!("monitoring/prune_stalls", kept_since));
    transaction.fetch(query!("monitoring/ends_to_post", posted_since = now.minus(POSTED_FOR)))
}

/// Lists those of the last week, the newest first.
pub async fn list(database: &impl Database, now: Millis) -> Result<Vec<EndedAlarm>, DatabaseError> {
    let kept_since = now.minus(KEPT_FOR);
    read_all(
        database,
        query!("monitoring/ended_alarms", kept_since, rows_max = LISTED_ALARMS_MAX),
    )
    .await
}
