//! Raises, lists and ends alarms: conditions that need an operator, such as late mails or a paused provider.
//!
//! Each tick (a run of the job that starts every minute) re-evaluates all alarms in SQL. An alarm is *raised* while its
//! condition holds. To *report* it is to log it once, and to post it to `ALARM_URL`, if that is set, on every tick
//! until a post succeeds. Some alarms are reported only after a while, so they can end without ever being reported.

use super::ended_alarms::{self, EndedAlarm};
use super::stalls::provider_scopes;
use crate::config::Config;
use crate::db::operate::pauses::{outage_reasons, transient_reasons};
use crate::db::query::json;
use crate::db::row::{Column, derive_with, row, words};
use crate::db::transaction::{Handle, Results, TransactionBuilder, read_all};
use crate::mail::alarm::{Alarm, LATE_MAX, mail_page};
use crate::mail::app_event::FAILING_FOR;
use crate::mail::daily::day_of;
use crate::mail::flow::STALL_MS;
use crate::mail::rates::alarm_rules;
use crate::mail::time::Millis;
use crate::ports::BrokerError;
use crate::ports::database::{Database, DatabaseError, Statement};

// Lets a database column be read as an `Alarm`.
words!(Alarm);

/// An unchanged alarm is reported again after this time, in ms. Once a day is often enough to be remembered, and too
/// seldom to be ignored.
const REPORT_AGAIN_MS: i64 = 86_400_000;

/// How long a provider must be paused before an alarm is raised, in ms. A pause after a single error ends sooner.
const DOWN_FOR_MS: i64 = 30_000;

/// How long the alarm `recipient_limit` lasts after the last mail that was stopped, in ms.
const LIMITED_FOR_MS: i64 = 3_600_000;

/// An active alarm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActiveAlarm {
    /// The kind of alarm.
    pub code: Alarm,
    /// The measured value: a count, or a delay in ms.
    pub figure: i64,
    /// When it was raised (Unix ms).
    pub since: i64,
    /// When its trouble began (Unix ms).
    pub began_at: i64,
    /// The scope of its pause, or the family of its stall.
    pub scope: Option<String>,
    /// The mails that its pause holds, or that have failed in its stall.
    pub mails: i64,
    /// When it was last reported (Unix ms), or `None` if it has not been. A successful post renews this time.
    pub told_at: Option<i64>,
    /// Whether the transaction that read it has made a report due, first or repeated. The caller must then log it.
    pub is_new: bool,
    /// The state of the post to `ALARM_URL`.
    pub post_state: PostState,
    /// The reason code of that pause or stall, unless it is about bounces or complaints.
    pub reason: Option<String>,
    /// The mail for which the provider gave the response that caused the pause or the stall.
    pub outbox_id: Option<String>,
    /// That mail's family.
    pub family: Option<String>,
    /// The scopes of all its pauses, separated by commas.
    pub paused_scopes: Option<String>,
    /// For `sending_paused`: the families that are paused for bounces or complaints, such as `newsletter
    /// (bounces_high)`.
    pub paused_families: Option<String>,
    /// For alarms about a daily limit or quota: the affected apps. For a stall: its families and reasons.
    pub apps: Option<String>,
}

// Each field is read from the column of its name, except that `post_state` is stored as `unheard`.
row!(ActiveAlarm {
    code, figure, since, began_at, scope, mails, told_at, is_new, post_state = "unheard",
    reason, outbox_id, family, paused_scopes, paused_families, apps
});

/// The state of an alarm's post to `ALARM_URL`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PostState {
    /// It has not been posted. Without `ALARM_URL` it stays in this state, and is posted once the URL is set.
    Pending,
    /// The post was rejected or got no response.
    Failed,
    /// Nothing is left to post.
    Done,
}

impl Column for PostState {
    fn read(value: &libsql::Value) -> Option<Self> {
        Some(match i64::read(value)? {
            1 => Self::Failed,
            2 => Self::Pending,
            _ => Self::Done,
        })
    }
}

impl ActiveAlarm {
    /// Whether `ALARM_URL` has yet to accept its last report.
    pub const fn is_to_be_posted(&self) -> bool {
        matches!(self.post_state, PostState::Pending | PostState::Failed)
    }

    /// Whether its last post has failed.
    pub const fn has_post_failed(&self) -> bool {
        matches!(self.post_state, PostState::Failed)
    }

    /// A link to the dashboard page of that mail, which shows the provider's response.
    pub fn link(&self, public_url: Option<&str>) -> Option<String> {
        Some(mail_page(public_url, self.outbox_id.as_ref()?))
    }
}

/// The inputs of the alarm check that are not in the database.
#[derive(Clone, Copy, Debug)]
pub struct AlarmSettings {
    /// How many quarantined (unreadable) inputs raise an alarm: the setting `PARKED_ALARM_AT`. 0 disables it.
    pub quarantined_alarm_at: u32,
    /// The number of messages in the queue if the oldest of them is overdue, and otherwise 0.
    pub stuck_messages: i64,
    /// The size of the Durable Object in MB, once it has reached `DATABASE_ALARM_MB`; 0 otherwise.
    pub large_mb: i64,
    /// Whether the Durable Object is so full that it refuses new mails.
    pub is_full: bool,
    /// Whether the free plan's rows for the day are short.
    pub are_rows_low: bool,
}

/// An alarm whose reason is gone.
#[derive_with(row)]
struct DeletedAlarm {
    code: Alarm,
    /// Whether it was ever reported.
    was_reported: bool,
}

/// What a check of the alarms has found.
#[derive(Default)]
pub struct AlarmNews {
    /// The active alarms.
    pub raised: Vec<ActiveAlarm>,
    /// The ends that `ALARM_URL` has yet to accept.
    pub ended: Vec<EndedAlarm>,
    /// The alarms that this check has ended. One that was never reported ends silently.
    pub over: Vec<Alarm>,
}

