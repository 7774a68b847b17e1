//! The application flow: a person applies for a programme through a form, and is mailed the decision once the app
//! submits one.
//!
//! IO steps of a decision, and what a crash right after each leaves behind:
//!
//! 1. *Read* the application. A crash leaves nothing.
//! 2. *Decide* (one transaction): writes the decision and its mail if the application is still as it was read. It is not repeated
//!    after a lost response. The caller gets an error and repeats the request, which changes nothing if it was written.
//! 3. *Respond*, then *publish* the mail to the queue.

use serde_json::{Value, json};

use super::request::{Form, Kind, Link, Message, Name, flow_request, kinds};
use super::{Done, OwedMail, intents_of, mails_of, record_form, text, without_nulls};
use crate::config::Config;
use crate::db::flows::applications::{Application, Decided, Decision, application, decide};
use crate::db::flows::forms::{Fact, Submission};
use crate::db::publish::Reservation;
use crate::mail::codes::FieldCode;
use crate::mail::id::request_id;
use crate::mail::message::fields::{self, Member};
use crate::mail::problem::{Fault, Problems};
use crate::mail::status::Status;
use crate::pipeline::intake::{AcceptedIntent, IntakeError, new_intents, refuse_unless_known};
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, World};

const DECISION_INVALID: Fault = Fault::new(FieldCode::DecisionInvalid, "Send accepted, declined or waitlisted.");

/// The family (the configured kind of mail) that announces the decision.
const FAMILY: &str = "application_decision";

/// How often a decision reads the application again after a concurrent change.
const READS_MAX: u32 = 3;

// The request bodies. Each field's type names its validation rule, which `parse` applies. `..form` adds the fields that
// all forms have: id, name and email.
flow_request! {
    /// Somebody applies for a programme.
    #[schemars(example = json!({ "id": "application-0001", "name": "Ada", "email": "ada@example.org", "programme": "Tea" }))]
    struct ApplicationRequest {
        ..form: Form,
        programme: Name,
        message: Option<Message>,
    }

    /// A decision about an application.
    #[schemars(example = json!({ "decision": "accepted" }))]
    struct DecisionRequest {
        decision: Verdict,
        // The earlier decision is identified by its mail, not by its value. The same value may have been set again
        // since, and a retried request would then replace that newer decision.
        /// To take a decision back: the id of its mail.
        replaces: Option<MailId>,
        message: Option<Message>,
        next_step_url: Option<Link>,
    }
}

// The rules that only this flow uses, as `Name(JSON type) -> validated type = validator`.
kinds! {
    Verdict(Decision) -> Decision = |member, problems| member.required(problems, decision);
    MailId(String) -> String = |member, problems| member.required(problems, text::id);
}

/// Records an application. No mail is sent until it is decided.
pub async fn apply<W: World>(world: &W, config: &Config, form: &Value) -> Result<Done, IntakeError> {
    let now = world.clock().now();
    let request = ApplicationRequest::parse(form)?;
    let (Form { id, name, email, .. }, programme, message) = (request.form, request.programme, request.message);
    // These normalised values are stored, and compared if the same form id is submitted again.
    let fields = json!({
        "name": text::compared(&name),
        "email": email.email,
        "programme": text::compared(&programme),
        "message": message,
    })
    .to_string();
    let submission = Submission {
        id: &id,
        email: &email,
        name: &name,
        fields: &fields,
        request: &request_id(world.random()),
    };
    let fact = Fact::Application {
        programme: &programme,
        message: message.as_deref(),
    };
    record_form(world, config, &submission, &fact, &[], now).await
}

/// The result of a request to decide.
#[derive(Clone, Debug)]
pub enum Outcome {
    /// The decision is in force.
    Decided {
        /// The decision.
        decision: Decision,
        /// Its mail, with `duplicate` set if the same decision was made before.
        mail: OwedMail,
        /// The mail to put into the queue after the response.
        to_publish: Vec<Reservation>,
    },
    /// There is no such application.
    Unknown,
    /// Another decision is in force, and the request does not replace it. Holds that decision and its mail's id.
    Otherwise(Decision, Option<String>),
}

