//! The operator log: the audit trail of operators' actions. Each line is written in the same transaction as the action.
//!
//! The log is a hash chain, which makes tampering detectable. Lines are inserted without a hash. The relay, which runs
//! every minute (one *tick*), then *links* each new line by storing the hash of that line and the previous hash.

use crate::db::query::json;
use crate::db::row::{derive_with, parts, row};
use crate::db::transaction::{TransactionBuilder, read_all};
use crate::mail::proof::chain::{BEGINNING, Line, link};
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

// Generates the code that reads a `Line` from a database row. `was` is the subject's state before the action.
row!(Line {
    seq,
    at,
    operator,
    action,
    subject,
    was,
    result,
    selection,
    note
});

// Lets a `Line` be nested in the struct of another row.
parts!(Line);

/// Who runs an operation, and why.
#[derive(Clone, Copy, Debug)]
pub struct Attribution<'a> {
    /// The operator's name: that of their API token, the beginning of an unnamed token's hash, or an email address.
    pub operator: &'a str,
    /// The operator's note; at most [`NOTE_CHARS_MAX`] characters.
    pub note: Option<&'a str>,
    /// The filter that chose the rows, as JSON, if the operation names no ids.
    pub selection: Option<&'a str>,
    /// When the operation runs.
    pub now: Millis,
}

impl<'a> Attribution<'a> {
    /// Adds the filter that chose the rows, as JSON.
    pub const fn with_selection(self, selection: &'a str) -> Self {
        Self {
            selection: Some(selection),
            ..self
        }
    }
}

/// The longest note; the column refuses a longer one.
pub const NOTE_CHARS_MAX: usize = 1_000;

/// The statement that logs an operation. It must run after the operation's change. `subject` is an id or a hash, never
/// personal data, and `result` is a code.
pub(in crate::db) fn log_entry(by: &Attribution<'_>, action: &'static str, subject: &str, result: &str) -> Statement {
    log_query!("operate/log_entry", by, action, subject, result)
}

/// The most lines that one tick adds to the hash chain: ten operations of a hundred rows.
const LINKS_MAX: i64 = 1_000;

/// A line with its link.
#[derive(Clone, Debug)]
#[derive_with(row)]
pub struct Linked {
    /// The line.
    pub line: Line,
    /// The line's hash in the chain; `None` until the relay has linked it.
    pub chain: Option<String>,
}

/// The statement that reads the last linked line and the unlinked ones after it.
pub(in crate::db) fn unlinked() -> Statement {
    query!("operate/unlinked_log_entries", rows_max = LINKS_MAX)
}

/// Adds these lines to the hash chain. Retries and concurrent ticks are harmless, because they compute the same hashes.
///
/// # Errors
/// [`DatabaseError`]; the next tick links them.
pub async fn link_lines(database: &impl Database, lines: &[Linked]) -> Result<(), DatabaseError> {
    // `lines` starts with the last linked line, if there is one. Otherwise the chain starts from a fixed value.
    let mut previous_hash = BEGINNING.to_owned();
    let mut links = serde_json::Map::new();
    for Linked { line, chain } in lines {
        match chain {
            Some(chain) => previous_hash.clone_from(chain),
            None => {
                previous_hash = link(&previous_hash, line);
                links.insert(line.seq.to_string(), previous_hash.as_str().into());
            }
        }
    }
    if links.is_empty() {
        return Ok(());
    }
    TransactionBuilder::repeatable_write()
        .execute(database, query!("operate/link_log_entries", links = json(&links)))
        .await
}

/// Where a list of lines begins, by their sequence number.
pub enum Start {
    /// The newest comes first.
    Before(i64),
    /// The oldest comes first.
    After(i64),
}

/// The actions that only showed personal data.
pub const VIEWS: &[&str] = &[
    "file_revealed",
    "mails_revealed",
    "mails_searched",
    "message_revealed",
    "parking_shown",
    "recipient_revealed",
    "suppressions_exported",
];

/// Lists lines of the log, leaving out the actions in `without`.
pub async fn lines(
    database: &impl Database,
    start: Start,
    without: &[&str],
    rows_max: i64,
) -> Result<Vec<Linked>, DatabaseError> {
    let without = json(&without);
    let list = match start {
        Start::Before(seq) => query!("operate/newest_log_entries", after_seq = seq, without, rows_max),
        Start::After(seq) => query!("operate/oldest_log_entries", after_seq = seq, without, rows_max),
    };
    read_all(database, list).await
}
