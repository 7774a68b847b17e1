//! Records that a recipient has unsubscribed from a family, and stops that family's waiting mails to them.

use super::resubscribe::Subscriber;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{TransactionBuilder, read_first};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// The most mails that one unsubscription examines, to keep its transaction short. Older waiting mails are suppressed
/// when they are about to be sent.
const ENDED_MAX: i64 = 1_000;

/// The result of unsubscribing.
pub struct Unsubscribed {
    /// How many waiting mails were stopped.
    pub ended: usize,
    /// The stopped mails that an earlier attempt may have delivered. They become `unknown`, for an operator to resolve.
    pub unknown: Vec<String>,
}

/// Unsubscribes a recipient from a family, and stops their waiting mails of that family. Returns `None` if `subscriber`
/// comes from a link whose mail cannot be found.
///
/// Safe to repeat: a second run writes the same entry in the suppression list, and finds the mails already stopped.
///
/// # Errors
/// [`DatabaseError`]; the recipient is told to try again.
pub async fn unsubscribe(
    database: &impl Database,
    subscriber: Subscriber<'_>,
    now: Millis,
) -> Result<Option<Unsubscribed>, DatabaseError> {
    #[derive_with(row)]
    struct Ended {
        id: String,
        status: Status,
    }

    let [id, recipient_hash, family] = subscriber.arguments();
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!("subscriptions/unsubscribe", id, recipient_hash, family, now));
    let ended = transaction.fetch::<Ended>(query!(
        "subscriptions/end_waiting",
        id,
        recipient_hash,
        family,
        now,
        rows_max = ENDED_MAX
    ));
    let found = transaction.fetch(find(subscriber));
    let results = transaction.run(database).await?;
    let ended = results.all(&ended)?;
    if results.count(&found)? == 0 {
        return Ok(None);
    }
    let unknown = ended.iter().filter(|row| row.status == Status::Unknown);
    Ok(Some(Unsubscribed {
        ended: ended.len(),
        unknown: unknown.map(|row| row.id.clone()).collect(),
    }))
}

/// A recipient's subscription to a family.
#[derive_with(row)]
pub struct Subscription {
    /// The family's name.
    pub family: String,
    /// Whether the recipient has a permanent suppression for it.
    pub has_ended: bool,
}

/// Returns the subscription that an unsubscribe link is for, or `None` if the link's mail cannot be found.
pub async fn subscription_of(
    database: &impl Database,
    subscriber: Subscriber<'_>,
) -> Result<Option<Subscription>, DatabaseError> {
    read_first(database, find(subscriber)).await
}

fn find(subscriber: Subscriber<'_>) -> Statement {
    let [id, recipient_hash, family] = subscriber.arguments();
    query!("subscriptions/find", id, recipient_hash, family)
}
