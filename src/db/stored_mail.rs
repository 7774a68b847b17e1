//! The columns needed to display a stored mail, shared by all queries that show one.

use crate::db::query::json;
use crate::db::row::{Column, derive_with, json_lists, parts, row, text_of};
use crate::db::transaction::read_first;
use crate::mail::delivery::{BounceType, EventKind};
use crate::mail::family::HiddenFrom;
use crate::mail::recipient_results::{RecipientResult, RecipientResults};
use crate::mail::status::Status;
use crate::ports::database::{Database, DatabaseError};
use crate::provider;

// These macros generate the code that decodes database rows. `row!` reads each field from the column of the same name,
// and `parts!` lets a struct be nested in another row's struct. `RecipientResults` is a mail's outcome for each recipient.
parts!(RecipientResults, StoredMail);
row!(RecipientResults {
    status,
    cause,
    delivery,
    bounce_type,
    recipients,
    not_owed
});

// Lists of these types are read from columns that contain JSON.
json_lists!(String, Vec<String>);

/// An item of `recipient_outcomes.sql`.
type StoredResult<'a> = (&'a str, &'a str, &'a str, Option<&'a str>, Option<&'a str>, u8, u8, u8);

impl Column for Vec<RecipientResult> {
    fn read(value: &libsql::Value) -> Option<Self> {
        let stored: Vec<StoredResult<'_>> = serde_json::from_str(text_of(value).unwrap_or("[]")).ok()?;
        let results = stored.into_iter().map(|result| {
            let (hash, status, cause, delivery, bounce_type, is_left_out, is_unclear, is_erased) = result;
            Some(RecipientResult {
                hash: hash.to_owned(),
                status: Status::of(status)?,
                cause: cause.to_owned(),
                delivery: delivery.and_then(EventKind::of),
                bounce_type: bounce_type.and_then(BounceType::of),
                is_left_out: is_left_out == 1,
                is_unclear: is_unclear == 1,
                is_erased: is_erased == 1,
            })
        });
        results.collect()
    }
}

/// A mail with its content. It has no `Debug`, because it is personal data.
#[derive(Clone, Default)]
#[derive_with(row)]
pub struct StoredMail {
    /// The mail's id.
    pub id: String,
    /// Its family.
    pub family: String,
    /// Its template, unless the app supplied the finished content.
    pub template: Option<String>,
    /// The version of the template with which it was last rendered.
    pub template_version: Option<String>,
    /// The number that an app raises to send a corrected version of the mail.
    pub revision: u32,
    /// The positions of the recipients who were left out when it was sent.
    pub left_out: Vec<usize>,
    /// From whom its content was hidden when it was stored. `Policy::hidden_from` adds what holds today.
    pub hidden_from: Option<HiddenFrom>,
    /// The content as JSON, unless it has been deleted. Lists read it without HTML and text.
    pub content: Option<String>,
}

/// Finds a mail whose Sealpost id, or whose message id at any provider, is one of `texts`.
pub async fn named_by(database: &impl Database, texts: &[String]) -> Result<Option<StoredMail>, DatabaseError> {
    let providers = provider::ALL.map(|provider| provider.name());
    let statement = query!("operate/named_mail", texts = json(&texts), providers = json(&providers));
    read_first(database, statement).await
}
