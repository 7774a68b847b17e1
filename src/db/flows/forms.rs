//! Submitted forms. A form, its business rows and its mails are written in one transaction.

use libsql::Value;

use crate::db::intake::former::owners;
use crate::db::intake::record::{NewIntent, Options, RecordedIntent, Recording};
use crate::db::query::json;
use crate::db::transaction::read_first;
use crate::mail::message::address::Address;
use crate::mail::time::Millis;
use crate::ports::database::{Database, DatabaseError, Guard, Statement};

/// Refuses another form under a known id.
const OTHER_SUBMISSION: Guard = Guard("other_submission");
/// Refuses a form whose address has reached [`HOURLY_MAX`].
const TOO_MANY: Guard = Guard("too_many_forms");

/// A form that was sent.
#[derive(Clone, Copy, Debug)]
pub struct Submission<'a> {
    /// The id that the page gave it. The same id twice is a double click.
    pub id: &'a str,
    /// The address in it.
    pub email: &'a Address,
    /// The sender's name.
    pub name: &'a str,
    /// JSON: what was sent.
    pub fields: &'a str,
    /// Random, one for each request.
    pub request: &'a str,
}

/// What a form becomes.
#[derive(Clone, Copy, Debug)]
pub enum Fact<'a> {
    /// Somebody wants to see a demo.
    Lead {
        /// Where they work.
        organisation: Option<&'a str>,
        /// How to call them.
        phone: Option<&'a str>,
    },
    /// Somebody wants to take part.
    Application {
        /// In what.
        programme: &'a str,
        /// Why.
        message: Option<&'a str>,
    },
    /// Somebody promises money.
    Pledge {
        /// Decimal digits and perhaps a point.
        amount: &'a str,
        /// ISO 4217.
        currency: &'a str,
        /// Whom it is for.
        beneficiary: &'a str,
    },
}

/// What became of a form.
#[derive(Clone, Debug)]
pub enum Submitted {
    /// It is recorded, with its mails.
    Committed {
        /// Whether it was recorded before.
        duplicate: bool,
        /// In the order of the intents.
        mails: Vec<RecordedIntent>,
    },
    /// The id is known with another form, or with other fields. Nothing was written.
    OtherFingerprint,
    /// So many recent forms name this address that somebody may be flooding it. Nothing was written.
    TooMany,
}

/// Records a form with its business rows and mails. A known form changes nothing. `anybodys_keys` has, for each
/// intent, the keys under which another sender of the form would have recorded it. The first intent is the mail to
/// the address in the form.
///
/// Repeatable: business rows are written only where the submission is not there yet, intents where their key is not.
pub async fn submit(
    database: &impl Database,
    submission: &Submission<'_>,
    fact: &Fact<'_>,
    intents: &[NewIntent],
    anybodys_keys: &[Vec<String>],
    now: Millis,
) -> Result<Submitted, DatabaseError> {
    let form = match fact {
        Fact::Lead { .. } => "demo_request",
        Fact::Application { .. } => "application",
        Fact::Pledge { .. } => "pledge",
    };
    let id = submission.id;
    // Only mails can flood somebody, so a form without mails has no limit.
    let forms_max = if intents.is_empty() { i64::MAX } else { HOURLY_MAX };
    // Spellings and tags of one address count as one person.
    let person = submission.email.counted_as();
    let recording = Recording::new(intents, now, Options::default());
    let mut transaction = recording.begin();
    transaction.guard(
        OTHER_SUBMISSION,
        query!(
            "flows/other_submission",
            id = id,
            form = form,
            fields = submission.fields
        ),
    );
    transaction.guard(
        TOO_MANY,
        query!(
            "flows/too_many_forms",
            id = id,
            email = &person,
            since = now.get().saturating_sub(HOUR_MS),
            most = forms_max
        ),
    );
    let mails = intents.iter().zip(anybodys_keys).map(|(intent, anybodys)| {
        serde_json::json!({
            "key": intent.key(),
            "secret_id": intent.fingerprint_secret_id,
            "recipient_hash": intent.recipient_hash,
            "anybodys": anybodys,
        })
    });
    transaction.add(query!(
        "flows/claim_form_keys",
        id = id,
        mails = json(&mails.collect::<Vec<_>>()),
        owners = owners(intents)
    ));
    recording.insert(&mut transaction);
    // The lead comes before the submission, because its statement asks whether the submission is new.
    transaction.add(lead(submission, fact, now));
    transaction.add(query!(
        "flows/submission",
        id = id,
        form = form,
        email = &person,
        fields = submission.fields,
        now = now,
        request = submission.request
    ));
    let duplicate = transaction.fetch(query!("flows/submission_seen", id = id, request = submission.request));
    if let Some(row) = row_of(submission, fact, intents, now) {
        transaction.add(row);
    }
    match recording.commit(transaction, database).await {
        Ok((mails, results)) => Ok(Submitted::Committed {
            duplicate: results.first(&duplicate)?.unwrap_or(false),
            mails,
        }),
        Err(error) if error.refused_by() == Some(OTHER_SUBMISSION) => Ok(Submitted::OtherFingerprint),
        Err(error) if error.refused_by() == Some(TOO_MANY) => Ok(Submitted::TooMany),
        Err(error) => Err(error),
    }
}

/// Whether a form was recorded under this id.
pub async fn is_recorded(database: &impl Database, id: &str) -> Result<bool, DatabaseError> {
    Ok(read_first::<()>(database, query!("flows/submission_of", id = id))
        .await?
        .is_some())
}

/// The period in which forms are counted, in ms.
const HOUR_MS: i64 = 3_600_000;

/// How many forms with mails may name one address in that period, whoever submits them. It is more than one person
/// needs, and too few to flood somebody.
const HOURLY_MAX: i64 = 5;

/// Only demo requests make leads; for the others this writes nothing.
fn lead(submission: &Submission<'_>, fact: &Fact<'_>, now: Millis) -> Statement {
    let (is_lead, organisation, phone) = match fact {
        Fact::Lead { organisation, phone } => (true, *organisation, *phone),
        Fact::Application { .. } | Fact::Pledge { .. } => (false, None, None),
    };
    query!(
        "flows/lead",
        email = submission.email.hash_input(),
        name = submission.name,
        organisation = organisation,
        phone = phone,
        now = now,
        id = submission.id,
        is_lead = is_lead
    )
}

/// The statement that stores the form's application or pledge.
fn row_of(submission: &Submission<'_>, fact: &Fact<'_>, intents: &[NewIntent], now: Millis) -> Option<Statement> {
    let (id, email, name) = (submission.id, submission.email.hash_input(), submission.name);
    match fact {
        Fact::Lead { .. } => None,
        Fact::Application { programme, message } => Some(query!(
            "flows/apply",
            id = id,
            email = email,
            name = name,
            now = now,
            programme = *programme,
            message = *message
        )),
        Fact::Pledge {
            amount,
            currency,
            beneficiary,
        } => Some(query!(
            "flows/pledge",
            id = id,
            email = email,
            name = name,
            now = now,
            amount = *amount,
            currency = *currency,
            beneficiary = *beneficiary,
            key = key_of(intents)
        )),
    }
}

/// The business key of the only intent.
pub(in crate::db) fn key_of(intents: &[NewIntent]) -> Value {
    intents
        .first()
        .map_or(Value::Null, |intent| Value::Text(intent.key().to_owned()))
}
