//! Reads the facts that `mail::trouble` judges. The statements are part of the caller's transaction.

use super::alarms::{Stops, known_codes};
use super::stalls::{StoredStall, sender_hash};
use super::{arrivals, results, sweeps};
use crate::config::Config;
use crate::db::backup::CLOSED;
use crate::db::guard::{SCHEMA_VERSION, SchemaFit};
use crate::db::query::json;
use crate::db::row::{FromRow, Row, derive_with, row, words};
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::app_event::FAILING_FOR;
use crate::mail::blame::Blame;
use crate::mail::daily::day_of;
use crate::mail::rates::first_alarm_day;
use crate::mail::time::{DAY_MS, HOUR_MS, Millis, whole_ms};
use crate::mail::trouble::alarm::Alarm;
use crate::mail::trouble::results::Latest;
use crate::mail::trouble::stall::SENDER_CODES;
use crate::mail::trouble::sweeps::Sweep;
use crate::mail::trouble::{
    Acceptance, AppLimit, BRIEF_MS, DayRates, Facts, Fate, Finding, LATE_MAX, LateHandOver, RecipientLimit,
    RefusalKind, SAMPLE_MAILS, STALL_MS, StoredPause, Subject, Trouble, Unsent,
};
use crate::mail::wait::Wait;
use crate::ports::BrokerError;
use crate::ports::database::{Database, DatabaseError};

/// For how long a mail that has ended or was refused is read.
const READ_FOR_MS: i64 = 7 * DAY_MS;

words!(Fate);
#[rustfmt::skip]
row!(Unsent {
    id, family, app, person, is_bulk, fate, cause, error, fault, field, sender, doubted_at, times, due_at, owed_since,
    owed_as_row_since, failing_since, next_attempt_at, not_after, updated_at, ended_at, is_replayed, is_repeated,
    is_change
});
#[rustfmt::skip]
row!(LateHandOver { id, family, app, at, committed_at, refused_at });
#[rustfmt::skip]
row!(StoredPause { pause, is_by_operator, strikes, earlier_reason, outbox_id, family });
#[rustfmt::skip]
row!(Acceptance { family, app, sender, at });
#[rustfmt::skip]
row!(DayRates { day, family, sent, recipients, bounced, complained });
row!(AppLimit { app, per_day, used });
row!(RecipientLimit { family, mails, people });

/// A row of `counts.sql`.
impl FromRow for Finding {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        Ok(Self {
            subject: Subject::of(&row.get::<String>("scope")?, ""),
            reason: row.get("reason")?,
            outbox_id: row.get("outbox_id")?,
            ..Self::new(row.get("code")?, row.get::<i64>("figure")?, row.get("last_at")?)
        })
    }
}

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
    /// How many ticks have not reached the database lately.
    pub missed_ticks: i64,
    /// The code of the queue's last error, if a due mail is still waiting to be queued.
    pub queue_error: Option<String>,
    /// When the oldest row that waits in the letterbox was written (Unix ms).
    letterbox_since: Option<i64>,
    /// How many of a sample of those rows are late.
    late_letters: i64,
    /// The number of unreadable inputs.
    pub quarantined: i64,
    /// The schema's version.
    pub schema_version: Option<i64>,
    /// The lowest schema version that a Worker may be built for and still use this database.
    schema_serves_from: Option<i64>,
}

impl Service {
    fn counts(&self, config: &Config, now: Millis) -> [Finding; 8] {
        let is_closed = self.schema_serves_from == Some(CLOSED) || config.awaited_backup.is_some();
        let schema = self.schema_version.zip(self.schema_serves_from);
        let fit = schema.map(|(version, serves_from)| SchemaFit::of(version, serves_from, SCHEMA_VERSION));
        let is_queue_missing = self.queue_error.as_deref() == Some(BrokerError::NotConfigured.code());
        let age_ms = |at: Option<i64>| at.map_or(0, |at| now.get().saturating_sub(at));
        let count = |trouble, figure: i64| Finding::new(trouble, figure, now.get());
        let is = |trouble, holds: bool| count(trouble, holds.into());
        [
            is(Trouble::DatabaseClosed, is_closed),
            is(Trouble::SchemaMismatch, !is_closed && fit != Some(SchemaFit::Fits)),
            is(Trouble::QueueMissing, is_queue_missing),
            is(Trouble::QueueRefuses, self.queue_error.is_some() && !is_queue_missing),
            is(Trouble::RelayNeverRan, self.last_tick_at.is_none()),
            count(Trouble::RelayStopped, age_ms(self.last_tick_at)),
            Finding {
                mails: self.late_letters,
                ..count(Trouble::LetterboxLate, age_ms(self.letterbox_since))
            },
            count(Trouble::InputQuarantined, self.quarantined),
        ]
    }
}

