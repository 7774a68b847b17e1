//! Reads the history of one mail: its row, attempts, state changes and provider events. For `sealpost explain`, it
//! also reads what decides whether the mail can be sent.

use crate::db::facts::FactsHandle;
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{Handle, Results, TransactionBuilder, read_first};
use crate::mail::attempt::Outcome;
use crate::mail::blame::Blame;
use crate::mail::facts::{Conditions, Mail, SendSettings};
use crate::mail::status::Status;
use crate::mail::wait::Wait;
use crate::ports::database::{Database, DatabaseError, Statement};

/// A history includes at most this many of the newest attempts, and as many events.
pub(super) const HISTORY_ROWS_MAX: i64 = 200;

/// A mail's row, without personal data. "Intent" is the API's word for a requested mail. Times are in Unix ms.
#[derive(Clone, Debug)]
#[derive_with(row)]
pub struct IntentRow {
    /// The mail's id.
    pub id: String,
    /// Its position in the order in which mails were recorded.
    pub seq: i64,
    /// Its family.
    pub family: String,
    /// The number that an app raises to send another mail with the same idempotency key.
    pub revision: u32,
    /// Sealpost's own state of the mail, such as `retry` or `sent`.
    pub status: Status,
    /// The code of the reason for its status.
    pub cause: String,
    /// For a dead letter (an unsent mail that needs an operator), where the fault lies: `pipeline` or `recipient`.
    pub dead_class: Option<String>,
    /// The result that the provider reported after accepting the mail, such as `delivered` or `bounced`.
    pub delivery: Option<String>,
    /// When that result occurred.
    pub delivery_at: Option<i64>,
    /// For a bounce: its kind, such as `permanent`.
    pub delivery_detail: Option<String>,
    /// Its number in a chain of operators' resends; 0 for the original.
    pub resend: u32,
    /// The original's id, if an operator created this mail by sending another one again.
    pub resend_of: Option<String>,
    /// The name of the replay (a resubmission of many mails, as after an outage) that recorded it, if any.
    pub replay_batch: Option<String>,
    /// The id of the provider request, if the mail shares it with other mails.
    pub batch_id: Option<String>,
    /// When an operator resolved its unknown outcome.
    pub resolved_at: Option<i64>,
    /// The attempts that count against its family's retry limit.
    pub attempt_count: u32,
    /// How often it was queued.
    pub publish_count: u32,
    /// How often a Worker picked it up for sending.
    pub claim_count: u32,
    /// When it is tried next; `None` also while it waits for its app's daily quota.
    pub next_attempt_at: Option<i64>,
    /// The earliest time for sending.
    pub not_before: Option<i64>,
    /// The deadline, after which it expires unsent.
    pub not_after: Option<i64>,
    /// The provider that its request was made for, which may be the fallback.
    pub provider: Option<String>,
    /// The provider's id of the mail.
    pub provider_message_id: Option<String>,
    /// The code of the last error.
    pub last_error: Option<String>,
    /// When it was recorded.
    pub created_at: i64,
    /// When its row last changed.
    pub updated_at: i64,
    /// When it reached a final state.
    pub settled_at: Option<i64>,
    /// The app that submitted it, if that was stored.
    pub app: Option<String>,
    /// Prefixes of the hashes of its app's tokens, which identify the app after a rename.
    pub app_tokens: Vec<String>,
    /// How many recipients the app named.
    pub recipients: usize,
    /// How many of them do not get it, for example because they are suppressed.
    pub recipients_left_out: usize,
    /// How many of the left-out recipients were over `max_per_recipient`.
    pub recipients_limited: usize,
    /// When its content and history were deleted.
    pub pruned_at: Option<i64>,
    /// The number of attempts in doubt: the provider may have accepted them.
    pub doubts: u32,
    /// Some families prefer a duplicate to a lost mail, and send a second copy if the first gets no clear response.
    /// This is then the provider of the first copy.
    pub first_copy_provider: Option<String>,
    /// The provider that has, or may have, accepted the second copy.
    pub second_copy_provider: Option<String>,
    /// If the mail was sent again as a new row whose state is reported for this id too: that row's id.
    pub state_of: Option<String>,
    /// Status and delivery result combined into the one word that operators see, such as `delivered`.
    pub state: String,
    /// When it was canceled or changed, if that came too late to stop it.
    pub called_off_at: Option<i64>,
    /// When its recipient used its link to unsubscribe.
    pub unsubscribed_at: Option<i64>,
}

/// One call to the provider.
#[derive_with(row)]
pub struct AttemptRow {
    /// The attempt's id.
    pub id: String,
    /// When it was recorded, which is before the call (Unix ms).
    pub opened_at: i64,
    /// When its outcome was stored (Unix ms).
    pub closed_at: Option<i64>,
    /// `None` until then.
    pub outcome: Option<Outcome>,
    /// The status of the provider's response, if one arrived.
    pub http_status: Option<u16>,
    /// The error code, if the call failed.
    pub error: Option<String>,
    /// The provider that was called, if the attempt is stored with it.
    pub provider: Option<String>,
    /// False for an SMTP session that ended before the step at which the server can accept the mail.
    pub was_offered: bool,
}

/// One change of state.
#[derive_with(row)]
pub struct EventRow {
    /// The state before; `None` for the recording of the mail.
    pub from_status: Option<Status>,
    /// The state afterwards, which may be the same.
    pub to_status: Status,
    /// The reason code for the change.
    pub cause: String,
    /// The name of the replay (a resubmission of many mails) that caused it, if any.
    pub replay_batch: Option<String>,
    /// When it happened (Unix ms).
    pub at: i64,
}

