//! The intake: validates an app's request and records its mails.
//!
//! Each requested mail is an *intent*. Its *key*, such as an order's id, identifies repeats, and its *fingerprint* is a
//! hash of its recipients, content and sending window. A known key with the same fingerprint is a duplicate, and
//! returns the existing mail. A known key with another fingerprint is a conflict, and the request is refused.
//!
//! Its IO steps, and what a crash right after each leaves behind:
//!
//! 0. If the current settings refuse some intents, *read* whether those are duplicates. Then *write* any large
//!    attachments to the file store. After a crash the relay (the job that runs every minute) deletes them.
//! 1. *Record* (one transaction): mails, keys, content, attachments and first events. After a crash the app repeats the
//!    request and gets the same ids, and the relay queues the mails a little later.
//! 2. *Respond* with 202, whether or not the queue is available.
//! 3. *Publish* the mails' ids to the queue, after the response (see [`crate::pipeline::publish`]).

mod duplicates;
mod families;
mod keys;
mod outlook;
mod rows;

use serde::Serialize;

use duplicates::first_with_same_key;
pub(crate) use duplicates::{distinct_intents, first_positions, is_exact_copy};
pub(crate) use families::Families;
pub(crate) use keys::Hashes;
use outlook::{Obstacle, obstacle};
pub(crate) use rows::{base_row, default_deadlines, mark_as_bulk, new_intents, new_intents_without_store};

use crate::config::Config;
use crate::db::intake::known::{conflicting_positions, known};
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::intake::request::{Intake, OTHER_FINGERPRINT, record};
use crate::db::intake::revisions::RevisionKey;
use crate::db::publish::MailToPublish;
use crate::mail::codes::{FieldCode, LogCode, RefusalCode};
use crate::mail::intent::{Intent, joined, parse_intents};
use crate::mail::message::attachment::Upload;
use crate::mail::problem::{FieldError, Problem};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::files;
use crate::pipeline::inline_send::{disable_inline_send_if_busy, inline_send, is_urgent, offer};
use crate::ports::database::DatabaseError;
use crate::ports::{Field, Level, Log as _, World};

/// The result for one intent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct AcceptedIntent {
    /// The id of its mail, new or known.
    pub id: String,
    /// Its place in the order of publication.
    pub seq: i64,
    /// Whether the mail was recorded before.
    pub duplicate: bool,
    /// For a duplicate: `key` if its idempotency key is recorded, `id` if only a mail with the same send `id` is
    /// waiting. In the second case nothing is recorded, and the intent counts as new once no mail holds that `id`.
    #[serde(rename = "duplicateOf", skip_serializing_if = "Option::is_none")]
    pub duplicate_of: Option<&'static str>,
    /// Its state.
    pub status: Status,
    /// `recipient_limit` if it is `suppressed` by its family's `max_per_recipient`. Nothing is wrong with the address
    /// then. `app_limit` if it waits in `retry`, because the app has used up its `per_day`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<String>,
    /// Why it does not go out now: `scheduled`, or a cause such as `paused`. With `recipient_suppressed` or
    /// `recipient_not_allowed` it is about to end, unless that changes first.
    #[serde(rename = "waitsFor", skip_serializing_if = "Option::is_none")]
    pub waits_for: Option<String>,
    /// Why it has ended without going out, such as `window_missed`.
    #[serde(rename = "stoppedBy", skip_serializing_if = "Option::is_none")]
    pub stopped_by: Option<String>,
    /// Where the mail's secret (codes and links) is from: `stored` for this request, `reused` for an earlier one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secret: Option<&'static str>,
}

/// The result of an intake: what to respond, and what to publish.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Accepted {
    /// One for each intent, in the order of the request.
    pub mails: Vec<AcceptedIntent>,
    /// To be published after the response.
    pub to_publish: Vec<MailToPublish>,
}

