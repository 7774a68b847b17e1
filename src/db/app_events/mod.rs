//! Events for the app. The table `events` is their outbox: each row is written in the transaction of its change.

pub mod deliveries;
pub mod feed;

use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::TransactionBuilder;
use crate::mail::time::Millis;

/// Rows of `events` that the feed begins with at most: those of some 7,000 mails, whose receipts one transaction can copy.
const EARLIER_ROWS_MAX: i64 = 50_000;
/// Rows of `events` that one transaction looks through. A mail has about seven, of which two are for the app.
const WINDOW_ROWS: i64 = 2_000;

/// An event with what is known of its mail. It has no `Debug`, because it is personal data.
#[derive(Clone)]
#[allow(missing_docs, reason = "the fields are the columns of the fragment app_event")]
#[derive_with(row)]
pub struct EventRow {
    pub seq: i64,
    pub outbox_id: String,
    pub word: String,
    pub is_provider_event: bool,
    pub cause: String,
    pub at: i64,
    pub recipient_hash: Option<String>,
    pub recipient_unclear: bool,
    pub details: Option<String>,
    pub created_at: i64,
    pub email_id: String,
    pub mail: StoredMail,
}

/// Adds the statements that start the feed, unless it has been started. Events from before `kept_since` are no part of it.
fn start_feed(transaction: &mut TransactionBuilder, kept_since: Millis) {
    transaction.add(query!(
        "app_events/start_feed",
        kept_since = kept_since,
        rows_max = EARLIER_ROWS_MAX
    ));
    transaction.add(query!("app_events/add_earlier", rows_max = EARLIER_ROWS_MAX));
}
