//! Tells whether a mail is an app's own.

use crate::db::query::json;
use crate::db::transaction::read_first;
use crate::ports::database::{Database, DatabaseError};

/// The way by which an app recorded a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// As an intent, a replay or a flow.
    Intents,
    /// Through Resend's API.
    Emails,
}

/// How the app with these names recorded the mail; `None` if it did not. That never changes, so it may be read before the transaction that relies on it.
pub async fn origin(database: &impl Database, id: &str, names: &[String]) -> Result<Option<Origin>, DatabaseError> {
    let via_emails: Option<bool> = read_first(database, query!("intake/origin", id = id, names = json(&names))).await?;
    Ok(via_emails.map(|via_emails| if via_emails { Origin::Emails } else { Origin::Intents }))
}
