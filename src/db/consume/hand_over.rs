//! Records the point in an SMTP dialogue from which the server may accept a mail: the final dot, which ends the
//! message. If a Worker crashes before that point, the mail is certainly unsent.

use super::change::Change;
use super::give_way;
use crate::db::provider_events::events::{match_early_events, record_left_out};
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Mode, Repeat};

/// The result of a handover.
#[derive(Default)]
pub struct HandedOver {
    /// The attempts that may go on.
    pub attempts: Vec<String>,
    /// The buckets of the ranks that have to give way.
    pub closed_buckets: Vec<String>,
}

/// Marks SMTP attempts as possibly accepted, just before the final dot is sent.
///
/// It also closes the attempts that have `finished`, so that a crash does not lose their known outcomes. A later
/// transaction writes those changes again, in full.
///
/// Repeatable: it changes only open attempts of the mails that this Worker has locked with `token`.
pub async fn hand_over(
    database: &impl Database,
    token: &str,
    now: Millis,
    attempts: &[String],
    finished: &[Change],
) -> Result<HandedOver, DatabaseError> {
    let mut transaction = TransactionBuilder::without_schema_guard(Mode::Write, Repeat::Safe);
    // Skip mails with refused recipients. They may become `sent` only in the later transaction, which also records who
    // was left out.
    let finished = Vec::from_iter(
        finished
            .iter()
            .filter(|change| change.unreached_recipients.is_empty() && change.omitted_from_retry.is_empty()),
    );
    if !finished.is_empty() {
        let accepted = Vec::from_iter(finished.iter().filter(|change| change.message_id.is_some()));
        transaction.add(query!("consume/accept", changes = json(&accepted), now));
        transaction.add(query!("consume/close_attempts", changes = json(&finished), now));
        if accepted.iter().any(|change| change.leaves_out) {
            transaction.add(record_left_out(&json(&accepted), now));
            transaction.add_all(match_early_events(&json(&accepted), now));
        }
    }
    let attempts = transaction.fetch(query!("consume/hand_over", attempts = json(&attempts), token));
    let closed = transaction.fetch(give_way::statement("smtp", now));
    let results = transaction.run(database).await?;
    Ok(HandedOver {
        attempts: results.all(&attempts)?,
        closed_buckets: results.all(&closed)?,
    })
}
