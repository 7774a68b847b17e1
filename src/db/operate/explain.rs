//! Reads the data for `sealpost explain`, which shows an operator why a mail has not been sent and what happens next.

use super::inspect::{AttemptRow, IntentRow, attempts_of, intent_of};
use crate::db::facts::FactsHandle;
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::facts::{Conditions, Mail, SendSettings};
use crate::mail::wait::Wait;
use crate::ports::database::{Database, DatabaseError};

/// The data from which a mail's explanation is built.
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
}

/// Reads all of that data in one transaction. `settings` holds the Worker's settings. Returns `None` if there is no
/// such mail.
pub async fn explanation_data<'a>(
    database: &impl Database,
    id: &str,
    settings: SendSettings<'a>,
) -> Result<Option<ExplanationData<'a>>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    // Read the mail, pauses and suppressions as a sending Worker does, but by id, without claiming (locking) the mail.
    let claim_token = None;
    let facts = FactsHandle::fetch(&mut transaction, &[id], claim_token);
    let attempts = transaction.fetch(attempts_of(id));
    let row = transaction.fetch(intent_of(id));
    let content = transaction.fetch(query!("operate/dead_letter_text", id));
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
    }))
}
