//! Keeps the alarms that have ended, for the post about their end and for the overview.

use core::time::Duration;

use libsql::Value;

use super::alarms::{known_codes, stops_of};
use super::results;
use crate::config::Config;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::time::Millis;
use crate::mail::trouble::alarm::Alarm;
use crate::mail::trouble::stall::{Ending, SENDER_CODES};
use crate::mail::trouble::{LATE_MAX, Subject, Trouble};
use crate::ports::database::{Database, DatabaseError, Statement};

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
    pub code: Trouble,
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
    /// Those that had still not arrived at its end, or were still refused, if it is about such mails.
    pub missing: i64,
}

/// Keeps an alarm that was reported, before it is deleted.
pub(super) fn keep(transaction: &mut TransactionBuilder, alarm: &Alarm, ending: Ending, config: &Config, now: Millis) {
    // Its counts are those of its families, if it has stopped nothing else.
    let families = Vec::from_iter(alarm.stops.iter().map(|stop| stop.subject.stored().0));
    let is_of_families = !families.is_empty()
        && alarm
            .stops
            .iter()
            .all(|stop| matches!(stop.subject, Subject::Family(_)));
    let (code, since) = (alarm.code.as_str(), alarm.began_at.saturating_sub(LATE_MS));
    transaction.add(query!(
        "troubles/keep_ended_alarm",
        now,
        code,
        began_at = alarm.began_at,
        ending = ending.as_str(),
        stops = &stops_of(alarm),
        counts = alarm.code.counts_delayed_mails(),
        families = if is_of_families { json(&families) } else { Value::Null },
        reasons = if alarm.code == Trouble::SenderRefused {
            json(&SENDER_CODES)
        } else {
            Value::Null
        },
        late_ms = LATE_MS,
        has_alarm_url = config.alarm_url.is_some()
    ));
    if alarm.code == Trouble::RequestsRefused {
        transaction.add(query!("troubles/count_still_refused", code, since, until = now));
    } else if alarm.code.is_about_arrival() {
        transaction.add(query!(
            "troubles/count_missing",
            code,
            since,
            until = now,
            late_since = now.minus(LATE_MAX),
            providers = json(&Vec::from_iter(config.providers.in_use())),
            domains = json(&results::named_domains(config)),
            entries_max = results::SCANNED_MAILS_MAX,
            scan_max = results::SCANNED_MAILS_MAX,
            missing_max = results::SCANNED_MAILS_MAX
        ));
    }
}

/// Forgets the alarms and the stalls that ended long ago.
pub(in crate::db) fn prune(now: Millis) -> [Statement; 2] {
    let kept_since = now.minus(KEPT_FOR);
    [
        query!("troubles/prune_ended_alarms", kept_since),
        query!("troubles/prune_stalls", kept_since),
    ]
}

/// Reads the ends that `ALARM_URL` has yet to accept.
pub(in crate::db) fn to_post(now: Millis) -> Statement {
    query!(
        "troubles/ends_to_post",
        posted_since = now.minus(POSTED_FOR),
        codes = known_codes()
    )
}

/// Lists those of the last week, the newest first.
pub async fn list(database: &impl Database, now: Millis) -> Result<Vec<EndedAlarm>, DatabaseError> {
    let kept_since = now.minus(KEPT_FOR);
    read_all(
        database,
        query!(
            "troubles/ended_alarms",
            kept_since,
            codes = known_codes(),
            rows_max = LISTED_ALARMS_MAX
        ),
    )
    .await
}
