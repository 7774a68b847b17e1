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
use super::{Done, OwedMail, build_mail_results, parse_drafts, record_form, text, without_nulls};
use crate::config::Config;
use crate::db::flows::applications::{Application, Decided, Decision, application, decide};
use crate::db::flows::forms::{Fact, Submission};
use crate::db::publish::Reservation;
use crate::mail::codes::FieldCode;
use crate::mail::id::request_id;
use crate::mail::message::fields::{self, Member};
use crate::mail::problem::{Fault, Problems};
use crate::mail::status::Status;
use crate::pipeline::intake::{AcceptedIntent, IntakeError, new_intents, refuse_unless_duplicate};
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
        "name": text::for_comparison(&name),
        "email": email.email,
        "programme": text::for_comparison(&programme),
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
        let Some(current) = application(world.database(), id).await? else {
            return Ok(Outcome::Unknown);
        };
        // Match on the current decision, and on its mail as `(id, sequence number, status)`.
        match (current.decision, current.mail()) {
            // The earlier mail never reached the applicant and the caller asks to replace it, so a new mail is sent.
            (Some(earlier_decision), Some((mail, _, status)))
                if earlier_decision == request.decision
                    && status.reached_nobody()
                    && request.replaces.as_ref() == Some(&mail) => {}
            (Some(earlier_decision), Some(mail)) if earlier_decision == request.decision => {
                return Ok(repeated_decision(earlier_decision, mail));
            }
            // Changing a decision requires the id of its mail (`outbox_id`) in `replaces`.
            (Some(earlier_decision), _) if request.replaces != current.outbox_id => {
                return Ok(Outcome::Otherwise(earlier_decision, current.outbox_id));
            }
            // The first decision, or a valid replacement.
            (_, _) => {}
        }
        if let Some(outcome) = decide_once(world, config, &current, &request).await? {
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
                // The API's value for a duplicate that was recognised by its deduplication key.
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
    current: &Application,
    request: &DecisionRequest,
) -> Result<Option<Outcome>, IntakeError> {
    let now = world.clock().now();
    let draft = json!({
        "family": FAMILY,
        "key": { "applicationId": current.id, "decision": request.decision.as_str() },
        // `round` rises with each decision. Without it, the second "accepted" in accepted, declined, accepted would be
        // dropped as a duplicate of the first.
        "revision": current.round,
        "to": { "email": current.email, "name": current.name },
        "data": without_nulls(json!({
            "applicantName": current.name,
            "programme": current.programme,
            "decision": request.decision.as_str(),
            "message": request.message,
            "nextStepUrl": request.next_step_url,
        })),
    });
    let intents = parse_drafts(world, config, &[draft])?;
    let new = new_intents(world, config, &intents, now);
    // Fail if the current settings reject the mail, unless it is already recorded.
    refuse_unless_duplicate(world, &intents, &new).await?;
    let Some(intent) = new.first() else {
        return Err(IntakeError::Database(DatabaseError::Shape));
    };
    match decide(world.database(), current, request.decision, intent, now).await? {
        Decided::Changed => Ok(None),
        Decided::Committed(recorded) => {
            let (mails, to_publish) = build_mail_results(&new, &[recorded], config, now)?;
            let mail = mails.into_iter().next();
            Ok(mail.map(|mail| Outcome::Decided {
                decision: request.decision,
                mail,
                to_publish,
            }))
        }
    }
}
