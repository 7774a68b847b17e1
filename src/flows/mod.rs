//! Flows: each records an app's business rows and their mails in one transaction.
//!
//! IO steps of every flow, and what a crash right after each leaves behind:
//!
//! 1. *Record* (one transaction): the business rows, and the intents with keys and letters. After a crash the page sends the same
//!    form again, which changes nothing and gets the same response; the relay publishes.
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
pub mod pledges;
pub mod renewals;
pub(crate) mod request;
mod text;

use serde::Serialize;
use serde_json::Value;

use crate::config::{Config, Owners};
use crate::db::flows::forms::{Fact, Submission, Submitted, is_recorded, submit};
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::Reservation;
use crate::mail::codes::RefusalCode;
use crate::mail::intent::{Intent, joined, parse_intent};
use crate::mail::problem::Problem;
use crate::mail::proof::keys::business_keys;
use crate::mail::time::Millis;
use crate::pipeline::intake::{AcceptedIntent, Families, IntakeError, build_response, new_intents};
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
    pub accepted_intent: AcceptedIntent,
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
    /// To be published after the response.
    pub to_publish: Vec<Reservation>,
}

/// An object without the members that are null.
fn present(mut object: Value) -> Value {
    if let Value::Object(members) = &mut object {
        members.retain(|_, value| !value.is_null());
    }
    object
}

/// Intents that the program itself writes; they pass the same checks as a caller's.
fn intents_of<W: World>(world: &W, config: &Config, drafts: &[Value]) -> Result<Vec<Intent>, Problem> {
    let families = Families::of(world, config);
    drafts.iter().map(|draft| parse_intent(draft, &families)).collect()
}

/// Builds the receipts of recorded intents, none of which repeats another.
fn mails_of(
    new: &[NewIntent],
    recorded: &[RecordedIntent],
    config: &Config,
    now: Millis,
) -> Result<(Vec<OwedMail>, Vec<Reservation>), IntakeError> {
    let first_of: Vec<usize> = (0..new.len()).collect();
    let accepted = build_response(new, new, &first_of, recorded, config, now).ok_or(DatabaseError::Shape)?;
    let families = new.iter().map(|intent| intent.family.clone());
    let mails = families
        .zip(accepted.provider_events)
        .map(|(family, accepted_intent)| OwedMail {
            family,
            accepted_intent,
        })
        .collect();
    Ok((mails, accepted.to_publish))
}

/// The keys under which any app or page would have recorded this mail.
fn anybodys_keys(config: &Config, intent: &Intent) -> Vec<String> {
    let mut keys = Vec::new();
    for space in Owners::all_key_spaces(config, &intent.family) {
        for secret in config.keys.accepted() {
            keys.extend(business_keys(secret, &space, &intent.identity, intent.revision));
        }
    }
    keys
}

/// Records a form with its mails. Its id is unique among all apps and pages, so a known form is a repetition whoever sends it, and
/// whatever today's settings say of its mails.
async fn record_form<W: World>(
    world: &W,
    config: &Config,
    submission: &Submission<'_>,
    fact: &Fact<'_>,
    intents: &[Intent],
    now: Millis,
) -> Result<Done, IntakeError> {
    if let Some(problem) = joined(intents.iter().filter_map(|intent| intent.refusal.as_ref()))
        && !is_recorded(world.database(), submission.id).await?
    {
        return Err(problem.into());
    }
    let new = new_intents(world, config, intents, now);
    let anybodys: Vec<_> = intents.iter().map(|intent| anybodys_keys(config, intent)).collect();
    let submitted = submit(world.database(), submission, fact, &new, &anybodys, now).await?;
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
        Submitted::TooMany => Err(Problem::new(RefusalCode::TooManyForAddress).into()),
        Submitted::OtherFingerprint => Err(Problem::new(RefusalCode::FormKnownWithOtherWords).into()),
    }
}
