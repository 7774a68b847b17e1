//! Applications, and what was decided about them. A decision and its mail are one transaction.

use super::forms::key_of;
use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::operate::cancel::call_off;
use crate::db::row::{derive_with, row, words};
use crate::db::transaction::{TransactionBuilder, read_all, read_first};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard};

/// Refuses a decision about an application that has changed since it was read.
const NOT_AS_SEEN: Guard = Guard("application_not_as_seen");

/// What can be decided. The words are those of the column, and of the mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(
    feature = "schemas",
    derive(schemars::JsonSchema),
    schemars(rename_all = "snake_case", description = "")
)]
pub enum Decision {
    /// There is a place.
    Accepted,
    /// There is none.
    Declined,
    /// There may be one later.
    Waitlisted,
}

impl Decision {
    /// The decision of this name.
    pub fn of(text: &str) -> Option<Self> {
        match text {
            "accepted" => Some(Self::Accepted),
            "declined" => Some(Self::Declined),
            "waitlisted" => Some(Self::Waitlisted),
            _ => None,
        }
    }

    /// Its name.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Accepted => "accepted",
            Self::Declined => "declined",
            Self::Waitlisted => "waitlisted",
        }
    }
}
words!(Decision);

/// An application. It has no `Debug`, because it is personal data.
#[derive(Clone)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of applications, documented in the migrations"
)]
#[derive_with(row)]
pub struct Application {
    pub seq: i64,
    pub id: String,
    pub email: String,
    pub name: String,
    pub programme: String,
    pub message: Option<String>,
    pub received_at: i64,
    pub decision: Option<Decision>,
    pub round: u32,
    pub decided_at: Option<i64>,
    pub outbox_id: Option<String>,
    /// That mail's sequence number.
    pub mail_seq: Option<i64>,
    /// The state of the last decision's mail.
    pub status: Option<Status>,
    /// What became of it after it was accepted.
    pub delivery: Option<String>,
}

impl Application {
    /// The last decision's mail: its id, sequence number and state.
    pub fn mail(&self) -> Option<(String, i64, Status)> {
        Some((self.outbox_id.clone()?, self.mail_seq?, self.status?))
    }
}

/// Reads one application.
pub async fn application(database: &impl Database, id: &str) -> Result<Option<Application>, DatabaseError> {
    let statement = query!("flows/application", id = id);
    read_first(database, statement).await
}

/// Which applications are listed.
#[derive(Clone, Copy, Debug)]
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
        Listed::Open => query!("flows/open_applications", before = before, rows_max = rows_max),
        Listed::All => query!("flows/applications", before = before, rows_max = rows_max),
    };
    read_all(database, statement).await
}

/// What became of a decision.
#[derive(Clone, Debug)]
pub enum Decided {
    /// The decision is stored, and its mail is recorded.
    Committed(RecordedIntent),
    /// The application is no longer as it was read. Nothing was written.
    Changed,
}

/// Stores a decision together with its mail. `seen` is the application as it was read. The mail of an earlier decision
/// is canceled if it still waits. If it is being sent, it is canceled should that attempt fail.
///
/// Not repeated after a lost response: the caller is told, and repeats it. It is repeated if the lock could not be had,
/// since nothing ran.
pub async fn decide(
    database: &impl Database,
    seen: &Application,
    decision: Decision,
    intent: &NewIntent,
    now: Millis,
) -> Result<Decided, DatabaseError> {
    let intents = core::slice::from_ref(intent);
    let mut transaction = TransactionBuilder::write();
    transaction.guard(
        NOT_AS_SEEN,
        query!("flows/application_not_as_seen", id = &seen.id, round = seen.round),
    );
    let recording = Recording::new(intents, now, Options::default());
    recording.insert(&mut transaction);
    if let Some(before) = &seen.outbox_id {
        call_off(&mut transaction, before, now);
    }
    transaction.add(query!(
        "flows/decide",
        id = &seen.id,
        decision = decision.as_str(),
        now = now,
        key = key_of(intents)
    ));
    match recording.commit(transaction, database).await {
        Ok((mails, _)) => mails
            .into_iter()
            .next()
            .map(Decided::Committed)
            .ok_or(DatabaseError::Shape),
        Err(error) if error.refused_by() == Some(NOT_AS_SEEN) => Ok(Decided::Changed),
        Err(error) => Err(error),
    }
}
