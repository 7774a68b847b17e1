//! Applications, and what was decided about them. A decision and its mail are one transaction.

use super::forms::key_of;
use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::operate::cancel::call_off;
use crate::db::row::{row, words};
use crate::db::transaction::{TransactionBuilder, read_all, read_first};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard};

/// Refuses a decision about an application that has changed since it was read.
const NOT_AS_SEEN: Guard = Guard("application_not_as_seen");

/// What can be decided. The words are those of the column, and of the mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// An application. No `Debug`: it is personal data.
#[derive(Clone)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of applications, documented in the migrations"
)]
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
    /// Its place in the order of publication.
    pub mail_seq: Option<i64>,
    /// Where the mail of the last decision stands.
    pub status: Option<Status>,
    /// What became of it after it was accepted.
    pub delivery: Option<String>,
}

row!(Application {
    seq,
    id,
    email,
    name,
    programme,
    message,
    received_at,
    decision,
    round,
    decided_at,
    outbox_id,
    mail_seq,
    status,
    delivery,
});

impl Application {
    /// The mail of the last decision: its row, place and state.
    pub fn mail(&self) -> Option<(String, i64, Status)> {
        Some((self.outbox_id.clone()?, self.mail_seq?, self.status?))
    }
}

/// "Which application is this?"
///
/// # Errors
/// [`DatabaseError`].
pub async fn application(database: &impl Database, id: &str) -> Result<Option<Application>, DatabaseError> {
    let statement = query!("extras/application", id = id);
    read_first(database, statement).await
}

/// "Who has applied?" The newest first, those before `before`; only those that wait for a decision where `open`.
///
/// # Errors
/// [`DatabaseError`].
pub async fn list(
    database: &impl Database,
    open: bool,
    before: i64,
    rows_max: i64,
) -> Result<Vec<Application>, DatabaseError> {
    let statement = if open {
        query!("extras/open_applications", before = before, rows_max = rows_max)
    } else {
        query!("extras/applications", before = before, rows_max = rows_max)
    };
    read_all(database, statement).await
}

/// What became of a decision.
#[derive(Clone, Debug)]
pub enum Decided {
    /// It stands, and its mail is owed.
    Committed(RecordedIntent),
    /// The application is no longer as it was read. Nothing was written.
    Changed,
}

/// "This is decided, and this mail is owed for it." `seen`: the application as it was read. The mail of a decision that this
/// one takes back is called off where it still waits, as its producer could, and where it is being sent, should that fail.
///
/// Never repeated after a lost answer: whoever decides is told, and repeats it themselves. A lock that could not be had is
/// tried again, since nothing ran.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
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
        query!("extras/application_not_as_seen", id = &seen.id, round = seen.round),
    );
    let recording = Recording::new(intents, now, Options::default());
    recording.insert(&mut transaction);
    if let Some(before) = &seen.outbox_id {
        call_off(&mut transaction, before, now);
    }
    transaction.add(query!(
        "extras/decide",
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
