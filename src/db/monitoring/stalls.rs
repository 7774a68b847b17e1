//! Stores the stalls (`mail::trouble::stall`), and an operator's dismissals, which share their table.

use crate::config::Config;
use crate::db::operate::operator_log::Attribution;
use crate::db::row::{FromRow, Member, Row, row, words};
use crate::db::transaction::TransactionBuilder;
use crate::mail::message::address::Address;
use crate::mail::proof::keys::recipient_hash;
use crate::mail::time::Millis;
use crate::mail::trouble::stall::{Ending, Stall};
use crate::mail::trouble::{Subject, Trouble};
use crate::ports::database::{Database, DatabaseError};
use crate::provider;

/// Starts the scope of a dismissal; see `dismiss_losses.sql`.
const DISMISSED: &str = "dismissed:";

words!(Ending);
#[rustfmt::skip]
row!(Stall {
    subject, code, family, reason, outbox_id, since, mails, is_seen_by_checks, recent_until, has_returned, ended_at, ending
});

impl Member for Subject {
    fn of_row(row: Row<'_>, _: &str) -> Result<Self, DatabaseError> {
        Ok(Self::of(&row.get::<String>("scope")?, &row.get::<String>("app")?))
    }
}

/// A row of `outbox_stalls`.
pub(super) enum StoredStall {
    Stall(Stall),
    /// A code or one of its subjects, and when it was last dismissed (Unix ms).
    Dismissal(Trouble, Option<Subject>, i64),
}

impl FromRow for StoredStall {
    fn from_row(row: Row<'_>) -> Result<Self, DatabaseError> {
        Ok(match row.get::<String>("scope")?.strip_prefix(DISMISSED) {
            Some(scope) => {
                let subject = (!scope.is_empty()).then_some(Subject::of(scope, &row.get::<String>("app")?));
                Self::Dismissal(row.get("code")?, subject, row.get("ended_at")?)
            }
            None => Self::Stall(Stall::from_row(row)?),
        })
    }
}

/// The hash of what the provider verifies: a mail's own sender, or its domain. A mail that names none has its family's.
pub(super) fn sender_hash(config: &Config, family: &str, sender: &str) -> String {
    let provider = provider::named(config.providers.of_family(family));
    let verified = match sender.rsplit_once('@') {
        Some(_) if provider.is_some_and(provider::Provider::authorises_each_sender) => sender,
        Some((_, domain)) => domain,
        None => family,
    };
    // With the prefix, the hash is no recipient's.
    let email = format!("sender:{verified}");
    recipient_hash(&config.recipient_secret, &Address { email, name: None })
}

/// Adds the statements that store the stalls which have changed.
pub(super) fn store(transaction: &mut TransactionBuilder, changed: &[&Stall], now: Millis) {
    for stall in changed {
        let (scope, app) = stall.subject.stored();
        transaction.add(query!(
            "troubles/store_stall",
            now,
            scope = &scope,
            app,
            code = stall.code.as_str(),
            family = &stall.family,
            reason = &stall.reason,
            outbox_id = &stall.outbox_id,
            since = stall.since,
            mails = stall.mails,
            is_seen_by_checks = stall.is_seen_by_checks,
            recent_until = stall.recent_until,
            has_returned = stall.has_returned,
            ended_at = stall.ended_at,
            ending = stall.ending.map(Ending::as_str)
        ));
    }
}

/// Ends the stalls and the losses that the alarm `code` reports, and logs that.
pub async fn dismiss(database: &impl Database, code: &str, by: &Attribution<'_>) -> Result<(), DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(query!("troubles/dismiss_stalls", code, now = by.now));
    transaction.add(query!("troubles/dismiss_losses", code, now = by.now));
    if Trouble::EventsMissing == code {
        transaction.add(query!("troubles/forget_deliveries"));
    }
    transaction
        .execute(database, log_query!("troubles/log_dismissal", by, code))
        .await
}
