//! Storage for the events that Sealpost reports to apps, such as "mail sent" or "mail bounced".
//!
//! Each event is a row of the table `events`, written in the same transaction as the change that it describes. An app
//! either polls for them (`feed`) or receives them by webhook (`deliveries`).

pub mod deliveries;
pub mod feed;

use crate::db::row::{derive_with, parts, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::TransactionBuilder;
use crate::mail::blame::Blame;
use crate::mail::time::Millis;

/// How many existing rows of `events` a newly started feed includes at most.
///
/// Starting the feed copies those mails' provider events (delivered, bounced and so on) into `events`. This limit,
/// about 7,000 mails, lets that fit into one transaction.
const EARLIER_ROWS_MAX: i64 = 50_000;
/// How many rows of `events` one transaction scans. A mail has about seven rows, of which two are reported to the app.
const WINDOW_ROWS: i64 = 2_000;
/// How many rows of `events` one transaction dates at most. If a new webhook skips more, those keep their own times.
const DATED_ROWS_MAX: i64 = 10_000;

/// An event together with its mail. It has no `Debug`, because it is personal data.
#[derive_with(row)]
pub struct EventRow {
    /// The event's sequence number.
    pub seq: i64,
    /// The mail's id.
    pub outbox_id: String,
    /// The type of the provider event if `is_provider_event` is set, and otherwise the mail's new state.
    pub word: String,
    /// Whether the provider reported it.
    pub is_provider_event: bool,
    /// The reason code, or the kind of a bounce.
    pub cause: String,
    /// When the event happened.
    pub at: Millis,
    /// `at`, moved as far as needed for the mail's latest event to agree with polling.
    ///
    /// Where `at` would put the wrong event last, the event gets another time, or an earlier event is repeated under a
    /// new id.
    pub dated_at: Millis,
    /// The hash of the address that a provider event names.
    pub recipient_hash: Option<String>,
    /// True if the mail has several recipients, and the provider did not specify which one the event is about.
    pub recipient_unclear: bool,
    /// The details of a provider event, such as a bounce message, as JSON.
    pub details: Option<String>,
    /// Whom a bounce or a deferral blames.
    pub fault: Option<Blame>,
    /// When the mail was recorded.
    pub created_at: Millis,
    /// The id that the app sees: `outbox_id`, or the original's id if an operator sent this mail in place of another.
    pub email_id: String,
    /// Whether `email_id` is that of an operator's copy, which the mail's key does not find.
    pub is_further_copy: bool,
    /// The mail.
    pub mail: StoredMail,
}

parts!(EventRow);

/// Adds the statements that initialise the feed on first use. Events from before `kept_since` are left out.
fn start_feed(transaction: &mut TransactionBuilder, kept_since: Millis) {
    transaction.add(query!("app_events/start_feed", kept_since, rows_max = EARLIER_ROWS_MAX));
    transaction.add(query!("app_events/add_earlier", rows_max = EARLIER_ROWS_MAX));
}

/// Adds the statement that dates the events which the reader at the cursor `after`, or else the webhook, gets next.
fn date_events(transaction: &mut TransactionBuilder, after: Option<i64>, now: Millis) {
    transaction.add(query!(
        "app_events/date",
        after,
        now,
        window = WINDOW_ROWS,
        rows_max = DATED_ROWS_MAX
    ));
}
