//! The letterbox is a transactional outbox table. An app that shares the database inserts intents in its own
//! transaction. This module *adopts* those rows: it validates them and records them as mails.
//!
//! The IO steps, and what a crash right after each leaves behind:
//!
//! 0. The app's transaction has written the rows. After a crash the relay finds them.
//! 1. *Read* the next rows. If the current settings refuse some, a second read checks whether they duplicate recorded
//!    mails. Nothing is written.
//! 2. *Record* the mails, and mark each row as adopted or refused (one transaction). After a crash the relay publishes
//!    the mails a little later.
//! 3. *Publish* the mails, that is, put their ids into the queue (see [`crate::pipeline::publish`]).
//!
//! Two Workers may adopt the same row at once. Both derive the same idempotency key, so only one mail is recorded.

use serde_json::Value;

use crate::config::Config;
use crate::db::intake::record::NewIntent;
use crate::db::letterbox::{LetterboxRow, Refused, ValidRow, adopt, named, waiting};
use crate::db::publish::MailToPublish;
use crate::mail::codes::{FieldCode, LogCode};
use crate::mail::intent::{Checks, FamilyLookup, Intent};
use crate::mail::json;
use crate::mail::problem::Problem;
use crate::mail::time::Millis;
use crate::pipeline::intake::{Families, build_response, is_exact_copy, new_intents_without_store, refusals};
use crate::ports::database::DatabaseError;
use crate::ports::{Field, Level, Log as _, World};

/// The most rows that one transaction adopts: as many as one API request may record.
pub const LETTERBOX_ROWS_MAX: usize = 100;

/// Selects the rows to adopt.
#[derive(Clone, Copy, Debug)]
pub enum RowSelection<'a> {
    /// The oldest waiting rows.
    Waiting,
    /// Those with these ids, even if they were refused before.
    Named(&'a [&'a str]),
}

/// The result of adopting one page of rows.
#[derive(Default)]
pub struct Adopted {
    /// The number of rows that were read; 0 if none is waiting.
    pub letterbox_rows: usize,
    /// The ids of the rows that no longer wait, because they were adopted or refused.
    pub closed: Vec<String>,
    /// Those of `closed` that were adopted.
    pub adopted: Vec<String>,
    /// The mails that the caller must now put into the queue.
    pub to_publish: Vec<MailToPublish>,
}

/// Validates one page of rows and records their mails. Each row ends in one of three ways:
///
/// - It is adopted: its mail is recorded now, or had been before.
/// - It is refused, and kept for an operator: it is malformed, the settings forbid its mail, or its key belongs to a
///   different recorded mail. Only the transaction detects the last case, so even a `valid` row can be refused.
/// - It keeps waiting: an earlier row of this page has the same key, but is no exact copy. The next page can compare it
///   with that row's recorded mail.
///
/// # Errors
/// [`DatabaseError`]. The rows keep waiting, unless the database's response was lost (`Ambiguous`): then they may have
/// been adopted.
pub async fn adopt_letterbox_rows(
    world: &impl World,
    config: &Config,
    selection: RowSelection<'_>,
) -> Result<Adopted, DatabaseError> {
    let letterbox_rows = match selection {
        RowSelection::Waiting => waiting(world.database(), LETTERBOX_ROWS_MAX).await?,
        RowSelection::Named(ids) => named(world.database(), ids).await?,
    };
    if letterbox_rows.is_empty() {
        return Ok(Adopted::default());
    }
    let now = world.now();
    let CheckedRows {
        distinct_intents,
        valid,
        refused,
    } = check_rows(world, config, &letterbox_rows, now).await?;
    let Some((recorded, adopted)) = adopt(
        world.database(),
        &letterbox_rows,
        &distinct_intents,
        &valid,
        &refused,
        now,
    )
    .await?
    else {
        // Since the read, the app has rewritten or removed a row, or an operator has discarded one. Nothing was
        // written, and the next adoption reads the rows again.
        return Ok(Adopted::default());
    };
    // This is what the API would respond to these intents. Only its list of mails to publish is needed.
    let response = build_response(&distinct_intents, &recorded, config, now).ok_or(DatabaseError::Shape)?;
    let fields = [
        ("letters", Field::count(valid.len())),
        ("refused", Field::count(refused.len())),
    ];
    let valid_row_ids = valid.iter().map(|row| row.letterbox_row);
    let closed = valid_row_ids
        .chain(refused.iter().map(|row| row.letterbox_row))
        .map(str::to_owned)
        .collect();
    let level = if refused.is_empty() { Level::Info } else { Level::Alarm };
    world.log().write(level, LogCode::LetterboxRowsAdopted, &fields);
    Ok(Adopted {
        letterbox_rows: letterbox_rows.len(),
        adopted,
        closed,
        to_publish: response.to_publish,
    })
}

