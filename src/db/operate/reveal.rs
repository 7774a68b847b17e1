//! Reads mails' content so that an operator can see recipients and subjects. These are personal data, so the same
//! transaction records the access in the operator log.

use super::operator_log::Attribution;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError, Statement};

/// A list loads a mail's template data only up to this size, so that a hundred mails stay below 4 MB.
pub(super) const LISTED_DATA_BYTES_MAX: i64 = 40_000;

/// Returns the mail with its content. If the content is deleted or there is no such mail, it returns `None` and logs
/// nothing.
pub async fn reveal(
    database: &impl Database,
    id: &str,
    by: &Attribution<'_>,
) -> Result<Option<StoredMail>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(reveal_line("recipient_revealed", id, by));
    let content = transaction.fetch(query!("operate/reveal", id));
    transaction.run(database).await?.first(&content)
}

/// The statement that logs this action, if the mail's content is still stored.
pub(super) fn reveal_line(action: &'static str, id: &str, by: &Attribution<'_>) -> Statement {
    log_query!("operate/log_reveal", by, action, id)
}

/// A mail with as much of its content as a list needs. It has no `Debug`, because it is personal data.
#[allow(missing_docs, reason = "the fields are the columns of operate/reveal_mails")]
#[derive_with(row)]
pub struct ListedContent {
    pub mail: StoredMail,
    /// Whether its template data, if it has any, were too large to be read.
    pub is_cut: Option<bool>,
}

/// Returns the requested mails that exist, and logs one line if any of them still has content.
pub async fn reveal_mails(
    database: &impl Database,
    ids: &[String],
    by: &Attribution<'_>,
) -> Result<Vec<ListedContent>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_query!("operate/log_reveal_mails", by, ids = json(&ids)));
    let contents = transaction.fetch(query!(
        "operate/reveal_mails",
        ids = json(&ids),
        data_bytes_max = LISTED_DATA_BYTES_MAX
    ));
    transaction.run(database).await?.all(&contents)
}
