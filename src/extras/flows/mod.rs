//! Flows: each records an app's business rows and their mails in one transaction.
//!
//! IO steps of every flow, and what a crash right after each leaves behind:
//!
//! 1. *Record* (one transaction): the business rows, and the intents with keys and letters. After a crash the page sends the same
//!    form again, which changes nothing and gets the same answer; the relay publishes.
//! 2. *Answer*; then *publish*, as after an intake (see [`crate::pipeline::publish`]).
//!
//! Only a decision about an application reads first, because the application holds its mail's recipient.
//!
//! A flow validates its whole input. Text that goes to an address which the sender merely names is kept short, on one line and
//! without links, so that a public form cannot be used to write to strangers.

pub mod applications;
pub mod demo_requests;
pub mod invitations;
mod links;
mod money;
pub mod pledges;
pub mod renewals;
#[cfg(feature = "schemas")]
pub(crate) mod schema;
mod text;

use serde::Serialize;
use serde_json::Value;

use crate::config::Config;
use crate::db::extras::forms::{Fact, Submission, Submitted, submit};
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::Reservation;
use crate::mail::codes::RefusalCode;
use crate::mail::intent::{Intent, IntentRequest};
use crate::mail::problem::{Problem, Problems};
use crate::mail::time::Millis;
use crate::pipeline::intake::{
    AcceptedIntent, Families, IntakeError, build_answer, new_intents_of_form, refuse_unless_known,
};
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// A mail that a flow owes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema))]
pub struct OwedMail {
    /// Its family.
    pub family: String,
    /// As for an intake.
    #[serde(flatten)]
    pub receipt: AcceptedIntent,
}

/// The result of a form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Done {
    /// The id that the page gave the form.
    pub id: String,
    /// Whether it was recorded before.
    pub duplicate: bool,
    /// The mails that it owes.
    pub mails: Vec<OwedMail>,
    /// To be published after the answer.
    pub to_publish: Vec<Reservation>,
}

fn refused(problem: Problem) -> IntakeError {
    IntakeError::Request(problem)
}

/// Returns the parsed value, or all errors.
fn checked<T>(read: Option<T>, problems: Problems) -> Result<T, IntakeError> {
    problems.into_result(RefusalCode::FormInvalid).map_err(refused)?;
    // Every missing value has added an error, so `read` is set here.
    read.ok_or_else(|| refused(Problem::new(RefusalCode::FormInvalid)))
}

/// Intents that the program itself writes; they pass the same checks as a caller's.
fn intents_of<W: World>(world: &W, config: &Config, drafts: &[Value]) -> Result<Vec<Intent>, IntakeError> {
    let families = Families::of(world, config);
    drafts
        .iter()
        .map(|draft| IntentRequest::new(draft).into_intent(&families).map_err(refused))
        .collect()
}

/// Builds the receipts of recorded intents, none of which repeats another.
fn mails_of(
    new: &[NewIntent],
    recorded: &[RecordedIntent],
    config: &Config,
    now: Millis,
) -> Result<(Vec<OwedMail>, Vec<Reservation>), IntakeError> {
    let first_of: Vec<usize> = (0..new.len()).collect();
    let accepted =
        build_answer(new, new, &first_of, recorded, config, now).ok_or(IntakeError::Database(DatabaseError::Shape))?;
    let families = new.iter().map(|intent| intent.family.clone());
    let mails = families
        .zip(accepted.receipts)
        .map(|(family, receipt)| OwedMail { family, receipt })
        .collect();
    Ok((mails, accepted.to_publish))
}

/// Records a form with its mails.
async fn record_form<W: World>(
    world: &W,
    config: &Config,
    submission: &Submission<'_>,
    fact: &Fact<'_>,
    intents: &[Intent],
    now: Millis,
) -> Result<Done, IntakeError> {
    let new = new_intents_of_form(world, config, intents, now);
    refuse_unless_known(world, intents, &new).await?;
    let submitted = submit(world.database(), submission, fact, &new, now)
        .await
        .map_err(IntakeError::Database)?;
    match submitted {
        Submitted::Committed { duplicate, mails } => {
            let (mails, to_publish) = mails_of(&new, &mails, config, now)?;
            Ok(Done {
                id: submission.id.to_owned(),
                duplicate,
                mails,
                to_publish,
            })
        }
        Submitted::TooMany => Err(refused(Problem::new(RefusalCode::TooManyForAddress))),
        Submitted::OtherMeaning => Err(refused(Problem::new(RefusalCode::FormKnownWithOtherWords))),
    }
}