/// The verdicts on a page of rows.
#[derive(Default)]
struct CheckedRows<'a> {
    /// The mails to record. Rows that are exact copies share one.
    distinct_intents: Vec<NewIntent>,
    /// Each has its position in `distinct_intents`.
    valid: Vec<ValidRow<'a>>,
    refused: Vec<Refused<'a>>,
}

/// Sorts the rows into valid and refused ones. A row that keeps waiting is in neither list.
///
/// A row is refused if it is malformed or the current settings forbid its mail. A repeat of a recorded mail is exempt
/// from the settings, which may have changed since that mail was accepted.
async fn check_rows<'a>(
    world: &impl World,
    config: &Config,
    rows: &'a [LetterboxRow],
    now: Millis,
) -> Result<CheckedRows<'a>, DatabaseError> {
    // Attachments stay in the database: a row has at most 4 MB, and an outage of the file store must not block later
    // rows.
    let families = Families::of(world, config).without_file_store();
    let mut checked = CheckedRows::default();
    let (mut parsed_rows, mut intents) = (Vec::new(), Vec::new());
    for row in rows {
        match parse_row(row, &families) {
            Ok(intent) => {
                parsed_rows.push(row);
                intents.push(intent);
            }
            Err(code) => checked.refused.push(Refused {
                letterbox_row: &row.id,
                code,
            }),
        }
    }

    let written_at = Vec::from_iter(parsed_rows.iter().map(|row| row.created_at));
    let new_intents = new_intents_without_store(world, config, &intents, &written_at, now);
    let refusals = refusals(world, &intents, &new_intents).await?;
    for ((row, intent), refusal) in parsed_rows.into_iter().zip(new_intents).zip(refusals) {
        if let Some(code) = refusal.map(first_code) {
            checked.refused.push(Refused {
                letterbox_row: &row.id,
                code,
            });
        } else if let Some(position) = find_or_add(&mut checked.distinct_intents, intent) {
            checked.valid.push(ValidRow {
                letterbox_row: &row.id,
                position,
            });
        }
    }
    Ok(checked)
}

/// Returns the intent's position in `distinct`, and adds it unless an exact copy is there.
///
/// Returns `None` if an intent with its key differs in content or spelling. Its row is then left for the next
/// page, which can compare it with the recorded mail.
fn find_or_add(distinct: &mut Vec<NewIntent>, intent: NewIntent) -> Option<usize> {
    for (position, earlier) in distinct.iter().enumerate() {
        if earlier.canonical_key == intent.canonical_key {
            return is_exact_copy(earlier, &intent).then_some(position);
        }
    }
    let position = distinct.len();
    distinct.push(intent);
    Some(position)
}

/// Parses a row into an intent, or returns the code of its first error. A row without a key uses its own id as the key.
fn parse_row(row: &LetterboxRow, families: &dyn FamilyLookup) -> Result<Intent, &'static str> {
    let mut value = json::read(&row.intent).map_err(|_| FieldCode::JsonInvalid.as_str())?;
    if let Value::Object(members) = &mut value
        && !members.contains_key("key")
        && !members.contains_key("idempotencyKey")
    {
        members.insert("idempotencyKey".to_owned(), row.id.as_str().into());
    }
    Checks::new(families, &[])
        .committed(&value)
        .map_err(|problem| first_code(&problem))
}

fn first_code(problem: &Problem) -> &'static str {
    problem
        .errors
        .first()
        .map_or(problem.code.as_str(), |error| error.code.as_str())
}
