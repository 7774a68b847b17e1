//! Shows an operator who mails are for, and logs that.

use super::operator_log::Attribution;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError, Statement};

/// A list reads the template data of letters up to this size, in bytes, so that a hundred of them stay below 4 MB.
pub(super) const LISTED_DATA_BYTES_MAX: i64 = 40_000;

/// Returns the mail with its letter. If the letter is gone or there is no such mail, it returns `None` and logs nothing.
pub async fn reveal(
    database: &impl Database,
    id: &str,
    by: &Attribution<'_>,
) -> Result<Option<StoredMail>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(reveal_line("recipient_revealed", id, by));
    let content = transaction.fetch(query!("operate/reveal", id = id));
    transaction.run(database).await?.first(&content)
}

/// Logs this action, if the mail has a letter.
pub(super) fn reveal_line(action: &'static str, id: &str, by: &Attribution<'_>) -> Statement {
    query!(
        "operate/reveal_line",
        action = action,
        id = id,
        now = by.now,
        operator = by.operator,
        note = by.note
    )
}

/// A mail with as much of its letter as a list needs. It has no `Debug`, because it is personal data.
#[allow(missing_docs, reason = "the fields are the columns of operate/reveal_mails")]
#[derive_with(row)]
pub struct ListedContent {
    pub mail: StoredMail,
    /// Whether its template data, if it has any, were too large to be read.
    pub is_cut: Option<bool>,
}

/// Returns those of the mails that exist, and logs one line if any has a letter.
pub async fn reveal_mails(
    database: &impl Database,
    ids: &[String],
    by: &Attribution<'_>,
) -> Result<Vec<ListedContent>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!(
        "operate/reveal_mails_line",
        ids = json(&ids),
        now = by.now,
        operator = by.operator,
        note = by.note
    ));
    let contents = transaction.fetch(query!(
        "operate/reveal_mails",
        ids = json(&ids),
        data_bytes_max = LISTED_DATA_BYTES_MAX
    ));
    transaction.run(database).await?.all(&contents)
}
