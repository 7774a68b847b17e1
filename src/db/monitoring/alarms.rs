//! The stored alarms. The transaction at the end of each tick checks them.

use crate::db::operate::pauses::passing;
use crate::db::query::json;
use crate::db::row::{derive_with, row, words};
use crate::db::transaction::{Handle, Results, TransactionBuilder, read_all};
use crate::mail::alarm::{Alarm, LATE_MAX, mail_page};
use crate::mail::app_event::FAILING_FOR;
use crate::mail::codes::provider::OUTAGE_CODES;
use crate::mail::daily::{DailyLimit, day_of};
use crate::mail::rates::{PAUSED_FOR_RATE, Tolerance, alarm_rules};
use crate::mail::time::{Millis, whole_ms};
use crate::ports::BrokerError;
use crate::ports::database::{Database, DatabaseError, Statement};

words!(Alarm);

/// An unchanged alarm is reported again after this time, in ms. Once a day is often enough to be remembered, and too
/// seldom to be ignored.
const AGAIN_MS: i64 = 86_400_000;

/// How long a provider has been paused before that is an alarm, in ms. A single error is over by then.
const DOWN_FOR_MS: i64 = 30_000;

/// How long the alarm `recipient_limit` lasts after the last mail that was stopped, in ms.
const LIMITED_FOR_MS: i64 = 3_600_000;

/// One alarm.
#[derive(Clone, Debug, PartialEq, Eq)]
#[derive_with(row)]
pub struct Raised {
    /// Which.
    pub code: Alarm,
    /// How many, or how late in ms.
    pub figure: i64,
    /// Since when (Unix ms).
    pub since: i64,
    /// When it was last reported (Unix ms): to the log, or to `ALARM_URL` once that has accepted it.
    pub told_at: Option<i64>,
    /// True if the log does not have it yet.
    pub is_new: bool,
    /// Whether `ALARM_URL` has it: see [`Raised::is_to_be_posted`] and [`Raised::reached_nobody`].
    pub unheard: i64,
    /// Of `sending_paused` and `provider_down`: the reason of the oldest pause; a code of ours.
    pub reason: Option<String>,
    /// The mail whose response caused that pause.
    pub outbox_id: Option<String>,
    /// Of `sending_paused`: the families that `pause_on_bounces` has paused, each with its reason. `reason` leaves them out.
    pub paused_families: Option<String>,
    /// Of the alarms about `per_day`: the names of the apps.
    pub apps: Option<String>,
}

/// In the column `unheard`: its post was refused, or had no response.
const NOT_TAKEN: i64 = 1;
/// In the column `unheard`: it was not posted yet. Without `ALARM_URL` it stays so, and is posted once that is set.
const NOT_POSTED: i64 = 2;

impl Raised {
    /// Whether `ALARM_URL` has yet to accept its last report.
    pub const fn is_to_be_posted(&self) -> bool {
        matches!(self.unheard, NOT_TAKEN | NOT_POSTED)
    }

    /// Whether its last post has failed.
    pub const fn reached_nobody(&self) -> bool {
        self.unheard == NOT_TAKEN
    }

    /// The page with the provider's response.
    pub fn link(&self, public_url: Option<&str>) -> Option<String> {
        Some(mail_page(public_url, self.outbox_id.as_ref()?))
    }

    /// What to do, for a person.
    pub fn text(&self, public_url: Option<&str>, tolerance: Option<Tolerance>) -> String {
        let limit = tolerance.and_then(|tolerance| tolerance.warning(self.code));
        let families = self
            .paused_families
            .as_ref()
            .map(|families| format!(" Paused by pause_on_bounces: {families}. {PAUSED_FOR_RATE}"));
        let reason = self.reason.as_ref().map(|reason| format!(" The reason is {reason}."));
        let apps = self.apps.as_ref().map(|apps| format!(" This concerns: {apps}."));
        let response = self.outbox_id.as_ref().map(|id| match public_url {
            Some(_) => format!(" For the provider's response, see {}", mail_page(public_url, id)),
            None => format!(" For the provider's response, run sealpost message {id}"),
        });
        [
            self.code.text(),
            &limit.unwrap_or_default(),
            &apps.unwrap_or_default(),
            &reason.unwrap_or_default(),
            &families.unwrap_or_default(),
            &response.unwrap_or_default(),
        ]
        .concat()
    }
}

/// What a tick knows that the database does not.
#[derive(Clone, Copy, Debug)]
pub struct AlarmSettings {
    /// `PARKED_ALARM_AT`; 0 for never.
    pub quarantined_alarm_at: u32,
    /// Whether mails go out through several providers: a response of one says nothing of the others.
    pub several_providers: bool,
    /// Messages that the queue holds, where the oldest of them is late; 0 otherwise.
    pub stuck: i64,
    /// The size of the Durable Object in MB, once it has reached `DATABASE_ALARM_MB`; 0 otherwise.
    pub large_mb: i64,
    /// Whether it refuses new mails.
    pub is_full: bool,
}

