//! A recipient unsubscribes from a family of mails.

use crate::db::row::{derive_with, row};
use crate::db::transaction::TransactionBuilder;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// The most waiting mails that one click ends, so that its transaction stays short. The others meet the suppression
/// when they are claimed.
const ENDED_MAX: i64 = 1_000;

/// What a click did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unsubscribed {
    /// Waiting rows that it ended.
    pub ended: usize,
    /// Those among them that may have gone out. They are `unknown` now, and need an operator's verdict.
    pub unknown: Vec<String>,
}

/// Unsubscribes this mail's recipient from its family, and ends their waiting mails of that family. `None` if there is
/// no such mail.
///
/// Repeatable: a second run writes the same suppression, and finds the waiting mails ended.
///
/// # Errors
/// [`DatabaseError`]; the recipient is told to try again.
pub async fn unsubscribe(
    database: &impl Database,
    outbox_id: &str,
    now: Millis,
) -> Result<Option<Unsubscribed>, DatabaseError> {
    #[derive_with(row)]
    struct Ended {
        id: String,
        status: Status,
    }

    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!("extras/unsubscribe", id = outbox_id, now = now));
    let ended = transaction.fetch::<Ended>(query!(
        "extras/end_waiting",
        id = outbox_id,
        now = now,
        rows_max = ENDED_MAX
    ));
    let found = transaction.fetch(query!("extras/find", id = outbox_id));
    let results = transaction.run(database).await?;
    let ended = results.all(&ended)?;
    let found = results.count(&found)? > 0;
    Ok(found.then(|| Unsubscribed {
        ended: ended.len(),
        unknown: ended
            .into_iter()
            .filter(|row| row.status == Status::Unknown)
            .map(|row| row.id)
            .collect(),
    }))
}