/// Why an intake failed.
#[derive(Clone, Debug, thiserror::Error)]
#[error(transparent)]
pub enum IntakeError {
    /// The request is refused, and nothing was recorded.
    Request(#[from] Problem),
    /// The database failed. After `Ambiguous` the mails may have been recorded, and repeating the request reveals
    /// whether they were.
    Database(#[from] DatabaseError),
}

/// Records the intents in `body`. `uploads` are the files that were taken out of it.
pub async fn record_intents(
    world: &impl World,
    config: &Config,
    body: &[u8],
    uploads: &[Upload],
) -> Result<Accepted, IntakeError> {
    let families = Families::of(world, config);
    let intents = parse_intents(body, uploads, &families)?;
    record_parsed(world, config, &intents, &[]).await
}

/// Records intents that are already parsed.
///
/// A *revision* is a number that an app raises to send a new version of a mail under the same key. For the keys in
/// `revisions`, the highest revision replaces the others.
pub(crate) async fn record_parsed(
    world: &impl World,
    config: &Config,
    intents: &[Intent],
    revisions: &[RevisionKey],
) -> Result<Accepted, IntakeError> {
    let now = world.now();
    // `new` has the database row to insert for each intent. `unique` is the same without the request's exact repeats.
    let new = new_intents(world, config, intents, now);
    refuse_unless_duplicate(world, intents, &new).await?;
    refuse_two_fingerprints(&new)?;
    let first_of = first_positions(&new);
    let unique = distinct_intents(&new, &first_of);

    files::write(world, &unique).await?;
    let intake = Intake {
        intents: &unique,
        revisions,
        is_urgent: unique.iter().any(|intent| is_urgent(intent, config)),
        // Concurrent requests may share the transaction. If this one runs alone, the database's Durable Object is
        // invited to send the mail right away.
        when_alone: &|| offer(world, &new, config, now),
    };
    let recorded = match record(world, intake, now).await {
        Err(error) if error.refused_by() == Some(OTHER_FINGERPRINT) => {
            return Err(explain_conflict(world, &unique, &new).await?.into());
        }
        result => result?,
    };
    files::delete_duplicates(world, &unique, &recorded.rows).await;

    let mut accepted =
        build_response(&new, &unique, &first_of, &recorded.rows, config, now).ok_or(DatabaseError::Shape)?;
    // Tell the app about anything that keeps a mail from going out now, such as a pause or a suppressed recipient.
    let conditions = recorded.holds.with(config.send_settings());
    for (mail, (intent, new)) in accepted.mails.iter_mut().zip(intents.iter().zip(&new)) {
        let row = recorded.rows.iter().find(|row| row.id == mail.id);
        match row.and_then(|row| obstacle(intent, new, row, &conditions, config, now)) {
            Some(Obstacle::Waits(cause)) => mail.waits_for = Some(cause.to_owned()),
            Some(Obstacle::Stopped(cause)) => mail.stopped_by = Some(cause.to_owned()),
            None => {}
        }
    }
    // If many requests shared the transaction, queue the mails instead of sending them inline.
    disable_inline_send_if_busy(&mut accepted.to_publish, recorded.requests);
    log_recorded(world, &accepted, &new);
    Ok(accepted)
}

fn log_recorded(world: &impl World, accepted: &Accepted, new: &[NewIntent]) {
    let duplicates = accepted.mails.iter().filter(|mail| mail.duplicate).count();
    let expired = new.iter().filter(|intent| intent.status == Status::Expired).count();
    let fields = [
        ("intents", Field::count(accepted.mails.len())),
        ("duplicates", Field::count(duplicates)),
        // The intents whose sending window had closed before they arrived.
        ("closedBefore", Field::count(expired)),
    ];
    world.log().write(Level::Info, LogCode::IntentsRecorded, &fields);
}

/// Returns for each intent the error, if any, with which the current settings refuse it.
///
/// A duplicate of a recorded mail is not refused, or the app would assume that the mail was lost. The exception is
/// `NotAllowed` for another app's mail, whose existence must not be revealed.
pub(crate) async fn refusals<'a>(
    world: &impl World,
    intents: &'a [Intent],
    new: &[NewIntent],
) -> Result<Vec<Option<&'a Problem>>, DatabaseError> {
    let mut refusals: Vec<_> = intents.iter().map(|intent| intent.refusal.as_ref()).collect();
    if refusals.iter().any(Option::is_some) {
        for known in known(world.database(), new).await? {
            if let Some(refusal) = refusals.get_mut(known.position)
                && let Some(problem) = refusal
                && (known.is_own || problem.code != RefusalCode::NotAllowed)
            {
                *refusal = None;
            }
        }
    }
    Ok(refusals)
}

