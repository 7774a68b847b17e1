//! Mails that wait for their next try, tried at once: an outage is over, and nobody wants to wait for the hour to be full.

use super::operator_log::Attribution;
use super::pauses::WAKE_ROWS_MAX;
use crate::db::guard::{guarded, schema_guard};
use crate::db::query::json;
use crate::db::row::{row, rows_at};
use crate::mail::explain::KEPT_BACK;
use crate::ports::database::{Database, DatabaseError, Transaction};

/// What an order came to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Woken {
    /// Mails that are due now.
    pub woken: usize,
    /// Mails that still wait for their next try, counted up to [`WAKE_ROWS_MAX`].
    pub remaining: i64,
}

/// "Try these now." Those of this family, of these ids, or all; the mails of a batch together. Neither a pause nor a window
/// nor the pace is passed over, and no mail loses a try by it.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn try_now(
    database: &impl Database,
    family: Option<&str>,
    ids: Option<&[String]>,
    order: &Attribution<'_>,
) -> Result<Woken, DatabaseError> {
    struct Id {}
    row!(Id {});
    struct Remaining {
        remaining: i64,
    }
    row!(Remaining { remaining });
    let ids = ids.map(|ids| json(&ids));
    let results = database
        .run(Transaction::write(vec![
            schema_guard(),
            query!(
                "operate/try_now",
                now = order.now,
                rows_max = WAKE_ROWS_MAX,
                family = family,
                ids = ids.as_ref(),
                kept_back = json(&KEPT_BACK)
            ),
            query!(
                "operate/try_now_line",
                now = order.now,
                operator = order.operator,
                subject = family.unwrap_or("*"),
                note = order.note,
                selection = order.selection
            ),
            query!(
                "operate/still_waiting",
                now = order.now,
                rows_max = WAKE_ROWS_MAX,
                family = family,
                ids = ids.as_ref(),
                kept_back = json(&KEPT_BACK)
            ),
        ]))
        .await
        .map_err(guarded)?;
    Ok(Woken {
        woken: rows_at::<Id>(&results, 1)?.len(),
        remaining: rows_at::<Remaining>(&results, 3)?
            .first()
            .map_or(0, |row| row.remaining),
    })
}
