//! Resubscribing after an unsubscription.

use crate::db::operate::suppressions::Subject;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError};

/// Who subscribes again, and to what.
#[derive(Clone, Copy, Debug)]
pub enum Subscriber<'a> {
    /// The recipient of this mail, to mails of its family.
    OfMail(&'a str),
    /// This recipient, to this family.
    Of(Subject<'a>),
}

/// Lifts the recipient's own unsubscription and nothing else: a complaint or a permanent bounce still suppresses.
/// Returns the reason of a suppression that still applies to this family, if there is one.
///
/// Repeatable: a second run finds nothing to lift.
///
/// # Errors
/// [`DatabaseError`]; it is to be asked again.
pub async fn resubscribe(
    database: &impl Database,
    subscriber: Subscriber<'_>,
    now: Millis,
) -> Result<Option<String>, DatabaseError> {
    let (id, recipient_hash, family) = match subscriber {
        Subscriber::OfMail(id) => (Some(id), None, None),
        Subscriber::Of(subject) => (None, Some(subject.recipient_hash), Some(subject.family)),
    };
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(query!(
        "extras/resubscribe",
        id = id,
        recipient_hash = recipient_hash,
        family = family,
        now = now
    ));
    let reason = transaction.fetch(query!(
        "extras/still_suppressed",
        id = id,
        recipient_hash = recipient_hash,
        family = family,
        now = now
    ));
    transaction.run(database).await?.first(&reason)
}
