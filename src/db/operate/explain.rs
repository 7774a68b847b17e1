//! What the database has about one mail, for its explanation.

use super::inspect::{AttemptRow, IntentRow, attempts_of, intent_of};
use crate::db::facts::Facts;
use crate::db::query::json;
use crate::db::transaction::TransactionBuilder;
use crate::mail::facts::{Conditions, Mail, Program};
use crate::mail::wait::Wait;
use crate::ports::database::{Database, DatabaseError};

/// What is known of one mail.
#[derive(Clone, Debug)]
pub struct Known<'a> {
    /// The mail.
    pub mail: Mail,
    /// What decides its next step, apart from its own row.
    pub conditions: Conditions<'a>,
    /// Its row, as it is shown.
    pub row: IntentRow,
    /// Every call that was planned for it.
    pub attempts: Vec<AttemptRow>,
    /// Its letter, if it is a dead letter.
    pub content: Option<String>,
    /// The cause for which it last waited, if it has expired.
    pub last_wait: Option<String>,
}

/// Reads a mail, what decides its next step, and its attempts. `None` if there is no such mail.
pub async fn known<'a>(
    database: &impl Database,
    id: &str,
    program: Program<'a>,
) -> Result<Option<Known<'a>>, DatabaseError> {
    let mut transaction = TransactionBuilder::read();
    let facts = Facts::fetch(&mut transaction, &[id], None);
    let attempts = transaction.fetch(attempts_of(id));
    let row = transaction.fetch(intent_of(id));
    let content = transaction.fetch(query!("operate/dead_letter_text", id = id));
    let last_wait = transaction.fetch(query!(
        "operate/last_wait",
        id = id,
        causes = json(&Wait::causes(|_| true))
    ));
    let results = transaction.run(database).await?;
    let (mails, conditions) = facts.read(&results, program)?;
    let Some(mail) = mails.into_iter().next() else {
        return Ok(None);
    };
    Ok(Some(Known {
        mail,
        conditions,
        row: results.one(&row)?,
        attempts: results.all(&attempts)?,
        content: results.first(&content)?,
        last_wait: results.first(&last_wait)?,
    }))
}
