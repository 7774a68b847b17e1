//! What asks for a person, as it stands in the database. It is looked at in the transaction that ends a tick.

use crate::db::guard::{guarded, schema_guard};
use crate::db::operate::pauses::passing;
use crate::db::query::json;
use crate::db::row::{row, rows_at, words};
use crate::mail::alarm::{Alarm, LATE_MAX};
use crate::mail::time::Millis;
use crate::ports::BrokerError;
use crate::ports::database::{Database, DatabaseError, Rows, Statement, Transaction};
use crate::provider::code::OUT_OF_ORDER;

words!(Alarm);

/// An alarm is said again after so long, in ms, if nothing has become of it and it has not grown: once a day is enough to be
/// remembered, and too little to be ignored.
const AGAIN_MS: i64 = 86_400_000;

/// One alarm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Raised {
    /// Which.
    pub code: Alarm,
    /// How many, or how late in ms.
    pub figure: i64,
    /// Since when (Unix ms).
    pub since: i64,
    /// When it was last told (Unix ms): to the log, or to `ALARM_URL` once that has taken it.
    pub told_at: Option<i64>,
    /// True where the log does not have it yet.
    pub is_new: bool,
    /// Whether `ALARM_URL` has it: see [`Raised::is_to_be_posted`] and [`Raised::reached_nobody`].
    pub unheard: i64,
    /// Of `sending_paused`: the reason of the oldest pause; a code of ours.
    pub reason: Option<String>,
}

row!(Raised {
    code,
    figure,
    since,
    told_at,
    is_new,
    unheard,
    reason
});

/// In the column `unheard`: its post was refused, or had no answer.
const NOT_TAKEN: i64 = 1;
/// In the column `unheard`: it was not posted yet. Without `ALARM_URL` it stays so, and is posted once that is set.
const NOT_POSTED: i64 = 2;

impl Raised {
    /// Whether `ALARM_URL` has not taken its last telling.
    pub const fn is_to_be_posted(&self) -> bool {
        matches!(self.unheard, NOT_TAKEN | NOT_POSTED)
    }

    /// Whether its last post has failed.
    pub const fn reached_nobody(&self) -> bool {
        self.unheard == NOT_TAKEN
    }

    /// What to do, for a person.
    pub fn text(&self) -> String {
        match &self.reason {
            Some(reason) => format!("{} The reason is {reason}.", self.code.text()),
            None => self.code.text().to_owned(),
        }
    }
}

/// What a tick knows that the database does not.
#[derive(Clone, Copy, Debug)]
pub struct Watch {
    /// `PARKED_ALARM_AT`; 0 for never.
    pub parked_alarm_at: u32,
    /// Whether mails go out through several providers: an answer of one says nothing of the others.
    pub several_providers: bool,
    /// Messages that the queue holds, where the oldest of them is late; 0 otherwise.
    pub stuck: i64,
}

/// The statements that look at everything, end what is over, and list what stands; [`told`] reads their rows.
///
/// A queue that refuses is told when it has done so for long, and so is a pause for a passing fault; a missing binding of the
/// queue and any other pause of the system are told at once. A provider fails where the third try of a mail did, too, and no
/// mail had an answer for a minute; of several providers, the last answer may be another's. An alarm is told again a day later,
/// or where its figure has doubled; not so one of lateness, which grows by itself.
pub(in crate::db) fn looked_at(now: Millis, watch: Watch) -> [Statement; 3] {
    let late = i64::try_from(LATE_MAX.as_millis()).unwrap_or(i64::MAX);
    [
        query!(
            "watch/raise_alarms",
            now = now,
            late_since = now.get().saturating_sub(late),
            parked_alarm_at = watch.parked_alarm_at,
            stuck = watch.stuck,
            no_queue = BrokerError::NotConfigured.code(),
            passing = passing(),
            several_providers = i64::from(watch.several_providers),
            told_since = now.get().saturating_sub(AGAIN_MS),
            provider_errors = json(&OUT_OF_ORDER)
        ),
        query!("watch/end_alarms", now = now),
        all(Some(now)),
    ]
}

/// The statements that raise the alarm of a pause that has just begun; [`raised_by_pause`] reads their rows.
pub(in crate::db) fn of_pause(now: Millis) -> [Statement; 2] {
    [query!("watch/raise_pause_alarm", now = now), all(Some(now))]
}

/// The alarm that the statements at this position have raised; none where it stood already.
///
/// # Errors
/// [`DatabaseError::Shape`].
pub(in crate::db) fn raised_by_pause(results: &[Rows], position: usize) -> Result<Vec<Raised>, DatabaseError> {
    let mut raised: Vec<Raised> = rows_at(results, position.saturating_add(1))?;
    raised.retain(|alarm| alarm.code == Alarm::SendingPaused && alarm.is_new);
    Ok(raised)
}

/// Those that must be told now or are still to be posted, and those that are over, of the statements at this position.
///
/// # Errors
/// [`DatabaseError::Shape`].
pub(in crate::db) fn told(results: &[Rows], position: usize) -> Result<(Vec<Raised>, Vec<Alarm>), DatabaseError> {
    struct Over {
        code: Alarm,
        told: i64,
    }
    row!(Over { code, told });
    let raised: Vec<Raised> = rows_at(results, position.saturating_add(2))?;
    let over: Vec<Over> = rows_at(results, position.saturating_add(1))?;
    Ok((
        raised.into_iter().filter(Raised::is_to_be_posted).collect(),
        over.into_iter()
            .filter(|alarm| alarm.told == 1)
            .map(|alarm| alarm.code)
            .collect(),
    ))
}

/// "What asks for a person now?" All of them.
///
/// # Errors
/// [`DatabaseError`].
pub async fn raised(database: &impl Database) -> Result<Vec<Raised>, DatabaseError> {
    let results = database
        .run(Transaction::read(vec![all(None)]))
        .await
        .map_err(guarded)?;
    rows_at(&results, 0)
}

/// Lists the alarms; those that were told at `now` are new.
fn all(now: Option<Millis>) -> Statement {
    query!("watch/alarms", now = now)
}

/// "These were posted." What was not taken is posted again by the next tick, and the log is not told twice.
///
/// # Errors
/// [`DatabaseError`]; then the next tick posts them again, taken or not.
pub async fn record_post(
    database: &impl Database,
    alarms: &[Raised],
    is_taken: bool,
    now: Millis,
) -> Result<(), DatabaseError> {
    let codes: Vec<&str> = alarms.iter().map(|alarm| alarm.code.as_str()).collect();
    let statements = vec![
        schema_guard(),
        query!(
            "watch/post_alarms",
            codes = json(&codes),
            is_taken = is_taken,
            now = now
        ),
    ];
    database
        .run(Transaction::repeatable_write(statements))
        .await
        .map_err(guarded)?;
    Ok(())
}
