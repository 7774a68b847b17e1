//! Applications: received by a form, decided by a person.
//!
//! IO steps of a decision, and what a death right after each leaves behind:
//!
//! 1. *Read* the application: nothing.
//! 2. *Decide* (one transaction): the decision and the mail that it owes, where the application is still as it was read. Not
//!    repeated after a lost answer: whoever decides is told, and says it again, which changes nothing where it was written.
//! 3. *Answer*; then *publish*.

use serde_json::{Map, Value, json};

use super::{Done, OwedMail, checked, intents_of, mails_of, record_form, text};
use crate::config::Config;
use crate::db::extras::applications::{Application, Decided, Decision, application, decide};
use crate::db::extras::forms::{Fact, Submission};
use crate::db::publish::Reservation;
use crate::mail::codes::FieldCode;
use crate::mail::id::request_id;
use crate::mail::message::fields::{self, Fields};
use crate::mail::problem::{Fault, Pointer, Problems};
use crate::mail::status::Status;
use crate::pipeline::intake::{AcceptedIntent, IntakeError, new_intents};
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, World};

const DECISION_INVALID: Fault = Fault::new(FieldCode::DecisionInvalid, "Send accepted, declined or waitlisted.");

/// The kind of mail that says what was decided.
const FAMILY: &str = "application_decision";

/// How often a decision looks at the application again that somebody else changed meanwhile.
const LOOKS_MAX: u32 = 3;

/// Records an application. It owes no mail until it is decided.
///
/// # Errors
/// [`IntakeError`]; except for an ambiguous database error nothing was written.
pub async fn apply<W: World>(world: &W, config: &Config, form: &Value) -> Result<Done, IntakeError> {
    let now = world.clock().now();
    let mut problems = Problems::default();
    let known = |name: &str| matches!(name, "id" | "email" | "name" | "programme" | "message");
    let read = Fields::open(form, &Pointer::default(), known, &mut problems).and_then(|fields| {
        let id = fields.required("id", &mut problems, text::id);
        let name = fields.required("name", &mut problems, text::name);
        let email = fields.required_address("email", &mut problems);
        let programme = fields.required("programme", &mut problems, text::name);
        let message = text::filled(&fields, "message", &mut problems, text::message);
        Some((id?, name?, email?, programme?, message))
    });
    let (id, name, email, programme, message) = checked(read, problems)?;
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

/// A decision as it was ordered.
struct DecisionRequest {
    decision: Decision,
    /// The mail of the decision that it takes back. Not its word: the same word may have come back since, and a repeated
    /// order would take back a decision that it never saw.
    replaces: Option<String>,
    message: Option<String>,
    next_step: Option<String>,
}

/// What a decision came to.
#[derive(Clone, Debug)]
pub enum Outcome {
    /// It stands.
    Decided {
        /// The decision that stands.
        decision: Decision,
        /// Its mail; `duplicate` where it was decided so before.
        mail: OwedMail,
        /// To be published after the answer.
        to_publish: Vec<Reservation>,
    },
    /// There is no such application.
    Unknown,
    /// It was decided otherwise, and the order does not say that it takes that back: the decision, and its mail.
    Otherwise(Decision, Option<String>),
}

/// Decides about an application and owes the mail that says so. The same decision again changes nothing and sends nothing,
/// unless its mail is known to have reached nobody and is named as what it replaces.
///
/// # Errors
/// [`IntakeError`]; after an ambiguous database error the very same order may be given again.
pub async fn decide_application<W: World>(
    world: &W,
    config: &Config,
    id: &str,
    order: &Value,
) -> Result<Outcome, IntakeError> {
    let order = read_order(order)?;
    for _ in 0..LOOKS_MAX {
        let Some(seen) = application(world.database(), id).await.map_err(IntakeError::Database)? else {
            return Ok(Outcome::Unknown);
        };
        match (seen.decision, seen.mail()) {
            // They were not told: whoever names that mail has seen it, and tells them anew.
            (Some(before), Some((mail, _, status)))
                if before == order.decision && status.reached_nobody() && order.replaces.as_ref() == Some(&mail) => {}
            (Some(before), Some(mail)) if before == order.decision => return Ok(stands(before, mail)),
            (Some(before), _) if order.replaces != seen.outbox_id => {
                return Ok(Outcome::Otherwise(before, seen.outbox_id));
            }
            (_, _) => {}
        }
        if let Some(outcome) = decide_once(world, config, &seen, &order).await? {
            return Ok(outcome);
        }
    }
    Err(IntakeError::Database(DatabaseError::Busy))
}

/// It was decided so before: nothing is written, and the mail of then stands.
fn stands(decision: Decision, (id, seq, status): (String, i64, Status)) -> Outcome {
    Outcome::Decided {
        decision,
        mail: OwedMail {
            family: FAMILY.to_owned(),
            receipt: AcceptedIntent {
                id,
                seq,
                duplicate: true,
                duplicate_of: Some("key"),
                status,
                secret: None,
            },
        },
        to_publish: Vec::new(),
    }
}

fn read_order(order: &Value) -> Result<DecisionRequest, IntakeError> {
    let mut problems = Problems::default();
    let known = |name: &str| matches!(name, "decision" | "replaces" | "message" | "nextStepUrl");
    let read = Fields::open(order, &Pointer::default(), known, &mut problems).and_then(|fields| {
        let taken = fields.required("decision", &mut problems, decision);
        let replaces = text::filled(&fields, "replaces", &mut problems, text::id);
        let message = text::filled(&fields, "message", &mut problems, text::message);
        let next_step = text::filled(&fields, "nextStepUrl", &mut problems, text::link);
        Some(DecisionRequest {
            decision: taken?,
            replaces,
            message,
            next_step,
        })
    });
    checked(read, problems)
}

fn decision(value: &Value) -> Result<Decision, Fault> {
    Decision::of(fields::text(value)?).ok_or(DECISION_INVALID)
}

/// `None` where the application changed since it was read.
async fn decide_once<W: World>(
    world: &W,
    config: &Config,
    seen: &Application,
    order: &DecisionRequest,
) -> Result<Option<Outcome>, IntakeError> {
    let now = world.clock().now();
    let mut data = Map::new();
    data.insert("applicantName".to_owned(), json!(seen.name));
    data.insert("programme".to_owned(), json!(seen.programme));
    data.insert("decision".to_owned(), json!(order.decision.as_str()));
    for (name, text) in [("message", &order.message), ("nextStepUrl", &order.next_step)] {
        if let Some(text) = text {
            data.insert(name.to_owned(), json!(text));
        }
    }
    let draft = json!({
        "family": FAMILY,
        "key": { "applicationId": seen.id, "decision": order.decision.as_str() },
        // A decision that comes back after another one is a new letter.
        "revision": seen.round,
        "to": { "email": seen.email, "name": seen.name },
        "data": data,
    });
    let new = new_intents(world, config, &intents_of(world, config, &[draft])?, now);
    let Some(intent) = new.first() else {
        return Err(IntakeError::Database(DatabaseError::Shape));
    };
    match decide(world.database(), seen, order.decision, intent, now)
        .await
        .map_err(IntakeError::Database)?
    {
        Decided::Changed => Ok(None),
        Decided::Committed(recorded) => {
            let (mails, to_publish) = mails_of(&new, &[recorded], config, now)?;
            let mail = mails.into_iter().next();
            Ok(mail.map(|mail| Outcome::Decided {
                decision: order.decision,
                mail,
                to_publish,
            }))
        }
    }
}
