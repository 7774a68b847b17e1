//! Removes one person's data at their request, before its retention ends.

use serde::Serialize;

use super::operator_log::{Attribution, line};
use crate::db::transaction::TransactionBuilder;
use crate::ports::database::{Database, DatabaseError};

/// Who is meant.
#[derive(Clone, Copy, Debug)]
pub struct Person<'a> {
    /// The recipient's hash, as mails have it.
    pub recipient_hash: &'a str,
    /// The address, in lower case, as everything else has it.
    pub email: &'a str,
    /// The address in the form by which submissions are counted. Other people's addresses may have the same form.
    pub counted_as: &'a str,
    /// The hash of the team's address. Mails to the team name the sender of a form.
    pub team_hash: &'a str,
    /// Whether pledges and their forms stay, because accounts have to be kept for years.
    pub keeps_pledges: bool,
}

/// How much was removed, kind by kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[allow(missing_docs, reason = "the fields are the tables, documented in the migrations")]
pub struct Removed {
    pub letters: usize,
    pub attachments: usize,
    pub parked: usize,
    pub letterbox: usize,
    pub leads: usize,
    pub applications: usize,
    pub invitations: usize,
    pub pledges: usize,
    pub form_submissions: usize,
}

/// The result of forgetting a person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forgotten {
    /// What was removed.
    pub removed: Removed,
    /// Mails to this person that are open or need an operator. Their letters are kept.
    pub open: i64,
    /// The keys of the removed attachments in the file store. The caller deletes their objects.
    pub objects: Vec<String>,
}

/// Removes the content of finished mails, unreadable input, and the rows of the flows. The mails stay as ids, states
/// and times. The suppressions stay by hash, so that they still apply.
///
/// The operation can be repeated after a lost answer. It then removes what has arrived since.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` if program and schema do not fit.
pub async fn forget(
    database: &impl Database,
    person: Person<'_>,
    by: &Attribution<'_>,
) -> Result<Forgotten, DatabaseError> {
    let mut transaction = TransactionBuilder::write();
    let attachments = transaction.fetch(query!(
        "operate/forget_attachments",
        recipient_hash = person.recipient_hash,
        team_hash = person.team_hash,
        email = person.email
    ));
    transaction.add(query!(
        "operate/forget_secrets",
        recipient_hash = person.recipient_hash,
        team_hash = person.team_hash,
        email = person.email
    ));
    transaction.add(query!(
        "operate/forget_requests",
        recipient_hash = person.recipient_hash,
        team_hash = person.team_hash,
        email = person.email
    ));
    // The letters go last, because the statements above search the letters to the team.
    let letters = transaction.fetch(query!(
        "operate/forget_letters",
        recipient_hash = person.recipient_hash,
        team_hash = person.team_hash,
        email = person.email
    ));
    let parked = transaction.fetch(query!("operate/forget_parked", email = person.email, now = by.now));
    let letterbox = transaction.fetch(query!("operate/forget_letterbox", email = person.email, now = by.now));
    let leads = transaction.fetch(query!("operate/forget_lead", email = person.email));
    let invitations = transaction.fetch(query!("operate/forget_invitations", email = person.email));
    let applications = transaction.fetch(query!(
        "operate/forget_applications",
        email = person.email,
        counted_as = person.counted_as
    ));
    let pledges = transaction.fetch(query!(
        "operate/forget_pledges",
        email = person.email,
        counted_as = person.counted_as,
        keeps_pledges = person.keeps_pledges
    ));
    let form_submissions = transaction.fetch(query!(
        "operate/forget_forms",
        email = person.email,
        counted_as = person.counted_as,
        keeps_pledges = person.keeps_pledges
    ));
    let open = transaction.fetch(query!("operate/still_owed_to", recipient_hash = person.recipient_hash));
    transaction.add(line(by, "person_forgotten", person.recipient_hash, "forgotten"));
    let results = transaction.run(database).await?;
    let attachments: Vec<String> = results.all(&attachments)?;
    Ok(Forgotten {
        removed: Removed {
            letters: results.count(&letters)?,
            attachments: attachments.len(),
            parked: results.count(&parked)?,
            letterbox: results.count(&letterbox)?,
            leads: results.count(&leads)?,
            invitations: results.count(&invitations)?,
            applications: results.count(&applications)?,
            pledges: results.count(&pledges)?,
            form_submissions: results.count(&form_submissions)?,
        },
        open: results.first(&open)?.unwrap_or(0),
        objects: attachments.into_iter().filter(|key| !key.is_empty()).collect(),
    })
}