/// An alarm whose reason is gone.
#[derive_with(row)]
struct Over {
    code: Alarm,
    /// Whether it was ever reported.
    told: bool,
}

/// A tick's check of all alarms.
pub(in crate::db) struct AlarmCheck {
    over: Handle<Over>,
    raised: Handle<Raised>,
}

impl AlarmCheck {
    /// Adds the statements that raise alarms, end those that are over, and list the rest.
    ///
    /// A queue that refuses and a pause for a transient fault are reported only once they have lasted long. A missing queue binding
    /// and any other pause by the system are reported at once. A provider counts as failing if the third try of a mail has failed and
    /// no mail has had a response for a minute. With several providers the second condition is dropped, because the last response may
    /// be another provider's. An alarm is reported again a day later, or when its figure has doubled. The latter does not apply to
    /// lateness, which grows by itself.
    pub(in crate::db) fn add(
        transaction: &mut TransactionBuilder,
        now: Millis,
        alarm_settings: AlarmSettings,
        limits: &[DailyLimit],
    ) -> Self {
        let late = whole_ms(LATE_MAX);
        transaction.add(query!(
            "monitoring/raise_alarms",
            now = now,
            late_since = now.get().saturating_sub(late),
            down_since = now.get().saturating_sub(DOWN_FOR_MS),
            limited_since = now.get().saturating_sub(LIMITED_FOR_MS),
            failing_since = now.minus(FAILING_FOR),
            quarantined_alarm_at = alarm_settings.quarantined_alarm_at,
            stuck = alarm_settings.stuck,
            limits = json(&limits),
            day = day_of(now),
            large_mb = alarm_settings.large_mb,
            is_full = alarm_settings.is_full,
            rate_rules = json(&alarm_rules(now)),
            no_queue = BrokerError::NotConfigured.code(),
            passing = passing(),
            several_providers = alarm_settings.several_providers,
            told_since = now.get().saturating_sub(AGAIN_MS),
            provider_errors = json(&OUTAGE_CODES)
        ));
        if !limits.is_empty() {
            transaction.add(query!("daily/name_near", limits = json(&limits), day = day_of(now)));
        }
        Self {
            over: transaction.fetch(query!("monitoring/end_alarms", now = now)),
            raised: transaction.fetch(all(Some(now))),
        }
    }

    /// The alarms that are new or still have to be posted, and the reported alarms that are over.
    pub(in crate::db) fn read(&self, results: &Results) -> Result<(Vec<Raised>, Vec<Alarm>), DatabaseError> {
        let mut raised = results.all(&self.raised)?;
        raised.retain(Raised::is_to_be_posted);
        let over = results.all(&self.over)?.into_iter().filter(|alarm| alarm.told);
        Ok((raised, over.map(|alarm| alarm.code).collect()))
    }
}

/// The alarm of a pause that has just begun.
pub(in crate::db) struct PauseAlarm(Handle<Raised>);

impl PauseAlarm {
    /// Adds the statements that raise it.
    pub(in crate::db) fn raise(transaction: &mut TransactionBuilder, now: Millis) -> Self {
        transaction.add(query!("monitoring/raise_pause_alarm", now = now));
        Self(transaction.fetch(all(Some(now))))
    }

    /// The alarm if this transaction raised it, and nothing if it was raised before.
    pub(in crate::db) fn read(&self, results: &Results) -> Result<Vec<Raised>, DatabaseError> {
        let mut raised = results.all(&self.0)?;
        raised.retain(|alarm| alarm.code == Alarm::SendingPaused && alarm.is_new);
        Ok(raised)
    }
}

/// Lists the raised alarms.
pub async fn raised(database: &impl Database) -> Result<Vec<Raised>, DatabaseError> {
    read_all(database, all(None)).await
}

/// The statement that lists the alarms. Those reported at `now` are new.
fn all(now: Option<Millis>) -> Statement {
    query!("monitoring/alarms", now = now)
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
/// [`DatabaseError`]; then the next tick posts them again, taken or not.
pub async fn record_post(
    database: &impl Database,
    alarms: &[Raised],
    posted: Posted,
    now: Millis,
) -> Result<(), DatabaseError> {
    let codes: Vec<&str> = alarms.iter().map(|alarm| alarm.code.as_str()).collect();
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!(
        "monitoring/post_alarms",
        codes = json(&codes),
        is_taken = posted == Posted::Taken,
        now = now
    ));
    transaction.run(database).await?;
    Ok(())
}
