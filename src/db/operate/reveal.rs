//! Who a mail is for, shown to a person who asked, and written down.

use super::operator_log::Attribution;
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError};

/// "Who is it for?" The letter as it is stored; `None` where it is gone, or there is no such row, and then nothing is
/// written down.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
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
