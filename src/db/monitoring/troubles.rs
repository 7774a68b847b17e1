//! Measures what `mail::trouble` judges. The statements are part of the caller's transaction.

use super::alarms::list_of;
use super::ended_alarms::{self, EndedAlarm};
use super::stalls::{Flow, FlowRead, provider_scopes};
use crate::config::Config;
use crate::db::backup::CLOSED;
use crate::db::guard::{SCHEMA_VERSION, SchemaFit};
use crate::db::query::json;
use crate::db::row::{FromRow, Row, derive_with, row, words};
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::app_event::FAILING_FOR;
use crate::mail::codes::Cause;
use crate::mail::daily::day_of;
use crate::mail::rates::alarm_rules;
use crate::mail::time::{DAY_MS, Millis, whole_ms};
use crate::mail::trouble::alarm::Alarm;
use crate::mail::trouble::{
    Count, Figures, LATE_MAX, LOSSES_MAX, LOST_AFTER_MS, Loss, LossKind, MeasuredPause, Report, Trouble,
    URGENT_HELD_MS_MAX, WaitKind, WaitingMails,
};
use crate::mail::wait::{Ends, Wait};
use crate::ports::BrokerError;
use crate::ports::database::{Database, DatabaseError};

/// How long `recipient_limit` lasts after the last mail that was stopped.
const LIMITED_FOR_MS: i64 = 3_600_000;
/// An unknown urgent mail that expires within this time needs no decision, since its recipient asks for a new one.
const BRIEF_MS: i64 = 1_800_000;

words!(WaitKind);
words!(LossKind);
row!(WaitingMails {
    kind,
    family,
    reason,
    due_at,
    mails
});
row!(MeasuredPause {
    scope,
    reason,
    is_by_operator,
    strikes,
    created_at,
    until,
    has_provider_accepted_since,
    outbox_id,
    family,
    app
});
row!(Loss {
    kind,
    outbox_id,
    family,
    app,
    person,
    reason,
    field,
    due_at,
    lost_at,
    refusals,
    family_sent
});

/// Who asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reader {
    /// `/health`, which needs only the troubles that can fail it.
    Monitor,
    /// A person.
    Operator,
    /// The relay.
    Tick {
        /// The number of messages in the queue if the oldest of them is overdue, and otherwise 0.
        stuck_messages: i64,
    },
}

/// The state of the relay, the queue and the schema.
#[derive_with(row)]
pub struct Service {
    /// When the relay last ran (Unix ms).
    pub last_tick_at: Option<i64>,
    /// The code of the queue's last error, if a due mail is still waiting to be queued.
    pub queue_error: Option<String>,
    /// The schema's version.
    pub schema_version: Option<i64>,
    /// The lowest schema version that a Worker may be built for and still use this database.
    schema_serves_from: Option<i64>,
}

impl Service {
    fn counts(&self, config: &Config) -> [Count; 4] {
        let is_closed = self.schema_serves_from == Some(CLOSED) || config.awaited_backup.is_some();
        let schema = self.schema_version.zip(self.schema_serves_from);
        let fit = schema.map(|(version, serves_from)| SchemaFit::of(version, serves_from, SCHEMA_VERSION));
        let is_queue_missing = self.queue_error.as_deref() == Some(BrokerError::NotConfigured.code());
        [
            Count::of(Trouble::DatabaseClosed, is_closed),
            Count::of(Trouble::SchemaMismatch, !is_closed && fit != Some(SchemaFit::Fits)),
            Count::of(Trouble::QueueMissing, is_queue_missing),
            Count::of(Trouble::QueueRefuses, self.queue_error.is_some() && !is_queue_missing),
        ]
    }
}

/// The columns of a row that are named like a trouble's code.
struct Counts(Vec<Count>);

impl FromRow for Counts {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        let mut counts = Vec::new();
        for (code, trouble) in row.names().filter_map(|name| Some((name, Trouble::of(name)?))) {
            if let Some(figure @ 1..) = row.get::<Option<i64>>(code)? {
                let causes = list_of(row.get(&format!("{code}_causes"))?);
                counts.push(Count {
                    trouble,
                    figure,
                    causes,
                });
            }
        }
        Ok(Self(counts))
    }
}

impl FromRow for (Counts, Service) {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        Ok((Counts::from_row(row)?, Service::from_row(row)?))
    }
}

/// What the database has measured.
pub struct Measured {
    /// Its stalls are the stored ones.
    pub figures: Figures,
    /// Whether those have to be judged again.
    pub flow: Flow,
    /// What `/health` shows an operator beside the troubles.
    pub service: Service,
}

