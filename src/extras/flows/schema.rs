//! The requests of the flows, as the OpenAPI document describes them. The parsers beside this file do not use these types;
//! `tests/contract/openapi.test.mjs` holds the two together.
#![allow(dead_code, reason = "only their schemas are used")]

use schemars::JsonSchema;
use serde_json::{Value, json};

use super::invitations::{COLLEAGUES_MAX, REVISION_MAX};
use super::renewals::NOTICES_MAX;
use super::text::{ID_CHARS_MAX, ID_CHARS_MIN, MESSAGE_CHARS_MAX, NAME_CHARS_MAX};
use crate::mail::intent::schema::Address;

#[derive(JsonSchema)]
#[schemars(inline)]
struct Id(#[schemars(length(min = ID_CHARS_MIN, max = ID_CHARS_MAX), pattern("^[A-Za-z0-9_-]+$"))] String);

#[derive(JsonSchema)]
#[schemars(inline)]
struct Line(#[schemars(length(max = NAME_CHARS_MAX))] String);

#[derive(JsonSchema)]
#[schemars(inline)]
struct Message(#[schemars(length(max = MESSAGE_CHARS_MAX))] String);

// Its optional members are texts, and ignored where they are anything else.
#[derive(JsonSchema)]
#[schemars(rename_all = "camelCase")]
struct Form {
    /// Made by the page when it is shown. A form that is sent again under its id is recorded once.
    id: Id,
    name: Line,
    email: Address,
    /// A hidden field. A form with a text in it is refused.
    leave_empty: Option<Value>,
    /// For a page without a script: where the browser goes afterwards, within `FORM_ORIGINS`.
    redirect_to: Option<Value>,
    /// The token of Turnstile, where it is set up.
    turnstile_token: Option<Value>,
    /// The same token, as its widget names it.
    #[schemars(rename = "cf-turnstile-response")]
    turnstile_response: Option<Value>,
    /// The page's character set, as a browser fills it in.
    #[schemars(rename = "_charset_")]
    charset: Option<Value>,
}

/// Somebody asks for a demo.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields, example = json!({ "id": "demo-0001", "name": "Ada", "email": "ada@example.org" }))]
pub(crate) struct DemoRequest {
    #[schemars(flatten)]
    form: Form,
    organisation: Option<Line>,
    phone: Option<Line>,
    message: Option<Message>,
}

/// Somebody applies for a programme.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields)]
#[schemars(example = json!({ "id": "application-0001", "name": "Ada", "email": "ada@example.org", "programme": "Tea" }))]
pub(crate) struct ApplicationRequest {
    #[schemars(flatten)]
    form: Form,
    programme: Line,
    message: Option<Message>,
}

/// Somebody pledges money.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields)]
#[schemars(example = json!({
    "id": "pledge-0001", "name": "Ada", "email": "ada@example.org", "amount": "49.90", "currency": "EUR", "beneficiary": "The library",
}))]
pub(crate) struct PledgeRequest {
    #[schemars(flatten)]
    form: Form,
    /// As it was typed, such as `50` or `1.250,50`.
    amount: String,
    /// Three capital letters.
    currency: String,
    beneficiary: Line,
}

/// A decision about an application.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields, rename_all = "camelCase", example = json!({ "decision": "accepted" }))]
pub(crate) struct DecisionRequest {
    decision: Decision,
    /// To take a decision back: the id of its mail.
    replaces: Option<String>,
    message: Option<Message>,
    next_step_url: Option<String>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "snake_case")]
enum Decision {
    Accepted,
    Declined,
    Waitlisted,
}

/// Colleagues who are invited to one programme.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(example = json!({
    "programmeId": "programme-0001", "programme": "Tea", "inviterName": "Ada",
    "acceptUrl": "https://example.org/invitations/{invitation}", "colleagues": ["bo@example.org"],
}))]
pub(crate) struct InvitationsRequest {
    programme_id: Id,
    programme: Line,
    inviter_name: Line,
    /// A link in which `{invitation}` becomes the id of each invitation.
    accept_url: String,
    note: Option<Message>,
    expires_on: Option<Line>,
    /// A higher one reminds those who were invited before.
    #[schemars(range(max = REVISION_MAX))]
    revision: Option<u32>,
    /// An invalid address is refused in the answer, and holds back no other.
    #[schemars(length(min = 1, max = COLLEAGUES_MAX))]
    colleagues: Vec<Address>,
}

/// Renewal notices that are recorded together, all or none.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields)]
#[schemars(example = json!({ "notices": [{
    "subscriptionId": "sub-1", "periodStart": "2099-01-31", "email": "ada@example.org", "name": "Ada",
    "chargeAt": "2099-01-31T09:00:00Z", "plan": "Tea", "amount": "EUR 12", "manageUrl": "https://example.org/account",
}] }))]
pub(crate) struct NoticesRequest {
    #[schemars(length(min = 1, max = NOTICES_MAX))]
    notices: Vec<Notice>,
}

/// The notice of one charge.
#[derive(JsonSchema)]
#[schemars(deny_unknown_fields, rename_all = "camelCase")]
struct Notice {
    subscription_id: Line,
    period_start: Line,
    /// Tells several notices of one period apart.
    kind: Option<Line>,
    /// A higher one corrects the notice.
    #[schemars(range(max = u32::MAX))]
    revision: Option<u32>,
    email: Address,
    name: Line,
    #[schemars(extend("format" = "date-time"))]
    charge_at: String,
    /// The recipient's zone, by its IANA name.
    time_zone: Option<Line>,
    plan: Line,
    amount: Line,
    manage_url: String,
    cancel_url: Option<String>,
    cancel_by: Option<Line>,
    payment_method: Option<Line>,
}
