//! Invitations to a programme, each written with its mail.

use serde::Serialize;

use crate::db::intake::former::owners;
use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{read_all, read_first};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard};

/// Refuses an invitation for a colleague who has one under another id.
const UNDER_OTHER_ID: Guard = Guard("invited_under_other_id");

/// One colleague who is invited. It has no `Debug`, because it is personal data.
#[derive(Clone, Serialize)]
pub struct Invited {
    /// A keyed hash of programme and address.
    pub id: String,
    /// In lower case.
    pub email: String,
    /// The name, if it is known.
    pub name: Option<String>,
    /// The business key of the mail.
    pub key: String,
    /// What the invitation would be in each former key space of the caller.
    pub former: Vec<FormerInvitation>,
}

/// The hashes that an invitation has if its app had another name or rule when it was made.
#[derive(Clone, Debug, Serialize)]
pub struct FormerInvitation {
    /// See [`Invited::id`].
    pub id: String,
    /// The business keys of its mails.
    pub keys: Vec<String>,
}

/// The programme, and who invites to it.
#[derive(Clone, Copy, Debug)]
pub struct Programme<'a> {
    /// The app's id of it.
    pub id: &'a str,
    /// The same in the caller's key space.
    pub own_id: &'a str,
    /// Its name.
    pub name: &'a str,
    /// Who invites.
    pub inviter: &'a str,
}

/// Stores invitations with their mails. Somebody who is invited already keeps that invitation and gets no second mail,
/// unless the intent has a higher revision. Returns the mails in the order of `intents`; `None`, and writes nothing,
/// if somebody has an invitation under another id (see [`ids_in_use`]).
///
/// Repeatable: rows are inserted only where they are not there yet.
pub async fn invite(
    database: &impl Database,
    programme: Programme<'_>,
    invited: &[Invited],
    intents: &[NewIntent],
    now: Millis,
) -> Result<Option<Vec<RecordedIntent>>, DatabaseError> {
    // An invitation is one person and one programme, so no other meaning can contradict it.
    let recording = Recording::new(intents, now, Options::default());
    let mut transaction = recording.begin();
    transaction.guard(
        UNDER_OTHER_ID,
        query!(
            "flows/invited_under_other_id",
            invited = json(&invited),
            programme_id = programme.id,
            programme = programme.name,
            owners = owners(intents)
        ),
    );
    recording.insert(&mut transaction);
    transaction.add(query!(
        "flows/invite",
        invited = json(&invited),
        programme_id = programme.own_id,
        programme = programme.name,
        inviter = programme.inviter,
        now = now
    ));
    match recording.commit(transaction, database).await {
        Ok((mails, _)) => Ok(Some(mails)),
        Err(error) if error.refused_by() == Some(UNDER_OTHER_ID) => Ok(None),
        Err(error) => Err(error),
    }
}

/// The id of each colleague's invitation. It differs from the one in `invited` if the app had another name or rule when it
/// invited them.
pub async fn ids_in_use(
    database: &impl Database,
    programme: Programme<'_>,
    invited: &[Invited],
    intents: &[NewIntent],
) -> Result<Vec<String>, DatabaseError> {
    let statement = query!(
        "flows/earlier_invitations",
        invited = json(&invited),
        programme_id = programme.id,
        programme = programme.name,
        owners = owners(intents)
    );
    read_all(database, statement).await
}

/// An invitation with its mail. It has no `Debug`, because it is personal data.
#[derive(Clone)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of invitations, documented in the migrations"
)]
#[derive_with(row)]
pub struct Invitation {
    pub seq: i64,
    pub id: String,
    pub programme: String,
    pub email: String,
    pub name: Option<String>,
    pub inviter_name: String,
    pub invited_at: i64,
    pub outbox_id: String,
    pub status: Status,
    pub delivery: Option<String>,
}

/// Lists a programme's invitations before the sequence number `before`, the newest first, with the states of their
/// mails.
pub async fn list(
    database: &impl Database,
    programme_id: &str,
    before: i64,
    rows_max: i64,
) -> Result<Vec<Invitation>, DatabaseError> {
    let statement = query!(
        "flows/invitations",
        programme_id = programme_id,
        before = before,
        rows_max = rows_max
    );
    read_all(database, statement).await
}

/// Reads one invitation, for the page behind its link. With an `owner`, only one that this app made.
pub async fn invitation(
    database: &impl Database,
    id: &str,
    owner: Option<&[String]>,
) -> Result<Option<Invitation>, DatabaseError> {
    let statement = query!("flows/invitation", id = id, owner = json(&owner));
    read_first(database, statement).await
}
