//! The request and response types of each route and operation. `tests/docs/openapi.rs` writes their schemas into
//! `docs/openapi.json`, and the contract tests check the Worker's responses against that file.

pub use schemars;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde_json::{Map, Value};

use super::emails::{errors, send, stored, translate};
use super::{events, flows, forms, intents, keys, letterbox, outbox, provider_events, replays, resubscribe};
use crate::flows::{applications, demo_requests, invitations, pledges, renewals};
use crate::http::responses::{Paged, ProblemDocument};
use crate::mail::intent;
use crate::operate::catalogue::{Operation, response_schema};
use crate::operate::health;

/// Returns the body types for a method and path, such as `GET /health`.
///
/// `json` takes the type of the response, and `exchange` those of the request and the response. The routes of
/// operators' actions (*operations*) are not listed here: their types come from `operate::catalogue`.
#[rustfmt::skip]
pub fn bodies(name: &str) -> Option<Bodies> {
    Some(match name {
        "POST /v1/intents" => exchange::<intent::IntentsRequest, intents::Recorded>(),
        "GET /v1/intents" => json::<letterbox::IntentStates>(),
        "POST /v1/outbox" => exchange::<outbox::OutboxRequest, outbox::OutboxResults>(),
        "POST /v1/keys/status" => exchange::<OneOrList<intent::MailKeyRequest, keys::KeysRequest>, OneOrList<letterbox::IntentStates, keys::KeyAnswers>>(),
        "GET /v1/events" => json::<events::EventPage>(),
        "POST /v1/replays" => exchange::<intent::replay::ReplayBody, replays::ReplayResponse>().or_status(200),
        "POST /v1/wake" => exchange::<letterbox::WakeRequest, letterbox::IntentStates>(),
        "POST /v1/resubscribe" => exchange::<resubscribe::ResubscribeRequest, resubscribe::Resubscribed>(),

        "POST /emails" => exchange::<translate::bodies::EmailRequest, send::EmailId>(),
        "POST /emails/batch" => exchange::<translate::bodies::EmailBatchRequest, send::EmailBatch>(),
        "GET /emails" => json::<stored::EmailList>(),
        "GET /emails/{id}" => json::<stored::WholeEmail>(),
        "PATCH /emails/{id}" => exchange::<translate::bodies::EmailUpdateRequest, stored::ChangedEmail>(),
        "POST /emails/{id}/cancel" => json::<stored::ChangedEmail>(),

        "POST /v1/flows/demo-requests" => exchange::<demo_requests::DemoRequest, forms::FormRecorded>(),
        "POST /v1/flows/applications" => exchange::<applications::ApplicationRequest, forms::FormRecorded>(),
        "POST /v1/flows/pledges" => exchange::<pledges::PledgeRequest, forms::FormRecorded>(),
        "GET /v1/flows/applications" => json::<Paged<flows::ShownApplication>>(),
        "GET /v1/flows/applications/{id}" => json::<flows::ShownApplication>(),
        "POST /v1/flows/applications/{id}/decision" => exchange::<applications::DecisionRequest, flows::Decided>(),
        "POST /v1/flows/invitations" => exchange::<invitations::InvitationsRequest, flows::Invited>(),
        "GET /v1/flows/invitations" => json::<Paged<flows::ShownInvitation>>(),
        "GET /v1/flows/invitations/{id}" => json::<flows::ShownInvitation>(),
        "POST /v1/flows/renewal-notices" => exchange::<renewals::NoticesRequest, flows::NoticesRecorded>(),

        "POST /v1/receipts/{provider}" => exchange::<ExternalObject, provider_events::Received>(),
        "POST /mcp" => exchange::<ExternalObject, ExternalObject>().or_status(202).or_status(400).or_status(403).or_status(404),
        "GET /health" => json::<health::Health>().or_status(503),
        "GET /metrics" => text("text/plain"),
        "GET /v1/unsubscribe/{token}" | "POST /v1/unsubscribe/{token}" => text(HTML),
        "GET /dashboard" | "POST /dashboard" | "GET /dashboard/{page}" | "POST /dashboard/{page}" => text(HTML),

        _ => {
            let (method, path) = name.split_once(' ')?;
            let (operation, _) = Operation::at(method, path)?;
            let bodies = Bodies { response: response_schema(operation)?, ..json::<ExternalObject>() };
            // These may record a new mail.
            if matches!(operation.name, "send_again" | "resolve") { bodies.or_status(202) } else { bodies }
        }
    })
}

/// The media type of a page.
pub const HTML: &str = "text/html";
/// The schema of a refusal.
pub const PROBLEM: ToSchema = SchemaGenerator::subschema_for::<ProblemDocument>;
/// The schema of a refusal below `/emails`.
pub const RESEND_ERROR: ToSchema = SchemaGenerator::subschema_for::<errors::ResendError>;

/// An object that another specification describes: a provider's event, or a message of JSON-RPC.
type ExternalObject = Map<String, Value>;

/// Generates the schema of a type, and registers the schemas of its nested types with the generator.
pub type ToSchema = fn(&mut SchemaGenerator) -> Schema;

/// The request and response bodies of a route or an operation.
pub struct Bodies {
    /// Its JSON request, if it takes one.
    pub request: Option<ToSchema>,
    /// The media type of its response.
    pub media_type: &'static str,
    /// Its response.
    pub response: ToSchema,
    /// The statuses that this response may have beside the usual one.
    pub other_statuses: Vec<u16>,
}

fn json<T: JsonSchema>() -> Bodies {
    Bodies {
        request: None,
        media_type: "application/json",
        response: SchemaGenerator::subschema_for::<T>,
        other_statuses: Vec::new(),
    }
}

/// The form for one key, or that for a list.
#[derive(JsonSchema)]
#[schemars(untagged, inline)]
#[expect(dead_code, reason = "it only has a schema")]
enum OneOrList<One, List> {
    One(One),
    List(List),
}

fn exchange<Request: JsonSchema, Response: JsonSchema>() -> Bodies {
    Bodies {
        request: Some(SchemaGenerator::subschema_for::<Request>),
        ..json::<Response>()
    }
}

fn text(media_type: &'static str) -> Bodies {
    Bodies {
        media_type,
        ..json::<String>()
    }
}

impl Bodies {
    fn or_status(mut self, status: u16) -> Self {
        self.other_statuses.push(status);
        self
    }
}
