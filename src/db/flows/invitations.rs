//! Stores and reads invitations of people to a programme: anything that an app lets them join, such as a course. Each
//! invitation is written in the same transaction as its mail.
//!
//! An invitation's id is a hash of programme and address, so inviting the same person twice gives the same id. But an
//! app that keeps its mails apart from other apps' has a *namespace*: the programme `beta` of the app `shop` is hashed
//! as `shop/beta`. If `shop` is renamed and invites Ann again, the id differs, and she would get a second mail.
//!
//! In that case [`invite`] writes nothing. The caller then gets her old id from [`ids_in_use`], and tries again with
//! it.

use serde::Serialize;

use crate::db::intake::former::owners;
use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::query::json;
use crate::db::row::{derive_with, row};
use crate::db::transaction::{read_all, read_first};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard};

/// Aborts the transaction if a person is already invited under the id of a former namespace.
const UNDER_OTHER_ID: Guard = Guard("invited_under_other_id");

/// A person to invite. It has no `Debug`, because it is personal data.
#[derive(Serialize)]
pub struct Invited {
    /// A keyed hash of programme and address.
    pub id: String,
    /// In lower case.
    pub email: String,
    /// The name, if it is known.
    pub name: Option<String>,
    /// The deduplication key of the invitation's mail.
    pub key: String,
    /// The invitation's id and keys in each of the app's former namespaces.
    pub former: Vec<FormerInvitation>,
}

/// An invitation's id and keys in a namespace that the app used earlier.
#[derive(Clone, Serialize)]
pub struct FormerInvitation {
    /// See [`Invited::id`].
    pub id: String,
    /// The deduplication keys of its mails.
    pub keys: Vec<String>,
}

/// The programme, and who invites to it.
#[derive(Clone, Copy)]
pub struct Programme<'a> {
    /// The programme's id as the app sent it.
    pub id: &'a str,
    /// The programme's id within the app's namespace, which is what is stored.
    pub scoped_id: &'a str,
    /// Its name.
    pub name: &'a str,
    /// Who invites.
    pub inviter: &'a str,
}

/// Stores invitations with the requests for their mails (`intents`), and returns the mails in the same order.
///
/// A person who is already invited keeps that invitation and gets no second mail, unless the app asks for one by
/// raising the intent's `revision`. Returns `None` and writes nothing if somebody is invited under another id.
///
/// Safe to retry: only missing rows are inserted.
pub async fn invite(
    database: &impl Database,
    programme: Programme<'_>,
    invited: &[Invited],
    intents: &[NewIntent],
    now: Millis,
) -> Result<Option<Vec<RecordedIntent>>, DatabaseError> {
    // `Recording` supplies the statements that insert the mails. No check for changed content is added, because person
    // and programme alone identify an invitation.
    let recording = Recording::new(intents, now, Options::default());
    let mut transaction = recording.begin();
    // `owners` supplies the app names by which the SQL tells the calling app's mails from those of other apps.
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
        programme_id = programme.scoped_id,
        programme = programme.name,
        inviter = programme.inviter,
        now
    ));
    match recording.commit(transaction, database).await {
        Ok((mails, _)) => Ok(Some(mails)),
        Err(error) if error.refused_by() == Some(UNDER_OTHER_ID) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Returns the id to use for each person's invitation. It differs from the one in `invited` if the app invited them in
/// a former namespace.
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
#[derive_with(row)]
pub struct Invitation {
    /// The sequence number, which is the cursor for listing.
    pub seq: i64,
    /// See [`Invited::id`].
    pub id: String,
    /// The programme's name.
    pub programme: String,
    /// The invited person's address, in lower case.
    pub email: String,
    /// Their name, if it is known.
    pub name: Option<String>,
    /// Who has invited them.
    pub inviter_name: String,
    /// When they were invited (Unix ms).
    pub invited_at: i64,
    /// The id of the invitation's mail.
    pub outbox_id: String,
    /// How far sending that mail has got.
    pub status: Status,
    /// The result that the provider has reported for it, such as `delivered` or `bounced`.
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
    let statement = query!("flows/invitations", programme_id, before, rows_max);
    read_all(database, statement).await
}

/// Reads one invitation, for the page behind its link. If `isolated_caller` lists an app's names, other apps'
/// invitations are not found.
pub async fn invitation(
    database: &impl Database,
    id: &str,
    isolated_caller: Option<&[String]>,
) -> Result<Option<Invitation>, DatabaseError> {
    let statement = query!("flows/invitation", id, isolated_caller = json(&isolated_caller));
    read_first(database, statement).await
}
