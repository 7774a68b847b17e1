//! Who a mail is for, shown to a person who asked, and written down.

use super::operator_log::Attribution;
use crate::db::guard::{guarded, schema_guard};
use crate::db::row::{row, rows_at};
use crate::ports::database::{Database, DatabaseError, Transaction};

/// "Who is it for?" The letter as it is stored; `None` where it is gone, or there is no such row, and then nothing is
/// written down.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn reveal(
    database: &impl Database,
    id: &str,
    order: &Attribution<'_>,
) -> Result<Option<String>, DatabaseError> {
    struct Stored {
        body: String,
    }
    row!(Stored { body });
    let results = database
        .run(Transaction::write(vec![
            schema_guard(),
            query!(
                "operate/reveal_line",
                id = id,
                now = order.now,
                operator = order.operator,
                note = order.note
            ),
            query!("operate/reveal", id = id),
        ]))
        .await
        .map_err(guarded)?;
    Ok(rows_at::<Stored>(&results, 2)?
        .into_iter()
        .next()
        .map(|stored| stored.body))
}
