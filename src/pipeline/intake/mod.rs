//! The intake: validates an app's request and records its mails.
//!
//! An intent's *key*, such as an order's id, identifies repeats, and its *fingerprint* is a hash of its recipients,
//! content and sending window. A known key with the same fingerprint is a duplicate, and returns the existing mail. A
//! known key with another fingerprint is a conflict, and the request is refused.
//!
//! Its IO steps, and what a crash right after each leaves behind:
//!
//! 0. *Read*, only if the current settings refuse some intents, whether those are duplicates of mails accepted earlier.
//! 1. *Write* any large attachments to the file store. After a crash the relay deletes them.
//! 2. *Record* (one transaction): mails, keys, content, attachments and first events. After a crash the app repeats the
//!    request and gets the same ids, and the relay queues the mails a little later.
//! 3. *Respond* with 202, whether or not the queue is available.
//! 4. *Publish* the mails' ids to the queue, after the response (see [`crate::pipeline::publish`]).
//!
//! As a shortcut, a mail may be sent *inline*: right away, without waiting for the queue.

pub(crate) mod app_outbox;
mod app_rows;
mod canceled_rows;
mod changes;
mod duplicates;
mod families;
mod keys;
mod outlook;
mod response;
mod rows;
mod send_times;

pub(crate) use duplicates::{Deduplicated, deduplicate, is_exact_copy};
use duplicates::{Occurrence, first_with_same_key};
pub(crate) use families::Families;
pub(crate) use keys::Hashes;
use outlook::{Obstacle, obstacle};
pub use response::{Accepted, AcceptedIntent};
pub(crate) use response::{build_response, build_response_with_copies};
pub(crate) use rows::{base_row, lookup_row, mark_as_bulk, new_intents, new_intents_without_store};
pub(crate) use send_times::default_deadlines;

use crate::config::Config;
use crate::db::intake::known::{conflicting_positions, known};
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::intake::request::{Intake, OTHER_FINGERPRINT, record};
use crate::db::intake::revisions::RevisionKey;
use crate::db::intake::send_secrets::have_codes_to_repeat;
use crate::mail::codes::{Cause, FieldCode, LogCode, RefusalCode};
use crate::mail::intent::{Intent, joined, parse_intents};
use crate::mail::message::attachment::Upload;
use crate::mail::problem::{Fault, Pointer, Problem};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::files;
use crate::pipeline::inline_send::{after_recording, is_urgent, preview_request};
use crate::ports::database::DatabaseError;
use crate::ports::{Field, Level, Log as _, World};

const KEY_CONFLICT: Fault = Fault::new(
    FieldCode::KeyKnownWithOtherFingerprint,
    "Another email has this key, and differs in to, cc, bcc, from, replyTo, subject, content, data, secret, headers, tags, attachments, notBefore or notAfter. If that email is already recorded and you meant it, do nothing, or repeat it unchanged, without a new random value or time. If this email should take its place, add replace: true. If a second email should go out, as for a new code, use another key or raise the revision.",
);

const KEY_TWICE: Fault = Fault::new(
    FieldCode::KeyKnownWithOtherFingerprint,
    "An earlier email of this request has this key, and one of the two has replace. Send only the one that should go out.",
);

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
    let mut new_rows = new_intents(world, config, intents, now);
    changes::add_to_request(config, intents, &mut new_rows, now);
    let contradictions = changes::contradictions(&new_rows);
    if contradictions.contains(&true) {
        return Err(conflict_problem(contradictions, KEY_TWICE).into());
    }
    refuse_unless_duplicate(world, intents, &new_rows).await?;
    match record_rows(world, config, intents, &new_rows, revisions, now).await? {
        Recording::Done(accepted, _) => Ok(accepted),
        Recording::Conflicts(conflicts) => {
            Err(conflict_problem(conflicts.iter().map(Option::is_some), KEY_CONFLICT).into())
        }
    }
}

enum Recording {
    /// The result, and the stored mails that it names.
    Done(Accepted, Vec<RecordedIntent>),
    /// Nothing was recorded. It says of each intent whether its key belongs to another mail.
    Conflicts(Vec<Option<Conflict>>),
}

/// How an intent compares with the other mail that has its key.
#[derive(Clone, Copy)]
struct Conflict {
    has_same_recipient: bool,
    is_canceled_by_app: bool,
    /// Whether the app has replaced or canceled its key since it committed the intent's row.
    is_overtaken: bool,
}

