//! The demo request flow: stores a submitted form and its sales lead, and records a confirmation to the visitor and a
//! notification to the team.

use serde_json::{Value, json};

use super::form::Form;
use super::request::{Line, Message, Rule, flow_request};
use super::{Done, parse_drafts, record_form, text};
use crate::config::Config;
use crate::db::flows::forms::{BusinessRecord, Submission};
use crate::mail::id::request_id;
use crate::mail::json::without_nulls;
use crate::mail::message::address::Address;
use crate::mail::message::fields::{self, Member};
use crate::mail::problem::Problems;
use crate::pipeline::intake::IntakeError;
use crate::ports::World;

/// The response time that the confirmation promises.
const REPLY_WITHIN: &str = "one working day";

// The request body. Each field's type names its validation rule, which `parse` applies. `..form` adds the fields that
// all forms have: id, name and email.
flow_request! {
    /// Somebody asks for a demo.
    #[schemars(example = json!({ "id": "demo-0001", "name": "Ada", "email": "ada@example.org" }))]
    struct DemoRequest {
        ..form: Form,
        organisation: Option<Line>,
        phone: Option<Line>,
        message: Option<Message>,
    }
}

/// Records a demo request. The confirmation quotes only the name, so that the form cannot be used to send arbitrary
/// text to a stranger.
pub async fn request_demo<W: World>(world: &W, config: &Config, form: &Value) -> Result<Done, IntakeError> {
    let now = world.now();
    let request = DemoRequest::parse(form)?;
    let Form { id, name, email, .. } = request.form;
    // The form's values are needed twice: normalised and without a time, to compare with a repeated submission, and as
    // entered, for the team's mail.
    let form_values = |convert: fn(&str) -> String, submitted_at: Option<String>| {
        without_nulls(json!({
            "name": convert(&name),
            "email": email.email,
            "organisation": request.organisation.as_deref().map(convert),
            "phone": request.phone.as_deref().map(convert),
            "message": request.message,
            "submittedAt": submitted_at,
        }))
    };
    let fields = form_values(text::for_comparison, None).to_string();
    // The two mails, written as an app would request them. `family` selects the template, and `key` prevents
    // duplicates.
    let drafts = [
        json!({
            "family": "demo_request_visitor",
            "key": { "submissionId": id },
            "to": { "email": email.email, "name": name },
            "data": { "name": name, "replyWithin": REPLY_WITHIN },
        }),
        json!({
            "family": "demo_request_team",
            "key": { "submissionId": id },
            "to": config.forms.team,
            "data": form_values(str::to_owned, Some(submitted_at(now))),
        }),
    ];
    let submission = Submission {
        id: &id,
        email: &email,
        name: &name,
        fields: &fields,
        request: &request_id(world.random()),
        record: BusinessRecord::Lead {
            organisation: request.organisation.as_deref(),
            phone: request.phone.as_deref(),
        },
        now,
    };
    let mut intents = parse_drafts(world, config, &drafts)?;
    if let Some(to_team) = intents.last_mut() {
        // The team's reply goes to the visitor.
        to_team.content.head.reply_to.push(Address {
            name: Some(name.clone()),
            ..email.clone()
        });
    }
    record_form(world, config, &submission, &intents).await
}

/// The moment as the team reads it: `17 December 2026, 09:30 UTC`.
fn submitted_at(now: crate::mail::time::Millis) -> String {
    let timestamp = now.to_string();
    // The `09:30` of `2026-12-17T09:30:00Z`.
    let minute = timestamp.get(11..16).unwrap_or_default();
    format!("{}, {minute} UTC", text::day(now))
}