/// Fails the whole request if [`refusals`] returns an error for any intent.
pub(crate) async fn refuse_unless_duplicate(
    world: &impl World,
    intents: &[Intent],
    new: &[NewIntent],
) -> Result<(), IntakeError> {
    let refusals = refusals(world, intents, new).await?;
    joined(refusals.into_iter().flatten()).map_or(Ok(()), |problem| Err(IntakeError::Request(problem)))
}

/// Refuses a request that has one idempotency key twice with different fingerprints.
fn refuse_two_fingerprints(new: &[NewIntent]) -> Result<(), Problem> {
    let problem = conflict_problem(new, |intent| {
        first_with_same_key(new, intent).fingerprint != intent.fingerprint
    });
    if problem.errors.is_empty() {
        Ok(())
    } else {
        Err(problem)
    }
}

/// Finds out which intents conflict with recorded mails, since the failed transaction does not report that.
async fn explain_conflict(
    world: &impl World,
    unique: &[NewIntent],
    all: &[NewIntent],
) -> Result<Problem, DatabaseError> {
    let positions = conflicting_positions(world.database(), unique).await?;
    // Intents are matched by key, so that a key that occurs twice in the request is reported at both positions.
    Ok(conflict_problem(all, |intent| {
        let mut conflicting = positions.iter().filter_map(|position| unique.get(*position));
        conflicting.any(|other| other.idempotency_key == intent.idempotency_key)
    }))
}

/// The refusal with an error for each intent that conflicts.
fn conflict_problem(intents: &[NewIntent], conflicts: impl Fn(&NewIntent) -> bool) -> Problem {
    let mut problem = Problem::new(RefusalCode::KeyKnownWithOtherFingerprint);
    for (position, intent) in intents.iter().enumerate() {
        if conflicts(intent) {
            problem.errors.push(FieldError {
                path: format!("/intents/{position}"),
                code: FieldCode::KeyKnownWithOtherFingerprint,
                detail: "This key was recorded with another recipient, content, attachments or window. Raise the revision to send a second mail on purpose.".into(),
            });
        }
    }
    problem
}

/// Builds the response for each intent, and chooses the mails to queue. Returns `None` if a row is missing.
///
/// For a request with the intents `new = [a, b, a]`, the database was given `unique = [a, b]`, and returned one row of
/// `recorded` for each. `first_of = [0, 1, 0]` leads from each intent to its first occurrence.
pub(crate) fn build_response(
    new: &[NewIntent],
    unique: &[NewIntent],
    first_of: &[usize],
    recorded: &[RecordedIntent],
    config: &Config,
    now: Millis,
) -> Option<Accepted> {
    let mut accepted = Accepted::default();
    for (position, first) in first_of.iter().enumerate() {
        let intent = new.get(*first)?;
        let at = unique.iter().position(|other| other.id == intent.id)?;
        let row = recorded.iter().find(|row| row.position == at)?;
        let duplicate = row.id != intent.id || position != *first;
        accepted.mails.push(AcceptedIntent {
            id: row.id.clone(),
            seq: row.seq,
            duplicate,
            duplicate_of: duplicate.then_some(if row.by_key { "key" } else { "id" }),
            status: row.status,
            cause: row.cause.clone(),
            waits_for: None,
            stopped_by: None,
            secret: row
                .secret
                .as_deref()
                .map(|origin| if origin == "stored" { "stored" } else { "reused" }),
        });
        let due_at = intent.not_before.unwrap_or(0);
        // A `publish_count` of 1 means that this request, not the relay, is to queue the mail. A cause means that a
        // limit per recipient or per day holds it back.
        let is_reserved = !duplicate && intent.publish_count == 1 && row.cause.is_none();
        // A mail that is due in a `tick` (a minute) or later is left to the relay.
        if is_reserved && Millis::new(due_at) < now.plus(config.timing.tick) {
            accepted.to_publish.push(MailToPublish {
                id: row.id.clone(),
                publish_count: 1,
                claim_count: 0,
                due_at,
                // This is true only for bulk mail that the relay lets into the queue.
                admitted: false,
                inline_send: inline_send(intent, new.len(), config, now),
            });
        }
    }
    Some(accepted)
}
