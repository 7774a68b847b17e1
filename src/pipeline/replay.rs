//! Replays: an operator submits a backlog of intents (requests for mails), and only those whose idempotency key is not
//! recorded yet become mails. A *backfill* instead records only the keys of mails that another system has sent (each a
//! `Fact`), so that Sealpost never repeats them.
//!
//! A replay's name (`batch`) goes into logs, the new rows and their first events, but never into a key, so duplicates
//! are recognised as for any other request. A mail's *window* is the period in which it may be sent. To *publish* a
//! mail is to put it on the queue, and the *relay* is a job that publishes due mails every minute.
//!
//! A replay has two steps:
//!
//! 1. *Record* the mails and the replay's counts (one transaction). An intent that conflicts with a recorded one is
//!    reported and does not block the others. After a crash the relay publishes the mails, and a repeated request
//!    counts them all as known. A dry run only counts, and writes nothing.
//! 2. *Respond*, then *publish* (see [`crate::pipeline::publish`]). Backfilled mails are not published.

use std::sync::Arc;

use serde::Serialize;

use crate::config::{Config, Owners};
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::Reservation;
use crate::db::replays::{ReplayPrediction, predict_replay, record_replay};
use crate::mail::codes::LogCode;
use crate::mail::id::outbox_id;
use crate::mail::intent::{Fact, ReplayMode, ReplayRequest, Replayed, parse_replay};
use crate::mail::message::attachment::Upload;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::files;
use crate::pipeline::intake::{
    Accepted, Families, Hashes, IntakeError, build_response, distinct_intents, first_positions, hash_recipients,
    mark_as_bulk, new_intents, refuse_unless_duplicate,
};
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, Field, Level, Log as _, World};

/// The most examples that a dry run lists for each outcome.
pub const SAMPLES_MAX: usize = 10;

/// Marks a backfilled mail as having no fingerprint (hash of its content), so that no later intent conflicts with it.
const NO_FINGERPRINT_VERSION: u32 = 0;

/// A placeholder: the schema requires a content length even if no content is stored.
const NO_CONTENT_BYTES: usize = 1;

/// A backfilled row is never sent, so it gets the lowest priority.
const PRIORITY_LAST: u8 = 9;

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
    pub to_publish: Vec<Reservation>,
}

impl Done {
    /// Counts the intents with this result.
    pub fn count(&self, outcome: Outcome) -> usize {
        self.items.iter().filter(|item| item.outcome == outcome).count()
    }
}

/// One intent that a dry run names.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct Sample {
    /// Its position in the request.
    pub position: usize,
    /// The id of the existing mail.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Its state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<Status>,
}

/// How many intents are of one kind, and the first of them.
#[derive(Debug, Default, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct OutcomeGroup {
    /// How many.
    pub count: usize,
    /// The first few of them.
    pub samples: Vec<Sample>,
}

/// The result of a dry run. Intents outside their window and suppressed ones also count as new.
#[derive(Debug, Default, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Forecast {
    /// Would be recorded.
    pub new: OutcomeGroup,
    /// Are recorded already, or occur earlier in the request.
    pub known: OutcomeGroup,
    /// Have a key that is already used with other content, by a recorded mail or earlier in the request.
    pub changed: OutcomeGroup,
    /// Would be recorded outside their window.
    pub outside_window: OutsideWindow,
    /// Would be recorded and suppressed: their recipient must not be written to, or is over `max_per_recipient`.
    pub suppressed: OutcomeGroup,
}

