//! Second thoughts of somebody who had unsubscribed.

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

/// "Send me these mails again." Their own word is taken back, and nothing else: who complained, or whose mailbox is gone,
/// stays suppressed. Returns the reason that still keeps mails of this family from them, if there is one.
///
/// Repeatable: the request is the same.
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
