//! Replays: an operator submits a backlog of intents (requests for mails), and only those whose idempotency key is new
//! become mails. `forecast.rs` has the dry run, and `backfill.rs` the mode that records keys without sending.
//!
//! One transaction records the mails and the replay's counts. An intent that conflicts with a recorded one is reported,
//! and does not block the others. The caller then responds, and *publishes* the mails: puts them on the queue. After a
//! crash, the job that runs every minute publishes them, and a repeated request counts them all as known.
//!
//! A replay's name (`batch`) is logged and stored, but is never part of a key, so duplicates are recognised across
//! replays and ordinary requests.

mod backfill;
mod forecast;

use serde::Serialize;

pub use self::forecast::Forecast;
use crate::config::Config;
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::MailToPublish;
use crate::db::replays::{predict_replay, record_replay};
use crate::mail::codes::LogCode;
use crate::mail::intent::{ReplayMode, ReplayRequest, Replayed, parse_replay};
use crate::mail::message::attachment::Upload;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::files;
use crate::pipeline::intake::{
    Accepted, Families, IntakeError, build_response, distinct_intents, first_positions, mark_as_bulk, new_intents,
    refuse_unless_duplicate,
};
use crate::ports::database::DatabaseError;
use crate::ports::{Field, Level, Log as _, World};

/// The result for one intent of a replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(
    feature = "schemas",
    derive(schemars::JsonSchema),
    schemars(rename = "ReplayOutcome")
)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// Recorded now.
    New,
    /// Recorded before, or earlier in the same request.
    Known,
    /// Its key is already used with other content, by a recorded mail or earlier in the request; nothing was written.
    Changed,
}

/// The response for one intent.
#[derive(Debug, Serialize)]
#[cfg_attr(
    feature = "schemas",
    derive(schemars::JsonSchema),
    schemars(rename = "ReplayedIntent")
)]
pub struct Item {
    /// Its result.
    pub outcome: Outcome,
    /// The id of the new or existing mail.
    pub id: String,
    /// Its place in the order of publication.
    pub seq: i64,
    /// Its state.
    pub status: Status,
    /// Why the mail is in that state, as for `/v1/intents`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<String>,
    /// For a known intent, whether its key or only its `id` matched.
    #[serde(rename = "duplicateOf", skip_serializing_if = "Option::is_none")]
    pub duplicate_of: Option<&'static str>,
    /// As in the response of `/v1/intents`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret: Option<&'static str>,
}

/// The result of one request of a replay.
#[derive(Debug)]
pub struct Done {
    /// One for each intent, in the order of the request.
    pub items: Vec<Item>,
    /// To be published after the response.
    pub to_publish: Vec<MailToPublish>,
}

impl Done {
    /// Counts the intents with this result.
    pub fn count(&self, outcome: Outcome) -> usize {
        self.items.iter().filter(|item| item.outcome == outcome).count()
    }
}

/// The result of a replay request, which may be a dry run.
#[derive(Debug)]
pub enum Responded {
    /// A dry run: nothing was written.
    Forecast(Box<Forecast>),
    /// The replay itself.
    Done(Done),
}

/// Handles one request of a replay. Returns the replay's name, its mode and the result.
pub async fn replay(
    world: &impl World,
    config: &Config,
    body: &[u8],
    uploads: &[Upload],
) -> Result<(String, ReplayMode, Responded), IntakeError> {
    let ReplayRequest {
        batch,
        dry_run,
        replayed,
    } = parse_replay(body, uploads, &Families::of(world, config))?;
    let now = world.now();
    let (mode, new) = match &replayed {
        Replayed::Intents(intents) => {
            let new = new_intents(world, config, intents, now);
            // Fail if the current settings refuse an intent, unless it repeats a mail that is already recorded.
            refuse_unless_duplicate(world, intents, &new).await?;
            // Bulk mails are queued gradually, so that current mails do not wait behind the backlog.
            (ReplayMode::Send, mark_as_bulk(new, now))
        }
        Replayed::Facts(facts) => (ReplayMode::Backfill, backfill::rows(world, config, facts)),
    };
    let first_of = first_positions(&new);
    let unique = distinct_intents(&new, &first_of);
    let intents = ReplayIntents {
        all: new,
        first_of,
        unique,
        now,
    };
    let responded = if dry_run {
        let predictions = predict_replay(world.database(), &intents.unique, now).await?;
        Responded::Forecast(Box::new(intents.forecast(mode, &predictions)))
    } else {
        Responded::Done(record(world, config, &intents, &batch, mode).await?)
    };
    Ok((batch, mode, responded))
}

async fn record(
    world: &impl World,
    config: &Config,
    intents: &ReplayIntents,
    batch: &str,
    mode: ReplayMode,
) -> Result<Done, IntakeError> {
    // Large attachments are stored before the rows that refer to them. Those of duplicates are deleted afterwards.
    files::write(world, &intents.unique).await?;
    let recorded = record_replay(world.database(), &intents.unique, intents.now, batch, mode).await?;
    files::delete_duplicates(world, &intents.unique, &recorded).await;
    let done = intents.results(config, &recorded).ok_or(DatabaseError::Shape)?;
    let count = |outcome| Field::count(done.count(outcome));
    let fields = [
        ("batch", Field::Id(batch)),
        ("mode", Field::Code(mode.as_str())),
        ("new", count(Outcome::New)),
        ("known", count(Outcome::Known)),
        ("changed", count(Outcome::Changed)),
    ];
    world.log().write(Level::Info, LogCode::ReplayRecorded, &fields);
    Ok(done)
}

/// The intents of a request, and which of them repeat each other.
struct ReplayIntents {
    all: Vec<NewIntent>,
    /// For each intent, the position of the first identical one.
    first_of: Vec<usize>,
    /// The intents without exact repetitions. Two different intents with one key both stay, so that each is compared
    /// with the stored mail.
    unique: Vec<NewIntent>,
    now: Millis,
}

impl ReplayIntents {
    /// Returns the index in `unique` of the intent at `position`.
    fn unique_index(&self, position: usize) -> Option<usize> {
        let first = self.all.get(*self.first_of.get(position)?)?;
        self.unique.iter().position(|other| other.id == first.id)
    }

    /// Builds the result from the recorded rows; `None` if the database did not return a row for every intent.
    fn results(&self, config: &Config, recorded: &[RecordedIntent]) -> Option<Done> {
        let Accepted { mails, to_publish } =
            build_response(&self.all, &self.unique, &self.first_of, recorded, config, self.now)?;
        let items = mails.into_iter().enumerate().map(|(position, mail)| {
            let unique_index = self.unique_index(position);
            let is_changed = recorded
                .iter()
                .any(|row| row.changed && Some(row.position) == unique_index);
            let (outcome, duplicate_of) = if is_changed {
                (Outcome::Changed, None)
            } else if mail.duplicate {
                (Outcome::Known, mail.duplicate_of)
            } else {
                (Outcome::New, None)
            };
            Item {
                outcome,
                id: mail.id,
                seq: mail.seq,
                status: mail.status,
                cause: mail.cause,
                duplicate_of,
                // Whether the mail's one-time codes and links are this request's (`stored`) or earlier ones (`reused`).
                secret: mail.secret,
            }
        });
        Some(Done {
            items: items.collect(),
            to_publish,
        })
    }
}