/// On which side of its window an intent is.
#[derive(Debug, Default, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct OutsideWindow {
    /// Would expire.
    pub closed: OutcomeGroup,
    /// Would wait.
    pub not_yet_open: OutcomeGroup,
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
pub async fn replay<W: World>(
    world: &W,
    config: &Config,
    body: &[u8],
    uploads: &[Upload],
) -> Result<(String, ReplayMode, Responded), IntakeError> {
    let ReplayRequest {
        batch,
        dry_run,
        replayed,
    } = parse_replay(body, uploads, &Families::of(world, config))?;
    let now = world.clock().now();
    let (mode, new) = match &replayed {
        Replayed::Intents(intents) => {
            let new = new_intents(world, config, intents, now);
            // Fail if the current settings refuse an intent, unless it repeats a mail that is already recorded.
            refuse_unless_duplicate(world, intents, &new).await?;
            // Bulk mails are queued gradually, so that current mails do not wait behind the backlog.
            (ReplayMode::Send, mark_as_bulk(new, now))
        }
        Replayed::Facts(facts) => (ReplayMode::Backfill, backfill_rows(world, config, facts)),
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

async fn record<W: World>(
    world: &W,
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

/// Builds the rows of a backfill. They are in the final state `external`, and have keys but no content. The fields that
/// control sending, limits and one-time codes are left empty.
fn backfill_rows<W: World>(world: &W, config: &Config, facts: &[Fact]) -> Vec<NewIntent> {
    let owners = Arc::new(Owners::of_caller(config));
    facts
        .iter()
        .map(|fact| {
            // Hash the key in each namespace that the app uses. The closure supplies the fingerprint, which is empty.
            let spaces = owners.key_spaces(&fact.family);
            let hashes = Hashes::of_key(config, &owners, &spaces, &fact.identity, fact.revision, &|_| {
                String::new()
            });
            let recipients = hash_recipients(config, &fact.recipients);
            let (recipient_hash, domain_hash) = recipients
                .first()
                .map(|first| (first.hash.clone(), first.domain_hash.clone()))
                .unwrap_or_default();
            NewIntent {
                id: outbox_id(&fact.prefix, world.clock().now(), world.random()),
                family: fact.family.clone(),
                template: config.policy.family(&fact.family).and_then(|family| family.template),
                revision: fact.revision,
                fingerprint: String::new(),
                fingerprint_version: NO_FINGERPRINT_VERSION,
                fingerprint_secret_id: config.keys.mint().id().to_owned(),
                to_hashes: vec![recipient_hash.clone()],
                recipient_hash,
                domain_hash,
                // A single recipient is stored only in the two fields above.
                recipients: if fact.recipients.are_several() {
                    recipients
                } else {
                    Vec::new()
                },
                requested: false,
                limit: None,
                app: config.caller.as_ref().map(|app| app.name.clone()),
                app_tokens: config.caller_tokens(),
                daily_limit: None,
                via_emails: false,
                batch_of: None,
                search_text: None,
                priority: PRIORITY_LAST,
                bulk: false,
                // The key for the provider, in the same format as for ordinary mails (`intake/rows.rs`).
                idempotency_key: format!("sealpost-{}-0", hashes.current_key().key),
                former: hashes.former,
                status: Status::External,
                cause: "backfilled",
                relay_at: None,
                publish_count: 0,
                not_before: None,
                not_after: None,
                content: "".into(),
                attachments: [].into(),
                content_bytes: NO_CONTENT_BYTES,
                keys: hashes.keys,
                send_id: None,
                facts: Vec::new(),
                secret: None,
                copies: 0,
                again: false,
                contradicts: false,
            }
        })
        .collect()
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

    /// Counts the outcomes of a dry run. `predictions` holds the database's prediction for each intent of `unique`.
    fn forecast(&self, mode: ReplayMode, predictions: &[ReplayPrediction]) -> Forecast {
        let mut forecast = Forecast::default();
        let mut new_mails: Vec<&NewIntent> = Vec::new();
        for (position, intent) in self.all.iter().enumerate() {
            let unique_index = self.unique_index(position);
            let row = predictions.iter().find(|row| Some(row.position) == unique_index);
            let sample = Sample {
                position,
                id: row.and_then(|row| row.id.clone()),
                status: row.and_then(|row| row.status),
            };
            if row.is_some_and(|row| row.changed) {
                forecast.changed.add(&sample);
            } else if sample.id.is_some()
                || self.is_repetition(position)
                || new_mails.iter().any(|earlier| are_merged(earlier, intent))
            {
                forecast.known.add(&sample);
            } else {
                new_mails.push(intent);
                forecast.new.add(&sample);
                if mode == ReplayMode::Send {
                    forecast.outside_window.add_if_outside(intent, self.now, &sample);
                    if row.is_some_and(|row| row.suppressed) {
                        forecast.suppressed.add(&sample);
                    }
                }
            }
        }
        forecast
    }

    /// Whether the intent is identical to an earlier one, or is marked as never to be inserted (`again`), for example
    /// because an earlier one has its key.
    fn is_repetition(&self, position: usize) -> bool {
        let intent = self.unique_index(position).and_then(|at| self.unique.get(at));
        self.first_of.get(position) != Some(&position) || intent.is_none_or(|intent| intent.again)
    }
}

/// Whether two intents become one mail because the app gave them the same `send_id`. One that is recorded as already
/// ended, for example as expired, has no `relay_at`, and is not merged with one that is still to be sent.
fn are_merged(one: &NewIntent, other: &NewIntent) -> bool {
    one.send_id.is_some() && one.send_id == other.send_id && one.relay_at.is_none() == other.relay_at.is_none()
}

impl OutsideWindow {
    fn add_if_outside(&mut self, intent: &NewIntent, now: Millis, sample: &Sample) {
        if intent.status == Status::Expired || intent.not_after.is_some_and(|at| at <= now.get()) {
            self.closed.add(sample);
        } else if intent.not_before.is_some_and(|at| at > now.get()) {
            self.not_yet_open.add(sample);
        }
    }
}

impl OutcomeGroup {
    fn add(&mut self, sample: &Sample) {
        self.count = self.count.saturating_add(1);
        if self.samples.len() < SAMPLES_MAX {
            self.samples.push(sample.clone());
        }
    }
}
