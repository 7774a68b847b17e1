//! Reads the states of many intents at once.

use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::read_all;
use crate::mail::status::Status;
use crate::ports::database::{Database, DatabaseError};

/// The state of one intent.
#[derive(Clone, Debug)]
#[derive_with(row)]
pub struct KnownStatus {
    /// The id that was asked for: a row's, or a letter's in the letterbox.
    pub asked: String,
    /// The row; `None` for a letter that was not adopted.
    pub id: Option<String>,
    /// Its family.
    pub family: Option<String>,
    /// Its state.
    pub status: Option<Status>,
    /// Why it is in that state, or why the letter was refused.
    pub cause: Option<String>,
    /// What became of it after it was accepted.
    pub delivery: Option<String>,
    /// For a letter: whether its mail has the letter's own secret (`stored`) or an earlier one (`reused`).
    pub secret: Option<String>,
    /// When anything of it changed last (Unix ms).
    pub updated_at: i64,
}

/// Reads the states in the order of `ids`. An unknown id is left out, and with an `owner` the mails of other apps.
pub async fn states(
    database: &impl Database,
    ids: &[&str],
    owner: Option<&[String]>,
) -> Result<Vec<KnownStatus>, DatabaseError> {
    let statement = query!("intake/statuses", ids = json(&ids), owner = json(&owner));
    read_all(database, statement).await
}
