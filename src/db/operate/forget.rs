//! One person's personal data, removed at that person's request before its time.

use serde::Serialize;

use super::operator_log::{Attribution, line};
use crate::db::guard::{guarded, schema_guard};
use crate::db::row::{row, rows_at};
use crate::ports::database::{Database, DatabaseError, Rows, Transaction};

/// Who is meant.
#[derive(Clone, Copy, Debug)]
pub struct Person<'a> {
    /// The recipient's hash, as mails have it.
    pub recipient_hash: &'a str,
    /// The address, in lower case, as everything else has it.
    pub email: &'a str,
    /// The address as forms are counted by: other people may have the same.
    pub counted_as: &'a str,
    /// The hash of the team's address: mails to it say who sent a form.
    pub team_hash: &'a str,
    /// Whether pledges stay, with the forms that they came by: books are kept for years.
    pub keeps_pledges: bool,
}

/// How much was removed, kind by kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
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

/// What an order came to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Forgotten {
    /// What was removed.
    pub removed: Removed,
    /// Mails to this person that are still owed, being sent, or to be decided about: their letters are still there.
    pub open: i64,
}

/// "Forget this person." What was said in mails that are over, what nobody understood, and the app's own rows. The mails
/// themselves stay as ids, states and times, and the suppressions by hash, so that nobody writes to them again.
///
/// An order whose answer was lost is given again: it finds what has come since.
///
/// # Errors
/// [`DatabaseError`]; `SchemaMismatch` where program and schema do not fit.
pub async fn forget(
    database: &impl Database,
    person: Person<'_>,
    order: &Attribution<'_>,
) -> Result<Forgotten, DatabaseError> {
    struct Open {
        open: i64,
    }
    row!(Open { open });
    let results = database
        .run(Transaction::write(vec![
            schema_guard(),
            query!(
                "operate/forget_attachments",
                recipient_hash = person.recipient_hash,
                team_hash = person.team_hash,
                email = person.email
            ),
            query!(
                "operate/forget_secrets",
                recipient_hash = person.recipient_hash,
                team_hash = person.team_hash,
                email = person.email
            ),
            query!(
                "operate/forget_requests",
                recipient_hash = person.recipient_hash,
                team_hash = person.team_hash,
                email = person.email
            ),
            // The last one: the letters to the team tell which they are.
            query!(
                "operate/forget_letters",
                recipient_hash = person.recipient_hash,
                team_hash = person.team_hash,
                email = person.email
            ),
            query!("operate/forget_parked", email = person.email, now = order.now),
            query!("operate/forget_letterbox", email = person.email, now = order.now),
            query!("operate/forget_lead", email = person.email),
            query!("operate/forget_invitations", email = person.email),
            query!(
                "operate/forget_applications",
                email = person.email,
                counted_as = person.counted_as
            ),
            query!(
                "operate/forget_pledges",
                email = person.email,
                counted_as = person.counted_as,
                keeps_pledges = person.keeps_pledges
            ),
            query!(
                "operate/forget_forms",
                email = person.email,
                counted_as = person.counted_as,
                keeps_pledges = person.keeps_pledges
            ),
            query!("operate/still_owed_to", recipient_hash = person.recipient_hash),
            line(order, "person_forgotten", person.recipient_hash, "forgotten"),
        ]))
        .await
        .map_err(guarded)?;
    let count = |at: usize| results.get(at).map_or(0, |rows: &Rows| rows.rows.len());
    Ok(Forgotten {
        removed: Removed {
            letters: count(4),
            attachments: count(1),
            parked: count(5),
            letterbox: count(6),
            leads: count(7),
            invitations: count(8),
            applications: count(9),
            pledges: count(10),
            form_submissions: count(11),
        },
        open: rows_at::<Open>(&results, 12)?.first().map_or(0, |row| row.open),
    })
}
