//! Reads people's applications to a programme, and stores decisions about them. A decision and the mail that announces
//! it are written in one transaction, so neither can exist without the other.

use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::operate::cancel::cancel_replaced_mail;
use crate::db::row::{derive_with, row, words};
use crate::db::transaction::{TransactionBuilder, read_all, read_first};
use crate::mail::status::Status;
use crate::mail::string_enum::string_enum;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard};

/// Refuses a decision about an application that has changed since it was read.
const CHANGED_SINCE_READ: Guard = Guard("application_not_as_seen");

string_enum! {
    /// The decision on an application. The same names are used in the database and in the mail's data.
    #[cfg_attr(
        feature = "schemas",
        derive(schemars::JsonSchema),
        schemars(rename_all = "snake_case", description = "")
    )]
    pub enum Decision {
        /// The applicant gets a place.
        Accepted = "accepted",
        /// The applicant gets no place.
        Declined = "declined",
        /// The applicant may get a place later.
        Waitlisted = "waitlisted",
    }
}
// Lets a database column be read as a `Decision`, through `of`.
words!(Decision);

/// An application. It has no `Debug`, because it is personal data.
#[derive_with(row)]
pub struct Application {
    /// The sequence number, which is the cursor for listing.
    pub seq: i64,
    /// Its id, which is that of the form submission.
    pub id: String,
    /// The applicant's address, in lower case.
    pub email: String,
    /// The applicant's name.
    pub name: String,
    /// The programme that they apply for.
    pub programme: String,
    /// Their covering message.
    pub message: Option<String>,
    /// When it arrived (Unix ms).
    pub received_at: i64,
    /// The last decision.
    pub decision: Option<Decision>,
    /// The number of decisions so far, which reveals a concurrent change.
    pub round: u32,
    /// When the last decision was made (Unix ms).
    pub decided_at: Option<i64>,
    /// The id of the last decision's mail.
    pub outbox_id: Option<String>,
    /// The sequence number of the last decision's mail.
    pub mail_seq: Option<i64>,
    /// The state of the last decision's mail.
    pub status: Option<Status>,
    /// That mail's delivery result, such as `delivered` or `bounced`.
    pub delivery: Option<String>,
}

/// Reads one application.
pub async fn application(database: &impl Database, id: &str) -> Result<Option<Application>, DatabaseError> {
    read_first(database, query!("flows/application", id)).await
}

/// Which applications are listed.
pub enum Listed {
    /// Decided or not.
    All,
    /// Only undecided ones.
    Open,
}

/// Lists applications before the sequence number `before`, the newest first.
pub async fn list(
    database: &impl Database,
    listed: Listed,
    before: i64,
    rows_max: i64,
) -> Result<Vec<Application>, DatabaseError> {
    let statement = match listed {
        Listed::Open => query!("flows/open_applications", before, rows_max),
        Listed::All => query!("flows/applications", before, rows_max),
    };
    read_all(database, statement).await
}

/// Stores a decision together with its mail (`intent`). Returns `None` and writes nothing if the application has
/// changed since it was read as `seen`.
///
/// The mail of an earlier decision is canceled if it is still waiting. If it is being sent, it is canceled should that
/// attempt fail.
///
/// If the database's response is lost, the error is returned and the app repeats its request. The transaction is
/// retried automatically only if the database was locked, because nothing ran then.
pub async fn decide(
    database: &impl Database,
    seen: &Application,
    decision: Decision,
    intent: &NewIntent,
    now: Millis,
) -> Result<Option<RecordedIntent>, DatabaseError> {
    let intents = core::slice::from_ref(intent);
    let mut transaction = TransactionBuilder::write();
    transaction.guard(
        CHANGED_SINCE_READ,
        query!("flows/application_not_as_seen", id = &seen.id, round = seen.round),
    );
    // `Recording` adds the statements that insert the mail. Its `commit` below runs the whole transaction.
    let recording = Recording::new(intents, now, Options::default());
    recording.insert(&mut transaction);
    if let Some(previous_mail_id) = &seen.outbox_id {
        cancel_replaced_mail(&mut transaction, previous_mail_id, now);
    }
    transaction.add(query!(
        "flows/decide",
        id = &seen.id,
        decision = decision.as_str(),
        now,
        key = intent.key()
    ));
    match recording.commit(transaction, database).await {
        Ok((mails, _)) => mails.into_iter().next().map(Some).ok_or(DatabaseError::Shape),
        Err(error) if error.refused_by() == Some(CHANGED_SINCE_READ) => Ok(None),
        Err(error) => Err(error),
    }
}
