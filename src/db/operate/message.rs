//! Reads what an operator is shown of a mail: its timeline, recipients, content and attachments. All but the timeline
//! are personal data, so the transaction that reads them also records the access in the operator log.

use super::inspect::{HISTORY_ROWS_MAX, HistoryRead, MailHistory};
use super::operator_log::Attribution;
use crate::db::furthest_results::{FurthestResult, FurthestResults};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::stored_mail::StoredMail;
use crate::db::transaction::{Handle, Results, TransactionBuilder};
use crate::mail::blame::Blame;
use crate::mail::recipient_results::RecipientResults;
use crate::mail::status::Status;
use crate::ports::database::{Database, DatabaseError, Statement};

/// A list loads a mail's template data only up to this size, so that a hundred mails stay below 4 MB.
pub(super) const LISTED_DATA_BYTES_MAX: i64 = 40_000;

/// A mail with its content, to be shown or sent again. It has no `Debug`, because it is personal data.
#[derive_with(row)]
pub struct Original {
    /// Its id, family and template, and its content unless that has been deleted.
    pub stored: StoredMail,
    /// Its current state.
    pub status: Status,
    /// The code of the reason for its status.
    pub cause: String,
    /// The app that submitted it, if that was stored.
    pub app: Option<String>,
    /// The hash of its first recipient.
    pub recipient_hash: String,
    /// The earliest time for sending (Unix ms).
    pub not_before: Option<i64>,
    /// The deadline for sending (Unix ms), which binds a copy too.
    pub not_after: Option<i64>,
    /// The size of its content and attachments together.
    pub content_bytes: usize,
}

/// A new mail that was created when an operator sent the original again.
#[derive_with(row)]
pub struct CopyRow {
    /// The copy's own id.
    pub id: String,
    /// Its sequence number.
    pub seq: i64,
    /// Its current state.
    pub status: Status,
    /// The hash of its first recipient.
    pub recipient_hash: String,
    /// Contains the hash of its deduplication key, by which a repeated request finds the copy.
    pub idempotency_key: String,
    /// When it was recorded (Unix ms).
    pub created_at: i64,
    /// Whether it stands for none of the recipients, like one to an operator's own address.
    pub is_for_nobody: bool,
    /// The copy's number of recipients minus one; `None` if the original has a single recipient.
    pub further_recipients: Option<i64>,
}

/// A file of a mail. It has no `Debug`, because it is personal data.
#[derive_with(row)]
pub struct FileRow {
    /// Its position among the mail's files, from 0.
    pub position: usize,
    /// The file name, which may contain a one-time code.
    pub name: String,
    /// The content type, if the app gave one.
    pub content_type: Option<String>,
    bytes: Option<i64>,
    /// The file as a quoted base64 string, if it is so long that it is kept outside its row, where SQL cannot measure
    /// it.
    long_content: Option<String>,
    /// Whether it has a content id, by which the HTML can embed it.
    pub inline: bool,
}

impl FileRow {
    /// The size in bytes; `None` if the provider fetches the file from a URL. Where SQL could not measure it, it is
    /// computed from the base64 text.
    pub fn bytes(&self) -> Option<i64> {
        // Without quotes and padding, four base64 characters encode three bytes.
        let base64 = self.long_content.as_deref().map(|json| json.trim_matches(['"', '=']));
        let bytes = base64.map(|text| az::saturating_cast(text.len().saturating_mul(3) / 4));
        self.bytes.or(bytes)
    }
}

/// A provider's or mail server's own message about a mail, such as a bounce reason. It has no `Debug`, because it is
/// personal data.
#[derive_with(row)]
pub struct ReportRow {
    /// When the attempt ended, or the event happened (Unix ms).
    pub at: i64,
    /// `attempt` for the response to a send, and otherwise the type of the provider event.
    pub kind: String,
    /// The provider that it came from, if that was stored.
    pub provider: Option<String>,
    /// The response's text, for an attempt.
    pub reply: Option<String>,
    /// The details as JSON, for a provider event.
    pub details: Option<String>,
    /// Whom it blames, if it is a refusal or a bounce.
    pub fault: Option<Blame>,
}

/// The most reports that are shown of one mail: one for each of its recipients.
const REPORTS_MAX: i64 = 50;

/// An event that is reported to the app, with the state of its webhook delivery.
#[derive_with(row)]
pub struct AppEventRow {
    /// The type of the provider event if `is_provider_event` is set, and otherwise the mail's new state.
    pub word: String,
    /// False for a change of the mail's state.
    pub is_provider_event: bool,
    /// When the event was recorded (Unix ms).
    pub at: i64,
    /// Whether a webhook is configured, and already was when the event happened.
    pub is_for_webhook: bool,
    /// Whether nothing is left to post to the webhook for this event.
    pub is_done: bool,
    /// Whether posting failed, and will not be retried.
    pub is_given_up: bool,
    /// Why the last post failed, as long as the app has not accepted the event.
    pub last_error: Option<String>,
}