/// Records all intents or none. For example, a request has the keys A, B and A, and B is already stored:
///
/// - `new_rows` has a prepared row for each intent: A, B, A.
/// - `distinct` is what goes to the database: A, B. `occurrences` maps the three intents to these two.
/// - `recorded.rows` is what the database then has: the new A, and the earlier B.
/// - `accepted.mails` again has an item for each intent, and the last two are marked as duplicates.
async fn record_rows(
    world: &impl World,
    config: &Config,
    intents: &[Intent],
    new_rows: &[NewIntent],
    revisions: &[RevisionKey],
    now: Millis,
) -> Result<Recording, IntakeError> {
    let Deduplicated { distinct, occurrences } = deduplicate(new_rows);

    files::write(world, &distinct).await?;
    let preview = preview_request(new_rows, config, now);
    let intake = Intake {
        intents: &distinct,
        revisions,
        is_urgent: distinct.iter().any(|intent| is_urgent(intent, config)),
        preview: preview.as_ref(),
    };
    let recorded = match record(world, intake, now).await {
        Err(error) if error.refused_by() == Some(OTHER_FINGERPRINT) => {
            return Ok(Recording::Conflicts(
                find_conflicts(world, &distinct, &occurrences).await?,
            ));
        }
        result => result?,
    };
    files::delete_duplicates(world, &distinct, &recorded.rows).await;

    let mut accepted =
        build_response_with_copies(&distinct, &occurrences, &recorded.rows, config, now).ok_or(DatabaseError::Shape)?;
    // Tell the app about anything that keeps a mail from going out now, such as a pause or a suppressed recipient.
    let pauses_and_suppressions = recorded.holds.with(config.send_settings());
    for (mail, (intent, new_row)) in accepted.mails.iter_mut().zip(intents.iter().zip(new_rows)) {
        let stored_row = recorded.rows.iter().find(|row| row.id == mail.id);
        match stored_row.and_then(|row| obstacle(intent, new_row, row, &pauses_and_suppressions, config, now)) {
            Some(Obstacle::Waits(cause)) => mail.waits_for = Some(cause.to_owned()),
            Some(Obstacle::Stopped(cause)) => mail.stopped_by = Some(cause.to_owned()),
            None => {}
        }
    }
    after_recording(&mut accepted.to_publish, recorded.preview, recorded.is_busy);
    log_recorded(world, &accepted, new_rows);
    Ok(Recording::Done(accepted, recorded.rows))
}

fn log_recorded(world: &impl World, accepted: &Accepted, new_rows: &[NewIntent]) {
    let duplicates = accepted.mails.iter().filter(|mail| mail.duplicate).count();
    let expired = new_rows
        .iter()
        .filter(|intent| intent.status == Status::Expired)
        .count();
    let fields = [
        ("intents", Field::count(accepted.mails.len())),
        ("duplicates", Field::count(duplicates)),
        // The intents whose sending window had closed before they arrived.
        ("closedBefore", Field::count(expired)),
    ];
    world.log().write(Level::Info, LogCode::IntentsRecorded, &fields);
}

/// Returns for each intent the error, if any, with which the current settings or a lack of one-time codes refuse it.
///
/// The settings may have changed since an app first sent the request that it now repeats. A duplicate of a recorded
/// mail is therefore not refused, or the app would assume that the mail was lost. The exception is `NotAllowed` for
/// another app's mail, whose existence must not be revealed.
pub(crate) async fn refusals<'a>(
    world: &impl World,
    intents: &'a [Intent],
    new_rows: &[NewIntent],
) -> Result<Vec<Option<&'a Problem>>, DatabaseError> {
    let mut refusals: Vec<_> = intents.iter().map(|intent| intent.refusal.as_ref()).collect();
    if intents.iter().any(|intent| intent.missing_codes.is_some()) {
        let has_codes = have_codes_to_repeat(world.database(), new_rows).await?;
        for ((refusal, intent), has_codes) in refusals.iter_mut().zip(intents).zip(has_codes) {
            *refusal = refusal.or_else(|| intent.missing_codes.as_ref().filter(|_| !has_codes));
        }
    }
    if refusals.iter().any(Option::is_some) {
        for known in known(world.database(), new_rows).await? {
            if let Some(refusal) = refusals.get_mut(known.position)
                && let Some(problem) = refusal
                // A replacement with other content is no repetition.
                && (known.is_identical || intents.get(known.position).is_some_and(|intent| intent.replaces.is_none()))
                && (known.is_own || known.is_identical || problem.code != RefusalCode::NotAllowed)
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
    new_rows: &[NewIntent],
) -> Result<(), IntakeError> {
    let refusals = refusals(world, intents, new_rows).await?;
    joined(refusals.into_iter().flatten()).map_or(Ok(()), |problem| Err(IntakeError::Request(problem)))
}

/// Finds out which intents conflict with recorded mails or earlier intents, since the failed transaction does not
/// report that.
async fn find_conflicts(
    world: &impl World,
    distinct: &[NewIntent],
    occurrences: &[Occurrence],
) -> Result<Vec<Option<Conflict>>, DatabaseError> {
    let conflicting = conflicting_positions(world.database(), distinct, world.now()).await?;
    Ok(Vec::from_iter(occurrences.iter().map(|occurrence| {
        let position = occurrence.distinct_position;
        let stored = conflicting.iter().find(|stored| stored.position == position)?;
        let intent = distinct.get(position)?;
        let first = first_with_same_key(distinct, intent);
        Some(Conflict {
            has_same_recipient: *stored.recipient_hash.as_ref().unwrap_or(&first.recipient_hash)
                == intent.recipient_hash,
            is_canceled_by_app: Cause::CanceledByProducer == stored.cause.as_deref().unwrap_or(first.cause),
            is_overtaken: stored.is_overtaken,
        })
    })))
}

/// The refusal with an error for each intent that conflicts.
fn conflict_problem(conflicts: impl IntoIterator<Item = bool>, fault: Fault) -> Problem {
    let list = Pointer::default().field("intents");
    let conflicting = conflicts.into_iter().enumerate().filter(|(_, conflicts)| *conflicts);
    Problem {
        code: RefusalCode::KeyKnownWithOtherFingerprint,
        errors: conflicting.map(|(at, _)| fault.at(&list.index(at))).collect(),
    }
}
