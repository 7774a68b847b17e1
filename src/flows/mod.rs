//! Flows are ready-made endpoints, such as for demo requests or invitations. Each stores a business record and its
//! mails in one transaction. This file has the code that they share.
//!
//! IO steps of every flow, and what a crash right after each leaves behind:
//!
//! 1. *Record* (one transaction): the business rows and the mails. After a crash the page submits the same form again,
//!    which changes nothing and gets the same response. The cron job finds the mails and queues them.
//! 2. *Respond*, then *publish* the mails to the queue (see [`crate::pipeline::publish`]).
//!
//! One endpoint, which approves or rejects a person's application, first reads that application to find the mail's
//! recipient.
//!
//! Anybody can enter any address into a public form. Text that is mailed to such an address must therefore be short, on
//! one line and without links, so that the form cannot be used for spam.

pub mod applications;
pub mod demo_requests;
pub(crate) mod form;
pub mod invitations;
mod links;
pub mod pledges;
pub mod renewals;
mod request;
mod revision_keys;
mod text;

use serde::Serialize;
use serde_json::Value;

use crate::config::{Config, Owners};
use crate::db::flows::forms::{OTHER_SUBMISSION, Submission, TOO_MANY, is_recorded, submit};
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::MailToPublish;
use crate::mail::codes::RefusalCode;
use crate::mail::intent::{Intent, joined, parse_intent};
use crate::mail::problem::Problem;
use crate::mail::proof::keys::business_keys;
use crate::mail::time::Millis;
use crate::pipeline::intake::{AcceptedIntent, Families, IntakeError, build_response, new_intents};
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// A mail that a flow has recorded.
#[derive(Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(rename = "OwedMail"))]
pub struct FlowMail {
    /// Its family.
    pub family: String,
    /// As in the response of `/v1/intents`.
    #[serde(flatten)]
    pub accepted_intent: AcceptedIntent,
}

/// The result of a form.
pub struct Done {
    /// The id that the page gave the form.
    pub id: String,
    /// Whether it was recorded before.
    pub duplicate: bool,
    /// The mails that were recorded for it.
    pub mails: Vec<FlowMail>,
    /// The mails to put into the queue after the response.
    pub to_publish: Vec<MailToPublish>,
}

/// Parses the intents that a flow has built, with the same validation as for an app's.
fn parse_drafts<W: World>(world: &W, config: &Config, drafts: &[Value]) -> Result<Vec<Intent>, Problem> {
    let families = Families::of(world, config);
    let parse = |draft| {
        let mut intent = parse_intent(draft, &families)?;
        // The key is the flow's own, and may be an id that grants access.
        intent.content.key = None;
        Ok(intent)
    };
    drafts.iter().map(parse).collect()
}

/// Builds the response entries and the list to publish for recorded intents, which must all be distinct.
fn build_mail_results(
    new: &[NewIntent],
    recorded: &[RecordedIntent],
    config: &Config,
    now: Millis,
) -> Result<(Vec<FlowMail>, Vec<MailToPublish>), IntakeError> {
    let accepted = build_response(new, recorded, config, now).ok_or(DatabaseError::Shape)?;
    let mails = new
        .iter()
        .zip(accepted.mails)
        .map(|(intent, accepted_intent)| FlowMail {
            family: intent.family.clone(),
            accepted_intent,
        })
        .collect();
    Ok((mails, accepted.to_publish))
}

/// Returns every deduplication key under which this mail may already be stored, so that a form that another app or page
/// submits again makes no second mail.
///
/// A key is a hash that depends on the submitter's namespace and on a hashing secret, of which several can be valid.
fn other_submitters_keys(config: &Config, intent: &Intent) -> Vec<String> {
    let spellings = intent.identity.spellings(None);
    let mut keys = Vec::new();
    for space in Owners::all_key_spaces(config, &intent.family) {
        for secret in config.keys.accepted() {
            keys.extend(business_keys(secret, &space, &spellings, intent.revision));
        }
    }
    keys
}

/// Records a form, the business record that it creates (such as a sales lead), and its mails.
///
/// Form ids are global, so a known id is a duplicate whoever submits it, even if the current settings would refuse its
/// mails.
async fn record_form<W: World>(
    world: &W,
    config: &Config,
    submission: &Submission<'_>,
    intents: &[Intent],
) -> Result<Done, IntakeError> {
    // `refusal` is set on a mail that the current settings reject. That is an error only for a new form.
    if let Some(problem) = joined(intents.iter().filter_map(|intent| intent.refusal.as_ref()))
        && !is_recorded(world.database(), submission.id).await?
    {
        return Err(problem.into());
    }
    let new = new_intents(world, config, intents, submission.now);
    let all_keys: Vec<_> = intents
        .iter()
        .map(|intent| other_submitters_keys(config, intent))
        .collect();
    let result = submit(world.database(), submission, &new, &all_keys).await;
    let submitted = result.map_err(|error| match error.refused_by() {
        Some(TOO_MANY) => Problem::new(RefusalCode::TooManyForAddress).into(),
        // The form's id was submitted before with different field values.
        Some(OTHER_SUBMISSION) => Problem::new(RefusalCode::FormKnownWithOtherWords).into(),
        _ => IntakeError::Database(error),
    })?;
    let (mails, to_publish) = build_mail_results(&new, &submitted.mails, config, submission.now)?;
    Ok(Done {
        id: submission.id.to_owned(),
        duplicate: submitted.duplicate,
        mails,
        to_publish,
    })
}
