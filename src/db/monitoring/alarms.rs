//! Stores the alarms (`mail::trouble::alarm`), and the results of their posts.

use serde::Deserialize;
use serde_json::{Value, json};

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

/// The column `stops`, a JSON list.
pub(super) struct Stops(pub(super) Vec<Stop>);

/// An item of that list: scope, app, level, since, until, counted_at and tally.
#[derive(Deserialize)]
#[rustfmt::skip]
struct Item(String, String, String, i64, Option<i64>, #[serde(default)] Option<i64>, #[serde(default)] Option<Tally>);

impl FromRow for Stops {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        let list = row.get::<Option<String>>("stops")?.unwrap_or_default();
        let stop = |Item(scope, app, level, since, until, counted_at, tally)| {
            let (subject, level) = (Subject::of(&scope, &app), Level::of(&level)?);
            Some(Stop {
                subject,
                level,
                since,
                until,
                counted_at,
                tally,
            })
        };
        let items: Vec<Item> = serde_json::from_str(&list).unwrap_or_default();
        Ok(Self(items.into_iter().filter_map(stop).collect()))
    }
}

/// The value for the column `stops`.
pub(super) fn stops_of(alarm: &Alarm) -> Option<String> {
    let item = |stop: &Stop| {
        let ((scope, app), level) = (stop.subject.stored(), stop.level.as_str());
        json!([scope, app, level, stop.since, stop.until, stop.counted_at, stop.tally])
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

/// Records whether `ALARM_URL` has accepted a post. Unless that is stored, the next tick posts it again.
pub async fn record_post(
    database: &impl Database,
    alarms: &[&Alarm],
    ended: &[EndedAlarm],
    is_taken: bool,
    now: Millis,
) -> Result<(), DatabaseError> {
    let codes: Vec<&str> = alarms.iter().map(|alarm| alarm.code.as_str()).collect();
    let mut transaction = TransactionBuilder::repeatable_write();
    for alarm in ended.iter().filter(|_| is_taken) {
        let (code, until) = (alarm.code.as_str(), alarm.until);
        transaction.add(query!("troubles/post_end", until, code));
    }
    let post = query!("troubles/post_alarms", codes = json(&codes), is_taken, now);
    transaction.execute(database, post).await
}