/// What the database has measured.
pub struct Measured {
    /// Its stalls are the stored ones.
    pub facts: Facts,
    /// What `/health` shows an operator beside the troubles.
    pub service: Service,
}

/// The statements that read what has happened since the last judgement. A tick runs them before it notes its own.
pub(in crate::db) struct News {
    acceptances: [Handle<Acceptance>; 2],
    latest: Option<Handle<Latest>>,
    reader: Reader,
}

impl News {
    pub(in crate::db) fn add(
        transaction: &mut TransactionBuilder,
        config: &Config,
        reader: Reader,
        now: Millis,
    ) -> Self {
        let reads = [
            query!("troubles/acceptances", now),
            query!("troubles/accepted_senders", now),
        ];
        Self {
            acceptances: reads.map(|read| transaction.fetch(read)),
            // A share may reach half between two ticks only, so the other readers go by what the last one has stored.
            latest: matches!(reader, Reader::Tick { .. }).then(|| transaction.fetch(results::latest(config, now))),
            reader,
        }
    }
}

/// The statements that measure.
pub(in crate::db) struct Measuring {
    news: News,
    service: Handle<Service>,
    pauses: Handle<StoredPause>,
    mails: [Handle<Unsent>; 3],
    stalls: Handle<StoredStall>,
    alarms: Handle<Alarm>,
    past_stops: Handle<Stops>,
    sweeps: Handle<Sweep>,
    arrivals: Option<arrivals::Reading>,
    late_hand_overs: Option<Handle<LateHandOver>>,
    counts: Option<Handle<Finding>>,
    rates: Option<Handle<DayRates>>,
    app_limits: Option<Handle<AppLimit>>,
    recipient_limits: Option<Handle<RecipientLimit>>,
    now: Millis,
}

impl Measuring {
    pub(in crate::db) fn add(transaction: &mut TransactionBuilder, news: News, config: &Config, now: Millis) -> Self {
        let ago = |ms: i64| now.get().saturating_sub(ms);
        let (day, day_ago, rows_max, sender_codes) = (day_of(now), ago(DAY_MS), SAMPLE_MAILS, &json(&SENDER_CODES));
        let spans = [(ago(READ_FOR_MS), ago(STALL_MS)), (ago(STALL_MS), i64::MAX)];
        let mut lists = Vec::new();
        for kind in [
            RefusalKind::Request,
            RefusalKind::RowForNow,
            RefusalKind::RowForGood,
            RefusalKind::ChangeForNow,
            RefusalKind::ChangeForGood,
        ] {
            for fault in [Blame::SetUp, Blame::Unclear] {
                lists.extend(spans.map(|(from, until)| (kind as u8, fault, from, until)));
            }
        }
        let causes = json(&Wait::causes(|_| true));
        let mails = [
            query!("troubles/waiting", now, rows_max, sender_codes),
            query!(
                "troubles/ended",
                day,
                day_ago,
                rows_max,
                sender_codes,
                causes,
                spans = json(&spans)
            ),
            query!("troubles/refused", rows_max, lists = json(&lists)),
        ];
        let late_since = now.minus(LATE_MAX);
        let counts = query!(
            "troubles/counts",
            now,
            day_ago,
            late_since,
            failing_since = now.minus(FAILING_FOR),
            brief_until = now.get().saturating_add(BRIEF_MS),
            urgent_families = config.policy.urgent_names()
        );
        let is_whole = news.reader != Reader::Monitor;
        Self {
            news,
            service: transaction.fetch(query!(
                "troubles/service",
                now,
                tick_ms = whole_ms(config.timing.tick),
                late_since,
                rows_max
            )),
            pauses: transaction.fetch(query!("troubles/pauses")),
            mails: mails.map(|read| transaction.fetch(read)),
            stalls: transaction.fetch(query!("troubles/stalls", codes = known_codes())),
            alarms: transaction.fetch(query!("troubles/alarms", codes = known_codes())),
            past_stops: transaction.fetch(query!("troubles/past_stops", kept_since = ago(READ_FOR_MS))),
            sweeps: transaction.fetch(sweeps::all()),
            arrivals: is_whole.then(|| arrivals::Reading::add(transaction, config, now)),
            late_hand_overs: is_whole.then(|| transaction.fetch(query!("troubles/late_hand_overs", day_ago, rows_max))),
            counts: is_whole.then(|| transaction.fetch(counts)),
            rates: is_whole.then(|| transaction.fetch(query!("troubles/rates", first_day = first_alarm_day(now)))),
            app_limits: (is_whole && !config.daily_limits.is_empty())
                .then(|| transaction.fetch(query!("troubles/app_limits", day, limits = json(&config.daily_limits)))),
            recipient_limits: is_whole.then(|| {
                transaction.fetch(query!(
                    "troubles/recipient_limits",
                    rows_max,
                    limited_since = ago(HOUR_MS)
                ))
            }),
            now,
        }
    }

