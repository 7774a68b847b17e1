//! Stores the alarms (`mail::trouble::alarm`), and the results of their posts.

use serde::Deserialize as _;
use serde_json::Value;

use super::ended_alarms::{self, EndedAlarm};
use super::stalls;
use crate::config::Config;
use crate::db::query::json;
use crate::db::row::{Column, FromRow, Row, text_of};
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::mail::trouble::alarm::{Alarm, Plan, PostState};
use crate::mail::trouble::results::Tally;
use crate::mail::trouble::stall::Stall;
use crate::mail::trouble::{Level, Stop, Subject, Trouble};
use crate::ports::database::{Database, DatabaseError};

impl Column for Trouble {
    fn read(value: &libsql::Value) -> Option<Self> {
        Self::of_alarm(text_of(value)?)
    }
}

/// The codes of the alarms, as a JSON list. Each read skips the rows with other codes and leaves them as they are, so
/// a new alarm needs no migration.
pub(super) fn known_codes() -> libsql::Value {
    let posted = Trouble::ALL.into_iter().filter(|trouble| trouble.is_posted());
    json(&Vec::from_iter(posted.map(Trouble::as_str)))
}

impl FromRow for Alarm {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        let causes = row.get::<Option<String>>("causes")?;
        Ok(Self {
            code: row.get("code")?,
            figure: row.get("figure")?,
            since: row.get("since")?,
            began_at: row.get("began_at")?,
            reported_at: row.get("reported_at")?,
            reported_size: row.get("reported_size")?,
            post_state: match row.get::<i64>("post_state")? {
                1 => PostState::Failed,
                2 => PostState::Pending,
                _ => PostState::Done,
            },
            causes: Vec::from_iter(causes.iter().flat_map(|list| list.split(", ")).map(str::to_owned)),
            stops: Stops::from_row(row)?.0,
        })
    }
}

/// The column `stops`: a JSON list, whose items are `[scope, app, level, since, until, counted_at, tally]`.
pub(super) struct Stops(pub(super) Vec<Stop>);

impl FromRow for Stops {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        let list: Value =
            serde_json::from_str(&row.get::<Option<String>>("stops")?.unwrap_or_default()).unwrap_or_default();
        let stop = |item: &Value| {
            let text = |position| item.get(position).and_then(Value::as_str);
            Some(Stop {
                subject: Subject::of(text(0)?, text(1)?),
                level: Level::of(text(2)?)?,
                since: item.get(3)?.as_i64()?,
                until: item.get(4)?.as_i64(),
                // The alarms that had ended before this member was stored have counted up to the end of their stops.
                counted_at: item.get(5).unwrap_or(item.get(4)?).as_i64(),
                tally: item.get(6).and_then(|tally| Tally::deserialize(tally).ok()),
            })
        };
        Ok(Self(list.as_array().into_iter().flatten().filter_map(stop).collect()))
    }
}

/// The value for the column `stops`.
pub(super) fn stops_of(alarm: &Alarm) -> Option<String> {
    let item = |stop: &Stop| {
        let (scope, app) = stop.subject.stored();
        let Stop {
            level,
            since,
            until,
            counted_at,
            tally,
            ..
        } = stop;
        serde_json::json!([scope, app, level.as_str(), since, until, counted_at, tally])
    };
    (!alarm.stops.is_empty()).then(|| Value::from_iter(alarm.stops.iter().map(item)).to_string())
}

/// Stores the stalls and the alarms that have changed, and returns the ends to be posted. Safe to retry.
pub async fn store(
    database: &impl Database,
    config: &Config,
    changed_stalls: &[&Stall],
    changed_alarms: &[&Alarm],
    plan: &Plan,
    now: Millis,
) -> Result<Vec<EndedAlarm>, DatabaseError> {
    let mut transaction = TransactionBuilder::repeatable_write();
    stalls::store(&mut transaction, changed_stalls, now);
    for alarm in changed_alarms {
        transaction.add(query!(
            "troubles/store_alarm",
            now,
            code = alarm.code.as_str(),
            figure = alarm.figure,
            since = alarm.since,
            began_at = alarm.began_at,
            reported_at = alarm.reported_at,
            reported_size = alarm.reported_size,
            post_state = alarm.post_state as i64,
            causes = &Some(alarm.causes.join(", ")).filter(|causes| !causes.is_empty()),
            stops = &stops_of(alarm),
            is_reported = plan.reported.contains(&alarm.code)
        ));
    }
    for (alarm, ending) in &plan.ended {
        ended_alarms::keep(&mut transaction, alarm, *ending, config, now);
        transaction.add(query!("troubles/end_alarm", code = alarm.code.as_str(), now));
    }
    transaction.query(database, ended_alarms::to_post(now)).await?.decode()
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
    alarms: &[&Alarm],
    ended: &[EndedAlarm],
    posted: Posted,
    now: Millis,
) -> Result<(), DatabaseError> {
    let codes: Vec<&str> = alarms.iter().map(|alarm| alarm.code.as_str()).collect();
    let mut transaction = TransactionBuilder::repeatable_write();
    for alarm in ended.iter().filter(|_| posted == Posted::Taken) {
        transaction.add(query!(
            "troubles/post_end",
            until = alarm.until,
            code = alarm.code.as_str()
        ));
    }
    transaction
        .execute(
            database,
            query!(
                "troubles/post_alarms",
                codes = json(&codes),
                is_taken = posted == Posted::Taken,
                now
            ),
        )
        .await
}