/// A tick's check of all alarms.
pub(in crate::db) struct AlarmCheck {
    ended: Handle<EndedAlarm>,
    over: Handle<DeletedAlarm>,
    raised: Handle<ActiveAlarm>,
}

impl AlarmCheck {
    /// Adds the statements that raise alarms, end those that are over, and list the rest.
    ///
    /// The rules, which `raise_alarms.sql` implements:
    ///
    /// - Queue errors, and pauses for transient faults, are reported only after ten minutes (`LATE_MAX`).
    /// - A missing queue binding, and any other automatic pause, is reported at once.
    /// - A stall is reported instead of the lateness and the expired mails that it causes.
    /// - An alarm is reported again after a day, or when its value has doubled. Doubling does not count for delays,
    ///   which grow by themselves.
    pub(in crate::db) fn add(
        transaction: &mut TransactionBuilder,
        now: Millis,
        alarm_settings: AlarmSettings,
        config: &Config,
    ) -> Self {
        let limits = &config.daily_limits;
        transaction.add(query!(
            "monitoring/raise_alarms",
            now,
            late_since = now.minus(LATE_MAX),
            down_since = now.get().saturating_sub(DOWN_FOR_MS),
            limited_since = now.get().saturating_sub(LIMITED_FOR_MS),
            failing_since = now.minus(FAILING_FOR),
            quarantined_alarm_at = alarm_settings.quarantined_alarm_at,
            stuck_messages = alarm_settings.stuck_messages,
            limits = json(&limits),
            day = day_of(now),
            large_mb = alarm_settings.large_mb,
            is_full = alarm_settings.is_full,
            are_rows_low = alarm_settings.are_rows_low,
            rate_rules = json(&alarm_rules(now)),
            no_queue = BrokerError::NotConfigured.code(),
            outage_reasons = outage_reasons(),
            transient_reasons = transient_reasons(),
            day_ago = now.get().saturating_sub(REPORT_AGAIN_MS),
            urgent_families = config.policy.urgent_names(),
            stall_ms = STALL_MS,
            providers = provider_scopes(config)
        ));
        if !limits.is_empty() {
            // Add the names of the apps that have nearly used up their daily quota to their alarm.
            transaction.add(query!("daily/name_near", limits = json(&limits), day = day_of(now)));
        }
        Self {
            ended: ended_alarms::keep(transaction, config, now),
            over: transaction.fetch(query!("monitoring/end_alarms", now)),
            raised: transaction.fetch(list_alarms(Some(now), config.alarm_url.is_some())),
        }
    }

    pub(in crate::db) fn read(&self, results: &Results) -> Result<AlarmNews, DatabaseError> {
        let over = results.all(&self.over)?.into_iter().filter(|alarm| alarm.was_reported);
        Ok(AlarmNews {
            raised: results.all(&self.raised)?,
            ended: results.all(&self.ended)?,
            over: over.map(|alarm| alarm.code).collect(),
        })
    }
}

/// The alarm of a pause that has just begun.
pub(in crate::db) struct PauseAlarm(Handle<ActiveAlarm>);

impl PauseAlarm {
    /// Adds the statements that raise it.
    pub(in crate::db) fn raise(transaction: &mut TransactionBuilder, now: Millis) -> Self {
        transaction.add(query!("monitoring/raise_pause_alarm", now));
        Self(transaction.fetch(list_alarms(Some(now), true)))
    }

    /// The alarm if this transaction raised it, and nothing if it was raised before.
    pub(in crate::db) fn read(&self, results: &Results) -> Result<Vec<ActiveAlarm>, DatabaseError> {
        let mut raised = results.all(&self.0)?;
        raised.retain(|alarm| alarm.code == Alarm::SendingPaused && alarm.is_new);
        Ok(raised)
    }
}

/// Lists the raised alarms.
pub async fn raised(database: &impl Database) -> Result<Vec<ActiveAlarm>, DatabaseError> {
    read_all(database, list_alarms(None, false)).await
}

/// The statement that lists the alarms. A transaction that raises alarms passes its time, and those that it has stamped
/// with that `told_at` come back as `is_new`. A plain read passes `None`, so that none is new.
fn list_alarms(now: Option<Millis>, is_for_a_post: bool) -> Statement {
    query!(
        "monitoring/alarms",
        now,
        is_for_a_post,
        transient_reasons = transient_reasons()
    )
}

/// The result of a post of alarms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Posted {
    /// `ALARM_URL` has accepted it.
    Taken,
    /// It was refused, or got no response.
    Failed,
}

/// Records the result of posting these alarms. The next tick posts them again if the post failed, without logging them
/// again.
///
/// # Errors
/// [`DatabaseError`]; the next tick then posts the alarms again, even if this post was accepted.
pub async fn record_post(
    database: &impl Database,
    alarms: &[&ActiveAlarm],
    ended: &[EndedAlarm],
    posted: Posted,
    now: Millis,
) -> Result<(), DatabaseError> {
    let codes: Vec<&str> = alarms.iter().map(|alarm| alarm.code.as_str()).collect();
    let mut transaction = TransactionBuilder::repeatable_write();
    for alarm in ended.iter().filter(|_| posted == Posted::Taken) {
        transaction.add(query!(
            "monitoring/post_end",
            until = alarm.until,
            code = alarm.code.as_str()
        ));
    }
    transaction
        .execute(
            database,
            query!(
                "monitoring/post_alarms",
                codes = json(&codes),
                is_taken = posted == Posted::Taken,
                now
            ),
        )
        .await
}