    pub(in crate::db) fn read(self, results: &Results, config: &Config) -> Result<Measured, DatabaseError> {
        let service = results.one(&self.service)?;
        let mut facts = Facts {
            latest: results.all_or_empty(self.news.latest)?,
            late_hand_overs: results.all_or_empty(self.late_hand_overs)?,
            counts: results.all_or_empty(self.counts)?,
            rates: results.all_or_empty(self.rates)?,
            app_limits: results.all_or_empty(self.app_limits)?,
            recipient_limits: results.all_or_empty(self.recipient_limits)?,
            pauses: results.all(&self.pauses)?,
            alarms: results.all(&self.alarms)?,
            sweeps: results.all(&self.sweeps)?,
            past_stops: results
                .all(&self.past_stops)?
                .into_iter()
                .flat_map(|stops| stops.0)
                .collect(),
            ..Facts::default()
        };
        if let Some(reading) = &self.arrivals {
            facts.accepted = reading.read(results, config)?;
        }
        facts.counts.extend(service.counts(config, self.now));
        // Only a tick asks the queue, so the others go by what the last one has found.
        facts.overdue_messages = match self.news.reader {
            Reader::Tick { stuck_messages } => stuck_messages,
            Reader::Monitor | Reader::Operator => facts.alarm(Trouble::QueueStuck).map_or(0, |alarm| alarm.figure),
        };
        for stored in results.all(&self.stalls)? {
            match stored {
                StoredStall::Stall(stall) => facts.stalls.push(stall),
                StoredStall::Dismissal(code, subject, at) => facts.dismissals.push((code, subject, at)),
            }
        }
        for handle in &self.mails {
            facts.mails.extend(results.all(handle)?);
        }
        for handle in &self.news.acceptances {
            facts.acceptances.extend(results.all(handle)?);
        }
        let senders = facts.mails.iter_mut().map(|mail| (&mail.family, &mut mail.sender));
        for (family, sender) in senders.chain(
            facts
                .acceptances
                .iter_mut()
                .map(|last| (&last.family, &mut last.sender)),
        ) {
            *sender = sender.as_deref().map(|sender| sender_hash(config, family, sender));
        }
        Ok(Measured { facts, service })
    }
}

/// Measures between two ticks.
pub async fn measure(
    database: &impl Database,
    config: &Config,
    reader: Reader,
    now: Millis,
) -> Result<Measured, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    // They come first, because they read a column of the newest migration, and a failure of the first statement means a
    // wrong schema.
    let news = News::add(&mut transaction, config, reader, now);
    let measuring = Measuring::add(&mut transaction, news, config, now);
    measuring.read(&transaction.run(database).await?, config)
}