/// One event that the provider reported, such as a delivery or a bounce.
#[derive(Clone, Debug)]
#[derive_with(row)]
pub struct ProviderEventRow {
    /// Such as `delivered` or `bounced`.
    pub event_type: String,
    /// For a bounce: `permanent`, `transient` or `undetermined`.
    pub detail: Option<String>,
    /// When it happened, by the provider's clock (Unix ms).
    pub at: i64,
    /// When it arrived, by our clock (Unix ms).
    pub received_at: i64,
    /// For a bounce: true if it is certainly a rejection, and not an out-of-office reply.
    pub is_refusal: bool,
    /// For a bounce: whom it blames.
    pub fault: Option<Blame>,
    /// The index of the recipient whom the event is about.
    pub position: Option<usize>,
    /// Whether the event may be about any of several recipients.
    pub recipient_unclear: bool,
}

/// One mail's history.
pub struct MailHistory {
    /// The row.
    pub intent: IntentRow,
    /// Its attempts, oldest first.
    pub attempts: Vec<AttemptRow>,
    /// Its changes of state, oldest first.
    pub events: Vec<EventRow>,
    /// The provider's events about it, oldest first.
    pub provider_events: Vec<ProviderEventRow>,
}

/// Reads one mail's history; `None` if there is no such mail.
pub async fn mail_history(database: &impl Database, id: &str) -> Result<Option<MailHistory>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let history = HistoryRead::add(&mut transaction, id);
    history.read(&transaction.run(database).await?)
}

/// The statements of a transaction that read one mail's history.
pub(super) struct HistoryRead {
    intent: Handle<IntentRow>,
    attempts: Handle<AttemptRow>,
    events: Handle<EventRow>,
    provider_events: Handle<ProviderEventRow>,
}

impl HistoryRead {
    pub(super) fn add(transaction: &mut TransactionBuilder, id: &str) -> Self {
        Self {
            intent: transaction.fetch(intent_of(id)),
            attempts: transaction.fetch(attempts_of(id)),
            events: transaction.fetch(query!("operate/events", id, rows_max = HISTORY_ROWS_MAX)),
            provider_events: transaction.fetch(query!("operate/provider_events", id, rows_max = HISTORY_ROWS_MAX)),
        }
    }

    pub(super) fn read(&self, results: &Results) -> Result<Option<MailHistory>, DatabaseError> {
        let Some(intent) = results.first(&self.intent)? else {
            return Ok(None);
        };
        Ok(Some(MailHistory {
            intent,
            attempts: results.all(&self.attempts)?,
            events: results.all(&self.events)?,
            provider_events: results.all(&self.provider_events)?,
        }))
    }
}

/// Returns the row whose state is reported for this mail: its replacement if `state_of` names one, and otherwise the
/// row itself, without a query.
pub async fn effective_row(database: &impl Database, row: &IntentRow) -> Result<IntentRow, DatabaseError> {
    match &row.state_of {
        Some(id) => read_first(database, intent_of(id)).await?.ok_or(DatabaseError::Shape),
        None => Ok(row.clone()),
    }
}

/// A mail's [`IntentRow`].
fn intent_of(id: &str) -> Statement {
    query!("operate/intent", id)
}

/// The attempts of a row, oldest first.
fn attempts_of(id: &str) -> Statement {
    query!("operate/attempts", id, rows_max = HISTORY_ROWS_MAX)
}

/// Why one of a mail's recipients is or was suppressed.
#[derive_with(row)]
pub struct SuppressionReason {
    /// The hash of their address.
    pub recipient_hash: String,
    /// The suppression's family, or `*`.
    pub family: String,
    /// Such as `bounced` or `manual`.
    pub reason: String,
}

/// The data from which `sealpost explain` shows why a mail has not been sent and what happens next.
pub struct ExplanationData<'a> {
    /// The mail, in the form that the sending rules use.
    pub mail: Mail,
    /// The pauses, suppressions and settings that decide whether it can be sent.
    pub conditions: Conditions<'a>,
    /// The columns that are shown to the operator.
    pub row: IntentRow,
    /// Its attempts to call the provider.
    pub attempts: Vec<AttemptRow>,
    /// Its stored content. This is read only for a dead letter (a mail that was given up), to check it against its
    /// template.
    pub content: Option<String>,
    /// For an expired mail: the reason code of its last wait.
    pub last_wait: Option<String>,
    /// The suppressions of its recipients.
    pub suppressions: Vec<SuppressionReason>,
}

/// Reads all of that data in one transaction. `settings` holds the Worker's settings. Returns `None` if there is no
/// such mail.
pub async fn explanation_data<'a>(
    database: &impl Database,
    id: &str,
    settings: SendSettings<'a>,
) -> Result<Option<ExplanationData<'a>>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    // Read the mail, pauses and suppressions as a sending Worker does, but by id, without claiming the mail.
    let claim_token = None;
    let facts = FactsHandle::fetch(&mut transaction, &[id], claim_token);
    let attempts = transaction.fetch(attempts_of(id));
    let row = transaction.fetch(intent_of(id));
    let content = transaction.fetch(query!("operate/dead_letter_text", id));
    let suppressions = transaction.fetch(query!("operate/suppression_reasons", id));
    let last_wait = transaction.fetch(query!(
        "operate/last_wait",
        id,
        // Every reason code that stands for a wait.
        causes = json(&Wait::causes(|_| true))
    ));
    let results = transaction.run(database).await?;
    let (mails, conditions) = facts.read(&results, settings)?;
    let Some(mail) = mails.into_iter().next() else {
        return Ok(None);
    };
    Ok(Some(ExplanationData {
        mail,
        conditions,
        row: results.one(&row)?,
        attempts: results.all(&attempts)?,
        content: results.first(&content)?,
        last_wait: results.first(&last_wait)?,
        suppressions: results.all(&suppressions)?,
    }))
}
