//! Checks whether an app recorded a given mail, and through which API.

use crate::db::query::json;
use crate::db::transaction::read_first;
use crate::ports::database::{Database, DatabaseError};

/// The API through which a mail was recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// Through Sealpost's own API: a request to send, a replayed backlog, or a built-in flow such as a web form.
    Intents,
    /// Through the Resend-compatible API, `/emails`.
    Emails,
}

/// Returns `None` unless an app with one of these names recorded the mail. The result never changes, so it may be read
/// before the transaction that relies on it.
pub async fn origin(database: &impl Database, id: &str, names: &[String]) -> Result<Option<Origin>, DatabaseError> {
    let via_emails: Option<bool> = read_first(database, query!("intake/origin", id, names = json(&names))).await?;
    Ok(via_emails.map(|via_emails| if via_emails { Origin::Emails } else { Origin::Intents }))
}