/// The data for a mail's timeline, without personal data.
pub struct TimelineData {
    /// Its row, attempts, state changes and provider events.
    pub history: MailHistory,
    /// The events for the app, the newest first.
    pub app_events: Vec<AppEventRow>,
    /// The copies created by sending it again.
    pub copies: Vec<CopyRow>,
    /// The outcome for each recipient.
    pub outcomes: RecipientResults,
    /// The same for each of several, counting their copies.
    pub furthest: Vec<FurthestResult>,
}

/// The statements of a transaction that read [`TimelineData`].
struct TimelineRead {
    history: HistoryRead,
    app_events: Handle<AppEventRow>,
    copies: Handle<CopyRow>,
    outcomes: Handle<RecipientResults>,
    furthest: Handle<FurthestResults>,
}

impl TimelineRead {
    fn add(transaction: &mut TransactionBuilder, id: &str) -> Self {
        Self {
            history: HistoryRead::add(transaction, id),
            app_events: transaction.fetch(query!("operate/app_events", id, rows_max = HISTORY_ROWS_MAX)),
            copies: transaction.fetch(query!("operate/copies", id)),
            outcomes: transaction.fetch(query!("operate/reach", id)),
            furthest: transaction.fetch(query!("operate/furthest_results", id)),
        }
    }

    fn read(&self, results: &Results) -> Result<Option<TimelineData>, DatabaseError> {
        let (app_events, copies) = (results.all(&self.app_events)?, results.all(&self.copies)?);
        let furthest = results.first(&self.furthest)?.map(|row| row.results);
        let mail = self.history.read(results)?.zip(results.first(&self.outcomes)?);
        Ok(mail.map(|(history, outcomes)| TimelineData {
            history,
            app_events,
            copies,
            outcomes,
            furthest: furthest.unwrap_or_default(),
        }))
    }
}

/// Reads the data for a mail's timeline; `None` if there is no such mail.
pub async fn timeline_data(database: &impl Database, id: &str) -> Result<Option<TimelineData>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let timeline = TimelineRead::add(&mut transaction, id);
    timeline.read(&transaction.run(database).await?)
}

/// A mail with its files, the provider's messages about it (newest first), and its timeline data.
pub type Message = (Original, Vec<FileRow>, Vec<ReportRow>, TimelineData);

/// Reads a mail, and logs the access if its content is still stored. Returns `None` if there is no such mail.
pub async fn message(
    database: &impl Database,
    id: &str,
    by: &Attribution<'_>,
) -> Result<Option<Message>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(reveal_line("message_revealed", id, by));
    let original = transaction.fetch(query!("operate/original", id));
    let files = transaction.fetch(query!("operate/files", id));
    let reports = transaction.fetch(query!("operate/reports", id, rows_max = REPORTS_MAX));
    let timeline = TimelineRead::add(&mut transaction, id);
    let results = transaction.run(database).await?;
    let (files, reports, mail) = (results.all(&files)?, results.all(&reports)?, results.first(&original)?);
    Ok(mail
        .zip(timeline.read(&results)?)
        .map(|(mail, timeline)| (mail, files, reports, timeline)))
}

/// Logs the access, and reads a mail with the JSON of its file at this position; `None` if either is gone.
pub async fn file(
    database: &impl Database,
    id: &str,
    position: u8,
    by: &Attribution<'_>,
) -> Result<Option<(StoredMail, String)>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(reveal_line("file_revealed", id, by));
    let mail = transaction.fetch(query!("operate/reveal", id));
    let file = transaction.fetch(query!("operate/file", id, position = i64::from(position)));
    let results = transaction.run(database).await?;
    Ok(results.first(&mail)?.zip(results.first(&file)?))
}

/// Returns the mail with its content. If the content is deleted or there is no such mail, it returns `None` and logs
/// nothing.
pub async fn reveal(
    database: &impl Database,
    id: &str,
    by: &Attribution<'_>,
) -> Result<Option<StoredMail>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(reveal_line("recipient_revealed", id, by));
    let content = transaction.fetch(query!("operate/reveal", id));
    transaction.run(database).await?.first(&content)
}

/// The statement that logs this action, if the mail's content is still stored.
fn reveal_line(action: &'static str, id: &str, by: &Attribution<'_>) -> Statement {
    log_query!("operate/log_reveal", by, action, id)
}

/// A mail with as much of its content as a list needs. It has no `Debug`, because it is personal data.
#[derive_with(row)]
pub struct ListedContent {
    /// The mail. Its content has no HTML and text.
    pub mail: StoredMail,
    /// Whether its template data, if it has any, were too large to be read.
    pub is_cut: Option<bool>,
    /// The hash and the reason of each recipient who is suppressed for good after a bounce or a complaint.
    pub suppressions: Vec<Vec<String>>,
    /// The outcome for each recipient.
    pub outcomes: RecipientResults,
}

/// Returns the requested mails that exist, and logs one line if any of them still has content.
pub async fn reveal_mails(
    database: &impl Database,
    ids: &[String],
    by: &Attribution<'_>,
) -> Result<Vec<ListedContent>, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    transaction.add(log_query!("operate/log_reveal_mails", by, ids = json(&ids)));
    let contents = transaction.fetch(query!(
        "operate/reveal_mails",
        ids = json(&ids),
        data_bytes_max = LISTED_DATA_BYTES_MAX
    ));
    transaction.run(database).await?.all(&contents)
}
