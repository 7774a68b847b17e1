//! Reads the states of many intents at once.

use crate::config::App;
use crate::db::query::json;
use crate::db::row::row;
use crate::db::transaction::read_all;
use crate::mail::status::Status;
use crate::ports::database::{Database, DatabaseError};

/// The state of one intent.
#[derive(Clone, Debug)]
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

row!(KnownStatus {
    asked,
    id,
    family,
    status,
    cause,
    delivery,
    secret,
    updated_at,
});

/// Reads the states in the order of `ids`. An unknown id is left out, and so are the mails that the app's rules keep from it.
///
/// # Errors
/// [`DatabaseError`].
pub async fn standings(
    database: &impl Database,
    ids: &[&str],
    app: Option<&App>,
) -> Result<Vec<KnownStatus>, DatabaseError> {
    let statement = query!(
        "intake/statuses",
        ids = json(&ids),
        owner = app.and_then(App::owner),
        app = app.map(|app| app.name.as_str()),
        families = json(&app.and_then(App::families).unwrap_or_default())
    );
    read_all(database, statement).await
}
