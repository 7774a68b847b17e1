//! The letterbox: a transactional outbox table. An app that shares the database inserts raw intents in its own
//! transaction, and Sealpost adopts them, that is, records them as mails. Here a letter is one row of that table.
//!
//! The IO steps, and what a crash right after each leaves behind:
//!
//! 0. The app's own transaction has written the letters. After a crash the relay finds them at its next tick.
//! 1. *Read* the next letters (one read), and ask for those that today's settings refuse whether they are known (one more). It
//!    leaves nothing.
//! 2. *Record* (one transaction): the intake's statements, which also mark each letter as adopted or refused. After a
//!    crash the relay publishes when the reservations run out.
//! 3. *Publish*, as after an intake (see [`crate::pipeline::publish`]).
//!
//! Two Workers may adopt the same letter at once. Both derive the same idempotency key, and a key has one mail.

use az::SaturatingAs;
use serde_json::Value;

use crate::config::Config;
use crate::db::intake::record::NewIntent;
use crate::db::letterbox::{LetterboxRow, Refused, Understood, adopt, named, waiting};
use crate::db::publish::Reservation;
use crate::mail::codes::FieldCode;
use crate::mail::codes::LogCode;
use crate::mail::intent::{Intent, parse_intent};
use crate::mail::json;
use crate::mail::problem::Problem;
use crate::mail::time::Millis;
use crate::pipeline::intake::{Families, build_response, is_exact_copy, new_intents_without_store, refusals};
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, Field, Level, Log as _, World};

/// Letters that one transaction adopts at most: as many as an intake records, for the same reasons.
pub const LETTERBOX_ROWS_MAX: usize = 100;

/// The least `created_at` that is believed, in Unix ms (2001). One in seconds, or 0, would let every mail expire.
const CREATED_AT_MIN_MS: i64 = 1_000_000_000_000;

/// Which letters to adopt.
#[derive(Clone, Copy, Debug)]
pub enum RowSelection<'a> {
    /// The oldest that wait.
    Waiting,
    /// Those with these ids, even if they were refused before.
    Named(&'a [&'a str]),
}

/// The result of adopting letters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Adopted {
    /// The number of letters that were read; 0 if none waits.
    pub letterbox_rows: usize,
    /// The ids of the letters that were adopted or refused. A letter that contradicts an earlier one of the same page
    /// waits for the next page.
    pub closed: Vec<String>,
    /// The ids of those that became an intent.
    pub adopted: Vec<String>,
    /// Letters that were refused.
    pub refused: usize,
    /// To be published now.
    pub to_publish: Vec<Reservation>,
}

/// Adopts the next letters.
///
/// # Errors
/// [`DatabaseError`]; then the letters wait on, or after `Ambiguous` may have been adopted.
pub async fn adopt_letterbox_rows<W: World>(
    world: &W,
    config: &Config,
    which: RowSelection<'_>,
) -> Result<Adopted, DatabaseError> {
    let letterbox_rows = match which {
        RowSelection::Waiting => waiting(world.database(), LETTERBOX_ROWS_MAX.saturating_as::<i64>()).await?,
        RowSelection::Named(ids) => named(world.database(), ids).await?,
    };
    if letterbox_rows.is_empty() {
        return Ok(Adopted::default());
    }
    let now = world.clock().now();
    // A row of the letterbox has at most 4 MB, and an outage of the store must not hold up the letters behind it.
    let families = Families::of(world, config).without_file_store();
    let (mut intents, mut readable, mut refused) = (Vec::new(), Vec::new(), Vec::new());
    let mut asked_at = Vec::new();
    for letterbox_row in &letterbox_rows {
        match parse_row(letterbox_row, &families) {
            Ok(intent) => {
                intents.push(intent);
                let is_believed = (CREATED_AT_MIN_MS..now.get()).contains(&letterbox_row.created_at);
                asked_at.push(if is_believed {
                    Millis::new(letterbox_row.created_at)
                } else {
                    now
                });
                readable.push(letterbox_row.id.as_str());
            }
            Err(code) => refused.push(Refused {
                letterbox_row: &letterbox_row.id,
                code,
            }),
        }
    }
    let mut unique: Vec<NewIntent> = Vec::with_capacity(intents.len());
    let mut understood = Vec::with_capacity(intents.len());
    let new = new_intents_without_store(world, config, &intents, &asked_at, now);
    let refusals = refusals(world, &intents, &new).await?;
    for ((intent, letterbox_row), refusal) in new.into_iter().zip(readable).zip(refusals) {
        if let Some(code) = refusal.map(first_code) {
            refused.push(Refused { letterbox_row, code });
            continue;
        }
        let known = unique
            .iter()
            .position(|other| other.idempotency_key == intent.idempotency_key);
        let position = match known {
            Some(position) => {
                // With another fingerprint or secret it waits for the next page, which can compare it with the recorded
                // mail.
                let same = unique.get(position).is_some_and(|other| is_exact_copy(other, &intent));
                if !same {
                    continue;
                }
                position
            }
            None => {
                unique.push(intent);
                unique.len().saturating_sub(1)
            }
        };
        understood.push(Understood {
            letterbox_row,
            position,
        });
    }
    let Some((recorded, adopted)) =
        adopt(world.database(), &letterbox_rows, &unique, &understood, &refused, now).await?
    else {
        // Somebody changed one of the letters meanwhile. The next adoption reads it again.
        return Ok(Adopted::default());
    };
    let first_of: Vec<usize> = (0..unique.len()).collect();
    let done = build_response(&unique, &unique, &first_of, &recorded, config, now).ok_or(DatabaseError::Shape)?;
    let fields = [
        ("letters", Field::count(understood.len())),
        ("refused", Field::count(refused.len())),
    ];
    let read = understood.iter().map(|letterbox_row| letterbox_row.letterbox_row);
    let closed = read
        .chain(refused.iter().map(|letterbox_row| letterbox_row.letterbox_row))
        .map(str::to_owned)
        .collect();
    let level = if refused.is_empty() { Level::Info } else { Level::Alarm };
    world.log().write(level, LogCode::LetterboxRowsAdopted, &fields);
    Ok(Adopted {
        letterbox_rows: letterbox_rows.len(),
        refused: refused.len(),
        adopted,
        closed,
        to_publish: done.to_publish,
    })
}

/// Parses a letter into an intent, or returns the code of its first fault. A letter without a key gets its own id as
/// the key.
fn parse_row(
    letterbox_row: &LetterboxRow,
    families: &dyn crate::mail::intent::FamilyLookup,
) -> Result<Intent, &'static str> {
    let mut value = json::read(&letterbox_row.intent).map_err(|_| FieldCode::JsonInvalid.as_str())?;
    if let Value::Object(members) = &mut value
        && !members.contains_key("key")
        && !members.contains_key("idempotencyKey")
    {
        members.insert("idempotencyKey".to_owned(), letterbox_row.id.as_str().into());
    }
    parse_intent(&value, families).map_err(|problem| first_code(&problem))
}

fn first_code(problem: &Problem) -> &'static str {
    problem
        .errors
        .first()
        .map_or(problem.code.as_str(), |error| error.code.as_str())
}
