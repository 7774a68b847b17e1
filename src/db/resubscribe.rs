//! Undoes a recipient's unsubscription from a family, through their link or at an app's request.

use crate::db::operate::suppressions::SuppressionKey;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Statement};

/// A recipient and a family. One of the two fields is enough.
#[derive(Clone, Copy)]
pub struct Subscriber<'a> {
    /// The mail whose link was used.
    pub outbox_id: Option<&'a str>,
    /// The recipient's hash and the family, if the link or the app gives them directly.
    pub subject: Option<SuppressionKey<'a>>,
}

impl<'a> Subscriber<'a> {
    /// The SQL arguments that identify the subscriber: the mail's id, the recipient's hash and the family.
    pub(super) fn arguments(self) -> [Option<&'a str>; 3] {
        let (hash, family) = self.subject.map(|named| (named.recipient_hash, named.family)).unzip();
        [self.outbox_id, hash, family]
    }

    /// Lets a lift that follows free this family from an unsubscription from all families with a link.
    pub(super) fn split_off(self, now: Millis) -> Statement {
        let [id, recipient_hash, family] = self.arguments();
        query!("subscriptions/split_off", id, recipient_hash, family, now)
    }
}

/// Lifts the recipient's own unsubscription and nothing else: a complaint or a permanent bounce still suppresses.
/// Returns the reason of a suppression that still applies to this family, if there is one.
///
/// Repeatable: a second run finds nothing to lift.
///
/// # Errors
/// [`DatabaseError`]; the caller should retry.
pub async fn resubscribe(
    database: &impl Database,
    subscriber: Subscriber<'_>,
    now: Millis,
) -> Result<Option<String>, DatabaseError> {
    let [id, recipient_hash, family] = subscriber.arguments();
    let mut transaction = TransactionBuilder::repeatable_write();
    transaction.add(subscriber.split_off(now));
    transaction.add(query!("subscriptions/resubscribe", id, recipient_hash, family, now));
    let statement = query!("subscriptions/still_suppressed", id, recipient_hash, family, now);
    transaction.query(database, statement).await?.first()
}
