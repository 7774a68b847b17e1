//! Shows an operator who a mail is for, and logs that.

use super::operator_log::Attribution;
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError};

/// Returns the stored letter. If the letter is gone or there is no such mail, it returns `None` and logs nothing.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` if program and schema do not fit.
pub async fn reveal(database: &impl Database, id: &str, by: &Attribution<'_>) -> Result<Option<String>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!(
        "operate/reveal_line",
        id = id,
        now = by.now,
        operator = by.operator,
        note = by.note
    ));
    let letter = transaction.fetch(query!("operate/reveal", id = id));
    transaction.run(database).await?.first(&letter)
}