/// Records a decision and the mail that announces it.
///
/// Repeating a decision changes and sends nothing. The exception is a mail that never went out (it failed, expired, or
/// was suppressed or canceled): naming it in `replaces` sends a new one.
///
/// # Errors
/// [`IntakeError`]; after an ambiguous database error the same request may be repeated.
pub async fn decide_application<W: World>(
    world: &W,
    config: &Config,
    id: &str,
    request: &Value,
) -> Result<Outcome, IntakeError> {
    let request = DecisionRequest::parse(request)?;
    for _ in 0..READS_MAX {
        let Some(seen) = application(world.database(), id).await? else {
            return Ok(Outcome::Unknown);
        };
        // Match on the current decision, and on its mail as `(id, sequence number, status)`.
        match (seen.decision, seen.mail()) {
            // The earlier mail never reached the applicant and the caller asks to replace it, so a new mail is sent.
            (Some(before), Some((mail, _, status)))
                if before == request.decision
                    && status.reached_nobody()
                    && request.replaces.as_ref() == Some(&mail) => {}
            (Some(before), Some(mail)) if before == request.decision => return Ok(repeated_decision(before, mail)),
            // Changing a decision requires the id of its mail (`outbox_id`) in `replaces`.
            (Some(before), _) if request.replaces != seen.outbox_id => {
                return Ok(Outcome::Otherwise(before, seen.outbox_id));
            }
            // The first decision, or a valid replacement.
            (_, _) => {}
        }
        if let Some(outcome) = decide_once(world, config, &seen, &request).await? {
            return Ok(outcome);
        }
    }
    Err(IntakeError::Database(DatabaseError::Busy))
}

/// The outcome of a repeated decision: nothing is written, and the earlier mail is returned.
fn repeated_decision(decision: Decision, (id, seq, status): (String, i64, Status)) -> Outcome {
    Outcome::Decided {
        decision,
        mail: OwedMail {
            family: FAMILY.to_owned(),
            accepted_intent: AcceptedIntent {
                id,
                seq,
                duplicate: true,
                duplicate_of: Some("key"),
                status,
                cause: None,
                waits_for: None,
                stopped_by: None,
                secret: None,
            },
        },
        to_publish: Vec::new(),
    }
}

fn decision(value: &Value) -> Result<Decision, Fault> {
    Decision::of(fields::text(value)?).ok_or(DECISION_INVALID)
}

/// Writes the decision and its mail. Returns `None` if the application has changed since it was read.
async fn decide_once<W: World>(
    world: &W,
    config: &Config,
    seen: &Application,
    request: &DecisionRequest,
) -> Result<Option<Outcome>, IntakeError> {
    let now = world.clock().now();
    let draft = json!({
        "family": FAMILY,
        "key": { "applicationId": seen.id, "decision": request.decision.as_str() },
        // `round` rises with each decision. Without it, the second "accepted" in accepted, declined, accepted would be
        // dropped as a duplicate of the first.
        "revision": seen.round,
        "to": { "email": seen.email, "name": seen.name },
        "data": without_nulls(json!({
            "applicantName": seen.name,
            "programme": seen.programme,
            "decision": request.decision.as_str(),
            "message": request.message,
            "nextStepUrl": request.next_step_url,
        })),
    });
    let intents = intents_of(world, config, &[draft])?;
    let new = new_intents(world, config, &intents, now);
    // Fail if the current settings reject the mail, unless it is already recorded.
    refuse_unless_known(world, &intents, &new).await?;
    let Some(intent) = new.first() else {
        return Err(IntakeError::Database(DatabaseError::Shape));
    };
    match decide(world.database(), seen, request.decision, intent, now).await? {
        Decided::Changed => Ok(None),
        Decided::Committed(recorded) => {
            let (mails, to_publish) = mails_of(&new, &[recorded], config, now)?;
            let mail = mails.into_iter().next();
            Ok(mail.map(|mail| Outcome::Decided {
                decision: request.decision,
                mail,
                to_publish,
            }))
        }
    }
}