/// The statements that measure.
pub(in crate::db) struct Measuring {
    health_counts: Handle<(Counts, Service)>,
    pauses: Handle<MeasuredPause>,
    waiting: Handle<WaitingMails>,
    alarms: Handle<Alarm>,
    counts: Option<Handle<Counts>>,
    losses: Option<Handle<Loss>>,
    ended: Option<Handle<EndedAlarm>>,
}

impl Measuring {
    pub(in crate::db) fn add(
        transaction: &mut TransactionBuilder,
        config: &Config,
        reader: Reader,
        now: Millis,
    ) -> Self {
        let (day, day_ago) = (day_of(now), Millis::new(now.get().saturating_sub(DAY_MS)));
        let (late_since, brief_until) = (now.minus(LATE_MAX), now.get().saturating_add(BRIEF_MS));
        let urgent_families = config.policy.urgent_names();
        let is_whole = reader != Reader::Monitor;
        let stuck_messages = match reader {
            Reader::Tick { stuck_messages } => Some(stuck_messages),
            Reader::Monitor | Reader::Operator => None,
        };
        Self {
            health_counts: transaction.fetch(query!("troubles/health_counts", now)),
            pauses: transaction.fetch(query!("troubles/pauses", providers = provider_scopes(config))),
            waiting: transaction.fetch(query!(
                "troubles/waiting",
                now,
                urgent_families,
                due_by = late_since,
                causes = json(&Wait::causes(|entry| entry.cause != Cause::OutsideHours)),
                turn_causes = json(&[Cause::RateLimited, Cause::TurnTaken, Cause::QuotaRecounted]),
                holding_causes = json(&Wait::causes(|entry| {
                    !entry.is_late || entry.ends == Ends::Provider || entry.cause == Cause::QuotaBacklog
                })),
                held_ms_max = URGENT_HELD_MS_MAX
            )),
            alarms: transaction.fetch(query!("monitoring/alarms")),
            counts: is_whole.then(|| {
                transaction.fetch(query!(
                    "troubles/counts",
                    now,
                    day,
                    day_ago,
                    late_since,
                    brief_until,
                    urgent_families,
                    stuck_messages,
                    failing_since = now.minus(FAILING_FOR),
                    limited_since = now.get().saturating_sub(LIMITED_FOR_MS),
                    limits = json(&config.daily_limits),
                    rate_rules = json(&alarm_rules(now))
                ))
            }),
            losses: is_whole.then(|| {
                transaction.fetch(query!(
                    "troubles/losses",
                    day,
                    day_ago,
                    late_since,
                    brief_until,
                    urgent_families,
                    late_ms = whole_ms(LATE_MAX),
                    ended_by = now.get().saturating_sub(LOST_AFTER_MS),
                    causes = json(&Wait::causes(|_| true)),
                    rows_max = LOSSES_MAX
                ))
            }),
            ended: is_whole.then(|| transaction.fetch(ended_alarms::since(day_ago))),
        }
    }

    pub(in crate::db) fn read(
        self,
        results: &Results,
        flow: &FlowRead,
        config: &Config,
    ) -> Result<Measured, DatabaseError> {
        let flow = flow.read(results)?;
        let (Counts(mut counts), service) = results.one(&self.health_counts)?;
        counts.extend(service.counts(config));
        counts.extend(results.all_or_empty(self.counts)?.into_iter().flat_map(|row| row.0));
        let reports = results.all_or_empty(self.ended)?.into_iter().map(|ended| Report {
            code: ended.code,
            since: ended.since,
            until: ended.until,
            causes: list_of(ended.concerned),
        });
        let figures = Figures {
            counts,
            pauses: results.all(&self.pauses)?,
            stalls: flow.stalls.clone(),
            waiting: results.all(&self.waiting)?,
            losses: results.all_or_empty(self.losses)?,
            alarms: results.all(&self.alarms)?,
            reports: reports.collect(),
        };
        Ok(Measured { figures, flow, service })
    }
}

/// Measures between two ticks, with the stalls as they are now. It stores nothing.
pub async fn measure(
    database: &impl Database,
    config: &Config,
    reader: Reader,
    now: Millis,
) -> Result<Measured, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    // It comes first, because it reads the newest table, and a failure of the first statement means a wrong schema.
    let flow = FlowRead::add(&mut transaction, config, now);
    let measuring = Measuring::add(&mut transaction, config, reader, now);
    let mut measured = measuring.read(&transaction.run(database).await?, &flow, config)?;
    if !measured.flow.is_calm() {
        measured.figures.stalls = measured.flow.judge(database, config, now).await?.stalls;
    }
    Ok(measured)
}
